//! Gaps and errors in the input files, as opposed to the cluster, and their wording.

use std::fmt;

use serde::{Deserialize, Serialize};
use sim::{RegionId, StoreId};
use text::{Lang, short_list, text};

use crate::archive_limits::{MAX_FILES, MAX_LAYERS, MAX_UNPACKED_BYTES, MAX_ZIP_BYTES};
pub use crate::content_kind::ContentKind;
use crate::stored::{region_ids, store_ids};

/// Something in the input that is missing, unreadable or implausible. The variants are in the
/// order of their importance. Masked files store the names of variants and fields.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Problem {
    /// An archive could not be read to its end.
    Archive {
        /// The file that was given.
        file: String,
        fault: ArchiveFault,
    },
    /// A file was altered after it was saved, in a way that cannot be undone with certainty.
    Damaged {
        /// The first line where that shows.
        place: FileLine,
        cause: DamageCause,
    },
    /// Lines of a log do not follow its format. Only the lines that were written later are used.
    DamagedLog {
        /// The first of them.
        place: FileLine,
        damage: LogDamage,
    },
    /// A file has nothing usable where an answer should be.
    FailedExport {
        file: String,
        fault: ExportFault,
    },
    NoStores,
    /// The command above the only list of stores shows that it leaves some out.
    FilteredStores,
    NoRegions,
    /// A list has fewer entries, `read`, than its field `count` says.
    CountTooHigh {
        of: ListKind,
        /// Where it begins.
        place: FileLine,
        count: u64,
        read: u64,
    },
    /// Something was cut from a list, or `...` stands in its place.
    Cut {
        of: ListKind,
        /// Where the list begins, or the `...` stands.
        place: FileLine,
    },
    /// Entries were cut or damaged, and are not used.
    Unreadable {
        /// The kind of the entries.
        of: ListKind,
        /// The first of them.
        place: FileLine,
        count: u64,
    },
    /// Some ranges of keys belong to no Region that was read.
    Gaps {
        /// How many ranges.
        count: usize,
    },
    /// Some Regions were given without key ranges, so it is unknown whether other Regions are
    /// missing, and which tables these belong to.
    NoRanges {
        count: usize,
    },
    /// Some Regions list the stores of their peers, but not which peers vote.
    NoRoles {
        count: usize,
    },
    /// Some Regions were given in a form that cannot show leaders, or down and pending peers.
    #[serde(rename = "no-marks")]
    NoPeerStatus {
        count: usize,
    },
    /// The stores have more peers than `tikv_region_peers` has rows.
    MissingRows {
        count: u64,
    },
    /// Without the stores' `REGION_COUNT`, nothing shows that `tikv_region_peers` has all rows.
    UncheckedRows,
    /// Regions have peers on stores that no list names: Tombstones, or stores that were erased.
    UnknownStores {
        #[serde(with = "store_ids")]
        stores: Vec<StoreId>,
    },
    /// Regions have peers on stores that are not even among the Tombstones: PD has no record.
    ErasedStores {
        #[serde(with = "store_ids")]
        stores: Vec<StoreId>,
    },
    /// PD's leader may be new, and not have heard from every store and Region yet.
    NewLeader {
        /// The stores that it shows as Disconnected, and that may run all the same.
        #[serde(with = "store_ids")]
        stores: Vec<StoreId>,
        /// How many Regions have their majority, and have not reported.
        regions: usize,
    },
    /// A log had more different messages than the reader keeps.
    Dropped {
        file: String,
    },
    /// No file gives the states of these stores, so they may be dead.
    UnknownStates {
        #[serde(with = "store_ids")]
        stores: Vec<StoreId>,
    },
    /// Only one of PD and `tiup cluster display` shows these stores as Up.
    StatesConflict {
        #[serde(with = "store_ids")]
        stores: Vec<StoreId>,
    },
    /// These stores were given without labels and have only learners. They are taken for TiFlash,
    /// which is the worse case: its replicas do not save a Region's data.
    UnknownEngines {
        #[serde(with = "store_ids")]
        stores: Vec<StoreId>,
    },
    /// PD calls these stores Up, and leaders report nearly all voters there as down.
    ReportedDown {
        #[serde(with = "store_ids")]
        stores: Vec<StoreId>,
    },
    /// These stores have far more Regions than the list of Regions shows.
    OtherCounts {
        #[serde(with = "store_ids")]
        stores: Vec<StoreId>,
    },
    /// These stores were described in different ways. The latest heartbeat's description is used.
    StoresDiffer {
        #[serde(with = "store_ids")]
        stores: Vec<StoreId>,
    },
    /// These stores became Tombstone while the files were saved, after the list of Regions. They
    /// count as Offline.
    ScaleInEnded {
        #[serde(with = "store_ids")]
        stores: Vec<StoreId>,
    },
    /// Regions were described in different ways, in the same epoch. One of them is used.
    RegionsDiffer {
        #[serde(with = "region_ids")]
        regions: Vec<RegionId>,
    },
    /// Two files were saved at different times, and Regions changed in between. The newer Regions
    /// are used.
    TwoMoments {
        /// The older file, and the newer one.
        files: [String; 2],
        /// How many Regions have changed.
        regions: usize,
    },
    /// Regions that overlap newer ones were left out.
    Outdated {
        #[serde(with = "region_ids")]
        regions: Vec<RegionId>,
    },
    /// Tables are in several keyspaces, across which their IDs repeat, so SQL cannot name them.
    Keyspaces {
        count: usize,
    },
    /// The output of `tikv-ctl` may be from any of these stores.
    WhichStore {
        file: String,
        #[serde(with = "store_ids")]
        stores: Vec<StoreId>,
    },
    /// The output of `tikv-ctl` covers only some of a store's Regions.
    #[serde(skip)]
    ShortDump {
        store: StoreId,
        /// How many Regions it covers.
        read: usize,
        /// How many the store has.
        count: usize,
    },
    /// Nothing in some files could be used.
    NotUsed {
        kind: ContentKind,
        files: Vec<String>,
    },
}

/// The kind of entries in a list in the input.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ListKind {
    Stores,
    Regions,
    /// Tables: their names or TiFlash replicas.
    Tables,
    Rules,
}

/// How a file was altered after it was saved.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DamageCause {
    /// A terminal or a mail program has broken long lines of JSON.
    Wrapped,
    /// A word processor has replaced the quotes of JSON.
    CurlyQuotes,
    /// A spreadsheet has rounded an ID or a key.
    Exponent,
    /// A table's name is in an unknown encoding, or has control characters.
    Garbled,
}

/// How the lines of a log break its format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LogDamage {
    /// A line ends too early, because it was cut or wrapped.
    Broken,
    /// Several lines are in one.
    Joined,
    CurlyQuotes,
    /// Other characters were replaced or escaped.
    Altered,
    /// The lines are inside JSON of an unknown kind.
    Packed,
}

/// The content of a file in place of the answer that was to be saved in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ExportFault {
    Empty,
    /// Only the beginning of the answer. A cut list is reported as [`Problem::Cut`] instead.
    Cut,
    /// A tool's error message.
    Error,
    /// Content in a form that is not read, such as a picture, XML, or rows without their header.
    OtherForm,
    /// Text with zero bytes, or with bytes that its encoding does not allow.
    #[serde(rename = "mixed-encodings")]
    Garbled,
    /// A log whose lines are wrapped. Only masked files of format 14 have this.
    WrappedLog,
    /// A log whose times go back and forth, as when the logs of several nodes are joined.
    ShuffledLog,
    /// A log that is out of order or rotated, and too large to be put in order.
    UnorderedLog,
}

/// Why an archive could not be read to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ArchiveFault {
    /// It is cut, or its checksum is wrong.
    Damaged,
    /// It is encrypted, or compressed with another method than Deflate.
    Unsupported,
    /// It unpacks to more than the limit.
    TooLarge,
    /// It is a zip file that is too large to hold in memory.
    ZipTooLarge,
    TooManyFiles,
    /// It has too many nested archives.
    TooDeep,
}

/// A line of a file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct FileLine {
    /// The file's name, as it was given.
    pub file: String,
    /// The line, counted from 1.
    pub line: u64,
}

impl fmt::Display for FileLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.file, self.line)
    }
}

impl Problem {
    /// The sentence that describes the problem to the user.
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Problem::Archive { file, fault } => fault.text(file, lang),
            Problem::Damaged { place, cause } => match cause {
                DamageCause::Wrapped => text!(lang, "input-wrapped", place),
                DamageCause::CurlyQuotes => text!(lang, "input-curly-quotes", place),
                DamageCause::Exponent => text!(lang, "input-exponent", place),
                DamageCause::Garbled => text!(lang, "input-garbled", place),
            },
            Problem::DamagedLog { place, damage } => match damage {
                LogDamage::Broken => text!(lang, "input-log-broken", place),
                LogDamage::Joined => text!(lang, "input-log-joined", place),
                LogDamage::CurlyQuotes => text!(lang, "input-curly-quotes", place),
                LogDamage::Altered => text!(lang, "input-log-altered", place),
                LogDamage::Packed => text!(lang, "input-log-packed", place),
            },
            Problem::FailedExport { file, fault } => match fault {
                ExportFault::Empty => text!(lang, "input-export-empty", file),
                ExportFault::Cut => text!(lang, "input-export-cut", file),
                ExportFault::Error => text!(lang, "input-export-error", file),
                ExportFault::OtherForm => text!(lang, "input-export-other-form", file),
                ExportFault::Garbled => text!(lang, "input-export-garbled", file),
                ExportFault::WrappedLog => text!(lang, "input-wrapped-log", file),
                ExportFault::ShuffledLog => text!(lang, "input-shuffled-log", file),
                ExportFault::UnorderedLog => text!(lang, "input-unordered-log", file),
            },
            Problem::NoPeerStatus { count } => text!(lang, "input-no-marks", count),
            Problem::MissingRows { count } => text!(lang, "input-missing-rows", count),
            Problem::UncheckedRows => lang.text("input-unchecked-rows").to_owned(),
            Problem::NoStores => lang.text("plan-no-stores").to_owned(),
            Problem::FilteredStores => lang.text("input-filtered-stores").to_owned(),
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
                text!(lang, "plan-unknown-stores", stores = short_list(lang, stores))
            }
            Problem::NewLeader { .. } => text!(lang, "plan-new-leader"),
            Problem::Dropped { file } => text!(lang, "plan-dropped", file),
            Problem::UnknownStates { stores } => {
                text!(lang, "plan-unknown-states", stores = short_list(lang, stores))
            }
            Problem::StatesConflict { stores } => {
                text!(lang, "plan-states-conflict", stores = short_list(lang, stores))
            }
            Problem::ErasedStores { stores } => {
                text!(lang, "plan-erased-stores", stores = short_list(lang, stores))
            }
            Problem::UnknownEngines { stores } => {
                text!(lang, "plan-unknown-engines", stores = short_list(lang, stores))
            }
            Problem::ShortDump { store, read, count } => {
                text!(lang, "plan-short-dump", store, read, count)
            }
            Problem::StoresDiffer { stores } => {
                text!(lang, "plan-stores-differ", stores = short_list(lang, stores))
            }
            Problem::ScaleInEnded { stores } => {
                text!(lang, "input-scale-in-ended", stores = short_list(lang, stores))
            }
            Problem::RegionsDiffer { regions } => {
                text!(lang, "input-regions-differ", regions = short_list(lang, regions))
            }
            Problem::TwoMoments { files: [older, newer], regions } => {
                text!(lang, "plan-two-moments", older, newer, regions)
            }
            Problem::ReportedDown { stores } => {
                text!(lang, "plan-reported-down", stores = short_list(lang, stores))
            }
            Problem::OtherCounts { stores } => {
                text!(lang, "plan-other-counts", stores = short_list(lang, stores))
            }
            Problem::Outdated { regions } => {
                let count = regions.len();
                text!(lang, "plan-outdated", count, regions = short_list(lang, regions))
            }
            Problem::Keyspaces { count } => text!(lang, "input-keyspaces", count),
            Problem::WhichStore { file, stores } => {
                text!(lang, "plan-which-store", file, stores = short_list(lang, stores))
            }
            Problem::NotUsed { kind, files } => {
                let count = files.len();
                let files = short_list(lang, files);
                text!(lang, "plan-not-used", count, files, kind = kind.name(lang))
            }
        }
    }

    /// The command whose output would help most to resolve the problem.
    pub fn suggested_command(&self) -> Option<&'static str> {
        if let Problem::UnknownStores { .. } = self {
            return Some("pd-ctl store check Tombstone");
        }
        match self.list_to_save()? {
            ListKind::Stores => Some("pd-ctl store"),
            ListKind::Regions => Some("pd-ctl region"),
            ListKind::Tables | ListKind::Rules => None,
        }
    }

    /// The list that has to be saved, or saved again, to resolve the problem.
    pub fn list_to_save(&self) -> Option<ListKind> {
        match self {
            Problem::NoStores
            | Problem::FilteredStores
            | Problem::UnknownStates { .. }
            | Problem::StatesConflict { .. }
            | Problem::ReportedDown { .. }
            | Problem::OtherCounts { .. }
            | Problem::UncheckedRows
            | Problem::UnknownEngines { .. }
            | Problem::StoresDiffer { .. } => Some(ListKind::Stores),
            Problem::CountTooHigh { of, .. }
            | Problem::Cut { of, .. }
            | Problem::Unreadable { of, .. } => Some(*of),
            Problem::NoRegions
            | Problem::Gaps { .. }
            | Problem::NoRanges { .. }
            | Problem::NoRoles { .. }
            | Problem::NoPeerStatus { .. }
            | Problem::MissingRows { .. }
            | Problem::ScaleInEnded { .. }
            | Problem::RegionsDiffer { .. } => Some(ListKind::Regions),
            Problem::UnknownStores { .. }
            | Problem::Archive { .. }
            | Problem::NewLeader { .. }
            | Problem::FailedExport { .. }
            | Problem::Dropped { .. }
            | Problem::Damaged { .. }
            | Problem::DamagedLog { .. }
            | Problem::TwoMoments { .. }
            | Problem::Outdated { .. }
            | Problem::Keyspaces { .. }
            | Problem::WhichStore { .. }
            | Problem::ErasedStores { .. }
            | Problem::ShortDump { .. }
            | Problem::NotUsed { .. } => None,
        }
    }

    /// The file that could not be read whole, if that is the problem.
    pub fn damaged_file(&self) -> Option<&str> {
        use Problem::{Archive, CountTooHigh, Cut, Damaged, DamagedLog, FailedExport, Unreadable};
        if let Archive { file, .. } | FailedExport { file, .. } = self {
            return Some(file);
        }
        let (CountTooHigh { place, .. }
        | Cut { place, .. }
        | Damaged { place, .. }
        | DamagedLog { place, .. }
        | Unreadable { place, .. }) = self
        else {
            return None;
        };
        Some(&place.file)
    }

    /// The archive that is not damaged, but that the user has to unpack, if that is the problem.
    pub fn file_to_unpack(&self) -> Option<&str> {
        let Problem::Archive { file, fault } = self else { return None };
        (*fault != ArchiveFault::Damaged).then_some(file)
    }

    /// Whether entries of this list were lost when it was read.
    pub fn is_cut_in(&self, list: ListKind) -> bool {
        use Problem::{CountTooHigh, Cut, Unreadable};
        let (CountTooHigh { of, .. } | Cut { of, .. } | Unreadable { of, .. }) = self else {
            return false;
        };
        *of == list
    }

    /// Whether a file that may be an export was not read, or only in part. It may have shown a
    /// fault.
    pub fn is_unread_file(&self) -> bool {
        if let Problem::NotUsed { kind, .. } = self {
            return kind.may_hide_export();
        }
        matches!(
            self,
            Problem::DamagedLog { .. } | Problem::Dropped { .. } | Problem::FailedExport { .. }
        )
    }

    /// Whether a log does not follow its format, or its order is unknown.
    pub fn is_damaged_log(&self) -> bool {
        use ExportFault::{ShuffledLog, UnorderedLog, WrappedLog};
        matches!(
            self,
            Problem::DamagedLog { .. }
                | Problem::FailedExport { fault: ShuffledLog | UnorderedLog | WrappedLog, .. }
        )
    }

    /// Whether entries of any list were lost.
    pub fn is_cut_list(&self) -> bool {
        use Problem::{CountTooHigh, Cut, Unreadable};
        matches!(self, CountTooHigh { .. } | Cut { .. } | Unreadable { .. })
    }

    /// Whether the problem leaves open which stores are alive, or which of them vote. That matters
    /// because a recovery cannot be undone, and has to name every failed store.
    pub fn may_hide_failed_stores(&self) -> bool {
        self.is_cut_in(ListKind::Stores)
            || matches!(
                self,
                Problem::NoStores
                    | Problem::FilteredStores
                    | Problem::UnknownStates { .. }
                    | Problem::NewLeader { .. }
                    | Problem::StatesConflict { .. }
                    | Problem::NoRoles { .. }
                    | Problem::Damaged { cause: DamageCause::Wrapped, .. }
            )
    }

    /// Whether stores or Regions may be missing from the input, or may have failed without the
    /// input showing it. A diagnosis cannot call the cluster unharmed then.
    pub fn may_hide_failures(&self) -> bool {
        match self {
            Problem::CountTooHigh { .. } | Problem::Cut { .. } | Problem::Unreadable { .. } => {
                self.is_cut_in(ListKind::Stores) || self.is_cut_in(ListKind::Regions)
            }
            Problem::Archive { .. }
            | Problem::NewLeader { .. }
            | Problem::NoStores
            | Problem::FilteredStores
            | Problem::NoRegions
            | Problem::NoPeerStatus { .. }
            | Problem::MissingRows { .. }
            | Problem::UncheckedRows
            | Problem::Gaps { .. }
            | Problem::NoRanges { .. }
            | Problem::NoRoles { .. }
            | Problem::UnknownStates { .. }
            | Problem::StatesConflict { .. }
            | Problem::ReportedDown { .. }
            | Problem::OtherCounts { .. }
            | Problem::RegionsDiffer { .. } => true,
            // Entries that were lost to the damage are reported as a problem of their own.
            Problem::Damaged { .. }
            | Problem::DamagedLog { .. }
            | Problem::FailedExport { .. }
            | Problem::Dropped { .. }
            | Problem::UnknownStores { .. }
            | Problem::StoresDiffer { .. }
            | Problem::ScaleInEnded { .. }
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

impl ArchiveFault {
    fn text(self, file: &str, lang: Lang) -> String {
        match self {
            ArchiveFault::Damaged => text!(lang, "input-archive-damaged", file),
            ArchiveFault::Unsupported => text!(lang, "input-archive-unsupported", file),
            ArchiveFault::TooLarge => {
                text!(lang, "input-archive-too-large", file, gib = MAX_UNPACKED_BYTES >> 30)
            }
            ArchiveFault::ZipTooLarge => {
                text!(lang, "input-zip-too-large", file, mib = MAX_ZIP_BYTES >> 20)
            }
            ArchiveFault::TooManyFiles => {
                text!(lang, "input-archive-too-many", file, most = MAX_FILES)
            }
            ArchiveFault::TooDeep => text!(lang, "input-archive-too-deep", file, most = MAX_LAYERS),
        }
    }
}

impl ListKind {
    fn name(self, lang: Lang) -> &'static str {
        match self {
            ListKind::Stores => lang.text("plan-stores"),
            ListKind::Regions => lang.text("plan-regions"),
            ListKind::Tables => lang.text("input-tables"),
            ListKind::Rules => lang.text("input-rules"),
        }
    }
}

impl ContentKind {
    /// How a report describes a file with this kind of content.
    pub fn name(self, lang: Lang) -> &'static str {
        lang.text(match self {
            ContentKind::Empty => "plan-kind-empty",
            ContentKind::Text => "plan-kind-text",
            ContentKind::Json => "plan-kind-json",
            ContentKind::Table => "plan-kind-table",
            ContentKind::Yaml => "plan-kind-yaml",
            ContentKind::Toml => "plan-kind-toml",
            ContentKind::TikvCtl => "plan-kind-tikv-ctl",
            ContentKind::TikvLog => "input-kind-tikv-log",
            ContentKind::PdLog => "input-kind-pd-log",
            ContentKind::Log => "input-kind-log",
            ContentKind::Compressed => "input-kind-compressed",
            ContentKind::EmptyAnswer => "input-kind-empty-answer",
            ContentKind::Stamped => "input-kind-stamped",
            ContentKind::NewerFormat => "input-kind-newer-format",
            ContentKind::StoreLimits => "input-kind-store-limits",
            ContentKind::Office => "input-kind-office",
            ContentKind::Binary => "plan-kind-binary",
        })
    }
}
