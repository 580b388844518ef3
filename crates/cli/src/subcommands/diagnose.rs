//! `regionscope diagnose`: reports what is wrong with a real cluster (its *findings*), why, and
//! which commands repair it (the *cures*). With `--before`, it says whether a command is safe.

use std::io::Write;
use std::path::PathBuf;
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail, ensure};
use clap::{ArgGroup, Args};
use cluster_files::{Reader, Snapshot};
use diagnosis::Report;
use diagnosis::before::{ProposedCommand, Safety, SafetyVerdict};
use diagnosis::findings::Finding;
use diagnosis::report::script::script;
use sim::Release;
use sim::health::{Code, Health};
use view::Lang;

use crate::diagnosis_output::print_lines;
use crate::pd::PdConnection;
use crate::source::Language;
use crate::{ExitReason, input, terminal, topology_files};

/// Where the cluster is read from, and what is asked.
#[derive(Args)]
#[command(group(ArgGroup::new("cluster").required(true).multiple(true).args(["files", "pd"])))]
pub(crate) struct Options {
    /// Files with the output of pd-ctl, the results of SQL queries, or logs, in any order. Folders
    /// and archives work too, and `-` reads standard input
    #[arg(value_name = "FILE")]
    files: Vec<PathBuf>,
    #[command(flatten)]
    connection: PdConnection,
    /// Print the full report: each finding with its evidence, and the steps of its repairs. By
    /// default, the report shows only the impact on users, the cause and the next command
    #[arg(long)]
    full: bool,
    /// Report whether this command is safe to run now. The command is not run.
    ///
    /// Supported commands of `tiup cluster`: start, stop, restart, reload, upgrade, patch,
    /// scale-in, prune
    ///
    /// Supported commands of `pd-ctl`: store delete, store remove-tombstone, member leader resign,
    /// unsafe remove-failed-stores
    ///
    /// Supported commands of `regionscope console`: stop, start, restart
    ///
    /// Also supported: `ALTER TABLE … SET TIFLASH REPLICA`, `ssh HOST reboot`, `kubectl delete pod`
    #[arg(long, value_name = "COMMAND")]
    before: Option<String>,
    /// With --before: do not call an upgrade or a reload unsafe just because it interrupts TiFlash
    /// queries on tables that have only one TiFlash replica
    #[arg(long, requires = "before")]
    accept_tiflash_pause: bool,
    /// Check the cluster as it was when the files were saved, for example in a review or a test.
    /// Without this flag, --before never calls a command safe if the files are over ten minutes old
    /// or their age is unknown
    #[arg(long)]
    as_saved: bool,
    /// With --pd: read PD a second time after this many seconds, and report what is making progress
    /// and what is stuck
    #[arg(long, value_name = "SECONDS", requires = "pd", conflicts_with = "earlier")]
    #[arg(value_parser = clap::value_parser!(u64).range(1..=3_600))]
    again: Option<u64>,
    /// Compare with an earlier snapshot of the cluster, and report what is making progress and what
    /// is stuck. Repeat the flag for several files
    #[arg(long, value_name = "FILE")]
    earlier: Vec<PathBuf>,
    /// Ignore the findings with these codes when setting the exit status. The report still lists
    /// them. Muting does not change the answer of --before
    #[arg(long, value_name = "CODE,…", value_delimiter = ',', value_parser = parse_code)]
    mute: Vec<Code>,
    /// Print the steps that repair the finding CODE, including those that cannot be undone. NUMBER
    /// selects one of the finding's repairs and defaults to 1
    #[arg(long, value_name = "CODE[:NUMBER]", value_parser = parse_cure)]
    #[arg(conflicts_with_all = ["before", "json", "script"])]
    cure: Option<(Code, usize)>,
    /// Print the commands that repair the finding CODE as a Bash script. NUMBER selects one of the
    /// finding's repairs and defaults to 1
    #[arg(long, value_name = "CODE[:NUMBER]", value_parser = parse_cure)]
    #[arg(conflicts_with_all = ["before", "json"])]
    script: Option<(Code, usize)>,
    /// The language of the output
    #[arg(long, value_enum, default_value = "en")]
    lang: Language,
    /// Print the report as JSON
    #[arg(long)]
    json: bool,
}

/// Reads the cluster, and prints its diagnosis, one cure, or the verdict on the command of
/// `--before`.
pub(crate) fn diagnose(options: &Options) -> Result<ExitReason> {
    let lang = options.lang.lang();

    // Parse `--before` first, so that a mistake in it is reported before the cluster is read.
    let proposed_command = parse_proposed_command(options)?;

    // `unread` has a message for each input that could not be read.
    let earlier = earlier_sample(options)?;
    let reader = earlier.as_ref().map_or_else(Reader::default, Reader::for_later_sample);
    let (snapshot, mut unread) =
        input::read_cluster(reader, &options.files, Some(&options.connection))?;
    match snapshot.topology_files.alone() {
        Some(file) => unread.push(topology_files::lack_of_state(file, lang)),
        None => topology_files::note_unused(&snapshot, lang),
    }

    // `failed: None` leaves it to the diagnosis to decide which stores have failed.
    let releases = own_release_if_simulated(&snapshot, lang);
    let report_options = diagnosis::ReportOptions { failed: None, releases, unread, lang };
    let mut report = Report::new(&snapshot, &report_options);
    report.note_age(input::now_ms());
    // PD's own answers are of this moment, whatever its clock says.
    report.judges_as_saved = options.as_saved || options.connection.pd.is_some();
    report.muted.clone_from(&options.mute);
    if let Some(earlier) = &earlier {
        report.compare_with_earlier(earlier);
    }

    if let Some((code, number)) = options.script {
        return print_script(&report, code, number);
    }
    if let Some((code, number)) = options.cure {
        return print_cure(&report, code, number);
    }
    let verdict = proposed_command.map(|command| SafetyVerdict::new(&report, &command));
    let mut out = terminal::stdout();
    if options.json {
        let json = match &verdict {
            Some(verdict) => diagnosis::before::output::json(verdict, &report),
            None => diagnosis::report::json::diagnosis(&report),
        };
        serde_json::to_writer(&mut out, &json)?;
        writeln!(out)?;
    } else if let Some(verdict) = &verdict {
        print_lines(&mut out, &diagnosis::before::output::lines(verdict, &report))?;
    } else if options.full {
        print_lines(&mut out, &diagnosis::report::lines::diagnosis(&report))?;
    } else {
        print_lines(&mut out, &diagnosis::report::summary::summary(&report))?;
    }
    out.flush()?;

    // With `--before`, the exit code reflects the command's safety and not the cluster's health.
    Ok(match (verdict.map(|verdict| verdict.safety), report.health_unless_muted()) {
        (Some(Safety::Safe), _) | (None, Health::Healthy) => ExitReason::AsExpected,
        (Some(Safety::Unknown), _) | (None, Health::Unknown) => ExitReason::NotEnoughData,
        (Some(Safety::Unsafe), _) | (None, Health::Degraded | Health::Unavailable) => {
            ExitReason::NotAsExpected
        }
    })
}

/// Parses the command of `--before`; `None` if that option is not given.
fn parse_proposed_command(options: &Options) -> Result<Option<ProposedCommand>> {
    let Some(line) = &options.before else { return Ok(None) };
    let mut command = ProposedCommand::parse(line, options.lang.lang())
        .map_err(|error| anyhow!("--before: {error}"))?;
    command.accepts_tiflash_pause = options.accept_tiflash_pause;
    Ok(Some(command))
}

/// A list with only the cluster's own release, or an empty list if that cannot be simulated. Cures
/// are run on the cluster as it is, so other releases do not matter to them.
fn own_release_if_simulated(snapshot: &Snapshot, lang: Lang) -> Vec<Release> {
    // The cluster's own release comes first. If it is unknown, the latest release stands in.
    let own_release = diagnosis::releases_to_simulate(snapshot).into_iter().take(1);
    own_release
        .filter(|release| diagnosis::not_simulated_reason(*release, lang).is_none())
        .collect()
}

/// The snapshot to compare the current one with, if `--again` or `--earlier` asks for that. With
/// `--again`, this reads it from PD and then sleeps until the second sample is due.
fn earlier_sample(options: &Options) -> Result<Option<Snapshot>> {
    if let Some(seconds) = options.again {
        let (first, unread) =
            input::read_cluster(Reader::default(), &[], Some(&options.connection))?;
        // If PD did not answer, there is no point in waiting: the report will say why it fails.
        if unread.is_empty() {
            terminal::print_note(&format!("asking PD again in {seconds} s"));
            thread::sleep(Duration::from_secs(seconds));
        }
        return Ok(Some(first));
    }

    if options.earlier.is_empty() {
        return Ok(None);
    }
    let (earlier, unread) = input::read_cluster(Reader::default(), &options.earlier, None)?;
    ensure!(unread.is_empty(), "--earlier: {}", unread.join("; "));
    Ok(Some(earlier))
}

/// Prints a cure of the finding with this `code` as a Bash script. `number` counts from 1.
fn print_script(report: &Report<'_>, code: Code, number: usize) -> Result<ExitReason> {
    let (finding, index) = find_cure(report, code, number, "--script")?;
    terminal::print_document(script(&finding.cures[index], report.lang).as_bytes())?;
    Ok(ExitReason::AsExpected)
}

/// Prints the same as numbered steps.
fn print_cure(report: &Report<'_>, code: Code, number: usize) -> Result<ExitReason> {
    let (finding, index) = find_cure(report, code, number, "--cure")?;
    let mut out = terminal::stdout();
    print_lines(&mut out, &diagnosis::report::lines::cure(finding, index, report.lang))?;
    out.flush()?;
    Ok(ExitReason::AsExpected)
}

/// The finding with this `code` and the index of its cure `number`, or an error about the `flag`.
fn find_cure<'a>(
    report: &'a Report<'_>,
    code: Code,
    number: usize,
    flag: &str,
) -> Result<(&'a Finding, usize)> {
    let missing = || format!("{flag}: {} has no repair {number} in this report", code.name());
    let finding =
        report.findings.iter().find(|finding| finding.code == code).with_context(missing)?;
    let withheld = finding.withheld.iter().find(|cure| cure.number == number);
    if let Some(reason) = withheld.and_then(|cure| cure.refusal.text(report.lang)) {
        bail!("{}. {reason}", missing());
    }
    let index = (0..finding.cures.len()).find(|index| finding.cure_number(*index) == number);
    Ok((finding, index.with_context(missing)?))
}

/// Parses the code of a finding, for clap.
fn parse_code(name: &str) -> Result<Code, String> {
    let known = Code::ALL.iter().copied().find(|code| code.name() == name.trim());
    known.ok_or_else(|| "expected the code of a finding, such as low-space".to_owned())
}

/// Parses `CODE` or `CODE:NUMBER`, for clap. The number defaults to 1.
fn parse_cure(text: &str) -> Result<(Code, usize), String> {
    let (name, number) = text.split_once(':').unwrap_or((text, "1"));
    let number = number.parse().ok().filter(|number| *number > 0);
    Ok((parse_code(name)?, number.ok_or("expected the number of a repair, starting from 1")?))
}
