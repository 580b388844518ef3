//! Translates the steps of a cure into lines for the console of a simulated cluster. Each wait
//! becomes a `wait until`.

use cluster_files::Snapshot;
use commands::words::List;
use sim::TableId;

use super::commands::{PlannedCommand, write_topology};
use super::deploy::DeployTask;
use super::waits::StepWait;

/// Translates steps for one simulated cluster.
pub struct StepTranslator<'a> {
    /// The cluster that the cure was made for.
    pub snapshot: &'a Snapshot,
    /// The name of a table in the simulation, if it is there. Each partition is a table there.
    pub simulated_table_name: &'a dyn Fn(TableId) -> Option<String>,
    /// The beginning of the names of the hosts that a scale-out adds.
    pub host_prefix: &'a str,
}

impl StepTranslator<'_> {
    /// The console lines for a step: empty if it changes nothing in a simulation, and `None` if it
    /// cannot be simulated.
    pub fn console_lines(&self, step: &PlannedCommand) -> Option<Vec<String>> {
        use PlannedCommand as Step;
        let set_replicas = |name: &str, count: u64| {
            let tables = self.tables_named(name).into_iter();
            tables
                .map(|table| format!("ALTER TABLE {table} SET TIFLASH REPLICA {count};"))
                .collect()
        };
        Some(match step {
            Step::Deploy(deployed) => match &deployed.task {
                DeployTask::Start(stores) => vec![format!("start store {}", List(stores))],
                DeployTask::Restart(stores) => vec![format!("restart store {}", List(stores))],
                // The simulation has no dead machines, and does not share the members of a real PD.
                DeployTask::Display
                | DeployTask::CheckTopology
                | DeployTask::Remove { .. }
                | DeployTask::ScaleOutPd => Vec::new(),
                DeployTask::Reload(..) | DeployTask::Upgrade(_) | DeployTask::ScaleOut(..) => {
                    // The simulation has only TiUP.
                    if step.is_for_tidb_operator() {
                        return None;
                    }
                    vec![step.command(), wait_until("tiup finished")]
                }
                DeployTask::StartPd(_) => vec!["start pd".to_owned(), wait_until("pd has leader")],
                DeployTask::Stop(_) | DeployTask::RestartAll => return None,
            },
            Step::SetTiflashReplica { table, count, .. } => set_replicas(table, *count),
            Step::RemoveTiflashReplicas(table) => set_replicas(table, 0),
            Step::FreeDisk(stores) => {
                stores.iter().map(|id| format!("fill disk of {id} to 0%")).collect()
            }
            Step::DescribeStores(stores) => vec![write_topology(stores, self.host_prefix)],
            Step::AwaitRecovery(_) => vec![wait_until("recovery finished"), step.command()],
            Step::Await(wait) => {
                self.conditions(wait)?.iter().map(|condition| wait_until(condition)).collect()
            }
            // The simulation has no indexes to compare, no mounts and no shell.
            Step::CheckTable(_)
            | Step::CheckNetwork(_)
            | Step::CheckMount
            | Step::MayFail(_)
            | Step::RecoverAgain(_)
            | Step::DescribeMember(_)
            | Step::FindRegion(_)
            | Step::SaveOutput(_) => Vec::new(),
            Step::CancelDelete { .. }
            | Step::DeleteStore(_)
            | Step::ShowOperators
            | Step::RemoveFailedStores(_)
            | Step::RemoveTombstones
            | Step::AutoDetect
            | Step::RemovePeer(..)
            | Step::AddLearner(..)
            | Step::ForgetRegion { .. }
            | Step::ResignLeader
            | Step::SetConfig(..)
            | Step::EvictLeader(_)
            | Step::RemoveEvictLeader(_) => vec![step.command()],
            Step::RepairOffline { .. }
            | Step::DeleteTiflashRule(_)
            | Step::PauseWrites
            | Step::ByHand { .. }
            | Step::DeleteMember(_)
            | Step::CheckPdData
            | Step::RecoverPd(_)
            | Step::RebuildPd => return None,
        })
    }

    /// Translates a wait into the conditions of the console's `wait until`: none if there is
    /// nothing left to wait for, and `None` if it cannot be simulated.
    fn conditions(&self, wait: &StepWait) -> Option<Vec<String>> {
        Some(match wait {
            StepWait::Up(stores) => vec![format!("running {}", List(stores))],
            // These follow a scale-out, whose own console lines wait for any new nodes.
            StepWait::UpCount(_) | StepWait::Members(_) => Vec::new(),
            StepWait::Tombstone(store) => vec![format!("store {store} is Tombstone")],
            // An operator removes the peer, so the peer is gone once no operator runs.
            StepWait::Removed(..) => vec!["operators at most 0".to_owned()],
            StepWait::AllRegions => vec!["all regions led".to_owned()],
            StepWait::NoLearners { tables, .. } => {
                let tables = tables.iter().filter_map(|id| (self.simulated_table_name)(*id));
                tables.map(|table| format!("no learners {table}")).collect()
            }
            StepWait::TiflashReady(table) => {
                let tables = self.tables_named(&self.snapshot.sql_name(*table)?).into_iter();
                tables.map(|table| format!("available {table}")).collect()
            }
            StepWait::NoRecovery | StepWait::Restarted(..) | StepWait::Upgraded(..) => return None,
        })
    }

    /// The simulation's tables for the table that SQL calls `name`: one for each partition.
    fn tables_named(&self, name: &str) -> Vec<String> {
        // `sql_name` quotes a table's name, which for all tables of a large cluster would take
        // seconds. So first keep only the tables whose unquoted name occurs in `name`. A name with
        // a backtick is always kept, because quoting changes it.
        let may_match = |id: &TableId| {
            let unquoted = self.snapshot.database_and_name(*id);
            unquoted.is_some_and(|(_, unquoted)| unquoted.contains('`') || name.contains(unquoted))
        };
        let ids = self.snapshot.table_names.keys().copied().filter(may_match);
        let named = ids.filter(|id| self.snapshot.sql_name(*id).as_deref() == Some(name));
        named.filter_map(self.simulated_table_name).collect()
    }
}

fn wait_until(condition: &str) -> String {
    format!("wait until {condition}")
}
