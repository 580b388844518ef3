//! A run in every release, and the search for runs that end differently.

use commands::Condition;
use explore::script::Action;
use explore::{Aspect, Comparison, Finding, Goal, Host, OneCore, Outcome, Rerun, Search};
use scenario::{Run, Saved, Scenario, library};
use sim::Release;
use sim::release::Knob;
use site::sides;

fn recorded(id: &str) -> Comparison {
    sides::recorded(id).expect("each incident is recorded")
}

/// The fact that an `expect` line speaks of, and whether the condition says that it is there.
fn meant(condition: &Condition) -> Option<(Aspect, Option<&str>, bool)> {
    if let Condition::Available(table) = condition {
        Some((Aspect::TiflashMissing, Some(table), false))
    } else if let Condition::Writable(table) = condition {
        Some((Aspect::Unavailable, Some(table), false))
    } else if *condition == Condition::AllLed {
        Some((Aspect::Unavailable, None, false))
    } else if *condition == Condition::RecoveryFailed {
        Some((Aspect::RecoveryFailed, None, true))
    } else if *condition == (Condition::DeadPeers { at_least: 1 }) {
        Some((Aspect::DeadMembers, None, true))
    } else if *condition == (Condition::OrphanedResolveLoops { at_least: 1 }) {
        Some((Aspect::Lookups, None, true))
    } else {
        None
    }
}

#[test]
fn the_groups_agree_with_the_expectations_of_all_incidents() {
    let mut compared = 0;
    for scenario in library::ids().filter_map(library::load) {
        let (id, comparison) = (&scenario.id, recorded(&scenario.id));
        let outcome = |release| &comparison.group(release).expect("it has a group").outcome;
        let [faulty, fixed] = scenario.releases.compared();
        assert_ne!(outcome(faulty), outcome(fixed), "{id}");
        for expected in &scenario.expectations {
            let facts = outcome(expected.release).facts().expect("the release applies");
            for check in &expected.checks {
                let Some((aspect, table, is_harm)) = meant(&check.condition) else { continue };
                // A Region with a leader can still be out of TiDB's reach.
                if check.holds && check.condition == Condition::AllLed {
                    continue;
                }
                let mut alike = facts.iter().filter(|fact| fact.aspect == aspect);
                let has = alike.any(|fact| table.is_none_or(|table| fact.subject == table));
                assert_eq!(has, check.holds == is_harm, "{id} in {}: {check}", expected.release);
                compared += 1;
            }
        }
    }
    assert!(30 <= compared, "{compared}");
}

#[test]
fn tikv_18440_is_fixed_in_8_5_5_by_two_behaviors() {
    let comparison = recorded("tikv-18440");
    let is_fix = |it: &&explore::Boundary| {
        it.to == Release::V8_5_5
            && it.facts.iter().any(|fact| fact.aspect == Aspect::TiflashMissing)
    };
    let behaviors = &comparison.boundaries.iter().find(is_fix).expect("it is one").behaviors;
    assert_eq!(behaviors.knobs, [Knob::LearnersOnDemotion, Knob::OrphanedPeers]);
    assert!(behaviors.are_together && comparison.is_fix(Release::V8_5_5));
    // These mend the recovery itself, and still lose the replica.
    assert!(!comparison.is_fix(Release::V8_5_2) && !comparison.is_fix(Release::V7_5_7));
    let upgrades = [Release::V8_5_5, Release::V8_5_7, Release::V8_5_8];
    assert_eq!(comparison.upgrades(Release::V8_5_2), upgrades);
    let old = &comparison.group(Release::V5_4_3).expect("it has a group").outcome;
    assert!(matches!(old, Outcome::NotApplicable(_)), "{old:?}");
}

#[test]
fn every_release_gets_an_answer_that_names_what_an_upgrade_leaves() {
    for (id, release, told) in [
        ("tikv-18440", Release::V8_5_2, "8.5.5–8.5.8 prevents this: a TiFlash replica of"),
        ("tikv-18440", Release::V7_5_2, "In 7.5.7, 8.5.2–8.5.4, applications still notice"),
        ("tikv-18440", Release::V5_4_3, "says nothing about 5.4.3"),
        ("tikv-17875", Release::V8_5_7, "An upgrade to 8.5.8 would make it end worse"),
    ] {
        let advice = recorded(id).advice(release, view::Lang::En).expect("it was played");
        assert!(advice.contains(told), "{id}, {release}: {advice}");
    }
}

/// Before 7.0, `PROGRESS` stays 1 when a TiFlash store is given up.
#[test]
fn a_release_that_hides_a_lost_tiflash_replica_is_not_spared() {
    let file = "scenario hidden\nend 3m\nstore 1,2,3,4,5 tikv\nstore 9,10 tiflash\n\
                table a.b tiflash 2 available\nstep\nwait 30s\nstop store 9\nwait 30s\n\
                pd-ctl unsafe remove-failed-stores 9";
    let run = Rerun::of(Saved::opening(Scenario::parse("hidden", file).expect("it is sound")));
    let missing = explore::Fact { aspect: Aspect::TiflashMissing, subject: "a.b".to_owned() };
    for release in [Release::V6_5_3, Release::V7_5_2] {
        assert!(run.outcome(release).has(&missing), "{release}");
    }
}

#[test]
fn a_reduced_cluster_keeps_its_regions_on_their_stores() {
    let file = "scenario large\nstore 1,2,3,4,5,6 tikv\ntable a.b regions 90";
    let cluster = Scenario::parse("large", file).expect("it is a scenario");
    let mut search = Search::new(cluster, Goal::Damage(Release::V8_5_8), 1).expect("it is sound");
    search.round(12, &OneCore);
    let story = search.found().first().expect("two stores suffice").scenario.clone();
    let mut run = Run::of_releases(story.clone(), &story.releases, None).expect("it can be run");
    run.start_step(0);
    run.finish_script();
    for region in story.setup.regions.iter().map(|it| &it.region) {
        let now = run.worlds()[0].cluster.newest_region(region.id);
        assert_eq!(now.map(|it| &it.peers), Some(&region.peers));
    }
}

#[test]
fn a_refusal_is_an_outcome_and_a_branch_is_no_upgrade() {
    let run = Saved::opening(library::load("pd-10350").expect("it is an incident"));
    let comparison = Comparison::of(&Rerun::of(run), &OneCore);
    assert_eq!(comparison, recorded("pd-10350"));
    let master = comparison.group(Release::Master).and_then(|group| group.outcome.facts());
    let aspects = Vec::from_iter(master.into_iter().flatten().map(|fact| fact.aspect));
    assert_eq!(aspects, [Aspect::Refused]);
    assert_eq!(comparison.upgrades(Release::V8_5_8), []);
}

/// Takes the jobs from the last to the first, as another number of cores might.
struct Backwards;

impl Host for Backwards {
    fn map<J: Sync, R: Send>(&self, jobs: &[J], work: impl Fn(&J) -> R + Sync) -> Vec<R> {
        let mut results = Vec::from_iter(jobs.iter().rev().map(work));
        results.reverse();
        results
    }
}

fn search(goal: Goal, tries: u64, host: &impl Host) -> Vec<Finding> {
    let cluster = library::load(library::PLAYGROUND).expect("it is in the library");
    let mut search = Search::new(cluster, goal, 2).expect("it has a cluster");
    while search.tries() < tries {
        search.round(tries, host);
    }
    search.found().to_vec()
}

/// Whether the file of a story meets all its expectations.
fn replays_to_its_claim(story: &Scenario) -> bool {
    let story = Scenario::parse("found", &story.to_string()).expect("a finding can be read");
    let mut run = Run::of_releases(story.clone(), &story.releases, None).expect("it can be run");
    run.run_to_end();
    let met = |world| run.expectation(world).expect("each release has a claim").1;
    (0..story.releases.len()).flat_map(met).all(|is_met| is_met)
}

#[test]
fn the_search_finds_the_missing_tiflash_replica_and_no_step_can_be_left_out() {
    let found = search(Goal::Difference(Release::V8_5_8, Release::V8_5_2), 24, &OneCore);
    let first = &found[0];
    assert_eq!((first.fact.aspect, first.release), (Aspect::TiflashMissing, Release::V8_5_2));
    assert_eq!(first.behaviors.knobs, [Knob::LearnersOnDemotion, Knob::OrphanedPeers]);
    assert!(found.iter().all(|finding| replays_to_its_claim(&finding.scenario)));
    let commands = first.actions.iter().filter(|it| matches!(it, Action::Command(_)));
    for command in commands.filter_map(Action::request) {
        let mut shorter = first.scenario.clone();
        shorter.steps.iter_mut().for_each(|step| step.lines.retain(|it| it.request != command));
        assert!(!replays_to_its_claim(&shorter), "{command}");
    }
}

#[test]
fn a_release_against_itself_finds_nothing() {
    assert_eq!(search(Goal::Difference(Release::V8_5_2, Release::V8_5_2), 24, &OneCore), []);
}

#[test]
fn two_failures_make_a_table_unavailable_in_whatever_order_the_tries_are_played() {
    let found = search(Goal::Damage(Release::V8_5_8), 24, &OneCore);
    let unavailable = found.iter().find(|it| it.fact.aspect == Aspect::Unavailable);
    assert_eq!(unavailable.map(Finding::failures), Some(2));
    assert!(found.iter().all(|finding| replays_to_its_claim(&finding.scenario)));
    assert_eq!(search(Goal::Damage(Release::V8_5_8), 24, &Backwards), found);
}
