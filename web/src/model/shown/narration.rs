//! Fills the headline, the sentence and *Why?* for the shown moment. The words are the narrator's
//! (`view::guide::Narration`), unless the scenario's step has texts of its own.

mod landmarks;

use figure::staging;
use scenario::ConsoleOutcome;
use sim::{Millis, RegionId};
use text::text;
use view::guide::{
    Awaited, LastAction, NarratedCluster, Narration, Situation, WaitReason, zone_or_store_names,
};

use super::focus::SceneStep;
use super::guide::NarratorWhy;
use super::panel::WhyQuestion;
use crate::model::Model;

impl Model {
    /// Replaces the guide's texts by those of the shown moment.
    pub(crate) fn update_narration(&mut self) {
        let lang = self.lang;
        let (cluster, narration) = self.narration();
        let Narration { mut headline, mut sentence, mechanism, question, .. } = narration;

        // Half an hour can take a slow machine seconds, in which the cluster looks the same.
        if let Some(Awaited::Down(due, store)) = self.guide.pace.skipped_wait()
            && self.frame.at < due
        {
            let store = zone_or_store_names(self.cluster_view(cluster), &[store], lang);
            sentence = text!(lang, "episode-skipping", store);
        }

        self.guide.why_heading.clone_from(&headline);
        self.guide.names_release = narration.names_release;
        if self.shows_replay_progress() {
            // The picture hurries through past moments, which must not be told as the present.
            headline = text!(lang, "replaying-run");
            sentence.clear();
        } else if let Some(scene_step) = self.focus.headline_step() {
            self.apply_step_texts(scene_step, &mut headline, &mut sentence);
        } else if let Some(words) = self.visited_words() {
            headline = words.headline;
            sentence = words.sentence.unwrap_or(sentence);
        } else if self.guide.last_action.is_none()
            && !self.is_tour_scenario()
            && !self.focus.is_past
        {
            // Before the first action, the headline introduces the scenario.
            let scenario = self.runs.on_screen().run().scenario();
            let is_playground = scenario.warm_up_end().is_some();
            let intro =
                if is_playground { lang.text("guide-intro") } else { scenario.title.get(lang) };
            headline = intro.into();
        }

        if headline != self.guide.headline || sentence != self.guide.sentence {
            self.guide.pace.begin_reading();
        }
        if self.is_on_tour() {
            self.guide.why_heading.clone_from(&headline);
        }
        self.guide.headline = headline;
        self.guide.sentence = sentence;
        self.guide.is_episode_under_way = narration.is_under_way;

        // A landmark says itself where to look. In the course, a pointer to the trouble or to its
        // mechanism would give the task away.
        let is_course = self.activity().is_course();
        self.guide.elsewhere = None;
        self.guide.subject_link = None;
        if self.focus.landmark.is_none() && !is_course {
            let link = question
                .and_then(|question| self.link_to_subject(WhyQuestion { cluster, question }));
            // One link is enough, and trouble matters more.
            self.guide.subject_link = if narration.elsewhere.is_none() { link } else { None };
            self.guide.elsewhere = narration.elsewhere;
        }
        self.guide.why = question.map(|question| NarratorWhy {
            asked: WhyQuestion { cluster, question },
            mechanism: if is_course { None } else { mechanism },
        });
    }

    /// The warning that the visitor has changed the run in which the focus's step plays. It names a
    /// command of the step that all clusters have refused, if there is one.
    pub(crate) fn altered_step_note(&self) -> Option<String> {
        let step = self.focus.step?.step;
        if !self.is_scenario_altered() {
            return None;
        }
        let note = text!(self.lang, "focus-step-altered");
        let is_refusal =
            |outcome: &Option<ConsoleOutcome>| matches!(outcome, Some(ConsoleOutcome::Refused(_)));
        let refused = self.runs.on_screen().run().issued().iter().find(|issued| {
            issued.origin.step() == Some(step)
                && issued.at <= self.focus.moment
                && issued.outcomes.iter().all(is_refusal)
        });
        let Some(refused) = refused else { return Some(note) };
        Some(format!(
            "{note} {}",
            text!(self.lang, "focus-step-refused", command = refused.request)
        ))
    }

    fn shows_replay_progress(&self) -> bool {
        self.runs.on_screen().is_replaying() && self.playback.cursor.is_none()
    }

    /// The Region whose writes the timeline's bars show: the enlarged one, if it has had any. Bars
    /// for all Regions would contradict the picture whenever only some Regions fail.
    pub(crate) fn timeline_region(&self) -> Option<RegionId> {
        let region = self.focus.scene.region()?;
        let frames = self.runs.on_screen().timeline().frames();
        let is_counted =
            frames.last()?.clusters.iter().all(|view| view.writes_to(region).answered > 0);
        // A single row that the user has written would leave the bars empty.
        let has_had_clients = || frames.iter().any(|frame| frame.clusters[0].is_written(region));
        if is_counted && has_had_clients() { Some(region) } else { None }
    }

    /// The name of the timeline's bars. It names their Region, or else the only table that clients
    /// write to, because the bars stay green while something else takes no writes.
    pub(crate) fn timeline_label(&self) -> String {
        if let Some(region) = self.timeline_region() {
            return text!(self.lang, "picture-writes-to-region", region);
        }
        let tables = &self.cluster_view(0).tables;
        let written: Vec<_> = tables.iter().filter(|table| table.is_written).collect();
        match written[..] {
            [only] if tables.len() > 1 => {
                text!(self.lang, "picture-writes-to", table = only.short_name())
            }
            _ => text!(self.lang, "picture-writes"),
        }
    }

    /// Replaces the narrator's `headline` and `sentence` with the current step's texts, if any.
    fn apply_step_texts(
        &self,
        scene_step: SceneStep,
        headline: &mut String,
        sentence: &mut String,
    ) {
        let lang = self.lang;
        let step = scene_step.step_in(self.runs.on_screen());
        if step.has_title() {
            *headline = step.title.get(lang).to_owned();
        }

        if self.activity().is_course() {
            // A lesson has its own panel of text, so the sentence is shown only while a step plays.
            if !self.is_lesson_step_playing() {
                sentence.clear();
            }
        } else if scene_step.is_done {
            let result = self.step_result_sentence(step);
            if !result.is_empty() {
                *sentence = result;
            }
        } else if self.is_tour_scenario()
            && let Some(button_label) = &step.instruction
        {
            // The step is still playing, and its title would give the result away. The headline
            // repeats the label of the button that has started it instead.
            *headline = format!("{}…", button_label.get(lang));
            *sentence =
                self.route_wait_sentence().unwrap_or_else(|| step.text.get(lang).to_owned());
        } else if step.has_title() && !self.is_tour_scenario() {
            *sentence = text!(lang, "focus-step-playing");
        }
    }

    /// Explains why the enlarged Region takes no writes although a recovery has given it a leader.
    /// That lasts for up to a minute, which no step's text covers. `None` at any other time.
    fn route_wait_sentence(&self) -> Option<String> {
        let region = self.focus.scene.region()?;
        let view = self.focused_view();
        let situation = Situation::new(view, Some(view.matrix.row(region)?));
        if situation.waits_for != Some(WaitReason::Reports) {
            return None;
        }
        Some(text!(self.lang, "episode-pd-forgot-regions", region, count = 1))
    }

    /// The sentence about the result of a finished step, in the releases that are shown. Empty if
    /// the step has no such text.
    fn step_result_sentence(&self, step: &scenario::Step) -> String {
        // On a narrow screen the visitor switches between the clusters. The result covers them all.
        let releases = self.runs.on_screen().releases();
        let clusters: Vec<usize> = if self.has_cluster_switch() {
            (0..releases.len()).collect()
        } else {
            self.shown_clusters()
        };
        let scenes = clusters
            .into_iter()
            .filter_map(|cluster| staging::spec_for_release(step, releases[cluster]));
        staging::step_sentence(scenes, self.lang)
    }

    /// Narrates the shown clusters. Returns the index of the cluster that the narration is about,
    /// and the narration.
    fn narration(&self) -> (usize, Narration) {
        let shown_clusters = self.shown_clusters();
        let names: Vec<String> =
            shown_clusters.iter().map(|cluster| self.cluster_name(*cluster)).collect();
        let mut narrated = Vec::new();
        for (&cluster, name) in shown_clusters.iter().zip(&names) {
            narrated.push(self.narrated_cluster(cluster, name));
        }

        // The narration numbers only the shown clusters, so its index has to be mapped back.
        let narration = Narration::new(&narrated, self.lang);
        (shown_clusters[narration.cluster_index], narration)
    }

    /// Whether the headline about `cluster`, and the mechanism behind it, also hold for `other`.
    pub(crate) fn is_headline_shared(&self, cluster: usize, other: usize) -> bool {
        let told_alone = |cluster: usize| {
            let narration = Narration::new(&[self.narrated_cluster(cluster, "")], self.lang);
            (narration.headline, narration.mechanism)
        };
        !self.guide.names_release
            && self.guide.verdict(cluster) == self.guide.verdict(other)
            && told_alone(cluster) == told_alone(other)
    }

    /// The narrator's input for a cluster, which it calls `release`.
    fn narrated_cluster<'a>(&'a self, cluster: usize, release: &'a str) -> NarratedCluster<'a> {
        let session = self.runs.on_screen();
        let frame_before_action =
            self.guide.last_action.as_ref().and_then(|action| {
                session.timeline().frame_at(Millis(action.at.0.checked_sub(1)?))
            });
        NarratedCluster {
            view: self.cluster_view(cluster),
            verdict: self.guide.verdict(cluster),
            events: session.events(cluster),
            release,
            open_region: self.focus.chosen_region,
            action: self.narrated_action(cluster),
            view_before_action: frame_before_action.map(|frame| &frame.clusters[cluster]),
            allows_advice: !self.activity().is_course() && !self.is_in_exercise(),
        }
    }

    /// The note that says what Undo takes back. `None` if the narrator has no words for it.
    pub(crate) fn undo_note(&self) -> Option<String> {
        // At an earlier moment, the narrator tells another action than the last.
        if !self.is_live() {
            return None;
        }
        let mut clusters = 0..self.frame.clusters.len();
        let done = clusters
            .find_map(|cluster| self.narrated_cluster(cluster, "").action_clause(self.lang))?;
        Some(text!(self.lang, "guide-undone", done))
    }

    /// The action whose episode the narrator tells for a cluster: the visitor's last one, unless a
    /// step of the scenario has come since.
    fn narrated_action(&self, cluster: usize) -> Option<LastAction> {
        let is_course = self.activity().is_course();
        if self.is_live() && self.guide.current_action.is_recovery_pending() && !is_course {
            return Some(LastAction::PendingRecovery);
        }
        let first_event = (*self.guide.last_action.as_ref()?.first_events.get(cluster)?)?;

        // Only the simulated cluster itself tells how far a write has got.
        if self.is_live()
            && let Some(write) = self.guide.pace.tracked_write(cluster)
            && let Some(progress) = write.progress(&self.run().clusters()[cluster].cluster)
        {
            return Some(LastAction::TrackedWrite(first_event, progress));
        }
        // An episode says what is in the way of a repair, which a learner has to find out.
        if is_course { None } else { Some(LastAction::Issued(first_event)) }
    }
}
