//! The checklist that a student of the course goes through before each unsafe recovery.

use scenario::Request;
use sim::{Command, PdCommand};

/// The ID of the element that gets the focus when the checklist holds a command back.
pub(crate) const CHECKLIST_ID: &str = "checklist";

/// The text keys of the items: mounts, backups, and who must agree.
pub(crate) const ITEM_KEYS: [&str; 3] =
    ["checklist-mounts", "checklist-backups", "checklist-consent"];

/// The student's ticks. A step and the task each begin with none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Checklist {
    pub(crate) ticked: [bool; ITEM_KEYS.len()],
    /// Whether it has held back a command that has not run since. A task shows the checklist only
    /// while this is true, because it would otherwise suggest running an unsafe recovery.
    pub(crate) has_held_back: bool,
}

impl Checklist {
    /// Whether the request is an unsafe recovery, and an item is not ticked yet.
    pub(crate) fn holds_back(&self, request: &Request) -> bool {
        is_unsafe_recovery(request) && self.ticked.contains(&false)
    }
}

pub(crate) fn is_unsafe_recovery(request: &Request) -> bool {
    matches!(request, Request::Command(Command::Pd(PdCommand::RemoveFailedStores { .. })))
}
