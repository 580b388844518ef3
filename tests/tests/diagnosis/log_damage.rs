//! A damaged log gives the result of the clean one, or the report names the damage and is not
//! healthy. It never shows a message that the clean log lacks.

use cluster_files::problem::LogDamage;
use cluster_files::{LogMessage, Problem, Snapshot};
use sim::health::{Code, Health};
use tests::exam::{self, report};
use tests::operator;

use super::log_forms::{CRASH, Files, READY, REFUSAL, ROUTINE, log, with_logs};
use super::recorded_steps::texts;
use super::situation::{FIVE, Situation};

fn map_lines(log: &str, change: impl Fn(&str) -> String) -> String {
    log.lines().map(|line| change(line) + "\n").collect()
}

/// Cuts the lines as `less -S` does.
fn cut(log: &str, width: usize) -> String {
    map_lines(log, |line| line.chars().take(width).collect())
}

/// Wraps the lines, with a `separator` between rows. A copy may lack the spaces at their ends.
fn wrapped(log: &str, width: usize, separator: &str, is_trimmed: bool) -> String {
    map_lines(log, |line| {
        let chars: Vec<char> = line.chars().collect();
        let rows = chars.chunks(width).map(String::from_iter);
        let rows = rows.map(|row| if is_trimmed { row.trim_end().to_owned() } else { row });
        rows.collect::<Vec<_>>().join(separator)
    })
}

fn quoted(log: &str) -> String {
    map_lines(log, |line| format!("> {line}"))
}

fn curled(log: &str) -> String {
    log.replace("[\"", "[“").replace("=\"", "=“").replace("\"]", "”]")
}

fn in_json_field(log: &str, field: &str) -> String {
    map_lines(log, |line| serde_json::json!({ field: line }).to_string())
}

fn in_json_list(log: &str) -> String {
    serde_json::to_string_pretty(&log.lines().collect::<Vec<_>>()).expect("strings are JSON")
}

fn damaged_files(files: &Snapshot) -> Vec<&str> {
    let problems = files.problems.iter().filter(|problem| problem.is_damaged_log());
    problems.filter_map(Problem::damaged_file).collect()
}

fn beside_healthy_cluster(log: &str) -> Situation {
    Situation::after(FIVE, "wait 1s").without_logs().with("tikv.log", log)
}

#[test]
fn each_damage_is_named_with_its_first_line() {
    let refusal = format!("[ERROR] [pd.rs:1351] {REFUSAL}");
    let whole = log(&[(0, READY), (1, &refusal), (2, &refusal), (3, &refusal)]);
    let after_message = whole.lines().nth(1).and_then(|line| line.find(" [err")).expect("a field");
    let mut situation = beside_healthy_cluster(&whole);
    for (text, line, damage) in [
        (cut(&whole, 100), 2, LogDamage::Broken),
        (cut(&whole, after_message), 2, LogDamage::Broken),
        (cut(&whole, 20), 1, LogDamage::Broken),
        (quoted(&wrapped(&whole, 70, "\n", false)), 1, LogDamage::Broken),
        (wrapped(&whole, 100, "\n\n", true), 2, LogDamage::Broken),
        (whole.replace('\n', " "), 1, LogDamage::Joined),
        (curled(&whole), 1, LogDamage::CurlyQuotes),
        (whole.replace('"', "&quot;"), 1, LogDamage::Altered),
        (in_json_field(&whole, "MESSAGE"), 1, LogDamage::Packed),
    ] {
        situation = situation.without("tikv.log").with("tikv.log", &text);
        let files = operator::read(&situation.files);

        let [Problem::DamagedLog { place, damage: named }] = &files.problems[..] else {
            panic!("{:?}\n{text}", files.problems);
        };
        assert_eq!((place.line, *named), (line, damage), "{text}");
        assert_eq!((report(&files).health, &files.log_matches[..]), (Health::Unknown, &[][..]));
    }
    assert!(situation.masked().short().contains("packed into JSON"));
}

#[test]
fn text_between_two_lines_is_a_gap_unless_a_program_has_logged_it() {
    let around = |first: &str, row: &str| {
        format!("{}{row}\n{}", log(&[(0, READY), (1, first)]), log(&[(2, ROUTINE)]))
    };
    for row in ["... 5000 lines omitted ...", "--", "<snip>", "(later)"] {
        let situation = beside_healthy_cluster(&around(ROUTINE, row));
        assert_eq!(damaged_files(&operator::read(&situation.files)), ["tikv.log"], "{row}");
        assert_eq!(situation.health(), Health::Unknown, "{row}");
    }
    for row in ["", "May 06 10:01:30 tikv-1 systemd[1]: Reloading.", "$ tail tikv.log"] {
        assert_eq!(
            beside_healthy_cluster(&around(ROUTINE, row)).health(),
            Health::Healthy,
            "{row}"
        );
    }

    let restarted = log(&[(0, CRASH)]) + "...\n" + &log(&[(1, READY)]);
    assert_eq!(beside_healthy_cluster(&restarted).health(), Health::Unknown);

    let excerpt = log(&[(0, CRASH)]) + &around(ROUTINE, "...").replace(READY, ROUTINE);
    let files = operator::read(&[("tikv.log".to_owned(), excerpt)]);
    assert_eq!(files.log_matches[0].message, LogMessage::Panic, "a gap hides no fault");
}

#[test]
fn a_trace_does_not_end_with_the_tail_of_another_line() {
    let torn =
        "[WARN] [a.rs:1] [slow] [stack=\"main\n.rs:9] [\"boom\"] [backtrace=\"0: a\"] [at=b]";
    let situation = beside_healthy_cluster(&log(&[(0, READY), (1, torn), (2, ROUTINE)]));

    assert_eq!(damaged_files(&operator::read(&situation.files)), ["tikv.log"]);
}

#[test]
fn a_last_line_that_is_cut_within_its_level_is_still_a_crash() {
    for level in ["[F", "[FATAL", "[FATAL]"] {
        let situation = beside_healthy_cluster(log(&[(0, READY), (1, level)]).trim_end());
        let files = operator::read(&situation.files);
        assert_eq!(files.log_matches[0].message, LogMessage::Fatal, "{level}");
    }
}

#[test]
fn only_the_newest_piece_of_a_log_may_end_within_a_line() {
    let older = log(&[(0, READY), (1, r#"[ERROR] [pd.rs:1] ["store heart"#)]);
    let situation = beside_healthy_cluster(&log(&[(2, ROUTINE)])).with("tikv.log.1", &older);

    assert_eq!(damaged_files(&operator::read(&situation.files)), ["tikv.log.1"]);
}

#[test]
fn an_export_of_a_log_collector_is_named() {
    let hits = r#"{"hits": [{"level": "FATAL", "message": "boom", "@timestamp": "2025-05-06"}]}"#;
    let situation = beside_healthy_cluster(&log(&[(0, READY)])).with("search.json", hits);

    assert_eq!(damaged_files(&operator::read(&situation.files)), ["search.json"]);
}

#[test]
fn a_stack_trace_is_no_damage() {
    let unfolded = "[FATAL] [lib.rs:1] [\"boom\"] [backtrace=\"   0: tikv_util::set_panic_hook\n\
                    \x20            at src/lib.rs:500\n   1: <[u8]>::get\n\"] [location=a.rs:1]";
    let of_go = format!("{CRASH}\ngoroutine 1 [running]:\nmain.main()\n\t/pd/main.go:10 +0x1");
    for crash in [unfolded, &of_go] {
        let crashed = log(&[(0, ROUTINE), (0, crash), (0, ROUTINE)]);
        let findings = report(&operator::read(&beside_healthy_cluster(&crashed).files)).findings;
        assert_eq!(exam::codes(&findings), ["store-panic"], "{crash}");

        let restarted = crashed + &log(&[(1, READY)]);
        assert_eq!(beside_healthy_cluster(&restarted).health(), Health::Healthy, "{crash}");
    }
}

#[test]
fn a_long_line_that_a_container_runtime_has_split_is_no_damage() {
    let config = format!(r#"[INFO] [a.rs:1] ["using config"] [config="{}"]"#, "a b".repeat(12_000));
    let whole = log(&[(0, READY), (1, &config), (2, ROUTINE)]);
    let (mut docker, mut containerd) = (String::new(), String::new());
    for part in whole.split_inclusive('\n').flat_map(|line| line.as_bytes().chunks(16 * 1024)) {
        let part = String::from_utf8_lossy(part);
        let tag = if part.ends_with('\n') { "F" } else { "P" };
        docker += &format!("{}\n", serde_json::json!({"log": part, "stream": "stdout"}));
        containerd += &format!("2025-05-06T02:00:01Z stdout {tag} {}\n", part.trim_matches('\n'));
    }

    for text in [docker, containerd] {
        let situation = beside_healthy_cluster(&text);
        assert_eq!(situation.health(), Health::Healthy, "{}", situation.short());
    }
}

#[test]
fn only_the_faults_after_the_damage_count() {
    let torn = r#"[INFO] [server.rs:1] ["TiKV is rea"#;
    let messages = |lines: &[(u32, &str)]| -> Vec<_> {
        let files = operator::read(&[("tikv.log".to_owned(), log(lines))]);
        assert_eq!(damaged_files(&files), ["tikv.log"]);
        files.log_matches.iter().map(|lines| lines.message).collect()
    };

    assert_eq!(messages(&[(1, torn), (2, CRASH), (3, ROUTINE)]), [LogMessage::Panic]);
    assert_eq!(messages(&[(1, CRASH), (2, torn), (3, ROUTINE)]), []);
    assert_eq!(messages(&[(3, ROUTINE), (2, torn), (1, CRASH)]), [], "newest first");
}

#[test]
fn a_cut_number_names_no_store() {
    let failure = r#"[ERROR] [a.rs:1] ["wait connect timeout"] [store_id=50"#;
    let files = operator::read(&[("tikv.log".to_owned(), log(&[(1, failure)]))]);

    assert!(files.log_matches.iter().all(|lines| lines.message.store().is_none()));
}

#[test]
fn a_main_log_without_a_line_rules_out_healthy() {
    for text in ["", "<html>Not found</html>\n"] {
        assert_eq!(beside_healthy_cluster(text).health(), Health::Unknown, "{text}");
    }
    let health_beside = |log| beside_healthy_cluster("").without("tikv.log").with(log, "").health();
    assert_eq!(health_beside("tikv-2.log"), Health::Unknown);
    assert_eq!(health_beside("tikv_stderr.log"), Health::Healthy);
}

mod random {
    use std::collections::BTreeSet;

    use sim::StoreId;
    use sim::prng::Prng;
    use tests::exam::cases::Case;

    use super::super::recorded_steps::folders;
    use super::*;

    type Change<'a> = &'a dyn Fn(&str) -> String;

    /// Shuffles groups of lines. Those of neighboring seconds stay together, since their order
    /// cannot be told from a race of threads.
    fn shuffled(log: &str, prng: &mut Prng) -> String {
        let second = |line: &str| -> Option<u64> {
            let parts = line.get(12..20)?.split(':').map(|part| part.parse::<u64>().ok());
            parts.reduce(|sum, part| Some(sum? * 60 + part?))?
        };
        let are_neighbors = |line: &&str, next: &&str| {
            second(line).zip(second(next)).is_none_or(|(time, next)| time.abs_diff(next) <= 1)
        };
        let lines: Vec<&str> = log.split_inclusive('\n').collect();
        let mut groups: Vec<String> = lines.chunk_by(are_neighbors).map(<[&str]>::concat).collect();
        for index in 1..groups.len() {
            groups.swap(index, prng.below(index + 1));
        }
        groups.concat()
    }

    /// The same files with each kind of damage in their logs.
    fn damaged_copies(files: &Files, seed: u64) -> Vec<(String, Files)> {
        let prng = &mut Prng::new(seed);
        let width = 20 + prng.below(200);
        let is_trimmed = prng.once_in(2);
        let row_separator = prng.one_of(&["\n", "\r\n", "\n\n"]);
        let line_separator = prng.one_of(&[" ", "", "\\n"]);
        let escaped_quote = prng.one_of(&["&quot;", "\\\"", "\"\""]);

        // A log of which only the last line is cut is whole, and ends earlier.
        let cut_but_last = |log: &str| {
            let (earlier, last) = log.trim_end().rsplit_once('\n').unwrap_or(("", log.trim_end()));
            cut(earlier, width) + last + "\n"
        };
        let wrap = |log: &str| wrapped(log, width, row_separator, is_trimmed);
        let forms: [(&str, Change<'_>); 11] = [
            ("cut", &cut_but_last),
            ("wrapped", &wrap),
            ("quoted", &quoted),
            ("wrapped and quoted", &|log| quoted(&wrap(log))),
            ("joined", &|log| log.trim_end().replace('\n', line_separator)),
            ("shuffled", &|log| shuffled(log, &mut Prng::new(seed))),
            ("curled", &curled),
            ("escaped", &|log| log.replace('"', escaped_quote)),
            ("in journald's JSON", &|log| in_json_field(log, "MESSAGE")),
            ("in Docker's JSON", &|log| in_json_field(log, "log")),
            ("in a JSON list", &in_json_list),
        ];
        let copy = |(name, form): (&str, &dyn Fn(&str) -> String)| {
            (format!("seed {seed}, {name}, width {width}"), with_logs(files, form))
        };
        forms.into_iter().map(copy).collect()
    }

    /// The messages of one log, with their counts and their last times.
    fn messages(files: &Snapshot, log: &str) -> Vec<(LogMessage, u64, Option<u64>)> {
        let of_log = files.log_matches.iter().filter(|lines| lines.file == log);
        of_log.map(|lines| (lines.message, lines.count, lines.last_ms)).collect()
    }

    /// The messages that can name a cause. The lines after the damage may not name their writer.
    fn causes(messages: &[(LogMessage, u64, Option<u64>)]) -> BTreeSet<LogMessage> {
        let mut causes = BTreeSet::new();
        for (message, ..) in messages {
            if let LogMessage::HeartbeatFailed(_) = message {
                causes.insert(LogMessage::HeartbeatFailed(StoreId(0)));
            } else if *message != LogMessage::UnexplainedError {
                causes.insert(*message);
            }
        }
        causes
    }

    /// Returns how many copies had a log that was named as damaged.
    fn check_damage(files: &Files, seed: u64) -> usize {
        let clean = operator::read(files);
        assert!(clean.logs_read > 0 && damaged_files(&clean).is_empty(), "seed {seed}");

        let mut named = 0;
        for (case, copy) in damaged_copies(files, seed) {
            let found = operator::read(&copy);
            let damaged = damaged_files(&found);
            for (log, _) in files.iter().filter(|(name, _)| name.ends_with(".log")) {
                let (shown, expected) = (messages(&found, log), messages(&clean, log));
                if damaged.contains(&log.as_str()) {
                    let is_subset = causes(&shown).is_subset(&causes(&expected));
                    assert!(is_subset, "{case}: {log}: {shown:?}\n{expected:?}");
                } else {
                    assert_eq!(shown, expected, "{case}: {log}");
                }
            }
            if damaged.is_empty() {
                assert_eq!(found.problems, clean.problems, "{case}");
            } else {
                named += 1;
                assert_ne!(report(&found).health, Health::Healthy, "{case}");
            }
        }
        named
    }

    #[test]
    fn a_damaged_log_gives_the_clean_result_or_is_named() {
        let has_log = |files: &Files| files.iter().any(|(name, _)| name.ends_with(".log"));
        let recordings: Vec<Files> = folders().into_iter().map(texts).filter(has_log).collect();
        for seed in seeds::sample(8, 400) {
            let files = match seed % 4 {
                0 => recordings[seed as usize / 4 % recordings.len()].clone(),
                1 => operator::files(&mut Case::with_returning_stores(seed).run()),
                _ => operator::files(&mut Case::from_seed(seed).run()),
            };
            assert!(check_damage(&files, seed) >= 4, "seed {seed}: hardly any copy is damaged");
        }
    }
}

mod slow {
    use super::*;

    #[test]
    fn a_cut_first_or_last_line_is_no_damage() {
        let files = texts("trials/tombstones-run");
        let first_code = |files: &Snapshot| report(files).findings[0].code;
        for lost in [1, 7, 30, 45, 60, 75] {
            let ends_cut = with_logs(&files, |log| log[lost..log.len() - lost].to_owned());
            let read = operator::read(&ends_cut);

            assert_eq!((damaged_files(&read), first_code(&read)), (vec![], Code::GivenUpStoreRuns));
        }
    }
}
