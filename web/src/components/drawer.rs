//! The drawer below the picture, with the console, the log and the monitoring. Start at [`drawer`],
//! which draws its tabs, the open one's content, and the console's prompt.

pub(super) mod console;
mod indented_json;
pub(super) mod log;
pub(super) mod monitoring;

use view::Lang;
use yew::{Callback, Html, classes, html};

use self::console::console_panel;
use self::log::log_panel;
use self::monitoring::monitoring;
use super::send_on_event;
use super::wrappers::deferred::{Deferred, unless_held};
use super::wrappers::memo::memo;
use page_model::Model;
use page_model::choices::drawer::{DRAWER_ID, Drawer, DrawerMsg, DrawerTab};
use page_model::messages::Msg;

pub(super) fn drawer(model: &Model, send: &Callback<Msg>) -> Html {
    if !model.state().has_drawer() {
        return Html::default();
    }
    let lang = model.choices.lang;
    let drawer = model.choices.drawer;
    let is_open = drawer.tab.is_some();
    // The folded drawer shows the prompt, so it needs the Console tab only for earlier answers.
    let has_console_tab =
        model.state().has_console() && (is_open || !model.choices.console.entries.is_empty());
    let class = classes!(
        "drawer",
        if is_open { "unfolded" } else { "folded" },
        (is_open && drawer.is_large).then_some("large"),
    );
    html! {
        <div {class} id={DRAWER_ID} tabindex="-1" data-testid="drawer">
            <h2 class="unseen">{ lang.text("console-answer") }</h2>
            { memo(drawer_head, HeadProps { lang, drawer, has_console_tab, send: send.clone() }) }
            if drawer.tab == Some(DrawerTab::Log) {
                <Deferred content={unless_held(model, || log_panel(model, send))} />
            }
            if drawer.tab == Some(DrawerTab::Monitoring) {
                <Deferred content={unless_held(model, || monitoring(model))} />
            }
            if model.state().has_console() {
                { console_panel(model, drawer.tab == Some(DrawerTab::Console), send) }
            }
        </div>
    }
}

#[derive(PartialEq)]
struct HeadProps {
    lang: Lang,
    drawer: Drawer,
    has_console_tab: bool,
    send: Callback<Msg>,
}

fn drawer_head(props: &HeadProps) -> Html {
    let HeadProps { lang, drawer, has_console_tab, ref send } = *props;
    let tab_button = |tab: DrawerTab, label_key: &'static str, test_id: &'static str| {
        let is_open = drawer.tab == Some(tab);
        html! {
            <button type="button" class={classes!("tab", is_open.then_some("open"))}
                aria-pressed={is_open.to_string()} data-testid={test_id}
                onclick={send_on_event(send, Msg::Drawer(DrawerMsg::Open(tab)))}>
                { lang.text(label_key) }
            </button>
        }
    };
    html! {
        <div class="drawer-head">
            if has_console_tab { { tab_button(DrawerTab::Console, "console", "drawer-console") } }
            { tab_button(DrawerTab::Log, "log", "drawer-log") }
            { tab_button(DrawerTab::Monitoring, "tab-metrics", "drawer-monitoring") }
            if drawer.tab.is_some() {
                { size_button(drawer, lang, send) }
                <button type="button" class="quiet" data-testid="drawer-fold"
                    onclick={send_on_event(send, Msg::Drawer(DrawerMsg::Fold))}>
                    { lang.text("drawer-fold") }
                </button>
            }
        </div>
    }
}

pub(super) fn size_button(drawer: Drawer, lang: Lang, send: &Callback<Msg>) -> Html {
    html! {
        <button type="button" class="quiet drawer-size" data-testid="console-size"
            onclick={send_on_event(send, Msg::Drawer(DrawerMsg::ToggleSize))}>
            { lang.text(if drawer.is_large { "console-shrink" } else { "console-grow" }) }
        </button>
    }
}
