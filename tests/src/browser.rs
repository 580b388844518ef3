//! The page in a browser, in the words of a test: find, click, type, read, look.
//!
//! Everything that may take the page a moment is waited for; what never comes is an error that
//! says what was missing.

use std::fmt::{self, Display};
use std::{cell::RefCell, env, error::Error, fs, path::PathBuf, thread, time::Duration};

use anyhow::{Context, Result, bail};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use serde_json::{Value, json};

use crate::{
    engine::{Engine, Running},
    project,
    webdriver::{ElementId, Session},
};

/// How long an element or a state of the page is waited for.
const PATIENCE: Duration = Duration::from_secs(20);

/// How often one looks meanwhile.
const GLANCE: Duration = Duration::from_millis(50);

/// The driver's errors for an element that has left the page.
const STALE: [&str; 2] = ["stale element reference", "no such element"];

/// Below this width, in CSS pixels, a page is on a phone.
const PHONE: u32 = 600;

/// A browser with the page in it. Dropping it ends the browser.
pub struct Browser {
    running: Running,
    address: String,
}

/// An element of the page that a [`Browser`] has found.
pub struct Element<'a> {
    session: &'a Session,
    engine: Engine,
    id: RefCell<ElementId>,
    /// How it was found, and as which: the page may have made it anew since.
    found: (String, usize),
    /// How long its replacement is waited for.
    patience: Duration,
}

/// An element left the page between finding and using it, and none has taken its place.
#[derive(Debug)]
struct Gone(String);

impl Display for Gone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} is gone", self.0)
    }
}

impl Error for Gone {}

impl Browser {
    /// Like [`Browser::blank`], with the lab at the start of tikv-18440, where time stands still,
    /// and with its tools shown.
    pub fn open(test: &str) -> Result<Browser> {
        let browser = Browser::blank(test)?;
        browser.visit("?incident=tikv-18440")?;
        crate::page::show_tools(&browser)?;
        browser.find("[data-testid=live] svg.picture")?;
        Ok(browser)
    }

    /// Starts a fresh browser of 1440 by 900 pixels; `test` names the folder of its profile. Errors
    /// unless REGIONSCOPE_PAGE holds the address of the lab, as `cargo xtask test` sets it.
    pub fn blank(test: &str) -> Result<Browser> {
        let address = env::var("REGIONSCOPE_PAGE")
            .context("the page is not served; run `cargo xtask test page browser`")?;
        let engine = Engine::asked_for()?;
        let folder = target().join("browser").join(format!("{}-{test}", engine.name()));
        let browser = Browser { running: Running::start(engine, &folder)?, address };
        browser.resize(1440, 900)?;
        Ok(browser)
    }

    /// Goes to the page, with `rest` after its address: a query, a fragment, a file.
    pub fn visit(&self, rest: &str) -> Result<()> {
        self.go(&format!("{}{rest}", self.address))
    }

    /// Goes to an address.
    pub fn go(&self, url: &str) -> Result<()> {
        let go = || self.session().post("url", &json!({ "url": url })).map(drop);
        match go() {
            // Firefox gives up a page whose worker it cannot start at once on a busy machine.
            Err(error) if error.to_string().contains("Reached error page") => go(),
            answer => answer,
        }
    }

    /// The document's title.
    pub fn title(&self) -> Result<String> {
        text(self.session().get("title")?)
    }

    /// The first element that matches the CSS `selector`, as soon as there is one.
    pub fn find(&self, selector: &str) -> Result<Element<'_>> {
        let mut found = Vec::new();
        self.wait_until(format!("an element {selector}"), || {
            found = self.find_all(selector)?;
            Ok(!found.is_empty())
        })?;
        Ok(Element { patience: PATIENCE, ..found.swap_remove(0) })
    }

    /// The first element whose `data-testid` is `id`, as soon as there is one.
    pub fn test_id(&self, id: &str) -> Result<Element<'_>> {
        self.find(&format!("[data-testid=\"{id}\"]"))
    }

    /// The elements that match the CSS `selector` at this moment.
    pub fn find_all(&self, selector: &str) -> Result<Vec<Element<'_>>> {
        let (session, engine) = (self.session(), self.engine());
        let ids = session.elements(selector)?;
        let elements = ids.into_iter().enumerate().map(|(at, id)| Element {
            session,
            engine,
            id: RefCell::new(id),
            found: (selector.to_string(), at),
            patience: 5 * GLANCE,
        });
        Ok(elements.collect())
    }

    /// How many elements match the CSS `selector` at this moment.
    pub fn count(&self, selector: &str) -> Result<u64> {
        let script = "return document.querySelectorAll(arguments[0]).length";
        self.execute(script, &[json!(selector)])?.as_u64().context("a number of elements")
    }

    /// Waits until exactly `count` elements match the CSS `selector`.
    pub fn wait_for_count(&self, selector: &str, count: u64) -> Result<()> {
        let mut found = 0;
        let waited = self.wait_until(format!("{count} of {selector}"), || {
            found = self.count(selector)?;
            Ok(found == count)
        });
        waited.with_context(|| format!("{found} elements match"))
    }

    /// Waits until the page has painted what it was last asked to do.
    pub fn settle(&self) -> Result<()> {
        let script = "const painted = () =>
                new Promise(done => requestAnimationFrame(() => setTimeout(done)));
            return painted().then(painted);";
        self.execute(script, &[]).map(drop)
    }

    /// Focuses the first element that matches the CSS `selector`. Errors if it takes no focus.
    pub fn focus(&self, selector: &str) -> Result<()> {
        let script = "const element = document.querySelector(arguments[0]);
            element?.focus();
            return document.activeElement === element;";
        self.wait_until(format!("the focus on {selector}"), || {
            Ok(self.execute(script, &[json!(selector)])? == true)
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
        self.mouse(self.center(selector)?, true)
    }

    /// Taps the [center](Browser::center) of an element with a finger.
    pub fn tap(&self, selector: &str) -> Result<()> {
        self.touch(self.center(selector)?, 0)
    }

    /// Does `work` in the page of the frame that matches the CSS `selector`, wherever that page is
    /// from.
    pub fn within<T>(&self, selector: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
        self.find(selector)?.with(Session::enter)?;
        let done = work();
        self.session().post("frame/parent", &json!({}))?;
        done
    }

    /// Waits until `holds` says so; `what` completes the sentence "there was never …".
    pub fn wait_until(
        &self,
        what: impl Display,
        holds: impl FnMut() -> Result<bool>,
    ) -> Result<()> {
        self.wait_longer(PATIENCE, what, holds)
    }

    /// The same, with a patience of its own. An element that is gone counts as "not yet".
    pub fn wait_longer(
        &self,
        patience: Duration,
        what: impl Display,
        mut holds: impl FnMut() -> Result<bool>,
    ) -> Result<()> {
        for _ in 0..glances(patience) {
            match holds() {
                Ok(true) => return Ok(()),
                Err(error) if !error.is::<Gone>() => return Err(error),
                Ok(false) | Err(_) => thread::sleep(GLANCE),
            }
        }
        bail!("there was never {what}");
    }

    /// Runs the body of a function in the page, with `arguments`, and returns what it returns; a
    /// promise is awaited.
    pub fn execute(&self, script: &str, arguments: &[Value]) -> Result<Value> {
        self.session().post("execute/sync", &json!({ "script": script, "args": arguments }))
    }

    /// Puts a text into the field whose `data-testid` is `id` at once, or chooses it in a list: key
    /// by key it could take a minute.
    pub fn type_all(&self, id: &str, text: &str) -> Result<()> {
        let paste = "const field = document.querySelector(`[data-testid=\"${arguments[0]}\"]`);
            field.value = arguments[1];
            for (const kind of ['input', 'change'])
                field.dispatchEvent(new Event(kind, { bubbles: true }));";
        self.test_id(id)?;
        self.execute(paste, &[json!(id), json!(text)]).map(drop)
    }

    /// Presses and releases one key, wherever the focus is. See also [`crate::keys`].
    pub fn press(&self, key: char) -> Result<()> {
        let press =
            [json!({ "type": "keyDown", "value": key }), json!({ "type": "keyUp", "value": key })];
        let keyboard = json!({ "type": "key", "id": "keyboard", "actions": press });
        self.session().post("actions", &json!({ "actions": [keyboard] })).map(drop)
    }

    /// Moves the mouse to a point, in CSS pixels of the window, and clicks if so asked.
    pub fn mouse(&self, at: (f64, f64), clicks: bool) -> Result<()> {
        let mut actions = vec![moved(at)];
        if clicks {
            actions.push(json!({ "type": "pointerDown", "button": 0 }));
            actions.push(json!({ "type": "pointerUp", "button": 0 }));
        }
        self.point("mouse", &actions)
    }

    /// Rests a finger on a point, in CSS pixels of the window, for `ms` milliseconds.
    pub fn touch(&self, at: (f64, f64), ms: u64) -> Result<()> {
        let actions = [
            moved(at),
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
        self.session().post("actions", &json!({ "actions": [pointer] })).map(drop)
    }

    /// Makes the page `width` by `height` CSS pixels, below 600 as a phone with a touch screen.
    /// Elsewhere it is the window, as near as that gets.
    pub fn resize(&self, width: u32, height: u32) -> Result<()> {
        match self.engine() {
            Engine::Chromium => {
                let is_phone = width < PHONE;
                let metrics = json!({
                    "width": width, "height": height, "deviceScaleFactor": 1, "mobile": is_phone,
                });
                self.devtools("Emulation.setDeviceMetricsOverride", &metrics)?;
                let touch = json!({ "enabled": is_phone });
                self.devtools("Emulation.setTouchEmulationEnabled", &touch)
            }
            Engine::Firefox | Engine::WebKit => {
                let script = "return [outerWidth - innerWidth, outerHeight - innerHeight];";
                let frame = self.execute(script, &[])?;
                let outer =
                    |inner: u32, at: usize| u64::from(inner) + frame[at].as_u64().unwrap_or(0);
                let rect = json!({ "width": outer(width, 0), "height": outer(height, 1) });
                self.session().post("window/rect", &rect).map(drop)
            }
        }
    }

    /// Sets a media feature of the system, such as `prefers-reduced-motion`. Only in Chromium.
    pub fn emulate_media(&self, name: &str, value: &str) -> Result<()> {
        let features = json!({ "features": [{ "name": name, "value": value }] });
        self.devtools("Emulation.setEmulatedMedia", &features)
    }

    /// Has Chromium's developer tools carry out `command`.
    pub fn devtools(&self, command: &str, parameters: &Value) -> Result<()> {
        let wish = json!({ "cmd": command, "params": parameters });
        self.session().post("goog/cdp/execute", &wish).map(drop)
    }

    /// Writes what the window shows to `target/screenshots/NAME.png` and returns its bytes.
    pub fn screenshot(&self, name: &str) -> Result<Vec<u8>> {
        let encoded = text(self.session().get("screenshot")?)?;
        let picture = STANDARD.decode(encoded).context("the screenshot is not base64")?;
        let folder = target().join("screenshots");
        fs::create_dir_all(&folder).context("no folder for screenshots")?;
        fs::write(folder.join(format!("{name}.png")), &picture).context("no screenshot")?;
        Ok(picture)
    }

    /// The errors on the console since the last call: see [`Running::console_errors`].
    pub fn console_errors(&self) -> Result<Vec<String>> {
        self.running.console_errors()
    }

    /// The addresses asked for since the last call: see [`Running::requests`].
    pub fn requests(&self) -> Result<Vec<String>> {
        self.running.requests()
    }

    /// Which engine it is.
    pub fn engine(&self) -> Engine {
        self.running.engine()
    }

    /// The WebDriver session, for commands that have no method here.
    pub fn session(&self) -> &Session {
        self.running.session()
    }
}

impl Element<'_> {
    /// Does `action` with the element. If the page has removed it, waits for its replacement: a
    /// part can be absent for many frames, for example while a run is replayed.
    fn with<T>(&self, action: impl Fn(&Session, &ElementId) -> Result<T>) -> Result<T> {
        let (selector, at) = &self.found;
        for _ in 0..glances(self.patience) {
            match action(self.session, &self.id.borrow()) {
                Err(error) if STALE.iter().any(|kind| error.to_string().starts_with(kind)) => {}
                answer => return answer,
            }
            match self.session.elements(selector)?.into_iter().nth(*at) {
                Some(replacement) => *self.id.borrow_mut() = replacement,
                None => thread::sleep(GLANCE),
            }
        }
        Err(Gone(selector.clone()).into())
    }

    /// Clicks its middle, scrolling there first. Errors where something lies above it.
    pub fn click(&self) -> Result<()> {
        // The driver does not wait for the end of the static pages' smooth scrolling.
        let script = "document.documentElement.style.scrollBehavior = 'auto'";
        self.session.post("execute/sync", &json!({ "script": script, "args": [] }))?;
        self.with(|session, id| session.post_to(id, "click", &json!({}))).map(drop)
    }

    /// Focuses it and types `keys`; `\u{e007}` is Enter.
    pub fn send_keys(&self, keys: &str) -> Result<()> {
        self.with(|s, id| s.post_to(id, "value", &json!({ "text": keys }))).map(drop)
    }

    /// Empties an input.
    pub fn clear(&self) -> Result<()> {
        self.with(|session, id| session.post_to(id, "clear", &json!({}))).map(drop)
    }

    /// Its text as a reader sees it. WebKit's driver has none for what is clipped or scrolled away,
    /// so there it is the text as it is laid out.
    pub fn text(&self) -> Result<String> {
        if self.engine == Engine::WebKit {
            return text(self.property("innerText")?);
        }
        text(self.with(|session, id| session.get_of(id, "text"))?)
    }

    /// The value of the attribute `name`, if it has one.
    pub fn attribute(&self, name: &str) -> Result<Option<String>> {
        let value = self.with(|session, id| session.get_of(id, &format!("attribute/{name}")))?;
        Ok(value.as_str().map(ToString::to_string))
    }

    /// Its role and its name, as the browser reports them to a screen reader.
    pub fn role_and_name(&self) -> Result<[String; 2]> {
        let computed = |what| text(self.with(|session, id| session.get_of(id, what))?);
        Ok([computed("computedrole")?, computed("computedlabel")?])
    }

    /// The value of the DOM property `name`, such as `value` or `checked`.
    pub fn property(&self, name: &str) -> Result<Value> {
        self.with(|session, id| session.get_of(id, &format!("property/{name}")))
    }
}

fn glances(patience: Duration) -> u128 {
    patience.as_millis() / GLANCE.as_millis()
}

fn text(value: Value) -> Result<String> {
    value.as_str().map(ToString::to_string).context("the driver's answer is not text")
}

/// Cargo's target folder.
fn target() -> PathBuf {
    let elsewhere = env::var_os("CARGO_TARGET_DIR");
    elsewhere.map_or(project::root().join("target"), |target| project::root().join(target))
}

/// A pointer that goes to a point of the window.
fn moved((x, y): (f64, f64)) -> Value {
    let (x, y) = (x.round(), y.round());
    json!({ "type": "pointerMove", "duration": 0, "x": x, "y": y, "origin": "viewport" })
}
