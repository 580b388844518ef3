//! An inspector's content: blocks of rows, with all compared clusters in one table. A row on which
//! the clusters agree appears once. Otherwise each variant has a line, with its clusters' letters.

use std::rc::Rc;

use view::Lang;
use view::inspect::{InspectorRow, MergedBlock, MergedRow, Tone};
use yew::{Callback, Component, Context, Html, Properties, classes, html};

use super::cluster::cluster_letter;
use super::inspectors::why_button;
use super::send_on_event;
use crate::model::Msg;
use crate::model::side_panel::WhyQuestion;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) blocks: Rc<Vec<MergedBlock>>,
    /// The number of compared clusters.
    pub(crate) worlds: usize,
    pub(crate) send: Callback<Msg>,
}

/// A value of at most so many characters stays on one line.
const MAX_UNWRAPPED_CHARS: usize = 9;

/// An inspector's blocks.
pub(crate) struct InspectorBlocks;

impl Component for InspectorBlocks {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> InspectorBlocks {
        InspectorBlocks
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let blocks = props.blocks.iter().enumerate();
        html! { <>{ for blocks.map(|(index, block)| block_section(props, index, block)) }</> }
    }
}

/// A block's heading, its table, its notes, and the tool output that belongs to it.
fn block_section(props: &Props, block_index: usize, block: &MergedBlock) -> Html {
    html! {
        <section class="panel facts" key={block.heading.clone()}>
            <h3>{ &block.heading }</h3>
            if !block.rows.is_empty() {
                <div class="scroll">
                    <table class={classes!(block.columns.is_empty().then_some("few"))}>
                        if !block.columns.is_empty() {
                            { column_headings(block) }
                        }
                        <tbody>
                            { for block.rows.iter().enumerate().map(|(row_index, row)| {
                                row_variants(props, &format!("why-{block_index}-{row_index}"), row)
                            }) }
                        </tbody>
                    </table>
                </div>
            }
            { for block.notes.iter().map(|(clusters, note)| html! {
                <p class="mute">{ cluster_letters(props, clusters) }{ note }</p>
            }) }
            { for block.tool_outputs.iter().map(|(clusters, code)| html! {
                <div class="tool">
                    { cluster_letters(props, clusters) }
                    <pre tabindex="0" aria-label={block.heading.clone()}>{ code }</pre>
                </div>
            }) }
        </section>
    }
}

/// The table's head. The empty cells are above the labels, the letters and the *Why?* buttons.
fn column_headings(block: &MergedBlock) -> Html {
    html! {
        <thead><tr>
            <td></td>
            <td></td>
            { for block.columns.iter().map(|column| match column.is_empty() {
                true => html! { <td></td> },
                false => html! { <th scope="col">{ column }</th> },
            }) }
            <td></td>
        </tr></thead>
    }
}

/// A table row for each variant of `merged`, under one label. `id_prefix` begins the IDs of their
/// *Why?* buttons.
fn row_variants(props: &Props, id_prefix: &str, merged: &MergedRow) -> Html {
    let class = classes!(merged.differs.then_some("apart"));
    let variants = merged.versions.iter().enumerate();
    let table_rows = variants.map(|(index, (clusters, row))| {
        let letters =
            if merged.differs { cluster_letters(props, clusters) } else { Html::default() };
        html! {
            <tr class={class.clone()}>
                if index == 0 {
                    <th scope="row" rowspan={merged.versions.len().to_string()}>
                        { row_label(props, row) }
                    </th>
                }
                <td class="of">{ letters }</td>
                { for row.cells.iter().map(value_cell) }
                <td class="asks">
                    { row_why_button(props, format!("{id_prefix}-{index}"), clusters, row) }
                </td>
            </tr>
        }
    });
    table_rows.collect()
}

/// A table cell with the value's text. A good, bad or busy value also has a color and a symbol.
fn value_cell(value: &view::inspect::InspectorCell) -> Html {
    let tone_class = match value.tone {
        Tone::Plain => "",
        Tone::Good => "good",
        Tone::Bad => "bad",
        Tone::Busy => "busy",
    };
    let is_short = value.text.chars().count() <= MAX_UNWRAPPED_CHARS;
    let class = classes!(tone_class, is_short.then_some("short"));
    html! {
        <td {class}>
            if value.tone != Tone::Plain {
                <span class="tone" aria-hidden="true">{ value.tone.symbol() }</span>
            }
            { &value.text }
        </td>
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

/// The row's *Why?* button, if it has a question. It asks about the first of `clusters`.
fn row_why_button(props: &Props, id: String, clusters: &[usize], row: &InspectorRow) -> Html {
    let (Some(question), Some(&cluster)) = (row.why, clusters.first()) else {
        return Html::default();
    };
    why_button(id, WhyQuestion { cluster, question }, &row.label, props.lang, &props.send)
}

/// The letters of `clusters`, such as "AC". Empty if these are all the clusters.
fn cluster_letters(props: &Props, clusters: &[usize]) -> Html {
    if clusters.len() == props.worlds {
        return Html::default();
    }
    html! {
        <span class="who" title={props.lang.text("clusters-diverge")}>
            { clusters.iter().map(|cluster| cluster_letter(*cluster)).collect::<String>() }
        </span>
    }
}
