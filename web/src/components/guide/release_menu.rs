//! The menu of releases. It chooses each cluster's release, and compares the run across releases.

use figure::page_parts::action_bar::releases_label;
use sim::Release;
use view::Lang;
use yew::{Callback, Html, html};

use crate::components::wrappers::memo::memo;
use crate::components::{send_from_dropdown, send_if_some};
use crate::effects;
use page_model::Model;
use page_model::choices::difference_search::SearchMsg;
use page_model::choices::release_comparison::ComparisonMsg;
use page_model::messages::{Msg, SeekTarget};
use page_model::runs::names::{cluster_letter, release_name};

/// The menu, which is hidden while the action bar is collapsed to its suggested action. A lesson's
/// release is fixed, and is only named.
pub(crate) fn release_menu(model: &Model, send: &Callback<Msg>) -> Html {
    let state = model.state();
    if state.activity().is_course() {
        return html! { <span>{ "TiKV " }{ state.cluster_name(0) }</span> };
    }
    let can_compare = state.offers_comparison();
    // The editor's form has the releases.
    if (state.has_folded_actions() && !can_compare) || model.choices.classroom.editor().is_some() {
        return Html::default();
    }

    let lang = model.choices.lang;
    let session = model.runs.on_screen();
    let scenario = session.run().scenario();
    let configs = session.behaviors();
    let props = Props {
        releases: configs.iter().map(|config| config.release).collect(),
        names: configs.iter().map(|config| release_name(scenario, config, lang)).collect(),
        can_compare,
        has_divergence: session.divergence().is_some(),
        lang,
        send: send.clone(),
    };
    memo(draw_release_menu, props)
}

#[derive(PartialEq)]
struct Props {
    /// Each cluster's release. `None` for behaviors that no release has.
    releases: Vec<Option<Release>>,
    /// The short name of each cluster's release.
    names: Vec<String>,
    can_compare: bool,
    has_divergence: bool,
    lang: Lang,
    send: Callback<Msg>,
}

fn draw_release_menu(props: &Props) -> Html {
    html! {
        <details class="dropdown release-menu">
            <summary data-testid="releases">{ releases_label(&props.names, props.lang) }</summary>
            <div>
                { for (0..props.releases.len()).map(|index| release_picker(props, index)) }
                if props.can_compare { { comparison_buttons(props) } }
            </div>
        </details>
    }
}

/// The buttons that go to where this run's releases diverge, play the run in all releases, and
/// search for another run in which two differ.
fn comparison_buttons(props: &Props) -> Html {
    let Props { has_divergence, lang, ref send, .. } = *props;
    html! {
        <>
            <hr />
            if has_divergence {
                <button type="button" data-testid="first-difference"
                    onclick={send_from_dropdown(send, Msg::Seek(SeekTarget::Divergence))}>
                    { lang.text("lab-first-difference") }
                </button>
            }
            <button type="button" data-testid="all-releases"
                onclick={send_from_dropdown(send, ComparisonMsg::Open.into())}>
                { lang.text("releases-open") }
            </button>
            <button type="button" data-testid="find-difference"
                onclick={send_from_dropdown(send, SearchMsg::Begin.into())}>
                { lang.text("hunt-open") }
            </button>
        </>
    }
}

/// The list that chooses the release of the cluster at `index`. It shows the release's short name,
/// under a transparent `<select>` whose options name ranges of releases.
fn release_picker(props: &Props, index: usize) -> Html {
    let lang = props.lang;
    let chosen = props.releases[index];
    let name = &props.names[index];
    let label = format!("{} {}", lang.text("release"), cluster_letter(index));
    let onchange = send_if_some(&props.send, move |event: yew::Event| {
        let release = Release::from_name(&effects::target_value(&event))?;
        Some(Msg::SetRelease(index, release))
    });
    html! {
        <span class="release-choice">
            <span aria-hidden="true">{ &label }</span>
            <b class="menu-opener" aria-hidden="true">{ name }</b>
            <select {onchange} aria-label={label.clone()}
                data-testid={format!("release-{index}")} data-release={chosen.map(Release::name)}>
                { release_options(chosen, lang) }
                if chosen.is_none() {
                    <option value="" selected=true>{ name }</option>
                }
            </select>
        </span>
    }
}

/// The releases by line, newest first. Previews and branches belong to no line, and come last.
fn release_options(chosen: Option<Release>, lang: Lang) -> Html {
    let newest_first = || Release::ALL.into_iter().rev();
    let mut lines: Vec<&str> = newest_first().filter_map(Release::line).collect();
    lines.dedup();
    let group = |line: Option<&'static str>| {
        html! {
            <optgroup label={line.unwrap_or(lang.text("release-others"))}>
                // A browser ignores `selected` on an option that the user has once picked. The key
                // changes with the selection, so that Yew recreates the option.
                { for newest_first().filter(|release| release.line() == line).map(|release| html! {
                    <option key={format!("{release} {}", chosen == Some(release))}
                        value={release.name()} selected={chosen == Some(release)}>
                        { format!("TiKV {}", release.range()) }
                    </option>
                }) }
            </optgroup>
        }
    };
    lines.into_iter().map(Some).chain([None]).map(group).collect()
}
