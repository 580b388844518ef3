//! A comparison of all releases as plain data, with its texts in one language.
//!
//! `explore` plays a run in every release and fills these types, and `figure` renders them.

use sim::release::NotFound;
use sim::{Release, ReleaseBehaviors};

/// Whether a release treats a store that PD does not know yet as removed. That fix of the endless
/// lookups was reverted, because it can cause an outage (tikv#19980).
pub fn has_reverted_fix(behaviors: &ReleaseBehaviors) -> bool {
    behaviors.not_found == NotFound::Blacklist
}

/// One question about a run, such as "Does the TiFlash replica return?", with all answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuestionView {
    pub text: String,
    /// The answer for the first release on the screen, in a sentence. It can be empty.
    pub summary: String,
    /// If a fix was reverted, the ID of the incident that shows why.
    pub revert_incident: Option<&'static str>,
    /// A sentence about the harm that all releases have, if there is any.
    pub common_harm: Option<String>,
    /// The release lines, the newest first.
    pub rows: Vec<RowView>,
    /// Every release, grouped by its answer, the good answers first.
    pub releases_by_answer: Vec<(AnswerView, Vec<Release>)>,
    /// The upgrades that change the answer.
    pub changes: Vec<ChangeView>,
    /// Whether the summary advises an upgrade.
    pub advises_upgrade: bool,
}

/// One release line, or several lines that give the same answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowView {
    /// Such as "8.1 and 7.5".
    pub name: String,
    pub bars: Vec<BarView>,
    /// The first fixed release of the line, and the pull requests of the fix, such as `pd#9554`.
    pub fix: Option<(Release, Vec<&'static str>)>,
    /// A release of the last bar that has the fix but should be avoided, and the ID of the incident
    /// that shows why.
    pub avoided: Option<(Release, &'static str)>,
}

/// Consecutive patch releases that give the same answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BarView {
    pub answer: AnswerView,
    /// Such as "8.5.5 to 8.5.8".
    pub span: String,
    /// The newest of the releases. A click on the bar shows it.
    pub newest: Release,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerView {
    pub kind: AnswerKind,
    /// A symbol that precedes the text, so that color is not the only signal.
    pub symbol: &'static str,
    pub text: String,
}

/// Decides the color of an answer. Questions are worded so that Yes is the good answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerKind {
    Yes,
    /// Yes with a drawback, or only with some seeds.
    Mixed,
    No,
    /// The release cannot play the run.
    NotPlayable,
}

/// An upgrade from one release to the next that changes the answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeView {
    /// The two releases.
    pub title: String,
    /// How the run ends differently, as clauses of a sentence.
    pub effects: Vec<String>,
    /// Introduces `behaviors`.
    pub behaviors_heading: &'static str,
    /// The changes of behavior that cause the effects, as clauses of a sentence.
    pub behaviors: Vec<String>,
}
