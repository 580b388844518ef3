//! `cargo xtask lighthouse`: how Lighthouse judges the front page, on a desktop and on a phone.
//! Its scores of speed vary with the machine and what else that does: they are printed, and no
//! test.

use std::path::PathBuf;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::{
    browsers, npm, page,
    workspace::{self, Workspace},
};

/// The version of the npm package `lighthouse`.
const LIGHTHOUSE: &str = "13.5.0";

/// The presets: what each is called, its flag, and what the design asks of its speed.
const PRESETS: [(&str, &[&str], u32); 2] =
    [("desktop", &["--preset=desktop"], 98), ("mobile", &[], 95)];

const BLOCKING_MS: u32 = 200;

/// Runs of each preset: the scores of speed vary by several hundredths from one to the next.
const RUNS: usize = 5;

/// Categories by Lighthouse's names; all but the first shall reach 100.
const CATEGORIES: [&str; 4] = ["performance", "accessibility", "best-practices", "seo"];

/// Serves `dist/` and prints its scores beside what they should be.
pub(crate) fn run(workspace: &Workspace) -> Result<()> {
    browsers::chromium(workspace)?;
    browsers::npm(workspace)?;
    let package = npm::package(workspace, "lighthouse", LIGHTHOUSE)?;
    let judge = Judge {
        node: workspace::on_path(&["node"]).context("no node on the PATH")?,
        script: package.join("cli").join("index.js"),
        chromium: browsers::chromium_program().context("no Chromium on the PATH")?,
        // Web hosts compress, and the scores depend on it.
        server: page::serve_with(&workspace.dist(), 0, |request, response| {
            response.compressed_for(request)
        })?,
    };
    println!("{:<10}{:<18}{:>8}{:>8}  of {RUNS}", "preset", "category", "median", "asked");
    for (preset, flags, speed) in PRESETS {
        let reports = (0..RUNS).map(|_| judge.report(workspace, preset, flags));
        let reports: Vec<Value> = reports.collect::<Result<_>>()?;
        let row = |name: &str, pointer: &str, factor: f64, asked: u32| {
            let figure =
                |it: &Value| Some((it.pointer(pointer)?.as_f64()? * factor).round() as u32);
            let figures: Option<Vec<u32>> = reports.iter().map(figure).collect();
            let mut figures = figures.with_context(|| format!("a report lacks {pointer}"))?;
            figures.sort_unstable();
            println!("{preset:<10}{name:<18}{:>8}{asked:>8}  {figures:?}", figures[RUNS / 2]);
            anyhow::Ok(())
        };
        for category in CATEGORIES {
            let asked = if category == "performance" { speed } else { 100 };
            row(category, &format!("/categories/{category}/score"), 100.0, asked)?;
        }
        row("blocking time, ms", "/audits/total-blocking-time/numericValue", 1.0, BLOCKING_MS)?;
    }
    println!(
        "the last reports are target/lighthouse-desktop.json and target/lighthouse-mobile.json"
    );
    Ok(())
}

/// What it takes to have the page judged.
struct Judge {
    node: PathBuf,
    script: PathBuf,
    chromium: PathBuf,
    server: server::Server,
}

impl Judge {
    /// Lighthouse's report in JSON, from one run.
    fn report(&self, workspace: &Workspace, preset: &str, flags: &[&str]) -> Result<Value> {
        let report = workspace.target().join(format!("lighthouse-{preset}.json"));
        let mut command = workspace.command(&self.node);
        command.arg(&self.script).arg(self.server.url()).args(flags);
        command.args(["--quiet", "--output=json"]);
        command.arg("--chrome-flags=--headless=new --no-sandbox");
        command.arg(format!("--only-categories={}", CATEGORIES.join(",")));
        command.arg(format!("--output-path={}", report.display()));
        workspace::run(command.env("CHROME_PATH", &self.chromium))
            .context("Lighthouse gives no judgement")?;
        Ok(std::fs::read_to_string(&report).context("Lighthouse left no report")?.parse()?)
    }
}
