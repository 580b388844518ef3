//! Compares what a report says about the replicas of a silent store with what the simulation does
//! if nobody acts.

use diagnosis::findings::stores::rebuild::RebuildStage;
use scenario::Run;
use sim::StoreId;
use sim::prng::Prng;

use super::Score;
use super::cases::{Case, RELEASES};
use crate::console::type_line;
use crate::operator;

/// The promise that the report does not leave the question open.
pub const FORETOLD: &str = "the outlook for a silent store is known";

/// How long PD may take to rebuild the few replicas of a case, including the six minutes that a
/// hibernating leader takes to report.
const REBUILD_S: u64 = 15 * 60;

/// Stops a random store, diagnoses after a while, and lets the cluster run on.
pub fn examine(seed: u64, score: &mut Score) {
    let mut prng = Prng::new(seed);
    let (mut case, _has_zones) = Case::healthy(seed, &mut prng, &RELEASES);
    let store = StoreId(prng.one_of(&[case.tikv.clone(), case.tiflash.clone()].concat()));
    let down_minutes = prng.one_of(&[5, 12, 20]);
    let limit = prng.one_of(&[0, 1, 64, 64, 64]);
    let silent_s = prng.between(0, 14 * 60);
    let lines = format!(
        "pd-ctl config set max-store-down-time {down_minutes}m; \
         pd-ctl config set replica-schedule-limit {limit}; stop store {store}; wait {silent_s}s"
    );
    case.inject("a silent store", &lines);

    let mut run = case.run();
    let (_, findings) = super::diagnose(&mut run);
    let stage = findings.into_iter().find_map(|finding| Some(finding.rebuild?.stage));
    let is_known = !matches!(stage, None | Some(RebuildStage::Unknown(_)));
    score.count(FORETOLD, is_known, || case.name.clone());
    let Some(stage) = stage else { return };

    let mut replicas_after = |seconds| replicas_after(&mut run, store, seconds);
    let is_true = match stage {
        // PD sends no operator while it waits. Only its balancing may take a few replicas.
        RebuildStage::Starts { in_ms, .. } => {
            let before = replicas_after(0);
            2 * replicas_after((in_ms / 1_000).saturating_sub(30)) >= before
                && replicas_after(REBUILD_S) == 0
        }
        RebuildStage::Due | RebuildStage::UnderWay { .. } => replicas_after(REBUILD_S) == 0,
        RebuildStage::Done | RebuildStage::VotersMissing { .. } => replicas_after(0) == 0,
        RebuildStage::Blocked(_) => replicas_after(down_minutes * 60 + REBUILD_S) > 0,
        RebuildStage::PartlyBlocked { count, .. } => {
            replicas_after(down_minutes * 60 + REBUILD_S) == count
        }
        RebuildStage::Unknown(_) => true,
    };
    if !is_true {
        score.violations.push(format!("{}: {lines}: the outlook {stage:?} is wrong", case.name));
    }
}

/// Waits, and counts the Regions that PD then has on the store.
pub fn replicas_after(run: &mut Run, store: StoreId, seconds: u64) -> usize {
    type_line(run, &format!("wait {seconds}s"));
    let input = operator::read(&[("region.json".to_owned(), type_line(run, "pd-ctl region"))]);
    input.regions.iter().filter(|region| region.peer_on(store).is_some()).count()
}
