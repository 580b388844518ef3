//! Searches for advice: commands that repair what `precheck` has found, what a command was refused
//! for, or what a *Why?* question is about. An `Advisor` tries commands in copies of the cluster,
//! in slices, while the page's frames have time left.

use std::collections::VecDeque;
use std::rc::Rc;

use scenario::{ConsoleOutcome, IssuedRequest, Query, Request, Run, SimulatedCluster};
use sim::Cluster;
use sim::health::HealthScope;
use tool_output::answer::{Advice, AdviceText, Advisor, advice_text};
use view::{ClusterView, Lang, Projector, why};

use crate::model::choices::console::{Console, ConsoleEntry, EntryKind};
use crate::model::shown::panel::WhyQuestion;
use crate::model::shown::why::WhyAnswer;

/// The most scheduled items that a copy of the cluster simulates in one slice.
const SLICE_ITEMS: usize = 150;

/// The running searches for advice. They are worked on in order.
#[derive(Default)]
pub(crate) struct AdviceQueue {
    searches: VecDeque<AdviceSearch>,
}

struct AdviceSearch {
    /// One for each cluster in which advice is tried.
    advisors: Vec<Advisor>,
    destination: AdviceDestination,
}

/// Where a search's result is shown.
enum AdviceDestination {
    /// In this entry of the console.
    Console(Box<ConsoleEntry>),
    /// Below the causes that answer this question.
    WhyPanel(WhyQuestion),
}

/// The advice below the answer to a *Why?* question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SuggestedFix {
    /// The cluster that was asked about, at the moment that the advice is for.
    pub(crate) view: Rc<ClusterView>,
    /// For each cluster, the advice that has worked in a copy of it; `None` while the search runs.
    pub(crate) advice: Option<Vec<Vec<Advice>>>,
}

impl AdviceSearch {
    /// The searches for the run's request at index `issued`: one for each cluster in which the
    /// request has met something unhealthy. Each has a console entry that says "pending".
    fn for_request(run: &Run, issued: usize, lang: Lang) -> Vec<AdviceSearch> {
        let IssuedRequest { request, outcomes, .. } = &run.issued()[issued];
        let mut searches = Vec::new();
        for (index, (simulated, outcome)) in run.clusters().iter().zip(outcomes).enumerate() {
            let SimulatedCluster { cluster, .. } = simulated;
            // A cluster that the request was not sent to has no outcome.
            let Some(outcome) = outcome else { continue };
            let Some(scope) = unhealthy_scope(request, outcome, cluster) else { continue };
            let advisor = Advisor::new(cluster, scope);
            if advisor.has_more_to_try() {
                let pending_answer = (EntryKind::Done, lang.text("advice-pending").to_owned());
                let line = run.scenario().with_cluster_name(request);
                let entry = ConsoleEntry::from_cluster(index, &line, pending_answer);
                searches.push(AdviceSearch {
                    advisors: vec![advisor],
                    destination: AdviceDestination::Console(Box::new(entry)),
                });
            }
        }
        searches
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
        return view::why::refused::unhealthy_scope(refusal);
    }
    let Request::Query(Query::Precheck(table)) = request else { return None };
    Some(HealthScope::Table(cluster.tidb().table(table)?.id))
}

impl AdviceQueue {
    pub(crate) fn is_searching(&self) -> bool {
        !self.searches.is_empty()
    }

    /// Starts the searches for the run's request at index `issued`, and says so in the console.
    pub(crate) fn start_for_request(
        &mut self,
        run: &Run,
        issued: usize,
        console: &mut Console,
        lang: Lang,
    ) {
        for search in AdviceSearch::for_request(run, issued, lang) {
            if let AdviceDestination::Console(entry) = &search.destination {
                console.push_entry(ConsoleEntry::clone(entry));
            }
            self.searches.push_back(search);
        }
    }

    /// Starts the search for a fix of what a *Why?* question is about, and cancels that of an
    /// earlier question. `run` is the simulation at the shown moment. Returns the pending fix, or
    /// `None` if nothing is broken.
    pub(crate) fn start_for_question(
        &mut self,
        asked: WhyQuestion,
        affected: &[usize],
        run: &Run,
    ) -> Option<SuggestedFix> {
        // Only the searches for the console go on; there is one *Why?* panel at a time.
        self.searches.retain(|search| matches!(search.destination, AdviceDestination::Console(_)));

        let clusters = run.clusters();
        let cluster = &clusters[asked.cluster].cluster;
        let scope = why::broken_scope(asked.question, cluster)?;
        // The same commands may end differently in each release that has the fault.
        let advisors =
            affected.iter().map(|index| Advisor::new(&clusters[*index].cluster, scope)).collect();
        self.searches
            .push_back(AdviceSearch { advisors, destination: AdviceDestination::WhyPanel(asked) });
        Some(SuggestedFix { view: Rc::new(Projector::default().project(cluster)), advice: None })
    }

    /// Does a slice of the first search. If it ends, writes its result into the console or into
    /// `answer`, the open *Why?* panel, and returns `true`.
    pub(crate) fn work_slice(
        &mut self,
        console: &mut Console,
        answer: Option<&mut Rc<WhyAnswer>>,
        lang: Lang,
    ) -> bool {
        let Some(AdviceSearch { advisors, destination }) = self.searches.front_mut() else {
            return false;
        };

        // A search for a *Why?* panel is dropped unfinished if that panel has been closed, or shows
        // another question by now.
        let is_for_open_panel = answer.as_ref().is_some_and(|answer| {
            matches!(destination, AdviceDestination::WhyPanel(asked) if *asked == answer.asked)
        });
        let answer = if is_for_open_panel { answer } else { None };
        let is_wanted = matches!(destination, AdviceDestination::Console(_)) || answer.is_some();
        let is_unfinished =
            is_wanted && advisors.iter_mut().any(|advisor| advisor.work(SLICE_ITEMS));
        if is_unfinished {
            return false;
        }

        // The search has ended: its result replaces the "pending" text.
        let advice: Vec<_> = advisors.iter().map(|advisor| advisor.advice().to_vec()).collect();
        match destination {
            AdviceDestination::Console(entry) => {
                let entries = Rc::make_mut(&mut console.entries);
                if let Some(pending) = entries.iter_mut().rfind(|other| **other == **entry) {
                    let to_text = |advice| AdviceText::from_advice(advice, lang);
                    let texts: Vec<_> = advice.iter().flatten().map(to_text).collect();
                    pending.text = advice_text(&texts, lang);
                }
            }
            AdviceDestination::WhyPanel(_) => {
                if let Some(answer) = answer.map(Rc::make_mut) {
                    if advice.iter().all(Vec::is_empty) {
                        answer.fix = None;
                    } else if let Some(fix) = &mut answer.fix {
                        fix.advice = Some(advice);
                    }
                }
            }
        }
        self.searches.pop_front();
        true
    }
}
