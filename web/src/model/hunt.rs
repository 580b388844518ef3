//! "Find a difference": workers search the cluster on the screen, and the page shows their tries,
//! then the sequence as it shrinks, and then plays it.

use std::collections::VecDeque;

use scenario::{Saved, Scenario};
use sim::Release;

use super::exploring::{Report, Task};
use super::{Effect, Model, Update};

pub(crate) const HUNT: &str = "hunt";

/// The ID of the button that plays a result, or searches again.
pub(crate) const NEXT: &str = "hunt-next";

/// The milliseconds for which each shorter sequence is shown. A worker is faster than the eye.
const SHRINK_MS: u32 = 450;

/// The milliseconds for which the result is shown before it plays.
const RESULT_MS: u32 = 8_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HuntMsg {
    Begin,
    Reports(String),
    /// The pause of the search with this number has ended.
    Paused(u32),
    /// A key or a click in the dialog: a result then waits for its button.
    Hold,
    Play,
    /// The dialog has closed, for whatever reason.
    Closed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    Trying,
    Shrinking,
    Found(Box<Scenario>),
    Nothing,
    Failed,
}

#[derive(Debug)]
pub(crate) struct Hunt {
    pub(crate) releases: [Release; 2],
    pub(crate) phase: Phase,
    /// For each try, whether the releases ended differently.
    pub(crate) tries: Vec<bool>,
    /// The lines of the sequence, each with whether it is still part of it.
    pub(crate) lines: Vec<(String, bool)>,
    /// Whether the result waits for its button.
    pub(crate) is_held: bool,
    /// The reports that wait until the one before has been seen.
    queue: VecDeque<Report>,
    is_pausing: bool,
    /// Tells its timers from those of a search that was cancelled.
    number: u32,
}

pub(crate) fn is_wait(line: &str) -> bool {
    line.starts_with("wait ")
}

impl Hunt {
    /// Shows further reports, unless the last one is still being seen.
    fn go_on(&mut self) -> Vec<Effect> {
        let mut effects = Vec::new();
        if self.is_pausing {
            return effects;
        }
        if let Some(ms) = self.show_reports() {
            self.is_pausing = true;
            effects.push(Effect::After(ms, HuntMsg::Paused(self.number).into()));
        }
        if matches!(self.phase, Phase::Found(_) | Phase::Nothing) {
            effects.push(Effect::Focus(NEXT.into()));
        }
        effects
    }

    /// Shows the waiting reports, up to one that needs time to be seen. Returns that time.
    fn show_reports(&mut self) -> Option<u32> {
        let all_kept = |lines: Vec<String>| lines.into_iter().map(|line| (line, true)).collect();
        while let Some(report) = self.queue.pop_front() {
            match report {
                Report::Tried { lines, is_hit } => {
                    self.tries.push(is_hit);
                    (self.phase, self.lines) = (Phase::Trying, all_kept(lines));
                }
                Report::Shrinking(lines) => {
                    if self.phase != Phase::Shrinking || !self.shorten(&lines) {
                        (self.phase, self.lines) = (Phase::Shrinking, all_kept(lines));
                    }
                    return Some(SHRINK_MS);
                }
                Report::Nothing => (self.phase, self.lines) = (Phase::Nothing, Vec::new()),
                Report::Found(story) => {
                    self.phase = Phase::Found(story);
                    return Some(RESULT_MS);
                }
                Report::Failed | Report::Played | Report::Compared(_) => {
                    self.phase = Phase::Failed;
                    return Some(RESULT_MS);
                }
            }
        }
        None
    }

    /// Marks the lines that a shorter sequence has left out. Returns false if it is another one.
    fn shorten(&mut self, sequence: &[String]) -> bool {
        let mut left = sequence.iter().map(String::as_str).peekable();
        let is_as_long =
            self.lines.iter().filter(|(_, is_kept)| *is_kept).count() == sequence.len();
        for (line, is_kept) in self.lines.iter_mut().filter(|(_, is_kept)| *is_kept) {
            // Waits are joined and shortened, and a command may lose a store.
            match left.next_if(|next| is_as_long || next == line || is_wait(next) && is_wait(line))
            {
                Some(next) => next.clone_into(line),
                None => *is_kept = false,
            }
        }
        left.next().is_none()
    }
}

impl Model {
    pub(super) fn use_hunt(&mut self, msg: HuntMsg) -> Update {
        let mut effects = Vec::new();
        match (msg, &mut self.hunt) {
            (HuntMsg::Begin, _) => effects = self.begin_hunt(),
            (HuntMsg::Reports(batch), Some(hunt)) => {
                hunt.queue.extend(Report::all_in(&batch));
                effects.extend(hunt.go_on());
            }
            (HuntMsg::Paused(number), Some(hunt)) if hunt.number == number => {
                hunt.is_pausing = false;
                match hunt.phase {
                    Phase::Found(_) if hunt.is_held => {}
                    Phase::Found(_) => return self.use_hunt(HuntMsg::Play),
                    Phase::Trying | Phase::Shrinking | Phase::Nothing | Phase::Failed => {
                        effects.extend(hunt.go_on());
                    }
                }
            }
            (HuntMsg::Hold, Some(Hunt { phase: Phase::Found(_), is_held, .. })) => *is_held = true,
            (HuntMsg::Play, Some(Hunt { phase: Phase::Found(story), .. })) => {
                let story = Saved::opening((**story).clone());
                self.hunt = None;
                effects = vec![Effect::CloseDialog(HUNT), Effect::ScrollToPicture];
                effects.extend(self.open_and_play(story).effects);
            }
            (HuntMsg::Closed, Some(_)) => {
                self.hunt = None;
                if self.runs_by_itself() {
                    self.play_freely();
                }
                effects = vec![Effect::StopExploring(Task::Search), Effect::CloseDialog(HUNT)];
            }
            (HuntMsg::Reports(_) | HuntMsg::Paused(_), _)
            | (HuntMsg::Hold | HuntMsg::Play | HuntMsg::Closed, _) => {
                return Update::nothing();
            }
        }
        Update { redraw: true, effects }
    }

    /// Searches with the two releases on the screen, or else with those of the scenario.
    fn begin_hunt(&mut self) -> Vec<Effect> {
        let mut run = Saved::opening(self.run().scenario().clone());
        let releases = match self.runs.on_screen().releases()[..] {
            [Some(a), Some(b), ..] if a != b => [a, b],
            _ => run.scenario.releases.compared(),
        };
        run.record.worlds = releases.map(|release| (Some(release), release.knobs())).into();
        self.hunts += 1;
        self.hunt = Some(Hunt {
            releases,
            phase: Phase::Trying,
            tries: Vec::new(),
            lines: Vec::new(),
            is_held: false,
            queue: VecDeque::new(),
            is_pausing: false,
            number: self.hunts,
        });
        // The workers need the cores.
        let mut effects = self.pause().effects;
        effects.extend([Effect::ShowDialog(HUNT), Effect::Explore(Task::Search, run.short_file())]);
        effects
    }
}
