//! An element of the page in a browser.

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::browser::Browser;
use crate::webdriver::ElementId;

/// The first element that matches a CSS selector. It is looked up at each use, because the page may
/// have drawn it anew, and it is read by the script that finds it, so that it cannot go stale.
pub struct Element<'a> {
    pub(crate) browser: &'a Browser,
    pub(crate) selector: String,
}

impl Element<'_> {
    /// Scrolls it into view and clicks its middle. Errors if another element covers it.
    pub fn click(&self) -> Result<()> {
        self.act("click", &json!({}))
    }

    /// Focuses it and types `keys`; see [`crate::keys`].
    pub fn send_keys(&self, keys: &str) -> Result<()> {
        self.act("value", &json!({ "text": keys }))
    }

    /// Empties a field.
    pub fn clear(&self) -> Result<()> {
        self.act("clear", &json!({}))
    }

    /// Its text as a reader sees it: empty if it is hidden.
    pub fn text(&self) -> Result<String> {
        let text = "it.checkVisibility({ visibilityProperty: true }) ? it.innerText.trim() : ''";
        Ok(serde_json::from_value(self.read(text, "")?)?)
    }

    pub fn attribute(&self, name: &str) -> Result<Option<String>> {
        Ok(serde_json::from_value(self.read("it.getAttribute(name)", name)?)?)
    }

    /// The value of a DOM property, such as `value` or `checked`.
    pub fn property(&self, name: &str) -> Result<Value> {
        self.read("it[name] ?? null", name)
    }

    /// Its WebDriver ID, as soon as the element exists.
    pub(crate) fn id(&self) -> Result<ElementId> {
        let mut id = None;
        self.browser.wait_until(format!("an element {}", self.selector), || {
            id = self.browser.session().elements(&self.selector)?.into_iter().next();
            Ok(id.is_some())
        })?;
        Ok(id.expect("it was waited for"))
    }

    fn act(&self, command: &str, body: &Value) -> Result<()> {
        let session = self.browser.session();
        let result = self.browser.act(|| session.post_to(&self.id()?, command, body).map(drop));
        result.with_context(|| format!("{command} on {}", self.selector))
    }

    /// Evaluates a JavaScript expression, in which `it` is the element and `name` the argument, as
    /// soon as the element exists.
    fn read(&self, expression: &str, name: &str) -> Result<Value> {
        let script = format!(
            "const it = document.querySelector(arguments[0]), name = arguments[1];
            return it && [{expression}];"
        );
        let mut wrapped_value = Value::Null;
        self.browser.wait_until(format!("an element {}", self.selector), || {
            wrapped_value = self.browser.execute(&script, &[json!(self.selector), json!(name)])?;
            Ok(wrapped_value.is_array())
        })?;
        Ok(wrapped_value[0].take())
    }
}
