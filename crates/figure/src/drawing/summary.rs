//! Describes a whole picture for screen readers. A comparison begins with what differs.

use text::text;
use view::Lang;
use view::picture::{Panel, Part, PdEntryStatus, Picture, Presence, Prominence};

use super::cards::{cache_labels, store_labels};
use super::close_view::mechanisms::FailedDelivery;
use super::pd_bar::{components, pd_labels};
use super::replicas::replica_labels;
use super::{decisions, key_ranges, map, sequence, table_labels};

/// The most differences that are told for one side, before the whole picture is described.
const MAX_DIFFERENCES: usize = 8;

pub(super) fn describe(picture: &Picture, lang: Lang) -> String {
    let mut sentences = Vec::new();
    let shows_differences = picture.panels.iter().any(Panel::shows_differences);
    if shows_differences {
        sentences.push(text!(lang, "picture-differs"));
        sentences.extend(describe_comparison(&picture.panels, lang));
        sentences.push(text!(lang, "picture-in-full"));
    }
    for panel in &picture.panels {
        if let Some(messages) = &panel.sequence {
            sentences.extend(panel.heading.as_ref().map(|heading| heading.release.clone()));
            sentences.extend(sequence::describe(messages, lang));
            continue;
        }
        if shows_differences {
            sentences.extend(panel.heading.as_ref().map(|heading| heading.release.clone()));
        } else {
            sentences.extend(describe_outcome(panel, lang));
        }
        // The counts would give away what the scene leaves out.
        if picture.scene.omitted.is_empty() {
            sentences.push(describe_size(panel, lang));
        }
        sentences.extend(describe_contents(panel, lang));
    }

    let mut summary = String::new();
    for sentence in sentences {
        summary.extend([sentence.trim(), ". "]);
    }
    summary.trim_end().to_owned()
}

/// Each side's outcome, followed by the parts that set it apart.
fn describe_comparison(panels: &[Panel], lang: Lang) -> Vec<String> {
    let sides: Vec<Vec<String>> =
        panels.iter().map(|panel| describe_differences(panel, lang)).collect();
    // A part can differ in a fact that its sentence leaves out. In pd-10350, both sides would say
    // "PD lists 4", and a listener would search for a difference between the two.
    let is_distinct = |sentence: &&String| sides.iter().any(|side| !side.contains(sentence));

    let mut sentences = Vec::new();
    for (panel, differences) in panels.iter().zip(&sides) {
        sentences.extend(describe_outcome(panel, lang));
        sentences.extend(differences.iter().filter(is_distinct).take(MAX_DIFFERENCES).cloned());
    }
    sentences
}

/// A panel's release, large value and decisions.
fn describe_outcome(panel: &Panel, lang: Lang) -> Vec<String> {
    let mut parts = Vec::new();
    if let Some(heading) = &panel.heading {
        parts.push(format!("{} {}", heading.release, heading.role));
    }
    if let Some(measurement) = panel.measurement {
        parts.push(crate::spoken_value(measurement, lang));
    }
    for line in &panel.decisions {
        parts.push(decisions::describe(*line, panel.hosts.naming(lang)));
    }
    parts
}

fn describe_differences(panel: &Panel, lang: Lang) -> Vec<String> {
    let mut differences = Vec::new();
    for (part, prominence) in &panel.parts {
        if *prominence == Prominence::Differs
            && let Some(description) = describe_part(*part, panel, lang)
            && !differences.contains(&description)
        {
            differences.push(description);
        }
    }
    differences
}

/// `None` for a part that only repeats what others say.
fn describe_part(part: Part, panel: &Panel, lang: Lang) -> Option<String> {
    let named = |stores: &str, state: &str| text!(lang, "picture-state-of", stores, state);
    Some(match part {
        Part::Card(column) | Part::Record(column) => {
            store_labels::describe_store(&panel.columns[column], panel.hosts.naming(lang))
        }
        Part::Replica { row, column } => {
            let row = panel.rows().nth(row)?;
            let member = row.members.iter().find(|member| member.column == column)?;
            replica_labels::describe_member(row, member, &panel.columns, lang)
        }
        Part::Table(index) => {
            let block = &panel.blocks[index];
            let shows_losses = true;
            let status = table_labels::table_status(block, shows_losses, lang);
            let lines: Vec<String> = status.iter().map(|line| line.wordings[0].clone()).collect();
            named(&table_labels::table_name(block, lang), &lang.list(&lines))
        }
        Part::Member(store, status) => {
            let key = match status {
                PdEntryStatus::Correct => "picture-pd-member",
                PdEntryStatus::Stale => "picture-pd-stale-member",
                PdEntryStatus::Unlisted => "picture-pd-unlisted-member",
                PdEntryStatus::StruckOut => "picture-pd-removed-member",
            };
            lang.format(key, &[("store", &store)])
        }
        Part::MissingRecord | Part::Remark => pd_labels::describe_pd(panel, lang),
        Part::Bar { column, start } => {
            let ranges = panel.key_ranges.as_ref()?;
            let (holder, bars) = match column {
                Some(column) => (panel.columns[column].name(), &ranges.lanes[column].bars),
                None => ("PD".to_owned(), &ranges.pd_bars),
            };
            let bar = bars.iter().find(|bar| bar.parts.start == start)?;
            named(&holder, &key_ranges::describe_bar(ranges, bar, &panel.columns, lang))
        }
        Part::CacheEntry { column, target } => {
            let column = &panel.columns[column];
            let entry = column.cache.iter().find(|entry| entry.target == target)?;
            named(
                &cache_labels::cache_name(column, lang),
                &cache_labels::cache_entry(entry, panel.hosts.naming(lang))[0],
            )
        }
        Part::LogLine => panel.lookup.as_ref()?.log?.message.to_owned(),
        Part::Row(_) | Part::Lookup | Part::Verdict | Part::Hidden => return None,
    })
}

/// The numbers of a panel's stores and Regions.
fn describe_size(panel: &Panel, lang: Lang) -> String {
    let deployed = panel.columns.iter().filter(|column| column.presence == Presence::Deployed);
    let without_lane = panel.key_ranges.as_ref().map_or(0, |ranges| ranges.hidden_stores.count);
    let without_card = panel.undrawn_stores.iter().filter(|store| !store.is_destroyed).count();
    let drawn: usize = deployed.map(|column| column.stores.len()).sum();
    let stores = drawn + without_lane + without_card;
    let shown: usize = match &panel.map {
        Some(map) => map.counts().values().sum(),
        None => panel.rows().map(|row| row.regions.len()).sum(),
    };
    let regions = shown + panel.hidden_regions.map_or(0, |hidden| hidden.regions);
    text!(lang, "picture-summary", stores, regions)
}

/// A panel's components, Region and verdict.
fn describe_contents(panel: &Panel, lang: Lang) -> Vec<String> {
    let mut parts = Vec::new();
    if let Some(components) = &panel.components {
        parts.extend(components::describe(components, lang));
    }
    if let Some(detail) = &panel.region_detail {
        parts.push(replica_labels::describe_row(&detail.row, &panel.columns, lang));
        for member in &detail.row.members {
            if let Some(delivery) = FailedDelivery::for_store(detail, member.store) {
                let card = panel.columns[member.column].name();
                parts.push(format!("{card}: {}", delivery.wordings(lang)[0]));
            }
        }
    }
    if let Some(ranges) = &panel.key_ranges {
        parts.extend(key_ranges::describe(panel, ranges, lang));
    }
    if let Some(map) = &panel.map {
        parts.extend(map::describe(panel, map, lang));
    }
    if let Some(verdict) = &panel.verdict {
        parts.push(verdict.text(lang));
    }
    parts
}
