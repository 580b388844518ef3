//! The labels of the key ranges, and their descriptions for tooltips and screen readers.
//! *Wordings* are alternative texts, longest first.

use sim::store::StoreStatus;
use text::text;
use view::Lang;
use view::picture::{BarNote, Column, CutLabel, KeyRanges, Panel, Presence, RangeBar, fault_badge};
use view::scene::Grade;
use view::state::cluster_view::{StatusInPd, short_table_name};
use view::words::faults::texts;
use view::words::names::Naming;

use crate::drawing::canvas::item::Color;
use crate::drawing::cards::store_labels;
use crate::drawing::pd_bar::pd_labels;
use crate::drawing::replicas::replica_labels;

/// The wordings of the axis' title, for a table with this `db.name`.
pub(super) fn table_title(name: &str, lang: Lang) -> [String; 3] {
    let short = short_table_name(name);
    [
        text!(lang, "ranges-rows-of", table = name),
        text!(lang, "ranges-rows-of", table = short),
        short.to_owned(),
    ]
}

pub(super) fn cut(cut: CutLabel, lang: Lang) -> Option<String> {
    match cut {
        CutLabel::FirstRow => Some(text!(lang, "ranges-first")),
        CutLabel::LastRow => Some(text!(lang, "ranges-last")),
        CutLabel::Row(row) => Some(row.to_string()),
        CutLabel::Unlabeled => None,
    }
}

/// The color and the wordings of the worst fault of a lane's stores.
pub(super) fn fault(column: &Column, naming: Naming<'_>) -> Option<(Color, Vec<String>)> {
    if column.is_start_refused {
        return Some((Color::Broken, texts(&["picture-start-refused"], naming.lang)));
    }
    let worst = column.badges.first()?;
    Some((worst.grade().into(), fault_badge(*worst, naming)))
}

/// Like [`fault`], but without a fault it tells the stores' state in PD, unless that is Up.
pub(super) fn status(column: &Column, naming: Naming<'_>) -> Option<(Color, Vec<String>)> {
    let is_up = column.pd_status == Some(StatusInPd::Known(StoreStatus::Up));
    match fault(column, naming) {
        None if !is_up && column.pd_belief.is_none() => {
            pd_labels::store_status(column, false, naming.lang)
        }
        fault => fault,
    }
}

/// The wordings of a bar's Region, with its version if that matters.
pub(super) fn bar_names(bar: &RangeBar, lang: Lang) -> Vec<String> {
    let Some(region) = bar.region else {
        return vec![text!(lang, "ranges-no-region"), text!(lang, "ranges-none"), "✕".to_owned()];
    };
    if bar.is_id_omitted {
        return vec!["Region".to_owned()];
    }
    let mut names = match bar.version {
        Some(version) => vec![
            text!(lang, "ranges-region-version", region, version),
            format!("Region {region} · version {version}"),
            format!("Region {region} · v{version}"),
            format!("{region} · v{version}"),
        ],
        None => vec![format!("Region {region}")],
    };
    // PD's bar has no symbol that would say the same as its color.
    if bar.grade == Grade::Broken && bar.member.is_none() {
        names.push(format!("✕ {region}"));
    }
    names.push(region.to_string());
    names
}

/// The wordings of what is special about a bar; empty if nothing is.
pub(super) fn bar_notes(bar: &RangeBar, lang: Lang) -> Vec<String> {
    let keys: &[&'static str] = match (bar.note, &bar.member) {
        (Some(BarNote::BeforeSplit), _) => &["ranges-before-split", "ranges-outdated"],
        (Some(BarNote::Outdated), _) => &["ranges-outdated"],
        (Some(BarNote::LeftOver), _) => &["ranges-left-over"],
        (Some(BarNote::Blocks(region)), _) => {
            return vec![
                text!(lang, "ranges-blocks", region),
                text!(lang, "ranges-blocks-short", region),
                text!(lang, "ranges-old"),
            ];
        }
        (Some(BarNote::Dead), _) => &["ranges-dead", "ranges-dead-short"],
        (Some(BarNote::NoLeader), _) => &["picture-pd-leaderless"],
        (Some(BarNote::FromStorage), _) => {
            &["ranges-from-storage", "ranges-from-storage-short", "picture-pd-leaderless"]
        }
        (Some(BarNote::Rejected), _) => &["ranges-rejected", "picture-pd-rejected-short"],
        (Some(BarNote::AwaitsReport), _) => &["ranges-awaits-report"],
        (Some(BarNote::CreatedEmpty), _) => &["ranges-created-empty", "ranges-empty"],
        (None, Some(member)) if bar.grade == Grade::AtRisk => {
            return replica_labels::role(member, false, lang);
        }
        (None, None) if bar.grade == Grade::Broken && bar.region.is_some() => {
            &["picture-writes-fail"]
        }
        (None, None) if bar.grade == Grade::AtRisk => &["ranges-at-risk"],
        (None, _) => &[],
    };
    texts(keys, lang)
}

/// A bar in full: "Region 20 · range version 50: rows from first on, before the split".
pub(crate) fn describe_bar(
    ranges: &KeyRanges,
    bar: &RangeBar,
    cards: &[Column],
    lang: Lang,
) -> String {
    let [from, to] = [bar.parts.start, bar.parts.end]
        .map(|index| cut(ranges.cuts[index], lang).unwrap_or_else(|| "…".to_owned()));
    let rows = if ranges.cuts[bar.parts.end] == CutLabel::LastRow {
        text!(lang, "ranges-from-on", from)
    } else {
        text!(lang, "ranges-from-to", from, to)
    };
    let mut facts = vec![rows];
    if let Some(member) = &bar.member {
        facts.push(replica_labels::role_on_store(member, cards, lang));
    }
    if bar.note.is_some() || bar.member.is_none() {
        facts.extend(bar_notes(bar, lang).into_iter().next());
    }
    format!("{}: {}", bar_names(bar, lang)[0], lang.list(&facts))
}

/// Describes the lanes for screen readers. A replica that is like PD's record says nothing new, so
/// a store's lane names only the Regions of such bars.
pub(crate) fn describe(panel: &Panel, ranges: &KeyRanges, lang: Lang) -> Vec<String> {
    let (_, table) = &ranges.table;
    let mut parts = vec![text!(lang, "ranges-rows-of", table)];
    let is_pd_silent = panel.pd_activity.is_some_and(|activity| activity.is_outage());
    if !is_pd_silent && !ranges.pd_bars.is_empty() {
        parts.push(text!(lang, "ranges-pd-lists"));
        parts.extend(
            ranges.pd_bars.iter().map(|bar| describe_bar(ranges, bar, &panel.columns, lang)),
        );
    }
    let lanes = panel.columns.iter().zip(&ranges.lanes);
    for (column, lane) in lanes.filter(|(column, _)| column.presence != Presence::Absent) {
        parts.push(store_labels::describe_store(column, panel.hosts.naming(lang)));
        for bar in &lane.bars {
            let is_plain = bar.version.is_none() && bar.note.is_none();
            parts.push(if is_plain {
                bar_names(bar, lang).swap_remove(0)
            } else {
                describe_bar(ranges, bar, &panel.columns, lang)
            });
        }
    }
    parts
}
