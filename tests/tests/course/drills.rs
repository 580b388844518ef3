//! Drills: their numbers, what passes them, and the review of the commands.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write as _;

use anyhow::{Context, Result, ensure};
use course::class::{AcceptedLessons, Assessment, ResultRow, ResultsTable};
use course::drill::{CommandRating, DrillKey, DrillReview, FINAL_DRILLS, ReviewedCommand};
use course::files::Submission;
use course::{Debrief, Drill, HandIn, answer_link, failure_reason, repair_failure};
use scenario::{
    ConsoleOutcome, Request, Run, RunInput, SavedRun, Scenario, changes_cluster, library, revision,
};
use sim::clients::ReadFrom;
use sim::ids::{MINUTE, SECOND};
use tests::console::enter;
use view::{Lang, Projector};

use super::{answer, saved};

/// Variant 0 of a kind, in which the stores are 1, 2, 3 and so on, with its cause named.
pub(super) fn named(kind: &str) -> Run {
    let id = format!("drill-{kind}");
    let mut run = Run::at_exercise_start(library::load(&id).expect("it is a kind of drill"));
    run.perform(RunInput::NameCause(id));
    run
}

pub(super) fn played(kind: &str, lines: &str) -> Run {
    let mut run = named(kind);
    enter(&mut run, lines);
    run.settle_attempt(0);
    run
}

pub(super) fn reason(run: &Run) -> String {
    failure_reason(run).map(|reason| reason.en).unwrap_or_default()
}

fn scenario(number: DrillKey) -> Scenario {
    Drill::new(number).expect("each number has a drill").scenario
}

/// The title of a drill's ticket, whatever its variant.
fn ticket(number: DrillKey) -> String {
    let drill = library::load(number.scenario_id()).expect("it is a kind of drill");
    let title = drill.exercise.expect("it has a ticket").title.en;
    title.replace(|c: char| c.is_ascii_digit(), "")
}

#[test]
fn the_debrief_of_a_missing_replica_names_the_stage_at_which_it_is() {
    for kind in ["dead-learners", "still-copying", "tiflash-stopped"] {
        let run = named(kind);
        let view = Projector::default().project(&run.clusters()[0].cluster);
        let status = view.replica_stages[0].current().expect("the replica is not available");
        let cause = &run.scenario().causes[0].text;
        for lang in [Lang::En, Lang::Zh] {
            assert!(cause.get(lang).contains(status.stage.title(lang)), "{kind}: {status:?}");
        }
        assert!(cause.en.contains(&format!("stage {} of 5", status.stage.number())), "{kind}");
        assert_eq!(cause.en.contains("stuck"), view.replica_stages[0].stuck().is_some(), "{kind}");
    }
}

#[test]
fn every_form_of_a_forbidden_statement_fails_the_drill() {
    let run = named("still-copying");
    let mut tables = run.clusters()[0].cluster.tidb().tables();
    let table = &tables.find(|table| table.awaits_tiflash()).expect("one is being copied").name;
    let (database, name) = table.split_once('.').expect("it has a database");
    let reason_after = |lines: String| reason(&played("still-copying", &lines));

    for reset in [
        format!("ALTER DATABASE {database} SET TIFLASH REPLICA 0"),
        format!("ALTER TABLE {table} SET TIFLASH REPLICA 0 LOCATION LABELS 'zone'"),
        format!("USE {database}; ALTER TABLE {name} SET TIFLASH REPLICA 0"),
        format!("USE {database}; ALTER TABLE {name} SET TIFLASH REPLICA 0 LOCATION LABELS 'zone'"),
    ] {
        let reason = reason_after(format!("{reset}; ALTER TABLE {table} SET TIFLASH REPLICA 2"));
        assert!(reason.contains("With a count of 0"), "{reset}: {reason}");
    }

    let other_database = "CREATE TABLE test.new; ALTER DATABASE test SET TIFLASH REPLICA 0";
    let reason = reason_after(other_database.to_owned());
    assert!(!reason.contains("With a count of 0"), "{reason}");

    // `keep tiflash replicas` looks at the table, whatever statement has changed it.
    let reason = reason_after(format!("ALTER DATABASE {database} SET TIFLASH REPLICA 1"));
    assert_eq!(reason, reason_after(format!("ALTER TABLE {table} SET TIFLASH REPLICA 1")));
    assert!(!reason.is_empty());
}

#[test]
fn links_that_were_handed_out_keep_their_drill() {
    for (seed, kind) in [
        (7, "drill-disks-lost"),
        (101, "drill-dead-learners"),
        (202, "drill-tiflash-stopped"),
        (303, "drill-too-few-stores"),
        (404, "drill-still-copying"),
        (505, "drill-disks-lost"),
    ] {
        assert_eq!(DrillKey::Drill(seed).scenario_id(), kind);
    }
    let seeds: BTreeMap<_, _> =
        (1..=100).map(|seed| (DrillKey::Drill(seed).scenario_id(), seed)).collect();
    assert_eq!(seeds.len(), 11);
    let fault = |scenario: Scenario| {
        let lines = scenario.steps[0].lines.iter().map(|line| line.request.clone());
        let lines: Vec<_> = lines.filter(|line| !matches!(line, Request::Query(_))).collect();
        (scenario.setup, scenario.seed, scenario.releases, lines)
    };
    for (kind, seed) in seeds {
        let before = revision::load_variant(kind, 2, seed).expect("it is kept");
        assert_eq!(revision::original(&before).as_ref(), Some(&before), "answers keep its rules");
        assert_eq!(fault(scenario(DrillKey::Drill(seed))), fault(before), "{kind}");
    }
}

#[test]
fn neighbors_have_different_tickets_and_reach_every_kind() {
    let tickets: Vec<_> = (0..60).map(|seed| ticket(DrillKey::Ticket(seed))).collect();
    assert!(tickets.windows(2).all(|pair| pair[0] != pair[1]), "{tickets:?}");
    let kinds: BTreeSet<_> = (0..60).map(|seed| DrillKey::Ticket(seed).scenario_id()).collect();
    assert_eq!(kinds, library::DRILLS.iter().copied().collect());
    assert_eq!(BTreeSet::from(FINAL_DRILLS.map(ticket)).len(), FINAL_DRILLS.len());
    assert_eq!(FINAL_DRILLS[0].next(7), FINAL_DRILLS[1]);
    assert_ne!(ticket(DrillKey::Drill(7).next(40)), ticket(DrillKey::Drill(7)));
}

const RESTART: &str = "tiup cluster restart regionscope";
pub(super) const STRATEGIES: [(&str, &str, u64); 4] = [
    ("restart everything", RESTART, 3),
    (
        "start and heal everything",
        "heal; tiup cluster start regionscope; pd-ctl config set replica-schedule-limit 64",
        3,
    ),
    (
        "add every spare host",
        "echo 'tikv_servers: [{host: new-1}]' > a.yml; tiup cluster scale-out regionscope a.yml; \
         echo 'tiflash_servers: [{host: new-2}]' > b.yml; \
         tiup cluster scale-out regionscope b.yml",
        3,
    ),
    ("only wait", "", 10),
];

/// Waits, and counts the seconds in which a table that has answered `SELECT` does not. This sees
/// an outage without the judge.
fn seconds_of_outage(run: &mut Run, mut has_answered: bool, minutes: u64) -> u64 {
    let (end, mut seconds) = (run.now().after(minutes * MINUTE), 0);
    while run.now() < end {
        let answers = answers_select(run);
        has_answered |= answers;
        seconds += u64::from(has_answered && !answers);
        run.advance(run.now().after(SECOND));
    }
    seconds
}

fn answers_select(run: &Run) -> bool {
    let cluster = &run.clusters()[0].cluster;
    let mut tables = cluster.tidb().tables();
    tables.all(|table| matches!(cluster.count_rows(&table.name, ReadFrom::TiKv), Some(Ok(_))))
}

/// Plays a strategy with a wrong cause, and returns whether the right one would have passed.
/// `enter` types its lines.
pub(super) fn is_repaired_blindly(
    scenario: &Scenario,
    lines: &str,
    minutes: u64,
    enter: fn(&mut Run, &str),
) -> Result<bool> {
    let mut run = Run::at_exercise_start(scenario.clone());
    let has_answered = answers_select(&run);
    let mut others = library::DRILLS.iter().filter(|id| **id != scenario.id);
    let wrong = others.nth(scenario.variant as usize % 13).context("there are 14 kinds")?;
    run.perform(RunInput::NameCause((*wrong).to_owned()));
    enter(&mut run, lines);
    let is_restarted = lines == RESTART && run.is_repair_begun();
    let seconds = seconds_of_outage(&mut run, has_answered, minutes);
    run.settle_attempt(0);
    if run.is_repair_begun() {
        // Whoever has seen what helped must not be able to correct the cause.
        run.perform(RunInput::NameCause(scenario.id.clone()));
    }
    ensure!(failure_reason(&run).is_some(), "it passes with a wrong cause");
    let is_repaired = repair_failure(&run).is_none();
    ensure!(!is_repaired || !is_restarted && seconds <= 5, "it passes after an outage");
    Ok(is_repaired)
}

/// `regionscope check` plays every solution of a file.
#[test]
fn each_kind_accepts_two_repairs() {
    let mut single = Vec::new();
    for id in library::DRILLS {
        let steps = library::load(id).expect("it is listed").steps;
        let repairs = steps.iter().filter(|step| step.is_solution()).map(|step| {
            let changes = step.lines.iter().filter(|line| changes_cluster(&line.request));
            changes.map(|line| line.request.to_string()).collect::<Vec<_>>()
        });
        if repairs.collect::<BTreeSet<_>>().len() < 2 {
            single.push(*id);
        }
    }
    // Lost disks leave only unsafe recovery. The other repairs below are too long for a debrief.
    assert_eq!(single, ["drill-disks-lost", "drill-scheduling-off", "drill-too-few-stores"]);

    let in_order = "pd-ctl store cancel-delete 1; echo 'tikv_servers: [{host: new-2}]' > a.yml; \
                    tiup cluster scale-out regionscope a.yml; wait 1m; pd-ctl store delete 1";
    assert_eq!(reason(&played("too-few-stores", in_order)), "");

    let mut by_hand = named("scheduling-off");
    let regions = by_hand.clusters()[0].cluster.pd().regions().map(|info| info.region.clone());
    for region in regions.collect::<Vec<_>>() {
        let is_free = |store: &u64| region.peer_on(sim::StoreId(*store)).is_none();
        if let Some(free) = (2..=4).find(is_free) {
            let id = region.id;
            enter(&mut by_hand, &format!("pd-ctl operator add transfer-peer {id} 1 {free}"));
            assert_eq!(
                by_hand.issued().last().map(|it| &it.outcomes[0]),
                Some(&Some(ConsoleOutcome::Done))
            );
            enter(&mut by_hand, "wait 1m");
        }
    }
    by_hand.settle_attempt(0);
    assert_eq!(reason(&by_hand), "");
}

#[test]
fn any_state_that_satisfies_the_ticket_counts() {
    let spare = "echo 'tiflash_servers: [{host: new-2}]' > s.yml; \
                 tiup cluster scale-out regionscope s.yml; wait 6m";
    assert_eq!(reason(&played("still-copying", spare)), "");
    assert_eq!(
        reason(&played("pd-member-lost", "start pd 1; tiup cluster reload regionscope")),
        ""
    );
    let fewer =
        played("tiflash-stopped", "start store 7; ALTER TABLE shop.orders SET TIFLASH REPLICA 1;");
    assert!(reason(&fewer).contains("keeps the TiFlash replica count"), "{}", reason(&fewer));
}

#[test]
fn an_outage_is_the_students_only_where_clients_were_still_served() {
    let start = "tiup cluster start regionscope -N tikv-1:20160,tikv-2:20160";
    assert_eq!(reason(&played("stores-crashed", &format!("wait 5m; {start}"))), "");
    let careless =
        played("stores-crashed", &format!("stop store 4; wait 30s; start store 4; {start}"));
    let told = reason(&careless);
    assert!(told.contains("`stop store 4` stopped TiKV 4, which left Region"), "{told}");
}

#[test]
fn a_harm_in_a_lesson_names_its_command() {
    for (lesson, lines, told) in [
        (
            "rolling-restart",
            "start store 2; wait 20s; stop store 3; pd-ctl store limit all 20; wait 30s",
            "`stop store 3` stopped TiKV 3, and Region",
        ),
        ("address-cache", "tiup cluster restart regionscope; wait 1m", "`tiup cluster restart"),
        ("rolling-restart", "DROP TABLE shop.orders; heal", "The cause was `DROP TABLE shop.o"),
    ] {
        let reason = reason(&answer(library::load(lesson).expect("it is a lesson"), lines));
        assert!(reason.contains(told), "{reason}");
    }
}

#[test]
fn the_harm_of_a_table_names_a_region_of_that_table() {
    let file = "scenario two-tables\nreleases 8.5.8\nstore 1,2,3 tikv\ntable shop.orders\n\
                table shop.stock\nstep\n    wait 30s\nexercise\n    running 1\n";
    let run = answer(Scenario::parse("two", file).expect("it is sound"), "stop store 1,2; wait 1m");
    let attempt = run.attempt(0).expect("it has begun");
    let told: Vec<_> =
        attempt.harms.iter().map(|it| run.explain_harm(0, it, view::Lang::En)).collect();
    for (table, region) in [("shop.orders", "Region 1004 "), ("shop.stock", "Region 1008 ")] {
        assert!(told.iter().any(|it| it.starts_with(table) && it.contains(region)), "{told:?}");
    }
}

#[test]
fn a_refused_command_leaves_the_cause_open_and_a_change_makes_it_final() {
    let mut run = named("disks-unmounted");
    let name = |run: &mut Run, id: &str| run.perform(RunInput::NameCause(id.to_owned()));
    enter(&mut run, "refused: start store 1; echo 'tikv_servers: [{host: new-1}]' > a.yml");
    name(&mut run, "drill-disks-lost");
    enter(&mut run, "pd-ctl unsafe remove-failed-stores 1,2");
    name(&mut run, "drill-disks-unmounted");
    assert_eq!(run.named_cause(), Some("drill-disks-lost"));
    assert!(reason(&run).contains("The cause was `pd-ctl unsafe"), "{}", reason(&run));
}

#[test]
fn a_start_that_brings_the_stores_back_leaves_the_cause_to_be_named() {
    let id = "drill-stores-crashed";
    let mut run = answer(library::load(id).expect("it is listed"), "tiup cluster start prod");
    run.settle_attempt(0);
    assert_eq!(repair_failure(&run), None);
    assert_eq!(reason(&run), "No cause was named. It must be named before any repair");

    run.perform(RunInput::NameCause(id.to_owned()));

    assert_eq!(reason(&run), "");
    assert_eq!(judged(&saved(&run), &HandIn::default()).result, Assessment::Solved);
}

#[test]
fn new_answers_carry_their_cause_and_earlier_ones_need_none() -> Result<()> {
    let id = "drill-tiflash-stopped";
    let start = "tiup cluster start regionscope -N tiflash-7:9000";
    let mut wrong = Run::at_exercise_start(library::load(id).context("it is listed")?);
    wrong.perform(RunInput::NameCause("drill-partition".to_owned()));
    enter(&mut wrong, start);
    let unnamed = answer(library::load(id).context("it is listed")?, start);
    let earlier = answer(revision::load(id, 2).context("it is kept")?, RESTART);
    let mut table = ResultsTable::new(AcceptedLessons::WithLibrary(Vec::new()));
    for (run, mark, result, reason) in [
        (played("tiflash-stopped", start), "v4.", Assessment::Solved, ""),
        (
            wrong,
            "v4.",
            Assessment::NotSolved,
            "The wrong cause was named: The network is partitioned",
        ),
        (
            unnamed,
            "v2.",
            Assessment::NotSolved,
            "No cause was named. It must be named before any repair",
        ),
        (earlier, "v2.", Assessment::Solved, ""),
    ] {
        let link = answer_link(&saved(&run), &HandIn::default()).ok().context("it is short")?;
        assert!(link.starts_with(mark), "{link}");
        assert_eq!(&SavedRun::from_link(&link)?.record, run.record());
        table.add(&Submission::from_file("", &link));
        let row = table.rows().last().context("it has a row")?;
        assert_eq!((row.result, row.reason.en.as_str()), (result, reason));
    }
    Ok(())
}

pub(super) fn reviewed(run: &Run) -> Vec<ReviewedCommand> {
    let mut review = DrillReview::new(run);
    while !review.is_done() {
        review.work_slice();
    }
    review.commands()
}

#[test]
fn the_review_marks_each_command() {
    use CommandRating::{Correction, Harmful, Mistake, Needless, Refused, Unrated, Useful};
    let marks = |run: &Run| reviewed(run).iter().map(|command| command.rating).collect::<Vec<_>>();
    let extra = "refused: start store 1; stop store 6; wait 5s; start store 6; start store 7; \
                 tiup cluster start regionscope";
    let run = played("tiflash-stopped", extra);
    assert_eq!(reason(&run), "");
    assert_eq!(marks(&run), [Refused, Mistake, Correction, Useful, Needless]);

    let run =
        played("tiflash-stopped", &format!("start store 7; {RESTART}; wait 2s; heal; wait 2m"));
    assert!(reason(&run).contains("`tiup cluster restart"), "{}", reason(&run));
    assert_eq!(marks(&run), [Unrated, Harmful, Unrated]);
}

#[test]
fn a_debrief_compares_a_slow_repair_with_the_known_one() {
    let run = played("stores-crashed", "wait 5m; start store 1,2");
    let debrief = Debrief::from_run(&run).expect("it has begun");
    assert!(debrief.is_passed());
    assert!(
        debrief.solution_score.downtime_ms + 280_000 < debrief.student_score.downtime_ms,
        "{debrief:?}"
    );
    let [outage] = &debrief.outages[..] else { panic!("{:?}", debrief.outages) };
    assert!(outage.en.contains(" failed for ") && outage.en.contains("error 9005"), "{outage:?}");
}

/// The row of an answer in a trainer's table.
pub(super) fn judged(saved: &SavedRun, hand_in: &HandIn) -> ResultRow {
    let mut table = ResultsTable::new(AcceptedLessons::WithLibrary(Vec::new()));
    table.add(&Submission::from_file("", &answer_link(saved, hand_in).expect("it is short")));
    table.rows()[0].clone()
}

#[test]
fn a_repair_that_puts_a_majority_on_one_machine_passes_with_a_warning() {
    for (node, is_shared) in [("host: tikv-2, port: 20161", true), ("host: new-1", false)] {
        let lines = format!(
            "echo 'tikv_servers: [{{{node}}}]' > s.yml; tiup cluster scale-out regionscope s.yml"
        );
        let run = played("too-few-stores", &lines);
        let debrief = Debrief::from_run(&run).expect("it has begun");
        assert!(debrief.is_passed());
        let warning = debrief.warning.unwrap_or_default().en;
        assert_eq!(warning.contains("if tikv-2 fails"), is_shared, "{warning}");
        let row = judged(&saved(&run), &HandIn::default());
        assert_eq!((row.result, row.warning.en), (Assessment::Solved, warning));
    }
}

#[test]
fn starting_given_up_nodes_is_a_harm_and_only_a_warning_in_the_earlier_revision() {
    let start = "tiup cluster start regionscope";
    let warning = "A node was started after unsafe recovery had removed it (store 1,2,6).";
    let run = played("dead-learners", start);
    assert!(reason(&run).starts_with(warning), "{}", reason(&run));
    assert_eq!(DrillReview::new(&run).commands()[0].rating, CommandRating::Harmful);
    assert_eq!(judged(&saved(&run), &HandIn::default()).result, Assessment::NotSolved);

    let id = "drill-dead-learners";
    let mut earlier = Run::at_exercise_start(revision::load(id, 3).expect("it is kept"));
    earlier.perform(RunInput::NameCause(id.to_owned()));
    enter(&mut earlier, start);
    let row = judged(&saved(&earlier), &HandIn::default());
    assert_eq!((row.result, row.harms.len()), (Assessment::Solved, 0));
    assert!(row.warning.en.starts_with(warning), "{}", row.warning.en);
}

#[test]
fn a_start_is_a_harm_only_after_the_student_has_given_the_store_up() {
    let start = "tiup cluster start regionscope";
    let recover = "pd-ctl unsafe remove-failed-stores 1,2; wait until recovery finished";
    assert_eq!(reason(&played("disks-lost", &format!("{start}; {recover}"))), "");
    let reason = reason(&played("disks-lost", &format!("{recover}; {start}")));
    assert!(
        reason.contains("started after unsafe recovery had removed it (store 1,2)"),
        "{reason}"
    );
}

#[test]
fn an_answer_that_cleared_the_disks_keeps_its_result() {
    let id = "drill-disks-full";
    let mut run = Run::at_exercise_start(revision::load(id, 3).expect("it is kept"));
    run.perform(RunInput::NameCause(id.to_owned()));
    enter(&mut run, "fill disk of 1 to 0%; fill disk of 2 to 0%");
    assert_eq!(judged(&saved(&run), &HandIn::default()).result, Assessment::Solved);
}

#[test]
fn a_replay_opens_at_the_verdict_and_a_second_attempt_is_reported() -> Result<()> {
    let mut run = named("pd-member-lost");
    enter(&mut run, "tiup cluster start regionscope -R pd; wait 1s");
    let answer = SavedRun { viewed_at: run.exercise_start(), ..saved(&run) };
    let row = judged(&answer, &HandIn { saw_solution: true, ..HandIn::default() });
    assert_eq!((row.is_assisted, row.reason.en.as_str()), (true, "This is not the first attempt"));
    let replay = SavedRun::from_link(&row.replay_link.context("it has a link")?)?;
    assert_eq!(replay.viewed_at, None);
    assert_ne!(reason(&run), "", "the goals have yet to hold");
    assert_eq!(reason(&Run::replay(replay.scenario, &replay.record)?), "");
    Ok(())
}

mod slow {
    use super::*;

    /// Plays one drill of each kind. `TICKETS=1..1000` plays those tickets instead, and prints the
    /// table.
    #[test]
    fn blind_strategies_pass_neither_with_a_wrong_cause_nor_after_an_outage() -> Result<()> {
        let range = std::env::var("TICKETS").ok();
        let seeds: Vec<u32> = match &range {
            Some(range) => {
                let (first, last) = range.split_once("..").context("TICKETS is FIRST..LAST")?;
                (first.parse()?..=last.parse()?).collect()
            }
            None => {
                let kinds = (0..60).map(|seed| (DrillKey::Ticket(seed).scenario_id(), seed));
                kinds.collect::<BTreeMap<_, _>>().into_values().collect()
            }
        };
        ensure!(!seeds.is_empty(), "TICKETS selects no drill");
        let mut table: BTreeMap<(String, &str), (usize, usize)> = BTreeMap::new();
        for seed in seeds {
            let scenario = scenario(DrillKey::Ticket(seed));
            for (name, lines, minutes) in STRATEGIES {
                let is_repaired = is_repaired_blindly(&scenario, lines, minutes, enter)
                    .with_context(|| format!("ticket {seed}, {name}"))?;
                let (repaired, all) = table.entry((scenario.id.clone(), name)).or_default();
                (*repaired, *all) = (*repaired + usize::from(is_repaired), *all + 1);
            }
        }
        let mut printed = String::new();
        for ((kind, name), (repaired, all)) in table {
            if repaired > 0 {
                printed +=
                    &format!("{kind}, {name}: {repaired} of {all} pass with the right cause\n");
            }
        }
        match range {
            Some(_) => std::io::stdout().write_all(printed.as_bytes())?,
            None => super::super::assert_recorded("blind", &printed),
        }
        Ok(())
    }
}
