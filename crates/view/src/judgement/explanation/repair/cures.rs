//! Takes the diagnosis's cures (the commands that repair a finding) in among the repairs.

use commands::Request;
use diagnosis::simulated::PlayableCure;
use sim::file::{FileCommand, FileContent};
use sim::health::Code;
use sim::{Command, PdCommand, StoreId};

use super::Repair;
use crate::ClusterView;
use crate::state::cluster_view::PdMember;

impl Repair {
    /// `None` if the cure treats a fault that is over. The diagnosis knows only what PD knows,
    /// which lags behind.
    pub(in crate::judgement) fn from_cure(
        cure: &PlayableCure,
        view: &ClusterView,
    ) -> Option<Repair> {
        if is_for_freed_disks(cure, view) || starts_stores_in_vain(cure, view) {
            return None;
        }
        // The diagnosis would first try to start a member that is gone.
        if cure.code == Code::PdMemberDown && view.pd.members.iter().any(PdMember::is_lost) {
            return None;
        }
        // A scale-out needs host names, and the simulation can add stores without them. So only
        // add the stores of the first engine; the next diagnosis offers the rest of the cure.
        if let Command::File(FileCommand::Write(_, file)) = main_command(cure)
            && let FileContent::Topology(stores) = file.as_ref()
            && let Some(engine) = stores.first().map(|store| store.engine)
        {
            let same_engine = stores.iter().filter(|store| store.engine == engine);
            return Some(Repair::AddStores(
                engine,
                same_engine.map(|store| store.labels.clone()).collect(),
            ));
        }
        Some(Repair::Cure(cure.clone()))
    }
}

fn commands(cure: &PlayableCure) -> impl Iterator<Item = &Command> {
    cure.requests.iter().filter_map(|request| match request {
        Request::Command(command) => Some(command),
        Request::Query(_) | Request::Wait(_) => None,
    })
}

/// The first command of a cure, apart from the settings that it restores to prepare for the rest.
pub(super) fn main_command(cure: &PlayableCure) -> &Command {
    let is_setting = |command: &&Command| {
        matches!(command, Command::Pd(PdCommand::Set(_) | PdCommand::SetHaltScheduling(_)))
    };
    let main = commands(cure).find(|command| !is_setting(command));
    main.or(commands(cure).next()).expect("a cure has a command")
}

/// Whether a cure runs online unsafe recovery.
pub(super) fn recovers(cure: &PlayableCure) -> bool {
    commands(cure)
        .any(|command| matches!(command, Command::Pd(PdCommand::RemoveFailedStores { .. })))
}

pub(super) fn heals(cure: &PlayableCure) -> bool {
    commands(cure).any(|command| matches!(command, Command::Heal(_)))
}

fn is_for_freed_disks(cure: &PlayableCure, view: &ClusterView) -> bool {
    let is_freed =
        |id: &StoreId| view.matrix.store(*id).is_some_and(|store| store.is_low_space_outdated);
    cure.code == Code::LowSpace && cure.stores.iter().all(is_freed)
}

/// Whether a cure, before any stop, starts a store that runs or has no data. A Tombstone may start:
/// the cure can erase its record first.
fn starts_stores_in_vain(cure: &PlayableCure, view: &ClusterView) -> bool {
    let mut before_stop =
        commands(cure).take_while(|command| !matches!(command, Command::StopStores(_)));
    before_stop.any(|command| {
        let Command::StartStores(ids) = command else { return false };
        let mut stores = ids.iter().filter_map(|id| view.matrix.store(*id));
        stores.any(|store| !store.is_stopped() || store.has_lost_disk || store.waits_for_pd())
    })
}
