//! The state that a tab keeps across a reload, apart from its run: the shown moment and view,
//! whether the clock stands, an open debrief or inspector, the student's place and predictions in a
//! lesson, the console's recent entries, the rest of a clicked action, the acts of the tour that
//! were seen, and the help that was taken in each exercise.
//!
//! `sessionStorage` has it as one line for each fact. A line that cannot be read is skipped.
//!
//! ```text
//! run drill-partition 5 3
//! look at 19000
//! view open cluster
//! paused
//! then start store 5
//! seen tour-replica
//! debrief at 412000 after 3
//! inspector story
//! read before 3
//! predicted 3 1
//! drawer console
//! console done
//! console line stop store 5
//! help drill-partition 5 2 true
//! ```

use std::fmt;

use scenario::{RunInput, SavedScreen};
use sim::Millis;
use view::inspect::Tab;

use super::classroom::debrief::{AttemptEnd, DebriefState};
use super::classroom::lesson::{LessonPlace, LessonState};
use super::console::ConsoleTranscript;
use super::drawer::DrawerTab;
use super::linked_view::LinkedView;
use super::state::State;
use crate::runs::session::Session;
use crate::runs::storage::StorageArea;

const TAB_VIEW_KEY: &str = "regionscope.tab-view.1";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TabView {
    /// Identifies the run that all fields but `seen_acts` and `help` belong to: see
    /// [`run_label`].
    run: String,
    /// The shown moment; `None` for the newest.
    pub cursor: Option<Millis>,
    /// The view, as a link has it. `None` in the course, whose steps choose their own.
    pub(crate) linked: Option<LinkedView>,
    pub(crate) is_paused: bool,
    /// The inputs of a clicked action that were held back until a wait ends.
    pub(crate) waiting: Vec<RunInput>,
    /// The scenario IDs of the tour's acts whose end the visitor has seen.
    pub(crate) seen_acts: Vec<String>,
    pub debrief: Option<AttemptEnd>,
    /// Whether the tab showed a lesson of the course.
    pub is_lesson: bool,
    pub(crate) lesson_place: LessonPlace,
    pub inspector: Option<Tab>,
    /// Whether the drawer was open on the console.
    pub(crate) shows_console: bool,
    pub console: ConsoleTranscript,
    /// A line for each exercise of this tab: see `ExerciseState::serialize_help`.
    help: String,
}

impl TabView {
    pub(crate) fn new(State { runs, choices }: State<'_>, linked: Option<LinkedView>) -> TabView {
        TabView {
            run: run_label(&runs.current),
            cursor: runs.playback.cursor,
            linked,
            is_paused: !runs.playback.clock.is_playing(),
            waiting: choices.action.pending().to_vec(),
            seen_acts: choices.tour.seen_act_ids(),
            debrief: choices.classroom.debrief().map(DebriefState::end),
            is_lesson: choices.classroom.lesson().is_some(),
            lesson_place: choices.classroom.lesson().map(LessonState::place).unwrap_or_default(),
            inspector: choices.panel.chosen_inspector(),
            shows_console: choices.drawer.tab == Some(DrawerTab::Console),
            console: ConsoleTranscript {
                entries: choices.console.entries.clone(),
                lang: choices.lang,
            },
            help: choices.classroom.stored.help.clone(),
        }
    }

    pub fn load(tab_area: &impl StorageArea) -> TabView {
        let mut view = TabView::default();
        for line in tab_area.get(TAB_VIEW_KEY).unwrap_or_default().lines() {
            view.read_line(line);
        }
        view
    }

    pub fn save(&self, tab_area: &impl StorageArea) {
        tab_area.set(TAB_VIEW_KEY, &self.to_string());
    }

    /// Whether the view was saved for the run of `session`.
    pub(crate) fn is_of(&self, session: &Session) -> bool {
        self.run == run_label(session)
    }

    /// The tab's lines of help, followed by `line` unless that is among them.
    pub fn help_with(&self, line: &str) -> String {
        if self.help.lines().any(|own| own == line) {
            return self.help.clone();
        }
        format!("{}{line}", self.help)
    }

    fn read_line(&mut self, line: &str) -> Option<()> {
        let words: Vec<&str> = line.split(' ').collect();
        match words[..] {
            ["run", ..] => self.run = words[1..].join(" "),
            ["look", "at", ms] => self.cursor = Some(Millis(ms.parse().ok()?)),
            ["view", ..] => self.linked.get_or_insert_default().read_line(&words[1..].join(" "))?,
            ["paused"] => self.is_paused = true,
            ["then", ..] => self.waiting.push(SavedScreen::parse_waiting(&words[1..].join(" "))?),
            ["seen", id] => self.seen_acts.push(id.to_owned()),
            ["debrief", "at", ms, "after", inputs] => {
                let at = Millis(ms.parse().ok()?);
                self.debrief = Some(AttemptEnd { at, input_count: inputs.parse().ok()? });
            }
            ["lesson"] => self.is_lesson = true,
            ["read", "before", step] => self.lesson_place.first_unread = Some(step.parse().ok()?),
            ["predicted", step, choice] => {
                self.lesson_place.predictions.push((step.parse().ok()?, choice.parse().ok()?));
            }
            ["inspector", tag] => {
                self.inspector = Tab::ALL.iter().copied().find(|tab| tab.tag() == tag)
            }
            ["drawer", "console"] => self.shows_console = true,
            ["console", ..] => self.console.read_line(&words[1..].join(" ")),
            ["help", ..] => self.help += &(words[1..].join(" ") + "\n"),
            _ => return None,
        }
        Some(())
    }
}

impl fmt::Display for TabView {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "run {}", self.run)?;
        if let Some(Millis(ms)) = self.cursor {
            writeln!(f, "look at {ms}")?;
        }
        for line in self.linked.map(LinkedView::to_lines).unwrap_or_default() {
            writeln!(f, "view {line}")?;
        }
        if self.is_paused {
            writeln!(f, "paused")?;
        }
        for input in &self.waiting {
            writeln!(f, "then {}", SavedScreen::format_waiting(input))?;
        }
        for id in &self.seen_acts {
            writeln!(f, "seen {id}")?;
        }
        if let Some(AttemptEnd { at: Millis(ms), input_count }) = self.debrief {
            writeln!(f, "debrief at {ms} after {input_count}")?;
        }
        if self.is_lesson {
            writeln!(f, "lesson")?;
        }
        if let Some(step) = self.lesson_place.first_unread {
            writeln!(f, "read before {step}")?;
        }
        for (step, choice) in &self.lesson_place.predictions {
            writeln!(f, "predicted {step} {choice}")?;
        }

        if let Some(tab) = self.inspector {
            writeln!(f, "inspector {}", tab.tag())?;
        }
        if self.shows_console {
            writeln!(f, "drawer console")?;
        }
        for line in self.console.to_lines() {
            writeln!(f, "console {line}")?;
        }
        self.help.lines().try_for_each(|line| writeln!(f, "help {line}"))
    }
}

/// The scenario, its variant, and the number of the run's inputs.
fn run_label(session: &Session) -> String {
    let scenario = &session.scenario;
    // The queries after a debrief are not stored, so the reloaded run lacks them.
    let input_count = session.judged.as_ref().unwrap_or(&session.record()).inputs.len();
    format!("{} {} {input_count}", scenario.id, scenario.variant)
}
