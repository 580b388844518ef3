//! One play of a story for its check, which collects the flaws that this play can show.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use scenario::{
    Claim, ConsoleOutcome, IssuedRequest, LineCheck, Request, RequestOrigin, Run, Scenario,
    SimulatedCluster, Text,
};
use sim::{Cluster, Release};
use text::Lang;
use tool_output::{Answer, AnswerStatus};
use view::Projector;
use view::scene::Scene;

use super::{FlawKind, StoryFlaw};
use crate::story::procedure::JqFilter;
use crate::story::{ReleasePanel, line_checks, new_run, staging};

#[derive(Clone, Copy)]
pub(super) enum PlayPurpose {
    /// The story in one release, as `regionscope run` plays it: for refusals, checks, views and
    /// expectations. If the story has no other release, also for its verdicts.
    Release(Release),
    /// Both releases together, for the verdicts. As in the pictures, `wait until` waits for both.
    Comparison,
    /// The optional step with this index, for its verdict.
    Cure(usize),
}

pub(super) struct CheckPlay {
    purpose: PlayPurpose,
    pub(super) run: Run,
    /// The indices of the steps that have yet to start.
    steps_to_play: VecDeque<usize>,
    playing_step: Option<usize>,
    /// Shared with the run's observer. Each flaw names its release.
    flaws: Rc<RefCell<Vec<StoryFlaw>>>,
    pub(super) is_over: bool,
}

impl CheckPlay {
    pub(super) fn new(
        scenario: &Scenario,
        purpose: PlayPurpose,
        jq: Option<JqFilter>,
    ) -> CheckPlay {
        let mut steps_to_play: VecDeque<usize> =
            (0..scenario.steps.len()).filter(|index| !scenario.steps[*index].optional).collect();
        let flaws: Rc<RefCell<Vec<StoryFlaw>>> = Rc::default();

        let run = match purpose {
            PlayPurpose::Release(release) => {
                let mut run = new_run(scenario, &[release]);
                // An answer and its checks depend on the cluster's state right after the request.
                let (scenario, flaws) = (scenario.clone(), Rc::clone(&flaws));
                run.add_observer(Box::new(move |issued, clusters: &[SimulatedCluster]| {
                    let found = request_flaws(&scenario, issued, &clusters[0].cluster, release, jq);
                    flaws.borrow_mut().extend(found);
                }));
                run
            }
            PlayPurpose::Comparison => new_run(scenario, &scenario.releases),
            PlayPurpose::Cure(cure) => {
                steps_to_play.retain(|index| *index < scenario.exercise_step());
                steps_to_play.push_back(cure);
                new_run(scenario, &scenario.releases[..1])
            }
        };
        CheckPlay { purpose, run, steps_to_play, playing_step: None, flaws, is_over: false }
    }

    pub(super) fn flaws(&self) -> Vec<StoryFlaw> {
        self.flaws.borrow().clone()
    }

    fn report(&self, line: usize, kind: FlawKind, release: Release) {
        self.flaws.borrow_mut().push(StoryFlaw { line, kind, only_in: Some(release) });
    }

    pub(super) fn work_slice(&mut self, slice_ms: u64) {
        let slice_end = self.run.now().after(slice_ms);
        let can_advance = self.run.limit().is_none();
        if can_advance && !self.run.is_idle() {
            self.run.advance_script(slice_end);
            return;
        }

        if let Some(index) = self.playing_step {
            self.check_step(index);
        }
        self.playing_step = self.steps_to_play.pop_front();
        if let Some(index) = self.playing_step {
            self.run.start_step(index);
            return;
        }

        // The `expect` lines apply at the scenario's end, which may be after its last step.
        if let PlayPurpose::Release(release) = self.purpose {
            let end = self.run.scenario().end;
            if can_advance && self.run.now() < end && !self.run.scenario().expectations.is_empty() {
                self.run.advance(slice_end.min(end));
                return;
            }
            self.check_expectation(release);
        }
        self.is_over = true;
    }

    /// Checks the step at `index`, which has just ended.
    fn check_step(&self, index: usize) {
        let judges_verdicts = match self.purpose {
            PlayPurpose::Release(release) => {
                self.check_looks(index, release);
                self.run.scenario().releases.len() == 1
            }
            PlayPurpose::Comparison => true,
            PlayPurpose::Cure(cure) => index == cure,
        };
        if judges_verdicts {
            self.check_verdicts(index);
        }
    }

    fn check_looks(&self, index: usize, release: Release) {
        let looks = self.run.scenario().steps[index].scenes.iter();
        for look in looks.filter(|look| look.release.is_none_or(|only| only == release)) {
            for message in look.missing_subjects(&self.run.clusters()[0].cluster) {
                self.report(look.line, FlawKind::MissingSubject(message), release);
            }
        }
    }

    fn check_verdicts(&self, index: usize) {
        let scenario = self.run.scenario();
        let step = &scenario.steps[index];
        let clusters = self.run.clusters().iter().zip(scenario.releases);
        for (cluster_index, (simulated, release)) in clusters.enumerate() {
            let look = if step.optional {
                step.scenes.first()
            } else {
                staging::spec_for_release(step, simulated.release)
            };
            let Some(look) = look else { continue };
            let Some((_, words)) = &look.outcome else { continue };

            let view = Projector::default().project(&simulated.cluster);
            let panel =
                ReleasePanel::new(&self.run, cluster_index, &view, Some(look), &Scene::default());
            if panel.is_as_expected() == Some(false) {
                self.report(look.line, FlawKind::FalseVerdict(words.clone()), release);
            }
        }
    }

    fn check_expectation(&self, release: Release) {
        let Some((expectation, results)) = self.run.expectation(0) else { return };
        for (check, is_met) in expectation.checks.iter().zip(results) {
            if !is_met {
                let kind = FlawKind::UnmetExpectation(check.to_string());
                self.report(check.line_number, kind, release);
            }
        }
    }
}

/// The flaws of a request that has just finished: an unexpected refusal, and its unmet checks.
///
/// Other failures are not flaws: a wait that times out, or a query that finds nothing, is how a
/// story shows that something does not happen.
fn request_flaws(
    scenario: &Scenario,
    issued: &IssuedRequest,
    cluster: &Cluster,
    release: Release,
    jq: Option<JqFilter>,
) -> Vec<StoryFlaw> {
    let RequestOrigin::Step { step, line } = issued.origin else { return Vec::new() };
    let Some(outcome) = &issued.outcomes[0] else { return Vec::new() };
    let request = &issued.request;
    let step_line = scenario.steps[step].lines.iter().rfind(|other| other.line_number == line);
    let mut checks: Vec<&LineCheck> = step_line.iter().flat_map(|line| &line.checks).collect();
    checks.retain(|check| line_checks::applies_to(check, Some(release)));

    let mut flaws = Vec::new();
    let mut report = |line, kind| flaws.push(StoryFlaw { line, kind, only_in: Some(release) });
    let is_expected = checks.iter().any(|check| line_checks::expects_failure(check, request));
    if matches!(outcome, ConsoleOutcome::Refused(_)) && !is_expected {
        let answer = Text::from_fn(|lang| {
            let answer = Answer::from_outcome(cluster, request, outcome, lang);
            let text = answer.map(|answer| answer.text).unwrap_or_default();
            text.lines().next().unwrap_or_default().to_owned()
        });
        let command = scenario::print_for_cluster(request, cluster);
        report(line, FlawKind::Refused { command, answer });
    }

    for check in checks {
        let is_met =
            |answer: &str, has_failed| line_checks::is_met(check, answer, has_failed, cluster);
        let is_met = match checked_answer(&check.claim, request, outcome, cluster, jq) {
            CheckedAnswer::Output(text) => is_met(&text, false),
            CheckedAnswer::Error(text) => is_met(&text, true),
            CheckedAnswer::NotUsed => is_met("", false),
            CheckedAnswer::NeedsJq => {
                report(check.line_number, FlawKind::SkippedCheck(check.to_string()));
                continue;
            }
        };
        if !is_met {
            report(check.line_number, FlawKind::UnmetCheck(check.to_string()));
        }
    }
    flaws
}

/// The tool's answer, as far as a `check` line is about it.
enum CheckedAnswer {
    Output(String),
    Error(String),
    NeedsJq,
    /// The check is about the cluster or a log.
    NotUsed,
}

fn checked_answer(
    claim: &Claim,
    request: &Request,
    outcome: &ConsoleOutcome,
    cluster: &Cluster,
    jq: Option<JqFilter>,
) -> CheckedAnswer {
    let answer = match claim {
        Claim::Refused(_) | Claim::Answer(_) => {
            Answer::from_outcome(cluster, request, outcome, Lang::En)
        }
        Claim::Condition(_) | Claim::Log(..) => None,
    };
    let Some(Answer { text, status }) = answer else { return CheckedAnswer::NotUsed };
    if status != AnswerStatus::Done {
        return CheckedAnswer::Error(text);
    }
    if !matches!(request, Request::Query(query) if query.jq().is_some()) {
        return CheckedAnswer::Output(text);
    }
    match jq {
        Some(filter) => {
            filter(request, text).map_or_else(CheckedAnswer::Error, CheckedAnswer::Output)
        }
        None => CheckedAnswer::NeedsJq,
    }
}
