//! The same lines of a log mean the same, however they were saved.

use cluster_files::{LogMessage, Problem, Snapshot};
use sim::StoreId;
use sim::health::Code;
use tests::exam::{self, report};
use tests::operator;

use super::recorded_steps::texts;

pub(super) type Files = Vec<(String, String)>;

pub(super) const REFUSAL: &str =
    r#"["store heartbeat failed"] [err="StoreTombstone(\"store is tombstone\")"]"#;
pub(super) const CRASH: &str = r#"[FATAL] [lib.rs:1] ["boom"]"#;
pub(super) const READY: &str = r#"[INFO] [server.rs:1] ["TiKV is ready to serve"]"#;
pub(super) const ROUTINE: &str = r#"[INFO] [raft.rs:1] ["became leader at term 7"]"#;

/// Lines of a log, each with its minute.
pub(super) fn log(lines: &[(u32, &str)]) -> String {
    let line = |(minute, rest): &(u32, &str)| {
        format!("[2025/05/06 10:{minute:02}:00.000 +08:00] {rest}\n")
    };
    lines.iter().map(line).collect()
}

fn read(files: &[(&str, &str)]) -> Snapshot {
    let files: Files =
        files.iter().map(|(name, text)| (name.to_string(), text.to_string())).collect();
    operator::read(&files)
}

fn shows_crash(files: &[(&str, &str)]) -> bool {
    read(files).log_matches.iter().any(|lines| lines.message == LogMessage::Panic)
}

fn newest_first(log: &str) -> String {
    log.lines().rev().map(|line| format!("{line}\n")).collect()
}

pub(super) fn with_logs(files: &Files, change: impl Fn(&str) -> String) -> Files {
    let save = |(name, text): &(String, String)| {
        (name.clone(), if name.ends_with(".log") { change(text) } else { text.clone() })
    };
    files.iter().map(save).collect()
}

#[test]
fn a_later_piece_ends_a_crash_under_each_name_that_rotation_gives() {
    let (old, new) = (log(&[(1, CRASH)]), log(&[(2, READY)]));
    for name in [
        "a/tikv-2025-05-06T10-01-30.000.log",
        "a/tikv.log.2025-05-06-10:01:30.123456",
        "a/tikv.log.1.gz",
        "a/tikv.log-20250506",
    ] {
        assert!(!shows_crash(&[("a/tikv.log", &new), (name, &old)]), "{name}");
    }
    for name in ["a/tikv.log", "b/tikv.log.1", "a/tikv-1.log", "a/tikv.log.10.0.1.1"] {
        assert!(shows_crash(&[("a/tikv.log", &new), (name, &old)]), "{name}");
    }
}

#[test]
fn the_start_of_another_node_ends_no_crash() {
    let crashed = log(&[(1, ROUTINE), (3, CRASH)]);
    let overlapping = log(&[(0, ROUTINE), (2, ROUTINE), (4, READY)]);
    assert!(shows_crash(&[("tikv.log.1", &crashed), ("tikv.log", &overlapping)]));
    for joined in [format!("{overlapping}{crashed}"), format!("{crashed}{overlapping}")] {
        assert!(read(&[("all.log", &joined)]).problems.iter().any(Problem::is_damaged_log));
    }

    let later = log(&[(4, READY), (5, ROUTINE)]);
    assert!(!shows_crash(&[("all.log", &format!("{later}{crashed}"))]));
    let with_prefix = |prefix: &str, log: &str| log.replace("[2025", &format!("{prefix}[2025"));
    for paste in [
        format!("{later}[root@b ~]# tail tikv.log\n{crashed}"),
        format!("Outputs of cat tikv.log on a:\n{later}Outputs of cat tikv.log on b:\n{crashed}"),
        with_prefix("a/tikv.log:7:", &later) + &with_prefix("b/tikv.log:", &crashed),
    ] {
        assert!(shows_crash(&[("paste", &paste)]), "{paste}");
    }
}

#[test]
fn a_repair_beside_a_log_that_is_sorted_still_counts() {
    let paste = newest_first(&log(&[(1, CRASH), (2, READY)]))
        + "removing stores [4] from configurations...\nsuccess\n";
    let matches = read(&[("paste", &paste)]).log_matches;
    let messages: Vec<_> = matches.iter().map(|lines| lines.message).collect();

    assert_eq!(messages, [LogMessage::RemovedOffline(StoreId(4))]);
}

#[test]
fn a_cut_line_swallows_nothing_and_its_end_is_no_refused_start() {
    let cut = log(&[(1, r#"[INFO] [a.rs:1] ["a line that was cut in its mess"#)]);
    let messages = |text: &str| -> Vec<_> {
        read(&[("tikv.log", text)]).log_matches.iter().map(|lines| lines.message).collect()
    };
    assert_eq!(messages(&format!("{cut}panic: boom\n")), [LogMessage::Fatal]);
    let crashed = log(&[(0, CRASH)]);
    let paste = format!("{}{cut}[root@b ~]# tail tikv.log\n{crashed}", log(&[(1, READY)]));
    assert_eq!(messages(&paste), [LogMessage::Panic], "the command parts two nodes' logs");
    assert_eq!(messages("bstone(\\\"store is tombstone\\\")\"]\n"), []);
}

mod random {
    use sim::prng::Prng;
    use tests::exam::cases::Case;

    use super::super::recorded_steps::folders;
    use super::*;

    /// The time of a line, to the second. It can be compared as text.
    fn second(line: &str) -> &str {
        line.get(..20).unwrap_or("")
    }

    /// Cuts a log into up to four pieces in a random order, each with its number. A piece covers
    /// several seconds, since neighbors within one second are not told from a race of threads.
    fn shuffled_pieces(log: &str, prng: &mut Prng) -> Vec<(usize, String)> {
        let lines: Vec<&str> = log.split_inclusive('\n').collect();
        let seconds: Vec<String> =
            lines.chunk_by(|a, b| second(a) == second(b)).map(<[&str]>::concat).collect();
        let mut pieces = Vec::new();
        let mut rest = seconds.as_slice();
        while rest.len() >= 6 && pieces.len() < 3 {
            let (piece, later) = rest.split_at(3 + prng.below(rest.len() - 5));
            pieces.push((pieces.len(), piece.concat()));
            rest = later;
        }
        pieces.push((pieces.len(), rest.concat()));
        for index in 1..pieces.len() {
            pieces.swap(index, prng.below(index + 1));
        }
        pieces
    }

    fn rotated(files: &Files, prng: &mut Prng) -> Files {
        let (logs, mut saved): (Files, Files) =
            files.iter().cloned().partition(|(name, _)| name.ends_with(".log"));
        for (name, log) in logs {
            let pieces = shuffled_pieces(&log, prng);
            for (number, piece) in &pieces {
                let age = pieces.len() - 1 - number;
                saved.push((
                    if age == 0 { name.clone() } else { format!("{name}.{age}") },
                    piece.clone(),
                ));
            }
        }
        saved
    }

    fn check_forms(files: &Files, seed: u64) {
        let prng = &mut Prng::new(seed);
        let expected = operator::read(files);
        assert!(expected.logs_read > 0, "seed {seed} has no log");

        // Nothing shows the order of lines that all have the same time.
        let reverse = |log: &str| {
            let time = |line: Option<&str>| line.and_then(|line| line.get(..24)).map(str::to_owned);
            let has_order = time(log.lines().next()) != time(log.lines().last());
            if has_order { newest_first(log) } else { log.to_owned() }
        };
        let join_pieces = |log: &str| {
            shuffled_pieces(log, &mut Prng::new(seed)).into_iter().map(|(_, piece)| piece).collect()
        };
        for (form, saved) in [
            ("newest first", with_logs(files, reverse)),
            ("rotated", rotated(files, prng)),
            ("pieces in one file", with_logs(files, join_pieces)),
        ] {
            let found = operator::read(&saved);
            let case = format!("seed {seed}, {form}");
            let differing =
                found.log_matches.iter().zip(&expected.log_matches).find(|(a, b)| a != b);
            assert_eq!(differing, None, "{case}");
            assert_eq!(found.log_matches.len(), expected.log_matches.len(), "{case}");
            assert_eq!(found.last_errors, expected.last_errors, "{case}");
            assert_eq!(found.problems, expected.problems, "{case}");
        }
    }

    #[test]
    fn recorded_logs_mean_the_same_in_every_form() {
        let has_log = |files: &Files| files.iter().any(|(name, _)| name.ends_with(".log"));
        let recordings: Vec<Files> = folders().into_iter().map(texts).filter(has_log).collect();
        for seed in seeds::sample(4, recordings.len() as u64) {
            check_forms(&recordings[seed as usize % recordings.len()], seed);
        }
    }

    #[test]
    fn simulated_logs_mean_the_same_in_every_form() {
        for seed in seeds::sample(20, 200) {
            let case = if seed % 4 == 0 {
                Case::with_returning_stores(seed)
            } else {
                Case::from_seed(seed)
            };
            check_forms(&operator::files(&mut case.run()), seed);
        }
    }
}

mod slow {
    use super::*;

    #[test]
    fn a_real_split_brain_is_found_newest_first() {
        let files = texts("trials/tombstones-run");
        let codes = |files: &Files| exam::codes(&report(&operator::read(files)).findings);
        let expected = codes(&files);
        assert_eq!(expected[0], Code::GivenUpStoreRuns.name());

        assert_eq!(codes(&with_logs(&files, newest_first)), expected);
    }
}
