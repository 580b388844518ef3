//! The tests that drive the built site in a browser.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Result, ensure};

use crate::chromium::Chromium;
use crate::test_program::{TESTED_PACKAGES, TestCounts, TestProgram};
use crate::{browsers, bundle::Profile, folder, page, workspace::Workspace};

/// The name filter for the tests of the main user journeys, which need only Chromium.
pub(crate) const JOURNEYS: &str = "::journey_";

/// The tests that Firefox runs in CI.
pub(crate) const SMOKE: &str = "opening::";

/// A run of browser tests.
pub(crate) struct BrowserRun<'a> {
    /// `chromium`, `firefox` or `webkit`.
    pub(crate) browser: &'a str,
    /// The build of the page under test.
    pub(crate) profile: Profile,
    /// The test program's arguments, which choose tests by name.
    pub(crate) filters: &'a [&'a str],
    /// Whether the tests may need axe-core, reveal.js, scorm-again or the probes.
    pub(crate) needs_extras: bool,
    /// Whether axe-core checks every language, size, theme and contrast.
    pub(crate) checks_all_appearances: bool,
}

impl BrowserRun<'_> {
    /// Serves `dist/` and runs the tests. For each failed test, prints its last screenshots and the
    /// command that repeats it.
    pub(crate) fn run(&self, workspace: &Workspace) -> Result<TestCounts> {
        let program = compile(workspace)?;
        let probes = if self.needs_extras { Some(self.profile) } else { None };
        let server = page::serve(&page::copy_for_tests(workspace, probes)?, 0)?;
        let screenshots = workspace.target().join("browser");
        folder::remove(&screenshots)?;

        let mut tests = program.command(workspace);
        if self.browser == "webkit" {
            tests = on_own_display(workspace, &tests);
        }
        tests.args(self.filters).envs(self.ensure_tools(workspace)?);
        tests
            .env("REGIONSCOPE_PAGE", page::lab_url(&server))
            .env("REGIONSCOPE_BROWSER", self.browser);
        if self.checks_all_appearances {
            tests.env("AXE_LOOKS", "all");
        }
        let counts = TestCounts::from_command(&mut tests, "running browser tests")?;
        ensure!(counts != TestCounts::default(), "no browser test matches {:?}", self.filters);

        for name in &counts.failed {
            println!("\nFAILED {name}");
            let prefix = screenshots.join(name.replace("::", ".") + "-");
            for file in folder::files(&screenshots).unwrap_or_default() {
                if file.to_string_lossy().starts_with(&*prefix.to_string_lossy()) {
                    println!("  its last screen: {}", file.display());
                }
            }
            println!("  again: cargo xtask test page {} -- {name}", self.check_name());
        }
        Ok(counts)
    }

    /// The name of the check that runs a test in the same way.
    fn check_name(&self) -> &str {
        match self.browser {
            "chromium" if self.checks_all_appearances => "access",
            "chromium" if !self.needs_extras => "journeys",
            "chromium" => "browser",
            other => other,
        }
    }

    /// Installs the missing tools, and returns the environment variables with their paths.
    fn ensure_tools(&self, workspace: &Workspace) -> Result<Vec<(&'static str, PathBuf)>> {
        let mut tools = Vec::new();
        match self.browser {
            "firefox" => tools.extend(browsers::ensure_firefox(workspace)?),
            "webkit" => tools.push(("MINIBROWSER", browsers::ensure_webkit(workspace)?)),
            _ => tools.extend(Chromium::find_or_install(workspace)?.test_variables()),
        }
        if self.needs_extras {
            browsers::ensure_fonts(workspace)?;
            tools.push(("AXE", browsers::ensure_axe(workspace)?));
            tools.push(("REVEAL", browsers::ensure_reveal(workspace)?));
            tools.push(("SCORM_AGAIN", browsers::ensure_scorm_again(workspace)?));
        }
        Ok(tools)
    }
}

fn compile(workspace: &Workspace) -> Result<TestProgram> {
    let selection = [&TESTED_PACKAGES[..], &["--test", "browser"]].concat();
    Ok(TestProgram::compile(workspace, &selection)?.swap_remove(0))
}

/// Wraps the tests in `xvfb-run`: MiniBrowser has no headless mode, and the usual display is too
/// small for the tests.
fn on_own_display(workspace: &Workspace, tests: &Command) -> Command {
    let mut xvfb = workspace.command("xvfb-run");
    xvfb.args(["--auto-servernum", "--server-args=-screen 0 1600x1200x24"]);
    xvfb.arg(tests.get_program());
    xvfb
}

/// The command that runs the test program `name` of the package `tests` on the page at `address`.
pub(crate) fn command(
    workspace: &Workspace,
    chromium: &Chromium,
    name: &str,
    address: &str,
) -> Command {
    let mut tests = workspace.cargo(&["test", "--test", name]);
    tests.args(TESTED_PACKAGES).env("REGIONSCOPE_PAGE", address).envs(chromium.test_variables());
    tests
}
