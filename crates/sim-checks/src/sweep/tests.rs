//! Plans can be carried out, are the seed's, and what fails is named and shortened.

use std::sync::LazyLock;

use sim::sorted::SortedSet;

use scenario::{Run, Scenario};
use sim::invariants::Invariant;

use super::anomaly::{Anomaly, SweepFinding};
use super::convergence::SweepRun;
use super::limits::{KNOWN_LIMITS, known_limit};
use super::shrink::{as_scenario, shrink};
use super::summary::Summary;
use scenario::Request;

use super::*;

#[test]
fn plans_are_the_seed_s_and_differ_between_seeds() {
    assert_eq!(RandomPlan::from_seed(7), RandomPlan::from_seed(7));
    assert_ne!(RandomPlan::from_seed(7).actions, RandomPlan::from_seed(8).actions);
    let (old, new) =
        (RandomPlan::for_release(7, Release::V8_5_2), RandomPlan::for_release(7, Release::V8_5_8));
    assert_eq!((old.setup, old.actions), (new.setup, new.actions));
}

/// The search for this seed is slow, so its tests share it.
static DEAD_LEARNER_IN_8_5_2: LazyLock<u64> =
    LazyLock::new(|| first(Anomaly::DeadLearner, Release::V8_5_2));

/// The first seed that comes to a finding, which has to be one of the first few hundred.
fn first(anomaly: Anomaly, release: Release) -> u64 {
    let finds = |seed: &u64| {
        let found = SweepRun::from_plan(&RandomPlan::for_release(*seed, release)).findings;
        found.iter().any(|found| found.anomaly == anomaly)
    };
    (0..300).find(finds).unwrap_or_else(|| panic!("no seed comes to {anomaly:?}"))
}

/// How the lines begin that some of the first few hundred plans have to hold.
const DRAWN: &[&str] = &[
    "tiup cluster scale-in",
    "tiup cluster scale-out",
    "tiup cluster prune",
    "tiup cluster restart",
    "tiup cluster reload",
    "fill disk of",
    "resize disk of",
    "tikv-ctl",
    "pd-ctl store label",
    "pd-ctl scheduler pause",
    "pd-ctl config set replica-schedule-limit",
    "stop store",
    "start store",
    "add store",
    "lose disk of",
    "unmount disk of",
    "mount disk of",
    "pause store",
    "resume store",
    "pause apply of",
    "resume apply of",
    "slow disk of",
    "skew clock of",
    "cut",
    "delay",
    "drop",
    "duplicate",
    "reorder",
    "heal",
    "load",
    "read",
    "query",
    "stop pd",
    "start pd",
    "stop pd 1",
    "start pd 2",
    "lose pd leader",
    "lose pd disks",
    "pd-recover --cluster-id",
    "pd-ctl member leader resign",
    "curl -X DELETE",
    "pd-recover --from-old-member",
    "pd-server --force-new-cluster",
    "pd-ctl unsafe remove-failed-stores --auto-detect",
    "pd-ctl unsafe remove-failed-stores abort",
    "pd-ctl store remove-tombstone",
    "pd-ctl store delete",
    "pd-ctl store cancel-delete",
    "pd-ctl operator add remove-peer",
    "pd-ctl operator add add-peer",
    "pd-ctl operator add add-learner",
    "pd-ctl operator add transfer-peer",
    "pd-ctl operator add transfer-leader",
    "pd-ctl operator add split-region",
    "pd-ctl operator add merge-region",
    "pd-ctl operator remove",
    "pd-ctl scheduler add evict-leader-scheduler",
    "pd-ctl scheduler remove balance-leader-scheduler",
    "pd-ctl config set max-replicas",
    "pd-ctl config set max-merge-region-size",
    "pd-ctl config set split-merge-interval",
    "pd-ctl config set max-store-down-time",
    "pd-ctl config set halt-scheduling",
    "pd-ctl config set replication-mode",
    "ALTER TABLE",
];

/// The plan as a scenario without its actions.
fn as_text(plan: &RandomPlan) -> String {
    let both = |text: &str| scenario::Text { en: text.to_owned(), zh: text.to_owned() };
    let scenario = Scenario {
        variant: 0,
        minutes: None,
        cluster_name: None,
        other_hosts: Vec::new(),
        versions: Vec::new(),
        unknown_releases: Vec::new(),
        input_mode: Default::default(),
        layout: Default::default(),
        dial: None,
        dial_mistake: None,
        deal: None,
        id: "drawn".to_owned(),
        title: both("Drawn"),
        opening: both("A drawn cluster."),
        seed: plan.seed,
        setup: plan.setup.clone(),
        steps: Vec::new(),
        end: Millis(SECOND),
        releases: scenario::Releases::default(),
        causes: Vec::new(),
        exercise: None,
        expectations: Vec::new(),
    };
    scenario.to_string()
}

#[test]
fn a_broken_invariant_is_never_a_known_limit() {
    let listed = KNOWN_LIMITS.iter().map(|limit| limit.anomaly);
    assert!(listed.clone().all(|anomaly| !matches!(anomaly, Anomaly::BrokenInvariant(_))));
    for limit in &KNOWN_LIMITS {
        assert!(!limit.source.is_empty() && !limit.sentence.is_empty());
        assert!(Release::ALL.iter().any(|release| (limit.applies)(&release.behaviors())));
    }
    let behaviors = Release::V8_5_8.behaviors();
    for anomaly in [Anomaly::DeadLearner, Anomaly::BlacklistedLiveStore, Anomaly::RecoveryFailed] {
        assert!(known_limit(anomaly, &behaviors).is_none(), "8.5.8 has {anomaly:?}");
    }
}

#[test]
fn a_summary_names_each_finding_once_a_trial_with_its_first_seed() {
    let found = |anomaly, details: &str| SweepFinding { anomaly, details: details.to_owned() };
    let invariant = Anomaly::BrokenInvariant(Invariant::EpochMonotone);
    let mut summary = Summary::new(Release::V8_5_8);
    summary.count(9, &[found(invariant, "late"), found(Anomaly::LoopForErasedStore, "a loop")]);
    summary.count(4, &[found(invariant, "early"), found(invariant, "again")]);
    summary.count(5, &[]);
    assert_eq!(summary.runs_with(invariant), 2);
    let failures: Vec<_> =
        summary.failures().map(|(f, t)| (f, t.first_seed, &*t.details)).collect();
    assert_eq!(failures, [(invariant, 4, "early")]);
    let printed = summary.to_string();
    assert!(printed.contains("3 seeds under 8.5.8, 1 of them without an anomaly"), "{printed}");
    assert!(printed.contains("FAILURE, first seed 4: early"), "{printed}");
}

mod slow {
    use super::*;

    #[test]
    fn every_seed_draws_a_cluster_that_can_be_built_and_enough_to_do() {
        for seed in 0..500 {
            let whole = RandomPlan::for_release(seed, Release::V8_5_8);
            for plan in [RandomPlan::from_seed(seed), whole] {
                assert_eq!(plan.setup.check(), Ok(()), "seed {seed}");
                assert!((3..=9).contains(&plan.setup.stores.len()), "seed {seed}");
                assert!((1..=16).contains(&plan.setup.regions.len()), "seed {seed}");
                let is_command =
                    |action: &&ScriptAction| matches!(action, ScriptAction::Command(_));
                let commands = plan.actions.iter().filter(is_command).count();
                assert!((10..=150).contains(&commands), "seed {seed}: {commands} commands");
            }
        }
    }

    #[test]
    fn dead_learners_are_found_under_8_5_2_and_not_under_8_5_8() {
        let (seed, anomaly) = (*DEAD_LEARNER_IN_8_5_2, Anomaly::DeadLearner);
        let comes_to = |release| {
            let found = SweepRun::from_plan(&RandomPlan::for_release(seed, release)).findings;
            found.iter().any(|found| found.anomaly == anomaly)
        };
        assert!(comes_to(Release::V8_5_2) && !comes_to(Release::V8_5_8), "seed {seed}");
    }

    #[test]
    fn a_live_store_on_a_black_list_is_found_under_8_5_7_and_not_under_8_5_8() {
        let seed = first(Anomaly::BlacklistedLiveStore, Release::V8_5_7);
        let found = SweepRun::from_plan(&RandomPlan::for_release(seed, Release::V8_5_8)).findings;
        assert!(found.iter().all(|found| found.anomaly != Anomaly::BlacklistedLiveStore));
    }

    /// The blacklist keeps the Regions of a recovery without a leader, so a restarted PD has old
    /// ones.
    #[test]
    fn a_table_of_outdated_regions_is_explained_by_those_without_a_leader() {
        let found = SweepRun::from_plan(&RandomPlan::for_release(4953, Release::V8_5_7)).findings;
        let kinds: SortedSet<_> = found.iter().map(|found| found.anomaly).collect();
        assert_eq!(kinds, SortedSet::from([Anomaly::BlacklistedLiveStore]));
    }

    /// Rare enough to be looked for among thousands; other plans want other seeds here.
    #[test]
    fn what_auto_detect_gets_wrong_is_named_by_what_brings_it_about() {
        let found =
            |seed, release| SweepRun::from_plan(&RandomPlan::for_release(seed, release)).findings;
        let (joint, orphan) = (found(883, Release::V8_5_8), found(903, Release::V8_5_7));
        for (found, anomaly, release) in [
            (&joint, Anomaly::JointUndetected, Release::V8_5_8),
            (&orphan, Anomaly::OrphanCountsAsFailed, Release::V8_5_7),
        ] {
            assert!(found.iter().any(|found| found.anomaly == anomaly), "{found:?}");
            let behaviors = release.behaviors();
            assert!(
                found.iter().all(|found| known_limit(found.anomaly, &behaviors).is_some()),
                "{found:?}"
            );
        }
    }

    /// In this seed the survivor has a full disk, has missed a dozen changes of members, and still
    /// lists the destroyed peer.
    #[test]
    fn a_tombstone_that_is_newer_than_the_recovered_region_is_named() {
        let release = Release::V8_5_2;
        let found = SweepRun::from_plan(&RandomPlan::for_release(704, release)).findings;
        assert!(found.iter().any(|found| found.anomaly == Anomaly::NewerTombstone), "{found:?}");
        let is_known =
            |found: &SweepFinding| known_limit(found.anomaly, &release.behaviors()).is_some();
        assert!(found.iter().all(is_known), "{found:?}");
    }

    #[test]
    fn a_failing_seed_is_shortened_and_its_scenario_comes_to_the_same_end() {
        let (anomaly, release) = (Anomaly::DeadLearner, Release::V8_5_2);
        let plan = RandomPlan::for_release(*DEAD_LEARNER_IN_8_5_2, release);
        let short = shrink(&plan, anomaly);
        assert!(short.actions.len() < plan.actions.len(), "{short}");
        assert!(short.setup.stores.len() <= plan.setup.stores.len());
        let sweep_run = SweepRun::from_plan(&short);
        assert!(sweep_run.findings.iter().any(|found| found.anomaly == anomaly));

        let text = as_scenario(&short, anomaly).to_string();
        let scenario = Scenario::parse("short.scn", &text).expect("what is written can be read");
        assert_eq!(scenario.to_string(), text);
        assert_eq!(scenario.setup, short.setup);
        let mut run = Run::from_releases(scenario, &[release], None).expect("it can be built");
        run.start_all_steps();
        let length = sweep_run.actions.iter().map(|action| match action {
            ScriptAction::Wait(ms) => *ms,
            ScriptAction::Command(_) | ScriptAction::Upgrade(_) => 0,
        });
        run.advance(Millis(length.sum()));
        assert_eq!(run.clusters()[0].cluster.fingerprint(), sweep_run.fingerprint, "{text}");
    }

    #[test]
    fn every_drawn_setup_is_read_as_it_was_written() {
        for seed in 0..300 {
            for plan in
                [RandomPlan::from_seed(seed), RandomPlan::for_release(seed, Release::V8_5_8)]
            {
                let text = as_text(&plan);
                let scenario = Scenario::parse("drawn.scn", &text);
                assert_eq!(scenario.map(|scenario| scenario.setup), Ok(plan.setup), "{text}");
            }
        }
    }

    #[test]
    fn everything_that_can_be_asked_for_is_drawn() {
        let plans = || (0..300).map(|seed| RandomPlan::for_release(seed, Release::V8_5_8));
        let lines: SortedSet<String> = plans()
            .flat_map(|plan| plan.to_string().lines().map(str::to_owned).collect::<Vec<_>>())
            .collect();
        for begin in DRAWN {
            assert!(
                lines.iter().any(|line| line.starts_with(begin)),
                "no plan has {begin}: {lines:#?}"
            );
        }
    }
}

mod random {
    use super::*;

    #[test]
    fn every_drawn_command_is_read_as_it_was_written() {
        for seed in seeds::range(300) {
            for plan in
                [RandomPlan::from_seed(seed), RandomPlan::for_release(seed, Release::V8_5_8)]
            {
                for action in &plan.actions {
                    let ScriptAction::Command(command) = action else { continue };
                    let line = Request::Command(command.clone()).to_string();
                    let read = scenario::parse(&line);
                    assert_eq!(read, Ok(Request::Command(command.clone())), "seed {seed}: {line}");
                }
            }
        }
    }
}
