//! The paths of the pages that other pages refer to, within the folder of a language.

use scenario::Scenario;

pub(crate) const INCIDENTS: &str = "incidents/index.html";

pub(crate) const PLAN: &str = "plan.html";

/// The path of the page that shows an author's cluster live.
pub fn live_page(scenario: &Scenario) -> String {
    format!("live/{}.html", scenario.id)
}

/// The path of a story's own page, in the folder of a language.
pub(crate) fn story_path(id: &str) -> String {
    format!("incidents/{id}.html")
}

/// The folder of the manual's pages, within that of their language.
pub(crate) const MANUAL_FOLDER: &str = "docs/";
