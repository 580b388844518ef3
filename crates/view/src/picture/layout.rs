//! The positions of a picture's parts, in pixels. Lengths derive from *ems*, multiples of the font
//! size, and a small picture drops detail instead of shrinking its text. So the same rules serve a
//! phone and a projector.
//!
//! A picture has a *panel* for each cluster. A panel is a stack of horizontal *bands*. Its stores
//! are drawn as *cards*, and the *gutter* to their left holds the tables' names or the application.

use super::Column;
use crate::scene::{Layer, Scene, SceneSubject};

/// The room for a picture, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    pub width: u32,
    pub height: u32,
    /// No text is smaller than this.
    pub font: u32,
}

impl Size {
    /// A size with the smallest text that is still easy to read in a page.
    pub const fn new(width: u32, height: u32) -> Size {
        Size { width, height, font: 13 }
    }

    /// The narrow box in which two stacked panels have this size each.
    pub fn for_stacked_pair(self) -> Size {
        Size { height: 2 * self.height + MIN_GAP_PX, ..self }
    }

    /// Whether two panels would stand above each other, and not side by side.
    pub fn stacks_pair(self) -> bool {
        let wanted_ems = 0.0;
        let (left, _) = Grid::new(self, 2, wanted_ems).corners[1];
        left == 0.0
    }

    /// Whether this many panels fit without text below the size's font.
    pub fn fits_panels(self, panels: usize) -> bool {
        // The grid grows beyond the box if it must. One pixel allows for rounding.
        let wanted_ems = 0.0;
        let grid = Grid::new(self, panels, wanted_ems);
        grid.width <= f64::from(self.width) + 1.0 && grid.height <= f64::from(self.height) + 1.0
    }
}

/// The minimum width and height of a panel, in ems. A smaller box shows it scaled down.
const SMALLEST_PANEL: (f64, f64) = (19.0, 16.0);

/// The text grows with a panel, so that the panel keeps at least this width and height in ems.
const ROOMY_PANEL: (f64, f64) = (22.0, 27.0);

/// The smallest space between two panels.
const MIN_GAP_PX: u32 = 8;

/// A panel below this height, in ems, gets thinner bands.
const LOW_PANEL_HEIGHT: f64 = 21.0;

/// The panels of a picture, and the size of its text.
#[derive(Clone, Debug, PartialEq)]
pub struct Grid {
    pub width: f64,
    pub height: f64,
    /// The size of ordinary text.
    pub em: f64,
    /// The width and height of each panel.
    pub panel_size: (f64, f64),
    /// The upper left corner of each panel.
    pub corners: Vec<(f64, f64)>,
    /// The index of the only panel that is drawn; `None` if all are.
    pub only_panel: Option<usize>,
    /// See [`Grid::is_side_by_side`].
    has_sides: bool,
}

impl Grid {
    /// The size of small text, in ems.
    pub const SMALL_TEXT: f64 = 0.9;

    /// Divides a box among panels. The text shrinks, down to the size's font, until a panel is
    /// `wanted_ems` wide.
    pub fn new(size: Size, panels: usize, wanted_ems: f64) -> Grid {
        let (min_width, min_height) = SMALLEST_PANEL;
        let (roomy_width, roomy_height) = ROOMY_PANEL;
        let (width, height) = (f64::from(size.width), f64::from(size.height));
        // Even small text must not fall below the size's font. Round up to a tenth of a pixel.
        let min_em = (f64::from(size.font) / Grid::SMALL_TEXT * 10.0).ceil() / 10.0;

        // Panels stand in two columns, except that two panels are stacked in a narrow box.
        let is_narrow = width < 2.0 * min_width * min_em || width < height;
        let columns = if panels == 1 || is_narrow && panels == 2 { 1 } else { 2 };
        let rows = panels.div_ceil(columns);

        // Each panel gets an equal share of the box, but at least the smallest panel's size.
        const GAP_SHARE_OF_WIDTH: f64 = 0.018;
        let gap = (GAP_SHARE_OF_WIDTH * width).max(f64::from(MIN_GAP_PX));
        let divide = |length: f64, count: usize, min_ems: f64| {
            ((length - gap * (count - 1) as f64) / count as f64).max(min_ems * min_em)
        };
        let panel_width = divide(width, columns, min_width);
        let panel_height = divide(height, rows, min_height);

        // The largest text at which a panel still has the wanted width and height in ems.
        let em = (panel_width / roomy_width.max(wanted_ems)).min(panel_height / roomy_height);

        let corner = |index: usize| {
            let (column, row) = (index % columns, index / columns);
            (column as f64 * (panel_width + gap), row as f64 * (panel_height + gap))
        };
        Grid {
            width: columns as f64 * (panel_width + gap) - gap,
            height: rows as f64 * (panel_height + gap) - gap,
            em: em.max(min_em),
            panel_size: (panel_width, panel_height),
            corners: (0..panels).map(corner).collect(),
            only_panel: None,
            has_sides: panels > 1,
        }
    }

    /// The same grid, in which a single panel has a border and a head if `scene` asks for that.
    pub(super) fn for_scene(self, scene: &Scene) -> Grid {
        Grid { has_sides: scene.has_sides(self.corners.len()), ..self }
    }

    /// The same grid of two panels, each of this height.
    pub(super) fn with_panel_height(mut self, height: f64) -> Grid {
        let (width, old_height) = self.panel_size;
        let (_, second_top) = &mut self.corners[1];
        if *second_top > 0.0 {
            *second_top += height - old_height;
        }
        self.height = *second_top + height;
        self.panel_size = (width, height);
        self
    }

    /// Crops the grid to one panel, which keeps the look that it has beside the others.
    pub fn crop_to_panel(&mut self, index: usize) {
        (self.width, self.height) = self.panel_size;
        self.corners.fill((0.0, 0.0));
        self.only_panel = Some(index);
    }

    /// Whether there are several panels, which compare clusters, or one that is drawn like them.
    pub fn is_side_by_side(&self) -> bool {
        self.has_sides
    }

    fn panel_width(&self) -> f64 {
        let (width, _) = self.panel_size;
        width
    }

    fn panel_height(&self) -> f64 {
        let (_, height) = self.panel_size;
        height
    }

    /// Whether a panel has so little height that its bands are thinner.
    pub(super) fn is_low(&self) -> bool {
        (self.panel_height() - 2.0 * self.padding()) / self.em < LOW_PANEL_HEIGHT
    }

    /// The space between a panel's edge and its content. Only panels side by side have a border.
    fn padding(&self) -> f64 {
        const NARROW_PANEL_EMS: f64 = 26.0;
        if !self.is_side_by_side() {
            return 1.0;
        }
        let is_narrow = self.panel_width() / self.em < NARROW_PANEL_EMS;
        let padding_ems = if is_narrow { 0.55 } else { 0.95 };
        padding_ems * self.em
    }

    /// The width left of the stores, for the application or the names of the tables. A wide panel
    /// of its own has the same gutter in every scene, so that its cards stay in place. A narrow
    /// panel has a narrower gutter, or none if it has no rows to label.
    pub(super) fn gutter_width(&self, scene: &Scene) -> f64 {
        let panel_ems = self.panel_width() / self.em;
        let is_wide = panel_ems >= 40.0;
        let is_medium = panel_ems >= 24.0;
        let is_alone = !self.is_side_by_side();

        let ems = if is_wide && is_alone {
            9.4
        } else if !scene.has_region_rows() {
            0.0
        } else if is_wide {
            9.4
        } else if is_medium {
            6.6
        } else if is_alone {
            6.4
        } else {
            5.2
        };
        ems * self.em
    }

    /// The width that the stores share, in ems.
    pub(super) fn room_for_cards(&self, scene: &Scene) -> f64 {
        (self.panel_width() - 2.0 * self.padding() - self.gutter_width(scene)) / self.em
    }
}

/// A horizontal stripe.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Band {
    pub top: f64,
    /// Its height; 0 for a part that is left out.
    pub height: f64,
}

impl Band {
    pub fn bottom(self) -> f64 {
        self.top + self.height
    }

    pub fn middle(self) -> f64 {
        self.top + self.height / 2.0
    }

    /// The stripe of this height directly below.
    pub fn next_below(self, height: f64) -> Band {
        Band { top: self.bottom(), height }
    }

    /// The stripe from this one's upper edge to the lower edge of another.
    pub fn through(self, last: Band) -> Band {
        Band { top: self.top, height: last.bottom() - self.top }
    }
}

/// A vertical stripe.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Span {
    pub left: f64,
    pub width: f64,
}

impl Span {
    pub fn right(self) -> f64 {
        self.left + self.width
    }

    pub fn middle(self) -> f64 {
        self.left + self.width / 2.0
    }

    /// The stripe from this one's left edge to the right edge of another.
    pub fn through(self, last: Span) -> Span {
        Span { left: self.left, width: last.right() - self.left }
    }

    /// This stripe without a margin on each side.
    pub fn inset(self, margin: f64) -> Span {
        Span { left: self.left + margin, width: self.width - 2.0 * margin }
    }
}

/// The rectangle in which two stripes cross.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct LayoutRect {
    pub span: Span,
    pub band: Band,
}

/// The arrangement of a store's name and switch, by the room that its card has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NameLayout {
    /// Name and switch share a line.
    #[default]
    Beside,
    /// The name stands above the switch.
    Above,
    /// Engine, ID and switch have a line each.
    Stacked,
}

/// The bands that a panel has room for, whatever they have to show at the moment.
#[derive(Clone, Copy)]
pub(super) struct OptionalBands {
    /// The badges of the stores' faults.
    pub(super) has_badges: bool,
    /// An address lookup below PD's bar.
    pub(super) has_lookup: bool,
    /// The number of decision lines below the panel.
    pub(super) decision_lines: usize,
}

/// The bands of a panel from top to bottom, and its cards.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PanelLayout {
    /// The panel without its padding.
    pub content: Span,
    /// The margin left of the stores; may have no width.
    pub gutter: Span,
    /// The card of each column.
    pub cards: Vec<Span>,
    /// The margin of a zone around its cards; 0 if zones are not drawn.
    pub zone_padding: f64,
    /// The arrangement of the stores' names.
    pub name_layout: NameLayout,
    /// The release and the compared value, if panels stand side by side.
    pub head: Band,
    /// TiDB and PD's members.
    pub components: Band,
    /// The line that says what PD's bar lists, unless the gutter or the bar itself says so. Above
    /// key ranges, it is their axis.
    pub pd_caption: Band,
    /// PD's bar.
    pub pd: Band,
    /// The space between PD and the stores, for arcs and PD's remarks.
    pub pd_gap: Band,
    /// The replicas.
    pub body: Band,
    /// The address caches.
    pub caches: Band,
    /// The gauges of the disks.
    pub disks: Band,
    /// The numbers of replicas and leaders.
    pub counts: Band,
    /// The stores' faults.
    pub badges: Band,
    /// The stores' names and switches.
    pub names: Band,
    /// The zones' names.
    pub zones: Band,
    /// The line that failed lookups leave in a store's log.
    pub log: Band,
    /// The verdict and the count of hidden Regions, if the gutter has no room for them.
    pub footer: Band,
    /// The decision lines, below the panel's background.
    pub decisions: Band,
}

impl PanelLayout {
    /// The height of a line of text, in ems.
    pub const LINE_HEIGHT: f64 = 1.22;

    /// The height that a switch takes below its name, in ems.
    pub const SWITCH_LINE_HEIGHT: f64 = 1.2;

    /// The space between a panel's background and its first decision line, in ems.
    pub const DECISIONS_GAP: f64 = 0.2;

    /// The height of the band for the badges of faults, in ems.
    pub(super) const BADGE_HEIGHT: f64 = 1.45;

    /// The layout of all panels. It does not depend on the state of the `columns`' stores.
    pub(super) fn new(
        grid: &Grid,
        scene: &Scene,
        columns: &[Column],
        OptionalBands { has_badges, has_lookup, decision_lines }: OptionalBands,
    ) -> PanelLayout {
        let em = grid.em;
        let padding = grid.padding();
        let is_low = grid.is_low();
        let by_height = |low: f64, roomy: f64| if is_low { low } else { roomy };
        let if_needed = |is_needed: bool, ems: f64| if is_needed { ems } else { 0.0 };

        // A low panel has room for one decision line. A second one takes the place of the footer.
        let lines_height = by_height(1.1, 1.4 * decision_lines as f64);
        let decisions = if_needed(decision_lines > 0, PanelLayout::DECISIONS_GAP + lines_height);
        // Above the lines, the panel's last band takes a part of the padding.
        let from_padding = if_needed(decision_lines > 0, 0.45 * padding / em);
        let height = (grid.panel_height() - 2.0 * padding) / em - decisions + from_padding;

        // A low scene about lookups needs the room of zones and footer for its address caches.
        let is_about_lookups = scene.subject == SceneSubject::Lookups;
        let is_tight = is_about_lookups && is_low;
        let has_zones = !is_tight && shows_zones(columns, grid);

        // From left to right: the gutter and the cards, in pixels.
        let content = Span { left: padding, width: grid.panel_width() - 2.0 * padding };
        let gutter = Span { left: padding, width: grid.gutter_width(scene) };
        let stores = Span { left: gutter.right(), width: content.width - gutter.width };
        let spacing =
            (0.07 * stores.width / columns.len().max(1) as f64).clamp(0.14 * em, 0.5 * em);
        let zone_padding = if_needed(has_zones, spacing);
        let cards = card_spans(columns, scene, stores, spacing, zone_padding, em);
        let name_layout = match name_layout(columns, &cards, em, is_low) {
            NameLayout::Beside if !scene.has_switches => NameLayout::Above,
            layout => layout,
        };

        // The heights of the bands above the replicas, in ems.
        let has_components = scene.layers.has(Layer::Components);
        let head = if_needed(grid.is_side_by_side(), by_height(3.4, 4.9));
        let components = if_needed(has_components, by_height(2.1, 3.1));

        // A wide panel of its own has the verdict in its gutter, and any other in its footer.
        let has_footer =
            if grid.is_side_by_side() { !is_about_lookups } else { gutter.width < 8.0 * em };
        let has_verdict_in_gutter = scene.region().is_none() && !is_about_lookups && !has_footer;
        let has_caption_line =
            !scene.shows_both_pd_lists() && (gutter.width == 0.0 || has_verdict_in_gutter);
        let pd_caption = if_needed(has_caption_line, 1.1);
        // The caption begins within the head, whose last line is free on the left.
        let caption_overlap =
            if_needed(has_caption_line && head > 0.0 && !has_components, by_height(0.3, 1.0));
        let pd = if scene.shows_both_pd_lists() {
            // Without a gutter, the lists' names take a line of the bar.
            by_height(if gutter.width == 0.0 { 3.8 } else { 3.5 }, 6.0)
        } else if has_caption_line {
            by_height(1.7, if has_verdict_in_gutter { 1.8 } else { 2.1 })
        } else {
            by_height(1.9, 2.5)
        };
        let pd_gap = if is_about_lookups && !is_low {
            if grid.is_side_by_side() { 3.4 } else { 5.0 }
        } else if scene.shows_both_pd_lists() {
            by_height(1.5, if grid.is_side_by_side() { 2.4 } else { 3.1 })
        } else if has_lookup {
            by_height(if decision_lines > 0 { 2.1 } else { 3.1 }, 4.4)
        } else if scene.region().is_some() && !grid.is_side_by_side() {
            by_height(2.0, 3.9)
        } else if has_verdict_in_gutter {
            // The bar and this gap make room for the caption, so that the rows keep their height.
            by_height(1.5, 1.7)
        } else if decision_lines > 0 {
            // Decisions need no room here, so the gap is just high enough for a remark.
            by_height(1.3, 1.5)
        } else {
            by_height(1.5, 2.1)
        };

        // The heights of the bands below the replicas.
        let names = match name_layout {
            NameLayout::Beside => by_height(1.9, 2.4),
            NameLayout::Above => by_height(2.7, 3.1),
            NameLayout::Stacked => 4.1,
        } - if_needed(!scene.has_switches, PanelLayout::SWITCH_LINE_HEIGHT);
        let badges = if_needed(has_badges, PanelLayout::BADGE_HEIGHT);
        let disks = if_needed(scene.layers.has(Layer::Disks), by_height(1.5, 2.0));
        let counts =
            if_needed(scene.layers.has(Layer::Counts), 2.0 * PanelLayout::LINE_HEIGHT + 0.3);
        let zones = if_needed(has_zones, by_height(1.3, 1.65));
        let log = if_needed(is_about_lookups, by_height(1.5, 2.2));
        let footer = if_needed(has_footer && !is_tight, 1.35);

        // The replicas and the address caches share the remaining height.
        let above = head + components + pd_caption - caption_overlap + pd + pd_gap;
        let below = disks + counts + badges + names + zones + log + footer;
        let free = height - above - below;
        let caches = if is_about_lookups {
            free
        } else {
            let lines = ((0.4 * free - 0.3) / PanelLayout::LINE_HEIGHT).floor().clamp(1.0, 3.0);
            if_needed(scene.layers.has(Layer::Caches), lines * PanelLayout::LINE_HEIGHT + 0.3)
        };

        // Stack the bands from the top, in pixels.
        let head = Band { top: padding, height: head * em };
        let components = head.next_below(components * em);
        let pd_caption =
            Band { top: components.bottom() - caption_overlap * em, height: pd_caption * em };
        let pd = pd_caption.next_below(pd * em);
        let pd_gap = pd.next_below(pd_gap * em);
        let body = pd_gap.next_below((free - caches).max(0.0) * em);
        let caches = body.next_below(caches * em);
        let disks = caches.next_below(disks * em);
        let counts = disks.next_below(counts * em);
        let badges = counts.next_below(badges * em);
        let names = badges.next_below(names * em);
        let zones = names.next_below(zones * em);
        let log = zones.next_below(log * em);
        let footer = log.next_below(footer * em);
        let decisions = Band { top: grid.panel_height() - decisions * em, height: decisions * em };
        PanelLayout {
            content,
            gutter,
            cards,
            zone_padding,
            name_layout,
            head,
            components,
            pd_caption,
            pd,
            pd_gap,
            body,
            caches,
            disks,
            counts,
            badges,
            names,
            zones,
            log,
            footer,
            decisions,
        }
    }

    /// The full height of the stores' cards.
    pub fn card_band(&self) -> Band {
        self.body.through(self.names)
    }
}

/// Whether a panel draws zones around its cards. Panels side by side do so only if more than one
/// zone is left to tell apart.
fn shows_zones(columns: &[Column], grid: &Grid) -> bool {
    let in_zones = columns.iter().filter(|column| !column.zone.is_empty() && !column.is_lost_zone);
    let mut zones = in_zones.map(|column| &column.zone);
    let Some(first) = zones.next() else { return false };
    !grid.is_side_by_side() || zones.any(|zone| zone != first)
}

/// Divides `room` among the cards. They are equally wide, except for the narrow ones. The gap
/// between two cards is wider at the border of a zone.
fn card_spans(
    columns: &[Column],
    scene: &Scene,
    room: Span,
    spacing: f64,
    zone_padding: f64,
    em: f64,
) -> Vec<Span> {
    /// The widths, in ems, at which a narrow card says all that it has to say, and so does a wide
    /// one with an address cache.
    const ROOMY_NARROW_CARD: f64 = 3.8;
    const ROOMY_WIDE_CARD: f64 = 7.2;

    let gap_between = |pair: &[Column]| {
        if pair[0].zone == pair[1].zone { spacing } else { spacing + 2.0 * zone_padding }
    };
    // The gap after each card; there is none after the last.
    let gaps: Vec<f64> = columns.windows(2).map(gap_between).chain([0.0]).collect();
    let free = room.width - 2.0 * zone_padding - gaps.iter().sum::<f64>();

    let average = free / columns.len() as f64;
    let narrow = || columns.iter().filter(|column| column.is_narrow(scene));
    let wide_count = columns.len() - narrow().count();

    // The wide cards are served first. A narrow one never has less than half the average.
    let left_over = free - wide_count as f64 * ROOMY_WIDE_CARD * em;
    let share = (left_over / narrow().count().max(1) as f64).min(ROOMY_NARROW_CARD * em);
    let narrow_width =
        |column: &Column| share.max(average / 2.0).max(column.min_width(scene) * em).min(average);
    let wide_width = (free - narrow().map(narrow_width).sum::<f64>()) / wide_count.max(1) as f64;

    let mut left = room.left + zone_padding;
    let mut cards = Vec::new();
    for (column, gap) in columns.iter().zip(gaps) {
        let width = match column.is_narrow(scene) {
            // With no other cards to take the spare width, the narrow ones fill the room.
            true if wide_count == 0 => average,
            true => narrow_width(column),
            false => wide_width,
        };
        cards.push(Span { left, width });
        left += width + gap;
    }
    cards
}

/// Chooses how the stores' names and switches are arranged, by the tightest card.
fn name_layout(columns: &[Column], cards: &[Span], em: f64, is_low: bool) -> NameLayout {
    // `spare` is the least width that any card has left beside its name, in ems. A character is
    // about half an em wide.
    let mut spare = f64::MAX;
    for (column, card) in columns.iter().zip(cards) {
        if !column.is_lost_zone {
            spare = spare.min(card.width / em - 0.5 * column.name().len() as f64);
        }
        // A name with a host has no shorter form, so it gets two lines even in a low panel.
        let has_host = column.host.is_some() || column.has_own_name();
        if has_host && card.width / em < 0.45 * column.name().len() as f64 {
            return NameLayout::Stacked;
        }
    }

    const SWITCH_WIDTH_EMS: f64 = 2.9;
    match spare {
        _ if spare >= SWITCH_WIDTH_EMS => NameLayout::Beside,
        // A name that is slightly too wide still fits as small text.
        -0.3.. => NameLayout::Above,
        // A low panel has no room for a third line.
        _ if is_low => NameLayout::Above,
        _ => NameLayout::Stacked,
    }
}
