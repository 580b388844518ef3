//! Menus: what can be done to a part of the cluster. Each family of commands has a table of its
//! `Offer`s beside them; here stands what an offer is made from.

use std::ops::Range;

use sim::fault::Node;
use sim::region::{Peer, PeerRole};
use sim::store::{Engine, StoreStatus};
use sim::{Command, RegionId, StoreId, TableId};
use text::Lang;

use crate::request::{Query, Request, Wait};
use crate::{Condition, DEFAULT_LIMIT_MS, OFFERS};

/// Something that can be done, or looked at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Action {
    pub group: Group,
    pub label: String,
    pub request: Request,
    /// Which word of its text, from 0, people change before it is carried out.
    pub edit: Option<usize>,
    /// Whether it destroys what cannot be restored.
    pub care: Care,
    /// Why it makes no sense at the moment.
    pub idle: Option<&'static str>,
}

/// Whether an action destroys what cannot be restored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Care {
    Ordinary,
    /// It does: data, or PD's record of a store.
    Dangerous,
}

/// What an action is about. Menus keep the actions of a group together, in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Group {
    /// Processes, disks and clocks.
    Process,
    /// Replicas of a Region or a table.
    Replicas,
    Ranges,
    Network,
    /// PD's schedulers, settings and store records.
    Pd,
    /// Tables and the clients that use them.
    Table,
    /// What changes nothing.
    Look,
    /// What lets time pass.
    Wait,
}

impl Group {
    /// The heading above its actions.
    pub fn title(self, lang: Lang) -> &'static str {
        match self {
            Group::Process => lang.text("menu-process"),
            Group::Replicas => lang.text("menu-replicas"),
            Group::Ranges => lang.text("menu-ranges"),
            Group::Network => lang.text("menu-network"),
            Group::Pd => lang.text("menu-pd"),
            Group::Table => lang.text("menu-table"),
            Group::Look => lang.text("menu-look"),
            Group::Wait => lang.text("menu-wait"),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Menu {
    Cluster,
    Pd,
    Store,
    Region,
    /// A region's, once for each neighbour.
    Neighbour,
    /// A region's, once for each store, and the one of a region on a store.
    Replica,
    /// The one of a region on a store.
    Peer,
    Table,
}

/// An action as its table has it.
pub(crate) struct Offer {
    menus: &'static [Menu],
    group: Group,
    /// The key of its label. `{ $store }` and `{ $neighbour }` may stand in the text.
    label: &'static str,
    when: When,
    /// The command; `None` where the cluster lacks what it needs.
    make: fn(&MenuContext<'_>) -> Option<Request>,
    edit: Option<usize>,
    care: Care,
}

pub(crate) const fn offer(
    menus: &'static [Menu],
    group: Group,
    label: &'static str,
    when: When,
    make: fn(&MenuContext<'_>) -> Option<Request>,
) -> Offer {
    Offer { menus, group, label, when, make, edit: None, care: Care::Ordinary }
}

impl Offer {
    /// The action asks for this word of its text, from 0, before it is carried out.
    pub(crate) const fn edit(self, word: usize) -> Offer {
        Offer { edit: Some(word), ..self }
    }

    /// The action destroys what cannot be restored.
    pub(crate) const fn dangerous(self) -> Offer {
        Offer { care: Care::Dangerous, ..self }
    }

    fn action(&self, ctx: &MenuContext<'_>, lang: Lang) -> Option<Action> {
        let request = (self.make)(ctx)?;
        let store = ctx.store.map_or(StoreId(0), |store| store.id);
        let neighbour = ctx.neighbour.unwrap_or(RegionId(0));
        let mut label = lang.format(self.label, &[("store", &store), ("neighbour", &neighbour)]);
        if self.edit.is_some() {
            label.push('…');
        }
        let idle = (self.when)(ctx).map(|key| lang.text(key));
        let Offer { group, edit, care, .. } = *self;
        Some(Action { group, label, request, edit, care, idle })
    }
}

pub fn actions(menu: Menu, ctx: &MenuContext<'_>, lang: Lang) -> Vec<Action> {
    let offers = OFFERS.iter().flat_map(|family| family.iter());
    let of_menu = offers.filter(|offer| offer.menus.contains(&menu));
    of_menu.filter_map(|offer| offer.action(ctx, lang)).collect()
}

impl Action {
    /// The part of `line`, the text of its command, that people change first; in bytes.
    pub fn edited_part(&self, line: &str) -> Option<Range<usize>> {
        let mut from = 0;
        let word = line.split(' ').nth(self.edit?)?;
        for before in line.split(' ').take(self.edit?) {
            from += before.len() + 1;
        }
        let value = word.rsplit('=').next().unwrap_or(word);
        from += word.len() - value.len();
        Some(from..from + value.trim_end_matches(';').len())
    }
}

#[derive(Clone, Debug, Default)]
pub struct Facts<'a> {
    /// Its stores, those that PD has forgotten included.
    pub stores: Vec<StoreFacts<'a>>,
    /// The names of its tables, `db.name`.
    pub tables: Vec<&'a str>,
    pub is_recovering: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct StoreFacts<'a> {
    pub id: StoreId,
    pub engine: Engine,
    /// Its label `zone`; empty without one.
    pub zone: &'a str,
    pub address: &'a str,
    pub is_running: bool,
    /// What PD calls it; `None` where PD has no record of it.
    pub status: Option<StoreStatus>,
}

#[derive(Clone, Debug)]
pub struct RegionFacts {
    pub id: RegionId,
    pub leader: Option<StoreId>,
    pub peers: Vec<Peer>,
    pub has_operator: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct TableFacts<'a> {
    pub id: TableId,
    /// `db.name`.
    pub name: &'a str,
    /// How many TiFlash replicas it is to have.
    pub replicas: u64,
}

/// The part of the cluster that a menu is for.
#[derive(Clone, Copy, Debug)]
pub struct MenuContext<'a> {
    pub cluster: &'a Facts<'a>,
    pub store: Option<&'a StoreFacts<'a>>,
    pub region: Option<&'a RegionFacts>,
    pub neighbour: Option<RegionId>,
    pub table: Option<TableFacts<'a>>,
}

impl Facts<'_> {
    /// An id that no store has.
    pub fn new_store(&self) -> StoreId {
        let highest = self.stores.iter().map(|store| store.id.0).max().unwrap_or_default();
        StoreId(highest + 1)
    }

    /// An address that no store has.
    pub fn new_address(&self, engine: Engine) -> String {
        let port = match engine {
            Engine::TiKv => 20160,
            Engine::TiFlash => 3930,
        };
        let is_taken = |address: &str| self.stores.iter().any(|store| store.address == address);
        let mut addresses = (1..=250).map(|host| format!("10.0.9.{host}:{port}"));
        addresses.find(|address| !is_taken(address)).unwrap_or_default()
    }

    /// A name that no table has, in the database `test`, which always exists.
    pub fn new_table(&self) -> String {
        let mut names = (1..).map(|number| format!("test.t{number}"));
        let is_free = |name: &String| !self.tables.contains(&name.as_str());
        names.find(is_free).expect("there are fewer tables than numbers")
    }

    /// The stores that an unsafe recovery must name, if there are any: all that PD has on record
    /// and that do not run. `None` while PD does not hear a running store, whose report it would
    /// wait for.
    pub(crate) fn failed(&self) -> Option<Vec<StoreId>> {
        let silent = [Some(StoreStatus::Disconnected), Some(StoreStatus::Down)];
        if self.stores.iter().any(|store| store.is_running && silent.contains(&store.status)) {
            return None;
        }
        let failed = self.stores.iter().filter(|store| !store.is_running && store.status.is_some());
        some(failed.map(|store| store.id))
    }

    /// The stores whose process does not run, if there are any.
    pub(crate) fn stopped(&self) -> Option<Vec<StoreId>> {
        let stopped = self.stores.iter().filter(|store| !store.is_running);
        some(stopped.map(|store| store.id))
    }
}

impl MenuContext<'_> {
    pub(crate) fn store(&self) -> Option<StoreId> {
        self.store.map(|store| store.id)
    }

    pub(crate) fn region(&self) -> Option<RegionId> {
        self.region.map(|region| region.id)
    }

    pub(crate) fn table(&self) -> Option<String> {
        self.table.map(|table| table.name.to_owned())
    }

    /// The region's member on the store.
    pub(crate) fn peer(&self) -> Option<Peer> {
        let store = self.store()?;
        self.region?.peers.iter().find(|peer| peer.store == store).copied()
    }

    /// The other stores, if there are any.
    pub(crate) fn others(&self) -> Option<Vec<Node>> {
        let others = self.cluster.stores.iter().filter(|store| Some(store.id) != self.store());
        some(others.map(|store| Node::Store(store.id)))
    }

    pub(crate) fn other(&self) -> Option<StoreId> {
        self.cluster.stores.iter().map(|store| store.id).find(|id| Some(*id) != self.store())
    }

    /// The stores of the region's other members, if there are any.
    pub(crate) fn other_members(&self) -> Option<Vec<Node>> {
        let others = self.region?.peers.iter().filter(|peer| Some(peer.store) != self.store());
        some(others.map(|peer| Node::Store(peer.store)))
    }

    /// A running store of the same kind that the region has no peer on.
    pub(crate) fn free_store(&self) -> Option<StoreId> {
        let engine = self.store?.engine;
        let peers = &self.region?.peers;
        let is_free = |store: &&StoreFacts<'_>| {
            let has_peer = peers.iter().any(|peer| peer.store == store.id);
            store.engine == engine && store.is_running && !has_peer
        };
        self.cluster.stores.iter().find(is_free).map(|store| store.id)
    }
}

fn some<T>(items: impl Iterator<Item = T>) -> Option<Vec<T>> {
    let items: Vec<T> = items.collect();
    (!items.is_empty()).then_some(items)
}

pub(crate) fn ask(command: impl Into<Command>) -> Option<Request> {
    Some(Request::Command(command.into()))
}

/// Offers a question.
pub(crate) fn look(query: Query) -> Option<Request> {
    Some(Request::Query(query))
}

/// Offers to wait for a condition.
pub(crate) fn until(condition: Condition) -> Option<Request> {
    Some(Request::Wait(Wait::Until { condition, at_most_ms: DEFAULT_LIMIT_MS }))
}

/// When an action makes sense: the key of the text that says why it does not, or nothing.
pub(crate) type When = fn(&MenuContext<'_>) -> Option<&'static str>;

/// The conditions of [`Offer`]s.
pub(crate) mod when {
    use super::{Engine, MenuContext, PeerRole, StoreFacts, StoreStatus};

    type Reason = Option<&'static str>;

    fn unless(holds: bool, reason: &'static str) -> Reason {
        if holds { None } else { Some(reason) }
    }

    pub(crate) fn always(_ctx: &MenuContext<'_>) -> Reason {
        None
    }

    pub(crate) fn running(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.store.is_some_and(|store| store.is_running), "idle-store-stopped")
    }

    pub(crate) fn stopped(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.store.is_some_and(|store| !store.is_running), "idle-store-running")
    }

    pub(crate) fn some_stopped(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.cluster.stopped().is_some(), "idle-all-running")
    }

    pub(crate) fn known(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.store.is_some_and(|store| store.status.is_some()), "idle-store-unknown")
    }

    /// PD has the store as Up, which it shows as Disconnected or Down without heartbeats.
    pub(crate) fn up(ctx: &MenuContext<'_>) -> Reason {
        let is_up = |store: &StoreFacts<'_>| match store.status {
            Some(StoreStatus::Up | StoreStatus::Disconnected | StoreStatus::Down) => true,
            Some(StoreStatus::Offline | StoreStatus::Tombstone) | None => false,
        };
        known(ctx).or_else(|| unless(ctx.store.is_some_and(is_up), "idle-store-not-up"))
    }

    pub(crate) fn offline(ctx: &MenuContext<'_>) -> Reason {
        let is_offline = |store: &StoreFacts<'_>| store.status == Some(StoreStatus::Offline);
        let holds = ctx.store.is_some_and(is_offline);
        known(ctx).or_else(|| unless(holds, "idle-store-not-offline"))
    }

    pub(crate) fn not_tombstone(ctx: &MenuContext<'_>) -> Reason {
        let holds = ctx.store.is_some_and(|store| !is_tombstone(store));
        known(ctx).or_else(|| unless(holds, "idle-store-tombstone"))
    }

    fn is_tombstone(store: &StoreFacts<'_>) -> bool {
        store.status == Some(StoreStatus::Tombstone)
    }

    pub(crate) fn some_tombstone(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.cluster.stores.iter().any(is_tombstone), "idle-no-tombstone")
    }

    pub(crate) fn recovering(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.cluster.is_recovering, "idle-no-recovery")
    }

    pub(crate) fn not_recovering(ctx: &MenuContext<'_>) -> Reason {
        unless(!ctx.cluster.is_recovering, "idle-recovery")
    }

    /// PD would wait for no stopped store: `--auto-detect` takes only those for failed that PD has
    /// no record of, or as Tombstone.
    pub(crate) fn none_awaited(ctx: &MenuContext<'_>) -> Reason {
        let is_awaited = |store: &StoreFacts<'_>| {
            !store.is_running && store.status.is_some() && !is_tombstone(store)
        };
        let some = ctx.cluster.stores.iter().any(is_awaited);
        not_recovering(ctx).or_else(|| unless(!some, "idle-stores-awaited"))
    }

    pub(crate) fn operator(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.region.is_some_and(|region| region.has_operator), "idle-no-operator")
    }

    pub(crate) fn led(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.region.is_some_and(|region| region.leader.is_some()), "idle-no-leader")
    }

    pub(crate) fn member(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.peer().is_some(), "idle-no-peer")
    }

    pub(crate) fn one_of_many(ctx: &MenuContext<'_>) -> Reason {
        let members = ctx.region.map_or(0, |region| region.peers.len());
        member(ctx).or_else(|| unless(1 < members, "idle-only-peer"))
    }

    /// The region has no peer on the store, and the store can take one.
    pub(crate) fn no_member(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.peer().is_none(), "idle-has-peer").or_else(|| running(ctx)).or_else(|| up(ctx))
    }

    /// The region has a voter on the store that can become its leader.
    pub(crate) fn follower(ctx: &MenuContext<'_>) -> Reason {
        let leads = ctx.store().is_some() && ctx.region.and_then(|r| r.leader) == ctx.store();
        let is_learner = ctx.peer().is_some_and(|peer| peer.role == PeerRole::Learner);
        member(ctx)
            .or_else(|| unless(!leads, "idle-is-leader"))
            .or_else(|| unless(!is_learner, "idle-learner"))
            .or_else(|| running(ctx))
            .or_else(|| led(ctx))
    }

    pub(crate) fn replica(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.table.is_some_and(|table| 0 < table.replicas), "idle-no-replica")
    }

    /// There are TiFlash stores for `COUNT` replicas. A table that has so many is no reason: the
    /// statement makes them unavailable and adds them again.
    pub(crate) fn stores_for<const COUNT: usize>(ctx: &MenuContext<'_>) -> Reason {
        let is_there = |store: &&StoreFacts<'_>| {
            let is_gone = store.status.is_none() || is_tombstone(store);
            store.engine == Engine::TiFlash && !is_gone
        };
        let tiflash = ctx.cluster.stores.iter().filter(is_there).count();
        unless(COUNT <= tiflash, "idle-few-tiflash")
    }
}
