//! The limits on archives among the input files. The reader enforces them, and problems name them.

/// How many bytes one input file may unpack to.
pub const MAX_UNPACKED_BYTES: u64 = 4 << 30;
/// The largest zip file. Its directory is at its end, so it is held in memory.
pub const MAX_ZIP_BYTES: u64 = 256 << 20;
/// How many files one input file may contain.
pub const MAX_FILES: u64 = 10_000;
/// How deeply archives may be nested. A `.log.gz` in a `.tar.gz` in a `.zip` has four layers.
pub const MAX_LAYERS: usize = 4;
