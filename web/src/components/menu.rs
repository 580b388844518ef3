//! The context menu: the actions by group, each with the line that does it.

use view::control::actions::{Action, Care};
use view::{EntityRef, Lang};
use yew::{Callback, Component, Context, Html, KeyboardEvent, Properties, classes, html};

use super::sends;
use super::{is_for_browser, when};
use crate::effects::{self, Focus};
use crate::model::Msg;
use crate::model::menu::{Item, Menu, MenuMsg};
use crate::model::overlays::Go;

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
    /// What it was opened for, and where: there it stays when it turns to another thing.
    opened: (Option<EntityRef>, Option<(i32, i32)>),
    /// For which thing its place was found: another one's menu is of another size.
    placed: Option<Option<EntityRef>>,
}

impl Component for MenuBox {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> MenuBox {
        let menu = &ctx.props().menu;
        MenuBox { before: Focus::now(), opened: (menu.thing, menu.at), placed: None }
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
                        <b>{ &menu.name }</b><span class="tag">{ target }</span>
                        <button type="button" class="quiet" aria-label={lang.text("close")}
                            onclick={sends(send, MenuMsg::Close.into())}>{ "✕" }</button>
                    </p>
                    <div class="menu" id="menu" role="menu" tabindex="-1"
                        aria-label={label}
                        aria-activedescendant={item_id(menu.active)} onkeydown={when(send, key)}>
                        { for groups(menu).into_iter().map(|group| {
                            html! { { section(menu, group, *lang, send) } }
                        }) }
                    </div>
                    { foot(menu, *lang) }
                </section>
            </>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let menu = &ctx.props().menu;
        if first {
            effects::focus("menu");
        }
        if self.placed != Some(menu.thing) {
            self.placed = Some(menu.thing);
            effects::place("menu-box", self.opened.0, self.opened.1);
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

/// The places of the items, group by group.
fn groups(menu: &Menu) -> Vec<std::ops::Range<usize>> {
    let same = |a: &Item, b: &Item| match (a, b) {
        (Item::Act(a), Item::Act(b)) => a.group == b.group,
        (Item::Turn(..), Item::Turn(..)) => true,
        (Item::Act(_), Item::Turn(..)) | (Item::Turn(..), Item::Act(_)) => false,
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
        Item::Act(action) => action.group.title(lang),
        Item::Turn(..) => lang.text("menu-also"),
    };
    html! {
        <div class="menu-group" role="group" aria-label={title} key={group.start}>
            <div class="menu-head" aria-hidden="true">{ title }</div>
            { for group.map(|at| item(menu, at, send)) }
        </div>
    }
}

fn item(menu: &Menu, at: usize, send: &Callback<Msg>) -> Html {
    let item = &menu.items[at];
    let is_active = menu.active == at;
    let (idle, severe) = match item {
        Item::Act(Action { idle, care, .. }) => (idle.is_some(), *care == Care::Dangerous),
        Item::Turn(..) => (false, false),
    };
    let class = classes!(
        "menu-item",
        is_active.then_some("active"),
        idle.then_some("idle"),
        severe.then_some("severe"),
    );
    html! {
        <div {class} id={item_id(at)} role="menuitem" key={at} tabindex="-1"
            aria-disabled={idle.then_some("true")}
            onmouseenter={sends(send, MenuMsg::Point(at).into())}
            onclick={sends(send, MenuMsg::Choose(Some(at)).into())}>
            <span class="menu-label">{ item.label().to_owned() }</span>
            { match item {
                Item::Act(Action { idle: Some(why), .. }) => html! { <em>{ why }</em> },
                Item::Act(action) => html! { <code>{ action.request.to_string() }</code> },
                Item::Turn(..) => html! { <span aria-hidden="true">{ "›" }</span> },
            } }
        </div>
    }
}

/// What the item that is pointed at does, in full.
fn foot(menu: &Menu, lang: Lang) -> Html {
    let (line, more) = match menu.items.get(menu.active) {
        Some(Item::Act(action)) => {
            let is_dangerous = action.care == Care::Dangerous;
            let danger = if is_dangerous { lang.text("cannot-be-undone") } else { "" };
            (format!("» {}", action.request), action.idle.unwrap_or(danger))
        }
        Some(Item::Turn(..)) | None => (String::new(), ""),
    };
    html! {
        <p class="menu-foot" aria-hidden="true"><code>{ line }</code><span>{ more }</span></p>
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
