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

/// The most commands that are shown under an action.
const MOST_LINES: usize = 5;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) menu: Menu,
    /// For which worlds its lines are.
    pub(crate) target: String,
    pub(crate) send: Callback<Msg>,
}

/// The open menu. It takes the focus, and gives it back.
pub(crate) struct MenuBox {
    before: Focus,
    /// What it was opened for: there it stays when it turns to another thing.
    opened: Option<EntityRef>,
    /// The name and length of the menu that was placed. Another one has another size.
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
                    if let Some(shown) = &menu.note {
                        { note(shown, &menu.name, *lang, send) }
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

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        let menu = &ctx.props().menu;
        let shown = Some((menu.name.clone(), menu.items.len()));
        if self.placed != shown {
            self.placed = shown;
            effects::place("menu-box", self.opened, menu.place.at, menu.place.button.as_deref());
            effects::focus("menu");
        }
        effects::reveal(&item_id(menu.active));
    }

    fn destroy(&mut self, _ctx: &Context<Self>) {
        self.before.restore();
    }
}

fn item_id(at: usize) -> String {
    format!("menu-item-{at}")
}

fn groups(menu: &Menu) -> Vec<std::ops::Range<usize>> {
    let same = |a: &Item, b: &Item| match (a, b) {
        (Item::Act(a), Item::Act(b)) => a.group == b.group,
        (Item::Fitting(_), Item::Open(..)) => true,
        _ => std::mem::discriminant(a) == std::mem::discriminant(b),
    };
    let mut from = 0;
    let chunks = menu.items.chunk_by(same).map(|chunk| {
        let range = from..from + chunk.len();
        from = range.end;
        range
    });
    chunks.collect()
}

fn section(menu: &Menu, group: std::ops::Range<usize>, lang: Lang, send: &Callback<Msg>) -> Html {
    let title = match &menu.items[group.start] {
        Item::Act(action) => Some(action.group.title(lang)),
        Item::Turn(..) => Some(lang.text("menu-also")),
        _ => None,
    };
    html! {
        <div class="menu-group" role="group" aria-label={title} key={group.start}>
            if let Some(title) = title { <div class="menu-head" aria-hidden="true">{ title }</div> }
            { for group.map(|at| item(menu, at, lang, send)) }
        </div>
    }
}

fn item(menu: &Menu, at: usize, lang: Lang, send: &Callback<Msg>) -> Html {
    let item = &menu.items[at];
    let is_active = menu.active == at;
    let (idle, severe) = match item {
        Item::Act(Action { idle, care, .. }) => (idle.is_some(), *care == Care::Dangerous),
        _ => (false, false),
    };
    let class = classes!(
        "menu-item",
        is_active.then_some("active"),
        idle.then_some("idle"),
        severe.then_some("severe"),
    );
    html! {
        <div {class} id={item_id(at)} role="menuitem" key={at} tabindex="-1"
            title={severe.then(|| lang.text("cannot-be-undone"))}
            aria-disabled={idle.then_some("true")}
            onmouseenter={sends(send, MenuMsg::Point(at).into())}
            onclick={sends(send, MenuMsg::Choose(Some(at)).into())}>
            <span class="menu-label">{ item.label().to_owned() }</span>
            { match item {
                _ if item.needs_zone().is_some() => html! { <b aria-hidden="true">{ "›" }</b> },
                Item::Act(Action { idle: Some(why), .. }) => html! { <em>{ why }</em> },
                Item::Act(action) => html! { <code>{ action.request.to_string() }</code> },
                Item::Fitting(choice) | Item::InZone(choice) => lines(&choice.requests),
                Item::Open(..) | Item::Edit(..) => Html::default(),
                Item::More(_) | Item::Turn(..) => html! { <b aria-hidden="true">{ "›" }</b> },
            } }
        </div>
    }
}

fn lines(requests: &[Request]) -> Html {
    let shown = requests.iter().take(MOST_LINES).map(Request::to_string);
    let rest = (MOST_LINES < requests.len()).then(|| format!("+{}", requests.len() - MOST_LINES));
    shown.chain(rest).map(|line| html! { <code>{ line }</code> }).collect()
}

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
