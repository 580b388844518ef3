//! The lab's extra time controls: stepping, speed, bookmarks, history, markers and Redo.

use tool_output::WallClock;
use view::Lang;
use yew::{Callback, Event, Html, classes, html};

use super::time_marks::TimeMarks;
use super::{sends, when};
use crate::effects;
use crate::model::clock::{AUTO, SPEEDS, Skip};
use crate::model::guide::GuideMsg;
use crate::model::{BookmarkMsg, BranchMsg, Model, Msg, Seek, Sheet, Unit, Way};

// The icons, as SVG path data.
const REDO_ICON: &str =
    "M9 2 L14 6.5 L9 11 V8 H6 A2.5 2.5 0 0 0 6 13 H10 V15 H6 A4.5 4.5 0 0 1 6 5.5 H9 Z";
const BACK_ICON: &str = "M12 3 L5 8 L12 13 Z M3 3 H5 V13 H3 Z";
const FORWARD_ICON: &str = "M4 3 L11 8 L4 13 Z M11 3 H13 V13 H11 Z";

/// The row under the timeline, while the lab shows its tools.
pub(super) fn time_tools(model: &Model, send: &Callback<Msg>) -> Html {
    if !model.side.shows_tools {
        return Html::default();
    }
    let on_redo = sends(send, Msg::Branch(BranchMsg::Redo));
    let can_redo = model.history().can_redo();
    html! {
        <div class="time-tools">
            { buttons(model, send) }
            { speeds(model, send) }
            { extras(model, send) }
            <time class="mute">{ &WallClock::at(model.shown_at()).time()[..10] }</time>
            <TimeMarks lang={model.lang} marks={model.side_texts.marks.clone()}
                branches={model.branch_rows()} bookmarks={model.runs.on_screen().bookmarks.to_vec()}
                send={send.clone()} />
            { button("redo", model.lang, REDO_ICON, ("redo", can_redo), on_redo) }
        </div>
    }
}

fn button(
    label_key: &'static str,
    lang: Lang,
    icon_path: &'static str,
    (test_id, is_enabled): (&'static str, bool),
    onclick: Callback<yew::MouseEvent>,
) -> Html {
    let label = lang.text(label_key);
    html! {
        <button type="button" class="icon" title={label} aria-label={label}
            disabled={!is_enabled} data-testid={test_id} {onclick}>{ icon(icon_path) }</button>
    }
}

/// The buttons that step back and forward by one unit, and the dropdown that chooses the unit.
fn buttons(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let unit = model.playback.unit;
    let step = |direction| sends(send, Msg::Seek(Seek::Go(unit, direction)));
    let has_recorded_target = |direction| model.recorded(unit, direction).is_some();

    // From the newest moment, a step forward simulates until the next event, second or command.
    let can_simulate_ahead = match unit {
        Unit::Event | Unit::Tick => true,
        Unit::Command => !model.runs.on_screen().run().is_idle(),
        _ => false,
    };
    let is_in_past = model.playback.cursor.is_some();
    let can_go_forward = is_in_past || can_simulate_ahead || has_recorded_target(Way::Forth);
    let can_go_back = has_recorded_target(Way::Back);
    html! {
        <div class="buttons">
            { button("step-back-one", lang, BACK_ICON,
                ("step-back", can_go_back), step(Way::Back)) }
            { button("step-on-one", lang, FORWARD_ICON,
                ("step-event", can_go_forward), step(Way::Forth)) }
            { units(model, send) }
        </div>
    }
}

/// The dropdown that chooses how far the step buttons move.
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

/// The buttons that toggle a bookmark at the shown moment, and open the history and the shortcuts.
fn extras(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let has_bookmark = model.runs.shown.bookmarks.has(model.shown_at());
    let bookmark_label = lang.text(if has_bookmark { "bookmark-remove" } else { "bookmark-set" });
    // The shown run counts as a branch, too.
    let branches = model.runs.branches().count() + 1;
    let history = lang.text("history");
    html! {
        <div class="buttons">
            <button type="button" class={classes!("icon", has_bookmark.then_some("on"))}
                title={bookmark_label} aria-label={bookmark_label}
                aria-pressed={has_bookmark.to_string()} data-testid="bookmark"
                onclick={sends(send, Msg::Bookmark(BookmarkMsg::Toggle))}>
                { icon("M4 2 H12 V14 L8 10.5 L4 14 Z") }
            </button>
            <button type="button" class="icon" title={history} aria-haspopup="dialog"
                aria-label={format!("{history} ({branches})")} data-testid="history"
                onclick={sends(send, Msg::Sheet(Some(Sheet::History)))}>
                { icon("M3 2 H5 V6 H9 V4 L14 7 L9 10 V8 H5 V14 H3 Z") }
                if branches > 1 { <span class="of-branches">{ branches }</span> }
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

/// The speed dropdown, and the toggle that speeds up quiet stretches. The toggle lights up while
/// the clock is noticeably sped up.
fn speeds(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let onchange = when(send, |event: Event| match effects::value_of(&event).parse().ok()? {
        AUTO => Some(Msg::Guide(GuideMsg::FollowEvents)),
        speed => Some(Msg::SetSpeed(speed)),
    });
    let skips = model.playback.clock.skip == Skip::Quiet;
    let is_sped_up = model.playback.clock.boost() > 1.5 && model.playback.clock.is_playing();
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
                class={classes!("toggle", skips.then_some("on"), is_sped_up.then_some("active"))}
                onclick={sends(send, Msg::ToggleSkip)}>
                { icon("M2 3 L8 8 L2 13 Z M8 3 L14 8 L8 13 Z") }
            </button>
        </div>
    }
}
