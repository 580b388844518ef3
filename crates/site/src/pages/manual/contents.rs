//! The manual's table of contents. It is read from the manual's first page, so that there is only
//! one list to maintain.

use pulldown_cmark::{Event, HeadingLevel, Tag, TagEnd};
use text::Lang;

use super::headings::take_text_until;
use super::sources::{FIRST_PAGE, ManualSources, page_name, parse, resolve_link};

/// The pages under one heading, such as "Guides".
pub(super) struct ContentsGroup {
    pub(super) name: String,
    pub(super) entries: Vec<ContentsEntry>,
}

pub(super) struct ContentsEntry {
    pub(super) title: String,
    /// Its path in the folder of its language.
    pub(super) name: String,
}

/// Parses the table of contents from the first page. Each `###` heading begins a group, and each
/// link to a page of the manual, in a table below that heading, is an entry.
pub(super) fn groups(sources: &ManualSources, lang: Lang) -> Vec<ContentsGroup> {
    let (path, text) = sources.in_language(FIRST_PAGE, lang);
    let mut groups = Vec::new();
    let mut is_in_table = false;
    let mut events = parse(text);
    while let Some(event) = events.next() {
        if let Event::Start(Tag::Heading { level: level @ HeadingLevel::H3, .. }) = event {
            let name = take_text_until(TagEnd::Heading(level), &mut events);
            groups.push(ContentsGroup { name, entries: Vec::new() });
        } else if let Event::Start(Tag::Table(_)) | Event::End(TagEnd::Table) = event {
            is_in_table = !is_in_table;
        } else if let Event::Start(Tag::Link { dest_url, .. }) = event
            && is_in_table
            && let Some(group) = groups.last_mut()
            && let Some((target, _)) = resolve_link(&path, &dest_url)
            && let Some(original) = sources.original_of(&target)
        {
            let title = take_text_until(TagEnd::Link, &mut events);
            group.entries.push(ContentsEntry { title, name: page_name(original) });
        }
    }
    groups.retain(|group| !group.entries.is_empty());
    groups
}
