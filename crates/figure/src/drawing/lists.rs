//! PD's two lists above each other: the members of a Region, and the stores that PD knows. A member
//! whose store is not in the second list leaves a gap.

use sim::store::{Engine, StoreStatus};
use text::text;
use view::picture::{Listed, Listing, Opened, PdActivity, Span};
use view::state::cluster_view::Standing;

use super::item::{Area, Color, Depth, Exit, Paint, Stroke};
use super::marks::engine_color;
use super::pd::spread;
use super::pen::{Font, Pen};

/// Draws the names of the lists and their entries into the `room` of PD's bar.
pub(super) fn draw(pen: &mut Pen<'_>, opened: &Opened, room: Span) {
    let (em, bar) = (pen.em, pen.layout.pd);
    let rows = [0.26, 0.74].map(|share| bar.top + share * bar.height);
    let names = Span { left: room.left, width: (0.22 * room.width).clamp(4.0 * em, 6.2 * em) };
    draw_names(pen, opened, names, rows);

    // The voters of a lost zone would only repeat the gap of its learner.
    let is_shown = |listed: &&Listed| {
        let is_quiet =
            pen.panel.columns[listed.column].is_lost_zone && listed.engine == Engine::TiKv;
        !is_quiet && matches!(listed.listing, Listing::Right | Listing::Stale)
    };
    let shown = Vec::from_iter(opened.list.iter().filter(is_shown));

    // Each pair is as wide as its words need, as long as all pairs fit.
    let room = Span { left: names.right(), width: room.width - names.width };
    let is_roomy = bar.height > 5.0 * em && room.width > 5.5 * em * shown.len() as f64;
    let font = if is_roomy { Font::normal(Color::Ink) } else { Font::small(Color::Ink) }.bold();
    let width = |words: &str| pen.width(words, font) + 0.7 * em;
    let ids = Vec::from_iter(shown.iter().map(|listed| width(&listed.store.to_string())));
    let mut spare = room.width - ids.iter().sum::<f64>() - 0.4 * em * (1 + shown.len()) as f64;
    let (mut records, mut wanted) = (Vec::new(), Vec::new());
    for (listed, id) in shown.iter().zip(ids) {
        let [long, short] = record(listed, pen);
        let words = if width(&long) - id <= spare { long } else { short };
        let own = width(&words).max(id).max(if is_roomy { 4.0 * em } else { 0.0 });
        spare -= own - id;
        wanted.push((pen.x(listed.column), own));
        records.push(words);
    }
    let height = (0.3 * bar.height).max(1.3 * em);
    for ((listed, words), span) in
        shown.into_iter().zip(records).zip(spread(&wanted, room, 0.4 * em))
    {
        let areas = rows.map(|y| Area::around((span.middle(), y), span.width, height));
        draw_pair(pen, listed, &words, areas, font);
    }
}

fn draw_names(pen: &mut Pen<'_>, opened: &Opened, room: Span, rows: [f64; 2]) {
    let (lang, font) = (pen.lang, Font::small(Color::Soft).at_start());
    let members = text!(lang, "picture-list-members", region = opened.row.regions[0]);
    let names = [
        [members, text!(lang, "picture-list-members-short")],
        [text!(lang, "picture-list-stores"), text!(lang, "picture-list-stores-short")],
    ];
    let most = if pen.layout.pd.height > 5.0 * pen.em { 2 } else { 1 };
    for (row, ([long, short], y)) in names.into_iter().zip(rows).enumerate() {
        let lines = pen.wrapped(&long, font, room.width, most).unwrap_or(vec![short]);
        for (at, line) in lines.iter().enumerate() {
            let y = y + (at as f64 - (lines.len() - 1) as f64 / 2.0) * 1.05 * pen.em;
            pen.write(("list-name", row as u64, at as u64), line, (room.left, y), font);
        }
    }
}

/// The long and the short words of a member's entry in the list of stores.
fn record(listed: &Listed, pen: &Pen<'_>) -> [String; 2] {
    match listed.standing {
        Standing::Known(StoreStatus::Up) => [listed.store.to_string(), listed.store.to_string()],
        Standing::Known(status) => [status.name().to_owned(), "!".to_owned()],
        Standing::Unknown => [pen.lang.text("picture-no-record").to_owned(), "?".to_owned()],
    }
}

/// A member above the record of its store, and the lines that join them and lead to the store.
fn draw_pair(
    pen: &mut Pen<'_>,
    listed: &Listed,
    record: &str,
    [upper, lower]: [Area; 2],
    font: Font,
) {
    let (store, engine, x) = (listed.store.0, engine_color(listed.engine), upper.span.middle());
    let plain = (Paint::fill(engine.tint()), engine);
    let thin = Paint::line(Color::Dim, Stroke::Thin);
    let above = match listed.listing {
        Listing::Stale => (Paint::tinted(Color::Broken, Stroke::Dashed), Color::Broken),
        _ => plain,
    };
    let (below, joint) = match listed.standing {
        Standing::Known(StoreStatus::Up) => (plain, thin),
        Standing::Known(_) => ((thin, Color::Soft), thin),
        Standing::Unknown => (
            (Paint::line(Color::Broken, Stroke::Dashed), Color::Broken),
            Paint::line(Color::Broken, Stroke::Dotted),
        ),
    };
    let id = store.to_string();
    for (part, area, words, (paint, color)) in
        [("listed", upper, &*id, above), ("record", lower, record, below)]
    {
        let font = Font::normal(color).sized(font.ems).bold();
        pen.rect((part, store, 0), Depth::Mark, area, 0.4, paint).exit = Exit::StrikeOut;
        pen.write((part, store, 1), words, area.center(), font).exit = Exit::StrikeOut;
    }
    pen.line(("list-joint", store, 0), (x, upper.band.bottom()), (x, lower.band.top), joint);
    if pen.panel.columns[listed.column].is_running && listed.standing != Standing::Unknown {
        let card = (pen.x(listed.column), pen.layout.body.top);
        pen.line(("list-joint", store, 1), (x, lower.band.bottom()), card, thin);
    }

    // The health check encloses the pair in which it has found the gap.
    if pen.panel.pd == Some(PdActivity::ChangeHeld(Some(listed.store))) {
        let (both, margin) = (upper.band.through(lower.band), 0.5 * pen.em);
        let area =
            Area::around((x, both.middle()), upper.span.width + margin, both.height + margin);
        pen.rect(("check", 0, 0), Depth::Line, area, 0.6, Paint::line(Color::Warn, Stroke::Thick));
    }
}
