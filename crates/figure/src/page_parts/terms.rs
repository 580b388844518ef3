//! Finds glossary terms in a sentence, and links each to its explanation.

use std::ops::Range;

use text::Lang;
use view::words::glossary::{GLOSSARY, GlossaryEntry};
use yew::{Html, html};

/// The IDs of the terms that get links, each with the text key of its Chinese name in TiDB's
/// documentation. The other terms of the glossary are also common words, and get none.
const LINKED_TERMS: [(&str, Option<&str>); 24] = [
    ("address-cache", Some("name-address-cache")),
    ("blacklist", Some("name-blacklist")),
    ("dead-peer", None),
    ("follower", None),
    ("raft", None),
    ("tikv", None),
    ("tiflash", Some("name-tiflash")),
    ("tiflash-engine", None),
    ("unsafe-recovery", None),
    ("placement-rule", Some("name-placement-rule")),
    ("resolver", Some("name-resolver")),
    ("tombstone", None),
    ("heartbeat", Some("name-heartbeat")),
    ("operator", None),
    ("snapshot", Some("name-snapshot")),
    ("learner", None),
    ("replica", Some("name-replica")),
    ("quorum", Some("name-quorum")),
    ("leader", None),
    ("region", None),
    ("voter", None),
    ("store", None),
    ("peer", None),
    ("pd", None),
];

/// A longer word may break at its hyphens, so that it fits on a phone.
const MAX_UNBROKEN_LENGTH: usize = 24;

/// The glossary entries of the terms that get links, each with its Chinese name if it has one.
pub fn linked_terms() -> impl Iterator<Item = (&'static GlossaryEntry, Option<&'static str>)> {
    let entry = |id: &str| GLOSSARY.iter().find(|entry| entry.id == id);
    let zh = |key: Option<&'static str>| key.map(|key| Lang::Zh.text(key));
    LINKED_TERMS.iter().filter_map(move |(id, key)| Some((entry(id)?, zh(*key))))
}

/// A term as the glossary lists it. In Chinese, the name from TiDB's documentation is appended.
pub fn term_label(entry: &GlossaryEntry, lang: Lang) -> String {
    match linked_terms().find(|(candidate, _)| *candidate == entry) {
        Some((_, Some(zh))) if lang == Lang::Zh => format!("{} ({zh})", entry.term),
        _ => entry.term.to_owned(),
    }
}

/// Links the terms in a page's text to their explanations. Each link has the meaning as a tooltip.
#[derive(Clone)]
pub struct Glossary {
    pub lang: Lang,
    /// The address of the page that lists the terms; empty if that is the current page.
    pub page: String,
}

impl Glossary {
    /// Renders a sentence, with its first two distinct terms as links. Parts in backquotes become
    /// code.
    pub fn link_sentence(&self, sentence: &str) -> Html {
        let mut linked = Vec::new();
        render_with_code(sentence, |part| self.link_terms(part, 2, &mut linked))
    }

    /// Renders a longer text, with a link at the first use of each term. Parts in backquotes
    /// become code.
    pub fn link_text_with_code(&self, text: &str) -> Html {
        let mut linked = Vec::new();
        render_with_code(text, |part| self.link_terms(part, LINKED_TERMS.len(), &mut linked))
    }

    fn link_terms(&self, text: &str, max_links: usize, linked: &mut Vec<&'static str>) -> Html {
        mark_terms(&with_nonbreaking_numbers(text), max_links, linked, plain, |words, entry| {
            html! {
                <a class="term" href={format!("{}#term-{}", self.page, entry.id)}
                    data-name={term_label(entry, self.lang)} title={entry.meaning(self.lang)}>
                    { words }
                </a>
            }
        })
    }
}

/// Renders the sentence of a live page, where a link would leave the run. Each term has its meaning
/// as a tooltip, and as a popover for touch and keyboard. Neither needs a script.
pub fn with_tooltips(sentence: &str, lang: Lang) -> Html {
    let tooltip = |words: &str, entry: &GlossaryEntry| {
        let id = format!("meaning-{}", entry.id);
        html! {
            <>
                <button type="button" class="explained-term" popovertarget={id.clone()}
                    title={entry.meaning(lang)}>{ words }</button>
                <span {id} class="term-meaning" popover="auto">
                    <b>{ term_label(entry, lang) }</b>{ " " }{ entry.meaning(lang) }
                </span>
            </>
        }
    };
    let mut marked = Vec::new();
    render_with_code(sentence, |part| {
        mark_terms(part, LINKED_TERMS.len(), &mut marked, with_unbroken_names, tooltip)
    })
}

/// Renders `text`, and its terms with `render_term`. `marked` holds the IDs of the terms that are
/// already marked: these are skipped, and new ones are added until there are `max_terms`.
fn mark_terms(
    text: &str,
    max_terms: usize,
    marked: &mut Vec<&'static str>,
    render_plain: fn(&str) -> Html,
    render_term: impl Fn(&str, &GlossaryEntry) -> Html,
) -> Html {
    let mut rest = text;
    let mut parts = Vec::new();
    while marked.len() < max_terms
        && let Some((start, length, entry)) = first_term(rest, marked)
    {
        marked.push(entry.id);
        parts.push(render_plain(&rest[..start]));
        parts.push(render_term(&rest[start..start + length], entry));
        rest = &rest[start + length..];
    }
    html! { <>{ for parts }{ render_plain(rest) }</> }
}

/// Puts a non-breaking space between a word and a number, so that `store 502` stays on one line.
fn with_nonbreaking_numbers(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        let follows_word =
            out.strip_suffix(' ').is_some_and(|before| before.ends_with(char::is_alphabetic));
        if c.is_ascii_digit() && follows_word {
            out.pop();
            out.push('\u{a0}');
        }
        out.push(c);
    }
    out
}

/// Renders a text, with the parts in backquotes as code.
pub fn with_code(text: &str) -> Html {
    render_with_code(text, plain)
}

fn plain(text: &str) -> Html {
    html! { { text.to_owned() } }
}

/// Renders a headline or a sentence like [`with_code`]. No line breaks within a name.
pub fn with_whole_names(text: &str) -> Html {
    render_with_code(text, with_unbroken_names)
}

/// Renders a text so that no line breaks within a name such as `Region 60` or `kv-a1`.
fn with_unbroken_names(text: &str) -> Html {
    let first_name = |text: &str| {
        let names = first_numbered_name(text).into_iter().chain(first_hyphenated_word(text));
        names.min_by_key(|name| name.start)
    };
    let mut pieces = Vec::new();
    let mut rest = text;
    while let Some(name) = first_name(rest) {
        let (before, name, after) = (&rest[..name.start], &rest[name.clone()], &rest[name.end..]);
        pieces.push(html! { <>{ before }<span class="unbroken">{ name }</span></> });
        rest = after;
    }
    html! { <>{ for pieces }{ rest }</> }
}

/// The position of the first short word with a hyphen in `text`, such as the name of a host.
fn first_hyphenated_word(text: &str) -> Option<Range<usize>> {
    let mut words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-');
    let word = words.find(|word| word.contains('-') && word.len() <= MAX_UNBROKEN_LENGTH)?;
    let start = text.find(word)?;
    Some(start..start + word.len())
}

/// The position of the first name of a Region or a store in `text`.
fn first_numbered_name(text: &str) -> Option<Range<usize>> {
    let starts =
        ["Region ", "TiKV ", "TiFlash "].into_iter().flat_map(|word| text.match_indices(word));
    let names = starts.filter_map(|(start, word)| {
        let number = start + word.len();
        let digits = text[number..].bytes().take_while(u8::is_ascii_digit).count();
        (digits > 0).then_some(start..number + digits)
    });
    names.min_by_key(|name| name.start)
}

/// Renders the parts of `text` in backquotes as code, and the other parts with `render_plain`.
fn render_with_code(text: &str, mut render_plain: impl FnMut(&str) -> Html) -> Html {
    let parts = split_code(text).into_iter().map(|part| match part {
        TextPart::Code(code) => html! { <code>{ code.to_owned() }</code> },
        TextPart::Plain(plain) => render_plain(plain),
    });
    parts.collect()
}

/// A part of a text in which backquotes mark code.
pub enum TextPart<'a> {
    Plain(&'a str),
    Code(&'a str),
}

/// Splits a text at its pairs of backquotes. A backquote without a partner is plain text.
pub fn split_code(text: &str) -> Vec<TextPart<'_>> {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some((plain, quoted)) = rest.split_once('`')
        && let Some((code, after)) = quoted.split_once('`')
    {
        parts.extend([TextPart::Plain(plain), TextPart::Code(code)]);
        rest = after;
    }
    parts.push(TextPart::Plain(rest));
    parts
}

/// The start, length and entry of the first term in `text` that is not in `linked`. Of two that
/// start at the same position, the longer wins.
fn first_term(text: &str, linked: &[&str]) -> Option<(usize, usize, &'static GlossaryEntry)> {
    let unlinked = linked_terms().filter(|(entry, _)| !linked.contains(&entry.id));
    let occurrences = unlinked.filter_map(|(entry, chinese_name)| {
        let find_chinese = || chinese_name.and_then(|name| Some((text.find(name)?, name.len())));
        let (start, length) = find_word(text, entry.term).or_else(find_chinese)?;
        Some((start, length, entry))
    });
    occurrences.min_by_key(|(start, length, _)| (*start, std::cmp::Reverse(*length)))
}

/// The start and length of the first use of `term` as a whole word in `text`, singular or plural.
fn find_word(text: &str, term: &str) -> Option<(usize, usize)> {
    let is_letter = |c: char| c.is_ascii_alphanumeric() || c == '_';
    // The first letter may be capitalized, so search for the rest and then check that letter.
    let (first, rest) = term.split_at(1);
    text.match_indices(rest).find_map(|(rest_start, _)| {
        let start = rest_start.checked_sub(1).filter(|start| text.is_char_boundary(*start))?;
        if !text[start..=start].eq_ignore_ascii_case(first) {
            return None;
        }

        // It is a whole word if no letter is next to it, apart from a plural "s".
        let after = &text[start + term.len()..];
        let plural_s_length = usize::from(after.starts_with('s'));
        let is_word =
            !text[..start].ends_with(is_letter) && !after[plural_s_length..].starts_with(is_letter);
        is_word.then_some((start, term.len() + plural_s_length))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_explained_term_is_in_the_glossary() {
        assert_eq!(linked_terms().count(), LINKED_TERMS.len());
    }

    #[test]
    fn a_name_has_a_number() {
        let first = |text| first_numbered_name(text).map(|name| &text[name]);
        assert_eq!(first("A TiFlash replica of Region 60 is on TiKV 2."), Some("Region 60"));
        assert_eq!(first("由 TiFlash 502 提供"), Some("TiFlash 502"));
        assert_eq!(first("Every Region has a leader."), None);
    }

    #[test]
    fn a_host_stays_whole_unless_it_is_long() {
        let first = |text| first_hyphenated_word(text).map(|word| &text[word]);
        assert_eq!(first("It was on kv-a1, and on kv-b2."), Some("kv-a1"));
        assert_eq!(first("副本在kv-a1上"), Some("kv-a1"));
        assert_eq!(first("payments-tikv-frankfurt-a-01 stopped"), None);
    }

    #[test]
    fn a_term_is_found_as_a_word_and_the_longer_one_first() {
        let first = |text| first_term(text, &[]).map(|(at, length, _)| &text[at..at + length]);
        assert_eq!(first("PD sends stores an order"), Some("PD"));
        assert_eq!(first("two learners stay"), Some("learners"));
        assert_eq!(first("restored"), None);
        assert_eq!(first("这些 learner 仍是成员"), Some("learner"));
        assert_eq!(first("它们的地址解析器"), Some("地址解析器"));
        assert_eq!(first("缺少 TiFlash 副本"), Some("TiFlash 副本"));
    }
}
