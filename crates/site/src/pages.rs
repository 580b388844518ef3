//! The pages of the site and their addresses. All steps of a story are in its HTML, so that it can
//! be read without a script.

use std::cell::LazyCell;
use std::ops::Deref;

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

/// The files with a fixed address, while they are made.
pub(crate) struct Pages<'a> {
    pub(crate) files: Files,
    /// The one path that is wanted; `None` for all.
    only: Option<&'a str>,
    /// The scenarios that have a story on the site.
    told: &'a [&'a Scenario],
    assets: &'a Assets,
    address: Option<&'a str>,
}

impl<'a> Pages<'a> {
    pub(crate) fn new(
        only: Option<&'a str>,
        told: &'a [&'a Scenario],
        assets: &'a Assets,
        address: Option<&'a str>,
    ) -> Pages<'a> {
        Pages { files: Files::new(), only, told, assets, address }
    }

    /// Makes a file in the folder of a language, if it is wanted.
    fn put(&mut self, lang: Lang, name: &str, content: impl FnOnce() -> String) {
        let path = format!("{}{name}", folder(lang));
        if self.only.is_none_or(|only| only == path) {
            self.files.insert(path, content().into());
        }
    }

    /// The places of a language's pages: in its folder, and one folder below.
    fn places(&self, lang: Lang) -> [Place<'a>; 2] {
        let Pages { assets, address, told, .. } = *self;
        let has_library = library::ids().all(|id| told.iter().any(|story| story.id == id));
        let roots = if lang == Lang::En { ["", "../"] } else { ["../", "../../"] };
        let (has_site, is_embedded) = (true, false);
        roots.map(|root| Place { lang, assets, root, address, has_site, has_library, is_embedded })
    }

    /// Adds all that needs no incident to be played. An author's `own` scenario gets a live page.
    pub(crate) fn add_general(&mut self, own: Option<&Scenario>) {
        let Pages { assets, address, told, .. } = *self;
        let first_act = library::tour().next().expect("the tour has an act");
        let [tour, poster] =
            [first_act, library::PLAYGROUND].map(|id| LazyCell::new(move || Poster::simulate(id)));
        let story = told.iter().map(|story| story.id.as_str()).find(|id| *id == PLAYGROUND_STORY);
        let own = own.map(|scenario| (live_page(scenario), Poster::after_set_up(scenario)));
        for lang in Lang::ALL {
            let [top, below] = self.places(lang);
            let mut live = |mode, name: &str, place, poster: &dyn Deref<Target = Poster>| {
                self.put(lang, name, || LivePage { mode, name, place, story }.html(poster));
            };
            live(Mode::Playground, FRONT, top, &tour);
            live(Mode::Playground, PLAYGROUND, top, &tour);
            live(Mode::Embed, LIVE, top, &poster);
            live(Mode::Course, COURSE, below, &poster);
            if lang == Lang::En {
                live(Mode::Lab, LAB, below, &poster);
            }
            if let Some((name, poster)) = &own {
                live(Mode::Embed, name, below, &poster);
            }
            self.put(lang, "pictures/playground.svg", || poster.svg_file(lang));
            self.put(lang, PLAN, || plan(top));
            self.put(lang, INCIDENTS, || incidents(told, below));
        }
        for act in library::tour() {
            if self.may_want(act)
                && let Some(scenario) = library::load(act)
            {
                self.add_thumbnails(&Story::tell(&scenario));
            }
        }
        self.put(Lang::En, "embed.js", || include_str!("../assets/embed.js").to_owned());
        self.put(Lang::En, "404.html", || missing(told, assets, address));
        // Earlier releases had these in the root.
        for (name, asset) in &assets.0 {
            let was_there =
                name == PLAN_EXAMPLE || name.ends_with(".png") || name.ends_with(".svg");
            if was_there && self.may_want(name) {
                self.files.insert(name.clone(), asset.content.clone());
            }
        }
        if let Some(address) = address.map(|address| address.trim_end_matches('/')) {
            self.put(Lang::En, "sitemap.xml", || map(told, address));
            let robots = || format!("User-agent: *\nSitemap: {address}/sitemap.xml\n");
            self.put(Lang::En, "robots.txt", robots);
        }
    }

    /// Whether a file is wanted that has this in its path, as those of a story have its ID.
    pub(crate) fn may_want(&self, name: &str) -> bool {
        self.only.is_none_or(|only| only.contains(name))
    }

    /// Adds a story's page, its page for frames, and its pictures. An author's story is the front
    /// page too.
    pub(crate) fn add_story(&mut self, story: &Story, is_front: bool) {
        let (id, sides) = (&story.id, sides::of(&story.scenario));
        self.add_thumbnails(story);
        for lang in Lang::ALL {
            let [top, place] = self.places(lang);
            let moments = LazyCell::new(|| story_page::moments(story, place));
            let name = format!("incidents/{id}.html");
            self.put(lang, &name, || whole_story(story, &moments, &sides, &name, place));
            let name = format!("embed/{id}.html");
            self.put(lang, &name, || {
                let embedded = Place { is_embedded: true, ..place };
                let body = story_page::alone(story, &moments, &sides, embedded);
                let sides = sides::attribute(&story.scenario, &sides);
                page(place, about(story, lang), &name, Some(&sides), body)
            });
            for (at, moment) in story.moments.iter().enumerate() {
                let name = format!("pictures/{id}-{}.svg", at + 1);
                self.put(lang, &name, || moment::svg_file(moment, lang));
            }
            if is_front {
                let moments = story_page::moments(story, top);
                self.put(lang, FRONT, || whole_story(story, &moments, &sides, FRONT, top));
            }
        }
    }

    /// Adds the picture for the cards that link to a story.
    fn add_thumbnails(&mut self, story: &Story) {
        let Some(moment) = incidents_page::titled_moment(story) else { return };
        for lang in Lang::ALL {
            let file = || figure::drawing::svg_file("", "", &moment::thumbnail(moment, lang));
            self.put(lang, &format!("pictures/{}-card.svg", story.id), file);
        }
    }
}

fn plan(place: Place<'_>) -> String {
    let about = [place.lang.text("site-plan"), place.lang.text("plan-page-description")];
    let body = [layout::header(Section::Plan, PLAN, place), plan_page::start(place)];
    page(place, about, PLAN, None, Html::from_iter(body))
}

fn incidents(stories: &[&Scenario], place: Place<'_>) -> String {
    let about = [Section::Incidents.name(place.lang), place.lang.text("incidents-description")];
    let body = layout::around(incidents_page::list(stories, place), INCIDENTS, None, place);
    page(place, about, INCIDENTS, None, body)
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
fn map(stories: &[&Scenario], address: &str) -> String {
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
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<urlset \
         xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{}</urlset>\n",
        urls.collect::<String>()
    )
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

/// The page for an address that there is not. Its links begin at the site's root, wherever a host
/// shows it.
fn missing(stories: &[&Scenario], assets: &Assets, address: Option<&str>) -> String {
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
