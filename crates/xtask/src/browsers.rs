//! Finds or installs the programs that the tests need: browsers, their drivers, fonts, axe-core and
//! a few other tools. Missing Debian packages are installed with apt-get, where that is permitted.
//! Chromium has a module of its own.

use std::{path::PathBuf, sync::Mutex};

use anyhow::{Context, Result, bail, ensure};

use crate::{
    npm, quiet, tools,
    workspace::{self, Workspace},
};

/// A required program: its possible names on the PATH, and the Debian package that provides it.
struct RequiredProgram {
    programs: &'static [&'static str],
    package: &'static str,
}

/// Hugo comes from Debian, because its npm package only downloads it from elsewhere.
const HUGO: [RequiredProgram; 1] = [RequiredProgram { programs: &["hugo"], package: "hugo" }];

const SHELLCHECK: [RequiredProgram; 1] =
    [RequiredProgram { programs: &["shellcheck"], package: "shellcheck" }];

/// Firefox's tests also need geckodriver, which is on crates.io.
const FIREFOX: [RequiredProgram; 1] =
    [RequiredProgram { programs: &["firefox-esr", "firefox"], package: "firefox-esr" }];

/// MiniBrowser comes with WebKitGTK's library, and xvfb-run calls xauth.
const WEBKIT: [RequiredProgram; 3] = [
    RequiredProgram { programs: &["WebKitWebDriver"], package: "webkit2gtk-driver" },
    RequiredProgram { programs: &["xvfb-run"], package: "xvfb" },
    RequiredProgram { programs: &["xauth"], package: "xauth" },
];

/// The paths of MiniBrowser on Debian, below `/usr/lib/ARCH-linux-gnu`.
const MINIBROWSER: [&str; 2] = ["webkit2gtk-4.1/MiniBrowser", "webkitgtk-6.0/MiniBrowser"];

/// The font is for the page's Chinese: without it a screenshot shows boxes.
const FONT: &str = "fonts-noto-cjk";

/// The widest of the usual fallback fonts, in which the layout tests look at each screen again.
const WIDE_FONT: &str = "fonts-dejavu-core";

/// The version of geckodriver that is installed where none is on the PATH.
const GECKODRIVER_VERSION: &str = "0.37.1";

/// The version of the npm package `axe-core`.
const AXE_VERSION: &str = "4.14.2";

/// The version of reveal.js.
const REVEAL_VERSION: &str = "6.0.2";

/// The version of the npm package `scorm-again`.
const SCORM_AGAIN_VERSION: &str = "3.4.3";

/// Installs the fonts that the tests of the layout rely on.
pub(crate) fn ensure_fonts(workspace: &Workspace) -> Result<()> {
    ensure_chinese_font(workspace)?;
    ensure_font(workspace, "DejaVu Sans", WIDE_FONT)
}

pub(crate) fn ensure_chinese_font(workspace: &Workspace) -> Result<()> {
    ensure_font(workspace, ":lang=zh", FONT)
}

/// Installs `package` if fontconfig reports that no font matches `pattern`.
fn ensure_font(workspace: &Workspace, pattern: &str, package: &str) -> Result<()> {
    let fonts = workspace::stdout_of(workspace.command("fc-list").arg(pattern));
    if fonts.is_some_and(|fonts| fonts.is_empty()) {
        install(workspace, &[package])?;
    }
    Ok(())
}

pub(crate) fn ensure_hugo(workspace: &Workspace) -> Result<()> {
    find_or_install(workspace, &HUGO)
}

pub(crate) fn ensure_shellcheck(workspace: &Workspace) -> Result<()> {
    find_or_install(workspace, &SHELLCHECK)
}

/// Finds or installs Firefox and geckodriver, and returns the variables with their paths.
pub(crate) fn ensure_firefox(workspace: &Workspace) -> Result<[(&'static str, PathBuf); 2]> {
    find_or_install(workspace, &FIREFOX)?;
    ensure_chinese_font(workspace)?;
    let firefox = workspace::find_on_path(FIREFOX[0].programs).context("no Firefox on the PATH")?;
    let driver = tools::find_or_install(workspace, "geckodriver", GECKODRIVER_VERSION)?;
    Ok([("FIREFOX", firefox), ("GECKODRIVER", driver)])
}

/// Finds or installs WebKit, and returns the path of MiniBrowser.
pub(crate) fn ensure_webkit(workspace: &Workspace) -> Result<PathBuf> {
    find_or_install(workspace, &WEBKIT)?;
    if let Some(browser) = workspace::find_on_path(&["MiniBrowser"]) {
        return Ok(browser);
    }
    let architecture = format!("{}-linux-gnu", std::env::consts::ARCH);
    let libraries = PathBuf::from("/usr/lib").join(architecture);
    let mut candidates = MINIBROWSER.iter().map(|name| libraries.join(name));
    candidates.find(|path| path.is_file()).context("no MiniBrowser beside WebKitGTK's libraries")
}

/// Installs axe-core, which checks a page's accessibility, and returns the path of its script.
pub(crate) fn ensure_axe(workspace: &Workspace) -> Result<PathBuf> {
    npm::require_node(workspace)?;
    Ok(npm::ensure_package(workspace, "axe-core", AXE_VERSION)?.join("axe.min.js"))
}

/// Installs scorm-again, which stands in for a learning platform, and returns the path of its
/// script for SCORM 1.2.
pub(crate) fn ensure_scorm_again(workspace: &Workspace) -> Result<PathBuf> {
    npm::require_node(workspace)?;
    let package = npm::ensure_package(workspace, "scorm-again", SCORM_AGAIN_VERSION)?;
    Ok(package.join("dist/scorm12.min.js"))
}

/// Installs reveal.js for the tests of slide decks, and returns its folder of scripts and styles.
pub(crate) fn ensure_reveal(workspace: &Workspace) -> Result<PathBuf> {
    npm::require_node(workspace)?;
    Ok(npm::ensure_package(workspace, "reveal.js", REVEAL_VERSION)?.join("dist"))
}

/// Installs the packages of the programs that are not on the PATH. If that is not possible, the
/// error says what to install.
fn find_or_install(workspace: &Workspace, needs: &[RequiredProgram]) -> Result<()> {
    let missing = |needs: &[RequiredProgram]| -> Vec<&'static str> {
        let missing = needs.iter().filter(|need| workspace::find_on_path(need.programs).is_none());
        missing.map(|need| need.package).collect()
    };
    let packages = missing(needs);
    if packages.is_empty() {
        return Ok(());
    }
    install(workspace, &packages)?;
    ensure!(missing(needs).is_empty(), "{} is still not on the PATH", missing(needs).join(", "));
    Ok(())
}

/// Installs Debian packages. Without the privilege to do so, the error gives the command.
pub(crate) fn install(workspace: &Workspace, packages: &[&str]) -> Result<()> {
    // Checks run side by side, and apt-get does not wait for its own lock.
    static APT: Mutex<()> = Mutex::new(());
    let _guard = APT.lock().expect("nobody panics while installing");
    let advice = format!("the tests need more; on Debian: apt-get install {}", packages.join(" "));
    let Some(privilege) = privilege_prefix(workspace) else { bail!("{advice}") };
    println!("   installing {} with apt-get", packages.join(", "));
    apt_get(workspace, privilege, &["update"]).context(advice.clone())?;
    let install = ["install", "--yes", "--no-install-recommends"];
    apt_get(workspace, privilege, &[&install[..], packages].concat()).context(advice)
}

/// The words to put before apt-get so that it may install: none for root, `sudo -n` if that needs
/// no password. `None` if there is no apt-get, or no way to get the privilege.
fn privilege_prefix(workspace: &Workspace) -> Option<&'static [&'static str]> {
    workspace::find_on_path(&["apt-get"])?;
    let user = workspace::stdout_of(workspace.command("id").arg("-u"))?;
    if user.trim() == "0" {
        return Some(&[]);
    }
    workspace::find_on_path(&["sudo"])?;
    workspace::stdout_of(workspace.command("sudo").args(["-n", "true"]))?;
    Some(&["sudo", "-n"])
}

fn apt_get(workspace: &Workspace, privilege: &[&str], arguments: &[&str]) -> Result<()> {
    let noninteractive = ["env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq"];
    let words = [privilege, &noninteractive[..], arguments].concat();
    quiet::run(workspace.command(words[0]).args(&words[1..]), "installing packages").map(drop)
}
