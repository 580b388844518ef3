//! One cluster on the screen: its release, its verdict, and its picture, table or heatmap.

use std::rc::Rc;

use figure::screen::ClusterPanel;
use figure::verdict::verdict;
use scenario::Target;
use sim::Release;
use view::EntityRef;
use yew::{Callback, Html, html};

use super::heat::Heat;
use super::live_picture::{DotFeed, LivePicture};
use super::region_table::RegionTable;
use super::{guide, sends, when};
use crate::effects;
use crate::model::{Mode, Model, Msg, ScreenMsg, ViewForm};

/// The panel of a cluster, or of two that look alike.
pub(crate) fn world(
    model: &Model,
    index: usize,
    feed: &Rc<DotFeed>,
    send: &Callback<Msg>,
) -> ClusterPanel {
    ClusterPanel {
        index,
        label: format!("{} {}", model.lang.text("cluster"), name(index)),
        heading: if has_heading(model) { heading(model, index, send) } else { Html::default() },
        verdict: verdict(model.guide.verdict(index), model.lang),
        picture: regions(model, index, feed, send).unwrap_or_default(),
        sentence: guide::sentence(model, index, send),
    }
}

/// The Regions in the chosen form, once their box is measured.
fn regions(model: &Model, index: usize, feed: &Rc<DotFeed>, send: &Callback<Msg>) -> Option<Html> {
    let (lang, view, size) = (model.lang, model.world(index), model.screen.room?.picture);
    let (rows, send) = (model.graph.rows[index].clone(), send.clone());
    Some(match model.view_form() {
        ViewForm::Picture => {
            let picture = model.picture(index)?.clone();
            html! { <LivePicture world={index} {lang} {picture} feed={feed.clone()} {send} /> }
        }
        ViewForm::Heat => html! {
            <Heat {index} {lang} {rows} stretch={model.graph.stretch} all={model.graph.found.0}
                differing={model.differing.clone()} selected={model.selected}
                size={(f64::from(size.width), f64::from(size.height))} {send} />
        },
        ViewForm::Table => html! {
            <div class="twin-box" tabindex="0">
                <RegionTable {lang} matrix={view.matrix.clone()} {rows}
                    resolvers={view.resolvers.clone()}
                    selected={model.selected.and_then(EntityRef::region)} />
            </div>
        },
    })
}

/// The switch already names the release, so a phone has the choice among its links instead.
pub(super) fn has_heading(model: &Model) -> bool {
    !model.has_switch() || model.can_merge() || model.mode != Mode::Playground
}

fn heading(model: &Model, index: usize, send: &Callback<Msg>) -> Html {
    let (lang, is_merged) = (model.lang, model.is_merged());
    if model.is_in_course() {
        return html! { <h2>{ "TiKV " }{ release_name(model, index) }</h2> };
    }
    html! {
        <>
            <h2>
                if model.mode == Mode::Lab && 1 < model.frame.worlds.len() && !is_merged {
                    <span class="letter">{ name(index) }</span>
                }
                if is_merged || model.frame.worlds.len() == 1 { { "TiKV " } }
                { release_choice(model, index, send) }
                if is_merged {
                    <span>{ lang.text("cluster-and") }</span>{ release_choice(model, 1, send) }
                }
                if let Some(role) = model.release_role(index) { <span>{ lang.text(role) }</span> }
            </h2>
            if model.can_merge() && index == model.shown_worlds()[0] {
                <button type="button" class="screen-link" data-testid="show-both"
                    title={lang.text("cluster-alike")}
                    onclick={sends(send, ScreenMsg::ToggleBoth.into())}>
                    { lang.text(if is_merged { "cluster-show-both" } else { "cluster-show-one" }) }
                </button>
            }
        </>
    }
}

/// The release's short name under a transparent list, whose options name whole ranges.
pub(super) fn release_choice(model: &Model, index: usize, send: &Callback<Msg>) -> Html {
    let (lang, chosen) = (model.lang, model.runs.on_screen().knobs()[index].0);
    let onchange = when(send, move |event: yew::Event| {
        Release::from_name(&effects::value_of(&event)).map(|it| Msg::SetRelease(index, it))
    });
    html! {
        <span class="release-choice">
            <span aria-hidden="true">{ release_name(model, index) }</span>
            <select {onchange} aria-label={format!("{} {}", lang.text("release"), name(index))}
                data-testid={format!("release-{index}")} data-release={chosen.map(Release::name)}>
                // An option that was once picked ignores `selected`, so the key replaces it.
                { for Release::ALL.into_iter().map(|release| html! {
                    <option key={format!("{release} {}", chosen == Some(release))}
                        value={release.name()} selected={chosen == Some(release)}>
                        { format!("TiKV {}", release.range()) }
                    </option>
                }) }
                if chosen.is_none() {
                    <option value="" selected=true>{ lang.text("release-custom") }</option>
                }
            </select>
        </span>
    }
}

/// The verdicts as the switch between clusters that do not fit side by side.
pub(crate) fn switch(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, shown) = (model.lang, model.shown_worlds());
    let side = |index: usize| {
        let role = model.release_role(index).map_or("", |key| lang.text(key));
        html! {
            <button type="button" aria-pressed={shown.contains(&index).to_string()}
                data-testid={format!("side-{index}")}
                onclick={sends(send, ScreenMsg::Side(index).into())}>
                <b>{ release_name(model, index) }{ " " }{ role }</b>
                { verdict(model.guide.verdict(index), lang) }
            </button>
        }
    };
    html! {
        if model.has_switch() {
            <div class="sides" role="group" aria-label={lang.text("cluster")}>
                { for (0..model.frame.worlds.len()).map(side) }
            </div>
        }
    }
}

/// `8.5.2`, or "Custom" for behaviors that no release has.
pub(crate) fn release_name(model: &Model, index: usize) -> &'static str {
    let release = model.runs.on_screen().knobs()[index].0;
    release.map_or(model.lang.text("release-custom"), Release::name)
}

/// The clusters that a command is for: `A + B`, or `A`.
pub(crate) fn target_name(model: &Model) -> String {
    match model.target() {
        Target::All => all_names(model.frame.worlds.len()),
        Target::One(world) => name(world),
    }
}

/// `A + B`: the names of so many clusters.
pub(crate) fn all_names(worlds: usize) -> String {
    (0..worlds).map(name).collect::<Vec<_>>().join(" + ")
}

/// A, B, C …
pub(crate) fn name(index: usize) -> String {
    char::from(b'A' + u8::try_from(index % 26).unwrap_or(0)).to_string()
}
