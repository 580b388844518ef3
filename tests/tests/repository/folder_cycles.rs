//! No two sibling folders import each other, also not by way of other modules. So the folders of a
//! crate can be read from the bottom up. Single files may import each other, and tests anything.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;
use tests::project::{self, File};

use super::imports::{imports, module_of, without_tests};

/// The cycles that are deliberate.
const EXCEPTIONS: [&str; 2] = [
    // The grammar is recursive: `ssh` and `tiup cluster exec` contain another line, and a call of
    // PD's API is translated into one.
    "crates/commands/src: families/, line/",
    // Each part of the page defines its messages beside its state, and `Msg` gathers them. The
    // parts in turn answer with messages and effects.
    "crates/page-model/src: choices/, messages/",
];

/// The imports between the modules of one folder. For a module and one that it uses, the value is
/// an example of such an import.
type Arrows = BTreeMap<(String, String), String>;

#[test]
fn no_two_sibling_folders_import_each_other() -> Result<()> {
    let mut files = project::files("crates", ".rs")?;
    files.extend(project::files("web/src", ".rs")?);
    let mut cycles = find_cycles(&files);

    for exception in EXCEPTIONS {
        assert!(cycles.remove(exception).is_some(), "the exception is outdated: {exception}");
    }
    assert!(cycles.is_empty(), "move what these share to a place below them: {cycles:#?}");
    Ok(())
}

/// Each group of sibling modules that all reach each other, if two or more of them are folders. Its
/// name has the form of the [`EXCEPTIONS`], and its value is an import for each of its arrows.
fn find_cycles(files: &[File]) -> BTreeMap<String, Vec<String>> {
    let mut cycles = BTreeMap::new();
    for (parent, arrows) in arrows_by_folder(files) {
        for (module, _) in arrows.keys() {
            let mut group = reachable(&arrows, module);
            group.retain(|other| reachable(&arrows, other).contains(module.as_str()));

            let is_folder = |name: &str| {
                let folder = format!("{parent}/{name}/");
                files.iter().any(|file| file.path.starts_with(&folder))
            };
            if group.iter().filter(|name| is_folder(name)).count() < 2 {
                continue;
            }

            let names: Vec<String> = group
                .iter()
                .map(|&name| if is_folder(name) { format!("{name}/") } else { name.to_owned() })
                .collect();
            let examples = arrows
                .iter()
                .filter(|((from, to), _)| {
                    group.contains(from.as_str()) && group.contains(to.as_str())
                })
                .map(|(_, example)| example.clone());
            cycles.insert(format!("{parent}: {}", names.join(", ")), examples.collect());
        }
    }
    cycles
}

/// Counts each import in the folder where the paths of its two ends part. An import of `a::y::Y` in
/// `a/x/deep.rs` is an arrow from `x` to `y` in the folder `a`.
fn arrows_by_folder(files: &[File]) -> BTreeMap<String, Arrows> {
    let mut folders: BTreeMap<String, Arrows> = BTreeMap::new();
    for file in files.iter().filter_map(without_tests) {
        let Some((package, _)) = file.path.split_once("/src/") else { continue };
        let module = module_of(&file.path);
        for import in imports(&file) {
            let Some(fork) = module.iter().zip(&import).position(|(own, used)| own != used) else {
                continue;
            };
            let parent = [&[format!("{package}/src")], &module[..fork]].concat().join("/");
            let arrow = (module[fork].clone(), import[fork].clone());
            let example = format!("{} uses {}", file.path, import.join("::"));
            folders.entry(parent).or_default().entry(arrow).or_insert(example);
        }
    }
    folders
}

/// The modules that `start` uses, directly or by way of others.
fn reachable<'a>(arrows: &'a Arrows, start: &'a str) -> BTreeSet<&'a str> {
    let mut reached = BTreeSet::new();
    let mut pending = vec![start];
    while let Some(module) = pending.pop() {
        for (from, to) in arrows.keys() {
            if from == module && reached.insert(to.as_str()) {
                pending.push(to);
            }
        }
    }
    reached
}

/// The names of the cycles in a made-up crate, whose files are given by their paths and texts.
fn cycles_in(sources: &[(&str, &str)]) -> Vec<String> {
    let files: Vec<File> = sources
        .iter()
        .map(|(path, text)| File { path: format!("x/src/{path}"), text: (*text).to_owned() })
        .collect();
    find_cycles(&files).into_keys().collect()
}

#[test]
fn a_cycle_is_found_at_any_depth_and_by_way_of_a_file() {
    let direct = [("a/mod.rs", "use crate::b::B;"), ("b/deep/c.rs", "type B = crate::a::A;")];
    assert_eq!(cycles_in(&direct), ["x/src: a/, b/"]);

    let indirect = [
        ("top/a/one.rs", "use crate::top::{b::B, floor::F};"),
        ("top/b/mod.rs", "use super::c::C;"),
        ("top/c.rs", "use super::a::one;"),
        ("top/floor/mod.rs", ""),
    ];
    assert_eq!(cycles_in(&indirect), ["x/src/top: a/, b/, c"]);
}

#[test]
fn single_files_and_tests_make_no_cycle() {
    let sources = [
        ("a/mod.rs", "use crate::{b::B, c::C};"),
        ("b/mod.rs", "#[cfg(test)]\nmod tests {\n use crate::a::A; }"),
        ("b/slow_tests.rs", "use crate::a::A;"),
        ("c.rs", "use crate::a::A;"),
    ];
    assert_eq!(cycles_in(&sources), Vec::<String>::new());
}
