//! The page for an address that does not exist.

use figure::page_parts::header::{SiteHeader, SiteSection};
use scenario::Scenario;
use text::Lang;
use yew::html;

use crate::assets::Assets;
use crate::layout::document::{CONTENT_SECURITY_POLICY, render_html};
use crate::layout::paths::story_path;

/// The 404 page, which lists the stories. A host shows it under any path, so a `<base>` makes its
/// links relative to the site's root.
pub(crate) fn not_found_document(
    stories: &[&Scenario],
    assets: &Assets,
    address: Option<&str>,
) -> String {
    let root = address.map_or("/".to_owned(), root_path);
    let lang = Lang::En;
    let page = html! {
        <html lang={lang.tag()}>
            <head>
                <meta charset="utf-8" />
                <meta name="viewport" content="width=device-width, initial-scale=1" />
                <title>{ "RegionScope" }</title>
                <meta http-equiv="Content-Security-Policy" content={CONTENT_SECURITY_POLICY} />
                <base href={root} />
                <link rel="stylesheet" href={assets.path("figure.css").to_owned()} />
            </head>
            <body>
                <SiteHeader {lang} root="" current={SiteSection::Incidents}
                    translation={SiteSection::Incidents.path(Lang::Zh)} />
                <main>
                    <section>
                        <h1>{ Lang::En.text("site-missing") }</h1>
                        <p lang="zh-CN">{ Lang::Zh.text("site-missing") }</p>
                        <ul>
                            { for stories.iter().map(|story| html! {
                                <li><a href={story_path(story)}>
                                    { story.title.get(lang) }
                                </a></li>
                            }) }
                        </ul>
                    </section>
                </main>
            </body>
        </html>
    };
    format!("<!DOCTYPE html>\n{}\n", render_html(page))
}

/// The path of a site's URL, with a slash at both ends: `/docs/` for `https://example.com/docs`.
fn root_path(address: &str) -> String {
    let host_and_path = address.split_once("://").map_or(address, |(_, rest)| rest);
    let path = host_and_path.find('/').map_or("", |start| &host_and_path[start..]);
    format!("{}/", path.trim_end_matches('/'))
}
