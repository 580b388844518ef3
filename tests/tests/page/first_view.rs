//! What the view shows of a cluster that somebody has described: its first moment, and its zones.

use anyhow::{Context, Result};
use scenario::{Run, Scenario, library};
use sim::health::Health;
use sim::{Millis, Release, StoreId};
use tests::console::enter;
use view::{ClusterView, Projector};

fn begun(scenario: Scenario) -> Result<Run> {
    Ok(Run::from_releases(scenario, &[Release::V8_5_8], None)?)
}

fn view(run: &Run) -> ClusterView {
    Projector::default().project(&run.clusters()[0].cluster)
}

#[test]
fn a_lesson_opens_with_the_leaders_and_the_verdict_of_a_second_later() -> Result<()> {
    let told = |view: ClusterView| {
        let leaders: Vec<_> = view.matrix.rows.iter().map(|row| row.leader).collect();
        (leaders, view.findings.faults.iter().map(|finding| finding.code).collect::<Vec<_>>())
    };
    for id in library::LESSONS.iter().copied().chain(["tikv-18440"]) {
        let mut run = begun(library::load(id).context("it is in the library")?)?;
        let mut projector = Projector::default();
        let mut seen = Vec::new();
        for ms in (0..12).chain([100, 1_000]) {
            run.advance(Millis(ms));
            seen.push(told(projector.project(&run.clusters()[0].cluster)));
        }
        seen.dedup();
        assert_eq!(seen.len(), 1, "{id}: {seen:?}");
    }
    Ok(())
}

#[test]
fn only_a_region_without_a_majority_opens_as_an_outage() -> Result<()> {
    let text = "scenario x\nstore 1,2,3 tikv\ntable 101 test.t\n\
                region 10 before test.t voters 1 2 3\n\
                region 20 table test.t rows .. leader 2 voters 1 2 3\n";
    let mut run = begun(Scenario::parse("x.scn", text)?)?;
    let leaders =
        |run: &Run| view(run).matrix.rows.iter().filter_map(|it| it.leader).collect::<Vec<_>>();
    assert_eq!(leaders(&run), [StoreId(2)], "a leader that is not named is not made up");
    assert_eq!(view(&run).findings.health, Health::Healthy);
    enter(&mut run, "stop store 1,3");
    assert_eq!((leaders(&run), view(&run).findings.health), (Vec::new(), Health::Unavailable));
    Ok(())
}

#[test]
fn a_store_moves_to_the_zone_of_its_new_label() -> Result<()> {
    let text = "scenario x\nstore 1,2 tikv zone a\nstore 3 tikv zone b\ntable shop.orders\n";
    let mut run = begun(Scenario::parse("x.scn", text)?)?;
    let mut projector = Projector::default();
    assert_eq!(projector.project(&run.clusters()[0].cluster).matrix.zones(), [("a", 2), ("b", 1)]);
    enter(&mut run, "pd-ctl store label 2 zone=c");
    let view = projector.project(&run.clusters()[0].cluster);
    assert_eq!(view.matrix.zones(), [("a", 1), ("c", 1), ("b", 1)]);
    Ok(())
}
