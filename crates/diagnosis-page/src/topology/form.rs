//! Draws the form with its first values. A field's `name` is its key in [`FormValues`], and
//! `data-rows` names the list of a table's rows.

use std::collections::BTreeMap;

use diagnosis::survival::{Level, Nodes, TopologyCheck};
use sim::Release;
use sim::limits::MAX_PD_MEMBERS;
use sim::location::Labels;
use text::{Lang, text};
use tiup_topology::{MAX_REPLICAS, MAX_STORES};
use yew::{Html, html};

use super::Source;
use super::nodes::machine_name;
use super::values::{FormValues, MAX_NAME_CHARS, ZoneRow, place_value};

/// The form. For a file it is folded, and has the places of PD in place of the zones.
pub(super) fn form(source: Source<'_>, check: &TopologyCheck, lang: Lang) -> Html {
    let example = FormValues::example();
    let is_described = matches!(source, Source::Form);
    let summary = if is_described { "topology-describe" } else { "topology-change" };
    html! {
        <details class="describe" open={is_described}>
            <summary>{ lang.text(summary) }</summary>
            <form>
                if is_described {
                    { zone_rows(&example.zones, lang) }
                } else if !check.survival.nodes.labels.is_empty() {
                    { member_rows(&check.survival.nodes, lang) }
                }
                { table_rows(check, lang) }
                <div class="settings">
                    if is_described {
                        <label>
                            { lang.text("form-replicas") }
                            <input type="number" name="replicas" min="1"
                                max={MAX_REPLICAS.to_string()} value={example.replicas.clone()} />
                        </label>
                        <label class="tick">
                            <input type="checkbox" name="keeps_apart"
                                checked={example.keeps_apart} />
                            { lang.text("form-keeps-apart") }
                        </label>
                    }
                    { release_choice(check.release, lang) }
                </div>
            </form>
        </details>
    }
}

fn zone_rows(zones: &[ZoneRow], lang: Lang) -> Html {
    let row = |zone: &ZoneRow| {
        html! {
            <tr>
                { name_field(lang.text("form-zone"), &zone.name) }
                { number_field("tikv", "TiKV", &zone.tikv, MAX_STORES) }
                { number_field("tiflash", "TiFlash", &zone.tiflash, MAX_STORES) }
                { number_field("pd", "PD", &zone.pd, MAX_PD_MEMBERS as usize) }
                { remove_button(lang) }
            </tr>
        }
    };
    let headings = [lang.text("form-zone"), "TiKV", "TiFlash", "PD"];
    row_list("zones", &headings, zones.iter().map(row).collect(), Some(lang.text("form-add-zone")))
}

fn table_rows(check: &TopologyCheck, lang: Lang) -> Html {
    let headings @ [name, replicas] =
        ["form-table", "form-tiflash-replicas"].map(|key| lang.text(key));
    let rows = check.tables.iter().map(|table| {
        let count = table.tiflash_replicas.to_string();
        html! {
            <tr>
                { name_field(name, &table.name) }
                { number_field("tiflash", replicas, &count, MAX_STORES) }
                { remove_button(lang) }
            </tr>
        }
    });
    row_list("tables", &headings, rows.collect(), Some(lang.text("form-add-table")))
}

/// A row for each member of PD, with a choice of all groups of all levels.
fn member_rows(nodes: &Nodes, lang: Lang) -> Html {
    let mut places: BTreeMap<String, Labels> = BTreeMap::new();
    for (depth, label) in nodes.labels.iter().enumerate() {
        for store in nodes.tikv.values().chain(nodes.tiflash.values()) {
            if let Some(name) = nodes.group_of(store, &Level::Label(label.clone())) {
                let mut labels = store.location.clone();
                labels.retain(|key, _| nodes.labels[..=depth].contains(key));
                places.insert(name, labels);
            }
        }
    }

    let rows = nodes.pd_members.iter().map(|member| {
        let name = machine_name(nodes, member);
        // The first option leaves the member where the file has it.
        let known =
            nodes.levels().into_iter().skip(1).find_map(|level| nodes.group_of(member, &level));
        let as_in_file = match known {
            Some(place) => text!(lang, "form-as-in-file", place),
            None => text!(lang, "survival-unknown"),
        };
        html! {
            <tr>
                <th scope="row">{ &name }</th>
                <td>
                    <select name="place" aria-label={text!(lang, "form-place-of", name)}>
                        <option value="">{ as_in_file }</option>
                        { for places.iter().map(|(name, labels)| html! {
                            <option value={place_value(labels)}>{ name }</option>
                        }) }
                    </select>
                </td>
            </tr>
        }
    });
    row_list("members", &["PD", lang.text("form-place")], rows.collect(), None)
}

/// A table of fields. With an `add_label`, the user can add rows.
fn row_list(
    key: &'static str,
    headings: &[&'static str],
    rows: Vec<Html>,
    add_label: Option<&'static str>,
) -> Html {
    html! {
        <div data-rows={key}>
            <table>
                <thead>
                    <tr>
                        { for headings.iter().map(|name| html! { <th scope="col">{ *name }</th> }) }
                    </tr>
                </thead>
                <tbody>{ for rows }</tbody>
            </table>
            if let Some(label) = add_label {
                <button type="button" data-form="add-row">{ label }</button>
            }
        </div>
    }
}

fn name_field(label: &'static str, value: &str) -> Html {
    html! {
        <td>
            <input type="text" name="name" aria-label={label} value={value.to_owned()}
                maxlength={MAX_NAME_CHARS.to_string()} autocapitalize="off" spellcheck="false" />
        </td>
    }
}

fn number_field(name: &'static str, label: &'static str, value: &str, most: usize) -> Html {
    html! {
        <td>
            <input type="number" {name} aria-label={label} min="0" max={most.to_string()}
                value={value.to_owned()} />
        </td>
    }
}

fn remove_button(lang: Lang) -> Html {
    html! {
        <td>
            <button type="button" data-form="remove-row" aria-label={lang.text("form-remove-row")}>
                { "✕" }
            </button>
        </td>
    }
}

fn release_choice(chosen: Release, lang: Lang) -> Html {
    let is_offered = |release: &Release| *release == chosen || *release != Release::Proposed;
    html! {
        <label>
            { lang.text("form-release") }
            <select name="release">
                { for Release::ALL.into_iter().rev().filter(is_offered).map(|release| html! {
                    <option value={release.name()} selected={release == chosen}>
                        { release.range() }
                    </option>
                }) }
            </select>
        </label>
    }
}
