//! The timeline's branches, bookmarks and markers as labelled buttons, which a keyboard can reach.

use std::rc::Rc;

use view::Lang;
use view::state::timeline::MarkerKind;
use view::words::clock::Elapsed;
use yew::{Callback, Component, Context, Html, Properties, classes, html};

use crate::components::send_on_event;
use page_model::messages::{BranchMsg, Msg, SeekTarget};
use page_model::runs::bookmarks::Bookmark;
use page_model::runs::branches::BranchRow;
use page_model::shown::panel::texts::MarkerLabel;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) marks: Rc<Vec<MarkerLabel>>,
    pub(crate) branches: Vec<BranchRow>,
    pub(crate) bookmarks: Vec<Bookmark>,
    pub(crate) send: Callback<Msg>,
}

pub(crate) struct TimelineButtons;

impl Component for TimelineButtons {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> TimelineButtons {
        TimelineButtons
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, marks, branches, bookmarks, send } = ctx.props();
        html! {
            <ol class="marks" aria-label={lang.text("time-line")}>
                { for branches.iter().map(|row| branch_button(row, send)) }
                { for bookmarks.iter().map(|bookmark| bookmark_button(bookmark, send)) }
                { for marks.iter().enumerate().map(|(index, mark)| {
                    marker_button(index, mark, send)
                }) }
            </ol>
        }
    }
}

/// The button that switches to a branch of the run.
fn branch_button(row: &BranchRow, send: &Callback<Msg>) -> Html {
    let number = row.number;
    let title = format!("{} {}", Elapsed(row.forks_at), row.name);
    let class = classes!("mark-label", "of-branch", row.is_shown.then_some("on"));
    html! {
        <li key={format!("branch-{number}")} class="is-branch">
            <button type="button" {class} {title} aria-pressed={row.is_shown.to_string()}
                data-testid={format!("branch-{number}")}
                onclick={send_on_event(send, Msg::Branch(BranchMsg::Switch(number)))}>
                <b>{ number }</b>{ " " }{ &row.name }
            </button>
        </li>
    }
}

/// The button that goes to a bookmark's moment.
fn bookmark_button(bookmark: &Bookmark, send: &Callback<Msg>) -> Html {
    let at = bookmark.at;
    html! {
        <li key={format!("bookmark-{}", at.0)}>
            <button type="button" class="mark-label of-bookmark" title={Elapsed(at).to_string()}
                onclick={send_on_event(send, Msg::Seek(SeekTarget::Moment(at)))}>
                { &bookmark.name }
            </button>
        </li>
    }
}

/// The button that goes to the moment of a marker: a command, a refusal, a failure or a divergence.
fn marker_button(index: usize, marker: &MarkerLabel, send: &Callback<Msg>) -> Html {
    let MarkerLabel { at, kind, text } = marker;
    let at = *at;
    let class = match kind {
        MarkerKind::Command => "",
        MarkerKind::Refusal | MarkerKind::Failure => "failure",
        MarkerKind::Divergence => "divergence",
    };
    let target = if *kind == MarkerKind::Divergence {
        SeekTarget::Divergence
    } else {
        SeekTarget::Moment(at)
    };
    html! {
        <li key={index}>
            <button type="button" class={classes!("mark-label", class)}
                title={format!("{} {text}", Elapsed(at))}
                onclick={send_on_event(send, Msg::Seek(target))}>{ text }</button>
        </li>
    }
}
