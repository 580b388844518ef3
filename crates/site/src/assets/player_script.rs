//! Joins the modules of the story player, in `assets/player`, into one classic script.
//!
//! A browser runs modules only after it has parsed the page, when all steps may already have been
//! drawn, and a single file cannot import any. The sources are modules all the same, so that the
//! linter, the type checker and the tests see what each of them uses.
//!
//! That takes no bundler, because the modules keep to two forms: an `import` of names on one line,
//! and `export const`. No two of them export the same name.

macro_rules! modules {
    ($($name:literal),* $(,)?) => { [$(include_str!(concat!("../../assets/player/", $name))),*] };
}

/// Each module comes after those that it imports.
const MODULES: &[&str] = &modules![
    "position.js",
    "state.js",
    "play.js",
    "update.js",
    "keys.js",
    "page.js",
    "parameters.js",
    "talk.js",
    "address.js",
    "dial.js",
    "terms.js",
    "layout.js",
    "long-words.js",
    "procedure.js",
    "sections.js",
    "slide.js",
    "controls.js",
    "small-frame.js",
    "frames.js",
    "simulation.js",
    "phase.js",
    "takeover.js",
    "lab.js",
    "notes.js",
    "keyboard.js",
    "printing.js",
    "main.js",
];

pub(crate) fn player_script() -> String {
    let modules: String = MODULES.iter().map(|source| in_own_scope(source)).collect();
    format!("(() => {{\n\"use strict\";\n{modules}}})();\n")
}

/// Rewrites a module as a statement that declares only its exports, for the modules after it.
fn in_own_scope(source: &str) -> String {
    let mut body = String::new();
    let mut exports = Vec::new();
    for line in source.lines() {
        if line.starts_with("import ") || line.starts_with("/** @import ") {
            continue;
        }
        if let Some(declaration) = line.strip_prefix("export const ") {
            exports.extend(declaration.split(' ').next());
        }
        body += line.strip_prefix("export ").unwrap_or(line);
        body.push('\n');
    }
    let names = exports.join(", ");
    format!("const {{ {names} }} = (() => {{\n{body}return {{ {names} }};\n}})();\n")
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn each_module_keeps_to_the_forms_and_imports_only_from_earlier_ones() {
        let mut exported = BTreeSet::new();
        for line in MODULES.iter().flat_map(|source| source.lines()) {
            if let Some(import) = line.strip_prefix("import ") {
                let names = import.strip_prefix("{ ").and_then(|rest| rest.split_once(" } from "));
                let (names, _) = names.unwrap_or_else(|| panic!("another form: {line}"));
                assert!(names.split(", ").all(|name| exported.contains(name)), "too early: {line}");
            } else if line.starts_with("export ") {
                let ["export", "const", name, "=", ..] = line.split(' ').collect::<Vec<_>>()[..]
                else {
                    panic!("another form: {line}");
                };
                assert!(exported.insert(name), "{name} is exported twice");
            }
        }
        assert!(exported.contains("update"));
    }
}
