//! `cargo xtask quick` and `cargo xtask test`. A *check* is one named step, such as a linter or a
//! group of tests. [`USUAL`] and [`REMAINING`] list the checks that run by default and in CI.

use std::cmp::Reverse;
use std::sync::OnceLock;
use std::time::Duration;
use std::{env, thread};

use anyhow::{Context, Result, bail, ensure};

use crate::browser_tests::{BrowserRun, JOURNEYS, SMOKE};
use crate::bundle::{self, Profile};
use crate::chromium::{BrowserMissing, Chromium};
use crate::page::{self, BuildOptions};
use crate::stopwatch::{Stopwatch, minutes_and_seconds};
use crate::test_program::{TestCounts, TestProgram};
use crate::workspace::{WASM, Workspace};
use crate::zig::ZigToolchain;
use crate::{browsers, cargo_deny, javascript, native_tests, quiet, sizes, tools};

struct Check {
    /// The name by which the command line selects it.
    name: &'static str,
    /// The heading in the output: what is true if the check passes.
    claim: &'static str,
    run: CheckFn,
}

/// The function of a check. One that runs tests returns their counts.
enum CheckFn {
    Plain(fn(&CheckRun) -> Result<()>),
    Tests(fn(&CheckRun) -> Result<TestCounts>),
}

/// All checks, in the order in which they run.
const CHECKS: [Check; 25] = {
    use CheckFn::{Plain, Tests};
    const fn check(name: &'static str, claim: &'static str, run: CheckFn) -> Check {
        Check { name, claim, run }
    }
    [
        check("format", "the sources are formatted", Plain(format)),
        check("chromium", "Chrome or Chromium is there, with its driver", Plain(chromium)),
        check("compile", "the native tests compile", Plain(compile)),
        check("js", "the JavaScript passes ESLint, tsc and its tests", Plain(javascript)),
        check("licences", "cargo-deny accepts each licence", Plain(licences)),
        check("advisories", "each advisory on a dependency is an exception", Plain(advisories)),
        check("lint", "clippy has nothing to say", Plain(lint)),
        check("lint-wasm", "nor has it in the page for wasm32", Plain(lint_wasm)),
        check("systems", "everything type-checks for macOS and Windows", Plain(systems)),
        check("doc", "the documentation builds, and its links lead somewhere", Plain(doc)),
        check("quick", "the native tests pass, without the slow and random ones", Tests(quick)),
        check("doctests", "the examples in the documentation work", Tests(doctests)),
        check("slow", "the slow and the random tests pass", Tests(slow)),
        check("unit", "all native tests and the doctests pass", Tests(unit)),
        check("random", "the random tests pass", Tests(random)),
        check("size", "the published module has not outgrown its record", Plain(size)),
        check("page", "the page builds", Plain(build_page)),
        check("shell", "shellcheck accepts the scripts of the cures", Plain(shell)),
        check("journeys", "the main journeys work in Chromium", Tests(journeys)),
        check("details", "the other browser tests pass in Chromium", Tests(details)),
        check(
            "browser",
            "the page works in Chromium",
            Tests(|checks| checks.browser_run("chromium").run(checks.workspace)),
        ),
        check("smoke", "the page opens and ends its incident in Firefox", Tests(smoke)),
        check("access", "axe finds nothing in any other look", Tests(access)),
        check(
            "firefox",
            "the page works in Firefox",
            Tests(|checks| checks.browser_run("firefox").run(checks.workspace)),
        ),
        check(
            "webkit",
            "the page works in WebKit",
            Tests(|checks| checks.browser_run("webkit").run(checks.workspace)),
        ),
    ]
};

/// The README's command, `cargo xtask test`.
const USUAL: [&str; 6] = ["chromium", "compile", "quick", "doctests", "page", "journeys"];

/// The [`USUAL`] checks that serve only the tests in the browser.
const SKIPPED_WITHOUT_BROWSER: [&str; 2] = ["page", "journeys"];

/// The README's command prints this after its result.
const LEFT_TO_CI: &str = "\
Left to CI: the slow and the random tests, the other browser tests, and the linters.
`cargo xtask test remaining` runs them all, and `cargo xtask test slow` only the native ones.";

/// `cargo xtask test remaining`, which CI runs after the README's command.
const REMAINING: [&str; 10] =
    ["format", "compile", "js", "licences", "lint", "slow", "shell", "page", "details", "smoke"];

/// The checks that run in parallel, because each leaves a core idle for long: it waits for a
/// download, for the last test of a program, or for one large crate. Two checks run together only
/// if they share a group and are neighbors among the selected ones. `shell` has to wait for the
/// native tests, which write its input.
const PARALLEL_GROUPS: [&[&str]; 6] = [
    &["format", "chromium", "compile"],
    &["js", "licences", "lint", "doc", "slow", "page"],
    &["unit", "page"],
    &["random", "page"],
    &["quick", "doctests", "page"],
    &["shell", "details"],
];

/// The options and the shared state of one run of checks.
struct CheckRun<'a> {
    workspace: &'a Workspace,
    /// The build of the page under test: `--release` asks for the published one.
    profile: Profile,
    /// The arguments after `--`, which choose tests by name.
    filters: &'a [&'a str],
    native_programs: OnceLock<Vec<TestProgram>>,
    may_skip_browser: bool,
    /// Why the browser's tests are skipped, once the check `chromium` has found that out.
    missing_browser: OnceLock<BrowserMissing>,
}

/// Runs the checks that `arguments` name, or the [`USUAL`] ones, up to the first that fails.
/// The arguments are `CHECK… [--release] [-- TEST…]`.
pub(crate) fn run(workspace: &Workspace, arguments: &[&str]) -> Result<()> {
    let mut parts = arguments.splitn(2, |word| *word == "--");
    let mut names = parts.next().unwrap_or_default().to_vec();
    let filters = parts.next().unwrap_or_default();
    let profile = if names.contains(&"--release") { Profile::Release } else { Profile::Quick };
    names.retain(|word| *word != "--release");
    let checks = CheckRun {
        workspace,
        profile,
        filters,
        native_programs: OnceLock::new(),
        may_skip_browser: may_skip_browser(arguments, env::var_os("CI").is_some()),
        missing_browser: OnceLock::new(),
    };

    let run_in_parallel = |check: &&Check, next: &&Check| {
        PARALLEL_GROUPS
            .iter()
            .any(|group| group.contains(&check.name) && group.contains(&next.name))
    };
    let stopwatch = Stopwatch::start();
    let mut total = TestCounts::default();
    let mut times = Vec::new();
    for group in select_checks(&names)?.chunk_by(run_in_parallel) {
        thread::scope(|scope| {
            let due = group.iter().filter(|check| !checks.skips(check));
            let threads: Vec<_> = due.map(|check| scope.spawn(|| check.run(&checks))).collect();
            for thread in threads {
                let (counts, time) = thread.join().expect("a check does not panic")?;
                total.add(counts);
                times.push(time);
            }
            anyhow::Ok(())
        })?;
        if !total.failed.is_empty() {
            break;
        }
    }

    if times.len() > 1 {
        print!("\n{}", time_table(times));
    }
    println!("\nThat took {stopwatch}.");
    if total != TestCounts::default() {
        println!("{} passed, {} failed", total.passed, total.failed.len());
    }
    if names.is_empty() && filters.is_empty() && total.failed.is_empty() {
        println!("\n{LEFT_TO_CI}");
    }
    if let Some(missing) = checks.missing_browser.get() {
        println!("\nThe browser's tests were skipped, and are not counted above.\n{missing}");
    }
    ensure!(total.failed.is_empty(), "not all tests pass");
    ensure!(total.passed > 0 || checks.filters.is_empty(), "no test has such a name");
    Ok(())
}

/// How long a check took.
struct CheckTime {
    name: &'static str,
    time: Duration,
}

/// A table of the checks' times, the longest first.
fn time_table(mut times: Vec<CheckTime>) -> String {
    times.sort_by_key(|check| Reverse(check.time));
    let mut table = "The time of each check (some run side by side):\n".to_owned();
    for CheckTime { name, time } in times {
        table += &format!("   {name:<10} {:>5}\n", minutes_and_seconds(time));
    }
    table
}

/// Whether a run may pass without a browser. It may outside CI, if it names no check or test.
fn may_skip_browser(arguments: &[&str], is_ci: bool) -> bool {
    matches!(arguments, [] | ["--release"]) && !is_ci
}

/// The checks with these names, in the order of [`CHECKS`]. Fails on an unknown name.
fn select_checks(names: &[&str]) -> Result<Vec<&'static Check>> {
    let names = match names {
        [] => &USUAL[..],
        ["remaining"] => &REMAINING[..],
        named => named,
    };
    let is_known = |name: &str| CHECKS.iter().any(|check| check.name == name);
    if let Some(unknown) = names.iter().find(|name| !is_known(name)) {
        let known = CHECKS.map(|check| check.name).join(", ");
        bail!("no such check: {unknown}; there are {known}");
    }
    Ok(CHECKS.iter().filter(|check| names.contains(&check.name)).collect())
}

impl Check {
    /// Runs the check, and prints its heading and the time it took.
    fn run(&self, checks: &CheckRun) -> Result<(TestCounts, CheckTime)> {
        let name = self.name;
        let stopwatch = Stopwatch::start();
        println!("== {name}: {}", self.claim);
        let outcome = match self.run {
            CheckFn::Plain(run) => run(checks).map(|()| TestCounts::default()),
            CheckFn::Tests(run) => run(checks),
        };
        let counts = outcome.with_context(|| format!("check {name} failed after {stopwatch}"))?;
        match self.run {
            CheckFn::Plain(_) => println!("   {name} took {stopwatch}"),
            CheckFn::Tests(_) => {
                let all = counts.passed + counts.failed.len();
                println!("   {name} took {stopwatch}, and {} of {all} tests passed", counts.passed);
            }
        }
        Ok((counts, CheckTime { name, time: stopwatch.elapsed() }))
    }
}

impl CheckRun<'_> {
    fn skips(&self, check: &Check) -> bool {
        self.missing_browser.get().is_some() && SKIPPED_WITHOUT_BROWSER.contains(&check.name)
    }

    /// The native test programs, compiled at the first call.
    fn native_programs(&self) -> Result<&[TestProgram]> {
        if let Some(programs) = self.native_programs.get() {
            return Ok(programs);
        }
        let programs = native_tests::compile(self.workspace)?;
        Ok(self.native_programs.get_or_init(|| programs))
    }

    /// Runs the native tests that the user has chosen, or else those that `default` chooses.
    fn run_native(&self, default: &[&str]) -> Result<TestCounts> {
        native_tests::run(self.workspace, self.native_programs()?, self.filters_or(default))
    }

    /// A run of the browser tests that the user has chosen, or else of all.
    fn browser_run(&self, browser: &'static str) -> BrowserRun<'_> {
        let CheckRun { profile, filters, .. } = *self;
        BrowserRun { browser, profile, filters, needs_extras: true, checks_all_appearances: false }
    }

    /// The user's test filters, or `default` if there are none.
    fn filters_or<'a>(&'a self, default: &'a [&'a str]) -> &'a [&'a str] {
        if self.filters.is_empty() { default } else { self.filters }
    }
}

fn format(checks: &CheckRun) -> Result<()> {
    let mut rustfmt = checks.workspace.cargo(&["fmt", "--all", "--check"]);
    quiet::run(&mut rustfmt, "checking the format").map(drop).context("run `cargo fmt --all`")
}

fn javascript(checks: &CheckRun) -> Result<()> {
    javascript::check(checks.workspace)
}

fn licences(checks: &CheckRun) -> Result<()> {
    cargo_deny::check(checks.workspace, "licenses")
}

fn advisories(checks: &CheckRun) -> Result<()> {
    cargo_deny::check(checks.workspace, "advisories")
}

/// Lints all packages in one call. Nothing is linked, so that is cheaper than two calls.
fn lint(checks: &CheckRun) -> Result<()> {
    let mut clippy = checks.workspace.cargo(&["clippy", "--all-targets"]);
    clippy.args(LINTED).args(["--", "-D", "warnings"]);
    quiet::run(&mut clippy, "linting").map(drop)
}

const LINTED: [&str; 4] =
    ["--workspace", "--locked", "--features", "wasm/site,wasm/probes,xtask/brotli"];

fn lint_wasm(checks: &CheckRun) -> Result<()> {
    tools::add_target(checks.workspace, WASM)?;
    let mut clippy = bundle::cargo(checks.workspace, "clippy", Profile::Quick)?;
    clippy.args(["--features=site", "--examples", "--locked", "--", "-D", "warnings"]);
    quiet::run(&mut clippy, "linting").map(drop)
}

/// Type-checks all packages and their tests for the other systems. That needs Zig although nothing
/// is linked, because the build scripts of dependencies compile C for the target.
fn systems(checks: &CheckRun) -> Result<()> {
    let zig = ZigToolchain::ensure_installed(checks.workspace)?;
    for target in ["aarch64-apple-darwin", "x86_64-pc-windows-gnu"] {
        tools::add_target(checks.workspace, target)?;
        let mut cargo = zig.cargo(checks.workspace, "check", target)?;
        quiet::run(cargo.arg("--all-targets").args(LINTED), &format!("checking for {target}"))?;
    }
    Ok(())
}

fn doc(checks: &CheckRun) -> Result<()> {
    let mut doc = checks.workspace.cargo(&["doc", "--no-deps", "--document-private-items"]);
    quiet::run(doc.args(LINTED).env("RUSTDOCFLAGS", "-D warnings"), "documenting").map(drop)
}

fn chromium(checks: &CheckRun) -> Result<()> {
    match Chromium::find_or_install(checks.workspace) {
        Err(error) if checks.may_skip_browser => {
            // Any other error, such as a mistyped path, still fails the check.
            let missing = error.downcast::<BrowserMissing>()?;
            println!("   the browser's tests will be skipped");
            checks.missing_browser.get_or_init(|| missing);
            Ok(())
        }
        result => result.map(drop),
    }
}

fn compile(checks: &CheckRun) -> Result<()> {
    checks.native_programs().map(drop)
}

fn quick(checks: &CheckRun) -> Result<TestCounts> {
    checks.run_native(&native_tests::FIRST_TIER)
}

/// Runs the doctests, unless the user has chosen tests by name.
fn doctests(checks: &CheckRun) -> Result<TestCounts> {
    if !checks.filters.is_empty() {
        return Ok(TestCounts::default());
    }
    native_tests::doctests(checks.workspace)
}

fn slow(checks: &CheckRun) -> Result<TestCounts> {
    // The tests of `render` need the font.
    browsers::ensure_chinese_font(checks.workspace)?;
    checks.run_native(&native_tests::SECOND_TIER)
}

fn unit(checks: &CheckRun) -> Result<TestCounts> {
    browsers::ensure_chinese_font(checks.workspace)?;
    let mut counts = checks.run_native(&[])?;
    counts.add(doctests(checks)?);
    Ok(counts)
}

fn random(checks: &CheckRun) -> Result<TestCounts> {
    checks.run_native(&native_tests::RANDOM)
}

/// Runs shellcheck on the cures' scripts. The native tests write one for each language, with every
/// step that they have run.
fn shell(checks: &CheckRun) -> Result<()> {
    browsers::ensure_shellcheck(checks.workspace)?;
    let scripts = ["en", "zh-CN"].map(|lang| format!("tmp/cures-{lang}.sh"));
    let scripts = scripts.map(|script| checks.workspace.target().join(script));
    ensure!(scripts[0].is_file(), "first run `cargo xtask quick -- plan_scripts::`");
    let mut shellcheck = checks.workspace.command("shellcheck");
    shellcheck.args(scripts).arg(checks.workspace.root().join("tests/src/terminal/stand-in.sh"));
    quiet::run(shellcheck.env("LC_ALL", "C.UTF-8"), "checking the scripts").map(drop)
}

fn size(checks: &CheckRun) -> Result<()> {
    sizes::check_module(checks.workspace)
}

fn build_page(checks: &CheckRun) -> Result<()> {
    page::build(checks.workspace, BuildOptions { profile: checks.profile, ..BuildOptions::QUICK })
}

fn journeys(checks: &CheckRun) -> Result<TestCounts> {
    let filters = checks.filters_or(&[JOURNEYS]);
    BrowserRun { filters, needs_extras: false, ..checks.browser_run("chromium") }
        .run(checks.workspace)
}

fn details(checks: &CheckRun) -> Result<TestCounts> {
    let filters = checks.filters_or(&["--skip", JOURNEYS]);
    BrowserRun { filters, ..checks.browser_run("chromium") }.run(checks.workspace)
}

fn smoke(checks: &CheckRun) -> Result<TestCounts> {
    let filters = checks.filters_or(&[SMOKE]);
    BrowserRun { filters, needs_extras: false, ..checks.browser_run("firefox") }
        .run(checks.workspace)
}

fn access(checks: &CheckRun) -> Result<TestCounts> {
    let filters = checks.filters_or(&["overlays::axe"]);
    BrowserRun { filters, checks_all_appearances: true, ..checks.browser_run("chromium") }
        .run(checks.workspace)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_of_times_begins_with_the_longest_check() {
        let times = [("format", 3), ("details", 725), ("lint", 61)]
            .map(|(name, seconds)| CheckTime { name, time: Duration::from_secs(seconds) });

        let table = time_table(times.into());

        let rows: Vec<&str> = table.lines().skip(1).collect();
        assert_eq!(rows, ["   details    12:05", "   lint        1:01", "   format      0:03"]);
    }

    #[test]
    fn a_missing_browser_fails_ci_and_whatever_is_asked_for_by_name() {
        assert!(may_skip_browser(&[], false));

        assert!(!may_skip_browser(&[], true));
        for arguments in [&["chromium"][..], &["page", "journeys"], &["remaining"], &["--", "tour"]]
        {
            assert!(!may_skip_browser(arguments, false), "{arguments:?}");
        }
    }
}
