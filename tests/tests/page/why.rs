//! What *Why?* gives as the root cause, and the two sentences with which it begins.

use anyhow::{Context, Result};
use scenario::{Run, SavedRun, library};
use sim::{Command, EventId, EventKind, PdCommand, RegionId, StoreId};
use tests::console::enter;
use view::Lang;
use view::why::{CausePath, Question, WhyGraph, WhySummary};
use view::words::narration::TableNames;

/// The first cluster of the playground after these lines.
fn played(lines: &str) -> Result<Run> {
    let scenario = library::load(library::PLAYGROUND).context("it is in the library")?;
    let SavedRun { scenario, mut record, .. } = SavedRun::at_start(scenario);
    record.clusters.truncate(1);
    let mut run = Run::replay(scenario, &record)?;
    enter(&mut run, lines);
    Ok(run)
}

#[test]
fn lost_records_follow_from_what_deleted_them_and_an_election_from_the_start() -> Result<()> {
    let start = Command::Pd(PdCommand::StartPd);
    for (commands, deletion) in [
        ([PdCommand::RecoverPd, PdCommand::StopPd, PdCommand::StartPd], PdCommand::RecoverPd),
        ([PdCommand::StopPd, PdCommand::LosePdDisks, PdCommand::StartPd], PdCommand::LosePdDisks),
    ] {
        let lines = commands.map(|command| scenario::Request::Command(command.into()).to_string());
        let run = played(&format!("{}; wait 6s", lines.join("; ")))?;
        let events = run.clusters()[0].cluster.events();
        let deletion = Command::Pd(deletion);
        for (question, root) in [(Question::Record(StoreId(1)), &deletion), (Question::Pd, &start)]
        {
            let event = question.answer(events).context("it has an answer")?;
            let chain = WhyGraph::new(events, event).chain(events);
            let causes: Vec<_> = chain[1..].iter().map(|id| &events[id.0 as usize].kind).collect();
            assert_eq!(causes, [&EventKind::Commanded(root.clone())], "{question:?}");
        }
    }
    Ok(())
}

#[test]
fn the_bug_stays_the_same_when_the_store_of_its_learner_stops() -> Result<()> {
    let run = played(
        "stop store 1,2,502; wait 30s; pd-ctl unsafe remove-failed-stores 1,2,502; wait 2m; \
         stop store 503; wait 1s",
    )?;
    let cluster = &run.clusters()[0].cluster;
    let (events, names) = (cluster.events(), TableNames::from_cluster(cluster));
    let view = view::Projector::default().project(cluster);
    let question = Question::Member(RegionId(60), StoreId(503));
    let event = question.answer(events).context("it has an answer")?;
    let path = CausePath::new(events, event, &cluster.behaviors(), &names, Lang::En);

    let root = WhySummary::new(question, &path, events, &view, Lang::En).root_cause;

    assert!(root.contains("unsafe recovery deleted a TiFlash replica"), "{root}");
    Ok(())
}

#[test]
fn an_answer_begins_with_two_sentences_without_identifiers() -> Result<()> {
    let run = played(
        "stop store 1,2,502; wait 30s; pd-ctl unsafe remove-failed-stores 1,2,502; wait 2m",
    )?;
    let cluster = &run.clusters()[0].cluster;
    let (events, names) = (cluster.events(), TableNames::from_cluster(cluster));
    let view = view::Projector::default().project(cluster);
    let told = |question: Question| {
        let event = question.answer(events).expect("it has an answer");
        let path = CausePath::new(events, event, &cluster.behaviors(), &names, Lang::En);
        let WhySummary { state, root_cause: root, .. } =
            WhySummary::new(question, &path, events, &view, Lang::En);
        format!("{state} {root}")
    };
    assert_eq!(
        told(Question::Member(RegionId(60), StoreId(503))),
        "Region 60 still lists a replica on TiFlash 503 that does not answer. The root cause is \
         a bug in this release: unsafe recovery deleted a TiFlash replica but left it in the \
         Region’s member list."
    );
    assert_eq!(
        told(Question::Process(StoreId(2))),
        "TiKV 2 stopped. It began with this: Stopped TiKV 1, 2, TiFlash 502."
    );
    for event in 0..events.len() {
        let text = told(Question::Event(EventId(event as u64)));
        let words: Vec<_> = text.split([' ', '.', ':']).collect();
        let has_id = words.windows(2).any(|pair| {
            ["peer", "learner", "term"].contains(&pair[0]) && pair[1].parse::<u64>().is_ok()
        });
        assert!(!has_id && !text.contains('#'), "{text}");
    }
    Ok(())
}
