//! What a cluster is doing by itself, for the line of a story's step while it waits.

use sim::event::{RecoveryStage, ResolveVerdict};
use sim::{EventKind, StoreId};
use text::text;

use crate::ClusterView;
use crate::judgement::{Situation, WaitReason};
use crate::picture::drawn_blacklisting;
use crate::scene::{Scene, SceneSubject};
use crate::state::blacklists::Blacklisting;
use crate::state::cluster_view::{LookupState, OperatorView, RegionRow};
use crate::state::missing_record::MissingRecord;
use crate::words::names::Naming;

/// Work that goes on without a command. Of several, the first in this order is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ClusterWork {
    /// Unsafe recovery has waited unusually long for this store's report.
    RecoveryAwaits(StoreId),
    Recovery(RecoveryStage),
    PdElection,
    /// A store gives up on another one that has yet to register with PD.
    Blacklisting(Blacklisting),
    /// Stores retry a failed address lookup.
    Lookups,
    Election,
    /// PD has no record of a Region whose leader has yet to report.
    Reports,
    AddingReplica,
    MovingReplica,
    RemovingReplica,
}

impl ClusterWork {
    /// The work on what `scene` draws. `None` if nothing happens there.
    pub fn from_view(view: &ClusterView, scene: &Scene) -> Option<ClusterWork> {
        let open_row = scene.region().and_then(|region| view.matrix.row(region));
        let waits_for = Situation::new(view, open_row.map(|row| &**row)).waits_for;
        if waits_for == Some(WaitReason::Recovery) {
            return Some(match view.overdue_reports().next() {
                Some(store) => ClusterWork::RecoveryAwaits(store),
                None => ClusterWork::Recovery(view.pd.recovery.stage),
            });
        }
        if waits_for == Some(WaitReason::PdElection) {
            return Some(ClusterWork::PdElection);
        }

        if let Some(entry) = drawn_blacklisting(view, scene)
            && view.matrix.store(entry.target).is_some_and(|store| store.is_gone())
        {
            return Some(ClusterWork::Blacklisting(entry));
        }

        // A scene about lookups draws no Regions.
        if scene.subject == SceneSubject::Lookups {
            let mut lookups = view.matrix.failed_lookups.iter();
            let is_retrying = lookups.any(|lookup| lookup.state == LookupState::Retrying);
            return is_retrying.then_some(ClusterWork::Lookups);
        }
        if waits_for == Some(WaitReason::Election) {
            return Some(ClusterWork::Election);
        }
        if !view.pd.is_serving {
            return None;
        }

        let is_unreported = |row: &RegionRow| {
            row.leader.is_some() && view.missing_record(row) == Some(MissingRecord::Unreported)
        };
        if view.matrix.rows.iter().any(|row| scene.is_about(row) && is_unreported(row)) {
            return Some(ClusterWork::Reports);
        }
        let is_shown = |region| view.matrix.row(region).is_some_and(|row| scene.is_about(row));
        view.pd
            .operators
            .iter()
            .filter(|operator| is_shown(operator.region) && view.matrix.can_proceed(operator))
            .filter_map(ClusterWork::from_operator)
            .min()
    }

    /// `None` for an operator that neither adds nor removes a replica.
    fn from_operator(operator: &OperatorView) -> Option<ClusterWork> {
        match (operator.adds_replica, operator.source.is_some()) {
            (true, true) => Some(ClusterWork::MovingReplica),
            (true, false) => Some(ClusterWork::AddingReplica),
            (false, true) => Some(ClusterWork::RemovingReplica),
            (false, false) => None,
        }
    }

    /// Whether a step cannot be followed without a line about it.
    pub fn is_essential(self) -> bool {
        matches!(
            self,
            ClusterWork::RecoveryAwaits(_)
                | ClusterWork::Recovery(_)
                | ClusterWork::Blacklisting(_)
        )
    }

    /// Whether an event can be the start of essential work in `scene`.
    pub fn may_begin_with(event: &EventKind, scene: &Scene) -> bool {
        match event {
            EventKind::RecoveryStage { .. } => true,
            EventKind::ResolveFailed { verdict: ResolveVerdict::Blacklisted, .. } => {
                scene.shows_both_pd_lists()
            }
            _ => false,
        }
    }

    /// Whether PD does it in turns, with pauses that its store limits impose.
    pub fn has_pauses(self) -> bool {
        matches!(
            self,
            ClusterWork::AddingReplica | ClusterWork::MovingReplica | ClusterWork::RemovingReplica
        )
    }

    /// Says what goes on, as a clause without a full stop.
    pub fn clause(self, naming: Naming<'_>) -> String {
        use RecoveryStage as S;
        let key = match self {
            ClusterWork::RecoveryAwaits(store) => return text!(naming, "work-awaits", store),
            ClusterWork::Recovery(S::Idle | S::CollectReport) => "work-collect",
            ClusterWork::Recovery(S::TombstoneTiFlashLearner) => "work-destroy",
            ClusterWork::Recovery(S::ForceLeaderForCommitMerge | S::ForceLeader) => "work-force",
            ClusterWork::Recovery(S::DemoteFailedVoter) => "work-demote",
            ClusterWork::Recovery(S::CreateEmptyRegion) => "work-create-empty",
            ClusterWork::Recovery(S::ExitForceLeader | S::Finished | S::Failed) => "work-exit",
            ClusterWork::Blacklisting(Blacklisting { owner, target }) => {
                return text!(naming, "work-blacklisting", owner = naming.store(owner), target);
            }
            ClusterWork::PdElection => "work-pd-election",
            ClusterWork::Lookups => "work-lookups",
            ClusterWork::Election => "work-election",
            ClusterWork::Reports => "work-reports",
            ClusterWork::AddingReplica => "work-adding",
            ClusterWork::MovingReplica => "work-moving",
            ClusterWork::RemovingReplica => "work-removing",
        };
        naming.lang.text(key).to_owned()
    }
}
