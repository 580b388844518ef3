//! Adds "Drills on this cluster" to a trainer's course. Every drill is tried on the cluster first,
//! in slices, and the course gets the causes that work there.

use course::Handout;
use course::drill::CauseSurvey;
use scenario::deal::DrillCluster;
use scenario::{OpenedRun, Text};
use text::text;

use super::{TrainerMsg, TrainerPage};
use crate::choices::classroom::own_lessons::OwnLessons;
use crate::choices::file::FileText;
use crate::messages::{Effect, Update};

/// The drills that the trainer has last added to a course, or is adding.
#[derive(Default)]
pub(super) struct AddedDrills {
    /// The ID of the own course that they are for. `None` for a new course, which is made only
    /// after the trials: until then, the address keeps the cluster for a reload.
    course_id: Option<String>,
    /// Their trials, or why the trainer's link or file has no cluster to try them on.
    survey: Option<Result<CauseSurvey, Text>>,
    /// Whether a [`TrainerMsg::SurveySlice`] is on its way. Each sends the next, so there must be
    /// only one.
    is_scheduled: bool,
}

impl AddedDrills {
    fn are_for_chosen_course(&self, own_lessons: &OwnLessons) -> bool {
        self.course_id.is_none() || self.course_id == own_lessons.open_id
    }
}

impl TrainerPage {
    /// The trials of the drills for the chosen course, or why there are none.
    pub fn survey(&self, own_lessons: &OwnLessons) -> Option<&Result<CauseSurvey, Text>> {
        if !self.drills.are_for_chosen_course(own_lessons) {
            return None;
        }
        self.drills.survey.as_ref()
    }

    /// Begins to add drills on the cluster in a link or file to the chosen course.
    pub(super) fn add_drills(&mut self, text: FileText, own_lessons: &OwnLessons) {
        self.drills.course_id.clone_from(&own_lessons.open_id);
        self.drills.survey = Some(read_cluster(text).map(CauseSurvey::new));
    }

    /// Begins to add drills on `cluster` to the chosen own course, or else to a new one.
    pub(super) fn add_drills_on(&mut self, cluster: DrillCluster, own_lessons: &OwnLessons) {
        let is_course =
            self.own.as_ref().is_some_and(|own| matches!(own.handout, Handout::Course(_)));
        self.drills.course_id = if is_course { own_lessons.open_id.clone() } else { None };
        self.drills.survey = Some(Ok(CauseSurvey::new(cluster)));
    }

    /// If drills wait for their trial, adds the effect that does the next slice of it.
    pub(super) fn schedule_survey(&mut self, own_lessons: &OwnLessons, effects: &mut Vec<Effect>) {
        let is_waiting = matches!(self.survey(own_lessons), Some(Ok(survey)) if !survey.is_done());
        if is_waiting && !self.drills.is_scheduled {
            self.drills.is_scheduled = true;
            effects.push(Effect::SendNextTurn(TrainerMsg::SurveySlice.into()));
        }
    }

    /// Does a slice of the trials. After the last, adds the drills to their course. The trials rest
    /// while something else is chosen.
    pub(super) fn survey_slice(&mut self, own_lessons: &mut OwnLessons) -> Update {
        self.drills.is_scheduled = false;
        let is_resting = !self.drills.are_for_chosen_course(own_lessons);
        let Some(Ok(survey)) = &mut self.drills.survey else { return Update::nothing() };
        if is_resting || survey.is_done() {
            return Update::nothing();
        }

        let old_count = survey.tried_count();
        survey.work_slice();
        let mut update = Update { redraw: survey.tried_count() > old_count, effects: Vec::new() };
        if survey.is_done()
            && let Some(lesson) = survey.to_lesson()
        {
            if self.drills.course_id.is_none() {
                self.new_course(own_lessons);
                self.drills.course_id.clone_from(&own_lessons.open_id);
            }
            self.edit_course(own_lessons, |course| course.add(lesson));
            update.effects = vec![Effect::SyncOwnLessons, Effect::PersistClass];
        }
        self.schedule_survey(own_lessons, &mut update.effects);
        update
    }
}

/// The cluster with which a run or a scenario begins.
fn read_cluster(text: FileText) -> Result<DrillCluster, Text> {
    let text = text?;
    let no_cluster = || Text::from_fn(|lang| text!(lang, "trainer-drills-no-cluster"));
    let opened = match OpenedRun::from_address(&text) {
        // The reason for a link that is cut off helps. That for a topology's first line would not.
        Some(from_link) => from_link?,
        None => OpenedRun::from_file("", &text).map_err(|_| no_cluster())?,
    };
    opened.saved.drill_cluster().ok_or_else(no_cluster)
}
