//! The context menu: its actions, each with the commands that it runs, or a note such as a refusal.

use scenario::Request;
use view::control::actions::{Action, Care};
use view::{EntityRef, Lang};
use yew::{Callback, Component, Context, Html, KeyboardEvent, Properties, classes, html};

use super::sends;
use super::{is_for_browser, when, with_code};
use crate::effects::{self, Focus};
use crate::model::Msg;
use crate::model::menu::{Item, Menu, MenuMsg, Note};
use crate::model::overlays::Go;

/// An action with more commands shows only the number of the rest.
const MOST_LINES: usize = 5;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) menu: Menu,
    /// The names of the clusters that the commands are sent to.
    pub(crate) target: String,
    pub(crate) send: Callback<Msg>,
}

/// The open menu. It takes the focus, and restores it when it closes.
pub(crate) struct MenuBox {
    before: Focus,
    /// The entity that the menu was opened for. The menu stays there if it turns to another one.
    opened: Option<EntityRef>,
    /// The name and item count when the menu was last positioned. If they change, so does its size.
    placed: Option<(String, usize)>,
}

impl Component for MenuBox {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> MenuBox {
        let menu = &ctx.props().menu;
        MenuBox { before: Focus::now(), opened: menu.thing, placed: None }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, menu, target, send } = ctx.props();
        let label = format!("{}: {}", lang.text("actions"), menu.name);
        html! {
            <>
                <div class="menu-veil" onclick={sends(send, MenuMsg::Close.into())}></div>
                <section class="menu-box" id="menu-box" data-testid="menu"
                    aria-label={label.clone()}>
                    <p class="menu-name">
                        <b>{ &menu.name }</b>
                        if matches!(menu.items.first(), Some(Item::Act(_))) {
                            <span class="tag">{ target }</span>
                        }
                        <button type="button" class="quiet" aria-label={lang.text("close")}
                            onclick={sends(send, MenuMsg::Close.into())}>{ "✕" }</button>
                    </p>
                    if let Some(current_note) = &menu.note {
                        { note(current_note, &menu.name, *lang, send) }
                    } else {
                        <div class="menu" id="menu" role="menu" tabindex="0" aria-label={label}
                            aria-activedescendant={item_id(menu.active)}
                            onkeydown={when(send, key)}>
                            { for groups(menu).into_iter().map(|group| {
                                section(menu, group, *lang, send)
                            }) }
                        </div>
                    }
                </section>
            </>
        }
    }

    /// Positions and focuses the menu if its content is new, and scrolls to the active item.
    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        let menu = &ctx.props().menu;
        let content = Some((menu.name.clone(), menu.items.len()));
        if self.placed != content {
            self.placed = content;
            effects::place("menu-box", self.opened, menu.place.at, menu.place.button.as_deref());
            effects::focus("menu");
        }
        effects::reveal(&item_id(menu.active));
    }

    fn destroy(&mut self, _ctx: &Context<Self>) {
        self.before.restore();
    }
}

fn item_id(index: usize) -> String {
    format!("menu-item-{index}")
}

/// Splits the menu's items into groups of neighbors, and returns each group's range of indices.
/// Actions are grouped by their `group`, and other items by their kind.
fn groups(menu: &Menu) -> Vec<std::ops::Range<usize>> {
    let is_same_group = |a: &Item, b: &Item| match (a, b) {
        (Item::Act(a), Item::Act(b)) => a.group == b.group,
        (Item::Fitting(_), Item::Open(..)) => true,
        _ => std::mem::discriminant(a) == std::mem::discriminant(b),
    };
    let mut start = 0;
    let chunks = menu.items.chunk_by(is_same_group).map(|chunk| {
        let range = start..start + chunk.len();
        start = range.end;
        range
    });
    chunks.collect()
}

/// The menu's items in the range `group`, under a heading if their kind has one.
fn section(menu: &Menu, group: std::ops::Range<usize>, lang: Lang, send: &Callback<Msg>) -> Html {
    let title = match &menu.items[group.start] {
        Item::Act(action) => Some(action.group.title(lang)),
        Item::Turn(..) => Some(lang.text("menu-also")),
        _ => None,
    };
    html! {
        <div class="menu-group" role="group" aria-label={title} key={group.start}>
            if let Some(title) = title { <div class="menu-head" aria-hidden="true">{ title }</div> }
            { for group.map(|index| item(menu, index, lang, send)) }
        </div>
    }
}

/// A menu item: its label, and its commands, the reason why it is disabled, or a submenu's arrow.
fn item(menu: &Menu, index: usize, lang: Lang, send: &Callback<Msg>) -> Html {
    let item = &menu.items[index];
    let is_active = menu.active == index;
    let (is_disabled, is_dangerous) = match item {
        Item::Act(action) => (action.idle.is_some(), action.care == Care::Dangerous),
        _ => (false, false),
    };
    let class = classes!(
        "menu-item",
        is_active.then_some("active"),
        is_disabled.then_some("idle"),
        is_dangerous.then_some("severe"),
    );
    html! {
        <div {class} id={item_id(index)} role="menuitem" key={index} tabindex="-1"
            title={is_dangerous.then(|| lang.text("cannot-be-undone"))}
            aria-disabled={is_disabled.then_some("true")}
            onmouseenter={sends(send, MenuMsg::Point(index).into())}
            onclick={sends(send, MenuMsg::Choose(Some(index)).into())}>
            <span class="menu-label">{ item.label().to_owned() }</span>
            { match item {
                _ if item.needs_zone().is_some() => html! { <b aria-hidden="true">{ "›" }</b> },
                Item::Act(Action { idle: Some(reason), .. }) => html! { <em>{ reason }</em> },
                Item::Act(action) => html! { <code>{ action.request.to_string() }</code> },
                Item::Fitting(choice) | Item::InZone(choice) => lines(&choice.requests),
                Item::Open(..) | Item::Edit(..) => Html::default(),
                Item::More(_) | Item::Turn(..) => html! { <b aria-hidden="true">{ "›" }</b> },
            } }
        </div>
    }
}

/// The first few commands of an action, followed by the number of the others.
fn lines(requests: &[Request]) -> Html {
    let shown = requests.iter().take(MOST_LINES).map(Request::to_string);
    let hidden_count = requests.len().saturating_sub(MOST_LINES);
    let rest = (hidden_count > 0).then(|| format!("+{hidden_count}"));
    shown.chain(rest).map(|line| html! { <code>{ line }</code> }).collect()
}

/// A note in place of the items: a refused command with its error, a text, and a *Why?* button.
fn note(note: &Note, name: &str, lang: Lang, send: &Callback<Msg>) -> Html {
    let onkeydown = when(send, |event: KeyboardEvent| {
        event.stop_propagation();
        (event.key() == "Escape").then(|| MenuMsg::Close.into())
    });
    html! {
        <div class="menu-note" id="menu" role="alert" tabindex="0" aria-label={name.to_owned()}
            data-testid="note" {onkeydown}>
            if let Some((line, answer)) = &note.refused {
                <code>{ format!("» {line}") }</code>
                <p class="menu-refusal">{ answer }</p>
            }
            if !note.text.is_empty() { <p>{ with_code(&note.text) }</p> }
            if let Some(asked) = note.asked {
                <button type="button" class="screen-link"
                    onclick={sends(send, MenuMsg::Explain(asked).into())}>
                    { lang.text("why") }
                </button>
            }
        </div>
    }
}

/// The message for a key press in the menu, or `None` to leave the key to the browser.
fn key(event: KeyboardEvent) -> Option<Msg> {
    let key = event.key();
    let msg = match key.as_str() {
        "ArrowDown" | "ArrowRight" => MenuMsg::Go(Go::Next),
        "ArrowUp" | "ArrowLeft" => MenuMsg::Go(Go::Before),
        "Home" | "PageUp" => MenuMsg::Go(Go::First),
        "End" | "PageDown" => MenuMsg::Go(Go::Last),
        "Enter" => MenuMsg::Choose(None),
        "Escape" | "Tab" => MenuMsg::Close,
        _ if is_for_browser(&event) => return None,
        _ if key.chars().count() == 1 => MenuMsg::Type(key),
        _ => return None,
    };
    event.prevent_default();
    event.stop_propagation();
    Some(msg.into())
}
