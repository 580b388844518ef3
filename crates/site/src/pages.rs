//! The static site: a page for each incident, the front page, and the same without anything around
//! the figure, for documentation. All steps are in the HTML, so that it can be read without a
//! script.

use std::iter;

use figure::{Story, marks, picture};
use futures::executor::block_on;
use text::{Lang, text};
use yew::{Html, html};

use crate::assets::{Assets, PLAN_EXAMPLE};
use crate::{Files, plan_page, story_page};

/// The Content Security Policy of the static pages: the site's own files, and nothing inline.
const POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; \
    img-src 'self' data:; connect-src 'self'; frame-src 'self'; worker-src 'self'; \
    base-uri 'self'; form-action 'none'";

/// Where a page lies, for the links in it.
#[derive(Clone, Copy)]
pub(crate) struct Place<'a> {
    pub(crate) lang: Lang,
    assets: &'a Assets,
    /// The way to the site's root, such as `../../`.
    pub(crate) root: &'static str,
    /// Where the site will be.
    pub(crate) address: &'a str,
    /// Whether the lab and the other pages are there as well, or all is in a single file.
    pub(crate) has_site: bool,
    /// Whether the figure stands alone, in a page of documentation.
    pub(crate) is_embedded: bool,
}

impl Place<'_> {
    /// The address of a script or style sheet.
    pub(crate) fn asset(self, name: &str) -> String {
        format!("{}{}", self.root, self.assets.path(name))
    }

    /// The way to a page in a language.
    pub(crate) fn to(self, lang: Lang, page: &str) -> String {
        format!("{}{}{page}", self.root, folder(lang))
    }

    /// The way to the lab, which a single file has in itself. `run` follows its address, and begins
    /// with `?` or `#`. The lab opens in the language of the page.
    pub(crate) fn lab_at(self, run: &str) -> String {
        let lang = &self.lang.tag()[..2];
        let incident = run.split('&').next().unwrap_or_default();
        match (self.has_site, incident.strip_prefix('?')) {
            // A fragment alone would not load the file again.
            (false, None) => format!("?lang={lang}{run}"),
            (false, Some(_)) => run.to_owned(),
            (true, None) => format!("{}lab/?lang={lang}{run}", self.root),
            (true, Some(_)) => {
                format!("{}lab/{incident}&lang={lang}{}", self.root, &run[incident.len()..])
            }
        }
    }

    /// The language of the page's counterpart.
    pub(crate) fn other_language(self) -> Lang {
        match self.lang {
            Lang::En => Lang::Zh,
            Lang::Zh => Lang::En,
        }
    }
}

/// The folder of a language's pages.
fn folder(lang: Lang) -> &'static str {
    match lang {
        Lang::En => "",
        Lang::Zh => "zh/",
    }
}

/// The page of the plan.
const PLAN: &str = "plan.html";

/// What stands in the examples for documentation while the site's address is not known.
const SOMEWHERE: &str = "https://HOST/";

/// All files with a fixed address, apart from the lab. The first story is on the front page.
pub(crate) fn all(stories: &[Story], assets: &Assets, address: Option<&str>) -> Files {
    let mut files = Files::new();
    for lang in Lang::ALL {
        add_language(&mut files, stories, assets, lang, address.unwrap_or(SOMEWHERE));
    }
    put(&mut files, "embed.js", include_str!("../assets/embed.js"));
    put(&mut files, "404.html", &missing(stories, assets, address));
    // Earlier releases had these in the root.
    for (name, asset) in &assets.0 {
        if name == PLAN_EXAMPLE || name.ends_with(".png") || name.ends_with(".svg") {
            files.insert(name.clone(), asset.content.clone());
        }
    }
    if let Some(address) = address {
        add_map(&mut files, stories, address);
    }
    files
}

/// The pages and pictures of a language.
fn add_language(files: &mut Files, stories: &[Story], assets: &Assets, lang: Lang, address: &str) {
    let own = folder(lang);
    let (front, below) = if lang == Lang::En { ("", "../") } else { ("../", "../../") };
    let place = |root| Place { lang, assets, root, address, has_site: true, is_embedded: false };
    let write = |files: &mut Files, name: String, story: &Story, root, body| {
        let (title, opening) = (story.title.get(lang), story.opening.get(lang));
        put(files, &format!("{own}{name}"), &page(place(root), [title, opening], &name, body))
    };
    if let Some(first) = stories.first() {
        let body = story_page::front(first, stories, place(front));
        write(files, "index.html".to_owned(), first, front, body);
    }
    let about = [lang.text("plan-page-title"), lang.text("plan-page-description")];
    let body = story_page::around(PLAN, plan_page::start(place(front)), place(front));
    put(files, &format!("{own}{PLAN}"), &page(place(front), about, PLAN, body));
    for story in stories {
        let id = &story.id;
        write(
            files,
            format!("incidents/{id}.html"),
            story,
            below,
            story_page::whole(story, place(below)),
        );
        let alone = Place { is_embedded: true, ..place(below) };
        write(files, format!("embed/{id}.html"), story, below, story_page::embedded(story, alone));
        for (at, moment) in story.moments.iter().enumerate() {
            let name = format!("{own}pictures/{id}-{}.svg", at + 1);
            put(files, &name, &picture::svg(moment, None, lang));
        }
    }
}

/// What search engines read first.
fn add_map(files: &mut Files, stories: &[Story], address: &str) {
    let address = address.trim_end_matches('/');
    let pages = stories.iter().map(|story| format!("incidents/{}.html", story.id));
    let pages: Vec<String> = iter::once(String::new()).chain(pages).collect();
    let urls = Lang::ALL.iter().flat_map(|lang| {
        pages
            .iter()
            .map(|page| format!("<url><loc>{address}/{}{page}</loc></url>\n", folder(*lang)))
    });
    let map = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<urlset \
         xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{}</urlset>\n",
        urls.collect::<String>()
    );
    put(files, "sitemap.xml", &map);
    put(files, "robots.txt", &format!("User-agent: *\nSitemap: {address}/sitemap.xml\n"))
}

/// The page of a single file, without its styles and scripts.
pub(crate) fn alone(story: &Story, lang: Lang, assets: &Assets) -> String {
    let place =
        Place { lang, assets, root: "", address: SOMEWHERE, has_site: false, is_embedded: false };
    let about = [story.title.get(lang), story.opening.get(lang)];
    page(place, about, "", story_page::talk(story, place))
}

fn put(files: &mut Files, name: &str, content: &str) {
    files.insert(name.to_owned(), content.into());
}

/// The page for an address that there is not. Its links begin at the site's root, wherever a host
/// shows it.
fn missing(stories: &[Story], assets: &Assets, address: Option<&str>) -> String {
    let root = address.map_or("/".to_owned(), |address| {
        let path = address.split_once("://").map_or(address, |(_, path)| path);
        path.find('/').map_or("/", |at| &path[at..]).trim_end_matches('/').to_owned() + "/"
    });
    let lang = Lang::En;
    let page = html! {
        <html lang={lang.tag()}>
            <head>
                <meta charset="utf-8" />
                <meta name="viewport" content="width=device-width, initial-scale=1" />
                <title>{ "RegionScope" }</title>
                <meta http-equiv="Content-Security-Policy" content={POLICY} />
                <base href={root} />
                <link rel="stylesheet" href={assets.path("figure.css").to_owned()} />
            </head>
            <body>
                <main>
                    <section>
                        <h1><a href="index.html">{ "RegionScope" }</a></h1>
                        <h2>{ Lang::En.text("site-missing") }</h2>
                        <p lang="zh-CN">{ Lang::Zh.text("site-missing") }</p>
                        <ul>
                            { for stories.iter().map(|story| html! {
                                <li><a href={format!("incidents/{}.html", story.id)}>
                                    { story.title.get(lang) }
                                </a></li>
                            }) }
                        </ul>
                    </section>
                </main>
            </body>
        </html>
    };
    format!("<!DOCTYPE html>\n{}\n", rendered(page))
}

/// A whole page around `body`, with its title and what it is about.
fn page(place: Place<'_>, [title, about]: [&str; 2], name: &str, body: Html) -> String {
    let Place { lang, root, .. } = place;
    let title = format!("{} · RegionScope", title.replace('`', ""));
    let description = about.to_owned();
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
                    <meta http-equiv="Content-Security-Policy" content={POLICY} />
                    <link rel="stylesheet" href={place.asset("figure.css")} />
                    <script src={place.asset("figure.js")}></script>
                    <link rel="icon" href={format!("{root}lab/icon.svg")} type="image/svg+xml" />
                }
                { for Lang::ALL.iter().filter(|_| place.address != SOMEWHERE).map(|other| {
                    let page = format!("{}{}{name}", place.address, folder(*other));
                    html! { <link rel="alternate" hreflang={other.tag()} href={page} /> }
                }) }
                if name == PLAN {
                    <link rel="stylesheet" href={place.asset("plan.css")} />
                }
                if is_embedded {
                    <meta name="robots" content="noindex" />
                }
                if name == "index.html" {
                    <script type="module" src={place.asset("forward.js")}></script>
                }
            </head>
            <body class={is_embedded.then_some("embedded")}
                data-unknown={text!(lang, "figure-unknown", asked = "%1", known = "%2")}>
                { marks::shapes() }
                { body }
            </body>
        </html>
    };
    format!("<!DOCTYPE html>\n{}\n", rendered(page))
}

/// The HTML as text.
pub fn rendered(html: Html) -> String {
    block_on(figure::render(html))
}
