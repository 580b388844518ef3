//! PD's bar: its list of a Region's members or its states of the stores, and its one remark.

use sim::store::{Engine, StoreStatus};
use view::EntityRef;
use view::picture::{Column, Listed, Listing, Opened, PdActivity, Span, Target};
use view::scene::Subject;
use view::state::cluster_view::Standing;

use super::item::{Area, Color, Depth, Exit, Paint, Role, Stroke};
use super::marks::engine_color;
use super::pen::{Font, Pen, runs};
use super::{opened, words};

/// The width of the name `PD` within the bar, in ems.
const NAME_WIDTH: f64 = 2.3;

pub(super) fn draw(pen: &mut Pen<'_>) {
    let (em, layout, lang) = (pen.em, pen.layout, pen.lang);
    let is_silent = pen.panel.pd == Some(PdActivity::Silent);
    let span =
        Span { left: layout.gutter.right(), width: layout.content.width - layout.gutter.width };
    let bar = Area::new(span, layout.pd);
    let ground = match pen.is_contrast() {
        _ if is_silent => Paint::fill(Color::Dark),
        true => Paint::line(Color::Line, Stroke::Thin).over(Color::Paper),
        false => Paint::fill(Color::Sunk),
    };
    pen.rect(("pd", 0, 0), Depth::Card, bar, 0.65, ground);
    pen.control(
        Role::Button,
        Target::Entity(EntityRef::Pd),
        words::pd_in_full(pen.panel, lang),
        bar,
    );

    // The name stands in the gutter if there is one. A close view also says what PD is.
    let (font, y) = (Font::normal(Color::Ink).bold(), layout.pd.middle());
    let mut room = span;
    if layout.gutter.width == 0.0 {
        let font = if is_silent { Font::normal(Color::OnDark).bold() } else { font };
        pen.write(("pd", 0, 1), "PD", (span.left + 0.55 * em, y), font.at_start());
        room = Span { left: span.left + NAME_WIDTH * em, width: span.width - NAME_WIDTH * em };
    } else if pen.panel.opened.is_some() {
        let (left, soft) = (layout.gutter.left, Font::small(Color::Soft).at_start());
        pen.write(("pd", 0, 1), "PD", (left, y - 0.55 * em), font.at_start());
        pen.write(("pd", 0, 2), lang.text("picture-pd-is"), (left + 1.6 * em, y - 0.52 * em), soft);
        pen.write(("pd", 0, 3), lang.text("picture-pd-lists"), (left, y + 0.6 * em), soft);
    } else {
        pen.write(("pd", 0, 1), "PD", (span.left - 0.5 * em, y), font.at_end());
    }

    if is_silent {
        let font = Font::small(Color::OnDark).bold();
        pen.write(("pd-silent", 0, 0), lang.text("picture-pd-silent"), (room.middle(), y), font);
        return;
    }
    match &pen.panel.opened {
        Some(opened) => members(pen, opened, room),
        None => states(pen, room),
    }
    remark(pen);
}

/// Places boxes of these widths as near to their wanted middles as they can be without overlap.
fn spread(wanted: &[(f64, f64)], room: Span, gap: f64) -> Vec<Span> {
    let mut spans: Vec<Span> = Vec::new();
    for (middle, width) in wanted {
        let free = spans.last().map_or(room.left, |before| before.right()) + gap;
        spans.push(Span { left: (middle - width / 2.0).max(free), width: *width });
    }
    let mut limit = room.right() - gap;
    for span in spans.iter_mut().rev() {
        span.left = span.left.min(limit - span.width);
        limit = span.left - gap;
    }
    spans
}

/// An entry of the list, or the count of quiet entries in a folded zone.
enum Entry<'a> {
    Member(&'a Listed),
    Quiet(usize, usize),
}

fn members(pen: &mut Pen<'_>, opened: &Opened, room: Span) {
    // The voters of a folded zone stay listed in every release, so they are only counted.
    let mut entries = Vec::new();
    for listed in opened.list.chunk_by(|a, b| a.column == b.column) {
        let column = listed[0].column;
        let is_folded = pen.panel.columns[column].stores.len() > 1;
        let is_quiet = |it: &&Listed| is_folded && (it.engine == Engine::TiKv || listed.len() > 4);
        let count =
            listed.iter().filter(is_quiet).filter(|it| it.listing != Listing::StruckOut).count();
        if count > 0 {
            entries.push(Entry::Quiet(column, count));
        }
        entries.extend(listed.iter().filter(|it| !is_quiet(it)).map(Entry::Member));
    }

    let (em, bold) = (pen.em, Font::normal(Color::Ink).bold());
    let share = room.width / entries.len().max(1) as f64;
    let bold = if share < 3.0 * em { Font::small(Color::Ink).bold() } else { bold };
    let gap = (0.08 * share).min(0.3 * em);
    let wanted = |entry: &Entry<'_>| match entry {
        Entry::Member(listed) => {
            let words = pen.width(&listed.store.to_string(), bold);
            let card = pen.layout.cards[listed.column].width;
            let width = (4.0 * em).min(0.7 * card).max(words + 0.9 * em).min(share - gap);
            // A struck-out entry makes way for its successor.
            let is_replaced =
                listed.listing == Listing::StruckOut && opened.replaced == Some(listed.store);
            if is_replaced {
                let narrow = width.min(words + 0.9 * em);
                return (pen.x(listed.column) - f64::midpoint(width, narrow) - gap, narrow);
            }
            (pen.x(listed.column), width)
        }
        Entry::Quiet(column, _) if pen.panel.columns[*column].is_running => {
            (pen.x(*column), 1.4 * em)
        }
        Entry::Quiet(column, _) => (pen.layout.cards[*column].left, 1.4 * em),
    };
    let spans = spread(&entries.iter().map(wanted).collect::<Vec<_>>(), room, gap);
    let (y, height) = (pen.layout.pd.middle(), (0.74 * pen.layout.pd.height).max(1.4 * em));
    for (entry, span) in entries.iter().zip(spans) {
        match entry {
            Entry::Quiet(column, count) => {
                let name = ("quiet", pen.panel.columns[*column].stores[0].0, 0);
                let (words, color) = if pen.panel.columns[*column].is_running {
                    (format!("×{count}"), Color::Kv)
                } else {
                    (format!("+{count}"), Color::Soft)
                };
                pen.write(name, &words, (span.middle(), y), Font::small(color));
            }
            Entry::Member(listed) => {
                member(
                    pen,
                    opened,
                    listed,
                    Area::around((span.middle(), y), span.width, height),
                    bold,
                );
            }
        }
    }
}

fn member(pen: &mut Pen<'_>, opened: &Opened, listed: &Listed, area: Area, mut font: Font) {
    let (store, column) = (listed.store.0, &pen.panel.columns[listed.column]);
    let engine = engine_color(listed.engine);
    let is_harmless =
        !column.is_running && listed.engine == Engine::TiKv && opened.row.accepts_writes;
    let (paint, color) = match listed.listing {
        Listing::Right => (Paint::fill(engine.tint()), engine),
        Listing::Stale if is_harmless => (Paint::line(Color::Dim, Stroke::Dashed), Color::Soft),
        Listing::Stale => (Paint::tinted(Color::Broken, Stroke::Dashed), Color::Broken),
        Listing::Unlisted => (Paint::line(Color::Warn, Stroke::Dashed), Color::Warn),
        Listing::StruckOut => (Paint::line(Color::Dim, Stroke::Thin), Color::Soft),
    };
    font.color = color;
    let part = if listed.listing == Listing::StruckOut { "unlisted" } else { "listed" };
    pen.rect((part, store, 0), Depth::Mark, area, 0.4, paint).exit = Exit::StrikeOut;
    let words =
        if listed.listing == Listing::Unlisted { format!("{store}?") } else { store.to_string() };
    pen.write((part, store, 1), &words, area.center(), font).exit = Exit::StrikeOut;
    let (x, y) = area.center();
    if listed.listing == Listing::StruckOut {
        let half = pen.width(&words, font) / 2.0 + 0.25 * pen.em;
        let paint = Paint::line(Color::Soft, Stroke::Thin);
        pen.line(("struck", store, 0), (x - half, y), (x + half, y), paint).depth = Depth::Label;
    }

    // A stale entry points at the empty place, and a renewed one at the new replica.
    let pointer = if listed.listing == Listing::Stale && column.is_running {
        Paint::line(Color::Broken, Stroke::Dotted)
    } else if listed.listing == Listing::Right && opened.replaced == Some(listed.store) {
        Paint::line(Color::Whole, Stroke::Thick)
    } else {
        return;
    };
    let body = opened::Body::of(pen);
    let end = (pen.x(listed.column), body.mark_y - body.radius - 0.2 * pen.em);
    pen.line(("pointer", store, 0), (x, area.band.bottom()), end, pointer);
}

/// The state of each store that is worth a word. Neighbors in the same state share one.
fn states(pen: &mut Pen<'_>, room: Span) {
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
        if let Some((color, wordings)) = state(&columns[first]) {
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
    let needed =
        chips.iter().map(|(.., color, words)| pen.width(&words[0], font(*color)) + 0.75 * em);
    let do_all_fit = needed.sum::<f64>() <= room.width - 0.15 * em;
    let share = (room.width - 0.15 * em) / chips.len().max(1) as f64 - 0.75 * em;
    let (mut texts, mut wanted) = (Vec::new(), Vec::new());
    for (_, cards, color, wordings) in &chips {
        let fitting =
            pen.fitting(wordings, font(*color), if do_all_fit { f64::MAX } else { share });
        let shortest = || pen.clipped(&wordings[wordings.len() - 1], font(*color), share);
        let words = fitting.map_or_else(shortest, str::to_owned);
        let least = pen.width(&words, font(*color)) + 0.55 * em;
        wanted.push((
            cards.middle(),
            if do_all_fit && least > share {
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
                let (from, to) = ((center.0, area.band.bottom()), (center.0, pen.layout.body.top));
                pen.line(("state", key, 2), from, to, Paint::line(color, Stroke::Thick));
            }
        }
        pen.write(("state", key, 1), &words, center, font(color));
    }
}

/// The middle of the line in which PD's remark stands.
pub(super) fn remark_y(pen: &Pen<'_>) -> f64 {
    let lane = pen.layout.lane;
    lane.top + (0.5 * lane.height).min(1.25 * pen.em)
}

/// PD's one remark, in the lane below its bar.
fn remark(pen: &mut Pen<'_>) {
    let (em, content) = (pen.em, pen.layout.content);
    let Some(activity) = pen.panel.pd else { return };
    if pen.panel.lookup.is_some() {
        return;
    }
    let (color, wordings) = words::activity(activity, pen.lang);
    let font = Font::small(color).bold();
    let y = remark_y(pen);
    let left = pen.layout.gutter.right();

    // A remark on one replica stands beside the line that points at it.
    let about = match activity {
        PdActivity::LearnerInTheWay(store) | PdActivity::LearnerAdded(store) => {
            pen.panel.columns.iter().position(|column| column.stores.contains(&store))
        }
        _ => None,
    };
    if let Some(column) = about.filter(|it| pen.panel.opened.is_some() && *it > 0) {
        let x = pen.x(column) - 0.6 * em;
        let large = font.sized(1.0).at_end();
        // Arcs or a dark zone behind the words call for a ground of their own.
        let is_clear = pen.panel.columns.iter().filter(|it| !it.is_lost_zone).count() <= 2;
        if is_clear && pen.write_fitting(("remark", 1, 0), &wordings, (x, y), large, x - left) {
            return;
        }
    }
    let room = content.right() - left - em;
    let shortest = || pen.clipped(&wordings[wordings.len() - 1], font, room);
    let words = pen.fitting(&wordings, font, room).map_or_else(shortest, str::to_owned);
    let x = about.map_or(f64::midpoint(left, content.right()), |column| pen.x(column));
    pen.pill(("remark", 0, 0), &words, (x, y), font);
}
