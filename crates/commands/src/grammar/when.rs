//! The conditions under which menu items are enabled. Each returns `None` if it holds, or else the
//! text key of the reason why the item is disabled.

use sim::region::PeerRole;
use sim::store::{Engine, StoreStatus};

use crate::grammar::menu_context::{MenuContext, StoreFacts};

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

pub(crate) fn has_machine(ctx: &MenuContext<'_>) -> Reason {
    unless(ctx.store.is_some_and(|store| !store.has_lost_machine), "idle-machine-lost")
}

pub(crate) fn startable(ctx: &MenuContext<'_>) -> Reason {
    stopped(ctx).or_else(|| has_machine(ctx))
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
    let leads = ctx.store().is_some() && ctx.region.and_then(|region| region.leader) == ctx.store();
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
