//! "Submit all answers" on the course's overview: judges the student's stored attempts, and offers
//! the links of the best ones as one text or file.

use course::Progress;
use course::class::{AnswerBundle, BestAttempts};
use course::drill::FINAL_DRILLS;
use scenario::SavedRun;

use super::Classroom;
use crate::choices::exercise::name_for_file;
use crate::messages::{Effect, Update};
use crate::runs::journal;
use crate::runs::session::is_begun;

/// The ID of the panel that shows the answers.
pub const HAND_IN_ALL_ID: &str = "hand-in-all";

#[derive(Clone, Debug, PartialEq)]
pub enum HandInAllMsg {
    Start,
    /// The journal of all runs in browser storage.
    RunsRead(String),
    JudgeSlice,
    Download,
}

pub(super) struct HandInAll {
    /// The student and the results for which the answers were collected.
    progress: Progress,
    stage: HandInStage,
}

pub enum HandInStage {
    /// The student is anonymous, and a trainer could not tell whose answers these are.
    NeedsName,
    Judging(Box<BestAttempts>),
    Ready(AnswerBundle),
}

impl Classroom {
    /// `None` before "Submit all answers" is selected, and once the student or the progress has
    /// changed.
    pub fn hand_in_stage(&self) -> Option<&HandInStage> {
        let HandInAll { progress, stage } = self.hand_in_all.as_ref()?;
        if progress == self.students.progress() { Some(stage) } else { None }
    }

    /// The links lead to `lab_address`. `copied` is the result of the last copy to the clipboard.
    pub(crate) fn handle_hand_in_all(
        &mut self,
        msg: HandInAllMsg,
        lab_address: &str,
        copied: &mut Option<bool>,
    ) -> Update {
        let effects = match msg {
            // The page's own runs lack those that another tab or a later page has stored.
            HandInAllMsg::Start => vec![Effect::ReadRunsToHandIn],
            HandInAllMsg::RunsRead(journal) => {
                *copied = None;
                let stage = if self.students.name().is_empty() {
                    HandInStage::NeedsName
                } else {
                    HandInStage::Judging(Box::new(self.queue_attempts(&journal)))
                };
                let progress = self.students.progress().clone();
                self.hand_in_all = Some(HandInAll { progress, stage });
                vec![
                    Effect::Focus(HAND_IN_ALL_ID.into()),
                    Effect::SendNextTurn(HandInAllMsg::JudgeSlice.into()),
                ]
            }
            HandInAllMsg::JudgeSlice => return self.judge_attempts_slice(),
            HandInAllMsg::Download => {
                let Some(HandInStage::Ready(bundle)) = self.hand_in_stage() else {
                    return Update::nothing();
                };
                let student = self.students.name();
                vec![Effect::Download {
                    name: format!("regionscope-answers-{}.txt", name_for_file(student)),
                    kind: "text/plain",
                    text: bundle.to_text(student, lab_address),
                }]
            }
        };
        Update { redraw: true, effects }
    }

    /// Queues the student's runs in a journal, as attempts at the exercises of the open course.
    fn queue_attempts(&self, journal: &str) -> BestAttempts {
        let (mut stored, _unreadable) = journal::read(journal);
        // A journal begins with the run that was shown last, and continues with the oldest.
        if !stored.is_empty() {
            stored.rotate_left(1);
        }
        let runs = stored
            .iter()
            .filter(|run| self.is_own_attempt(run) && is_begun(&run.scenario, &run.record))
            .map(|run| SavedRun {
                scenario: (*run.scenario).clone(),
                record: run.record.clone(),
                viewed_at: None,
            })
            .collect();

        let progress = self.students.progress();
        if self.is_own_course {
            BestAttempts::new(self.own_course_lessons.clone(), &[], progress, runs)
        } else {
            let mut drills = FINAL_DRILLS.to_vec();
            drills.extend(progress.drills().map(|(key, _)| key));
            BestAttempts::new(self.built_in_lessons(), &drills, progress, runs)
        }
    }

    /// Each slice has its own turn of the event loop, so that the page stays usable.
    fn judge_attempts_slice(&mut self) -> Update {
        let Some(HandInAll { stage, progress }) = &mut self.hand_in_all else {
            return Update::nothing();
        };
        // The answers are those of another student, or of results that have changed since.
        if progress != self.students.progress() {
            return Update::nothing();
        }
        let HandInStage::Judging(attempts) = stage else { return Update::nothing() };
        let old_waiting_count = attempts.table().waiting_count();
        attempts.work_slice();

        if let Some(bundle) = attempts.to_bundle(|key| self.students.hints_taken(key)) {
            self.students.update_progress(|stored| stored.merge(bundle.new_results.clone()));
            progress.clone_from(self.students.progress());
            *stage = HandInStage::Ready(bundle);
            return Update { redraw: true, effects: vec![Effect::SyncProgress] };
        }
        Update {
            redraw: attempts.table().waiting_count() < old_waiting_count,
            effects: vec![Effect::SendNextTurn(HandInAllMsg::JudgeSlice.into())],
        }
    }
}
