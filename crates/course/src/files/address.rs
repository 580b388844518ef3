//! Finds the addresses of runs within one word. Chinese, CSV and JSON need no spaces, so a word can
//! hold several messages.
//!
//! An *address* is a *link*, which is a version such as `v2.` followed by a base64url *code*, or a
//! short address with `?incident=`.

use sim::sorted::StableSort;

/// A link without a `#` before it needs a code of this length, to tell it from a release such as
/// `v8.5.8`.
const MIN_BARE_CODE_LEN: usize = 12;

/// The beginning of every code that is written today: zlib's header in base64.
const ZLIB_HEADER: &str = "eN";

/// The markup between a URL and its label, in Markdown, Slack, HTML and plain-text mail.
const LABEL_MARKUP: [&str; 5] = ["](", "|", "\">", "(", "<"];

/// The place of an address in a word, as byte offsets.
#[derive(Clone, Copy)]
struct AddressSpan {
    /// Where its URL begins; the same as `start` if the address is not part of a URL.
    url_start: usize,
    start: usize,
    end: usize,
}

/// The addresses in a word, in order, as pairs of the text before the URL and the address. That
/// text may name the sender. A URL that is repeated as its own label counts once.
pub(super) fn find_addresses(word: &str) -> Vec<(&str, &str)> {
    let mut found: Vec<(&str, &str)> = Vec::new();
    let mut previous: Option<AddressSpan> = None;
    for place in places(word) {
        let address = &word[place.start..place.end];
        let mut before = &word[previous.map_or(0, |previous| previous.end)..place.url_start];
        if let Some(previous) = previous.replace(place) {
            if are_url_and_label(word, previous, place)
                && let Some((_, kept)) = found.last_mut()
            {
                // Keep the longer one: the label may be shortened, and may come first.
                if place.end - place.url_start > previous.end - previous.url_start {
                    *kept = address;
                }
                continue;
            }
            before = before.trim_start_matches(|c: char| !c.is_alphanumeric());
        }
        // Another site's URL is no part of the sender's name.
        found.push((before.split("http").next().unwrap_or_default(), address));
    }
    found
}

/// Whether two neighboring addresses are one URL and its label, in either order.
fn are_url_and_label(word: &str, first: AddressSpan, second: AddressSpan) -> bool {
    let gap = &word[first.end..second.url_start];
    let is_shortened = gap.starts_with(['…', '.']);
    let is_markup = |markup: &&str| gap == *markup || (is_shortened && gap.ends_with(markup));

    // A shortened label is a prefix of the URL, or of the address in it.
    let is_prefix = |first_start: usize, second_start: usize| {
        let first_text = word[first_start..first.end].trim_end_matches('.');
        let second_text = word[second_start..second.end].trim_end_matches('.');
        first_text.starts_with(second_text) || second_text.starts_with(first_text)
    };
    LABEL_MARKUP.iter().any(is_markup)
        && (is_prefix(first.start, second.start) || is_prefix(first.url_start, second.url_start))
}

/// The places of all addresses in a word, in order.
fn places(word: &str) -> Vec<AddressSpan> {
    // Split the word before each URL, so that no address reaches into the next one.
    let is_url = |at: &usize| ["http://", "https://"].iter().any(|s| word[*at..].starts_with(s));
    let url_starts = word.match_indices("http").map(|(at, _)| at).filter(is_url);

    let mut places = Vec::new();
    let mut offset = 0;
    for part_end in url_starts.chain([word.len()]) {
        let part = &word[offset..part_end];
        for (index, (start, end)) in address_spans(part).into_iter().enumerate() {
            let url_start = if index == 0 && part.starts_with("http") { 0 } else { start };
            let [url_start, start, end] = [url_start, start, end].map(|at| offset + at);
            places.push(AddressSpan { url_start, start, end });
        }
        offset = part_end;
    }
    places
}

/// The start and end of each link and short address in `text`, in order. A query that runs into a
/// link belongs to that link's URL.
fn address_spans(text: &str) -> Vec<(usize, usize)> {
    let links = link_spans(text);
    let mut spans = links.clone();
    for (start, end) in query_spans(text) {
        let overlaps =
            |(link_start, link_end): &(usize, usize)| *link_start < end && start < *link_end;
        if !links.iter().any(overlaps) {
            spans.push((start, end));
        }
    }
    spans.stable_sort();
    spans
}

/// The start and end of each link in `text`.
fn link_spans(text: &str) -> Vec<(usize, usize)> {
    let mut spans: Vec<(usize, usize)> = Vec::new();
    for (start, _) in text.match_indices('v') {
        let Some(end) = link_end(text, start) else { continue };
        // Without a separator, this link's version has been read as part of the previous code.
        if let Some((_, previous_end)) = spans.last_mut() {
            *previous_end = start.min(*previous_end);
        }
        spans.push((start, end));
    }
    spans
}

/// The end of the link that begins with the `v` at the byte offset `start`, if there is one.
fn link_end(text: &str, start: usize) -> Option<usize> {
    let (before, link) = text.split_at(start);
    let (version, rest) = link.split_at_checked("v2.".len())?;
    let [_, b'0'..=b'9', b'.'] = version.as_bytes() else { return None };

    let code = leading_code(rest);
    // After `#`, even a code that was cut short counts, so that it is reported as unreadable.
    let is_fragment = before.ends_with('#') || before.ends_with("%23");
    // After a letter or digit, require zlib's header. It tells a link that was pasted right behind
    // another from a name such as `dev2.example`.
    let begins_word = !before.ends_with(is_code_char);
    let is_bare_link =
        code.len() >= MIN_BARE_CODE_LEN && (begins_word || code.starts_with(ZLIB_HEADER));
    (is_fragment || is_bare_link).then_some(start + version.len() + code.len())
}

/// The start and end of each short address in `text`. Without any, a URL of the lab or the course
/// counts as an address, so that an answer whose code was cut off is listed as unreadable.
fn query_spans(text: &str) -> Vec<(usize, usize)> {
    let end_from = |start: usize, limit: usize| {
        let is_delimiter = |c: char| !c.is_ascii() || "|\"\\<>[]()".contains(c);
        text[start..limit].find(is_delimiter).map_or(limit, |length| start + length)
    };

    let mut spans = Vec::new();
    let mut starts = text.match_indices('?').map(|(start, _)| start).peekable();
    while let Some(start) = starts.next() {
        let limit = starts.peek().copied().unwrap_or(text.len());
        if text[start..limit].contains("incident=") {
            spans.push((start, end_from(start, limit)));
        }
    }

    let is_our_page = ["/course/", "/lab/"].iter().any(|page| text.contains(page));
    if spans.is_empty() && is_our_page && text.starts_with("http") {
        spans.push((0, end_from(0, text.len())));
    }
    spans
}

/// Whether a URL has the parameter `class`, which the trainer's page adds to the link for a class.
pub(super) fn is_class_address(url: &str) -> bool {
    // The `;` ends an `&amp;`. The last parameter may be followed by a sentence's punctuation.
    let mut parameters = url.split(['?', '&', ';']).skip(1);
    parameters.any(|parameter| leading_code(parameter) == "class")
}

/// Whether `c` can occur in a link's code, including percent escapes and invisible break hints.
pub(super) fn is_code_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '%' | '\u{ad}' | '\u{200b}')
}

/// The longest prefix of `text` that could be part of a link's code.
pub(super) fn leading_code(text: &str) -> &str {
    text.split(|c| !is_code_char(c)).next().unwrap_or_default()
}
