//! The console accepts each command that a built-in lesson or drill quotes, unless the text says
//! that it is not simulated.

use commands::{Problem, Query, Request};
use scenario::library;

/// The words that stand for a value in a quoted command, each with such a value.
const PLACEHOLDERS: [(&str, &str); 7] = [
    ("PD_HOST", "pd-1"),
    ("HOST", "tikv-1"),
    ("PORT", "20160"),
    ("RATE", "20"),
    ("STORE", "1"),
    ("VERSION", "v8.5.2"),
    ("ZONE", "z1"),
];

/// Each language, with the words by which its texts excuse a command.
const EXCUSES: [(&str, &str); 2] = [("en", "not simulated"), ("zh", "未模拟")];

/// The quoted texts of several words that are no whole command.
const NOT_COMMANDS: [&str; 10] = [
    "\"health\": false",
    "ERROR 9001 (HY000): PD server timeout",
    "[{host: new-2}, {host: new-3}]",
    "activating (auto-restart)",
    "disk usage",
    "duplicated store address",
    "inactive (dead)",
    "resolve store address failed",
    "scale-in --force",
    "store heartbeat failed",
];

fn with_values(code: &str) -> String {
    let is_separator = |c: char| !c.is_ascii_alphanumeric() && c != '_';
    let with_value = |part: &str| {
        let word = part.trim_end_matches(is_separator);
        match PLACEHOLDERS.iter().find(|(placeholder, _)| *placeholder == word) {
            Some((_, value)) => part.replacen(word, value, 1),
            None => part.to_owned(),
        }
    };
    code.split_inclusive(is_separator).map(with_value).collect()
}

/// The console's error for a quoted text, if that is meant as a command.
fn console_error(code: &str) -> Option<String> {
    let error = commands::parse(&with_values(code)).err()?;
    // A single word that is no command is a name, such as that of a setting or a host.
    let is_name = matches!(error.problem, Problem::NoCommand { .. }) && !code.contains(' ');
    if is_name || NOT_COMMANDS.contains(&code) {
        return None;
    }
    // The name of a command without its arguments, such as `pd-ctl config set`, is a topic of help.
    let topic = Request::Query(Query::HelpOn(code.to_lowercase()));
    if commands::parse(&format!("help {code}")) == Ok(topic) {
        return None;
    }
    Some(error.to_string())
}

/// Whether the `excuse` follows `code` in the same sentence of `text`, or in the next one.
fn is_excused(text: &str, code: &str, excuse: &str) -> bool {
    let (_, after_code) = text.split_once(code).expect("the text quotes it");
    after_code.split(['.', '。']).take(2).any(|sentence| sentence.contains(excuse))
}

#[test]
fn only_a_command_that_the_console_lacks_has_an_error() {
    for code in ["ssh HOST tail tikv.log", "pd-ctl config set", "duplicated store address"] {
        assert_eq!(console_error(code), None, "{code}");
    }
    for code in ["ADMIN CHECK TABLE", "ssh HOST dmesg", "tiup cluster edit-config", "tuip cluster"]
    {
        assert!(console_error(code).is_some(), "{code}");
    }
}

#[test]
fn the_console_accepts_each_quoted_command() {
    let mut faults = Vec::new();
    let mut quoted_count = 0;
    for id in library::LESSONS.iter().chain(library::DRILLS) {
        // A printed scenario has each text on one line, after its keyword and its language.
        let printed = library::load(id).expect("it is listed").to_string();
        for line in printed.lines() {
            let language = line.split(' ').nth(1);
            let Some((_, excuse)) = EXCUSES.iter().find(|(name, _)| Some(*name) == language) else {
                continue;
            };
            for code in line.split('`').skip(1).step_by(2) {
                quoted_count += 1;
                if let Some(error) = console_error(code)
                    && !is_excused(line, code, excuse)
                {
                    faults.push(format!("{id}: `{code}` without “{excuse}”: {error}"));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(quoted_count > 400, "{quoted_count}");
}
