//! Finds Chrome or Chromium and its driver on any system, or installs them where apt-get can.

use std::fmt::{self, Display};
use std::{env, path::PathBuf};

use anyhow::{Result, bail, ensure};

use crate::browsers;
use crate::workspace::{self, Workspace};

// Users name the two programs in these variables, and xtask passes them to the tests the same way.
const BROWSER_VARIABLE: &str = "CHROME";
const DRIVER_VARIABLE: &str = "CHROMEDRIVER";

const NAMES_ON_PATH: [&str; 5] =
    ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"];

/// Debian's package and program of Chromium without its user interface, which starts much sooner.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

/// The paths of a browser and its driver.
pub(crate) struct Chromium {
    pub(crate) browser: PathBuf,
    driver: PathBuf,
    headless_shell: Option<PathBuf>,
}

impl Chromium {
    /// Fails with a [`BrowserMissing`] if a program is missing and cannot be installed.
    pub(crate) fn find_or_install(workspace: &Workspace) -> Result<Chromium> {
        let mut packages = Vec::new();
        if find_browser()?.is_none() {
            packages.push("chromium");
        }
        if find_driver()?.is_none() {
            packages.push("chromium-driver");
        }
        if !packages.is_empty() && browsers::install(workspace, &packages).is_err() {
            println!("   cannot install {}", packages.join(" and "));
        }

        let browser = find_browser()?;
        let has_browser = browser.is_some();
        let (Some(browser), Some(driver)) = (browser, find_driver()?) else {
            bail!(BrowserMissing { system: env::consts::OS, has_browser });
        };
        if browsers::ensure_fonts(workspace).is_err() {
            println!("   a Chinese font or DejaVu Sans is missing; the layout's tests need both");
        }

        // The headless shell has the version of the system's Chromium, so it replaces only that.
        let is_chosen = env::var_os(BROWSER_VARIABLE).is_some();
        let is_system_chromium = browser.ends_with("chromium") && !is_chosen;
        let headless_shell =
            if is_system_chromium { find_or_install_headless_shell(workspace) } else { None };
        Ok(Chromium { browser, driver, headless_shell })
    }

    /// The environment variables that tell the tests which programs to start.
    pub(crate) fn test_variables(&self) -> [(&'static str, PathBuf); 2] {
        let browser = self.headless_shell.as_ref().unwrap_or(&self.browser);
        [(BROWSER_VARIABLE, browser.clone()), (DRIVER_VARIABLE, self.driver.clone())]
    }
}

fn find_browser() -> Result<Option<PathBuf>> {
    if let Some(chosen) = program_from_variable(BROWSER_VARIABLE)? {
        return Ok(Some(chosen));
    }
    let places = usual_places(env::consts::OS, |name| env::var_os(name).map(PathBuf::from));
    let installed = places.into_iter().find(|path| path.is_file());
    Ok(workspace::find_on_path(&NAMES_ON_PATH).or(installed))
}

fn find_driver() -> Result<Option<PathBuf>> {
    let chosen = program_from_variable(DRIVER_VARIABLE)?;
    Ok(chosen.or_else(|| workspace::find_on_path(&["chromedriver"])))
}

fn find_or_install_headless_shell(workspace: &Workspace) -> Option<PathBuf> {
    if workspace::find_on_path(&[HEADLESS_SHELL]).is_none() {
        browsers::install(workspace, &[HEADLESS_SHELL]).ok()?;
    }
    workspace::find_on_path(&[HEADLESS_SHELL])
}

/// The program that an environment variable names. A mistyped path is an error, because the tests
/// would otherwise run in another browser, or be skipped.
fn program_from_variable(variable: &str) -> Result<Option<PathBuf>> {
    let Some(path) = env::var_os(variable).map(PathBuf::from) else { return Ok(None) };
    ensure!(path.is_file(), "{variable} is set to \"{}\", which is not a file", path.display());
    // The tests run in another folder.
    Ok(Some(std::path::absolute(path)?))
}

/// The paths at which installers put the browser without adding it to the PATH. `system` is a value
/// of [`env::consts::OS`], and `variable` reads the environment.
fn usual_places(system: &str, variable: impl Fn(&str) -> Option<PathBuf>) -> Vec<PathBuf> {
    let (folders, programs) = match system {
        "macos" => (
            vec![
                Some("/Applications".into()),
                variable("HOME").map(|home| home.join("Applications")),
            ],
            [
                "Google Chrome.app/Contents/MacOS/Google Chrome",
                "Chromium.app/Contents/MacOS/Chromium",
            ],
        ),
        "windows" => (
            vec![variable("ProgramFiles"), variable("ProgramFiles(x86)"), variable("LOCALAPPDATA")],
            ["Google/Chrome/Application/chrome.exe", "Chromium/Application/chrome.exe"],
        ),
        _ => return vec!["/opt/google/chrome/chrome".into()],
    };
    let folders = folders.into_iter().flatten();
    folders.flat_map(|folder| programs.map(|program| folder.join(program))).collect()
}

/// The error that the browser or its driver is missing. Its text says what to type.
#[derive(Debug)]
pub(crate) struct BrowserMissing {
    /// A value of [`env::consts::OS`].
    system: &'static str,
    /// Whether only the driver is missing.
    has_browser: bool,
}

impl BrowserMissing {
    fn install_commands(&self) -> Vec<&'static str> {
        let (browser, driver) = match self.system {
            "macos" => (
                "brew install --cask google-chrome",
                "npm install --global chromedriver --detect_chromedriver_version   # needs Node.js",
            ),
            "windows" => ("winget install Google.Chrome", "winget install Chromium.ChromeDriver"),
            // A distribution's driver works only with its own Chromium, so the two come together.
            _ => {
                return vec![
                    "sudo apt-get install chromium chromium-driver   # on Debian",
                    "sudo dnf install chromium chromedriver          # on Fedora",
                    "sudo pacman -S chromium                         # on Arch",
                ];
            }
        };
        if self.has_browser { vec![driver] } else { vec![browser, driver] }
    }
}

impl Display for BrowserMissing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.has_browser {
            writeln!(f, "The browser's driver, chromedriver, was not found. To get it, type:")?;
        } else {
            writeln!(
                f,
                "Neither Chrome nor Chromium was found. To get one with its driver, type:"
            )?;
        }
        for command in self.install_commands() {
            writeln!(f, "  {command}")?;
        }
        write!(f, "If you have both, set {BROWSER_VARIABLE} and {DRIVER_VARIABLE} to their paths.")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chrome_is_looked_for_where_its_installers_put_it() {
        for (system, expected) in [
            ("macos", "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"),
            ("macos", "HOME/Applications/Chromium.app/Contents/MacOS/Chromium"),
            ("windows", "ProgramFiles/Google/Chrome/Application/chrome.exe"),
            ("windows", "LOCALAPPDATA/Google/Chrome/Application/chrome.exe"),
        ] {
            let places = usual_places(system, |name| Some(name.into()));

            assert!(places.contains(&expected.into()), "{places:?}");
        }
    }

    #[test]
    fn the_advice_fits_the_system_and_leaves_out_a_browser_that_is_there() {
        let advice = |system, has_browser| BrowserMissing { system, has_browser }.to_string();

        assert!(advice("linux", false).contains("apt-get install chromium chromium-driver"));
        assert!(advice("macos", false).contains("brew install --cask google-chrome"));
        assert!(!advice("macos", true).contains("google-chrome"));
        assert!(advice("windows", true).contains("winget install Chromium.ChromeDriver"));
        assert!(!advice("windows", false).contains("apt-get"));
    }
}
