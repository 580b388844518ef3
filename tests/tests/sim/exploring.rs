//! A run in every release, and the search for runs that end differently.

use std::fmt::Write as _;

use commands::Condition;
use explore::script::ScriptAction;
use explore::{
    Comparison, HarmKind, Host, OneCore, ReleaseAnswer, Rerun, RunOutcome, Search, SearchFinding,
    SearchGoal,
};
use scenario::story::StatedHealth;
use scenario::{Run, SavedRun, Scenario, library};
use sim::Release;
use sim::release::ReleaseBehavior;
use site::results::sides;
use tests::golden;
use view::Lang;

fn recorded(id: &str) -> Comparison {
    Comparison::for_incident(id).expect(sides::OUTDATED)
}

/// The first act of the tour and each incident, with its comparison.
fn stories() -> impl Iterator<Item = (Scenario, Comparison)> {
    let act = library::tour_ids().find_map(library::load).expect("the tour has an act");
    let incidents =
        library::incident_ids().map(|id| (library::load(id).expect("it is one"), recorded(id)));
    [(act, Comparison::for_first_act())].into_iter().chain(incidents)
}

/// The fact that an `expect` line speaks of, and whether the condition says that it is there.
fn meant(condition: &Condition) -> Option<(HarmKind, Option<&str>, bool)> {
    if let Condition::Available(table) = condition {
        Some((HarmKind::TiflashMissing, Some(table), false))
    } else if let Condition::Writable(table) = condition {
        Some((HarmKind::Unavailable, Some(table), false))
    } else if *condition == Condition::AllLed {
        Some((HarmKind::Unavailable, None, false))
    } else if *condition == Condition::RecoveryFailed {
        Some((HarmKind::RecoveryFailed, None, true))
    } else if *condition == (Condition::DeadPeers { at_least: 1 }) {
        Some((HarmKind::DeadMembers, None, true))
    } else if *condition == (Condition::OrphanedResolveLoops { at_least: 1 }) {
        Some((HarmKind::Lookups, None, true))
    } else {
        None
    }
}

/// Takes the jobs from the last to the first, as another number of cores might.
struct Backwards;

impl Host for Backwards {
    fn map<J: Sync, R: Send>(&self, jobs: &[J], work: impl Fn(&J) -> R + Sync) -> Vec<R> {
        let mut results: Vec<_> = jobs.iter().rev().map(work).collect();
        results.reverse();
        results
    }
}

fn search(goal: SearchGoal, tries: u64, host: &impl Host) -> Vec<SearchFinding> {
    let cluster = library::load(library::PLAYGROUND).expect("it is in the library");
    let mut search = Search::new(cluster, goal, 2).expect("it has a cluster");
    while search.tries() < tries {
        search.run_round(tries, host);
    }
    search.found().to_vec()
}

/// Whether the file of a story meets all its expectations.
fn replays_to_its_claim(story: &Scenario) -> bool {
    let story = Scenario::parse("found", &story.to_string()).expect("a finding can be read");
    let mut run = Run::from_releases(story.clone(), &story.releases, None).expect("it can be run");
    run.run_to_end();
    let met = |index| run.expectation(index).expect("each release has a claim").1;
    (0..story.releases.len()).flat_map(met).all(|is_met| is_met)
}

mod slow {
    use super::*;

    #[test]
    fn the_groups_agree_with_the_expectations_of_all_incidents() {
        let mut compared = 0;
        for scenario in library::incident_ids().filter_map(library::load) {
            let (id, comparison) = (&scenario.id, recorded(&scenario.id));
            let outcome = |release| &comparison.group(release).expect("it has a group").outcome;
            let [faulty, fixed] = scenario.releases.comparison_pair();
            assert_ne!(outcome(faulty), outcome(fixed), "{id}");
            for expected in &scenario.expectations {
                let facts = outcome(expected.release).facts().expect("the release applies");
                for check in &expected.checks {
                    let Some((aspect, table, is_harm)) = meant(&check.condition) else { continue };
                    // A Region with a leader can still be out of TiDB's reach.
                    if check.holds && check.condition == Condition::AllLed {
                        continue;
                    }
                    let mut alike = facts.iter().filter(|fact| fact.kind == aspect);
                    let has = alike.any(|fact| table.is_none_or(|table| fact.subject == table));
                    assert_eq!(
                        has,
                        check.holds == is_harm,
                        "{id} in {}: {check}",
                        expected.release
                    );
                    compared += 1;
                }
            }
        }
        assert!(compared >= 30, "{compared}");
    }

    #[test]
    fn tikv_18440_is_fixed_in_8_5_5_by_two_behaviors() {
        let comparison = recorded("tikv-18440");
        let is_fix = |it: &&explore::Boundary| {
            it.to == Release::V8_5_5
                && it.facts.iter().any(|fact| fact.kind == HarmKind::TiflashMissing)
        };
        let behaviors = &comparison.boundaries.iter().find(is_fix).expect("it is one").behaviors;
        assert_eq!(
            behaviors.behaviors,
            [ReleaseBehavior::LearnersOnDemotion, ReleaseBehavior::OrphanedPeers]
        );
        assert!(behaviors.are_together);
        let story = library::load("tikv-18440").expect("it is an incident");
        assert_eq!(comparison.first_fixed(&story), Some(Release::V8_5_5));
        let upgrades = [Release::V8_5_5, Release::V8_5_7, Release::V8_5_8];
        assert_eq!(comparison.helpful_upgrades(Release::V8_5_2), upgrades);
        let old = &comparison.group(Release::V5_4_3).expect("it has a group").outcome;
        assert!(matches!(old, RunOutcome::NotApplicable(_)), "{old:?}");
    }

    #[test]
    fn fixed_in_and_the_advice_obey_their_rules_for_every_question_and_release() {
        let (mut fixes, mut upgrades) = (0, 0);
        for (story, comparison) in stories() {
            let facts = |release| comparison.group(release).and_then(|it| it.outcome.facts());
            for question in comparison.questions(&story) {
                let name = format!("{}: {}", story.id, question.text(Lang::En));
                let common = comparison.common_facts();
                let has_harm = |release| {
                    let mut own = facts(release).into_iter().flatten();
                    own.any(|fact| Some(fact.kind) == question.harm_kind && !common.contains(fact))
                };
                for (fix, _) in question.rows(&[]).into_iter().filter_map(|row| row.fix) {
                    let line = Release::ALL.into_iter().filter(|it| it.line() == fix.line());
                    let (before, from): (Vec<Release>, Vec<Release>) =
                        line.partition(|it| *it < fix);
                    assert!(before.last().is_some_and(|it| question.answer(*it).is_affected()));
                    for release in from {
                        assert!(!has_harm(release), "{name} {release}");
                        assert_eq!(
                            question.answer(release),
                            ReleaseAnswer::Yes,
                            "{name} {release}"
                        );
                    }
                    fixes += 1;
                }
                for present in Release::ALL {
                    let Some(advised) = question.advised_upgrade(present) else { continue };
                    assert_eq!(advised.newest_of_line(), Some(advised), "{name} {present}");
                    assert!(present < advised && !has_harm(advised), "{name} {present}");
                    let [own, then] =
                        [present, advised].map(|it| facts(it).expect("it can be played"));
                    for new in then.difference(own) {
                        assert!(question.harm_kind < Some(new.kind), "{name} {present}: {new:?}");
                    }
                    upgrades += 1;
                }
            }
        }
        assert!(fixes > 10 && upgrades > 100, "{fixes} {upgrades}");
    }

    #[test]
    fn a_backport_is_no_promise_for_a_later_line_that_begins_without_it() {
        let (story, comparison) =
            (library::load("pd-6107").expect("it is one"), recorded("pd-6107"));
        let summary = comparison.question(&story).summary(Release::V6_1_4, Lang::En);
        assert!(summary.contains("6.1.7") && !summary.contains("in 6.1.6 and later"), "{summary}");
    }

    #[test]
    fn a_fix_that_was_taken_back_is_no_fix_and_leads_to_the_outage() {
        for id in ["tikv-17875", "cache-masks-the-change"] {
            let (story, comparison) = (library::load(id).expect("it is an incident"), recorded(id));
            let question = comparison.question(&story);
            assert_eq!(question.answer(Release::V8_5_7), ReleaseAnswer::Reverted);
            assert_eq!(question.fixed_in(Release::V8_5_7), None);
            assert!(Release::ALL.into_iter().all(|it| question.advised_upgrade(it).is_none()));
            let (early, why) = question.reverted_fix().expect("8.5.8 has taken it back");
            let why = library::load(why).expect("it is an incident");
            assert_eq!(why.releases.pair(), Some([early, Release::V8_5_8]));
        }
    }

    #[test]
    fn a_cure_that_helps_or_names_a_release_upgrades_to_the_newest_of_a_line() {
        let newest = Release::ALL.into_iter().filter_map(Release::newest_of_line);
        let newest: Vec<_> = newest.map(Release::last_patch).collect();
        let mut checked = Vec::new();
        for (story, _) in stories() {
            for step in story.steps.iter().filter(|step| step.optional) {
                let mut outcomes = step.scenes.iter().filter_map(|look| look.outcome.as_ref());
                let helps = outcomes.any(|(health, _)| *health == StatedHealth::Whole);
                for line in &step.lines {
                    if let Some((_, rest)) = line.written.split_once("upgrade regionscope v")
                        && let Some(release) = rest.split(' ').next()
                        && (helps || step.title.en.contains(release))
                    {
                        assert!(newest.contains(&release), "{}: {}", story.id, line.written);
                        checked.push(format!("{} to {release}", story.id));
                    }
                }
            }
        }
        for cure in [
            "tikv-18440 to 8.5.8",
            "tikv-18197 to 8.5.8",
            "tikv-17875 to 8.5.8",
            "cache-masks-the-change to 8.5.8",
            "tikv-19980 to 8.5.8",
            "tikv-9590 to 5.4.3",
        ] {
            assert!(checked.iter().any(|found| found == cure), "{cure} is not among {checked:?}");
        }
    }

    #[test]
    fn each_story_has_the_recorded_question_and_answer() {
        let mut printed = String::new();
        for (story, comparison) in stories() {
            let question = comparison.question(&story);
            let mut lines = vec![format!("# {}", story.id)];
            for lang in Lang::ALL {
                lines.extend([question.text(lang), question.summary(story.releases[0], lang)]);
                lines.extend(question.common_facts_sentence(lang));
            }
            for row in question.rows(&story.releases) {
                let bars = row.bars.iter().map(|bar| match row.bars.len() {
                    1 => bar.answer.text(Lang::En),
                    _ => format!("{} ({})", bar.answer.text(Lang::En), bar.span(Lang::En)),
                });
                let fix =
                    row.fix.iter().map(|(fix, by)| format!("fixed in {fix} {}", by.join(" ")));
                let cells: Vec<_> = bars.chain(fix).collect();
                lines.push(format!("    {}: {}", row.names.join(", "), cells.join(" | ")));
            }
            writeln!(printed, "{}\n", lines.join("\n")).expect("a string takes all");
        }
        golden::compare("questions.golden", &printed);
    }

    #[test]
    fn the_ending_of_the_tour_has_what_the_first_act_really_does() {
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../crates/explore/first-act.txt");
        expect_test::expect_file![file].assert_eq(&sides::first_act().to_string());
    }

    /// From 8.5.7 on, a recovery that has timed out takes 40 s longer to fail.
    #[test]
    fn a_recovery_that_ends_late_is_awaited() {
        let file = "scenario late\nend 30s\nstore 1,2,3,4 tikv\ntable a.b\n\
                    region 10 before a.b leader 1 voters 1 2 3\n\
                    region 20 table a.b rows .. leader 1 voters 1 2 4\n\
                    region 30 after a.b leader 1 voters 1 2 3\n\
                    step\nwait 30s\nload a.b 1/s\nslow disk of 4 by 20m\n\
                    pd-ctl unsafe remove-failed-stores --auto-detect";
        let run = Rerun::from_saved(SavedRun::at_start(
            Scenario::parse("late", file).expect("it is sound"),
        ));
        let has = |release, aspect| {
            run.outcome(release).has(&explore::OutcomeFact { kind: aspect, subject: String::new() })
        };
        assert!(has(Release::V7_5_2, HarmKind::RecoveryFailed));
        assert!(has(Release::V8_5_8, HarmKind::RecoveryFailed));
        assert!(has(Release::V6_5_0, HarmKind::RecoveryStuck));
    }

    /// Before 7.0, `PROGRESS` stays 1 when a TiFlash store is given up.
    #[test]
    fn a_release_that_hides_a_lost_tiflash_replica_is_not_spared() {
        let file = "scenario hidden\nend 3m\nstore 1,2,3,4,5 tikv\nstore 9,10 tiflash\n\
                    table a.b tiflash 2 available\nstep\nwait 30s\nstop store 9\nwait 30s\n\
                    pd-ctl unsafe remove-failed-stores 9";
        let run = Rerun::from_saved(SavedRun::at_start(
            Scenario::parse("hidden", file).expect("it is sound"),
        ));
        let missing =
            explore::OutcomeFact { kind: HarmKind::TiflashMissing, subject: "a.b".to_owned() };
        for release in [Release::V6_5_3, Release::V7_5_2] {
            assert!(run.outcome(release).has(&missing), "{release}");
        }
    }

    #[test]
    fn a_replica_on_a_store_that_cannot_leave_is_missing_in_no_release() {
        let file = "scenario leaving\nend 3m\nstore 1,2,3 tikv\nstore 9,10 tiflash\n\
                    table a.b tiflash 2 available\nstep\nwait 30s\npd-ctl store delete 9";
        let run = Rerun::from_saved(SavedRun::at_start(
            Scenario::parse("leaving", file).expect("it is sound"),
        ));
        for release in [Release::V6_5_3, Release::V8_5_8] {
            let outcome = run.outcome(release);
            let facts = outcome.facts().expect("the release has the command");
            let kinds: Vec<_> = facts.iter().map(|fact| fact.kind).collect();
            assert_eq!(kinds, [HarmKind::StuckStore], "{release}");
        }
    }

    #[test]
    fn a_reduced_cluster_keeps_its_regions_on_their_stores() {
        let file = "scenario large\nstore 1,2,3,4,5,6 tikv\ntable a.b regions 90";
        let cluster = Scenario::parse("large", file).expect("it is a scenario");
        let mut search =
            Search::new(cluster, SearchGoal::Damage(Release::V8_5_8), 1).expect("it is sound");
        search.run_round(12, &OneCore);
        let story = search.found().first().expect("two stores suffice").scenario.clone();
        let mut run =
            Run::from_releases(story.clone(), &story.releases, None).expect("it can be run");
        run.start_step(0);
        run.finish_script();
        for region in story.setup.regions.iter().map(|it| &it.region) {
            let now = run.clusters()[0].cluster.newest_region(region.id);
            assert_eq!(now.map(|it| &it.peers), Some(&region.peers));
        }
    }

    #[test]
    fn a_refusal_is_an_outcome_and_a_branch_is_no_upgrade() {
        let run = SavedRun::at_start(library::load("pd-10350").expect("it is an incident"));
        let comparison = Comparison::from_rerun(&Rerun::from_saved(run), &OneCore);
        assert_eq!(comparison, recorded("pd-10350"));
        let master = comparison.group(Release::Master).and_then(|group| group.outcome.facts());
        let aspects: Vec<_> = master.into_iter().flatten().map(|fact| fact.kind).collect();
        assert_eq!(aspects, [HarmKind::Refused]);
        assert_eq!(comparison.helpful_upgrades(Release::V8_5_8), []);
    }

    #[test]
    fn a_recovery_that_the_overlap_check_fails_is_blamed_on_that_check() {
        let file = include_str!("../../inputs/outdated-replica.scn");
        let run = SavedRun::at_start(Scenario::parse("own.scn", file).expect("it is valid"));

        let comparison = Comparison::from_rerun(&Rerun::from_saved(run), &OneCore);

        let boundary = comparison.boundaries.iter().find(|found| found.to == Release::V8_5_7);
        let deciding = &boundary.expect("8.5.7 ends differently").behaviors;
        assert_eq!(deciding.behaviors, [ReleaseBehavior::OverlapCheck]);
        assert_eq!(deciding.fixes(Release::V8_5_5, Release::V8_5_7), ["pd#10639"]);
    }

    #[test]
    fn the_search_finds_the_missing_tiflash_replica_and_no_step_can_be_left_out() {
        let found = search(SearchGoal::Difference(Release::V8_5_8, Release::V8_5_2), 24, &OneCore);
        let first = &found[0];
        assert_eq!((first.fact.kind, first.release), (HarmKind::TiflashMissing, Release::V8_5_2));
        assert_eq!(
            first.behaviors.behaviors,
            [ReleaseBehavior::LearnersOnDemotion, ReleaseBehavior::OrphanedPeers]
        );
        assert!(found.iter().all(|finding| replays_to_its_claim(&finding.scenario)));
        let commands = first.actions.iter().filter(|it| matches!(it, ScriptAction::Command(_)));
        for command in commands.filter_map(ScriptAction::request) {
            let mut shorter = first.scenario.clone();
            shorter.steps.iter_mut().for_each(|step| step.lines.retain(|it| it.request != command));
            assert!(!replays_to_its_claim(&shorter), "{command}");
        }
    }

    #[test]
    fn a_release_against_itself_finds_nothing() {
        assert_eq!(
            search(SearchGoal::Difference(Release::V8_5_2, Release::V8_5_2), 24, &OneCore),
            []
        );
    }

    #[test]
    fn two_failures_make_a_table_unavailable_in_whatever_order_the_tries_are_played() {
        let found = search(SearchGoal::Damage(Release::V8_5_8), 24, &OneCore);
        let unavailable = found.iter().find(|it| it.fact.kind == HarmKind::Unavailable);
        assert_eq!(unavailable.map(SearchFinding::failure_count), Some(2));
        assert!(found.iter().all(|finding| replays_to_its_claim(&finding.scenario)));
        assert_eq!(search(SearchGoal::Damage(Release::V8_5_8), 24, &Backwards), found);
    }
}
