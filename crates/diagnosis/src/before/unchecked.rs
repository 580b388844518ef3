//! The limits of a safe answer: everything that matters to a command, but that the files do not
//! show. None of it changes the answer.

use ::commands::arguments::Unseen;
use text::Lang;

/// Something that a safe answer has not checked, in the order in which it is listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Unchecked {
    Argument(Unseen),
    /// The configuration that a reload installs.
    NewConfiguration,
    TidbServers,
    /// The Regions from before a recovery that PD's members still have.
    StoredRegions,
    /// How TiDB Operator reacts to a change that it has not made.
    TidbOperator,
    /// The filters of PD's `SelectStoreToAdd` that hold a store back only for a while.
    StoreLoad,
    /// Whether the followers of a leader that stops can reach each other to elect the next one. PD
    /// only hears from leaders, which report their own links.
    FollowerLinks,

    // The following are missing inputs.
    ClusterName,
    /// The nodes that a filtered or cut `tiup cluster display` leaves out.
    OtherNodes,
    /// Whether a display without TiDB's nodes was filtered by role.
    OtherRoles,
    /// Whether a display without its command line has all of PD's members.
    PdMembers,
    Settings,
    PlacementRules,
    PdVersion,
    Schedulers,
    PausedSchedulers,
    SlowStoreEviction,
    /// The time between the end of a log and PD's answers.
    OldLogs,
}

impl Unchecked {
    /// The name in JSON.
    pub fn code(self) -> &'static str {
        self.code_and_key().0
    }

    /// The entry in the "Not checked" line.
    pub fn text(self, lang: Lang) -> &'static str {
        lang.text(self.code_and_key().1)
    }

    fn code_and_key(self) -> (&'static str, &'static str) {
        match self {
            Self::Argument(Unseen::Package) => ("package", "unseen-package"),
            Self::Argument(Unseen::ReleaseNotes) => ("release-notes", "unseen-release-notes"),
            Self::Argument(Unseen::TableDefinition) => {
                ("table-definition", "unseen-table-definition")
            }
            Self::Argument(Unseen::ToolVersion) => ("tool-version", "unseen-tool-version"),
            Self::NewConfiguration => ("new-configuration", "unseen-new-configuration"),
            Self::TidbServers => ("tidb-servers", "unseen-tidb-servers"),
            Self::StoredRegions => ("stored-regions", "unseen-stored-regions"),
            Self::TidbOperator => ("tidb-operator", "unseen-tidb-operator"),
            Self::ClusterName => ("cluster-name", "unseen-cluster-name"),
            Self::OtherNodes => ("other-nodes", "unseen-other-nodes"),
            Self::OtherRoles => ("other-roles", "unseen-other-roles"),
            Self::PdMembers => ("pd-members", "unseen-pd-members"),
            Self::Settings => ("settings", "unseen-settings"),
            Self::StoreLoad => ("store-load", "unseen-store-load"),
            Self::FollowerLinks => ("follower-links", "unseen-follower-links"),
            Self::PlacementRules => ("placement-rules", "unseen-placement-rules"),
            Self::PdVersion => ("pd-version", "unseen-pd-version"),
            Self::Schedulers => ("schedulers", "unseen-schedulers"),
            Self::PausedSchedulers => ("paused-schedulers", "unseen-paused-schedulers"),
            Self::SlowStoreEviction => ("slow-store-eviction", "unseen-slow-store-eviction"),
            Self::OldLogs => ("old-logs", "unseen-old-logs"),
        }
    }
}
