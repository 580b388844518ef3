//! A run whose script was interrupted can be continued, saved and replayed.

use anyhow::{Context, Result};
use scenario::{Run, Saved, Target, library, parse};
use sim::{Millis, Release};

#[test]
fn an_interrupted_run_replays_to_the_same_cluster() -> Result<()> {
    let scenario = library::load("tikv-18440").context("it is in the library")?;
    for at in [0, 1, 30_000, 60_000, 95_050, 200_000] {
        let mut run = Run::of_releases(scenario.clone(), &[Release::V8_5_2], None)?;
        run.start_all();
        run.issue(parse("wait 1d")?, Target::All);
        run.advance(Millis(at / 2));
        run.issue(parse("CREATE TABLE test.meanwhile;")?, Target::All);
        run.advance(Millis(at));
        run.interrupt();
        run.issue(parse("wait 10s")?, Target::All);
        run.finish_script();
        assert_eq!(run.now(), Millis(at + 10_000));

        let saved = Saved { record: run.record().clone(), ..Saved::opening(scenario.clone()) };
        let saved = Saved::from_file("saved", &saved.file())?;
        let replayed = Run::replay(saved.scenario, &saved.record)?;
        assert_eq!(replayed.issued(), run.issued(), "{at}");
        let state = |run: &Run| (run.worlds()[0].cluster.fingerprint(), run.next_step());
        assert_eq!(state(&replayed), state(&run), "{at}");
    }
    Ok(())
}
