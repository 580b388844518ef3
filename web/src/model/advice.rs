//! Searches for advice: commands that repair what `precheck` has found, what a command was refused
//! for, or what a *Why?* question is about. An `Advisor` tries commands in copies of the cluster,
//! in slices, while the page's frames have time left.

use std::collections::VecDeque;
use std::rc::Rc;

use scenario::{Issued, Outcome, Query, Request, Run, World};
use sim::health::Scope;
use sim::{Cluster, Millis};
use tool_output::answer::{AdviceText, Advisor, advice_text};
use view::Lang;
use view::why;
use view::why::refused::unhealthy;

use super::console::{Console, Entry, EntryKind};
use super::inspect::{Answer, Asked};

/// The most scheduled items that a copy of the cluster simulates in one slice.
const SLICE_ITEMS: usize = 150;

/// The running searches for advice. They are worked on in order.
#[derive(Default)]
pub(super) struct Advice {
    searches: VecDeque<Search>,
}

struct Search {
    advisor: Advisor,
    place: Place,
}

/// Where a search's result is shown.
enum Place {
    /// In this entry of the console.
    Console(Entry),
    /// Below the causes that answer this question.
    Causes(Asked),
}

/// The advice below the answer to a *Why?* question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fix {
    /// The moment whose state the advice is for.
    pub(crate) at: Millis,
    /// The advice that has worked in a copy of the cluster; `None` while the search runs.
    pub(crate) found: Option<Vec<AdviceText>>,
}

impl Search {
    /// The searches for the run's request at index `issued`: one for each cluster in which the
    /// request has met something unhealthy. Each has a console entry that says "pending".
    fn after(run: &Run, issued: usize, lang: Lang) -> Vec<Search> {
        let Issued { request, outcomes, .. } = &run.issued()[issued];
        let mut searches = Vec::new();
        for (index, (World { cluster, .. }, outcome)) in
            run.worlds().iter().zip(outcomes).enumerate()
        {
            let Some(outcome) = outcome else { continue };
            let Some(scope) = scope(request, outcome, cluster) else { continue };
            let advisor = Advisor::new(cluster, scope);
            if advisor.is_at_work() {
                let pending = (EntryKind::Done, lang.text("advice-pending").to_owned());
                let entry = Entry::answered(index, &request.to_string(), pending);
                searches.push(Search { advisor, place: Place::Console(entry) });
            }
        }
        searches
    }
}

/// The part of the cluster that may need advice after a request: the unhealthy part for which it
/// was refused, or the table of a `precheck`.
fn scope(request: &Request, outcome: &Outcome, cluster: &Cluster) -> Option<Scope> {
    if let Outcome::Refused(refusal) = outcome {
        return unhealthy(refusal);
    }
    let Request::Query(Query::Precheck(table)) = request else { return None };
    Some(Scope::Table(cluster.tidb().table(table)?.id))
}

impl Advice {
    pub(super) fn is_at_work(&self) -> bool {
        !self.searches.is_empty()
    }

    /// Starts the searches for the run's request at index `issued`, and says so in the console.
    pub(super) fn begin(&mut self, run: &Run, issued: usize, console: &mut Console, lang: Lang) {
        for search in Search::after(run, issued, lang) {
            if let Place::Console(entry) = &search.place {
                console.answer(entry.clone());
            }
            self.searches.push_back(search);
        }
    }

    /// Starts the search for a fix of what a *Why?* question is about, and cancels that of an
    /// earlier question. `run` is the simulation at the shown moment. Returns the pending fix, or
    /// `None` if there is no simulation or nothing is broken.
    pub(super) fn begin_fix(&mut self, asked: Asked, run: Option<&Run>) -> Option<Fix> {
        self.searches.retain(|search| matches!(search.place, Place::Console(_)));

        let cluster = &run?.worlds()[asked.world].cluster;
        let advisor = Advisor::new(cluster, why::broken(asked.question, cluster)?);
        let at = cluster.now();
        self.searches.push_back(Search { advisor, place: Place::Causes(asked) });
        Some(Fix { at, found: None })
    }

    /// Does a slice of the first search. If it ends, writes its result into the console or into
    /// `answer`, the open *Why?* panel, and returns `true`.
    pub(super) fn work(
        &mut self,
        console: &mut Console,
        answer: Option<&mut Rc<Answer>>,
        lang: Lang,
    ) -> bool {
        let Some(Search { advisor, place }) = self.searches.front_mut() else { return false };

        // A search for a *Why?* panel that has been closed is dropped unfinished.
        let answer =
            answer.filter(|answer| matches!(place, Place::Causes(asked) if *asked == answer.asked));
        let is_wanted = matches!(place, Place::Console(_)) || answer.is_some();
        if is_wanted && advisor.work(SLICE_ITEMS) {
            return false;
        }

        let advice: Vec<AdviceText> = advisor.found().iter().map(AdviceText::of).collect();
        match place {
            Place::Console(entry) => {
                let entries = Rc::make_mut(&mut console.entries);
                if let Some(pending) = entries.iter_mut().rfind(|other| *other == entry) {
                    pending.text = advice_text(&advice, lang);
                }
            }
            Place::Causes(_) => {
                if let Some(answer) = answer.map(Rc::make_mut) {
                    if advice.is_empty() {
                        answer.fix = None;
                    } else if let Some(fix) = &mut answer.fix {
                        fix.found = Some(advice);
                    }
                }
            }
        }
        self.searches.pop_front();
        true
    }
}
