//! The browser's storage areas, and the preferences in them.

use crate::model::storage::Area;

/// Another page of the site leaves a file to open under this key; `plan.js` does.
const GIVEN: &str = "regionscope.open";

/// A storage area; `None` where the browser denies it.
pub(crate) struct BrowserArea(Option<web_sys::Storage>);

impl Area for BrowserArea {
    fn keys(&self) -> Vec<String> {
        let keys = self.0.iter().flat_map(|storage| js_sys::Object::keys(storage).to_vec());
        keys.filter_map(|key| key.as_string()).collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.0.as_ref()?.get_item(key).ok()?
    }

    fn set(&self, key: &str, value: &str) -> bool {
        self.0.as_ref().is_some_and(|storage| storage.set_item(key, value).is_ok())
    }

    fn remove(&self, key: &str) {
        if let Some(storage) = &self.0 {
            let _ = storage.remove_item(key);
        }
    }
}

/// `localStorage`, which all tabs share.
pub(crate) fn shared() -> BrowserArea {
    BrowserArea(web_sys::window().and_then(|window| window.local_storage().ok()?))
}

/// `sessionStorage`, which ends with the tab.
pub(crate) fn tab() -> BrowserArea {
    BrowserArea(web_sys::window().and_then(|window| window.session_storage().ok()?))
}

/// The wall-clock time, which orders the runs of different tabs.
pub(crate) fn unix_ms() -> u64 {
    js_sys::Date::now() as u64
}

/// Takes the scenario file that another page of the site gave to this tab.
pub(crate) fn given_file() -> Option<String> {
    tab().get(GIVEN).inspect(|_| tab().remove(GIVEN))
}

/// Remembers a preference, and returns whether the browser allowed it.
pub(crate) fn remember(name: &str, value: &str) -> bool {
    shared().set(&format!("regionscope.{name}"), value)
}

/// A remembered preference.
pub(crate) fn remembered(name: &str) -> Option<String> {
    shared().get(&format!("regionscope.{name}"))
}
