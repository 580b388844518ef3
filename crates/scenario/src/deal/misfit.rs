//! Why a drill does not fit a cluster, and the sentence that tells the user.

use commands::Bound;
use sim::Release;
use text::{Lang, text};

use super::roles::Counted;

/// Why a drill cannot be placed on a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Misfit {
    /// The cluster has more stores or Regions than these.
    TooLarge {
        stores: u64,
        regions: u64,
    },
    /// The cluster begins with a store that does not work, or with too few replicas.
    NotHealthy,
    Count {
        counted: Counted,
        wanted: Bound,
        found: u64,
    },
    /// The drill needs a release before this one.
    ReleaseBefore(Release),
    /// The drill needs one of these releases.
    ReleaseAmong(Vec<Release>),
    /// The cluster has placement rules of its own, so its Regions may differ in their replicas.
    PlacementRules,
    NoTable,
    /// No table has this number of TiFlash replicas.
    NoTableWithTiflash(Bound),
    NoStores,
    /// The stores that would fit share their machines with other nodes.
    SharedMachines,
    /// PD would have no store for the victims' replicas.
    NoReplacement,
    /// A name of the cluster cannot stand in one of the drill's commands.
    Unwritable,
}

impl Misfit {
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Misfit::TooLarge { stores, regions } => text!(lang, "deal-too-large", stores, regions),
            Misfit::NotHealthy => text!(lang, "deal-not-healthy"),
            Misfit::Count { counted, wanted, found } => {
                let wanted = bound_text(*wanted, lang);
                match counted {
                    Counted::Voters => text!(lang, "deal-needs-voters", wanted, found),
                    Counted::TikvStores => text!(lang, "deal-needs-tikv", wanted, found),
                    Counted::TiflashStores => text!(lang, "deal-needs-tiflash", wanted, found),
                    Counted::PdMembers => text!(lang, "deal-needs-pd", wanted, found),
                }
            }
            Misfit::ReleaseBefore(release) => {
                text!(lang, "deal-needs-release", release = release.name())
            }
            Misfit::ReleaseAmong(releases) => {
                let names: Vec<String> =
                    releases.iter().flat_map(|release| release.patches()).collect();
                text!(lang, "deal-needs-releases", releases = lang.list(&names))
            }
            Misfit::PlacementRules => text!(lang, "deal-placement-rules"),
            Misfit::NoTableWithTiflash(Bound::Exactly(0)) => text!(lang, "deal-no-plain-table"),
            Misfit::NoTable => text!(lang, "deal-no-table"),
            Misfit::NoTableWithTiflash(wanted) => {
                text!(lang, "deal-no-tiflash-table", wanted = bound_text(*wanted, lang))
            }
            Misfit::NoStores => text!(lang, "deal-no-stores"),
            Misfit::SharedMachines => text!(lang, "deal-shared-machines"),
            Misfit::NoReplacement => text!(lang, "deal-no-replacement"),
            Misfit::Unwritable => text!(lang, "deal-unwritable"),
        }
    }
}

fn bound_text(bound: Bound, lang: Lang) -> String {
    match bound {
        Bound::AtLeast(number) => text!(lang, "deal-at-least", number),
        Bound::AtMost(number) => text!(lang, "deal-at-most", number),
        Bound::Exactly(number) => text!(lang, "deal-exactly", number),
    }
}
