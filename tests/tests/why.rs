//! What *Why?* gives as the root cause, and the two sentences with which it begins.

use anyhow::{Context, Result};
use scenario::{Run, Saved, Target, library, parse};
use sim::{Command, EventKind, PdCommand, StoreId};
use view::why::{Question, WhyGraph};

/// The first cluster of the playground after these lines.
fn played(lines: &str) -> Result<Run> {
    let scenario = library::load(library::PLAYGROUND).context("it is in the library")?;
    let Saved { scenario, mut record, .. } = Saved::opening(scenario);
    record.worlds.truncate(1);
    let mut run = Run::replay(scenario, &record)?;
    for line in lines.split("; ") {
        run.issue(parse(line)?, Target::All);
        run.finish_script();
    }
    Ok(run)
}

#[test]
fn lost_records_follow_from_what_deleted_them_and_an_election_from_the_start() -> Result<()> {
    let start = Command::Pd(PdCommand::StartPd);
    for (commands, deletion) in [
        ([PdCommand::RecoverPd, PdCommand::StopPd, PdCommand::StartPd], PdCommand::RecoverPd),
        ([PdCommand::StopPd, PdCommand::LosePdDisks, PdCommand::StartPd], PdCommand::LosePdDisks),
    ] {
        let lines = commands.map(|it| scenario::Request::Command(it.into()).to_string());
        let run = played(&format!("{}; wait 6s", lines.join("; ")))?;
        let events = run.worlds()[0].cluster.events();
        let deletion = Command::Pd(deletion);
        for (question, root) in [(Question::Record(StoreId(1)), &deletion), (Question::Pd, &start)]
        {
            let event = question.answer(events).context("it has an answer")?;
            let chain = WhyGraph::of(events, event).chain(events);
            let causes = Vec::from_iter(chain[1..].iter().map(|id| &events[id.0 as usize].kind));
            assert_eq!(causes, [&EventKind::Commanded(root.clone())], "{question:?}");
        }
    }
    Ok(())
}
