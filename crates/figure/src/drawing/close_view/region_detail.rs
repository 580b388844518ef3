//! Draws the close view of one Region: in each store's card, the replica's symbol, its role, a note
//! and its Raft log as a stack of blocks; and the arcs from the leader to the other replicas.
//!
//! A *contrast* shows clusters side by side. The *lane* is the space between PD and the cards, and
//! the *gutter* the margin left of the cards. A card is *dimmed* if the scene is about other
//! stores. A *remark* is a note about a replica's state, as opposed to one that explains its role.
//! Lengths are multiples of `em`, the text size.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use sim::store::Engine;
use text::text;
use view::EntityRef;
use view::judgement::ReplicaState;
use view::picture::{Band, ClickTarget, PanelLayout, RegionDetail, RowMember};
use view::scene::{Grade, Layer, Omission};
use view::state::links::LinkFault;
use view::words::faults::link_fault;

use super::log_summary::{LogOffset, LogSummary};
use super::mechanisms::FailedDelivery;
use super::still_log::StillLog;
use super::{application, log_window, mechanisms, role_notes};
use crate::drawing::canvas::curve::straight_curve;
use crate::drawing::canvas::item::{
    Area, Color, ControlRole, Depth, ExitAnimation, Glyph, Paint, Point, Shape, Stroke,
};
use crate::drawing::canvas::pen::{Font, Pen};
use crate::drawing::cards::stopped_notes;
use crate::drawing::replicas::{replica_labels, replica_symbols};
use crate::drawing::table_labels;

/// The height of a line of a note, in ems.
const NOTE_LINE_HEIGHT: f64 = 1.1;

/// A missing block is faint, so that the stack looks shorter.
pub(crate) const MISSING_OPACITY: f64 = 0.55;

/// The vertical layout of a card in a close view: symbol, role, note and log, from top to bottom.
/// A part that does not fit has no height.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct ReplicaLayout {
    pub(crate) symbol_y: f64,
    /// The radius of a leader's ring.
    pub(crate) radius: f64,
    role: Band,
    notes: Band,
    logs: Band,
}

impl ReplicaLayout {
    /// Divides the cards' height. After the symbol, the role has priority, then logs, then notes.
    pub(crate) fn new(pen: &Pen<'_>) -> ReplicaLayout {
        let em = pen.em;
        let body = pen.layout.body;
        let has_logs = shows_logs(pen);
        // All symbols have one size, which must fit the narrowest card.
        let narrowest_card = narrowest_card_width(pen);

        // The symbol takes about a third of the height with logs, and nearly two thirds without.
        let (symbol_share, max_symbol_ems) = if has_logs { (0.32, 4.5) } else { (0.62, 5.5) };
        // In a contrast, a note says more than a larger symbol does.
        let wanted = note_line_count(pen, narrowest_card) * NOTE_LINE_HEIGHT * em;
        let above_texts = body.height - 1.2 * em - wanted;
        let makes_room = pen.is_contrast() && above_texts >= 2.2 * em;
        let symbol_height = (symbol_share * body.height)
            .min(if makes_room { above_texts } else { body.height })
            .clamp(2.2 * em, max_symbol_ems * em)
            .min(narrowest_card)
            .min(body.height);
        let role_height = if body.height - symbol_height >= 1.15 * em { 1.15 * em } else { 0.0 };

        // Notes get their full height or none. Logs get the rest, if that is enough to read.
        let free = body.height - symbol_height - role_height;
        let reserved_for_logs = if has_logs { 2.9 * em } else { 0.0 };
        let notes_height = if free - wanted >= reserved_for_logs { wanted } else { 0.0 };
        let left_over = free - notes_height;
        let logs_height = if has_logs && left_over >= 1.6 * em { left_over } else { 0.0 };

        // Without logs, the symbol and its texts are centered in the card.
        let top = body.top + (left_over - logs_height) / 2.0;
        let symbol = Band { top, height: symbol_height };
        let role = symbol.next_below(role_height);
        let notes = role.next_below(notes_height);
        ReplicaLayout {
            symbol_y: symbol.middle() + 0.06 * symbol.height,
            radius: 0.39 * symbol.height,
            role,
            notes,
            logs: notes.next_below(logs_height),
        }
    }
}

/// Whether the cards show the replicas' Raft logs. A low panel of a contrast keeps its height for
/// the symbols, and shows logs only if a replica has a remark.
fn shows_logs(pen: &Pen<'_>) -> bool {
    pen.picture.scene.layers.has(Layer::Logs)
        && (!pen.is_contrast() || pen.layout.body.height > 7.0 * pen.em || has_remarks(pen))
}

/// The width of the narrowest card that can show a replica, but at most 9 ems.
fn narrowest_card_width(pen: &Pen<'_>) -> f64 {
    let used = pen.cards().filter(|(_, column, _)| !column.is_lost_zone);
    used.map(|(.., card)| card.width).fold(9.0 * pen.em, f64::min)
}

/// The number of lines that a note needs in a card of this width. Contrasts and very narrow cards
/// have notes only if there is something to remark on.
fn note_line_count(pen: &Pen<'_>, card_width: f64) -> f64 {
    if pen.is_contrast() && !has_remarks(pen) {
        return 0.0;
    }
    // By the card's width in ems: a note fits one line of a wide card, and two of a narrower one.
    match card_width / pen.em {
        8.6.. => 1.0,
        4.3.. => 2.0,
        _ if has_remarks(pen) => 2.0,
        _ => 0.0,
    }
}

/// Whether a replica in any panel has a note about its state: its term, a log ahead or behind, or
/// a cause of trouble.
fn has_remarks(pen: &Pen<'_>) -> bool {
    let shows_terms = pen.picture.scene.layers.has(Layer::Raft);
    pen.picture.panels.iter().any(|panel| {
        let Some(detail) = &panel.region_detail else { return false };
        let logs = LogSummary::new(detail, &panel.columns);
        detail.row.members.iter().any(|member| {
            shows_terms
                || logs.log_offset(member).is_some()
                || member.participation.is_out_of_reach()
                || mechanisms::note(detail, member, pen.lang).is_some()
        })
    })
}

/// Draws the Region's replicas, if the panel is a close view.
pub(crate) fn draw(pen: &mut Pen<'_>) {
    let Some(detail) = &pen.panel.region_detail else { return };
    let body = ReplicaLayout::new(pen);
    let logs = LogSummary::new(detail, &pen.panel.columns);
    let (capacity, _) = stack_size(pen, body);
    let shows_internal = pen.picture.scene.layers.has(Layer::Raft);
    let window = log_window::block_indexes(detail, logs.top_index, capacity, shows_internal);

    // A leader that is cut off needs room for its uncommitted entries, so its stack begins at a
    // later entry. The others begin there too, or they would seem to have more than it has.
    let stacks = detail.row.members.iter().filter(|member| has_log_stack(member, body));
    let still_logs = stacks.filter_map(|member| StillLog::new(detail, member, &logs, &window));
    let base = still_logs.filter_map(|log| log.base_below_uncommitted(pen, body)).max();
    let indexes: Vec<u64> =
        window.iter().copied().filter(|index| base.is_none_or(|base| *index >= base)).collect();

    // A card of several stores shows its first (best) member. That of a lost zone shows none.
    for members in detail.row.members.chunk_by(|a, b| a.column == b.column) {
        let member = &members[0];
        if pen.panel.columns[member.column].is_lost_zone {
            continue;
        }
        let still_log = StillLog::new(detail, member, &logs, &window);
        let part = pen.panel.replica_part(&detail.row, member.column);
        pen.draw_part(part, |pen| {
            draw_replica(pen, detail, member, body, &logs, still_log);
            draw_replica_count(pen, members, body);
            if has_log_stack(member, body) {
                if let Some(still_log) = still_log {
                    let common_height = base.map(|_| indexes.len());
                    still_log.draw(pen, detail, member, body, common_height);
                } else {
                    draw_log_stack(pen, detail, member, body, &logs, &indexes);
                    draw_block_label(pen, detail, member, body, &logs, &indexes);
                }
            }
        });
        pen.draw_detail(part, |pen| draw_leader_link(pen, detail, member, body));
    }
    mechanisms::draw(pen, detail, body);
    stopped_notes::draw(pen, detail);
    draw_lost_writes(pen, detail, body);
    draw_block_legend(pen, detail, body, indexes.len() as u64);
}

/// Draws a replica's symbol and, if it runs, its election timer, role and note.
fn draw_replica(
    pen: &mut Pen<'_>,
    detail: &RegionDetail,
    member: &RowMember,
    body: ReplicaLayout,
    logs: &LogSummary,
    still_log: Option<StillLog>,
) {
    let card = pen.layout.cards[member.column];
    let region = detail.row.regions[0];
    let store = member.store;
    let center = (card.middle(), body.symbol_y);
    let radius = body.radius.min(0.42 * card.width);
    let opacity = 1.0;
    // Old learners take the place of the member that they keep out.
    let mut occupant = *member;
    if detail.old_learners.iter().any(|learner| learner.store == store) {
        occupant.state = ReplicaState::Learner;
    }
    replica_symbols::draw(pen, region.0, &occupant, center, radius, opacity);

    // A dotted circle marks a replica that the exercise wants changed.
    if detail.row.columns_to_fix.contains(&member.column) {
        let paint = Paint::outline(Color::Ink, Stroke::Dotted);
        pen.draw_glyph(
            ("wanted", region.0, store.0),
            Glyph::Circle,
            center,
            1.2 * body.radius,
            paint,
        );
    }

    let target = ClickTarget::Entity(EntityRef::Peer(region, store));
    let label = replica_labels::describe_member(&detail.row, member, &pen.panel.columns, pen.lang);
    pen.add_control(
        ControlRole::Replica(member.state),
        target,
        label,
        Area::new(card, pen.layout.body),
    );
    if member.state == ReplicaState::Stopped || !pen.panel.columns[member.column].is_running {
        return;
    }

    draw_election_timer(pen, detail, member, center, body.radius);

    let max_width = card.width - 0.35 * pen.em;
    if body.role.height > 0.0 {
        let part = pen.panel.replica_part(&detail.row, member.column);
        pen.draw_detail(part, |pen| draw_role(pen, detail, &occupant, body.role, max_width));
    }
    let log_offset = match still_log {
        Some(still_log) => still_log.offset(),
        None => logs.log_offset(member),
    };
    if !draw_slow_link_note(pen, detail, member, log_offset, body.notes) {
        draw_note(pen, detail, member, log_offset, body.notes, max_width);
    }
}

/// Writes into the one symbol of a shared card how many `members` it stands for: "×3" if they are
/// all in its state, and otherwise "+2" for the others.
fn draw_replica_count(pen: &mut Pen<'_>, members: &[RowMember], body: ReplicaLayout) {
    let [first, others @ ..] = members else { return };
    if others.is_empty() {
        return;
    }
    let count = if others.iter().all(|other| other.state == first.state) {
        format!("×{}", members.len())
    } else {
        format!("+{}", others.len())
    };

    let is_tiflash_learner =
        first.state == ReplicaState::Learner && first.engine == Engine::TiFlash;
    let is_symbol_filled = first.state == ReplicaState::Leader || is_tiflash_learner;
    let color =
        if is_symbol_filled { Color::Card } else { pen.color_on_card(first.column, Color::Ink) };
    let center = (pen.column_x(first.column), body.symbol_y);
    pen.draw_text(("replica-count", first.store.0, 0), &count, center, Font::small(color).bold());
}

/// Names a replica's slow link in place of the explanation of its role, because the lane above the
/// card is full of messages. A warning or a term keeps its place. Returns whether it was drawn.
fn draw_slow_link_note(
    pen: &mut Pen<'_>,
    detail: &RegionDetail,
    member: &RowMember,
    log_offset: Option<LogOffset>,
    notes: Band,
) -> bool {
    let Some(fault @ LinkFault::Slow(_)) = member.link_fault else { return false };
    let shows_terms = pen.picture.scene.layers.has(Layer::Raft);
    let note = role_notes::role_note(&detail.row, member, log_offset, shows_terms, pen.lang);
    let has_warning = note.is_some_and(|(is_warning, _)| is_warning);
    if notes.height == 0.0 || shows_terms || has_warning {
        return false;
    }

    // The first wording has all the details, and is only the tooltip.
    let wordings = link_fault(fault, pen.lang);
    let line = Band { top: notes.top, height: NOTE_LINE_HEIGHT * pen.em };
    let area = Area::new(pen.layout.cards[member.column], line);
    let name = ("link-note", member.store.0, 0);
    let font = Font::small(Color::Warn).bold();
    let fits = pen.draw_first_fitting(name, &wordings[1..], area.center(), font, area.span.width);
    if fits {
        let target = ClickTarget::Link(member.store);
        pen.add_control(ControlRole::Button, target, wordings[0].clone(), area);
    }
    fits
}

/// Draws a replica's election timer as an arc around its symbol. The timer is shown only once it
/// matters: when the leader's heartbeat is overdue, and an election could succeed.
fn draw_election_timer(
    pen: &mut Pen<'_>,
    detail: &RegionDetail,
    member: &RowMember,
    center: Point,
    radius: f64,
) {
    let Some((ticks, timeout)) = member.log.and_then(|log| log.election_timer) else { return };
    let is_heartbeat_overdue = ticks > 2;
    if is_heartbeat_overdue && detail.can_elect {
        let glyph = Glyph::Timer(ticks as f64 / timeout as f64);
        let paint = Paint::outline(Color::Warn, Stroke::Thick);
        pen.draw_glyph(("timer", member.store.0, 0), glyph, center, radius, paint);
    }
}

/// Draws a replica's role: in full at normal size if that fits, and otherwise small or shortened.
fn draw_role(
    pen: &mut Pen<'_>,
    detail: &RegionDetail,
    member: &RowMember,
    band: Band,
    max_width: f64,
) {
    let name = ("role-name", member.store.0, 0);
    let position = (pen.column_x(member.column), band.middle());
    let color = replica_symbols::color(pen, member);
    let wordings = match mechanisms::old_regions_on(detail, member.store).len() {
        0 => replica_labels::role(member, detail.replaced_on == Some(member.store), pen.lang),
        count => {
            vec![text!(pen.lang, "picture-old-learners", count), text!(pen.lang, "picture-old")]
        }
    };
    let full_wording = &wordings[..1];
    let normal = Font::normal(color).bold();
    let fits_in_full =
        pen.draw_first_fitting(name, full_wording, position, normal, max_width - 0.3 * pen.em);
    if !fits_in_full {
        let small = Font::small(color).bold();
        pen.draw_first_fitting(name, &wordings, position, small, max_width + 0.35 * pen.em);
    }
}

/// Draws the note below a replica's role: its term, a warning that its log is ahead or behind, or
/// an explanation of the role.
fn draw_note(
    pen: &mut Pen<'_>,
    detail: &RegionDetail,
    member: &RowMember,
    log_offset: Option<LogOffset>,
    band: Band,
    max_width: f64,
) {
    let shows_terms = pen.picture.scene.layers.has(Layer::Raft);
    let note = match mechanisms::note(detail, member, pen.lang) {
        Some(warning) if !shows_terms => Some((true, warning)),
        Some(_) | None => {
            role_notes::role_note(&detail.row, member, log_offset, shows_terms, pen.lang)
        }
    };
    let Some((is_warning, mut wordings)) = note else { return };

    // A contrast omits the explanations of roles. So does a leader that takes no writes, because
    // its disk is full or clients get no timestamps.
    let is_explanation = !is_warning && !shows_terms;
    let is_idle_leader =
        member.state == ReplicaState::Leader && (member.is_disk_full || !pen.panel.has_timestamps);
    if is_explanation && (pen.is_contrast() || is_idle_leader) {
        return;
    }

    // On a shared card, the count in the symbol needs the explanation more than the role does.
    if is_explanation
        && let Some(note) = role_notes::shared_card_note(&detail.row, member, pen.lang)
    {
        wordings.insert(0, note);
    }

    let font = if is_warning { Font::small(Color::Warn).bold() } else { Font::small(Color::Soft) };
    let max_lines = (band.height / (NOTE_LINE_HEIGHT * pen.em)).round() as usize;
    let lines = wordings.iter().find_map(|text| pen.wrapped(text, font, max_width, max_lines));
    for (index, line) in lines.iter().flatten().enumerate() {
        let y = band.top + (index as f64 + 0.5) * NOTE_LINE_HEIGHT * pen.em;
        pen.draw_text(
            ("note", member.store.0, index as u64),
            line,
            (pen.column_x(member.column), y),
            font,
        );
    }
}

/// The number of blocks in a log's stack, and their *pitch*: the distance from one to the next.
pub(crate) fn stack_size(pen: &Pen<'_>, body: ReplicaLayout) -> (u64, f64) {
    let height = body.logs.height - 0.4 * pen.em;
    // A block that shows its index has to be as tall as a line of text.
    let shows_indexes = pen.picture.scene.layers.has(Layer::Raft);
    let min_pitch_ems = if shows_indexes { 1.15 } else { 0.62 };
    // A contrast shows at most five blocks. Otherwise six, or more if they can be 1.6 ems apart.
    let max_count =
        if pen.is_contrast() { 5.0 } else { (height / (1.6 * pen.em)).floor().max(6.0) };
    let count = (height / (min_pitch_ems * pen.em)).floor().clamp(1.0, max_count);
    (count as u64, (height / count).min(1.7 * pen.em))
}

fn has_log_stack(member: &RowMember, body: ReplicaLayout) -> bool {
    body.logs.height > 0.0 && !matches!(member.state, ReplicaState::Stopped | ReplicaState::Dead)
}

/// Draws the entries of a replica's log that have these `indexes` as a stack of blocks.
fn draw_log_stack(
    pen: &mut Pen<'_>,
    detail: &RegionDetail,
    member: &RowMember,
    body: ReplicaLayout,
    logs: &LogSummary,
    indexes: &[u64],
) {
    let Some(log) = member.log else { return };

    let (_, pitch) = stack_size(pen, body);
    let shows_indexes = pen.picture.scene.layers.has(Layer::Raft);
    let color = replica_symbols::engine_color(member.engine);
    let last_safe_index = logs.safe_up_to(member, &log);
    for (level, &index) in (0..).zip(indexes) {
        // A learner may still have a write where the force leader has an internal entry.
        if member.state == ReplicaState::ForceLeader && !shows_indexes && log.is_internal(index) {
            continue;
        }
        // If the replica is behind, the entries in flight are dashed too, or its stack has a gap.
        let is_behind = logs.top_index > log.last_index;
        let is_missing = is_behind && index > log.drawn_index;
        // An entry that this replica lacks is dashed, one that may be discarded is amber, an
        // uncommitted one is hollow, and a committed one is filled.
        let (paint, exit) = if is_missing {
            (Paint::outline(Color::Warn, Stroke::Dashed), ExitAnimation::Fade)
        } else if index > log.drawn_index {
            // The entry's block is still drawn as a message in flight.
            continue;
        } else if index > last_safe_index {
            (Paint::tinted(Color::Warn, Stroke::Thick), ExitAnimation::Fall)
        } else if index > logs.committed {
            (Paint::outline(color, Stroke::Thin), ExitAnimation::Fade)
        } else {
            // The lowest block sinks out of the stack when a new entry arrives on top.
            let exit = if level == 0 { ExitAnimation::Sink } else { ExitAnimation::Fade };
            (Paint::fill(color.tint()), exit)
        };

        let entry_id = entry_id(detail, index);
        let area = block_area(pen, member, body, level, pitch);
        let block =
            pen.draw_rect(("block", member.store.0, entry_id), Depth::Mark, area, 0.25, paint);
        block.exit = exit;
        block.opacity = if is_missing { MISSING_OPACITY } else { 1.0 };
        if shows_indexes && !is_missing {
            let name = ("index", member.store.0, entry_id);
            pen.draw_text(name, &index.to_string(), area.center(), Font::small(Color::Ink)).exit =
                exit;
        }
    }
}

/// The ID of a log entry's block. It has the Region in its upper 32 bits. When the view changes to
/// another Region, the blocks are thus replaced, and not animated as if they were the same entries.
pub(crate) fn entry_id(detail: &RegionDetail, index: u64) -> u64 {
    detail.row.regions[0].0.wrapping_mul(1 << 32).wrapping_add(index)
}

/// Labels the highest missing or uncommitted block of a stack, if its state lasts and the
/// word fits. Each write is missing or uncommitted for a moment, and such a label would flicker.
fn draw_block_label(
    pen: &mut Pen<'_>,
    detail: &RegionDetail,
    member: &RowMember,
    body: ReplicaLayout,
    logs: &LogSummary,
    indexes: &[u64],
) {
    let (Some(log), Some(&top_index)) = (member.log, indexes.last()) else { return };
    let (_, pitch) = stack_size(pen, body);
    let area = block_area(pen, member, body, indexes.len() as u64 - 1, pitch);
    let shows_indexes = pen.picture.scene.layers.has(Layer::Raft);
    let has_room = area.band.height >= 1.12 * pen.em && !shows_indexes;
    if !has_room || pen.is_contrast() || pen.omits(Omission::Jargon) {
        return;
    }

    // The label of a slow link already explains the missing blocks behind it.
    let is_on_slow_link = matches!(member.link_fault, Some(LinkFault::Slow(_)));
    let lacks_several = top_index > log.last_index + 1;
    let is_commit_late = !detail.row.accepts_writes || detail.commits_slowly;
    let is_uncommitted = top_index > logs.committed && top_index <= log.drawn_index;
    let key = if member.state.leads() && is_uncommitted && is_commit_late {
        "picture-block-uncommitted"
    } else if lacks_several && !is_on_slow_link {
        "picture-block-missing"
    } else {
        return;
    };

    let name = ("block-label", member.store.0, 0);
    let font = Font::small(Color::Soft);
    pen.draw_first_fitting(
        name,
        &[pen.lang.text(key)],
        // The words have no capitals, and the "g" of "missing" would touch the outline.
        (area.span.middle(), area.band.middle() - 0.08 * pen.em),
        font,
        area.span.width - 0.7 * pen.em,
    );
}

/// The learner in whose card the Region's lost writes are drawn: the one that unsafe recovery has
/// destroyed for being ahead. `None` in a contrast, where both clusters have lost the writes and
/// the story's text says so once.
pub(crate) fn lost_writes_member<'a>(
    pen: &Pen<'_>,
    detail: &'a RegionDetail,
    body: ReplicaLayout,
) -> Option<&'a RowMember> {
    let has_room = body.logs.height >= 2.6 * pen.em;
    if detail.lost_writes == 0 || pen.is_contrast() || !has_room {
        return None;
    }
    let mut members = detail.row.members.iter();
    members.find(|member| member.is_destroyed && pen.panel.columns[member.column].is_running)
}

/// Draws the lost writes as a stack of struck-out blocks, with their number above it.
fn draw_lost_writes(pen: &mut Pen<'_>, detail: &RegionDetail, body: ReplicaLayout) {
    let Some(member) = lost_writes_member(pen, detail, body) else { return };
    let em = pen.em;
    let (_, pitch) = stack_size(pen, body);
    let card = pen.layout.cards[member.column];
    let font = Font::small(Color::Warn).bold();

    // A narrow card has the text in two lines, if that leaves room for a block.
    let max_lines = if body.logs.height >= 2.4 * em + pitch { 2 } else { 1 };
    let wordings = table_labels::lost_writes(detail.lost_writes, pen.lang);
    let fitting = wordings.iter().find_map(|text| pen.wrapped(text, font, card.width, max_lines));
    let lines = fitting.unwrap_or_default();

    // Draw as many blocks as fit below the text.
    let text_height = (lines.len() as f64 + 0.4) * em;
    let count = detail.lost_writes.min(((body.logs.height - text_height) / pitch) as u64);
    let overhang = 0.3 * em;
    for level in 0..count {
        let area = block_area(pen, member, body, level, pitch);
        pen.draw_rect(("lost", level, 0), Depth::Line, area, 0.25, Paint::fill(Color::WarnTint));
        let from = (area.span.left - overhang, area.band.middle());
        let to = (area.span.right() + overhang, area.band.middle());
        pen.draw_line(("lost", level, 1), from, to, Paint::outline(Color::Warn, Stroke::Thick));
    }

    let last_y = body.logs.bottom() - count as f64 * pitch - 0.75 * em;
    for (index, line) in lines.iter().enumerate() {
        let y = last_y - (lines.len() - 1 - index) as f64 * em;
        pen.draw_text(("lost-count", index as u64, 0), line, (card.middle(), y), font);
    }
}

/// The area of the block at `level` of a member's stack, counted from the bottom.
pub(crate) fn block_area(
    pen: &Pen<'_>,
    member: &RowMember,
    body: ReplicaLayout,
    level: u64,
    pitch: f64,
) -> Area {
    let card = pen.layout.cards[member.column];
    let y = body.logs.bottom() - 0.1 * pen.em - (level as f64 + 0.5) * pitch;
    // A tall block may have a label, which needs a margin within its outline.
    let height = (0.82 * pitch).max(pitch - 0.16 * pen.em);
    Area::centered_at((card.middle(), y), block_width(card.width, pen.em), height)
}

fn block_width(card_width: f64, em: f64) -> f64 {
    (0.72 * card_width).min(6.6 * em)
}

/// The quadratic curve between the replicas in the columns `from` and `to`: an arc over the cards,
/// or a straight line between neighbors if the lane is too low for an arc.
pub(crate) fn replica_path(
    layout: &PanelLayout,
    body: ReplicaLayout,
    em: f64,
    from: usize,
    to: usize,
) -> [Point; 3] {
    let start_x = layout.cards[from].middle();
    let end_x = layout.cards[to].middle();
    let columns_apart = from.abs_diff(to);
    if columns_apart == 1 && layout.pd_gap.height < 3.0 * em {
        let clearance = (1.15 * body.radius).copysign(end_x - start_x);
        return straight_curve(
            (start_x + clearance, body.symbol_y),
            (end_x - clearance, body.symbol_y),
        );
    }

    // A longer arc rises higher: into the lane, unless the symbols lie far below it.
    let symbol_top = body.symbol_y - body.radius;
    let lowest_apex = (layout.body.top - 0.25 * em).max(symbol_top - 1.5 * em);
    let highest_apex = (layout.pd_gap.top + 0.35 * layout.pd_gap.height).max(symbol_top - 3.6 * em);
    // From 0 between neighbors to 1 across all cards.
    let relative_length = (columns_apart - 1) as f64 / (layout.cards.len().max(4) - 2) as f64;
    let apex = lowest_apex + (highest_apex - lowest_apex) * relative_length.min(1.0);

    // A quadratic curve rises only half of the way to its control point, so that point is put twice
    // as far above the symbols as the intended apex.
    let control = (f64::midpoint(start_x, end_x), 2.0 * apex - symbol_top);
    [(start_x, symbol_top), control, (end_x, symbol_top)]
}

/// Draws the arc from the leader to a member that it can reach. The arc is dotted if the link has
/// a fault, the member does not answer, or a delivery to it fails.
fn draw_leader_link(
    pen: &mut Pen<'_>,
    detail: &RegionDetail,
    member: &RowMember,
    body: ReplicaLayout,
) {
    let Some(leader) = detail.row.members.iter().find(|member| member.state.leads()) else {
        return;
    };
    let columns = &pen.panel.columns;
    let is_partitioned = columns[leader.column].is_cut_from(&columns[member.column]);
    // A stray replica is no longer a member of the Region, so the leader sends it nothing.
    let is_running_member = columns[member.column].is_running && !member.state.is_stray();
    if leader.column == member.column || is_partitioned || !is_running_member {
        return;
    }

    // A line to a dead member can mean that the leader waits for it. A leader that takes writes
    // does not, so it gets the line only if the scene is about that member.
    if member.state == ReplicaState::Dead && detail.can_write && columns[member.column].is_dimmed {
        return;
    }

    let has_failed_delivery = FailedDelivery::for_store(detail, member.store).is_some();
    let paint = match member.link_fault {
        Some(LinkFault::Cut | LinkFault::DropsAll(_)) => return,
        Some(LinkFault::Slow(_) | LinkFault::Unreliable) => {
            Paint::outline(Color::Warn, Stroke::Dotted)
        }
        None if member.state.is_unresponsive() || has_failed_delivery => {
            Paint::outline(Color::Broken, Stroke::Dotted)
        }
        None => Paint::outline(Color::Kv, Stroke::Thin),
    };
    let curve = Shape::Curve(replica_path(pen.layout, body, pen.em, leader.column, member.column));
    pen.add_shape(("link", member.store.0, leader.store.0), Depth::Line, curve, paint);
    let is_named_in_card = pen.has_control(&ClickTarget::Link(member.store));
    if let Some(fault) = member.link_fault
        && !is_named_in_card
    {
        draw_link_fault(pen, detail, member, fault, body);
    }
}

/// Names the fault of the link to `member` in a pill above its card.
fn draw_link_fault(
    pen: &mut Pen<'_>,
    detail: &RegionDetail,
    member: &RowMember,
    fault: LinkFault,
    body: ReplicaLayout,
) {
    let Pen { em, layout, .. } = *pen;

    // Adjacent cards with the same fault share one label, which the leftmost draws.
    let has_same_fault = |column: &usize| {
        detail
            .row
            .members
            .iter()
            .any(|other| other.column == *column && other.link_fault == member.link_fault)
    };
    if member.column > 0 && has_same_fault(&(member.column - 1)) {
        return;
    }
    let from_here = member.column..pen.panel.columns.len();
    let last = from_here.take_while(has_same_fault).last().unwrap_or(member.column);
    let cards = layout.cards[member.column].through(layout.cards[last]);

    // If the lane is so low that the label would overlap PD's remark, the label is left out. The
    // dotted arc still shows the fault.
    let y = (layout.body.top - 0.7 * em).max(body.symbol_y - body.radius - 1.6 * em);
    if pen.panel.pd_activity.is_some() && y < pen.pd_remark_y() + 1.3 * em {
        return;
    }

    // The first wording has all the details, and is only the tooltip. The pill gets a shorter one.
    let font = Font::small(Color::Warn).bold();
    let wordings = link_fault(fault, pen.lang);
    let text = pen.first_fitting(&wordings[1..], font, cards.width + 0.6 * em).unwrap_or("!");
    let area = pen.draw_pill(("link-name", member.store.0, 0), text, (cards.middle(), y), font);
    pen.add_control(
        ControlRole::Button,
        ClickTarget::Link(member.store),
        wordings[0].clone(),
        area,
    );
}

/// Draws the legend of the log's blocks ("Each block is one write"), but only while the table is
/// healthy. It goes beside the leftmost stack or, without a gutter, into the footer.
fn draw_block_legend(pen: &mut Pen<'_>, detail: &RegionDetail, body: ReplicaLayout, blocks: u64) {
    let Pen { em, layout, lang, .. } = *pen;

    // The legend needs a tall enough stack in the first card to point at.
    let Some(first) = detail.row.members.first() else { return };
    // The blocks of a replica that gets no entries do not show how writes arrive.
    let gets_entries = !first.state.is_unresponsive()
        && !first.participation.is_out_of_reach()
        && !first.is_disk_full
        && first.link_fault != Some(LinkFault::Unreliable);
    let has_stack = first.column == 0 && gets_entries && first.log.is_some() && blocks > 0;
    let shows_losses = true;
    let status = table_labels::table_status(&detail.table, shows_losses, lang);
    let is_healthy = status.iter().all(|line| line.grade == Grade::Good);
    if !has_stack || !is_healthy || body.logs.height < 4.5 * em {
        return;
    }

    let (_, pitch) = stack_size(pen, body);
    let shows_internal = pen.picture.scene.layers.has(Layer::Raft);
    let key = if shows_internal { "picture-block-entry" } else { "picture-block-write" };
    let block_meaning = lang.text(key);
    if layout.gutter.width == 0.0 {
        draw_legend_in_footer(pen, block_meaning);
        return;
    }

    // Point at the third block from the bottom, or at the top one of a lower stack.
    let level = blocks.min(3);
    let lines = [lang.text("picture-block"), block_meaning];
    let block_y = body.logs.bottom() - 0.1 * em - (level as f64 - 0.5) * pitch;
    draw_legend_in_gutter(pen, body, lines, block_y);
}

/// Draws the blocks' legend on the right of the footer, unless the number of hidden Regions is
/// there, or the panel is part of a contrast.
fn draw_legend_in_footer(pen: &mut Pen<'_>, block_meaning: &str) {
    let Pen { em, layout, lang, .. } = *pen;
    if pen.is_contrast() || pen.panel.hidden_regions.is_some() {
        return;
    }
    let legend = [text!(lang, "picture-block-is", what = block_meaning)];
    let position = (layout.content.right(), layout.footer.bottom() - 0.5 * em);
    let font = Font::small(Color::Soft).align_right();
    let max_width = 0.6 * layout.content.width;
    pen.draw_first_fitting(("block-note", 0, 0), &legend, position, font, max_width);
}

/// Draws the blocks' legend as two lines in the gutter, with a line to the block at `block_y`.
fn draw_legend_in_gutter(pen: &mut Pen<'_>, body: ReplicaLayout, lines: [&str; 2], block_y: f64) {
    let Pen { em, layout, .. } = *pen;
    let font = Font::small(Color::Soft).align_right();
    let right = layout.gutter.right() - 0.8 * em;
    // The legend must not cover the Region's name and table below the application's box.
    let app_bottom = application::box_area(pen, body).map_or(0.0, |area| area.band.bottom());
    let scene = &pen.picture.scene;
    let notes_ems = if scene.is_authored && !scene.is_other_region { 2.6 } else { 3.9 };
    let y = block_y.max(app_bottom + notes_ems * em).min(layout.body.bottom() - 1.2 * em);
    pen.draw_text(("block-note", 0, 0), lines[0], (right, y - 0.55 * em), font);
    pen.draw_text(("block-note", 1, 0), lines[1], (right, y + 0.55 * em), font);

    let block_left = pen.column_x(0) - block_width(layout.cards[0].width, em) / 2.0;
    let paint = Paint::outline(Color::Dim, Stroke::Thin);
    pen.draw_line(
        ("block-note", 2, 0),
        (right + 0.25 * em, y),
        (block_left - 0.3 * em, block_y),
        paint,
    );
}
