//! `cargo xtask embed`: whether figures work in documentation. It makes a small site each with
//! mdBook, Hugo, Docusaurus and MkDocs Material from the sources in `tests/embedding`, and looks at
//! it in Chromium. Then it tries a deck of reveal.js.

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result};

use crate::{
    browser_tests, browsers, checks, folder, npm,
    page::{self, Build},
    tools,
    workspace::{self, Workspace},
};

/// The version of mdBook, which is on crates.io. Docusaurus has its own in its `package.json`.
const MDBOOK: &str = "0.5.2";

/// The theme from PyPI, which brings MkDocs along.
const MATERIAL: &str = "mkdocs-material==9.6.14";

/// What the sources call the address of the figures.
const ADDRESS: &str = "https://HOST/";

/// The page that all tools make, and where each of them wants its pages.
const PAGE: &str = "figure.md";
const TOOLS: [(&str, &str, Tool); 4] = [
    ("mdbook", "src", mdbook),
    ("hugo", "content", hugo),
    ("docusaurus", "docs", docusaurus),
    ("mkdocs", "docs", mkdocs),
];

/// Makes a site from the sources in one folder, in another.
type Tool = fn(&Workspace, &Path, &Path) -> Result<()>;

/// Makes the sites and tries them.
pub(crate) fn run(workspace: &Workspace) -> Result<()> {
    browsers::chromium(workspace)?;
    let folder = workspace.target().join("embedding");
    let sites = folder.join("sites");
    // The figures have an address of their own, as they have for most authors.
    let figures = page::serve(&workspace.dist(), 0)?;
    let address = figures.url();
    page::build(workspace, Build { address: Some(&address), ..Build::QUICK })?;
    for (name, pages, make) in TOOLS {
        println!("\n== {name}");
        let sources = folder.join(name);
        lay(workspace, name, &sources, pages, &address)?;
        make(workspace, &sources, &sites.join(name)).with_context(|| format!("no {name} site"))?;
    }
    let policy = policy(&address);
    let host = page::serve_with(&sites, 0, move |_, response| {
        response.with("Content-Security-Policy", &policy)
    })?;
    let mut tests = browser_tests::command(workspace, "embed", &host.url());
    workspace::run(tests.env("REGIONSCOPE_FIGURES", address))?;
    checks::run(workspace, &["browser", "--", "deck::"])
}

/// What a strict host allows: its own files, and the figures from where they are.
fn policy(figures: &str) -> String {
    format!(
        "default-src 'none'; connect-src 'self'; font-src 'self'; style-src 'self'; \
         script-src 'self' {figures}; img-src 'self' data: {figures}; frame-src {figures}"
    )
}

/// Lays the sources of a site and the common page into a folder, with the figures' address.
fn lay(
    workspace: &Workspace,
    name: &str,
    sources: &Path,
    pages: &str,
    address: &str,
) -> Result<()> {
    let from = workspace.root().join("tests").join("embedding");
    let mut files: Vec<(PathBuf, PathBuf)> = vec![(from.join(PAGE), Path::new(pages).join(PAGE))];
    for path in folder::files(&from.join(name))? {
        let own = path.strip_prefix(from.join(name))?.to_owned();
        files.push((path, own));
    }
    for (path, name) in files {
        let text =
            fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
        let laid = sources.join(name);
        fs::create_dir_all(laid.parent().context("a file lies in a folder")?)?;
        fs::write(&laid, text.replace(ADDRESS, address))
            .with_context(|| format!("cannot write {}", laid.display()))?;
    }
    Ok(())
}

fn mdbook(workspace: &Workspace, sources: &Path, site: &Path) -> Result<()> {
    let program = tools::provide(workspace, "mdbook", MDBOOK)?;
    workspace::run(workspace.command(program).arg("build").arg(sources).arg("--dest-dir").arg(site))
}

fn hugo(workspace: &Workspace, sources: &Path, site: &Path) -> Result<()> {
    browsers::hugo(workspace)?;
    let mut hugo = workspace.command("hugo");
    workspace::run(hugo.arg("--source").arg(sources).arg("--destination").arg(site))
}

fn docusaurus(workspace: &Workspace, sources: &Path, site: &Path) -> Result<()> {
    browsers::npm(workspace)?;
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
