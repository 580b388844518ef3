//! Generates the site's pages and pictures, and assigns their addresses.
//!
//! [`Pages`] collects the files, either all or only one that a server needs. Each page exists once
//! per language. All steps of a story are in its page's HTML, so that it can be read without
//! JavaScript.

use std::cell::LazyCell;
use std::ops::Deref;

use explore::dial::DialMarks;
use figure::Story;
use figure::page_parts::header::language_folder;
use figure::story::dial::DialRuns;
use figure::story::step_view;
use page_template::{COURSE, FRONT, LAB, PLAYGROUND, PLAYGROUND_STORY};
use scenario::{Scenario, library};
use serde_json::json;
use text::Lang;

use crate::Files;
use crate::assets::Assets;
use crate::layout::context::{PageContext, TalkNeighbors};
use crate::layout::document::html_document;
use crate::layout::paths::{INCIDENTS, PLAN, embed_path, live_page, story_path, thumbnail_path};
use crate::pages::incidents::incidents_document;
use crate::pages::live::poster::{OPENED_PICTURES, Poster, incident_start_file};
use crate::pages::live::{AppMode, LivePage};
use crate::pages::not_found::not_found_document;
use crate::pages::plan::plan_document;
use crate::pages::story::{StoryResults, dial, story_document, title_and_description};
use crate::pages::{incidents, story};
use crate::results::dial_marks::pictured_runs;
use crate::results::sides;

const LIVE: &str = "live.html";

/// What a site holds of scenarios. In an author's folder, that includes the earlier figures.
pub(crate) struct Catalog<'a> {
    /// The scenarios that have a story page, in the order of their list.
    pub(crate) stories: Vec<&'a Scenario>,
    /// The scenarios that have a live page of their own.
    pub(crate) live: Vec<&'a Scenario>,
    /// The author's scenario whose figure is being built; `None` for the whole site.
    pub(crate) authors_scenario: Option<&'a Scenario>,
}

impl<'a> Catalog<'a> {
    /// The catalog of the whole site with these stories.
    pub(crate) fn from_stories(stories: impl Iterator<Item = &'a Scenario>) -> Catalog<'a> {
        Catalog { stories: stories.collect(), live: Vec::new(), authors_scenario: None }
    }

    /// Whether the site has the library's stories, and not only an author's.
    pub(crate) fn has_library(&self) -> bool {
        library::incident_ids().all(|id| self.stories.iter().any(|story| story.id == id))
    }
}

/// Collects the site's files that have a fixed address.
pub(crate) struct Pages<'a> {
    pub(crate) files: Files,
    /// The only path to generate; `None` to generate all.
    only_path: Option<&'a str>,
    catalog: &'a Catalog<'a>,
    assets: &'a Assets,
    address: Option<&'a str>,
}

impl<'a> Pages<'a> {
    /// An empty collection for a site with this `catalog`. With `only`, every file but
    /// the one at that path is skipped.
    pub(crate) fn new(
        only: Option<&'a str>,
        catalog: &'a Catalog<'a>,
        assets: &'a Assets,
        address: Option<&'a str>,
    ) -> Pages<'a> {
        Pages { files: Files::new(), only_path: only, catalog, assets, address }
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
        let has_library = self.catalog.has_library();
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
            neighbors: TalkNeighbors::default(),
        })
    }

    /// Adds every file that does not belong to a story. An author's scenario gets a live page.
    pub(crate) fn add_general(&mut self) {
        self.add_live_pages();
        let scenarios = &self.catalog.stories;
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
    fn add_live_pages(&mut self) {
        let Catalog { stories, authors_scenario, .. } = self.catalog;
        // The tour's poster plays all its steps, so make it only if a wanted page needs it.
        let first_act = library::tour_ids().next().expect("the tour has an act");
        let tour_poster = LazyCell::new(move || Poster::simulate(first_act));
        let playground_poster = &Poster::simulate(library::PLAYGROUND);
        let authors_page = authors_scenario
            .map(|scenario| (live_page(scenario), Poster::before_first_look(scenario)));
        let story =
            stories.iter().map(|story| story.id.as_str()).find(|id| *id == PLAYGROUND_STORY);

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
        let Pages { assets, address, catalog, .. } = *self;
        let scenarios = &catalog.stories;
        self.add_file(Lang::En, "embed.js", || embed_script(catalog));
        self.add_file(Lang::En, "404.html", || not_found_document(scenarios, assets, address));

        // A sitemap needs absolute URLs. A figure is part of another site, which has its own.
        if let Some(address) = address.map(|address| address.trim_end_matches('/'))
            && catalog.authors_scenario.is_none()
        {
            self.add_file(Lang::En, "sitemap.xml", || sitemap(scenarios, address));
            let robots = || format!("User-agent: *\nSitemap: {address}/sitemap.xml\n");
            self.add_file(Lang::En, "robots.txt", robots);
        }
    }

    /// Whether a wanted path could contain `name`. The files of a story all contain its ID.
    pub(crate) fn may_want(&self, name: &str) -> bool {
        self.only_path.is_none_or(|only| only.contains(name))
    }

    /// Adds a story's page, its page for iframes, and its pictures. An author's own story is
    /// also the front page.
    pub(crate) fn add_story(&mut self, story: &Story, results: &StoryResults) {
        let id = &story.id;
        self.add_thumbnails(story);
        for lang in Lang::ALL {
            let [top, place] = self.contexts(lang);
            // Rendering the steps is slow, so both pages share them.
            let sections = LazyCell::new(|| story::render_steps(story, place));
            let name = story_path(&story.scenario);
            // The introduction's page is in the top folder. Its steps have no links.
            let own_place = if story.scenario.is_introduction() { top } else { place };
            self.add_file(lang, &name, || {
                story_document(story, &sections, results, &name, own_place)
            });

            let name = embed_path(id);
            self.add_file(lang, &name, || {
                let embedded = PageContext { is_embedded: true, ..place };
                let body = story::standalone_content(story, &sections, results, embedded);
                let sides = sides::sides_json(&story.scenario, &results.comparison);
                html_document(place, title_and_description(story, lang), &name, Some(&sides), body)
            });

            // A setup step's picture keeps its address, and shows the first published step.
            for number in 1..=story.last_step_number() {
                let step = story.step_with_number(number).expect("the story has this step");
                let name = format!("pictures/{id}-{number}.svg");
                self.add_file(lang, &name, || step_view::svg_file(story, step, lang));
            }
            if let Some(start) = &story.start
                && place.has_library
            {
                let name = format!("pictures/{id}-start.svg");
                self.add_file(lang, &name, || incident_start_file(start, lang));
            }
            if self.catalog.authors_scenario.is_some() {
                // Relative links differ in the top folder, so the steps are rendered again.
                let sections = story::render_steps(story, top);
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
        let Some(step) = incidents::thumbnail_step(story) else { return };
        for lang in Lang::ALL {
            let file = || figure::drawing::svg_file("", "", &step_view::thumbnail(step, lang));
            self.add_file(lang, &thumbnail_path(&story.id), file);
        }
    }
}

/// `embed.js` with the site's pages that it may put into a frame. A folder named `incidents` or
/// `live` proves nothing, because the page that loads the script may have such folders too.
fn embed_script(catalog: &Catalog<'_>) -> String {
    let mut pages = vec![LIVE.to_owned()];
    pages.extend(catalog.stories.iter().map(|story| embed_path(&story.id)));
    pages.extend(catalog.live.iter().map(|figure| live_page(figure)));
    include_str!("../../assets/embed.js").replacen("[/* pages */]", &json!(pages).to_string(), 1)
}

/// The content of `sitemap.xml`: the main pages and all story pages, in every language.
fn sitemap(stories: &[&Scenario], address: &str) -> String {
    let mut pages =
        Vec::from(["", COURSE, INCIDENTS, crate::pages::manual::INDEX].map(String::from));
    pages.extend(stories.iter().map(|story| story_path(story)));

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
