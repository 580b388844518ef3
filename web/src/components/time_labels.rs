//! The labelled marks of the time line: the actions, and where the releases begin to differ.

use std::rc::Rc;

use view::state::timeline::MarkKind;
use yew::{Html, html};

use crate::model::Model;
use crate::model::classroom::lesson::is_set_up;
use crate::model::guide::history::Taken;

/// Labels are laid out for lines of these widths in em. The style sheet shows the set that fits.
const WIDTHS: [(&str, f64); 3] =
    [("labels-narrow", 12.0), ("labels-medium", 40.0), ("labels-wide", 64.0)];
/// The most marks that are drawn, the newest first.
const MOST_MARKS: usize = 40;

/// The marks, with the labels that have room. Newer ones go first.
pub(super) fn labels(model: &Model) -> Html {
    let timeline = model.runs.on_screen().timeline();
    let share = |at| timeline.place(at) as f64 / timeline.length().max(1) as f64;
    let steps = &model.runs.on_screen().run().scenario().steps;
    let is_named = |it: &&Rc<Taken>| {
        !model.is_in_course() || !it.step.and_then(|step| steps.get(step)).is_some_and(is_set_up)
    };
    let taken = model.guide.history.taken.iter().rev().filter(is_named).take(MOST_MARKS);
    let split = timeline.marks().iter().filter(|mark| mark.kind == MarkKind::Divergence);
    let split = split.map(|mark| (share(mark.at), model.lang.text("did-differ")));
    let marks = Vec::from_iter(taken.map(|it| (share(it.at), it.label.as_str())).chain(split));
    html! {
        <svg class="time-labels" aria-hidden="true">
            { for marks.iter().map(|(x, _)| html! { <circle cx={percent(*x)} cy="12" r="4.5" /> }) }
            { for WIDTHS.into_iter().map(|(class, width)| html! {
                <g {class}>
                    { for placed(&marks, width).into_iter().map(|(x, _, label)| html! {
                        <text x={percent(x)} y="19" dy="1em">{ label }</text>
                    }) }
                </g>
            }) }
        </svg>
    }
}

fn percent(share: f64) -> String {
    let tenths = (share * 1_000.0) as u32;
    format!("{}.{}%", tenths / 10, tenths % 10)
}

/// The labels that fit, each with its middle and half its width, as shares of the line.
fn placed<'a>(marks: &[(f64, &'a str)], width: f64) -> Vec<(f64, f64, &'a str)> {
    let mut placed: Vec<(f64, f64, &str)> = Vec::new();
    for (x, label) in marks {
        let ems: f64 = label.chars().map(|it| if it.is_ascii() { 0.54 } else { 1.0 }).sum();
        let half = (ems + 0.5) / width / 2.0;
        let is_free =
            |at: &f64| placed.iter().all(|(other, its, _)| half + its <= (at - other).abs());
        // A label may move aside as long as its mark stays above it.
        let places = [0.0, -0.3, 0.3, -0.6, 0.6, -0.9, 0.9].map(|shift| x + shift * half);
        let free = places.into_iter().map(|at| at.max(half).min(1.0 - half)).find(is_free);
        placed.extend(free.filter(|_| half <= 0.5).map(|at| (at, half, *label)));
    }
    placed
}
