//! Chooses the question that *Why?* answers about the focus.

use view::why::Question;

use crate::model::Model;
use crate::model::choices::activity::Activity;
use crate::model::shown::guide::NarratorWhy;
use crate::model::shown::panel::WhyQuestion;

/// The thing that the visitor has last shown interest in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum WhyTopic {
    #[default]
    Headline,
    Selection,
    /// The question of a particular *Why?* button.
    Asked(WhyQuestion),
}

impl Model {
    /// The question about the focus. Only the narrator's own question comes with a mechanism.
    pub(crate) fn focus_question(&self) -> Option<NarratorWhy> {
        let asked = match self.viewing.why_topic {
            // The visitor has gone back to before the thing that was asked about.
            WhyTopic::Asked(asked)
                if self.focus.is_past
                    && asked.question.answer(self.events_so_far(asked.cluster)).is_none() =>
            {
                None
            }
            WhyTopic::Asked(asked) => Some(asked),
            WhyTopic::Selection => self.subject_question().or_else(|| self.landmark_question()),
            WhyTopic::Headline => self.landmark_question(),
        };
        asked.map(|asked| NarratorWhy { asked, mechanism: None }).or(self.guide.why)
    }

    fn subject_question(&self) -> Option<WhyQuestion> {
        self.if_answerable(Question::about(self.focus.subject?, self.focused_view()))
    }

    fn landmark_question(&self) -> Option<WhyQuestion> {
        if let Some(event) = self.visited_event() {
            return Some(WhyQuestion {
                cluster: event.cluster,
                question: Question::Event(event.id),
            });
        }
        if self.focus.headline_step().is_none() || !matches!(self.activity(), Activity::Free) {
            return None;
        }
        self.if_answerable(Question::about_scene(&self.focus.scene, self.focused_view())?)
    }

    /// The question for the first cluster of the focus, if an event has answered it by now.
    fn if_answerable(&self, question: Question) -> Option<WhyQuestion> {
        let cluster = self.focus.clusters.start;
        question.answer(self.events_so_far(cluster))?;
        Some(WhyQuestion { cluster, question })
    }
}
