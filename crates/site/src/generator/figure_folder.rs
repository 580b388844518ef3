//! The folder that an author's figure is written into, and the figures that it holds already.
//!
//! The list of stories, `embed.js` and the offline copy exist once in a folder, and have to cover
//! them too. Each figure's live page has its scenario as a link, so a folder needs no index of its
//! own.

use anyhow::Result;
use figure::page_parts::header::language_folder;
use scenario::{SavedRun, Scenario};
use text::Lang;

use crate::assets::Assets;
use crate::layout::paths::{
    INCIDENTS, LIVE_FOLDER, embed_path, live_page, story_path, thumbnail_path,
};
use crate::pages::story::dial;
use crate::{Bundle, Files};

/// Where a figure goes. The default is a new folder whose address is unknown.
#[derive(Default)]
pub struct FigureFolder {
    /// The folder's public URL, if known.
    pub address: Option<String>,
    /// The files that RegionScope has written into it earlier, and that are still there.
    pub files: Files,
}

impl FigureFolder {
    /// The folder with these `files`. Without a new `address`, it keeps the one that it has.
    pub fn new(files: Files, address: Option<String>) -> FigureFolder {
        let mut folder = FigureFolder { address, files };
        if folder.address.is_none() {
            folder.address = folder.written_address().map(str::to_owned);
        }
        folder
    }

    /// The address for which the folder's files were written. The list of stories names it, in its
    /// first link for search engines.
    fn written_address(&self) -> Option<&str> {
        let list = str::from_utf8(self.files.get(INCIDENTS)?).ok()?;
        let (_, link) = list.split_once("<link rel=\"alternate\"")?;
        let (_, href) = link.split_once("href=\"")?;
        href.split('"').next()?.strip_suffix(INCIDENTS)
    }

    fn has_new_address(&self) -> bool {
        let [new, written] = [self.address.as_deref(), self.written_address()]
            .map(|address| address.map(|address| address.trim_end_matches('/')));
        new != written
    }

    /// The scenarios of the folder's figures, except that of the figure `id`, which is replaced.
    pub(crate) fn other_figures(&self, id: &str) -> Vec<Scenario> {
        let live_pages = self.files.iter().filter(|(path, _)| path.starts_with(LIVE_FOLDER));
        let scenarios = live_pages.filter_map(|(_, page)| {
            let link = page_template::run_of_page(str::from_utf8(page).ok()?)?;
            Some(SavedRun::from_link(link).ok()?.scenario)
        });
        scenarios.filter(|scenario| scenario.id != id).collect()
    }

    /// Those of the other figures that were written for another address, or by another version of
    /// RegionScope. They have to be written again, because all stories of a folder share one
    /// address and one lab.
    ///
    /// # Errors
    /// If the bundle is incomplete.
    pub fn outdated_figures(&self, id: &str, bundle: &Bundle) -> Result<Vec<Scenario>> {
        let mut figures = self.other_figures(id);
        if self.has_new_address() {
            return Ok(figures);
        }

        let assets = Assets::from_bundle(bundle)?;
        let is_current = |link: &str| assets.by_name.values().any(|new| link.ends_with(&new.path));
        figures.retain(|figure| {
            let page = self.files.get(&live_page(figure)).map_or(&[][..], Vec::as_slice);
            let links = page_template::page_references(str::from_utf8(page).unwrap_or_default());
            links.iter().any(|link| link.contains("assets/") && !is_current(link))
        });
        Ok(figures)
    }

    /// Whether the folder has a story page for this figure.
    pub(crate) fn has_story_page(&self, figure: &Scenario) -> bool {
        has_story(figure) && self.files.contains_key(&story_path(figure))
    }

    /// The pages and pictures that these figures need offline.
    pub(crate) fn files_of(&self, figures: &[Scenario]) -> Files {
        let mut pages = Vec::new();
        for figure in figures {
            let id = &figure.id;
            let names = [
                story_path(figure),
                embed_path(id),
                live_page(figure),
                thumbnail_path(id),
                dial::pictures_path(id),
            ];
            for lang in Lang::ALL {
                pages.extend(names.iter().map(|name| format!("{}{name}", language_folder(lang))));
            }
        }

        let mut files = self.files.clone();
        files.retain(|path, _| pages.contains(path));
        files
    }
}

/// Whether a scenario's story page would have the path of the list of stories.
pub fn would_replace_list(scenario: &Scenario) -> bool {
    has_story(scenario) && story_path(scenario) == INCIDENTS
}

/// Whether a scenario gets a story page: a step has a `look` line, which describes a scene to draw.
pub fn has_story(scenario: &Scenario) -> bool {
    scenario.steps.iter().any(|step| !step.scenes.is_empty())
}
