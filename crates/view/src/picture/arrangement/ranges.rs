//! What a picture at the distance *Key ranges* hands on to the next. Its *window* is the part of a
//! table's rows that it has room for, and a *lane* is the place of a store.

use sim::{RegionId, StoreId};

use crate::picture::layout::Grid;
use crate::picture::range_axis::RowAxis;
use crate::scene::ZoomLevel;

/// The window and the lanes, which the next picture keeps.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::picture) struct RangeArrangement {
    pub(in crate::picture) zoom: ZoomLevel,
    pub(in crate::picture) grid: Grid,
    /// The Region that was last selected or named by the headline. The window has moved to it once.
    pub(in crate::picture) pinned: Option<RegionId>,
    pub(in crate::picture) window: RowAxis,
    pub(in crate::picture) lanes: Vec<Vec<StoreId>>,
}
