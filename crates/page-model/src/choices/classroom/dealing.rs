//! The page on which a student waits while a drill is dealt on their own cluster. It opens for a
//! link to a cluster, and for a link to a drill that was dealt earlier.

use course::drill::{DealStatus, Dealer, cause_key};
use course::{Drill, Lesson, ProgressStatus};
use scenario::deal::DrillCluster;
use scenario::{Scenario, library};
use sim::sorted::StableSort;

use super::drill::{DrillMsg, DrillStart};
use super::{Classroom, CoursePage, PageRequest};
use crate::choices::tab_view::TabView;
use crate::messages::Effect;

/// The address's parameter that names the cause of the previous drill.
const PREVIOUS_CAUSE: &str = "after";

pub struct DealingState {
    pub dealer: Dealer,
    /// The dealer that takes over if that one skips every drill.
    fallback: Option<Dealer>,
    /// Whether every drill was skipped.
    pub has_no_drill: bool,
    /// The start of the drill that is being tried, once its story has been played.
    start: Option<DrillStart>,
    /// The view that the tab had before a reload. It is restored once the drill is open.
    pub(crate) view_to_restore: Option<TabView>,
}

impl DealingState {
    /// Does a slice of the dealer's work. Returns the drill once it is dealt.
    pub(crate) fn work_slice(&mut self) -> Option<(Drill, DrillStart)> {
        match self.dealer.work_slice() {
            DealStatus::Working => {}
            DealStatus::AtStart(run) => self.start = Some(DrillStart::from_run(run)),
            DealStatus::Dealt(scenario) => {
                let start = self.start.take().expect("a story is played before it is dealt");
                return Some((Drill { key: None, scenario: *scenario }, start));
            }
            DealStatus::NoDrill => match self.fallback.take() {
                Some(fallback) => self.dealer = fallback,
                None => self.has_no_drill = true,
            },
        }
        None
    }
}

impl Classroom {
    /// Begins to deal, if `lesson` is a cluster for drills, or a drill that was dealt earlier.
    pub(super) fn open_dealing(&mut self, lesson: &Lesson) -> Option<PageRequest> {
        let (dealer, fallback) = match (self.course_dealers(lesson), lesson.drill_cluster()) {
            (Some(dealers), _) => dealers,
            (None, Some(cluster)) => (self.new_dealer(cluster), None),
            (None, None) => (Dealer::reopen(lesson.scenario(0).ok()?)?, None),
        };
        let state = DealingState {
            dealer,
            fallback,
            has_no_drill: false,
            start: None,
            view_to_restore: None,
        };
        self.page = Some(CoursePage::Dealing(Box::new(state)));
        Some(PageRequest::Pause(vec![Effect::SendNextTurn(DrillMsg::DealSlice.into())]))
    }

    /// Chooses the number of the deal, and the causes to try.
    fn new_dealer(&self, cluster: DrillCluster) -> Dealer {
        let number = self.query_parameter("ticket").and_then(|number| number.parse().ok());
        let number = number.unwrap_or(self.stored.drill_seed);

        // The causes that the student has not met on this cluster come first, and the previous
        // one comes last.
        let cluster_key = Lesson::from_drill_cluster(&cluster).key();
        let progress = self.students.progress();
        let previous = self.query_parameter(PREVIOUS_CAUSE);
        let mut causes = Dealer::shuffled(library::DRILLS, number);
        causes.stable_sort_by_key(|id| {
            let is_met =
                progress.lesson(&cause_key(&cluster_key, id)).status != ProgressStatus::New;
            (Some(*id) == previous, is_met)
        });
        Dealer::new(cluster, number, &causes)
    }

    /// Makes a dealt drill's link the page's address, so that a reload or a colleague gets the same
    /// drill. A course keeps its own address.
    pub(crate) fn put_drill_in_address(&mut self, dealt: &Scenario) -> Option<Effect> {
        if self.is_own_course {
            return self.put_course_deal_in_address(dealt);
        }
        self.address.fragment = Lesson::from_dealt(dealt)?.to_link().ok()?;
        self.address.query.clear();
        Some(Effect::SetAddress(format!("{}#{}", self.address.page, self.address.fragment)))
    }

    /// The address at which a trainer adds drills on the cluster of `dealt` to a course. `None`
    /// inside a course.
    pub(crate) fn add_to_course_href(&self, dealt: &Scenario) -> Option<String> {
        if self.is_own_course {
            return None;
        }
        let link = Lesson::from_drill_cluster(&dealt.deal.as_ref()?.cluster).to_link().ok()?;
        Some(format!("?page=trainer#{link}"))
    }

    /// The address of another drill on the cluster of `dealt`.
    pub(crate) fn next_dealt_href(&self, dealt: &Scenario) -> Option<String> {
        let cluster = Lesson::from_drill_cluster(&dealt.deal.as_ref()?.cluster);
        if self.is_own_course {
            return Some(self.href(Some(&cluster.key())));
        }
        // `drill_seed` may have dealt this drill, so take the next number.
        let number = self.stored.drill_seed + 1;
        let link = cluster.to_link().ok()?;
        Some(format!("?ticket={number}&{PREVIOUS_CAUSE}={}#{link}", dealt.id))
    }
}
