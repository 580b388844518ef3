//! The headings of a Markdown text, with the anchors that GitHub gives them: the same links have
//! to work there and on the site.

use pulldown_cmark::{Event, Tag, TagEnd};

use super::sources::parse;

pub struct Heading {
    /// 1 for the page's title, 2 for a section, and so on.
    pub level: usize,
    /// Its words, without markup.
    pub text: String,
    /// The anchor, which follows the `#` in a link to it.
    pub anchor: String,
}

/// The headings of a text, in order.
pub fn headings(markdown: &str) -> Vec<Heading> {
    let mut headings: Vec<Heading> = Vec::new();
    let mut events = parse(markdown);
    while let Some(event) = events.next() {
        let Event::Start(Tag::Heading { level, .. }) = event else { continue };
        let text = take_text_until(TagEnd::Heading(level), &mut events);
        let slug = slug(&text);
        // GitHub numbers the anchors of repeated headings.
        let repeats = headings.iter().filter(|earlier| self::slug(&earlier.text) == slug).count();
        let anchor = if repeats == 0 { slug } else { format!("{slug}-{repeats}") };
        headings.push(Heading { level: level as usize, text, anchor });
    }
    headings
}

/// Consumes the events up to and including the tag `end`, and returns their text without markup.
pub(super) fn take_text_until<'a>(
    end: TagEnd,
    events: &mut impl Iterator<Item = Event<'a>>,
) -> String {
    let mut words = String::new();
    for event in events.take_while(|event| *event != Event::End(end)) {
        if let Event::Text(text) | Event::Code(text) = &event {
            words.push_str(text);
        } else if event == Event::SoftBreak {
            words.push(' ');
        }
    }
    words
}

fn slug(text: &str) -> String {
    let is_kept = |c: &char| c.is_alphanumeric() || " -_".contains(*c);
    text.to_lowercase().chars().filter(is_kept).collect::<String>().replace(' ', "-")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn anchors_are_those_of_github() {
        let text = "# PD: `store-limit`\n```sh\n# a comment\n```\n## Keys\n## Keys\n## 只有 SQL？";
        let anchors: Vec<_> = headings(text).into_iter().map(|heading| heading.anchor).collect();
        assert_eq!(anchors, ["pd-store-limit", "keys", "keys-1", "只有-sql"]);
    }
}
