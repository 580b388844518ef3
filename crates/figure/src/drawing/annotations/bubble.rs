//! Draws a panel's *bubble*, in which a store or PD says what it has decided. It stands in the
//! *lane* between PD's bar and the cards, with a *tail* that points at the speaker. Where a fix
//! has changed both programs, the store's bubble stands in the footer, below its card.
//!
//! *Wordings* are alternative texts, longest first. Lengths are multiples of `em`, the text size.

use sim::decision::{Choice, Decision, DecisionSubject};
use sim::fault::Node;
use sim::release::{BehaviorValue, StoreDeleteCheck};
use text::text;
use view::Lang;
use view::picture::{Band, Panel, Span};
use view::scene::Grade;

use crate::drawing::canvas::item::{Area, Color, Depth, Glyph, Paint, Shape, Stroke};
use crate::drawing::canvas::pen::{Font, Pen};

/// The space on both sides of the text together, in ems.
const PADDING: f64 = 1.0;

/// The length of the tail, and half its width, in ems.
const TAIL: f64 = 0.5;

pub(crate) fn draw(pen: &mut Pen<'_>) {
    let Some(decision) = &pen.panel.bubble else { return };
    let (text, font) = fitting_text(pen, decision);
    let room = Area::new(pen.layout.content, band(pen, decision));
    draw_in(pen, "bubble", decision, &text, font, room);
}

/// Draws the store's bubble into a part of the footer. Returns its area, if a wording fits.
pub(crate) fn draw_second(pen: &mut Pen<'_>, decision: &Decision, room: Area) -> Option<Area> {
    let lang = pen.lang;
    let is_removed = decision.choice == Choice::RemovedFailedLearner;
    let [_, short] = keys(decision);
    let shortest = if is_removed { "bubble-removed-it" } else { "bubble-kept-it" };
    let wordings = [short, shortest]
        .map(|key| text!(lang, "bubble-by", speaker = "TiKV", words = lang.text(key)));

    let font = Font::small(color(pen)).bold();
    let text = pen.first_fitting(&wordings, font, room.span.width - PADDING * pen.em)?;
    Some(draw_in(pen, "second-bubble", decision, text, font, room))
}

/// Draws a bubble that is centered on its speaker, as far as `room` allows. Returns its area.
fn draw_in(
    pen: &mut Pen<'_>,
    part: &'static str,
    decision: &Decision,
    text: &str,
    font: Font,
    room: Area,
) -> Area {
    let Pen { em, layout, panel, .. } = *pen;
    let speaker_x = match speaker_column(panel, decision) {
        Some(column) => pen.column_x(column),
        // Below PD's key ranges, a tail would seem to point at some of the rows.
        None if panel.key_ranges.is_some() => layout.gutter.middle(),
        None => f64::midpoint(layout.gutter.right(), room.span.right()),
    };
    let width = pen.text_width(text, font) + PADDING * em;
    let left = (speaker_x - width / 2.0).min(room.span.right() - width).max(room.span.left);
    let area = Area::new(Span { left, width }, room.band);

    // The tail is the half of a diamond that the bubble does not cover. A second diamond, without
    // an outline, opens the bubble's outline there.
    let rounding = 0.45;
    let margin = (rounding + TAIL) * em;
    let tail_x = speaker_x.min(area.span.right() - margin).max(left + margin);
    let is_below_speaker = decision.actor == Node::Pd || area.band.top > layout.body.top;
    let tail_y = if is_below_speaker { area.band.top } else { area.band.bottom() };
    let diamond = |ems: f64| Shape::Glyph(Glyph::Diamond, (tail_x, tail_y), ems * em);
    let paint = Paint::outline(font.color, Stroke::Thin).with_fill(Color::Paper);
    let has_tail = can_point_at_speaker(panel, decision);
    if has_tail {
        pen.add_shape((part, 0, 0), Depth::Label, diamond(TAIL), paint);
    }
    pen.draw_rect((part, 1, 0), Depth::Label, area, rounding, paint);
    if has_tail {
        pen.add_shape((part, 2, 0), Depth::Label, diamond(0.85 * TAIL), Paint::fill(Color::Paper));
    }
    pen.draw_text((part, 3, 0), text, area.center(), font);
    area
}

/// The part of the lane that the bubble takes, without its tail.
pub(crate) fn band(pen: &Pen<'_>, decision: &Decision) -> Band {
    let lane = pen.layout.pd_gap;
    let height = (lane.height - 0.2 * pen.em).min(1.55 * pen.em);
    // In a low lane, the tail reaches into the speaker's box.
    let to_speaker = (lane.height - height - 0.1 * pen.em).min(0.8 * TAIL * pen.em);
    let top = match decision.actor {
        Node::Pd => lane.top + to_speaker,
        Node::Store(_) => lane.bottom() - to_speaker - height,
    };
    Band { top, height }
}

/// Among key ranges, a tail would point at the first lane, whichever store speaks.
fn can_point_at_speaker(panel: &Panel, decision: &Decision) -> bool {
    panel.key_ranges.is_none() || decision.actor == Node::Pd
}

fn speaker_column(panel: &Panel, decision: &Decision) -> Option<usize> {
    let Node::Store(store) = decision.actor else { return None };
    panel.columns.iter().position(|column| column.stores.contains(&store))
}

fn color(pen: &Pen<'_>) -> Color {
    let is_bug = pen.panel.bubble.is_some_and(|decision| is_mistake(decision.choice));
    match pen.panel.measurement.map(|value| value.grade) {
        Some(Grade::Good) if is_bug => Color::Ink,
        Some(Grade::Neutral) | None => Color::Ink,
        Some(grade) => grade.into(),
    }
}

/// The longest wording, in the largest font, with which the bubbles of all panels fit. They then
/// differ only where the decisions do.
fn fitting_text(pen: &Pen<'_>, decision: &Decision) -> (String, Font) {
    let color = color(pen);
    let (normal, small) = (Font::normal(color).bold(), Font::small(color).bold());
    let max_width = pen.layout.content.width - PADDING * pen.em;
    let wordings = |decision: &Decision| {
        wordings(decision, !can_point_at_speaker(pen.panel, decision), pen.lang)
    };
    let [long, short] = wordings(decision);
    for font in [normal, small] {
        let mut bubbles = pen.picture.panels.iter().filter_map(|panel| panel.bubble.as_ref());
        if bubbles.all(|other| pen.text_width(&wordings(other)[0], font) <= max_width) {
            return (long, font);
        }
    }
    (pen.ellipsized(&short, small, max_width), small)
}

/// Whether a choice is the bug of an incident. It stays one after its harm has been repaired.
fn is_mistake(choice: Choice) -> bool {
    matches!(
        choice,
        Choice::KeptFailedLearner
            | Choice::OmittedOrphan
            | Choice::BlacklistedUnknownStore
            | Choice::RetriedTombstone
            | Choice::WaitedPastTimeout
            | Choice::SkippedTiflash
            | Choice::CanceledSnapshot(_)
            | Choice::WithheldReport
            | Choice::WaitedForLearner(_)
            | Choice::AcceptedDeletion
            | Choice::MovedReplicaFirst
            | Choice::TookStoreForEmpty
            | Choice::TrustedStorage
    )
}

/// The bubble for screen readers, which cannot follow its tail.
pub(crate) fn describe(decision: &Decision, lang: Lang) -> String {
    let names_store = true;
    let [words, _] = wordings(decision, names_store, lang);
    words
}

/// The long and the short wording. PD's bubble names its speaker, because its tail ends below one
/// of the stores that PD's bar lists. A store's bubble does so if it `names_store`.
fn wordings(decision: &Decision, names_store: bool, lang: Lang) -> [String; 2] {
    let store = match (decision.choice, decision.subject) {
        (
            Choice::WaitedForLearner(store)
            | Choice::CanceledSnapshot(store)
            | Choice::KeptSnapshot(store),
            _,
        )
        | (_, DecisionSubject::Store(store)) => store.to_string(),
        (_, DecisionSubject::Region(_)) => String::new(),
    };
    keys(decision).map(|key| {
        let words = lang.format(key, &[("store", &store)]);
        match decision.actor {
            Node::Pd => text!(lang, "bubble-by", speaker = "PD", words),
            Node::Store(actor) if names_store => {
                text!(lang, "bubble-by", speaker = format!("TiKV {actor}"), words)
            }
            Node::Store(_) => words,
        }
    })
}

fn keys(decision: &Decision) -> [&'static str; 2] {
    let counted = || StoreDeleteCheck::ALL[decision.value];
    match decision.choice {
        Choice::KeptFailedLearner => ["bubble-kept-learner", "bubble-kept-learner-short"],
        Choice::RemovedFailedLearner => ["bubble-removed-learner", "bubble-removed-learner-short"],
        Choice::OmittedOrphan => ["bubble-omitted-orphan", "bubble-omitted-orphan-short"],
        Choice::NamedOrphan => ["bubble-named-orphan", "bubble-named-orphan-short"],
        Choice::RetriedUnknownStore => ["bubble-retried", "bubble-retried-short"],
        Choice::BlacklistedUnknownStore => ["bubble-blacklisted", "bubble-blacklisted-short"],
        Choice::CheckedUnknownStore => ["bubble-checked", "bubble-checked-short"],
        Choice::DroppedUnknownStore => ["bubble-dropped", "bubble-dropped-short"],
        Choice::RetriedTombstone => ["bubble-tombstone-retried", "bubble-tombstone-retried-short"],
        Choice::BlacklistedTombstone => ["bubble-tombstone-ended", "bubble-tombstone-ended-short"],
        Choice::WaitedPastTimeout => ["bubble-past-timeout", "bubble-past-timeout-short"],
        Choice::GaveUpAtTimeout => ["bubble-at-timeout", "bubble-at-timeout-short"],
        Choice::SkippedTiflash => ["bubble-skipped-tiflash", "bubble-skipped-tiflash-short"],
        Choice::AskedTiflash => ["bubble-asked-tiflash", "bubble-asked-tiflash-short"],
        Choice::ClearedTiflash => ["bubble-cleared-tiflash", "bubble-cleared-tiflash-short"],
        Choice::CanceledSnapshot(_) => ["bubble-canceled", "bubble-canceled-short"],
        Choice::KeptSnapshot(_) => ["bubble-kept-snapshot", "bubble-kept-snapshot-short"],
        Choice::WithheldReport => ["bubble-no-report", "bubble-no-report-short"],
        Choice::Reported => ["bubble-report", "bubble-report-short"],
        Choice::WaitedForLearner(_) => ["bubble-awaited-learner", "bubble-awaited-learner-short"],
        Choice::CommittedWithoutLearner => ["bubble-awaited-voters", "bubble-awaited-voters-short"],
        Choice::AcceptedDeletion if counted() == StoreDeleteCheck::AllStores => {
            ["bubble-accepted", "bubble-accepted-short"]
        }
        Choice::AcceptedDeletion => ["bubble-uncounted", "bubble-uncounted-short"],
        Choice::RefusedDeletion if counted() == StoreDeleteCheck::TikvStores => {
            ["bubble-refused", "bubble-refused-short"]
        }
        Choice::RefusedDeletion => ["bubble-refused-by-all", "bubble-refused-by-all-short"],
        Choice::MovedReplicaFirst => ["bubble-move-first", "bubble-move-first-short"],
        Choice::AddedLearnerFirst => ["bubble-learner-first", "bubble-learner-first-short"],
        Choice::TookStoreForEmpty => ["bubble-empty", "bubble-empty-short"],
        Choice::AwaitedAllRegions => ["bubble-awaited-regions", "bubble-awaited-regions-short"],
        Choice::TrustedStorage => ["bubble-trusted-storage", "bubble-trusted-storage-short"],
        Choice::TrustedLeader => ["bubble-trusted-leader", "bubble-trusted-leader-short"],
    }
}
