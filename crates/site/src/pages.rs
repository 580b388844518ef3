//! The static site: a page for each incident, the front page, and the same without anything around
//! the figure, for documentation. All steps are in the HTML, so that it can be read without a
//! script.

use std::path::Path;
use std::{fs, iter};

use anyhow::{Context, Result};
use futures::executor::block_on;
use scenario::library;
use text::{Lang, text};
use yew::{Html, html};

use crate::packed_lab;
use crate::plan_page;
use crate::story_page;
use figure::story::Story;
use figure::{marks, picture};

/// The style sheet and the scripts of the site. The first two are those of every page.
const FILES: [(&str, &str); 7] = [
    (
        "figure.css",
        concat!(include_str!("../assets/table.css"), include_str!("../assets/figure.css")),
    ),
    ("figure.js", include_str!("../assets/figure.js")),
    ("embed.js", include_str!("../assets/embed.js")),
    ("worker.js", include_str!("../assets/worker.js")),
    ("plan.css", include_str!("../assets/plan.css")),
    ("plan.js", include_str!("../assets/plan.js")),
    ("plan-worker.js", include_str!("../assets/plan-worker.js")),
];

/// Where a page lies, for the links in it.
#[derive(Clone, Copy)]
pub(crate) struct Place<'a> {
    pub(crate) lang: Lang,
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
            (false, _) => run.to_owned(),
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

/// Writes the site into a folder. `address` is where it will be, if that is known: search engines
/// want it in full.
///
/// # Errors
/// If a file cannot be written.
pub fn write(folder: &Path, address: Option<&str>) -> Result<()> {
    let stories: Vec<Story> =
        library::ids().filter_map(library::load).map(|scenario| Story::tell(&scenario)).collect();
    write_stories(folder, &stories, address)
}

/// The same of these stories. The first one is on the front page.
///
/// # Errors
/// If a file cannot be written.
pub fn write_stories(folder: &Path, stories: &[Story], address: Option<&str>) -> Result<()> {
    for (name, content) in FILES {
        put(folder, name, content)?;
    }
    for lang in Lang::ALL {
        write_language(folder, stories, lang, address.unwrap_or(SOMEWHERE))?;
    }
    put(folder, "plan-example.txt", &plan_page::example())?;
    put(folder, "404.html", &missing(stories, address))?;
    match address {
        Some(address) => write_map(folder, stories, address),
        None => Ok(()),
    }
}

/// The pages and pictures of a language.
fn write_language(folder: &Path, stories: &[Story], lang: Lang, address: &str) -> Result<()> {
    let own = self::folder(lang);
    let (front, below) = if lang == Lang::En { ("", "../") } else { ("../", "../../") };
    let place = |root| Place { lang, root, address, has_site: true, is_embedded: false };
    let write = |name: String, story: &Story, root, body| {
        let (title, opening) = (story.title.get(lang), story.opening.get(lang));
        put(folder, &format!("{own}{name}"), &page(place(root), [title, opening], &name, body))
    };
    if let Some(first) = stories.first() {
        let body = story_page::front(first, stories, place(front));
        write("index.html".to_owned(), first, front, body)?;
    }
    let about = [lang.text("plan-page-title"), lang.text("plan-page-description")];
    let body = story_page::around(PLAN, plan_page::start(place(front)), place(front));
    put(folder, &format!("{own}{PLAN}"), &page(place(front), about, PLAN, body))?;
    for story in stories {
        let id = &story.id;
        write(
            format!("incidents/{id}.html"),
            story,
            below,
            story_page::whole(story, place(below)),
        )?;
        let alone = Place { is_embedded: true, ..place(below) };
        write(format!("embed/{id}.html"), story, below, story_page::embedded(story, alone))?;
        for (at, moment) in story.moments.iter().enumerate() {
            let name = format!("{own}pictures/{id}-{}.svg", at + 1);
            put(folder, &name, &picture::svg(moment, None, lang))?;
        }
    }
    Ok(())
}

/// What search engines read first.
fn write_map(folder: &Path, stories: &[Story], address: &str) -> Result<()> {
    let address = address.trim_end_matches('/');
    let pages = stories.iter().map(|story| format!("incidents/{}.html", story.id));
    let pages: Vec<String> = iter::once(String::new()).chain(pages).collect();
    let urls = Lang::ALL.iter().flat_map(|lang| {
        pages
            .iter()
            .map(|page| format!("<url><loc>{address}/{}{page}</loc></url>\n", self::folder(*lang)))
    });
    let map = format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<urlset \
         xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{}</urlset>\n",
        urls.collect::<String>()
    );
    put(folder, "sitemap.xml", &map)?;
    put(folder, "robots.txt", &format!("User-agent: *\nSitemap: {address}/sitemap.xml\n"))
}

/// A story and the lab, from its folder, as one file that needs nothing else: for a talk, or where
/// there is no web host.
///
/// # Errors
/// If a file of the lab cannot be read.
pub fn single_file(story: &Story, lang: Lang, lab: &Path) -> Result<String> {
    let place = Place { lang, root: "", address: SOMEWHERE, has_site: false, is_embedded: false };
    let about = [story.title.get(lang), story.opening.get(lang)];
    let page = page(place, about, "embed/", story_page::embedded(story, place));
    let [(_, style), (_, script), ..] = FILES;
    let scripts = format!("{}<script>{script}</script></body>", packed_lab::element(lab)?);
    Ok(page
        .replace(r#"<link rel="stylesheet" href="figure.css">"#, &format!("<style>{style}</style>"))
        .replace(r#"<script src="figure.js"></script>"#, "")
        .replace("</body>", &scripts))
}

fn put(folder: &Path, name: &str, content: &str) -> Result<()> {
    let path = folder.join(name);
    fs::create_dir_all(path.parent().unwrap_or(folder))?;
    fs::write(&path, content).with_context(|| format!("cannot write {}", path.display()))
}

/// The page for an address that there is not. Its links begin at the site's root, wherever a host
/// shows it.
fn missing(stories: &[Story], address: Option<&str>) -> String {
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
                <base href={root} />
                <link rel="stylesheet" href="figure.css" />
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
                    <link rel="icon" href={format!("{root}lab/icon.svg")} type="image/svg+xml" />
                }
                { for Lang::ALL.iter().filter(|_| place.address != SOMEWHERE).map(|other| {
                    let page = format!("{}{}{name}", place.address, folder(*other));
                    html! { <link rel="alternate" hreflang={other.tag()} href={page} /> }
                }) }
                <link rel="stylesheet" href={format!("{root}figure.css")} />
                if name == PLAN {
                    <link rel="stylesheet" href={format!("{root}plan.css")} />
                }
                if is_embedded {
                    <meta name="robots" content="noindex" />
                }
                <script src={format!("{root}figure.js")} ></script>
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
