//! One world: its release and behaviours, how it is doing, PD, and the matrix.

use scenario::Target;
use sim::Release;
use view::graph::heat::fits_matrix;
use view::graph::raft::RaftLine;
use view::layout::Layout;
use view::words::phrases;
use view::{ClusterView, EntityRef, Lang};
use yew::{Callback, Html, classes, html};

use super::deferred::Deferred;
use super::heat::Heat;
use super::knobs::KnobPanel;
use super::map::{MapPicture, map_tools};
use super::matrix::MatrixPicture;
use super::pd_strip::pd_strip;
use super::sends;
use super::twin::Twin;
use super::when;
use crate::effects;
use crate::model::{MOST_WORLDS, MatrixForm, Model, Msg, WorldMsg};

/// One world.
pub(crate) fn world(model: &Model, index: usize, send: &Callback<Msg>) -> Html {
    let (lang, view) = (model.lang, model.world(index));
    let rows = &model.graph.rows[index];
    let (twin_class, is_table) = match model.matrix_form() {
        MatrixForm::Replicas | MatrixForm::Picture | MatrixForm::Map | MatrixForm::Heat => {
            ("unseen", false)
        }
        MatrixForm::Table => ("twin-box", true),
    };
    html! {
        <section class="world" id={format!("world-{index}")} tabindex="-1" key={index}
            aria-label={name(index)} data-testid={format!("world-{index}")}>
            { head(model, index, send) }
            { pd_strip(&view.pd, model.selected, lang, send) }
            <div class={classes!("matrix-box", is_table.then_some("gone"))}
                id={format!("matrix-{index}")} data-testid={format!("matrix-{index}")}>
                // One world a frame.
                <Deferred may_wait={false} after={index as u32} poster={poster()}>
                    { picture(model, index, send) }
                </Deferred>
            </div>
            <div class={twin_class} tabindex={is_table.then_some("0")}>
                <Deferred may_wait={!is_table} after=5>
                    <Twin {lang} matrix={view.matrix.clone()} rows={rows.clone()}
                        resolvers={view.resolvers.clone()}
                        selected={model.selected.and_then(EntityRef::region)}
                        is_seen={is_table} />
                </Deferred>
            </div>
        </section>
    }
}

/// The regions in the form that was chosen; too many for the matrix, they are a strip.
fn picture(model: &Model, index: usize, send: &Callback<Msg>) -> Html {
    let Some(size) = model.matrix_size else { return poster() };
    let view = model.world(index);
    let (matrix, rows) = (view.matrix.clone(), model.graph.rows[index].clone());
    let is_matrix = match model.matrix_form() {
        MatrixForm::Picture | MatrixForm::Table => fits_matrix(rows.len(), matrix.lanes.len()),
        MatrixForm::Replicas | MatrixForm::Map | MatrixForm::Heat => false,
    };
    if !is_matrix {
        return overview(model, index, send);
    }
    let layout = Layout::of(size.0, size.1, matrix.lanes.len(), rows.len());
    html! {
        <MatrixPicture {index} lang={model.lang} now={view.at} {matrix} {rows}
            dots={model.dots(index)} resolvers={view.resolvers.clone()}
            is_scrubbed={model.playback.is_scrubbed} {layout} selected={model.selected}
            hovered={model.hovered} differing={model.differing.clone()}
            wanted={model.wanted(index)} send={send.clone()} />
    }
}

/// The regions by table, as a map or as a strip.
fn overview(model: &Model, index: usize, send: &Callback<Msg>) -> Html {
    let Some(size) = model.matrix_size else { return poster() };
    let (lang, view) = (model.lang, model.world(index));
    let (matrix, rows) = (view.matrix.clone(), model.graph.rows[index].clone());
    let (selected, hovered, send) = (model.selected, model.hovered, send.clone());
    match model.matrix_form() {
        MatrixForm::Replicas => {
            let exercise = model.runs.on_screen().run().scenario().exercise.as_ref();
            let exercise = exercise.filter(|_| index == 0 && model.is_in_exercise());
            html! { <div class="replicas">{ figure::figure::cluster(view, exercise, lang) }</div> }
        }
        MatrixForm::Map => html! {
            <>
                { map_tools(lang, &send) }
                <MapPicture {index} {lang} {matrix} {rows} tables={view.tables.clone()}
                    raft={raft(model, index)} dots={model.dots(index)} {selected} {hovered}
                    camera={model.graph.camera} {size} {send} />
            </>
        },
        MatrixForm::Picture | MatrixForm::Table | MatrixForm::Heat => html! {
            <Heat {index} {lang} {rows} stretch={model.graph.stretch} all={model.graph.found.0}
                differing={model.differing.clone()} {selected} {size} {send} />
        },
    }
}

/// The picture that the page had before it began, until the box is measured.
fn poster() -> Html {
    html! {
        <svg class="poster-art" viewBox="0 0 540 420" preserveAspectRatio="xMidYMin"
            aria-hidden="true">
            <use href="#poster-matrix" />
        </svg>
    }
}

/// The Raft state of the held region's peers; of the newest moment only, since none is recorded.
fn raft(model: &Model, index: usize) -> Vec<RaftLine> {
    let held =
        model.selected.and_then(EntityRef::region).filter(|_| model.playback.cursor.is_none());
    let cluster = &model.runs.on_screen().run().worlds()[index].cluster;
    held.map(|region| RaftLine::of(cluster, region)).unwrap_or_default()
}

/// The worlds that a line is for: `A + B`, or `A`.
pub(crate) fn target_name(model: &Model) -> String {
    match model.target() {
        Target::All => all_names(model.frame.worlds.len()),
        Target::One(world) => name(world),
    }
}

/// `A + B`: all worlds, where there are so many.
pub(crate) fn all_names(worlds: usize) -> String {
    (0..worlds).map(name).collect::<Vec<_>>().join(" + ")
}

/// A, B, C …
pub(crate) fn name(index: usize) -> String {
    char::from(b'A' + u8::try_from(index % 26).unwrap_or(0)).to_string()
}

fn head(model: &Model, index: usize, send: &Callback<Msg>) -> Html {
    let (lang, view) = (model.lang, model.world(index));
    let (release, knobs) = model.runs.on_screen().knobs()[index];
    let well = view.affected.is_empty() && view.headline.leaderless == 0;
    let headline = headline(view, lang);
    // In the exercise green is for the goals.
    let is_open = index == 0 && model.attempt().is_some_and(|attempt| !attempt.is_solved());
    let mood = match (well, is_open) {
        (false, _) => "bad",
        (true, false) => "ok",
        (true, true) => "",
    };
    html! {
        <div class="world-head">
            <h2><span class="letter">{ name(index) }</span>{ part_played(model, release) }</h2>
            { releases(index, release, lang, send) }
            <KnobPanel world={index} {lang} {knobs} send={send.clone()} />
            { number(model, index, send) }
            { invariants(view, index, lang) }
            <p class={classes!("mood", mood)} data-testid={format!("headline-{index}")}
                title={headline.clone()}>
                { headline }
            </p>
        </div>
    }
}

/// How a world is doing, in one line.
pub(crate) fn headline(view: &ClusterView, lang: Lang) -> String {
    phrases::headline(&view.headline, &view.affected, lang)
}

/// What a release is in this incident, where it is one of the two that the incident contrasts. One
/// that expects nothing of them only names them.
fn part_played(model: &Model, release: Option<Release>) -> &'static str {
    let scenario = model.runs.on_screen().run().scenario();
    let Some([reported, fixed]) = scenario.releases.pair() else { return "" };
    match release.filter(|_| !scenario.expectations.is_empty()) {
        Some(release) if release == reported => model.lang.text("cluster-as-reported"),
        Some(release) if release == fixed => model.lang.text("cluster-fixed"),
        Some(_) | None => "",
    }
}

/// One world more, or one fewer.
fn number(model: &Model, index: usize, send: &Callback<Msg>) -> Html {
    let (lang, worlds) = (model.lang, model.runs.on_screen().run().worlds().len());
    let button = |word: &'static str, sign: &'static str, id: &str, msg: WorldMsg| {
        html! {
            <button type="button" class="quiet" title={lang.text(word)}
                aria-label={lang.text(word)} data-testid={format!("{id}-{index}")}
                onclick={sends(send, Msg::World(msg))}>{ sign }</button>
        }
    };
    html! {
        <span class="number">
            if worlds < MOST_WORLDS {
                { button("cluster-copy", "+", "copy-world", WorldMsg::Copy(index)) }
            }
            if 1 < worlds {
                { button("cluster-remove", "✕", "remove-world", WorldMsg::Remove(index)) }
            }
        </span>
    }
}

fn releases(index: usize, chosen: Option<Release>, lang: Lang, send: &Callback<Msg>) -> Html {
    let onchange = when(send, move |event: yew::Event| {
        Release::from_name(&effects::value_of(&event)).map(|r| Msg::SetRelease(index, r))
    });
    html! {
        <label>
            <span class="unseen">{ lang.text("release") }</span>
            <select {onchange} data-testid={format!("release-{index}")}
                data-release={chosen.map(Release::name)}>
                { for Release::ALL.into_iter().map(|r| html! {
                    <option value={r.name()} selected={chosen == Some(r)}>
                        { format!("TiKV {}", r.range()) }
                    </option>
                }) }
                if chosen.is_none() {
                    <option value="" selected={true}>{ lang.text("release-custom") }</option>
                }
            </select>
        </label>
    }
}

fn invariants(view: &ClusterView, index: usize, lang: Lang) -> Html {
    let (class, sign, word) = match view.broken.is_empty() {
        true => ("lamp ok", "✓", "invariants-hold"),
        false => ("lamp bad", "✗", "invariants-broken"),
    };
    let title = match view.broken.first() {
        Some(broken) => format!("{}: {broken}", lang.text(word)),
        None => lang.text(word).to_owned(),
    };
    html! {
        <span {class} {title}>
            <span aria-hidden="true">{ sign }</span>
            <span class="unseen">{ lang.text(word) }</span>
            // For tests: runs that are the same have the same.
            <code class="unseen" aria-hidden="true" data-testid={format!("fingerprint-{index}")}>
                { format!("{:016x}", view.fingerprint) }
            </code>
        </span>
    }
}
