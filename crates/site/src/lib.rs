//! Generates the static site in memory, from the stories and a [`Bundle`] of compiled files.
//! From the bottom up:
//!
//! 1. `assets` has the scripts, styles and modules, and [`results`] the tables about the stories.
//! 2. `layout` has what all pages share.
//! 3. [`pages`] has a module for each kind of page.
//! 4. `generator` lists the pages with their addresses, and builds them.
//!
//! A story page shows the story of a scenario, with a picture of each step. The live pages (the
//! playground, the lab, the course and the embedded cluster) run the simulation in the browser; all
//! other pages are static. Start at [`build`], then read `generator`. [`OnDemand`] makes the same
//! files one at a time for a server, and [`single_file()`] packs stories into one HTML file.
//! [`markdown_files`] writes a story as a page for other sites.
//!
//! Pages, pictures and `embed.js` have fixed addresses. Everything that a page loads is in
//! `assets/` under a name with a content hash, so that no cache can combine the files of two
//! builds.

#![allow(clippy::wildcard_enum_match_arm, reason = "presentation picks a few variants of many")]

mod assets;
mod generator;
mod layout;
pub mod pages;
pub mod results;

use std::collections::BTreeMap;
use std::thread;

use anyhow::Result;
use explore::dial::DialMarks;
use figure::Story;
use generator::manifest;
use pages::manual;
use results::dial_marks;
use scenario::{Scenario, library};

use crate::assets::Assets;
use generator::page_list::{Catalog, Pages};
use pages::story::StoryResults;

pub use assets::bundle::Bundle;
pub use assets::digest;
pub use generator::figure_folder::{FigureFolder, has_story, would_replace_list};
pub use generator::manifest::FILE as MANIFEST;
pub use generator::on_demand::OnDemand;
pub use generator::scorm::{ScormCourse, scorm_package};
pub use generator::single_file::{StoryWithMarks, is_single_file, single_file};
pub use layout::document::render_html;
pub use layout::paths::live_page;
pub use pages::markdown::markdown_files;

/// File contents by relative path, with `/` between folders.
pub type Files = BTreeMap<String, Vec<u8>>;

/// Plays all stories of the library.
pub fn stories() -> Vec<Story> {
    library::story_ids()
        .filter_map(library::load)
        .map(|scenario| Story::from_scenario(&scenario))
        .collect()
}

/// Builds the site with these stories, and the playground as its front page. `address` is the
/// site's public URL, if known: search engines need absolute links.
///
/// # Errors
/// If the bundle is incomplete.
pub fn build(bundle: &Bundle, stories: &[Story], address: Option<&str>) -> Result<Files> {
    let marks: Result<Vec<_>, _> =
        stories.iter().map(|story| dial_marks::marks_for(&story.scenario)).collect();
    let catalog = Catalog::from_stories(stories.iter().map(|story| &story.scenario));
    assemble(bundle, stories, &marks?, &catalog, address, &Files::new())
}

/// Builds the site of an author's own scenario, for a `folder` that may hold other figures. It has
/// a live page for the cluster and, if any step has a `look` line, the story as its front page.
/// `marks` are those of its dial.
///
/// # Errors
/// If the bundle is incomplete.
pub fn build_for_scenario(
    bundle: &Bundle,
    story: Story,
    marks: Option<DialMarks>,
    folder: &FigureFolder,
) -> Result<Files> {
    let scenario = story.scenario.clone();
    let stories = if has_story(&scenario) { vec![story] } else { Vec::new() };

    let others = folder.other_figures(&scenario.id);
    let mut listed: Vec<&Scenario> = stories.iter().map(|story| &story.scenario).collect();
    listed.extend(others.iter().filter(|other| folder.has_story_page(other)));
    // The list must not depend on the order in which the figures were written.
    listed.sort_by_key(|story| &story.id);
    let mut live: Vec<&Scenario> = others.iter().chain([&scenario]).collect();
    live.sort_by_key(|figure| &figure.id);

    let catalog = Catalog { stories: listed, live, authors_scenario: Some(&scenario) };
    let address = folder.address.as_deref();
    assemble(bundle, &stories, &[marks], &catalog, address, &folder.files_of(&others))
}

/// Generates the files of a site. `stories` are those of the `catalog` whose pages are to be built,
/// and `marks` has an entry for each. `kept_files` are in the site's folder already, and belong to
/// the offline copy too.
fn assemble(
    bundle: &Bundle,
    stories: &[Story],
    marks: &[Option<DialMarks>],
    catalog: &Catalog<'_>,
    address: Option<&str>,
    kept_files: &Files,
) -> Result<Files> {
    let address = address.map(|address| format!("{}/", address.trim_end_matches('/')));
    let address = address.as_deref();
    let assets = Assets::from_bundle(bundle)?;
    let mut files: Files = assets.files().collect();

    let mut pages = Pages::new(None, catalog, &assets, address);
    let mut dials = Pages::new(None, catalog, &assets, address);
    thread::scope(|scope| {
        // The dials play their stories once more for each value, and no page needs the result.
        let scenarios: Vec<_> = stories.iter().map(|story| &story.scenario).collect();
        scope.spawn(|| {
            for (scenario, marks) in scenarios.into_iter().zip(marks) {
                dials.add_dial_pictures(scenario, marks.as_ref());
            }
        });
        pages.add_general();
        for (story, marks) in stories.iter().zip(marks) {
            pages.add_story(story, &StoryResults::new(story, marks.clone()));
        }
    });
    files.extend(dials.files);

    // This also replaces the template of the lab's page, which is among the assets.
    files.extend(pages.files);
    files.extend(manual::pages(bundle, &assets, address, catalog.has_library())?);
    manifest::add_to_site(&mut files, kept_files, &assets);
    Ok(files)
}
