//! The pictures of a story's dial: the faulty release at each value, in the story's own scenes.
//!
//! Each value is played as a plain scenario, so all colors and words come from its own run. If that
//! run has failed elsewhere than the story does, the scenes follow the fault.

use std::cmp::Reverse;
use std::rc::Rc;

use scenario::story::Dial;
use scenario::{Run, Scenario};
use sim::sorted::SortedSet;
use sim::{RegionId, StoreId};
use text::Lang;
use view::judgement::region_health;
use view::picture::{
    Arrangement, Heading, PanelInput, Picture, PictureFocus, RaftDetail, Size, recompose,
};
use view::scene::{ContrastMeasure, Grade, Scene, SceneSubject, ZoomLevel, differing_measure};
use view::state::cluster_view::{PeerCondition, RegionRow};
use view::{ClusterView, Projector};

use super::staging;
use crate::drawing::Drawing;
use crate::release_label_in;
use crate::story::lab_address;

/// A place for a picture of the chosen value. The wide format has `Cause` and `End` side by side,
/// or else `LoneEnd`. The narrow format has `NarrowEnd`, and `NarrowCause` below it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DialBox {
    /// The earlier step that shows the cause.
    Cause,
    End,
    LoneEnd,
    NarrowCause,
    NarrowEnd,
}

impl DialBox {
    /// The boxes of both formats.
    pub fn all_for(dial: &Dial) -> &'static [DialBox] {
        match dial.cause_step {
            Some(_) => &[DialBox::Cause, DialBox::End, DialBox::NarrowCause, DialBox::NarrowEnd],
            None => &[DialBox::LoneEnd, DialBox::NarrowEnd],
        }
    }

    pub fn shows_cause(self) -> bool {
        matches!(self, DialBox::Cause | DialBox::NarrowCause)
    }

    /// The size that its pictures are laid out for. The site's `dial.css` magnifies them.
    pub fn size(self) -> Size {
        match self {
            DialBox::Cause => Size::new(440, 262),
            DialBox::End => Size::new(432, 290),
            DialBox::LoneEnd => Size::new(880, 290),
            DialBox::NarrowCause => Size::new(297, 280),
            DialBox::NarrowEnd => Size::new(297, 300),
        }
    }
}

/// The run of a value that its pictures show.
#[derive(Clone, Copy, Debug)]
pub struct PicturedRun {
    pub seed: u64,
    /// Whether it is marked as failed in the first release.
    pub has_failed: bool,
}

/// A story, played once at each value of its dial.
pub struct DialRuns<'a> {
    story: &'a Scenario,
    story_index: usize,
    runs: Vec<ValueRun>,
}

/// The run of one value.
struct ValueRun {
    has_failed: bool,
    /// The end of the step that shows the cause, if the dial names one.
    cause: Option<PicturedMoment>,
    end: PicturedMoment,
    /// The fragment that opens the run in the lab.
    address: String,
}

/// A scene, and what it shows of the first cluster.
struct PicturedMoment {
    scene: Scene,
    view: ClusterView,
    detail: RaftDetail,
}

impl<'a> DialRuns<'a> {
    /// Plays the `pictured` run of each value.
    pub fn play(story: &'a Scenario, dial: &Dial, pictured: &[PicturedRun]) -> DialRuns<'a> {
        let play_end = |index: usize| {
            let scenario = dial.scenario_at(index, story);
            FinishedStep::play(&scenario, pictured[index].seed, scenario.steps.len() - 1)
        };

        // At a harmless value the releases do not differ, so nothing there suggests a measure. All
        // values get that of the story's own.
        let story_index = dial.story_index;
        let story_end = play_end(story_index);
        let measure = story_end.measure();
        let story_run = ValueRun::new(story_end, dial, pictured[story_index], measure);

        let mut runs = Vec::new();
        for index in (0..dial.values.len()).filter(|index| *index != story_index) {
            runs.push(ValueRun::new(play_end(index), dial, pictured[index], measure));
        }
        runs.insert(story_index, story_run);
        DialRuns { story, story_index, runs }
    }

    /// For each value, the fragment that opens its run in the lab.
    pub fn addresses(&self) -> impl Iterator<Item = &str> {
        self.runs.iter().map(|run| run.address.as_str())
    }

    /// The drawing of each value in one box.
    pub fn drawings(&self, dial_box: DialBox, lang: Lang) -> Vec<Drawing> {
        let pictures = self.pictures(dial_box, lang);
        pictures.iter().map(|picture| Drawing::with_still_messages(picture, lang)).collect()
    }

    /// The picture of each value in one box. They have one arrangement, so that no card moves with
    /// the slider. It is that of the story's value, grown until it holds the others.
    pub fn pictures(&self, dial_box: DialBox, lang: Lang) -> Vec<Picture> {
        let picture = |run: &ValueRun, previous: Option<&Arrangement>| match &run.cause {
            Some(cause) if dial_box.shows_cause() => cause.picture(previous, None, dial_box.size()),
            Some(_) | None => self.end_picture(run, previous, dial_box.size(), lang),
        };

        let mut arrangement: Option<Rc<Arrangement>> = None;
        for run in [&self.runs[self.story_index]].into_iter().chain(&self.runs) {
            arrangement = picture(run, arrangement.as_deref()).arrangement;
        }
        self.runs.iter().map(|run| picture(run, arrangement.as_deref())).collect()
    }

    /// The end of a run, with its large value.
    fn end_picture(
        &self,
        run: &ValueRun,
        previous: Option<&Arrangement>,
        size: Size,
        lang: Lang,
    ) -> Picture {
        let heading = Heading {
            release: release_label_in(self.story, self.story.releases[0], lang),
            role: lang.text("dial-at-end").to_owned(),
            is_broken: run.has_failed,
        };
        let mut picture = run.end.picture(previous, Some(heading), size);

        let panel = &mut picture.panels[0];
        // An author's goal can be about a harm that the large value does not measure.
        if run.has_failed {
            panel.tint = panel.tint.max(Some(Grade::AtRisk));
        }
        // The picture is still, so it cannot lead to a Region that it does not show.
        panel.value_subject.link = None;
        picture
    }
}

impl ValueRun {
    fn new(
        mut end: FinishedStep,
        dial: &Dial,
        PicturedRun { seed, has_failed }: PicturedRun,
        measure: ContrastMeasure,
    ) -> ValueRun {
        let mut scenario = end.run.scenario().clone();
        // Only the end shows which Region has the fault, so the earlier step is played again.
        let mut cause =
            dial.cause_step.as_ref().map(|step| FinishedStep::play(&scenario, seed, step.index));

        if has_failed && let Some(region) = end.worse_region() {
            for step in cause.iter_mut().chain([&mut end]) {
                step.show_region(region);
                step.copy_subject_to(&mut scenario);
            }
        }
        let address = lab_address(&scenario, end.run.record());
        end.scene.measure = Some(measure);
        end.scene.has_lone_value = true;
        ValueRun {
            has_failed,
            cause: cause.map(FinishedStep::into_moment),
            end: end.into_moment(),
            address,
        }
    }
}

/// A run that has been played to the end of a step, with the scene of that step.
struct FinishedStep {
    run: Run,
    step_index: usize,
    /// By cluster.
    views: Vec<ClusterView>,
    scene: Scene,
}

impl FinishedStep {
    fn play(scenario: &Scenario, seed: u64, step_index: usize) -> FinishedStep {
        let mut run = Run::from_releases(scenario.clone(), &scenario.releases, Some(seed))
            .expect("a scenario that was read can be run");
        for _ in 0..=step_index {
            run.start_next_step();
            run.finish_script();
        }

        let clusters = run.clusters().iter().map(|simulated| &simulated.cluster);
        let views: Vec<ClusterView> =
            clusters.map(|cluster| Projector::default().project(cluster)).collect();
        let step = &scenario.steps[step_index];
        let scene = staging::story_scene(scenario, step, &views.iter().collect::<Vec<_>>());
        // A decision is told against that of the other release, which is not shown here.
        let mut scene = Scene { shows_decisions: false, has_switches: false, ..scene };
        // A dial's box has room for one Region or the whole cluster. At any other distance, it
        // keeps the Region that the story has last shown.
        if let ZoomLevel::Messages(region) = scene.zoom {
            scene.zoom = ZoomLevel::Region(region);
        } else if scene.region().is_none() && scene.zoom != ZoomLevel::Cluster {
            let looks = scenario.steps[..step_index].iter().flat_map(|step| &step.scenes);
            let last_region = looks.rev().find_map(|look| look.open_region);
            scene.zoom = last_region.map_or(ZoomLevel::Cluster, ZoomLevel::Region);
        }
        FinishedStep { run, step_index, views, scene }
    }

    /// The measure that the step's `look` names, or else one in which the releases differ.
    fn measure(&self) -> ContrastMeasure {
        let views: Vec<&ClusterView> = self.views.iter().collect();
        let measure = self.scene.measure.or_else(|| differing_measure(&views, &self.scene));
        measure.unwrap_or(ContrastMeasure::Verdict)
    }

    /// The worst Region of the first cluster, if it is worse than all that the scene is about.
    fn worse_region(&self) -> Option<RegionId> {
        let matrix = &self.views[0].matrix;
        // A Region with a pending peer counts as healthy, but in tikv-18872 that is the fault.
        let harm = |row: &RegionRow| {
            let mut members = matrix.members(row);
            let is_behind = members.any(|(cell, _)| cell.live_condition == PeerCondition::Pending);
            (!matrix.accepts_writes(row), region_health(row, matrix), is_behind)
        };

        // Among equals, the first Region with a table's rows wins.
        let has_rows = |row: &RegionRow| row.table.is_some() && !row.is_index;
        let worst = matrix.rows.iter().min_by_key(|row| Reverse((harm(row), has_rows(row))))?;
        let mut shown = matrix.rows.iter().filter(|row| self.scene.is_about(row));
        shown.all(|row| harm(row) < harm(worst)).then_some(worst.region)
    }

    /// Makes the scene show `region` in place of its own Region or tables.
    fn show_region(&mut self, region: RegionId) {
        let matrix = &self.views[0].matrix;
        // The Region may only be created by a later step.
        let Some(row) = matrix.row(region) else { return };
        let scene = &mut self.scene;

        if !scene.tables().is_empty() && !scene.names_table(row.table.as_deref()) {
            let table = row.table.iter().map(ToString::to_string);
            scene.subject = SceneSubject::Tables(table.collect());
        }
        let Some(own_region) = scene.region() else { return };
        scene.zoom = ZoomLevel::Region(region);
        scene.is_other_region = true;

        // If the scene highlights a store of the old Region that the new one lacks, highlight the
        // new Region's stores.
        let is_left_behind = |store: &StoreId| {
            matrix.has_member(own_region, *store) && !matrix.has_member(region, *store)
        };
        if scene.stores.iter().any(is_left_behind) {
            scene.stores = matrix.members(row).map(|(_, store)| store.id).collect();
        }
    }

    /// Rewrites the step's `look` lines, so that a close-up in the lab has the scene's Region. A
    /// line at another distance keeps that distance.
    fn copy_subject_to(&self, scenario: &mut Scenario) {
        // The scene has the stores of all its `look` lines, but a line may name each only once.
        let stores: SortedSet<StoreId> = self.scene.stores.iter().copied().collect();
        for look in &mut scenario.steps[self.step_index].scenes {
            look.subject = self.scene.subject.clone();
            look.stores = stores.iter().copied().collect();
            if look.open_region.is_some() {
                look.open_region = self.scene.region();
            }
        }
    }

    fn into_moment(self) -> PicturedMoment {
        let FinishedStep { run, mut views, scene, .. } = self;
        let view = views.swap_remove(0);
        let detail = RaftDetail::from_cluster(&run.clusters()[0].cluster, &view, &scene);
        PicturedMoment { scene, view, detail }
    }
}

impl PicturedMoment {
    fn picture(
        &self,
        previous: Option<&Arrangement>,
        heading: Option<Heading>,
        size: Size,
    ) -> Picture {
        let PicturedMoment { scene, view, detail } = self;
        let look = scene.is_authored.then(|| scene.clone());
        let focus = PictureFocus { look, ..PictureFocus::default() };
        recompose(
            previous,
            &[PanelInput { cluster: 0, view, detail, heading }],
            scene,
            &focus,
            size,
        )
    }
}
