//! Text as Windows writes it is read whole, or named as unreadable.

use std::fs;

use crate::{TESTS, command, outcome};

const LOG_LINE: &str =
    "[2025/05/06 10:00:00.000 +00:00] [INFO] [server.rs:470] [\"TiKV is ready to serve\"]\r\n";

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

/// Two texts in one file, of which the first or the second is in UTF-16.
fn mixtures(first: &str, second: &str) -> [Vec<u8>; 4] {
    [
        [first.as_bytes(), &utf16(second)].concat(),
        [first.trim_end().as_bytes(), &utf16(second)].concat(),
        [first.as_bytes(), &utf16(&format!("\u{feff}{second}"))].concat(),
        [&utf16(&format!("\u{feff}{first}")), second.as_bytes()].concat(),
    ]
}

/// Calls the program beside a file `saved.txt` with this content.
fn call_with_file(line: &str, content: &[u8]) -> (Option<i32>, String) {
    outcome(&mut command(folder_with(content).path(), line))
}

fn folder_with(content: &[u8]) -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a folder can be made");
    fs::write(folder.path().join("saved.txt"), content).expect("a file can be written");
    folder
}

fn diagnose_healthy_cluster_with(content: &[u8]) -> (Option<i32>, String) {
    let folder = folder_with(content);
    let mut diagnose = command(folder.path(), "diagnose saved.txt");
    outcome(diagnose.arg(format!("{TESTS}/plans/healthy-tiflash")).env("COLUMNS", "1000"))
}

#[test]
fn a_log_that_changes_its_encoding_is_named_and_never_healthy() {
    // The long beginnings put the change beyond the reader's first buffer.
    let long = LOG_LINE.repeat(2_000);
    for first in [LOG_LINE, &long, &format!("日志\n{long}")] {
        for content in mixtures(first, LOG_LINE) {
            let (status, text) = diagnose_healthy_cluster_with(&content);

            assert_eq!(status, Some(2), "{text}");
            assert!(text.contains("saved.txt contains bytes that are not text"), "{text}");
        }
    }
}

#[test]
fn a_short_line_in_another_encoding_is_noticed() {
    let lines = ["[]\r\n", "[ ]\n", "null\n"];
    for content in lines.into_iter().flat_map(|line| mixtures(LOG_LINE, line)) {
        let (status, text) = diagnose_healthy_cluster_with(&content);

        assert_eq!(status, Some(2), "{text}");
    }
}

#[test]
fn wide_characters_a_cut_last_character_and_binary_files_are_not_garbled() {
    for content in [
        [LOG_LINE.as_bytes(), &"日志".as_bytes()[..4]].concat(),
        b"\x7FELF\x02\x01\0\0\xFF".to_vec(),
        utf16(&format!("\u{feff}{}\r\n上个月中午不可以\r\n{LOG_LINE}", "═".repeat(80))),
        [&b"%PDF-1.7\n/Title "[..], &utf16("Notes on the incident")].concat(),
    ] {
        let (status, text) = diagnose_healthy_cluster_with(&content);

        assert_eq!(status, Some(0), "{text}");
    }
}

#[test]
fn verify_drops_no_answer_that_was_appended_in_another_encoding() {
    let answers = fs::read_to_string(format!("{TESTS}/compat/c5760fc/solved-links.txt"));
    let answers = answers.expect("it is part of the project");
    for content in mixtures(&answers, &answers) {
        let (status, text) = call_with_file("verify saved.txt", &content);

        assert!(status == Some(64) && text.contains("changes in the middle"), "{text}");
    }
}

#[test]
fn the_console_reads_commands_in_every_encoding() {
    // One byte of 上 in UTF-16 is that of a line feed.
    let script = "\r\nstop store 1\r\n# 上线\r\nwait 1s\r\n";
    let expected = call_with_file("console < saved.txt", script.as_bytes());
    assert!(expected.0 == Some(0) && expected.1.contains("> wait 1s\n"), "{expected:?}");

    let marked = format!("\u{feff}{script}");
    let gbk = b"stop store 1\r\n# \xC9\xCF\xCF\xDF\r\nwait 1s\r\n";
    let big_endian = marked.encode_utf16().flat_map(u16::to_be_bytes).collect();
    for content in [utf16(&marked), big_endian, marked.into_bytes(), gbk.to_vec()] {
        assert_eq!(call_with_file("console < saved.txt", &content), expected);
    }
}

#[test]
fn other_garbled_files_are_named_and_never_healthy() {
    let zeros_from_crash = [LOG_LINE.as_bytes(), &[0; 100], b"\n", LOG_LINE.as_bytes()].concat();
    let windows_1252 = [b"# caf\xE9 \n", LOG_LINE.as_bytes()].concat();
    for content in [zeros_from_crash, windows_1252, utf16(LOG_LINE)] {
        let (status, text) = diagnose_healthy_cluster_with(&content);
        assert!(status == Some(2) && text.contains("contains bytes that are not text"), "{text}");
    }

    let (_, text) = call_with_file("verify saved.txt", &utf16("scenario x\n"));
    assert!(text.contains("save the text as UTF-8"), "{text}");
}
