//! The static site, made in memory from the stories and a [`Bundle`] of compiled files.
//!
//! Pages, pictures and `embed.js` have fixed addresses. All that a page loads is in `assets/` under
//! a name with a content hash, so that no cache can combine the files of two builds.

#![allow(clippy::wildcard_enum_match_arm, reason = "presentation picks a few variants of many")]

mod assets;
mod bundle;
mod embedding;
mod glossary;
mod incidents_page;
mod layout;
mod live_pages;
mod manifest;
pub mod manual;
mod on_demand;
pub mod outline;
mod pages;
mod plan_page;
mod poster;
mod questions;
pub mod sides;
mod single_file;
mod story_page;

use std::collections::BTreeMap;

use anyhow::Result;
use figure::Story;
use scenario::{Scenario, library};

use crate::assets::Assets;
use crate::pages::Pages;

pub use assets::digest;
pub use bundle::Bundle;
pub use manifest::FILE as MANIFEST;
pub use on_demand::OnDemand;
pub use pages::{live_page, rendered};
pub use single_file::{is_single_file, single_file};

/// Contents by relative path, with `/` between folders.
pub type Files = BTreeMap<String, Vec<u8>>;

/// Plays all incidents of the library.
pub fn stories() -> Vec<Story> {
    library::ids().filter_map(library::load).map(|scenario| Story::tell(&scenario)).collect()
}

/// Makes the site of these stories, with the playground on the front page. `address` is where the
/// site will be, if that is known: search engines want it in full.
///
/// # Errors
/// If the bundle is incomplete.
pub fn build(bundle: &Bundle, stories: &[Story], address: Option<&str>) -> Result<Files> {
    let address = address.map(|address| format!("{}/", address.trim_end_matches('/')));
    assemble(bundle, stories, None, address.as_deref())
}

/// Makes the site of one scenario: its live cluster, and as the front page its story, if a step has
/// a `look`.
///
/// # Errors
/// If the bundle is incomplete.
pub fn build_figure(bundle: &Bundle, story: Story) -> Result<Files> {
    let scenario = story.scenario.clone();
    let has_story = scenario.steps.iter().any(|step| !step.looks.is_empty());
    let stories = if has_story { vec![story] } else { Vec::new() };
    assemble(bundle, &stories, Some(&scenario), None)
}

fn assemble(
    bundle: &Bundle,
    stories: &[Story],
    own: Option<&Scenario>,
    address: Option<&str>,
) -> Result<Files> {
    let assets = Assets::of(bundle)?;
    let mut files: Files = assets.files().collect();
    let told = Vec::from_iter(stories.iter().map(|story| &story.scenario));
    let mut pages = Pages::new(None, &told, &assets, address);
    pages.add_general(own);
    for story in stories {
        pages.add_story(story, own.is_some());
    }
    // The lab's finished page replaces its template.
    files.extend(pages.files);
    files.extend(manual::pages(bundle, &assets, address)?);
    manifest::add(&mut files, &assets);
    Ok(files)
}
