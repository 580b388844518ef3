//! The guide: the texts and buttons around the picture that explain the shown moment. They are the
//! narrator's headline and sentence, each cluster's verdict on its health, and the action bar with
//! its suggestion. The *narrator* makes its texts from the events. A *cure* is a repair that the
//! diagnosis proposes. An *action* is one step of the scenario, or the commands of one click.
//!
//! Start at [`Model::refresh_guide`]. `narration` fills the texts, `landmarks` has those of a
//! visited event, `history` groups commands into actions, `acting` tracks the action in progress,
//! and `pace` adapts the speed to the events.

use std::rc::Rc;

use figure::action_bar::SuggestedButton;
use scenario::{ClusterTarget, ConsoleOutcome, Request};
use sim::{Millis, RegionId};
use view::guide::{
    ActionBar, Awaited, CureCache, Experiment, ExperimentKind, Mechanism, Suggestion,
    TroubleElsewhere, Verdict,
};
use view::state::timeline::Frame;

use super::panel::WhyQuestion;
use crate::model::choices::action::ActionInProgress;
use crate::model::choices::screen::LayoutMode;
use crate::model::choices::tour::TourNext;
use crate::model::runs::actions::{ActionHistory, PastAction};
use crate::model::runs::clock::AUTO_SPEED;
use crate::model::runs::pace::{MAX_OPEN_WAIT_MS, Pace};
use crate::model::{Effect, Model, Update};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum GuideMsg {
    /// Let the cluster run by itself.
    Start,
    /// The button with this `data-touch` was clicked. Its menu opens at the point, or else at it.
    ClickButton(String, Option<(i32, i32)>),
    /// Skip the time until what the cluster is waiting for.
    Skip,
    /// Let the events set the speed.
    FollowEvents,
    /// Enlarge the Region that the line on trouble elsewhere names.
    ShowRegion(RegionId),
}

/// The guide's texts, and the state that they are made from.
#[derive(Default)]
pub(crate) struct Guide {
    pub(crate) headline: String,
    pub(crate) sentence: String,
    pub(crate) elsewhere: Option<TroubleElsewhere>,
    /// A Region that the headline is about, if the picture shows another one.
    pub(crate) subject_link: Option<RegionId>,
    /// The headline that `why` explains. It is the narrator's, even if a step's title is shown.
    pub(crate) why_heading: String,
    /// Whether the narrator's headline begins with the name of a release.
    pub(crate) names_release: bool,
    /// Says what Undo has taken back, until the next action.
    pub(crate) undo_note: Option<String>,
    /// The number of the run that the last action has left by starting a branch.
    pub(crate) earlier_run: Option<u32>,
    pub(crate) why: Option<NarratorWhy>,
    /// Whether the headline tells a stage that passes by itself.
    pub(crate) is_episode_under_way: bool,
    pub(crate) bar: ActionBar,
    pub(crate) history: ActionHistory,
    /// The last action before the moment that is shown.
    pub(crate) last_action: Option<Rc<PastAction>>,
    pub(crate) pace: Pace,
    pub(crate) current_action: ActionInProgress,
    verdicts: Vec<Verdict>,
    /// How many Regions of all clusters wait for their first write after an outage.
    awaited_writes: usize,
    /// The cures that the diagnosis proposes for each cluster, while a suggestion is shown.
    cures: Vec<CureCache>,
}

/// The question behind the narrator's *Why?* button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct NarratorWhy {
    pub(crate) asked: WhyQuestion,
    /// The mechanism with which the answer begins.
    pub(crate) mechanism: Option<Mechanism>,
}

impl Guide {
    pub(crate) fn verdict(&self, cluster: usize) -> &Verdict {
        &self.verdicts[cluster]
    }

    /// Drops what belonged to the previous run. The texts stay until the next refresh.
    pub(crate) fn forget_run(&mut self) {
        (self.history, self.pace, self.current_action, self.cures) = Default::default();
        self.undo_note = None;
        self.earlier_run = None;
    }
}

impl Model {
    pub(crate) fn handle_guide(&mut self, msg: GuideMsg) -> Update {
        match msg {
            GuideMsg::Start => self.play_freely(),
            GuideMsg::ClickButton(name, point) => return self.click_button(&name, point),
            GuideMsg::Skip => self.skip_wait(),
            GuideMsg::FollowEvents => self.playback.clock.speed_index = AUTO_SPEED,
            GuideMsg::ShowRegion(region) => {
                self.open_region(region);
                self.note_user_activity();
                // The link disappears with its line, so the focus has to go elsewhere.
                return Update { redraw: true, effects: vec![Effect::FocusPicture] };
            }
        }
        Update::redraw()
    }

    /// Updates the guide and the choice of the scene for the shown moment. With `must_narrate`, the
    /// narration is replaced even if the visitor has had no time to read it.
    pub(crate) fn refresh_guide(&mut self, must_narrate: bool) {
        let has_health_changed = self.update_verdicts();
        let has_new_actions = self.guide.history.update(self.runs.on_screen());
        self.guide.last_action = self.guide.history.last_action_at(self.shown_at());

        // Choose the focus, and note whether it has moved.
        let old_subject = (self.focus.sides, self.focus.scene.region(), self.focus.landmark);
        self.choose_focus();
        let has_subject_changed =
            (self.focus.sides, self.focus.scene.region(), self.focus.landmark) != old_subject;
        // On the tour, this may be the end of an act.
        self.mark_act_seen();

        // A narration stays until it can have been read, unless it no longer fits the picture.
        let is_read = !self.playback.clock.is_playing() || self.guide.pace.is_sentence_read();
        let is_outdated = has_new_actions || has_health_changed || has_subject_changed;
        // A step of the scenario has texts of its own, which must always match its scene.
        let follows_step = self.focus.headline_step().is_some();
        if must_narrate || is_read || is_outdated || follows_step {
            self.update_narration();
        }

        self.guide.pace.set_waits(self.current_waits(), self.frame.at);
        // The action bar is not rebuilt while the visitor drags the timeline.
        if !self.playback.is_scrubbing() {
            self.update_cures();
            self.guide.bar = self.build_action_bar();
        }
    }

    /// Judges each cluster's health at the shown moment. Returns whether any of them has changed,
    /// or a wait for the first write after an outage has ended.
    fn update_verdicts(&mut self) -> bool {
        let verdicts: Vec<Verdict> = self.frame.clusters.iter().map(Verdict::from_view).collect();
        let old_verdicts = std::mem::replace(&mut self.guide.verdicts, verdicts);
        let health = |verdict: &Verdict| verdict.health;
        let has_changed =
            !self.guide.verdicts.iter().map(health).eq(old_verdicts.iter().map(health));

        let views = self.frame.clusters.iter();
        let awaited_writes = views.map(|view| view.awaiting_first_write.len()).sum();
        let has_written = awaited_writes < self.guide.awaited_writes;
        self.guide.awaited_writes = awaited_writes;
        has_changed || has_written
    }

    /// The commands of the last action. Of a lesson's step, only the learner's own command counts.
    pub(crate) fn last_action_lines(&self) -> &[String] {
        let Some(last_action) = &self.guide.last_action else { return &[] };
        let scenario = self.runs.on_screen().run().scenario();
        match last_action.step.and_then(|index| scenario.steps.get(index)) {
            Some(step) if scenario.setup_steps().contains(&step) => &[],
            Some(step) if self.activity().is_course() && !step.optional => {
                // The learner's command comes first, and is listed only if it has succeeded.
                let learner_command =
                    step.learner_request().map(|request| scenario.with_cluster_name(request));
                let has_succeeded = learner_command.is_some()
                    && learner_command.as_ref() == last_action.lines.first();
                if has_succeeded { &last_action.lines[..1] } else { &[] }
            }
            Some(_) | None => &last_action.lines,
        }
    }

    /// Whether the newest moment is shown, and the run is not being replayed.
    pub(crate) fn is_live(&self) -> bool {
        self.playback.cursor.is_none() && !self.runs.current.is_replaying()
    }

    /// Everything that the clusters are waiting for, such as an election or a store's timeout.
    fn current_waits(&self) -> Vec<Awaited> {
        let mut awaited = Vec::new();
        if self.is_live() && self.activity().shows_waits() {
            let clusters = self.run().clusters().iter().zip(&self.frame.clusters);
            for ((simulated, view), verdict) in clusters.zip(&self.guide.verdicts) {
                awaited.extend(Awaited::all(&simulated.cluster, view, verdict));
            }
        }
        awaited
    }

    /// The action bar's filled button: the next step on the tour, or else the bar's suggestion.
    pub(crate) fn suggested_button(&self) -> Option<SuggestedButton> {
        let lang = self.lang;
        let steps = &self.runs.on_screen().run().scenario().steps;
        let label_of = |step: &scenario::Step| {
            step.instruction.as_ref().unwrap_or(&step.title).get(lang).to_owned()
        };
        if self.is_looking_back() {
            return Some(SuggestedButton {
                label: lang.text("focus-to-end").to_owned(),
                is_waiting: false,
            });
        }
        let label = match (self.next_on_tour(), &self.guide.bar.suggestion) {
            (Some(TourNext::Step(step)), _) => label_of(&steps[step]),
            (Some(TourNext::Part(part)), _) => label_of(self.tour.part(part).steps.first()?),
            (Some(TourNext::Skip), _) => lang.text("tour-skip").to_owned(),
            // Only the front page has the tour's closing section, to which this button leads.
            (Some(TourNext::Ending), _) if self.mode != LayoutMode::Playground => return None,
            // The button's label differs between the tour's first part and the later ones.
            (Some(TourNext::Ending), _) if self.tour_part() == Some(0) => {
                lang.text("tour-to-ending").to_owned()
            }
            (Some(TourNext::Ending), _) => lang.text("tour-to-causes").to_owned(),
            (None, Some(Suggestion::Do(action))) => action.label.clone(),
            (None, Some(Suggestion::Watch)) => lang.text("bar-watch").to_owned(),
            (None, Some(Suggestion::StartOver)) => lang.text("bar-start-over").to_owned(),
            (None, None) => return None,
        };
        Some(SuggestedButton {
            label,
            is_waiting: self.guide.bar.suggestion == Some(Suggestion::Watch),
        })
    }

    /// Whether the action bar suggests an action. A scenario with steps offers its next step
    /// instead, and a suggestion would give an exercise away.
    fn has_suggestions(&self) -> bool {
        !self.has_steps()
            && self.run().scenario().exercise.is_none()
            && self.activity().allows_suggestions()
    }

    /// Updates the cures from which the suggestion is chosen. The diagnosis needs the simulated
    /// cluster itself, so an earlier moment gets none.
    fn update_cures(&mut self) {
        // The cached cures are taken out, so that the early return leaves the guide without any.
        let mut cures = std::mem::take(&mut self.guide.cures);
        if !self.has_suggestions() || !self.is_live() {
            return;
        }
        cures.resize_with(self.frame.clusters.len(), CureCache::default);
        let clusters = self.run().clusters().iter().zip(&self.frame.clusters);
        for (cures, (simulated, view)) in cures.iter_mut().zip(clusters) {
            cures.update(&simulated.cluster, view);
        }
        self.guide.cures = cures;
    }

    /// Builds the action bar for the shown moment, with its suggestion.
    fn build_action_bar(&self) -> ActionBar {
        let views: Vec<_> = self.frame.clusters.iter().collect();
        let mut bar = ActionBar::new(&views, self.allowed_actions);
        if !self.has_suggestions() {
            bar.suggestion = self.suggestion_after_story();
            return bar;
        }

        let is_busy = self.guide.pace.is_busy()
            || self.is_outcome_expected()
            || views.iter().any(|view| view.is_recovering());
        // A clicked action that still has commands to issue is watched to its end first.
        let suggestion = if self.guide.current_action.is_pending() {
            Suggestion::Watch
        } else {
            let refused = self.refused_requests();
            // The simulated clusters are at the newest moment, and say nothing about an earlier
            // one.
            let live = if self.is_live() { self.run().clusters() } else { &[] };
            let clusters: Vec<_> = live.iter().map(|simulated| &simulated.cluster).collect();
            Suggestion::new(
                &views,
                &clusters,
                &self.guide.cures,
                self.allowed_actions,
                is_busy,
                &refused,
                self.lang,
            )
            .or_experiment(&views, || self.experiments(self.shown_clusters()[0]))
        };
        // Before the first action there is nothing to start over from.
        let is_pointless = suggestion == Suggestion::StartOver && self.guide.last_action.is_none();
        bar.suggestion = (!is_pointless).then_some(suggestion);
        bar
    }

    /// After a story, suggests to start the stores that the visitor has stopped since. A repair of
    /// the story's own fault is left to the exercise.
    fn suggestion_after_story(&self) -> Option<Suggestion> {
        let is_free_play = self.activity().allows_suggestions() && !self.shows_exercise();
        if !is_free_play || !self.has_steps() || self.run().story_end().is_none() {
            return None;
        }
        let (_, before) = self.step_before_actions()?;

        // With "Run in", only the chosen cluster counts, and the commands go there by themselves.
        let targeted = match self.target_clusters() {
            ClusterTarget::All => 0..self.frame.clusters.len(),
            ClusterTarget::One(cluster) => cluster..cluster + 1,
        };
        Suggestion::to_start_stores_again(
            before.clusters.get(targeted.clone())?,
            self.frame.clusters.get(targeted)?,
            self.allowed_actions,
            self.lang,
        )
    }

    /// If the visitor has acted since the last step: that step's index, and the clusters just
    /// before the first of those actions.
    pub(crate) fn step_before_actions(&self) -> Option<(usize, &Frame)> {
        let (step, first_action) = self.guide.history.first_action_after_step(self.shown_at())?;
        let just_before = Millis(first_action.at.0.saturating_sub(1));
        let frame = self.runs.on_screen().timeline().frame_at(just_before)?;
        Some((step, frame))
    }

    /// The experiments for a cluster. Which of them are tried is read from the run's inputs up to
    /// the shown moment.
    pub(crate) fn experiments(&self, cluster: usize) -> Vec<Experiment> {
        let session = self.runs.on_screen();
        let open_region = self.focus.scene.region();
        let mut tried = Vec::new();
        for issued in session.run().issued().iter().filter(|issued| {
            issued.at <= self.shown_at() && issued.outcomes[cluster] == Some(ConsoleOutcome::Done)
        }) {
            let just_before = Millis(issued.at.0.saturating_sub(1));
            let Some(frame) = session.timeline().frame_at(just_before) else { continue };
            tried.extend(ExperimentKind::from_request(
                &issued.request,
                &frame.clusters[cluster],
                open_region,
            ));
        }
        Experiment::all(
            self.cluster_view(cluster),
            open_region,
            &tried,
            self.allowed_actions,
            self.lang,
        )
    }

    /// Whether the last action's outcome is still to come. After a long time it is no longer
    /// expected, because the cluster may be stuck for good.
    fn is_outcome_expected(&self) -> bool {
        let is_recent = |action: &Rc<PastAction>| self.frame.at < action.at.after(MAX_OPEN_WAIT_MS);
        self.guide.is_episode_under_way && self.guide.last_action.as_ref().is_some_and(is_recent)
    }

    /// The commands that the clusters have refused since the last one that was carried out.
    fn refused_requests(&self) -> Vec<&Request> {
        let newest_first = self.runs.on_screen().run().issued().iter().rev();
        let commands = newest_first.filter(|issued| {
            issued.at <= self.shown_at() && matches!(issued.request, Request::Command(_))
        });
        let is_refusal = |outcome: &ConsoleOutcome| matches!(outcome, ConsoleOutcome::Refused(_));
        let refused =
            commands.take_while(|issued| issued.outcomes.iter().flatten().all(is_refusal));
        refused.map(|issued| &issued.request).collect()
    }

    /// Whether the clock starts without a click on Play. In the lab, the visitor decides.
    pub(crate) fn plays_automatically(&self) -> bool {
        self.mode != LayoutMode::Lab
    }
}
