//! The lab's filter for Regions, and the range of them that the heatmap has zoomed into. A *chip*
//! is a button that adds one word to the filter, and shows how many Regions match that word.

use sim::sorted::SortedSet;
use std::rc::Rc;

use sim::RegionId;
use view::ClusterView;
use view::picture::filter::{self, Filter, FilterError};
use view::picture::heat::{self, Range};
use view::state::cluster_view::{Matrix, RegionRow};
use view::state::marks::State;

use super::{Effect, Model, Update};

/// The ID of the filter's text field.
pub(crate) const FIELD: &str = "filter";

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum GraphMsg {
    FocusPicture,
    Filter(String),
    /// Add this word to the filter, or remove it.
    Chip(&'static str),
    FocusFilter,
    /// Zoom the heatmap by this factor, around the matching Region at this index.
    ZoomHeat(usize, f64),
    /// Move the zoomed range by so many Regions.
    PanHeat(i64),
    /// Zoom into this range of the matching Regions, or show all.
    Stretch(Option<Range>),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Graph {
    /// The content of the filter's text field.
    pub(crate) text: String,
    /// Why `text` cannot be parsed. The last valid filter then stays in effect.
    pub(crate) error: Option<FilterError>,
    filter: Filter,
    /// The range of the matching Regions that is shown; `None` for all.
    pub(crate) stretch: Option<Range>,
    /// The rows to show, for each cluster.
    pub(crate) rows: Vec<Rc<[Rc<RegionRow>]>>,
    /// The number of Regions that match, and the number of all Regions.
    pub(crate) found: (usize, usize),
    /// Each chip's word, and the number of Regions that match it.
    pub(crate) counts: Vec<(&'static str, usize)>,
    /// The Regions of `rows`; `None` if neither filter nor zoom leaves any out.
    pub(super) only: Option<Rc<SortedSet<RegionId>>>,
}

pub(crate) const CHIPS: [&str; 7] =
    [filter::DIFFERS, "dead", "leaderless", "missing", "down", "pending", "learner"];

impl Graph {
    /// Applies the filter and the zoom to the clusters' `views`, and counts the matches of each
    /// chip. `differing` has the Regions that differ between the clusters.
    pub(super) fn look(&mut self, views: &[ClusterView], differing: &SortedSet<RegionId>) {
        let total = views.iter().map(|view| view.matrix.rows.len()).max().unwrap_or(0);
        let match_count = if self.filter.is_empty() {
            self.rows = views.iter().map(|view| view.matrix.rows.clone()).collect();
            total
        } else {
            self.find(views, differing)
        };
        self.found = (match_count, total);
        self.counts = CHIPS.map(|word| (word, count(word, views, differing))).into();

        // The zoom ends if its range reaches beyond the matching Regions.
        self.stretch.take_if(|(_, end)| *end > match_count);
        if let Some((start, end)) = self.stretch {
            for rows in &mut self.rows {
                *rows = rows[start.min(rows.len())..end.min(rows.len())].into();
            }
        }

        let is_narrowed = !self.filter.is_empty() || self.stretch.is_some();
        let regions = self.rows.iter().flat_map(|rows| rows.iter().map(|row| row.region));
        self.only = is_narrowed.then(|| Rc::new(regions.collect()));
    }

    /// Sets `rows` to the Regions that match the filter, and returns their number. A Region that
    /// matches in one cluster is shown in all, so that the clusters' rows stay side by side.
    fn find(&mut self, views: &[ClusterView], differing: &SortedSet<RegionId>) -> usize {
        let mut matching: SortedSet<RegionId> = SortedSet::new();
        for Matrix { rows, lanes: stores, .. } in views.iter().map(|view| &*view.matrix) {
            for row in rows.iter() {
                if self.filter.admits(row, stores, differing.contains(&row.region)) {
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
fn count(word: &str, views: &[ClusterView], differing: &SortedSet<RegionId>) -> usize {
    let Some(flag) = State::ALL.into_iter().find(|flag| flag.name() == word) else {
        // The only chip that is no flag of a Region is "differs".
        return differing.len();
    };
    let count_in =
        |view: &ClusterView| view.matrix.rows.iter().filter(|row| row.states.has(flag)).count();
    views.iter().map(count_in).max().unwrap_or(0)
}

impl Model {
    pub(super) fn use_graph(&mut self, msg: GraphMsg) -> Update {
        let (match_count, _) = self.graph.found;
        match msg {
            GraphMsg::FocusPicture => {
                return Update { redraw: false, effects: vec![Effect::FocusPicture] };
            }
            GraphMsg::Filter(text) => self.look_for(text),
            GraphMsg::Chip(word) => self.look_for(filter::toggled(&self.graph.text, word)),
            GraphMsg::FocusFilter => {
                self.open_lab();
                self.side.shows_tools = true;
                return Update { redraw: true, effects: vec![Effect::Focus(FIELD.to_owned())] };
            }
            GraphMsg::ZoomHeat(center, factor) => {
                self.show(heat::zoomed(self.graph.stretch, match_count, center, factor));
            }
            GraphMsg::PanHeat(offset) => {
                self.show(self.graph.stretch.map(|range| heat::panned(range, match_count, offset)));
            }
            GraphMsg::Stretch(range) => self.show(range),
        }
        Update::redraw()
    }

    fn show(&mut self, range: Option<Range>) {
        self.graph.stretch = range;
        self.graph.look(&self.frame.worlds, &self.differing);
    }

    /// Takes a new text of the filter, and resets the zoom. If the text does not parse, the last
    /// valid filter stays in effect.
    fn look_for(&mut self, text: String) {
        let tables: Vec<&str> = self.world(0).tables.iter().map(|table| &*table.name).collect();
        match filter::parse(&text, &tables) {
            Ok(filter) => {
                self.graph.filter = filter;
                self.graph.error = None;
            }
            Err(error) => self.graph.error = Some(error),
        }
        self.graph.text = text;
        self.show(None);
    }
}

#[cfg(test)]
mod tests {
    use scenario::library;

    use super::super::{Model, Msg, Seek};
    use super::*;

    fn model() -> Model {
        let scenario = library::load("tikv-18440").expect("it is in the library");
        let releases = scenario.releases;
        Model::new(scenario, &releases)
    }

    fn look_for(model: &mut Model, text: &str) -> (usize, usize) {
        model.update(Msg::Graph(GraphMsg::Filter(text.to_owned())));
        model.graph.found
    }

    #[test]
    fn a_filter_folds_the_rows_of_every_world() {
        let mut model = model();
        let all = model.world(0).matrix.rows.len();
        assert_eq!(look_for(&mut model, ""), (all, all));
        let (found, of) = look_for(&mut model, "stock");
        assert!(0 < found && found < all && of == all, "{found} of {of}");
        assert!(model.graph.rows.iter().all(|rows| rows.len() == found));
        assert_eq!(model.graph.only.as_ref().map(|only| only.len()), Some(found));
        // What cannot be read changes nothing but what is said.
        assert_eq!(look_for(&mut model, "stock ghots").0, found);
        assert!(model.graph.error.is_some());
        model.update(Msg::Graph(GraphMsg::Chip("learner")));
        assert!(model.graph.text.ends_with("learner"));
    }

    #[test]
    fn a_filter_follows_what_happens() {
        let mut model = model();
        look_for(&mut model, "dead");
        assert_eq!(model.graph.found.0, 0);
        let stop = scenario::parse("stop store 5").expect("it is in the grammar");
        let action = scenario::RunInput::Issue { request: stop, target: scenario::Target::One(0) };
        model.update(Msg::CarryOut(action));
        assert!(0 < model.graph.found.0);
        assert_eq!(model.graph.rows[0].len(), model.graph.rows[1].len());
        model.update(Msg::Seek(Seek::Moment(sim::Millis::ZERO)));
    }

    #[test]
    fn a_stretch_of_the_strip_is_shown_and_given_up_with_the_next_filter() {
        let mut model = model();
        model.update(Msg::Graph(GraphMsg::Stretch(Some((10, 20)))));
        assert!(model.graph.rows.iter().all(|rows| rows.len() == 10));
        model.update(Msg::Graph(GraphMsg::PanHeat(-3)));
        assert_eq!(model.graph.stretch, Some((7, 17)));
        model.update(Msg::Graph(GraphMsg::ZoomHeat(8, 99.0)));
        assert_eq!(model.graph.stretch, None);
        model.update(Msg::Graph(GraphMsg::Stretch(Some((10, 20)))));
        look_for(&mut model, "learner");
        assert_eq!(model.graph.stretch, None);
    }
}
