//! The *debrief*, which ends a drill, or a lesson's task that has the line `debrief`. It judges the
//! attempt, rates each command, and replays the run in the picture.

use course::Debrief;
use course::drill::DrillReview;
use scenario::{RunRecord, Scenario};
use sim::Millis;

use super::{Classroom, CoursePage};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DebriefMsg {
    /// End the attempt, and show its debrief.
    Open,
    /// Do a slice of the review of the commands.
    Review,
    /// Play the run in the picture, from just before this moment.
    Replay(Millis),
}

/// An open debrief.
pub struct DebriefState {
    pub result: Debrief,
    pub review: DrillReview,
    /// The run as the student has ended it, which is the answer. The clock may run on after it.
    pub judged: RunRecord,
}

/// The point at which the student has ended an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AttemptEnd {
    pub at: Millis,
    /// The number of the run's inputs by then.
    pub(crate) input_count: usize,
}

impl DebriefState {
    /// Judges an answer as a trainer will: once its commands have had time to take effect. `None`
    /// if its exercise has not begun.
    pub(crate) fn from_answer(scenario: &Scenario, answer: RunRecord) -> Option<DebriefState> {
        let run = course::settled_run(scenario.clone(), &answer)?;
        Some(DebriefState {
            result: Debrief::from_run(&run)?,
            review: DrillReview::new(&run),
            judged: answer,
        })
    }

    pub fn end(&self) -> AttemptEnd {
        AttemptEnd { at: self.judged.until, input_count: self.judged.inputs.len() }
    }
}

impl Classroom {
    /// The open debrief of the drill or lesson.
    pub fn debrief(&self) -> Option<&DebriefState> {
        match &self.page {
            Some(CoursePage::Drill(drill)) => drill.debrief.as_deref(),
            Some(CoursePage::Lesson(lesson)) => lesson.debrief.as_deref(),
            _ => None,
        }
    }

    /// The place in which the open drill or lesson keeps its debrief. `None` on any other page.
    pub(crate) fn debrief_slot(&mut self) -> Option<&mut Option<Box<DebriefState>>> {
        match &mut self.page {
            Some(CoursePage::Drill(drill)) => Some(&mut drill.debrief),
            Some(CoursePage::Lesson(lesson)) => Some(&mut lesson.debrief),
            _ => None,
        }
    }
}
