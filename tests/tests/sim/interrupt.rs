//! A run whose script was interrupted can be continued, saved and replayed.

use anyhow::{Context, Result};
use scenario::{ClusterTarget, Run, SavedRun, library, parse};
use sim::{Millis, Release};

#[test]
fn an_interrupted_run_replays_to_the_same_cluster() -> Result<()> {
    let scenario = library::load("tikv-18440").context("it is in the library")?;
    for at in [0, 1, 30_000, 60_000, 95_050, 200_000] {
        let mut run = Run::from_releases(scenario.clone(), &[Release::V8_5_2], None)?;
        run.start_all_steps();
        run.issue(parse("wait 1d")?, ClusterTarget::All);
        run.advance(Millis(at / 2));
        run.issue(parse("CREATE TABLE test.meanwhile;")?, ClusterTarget::All);
        run.advance(Millis(at));
        run.interrupt();
        run.issue(parse("wait 10s")?, ClusterTarget::All);
        run.finish_script();
        assert_eq!(run.now(), Millis(at + 10_000));

        let saved =
            SavedRun { record: run.record().clone(), ..SavedRun::at_start(scenario.clone()) };
        let saved = SavedRun::from_file("saved", &saved.to_file())?;
        let replayed = Run::replay(saved.scenario, &saved.record)?;
        assert_eq!(replayed.issued(), run.issued(), "{at}");
        let state = |run: &Run| (run.clusters()[0].cluster.fingerprint(), run.next_step());
        assert_eq!(state(&replayed), state(&run), "{at}");
    }
    Ok(())
}
