//! PD above the stores: what it is doing, and its state of each store.

use sim::store::StoreStatus;
use view::EntityRef;
use view::picture::{Band, Column, Part, PdActivity, Target};
use view::state::cluster_view::Standing;
use yew::{Html, classes};

use super::pen::{Area, Control, Pen, SMALL, group, horizontal, rect, runs, width_in_ems};
use super::words;

pub(super) fn draw(pen: &Pen<'_>) -> Html {
    let (layout, em, activity) = (pen.layout, pen.em, pen.picture.pd);
    let bar = pen.cards(0, pen.picture.columns.len().saturating_sub(1), layout.pd);
    let [upper, lower] = [0.29, 0.73].map(|share| layout.pd.top + share * layout.pd.height);
    let [long, short] = words::activity(activity, pen.lang);
    let role = ["picture-pd-role", "picture-pd-role-short"].map(|key| pen.lang.text(key));
    let said = pen.fit(&[&long, &short], 0.96 * bar.width - em);
    let is_silent = activity == PdActivity::Silent;
    let parts = [
        rect(classes!("p-pd", is_silent.then_some("p-off")), bar, 0.55 * em),
        pen.text("p-strong", 1.0, upper, "PD"),
        pen.text("p-small p-soft", 1.0, lower, &pen.fit(&role, layout.gutter)),
        pen.text(classes!("p-small", tone_class(activity)), bar.left + 0.6 * em, upper, &said),
        states(pen, Band { top: lower - 0.62 * em, height: 1.24 * em }),
    ];
    let area = Area { left: 0.0, width: bar.right(), band: layout.pd };
    let (target, label) = (Target::Entity(EntityRef::Pd), format!("PD: {long}"));
    pen.control(Control::Button, &target, &label, area, group("", parts))
}

fn tone_class(activity: PdActivity) -> &'static str {
    match activity {
        PdActivity::Silent
        | PdActivity::LearnerInTheWay(_)
        | PdActivity::RecoveryFailed
        | PdActivity::NoLeader => "p-broken p-strong",
        PdActivity::Recovery(..) | PdActivity::Operators(..) => "p-message p-strong",
        PdActivity::Blocked(_) | PdActivity::Idle => "p-soft",
    }
}

/// PD's state of each store. Neighbors share a word that is too long for one column.
fn states(pen: &Pen<'_>, band: Band) -> Html {
    let columns = &pen.picture.columns;
    let mut parts = Vec::new();
    if pen.picture.emphasized == Some(Part::Pd) {
        let runs = runs(columns, |column| column.is_emphasized).into_iter();
        let named = runs.filter(|(first, _)| columns[*first].is_emphasized);
        parts.extend(named.map(|(a, b)| rect("p-emphasis", pen.cards(a, b, band), 4.0)));
    }
    for (first, last) in runs(columns, |column| (column.standing, state_class(column))) {
        let name = words::standing(columns[first].standing, pen.lang);
        let class = classes!("p-small", "p-middle", state_class(&columns[first]));
        let (width, y) = (width_in_ems(name) * SMALL * pen.em, band.middle());
        if width <= pen.layout.card() - 4.0 {
            parts.extend(
                (first..=last).map(|at| pen.text(class.clone(), pen.layout.x(at), y, name)),
            );
            continue;
        }
        let area = pen.cards(first, last, band);
        // The word may reach into the columns of neighbors that only say "Up".
        let is_up = |at: usize| columns.get(at).is_some_and(|one| one.standing == UP);
        let spare = (pen.layout.column - 1.8 * pen.em).max(0.0) / 2.0;
        let left = area.left - if is_up(first.wrapping_sub(1)) { spare } else { 0.0 };
        let right = area.right() + if is_up(last + 1) { spare } else { 0.0 };
        let half = width.min(right - left) / 2.0;
        let x = area.middle().max(left + half).min(right - half);
        parts.push(pen.text(class, x, y, &pen.fit(&[name], right - left)));
        if pen.layout.x(first) < x - half - 6.0 {
            parts.push(horizontal("p-edge", pen.layout.x(first), x - half - 3.0, y));
            parts.push(horizontal("p-edge", x + half + 3.0, pen.layout.x(last), y));
        }
    }
    group("", parts)
}

const UP: Standing = Standing::Known(StoreStatus::Up);

fn state_class(column: &Column) -> &'static str {
    match column.standing {
        Standing::Known(StoreStatus::Up) => "p-ink",
        Standing::Known(StoreStatus::Offline) => "p-warn",
        Standing::Known(StoreStatus::Tombstone) | Standing::Unknown if !column.is_running => {
            "p-soft"
        }
        Standing::Known(_) | Standing::Unknown => "p-broken",
    }
}
