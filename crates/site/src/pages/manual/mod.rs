//! The manual at `docs/`, rendered from the repository's Markdown.
//!
//! The bundle carries the Markdown, so editing it needs no compilation, and it can be recovered
//! from a built site. Every page exists in each language: one without a translation shows the
//! English original. Start at `pages`; `page` lays out one page, and `markdown` converts its
//! text.

mod contents;
mod figures;
mod headings;
mod markdown;
mod page;
mod sources;

use anyhow::Result;
use figure::page_parts::header::language_folder;
use text::Lang;

use crate::assets::Assets;
use crate::layout::context::{PageContext, TalkNeighbors};
use crate::{Bundle, Files};
use figures::Figures;
use sources::ManualSources;

pub use figures::SCENES;
pub use headings::{Heading, headings};
pub use sources::{FILE, resolve_link, translation_path};

/// The manual's first page.
pub(crate) const INDEX: &str = "docs/index.html";

/// The line in the glossary's Markdown below which the terms are listed for readers of the
/// repository. The site leaves that part out, and lists the terms itself, each with an anchor.
pub const TERMS_MARK: &str = "<!-- generated-terms -->";

/// Checks the bundle's manual without rendering it. Fails exactly if [`pages`] would.
pub(crate) fn check(bundle: &Bundle) -> Result<()> {
    ManualSources::from_bundle(bundle).map(drop)
}

/// All pages of the manual, by their paths in the site.
pub(crate) fn pages(
    bundle: &Bundle,
    assets: &Assets,
    address: Option<&str>,
    has_library: bool,
) -> Result<Files> {
    let places = [(Lang::En, "../"), (Lang::Zh, "../../")].map(|(lang, root)| PageContext {
        lang,
        assets,
        root,
        address,
        has_site: true,
        has_library,
        is_embedded: false,
        neighbors: TalkNeighbors::default(),
    });
    let sources = ManualSources::from_bundle(bundle)?;
    let figures = Figures::new();
    let mut files = Files::new();
    for place in places {
        let contents = contents::groups(&sources, place.lang);
        for original in sources.originals() {
            let html = page::manual_page(original, &sources, &contents, &figures, place);
            let name = language_folder(place.lang).to_owned() + &sources::page_name(original);
            files.insert(name, html.into());
        }
    }
    Ok(files)
}
