//! The shapes of the marks. Each path lies within 12 units of its origin, and is filled by the
//! even-odd rule.

use view::picture::Mark;
use yew::{Html, classes, html};

use super::pen::px;

fn outline(mark: Mark) -> &'static str {
    match mark {
        Mark::Leader => {
            "M0-12a12 12 0 1 0 .01 0zM0-10.2a10.2 10.2 0 1 0 .01 0zM0-8a8 8 0 1 0 .01 0z"
        }
        Mark::ForceLeader => "M0-12a12 12 0 1 0 .01 0zM0-10.2a10.2 10.2 0 1 0 .01 0zM0-8l7 12H-7z",
        Mark::Follower => "M0-8a8 8 0 1 0 .01 0z",
        Mark::Learner => "M0-11L11 0 0 11-11 0z",
        Mark::Joint => "M0-8a8 8 0 1 0 .01 0zM0-6V6A6 6 0 0 0 0-6z",
        Mark::Empty => "M0-11L11 0 0 11-11 0zM0-8L8 0 0 8-8 0z",
        Mark::Behind => "M0-8a8 8 0 1 0 .01 0zM-6 0H6A6 6 0 0 0-6 0z",
        Mark::Leaderless => "M0-9a9 9 0 1 0 .01 0zM0-6a6 6 0 1 0 .01 0z",
        Mark::Stray => "M-7-7H7V7H-7zM-5-5H5V5H-5z",
        Mark::Down => "M0 10L-10-8H10z",
        Mark::Stopped => {
            "M0-8a8 8 0 1 0 .01 0zM3.6-5A6.2 6.2 0 0 0-5 3.6zM-3.6 5A6.2 6.2 0 0 0 5-3.6z"
        }
        Mark::Dead => "M-7-9.6l7 7 7-7L9.6-7l-7 7 7 7L7 9.6l-7-7-7 7L-9.6 7l7-7-7-7z",
    }
}

/// The colour of a mark. Silent members are red only where they do harm, so that those stand out.
pub(super) fn tone_class(mark: Mark, is_harmful: bool) -> &'static str {
    match mark {
        Mark::Leader => "p-ink",
        Mark::Learner => "p-whole",
        Mark::Empty | Mark::Behind => "p-message",
        Mark::ForceLeader => "p-warn",
        Mark::Leaderless => "p-broken",
        Mark::Down | Mark::Stopped | Mark::Dead if is_harmful => "p-broken",
        Mark::Follower | Mark::Joint | Mark::Stray | Mark::Down | Mark::Stopped | Mark::Dead => {
            "p-dim"
        }
    }
}

/// A mark with its middle at (x, y).
pub(super) fn draw(mark: Mark, tone: &'static str, x: f64, y: f64, radius: f64) -> Html {
    html! {
        <path class={classes!("p-mark", tone)} data-mark={mark.name()} d={outline(mark)}
            transform={format!("translate({} {})scale({:.2})", px(x), px(y), radius / 12.0)} />
    }
}

/// A mark by itself, for legends and tables. Its meaning has to stand beside it.
pub fn icon(mark: Mark) -> Html {
    let class = classes!("p-mark", tone_class(mark, mark == Mark::Dead));
    framed(html! { <path {class} d={outline(mark)} /> })
}

pub(super) fn framed(shape: Html) -> Html {
    html! { <svg class="picture-mark" viewBox="-13 -13 26 26" aria-hidden="true">{ shape }</svg> }
}
