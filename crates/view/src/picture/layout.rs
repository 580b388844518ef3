//! Where the parts of a picture are, in pixels. Sizes are multiples of the font size, which follows
//! the picture: the same rules serve a phone and a stage.

use super::columns::Columns;
use super::{Focus, Part};

/// The size of one cluster's picture, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    /// The width.
    pub width: u32,
    /// The height.
    pub height: u32,
}

/// A smaller box shows a picture of this size, scaled down.
const SMALLEST: Size = Size { width: 300, height: 200 };

impl Size {
    fn drawn(self) -> (f64, f64) {
        (self.width.max(SMALLEST.width).into(), self.height.max(SMALLEST.height).into())
    }

    fn font(self) -> f64 {
        let (width, height) = self.drawn();
        let by_width = (width / 43.0).max((width / 29.0).min(13.0));
        // Rounding up would leave too little height for the whole address caches.
        by_width.round().min((height / 31.1).floor()).clamp(11.0, 24.0)
    }

    /// The width of the names left of the stores.
    fn gutter(self) -> f64 {
        let in_ems = match self.drawn().0 / self.font() {
            ..38.0 => 7.4,
            ..58.0 => 10.2,
            _ => 15.0,
        };
        in_ems * self.font()
    }

    /// How many stores fit side by side.
    pub(super) fn most_columns(self) -> usize {
        ((self.drawn().0 - self.gutter()) / (2.3 * self.font())).min(16.0) as usize
    }
}

/// A horizontal stripe.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Band {
    /// Its upper edge.
    pub top: f64,
    /// Its height.
    pub height: f64,
}

impl Band {
    /// Its lower edge.
    pub fn bottom(self) -> f64 {
        self.top + self.height
    }

    /// Halfway between its edges.
    pub fn middle(self) -> f64 {
        self.top + self.height / 2.0
    }

    fn then(self, height: f64) -> Band {
        Band { top: self.bottom(), height }
    }
}

/// The stripes of a picture from top to bottom, and its columns.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Layout {
    /// The width of the picture.
    pub width: f64,
    /// Its height.
    pub height: f64,
    /// The font size.
    pub em: f64,
    /// Where the first column begins.
    pub gutter: f64,
    /// The width of a column, with the gap to the next.
    pub column: f64,
    /// Whether a store's engine and ID need a line each.
    pub is_narrow: bool,
    /// PD.
    pub pd: Band,
    /// The links from PD to the stores.
    pub network: Band,
    /// Names and switches.
    pub heads: Band,
    /// The opened Region; without height if there is none.
    pub opened: Band,
    /// The other Regions.
    pub rows: Band,
    /// The address caches.
    pub caches: Band,
    /// The number of lines in a cache.
    pub cache_lines: usize,
    /// The names of the zones.
    pub zones: Band,
}

impl Layout {
    /// The height of a line of small text, in ems.
    pub const LINE: f64 = 1.15;

    pub(super) fn of(size: Size, clusters: &[Columns], focus: &Focus, is_open: bool) -> Layout {
        let ((width, height), em, gutter) = (size.drawn(), size.font(), size.gutter());
        let count = clusters.iter().map(|columns| columns.list.len()).max().unwrap_or(1).max(1);
        let column = (width - gutter) / count as f64;
        let (is_narrow, is_low) = (column < 6.0 * em, height < 27.0 * em);
        let cache_lines = match (focus.part() == Some(&Part::Caches), is_open, is_low) {
            (true, false, false) => 5,
            (true, ..) => 3,
            (false, ..) if height < 21.0 * em => 0,
            (false, true, _) if height < 34.0 * em => 0,
            (false, false, false) if 31.0 * em < height => 4,
            (false, false, false) => 3,
            (false, ..) => 2,
        };
        let cache_lines = cache_lines.min(count.max(3) - 1);
        let caches = if cache_lines == 0 { 0.0 } else { cache_lines as f64 * Self::LINE + 0.6 };
        let has_zones = clusters.iter().flat_map(|c| &c.list).any(|store| !store.zone.is_empty());
        let zones = if has_zones { 1.6 } else { 0.1 };

        let pd = Band { top: 1.0, height: if is_low { 2.8 } else { 3.2 } * em };
        let network = pd.then(if is_low { 1.8 } else { 2.5 } * em);
        let heads = network.then(if is_narrow { 4.0 } else { 3.4 } * em);
        let free = height - heads.bottom() - (caches + zones) * em;
        let opened = (0.66 * free).clamp(8.0 * em, 13.0 * em).min(free - 1.3 * em);
        let opened = heads.then(if is_open { opened } else { 0.0 });
        let rows = opened.then(free - opened.height);
        let caches = rows.then(caches * em);
        let zones = caches.then(zones * em);
        Layout {
            width,
            height,
            em,
            gutter,
            column,
            is_narrow,
            pd,
            network,
            heads,
            opened,
            rows,
            caches,
            cache_lines,
            zones,
        }
    }

    /// The same stripes for a cluster with this many columns.
    pub(super) fn with_columns(self, count: usize) -> Layout {
        Layout { column: (self.width - self.gutter) / count.max(1) as f64, ..self }
    }

    /// The middle of a column.
    pub fn x(&self, column: usize) -> f64 {
        self.gutter + (column as f64 + 0.5) * self.column
    }

    /// The width of a store's card.
    pub fn card(&self) -> f64 {
        self.column - (0.08 * self.column).clamp(3.0, self.em)
    }

    /// The height at which the marks of the opened Region are: below the arcs, above the logs.
    pub fn opened_y(&self) -> f64 {
        self.opened.bottom() - (0.72 * self.opened.height).min(7.2 * self.em)
    }
}
