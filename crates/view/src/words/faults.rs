//! The names of faults, for the picture and the inspectors. Each has several wordings, from the
//! longest to the shortest.

use sim::store::StoreStatus;
use text::{Lang, text};

use super::flags::store_fault_name;
use crate::picture::FaultBadge;
use crate::state::cluster_view::StatusInPd;
use crate::state::flags::StoreFault;
use crate::state::links::LinkFault;

/// A link with a smaller delay is not called slow: zones can be that far apart.
const MIN_SLOW_DELAY_MS: u64 = 50;

/// The wordings of a fault badge on a store's card.
pub fn fault_badge(badge: FaultBadge, lang: Lang) -> Vec<String> {
    match badge {
        FaultBadge::DiskLost => texts(&["picture-disk-lost", "picture-disk-lost-short"], lang),
        FaultBadge::CutOff => texts(&["picture-cut-off", "picture-cut-off-short"], lang),
        FaultBadge::DiskFull => texts(&["picture-disk-full", "picture-disk-full-short"], lang),
        FaultBadge::LowSpace => texts(&["picture-low-space"], lang),
        FaultBadge::NoPd => texts(&["picture-no-pd", "picture-no-pd-short"], lang),
        FaultBadge::NoLink(store) => {
            vec![text!(lang, "picture-no-link", store), format!("✕ {store}")]
        }
        FaultBadge::NoAddress(store) => {
            vec![text!(lang, "picture-no-address", store), format!("{store} → ?")]
        }
        // To a newcomer, "Offline" alone means that the store cannot be reached.
        FaultBadge::PdStatus(StatusInPd::Known(StoreStatus::Offline)) => {
            texts(&["picture-leaving", "picture-leaving-short"], lang)
        }
        FaultBadge::PdStatus(status) => {
            let state = status_name(status, lang);
            let mut wordings = vec![text!(lang, "picture-in-pd", state), state.to_owned()];
            if status.is_silent() {
                wordings.push(text!(lang, "picture-silent"));
            }
            wordings
        }
        FaultBadge::Machine(fault @ StoreFault::SlowDisk(_)) => {
            let short = texts(&["store-mark-slow-disk", "picture-slow-disk-short"], lang);
            [vec![store_fault_name(fault, lang)], short].concat()
        }
        FaultBadge::Machine(StoreFault::Unmounted) => {
            texts(&["store-mark-unmounted", "picture-unmounted-short"], lang)
        }
        FaultBadge::Machine(fault) => vec![store_fault_name(fault, lang)],
        FaultBadge::DropsAll(region) => link_fault(LinkFault::DropsAll(region), lang),
        FaultBadge::Unreliable => link_fault(LinkFault::Unreliable, lang),
        FaultBadge::SlowLink(ms, other_end) => {
            let mut wordings = link_fault(LinkFault::Slow(ms), lang);
            if let Some(store) = other_end
                && ms >= MIN_SLOW_DELAY_MS
            {
                wordings[0] = text!(lang, "picture-link-slow-to", store);
            }
            wordings
        }
        FaultBadge::WouldHelp => texts(&["picture-would-help", "picture-would-help-short"], lang),
    }
}

/// The wordings of a link's fault. The first has all the details.
pub fn link_fault(fault: LinkFault, lang: Lang) -> Vec<String> {
    match fault {
        LinkFault::Cut => texts(&["picture-cut-off", "picture-cut-off-short"], lang),
        LinkFault::DropsAll(None) => texts(&["picture-link-drops", "picture-cut-off-short"], lang),
        LinkFault::DropsAll(Some(region)) => vec![
            text!(lang, "picture-link-drops-region", region),
            text!(lang, "picture-link-drops-region-short", region),
            text!(lang, "picture-cut-off-short"),
        ],
        LinkFault::Unreliable => texts(
            &["picture-link-unreliable", "picture-link-faulty", "picture-link-faulty-short"],
            lang,
        ),
        LinkFault::Slow(ms) if ms < MIN_SLOW_DELAY_MS => {
            let delay = format!("{ms} ms");
            vec![text!(lang, "picture-link-small-delay", delay), format!("+{delay}")]
        }
        LinkFault::Slow(ms) => {
            let delay =
                if ms % 1_000 == 0 { format!("{} s", ms / 1_000) } else { format!("{ms} ms") };
            let mut wordings = vec![text!(lang, "picture-link-delay", delay)];
            wordings.extend(texts(&["picture-link-slow", "picture-link-slow-short"], lang));
            wordings
        }
    }
}

pub fn status_name(pd_status: StatusInPd, lang: Lang) -> &'static str {
    match pd_status {
        StatusInPd::Known(status) => status.name(),
        StatusInPd::Unknown => lang.text("picture-no-record"),
    }
}

pub fn texts(keys: &[&'static str], lang: Lang) -> Vec<String> {
    keys.iter().map(|key| lang.text(key).to_owned()).collect()
}
