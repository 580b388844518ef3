//! The time bar: the play button, the clock, the timeline, and what the clusters are waiting for.
//! Start at [`time_bar`].

mod outage_labels;
mod time_tools;
mod timeline;
mod timeline_buttons;

use sim::Millis;
use sim::ids::MINUTE;
use text::text;
use view::guide::Awaited;
use view::words::clock::format_minutes;
use yew::{Callback, Html, classes, html};

use self::time_tools::{icon, time_tools};
use self::timeline::timeline_slider;
use super::{guide, send_on_event};
use page_model::Model;
use page_model::choices::notice::Notice;
use page_model::choices::screen::LayoutMode;
use page_model::messages::{GuideMsg, Msg, SeekTarget};

/// The whole bar. The lab has a row of extra time controls below it.
pub(crate) fn time_bar(model: &Model, send: &Callback<Msg>) -> Html {
    let track = model.shown.track();
    // A narrow screen leaves out the Region, which the picture names.
    let short_label = match track.region {
        Some(_) => model.choices.lang.text("picture-writes"),
        None => &track.label,
    };
    html! {
        <div class="time-bar">
            <div class="transport">
                { play_button_and_clock(model, send) }
                <span class="writes-name">{ &track.label }</span>
                <span class="writes-name short">{ short_label }</span>
                { timeline_slider(model, send) }
                <div class="pace" data-testid="pace">{ pace_status(model, send) }</div>
            </div>
            if model.choices.mode == LayoutMode::Lab { { time_tools(model, send) } }
        </div>
    }
}

/// The time bar without the timeline, whose markers would give a drill's cause away.
pub(super) fn clock_bar(model: &Model, send: &Callback<Msg>) -> Html {
    html! {
        <div class="time-bar transport">
            { play_button_and_clock(model, send) }
            <div class="pace" data-testid="pace">{ pace_status(model, send) }</div>
        </div>
    }
}

/// The button that plays or pauses the simulation, and the time of the shown moment.
fn play_button_and_clock(model: &Model, send: &Callback<Msg>) -> Html {
    let at = model.runs.shown_at();
    let is_playing = model.runs.playback.clock.is_playing();
    let (label_key, icon_path) = match is_playing {
        true => ("pause", "M4 3 H7 V13 H4 Z M9 3 H12 V13 H9 Z"),
        false => ("play", "M5 2.5 L14 8 L5 13.5 Z"),
    };
    // Between a lesson's steps the clock stands still, unless the student is looking at the past.
    let is_disabled =
        model.state().is_between_lesson_steps() && model.runs.playback.cursor.is_none();
    html! {
        <>
            <button type="button" class="play" data-testid="play"
                aria-label={model.choices.lang.text(label_key)}
                aria-disabled={is_disabled.then_some("true")}
                onclick={send_on_event(send, Msg::SetPlaying(!is_playing))}>
                { icon(icon_path) }
            </button>
            <span class="clock" data-testid="elapsed" data-ms={at.0.to_string()}>
                { format_minutes(at.0) }
            </span>
        </>
    }
}

/// Says why the clock runs, stands or is slowed, with a button to skip ahead where that helps. The
/// first case that applies is shown; with none, the last action's commands are.
fn pace_status(model: &Model, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let pace = &model.runs.pace;
    let now = model.runs.shown_at();
    if let Some(percent) = model.runs.current.replay_percent() {
        return html! {
            <span role="status" data-testid="replaying">
                { format!("{} {percent} %", lang.text("replaying")) }
            </span>
        };
    }

    // Each case gives a text, and perhaps a button: its text key, its test ID and its message.
    let skip_button = |key| Some((key, "skip", Msg::Guide(GuideMsg::Skip)));
    let is_in_past = model.runs.playback.cursor.is_some();
    let is_task_paused = model.state().is_in_task() && !model.runs.playback.clock.is_playing();
    let (text, button) = if is_in_past {
        let to_newest_button = ("to-newest", "to-now", Msg::Seek(SeekTarget::Newest));
        let key =
            if model.runs.playback.clock.is_playing() { "looking-back" } else { "paused-in-past" };
        // The link is needed only where the filled button does not lead back.
        (lang.text(key).into(), (!model.shown.focus().is_looking_back).then_some(to_newest_button))
    } else if model.choices.notice == Some(Notice::PausedWhileQuiet) {
        // The clock has stopped because nothing new has happened for a long time.
        return html! { <span role="status">{ lang.text("paused-quiet") }</span> };
    } else if model.state().is_shared_run_paused() {
        (lang.text("share-paused").into(), None)
    } else if is_task_paused {
        // A student who overlooks the pause waits in vain, and takes a right repair for a failure.
        let key = if pace.awaited.is_some() { "pace-skip" } else { "pace-skip-minute" };
        (lang.text("lesson-clock-paused").into(), skip_button(key))
    } else if pace.is_in_slow_motion(now) && model.runs.follows_events() {
        (lang.text("pace-slowed").into(), None)
    } else if model.state().is_between_lesson_steps() {
        (lang.text("lesson-clock-stands").into(), None)
    } else if model.state().is_lesson_step_playing() {
        // Say what the cluster is waiting for. The lesson's panel has its own link to skip.
        (
            pace.awaited
                .map(|awaited| awaited.text(model.runs.cluster_view(0), now, lang))
                .unwrap_or_default(),
            None,
        )
    } else if let Some(awaited) = pace.awaited
        && !model.runs.is_paused_at_start()
    {
        // The cluster is waiting for something, such as an election, which the visitor may skip.
        (awaited.text(model.runs.cluster_view(0), now, lang), skip_button("pace-skip"))
    } else if model.state().is_in_exercise() {
        (String::new(), skip_button("pace-skip-minute"))
    } else if pace.is_idle_paused {
        // The clock has stopped because the visitor has been inactive.
        (lang.text("pace-resting").into(), None)
    } else {
        return guide::last_commands(model);
    };
    // A narrow screen hides the text, so there the button says how long a wait it skips.
    let long_wait = pace.awaited.filter(|awaited| awaited.is_long() && !is_in_past);
    let minutes_until = |due: Millis| due.0.saturating_sub(now.0).div_ceil(MINUTE);
    let wait_minutes = long_wait.and_then(Awaited::due).map(minutes_until);
    let is_time_held = is_in_past || is_task_paused || model.state().is_between_lesson_steps();
    html! {
        <>
            <span class={classes!(is_time_held.then_some("time-held"))}>{ text }</span>
            if let Some((key, id, msg)) = button {
                <button type="button" class="screen-link" data-testid={id}
                    onclick={send_on_event(send, msg)}>
                    { lang.text(key) }
                    if let Some(minutes) = wait_minutes {
                        <span class="wait-length">
                            { " " }{ text!(lang, "pace-wait-length", minutes) }
                        </span>
                    }
                </button>
            }
        </>
    }
}
