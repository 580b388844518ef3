//! The five stages of a TiFlash replica as a list, for the lab's panels and for a report.

use view::narrator::{StageList, StageRow, StageState};
use yew::{Html, html};

use super::terms::with_code;

pub const STAGE_LIST_CSS: &str = include_str!("../../assets/stage-list.css");

/// The list below its title. `label` stands before the title, such as the name of a release.
pub fn stage_list(list: &StageList, label: Html) -> Html {
    html! {
        <div class="replica-stages" data-testid="replica-stages">
            <p>{ label }{ &list.title }</p>
            <ol>{ for list.rows.iter().map(stage_row) }</ol>
        </div>
    }
}

fn stage_row(row: &StageRow) -> Html {
    // Each state has a sign of its own, so that color is never the only signal.
    let sign = match row.state {
        StageState::Done => "✓",
        StageState::UnderWay => "…",
        StageState::Stuck => "✕",
        StageState::Waiting => "·",
        StageState::Unknown => "?",
    };
    html! {
        <li data-state={row.state.name()}>
            <i role="img" aria-label={row.state_text} title={row.state_text}>{ sign }</i>
            <b>{ row.title }</b>
            <span>{ row.count.as_deref().unwrap_or_default() }</span>
            if let Some(cause) = &row.cause { <p>{ with_code(cause) }</p> }
        </li>
    }
}
