//! Turns one Markdown file into HTML whose links and pictures work on the site.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use figure::page_parts::header::INTRODUCTION_PAGE;
use pulldown_cmark::{CowStr, Event, Tag, TagEnd};
use text::Lang;
use yew::{Html, html};

use super::figures::Figures;
use super::headings::take_text_until;
use super::sources::{ManualSources, page_name, parse, resolve_link, translation_path};
use crate::layout::context::PageContext;
use crate::layout::document::render_html;

/// A Markdown file, with everything needed to render it for the site.
pub(super) struct Article<'a> {
    /// Its path in the repository.
    pub(super) path: &'a str,
    pub(super) text: &'a str,
    /// The IDs of its headings.
    pub(super) ids: &'a [String],
    pub(super) sources: &'a ManualSources,
    pub(super) figures: &'a Figures,
    pub(super) place: PageContext<'a>,
}

impl<'a> Article<'a> {
    /// Renders the Markdown. Headings get their IDs, pictures of scenes become figures, other
    /// pictures are inlined, and links are rewritten for the site.
    pub(super) fn html(&self) -> Html {
        let mut ids = self.ids.iter();
        let mut events = parse(self.text).peekable();
        let mut out = Vec::new();
        while let Some(mut event) = events.next() {
            match &mut event {
                Event::Start(Tag::Heading { id, .. }) => {
                    *id = ids.next().map(|anchor| (&**anchor).into())
                }
                Event::Start(Tag::Paragraph) => {
                    // HTML allows no figure within a paragraph.
                    if let Some(Event::Start(Tag::Image { dest_url, .. })) = events.peek()
                        && let Some(figure) = self.figures.html(dest_url, self.place)
                    {
                        out.push(Event::Html(render_html(figure).into()));
                        // Skip the picture that the figure replaces.
                        take_text_until(TagEnd::Image, &mut events);
                    }
                }
                Event::Start(Tag::Image { dest_url, .. }) => self.inline_picture(dest_url),
                Event::Start(Tag::Link { dest_url, .. }) => {
                    if let Some((target, anchor)) = resolve_link(self.path, dest_url) {
                        if let Some(address) = self.address(&target, anchor) {
                            *dest_url = address.into();
                        } else {
                            // The target is not on the site, so the link becomes plain text.
                            let words = take_text_until(TagEnd::Link, &mut events);
                            event = Event::Html(
                                render_html(source_file_mention(&words, &target)).into(),
                            );
                        }
                    }
                }
                // The only HTML in the manual is comments, which are for its authors.
                Event::Html(_) | Event::InlineHtml(_) => continue,
                _ => {}
            }
            out.push(event);
        }

        let mut text = String::new();
        pulldown_cmark::html::push_html(&mut text, out.into_iter());
        Html::from_html_unchecked(improve_accessibility(&text).into())
    }

    /// The link on the site for `target`, a path in the repository, and an anchor in it. `None` if
    /// `target` is neither a page of the manual nor the introduction.
    fn address(&self, target: &str, anchor: &str) -> Option<String> {
        if target == "crates/scenario/introduction/basics.scn" && self.place.has_library {
            return Some(self.place.link_to(self.place.lang, INTRODUCTION_PAGE));
        }
        let original = self.sources.original_of(target)?;
        let is_link_to_translation = target != original;
        let lang = if is_link_to_translation {
            Lang::Zh
        } else if translation_path(original) == self.path {
            // A translation links to its own original only to offer the other language.
            Lang::En
        } else {
            self.place.lang
        };
        let page = self.place.link_to(lang, &page_name(original));
        Some(match self.sources.heading_id(target, anchor) {
            Some(id) => format!("{page}#{id}"),
            None => page,
        })
    }

    /// Replaces the link to an SVG picture by a `data:` URL, so that the page shows it offline.
    fn inline_picture(&self, link: &mut CowStr<'a>) {
        if let Some((path, _)) = resolve_link(self.path, link)
            && let Some(svg) = self.sources.get(&path)
        {
            *link = format!("data:image/svg+xml;base64,{}", STANDARD.encode(svg)).into();
        }
    }
}

/// The replacement for a link to a source file: its text and its path. The site has no source
/// files, and does not know the repository's URL.
fn source_file_mention(words: &str, path: &str) -> Html {
    if path.ends_with(words) {
        return html! { <code>{ path }</code> };
    }
    html! { <>{ words }{ " " }<small class="manual-path">{ format!("({path})") }</small></> }
}

/// Makes wide tables and code blocks scrollable by keyboard, and turns empty header cells into
/// plain cells for screen readers.
fn improve_accessibility(html: &str) -> String {
    html.replace("<pre>", "<pre tabindex=\"0\">")
        .replace("<table>", "<div class=\"manual-table\" tabindex=\"0\"><table>")
        .replace("</table>", "</table></div>")
        .replace("<th></th>", "<td></td>")
}
