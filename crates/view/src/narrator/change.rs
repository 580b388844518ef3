//! Statements of change, such as "TiKV 5 is the leader now", and the reasons of repairs.
//!
//! A state does not tell whether it is new: a store that leads may have led for an hour. So these
//! words need an [`ObservedChange`] or an [`ObservedReturn`]. Only [`RecentEvents`] builds these,
//! from events of the same cluster since the user's action.

use sim::fault::Node;
use sim::store::StoreStatus;
use sim::{Command, Event, EventId, EventKind, PdMemberId, RegionId, StoreId};
use text::text;

use crate::state::cluster_view::{MemberRole, RegionRow};
use crate::why::Question;
use crate::words::names::{listed_stores, store_name};
use crate::{ClusterView, Lang};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ObservedChange {
    event: EventId,
    kind: ChangeKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ChangeKind {
    /// The enlarged Region has elected this store.
    Leader(StoreId),
    LeaderOfRegion(RegionId, StoreId),
    AllRegionsLed,
    PdLeader(PdMemberId),
    WritesResumed,
    LeaderForced,
    RegionRecreated,
    RecoveryFinished,
    Blacklisted {
        from: StoreId,
        to: StoreId,
    },
    BlacklistCleared,
    LookupsEndedByRestart,
    Registered(StoreId),
    AllRegistered,
    StartedAsNew {
        old: StoreId,
        new: StoreId,
    },
    ReportAccepted(RegionId),
    LearnerAdded(StoreId),
    SnapshotArrived(StoreId),
    /// A snapshot has arrived at a time when its Region committed no writes.
    SnapshotSpared(StoreId),
    ReplicaRemoved(StoreId),
    StoreEmptied(StoreId),
    ScaleInCanceled,
    TombstonesErased,
    TombstoneKept(StoreId),
}

/// Stores that have started, resumed or got their links back since the user's action.
pub(super) struct ObservedReturn {
    stores: Vec<StoreId>,
}

/// The events of one cluster, from the user's last action up to the shown moment.
#[derive(Clone, Copy)]
pub(super) struct RecentEvents<'a> {
    /// The index of the first of them in the run.
    start: usize,
    events: &'a [Event],
}

impl<'a> RecentEvents<'a> {
    pub(super) fn new(all: &'a [Event], start: usize, view: &ClusterView) -> RecentEvents<'a> {
        RecentEvents { start, events: all.get(start..view.event_count).unwrap_or_default() }
    }

    /// The latest event in which `recognize` sees a change.
    pub(super) fn find(
        self,
        recognize: &dyn Fn(&EventKind) -> Option<ChangeKind>,
    ) -> Option<ObservedChange> {
        self.events.iter().enumerate().rev().find_map(|(index, event)| {
            let kind = recognize(&event.kind)?;
            Some(ObservedChange { event: EventId((self.start + index) as u64), kind })
        })
    }

    /// The election of a Region's present leader.
    pub(super) fn election(self, row: &RegionRow) -> Option<ObservedChange> {
        self.find(&|kind| match *kind {
            EventKind::BecameLeader { region, peer, .. }
                if region == row.region && row.leader == Some(peer.store) =>
            {
                Some(ChangeKind::LeaderOfRegion(region, peer.store))
            }
            _ => None,
        })
    }

    /// The return of those `stores` that are back. `None` if none is. A store emits `StoreStarted`
    /// only once it has reached PD.
    pub(super) fn return_of(self, stores: &[StoreId]) -> Option<ObservedReturn> {
        let is_back = |store: &StoreId| {
            self.events.iter().any(|event| match event.kind {
                EventKind::StoreStarted(id) | EventKind::StoreResumed(id) => id == *store,
                EventKind::Commanded(Command::Heal(None)) => true,
                EventKind::Commanded(Command::Heal(Some(ref links))) => {
                    links.from.iter().chain(&links.to).any(|node| *node == Node::Store(*store))
                }
                _ => false,
            })
        };
        let stores: Vec<StoreId> = stores.iter().copied().filter(is_back).collect();
        (!stores.is_empty()).then_some(ObservedReturn { stores })
    }

    /// The end of any store's scale-in.
    pub(super) fn finished_scale_in(self) -> Option<ObservedChange> {
        self.find(&|kind| match *kind {
            EventKind::StoreStatusChanged {
                store,
                from: StoreStatus::Offline,
                to: StoreStatus::Tombstone,
            } => Some(ChangeKind::StoreEmptied(store)),
            _ => None,
        })
    }

    /// The election of PD's present leader.
    pub(super) fn pd_election(self, view: &ClusterView) -> Option<ObservedChange> {
        let leader = view.pd.members.iter().find(|member| member.role == MemberRole::Leader)?;
        self.find(&|kind| match kind {
            EventKind::PdLeaderElected => Some(ChangeKind::PdLeader(leader.id)),
            _ => None,
        })
    }
}

impl ObservedReturn {
    pub(super) fn stores(&self) -> &[StoreId] {
        &self.stores
    }

    pub(super) fn clause(&self, view: &ClusterView, lang: Lang) -> String {
        let stores = listed_stores(view, &self.stores, lang);
        text!(lang, "change-returned", stores, count = self.stores.len())
    }
}

impl ObservedChange {
    /// The question whose chain of causes begins with the change's event.
    pub(super) fn question(self) -> Question {
        Question::Event(self.event)
    }

    pub(super) fn clause(self, view: &ClusterView, lang: Lang) -> String {
        use ChangeKind as C;
        let name = |store| store_name(view, store, lang);
        match self.kind {
            C::Leader(id) => text!(lang, "change-leader", store = name(id)),
            C::LeaderOfRegion(region, id) => {
                text!(lang, "change-leader-of", store = name(id), region)
            }
            C::AllRegionsLed => text!(lang, "change-all-led"),
            C::PdLeader(id) => text!(lang, "change-pd-leader", leader = view.pd_names.name(id)),
            C::WritesResumed => text!(lang, "change-writes-resumed"),
            C::LeaderForced => text!(lang, "change-leader-forced"),
            C::RegionRecreated => text!(lang, "change-recreated"),
            C::RecoveryFinished => text!(lang, "change-all-reported"),
            C::Blacklisted { from, to } => {
                text!(lang, "change-blacklisted", from = name(from), to = name(to))
            }
            C::BlacklistCleared => text!(lang, "change-blacklist-cleared"),
            C::LookupsEndedByRestart => text!(lang, "change-lookups-ended"),
            C::Registered(id) => text!(lang, "change-registered", store = name(id)),
            C::AllRegistered => text!(lang, "change-all-registered"),
            C::StartedAsNew { old, new } => {
                text!(lang, "change-started-as-new", old = name(old), new = name(new))
            }
            C::ReportAccepted(region) => text!(lang, "change-report-accepted", region),
            C::LearnerAdded(id) => text!(lang, "change-learner-added", store = name(id)),
            C::SnapshotArrived(id) => text!(lang, "change-snapshot", store = name(id)),
            C::SnapshotSpared(id) => text!(lang, "change-snapshot-spared", store = name(id)),
            C::ReplicaRemoved(id) => text!(lang, "change-replica-removed", store = name(id)),
            C::StoreEmptied(id) => text!(lang, "change-emptied", store = name(id)),
            C::ScaleInCanceled => text!(lang, "change-scale-in-canceled"),
            C::TombstonesErased => text!(lang, "change-tombstones-erased"),
            C::TombstoneKept(id) => text!(lang, "change-tombstone-kept", store = name(id)),
        }
    }
}
