//! The pages of the site and their addresses. All steps of a story are in its HTML, so that it can
//! be read without a script.

use figure::header::{Section, folder};
use figure::terms::Glossary;
use figure::{Story, moment};
use futures::executor::block_on;
use scenario::{Scenario, library};
use text::{Lang, text};
use yew::{Html, html};

use crate::assets::{Assets, PLAN_EXAMPLE};
use crate::live_pages::{LivePage, Mode};
use crate::poster::Poster;
use crate::{Files, embedding, glossary, incidents_page, layout, plan_page, sides, story_page};
use explore::Comparison;

/// The Content Security Policy of the static pages: the site's own files, and nothing inline.
const POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; \
    img-src 'self' data:; connect-src 'self'; frame-src 'self'; worker-src 'self'; \
    base-uri 'self'; form-action 'none'";

/// Where a page lies, for the links in it.
#[derive(Clone, Copy)]
pub(crate) struct Place<'a> {
    pub(crate) lang: Lang,
    pub(crate) assets: &'a Assets,
    /// The way to the site's root, such as `../../`.
    pub(crate) root: &'static str,
    /// Where the site will be, if that is known.
    pub(crate) address: Option<&'a str>,
    /// Whether the lab and the other pages are there as well, or all is in a single file.
    pub(crate) has_site: bool,
    /// Whether all incidents have a page. An author's site has only its own story.
    pub(crate) has_library: bool,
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

    /// Where the terms lead. A single file lists them itself.
    pub(crate) fn glossary(self) -> Glossary {
        let page = if self.has_site { self.to(self.lang, glossary::PAGE) } else { String::new() };
        Glossary { lang: self.lang, page }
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
}

pub(crate) const FRONT: &str = "index.html";
pub(crate) const PLAYGROUND: &str = "playground.html";
const COURSE: &str = "course/index.html";
const INCIDENTS: &str = "incidents/index.html";
const LAB: &str = "lab/index.html";
const LIVE: &str = "live.html";
const PLAN: &str = "plan.html";

/// The incident that the playground reproduces. Its story was the front page of earlier releases.
const PLAYGROUND_STORY: &str = "tikv-18440";

/// The path of the page that shows an author's cluster live.
pub fn live_page(scenario: &Scenario) -> String {
    format!("live/{}.html", scenario.id)
}

/// All files with a fixed address. An author's `own` scenario gets a live page, and its story is
/// the front page.
pub(crate) fn all(
    stories: &[Story],
    own: Option<&Scenario>,
    assets: &Assets,
    address: Option<&str>,
) -> Files {
    let mut files = Files::new();
    let first_act = library::tour().next().expect("the tour has an act");
    let [tour, poster] = [first_act, library::PLAYGROUND].map(Poster::simulate);
    let acts: Vec<Story> =
        library::tour().filter_map(library::load).map(|it| Story::tell(&it)).collect();
    let story = stories.iter().map(|story| story.id.as_str()).find(|id| *id == PLAYGROUND_STORY);
    let sides: Vec<_> = stories.iter().map(|story| sides::of(&story.scenario)).collect();
    let own = own.map(|scenario| (live_page(scenario), Poster::after_set_up(scenario)));
    let has_library = library::ids().all(|id| stories.iter().any(|story| story.id == id));
    let place = |lang, root| Place {
        lang,
        assets,
        root,
        address,
        has_site: true,
        has_library,
        is_embedded: false,
    };
    for (lang, roots) in [(Lang::En, ["", "../"]), (Lang::Zh, ["../", "../../"])] {
        let [top, below] = roots.map(|root| place(lang, root));
        let mut pages = Files::new();
        add_live_pages(&mut pages, [&tour, &poster], story, top);
        for story in stories.iter().chain(&acts) {
            add_thumbnail(&mut pages, story, lang);
        }
        let course = LivePage { mode: Mode::Course, name: COURSE, place: below, story };
        put(&mut pages, COURSE, &course.html(&poster));
        put(&mut pages, PLAN, &plan(top));
        put(&mut pages, INCIDENTS, &incidents(stories, below));
        for (story, sides) in stories.iter().zip(&sides) {
            let moments = story_page::moments(story, below);
            add_story(&mut pages, story, &moments, sides, below);
            if own.is_some() {
                let moments = story_page::moments(story, top);
                put(&mut pages, FRONT, &whole_story(story, &moments, sides, FRONT, top));
            }
        }
        if let Some((name, poster)) = &own {
            let page = LivePage { mode: Mode::Embed, name, place: below, story };
            put(&mut pages, name, &page.html(poster));
        }
        files.extend(pages.into_iter().map(|(name, page)| (folder(lang).to_owned() + &name, page)));
    }
    let lab = LivePage { mode: Mode::Lab, name: LAB, place: place(Lang::En, "../"), story };
    put(&mut files, LAB, &lab.html(&poster));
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

/// The picture for a card that links to a story.
fn add_thumbnail(files: &mut Files, story: &Story, lang: Lang) {
    if let Some(moment) = incidents_page::titled_moment(story) {
        let file = figure::drawing::svg_file("", "", &moment::thumbnail(moment, lang));
        put(files, &format!("pictures/{}-card.svg", story.id), &file);
    }
}

fn add_live_pages(
    files: &mut Files,
    [tour, poster]: [&Poster; 2],
    story: Option<&str>,
    place: Place<'_>,
) {
    for name in [FRONT, PLAYGROUND] {
        put(files, name, &LivePage { mode: Mode::Playground, name, place, story }.html(tour));
    }
    put(files, LIVE, &LivePage { mode: Mode::Embed, name: LIVE, place, story }.html(poster));
    put(files, "pictures/playground.svg", &poster.svg_file(place.lang));
}

fn plan(place: Place<'_>) -> String {
    let about = [place.lang.text("site-plan"), place.lang.text("plan-page-description")];
    let body = [layout::header(Section::Plan, PLAN, place), plan_page::start(place)];
    page(place, about, PLAN, None, Html::from_iter(body))
}

fn incidents(stories: &[Story], place: Place<'_>) -> String {
    let about = [Section::Incidents.name(place.lang), place.lang.text("incidents-description")];
    let body = layout::around(incidents_page::list(stories, place), INCIDENTS, None, place);
    page(place, about, INCIDENTS, None, body)
}

/// A story's page, its page for frames, and its pictures.
fn add_story(
    files: &mut Files,
    story: &Story,
    moments: &[Html],
    sides: &Comparison,
    place: Place<'_>,
) {
    let (id, lang) = (&story.id, place.lang);
    let name = format!("incidents/{id}.html");
    put(files, &name, &whole_story(story, moments, sides, &name, place));
    let name = format!("embed/{id}.html");
    let body = story_page::alone(story, moments, sides, Place { is_embedded: true, ..place });
    let sides = sides::attribute(&story.scenario, sides);
    put(files, &name, &page(place, about(story, lang), &name, Some(&sides), body));
    for (at, moment) in story.moments.iter().enumerate() {
        let name = format!("pictures/{id}-{}.svg", at + 1);
        put(files, &name, &moment::svg_file(moment, lang));
    }
}

fn whole_story(
    story: &Story,
    moments: &[Html],
    sides: &Comparison,
    name: &str,
    place: Place<'_>,
) -> String {
    let body =
        layout::around(story_page::whole(story, moments, sides, place), name, Some(story), place);
    page(
        place,
        about(story, place.lang),
        name,
        Some(&sides::attribute(&story.scenario, sides)),
        body,
    )
}

fn about(story: &Story, lang: Lang) -> [&str; 2] {
    [story.title.get(lang), story.opening.get(lang)]
}

/// What search engines read first.
fn add_map(files: &mut Files, stories: &[Story], address: &str) {
    let address = address.trim_end_matches('/');
    let pages = stories.iter().map(|story| format!("incidents/{}.html", story.id));
    let pages: Vec<String> = ["", COURSE, INCIDENTS, crate::manual::INDEX]
        .map(String::from)
        .into_iter()
        .chain(pages)
        .collect();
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
    let place = Place {
        lang,
        assets,
        root: "",
        address: None,
        has_site: false,
        has_library: false,
        is_embedded: false,
    };
    let sides = sides::of(&story.scenario);
    let body = story_page::alone(story, &story_page::moments(story, place), &sides, place);
    page(place, about(story, lang), "", Some(&sides::attribute(&story.scenario, &sides)), body)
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
pub(crate) fn page(
    place: Place<'_>,
    [title, about]: [&str; 2],
    name: &str,
    sides: Option<&str>,
    body: Html,
) -> String {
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
                { alternates(name, place) }
                if name == PLAN {
                    <link rel="stylesheet" href={place.asset("plan.css")} />
                }
                if name.starts_with(crate::manual::FOLDER) {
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
    format!("<!DOCTYPE html>\n{}\n", rendered(page))
}

/// The page's address in each language, for search engines.
pub(crate) fn alternates(name: &str, place: Place<'_>) -> Html {
    let link = |lang: Lang| {
        let href = format!("{}{}{name}", place.address?, folder(lang));
        Some(html! { <link rel="alternate" hreflang={lang.tag()} {href} /> })
    };
    Lang::ALL.into_iter().filter_map(link).collect()
}

pub fn rendered(html: Html) -> String {
    block_on(figure::render(html))
}
