//! The pages that run the app: the playground, the lab, the course and the embedded cluster.
//!
//! All are made from one template, the bundle's `index.html`, whose slots are filled here. Until
//! the simulation has loaded, they show a poster: a static copy of the app's first screen.

pub(crate) mod poster;

use figure::page_parts::header::language_folder;
pub(crate) use page_template::AppMode;
use page_template::{FRONT, PLAYGROUND, PageVariant, fill_slots};
use scenario::library;
use text::{Lang, text};
use yew::{Html, html};

use crate::assets::LAB_PAGE;
use crate::layout::context::PageContext;
use crate::layout::document::alternate_links;
use crate::layout::embedding;
use crate::render_html;
use poster::Poster;

/// A page that runs the app.
pub(crate) struct LivePage<'a> {
    pub(crate) mode: AppMode,
    /// Its path in the folder of its language.
    pub(crate) name: &'a str,
    pub(crate) place: PageContext<'a>,
    /// The ID of the playground's story, if the site has it.
    pub(crate) story: Option<&'a str>,
}

impl LivePage<'_> {
    /// The complete HTML document: the template with all four slots filled.
    pub(crate) fn html(&self, poster: &Poster) -> String {
        let LivePage { mode, place, .. } = *self;
        // The lab has one address for both languages, so its page needs the content of both.
        let languages =
            || Lang::ALL.into_iter().filter(|lang| mode == AppMode::Lab || *lang == place.lang);
        let style = html! { <link rel="stylesheet" href={place.asset("live-page.css")} /> };
        let posters = languages()
            .map(|lang| poster.html(&LivePage { place: PageContext { lang, ..place }, ..*self }));
        let dialogs = html! {
            <>
                { for languages().map(parameter_problems) }
                <script type="module" src={place.asset("live-page.js")}></script>
                if mode != AppMode::Embed {
                    { for Lang::ALL.map(|lang| embedding::run_dialog(lang, place.address)) }
                    <script type="module" src={place.asset("embed-dialog.js")}></script>
                }
                if mode == AppMode::Course {
                    <script type="module" src={place.asset("html-file.js")}></script>
                }
            </>
        };
        fill_slots(
            &self.template(poster),
            [self.head(), style, posters.collect(), dialogs].map(render_html),
        )
    }

    fn template(&self, poster: &Poster) -> String {
        let PageContext { lang, root, assets, .. } = self.place;
        let variant = PageVariant {
            mode: self.mode,
            lang_tag: lang.tag(),
            root,
            run: poster.link.as_deref(),
        };
        variant.adapt(&String::from_utf8_lossy(&assets.by_name[LAB_PAGE].content))
    }

    /// The page's own part of `<head>`: its title, data for search engines, and early scripts.
    fn head(&self) -> Html {
        let LivePage { mode, name, place, story } = *self;
        let lang = place.lang;
        let (title, description) = if mode == AppMode::Course {
            (lang.text("course-page-title"), lang.text("course-intro"))
        } else {
            (lang.text("front-title"), lang.text("front-description"))
        };
        // The playground is also the front page, which search engines should prefer.
        let canonical_site = if name == PLAYGROUND { place.address } else { None };
        html! {
            <>
                <meta name="description" content={description} />
                <meta property="og:title" content={title} />
                <meta property="og:description" content={description} />
                if mode != AppMode::Lab {
                    <title>{ title }</title>
                    <script src={place.asset("forward.js")} data-page={name.to_owned()}></script>
                }
                if name == FRONT || mode == AppMode::Course {
                    { alternate_links(name, place) }
                }
                if let Some(address) = canonical_site {
                    <link rel="canonical" href={format!("{address}{}", language_folder(lang))} />
                }
                if mode == AppMode::Playground { { card_prefetch_links(place) } }
                if mode == AppMode::Embed {
                    <meta name="robots" content="noindex" />
                }
                <script src={place.asset("framed.js")}></script>
                <script src={place.asset("poster.js")}
                    data-introduction={place.has_library.then_some("true")}
                    data-story={story.map(str::to_owned)}></script>
            </>
        }
    }
}

/// Prefetch links for the pictures on the tour's last screen, so that they load in time and are
/// saved for offline use.
fn card_prefetch_links(place: PageContext<'_>) -> Html {
    let acts = library::tour_ids().filter_map(library::load).filter(|part| !part.causes.is_empty());
    let card = |act: scenario::Scenario| {
        let href = place.link_to(place.lang, &format!("pictures/{}-card.svg", act.id));
        html! { <link rel="prefetch" {href} /> }
    };
    acts.map(card).collect()
}

/// A hidden alert in which `live-page.js` reports invalid URL parameters. Its attributes carry the
/// messages and the valid values.
fn parameter_problems(lang: Lang) -> Html {
    let scenarios: Vec<_> = library::cluster_titles()
        .map(|(id, _)| id)
        .chain(library::story_ids())
        .chain(library::tour_ids())
        .collect();
    html! {
        <div class="parameter-problems" role="alert" lang={lang.tag()} hidden=true
            data-message={text!(lang, "parameter-invalid", given = "%1", expected = "%2")}
            data-region={lang.text("parameter-region")} data-poster={lang.text("parameter-poster")}
            data-sequence={lang.text("parameter-sequence")}
            data-actions={embedding::action_names()} data-scenarios={scenarios.join(",")}>
            <button type="button">{ lang.text("close") }</button>
        </div>
    }
}
