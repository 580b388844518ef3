//! Draws PD's records of the stores into its bar: their states, or whose addresses it knows.
//!
//! Each entry lies above its store's card (or *column*, which may stand for several stores). A card
//! is *dimmed* if the scene is about other stores. *Wordings* are alternative texts, longest first.
//! Lengths are multiples of `em`, the text size.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use sim::store::StoreStatus;
use text::text;
use view::picture::{Column, Part, Presence, Span};
use view::scene::SceneSubject;
use view::state::cluster_view::StatusInPd;
use view::words::faults::status_name;

use super::pd::{place_without_overlap, strike_out};
use super::pd_labels;
use crate::drawing::canvas::item::{Area, Color, Depth, Paint, Stroke};
use crate::drawing::canvas::pen::{Font, Pen, equal_ranges};
use crate::drawing::cards::store_labels;
use crate::drawing::cards::stores::card_id;
use crate::drawing::replicas::replica_symbols::engine_color;

/// The space between two labels of states, and the width that each needs beyond its text, in ems.
const LABEL_GAP: f64 = 0.15;
const LABEL_PADDING: f64 = 0.75;

/// The wordings of a card's entry in PD's list of addresses. That of a single store without an
/// address says why, because PD's answer to a lookup depends on it.
fn address_wordings(pen: &Pen<'_>, column: &Column) -> Vec<String> {
    let mut wordings = pd_labels::store_ids(column, pen.lang);
    if let ([store], Some(status)) = (&column.stores[..], column.pd_status)
        && !store_labels::can_return(column)
    {
        let state = status_name(status, pen.lang);
        wordings.insert(0, text!(pen.lang, "picture-state-of", stores = store, state));
    }
    wordings
}

/// Draws an entry for each card. If PD has no address for its stores, the entry says why, or else
/// it is struck out.
pub(crate) fn draw_addresses(pen: &mut Pen<'_>, available: Span) {
    let em = pen.em;
    let slot_width = available.width / pen.panel.columns.len() as f64;
    let font =
        if slot_width < 3.4 * em { Font::small(Color::Ink) } else { Font::normal(Color::Ink) };

    // Each entry would like to be above its card, and is at most as wide as an equal slot.
    let mut preferred = Vec::new();
    for (_, column, card) in pen.cards() {
        let wordings = address_wordings(pen, column);
        let fitting = pen.first_fitting(&wordings, font.bold(), slot_width - 0.6 * em);
        let min_width = pen.text_width(fitting.unwrap_or(&wordings[0]), font.bold()) + 0.9 * em;
        let width = (0.7 * card.width).min(4.0 * em).max(min_width).min(slot_width - 0.2 * em);
        preferred.push((card.middle(), width));
    }

    let y = pen.layout.pd.middle();
    let height = (0.74 * pen.layout.pd.height).max(1.4 * em);
    for ((index, column, _), span) in
        pen.cards().zip(place_without_overlap(&preferred, available, 0.15 * em))
    {
        if column.presence == Presence::Absent {
            continue;
        }
        // PD has the address of every store that it knows and has not made a Tombstone.
        let has_address = store_labels::can_return(column);
        let (paint, color) = if has_address {
            let color = column.engine.map_or(Color::Kv, engine_color);
            (Paint::fill(color.tint()), color)
        } else if column.pd_status == Some(StatusInPd::Unknown) && column.stores.len() == 1 {
            (Paint::outline(Color::Broken, Stroke::Dashed), Color::Broken)
        } else {
            (Paint::outline(Color::Dim, Stroke::Thin), Color::Soft)
        };

        let card_id = card_id(column);
        let area = Area::centered_at((span.middle(), y), span.width, height);
        let font = Font::normal(color).sized(font.ems).bold();
        let text = pen.fitting_or_ellipsized(&address_wordings(pen, column), font, span.width);
        let shows_only_ids = pd_labels::store_ids(column, pen.lang).contains(&text);
        pen.draw_part(Part::Record(index), |pen| {
            pen.draw_rect(("listed", card_id, 0), Depth::Mark, area, 0.4, paint);
            pen.draw_text(("listed", card_id, 1), &text, area.center(), font);
            if !has_address && shows_only_ids {
                strike_out(pen, card_id, area.center(), pen.text_width(&text, font));
            }
        });
    }
}

/// The label of a state that one card, or several adjacent ones, have in PD.
struct StateLabel {
    first_column: usize,
    last_column: usize,
    /// The span of all cards that the label is about.
    cards: Span,
    font: Font,
    wordings: Vec<String>,
}

impl StateLabel {
    /// The wording at `level`, from 0 for the longest, or the shortest if there are fewer.
    fn wording(&self, level: usize) -> &str {
        &self.wordings[level.min(self.wordings.len() - 1)]
    }
}

/// Draws the stores' states that are worth mentioning, or "All stores are Up".
pub(crate) fn draw_states(pen: &mut Pen<'_>, available: Span) {
    let mut labels = state_labels(pen);
    // In a crowded bar, the good news about the other stores gives way.
    if fitting_level(pen, &labels, available).is_none() {
        labels.retain(|label| {
            let column = &pen.panel.columns[label.first_column];
            !is_healthy(column) || is_highlighted(pen, column)
        });
    }
    // Then the stores whose cards already say that they are removed.
    let is_of_removed_store = |label: &StateLabel| {
        let column = &pen.panel.columns[label.first_column];
        column.presence == Presence::Destroyed && !is_highlighted(pen, column)
    };
    while fitting_level(pen, &labels, available).is_none()
        && let Some(index) = labels.iter().position(is_of_removed_store)
    {
        labels.remove(index);
    }
    // A card without a status has stores in different states, so not all of them are Up.
    let mut present = pen.panel.columns.iter().filter(|column| column.presence != Presence::Absent);
    if labels.is_empty() && present.all(|column| column.pd_status.is_some()) {
        let center = (available.middle(), pen.layout.pd.middle());
        let text = pen.lang.text("picture-all-up");
        pen.draw_text(("all-up", 0, 0), text, center, Font::small(Color::Soft));
    }

    let (texts, spans) = lay_out_labels(pen, &labels, available);
    for ((label, text), span) in labels.iter().zip(texts).zip(spans) {
        let weight = pen.shared_weight((label.first_column..=label.last_column).map(Part::Record));
        pen.with_weight(weight, |pen| draw_state_label(pen, label, &text, span));
    }
}

/// Whether the scene is about the states of stores, and this column's in particular.
pub(crate) fn is_highlighted(pen: &Pen<'_>, column: &Column) -> bool {
    pen.picture.scene.subject == SceneSubject::States && !column.is_dimmed
}

fn is_healthy(column: &Column) -> bool {
    column.pd_status == Some(StatusInPd::Known(StoreStatus::Up))
        && !column.is_report_overdue
        && column.pd_belief.is_none()
}

/// A label for each run of adjacent cards in the same state. Healthy stores get none, unless the
/// scene is about the stores' states.
fn state_labels(pen: &Pen<'_>) -> Vec<StateLabel> {
    let columns = &pen.panel.columns;
    let is_about_states = pen.picture.scene.subject == SceneSubject::States;
    let state = |column: &Column| {
        if is_healthy(column) && !is_about_states {
            return None;
        }
        let is_about_records = is_about_states || pen.panel.lookup.is_some();
        pd_labels::store_status(column, is_about_records, pen.lang)
    };

    let has_plain_state = |column: &Column| !column.is_report_overdue && column.pd_belief.is_none();
    let shows_plain_state =
        columns.iter().any(|column| has_plain_state(column) && state(column).is_some());

    let mut labels = Vec::new();
    let appearance = |column: &Column| (state(column), is_highlighted(pen, column));
    for (first, last) in equal_ranges(columns, appearance) {
        let column = &columns[first];
        let Some((color, mut wordings)) = state(column) else { continue };

        // A label has to name its stores, or a reader would take "Down" in PD's bar for the state
        // of PD itself. The line of a highlighted label does that only among other cards.
        let spans_all_cards = first == 0 && last + 1 == columns.len();
        if has_plain_state(column) && (spans_all_cards || !is_highlighted(pen, column)) {
            let named = pd_labels::status_with_store_names(
                &columns[first..=last],
                &wordings[0],
                pen.naming(),
            );
            // The bare state is the last resort.
            wordings = [named, wordings].concat();
        }
        if let Some(sentence) = pd_labels::outdated_status(&columns[first..=last], pen.naming()) {
            wordings.insert(0, sentence);
        }
        // A belief would seem to contradict a state beside it, unless it names its own stores. Only
        // its shortest wording can follow a name, as in "store 2: Up?".
        if column.pd_belief.is_some()
            && shows_plain_state
            && let Some(shortest) = wordings.pop()
        {
            wordings =
                pd_labels::status_with_store_names(&columns[first..=last], &shortest, pen.naming());
        }
        let cards = pen.layout.cards[first].through(pen.layout.cards[last]);
        let font = if is_about_states { Font::normal(color) } else { Font::small(color) };
        labels.push(StateLabel {
            first_column: first,
            last_column: last,
            cards,
            font: font.bold(),
            wordings,
        });
    }
    labels
}

/// The level of the longest wordings with which all labels fit side by side.
fn fitting_level(pen: &Pen<'_>, labels: &[StateLabel], available: Span) -> Option<usize> {
    let padding = LABEL_PADDING * pen.em;
    let total_width = |level: usize| -> f64 {
        labels.iter().map(|label| pen.text_width(label.wording(level), label.font) + padding).sum()
    };
    // A label has at most four wordings, from one with full store names to the bare state.
    (0..4).find(|level| total_width(*level) <= available.width - LABEL_GAP * pen.em)
}

/// Returns the text and the span of each label. All labels use the same level of wording: the
/// longest with which they fit side by side. If none does, each is cut down to an equal share.
fn lay_out_labels(
    pen: &Pen<'_>,
    labels: &[StateLabel],
    available: Span,
) -> (Vec<String>, Vec<Span>) {
    let em = pen.em;
    let gap = LABEL_GAP * em;
    let padding = LABEL_PADDING * em;
    let level = fitting_level(pen, labels, available);
    let equal_share = (available.width - gap) / labels.len().max(1) as f64 - padding;

    let mut texts = Vec::new();
    let mut preferred = Vec::new();
    let mut tight = Vec::new();
    for label in labels {
        let text = match level {
            Some(level) => label.wording(level).to_owned(),
            // No level fits, so cut the shortest wording.
            None => {
                let shortest = label.wording(usize::MAX);
                pen.ellipsized(shortest, label.font, equal_share)
            }
        };
        // Widen the label toward the width of its cards, but only to about its equal share. A text
        // that is already wider than that share keeps its own width.
        let text_width = pen.text_width(&text, label.font) + 0.55 * em;
        let exceeds_share = level.is_some() && text_width > equal_share;
        let width = if exceeds_share {
            text_width
        } else {
            text_width.max(label.cards.width.min(equal_share + 0.5 * em) - 0.4 * em)
        };
        preferred.push((label.cards.middle(), width));
        tight.push((label.cards.middle(), text_width));
        texts.push(text);
    }

    // Beside a label that exceeds its share, the others may have no room to widen.
    if preferred.iter().map(|(_, width)| width + gap).sum::<f64>() > available.width {
        preferred = tight;
    }
    (texts, place_without_overlap(&preferred, available, gap))
}

/// Draws a store's state, such as "Offline", into `span` of PD's bar. A highlighted state has a
/// frame, and a line to its cards.
fn draw_state_label(pen: &mut Pen<'_>, label: &StateLabel, text: &str, span: Span) {
    const SHARE_OF_BAR_HEIGHT: f64 = 0.72;
    const MIN_HEIGHT_EMS: f64 = 1.4;
    const CORNER_RADIUS_EMS: f64 = 0.4;

    let layout = pen.layout;
    let column = &pen.panel.columns[label.first_column];
    let [box_name, text_name, line_name] = [0, 1, 2].map(|part| ("state", card_id(column), part));
    let color = label.font.color;
    let center = (span.middle(), layout.pd.middle());
    let height = (SHARE_OF_BAR_HEIGHT * layout.pd.height).max(MIN_HEIGHT_EMS * pen.em);
    let area = Area::centered_at(center, span.width, height);
    let has_several_cards = label.cards.width > layout.cards[label.first_column].width;

    if is_highlighted(pen, column) {
        let frame = Paint::tinted(color, Stroke::Thick);
        pen.draw_rect(box_name, Depth::Mark, area, CORNER_RADIUS_EMS, frame);
        // An address lookup's arrows take the space between PD and the cards.
        if pen.panel.lookup.is_none() {
            let from = (span.middle(), area.band.bottom());
            let to = (label.cards.middle(), layout.body.top);
            pen.draw_line(line_name, from, to, Paint::outline(color, Stroke::Thick));
        }
    } else if has_several_cards {
        // A background shows which of the cards the label is about.
        pen.draw_rect(box_name, Depth::Mark, area, CORNER_RADIUS_EMS, Paint::fill(color.tint()));
    }
    pen.draw_text(text_name, text, center, label.font);
}
