//! The firing alerts and four charts of each cluster, for the lab, lessons and drills.

use tool_output::alerts::{AlertGroup, Alerts};
use view::Lang;
use view::monitoring::{Chart, ChartLine, HEIGHT, WIDTH, Window};
use yew::{Component, Context, Html, Properties, classes, html};

use crate::components::with_inline_code;
use page_model::Model;

/// A dashboard for each cluster on the screen, up to the shown moment. It fits its container.
pub(crate) fn monitoring(model: &Model) -> Html {
    dashboards(model, EmptyCharts::Drawn)
}

/// The monitoring of a student on call, who needs the room for the console.
pub(crate) fn on_call_monitoring(model: &Model) -> Html {
    dashboards(model, EmptyCharts::Named)
}

/// How a dashboard shows the charts that have no line.
#[derive(Clone, Copy, PartialEq)]
enum EmptyCharts {
    Drawn,
    /// In a line of text below the alerts.
    Named,
}

fn dashboards(model: &Model, empty_charts: EmptyCharts) -> Html {
    let clusters = model.runs.on_screen().run().clusters();
    let dashboard = |(index, simulated): (usize, &scenario::SimulatedCluster)| {
        let window = Window::until(&simulated.cluster, model.runs.frame.at);
        html! {
            <div key={index}>
                if clusters.len() > 1 {
                    <h3>
                        { model.state().cluster_name(index) }
                    </h3>
                }
                <Dashboard lang={model.choices.lang} {window} {empty_charts} />
            </div>
        }
    };
    // The section can scroll, so it needs a tabindex for the keyboard to reach it.
    html! {
        <section class="monitoring" tabindex="0" aria-label={model.choices.lang.text("tab-metrics")}
            data-testid="monitoring">
            { for clusters.iter().take(model.runs.frame.clusters.len()).enumerate().map(dashboard) }
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    lang: Lang,
    window: Window,
    empty_charts: EmptyCharts,
}

/// One cluster's alerts and charts. As a component, it is laid out only when a sample arrives.
struct Dashboard;

impl Component for Dashboard {
    type Message = ();
    type Properties = Props;

    fn create(_ctx: &Context<Self>) -> Dashboard {
        Dashboard
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lang, window, empty_charts } = ctx.props();
        let mut dashboard = window.dashboard(*lang);
        if *empty_charts == EmptyCharts::Named {
            let notes: Vec<String> = dashboard.empty_chart_notes().map(str::to_owned).collect();
            dashboard.alerts.notes.extend(notes);
        }

        let is_drawn = |chart: &Chart| *empty_charts == EmptyCharts::Drawn || !chart.is_empty();
        let pd_charts = dashboard.pd_charts.iter().filter(|pd_chart| is_drawn(pd_chart));
        let edges = Some(&dashboard.edge_times);
        html! {
            <>
                { alerts(&dashboard.alerts, *lang) }
                <div class="charts" data-testid="charts">
                    { for pd_charts.map(|pd_chart| html! {
                        <div>{ chart(pd_chart, edges) }</div>
                    }) }
                    if is_drawn(&dashboard.latency) {
                        <div>
                            { chart(&dashboard.latency, edges) }
                            // A low strip that shares the time axis of the latency chart.
                            if is_drawn(&dashboard.errors) { { chart(&dashboard.errors, None) } }
                        </div>
                    } else if is_drawn(&dashboard.errors) {
                        <div>{ chart(&dashboard.errors, edges) }</div>
                    }
                </div>
            </>
        }
    }
}

/// The firing alerts, each of which expands to its meaning, followed by notes.
fn alerts(alerts: &Alerts, lang: Lang) -> Html {
    let alert = |AlertGroup { rule, facts, meaning }: &AlertGroup| {
        let level = rule.level().name();
        html! {
            <details key={rule.name()} class="alert" data-level={level}>
                <summary>
                    <b>{ level }</b>{ " " }<code>{ rule.name() }</code>{ " " }<span>{ facts }</span>
                </summary>
                <p>{ with_inline_code(meaning) }</p>
            </details>
        }
    };
    html! {
        <div class="alerts" role="group" aria-label={lang.text("alerts")} data-testid="alerts">
            <>{ for alerts.firing.iter().map(alert) }</>
            { for alerts.notes.iter().map(|note| html! { <p>{ note }</p> }) }
        </div>
    }
}

/// A chart with its legend. `edges` labels both ends of the time axis. Without them, the chart is a
/// low strip that shares the axis of the chart above it.
fn chart(chart: &Chart, edges: Option<&[String; 2]>) -> Html {
    let path = |line: &ChartLine| {
        html! { <path class="series" data-style={line.style.to_string()} d={line.path.clone()} /> }
    };
    let legend_entry = |line: &ChartLine| {
        html! {
            <li>
                <svg viewBox="0 0 16 4" aria-hidden="true">
                    <path class="series" data-style={line.style.to_string()} d="M1 2h14" />
                </svg>
                { &line.label }{ ": " }<b>{ &line.last_value }</b>
            </li>
        }
    };
    html! {
        <figure class={classes!("chart", edges.is_none().then_some("strip"))}>
            <figcaption><b lang="en">{ chart.title }</b>{ " " }{ chart.meaning }</figcaption>
            <div class="scale" aria-hidden="true">
                <span>{ &chart.top }</span><span>{ "0" }</span>
            </div>
            <svg viewBox={format!("0 0 {WIDTH} {HEIGHT}")} preserveAspectRatio="none" role="img"
                aria-label={chart.alt_text.clone()}>
                { for chart.lines.iter().map(path) }
            </svg>
            if let Some([from, to]) = edges {
                <div class="edges"><span>{ from }</span><span>{ to }</span></div>
            }
            <ul>
                { for chart.lines.iter().map(legend_entry) }
                { for chart.note.iter().map(|note| html! { <li>{ note }</li> }) }
            </ul>
        </figure>
    }
}
