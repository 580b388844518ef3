//! The headline and the sentence above the picture. The words are the *narrator's*
//! (`view::narrator::Narration`), unless a step of the scenario or a visited event has its own.
//!
//! Start at `Narrator::narrate`. `reading` keeps a narration until it can have been read.

mod landmarks;
mod reading;

use std::ops::Range;

use figure::story::staging;
use scenario::ConsoleOutcome;
use sim::health::Health;
use sim::{RegionId, Release};
use text::text;
use view::Lang;
use view::guide::Awaited;
use view::judgement::{Situation, WaitReason};
use view::narrator::{
    LastAction, Mechanism, NarratedCluster, Narration, Symptom, SymptomHistory, TroubleElsewhere,
    explain_unchanged_lookup,
};
use view::scene::{Scene, ZoomLevel};
use view::state::cluster_view::TiupState;
use view::why::Question;
use view::words::names::zone_or_store_names;

use super::focus::{Focus, SceneStep};
use super::inputs::FocusInputs;
use crate::choices::state::State;
use crate::runs::advice::WhyQuestion;
use crate::runs::names::cluster_suffix;
pub(super) use reading::Reading;

#[derive(Debug, Default, PartialEq, Eq)]
pub struct ShownNarration {
    pub headline: String,
    pub sentence: String,
    /// The places in `sentence` that name the releases of the words after them.
    pub release_labels: Vec<Range<usize>>,
    pub elsewhere: Option<TroubleElsewhere>,
    /// The Region that the narrator's headline is about, which the picture must not hide.
    pub(crate) headline_region: Option<RegionId>,
    /// A Region that the headline is about, if the picture shows another one.
    pub subject_link: Option<RegionId>,
    /// The warning that the visitor has changed the run in which a step plays.
    pub altered_step_note: Option<String>,
    pub why: Option<NarratorWhy>,
    /// The headline that `why` explains: the shown one on the tour, and otherwise the narrator's.
    pub(super) why_heading: String,
    /// Whether the narrator's headline tells a stage that all shown clusters share.
    pub(super) is_shared: bool,
    /// Whether the headline tells a stage that passes by itself.
    pub(super) is_under_way: bool,
}

/// The question behind the narrator's *Why?* button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NarratorWhy {
    pub asked: WhyQuestion,
    /// The mechanism with which the answer begins.
    pub mechanism: Option<Mechanism>,
}

/// All that [`Narrator::narrate`] reads.
#[derive(PartialEq)]
pub(super) struct NarrationInputs {
    focus: FocusInputs,
    lang: Lang,
    is_live: bool,
    is_in_exercise: bool,
    is_action_pending: bool,
    is_recovery_pending: bool,
    skipped_wait: Option<Awaited>,
    /// Stands for the pace's tracked writes, because each action changes both.
    news_count: u32,
}

impl NarrationInputs {
    pub(super) fn new(state: State<'_>, focus: &FocusInputs) -> NarrationInputs {
        NarrationInputs {
            focus: focus.clone(),
            lang: state.choices.lang,
            is_live: state.runs.is_live(),
            is_in_exercise: state.is_in_exercise(),
            is_action_pending: state.choices.action.is_pending(),
            is_recovery_pending: state.choices.action.is_recovery_pending(),
            skipped_wait: state.runs.pace.skipped_wait(),
            news_count: state.runs.pace.news_count,
        }
    }
}

/// Finds the words for a focus.
pub(super) struct Narrator<'a> {
    pub(super) state: State<'a>,
    pub(super) focus: &'a Focus,
}

impl Narrator<'_> {
    /// The texts of the shown moment.
    pub(super) fn narrate(&self) -> ShownNarration {
        let lang = self.state.choices.lang;
        let (cluster, narration) = self.narration();
        let Narration { mechanism, question, .. } = narration;
        let mut headline = narration.headline.clone();
        let mut sentence = narration.sentence.clone();

        // Half an hour can take a slow machine seconds, in which the cluster looks the same.
        if let Some(Awaited::Down(due, store)) = self.state.runs.pace.skipped_wait()
            && self.state.runs.frame.at < due
        {
            let store = zone_or_store_names(self.state.runs.cluster_view(cluster), &[store], lang);
            sentence = text!(lang, "episode-skipping", store);
        }

        let mut why_heading = headline.clone();
        if self.shows_replay_progress() {
            // The picture hurries through past moments, which must not be told as the present.
            headline = text!(lang, "replaying-run");
            sentence.clear();
        } else if let Some(scene_step) = self.focus.headline_step() {
            self.apply_step_texts(scene_step, &mut headline, &mut sentence);
        } else if let Some(words) = self.visited_words() {
            headline = words.headline;
            sentence = words.sentence.unwrap_or(sentence);
        } else if self.state.runs.last_action().is_none()
            && !self.state.runs.is_tour_scenario()
            && !self.focus.is_past
        {
            // Before the first action, the headline introduces the scenario.
            let scenario = self.state.runs.on_screen().run().scenario();
            let is_topology = scenario.id == scenario::library::TOPOLOGY;
            let is_playground = scenario.warm_up_end().is_some() && !is_topology;
            let intro =
                if is_playground { lang.text("guide-intro") } else { scenario.title.get(lang) };
            headline = intro.into();
            // A topology's opening says what is assumed of the cluster. Trouble matters more, and
            // the other views have sentences of their own.
            let opening = scenario.opening.get(lang);
            let introduces_topology = is_topology
                && !opening.is_empty()
                && self.focus.scene.zoom == ZoomLevel::Cluster
                && self.state.runs.verdict(cluster).health == Health::Healthy;
            // A story without a setup step has started no step that could show its opening.
            if introduces_topology || self.state.follows_started_step() {
                sentence = opening.to_owned();
            }
        }

        if self.state.is_on_tour() {
            why_heading.clone_from(&headline);
        }

        // A landmark says itself where to look. In the course, a pointer to the trouble or to its
        // mechanism would give the task away.
        let is_course = self.state.activity().is_course();
        let asked = question.map(|question| WhyQuestion { cluster, question });
        let may_point_away = self.focus.landmark.is_none() && !is_course;
        let elsewhere = if may_point_away { narration.elsewhere.clone() } else { None };
        // One link is enough, and trouble matters more. After a symptom, a link to the headline's
        // subject would seem to lead to that symptom.
        let mut subject_link = None;
        if may_point_away && elsewhere.is_none() && !narration.tells_symptom {
            subject_link =
                asked.and_then(|asked| self.focus.link_to_subject(asked, self.state.runs));
        }
        let mechanism = if is_course { None } else { mechanism };

        // A step's or an event's words have neither the narrator's labels nor its Region.
        let mut release_labels = Vec::new();
        if sentence == narration.sentence {
            release_labels.clone_from(&narration.release_labels);
        }
        let mut headline_region = None;
        if self.focus.landmark.is_none() {
            headline_region = narration.stages[narration.cluster_index].region;
        }

        ShownNarration {
            headline,
            sentence,
            release_labels,
            elsewhere,
            headline_region,
            subject_link,
            altered_step_note: self.altered_step_note(),
            why: asked.map(|asked| NarratorWhy { asked, mechanism }),
            why_heading,
            is_shared: narration.is_shared,
            is_under_way: narration.is_under_way,
        }
    }

    /// The warning that the visitor has changed the run in which the focus's step plays. It names a
    /// command of the step that all clusters have refused, if there is one.
    fn altered_step_note(&self) -> Option<String> {
        let step = self.focus.step?.step;
        if !self.state.is_scenario_altered() {
            return None;
        }
        let note = text!(self.state.choices.lang, "focus-step-altered");
        let is_refusal =
            |outcome: &Option<ConsoleOutcome>| matches!(outcome, Some(ConsoleOutcome::Refused(_)));
        let refused = self.state.runs.on_screen().run().issued().iter().find(|issued| {
            issued.origin.step() == Some(step)
                && issued.at <= self.focus.moment
                && issued.outcomes.iter().all(is_refusal)
        });
        let Some(refused) = refused else { return Some(note) };
        Some(format!(
            "{note} {}",
            text!(self.state.choices.lang, "focus-step-refused", command = refused.request)
        ))
    }

    fn shows_replay_progress(&self) -> bool {
        self.state.runs.on_screen().is_replaying() && self.state.runs.playback.cursor.is_none()
    }

    /// Replaces the narrator's `headline` and `sentence` with the current step's texts, if any.
    fn apply_step_texts(
        &self,
        scene_step: SceneStep,
        headline: &mut String,
        sentence: &mut String,
    ) {
        let lang = self.state.choices.lang;
        let step = scene_step.step_in(self.state.runs.on_screen());
        if step.has_title() {
            *headline = step.title.get(lang).to_owned();
        } else if self.state.follows_started_step() && step.is_setup() {
            // A story opens with its own title.
            let scenario = self.state.runs.on_screen().run().scenario();
            *headline = scenario.title.get(lang).to_owned();
            *sentence = scenario.opening.get(lang).to_owned();
        }

        if self.state.activity().is_course() {
            // A lesson has its own panel of text, so the sentence is shown only while a step plays.
            if !self.state.is_lesson_step_playing() {
                sentence.clear();
            }
        } else if scene_step.is_done {
            let result = self.step_result_sentence(step);
            if !result.is_empty() {
                *sentence = result;
            }
        } else if self.state.runs.is_tour_scenario()
            && let Some(button_label) = &step.instruction
        {
            // The step is still playing, and its title would give the result away. The headline
            // repeats the label of the button that has started it instead.
            *headline = format!("{}…", button_label.get(lang));
            *sentence =
                self.route_wait_sentence().unwrap_or_else(|| step.text.get(lang).to_owned());
        } else if step.has_title() && !self.state.runs.is_tour_scenario() {
            *sentence = text!(lang, "focus-step-playing");
        }
    }

    /// Explains why the enlarged Region takes no writes although a recovery has given it a leader.
    /// That lasts for up to a minute, which no step's text covers. `None` at any other time.
    fn route_wait_sentence(&self) -> Option<String> {
        let region = self.focus.scene.region()?;
        let view = self.focus.first_view(self.state.runs);
        let situation = Situation::new(view, Some(view.matrix.row(region)?));
        if situation.waits_for != Some(WaitReason::Reports) {
            return None;
        }
        Some(text!(self.state.choices.lang, "episode-pd-forgot-regions", region, count = 1))
    }

    /// The sentence about the result of a finished step, in the releases that are shown. Empty if
    /// the step has no such text.
    fn step_result_sentence(&self, step: &scenario::Step) -> String {
        // On a narrow screen the visitor switches between the clusters. The result covers them all.
        let releases = self.state.runs.on_screen().releases();
        let clusters: Vec<usize> = if self.focus.has_cluster_switch {
            (0..releases.len()).collect()
        } else {
            self.focus.panels.clone()
        };
        let scenes = clusters
            .into_iter()
            .filter_map(|cluster| staging::spec_for_release(step, releases[cluster]));
        staging::step_sentence(scenes, self.state.choices.lang)
    }

    /// Narrates the shown clusters. Returns the index of the cluster that the narration is about,
    /// and the narration.
    pub(super) fn narration(&self) -> (usize, Narration) {
        let shown_clusters = &self.focus.panels;
        let names: Vec<String> =
            shown_clusters.iter().map(|cluster| release_name(self.state, *cluster)).collect();
        let symptoms = self.symptoms().unwrap_or_default();
        let mut narrated = Vec::new();
        for (&cluster, name) in shown_clusters.iter().zip(&names) {
            let symptom = symptoms.get(cluster).and_then(Option::as_ref);
            narrated.push(NarratedCluster { symptom, ..self.narrated_cluster(cluster, name) });
        }

        // The narration numbers only the shown clusters, so its index has to be mapped back.
        let lang = self.state.choices.lang;
        let mut narration = Narration::new(&narrated, lang);
        if let Some(advice) = self.unchanged_lookup_sentence(&narration) {
            narration.sentence = text!(lang, "advice-after", sentence = narration.sentence, advice);
        }
        (shown_clusters[narration.cluster_index], narration)
    }

    /// Says why the second release does not end the lookups of the headline. Clusters that look
    /// alike share one panel, so the narration itself has not seen that release.
    fn unchanged_lookup_sentence(&self, narration: &Narration) -> Option<String> {
        let Some(Question::Resolve(_, target)) = narration.question else { return None };
        let [first, second, ..] = &self.state.runs.frame.clusters[self.focus.clusters.clone()]
        else {
            return None;
        };
        let is_about_both = narration.is_shared && narration.release_labels.is_empty();
        if !is_about_both || narration.mechanism != Some(Mechanism::AddressLookup) {
            return None;
        }
        let release = release_name(self.state, 1);
        explain_unchanged_lookup(target, first, second, &release, self.state.choices.lang)
    }

    /// The incident's symptom in each cluster. `None` unless the visitor has acted at the end of a
    /// story. In a task, the reason why a symptom stays would give the answer away.
    fn symptoms(&self) -> Option<Vec<Option<Symptom>>> {
        let runs = self.state.runs;
        let (step, at_story_end) = runs.step_before_actions()?;
        let scenario = runs.on_screen().run().scenario();
        let has_ended = scenario.steps[step + 1..].iter().all(|later| later.optional);
        if !has_ended || runs.is_tour_scenario() || !self.allows_advice() {
            return None;
        }
        // Without an author's measure, the large value changes with the visitor's actions.
        let measure = staging::scene_for_step(scenario, &scenario.steps[step])?.measure?;
        if self.focus.scene.measure != Some(measure) && self.focus.scene.failed_service.is_none() {
            return None;
        }
        let scene = Scene { measure: Some(measure), ..self.focus.scene.clone() };
        let clusters = 0..runs.frame.clusters.len();
        let events: Vec<_> = clusters.map(|cluster| runs.on_screen().events(cluster)).collect();

        let history = SymptomHistory {
            at_story_end: &at_story_end.clusters,
            before_action: &runs.frame_before(runs.last_action()?)?.clusters,
            now: &runs.frame.clusters,
            events: &events,
        };
        Some(Symptom::for_each_cluster(&scene, history))
    }

    pub(super) fn allows_advice(&self) -> bool {
        !self.state.activity().is_course() && !self.state.is_in_exercise()
    }

    /// Whether the headline about `cluster`, and the mechanism behind it, also hold for `other`.
    pub(super) fn is_headline_shared(&self, cluster: usize, other: usize) -> bool {
        let told_alone = |cluster: usize| {
            let narration =
                Narration::new(&[self.narrated_cluster(cluster, "")], self.state.choices.lang);
            (narration.headline, narration.mechanism)
        };
        self.state.runs.verdict(cluster) == self.state.runs.verdict(other)
            && told_alone(cluster) == told_alone(other)
    }

    /// The narrator's input for a cluster, which it calls `release`.
    fn narrated_cluster<'a>(&'a self, cluster: usize, release: &'a str) -> NarratedCluster<'a> {
        let session = self.state.runs.on_screen();
        let frame_before_action =
            self.state.runs.last_action().and_then(|action| self.state.runs.frame_before(action));
        NarratedCluster {
            view: self.state.runs.cluster_view(cluster),
            verdict: self.state.runs.verdict(cluster),
            events: session.events(cluster),
            release,
            open_region: self.focus.chosen_region,
            shown_tables: self.focus.scene.tables(),
            ranges_table: self.focus.ranges_table(),
            action: self.narrated_action(cluster),
            view_before_action: frame_before_action.map(|frame| &frame.clusters[cluster]),
            allows_advice: self.allows_advice(),
            symptom: None,
            has_met_goals: cluster == 0 && self.has_action_repaired_incident(),
        }
    }

    /// Whether the release with the bug was first repaired after the visitor's last action, and
    /// still is. A later action gets its own episode.
    fn has_action_repaired_incident(&self) -> bool {
        let runs = self.state.runs;
        let Some(repaired_at) = runs.on_screen().repair().repaired_at(runs.frame.at) else {
            return false;
        };
        runs.last_action().is_some_and(|action| action.at <= repaired_at)
    }

    /// The note that says what Undo takes back. `None` if the narrator has no words for it.
    pub(super) fn undo_note(&self) -> Option<String> {
        // At an earlier moment, the narrator tells another action than the last.
        if !self.state.runs.is_live() {
            return None;
        }
        let mut clusters = 0..self.state.runs.frame.clusters.len();
        let done = clusters.find_map(|cluster| {
            self.narrated_cluster(cluster, "").action_clause(self.state.choices.lang)
        })?;
        Some(text!(self.state.choices.lang, "guide-undone", done))
    }

    /// The action whose episode the narrator tells for a cluster: the visitor's last one, unless a
    /// step of the scenario has come since.
    fn narrated_action(&self, cluster: usize) -> Option<LastAction> {
        let is_course = self.state.activity().is_course();
        // A recovery that follows an upgrade waits for TiUP, and not for PD.
        let is_tiup_running =
            self.state.runs.frame.clusters.iter().any(|view| view.tiup == TiupState::Running);
        if self.state.runs.is_live()
            && self.state.choices.action.is_recovery_pending()
            && !is_tiup_running
            && !is_course
        {
            return Some(LastAction::PendingRecovery);
        }
        let action = self.state.runs.last_action()?;
        let first_event = (*action.first_events.get(cluster)?)?;

        // Only the simulated cluster itself tells how far a write has got.
        if self.state.runs.is_live()
            && let Some(write) = self.state.runs.pace.tracked_write(cluster)
            && let Some(progress) =
                write.progress(&self.state.runs.run().clusters()[cluster].cluster)
        {
            return Some(LastAction::TrackedWrite(first_event, progress));
        }
        // An episode says what is in the way of a repair, which a student has to find out.
        if is_course {
            return None;
        }
        let is_held_back = self.state.runs.is_live() && self.state.choices.action.is_pending();
        if is_held_back || self.focus.moment < action.last_request_at {
            return Some(LastAction::Unfinished(first_event));
        }
        Some(LastAction::Issued(first_event))
    }
}

/// A cluster's name in a sentence. The name "proposed" alone could not be its subject.
pub fn release_name(state: State<'_>, cluster: usize) -> String {
    let releases = state.runs.on_screen().releases();
    if releases[cluster] != Some(Release::Proposed) {
        return state.cluster_name(cluster);
    }
    text!(state.choices.lang, "compared-proposed") + &cluster_suffix(&releases, cluster)
}
