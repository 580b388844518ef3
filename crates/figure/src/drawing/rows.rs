//! Tables with their status, and Regions as rows of marks.

use sim::store::Engine;
use text::text;
use view::EntityRef;
use view::picture::{Band, Block, Layout, Mark, Member, Rest, Row, Target};
use yew::{Html, classes, html};

use super::marks;
use super::pen::{
    Area, Control, Pen, SMALL, circle, group, horizontal, rect, ring, runs, width_in_ems,
};
use super::words::{self, Grade};

pub(super) fn draw(pen: &Pen<'_>) -> Html {
    let (picture, layout, em) = (pen.picture, pen.layout, pen.em);
    // The gutter holds the names of tables, and right of them those of the rows.
    let room = layout.gutter - if layout.gutter < 9.0 * em { 5.2 } else { 6.9 } * em;
    let rows = picture.blocks.iter().flat_map(|block| &block.rows);
    let widest = rows.map(|row| width_in_ems(&row_name(pen, row, room))).fold(0.0, f64::max);
    let split = layout.gutter - (widest * SMALL + 0.5) * em;
    let mut parts = vec![emphasis(pen)];
    for block in &picture.blocks {
        let rows = block.rows.iter().map(|one| row(pen, one, split, &row_name(pen, one, room)));
        parts.push(group("", [table(pen, block, split), group("", rows)]));
    }
    if picture.opened.is_none() {
        let (y, end) = (layout.heads.bottom() - 0.7 * em, layout.gutter - 0.3 * em);
        parts.push(pen.text("p-tiny p-soft", 1.0, y, pen.lang.text("picture-table")));
        parts.push(pen.text("p-tiny p-soft p-end", end, y, pen.lang.text("picture-region")));
    }
    parts.push(pen.text("p-strong", 1.0, layout.heads.top + em, pen.lang.text("picture-stores")));
    parts.extend(picture.rest.map(|one| rest(pen, one)));
    group("", parts)
}

/// The background of the tables and stores that a sentence speaks of.
fn emphasis(pen: &Pen<'_>) -> Html {
    let blocks = &pen.picture.blocks;
    let runs = runs(blocks, |block| block.is_emphasized).into_iter();
    let named = runs.filter(|(first, _)| blocks[*first].is_emphasized);
    let bands = named.map(|(first, last)| {
        let top = blocks[first].band.top;
        Band { top, height: blocks[last].band.bottom() - top }
    });
    group("", bands.map(|band| emphasized_columns(pen, band)))
}

pub(super) fn emphasized_columns(pen: &Pen<'_>, band: Band) -> Html {
    let columns = pen.picture.columns.iter().enumerate().filter(|(_, one)| one.is_emphasized);
    let area =
        |at| Area::around(pen.layout.x(at), band.middle(), pen.layout.card() - 4.0, band.height);
    group("", columns.map(|(at, _)| rect("p-emphasis", area(at), 4.0)))
}

/// A table's name, and as much of its status as there is room for, failures first.
fn table(pen: &Pen<'_>, block: &Block, width: f64) -> Html {
    let (name, mut status) = (words::tables(block, pen.lang), words::status(block, pen.lang));
    let said: Vec<String> = status.iter().map(|line| line.long.clone()).collect();
    let line = Layout::LINE * pen.em;
    let room = ((block.band.height / line + 0.3) as usize).max(1) - 1;
    let is_broken = room == 0 && status.iter().any(|line| line.grade == Grade::Broken);
    if room < status.len() {
        // While writes succeed, TiFlash says more than they do.
        if block.accepts_writes {
            status.rotate_left(1);
        }
        status.truncate(room);
    }
    let top = block.band.middle() - status.len() as f64 * line / 2.0;
    let shown = if is_broken { format!("✕ {name}") } else { name.clone() };
    let is_long = width < 1.06 * width_in_ems(&shown) * pen.em;
    let class = match block.tables.is_empty() {
        true => classes!("p-small", "p-soft"),
        false => {
            classes!("p-strong", is_long.then_some("p-small"), is_broken.then_some("p-broken"))
        }
    };
    let mut parts = vec![pen.text(class, 1.0, top, &pen.fit(&[&shown], 0.96 * width))];
    for (at, one) in status.iter().enumerate() {
        let class = match one.grade {
            Grade::Broken => "p-small p-broken",
            Grade::Partial => "p-small p-warn",
            Grade::Fine => "p-small p-whole",
        };
        let shown = pen.fit(&[&one.long, &one.short], width);
        parts.push(pen.text(class, 1.0, top + (at + 1) as f64 * line, &shown));
    }
    let [(table, full_name)] = &block.tables[..] else { return group("", parts) };
    let label = format!("{full_name}: {}", pen.lang.list(&said));
    let (target, area) = (EntityRef::Table(*table), Area { left: 0.0, width, band: block.band });
    pen.control(Control::Button, &Target::Entity(target), &label, area, group("", parts))
}

fn row_name(pen: &Pen<'_>, row: &Row, room: f64) -> String {
    let long = words::regions(row, pen.lang);
    // A bare ID among counts would be read as a count.
    let has_groups = pen.picture.rows().any(|row| 1 < row.regions.len());
    match row.regions[..] {
        [id] if has_groups => pen.fit(&[&long, &format!("Region {id}"), "×1"], room),
        [id] => pen.fit(&[&long, &format!("Region {id}"), &id.to_string(), "×1"], room),
        _ => pen.fit(&[&long, &format!("×{}", row.regions.len())], room.max(4.0 * pen.em)),
    }
}

fn row(pen: &Pen<'_>, row: &Row, split: f64, name: &str) -> Html {
    let (layout, y) = (pen.layout, row.band.middle());
    let class = classes!("p-small", "p-end", if row.differs { "p-strong" } else { "p-soft" });
    let name = pen.text(class, layout.gutter - 0.3 * pen.em, y, name);
    let area = Area { left: split, width: layout.gutter - split, band: row.band };
    let target = Target::Entity(EntityRef::Region(row.regions[0]));
    let label = words::row_in_full(pen, row);
    let radius = (0.44 * row.band.height).min(0.85 * pen.em);
    html! {
        <g data-regions={row.regions.len().to_string()}
            data-differs={row.differs.then_some("true")}>
            { pen.control(Control::Disclosure(false), &target, &label, area, name) }
            { edges(pen, row) }
            { members(pen, row, radius, Control::Cell) }
        </g>
    }
}

/// The edges from the leader: solid as far as members answer, and dashed beyond. A group has
/// them twice, so that it is not taken for one Region.
fn edges(pen: &Pen<'_>, row: &Row) -> Html {
    let x = |member: &Member| pen.layout.x(member.column);
    let members = || row.members.iter().filter(|member| member.mark != Mark::Stray);
    let is_led = members().any(|member| 0 < member.leads || member.mark == Mark::ForceLeader);
    let reached = || members().filter(|one| is_led && !one.mark.is_silent() && !one.is_cut_off);
    let Some((left, right)) = members().next().map(x).zip(members().next_back().map(x)) else {
        return Html::default();
    };
    let (from, to) = (reached().next().map_or(right, x), reached().next_back().map_or(right, x));
    let harmful = || members().filter(|one| !is_led || one.is_harmful || one.is_cut_off).map(x);
    let (first, last) = (harmful().fold(from, f64::min), harmful().fold(to, f64::max));
    let (faint, broken) = ("p-dashed p-faint", "p-dashed p-broken");
    let stretches = [
        (faint, left, first),
        (broken, first, from),
        ("p-edge", from, to),
        (broken, to, last),
        (faint, last, right),
    ];
    let offsets: &[f64] = if row.regions.len() == 1 { &[0.0] } else { &[-1.5, 1.5] };
    let mut lines = Vec::new();
    for (class, from, to) in stretches {
        let offsets = offsets.iter().filter(|_| from < to);
        lines.extend(offsets.map(|offset| horizontal(class, from, to, row.band.middle() + offset)));
    }
    group("", lines)
}

/// The marks of a row. Several in a folded card stand side by side.
pub(super) fn members(pen: &Pen<'_>, row: &Row, radius: f64, control: Control) -> Html {
    let (layout, y) = (pen.layout, row.band.middle());
    let mut parts = Vec::new();
    for together in row.members.chunk_by(|a, b| a.column == b.column) {
        let width = (layout.card() / together.len() as f64).min(3.0 * radius);
        let first = layout.x(together[0].column) - width * (together.len() - 1) as f64 / 2.0;
        if 1 < together.len() {
            parts.push(horizontal("p-edge", first, first + width * (together.len() - 1) as f64, y));
        }
        for (at, member) in together.iter().enumerate() {
            let area = Area::around(first + at as f64 * width, y, width, row.band.height);
            let shape = mark(pen, row, member, area.middle(), radius.min(0.45 * width));
            let target = Target::Entity(EntityRef::Peer(row.regions[0], member.store));
            parts.push(pen.control(
                control,
                &target,
                &words::member(pen, row, member),
                area,
                shape,
            ));
        }
    }
    let around = |class, at: &usize| circle(class, layout.x(*at), y, radius + 2.0);
    parts.extend(row.wanted.iter().map(|at| around("p-dashed p-whole p-wanted", at)));
    parts.extend(row.stale_in_pd.iter().map(|at| around("p-dashed p-warn", at)));
    group("", parts)
}

fn mark(pen: &Pen<'_>, row: &Row, member: &Member, x: f64, radius: f64) -> Html {
    let (column, y) = (&pen.picture.columns[member.column], row.band.middle());
    let tone = match member.mark == Mark::Learner && column.engine != Engine::TiFlash {
        true => "p-dim",
        false => marks::tone_class(member.mark, member.is_harmful),
    };
    let is_minor = member.mark == Mark::Dead && !member.is_harmful;
    let radius = if is_minor { (0.55 * radius).max(5.0) } else { radius };
    // The edge must not show through a hollow mark.
    let is_hollow =
        !matches!(member.mark, Mark::Follower | Mark::Learner | Mark::Dead | Mark::Down);
    let ground = if column.is_running { "p-paper" } else { "p-sunk" };
    let is_ringed = matches!(member.mark, Mark::Leader | Mark::ForceLeader);
    let ground =
        is_hollow.then(|| circle(ground, x, y, if is_ringed { radius } else { 0.65 * radius }));
    let share = member.leads as f64 / row.regions.len() as f64;
    let leads =
        (0.0 < share && share < 1.0).then(|| ring("p-ring p-ink", x, y, 0.92 * radius, share));
    [ground, Some(marks::draw(member.mark, tone, x, y, radius)), leads]
        .into_iter()
        .flatten()
        .collect()
}

fn rest(pen: &Pen<'_>, Rest { regions, troubled, band }: Rest) -> Html {
    let (tone, text) = match troubled {
        0 => ("p-soft", text!(pen.lang, "picture-rest", regions)),
        _ => ("p-broken", text!(pen.lang, "picture-rest-troubled", regions, troubled)),
    };
    let x = f64::midpoint(pen.layout.gutter, pen.layout.width);
    pen.pill(tone, Area { band, ..pen.pill_area(x, band.middle(), &text) }, &text)
}
