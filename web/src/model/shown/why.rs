//! The answer to *Why?*. The focus chooses the question. While *Why?* is open,
//! [`Model::refresh_why`] keeps the answer true of the focus's clusters and moment.

use std::rc::Rc;

use sim::health::HealthScope;
use sim::{Event, EventId, Millis, RegionId};
use view::guide::Mechanism;
use view::why::{CausePath, Question, WhySummary, broken_scope};
use view::words::narration::TableNames;

use super::focus::WhyTopic;
use super::guide::NarratorWhy;
use super::panel::WhyQuestion;
use super::side_texts::{LogEntry, connection_log};
use crate::model::Model;
use crate::model::choices::screen::LayoutMode;
use crate::model::runs::advice::SuggestedFix;
use crate::model::runs::landmark::ClusterEvent;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct WhyAnswer {
    pub(crate) asked: WhyQuestion,
    /// The clusters of the focus that have this answer.
    pub(crate) clusters: Vec<usize>,
    /// The same question for each cluster of the focus that has another answer.
    pub(crate) other_questions: Vec<WhyQuestion>,
    /// A Region that the question is about, if the picture shows another one.
    pub(crate) subject_link: Option<RegionId>,
    /// The narrator's headline and the mechanism behind it, if the question is about that headline.
    pub(crate) narrated: Option<(String, Mechanism)>,
    /// The state and its cause; `None` if no event answers the question.
    pub(crate) summary: Option<WhySummary>,
    /// The chain of events that led to it.
    pub(crate) path: Option<CausePath>,
    pub(crate) fix: Option<SuggestedFix>,
    /// The log lines about the address, if the question is about an address cache.
    pub(crate) log: Option<Vec<LogEntry>>,
    /// The fault for which `fix` was searched.
    fault: Option<AdvisedFault>,
}

/// The cache key of the advice. A search for advice is slow, so it starts again only if this
/// changes, and not whenever time passes.
#[derive(Clone, Debug, PartialEq, Eq)]
struct AdvisedFault {
    asked: WhyQuestion,
    scope: HealthScope,
    action_count: usize,
    cursor: Option<Millis>,
}

impl Model {
    /// Takes up the question of a *Why?* button, and moves the focus to its subject.
    pub(crate) fn ask_why(&mut self, asked: WhyQuestion) {
        if asked.cluster >= self.frame.clusters.len() {
            return;
        }
        self.viewing.why_topic = WhyTopic::Asked(asked);
        if let Some(subject) = asked.question.subject(self.events_so_far(asked.cluster)) {
            self.bring_into_focus(subject);
        }
    }

    /// Lets the lab's tab explain the headline again. Elsewhere, this closes the card, which would
    /// cover the picture.
    pub(crate) fn forget_question(&mut self) {
        self.viewing.why_topic = WhyTopic::Headline;
        if self.mode != LayoutMode::Lab {
            self.side_panel.close_why();
        }
    }

    /// A cluster's events up to the moment of the focus.
    pub(crate) fn events_so_far(&self, cluster: usize) -> &[Event] {
        &self.runs.on_screen().events(cluster)[..self.cluster_view(cluster).event_count]
    }

    /// A Region that a question is about, if the scene includes none of them.
    pub(crate) fn link_to_subject(&self, asked: WhyQuestion) -> Option<RegionId> {
        let subject = asked.question.subject(self.events_so_far(asked.cluster))?;
        self.focus.scene.link_to(subject, self.cluster_view(asked.cluster))
    }

    /// The chain of causes from `event`, which answers the question, and its summary.
    pub(crate) fn trace_causes(
        &self,
        asked: WhyQuestion,
        event: EventId,
    ) -> (CausePath, WhySummary) {
        let view = self.cluster_view(asked.cluster);
        let events = self.events_so_far(asked.cluster);
        let names = TableNames::from_view(view);
        let behaviors = self.runs.on_screen().behaviors()[asked.cluster].behaviors;
        let path = CausePath::new(events, event, &behaviors, &names, self.lang);
        let summary = WhySummary::new(asked.question, &path, events, view, self.lang);
        (path, summary)
    }

    /// Answers the focus's question, and starts the search for advice if the fault is a new one.
    pub(crate) fn refresh_why(&mut self) {
        let old_answer = self.side_panel.why_answer.take();
        let Some(question) = self.focus_question() else { return };
        let mut answer = self.build_why_answer(question);

        if let Some(old_answer) =
            old_answer.filter(|old| old.fault == answer.fault && old.clusters == answer.clusters)
        {
            answer.fix.clone_from(&old_answer.fix);
        } else if answer.fault.is_some() {
            let run = self.past_replay.ready_run().unwrap_or(self.runs.on_screen().run());
            answer.fix = self.advice.start_for_question(answer.asked, &answer.clusters, run);
        }
        self.side_panel.why_answer = Some(Rc::new(answer));
    }

    /// The answer without its advice.
    fn build_why_answer(&self, NarratorWhy { asked, mechanism }: NarratorWhy) -> WhyAnswer {
        let (path, summary) = self.find_causes(asked).unzip();

        let mut clusters = Vec::new();
        let mut other_questions = Vec::new();
        for cluster in self.focus.clusters.clone() {
            if cluster == asked.cluster {
                clusters.push(cluster);
            } else if let Some(other) = self.same_question_in(cluster, asked) {
                let (_, other_summary) = self.find_causes(other).unzip();
                // The narrator's headline can be about one cluster, although the causes are alike.
                let is_headline_shared =
                    mechanism.is_none() || self.is_headline_shared(asked.cluster, cluster);
                if other_summary == summary && is_headline_shared {
                    clusters.push(cluster);
                } else {
                    other_questions.push(other);
                }
            }
        }

        WhyAnswer {
            asked,
            clusters,
            other_questions,
            subject_link: self.link_to_subject(asked),
            narrated: mechanism.map(|mechanism| (self.guide.why_heading.clone(), mechanism)),
            summary,
            path,
            fix: None,
            log: self.lookup_log(asked),
            fault: self.fault_to_advise_on(asked),
        }
    }

    fn find_causes(&self, asked: WhyQuestion) -> Option<(CausePath, WhySummary)> {
        let event = asked.question.answer(self.events_so_far(asked.cluster))?;
        Some(self.trace_causes(asked, event))
    }

    /// `None` if the question is about an event that `cluster` has not had.
    fn same_question_in(&self, cluster: usize, asked: WhyQuestion) -> Option<WhyQuestion> {
        let mut question = asked.question;
        if let Question::Event(_) = question {
            let id = question.answer(self.events_so_far(asked.cluster))?;
            let event = ClusterEvent { cluster: asked.cluster, id };
            question = Question::Event(event.counterpart_in(cluster, self.runs.on_screen())?);
        }
        Some(WhyQuestion { cluster, question })
    }

    /// The store's log lines about an address, if the question is about its lookup.
    fn lookup_log(&self, asked: WhyQuestion) -> Option<Vec<LogEntry>> {
        let Question::Resolve(from, to) = asked.question else { return None };
        let event_count = self.cluster_view(asked.cluster).event_count;
        Some(connection_log(
            self.runs.on_screen(),
            asked.cluster,
            event_count,
            (from, to),
            self.lang,
        ))
    }

    /// The fault behind a question. `None` while a replay, a step or a recovery is changing the
    /// cluster, because the advice would be out of date before it is found.
    fn fault_to_advise_on(&self, asked: WhyQuestion) -> Option<AdvisedFault> {
        let is_driven =
            self.playback.clock.is_playing() && (self.focus.is_past || !self.run().is_idle());
        if is_driven || self.is_replaying() || self.cluster_view(asked.cluster).is_recovering() {
            return None;
        }
        let cluster = &self.run_at(self.frame.at)?.clusters()[asked.cluster].cluster;
        Some(AdvisedFault {
            asked,
            scope: broken_scope(asked.question, cluster)?,
            action_count: self.guide.history.actions.len(),
            cursor: self.playback.cursor,
        })
    }
}
