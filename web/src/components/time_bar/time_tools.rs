//! The lab's extra time controls: stepping, speed, bookmarks, history, markers and Redo.

use tool_output::WallClock;
use view::Lang;
use yew::{Callback, Event, Html, classes, html};

use super::timeline_buttons::TimelineButtons;
use crate::components::{send_if_some, send_on_event};
use crate::effects;
use page_model::Model;
use page_model::choices::panel::Tool;
use page_model::choices::sheet::SheetKind;
use page_model::messages::{BranchMsg, GuideMsg, Msg, SeekTarget};
use page_model::runs::bookmarks::BookmarkMsg;
use page_model::runs::clock::{AUTO_SPEED, QuietMode, SPEEDS};
use page_model::runs::playback::{StepUnit, TimeDirection};

// The icons, as SVG path data.
const REDO_ICON: &str =
    "M9 2 L14 6.5 L9 11 V8 H6 A2.5 2.5 0 0 0 6 13 H10 V15 H6 A4.5 4.5 0 0 1 6 5.5 H9 Z";
const BACK_ICON: &str = "M12 3 L5 8 L12 13 Z M3 3 H5 V13 H3 Z";
const FORWARD_ICON: &str = "M4 3 L11 8 L4 13 Z M11 3 H13 V13 H11 Z";

/// The row under the timeline, while the lab shows its tools.
pub(super) fn time_tools(model: &Model, send: &Callback<Msg>) -> Html {
    if !model.choices.panel.shows(Tool::Time) {
        return Html::default();
    }
    let on_redo = send_on_event(send, Msg::Branch(BranchMsg::Redo));
    let can_redo = model.state().branch_history().can_redo();
    // Hours, minutes, seconds and tenths.
    const TIME_LENGTH: usize = "00:00:00.0".len();
    html! {
        <div class="time-tools">
            { step_controls(model, send) }
            { speed_controls(model, send) }
            { history_buttons(model, send) }
            <time class="mute">
                { &WallClock::at(model.runs.shown_at()).time_of_day()[..TIME_LENGTH] }
            </time>
            <TimelineButtons lang={model.choices.lang} marks={model.shown.panel().markers.clone()}
                branches={model.state().branch_rows()}
                bookmarks={model.runs.on_screen().bookmarks.to_vec()} send={send.clone()} />
            { icon_button("redo", model.choices.lang, REDO_ICON, ("redo", can_redo), on_redo) }
        </div>
    }
}

/// A button that shows only an icon. Its label is the tooltip, and is read by screen readers.
fn icon_button(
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
fn step_controls(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let unit = model.runs.playback.step_unit;
    let step = |direction| send_on_event(send, Msg::Seek(SeekTarget::Step(unit, direction)));
    let has_recorded_target = |direction| model.runs.recorded_moment(unit, direction).is_some();

    // From the newest moment, a step forward simulates until the next event, second or command.
    let can_simulate_ahead = match unit {
        StepUnit::Event | StepUnit::Second => true,
        StepUnit::Command => !model.runs.on_screen().run().is_idle(),
        _ => false,
    };
    let is_in_past = model.runs.playback.cursor.is_some();
    let can_go_forward =
        is_in_past || can_simulate_ahead || has_recorded_target(TimeDirection::Forward);
    let can_go_back = has_recorded_target(TimeDirection::Back);
    html! {
        <div class="buttons">
            { icon_button("step-back-one", lang, BACK_ICON,
                ("step-back", can_go_back), step(TimeDirection::Back)) }
            { icon_button("step-on-one", lang, FORWARD_ICON,
                ("step-event", can_go_forward), step(TimeDirection::Forward)) }
            { step_unit_picker(model, send) }
        </div>
    }
}

/// The dropdown that chooses how far the step buttons move.
fn step_unit_picker(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let onchange = send_if_some(send, |event: Event| {
        let index: usize = effects::target_value(&event).parse().ok()?;
        StepUnit::ALL.get(index).copied().map(Msg::SetStepUnit)
    });
    html! {
        <label><span class="unseen">{ lang.text("step-by") }</span>
            <select {onchange} class="unit" title={lang.text("step-by")}
                data-testid="step-unit">
                { for StepUnit::ALL.into_iter().enumerate().map(|(index, unit)| html! {
                    <option value={index.to_string()}
                        selected={unit == model.runs.playback.step_unit}>
                        { lang.text(unit_key(unit)) }
                    </option>
                }) }
            </select>
        </label>
    }
}

fn unit_key(unit: StepUnit) -> &'static str {
    match unit {
        StepUnit::Event => "step-by-event",
        StepUnit::Second => "step-by-tick",
        StepUnit::Command => "step-by-command",
        StepUnit::Failure => "step-by-failure",
        StepUnit::Divergence => "step-by-divergence",
        StepUnit::Bookmark => "step-by-bookmark",
    }
}

/// The buttons that toggle a bookmark at the shown moment, and open the history and the shortcuts.
fn history_buttons(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let has_bookmark = model.runs.current.bookmarks.has(model.runs.shown_at());
    let bookmark_label = lang.text(if has_bookmark { "bookmark-remove" } else { "bookmark-set" });
    // The shown run counts as a branch, too.
    let branches = model.runs.branches().count() + 1;
    let history = lang.text("history");
    html! {
        <div class="buttons">
            <button type="button" class={classes!("icon", has_bookmark.then_some("on"))}
                title={bookmark_label} aria-label={bookmark_label}
                aria-pressed={has_bookmark.to_string()} data-testid="bookmark"
                onclick={send_on_event(send, Msg::Bookmark(BookmarkMsg::Toggle))}>
                { icon("M4 2 H12 V14 L8 10.5 L4 14 Z") }
            </button>
            <button type="button" class="icon" title={history} aria-haspopup="dialog"
                aria-label={format!("{history} ({branches})")} data-testid="history"
                onclick={send_on_event(send, Msg::Sheet(Some(SheetKind::History)))}>
                { icon("M3 2 H5 V6 H9 V4 L14 7 L9 10 V8 H5 V14 H3 Z") }
                if branches > 1 { <span class="of-branches">{ branches }</span> }
            </button>
            <button type="button" class="icon" title={lang.text("shortcuts")}
                aria-label={lang.text("shortcuts")} aria-haspopup="dialog" data-testid="keys"
                onclick={send_on_event(send, Msg::Sheet(Some(SheetKind::Shortcuts)))}>
                { "?" }
            </button>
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
fn speed_controls(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    // An option's value is an index of `SPEEDS`, or `AUTO_SPEED` to let the events set the pace.
    let onchange =
        send_if_some(send, |event: Event| match effects::target_value(&event).parse().ok()? {
            AUTO_SPEED => Some(Msg::Guide(GuideMsg::FollowEvents)),
            speed_index => Some(Msg::SetSpeed(speed_index)),
        });

    const NOTICEABLE_SPEED_UP: f64 = 1.5;
    let clock = &model.runs.playback.clock;
    let is_toggle_on = clock.quiet_mode == QuietMode::SpeedUp;
    let is_sped_up = clock.quiet_speed_up() > NOTICEABLE_SPEED_UP && clock.is_playing();
    let toggle_class =
        classes!("toggle", is_toggle_on.then_some("on"), is_sped_up.then_some("active"));
    html! {
        <div class="speeds">
            <label><span class="unseen">{ lang.text("speed") }</span>
                <select {onchange} data-testid="speed">
                    <option value={AUTO_SPEED.to_string()}
                        selected={model.runs.playback.clock.speed_index == AUTO_SPEED}>
                        { lang.text("pace-auto") }
                    </option>
                    { for SPEEDS.into_iter().enumerate().map(|(index, speed)| html! {
                        <option value={index.to_string()}
                            selected={index == model.runs.playback.clock.speed_index}>
                            { speed.label }
                        </option>
                    }) }
                </select>
            </label>
            <button type="button" aria-pressed={is_toggle_on.to_string()} data-testid="skip-quiet"
                title={lang.text("skip-quiet")} aria-label={lang.text("skip-quiet")}
                class={toggle_class}
                onclick={send_on_event(send, Msg::ToggleQuietSpeedUp)}>
                { icon("M2 3 L8 8 L2 13 Z M8 3 L14 8 L8 13 Z") }
            </button>
        </div>
    }
}
