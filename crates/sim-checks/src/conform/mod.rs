//! Holds the model of PD against PD itself, given as a file of cases: its unsafe recovery, and
//! where it places replicas, see `placement.rs`.
//!
//! A case of kind `end_to_end` says what stores report at first and what must follow: the sequence
//! of stages, the plans of each, and what the stores report in the end. It is re-enacted with
//! fake stores, see [`fake_stores`]. The kinds `scripted` and `unit` are described in
//! text: they are Rust tests of the controller, under the names they have in PD, see [`ported`].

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
    /// It cannot be re-enacted from its data; why, or where it is tested instead.
    Skipped(String),
}

/// Re-enacts every case of a file, in its order; a case's variants follow it.
///
/// # Errors
/// Where the text is not such a file: line and column, in words.
pub fn conform(text: &str) -> Result<Vec<CaseResult>, serde_json::Error> {
    let outline: Outline = serde_json::from_str(text)?;
    if outline.cases.iter().any(|case| case.leader_store.is_some()) {
        return Ok(serde_json::from_str::<PlacementFile>(text)?.outcomes());
    }
    let of_tikv =
        outline.unsafe_recovery_cases.iter().chain(&outline.raft_client_and_resolver_cases);
    if outline.cases.is_empty() && of_tikv.clone().next().is_some() {
        return Ok(of_tikv.map(|case| ported_test(&case.name, "TiKV")).collect());
    }
    let file: CaseFile = serde_json::from_str(text)?;
    Ok(file.cases.iter().flat_map(outcomes).collect())
}

/// What tells cases of placement from others: each names the store that leads its region. TiKV's
/// are in lists of their own.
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

fn ported_test(name: &str, kind: impl Display) -> CaseResult {
    let why = ported::NOT_EXPRESSED.iter().find(|(left_out, _)| *left_out == name);
    let skipped = match (ported::place_of(name), why) {
        (Some(place), _) => format!("{kind}: described in text, tested in {place}"),
        (None, Some((_, why))) => format!("{kind}: {why}"),
        (None, None) => format!("{kind}: described in text, tested nowhere"),
    };
    CaseResult { name: name.to_owned(), status: CaseStatus::Skipped(skipped) }
}
