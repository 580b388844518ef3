//! The lab's further controls of time: Redo, steps, speeds, bookmarks, branches and marks.

use tool_output::WallClock;
use view::Lang;
use yew::{Callback, Event, Html, classes, html};

use super::time_marks::TimeMarks;
use super::{sends, when};
use crate::effects;
use crate::model::clock::{AUTO, SPEEDS, Skip};
use crate::model::guide::GuideMsg;
use crate::model::{BookmarkMsg, BranchMsg, Model, Msg, Seek, Sheet, Unit, Way};

/// The row under the time line, while the lab shows its tools.
pub(super) fn time_tools(model: &Model, send: &Callback<Msg>) -> Html {
    if !model.side.shows_tools {
        return Html::default();
    }
    let redo = "M9 2 L14 6.5 L9 11 V8 H6 A2.5 2.5 0 0 0 6 13 H10 V15 H6 A4.5 4.5 0 0 1 6 5.5 H9 Z";
    let on_redo = sends(send, Msg::Branch(BranchMsg::Redo));
    html! {
        <div class="time-tools">
            { buttons(model, send) }
            { speeds(model, send) }
            { extras(model, send) }
            <time class="mute">{ &WallClock::at(model.shown_at()).time()[..10] }</time>
            <TimeMarks lang={model.lang} marks={model.side_texts.marks.clone()}
                branches={model.branch_rows()} bookmarks={model.runs.on_screen().bookmarks.to_vec()}
                send={send.clone()} />
            { button("redo", model.lang, redo, ("redo", model.history().can_redo()), on_redo) }
        </div>
    }
}

fn button(
    word: &'static str,
    lang: Lang,
    sign: &'static str,
    (id, may): (&'static str, bool),
    send: Callback<yew::MouseEvent>,
) -> Html {
    html! {
        <button type="button" class="icon" title={lang.text(word)} aria-label={lang.text(word)}
            disabled={!may} data-testid={id} onclick={send}>{ icon(sign) }</button>
    }
}

fn buttons(model: &Model, send: &Callback<Msg>) -> Html {
    let (lang, unit) = (model.lang, model.playback.unit);
    let go = |way| sends(send, Msg::Seek(Seek::Go(unit, way)));
    let (back, forth) =
        ("M12 3 L5 8 L12 13 Z M3 3 H5 V13 H3 Z", "M4 3 L11 8 L4 13 Z M11 3 H13 V13 H11 Z");
    let may = |way| model.recorded(unit, way).is_some();
    // In the present time can be let pass until the next of these.
    let may_go_on = model.playback.cursor.is_some()
        || match unit {
            Unit::Event | Unit::Tick => true,
            Unit::Command => !model.runs.on_screen().run().is_idle(),
            _ => false,
        };
    html! {
        <div class="buttons">
            { button("step-back-one", lang, back, ("step-back", may(Way::Back)), go(Way::Back)) }
            { button("step-on-one", lang, forth,
                ("step-event", may_go_on || may(Way::Forth)), go(Way::Forth)) }
            { units(model, send) }
        </div>
    }
}

fn units(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let onchange = when(send, |event: Event| {
        let index: usize = effects::value_of(&event).parse().ok()?;
        Unit::ALL.get(index).copied().map(Msg::Unit)
    });
    html! {
        <label><span class="unseen">{ lang.text("step-by") }</span>
            <select {onchange} class="unit" title={lang.text("step-by")}
                data-testid="step-unit">
                { for Unit::ALL.into_iter().enumerate().map(|(index, unit)| html! {
                    <option value={index.to_string()} selected={unit == model.playback.unit}>
                        { lang.text(unit_word(unit)) }
                    </option>
                }) }
            </select>
        </label>
    }
}

fn unit_word(unit: Unit) -> &'static str {
    match unit {
        Unit::Event => "step-by-event",
        Unit::Tick => "step-by-tick",
        Unit::Command => "step-by-command",
        Unit::Failure => "step-by-failure",
        Unit::Divergence => "step-by-divergence",
        Unit::Bookmark => "step-by-bookmark",
    }
}

fn extras(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let set = model.runs.shown.bookmarks.has(model.shown_at());
    let word = if set { "bookmark-remove" } else { "bookmark-set" };
    let branches = model.runs.branches().count() + 1;
    let history = lang.text("history");
    html! {
        <div class="buttons">
            <button type="button" class={classes!("icon", set.then_some("on"))}
                title={lang.text(word)} aria-label={lang.text(word)} aria-pressed={set.to_string()}
                data-testid="bookmark"
                onclick={sends(send, Msg::Bookmark(BookmarkMsg::Toggle))}>
                { icon("M4 2 H12 V14 L8 10.5 L4 14 Z") }
            </button>
            <button type="button" class="icon" title={history} aria-haspopup="dialog"
                aria-label={format!("{history} ({branches})")} data-testid="history"
                onclick={sends(send, Msg::Sheet(Some(Sheet::History)))}>
                { icon("M3 2 H5 V6 H9 V4 L14 7 L9 10 V8 H5 V14 H3 Z") }
                if 1 < branches { <span class="of-branches">{ branches }</span> }
            </button>
            <button type="button" class="icon" title={lang.text("shortcuts")}
                aria-label={lang.text("shortcuts")} aria-haspopup="dialog" data-testid="keys"
                onclick={sends(send, Msg::Sheet(Some(Sheet::Keys)))}>{ "?" }</button>
        </div>
    }
}

pub(super) fn icon(path: &'static str) -> Html {
    html! {
        <svg class="glyph" width="14" height="14" viewBox="0 0 16 16" aria-hidden="true">
            <path d={path} />
        </svg>
    }
}

fn speeds(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let onchange = when(send, |event: Event| match effects::value_of(&event).parse().ok()? {
        AUTO => Some(Msg::Guide(GuideMsg::FollowEvents)),
        speed => Some(Msg::SetSpeed(speed)),
    });
    let skips = model.playback.clock.skip == Skip::Quiet;
    let boosted = 1.5 < model.playback.clock.boost() && model.playback.clock.is_playing();
    html! {
        <div class="speeds">
            <label><span class="unseen">{ lang.text("speed") }</span>
                <select {onchange} data-testid="speed">
                    <option value={AUTO.to_string()} selected={model.playback.clock.speed == AUTO}>
                        { lang.text("pace-auto") }
                    </option>
                    { for SPEEDS.into_iter().enumerate().map(|(index, speed)| html! {
                        <option value={index.to_string()}
                            selected={index == model.playback.clock.speed}>
                            { speed.label }
                        </option>
                    }) }
                </select>
            </label>
            <button type="button" aria-pressed={skips.to_string()} data-testid="skip-quiet"
                title={lang.text("skip-quiet")} aria-label={lang.text("skip-quiet")}
                class={classes!("toggle", skips.then_some("on"), boosted.then_some("active"))}
                onclick={sends(send, Msg::ToggleSkip)}>
                { icon("M2 3 L8 8 L2 13 Z M8 3 L14 8 L8 13 Z") }
            </button>
        </div>
    }
}
