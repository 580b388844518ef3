//! Lays out a page of the manual: the article, the table of contents, the page's own outline, and
//! the links to the previous and next page.

use figure::page_parts::header::SiteSection;
use pulldown_cmark::{Event, Tag, TagEnd};
use text::Lang;
use view::words::glossary::GLOSSARY;
use yew::{Html, html};

use super::INDEX;
use super::contents::{ContentsEntry, ContentsGroup};
use super::figures::Figures;
use super::headings::{Heading, headings, take_text_until};
use super::markdown::Article;
use super::sources::{ManualSources, page_name, parse};
use crate::layout::context::PageContext;
use crate::layout::{self, document, glossary};

/// The ID of the table of contents, which is a popover in a narrow window.
const CONTENTS: &str = "manual-contents";

/// The complete page for the English file `original`, in the language of `place`. Without a
/// translation, it shows the English text with a notice.
pub(super) fn manual_page(
    original: &str,
    sources: &ManualSources,
    groups: &[ContentsGroup],
    figures: &Figures,
    place: PageContext<'_>,
) -> String {
    let lang = place.lang;
    let name = page_name(original);
    let (path, text) = sources.in_language(original, lang);
    let text = text.split_once(super::TERMS_MARK).map_or(text, |(introduction, _)| introduction);
    let text_lang = if path == original { Lang::En } else { lang };
    let headings = headings(text);
    let ids = sources.heading_ids(original);
    let article = Article { path: &path, text, ids: &ids, sources, figures, place };

    // The article comes before the navigation, so that Tab reaches it first.
    let main = html! {
        <main class="manual">
            <button type="button" popovertarget={CONTENTS}>{ lang.text("manual-contents") }</button>
            <div class="manual-column">
                if text_lang != lang {
                    <p class="manual-notice">{ lang.text("manual-untranslated") }</p>
                }
                <article lang={text_lang.tag()}>
                    { article.html() }{ terms(&name, lang) }
                </article>
                { neighbors(groups, &name, place) }
            </div>
            { contents(groups, &name, place) }
            { outline(&headings, &ids, text_lang, lang) }
        </main>
    };

    let title = match headings.first() {
        Some(heading) if name != INDEX => heading.text.as_str(),
        Some(_) | None => SiteSection::Manual.name(lang),
    };
    document(main, [title, &first_paragraph(text)], &name, place)
}

/// The list of terms, which follows the Markdown of the glossary's page. Other pages get nothing.
fn terms(name: &str, lang: Lang) -> Html {
    html! { if name == glossary::PAGE { { glossary::list(GLOSSARY.iter().collect(), lang) } } }
}

/// Wraps `main` in the header, the footer and the HTML document. `about` is the page's title and
/// description, and `name` its path.
fn document(main: Html, about: [&str; 2], name: &str, place: PageContext<'_>) -> String {
    let body = html! {
        <>
            { layout::header(SiteSection::Manual, name, place) }
            { main }
            <footer>{ layout::offline_button(place) }</footer>
            <script type="module" src={place.asset("manual.js")}></script>
        </>
    };
    document::html_document(place, about, name, None, body)
}

/// The table of contents of the whole manual, with the `current` page marked.
fn contents(groups: &[ContentsGroup], current: &str, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    let link = |name: &str, title: &str| {
        let is_current = (name == current).then_some("page");
        html! { <a href={place.link_to(lang, name)} aria-current={is_current}>{ title }</a> }
    };
    let group = |group: &ContentsGroup| {
        html! {
            <>
                <h2>{ &group.name }</h2>
                <ul>
                    { for group.entries.iter().map(|entry| html! {
                        <li>{ link(&entry.name, &entry.title) }</li>
                    }) }
                </ul>
            </>
        }
    };
    html! {
        <nav id={CONTENTS} popover="auto" aria-label={lang.text("manual-contents")}>
            { link(INDEX, lang.text("manual-overview")) }
            { for groups.iter().map(group) }
        </nav>
    }
}

/// The links to the page's sections and subsections. `text_lang` is the language of the headings,
/// which differs from `lang` on an untranslated page.
fn outline(headings: &[Heading], ids: &[String], text_lang: Lang, lang: Lang) -> Html {
    let sections = headings.iter().zip(ids).filter(|(heading, _)| [2, 3].contains(&heading.level));
    let item = |(heading, id): (&Heading, &String)| {
        html! {
            <li data-level={heading.level.to_string()}>
                <a href={format!("#{id}")}>{ &heading.text }</a>
            </li>
        }
    };
    let items: Vec<Html> = sections.map(item).collect();
    html! {
        if !items.is_empty() {
            <nav class="manual-outline" aria-label={lang.text("manual-outline")}>
                <h2>{ lang.text("manual-outline") }</h2>
                <ul lang={text_lang.tag()}>{ for items }</ul>
            </nav>
        }
    }
}

/// The links to the pages before and after the current one.
fn neighbors(groups: &[ContentsGroup], current: &str, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    let first =
        ContentsEntry { title: lang.text("manual-overview").to_owned(), name: INDEX.to_owned() };
    let mut entries = vec![&first];
    entries.extend(groups.iter().flat_map(|group| &group.entries));
    let Some(index) = entries.iter().position(|entry| entry.name == current) else {
        return Html::default();
    };
    let link = |entry: &ContentsEntry, rel: &'static str, label: &'static str| {
        html! {
            <a href={place.link_to(lang, &entry.name)} {rel}>
                <small>{ label }</small>{ &entry.title }
            </a>
        }
    };
    html! {
        <div class="manual-neighbors">
            if index > 0 {
                { link(entries[index - 1], "prev", lang.text("manual-previous")) }
            }
            if let Some(next) = entries.get(index + 1) {
                { link(next, "next", lang.text("manual-next")) }
            }
        </div>
    }
}

/// A page's description for search engines: its first paragraph that begins with text or code.
fn first_paragraph(markdown: &str) -> String {
    let mut events = parse(markdown).peekable();
    while let Some(event) = events.next() {
        if event == Event::Start(Tag::Paragraph)
            && matches!(events.peek(), Some(Event::Text(_) | Event::Code(_)))
        {
            return take_text_until(TagEnd::Paragraph, &mut events);
        }
    }
    String::new()
}
