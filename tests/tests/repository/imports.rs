//! Reads which paths of its own crate a source file uses, for the tests of layers and of folders.
//! Only paths that begin with `crate` or `super` can leave a module, so only those are read.
//! Re-exports are not followed.

use std::iter::Peekable;
use std::vec::IntoIter;

use tests::project::File;
use tests::source::code_only;

/// The names from a crate's root to a module or an item: `["pd", "records"]`.
pub(super) type ModulePath = Vec<String>;

type Tokens<'a> = Peekable<IntoIter<&'a str>>;

/// The module of a file or folder below a crate's `src`.
pub(super) fn module_of(path: &str) -> ModulePath {
    let names = path.trim_end_matches(".rs").split('/').skip_while(|name| *name != "src").skip(1);
    names.filter(|name| !["mod", "lib", "main"].contains(name)).map(str::to_owned).collect()
}

/// The file without its unit tests; `None` if it has nothing else.
pub(super) fn without_tests(file: &File) -> Option<File> {
    if module_of(&file.path).iter().any(|name| name == "tests" || name.ends_with("_tests")) {
        return None;
    }
    let mut marks = file.text.match_indices("#[cfg(test)]\nmod ");
    let has_body = |(at, mark): &(usize, &str)| {
        file.text[at + mark.len()..].lines().next().is_some_and(|line| line.ends_with('{'))
    };
    let end = marks.find(has_body).map_or(file.text.len(), |(at, _)| at);
    Some(File { path: file.path.clone(), text: file.text[..end].to_owned() })
}

/// The paths that a file uses, in a `use` or anywhere else in its code.
pub(super) fn imports(file: &File) -> Vec<ModulePath> {
    let code = code_only(&file.text);
    let mut tokens = split_tokens(&code).into_iter().peekable();
    let mut module = module_of(&file.path);
    // For each open brace, whether it began a module, in which `super` means something else.
    let mut braces = Vec::new();
    let mut paths = Vec::new();
    while let Some(token) = tokens.next() {
        match token {
            "crate" | "super" if tokens.next_if_eq(&"::").is_some() => {
                let mut start = module.clone();
                follow(&mut start, token);
                read_tree(&mut tokens, start, &mut paths);
            }
            "mod" => {
                if let Some(name) = tokens.next()
                    && tokens.next_if_eq(&"{").is_some()
                {
                    module.push(name.to_owned());
                    braces.push(true);
                }
            }
            "{" => braces.push(false),
            "}" => {
                let ends_module = braces.pop() == Some(true);
                if ends_module {
                    module.pop();
                }
            }
            _ => {}
        }
    }
    paths
}

/// Reads what follows `path` and its `::`, such as `a::{b, c::d}`, and adds each whole path.
fn read_tree(tokens: &mut Tokens<'_>, mut path: ModulePath, paths: &mut Vec<ModulePath>) {
    while let Some(name) = tokens.next_if(|token| token.starts_with(is_in_name)) {
        follow(&mut path, name);
        if tokens.next_if_eq(&"::").is_none() {
            paths.push(path);
            return;
        }
    }

    // Without a group, the path ends in `*` or in the arguments of a type.
    if tokens.next_if_eq(&"{").is_none() {
        paths.push(path);
        return;
    }
    while tokens.next_if_eq(&"}").is_none() && tokens.peek().is_some() {
        read_tree(tokens, path.clone(), paths);
        // Skip a `*`, or an `as` with its name.
        while tokens.next_if(|token| ![",", "}"].contains(token)).is_some() {}
        tokens.next_if_eq(&",");
    }
}

/// Goes one name further along a path.
fn follow(path: &mut ModulePath, name: &str) {
    match name {
        "crate" => path.clear(),
        "super" => path.truncate(path.len().saturating_sub(1)),
        "self" => {}
        _ => path.push(name.to_owned()),
    }
}

/// Splits code into names, `::` and single marks.
fn split_tokens(code: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    let mut rest = code.trim_start();
    while let Some(first) = rest.chars().next() {
        let length = if is_in_name(first) {
            rest.find(|c| !is_in_name(c)).unwrap_or(rest.len())
        } else if rest.starts_with("::") {
            2
        } else {
            first.len_utf8()
        };
        tokens.push(&rest[..length]);
        rest = rest[length..].trim_start();
    }
    tokens
}

fn is_in_name(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

#[test]
fn paths_are_read_from_the_root_of_the_crate() {
    let text = r#"
        use crate::{a::{self, B as C}, d::*};
        use super::e;
        // crate::in_comment
        pub(crate) fn f() { super::super::g::<u8>("crate::in_string"); }
        mod inner { use super::H; }
        type I = super::J;
    "#;
    let file = File { path: "crates/x/src/top/own/mod.rs".to_owned(), text: text.to_owned() };
    let paths: Vec<String> = imports(&file).iter().map(|path| path.join("::")).collect();
    assert_eq!(paths, ["a", "a::B", "d", "top::e", "g", "top::own::H", "top::J"]);
}
