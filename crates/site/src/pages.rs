//! Generates the site's pages and pictures, and assigns their addresses.
//!
//! [`Pages`] collects the files, either all or only one that a server needs. Each page exists once
//! per language. All steps of a story are in its page's HTML, so that it can be read without
//! JavaScript.

use std::cell::LazyCell;
use std::ops::Deref;

use explore::dial::DialMarks;
use figure::Story;
use figure::page_parts::header::{SiteHeader, SiteSection, language_folder};
use figure::page_parts::terms::Glossary;
use figure::story::dial::DialRuns;
use figure::story::step_view;
use futures::executor::block_on;
use page_template::{COURSE, FRONT, LAB, PLAYGROUND, PLAYGROUND_STORY};
use scenario::{Scenario, library};
use text::{Lang, text};
use yew::{Html, html};

use crate::assets::{Assets, PLAN_EXAMPLE};
use crate::dial_marks::pictured_runs;
use crate::live_pages::{AppMode, LivePage};
use crate::poster::{OPENED_PICTURES, Poster};
use crate::story_page::{StoryResults, dial};
use crate::{Files, embedding, glossary, incidents_page, layout, plan_page, sides, story_page};

/// The Content Security Policy of the static pages: the site's own files, and nothing inline.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; \
    script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; \
    img-src 'self' data:; connect-src 'self'; frame-src 'self'; worker-src 'self'; \
    base-uri 'self'; form-action 'none'";

/// A page's language, location and kind of site, from which its links are built.
#[derive(Clone, Copy)]
pub(crate) struct PageContext<'a> {
    pub(crate) lang: Lang,
    pub(crate) assets: &'a Assets,
    /// The relative path to the site's root, such as `../../`.
    pub(crate) root: &'static str,
    /// The site's public URL, if known.
    pub(crate) address: Option<&'a str>,
    /// Whether the lab and the other pages exist as well. False for a single-file story page.
    pub(crate) has_site: bool,
    /// Whether all incidents have a page. An author's site has only its own story.
    pub(crate) has_library: bool,
    /// Whether the story is shown alone, in an iframe of another site.
    pub(crate) is_embedded: bool,
}

impl PageContext<'_> {
    /// The address of a script or style sheet.
    pub(crate) fn asset(self, name: &str) -> String {
        format!("{}{}", self.root, self.assets.path(name))
    }

    /// The relative link to a page in a language.
    pub(crate) fn link_to(self, lang: Lang, page: &str) -> String {
        format!("{}{}{page}", self.root, language_folder(lang))
    }

    /// The glossary to which terms link. A single-file story page has its own list of terms.
    pub(crate) fn glossary(self) -> Glossary {
        let page =
            if self.has_site { self.link_to(self.lang, glossary::PAGE) } else { String::new() };
        Glossary { lang: self.lang, page }
    }

    /// The link that opens a run in the lab, in the page's language. `run` is a query (`?…`), a
    /// fragment (`#…`), or empty.
    pub(crate) fn lab_link(self, run: &str) -> String {
        let lang = &self.lang.tag()[..2];
        let is_query = run.starts_with('?');
        // A single-file story page contains the lab, so it links to itself. The link needs a query,
        // because a fragment alone would not reload the file.
        if !self.has_site {
            return if is_query { run.to_owned() } else { format!("?lang={lang}{run}") };
        }
        if !is_query {
            return format!("{}lab/?lang={lang}{run}", self.root);
        }
        // The language goes after the first parameter, which names the incident.
        let (incident, rest) = run.split_at(run.find('&').unwrap_or(run.len()));
        format!("{}lab/{incident}&lang={lang}{rest}", self.root)
    }
}

const INCIDENTS: &str = "incidents/index.html";
const LIVE: &str = "live.html";
const PLAN: &str = "plan.html";

/// The path of the page that shows an author's cluster live.
pub fn live_page(scenario: &Scenario) -> String {
    format!("live/{}.html", scenario.id)
}

/// The path of a story's own page, in the folder of a language.
pub(crate) fn story_path(id: &str) -> String {
    format!("incidents/{id}.html")
}

/// Collects the site's files that have a fixed address.
pub(crate) struct Pages<'a> {
    pub(crate) files: Files,
    /// The only path to generate; `None` to generate all.
    only_path: Option<&'a str>,
    /// The scenarios that have a story page on the site.
    scenarios: &'a [&'a Scenario],
    assets: &'a Assets,
    address: Option<&'a str>,
}

impl<'a> Pages<'a> {
    /// An empty collection for a site with the stories of `scenarios`. With `only`, every file but
    /// the one at that path is skipped.
    pub(crate) fn new(
        only: Option<&'a str>,
        scenarios: &'a [&'a Scenario],
        assets: &'a Assets,
        address: Option<&'a str>,
    ) -> Pages<'a> {
        Pages { files: Files::new(), only_path: only, scenarios, assets, address }
    }

    /// Adds a file to the folder of a language. `content` runs only if the file is wanted.
    fn add_file(&mut self, lang: Lang, name: &str, content: impl FnOnce() -> String) {
        let path = format!("{}{name}", language_folder(lang));
        if self.only_path.is_none_or(|only| only == path) {
            self.files.insert(path, content().into());
        }
    }

    /// The contexts for a language's pages: for those in its folder, and those in a subfolder.
    fn contexts(&self, lang: Lang) -> [PageContext<'a>; 2] {
        let has_library =
            library::incident_ids().all(|id| self.scenarios.iter().any(|story| story.id == id));
        // English pages are in the site's root, and the others in a folder of their language.
        let roots = if lang == Lang::En { ["", "../"] } else { ["../", "../../"] };
        roots.map(|root| PageContext {
            lang,
            assets: self.assets,
            root,
            address: self.address,
            has_site: true,
            has_library,
            is_embedded: false,
        })
    }

    /// Adds every file that does not belong to a story. An author's scenario gets a live page.
    pub(crate) fn add_general(&mut self, authors_scenario: Option<&Scenario>) {
        self.add_live_pages(authors_scenario);
        let scenarios = self.scenarios;
        for lang in Lang::ALL {
            let [top, subfolder] = self.contexts(lang);
            self.add_file(lang, PLAN, || plan_document(top));
            self.add_file(lang, INCIDENTS, || incidents_document(scenarios, subfolder));
        }
        for act in library::tour_ids() {
            if self.may_want(act)
                && let Some(scenario) = library::load(act)
            {
                self.add_thumbnails(&Story::from_scenario(&scenario));
            }
        }
        self.add_root_files();
    }

    /// Adds the pages that run the app, and the playground's picture. Each page shows a poster, a
    /// static first screen, until the simulation has loaded.
    fn add_live_pages(&mut self, authors_scenario: Option<&Scenario>) {
        // The tour's poster plays all its steps, so make it only if a wanted page needs it.
        let first_act = library::tour_ids().next().expect("the tour has an act");
        let tour_poster = LazyCell::new(move || Poster::simulate(first_act));
        let playground_poster = &Poster::simulate(library::PLAYGROUND);
        let authors_page = authors_scenario
            .map(|scenario| (live_page(scenario), Poster::before_first_look(scenario)));
        let story =
            self.scenarios.iter().map(|story| story.id.as_str()).find(|id| *id == PLAYGROUND_STORY);

        for lang in Lang::ALL {
            let [top, subfolder] = self.contexts(lang);
            let mut add_page = |mode, name: &str, place, poster: &dyn Deref<Target = Poster>| {
                self.add_file(lang, name, || LivePage { mode, name, place, story }.html(poster));
            };
            add_page(AppMode::Playground, FRONT, top, &tour_poster);
            add_page(AppMode::Playground, PLAYGROUND, top, &tour_poster);
            add_page(AppMode::Embed, LIVE, top, &playground_poster);
            add_page(AppMode::Course, COURSE, subfolder, &playground_poster);
            // The lab has one page for both languages.
            if lang == Lang::En {
                add_page(AppMode::Lab, LAB, subfolder, &playground_poster);
            }
            if let Some((name, poster)) = &authors_page {
                add_page(AppMode::Embed, name, subfolder, &poster);
            }
            self.add_file(lang, "pictures/playground.svg", || playground_poster.svg_file(lang));
            for (value, zoom) in playground_poster.openable_views() {
                let name = format!("{OPENED_PICTURES}{value}.svg");
                self.add_file(lang, &name, || playground_poster.opened_svg_file(zoom, lang));
            }
        }
    }

    /// Adds the files that exist only once, in the site's root, which is also the English folder.
    fn add_root_files(&mut self) {
        let Pages { assets, address, scenarios, .. } = *self;
        self.add_file(Lang::En, "embed.js", || include_str!("../assets/embed.js").to_owned());
        self.add_file(Lang::En, "404.html", || not_found_document(scenarios, assets, address));

        // Earlier releases had these files in the root, so keep their addresses working.
        for (name, asset) in &assets.by_name {
            let was_in_root =
                name == PLAN_EXAMPLE || name.ends_with(".png") || name.ends_with(".svg");
            if was_in_root && self.may_want(name) {
                self.files.insert(name.clone(), asset.content.clone());
            }
        }

        // A sitemap needs absolute URLs.
        if let Some(address) = address.map(|address| address.trim_end_matches('/')) {
            self.add_file(Lang::En, "sitemap.xml", || sitemap(scenarios, address));
            let robots = || format!("User-agent: *\nSitemap: {address}/sitemap.xml\n");
            self.add_file(Lang::En, "robots.txt", robots);
        }
    }

    /// Whether a wanted path could contain `name`. The files of a story all contain its ID.
    pub(crate) fn may_want(&self, name: &str) -> bool {
        self.only_path.is_none_or(|only| only.contains(name))
    }

    /// Adds a story's page, its page for iframes, and its pictures. With `is_front`, as for an
    /// author's own story, it is also the front page.
    pub(crate) fn add_story(&mut self, story: &Story, results: &StoryResults, is_front: bool) {
        let id = &story.id;
        self.add_thumbnails(story);
        for lang in Lang::ALL {
            let [top, place] = self.contexts(lang);
            // Rendering the steps is slow, so both pages share them.
            let sections = LazyCell::new(|| story_page::render_steps(story, place));
            let name = story_path(id);
            self.add_file(lang, &name, || story_document(story, &sections, results, &name, place));

            let name = format!("embed/{id}.html");
            self.add_file(lang, &name, || {
                let embedded = PageContext { is_embedded: true, ..place };
                let body = story_page::standalone_content(story, &sections, results, embedded);
                let sides = sides::sides_json(&story.scenario, &results.comparison);
                html_document(place, title_and_description(story, lang), &name, Some(&sides), body)
            });

            // A setup step's picture keeps its address, and shows the first published step.
            for number in 1..=story.last_step_number() {
                let step = story.step_with_number(number).expect("the story has this step");
                let name = format!("pictures/{id}-{number}.svg");
                self.add_file(lang, &name, || step_view::svg_file(story, step, lang));
            }
            if is_front {
                // Relative links differ in the top folder, so the steps are rendered again.
                let sections = story_page::render_steps(story, top);
                self.add_file(lang, FRONT, || {
                    story_document(story, &sections, results, FRONT, top)
                });
            }
        }
    }

    /// Adds the file with the pictures of a story's dial, if it has one.
    pub(crate) fn add_dial_pictures(&mut self, story: &Scenario, marks: Option<&DialMarks>) {
        let (Some(story_dial), Some(marks)) = (&story.dial, marks) else { return };
        let runs =
            LazyCell::new(|| DialRuns::play(story, story_dial, &pictured_runs(story, marks)));
        for lang in Lang::ALL {
            let name = dial::pictures_path(&story.id);
            self.add_file(lang, &name, || dial::pictures_file(story_dial, &runs, lang));
        }
    }

    /// Adds a story's thumbnail, which the tour's ending and other sites show.
    fn add_thumbnails(&mut self, story: &Story) {
        let Some(step) = incidents_page::thumbnail_step(story) else { return };
        for lang in Lang::ALL {
            let file = || figure::drawing::svg_file("", "", &step_view::thumbnail(step, lang));
            self.add_file(lang, &format!("pictures/{}-card.svg", story.id), file);
        }
    }
}

fn plan_document(place: PageContext<'_>) -> String {
    let about = [place.lang.text("site-plan"), place.lang.text("plan-page-description")];
    let body = [layout::header(SiteSection::Plan, PLAN, place), plan_page::initial_content(place)];
    html_document(place, about, PLAN, None, Html::from_iter(body))
}

fn incidents_document(stories: &[&Scenario], place: PageContext<'_>) -> String {
    let about = [SiteSection::Incidents.name(place.lang), place.lang.text("incidents-description")];
    let body = layout::with_header_and_footer(
        incidents_page::list(stories, place),
        INCIDENTS,
        None,
        place,
    );
    html_document(place, about, INCIDENTS, None, body)
}

/// A story's complete page at path `name`, with the site's header and footer. `sections` are its
/// rendered steps.
fn story_document(
    story: &Story,
    sections: &[Html],
    results: &StoryResults,
    name: &str,
    place: PageContext<'_>,
) -> String {
    let main = story_page::full_content(story, sections, results, place);
    let body = layout::with_header_and_footer(main, name, Some(story), place);
    let sides = sides::sides_json(&story.scenario, &results.comparison);
    html_document(place, title_and_description(story, place.lang), name, Some(&sides), body)
}

fn title_and_description(story: &Story, lang: Lang) -> [&str; 2] {
    [story.title.get(lang), story.opening.get(lang)]
}

/// The content of `sitemap.xml`: the main pages and all story pages, in every language.
fn sitemap(stories: &[&Scenario], address: &str) -> String {
    let mut pages = Vec::from(["", COURSE, INCIDENTS, crate::manual::INDEX].map(String::from));
    pages.extend(stories.iter().map(|story| story_path(&story.id)));

    let mut urls = String::new();
    for lang in Lang::ALL {
        for page in &pages {
            urls += &format!("<url><loc>{address}/{}{page}</loc></url>\n", language_folder(lang));
        }
    }
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<urlset \
         xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{urls}</urlset>\n"
    )
}

/// A single-file story page. The caller inlines its styles and scripts.
pub(crate) fn single_file_document(
    story: &Story,
    results: &StoryResults,
    lang: Lang,
    assets: &Assets,
) -> String {
    let place = PageContext {
        lang,
        assets,
        root: "",
        address: None,
        has_site: false,
        has_library: false,
        is_embedded: false,
    };
    let body = story_page::standalone_content(
        story,
        &story_page::render_steps(story, place),
        results,
        place,
    );
    let sides = sides::sides_json(&story.scenario, &results.comparison);
    html_document(place, title_and_description(story, lang), "", Some(&sides), body)
}

/// The path of a site's URL, with a slash at both ends: `/docs/` for `https://example.com/docs`.
fn root_path(address: &str) -> String {
    let host_and_path = address.split_once("://").map_or(address, |(_, rest)| rest);
    let path = host_and_path.find('/').map_or("", |start| &host_and_path[start..]);
    format!("{}/", path.trim_end_matches('/'))
}

/// The 404 page, which lists the stories. A host shows it under any path, so a `<base>` makes its
/// links relative to the site's root.
fn not_found_document(stories: &[&Scenario], assets: &Assets, address: Option<&str>) -> String {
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
                                <li><a href={story_path(&story.id)}>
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
                }
                { alternate_links(name, place) }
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
