//! Places and names the two lists in PD's bar. The names stand in the *gutter*, the margin left of
//! the cards. Without one they get lines of their own, so that each entry can be above its card.

use text::text;
use view::picture::{RegionDetail, Span};

use crate::drawing::canvas::item::Color;
use crate::drawing::canvas::pen::{Font, Pen};

/// The vertical layout of a bar with two lists. Each array has the members first, then the stores.
pub(crate) struct ListRows {
    pub(crate) pd_name_y: f64,
    name_ys: [f64; 2],
    pub(crate) entry_ys: [f64; 2],
    pub(crate) entry_height: f64,
    pub(crate) is_tall: bool,
}

impl ListRows {
    pub(crate) fn new(pen: &Pen<'_>) -> ListRows {
        let bar = pen.layout.pd;
        let is_tall = bar.height > 5.0 * pen.em;
        let y = |share: f64| bar.top + share * bar.height;
        if pen.layout.gutter.width > 0.0 {
            let entry_ys = [y(0.26), y(0.74)];
            let entry_height = (0.3 * bar.height).max(1.3 * pen.em);
            return ListRows {
                pd_name_y: y(0.5),
                name_ys: entry_ys,
                entry_ys,
                entry_height,
                is_tall,
            };
        }

        // A low bar has only one line for both names.
        let name_ys = if is_tall { [y(0.12), y(0.885)] } else { [y(0.16); 2] };
        let entry_ys = if is_tall { [y(0.365), y(0.645)] } else { [y(0.47), y(0.81)] };
        let entry_height = if is_tall { 1.3 * pen.em } else { 1.15 * pen.em };
        ListRows { pd_name_y: name_ys[0], name_ys, entry_ys, entry_height, is_tall }
    }
}

/// Draws the lists' names into `available`, the part of the bar beside the name "PD". `states` has
/// the stores' states for which their entries have no room, the most important first.
pub(crate) fn draw(pen: &mut Pen<'_>, detail: &RegionDetail, available: Span, states: &[String]) {
    let lang = pen.lang;
    let members = if detail.row.is_id_omitted {
        text!(lang, "picture-list-members-short")
    } else {
        text!(lang, "picture-list-members", region = detail.row.regions[0])
    };
    let names = ListNames {
        long: [members, text!(lang, "picture-list-stores")],
        short: [
            text!(lang, "picture-list-members-short"),
            text!(lang, "picture-list-stores-short"),
        ],
        states: (1..=states.len()).rev().map(|count| states[..count].join(" · ")).collect(),
    };
    if pen.layout.gutter.width > 0.0 {
        names.draw_in_gutter(pen, available.left);
    } else {
        names.draw_in_own_lines(pen, available);
    }
}

struct ListNames {
    long: [String; 2],
    short: [String; 2],
    /// Alternative texts for the stores' states, longest first.
    states: Vec<String>,
}

impl ListNames {
    fn draw_in_gutter(&self, pen: &mut Pen<'_>, left: f64) {
        let Pen { em, layout, .. } = *pen;
        let rows = ListRows::new(pen);
        let line_height = 1.05 * em;
        let mut name_ys = rows.name_ys;
        let mut max_lines = [if rows.is_tall { 2 } else { 1 }; 2];

        // The states take the second line of the lower name.
        let font = Font::small(Color::Ink).bold().align_right();
        let position = (layout.gutter.right(), name_ys[1] + line_height / 2.0);
        if pen.draw_first_fitting(
            ("list-states", 0, 0),
            &self.states,
            position,
            font,
            layout.gutter.width,
        ) {
            name_ys[1] -= line_height / 2.0;
            max_lines[1] = 1;
        }

        let font = Font::small(Color::Soft).align_left();
        for (row, middle_y) in name_ys.into_iter().enumerate() {
            let lines = pen.wrapped(&self.long[row], font, 6.2 * em, max_lines[row]);
            let lines = lines.unwrap_or_else(|| vec![self.short[row].clone()]);
            for (index, line) in lines.iter().enumerate() {
                let lines_from_middle = index as f64 - (lines.len() - 1) as f64 / 2.0;
                let position = (left, middle_y + lines_from_middle * line_height);
                pen.draw_text(("list-name", row as u64, index as u64), line, position, font);
            }
        }
    }

    fn draw_in_own_lines(self, pen: &mut Pen<'_>, available: Span) {
        let em = pen.em;
        let rows = ListRows::new(pen);
        let font = Font::small(Color::Soft).align_left();
        let [members_y, stores_y] = rows.name_ys;
        let [members, mut stores] = self.long;
        let mut left = available.left;
        if rows.is_tall {
            pen.draw_text(("list-name", 0, 0), &members, (left, members_y), font);
            left = pen.layout.content.left + 0.55 * em;
        } else {
            stores = self.short.join(" / ");
        }
        pen.draw_text(("list-name", 1, 0), &stores, (left, stores_y), font);

        let right = available.right() - 0.5 * em;
        let max_width = right - left - pen.text_width(&stores, font) - 0.5 * em;
        let font = Font::small(Color::Ink).bold().align_right();
        pen.draw_first_fitting(
            ("list-states", 0, 0),
            &self.states,
            (right, stores_y),
            font,
            max_width,
        );
    }
}
