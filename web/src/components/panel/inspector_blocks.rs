//! An inspector's content for all compared clusters: its heading, its sentence, its main table and
//! its folds. What the clusters share appears once.

use std::rc::Rc;

use figure::page_parts::stage_list::stage_list;
use text::{short_list, text};
use view::Lang;
use view::inspect::{MergedBlock, MergedRow, Summary};
use view::narrator::StageList;
use yew::{Callback, Html, classes, html};

use super::inspector_rows::{differing_row, shared_row};
use crate::components::cluster_names::{cluster_prefix, joined_names};
use crate::components::why_button::why_button;
use crate::components::wrappers::fold::Fold;
use page_model::messages::Msg;
use page_model::runs::advice::WhyQuestion;

#[derive(Clone, PartialEq)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    /// Each version of the sentence, with the indexes of the clusters that have it.
    pub(crate) summaries: Rc<Vec<(Vec<usize>, Summary)>>,
    pub(crate) stage_lists: Rc<Vec<(Vec<usize>, StageList)>>,
    pub(crate) blocks: Rc<Vec<MergedBlock>>,
    pub(crate) cluster_names: Vec<String>,
    /// The index in the run of the first of these clusters.
    pub(crate) first_cluster: usize,
    pub(crate) send: Callback<Msg>,
}

impl Props {
    fn differing_blocks(&self) -> impl Iterator<Item = &MergedBlock> {
        self.blocks.iter().filter(|block| block.differs(self.cluster_names.len()))
    }
}

pub(crate) fn blocks_view(props: &Props) -> Html {
    let mut fold_titles: Vec<&'static str> =
        props.blocks.iter().filter_map(|block| block.fold).collect();
    fold_titles.dedup();
    let fold = |title: &'static str| {
        let label = if props.differing_blocks().any(|block| block.fold == Some(title)) {
            text!(props.lang, "inspect-fold-differs", title)
        } else {
            title.to_owned()
        };
        let props = props.clone();
        let content = Callback::from(move |()| blocks_in(&props, Some(title)));
        html! { <Fold key={title} title={label} {content} /> }
    };
    html! {
        <section class="panel facts">
            if let Some((_, summary)) = props.summaries.first() {
                <h3>{ &summary.heading }</h3>
            }
            if props.cluster_names.len() > 1 {
                <p class="mute">{ comparison_text(props) }</p>
            }
            <div class="in-brief" data-testid="inspector-summary">
                { for props.summaries.iter().map(|(clusters, summary)| {
                    sentence(props, clusters, summary)
                }) }
            </div>
            <div>
                { for props.stage_lists.iter().map(|(clusters, list)| {
                    stage_list(list, cluster_prefix(&props.cluster_names, clusters))
                }) }
            </div>
            <div>{ blocks_in(props, None) }</div>
            <div>{ for fold_titles.into_iter().map(fold) }</div>
        </section>
    }
}

/// Says whether the clusters differ, and whether that can be seen without opening a fold.
fn comparison_text(props: &Props) -> String {
    let unfolded = props.differing_blocks().filter(|block| block.fold.is_none());
    let rows = unfolded.flat_map(|block| &block.rows).filter(|row| row.differs);
    let labels: Vec<&str> = rows.map(MergedRow::label).collect();
    // If the sentences differ, they tell the main difference, from which the rows only follow.
    if !labels.is_empty() && props.summaries.len() <= 1 {
        text!(props.lang, "inspect-differs-in", rows = short_list(props.lang, &labels))
    } else if props.summaries.len() > 1
        || props.stage_lists.iter().any(|(clusters, _)| clusters.len() < props.cluster_names.len())
        || props.differing_blocks().any(|block| block.fold.is_none())
    {
        text!(props.lang, "inspect-differs")
    } else if props.differing_blocks().next().is_some() {
        text!(props.lang, "inspect-differs-in-folds")
    } else {
        text!(props.lang, "inspect-same", clusters = joined_names(&props.cluster_names, props.lang))
    }
}

fn sentence(props: &Props, clusters: &[usize], summary: &Summary) -> Html {
    let why = summary.why.zip(clusters.first()).map(|(question, &cluster)| {
        let asked = WhyQuestion { cluster: props.first_cluster + cluster, question };
        why_button(
            format!("why-summary-{cluster}"),
            asked,
            &summary.sentence,
            props.lang,
            &props.send,
        )
    });
    html! {
        <p>{ cluster_prefix(&props.cluster_names, clusters) }{ &summary.sentence }{ for why }</p>
    }
}

/// The blocks of the fold with this title, or those outside the folds.
fn blocks_in(props: &Props, fold: Option<&str>) -> Html {
    let blocks = props.blocks.iter().enumerate().filter(|(_, block)| block.fold == fold);
    blocks.map(|(index, block)| block_section(props, index, block)).collect()
}

/// A block's heading, its rows, its notes, and the tool output that belongs to it. The rows in
/// which the clusters differ come first, in a table of their own.
fn block_section(props: &Props, block_index: usize, block: &MergedBlock) -> Html {
    let (differing, shared): (Vec<_>, Vec<_>) =
        block.rows.iter().enumerate().partition(|(_, row)| row.differs);
    let why_id = |row_index: usize| format!("why-{block_index}-{row_index}");
    html! {
        <div key={block.heading.clone()}>
            if block.fold != Some(block.heading.as_str()) {
                <h4>{ &block.heading }</h4>
            }
            if !differing.is_empty() {
                <table class="by-release">
                    <thead><tr>
                        <td></td>
                        { for props.cluster_names.iter().map(|name| html! {
                            <th scope="col">{ name }</th>
                        }) }
                    </tr></thead>
                    <tbody>
                        { for differing.iter().map(|&(index, row)| {
                            differing_row(props, &why_id(index), &block.columns, row)
                        }) }
                    </tbody>
                </table>
            }
            if !shared.is_empty() {
                <div class="scroll">
                    <table class={classes!(block.columns.is_empty().then_some("few"))}>
                        if !block.columns.is_empty() {
                            { column_headings(block) }
                        }
                        <tbody>
                            { for shared.iter().map(|&(index, row)| {
                                shared_row(props, why_id(index), row)
                            }) }
                        </tbody>
                    </table>
                </div>
            }
            { for block.notes.iter().map(|(clusters, note)| html! {
                <p class="mute">{ cluster_prefix(&props.cluster_names, clusters) }{ note }</p>
            }) }
            { for block.tool_outputs.iter().map(|(clusters, code)| html! {
                <div class="tool">
                    { cluster_prefix(&props.cluster_names, clusters) }
                    <pre tabindex="0" aria-label={block.heading.clone()}>{ code }</pre>
                </div>
            }) }
        </div>
    }
}

/// The table's head. The empty cells are above the labels and the *Why?* buttons.
fn column_headings(block: &MergedBlock) -> Html {
    html! {
        <thead><tr>
            <td></td>
            { for block.columns.iter().map(|column| match column.is_empty() {
                true => html! { <td></td> },
                false => html! { <th scope="col">{ column }</th> },
            }) }
            <td></td>
        </tr></thead>
    }
}
