//! The log in TiKV's own format, repeats folded.

use std::rc::Rc;

use tool_output::log::Level;
use view::Lang;
use yew::{Callback, Component, Context, Html, Properties, classes, html};

use super::sends;
use super::world::name;
use crate::model::side_texts::LogEntry;
use crate::model::{LogFilter, Msg, Preference};

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lang: Lang,
    pub(crate) filter: LogFilter,
    pub(crate) logs: Rc<Vec<Vec<LogEntry>>>,
    /// How many lines each world's log has.
    pub(crate) lines: Vec<u64>,
    pub(crate) send: Callback<Msg>,
}

pub(crate) struct LogPanel;

impl Component for LogPanel {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> LogPanel {
        LogPanel
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let p = ctx.props();
        let worlds = p.logs.iter().zip(&p.lines).enumerate();
        html! {
            <section class="panel logs" data-testid="log">
                <h3>
                    { p.lang.text("log") }
                    <span class="segments" role="group" aria-label={p.lang.text("log")}>
                        { switch(p, LogFilter::Trouble, "log-warnings") }
                        { switch(p, LogFilter::All, "log-all") }
                    </span>
                </h3>
                <div class="log" tabindex="0" role="log" aria-live="off"
                    aria-label={p.lang.text("log")}>
                    { for worlds.map(|(world, (log, lines))| {
                        world_log(p.lang, world, log, *lines)
                    }) }
                </div>
            </section>
        }
    }
}

fn switch(p: &Props, filter: LogFilter, word: &'static str) -> Html {
    let pressed = p.filter == filter;
    html! {
        <button type="button" class={classes!(pressed.then_some("on"))}
            aria-pressed={pressed.to_string()}
            onclick={sends(&p.send, Msg::Prefer(Preference::Log(filter)))}>
            { p.lang.text(word) }
        </button>
    }
}

fn world_log(lang: Lang, world: usize, log: &[LogEntry], lines: u64) -> Html {
    html! {
        <div class="world-log" key={world}>
            <h4><span class="letter">{ name(world) }</span><small>{ lines }</small></h4>
            if log.is_empty() {
                <p class="mute">{ lang.text("log-empty") }</p>
            }
            { for log.iter().map(entry) }
        </div>
    }
}

/// Lines have no keys: a new one changes texts and not the page's tree.
pub(super) fn entry(entry: &LogEntry) -> Html {
    let class = match entry.level {
        Level::Info => "line",
        Level::Warn => "line warn",
        Level::Error | Level::Fatal => "line error",
    };
    html! {
        <div {class}>
            <span class="speaker">{ &entry.file }</span>
            <code>{ &entry.text }</code>
            <span class="repeats">{ entry.repeats.as_deref().unwrap_or_default() }</span>
        </div>
    }
}
