//! What is missing or wrong in what was read, in words.

use std::fmt;

use sim::{RegionId, StoreId};
use text::{Lang, text};

pub use crate::read::Kind;

/// Something that is missing, or that could not be read or believed. The variants stand in the
/// order of their importance.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Problem {
    /// Nothing lists the stores.
    NoStores,
    /// Nothing lists the Regions.
    NoRegions,
    /// A list has fewer entries than it says.
    CountTooHigh {
        /// Of what it is a list.
        of: ListOf,
        /// Where it begins.
        place: Place,
        /// How many it says it has.
        count: u64,
        /// How many it has.
        read: u64,
    },
    /// Something was cut from a list, or `...` stands in its place.
    Cut {
        /// Of what it is a list.
        of: ListOf,
        /// Where the list begins, or the `...` stands.
        place: Place,
    },
    /// Entries were cut or damaged, and are not used.
    Unreadable {
        /// What they were.
        of: ListOf,
        /// The first of them.
        place: Place,
        /// How many.
        count: u64,
    },
    /// Some ranges of keys belong to no Region that was read.
    Gaps {
        /// How many ranges.
        count: usize,
    },
    /// Of some Regions the ranges are not known: nobody can tell whether more are missing, or whose
    /// tables they are.
    NoRanges {
        /// How many Regions.
        count: usize,
    },
    /// Some Regions list the stores of their members, but not which of these vote.
    NoRoles {
        /// How many Regions.
        count: usize,
    },
    /// Regions have members on stores that no list names: Tombstones, or stores that were erased.
    UnknownStores {
        /// The stores.
        stores: Vec<StoreId>,
    },
    /// The same where the Tombstones were listed, too: PD has no record of these stores.
    ErasedStores {
        /// The stores.
        stores: Vec<StoreId>,
    },
    /// Nobody gave the states of these stores, so they may be dead.
    UnknownStates {
        /// The stores.
        stores: Vec<StoreId>,
    },
    /// These stores were given without labels and have only learners. They are taken for TiFlash,
    /// which is the worse case: its replicas do not save a Region's data.
    UnknownEngines {
        /// The stores.
        stores: Vec<StoreId>,
    },
    /// PD calls these stores Up, and leaders report many peers there as down.
    ReportedDown {
        /// The stores.
        stores: Vec<StoreId>,
    },
    /// These stores said that they had another number of Regions than the list of Regions shows.
    OtherCounts {
        /// The stores.
        stores: Vec<StoreId>,
    },
    /// A store was described in different ways. The one with the latest heartbeat is used.
    StoresDiffer {
        /// The stores.
        stores: Vec<StoreId>,
    },
    /// Regions were described in different ways, in the same epoch. What was read last is used.
    RegionsDiffer {
        /// The Regions.
        regions: Vec<RegionId>,
    },
    /// Two files are of different moments: Regions have changed in between. The newer ones are
    /// used.
    TwoMoments {
        /// The older file, and the newer one.
        files: [String; 2],
        /// How many Regions have changed.
        regions: usize,
    },
    /// Regions that overlap newer ones were left out.
    Outdated {
        /// The Regions.
        regions: Vec<RegionId>,
    },
    /// Some Regions belong to keyspaces, in which the ids of tables repeat.
    Keyspaces {
        /// How many Regions.
        count: usize,
    },
    /// What `tikv-ctl` printed may be from any of these stores.
    WhichStore {
        /// The file.
        file: String,
        /// The stores.
        stores: Vec<StoreId>,
    },
    /// The output of `tikv-ctl` covers only some of a store's Regions.
    ShortDump {
        /// The store.
        store: StoreId,
        /// How many Regions it covers.
        read: usize,
        /// How many the store has.
        count: usize,
    },
    /// Nothing in some files could be used.
    NotUsed {
        /// What they are.
        kind: Kind,
        /// The files.
        files: Vec<String>,
    },
}

/// What is listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ListOf {
    /// Stores.
    Stores,
    /// Regions.
    Regions,
}

/// A line of a file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    /// The file's name, as it was given.
    pub file: String,
    /// The line, counted from 1.
    pub line: u64,
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.file, self.line)
    }
}

impl Problem {
    /// It in words.
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Problem::NoStores => lang.text("plan-no-stores").to_owned(),
            Problem::NoRegions => lang.text("plan-no-regions").to_owned(),
            Problem::CountTooHigh { of, place, count, read } => {
                text!(lang, "plan-count-too-high", place, list = of.name(lang), count, read)
            }
            Problem::Cut { of, place } => text!(lang, "plan-cut", place, list = of.name(lang)),
            Problem::Unreadable { of, place, count } => {
                text!(lang, "plan-unreadable", place, list = of.name(lang), count)
            }
            Problem::Gaps { count } => text!(lang, "plan-gaps", count),
            Problem::NoRanges { count } => text!(lang, "plan-no-ranges", count),
            Problem::NoRoles { count } => text!(lang, "plan-no-roles", count),
            Problem::UnknownStores { stores } => {
                text!(lang, "plan-unknown-stores", stores = list(lang, stores))
            }
            Problem::UnknownStates { stores } => {
                text!(lang, "plan-unknown-states", stores = list(lang, stores))
            }
            Problem::ErasedStores { stores } => {
                text!(lang, "plan-erased-stores", stores = list(lang, stores))
            }
            Problem::UnknownEngines { stores } => {
                text!(lang, "plan-unknown-engines", stores = list(lang, stores))
            }
            Problem::ShortDump { store, read, count } => {
                text!(lang, "plan-short-dump", store, read, count)
            }
            Problem::StoresDiffer { stores } => {
                text!(lang, "plan-stores-differ", stores = list(lang, stores))
            }
            Problem::RegionsDiffer { regions } => {
                text!(lang, "plan-regions-differ", regions = list(lang, regions))
            }
            Problem::TwoMoments { files: [older, newer], regions } => {
                text!(lang, "plan-two-moments", older, newer, regions)
            }
            Problem::ReportedDown { stores } => {
                text!(lang, "plan-reported-down", stores = list(lang, stores))
            }
            Problem::OtherCounts { stores } => {
                text!(lang, "plan-other-counts", stores = list(lang, stores))
            }
            Problem::Outdated { regions } => {
                let count = regions.len();
                text!(lang, "plan-outdated", count, regions = list(lang, regions))
            }
            Problem::Keyspaces { count } => text!(lang, "plan-keyspaces", count),
            Problem::WhichStore { file, stores } => {
                text!(lang, "plan-which-store", file, stores = list(lang, stores))
            }
            Problem::NotUsed { kind, files } => {
                let (count, files) = (files.len(), list(lang, files));
                text!(lang, "plan-not-used", count, files, kind = kind.name(lang))
            }
        }
    }

    /// The command whose output would help most.
    pub fn command(&self) -> Option<&'static str> {
        match self {
            Problem::NoStores
            | Problem::UnknownStates { .. }
            | Problem::ReportedDown { .. }
            | Problem::OtherCounts { .. }
            | Problem::UnknownEngines { .. }
            | Problem::StoresDiffer { .. } => Some("pd-ctl store"),
            Problem::CountTooHigh { of, .. }
            | Problem::Cut { of, .. }
            | Problem::Unreadable { of, .. } => Some(match of {
                ListOf::Stores => "pd-ctl store",
                ListOf::Regions => "pd-ctl region",
            }),
            Problem::NoRegions
            | Problem::Gaps { .. }
            | Problem::NoRanges { .. }
            | Problem::NoRoles { .. }
            | Problem::RegionsDiffer { .. } => Some("pd-ctl region"),
            Problem::UnknownStores { .. } => Some("pd-ctl store check Tombstone"),
            Problem::TwoMoments { .. }
            | Problem::Outdated { .. }
            | Problem::Keyspaces { .. }
            | Problem::WhichStore { .. }
            | Problem::ErasedStores { .. }
            | Problem::ShortDump { .. }
            | Problem::NotUsed { .. } => None,
        }
    }

    /// Whether entries of this list were lost when it was read.
    pub(crate) fn cuts(&self, list: ListOf) -> bool {
        use Problem::{CountTooHigh, Cut, Unreadable};
        let (CountTooHigh { of, .. } | Cut { of, .. } | Unreadable { of, .. }) = self else {
            return false;
        };
        *of == list
    }

    /// Whether it leaves open which stores are alive, or which of them vote. A recovery cannot be
    /// undone, and has to name every failed store.
    pub(crate) fn hides_stores(&self) -> bool {
        self.cuts(ListOf::Stores)
            || matches!(
                self,
                Problem::NoStores | Problem::UnknownStates { .. } | Problem::NoRoles { .. }
            )
    }

    /// Whether stores or Regions may be missing, or dead without anybody knowing: then nobody can
    /// say that no harm is done.
    pub fn hides_harm(&self) -> bool {
        match self {
            Problem::NoStores
            | Problem::NoRegions
            | Problem::CountTooHigh { .. }
            | Problem::Cut { .. }
            | Problem::Unreadable { .. }
            | Problem::Gaps { .. }
            | Problem::NoRanges { .. }
            | Problem::NoRoles { .. }
            | Problem::UnknownStates { .. }
            | Problem::ReportedDown { .. }
            | Problem::OtherCounts { .. }
            | Problem::RegionsDiffer { .. } => true,
            Problem::UnknownStores { .. }
            | Problem::StoresDiffer { .. }
            | Problem::TwoMoments { .. }
            | Problem::Outdated { .. }
            | Problem::Keyspaces { .. }
            | Problem::WhichStore { .. }
            | Problem::ErasedStores { .. }
            | Problem::ShortDump { .. }
            | Problem::UnknownEngines { .. }
            | Problem::NotUsed { .. } => false,
        }
    }
}

impl ListOf {
    fn name(self, lang: Lang) -> &'static str {
        match self {
            ListOf::Stores => lang.text("plan-stores"),
            ListOf::Regions => lang.text("plan-regions"),
        }
    }
}

/// How many ids or files a text has at most.
const LISTED: usize = 10;

/// The first items of a list, and how many more there are.
pub(crate) fn list(lang: Lang, items: &[impl ToString]) -> String {
    let first: Vec<String> = items.iter().take(LISTED).map(ToString::to_string).collect();
    let first = first.join(", ");
    match items.len().checked_sub(LISTED) {
        None | Some(0) => first,
        Some(more) => text!(lang, "plan-and-more", first, more),
    }
}

impl Kind {
    /// What it is called.
    pub fn name(self, lang: Lang) -> &'static str {
        lang.text(match self {
            Kind::Empty => "plan-kind-empty",
            Kind::Text => "plan-kind-text",
            Kind::Json => "plan-kind-json",
            Kind::Table => "plan-kind-table",
            Kind::Yaml => "plan-kind-yaml",
            Kind::Toml => "plan-kind-toml",
            Kind::TikvCtl => "plan-kind-tikv-ctl",
            Kind::TikvLog => "plan-kind-tikv-log",
            Kind::PdLog => "plan-kind-pd-log",
            Kind::Log => "plan-kind-log",
            Kind::Compressed => "plan-kind-compressed",
            Kind::Utf16 => "plan-kind-utf16",
            Kind::Binary => "plan-kind-binary",
        })
    }
}
