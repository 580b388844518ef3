//! The cures of the diagnosis as actions of one click.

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

/// Cures also depend on what no finding shows, such as a store that PD has just heard from.
const KEPT_MS: u64 = 10_000;

/// The cures for one cluster. A diagnosis looks at every Region, so they are kept between frames.
#[derive(Default)]
pub struct Cures {
    /// The findings that they are for, whether TiUP was at work, and the moment.
    made_for: Option<(Rc<Findings>, bool, Millis)>,
    all: Vec<PlayableCure>,
}

impl Cures {
    /// The cures for a cluster that is shown once.
    pub fn of(cluster: &Cluster, view: &ClusterView) -> Cures {
        let mut cures = Cures::default();
        cures.update(cluster, view);
        cures
    }

    /// Diagnoses again if the findings have changed, or some time has passed.
    pub fn update(&mut self, cluster: &Cluster, view: &ClusterView) {
        let (now, is_tiup_busy) = (cluster.now(), cluster.tiup().is_busy());
        let is_current = self.made_for.as_ref().is_some_and(|(findings, was_busy, at)| {
            (findings, *was_busy) == (&view.findings, is_tiup_busy)
                && (*at..at.after(KEPT_MS)).contains(&now)
        });
        if is_current {
            return;
        }
        self.made_for = Some((Rc::clone(&view.findings), is_tiup_busy, now));
        self.all.clear();
        if !view.findings.faults.is_empty() {
            self.all = playable_cures(cluster, Stopped::Return);
        }
    }

    /// Whether TiUP is carrying out a command.
    pub(super) fn is_under_way(&self) -> bool {
        self.made_for.as_ref().is_some_and(|(_, is_tiup_busy, _)| *is_tiup_busy)
    }

    /// The cures that `is_meant` accepts, the most urgent first.
    pub(super) fn choices(
        &self,
        view: &ClusterView,
        is_meant: fn(&PlayableCure) -> bool,
        lang: Lang,
    ) -> Vec<Choice> {
        self.all.iter().filter(|it| is_meant(it)).map(|it| choice(it, view, lang)).collect()
    }
}

fn choice(cure: &PlayableCure, view: &ClusterView, lang: Lang) -> Choice {
    // The picture shows the waits at the end, and they would hold up the visitor's next action.
    let mut requests = cure.requests.clone();
    while let Some(Request::Wait(_)) = requests.last() {
        requests.pop();
    }

    // `add store` is the simulation's short form of a scale-out, and needs no host names. The next
    // diagnosis brings the rest of the cure.
    let mut steps = cure.steps.iter().filter(|it| !matches!(it.task(), Some(Task::Remove { .. })));
    if let Some(PlannedCommand::DescribeStores(stores)) = steps.next() {
        let engine = stores[0].engine;
        let count = stores.iter().filter(|store| store.engine == engine).count();
        return choice::add_stores(view, engine, count as u64, lang);
    }
    let (label, kind) = label(cure, view, lang);
    Choice::new(label, kind, requests)
}

/// The words on the button, after the first command.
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
