//! `cargo xtask lighthouse`: Lighthouse's scores for the front page, on a desktop and on a phone.
//! The performance scores vary with the machine and its load, so they are printed and never fail.

use std::path::PathBuf;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::{
    chromium::Chromium,
    npm, page,
    workspace::{self, Workspace},
};

/// The version of the npm package `lighthouse`.
const LIGHTHOUSE: &str = "13.9.1";

/// The presets: each with its name, its flags, and the target for its performance score.
const PRESETS: [(&str, &[&str], u32); 2] =
    [("desktop", &["--preset=desktop"], 98), ("mobile", &[], 95)];

/// The target for the total blocking time.
const BLOCKING_MS: u32 = 200;

/// Runs of each preset: the performance score varies by several hundredths from run to run.
const RUNS: usize = 5;

/// Categories by Lighthouse's names; the target is 100 for all but the first.
const CATEGORIES: [&str; 4] = ["performance", "accessibility", "best-practices", "seo"];

/// Serves `dist/`, and prints the median of each score beside its target.
pub(crate) fn run(workspace: &Workspace) -> Result<()> {
    let chromium = Chromium::find_or_install(workspace)?;
    npm::require_node(workspace)?;
    let package = npm::ensure_package(workspace, "lighthouse", LIGHTHOUSE)?;
    let runner = LighthouseRunner {
        node: workspace::find_on_path(&["node"]).context("no node on the PATH")?,
        script: package.join("cli").join("index.js"),
        chromium: chromium.browser,
        // Web hosts compress, and the scores depend on it.
        server: page::serve_with(&workspace.dist(), 0, |request, response| {
            server::Compressor::default().compress(request, response)
        })?,
    };

    println!("{:<10}{:<18}{:>8}{:>8}  of {RUNS}", "preset", "category", "median", "asked");
    for (preset, flags, performance_target) in PRESETS {
        let reports = (0..RUNS).map(|_| runner.report(workspace, preset, flags));
        let reports: Vec<Value> = reports.collect::<Result<_>>()?;
        // `pointer` is the JSON pointer to a value in each report, which `factor` scales.
        let print_row = |name: &str, pointer: &str, factor: f64, target: u32| {
            let value =
                |report: &Value| Some((report.pointer(pointer)?.as_f64()? * factor).round() as u32);
            let values: Option<Vec<u32>> = reports.iter().map(value).collect();
            let mut values = values.with_context(|| format!("a report lacks {pointer}"))?;
            values.sort_unstable();
            println!("{preset:<10}{name:<18}{:>8}{target:>8}  {values:?}", values[RUNS / 2]);
            anyhow::Ok(())
        };
        for category in CATEGORIES {
            let target = if category == "performance" { performance_target } else { 100 };
            print_row(category, &format!("/categories/{category}/score"), 100.0, target)?;
        }
        let blocking_time = "/audits/total-blocking-time/numericValue";
        print_row("blocking time, ms", blocking_time, 1.0, BLOCKING_MS)?;
    }
    println!(
        "the last reports are target/lighthouse-desktop.json and target/lighthouse-mobile.json"
    );
    Ok(())
}

/// The programs and the server that a run of Lighthouse needs.
struct LighthouseRunner {
    node: PathBuf,
    script: PathBuf,
    chromium: PathBuf,
    server: server::Server,
}

impl LighthouseRunner {
    /// Runs Lighthouse once, and returns its JSON report.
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
