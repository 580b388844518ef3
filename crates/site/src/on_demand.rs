//! The site for a server: each file is made when it is first asked for, and then kept.

use std::sync::{Mutex, MutexGuard, OnceLock};

use anyhow::Result;
use figure::Story;
use scenario::{Scenario, library};

use crate::assets::Assets;
use crate::pages::Pages;
use crate::{Bundle, Files, manifest, manual};

/// Has the files of [`build`](crate::build) with all incidents, and without a public address.
pub struct OnDemand {
    bundle: Bundle,
    assets: Assets,
    incidents: Vec<Scenario>,
    made: Mutex<Files>,
    /// The pages of the manual share their figures, so they are made together.
    manual: OnceLock<Files>,
    /// The offline copy needs a list of all pages with their hashes, and with it the whole site.
    whole: OnceLock<Files>,
}

impl OnDemand {
    /// # Errors
    /// If the bundle is incomplete.
    pub fn of(bundle: Bundle) -> Result<OnDemand> {
        let assets = Assets::of(&bundle)?;
        manual::check(&bundle)?;
        let incidents = library::ids().filter_map(library::load).collect();
        let (made, manual, whole) = Default::default();
        Ok(OnDemand { bundle, assets, incidents, made, manual, whole })
    }

    /// The content of a path, if the site has it. Several threads may ask at once.
    pub fn file(&self, path: &str) -> Option<Vec<u8>> {
        if [manifest::FILE, manifest::WORKER].contains(&path) || self.whole.get().is_some() {
            let build = || {
                crate::build(&self.bundle, &crate::stories(), None).expect("the bundle was checked")
            };
            return self.whole.get_or_init(build).get(path).cloned();
        }
        if path.contains(manual::FOLDER) {
            let pages =
                || manual::pages(&self.bundle, &self.assets, None).expect("the bundle was checked");
            return self.manual.get_or_init(pages).get(path).cloned();
        }
        if let Some(content) = self.made().get(path) {
            return Some(content.clone());
        }
        let content = self.page(path).or_else(|| self.asset(path))?;
        self.made().insert(path.to_owned(), content.clone());
        Some(content)
    }

    fn page(&self, path: &str) -> Option<Vec<u8>> {
        let told = Vec::from_iter(&self.incidents);
        let mut pages = Pages::new(Some(path), &told, &self.assets, None);
        pages.add_general(None);
        for incident in &self.incidents {
            if pages.may_want(&incident.id) {
                pages.add_story(&Story::tell(incident), false);
            }
        }
        pages.files.remove(path)
    }

    fn asset(&self, path: &str) -> Option<Vec<u8>> {
        let asset = self.assets.0.values().find(|asset| asset.path == path)?;
        Some(asset.content.clone())
    }

    fn made(&self) -> MutexGuard<'_, Files> {
        self.made.lock().expect("nothing panics with the lock")
    }
}
