//! Checks the accessibility of the page with axe-core. Each violation is an error.

use std::{env, fs};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use tests::browser::Browser;

/// axe-core's script.
pub(crate) struct Axe(String);

impl Axe {
    /// The script from where AXE says it lies; `cargo xtask test` installs it.
    pub(crate) fn load() -> Result<Axe> {
        let path = env::var_os("AXE").context("AXE does not say where axe.min.js lies")?;
        Ok(Axe(fs::read_to_string(&path).context("axe-core cannot be read")?))
    }

    /// Errors with what is wrong.
    pub(crate) fn look(&self, browser: &Browser, view: &str) -> Result<()> {
        self.look_for("{ resultTypes: ['violations'] }", browser, view)
    }

    /// The same, of contrast alone.
    pub(crate) fn look_at_contrast(&self, browser: &Browser, view: &str) -> Result<()> {
        self.look_for("{ resultTypes: ['violations'], runOnly: ['color-contrast'] }", browser, view)
    }

    fn look_for(&self, what: &str, browser: &Browser, view: &str) -> Result<()> {
        // Half a megabyte of script: once for each page is enough.
        if browser.execute("return 'axe' in window", &[])? == false {
            browser.execute(&self.0, &[])?;
        }
        let script =
            format!("return window.axe.run(document, {what}).then(found => found.violations);");
        let found = browser.execute(&script, &[json!(null)])?;
        let found = found.as_array().context("axe answers with a list")?;
        let faults: Vec<String> = found.iter().map(printed).collect();
        ensure!(faults.is_empty(), "{view}: {}", faults.join("\n"));
        Ok(())
    }
}

/// A fault with the first places that have it.
fn printed(fault: &Value) -> String {
    let nodes = fault["nodes"].as_array().map(Vec::as_slice).unwrap_or_default();
    let places: Vec<String> = nodes
        .iter()
        .take(3)
        .map(|node| format!("{} {}", node["html"], node["any"][0]["message"]))
        .collect();
    format!("{}: {} ({} times)\n  {}", fault["id"], fault["help"], nodes.len(), places.join("\n  "))
}
