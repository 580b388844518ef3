//! The context menu: its actions, each with the commands that it runs, or a note such as a refusal.

use scenario::{NodeNames, Request};
use view::control::actions::Care;
use view::scene::Layers;
use view::{EntityRef, Lang};
use yew::{
    Callback, Component, Context, Html, KeyboardEvent, PointerEvent, Properties, classes, html,
};

use crate::components::{has_browser_modifier, send_if_some, send_on_event, with_inline_code};
use crate::effects::{self, SavedFocus};
use page_model::choices::menu::{ContextMenu, MenuItem, MenuMsg, MenuNote};
use page_model::choices::overlays::HighlightMove;
use page_model::messages::Msg;

/// An action with more commands shows only the number of the rest.
const MAX_COMMANDS_SHOWN: usize = 5;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) menu: ContextMenu,
    /// The names of the clusters that the commands are sent to.
    pub(crate) target: String,
    /// The names of the cluster and of its nodes in commands.
    pub(crate) names: NodeNames,
    /// The layers that the picture shows, for the menu's checkboxes.
    pub(crate) layers: Layers,
    /// Whether the visitor has asked for both clusters side by side.
    pub(crate) wants_both: bool,
    /// Whether the page has the lab's inspectors.
    pub(crate) is_lab: bool,
    pub(crate) send: Callback<Msg>,
}

/// The open menu. It takes the focus, and restores it when it closes.
pub(crate) struct MenuBox {
    previous_focus: SavedFocus,
    /// The entity that the menu was opened for. The menu stays there if it turns to another one.
    anchor: Option<EntityRef>,
    /// The name and item count when the menu was last positioned. If they change, so does its size.
    positioned_for: Option<(String, usize)>,
}

impl Component for MenuBox {
    type Message = ();
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> MenuBox {
        let menu = &ctx.props().menu;
        MenuBox { previous_focus: SavedFocus::current(), anchor: menu.entity, positioned_for: None }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, menu, target, is_lab, send, .. } = ctx.props();
        let show_inspector = send.reform(|_| {
            // The closing menu first returns the focus to the picture.
            effects::defer(0, || effects::focus("side"));
            MenuMsg::Close.into()
        });
        let label = format!("{}: {}", lang.text("actions"), menu.title);
        html! {
            <>
                // A note has no veil: the press that closes it also reaches the button below.
                if !menu.items.is_empty() {
                    <div class="menu-veil"
                        onclick={send_on_event(send, MenuMsg::Close.into())}></div>
                }
                <section class="menu-box" id="menu-box" data-testid="menu"
                    aria-label={label.clone()}
                    onpointerdown={|event: PointerEvent| event.stop_propagation()}>
                    <p class="menu-name">
                        <b>{ &menu.title }</b>
                        // A menu of actions names the clusters that they are sent to.
                        if matches!(menu.items.first(), Some(MenuItem::Action(_))) {
                            <span class="tag">{ target }</span>
                        }
                        // A narrow screen has the inspector below the picture, out of sight.
                        if *is_lab && menu.entity.is_some() {
                            <button type="button" class="to-inspector" onclick={show_inspector}>
                                { lang.text("inspect-show") }
                            </button>
                        }
                        <button type="button" class="quiet" aria-label={lang.text("close")}
                            onclick={send_on_event(send, MenuMsg::Close.into())}>{ "✕" }</button>
                    </p>
                    if let (Some(note), []) = (&menu.note, &*menu.items) {
                        { menu_note(note, &menu.title, *lang, send) }
                    } else {
                        if let Some(note) = &menu.note {
                            <p class="menu-note" id="menu-note" data-testid="note">
                                { &note.text }
                            </p>
                        }
                        <div class="menu" id="menu" role="menu" tabindex="0" aria-label={label}
                            aria-describedby={menu.note.is_some().then_some("menu-note")}
                            aria-activedescendant={item_id(menu.highlighted)}
                            onkeydown={send_if_some(send, handle_key)}>
                            { for group_ranges(menu).into_iter().map(|group| {
                                menu_group(ctx.props(), group)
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
        let content = Some((menu.title.clone(), menu.items.len()));
        if self.positioned_for != content {
            self.positioned_for = content;
            effects::position_popup(
                "menu-box",
                self.anchor,
                menu.place.point,
                menu.place.button.as_deref(),
                menu.note.as_ref().and_then(|note| note.cluster),
            );
            effects::focus("menu");
        }
        effects::scroll_into_view(&item_id(menu.highlighted));
    }

    fn destroy(&mut self, _ctx: &Context<Self>) {
        self.previous_focus.restore();
    }
}

fn item_id(index: usize) -> String {
    format!("menu-item-{index}")
}

/// Splits the menu's items into groups of neighbors, and returns each group's range of indices.
/// Actions are grouped by their `group`, and other items by their kind.
fn group_ranges(menu: &ContextMenu) -> Vec<std::ops::Range<usize>> {
    let is_same_group = |a: &MenuItem, b: &MenuItem| match (a, b) {
        (MenuItem::Action(a), MenuItem::Action(b)) => a.group == b.group,
        // "Open the Region" is listed together with the quick actions before it.
        (MenuItem::Quick(_), MenuItem::OpenRegion(..)) => true,
        // Under "More", the page's own controls follow the actions as one group.
        (
            MenuItem::Layers(_)
            | MenuItem::Branches(_)
            | MenuItem::CheckOwnCluster(_)
            | MenuItem::PageOnCluster(_)
            | MenuItem::Tour(..),
            _,
        ) => true,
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
fn menu_group(props: &Props, group: std::ops::Range<usize>) -> Html {
    let Props { ref menu, lang, .. } = *props;
    let title = match &menu.items[group.start] {
        MenuItem::Action(action) => Some(action.group.title(lang)),
        MenuItem::Related(..) => Some(lang.text("menu-also")),
        _ => None,
    };
    html! {
        <div class="menu-group" role="group" aria-label={title} key={group.start}>
            if let Some(title) = title { <div class="menu-head" aria-hidden="true">{ title }</div> }
            { for group.map(|index| menu_item(props, index)) }
        </div>
    }
}

/// The menu's item at `index`. It is marked if it is highlighted, checked, disabled, or cannot be
/// undone.
fn menu_item(props: &Props, index: usize) -> Html {
    let Props { ref menu, ref names, lang, ref send, .. } = *props;
    let item = &menu.items[index];
    let is_checked = match item {
        MenuItem::Layer { layer, .. } => Some(props.layers.has(*layer)),
        MenuItem::BothClusters(_) => Some(props.wants_both),
        _ => None,
    };
    let role = if is_checked.is_some() { "menuitemcheckbox" } else { "menuitem" };
    let is_active = menu.highlighted == index;
    let is_disabled = item.disabled_reason().is_some();
    let is_dangerous = matches!(item, MenuItem::Action(action) if action.care == Care::Dangerous);
    let class = classes!(
        "menu-item",
        is_active.then_some("active"),
        is_disabled.then_some("idle"),
        is_dangerous.then_some("severe"),
    );
    html! {
        <div {class} id={item_id(index)} {role} key={index} tabindex="-1"
            aria-checked={is_checked.map(|is_checked| is_checked.to_string())}
            title={is_dangerous.then(|| lang.text("cannot-be-undone"))}
            aria-disabled={is_disabled.then_some("true")}
            onmouseenter={send_on_event(send, MenuMsg::Highlight(index).into())}
            onclick={send_on_event(send, MenuMsg::Choose(Some(index)).into())}>
            <span class="menu-label">{ item.label().to_owned() }</span>
            { item_detail(item, names, lang) }
        </div>
    }
}

/// The text after an item's label: an arrow if it opens a submenu, the reason if it is disabled,
/// an experiment's question, or else the commands that it runs.
fn item_detail(item: &MenuItem, names: &NodeNames, lang: Lang) -> Html {
    if let Some(reason) = item.disabled_reason() {
        return html! { <em>{ reason.to_owned() }</em> };
    }
    match item {
        // The item opens a submenu of zones.
        _ if item.request_needing_zone().is_some() => html! { <b aria-hidden="true">{ "›" }</b> },
        MenuItem::Experiment(experiment) => html! {
            <>
                if experiment.is_tried {
                    <b class="menu-tried">{ lang.text("experiment-tried") }</b>
                }
                <span class="menu-question">{ experiment.question }</span>
            </>
        },
        MenuItem::Action(action) => command_lines(std::slice::from_ref(&action.request), names),
        MenuItem::Quick(action) | MenuItem::InZone(action) => {
            command_lines(&action.requests, names)
        }
        MenuItem::OpenRegion(..)
        | MenuItem::Edit(..)
        | MenuItem::StartOver(_)
        | MenuItem::CheckOwnCluster(_)
        | MenuItem::PageOnCluster(_)
        | MenuItem::Branches(_)
        | MenuItem::Tour(..)
        | MenuItem::Layer { .. }
        | MenuItem::BothClusters(_) => Html::default(),
        MenuItem::More(_)
        | MenuItem::OtherFailures(..)
        | MenuItem::Layers(_)
        | MenuItem::Related(..) => {
            html! { <b aria-hidden="true">{ "›" }</b> }
        }
    }
}

/// The first few commands of an action, followed by the number of the others.
fn command_lines(requests: &[Request], names: &NodeNames) -> Html {
    let shown = requests.iter().take(MAX_COMMANDS_SHOWN).map(|request| names.print(request));
    let hidden_count = requests.len().saturating_sub(MAX_COMMANDS_SHOWN);
    let rest = (hidden_count > 0).then(|| format!("+{hidden_count}"));
    shown.chain(rest).map(|line| html! { <code>{ line }</code> }).collect()
}

/// A note in place of the items: a refused command with its error, a text, and a *Why?* button.
/// `name` is the menu's title, for screen readers.
fn menu_note(note: &MenuNote, name: &str, lang: Lang, send: &Callback<Msg>) -> Html {
    // No key may reach the page's shortcuts while the note is open.
    let onkeydown = send_if_some(send, |event: KeyboardEvent| {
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
            if !note.text.is_empty() { <p>{ with_inline_code(&note.text) }</p> }
            if let Some(asked) = note.why {
                <button type="button" class="screen-link"
                    onclick={send_on_event(send, MenuMsg::Explain(asked).into())}>
                    { lang.text("why") }
                </button>
            }
        </div>
    }
}

/// The message for a key press in the menu, or `None` to leave the key to the browser.
fn handle_key(event: KeyboardEvent) -> Option<Msg> {
    let key = event.key();
    let msg = match key.as_str() {
        "ArrowDown" | "ArrowRight" => MenuMsg::MoveHighlight(HighlightMove::Next),
        "ArrowUp" | "ArrowLeft" => MenuMsg::MoveHighlight(HighlightMove::Previous),
        "Home" | "PageUp" => MenuMsg::MoveHighlight(HighlightMove::First),
        "End" | "PageDown" => MenuMsg::MoveHighlight(HighlightMove::Last),
        // Without an index, the highlighted item is chosen.
        "Enter" => MenuMsg::Choose(None),
        "Escape" | "Tab" => MenuMsg::Close,
        _ if has_browser_modifier(&event) => return None,
        _ if key.chars().count() == 1 => MenuMsg::TypeAhead(key),
        _ => return None,
    };
    event.prevent_default();
    event.stop_propagation();
    Some(msg.into())
}
