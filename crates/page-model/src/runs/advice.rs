//! Searches for advice: commands that repair what `precheck` has found, what a command was refused
//! for, or what a *Why?* question is about. An `Advisor` tries commands in copies of the cluster,
//! in slices, while the page's frames have time left.

use std::collections::VecDeque;
use std::rc::Rc;

use scenario::{ConsoleOutcome, IssuedRequest, Query, Request, Run};
use sim::health::HealthScope;
use sim::{Cluster, Millis};
use view::Projector;
use view::guide::{Advice, Advisor};
use view::judgement::Subject;
use view::state::cluster_view::ClusterView;
use view::why::{self, Question};

/// The most scheduled items that a copy of the cluster simulates in one slice.
const SLICE_ITEMS: usize = 150;

/// A *Why?* question about one of the clusters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WhyQuestion {
    pub cluster: usize,
    pub question: Question,
}

/// The fault behind a *Why?* question. A search for advice is slow, so it starts again only if this
/// changes, and not whenever time passes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AskedFault {
    pub asked: WhyQuestion,
    /// The clusters that have the fault.
    pub clusters: Vec<usize>,
    /// The subject whose repairs are tried first.
    pub subject: Subject,
    /// The part that has to become healthy. `None` if no table, Region or store is to blame.
    pub scope: Option<HealthScope>,
    /// The `serial` of the session.
    pub session: u32,
    pub(crate) action_count: usize,
    pub cursor: Option<Millis>,
}

/// The advice below the answer to a *Why?* question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SuggestedFix {
    /// The cluster that was asked about, at the moment that the advice is for.
    pub view: Rc<ClusterView>,
    /// For each cluster, the advice that has worked in a copy of it; `None` while the search runs.
    pub advice: Option<Vec<Vec<Advice>>>,
}

/// The search for what helps one cluster after a request.
pub struct RequestSearch {
    pub cluster: usize,
    /// The request, as it is typed.
    pub line: String,
    pub(crate) advisor: Advisor,
}

/// The search for what helps against the fault of a question.
struct QuestionSearch {
    fault: AskedFault,
    /// One for each cluster that has the fault, because the same commands may end differently in
    /// each release. Empty once the search has ended.
    advisors: Vec<Advisor>,
    /// `None` if the search has found nothing.
    fix: Option<Rc<SuggestedFix>>,
}

/// A search that has just ended.
pub enum EndedSearch {
    Request(Box<RequestSearch>),
    /// Its result is [`AdviceQueue::fix`].
    Question,
}

/// The searches for advice. Those for requests come first, in their order.
#[derive(Default)]
pub struct AdviceQueue {
    requests: VecDeque<RequestSearch>,
    question: Option<QuestionSearch>,
}

impl AdviceQueue {
    pub(crate) fn is_searching(&self) -> bool {
        let has_question = self.question.as_ref().is_some_and(|search| !search.advisors.is_empty());
        has_question || !self.requests.is_empty()
    }

    /// The fault of the last [`AdviceQueue::start_for_question`], unless that was cancelled.
    pub(crate) fn fault(&self) -> Option<&AskedFault> {
        self.question.as_ref().map(|search| &search.fault)
    }

    /// The advice against that fault, as far as it is known.
    pub fn fix(&self) -> Option<&Rc<SuggestedFix>> {
        self.question.as_ref()?.fix.as_ref()
    }

    /// Starts a search in each cluster in which the run's request at index `issued` has met
    /// something unhealthy. Returns the indices of those clusters.
    pub(crate) fn start_for_request(&mut self, run: &Run, issued: usize) -> Vec<usize> {
        let IssuedRequest { request, outcomes, .. } = &run.issued()[issued];
        let mut searched = Vec::new();
        for (index, (simulated, outcome)) in run.clusters().iter().zip(outcomes).enumerate() {
            // A cluster that the request was not sent to has no outcome.
            let Some(outcome) = outcome else { continue };
            let Some(scope) = unhealthy_scope(request, outcome, &simulated.cluster) else {
                continue;
            };
            let advisor = Advisor::new(&simulated.cluster, scope);
            if advisor.has_more_to_try() {
                let line = run.command_text(request);
                self.requests.push_back(RequestSearch { cluster: index, line, advisor });
                searched.push(index);
            }
        }
        searched
    }

    /// Starts the search for a fix of `fault`, in place of that for an earlier question. `run` is
    /// the simulation at the moment that was asked about.
    pub(crate) fn start_for_question(&mut self, fault: AskedFault, run: &Run) {
        let cluster = |index: usize| &run.clusters()[index].cluster;
        let project = |index: usize| Projector::default().project(cluster(index));
        let advisor = |index: &usize| {
            Advisor::for_subject(cluster(*index), &project(*index), fault.subject, fault.scope)
        };
        let advisors = fault.clusters.iter().map(advisor).collect();
        let view = Rc::new(project(fault.asked.cluster));
        let fix = Some(Rc::new(SuggestedFix { view, advice: None }));
        self.question = Some(QuestionSearch { fault, advisors, fix });
    }

    pub(crate) fn cancel_question(&mut self) {
        self.question = None;
    }

    /// Does a slice of the first search, and returns it if it ends.
    pub fn work_slice(&mut self) -> Option<EndedSearch> {
        if let Some(search) = self.requests.front_mut() {
            if search.advisor.work(SLICE_ITEMS) {
                return None;
            }
            return self.requests.pop_front().map(|search| EndedSearch::Request(Box::new(search)));
        }

        let QuestionSearch { advisors, fix, .. } = self.question.as_mut()?;
        if advisors.is_empty() || advisors.iter_mut().any(|advisor| advisor.work(SLICE_ITEMS)) {
            return None;
        }
        let advice: Vec<_> = advisors.drain(..).map(|advisor| advisor.advice().to_vec()).collect();
        if advice.iter().all(Vec::is_empty) {
            *fix = None;
        } else if let Some(fix) = fix {
            Rc::make_mut(fix).advice = Some(advice);
        }
        Some(EndedSearch::Question)
    }
}

/// The part of the cluster that may need advice after a request: the unhealthy part for which it
/// was refused, or the table of a `precheck`.
fn unhealthy_scope(
    request: &Request,
    outcome: &ConsoleOutcome,
    cluster: &Cluster,
) -> Option<HealthScope> {
    if let ConsoleOutcome::Refused(refusal) = outcome {
        return why::refused::unhealthy_scope(refusal);
    }
    let Request::Query(Query::Precheck(table)) = request else { return None };
    Some(HealthScope::Table(cluster.tidb().table(table)?.id))
}
