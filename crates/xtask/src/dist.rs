//! `cargo xtask dist` packs the program; `try-install` tries both ways to install it.

use std::path::{Path, PathBuf};
use std::{env, fs, process::Command};

use anyhow::{Context, Result};
use zip_writer::{ZipCompression, zip_archive};

use crate::{
    browser_tests,
    bundle::{self, Profile},
    chromium::Chromium,
    folder, licences, old_glibc, tools,
    workspace::{self, WASM, Workspace},
    zig::ZigToolchain,
};

const PROGRAM: &str = "regionscope";

/// Each shell, and the name under which it looks for completions.
const COMPLETIONS: [(&str, &str); 3] =
    [("bash", "regionscope.bash"), ("fish", "regionscope.fish"), ("zsh", "_regionscope")];

/// Builds the program with the site inside, and prints the path of its archive.
pub(crate) fn run(workspace: &Workspace) -> Result<()> {
    tools::add_target(workspace, WASM)?;
    let mut notices = licences::notices(workspace)?;
    let program = if cfg!(all(target_os = "linux", target_env = "gnu")) {
        old_glibc::require_readelf(workspace)?;
        let zig = ZigToolchain::ensure_installed(workspace)?;
        notices += &zig.notices()?;
        build_program(workspace, old_glibc::cargo_build(workspace, &zig)?)?;
        let built = workspace.target().join(old_glibc::target_triple());
        let program = program_in(&built.join("release"));
        old_glibc::check_program(workspace, &program)?;
        program
    } else {
        let mut cargo = workspace.cargo(&["build"]);
        if cfg!(target_env = "msvc") {
            // Otherwise the program needs the runtime of Visual C++, which is no part of Windows.
            cargo.arg("--config=build.rustflags=['-Ctarget-feature=+crt-static']");
        }
        build_program(workspace, cargo)?;
        program_in(&workspace.target().join("release"))
    };

    let archive = pack(workspace, &program, &notices, &workspace.target().join("archives"))?;
    println!("{}", archive.display());
    Ok(())
}

/// Builds the bundle, and then the program with `cargo_build`. If the program's build script built
/// the bundle, its inner Cargo would inherit the linker and the C compiler of the outer one.
fn build_program(workspace: &Workspace, mut cargo_build: Command) -> Result<()> {
    let bundle_folder = workspace.bundle();
    bundle::build(workspace, Profile::Release, &bundle_folder)?;
    cargo_build.args(["--release", "--locked", "--package", PROGRAM]);
    workspace::run(cargo_build.env("REGIONSCOPE_BUNDLE", bundle_folder))
}

/// Installs the last commit with Cargo into an empty folder outside the checkout, packs and unpacks
/// that program, and runs the test `installed` on both copies.
pub(crate) fn try_install(workspace: &Workspace) -> Result<()> {
    let chromium = Chromium::find_or_install(workspace)?;
    tools::add_target(workspace, WASM)?;
    let scratch = tempfile::tempdir()?;
    let [installed, unpacked] = ["installed", "unpacked"].map(|name| scratch.path().join(name));
    let repository = format!("file://{}", workspace.root().display());
    let mut cargo = workspace.cargo(&["install", "--locked", "--git", &repository, PROGRAM]);
    cargo.arg("--root").arg(&installed).arg("--target-dir").arg(workspace.target());
    workspace::run(cargo.current_dir(&scratch))?;

    // This tests the packing without a second build. `.ci/try-archive` runs the archive of `dist`.
    let program = program_in(&installed.join("bin"));
    let archive = pack(workspace, &program, &licences::notices(workspace)?, scratch.path())?;
    fs::create_dir(&unpacked)?;
    let mut tar = workspace.command("tar");
    workspace::run(tar.args(["--strip-components=1", "-xf"]).arg(archive).current_dir(&unpacked))?;

    for program in [program, program_in(&unpacked)] {
        println!("\n== {}", program.display());
        let mut test = browser_tests::command(workspace, &chromium, "installed", "about:blank");
        workspace::run(test.env("REGIONSCOPE_PROGRAM", program))?;
    }
    Ok(())
}

/// Writes the release archive into `out`, and returns its path. It has `program`, the manual, the
/// licences, shell completions and man pages.
fn pack(workspace: &Workspace, program: &Path, notices: &str, out: &Path) -> Result<PathBuf> {
    let version = env!("CARGO_PKG_VERSION");
    let name = format!("{PROGRAM}-{version}-{}-{}", env::consts::ARCH, env::consts::OS);
    let content = out.join(&name);
    folder::remove(&content)?;
    folder::copy(&workspace.root().join("docs"), &content.join("docs"))?;
    fs::copy(program, program_in(&content))?;
    for file in crate::manual::TOP_PAGES.into_iter().chain(["README.md", "LICENSE"]) {
        fs::copy(workspace.root().join(file), content.join(file))?;
    }
    fs::write(content.join("THIRD-PARTY-LICENSES.txt"), notices)?;

    // The program generates its own completions and man pages.
    let program_output = |arguments: &[&str]| {
        let printed = workspace::stdout_of(workspace.command(program).args(arguments));
        printed.with_context(|| format!("`{PROGRAM} {}` fails", arguments.join(" ")))
    };
    let [completions, manual] = ["completions", "man"].map(|name| content.join(name));
    fs::create_dir(&completions)?;
    for (shell, file) in COMPLETIONS {
        fs::write(completions.join(file), program_output(&["completions", shell])?)?;
    }
    fs::create_dir(&manual)?;
    let main_page = program_output(&["man"])?;
    // The main page refers to that of each command as `regionscope\-NAME(1)`.
    let commands = main_page
        .lines()
        .filter_map(|line| line.strip_prefix("regionscope\\-")?.strip_suffix("(1)"));
    for command in commands {
        let page = program_output(&["man", command])?;
        fs::write(manual.join(format!("{PROGRAM}-{command}.1")), page)?;
    }
    fs::write(manual.join(format!("{PROGRAM}.1")), main_page)?;

    let archive = compress_folder(workspace, out, &name)?;
    folder::remove(&content)?;
    Ok(archive)
}

/// Packs the folder `name` of `parent` in this system's usual format. Returns the archive's path.
fn compress_folder(workspace: &Workspace, parent: &Path, name: &str) -> Result<PathBuf> {
    if cfg!(windows) {
        let archive = parent.join(format!("{name}.zip"));
        let files = read_folder(parent, name)?;
        fs::write(&archive, zip_archive(files, ZipCompression::Deflate)?)?;
        return Ok(archive);
    }
    let archive = format!("{name}.tar.gz");
    workspace::run(workspace.command("tar").args(["-czf", &archive, name]).current_dir(parent))?;
    Ok(parent.join(archive))
}

/// Reads the files in the folder `name` of `parent`. Their paths begin with that name, so that
/// unpacking them creates the folder.
fn read_folder(parent: &Path, name: &str) -> Result<Vec<(String, Vec<u8>)>> {
    let mut files = Vec::new();
    for file in folder::files(&parent.join(name))? {
        files.push((folder::relative_path(&file, parent)?, fs::read(&file)?));
    }
    Ok(files)
}

fn program_in(folder: &Path) -> PathBuf {
    folder.join(PROGRAM).with_extension(env::consts::EXE_EXTENSION)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_unpack_into_one_folder_and_have_forward_slashes() -> Result<()> {
        let parent = tempfile::tempdir()?;
        let docs = parent.path().join("release").join("docs");
        fs::create_dir_all(&docs)?;
        fs::write(docs.join("index.md"), "the manual")?;

        let files = read_folder(parent.path(), "release")?;

        assert_eq!(files, [("release/docs/index.md".to_owned(), b"the manual".to_vec())]);
        Ok(())
    }
}
