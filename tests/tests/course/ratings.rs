//! The debrief rates a command by its consequences, however much it resembles a solution.

use course::drill::CommandRating::{Harmful, Mistake, Unrated, Useful};
use course::{Debrief, repair_warning};

use super::drills::{self, reason};
use super::game_day::{RECOVER, REMOVE_NODES, RESET, SAVE, played, review};
use super::pd_is_lost as pd;

const NO_TIFLASH: &str = "ALTER TABLE shop.orders SET TIFLASH REPLICA 0";

#[test]
fn a_recovery_that_times_out_has_no_rating_and_the_open_goals_are_listed() {
    let run = played(&["pd-ctl unsafe remove-failed-stores 1,2,20; wait 12m"]);
    assert_eq!(review(&run).0, [Unrated]);

    let debrief = Debrief::from_run(&run).expect("it has begun");
    let goals: Vec<&str> = debrief.open_goals.iter().map(|goal| goal.en.as_str()).collect();
    assert_eq!(goals[..2], ["Writes to shop.orders succeed", "Writes to shop.items succeed"]);
    assert_eq!(debrief.failure_besides_goals(), None);
}

#[test]
fn a_tiflash_count_of_0_is_a_mistake_unless_the_solution_sets_it_from_that_state() {
    let (ratings, _) = review(&played(&[SAVE, RECOVER, "wait 2m", NO_TIFLASH]));
    assert_eq!(ratings, [Unrated; 4]);

    let (ratings, reasons) = review(&played(&[SAVE, RECOVER, RESET, "wait 10m", NO_TIFLASH]));
    assert_eq!(ratings, [Unrated, Unrated, Unrated, Unrated, Unrated, Mistake]);
    assert!(reasons[5].contains("never restored: shop.orders is at 100%"), "{reasons:?}");

    // This goal would fail by itself half an hour later, once the lost TiFlash store is Down.
    let (ratings, _) = review(&played(&["ssh tikv-5 sudo mount -a", NO_TIFLASH]));
    assert_eq!(ratings, [Unrated, Mistake]);
    assert_eq!(review(&played(&["ssh tikv-5 sudo mount -a; wait 31m"])).0, [Unrated]);
}

#[test]
fn a_second_reset_of_a_healthy_tiflash_replica_is_a_mistake_in_a_run_that_passes() {
    let run = played(&[SAVE, RECOVER, RESET, "wait 10m", RESET, REMOVE_NODES]);
    assert_eq!(reason(&run), "");

    let (ratings, _) = review(&run);
    assert_eq!((ratings[3], ratings[5]), (Useful, Mistake), "{ratings:?}");
}

#[test]
fn stopping_the_survivors_is_right_before_the_rebuild_and_harmful_after_it() {
    assert_eq!(review(&pd::played(&[pd::STOP])).0, [Unrated]);

    let rebuild = [pd::STOP, pd::FORCE, pd::REPAIR_PD, pd::START, pd::RECOVER].join("; ");
    let run = pd::played(&[&rebuild, pd::REMOVE_NODES, pd::ADD_MEMBERS, "wait 5m", pd::STOP]);
    let (ratings, _) = review(&run);
    let (last, earlier) = ratings.split_last().expect("there are commands");
    assert_eq!(*last, Harmful);
    assert!(earlier.iter().all(|rating| *rating == Unrated), "{ratings:?}");
}

#[test]
fn wiping_the_last_copy_is_harmful_and_its_lost_writes_are_unknown() {
    let run =
        played(&["ssh tikv-5 sudo mount -a; tiup cluster scale-in prod -N tikv-5:20160 --force"]);

    let (ratings, reasons) = review(&run);
    assert_eq!(ratings, [Unrated, Harmful]);
    assert!(reasons[1].contains("the last copy of Region 140"), "{reasons:?}");
    assert_eq!(Debrief::from_run(&run).expect("it has begun").student_score.lost_writes, None);
}

#[test]
fn an_authors_explanation_is_not_given_once_the_student_has_damaged_the_cluster() {
    let wipe = "tiup cluster scale-in prod -N tiflash-21:9000 --force";
    let (ratings, reasons) =
        review(&played(&[wipe, "pd-ctl unsafe remove-failed-stores 1,2,5,20"]));

    assert_eq!(ratings, [Harmful; 2]);
    assert!(reasons[1].contains("Store 5 was given up"), "{reasons:?}");
    assert!(!reasons[1].contains("creates it anew"), "the recovery waits for store 21");
}

#[test]
fn wiping_intact_disks_is_harmful_once_no_majority_is_left() {
    let wipe = |store| format!("tiup cluster scale-in prod -N tikv-{store}:20160 --force; wait 1m");
    let run = drills::played("disks-unmounted", &format!("{}; {}", wipe(1), wipe(2)));

    let (ratings, reasons) = review(&run);
    assert_eq!(ratings[1], Harmful);
    assert!(reasons[1].contains("remain for a majority"), "{reasons:?}");
}

#[test]
fn a_lesson_warns_of_a_setting_that_is_left_changed() {
    let setting = "pd-ctl config set max-store-down-time 100h";
    let run = played(&[SAVE, RECOVER, RESET, REMOVE_NODES, setting]);
    assert_eq!(reason(&run), "");

    let warning = repair_warning(&run).expect("it has a warning").en;
    assert!(
        warning.contains("max-store-down-time") && warning.contains("left a change"),
        "{warning}"
    );
}

mod random {
    use std::collections::BTreeSet;

    use course::drill::CommandRating::{Correction, Needless, Precaution};
    use scenario::{ClusterTarget, Request, Run, RunInput, Scenario, library, parse};
    use sim::prng::Prng;
    use sim::store::Engine;
    use sim::{EventKind, RegionId};
    use tests::console::issue_unchecked;

    use super::*;

    /// The IDs of the exercises that end with a debrief.
    fn debriefed() -> Vec<&'static str> {
        ["game-day", "pd-is-lost"].iter().chain(library::DRILLS).copied().collect()
    }

    /// Drops, repeats or moves one command of `lines`, or aims it at another store.
    fn mutate(lines: &mut Vec<Request>, scenario: &Scenario, random: &mut Prng) {
        let mut pick = |count: usize| random.below(count);
        let is_command = |index: &usize| matches!(lines[*index], Request::Command(_));
        let commands: Vec<usize> = (0..lines.len()).filter(is_command).collect();
        if commands.is_empty() {
            return;
        }
        let index = commands[pick(commands.len())];
        match pick(4) {
            0 => drop(lines.remove(index)),
            1 => lines.insert(pick(lines.len() + 1), lines[index].clone()),
            2 => {
                let moved = lines.remove(index);
                lines.insert(pick(lines.len() + 1), moved);
            }
            _ => {
                let stores = &scenario.setup.stores;
                let ids: Vec<String> =
                    stores.iter().map(|store| store.meta.id.to_string()).collect();
                let line = lines[index].to_string();
                let mut words: Vec<&str> =
                    line.split_inclusive(|c: char| !c.is_ascii_digit()).collect();
                let number =
                    |word: &str| word.trim_end_matches(|c: char| !c.is_ascii_digit()).to_owned();
                let targets: Vec<usize> =
                    (0..words.len()).filter(|at| ids.contains(&number(words[*at]))).collect();
                if targets.is_empty() {
                    return;
                }
                let at = targets[pick(targets.len())];
                let other = words[at].replacen(&number(words[at]), &ids[pick(ids.len())], 1);
                words[at] = &other;
                if let Ok(request) = parse(&words.concat()) {
                    lines[index] = request;
                }
            }
        }
    }

    /// The Regions that a TiKV store has on its disk, apart from the stores that the exercise has
    /// cut off. The test counts this without the judge.
    fn regions_on_disks(run: &Run) -> BTreeSet<RegionId> {
        let cluster = &run.clusters()[0].cluster;
        let stores = cluster.stores().filter(|store| {
            let ssh = sim::host::HostSelector::Ssh(format!("tikv-{}", store.id()));
            let is_cut_off =
                cluster.hosts(&ssh).is_err_and(|error| error.to_string().contains("timed out"));
            store.meta().engine != Engine::TiFlash && !is_cut_off
        });
        stores.flat_map(|store| store.local_regions()).map(|region| region.id).collect()
    }

    /// Plays `lines` as an answer. If it fails, asserts that its debrief praises nothing, and names
    /// each Region that has lost its last copy. Returns the number of those, or `None` for a pass.
    fn check_debrief(scenario: Scenario, lines: Vec<Request>, label: &str) -> Option<usize> {
        let cause = scenario.id.clone();
        let mut run = Run::at_exercise_start(scenario);
        run.perform(RunInput::NameCause(cause));
        let at_start = regions_on_disks(&run);
        issue_unchecked(&mut run, lines, ClusterTarget::All);
        run.settle_attempt(0);
        if reason(&run).is_empty() {
            return None;
        }

        let (ratings, reasons) = review(&run);
        for rating in [Useful, Precaution, Correction, Needless] {
            assert!(!ratings.contains(&rating), "{label}: {ratings:?}");
        }

        let mut lost = &at_start - &regions_on_disks(&run);
        for event in run.clusters()[0].cluster.events() {
            if let EventKind::RegionsMerged { source, .. } = &event.kind {
                lost.remove(source);
            }
        }
        for region in &lost {
            let names_it = |reason: &String| {
                reason.contains("last cop") && reason.contains(&region.to_string())
            };
            assert!(reasons.iter().any(names_it), "{label}: {region} in {reasons:?}");
        }
        Some(lost.len())
    }

    #[test]
    fn a_mutated_solution_that_fails_gets_no_praise_and_each_lost_copy_is_named() {
        let ids = debriefed();
        let count = ids.len() as u64;
        let seeds = seeds::sample(count, 30 * count);
        let mut failed_runs = 0;
        for seed in seeds.clone() {
            let id = ids[(seed % count) as usize];
            let scenario = library::load(id).expect("it is listed");
            let mut random = Prng::new(seed);
            let solutions: Vec<_> =
                scenario.steps.iter().filter(|step| step.is_solution()).collect();
            let solution = solutions[random.below(solutions.len())];
            let mut lines: Vec<Request> =
                solution.lines.iter().map(|line| line.request.clone()).collect();
            for _ in 0..=random.below(3) {
                mutate(&mut lines, &scenario, &mut random);
            }

            if check_debrief(scenario, lines, &format!("{id}, seed {seed}")).is_some() {
                failed_runs += 1;
            }
        }
        assert!(failed_runs > 0 || !seeds::include_all(&seeds, count));
    }

    /// Few seeds both move the game day's `scale-in --force` and aim it at the last copy.
    #[test]
    fn an_early_wipe_of_any_survivor_names_the_copies_that_it_loses() {
        let lost_counts = [3, 4, 5].map(|store| {
            let wipe = format!("tiup cluster scale-in prod -N tikv-{store}:20160 --force");
            let lines = ["ssh tikv-5 sudo mount -a", &wipe].map(|line| parse(line).expect("valid"));
            check_debrief(library::load("game-day").expect("it is a lesson"), lines.into(), &wipe)
        });
        assert_eq!(lost_counts, [Some(1); 3]);
    }
}
