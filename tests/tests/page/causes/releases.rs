//! One action after an incident's end, in the release with the bug and in that with the fix. The
//! narrator and the large value have to be true of each.

use sim::StoreId;
use sim::pd::steps::OpStep;
use view::guide::{Advantage, HeadlineKind, Writes};
use view::scene::{Amount, ContrastMeasure, FailedService, Grade, Measurement, Scene, ZoomLevel};

use super::*;

const NAMES: [&str; 2] = ["Bug", "Fix"];

/// Both releases of an incident, which get the same actions.
struct Pair {
    plays: [Play; 2],
    /// The clusters at the end of the story.
    at_end: [ClusterView; 2],
}

impl Pair {
    fn at_end_of(id: &str) -> Pair {
        let plays = [0, 1].map(|release| Play::at_end_of(id, release));
        Pair { at_end: plays.each_ref().map(|play| play.view.clone()), plays }
    }

    fn enter(&mut self, lines: &str, seconds: u64) {
        for play in &mut self.plays {
            play.enter(lines, 0);
            // The view follows each Region from its outage to its first write.
            for _ in 0..seconds {
                play.wait(SECOND);
            }
        }
    }

    fn views(&self) -> [&ClusterView; 2] {
        self.plays.each_ref().map(|play| &play.view)
    }

    fn narrate(&self, open_region: Option<RegionId>) -> Narration {
        let verdicts = self.views().map(Verdict::from_view);
        let clusters = [0, 1]
            .map(|index| self.plays[index].narrated(NAMES[index], &verdicts[index], open_region));
        Narration::new(&clusters, Lang::En)
    }

    /// The large values, where the incident's own one has this `measure`.
    fn values(&self, measure: ContrastMeasure, open_region: Option<RegionId>) -> Vec<Measurement> {
        let mut scene = Scene::with_zoom(open_region.map_or(ZoomLevel::Cluster, ZoomLevel::Region));
        scene.failed_service =
            FailedService::find(&self.at_end.each_ref(), &self.views(), &scene, None);
        let measure = scene.failed_service.map_or(measure, FailedService::measure);
        Measurement::for_each_cluster(measure, &self.views(), &scene)
    }

    fn amounts(&self, measure: ContrastMeasure, open_region: Option<RegionId>) -> Vec<Amount> {
        self.values(measure, open_region).iter().map(|value| value.amount).collect()
    }
}

/// The end of tikv-18872, where TiKV 3 lacks its snapshot only in the release with the bug. There,
/// the Region needs that store as soon as the other follower has stopped.
fn with_follower_stopped() -> Pair {
    let mut pair = Pair::at_end_of("tikv-18872");
    pair.enter("stop store 1", 1);
    pair
}

#[test]
fn one_failure_with_two_outcomes_has_a_clause_for_each_release() {
    let region = RegionId(30);
    let mut pair = with_follower_stopped();

    let narration = pair.narrate(Some(region));

    assert_eq!(narration.headline, "TiKV 1 stopped, and only Fix still takes writes.");
    assert_eq!(
        narration.sentence,
        "Bug: TiKV 3 still lacks its snapshot, so it cannot confirm a write. \
         Fix: Region 30 takes writes, but other Regions do not."
    );
    assert_eq!(
        pair.amounts(ContrastMeasure::Verdict, Some(region)),
        [Amount::Writes(region, false), Amount::Writes(region, true)]
    );

    // Without new writes, the log is no longer compacted, and the next snapshot arrives.
    pair.enter("wait 1s", 30);
    assert!(pair.narrate(Some(region)).is_shared());
}

#[test]
fn releases_that_agree_share_a_clause() {
    let pair = with_follower_stopped();
    let verdicts = pair.views().map(Verdict::from_view);

    let clusters = [("A", 1), ("B", 0), ("C", 1)].map(|(name, index)| {
        pair.plays[index].narrated(name, &verdicts[index], Some(RegionId(30)))
    });
    let narration = Narration::new(&clusters, Lang::En);

    assert_eq!(narration.headline, "TiKV 1 stopped, and only A and C still take writes.");
    let labels = narration.release_labels.iter().map(|label| &narration.sentence[label.clone()]);
    assert_eq!(labels.collect::<Vec<_>>(), ["A and C: ", "B: "]);
}

#[test]
fn a_recovery_that_runs_in_only_one_release_is_told_under_its_name() {
    let mut pair = Pair::at_end_of("pd-6107");

    pair.enter("add store 7 tikv", 5);

    let narration = pair.narrate(None);
    assert!(!narration.headline.contains("recovery"), "{narration:?}");
    assert!(
        narration.sentence.starts_with("Bug: Unsafe recovery is running. Fix:"),
        "{narration:?}"
    );
}

#[test]
fn clusters_that_are_wholly_down_both_say_all() {
    let mut pair = Pair::at_end_of("live-store-tombstone");

    pair.enter("stop pd", 1);

    assert_eq!(pair.amounts(ContrastMeasure::Unavailable, None), [Amount::All; 2]);
}

#[test]
fn a_region_whose_last_running_replica_stops_keeps_its_row_and_still_counts() {
    let mut pair = Pair::at_end_of("live-store-tombstone");
    let amount = pair.amounts(ContrastMeasure::Unavailable, None)[0];

    pair.enter("stop store 3", 30);

    assert_eq!(pair.plays[0].view.matrix.rows.len(), pair.at_end[0].matrix.rows.len());
    assert_eq!(pair.amounts(ContrastMeasure::Unavailable, None)[0], amount);
}

#[test]
fn failing_queries_take_the_place_of_the_tiflash_progress() {
    let mut pair = Pair::at_end_of("tikv-18440");
    let tiflash = ContrastMeasure::Tiflash;
    assert_eq!(pair.amounts(tiflash, None), [Amount::Percent(0), Amount::Percent(100)]);

    pair.enter("stop store 503", 1);

    assert_eq!(pair.amounts(tiflash, None), [Amount::Queries(false); 2]);
}

#[test]
fn the_stage_names_the_one_region_that_fails() {
    let narration = with_follower_stopped().narrate(Some(RegionId(30)));

    let regions = narration.stages.iter().map(|stage| stage.region);
    assert_eq!(regions.collect::<Vec<_>>(), [Some(RegionId(30)), None]);
}

#[test]
fn a_new_store_that_gets_nothing_is_told_as_empty() {
    let mut pair = Pair::at_end_of("pd-10924");

    pair.enter("add store 503 tiflash", 20);

    let narration = pair.narrate(None);
    assert_eq!(narration.headline, "TiFlash 503 joined, and is still empty.");
    assert!(narration.stages.iter().all(|stage| stage.changed_stores.is_empty()));
}

mod random {
    use sim::prng::Prng;

    use super::super::random::{WAITS_MS, random_action};
    use super::*;

    const ACTIONS: usize = 3;

    /// Whether the simulation itself knows a reason why writes to the subject fail.
    fn has_outage(play: &Play, open_region: Option<RegionId>) -> bool {
        let cluster = play.cluster();
        let is_subject = |region: &RegionId| open_region.is_none_or(|open| open == *region);
        !cluster.pd().gives_timestamps() || cluster.outages().keys().any(is_subject)
    }

    /// Whether an operator adds or removes a replica on `store`, or a peer there awaits its data.
    fn has_work_on(cluster: &Cluster, view: &ClusterView, store: StoreId) -> bool {
        let mut steps = cluster.pd().operators().flat_map(|operator| operator.steps.iter());
        let has_step = steps.any(|step| {
            let (OpStep::AddLearner(peer) | OpStep::RemovePeer(peer)) = step else { return false };
            peer.store == store
        });
        let mut members = view.matrix.rows.iter().filter(|row| row.replica_on(store).is_some());
        has_step
            || members.any(|row| {
                let peer = cluster.store(store).and_then(|store| store.peer(row.region));
                peer.is_none_or(|peer| !peer.is_initialized())
            })
    }

    /// Holds the words about both releases against what the narrator says about each alone.
    fn check_narration(pair: &Pair, shown: Option<RegionId>) -> Result<HeadlineKind, String> {
        let narration = pair.narrate(shown);
        let alone = pair.plays.each_ref().map(|play| play.narrate(shown));
        let require = |holds: bool, what: &str| {
            let Narration { headline, sentence, .. } = &narration;
            if holds { Ok(()) } else { Err(format!("{what} in “{headline} {sentence}”")) }
        };

        match &narration.kind {
            HeadlineKind::Stage(alike) if alike.len() == 2 => {
                let is_true = alone.iter().all(|own| own.headline == narration.headline);
                require(is_true, "an unnamed headline is true of only one release")?;
            }
            HeadlineKind::Stage(alike) => {
                require(narration.headline.contains(NAMES[alike[0]]), "the release is not named")?;
            }
            HeadlineKind::BetterOff(advantage, better) => {
                let (better, worse) = (better[0], 1 - better[0]);
                require(!has_outage(&pair.plays[better], shown), "the better release is down")?;
                let [better, worse] = [better, worse].map(|index| &alone[index].stages[0]);
                let differs = match advantage {
                    Advantage::Writes => matches!(worse.writes, Writes::Fail(_)),
                    Advantage::Queries => better.can_query > worse.can_query,
                    Advantage::Outcome => better.progress != worse.progress,
                };
                require(differs, "no release is better off")?;
            }
            HeadlineKind::WritesFail => {
                let fails = |own: &Narration| own.stages[0].writes != Writes::Work;
                require(alone.iter().all(fails), "writes work in one release")?;
            }
            HeadlineKind::Action | HeadlineKind::Repaired(_) => {}
        }

        // A sentence without a label is that of each release, or tells a state that they share.
        if narration.release_labels.is_empty() {
            let [bug, fix] = alone.each_ref().map(|own| own.stages[0].writes == Writes::Work);
            let start =
                |own: &Narration| own.sentence.split_inclusive(". ").next().map(str::to_owned);
            let is_shared = bug == fix || start(&alone[0]) == start(&alone[1]);
            require(is_shared, "an unnamed sentence is true of only one release")?;
        }

        for (play, stage) in pair.plays.iter().zip(&narration.stages) {
            let has_work = |store: &StoreId| has_work_on(play.cluster(), &play.view, *store);
            require(stage.changed_stores.iter().all(has_work), "PD has no such work")?;
        }
        Ok(narration.kind.clone())
    }

    fn check_values(pair: &Pair, shown: Option<RegionId>) -> Result<(), String> {
        use ContrastMeasure::{Tiflash, Unavailable, Verdict, Voters};
        for measure in [Unavailable, Tiflash, Voters, Verdict] {
            for (play, value) in pair.plays.iter().zip(pair.values(measure, shown)) {
                let rows = play.view.matrix.rows.iter().map(|row| &**row);
                let mut subject = rows.filter(|row| shown.is_none_or(|open| open == row.region));
                let fails = if let Amount::Writes(region, _) = value.amount {
                    has_outage(play, Some(region))
                } else if value.measure == Tiflash {
                    subject.any(|row| play.view.can_query(row) == Some(false))
                } else {
                    has_outage(play, None)
                };
                if fails && (value.grade == Grade::Good || value.amount == Amount::Percent(100)) {
                    return Err(format!("{value:?} stands where its subject fails"));
                }
            }
        }
        Ok(())
    }

    /// Plays one seed, and collects the kinds of headline.
    fn play(seed: u64, kinds: &mut Vec<HeadlineKind>) -> Result<(), String> {
        let random = &mut Prng::new(seed);
        let incidents: Vec<_> = library::incident_ids().collect();
        let id = incidents[seed as usize % incidents.len()];
        let mut pair = Pair::at_end_of(id);
        let mut lines = vec![id.to_owned()];

        for _ in 0..ACTIONS {
            let requests = random_action(&pair.plays[random.below(2)].view, random);
            lines.extend(requests.iter().map(ToString::to_string));
            for play in &mut pair.plays {
                play.act(requests.clone());
            }
            for wait_ms in WAITS_MS {
                for play in &mut pair.plays {
                    play.wait(wait_ms);
                }
                let region = random.one_of(&pair.plays[0].view.matrix.rows).region;
                let is_in_both = pair.plays[1].view.matrix.row(region).is_some();
                for shown in [None, is_in_both.then_some(region)] {
                    let kind =
                        check_values(&pair, shown).and_then(|()| check_narration(&pair, shown));
                    kinds
                        .push(kind.map_err(|fault| format!("{fault} after {}", lines.join("; ")))?);
                }
            }
        }
        Ok(())
    }

    #[test]
    fn what_is_said_after_an_incident_is_true_of_each_release() {
        const SEEDS: u64 = 32;
        let seeds = seeds::range(SEEDS);
        let mut kinds = Vec::new();
        let mut failures = Vec::new();
        for seed in seeds.clone() {
            if let Err(fault) = play(seed, &mut kinds) {
                failures.push(format!("seed {seed}: {fault}"));
            }
        }
        assert!(failures.is_empty(), "{}", failures.join("\n"));

        if seeds::include_all(&seeds, SEEDS) {
            for kind in [
                HeadlineKind::Stage(vec![0, 1]),
                HeadlineKind::BetterOff(Advantage::Writes, vec![1]),
                HeadlineKind::BetterOff(Advantage::Queries, vec![1]),
                HeadlineKind::Action,
            ] {
                assert!(kinds.contains(&kind), "no play has met {kind:?}");
            }
        }
    }
}
