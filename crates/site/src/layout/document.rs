//! Wraps a page's content in a complete HTML document.

use figure::page_parts::header::language_folder;
use futures::executor::block_on;
use page_template::FRONT;
use text::{Lang, text};
use yew::{Html, html};

use super::context::PageContext;
use super::embedding;
use super::paths::PLAN;

/// The Content Security Policy of the static pages: the site's own files, and nothing inline.
pub(crate) const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; \
    script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; \
    img-src 'self' data:; connect-src 'self'; frame-src 'self'; worker-src 'self'; \
    base-uri 'self'; form-action 'none'";

/// Wraps `body` in a complete HTML document. `name` is the page's path in its language's folder,
/// and selects extra styles and scripts. `sides`, for a story, tells its script which of the two
/// compared releases each other release behaves like.
pub(crate) fn html_document(
    place: PageContext<'_>,
    [title, description]: [&str; 2],
    name: &str,
    sides: Option<&str>,
    body: Html,
) -> String {
    let PageContext { lang, root, .. } = place;
    let title = format!("{} · RegionScope", title.replace('`', ""));
    let description = description.to_owned();
    let is_embedded = name.contains("embed/");
    let page = html! {
        <html lang={lang.tag()}>
            <head>
                <meta charset="utf-8" />
                <meta name="viewport" content="width=device-width, initial-scale=1" />
                <title>{ title.clone() }</title>
                <meta name="description" content={description.clone()} />
                <meta property="og:title" content={title} />
                <meta property="og:description" content={description} />
                if place.has_site {
                    <meta http-equiv="Content-Security-Policy" content={CONTENT_SECURITY_POLICY} />
                    <link rel="stylesheet" href={place.asset("figure.css")} />
                    <script src={place.asset("figure.js")}></script>
                    <link rel="icon" href={format!("{root}lab/icon.svg")} type="image/svg+xml" />
                    { alternate_links(name, place) }
                }
                if name == PLAN {
                    <link rel="stylesheet" href={place.asset("plan.css")} />
                }
                if name.starts_with(crate::layout::paths::MANUAL_FOLDER) {
                    <link rel="stylesheet" href={place.asset("manual.css")} />
                }
                if is_embedded {
                    <script src={place.asset("framed.js")}></script>
                    <meta name="robots" content="noindex" />
                }
                if name == FRONT {
                    <script src={place.asset("forward.js")} data-page={FRONT}></script>
                }
            </head>
            <body class={is_embedded.then_some("embedded")}
                data-sides={sides.map(str::to_owned)} data-actions={embedding::action_names()}
                data-like={text!(lang, "figure-your-release", asked = "%1", release = "%2")}
                data-unknown={text!(lang, "figure-unknown", asked = "%1", known = "%2")}>
                { body }
            </body>
        </html>
    };
    format!("<!DOCTYPE html>\n{}\n", render_html(page))
}

/// The page's address in each language, for search engines.
pub(crate) fn alternate_links(name: &str, place: PageContext<'_>) -> Html {
    let link = |lang: Lang| {
        let href = format!("{}{}{name}", place.address?, language_folder(lang));
        Some(html! { <link rel="alternate" hreflang={lang.tag()} {href} /> })
    };
    Lang::ALL.into_iter().filter_map(link).collect()
}

/// Renders Yew's `Html` to a string.
pub fn render_html(html: Html) -> String {
    block_on(figure::render(html))
}
