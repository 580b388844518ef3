//! The causes of each kind of harm, apart from that to TiFlash replicas.

use sim::StoreId;
use sim::fault::Node;
use sim::health::Code;
use sim::store::Engine;

use super::Subject;
use super::cause::{Cause, StoreTrouble as T};
use super::links::link_troubles;
use super::search::{Need, Search};
use super::stores::{absence, awaited_learner};
use crate::ClusterView;
use crate::judgement::placement::{covers, has_spare_store, is_being_changed, is_usable};
use crate::judgement::rules::{UnmetRule, tikv_stores};
use crate::state::cluster_view::{LookupState, MemberRole, PlanProgress, RegionRow, TableView};

/// The findings that are causes themselves, and for which no other [`Cause`] stands.
const SELF_EXPLANATORY: [Code; 9] = [
    Code::GivenUpStoreRuns,
    Code::RecoveryFailed,
    Code::AddressUnusable,
    Code::AddressShared,
    Code::RuleUnmet,
    Code::PdMembersDiffer,
    Code::LimitZero,
    Code::EvictLeader,
    Code::SlowStoreEvicted,
];

/// Why PD gives no timestamps, or lacks members.
pub(crate) fn pd_causes(view: &ClusterView) -> Vec<Cause> {
    let stopped_members = |can_start: bool| -> Vec<_> {
        let stopped = view.pd.members.iter().filter(|member| member.role == MemberRole::Stopped);
        stopped.filter(|member| member.can_start == can_start).map(|member| member.id).collect()
    };
    let lost = stopped_members(false);
    let stopped = stopped_members(true);

    let mut causes = Vec::new();
    if view.pd.has_empty_disks || view.pd.has_wrong_cluster_id() {
        causes.push(Cause::PdLostIdentity);
    }
    if !lost.is_empty() {
        causes.push(Cause::PdMembersLost(lost));
    }
    if !stopped.is_empty() {
        causes.push(Cause::PdMembersStopped(stopped));
    }
    causes
}

/// Why some rows have no Region at all. Any absent TiKV store may have had their replicas.
pub(super) fn absent_tikv_causes(view: &ClusterView) -> Vec<Cause> {
    let mut search = Search::new(view);
    for store in view.matrix.stores.iter().filter(|store| store.engine == Engine::TiKv) {
        search.add_store(store.id, Need::Reports);
    }
    search.finish()
}

/// Why an unsafe recovery does not get on, or has failed. Empty if it lacks no report.
pub(crate) fn recovery_causes(view: &ClusterView) -> Vec<Cause> {
    let mut search = Search::new(view);
    let participants = view.pd.recovery.stores.iter();
    let awaited = participants.filter(|store| store.progress != PlanProgress::Reported);
    for store in awaited.map(|store| store.store).chain(view.matrix.store_unreachable_for_pd()) {
        search.add_store(store, Need::Reports);
    }
    // A store that has only just started will report with its first heartbeat.
    search.troubles.remove(&T::Unheard);

    if let Some((leader, learner)) = awaited_learner(view)
        && (!view.is_recovering() || view.overdue_reports().any(|id| Node::Store(id) == leader))
    {
        search.add_trouble(T::AwaitedLearner, learner);
    }

    let causes = search.finish();
    let overdue: Vec<StoreId> = view.overdue_reports().collect();
    if causes.is_empty() && !overdue.is_empty() {
        return vec![Cause::Store(T::ReportOverdue, overdue)];
    }
    causes
}

/// Why PD can give none of the `rows` another replica on a store of this engine. `None` if it can,
/// or is doing so.
pub(crate) fn placement_cause(
    rows: &[&RegionRow],
    engine: Engine,
    view: &ClusterView,
) -> Option<Cause> {
    let can_place =
        |row: &&RegionRow| is_being_changed(row.region, view) || has_spare_store(row, engine, view);
    if rows.iter().any(can_place) {
        return None;
    }
    let is_in_the_way = |unmet: &UnmetRule| {
        engine == Engine::TiKv
            && unmet.is_about_labels()
            && rows.iter().any(|row| covers(&unmet.rule, row))
    };
    let unmet = UnmetRule::all(view, &tikv_stores(view, is_usable)).into_iter().find(is_in_the_way);
    Some(unmet.map_or(Cause::NoSpareStore(engine), Cause::UnmetRule))
}

/// Why the `failing` Regions take no writes.
pub(super) fn write_causes(view: &ClusterView, failing: &[&RegionRow]) -> Vec<Cause> {
    let mut search = Search::new(view);
    search.add_members(failing, Need::Votes);
    search.add_stored_region(failing);
    if view.pd.ignores_zones {
        let zone = failing.iter().find_map(|row| needlessly_fatal_zone(row, view));
        search.others.extend(zone.map(|zone| Cause::NoLocationLabels { zone }));
    }
    search.finish()
}

/// The zone in which a Region has lost so many voters that it has no majority, if `location-labels`
/// would have let it survive the loss of any zone. With three voters, that takes three zones: of
/// two zones, one has the majority whatever PD does.
fn needlessly_fatal_zone(row: &RegionRow, view: &ClusterView) -> Option<String> {
    let voter_count = row.voters().count();
    let bearable_loss = voter_count.saturating_sub(1) / 2;

    let mut fatal_zone = None;
    let mut spreadable_voters = 0;
    for (zone, _) in view.matrix.zones().into_iter().filter(|(zone, _)| !zone.is_empty()) {
        let mut store_count = 0;
        let mut lost_voters = 0;
        for store in view.matrix.stores.iter() {
            let voter = row.voters().find(|voter| voter.store == store.id);
            let can_hold_voter = store.engine == Engine::TiKv && !store.is_gone();
            if store.zone == zone && (can_hold_voter || voter.is_some()) {
                store_count += 1;
                lost_voters += usize::from(voter.is_some_and(|voter| !voter.is_working()));
            }
        }
        spreadable_voters += bearable_loss.min(store_count);
        if lost_voters > bearable_loss {
            fatal_zone = Some(zone.to_owned());
        }
    }
    if spreadable_voters < voter_count || view.matrix.can_elect(row) {
        return None;
    }
    fatal_zone
}

/// All that is wrong with the subject's stores, with their links, and with PD.
pub(super) fn degradation_causes(view: &ClusterView, subject: Subject) -> Vec<Cause> {
    let matrix = &view.matrix;
    let rows = subject.rows(view);
    let mut search = Search::new(view);
    search.add_members(&rows, Need::Everything);
    search.add_stored_region(&rows);
    search.others.extend(setting_cause(view));
    if !subject.has_all_rows() {
        return search.finish();
    }

    // The rest concerns no Region in particular.
    for store in matrix.stores.iter().filter(|store| absence(store, view) != Some(T::Removed)) {
        search.add_store(store.id, Need::Everything);
    }
    let has_started = |nodes: &[Node]| nodes.iter().any(|node| matrix.is_started(*node));
    for (trouble, links) in link_troubles(matrix) {
        if trouble.hits_all_messages() && has_started(&links.from) && has_started(&links.to) {
            search.others.push(Cause::Link(trouble, links));
        }
    }
    for lookup in matrix.harmful_blacklistings() {
        search.others.push(Cause::Blacklisted { from: lookup.from, to: lookup.to });
    }
    if let Some(lookup) = matrix.main_failing_lookup()
        && lookup.state == LookupState::Retrying
        && matrix.refused_lookups().any(|refused| refused == lookup)
    {
        search.others.push(Cause::LookupFails { from: lookup.from, to: lookup.to });
    }

    let tiflash_replicas = view.tables.iter().map(TableView::wanted_replica_count).max();
    search.add_store_shortage(Engine::TiKv, view.pd.most_tikv_replicas);
    search.add_store_shortage(Engine::TiFlash, tiflash_replicas.unwrap_or(0));

    for code in SELF_EXPLANATORY.into_iter().filter(|code| view.findings.get(*code).is_some()) {
        // A cause that names the setting or the rule says more than the finding.
        let is_named = |cause: &Cause| cause.code() == code;
        if !search.others.iter().any(is_named) {
            search.others.push(Cause::Finding(code));
        }
    }
    [search.finish(), pd_causes(view)].concat()
}

/// The setting that keeps PD from placing replicas, if there is one.
pub(crate) fn setting_cause(view: &ClusterView) -> Option<Cause> {
    view.pd.repairs_off.map(Cause::Setting)
}
