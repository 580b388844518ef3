//! Draws the view of the whole cluster: each Region is a *row*, a line across the store cards that
//! joins the symbols of its replicas. Similar Regions may share a row.
//!
//! The rows of a table form a *block*, whose name and status are in the *gutter*, the left margin.
//! A *contrast* shows clusters side by side. Lengths are multiples of `em`, the text size.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use sim::sorted::StableSort;
use sim::store::Engine;
use text::text;
use view::EntityRef;
use view::judgement::{RegionHealth, ReplicaState};
use view::picture::{Band, ClickTarget, Panel, PanelLayout, Part, Row, RowMember, TableBlock};
use view::scene::{Layer, SceneSubject};
use view::state::links::LinkFault;

use super::leader_share;
use super::row_labels::{RowLabels, draw_table_status};
use crate::drawing::canvas::curve::straight_curve;
use crate::drawing::canvas::item::{
    Area, Color, ControlRole, Depth, Glyph, Paint, Point, Shape, Stroke, Weight,
};
use crate::drawing::canvas::pen::{Font, ItemName, MIN_CONTROL_PX, Pen};
use crate::drawing::cards::store_labels;
use crate::drawing::pd_bar::components;
use crate::drawing::replicas::replica_labels;
use crate::drawing::replicas::replica_symbols::{self, DIMMED_OPACITY};

/// The maximum height of a row, in ems.
const MAX_ROW_HEIGHT: f64 = 3.6;

/// The height of a row with which the room for the tables' status is judged, in ems.
const COMPACT_ROW_HEIGHT: f64 = 1.3;

/// The minimum gap between two tables, in ems.
const MIN_TABLE_GAP: f64 = 0.25;

/// How far a label stands above a row's line, in ems, so that messages pass below it.
const LABEL_LIFT: f64 = 0.68;

/// In a lower row, a lifted label would seem to belong to the row above. In ems.
const MIN_ROW_HEIGHT_FOR_LIFT: f64 = 1.6;

/// The vertical band of each block, and those of its rows.
pub(crate) fn block_bands(panel: &Panel, em: f64) -> Vec<(Band, Vec<Band>)> {
    let blocks = &panel.blocks;
    let body = panel.layout.body;

    // Heights are in ems until the bands are made.
    let available = body.height / em;
    let (row_height, text_lines) = row_height_and_text_lines(blocks, available);

    // The remaining height goes to the gaps. Each block's rows are centered in it.
    let spare = available - total_height(blocks, row_height, text_lines);
    let gap = (MIN_TABLE_GAP + spare / blocks.len().max(1) as f64) * em;
    let mut top = body.top + gap / 2.0;
    let mut bands = Vec::new();
    for block in blocks {
        let band = Band { top, height: block_height(block, row_height, text_lines) * em };
        let rows_top = band.middle() - block.rows.len() as f64 * row_height * em / 2.0;
        let row_band = |index: usize| Band {
            top: rows_top + index as f64 * row_height * em,
            height: row_height * em,
        };
        bands.push((band, (0..block.rows.len()).map(row_band).collect()));
        top = band.bottom() + gap;
    }
    bands
}

/// Chooses the height of a row, and the number of lines for each table's name and status, so that
/// the blocks fit into `available` ems. The texts get their room first, and the rows the rest.
fn row_height_and_text_lines(blocks: &[TableBlock], available: f64) -> (f64, f64) {
    // A table gets up to three lines of text, as far as they fit with compact rows.
    // The last table needs no gap below it.
    let fits = |text_lines: &f64| {
        total_height(blocks, COMPACT_ROW_HEIGHT, *text_lines) - MIN_TABLE_GAP <= available
    };
    let text_lines = [3.0, 2.0].into_iter().find(fits).unwrap_or(1.0);

    // Shrink the rows in small steps until all fit. Taller rows need wider gaps, too.
    let extra_gaps =
        |row_height: f64| blocks.len() as f64 * 0.4 * (row_height - COMPACT_ROW_HEIGHT).max(0.0);
    let mut row_height = MAX_ROW_HEIGHT;
    while row_height > 1.0
        && total_height(blocks, row_height, text_lines) + extra_gaps(row_height) > available
    {
        row_height -= 0.05;
    }

    // If every block's text is higher than its rows, the rows can grow while the blocks do not.
    let max_row_height = |block: &TableBlock| {
        0.7 * block_height(block, row_height, text_lines) / block.rows.len().max(1) as f64
    };
    let grown = blocks.iter().map(max_row_height).fold(MAX_ROW_HEIGHT, f64::min);
    (row_height.max(grown), text_lines)
}

/// The height of all blocks in ems, with the minimum gap after each.
fn total_height(blocks: &[TableBlock], row_height: f64, text_lines: f64) -> f64 {
    blocks.iter().map(|block| block_height(block, row_height, text_lines) + MIN_TABLE_GAP).sum()
}

/// The height of a block in ems: enough for its rows, and for `text_lines` of name and status.
fn block_height(block: &TableBlock, row_height: f64, text_lines: f64) -> f64 {
    // A block from a real cluster's files has a caption: a name and at most one fault. A block of
    // Regions that belong to no table has only a name.
    let needed_lines = match block.caption {
        Some(_) => f64::min(text_lines, 2.0),
        None if block.tables.is_empty() && !block.is_vacant => 1.0,
        None => text_lines,
    };
    (block.rows.len() as f64 * row_height).max(needed_lines * PanelLayout::LINE_HEIGHT)
}

/// Draws every block with its rows.
pub(crate) fn draw(pen: &mut Pen<'_>) {
    let panel = pen.panel;
    let bands = block_bands(panel, pen.em);
    // All rows are equally high.
    let row_height = bands.iter().flat_map(|(_, rows)| rows).next().map_or(0.0, |row| row.height);
    let row_labels = RowLabels::new(pen, row_height);
    // Uneventful rows are only dimmed if some row in the picture is worth attention.
    let has_notable_row = pen.picture.panels.iter().flat_map(Panel::rows).any(|row| !row.is_quiet);

    let is_gutter_free = !components::shows_data_path(pen);
    let mut used_labels = Vec::new();
    let blocks = panel.blocks.iter().zip(bands);
    for (block_index, (block, (block_band, row_bands))) in blocks.enumerate() {
        if is_gutter_free && !block.is_vacant {
            pen.draw_part(Part::Table(block_index), |pen| {
                draw_table_status(pen, block_index, block, block_band, row_labels.width);
            });
        }
        for (row_index, (row, band)) in block.rows.iter().zip(row_bands).enumerate() {
            if row.regions.is_empty() {
                draw_vacant_row(pen, ("vacant-row", block_index as u64, row_index as u64), band);
                continue;
            }
            let is_dimmed = has_notable_row && row.is_quiet && !panel.shows_differences();
            if is_gutter_free {
                pen.draw_part(Part::Row(panel.row_index(row)), |pen| {
                    row_labels.draw(pen, row, band)
                });
            }
            draw_row_line(pen, row, band, is_dimmed);
            draw_replicas(pen, row, band, is_dimmed, &mut used_labels);
            // On a broken row, the note would read as the reason.
            if row.is_index && block.tiflash.is_some() && row.accepts_writes {
                draw_index_note(pen, row, band);
            }
        }
    }
    draw_legend(pen, &mut used_labels);
    leader_share::draw_legend(pen);
    draw_role_legend(pen, &used_labels);
}

/// Draws a faint line across the cards, for a row that only keeps its place.
fn draw_vacant_row(pen: &mut Pen<'_>, name: ItemName, band: Band) {
    let left = (pen.column_x(0), band.middle());
    let right = (pen.column_x(pen.layout.cards.len() - 1), band.middle());
    pen.draw_line(name, left, right, Paint::outline(Color::Dim, Stroke::Dashed)).opacity = 0.3;
}

/// Explains the symbols that got no label within the cards. The legend is at the right end
/// of the gap below PD's bar, and gives way to any other text there.
fn draw_role_legend(pen: &mut Pen<'_>, used_labels: &[String]) {
    let Pen { em, layout, panel, picture, .. } = *pen;
    let has_lines_to_pd = panel.lookup.is_some() || picture.scene.subject == SceneSubject::States;
    if has_lines_to_pd || picture.is_from_files || pen.is_contrast() {
        return;
    }

    let rows = panel.blocks.iter().flat_map(|block| &block.rows);
    let mut members: Vec<&RowMember> = rows.flat_map(|row| &row.members).collect();
    members.retain(|member| {
        panel.columns[member.column].is_running && !replica_labels::leads_some(member)
    });
    members.stable_sort_by_key(|member| member.state);
    let mut entries: Vec<(&RowMember, String)> = Vec::new();
    for member in members {
        let label = label_kind(&symbol_wordings(pen, member));
        if !used_labels.contains(&label) && entries.iter().all(|(_, other)| *other != label) {
            entries.push((member, label));
        }
    }

    let font = Font::small(Color::Soft).align_left();
    let symbol_width = 2.0 * em;
    let width: f64 =
        entries.iter().map(|(_, label)| symbol_width + pen.text_width(label, font)).sum();
    let mut left = layout.content.right() - 0.3 * em - width;
    // The zones' backgrounds reach into the bottom of the gap.
    let y = layout.pd_gap.middle() - 0.1 * em;
    let area = Area::centered_at((left + width / 2.0, y), width, em);
    if left < layout.content.left || pen.has_text_in(area) {
        return;
    }
    for (index, (member, label)) in (1_u64..).zip(entries) {
        left += symbol_width;
        // No Region has such an ID, so the symbol's keys are its own.
        replica_symbols::draw(pen, u64::MAX - index, member, (left - 0.75 * em, y), 0.5 * em, 1.0);
        pen.draw_text(("role-legend", index, 0), &label, (left, y), font);
        left += pen.text_width(&label, font);
    }
}

/// Explains one unusual symbol below the cards, if they were too narrow for its label. It takes the
/// place of the number of hidden Regions: the footer's right end, or else the gutter's bottom.
fn draw_legend(pen: &mut Pen<'_>, used_labels: &mut Vec<String>) {
    let Pen { em, layout, panel, .. } = *pen;
    let has_footer = layout.footer.height > 0.0;
    // The gutter's bottom also has the release, if the panel has a heading.
    let is_place_taken = panel.hidden_regions.is_some() || (!has_footer && panel.heading.is_some());
    if is_place_taken || pen.is_contrast() {
        return;
    }
    let is_unexplained = |member: &&RowMember| {
        !is_ordinary(member)
            && panel.columns[member.column].is_running
            && !used_labels.contains(&label_kind(&symbol_wordings(pen, member)))
    };
    let rows = panel.blocks.iter().flat_map(|block| &block.rows);
    let unexplained = rows.flat_map(|row| &row.members).filter(is_unexplained);
    // Leaders sort first.
    let Some(member) = unexplained.min_by_key(|member| member.state) else { return };

    let font = Font::small(replica_symbols::color(pen, member)).bold().align_right();
    let wordings = symbol_wordings(pen, member);
    let (max_width, right, y) = if has_footer {
        (0.33 * layout.content.width, layout.content.right(), layout.footer.bottom() - 0.5 * em)
    } else {
        let y = layout.names.through(layout.zones).bottom() - 0.7 * em;
        (layout.gutter.width - 2.2 * em, layout.gutter.right() - 0.5 * em, y)
    };
    let Some(text) = pen.first_fitting(&wordings, font, max_width) else { return };
    let center = (right - pen.text_width(text, font) - 1.1 * em, y);
    // In a narrow footer, the verdict's reason may have taken the place.
    if has_footer && pen.has_text_in(Area::centered_at(center, 1.4 * em, em)) {
        return;
    }
    pen.draw_text(("legend", 0, 0), text, (right, y), font);
    used_labels.push(label_kind(&wordings));
    // No Region has the ID 0, so the symbol's keys are its own.
    replica_symbols::draw(pen, 0, member, center, 0.5 * em, 1.0);
}

/// Joins each of a row's replicas with the previous one of its network partition. A line is red and
/// dotted if the Region takes no writes, a replica is dead, or the link is cut.
fn draw_row_line(pen: &mut Pen<'_>, row: &Row, band: Band, is_dimmed: bool) {
    let columns = &pen.panel.columns;
    let partitions: Vec<usize> = columns.iter().map(|column| column.partition).collect();
    // Only the line of a broken Region is at full strength.
    let opacity = if is_dimmed {
        0.25
    } else if row.health == RegionHealth::Broken {
        1.0
    } else {
        0.45
    };
    // Dead here means that the store runs, but its replica does not answer and harms the Region.
    let is_dead = |member: &RowMember| member.is_harmful && columns[member.column].is_running;

    for (index, right) in row.members.iter().enumerate() {
        let is_reachable =
            |left: &&RowMember| !columns[left.column].is_cut_from(&columns[right.column]);
        let Some(left) = row.members[..index].iter().rfind(is_reachable) else { continue };
        if left.column == right.column {
            continue;
        }
        // A cut link is marked only within the largest network partition, which has the index 0.
        // The other partitions are already set apart by a zigzag.
        let is_cut =
            right.link_fault == Some(LinkFault::Cut) && columns[right.column].partition == 0;
        let do_writes_fail = !row.accepts_writes || row.awaits_first_write;
        let paint = if do_writes_fail || is_dead(left) || is_dead(right) || is_cut {
            Paint::outline(Color::Broken, Stroke::Dotted)
        } else {
            Paint::outline(Color::Dim, Stroke::Thin)
        };
        let name = ("row-line", row.regions[0].0, right.store.0);
        let curve = row_path(pen.layout, &partitions, band, left.column, right.column);
        let prominence =
            |member: &RowMember| pen.panel.prominence(pen.panel.replica_part(row, member.column));
        let weight = Weight::for_detail(prominence(left).max(prominence(right)));
        let line = pen.add_shape(name, Depth::Line, Shape::Curve(curve), paint);
        line.opacity = opacity;
        line.weight = weight;
    }
}

/// The curve along a row between the cards `from` and `to`. It arches over the cards of another
/// network partition, so that it does not seem to reach them. `partitions` has that of each card.
pub(crate) fn row_path(
    layout: &PanelLayout,
    partitions: &[usize],
    band: Band,
    from: usize,
    to: usize,
) -> [Point; 3] {
    let end = |column: usize| (layout.cards[column].middle(), band.middle());
    let mut curve = straight_curve(end(from), end(to));
    let between = &partitions[from.min(to)..from.max(to)];
    if between.iter().any(|partition| *partition != partitions[from]) {
        curve[1].1 -= band.height;
    }
    curve
}

/// The radius of a leader's ring in a row: as large as the row and the narrowest card allow.
pub(crate) fn symbol_radius(pen: &Pen<'_>, band: Band) -> f64 {
    let narrowest_card = pen.layout.cards.iter().map(|card| card.width).fold(f64::MAX, f64::min);
    (0.4 * band.height).min(0.36 * narrowest_card).min(1.2 * pen.em)
}

/// Draws the symbols of a row's replicas. `used_labels` collects the kinds of symbol that have been
/// labeled, so that each is explained only once.
fn draw_replicas(
    pen: &mut Pen<'_>,
    row: &Row,
    band: Band,
    is_row_dimmed: bool,
    used_labels: &mut Vec<String>,
) {
    let em = pen.em;
    let row_radius = symbol_radius(pen, band);
    for members in row.members.chunk_by(|a, b| a.column == b.column) {
        let column = &pen.panel.columns[members[0].column];
        let card = pen.layout.cards[members[0].column];
        // Where equal parts recede, a dimmed replica would seem to be one of them.
        let is_dimmed = is_row_dimmed || (column.is_dimmed && !pen.panel.shows_differences());
        let part = pen.panel.replica_part(row, members[0].column);

        // In a card of several stores, the symbols shrink and stand side by side.
        let radius = row_radius.min((card.width / (2.2 * members.len() as f64)).max(0.42 * em));
        let shown = members_that_fit(members, card.width, radius);
        let slot_width = card.width / shown.len() as f64;
        for (index, member) in shown.iter().enumerate() {
            let slots_from_middle = index as f64 - (shown.len() - 1) as f64 / 2.0;
            let center = (card.middle() + slots_from_middle * 2.05 * radius, band.middle());
            pen.draw_part(part, |pen| draw_symbol(pen, row, member, center, radius, is_dimmed));
            add_replica_button(pen, row, member, center, radius, slot_width, band);
        }

        // A lone symbol has room beside it for its log or a label.
        if let [member] = shown[..]
            && column.is_running
        {
            if pen.picture.scene.layers.has(Layer::Logs) {
                pen.draw_part(part, |pen| draw_small_stack(pen, row, member, band, radius));
            } else if !is_dimmed || member.is_harmful {
                pen.draw_detail(part, |pen| {
                    label_once(pen, row, member, band, radius, used_labels)
                });
            }
        }
    }

    mark_replicas_to_fix(pen, row, band, row_radius);
}

/// Draws "Indexes stay on TiKV" where an index row crosses the first running TiFlash card. That
/// explains why the row has no learner there. An authored scene leaves this to its text.
fn draw_index_note(pen: &mut Pen<'_>, row: &Row, band: Band) {
    let mut columns = pen.panel.columns.iter();
    let Some(column) = columns.position(|column| {
        column.engine == Some(Engine::TiFlash)
            && column.is_running
            && store_labels::can_return(column)
    }) else {
        return;
    };
    if pen.picture.scene.is_authored || row.members.iter().any(|member| member.column == column) {
        return;
    }

    let font = Font::small(Color::Soft);
    let card = pen.layout.cards[column];
    // There is no shorter wording: "index" or "no copy" alone would be misread.
    let wordings = [text!(pen.lang, "picture-index-not-copied")];
    let Some(text) = pen.first_fitting(&wordings, font, card.width - 0.5 * pen.em) else { return };
    let region = row.regions[0].0;
    let free_y = label_y_off_the_line(pen, row, column, band);
    let center = (card.middle(), free_y.unwrap_or(band.middle()));
    // A background hides the lines behind the text: the row's own, or an arch of its neighbor.
    let area = Area::centered_at(center, pen.text_width(text, font) + 0.3 * pen.em, pen.em);
    pen.draw_rect(("index-ground", region, 0), Depth::Mark, area, 0.0, Paint::fill(Color::Card));
    pen.draw_text(("index-note", region, 0), text, center, font);
}

/// The y at which a label in the right half of a card is off the row's line, along which messages
/// fly. `None` if the line passes there, and the row is too low for a label above it.
fn label_y_off_the_line(pen: &Pen<'_>, row: &Row, column: usize, band: Band) -> Option<f64> {
    let is_crossed = row.members.iter().any(|member| member.column <= column)
        && row.members.iter().any(|member| member.column > column);
    if !is_crossed {
        return Some(band.middle());
    }
    let y = band.middle() - LABEL_LIFT * pen.em;
    let is_in_card = y - 0.5 * pen.em >= pen.layout.body.top;
    (band.height >= MIN_ROW_HEIGHT_FOR_LIFT * pen.em && is_in_card).then_some(y)
}

/// Makes a replica's symbol clickable. The area grows to a finger's size, as far as `slot_width`,
/// the symbol's share of its card, allows.
fn add_replica_button(
    pen: &mut Pen<'_>,
    row: &Row,
    member: &RowMember,
    center: Point,
    radius: f64,
    slot_width: f64,
    band: Band,
) {
    let click_width = slot_width.min(3.0 * radius).max(slot_width.min(MIN_CONTROL_PX));
    let area = Area::centered_at(center, click_width, band.height);
    let target = ClickTarget::Entity(EntityRef::Peer(row.regions[0], member.store));
    let label = replica_labels::describe_member(row, member, &pen.panel.columns, pen.lang);
    pen.add_control(ControlRole::Replica(member.state), target, label, area);
}

/// Draws a dotted circle around each of a row's replicas that the exercise wants changed.
fn mark_replicas_to_fix(pen: &mut Pen<'_>, row: &Row, band: Band, symbol_radius: f64) {
    for column in &row.columns_to_fix {
        let name = ("wanted", row.regions[0].0, *column as u64);
        let center = (pen.column_x(*column), band.middle());
        let paint = Paint::outline(Color::Ink, Stroke::Dotted);
        pen.draw_glyph(name, Glyph::Circle, center, 1.22 * symbol_radius, paint);
    }
}

/// As many of `members` as fit side by side into a card, preferring those that have a problem.
fn members_that_fit(members: &[RowMember], card_width: f64, radius: f64) -> Vec<&RowMember> {
    let max_count = ((card_width / (2.1 * radius)) as usize).max(1);
    let mut shown: Vec<&RowMember> = members.iter().collect();
    if shown.len() > max_count {
        // `false` sorts first: replicas that harm the Region, and then those that do not answer.
        shown.stable_sort_by_key(|member| (!member.is_harmful, !member.state.is_unresponsive()));
        shown.truncate(max_count);
    }
    // A card named "TiKV 5,6,8" must show the leader on store 8 in its third place.
    shown.stable_sort_by_key(|member| member.store);
    shown
}

/// Draws a replica's symbol. One that harms its Region or stands for election is never dimmed.
fn draw_symbol(
    pen: &mut Pen<'_>,
    row: &Row,
    member: &RowMember,
    center: Point,
    radius: f64,
    is_dimmed: bool,
) {
    let region = row.regions[0].0;
    let is_dimmed = is_dimmed && !member.is_harmful && !member.is_candidate;
    if is_dimmed && pen.panel.columns[member.column].is_running {
        // Mask the row's line, which would show through the translucent symbol.
        let name = ("mask", region, member.store.0);
        let has_ring = member.state.leads()
            || matches!(member.state, ReplicaState::ReplacedLeader | ReplicaState::StrayLeader);
        let mask_radius = if has_ring { radius } else { 0.72 * radius };
        pen.draw_glyph(name, Glyph::Circle, center, mask_radius, Paint::fill(Color::Card));
    }
    let opacity = if is_dimmed { DIMMED_OPACITY } else { 1.0 };
    replica_symbols::draw(pen, region, member, center, radius, opacity);
    leader_share::draw(pen, row, member, center, radius, opacity);
}

/// Labels a kind of symbol the first time that there is room for it, so that the picture needs no
/// legend. `used_labels` holds the kinds that are labeled already.
fn label_once(
    pen: &mut Pen<'_>,
    row: &Row,
    member: &RowMember,
    band: Band,
    radius: f64,
    used_labels: &mut Vec<String>,
) {
    let is_ordinary = is_ordinary(member);
    let wordings = symbol_wordings(pen, member);
    let kind = label_kind(&wordings);
    // A contrast leaves the ordinary roles unlabeled.
    if used_labels.contains(&kind) || (is_ordinary && pen.is_contrast()) {
        return;
    }
    let color = replica_symbols::color(pen, member);
    let font = if is_ordinary { Font::small(Color::Soft) } else { Font::small(color).bold() };
    if draw_symbol_label(pen, row, member, band, radius, &wordings, font) {
        used_labels.push(kind);
    }
}

/// Whether a replica is a plain leader, follower or learner. Its label is gray, and any other is
/// colored.
fn is_ordinary(member: &RowMember) -> bool {
    use ReplicaState::{Follower, Leader, Leaderless, Learner};
    matches!(member.state, Leader | Follower | Leaderless | Learner) && !member.is_candidate
}

/// A label without its numbers: "leads 2" and "leads 3" explain the same symbol.
fn label_kind(wordings: &[String]) -> String {
    wordings[0].replace(char::is_numeric, "")
}

/// The alternative texts for the label of a replica's symbol, longest first.
fn symbol_wordings(pen: &Pen<'_>, member: &RowMember) -> Vec<String> {
    let lang = pen.lang;
    if is_ordinary(member) && pen.picture.is_from_files && !member.is_learner {
        // A real cluster's files do not tell which voter leads now.
        vec![lang.text("picture-voter").to_owned()]
    } else if member.state == ReplicaState::ReplacedLeader {
        // A row has no note below its symbols, so the label itself tells the belief.
        vec![text!(lang, "picture-replaced-label"), text!(lang, "picture-replaced")]
    } else if replica_labels::leads_some(member) {
        let count = member.leader_count;
        vec![text!(lang, "picture-leads", count), text!(lang, "picture-leads-short", count)]
    } else if member.state == ReplicaState::StrandedLeader && !member.is_stalled {
        // "No majority" would suggest that the Regions without this symbol have one.
        let keys = ["picture-stranded", "picture-stalled", "picture-stalled-short"];
        keys.map(|key| lang.text(key).to_owned()).to_vec()
    } else {
        let is_renewed = false;
        replica_labels::role(member, is_renewed, lang)
    }
}

/// Draws a label to the right of a replica's symbol, or else below it. Returns whether it fits.
fn draw_symbol_label(
    pen: &mut Pen<'_>,
    row: &Row,
    member: &RowMember,
    band: Band,
    radius: f64,
    wordings: &[String],
    font: Font,
) -> bool {
    let em = pen.em;
    let card = pen.layout.cards[member.column];
    let name = |part| (part, row.regions[0].0, member.store.0);

    // The label of an unusual state may reach into the gap beside its card.
    let free_width = pen.layout.content.right() - card.right();
    let overhang = if is_ordinary(member) { 0.0 } else { free_width.min(0.85 * em) };
    let width_beside = card.width / 2.0 - radius - 0.45 * em + overhang;
    // An ordinary role can wait for another row, or for the legend. An unusual state cannot, and
    // stands on the line if it must.
    let free_y = label_y_off_the_line(pen, row, member.column, band);
    if let Some(text) = pen.first_fitting(wordings, font, width_beside)
        && (free_y.is_some() || !is_ordinary(member))
    {
        // A background hides the row's line and the card's edge behind the text.
        let left = card.middle() + radius + 0.3 * em;
        let y = free_y.unwrap_or(band.middle());
        let width = pen.text_width(text, font) + 0.3 * em;
        let background = Area::centered_at((left + width / 2.0 - 0.2 * em, y), width, em);
        pen.draw_rect(name("label-ground"), Depth::Mark, background, 0.0, Paint::fill(Color::Card));
        pen.draw_text(name("label"), text, (left, y), font.align_left());
        return true;
    }

    // There is no room beside the symbol, so try below it. There the label has to keep well clear
    // of the next row, or it would seem to name that row's symbol.
    let mut row_bands = block_bands(pen.panel, em).into_iter().flat_map(|(_, rows)| rows);
    let max_bottom = match row_bands.find(|next| next.top > band.middle()) {
        Some(next) => next.middle() - radius - 0.8 * em,
        None => pen.layout.body.bottom(),
    };
    let y = band.middle() + radius + 0.55 * em;
    if y + 0.45 * em > max_bottom {
        return false;
    }
    pen.draw_first_fitting(name("label"), wordings, (card.middle(), y), font, card.width)
}

/// Draws the Region's last four log entries beside a replica's symbol, as small blocks. Those that
/// the replica lacks are hollow.
fn draw_small_stack(pen: &mut Pen<'_>, row: &Row, member: &RowMember, band: Band, radius: f64) {
    // The uncommitted entries of a leader without a majority are not the Region's. If they counted,
    // its followers would seem to lack writes, and it would never seem to lack any.
    let end_of_log = |member: &RowMember| {
        let log = member.log?;
        let is_leader = member.state == ReplicaState::Leader;
        Some(if is_leader { log.last_index } else { log.last_index - log.own_uncommitted })
    };
    let Some(last_index) = end_of_log(member) else { return };
    let card = pen.layout.cards[member.column];
    let width = (card.width / 2.0 - radius - 0.5 * pen.em).min(2.0 * pen.em);
    if width < 0.3 * pen.em || member.state == ReplicaState::Dead {
        return;
    }

    // The top block is the highest index of any replica that answers.
    let live = row.members.iter().filter(|other| !other.state.is_unresponsive());
    let top_index = live.filter_map(end_of_log).max().unwrap_or(0);
    let x = card.middle() + radius + 0.25 * pen.em + width / 2.0;
    for below_top in 0..4 {
        let y = band.middle() + (below_top as f64 - 1.5) * 0.5 * radius;
        let is_missing = last_index + below_top < top_index;
        let paint = if is_missing {
            Paint::outline(Color::Warn, Stroke::Thin).with_fill(Color::Card)
        } else {
            Paint::fill(replica_symbols::engine_color(member.engine))
        };
        let name = ("small-block", row.regions[0].0, 4 * member.store.0 + below_top);
        pen.draw_rect(
            name,
            Depth::Mark,
            Area::centered_at((x, y), width, 0.36 * radius),
            0.1,
            paint,
        );
    }
}
