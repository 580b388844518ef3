//! Says what PD's *bar* lists: the members of a Region, the stores, or their addresses. The three
//! lists look alike, and one may have a store that another lacks.
//!
//! The *gutter* is the margin left of the cards. Lengths are multiples of `em`, the text size.

use sim::RegionId;
use text::{Lang, text};
use view::picture::{Band, Span};
use view::scene::{Omission, SceneSubject};
use view::state::missing_record::MissingRecord;

use super::pd_list_names::ListRows;
use crate::drawing::canvas::item::{Area, Color};
use crate::drawing::canvas::pen::{Font, Pen};

/// The width of the name "PD" and of the space after it, in ems.
const NAME_WIDTH: f64 = 1.6;

/// The words that follow the name "PD".
struct Caption {
    /// For two lines in the gutter.
    in_gutter: [String; 2],
    /// For one line above the bar, the longest first.
    wordings: Vec<String>,
}

impl Caption {
    /// The caption for what the panel's bar lists.
    fn new(pen: &Pen<'_>) -> Caption {
        if pen.omits(Omission::Jargon) {
            Caption::in_plain_words(pen)
        } else if let Some(detail) = &pen.panel.region_detail {
            let region = detail.row.regions[0];
            // The bar then shows another Region, so it has no room to say that this one is missing.
            if let Some(MissingRecord::RejectedFor(_)) = detail.missing_record {
                Caption::for_missing_region(region, pen.lang)
            } else {
                let names_region = pen.panel.heading.is_some() && !detail.row.is_id_omitted;
                Caption::for_members(region, names_region, pen.lang)
            }
        } else if pen.picture.scene.subject == SceneSubject::Lookups {
            Caption::for_addresses(pen.lang)
        } else {
            Caption::for_stores(pen.lang)
        }
    }

    /// "lists the copies", "lists the addresses" or "lists the servers"
    fn in_plain_words(pen: &Pen<'_>) -> Caption {
        let listed = if pen.panel.region_detail.is_some() {
            "picture-plain-pd-copies"
        } else if pen.picture.scene.subject == SceneSubject::Lookups {
            "picture-plain-pd-addresses"
        } else {
            "picture-plain-pd-servers"
        };
        let in_gutter = ["picture-pd-lists-verb", listed].map(|key| pen.lang.text(key).to_owned());
        let one_line = text!(pen.lang, "picture-plain-pd-lists", listed = in_gutter[1]);
        Caption { wordings: vec![one_line], in_gutter }
    }

    /// "has no record of Region 60"
    fn for_missing_region(region: RegionId, lang: Lang) -> Caption {
        let in_gutter =
            [text!(lang, "picture-pd-lacks-short"), text!(lang, "picture-pd-lacks-what")];
        let wordings = vec![text!(lang, "picture-pd-lacks", region), in_gutter[0].clone()];
        Caption { in_gutter, wordings }
    }

    /// "(scheduler) lists the replicas". If it `names_region`, the line above the bar is "lists
    /// the replicas of Region 60". That is for a panel with a release: an earlier one has
    /// introduced PD, and this one's footer has the release in place of the Region's name.
    fn for_members(region: RegionId, names_region: bool, lang: Lang) -> Caption {
        let in_gutter = [text!(lang, "picture-pd-is"), text!(lang, "picture-pd-lists")];
        let longest = if names_region {
            text!(lang, "picture-pd-lists-members-of", region)
        } else {
            in_gutter.join(" ")
        };
        Caption { in_gutter, wordings: vec![longest, text!(lang, "picture-pd-lists")] }
    }

    /// "knows each store's address", or shorter, "lists the addresses"
    fn for_addresses(lang: Lang) -> Caption {
        let in_gutter = [text!(lang, "picture-pd-knows"), text!(lang, "picture-pd-addresses")];
        let wordings = vec![in_gutter.join(" "), text!(lang, "picture-pd-lists-addresses")];
        Caption { in_gutter, wordings }
    }

    /// "lists the stores"
    fn for_stores(lang: Lang) -> Caption {
        let in_gutter = [text!(lang, "picture-pd-lists-verb"), text!(lang, "picture-pd-stores")];
        Caption { wordings: vec![in_gutter.join(" ")], in_gutter }
    }
}

/// Draws "PD" and its caption, and returns the part of `bar` that remains for the list. A PD that
/// `is_unavailable` lists nothing, and gets only its name.
pub(crate) fn draw(pen: &mut Pen<'_>, bar: Span, is_unavailable: bool) -> Span {
    let Pen { em, layout, .. } = *pen;
    let name_font = Font::normal(Color::Ink).bold().align_left();
    let caption_font = Font::small(Color::Soft).align_left();

    // Each of two lists has its name within the bar, and so has PD.
    if pen.picture.scene.shows_both_pd_lists() {
        let color = if is_unavailable { Color::OnDark } else { Color::Ink };
        let font = Font::normal(color).bold().align_left();
        let y = ListRows::new(pen).pd_name_y;
        pen.draw_text(("pd", 0, 1), "PD", (bar.left + 0.55 * em, y), font);
        let used = (NAME_WIDTH + 0.7) * em;
        return Span { left: bar.left + used, width: bar.width - used };
    }

    let caption = Caption::new(pen);
    if layout.pd_caption.height > 0.0 {
        let y = layout.pd_caption.middle() - 0.05 * em;
        pen.draw_text(("pd", 0, 1), "PD", (bar.left, y), name_font);
        let left = bar.left + NAME_WIDTH * em;
        // Without a gutter, this line names the Region.
        let caption_font = if pen.picture.scene.is_other_region {
            Font::small(Color::Ink).align_left()
        } else {
            caption_font
        };
        // Side by side, the label of the large value ends the same line.
        let fits = |text: &&String| {
            let span = Span { left, width: pen.text_width(text, caption_font) + 0.3 * em };
            let band = Band { top: y - 0.4 * em, height: 0.8 * em };
            span.right() <= bar.right() && !pen.has_text_in(Area::new(span, band))
        };
        let text = caption.wordings.iter().find(fits).or(caption.wordings.last());
        if let Some(text) = text
            && !is_unavailable
        {
            pen.draw_text(("pd", 0, 2), text, (left, y), caption_font);
        }
        return bar;
    }

    let left = layout.gutter.left;
    let y = layout.pd.middle();
    pen.draw_text(("pd", 0, 1), "PD", (left, y - 0.55 * em), name_font);
    if !is_unavailable {
        let [first, second] = &caption.in_gutter;
        pen.draw_text(("pd", 0, 2), first, (left + NAME_WIDTH * em, y - 0.52 * em), caption_font);
        pen.draw_text(("pd", 0, 3), second, (left, y + 0.6 * em), caption_font);
    }
    bar
}
