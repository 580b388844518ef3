//! `cargo xtask embed`: checks that figures work in documentation sites. It builds a small site
//! with each of mdBook, Hugo, Docusaurus and MkDocs Material from the sources in `tests/embedding`,
//! and with a runbook's Markdown page, and tests it in Chromium. Then it tests a slide deck of
//! reveal.js.

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result};

use crate::{
    browser_tests, browsers, checks,
    chromium::Chromium,
    folder, npm,
    page::{self, BuildOptions},
    tools,
    workspace::{self, Workspace},
};

/// The version of mdBook, which is on crates.io. Docusaurus has its own in its `package.json`.
const MDBOOK: &str = "0.5.4";

/// The theme from PyPI, which brings MkDocs along.
const MATERIAL: &str = "mkdocs-material==9.6.14";

/// The placeholder in the sources for the address of the figures.
const ADDRESS_PLACEHOLDER: &str = "https://HOST/";

/// The page that every site has.
const PAGE: &str = "figure.md";
/// The site generators: each with its name, its folder for pages, and its build function.
const TOOLS: [(&str, &str, Tool); 4] = [
    ("mdbook", "src", mdbook),
    ("hugo", "content", hugo),
    ("docusaurus", "docs", docusaurus),
    ("mkdocs", "docs", mkdocs),
];

/// Builds a site from the sources in the first folder into the second.
type Tool = fn(&Workspace, &Path, &Path) -> Result<()>;

/// Builds the sites and tests them.
pub(crate) fn run(workspace: &Workspace) -> Result<()> {
    let chromium = Chromium::find_or_install(workspace)?;
    let folder = workspace.target().join("embedding");
    let sites = folder.join("sites");
    // The figures have an address of their own, as they have for most authors.
    let figures = page::serve(&workspace.dist(), 0)?;
    let address = figures.url();
    page::build(workspace, BuildOptions { address: Some(&address), ..BuildOptions::QUICK })?;

    for (name, pages, build_site) in TOOLS {
        println!("\n== {name}");
        let sources = folder.join(name);
        copy_sources(workspace, name, &sources, pages, &address)?;
        write_runbook(workspace, &sources.join(pages).join("runbook"))?;
        build_site(workspace, &sources, &sites.join(name))
            .with_context(|| format!("no {name} site"))?;
    }

    let policy = content_security_policy(&address);
    let host = page::serve_with(&sites, 0, move |_, response| {
        response.with_header("Content-Security-Policy", &policy)
    })?;
    let mut tests = browser_tests::command(workspace, &chromium, "embed", &host.url());
    workspace::run(tests.env("REGIONSCOPE_FIGURES", address))?;
    checks::run(workspace, &["browser", "--", "deck::"])
}

/// The Content-Security-Policy of a strict host: its own files, and those from the `figures` URL.
fn content_security_policy(figures: &str) -> String {
    format!(
        "default-src 'none'; connect-src 'self'; font-src 'self'; style-src 'self'; \
         script-src 'self' {figures}; img-src 'self' data: {figures}; frame-src {figures}"
    )
}

/// Copies the sources of the site `name` into `sources`, and the common page into its subfolder
/// `pages`. The placeholder for the figures' address is replaced by `address`.
fn copy_sources(
    workspace: &Workspace,
    name: &str,
    sources: &Path,
    pages: &str,
    address: &str,
) -> Result<()> {
    let from = workspace.root().join("tests").join("embedding");
    let mut files: Vec<(PathBuf, PathBuf)> = vec![(from.join(PAGE), Path::new(pages).join(PAGE))];
    for path in folder::files(&from.join(name))? {
        let relative_path = path.strip_prefix(from.join(name))?.to_owned();
        files.push((path, relative_path));
    }

    for (path, relative_path) in files {
        let text =
            fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
        let copy = sources.join(relative_path);
        fs::create_dir_all(copy.parent().context("a file lies in a folder")?)?;
        fs::write(&copy, text.replace(ADDRESS_PLACEHOLDER, address))
            .with_context(|| format!("cannot write {}", copy.display()))?;
    }
    Ok(())
}

/// Writes the figure of the tests' runbook, with its Markdown page, into `folder`.
fn write_runbook(workspace: &Workspace, folder: &Path) -> Result<()> {
    let mut figure = workspace.cargo(&["run", "--locked", "--bin", "regionscope", "--"]);
    figure.args(["figure", "tests/runbook.scn", "--markdown", "--site"]).arg(workspace.dist());
    workspace::run(figure.arg("--out").arg(folder))
}

fn mdbook(workspace: &Workspace, sources: &Path, site: &Path) -> Result<()> {
    let program = tools::find_or_install(workspace, "mdbook", MDBOOK)?;
    workspace::run(workspace.command(program).arg("build").arg(sources).arg("--dest-dir").arg(site))
}

fn hugo(workspace: &Workspace, sources: &Path, site: &Path) -> Result<()> {
    browsers::ensure_hugo(workspace)?;
    let mut hugo = workspace.command("hugo");
    workspace::run(hugo.arg("--source").arg(sources).arg("--destination").arg(site))
}

fn docusaurus(workspace: &Workspace, sources: &Path, site: &Path) -> Result<()> {
    npm::require_node(workspace)?;
    // Docusaurus publishes other files than Markdown only from `static`.
    write_runbook(workspace, &sources.join("static/runbook"))?;
    npm::install(workspace, sources, &[])?;
    let program = sources.join("node_modules/@docusaurus/core/bin/docusaurus.mjs");
    let mut docusaurus = workspace.command("node");
    docusaurus.current_dir(sources).arg(program).args(["build", "--out-dir"]).arg(site);
    workspace::run(&mut docusaurus)
}

fn mkdocs(workspace: &Workspace, sources: &Path, site: &Path) -> Result<()> {
    let python = sources.join("python");
    workspace::run(workspace.command("python3").args(["-m", "venv"]).arg(&python))?;
    workspace::run(workspace.command(python.join("bin/pip")).args(["install", "-q", MATERIAL]))?;
    let mut mkdocs = workspace.command(python.join("bin/mkdocs"));
    workspace::run(mkdocs.current_dir(sources).args(["build", "--quiet", "--site-dir"]).arg(site))
}
