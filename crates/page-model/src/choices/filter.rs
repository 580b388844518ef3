//! The lab's filter for Regions, and the range of them that the heatmap has zoomed into.

use view::ClusterView;
use view::picture::filter::{self, Filter, FilterError};
use view::picture::heat::RowRange;

/// The ID of the filter's text field.
pub const FILTER_FIELD_ID: &str = "filter";

#[derive(Clone, Debug, PartialEq)]
pub enum FilterMsg {
    FocusPicture,
    SetText(String),
    /// Add this word to the filter, or remove it.
    ToggleChip(&'static str),
    FocusFilter,
    /// Zoom the heatmap by this factor, around the matching Region at this index.
    ZoomHeatmap(usize, f64),
    /// Move the zoomed range by so many Regions.
    PanHeatmap(i64),
    /// Zoom into this range of the matching Regions, or show all.
    SetRange(Option<RowRange>),
}

#[derive(Clone, Debug, Default)]
pub struct FilterAndZoom {
    /// The content of the filter's text field.
    pub text: String,
    /// Why `text` cannot be parsed. The last valid filter then stays in effect.
    pub error: Option<FilterError>,
    pub(crate) last_valid: Filter,
    /// The range of the matching Regions that is shown; `None` for all.
    pub zoom_range: Option<RowRange>,
}

impl FilterAndZoom {
    /// A text that changes only when the visitor changes the filter or the zoom.
    pub fn query(&self) -> String {
        match self.zoom_range {
            Some((start, end)) => format!("{} {start}..{end}", self.text),
            None => self.text.clone(),
        }
    }

    /// Takes a new text of the filter, and resets the zoom. `view` supplies the names of tables.
    pub(crate) fn set_text(&mut self, text: String, view: &ClusterView) {
        let tables: Vec<&str> = view.tables.iter().map(|table| &*table.name).collect();
        match filter::parse(&text, &tables) {
            Ok(filter) => {
                self.last_valid = filter;
                self.error = None;
            }
            Err(error) => self.error = Some(error),
        }
        self.text = text;
        self.zoom_range = None;
    }
}
