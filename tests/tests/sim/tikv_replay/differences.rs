//! The moments at which the simulation differs from a recording. `tests/recorded/README.md` has the
//! evidence for each cause.

use DifferenceCause::{
    Balancing, Chance, IdleRegions, KeyspaceRegions, MemberStorage, MissedRace, OperatorRace,
    OtherPlacement, PauseBetweenCommands, RenamedRegion, SampledLate, Unexplained,
};

#[derive(Clone, Copy, PartialEq)]
pub(super) enum DifferenceCause {
    /// With another seed, the simulation does the same as the real cluster. The test checks that.
    Chance,
    /// The real sample was taken a fraction of a second later, in the middle of an operator.
    SampledLate,
    /// Other Regions have reported since the recovery: the real load left index Regions idle, and
    /// the timers of the real peers had all started together.
    IdleRegions,
    /// The real PD balanced by the free space of one small, shared disk.
    Balancing,
    /// An operator overtook the recovery in some Regions. In the simulation, those are others.
    OperatorRace,
    /// The real PD counted a Region on the Offline store in time, so the bug did not appear.
    MissedRace,
    /// The real PD acted between two commands, which the simulation gets at the same instant.
    PauseBetweenCommands,
    /// A real Region was on other stores before the failure.
    OtherPlacement,
    /// Each real member of PD has its own storage of Regions. The simulated members share one.
    MemberStorage,
    /// The recording gives a new Region the ID of the lost one that had the same keys.
    RenamedRegion,
    /// The real PD had split four Regions off for its keyspaces, which the simulation lacks.
    KeyspaceRegions,
    Unexplained,
}

/// All that the bug of live-store-tombstone affects.
const STORES_AND_ALL_ROWS: &str =
    "store 1,2,6; region 100,110,120,130,140,150,160,170,180,190,200,210";

/// The Regions of PD's keyspaces, which have no ID in a scenario.
const KEYSPACES: &str = "region 1000000,1000001,1000002,1000003";

/// The known differences: the recording, the step, what differs, and the main cause.
pub(super) const KNOWN_DIFFERENCES: &[(&str, usize, &str, DifferenceCause)] = &[
    ("forgotten-store-852", 3, "region 20", SampledLate),
    ("idle-recovery-852", 3, "region 60", Chance),
    ("idle-recovery-852", 4, "region 10,50", IdleRegions),
    ("just-died-852", 4, "store 1; region 10,20,30,40,50,60", Chance),
    ("live-store-tombstone-852", 2, "region 20,500", Balancing),
    ("live-store-tombstone-852", 3, "store 6; region 150,160,190,210,500", OperatorRace),
    ("live-store-tombstone-852", 4, "region 10,150,160,190,210", OperatorRace),
    ("recovered-region-refused-852", 2, "region 10,15", IdleRegions),
    ("recovered-region-refused-852", 3, "region 10,15", IdleRegions),
    ("split-brain-852", 2, "region 20", IdleRegions),
    ("split-brain-852", 3, "region 10,20", Balancing),
    ("split-brain-reload-852", 2, "region 20", IdleRegions),
    ("split-brain-reload-852", 3, "region 10,20,40,50", Balancing),
    // The recordings in `stories`.
    ("game-day-v8.5.2", 2, "region 100,110,140", Unexplained),
    ("live-store-tombstone-852-early", 3, "region 20,100", Unexplained),
    ("live-store-tombstone-852-early", 4, "region 100", Unexplained),
    ("live-store-tombstone-852-early", 5, "region 100", Unexplained),
    (
        "live-store-tombstone-852-late-listed",
        3,
        "store 6; region 10,100,110,120,130,140,180,200,500",
        MissedRace,
    ),
    (
        "live-store-tombstone-852-late-listed",
        4,
        "region 100,110,120,130,140,150,160,170,180,190,200,210",
        MissedRace,
    ),
    ("live-store-tombstone-852-late-listed", 5, STORES_AND_ALL_ROWS, MissedRace),
    ("live-store-tombstone-852-late-listed", 6, STORES_AND_ALL_ROWS, MissedRace),
    ("live-store-tombstone-852-late-listed", 7, STORES_AND_ALL_ROWS, MissedRace),
    ("live-store-tombstone-852-late-listed", 8, STORES_AND_ALL_ROWS, MissedRace),
    ("live-store-tombstone-v8.5.7-early", 3, "region 100,150,170", Unexplained),
    ("live-store-tombstone-v8.5.7-early", 4, "region 10,100,150,170,500", Unexplained),
    ("offline-new-leader-pd2630", 2, "region 40", OtherPlacement),
    ("offline-new-leader-pd2630", 3, "region 40", OtherPlacement),
    ("pd-10350-v8.5.8-cure2", 1, "region 220,240", OtherPlacement),
    ("pd-10350-v8.5.8-cure2", 2, "region 220,240", OtherPlacement),
    ("pd-10350-v8.5.8-cure2", 3, "region 220,230,240,250", OtherPlacement),
    ("pd-10350-v8.5.8-cure2", 4, "region 220,230,240,250", OtherPlacement),
    ("pd-10924-858-cure1", 2, "region 10", Unexplained),
    ("pd-10924-858-cure1", 3, "region 10", Unexplained),
    ("pd-10924-858-cure1", 4, "region 10", Unexplained),
    ("pd-10924-858-cure1-as-written", 2, "region 10,30,40,50", PauseBetweenCommands),
    ("pd-10924-858-cure1-as-written", 3, "region 10,30,40,50", PauseBetweenCommands),
    ("pd-10924-858-cure1-as-written", 4, "region 10", Unexplained),
    ("pd-5044-852", 3, "region 1000001", Unexplained),
    ("pd-6107-pd650-cure1", 4, "region 20", Unexplained),
    ("pd-6107-pd652", 3, "region 10", Unexplained),
    ("recovered-region-refused-852-cure1", 2, "region 40", Unexplained),
    ("recovered-region-refused-852-cure1", 3, "region 20,40", MemberStorage),
    ("recovered-region-refused-852-cure1", 4, "region 20", MemberStorage),
    ("recovered-region-refused-852-cure1", 5, "region 20,1001", MemberStorage),
    ("recovered-region-refused-852-cure1", 6, "region 20,1001", MemberStorage),
    ("recovered-region-refused-852-cure1", 7, "region 20", MemberStorage),
    ("recovered-region-refused-852-each-member", 2, "region 40", Unexplained),
    ("recovered-region-refused-852-each-member", 3, "region 20,40", MemberStorage),
    ("recovered-region-refused-852-each-member", 4, "region 20", Unexplained),
    ("recovered-region-refused-852-each-member", 5, "region 20", Unexplained),
    ("recovered-region-refused-852-each-member", 7, "region 20,1001", MemberStorage),
    ("recovered-region-refused-852-each-member", 8, "region 20,1001", MemberStorage),
    ("recovered-region-refused-852-each-member", 9, "region 20,1001", MemberStorage),
    ("recovered-region-refused-852-each-member", 10, "region 20,1001", MemberStorage),
    ("recovered-region-refused-852-split", 2, "region 40", Unexplained),
    ("recovered-region-refused-852-split", 3, "region 20,40", MemberStorage),
    ("recovered-region-refused-852-split", 5, "region 1001,1000000", RenamedRegion),
    ("recovered-region-refused-852-split", 6, "region 1001,1000000", RenamedRegion),
    ("recovered-region-refused-852-split", 7, "region 1001,1000000", RenamedRegion),
    ("recovered-region-refused-852-split", 8, "region 1001,1000000", RenamedRegion),
    ("recovered-region-refused-852-split", 9, "region 1001,1000000", RenamedRegion),
    ("tikv-12644-852", 1, "region 10,30", Unexplained),
    ("tikv-12644-852", 2, "region 10", Unexplained),
    ("tikv-12644-852", 3, "region 20,40", Unexplained),
    ("tikv-12644-unfixed-cure2", 1, "region 10,30", Unexplained),
    ("tikv-12644-unfixed-cure2", 2, "region 10", Unexplained),
    ("tikv-12644-unfixed-cure2", 3, "region 10,20,30,40", Unexplained),
    ("tikv-12644-unfixed-cure2", 4, "region 40", Unexplained),
    ("tikv-17875-v8.5.7", 1, KEYSPACES, KeyspaceRegions),
    ("tikv-17875-v8.5.7", 2, KEYSPACES, KeyspaceRegions),
    ("tikv-17875-v8.5.7", 3, KEYSPACES, KeyspaceRegions),
    ("tikv-17875-v8.5.8", 1, KEYSPACES, KeyspaceRegions),
    ("tikv-17875-v8.5.8", 2, KEYSPACES, KeyspaceRegions),
    ("tikv-17875-v8.5.8", 3, KEYSPACES, KeyspaceRegions),
    ("tikv-18197-v8.5.0-cure1", 4, "region 100,110,120,130,160", Unexplained),
    ("tikv-18197-v8.5.0-cure1", 5, "region 100,110,120,130,160", Unexplained),
    ("tikv-18197-v8.5.0-cure2", 4, "region 100,110,120,130,160", Unexplained),
    ("tikv-19980-v8.5.7-dial-10s", 2, "region 110,120,130,140,150,160,170", OtherPlacement),
    ("tikv-19980-v8.5.8", 1, KEYSPACES, KeyspaceRegions),
    (
        "tikv-19980-v8.5.8",
        2,
        "region 100,110,120,150,160,170,1000000,1000001,1000002,1000003",
        KeyspaceRegions,
    ),
    ("tikv-19980-v8.5.8", 3, KEYSPACES, KeyspaceRegions),
    ("tikv-19980-v8.5.8", 4, KEYSPACES, KeyspaceRegions),
    ("uncounted-852", 1, "region 110,120,130,190,200,210,230,250", Unexplained),
];
