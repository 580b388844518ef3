//! The notices above the picture, and the warnings that runs cannot be saved or read.

use scenario::{RunLimit, Text};
use sim::Release;

/// A message in the banner above the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notice {
    /// The page crashed, and the last run was restored without its last input.
    RestoredAfterCrash,
    /// The page was reloaded or left, and continues the last run.
    Continued,
    /// Another scenario was opened. The visitor can go back to the run with this number.
    OtherRunSaved(u32),
    /// The tab's last run is a drill, which the lab opens only on request.
    DrillSaved,
    /// A cluster was removed. The run with this number still has it.
    ClusterRemoved(u32),
    /// The page crashed while it opened a run, which was not opened again.
    SkippedAfterCrash,
    /// The clock has stopped, because nothing new has happened for a long time.
    PausedWhileQuiet,
    /// The run cannot go on.
    Limit(RunLimit),
    /// The exercise is suspended, because the first cluster no longer has this release.
    ExerciseNeedsRelease(Release),
    JqMissing,
    /// The user's action waits for the library's download.
    LibraryLoading,
    LibraryMissing,
}

impl Notice {
    /// Whether the visitor's next input closes the notice. A run that it offers to go back to stays
    /// listed in the history sheet.
    pub(crate) fn ends_with_next_input(self) -> bool {
        matches!(
            self,
            Notice::OtherRunSaved(_)
                | Notice::DrillSaved
                | Notice::ClusterRemoved(_)
                | Notice::PausedWhileQuiet
        )
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SavingMsg {
    /// Reports whether the last save in browser storage has worked.
    Stored(bool),
    /// Download all runs as one file, including the unreadable ones.
    Download,
    CloseWarning,
    CloseUnreadable,
    RemoveUnreadable,
}

#[derive(Debug, Default)]
pub struct SavingStatus {
    pub has_failed: bool,
    /// A closed warning returns only after saving has worked in between.
    pub(crate) is_warning_closed: bool,
    /// Why a stored run cannot be read, until the notice is closed.
    pub unreadable: Option<Text>,
}

impl SavingStatus {
    pub(crate) fn is_working(&self) -> bool {
        !self.has_failed
    }

    pub fn shows_warning(&self) -> bool {
        self.has_failed && !self.is_warning_closed
    }
}
