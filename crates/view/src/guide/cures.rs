//! Turns the diagnosis's cures (the commands that repair a finding) into one-click actions.

#![warn(clippy::wildcard_enum_match_arm, reason = "cures decide what is run")]

use std::rc::Rc;

use commands::Request;
use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::deploy::Task;
use diagnosis::simulated::{PlayableCure, Stopped, playable_cures};
use sim::command::MachineCommand;
use sim::health::Code;
use sim::{Cluster, Command, Millis, PdCommand};
use text::text;

use super::allowed::Kind;
use super::choice::{self, Choice, stores_name};
use crate::state::findings::Findings;
use crate::{ClusterView, Lang};

/// How long cached cures stay valid. They expire because cures also depend on facts that no finding
/// shows, such as a heartbeat that PD has just received.
const KEPT_MS: u64 = 10_000;

/// The cures for one cluster, cached between frames because a diagnosis looks at every Region.
#[derive(Default)]
pub struct Cures {
    /// `None` before the first update.
    made_for: Option<CureInputs>,
    all: Vec<PlayableCure>,
}

/// The state for which the cached cures were computed.
struct CureInputs {
    findings: Rc<Findings>,
    is_tiup_busy: bool,
    computed_at: Millis,
}

impl Cures {
    /// Computes the cures once, for a caller that keeps no cache.
    pub fn of(cluster: &Cluster, view: &ClusterView) -> Cures {
        let mut cures = Cures::default();
        cures.update(cluster, view);
        cures
    }

    /// Recomputes the cures if the findings or TiUP's activity have changed, or the cache is old.
    pub fn update(&mut self, cluster: &Cluster, view: &ClusterView) {
        let now = cluster.now();
        let is_tiup_busy = cluster.tiup().is_busy();
        if let Some(cached) = &self.made_for
            && cached.findings == view.findings
            && cached.is_tiup_busy == is_tiup_busy
            && (cached.computed_at..cached.computed_at.after(KEPT_MS)).contains(&now)
        {
            return;
        }

        let findings = Rc::clone(&view.findings);
        self.made_for = Some(CureInputs { findings, is_tiup_busy, computed_at: now });
        self.all.clear();
        if !view.findings.faults.is_empty() {
            self.all = playable_cures(cluster, Stopped::Return);
        }
    }

    /// Whether TiUP is carrying out a command.
    pub(super) fn is_under_way(&self) -> bool {
        self.made_for.as_ref().is_some_and(|inputs| inputs.is_tiup_busy)
    }

    /// The actions for the cures that satisfy `predicate`, the most urgent first.
    pub(super) fn choices(
        &self,
        view: &ClusterView,
        predicate: fn(&PlayableCure) -> bool,
        lang: Lang,
    ) -> Vec<Choice> {
        let matching = self.all.iter().filter(|cure| predicate(cure));
        matching.map(|cure| action_for_cure(cure, view, lang)).collect()
    }
}

/// The one-click action that carries out a cure.
fn action_for_cure(cure: &PlayableCure, view: &ClusterView, lang: Lang) -> Choice {
    // Drop the final waits: the picture shows the progress, and they would delay the next action.
    let mut requests = cure.requests.clone();
    while let Some(Request::Wait(_)) = requests.last() {
        requests.pop();
    }

    // If the cure begins with a scale-out, only add the stores, which needs no host names in the
    // simulation. The next diagnosis offers the rest of the cure.
    let mut steps =
        cure.steps.iter().filter(|step| !matches!(step.task(), Some(Task::Remove { .. })));
    if let Some(PlannedCommand::DescribeStores(stores)) = steps.next() {
        let engine = stores[0].engine;
        let count = stores.iter().filter(|store| store.engine == engine).count();
        return choice::add_stores(view, engine, count as u64, lang);
    }

    let (label, kind) = label(cure, view, lang);
    Choice::new(label, kind, requests)
}

/// The button label and the action kind for a cure, chosen by the cure's first command.
#[expect(clippy::wildcard_enum_match_arm, reason = "rare cures share a label")]
fn label(cure: &PlayableCure, view: &ClusterView, lang: Lang) -> (String, Kind) {
    let name = |ids: &[_]| stores_name(view, ids, lang);
    if cure.steps.iter().any(|step| matches!(step.task(), Some(Task::Reload(..)))) {
        return (text!(lang, "choice-reload"), Kind::Switch);
    }

    let mut commands = cure.requests.iter().filter_map(|request| match request {
        Request::Command(command) => Some(command),
        Request::Query(_) | Request::Wait(_) => None,
    });
    let first = commands.next().expect("a cure has a command");
    match first {
        Command::Pd(PdCommand::StartPd) => (text!(lang, "choice-start-pd"), Kind::Pd),
        Command::StartStores(ids) => {
            (text!(lang, "choice-start", stores = name(ids)), Kind::Switch)
        }
        Command::Machine(MachineCommand::Restart(ids)) => {
            (text!(lang, "choice-restart", stores = name(ids)), Kind::Switch)
        }
        Command::Machine(MachineCommand::Resume(_) | MachineCommand::ResumeApply(_)) => {
            (text!(lang, "choice-resume", stores = name(&cure.stores)), Kind::Fail)
        }
        Command::Machine(MachineCommand::MountDisks(_)) => {
            (text!(lang, "choice-mount-disk"), Kind::Fail)
        }
        Command::Machine(MachineCommand::FillDisk { .. }) => {
            (text!(lang, "choice-free-disk"), Kind::Fail)
        }
        Command::Heal(_) => (text!(lang, "choice-reconnect"), Kind::Fail),
        Command::SetTiflashReplica { count: 0, .. } if cure.requests.len() > 1 => {
            (text!(lang, "choice-reset-tiflash"), Kind::Tiflash)
        }
        Command::SetTiflashReplica { count, .. } => {
            (text!(lang, "choice-tiflash", count), Kind::Tiflash)
        }
        Command::Pd(PdCommand::AddOperator(_)) if cure.code == Code::DeadLearner => {
            (text!(lang, "choice-remove-learners"), Kind::Region)
        }
        Command::Pd(PdCommand::CancelDeleteStore(_)) => {
            (text!(lang, "choice-cancel-scale-in"), Kind::Scale)
        }
        Command::Pd(PdCommand::DeleteStore(_)) => {
            (text!(lang, "choice-give-up", stores = name(&cure.gives_up)), Kind::Scale)
        }
        Command::Pd(PdCommand::RemoveFailedStores { .. }) => {
            (text!(lang, "choice-recover"), Kind::Recovery)
        }
        _ => {
            let finding = diagnosis::words::name(cure.code, lang);
            (text!(lang, "choice-cure", finding), Kind::Scale)
        }
    }
}
