//! What a card says about its stores, in tooltips and to screen readers. A `Column` is a card,
//! which may stand for several stores.

use sim::store::StoreStatus;
use text::text;
use view::picture::{Column, FaultBadge, fault_badge};
use view::state::cluster_view::StatusInPd;
use view::words::faults::{status_name, texts};
use view::words::names::Naming;

/// Whether PD would accept a card's stores if they started again.
pub(crate) fn can_return(column: &Column) -> bool {
    !matches!(
        column.pd_status,
        Some(StatusInPd::Unknown | StatusInPd::Known(StoreStatus::Tombstone))
    )
}

/// Describes a card: whether its store runs, its state in PD, its disk and its faults.
pub(crate) fn describe_store(column: &Column, naming: Naming<'_>) -> String {
    let lang = naming.lang;
    let mut facts =
        texts(&[if column.is_running { "picture-running" } else { "picture-stopped" }], lang);
    if column.is_start_refused {
        facts.push(text!(lang, "picture-start-refused"));
    }
    if let Some(status) = column.pd_status {
        facts.push(text!(lang, "picture-in-pd", state = status_name(status, lang)));
    }
    facts.push(text!(lang, "picture-disk", percent = column.disk_percent));
    let longest_wording = |badge: &FaultBadge| fault_badge(*badge, naming).swap_remove(0);
    facts.extend(column.badges.iter().map(longest_wording));
    format!("{}: {}", column.name(), lang.list(&facts))
}
