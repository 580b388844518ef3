//! Lists the files of `introduction/`, `incidents/`, `course/` and `revisions/`.
//! An incident also needs an entry in `src/incidents.rs`.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let folder = |name| PathBuf::from(env::var_os(name).expect("Cargo sets it"));
    let (root, out) = (folder("CARGO_MANIFEST_DIR"), folder("OUT_DIR"));
    let mut files = String::new();
    for path in ["introduction", "incidents", "course/lessons", "course/drills", "revisions"] {
        println!("cargo::rerun-if-changed={path}");
        let stems = stems(&root.join(path))?;
        for stem in &stems {
            let file = format!("/{path}/{stem}.scn");
            let text = format!("include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {file:?}))");
            writeln!(files, "({stem:?}, {text}),").expect("a string can be written to");
        }
        let name = path.trim_start_matches("course/");
        fs::write(out.join(name).with_extension("rs"), format!("&{stems:?}"))?;
    }
    fs::write(out.join("files.rs"), format!("&[{files}]"))?;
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
