//! `cargo xtask test`: everything that CI runs, in order of speed, up to the first failure.

use std::{
    num::NonZero,
    path::{self, PathBuf},
    process::Command,
    thread,
    time::Duration,
};

use anyhow::{Context, Result, bail};

use crate::{
    browsers,
    bundle::{self, Profile},
    javascript, licences,
    page::{self, Build},
    workspace::{self, Workspace},
};

/// One thing that CI checks.
struct Check {
    /// What one types to run it alone.
    name: &'static str,
    /// What holds when it has passed.
    claim: &'static str,
    run: fn(&Workspace, &Options) -> Result<()>,
}

/// The options of `cargo xtask test`.
struct Options<'a> {
    /// The build of the page under test: `--release` asks for the published one.
    profile: Profile,
    /// The arguments after `--`, which choose tests by name.
    filters: &'a [&'a str],
}

const CHECKS: [Check; 14] = [
    Check { name: "format", claim: "the sources are formatted", run: format },
    Check {
        name: "js",
        claim: "ESLint and tsc accept the JavaScript",
        run: |workspace, _| javascript::check(workspace),
    },
    Check {
        name: "licences",
        claim: "cargo-deny accepts each licence",
        run: |workspace, _| licences::check(workspace),
    },
    Check { name: "lint", claim: "clippy has nothing to say", run: lint },
    Check { name: "lint-wasm", claim: "nor has it in the page for wasm32", run: lint_wasm },
    Check { name: "compile", claim: "the tests compile", run: compile },
    Check { name: "unit", claim: "unit, golden and determinism tests pass", run: unit },
    Check { name: "doc", claim: "the documentation builds, its links lead somewhere", run: doc },
    Check { name: "page", claim: "the page builds", run: build_page },
    Check { name: "browser", claim: "the page works in Chromium", run: chromium },
    Check { name: "smoke", claim: "the page opens and ends its incident in Firefox", run: smoke },
    Check { name: "access", claim: "axe finds nothing in any other look", run: access },
    Check { name: "firefox", claim: "the page works in Firefox", run: firefox },
    Check { name: "webkit", claim: "the page works in WebKit", run: webkit },
];

/// The checks that run only when they are named, to keep CI within 30 minutes. `doc` concerns
/// comments only. The rest repeat others: `lint` for wasm32, which has no code of its own; axe in
/// more looks; the tests in more browsers.
const ON_REQUEST: [&str; 5] = ["lint-wasm", "doc", "access", "firefox", "webkit"];

/// The checks that run side by side, because each leaves a core idle for long: it waits for a
/// download, for the last test of a program, or for one large crate. Browser tests run alone, since
/// they wait for frames.
const TOGETHER: [[&str; 3]; 2] = [["js", "licences", "lint"], ["unit", "doc", "page"]];

/// The time between the starts of such checks. `unit` needs Cargo's lock for a moment, and would
/// otherwise wait for the whole build of the page.
const HEAD_START: Duration = Duration::from_secs(5);

/// All packages but this one. Every test and the site generator are built with this selection, so
/// that Cargo compiles each dependency with one set of features.
pub(crate) const TESTED: [&str; 4] = ["--workspace", "--exclude", "xtask", "--locked"];

/// Runs the checks that `arguments` name, or all if they name none.
pub(crate) fn run(workspace: &Workspace, arguments: &[&str]) -> Result<()> {
    let mut parts = arguments.splitn(2, |word| *word == "--");
    let (release, names): (Vec<&str>, Vec<&str>) =
        parts.next().unwrap_or_default().iter().partition(|word| **word == "--release");
    let profile = if release.is_empty() { Profile::Quick } else { Profile::Release };
    let options = Options { profile, filters: parts.next().unwrap_or_default() };
    if let Some(stranger) = names.iter().find(|name| CHECKS.iter().all(|c| c.name != **name)) {
        let known: Vec<&str> = CHECKS.iter().map(|check| check.name).collect();
        bail!("no such check: {stranger}; there are {}", known.join(", "));
    }
    let chosen = |check: &&Check| {
        names.contains(&check.name) || names.is_empty() && !ON_REQUEST.contains(&check.name)
    };
    let mut times = Vec::new();
    let checks: Vec<&Check> = CHECKS.iter().filter(chosen).collect();
    let are_together = |one: &&Check, next: &&Check| {
        TOGETHER.iter().any(|names| names.contains(&one.name) && names.contains(&next.name))
    };
    for together in checks.chunk_by(are_together) {
        thread::scope(|scope| {
            let options = &options;
            let start = |(check, place)| {
                scope.spawn(move || {
                    thread::sleep(HEAD_START * place);
                    timed(check, workspace, options)
                })
            };
            for running in together.iter().copied().zip(0u32..).map(start).collect::<Vec<_>>() {
                times.push(running.join().expect("a check does not panic")?);
            }
            anyhow::Ok(())
        })?;
    }
    println!();
    for (name, seconds) in &times {
        println!("{name:<12}{seconds:>8.1} s");
    }
    println!("all checks passed");
    Ok(())
}

/// Runs a check, and returns its name and how long it took, in seconds.
#[expect(clippy::disallowed_types, reason = "how long a check takes is told, never decided upon")]
fn timed(check: &Check, workspace: &Workspace, options: &Options) -> Result<(&'static str, f64)> {
    let Check { name, claim, run } = *check;
    println!("\n== {name}: {claim}");
    let start = std::time::Instant::now();
    let outcome = run(workspace, options);
    let seconds = start.elapsed().as_secs_f64();
    outcome.with_context(|| format!("check {name} failed after {seconds:.1} s"))?;
    println!("== {name}: {seconds:.1} s");
    Ok((name, seconds))
}

fn format(workspace: &Workspace, _: &Options) -> Result<()> {
    workspace::run(&mut workspace.cargo(&["fmt", "--all", "--check"]))
        .context("run `cargo fmt --all`")
}

fn lint(workspace: &Workspace, _: &Options) -> Result<()> {
    let features = "tests/browser,wasm/site,wasm/probes";
    let mut clippy = workspace.cargo(&["clippy", "--all-targets", "--features", features]);
    workspace::run(clippy.args(TESTED).args(["--", "-D", "warnings"]))?;
    let xtask = ["clippy", "--package", "xtask", "--all-targets", "--all-features", "--locked"];
    workspace::run(workspace.cargo(&xtask).args(["--", "-D", "warnings"]))
}

fn lint_wasm(workspace: &Workspace, _: &Options) -> Result<()> {
    bundle::add_wasm_target(workspace)?;
    let mut clippy = bundle::cargo(workspace, "clippy", Profile::Quick)?;
    workspace::run(clippy.args(["--examples", "--locked", "--", "-D", "warnings"]))
}

/// The commands of `cargo test`, before their last arguments. Two packages are tested apart. The
/// unit tests and the doctest of `sim` run for seconds, but take over a minute to optimise. Among
/// the others, xtask's large dependencies would be built again.
fn test_commands(workspace: &Workspace) -> [Command; 3] {
    let sim = "regionscope-sim";
    let mut others = workspace.cargo(&["test", "--no-fail-fast", "--exclude", sim]);
    others.args(TESTED);
    let mut quickly = workspace.cargo(&["test", "--package", sim, "--locked", "--config"]);
    quickly.arg(format!("profile.dev.package.{sim}.opt-level=0"));
    [others, quickly, workspace.cargo(&["test", "--package", "xtask", "--locked"])]
}

/// Cargo builds one thing at a time, so `unit` can only run beside other builds after this.
fn compile(workspace: &Workspace, _: &Options) -> Result<()> {
    test_commands(workspace).iter_mut().try_for_each(|tests| workspace::run(tests.arg("--no-run")))
}

fn unit(workspace: &Workspace, options: &Options) -> Result<()> {
    // The tests of `render` need the font that comes with the browser.
    browsers::chromium(workspace)?;
    for mut tests in test_commands(workspace) {
        workspace::run(tests.arg("--").args(options.filters))?;
    }
    Ok(())
}

fn doc(workspace: &Workspace, _: &Options) -> Result<()> {
    for packages in [&TESTED[..], &["--package", "xtask", "--locked"]] {
        let mut doc = workspace.cargo(&["doc", "--no-deps", "--document-private-items"]);
        workspace::run(doc.args(packages).env("RUSTDOCFLAGS", "-D warnings"))?;
    }
    Ok(())
}

fn build_page(workspace: &Workspace, options: &Options) -> Result<()> {
    page::build(workspace, Build { profile: options.profile, ..Build::TESTED })
}

fn chromium(workspace: &Workspace, options: &Options) -> Result<()> {
    browsers::chromium(workspace)?;
    visit(workspace, &[("AXE", browsers::axe(workspace)?)], "chromium", options)
}

fn access(workspace: &Workspace, options: &Options) -> Result<()> {
    browsers::chromium(workspace)?;
    let tools = [("AXE", browsers::axe(workspace)?), ("AXE_LOOKS", "all".into())];
    visit(workspace, &tools, "chromium", &Options { filters: &["overlays::axe"], ..*options })
}

fn smoke(workspace: &Workspace, options: &Options) -> Result<()> {
    visit(
        workspace,
        &[("GECKODRIVER", browsers::firefox(workspace)?)],
        "firefox",
        &Options { filters: &["opening::"], ..*options },
    )
}

fn firefox(workspace: &Workspace, options: &Options) -> Result<()> {
    let driver = browsers::firefox(workspace)?;
    let tools = [("GECKODRIVER", driver), ("AXE", browsers::axe(workspace)?)];
    visit(workspace, &tools, "firefox", options)
}

/// MiniBrowser has no mode without a window: it gets a display of its own.
fn webkit(workspace: &Workspace, options: &Options) -> Result<()> {
    let browser = browsers::webkit(workspace)?;
    let tools = [("MINIBROWSER", browser), ("AXE", browsers::axe(workspace)?)];
    visit(workspace, &tools, "webkit", options)
}

/// Runs the checks on data of others, which is in `folder` and no part of the project.
pub(crate) fn third_party(workspace: &Workspace, folder: &str) -> Result<()> {
    let mut tests = workspace.cargo(&["test", "--test", "third_party"]);
    workspace::run(tests.args(TESTED).env("REGIONSCOPE_THIRD_PARTY", path::absolute(folder)?))
}

/// The command that runs a test program with a browser at `address`.
pub(crate) fn browser_test(workspace: &Workspace, name: &str, address: &str) -> Command {
    let mut tests = workspace.cargo(&["test", "--features", "tests/browser", "--test", name]);
    tests.args(TESTED).env("REGIONSCOPE_PAGE", address);
    tests
}

/// Serves `dist/`, with the probes beside it, and runs the browser tests whose names contain one of
/// the filters, or all.
fn visit(
    workspace: &Workspace,
    tools: &[(&str, PathBuf)],
    browser: &str,
    options: &Options,
) -> Result<()> {
    let server = page::serve(&page::with_probes(workspace, options.profile)?, 0)?;
    let mut tests = browser_test(workspace, "browser", &page::lab(&server));
    tests.arg("--").args(options.filters);
    if browser == "chromium" && std::env::var_os("RUST_TEST_THREADS").is_none() {
        // A test often waits for the page's clock or for a frame, and leaves its core idle.
        let cores = thread::available_parallelism().map_or(1, NonZero::get);
        tests.env("RUST_TEST_THREADS", (cores + 1).to_string());
    }
    if browser == "webkit" {
        let mut on_display = workspace.command("xvfb-run");
        // The window of the tests is larger than the display that one gets unasked.
        on_display.args(["--auto-servernum", "--server-args=-screen 0 1600x1200x24"]);
        on_display.arg(tests.get_program()).args(tests.get_args());
        on_display.envs(tests.get_envs().filter_map(|(name, value)| Some((name, value?))));
        tests = on_display;
    }
    tests.env("REGIONSCOPE_BROWSER", browser).env("REVEAL", browsers::reveal(workspace)?);
    workspace::run(tests.envs(tools.iter().map(|(name, path)| (name, path))))
}
