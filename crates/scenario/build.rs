//! Lists the files of `course/` and `revisions/`, so that adding one changes no Rust.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let folder = |name| PathBuf::from(env::var_os(name).expect("Cargo sets it"));
    let (root, out) = (folder("CARGO_MANIFEST_DIR"), folder("OUT_DIR"));
    println!("cargo::rerun-if-changed=course");
    println!("cargo::rerun-if-changed=revisions");
    for (name, path) in
        [("lessons", "course/lessons"), ("drills", "course/drills"), ("revisions", "revisions")]
    {
        let mut list = String::new();
        for stem in stems(&root.join(path))? {
            let file = format!("/{path}/{stem}.scn");
            let text = format!("include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {file:?}))");
            writeln!(list, "({stem:?}, {text}),").expect("a string can be written to");
        }
        fs::write(out.join(name).with_extension("rs"), format!("&[{list}]"))?;
    }
    Ok(())
}

/// The sorted names of the scenario files in a folder, without `.scn`.
fn stems(folder: &Path) -> io::Result<Vec<String>> {
    let mut stems = Vec::new();
    if !folder.exists() {
        return Ok(stems);
    }
    for entry in fs::read_dir(folder)? {
        let name = entry?.file_name();
        stems.extend(name.to_string_lossy().strip_suffix(".scn").map(str::to_owned));
    }
    stems.sort();
    Ok(stems)
}
