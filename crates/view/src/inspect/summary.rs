//! The heading of an inspector, and the sentence that answers its main question.

use sim::event::RecoveryStage;
use sim::{Cluster, RegionId, StoreId};
use text::{short_list, text};

use super::{InspectorFocus, Tab, store_label};
use crate::picture::{FaultBadge, badges_of, fault_badge};
use crate::state::cluster_view::StatusInPd;
use crate::state::participation::VoterCount;
use crate::why::Question;
use crate::words::names::store_hosts;
use crate::words::phrases;
use crate::{ClusterView, Lang};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    pub heading: String,
    pub sentence: String,
    /// The question of the sentence's *Why?* button.
    pub why: Option<Question>,
}

impl Summary {
    /// `None` for the events and the log, and for a tab whose subject is not chosen.
    pub fn new(
        tab: Tab,
        cluster: &Cluster,
        view: &ClusterView,
        focus: InspectorFocus,
        lang: Lang,
    ) -> Option<Summary> {
        let (sentence, why) = match tab {
            Tab::Story => return None,
            Tab::Region => return Some(region_summary(cluster, view, focus.region?, lang)),
            Tab::Store => return Some(store_summary(cluster, view, focus.store?, lang)),
            Tab::Pd => (pd_sentence(view, lang), (!view.pd.is_serving).then_some(Question::Pd)),
            Tab::Recovery => (recovery_sentence(view.pd.recovery.stage, lang), None),
            Tab::Tables => (tables_sentence(view, lang), None),
            Tab::Metrics if view.can_write_everywhere() => (text!(lang, "summary-writable"), None),
            Tab::Metrics => (text!(lang, "summary-not-writable"), None),
            Tab::Invariants if view.violations.is_empty() => (text!(lang, "summary-safe"), None),
            Tab::Invariants => (text!(lang, "summary-violated"), None),
        };
        Some(Summary { heading: lang.text(tab.title_key()).to_owned(), sentence, why })
    }
}

/// Says who leads the Region, or why nobody does.
fn region_summary(cluster: &Cluster, view: &ClusterView, region: RegionId, lang: Lang) -> Summary {
    let row = view.matrix.row(region);
    let heading = match row.and_then(|row| row.table.as_deref()) {
        Some(table) => text!(lang, "summary-region-of", region, table),
        None => format!("Region {region}"),
    };
    let Some(row) = row else {
        return Summary { heading, sentence: text!(lang, "summary-absent"), why: None };
    };

    let VoterCount { working, total } = row.voter_count();
    let voters = text!(lang, "summary-voters", working, total);
    let is_leader_out_of_reach = row
        .leader
        .and_then(|store| row.replica_on(store))
        .is_some_and(|replica| replica.participation.is_out_of_reach());
    let sentence = match row.leader.map(|store| store_label(cluster, store)) {
        Some(leader) if view.can_write(row) => text!(lang, "summary-leads", leader, voters),
        Some(leader) if !view.matrix.can_elect(row) => {
            text!(lang, "summary-leads-alone", leader, voters)
        }
        Some(leader) if is_leader_out_of_reach => text!(lang, "summary-leads-cut-off", leader),
        Some(leader) => text!(lang, "summary-leads-writes-fail", leader, voters),
        None if view.matrix.can_elect(row) => text!(lang, "summary-no-leader-yet", voters),
        None => text!(lang, "summary-no-majority", voters),
    };
    Summary { heading, sentence, why: Some(Question::Leader(region)) }
}

/// Says whether the store runs, what PD thinks of it, and in how many Regions it is a member.
fn store_summary(cluster: &Cluster, view: &ClusterView, id: StoreId, lang: Lang) -> Summary {
    let heading = store_label(cluster, id);
    let Some(store) = view.matrix.store(id) else {
        return Summary { heading, sentence: text!(lang, "summary-absent"), why: None };
    };

    let process = lang.text(if store.waits_for_pd() {
        "summary-store-waits"
    } else if store.has_lost_machine {
        "summary-store-lost-machine"
    } else if store.is_stopped() && store.has_lost_disk {
        "summary-store-lost-disk"
    } else if store.is_stopped() {
        "summary-store-stopped"
    } else if store.is_paused() {
        "summary-store-paused"
    } else {
        "summary-store-runs"
    });
    let record = match store.pd_status {
        _ if !view.pd.is_serving => text!(lang, "summary-store-no-pd"),
        StatusInPd::Known(status) => text!(lang, "summary-store-status", status = status.name()),
        StatusInPd::Unknown => text!(lang, "summary-store-no-record"),
    };
    let rows = || view.matrix.rows.iter();
    let count = rows().filter(|row| row.replica_on(id).is_some()).count();
    let believed = view.matrix.regions_led_only_in_belief(id);
    let leaders =
        rows().filter(|row| row.leader == Some(id) && !believed.contains(&row.region)).count();
    let mut sentence = text!(lang, "summary-store", process, record, count, leaders);
    if !believed.is_empty() {
        sentence = text!(lang, "summary-store-thinks-it-leads", sentence, count = believed.len());
    }

    // A fault comes first, unless that sentence has told it. A badge names only one of the missing
    // addresses, so those are left to the table.
    let mut badges = badges_of(view, id);
    badges.retain(|badge| {
        use FaultBadge::{DiskLost, MachineLost, NoAddress, PdStatus};
        !matches!(badge, PdStatus(_) | MachineLost | DiskLost | NoAddress(_))
    });
    if !badges.is_empty() {
        let hosts = store_hosts(view);
        let names: Vec<_> =
            badges.iter().map(|badge| fault_badge(*badge, hosts.naming(lang)).remove(0)).collect();
        sentence = text!(lang, "summary-store-faults", faults = lang.list(&names), sentence);
    }
    Summary { heading, sentence, why: store.is_stopped().then_some(Question::Process(id)) }
}

fn pd_sentence(view: &ClusterView, lang: Lang) -> String {
    let pd = &view.pd;
    if !pd.is_serving {
        text!(lang, "summary-pd-down")
    } else if view.is_recovering() {
        text!(lang, "summary-pd-recovers")
    } else if pd.repairs_off.is_some() {
        text!(lang, "summary-pd-repairs-off")
    } else if !pd.blocked_repairs.is_empty() {
        text!(lang, "summary-pd-blocked")
    } else if pd.operators.is_empty() {
        text!(lang, "summary-pd-idle")
    } else {
        text!(lang, "summary-pd-operators", count = pd.operators.len())
    }
}

fn recovery_sentence(stage: RecoveryStage, lang: Lang) -> String {
    match stage {
        RecoveryStage::Idle => text!(lang, "summary-recovery-idle"),
        RecoveryStage::Finished => text!(lang, "summary-recovery-finished"),
        RecoveryStage::Failed => text!(lang, "summary-recovery-failed"),
        _ => text!(lang, "summary-recovery-runs", stage = phrases::stage_text(stage, lang)),
    }
}

/// Says what TiDB shows of the TiFlash replicas. It can show them as ready while queries fail.
fn tables_sentence(view: &ClusterView, lang: Lang) -> String {
    let unready =
        view.tables.iter().filter(|table| table.wants_tiflash() && !table.is_tiflash_ready());
    let names: Vec<&str> = unready.map(|table| &*table.name).collect();
    if !names.is_empty() {
        return text!(lang, "summary-tables-unready", tables = short_list(lang, &names));
    }
    match view.can_query_all(view.matrix.rows.iter().map(|row| &**row)) {
        None => text!(lang, "summary-tables-none"),
        Some(true) => text!(lang, "summary-tables-ready"),
        Some(false) => text!(lang, "summary-tables-failing"),
    }
}
