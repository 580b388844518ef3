//! Builds the site into `dist/`, and serves a folder on this machine.

use std::{
    env,
    fs::{self, File},
    net::TcpListener,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result};
use server::{Request, Response, Server};

use crate::{
    bundle::{self, LAB_MODULE, MODULES, PROBES, Profile},
    folder,
    quiet::{self, OnProgress},
    site_stamp::{SiteInputs, stamp},
    test_program::TESTED_PACKAGES,
    tools,
    workspace::{WASM, Workspace},
};

/// The options of a build.
#[derive(Clone, Copy)]
pub(crate) struct BuildOptions<'a> {
    pub(crate) profile: Profile,
    /// The public address of the site, if it is known.
    pub(crate) address: Option<&'a str>,
}

impl BuildOptions<'_> {
    pub(crate) const QUICK: Self = BuildOptions { profile: Profile::Quick, address: None };
    pub(crate) const RELEASE: Self = BuildOptions { profile: Profile::Release, address: None };
}

/// The stages of a build, in their order.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum BuildStage {
    #[default]
    LabModule,
    OtherModules,
    Generator,
    Pages,
}

/// Builds the site into `dist/`. The earlier site stays until the build has succeeded.
pub(crate) fn build(workspace: &Workspace, options: BuildOptions) -> Result<()> {
    build_with_progress(workspace, options, &|_| Ok(()), &|_| {})
}

/// Like [`build`], and calls `on_stage` as each stage after the first begins. The bundle then has
/// the results of the earlier stages.
pub(crate) fn build_with_progress(
    workspace: &Workspace,
    options: BuildOptions,
    on_stage: &dyn Fn(BuildStage) -> Result<()>,
    on_progress: OnProgress,
) -> Result<()> {
    tools::add_target(workspace, WASM)?;
    let _lock = lock_page(workspace)?;
    let bundle = workspace.bundle();
    bundle::collect_sources(workspace, &bundle)?;

    // Published modules are built side by side, because optimizing one takes a single core.
    let mut modules = MODULES.to_vec();
    if options.profile == Profile::Quick {
        bundle::build_modules(workspace, options.profile, &[LAB_MODULE], &bundle, on_progress)?;
        modules.retain(|name| *name != LAB_MODULE);
        on_stage(BuildStage::OtherModules)?;
    }
    bundle::build_modules(workspace, options.profile, &modules, &bundle, on_progress)?;

    on_stage(BuildStage::Generator)?;
    let generator = build_generator(workspace, on_progress)?;

    on_stage(BuildStage::Pages)?;
    let inputs = SiteInputs { bundle: &bundle, generator: &generator, address: options.address };
    write_site(workspace, &inputs)
}

/// Runs the generator and replaces `dist/`, unless `dist/` was written from the same inputs.
fn write_site(workspace: &Workspace, inputs: &SiteInputs) -> Result<()> {
    let dist = workspace.dist();
    let stamp_file = workspace.target().join("site.stamp");
    // Another command may rebuild the generator while it runs, so the inputs are hashed first.
    let inputs_hash = inputs.current_hash()?;
    if dist.is_dir() && fs::read_to_string(&stamp_file).ok() == Some(stamp(inputs_hash, &dist)?) {
        return Ok(());
    }

    let site = workspace.target().join("site");
    folder::remove(&site)?;
    let mut generator = workspace.command(inputs.generator);
    generator.args([inputs.bundle, &site]).args(inputs.address);
    quiet::run(&mut generator, "writing the pages").context("the site cannot be written")?;

    folder::remove(&dist)?;
    // Renaming fails if the target folder is on another disk.
    fs::rename(&site, &dist).or_else(|_| folder::copy(&site, &dist))?;
    Ok(fs::write(stamp_file, stamp(inputs_hash, &dist)?)?)
}

/// Compiles the site's generator, and returns its path.
fn build_generator(workspace: &Workspace, on_progress: OnProgress) -> Result<PathBuf> {
    let mut cargo = workspace.cargo(&["build", "--bin", "site"]);
    cargo.args(TESTED_PACKAGES);
    quiet::run_with_progress(&mut cargo, "compiling the site's generator", on_progress)
        .context("the site generator does not compile")?;
    Ok(workspace.target().join("debug/site").with_extension(env::consts::EXE_EXTENSION))
}

/// Plays each incident in each release, and records the outcomes in `crates/explore/sides.txt`.
pub(crate) fn record_sides(workspace: &Workspace) -> Result<()> {
    let mut generator = workspace.command(build_generator(workspace, &|_| {})?);
    quiet::run(generator.arg("--sides"), "comparing the releases").map(drop)
}

/// Plays each value of each incident's dial, and records the marks in `crates/site/dials.txt`.
pub(crate) fn record_dials(workspace: &Workspace) -> Result<()> {
    let mut generator = workspace.command(build_generator(workspace, &|_| {})?);
    quiet::run(generator.arg("--dials"), "playing the dials").map(drop)
}

/// Takes the lock on building and copying the page, which lasts until the file is dropped. It lets
/// `serve` in one terminal and `test` in another take turns.
fn lock_page(workspace: &Workspace) -> Result<File> {
    let lock = workspace.target().join("page.lock");
    let lock = File::create(&lock).with_context(|| format!("cannot write {}", lock.display()))?;
    lock.lock().context("cannot wait for another build of the page")?;
    Ok(lock)
}

/// Copies `dist/`, which `serve` may rebuild at any time, and returns the copy's path. If `probes`
/// names a profile, it adds the module that only tests and benches load.
pub(crate) fn copy_for_tests(workspace: &Workspace, probes: Option<Profile>) -> Result<PathBuf> {
    let _lock = lock_page(workspace)?;
    let site = workspace.target().join("tested");
    folder::remove(&site)?;
    folder::copy(&workspace.dist(), &site)?;

    let Some(profile) = probes else { return Ok(site) };
    let probes = site.join("lab").join(PROBES);
    bundle::build_modules(workspace, profile, &[PROBES], &probes, &|_| {})?;
    // A driver's script cannot import a module in Firefox; an element of the page can.
    let start = "import init, * as probes from './probes.js';
await init();
window.probes = probes;
";
    fs::write(probes.join("start.js"), start).context("cannot write the probes' start.js")?;
    Ok(site)
}

/// The Content-Security-Policy of a strict host. The site has to work under it, and under its own.
pub(crate) const HOST_POLICY: &str = "default-src 'self'; \
    script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data: blob:; \
    object-src 'none'; base-uri 'self'; form-action 'none'";

/// Listens on loopback, at `port` or one of the nine after it; 0 takes any free port.
pub(crate) fn listen(port: u16) -> Result<TcpListener> {
    server::listen("127.0.0.1", port..=port.saturating_add(9))
        .with_context(|| format!("cannot listen at port {port}; name another with --port"))
}

/// Serves `folder` at a port that [`listen`] chooses.
pub(crate) fn serve(folder: &Path, port: u16) -> Result<Server> {
    serve_with(folder, port, |_, response| {
        response.with_header("Content-Security-Policy", HOST_POLICY)
    })
}

/// Like [`serve`], with `finish` applied to each response in place of the policy.
pub(crate) fn serve_with(
    folder: &Path,
    port: u16,
    finish: impl Fn(&Request, Response) -> Response + Send + Sync + 'static,
) -> Result<Server> {
    let folder = folder.to_owned();
    Ok(Server::start(listen(port)?, move |request| {
        finish(request, server::respond(request, |path| fs::read(folder.join(path)).ok()))
    })?)
}

/// The address of the lab on a server.
pub(crate) fn lab_url(server: &Server) -> String {
    format!("{}lab/", server.url())
}
