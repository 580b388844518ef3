//! The *losses* of a cluster's users: which reads, writes, queries and connections fail. They are
//! the first line of a report. Their causes are left to the findings.

use std::collections::BTreeSet;

use cluster_snapshot::topology::TSO_ROLE;
use sim::health::{Code, Health, LeaderState, RegionFacts, Severity};
use sim::region::Peer;
use sim::store::Engine;
use sim::tiup::TiupRole;
use sim::{RegionId, TableId};
use text::{short_list, text};

use crate::facts::missing_input::has_whole_region_list;
use crate::facts::tiup_nodes::is_role_down;
use crate::facts::{omits_leaders, region_gaps};
use crate::findings::ExplainContext;

/// Each loss as a clause without a full stop, the gravest first.
pub(super) fn describe_losses(context: ExplainContext<'_>) -> Vec<String> {
    let ExplainContext { snapshot, diagnosis, lang, .. } = context;
    // Logs alone show only the past, and their verdict is Unknown.
    if diagnosis.health < Health::Degraded {
        return Vec::new();
    }

    // These losses include all others.
    let has_any = |codes: &[Code]| codes.iter().any(|code| diagnosis.finding(*code).is_some());
    if has_any(&[Code::PdNotBootstrapped, Code::PdNoRegions]) {
        return vec![text!(lang, "loss-all-data")];
    }
    if has_any(&[Code::PdNoMajority, Code::PdUnavailable]) {
        return vec![text!(lang, "loss-transactions")];
    }

    let mut losses = lost_regions(context);
    if is_role_down(snapshot, TSO_ROLE) {
        losses.push(text!(lang, "loss-transactions"));
    }
    if is_role_down(snapshot, TiupRole::Tidb.name()) {
        losses.push(text!(lang, "loss-connections", role = "TiDB"));
    } else if is_role_down(snapshot, "tiproxy") {
        losses.push(text!(lang, "loss-connections", role = "TiProxy"));
    }
    losses.extend(lost_tiflash_queries(context));
    losses
}

/// Says where PD knows no leader, unless a loss covers that. The files cannot prove an outage
/// there, since a leader may only have yet to report.
pub(super) fn describe_leaderless(context: ExplainContext<'_>) -> Vec<String> {
    let ExplainContext { snapshot, facts, diagnosis, lang, .. } = context;
    let mut warnings = Vec::new();

    let outages = diagnosis
        .findings
        .iter()
        .filter(|finding| finding.code.severity() == Severity::Unavailable);
    let in_losses: BTreeSet<&RegionId> = outages.flat_map(|finding| &finding.regions).collect();
    let ids = snapshot.regions_with_ranges().iter().map(|region| &region.id);
    let leaderless: Vec<_> = ids.filter(|id| !snapshot.leaders.contains_key(id)).collect();
    if !omits_leaders(snapshot) && leaderless.iter().any(|id| !in_losses.contains(id)) {
        let total = snapshot.regions.len();
        let regions = text!(lang, "loss-share", count = leaderless.len(), total);
        warnings.push(text!(lang, "leaderless-regions", regions));
    }

    // A new leader of PD lists the leaders that its predecessor knew.
    let awaited = snapshot.stores.values().filter(|store| snapshot.is_awaited_by_new_leader(store));
    let unheard: Vec<_> = awaited.map(|store| LeaderState::Reported(store.meta.id)).collect();
    if let count @ 1.. =
        facts.regions.iter().filter(|listed| unheard.contains(&listed.leader)).count()
    {
        let regions = text!(lang, "loss-share", count, total = snapshot.regions.len());
        warnings.push(if count == 1 {
            text!(lang, "leaderless-unheard-one", regions)
        } else {
            text!(lang, "leaderless-unheard", regions)
        });
    }

    if facts.knows_regions
        || facts.has_lasting_gaps
        || facts.has_no_regions
        || !has_whole_region_list(snapshot)
    {
        return warnings;
    }
    if snapshot.regions.is_empty() {
        warnings.push(text!(lang, "leaderless-everywhere"));
    } else if let count @ 1.. = region_gaps::gaps(snapshot).len() {
        warnings.push(text!(lang, "leaderless-ranges", count));
    }
    warnings
}

/// The losses of reads and writes on TiKV.
fn lost_regions(context: ExplainContext<'_>) -> Vec<String> {
    let ExplainContext { snapshot, facts, diagnosis, lang, .. } = context;
    // The Regions of some findings, as in "14 of 52 Regions"; `None` if there is no such finding.
    let share = |codes: &[Code]| {
        let findings = codes.iter().filter_map(|code| diagnosis.finding(*code));
        findings.clone().next()?;
        let ids: BTreeSet<&RegionId> = findings.flat_map(|finding| &finding.regions).collect();
        let count = ids.len();
        Some(if count == 0 {
            text!(lang, "loss-some-regions")
        } else if facts.knows_regions {
            text!(lang, "loss-share", count, total = snapshot.regions.len())
        } else {
            text!(lang, "loss-at-least", count)
        })
    };

    let mut losses = Vec::new();
    if let Some(regions) = share(&[Code::NoMajority, Code::RegionRefused]) {
        losses.push(text!(lang, "loss-reads-and-writes", regions));
    }
    if losses.is_empty() {
        losses.extend(majorities_in_doubt(context));
    }
    if diagnosis.finding(Code::RowsWithoutRegion).is_some() {
        losses.push(text!(lang, "loss-rows"));
    }
    if let Some(regions) = share(&[Code::WritesRefused]) {
        losses.push(text!(lang, "loss-writes", regions));
    }
    // These Regions may have elected a leader that PD has not heard of yet.
    if let Some(regions) = share(&[Code::NoLeader]) {
        losses.push(text!(lang, "loss-maybe-reads-and-writes", regions));
    }
    losses
}

/// The loss that PD's list of Regions would show, if that is missing and enough TiKV stores are
/// silent to cost a Region its majority.
fn majorities_in_doubt(context: ExplainContext<'_>) -> Option<String> {
    let ExplainContext { snapshot, facts, lang, .. } = context;
    let in_service = facts.stores.values().filter(|store| !store.is_removed());
    let tikv = in_service.filter(|store| store.meta.engine == Engine::TiKv);
    let count = tikv.clone().filter(|store| store.is_silent()).count();
    if facts.knows_regions || (count as u64) * 2 < snapshot.max_replicas() {
        return None;
    }
    Some(text!(lang, "loss-maybe-majorities", count, total = tikv.count()))
}

/// The loss of queries on TiFlash. Such a query needs a learner in every Region of its table, and a
/// compute node if the cluster has those.
fn lost_tiflash_queries(context: ExplainContext<'_>) -> Option<String> {
    let ExplainContext { snapshot, facts, diagnosis, lang, .. } = context;
    let compute_nodes =
        || facts.stores.values().filter(|store| store.is_compute && !store.is_removed());
    if compute_nodes().next().is_some() && compute_nodes().all(|store| store.is_silent()) {
        return Some(text!(lang, "loss-all-tiflash"));
    }

    let mut failing = BTreeSet::new();
    let mut in_doubt = BTreeSet::new();
    for region in &facts.regions {
        let peers = region.region.peers.iter().copied();
        let learners = peers.filter(|peer| facts.engine(peer.store) == Some(Engine::TiFlash));
        // A learner that is only pending may be one that PD is moving.
        if learners.clone().next().is_none() || learners.clone().any(|peer| facts.may_answer(peer))
        {
            continue;
        }
        // A leader's report that a learner is down can be minutes old if its store runs.
        let is_stopped = |peer: Peer| facts.is_running(peer.store) == Some(false);
        let tables = if learners.clone().all(is_stopped) { &mut failing } else { &mut in_doubt };
        tables.extend(tables_read_from_tiflash(context, region));
    }

    let names = |tables: BTreeSet<TableId>| {
        let ids: Vec<TableId> = tables.into_iter().collect();
        short_list(lang, &snapshot.table_labels(&ids, lang))
    };
    if !failing.is_empty() {
        Some(text!(lang, "loss-tiflash", tables = names(failing)))
    } else if !in_doubt.is_empty() {
        Some(text!(lang, "loss-maybe-tiflash", tables = names(in_doubt)))
    } else if diagnosis.finding(Code::TiflashBehind).is_some() {
        Some(text!(lang, "loss-slow-tiflash"))
    } else {
        None
    }
}

/// The tables of a Region for which TiDB sends queries to TiFlash. It reads a table from TiKV while
/// the replica is not AVAILABLE.
fn tables_read_from_tiflash(context: ExplainContext<'_>, region: &RegionFacts<'_>) -> Vec<TableId> {
    let progress = &context.snapshot.tiflash_progress;
    let ids = context.facts.tiflash_tables_of(region).map(|table| table.id);
    ids.filter(|id| progress.get(id).is_none_or(|row| row.is_available)).collect()
}
