//! Random clusters that lose stores for good, and have a *second trouble* that can spoil the cure.

use sim::prng::Prng;
use sim::{Release, StoreId};

use super::cases::{Case, RELEASES};

/// Releases without unsafe recovery.
pub(super) const OLD_RELEASES: [Release; 3] = [Release::V5_2_4, Release::V5_4_3, Release::V6_0_0];

/// A case, and the circumstances in which it is cured.
pub struct TroubledCase {
    pub case: Case,
    /// The stores whose machines are away with their data. Other lost stores have lost their disks.
    pub away: Vec<StoreId>,
    /// Whether new stores get new hosts. Otherwise they get those of the lost disks.
    pub has_spare_hosts: bool,
    /// Whether the operator saves `tiup cluster display` with the other files.
    pub saves_topology: bool,
}

impl TroubledCase {
    /// The case of a seed. A sixth of them have any of the exam's faults in place of a loss.
    pub fn from_seed(seed: u64) -> TroubledCase {
        let mut prng = Prng::new(seed ^ 0x58);
        let is_old = prng.once_in(5);
        let releases: &[Release] = if is_old { &OLD_RELEASES } else { &RELEASES };
        let (mut case, has_zones) = Case::healthy(seed, &mut prng, releases);

        let mut away = Vec::new();
        let mut lost = Vec::new();
        let mut kinds = Vec::new();
        let mut lines = Vec::new();
        if !is_old && prng.once_in(5) {
            let (kind, _, fault) = case.any_fault(&mut prng, has_zones);
            kinds.push(kind);
            lines.push(fault);
        } else {
            let kind;
            (kind, lost) = choose_loss(&case, has_zones, &mut prng);
            kinds.push(kind);

            // TiFlash may get writes that the surviving voters lack, which some releases cannot
            // recover from.
            let survivors = without(&case.tikv, &lost);
            if lost.len() > 1 && prng.once_in(3) {
                kinds.push("the survivors are behind");
                let links = format!("{} {}", list(&lost), list(&survivors));
                lines.push(format!("load all 1/s; wait 3s; delay {links} 2s; wait 2s"));
            }
            lines.push(format!("stop store {}; load off; heal", list(&lost)));
            if prng.once_in(2) {
                kinds.push("machines away");
                away = lost.iter().copied().map(StoreId).collect();
                lines.push(format!("cut {} pd", list(&lost)));
            } else {
                lines.extend(lost.iter().map(|id| format!("lose disk of {id}")));
            }

            // An earlier recovery may have met that bug, or have left out a store.
            if !is_old && lost.len() > 1 && prng.once_in(3) {
                kinds.push("an earlier recovery");
                let named = &lost[..lost.len() - prng.between(0, 1) as usize];
                let wait = prng.one_of(&["wait 3m", "wait 13m"]);
                let recover = format!("pd-ctl unsafe remove-failed-stores {}", list(named));
                lines.push(format!("wait 30s; {recover}; {wait}"));
            }
        }

        if let Some((kind, blocker)) = choose_blocker(&case, &lost, has_zones, is_old, &mut prng) {
            kinds.push(kind);
            lines.insert(0, blocker);
        }
        let has_spare_hosts = !away.is_empty() || prng.once_in(2);
        if !has_spare_hosts {
            kinds.push("no spare host");
        }
        lines.push(prng.one_of(&["wait 1s", "wait 11m"]).to_owned());
        case.inject(&kinds.join(", "), &lines.join("; "));
        TroubledCase { case, away, has_spare_hosts, saves_topology: prng.once_in(2) }
    }
}

/// The kind of a loss, and its stores. One TiKV store always survives.
fn choose_loss(case: &Case, has_zones: bool, prng: &mut Prng) -> (&'static str, Vec<u64>) {
    match prng.between(0, 5) {
        0 => ("a store is lost", prng.some_of(&case.tikv, 1)),
        1 if has_zones => {
            let zone = prng.between(0, 2);
            ("a zone is lost", case.tikv.iter().copied().filter(|id| id % 3 == zone).collect())
        }
        2 if !case.tiflash.is_empty() => {
            let count = prng.between(0, 2) as usize;
            let mut lost = if count == 0 { Vec::new() } else { prng.some_of(&case.tikv, count) };
            lost.push(case.tiflash[0]);
            ("TiFlash is among the lost", lost)
        }
        3 if case.tikv.len() > 4 => ("three stores are lost", prng.some_of(&case.tikv, 3)),
        _ => ("two stores are lost", prng.some_of(&case.tikv, 2)),
    }
}

/// Something that keeps PD from replacing replicas, with its commands; `None` in a third of the
/// cases.
fn choose_blocker(
    case: &Case,
    lost: &[u64],
    has_zones: bool,
    is_old: bool,
    prng: &mut Prng,
) -> Option<(&'static str, String)> {
    let survivor = prng.one_of(&without(&case.tikv, lost));
    Some(match prng.between(0, 5) {
        0 => ("a limit of 0", "pd-ctl config set replica-schedule-limit 0".to_owned()),
        1 if !is_old => ("halted scheduling", "pd-ctl config set halt-scheduling true".to_owned()),
        2 => {
            // PD does not count a store with few Regions as low on space while it has 8 GiB left.
            let disk = format!("disk of {survivor} to");
            ("too little room", format!("resize {disk} 40GiB; fill {disk} 85%; wait 15s"))
        }
        3 if has_zones => ("isolated zones", "pd-ctl config set isolation-level zone".to_owned()),
        _ => return None,
    })
}

fn without(stores: &[u64], others: &[u64]) -> Vec<u64> {
    stores.iter().copied().filter(|id| !others.contains(id)).collect()
}

pub(super) fn list(stores: &[u64]) -> String {
    stores.iter().map(u64::to_string).collect::<Vec<_>>().join(",")
}
