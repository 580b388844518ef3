//! Recorded texts in files of `tests/scripts`.

use std::path::{Path, PathBuf};

pub fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("scripts")
}

/// Compares `printed` with the recorded file of this name, or records it where the environment has
/// `UPDATE_EXPECT`.
///
/// # Panics
/// If they differ; the difference is printed.
pub fn compare(name: &str, printed: &str) {
    expect_test::expect_file![folder().join(name)].assert_eq(printed);
}
