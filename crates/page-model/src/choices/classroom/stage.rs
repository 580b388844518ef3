//! The student's place in the open lesson, and what follows from it.

use scenario::story::InputMode;
use view::guide::click_target_for;
use view::picture::ClickTarget;

use super::lesson::LessonStage;
use crate::choices::state::State;

impl State<'_> {
    /// The student's place in the open lesson. `None` outside a lesson.
    pub fn lesson_stage(self) -> Option<LessonStage> {
        Some(self.choices.classroom.lesson()?.stage_in(&self.runs.current))
    }

    /// Whether the lesson keeps the clock from running.
    pub fn is_between_lesson_steps(self) -> bool {
        matches!(
            self.lesson_stage(),
            Some(LessonStage::Before(_) | LessonStage::After(_) | LessonStage::End)
        )
    }

    /// Whether a step of a lesson is playing.
    pub fn is_lesson_step_playing(self) -> bool {
        matches!(self.lesson_stage(), Some(LessonStage::Playing(_)))
    }

    /// The part of the picture that plays the current step, while the step waits for that click.
    pub(crate) fn lesson_click_target(self) -> Option<ClickTarget> {
        let Some(LessonStage::Before(index)) = self.lesson_stage() else { return None };
        let lesson = self.choices.classroom.lesson()?;
        let scenario = self.runs.run().scenario();
        let request = scenario.steps[index].student_request()?;
        let is_due =
            lesson.is_predicted(&scenario.steps, index) && !lesson.holds_back(Some(request));
        if !is_due || scenario.input_mode != InputMode::Clicks {
            return None;
        }
        click_target_for(request, self.runs.cluster_view(0))
    }

    /// Whether the student is working on a lesson's task or on a drill.
    pub fn is_in_task(self) -> bool {
        self.activity().is_course() && self.is_in_exercise()
    }

    /// Whether the student has solved the open lesson's task, in this attempt or an earlier one.
    pub fn was_task_solved(self) -> bool {
        let Some(lesson) = self.choices.classroom.lesson() else { return false };
        lesson.was_solved || self.choices.classroom.recorded_status().is_solved()
    }
}
