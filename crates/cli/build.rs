//! Embeds the *bundle*, the site's compiled files, in the program, which renders the pages itself.
//!
//! With the feature `site`, a release build runs xtask to compile them. This inner build has its
//! own target folder, because Cargo holds the lock of the outer one. Development builds skip this.
//! `REGIONSCOPE_BUNDLE` names a folder in which the files are already built.

use std::error::Error;
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

const WASM: &str = "wasm32-unknown-unknown";

/// The sources of the site, relative to the workspace's root.
const SOURCES: [&str; 10] = [
    "Cargo.toml",
    "Cargo.lock",
    "crates",
    "public",
    "web",
    "docs",
    "CHANGELOG.md",
    "FIDELITY.md",
    "ARCHITECTURE.md",
    "CONTRIBUTING.md",
];

/// Prefixes of the variables that describe the outer build and would mislead the inner one.
const OUTER_BUILD_VARIABLES: [&str; 7] = [
    "CARGO_BUILD_BUILD_DIR",
    "CARGO_BUILD_TARGET",
    "CARGO_CFG_",
    "CARGO_ENCODED_RUSTFLAGS",
    "CARGO_FEATURE_",
    "OUT_DIR",
    "RUSTC_WORKSPACE_WRAPPER",
];

fn main() {
    println!("cargo::rerun-if-env-changed=REGIONSCOPE_BUNDLE");
    if let Err(error) = embed_bundle() {
        println!("cargo::error={error}");
        // Cargo shows the output of the inner build only after a failure.
        std::process::exit(1);
    }
}

/// Writes the list of files that `src/bundle.rs` includes.
fn embed_bundle() -> Result<()> {
    let out_dir = PathBuf::from(env::var("OUT_DIR")?);
    let mut entries = Vec::new();
    if let Some(bundle) = bundle_folder(&out_dir)? {
        for file in fs::read_dir(bundle)? {
            let file = file?;
            entries.push(format!("({:?}, include_bytes!({:?})),", file.file_name(), file.path()));
        }
    }
    entries.sort();
    Ok(fs::write(out_dir.join("bundle.rs"), format!("&[{}]", entries.concat()))?)
}

/// Builds the bundle below `out_dir` if necessary, and returns its folder. `None` if this build of
/// the program is not to have the site.
fn bundle_folder(out_dir: &Path) -> Result<Option<PathBuf>> {
    if let Ok(folder) = env::var("REGIONSCOPE_BUNDLE") {
        println!("cargo::rerun-if-changed={folder}");
        return Ok(Some(std::path::absolute(folder)?));
    }
    if !cfg!(feature = "site") || env::var("PROFILE")? != "release" {
        return Ok(None);
    }

    let root = Path::new(&env::var("CARGO_MANIFEST_DIR")?).join("../..");
    if !root.join("crates/xtask").is_dir() {
        println!("cargo::warning=built without the site, whose sources are only in the repository");
        return Ok(None);
    }
    for source in SOURCES {
        println!("cargo::rerun-if-changed={}", root.join(source).display());
    }

    require_wasm_target()?;
    build_bundle(&root, &out_dir.join("target")).map(Some)
}

/// Runs `xtask bundle` in the workspace `root` with progress, and returns the bundle's folder.
fn build_bundle(root: &Path, target_dir: &Path) -> Result<PathBuf> {
    let mut cargo = Command::new(env::var("CARGO")?);
    cargo.args(["run", "--locked", "--package", "xtask", "--", "bundle"]).current_dir(root);
    // The variables of the outer build would mislead the inner one.
    for (name, _) in env::vars_os() {
        if OUTER_BUILD_VARIABLES.iter().any(|prefix| name.to_string_lossy().starts_with(prefix)) {
            cargo.env_remove(name);
        }
    }

    print_progress("building the site's WebAssembly modules for the program, which takes minutes");
    let mut xtask = cargo.env("CARGO_TARGET_DIR", target_dir).stdout(Stdio::piped()).spawn()?;
    let progress = xtask.stdout.take().ok_or("xtask has no output")?;
    for line in BufReader::new(progress).lines() {
        print_progress(&line?);
    }
    if !xtask.wait()?.success() {
        return Err("the site does not build; --no-default-features leaves it out".into());
    }
    Ok(target_dir.join("bundle"))
}

/// Prints a line of progress. Cargo shows a build script's output only after a failure, so the line
/// also goes straight to the terminal, if there is one, in place of Cargo's progress bar.
fn print_progress(line: &str) {
    eprintln!("{line}");
    if let Ok(mut terminal) = fs::OpenOptions::new().write(true).open("/dev/tty") {
        let _ignored = writeln!(terminal, "\r\x1b[K{:>12} {}", "Site", line.trim_start());
    }
}

/// Fails early if Rust's WebAssembly target is not installed. Unlike xtask, this does not add it:
/// installing the program should not change the user's toolchain.
fn require_wasm_target() -> Result<()> {
    let mut rustc = Command::new(env::var("RUSTC")?);
    let library_dir = rustc.args(["--print", "target-libdir", "--target", WASM]).output()?.stdout;
    if Path::new(String::from_utf8(library_dir)?.trim()).is_dir() {
        return Ok(());
    }
    Err(format!(
        "the site needs the target {WASM}: run `rustup target add {WASM}`, \
         or leave the site out with --no-default-features"
    )
    .into())
}
