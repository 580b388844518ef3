//! Finds links and their senders in text that was copied from a chat or a mail.

use scenario::{MAX_LINK_CHARS, Opened, Text, file_in_link, learner_name};
use text::text;

use super::Submission;

/// The answers in a text, in order. A link that was wrapped is joined again. One that was cut is
/// listed as unreadable, and takes nothing from the next.
pub fn split(pasted: &str) -> Vec<Submission> {
    let pasted = pasted.trim_start_matches('\u{feff}');
    let has_line = |test: fn(&str) -> bool| pasted.lines().any(test);
    if has_line(|line| line.starts_with("scenario ")) && has_line(|line| line.trim_end() == "run") {
        return vec![Submission::file("", pasted)];
    }
    // Old Mac programs end lines with a carriage return alone.
    let pasted = pasted.replace("\r\n", "\n").replace('\r', "\n");
    let words = pasted.lines().zip(1..).flat_map(|(text, line)| {
        text.trim_start_matches(['>', ' ']).split_whitespace().map(move |text| Word { line, text })
    });
    let words: Vec<Word<'_>> = words.collect();
    let (mut submissions, mut before, mut at) = (Vec::new(), Vec::new(), 0);
    while let Some(word) = words.get(at) {
        at += 1;
        let Some((prefix, address)) = address_in(word.text) else {
            before.push(*word);
            continue;
        };
        let (address, pieces) = joined(address, &words[at..]);
        at += pieces;
        before.push(Word { text: prefix, ..*word });
        let mut sender = sender(&before);
        before.clear();
        // The rest of the line belongs to this link, unless it has another.
        let line = words[at - 1].line;
        let rest = Vec::from_iter(words[at..].iter().take_while(|next| next.line == line).copied());
        if rest.iter().all(|next| address_in(next.text).is_none()) {
            at += rest.len();
            if sender.is_empty() {
                sender = name_in(&rest);
            }
        }
        // The link of a course is the trainer's own message, and nobody's answer.
        if scenario::course_in_link(&address).is_some() {
            continue;
        }
        let missing = || Err(Text::of(|lang| text!(lang, "class-no-run")));
        let opened = Opened::from_address(&address).unwrap_or_else(missing);
        submissions.push(Submission { line: word.line, sender, opened });
    }
    submissions
}

#[derive(Clone, Copy)]
struct Word<'a> {
    line: usize,
    text: &'a str,
}

/// The characters of a link's code, also escaped or with invisible hints for line breaking.
fn is_code(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '%' | '\u{ad}' | '\u{200b}')
}

fn code_at(text: &str) -> &str {
    text.split(|c| !is_code(c)).next().unwrap_or_default()
}

/// The text before an address of RegionScope, and the part of the address that holds the run.
/// Chinese has no spaces, so a word can be a whole message.
fn address_in(word: &str) -> Option<(&str, String)> {
    let prefix = |start: usize| &word[..word.find("http").unwrap_or(start).min(start)];
    let links = word.match_indices('v').filter_map(|(start, _)| {
        let (version, rest) = (word.get(start..start + 3)?, word.get(start + 3..)?);
        let [_, b'0'..=b'9', b'.'] = version.as_bytes() else { return None };
        let is_fragment = word[..start].ends_with('#') || word[..start].ends_with("%23");
        // Without `#`, the length tells a link from a release such as `v8.5.8`.
        let is_bare = !word[..start].ends_with(is_code) && 12 <= code_at(rest).len();
        (is_fragment || is_bare).then(|| (start, format!("{version}{}", code_at(rest))))
    });
    // A chat may show a shortened link before the whole one.
    if let Some((start, link)) = links.max_by_key(|(_, link)| link.len()) {
        return Some((prefix(start), link));
    }
    let is_ours = ["/course/", "/lab/"].iter().any(|page| word.contains(page));
    let start = match word.find('?') {
        Some(start) if word.contains("incident=") => start,
        _ => word.find("http").filter(|_| is_ours)?,
    };
    let address = word[start..].split(|c: char| !c.is_ascii() || c == '|').next()?;
    Some((prefix(start), address.to_owned()))
}

/// The link with as many of the next words as make it whole, and their number.
fn joined(link: String, next: &[Word<'_>]) -> (String, usize) {
    if !link.starts_with('v') || file_in_link(&link).is_ok() {
        return (link, 0);
    }
    let mut longer = link.clone();
    for (word, count) in next.iter().zip(1..) {
        let piece = code_at(word.text);
        longer.push_str(piece);
        if piece.is_empty() || MAX_LINK_CHARS < longer.len() || address_in(word.text).is_some() {
            break;
        }
        if file_in_link(&longer).is_ok() {
            return (longer, count);
        }
        if piece.len() < word.text.len() {
            break;
        }
    }
    (link, 0)
}

/// The sender of a link, from the words since the link before. The last of them is on its line.
///
/// Chats print either `TIME NAME: MESSAGE`, or a heading with the name and time above the message.
fn sender(before: &[Word<'_>]) -> String {
    let lines = Vec::from_iter(before.chunk_by(|a, b| a.line == b.line));
    let heading = lines.iter().rposition(|line| line.iter().any(|word| is_time(word.text)));
    let candidates = lines[..heading.map_or(lines.len(), |heading| heading + 1)].iter().rev();
    candidates.take(2).map(|line| name_in(line)).find(|name| !name.is_empty()).unwrap_or_default()
}

/// The words before a colon, without times, dates, and pieces of links.
fn name_in(words: &[Word<'_>]) -> String {
    const NOISE: [&str; 12] =
        ["am", "pm", "today", "yesterday", "at", "-", "—", "上午", "下午", "今天", "昨天", ""];
    let is_mark = |c: char| "[]()<>,，#*\"'（）【】“”".contains(c);
    let is_noise = |word: &&str| {
        let bare = word.trim_matches(is_mark).to_lowercase();
        let is_piece = 30 < word.len() && word.chars().all(is_code) || word.contains("://");
        is_time(word) || is_date(&bare) || is_piece || NOISE.contains(&bare.as_str())
    };
    let kept = Vec::from_iter(words.iter().map(|word| word.text).filter(|word| !is_noise(word)));
    let kept = kept.join(" ");
    let name = kept.split([':', '：']).next().unwrap_or_default();
    learner_name(name.trim_end_matches([' ', ',', '，', '<', '[', '(', '#']))
}

/// `10:32`, `[10:32:05]`, `9:41PM` or `下午3:05`.
fn is_time(word: &str) -> bool {
    let has_clock = |part: &[u8]| matches!(part, [b'0'..=b'9', b':', b'0'..=b'5', b'0'..=b'9']);
    word.as_bytes().windows(4).any(has_clock)
}

/// `2026-12-25`, `25/12/26` or `2026年12月25日`.
fn is_date(word: &str) -> bool {
    let is_separator = |c: char| "/-.年月日".contains(c);
    word.chars().all(|c| c.is_ascii_digit() || is_separator(c))
        && 2 <= word.matches(is_separator).count()
}
