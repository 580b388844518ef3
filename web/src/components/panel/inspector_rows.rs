//! The rows of an inspector's tables. A row in which the clusters differ is marked, and has a
//! column for each of them.

use view::inspect::{InspectorCell, InspectorRow, MergedRow, Tone};
use yew::{Html, classes, html};

use super::inspector_blocks::Props;
use crate::components::send_on_event;
use crate::components::why_button::why_button;
use page_model::messages::Msg;
use page_model::runs::advice::WhyQuestion;

/// A value of at most so many characters stays on one line.
const MAX_UNWRAPPED_CHARS: usize = 10;

/// A row that is the same in all clusters. `why_id` is the ID of its *Why?* button.
pub(super) fn shared_row(props: &Props, why_id: String, merged: &MergedRow) -> Html {
    let (clusters, row) = &merged.versions[0];
    html! {
        <tr>
            <th scope="row">{ row_label(props, row) }</th>
            { for row.cells.iter().map(|cell| html! { <td>{ value(cell) }</td> }) }
            <td class="asks">{ row_why_button(props, why_id, clusters[0], row) }</td>
        </tr>
    }
}

/// A column for each cluster with the values that differ, and below them the shared values.
/// `titles` name the values. `why_id` begins the IDs of the *Why?* buttons.
pub(super) fn differing_row(
    props: &Props,
    why_id: &str,
    titles: &[String],
    merged: &MergedRow,
) -> Html {
    let version_in = |cluster| {
        let version = merged.versions.iter().find(|(clusters, _)| clusters.contains(&cluster));
        version.map(|(_, row)| row)
    };
    let is_in_all = (0..props.cluster_names.len()).all(|cluster| version_in(cluster).is_some());
    let (_, first) = &merged.versions[0];
    let (shared, differing): (Vec<usize>, Vec<usize>) =
        (0..first.cells.len()).partition(|column| is_in_all && merged.shares_column(*column));

    html! {
        <>
            <tr class="apart">
                <th scope="row">{ row_label(props, first) }</th>
                { for (0..props.cluster_names.len()).map(|cluster| html! {
                    <td>
                        if let Some(row) = version_in(cluster) {
                            { titled_values(titles, row, &differing) }
                            { row_why_button(props, format!("{why_id}-{cluster}"), cluster, row) }
                        } else {
                            { props.lang.text("inspect-not-listed") }
                        }
                    </td>
                }) }
            </tr>
            if !shared.is_empty() {
                <tr class="apart shared">
                    <td></td>
                    <td colspan={props.cluster_names.len().to_string()}>
                        { titled_values(titles, first, &shared) }
                    </td>
                </tr>
            }
        </>
    }
}

/// The row's values in these columns, each after its column's title.
fn titled_values(titles: &[String], row: &InspectorRow, columns: &[usize]) -> Html {
    let titled = |&column: &usize| {
        html! {
            <p>
                if let Some(title) = titles.get(column).filter(|title| !title.is_empty()) {
                    <span class="mute">{ title }{ ": " }</span>
                }
                { value(&row.cells[column]) }
            </p>
        }
    };
    columns.iter().map(titled).collect()
}

/// A cell's text. A good, bad or busy value also has a color and a symbol.
fn value(cell: &InspectorCell) -> Html {
    let tone_class = match cell.tone {
        Tone::Plain => "",
        Tone::Good => "good",
        Tone::Bad => "bad",
        Tone::Busy => "busy",
    };
    let is_short = cell.text.chars().count() <= MAX_UNWRAPPED_CHARS;
    html! {
        <span class={classes!(tone_class, is_short.then_some("short"))} title={cell.tooltip}>
            if cell.tone != Tone::Plain {
                <span class="tone" aria-hidden="true">{ cell.tone.symbol() }</span>
            }
            { &cell.text }
        </span>
    }
}

/// A row's label. If the row is about an entity, the label is a button that selects it.
fn row_label(props: &Props, row: &InspectorRow) -> Html {
    match row.entity {
        Some(entity) => html! {
            <button type="button" class="link"
                onclick={send_on_event(&props.send, Msg::Select(Some(entity)))}
                onmouseenter={send_on_event(&props.send, Msg::Hover(Some(entity)))}
                onmouseleave={send_on_event(&props.send, Msg::Hover(None))}>
                // Let a long table name wrap after its database.
                { for row.label.split_inclusive('.').map(|part| html! { <>{ part }<wbr /></> }) }
            </button>
        },
        None => html! { &row.label },
    }
}

/// The row's *Why?* button, if it has a question.
fn row_why_button(props: &Props, id: String, cluster: usize, row: &InspectorRow) -> Html {
    let Some(question) = row.why else { return Html::default() };
    why_button(
        id,
        WhyQuestion { cluster: props.first_cluster + cluster, question },
        &row.label,
        props.lang,
        &props.send,
    )
}
