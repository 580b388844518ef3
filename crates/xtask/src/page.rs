//! Builds the page: compile, bind, optimise, and lay it beside what `public/` holds.

use std::{
    env,
    fs::{self, File},
    path::{Path, PathBuf},
    process::Command,
    sync::OnceLock,
};

use anyhow::{Context, Result};
use wasm_bindgen_cli_support::Bindgen;

use crate::{
    optimise, site, sizes, split,
    workspace::{self, WASM, Workspace},
};

/// What the page's JavaScript and WebAssembly files are called, before their endings.
const NAME: &str = "regionscope";

/// The folder of the lab within the site: the page that simulates.
pub(crate) const LAB: &str = "lab";

/// The crate that evaluates `--jq`, and its files. The page fetches them once they are needed.
const JQ: &str = "jq";

/// The crate that plans a recovery, in a worker of its own page.
const PLANNER: &str = "planner";

/// The crate of what only tests and benches ask of the simulation, and its files.
const PROBES: &str = "probes";

/// Builds the site into `dist/`: the static pages, and the lab in a folder of its own. What lay
/// there stays until the build has succeeded. `address` is where the site will be, if it is known.
pub(crate) fn build(workspace: &Workspace, address: Option<&str>) -> Result<()> {
    add_wasm_target(workspace)?;
    let _turn = turn(workspace)?;
    let module = compile(workspace, "web", &[split::LINK_ARGUMENT])?;
    let site = workspace.target().join("site");
    remove_folder(&site)?;
    let folder = site.join(LAB);
    fs::create_dir_all(&folder).context("cannot create the site's folder")?;
    let module = split::split(workspace, &module, &folder)?;
    bind(&module, &folder, NAME)?;
    let script = folder.join(split::SCRIPT);
    optimise::optimise(workspace, &folder.join(format!("{NAME}_bg.wasm")), Some(&script))?;
    let module = compile(workspace, JQ, &[])?;
    bind(&module, &folder, JQ)?;
    optimise::optimise(workspace, &folder.join(format!("{JQ}_bg.wasm")), None)?;
    let module = compile(workspace, PLANNER, &[])?;
    let planner = site.join("plan");
    bind(&module, &planner, PLANNER)?;
    optimise::optimise(workspace, &planner.join(format!("{PLANNER}_bg.wasm")), None)?;
    copy_folder(&workspace.root().join("public"), &folder)?;
    join_styles(workspace.root(), &folder.join("style.css"))?;
    lay_incidents(&workspace.root().join("crates/scenario/incidents"), &folder)?;
    site::complete(&folder)?;
    write_pages(workspace, &site, address)?;
    remove_folder(&workspace.dist())?;
    // A target folder on another disk cannot be moved from.
    fs::rename(&site, workspace.dist()).or_else(|_| copy_folder(&site, &workspace.dist()))
}

/// Has the crate `figure` write the static pages. It is built as one of the workspace, so that
/// Cargo reuses what the tests need anyway.
pub(crate) fn write_pages(workspace: &Workspace, site: &Path, address: Option<&str>) -> Result<()> {
    let what = ["build", "--workspace", "--exclude", "xtask", "--bin", "site", "--locked"];
    workspace::run(&mut workspace.cargo(&what)).context("the static pages cannot be built")?;
    let program = workspace.target().join("debug").join("site");
    let program = program.with_extension(env::consts::EXE_EXTENSION);
    workspace::run(workspace.command(program).arg(site).args(address))
        .context("the static pages cannot be written")
}

/// Waits until nobody else builds the page, or copies it: `serve` in one terminal and `test` in
/// another take turns, until what this returns is dropped.
fn turn(workspace: &Workspace) -> Result<File> {
    let lock = workspace.target().join("page.lock");
    let lock = File::create(&lock).with_context(|| format!("cannot write {}", lock.display()))?;
    lock.lock().context("cannot wait for another build of the page")?;
    Ok(lock)
}

/// Lays the finished page and the module that only tests and benches load into one folder, and
/// returns it. No reader downloads what lies in its `probes/`. Made once for all browsers: the
/// first one's server may still serve it.
pub(crate) fn with_probes(workspace: &Workspace) -> Result<&'static Path> {
    static TESTED: OnceLock<PathBuf> = OnceLock::new();
    if let Some(site) = TESTED.get() {
        return Ok(site);
    }
    let site = lay_probes(workspace)?;
    Ok(TESTED.get_or_init(|| site))
}

fn lay_probes(workspace: &Workspace) -> Result<PathBuf> {
    let _turn = turn(workspace)?;
    let module = compile(workspace, PROBES, &[])?;
    let site = workspace.target().join("tested");
    remove_folder(&site)?;
    copy_folder(&workspace.dist(), &site)?;
    let folder = site.join(LAB).join(PROBES);
    bind(&module, &folder, PROBES)?;
    // What is measured is made as what readers get.
    optimise::optimise(workspace, &folder.join(format!("{PROBES}_bg.wasm")), None)?;
    // A driver's script cannot import a module in Firefox; an element of the page can.
    let start = "import init, * as probes from './probes.js';
await init();
const incidents = await fetch(new URL('../incidents.txt', import.meta.url));
probes.install_incidents(await incidents.text());
window.probes = probes;
";
    fs::write(folder.join("start.js"), start).context("cannot write the probes' start.js")?;
    Ok(site)
}

/// Adds the wasm target to the toolchain where it is missing.
pub(crate) fn add_wasm_target(workspace: &Workspace) -> Result<()> {
    let mut library = workspace.command(env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()));
    library.args(["--print", "target-libdir", "--target", WASM]);
    if workspace::answer(&mut library).is_some_and(|folder| Path::new(folder.trim()).is_dir()) {
        return Ok(());
    }
    println!("adding the target {WASM}");
    workspace::run(workspace.command("rustup").args(["target", "add", WASM]))
        .with_context(|| format!("the target {WASM} is missing, and rustup could not add it"))
}

/// Compiles the library of `package` as the page's is, with these flags for its last step, and
/// returns where its module lies.
fn compile(workspace: &Workspace, package: &str, flags_at_end: &[&str]) -> Result<PathBuf> {
    let mut cargo = workspace.cargo(&["rustc", "--package", package, "--lib"]);
    cargo.args(["--crate-type", "cdylib", "--target", WASM, "--profile", "page"]);
    cargo.arg("--").args(flags_at_end);
    provide_protoc(&mut cargo)?;
    cargo.env("CARGO_ENCODED_RUSTFLAGS", flags(workspace));
    workspace::run(&mut cargo).context("the page does not compile")?;
    Ok(workspace.target().join(WASM).join("page").join(package).with_extension("wasm"))
}

/// In wasm raft-rs speaks prost, whose build runs `protoc`. One in the environment is preferred.
pub(crate) fn provide_protoc(cargo: &mut Command) -> Result<()> {
    if env::var_os("PROTOC").is_none() {
        cargo.env("PROTOC", protoc_bin_vendored::protoc_bin_path()?);
    }
    Ok(())
}

/// Names that tell one type's function from another's, for who profiles the module before it is
/// optimised.
const NAMES: &str = "-Csymbol-mangling-version=v0";

/// Flags that shorten the paths in panic messages, so that the module is the same and as small
/// whichever folder it is built in.
fn flags(workspace: &Workspace) -> String {
    let home = env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| env::home_dir().map(|home| home.join(".cargo")));
    let sources = home.unwrap_or_default().join("registry").join("src");
    let folders = fs::read_dir(&sources).into_iter().flatten().flatten().map(|entry| entry.path());
    let from = folders.chain([workspace.root().to_path_buf()]);
    let flags = from.map(|folder| format!("--remap-path-prefix={}=", folder.display()));
    let flags = flags.chain([NAMES.to_string()]);
    // Cargo separates encoded flags by this control character.
    flags.collect::<Vec<_>>().join("\u{1f}")
}

/// Writes the module and the JavaScript that loads it into `site`, under this name.
fn bind(module: &Path, site: &Path, name: &str) -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen.input_path(module).out_name(name).typescript(false);
    bindgen.remove_name_section(true).remove_producers_section(true);
    // The lab's second module shares the table of functions.
    bindgen.keep_lld_exports(name == NAME);
    // The page's loader names the module's file; what only tests load finds its own.
    bindgen.omit_default_module_path(name == NAME);
    bindgen.web(true)?;
    bindgen.generate(site).context("wasm-bindgen cannot bind the page")?;
    let script = site.join(name).with_extension("js");
    let text = fs::read_to_string(&script).context("wasm-bindgen wrote no script")?;
    fs::write(&script, shorten(&text)).context("cannot shorten the script")
}

/// Joins the lab's style sheets, in the order of their names: one file is one request. Last comes
/// that of the figure's table, for where the lab shows it.
fn join_styles(root: &Path, joined: &Path) -> Result<()> {
    let mut sheets = sizes::files(&root.join("web/style"))?;
    sheets.sort();
    sheets.push(root.join("crates/site/assets/table.css"));
    let mut texts: Vec<String> = sheets
        .iter()
        .map(|sheet| {
            fs::read_to_string(sheet).with_context(|| format!("cannot read {}", sheet.display()))
        })
        .collect::<Result<_>>()?;
    if let Some(table) = texts.last_mut() {
        *table = format!(".replicas {{\n{table}}}\n");
    }
    fs::write(joined, shorten(&texts.concat()))
        .with_context(|| format!("cannot write {}", joined.display()))
}

/// A style sheet or a script without its comments and indents.
pub(crate) fn shorten(text: &str) -> String {
    let (code, commented) = text.split_once("/*").unwrap_or((text, ""));
    let after = commented.split("/*").filter_map(|part| part.split_once("*/"));
    let code = code.to_owned() + &after.map(|(_, code)| code).collect::<String>();
    let is_code = |line: &&str| !line.is_empty() && !line.starts_with("//");
    code.lines().map(str::trim).filter(is_code).collect::<Vec<_>>().join("\n")
}

/// Joins the files of all incidents into one in `site`, each below a line `== ID`, as the crate
/// `scenario` takes them in. The page fetches it when a reader opens one that it does not have.
fn lay_incidents(incidents: &Path, site: &Path) -> Result<()> {
    let mut joined = String::new();
    for path in sizes::files(incidents)? {
        let text =
            fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
        let id = path.file_stem().expect("a file has a name").display();
        joined.push_str(&format!("\n== {id}\n{text}"));
    }
    fs::write(site.join("incidents.txt"), joined).context("cannot write incidents.txt")
}

/// Copies all that lies in `from` into `to`, with its folders.
pub(crate) fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to).with_context(|| format!("cannot create {}", to.display()))?;
    for entry in fs::read_dir(from).with_context(|| format!("cannot read {}", from.display()))? {
        let entry = entry?;
        let copy = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy_folder(&entry.path(), &copy)?;
        } else {
            fs::copy(entry.path(), &copy)
                .with_context(|| format!("cannot write {}", copy.display()))?;
        }
    }
    Ok(())
}

fn remove_folder(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder)
            .with_context(|| format!("cannot remove {}", folder.display()))?;
    }
    Ok(())
}
