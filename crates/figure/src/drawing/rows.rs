//! The whole cluster: each Region is a line that joins its members, under the status of its table.

use sim::sorted::Order;
use text::text;
use view::EntityRef;
use view::picture::{Band, Block, Condition, Layout, Mark, Member, Panel, Row, Span, Target};
use view::scene::{Grade, Layer};
use view::state::links::LinkFault;

use super::item::{Area, Color, Depth, Glyph, Paint, Role, Stroke};
use super::marks::{self, DIMMED};
use super::pen::{Font, Pen};
use super::words;

/// The height of the highest row, and the least gap between two tables, in ems.
const HIGHEST_ROW: f64 = 3.6;
const GAP: f64 = 0.25;

/// The place of each block, and of each of its rows. Tables first get room for their status, then
/// the rows grow.
pub(super) fn bands(panel: &Panel, em: f64) -> Vec<(Band, Vec<Band>)> {
    let (blocks, body) = (&panel.blocks, panel.layout.body);
    let room = body.height / em;
    let height = |block: &Block, row: f64, lines: f64| {
        let status = match block.caption {
            Some(_) => f64::min(lines, 2.0),
            None if block.tables.is_empty() => 1.0,
            None => lines,
        };
        (block.rows.len() as f64 * row).max(status * Layout::LINE)
    };
    let total = |row, lines| blocks.iter().map(|it| height(it, row, lines) + GAP).sum::<f64>();
    let lines = [3.0, 2.0].into_iter().find(|lines| total(1.3, *lines) <= room).unwrap_or(1.0);
    let mut row = HIGHEST_ROW;
    // Higher rows get wider gaps, too.
    while row > 1.0 && total(row, lines) + blocks.len() as f64 * 0.4 * (row - 1.3).max(0.0) > room {
        row -= 0.05;
    }
    let gap = (GAP + (room - total(row, lines)) / blocks.len().max(1) as f64) * em;
    let mut top = body.top + gap / 2.0;
    let mut placed = Vec::new();
    for block in blocks {
        let band = Band { top, height: height(block, row, lines) * em };
        let first = band.middle() - block.rows.len() as f64 * row * em / 2.0;
        let of_row = |at: usize| Band { top: first + at as f64 * row * em, height: row * em };
        placed.push((band, (0..block.rows.len()).map(of_row).collect()));
        top = band.bottom() + gap;
    }
    placed
}

pub(super) fn draw(pen: &mut Pen<'_>) {
    let panel = pen.panel;
    let mut all_rows = pen.picture.panels.iter().flat_map(Panel::rows);
    let has_loud_row = all_rows.any(|row| !row.is_quiet);
    let id_font = Font::small(Color::Soft).bold();
    let ids = panel.rows().map(|row| pen.width(&words::row_number(row), id_font));
    let id_width = ids.fold(0.0, f64::max) + 0.5 * pen.em;
    // A narrow gutter keeps its room for the names of the tables.
    let has_room = pen.layout.gutter.width - id_width >= 4.15 * pen.em;
    let id_width = if has_room && !pen.picture.is_of_files { id_width } else { 0.0 };
    let mut labeled = Vec::new();
    for (at, (block, (band, rows))) in panel.blocks.iter().zip(bands(panel, pen.em)).enumerate() {
        table(pen, at, block, band, id_width);
        for (row, band) in block.rows.iter().zip(rows).filter(|(row, _)| !row.regions.is_empty()) {
            let is_quiet = has_loud_row && row.is_quiet;
            name(pen, row, band, id_width);
            line(pen, row, band, is_quiet);
            members(pen, row, band, is_quiet, &mut labeled);
        }
    }
}

/// A table's name, and as many lines of its status as fit: the worst first.
fn table(pen: &mut Pen<'_>, at: usize, block: &Block, band: Band, id_width: f64) {
    let (em, lang, gutter) = (pen.em, pen.lang, pen.layout.gutter);
    let span = Span { left: gutter.left, width: gutter.width - id_width - 0.25 * em };
    // A loss that all sides share is for the narrator to say, once.
    let lost_on = |panel: &Panel| panel.blocks[at].lost_writes;
    let shows_losses =
        !pen.is_contrast() || pen.picture.panels.iter().any(|it| lost_on(it) != block.lost_writes);
    let mut status = words::status(block, shows_losses, lang);
    let summary: Vec<String> = status.iter().map(|line| line.wordings[0].clone()).collect();
    if status.iter().all(|line| line.grade == Grade::Good) {
        status.truncate(if pen.picture.scene.tables().is_empty() { 1 } else { 2 });
    }
    status.order_by_key(|line| std::cmp::Reverse(line.grade));
    let worst = status.first().map_or(Grade::Good, |line| line.grade);
    status.truncate(((band.height + 0.3 * em) / (Layout::LINE * em)).max(1.0) as usize - 1);

    // Without a line of status, the name itself carries the worst one.
    let mut name = words::tables(block, lang);
    let font = match block.tables.len() {
        0 if block.caption.is_none() => Font::small(Color::Soft),
        _ if status.is_empty() && worst != Grade::Good => {
            name = format!("{} {name}", words::grade_sign(worst));
            Font::small(worst.into()).bold()
        }
        _ if pen.width(&name, Font::normal(Color::Ink).bold()) > span.width => {
            Font::small(Color::Ink).bold()
        }
        _ => Font::normal(Color::Ink).bold(),
    };
    let key = block.tables.first().map_or(u64::MAX - at as u64, |(table, _)| table.0);
    let top = band.middle() - status.len() as f64 * Layout::LINE * em / 2.0;
    pen.write(
        ("table", key, 0),
        &pen.clipped(&name, font, span.width),
        (span.left, top),
        font.at_start(),
    );
    for (at, line) in status.iter().enumerate() {
        let (y, font) =
            (top + (at + 1) as f64 * Layout::LINE * em, Font::small(line.grade.into()).bold());
        let shortest = pen.clipped(&line.wordings[line.wordings.len() - 1], font, span.width);
        let words = pen.fitting(&line.wordings, font, span.width).unwrap_or(&shortest);
        pen.write(("status", key, at as u64), words, (span.left, y), font.at_start());
    }
    if let [(table, name)] = &block.tables[..] {
        let label = format!("{name}: {}", lang.list(&summary));
        pen.control(
            Role::Button,
            Target::Entity(EntityRef::Table(*table)),
            label,
            Area::new(span, band),
        );
    }
}

/// A Region's ID, or the count of a group. A click on it opens the close view.
fn name(pen: &mut Pen<'_>, row: &Row, band: Band, width: f64) {
    if width == 0.0 {
        return;
    }
    let (region, right) = (row.regions[0], pen.layout.gutter.right());
    let color = if row.condition == Condition::Broken { Color::Broken } else { Color::Soft };
    let at = (right - 0.4 * pen.em, band.middle());
    pen.write(
        ("row", region.0, 0),
        &words::row_number(row),
        at,
        Font::small(color).bold().at_end(),
    );
    let area = Area::new(Span { left: right - width, width }, band);
    let label = words::row_in_full(row, pen.lang);
    pen.control(Role::Button, Target::Entity(EntityRef::Region(region)), label, area);
}

/// The line between neighboring members. It ends at a partition.
fn line(pen: &mut Pen<'_>, row: &Row, band: Band, is_quiet: bool) {
    let (y, columns) = (band.middle(), &pen.panel.columns);
    for pair in row.members.windows(2).filter(|pair| pair[0].column != pair[1].column) {
        let (left, right) = (&pair[0], &pair[1]);
        let is_cut =
            |it: &Member| it.link == Some(LinkFault::Cut) && columns[it.column].partition == 0;
        if columns[left.column].is_cut_from(&columns[right.column]) {
            continue;
        }
        let is_dead = |it: &Member| it.is_harmful && columns[it.column].is_running;
        let paint = if !row.accepts_writes || is_dead(left) || is_dead(right) || is_cut(right) {
            Paint::line(Color::Broken, Stroke::Dotted)
        } else {
            Paint::line(Color::Dim, Stroke::Thin)
        };
        let name = ("row-line", row.regions[0].0, right.store.0);
        let item = pen.line(name, (pen.x(left.column), y), (pen.x(right.column), y), paint);
        item.opacity = if is_quiet {
            0.25
        } else if row.condition == Condition::Broken {
            1.0
        } else {
            0.45
        };
    }
}

/// The symbols of a row. `labeled` holds the kinds that an earlier row has named already.
fn members(pen: &mut Pen<'_>, row: &Row, band: Band, is_quiet: bool, labeled: &mut Vec<String>) {
    let (em, region, y) = (pen.em, row.regions[0], band.middle());
    let narrowest = pen.layout.cards.iter().map(|card| card.width).fold(f64::MAX, f64::min);
    let radius = (0.4 * band.height).min(0.36 * narrowest).min(1.2 * em);
    for in_card in row.members.chunk_by(|a, b| a.column == b.column) {
        let (column, card) = (in_card[0].column, pen.layout.cards[in_card[0].column]);
        // A fold shows as many members as fit, and among them the one that harms.
        let radius = radius.min((card.width / (2.2 * in_card.len() as f64)).max(0.42 * em));
        let most = ((card.width / (2.1 * radius)) as usize).max(1);
        let mut shown: Vec<&Member> = in_card.iter().collect();
        if shown.len() > most {
            shown.order_by_key(|member| (!member.is_harmful, !member.mark.is_silent()));
            shown.truncate(most);
        }
        let is_dimmed = is_quiet || pen.panel.columns[column].is_dimmed;
        for (at, member) in shown.iter().enumerate() {
            let x = card.middle() + (at as f64 - (shown.len() - 1) as f64 / 2.0) * 2.05 * radius;
            let is_kept = member.is_harmful || member.is_candidate;
            let opacity = if is_dimmed && !is_kept { DIMMED } else { 1.0 };
            if opacity < 1.0 && pen.panel.columns[column].is_running {
                // The row's line would show through a dimmed symbol.
                let name = ("mask", region.0, member.store.0);
                pen.glyph(
                    name,
                    Glyph::Circle,
                    (x, y),
                    if member.mark.leads() { radius } else { 0.72 * radius },
                    Paint::fill(Color::Paper),
                );
            }
            marks::draw(pen, region.0, member, (x, y), radius, opacity);
            let width = card.width / shown.len() as f64;
            let area =
                Area::around((x, y), width.min(3.0 * radius).max(width.min(24.0)), band.height);
            let target = Target::Entity(EntityRef::Peer(region, member.store));
            pen.control(
                Role::Replica(member.mark),
                target,
                words::member(row, member, pen.lang),
                area,
            );
        }
        if let ([member], true) = (&shown[..], pen.panel.columns[column].is_running) {
            if pen.picture.scene.layers.has(Layer::Logs) {
                small_stack(pen, row, member, band, radius);
            } else if !is_dimmed || member.is_harmful {
                label(pen, row, member, band, radius, labeled);
            }
        }
    }
    for column in &row.wanted {
        let (name, paint) =
            (("wanted", region.0, *column as u64), Paint::line(Color::Ink, Stroke::Dotted));
        pen.glyph(name, Glyph::Circle, (pen.x(*column), y), 1.22 * radius, paint);
    }
}

/// Names a kind of symbol where it first appears, if there is room. So no legend is needed.
fn label(
    pen: &mut Pen<'_>,
    row: &Row,
    member: &Member,
    band: Band,
    radius: f64,
    labeled: &mut Vec<String>,
) {
    let (em, card) = (pen.em, pen.layout.cards[member.column]);
    let is_plain =
        matches!(member.mark, Mark::Leader | Mark::Follower | Mark::Leaderless | Mark::Learner)
            && !member.is_candidate;
    let wordings = if is_plain && pen.picture.is_of_files && !member.is_learner {
        // Files do not tell which voter leads now.
        vec![pen.lang.text("picture-voter").to_owned()]
    } else if member.mark == Mark::Follower && member.leads > 0 {
        let (lang, count) = (pen.lang, member.leads);
        vec![text!(lang, "picture-leads", count), text!(lang, "picture-leads-short", count)]
    } else {
        words::role(member, false, pen.lang)
    };
    // Numbers differ from card to card, but one label explains the symbol.
    let kind = wordings[0].replace(char::is_numeric, "");
    if labeled.contains(&kind) || is_plain && pen.is_contrast() {
        return;
    }
    let color = marks::color(pen, member);
    let font = if is_plain { Font::small(Color::Soft) } else { Font::small(color).bold() };
    let (name, beside) =
        ((row.regions[0].0, member.store.0), card.width / 2.0 - radius - 0.45 * em);
    // Below its symbol, a label keeps well clear of the next row, or it would seem to name that.
    let mut rows = bands(pen.panel, em).into_iter().flat_map(|(_, rows)| rows);
    let floor = match rows.find(|next| next.top > band.middle()) {
        Some(next) => next.middle() - radius - 0.8 * em,
        None => pen.layout.body.bottom(),
    };
    let below = band.middle() + radius + 0.55 * em;
    if let Some(words) = pen.fitting(&wordings, font, beside) {
        let at = (card.middle() + radius + 0.3 * em, band.middle());
        let width = pen.width(words, font) + 0.3 * em;
        let ground = Area::around((at.0 + width / 2.0 - 0.2 * em, at.1), width, em);
        pen.rect(
            ("label-ground", name.0, name.1),
            Depth::Mark,
            ground,
            0.0,
            Paint::fill(Color::Paper),
        );
        pen.write(("label", name.0, name.1), words, at, font.at_start());
    } else if below + 0.45 * em > floor
        || !pen.write_fitting(
            ("label", name.0, name.1),
            &wordings,
            (card.middle(), below),
            font,
            card.width,
        )
    {
        return;
    }
    labeled.push(kind);
}

/// The last four entries of a replica's log, beside its symbol.
fn small_stack(pen: &mut Pen<'_>, row: &Row, member: &Member, band: Band, radius: f64) {
    let (Some(log), card) = (member.log, pen.layout.cards[member.column]) else { return };
    let running = row.members.iter().filter(|it| !it.mark.is_silent());
    let top = running.filter_map(|it| Some(it.log?.last)).max().unwrap_or(0);
    let width = (card.width / 2.0 - radius - 0.5 * pen.em).min(2.0 * pen.em);
    if width < 0.3 * pen.em || member.mark == Mark::Dead {
        return;
    }
    let x = card.middle() + radius + 0.25 * pen.em + width / 2.0;
    for below_top in 0..4 {
        let y = band.middle() + (below_top as f64 - 1.5) * 0.5 * radius;
        let paint = if log.last + below_top < top {
            Paint::line(Color::Warn, Stroke::Thin).over(Color::Paper)
        } else {
            Paint::fill(marks::engine_color(member.engine))
        };
        let name = ("small-block", row.regions[0].0, 4 * member.store.0 + below_top);
        pen.rect(name, Depth::Mark, Area::around((x, y), width, 0.36 * radius), 0.1, paint);
    }
}
