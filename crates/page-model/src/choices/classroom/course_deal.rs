//! Deals the drills of a course's "Drills on this cluster". The student's progress selects the next
//! one. Finishing it changes the progress, so the address names the drill that a reload opens.

use course::drill::{Dealer, SURVEY_NUMBER};
use course::{Lesson, NextDeal, stable_hash};
use scenario::Scenario;
use scenario::deal;

use super::Classroom;
use crate::messages::Effect;

/// The address's parameter whose value is the student's round, a hyphen, and a [`deal_token`].
const DEAL: &str = "deal";

/// Names a deal in an address, without showing its cause.
fn deal_token(number: u32, cause: &str) -> String {
    format!("{number}-{:08x}", stable_hash(&format!("{number} {cause}")) as u32)
}

impl Classroom {
    /// The dealer for a course's drills, and one to turn to if the first skips them all. `None` for
    /// any other lesson.
    pub(super) fn course_dealers(&self, lesson: &Lesson) -> Option<(Dealer, Option<Dealer>)> {
        let NextDeal { number, causes, .. } = NextDeal::new(lesson, self.students.progress())?;
        if let Some(dealer) = self.drill_in_address(lesson).and_then(Dealer::reopen) {
            return Some((dealer, None));
        }
        let cluster = lesson.drill_cluster()?;
        let fallback = Dealer::new(cluster.clone(), SURVEY_NUMBER, &causes);
        Some((Dealer::new(cluster, number, &causes), Some(fallback)))
    }

    /// The drill of `lesson` that the address names.
    fn drill_in_address(&self, lesson: &Lesson) -> Option<Scenario> {
        let (_round, token) = self.query_parameter(DEAL)?.split_once('-')?;
        let number = token.split_once('-')?.0.parse().ok()?;
        let cause = lesson.causes().iter().find(|cause| deal_token(number, cause) == token)?;
        deal::deal(&lesson.drill_cluster()?, cause, number).ok()
    }

    /// The round in which the open course has dealt the drill of the address.
    pub(super) fn round_in_address(&self) -> Option<usize> {
        let (round, _token) = self.query_parameter(DEAL)?.split_once('-')?;
        round.parse::<u16>().ok().map(usize::from)
    }

    /// Adds a drill that the open course has dealt to the address, unless that names it already.
    pub(super) fn put_course_deal_in_address(&mut self, dealt: &Scenario) -> Option<Effect> {
        let key = self.query_parameter("lesson")?;
        let token = deal_token(dealt.variant, &dealt.id);
        if self.query_parameter(DEAL).is_some_and(|deal| deal.ends_with(&token)) {
            return None;
        }

        let lesson = self.own_course_lessons.iter().find(|lesson| lesson.key() == key)?;
        let NextDeal { round, .. } = NextDeal::new(lesson, self.students.progress())?;
        let href = self.href_with(Some(format!("lesson={key}&{DEAL}={round}-{token}")));
        href.split('#').next()?.clone_into(&mut self.address.query);
        Some(Effect::SetAddress(href))
    }
}
