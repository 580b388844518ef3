//! The lab's filter for Regions, and the range of them that the heatmap has zoomed into. A *chip*
//! is a button that adds one word to the filter, and shows how many Regions match that word.

use std::rc::Rc;

use sim::RegionId;
use sim::sorted::SortedSet;
use view::ClusterView;
use view::picture::filter::{self, Filter, FilterError};
use view::picture::heat::{self, RowRange};
use view::state::cluster_view::{RegionRow, ReplicaMatrix};
use view::state::flags::RegionFlag;

use crate::model::shown::panel::Tool;
use crate::model::{Effect, Model, Update};

/// The ID of the filter's text field.
pub(crate) const FILTER_FIELD_ID: &str = "filter";

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum FilterMsg {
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
pub(crate) struct FilterAndZoom {
    /// The content of the filter's text field.
    pub(crate) text: String,
    /// Why `text` cannot be parsed. The last valid filter then stays in effect.
    pub(crate) error: Option<FilterError>,
    filter: Filter,
    /// The range of the matching Regions that is shown; `None` for all.
    pub(crate) zoom_range: Option<RowRange>,
    /// The rows to show, for each cluster.
    pub(crate) rows: Vec<Rc<[Rc<RegionRow>]>>,
    /// The number of Regions that match, and the number of all Regions.
    pub(crate) matches_and_total: (usize, usize),
    /// Each chip's word, and the number of Regions that match it.
    pub(crate) chip_counts: Vec<(&'static str, usize)>,
    /// The Regions of `rows`; `None` if neither filter nor zoom leaves any out.
    pub(crate) shown_regions: Option<Rc<SortedSet<RegionId>>>,
}

pub(crate) const CHIPS: [&str; 7] =
    [filter::DIFFERS, "dead", "leaderless", "missing", "down", "pending", "learner"];

impl FilterAndZoom {
    /// A text that changes only when the visitor changes the filter or the zoom.
    pub(crate) fn query(&self) -> String {
        match self.zoom_range {
            Some((start, end)) => format!("{} {start}..{end}", self.text),
            None => self.text.clone(),
        }
    }

    /// Applies the filter and the zoom to the clusters' `views`, and counts the matches of each
    /// chip. `differing` has the Regions that differ between the clusters.
    pub(crate) fn update_rows(&mut self, views: &[ClusterView], differing: &SortedSet<RegionId>) {
        let total = views.iter().map(|view| view.matrix.rows.len()).max().unwrap_or(0);
        let match_count = if self.filter.is_empty() {
            self.rows = views.iter().map(|view| view.matrix.rows.clone()).collect();
            total
        } else {
            self.apply_filter(views, differing)
        };
        self.matches_and_total = (match_count, total);
        self.chip_counts = CHIPS.map(|word| (word, chip_count(word, views, differing))).into();

        // The zoom ends if its range reaches beyond the matching Regions.
        self.zoom_range.take_if(|(_, end)| *end > match_count);
        if let Some((start, end)) = self.zoom_range {
            // A cluster may have fewer Regions than the range covers.
            for rows in &mut self.rows {
                *rows = rows[start.min(rows.len())..end.min(rows.len())].into();
            }
        }

        let is_narrowed = !self.filter.is_empty() || self.zoom_range.is_some();
        let regions = self.rows.iter().flat_map(|rows| rows.iter().map(|row| row.region));
        self.shown_regions = is_narrowed.then(|| Rc::new(regions.collect()));
    }

    /// Sets `rows` to the Regions that match the filter, and returns their number. A Region that
    /// matches in one cluster is shown in all, so that the clusters' rows stay side by side.
    fn apply_filter(&mut self, views: &[ClusterView], differing: &SortedSet<RegionId>) -> usize {
        let mut matching: SortedSet<RegionId> = SortedSet::new();
        for ReplicaMatrix { rows, stores, .. } in views.iter().map(|view| &*view.matrix) {
            for row in rows.iter() {
                if self.filter.matches(row, stores, differing.contains(&row.region)) {
                    matching.insert(row.region);
                }
            }
        }

        let matching_rows = |view: &ClusterView| {
            let rows = view.matrix.rows.iter().filter(|row| matching.contains(&row.region));
            rows.cloned().collect::<Rc<[Rc<RegionRow>]>>()
        };
        self.rows = views.iter().map(matching_rows).collect();
        matching.len()
    }
}

/// The number of Regions that match a chip's word, in the cluster that has most of them.
fn chip_count(word: &str, views: &[ClusterView], differing: &SortedSet<RegionId>) -> usize {
    let Some(flag) = RegionFlag::ALL.into_iter().find(|flag| flag.name() == word) else {
        // The only chip that is no flag of a Region is "differs".
        return differing.len();
    };
    let count_in =
        |view: &ClusterView| view.matrix.rows.iter().filter(|row| row.flags.has(flag)).count();
    views.iter().map(count_in).max().unwrap_or(0)
}

impl Model {
    /// Handles the filter's field and chips, and the zooming and panning of the heatmap.
    pub(crate) fn handle_filter(&mut self, msg: FilterMsg) -> Update {
        let (match_count, _) = self.filter.matches_and_total;
        match msg {
            FilterMsg::FocusPicture => {
                return Update { redraw: false, effects: vec![Effect::FocusPicture] };
            }
            FilterMsg::SetText(text) => self.set_filter_text(text),
            FilterMsg::ToggleChip(word) => {
                self.set_filter_text(filter::toggle_word(&self.filter.text, word))
            }
            FilterMsg::FocusFilter => {
                // The field is among the lab's tools, which have to be open to take the focus.
                self.open_lab();
                self.side_panel.open_tools.insert(Tool::Filter);
                return Update {
                    redraw: true,
                    effects: vec![Effect::Focus(FILTER_FIELD_ID.to_owned())],
                };
            }
            FilterMsg::ZoomHeatmap(center, factor) => {
                self.set_zoom_range(heat::zoomed(
                    self.filter.zoom_range,
                    match_count,
                    center,
                    factor,
                ));
            }
            FilterMsg::PanHeatmap(offset) => {
                self.set_zoom_range(
                    self.filter.zoom_range.map(|range| heat::panned(range, match_count, offset)),
                );
            }
            FilterMsg::SetRange(range) => self.set_zoom_range(range),
        }
        Update::redraw()
    }

    fn set_zoom_range(&mut self, range: Option<RowRange>) {
        self.filter.zoom_range = range;
        self.filter.update_rows(&self.frame.clusters, &self.differing_regions);
    }

    /// Takes a new text of the filter, and resets the zoom. If the text does not parse, the last
    /// valid filter stays in effect.
    fn set_filter_text(&mut self, text: String) {
        let tables: Vec<&str> =
            self.cluster_view(0).tables.iter().map(|table| &*table.name).collect();
        match filter::parse(&text, &tables) {
            Ok(filter) => {
                self.filter.filter = filter;
                self.filter.error = None;
            }
            Err(error) => self.filter.error = Some(error),
        }
        self.filter.text = text;
        self.set_zoom_range(None);
    }
}

#[cfg(test)]
mod tests {
    use scenario::library;

    use super::*;
    use crate::model::{Msg, SeekTarget};

    fn model() -> Model {
        let scenario = library::load("tikv-18440").expect("it is in the library");
        let releases = scenario.releases;
        Model::new(scenario, &releases)
    }

    fn look_for(model: &mut Model, text: &str) -> (usize, usize) {
        model.update(Msg::Filter(FilterMsg::SetText(text.to_owned())));
        model.filter.matches_and_total
    }

    #[test]
    fn a_filter_folds_the_rows_of_every_world() {
        let mut model = model();
        let all = model.cluster_view(0).matrix.rows.len();
        assert_eq!(look_for(&mut model, ""), (all, all));
        let (found, of) = look_for(&mut model, "stock");
        assert!(found > 0 && found < all && of == all, "{found} of {of}");
        assert!(model.filter.rows.iter().all(|rows| rows.len() == found));
        assert_eq!(model.filter.shown_regions.as_ref().map(|only| only.len()), Some(found));
        // What cannot be read changes nothing but what is said.
        assert_eq!(look_for(&mut model, "stock ghots").0, found);
        assert!(model.filter.error.is_some());
        model.update(Msg::Filter(FilterMsg::ToggleChip("learner")));
        assert!(model.filter.text.ends_with("learner"));
    }

    #[test]
    fn a_filter_follows_what_happens() {
        let mut model = model();
        look_for(&mut model, "dead");
        assert_eq!(model.filter.matches_and_total.0, 0);
        let stop = scenario::parse("stop store 5").expect("it is in the grammar");
        let action =
            scenario::RunInput::Issue { request: stop, target: scenario::ClusterTarget::One(0) };
        model.update(Msg::PerformSaved(action));
        assert!(model.filter.matches_and_total.0 > 0);
        assert_eq!(model.filter.rows[0].len(), model.filter.rows[1].len());
        model.update(Msg::Seek(SeekTarget::Moment(sim::Millis::ZERO)));
    }

    #[test]
    fn a_stretch_of_the_strip_is_shown_and_given_up_with_the_next_filter() {
        let mut model = model();
        model.update(Msg::Filter(FilterMsg::SetRange(Some((10, 20)))));
        assert!(model.filter.rows.iter().all(|rows| rows.len() == 10));
        model.update(Msg::Filter(FilterMsg::PanHeatmap(-3)));
        assert_eq!(model.filter.zoom_range, Some((7, 17)));
        model.update(Msg::Filter(FilterMsg::ZoomHeatmap(8, 99.0)));
        assert_eq!(model.filter.zoom_range, None);
        model.update(Msg::Filter(FilterMsg::SetRange(Some((10, 20)))));
        look_for(&mut model, "learner");
        assert_eq!(model.filter.zoom_range, None);
    }
}
