//! Draws two of PD's lists in its bar, one above the other: the members of a Region, and the stores
//! that PD knows. Each member forms a *pair* with its store's record, so a missing record shows.
//! Lengths are multiples of `em`, the text size.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use sim::StoreId;
use sim::store::{Engine, StoreStatus};
use text::{Lang, text};
use view::picture::{Part, PdActivity, PdEntry, PdEntryStatus, RegionDetail, Span, ids_or_count};
use view::state::cluster_view::StatusInPd;
use view::words::faults::status_name;

use super::pd::{place_without_overlap, strike_out};
use super::pd_list_names::{self, ListRows};
use super::pd_missing_record;
use crate::drawing::canvas::item::{Area, Color, Depth, ExitAnimation, Paint, Stroke};
use crate::drawing::canvas::pen::{Font, Pen};
use crate::drawing::replicas::replica_symbols::engine_color;

/// The record of a store, or of several alike that share a card, with their members above it.
struct BoxPair {
    entry: PdEntry,
    stores: Vec<StoreId>,
    /// Whether the stores have members of the Region. Otherwise the upper box is left out.
    has_member: bool,
}

impl BoxPair {
    fn label(&self) -> String {
        ids_or_count(&self.stores)
    }

    /// The texts of the member and of the record. Unless they are spelled out, they are only IDs.
    fn texts(&self, detail: &RegionDetail, is_spelled_out: bool, lang: Lang) -> [String; 2] {
        let is_listed = self.entry.status != PdEntryStatus::Unlisted;
        let member = if !self.has_member || detail.missing_record.is_some() {
            String::new()
        } else if is_listed {
            self.label()
        } else if is_spelled_out {
            text!(lang, "picture-not-listed")
        } else {
            format!("{}?", self.label())
        };

        // Each record names its store, unless the member above it does.
        let status = self.entry.store_status;
        let record = if !is_spelled_out || status == UP {
            self.label()
        } else if is_listed {
            status_name(status, lang).to_owned()
        } else {
            state_of(&self.label(), status, lang)
        };
        [member, record]
    }
}

const UP: StatusInPd = StatusInPd::Known(StoreStatus::Up);

fn state_of(stores: &str, status: StatusInPd, lang: Lang) -> String {
    text!(lang, "picture-state-of", stores, state = status_name(status, lang))
}

/// Draws the two lists and their names. `available` is the part of the bar beside the name "PD".
pub(crate) fn draw(pen: &mut Pen<'_>, detail: &RegionDetail, available: Span) {
    let Pen { em, lang, layout, .. } = *pen;
    let rows = ListRows::new(pen);
    let pairs = collect_pairs(pen, detail);

    // A tall bar with enough width per pair gets larger text and boxes.
    let left = layout.gutter.right();
    let room = Span { left, width: available.right() - left };
    let is_large = rows.is_tall && room.width > 5.5 * em * pairs.len() as f64;
    let font = if is_large { Font::normal(Color::Ink) } else { Font::small(Color::Ink) }.bold();
    let min_width = if is_large { 4.0 * em } else { 2.0 * em };
    let place = |spelled_out: &[StatusInPd]| {
        let mut preferred = Vec::new();
        for pair in &pairs {
            let texts = pair.texts(detail, spelled_out.contains(&pair.entry.store_status), lang);
            let width = pen.text_width(&texts[0], font).max(pen.text_width(&texts[1], font));
            preferred.push((pen.column_x(pair.entry.column), (width + 0.7 * em).max(min_width)));
        }
        place_without_overlap(&preferred, room, 0.2 * em)
    };

    // A state is spelled out for all its stores or for none, so that they look alike, and only if
    // every pair stays above its card. Otherwise it is named once, beside the list's name.
    let mut spelled_out = Vec::new();
    let mut other_states = Vec::new();
    for status in states_by_importance(pen, &pairs) {
        spelled_out.push(status);
        let is_in_place = |(pair, span): (&BoxPair, Span)| {
            let card = layout.cards[pair.entry.column];
            span.left >= room.left && (span.middle() - card.middle()).abs() < 0.4 * card.width
        };
        if pairs.iter().zip(place(&spelled_out)).all(is_in_place) {
            continue;
        }
        spelled_out.pop();
        if status != UP {
            let alike = pairs.iter().filter(|pair| pair.entry.store_status == status);
            let labels: Vec<String> = alike.map(BoxPair::label).collect();
            other_states.push(state_of(&labels.join(","), status, lang));
        }
    }
    let spans = place(&spelled_out);

    pd_list_names::draw(pen, detail, available, &other_states);
    let boxes_in = |span: Span| {
        rows.entry_ys.map(|y| Area::centered_at((span.middle(), y), span.width, rows.entry_height))
    };
    for (pair, span) in pairs.iter().zip(spans) {
        let [upper, lower] = boxes_in(span);
        let [member, record] =
            pair.texts(detail, spelled_out.contains(&pair.entry.store_status), lang);
        if !member.is_empty() {
            let part = Part::Member(pair.entry.store, pair.entry.status);
            pen.draw_part(part, |pen| draw_member(pen, &pair.entry, &member, [upper, lower], font));
        }
        let part = Part::Record(pair.entry.column);
        pen.draw_part(part, |pen| draw_record(pen, pair, &record, lower, font));
    }
    if let Some(reason) = detail.missing_record {
        let [upper, _] = boxes_in(room);
        pen.draw_part(Part::MissingRecord, |pen| {
            pd_missing_record::draw(pen, detail, reason, upper)
        });
    }
}

/// The pairs from left to right: those of the members, and the records of the other cards.
fn collect_pairs(pen: &Pen<'_>, detail: &RegionDetail) -> Vec<BoxPair> {
    let mut pairs = Vec::new();
    for (index, column, _) in pen.cards() {
        // To save room, the voters of a lost zone (a zone of stopped stores) are left out: the
        // zone's learner already shows the stores' state. So is an entry that PD has removed.
        let is_shown = |listed: &&PdEntry| {
            let is_lost_voter = column.is_lost_zone && listed.engine == Engine::TiKv;
            listed.column == index && !is_lost_voter && listed.status != PdEntryStatus::StruckOut
        };
        let members: Vec<&PdEntry> = detail.pd_entries.iter().filter(is_shown).collect();
        let group_key = |listed: &PdEntry| (listed.engine, listed.status, listed.store_status);
        for alike in members.chunk_by(|a, b| group_key(a) == group_key(b)) {
            let stores = alike.iter().map(|listed| listed.store).collect();
            pairs.push(BoxPair { entry: *alike[0], stores, has_member: true });
        }

        if members.is_empty()
            && let Some(store_status @ StatusInPd::Known(_)) = column.pd_status
        {
            let entry = PdEntry {
                column: index,
                store: column.stores[0],
                engine: column.engine.unwrap_or(Engine::TiKv),
                status: PdEntryStatus::Unlisted,
                store_status,
            };
            pairs.push(BoxPair { entry, stores: column.stores.clone(), has_member: false });
        }
    }
    pairs
}

/// The different states of the pairs' stores, those of the scene's own stores first.
fn states_by_importance(pen: &Pen<'_>, pairs: &[BoxPair]) -> Vec<StatusInPd> {
    let own = pairs.iter().filter(|pair| !pen.panel.columns[pair.entry.column].is_dimmed);
    let mut states = Vec::new();
    for pair in own.chain(pairs) {
        if !states.contains(&pair.entry.store_status) {
            states.push(pair.entry.store_status);
        }
    }
    states
}

/// The look of a pair. Each box has a paint and a text color.
struct PairStyle {
    member: (Paint, Color),
    record: (Paint, Color),
    /// The line between the two boxes.
    connector: Paint,
}

/// Chooses a pair's look. A member whose replica is gone, or a missing record, is red and dashed.
/// The record of a store that is not Up is gray, and red if a Tombstone still runs with a replica.
fn pair_style(listed: &PdEntry, is_running: bool) -> PairStyle {
    let color = engine_color(listed.engine);
    let normal_style = (Paint::fill(color.tint()), color);
    let thin_line = Paint::outline(Color::Dim, Stroke::Thin);
    let member = match listed.status {
        PdEntryStatus::Stale => (Paint::tinted(Color::Broken, Stroke::Dashed), Color::Broken),
        PdEntryStatus::Unlisted => (Paint::outline(Color::Warn, Stroke::Dashed), Color::Warn),
        _ => normal_style,
    };
    let (record, connector) = match listed.store_status {
        StatusInPd::Known(StoreStatus::Up) => (normal_style, thin_line),
        StatusInPd::Known(StoreStatus::Tombstone) if is_running => {
            ((Paint::tinted(Color::Broken, Stroke::Thin), Color::Broken), thin_line)
        }
        StatusInPd::Known(_) => ((thin_line, Color::Soft), thin_line),
        StatusInPd::Unknown => (
            (Paint::outline(Color::Broken, Stroke::Dashed), Color::Broken),
            Paint::outline(Color::Broken, Stroke::Dotted),
        ),
    };
    PairStyle { member, record, connector }
}

/// Draws one box of a pair. `part` and `store` identify it from one frame to the next.
fn draw_box(
    pen: &mut Pen<'_>,
    (part, store): (&'static str, u64),
    text: &str,
    area: Area,
    (paint, color): (Paint, Color),
    font: Font,
) {
    let font = Font::normal(color).sized(font.ems).bold();
    pen.draw_rect((part, store, 0), Depth::Mark, area, 0.4, paint).exit = ExitAnimation::StrikeOut;
    pen.draw_text((part, store, 1), text, area.center(), font).exit = ExitAnimation::StrikeOut;
}

/// Draws the box of a store's record, and joins it to the card of a running member.
fn draw_record(pen: &mut Pen<'_>, pair: &BoxPair, text: &str, area: Area, font: Font) {
    let listed = &pair.entry;
    let store = listed.store.0;
    let has_running_member = pair.has_member && pen.panel.columns[listed.column].is_running;
    draw_box(
        pen,
        ("record", store),
        text,
        area,
        pair_style(listed, has_running_member).record,
        font,
    );

    // As in PD's list of addresses, the bare ID of a store that is gone is struck out.
    let is_gone = matches!(
        listed.store_status,
        StatusInPd::Unknown | StatusInPd::Known(StoreStatus::Tombstone)
    );
    if is_gone && text == pair.label() {
        strike_out(pen, store, area.center(), pen.text_width(text, font));
    }

    // Any other store gets the line only if its record would seem to be that of another card.
    let x = area.span.middle();
    let card = pen.layout.cards[listed.column];
    let is_above_card = (card.left..card.right()).contains(&x);
    let needs_line = (has_running_member || !is_above_card) && pen.panel.lookup.is_none();
    if listed.store_status != StatusInPd::Unknown && needs_line {
        let card_top = (card.middle(), pen.layout.body.top);
        let thin_line = Paint::outline(Color::Dim, Stroke::Thin);
        // Without a gutter, the list's name may stand below the record.
        let start = if pen.layout.gutter.width > 0.0 { area.band } else { pen.layout.pd };
        pen.draw_line(("list-joint", store, 1), (x, start.bottom()), card_top, thin_line);
    }
}

/// Draws a member's box into the `upper` area, and joins it to its store's record in the `lower`.
fn draw_member(
    pen: &mut Pen<'_>,
    listed: &PdEntry,
    text: &str,
    [upper, lower]: [Area; 2],
    font: Font,
) {
    let store = listed.store.0;
    let style = pair_style(listed, pen.panel.columns[listed.column].is_running);
    draw_box(pen, ("listed", store), text, upper, style.member, font);

    let x = upper.span.middle();
    let (from, to) = ((x, upper.band.bottom()), (x, lower.band.top));
    pen.draw_line(("list-joint", store, 0), from, to, style.connector);

    // Frame the pair in which PD's health check has found the record missing, or the member dead.
    if let Some(PdActivity::ChangeHeld { unknown, dead }) = pen.panel.pd_activity
        && [unknown, dead].contains(&Some(listed.store))
    {
        let both = upper.band.through(lower.band);
        let margin = 0.5 * pen.em;
        let area =
            Area::centered_at((x, both.middle()), upper.span.width + margin, both.height + margin);
        pen.draw_rect(
            ("check", store, 0),
            Depth::Line,
            area,
            0.6,
            Paint::outline(Color::Warn, Stroke::Thick),
        );
    }
}
