//! Checks the model of PD against cases recorded from the real PD: its unsafe recovery, and its
//! placement of replicas (`placement.rs`). Start at [`conform`].
//!
//! A recovery case of kind `end_to_end` gives the stores' first reports and the expected result:
//! the sequence of stages, the plans of each, and the final reports. It is replayed with
//! [`fake_stores`]. Cases of the kinds `scripted` and `unit` are only described in text. They are
//! ported as Rust tests under the names that they have in PD, see [`ported`].

pub mod case;
mod difference;
mod placement;
pub mod ported;
mod replay_case;
pub mod fake_stores;
mod format;

pub use difference::Difference;

use std::fmt::Display;

use case::{Case, CaseFile, Kind};
use placement::PlacementFile;
use serde::Deserialize;
use serde::de::IgnoredAny;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CaseResult {
    /// The case's name, and after a slash its variant if it is one.
    pub name: String,
    /// Whether the model does what PD does.
    pub status: CaseStatus,
}

/// Whether the model does what PD does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CaseStatus {
    Passed,
    Failed(Vec<Difference>),
    /// The case cannot be replayed from its data: the reason, or where it is tested instead.
    Skipped(String),
}

/// Replays every case of a file, in order; a case's variants follow it.
///
/// # Errors
/// The text is no case file; the error has the line and column.
pub fn conform(text: &str) -> Result<Vec<CaseResult>, serde_json::Error> {
    // There are three formats: placement cases, lists of TiKV's tests, and recovery cases.
    let outline: Outline = serde_json::from_str(text)?;
    if outline.cases.iter().any(|case| case.leader_store.is_some()) {
        return Ok(serde_json::from_str::<PlacementFile>(text)?.outcomes());
    }
    let tikv_cases =
        outline.unsafe_recovery_cases.iter().chain(&outline.raft_client_and_resolver_cases);
    if outline.cases.is_empty() && tikv_cases.clone().next().is_some() {
        return Ok(tikv_cases.map(|case| ported_test(&case.name, "TiKV")).collect());
    }
    let file: CaseFile = serde_json::from_str(text)?;
    Ok(file.cases.iter().flat_map(outcomes).collect())
}

/// Just enough of a file to tell its format. A placement case names the store that leads its
/// region, and TiKV's cases are in lists of their own.
#[derive(Deserialize)]
struct Outline {
    #[serde(default)]
    cases: Vec<OutlineOfCase>,
    #[serde(default)]
    unsafe_recovery_cases: Vec<CaseOfTikv>,
    #[serde(default)]
    raft_client_and_resolver_cases: Vec<CaseOfTikv>,
}

#[derive(Deserialize)]
struct CaseOfTikv {
    name: String,
}

#[derive(Deserialize)]
struct OutlineOfCase {
    leader_store: Option<IgnoredAny>,
}

fn outcomes(case: &Case) -> Vec<CaseResult> {
    let runs = match case.kind {
        Kind::EndToEnd => replay_case::all_runs(case),
        kind @ (Kind::Scripted | Kind::Unit) => return vec![ported_test(&case.name, kind)],
    };
    runs.into_iter().map(|(name, status)| CaseResult { name, status }).collect()
}

/// The result for a case that is not replayed: it says where the case is tested, or why it is not.
fn ported_test(name: &str, kind: impl Display) -> CaseResult {
    let reason = ported::NOT_EXPRESSED.iter().find(|(left_out, _)| *left_out == name);
    let skipped = match (ported::file_of_test(name), reason) {
        (Some(file), _) => format!("{kind}: described in text, tested in {file}"),
        (None, Some((_, reason))) => format!("{kind}: {reason}"),
        (None, None) => format!("{kind}: described in text, tested nowhere"),
    };
    CaseResult { name: name.to_owned(), status: CaseStatus::Skipped(skipped) }
}
