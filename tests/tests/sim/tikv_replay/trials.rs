//! Holds what FIDELITY.md says of the trials with TiUP against their transcripts.

use std::collections::BTreeSet;

use anyhow::{Context, Result, ensure};
use site::results::evidence::claims;
use tests::project;

use super::recording::{TIUP, read_transcript};

const ALL_WRITABLE: &str = "Client check: 8 of 8 tables take a write; cannot be read: none";
const FOUR_LOST: &str = "missing: 1 in table 100, 1 in table 101, 1 in table 102, 1 in table 103";
const DONE: &str = "All steps are done";

/// Each trial, with parts of its transcript in their order.
const TRIALS: &[(&str, &[&str])] = &[
    ("no-majority", &["--script no-majority:2", ALL_WRITABLE]),
    ("store-down", &["--script store-down:2", DONE, ALL_WRITABLE]),
    (
        "store-down-without-login",
        &["--script store-down:2", "cluster scale-out", "Stopped in step"],
    ),
    ("pd-member-down", &["--script pd-member-down:2", DONE, ALL_WRITABLE]),
    (
        "given-up-store-runs",
        &[FOUR_LOST, "--script given-up-store-runs:1", DONE, "Reboot", FOUR_LOST],
    ),
    (
        "user-mode-script",
        &["--script given-up-store-runs:1", "has not taken effect", "systemctl --user"],
    ),
    ("tombstones-run", &["Cut off together", "On the network again", FOUR_LOST]),
    (
        "prune-852",
        &[
            "cluster prune",
            "10.0.1.1 6; 10.0.1.2 6; 10.0.1.3 7",
            "10.0.1.1 26; 10.0.1.2 26; 10.0.1.3 27",
        ],
    ),
    ("last-copy", &["--before"]),
    ("stalled-recovery", &["--before"]),
];

#[test]
fn each_transcript_shows_what_is_said_of_it() -> Result<()> {
    for (trial, parts) in TRIALS {
        let transcript = read_transcript(trial)?;
        let mut rest = transcript.as_str();
        for part in *parts {
            (_, rest) = rest.split_once(part).with_context(|| format!("{trial} lacks {part}"))?;
        }
    }
    Ok(())
}

#[test]
fn every_transcript_backs_a_claim() -> Result<()> {
    let quoted = claims().iter().flat_map(|claim| &claim.proof.prints).map(|part| part.trial);
    let used: BTreeSet<&str> = TRIALS.iter().map(|(trial, _)| *trial).chain(quoted).collect();
    for file in project::files(TIUP, ".txt")? {
        let is_used = used.iter().any(|trial| file.path.ends_with(&format!("/{trial}.txt")));
        ensure!(is_used, "nothing needs {}", file.path);
    }
    Ok(())
}
