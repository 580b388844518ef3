//! Checks, for the seeded plays, that the picture holds still: between two frames, its cards and
//! rows stay or grow, unless `view::picture::arrangement` lists a reason.

use view::picture::{Picture, Presence};
use view::scene::{Scene, SceneSubject};

use super::*;

/// One frame's picture, and the facts that may rearrange it.
pub(super) struct Places {
    picture: Picture,
    /// The `look` of the step, if one is shown.
    look: Option<Scene>,
    /// Whether the rows were arranged for a step. Free play keeps them until its view changes.
    has_rows_of_step: bool,
    /// For each Region in each panel, the stores that have a peer of it.
    placements: SortedSet<(usize, RegionId, Vec<StoreId>)>,
    /// The selection and the headline, either of which may call for a row.
    pointers: (Option<EntityRef>, Option<EntityRef>, String),
    is_past: bool,
    request_count: usize,
}

impl Places {
    /// Reads the picture that was drawn last, which follows `previous`.
    pub(super) fn new(model: &Model, previous: Option<&Places>) -> Places {
        let picture = model.shown.picture().picture().expect("it was drawn").clone();
        let mut placements = SortedSet::new();
        for (index, panel) in picture.panels.iter().enumerate() {
            let matrix = &model.runs.cluster_view(panel.cluster).matrix;
            for row in matrix.rows.iter() {
                let stores = matrix.members(row).map(|(_, store)| store.id).collect();
                placements.insert((index, row.region, stores));
            }
        }

        let step = model.shown.focus().step.map(|step| step.step_in(model.runs.on_screen()));
        let look = step.and_then(|step| figure::story::staging::scene_from_looks(&step.scenes));
        // Only a headline that names a Region can call for its row.
        let headline = &model.shown.narration().headline;
        let naming = if headline.contains("Region ") { headline.clone() } else { String::new() };
        let keeps_rows_of_step = previous.is_some_and(|previous| {
            previous.has_rows_of_step && is_same_view(&previous.picture.scene, &picture.scene)
        });
        Places {
            has_rows_of_step: picture.scene.is_authored || keeps_rows_of_step,
            picture,
            look,
            placements,
            pointers: (model.choices.selected(), model.shown.focus().subject, naming),
            is_past: model.shown.focus().is_past,
            request_count: model.runs.run().issued().len(),
        }
    }

    /// Checks the step from this frame to the `next`, and returns the kind of step that it was.
    pub(super) fn check_next(&self, next: &Places) -> &'static str {
        if self.may_arrange_anew(next) {
            return "anew";
        }
        let (cards, next_cards) = (self.cards(), next.cards());
        if cards.len() < next_cards.len() {
            assert!(is_subsequence(&cards, &next_cards), "{cards:?} grew into {next_cards:?}");
            return "new card";
        }
        let (before, after) = (&self.picture, &next.picture);
        assert_eq!(cards, next_cards);
        assert_eq!(before.grid, after.grid);
        assert_eq!(before.panels[0].layout.cards, after.panels[0].layout.cards);

        let has_other_view = !is_same_view(&before.scene, &after.scene)
            || next.look.is_some() && self.look != next.look;
        if has_other_view {
            return "new rows";
        }
        self.check_rows(next)
    }

    fn may_arrange_anew(&self, next: &Places) -> bool {
        let (before, after) = (&self.picture, &next.picture);
        let lookups =
            |scene: &Scene| (scene.subject == SceneSubject::Lookups).then(|| scene.stores.clone());
        // Panels side by side are too narrow to keep the gutter beside a close-up.
        let has_other_gutter = after.panels.len() > 1
            && before.scene.region().is_some() != after.scene.region().is_some();
        // Key ranges have a lane for each store, where the other distances have a column.
        let has_other_axis = before.scene.zoom.is_key_ranges() != after.scene.zoom.is_key_ranges();
        // A store that starts, or that the visitor or a step points at, unfolds its zone.
        let mut folded = before.panels[0].columns.iter().filter(|column| column.is_lost_zone);
        let has_unfolded = folded.any(|zone| {
            let columns = after.panels.iter().flat_map(|panel| &panel.columns);
            let mut of_zone = columns.filter(|column| column.zone == zone.zone);
            let selected = after.selected.and_then(EntityRef::store);
            of_zone.any(|column| column.is_running)
                || zone
                    .stores
                    .iter()
                    .any(|id| Some(*id) == selected || after.scene.stores.contains(id))
        });
        // An action in the past begins another run, which need not wait for the old one's stores.
        let is_other_run = self.is_past && self.request_count != next.request_count;
        let has_outgrown = next.cards().iter().any(|stores| stores.len() > 1)
            && self.store_count() < next.store_count();

        before.panels.len() != after.panels.len()
            || lookups(&before.scene) != lookups(&after.scene)
            || has_other_gutter
            || has_other_axis
            || has_unfolded
            || is_other_run
            || has_outgrown
    }

    fn check_rows(&self, next: &Places) -> &'static str {
        let (before, after) = (&self.picture.panels[0], &next.picture.panels[0]);
        // A step's picture that needs all its height has no room for badges before the first one.
        let has_first_badge =
            self.has_rows_of_step && before.layout.badges.height == 0.0 && next.has_badge();
        let has_same_bands =
            self.picture.scene.layers == next.picture.scene.layers && !has_first_badge;
        if has_same_bands {
            assert_eq!(before.layout, after.layout, "a band has moved");
        }

        let moved = next.placements.difference(&self.placements).count();
        if moved == 0 && has_same_bands && self.pointers == next.pointers {
            assert_eq!(self.row_counts(), next.row_counts());
            return "stays";
        }

        // Rows may only become fewer if the old ones and the new ones do not fit together. These
        // heights, in ems, are the most that a row and a block's label ask for.
        let old_rows: usize = self.row_counts().iter().sum();
        let new_rows: usize = next.row_counts().iter().sum();
        let needed = 1.45 * (old_rows + moved + 1) as f64 + 1.1 * (before.blocks.len() + 1) as f64;
        let is_full = needed > after.layout.body.height / next.picture.grid.em;
        assert!(is_full || new_rows >= old_rows, "rows have merged or vanished");
        "may grow"
    }

    fn has_badge(&self) -> bool {
        let mut columns = self.picture.panels.iter().flat_map(|panel| &panel.columns);
        columns.any(|column| !column.badges.is_empty())
    }

    fn cards(&self) -> Vec<&[StoreId]> {
        self.picture.panels[0].columns.iter().map(|column| &column.stores[..]).collect()
    }

    fn store_count(&self) -> usize {
        let columns = self.picture.panels.iter().flat_map(|panel| &panel.columns);
        let present = columns.filter(|column| column.presence != Presence::Absent);
        present.map(|column| column.stores.len()).sum()
    }

    /// The number of rows in each block.
    fn row_counts(&self) -> Vec<usize> {
        self.picture.panels[0].blocks.iter().map(|block| block.rows.len()).collect()
    }
}

/// Whether two scenes show the same tables from the same distance.
fn is_same_view(a: &Scene, b: &Scene) -> bool {
    a.zoom == b.zoom && a.tables() == b.tables()
}

/// Whether `whole` has all items of `part`, in their order.
fn is_subsequence<T: PartialEq>(part: &[T], whole: &[T]) -> bool {
    let mut rest = whole.iter();
    part.iter().all(|item| rest.any(|other| other == item))
}
