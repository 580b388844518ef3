//! A real cluster as a scenario for the lab, at the moment before a recovery.

use plan::commands::PlannedCommand;
use plan::tables::TableIds;
use plan::{Plan, Snapshot};
use scenario::{Saved, Scenario};
use sim::diagnosis::quorum::{self, Standing};
use sim::region::{Peer, PeerRole, Region};
use sim::setup::{RegionSetup, StoreSetup, TableSetup};
use sim::sorted::{SortedMap, SortedSet};
use sim::store::{StoreMeta, StoreState, StoreStatus};
use sim::{Release, Setup, StoreId};
use text::{Lang, text};

/// More Regions than the lab can open. Then it gets the affected ones: those that have lost their
/// majority; or, without any, those that have lost a member.
const MOST_REGIONS: usize = 20_000;

/// The cluster with its stores alive; then the failed ones stop, and PD stops hearing from them.
/// The recovery and the return of stores are offered as steps. Names and keys are masked, since a
/// link from the lab leaves the machine. The text of a file, or `None` if the lab cannot show it.
pub fn live(
    snapshot: &Snapshot,
    plan: &Plan,
    releases: [Release; 2],
    lang: Lang,
) -> Option<String> {
    let snapshot = &snapshot.clone().masked();
    let is_failed = |store| is_failed(plan, store);
    let all = snapshot.with_ranges();
    let is_part = MOST_REGIONS < all.len();
    let least = match (is_part, plan.regions.lost(), plan.regions.degraded) {
        (true, 1.., _) => Standing::MajorityLost,
        (true, 0, 1..) => Standing::Degraded,
        (true, 0, 0) | (false, _, _) => Standing::Untouched,
    };
    let is_shown = |region: &&Region| least <= quorum::standing(region, is_failed).0;
    let regions: Vec<&Region> = all.iter().filter(is_shown).take(MOST_REGIONS).collect();
    let (shown, count) = (regions.len(), snapshot.regions.len());
    let title = match least {
        Standing::Untouched => "live-title",
        Standing::Degraded | Standing::MajorityLost | Standing::AllVotersLost => "live-title-part",
    };
    let [first, second] = releases.map(Release::name);
    let tag = tag(lang);
    let head = [
        "scenario my-cluster".to_owned(),
        format!("title {tag} {}", lang.text(title)),
        format!("opening {tag} {}", text!(lang, "live-opening", shown, count)),
        format!("releases {first} {second}"),
        // The cluster is replaced below.
        "store 1 tikv".to_owned(),
    ];
    let steps = steps(snapshot, plan, lang);
    let (begin, until) = if steps.is_empty() { ("", "0s") } else { ("    at 0s step 1\n", "1m") };
    let text = [&head[..], &steps].concat().join("\n") + "\n";
    let mut scenario = Scenario::parse("my-cluster", &text).ok()?;
    scenario.setup = Setup {
        stores: snapshot.stores.values().map(store).collect(),
        regions: regions.into_iter().map(|it| region(it, leader(snapshot, it))).collect(),
        tables: tables(snapshot, plan),
        ..scenario.setup
    };
    let run = format!("run\n    cluster {first}\n    cluster {second}\n{begin}    until {until}\n");
    let file = format!("{scenario}\n{run}");
    Saved::from_file("my-cluster", &file).ok()?;
    Some(file)
}

fn is_failed(plan: &Plan, store: StoreId) -> bool {
    plan.failed.contains(&store) || plan.gone.contains(&store)
}

/// What a file calls the language.
fn tag(lang: Lang) -> &'static str {
    match lang {
        Lang::En => "en",
        Lang::Zh => "zh",
    }
}

/// What one sees after the failure.
fn explained(snapshot: &Snapshot, plan: &Plan, lang: Lang) -> String {
    let is_gone = |region: &&Region| region.peers.iter().all(|peer| is_failed(plan, peer.store));
    let gone = snapshot.with_ranges().iter().filter(is_gone).count();
    let lost = plan.regions.lost();
    let changes =
        |peer: &Peer| matches!(peer.role, PeerRole::IncomingVoter | PeerRole::DemotingVoter);
    let has_changes = snapshot.with_ranges().iter().any(|region| region.peers.iter().any(changes));
    let sentences = [
        Some(lang.text("live-red").to_owned()),
        (0 < lost).then(|| text!(lang, "live-no-leader", count = lost)),
        (0 < gone).then(|| text!(lang, "live-no-replica", count = gone)),
        has_changes.then(|| lang.text("live-changes").to_owned()),
        Some(lang.text("live-masked").to_owned()),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// The failure, and what can be done about it; nothing where no store has failed.
fn steps(snapshot: &Snapshot, plan: &Plan, lang: Lang) -> Vec<String> {
    let list =
        |stores: &[StoreId]| stores.iter().map(StoreId::to_string).collect::<Vec<_>>().join(",");
    let has_record = |store: &&StoreId| snapshot.stores.contains_key(store);
    let failed: Vec<StoreId> = plan.failed.iter().filter(has_record).copied().collect();
    if failed.is_empty() {
        return Vec::new();
    }
    let failed = list(&failed);
    let tag = tag(lang);
    let mut lines = vec![
        "step".to_owned(),
        format!("title {tag} {}", text!(lang, "live-failure", stores = failed)),
        format!("text {tag} {}", explained(snapshot, plan, lang)),
        format!("    stop store {failed}"),
        "    wait 1m".to_owned(),
    ];
    for set in plan.bring_back.sets.iter().filter(|set| set.iter().all(|id| has_record(&id))) {
        let set = list(set);
        lines.extend([
            "optional step".to_owned(),
            format!("title {tag} {}", text!(lang, "live-start", stores = set)),
            format!("    start store {set}"),
            "    wait until all regions led for at most 10m".to_owned(),
        ]);
    }
    let recovery =
        PlannedCommand::all(snapshot, plan, None).into_iter().filter(PlannedCommand::gives_up);
    for command in recovery.map(|step| step.command()) {
        lines.extend([
            "optional step".to_owned(),
            format!("title {tag} {}", lang.text("live-recover")),
            format!("    {command}"),
            "    wait until recovery finished for at most 30m".to_owned(),
        ]);
    }
    lines
}

fn store(store: &plan::Store) -> StoreSetup {
    let state = match store.status {
        Some(StoreStatus::Offline) => StoreState::Offline,
        Some(StoreStatus::Tombstone) => StoreState::Tombstone,
        Some(StoreStatus::Up | StoreStatus::Disconnected | StoreStatus::Down) | None => {
            StoreState::Up
        }
    };
    // Two stores may have had the same address, one after the other.
    let address = StoreMeta::usual_address(store.meta.id, store.meta.engine);
    let meta = StoreMeta { address, ..store.meta.clone() };
    let running = state != StoreState::Tombstone;
    StoreSetup { meta, state, running, heartbeat_phase_ms: None }
}

/// The store that led a Region, or could have.
fn leader(snapshot: &Snapshot, region: &Region) -> Option<StoreId> {
    let known = snapshot.leaders.get(&region.id).and_then(|leader| region.peer(*leader));
    let mut voters = known.iter().chain(&region.peers).filter(|peer| peer.role == PeerRole::Voter);
    voters.next().map(|peer| peer.store)
}

/// Files know no joint state: the change is taken as finished.
fn region(region: &Region, leader: Option<StoreId>) -> RegionSetup {
    let mut region = region.clone();
    for peer in &mut region.peers {
        peer.role = match peer.role {
            PeerRole::Voter | PeerRole::IncomingVoter => PeerRole::Voter,
            PeerRole::Learner | PeerRole::DemotingVoter => PeerRole::Learner,
        };
    }
    RegionSetup {
        region,
        leader,
        missing: SortedSet::new(),
        tombstones: SortedMap::new(),
        ahead: SortedMap::new(),
        size_mib: 96,
    }
}

fn tables(snapshot: &Snapshot, plan: &Plan) -> Vec<TableSetup> {
    // Where nobody gave the numbers of TiFlash replicas, a table wants as many as its Regions have:
    // PD would remove them at once from one that wants none.
    let mut replicas = snapshot.tiflash_replicas.clone();
    if replicas.is_empty() {
        let ids = TableIds::of(snapshot);
        for region in snapshot.with_ranges() {
            let is_there = |peer: &&Peer| super::is_tiflash(snapshot, peer.store);
            let count = region.peers.iter().filter(is_there).count() as u64;
            for table in ids.of_region(region) {
                let most = replicas.entry(*table).or_default();
                *most = count.max(*most);
            }
        }
    }
    let tables = plan.tables.iter().map(|table| {
        let tiflash_replicas = replicas.get(&table.id).copied().unwrap_or(0);
        TableSetup {
            id: table.id,
            name: format!("db.table_{}", table.id),
            tiflash_replicas,
            available: 0 < tiflash_replicas,
        }
    });
    tables.collect()
}

#[cfg(test)]
mod tests {
    use plan::Reader;

    use super::*;

    /// The files do not say how many TiFlash replicas the table wants.
    #[test]
    fn tiflash_replicas_stay_in_the_lab() {
        let stores = r#"{"count":2,"stores":[
            {"store":{"id":1,"address":"a:1","state_name":"Up"},"status":{}},
            {"store":{"id":2,"address":"b:1","state_name":"Up",
                      "labels":[{"key":"engine","value":"tiflash"}]},"status":{}}]}"#;
        let regions = r#"{"count":1,"regions":[{"id":10,"end_key":"",
            "start_key":"7480000000000000FF2D00000000000000F8",
            "epoch":{"conf_ver":2,"version":1},"peers":[{"id":11,"store_id":1},
                {"id":12,"store_id":2,"role":1,"role_name":"Learner"}]}]}"#;
        let mut reader = Reader::default();
        for text in [stores, regions] {
            reader.read("pasted", text.as_bytes()).expect("a text can be read");
        }
        let snapshot = reader.finish();
        let plan = Plan::of(&snapshot, None);
        let releases = [Release::V8_5_2, Release::V8_5_8];
        let file = live(&snapshot, &plan, releases, Lang::En).expect("the lab can show it");
        assert!(file.contains("table 45 db.table_45 tiflash 1 available"), "{file}");
    }
}
