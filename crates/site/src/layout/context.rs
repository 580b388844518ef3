//! Where a page lies in the site, from which its links are built.

use figure::page_parts::header::language_folder;
use figure::page_parts::terms::Glossary;
use scenario::Scenario;
use text::Lang;

use super::glossary;
use super::paths::story_path;
use crate::assets::Assets;

/// A page's language, location and kind of site, from which its links are built.
#[derive(Clone, Copy)]
pub(crate) struct PageContext<'a> {
    pub(crate) lang: Lang,
    pub(crate) assets: &'a Assets,
    /// The relative path to the site's root, such as `../../`.
    pub(crate) root: &'static str,
    /// The public URL of the site, or of the single file, if known.
    pub(crate) address: Option<&'a str>,
    /// Whether the lab and the other pages exist as well. False for a single-file story page.
    pub(crate) has_site: bool,
    /// Whether all incidents have a page. An author's site has only its own story.
    pub(crate) has_library: bool,
    /// Whether the story is shown alone, in an iframe of another site.
    pub(crate) is_embedded: bool,
    /// The other stories of the same single file.
    pub(crate) neighbors: TalkNeighbors,
}

/// Whether a talk has stories before and after this one. The default is a story on its own.
#[derive(Clone, Copy, Default)]
pub(crate) struct TalkNeighbors {
    pub(crate) has_previous: bool,
    pub(crate) has_next: bool,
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

    /// The public URL of a story's page in this language, if known.
    pub(crate) fn story_address(self, story: &Scenario) -> Option<String> {
        let address = self.address?;
        if !self.has_site {
            return Some(address.to_owned());
        }
        Some(format!("{address}{}{}", language_folder(self.lang), story_path(story)))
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
