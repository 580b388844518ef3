//! The debrief rates a command by its consequences, however much it resembles a solution.

use course::drill::CommandRating::{Harmful, Mistake, Needless, Unrated, Useful};
use course::{Debrief, repair_warning};
use scenario::{Run, Scenario};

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
    let undone = "never reached again: The TiFlash replica of shop.orders is at 100%";
    assert!(reasons[5].contains(undone), "{reasons:?}");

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
    assert!(reasons[1].contains("the last reachable replica of Region 140"), "{reasons:?}");
    assert_eq!(Debrief::from_run(&run).expect("it has begun").student_score.lost_writes, None);
}

#[test]
fn an_authors_explanation_is_not_given_once_the_student_has_damaged_the_cluster() {
    let wipe = "tiup cluster scale-in prod -N tiflash-21:9000 --force";
    let (ratings, reasons) =
        review(&played(&[wipe, "pd-ctl unsafe remove-failed-stores 1,2,5,20"]));

    assert_eq!(ratings, [Harmful; 2]);
    assert!(reasons[1].contains("Unsafe recovery removed TiKV 5"), "{reasons:?}");
    assert!(!reasons[1].contains("recreates it empty"), "the recovery waits for store 21");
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

const EVICT: &str = "pd-ctl scheduler add evict-leader-scheduler 2; wait 1m";
const SCALE_IN: &str = "tiup cluster scale-in prod -N tikv-2:20160";
const DESTROYED: &str = "Working replicas on store 2 were destroyed before PD had replaced them";

#[test]
fn destroying_a_working_store_fails_a_drill_even_if_it_is_stopped_first() {
    let stop = "tiup cluster stop prod -N tikv-2:20160; wait 1m";
    for destroy in [
        format!("{SCALE_IN} --force"),
        format!("{stop}; {SCALE_IN} --force"),
        format!("{stop}; pd-ctl unsafe remove-failed-stores 2"),
    ] {
        let lines = format!("start pd 1; {EVICT}; {destroy}; wait 5m");
        let run = drills::played("pd-member-lost", &lines);
        assert!(reason(&run).starts_with(DESTROYED), "{destroy}: {}", reason(&run));

        let (ratings, reasons) = review(&run);
        assert_eq!(ratings[..2], [Unrated; 2], "{destroy}");
        assert_eq!(ratings.last(), Some(&Harmful), "{destroy}");
        assert_eq!(reasons.last(), Some(&format!("{DESTROYED}.")));
    }
}

#[test]
fn giving_up_a_working_store_with_tikv_ctl_is_a_harm() {
    let remove = "tikv-ctl --data-dir /tikv/3/data unsafe-recover remove-fail-stores -s 2 \
                  --all-regions";
    let run = drills::played("pd-member-lost", &format!("stop store 2,3; {remove}; wait 1s"));
    let harms = run.attempt(0).expect("it has begun").harms;
    assert!(harms.contains(&scenario::Harm::DestroyedReplicas(vec![sim::StoreId(2)])), "{harms:?}");
}

#[test]
fn a_store_that_is_drained_or_has_not_come_back_may_be_destroyed() {
    let drain = "pd-ctl store delete 2; wait until store 2 is Tombstone";
    let drained = format!("start pd 1; {drain}; {SCALE_IN} --force");
    assert_eq!(reason(&drills::played("pd-member-lost", &drained)), "");

    let crashed = format!("start store 1; wait until writable shop.orders; {SCALE_IN} --force");
    assert_eq!(reason(&drills::played("stores-crashed", &crashed)), "");
}

/// A lesson in which store 5 has stopped, played with `lines` after its repair.
fn repaired_lesson(solution: &str, lines: &str) -> Run {
    let file = format!(
        "scenario x\nreleases 8.5.8\nstore 1,2,3,4,5 tikv\ntable shop.orders regions 6\n\
         step\nload all 6/min\nwait 20s\nstop store 5\nwait 20s\n\
         exercise\nrunning 5\noutage at most 3s\ndebrief\nsolution\n{solution}\n"
    );
    let scenario = Scenario::parse("x", &file).expect("it is sound");
    let mut run = super::answer(scenario, &format!("start store 5; wait 1m; {lines}"));
    run.settle_attempt(0);
    run
}

#[test]
fn commands_that_only_need_each_other_get_no_praise() {
    let lines = format!("{EVICT}; {SCALE_IN} --force; wait 5m");
    let run = repaired_lesson("start store 5", &lines);
    assert_eq!(reason(&run), "", "a lesson keeps its result");

    let (ratings, reasons) = review(&run);
    assert_eq!(ratings, [Useful, Needless, Harmful]);
    assert_eq!(
        reasons[1],
        "This command only prepared for other commands that the repair did not need."
    );
    assert!(reasons[2].starts_with(DESTROYED), "{reasons:?}");

    let same_in_solution = repaired_lesson(&format!("start store 5\n{SCALE_IN} --force"), &lines);
    assert_eq!(review(&same_in_solution).0, [Useful, Needless, Needless]);
}

#[test]
fn a_scale_in_is_no_correction_of_an_eviction() {
    let run =
        drills::played("pd-member-lost", &format!("start pd 1; {EVICT}; {SCALE_IN}; wait 5m"));
    assert_eq!(review(&run).0, [Useful, Needless, Needless]);
}

#[test]
fn a_drill_shows_tiups_command_for_the_whole_of_pd() {
    let typed = "tiup cluster start regionscope -R pd";
    assert_eq!(drills::reviewed(&drills::played("pd-member-lost", typed))[0].command, typed);
}

mod random {
    use std::collections::BTreeSet;

    use course::drill::CommandRating::{Correction, Precaution};
    use scenario::{ClusterTarget, Request, RunInput, library, parse};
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
                reason.contains("last reachable replica") && reason.contains(&region.to_string())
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

    /// Pairs and triples of commands about the store `{N}`, which may need each other.
    const DETOURS: [&[&str]; 7] = [
        &[EVICT_N, "tiup cluster scale-in prod -N tikv-{N}:20160 --force"],
        &[EVICT_N, "tiup cluster scale-in prod -N tikv-{N}:20160"],
        &[EVICT_N, "pd-ctl store delete {N}"],
        &[EVICT_N, "tiup cluster reload prod -N tikv-{N}:20160"],
        &[EVICT_N, "tiup cluster stop prod -N tikv-{N}:20160", "pd-ctl store delete {N}"],
        &[
            EVICT_N,
            "tiup cluster restart prod -N tikv-{N}:20160",
            "pd-ctl scheduler remove evict-leader-scheduler-{N}",
        ],
        &["pd-ctl store weight {N} 0 0", "pd-ctl store delete {N}"],
    ];
    const EVICT_N: &str = "pd-ctl scheduler add evict-leader-scheduler {N}";

    /// The TiKV stores that neither the fault nor a solution of a drill mentions.
    fn unrelated_stores(scenario: &Scenario) -> Vec<String> {
        let lines = scenario.steps.iter().flat_map(|step| &step.lines);
        let text: Vec<String> = lines.map(|line| line.request.to_string()).collect();
        let text = text.join(" ");
        let words: Vec<&str> = text.split([' ', ',', '-', ':']).collect();

        let stores = scenario.setup.stores.iter().filter(|store| store.meta.engine == Engine::TiKv);
        let ids = stores.map(|store| store.meta.id.to_string());
        ids.filter(|id| !words.contains(&id.as_str())).collect()
    }

    /// Plays a drill's first solution with a detour before, within or after it. Returns whether the
    /// run passes.
    fn check_detour(scenario: Scenario, detour: &[&str], store: &str, random: &mut Prng) -> bool {
        let label = format!("{}, store {store}, {detour:?}", scenario.id);
        let solution = &scenario.steps[scenario.solution_step().expect("it has a solution")];
        let mut lines: Vec<Request> =
            solution.lines.iter().map(|line| line.request.clone()).collect();
        let place = random.below(lines.len() + 1);
        let is_command = |line: &&Request| matches!(line, Request::Command(_));
        let first = lines[..place].iter().filter(is_command).count();
        let inserted =
            detour.iter().flat_map(|line| [line.replace("{N}", store), "wait 2m".into()]);
        lines.splice(place..place, inserted.map(|line| parse(&line).expect("it is valid")));

        let cause = scenario.id.clone();
        let mut run = Run::at_exercise_start(scenario);
        run.perform(RunInput::NameCause(cause));
        issue_unchecked(&mut run, lines, ClusterTarget::All);
        run.settle_attempt(0);

        let ratings = &review(&run).0[first..first + detour.len()];
        assert!(
            !ratings.contains(&Useful) && !ratings.contains(&Precaution),
            "{label}: {ratings:?}"
        );
        let removes_store =
            detour.iter().any(|line| line.contains("scale-in") || line.contains("delete"));
        assert!(!removes_store || !ratings.contains(&Correction), "{label}: {ratings:?}");

        let is_passed = reason(&run).is_empty();
        if detour[1].ends_with("--force") {
            assert!(!is_passed && ratings[1] == Harmful, "{label}: {ratings:?}");
        }
        is_passed
    }

    #[test]
    fn a_detour_about_a_store_that_has_nothing_to_do_with_the_ticket_gets_no_praise() {
        let mut drills = Vec::new();
        for id in library::DRILLS {
            let scenario = library::load(id).expect("it is listed");
            if !unrelated_stores(&scenario).is_empty() {
                drills.push(scenario);
            }
        }

        let count = DETOURS.len() as u64;
        let seeds = seeds::sample(count, 30 * count);
        let mut passed_runs = 0;
        for seed in seeds.clone() {
            let mut random = Prng::new(seed);
            let scenario = drills[random.below(drills.len())].clone();
            let stores = unrelated_stores(&scenario);
            let store = &stores[random.below(stores.len())];
            if check_detour(scenario, DETOURS[(seed % count) as usize], store, &mut random) {
                passed_runs += 1;
            }
        }
        assert!(passed_runs > 0 || !seeds::include_all(&seeds, count));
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
