//! The headline and the sentence for a visited event or outage, and for the place at which the
//! clusters diverge.

use figure::story::staging::ShownPanels;
use sim::EventKind;
use text::text;
use view::EntityRef;
use view::control::actions::entity_name;
use view::judgement::RecoveryBug;
use view::scene::dead_learner_stores;
use view::state::entity::event_subject;
use view::why::{Question, past_event_clause};
use view::words::clock::format_minutes;
use view::words::cost;
use view::words::names::zone_or_store_names;
use view::words::narration::TableNames;

use super::Narrator;
use crate::runs::advice::WhyQuestion;
use crate::runs::comparison::{DivergenceCause, SeparateCommand};
use crate::runs::landmark::{ClusterEvent, Landmark, OutageId};
use crate::shown::events::{trace_causes, with_refusals};

pub(crate) struct LandmarkWords {
    pub headline: String,
    /// `None` leaves the sentence to the narrator.
    pub sentence: Option<String>,
}

impl Narrator<'_> {
    /// The words of the focus's landmark, unless that is a step.
    pub(super) fn visited_words(&self) -> Option<LandmarkWords> {
        match self.focus.landmark? {
            Landmark::Step(_) => None,
            Landmark::Event(event) => Some(self.event_words(event)),
            Landmark::Outage(outage) => self.outage_words(outage),
            Landmark::Divergence(DivergenceCause::Command) => self.separate_command_words(),
            Landmark::Divergence(DivergenceCause::Release { event, other, instead }) => {
                let words = self.dead_learner_words(event.cluster, other);
                let words =
                    words.unwrap_or_else(|| self.diverging_event_words(event, other, instead));
                Some(self.with_both_times(words, event))
            }
        }
    }

    /// Says what an outage has cost.
    fn outage_words(&self, id: OutageId) -> Option<LandmarkWords> {
        let lang = self.state.choices.lang;
        let (outage, now) = id.in_session(self.state.runs.on_screen())?;
        let mut text = text!(lang, "headline", clause = cost::clause(outage, now, lang));
        if self.focus.sides == ShownPanels::All && self.focus.clusters.len() > 1 {
            let release = self.state.cluster_name(id.cluster);
            text = text!(lang, "cost-in-release", release, text);
        }
        let sentence = text!(lang, "cost-simulated", details = cost::details(outage, lang));
        Some(LandmarkWords { headline: text, sentence: Some(sentence) })
    }

    /// Names both times if the picture shows a later one than that of the `diverging` event.
    fn with_both_times(&self, mut words: LandmarkWords, diverging: ClusterEvent) -> LandmarkWords {
        let began = format_minutes(diverging.in_run(self.state.runs.on_screen().run()).at.0);
        let shown = format_minutes(self.focus.moment.0);
        if began != shown
            && let Some(sentence) = &mut words.sentence
        {
            sentence.push(' ');
            sentence.push_str(&text!(self.state.choices.lang, "diverge-shown-later", began, shown));
        }
        words
    }

    /// Says what happened, in which clusters, and what began it.
    fn event_words(&self, visited: ClusterEvent) -> LandmarkWords {
        let lang = self.state.choices.lang;
        let session = self.state.runs.on_screen();
        let event = visited.in_run(session.run());
        let names = TableNames::from_view(self.state.runs.cluster_view(visited.cluster));
        let clause =
            with_refusals(past_event_clause(event, &names, lang), event, session.run(), lang);
        let headline = text!(lang, "headline", clause);
        if event.causes.is_empty() {
            return LandmarkWords { headline, sentence: None };
        }

        let asked = WhyQuestion { cluster: visited.cluster, question: Question::Event(visited.id) };
        let (_, summary) = trace_causes(self.state, asked, visited.id);
        let cause = summary.root_cause;
        let happened_in: Vec<String> = self
            .focus
            .clusters
            .clone()
            .filter(|cluster| visited.counterpart_in(*cluster, session).is_some())
            .map(|cluster| self.state.cluster_name(cluster))
            .collect();
        let sentence = if happened_in.len() < self.focus.clusters.len() {
            text!(lang, "focus-event-only", clusters = lang.list(&happened_in), cause)
        } else if summary.is_caused_by_bug && happened_in.len() > 1 {
            text!(lang, "focus-cause-in", release = self.state.cluster_name(visited.cluster), cause)
        } else {
            cause
        };
        LandmarkWords { headline, sentence: Some(sentence) }
    }

    fn separate_command_words(&self) -> Option<LandmarkWords> {
        let lang = self.state.choices.lang;
        let session = self.state.runs.on_screen();
        let SeparateCommand { cluster, request, .. } = session.comparison().separate_command()?;
        let issued = &session.run().issued()[request];
        let release = self.state.cluster_name(cluster);
        let sentence = text!(lang, "diverge-commands-sentence", release, command = issued.request);
        Some(LandmarkWords { headline: text!(lang, "diverge-commands"), sentence: Some(sentence) })
    }

    /// Names the dead learners that the Region of the focus has in `cluster`, but not in `other`.
    fn dead_learner_words(&self, cluster: usize, other: usize) -> Option<LandmarkWords> {
        let lang = self.state.choices.lang;
        let region = self.focus.scene.region().or(self.focus.subject?.region())?;
        let view = self.state.runs.cluster_view(cluster);
        let in_other = dead_learner_stores(self.state.runs.cluster_view(other), region);
        let mut stores = dead_learner_stores(view, region);
        stores.retain(|store| !in_other.contains(store));
        if stores.is_empty() {
            return None;
        }

        let [release, other] = [cluster, other].map(|index| self.state.cluster_name(index));
        let count = stores.len();
        let headline = text!(lang, "diverge-dead", release, count);
        let stores = zone_or_store_names(view, &stores, lang);
        let sentence = text!(lang, "diverge-dead-sentence", count, region, stores, other);
        Some(LandmarkWords { headline, sentence: Some(sentence) })
    }

    /// Tells the `diverging` event, and what the `other` cluster did `instead`.
    fn diverging_event_words(
        &self,
        diverging: ClusterEvent,
        other: usize,
        instead: Option<ClusterEvent>,
    ) -> LandmarkWords {
        let lang = self.state.choices.lang;
        let session = self.state.runs.on_screen();
        let view = self.state.runs.cluster_view(diverging.cluster);
        let at = diverging.in_run(session.run()).at;
        let kind = &diverging.in_run(session.run()).kind;
        let subject = event_subject(kind);
        let headline = if matches!(kind, EventKind::ResolveFailed { .. }) {
            text!(lang, "diverge-lookups")
        } else if matches!(
            kind,
            EventKind::RecoveryStage { .. }
                | EventKind::PlanSent { .. }
                | EventKind::StoreReported { .. }
        ) {
            text!(lang, "diverge-recovery")
        } else {
            let region = subject.and_then(EntityRef::region).map(EntityRef::Region);
            text!(lang, "diverge-over", subject = entity_name(view, region.or(subject), lang))
        };

        let names = TableNames::from_view(view);
        let clause =
            |event: ClusterEvent| past_event_clause(event.in_run(session.run()), &names, lang);
        let event = clause(diverging);
        // A release that avoids a bug has no event for that, and merely goes on with its work.
        let other_event =
            if RecoveryBug::from_event(kind).is_some() { None } else { instead.map(clause) };
        if other_event.as_ref() == Some(&event) {
            return LandmarkWords {
                headline,
                sentence: Some(text!(lang, "diverge-details", event)),
            };
        }

        let release = self.state.cluster_name(diverging.cluster);
        let first_side =
            text!(lang, "diverge-first-side", time = format_minutes(at.0), release, event);
        let release = self.state.cluster_name(other);
        let second_side = match other_event {
            Some(event) => text!(lang, "diverge-side", release, event),
            None => text!(lang, "diverge-side-not", release),
        };
        LandmarkWords { headline, sentence: Some(format!("{first_side} {second_side}")) }
    }
}
