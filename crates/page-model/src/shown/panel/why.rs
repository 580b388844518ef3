//! The answer to *Why?*: which question is meant, and its causes in the clusters of the focus.
//! Start at `Explainer::answer`. The advice below the answer is searched for in `runs::advice`.

use std::rc::Rc;

use scenario::Run;
use sim::RegionId;
use view::EntityRef;
use view::judgement::{Explanation, Subject};
use view::narrator::{Mechanism, ReleaseFix, StageList, harms_with_causes, stage_list_for};
use view::why::{CausePath, Question, WhySummary, broken_scope, harmed_scope};

use super::texts::{LogEntry, connection_log};
use crate::choices::activity::Activity;
use crate::choices::state::State;
use crate::choices::viewing::WhyTopic;
use crate::runs::Runs;
use crate::runs::advice::{AskedFault, WhyQuestion};
use crate::runs::landmark::ClusterEvent;
use crate::shown::events::trace_causes;
use crate::shown::focus::Focus;
use crate::shown::inputs::FocusInputs;
use crate::shown::narration::{NarrationInputs, Narrator, NarratorWhy, ShownNarration};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WhyAnswer {
    pub asked: WhyQuestion,
    /// The clusters of the focus that have this answer.
    pub clusters: Vec<usize>,
    /// The same question for each cluster of the focus that has another answer.
    pub other_questions: Vec<WhyQuestion>,
    /// A Region that the question is about, if the picture shows another one.
    pub subject_link: Option<RegionId>,
    /// The narrator's headline and the mechanism behind it, if the question is about that headline.
    pub narrated: Option<(String, Mechanism)>,
    /// The state and its cause; `None` if no event answers the question.
    pub summary: Option<WhySummary>,
    /// What is wrong with the question's subject now, and why: a sentence for each harm.
    pub harms: Vec<String>,
    /// The stages of a TiFlash replica, if the question is about a table that awaits one.
    pub stages: Option<StageList>,
    /// The chain of events that led to it.
    pub path: Option<CausePath>,
    /// The fix of a bug in that chain.
    pub release_fix: Option<ReleaseFix>,
    /// The log lines about the address, if the question is about an address cache.
    pub log: Option<Vec<LogEntry>>,
    /// The fault to search advice for, if something is broken and holds still.
    pub(crate) fault: Option<AskedFault>,
}

/// All that [`Explainer::answer`] reads.
#[derive(PartialEq)]
pub(super) struct WhyInputs {
    narrator: NarrationInputs,
    narration: Rc<ShownNarration>,
    may_advise: bool,
}

impl WhyInputs {
    pub(super) fn new(
        state: State<'_>,
        focus: &FocusInputs,
        narration: &Rc<ShownNarration>,
    ) -> WhyInputs {
        WhyInputs {
            narrator: NarrationInputs::new(state, focus),
            narration: narration.clone(),
            may_advise: run_to_advise_on(state.runs).is_some(),
        }
    }
}

/// Answers *Why?* for a focus and its narration.
pub(super) struct Explainer<'a> {
    pub(super) state: State<'a>,
    pub(super) focus: &'a Focus,
    pub(super) narration: &'a ShownNarration,
}

impl Explainer<'_> {
    /// `None` if there is no question about the focus.
    pub(super) fn answer(&self) -> Option<WhyAnswer> {
        let NarratorWhy { asked, mechanism } = self.focus_question()?;
        let (path, summary) = self.find_causes(asked).unzip();
        let stages = self.stages(asked, mechanism);
        let subject = self.explained_subject(asked);
        let harms = self.harms(asked.cluster, subject);

        let narrator = Narrator { state: self.state, focus: self.focus };
        let mut clusters = Vec::new();
        let mut other_questions = Vec::new();
        for cluster in self.focus.clusters.clone() {
            if cluster == asked.cluster {
                clusters.push(cluster);
            } else if let Some(other) = self.same_question_in(cluster, asked) {
                let (_, other_summary) = self.find_causes(other).unzip();
                // The narrator's headline can be about one cluster, although the causes are alike.
                let is_headline_shared = mechanism.is_none()
                    || (self.narration.is_shared
                        && narrator.is_headline_shared(asked.cluster, cluster));
                let is_state_alike = self.stages(other, mechanism) == stages
                    && self.harms(cluster, subject) == harms;
                if other_summary == summary && is_headline_shared && is_state_alike {
                    clusters.push(cluster);
                } else {
                    other_questions.push(other);
                }
            }
        }

        let events = self.state.runs.events_so_far(asked.cluster);
        Some(WhyAnswer {
            release_fix: path.as_ref().and_then(|path| ReleaseFix::from_path(path, events)),
            asked,
            fault: self.fault_to_advise_on(asked, subject, &clusters),
            clusters,
            other_questions,
            subject_link: self.focus.link_to_subject(asked, self.state.runs),
            narrated: mechanism.map(|mechanism| (self.narration.why_heading.clone(), mechanism)),
            summary,
            harms,
            stages,
            path,
            log: self.lookup_log(asked),
        })
    }

    /// The question about the focus. Only the narrator's own question comes with a mechanism.
    fn focus_question(&self) -> Option<NarratorWhy> {
        let asked = match self.state.choices.viewing.why_topic {
            // The visitor has gone back to before the thing that was asked about.
            WhyTopic::Asked(asked)
                if self.focus.is_past
                    && asked
                        .question
                        .answer(self.state.runs.events_so_far(asked.cluster))
                        .is_none() =>
            {
                None
            }
            WhyTopic::Asked(asked) => Some(asked),
            WhyTopic::Selection => self.subject_question().or_else(|| self.landmark_question()),
            WhyTopic::Headline => self.landmark_question(),
        };
        asked.map(|asked| NarratorWhy { asked, mechanism: None }).or(self.narration.why)
    }

    fn subject_question(&self) -> Option<WhyQuestion> {
        self.if_answerable(Question::about(
            self.focus.subject?,
            self.focus.first_view(self.state.runs),
        ))
    }

    fn landmark_question(&self) -> Option<WhyQuestion> {
        if let Some(event) = self.state.runs.visited_event() {
            return Some(WhyQuestion {
                cluster: event.cluster,
                question: Question::Event(event.id),
            });
        }
        if self.focus.headline_step().is_none() || !matches!(self.state.activity(), Activity::Free)
        {
            return None;
        }
        self.if_answerable(Question::about_scene(
            &self.focus.scene,
            self.focus.first_view(self.state.runs),
        )?)
    }

    /// The question for the first cluster of the focus, if an event has answered it by now.
    fn if_answerable(&self, question: Question) -> Option<WhyQuestion> {
        let cluster = self.focus.clusters.start;
        question.answer(self.state.runs.events_so_far(cluster))?;
        Some(WhyQuestion { cluster, question })
    }

    /// The part of the cluster whose explanation the answer has. `None` if the question is about
    /// an earlier event, and wherever the causes would give a task away.
    fn explained_subject(&self, asked: WhyQuestion) -> Option<Subject> {
        if !(Narrator { state: self.state, focus: self.focus }).allows_advice() {
            return None;
        }
        // The headline may tell of any harm, also of one outside the enlarged Region.
        if self.narration.why.is_some_and(|why| why.asked == asked) && self.focus.landmark.is_none()
        {
            return Some(Subject::Cluster);
        }
        if asked.question.is_about_past(self.state.runs.cluster_view(asked.cluster)) {
            return None;
        }
        Some(match asked.question.subject(self.state.runs.events_so_far(asked.cluster)) {
            Some(EntityRef::Region(region) | EntityRef::Peer(region, _)) => Subject::Region(region),
            Some(EntityRef::Table(table)) => Subject::Table(table),
            Some(EntityRef::Store(store)) => Subject::Store(store),
            Some(EntityRef::Pd) | None => Subject::Cluster,
        })
    }

    fn harms(&self, cluster: usize, subject: Option<Subject>) -> Vec<String> {
        let Some(subject) = subject else { return Vec::new() };
        harms_with_causes(self.state.runs.cluster_view(cluster), subject, self.state.choices.lang)
    }

    fn stages(&self, asked: WhyQuestion, mechanism: Option<Mechanism>) -> Option<StageList> {
        let view = self.state.runs.cluster_view(asked.cluster);
        stage_list_for(asked.question, mechanism, view, self.state.choices.lang)
    }

    fn find_causes(&self, asked: WhyQuestion) -> Option<(CausePath, WhySummary)> {
        let event = asked.question.answer(self.state.runs.events_so_far(asked.cluster))?;
        Some(trace_causes(self.state, asked, event))
    }

    /// `None` if the question is about an event that `cluster` has not had.
    fn same_question_in(&self, cluster: usize, asked: WhyQuestion) -> Option<WhyQuestion> {
        let mut question = asked.question;
        if let Question::Event(_) = question {
            let id = question.answer(self.state.runs.events_so_far(asked.cluster))?;
            let event = ClusterEvent { cluster: asked.cluster, id };
            question = Question::Event(event.counterpart_in(cluster, self.state.runs.on_screen())?);
        }
        Some(WhyQuestion { cluster, question })
    }

    /// The store's log lines about an address, if the question is about its lookup.
    fn lookup_log(&self, asked: WhyQuestion) -> Option<Vec<LogEntry>> {
        let Question::Resolve(from, to) = asked.question else { return None };
        let event_count = self.state.runs.cluster_view(asked.cluster).event_count;
        Some(connection_log(
            self.state.runs.on_screen(),
            asked.cluster,
            event_count,
            (from, to),
            self.state.choices.lang,
        ))
    }

    fn fault_to_advise_on(
        &self,
        asked: WhyQuestion,
        subject: Option<Subject>,
        clusters: &[usize],
    ) -> Option<AskedFault> {
        let runs = self.state.runs;
        let cluster = &run_to_advise_on(runs)?.clusters()[asked.cluster].cluster;
        // During a recovery, the advice would be out of date before it is found.
        let view = runs.cluster_view(asked.cluster);
        if view.is_recovering() {
            return None;
        }
        // The gravest harm comes first, as it does for the filled button.
        let harmed = subject.and_then(|subject| harmed_scope(subject, view));
        let scope = harmed.or_else(|| broken_scope(asked.question, cluster));
        let has_harm = |subject: &Subject| Explanation::gravest(view, *subject).is_some();
        // Without a harmed subject or a broken part, there is nothing to advise on.
        let subject = subject.filter(has_harm).or(scope.map(Subject::from))?;
        Some(AskedFault {
            asked,
            clusters: clusters.to_vec(),
            subject,
            scope,
            session: runs.on_screen().serial,
            action_count: runs.on_screen().actions().list.len(),
            cursor: runs.playback.cursor,
        })
    }
}

/// The simulation at the shown moment. `None` while a replay or a step is changing it, because the
/// advice would be out of date before it is found.
fn run_to_advise_on(runs: &Runs) -> Option<&Run> {
    let is_past = runs.playback.cursor.is_some();
    let is_driven = runs.playback.clock.is_playing() && (is_past || !runs.run().is_idle());
    if is_driven || runs.current.is_replaying() {
        return None;
    }
    runs.run_at_shown_moment()
}
