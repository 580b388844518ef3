//! Builds the bundle: the wasm modules with their scripts, the lab's styles, `public/` and the
//! manual, in one flat folder. The crate `site` generates the site from it, and the program embeds
//! it.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
    thread,
};

use anyhow::{Context, Result};
use wasm_bindgen_cli_support::Bindgen;

use crate::{
    folder, manual,
    optimise::WasmOpt,
    protoc,
    quiet::{self, OnProgress},
    workspace::{WASM, Workspace},
};

/// The module of the playground, the lab and the course.
pub(crate) const LAB_MODULE: &str = "regionscope";

/// The modules that visitors load; see `crates/wasm`.
pub(crate) const MODULES: [&str; 3] = [LAB_MODULE, "planner", "jq"];

/// The module that only tests and benches load.
pub(crate) const PROBES: &str = "probes";

/// The folders of `library.txt`, below `crates/`.
const LIBRARY: [&str; 6] = [
    "text/zh-CN",
    "scenario/introduction",
    "scenario/incidents",
    "scenario/course/lessons",
    "scenario/course/drills",
    "scenario/revisions",
];

/// The part of [`LIBRARY`] that the lab never shows.
const REPORT_TEXTS: &str = "crates/text/zh-CN/reports";

/// How the wasm modules are compiled.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Profile {
    /// Without LTO and wasm-opt. It is Cargo's profile `dev` with [`QUICK_FLAGS`] and
    /// [`HOT_CRATES`]: under a name of its own, Cargo would compile all macros and build scripts a
    /// second time.
    Quick,
    /// As published: Cargo's profile `page`, then wasm-opt.
    Release,
}

/// Without `lto=off`, rustc optimizes the codegen units of a crate once more, together, which takes
/// a third of its build.
const QUICK_FLAGS: [&str; 3] = ["-Cdebug-assertions=off", "-Clto=off", "-Cstrip=debuginfo"];

/// The crates that the page runs most, which the quick build optimizes at level 1, with their
/// numbers of codegen units: fewer units speed up a full build, more speed up a rebuild.
const HOT_CRATES: [(&str, u8); 7] = [
    ("regionscope-sim", 4),
    ("regionscope-commands", 1),
    ("regionscope-view", 8),
    ("regionscope-figure", 8),
    ("regionscope-page-model", 8),
    ("web", 8),
    ("yew", 8),
];

/// Builds the bundle into `out`, which is emptied first.
pub(crate) fn build(workspace: &Workspace, profile: Profile, out: &Path) -> Result<()> {
    collect_sources(workspace, out)?;
    build_modules(workspace, profile, &MODULES, out, &|_| {})
}

/// Empties `out`, and writes the files of the bundle that need no compiler.
pub(crate) fn collect_sources(workspace: &Workspace, out: &Path) -> Result<()> {
    folder::remove(out)?;
    folder::copy(&workspace.root().join("public"), out)?;
    manual::pack(workspace.root(), out)?;
    pack_library(workspace.root(), &out.join("library.txt"))?;
    join_styles(workspace.root(), &out.join("style.css"))
}

/// Compiles and binds the named modules, and copies their files to `out`.
pub(crate) fn build_modules(
    workspace: &Workspace,
    profile: Profile,
    names: &[&str],
    out: &Path,
    on_progress: OnProgress,
) -> Result<()> {
    let mut cargo = cargo(workspace, "build", profile)?;
    for name in names {
        cargo.args(["--example", &format!("{name}_module")]);
    }
    if names == [LAB_MODULE] {
        // The packages of the other modules are selected, but not built. That gives shared
        // dependencies their final features, so that they are not compiled again.
        cargo.args(["--features=wasm/lab", "--package=diagnosis-page", "--package=regionscope-jq"]);
    } else {
        cargo.arg("--features=site");
    }
    if names.contains(&PROBES) {
        cargo.args(["--features", PROBES]);
    }
    quiet::run_with_progress(&mut cargo, "compiling to WebAssembly", on_progress)
        .context("the page does not compile")?;

    let (profile_folder, wasm_opt) = match profile {
        Profile::Quick => ("debug", None),
        Profile::Release => ("page", WasmOpt::find(workspace)),
    };
    let built = workspace.target().join(WASM).join(profile_folder);
    let bind_and_copy = |name| folder::copy(&bind(&built, name, wasm_opt.as_ref())?, out);
    thread::scope(|scope| {
        let threads: Vec<_> =
            names.iter().map(|name| scope.spawn(|| bind_and_copy(name))).collect();
        threads.into_iter().try_for_each(|thread| thread.join().expect("binding does not panic"))
    })
}

/// A Cargo command, such as `build` or `clippy`, for the wasm modules.
pub(crate) fn cargo(workspace: &Workspace, command: &str, profile: Profile) -> Result<Command> {
    let mut cargo = workspace.cargo(&[command, "--package", "wasm"]);
    cargo.args(["--target", WASM, "--target-dir"]).arg(workspace.target());
    protoc::provide_for_wasm(&mut cargo)?;

    let (profile_name, flags) = match profile {
        Profile::Quick => ("dev", QUICK_FLAGS.map(String::from).into()),
        Profile::Release => ("page", path_flags()),
    };
    if profile == Profile::Quick {
        for (package, units) in HOT_CRATES {
            let setting = format!("--config=profile.dev.package.{package}");
            cargo.args([
                format!("{setting}.opt-level=1"),
                format!("{setting}.codegen-units={units}"),
            ]);
        }
    }
    // Cargo separates encoded flags by this control character.
    cargo.args(["--profile", profile_name]).env("CARGO_ENCODED_RUSTFLAGS", flags.join("\u{1f}"));
    Ok(cargo)
}

/// Flags that keep this machine's folders out of the panic messages in a published module.
fn path_flags() -> Vec<String> {
    let home = env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| env::home_dir().map(|home| home.join(".cargo")));
    let sources = home.unwrap_or_default().join("registry").join("src");
    let folders = fs::read_dir(&sources).into_iter().flatten().flatten().map(|entry| entry.path());
    folders.map(|folder| format!("--remap-path-prefix={}=", folder.display())).collect()
}

/// Runs wasm-bindgen and, if given, wasm-opt on a compiled module in the folder `built`. Returns
/// the folder with the result.
fn bind(built: &Path, name: &str, wasm_opt: Option<&WasmOpt>) -> Result<PathBuf> {
    let module = built.join("examples").join(format!("{name}_module.wasm"));
    let bound = built.join(if wasm_opt.is_some() { "optimised" } else { "bound" }).join(name);

    // An earlier result is still valid if it is newer than the module and than this program.
    let stamp = bound.with_extension("done");
    let modified = |path: &Path| fs::metadata(path).and_then(|file| file.modified()).ok();
    if modified(&stamp) > modified(&module).max(modified(&env::current_exe()?)) {
        return Ok(bound);
    }

    let mut bindgen = Bindgen::new();
    bindgen.input_path(module).out_name(name).typescript(false).demangle(false);
    // wasm-opt orders the functions by their names, and then removes the names itself.
    bindgen.remove_name_section(wasm_opt.is_none()).remove_producers_section(true);
    // The site's scripts name the file of their module themselves.
    bindgen.omit_default_module_path(name != PROBES).web(true)?;
    bindgen.generate(&bound).with_context(|| format!("wasm-bindgen cannot bind {name}"))?;
    if let Some(wasm_opt) = wasm_opt {
        wasm_opt.optimise(&bound.join(format!("{name}_bg.wasm")))?;
    }
    fs::write(stamp, name)?;
    Ok(bound)
}

/// Packs the files that the lab's module fetches into one: the Chinese texts, and all scenarios
/// except those of the front page. Each file becomes a form feed, its name on a line, and its
/// content.
fn pack_library(root: &Path, packed: &Path) -> Result<()> {
    let mut text = String::new();
    for path in LIBRARY {
        for file in folder::files(&root.join("crates").join(path))? {
            if file.starts_with(root.join(REPORT_TEXTS)) {
                continue;
            }
            let name = file.file_name().unwrap_or_default().display();
            let content =
                fs::read_to_string(&file).with_context(|| format!("cannot read {name}"))?;
            text += &format!("\u{c}{name}\n{content}");
        }
    }
    fs::write(packed, text).with_context(|| format!("cannot write {}", packed.display()))
}

/// Joins the lab's style sheets into one file, so that they take one request. The sheets that all
/// pages share come first, and each folder's are in the order of their names.
fn join_styles(root: &Path, joined: &Path) -> Result<()> {
    let mut sheets = folder::files(&root.join("crates/figure/assets"))?;
    sheets.extend(folder::files(&root.join("web/style"))?);
    let texts: Vec<String> = sheets
        .iter()
        .map(|sheet| {
            fs::read_to_string(sheet).with_context(|| format!("cannot read {}", sheet.display()))
        })
        .collect::<Result<_>>()?;
    fs::write(joined, texts.concat()).with_context(|| format!("cannot write {}", joined.display()))
}
