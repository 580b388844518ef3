//! The kinds of content that a file can have in place of what the diagnosis needs.

use serde::{Deserialize, Serialize};

/// The kind of content that is recognised, but has no usable description of stores or Regions.
/// Masked files store the names of the variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ContentKind {
    Empty,
    /// Prompts, prose, and whatever else.
    Text,
    /// JSON of another kind.
    Json,
    /// A table without a column that is of use.
    Table,
    /// YAML, such as a topology file of `tiup` or what TiDB Operator shows.
    Yaml,
    Toml,
    /// Output of `tikv-ctl`, other than the Regions of a store.
    TikvCtl,
    /// A log of TiKV in the format of 2.x.
    TikvLog,
    /// A log of PD or TiDB in the format of 2.x.
    PdLog,
    /// Another log, such as one of TiFlash.
    Log,
    /// A file that is compressed with anything but gzip or zip.
    Compressed,
    /// Any other binary data.
    Binary,
    /// `Empty set` or `[]`, without the command that printed it.
    EmptyAnswer,
    /// JSON with a time before each line, as some terminals record it.
    Stamped,
    /// A masked file of a later release.
    NewerFormat,
    /// The answer of `pd-ctl store limit`.
    StoreLimits,
    /// A workbook, or another document of an office program.
    Office,
}

impl ContentKind {
    /// Whether it explains why a file is of no use, however few of its lines are of this kind.
    pub fn explains_unused_file(self) -> bool {
        matches!(self, ContentKind::Stamped | ContentKind::NewerFormat)
    }

    /// Whether a file of this kind may hold an export, whatever its name.
    pub fn may_hide_export(self) -> bool {
        use ContentKind::{Compressed, NewerFormat, Office, Stamped};
        matches!(self, Compressed | NewerFormat | Office | Stamped)
    }

    /// Whether nothing is known of the content but its form.
    pub fn is_unidentified(self) -> bool {
        use ContentKind::{Binary, Json, Table, Text};
        matches!(self, Binary | Json | Table | Text)
    }
}
