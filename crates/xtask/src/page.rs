//! Builds the site into `dist/`, and serves a folder on this machine.

use std::{
    env,
    fs::{self, File},
    path::{Path, PathBuf},
};

use anyhow::{Context, Result};
use server::{Request, Response, Server};

use crate::{
    bundle::{self, PROBES, Profile},
    folder, quiet,
    test_program::TESTED_PACKAGES,
    workspace::Workspace,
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

/// Builds the site into `dist/`. The earlier site stays until the build has succeeded.
pub(crate) fn build(workspace: &Workspace, options: BuildOptions) -> Result<()> {
    bundle::add_wasm_target(workspace)?;
    let _lock = lock_page(workspace)?;
    let [bundle, site] = ["bundle", "site"].map(|name| workspace.target().join(name));
    bundle::build(workspace, options.profile, &bundle)?;

    let mut cargo = workspace.cargo(&["build", "--bin", "site"]);
    quiet::run(cargo.args(TESTED_PACKAGES), "compiling the site's generator")
        .context("the site generator does not compile")?;
    let generator =
        workspace.target().join("debug/site").with_extension(env::consts::EXE_EXTENSION);
    folder::remove(&site)?;
    let mut generator = workspace.command(generator);
    quiet::run(generator.args([&bundle, &site]).args(options.address), "writing the pages")
        .context("the site cannot be written")?;

    folder::remove(&workspace.dist())?;
    // Renaming fails if the target folder is on another disk.
    fs::rename(&site, workspace.dist()).or_else(|_| folder::copy(&site, &workspace.dist()))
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
    bundle::build_modules(workspace, profile, &[PROBES], &probes)?;
    // A driver's script cannot import a module in Firefox; an element of the page can.
    let start = "import init, * as probes from './probes.js';
await init();
window.probes = probes;
";
    fs::write(probes.join("start.js"), start).context("cannot write the probes' start.js")?;
    Ok(site)
}

/// The Content-Security-Policy of a strict host. The site has to work under it, and under its own.
const HOST_POLICY: &str = "default-src 'self'; \
    script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data: blob:; \
    object-src 'none'; base-uri 'self'; form-action 'none'";

/// Serves `folder` on loopback, at `port` or one of the nine after it; 0 takes any free port.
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
    let listener = server::listen("127.0.0.1", port..=port.saturating_add(9))
        .with_context(|| format!("cannot listen at port {port}; name another with --port"))?;
    let folder = folder.to_owned();
    Ok(Server::start(listener, move |request| {
        finish(request, server::respond(request, |path| fs::read(folder.join(path)).ok()))
    })?)
}

/// The address of the lab on a server.
pub(crate) fn lab_url(server: &Server) -> String {
    format!("{}lab/", server.url())
}
