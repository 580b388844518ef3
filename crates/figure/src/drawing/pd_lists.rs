//! Draws two of PD's lists in its bar, one above the other: the members of a Region, and the stores
//! that PD knows. Each member forms a *pair* with its store's record, so a missing record shows.
//! Lengths are multiples of `em`, the text size.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use sim::StoreId;
use sim::sorted::StableSort;
use sim::store::{Engine, StoreStatus};
use text::{Lang, text};
use view::picture::{PdActivity, PdEntry, PdEntryStatus, RegionDetail, Span, ids_or_count};
use view::state::cluster_view::StatusInPd;

use super::item::{Area, Color, Depth, ExitAnimation, Paint, Stroke};
use super::pd::{place_without_overlap, strike_out};
use super::pd_missing_record;
use super::pen::{Font, Pen};
use super::replica_symbols::engine_color;

/// The upper box of a pair: one member, or several alike whose stores share a card.
struct Member<'a> {
    entry: &'a PdEntry,
    /// The IDs of the stores, or their number.
    label: String,
}

impl<'a> Member<'a> {
    fn from_alike(entries: &[&'a PdEntry]) -> Member<'a> {
        let stores: Vec<StoreId> = entries.iter().map(|entry| entry.store).collect();
        Member { entry: entries[0], label: ids_or_count(&stores) }
    }

    /// The long and the short text of its box, which say so if PD's list lacks it.
    fn wordings(&self, lang: Lang) -> [String; 2] {
        match self.entry.status {
            PdEntryStatus::Unlisted => {
                [text!(lang, "picture-not-listed"), format!("{}?", self.label)]
            }
            _ => [self.label.clone(), self.label.clone()],
        }
    }
}

/// Draws the names of the two lists and their entries into `available`, a part of PD's bar.
pub(super) fn draw(pen: &mut Pen<'_>, detail: &RegionDetail, available: Span) {
    let em = pen.em;
    let bar = pen.layout.pd;

    // The rows are near a quarter and three quarters of the height. Their names are on the left.
    let row_ys = [0.26, 0.74].map(|share| bar.top + share * bar.height);
    let names_width = (0.22 * available.width).clamp(4.0 * em, 6.2 * em);
    let names = Span { left: available.left, width: names_width };
    draw_names(pen, detail, names, row_ys);

    // To save room, the voters of a lost zone (a zone of stopped stores) are left out: the zone's
    // learner already shows the stores' state. So is an entry that PD has removed.
    let is_shown = |listed: &&PdEntry| {
        let is_lost_voter =
            pen.panel.columns[listed.column].is_lost_zone && listed.engine == Engine::TiKv;
        !is_lost_voter && listed.status != PdEntryStatus::StruckOut
    };
    let shown: Vec<&PdEntry> = detail.pd_entries.iter().filter(is_shown).collect();
    let group_key =
        |listed: &PdEntry| (listed.column, listed.engine, listed.status, listed.store_status);
    let members: Vec<Member<'_>> =
        shown.chunk_by(|a, b| group_key(a) == group_key(b)).map(Member::from_alike).collect();

    // A tall bar with enough width per member gets larger text and boxes.
    let entries = Span { left: names.right(), width: available.width - names.width };
    let is_large = bar.height > 5.0 * em && entries.width > 5.5 * em * members.len() as f64;
    let font = if is_large { Font::normal(Color::Ink) } else { Font::small(Color::Ink) }.bold();
    let min_width = if is_large { 4.0 * em } else { 0.0 };
    let (texts, spans) = lay_out_pairs(pen, detail, &members, entries, font, min_width);

    let height = (0.3 * bar.height).max(1.3 * em);
    for ((member, texts), span) in members.iter().zip(texts).zip(spans) {
        let [upper, lower] =
            row_ys.map(|y| Area::centered_at((span.middle(), y), span.width, height));
        let [member_text, record_text] = &texts;
        if detail.missing_record.is_none() {
            draw_member(pen, member.entry, member_text, [upper, lower], font);
        }
        draw_record(pen, member, record_text, lower, font);
    }
    if let Some(reason) = detail.missing_record {
        let room = Area::centered_at((entries.middle(), row_ys[0]), entries.width, height);
        pd_missing_record::draw(pen, detail, reason, room);
    }
}

/// Returns the texts of each pair's member and record, and the pair's span. Pairs get their long
/// wordings while there is width to spare.
fn lay_out_pairs(
    pen: &Pen<'_>,
    detail: &RegionDetail,
    members: &[Member<'_>],
    available: Span,
    font: Font,
    min_width: f64,
) -> (Vec<[String; 2]>, Vec<Span>) {
    // On a phone, smaller gaps make room for one long wording.
    let gap = if available.width < 16.0 * pen.em { 0.2 * pen.em } else { 0.4 * pen.em };
    let box_width = |text: &str| pen.text_width(text, font) + 0.7 * pen.em;

    // Each pair needs at least the width of its short wordings. The rest is spare.
    let pair_width = |texts: &[String; 2]| box_width(&texts[0]).max(box_width(&texts[1]));
    let mut short_pairs = Vec::new();
    let mut long_pairs = Vec::new();
    for member in members {
        let [long_member, short_member] = match detail.missing_record {
            Some(_) => [String::new(), String::new()],
            None => member.wordings(pen.lang),
        };
        let [long_record, short_record] = record_wordings(member, pen.lang);
        short_pairs.push([short_member, short_record]);
        long_pairs.push([long_member, long_record]);
    }
    let needed: f64 = short_pairs.iter().map(|texts| pair_width(texts).max(min_width) + gap).sum();
    let mut spare = available.width - gap - needed;

    // The scene's own stores get their long wordings first.
    let mut order: Vec<usize> = (0..members.len()).collect();
    order.stable_sort_by_key(|index| pen.panel.columns[members[*index].entry.column].is_dimmed);
    let mut pairs = short_pairs;
    for index in order {
        let extra = pair_width(&long_pairs[index]) - pair_width(&pairs[index]).max(min_width);
        if extra <= spare {
            spare -= extra.max(0.0);
            pairs[index] = long_pairs[index].clone();
        }
    }

    let place = |(member, texts): (&Member<'_>, &[String; 2])| {
        (pen.column_x(member.entry.column), pair_width(texts).max(min_width))
    };
    let preferred: Vec<(f64, f64)> = members.iter().zip(&pairs).map(place).collect();
    (pairs, place_without_overlap(&preferred, available, gap))
}

/// Draws each list's name, centered on its row: the long name if it fits when wrapped.
fn draw_names(pen: &mut Pen<'_>, detail: &RegionDetail, available: Span, row_ys: [f64; 2]) {
    let lang = pen.lang;
    let font = Font::small(Color::Soft).align_left();
    let members = text!(lang, "picture-list-members", region = detail.row.regions[0]);
    let names = [
        [members, text!(lang, "picture-list-members-short")],
        [text!(lang, "picture-list-stores"), text!(lang, "picture-list-stores-short")],
    ];

    // A tall bar has room for two lines per name.
    let max_lines = if pen.layout.pd.height > 5.0 * pen.em { 2 } else { 1 };
    for (row, ([long, short], row_y)) in names.into_iter().zip(row_ys).enumerate() {
        let lines = pen.wrapped(&long, font, available.width, max_lines).unwrap_or(vec![short]);
        for (index, line) in lines.iter().enumerate() {
            let lines_from_middle = index as f64 - (lines.len() - 1) as f64 / 2.0;
            let y = row_y + lines_from_middle * 1.05 * pen.em;
            pen.draw_text(("list-name", row as u64, index as u64), line, (available.left, y), font);
        }
    }
}

/// The long and the short text for the record of a member's store. A pair may stand beside its
/// card, so each record names its store, unless the member above it does.
fn record_wordings(member: &Member<'_>, lang: Lang) -> [String; 2] {
    let stores = member.label.as_str();
    let is_named_above = member.entry.status != PdEntryStatus::Unlisted;
    let long = match member.entry.store_status {
        StatusInPd::Known(StoreStatus::Up) => stores.to_owned(),
        StatusInPd::Known(status) if is_named_above => status.name().to_owned(),
        StatusInPd::Known(status) => text!(lang, "picture-state-of", stores, state = status.name()),
        StatusInPd::Unknown if is_named_above => text!(lang, "picture-no-record"),
        StatusInPd::Unknown => text!(lang, "picture-no-record-of", stores),
    };
    [long, stores.to_owned()]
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

/// Draws the box of a store's record, and joins it to the store's card.
fn draw_record(pen: &mut Pen<'_>, member: &Member<'_>, text: &str, area: Area, font: Font) {
    let listed = member.entry;
    let store = listed.store.0;
    let is_running = pen.panel.columns[listed.column].is_running;
    draw_box(pen, ("record", store), text, area, pair_style(listed, is_running).record, font);

    // As in PD's list of addresses, the bare ID of a store that is gone is struck out.
    let is_gone = matches!(
        listed.store_status,
        StatusInPd::Unknown | StatusInPd::Known(StoreStatus::Tombstone)
    );
    if is_gone && text == member.label {
        strike_out(pen, store, area.center(), pen.text_width(text, font));
    }

    // A stopped store gets the line only if its record would seem to be that of another card.
    let x = area.span.middle();
    let card = pen.layout.cards[listed.column];
    let is_above_card = (card.left..card.right()).contains(&x);
    if listed.store_status != StatusInPd::Unknown && (is_running || !is_above_card) {
        let card_top = (card.middle(), pen.layout.body.top);
        let thin_line = Paint::outline(Color::Dim, Stroke::Thin);
        pen.draw_line(("list-joint", store, 1), (x, area.band.bottom()), card_top, thin_line);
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
