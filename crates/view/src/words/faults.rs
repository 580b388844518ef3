//! The names of faults, for the picture and the inspectors, with several wordings from the longest
//! to the shortest.

use commands::link_clauses::exact_span;
use text::{Lang, text};

use crate::state::cluster_view::StatusInPd;
use crate::state::links::LinkFault;

/// A link with a smaller delay is not called slow: zones can be that far apart.
pub(crate) const MIN_SLOW_DELAY_MS: u64 = 50;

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
            let mut wordings = vec![text!(lang, "picture-link-delay", delay = exact_span(ms))];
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
