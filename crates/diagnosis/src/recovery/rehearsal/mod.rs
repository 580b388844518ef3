//! What a recovery does to Regions whose logs nobody knows: it is simulated with every order in
//! which they can stand.
//!
//! Regions with the same members, dead and alive, fare alike. So one simulated cluster with the
//! real stores holds a Region for each such class and each order,
//! and one recovery answers for all of them. [`Rehearsal::outlook`] tells what happened to those
//! that stand for a real Region: in all runs, in some, or in none.
//!
//! It takes the members for what PD knows, and PD's own placement rule for the only one besides
//! those of TiFlash. Where that is not so, [`Forecast`](crate::Forecast) does not use its answer.

mod cast;
mod class;
mod playthrough;
mod order;

use std::collections::{BTreeMap, BTreeSet};

use sim::region::{Peer, Region};
use sim::sorted::Order as _;
use sim::store::Engine;
use sim::{Release, StoreId};

use cast::Representative;
use class::{Class, KnownStores};
use cluster_files::Snapshot;
use order::Order;
use playthrough::{Data, Playthrough, RegionOutcome};
use sim::health::quorum::{self, Standing};

pub use playthrough::TiflashRepair;

/// The most Regions of a simulated cluster. Where classes are left out, they have the fewest
/// Regions.
const MOST_REGIONS: usize = 1_000;

/// A recovery on one release, simulated.
#[derive(Clone, Debug)]
pub struct Rehearsal {
    pub release: Release,
    /// Whether the whole recovery fails. Then Regions stay without a leader.
    pub fails: Chance,
    /// How long it takes, in seconds: until it has finished or failed.
    pub takes_s: u64,
    stores: KnownStores,
    /// What happened to the Regions of each class, by the order of their logs.
    classes: BTreeMap<Class, Vec<(Order, RegionOutcome)>>,
}

/// Whether something happens, over all orders of the logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Chance {
    Never,
    /// It depends on the logs.
    Sometimes(Condition),
    Always,
}

/// What something takes to happen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// The failed stores had writes that no living TiKV store had received.
    FailedStoresAhead,
    /// The log on one of these TiFlash stores was ahead of all living TiKV stores.
    TiflashAhead(Vec<StoreId>),
    /// PD does not happen to balance the Region before, and to move the replica that is in the way.
    NotMoved,
    /// Something else about the logs.
    Logs,
}

/// What happens to a Region. Where the whole recovery [fails](Rehearsal::fails) only sometimes,
/// this is what happens if it does not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outlook {
    /// The last acknowledged writes are lost.
    pub writes_lost: Chance,
    /// All data is lost: an empty Region takes its place.
    pub emptied: Chance,
    /// It has no leader afterwards.
    pub unavailable: Chance,
    /// The stores that can become its leader by force, ascending.
    pub leaders: Vec<StoreId>,
    /// It keeps a member on a dead store for good, although there are stores for another, and the
    /// number of TiFlash replicas was set to 0 and at once again.
    pub left: Chance,
    /// Its TiFlash replicas do not come back when their number is set to 0 and at once again.
    pub tiflash_stuck: Chance,
    /// What brings them back in any case.
    pub tiflash_repair: TiflashRepair,
}

/// Simulates `unsafe remove-failed-stores` for the stores `failed`. `None` if the stores are not
/// known, or PD refuses the command.
pub fn rehearse(
    snapshot: &Snapshot,
    failed: &BTreeSet<StoreId>,
    release: Release,
) -> Option<Rehearsal> {
    let stores = KnownStores::of(snapshot, failed);
    let cast = Cast::of(snapshot, &stores);
    let all = cast.representatives(|_| true);
    let run =
        |cast: &[Representative<'_>]| Playthrough::run(snapshot, &stores, failed, cast, release);
    let mut course = run(&all)?;
    let mut fails = if course.finished { Chance::Never } else { Chance::Always };
    let mut played = all;
    // A TiFlash replica that is ahead can make the whole recovery fail (tikv#18197).
    let calm = cast.representatives(|order| order.tiflash_ahead.is_empty());
    if !course.finished && calm.len() < played.len() {
        let other = run(&calm)?;
        if other.finished {
            fails = Chance::Sometimes(Condition::TiflashAhead(ahead(&played)));
        }
        (course, played) = (other, calm);
    }
    let mut classes: BTreeMap<Class, Vec<(Order, RegionOutcome)>> = BTreeMap::new();
    for (one, outcome) in played.into_iter().zip(course.outcomes) {
        classes.entry(one.class.clone()).or_default().push((one.order.clone(), outcome));
    }
    let takes_s = course.took_ms.div_ceil(sim::ids::SECOND);
    Some(Rehearsal { release, fails, takes_s, stores, classes })
}

/// The living TiFlash stores of Regions that have lost their majority, ascending.
fn ahead(played: &[Representative<'_>]) -> Vec<StoreId> {
    let ahead = |one: &Representative<'_>| {
        let places = one.order.tiflash_ahead.iter();
        places.map(|place| one.members[*place].store).collect::<Vec<_>>()
    };
    let stores: BTreeSet<StoreId> = played.iter().flat_map(ahead).collect();
    stores.into_iter().collect()
}

/// The classes of the Regions that a recovery concerns.
struct Cast(Vec<(Class, Vec<Peer>, Vec<Order>)>);

impl Cast {
    fn of(snapshot: &Snapshot, stores: &KnownStores) -> Cast {
        let mut classes: BTreeMap<Class, (usize, &Region, Vec<Peer>)> = BTreeMap::new();
        for region in &snapshot.regions {
            if region.peers.iter().all(|peer| stores.lives(peer.store)) {
                continue;
            }
            let (class, members) = Class::of(region, snapshot, stores);
            classes.entry(class).or_insert((0, region, members)).0 += 1;
        }
        let mut classes: Vec<_> = classes.into_iter().collect();
        classes.order_by_key(|(_, (regions, ..))| std::cmp::Reverse(*regions));
        let (mut cast, mut left) = (Vec::new(), MOST_REGIONS);
        for (class, (_, region, members)) in classes {
            let (standing, _) = quorum::standing(region, |store| !stores.lives(store));
            let orders = match standing {
                Standing::Untouched | Standing::Degraded => Some(vec![Order::default()]),
                Standing::MajorityLost | Standing::AllVotersLost => Order::all(&class),
            };
            let orders = orders.filter(|orders| class.can_be() && orders.len() <= left);
            if let Some(orders) = orders {
                left -= orders.len();
                cast.push((class, members, orders));
            }
        }
        Cast(cast)
    }

    fn representatives(&self, takes: impl Fn(&Order) -> bool) -> Vec<Representative<'_>> {
        let mut all = Vec::new();
        for (class, members, orders) in &self.0 {
            let orders = orders.iter().filter(|order| takes(order));
            all.extend(orders.map(|order| Representative { class, order, members }));
        }
        all
    }
}

impl Rehearsal {
    /// What happens to a Region of the snapshot; `None` if it is of a kind that was not simulated,
    /// or the recovery fails in any case. Known logs narrow it down.
    pub fn outlook(&self, snapshot: &Snapshot, region: &Region) -> Option<Outlook> {
        if self.fails == Chance::Always {
            return None;
        }
        if region.peers.iter().all(|peer| self.stores.lives(peer.store)) {
            return Some(Outlook::untouched());
        }
        let (class, members) = Class::of(region, snapshot, &self.stores);
        let runs = self.classes.get(&class)?;
        let log = |peer: &Peer| snapshot.logs.get(&(region.id, peer.store)).copied();
        let logs: Vec<_> = members.iter().map(log).collect();
        let choice = self.release.knobs().leader_choice;
        let is_possible =
            |(order, _): &&(Order, RegionOutcome)| order.is_possible(&class, &logs, choice);
        let possible: Vec<&(Order, RegionOutcome)> = runs.iter().filter(is_possible).collect();
        // Logs that contradict each other tell nothing.
        let runs = if possible.is_empty() { runs.iter().collect() } else { possible };
        let tiflash_stores = self.stores.alive(Engine::TiFlash) as usize;
        Some(Outlook::of(&Runs { class: &class, members: &members, tiflash_stores, runs }))
    }
}

/// The runs that tell of a Region.
struct Runs<'a> {
    class: &'a Class,
    members: &'a [Peer],
    /// How many TiFlash stores are alive.
    tiflash_stores: usize,
    runs: Vec<&'a (Order, RegionOutcome)>,
}

impl Runs<'_> {
    fn chance(&self, happens: impl Fn(&RegionOutcome) -> bool) -> Chance {
        let times = self.runs.iter().filter(|(_, outcome)| happens(outcome)).count();
        match times {
            0 => Chance::Never,
            _ if times == self.runs.len() => Chance::Always,
            _ => Chance::Sometimes(self.condition(happens)),
        }
    }

    /// The same for what a destroyed TiFlash replica causes that is still a member. While there is
    /// another living TiFlash store, PD may move it there.
    fn chance_unless_moved(&self, happens: impl Fn(&RegionOutcome) -> bool) -> Chance {
        let has_room = self.class.living(Engine::TiFlash).len() < self.tiflash_stores;
        match self.chance(happens) {
            Chance::Always if has_room => Chance::Sometimes(Condition::NotMoved),
            chance @ (Chance::Never | Chance::Sometimes(_) | Chance::Always) => chance,
        }
    }

    /// The smallest set of TiFlash stores without which it does not happen: one of them is ahead.
    fn condition(&self, happens: impl Fn(&RegionOutcome) -> bool) -> Condition {
        let tiflash = self.class.living(Engine::TiFlash);
        let mut sets: Vec<usize> = (1..1 << tiflash.len()).collect();
        sets.order_by_key(|set| set.count_ones());
        let places = |set: usize| {
            let all = tiflash.iter().enumerate();
            all.filter(move |(at, _)| set >> at & 1 == 1).map(|(_, place)| *place)
        };
        let explains = |set: &usize| {
            let is_ahead = |order: &Order| places(*set).any(|p| order.tiflash_ahead.contains(&p));
            self.runs.iter().all(|(order, outcome)| is_ahead(order) || !happens(outcome))
        };
        let set = sets.into_iter().find(explains);
        let stores = |set| places(set).map(|place| self.members[place].store).collect();
        set.map_or(Condition::Logs, |set| Condition::TiflashAhead(stores(set)))
    }
}

impl Outlook {
    /// That of a Region that the recovery does not concern.
    fn untouched() -> Outlook {
        Outlook {
            writes_lost: Chance::Never,
            emptied: Chance::Never,
            unavailable: Chance::Never,
            leaders: Vec::new(),
            left: Chance::Never,
            tiflash_stuck: Chance::Never,
            tiflash_repair: TiflashRepair::Nothing,
        }
    }

    fn of(runs: &Runs<'_>) -> Outlook {
        let outcomes = || runs.runs.iter().map(|(_, outcome)| outcome);
        let forced = outcomes().filter_map(|outcome| outcome.forced);
        let leaders: BTreeSet<StoreId> = forced.map(|place| runs.members[place].store).collect();
        // The failed stores were ahead in each run. In truth they may not have been.
        let writes_lost = match runs.chance(|outcome| outcome.data == Data::LastWritesLost) {
            Chance::Never => Chance::Never,
            Chance::Sometimes(_) | Chance::Always => {
                Chance::Sometimes(Condition::FailedStoresAhead)
            }
        };
        Outlook {
            writes_lost,
            emptied: runs.chance(|outcome| outcome.data == Data::Lost),
            unavailable: runs.chance(|outcome| outcome.data == Data::Unavailable),
            leaders: leaders.into_iter().collect(),
            left: runs.chance_unless_moved(|outcome| outcome.left),
            tiflash_stuck: runs
                .chance_unless_moved(|outcome| TiflashRepair::Reset < outcome.tiflash),
            tiflash_repair: outcomes().map(|o| o.tiflash).max().unwrap_or(TiflashRepair::Nothing),
        }
    }
}
