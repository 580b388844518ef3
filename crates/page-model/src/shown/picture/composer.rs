//! Lays the focus's scene out as a `Picture`. A *panel* is one cluster's part of the picture.

use explore::Fix;
use figure::drawing::Drawing;
use figure::story::staging;
use figure::story::staging::ShownPanels;
use scenario::{Run, Scenario};
use sim::{Millis, RegionId, StoreId};
use text::text;
use view::picture::{
    Arrangement, ClickTarget, Heading, PanelInput, Picture, PictureFocus, RaftDetail, Size,
    recompose,
};
use view::scene::Scene;
use view::{EntityRef, Lang};

use crate::choices::screen::LayoutMode;
use crate::choices::state::State;
use crate::runs::names::cluster_suffix;
use crate::shown::focus::{Focus, SceneStep};
use crate::shown::narration::ShownNarration;
use crate::shown::sequence::ShownSequence;

/// The picture's inputs whose change takes effect at once, even during a movement.
#[derive(PartialEq)]
pub(super) struct PictureOptions {
    /// The `serial` of the session on the screen.
    pub(super) session: u32,
    /// See `Choices::opening_count`.
    pub(super) opening_count: u32,
    pub(super) scene: Scene,
    pub(super) sides: ShownPanels,
    pub(super) headline_step: Option<SceneStep>,
    pub(super) clusters: Vec<usize>,
    pub(super) focus: PictureFocus,
    pub(super) size: Size,
    /// The panel that fills that size alone. `None` if all panels are drawn.
    pub(super) cropped_panel: Option<usize>,
    pub(super) lang: Lang,
    pub(super) request_count: usize,
    pub(super) is_scrubbing: bool,
    /// The control that a lesson's step asks the student to use.
    pub(super) pointed: Option<ClickTarget>,
}

/// The parts that a picture is composed from.
pub(crate) struct Composer<'a> {
    pub state: State<'a>,
    pub focus: &'a Focus,
    pub narration: &'a ShownNarration,
    pub sequence: &'a ShownSequence,
}

impl Composer<'_> {
    /// Collects the options for a picture of this size.
    pub(super) fn options(
        &self,
        size: Size,
        replicas_to_fix: Vec<(RegionId, StoreId)>,
    ) -> PictureOptions {
        PictureOptions {
            session: self.state.runs.on_screen().serial,
            opening_count: self.state.choices.opening_count,
            scene: self.focus.scene.clone(),
            sides: self.focus.sides,
            headline_step: self.focus.headline_step(),
            clusters: self.focus.panels.clone(),
            focus: PictureFocus { replicas_to_fix, ..self.picture_focus() },
            size,
            cropped_panel: self.state.choices.screen.cropped_panel(self.focus.panels.len()),
            lang: self.state.choices.lang,
            request_count: self.state.runs.on_screen().run().issued().len(),
            is_scrubbing: self.state.runs.playback.is_scrubbing(),
            pointed: self.state.lesson_click_target(),
        }
    }

    /// Lays out the scene for these clusters, continuing the `previous` arrangement. `run` is the
    /// simulation at the shown moment, if there is one. The Raft entries that are `in_flight` are
    /// left out of the logs until they arrive.
    pub(super) fn compose(
        &self,
        previous: Option<&Arrangement>,
        clusters: &[usize],
        focus: &PictureFocus,
        size: Size,
        run: Option<&Run>,
        in_flight: &[Vec<(StoreId, u64)>],
    ) -> Picture {
        let scene = &self.focus.scene;
        let details = self.raft_details(clusters, run, in_flight);

        // A step that has ended gives each cluster its heading.
        let session = self.state.runs.on_screen();
        let scenario = session.run().scenario();
        let releases = session.releases();
        let ended_step = self.focus.headline_step().filter(|step| {
            step.is_done && !scene.awaits_result && !self.state.is_scenario_altered()
        });
        let ended_step = ended_step.map(|step| step.step_in(session));
        let panel_input = |(&cluster, detail): (&usize, _)| {
            let release = releases[cluster];
            let spec = ended_step.and_then(|step| staging::spec_for_release(step, release));
            let lang = self.state.choices.lang;
            let mut heading = staging::panel_heading(scenario, spec, release, lang);
            if let Some(fix) =
                Fix::from_mixture(&session.run().clusters()[cluster].config(), scenario)
            {
                heading = patched_heading(scenario, &fix, lang);
            }
            heading.release += &cluster_suffix(&releases, cluster);
            if !scene.compares_releases {
                heading.role = lang.text("cluster-own-commands").to_owned();
                heading.is_broken = false;
            }
            // A panel that stands for all clusters names no release.
            let heading = (self.focus.sides != ShownPanels::Shared).then_some(heading);
            PanelInput { cluster, view: self.state.runs.cluster_view(cluster), detail, heading }
        };
        let panels: Vec<_> = clusters.iter().zip(&details).map(panel_input).collect();
        recompose(previous, &panels, scene, focus, size)
    }

    /// The Raft logs and messages for the panel of each of these `clusters`, without the entries
    /// that are still `in_flight`. The recorded views lack them, so they are empty without a `run`.
    fn raft_details(
        &self,
        clusters: &[usize],
        run: Option<&Run>,
        in_flight: &[Vec<(StoreId, u64)>],
    ) -> Vec<RaftDetail> {
        let scene = &self.focus.scene;
        let mut details = vec![RaftDetail::default(); clusters.len()];
        for (panel, (detail, cluster)) in details.iter_mut().zip(clusters).enumerate() {
            if let Some(run) = run {
                let simulated = &run.clusters()[*cluster].cluster;
                *detail = RaftDetail::from_cluster(
                    simulated,
                    self.state.runs.cluster_view(*cluster),
                    scene,
                );
            }
            if let Some((region, in_flight)) = scene.region().zip(in_flight.get(panel)) {
                detail.hide_entries_in_flight(region, in_flight);
            }
        }
        details
    }

    /// The current scene in another size, for a file. It shows one cluster unless all fit.
    pub(crate) fn still_drawing(&self, size: Size) -> Drawing {
        let count = self.state.runs.frame.clusters.len();
        let fits_all = self.focus.sides == ShownPanels::All && size.fits_panels(count);
        let clusters =
            if fits_all { (0..count).collect() } else { self.focus.panels[..1].to_vec() };
        let no_entries_in_flight = &[];
        let run = self.state.runs.run_at_shown_moment();
        let focus = PictureFocus {
            action_at: self.action_at(),
            is_in_motion: self.is_in_motion(),
            sequence: self.sequence.sequence.clone(),
            ..PictureFocus::default()
        };
        let picture = self.compose(None, &clusters, &focus, size, run, no_entries_in_flight);
        Drawing::with_still_messages(&picture, self.state.choices.lang)
    }

    /// The picture's focus: the parts that it highlights and keeps unfolded.
    fn picture_focus(&self) -> PictureFocus {
        let is_lab = self.state.choices.mode == LayoutMode::Lab;
        let mut marks = PictureFocus::default();
        // Outside the lab, a selection matters only while its menu is open, and on a map.
        let is_map = self.focus.is_map(&self.state.runs.frame);
        if is_lab || is_map || self.state.choices.overlays.menu.is_some() {
            // An enlarged Region needs no outline to be recognized as the subject.
            let enlarged = self.focus.scene.region().map(EntityRef::Region);
            let subject = self.focus.subject.filter(|subject| Some(*subject) != enlarged);
            marks.selected = self.state.choices.selected().or(subject);
            marks.hovered = self.state.choices.hovered;
        }
        if let Some(step) = self.focus.step {
            marks.look =
                staging::scene_from_looks(&step.step_in(self.state.runs.on_screen()).scenes);
        }
        marks.headline_region = self.headline_region();
        marks.shows_all_regions = self.state.choices.viewing.shows_all_regions;
        marks.action_at = self.action_at();
        marks.is_in_motion = self.is_in_motion();
        marks.sequence = self.sequence.sequence.clone();
        // A frame that a story drives has to look like the static picture below it.
        marks.has_links = !self.state.choices.screen.is_driven_by_story();
        marks
    }

    /// Whether the picture shows anything but the end of a step, as its headline describes it.
    fn is_in_motion(&self) -> bool {
        !self.focus.headline_step().is_some_and(|step| step.is_done)
    }

    /// The moment of the visitor's last action, unless a step of the scenario has come since.
    fn action_at(&self) -> Option<Millis> {
        let action = self.state.runs.last_action()?;
        action.step.is_none().then_some(action.at)
    }

    /// The Region that the headline is about. For a Region outside the scene, the narration offers
    /// a link instead.
    fn headline_region(&self) -> Option<RegionId> {
        let region = self.narration.headline_region?;
        let view = self.focus.first_view(self.state.runs);
        self.focus.scene.link_to(EntityRef::Region(region), view).is_none().then_some(region)
    }
}

/// The heading of the faulty release with a fix: "TiKV 8.5.0 + patch", "with only tikv#18211".
fn patched_heading(scenario: &Scenario, fix: &Fix, lang: Lang) -> Heading {
    let release = staging::panel_heading(scenario, None, Some(fix.faulty), lang).release;
    Heading {
        release: text!(lang, "release-patched", release),
        role: fix.patched_role(lang),
        is_broken: false,
    }
}
