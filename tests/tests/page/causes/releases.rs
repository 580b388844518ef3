//! One action after an incident's end, in the release with the bug and in that with the fix. The
//! narrator and the large value have to be true of each.

use page_model::shown::narration::release_name;
use sim::StoreId;
use sim::pd::operators::steps::OpStep;
use view::judgement::Situation;
use view::narrator::{Advantage, HeadlineKind, Writes};
use view::picture::{PanelInput, PictureFocus, RaftDetail, Size, compose};
use view::scene::{Amount, ContrastMeasure, FailedService, Grade, Measurement, Scene, ZoomLevel};

use super::*;

const NAMES: [&str; 2] = ["Bug", "Fix"];

/// Both releases of an incident, which get the same actions.
pub(super) struct Pair {
    screen: Screen,
    /// The clusters at the end of the story.
    at_end: [ClusterView; 2],
}

impl Pair {
    pub(super) fn at_end_of(id: &str) -> Pair {
        let screen = screen_at_end_of(id, &[0, 1]);
        Pair { at_end: [0, 1].map(|index| screen.view(index).clone()), screen }
    }

    pub(super) fn enter(&mut self, lines: &str, seconds: u64) {
        self.screen.enter(lines);
        self.wait(seconds * SECOND);
    }

    pub(super) fn wait(&mut self, ms: u64) {
        self.screen.wait(ms);
    }

    pub(super) fn views(&self) -> [&ClusterView; 2] {
        [0, 1].map(|index| self.screen.view(index))
    }

    pub(super) fn cluster(&self, index: usize) -> &Cluster {
        self.screen.cluster(index)
    }

    fn narrate(&self, open_region: Option<RegionId>) -> Narration {
        self.with_neutral_names(self.screen.narrate(&[0, 1], open_region))
    }

    pub(super) fn last_scene(&self) -> Scene {
        last_scene(&self.screen)
    }

    /// The narration in that scene, which also tells the incident's symptom.
    pub(super) fn narrate_with_symptom(&self) -> Narration {
        self.with_neutral_names(self.screen.narrate_in(&[0, 1], self.last_scene()))
    }

    /// Replaces the names of the releases, which differ between incidents, with [`NAMES`].
    fn with_neutral_names(&self, mut narration: Narration) -> Narration {
        for (index, neutral) in NAMES.iter().enumerate() {
            let name = release_name(self.screen.model.state(), index);
            for text in [&mut narration.headline, &mut narration.sentence] {
                while let Some(start) = text.to_ascii_lowercase().find(&name.to_ascii_lowercase()) {
                    text.replace_range(start..start + name.len(), neutral);
                }
            }
        }
        narration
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

    assert_eq!(narration.headline, "TiKV 1 stopped, and only Fix can still write to this Region.");
    assert_eq!(
        narration.sentence,
        "Bug: Writes fail, because TiKV 3 is still waiting for a snapshot. Fix: Region 30 takes \
         writes, but other Regions do not."
    );
    assert_eq!(
        pair.amounts(ContrastMeasure::Verdict, Some(region)),
        [Amount::Writes(region, false), Amount::Writes(region, true)]
    );

    // Without new writes, the log is no longer compacted, and the next snapshot arrives.
    pair.enter("wait 1s", 30);
    assert!(pair.narrate(Some(region)).is_shared);
}

#[test]
fn elections_elsewhere_are_told_of_neither_one_release_nor_the_enlarged_region() {
    let mut pair = Pair::at_end_of("tikv-18872");
    pair.enter("restart store 1", 3);

    let narration = pair.narrate_with_symptom();

    assert!(narration.sentence.starts_with("Bug: "), "{narration:?}");
    let line = narration.elsewhere.expect("TiKV 1 has led other Regions");
    assert_eq!(line.text, "In each release, writes to other Regions fail.");
    for (region, is_elsewhere) in [(RegionId(30), true), (line.region, false)] {
        let scene = Scene::with_zoom(ZoomLevel::Region(region));
        let values = Measurement::for_each_cluster(ContrastMeasure::Verdict, &pair.views(), &scene);
        assert_eq!(values[0].is_outage_elsewhere, is_elsewhere, "Region {region}");
    }
}

#[test]
fn giving_up_the_tiflash_replica_leaves_the_symptom_open() {
    let mut pair = Pair::at_end_of("pd-9624");
    pair.enter("ALTER TABLE test.orders SET TIFLASH REPLICA 0", 120);

    let sentence = pair.narrate_with_symptom().sentence;

    assert!(sentence.starts_with("Bug: To see whether the problem is gone"), "{sentence}");
}

#[test]
fn releases_that_agree_share_a_clause() {
    let mut screen = screen_at_end_of("tikv-18872", &[1, 0, 1]);
    screen.enter("stop store 1; wait 1s");

    let narration = screen.narrate(&[0, 1, 2], Some(RegionId(30)));

    let [a, b, c] = [0, 1, 2].map(|index| release_name(screen.model.state(), index));
    assert_eq!(
        narration.headline,
        format!("TiKV 1 stopped, and only {a} and {c} can still write to this Region.")
    );
    let labels = narration.release_labels.iter().map(|label| &narration.sentence[label.clone()]);
    assert_eq!(labels.collect::<Vec<_>>(), [format!("{a} and {c}: "), format!("{b}: ")]);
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

    assert_eq!(pair.views()[0].matrix.rows.len(), pair.at_end[0].matrix.rows.len());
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
    assert_eq!(narration.headline, "TiFlash 503 joined and is still empty.");
    assert!(narration.stages.iter().all(|stage| stage.changed_stores.is_empty()));
}

#[test]
fn a_stopped_store_does_not_look_worse_in_the_fixed_release() {
    let mut pair = Pair::at_end_of("pd-10350");

    pair.enter("stop store 4", 1);

    let grades = pair.values(ContrastMeasure::State, None).into_iter().map(|value| value.grade);
    assert_eq!(grades.collect::<Vec<_>>(), [Grade::AtRisk; 2]);
}

#[test]
fn a_restart_of_pd_harms_both_releases_and_hides_no_blacklist() {
    let mut pair = Pair::at_end_of("tikv-19980");
    let count = pair.at_end[0].matrix.harmful_blacklistings().count();
    assert!(count > 0);

    pair.enter("stop pd", 30);
    let sentence = pair.narrate_with_symptom().sentence;
    assert!(sentence.starts_with("pd-1 is stopped. Writes and most reads need"), "{sentence}");

    pair.enter("start pd", 0);
    for _ in 0..20 {
        pair.enter("wait 1s", 0);
        assert_eq!(pair.views()[0].matrix.harmful_blacklistings().count(), count);
    }
}

#[test]
fn hidden_regions_that_the_large_value_counts_are_called_broken() {
    let mut pair = Pair::at_end_of("tikv-18872");
    let scene = pair.last_scene();
    let mut has_met_missing_snapshot = false;

    pair.enter("cut 2 1,3", 0);
    for _ in 0..30 {
        pair.enter("wait 1s", 0);
        let view = pair.views()[0];
        let detail = RaftDetail::from_cluster(pair.cluster(0), view, &scene);
        let input = PanelInput { cluster: 0, view, detail: &detail, heading: None };
        let picture = compose(&[input], &scene, &PictureFocus::default(), Size::new(1_345, 579));

        let mut failing =
            view.matrix.rows.iter().filter(|row| {
                !scene.is_about(row) && Situation::new(view, Some(row)).outage.is_some()
            });
        let hidden = picture.panels[0].hidden_regions.expect("one Region is enlarged");
        assert_eq!(hidden.broken, failing.clone().count());
        has_met_missing_snapshot |= failing.any(|row| view.matrix.accepts_writes(row));
    }
    assert!(has_met_missing_snapshot);
}

#[test]
fn a_release_without_a_tiflash_replica_is_not_better_off_when_tiflash_stops() {
    let mut pair = Pair::at_end_of("pd-10924");

    pair.enter("stop store 502", 2);

    assert_eq!(
        pair.narrate_with_symptom().headline,
        "TiFlash 502 stopped, and analytics fail in Fix too."
    );
}

mod random {
    use sim::prng::Prng;
    use view::judgement::short_reason;
    use view::narrator::Progress;

    use super::super::random::{WAITS_MS, random_action, random_region};
    use super::*;

    const ACTIONS: usize = 3;

    /// The answers to "Did that help?".
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    enum Trend {
        Gone,
        Smaller,
        Stays,
    }

    /// Whether the simulation itself knows a reason why writes to the subject fail.
    fn has_outage(cluster: &Cluster, open_region: Option<RegionId>) -> bool {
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
        let alone = [0, 1].map(|index| pair.screen.narrate(&[index], shown));
        let require = |holds: bool, what: &str| {
            let Narration { headline, sentence, .. } = &narration;
            if holds { Ok(()) } else { Err(format!("{what} in “{headline} {sentence}”")) }
        };

        match &narration.kind {
            _ if narration.is_shared => {
                let is_true = alone.iter().all(|own| own.headline == narration.headline);
                require(is_true, "an unnamed headline is true of only one release")?;
            }
            HeadlineKind::Uncompared => {
                let name = NAMES[narration.cluster_index];
                require(narration.headline.contains(name), "the release is not named")?;
            }
            HeadlineKind::BetterOff(advantage, better) => {
                let (better, worse) = (better[0], 1 - better[0]);
                require(!has_outage(pair.cluster(better), shown), "the better release is down")?;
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
            HeadlineKind::QueriesFailToo(_) => {
                let fails = |own: &Narration| own.stages[0].can_query == Some(false);
                require(alone.iter().all(fails), "queries work in one release")?;
            }
            HeadlineKind::Alike => {
                let [bug, fix] = alone.each_ref().map(|own| own.stages[0].progress);
                require(bug == fix, "the releases have come differently far")?;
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

        for (index, stage) in narration.stages.iter().enumerate() {
            let has_work =
                |store: &StoreId| has_work_on(pair.cluster(index), pair.views()[index], *store);
            require(stage.changed_stores.iter().all(has_work), "PD has no such work")?;
        }
        check_named_facts(pair, &narration, shown)?;
        Ok(narration.kind.clone())
    }

    /// The words under the name of the release at `index`. Empty if it has none.
    fn words_of(narration: &Narration, index: usize) -> &str {
        let label = |index: usize| format!("{}: ", NAMES[index]);
        let (_, words) = narration.sentence.split_once(&label(index)).unwrap_or_default();
        words.split(&label(1 - index)).next().unwrap_or_default().trim()
    }

    /// Checks that what stands under one release's name is not also true of the other: neither by
    /// that one's state, nor by what the narrator says about it alone.
    fn check_named_facts(
        pair: &Pair,
        narration: &Narration,
        shown: Option<RegionId>,
    ) -> Result<(), String> {
        if words_of(narration, 0).is_empty() != words_of(narration, 1).is_empty() {
            return Err(format!("only one release is named in “{}”", narration.sentence));
        }
        for (index, other) in [(0, 1), (1, 0)] {
            let words = words_of(narration, index);
            let alone = pair.screen.narrate(&[other], shown);
            let stage = &alone.stages[0];

            let mut facts = Vec::new();
            for fault in &pair.views()[other].findings.faults {
                let is_shared = pair.views()[index].findings.get(fault.code).is_some();
                if is_shared {
                    facts.push(format!("degraded ({})", short_reason(fault.code, Lang::En)));
                }
            }
            if stage.can_query == Some(false) {
                facts.push("but analytics fail".to_owned());
            }
            if let Some(voters) = stage.voters {
                facts.push(format!(
                    "Writes go on, with {} of {} voters",
                    voters.working, voters.total
                ));
            }

            let is_said_of_other =
                !words.is_empty() && (alone.headline == words || alone.sentence.starts_with(words));
            if is_said_of_other || facts.iter().any(|fact| words.contains(fact)) {
                return Err(format!("“{words}” is true of both in “{}”", narration.sentence));
            }
        }
        Ok(())
    }

    /// Holds the words on the incident's symptom against the large value. Returns what they say.
    fn check_symptom(pair: &Pair) -> Result<Option<Trend>, String> {
        let scene = pair.last_scene();
        let narration = pair.narrate_with_symptom();
        check_named_facts(pair, &narration, scene.region())?;
        let measure = scene.measure.expect("an incident has a large value");
        let runs = &pair.screen.model.runs;
        let before_action = runs.last_action().and_then(|action| runs.frame_before(action));
        let earlier_views =
            [0, 1].map(|index| &before_action.unwrap_or(&runs.frame).clusters[index]);
        let [before, now] = [earlier_views, pair.views()]
            .map(|views| Measurement::for_each_cluster(measure, &views, &scene)[0]);
        let is_replaced =
            FailedService::find(&pair.at_end.each_ref(), &pair.views(), &scene, None).is_some();

        let answers = [
            ("The problem is gone", Trend::Gone),
            ("The problem is smaller", Trend::Smaller),
            ("This Region is repaired", Trend::Smaller),
            ("This Region is available again", Trend::Smaller),
            ("The problem remains", Trend::Stays),
            ("Every Region accepts writes. Only a record of the problem", Trend::Stays),
        ];
        let answer = answers.iter().find(|(words, _)| words_of(&narration, 0).starts_with(words));
        let told = answer.map(|(_, trend)| *trend);
        // A count of lookups never falls, and in a story it is good once it has stopped growing.
        let is_total = matches!(measure, ContrastMeasure::Lookups | ContrastMeasure::LogLines);
        let agrees = match (told, before.amount, now.amount) {
            (Some(_), ..) if is_replaced => false,
            (Some(Trend::Gone), _, Amount::Health(_)) => {
                now.reason != Some(sim::health::Code::SnapshotCanceled)
            }
            (Some(Trend::Gone), ..) => now.grade == Grade::Good,
            (Some(_), ..) if is_total => now.grade >= Grade::AtRisk,
            (Some(Trend::Smaller), Amount::Count(old), Amount::Count(new)) => {
                (1..old).contains(&new)
            }
            (Some(Trend::Smaller), Amount::Percent(old), Amount::Percent(new)) => {
                // The value is that of the worst table, and lags behind a Region's new learner.
                let [served_before, served] = [earlier_views[0], pair.views()[0]].map(|view| {
                    let rows = view.matrix.rows.iter();
                    rows.filter_map(|row| view.matrix.serving_tiflash_stores(row).next()).count()
                });
                new > old || served > served_before
            }
            (Some(_), ..) => now.grade != Grade::Good,
            // An outcome beside the incident's own red value needs an answer.
            (None, ..) => {
                let stage = &narration.stages[0];
                let is_settled = stage.progress != Progress::UnderWay
                    && matches!(stage.writes, Writes::Work | Writes::Fail(_));
                let has_acted = action_start(&pair.screen).is_some();
                let asks_for_other_store = is_total
                    && pair.views()[0].matrix.failing_lookups().any(|lookup| {
                        pair.at_end[0].matrix.failing_lookups().all(|old| old.to != lookup.to)
                    });
                asks_for_other_store
                    || !has_acted
                    || !is_settled
                    || is_replaced
                    || now.grade != Grade::Broken
            }
        };
        if agrees {
            Ok(told)
        } else {
            Err(format!("“{}” stands above {now:?}", narration.sentence))
        }
    }

    fn check_values(pair: &Pair, shown: Option<RegionId>) -> Result<(), String> {
        use ContrastMeasure::{Tiflash, Unavailable, Verdict, Voters};
        for measure in [Unavailable, Tiflash, Voters, Verdict] {
            for (index, value) in pair.values(measure, shown).into_iter().enumerate() {
                let (cluster, view) = (pair.cluster(index), pair.views()[index]);
                let rows = view.matrix.rows.iter().map(|row| &**row);
                let mut subject = rows.filter(|row| shown.is_none_or(|open| open == row.region));
                let fails = if let Amount::Writes(region, _) = value.amount {
                    has_outage(cluster, Some(region))
                } else if value.measure == Tiflash {
                    subject.any(|row| view.can_query(row) == Some(false))
                } else {
                    has_outage(cluster, None)
                };
                if fails && (value.grade == Grade::Good || value.amount == Amount::Percent(100)) {
                    return Err(format!("{value:?} stands where its subject fails"));
                }
            }
        }
        Ok(())
    }

    /// Plays one seed, and collects the kinds of headline and the answers on the symptom.
    fn play(
        seed: u64,
        kinds: &mut Vec<HeadlineKind>,
        trends: &mut Vec<Trend>,
    ) -> Result<(), String> {
        let random = &mut Prng::new(seed);
        let id = seeds::choose(seed, library::incident_ids());
        let mut pair = Pair::at_end_of(id);
        let mut lines = vec![id.to_owned()];

        for _ in 0..ACTIONS {
            let requests = random_action(pair.views()[random.below(2)], random);
            lines.extend(requests.iter().map(ToString::to_string));
            pair.screen.issue(requests, ClusterTarget::All);
            for wait_ms in WAITS_MS {
                pair.wait(wait_ms);
                let with_lines = |fault| format!("{fault} after {}", lines.join("; "));
                trends.extend(check_symptom(&pair).map_err(with_lines)?);
                let region = random_region(pair.views()[0], random);
                let in_both = region.filter(|id| pair.views()[1].matrix.row(*id).is_some());
                for shown in [None, in_both] {
                    let kind =
                        check_values(&pair, shown).and_then(|()| check_narration(&pair, shown));
                    kinds.push(kind.map_err(with_lines)?);
                }
            }
        }
        Ok(())
    }

    #[test]
    fn what_is_said_after_an_incident_is_true_of_each_release() {
        const SEEDS: u64 = 32;
        let seeds = seeds::sample(library::incident_ids().count() as u64, SEEDS);
        let mut kinds = Vec::new();
        let mut trends = Vec::new();
        let mut failures = Vec::new();
        for seed in seeds.clone() {
            if let Err(fault) = play(seed, &mut kinds, &mut trends) {
                failures.push(format!("seed {seed}: {fault}"));
            }
        }
        assert!(failures.is_empty(), "{}", failures.join("\n"));

        if seeds::include_all(&seeds, SEEDS) {
            for trend in [Trend::Gone, Trend::Smaller, Trend::Stays] {
                assert!(trends.contains(&trend), "no play has met {trend:?}");
            }
            for kind in [
                HeadlineKind::Alike,
                HeadlineKind::BetterOff(Advantage::Writes, vec![1]),
                HeadlineKind::BetterOff(Advantage::Queries, vec![1]),
                HeadlineKind::Action,
            ] {
                assert!(kinds.contains(&kind), "no play has met {kind:?}");
            }
        }
    }
}
