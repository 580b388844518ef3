//! The tabs of the side panel.

use crate::state::entity::EntityRef;

/// An inspector: a tab of the side panel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tab {
    /// The latest events, and where the clusters diverge.
    #[default]
    Story,
    Region,
    Store,
    Pd,
    Recovery,
    Tables,
    /// The outcomes of client requests.
    Metrics,
    Invariants,
}

impl Tab {
    /// All tabs, in the order in which they are shown.
    pub const ALL: &'static [Tab] = &[
        Tab::Story,
        Tab::Region,
        Tab::Store,
        Tab::Pd,
        Tab::Recovery,
        Tab::Tables,
        Tab::Metrics,
        Tab::Invariants,
    ];

    /// The text key of the tab's title.
    pub fn title_key(self) -> &'static str {
        match self {
            Tab::Story => "tab-story",
            Tab::Region => "tab-region",
            Tab::Store => "tab-store",
            Tab::Pd => "tab-pd",
            Tab::Recovery => "tab-recovery",
            Tab::Tables => "tab-tables",
            Tab::Metrics => "tab-clients",
            Tab::Invariants => "tab-invariants",
        }
    }

    /// The tab that shows a part of the cluster.
    pub fn for_entity(entity: EntityRef) -> Tab {
        match entity {
            EntityRef::Region(_) | EntityRef::Peer(..) => Tab::Region,
            EntityRef::Store(_) => Tab::Store,
            EntityRef::Table(_) => Tab::Tables,
            EntityRef::Pd => Tab::Pd,
        }
    }

    /// The tab's name in the page's markup. It is not translated.
    pub fn tag(self) -> &'static str {
        match self {
            Tab::Story => "story",
            Tab::Region => "region",
            Tab::Store => "store",
            Tab::Pd => "pd",
            Tab::Recovery => "recovery",
            Tab::Tables => "tables",
            Tab::Metrics => "metrics",
            Tab::Invariants => "invariants",
        }
    }
}
