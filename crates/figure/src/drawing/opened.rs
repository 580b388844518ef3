//! The opened Region: roles, election timers, terms, and the end of each replica's Raft log.

use text::text;
use view::EntityRef;
use view::picture::{Band, Mark, Member, Opened, Part, ReplicaLog, Target};
use yew::{Html, classes};

use super::pen::{Area, Control, Pen, arc, circle, group, horizontal, rect, ring};
use super::{rows, words};

/// The most log entries that a card shows.
const MOST_ENTRIES: u64 = 8;

/// How high the arc between two columns rises: longer arcs pass over shorter ones.
pub(super) fn rise(pen: &Pen<'_>, from: usize, to: usize) -> f64 {
    let room = pen.layout.opened_y() - pen.layout.opened.top - 0.6 * pen.em;
    let longest = pen.picture.columns.len().max(2) - 1;
    room * (0.3 + 0.7 * from.abs_diff(to) as f64 / longest as f64)
}

/// The heights of the lines below the marks.
struct Lines {
    role: f64,
    log: Band,
    last: f64,
    term: f64,
}

pub(super) fn draw(pen: &Pen<'_>) -> Html {
    let Some(opened) = &pen.picture.opened else { return group("", []) };
    let (layout, row) = (pen.layout, &opened.row);
    let step = (layout.opened.bottom() - row.band.bottom()) / 4.4;
    let at = |line: f64| row.band.bottom() + line * step;
    let log = Band { top: at(1.1), height: 1.05 * step };
    let lines = Lines { role: at(0.45), log, last: at(2.75), term: at(3.7) };
    let radius = (0.42 * row.band.height).min(0.36 * layout.card());
    let is_emphasized = matches!(pen.picture.emphasized, Some(Part::Tables(_)));
    let band = Band { height: layout.opened.bottom() - row.band.top - 2.0, ..row.band };
    let parts = [
        if is_emphasized { rows::emphasized_columns(pen, band) } else { Html::default() },
        names(pen, opened, &lines),
        edges(pen, opened),
        rows::members(pen, row, radius, Control::Button),
        group("p-inert", row.members.iter().map(|one| replica(pen, opened, one, &lines, radius))),
        horizontal("p-rule", 0.0, layout.width - 2.0, layout.opened.bottom()),
    ];
    group("p-opened", parts)
}

fn names(pen: &Pen<'_>, opened: &Opened, lines: &Lines) -> Html {
    let (layout, lang, region) = (pen.layout, pen.lang, opened.row.regions[0]);
    let y = opened.row.band.middle() - 0.7 * pen.em;
    let small =
        |y, text: &[&str]| pen.text("p-small p-soft", 1.0, y, &pen.fit(text, layout.gutter));
    let name =
        pen.fit(&[&format!("▾ Region {region}"), &format!("▾ {region}")], 0.82 * layout.gutter);
    let table = opened.table.as_deref().map(words::short_name).unwrap_or_default();
    let title = group("", [pen.text("p-strong", 1.0, y, &name), small(y + 1.2 * pen.em, &[table])]);
    let band = Band { top: y - 0.8 * pen.em, height: 2.7 * pen.em };
    let area = Area { left: 0.0, width: layout.gutter - 2.0, band };
    let (target, label) = (EntityRef::Region(region), words::row_in_full(pen, &opened.row));
    let parts = [
        pen.control(Control::Disclosure(true), &Target::Entity(target), &label, area, title),
        small(lines.log.middle(), &[lang.text("picture-log-long"), lang.text("picture-log")]),
        small(lines.last, &[lang.text("picture-last-entry")]),
        small(lines.term, &[lang.text("picture-term")]),
    ];
    group("", parts)
}

fn edges(pen: &Pen<'_>, Opened { row, .. }: &Opened) -> Html {
    let leads = |member: &&Member| matches!(member.mark, Mark::Leader | Mark::ForceLeader);
    let Some(leader) = row.members.iter().find(leads) else { return group("", []) };
    let others = row.members.iter().filter(|member| !leads(member) && member.mark != Mark::Stray);
    let edge = |member: &Member| {
        let class = match (member.is_harmful || member.is_cut_off, member.mark.is_silent()) {
            (true, _) => "p-dashed p-broken",
            (false, true) => "p-dashed p-dim",
            (false, false) => "p-edge",
        };
        let (from, to) = (pen.layout.x(leader.column), pen.layout.x(member.column));
        arc(class, from, to, row.band.middle(), rise(pen, leader.column, member.column))
    };
    group("", others.map(edge))
}

fn replica(pen: &Pen<'_>, opened: &Opened, member: &Member, lines: &Lines, radius: f64) -> Html {
    let (x, y, lang) = (pen.layout.x(member.column), opened.row.band.middle(), pen.lang);
    let log = opened.logs.iter().find(|log| log.store == member.store);
    let line = |tone: &'static str, y: f64, wordings: &[&str]| {
        let size = if pen.layout.is_narrow && y == lines.role { "p-tiny" } else { "p-small" };
        let room = pen.layout.card() * if size == "p-tiny" { 1.2 } else { 1.0 };
        pen.text(classes!(size, "p-middle", tone), x, y, &pen.fit(wordings, room))
    };
    let role = match log.is_some_and(|log| log.is_candidate) {
        true => lang.text("picture-candidate"),
        false => lang.text(words::mark(member.mark)[0]),
    };
    let leader =
        opened.row.members.iter().find(|one| one.mark == Mark::Leader).map(|one| one.store);
    let is_led_awake = opened.logs.iter().any(|log| Some(log.store) == leader && !log.is_asleep);
    let long = match log {
        // Followers stop their timers under a busy leader too, which is not worth a word.
        Some(ReplicaLog { is_asleep: true, .. })
            if member.mark != Mark::Learner && !is_led_awake =>
        {
            text!(lang, "picture-asleep", role)
        }
        Some(ReplicaLog { timer: Some((ticks @ 3.., timeout)), is_candidate: false, .. }) => {
            text!(lang, "picture-timer", seconds = timeout.saturating_sub(*ticks))
        }
        _ if member.mark == Mark::Learner => lang.text("picture-learner-long").to_owned(),
        Some(_) | None => role.to_owned(),
    };
    let tone = if member.is_harmful { "p-broken" } else { "p-ink" };
    let mut parts = vec![line(tone, lines.role, &[&long, role, ""])];
    match log {
        Some(log) => {
            let newest = opened.logs.iter().map(|log| log.last).max().unwrap_or_default();
            let tone = if log.last == newest { "p-strong" } else { "p-soft" };
            parts.push(entries(pen, member, log, newest, lines.log));
            parts.push(line(tone, lines.last, &[&log.last.to_string()]));
            parts.push(line("p-soft", lines.term, &[&log.term.to_string()]));
            if let Some((ticks, timeout)) = log.timer {
                parts.push(circle("p-rule", x, y, radius));
                parts.push(ring("p-timer", x, y, radius, ticks as f64 / timeout as f64));
            }
        }
        None if opened.logs.is_empty() => {}
        None => parts.push(line(tone, lines.log.middle(), &[lang.text("picture-no-log"), "–"])),
    }
    group("", parts)
}

/// The same range of entries in every card, so that a longer log reaches further. Committed
/// entries are filled.
fn entries(pen: &Pen<'_>, member: &Member, log: &ReplicaLog, newest: u64, band: Band) -> Html {
    let card = pen.cards(member.column, member.column, band);
    let room = card.width - (0.6 * pen.em).min(0.15 * card.width);
    let numbered = (room / ((0.42 * newest.to_string().len() as f64 + 0.55) * pen.em)) as u64;
    let has_numbers = 4 <= numbered;
    let count = if has_numbers { numbered.min(MOST_ENTRIES) } else { 6 };
    let (first, width) = (newest.saturating_sub(count) + 1, room / count as f64);
    let mut parts = Vec::new();
    for index in first..=newest {
        let x = card.middle() - room / 2.0 + ((index - first) as f64 + 0.5) * width;
        let class = match index {
            _ if log.last < index => "p-absent",
            _ if log.committed < index => "p-uncommitted",
            _ if member.mark.is_silent() => "p-committed p-soft",
            _ => "p-committed",
        };
        let cell = rect("", Area::around(x, band.middle(), 0.84 * width, band.height), width / 8.0);
        let number = (has_numbers && index <= log.last)
            .then(|| pen.text("p-tiny p-middle", x, band.middle() - 1.0, &index.to_string()));
        parts.push(group(class, [cell].into_iter().chain(number)));
    }
    group("", parts)
}
