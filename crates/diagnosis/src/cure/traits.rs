//! The one table that classifies the steps of cures. Its matches are exhaustive and have no
//! defaults, so a new step is neither harmless nor run by a script until its row says so. A row
//! can call a step irreversible only by naming its gate, or by leaving it to the operator.

use sim::store::Engine;
use text::Lang;

use super::checks::StepCheck;
use super::commands::PlannedCommand;
use super::deploy::{DeployStep, DeployTask};
use super::gate::Gate;
use super::waits::StepWait;

/// The properties of one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepTraits<'a> {
    pub program: StepProgram,
    pub effect: StepEffect<'a>,
    pub script_mode: ScriptMode,
    /// Whether a simulation made from the cluster's files has what the step acts on. It lacks the
    /// stores' memory and the traces of earlier events.
    pub is_reproducible: bool,
}

/// The program that a step's command runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepProgram {
    PdCtl,
    PdCtlWithJq,
    PdRecover,
    TikvCtl,
    Tiup,
    Curl,
    Ssh,
    Sql,
    /// The shell itself, or a program that no script runs.
    Shell,
    /// The step has no command.
    Manual,
}

/// The effect of a step on the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepEffect<'a> {
    /// It only waits, checks or shows something.
    Looks,
    /// Its change can be undone, or the cluster rebuilds what it removes.
    Changes,
    Irreversible(PermanentLoss, &'a Gate),
    /// It is irreversible, and no PD could answer a gate. No script runs it.
    Ungated(PermanentLoss),
}

/// The cost of an irreversible step, the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PermanentLoss {
    /// Stores, and the writes that only they have.
    Writes,
    /// Stores, whose replicas PD rebuilds.
    Stores,
    /// The records by which PD refuses given-up stores.
    Tombstones,
    /// The data directories of nodes.
    NodeData,
    /// The data of the old PD.
    PdData,
    /// A member's place in PD.
    Membership,
}

/// How a script treats a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScriptMode {
    /// It runs the command. It asks first only if the step is irreversible.
    Run(SuccessSign),
    /// It asks first, because the note tells the operator to decide or do something.
    AskAndRun(SuccessSign),
    /// It leaves the step to the operator: the command is typed on another machine, or cannot be
    /// tested in the simulation, which has no indexes, log files or Kubernetes.
    Show,
    /// Like `Show`, but the operator may decline the irreversible step, and go on with the next.
    Offer,
}

/// How a script tells that a command has worked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SuccessSign {
    Status,
    /// By its status, but the operator may go on after the question with this text key.
    StatusOrAsk(&'static str),
    /// By its status. The command's output is redirected to a file.
    FileWritten,
    /// By this pattern in its output, since its status does not show a failure.
    Prints(&'static str),
    /// By the answer that the wait or the check names.
    Answer,
    /// The operator reads the output, and decides.
    Reviewed,
}

const ACCEPTED: SuccessSign = SuccessSign::Prints("Success!");

/// TiUP's scale-in, or freeing the address, may have deleted the store already.
const DELETED: SuccessSign =
    SuccessSign::Prints("Success!|has been removed|physically destroyed|ErrStoreNotFound");

/// PD names the Tombstones that it keeps. The check that follows tells if that matters.
const ERASED: SuccessSign = SuccessSign::Prints("Success!|failed stores");

/// For a destroyed replica, tikv-ctl prints an empty list, and in old releases nothing.
const NO_REPLICA: SuccessSign =
    SuccessSign::Prints(r#"NOT_FOUND|NotFound|Tombstone|"region_infos": \{\}|^$"#);

impl PermanentLoss {
    /// Says what is lost, and that this cannot be undone.
    pub fn text(self, lang: Lang) -> &'static str {
        lang.text(match self {
            PermanentLoss::Writes => "loses-writes",
            PermanentLoss::Stores => "loses-stores",
            PermanentLoss::NodeData => "loses-node-data",
            PermanentLoss::PdData => "loses-pd-data",
            PermanentLoss::Tombstones => "loses-tombstones",
            PermanentLoss::Membership => "loses-membership",
        })
    }
}

impl PlannedCommand {
    /// Classifies the step.
    pub fn traits(&self) -> StepTraits<'_> {
        use ScriptMode::{AskAndRun, Offer, Run, Show};
        use StepEffect::{Changes, Irreversible, Looks, Ungated};
        use StepProgram::{Curl, Manual, PdCtl, PdCtlWithJq, PdRecover, Shell, Sql, TikvCtl};
        use SuccessSign::{Answer, FileWritten, Prints, Status};

        let (program, effect, script_mode, is_reproducible) = match self {
            Self::Deploy(deployed) => return deploy_traits(deployed),

            Self::Await(wait) => (wait_program(wait), Looks, Run(Answer), true),
            Self::Check(check) => (check_program(check), Looks, Run(Answer), true),
            Self::AwaitRecovery(_) => (PdCtl, Looks, Run(Answer), true),
            Self::ShowOperators => (PdCtl, Looks, Run(Status), true),
            Self::ShowObsolete(_) => (PdCtlWithJq, Looks, Run(Status), false),
            Self::FindRegion(_) => (TikvCtl, Looks, Run(NO_REPLICA), false),
            Self::CheckTable(_) => (Sql, Looks, Show, true),
            Self::SaveOutput(_) => (Shell, Looks, Show, false),
            Self::CheckMount => (Manual, Looks, Show, false),

            Self::CancelDelete { has_command, is_kubernetes, .. } => {
                let (program, success) =
                    if *has_command { (PdCtl, ACCEPTED) } else { (Curl, Status) };
                let mode = if *is_kubernetes { AskAndRun(success) } else { Run(success) };
                (program, Changes, mode, true)
            }
            Self::RemovePeer(..)
            | Self::AddLearner(..)
            | Self::SetConfig(_)
            | Self::EvictLeader(_)
            | Self::RemoveEvictLeader(_) => (PdCtl, Changes, Run(ACCEPTED), true),
            Self::ResignLeader => (PdCtl, Changes, Run(ACCEPTED), false),
            Self::ForgetRegion { .. } => (Curl, Changes, Run(Status), false),
            // The recovered Regions' IDs are unknown until they have reported.
            Self::SplitRecovered(_) => (PdCtlWithJq, Changes, Show, false),
            Self::DeleteTiflashRule { .. } => (Curl, Changes, AskAndRun(Status), false),
            Self::SetTiflashReplica { drops_working, .. }
            | Self::RemoveTiflashReplicas { drops_working, .. } => {
                (Sql, Changes, if *drops_working { AskAndRun(Status) } else { Run(Status) }, true)
            }
            Self::DescribeStores(_) | Self::DescribeMember(_) => {
                (Shell, Changes, Run(FileWritten), true)
            }
            Self::ByHand { command, .. } | Self::CheckNetwork { command, .. } => {
                (shell_or_manual(command), Changes, Show, true)
            }
            Self::RetainVolumes
            | Self::MayFail(_)
            | Self::RecoverAgain(_)
            | Self::CheckPdData
            | Self::CopyData(_)
            | Self::CopyLostData(_)
            | Self::FreeDisk(_)
            | Self::EnlargeDisk(_)
            | Self::SeeMemberCures(_)
            | Self::SeeStoreCures(_)
            | Self::PauseWrites => (Manual, Changes, Show, true),

            Self::DeleteStore(_, gate) => {
                (PdCtl, Irreversible(PermanentLoss::Stores, gate), Run(DELETED), true)
            }
            Self::DestroyStore { gate, .. } => {
                (Curl, Irreversible(PermanentLoss::Stores, gate), Run(Status), true)
            }
            Self::FreeAddress { gate, .. } => {
                (Curl, Irreversible(PermanentLoss::Stores, gate), Offer, true)
            }
            Self::RemoveFailedStores(_, gate, _) | Self::AutoDetect(gate, _) => {
                (PdCtl, Irreversible(PermanentLoss::Writes, gate), Run(ACCEPTED), true)
            }
            Self::RepairOffline { gate, .. } => {
                (TikvCtl, Irreversible(PermanentLoss::Writes, gate), Show, true)
            }
            Self::RemoveTombstones(gate) => {
                (PdCtl, Irreversible(PermanentLoss::Tombstones, gate), Run(ERASED), false)
            }
            Self::DeleteMember(_, gate) => {
                (PdCtl, Irreversible(PermanentLoss::Membership, gate), Run(ACCEPTED), false)
            }
            Self::RecoverPd { gate, .. } => (
                PdRecover,
                Irreversible(PermanentLoss::PdData, gate),
                Run(Prints("recover success")),
                true,
            ),
            Self::RebuildPd => (Manual, Ungated(PermanentLoss::PdData), Show, true),
        };
        StepTraits { program, effect, script_mode, is_reproducible }
    }

    /// The cost of the step, if it cannot be undone.
    pub fn loss(&self) -> Option<PermanentLoss> {
        match self.traits().effect {
            StepEffect::Looks | StepEffect::Changes => None,
            StepEffect::Irreversible(loss, _) | StepEffect::Ungated(loss) => Some(loss),
        }
    }

    pub fn gate(&self) -> Option<&Gate> {
        match self.traits().effect {
            StepEffect::Looks | StepEffect::Changes | StepEffect::Ungated(_) => None,
            StepEffect::Irreversible(_, gate) => Some(gate),
        }
    }

    /// The checks to run directly before the step; none unless it has a gate.
    pub fn gate_steps(&self) -> Vec<PlannedCommand> {
        self.gate().map(Gate::steps).unwrap_or_default()
    }

    /// Whether the step only waits, checks or shows something.
    pub(crate) fn only_looks(&self) -> bool {
        self.traits().effect == StepEffect::Looks
    }

    pub fn is_irreversible(&self) -> bool {
        self.loss().is_some()
    }

    /// Whether the step takes stores out of the cluster for good.
    pub fn gives_up_stores(&self) -> bool {
        self.loss() == Some(PermanentLoss::Stores) || self.is_recovery()
    }

    /// Whether the step removes failed stores from Regions that have lost their majority.
    pub fn is_recovery(&self) -> bool {
        self.loss() == Some(PermanentLoss::Writes)
    }
}

/// The rows for the tasks of TiUP and TiDB Operator.
fn deploy_traits(step: &DeployStep) -> StepTraits<'_> {
    use ScriptMode::{AskAndRun, Run, Show};
    use StepEffect::{Changes, Irreversible, Looks};
    use SuccessSign::{Answer, Reviewed, Status, StatusOrAsk};

    let (effect, tiup_mode, is_reproducible) = match &step.task {
        DeployTask::Display => (Looks, Run(Status), false),
        DeployTask::CheckTopology | DeployTask::FindLost => (Looks, Run(Reviewed), false),
        DeployTask::Start(_) if step.may_fail_partly => {
            (Changes, Run(StatusOrAsk("script-started-partly")), true)
        }
        DeployTask::Upgrade(_) if step.may_fail_partly => {
            (Changes, Run(StatusOrAsk("script-upgraded-partly")), false)
        }
        DeployTask::Enable(_)
        | DeployTask::Start(_)
        | DeployTask::ScaleOut(..)
        | DeployTask::ScaleOutPd => (Changes, Run(Status), true),
        DeployTask::StartPd(_)
        | DeployTask::Restart(_)
        | DeployTask::Reload(Engine::TiKv, _)
        | DeployTask::Upgrade(_) => (Changes, Run(Status), false),
        DeployTask::Stop(_) | DeployTask::StopTiflash(_) => (Changes, AskAndRun(Status), true),
        DeployTask::RestartAll | DeployTask::Reload(Engine::TiFlash, _) => {
            (Changes, AskAndRun(Status), false)
        }
        DeployTask::Disable(_) | DeployTask::StopOnHost(_) | DeployTask::StopLost(_) => {
            (Changes, Run(StatusOrAsk("script-unreachable")), true)
        }
        DeployTask::Remove { gate, .. } => (
            Irreversible(PermanentLoss::NodeData, gate),
            Run(StatusOrAsk("script-removed-already")),
            true,
        ),
    };

    let is_on_host = matches!(step.task, DeployTask::StopOnHost(_));
    let program = if is_on_host { StepProgram::Ssh } else { StepProgram::Tiup };

    // No command changes anything through TiDB Operator. A script can only wait for the result.
    let (program, script_mode) = match (&step.operator, tiup_mode) {
        (Some(operator), _) => match &operator.result {
            Some(wait) => (wait_program(wait), AskAndRun(Answer)),
            None => (shell_or_manual(step.command.as_str()), Show),
        },
        (None, Run(success)) if step.caution.is_some() => (program, AskAndRun(success)),
        (None, mode) => (program, mode),
    };
    StepTraits { program, effect, script_mode, is_reproducible }
}

fn wait_program(wait: &StepWait) -> StepProgram {
    match wait {
        StepWait::Up(_)
        | StepWait::Majority(..)
        | StepWait::UpCount(_)
        | StepWait::Restarted(..)
        | StepWait::Upgraded(..)
        | StepWait::Members(_)
        | StepWait::Tombstone(_)
        | StepWait::Repaired(_)
        | StepWait::Removed(..)
        | StepWait::AllRegions
        | StepWait::Regions(_)
        | StepWait::Settled(_)
        | StepWait::CaughtUp(_)
        | StepWait::NoLearners { .. } => StepProgram::PdCtlWithJq,
        StepWait::NoRecovery => StepProgram::PdCtl,
        StepWait::TiflashReady(_) => StepProgram::Sql,
    }
}

fn check_program(check: &StepCheck) -> StepProgram {
    match check {
        StepCheck::AddressesUnused { .. }
        | StepCheck::Silent(_)
        | StepCheck::MembersDown(_)
        | StepCheck::MemberUnstarted(_)
        | StepCheck::NoMembers(_)
        | StepCheck::NoOtherTombstones(_)
        | StepCheck::Scheduling
        | StepCheck::Regions(_)
        | StepCheck::Erased(_) => StepProgram::PdCtlWithJq,
        StepCheck::PdIsEmpty(_) => StepProgram::PdCtl,
    }
}

fn shell_or_manual(command: &str) -> StepProgram {
    if command.is_empty() { StepProgram::Manual } else { StepProgram::Shell }
}
