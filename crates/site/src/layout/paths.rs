//! The paths of the pages that other pages refer to, within the folder of a language.

use figure::page_parts::header::INTRODUCTION_PAGE;
use scenario::Scenario;

pub(crate) const INCIDENTS: &str = "incidents/index.html";

pub(crate) const PLAN: &str = "plan.html";

/// The folder of the pages that show authors' clusters live.
pub(crate) const LIVE_FOLDER: &str = "live/";

/// The path of the page that shows an author's cluster live.
pub fn live_page(scenario: &Scenario) -> String {
    format!("{LIVE_FOLDER}{}.html", scenario.id)
}

/// The path of a story's own page, in the folder of a language.
pub(crate) fn story_path(story: &Scenario) -> String {
    if story.is_introduction() {
        INTRODUCTION_PAGE.to_owned()
    } else {
        format!("incidents/{}.html", story.id)
    }
}

/// The path of a story's page for frames.
pub(crate) fn embed_path(id: &str) -> String {
    format!("embed/{id}.html")
}

/// The path of a story's thumbnail.
pub(crate) fn thumbnail_path(id: &str) -> String {
    format!("pictures/{id}-card.svg")
}

/// The folder of the manual's pages, within that of their language.
pub(crate) const MANUAL_FOLDER: &str = "docs/";
