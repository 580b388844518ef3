//! The log panel: each cluster's log in TiKV's format, with repeated lines shown once.

use std::rc::Rc;

use tool_output::log::Level;
use view::Lang;
use yew::{Callback, Component, Context, Html, Properties, classes, html};

use crate::components::send_on_event;
use page_model::Model;
use page_model::choices::settings::{LogFilter, Preference};
use page_model::messages::Msg;
use page_model::shown::panel::texts::LogEntry;

pub(crate) fn log_panel(model: &Model, send: &Callback<Msg>) -> Html {
    let lines: Vec<_> = model.runs.frame.clusters.iter().map(|view| view.log_lines).collect();
    html! {
        <LogPanel lang={model.choices.lang} filter={model.choices.settings.log_filter} {lines}
            cluster_names={model.state().cluster_names()}
            logs={model.shown.panel().logs.clone()} send={send.clone()} />
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    lang: Lang,
    filter: LogFilter,
    logs: Rc<Vec<Vec<LogEntry>>>,
    /// The number of lines in each cluster's log.
    lines: Vec<u64>,
    cluster_names: Vec<String>,
    send: Callback<Msg>,
}

struct LogPanel;

impl Component for LogPanel {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> LogPanel {
        LogPanel
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let logs = props.logs.iter().zip(&props.lines).enumerate();
        html! {
            <section class="panel logs" data-testid="log">
                <h3>
                    <span class="log-title">{ props.lang.text("log") }</span>
                    <span class="segments" role="group" aria-label={props.lang.text("log")}>
                        { filter_button(props, LogFilter::WarningsAndErrors, "log-warnings") }
                        { filter_button(props, LogFilter::All, "log-all") }
                    </span>
                </h3>
                <div class="log" tabindex="0" role="log" aria-live="off"
                    aria-label={props.lang.text("log")}>
                    { for logs.map(|(cluster, (log, line_count))| {
                        cluster_log(props.lang, &props.cluster_names[cluster], log, *line_count)
                    }) }
                </div>
            </section>
        }
    }
}

/// The toggle button that sets the log's filter to `filter`.
fn filter_button(props: &Props, filter: LogFilter, label_key: &'static str) -> Html {
    let pressed = props.filter == filter;
    html! {
        <button type="button" class={classes!(pressed.then_some("on"))}
            aria-pressed={pressed.to_string()}
            onclick={send_on_event(&props.send, Msg::SetPreference(Preference::LogFilter(filter)))}>
            { props.lang.text(label_key) }
        </button>
    }
}

/// One cluster's log, headed by its name and its number of lines.
fn cluster_log(lang: Lang, name: &str, log: &[LogEntry], line_count: u64) -> Html {
    html! {
        <div class="world-log" key={name}>
            <h4>
                <b>{ name }</b><small>{ line_count }</small>
            </h4>
            if log.is_empty() {
                <p class="mute">{ lang.text("log-empty") }</p>
            }
            { for log.iter().map(log_line) }
        </div>
    }
}

/// A log line. Lines have no Yew keys, so that a new line changes only texts and not the DOM tree.
pub(crate) fn log_line(entry: &LogEntry) -> Html {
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
