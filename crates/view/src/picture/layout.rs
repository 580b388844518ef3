//! The places of a picture's parts, in pixels. Lengths are multiples of the font size, and a small
//! picture drops detail instead of shrinking its text. So the same rules serve a phone and a stage.

use super::Column;
use crate::scene::{Layer, Scene, Subject};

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

    /// Whether this many panels fit without text below the size's font.
    pub fn holds(self, panels: usize) -> bool {
        let grid = Grid::new(self, panels, 0.0);
        grid.width <= f64::from(self.width) + 1.0 && grid.height <= f64::from(self.height) + 1.0
    }
}

/// A panel needs this many ems across and down. A smaller box shows it scaled down.
const SMALLEST_PANEL: (f64, f64) = (19.0, 16.0);

/// The text grows with a panel until the panel measures this many ems across or down.
const ROOMY_PANEL: (f64, f64) = (22.0, 27.0);

/// The panels of a picture, and the size of its text.
#[derive(Clone, Debug, PartialEq)]
pub struct Grid {
    pub width: f64,
    pub height: f64,
    /// The size of ordinary text.
    pub em: f64,
    /// The width and height of each panel.
    pub panel: (f64, f64),
    /// The upper left corner of each panel.
    pub corners: Vec<(f64, f64)>,
}

impl Grid {
    /// The size of small text, in ems.
    pub const SMALL: f64 = 0.9;

    /// Shares a box among panels. The text shrinks, down to the size's font, until a panel is
    /// `wanted_ems` wide.
    pub fn new(size: Size, panels: usize, wanted_ems: f64) -> Grid {
        let smallest_em = (f64::from(size.font) / Grid::SMALL * 10.0).ceil() / 10.0;
        let (width, height) = (f64::from(size.width), f64::from(size.height));
        let is_stacked = width < 2.0 * SMALLEST_PANEL.0 * smallest_em || width < height;
        let across = if panels == 1 || is_stacked && panels == 2 { 1 } else { 2 };
        let down = panels.div_ceil(across);
        let gap = (0.018 * width).max(8.0);
        let share = |length: f64, count: usize, least: f64| {
            ((length - gap * (count - 1) as f64) / count as f64).max(least * smallest_em)
        };
        let panel = (share(width, across, SMALLEST_PANEL.0), share(height, down, SMALLEST_PANEL.1));
        let em = (panel.0 / ROOMY_PANEL.0.max(wanted_ems)).min(panel.1 / ROOMY_PANEL.1);
        let corner = |at: usize| {
            ((at % across) as f64 * (panel.0 + gap), (at / across) as f64 * (panel.1 + gap))
        };
        Grid {
            width: across as f64 * (panel.0 + gap) - gap,
            height: down as f64 * (panel.1 + gap) - gap,
            em: em.max(smallest_em),
            panel,
            corners: (0..panels).map(corner).collect(),
        }
    }

    /// Whether the panels are the sides of a contrast.
    pub fn is_contrast(&self) -> bool {
        self.corners.len() > 1
    }

    /// The space between a panel's edge and its content. Only a contrast has a border.
    fn padding(&self) -> f64 {
        match self.panel.0 / self.em {
            _ if !self.is_contrast() => 1.0,
            ..26.0 => 0.55 * self.em,
            _ => 0.95 * self.em,
        }
    }

    /// The width left of the stores, for the application or the names of the tables.
    fn gutter(&self, scene: &Scene) -> f64 {
        let width = self.panel.0 / self.em;
        let has_rows = scene.region().is_none() && scene.subject != Subject::Lookups;
        let ems = match width {
            40.0.. if has_rows || scene.region().is_none() && !self.is_contrast() => 9.4,
            40.0.. if !self.is_contrast() => 8.2,
            24.0.. if has_rows => 6.6,
            _ if has_rows && !self.is_contrast() => 6.4,
            _ if has_rows => 5.2,
            _ => 0.0,
        };
        ems * self.em
    }

    /// The width that the stores share, in ems.
    pub(super) fn room_for_cards(&self, scene: &Scene) -> f64 {
        (self.panel.0 - 2.0 * self.padding() - self.gutter(scene)) / self.em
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
    pub fn then(self, height: f64) -> Band {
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
}

/// The arrangement of a store's name and switch, by the room that its card has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NameLayout {
    /// Name and switch share a line.
    Beside,
    /// The name stands above the switch.
    Above,
    /// Engine, ID and switch have a line each.
    Stacked,
}

/// The stripes of a panel from top to bottom, and its cards.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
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
    /// The release and the large value of a contrast. A single panel without a gutter says here
    /// what PD is.
    pub head: Band,
    /// TiDB and PD's members.
    pub components: Band,
    /// PD's bar.
    pub pd: Band,
    /// The space between PD and the stores, for arcs and PD's remarks.
    pub lane: Band,
    /// The replicas.
    pub body: Band,
    /// The address caches.
    pub caches: Band,
    /// The gauges of the disks.
    pub disks: Band,
    /// The numbers of replicas and leaders.
    pub counts: Band,
    /// The stores' faults.
    pub signs: Band,
    /// The stores' names and switches.
    pub names: Band,
    /// The zones' names.
    pub zones: Band,
    /// The line that failed lookups leave in a store's log.
    pub log: Band,
    /// The verdict and the folded Regions, where the gutter has no room for them.
    pub footer: Band,
}

impl Layout {
    /// The height of a line of text, in ems.
    pub const LINE: f64 = 1.22;

    /// The layout of each panel. All have the same stripes, so that they compare line by line.
    pub fn all(grid: &Grid, scene: &Scene, panels: &[&[Column]], has_lookup: bool) -> Vec<Layout> {
        let (em, padding) = (grid.em, grid.padding());
        let height = (grid.panel.1 - 2.0 * padding) / em;
        let is_low = height < 21.0;
        let by_height = |low: f64, roomy: f64| if is_low { low } else { roomy };
        let if_needed = |is_needed: bool, ems: f64| if is_needed { ems } else { 0.0 };
        let content = Span { left: padding, width: grid.panel.0 - 2.0 * padding };
        let gutter = Span { left: padding, width: grid.gutter(scene) };
        let stores = Span { left: gutter.right(), width: content.width - gutter.width };

        // A low scene about lookups needs the room of zones and footer for its lists.
        let is_about_lookups = scene.subject == Subject::Lookups;
        let is_tight = is_about_lookups && is_low;
        // A contrast draws zones only if more than one is left to tell apart.
        let has_zones = !is_tight
            && panels.iter().any(|columns| {
                let named = columns.iter().filter(|it| !it.zone.is_empty() && !it.is_lost_zone);
                let mut zones = named.map(|column| &column.zone);
                let first = zones.next();
                first.is_some() && (!grid.is_contrast() || zones.any(|zone| Some(zone) != first))
            });
        let most_cards = panels.iter().map(|columns| columns.len()).max().unwrap_or(1) as f64;
        let spacing = (0.07 * stores.width / most_cards).clamp(0.14 * em, 0.7 * em);
        let zone_padding = if_needed(has_zones, spacing);
        let cards: Vec<Vec<Span>> =
            panels.iter().map(|it| cards(it, scene, stores, spacing, zone_padding, em)).collect();
        let name_layout = name_layout(panels, &cards, em, is_low);

        // Every stripe but the body has a fixed height.
        let has_components = scene.layers.has(Layer::Components);
        let is_one_list = is_about_lookups || scene.region().is_some() && !scene.has_two_lists();
        let head = if grid.is_contrast() {
            by_height(3.4, 4.9)
        } else {
            if_needed(is_one_list && gutter.width == 0.0 && !is_low && !has_components, 1.35)
        };
        let components = if_needed(has_components, by_height(2.1, 3.1));
        let pd = if scene.has_two_lists() { by_height(3.5, 6.0) } else { by_height(1.9, 2.5) };
        let lane = if is_about_lookups && !is_low {
            if grid.is_contrast() { 4.2 } else { 5.0 }
        } else if scene.has_two_lists() {
            by_height(1.5, if grid.is_contrast() { 2.4 } else { 3.1 })
        } else if has_lookup {
            by_height(3.1, 4.4)
        } else if scene.region().is_some() && !grid.is_contrast() {
            by_height(2.0, 3.9)
        } else {
            by_height(1.5, 2.1)
        };
        let names = match name_layout {
            NameLayout::Beside => by_height(1.9, 2.4),
            NameLayout::Above => by_height(2.7, 3.1),
            NameLayout::Stacked => 4.1,
        };
        let mut columns = panels.iter().flat_map(|columns| columns.iter());
        let signs = if_needed(columns.any(|column| !column.signs.is_empty()), 1.45);
        let disks = if_needed(scene.layers.has(Layer::Disks), by_height(1.5, 2.0));
        let counts = if_needed(scene.layers.has(Layer::Counts), 2.0 * Layout::LINE + 0.3);
        let zones = if_needed(has_zones, by_height(1.3, 1.65));
        let log = if_needed(is_about_lookups, by_height(1.5, 2.2));
        let has_footer =
            if grid.is_contrast() { !is_about_lookups } else { gutter.width < 8.0 * em };
        let footer = if_needed(has_footer && !is_tight, 1.35);
        let above = head + components + pd + lane;
        let free = height - above - (disks + counts + signs + names + zones + log + footer);
        let caches = if is_about_lookups {
            free
        } else {
            let lines = ((0.4 * free - 0.3) / Layout::LINE).floor().clamp(1.0, 3.0);
            if_needed(scene.layers.has(Layer::Caches), lines * Layout::LINE + 0.3)
        };

        let head = Band { top: padding, height: head * em };
        let components = head.then(components * em);
        let pd = components.then(pd * em);
        let lane = pd.then(lane * em);
        let body = lane.then((free - caches).max(0.0) * em);
        let caches = body.then(caches * em);
        let disks = caches.then(disks * em);
        let counts = disks.then(counts * em);
        let signs = counts.then(signs * em);
        let names = signs.then(names * em);
        let zones = names.then(zones * em);
        let log = zones.then(log * em);
        let footer = log.then(footer * em);
        let layout = |cards| Layout {
            content,
            gutter,
            cards,
            zone_padding,
            name_layout,
            head,
            components,
            pd,
            lane,
            body,
            caches,
            disks,
            counts,
            signs,
            names,
            zones,
            log,
            footer,
        };
        cards.into_iter().map(layout).collect()
    }

    /// The full height of the stores' cards.
    pub fn card_band(&self) -> Band {
        self.body.through(self.names)
    }
}

/// Shares the width among the cards by their weights. Zones and partitions add gaps.
fn cards(
    columns: &[Column],
    scene: &Scene,
    room: Span,
    spacing: f64,
    zone_padding: f64,
    em: f64,
) -> Vec<Span> {
    let gap_between = |pair: &[Column]| {
        let mut gap = spacing;
        if pair[0].zone != pair[1].zone {
            gap += 2.0 * zone_padding;
        }
        if pair[0].is_cut_from(&pair[1]) {
            gap += 0.9 * em;
        }
        gap
    };
    let gaps: Vec<f64> = columns.windows(2).map(gap_between).chain([0.0]).collect();
    let free = room.width - 2.0 * zone_padding - gaps.iter().sum::<f64>();
    let least: f64 = columns.iter().map(|column| column.least_width(scene) * em).sum();
    let weights: f64 = columns.iter().map(|column| column.weight(scene)).sum();
    let mut left = room.left + zone_padding;
    let mut cards = Vec::new();
    for (column, gap) in columns.iter().zip(gaps) {
        let own = column.least_width(scene) * em;
        let width = if free < least {
            own * free / least
        } else {
            own + (free - least) * column.weight(scene) / weights
        };
        cards.push(Span { left, width });
        left += width + gap;
    }
    cards
}

fn name_layout(panels: &[&[Column]], cards: &[Vec<Span>], em: f64, is_low: bool) -> NameLayout {
    // The room that is left beside the longest name, in ems.
    let mut spare = f64::MAX;
    for (columns, cards) in panels.iter().zip(cards) {
        for (column, card) in columns.iter().zip(cards) {
            if !column.is_lost_zone {
                spare = spare.min(card.width / em - 0.5 * column.name().len() as f64);
            }
        }
    }
    match spare {
        2.9.. => NameLayout::Beside,
        // The name may be small text.
        -0.3.. => NameLayout::Above,
        _ if is_low => NameLayout::Above,
        _ => NameLayout::Stacked,
    }
}
