//! The languages' files and the code agree: no key is missing or unused, no placeholder is wrong.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement, Resource};
use fluent_syntax::parser;
use text::Lang;

/// The crates that are not searched for keys: `sim` may not know `text`, whose own documentation
/// has made-up keys.
const NO_TEXTS: [&str; 2] = ["sim", "text"];

/// The placeholders of each key.
type Messages = BTreeMap<String, BTreeSet<String>>;

#[test]
fn each_file_is_fluent_and_has_the_same_keys_and_placeholders() {
    let english = messages(Lang::En);
    for lang in Lang::ALL {
        let file = lang.tag();
        let other = messages(lang);
        let mut faults = Vec::new();
        for (key, placeholders) in &english {
            match other.get(key) {
                None => faults.push(format!("{file}: {key} is missing")),
                Some(others) if others != placeholders => faults.push(format!(
                    "{file}: {key} has {others:?}, in English it has {placeholders:?}"
                )),
                Some(_) => {}
            }
        }
        for key in other.keys() {
            if !english.contains_key(key) {
                faults.push(format!("{file}: English has no {key}"));
            }
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }
}

#[test]
fn the_lab_leaves_out_the_same_texts_in_each_language() {
    let [english, chinese] = Lang::ALL.map(|lang| {
        let [_common, reports] = lang.sources();
        parse_messages(reports, lang).into_keys().collect::<BTreeSet<_>>()
    });
    let misplaced: Vec<_> = english.symmetric_difference(&chinese).collect();
    assert!(misplaced.is_empty(), "only one language has these in `reports`: {misplaced:?}");
}

#[test]
fn the_code_names_each_key_and_gives_it_its_placeholders() {
    let messages = messages(Lang::En);
    let mut faults = Vec::new();
    let mut named: BTreeSet<String> = BTreeSet::new();
    for path in sources() {
        let source = fs::read_to_string(&path).expect("a source can be read");
        let place = |at: usize| {
            let line = source[..at].matches('\n').count() + 1;
            let path = path.strip_prefix(root()).unwrap_or(&path);
            format!("{}:{line}", path.display())
        };
        // `Lang::text` takes only a key. With more arguments, it is the picture's `Pen::text`.
        let plain = calls(&source, ".text(").filter(|(_, _, given)| given.is_empty());
        let uses = calls(&source, "text!(").chain(calls(&source, "note!(")).chain(plain);
        for (at, key, given) in uses {
            match messages.get(key) {
                None => faults.push(format!("{}: English has no {key}", place(at))),
                Some(wanted) if *wanted != given => {
                    faults.push(format!("{}: gives {key} {given:?}, it has {wanted:?}", place(at)))
                }
                Some(_) => {}
            }
        }
        named.extend(source.split('"').map(str::to_owned));
    }
    for key in keys_of_codes() {
        match messages.get(&key) {
            None => faults.push(format!("codes!: English has no {key}")),
            Some(wanted) if !wanted.is_empty() => {
                faults.push(format!("codes!: gives {key} nothing, it has {wanted:?}"))
            }
            Some(_) => {}
        }
        named.insert(key);
    }
    for key in messages.keys() {
        if !named.contains(key) {
            faults.push(format!("nothing shows {key}"));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// The keys that `codes!` derives from the name of each kind of finding. They are read from its
/// source, because this crate may not know `sim`.
fn keys_of_codes() -> Vec<String> {
    let path = root().join("crates/sim/src/health/finding.rs");
    let source = fs::read_to_string(path).expect("a source can be read");
    let (_, table) = source.split_once("\ncodes! {").expect("the codes are declared here");
    let rows = table[..end_of_call(table)].lines().filter(|row| !row.trim().starts_with("//"));
    let names = rows.filter_map(|row| row.split('"').nth(1));
    names.flat_map(|name| [format!("code-{name}"), format!("means-{name}")]).collect()
}

/// Where text stands that is no sentence of ours.
const NOT_OURS: [&str; 56] = [
    // What the real tools print and log.
    "tool-output/src/answer/",
    "tool-output/src/log",
    "commands/src/read/error.rs",
    "commands/src/families/pd/admin.rs",
    "commands/src/families/pd/config.rs",
    "commands/src/families/pd/members.rs",
    "commands/src/families/pd/queries.rs",
    "commands/src/families/pd/recovery.rs",
    "commands/src/families/pd/rules.rs",
    "commands/src/families/pd/schedulers.rs",
    "commands/src/families/pd/store_config.rs",
    "commands/src/families/host/tikv_ctl.rs",
    "commands/src/families/tiup/mod.rs",
    "cluster-snapshot/src/errors.rs",
    "cluster-snapshot/src/names.rs",
    "cluster-files/src/read/origin/mod.rs",
    "cluster-files/src/read/tool_errors.rs",
    "cluster-files/src/read/logs/log_offline_repair.rs",
    "diagnosis/src/facts/damage.rs",
    "diagnosis/src/facts/recovery_failure.rs",
    "diagnosis/src/facts/recovery_account.rs",
    "cluster-files/src/read/logs/log.rs",
    "cluster-files/src/read/logs/log_details.rs",
    "cluster-files/src/read/logs/log_errors.rs",
    "cluster-files/src/read/logs/log_integrity.rs",
    "cluster-files/src/read/logs/log_tiflash.rs",
    "cluster-files/src/read/logs/log_unexplained.rs",
    "sim/src/cluster/tiup/steps.rs",
    "sim/src/pd/commands/rule_commands.rs",
    "sim/src/pd/placement/rules.rs",
    "sim/src/pd/operators/steps.rs",
    "sim/src/pd/unsafe_recovery/",
    "sim/src/proto/policy.rs",
    "sim/src/proto/request.rs",
    "sim/src/tikv/raftstore/",
    // Refusals: mostly the tools' answers. The page shows them as they are.
    "sim/src/base/limits.rs",
    "sim/src/proto/config_error.rs",
    "sim/src/proto/fault.rs",
    "sim/src/proto/host.rs",
    "sim/src/proto/refusal.rs",
    "sim/src/proto/tiup.rs",
    // The words of a command.
    "commands/src/families/pd/abbreviations.rs",
    "commands/src/families/host/mod.rs",
    "commands/src/families/simulator/waits.rs",
    "commands/src/request/wait.rs",
    "scenario/src/file/line_check.rs",
    "scenario/src/migration/phrases.rs",
    // The titles of Grafana's panels.
    "view/src/monitoring/mod.rs",
    // Errors of the build and the command line, which are in English.
    "site/src/assets/mod.rs",
    "site/src/generator/manifest.rs",
    "site/src/generator/single_file.rs",
    // The excuses of commands, which only tests read.
    "scenario/src/incidents.rs",
    // Files for other programs.
    "view/src/export/",
    // Reports of broken invariants, which are for programmers, as an assertion is.
    "sim/src/proto/invariant.rs",
    "sim/src/cluster/invariants/",
    "sim/src/runtime/checker/",
];

#[test]
fn no_sentence_stands_in_the_code_of_the_page() {
    let mut faults = Vec::new();
    let of_page = [
        "crates/sim",
        "crates/commands",
        "crates/scenario",
        "crates/course",
        "crates/explore",
        "crates/real-cluster",
        "crates/tool-output",
        "crates/view",
        "crates/figure",
        "crates/site",
        "crates/cluster-files",
        "crates/cluster-snapshot",
        "crates/diagnosis",
        "crates/diagnosis-page",
        "crates/page-model",
        "web",
    ];
    for path in of_page.iter().flat_map(|part| sources_in(root().join(part).join("src"))) {
        let name = path.strip_prefix(root()).unwrap_or(&path).to_string_lossy();
        let name = name.replace(std::path::MAIN_SEPARATOR, "/");
        if name.contains("test") || READERS_OF_PROSE.iter().any(|part| name.contains(part)) {
            continue;
        }
        let is_ours = !NOT_OURS.iter().any(|part| name.contains(part));
        let source = fs::read_to_string(&path).expect("a source can be read");
        let code = source.split("\n#[cfg(test)]").next().unwrap_or_default();
        for (at, line) in code.lines().enumerate() {
            let literals = line.split('"').skip(1).step_by(2);
            let is_seen = !line.trim().starts_with("//")
                && !FOR_PROGRAMMERS.iter().any(|word| line.contains(word));
            for literal in literals.filter(|_| is_seen) {
                if is_chinese(literal) && !NAMES.contains(&literal)
                    || is_ours && is_english(literal)
                {
                    faults.push(format!(
                        "{name}:{}: {literal:?} belongs into the .ftl files",
                        at + 1
                    ));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// These look for words of both languages in other people's text.
const READERS_OF_PROSE: [&str; 3] =
    ["course/src/author/renumber.rs", "course/src/files/chat.rs", "scenario/src/renaming/words.rs"];

/// Lines with these speak to programmers only.
const FOR_PROGRAMMERS: [&str; 5] = ["expect(", "panic!", "unreachable!", "assert", "reason = "];

/// What a language calls itself is the same in all.
const NAMES: [&str; 1] = ["中文"];

fn is_chinese(text: &str) -> bool {
    text.chars().any(|c| ('\u{4e00}'..='\u{9fff}').contains(&c))
}

/// Whether four words follow one another that are no command.
fn is_english(text: &str) -> bool {
    let words: Vec<&str> = text.split(' ').collect();
    let is_word = |word: &&str| {
        word.chars().all(|c| c.is_ascii_alphabetic()) && word.contains(|c: char| c.is_lowercase())
    };
    let is_command = ["pd-ctl", "wait until"].iter().any(|start| text.trim().starts_with(start));
    !is_command && words.windows(4).any(|four| four.iter().all(is_word))
}

/// Each call of a function or macro whose key stands in it as a literal: where, the key, and the
/// names of its arguments.
fn calls<'a>(
    source: &'a str,
    call: &'a str,
) -> impl Iterator<Item = (usize, &'a str, BTreeSet<String>)> {
    source.match_indices(call).filter_map(move |(at, _)| {
        let inside = &source[at + call.len()..];
        let inside = &inside[..end_of_call(inside)];
        let (before, rest) = inside.split_once('"')?;
        let (key, arguments) = rest.split_once('"')?;
        // `text!(lang, "key", …)` or `lang.text("key")`; a key that is chosen elsewhere is not
        // seen.
        if before.contains('(') || !before.trim().is_empty() && !before.trim().ends_with(',') {
            return None;
        }
        Some((at, key, arguments_of(arguments)))
    })
}

/// Where the parenthesis is closed that stands before `text`.
fn end_of_call(text: &str) -> usize {
    let mut depth = 0;
    let mut in_string = false;
    let mut before = ' ';
    for (at, char) in text.char_indices() {
        match char {
            '"' if before != '\\' => in_string = !in_string,
            '(' | '[' | '{' if !in_string => depth += 1,
            ')' | ']' | '}' if !in_string && depth == 0 => return at,
            ')' | ']' | '}' if !in_string => depth -= 1,
            _ => {}
        }
        before = char;
    }
    text.len()
}

/// The names in `, store = id, region`.
fn arguments_of(mut text: &str) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    while let Some(start) = text.find(',') {
        text = &text[start + 1..];
        let name: String =
            text.trim_start().chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect();
        if !name.is_empty() {
            names.insert(name);
        }
        text = &text[end_of_argument(text)..];
    }
    names
}

/// Where the next comma outside of parentheses and strings is.
fn end_of_argument(text: &str) -> usize {
    let mut depth = 0;
    let mut in_string = false;
    for (at, char) in text.char_indices() {
        match char {
            '"' => in_string = !in_string,
            '(' | '[' | '{' if !in_string => depth += 1,
            ')' | ']' | '}' if !in_string => depth -= 1,
            ',' if !in_string && depth == 0 => return at,
            _ => {}
        }
    }
    text.len()
}

fn messages(lang: Lang) -> Messages {
    parse_messages(&lang.sources().concat(), lang)
}

fn parse_messages(source: &str, lang: Lang) -> Messages {
    let resource: Resource<&str> = parser::parse(source)
        .unwrap_or_else(|(_, errors)| panic!("{} is not Fluent: {errors:?}", lang.tag()));
    let mut messages = Messages::new();
    for entry in &resource.body {
        let Entry::Message(message) = entry else { continue };
        let key = message.id.name;
        let mut placeholders = BTreeSet::new();
        if let Some(pattern) = &message.value {
            collect(pattern, &mut placeholders);
        }
        let before = messages.insert(key.to_owned(), placeholders);
        assert!(before.is_none(), "{}: {key} stands there twice", lang.tag());
    }
    messages
}

fn collect(pattern: &Pattern<&str>, found: &mut BTreeSet<String>) {
    for element in &pattern.elements {
        let PatternElement::Placeable { expression } = element else { continue };
        match expression {
            Expression::Inline(inline) => variable(inline, found),
            Expression::Select { selector, variants } => {
                variable(selector, found);
                variants.iter().for_each(|variant| collect(&variant.value, found));
            }
        }
    }
}

fn variable(inline: &InlineExpression<&str>, found: &mut BTreeSet<String>) {
    let InlineExpression::VariableReference { id } = inline else {
        panic!("the program reads placeholders only, not {inline:?}");
    };
    found.insert(id.name.to_owned());
}

/// The sources of every crate that may know `text`, and the one file of `text` that names a key.
fn sources() -> Vec<PathBuf> {
    let crates = fs::read_dir(root().join("crates")).expect("the crates are there").flatten();
    let knows = |path: &PathBuf| !NO_TEXTS.iter().any(|name| path.ends_with(name));
    let folders = crates.map(|entry| entry.path()).filter(knows).chain([root().join("web")]);
    let sources = folders.flat_map(|folder| sources_in(folder.join("src")));
    sources.chain([root().join("crates/text/src/brief.rs")]).collect()
}

/// The Rust files of a folder and of those in it.
fn sources_in(folder: PathBuf) -> Vec<PathBuf> {
    let mut folders = vec![folder];
    let mut sources = Vec::new();
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).into_iter().flatten().flatten() {
            let path = entry.path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|ending| ending == "rs") {
                sources.push(path);
            }
        }
    }
    sources
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join("..").canonicalize().expect("it is there")
}
