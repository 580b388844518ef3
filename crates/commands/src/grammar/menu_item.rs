//! The context menus of the cluster's parts. Each family of commands has a table of
//! `MenuItemSpec`s. [`actions`] turns them into the items for one store, Region or table, which a
//! [`MenuContext`] describes.

use std::ops::Range;

use sim::fault::Node;
use sim::region::{Peer, PeerRole};
use sim::store::{Engine, StoreStatus};
use sim::{Command, RegionId, StoreId, TableId};
use text::Lang;

use crate::pattern::{ArgWord, Slot, patterns};
use crate::request::{Query, Request, Wait};
use crate::{Condition, DEFAULT_LIMIT_MS, OFFERS};

/// A menu item, with its request filled in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MenuAction {
    pub group: MenuGroup,
    pub label: String,
    pub request: Request,
    /// The argument that the user is asked to change before the request is carried out.
    pub edit: Option<EditedArgument>,
    /// Whether it destroys what cannot be restored.
    pub care: Care,
    /// Why the item is disabled now, if it is.
    pub disabled_reason: Option<&'static str>,
}

/// An argument of a menu item's command line, for which the item only has an example value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditedArgument {
    /// The first word that fills this slot of the command's pattern.
    First(Slot),
    /// The last word that fills this slot.
    Last(Slot),
    /// The first word for which the pattern has alternatives, such as `true|false`.
    Choice,
    /// The word after this key of an inline file, whose content the pattern does not describe.
    After(&'static str),
}

/// Whether an action destroys what cannot be restored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Care {
    Ordinary,
    /// It destroys data, or PD's record of a store.
    Dangerous,
}

/// The topic of an action. Menus keep the actions of a group together, in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MenuGroup {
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
    /// Queries.
    Inspect,
    /// Waits, which let simulated time pass.
    Wait,
}

impl MenuGroup {
    /// The heading above its actions.
    pub fn title(self, lang: Lang) -> &'static str {
        match self {
            MenuGroup::Process => lang.text("menu-process"),
            MenuGroup::Replicas => lang.text("menu-replicas"),
            MenuGroup::Ranges => lang.text("menu-ranges"),
            MenuGroup::Network => lang.text("menu-network"),
            MenuGroup::Pd => lang.text("menu-pd"),
            MenuGroup::Table => lang.text("menu-table"),
            MenuGroup::Inspect => lang.text("menu-look"),
            MenuGroup::Wait => lang.text("menu-wait"),
        }
    }
}

/// The part of the cluster whose menu an item is in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MenuKind {
    Cluster,
    Pd,
    Store,
    Region,
    /// A Region's menu, once for each neighbouring Region.
    Neighbour,
    /// A Region's menu, once for each store; and the menu of a Region on a store.
    Replica,
    /// The menu of a Region on a store.
    Peer,
    Table,
}

/// The definition of a menu item: a row of a family's table.
pub(crate) struct MenuItemSpec {
    menus: &'static [MenuKind],
    group: MenuGroup,
    /// The key of its label. `{ $store }` and `{ $neighbour }` may stand in the text.
    label: &'static str,
    when: DisabledReasonFn,
    /// The command; `None` where the cluster lacks what it needs.
    make_request: fn(&MenuContext<'_>) -> Option<Request>,
    edit: Option<EditedArgument>,
    care: Care,
}

/// Defines a menu item that is in `menus`, under the heading of `group`. `label` is a text key, and
/// `when` says why the item is disabled, if it is.
pub(crate) const fn offer(
    menus: &'static [MenuKind],
    group: MenuGroup,
    label: &'static str,
    when: DisabledReasonFn,
    make_request: fn(&MenuContext<'_>) -> Option<Request>,
) -> MenuItemSpec {
    MenuItemSpec { menus, group, label, when, make_request, edit: None, care: Care::Ordinary }
}

impl MenuItemSpec {
    /// Lets the user edit the first argument that fills `slot` before the command is carried out.
    pub(crate) const fn edit(self, slot: Slot) -> MenuItemSpec {
        MenuItemSpec { edit: Some(EditedArgument::First(slot)), ..self }
    }

    /// Like [`Self::edit`], for the last argument that fills `slot`.
    pub(crate) const fn edit_last(self, slot: Slot) -> MenuItemSpec {
        MenuItemSpec { edit: Some(EditedArgument::Last(slot)), ..self }
    }

    /// Like [`Self::edit`], for the argument that is a choice of keywords.
    pub(crate) const fn edit_choice(self) -> MenuItemSpec {
        MenuItemSpec { edit: Some(EditedArgument::Choice), ..self }
    }

    /// Like [`Self::edit`], for the value of `key` in the command's inline file.
    pub(crate) const fn edit_after(self, key: &'static str) -> MenuItemSpec {
        MenuItemSpec { edit: Some(EditedArgument::After(key)), ..self }
    }

    /// The action destroys what cannot be restored.
    pub(crate) const fn dangerous(self) -> MenuItemSpec {
        MenuItemSpec { care: Care::Dangerous, ..self }
    }

    /// The menu item for `ctx`. `None` if the cluster lacks something that the request needs.
    fn to_action(&self, ctx: &MenuContext<'_>, lang: Lang) -> Option<MenuAction> {
        let request = (self.make_request)(ctx)?;

        // The label may have placeholders for the store and the neighbour. A menu that lacks one of
        // them has no such label, so the fallback ID 0 is never shown.
        let store = ctx.store.map_or(StoreId(0), |store| store.id);
        let neighbour = ctx.neighbour.unwrap_or(RegionId(0));
        let mut label = lang.format(self.label, &[("store", &store), ("neighbour", &neighbour)]);
        // As in other menus, an ellipsis says that the item asks for more input.
        if self.edit.is_some() {
            label.push('…');
        }

        let disabled_reason = (self.when)(ctx).map(|key| lang.text(key));
        let MenuItemSpec { group, edit, care, .. } = *self;
        Some(MenuAction { group, label, request, edit, care, disabled_reason })
    }
}

/// The items of one kind of menu, for the part of the cluster that `ctx` describes.
pub fn actions(menu: MenuKind, ctx: &MenuContext<'_>, lang: Lang) -> Vec<MenuAction> {
    let offers = OFFERS.iter().flat_map(|family| family.iter());
    let of_menu = offers.filter(|offer| offer.menus.contains(&menu));
    of_menu.filter_map(|offer| offer.to_action(ctx, lang)).collect()
}

impl MenuAction {
    /// The byte range in `line`, the printed request, that the console selects for the user to
    /// overwrite. `None` if the action has no argument to edit.
    pub fn edited_part(&self, line: &str) -> Option<Range<usize>> {
        let words: Vec<&str> = line.split(' ').collect();
        let index = self.edited_word(&words)?;
        let word = words.get(index)?;
        let word_start: usize = words[..index].iter().map(|earlier| earlier.len() + 1).sum();

        // Of `--state=Up` or `zone=z1`, only the value is selected; and never SQL's final `;`.
        let value = word.rsplit('=').next().unwrap_or(word);
        let start = word_start + word.len() - value.len();
        Some(start..start + value.trim_end_matches(';').len())
    }

    /// The index of the argument to edit among the `words` of the printed request.
    fn edited_word(&self, words: &[&str]) -> Option<usize> {
        let edit = self.edit?;
        let syntax = self.request.syntax()?;
        let pattern = patterns().iter().find(|pattern| pattern.syntax == syntax)?;

        // The command's argument pattern does not include a leading `pd-ctl`.
        let skipped = usize::from(words.first() == Some(&"pd-ctl"));
        let words = &words[skipped..];
        let matched: Vec<&ArgWord> = pattern.match_words(words)?;
        let index = match edit {
            EditedArgument::First(slot) => matched.iter().position(|arg| arg.has_slot(slot))?,
            EditedArgument::Last(slot) => matched.iter().rposition(|arg| arg.has_slot(slot))?,
            EditedArgument::Choice => matched.iter().position(|arg| arg.alternatives.len() > 1)?,
            EditedArgument::After(key) => words.iter().position(|word| *word == key)? + 1,
        };
        Some(skipped + index)
    }
}

/// The state of the cluster that menus depend on.
#[derive(Clone, Debug, Default)]
pub struct ClusterFacts<'a> {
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
    /// Its status in PD; `None` where PD has no record of it.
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
    pub cluster: &'a ClusterFacts<'a>,
    pub store: Option<&'a StoreFacts<'a>>,
    pub region: Option<&'a RegionFacts>,
    pub neighbour: Option<RegionId>,
    pub table: Option<TableFacts<'a>>,
}

impl ClusterFacts<'_> {
    /// An id that no store has.
    pub fn unused_store_id(&self) -> StoreId {
        let highest = self.stores.iter().map(|store| store.id.0).max().unwrap_or_default();
        StoreId(highest + 1)
    }

    /// An address in `10.0.9.x` that no store has, with the engine's default port. Empty if all are
    /// taken.
    pub fn unused_address(&self, engine: Engine) -> String {
        let port = match engine {
            Engine::TiKv => 20160,
            Engine::TiFlash => 3930,
        };
        let is_taken = |address: &str| self.stores.iter().any(|store| store.address == address);
        let mut addresses = (1..=250).map(|host| format!("10.0.9.{host}:{port}"));
        addresses.find(|address| !is_taken(address)).unwrap_or_default()
    }

    /// A name that no table has, in the database `test`, which always exists.
    pub fn unused_table_name(&self) -> String {
        let mut names = (1..).map(|number| format!("test.t{number}"));
        let is_free = |name: &String| !self.tables.contains(&name.as_str());
        names.find(is_free).expect("there are fewer tables than numbers")
    }

    /// The stores that an unsafe recovery must name: all stopped ones that PD has a record of.
    /// `None` if there are none. Also `None` if a running store does not reach PD, because the
    /// recovery would wait for its report.
    pub(crate) fn failed_stores(&self) -> Option<Vec<StoreId>> {
        let silent = [Some(StoreStatus::Disconnected), Some(StoreStatus::Down)];
        if self.stores.iter().any(|store| store.is_running && silent.contains(&store.status)) {
            return None;
        }
        let failed = self.stores.iter().filter(|store| !store.is_running && store.status.is_some());
        non_empty(failed.map(|store| store.id))
    }

    /// The stores whose process does not run, if there are any.
    pub(crate) fn stopped_stores(&self) -> Option<Vec<StoreId>> {
        let stopped = self.stores.iter().filter(|store| !store.is_running);
        non_empty(stopped.map(|store| store.id))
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
    pub(crate) fn other_stores(&self) -> Option<Vec<Node>> {
        let others = self.cluster.stores.iter().filter(|store| Some(store.id) != self.store());
        non_empty(others.map(|store| Node::Store(store.id)))
    }

    pub(crate) fn other_store(&self) -> Option<StoreId> {
        self.cluster.stores.iter().map(|store| store.id).find(|id| Some(*id) != self.store())
    }

    /// The stores of the region's other members, if there are any.
    pub(crate) fn other_members(&self) -> Option<Vec<Node>> {
        let others = self.region?.peers.iter().filter(|peer| Some(peer.store) != self.store());
        non_empty(others.map(|peer| Node::Store(peer.store)))
    }

    /// A running store with the engine of the menu's store, on which the Region has no peer.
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

fn non_empty<T>(items: impl Iterator<Item = T>) -> Option<Vec<T>> {
    let items: Vec<T> = items.collect();
    (!items.is_empty()).then_some(items)
}

/// Wraps a command as a menu item's request.
pub(crate) fn run(command: impl Into<Command>) -> Option<Request> {
    Some(Request::Command(command.into()))
}

/// Wraps a query as a menu item's request.
pub(crate) fn show(query: Query) -> Option<Request> {
    Some(Request::Query(query))
}

/// Offers to wait for a condition.
pub(crate) fn until(condition: Condition) -> Option<Request> {
    Some(Request::Wait(Wait::Until { condition, at_most_ms: DEFAULT_LIMIT_MS }))
}

/// Returns the text key of the reason why a menu item is disabled, or `None` if it is enabled.
pub(crate) type DisabledReasonFn = fn(&MenuContext<'_>) -> Option<&'static str>;

/// The conditions under which menu items are enabled. Each returns `None` if it holds, or else the
/// text key of the reason why the item is disabled.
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
        unless(ctx.cluster.stopped_stores().is_some(), "idle-all-running")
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

    /// No stopped store would block the recovery. `--auto-detect` treats a store as failed only if
    /// PD has no record of it or it is Tombstone, and waits for reports from all others.
    pub(crate) fn none_awaited(ctx: &MenuContext<'_>) -> Reason {
        let is_awaited = |store: &StoreFacts<'_>| {
            !store.is_running && store.status.is_some() && !is_tombstone(store)
        };
        let is_any_awaited = ctx.cluster.stores.iter().any(is_awaited);
        not_recovering(ctx).or_else(|| unless(!is_any_awaited, "idle-stores-awaited"))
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
        member(ctx).or_else(|| unless(members > 1, "idle-only-peer"))
    }

    /// The region has no peer on the store, and the store can take one.
    pub(crate) fn no_member(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.peer().is_none(), "idle-has-peer").or_else(|| running(ctx)).or_else(|| up(ctx))
    }

    /// The region has a voter on the store that can become its leader.
    pub(crate) fn follower(ctx: &MenuContext<'_>) -> Reason {
        let leads =
            ctx.store().is_some() && ctx.region.and_then(|region| region.leader) == ctx.store();
        let is_learner = ctx.peer().is_some_and(|peer| peer.role == PeerRole::Learner);
        member(ctx)
            .or_else(|| unless(!leads, "idle-is-leader"))
            .or_else(|| unless(!is_learner, "idle-learner"))
            .or_else(|| running(ctx))
            .or_else(|| led(ctx))
    }

    pub(crate) fn replica(ctx: &MenuContext<'_>) -> Reason {
        unless(ctx.table.is_some_and(|table| table.replicas > 0), "idle-no-replica")
    }

    /// The cluster has enough TiFlash stores for `COUNT` replicas. The item stays enabled if the
    /// table already has that many: the statement then makes them unavailable and adds them again.
    pub(crate) fn stores_for<const COUNT: usize>(ctx: &MenuContext<'_>) -> Reason {
        let is_there = |store: &&StoreFacts<'_>| {
            let is_gone = store.status.is_none() || is_tombstone(store);
            store.engine == Engine::TiFlash && !is_gone
        };
        let tiflash = ctx.cluster.stores.iter().filter(is_there).count();
        unless(tiflash >= COUNT, "idle-few-tiflash")
    }
}
