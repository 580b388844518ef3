//! Plays the idle time between a scenario's last step and its `end`, but only until the cluster has
//! come to rest. In most scenarios, that time is much longer than the steps.
//!
//! A cluster is at rest if it is steady (see [`Settling`]) or *stalled*: PD keeps trying a repair
//! or a recovery that gets nowhere.

use scenario::{Request, Run};
use sim::ids::MINUTE;
use sim::region::RegionEpoch;
use sim::release::NotFound;
use sim::sorted::SortedSet;
use sim::{Cluster, Millis};

use crate::OutcomeFact;
use crate::outcome::{
    LONGEST_SETTLING_MS, SAMPLE_INTERVAL_MS, STEADY_SAMPLES, Settling, is_recovering,
};

/// A cluster is stalled after this long without progress, which lets an operator time out and be
/// tried again.
const STALLED_AFTER_MS: u64 = 30 * MINUTE;

/// Records when a cluster last made progress: a Region changed its range or its peers, or a
/// recovery began another round.
#[derive(Default)]
pub(crate) struct ProgressWatch {
    epochs: Vec<RegionEpoch>,
    recovery_step: u64,
    progressed_at: Millis,
}

impl ProgressWatch {
    pub(crate) fn observe(&mut self, cluster: &Cluster) {
        let epochs: Vec<_> = cluster.pd().regions().map(|info| info.region.epoch).collect();
        let recovery_step = cluster.pd().recovery().step();
        // TiUP and a recovery that has not missed its deadline both go on by themselves.
        let awaits_deadline = is_recovering(cluster) && cluster.pd().recovery().error().is_none();
        let is_under_way = awaits_deadline || cluster.tiup().is_busy();

        if is_under_way || epochs != self.epochs || recovery_step != self.recovery_step {
            *self = ProgressWatch { epochs, recovery_step, progressed_at: cluster.now() };
        }
    }
}

/// Advances a run whose steps are over until its only cluster is at rest, and returns the lasting
/// harms. Returns `None` if the run reaches `end` first. `watch` has observed the steps.
pub(crate) fn play_until_at_rest(
    run: &mut Run,
    end: Millis,
    mut watch: ProgressWatch,
) -> Option<SortedSet<OutcomeFact>> {
    // A command can have a late effect: a leader takes minutes to report a peer as down.
    let last_command =
        run.issued().iter().rfind(|issued| matches!(issued.request, Request::Command(_)));
    let commanded_at = last_command.map_or(Millis::ZERO, |issued| issued.at);
    let has_enough_samples_at = run.now().after(STEADY_SAMPLES as u64 * SAMPLE_INTERVAL_MS);
    let earliest = commanded_at.after(LONGEST_SETTLING_MS).max(has_enough_samples_at);

    let mut settling = Settling::begin(&run.clusters()[0].cluster);
    while run.now().after(SAMPLE_INTERVAL_MS) <= end && run.limit().is_none() {
        run.advance(run.now().after(SAMPLE_INTERVAL_MS));
        let cluster = &run.clusters()[0].cluster;
        settling.take_sample(cluster);
        watch.observe(cluster);

        let is_stalled = run.now().since(watch.progressed_at.max(commanded_at)) >= STALLED_AFTER_MS;
        let is_at_rest = settling.is_steady() || is_stalled;
        let awaits_store = awaits_down_store(cluster, end) || awaits_unknown_store(cluster);
        if is_at_rest && run.now() >= earliest && !awaits_store {
            return Some(settling.finish());
        }
    }
    run.advance(end.max(run.now()));
    None
}

/// Whether a silent store becomes Down in time to change the outcome at `end`, or did so too
/// recently for PD to have replaced its peers.
fn awaits_down_store(cluster: &Cluster, end: Millis) -> bool {
    let now = cluster.now();
    let mut silent = cluster.pd().stores().values().filter(|store| store.is_disconnected(now));
    silent.any(|store| {
        let down_at = store.last_heartbeat.unwrap_or_default().after(store.down_after_ms);
        down_at <= end.after(LONGEST_SETTLING_MS) && now < down_at.after(LONGEST_SETTLING_MS)
    })
}

/// Whether PD has yet to give up a store that it has no record of. With the fix that is proposed
/// for tikv#18440, such a store has a down time too, which begins with a failed lookup.
fn awaits_unknown_store(cluster: &Cluster) -> bool {
    let pd = cluster.pd();
    let mut peers = pd.regions().flat_map(|info| info.region.peers.iter());
    cluster.failed_resolves() > 0
        && cluster.behaviors().not_found == NotFound::Refresh
        && peers.any(|peer| !pd.stores().contains_key(&peer.store))
}

#[cfg(test)]
mod tests {
    use scenario::{SavedRun, Scenario, library};
    use sim::Release;

    use super::*;
    use crate::{HarmKind, Rerun};

    /// The minute at which a run of two hours with this step comes to rest, and its harms then.
    fn rest_after(step: &str, release: Release) -> (u64, Vec<HarmKind>) {
        let file = format!("scenario idle\nstore 1,2,3,4 tikv\ntable a.b\nstep\nwait 30s\n{step}");
        let scenario = Scenario::parse("idle", &file).expect("it is a scenario");
        let mut run = Run::from_releases(scenario, &[release], None).expect("it can run");
        run.start_all_steps();
        run.finish_script();

        let facts = play_until_at_rest(&mut run, Millis(120 * MINUTE), ProgressWatch::default())
            .expect("it comes to rest");
        (run.now().0 / MINUTE, facts.iter().map(|fact| fact.kind).collect())
    }

    #[test]
    fn the_proposed_fix_gets_the_time_to_give_up_unknown_stores() {
        let incident = library::load("tikv-18197").expect("it is in the library");
        let rerun = Rerun::from_saved(SavedRun::at_start(incident));

        let lookups = OutcomeFact { kind: HarmKind::Lookups, subject: String::new() };
        assert!(rerun.outcome(Release::V8_5_8).has(&lookups));
        assert!(!rerun.outcome(Release::Proposed).has(&lookups));
    }

    #[test]
    fn a_recovery_is_stalled_only_after_its_deadline() {
        // Store 2 never reports, and 6.5.0 ignores the deadline.
        let step = "stop store 1,2\nwait 1m\npd-ctl unsafe remove-failed-stores 1 --timeout 3600";

        let (_, harms) = rest_after(step, Release::V8_5_8);
        assert!(harms.contains(&HarmKind::RecoveryFailed), "{harms:?}");

        let (minute, harms) = rest_after(step, Release::V6_5_0);
        assert!(minute > 90 && harms.contains(&HarmKind::RecoveryStuck), "{minute}: {harms:?}");
    }

    #[test]
    fn a_store_is_awaited_only_if_it_becomes_down_before_the_end() {
        assert_eq!(rest_after("stop store 1", Release::V8_5_8), (42, Vec::new()));

        let patient = "pd-ctl config set max-store-down-time 5h\nstop store 1";
        assert_eq!(rest_after(patient, Release::V8_5_8), (12, vec![HarmKind::DeadMembers]));
    }
}
