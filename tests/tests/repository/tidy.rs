//! How our sources read: what style asks for and a program can see.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::{Context, Result};
use serde_json::Value;
use tests::{
    project::{self, File},
    source::{code_only, functions, string_literals},
};

use super::imports::{imports, module_of, without_tests};

const LINE_LIMIT: usize = 100;

/// The folders that hold our Rust.
const FOLDERS: [&str; 3] = ["crates", "web", "tests"];

/// Words that stand for work left undone. Written in two parts, since this file is read too.
const MARKERS: [&str; 2] = [concat!("FIX", "ME"), concat!("XX", "X")];

/// Names that code of ours must not use, why, and in which folders.
const BANNED: [(&str, &str, &[&str]); 9] = [
    ("todo", "finish it or leave it out", &FOLDERS),
    ("unimplemented", "finish it or leave it out", &FOLDERS),
    ("ignore", "assert what holds today instead of leaving a test out", &["tests", "crates"]),
    ("HashMap", "iteration order differs between runs; use SortedMap or BTreeMap", &SIMULATED),
    ("HashSet", "iteration order differs between runs; use SortedSet or BTreeSet", &SIMULATED),
    ("thread_rng", "draw from the seeded generator", &SIMULATED),
    ("sort_by", ONE_SORT, &DOWNLOADED),
    ("sort_by_key", ONE_SORT, &DOWNLOADED),
    ("sort_unstable", ONE_SORT, &DOWNLOADED),
];

const ONE_SORT: &str = "each standard sort adds kilobytes to the page; use sim::sorted::StableSort";

/// The folders that are part of the lab's module and have no sort in a hot loop.
const DOWNLOADED: [&str; 10] = [
    "crates/commands/src",
    "crates/course/src",
    "crates/diagnosis/src",
    "crates/explore/src",
    "crates/figure/src",
    "crates/page-model/src",
    "crates/real-cluster/src",
    "crates/tool-output/src",
    "crates/view/src",
    "web/src",
];

/// The layers of the simulation, and which of the others each may import.
const LAYERS: [(&str, &[&str]); 8] = [
    ("base", &[]),
    ("proto", &["base"]),
    ("runtime", &["base", "proto"]),
    ("pd", &["base", "proto"]),
    ("tikv", &["base", "proto", "runtime"]),
    ("tidb", &["base", "proto", "runtime", "pd", "tikv"]),
    ("health", &["base", "proto", "pd"]),
    ("cluster", &["base", "proto", "runtime", "pd", "tikv", "tidb", "health"]),
];

/// The same for the page's model. `Model` itself holds all layers, so only `update` may use it.
const PAGE_LAYERS: [(&str, &[&str]); 5] = [
    ("runs", &[]),
    ("messages", &["runs", "choices"]),
    ("choices", &["runs", "messages"]),
    ("shown", &["runs", "choices"]),
    ("update", &["runs", "messages", "choices", "shown", "Model"]),
];

/// The same for the console's grammar.
const COMMAND_LAYERS: [(&str, &[&str]); 10] = [
    ("look", &[]),
    ("naming", &[]),
    ("link_clauses", &[]),
    ("nodes", &[]),
    ("read", &["nodes"]),
    ("request", &["read"]),
    ("grammar", &["naming", "read", "request"]),
    ("families", &["read", "request", "grammar"]),
    ("line", &["naming", "link_clauses", "nodes", "read", "request", "grammar", "families"]),
    ("console", &["read", "request", "grammar", "families", "line"]),
];

/// The modules of the diagnosis in their order. Each may import only earlier ones, and the last two
/// not each other. A re-export such as `crate::Report` is in no row, so no layer may import it.
const DIAGNOSIS_LAYERS: [(&str, &[&str]); 11] = [
    ("words", &[]),
    ("releases", &[]),
    ("setup", &[]),
    ("facts", &["words", "releases", "setup"]),
    ("cure", &["words", "releases", "setup", "facts"]),
    ("recovery", &["words", "releases", "setup", "facts", "cure"]),
    ("survival", &["words", "recovery"]),
    ("findings", &["words", "releases", "setup", "facts", "cure", "recovery"]),
    (
        "report",
        &["words", "releases", "setup", "facts", "cure", "recovery", "survival", "findings"],
    ),
    ("before", &BELOW_LAST_DIAGNOSIS_LAYERS),
    ("simulated", &BELOW_LAST_DIAGNOSIS_LAYERS),
];

const BELOW_LAST_DIAGNOSIS_LAYERS: [&str; 8] =
    ["words", "releases", "setup", "facts", "cure", "recovery", "findings", "report"];

/// The only imports against the order of the grammar, each with its file.
const COMMAND_LAYER_EXCEPTIONS: [(&str, &str); 2] = [
    // `ssh` and `tiup cluster exec` contain another line.
    ("families/host/mod.rs", "use crate::line::parse::parse;"),
    // A call of PD's API is translated into a line of pd-ctl.
    ("families/pd/curl.rs", "use crate::line::parse::parse;"),
];

/// The folders whose runs must be the same everywhere.
const SIMULATED: [&str; 4] = ["crates/sim", "crates/scenario", "crates/tool-output", "crates/view"];

#[test]
fn lines_are_at_most_100_characters() -> Result<()> {
    let mut faults = Vec::new();
    for File { path, text } in sources()? {
        let long = text.lines().enumerate().filter(|(_, line)| line.chars().count() > LINE_LIMIT);
        faults.extend(long.map(|(index, _)| format!("{path}:{}", index + 1)));
    }
    none_of("a line is too long", &faults);
    Ok(())
}

#[test]
fn each_module_says_first_what_it_is() -> Result<()> {
    let silent = sources()?.into_iter().filter(|file| !file.text.starts_with("//! "));
    none_of("a module does not open with //!", &silent.map(|f| f.path).collect::<Vec<_>>());
    Ok(())
}

/// CI runs clippy only for the host, so it would not see such code.
#[test]
fn only_imports_are_compiled_for_wasm_alone() -> Result<()> {
    let mut faults = Vec::new();
    for File { path, text } in sources()? {
        let lines: Vec<&str> = text.lines().map(str::trim).collect();
        for (index, pair) in lines.windows(2).enumerate() {
            let is_for_wasm = pair[0].starts_with("#[cfg(target_") && pair[0].contains("wasm");
            if is_for_wasm && !pair[1].starts_with("use ") {
                faults.push(format!("{path}:{}", index + 1));
            }
        }
    }
    none_of("code is hidden from clippy; use cfg! or cfg_attr", &faults);
    Ok(())
}

#[test]
fn nothing_is_marked_as_unfinished() -> Result<()> {
    let mut faults = Vec::new();
    for File { path, text } in sources()? {
        for (index, line) in text.lines().enumerate() {
            // Work that someone has taken on carries a name: TODO(name).
            let nameless = line.replace("TODO(", "").contains(concat!("TO", "DO"));
            if nameless || MARKERS.iter().any(|marker| line.contains(marker)) {
                faults.push(format!("{path}:{}", index + 1));
            }
        }
    }
    none_of("something is marked as unfinished", &faults);
    Ok(())
}

#[test]
fn no_banned_name_is_used() -> Result<()> {
    let mut faults = Vec::new();
    for File { path, text } in sources()? {
        let code = code_only(&text);
        for (name, reason, folders) in BANNED {
            let applies = folders.iter().any(|folder| path.starts_with(folder));
            if applies && uses(&code, name) {
                faults.push(format!("{path} uses {name}: {reason}"));
            }
        }
    }
    none_of("a banned name is used", &faults);
    Ok(())
}

#[test]
fn each_layer_of_the_simulation_imports_only_those_below_it() -> Result<()> {
    let faults = wrong_imports("crates/sim/src", &LAYERS)?;
    none_of("a layer of crates/sim/src imports what it may not", &faults);
    Ok(())
}

#[test]
fn each_layer_of_the_page_imports_only_those_below_it() -> Result<()> {
    let faults = wrong_imports("crates/page-model/src", &PAGE_LAYERS)?;
    none_of("a layer of crates/page-model/src imports what it may not", &faults);
    Ok(())
}

#[test]
fn each_layer_of_the_diagnosis_imports_only_those_below_it() -> Result<()> {
    let faults = wrong_imports("crates/diagnosis/src", &DIAGNOSIS_LAYERS)?;
    none_of("a layer of crates/diagnosis/src imports what it may not", &faults);
    Ok(())
}

#[test]
fn each_layer_of_the_commands_imports_only_those_below_it() -> Result<()> {
    let folder = "crates/commands/src";
    // A test may use any layer, for example to parse its examples.
    let mut files: Vec<File> =
        project::files(folder, ".rs")?.iter().filter_map(without_tests).collect();

    for (path, import) in COMMAND_LAYER_EXCEPTIONS {
        let file =
            files.iter_mut().find(|file| file.path.ends_with(path) && file.text.contains(import));
        let file = file.with_context(|| format!("{path} no longer needs its exception"))?;
        file.text = file.text.replace(import, "");
    }

    let faults = wrong_imports_in(files, folder, &COMMAND_LAYERS)?;
    none_of("a layer of crates/commands/src imports what it may not", &faults);
    Ok(())
}

/// A part's messages are defined beside its state, where the test of the imports would allow them.
#[test]
fn what_the_page_shows_knows_no_message() -> Result<()> {
    let mut files = project::files("crates/page-model/src", ".rs")?;
    files.retain(|file| file.path.starts_with("crates/page-model/src/shown"));
    assert!(!files.is_empty());
    files.retain(|file| code_only(&file.text).contains("Msg"));
    none_of("a message is used", &files.into_iter().map(|file| file.path).collect::<Vec<_>>());
    Ok(())
}

#[test]
fn only_the_update_layer_takes_the_page_model_to_change_it() -> Result<()> {
    let mut files = project::files("web/src", ".rs")?;
    files.extend(project::files("crates/page-model/src", ".rs")?);
    files.retain(|file| !file.path.starts_with("crates/page-model/src/tests"));
    files.retain(|file| {
        let code = code_only(&file.text);
        code.contains("impl Model ") || code.contains("&mut Model")
    });
    assert!(!files.is_empty());
    let mut paths: Vec<String> = files.into_iter().map(|file| file.path).collect();
    paths.retain(|path| {
        path != "crates/page-model/src/lib.rs" && !path.starts_with("crates/page-model/src/update")
    });
    none_of("Model has methods or is borrowed mutably outside the update layer", &paths);
    Ok(())
}

/// The imports by which the `layers` in `folder` break their order, or leave the folder.
fn wrong_imports(folder: &str, layers: &[(&str, &[&str])]) -> Result<Vec<String>> {
    wrong_imports_in(project::files(folder, ".rs")?, folder, layers)
}

/// Like [`wrong_imports`], for these `files` of the folder.
fn wrong_imports_in(
    files: Vec<File>,
    folder: &str,
    layers: &[(&str, &[&str])],
) -> Result<Vec<String>> {
    let root = module_of(folder);
    let mut faults = Vec::new();
    for file in files {
        let path = &file.path;
        let module = module_of(path);
        let Some(layer) = module.get(root.len()).filter(|layer| *layer != "tests") else {
            continue;
        };
        let row = layers.iter().find(|(name, _)| name == layer);
        let (_, below) = row.with_context(|| format!("{path} is in no layer"))?;
        for import in imports(&file) {
            let used = import.strip_prefix(root.as_slice()).and_then(<[String]>::first);
            if !used.is_some_and(|used| used == layer || below.contains(&used.as_str())) {
                let import = import.join("::");
                faults.push(format!("{path} uses crate::{import}; {layer} may use {below:?}"));
            }
        }
    }
    Ok(faults)
}

#[test]
fn only_effects_speak_to_the_browser() -> Result<()> {
    let at_home = |path: &str| path.starts_with("web/src/effects");
    let elsewhere = sources()?.into_iter().filter(|file| !at_home(&file.path));
    let faults: Vec<_> = elsewhere.filter(|f| uses(&code_only(&f.text), "web_sys")).collect();
    none_of(
        "web_sys is used outside web/src/effects",
        &faults.into_iter().map(|f| f.path).collect::<Vec<_>>(),
    );
    Ok(())
}

#[test]
fn each_class_is_defined_in_a_style_sheet() -> Result<()> {
    let mut faults = Vec::new();
    for (styles, components) in [
        ("web/style", "web"),
        ("crates/site", "crates/figure"),
        ("crates/site", "crates/diagnosis-page"),
        ("crates/site", "crates/site"),
    ] {
        let mut sheets = project::files(styles, ".css")?;
        sheets.extend(project::files("crates/figure/assets", ".css")?);
        if components == "crates/site" {
            // The static first screen has the style of the live page.
            sheets.extend(project::files("web/style", ".css")?);
        }
        let defined: BTreeSet<String> =
            sheets.iter().flat_map(|sheet| classes_of(&sheet.text)).collect();
        for File { path, text } in project::files(components, ".rs")? {
            let unknown = classes_used(&text).into_iter().filter(|class| !defined.contains(class));
            faults.extend(unknown.map(|class| format!("{path}: {class}")));
        }
    }
    none_of("a class is in no style sheet beside it", &faults);
    Ok(())
}

/// Cargo compiles and links each test program, even an empty one. It also leaves out, without a
/// word, the unit tests of a target with `test = false`.
#[test]
fn each_crate_has_the_test_programs_that_it_needs_and_no_others() -> Result<()> {
    let mut faults = Vec::new();
    let metadata = project::metadata()?;
    let packages = metadata["packages"].as_array().context("no packages")?;
    for package in packages.iter().filter(|package| package["source"].is_null()) {
        let name = &package["name"];
        let targets = package["targets"].as_array().context("no targets")?;
        let programs = targets.iter().filter(|target| target["kind"][0] == "test").count();
        if programs > 1 && name != "tests" {
            faults.push(format!("{name} has {programs} integration-test programs; use modules"));
        }

        let manifest = package["manifest_path"].as_str().context("no manifest")?;
        let src = Path::new(manifest).with_file_name("src");
        let has_unit_tests = src.is_dir() && {
            let files = project::files(&src.to_string_lossy(), ".rs")?;
            files.iter().any(|file| code_only(&file.text).contains("#[test]"))
        };
        let is_tested = |target: &Value| target["kind"][0] != "test" && target["test"] == true;
        match (has_unit_tests, targets.iter().any(is_tested)) {
            (true, false) => faults.push(format!("{name} has unit tests; remove `test = false`")),
            (false, true) => faults.push(format!("{name} has no unit tests; set `test = false`")),
            (true, true) | (false, false) => {}
        }
    }
    none_of("a crate has the wrong test programs", &faults);
    Ok(())
}

fn sources() -> Result<Vec<File>> {
    let mut sources = Vec::new();
    for folder in FOLDERS {
        sources.extend(project::files(folder, ".rs")?);
    }
    Ok(sources)
}

#[track_caller]
fn none_of(fault: &str, places: &[String]) {
    assert!(places.is_empty(), "{fault}:\n  {}", places.join("\n  "));
}

/// Whether `code` uses `name` as a macro, a type, a crate or an attribute: as code would, followed
/// by a mark and not as a name of its own making such as a field or a variant.
fn uses(code: &str, name: &str) -> bool {
    code.match_indices(name).any(|(at, _)| {
        let is_part = |c: char| c.is_alphanumeric() || c == '_';
        let before = code[..at].trim_end();
        let after = &code[at + name.len()..];
        if code[..at].ends_with(is_part) || after.starts_with(is_part) {
            return false;
        }
        match name {
            "ignore" => before.ends_with("#["),
            "todo" | "unimplemented" => after.starts_with('!'),
            _ => true,
        }
    })
}

/// The class names that a style sheet mentions.
fn classes_of(sheet: &str) -> BTreeSet<String> {
    let is_name = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    let after_dots = sheet.split('.').skip(1);
    let names = after_dots.map(|rest| rest.split(|c| !is_name(c)).next().unwrap_or_default());
    let starts_well = |name: &&str| name.starts_with(|c: char| is_name(c) && !c.is_ascii_digit());
    names.filter(starts_well).map(ToString::to_string).collect()
}

/// The class names in a component: in the values of `class=`, and in functions whose name is, or
/// ends in, `class`. A name put together from pieces is found as a piece, and so refused.
fn classes_used(source: &str) -> BTreeSet<String> {
    let characters: Vec<char> = source.chars().collect();
    let code = code_only(source);
    let mut parts: Vec<String> = attribute_values(&code, &characters, "class=");
    let named = functions(&code).into_iter().filter(|f| f.name.ends_with("class"));
    parts.extend(named.map(|f| characters[f.characters].iter().collect()));
    let literals = parts.iter().flat_map(|part| string_literals(part));
    literals.flat_map(|l| l.split_whitespace().map(str::to_string).collect::<Vec<_>>()).collect()
}

/// The source text of each value that follows `attribute` in the code: a literal, or an expression
/// in braces.
fn attribute_values(code: &str, source: &[char], attribute: &str) -> Vec<String> {
    let characters: Vec<char> = code.chars().collect();
    let wanted: Vec<char> = attribute.chars().collect();
    let starts = characters.windows(wanted.len()).enumerate().filter(|(_, seen)| *seen == wanted);
    let mut values = Vec::new();
    for (at, _) in starts {
        let start = at + wanted.len();
        let length = if characters.get(start) == Some(&'{') {
            braced_length(&characters[start..])
        } else {
            source[start..].iter().position(|c| matches!(c, '>' | '\n')).unwrap_or(0)
        };
        let value: String = source[start..start + length].iter().collect();
        let is_literal = value.starts_with('"');
        let first = string_literals(&value).into_iter().next().unwrap_or_default();
        values.push(if is_literal { format!("\"{first}\"") } else { value });
    }
    values
}

/// The length of the braced expression that `characters` start with.
fn braced_length(characters: &[char]) -> usize {
    let mut depth = 0_usize;
    let closes = characters.iter().position(|character| {
        match character {
            '{' => depth += 1,
            '}' => depth -= 1,
            _ => {}
        }
        depth == 0
    });
    closes.map_or(characters.len(), |index| index + 1)
}

#[test]
fn classes_are_found_where_components_and_sheets_have_them() {
    let component = r#"
        html! { <p class="a b" title=".x">{ "no" }</p> <p class={classes!("c", "d")}/> }
        fn role_class() -> &'static str { "e" }
    "#;
    let used: Vec<_> = classes_used(component).into_iter().collect();
    assert_eq!(used, ["a", "b", "c", "d", "e"]);
    let defined: Vec<_> = classes_of(".a, p.b:hover { margin: .5em } .c-d{}").into_iter().collect();
    assert_eq!(defined, ["a", "b", "c-d"]);
}
