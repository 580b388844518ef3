//! The lab's filter, and the range of Regions that the heatmap has zoomed into.

use sim::sorted::SortedSet;
use std::rc::Rc;

use sim::RegionId;
use view::ClusterView;
use view::picture::filter::{self, Filter, FilterError};
use view::picture::heat::{self, Range};
use view::state::cluster_view::{Matrix, RegionRow};
use view::state::marks::State;

use super::{Effect, Model, Update};

pub(crate) const FIELD: &str = "filter";

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum GraphMsg {
    FocusPicture,
    Filter(String),
    /// A word of the filter comes or goes.
    Chip(&'static str),
    FocusFilter,
    /// Show a stretch of this factor around the region at a place; at all, the whole strip.
    ZoomHeat(usize, f64),
    /// Move the stretch by so many regions.
    PanHeat(i64),
    /// Show this stretch, or all.
    Stretch(Option<Range>),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Graph {
    pub(crate) text: String,
    /// Why it cannot be read; then the last one that could be holds.
    pub(crate) error: Option<FilterError>,
    filter: Filter,
    /// The stretch of the found regions that is shown.
    pub(crate) stretch: Option<Range>,
    /// The rows to be shown, of each world.
    pub(crate) rows: Vec<Rc<[Rc<RegionRow>]>>,
    /// How many regions were found, and of how many.
    pub(crate) found: (usize, usize),
    /// For each word that has a chip, how many regions are so.
    pub(crate) counts: Vec<(&'static str, usize)>,
    /// The Regions of `rows`, unless they are all.
    pub(super) only: Option<Rc<SortedSet<RegionId>>>,
}

pub(crate) const CHIPS: [&str; 7] =
    [filter::DIFFERS, "dead", "leaderless", "missing", "down", "pending", "learner"];

impl Graph {
    /// Finds again what is looked for.
    pub(super) fn look(&mut self, worlds: &[ClusterView], differing: &SortedSet<RegionId>) {
        let all = worlds.iter().map(|view| view.matrix.rows.len()).max().unwrap_or(0);
        if self.filter.is_empty() {
            self.rows = worlds.iter().map(|view| view.matrix.rows.clone()).collect();
            self.found = (all, all);
        } else {
            self.find(worlds, differing, all);
        }
        self.counts = CHIPS.map(|word| (word, count(word, worlds, differing))).into();
        if let Some((first, last)) = self.stretch.filter(|(_, last)| *last <= self.found.0) {
            for rows in &mut self.rows {
                *rows = rows[first.min(rows.len())..last.min(rows.len())].into();
            }
        } else {
            self.stretch = None;
        }
        let is_narrowed = !self.filter.is_empty() || self.stretch.is_some();
        let regions = self.rows.iter().flat_map(|rows| rows.iter().map(|row| row.region));
        self.only = is_narrowed.then(|| Rc::new(regions.collect()));
    }

    /// A region that is found in one world is shown in all, so that they stay side by side.
    fn find(&mut self, worlds: &[ClusterView], differing: &SortedSet<RegionId>, all: usize) {
        let mut found: SortedSet<RegionId> = SortedSet::new();
        for Matrix { rows, lanes, .. } in worlds.iter().map(|view| &*view.matrix) {
            for row in rows.iter() {
                if self.filter.admits(row, lanes, differing.contains(&row.region)) {
                    found.insert(row.region);
                }
            }
        }
        let shown = |view: &ClusterView| {
            let rows = view.matrix.rows.iter().filter(|row| found.contains(&row.region));
            rows.cloned().collect::<Rc<[Rc<RegionRow>]>>()
        };
        self.rows = worlds.iter().map(shown).collect();
        self.found = (found.len(), all);
    }
}

/// In the world that has most of them.
fn count(word: &str, worlds: &[ClusterView], differing: &SortedSet<RegionId>) -> usize {
    let Some(state) = State::ALL.into_iter().find(|state| state.name() == word) else {
        return differing.len();
    };
    let of =
        |view: &ClusterView| view.matrix.rows.iter().filter(|row| row.states.has(state)).count();
    worlds.iter().map(of).max().unwrap_or(0)
}

impl Model {
    pub(super) fn use_graph(&mut self, msg: GraphMsg) -> Update {
        let found = self.graph.found.0;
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
            GraphMsg::ZoomHeat(at, factor) => {
                self.show(heat::zoomed(self.graph.stretch, found, at, factor));
            }
            GraphMsg::PanHeat(by) => {
                self.show(self.graph.stretch.map(|range| heat::panned(range, found, by)));
            }
            GraphMsg::Stretch(range) => self.show(range),
        }
        Update::redraw()
    }

    fn show(&mut self, stretch: Option<Range>) {
        self.graph.stretch = stretch;
        self.graph.look(&self.frame.worlds, &self.differing);
    }

    fn look_for(&mut self, text: String) {
        let tables: Vec<&str> = self.world(0).tables.iter().map(|table| &*table.name).collect();
        let parsed = filter::parse(&text, &tables);
        let graph = &mut self.graph;
        match parsed {
            Ok(filter) => (graph.filter, graph.error) = (filter, None),
            Err(error) => graph.error = Some(error),
        }
        graph.text = text;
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
