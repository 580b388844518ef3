//! Displayed text has the author's name for the cluster, whereas stored commands have none.

use scenario::{Run, Scenario};
use sim::EventKind;
use sim::health::HealthScope;
use tests::console::{ask, enter};
use tests::operator::cluster;
use view::Lang;
use view::guide::Advice;
use view::words::narration::{TableNames, describe};

const RUNBOOK: &str = "\
scenario runbook
store 1,2,3,4 tikv
table shop.orders

step
    tiup cluster scale-in prod -N tikv-4:20160
    wait until store 4 is Tombstone
";

fn played_runbook() -> Run {
    Run::at_exercise_start(Scenario::parse("runbook.scn", RUNBOOK).expect("it is a scenario"))
}

#[test]
fn answers_and_events_name_the_cluster_as_its_author_does() {
    let mut run = played_runbook();
    let nodes = ask(&mut run, "tiup cluster display prod");
    assert!(nodes.ends_with("`tiup cluster prune prod`"), "{nodes}");

    let mut events = cluster(&run).events().iter();
    let event = events.find(|event| matches!(event.kind, EventKind::Commanded(_)));
    let names = TableNames::from_cluster(cluster(&run));
    let sentence = describe(event.expect("the step has a command"), &names, Lang::En).text;
    assert!(sentence.contains("tiup cluster scale-in prod -N"), "{sentence}");

    let untitled_step = &run.scenario().steps[0];
    assert_eq!(untitled_step.title.en, "tiup cluster scale-in prod -N tikv-4:20160");
    assert!(untitled_step.is_setup());

    let stored = run.issued()[0].request.to_string();
    assert_eq!(stored, "tiup cluster scale-in regionscope -N tikv-4:20160");
}

#[test]
fn advice_names_the_cluster_as_its_author_does() {
    let mut run = played_runbook();
    enter(&mut run, "lose pd machine 1,2; wait 1m");
    let table = cluster(&run).tidb().table("shop.orders").expect("the file has it").id;

    let advice = Advice::all(cluster(&run), HealthScope::Table(table));
    let lines = advice.iter().flat_map(|advice| advice.text(Lang::En).lines);
    let tiup_lines: Vec<String> = lines.filter(|line| line.starts_with("tiup cluster")).collect();
    assert!(!tiup_lines.is_empty());
    assert!(tiup_lines.iter().all(|line| line.split(' ').nth(3) == Some("prod")), "{tiup_lines:?}");
}
