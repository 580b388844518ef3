//! A *gate* asks PD whether the reason for an irreversible step still holds, because the files may
//! be hours old by then. PD itself is no guard: it accepts the recovery of a running Offline store,
//! and deletes a healthy member.

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::store::{Engine, StoreStatus};

use super::checks::{SilenceCheck, StepCheck, SurvivingStore};
use super::command_text::CommandText;
use super::commands::PlannedCommand;
use super::region_list::RegionCondition;
use super::shell;
use crate::facts::given_up::GivenUpStores;

/// The checks that run directly before an irreversible step. There is at least one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gate {
    checks: Vec<StepCheck>,
    /// The nodes that the step concerns, as a script names them before it asks.
    nodes: Vec<String>,
}

impl Gate {
    /// The gate of a step that relies on the silence of the `lost` stores, and on the TiKV stores
    /// that report in the files.
    pub fn for_stores(snapshot: &Snapshot, lost: &[StoreId]) -> Gate {
        Gate::from_silence(snapshot, silence(snapshot, lost))
    }

    /// The same once an offline repair has stopped the survivors, so that no store reports.
    pub fn for_offline_repair(snapshot: &Snapshot, lost: &[StoreId]) -> Gate {
        Gate::from_silence(
            snapshot,
            SilenceCheck {
                needs_live_store: false,
                needed: Vec::new(),
                needed_while_leaving: Vec::new(),
                ..silence(snapshot, lost)
            },
        )
    }

    /// The gate of a step that erases all Tombstones, of which the cure accounts for the `known`.
    pub fn for_tombstones(snapshot: &Snapshot, known: &[StoreId]) -> Gate {
        let mut gate = Gate::for_stores(snapshot, known);
        gate.checks.push(StepCheck::NoOtherTombstones(known.to_vec()));
        gate
    }

    /// The gate of a step that names nodes by their addresses: those of the `deployed` among the
    /// `lost` stores, and these `members` of PD.
    pub fn for_nodes(
        snapshot: &Snapshot,
        lost: &[StoreId],
        deployed: &[StoreId],
        members: &[String],
    ) -> Gate {
        // The slow check comes first, so that the answers of the others are fresh.
        let mut checks = vec![StepCheck::Silent(silence(snapshot, lost))];
        let mut nodes = store_names(snapshot, deployed);
        if !deployed.is_empty() {
            let address = |id: &StoreId| shell::store_address(&snapshot.stores[id].meta);
            let addresses = deployed.iter().map(address).collect();
            checks.push(StepCheck::AddressesUnused { addresses, lost: lost.to_vec() });
        }
        if !members.is_empty() {
            let gate = Gate::for_members(members);
            checks.extend(gate.checks);
            nodes.extend(gate.nodes);
        }
        Gate { checks, nodes }
    }

    /// The gate of a step that removes the members of PD with these client addresses.
    pub fn for_members(members: &[String]) -> Gate {
        let addresses: Vec<_> = members.iter().map(|id| shell::member_address(id)).collect();
        let nodes = addresses.iter().map(|address| format!("PD {}", address.as_str())).collect();
        Gate { checks: vec![StepCheck::MembersDown(addresses)], nodes }
    }

    /// The gate of a step that removes PD nodes that TiUP lists and PD does not.
    pub fn for_former_members(nodes: &[String]) -> Gate {
        let addresses = nodes.iter().map(|id| shell::member_address(id)).collect();
        Gate { checks: vec![StepCheck::NoMembers(addresses)], ..Gate::for_members(nodes) }
    }

    /// The gate of a step that deletes a member of PD that has never started.
    pub fn for_unstarted_member(id: u64) -> Gate {
        Gate { checks: vec![StepCheck::MemberUnstarted(id)], nodes: vec![format!("PD {id}")] }
    }

    /// The gate of `pd-recover` for the PD at this URL.
    pub fn for_empty_pd(url: &CommandText) -> Gate {
        Gate {
            checks: vec![StepCheck::PdIsEmpty(url.clone())],
            nodes: vec![format!("PD {}", url.as_str())],
        }
    }

    /// The same gate for a step that also relies on these `stores`.
    pub fn also_needing(mut self, snapshot: &Snapshot, stores: &[StoreId]) -> Gate {
        for check in &mut self.checks {
            if let StepCheck::Silent(silence) = check {
                add_needed_stores(silence, snapshot, stores);
            }
        }
        self
    }

    /// The same gate for a step that deletes data, which the Regions must no longer need.
    pub fn also_checking(mut self, condition: RegionCondition) -> Gate {
        self.checks.push(StepCheck::Regions(condition));
        self
    }

    fn from_silence(snapshot: &Snapshot, silence: SilenceCheck) -> Gate {
        let nodes = store_names(snapshot, &silence.stores);
        Gate { checks: vec![StepCheck::Silent(silence)], nodes }
    }

    /// The checks as steps, in their order.
    pub fn steps(&self) -> Vec<PlannedCommand> {
        self.checks.iter().cloned().map(PlannedCommand::Check).collect()
    }

    pub(super) fn is_for_former_members(&self) -> bool {
        matches!(self.checks[..], [StepCheck::NoMembers(_)])
    }

    pub(crate) fn nodes(&self) -> &[String] {
        &self.nodes
    }
}

/// The `steps` as a flat list, in which the checks of each gate precede its step. Consecutive steps
/// of one kind pass their gate once.
pub fn with_gates(steps: &[PlannedCommand]) -> Vec<PlannedCommand> {
    let mut all = Vec::new();
    for group in steps.chunk_by(PlannedCommand::shares_gate) {
        all.extend(group[0].gate_steps());
        all.extend_from_slice(group);
    }
    all
}

fn silence(snapshot: &Snapshot, lost: &[StoreId]) -> SilenceCheck {
    // Without a store's own start time, any start after the files is a new one.
    let start_ms = |id: &StoreId| snapshot.stores.get(id)?.started_ms.or(snapshot.now_ms);
    let mut check = SilenceCheck {
        stores: lost.to_vec(),
        removed: lost.iter().copied().filter(|id| snapshot.is_store_removed(*id)).collect(),
        files_time_s: snapshot.now_ms.map(|ms| ms / 1_000),
        last_start_s: lost.iter().filter_map(start_ms).max().map(|ms| ms / 1_000),
        needed: Vec::new(),
        needed_while_leaving: Vec::new(),
        needs_live_store: true,
        survivor: survivor(snapshot, lost),
    };
    add_needed_stores(&mut check, snapshot, &snapshot.reporting_stores(Engine::TiKv));
    check
}

/// Lets a check require the heartbeats of the `stores`, apart from those that have to stay stopped.
fn add_needed_stores(check: &mut SilenceCheck, snapshot: &Snapshot, stores: &[StoreId]) {
    let given_up = GivenUpStores::from_snapshot(snapshot).certain;
    for id in stores.iter().filter(|id| !check.stores.contains(id) && !given_up.contains(id)) {
        if snapshot.stores.get(id).and_then(|store| store.status) == Some(StoreStatus::Offline) {
            check.needed_while_leaving.push(*id);
        } else {
            check.needed.push(*id);
        }
    }
}

/// A store that stays in the cluster, if possible a TiKV store that is Up. Of those it is the
/// newest, since most clusters have the same lowest IDs.
fn survivor(snapshot: &Snapshot, lost: &[StoreId]) -> Option<SurvivingStore> {
    let kept = snapshot.stores.values().filter(|store| {
        !lost.contains(&store.meta.id) && store.status != Some(StoreStatus::Tombstone)
    });
    let store = kept.max_by_key(|store| {
        (store.status == Some(StoreStatus::Up), store.meta.engine == Engine::TiKv, store.meta.id)
    })?;

    let address = shell::store_address(&store.meta);
    Some(SurvivingStore {
        id: store.meta.id,
        address: if address.placeholders().is_empty() { Some(address.into_string()) } else { None },
    })
}

/// Names that read alike in all languages, such as `TiKV 4 (10.0.1.4:20160)`.
fn store_names(snapshot: &Snapshot, stores: &[StoreId]) -> Vec<String> {
    let name = |id: &StoreId| match snapshot.stores.get(id) {
        Some(store) => {
            let address = shell::store_address(&store.meta);
            format!("{} {id} ({})", store.meta.engine.name(), address.as_str())
        }
        None => format!("store {id}"),
    };
    stores.iter().map(name).collect()
}
