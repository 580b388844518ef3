//! Decides which of the lists that some file has in part are not whole in any other file.

use std::collections::BTreeSet;

use crate::{PartialList, RecoveryStage, Snapshot};

/// Records those of the `filtered` lists that the merged snapshot does not have whole.
pub(crate) fn add_filtered(snapshot: &mut Snapshot, mut filtered: BTreeSet<PartialList>) {
    // People also cut these stages by hand, which no command shows.
    if !snapshot.recovery.is_empty() {
        filtered.insert(PartialList::RecoveryStages);
    }
    for list in filtered {
        let is_whole = match list {
            PartialList::Tombstones => snapshot.has_tombstones,
            PartialList::Rules => snapshot.has_all_rules,
            PartialList::Settings => snapshot.config.replica_schedule_limit.is_some(),
            PartialList::Schedulers => snapshot.schedulers.is_some(),
            PartialList::PausedSchedulers => snapshot.paused_schedulers.is_some(),
            PartialList::RecoveryStages => snapshot.recovery.iter().any(is_first_stage),
            // The mergers of these two lists report them if their entries are from a partial list.
            PartialList::Stores => !snapshot.stores.is_empty(),
            PartialList::PdMembers => !snapshot.pd_members.is_empty(),
        };
        if !is_whole {
            snapshot.partial_lists.insert(list);
        }
    }
}

/// Whether a stage says which stores have failed, or that PD knows of no recovery.
fn is_first_stage(stage: &RecoveryStage) -> bool {
    let mut lines = stage.details.iter().chain([&stage.info]).map(|line| line.to_lowercase());
    lines.any(|line| line.contains("failed stores") || line.starts_with("no on-going"))
}
