//! The site for a server: each file is generated on its first request, and then cached.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};

use anyhow::Result;
use figure::Story;
use scenario::{Scenario, library};

use super::manifest;
use super::page_list::{Catalog, Pages};
use crate::assets::Assets;
use crate::layout::paths;
use crate::pages::manual;
use crate::pages::story::StoryResults;
use crate::results::dial_marks;
use crate::{Bundle, Files};

/// Files by their paths, with contents that all requests share.
type SharedFiles = BTreeMap<String, Arc<[u8]>>;

/// A file that one request generates while the others wait. `None` if the site does not have it.
type FileSlot = Arc<OnceLock<Option<Arc<[u8]>>>>;

/// Serves the same files as [`build`](crate::build) with all stories and no public address.
pub struct OnDemand {
    bundle: Bundle,
    assets: Assets,
    stories: Vec<Scenario>,
    /// The single files that are generated, or being generated.
    cache: Mutex<BTreeMap<String, FileSlot>>,
    /// The pages of the manual share their figures, so they are made together.
    manual: OnceLock<SharedFiles>,
    /// The complete site. The manifest and the service worker need the hashes of all pages.
    whole_site: OnceLock<SharedFiles>,
}

impl OnDemand {
    /// Prepares the assets and checks the bundle, but generates no page yet.
    ///
    /// # Errors
    /// If the bundle is incomplete.
    pub fn new(bundle: Bundle) -> Result<OnDemand> {
        let assets = Assets::from_bundle(&bundle)?;
        manual::check(&bundle)?;
        let stories = library::story_ids().filter_map(library::load).collect();
        Ok(OnDemand {
            bundle,
            assets,
            stories,
            cache: Mutex::default(),
            manual: OnceLock::new(),
            whole_site: OnceLock::new(),
        })
    }

    /// The content of a path, if the site has it. Several threads may call this at once.
    pub fn file(&self, path: &str) -> Option<Arc<[u8]>> {
        // These two files require building the whole site, which then serves all requests.
        let needs_whole_site = [manifest::FILE, manifest::WORKER].contains(&path);
        if needs_whole_site || self.whole_site.get().is_some() {
            let build = || {
                crate::build(&self.bundle, &crate::stories(), None).expect("the bundle was checked")
            };
            return self.whole_site.get_or_init(|| share(build())).get(path).cloned();
        }

        if path.contains(paths::MANUAL_FOLDER) {
            let has_library = true;
            let pages = || {
                manual::pages(&self.bundle, &self.assets, None, has_library)
                    .expect("the bundle was checked")
            };
            return self.manual.get_or_init(|| share(pages())).get(path).cloned();
        }

        let slot = Arc::clone(self.cache().entry(path.to_owned()).or_default());
        let generate = || self.generate_page(path).or_else(|| self.asset(path)).map(Arc::from);
        let content = slot.get_or_init(generate).clone();
        // Requests for missing files must not fill the cache.
        if content.is_none() {
            self.cache().remove(path);
        }
        content
    }

    /// Generates the page or picture at `path`. Plays only the stories whose ID is in the path.
    fn generate_page(&self, path: &str) -> Option<Vec<u8>> {
        let catalog = Catalog::from_stories(self.stories.iter());
        let mut pages = Pages::new(Some(path), &catalog, &self.assets, None);
        pages.add_general();
        for scenario in &self.stories {
            if pages.may_want(&scenario.id) {
                let story = Story::from_scenario(scenario);
                let marks = dial_marks::marks_for(scenario).expect("its marks are recorded");
                pages.add_dial_pictures(scenario, marks.as_ref());
                pages.add_story(&story, &StoryResults::new(&story, marks));
            }
        }
        pages.files.remove(path)
    }

    fn asset(&self, path: &str) -> Option<Vec<u8>> {
        let asset = self.assets.by_name.values().find(|asset| asset.path == path)?;
        Some(asset.content.clone())
    }

    fn cache(&self) -> MutexGuard<'_, BTreeMap<String, FileSlot>> {
        self.cache.lock().expect("nothing panics with the lock")
    }
}

fn share(files: Files) -> SharedFiles {
    files.into_iter().map(|(path, content)| (path, content.into())).collect()
}
