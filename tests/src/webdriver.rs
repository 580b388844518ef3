//! The small part of W3C WebDriver that the browser tests use: JSON over HTTP, one call at a time.
//! The existing WebDriver crates would add more than a hundred dependencies to every CI run.

use std::error::Error;
use std::fmt::{self, Display};
use std::time::Duration;

use anyhow::{Context, Result, anyhow};
use serde_json::{Value, json};

/// The key under which WebDriver names an element, fixed by the W3C's recommendation.
const ELEMENT_KEY: &str = "element-6066-11e4-a52e-4f735466cecf";

/// How long the driver may take for one answer: a little longer than a script may run.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(150);

/// How long a script in the page may run.
const SCRIPT_LIMIT: Duration = Duration::from_secs(120);

/// The drivers' error texts for a page that has navigated away during a command. Chromium's driver
/// reports it as a script timeout.
const NAVIGATION_ERRORS: [&str; 4] =
    ["script timeout", "aborted by navigation", "document unloaded", "Document was unloaded"];

/// The page has gone to another document before it answered, for example by a link.
#[derive(Debug)]
pub struct DocumentLeft(String);

impl Display for DocumentLeft {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl Error for DocumentLeft {}

/// One browser under a driver's command.
pub struct Session {
    address: String,
}

/// An element of the page, as the driver knows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElementId(String);

impl Session {
    /// Asks the driver at `port` for a browser with these `capabilities`.
    pub fn new(port: u16, mut capabilities: Value) -> Result<Session> {
        capabilities["timeouts"] = json!({ "script": SCRIPT_LIMIT.as_millis() as u64 });
        let body = json!({ "capabilities": { "alwaysMatch": capabilities } });
        let driver = format!("http://127.0.0.1:{port}/session");
        let answer = send_request(minreq::post(&driver), Some(&body)).context("no browser")?;
        let id = answer["sessionId"].as_str().context("a session without an id")?;
        Ok(Session { address: format!("{driver}/{id}") })
    }

    /// Sends a GET request to `path` of this session.
    pub fn get(&self, path: &str) -> Result<Value> {
        send_request(minreq::get(format!("{}/{path}", self.address)), None)
    }

    /// Sends the command at `path` of this session.
    pub fn post(&self, path: &str, body: &Value) -> Result<Value> {
        send_request(minreq::post(format!("{}/{path}", self.address)), Some(body))
    }

    /// Closes the current tab.
    pub fn close_tab(&self) -> Result<()> {
        send_request(minreq::delete(format!("{}/window", self.address)), None).map(drop)
    }

    /// Closes the browser.
    pub fn close(&self) -> Result<()> {
        send_request(minreq::delete(&self.address), None).map(drop)
    }

    /// The elements that match the CSS `selector`, in the order of the document.
    pub fn elements(&self, selector: &str) -> Result<Vec<ElementId>> {
        let body = json!({ "using": "css selector", "value": selector });
        let answer = self.post("elements", &body)?;
        let elements = answer.as_array().context("not a list of elements")?;
        let ids = elements.iter().map(|element| element[ELEMENT_KEY].as_str());
        ids.map(|id| Ok(ElementId(id.context("an element without an id")?.to_string()))).collect()
    }

    /// Switches to a frame: later commands apply to its page.
    pub fn enter(&self, frame: &ElementId) -> Result<()> {
        self.post("frame", &json!({ "id": { ELEMENT_KEY: frame.0 } })).map(drop)
    }

    /// Reads `path` of `element`, such as `text` or `attribute/class`.
    pub fn get_of(&self, element: &ElementId, path: &str) -> Result<Value> {
        self.get(&format!("element/{}/{path}", element.0))
    }

    /// Sends the command `path`, such as `click`, to `element`.
    pub fn post_to(&self, element: &ElementId, path: &str, body: &Value) -> Result<Value> {
        self.post(&format!("element/{}/{path}", element.0), body)
    }
}

/// Sends one request, and returns the response's `value` or the driver's error.
fn send_request(request: minreq::Request, body: Option<&Value>) -> Result<Value> {
    let mut request = request.with_timeout(REQUEST_TIMEOUT.as_secs());
    if let Some(body) = body {
        request = request.with_header("Content-Type", "application/json");
        request = request.with_body(body.to_string());
    }
    let response = request.send().context("the driver does not answer")?;
    let text = response.as_str().context("the driver's answer is not text")?;
    let mut answer: Value = serde_json::from_str(text).context("the answer is not JSON")?;
    let value = answer["value"].take();
    let Some(error) = value["error"].as_str() else { return Ok(value) };
    let message = format!("{error}: {}", value["message"].as_str().unwrap_or_default());
    if NAVIGATION_ERRORS.iter().any(|words| message.contains(words)) {
        return Err(DocumentLeft(message).into());
    }
    Err(anyhow!(message))
}
