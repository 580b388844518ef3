//! Draws the form with its values. A field's `name` is its key in the form's JSON, and `data-rows`
//! names the list of a table's rows.

use std::collections::BTreeMap;

use diagnosis::survival::{Level, Nodes, TopologyInput};
use sim::limits::MAX_PD_MEMBERS;
use sim::location::Labels;
use text::{Lang, text};
use tiup_topology::MAX_STORES;
use yew::{Html, html};

use super::FilledForm;
use super::nodes::machine_name;
use super::settings::settings;
use super::values::{Answer, MAX_NAME_CHARS, MemberRow, TableRow, ZoneRow, place_value};

/// The form. Without a file as `input`, it begins with the zones. With one, it can place PD.
pub(super) fn form(
    input: Option<TopologyInput<'_>>,
    form: &FilledForm,
    answer: Option<&Answer>,
    lang: Lang,
) -> Html {
    let values = &form.values;
    let nodes = input.and(form.topology.as_ref().ok()).map(Nodes::from_topology);
    let to_place =
        nodes.filter(|nodes| !nodes.label_levels.is_empty() && !nodes.pd_members.is_empty());
    let summary = if to_place.is_some() { "form-more" } else { "form-more-tables" };
    html! {
        <form class="describe">
            if input.is_none() { { zone_rows(&values.zones, lang) } }
            { settings(input, form, answer, lang) }
            <details>
                <summary>{ lang.text(summary) }</summary>
                <div>
                    { table_rows(&values.tables, lang) }
                    if let Some(nodes) = &to_place { { member_rows(nodes, &values.members, lang) } }
                </div>
            </details>
        </form>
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

fn table_rows(tables: &[TableRow], lang: Lang) -> Html {
    let headings @ [name, replicas] =
        ["form-table", "form-tiflash-replicas"].map(|key| lang.text(key));
    let rows = tables.iter().map(|table| {
        html! {
            <tr>
                { name_field(name, &table.name) }
                { number_field("tiflash", replicas, &table.tiflash, MAX_STORES) }
                { remove_button(lang) }
            </tr>
        }
    });
    row_list("tables", &headings, rows.collect(), Some(lang.text("form-add-table")))
}

/// A row for each member of PD, with a choice of all groups of all levels.
fn member_rows(nodes: &Nodes, chosen: &[MemberRow], lang: Lang) -> Html {
    let mut places: BTreeMap<String, Labels> = BTreeMap::new();
    for level in &nodes.label_levels {
        for store in nodes.tikv.values().chain(nodes.tiflash.values()) {
            if let Some(name) = level.group_of(&store.location) {
                let mut labels = store.location.clone();
                labels.retain(|key, _| level.path().contains(key));
                places.insert(format!("{} {name}", level.label()), labels);
            }
        }
    }

    let rows = nodes.pd_members.iter().enumerate().map(|(index, member)| {
        let chosen = chosen.get(index).map_or("", |row| &row.place);
        let name = machine_name(nodes, member);
        // The first option leaves the member where the file has it.
        let mut levels = nodes.levels().into_iter().filter(|level| *level != Level::Machine);
        let known = levels.find_map(|level| nodes.group_of(member, &level));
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
                            <option value={place_value(labels)}
                                selected={place_value(labels) == chosen}>
                                { name }
                            </option>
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
