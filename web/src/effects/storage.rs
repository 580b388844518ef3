//! `localStorage` and `sessionStorage`, and the preferences stored in them.

use gloo::events::{EventListener, EventListenerOptions};

use super::screen::root_attribute;
use page_model::runs::storage::StorageArea;

/// The key under which another page of the site (`plan.js`) passes a file to open.
const PASSED_FILE_KEY: &str = "regionscope.open";

/// A storage area, or the part of it whose keys have a prefix.
pub(crate) struct BrowserArea {
    /// `None` where the browser denies it.
    storage: Option<web_sys::Storage>,
    /// In a SCORM package, it names the course, the student and the attempt. Otherwise it is empty.
    prefix: String,
}

impl BrowserArea {
    fn new(storage: Option<web_sys::Storage>) -> BrowserArea {
        BrowserArea { storage, prefix: root_attribute("data-storage-prefix").unwrap_or_default() }
    }

    fn full_key(&self, key: &str) -> String {
        format!("{}{key}", self.prefix)
    }
}

impl StorageArea for BrowserArea {
    fn keys(&self) -> Vec<String> {
        let keys = self.storage.iter().flat_map(|storage| js_sys::Object::keys(storage).to_vec());
        keys.filter_map(|key| Some(key.as_string()?.strip_prefix(&self.prefix)?.to_owned()))
            .collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.storage.as_ref()?.get_item(&self.full_key(key)).ok()?
    }

    fn set(&self, key: &str, value: &str) -> bool {
        self.storage
            .as_ref()
            .is_some_and(|storage| storage.set_item(&self.full_key(key), value).is_ok())
    }

    fn remove(&self, key: &str) {
        if let Some(storage) = &self.storage {
            let _ = storage.remove_item(&self.full_key(key));
        }
    }
}

/// `localStorage`, which all tabs share.
pub(crate) fn local() -> BrowserArea {
    BrowserArea::new(web_sys::window().and_then(|window| window.local_storage().ok()?))
}

/// `sessionStorage`, which ends with the tab.
pub(crate) fn session() -> BrowserArea {
    BrowserArea::new(web_sys::window().and_then(|window| window.session_storage().ok()?))
}

/// The wall-clock time, which orders the runs of different tabs.
pub(crate) fn unix_ms() -> u64 {
    js_sys::Date::now() as u64
}

/// A random number, for the IDs of own lessons.
pub(crate) fn entropy() -> u64 {
    js_sys::Math::random().to_bits() ^ unix_ms()
}

/// Calls back when another tab has changed the storage.
pub(crate) fn on_change(callback: impl Fn() + 'static) -> Option<EventListener> {
    let window = web_sys::window()?;
    Some(EventListener::new(&window, "storage", move |_| callback()))
}

/// Makes the browser ask for confirmation before the page is left, until the result is dropped.
pub(crate) fn ask_before_leaving() -> Option<EventListener> {
    let window = web_sys::window()?;
    let options = EventListenerOptions::enable_prevent_default();
    let ask = |event: &web_sys::Event| event.prevent_default();
    Some(EventListener::new_with_options(&window, "beforeunload", options, ask))
}

/// Removes and returns the scenario file that another page of the site has passed to this tab.
pub(crate) fn take_passed_file() -> Option<String> {
    let file = session().get(PASSED_FILE_KEY)?;
    session().remove(PASSED_FILE_KEY);
    Some(file)
}

/// Stores a preference for later visits, if the browser allows it.
pub(crate) fn save_preference(name: &str, value: &str) {
    local().set(&format!("regionscope.{name}"), value);
}

pub(crate) fn load_preference(name: &str) -> Option<String> {
    local().get(&format!("regionscope.{name}"))
}
