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
    checks, folder,
    workspace::{self, Workspace},
};

/// The options of a build.
#[derive(Clone, Copy)]
pub(crate) struct Build<'a> {
    pub(crate) profile: Profile,
    /// The public address of the site, if it is known.
    pub(crate) address: Option<&'a str>,
    /// Cargo's selection of packages for the site generator. It decides the features of all
    /// dependencies, so only the selection of the tests reuses what they have compiled.
    pub(crate) packages: &'a [&'a str],
}

impl Build<'_> {
    pub(crate) const QUICK: Self = Build {
        profile: Profile::Quick,
        address: None,
        packages: &["--package", "regionscope-site"],
    };
    pub(crate) const RELEASE: Self = Build { profile: Profile::Release, ..Build::QUICK };
    pub(crate) const TESTED: Self = Build { packages: &checks::TESTED, ..Build::QUICK };
}

/// Builds the site into `dist/`. The earlier site stays until the build has succeeded.
pub(crate) fn build(workspace: &Workspace, options: Build) -> Result<()> {
    bundle::add_wasm_target(workspace)?;
    let _turn = turn(workspace)?;
    let [bundle, site] = ["bundle", "site"].map(|name| workspace.target().join(name));
    bundle::build(workspace, options.profile, &bundle)?;
    workspace::run(workspace.cargo(&["build", "--bin", "site"]).args(options.packages))
        .context("the site generator does not compile")?;
    let generator =
        workspace.target().join("debug/site").with_extension(env::consts::EXE_EXTENSION);
    folder::remove(&site)?;
    workspace::run(workspace.command(generator).args([&bundle, &site]).args(options.address))
        .context("the site cannot be written")?;
    folder::remove(&workspace.dist())?;
    // A target folder on another disk cannot be moved from.
    fs::rename(&site, workspace.dist()).or_else(|_| folder::copy(&site, &workspace.dist()))
}

/// Waits until nobody else builds the page, or copies it: `serve` in one terminal and `test` in
/// another take turns, until what this returns is dropped.
fn turn(workspace: &Workspace) -> Result<File> {
    let lock = workspace.target().join("page.lock");
    let lock = File::create(&lock).with_context(|| format!("cannot write {}", lock.display()))?;
    lock.lock().context("cannot wait for another build of the page")?;
    Ok(lock)
}

/// Copies `dist/`, adds the module that only tests and benches load, and returns the copy.
pub(crate) fn with_probes(workspace: &Workspace, profile: Profile) -> Result<PathBuf> {
    let _turn = turn(workspace)?;
    let site = workspace.target().join("tested");
    folder::remove(&site)?;
    folder::copy(&workspace.dist(), &site)?;
    let probes = site.join("lab").join(PROBES);
    bundle::modules(workspace, profile, &[PROBES], &probes)?;
    // A driver's script cannot import a module in Firefox; an element of the page can.
    let start = "import init, * as probes from './probes.js';
await init();
window.probes = probes;
";
    fs::write(probes.join("start.js"), start).context("cannot write the probes' start.js")?;
    Ok(site)
}

/// The policy of a strict host. The site has to work under it as well as under its own.
const HOST_POLICY: &str = "default-src 'self'; \
    script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data: blob:; \
    object-src 'none'; base-uri 'self'; form-action 'none'";

/// Serves `folder` on loopback, at `port` or one of the nine after it; 0 takes any free port.
pub(crate) fn serve(folder: &Path, port: u16) -> Result<Server> {
    serve_with(folder, port, |_, response| response.with("Content-Security-Policy", HOST_POLICY))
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
pub(crate) fn lab(server: &Server) -> String {
    format!("{}lab/", server.url())
}
