//! Stores that PD has no record of, and whether it has given them up, for leaders that ask. This is
//! a fix proposed for tikv#18440, and is in no release. Today's PD forgets an erased store
//! entirely, so that it cannot tell one that is gone from one that has yet to register
//! (tikv#19980).

use crate::base::sorted::{SortedMap, SortedSet};

use super::operators::change::Change;
use crate::base::ids::{Millis, StoreId};
use crate::base::store::{DOWN_AFTER, StoreState};
use crate::pd::Pd;
use crate::pd::operators::scheduling::OperatorPlan;
use crate::proto::event::{EventLog, OperatorName};
use crate::proto::message::MemberQuestion;

/// PD's memory of stores it has no record of.
#[derive(Debug, Default)]
pub(in crate::pd) struct LostStores {
    /// Those whose record it erased itself.
    erased: SortedSet<StoreId>,
    /// When PD was first asked about each store without a record.
    first_asked: SortedMap<StoreId, Millis>,
}

impl LostStores {
    pub(in crate::pd) fn erase(&mut self, store: StoreId) {
        self.erased.insert(store);
    }

    /// The store has registered, perhaps anew.
    pub(in crate::pd) fn register(&mut self, store: StoreId) {
        self.erased.remove(&store);
        self.first_asked.remove(&store);
    }

    /// Whether a store without a record is given up: its record was erased, or it has not
    /// registered for as long as PD waits for any store that is down.
    fn gave_up(&mut self, store: StoreId, now: Millis) -> bool {
        let since = *self.first_asked.entry(store).or_insert(now);
        self.erased.contains(&store) || now.since(since) >= DOWN_AFTER
    }

    /// Feeds this state into the run's fingerprint.
    pub(in crate::pd) fn digest(&self, fold: &mut impl FnMut(u64)) {
        self.erased.iter().for_each(|store| fold(store.0));
        self.first_asked.iter().for_each(|(store, time)| fold(store.0 << 32 ^ time.0));
    }
}

impl Pd {
    /// Each store that is not a Tombstone, with its address.
    /// PD: `grpc_service.go:GetAllStores`.
    pub(crate) fn addresses(&self) -> Vec<(StoreId, String)> {
        let in_service = self.stores.values().filter(|store| store.state != StoreState::Tombstone);
        in_service.map(|store| (store.meta.id, store.meta.peer_address().into_owned())).collect()
    }

    /// Handles a leader's question about a member whose store PD does not know. PD removes the
    /// member if it has given the store up, and has the same epoch of the region as the leader.
    pub(crate) fn on_member_question(
        &mut self,
        now: Millis,
        question: MemberQuestion,
        events: &mut EventLog,
    ) {
        let MemberQuestion { region, epoch, member, cause } = question;

        // Asking `gave_up` also starts PD's wait for the store, so it is asked even during a halt.
        let has_record = self.stores.contains_key(&member.store);
        if has_record || !self.lost_stores.gave_up(member.store, now) || !self.may_patrol() {
            return;
        }

        let has_epoch = |info: &crate::pd::RegionInfo| info.region.epoch == epoch;
        let is_up_to_date = self.regions.get(region).is_some_and(has_epoch);
        let has_operator = self.operators.get(region).is_some();
        if !is_up_to_date || has_operator {
            return;
        }

        let change = Change::Remove(member);
        if let Some(steps) = self.steps_for(now, region, change) {
            let plan = OperatorPlan::for_change(OperatorName::RemoveLostPeer, change, steps);
            self.start_operator(now, region, plan, vec![cause], events);
        }
    }
}
