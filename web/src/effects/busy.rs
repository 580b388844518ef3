//! Tells browser tests when the page is at rest: then no element has the attribute `data-busy`.
//!
//! The app marks `#app` while a movement, a replay, a change of focus or a deferred panel is
//! pending. A running clock alone does not count, or free play would never rest. The scripts mark
//! elements of their own while they load the app or wait for it.

use std::cell::Cell;

use gloo::timers::callback::Timeout;

use super::{crash, element_by_id};

const BUSY_ATTRIBUTE: &str = "data-busy";

thread_local! {
    /// The number of [`BusyGuard`] values that exist.
    static PENDING: Cell<u32> = const { Cell::new(0) };
}

/// Marks the page as busy until it is dropped.
pub(crate) struct BusyGuard(());

impl BusyGuard {
    /// Counts one more pending task, and sets `data-busy` if it is the first.
    pub(crate) fn begin() -> BusyGuard {
        let already_pending = PENDING.replace(PENDING.get() + 1);
        // After a crash, nothing would remove the mark again.
        if already_pending == 0
            && !crash::has_crashed()
            && let Some(app) = element_by_id("app")
        {
            let _ = app.set_attribute(BUSY_ATTRIBUTE, "");
        }
        BusyGuard(())
    }
}

impl Drop for BusyGuard {
    fn drop(&mut self) {
        PENDING.set(PENDING.get() - 1);
        if PENDING.get() == 0 {
            // Yew handles messages after the callback that sent them, and may begin more work then.
            Timeout::new(0, unmark_if_idle).forget();
        }
    }
}

fn unmark_if_idle() {
    if PENDING.get() == 0
        && let Some(app) = element_by_id("app")
    {
        let _ = app.remove_attribute(BUSY_ATTRIBUTE);
    }
}
