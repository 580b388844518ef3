//! The browsers that the tests support: how one is selected and started, and how its console is
//! read.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, bail};
use serde_json::{Value, json};

use crate::{driver::Driver, webdriver::Session};

/// A browser's engine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    /// Chromium with chromedriver.
    Chromium,
    /// Firefox with geckodriver.
    Firefox,
    /// WebKitGTK's MiniBrowser with WebKitWebDriver, on whatever display there is.
    WebKit,
}

/// Chromium without its user interface, which takes most of the time of a start.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

/// Chromium without a window and without background network traffic.
const CHROMIUM_FLAGS: [&str; 9] = [
    "--headless=new",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-dev-shm-usage",
    "--hide-scrollbars",
];

impl Engine {
    /// The engine that REGIONSCOPE_BROWSER names, or else Chromium.
    pub fn from_environment() -> Result<Engine> {
        match env::var("REGIONSCOPE_BROWSER").as_deref() {
            Err(_) | Ok("chromium") => Ok(Engine::Chromium),
            Ok("firefox") => Ok(Engine::Firefox),
            Ok("webkit") => Ok(Engine::WebKit),
            Ok(other) => {
                bail!("REGIONSCOPE_BROWSER is {other:?}; known are chromium, firefox and webkit")
            }
        }
    }

    /// Its name, as REGIONSCOPE_BROWSER has it.
    pub fn name(self) -> &'static str {
        match self {
            Engine::Chromium => "chromium",
            Engine::Firefox => "firefox",
            Engine::WebKit => "webkit",
        }
    }

    /// Starts its driver; files go to `folder`.
    fn start_driver(self, folder: &Path) -> Result<Driver> {
        match self {
            Engine::Chromium => {
                let mut command = Command::new(program_from_xtask("CHROMEDRIVER")?);
                let log = folder.join("driver.log");
                Driver::start(command.arg(format!("--log-path={}", log.display())))
            }
            Engine::Firefox => {
                let program = program_from_xtask("GECKODRIVER")?;
                Driver::start(Command::new(program).arg("--profile-root").arg(folder))
            }
            Engine::WebKit => Driver::start(&mut Command::new("WebKitWebDriver")),
        }
    }

    /// The WebDriver capabilities that start this browser. For `is_shared`, see
    /// [`BrowserProcess::start`].
    fn capabilities(self, profile: &Path, is_shared: bool) -> Result<Value> {
        let program = self.program()?;
        Ok(match self {
            Engine::Chromium => {
                let mut flags: Vec<String> =
                    CHROMIUM_FLAGS.iter().map(ToString::to_string).collect();
                flags.push(format!("--user-data-dir={}", profile.display()));
                // Chromium's sandbox does not start as root.
                if Command::new("id").arg("-u").output().is_ok_and(|id| id.stdout == b"0\n") {
                    flags.push("--no-sandbox".to_owned());
                }
                let is_shell = program.ends_with(HEADLESS_SHELL);
                if is_shell && !is_shared {
                    // The shell's tab crashes where an access outside wasm's memory should trap.
                    flags.push("--js-flags=--wasm-enforce-bounds-checks".to_owned());
                }
                let requests = if is_shared { "OFF" } else { "ALL" };
                json!({
                    "browserName": if is_shell { "chrome-headless-shell" } else { "chrome" },
                    "goog:chromeOptions": { "binary": program, "args": flags },
                    "goog:loggingPrefs": { "browser": "ALL", "performance": requests },
                })
            }
            Engine::Firefox => json!({
                "browserName": "firefox",
                "moz:firefoxOptions": {
                    "binary": program,
                    "args": ["-headless"],
                    "prefs": {
                        // Sends the pages' console messages to the driver's output.
                        "devtools.console.stdout.content": true,
                        // Firefox's own messages, and those about its background network traffic,
                        // would end up there too.
                        "app.shield.optoutstudies.enabled": false,
                        "nimbus.rollouts.enabled": false,
                        "messaging-system.log": "off",
                        "services.settings.server": "data:,#remote-settings-dummy/v1",
                        "browser.backup.enabled": false,
                    },
                },
            }),
            // Under automation it keeps nothing, so it needs no profile.
            Engine::WebKit => json!({
                "browserName": "MiniBrowser",
                "webkitgtk:browserOptions": { "binary": program, "args": ["--automation"] },
            }),
        })
    }

    /// The path of the browser's executable.
    fn program(self) -> Result<PathBuf> {
        program_from_xtask(match self {
            Engine::Chromium => "CHROME",
            Engine::Firefox => "FIREFOX",
            Engine::WebKit => "MINIBROWSER",
        })
    }
}

/// The path of a browser or a driver, which xtask has found and put into this environment variable.
fn program_from_xtask(variable: &str) -> Result<PathBuf> {
    let path = env::var_os(variable).map(PathBuf::from);
    path.with_context(|| format!("{variable} is not set: run this test with `cargo xtask`"))
}

/// A running browser. Dropping it ends the browser and its driver.
pub struct BrowserProcess {
    engine: Engine,
    session: Session,
    driver: Driver,
}

impl BrowserProcess {
    /// Starts a browser whose files lie in `folder`, which is emptied first. A Chromium that many
    /// tests share does without two things that slow every page down: the log of requests, which
    /// has a copy of each `data:` address, and explicit checks of wasm's bounds.
    pub fn start(engine: Engine, folder: &Path, is_shared: bool) -> Result<BrowserProcess> {
        if folder.exists() {
            fs::remove_dir_all(folder).context("the last run's profile cannot be removed")?;
        }
        fs::create_dir_all(folder).context("no folder for the browser")?;
        let driver = engine.start_driver(folder)?;
        let profile = folder.join("profile");
        let session = Session::new(driver.port(), engine.capabilities(&profile, is_shared)?)?;
        Ok(BrowserProcess { engine, session, driver })
    }

    pub fn engine(&self) -> Engine {
        self.engine
    }

    pub fn session(&self) -> &Session {
        &self.session
    }

    /// The errors that pages have written to the console since the last call. In Chromium they
    /// include violations of the Content Security Policy and missing files. WebKit reports none.
    pub fn console_errors(&self) -> Result<Vec<String>> {
        match self.engine {
            Engine::Chromium => {
                let entries = self.log("browser")?;
                let errors = entries.iter().filter(|entry| entry["level"] == "SEVERE");
                let messages = errors.map(|entry| entry["message"].as_str().unwrap_or_default());
                Ok(messages.map(str::to_string).collect())
            }
            Engine::Firefox => {
                let mut lines = self.driver.printed();
                // Errors of Firefox's own scripts are not the page's.
                let is_internal = |line: &str| line.contains("resource://");
                lines.retain(|line| line.starts_with("console.error") && !is_internal(line));
                Ok(lines)
            }
            Engine::WebKit => Ok(Vec::new()),
        }
    }

    /// The addresses that pages have asked for since the last call. Only Chromium logs them.
    pub fn requests(&self) -> Result<Vec<String>> {
        let mut urls = Vec::new();
        for entry in self.log("performance")? {
            let text = entry["message"].as_str().context("an entry without a message")?;
            let message: Value = serde_json::from_str(text).context("an entry that is no JSON")?;
            let message = &message["message"];
            if message["method"] == "Network.requestWillBeSent" {
                let url = message["params"]["request"]["url"].as_str();
                urls.push(url.context("a request without an address")?.to_string());
            }
        }
        Ok(urls)
    }

    /// Replaces all tabs by a new one, which has no history, session storage, emulation or injected
    /// script.
    pub fn replace_tabs(&self) -> Result<()> {
        let switch = |tab: &Value| self.session.post("window", &json!({ "handle": tab }));
        let old = self.session.get("window/handles")?;
        let new = self.session.post("window/new", &json!({ "type": "tab" }))?;
        for tab in old.as_array().context("not a list of tabs")? {
            switch(tab)?;
            self.session.close_tab()?;
        }
        switch(&new["handle"]).map(drop)
    }

    fn log(&self, kind: &str) -> Result<Vec<Value>> {
        let entries = self.session.post("se/log", &json!({ "type": kind }))?;
        entries.as_array().cloned().context("not a list of log entries")
    }
}

impl Drop for BrowserProcess {
    fn drop(&mut self) {
        // If the browser does not answer, it ends with its driver.
        let _closed = self.session.close();
    }
}
