//! Divides the twelve seconds in which a story's step plays among its lines and its waits.
//!
//! A line tells a phase of the step, or the work of the clusters, and always stays long enough to
//! be read. Time is reserved for the *essential* lines: commands, long waits and the stages of a
//! recovery. The *spare* time goes to watching the clusters, and to the other lines. When it is
//! used up, the simulation runs at full speed from one essential line to the next.
//!
//! A step of the introduction has eight seconds, and is *silent*: it shows no lines, which would
//! use terms that are not explained yet. In place of a line, it pauses for a glance at the picture.
//!
//! Times of type `f64` are wall-clock milliseconds.

use scenario::{Run, Scenario};
use sim::Millis;
use sim::event::RecoveryStage;
use sim::ids::SECOND;
use text::{Lang, text};
use view::ClusterView;
use view::narrator::ClusterWork;
use view::scene::Scene;

use super::phases::StepPhase;
use super::staging::ShownPanels;

/// The time that is divided. The rest of the twelve seconds is for the waits at full speed, and for
/// the picture's last movement.
const PLANNED_MS: f64 = 10_400.0;

/// Only the line of a recovery's stage may end later than this.
const LAST_LINE_END_MS: f64 = 11_200.0;

const READING_MS: f64 = 1_500.0;

/// In a silent step, these take the places of `PLANNED_MS` and `READING_MS`.
const SILENT_PLANNED_MS: f64 = 6_400.0;
const GLANCE_MS: f64 = 700.0;

/// The line about a lookup stays while the question and the answer travel, and a moment longer.
const LOOKUP_READING_MS: f64 = 2_800.0;

/// A line that is not essential has to leave this much spare time for the later phases.
const MIN_WATCHING_MS: f64 = 2_000.0;

/// In a step with at least this many essential phases, the others have no line.
const MANY_PHASES: usize = 3;

/// PD's work on replicas still counts as going on during a pause of this length.
const MAX_WORK_PAUSE_MS: u64 = 30 * SECOND;

/// The progress of a step that is playing.
#[derive(Debug, Default)]
pub struct StepPlay {
    pub panels: ShownPanels,
    pub is_silent: bool,
    phases: Vec<StepPhase>,
    /// The number of phases that lead up to the story's opening picture. They are not shown.
    hidden_phase_count: usize,
    /// The number of phases that have begun. The script pauses before the next one.
    begun_count: usize,
    played_ms: f64,
    /// How much longer the shown line is being read.
    reading_ms: f64,
    topic: LineTopic,
    /// The work that all shown clusters do, and when it was last seen.
    work: Option<ClusterWork>,
    work_seen_at: Millis,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum LineTopic {
    /// The line is empty.
    #[default]
    Nothing,
    Phase,
    /// A phase whose commands follow each other while its line is read.
    Sequence,
    Work,
}

/// The state that a line has to be true of.
pub struct LineContext<'a> {
    pub run: &'a Run,
    /// The views of the clusters that have a panel.
    pub views: &'a [&'a ClusterView],
    pub scene: &'a Scene,
    pub lang: Lang,
}

impl StepPlay {
    pub fn new(scenario: &Scenario, step_index: usize, panels: ShownPanels) -> StepPlay {
        let phases = StepPhase::all_in(scenario, step_index);
        let mut hidden_phase_count = 0;
        if step_index == scenario.setup_steps().len() {
            hidden_phase_count = phases.iter().take_while(|phase| phase.is_preparation()).count();
        }
        let is_silent = scenario.is_introduction();
        StepPlay { panels, is_silent, phases, hidden_phase_count, ..StepPlay::default() }
    }

    /// How long an ordinary line stays.
    fn line_ms(&self) -> f64 {
        if self.is_silent { GLANCE_MS } else { READING_MS }
    }

    /// Whether the step begins earlier than the picture on which its story opens.
    pub fn begins_before_opening(&self) -> bool {
        self.hidden_phase_count > 0
    }

    /// The number of the first line that is played after the story's opening picture. `None` if the
    /// step has only a warm-up.
    pub fn line_after_opening(&self) -> Option<usize> {
        self.phases.get(self.hidden_phase_count).map(|phase| phase.line_number)
    }

    /// Whether the phase that has begun last is the first after the story's opening picture.
    pub fn has_just_passed_opening(&self) -> bool {
        self.begins_before_opening() && self.begun_count == self.hidden_phase_count + 1
    }

    pub fn begun_count(&self) -> usize {
        self.begun_count
    }

    pub fn phase_count(&self) -> usize {
        self.phases.len()
    }

    /// The line of the scenario's file before which the script has to pause.
    pub fn next_pause(&self) -> Option<usize> {
        self.phases.get(self.begun_count).map(|phase| phase.line_number)
    }

    pub fn advance(&mut self, elapsed_ms: f64) {
        self.played_ms += elapsed_ms;
        self.reading_ms = (self.reading_ms - elapsed_ms).max(0.0);
    }

    pub fn begin_phase(&mut self) {
        self.begun_count += 1;
    }

    pub fn skip_to_end(&mut self) {
        self.begun_count = self.phases.len();
        self.reading_ms = 0.0;
    }

    pub fn is_reading(&self) -> bool {
        self.reading_ms > 0.0
    }

    /// How much longer simulated time has to stand still, so that the shown line stays true.
    pub fn hold_ms(&self) -> f64 {
        if self.topic == LineTopic::Sequence { 0.0 } else { self.reading_ms }
    }

    /// Whether the simulation runs at full speed: it warms up, no line is shown, or the spare time
    /// is used up.
    pub fn is_rushing(&self) -> bool {
        self.is_warming_up()
            || self.topic == LineTopic::Nothing
            || (!self.is_reading() && self.spare_ms() <= 0.0)
    }

    fn is_warming_up(&self) -> bool {
        let Some(phase) = self.phases[..self.begun_count].last() else { return false };
        phase.is_warm_up() || self.begun_count <= self.hidden_phase_count
    }

    /// The time that neither the shown line nor an essential one needs. It may be negative.
    pub fn spare_ms(&self) -> f64 {
        let mut line_count = match self.work {
            Some(ClusterWork::Recovery(stage)) => stages_after(stage),
            _ => 0,
        };
        for phase in &self.phases[self.begun_count..] {
            line_count += u32::from(phase.is_essential());
            // Side by side, a stage has a line only if the releases turn out to share it.
            if phase.starts_recovery() && self.panels != ShownPanels::All {
                line_count += stages_after(RecoveryStage::CollectReport);
            }
        }
        let planned_ms = if self.is_silent { SILENT_PLANNED_MS } else { PLANNED_MS };
        planned_ms - self.played_ms - self.reading_ms - f64::from(line_count) * self.line_ms()
    }

    /// The line of the phase that has just begun; `None` if the shown line stays.
    pub fn tell_phase(&mut self, context: &LineContext<'_>) -> Option<String> {
        if self.is_warming_up() {
            return None;
        }

        let phase = self.phases[..self.begun_count].last()?;
        let has_time = self.has_time_for(self.line_ms(), phase.is_essential());
        let essential_count = self.phases.iter().filter(|phase| phase.is_essential()).count();
        let would_repeat =
            phase.is_wait() && self.topic == LineTopic::Work && self.work == context.shared_work();
        if would_repeat || (!phase.is_essential() && (!has_time || essential_count >= MANY_PHASES))
        {
            return None;
        }
        if !has_time {
            return Some(self.clear_line());
        }

        // The command's line also stands for the first stage of a recovery, which changes nothing.
        let includes_work = phase.is_wait() || phase.starts_recovery();
        self.work = if includes_work { context.shared_work() } else { None };
        self.work_seen_at = context.run.now();
        self.reading_ms = self.line_ms();
        if let Some(work) = self.work
            && phase.is_wait()
        {
            self.topic = LineTopic::Work;
            return Some(context.work_line(work));
        }
        self.topic = if phase.is_sequence() { LineTopic::Sequence } else { LineTopic::Phase };
        Some(phase.line(context.run, context.views[0], context.lang))
    }

    /// The new line, if the work of the clusters has changed it. It is empty if the shown line is
    /// no longer true, and there is nothing to say or no time to say it.
    pub fn tell_work(&mut self, context: &LineContext<'_>) -> Option<String> {
        if self.is_reading() || self.is_warming_up() || !self.update_work(context) {
            return None;
        }

        if let Some(work) = self.work {
            let is_lookup = matches!(work, ClusterWork::Blacklisting(_));
            let reading_ms = if is_lookup { LOOKUP_READING_MS } else { self.line_ms() };
            // A recovery keeps its stages even if a slow machine has used up the time.
            let is_stage = matches!(work, ClusterWork::Recovery(_));
            if is_stage || self.has_time_for(reading_ms, work.is_essential()) {
                self.reading_ms = reading_ms;
                self.topic = LineTopic::Work;
                return Some(context.work_line(work));
            }
        }
        if self.topic != LineTopic::Work {
            return None;
        }

        let phase = self.phases[..self.begun_count].last()?;
        if phase.is_wait() && phase.is_essential() && self.has_time_for(self.line_ms(), false) {
            self.topic = LineTopic::Phase;
            self.reading_ms = self.line_ms();
            return Some(phase.line(context.run, context.views[0], context.lang));
        }
        Some(self.clear_line())
    }

    fn clear_line(&mut self) -> String {
        self.topic = LineTopic::Nothing;
        String::new()
    }

    /// Notes what the clusters do now. Returns whether that has changed.
    fn update_work(&mut self, context: &LineContext<'_>) -> bool {
        let now = context.run.now();
        let is_pause = self.work.is_some_and(ClusterWork::has_pauses)
            && now.since(self.work_seen_at) <= MAX_WORK_PAUSE_MS
            && context.work_by_cluster().all(|work| work.is_none());
        if is_pause {
            return false;
        }
        let work = context.shared_work();
        self.work_seen_at = now;
        std::mem::replace(&mut self.work, work) != work
    }

    fn has_time_for(&self, reading_ms: f64, is_essential: bool) -> bool {
        if is_essential {
            self.played_ms + reading_ms <= LAST_LINE_END_MS
        } else if self.next_pause().is_none() {
            self.spare_ms() >= reading_ms
        } else {
            self.spare_ms() >= reading_ms + MIN_WATCHING_MS
        }
    }
}

impl LineContext<'_> {
    fn work_by_cluster(&self) -> impl Iterator<Item = Option<ClusterWork>> {
        self.views.iter().map(|view| ClusterWork::from_view(view, self.scene))
    }

    /// A line names no release, so it tells only the work that all shown clusters do.
    fn shared_work(&self) -> Option<ClusterWork> {
        let mut all = self.work_by_cluster();
        let first = all.next()?;
        if all.all(|work| work == first) { first } else { None }
    }

    fn work_line(&self, work: ClusterWork) -> String {
        let hosts = view::words::names::store_hosts(self.views[0]);
        text!(self.lang, "running-line", clause = work.clause(hosts.naming(self.lang)))
    }
}

/// The number of stages that usually follow this one.
fn stages_after(stage: RecoveryStage) -> u32 {
    match stage {
        RecoveryStage::Idle | RecoveryStage::CollectReport => 3,
        RecoveryStage::TombstoneTiFlashLearner | RecoveryStage::ForceLeaderForCommitMerge => 2,
        RecoveryStage::ForceLeader => 1,
        RecoveryStage::DemoteFailedVoter
        | RecoveryStage::CreateEmptyRegion
        | RecoveryStage::ExitForceLeader
        | RecoveryStage::Finished
        | RecoveryStage::Failed => 0,
    }
}
