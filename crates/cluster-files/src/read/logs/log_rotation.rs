//! Puts logs into the order of their writing, and joins the *pieces* into which rotation has cut
//! them. Pieces are in one folder, their names differ only in a time or a number, and their times
//! do not overlap.

use std::collections::{BTreeMap, BTreeSet};

use super::log::LogScanner;
use super::log_merge::ScannedLog;
use super::log_sources::SourceLog;
use crate::Problem;
use crate::problem::{ExportFault, FileLine};
use crate::read::syntax::log_line::LogLine;

/// Returns one result for each log, however many pieces it has.
pub(crate) fn join_pieces(sources: Vec<SourceLog>, problems: &mut Vec<Problem>) -> Vec<ScannedLog> {
    let mut groups = Vec::new();
    let mut by_path: BTreeMap<String, Vec<SourceLog>> = BTreeMap::new();
    for source in sources {
        match unrotated_path(&source.path) {
            Some(path) if source.copy.span.is_some() => {
                by_path.entry(path).or_default().push(source)
            }
            Some(_) | None => groups.push(vec![source]),
        }
    }
    for mut pieces in by_path.into_values() {
        pieces.sort_by_key(|piece| (piece.copy.span, piece.path.clone()));
        if are_of_one_log(&pieces) {
            groups.push(pieces);
        } else {
            groups.extend(pieces.into_iter().map(|piece| vec![piece]));
        }
    }

    let mut logs = Vec::new();
    for mut pieces in groups {
        // Only the newest piece may end within a line.
        for piece in pieces.iter_mut().rev().skip(1) {
            piece.integrity.note_next_line();
        }
        let unreliable_until_ms = pieces.iter().filter_map(|piece| report_damage(piece, problems));
        let unreliable_until_ms = unreliable_until_ms.max();
        for mut log in scan_in_order(pieces, problems) {
            if let Some(time_ms) = unreliable_until_ms {
                log.distrust_until(time_ms);
            }
            logs.push(log);
        }
    }
    logs
}

/// Adds a problem for each damage in a piece, and returns the time up to which its lines prove
/// nothing. `None` if no line is in doubt.
fn report_damage(piece: &SourceLog, problems: &mut Vec<Problem>) -> Option<u64> {
    for (&damage, &line) in &piece.integrity.damage {
        let place = FileLine { file: piece.file.clone(), line };
        problems.push(Problem::DamagedLog { place, damage });
    }
    // Damaged rows may have wrong times, so disorder is reported only if no row is damaged.
    let disordered_until_ms = piece.copy.disordered_until_ms();
    if disordered_until_ms.is_some() && piece.integrity.damage.is_empty() {
        let file = piece.file.clone();
        problems.push(Problem::FailedExport { file, fault: ExportFault::ShuffledLog });
    }
    piece.integrity.unreliable_until_ms().max(disordered_until_ms)
}

/// The pieces of one log as one result, or as one each if they are too large to be joined.
fn scan_in_order(pieces: Vec<SourceLog>, problems: &mut Vec<Problem>) -> Vec<ScannedLog> {
    let is_rotated = pieces.len() > 1;
    if let Some(lost) = pieces.iter().find(|piece| piece.copy.is_lost) {
        if is_rotated || lost.copy.has_jumped_back {
            let file = lost.file.clone();
            problems.push(Problem::FailedExport { file, fault: ExportFault::UnorderedLog });
        }
    } else if is_rotated || !pieces[0].copy.order().is_sorted() {
        return vec![scan_again(&pieces)];
    }
    pieces.into_iter().map(as_read).collect()
}

/// Whether files that are sorted by time follow each other. Files with the same name are from
/// several machines.
fn are_of_one_log(pieces: &[SourceLog]) -> bool {
    let paths: BTreeSet<_> = pieces.iter().map(|piece| &piece.path).collect();
    let spans = pieces.iter().filter_map(|piece| piece.copy.span);
    paths.len() == pieces.len() && spans.is_sorted_by(|span, next| span.precedes(*next))
}

fn as_read(log: SourceLog) -> ScannedLog {
    ScannedLog::new(vec![log.file], log.path, log.scanner)
}

/// Scans the copies of the pieces as one log, which has the name of the newest.
fn scan_again(pieces: &[SourceLog]) -> ScannedLog {
    let mut scanner = LogScanner::default();
    for piece in pieces {
        piece.copy.replay(|kind, text| {
            scanner.scan_line(kind, &LogLine::parse(text), &piece.file);
        });
    }
    scanner.adopt_tool_messages(pieces.iter().map(|piece| &piece.scanner));

    let files = pieces.iter().map(|piece| piece.file.clone()).collect();
    let newest = pieces.last().expect("a log has a piece");
    ScannedLog::new(files, newest.path.clone(), scanner)
}

/// The path that a log had before its rotation, without `.log`. `None` for any other name.
///
/// TiKV, PD and TiDB write `tikv-2025-05-06T10-04-41.004.log`. TiFlash, older releases of TiKV and
/// logrotate append a time or a number to `.log`.
fn unrotated_path(path: &str) -> Option<String> {
    const TIME: &str = "-0000-00-00T00-00-00.000";
    let (stem, suffix) = path.trim_end_matches(".gz").rsplit_once(".log")?;
    // With more dots, the suffix is the address of a machine.
    let is_time_or_number = suffix.chars().all(|c| c.is_ascii_digit() || "-:._T".contains(c))
        && suffix.matches('.').count() <= 2;
    if !is_time_or_number {
        return None;
    }

    let is_time = |text: &str| text.replace(|c: char| c.is_ascii_digit(), "0") == TIME;
    match stem.split_at_checked(stem.len().saturating_sub(TIME.len())) {
        Some((name, time)) if is_time(time) => Some(name.to_owned()),
        Some(_) | None => Some(stem.to_owned()),
    }
}
