//! The pictures of a story's dial: the faulty release at each value, in the story's own scenes.
//!
//! Each value is played as a plain scenario, so all colors and words come from its own run.

use std::rc::Rc;

use scenario::story::Dial;
use scenario::{Run, Scenario};
use text::Lang;
use view::picture::{
    Arrangement, Heading, PanelInput, Picture, PictureFocus, RaftDetail, Size, recompose,
};
use view::scene::{ContrastMeasure, Scene};
use view::{ClusterView, Projector};

use crate::drawing::Drawing;
use crate::step_view::SceneFormat;
use crate::story::{lab_address, new_run};
use crate::{release_label_in, staging};

/// A place for a picture of the chosen value. The wide format has `Cause` and `End` side by side,
/// or else `LoneEnd`. The narrow format has only `NarrowEnd`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DialBox {
    /// The earlier step that shows the cause.
    Cause,
    End,
    LoneEnd,
    NarrowEnd,
}

impl DialBox {
    /// The boxes of both formats.
    pub fn all_for(dial: &Dial) -> &'static [DialBox] {
        match dial.cause_step {
            Some(_) => &[DialBox::Cause, DialBox::End, DialBox::NarrowEnd],
            None => &[DialBox::LoneEnd, DialBox::NarrowEnd],
        }
    }

    /// The size that its pictures are laid out for. The site's `dial.css` magnifies them.
    pub fn size(self) -> Size {
        match self {
            DialBox::Cause => Size::new(440, 262),
            DialBox::End => Size::new(440, 290),
            DialBox::LoneEnd => Size::new(890, 290),
            DialBox::NarrowEnd => Size::new(302, 300),
        }
    }
}

/// A story, played at each value of its dial with the story's seed.
pub struct DialRuns<'a> {
    story: &'a Scenario,
    story_index: usize,
    runs: Vec<ValueRun>,
}

/// The run of one value.
struct ValueRun {
    /// The end of the step that shows the cause, if the dial names one.
    cause: Option<PicturedMoment>,
    end: PicturedMoment,
    /// The fragment that opens the run in the lab.
    address: String,
}

/// A scene, and what it shows of each cluster.
struct PicturedMoment {
    scene: Scene,
    clusters: Vec<(ClusterView, RaftDetail)>,
}

impl<'a> DialRuns<'a> {
    pub fn play(story: &'a Scenario, dial: &Dial) -> DialRuns<'a> {
        let play = |index, measure| ValueRun::play(&dial.scenario_at(index, story), dial, measure);

        // At a harmless value the releases do not differ, so nothing there suggests a measure. All
        // values get that of the story's own.
        let story_index = dial.story_index;
        let story_run = play(story_index, None);
        let ending = story_run.end.picture(None, &[None, None], SceneFormat::Wide.size());
        let measure = ending.panels[0].measurement.map(|value| value.measure);

        let others = (0..dial.values.len()).filter(|index| *index != story_index);
        let mut runs: Vec<ValueRun> = others.map(|index| play(index, measure)).collect();
        runs.insert(story_index, story_run);
        DialRuns { story, story_index, runs }
    }

    /// For each value, the fragment that opens its run in the lab.
    pub fn addresses(&self) -> impl Iterator<Item = &str> {
        self.runs.iter().map(|run| run.address.as_str())
    }

    /// The drawing of each value in one box.
    pub fn drawings(&self, dial_box: DialBox, lang: Lang) -> Vec<Drawing> {
        let pictures = match dial_box {
            DialBox::Cause => {
                let moments: Vec<_> =
                    self.runs.iter().filter_map(|run| run.cause.as_ref()).collect();
                self.steady_pictures(&moments, &[None], dial_box.size())
            }
            DialBox::End | DialBox::LoneEnd | DialBox::NarrowEnd => {
                self.ends(dial_box.size(), lang)
            }
        };
        pictures.iter().map(|picture| Drawing::with_still_messages(picture, lang)).collect()
    }

    /// For each value, the end of the story with its large value. A picture is a little narrower
    /// than `size`, by its share of the gap between two panels.
    fn ends(&self, size: Size, lang: Lang) -> Vec<Picture> {
        let heading = Some(Heading {
            release: release_label_in(self.story, self.story.releases[0], lang),
            role: lang.text("dial-at-end").to_owned(),
            is_broken: false,
        });
        // Only a comparison has a large value. So this lays out one, and keeps its left half.
        let both = Size { width: 2 * size.width, ..size };
        let moments: Vec<_> = self.runs.iter().map(|run| &run.end).collect();
        let mut pictures = self.steady_pictures(&moments, &[heading.clone(), heading], both);
        for picture in &mut pictures {
            picture.panels.truncate(1);
            picture.grid.crop_to_panel(0);
            // The picture is still, so it cannot lead to a Region that it does not show.
            picture.panels[0].value_subject.link = None;
        }
        pictures
    }

    /// Lays out one moment of each value in one arrangement, so that no card moves with the slider.
    /// It is that of the story's value, grown until it holds the others.
    fn steady_pictures(
        &self,
        moments: &[&PicturedMoment],
        headings: &[Option<Heading>],
        size: Size,
    ) -> Vec<Picture> {
        let mut arrangement: Option<Rc<Arrangement>> = None;
        for moment in moments.get(self.story_index).into_iter().chain(moments) {
            arrangement = moment.picture(arrangement.as_deref(), headings, size).arrangement;
        }
        moments
            .iter()
            .map(|moment| moment.picture(arrangement.as_deref(), headings, size))
            .collect()
    }
}

impl ValueRun {
    /// Plays the scenario of one value. `measure` is that of the story's large value.
    fn play(scenario: &Scenario, dial: &Dial, measure: Option<ContrastMeasure>) -> ValueRun {
        let mut run = new_run(scenario, &scenario.releases);
        let mut cause = None;
        while let Some(step_index) = run.start_next_step() {
            run.finish_script();
            if dial.cause_step.as_ref().is_some_and(|step| step.index == step_index) {
                cause = Some(PicturedMoment::after_step(&run, step_index, None));
            }
        }
        let end = PicturedMoment::after_step(&run, scenario.steps.len() - 1, measure);
        ValueRun { cause, end, address: lab_address(scenario, run.record()) }
    }
}

impl PicturedMoment {
    fn after_step(
        run: &Run,
        step_index: usize,
        measure: Option<ContrastMeasure>,
    ) -> PicturedMoment {
        let clusters = || run.clusters().iter().map(|simulated| &simulated.cluster);
        let views: Vec<ClusterView> =
            clusters().map(|cluster| Projector::default().project(cluster)).collect();

        let step = &run.scenario().steps[step_index];
        let scene = staging::story_scene(run.scenario(), step, &views.iter().collect::<Vec<_>>());
        // A bubble tells a decision against that of the other release, which is not shown here.
        let scene = Scene { measure: scene.measure.or(measure), shows_decisions: false, ..scene };

        let with_detail = |(cluster, view)| {
            let detail = RaftDetail::from_cluster(cluster, &view, &scene);
            (view, detail)
        };
        let clusters = clusters().zip(views).map(with_detail).collect();
        PicturedMoment { scene, clusters }
    }

    /// A picture with a panel for each heading. With only one release, each panel shows it.
    fn picture(
        &self,
        previous: Option<&Arrangement>,
        headings: &[Option<Heading>],
        size: Size,
    ) -> Picture {
        let mut inputs = Vec::new();
        for (cluster, heading) in headings.iter().enumerate() {
            let (view, detail) = self.clusters.get(cluster).unwrap_or(&self.clusters[0]);
            inputs.push(PanelInput { cluster, view, detail, heading: heading.clone() });
        }
        let look = self.scene.is_authored.then(|| self.scene.clone());
        let focus = PictureFocus { look, ..PictureFocus::default() };
        recompose(previous, &inputs, &self.scene, &focus, size)
    }
}
