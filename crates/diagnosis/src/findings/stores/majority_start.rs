//! The steps that start stores until every Region has its majority again.

use std::collections::BTreeSet;

use sim::StoreId;
use sim::health::quorum::{self, VoterShortage};

use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::DeployTask;
use crate::cure::waits::StepWait;
use crate::findings::ExplainContext;

/// With more distinct shortages than this, the query would be unreadable.
const MAX_AWAITED_SHORTAGES: usize = 20;

/// The steps that start `stores`, and wait until enough of them are back for every majority.
pub(crate) fn start_for_majority(
    context: ExplainContext<'_>,
    stores: &[StoreId],
) -> [PlannedCommand; 2] {
    let mut start = DeployTask::Start(stores.to_vec()).into_step(context.snapshot);
    if let PlannedCommand::Deploy(deployed) = &mut start {
        deployed.may_fail_partly = stores.len() > 1;
    }
    [start, StepWait::Majority(stores.to_vec(), shortages_to_end(context, stores)).into()]
}

/// Whether `some` of the stores give a majority to every Region that `all` of them would.
pub(crate) fn suffice(context: ExplainContext<'_>, some: &[StoreId], all: &[StoreId]) -> bool {
    let is_ended = |shortage: &VoterShortage| {
        shortage.dead.iter().filter(|store| some.contains(store)).count() >= shortage.missing
    };
    !some.is_empty() && shortages_to_end(context, all).iter().all(is_ended)
}

/// The distinct shortages of voters, as far as the `started` stores can end them. In place of none
/// or too many, it returns one that takes all of these stores.
fn shortages_to_end(context: ExplainContext<'_>, started: &[StoreId]) -> Vec<VoterShortage> {
    let is_dead = |store| !context.plan.recovery.is_alive(store) || started.contains(&store);
    let mut distinct = BTreeSet::new();
    for region in &context.snapshot.regions {
        let (_, shortages) = quorum::quorum_state(region, is_dead);
        for VoterShortage { mut dead, missing } in shortages {
            dead.retain(|store| started.contains(store));
            if !dead.is_empty() {
                distinct.insert(VoterShortage { missing: missing.min(dead.len()), dead });
            }
        }
    }

    if distinct.is_empty() || distinct.len() > MAX_AWAITED_SHORTAGES {
        return vec![VoterShortage { dead: started.to_vec(), missing: started.len() }];
    }
    distinct.into_iter().collect()
}
