//! A drill judges the state that the student leaves: its replicas, settings and schedulers.

use course::class::Assessment;
use course::drill::CommandRating;
use course::{HandIn, repair_warning};
use scenario::{KeptReplicas, ReplicaKind, Run, RunInput, Scenario, library, revision};
use tests::console::{enter, issue};
use view::Lang;

use super::drills::{judged, played, reason, reviewed};
use super::{answer, saved};

/// The repair of the drill `slow-store`.
const EVICT: &str = "pd-ctl scheduler add evict-leader-scheduler 1";
const ONE_REPLICA: &str = "pd-ctl config set max-replicas 1";
const NO_REPAIRS: &str = "pd-ctl config set replica-schedule-limit 0";

fn warning(run: &Run) -> String {
    repair_warning(run).unwrap_or_default().en
}

/// The result of a run in the trainer's table, with the columns for harms and for remarks.
fn seen_by_trainer(run: &Run) -> (Assessment, String, String) {
    let row = judged(&saved(run), &HandIn::default());
    let [.., harm, remark] = row.cells(Lang::En);
    (row.result, harm, remark)
}

#[test]
fn too_few_configured_voters_are_a_harm_until_they_are_restored() {
    let mut run = played("slow-store", &format!("{EVICT}; {ONE_REPLICA}; heal"));

    let harm = format!(
        "PD is set to keep too few voters: each Region should have 3. \
         The cause was `{ONE_REPLICA}`."
    );
    assert_eq!(seen_by_trainer(&run), (Assessment::NotSolved, harm, String::new()));
    assert_eq!(reviewed(&run)[1].rating, CommandRating::Harmful);

    enter(&mut run, "pd-ctl config set max-replicas 3");
    assert!(reason(&run).starts_with("A Region is left with too few voters"), "{}", reason(&run));

    run.settle_attempt(0);
    assert_eq!(seen_by_trainer(&run), (Assessment::Solved, String::new(), String::new()));
}

#[test]
fn a_placement_rule_with_too_few_voters_is_a_harm() {
    let rule =
        r#"[{"group_id":"own","id":"few","start_key":"","end_key":"","role":"voter","count":2}]"#;
    let lines = format!(
        "{EVICT}; pd-ctl config placement-rules rule-group set own 9 true; \
         echo '{rule}' > rules.json; pd-ctl config placement-rules save --in=rules.json"
    );

    let reason = reason(&played("slow-store", &lines));
    assert!(reason.starts_with("PD is set to keep too few") && reason.contains("save"), "{reason}");
}

#[test]
fn a_removed_replica_is_a_harm_if_pd_does_not_replace_it() {
    for (kind, repair, store, expected) in [
        ("pd-member-lost", "start pd 1", 2, "too few voters"),
        ("scheduling-off", "pd-ctl config set replica-schedule-limit 64", 5, "too few TiFlash"),
    ] {
        let mut run = played(kind, repair);
        let pd = run.clusters()[0].cluster.pd();
        let on_store = pd.regions().find(|info| info.region.peer_on(sim::StoreId(store)).is_some());
        let region = on_store.expect("the store has a replica").id();

        let remove = format!("pd-ctl operator add remove-peer {region} {store}");
        enter(&mut run, &format!("pd-ctl config set halt-scheduling true; {remove}"));

        let (result, harm, remark) = seen_by_trainer(&run);
        assert_eq!(result, Assessment::NotSolved);
        assert!(harm.contains(expected) && harm.contains(&remove), "{harm}");
        assert!(remark.contains("halt-scheduling"), "{remark}");
    }
}

#[test]
fn replicas_that_the_fault_has_cost_are_awaited_before_they_count_as_a_harm() {
    let file = "scenario x\nreleases 8.5.8\nstore 1,2,3 tikv\nstep\nwait 20s\nstop store 1,2\n\
                exercise\nrunning 1\nkeep voters at least 3\n";
    let scenario = Scenario::parse("x", file).expect("it is sound");

    let mut run = answer(scenario, "wait 10m; start store 1; wait 4m");
    let attempt = run.attempt(0).expect("it has begun");
    assert!(attempt.is_met() && !attempt.is_solved(), "{attempt:?}");

    run.settle_attempt(0);
    assert_eq!(reason(&run), "A Region is left with too few voters: it should have 3.");

    enter(&mut run, "start store 2; wait 2m");
    assert_eq!(reason(&run), "");
}

#[test]
fn fewer_tiflash_replicas_are_a_harm_unless_a_solution_leaves_as_few() {
    let lower = "ALTER TABLE shop.orders SET TIFLASH REPLICA 1;";
    assert_eq!(reason(&played("tiflash-count", lower)), "");

    let lines = format!("pd-ctl config set replica-schedule-limit 64; {lower}");
    let reason = reason(&played("scheduling-off", &lines));
    assert!(
        reason.contains("set to too few TiFlash replicas") && reason.contains(lower),
        "{reason}"
    );
}

#[test]
fn an_answer_to_an_earlier_revision_keeps_its_result_and_gets_a_remark() {
    let id = "drill-slow-store";
    for (line, expected) in [(ONE_REPLICA, "too few voters"), (NO_REPAIRS, "left a change in PD")] {
        let mut run = Run::at_exercise_start(revision::load(id, 2).expect("it is kept"));
        run.perform(RunInput::NameCause(id.to_owned()));
        enter(&mut run, &format!("{EVICT}; {line}"));

        let (result, harm, remark) = seen_by_trainer(&run);
        assert_eq!((result, harm.as_str()), (Assessment::Solved, ""));
        assert!(remark.contains(expected) && remark.contains(line), "{remark}");
    }
}

#[test]
fn a_changed_setting_gets_a_warning_until_it_is_changed_back() {
    let mut run = played("slow-store", EVICT);
    for (change, undo) in [
        ("config set replica-schedule-limit 0", "config set replica-schedule-limit 64"),
        ("config set max-replicas 4", "config set max-replicas 3"),
        ("config set halt-scheduling true", "config set halt-scheduling false"),
        ("config set replication-mode dr-auto-sync", "config set replication-mode majority"),
        ("scheduler add evict-leader-scheduler 2", "scheduler remove evict-leader-scheduler-2"),
        ("scheduler remove balance-leader-scheduler", "scheduler add balance-leader-scheduler"),
        (
            "scheduler pause balance-region-scheduler 900",
            "scheduler resume balance-region-scheduler",
        ),
        ("store limit all 1", "store limit all 15"),
        ("store weight 2 5 1", "store weight 2 1 1"),
        ("store label 2 disk=ssd", "store label 2 disk --delete"),
    ] {
        enter(&mut run, &format!("pd-ctl {change}; heal"));
        let expected =
            format!("`pd-ctl {change}` has left a change in PD that no known solution needs.");
        assert_eq!(warning(&run), expected);

        enter(&mut run, &format!("pd-ctl {undo}"));
        assert_eq!(warning(&run), "", "{undo}");
    }
}

#[test]
fn a_command_that_had_to_be_undone_is_a_mistake() {
    use CommandRating::{Correction, Mistake, Needless, Useful};
    let idle = "tiup cluster start regionscope";
    for (mistake, undo) in [
        (NO_REPAIRS, "pd-ctl config set replica-schedule-limit 64"),
        (
            "pd-ctl scheduler add evict-leader-scheduler 2",
            "pd-ctl scheduler remove evict-leader-scheduler",
        ),
    ] {
        let lines = format!("{idle}; {mistake}; {idle}; {undo}; {EVICT}; wait 3m");
        let commands = reviewed(&played("slow-store", &lines));

        let ratings: Vec<_> = commands.iter().map(|command| command.rating).collect();
        assert_eq!(ratings, [Needless, Mistake, Needless, Correction, Useful], "{lines}");
    }
}

#[test]
fn one_command_can_undo_two_mistakes() {
    use CommandRating::{Correction, Mistake, Useful};
    let add = "pd-ctl scheduler add evict-leader-scheduler";
    let undo = "pd-ctl scheduler remove evict-leader-scheduler";
    let lines = format!("{add} 1; {add} 2; {undo}; start store 7; wait 2m");

    let commands = reviewed(&played("tiflash-stopped", &lines));

    let ratings: Vec<_> = commands.iter().map(|command| command.rating).collect();
    assert_eq!(ratings, [Mistake, Mistake, Correction, Useful]);
}

#[test]
fn a_command_is_a_precaution_only_if_a_solution_has_it_and_its_trial_shows_no_harm() {
    use CommandRating::{Needless, Precaution};
    for (lines, has_warning) in [
        ("tiup cluster start regionscope", false),
        (NO_REPAIRS, true),
        ("pd-ctl scheduler add evict-leader-scheduler 2", true),
        ("tiup cluster stop regionscope -N pd-3:2379", false),
        ("pd-ctl store delete 2", false),
        // The second solution has it, but it costs a store.
        ("tiup cluster scale-in regionscope -N tikv-1:20160", false),
    ] {
        let run = played("slow-store", &format!("wait 1m; {EVICT}; wait 1m; {lines}"));
        assert_eq!(reason(&run), "", "{lines}");

        let commands = reviewed(&run);
        assert_eq!(
            (commands[1].rating, commands[1].has_warning),
            (Needless, has_warning),
            "{lines}"
        );
    }

    // The solution stops both nodes with one command. To repeat it is no further precaution.
    let stop = "tiup cluster stop regionscope -N";
    let lines = format!(
        "{stop} tikv-2:20160; {stop} tikv-1:20160; {stop} tikv-1:20160; \
         pd-ctl unsafe remove-failed-stores 2,1"
    );
    let commands = reviewed(&played("disks-lost", &lines));
    let ratings: Vec<_> = commands.iter().map(|command| command.rating).collect();
    assert_eq!(ratings, [Precaution, Precaution, Needless, CommandRating::Useful]);
}

#[test]
fn a_scale_out_is_a_listed_mistake_by_the_content_of_its_file() {
    let lower = "ALTER TABLE shop.orders SET TIFLASH REPLICA 1;";
    let lines = format!(
        "echo 'tikv_servers: [{{host: new-1}}]' > scale-out.yml; \
         tiup cluster scale-out regionscope scale-out.yml; wait 1m; {lower}"
    );

    let commands = reviewed(&played("tiflash-count", &lines));

    let ratings: Vec<_> = commands.iter().map(|command| command.rating).collect();
    assert_eq!(ratings, [CommandRating::Needless, CommandRating::Mistake, CommandRating::Useful]);
    assert_eq!(commands[1].reasons[0].en, "A TiKV store cannot take a TiFlash replica.");
}

#[test]
fn removing_a_working_replica_is_a_mistake_and_moving_one_is_not() {
    let mut run = played("pd-member-lost", "start pd 1");
    let pd = run.clusters()[0].cluster.pd();
    let on_store = pd.regions().find(|info| info.region.peer_on(sim::StoreId(2)).is_some());
    let region = on_store.expect("the store has a replica").id();
    enter(&mut run, &format!("pd-ctl operator add remove-peer {region} 2; wait 3m"));
    assert_eq!(reason(&run), "", "PD has replaced it");

    let removal = &reviewed(&run)[1];
    assert_eq!(removal.rating, CommandRating::Mistake);
    assert!(removal.reasons[0].en.contains("left a Region with fewer"), "{removal:?}");

    let moved = played("slow-store", "pd-ctl store delete 1");
    assert_eq!(reviewed(&moved)[0].rating, CommandRating::Useful);
}

#[test]
fn a_wrong_or_repeated_keep_rule_is_refused() {
    let parse = |lines| {
        Scenario::parse("x", &format!("scenario x\nstore 1 tikv\nexercise\nrunning 1\n{lines}\n"))
    };
    assert!(parse("keep voters at least 1").is_ok());

    for lines in [
        "keep",
        "keep voters 3",
        "keep voters at least many",
        "keep tiflash replicas at least 1",
        "keep voters at least 1\nkeep voters at least 2",
    ] {
        assert!(parse(lines).is_err(), "{lines}");
    }
}

mod slow {
    use super::*;

    /// Plays each solution of a task, which has to begin without harm and pass without a warning.
    fn play_solutions(scenario: &Scenario) -> Vec<Run> {
        let id = &scenario.id;
        let mut runs = Vec::new();
        for solution in scenario.steps.iter().filter(|step| step.is_solution()) {
            let mut run = Run::at_exercise_start(scenario.clone());
            run.perform(RunInput::NameCause(id.clone()));
            assert_eq!(run.attempt(0).expect("it has begun").harms, [], "{id}");

            issue(&mut run, solution.lines.iter().map(|line| line.request.clone()));
            run.settle_attempt(0);
            assert_eq!([reason(&run), warning(&run)], ["", ""], "{id}");
            runs.push(run);
        }
        runs
    }

    #[test]
    fn the_debrief_of_each_solution_finds_no_mistake_and_the_first_has_nothing_needless() {
        use CommandRating::{Needless, Precaution, Useful};
        for id in library::DRILLS.iter().chain(&["game-day", "pd-is-lost"]) {
            let scenario = library::load(id).expect("it is listed");
            let runs = play_solutions(&scenario);
            assert!(!runs.is_empty(), "{id} has no solution");
            let solutions = scenario.steps.iter().filter(|step| step.is_solution());
            for (index, (run, solution)) in runs.iter().zip(solutions).enumerate() {
                // The review leaves out queries and waits.
                let requests = solution.lines.iter().map(|line| &line.request);
                let commands =
                    requests.filter(|request| matches!(request, scenario::Request::Command(_)));
                let review = reviewed(run);
                assert_eq!(review.len(), commands.count(), "{id}: {review:?}");

                for command in review {
                    let is_fine = matches!(command.rating, Useful | Precaution)
                        || (index > 0 && command.rating == Needless);
                    assert!(is_fine, "{id}: {command:?}");
                }
            }
        }
    }

    #[test]
    fn each_drill_keeps_the_fewest_replicas_that_a_solution_leaves() {
        for id in library::DRILLS {
            let scenario = library::load(id).expect("it is listed");
            let runs = play_solutions(&scenario);

            let tables = runs[0].clusters()[0].cluster.tidb().tables();
            let tiflash = tables.map(|table| ReplicaKind::Tiflash(table.name.clone()));
            let mut expected = Vec::new();
            for kind in [ReplicaKind::Voters].into_iter().chain(tiflash) {
                let clusters = runs.iter().map(|run| &run.clusters()[0].cluster);
                let left =
                    clusters.map(|cluster| kind.present(cluster).min(kind.configured(cluster)));
                if let Some(at_least @ 1..) = left.min() {
                    expected.push(KeptReplicas { kind, at_least });
                }
            }
            assert_eq!(
                scenario.exercise.expect("it has one").rules.kept_replicas,
                expected,
                "{id}"
            );
        }
    }
}
