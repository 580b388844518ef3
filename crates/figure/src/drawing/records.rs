//! PD's records of the stores, in its bar: their states, or the stores whose addresses it knows.

use sim::store::StoreStatus;
use view::picture::{Column, Span};
use view::scene::Subject;
use view::state::cluster_view::Standing;

use super::item::{Area, Color, Depth, Paint, Stroke};
use super::marks::engine_color;
use super::pd::{spread, strike_out};
use super::pen::{Font, Pen, runs};
use super::words;

/// An entry for each card. It is struck out if PD answers a lookup without an address.
pub(super) fn addresses(pen: &mut Pen<'_>, room: Span) {
    let (em, share) = (pen.em, room.width / pen.panel.columns.len() as f64);
    let font = if share < 3.4 * em { Font::small(Color::Ink) } else { Font::normal(Color::Ink) };
    let wanted = pen.cards().map(|(_, column, card)| {
        let least = pen.width(&column.number(), font.bold()) + 0.9 * em;
        (card.middle(), (0.7 * card.width).min(4.0 * em).max(least).min(share - 0.2 * em))
    });
    let spans = spread(&Vec::from_iter(wanted), room, 0.15 * em);
    let (y, height) = (pen.layout.pd.middle(), (0.74 * pen.layout.pd.height).max(1.4 * em));
    for ((_, column, _), span) in pen.cards().zip(spans) {
        let (key, area) =
            (column.stores[0].0, Area::around((span.middle(), y), span.width, height));
        let (paint, color) = match column.engine.map_or(Color::Kv, engine_color) {
            _ if !words::can_return(column) => (Paint::line(Color::Dim, Stroke::Thin), Color::Soft),
            engine => (Paint::fill(engine.tint()), engine),
        };
        let font = Font::normal(color).sized(font.ems).bold();
        let words = pen.clipped(&column.number(), font, span.width);
        pen.rect(("listed", key, 0), Depth::Mark, area, 0.4, paint);
        pen.write(("listed", key, 1), &words, area.center(), font);
        if !words::can_return(column) {
            strike_out(pen, key, area.center(), pen.width(&words, font));
        }
    }
}

/// The state of each store that is worth a word. Neighbors in the same state share one.
pub(super) fn states(pen: &mut Pen<'_>, room: Span) {
    let (em, lang, columns) = (pen.em, pen.lang, &pen.panel.columns);
    let is_subject = pen.picture.scene.subject == Subject::States;
    let state = |column: &Column| {
        let is_plain = column.standing == Some(Standing::Known(StoreStatus::Up))
            && column.is_running
            && !column.owes_report
            && !column.is_unheard;
        if is_plain && (!is_subject || column.is_dimmed) {
            return None;
        }
        words::record(column, is_subject || pen.panel.lookup.is_some(), lang)
    };
    let mut chips = Vec::new();
    for (first, last) in runs(columns, state) {
        if let Some((color, mut wordings)) = state(&columns[first]) {
            // Without a line to its card, a bare state would be taken for that of PD itself.
            let has_line = is_subject && !columns[first].is_dimmed;
            if !has_line && !columns[first].owes_report {
                let named = words::record_of(&columns[first..=last], &wordings[0], lang);
                let is_kept = !pen.is_contrast() || words::can_return(&columns[first]);
                wordings = if is_kept { [named, wordings].concat() } else { named };
            }
            chips.push((
                first,
                pen.layout.cards[first].through(pen.layout.cards[last]),
                color,
                wordings,
            ));
        }
    }

    if chips.is_empty() && columns.iter().all(|column| column.standing.is_some()) {
        let at = (room.middle(), pen.layout.pd.middle());
        pen.write(("all-up", 0, 0), lang.text("picture-all-up"), at, Font::small(Color::Soft));
    }

    // A word may be wider than its cards, as long as all words fit into the bar.
    let font =
        |color| if is_subject { Font::normal(color).bold() } else { Font::small(color).bold() };
    let at_level = |words: &[String], level: usize| words[level.min(words.len() - 1)].clone();
    let level = (0..3).find(|level| {
        let width =
            |color, words: &[String]| pen.width(&at_level(words, *level), font(color)) + 0.75 * em;
        let needed = chips.iter().map(|(.., color, words)| width(*color, words));
        needed.sum::<f64>() <= room.width - 0.15 * em
    });
    let share = (room.width - 0.15 * em) / chips.len().max(1) as f64 - 0.75 * em;
    let (mut texts, mut wanted) = (Vec::new(), Vec::new());
    for (_, cards, color, wordings) in &chips {
        let words = match level {
            Some(level) => at_level(wordings, level),
            None => pen.clipped(&wordings[wordings.len() - 1], font(*color), share),
        };
        let least = pen.width(&words, font(*color)) + 0.55 * em;
        wanted.push((
            cards.middle(),
            if level.is_some() && least > share {
                least
            } else {
                least.max(cards.width.min(share + 0.5 * em) - 0.4 * em)
            },
        ));
        texts.push(words);
    }
    let (y, height) = (pen.layout.pd.middle(), (0.72 * pen.layout.pd.height).max(1.4 * em));
    let spans = spread(&wanted, room, 0.15 * em);
    for (((first, cards, color, _), words), span) in chips.into_iter().zip(texts).zip(spans) {
        let (key, center) = (columns[first].stores[0].0, (span.middle(), y));
        let area = Area::around(center, span.width, height);
        if cards.width > pen.layout.cards[first].width && (!is_subject || columns[first].is_dimmed)
        {
            // The ground shows which stores the word is about.
            pen.rect(("state", key, 0), Depth::Mark, area, 0.4, Paint::fill(color.tint()));
        }
        if is_subject && !columns[first].is_dimmed {
            pen.rect(
                ("state", key, 0),
                Depth::Mark,
                area,
                0.4,
                Paint::tinted(color, Stroke::Thick),
            );
            if pen.panel.lookup.is_none() {
                let from = (center.0, area.band.bottom());
                let to = (cards.middle(), pen.layout.body.top);
                pen.line(("state", key, 2), from, to, Paint::line(color, Stroke::Thick));
            }
        }
        pen.write(("state", key, 1), &words, center, font(color));
    }
}
