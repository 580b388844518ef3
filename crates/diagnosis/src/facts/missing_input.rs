//! Why the files do not show all stores and Regions, and so what to ask the operator for. A list
//! may be missing, a file may be damaged, or PD itself may not know more yet.

use cluster_snapshot::problem::ListKind;
use cluster_snapshot::{PartialList, Problem, Snapshot};
use sim::health::Facts;

use crate::facts::region_gaps::seems_unfiltered;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct MissingInput {
    /// Whether PD's list of stores is missing, incomplete or outdated.
    pub(crate) needs_stores: bool,
    /// The same for its list of Regions.
    pub(crate) needs_regions: bool,
    /// Whether the files list only some of PD's members, so that those left out may be down.
    pub(crate) needs_members: bool,
    /// Whether PD has yet to hear from stores or Regions, so that only later files can tell more.
    pub(crate) awaits_reports: bool,
    /// Whether an archive was not read to its end. Its rest may have either list.
    pub(crate) has_unread_archive: bool,
}

impl MissingInput {
    pub(crate) fn new(snapshot: &Snapshot, facts: &Facts<'_>) -> MissingInput {
        let needs_members = snapshot.is_partial(PartialList::PdMembers);
        let mut missing = MissingInput { needs_members, ..MissingInput::default() };
        for problem in snapshot.problems.iter().filter(|problem| problem.may_hide_failures()) {
            if matches!(problem, Problem::Archive { .. }) {
                missing.has_unread_archive = true;
            } else if matches!(problem, Problem::NewLeader { .. }) {
                missing.awaits_reports = true;
            } else if is_gap(problem) && has_whole_region_list(snapshot) {
                missing.awaits_reports |= !facts.has_lasting_gaps && !facts.has_no_regions;
            } else {
                missing.needs_stores |= problem.list_to_save() == Some(ListKind::Stores);
                missing.needs_regions |= casts_doubt_on_regions(problem);
            }
        }
        missing
    }
}

/// Whether the files have all Regions that PD knows, even if those do not cover all keys.
pub(crate) fn has_whole_region_list(snapshot: &Snapshot) -> bool {
    let is_given = !snapshot.regions.is_empty() || snapshot.has_empty_region_list;
    let mut others = snapshot.problems.iter().filter(|problem| !is_gap(problem));
    // Only the counts of the stores can tell a gap from a filter.
    is_given
        && !snapshot.stores.is_empty()
        && !others.any(casts_doubt_on_regions)
        && seems_unfiltered(snapshot)
}

fn is_gap(problem: &Problem) -> bool {
    matches!(problem, Problem::Gaps { .. } | Problem::NoRegions)
}

fn casts_doubt_on_regions(problem: &Problem) -> bool {
    // If the stores count other Regions than the list has, either may be outdated.
    matches!(problem, Problem::OtherCounts { .. })
        || (problem.may_hide_failures() && problem.list_to_save() == Some(ListKind::Regions))
}
