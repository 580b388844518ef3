//! Finds students' answers and their senders in text that was copied from a chat or an e-mail.

use scenario::{MAX_LINK_CHARS, OpenedRun, Text, file_from_link, normalize_student_name};
use text::text;

use super::Submission;
use super::address::{find_addresses, is_class_address, is_code_char, leading_code};
use crate::{FileKind, with_line_feeds};

/// The most characters that are cut from a link's end, in case other text is attached to its code.
const MAX_ATTACHED_CHARS: usize = 16;

/// A longer word that has only the characters of a code is a piece of a link, and not a name.
const MAX_NAME_WORD_LEN: usize = 30;

/// The answers in pasted text, in order. A link that was wrapped over several lines is joined
/// again. A truncated link is listed as unreadable, and does not affect the next one.
pub fn find_submissions(pasted: &str) -> Vec<Submission> {
    let mut submissions = Vec::new();
    if is_run_file(pasted) {
        let file = Submission::from_file("", pasted);
        if file.opened.is_ok() {
            return vec![file];
        }
        // The file may be unreadable only because links were pasted with it.
        submissions.push(file);
    }
    submissions.extend(find_links(pasted));
    submissions
}

/// The answers in a file that has links, such as a chat or the export of a form. Empty if the file
/// has none, or has a format of RegionScope's own, such as that of a run. The file's `name` stands
/// in for an unknown sender.
pub fn find_links_in_file(name: &str, text: &str) -> Vec<Submission> {
    let has_own_format =
        FileKind::from_mark(text).is_some() || OpenedRun::from_file(name, text).is_ok();
    if has_own_format || find_links(text).is_empty() {
        return Vec::new();
    }
    let mut submissions = find_submissions(text);
    for submission in &mut submissions {
        if submission.sender.is_empty() && !submission.is_signed() {
            name.clone_into(&mut submission.sender);
        }
        submission.line = 0;
    }
    submissions
}

/// One answer for each address in the text.
fn find_links(pasted: &str) -> Vec<Submission> {
    let pasted = with_line_feeds(pasted);
    let words = split_words(&pasted);

    let mut submissions: Vec<Submission> = Vec::new();
    // The words since the previous address, which may name the sender.
    let mut preceding = Vec::new();
    let mut next_index = 0;
    while let Some(word) = words.get(next_index) {
        next_index += 1;
        if !word.is_address {
            preceding.push(*word);
            continue;
        }
        let (address, joined_count) = repair_link(word.text, &words[next_index..]);
        next_index += joined_count;

        let mut sender = find_sender(&preceding);
        preceding.clear();

        // The rest of the line belongs to this address, unless it has another one.
        let last_line = words[next_index - 1].line;
        let trailing_count =
            words[next_index..].iter().take_while(|next| next.line == last_line).count();
        let trailing = &words[next_index..next_index + trailing_count];
        if trailing.iter().all(|next| !next.is_address) {
            next_index += trailing_count;
            if sender.is_empty() {
                sender = extract_name(trailing);
            }
        }

        // One name before several links is the sender of all.
        if sender.is_empty()
            && let Some(previous) = submissions.last()
            && previous.line == word.line
        {
            sender.clone_from(&previous.sender);
        }

        submissions.push(Submission { line: word.line, sender, ..open_address(&address) });
    }
    submissions
}

fn open_address(address: &str) -> Submission {
    if scenario::course_from_link(address).is_some() {
        return Submission::handout_without_run();
    }
    match OpenedRun::from_address(address) {
        Some(opened) => Submission::new(opened),
        None if is_class_address(address) => Submission::handout_without_run(),
        None => Submission::new(Err(Text::from_fn(|lang| text!(lang, "class-no-run")))),
    }
}

fn is_run_file(text: &str) -> bool {
    text.lines().any(|line| line.starts_with("scenario "))
        && text.lines().any(|line| line.trim_end() == "run")
}

/// A word of the pasted text, with its line number. An address is a word of its own.
#[derive(Clone, Copy)]
struct ChatWord<'a> {
    line: usize,
    text: &'a str,
    is_address: bool,
}

/// Splits the text at white space and around addresses, and drops the `>` that begins the lines of
/// a quoted e-mail.
fn split_words(pasted: &str) -> Vec<ChatWord<'_>> {
    let mut words = Vec::new();
    for (text, line) in pasted.lines().zip(1..) {
        for text in text.trim_start_matches(['>', ' ']).split_whitespace() {
            let addresses = find_addresses(text);
            if addresses.is_empty() {
                words.push(ChatWord { line, text, is_address: false });
            }
            for (before, address) in addresses {
                if !before.is_empty() {
                    words.push(ChatWord { line, text: before, is_address: false });
                }
                words.push(ChatWord { line, text: address, is_address: true });
            }
        }
    }
    words
}

/// Repairs a link that does not decode. Returns the link, and the number of `following` words that
/// have become part of it. If nothing helps, the link stays as it is.
fn repair_link(link: &str, following: &[ChatWord<'_>]) -> (String, usize) {
    if !link.starts_with('v') || file_from_link(link).is_ok() {
        return (link.to_owned(), 0);
    }
    if let Some(joined) = join_wrapped_link(link, following) {
        return joined;
    }

    // A separator such as `--` or `%0A` looks like a part of the code. The link's checksum shows
    // where the code ends.
    let ends = link.char_indices().rev().take(MAX_ATTACHED_CHARS);
    let mut prefixes = ends.map(|(end, _)| &link[..end]);
    let trimmed = prefixes.find(|prefix| file_from_link(prefix).is_ok());
    (trimmed.unwrap_or(link).to_owned(), 0)
}

/// Appends `following` words to a wrapped link until it decodes. Returns the link and the number of
/// appended words.
fn join_wrapped_link(link: &str, following: &[ChatWord<'_>]) -> Option<(String, usize)> {
    let mut candidate = link.to_owned();
    for (word, count) in following.iter().zip(1..) {
        let piece = leading_code(word.text);
        candidate.push_str(piece);
        if piece.is_empty() || candidate.len() > MAX_LINK_CHARS || word.is_address {
            break;
        }
        if file_from_link(&candidate).is_ok() {
            return Some((candidate, count));
        }
        // The code has ended within this word, so it cannot continue in the next one.
        if piece.len() < word.text.len() {
            break;
        }
    }
    None
}

/// The sender of a link, from the words since the previous link; empty if none is found.
///
/// Chats print either `TIME NAME: MESSAGE`, or a heading with the name and time above the message.
fn find_sender(preceding: &[ChatWord<'_>]) -> String {
    let mut lines: Vec<_> = preceding.chunk_by(|a, b| a.line == b.line).collect();
    // The lines below the latest time are the message.
    if let Some(heading) = lines.iter().rposition(|line| line.iter().any(|word| is_time(word.text)))
    {
        lines.truncate(heading + 1);
    }

    // The name is on the last remaining line, or on the one above it.
    let mut names = lines.iter().rev().take(2).map(|line| extract_name(line));
    names.find(|name| !name.is_empty()).unwrap_or_default()
}

/// Extracts a name from a line: the words before any colon, without times, dates, and pieces of
/// links.
fn extract_name(words: &[ChatWord<'_>]) -> String {
    const NOISE: [&str; 12] =
        ["am", "pm", "today", "yesterday", "at", "-", "—", "上午", "下午", "今天", "昨天", ""];
    let is_punctuation = |c: char| "[]()<>,，#*\"'（）【】“”".contains(c);
    let is_noise = |word: &str| {
        let trimmed = word.trim_matches(is_punctuation).to_lowercase();
        let is_link_piece = (word.len() > MAX_NAME_WORD_LEN && word.chars().all(is_code_char))
            || word.contains("://");
        is_time(word) || is_date(&trimmed) || is_link_piece || NOISE.contains(&trimmed.as_str())
    };

    let remaining: Vec<&str> =
        words.iter().map(|word| word.text).filter(|word| !is_noise(word)).collect();
    let line = remaining.join(" ");
    let name = line.split([':', '：']).next().unwrap_or_default();
    normalize_student_name(name.trim_end_matches([' ', ',', '，', '<', '[', '(', '#']))
}

/// Whether the word contains a time, as in `10:32`, `[10:32:05]`, `9:41PM` or `下午3:05`.
fn is_time(word: &str) -> bool {
    let has_clock = |part: &[u8]| matches!(part, [b'0'..=b'9', b':', b'0'..=b'5', b'0'..=b'9']);
    word.as_bytes().windows(4).any(has_clock)
}

/// Whether the word is a date, such as `2026-12-25`, `25/12/26` or `2026年12月25日`.
fn is_date(word: &str) -> bool {
    let is_separator = |c: char| "/-.年月日".contains(c);
    word.chars().all(|c| c.is_ascii_digit() || is_separator(c))
        && word.matches(is_separator).count() >= 2
}
