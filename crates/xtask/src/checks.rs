//! `cargo xtask quick` and `cargo xtask test`: the checks, and the tier in which each runs.

use std::sync::OnceLock;
use std::thread;

use anyhow::{Context, Result, bail, ensure};

use crate::browser_tests::{JOURNEYS, SMOKE, Visit};
use crate::bundle::{self, Profile};
use crate::page::{self, Build};
use crate::stopwatch::Stopwatch;
use crate::test_program::{Counts, TestProgram};
use crate::workspace::Workspace;
use crate::{browsers, javascript, licences, native_tests, quiet};

struct Check {
    /// What one types to run it alone.
    name: &'static str,
    /// What holds when it has passed.
    claim: &'static str,
    run: Action,
}

enum Action {
    Plain(fn(&Checks) -> Result<()>),
    Tests(fn(&Checks) -> Result<Counts>),
}

/// In the order in which they run.
const CHECKS: [Check; 20] = {
    use Action::{Plain, Tests};
    const fn check(name: &'static str, claim: &'static str, run: Action) -> Check {
        Check { name, claim, run }
    }
    [
        check("format", "the sources are formatted", Plain(format)),
        check("js", "ESLint and tsc accept the JavaScript", Plain(javascript)),
        check("licences", "cargo-deny accepts each licence", Plain(licences)),
        check("lint", "clippy has nothing to say", Plain(lint)),
        check("lint-wasm", "nor has it in the page for wasm32", Plain(lint_wasm)),
        check("doc", "the documentation builds, and its links lead somewhere", Plain(doc)),
        check("chromium", "Chromium, its driver and a Chinese font are there", Plain(chromium)),
        check("compile", "the native tests compile", Plain(compile)),
        check("quick", "the native tests pass, without the slow ones", Tests(quick)),
        check("unit", "the native tests pass, with few seeds", Tests(unit)),
        check("random", "the random tests pass with all seeds", Tests(random)),
        check("shell", "shellcheck accepts the scripts of the cures", Plain(shell)),
        check("page", "the page builds", Plain(build_page)),
        check("journeys", "the main journeys work in Chromium", Tests(journeys)),
        check("details", "the other browser tests pass in Chromium", Tests(details)),
        check(
            "browser",
            "the page works in Chromium",
            Tests(|it| it.visit("chromium").run(it.workspace)),
        ),
        check("smoke", "the page opens and ends its incident in Firefox", Tests(smoke)),
        check("access", "axe finds nothing in any other look", Tests(access)),
        check(
            "firefox",
            "the page works in Firefox",
            Tests(|it| it.visit("firefox").run(it.workspace)),
        ),
        check(
            "webkit",
            "the page works in WebKit",
            Tests(|it| it.visit("webkit").run(it.workspace)),
        ),
    ]
};

/// The README's command, `cargo xtask test`.
const USUAL: [&str; 5] = ["chromium", "compile", "unit", "page", "journeys"];

/// `cargo xtask test remaining`, which CI runs after that.
const REMAINING: [&str; 10] =
    ["format", "js", "licences", "lint", "doc", "random", "shell", "page", "details", "smoke"];

/// The checks that run side by side, because each leaves a core idle for long: it waits for a
/// download, for the last test of a program, or for one large crate.
const TOGETHER: [&[&str]; 4] = [
    &["js", "licences", "lint"],
    &["chromium", "compile"],
    &["unit", "page"],
    &["random", "shell", "page"],
];

/// One run of checks.
struct Checks<'a> {
    workspace: &'a Workspace,
    /// The build of the page under test: `--release` asks for the published one.
    profile: Profile,
    /// The arguments after `--`, which choose tests by name.
    filters: &'a [&'a str],
    native_programs: OnceLock<Vec<TestProgram>>,
}

/// Runs the checks that `arguments` name, or those of the README, up to the first that fails.
pub(crate) fn run(workspace: &Workspace, arguments: &[&str]) -> Result<()> {
    let mut parts = arguments.splitn(2, |word| *word == "--");
    let (release, names): (Vec<&str>, Vec<&str>) =
        parts.next().unwrap_or_default().iter().partition(|word| **word == "--release");
    let checks = Checks {
        workspace,
        profile: if release.is_empty() { Profile::Quick } else { Profile::Release },
        filters: parts.next().unwrap_or_default(),
        native_programs: OnceLock::new(),
    };
    let are_together = |one: &&Check, next: &&Check| {
        TOGETHER.iter().any(|names| names.contains(&one.name) && names.contains(&next.name))
    };

    let (watch, mut total) = (Stopwatch::start(), Counts::default());
    for together in chosen(&names)?.chunk_by(are_together) {
        thread::scope(|scope| {
            let running = Vec::from_iter(together.iter().map(|it| scope.spawn(|| it.run(&checks))));
            for check in running {
                total.add(check.join().expect("a check does not panic")?);
            }
            anyhow::Ok(())
        })?;
        if !total.failed.is_empty() {
            break;
        }
    }

    println!("\nThat took {watch}.");
    if total != Counts::default() {
        println!("{} passed, {} failed", total.passed, total.failed.len());
    }
    ensure!(total.failed.is_empty(), "not all tests pass");
    ensure!(0 < total.passed || checks.filters.is_empty(), "no test has such a name");
    Ok(())
}

fn chosen(names: &[&str]) -> Result<Vec<&'static Check>> {
    let names = match names {
        [] => &USUAL[..],
        ["remaining"] => &REMAINING[..],
        named => named,
    };
    if let Some(stranger) = names.iter().find(|name| CHECKS.iter().all(|it| it.name != **name)) {
        let known = CHECKS.map(|check| check.name).join(", ");
        bail!("no such check: {stranger}; there are {known}");
    }
    Ok(CHECKS.iter().filter(|check| names.contains(&check.name)).collect())
}

impl Check {
    fn run(&self, checks: &Checks) -> Result<Counts> {
        let (name, watch) = (self.name, Stopwatch::start());
        println!("== {name}: {}", self.claim);
        let outcome = match self.run {
            Action::Plain(run) => run(checks).map(|()| Counts::default()),
            Action::Tests(run) => run(checks),
        };
        let counts = outcome.with_context(|| format!("check {name} failed after {watch}"))?;
        match self.run {
            Action::Plain(_) => println!("   {name} took {watch}"),
            Action::Tests(_) => {
                let all = counts.passed + counts.failed.len();
                println!("   {name} took {watch}, and {} of {all} tests passed", counts.passed);
            }
        }
        Ok(counts)
    }
}

impl Checks<'_> {
    fn native_programs(&self) -> Result<&[TestProgram]> {
        if let Some(programs) = self.native_programs.get() {
            return Ok(programs);
        }
        let programs = native_tests::compile(self.workspace)?;
        Ok(self.native_programs.get_or_init(|| programs))
    }

    /// The browser tests that the user has chosen, or else all.
    fn visit(&self, browser: &'static str) -> Visit<'_> {
        let Checks { profile, filters, .. } = *self;
        Visit { browser, profile, filters, needs_extras: true, has_all_looks: false }
    }

    fn filters_or<'a>(&'a self, usual: &'a [&'a str]) -> &'a [&'a str] {
        if self.filters.is_empty() { usual } else { self.filters }
    }
}

fn format(checks: &Checks) -> Result<()> {
    let mut rustfmt = checks.workspace.cargo(&["fmt", "--all", "--check"]);
    quiet::run(&mut rustfmt, "checking the format").map(drop).context("run `cargo fmt --all`")
}

fn javascript(checks: &Checks) -> Result<()> {
    javascript::check(checks.workspace)
}

fn licences(checks: &Checks) -> Result<()> {
    licences::check(checks.workspace)
}

/// Lints all packages in one selection. Nothing is linked, so that is cheaper than two.
fn lint(checks: &Checks) -> Result<()> {
    let mut clippy = checks.workspace.cargo(&["clippy", "--all-targets"]);
    clippy.args(LINTED).args(["--", "-D", "warnings"]);
    quiet::run(&mut clippy, "linting").map(drop)
}

const LINTED: [&str; 4] =
    ["--workspace", "--locked", "--features", "wasm/site,wasm/probes,xtask/brotli"];

fn lint_wasm(checks: &Checks) -> Result<()> {
    bundle::add_wasm_target(checks.workspace)?;
    let mut clippy = bundle::cargo(checks.workspace, "clippy", Profile::Quick)?;
    clippy.args(["--examples", "--locked", "--", "-D", "warnings"]);
    quiet::run(&mut clippy, "linting").map(drop)
}

fn doc(checks: &Checks) -> Result<()> {
    let mut doc = checks.workspace.cargo(&["doc", "--no-deps", "--document-private-items"]);
    quiet::run(doc.args(LINTED).env("RUSTDOCFLAGS", "-D warnings"), "documenting").map(drop)
}

fn chromium(checks: &Checks) -> Result<()> {
    browsers::chromium(checks.workspace)
}

fn compile(checks: &Checks) -> Result<()> {
    checks.native_programs().map(drop)
}

fn quick(checks: &Checks) -> Result<Counts> {
    native_tests::quick(checks.workspace, checks.native_programs()?, checks.filters)
}

fn unit(checks: &Checks) -> Result<Counts> {
    // The tests of `render` need the font.
    browsers::font(checks.workspace)?;
    native_tests::all(checks.workspace, checks.native_programs()?, checks.filters)
}

fn random(checks: &Checks) -> Result<Counts> {
    native_tests::random(checks.workspace, checks.native_programs()?, checks.filters)
}

/// The native tests leave one script in each language, with every step that they have run.
fn shell(checks: &Checks) -> Result<()> {
    browsers::shellcheck(checks.workspace)?;
    let scripts = ["en", "zh-CN"].map(|lang| format!("tmp/cures-{lang}.sh"));
    let scripts = scripts.map(|script| checks.workspace.target().join(script));
    ensure!(scripts[0].is_file(), "first run `cargo xtask quick -- plan_scripts::`");
    let mut shellcheck = checks.workspace.command("shellcheck");
    shellcheck.args(scripts).arg(checks.workspace.root().join("tests/src/terminal/stand-in.sh"));
    quiet::run(shellcheck.env("LC_ALL", "C.UTF-8"), "checking the scripts").map(drop)
}

fn build_page(checks: &Checks) -> Result<()> {
    page::build(checks.workspace, Build { profile: checks.profile, ..Build::QUICK })
}

fn journeys(checks: &Checks) -> Result<Counts> {
    let filters = checks.filters_or(&[JOURNEYS]);
    Visit { filters, needs_extras: false, ..checks.visit("chromium") }.run(checks.workspace)
}

fn details(checks: &Checks) -> Result<Counts> {
    let filters = checks.filters_or(&["--skip", JOURNEYS]);
    Visit { filters, ..checks.visit("chromium") }.run(checks.workspace)
}

fn smoke(checks: &Checks) -> Result<Counts> {
    let filters = checks.filters_or(&[SMOKE]);
    Visit { filters, needs_extras: false, ..checks.visit("firefox") }.run(checks.workspace)
}

fn access(checks: &Checks) -> Result<Counts> {
    let filters = checks.filters_or(&["overlays::axe"]);
    Visit { filters, has_all_looks: true, ..checks.visit("chromium") }.run(checks.workspace)
}
