//! Drives the page in a browser for a test: finds elements, clicks, types and reads.
//!
//! The page is *at rest* when no element has the attribute `data-busy`. Each action waits for that
//! before and after, so that a test can proceed as a person would. Every other wait is for a
//! condition, never for a fixed time. Only taps are kept apart, so that each is a single one.

use std::cell::Cell;
use std::fmt::Display;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU32, Ordering};
use std::{env, fs, path::PathBuf, thread, time::Duration};

use anyhow::{Context, Result, bail, ensure};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use serde_json::{Value, json};

use crate::{
    element::Element,
    engine::{BrowserProcess, Engine},
    project,
    webdriver::{DocumentLeft, Session},
};

/// How long an element or a state of the page is waited for. It only ends a test that has failed.
const WAIT_TIMEOUT: Duration = Duration::from_secs(180);

/// How often a condition is checked during a wait.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The pause before a tap. Chromium takes two taps within 400 ms for a double tap, and the page
/// ignores its second click on a button that the first has given another meaning.
const TAP_GAP_MS: u64 = 600;

/// Below this width, in CSS pixels, a page is on a phone.
const PHONE_WIDTH: u32 = 600;

/// A script that resolves to `true` when no element has `data-busy` (see
/// `web/src/effects/busy.rs`), or after a timeout to the name of one that still has. After an
/// action it lets the browser paint first, because events such as a resize arrive with the next
/// frame.
const AT_REST: &str =
    "const [paints] = arguments, busy = () => document.querySelector('[data-busy]');
    const painted = () => new Promise(done => requestAnimationFrame(() => setTimeout(done)));
    const loaded = () => new Promise(done => addEventListener('load', done));
    const rest = () => new Promise(done => {
        const look = () => busy() || (watch.disconnect(), done(true));
        const watch = new MutationObserver(look);
        watch.observe(document, { subtree: true, attributeFilter: ['data-busy'] });
        setTimeout(() => done(busy()?.localName), 100000);
        look();
    });
    return (async () => {
        if (document.readyState !== 'complete') await loaded();
        if (paints && !document.hidden) await painted();
        return busy() ? rest() : true;
    })();";

/// Resolves when the browser has laid out and painted once more. A hidden tab does neither.
const NEXT_FRAME: &str = "return document.hidden
    || new Promise(done => requestAnimationFrame(() => setTimeout(done)));";

/// The Chromium processes that earlier tests have left for the next ones.
static IDLE: Mutex<Vec<BrowserProcess>> = Mutex::new(Vec::new());

/// The number of [`Browser`]s that this program has created.
static BROWSER_COUNT: AtomicU32 = AtomicU32::new(0);

/// A browser with the page in it. Dropping it leaves a screenshot in `target/browser`, which
/// `cargo xtask test` names if the test has failed.
pub struct Browser {
    /// `None` only while it is dropped.
    running: Option<BrowserProcess>,
    number: u32,
    /// Its own host name for loopback, if its process serves other tests too. Each name is an
    /// origin, with its own storage, caches and service worker.
    host: Option<String>,
    address: String,
    waits_for_rest: Cell<bool>,
}

impl Browser {
    /// Like [`Browser::blank`], then opens the lab, paused at the start of tikv-18440, and shows
    /// its tools.
    pub fn open() -> Result<Browser> {
        let browser = Browser::blank()?;
        crate::page::open_lab(&browser)?;
        Ok(browser)
    }

    /// A tab of 1440 by 900 pixels that has never seen the site. In Chromium it has reduced motion,
    /// and reuses the process of an earlier test.
    pub fn blank() -> Result<Browser> {
        if Engine::from_environment()? != Engine::Chromium {
            return Browser::with_own_process();
        }
        let idle = IDLE.lock().expect("nobody panics with the list").pop();
        let mut browser = Browser::new(idle, true)?;
        // WebDriver cannot open a new browser context, so a subdomain gives a test empty storage.
        browser.host = Some(format!("test-{}.localhost", browser.number));
        browser.emulate_media("prefers-reduced-motion", "reduce")?;
        // Discard the errors of the previous test.
        browser.console_errors()?;
        Ok(browser)
    }

    /// A newly started browser with its usual settings, for measurements and pictures, and for
    /// tests of its [requests](Browser::requests) or of an access outside wasm's memory.
    pub fn with_own_process() -> Result<Browser> {
        Browser::new(None, false)
    }

    /// Wraps a running browser, or starts one. Errors unless REGIONSCOPE_PAGE holds the address of
    /// the lab, as `cargo xtask test` sets it.
    fn new(running: Option<BrowserProcess>, is_shared: bool) -> Result<Browser> {
        let address = env::var("REGIONSCOPE_PAGE")
            .context("the page is not served; run `cargo xtask test browser`")?;
        let engine = Engine::from_environment()?;
        let number = BROWSER_COUNT.fetch_add(1, Ordering::Relaxed);
        let folder = target().join("browser").join(format!("{}-{number}", engine.name()));
        let running = match running {
            None => Some(BrowserProcess::start(engine, &folder, is_shared)?),
            reused => reused,
        };
        let browser =
            Browser { running, number, host: None, address, waits_for_rest: Cell::new(true) };
        browser.resize(1440, 900)?;
        Ok(browser)
    }

    /// Turns reduced motion off again, for a test of animations.
    pub fn allow_motion(&self) -> Result<()> {
        if self.engine() != Engine::Chromium {
            return Ok(());
        }
        self.emulate_media("prefers-reduced-motion", "no-preference")
    }

    /// Rewrites a loopback address to this browser's own host name, if it has one.
    pub fn own_address(&self, address: &str) -> String {
        address.replacen("127.0.0.1", self.host.as_deref().unwrap_or("127.0.0.1"), 1)
    }

    /// Goes to the lab, with `suffix` after its address: a query, a fragment or a file.
    pub fn visit(&self, suffix: &str) -> Result<()> {
        self.go(&format!("{}{suffix}", self.own_address(&self.address)))
    }

    /// Goes to an address. The page that is left need not be at rest.
    pub fn go(&self, url: &str) -> Result<()> {
        self.session().post("url", &json!({ "url": url }))?;
        self.rest_after_action()
    }

    /// Performs a user's action once the page is at rest, and waits until it is at rest again.
    pub fn act(&self, action: impl FnOnce() -> Result<()>) -> Result<()> {
        if self.waits_for_rest.get() {
            self.wait_until_at_rest(false)?;
        }
        action()?;
        self.rest_after_action()
    }

    /// Runs `work` without waiting for the page's rest around its actions, like a hasty user.
    pub fn without_waiting<T>(&self, work: impl FnOnce() -> Result<T>) -> Result<T> {
        let previous = self.waits_for_rest.replace(false);
        let result = work();
        self.waits_for_rest.set(previous);
        result
    }

    /// Waits until no start, movement, replay, change of focus or deferred panel is pending.
    pub fn wait_for_rest(&self) -> Result<()> {
        self.wait_until_at_rest(true)
    }

    fn rest_after_action(&self) -> Result<()> {
        if self.waits_for_rest.get() { self.wait_until_at_rest(true) } else { Ok(()) }
    }

    /// Waits until the page is at rest. With `paints`, lets the browser paint a frame first.
    fn wait_until_at_rest(&self, paints: bool) -> Result<()> {
        self.wait_until("a document that stays", || {
            let answer = self.execute(AT_REST, &[json!(paints)])?;
            ensure!(answer == true, "the page does not come to rest: {answer} stays busy");
            Ok(true)
        })
    }

    /// The document's title.
    pub fn title(&self) -> Result<String> {
        text(self.session().get("title")?)
    }

    /// The first element that matches the CSS `selector`, as soon as there is one.
    pub fn find(&self, selector: &str) -> Result<Element<'_>> {
        self.wait_until(format!("an element {selector}"), || Ok(self.count(selector)? > 0))?;
        Ok(Element { browser: self, selector: selector.to_owned() })
    }

    /// The first element whose `data-testid` is `id`, as soon as there is one.
    pub fn test_id(&self, id: &str) -> Result<Element<'_>> {
        self.find(&format!("[data-testid=\"{id}\"]"))
    }

    /// The role and the name of each matching element, as a screen reader gets them.
    pub fn roles_and_names(&self, selector: &str) -> Result<Vec<[String; 2]>> {
        let computed = |id, property| text(self.session().get_of(id, property)?);
        let ids = self.session().elements(selector)?;
        let role_and_name =
            |id| Ok([computed(id, "computedrole")?, computed(id, "computedlabel")?]);
        ids.iter().map(role_and_name).collect()
    }

    /// How many elements match the CSS `selector` at this moment.
    pub fn count(&self, selector: &str) -> Result<u64> {
        let script = "return document.querySelectorAll(arguments[0]).length";
        self.execute(script, &[json!(selector)])?.as_u64().context("a number of elements")
    }

    /// Waits until exactly `count` elements match the CSS `selector`.
    pub fn wait_for_count(&self, selector: &str, count: u64) -> Result<()> {
        let mut actual = 0;
        let waited = self.wait_until(format!("{count} of {selector}"), || {
            actual = self.count(selector)?;
            Ok(actual == count)
        });
        waited.with_context(|| format!("{actual} elements match"))
    }

    /// Focuses the first element that matches the CSS `selector`. Errors if it takes no focus.
    pub fn focus(&self, selector: &str) -> Result<()> {
        let script = "const element = document.querySelector(arguments[0]);
            element?.focus();
            return document.activeElement === element;";
        self.act(|| {
            self.find(selector)?;
            ensure!(self.execute(script, &[json!(selector)])? == true, "{selector} takes no focus");
            Ok(())
        })
    }

    /// Scrolls the first element that matches the CSS `selector` into view, and returns its center.
    /// Errors if another element covers that point.
    pub fn center(&self, selector: &str) -> Result<(f64, f64)> {
        let script = "const element = document.querySelector(arguments[0]);
            if (!element) return null;
            element.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
            const { x, y, width, height } = element.getBoundingClientRect();
            const center = [x + width / 2, y + height / 2];
            return element.contains(document.elementFromPoint(...center)) ? center : null;";
        let mut center = Value::Null;
        self.wait_until(format!("an uncovered element {selector}"), || {
            center = self.execute(script, &[json!(selector)])?;
            Ok(center.is_array())
        })?;
        Ok(serde_json::from_value(center)?)
    }

    /// Clicks the [center](Browser::center) of an element with the mouse.
    pub fn click_at(&self, selector: &str) -> Result<()> {
        self.act(|| self.without_waiting(|| self.mouse(self.center(selector)?, true)))
    }

    /// Taps the [center](Browser::center) of an element with a finger.
    pub fn tap(&self, selector: &str) -> Result<()> {
        self.act(|| self.without_waiting(|| self.touch(self.center(selector)?, 0)))
    }

    /// Runs `work` inside the frame that matches the CSS `selector`, whatever its origin.
    pub fn within<T>(&self, selector: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
        self.session().enter(&self.find(selector)?.id()?)?;
        let result = work();
        self.session().post("frame/parent", &json!({}))?;
        result
    }

    /// Waits until `holds` returns true; `what` completes the error "there was never …". If the
    /// page navigates meanwhile, the wait continues on the new document.
    #[expect(clippy::disallowed_types, reason = "the time only ends a test that has failed")]
    pub fn wait_until(
        &self,
        what: impl Display,
        mut holds: impl FnMut() -> Result<bool>,
    ) -> Result<()> {
        let began = std::time::Instant::now();
        while began.elapsed() < WAIT_TIMEOUT {
            match holds() {
                Ok(true) => return Ok(()),
                Err(error) if !error.is::<DocumentLeft>() => return Err(error),
                Ok(false) | Err(_) => thread::sleep(POLL_INTERVAL),
            }
        }
        bail!("there was never {what}");
    }

    /// Runs the body of a function in the page, with `arguments`, and returns what it returns; a
    /// promise is awaited.
    pub fn execute(&self, script: &str, arguments: &[Value]) -> Result<Value> {
        self.session().post("execute/sync", &json!({ "script": script, "args": arguments }))
    }

    /// Runs a script that imitates a user, as an [action](Browser::act).
    pub fn run(&self, script: &str, arguments: &[Value]) -> Result<()> {
        self.act(|| self.execute(script, arguments).map(drop))
    }

    /// Pastes a text into the field whose `data-testid` is `id`, or selects it in a list. Typing it
    /// key by key could take a minute.
    pub fn type_all(&self, id: &str, text: &str) -> Result<()> {
        let paste = "const field = document.querySelector(`[data-testid=\"${arguments[0]}\"]`);
            field.value = arguments[1];
            for (const kind of ['input', 'change'])
                field.dispatchEvent(new Event(kind, { bubbles: true }));";
        self.test_id(id)?;
        self.run(paste, &[json!(id), json!(text)])
    }

    /// Presses and releases one key, wherever the focus is. See also [`crate::keys`].
    pub fn press(&self, key: char) -> Result<()> {
        let press =
            [json!({ "type": "keyDown", "value": key }), json!({ "type": "keyUp", "value": key })];
        let keyboard = json!({ "type": "key", "id": "keyboard", "actions": press });
        self.perform(&keyboard)
    }

    /// Presses and releases a key while a modifier, such as Shift, is held.
    pub fn press_with(&self, modifier: char, key: char) -> Result<()> {
        let strokes =
            [("keyDown", modifier), ("keyDown", key), ("keyUp", key), ("keyUp", modifier)];
        let actions = strokes.map(|(kind, value)| json!({ "type": kind, "value": value }));
        self.perform(&json!({ "type": "key", "id": "keyboard", "actions": actions }))
    }

    /// Moves the mouse to a point, in CSS pixels of the window, and clicks if so asked.
    pub fn mouse(&self, point: (f64, f64), clicks: bool) -> Result<()> {
        let mut actions = vec![pointer_move(point)];
        if clicks {
            actions.push(json!({ "type": "pointerDown", "button": 0 }));
            actions.push(json!({ "type": "pointerUp", "button": 0 }));
        }
        self.point("mouse", &actions)
    }

    /// Holds a finger on the [center](Browser::center) of an element, until `awaited` appears.
    /// Outside Chromium it holds for a fixed time, because WebDriver cannot wait during a touch.
    pub fn long_press(&self, selector: &str, awaited: &str) -> Result<()> {
        let (x, y) = self.center(selector)?;
        if self.engine() != Engine::Chromium {
            return self.touch((x, y), 900);
        }
        let dispatch = |event| self.act(|| self.devtools("Input.dispatchTouchEvent", &event));
        dispatch(json!({ "type": "touchStart", "touchPoints": [{ "x": x, "y": y }] }))?;
        self.find(awaited)?;
        dispatch(json!({ "type": "touchEnd", "touchPoints": [] }))
    }

    /// Rests a finger on a point, in CSS pixels of the window, for `ms` milliseconds.
    fn touch(&self, point: (f64, f64), ms: u64) -> Result<()> {
        let actions = [
            json!({ "type": "pause", "duration": TAP_GAP_MS }),
            pointer_move(point),
            json!({ "type": "pointerDown", "button": 0 }),
            json!({ "type": "pause", "duration": ms }),
            json!({ "type": "pointerUp", "button": 0 }),
        ];
        self.point("touch", &actions)
    }

    fn point(&self, device: &str, actions: &[Value]) -> Result<()> {
        let kind = json!({ "pointerType": device });
        let pointer =
            json!({ "type": "pointer", "id": device, "parameters": kind, "actions": actions });
        self.perform(&pointer)
    }

    fn perform(&self, device: &Value) -> Result<()> {
        self.act(|| self.session().post("actions", &json!({ "actions": [device] })).map(drop))
    }

    /// Resizes the page to `width` by `height` CSS pixels. Chromium emulates a phone with a touch
    /// screen below 600; the other browsers resize their window as closely as they can.
    pub fn resize(&self, width: u32, height: u32) -> Result<()> {
        match self.engine() {
            Engine::Chromium => {
                let is_phone = width < PHONE_WIDTH;
                let metrics = json!({
                    "width": width, "height": height, "deviceScaleFactor": 1, "mobile": is_phone,
                });
                self.devtools("Emulation.setDeviceMetricsOverride", &metrics)?;
                let touch = json!({ "enabled": is_phone });
                self.devtools("Emulation.setTouchEmulationEnabled", &touch)?;
            }
            Engine::Firefox | Engine::WebKit => {
                let script = "return [outerWidth - innerWidth, outerHeight - innerHeight];";
                let border = self.execute(script, &[])?;
                let outer =
                    |inner: u32, axis: usize| u64::from(inner) + border[axis].as_u64().unwrap_or(0);
                let rect = json!({ "width": outer(width, 0), "height": outer(height, 1) });
                self.session().post("window/rect", &rect)?;
            }
        }
        // The page learns its new size with the next frame. Wait for that even `without_waiting`.
        self.execute(NEXT_FRAME, &[])?;
        self.rest_after_action()
    }

    /// Sets a media feature of the system, such as `prefers-reduced-motion`. Only in Chromium.
    pub fn emulate_media(&self, name: &str, value: &str) -> Result<()> {
        let features = json!({ "features": [{ "name": name, "value": value }] });
        self.devtools("Emulation.setEmulatedMedia", &features)
    }

    /// Sends `command` to Chromium's developer tools.
    pub fn devtools(&self, command: &str, parameters: &Value) -> Result<()> {
        let request = json!({ "cmd": command, "params": parameters });
        self.session().post("goog/cdp/execute", &request).map(drop)
    }

    /// Writes what the window shows to `target/screenshots/NAME.png` and returns its bytes.
    pub fn screenshot(&self, name: &str) -> Result<Vec<u8>> {
        self.save_screenshot("screenshots", name)
    }

    fn save_screenshot(&self, folder: &str, name: &str) -> Result<Vec<u8>> {
        let encoded = text(self.session().get("screenshot")?)?;
        let picture = STANDARD.decode(encoded).context("the screenshot is not base64")?;
        let folder = target().join(folder);
        fs::create_dir_all(&folder).context("no folder for screenshots")?;
        fs::write(folder.join(format!("{name}.png")), &picture).context("no screenshot")?;
        Ok(picture)
    }

    /// The errors on the console since the last call: see [`BrowserProcess::console_errors`].
    pub fn console_errors(&self) -> Result<Vec<String>> {
        self.running().console_errors()
    }

    /// The addresses asked for since the last call: see [`BrowserProcess::requests`].
    pub fn requests(&self) -> Result<Vec<String>> {
        self.running().requests()
    }

    pub fn engine(&self) -> Engine {
        self.running().engine()
    }

    /// The WebDriver session, for commands that have no method here.
    pub fn session(&self) -> &Session {
        self.running().session()
    }

    fn running(&self) -> &BrowserProcess {
        self.running.as_ref().expect("it is taken only when the browser is dropped")
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        // Whether the test has failed is not known here, so every test leaves a screenshot.
        let test = thread::current().name().unwrap_or_default().replace("::", ".");
        let screenshot = self.save_screenshot("browser", &format!("{test}-{}", self.number));
        // A shared process that still responds is left for the next test.
        if self.host.is_some() && screenshot.is_ok() && self.running().replace_tabs().is_ok() {
            IDLE.lock().expect("nobody panics with the list").extend(self.running.take());
        }
    }
}

fn text(value: Value) -> Result<String> {
    value.as_str().map(ToString::to_string).context("the driver's answer is not text")
}

/// Cargo's target folder.
fn target() -> PathBuf {
    let configured = env::var_os("CARGO_TARGET_DIR");
    configured.map_or(project::root().join("target"), |target| project::root().join(target))
}

/// The WebDriver action that moves a pointer to a point of the window.
fn pointer_move((x, y): (f64, f64)) -> Value {
    json!({
        "type": "pointerMove", "duration": 0, "x": x.round(), "y": y.round(), "origin": "viewport",
    })
}
