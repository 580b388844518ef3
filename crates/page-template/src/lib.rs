//! Makes the pages that run the app from their one template, `public/index.html`.
//!
//! [`PageVariant::adapt`] fits the template to a page, and [`fill_slots`] adds the page's own
//! content. The crate `site` does that for the published pages, and `cargo xtask serve` for those
//! that it serves until `site` is compiled.

// The paths of the pages, in the folder of a language. The lab has one page for all languages.
pub const FRONT: &str = "index.html";
pub const PLAYGROUND: &str = "playground.html";
pub const COURSE: &str = "course/index.html";
pub const LAB: &str = "lab/index.html";

/// The incident that the playground reproduces.
pub const PLAYGROUND_STORY: &str = "tikv-18440";

/// The slots of the template. Each lies between `<!--NAME-->` and `<!--/NAME-->`.
pub const SLOTS: [&str; 4] = ["head", "style", "poster", "dialogs"];

/// The mode in which a page starts the app.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum AppMode {
    Playground,
    Lab,
    Course,
    /// For an iframe in another site. The simulation loads only on the first interaction.
    Embed,
}

/// A page's differences from the lab's page, for which the template is written.
pub struct PageVariant<'a> {
    pub mode: AppMode,
    /// Such as `zh-CN`.
    pub lang_tag: &'a str,
    /// The relative path to the site's root, such as `../../`.
    pub root: &'a str,
    /// The link of the run that the page opens, if it has its own.
    pub run: Option<&'a str>,
}

impl PageVariant<'_> {
    /// Adapts the template to this page's mode, folder and language.
    pub fn adapt(&self, template: &str) -> String {
        let PageVariant { mode, lang_tag, root, run } = *self;
        let mode = match mode {
            AppMode::Lab => return template.to_owned(),
            AppMode::Playground => "data-mode=\"playground\"",
            // `data-asked` hides the poster's screen, which shows the playground and not the
            // course.
            AppMode::Course => "data-mode=\"course\" data-course data-asked",
            AppMode::Embed => "data-mode=\"embed\" data-waits",
        };

        // Drop the preload of the wasm module, which would compete with the first picture, and the
        // web manifest and the title, which are the lab's.
        let is_kept = |line: &&str| {
            !["rel=\"preload\"", "rel=\"manifest\"", "<title>"].iter().any(|tag| line.contains(tag))
        };
        let mut page: String = template.split_inclusive('\n').filter(is_kept).collect();

        // The template's links are relative to `lab/`.
        for file in page_references(template) {
            let path = file.strip_prefix("../").map_or(format!("lab/{file}"), str::to_owned);
            page = page.replace(&format!("\"{file}\""), &format!("\"{root}{path}\""));
        }

        let mut attributes = format!("lang=\"{lang_tag}\" data-lang=\"{}\"", &lang_tag[..2]);
        if let Some(link) = run {
            attributes += &format!(" data-run=\"{link}\"");
        }
        page.replacen("lang=\"en\" data-mode=\"lab\"", &format!("{attributes} {mode}"), 1)
    }
}

/// The link of the run that a page opens, if [`PageVariant::adapt`] has given it one.
pub fn run_of_page(page: &str) -> Option<&str> {
    let (_, rest) = page.split_once(" data-run=\"")?;
    rest.split_once('"').map(|(link, _)| link)
}

/// Recovers the template from the lab's page of a built site.
pub fn with_empty_slots(page: &str) -> String {
    fill_slots(page, Default::default())
}

/// Replaces the content of each slot of `page`. `contents` are in the order of [`SLOTS`].
pub fn fill_slots(page: &str, contents: [String; SLOTS.len()]) -> String {
    let mut page = page.to_owned();
    for (slot, content) in SLOTS.iter().zip(contents) {
        let open = format!("<!--{slot}-->");
        let close = format!("<!--/{slot}-->");
        if let Some(start) = page.find(&open)
            && let Some(end) = page.find(&close)
            && start < end
        {
            page.replace_range(start + open.len()..end, &content);
        }
    }
    page
}

/// The local files that a page refers to in `link`, `script` and `img` tags, and as the preview
/// image in a `meta` tag.
pub fn page_references(page: &str) -> Vec<&str> {
    let tags = page.split('<').filter_map(|tag| tag.split_once('>').map(|(tag, _)| tag));
    let references = tags.filter_map(|tag| {
        let attribute = match tag.split_whitespace().next()? {
            "link" => "href=\"",
            "script" | "img" => "src=\"",
            "meta" if tag.contains(":image\"") => "content=\"",
            _ => return None,
        };
        let (_, value) = tag.split_once(attribute)?;
        value.split_once('"').map(|(value, _)| value)
    });
    // A colon marks an absolute URL or a `data:` URL.
    references.filter(|name| !name.contains(':') && !name.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_that_a_page_names_are_found() {
        let page =
            "<link rel=\"icon\" href=\"a.svg\"><script type=\"module\" src=\"b.js\"></script>
            <meta property=\"og:image\" content=\"c.png\"><meta name=\"x\" content=\"d\">
            <a href=\"#e\">f</a><link rel=\"canonical\" href=\"https://x/g\">";
        assert_eq!(page_references(page), ["a.svg", "b.js", "c.png"]);
    }
}
