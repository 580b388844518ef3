//! The lines that say what is running while a step plays, and the same words in a procedure.

use figure::Story;
use figure::story::phases::StepPhase;
use figure::story::procedure::ProcedureLine;
use scenario::{Run, Scenario};
use sim::Millis;
use sim::ids::SECOND;
use view::{Lang, Projector};

const CLUSTER: &str = "\
scenario playing
releases 8.5.8 master
store 1,2,3 tikv
store 501 tiflash
table shop.orders
table shop.items

step
title en A step
";

fn scenario(lines: &str) -> Scenario {
    let lines: Vec<String> = lines.split("; ").map(|line| format!("    {line}\n")).collect();
    Scenario::parse("playing.scn", &format!("{CLUSTER}{}", lines.concat()))
        .expect("it is a scenario")
}

fn running_lines(lines: &str, lang: Lang) -> Vec<String> {
    let scenario = scenario(lines);
    let phases = StepPhase::all_in(&scenario, 0);
    let releases = scenario.releases;
    let mut run = Run::from_releases(scenario, &releases, None).expect("it can be run");
    run.start_next_step();
    run.finish_script();

    let view = Projector::default().project(&run.clusters()[0].cluster);
    phases.iter().map(|phase| phase.line(&run, &view, lang)).collect()
}

#[test]
fn commands_of_one_kind_share_a_line_and_a_short_wait_keeps_it() {
    for (lines, expected) in [
        (
            "stop store 1,2; stop store 501; wait 20s; start store 1; pd-ctl store; wait 3m",
            &[
                "Now: TiKV 1, 2 and TiFlash 501 stop.",
                "Now: TiKV 1 starts.",
                "Now: waiting 3 minutes.",
            ][..],
        ),
        ("stop store 1; wait 5s; stop store 2", &["Now: TiKV 1 stops.", "Now: TiKV 2 stops."]),
        ("wait 5s; wait 10s; pd-ctl store", &["Now: waiting 15 seconds."]),
        (
            "ALTER TABLE shop.orders SET TIFLASH REPLICA 1; \
             ALTER TABLE shop.items SET TIFLASH REPLICA 1; \
             ALTER TABLE shop.items SET TIFLASH REPLICA 0",
            &[
                "Now: the TiFlash replica count is set to 1 for orders and items.",
                "Now: the TiFlash replica count is set to 0 for items.",
            ],
        ),
        (
            "stop store 1,2; wait 30s; pd-ctl unsafe remove-failed-stores 1,2; \
             wait until recovery finished; wait 15s",
            &[
                "Now: TiKV 1 and 2 stop.",
                "Now: unsafe recovery removes TiKV 1 and 2.",
                "Now: waiting 15 seconds.",
            ],
        ),
        (
            "stop pd; pd-server --force-new-cluster; wait 10s; pd-recover --from-old-member; \
             stop pd; start pd; wait 10s",
            &["Now: PD is rebuilt with pd-recover."],
        ),
        ("stop pd; wait 2s; start pd", &["Now: PD stops.", "Now: PD starts."]),
        ("pd-ctl store", &[]),
    ] {
        assert_eq!(running_lines(lines, Lang::En), expected, "{lines}");
    }
    assert_eq!(running_lines("stop store 1,2", Lang::Zh), ["当前：TiKV 1 和 2 停止。"]);
}

#[test]
fn a_line_names_the_release_that_refuses_its_command() {
    assert_eq!(
        running_lines("pd-ctl store delete 3", Lang::En),
        ["Now: TiKV 3 is being scaled in (refused in master)."]
    );
    assert_eq!(running_lines("start store 1", Lang::En), ["Now: TiKV 1 starts (refused)."]);
}

#[test]
fn a_procedure_has_the_simulators_commands_in_words_with_their_refusals() {
    let story =
        Story::from_scenario(&scenario("stop store 1; wait 5s; pd-ctl store 1; start store 2"));

    let lines = story.steps[0].procedure.lines(Lang::En);
    let [stop, ProcedureLine::Wait(_), query, start] = lines else { panic!("{lines:?}") };
    let sentence = "In the simulation: TiKV 1 stops".to_owned();
    assert_eq!(*stop, ProcedureLine::Simulated { sentence, answer: None });
    assert!(matches!(start, ProcedureLine::Simulated { answer: Some(_), .. }), "{start:?}");
    assert_eq!([stop, query, start].map(ProcedureLine::is_real_command), [false, true, false]);
}

#[test]
fn a_story_begins_in_the_look_of_its_first_step() {
    let story = Story::from_scenario(&scenario("stop store 1; wait 5s"));

    let (start, end) = (story.start.expect("the story has a step"), &story.steps[0]);
    assert_eq!((start.scene.zoom, start.shown_panels()), (end.scene.zoom, end.shown_panels()));
    let stopped = |step: &figure::PlayedStep| step.panels[0].view.matrix.stores[0].is_stopped();
    assert_eq!([stopped(&start), stopped(end)], [false, true]);
}

#[test]
fn a_story_opens_after_its_warm_up_and_before_its_first_event() {
    for (lines, expected_seconds) in [
        ("load all 1/s; wait 10s; stop store 1; wait 5s", 10),
        ("load all 1/s; wait 8s; pd-ctl store; load off; wait 6s; stop store 1", 14),
        // Without a command, only the first wait is a warm-up.
        ("load all 1/s; wait 8s; load off; wait 6s", 8),
        ("wait 30s; pd-ctl store", 30),
        // A long wait, and a wait for a condition, are events.
        ("wait 10s; load all 1/s; wait 5m; stop store 1", 10),
        ("wait 10s; load all 1/s; wait until all regions led; stop store 1", 10),
        ("stop store 1; wait 5s", 0),
    ] {
        let start = Story::from_scenario(&scenario(lines)).start.expect("the story has a step");

        assert_eq!(start.at, Millis(expected_seconds * SECOND), "{lines}");
        assert!(!start.panels[0].view.matrix.stores[0].is_stopped(), "{lines}");
    }
}
