//! What lessons and drills say about outcomes that `regionscope check` does not play. It evaluates
//! only the checks of the steps and of the first solution.

use scenario::library;
use scenario::variant::with_variant;

use crate::outcome;
use crate::shell::{CAPS, regionscope};

fn source(id: &str) -> &'static str {
    library::source_text(id).expect("it is in the course")
}

/// The part of a lesson's text before `marker`.
fn text_before(id: &str, marker: &str) -> &'static str {
    source(id).split_once(marker).expect("the lesson has the marker").0
}

/// The cluster of a lesson or drill, and the steps that lead to its exercise.
fn setup(id: &str) -> &'static str {
    let has_causes = source(id).contains("\ncause ");
    text_before(id, if has_causes { "\ncause " } else { "\nexercise\n" })
}

/// The commands, waits and checks of each `solution` or `mistake`, whichever `keyword` says.
fn attempts(id: &str, keyword: &str) -> Vec<String> {
    let parts = source(id).split("\n\n").filter(|part| part.lines().next() == Some(keyword));
    let commands = |part: &str| {
        part.lines().filter(|line| line.starts_with(' ')).collect::<Vec<_>>().join("\n")
    };
    parts.map(commands).collect()
}

/// Plays `lines` as one more step after `setup`, in two variants. All checks must be met.
#[track_caller]
fn assert_checks_hold(setup: &str, lines: &str) {
    // With this `end`, the run stops after its last step.
    let setup = setup.replacen("\nreleases ", "\nend 1s\nreleases ", 1);
    let step: String = lines.lines().map(|line| format!("    {}\n", line.trim())).collect();
    for variant in 0..2 {
        let scenario = with_variant(&format!("{setup}\nstep\n{step}"), variant);
        let (status, text) = outcome(&mut regionscope(CAPS, "run -", &scenario));
        assert_eq!(status, Some(0), "variant {variant}: {text}");
    }
}

#[test]
fn a_solution_looks_at_each_disk_before_it_gives_up_the_store() {
    let mut given_up = 0;
    for id in library::LESSONS.iter().chain(library::DRILLS) {
        for solution in attempts(id, "solution") {
            let Some((before, after)) = solution.split_once("remove-failed-stores ") else {
                continue;
            };
            // `--auto-detect` gives up the stores that are lost with dc2 in `pd-is-lost`.
            let stores =
                after.lines().next().unwrap_or_default().replace("--auto-detect", "{C},{D}");
            for store in stores.split(',') {
                assert!(before.contains(&format!("-{store} df -h")), "{id}: store {store}");
                given_up += 1;
            }
        }
    }
    assert_eq!(given_up, 10);
}

#[test]
fn df_tells_an_unmounted_disk_from_a_lost_one_and_a_failed_start_does_not() {
    assert_checks_hold(
        setup("unsafe-recovery"),
        "unmount disk of {F}
        tiup cluster start regionscope -N tikv-{D}:20160
        check refused duplicated store address
        tiup cluster start regionscope -N tikv-{F}:20160
        check refused duplicated store address
        ssh tikv-{D} df -h
        check answer has /tikv/{D}/data
        ssh tikv-{F} df -h
        check not answer has /tikv/{F}/data",
    );
}

#[test]
fn given_up_nodes_leave_tiup_by_a_forced_scale_in_and_not_by_prune() {
    assert_checks_hold(
        setup("convergence"),
        "tiup cluster prune regionscope
        wait 2m
        check alert TiKV_server_is_down
        tiup cluster scale-in regionscope -N tikv-{A}:20160,tikv-{B}:20160,tiflash-{F}:9000 --force
        wait 2m
        check not alert TiKV_server_is_down",
    );
}

#[test]
fn the_solution_of_convergence_works_if_the_destroyed_machines_do_not_answer() {
    let cut = "cut {A},{B},{F} {C},{D},{G},pd";
    let plain_scale_out = attempts("convergence", "mistake").pop().expect("it has mistakes");
    assert_checks_hold(setup("convergence"), &format!("{cut}\n{plain_scale_out}\ncheck refused"));

    let solution = &attempts("convergence", "solution")[0];
    let solution = solution.replace("scale-out.yml\n", "scale-out.yml\ncheck not refused\n");
    assert_checks_hold(setup("convergence"), &format!("{cut}\n{solution}\ncheck healthy {{T}}"));
}

#[test]
fn a_rebuilt_pd_keeps_its_settings_and_refuses_to_give_up_a_store_by_its_id() {
    let until_restart = text_before("pd-is-lost", "\nstep\ntitle en Prevent duplicate IDs");
    assert_checks_hold(
        until_restart,
        "pd-ctl config set leader-schedule-limit 7
        pd-recover --from-old-member
        tiup cluster restart regionscope -N pd-3:2379
        wait 15s
        pd-ctl config show
        check answer has \"leader-schedule-limit\": 7
        pd-ctl unsafe remove-failed-stores {A}
        check refused doesn't exist",
    );
}

#[test]
fn progress_stays_1_for_half_an_hour_after_a_tiflash_store_has_failed() {
    assert_checks_hold(
        setup("tiflash-learners"),
        "lose disk of {G}
        wait 25m
        check available {T}
        wait 7m
        check progress {T} at most 50",
    );
}

#[test]
fn a_store_with_an_old_cache_entry_asks_pd_at_once() {
    assert_checks_hold(
        text_before("address-cache", "\nstep\ntitle en A store is removed"),
        "wait 5m
        tiup cluster scale-in regionscope -N tikv-{D}:20160
        wait until store {D} is Tombstone
        tiup cluster prune regionscope
        wait 6s
        check failed resolves at least 1",
    );
}

#[test]
fn only_one_region_has_replicas_on_both_stores_of_the_mislabeled_zone() {
    assert_checks_hold(
        setup("zones-and-labels"),
        "SELECT REGION_ID FROM information_schema.tikv_region_peers WHERE STORE_ID = {E};
        check answer has {N}40
        check not answer has {N}10
        SELECT REGION_ID FROM information_schema.tikv_region_peers WHERE STORE_ID = {F};
        check answer has {N}40
        check not answer has {N}20
        check not answer has {N}30",
    );
}

#[test]
fn a_slow_disk_is_replaced_by_a_scale_in_and_not_after_a_mere_eviction() {
    let eviction = &attempts("drill-slow-store", "solution")[0];
    let swap = "stop store {X}
        lose disk of {X}
        tiup cluster start regionscope -N tikv-{X}:20160
        check refused duplicated store address";
    assert_checks_hold(setup("drill-slow-store"), &format!("{eviction}\n{swap}"));

    assert_checks_hold(
        setup("drill-slow-store"),
        "tiup cluster scale-in regionscope -N tikv-{X}:20160
        wait until store {X} is Tombstone
        tiup cluster prune regionscope
        echo 'tikv_servers: [{host: tikv-{X}}]' > scale-out.yml
        tiup cluster scale-out regionscope scale-out.yml
        wait 1m
        tiup cluster display regionscope -N tikv-{X}:20160
        check answer has 20160/20180 Up",
    );
}

#[test]
fn a_full_store_keeps_the_data_of_moved_replicas_for_minutes() {
    assert_checks_hold(
        setup("full-disk"),
        "fill disk of {B} to 0%
        echo 'tikv_servers: [{host: new-1}]' > scale-out.yml
        tiup cluster scale-out regionscope scale-out.yml
        wait 3m
        check regions on {A} at most 5
        check disk of {A} at least 81
        wait 15m
        check disk of {A} at most 80",
    );
}

#[test]
fn a_count_of_0_removes_the_learners_that_were_copied() {
    assert_checks_hold(
        setup("drill-still-copying"),
        "ALTER TABLE {T} SET TIFLASH REPLICA 0;
        check not no learners {T}
        wait 5m
        check no learners {T}",
    );
}

mod slow {
    use super::*;

    #[test]
    fn the_checks_of_mistakes_and_further_solutions_are_met() {
        let mut played = 0;
        for id in library::LESSONS.iter().chain(library::DRILLS) {
            let further_solutions = attempts(id, "solution").into_iter().skip(1);
            for lines in further_solutions.chain(attempts(id, "mistake")) {
                if lines.contains("    check ") {
                    assert_checks_hold(setup(id), &lines);
                    played += 1;
                }
            }
        }
        assert!(played >= 4, "{played}");
    }
}
