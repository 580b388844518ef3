//! Asks the health rules which Regions take writes, for the log of [`WriteOutage`]s.
//!
//! The rules visit every peer, so they are asked only after an event that can change their answer,
//! just before the clock leaves its instant. The log is thus the same however the run is advanced.

use super::Cluster;
use crate::base::ids::{Millis, RegionId, StoreId};
use crate::base::region::PeerRole;
use crate::base::sorted::SortedSet;
use crate::health::Diagnosis;
use crate::proto::event::{EventKind, RecoveryStage};
use crate::runtime::write_outages::{RegionSurvey, WriteOutage};

impl Cluster {
    /// The stretches of time in which `region`, or else any Region, took no writes, oldest first.
    pub fn write_outages(&self, region: Option<RegionId>) -> impl Iterator<Item = &WriteOutage> {
        self.ctx.client_stats.outages.outages(region, self.now())
    }

    /// Updates the log with the events of the present instant, if `moment` is a later one.
    #[expect(clippy::wildcard_enum_match_arm, reason = "a few events out of all")]
    pub(super) fn update_outages_before_advancing_to(&mut self, moment: Millis) {
        let now = self.now();
        if moment <= now {
            return;
        }

        let mut needs_survey = false;
        for index in self.watched_events..self.events().len() {
            let log = &self.ctx.client_stats.outages;
            match self.events()[index].kind {
                // These can make any Region fail.
                EventKind::Commanded(_)
                | EventKind::StoreStopped(..)
                | EventKind::StorePaused(_)
                | EventKind::PdLeaderLost
                | EventKind::DiskUsageChanged { .. } => needs_survey = true,
                EventKind::RecoveryStage { stage: RecoveryStage::CollectReport, .. } => {
                    self.ctx.client_stats.outages.record_unsafe_recovery(now);
                }
                // These can end the failure of any Region.
                EventKind::StoreStarted(_)
                | EventKind::StoreResumed(_)
                | EventKind::PdLeaderElected
                | EventKind::RecoveryStage { .. }
                | EventKind::ReplicationUpdated { .. } => needs_survey |= log.has_failing_region(),
                EventKind::RegionsMerged { source, .. } => {
                    self.ctx.client_stats.outages.record_recovery(source, now);
                }
                EventKind::BecameLeader { region, .. }
                | EventKind::SteppedDown { region, .. }
                | EventKind::LeaderKnown { region, .. }
                    if log.is_failing_without_waiting_write(region)
                        && self.has_recovered(region) =>
                {
                    self.ctx.client_stats.outages.record_recovery(region, now);
                }
                EventKind::SnapshotApplied { region, store, .. }
                    if self.awaits_voter(region, store) =>
                {
                    self.ctx.client_stats.outages.record_awaited_snapshot(region, now);
                }
                _ => {}
            }
        }
        self.watched_events = self.events().len();

        if needs_survey {
            let survey = self.survey_regions();
            self.ctx.client_stats.outages.record_survey(&survey, now);
        }
    }

    fn survey_regions(&self) -> RegionSurvey {
        let facts = self.facts();
        let written: SortedSet<RegionId> = self.clients.written_regions().collect();
        let mut failing: SortedSet<RegionId> = if self.pd.gives_timestamps() {
            self.outages_in(&Diagnosis::from_facts(&facts)).into_keys().collect()
        } else {
            facts.regions.iter().map(|listed| listed.region.id).collect()
        };
        if written.is_empty() {
            return RegionSurvey { total: facts.regions.len(), written, failing };
        }
        failing.retain(|region| written.contains(region));
        RegionSurvey { total: written.len(), written, failing }
    }

    /// Whether a write to the Region would succeed now.
    fn has_recovered(&self, region: RegionId) -> bool {
        let Some(info) = self.pd.region(region) else { return false };
        self.pd.gives_timestamps() && self.do_leaders_take_writes(std::iter::once(info))
    }

    /// Whether `store` has a voter of a Region whose leader has entries that it could not commit.
    fn awaits_voter(&self, region: RegionId, store: StoreId) -> bool {
        let Some(leader) = self.leader_of(region) else { return false };
        let member = leader.region().peer_on(store);
        member.is_some_and(|peer| peer.role != PeerRole::Learner)
            && leader.commit_index() < leader.last_index()
    }
}
