//! What helps where `precheck` finds something, where a command is refused for a region that is not
//! healthy, or where somebody asks why something is broken. It is tried in copies of the cluster,
//! while the page's frames have time left.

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

/// How much happens in a copy in one go.
const SLICE_ITEMS: usize = 150;

/// The advice that is being looked for, one search after the other.
#[derive(Default)]
pub(super) struct Advice {
    searches: VecDeque<Search>,
}

struct Search {
    advisor: Advisor,
    place: Place,
}

enum Place {
    /// In this entry of the console.
    Console(Entry),
    /// Below the causes that answer this question.
    Causes(Asked),
}

/// What fixes the thing that somebody asked about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fix {
    /// The moment that it is for.
    pub(crate) at: Millis,
    /// What has helped in a copy; `None` while it is looked for.
    pub(crate) found: Option<Vec<AdviceText>>,
}

impl Search {
    /// One for each world in which something is unhealthy: the table of a `precheck`, or the region
    /// for which a command was refused.
    fn after(run: &Run, issued: usize, lang: Lang) -> Vec<Search> {
        let Issued { request, outcomes, .. } = &run.issued()[issued];
        let worlds = run.worlds().iter().zip(outcomes).enumerate();
        let search = |(at, (world, outcome)): (usize, (&World, &Option<Outcome>))| {
            let scope = scope(request, outcome.as_ref()?, &world.cluster)?;
            let advisor = Advisor::new(&world.cluster, scope);
            let pending = (EntryKind::Done, lang.text("advice-pending").to_owned());
            let entry = Entry::answered(at, &request.to_string(), pending);
            advisor.is_at_work().then_some(Search { advisor, place: Place::Console(entry) })
        };
        worlds.filter_map(search).collect()
    }
}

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

    /// Begins to look for advice on what was issued, and says so in the console.
    pub(super) fn begin(&mut self, run: &Run, issued: usize, console: &mut Console, lang: Lang) {
        for search in Search::after(run, issued, lang) {
            if let Place::Console(entry) = &search.place {
                console.answer(entry.clone());
            }
            self.searches.push_back(search);
        }
    }

    /// Begins to look for what fixes the thing that is asked about, if it is broken in `run`, which
    /// stands at the moment that is looked at. Nobody waits for the fix of an earlier question.
    pub(super) fn begin_fix(&mut self, asked: Asked, run: Option<&Run>) -> Option<Fix> {
        self.searches.retain(|search| matches!(search.place, Place::Console(_)));
        let cluster = &run?.worlds()[asked.world].cluster;
        let advisor = Advisor::new(cluster, why::broken(asked.question, cluster)?);
        let at = cluster.now();
        self.searches.push_back(Search { advisor, place: Place::Causes(asked) });
        Some(Fix { at, found: None })
    }

    /// Goes on with the first search by a slice. Returns whether that search has ended. `answer`
    /// has the causes that are shown.
    pub(super) fn work(
        &mut self,
        console: &mut Console,
        answer: Option<&mut Rc<Answer>>,
        lang: Lang,
    ) -> bool {
        let Some(Search { advisor, place }) = self.searches.front_mut() else { return false };
        let answer =
            answer.filter(|answer| matches!(place, Place::Causes(to) if *to == answer.asked));
        let is_wanted = matches!(place, Place::Console(_)) || answer.is_some();
        if is_wanted && advisor.work(SLICE_ITEMS) {
            return false;
        }
        let found: Vec<AdviceText> = advisor.found().iter().map(AdviceText::of).collect();
        match place {
            Place::Console(entry) => {
                let entries = Rc::make_mut(&mut console.entries);
                if let Some(pending) = entries.iter_mut().rfind(|other| *other == entry) {
                    pending.text = advice_text(&found, lang);
                }
            }
            Place::Causes(_) => {
                if let Some(answer) = answer.map(Rc::make_mut) {
                    let fix = answer.fix.take().filter(|_| !found.is_empty());
                    answer.fix = fix.map(|fix| Fix { found: Some(found), ..fix });
                }
            }
        }
        self.searches.pop_front();
        true
    }
}
