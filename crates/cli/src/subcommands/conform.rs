//! `regionscope conform`: runs test cases of PD's unsafe recovery against the simulation.

use std::io::Write;

use anyhow::{Result, anyhow};
use clap::Args;
use sim_checks::conform::{CaseStatus, conform as run_cases};

use crate::{ExitReason, terminal};

/// What to hold the model against.
#[derive(Args)]
pub(crate) struct Options {
    /// Files of test cases, in the format of `tests/cases/recovery_rules.json`
    #[arg(required = true, value_name = "FILE")]
    files: Vec<String>,
}

/// Prints a line for each case, the differences of those that fail, and the totals. All files are
/// read first, so nothing is printed if one of them has an error.
pub(crate) fn conform(options: &Options) -> Result<ExitReason> {
    let mut outcomes = Vec::new();
    for file in &options.files {
        let text = crate::source::read_file_text(file)?;
        let cases = run_cases(&text);
        outcomes.extend(cases.map_err(|error| anyhow!("{file}:{}: {error}", error.line()))?);
    }

    let mut out = terminal::stdout();
    let (mut passed, mut failed, mut skipped) = (0, 0, 0);
    for outcome in &outcomes {
        match &outcome.status {
            CaseStatus::Passed => {
                passed += 1;
                writeln!(out, "pass  {}", outcome.name)?;
            }
            CaseStatus::Failed(differences) => {
                failed += 1;
                writeln!(out, "FAIL  {}", outcome.name)?;
                for difference in differences {
                    let text = difference.to_string().replace('\n', "\n      ");
                    writeln!(out, "      {text}")?;
                }
            }
            CaseStatus::Skipped(reason) => {
                skipped += 1;
                writeln!(out, "skip  {} ({reason})", outcome.name)?;
            }
        }
    }

    writeln!(out, "{passed} passed, {failed} failed, {skipped} skipped")?;
    out.flush()?;
    Ok(ExitReason::from_expectation(failed == 0))
}
