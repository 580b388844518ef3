//! The address cache at the foot of each card.

use text::text;
use view::picture::{Band, CacheEntry, CacheState, Column, Layout, Part, Target};
use yew::{Html, classes};

use super::pen::{Area, Control, Pen, SMALL, group, horizontal, rect, width_in_ems};
use super::{rows, words};

pub(super) fn draw(pen: &Pen<'_>) -> Html {
    let (layout, lang) = (pen.layout, pen.lang);
    if layout.cache_lines == 0 {
        return group("", []);
    }
    let is_emphasized = pen.picture.emphasized == Some(Part::Caches);
    let band = Band { top: layout.caches.top + 2.0, height: layout.caches.height - 4.0 };
    let size = (layout.gutter < 9.0 * pen.em).then_some("p-small");
    let mut parts = vec![
        if is_emphasized { rows::emphasized_columns(pen, band) } else { Html::default() },
        pen.text(classes!("p-strong", size), 1.0, line_y(pen, 0), lang.text("picture-cache")),
    ];
    // Narrow cards have only a sign for these states, so the notes explain it.
    let entries = || pen.picture.columns.iter().flat_map(|column| &column.cache);
    let mut notes = Vec::new();
    if layout.card() < 7.0 * pen.em
        && entries().any(|one| matches!(one.state, CacheState::Retrying(_)))
    {
        notes.push(["picture-cache-sign-retry"; 2]);
    }
    if layout.card() < 7.0 * pen.em && entries().any(|one| one.state == CacheState::Blacklisted) {
        notes.push(["picture-cache-sign-blacklisted"; 2]);
    }
    let general = [
        ["picture-cache-what", "picture-cache-what-short"],
        ["picture-cache-age", "picture-cache-age-short"],
    ];
    let room = (layout.cache_lines - 1).saturating_sub(notes.len());
    let notes = general.into_iter().take(room).chain(notes);
    for (line, keys) in (1..layout.cache_lines).zip(notes) {
        let note = pen.fit(&keys.map(|key| lang.text(key)), layout.gutter);
        parts.push(pen.text("p-small p-soft", 1.0, line_y(pen, line) + 1.0, &note));
    }
    let columns = pen.picture.columns.iter().enumerate();
    parts.extend(columns.map(|(at, column)| cache(pen, at, column)));
    group("", parts)
}

fn line_y(pen: &Pen<'_>, line: usize) -> f64 {
    pen.layout.caches.top + (0.3 + (line as f64 + 0.5) * Layout::LINE) * pen.em
}

fn cache(pen: &Pen<'_>, at: usize, column: &Column) -> Html {
    let (area, lines) = (pen.cards(at, at, pen.layout.caches), pen.layout.cache_lines);
    let rule = horizontal("p-rule", area.left + 1.0, area.right() - 1.0, area.band.top);
    if column.cache.is_empty() {
        return rule;
    }
    let margin = (0.07 * area.width).min(0.7 * pen.em);
    let inner = Area { left: area.left + margin, width: area.width - 2.0 * margin, ..area };
    let shown = if column.cache.len() <= lines { lines } else { lines - 1 };
    let mut entries: Vec<&CacheEntry> = column.cache.iter().collect();
    // The entry whose lookup is spelled out above must not be among those left out.
    let asked = pen.picture.lookup.as_ref().map(|lookup| lookup.target);
    if let Some(at) = entries.iter().skip(shown).position(|entry| Some(entry.target) == asked) {
        entries.swap(shown - 1, shown + at);
    }
    let first = *entries.iter().find(|entry| Some(entry.target) == asked).unwrap_or(&entries[0]);
    let entries = entries.into_iter().take(shown).enumerate();
    let mut parts = vec![rule];
    parts.extend(entries.map(|(line, one)| entry(pen, one, inner, line_y(pen, line))));
    if shown < column.cache.len() {
        let count = column.cache.len() - shown;
        let more = [&text!(pen.lang, "picture-cache-more", count), &format!("+{count}")];
        let more = pen.fit(&more.map(String::as_str), inner.width);
        parts.push(pen.text("p-tiny p-soft", inner.left, line_y(pen, shown), &more));
    }
    let (target, label) =
        (Target::Cache(first.owner, first.target), words::cache(column, pen.lang));
    pen.control(Control::Button, &target, &label, area, group("", parts))
}

/// The other store's ID, then the time left of its address, or what is done without one.
fn entry(pen: &Pen<'_>, entry: &CacheEntry, area: Area, y: f64) -> Html {
    let (em, id) = (pen.em, entry.target.to_string());
    let mut running = pen.picture.columns.iter().filter(|column| column.is_running);
    let (tone, sign) = match entry.state {
        CacheState::Retrying(_) => ("p-broken", Some("↻")),
        CacheState::Asking => ("p-message", Some("?")),
        CacheState::Blacklisted if running.any(|one| one.stores.contains(&entry.target)) => {
            ("p-broken", Some("✕"))
        }
        CacheState::Blacklisted => ("p-soft", Some("✕")),
        CacheState::Dialing => ("p-warn", None),
        CacheState::Settled => ("p-soft", None),
    };
    let (size, scale) = if area.width < 3.2 * em { ("p-tiny", 0.72) } else { ("p-small", SMALL) };
    let used = |text: &str| (width_in_ems(text) * scale + 0.2) * em;
    let name = |text: &str| pen.text(classes!(size, tone), area.left, y, text);
    if let Some(sign) = sign {
        let state = words::cache_state(entry, pen.lang);
        let state = pen.fit(&[&state, sign, ""], 1.28 * (area.width - used(&id).max(used("000"))));
        let state = pen.text(classes!("p-tiny", "p-end", tone), area.right(), y, &state);
        return group("", [name(&id), state]);
    }
    let host = entry.address.rsplit_once(':').map_or(&*entry.address, |(host, _)| host);
    let label = match 8.4 * em < area.width {
        true => pen.fit(&[&format!("{id} → {host}")], area.width - 2.2 * em),
        false => id,
    };
    let width = (area.width - used(&label)).min(0.5 * area.width).min(3.0 * em);
    let bar = Area::around(area.right() - width / 2.0, y, width, 0.42 * em);
    let left =
        Area { width: width * entry.seconds_left as f64 / CacheEntry::LIFETIME as f64, ..bar };
    let filled = rect(classes!("p-mark", tone), left, 0.21 * em);
    group("", [name(&label), rect("p-mark p-faint", bar, 0.21 * em), filled])
}
