//! Finds a store's ID in a request. No `match` has a wildcard arm, so the compiler asks about
//! each new command. A missed ID would not be renumbered in a lesson's variants.

use commands::{ClusterMeasure, Condition, Query, Request, TikvCtlTarget, Wait};
use sim::command::MachineCommand;
use sim::fault::Node;
use sim::host::HostAction;
use sim::message::{PeerChange, RecoveryPlan};
use sim::tiup::has_node_id;
use sim::{AddOperator, Cluster, Command, PdCommand, Scheduler, StoreId, TikvTest};

/// Whether `request` names this store by its ID. An address, or a number in SQL, does not count.
pub(crate) fn names_store(request: &Request, id: StoreId) -> bool {
    match request {
        Request::Command(command) => in_command(command, id),
        Request::Query(query) => in_query(query, id),
        Request::Wait(Wait::Until { condition, .. }) => in_condition(condition, id),
        Request::Wait(Wait::For(_)) => false,
    }
}

/// The stores of `cluster` that a resolved `command` names, by their IDs or as TiUP's nodes.
pub(crate) fn stores_named_by(command: &Command, cluster: &Cluster) -> Vec<StoreId> {
    let node_ids = if let Command::Tiup(tiup) = command { tiup.nodes.filters().0 } else { &[] };
    let named = cluster.stores().filter(|store| {
        in_command(command, store.id())
            || node_ids.iter().any(|node_id| has_node_id(store.meta(), node_id))
    });
    named.map(|store| store.id()).collect()
}

fn in_command(command: &Command, id: StoreId) -> bool {
    match command {
        Command::LoseDisk(store) => *store == id,
        Command::StopStores(stores) | Command::StartStores(stores) => stores.contains(&id),
        Command::AddStores(stores) => stores.iter().any(|store| store.id == id),
        Command::Cut(links)
        | Command::Delay { links, .. }
        | Command::SetMessageFaults { links, .. }
        | Command::Heal(Some(links)) => {
            links.from.contains(&Node::Store(id)) || links.to.contains(&Node::Store(id))
        }
        Command::Machine(command) => in_machine_command(command, id),
        Command::Pd(command) => in_pd_command(command, id),
        Command::TikvTest(command) => in_test_command(command, id),
        Command::Heal(None)
        | Command::SetLoad { .. }
        | Command::SetReads { .. }
        | Command::SetQueries { .. }
        | Command::SetTiflashReplica { .. }
        | Command::ChangeTiflashReplicas(_)
        | Command::Table(..)
        | Command::Tiup(..)
        | Command::File(..)
        | Command::SetBehaviors(..)
        | Command::Invalid(..) => false,
    }
}

fn in_machine_command(command: &MachineCommand, id: StoreId) -> bool {
    match command {
        MachineCommand::PauseApply(store)
        | MachineCommand::ResumeApply(store)
        | MachineCommand::UnmountDisk(store)
        | MachineCommand::SlowDisk { store, .. }
        | MachineCommand::FillDisk { store, .. }
        | MachineCommand::ResizeDisk { store, .. }
        | MachineCommand::SkewClock { store, .. }
        | MachineCommand::RecreateRegion { store, .. }
        | MachineCommand::Tombstone { store, .. } => *store == id,
        MachineCommand::Restart(stores)
        | MachineCommand::Lose(stores)
        | MachineCommand::Pause(stores)
        | MachineCommand::Resume(stores)
        | MachineCommand::MountDisks(stores) => stores.contains(&id),
        MachineCommand::RemoveFailStores(removal) => {
            removal.store == id || removal.failed.contains(&id)
        }
        MachineCommand::OnHost(_, HostAction::TikvCtl(_, command)) => {
            in_machine_command(command, id)
        }
        MachineCommand::OnHost(_, HostAction::Mount(_) | HostAction::Systemctl(..)) => false,
    }
}

fn in_pd_command(command: &PdCommand, id: StoreId) -> bool {
    match command {
        PdCommand::DeleteStore(store)
        | PdCommand::DestroyStore(store)
        | PdCommand::CancelDeleteStore(store)
        | PdCommand::UpStore(store)
        | PdCommand::SetStoreLabels { store, .. }
        | PdCommand::SetStoreWeight { store, .. } => *store == id,
        PdCommand::RemoveFailedStores { stores, .. } | PdCommand::TransferRegion { stores, .. } => {
            stores.contains(&id)
        }
        PdCommand::SetStoreLimit { store, .. } => *store == Some(id),
        PdCommand::AddScheduler(scheduler) | PdCommand::RemoveScheduler(scheduler) => {
            *scheduler == Scheduler::EvictLeader(id)
        }
        PdCommand::AddOperator(operator) => in_operator(operator, id),
        PdCommand::StopPd
        | PdCommand::StartPd
        | PdCommand::StopMembers(..)
        | PdCommand::StartMembers(..)
        | PdCommand::DeleteMember(..)
        | PdCommand::ForceNewPdCluster
        | PdCommand::ForceNewPdClusterOn(..)
        | PdCommand::LoseMemberMachines(..)
        | PdCommand::LosePdLeader
        | PdCommand::LosePdDisks
        | PdCommand::DeployPd
        | PdCommand::RebuildPd { .. }
        | PdCommand::ResignPdLeader
        | PdCommand::RecoverPd
        | PdCommand::AbortRecovery
        | PdCommand::RemoveTombstone
        | PdCommand::DeleteRegionStorage(..)
        | PdCommand::DeleteRegionCache(..)
        | PdCommand::Rules(..)
        | PdCommand::SetMaxReplicas(..)
        | PdCommand::SetLocationLabels(..)
        | PdCommand::SetIsolationLevel(..)
        | PdCommand::SetReplication(..)
        | PdCommand::SetHaltScheduling(..)
        | PdCommand::Set(..)
        | PdCommand::RemoveEvictLeader
        | PdCommand::PauseScheduler { .. }
        | PdCommand::SetEvictBatch(..)
        | PdCommand::SplitRegion { .. }
        | PdCommand::RemoveOperator(..) => false,
    }
}

fn in_operator(operator: &AddOperator, id: StoreId) -> bool {
    match operator {
        AddOperator::RemovePeer { store, .. }
        | AddOperator::AddLearner { store, .. }
        | AddOperator::AddPeer { store, .. }
        | AddOperator::TransferLeader { store, .. } => *store == id,
        AddOperator::TransferPeer { from, to, .. } => *from == id || *to == id,
        AddOperator::MergeRegion { .. } => false,
    }
}

fn in_test_command(command: &TikvTest, id: StoreId) -> bool {
    match command {
        TikvTest::ExitForceLeader { store, .. } => *store == id,
        TikvTest::HandPlan { store, plan } => *store == id || in_plan(plan, id),
        TikvTest::ChangePeers { changes, .. } => changes.iter().any(|change| match change {
            PeerChange::AddVoter(peer)
            | PeerChange::AddLearner(peer)
            | PeerChange::Remove(peer) => peer.store == id,
        }),
        TikvTest::Request { .. } | TikvTest::CompactLog(..) => false,
    }
}

fn in_plan(plan: &RecoveryPlan, id: StoreId) -> bool {
    plan.force_leader.as_ref().is_some_and(|force| force.failed_stores.contains(&id))
        || plan.creates.iter().any(|region| region.peers.iter().any(|peer| peer.store == id))
        || plan
            .demotes
            .iter()
            .any(|demote| demote.failed_voters.iter().any(|peer| peer.store == id))
}

fn in_query(query: &Query, id: StoreId) -> bool {
    match query {
        Query::Store(store) | Query::RegionsOnStore(store) => *store == id,
        Query::Metrics(store) => *store == Some(id),
        Query::RaftRegion { at, .. } => matches!(at, TikvCtlTarget::Store(store) if *store == id),
        Query::Jq { query, .. } | Query::Piped(query, _) => in_query(query, id),
        Query::Stores(..)
        | Query::StoresShown(..)
        | Query::Regions
        | Query::Region(..)
        | Query::RegionOfKey(..)
        | Query::RegionsWith(..)
        | Query::Siblings(..)
        | Query::RegionsByKey
        | Query::TopRegions(..)
        | Query::StoreLimits
        | Query::Operators(..)
        | Query::Operator(..)
        | Query::Recovery
        | Query::Replication
        | Query::PlacementRules(..)
        | Query::RulesOfRegion(..)
        | Query::Schedulers
        | Query::RuleGroups
        | Query::Select(..)
        | Query::TableRegions { .. }
        | Query::Nodes(..)
        | Query::TiupOutput
        | Query::Members(..)
        | Query::Host(..)
        | Query::File(..)
        | Query::Config(..)
        | Query::CountRows { .. }
        | Query::Precheck(..)
        | Query::Alerts
        | Query::PdMetrics
        | Query::Faults
        | Query::ReplicationStatus
        | Query::Help
        | Query::HelpOn(..) => false,
    }
}

fn in_condition(condition: &Condition, id: StoreId) -> bool {
    match condition {
        Condition::StoreIs { store, .. } => *store == id,
        Condition::Disconnected(stores) | Condition::Running(stores) | Condition::Down(stores) => {
            stores.contains(&id)
        }
        Condition::Blacklisted { by, store } => *by == id || *store == id,
        Condition::Within(measure, _) => in_measure(measure, id),
        Condition::RecoveryFinished
        | Condition::Available(..)
        | Condition::NoLearners(..)
        | Condition::RecoveryFailed
        | Condition::AllLed
        | Condition::DeadPeers { .. }
        | Condition::FailedResolves { .. }
        | Condition::Healthy(..)
        | Condition::OrphanedResolveLoops { .. }
        | Condition::Writable(..)
        | Condition::SplitBrain
        | Condition::TiupFinished
        | Condition::PdHasLeader
        | Condition::PdMembersRun(..)
        | Condition::Alert(..) => false,
    }
}

fn in_measure(measure: &ClusterMeasure, id: StoreId) -> bool {
    match measure {
        ClusterMeasure::Leaders(store)
        | ClusterMeasure::Regions(store)
        | ClusterMeasure::Disk(store)
        | ClusterMeasure::Starts(store) => *store == id,

        ClusterMeasure::Progress(..)
        | ClusterMeasure::TiflashReplicas(..)
        | ClusterMeasure::SlowLeaders
        | ClusterMeasure::FailedWrites
        | ClusterMeasure::Errors(..)
        | ClusterMeasure::PdMembers
        | ClusterMeasure::LostWrites
        | ClusterMeasure::Replicas(..)
        | ClusterMeasure::Zones(..)
        | ClusterMeasure::Operators
        | ClusterMeasure::EvictedStores => false,
    }
}
