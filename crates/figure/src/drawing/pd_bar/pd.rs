//! Draws PD's *bar* above the store cards: its list of a Region's members, and
//! a *remark*, the one line that says what PD is doing.
//!
//! A *contrast* shows clusters side by side, and the *gutter* is the margin left of the cards. One
//! card (or *column*) may stand for several stores. Lengths are multiples of `em`, the text size.
//! The first argument of a `pen.draw_...` call identifies the shape from one frame to the next.

use sim::StoreId;
use sim::store::Engine;
use text::text;
use view::EntityRef;
use view::picture::{
    ClickTarget, Panel, Part, PdActivity, PdEntry, PdEntryStatus, RegionDetail, Span, ids_or_count,
};
use view::scene::{Omission, SceneSubject};

use super::{pd_caption, pd_labels, pd_lists, pd_missing_record, pd_records};
use crate::drawing::canvas::item::{
    Area, Color, ControlRole, Depth, ExitAnimation, Paint, Point, Stroke,
};
use crate::drawing::canvas::pen::{BOX_ROUNDING, Font, Pen};
use crate::drawing::cards::stores::card_id;
use crate::drawing::close_view::region_detail;
use crate::drawing::replicas::replica_symbols::engine_color;

/// Draws PD's bar, with the contents that the scene calls for. It is dark if PD does not answer.
pub(crate) fn draw(pen: &mut Pen<'_>) {
    if pen.omits(Omission::Pd) {
        return;
    }
    let Pen { layout, lang, .. } = *pen;
    let scene = &pen.picture.scene;

    // With two lists, the bar extends over the gutter to make room for their names.
    let left =
        if scene.shows_both_pd_lists() { layout.content.left } else { layout.gutter.right() };
    let bar = Area::new(Span { left, width: layout.content.right() - left }, layout.pd);
    let outage = draw_background(pen, bar);
    let label = pd_labels::describe_pd(pen.panel, lang);
    pen.add_control(ControlRole::Button, ClickTarget::Entity(EntityRef::Pd), label, bar);

    let available = pd_caption::draw(pen, bar.span, outage.is_some());
    if let Some(outage) = outage {
        draw_outage(pen, outage, (available.middle(), layout.pd.middle()));
        return;
    }

    // The close view of a Region lists its members. Other views list PD's records of the stores.
    match &pen.panel.region_detail {
        Some(detail) if scene.shows_both_pd_lists() => pd_lists::draw(pen, detail, available),
        Some(detail) => draw_members(pen, detail, available),
        None if scene.subject == SceneSubject::Lookups => {
            pd_records::draw_addresses(pen, available)
        }
        None => pd_records::draw_states(pen, available),
    }
    draw_remark(pen);
}

/// Draws the box of PD's bar. It is dark during an outage of PD, which is then returned.
pub(crate) fn draw_background(pen: &mut Pen<'_>, bar: Area) -> Option<PdActivity> {
    let outage = pen.panel.pd_activity.filter(|activity| activity.is_outage());
    let background = if outage.is_some() {
        Paint::stopped()
    } else if pen.is_contrast() {
        Paint::outline(Color::Line, Stroke::Thin).with_fill(Color::Paper)
    } else {
        Paint::fill(Color::Sunk)
    };
    pen.draw_rect(("pd", 0, 0), Depth::Card, bar, BOX_ROUNDING, background);
    outage
}

/// Says in PD's dark bar why it lists nothing.
pub(crate) fn draw_outage(pen: &mut Pen<'_>, outage: PdActivity, center: Point) {
    let (_, wordings) = pd_labels::pd_remark(outage, pen.naming());
    pen.draw_text(("pd-silent", 0, 0), &wordings[0], center, Font::small(Color::OnDark).bold());
}

/// Whether PD's remark is about its list of members, while its bar shows its list of stores. The
/// remark then names its list, or "No record" and "Still listed" would seem contradictory.
fn mixes_lists(panel: &Panel) -> bool {
    let is_about_members = matches!(panel.pd_activity, Some(PdActivity::LearnerInTheWay(_)));
    is_about_members && panel.region_detail.is_none() && panel.lookup.is_none()
}

/// Places boxes in a row, each as near to its preferred place as it can be without overlap.
/// `preferred` has the middle and the width of each box, from left to right.
pub(crate) fn place_without_overlap(
    preferred: &[(f64, f64)],
    available: Span,
    gap: f64,
) -> Vec<Span> {
    // Push each box to the right until it clears the previous one.
    let mut spans: Vec<Span> = Vec::new();
    for (middle, width) in preferred {
        let min_left = spans.last().map_or(available.left, |previous| previous.right()) + gap;
        spans.push(Span { left: (middle - width / 2.0).max(min_left), width: *width });
    }

    // Then push back those that have ended up beyond the right edge.
    let mut max_right = available.right() - gap;
    for span in spans.iter_mut().rev() {
        span.left = span.left.min(max_right - span.width);
        max_right = span.left - gap;
    }
    spans
}

/// An entry in PD's list of a Region's members.
enum ListEntry<'a> {
    Member(&'a PdEntry),
    /// Members in a card of several stores, which share a text.
    Summary {
        column: usize,
        text: String,
    },
}

/// Draws PD's list of the Region's members, each entry as close as possible above its store's card.
fn draw_members(pen: &mut Pen<'_>, detail: &RegionDetail, available: Span) {
    let em = pen.em;
    let y = pen.layout.pd.middle();
    let height = (0.74 * pen.layout.pd.height).max(1.4 * em);
    if let Some(reason) = detail.missing_record {
        let room = Area::centered_at((available.middle(), y), available.width, height);
        pen.draw_part(Part::MissingRecord, |pen| {
            pd_missing_record::draw(pen, detail, reason, room)
        });
        return;
    }
    let entries = list_entries(pen, detail, available);

    // Each entry may take an equal slot of the bar. Narrow slots get a smaller font.
    let slot_width = available.width / entries.len().max(1) as f64;
    let font =
        if slot_width < 3.0 * em { Font::small(Color::Ink) } else { Font::normal(Color::Ink) };
    let font = font.bold();
    let gap = (0.08 * slot_width).min(0.3 * em);

    // The entries with a status share the width that the others leave.
    let has_status = |entry: &ListEntry<'_>| match entry {
        ListEntry::Member(listed) => status_wordings(pen, listed).is_some(),
        ListEntry::Summary { .. } => false,
    };
    let place = |entry, slot_width| preferred_place(pen, detail, entry, font, slot_width, gap);
    let plain = entries.iter().filter(|entry| !has_status(entry));
    let plain_width: f64 = plain.map(|entry| place(entry, slot_width).1 + gap).sum();
    let status_count = entries.iter().filter(|entry| has_status(entry)).count().max(1);
    // Several wide entries would push each other away from their cards.
    let max_slots = if status_count > 1 { 1.1 } else { 1.5 };
    let status_slot =
        ((available.width - plain_width - gap) / status_count as f64).min(max_slots * slot_width);
    let slot_for = |entry| if has_status(entry) { status_slot } else { slot_width };
    let slots: Vec<f64> = entries.iter().map(slot_for).collect();
    let preferred: Vec<_> =
        entries.iter().zip(&slots).map(|(entry, slot)| place(entry, *slot)).collect();

    let spans = place_without_overlap(&preferred, available, gap);
    for ((entry, span), slot) in entries.iter().zip(spans).zip(slots) {
        let center = (span.middle(), y);
        match entry {
            ListEntry::Summary { column, text } => {
                let counted = detail.pd_entries.iter().filter(|listed| listed.column == *column);
                let parts = counted.map(|listed| Part::Member(listed.store, listed.status));
                let weight = pen.shared_weight(parts);
                pen.with_weight(weight, |pen| draw_summary(pen, *column, text, center));
            }
            ListEntry::Member(listed) => {
                let area = Area::centered_at(center, span.width, height);
                let text = entry_text(pen, listed, font, slot - gap);
                let part = Part::Member(listed.store, listed.status);
                pen.draw_part(part, |pen| draw_member(pen, detail, listed, &text, area, font));
            }
        }
    }
}

/// Draws the text for a card's members that have no entry of their own.
fn draw_summary(pen: &mut Pen<'_>, column_index: usize, text: &str, center: Point) {
    let column = &pen.panel.columns[column_index];
    let color = if column.is_running { Color::Kv } else { Color::Soft };
    pen.draw_text(("quiet", card_id(column), 0), text, center, Font::small(color));
}

/// The entries of PD's list, card by card. Usually each member has an entry. But the members in a
/// card of several stores are *summarized* to save room: its TiKV members share a text, and so
/// do its TiFlash members if the card has more than four members.
fn list_entries<'a>(
    pen: &Pen<'_>,
    detail: &'a RegionDetail,
    available: Span,
) -> Vec<ListEntry<'a>> {
    // The members of a lost zone (one card for a zone of stopped stores) are not summarized if the
    // bar has room for all entries. That must hold in every panel, so that the panels look alike.
    let min_entry_width = 2.9;
    let mut details = pen.picture.panels.iter().filter_map(|panel| panel.region_detail.as_ref());
    let has_room = details.all(|detail| {
        // More entries on one card would push their neighbors over the wrong stores.
        let mut by_card = detail.pd_entries.chunk_by(|a, b| a.column == b.column);
        by_card.all(|entries| entries.len() <= 3)
            && detail.pd_entries.len() as f64 * min_entry_width * pen.em <= available.width
    });

    let mut entries = Vec::new();
    for members in detail.pd_entries.chunk_by(|a, b| a.column == b.column) {
        let column = members[0].column;
        let card = &pen.panel.columns[column];
        let is_summarized = card.stores.len() > 1 && !(card.is_lost_zone && has_room);
        let is_counted = |listed: &&PdEntry| {
            is_summarized && (listed.engine == Engine::TiKv || members.len() > 4)
        };
        let counted = members.iter().filter(is_counted);
        let in_list = counted.filter(|listed| listed.status != PdEntryStatus::StruckOut);
        let stores: Vec<StoreId> = in_list.map(|listed| listed.store).collect();
        if !stores.is_empty() {
            // A lost zone names no stores on its card, so its members are a quiet "+3".
            let text = if card.is_lost_zone {
                format!("+{}", stores.len())
            } else {
                ids_or_count(&stores)
            };
            entries.push(ListEntry::Summary { column, text });
        }
        entries.extend(members.iter().filter(|listed| !is_counted(listed)).map(ListEntry::Member));
    }
    entries
}

/// The middle and the width that an entry would like, if each may take `slot_width` with its `gap`.
fn preferred_place(
    pen: &Pen<'_>,
    detail: &RegionDetail,
    entry: &ListEntry<'_>,
    font: Font,
    slot_width: f64,
    gap: f64,
) -> (f64, f64) {
    let em = pen.em;
    let listed = match entry {
        ListEntry::Member(listed) => listed,
        // A summary is centered above its card, and at the left edge of a lost zone's.
        ListEntry::Summary { column, text } => {
            let card = pen.layout.cards[*column];
            let x = if pen.panel.columns[*column].is_lost_zone { card.left } else { card.middle() };
            return (x, pen.text_width(text, Font::small(Color::Soft)).max(1.4 * em));
        }
    };

    // An entry is most of its card's width, at least that of its text, and never exceeds its slot.
    let card = pen.layout.cards[listed.column];
    let text = entry_text(pen, listed, font, slot_width - gap);
    let text_width = pen.text_width(&text, entry_font(pen, listed, font));
    let width = (4.0 * em).min(0.7 * card.width).max(text_width + 0.9 * em).min(slot_width - gap);
    // The members of a lost zone share one card, so their entries are kept narrow.
    if pen.panel.columns[listed.column].is_lost_zone {
        return (card.middle(), width.min(text_width + 1.1 * em));
    }

    // A struck-out entry shrinks and moves left, to make way for its replacement.
    if listed.status == PdEntryStatus::StruckOut && detail.replaced_on == Some(listed.store) {
        let narrow = width.min(text_width + 0.9 * em);
        return (card.middle() - f64::midpoint(width, narrow) - gap, narrow);
    }
    (card.middle(), width)
}

/// The wordings of an entry that also says what PD thinks of its store, if that is worth saying. An
/// authored scene leaves stopped stores without, so that its list is only about membership.
fn status_wordings(pen: &Pen<'_>, listed: &PdEntry) -> Option<Vec<String>> {
    let column = &pen.panel.columns[listed.column];
    // A newcomer first meets stale entries in the tour, after its recovery, and in two colors.
    if listed.status == PdEntryStatus::Stale && pen.picture.scene.is_tour && !pen.is_contrast() {
        return stale_learner_wordings(pen, listed);
    }
    if listed.status == PdEntryStatus::StruckOut
        || (pen.picture.scene.is_authored && !column.is_running)
    {
        return None;
    }
    pd_labels::member_status(column, pen.naming())
}

/// The wordings of a learner that PD lists although its replica is gone. On TiKV it is a "former
/// voter", which the recovery has demoted. On TiFlash it is a "dead learner". `None` for a voter.
fn stale_learner_wordings(pen: &Pen<'_>, listed: &PdEntry) -> Option<Vec<String>> {
    let mut members = pen.panel.region_detail.as_ref()?.row.members.iter();
    let store = members.find(|member| member.store == listed.store && member.is_learner)?.store;
    let keys = match listed.engine {
        Engine::TiKv => ["picture-listed-demoted", "picture-listed-demoted-short"],
        Engine::TiFlash => ["picture-listed-dead", "picture-listed-dead-short"],
    };
    Some(keys.map(|key| pen.naming().format(key, &[("store", &store)])).into())
}

/// The font of an entry: `font`, or the small one if the entry has a status.
fn entry_font(pen: &Pen<'_>, listed: &PdEntry, font: Font) -> Font {
    if status_wordings(pen, listed).is_some() { Font::small(font.color).bold() } else { font }
}

/// The text of an entry of up to `max_width`: the store's name, with its status if that fits.
fn entry_text(pen: &Pen<'_>, listed: &PdEntry, font: Font, max_width: f64) -> String {
    let wordings = status_wordings(pen, listed).unwrap_or_default();
    let font = entry_font(pen, listed, font);
    if let Some(text) = pen.first_fitting(&wordings, font, max_width - 0.5 * pen.em) {
        return text.to_owned();
    }
    let store = listed.store;
    let name = if pen.panel.hosts.stores.is_empty() {
        store.to_string()
    } else {
        pen.shortened_name(&pen.naming().store(store), font, max_width - 0.5 * pen.em)
    };
    if listed.status != PdEntryStatus::Unlisted {
        return name;
    }
    let unlisted = [pen.lang.text("picture-not-listed")];
    let fitting = pen.first_fitting(&unlisted, font, max_width - 0.5 * pen.em);
    fitting.map_or_else(|| format!("{name}?"), str::to_owned)
}

/// Draws one entry of PD's list: a box with the store's ID. Its style shows whether the replica
/// exists (correct), is gone (stale), is unknown to PD (unlisted), or was removed (struck out).
fn draw_member(
    pen: &mut Pen<'_>,
    detail: &RegionDetail,
    listed: &PdEntry,
    text: &str,
    area: Area,
    font: Font,
) {
    let mut font = entry_font(pen, listed, font);
    let store = listed.store.0;
    let is_running = pen.panel.columns[listed.column].is_running;
    let engine_color = engine_color(listed.engine);
    // The entry of a stopped TiKV store is gray instead of red while the Region still takes writes.
    let is_harmless = !is_running && listed.engine == Engine::TiKv && detail.row.accepts_writes;
    let (paint, color) = match listed.status {
        PdEntryStatus::Correct if status_wordings(pen, listed).is_some() => {
            (Paint::fill(Color::WarnTint), Color::Warn)
        }
        PdEntryStatus::Correct => (Paint::fill(engine_color.tint()), engine_color),
        PdEntryStatus::Stale if is_harmless => {
            (Paint::outline(Color::Dim, Stroke::Dashed), Color::Soft)
        }
        PdEntryStatus::Stale => (Paint::tinted(Color::Broken, Stroke::Dashed), Color::Broken),
        PdEntryStatus::Unlisted => (Paint::outline(Color::Warn, Stroke::Dashed), Color::Warn),
        PdEntryStatus::StruckOut => (Paint::outline(Color::Dim, Stroke::Thin), Color::Soft),
    };
    font.color = color;

    // A struck-out entry has its own key, since its replacement may be on the same store.
    let part = if listed.status == PdEntryStatus::StruckOut { "unlisted" } else { "listed" };
    pen.draw_rect((part, store, 0), Depth::Mark, area, 0.4, paint).exit = ExitAnimation::StrikeOut;
    pen.draw_text((part, store, 1), text, area.center(), font).exit = ExitAnimation::StrikeOut;
    if listed.status == PdEntryStatus::StruckOut {
        strike_out(pen, store, area.center(), pen.text_width(text, font));
    }

    draw_pointer(pen, detail, listed, area);
}

/// Draws a line from an entry's `area` down to its replica's place, for the two kinds of entries
/// that need attention: a stale entry whose store runs, and the entry of a replica that has just
/// replaced a destroyed one.
fn draw_pointer(pen: &mut Pen<'_>, detail: &RegionDetail, listed: &PdEntry, area: Area) {
    let store = listed.store.0;
    let is_running = pen.panel.columns[listed.column].is_running;
    let pointer = if listed.status == PdEntryStatus::Stale && is_running {
        Paint::outline(Color::Broken, Stroke::Dotted)
    } else if listed.status == PdEntryStatus::Correct && detail.replaced_on == Some(listed.store) {
        Paint::outline(Color::Whole, Stroke::Thick)
    } else {
        return;
    };

    let body = region_detail::ReplicaLayout::new(pen);
    let above_symbol = (pen.column_x(listed.column), body.symbol_y - body.radius - 0.2 * pen.em);
    pen.draw_line(
        ("pointer", store, 0),
        (area.span.middle(), area.band.bottom()),
        above_symbol,
        pointer,
    );
}

/// Draws a line through the text of a store's entry, which has this center and width.
pub(crate) fn strike_out(pen: &mut Pen<'_>, store: u64, (x, y): Point, width: f64) {
    let half = width / 2.0 + 0.25 * pen.em;
    let paint = Paint::outline(Color::Soft, Stroke::Thin);
    pen.draw_line(("struck", store, 0), (x - half, y), (x + half, y), paint).depth = Depth::Label;
}

/// Draws PD's remark as a pill that hangs from its bar, unless a lookup's arrows need the space.
pub(crate) fn draw_remark(pen: &mut Pen<'_>) {
    if let Some(activity) = pen.panel.pd_activity
        && pen.panel.lookup.is_none()
    {
        pen.draw_part(Part::Remark, |pen| draw_remark_pill(pen, activity));
    }
}

fn draw_remark_pill(pen: &mut Pen<'_>, activity: PdActivity) {
    let Pen { em, layout, .. } = *pen;
    let (color, mut wordings) = pd_labels::pd_remark(activity, pen.naming());
    if mixes_lists(pen.panel) {
        for wording in &mut wordings {
            *wording = text!(pen.lang, "picture-in-member-list", remark = wording.as_str());
        }
    }
    // Like the panels of a comparison, their remarks judge nothing until the step has ended.
    let color =
        if pen.is_contrast() && pen.picture.scene.awaits_result { Color::Soft } else { color };
    let left = layout.gutter.right();
    let right = layout.content.right();
    let font = Font::small(color).bold();
    // The pill reaches into the gutter only if no wording fits above the cards.
    let text = match pen.first_fitting(&wordings, font, right - left - em) {
        Some(text) => text.to_owned(),
        None => pen.ellipsized(&wordings[wordings.len() - 1], font, layout.content.width - em),
    };

    // A remark about one replica goes above that replica's card, and any other in the middle.
    let subject_column = match activity {
        _ if pen.panel.key_ranges.is_some() => None,
        PdActivity::LearnerInTheWay(store)
        | PdActivity::LearnerAdded(store)
        | PdActivity::AwaitsReport(store)
        | PdActivity::Operator(_, Some(store))
        | PdActivity::ChangeHeld { unknown: Some(store), .. } => {
            pen.panel.columns.iter().position(|column| column.stores.contains(&store))
        }
        _ => None,
    };
    let mut x = subject_column.map_or(f64::midpoint(left, right), |column| pen.column_x(column));

    // In the close view of a Region, a line may point from PD's bar at that replica. The pill
    // moves to the left of the line, so as not to cover it.
    let width = pen.text_width(&text, font) + 1.4 * em;
    let has_pointer_line = subject_column.is_some()
        && pen.panel.region_detail.is_some()
        && !matches!(activity, PdActivity::Operator(..) | PdActivity::AwaitsReport(_));
    let has_room_on_left = x - width >= left;
    if has_pointer_line && has_room_on_left {
        x -= width / 2.0;
    }

    let pill = pen.draw_pill(("remark", 0, 0), &text, (x, pen.pd_remark_y()), font);
    // With a stem, a general remark would seem to be about whichever store is below it.
    let Some(column) = subject_column else { return };
    // At the picture's edge, the pill is not centered above its card.
    let stem_x = if has_pointer_line { pill.span.middle() } else { pen.column_x(column) };
    let paint = Paint::outline(color, Stroke::Thin);
    pen.draw_line(("remark", 1, 0), (stem_x, layout.pd.bottom()), (stem_x, pill.band.top), paint);
}
