//! Finds learners' answers and their senders in text that was copied from a chat or an e-mail.
//!
//! An answer is a *link*, which is a version such as `v2.` followed by a base64url *code*, or a
//! short address with `?incident=`. *Address* stands for either.

use scenario::{MAX_LINK_CHARS, OpenedRun, Text, file_from_link, normalize_learner_name};
use text::text;

use super::Submission;

/// A link without a `#` before it needs a code of this length, to tell it from a release such as
/// `v8.5.8`.
const MIN_BARE_CODE_LEN: usize = 12;

/// A longer word that has only the characters of a code is a piece of a link, and not a name.
const MAX_NAME_WORD_LEN: usize = 30;

/// The answers in pasted text, in order. A link that was wrapped over several lines is joined
/// again. A truncated link is listed as unreadable, and does not affect the next one.
pub fn find_submissions(pasted: &str) -> Vec<Submission> {
    let pasted = pasted.trim_start_matches('\u{feff}');
    if is_run_file(pasted) {
        return vec![Submission::from_file("", pasted)];
    }

    // Old Mac programs end lines with a carriage return alone.
    let pasted = pasted.replace("\r\n", "\n").replace('\r', "\n");
    let words = split_words(&pasted);

    let mut submissions = Vec::new();
    // The words since the previous address, which may name the sender.
    let mut preceding = Vec::new();
    let mut next_index = 0;
    while let Some(word) = words.get(next_index) {
        next_index += 1;
        let Some((prefix, address)) = find_address(word.text) else {
            preceding.push(*word);
            continue;
        };
        let (address, joined_count) = join_wrapped_link(address, &words[next_index..]);
        next_index += joined_count;

        preceding.push(ChatWord { text: prefix, ..*word });
        let mut sender = find_sender(&preceding);
        preceding.clear();

        // The rest of the line belongs to this address, unless it has another one.
        let last_line = words[next_index - 1].line;
        let trailing_count =
            words[next_index..].iter().take_while(|next| next.line == last_line).count();
        let trailing = &words[next_index..next_index + trailing_count];
        if trailing.iter().all(|next| find_address(next.text).is_none()) {
            next_index += trailing_count;
            if sender.is_empty() {
                sender = extract_name(trailing);
            }
        }

        // A link to a course is the trainer's own message, and not an answer.
        if scenario::course_from_link(&address).is_some() {
            continue;
        }
        let no_run = || Err(Text::from_fn(|lang| text!(lang, "class-no-run")));
        let opened = OpenedRun::from_address(&address).unwrap_or_else(no_run);
        submissions.push(Submission { line: word.line, sender, opened });
    }
    submissions
}

fn is_run_file(text: &str) -> bool {
    text.lines().any(|line| line.starts_with("scenario "))
        && text.lines().any(|line| line.trim_end() == "run")
}

/// A word of the pasted text, with its line number.
#[derive(Clone, Copy)]
struct ChatWord<'a> {
    line: usize,
    text: &'a str,
}

/// Splits the text at white space, and drops the `>` that begins the lines of a quoted e-mail.
fn split_words(pasted: &str) -> Vec<ChatWord<'_>> {
    let words = pasted.lines().zip(1..).flat_map(|(text, line)| {
        text.trim_start_matches(['>', ' '])
            .split_whitespace()
            .map(move |text| ChatWord { line, text })
    });
    words.collect()
}

/// Whether `c` can occur in a link's code, including percent escapes and invisible break hints.
fn is_code_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '%' | '\u{ad}' | '\u{200b}')
}

/// The longest prefix of `text` that could be part of a link's code.
fn leading_code(text: &str) -> &str {
    text.split(|c| !is_code_char(c)).next().unwrap_or_default()
}

/// Finds a RegionScope address in a word. Returns the text before the URL, and the part of the URL
/// that holds the run. Chinese has no spaces, so a word can be a whole message.
fn find_address(word: &str) -> Option<(&str, String)> {
    let text_before = |start: usize| &word[..word.find("http").unwrap_or(start).min(start)];

    // Take the longest link, because a chat may show a shortened one before the whole one.
    let links =
        word.match_indices('v').filter_map(|(start, _)| Some((start, link_at(word, start)?)));
    if let Some((start, link)) = links.max_by_key(|(_, link)| link.len()) {
        return Some((text_before(start), link));
    }

    // Otherwise look for a short address, or for a URL of one of our pages that has lost its run.
    let is_our_page = ["/course/", "/lab/"].iter().any(|page| word.contains(page));
    let start = match word.find('?') {
        Some(start) if word.contains("incident=") => start,
        _ if is_our_page => word.find("http")?,
        _ => return None,
    };
    let address = word[start..].split(|c: char| !c.is_ascii() || c == '|').next()?;
    Some((text_before(start), address.to_owned()))
}

/// The link that begins with the `v` at the byte offset `start` of `word`, if there is one.
fn link_at(word: &str, start: usize) -> Option<String> {
    let (before, link) = word.split_at(start);
    let (version, rest) = link.split_at_checked("v2.".len())?;
    let [_, b'0'..=b'9', b'.'] = version.as_bytes() else { return None };

    let code = leading_code(rest);
    let is_fragment = before.ends_with('#') || before.ends_with("%23");
    let is_bare_link = !before.ends_with(is_code_char) && code.len() >= MIN_BARE_CODE_LEN;
    (is_fragment || is_bare_link).then(|| format!("{version}{code}"))
}

/// Repairs a link that was wrapped, by appending `following` words until it decodes. Returns the
/// link and the number of appended words. If nothing helps, the link stays as it is.
fn join_wrapped_link(link: String, following: &[ChatWord<'_>]) -> (String, usize) {
    if !link.starts_with('v') || file_from_link(&link).is_ok() {
        return (link, 0);
    }

    let mut candidate = link.clone();
    for (word, count) in following.iter().zip(1..) {
        let piece = leading_code(word.text);
        candidate.push_str(piece);
        if piece.is_empty() || candidate.len() > MAX_LINK_CHARS || find_address(word.text).is_some()
        {
            break;
        }
        if file_from_link(&candidate).is_ok() {
            return (candidate, count);
        }
        // The code has ended within this word, so it cannot continue in the next one.
        if piece.len() < word.text.len() {
            break;
        }
    }
    (link, 0)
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
    normalize_learner_name(name.trim_end_matches([' ', ',', '，', '<', '[', '(', '#']))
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
