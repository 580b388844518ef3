//! All advice keeps its promise: what is advised at many moments of the incidents and of random
//! runs is carried out in another copy of the run. The scope is healthy after the time that was
//! named, and only the stores that were named are given up.

use std::collections::BTreeSet;

use commands::{ConditionStatus, Request, Wait, wait_status};
use scenario::{Run, library};
use sim::health::HealthScope;
use sim::ids::{MINUTE, SECOND};
use sim::region::{Peer, PeerRole};
use sim::store::StoreState;
use sim::{Cluster, Command, EventKind, Millis, PdCommand, RegionId, Release, Setup, StoreId};
use sim_checks::sweep::{RandomPlan, ScriptAction};
use tests::console::enter;
use view::guide::{Advice, Remedy};
use view::{Lang, Projector};

/// So many moments of each incident, each twice as late as the one before: most happens early.
const MOMENTS: u32 = 8;
/// The seeds of the sweep that are looked at, each after every so many of its actions.
const SEEDS: u64 = 16;
const EVERY: usize = 12;

/// Between two commands: where all are pasted at once, and where a person types them.
const PACES_MS: [u64; 2] = [0, SECOND];

/// How many pieces of advice there were, and how many of them give up stores.
#[derive(Default)]
struct Count {
    checked: usize,
    given: usize,
    recoveries: usize,
}

impl Count {
    /// Carries out each advice on a table or a store in a copy of its own: on one of those that are
    /// not healthy, and next time on another.
    fn check(&mut self, cluster: &Cluster, copy: &dyn Fn() -> Cluster, name: &str) {
        let tables = cluster.tidb().tables().map(|table| HealthScope::Table(table.id));
        let scopes = tables.chain(cluster.stores().map(|store| HealthScope::Store(store.id())));
        let sick: Vec<HealthScope> = scopes.filter(|s| !cluster.health_of(*s).is_empty()).collect();
        let Some(scope) = sick.get(self.checked % sick.len().max(1)) else { return };
        self.checked += 1;
        for advice in Advice::all(cluster, *scope) {
            for pace_ms in PACES_MS {
                let name = format!("{name}, {scope:?}, {pace_ms} ms apart, {advice:?}");
                follow(&mut copy(), *scope, &advice, pace_ms, &name);
            }
            self.given += 1;
            let recovers = advice.steps.iter().any(is_recovery);
            self.recoveries += usize::from(recovers);
        }
    }

    /// That advice was given at all.
    fn assert_enough(&self) {
        let Count { given, recoveries, .. } = self;
        assert!(*given > 20 && *recoveries > 2, "{given}, of these {recoveries} recoveries");
    }
}

/// The same cluster once more: it is told the same at the same moments.
fn copy(setup: &Setup, release: Release, seed: u64, original: &Cluster) -> Cluster {
    let copy = Cluster::new(setup, release.behaviors(), seed);
    let mut copy = copy.expect("the original began with it");
    let advance = |copy: &mut Cluster, until: Millis| {
        if copy.now() < until {
            copy.advance(until);
        }
    };
    for event in original.events() {
        if let EventKind::Commanded(command) = &event.kind {
            advance(&mut copy, event.at);
            copy.apply(command).expect("the original has carried it out");
        }
    }
    advance(&mut copy, original.now());
    assert_eq!(copy.fingerprint(), original.fingerprint(), "seed {seed}, {:?}", original.now());
    copy
}

fn is_recovery(step: &Request) -> bool {
    matches!(step, Request::Command(Command::Pd(PdCommand::RemoveFailedStores { .. })))
}

fn follow(cluster: &mut Cluster, scope: HealthScope, advice: &Advice, pace_ms: u64, name: &str) {
    let (began, lost) = (cluster.now(), cluster.client_stats().lost());
    let before: BTreeSet<StoreId> = cluster.given_up_stores().collect();
    for step in &advice.steps {
        let command = match step {
            Request::Command(command) => command,
            Request::Wait(wait) => {
                pass(cluster, wait, name);
                continue;
            }
            Request::Query(_) => panic!("{name}: a query changes nothing"),
        };
        cluster.advance(cluster.now().after(pace_ms));
        if let Command::Pd(PdCommand::RemoveFailedStores { stores, auto_detect, .. }) = command {
            check_recovery(cluster, stores, *auto_detect, name);
        }
        cluster.apply(command).unwrap_or_else(|refusal| panic!("{name}: {refusal}"));
    }
    let typing_ms = pace_ms * advice.steps.len() as u64;
    let until = began.after(advice.takes_ms + typing_ms);
    cluster.advance(until.max(cluster.now()));
    // The trial has a second between two commands. What comes a second later may wait for a
    // leader's next report, and what comes a second sooner may meet another move of PD's balancing.
    let has_adjacent_commands = advice
        .steps
        .windows(2)
        .any(|pair| matches!(pair, [Request::Command(_), Request::Command(_)]));
    while (typing_ms > 0 || has_adjacent_commands)
        && !cluster.health_of(scope).is_empty()
        && cluster.now() < until.after(MINUTE)
    {
        cluster.advance(cluster.now().after(SECOND));
    }
    assert_eq!(cluster.health_of(scope), [], "{name}");
    let given_up: BTreeSet<StoreId> = cluster.given_up_stores().collect();
    let unnamed = given_up.difference(&before).find(|id| !advice.gives_up.contains(id));
    assert_eq!(unnamed, None, "{name}: given up, and not said");
    let is_tombstone = |id: &StoreId| {
        let record = cluster.pd().stores().get(id);
        record.is_some_and(|record| record.state == StoreState::Tombstone)
    };
    let accepted = advice.gives_up.iter().find(|id| !given_up.contains(id) && !is_tombstone(id));
    assert_eq!(accepted, None, "{name}: PD would accept it again");
    // How many writes are lost depends on the moment, and whether any are does not.
    let lost = cluster.client_stats().lost() - lost;
    assert_eq!(lost > 0, advice.lost_writes > 0, "{name}: {lost} writes are lost");
}

fn pass(cluster: &mut Cluster, wait: &Wait, name: &str) {
    let (Wait::For(ms) | Wait::Until { at_most_ms: ms, .. }) = wait;
    let end = cluster.now().after(*ms);
    if let Wait::For(_) = wait {
        cluster.advance(end);
    }
    while wait_status(wait, cluster) != ConditionStatus::Holds {
        assert!(cluster.now() < end, "{name}: {wait} never ends");
        cluster.advance(cluster.now().after(SECOND));
    }
}

/// Unsafe recovery is for regions that have lost their majority. It names every failed store that
/// PD has a record of, and no other.
fn check_recovery(cluster: &Cluster, stores: &[StoreId], auto_detect: bool, name: &str) {
    assert!(has_lost_a_majority(cluster), "{name}: every region has its majority");
    let runs = |id: &StoreId| cluster.store(*id).is_some_and(|store| store.is_running());
    let records = cluster.pd().stores();
    if auto_detect {
        let waits = |id: &&StoreId| records[*id].state != StoreState::Tombstone && !runs(id);
        assert_eq!(records.keys().find(waits), None, "{name}: PD would wait for its report");
    } else {
        // A Tombstone has to be named only if Regions have members there.
        let has_members =
            |id: &StoreId| cluster.dead_peers().iter().any(|(_, peer, _)| peer.store == *id);
        let is_needed =
            |id: &&StoreId| records[*id].state != StoreState::Tombstone || has_members(id);
        let unnamed = records.keys().filter(is_needed).find(|id| !runs(id) && !stores.contains(id));
        assert_eq!((unnamed, stores.iter().find(|id| runs(id))), (None, None), "{name}");
    }
}

fn has_lost_a_majority(cluster: &Cluster) -> bool {
    let known = cluster.pd().regions().map(|info| info.region.id);
    let regions: BTreeSet<RegionId> = cluster.region_ids().chain(known).collect();
    let answers = |id: RegionId, peer: &Peer| {
        let here = cluster.store(peer.store).and_then(|store| store.peer(id));
        here.is_some_and(|here| here.id() == peer.id)
    };
    regions.into_iter().filter(|id| cluster.leader_of(*id).is_none()).any(|id| {
        let cached = cluster.pd().region(id).map(|info| &info.region);
        let members = cluster.newest_region(id).or(cached).expect("someone knows the region");
        // A region that is changing its voters needs a majority of the old and of the new ones.
        [PeerRole::DemotingVoter, PeerRole::IncomingVoter].into_iter().any(|half| {
            let is_voter = |peer: &&Peer| peer.role == PeerRole::Voter || peer.role == half;
            let voters = members.peers.iter().filter(is_voter);
            2 * voters.clone().filter(|peer| answers(id, peer)).count() <= voters.count()
        })
    })
}

#[test]
fn advice_for_one_region_names_the_table_that_it_breaks_and_the_release() {
    let scenario = library::load(library::PLAYGROUND).expect("it is in the library");
    let releases = [Release::V8_5_2, Release::V8_5_8];
    let mut run = Run::from_releases(scenario, &releases, None).expect("it is sound");
    run.start_step(0);
    run.finish_script();
    enter(&mut run, "stop store 1; wait 40s; stop store 2; wait 40s");

    let scope = HealthScope::Region(RegionId(30));
    let clusters = run.clusters();
    let advice: Vec<_> =
        clusters.iter().map(|simulated| Advice::all(&simulated.cluster, scope)).collect();
    let view = Projector::default().project(&clusters[0].cluster);
    let names = releases.map(|release| release.to_string());
    let remedies = Remedy::all(&advice, &names, &view, Lang::En);

    let [start, recover] = &remedies[..] else { panic!("{remedies:#?}") };
    assert_eq!(start.title, "Start TiKV 1 and 2");
    assert!(start.results.iter().all(|result| result.is_good), "{start:#?}");

    let [with_bug, with_fix] = &recover.results[..] else { panic!("{recover:#?}") };
    assert!(!with_bug.is_good && with_bug.sentence.contains("writes worked again"), "{recover:#?}");
    assert_eq!(
        with_bug.warnings[0],
        "Other problems remain in 8.5.2: shop.stock has no working TiFlash replica."
    );
    let other_repairs = with_fix.other_repairs.as_deref().unwrap_or_default();
    assert!(other_repairs.contains("Add 2 TiKV"), "{recover:#?}");
    assert!(with_fix.sentence.contains("8.5.8, the cluster was healthy"), "{recover:#?}");
}

mod slow {
    use super::*;

    #[test]
    fn advice_in_the_incidents_keeps_its_promise() {
        let mut count = Count::default();
        for id in library::incident_ids() {
            let scenario = library::load(id).expect("the id is one of the list");
            for release in scenario.releases {
                let run = Run::from_releases(scenario.clone(), &[release], None);
                let mut run = run.expect("it is sound");
                run.start_all_steps();
                for halvings in (0..MOMENTS).rev() {
                    run.advance(Millis(scenario.end.0 >> halvings));
                    let cluster = &run.clusters()[0].cluster;
                    let copy = || copy(&scenario.setup, release, run.seed(), cluster);
                    count.check(cluster, &copy, &format!("{id}, {release}, {:?}", run.now()));
                }
            }
        }
        assert!(count.given > 0 && count.recoveries > 0, "no recovery was advised");
        count.assert_enough();
    }
}

mod random {
    use super::*;

    #[test]
    fn advice_in_random_runs_keeps_its_promise() {
        let mut count = Count::default();
        let seeds = seeds::sample(4, SEEDS);
        for seed in seeds.clone() {
            let RandomPlan { setup, release, actions, .. } =
                RandomPlan::for_release(seed, Release::V8_5_8);
            let cluster = Cluster::new(&setup, release.behaviors(), seed);
            let mut cluster = cluster.expect("a drawn setup keeps the rules of setups");
            for (done, action) in (1..).zip(&actions) {
                match action {
                    ScriptAction::Command(command) => {
                        let _refused = cluster.apply(command).is_err();
                    }
                    ScriptAction::Wait(ms) => {
                        cluster.advance(cluster.now().after(*ms));
                    }
                    ScriptAction::Upgrade(_) => unreachable!("the sweep stays on one release"),
                }
                if done % EVERY == 0 {
                    let copy = || copy(&setup, release, seed, &cluster);
                    count.check(&cluster, &copy, &format!("seed {seed}, after {done} actions"));
                }
            }
        }
        if seeds::include_all(&seeds, SEEDS) {
            count.assert_enough();
        }
    }
}
