//! The settings of PD that a cure sets back to their defaults.

use sim::{Halt, PdCommand, ScheduleConfig, Setting};

/// A setting that can keep PD from scheduling.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SchedulingSetting {
    Halt,
    LeaderLimit,
    RegionLimit,
    ReplicaLimit,
}

impl SchedulingSetting {
    /// Its name in `pd-ctl config`.
    pub fn name(self) -> &'static str {
        match self {
            SchedulingSetting::Halt => "halt-scheduling",
            SchedulingSetting::LeaderLimit => "leader-schedule-limit",
            SchedulingSetting::RegionLimit => "region-schedule-limit",
            SchedulingSetting::ReplicaLimit => "replica-schedule-limit",
        }
    }

    /// The command that restores its default.
    pub(super) fn command(self) -> PdCommand {
        let default = ScheduleConfig::default();
        PdCommand::Set(match self {
            SchedulingSetting::Halt => return PdCommand::SetHaltScheduling(Halt::Active),
            SchedulingSetting::LeaderLimit => {
                Setting::LeaderScheduleLimit(default.leader_schedule_limit)
            }
            SchedulingSetting::RegionLimit => {
                Setting::RegionScheduleLimit(default.region_schedule_limit)
            }
            SchedulingSetting::ReplicaLimit => {
                Setting::ReplicaScheduleLimit(default.replica_schedule_limit)
            }
        })
    }
}
