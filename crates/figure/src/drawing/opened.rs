//! One Region from close by: the replicas with their roles, the arcs from the leader, and the Raft
//! logs as stacks of blocks.

use text::text;
use view::EntityRef;
use view::picture::{Band, Column, Layout, Mark, Member, Opened, ReplicaLog, Target};
use view::scene::{Grade, Layer};
use view::state::cluster_view::Space;
use view::state::links::LinkFault;

use super::item::{Area, Color, Depth, Exit, Glyph, Paint, Point, Role, Shape, Stroke};
use super::pen::{Font, Pen, straight};
use super::{marks, words};

/// The index before the first entry of every Region's log. TiKV: `RAFT_INIT_LOG_INDEX`.
const INIT_LOG_INDEX: u64 = 5;

/// The parts of a card's body in a close view.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Body {
    pub(super) mark_y: f64,
    /// The radius of a leader's ring.
    pub(super) radius: f64,
    role: Band,
    notes: Band,
    logs: Band,
}

impl Body {
    /// Shares out the height. The role comes first, then the logs, and explanations last.
    pub(super) fn of(pen: &Pen<'_>) -> Body {
        let (em, body) = (pen.em, pen.layout.body);
        // The side of a small contrast needs its room for the symbols.
        let has_logs = pen.picture.scene.layers.has(Layer::Logs)
            && (!pen.is_contrast() || body.height > 7.0 * em || has_remarks(pen));
        let running = pen.cards().filter(|(_, it, _)| it.is_running && !it.is_bystander);
        let narrowest = running.map(|(.., card)| card.width).fold(9.0 * em, f64::min);
        let share = if has_logs { 0.32 } else { 0.62 };
        let highest = if has_logs { 4.5 } else { 5.5 };
        let mark =
            (share * body.height).clamp(2.2 * em, highest * em).min(narrowest).min(body.height);
        let role = if body.height - mark >= 1.15 * em { 1.15 * em } else { 0.0 };
        let free = body.height - mark - role;
        let wanted_lines = match narrowest / em {
            _ if pen.is_contrast() && !has_remarks(pen) => 0.0,
            8.6.. => 1.0,
            4.3.. => 2.0,
            _ if has_remarks(pen) => 2.0,
            _ => 0.0,
        };
        let least_logs = if has_logs { 2.9 * em } else { 0.0 };
        let notes = wanted_lines * 1.1 * em;
        let notes = if free - notes >= least_logs { notes } else { 0.0 };
        let logs = if has_logs && free - notes >= 1.6 * em { free - notes } else { 0.0 };
        // Without logs, the symbol and its words stand in the middle of the card.
        let mark = Band { top: body.top + (free - notes - logs) / 2.0, height: mark };
        let role = mark.then(role);
        let notes = role.then(notes);
        Body {
            mark_y: mark.middle() + 0.06 * mark.height,
            radius: 0.39 * mark.height,
            role,
            notes,
            logs: notes.then(logs),
        }
    }
}

/// Whether a replica on any side has a note about its state.
fn has_remarks(pen: &Pen<'_>) -> bool {
    let has_terms = pen.picture.scene.layers.has(Layer::Raft);
    pen.picture.panels.iter().any(|panel| {
        let Some(opened) = &panel.opened else { return false };
        let logs = Logs::of(opened, &panel.columns);
        opened.row.members.iter().any(|member| has_terms || logs.lead(member).is_some())
    })
}

/// The state of all logs of a Region, against which each one is ahead or behind.
pub(super) struct Logs {
    /// The index of the highest block.
    top: u64,
    /// The highest index that any replica knows to be committed.
    committed: u64,
    /// The last index of the voter that a learner is compared with: the best one that could lead
    /// next, or under a working leader the slowest.
    rival: Option<u64>,
    /// Under a working leader, the column of the one learner that the scene is about.
    singled_out: Option<usize>,
    term: u64,
}

/// A log that differs from the others in a way that matters.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lead {
    Ahead,
    Behind,
}

impl Logs {
    pub(super) fn of(opened: &Opened, columns: &[Column]) -> Logs {
        let members = &opened.row.members;
        let all = || members.iter().filter_map(|member| Some((member, member.log?)));
        let live = || all().filter(|(member, _)| !member.mark.is_silent());
        let committed = all().map(|(_, log)| log.committed).max().unwrap_or(0);
        let voters = live().filter(|(member, _)| !member.is_learner).map(|(_, log)| log.last);
        // What a stopped leader has committed counts too: the others lack it.
        let stopped = all().filter(|(member, _)| member.mark == Mark::Stopped);
        let highest =
            live().map(|(_, log)| log.landed).chain(stopped.map(|(_, log)| log.committed));
        let leader = members.iter().find(|member| member.mark == Mark::Leader);
        // Under a leader, a learner is ahead only in a scene that singles it out.
        let named = Vec::from_iter(members.iter().filter(|it| !columns[it.column].is_dimmed));
        let singled_out = match named[..] {
            [only] if only.is_learner && leader.is_some() => Some(only.column),
            _ => None,
        };
        let rival = match leader {
            None => voters.max(),
            Some(_) if singled_out.is_some() => voters.min(),
            Some(_) => None,
        };
        Logs {
            top: leader.and_then(|it| it.log).map_or(highest.max().unwrap_or(0), |it| it.landed),
            committed,
            rival,
            singled_out,
            term: live().map(|(_, log)| log.term).max().unwrap_or(0),
        }
    }

    fn rival_of(&self, member: &Member) -> Option<u64> {
        if self.singled_out.is_none_or(|column| column == member.column) {
            self.rival
        } else {
            None
        }
    }

    /// The index above which a member's entries are at risk: no voter that could lead has them, or
    /// a deposed leader has appended them alone.
    fn safe_up_to(&self, member: &Member, log: &ReplicaLog) -> u64 {
        if member.is_learner {
            self.rival_of(member).unwrap_or(u64::MAX)
        } else if member.mark == Mark::StrandedLeader || log.term < self.term {
            log.committed
        } else {
            u64::MAX
        }
    }

    /// Whether a member is ahead or behind in a way that the scene should remark on.
    pub(super) fn lead(&self, member: &Member) -> Option<Lead> {
        let (log, rival) = (member.log?, self.rival_of(member)?);
        if member.mark.is_silent() {
            None
        } else if member.is_learner && log.last > rival {
            Some(Lead::Ahead)
        } else {
            (log.last < self.committed).then_some(Lead::Behind)
        }
    }
}

pub(super) fn draw(pen: &mut Pen<'_>) {
    let Some(opened) = &pen.panel.opened else { return };
    let (body, logs) = (Body::of(pen), Logs::of(opened, &pen.panel.columns));
    // A fold shows its best member. A folded zone shows none.
    for members in opened.row.members.chunk_by(|a, b| a.column == b.column) {
        let member = &members[0];
        if !pen.panel.columns[member.column].is_lost_zone {
            replica(pen, opened, member, body, &logs);
            stack(pen, opened, member, body, &logs);
            link(pen, opened, member, body);
        }
    }
    lost_writes(pen, opened, body);
    explain_blocks(pen, opened, body);
}

fn replica(pen: &mut Pen<'_>, opened: &Opened, member: &Member, body: Body, logs: &Logs) {
    let (em, lang, card) = (pen.em, pen.lang, pen.layout.cards[member.column]);
    let (region, store, x) = (opened.row.regions[0], member.store, card.middle());
    let center = (x, body.mark_y);
    marks::draw(pen, region.0, member, center, body.radius.min(0.42 * card.width), 1.0);
    if opened.row.wanted.contains(&member.column) {
        let paint = Paint::line(Color::Ink, Stroke::Dotted);
        pen.glyph(("wanted", region.0, store.0), Glyph::Circle, center, 1.2 * body.radius, paint);
    }
    let area = Area::new(card, pen.layout.body);
    let label = words::member(&opened.row, member, lang);
    pen.control(
        Role::Replica(member.mark),
        Target::Entity(EntityRef::Peer(region, store)),
        label,
        area,
    );
    if member.mark == Mark::Stopped || !pen.panel.columns[member.column].is_running {
        return;
    }

    // An election timer is shown once it matters: when heartbeats are overdue.
    let timer = member.log.and_then(|log| log.timer).filter(|(ticks, _)| *ticks > 2);
    if let (Some((ticks, timeout)), true) = (timer, opened.can_elect) {
        let (glyph, paint) =
            (Glyph::Timer(ticks as f64 / timeout as f64), Paint::line(Color::Warn, Stroke::Thick));
        pen.glyph(("timer", store.0, 0), glyph, center, body.radius, paint);
    }

    let (color, room) = (marks::color(pen, member), card.width - 0.35 * em);
    if body.role.height > 0.0 {
        let (name, at) = (("role-name", store.0, 0), (x, body.role.middle()));
        let wordings = words::role(member, opened.replaced == Some(store), lang);
        if !pen.write_fitting(name, &wordings[..1], at, Font::normal(color).bold(), room) {
            pen.write_fitting(name, &wordings, at, Font::small(color).bold(), room + 0.3 * em);
        }
    }
    let has_terms = pen.picture.scene.layers.has(Layer::Raft);
    let Some((is_remark, wordings)) =
        words::note(&opened.row, member, logs.lead(member), has_terms, lang)
    else {
        return;
    };
    // A follower on a full disk does not copy, whatever its role means.
    let is_full = pen.panel.columns[member.column].space == Space::Full;
    if !is_remark && !has_terms && (pen.is_contrast() || is_full) {
        return;
    }
    let font = if is_remark { Font::small(Color::Warn).bold() } else { Font::small(Color::Soft) };
    let most = (body.notes.height / (1.1 * em)).round() as usize;
    let lines = wordings.iter().find_map(|words| pen.wrapped(words, font, room, most));
    for (at, line) in lines.iter().flatten().enumerate() {
        let y = body.notes.top + (at as f64 + 0.5) * 1.1 * em;
        pen.write(("note", store.0, at as u64), line, (x, y), font);
    }
}

/// The number of blocks in a stack, and the distance from one to the next.
fn stack_size(pen: &Pen<'_>, body: Body) -> (u64, f64) {
    let room = body.logs.height - 0.4 * pen.em;
    let has_indexes = pen.picture.scene.layers.has(Layer::Raft);
    let least = if has_indexes { 1.15 } else { 0.62 };
    let most = if pen.is_contrast() { 5.0 } else { (room / (1.6 * pen.em)).floor().max(6.0) };
    let count = (room / (least * pen.em)).floor().clamp(1.0, most);
    (count as u64, (room / count).min(1.7 * pen.em))
}

/// The last entries of a log. All stacks show the same indexes, so their heights compare.
fn stack(pen: &mut Pen<'_>, opened: &Opened, member: &Member, body: Body, logs: &Logs) {
    let Some(log) = member.log else { return };
    if body.logs.height == 0.0 || matches!(member.mark, Mark::Stopped | Mark::Dead) {
        return;
    }
    let (count, pitch) = stack_size(pen, body);
    let color = marks::engine_color(member.engine);
    let first = logs.top.saturating_sub(count).max(INIT_LOG_INDEX) + 1;
    let safe = logs.safe_up_to(member, &log);
    for index in first..=logs.top {
        let area = block_area(pen, member, body, index - first, pitch);
        let (paint, exit) = if index > log.last {
            (Paint::line(Color::Warn, Stroke::Dashed), Exit::Fade)
        } else if index > log.landed {
            continue;
        } else if index > safe {
            (Paint::tinted(Color::Warn, Stroke::Thick), Exit::Fall)
        } else if index > logs.committed {
            (Paint::line(color, Stroke::Thin), Exit::Fade)
        } else {
            (Paint::fill(color.tint()), if index == first { Exit::Sink } else { Exit::Fade })
        };
        // Region and index in one ID: another Region's blocks must not take these places.
        let entry = opened.row.regions[0].0.wrapping_mul(1 << 32).wrapping_add(index);
        let block = pen.rect(("block", member.store.0, entry), Depth::Mark, area, 0.25, paint);
        // A missing block is faint, so that the stack looks shorter.
        (block.exit, block.opacity) = (exit, if index > log.last { 0.55 } else { 1.0 });
        if pen.picture.scene.layers.has(Layer::Raft) && index <= log.last {
            let name = ("index", member.store.0, entry);
            pen.write(name, &index.to_string(), area.center(), Font::small(Color::Ink)).exit = exit;
        }
    }
}

/// The learner in whose place the Region's lost writes are drawn: unsafe recovery has destroyed it
/// for being ahead. A contrast leaves them to the narrator, since its other side has lost them too.
pub(super) fn lost_with<'a>(pen: &Pen<'_>, opened: &'a Opened, body: Body) -> Option<&'a Member> {
    if opened.lost_writes == 0 || pen.is_contrast() || body.logs.height < 2.6 * pen.em {
        return None;
    }
    let mut members = opened.row.members.iter();
    members.find(|member| member.is_destroyed && pen.panel.columns[member.column].is_running)
}

/// The lost writes as blocks that are struck out, below their number.
fn lost_writes(pen: &mut Pen<'_>, opened: &Opened, body: Body) {
    let Some(member) = lost_with(pen, opened, body) else { return };
    let (em, card, (_, pitch)) = (pen.em, pen.layout.cards[member.column], stack_size(pen, body));
    let count = opened.lost_writes.min(((body.logs.height - 1.4 * em) / pitch) as u64);
    for place in 0..count {
        let area = block_area(pen, member, body, place, pitch);
        pen.rect(("lost", place, 0), Depth::Line, area, 0.25, Paint::fill(Color::WarnTint));
        let (y, beyond) = (area.band.middle(), 0.3 * em);
        let (from, to) = ((area.span.left - beyond, y), (area.span.right() + beyond, y));
        pen.line(("lost", place, 1), from, to, Paint::line(Color::Warn, Stroke::Thick));
    }
    let at = (card.middle(), body.logs.bottom() - count as f64 * pitch - 0.75 * em);
    let (wordings, font) = (words::lost(opened.lost_writes, pen.lang), Font::small(Color::Warn));
    pen.write_fitting(("lost-count", 0, 0), &wordings, at, font.bold(), card.width);
}

/// The block at a place of a member's stack, counted from the bottom.
fn block_area(pen: &Pen<'_>, member: &Member, body: Body, place: u64, pitch: f64) -> Area {
    let card = pen.layout.cards[member.column];
    let y = body.logs.bottom() - 0.1 * pen.em - (place as f64 + 0.5) * pitch;
    Area::around((card.middle(), y), (0.62 * card.width).min(6.0 * pen.em), 0.82 * pitch)
}

/// The way between the replicas in two columns: an arc over the cards, or a straight line between
/// neighbors where the lane is too low for one.
pub(super) fn way(layout: &Layout, body: Body, em: f64, from: usize, to: usize) -> [Point; 3] {
    let (start, end) = (layout.cards[from].middle(), layout.cards[to].middle());
    let distance = from.abs_diff(to);
    if distance == 1 && layout.lane.height < 3.0 * em {
        let clear = (1.15 * body.radius).copysign(end - start);
        return straight((start + clear, body.mark_y), (end - clear, body.mark_y));
    }
    let y = body.mark_y - body.radius;
    let (lowest, highest) =
        (layout.body.top - 0.25 * em, layout.lane.top + 0.35 * layout.lane.height);
    // Symbols in the middle of high cards keep their arcs low.
    let (lowest, highest) = (lowest.max(y - 1.5 * em), highest.max(y - 3.6 * em));
    let share = (distance - 1) as f64 / (layout.cards.len().max(4) - 2) as f64;
    let apex = lowest + (highest - lowest) * share.min(1.0);
    [(start, y), (f64::midpoint(start, end), 2.0 * apex - y), (end, y)]
}

/// The arc from the leader to a member.
fn link(pen: &mut Pen<'_>, opened: &Opened, member: &Member, body: Body) {
    let Some(leader) = opened.row.members.iter().find(|it| it.mark.leads()) else { return };
    let columns = &pen.panel.columns;
    let is_apart = columns[leader.column].is_cut_from(&columns[member.column]);
    let is_there = columns[member.column].is_running && member.mark != Mark::Stray;
    if leader.column == member.column || is_apart || !is_there {
        return;
    }
    let paint = match member.link {
        Some(LinkFault::Cut) => return,
        Some(LinkFault::Slow(_) | LinkFault::Unreliable) => {
            Paint::line(Color::Warn, Stroke::Dotted)
        }
        None if member.mark.is_silent() => Paint::line(Color::Broken, Stroke::Dotted),
        None => Paint::line(Color::Kv, Stroke::Thin),
    };
    let curve = Shape::Curve(way(pen.layout, body, pen.em, leader.column, member.column));
    pen.add(("link", member.store.0, leader.store.0), Depth::Line, curve, paint);
    let Some(fault) = member.link else { return };
    // Neighbors behind the same kind of link share one label.
    let members = &opened.row.members;
    let is_alike =
        |column: &usize| members.iter().any(|it| it.column == *column && it.link == member.link);
    if member.column.checked_sub(1).is_some_and(|before| is_alike(&before)) {
        return;
    }
    let last = (member.column..columns.len()).take_while(is_alike).last().unwrap_or(member.column);
    let card = pen.layout.cards[member.column].through(pen.layout.cards[last]);
    let font = Font::small(Color::Warn).bold();
    let wordings = words::link(fault, pen.lang);
    let words = pen.fitting(&wordings[1..], font, card.width + 0.6 * pen.em).unwrap_or("!");
    let y = (pen.layout.body.top - 0.7 * pen.em).max(body.mark_y - body.radius - 1.6 * pen.em);
    // A low lane has room for PD's remark alone. The arc still shows the fault.
    if pen.panel.pd.is_some() && y < super::pd::remark_y(pen) + 1.3 * pen.em {
        return;
    }
    let area = pen.pill(("link-name", member.store.0, 0), words, (card.middle(), y), font);
    pen.control(Role::Button, Target::Link(member.store), wordings[0].clone(), area);
}

/// Says what a block is while all is well: beside the first stack, or else in a free footer.
fn explain_blocks(pen: &mut Pen<'_>, opened: &Opened, body: Body) {
    let (em, layout) = (pen.em, pen.layout);
    let first = opened.row.members.first().filter(|it| it.column == 0 && !it.mark.is_silent());
    let Some(log) = first.and_then(|member| member.log) else { return };
    let is_quiet =
        words::status(&opened.table, true, pen.lang).iter().all(|it| it.grade == Grade::Good);
    if body.logs.height < 4.5 * em || !is_quiet || log.last <= INIT_LOG_INDEX {
        return;
    }
    let (count, pitch) = stack_size(pen, body);
    let shown = count.min(log.last - INIT_LOG_INDEX);
    let what = if log.writes > shown { "picture-block-write" } else { "picture-block-entry" };
    let font = Font::small(Color::Soft).at_end();
    if layout.gutter.width == 0.0 {
        if !pen.is_contrast() && pen.panel.rest.is_none() {
            let words = text!(pen.lang, "picture-block-is", what = pen.lang.text(what));
            let at = (layout.content.right(), layout.footer.bottom() - 0.5 * em);
            pen.write_fitting(("block-note", 0, 0), &[words], at, font, 0.6 * layout.content.width);
        }
        return;
    }
    let right = layout.gutter.right() - 0.8 * em;
    let y = body.logs.bottom() - 0.1 * em - (shown.min(3) as f64 - 0.5) * pitch;
    let y = y.min(layout.body.bottom() - 1.2 * em);
    pen.write(
        ("block-note", 0, 0),
        &text!(pen.lang, "picture-block"),
        (right, y - 0.55 * em),
        font,
    );
    pen.write(("block-note", 1, 0), pen.lang.text(what), (right, y + 0.55 * em), font);
    let block = pen.x(0) - (0.31 * layout.cards[0].width).min(3.0 * em) - 0.3 * em;
    let paint = Paint::line(Color::Dim, Stroke::Thin);
    pen.line(("block-note", 2, 0), (right + 0.25 * em, y), (block, y), paint);
}
