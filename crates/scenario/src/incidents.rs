//! The list of incidents. Each has a file `incidents/ID.scn`, and an entry here with its group, its
//! expected verdict and other facts that are not in the file.

use sim::health::{Code, Health};

use self::SafetyExcuse::{CostIsTold, FilesCannotTell};

/// An incident of the library. [`Incident::new`] gives a complete entry; the rest is optional.
#[derive(Clone, Copy, Debug)]
pub struct Incident {
    pub id: &'static str,
    pub group: IncidentGroup,
    /// The verdict of `diagnose` on the faulty release's files, after the story's last step.
    pub verdict: Health,
    /// Whether the fix changes only PD. The releases are then named after PD, not TiKV.
    pub is_bug_of_pd: bool,
    /// The step that the title describes, counted from 0, if that is not the last one.
    pub thumbnail_step: Option<usize>,
    /// The bug that the diagnosis names in the faulty release's files. It need not know one.
    pub named_bug: Option<NamedBug>,
    /// Commands of a cure that `diagnose --before` does not call safe, each as a prefix with its
    /// excuse.
    pub excused_commands: &'static [(&'static str, SafetyExcuse)],
}

impl Incident {
    pub const fn new(id: &'static str, group: IncidentGroup, verdict: Health) -> Incident {
        Incident {
            id,
            group,
            verdict,
            is_bug_of_pd: false,
            thumbnail_step: None,
            named_bug: None,
            excused_commands: &[],
        }
    }

    pub fn find(id: &str) -> Option<&'static Incident> {
        INCIDENTS.iter().find(|incident| incident.id == id)
    }
}

/// The heading under which the site lists an incident.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IncidentGroup {
    Tiflash,
    Recovery,
    Lookups,
    Records,
}

/// A known bug, as a finding of the diagnosis points to it.
#[derive(Clone, Copy, Debug)]
pub struct NamedBug {
    pub finding: Code,
    /// The incident that the finding links to. Incidents with the same bug share one.
    pub incident: &'static str,
    /// Whether following the report's advice cures the cluster.
    pub is_curable: bool,
}

/// The reason for teaching a command although `diagnose --before` does not call it safe.
#[derive(Clone, Copy, Debug)]
pub enum SafetyExcuse {
    /// The answer is Unknown, for this reason.
    FilesCannotTell(&'static str),
    /// The answer is Unsafe, and these words of the step tell the reader that cost.
    CostIsTold(&'static str),
}

pub const GIVES_UP_DATA: SafetyExcuse =
    FilesCannotTell("no file shows that a store is lost for good");
pub const REMOVES_DEAD_NODE: SafetyExcuse =
    FilesCannotTell("PD is done with the store, and no file shows that TiUP can wipe its machine");
const LEADERLESS_REGIONS: SafetyExcuse =
    FilesCannotTell("Regions without a leader have not reported to PD, which the cure repairs");
const TWO_REPLICAS: SafetyExcuse =
    CostIsTold("the Regions on a store are unavailable while it restarts");

/// Add a new incident at the end, so that the random tests of the others keep their seeds.
pub const INCIDENTS: &[Incident] = &[
    Incident {
        named_bug: Some(NamedBug {
            finding: Code::DeadLearner,
            incident: "tikv-18440",
            is_curable: true,
        }),
        ..Incident::new("tikv-18440", IncidentGroup::Tiflash, Health::Degraded)
    },
    // Only development builds had this bug, and PD's files do not show the learners that it
    // leaves on TiFlash. So the diagnosis does not name it.
    Incident {
        is_bug_of_pd: true,
        ..Incident::new("pd-5044", IncidentGroup::Recovery, Health::Degraded)
    },
    Incident {
        named_bug: Some(NamedBug {
            finding: Code::DeadLearner,
            incident: "tikv-18440",
            is_curable: true,
        }),
        ..Incident::new("pd-9624", IncidentGroup::Tiflash, Health::Degraded)
    },
    Incident {
        thumbnail_step: Some(2),
        named_bug: Some(NamedBug {
            finding: Code::RecoveryFailed,
            incident: "tikv-18197",
            is_curable: true,
        }),
        excused_commands: &[(
            "tiup cluster stop",
            CostIsTold("No table can be read or written meanwhile"),
        )],
        ..Incident::new("tikv-18197", IncidentGroup::Recovery, Health::Unavailable)
    },
    Incident {
        named_bug: Some(NamedBug {
            finding: Code::DeadLearner,
            incident: "tikv-18440",
            is_curable: true,
        }),
        ..Incident::new("tikv-18458", IncidentGroup::Tiflash, Health::Degraded)
    },
    Incident {
        named_bug: Some(NamedBug {
            finding: Code::AddressLookup,
            incident: "tikv-9590",
            is_curable: true,
        }),
        excused_commands: &[("tiup cluster scale-in", REMOVES_DEAD_NODE)],
        ..Incident::new("tikv-9590", IncidentGroup::Lookups, Health::Degraded)
    },
    Incident {
        named_bug: Some(NamedBug {
            finding: Code::AddressLookup,
            incident: "tikv-17875",
            is_curable: true,
        }),
        excused_commands: &[("tiup cluster scale-in", REMOVES_DEAD_NODE)],
        ..Incident::new("tikv-17875", IncidentGroup::Lookups, Health::Degraded)
    },
    // Not curable: with two replicas, a restart would interrupt service to end harmless lookups.
    Incident {
        thumbnail_step: Some(1),
        named_bug: Some(NamedBug {
            finding: Code::AddressLookup,
            incident: "tikv-17875",
            is_curable: false,
        }),
        excused_commands: &[
            ("tiup cluster stop", TWO_REPLICAS),
            ("tiup cluster upgrade", TWO_REPLICAS),
            ("tiup cluster scale-in", REMOVES_DEAD_NODE),
        ],
        ..Incident::new("cache-masks-the-change", IncidentGroup::Lookups, Health::Degraded)
    },
    Incident {
        named_bug: Some(NamedBug {
            finding: Code::RecoveryFailed,
            incident: "tikv-12644",
            is_curable: true,
        }),
        ..Incident::new("tikv-12644", IncidentGroup::Recovery, Health::Degraded)
    },
    Incident {
        named_bug: Some(NamedBug {
            finding: Code::StoreBlacklisted,
            incident: "tikv-19980",
            is_curable: true,
        }),
        excused_commands: &[
            ("tiup cluster stop", CostIsTold("Stopping all stores at once stops every table")),
            ("tiup cluster upgrade", CostIsTold("no transaction can begin while it restarts")),
            ("tiup cluster scale-in", LEADERLESS_REGIONS),
            ("tiup cluster start", LEADERLESS_REGIONS),
        ],
        ..Incident::new("tikv-19980", IncidentGroup::Lookups, Health::Degraded)
    },
    Incident {
        is_bug_of_pd: true,
        named_bug: Some(NamedBug {
            finding: Code::StoreOffline,
            incident: "pd-10350",
            is_curable: true,
        }),
        ..Incident::new("pd-10350", IncidentGroup::Records, Health::Degraded)
    },
    Incident {
        is_bug_of_pd: true,
        thumbnail_step: Some(2),
        named_bug: Some(NamedBug {
            finding: Code::RegionUnreported,
            incident: "live-store-tombstone",
            is_curable: true,
        }),
        excused_commands: &[
            (
                "pd-ctl store remove-tombstone",
                CostIsTold(
                    "Go on only when TiKV 1 and 2 are confirmed disabled or off the network",
                ),
            ),
            ("tiup cluster scale-in", REMOVES_DEAD_NODE),
            ("tiup cluster stop", LEADERLESS_REGIONS),
            ("tiup cluster start", LEADERLESS_REGIONS),
        ],
        ..Incident::new("live-store-tombstone", IncidentGroup::Records, Health::Degraded)
    },
    Incident {
        is_bug_of_pd: true,
        named_bug: Some(NamedBug {
            finding: Code::RegionRefused,
            incident: "recovered-region-refused",
            is_curable: true,
        }),
        ..Incident::new("recovered-region-refused", IncidentGroup::Records, Health::Unavailable)
    },
    Incident {
        named_bug: Some(NamedBug {
            finding: Code::SnapshotCanceled,
            incident: "tikv-18872",
            is_curable: true,
        }),
        ..Incident::new("tikv-18872", IncidentGroup::Records, Health::Degraded)
    },
    // No advice can cure it, because files do not show a slow disk.
    Incident {
        is_bug_of_pd: true,
        named_bug: Some(NamedBug {
            finding: Code::TiflashMissing,
            incident: "pd-10924",
            is_curable: false,
        }),
        ..Incident::new("pd-10924", IncidentGroup::Tiflash, Health::Degraded)
    },
    Incident {
        is_bug_of_pd: true,
        named_bug: Some(NamedBug {
            finding: Code::RecoveryHangs,
            incident: "pd-6107",
            is_curable: true,
        }),
        excused_commands: &[
            ("pd-ctl member leader resign", CostIsTold("does not know the old recovery")),
            ("pd-ctl unsafe remove-failed-stores", GIVES_UP_DATA),
        ],
        ..Incident::new("pd-6107", IncidentGroup::Recovery, Health::Unavailable)
    },
];
