//! Takes out of a panel what its scene leaves out. That happens after the layout, so each part
//! keeps its place, and nothing moves when a later step draws it.
//!
//! The card of an omitted store is already `Presence::Absent` here.

use sim::store::Engine;

use super::{ClusterMap, Column, KeyRanges, Panel, PdActivity, RoleLabel, Row, RowMember};
use crate::judgement::ReplicaState;
use crate::scene::{Omission, Omissions};

pub(super) fn apply(panel: &mut Panel, omitted: &Omissions) {
    if omitted.is_empty() {
        return;
    }

    if let Some(detail) = &mut panel.region_detail {
        apply_to_row(&mut detail.row, omitted);
        detail.pd_entries.retain(|entry| !omitted.stores.contains(&entry.store));
    }
    for row in panel.blocks.iter_mut().flat_map(|block| &mut block.rows) {
        apply_to_row(row, omitted);
    }
    if let Some(map) = &mut panel.map {
        apply_to_map(map, omitted);
    }
    if let Some(ranges) = &mut panel.key_ranges {
        apply_to_ranges(ranges, &panel.columns, omitted);
    }
    for column in &mut panel.columns {
        column.cache.retain(|entry| !omitted.stores.contains(&entry.target));
    }

    if omitted.includes(Omission::OtherRegions) {
        panel.hidden_regions = None;
    }
    if omits_tiflash(&panel.columns, omitted) {
        remove_tiflash_status(panel);
    }
    apply_to_pd(panel, omitted);
}

fn apply_to_row(row: &mut Row, omitted: &Omissions) {
    row.is_id_omitted = omitted.includes(Omission::RegionIds);
    row.members.retain(|member| !omitted.stores.contains(&member.store));
    for member in &mut row.members {
        apply_to_member(member, omitted);
    }
}

fn apply_to_member(member: &mut RowMember, omitted: &Omissions) {
    if omitted.includes(Omission::Roles) {
        member.role_label = RoleLabel::Omitted;
        // In a row of several Regions, the symbol would show the share that it leads.
        if member.state == ReplicaState::Follower {
            member.leader_count = 0;
        }
    } else if omitted.includes(Omission::Jargon) {
        member.role_label = RoleLabel::Plain;
    }
}

fn apply_to_map(map: &mut ClusterMap, omitted: &Omissions) {
    if let Some(region) = &mut map.region {
        apply_to_row(&mut region.row, omitted);
    }
    if omitted.includes(Omission::Pd) || omitted.includes(Omission::PdMembers) {
        map.members.fill(None);
    }
}

fn apply_to_ranges(ranges: &mut KeyRanges, columns: &[Column], omitted: &Omissions) {
    for row in &mut ranges.regions {
        apply_to_row(row, omitted);
    }
    for (lane, column) in ranges.lanes.iter_mut().zip(columns) {
        if omitted.includes_stores(&column.stores) {
            lane.bars.clear();
        }
    }
    let store_bars = ranges.lanes.iter_mut().flat_map(|lane| &mut lane.bars);
    for bar in store_bars.chain(&mut ranges.pd_bars) {
        bar.is_id_omitted = omitted.includes(Omission::RegionIds);
        if let Some(member) = &mut bar.member {
            apply_to_member(member, omitted);
        }
    }
    if omitted.includes(Omission::Pd) {
        ranges.pd_bars.clear();
    }
}

/// Whether the cluster has TiFlash stores, and the scene leaves them all out.
fn omits_tiflash(columns: &[Column], omitted: &Omissions) -> bool {
    let mut on_tiflash =
        columns.iter().filter(|column| column.engine == Some(Engine::TiFlash)).peekable();
    on_tiflash.peek().is_some() && on_tiflash.all(|column| omitted.includes_stores(&column.stores))
}

fn remove_tiflash_status(panel: &mut Panel) {
    for block in &mut panel.blocks {
        block.tiflash = None;
    }
    for strip in panel.map.iter_mut().flat_map(|map| &mut map.strips) {
        strip.tables.tiflash = None;
    }
    if let Some(detail) = &mut panel.region_detail {
        detail.table.tiflash = None;
        detail.serves_analytics = None;
    }
}

fn apply_to_pd(panel: &mut Panel, omitted: &Omissions) {
    if omitted.includes(Omission::PdMembers)
        && let Some(components) = &mut panel.components
    {
        components.members.clear();
    }
    if omitted.includes(Omission::Pd) {
        panel.pd_activity = None;
        panel.lookup = None;
        for column in &mut panel.columns {
            column.pd_status = None;
            column.pd_belief = None;
        }
    } else if omitted.includes(Omission::Jargon) {
        panel.pd_activity = panel.pd_activity.and_then(plain_activity);
        for column in &mut panel.columns {
            column.pd_belief = None;
        }
    }
}

/// PD's work as it can be told without jargon; `None` if it cannot.
fn plain_activity(activity: PdActivity) -> Option<PdActivity> {
    match activity {
        PdActivity::Recovery(_) | PdActivity::AwaitsReport(_) => Some(PdActivity::Recovering),
        PdActivity::Unavailable
        | PdActivity::WrongClusterId
        | PdActivity::RecoveryFailed
        | PdActivity::RecoveryTimedOut => Some(activity),
        _ => None,
    }
}
