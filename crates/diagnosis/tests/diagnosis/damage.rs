//! Damaged, hostile and enormous input: neither the reader nor the diagnosis panics or hangs.
//!
//! The damage is drawn from a seed: a failure names it. `FUZZ_SEEDS` and `FUZZ_FROM` in the
//! environment ask for more; `cargo xtask fuzz` sets them. `FUZZ_FOLDERS` has the whole paths of
//! folders whose files are damaged, too, with `:` between them.

use std::io::{BufReader, Read};
use std::path::Path;
use std::{env, fs};

use cluster_files::{Reader, Snapshot};
use diagnosis::{PlanReport, Report, ReportOptions};
use sim::prng::Prng;
use text::Lang;

use crate::samples::random::sample;
use crate::samples::{read, saved, shapes, written};

/// How much of a file is damaged: enough for some dozens of Regions.
const LONGEST: usize = 16 << 10;

/// What has broken readers before, here and elsewhere.
const HARM: [&[u8]; 38] = [
    b"0",
    b"-1",
    b"18446744073709551616",
    b"1e999",
    b"\xFF\xFE",
    b"\xC3\x28",
    b"\0",
    b"\x1B[",
    b"\\",
    b"\\u",
    b"\\ud800",
    b"\"",
    b"{",
    b"}",
    b"[",
    b"]",
    b"[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[",
    b"|",
    b"+-",
    b"*** 1. row ***",
    b"\t",
    b"\n",
    b"\r",
    b"...",
    b"#",
    b"null",
    b"\"peers\":",
    b"\"regions\":",
    b",",
    b";",
    b"\xC2\xA0",
    b"\xB6\xA9",
    b"\xE2\x80\x9C",
    b"99999999999999999999.9PiB",
    b"\nEmpty set\n",
    b"\nTABLE_ID,REPLICA_COUNT\n",
    b"] [FATAL] [",
    b"7800000174800000FF0000000065000000FC",
];

/// Adds the beginning of each file in a folder, and in its folders.
fn add_files(folder: &Path, corpus: &mut Vec<Vec<u8>>) {
    let entries = fs::read_dir(folder).unwrap_or_else(|e| panic!("{}: {e}", folder.display()));
    let entries = entries.map(|entry| entry.expect("a folder can be listed").path());
    let mut paths: Vec<_> = entries.collect();
    paths.sort();
    for path in paths {
        if path.is_dir() {
            add_files(&path, corpus);
        } else {
            let mut text = fs::read(&path).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
            text.truncate(LONGEST);
            corpus.push(text);
        }
    }
}

/// A text with a few things gone wrong in it.
fn damaged(corpus: &[Vec<u8>], prng: &mut Prng) -> Vec<u8> {
    let mut text = corpus[prng.below(corpus.len())].clone();
    for _ in 0..=prng.below(6) {
        let (a, b) = (prng.below(text.len() + 1), prng.below(text.len() + 1));
        let (from, to) = (a.min(b), a.max(b).min(a.min(b) + 80));
        match prng.below(7) {
            0 => drop(text.drain(from..to)),
            1 => {
                let again = text[from..to].to_vec();
                drop(text.splice(to..to, again));
            }
            2 => text.truncate(from),
            3 => {
                let harm = HARM[prng.below(HARM.len())];
                drop(text.splice(from..from, harm.iter().copied()));
            }
            4 => {
                let other = &corpus[prng.below(corpus.len())];
                let at = prng.below(other.len() + 1);
                drop(text.splice(from..to, other[at..].iter().take(400).copied()));
            }
            5 if from < text.len() => text[from] = prng.below(256) as u8,
            _ => {
                let digit = b'0' + prng.below(10) as u8;
                if let Some(byte) = text.iter_mut().skip(from).find(|byte| byte.is_ascii_digit()) {
                    *byte = digit;
                }
            }
        }
    }
    text
}

/// What holds whatever was read: also, a plan can be made of it.
fn check(snapshot: &Snapshot) {
    assert!(
        snapshot.regions_with_ranges().is_sorted_by(|a, b| a.start < b.start && !a.overlaps(b))
    );
    for region in &snapshot.regions {
        let is_alone =
            |at: usize| region.peers[..at].iter().all(|peer| peer.store != region.peers[at].store);
        assert!((0..region.peers.len()).all(is_alone), "{region:?}");
    }
    // What was written is read as the same, and masking never fails.
    let written = written(snapshot);
    let mut again = read(&[("again", written.as_bytes())]);
    again.problems = snapshot.problems.clone();
    // The name of the cluster, the list of logs and their lines are never written.
    again.cluster_name = snapshot.cluster_name.clone();
    again.log_paths = snapshot.log_paths.clone();
    again.last_errors = snapshot.last_errors.clone();
    for (read, original) in again.log_matches.iter_mut().zip(&snapshot.log_matches) {
        read.quote = original.quote.clone();
        read.frequent_errors = original.frequent_errors.clone();
    }
    // A damaged name may have a dot or a blank where none can be.
    again.table_names = snapshot.table_names.clone();
    again.partitions = snapshot.partitions.clone();
    assert!(again == *snapshot, "{written}\n{snapshot:#?}\n{again:#?}");
    drop(snapshot.clone().masked());
    for problem in &snapshot.problems {
        assert!(Lang::ALL.into_iter().all(|lang| !problem.text(lang).is_empty()));
    }
    let report = Report::new(snapshot, &ReportOptions::default());
    assert!(
        !PlanReport::from_report(&report).facts.is_empty()
            && !diagnosis::report::lines::diagnosis(&report).is_empty()
    );
}

mod slow {
    use super::*;

    /// Each takes as long as its length, and no more memory than the reader's limits.
    #[test]
    fn endless_input_of_one_kind_is_read_to_its_end() {
        let patterns = [
            "[",
            "{",
            "\"",
            "7",
            "-",
            ".",
            "#",
            ",",
            " ",
            "\n",
            "\\",
            "|",
            "\t",
            "@",
            "a",
            "{}",
            "[[]",
            "{\"a\":",
            "\"a\":@",
            "[\n",
            "...\n",
            "|\n",
            "\"a\",\n",
            "* row *\n",
            "{\"peers\":[",
            "{\"id\":1,\"peers\":[]}",
            "{\"count\":9,\"regions\":[]}\n",
            "\x1B",
            "> ",
            "`",
            "\"peers\":[{\"id\":1},",
            "TABLE_ID,REPLICA_COUNT\n",
            "TABLE_ID,TABLE_NAME\n1,\"\n\"\"\n\"\"\n",
            "*** 1. row ***\nA: 1\n",
            "select a\n",
            "\u{A0}",
        ];
        for pattern in seeds::sample_of(patterns) {
            let text = pattern.repeat((1 << 18) / pattern.len());
            let endless = BufReader::new(text.as_bytes().chain(text.as_bytes()));
            let mut reader = Reader::default();
            reader.read("endless", endless).expect("a text in memory can be read");
            check(&reader.finish());
        }
    }
}

mod random {
    use super::*;

    #[test]
    fn damaged_files_are_read_as_far_as_they_go() {
        let mut corpus: Vec<Vec<u8>> = shapes::all().into_iter().map(String::into_bytes).collect();
        for rows in &sample(&mut Prng::new(1)).results {
            corpus.extend(saved::FORMS.map(|form| saved::printed(rows, form).into_bytes()));
        }
        corpus.extend(
            shapes::all().iter().map(|it| written(&read(&[("it", it.as_bytes())])).into_bytes()),
        );
        for folder in env::var_os("FUZZ_FOLDERS").iter().flat_map(env::split_paths) {
            add_files(&folder, &mut corpus);
        }
        for seed in seeds::sample(500, 2_000) {
            let mut prng = Prng::new(seed);
            let files = [(); 2].map(|()| {
                let text = damaged(&corpus, &mut prng);
                match prng.below(40) {
                    0 => damaged(&[saved::packed(&[("it", &text)], &mut prng)], &mut prng),
                    1 => damaged(
                        &[saved::encoded(&String::from_utf8_lossy(&text), &mut prng)],
                        &mut prng,
                    ),
                    _ => text,
                }
            });
            let caught =
                std::panic::catch_unwind(|| check(&read(&[("a", &files[0]), ("b", &files[1])])));
            let [a, b] = files.each_ref().map(|file| String::from_utf8_lossy(file));
            assert!(caught.is_ok(), "seed {seed}:\n{a}\nand\n{b}");
        }
    }
}
