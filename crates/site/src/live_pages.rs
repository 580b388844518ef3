//! The pages that run the app: the playground, the lab, the course and the embedded cluster.
//!
//! All are made from the bundle's `index.html`, whose slots are filled here.

use figure::header::folder;
use scenario::library;
use text::{Lang, text};
use yew::{Html, html};

use crate::assets::{LAB_PAGE, named_by_page};
use crate::pages::{FRONT, PLAYGROUND, Place, alternates};
use crate::poster::Poster;
use crate::{embedding, rendered};

/// The slots of the template. Each lies between `<!--NAME-->` and `<!--/NAME-->`.
const SLOTS: [&str; 4] = ["head", "style", "poster", "dialogs"];

/// The mode in which a page starts the app.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mode {
    Playground,
    Lab,
    Course,
    /// The simulation is loaded at the first touch.
    Embed,
}

/// A page that runs the app.
pub(crate) struct LivePage<'a> {
    pub(crate) mode: Mode,
    /// Its path in the folder of its language.
    pub(crate) name: &'a str,
    pub(crate) place: Place<'a>,
    /// The ID of the playground's story, if the site has it.
    pub(crate) story: Option<&'a str>,
}

impl LivePage<'_> {
    /// The whole document.
    pub(crate) fn html(&self, poster: &Poster) -> String {
        let LivePage { mode, place, .. } = *self;
        // The lab has one address for both languages.
        let languages = || Lang::ALL.into_iter().filter(|l| mode == Mode::Lab || *l == place.lang);
        let style = html! { <link rel="stylesheet" href={place.asset("live-page.css")} /> };
        let posters = languages()
            .map(|lang| poster.html(&LivePage { place: Place { lang, ..place }, ..*self }));
        let dialogs = html! {
            <>
                { for languages().map(parameter_problems) }
                <script type="module" src={place.asset("live-page.js")}></script>
                if mode != Mode::Embed {
                    { for Lang::ALL.map(|lang| embedding::run_dialog(lang, place.address)) }
                    <script type="module" src={place.asset("embed-dialog.js")}></script>
                }
                if mode == Mode::Course {
                    <script type="module" src={place.asset("lesson-file.js")}></script>
                }
            </>
        };
        fill(&self.template(poster), [self.head(), style, posters.collect(), dialogs].map(rendered))
    }

    /// The lab's page, moved to this page's folder and mode.
    fn template(&self, poster: &Poster) -> String {
        let Place { lang, root, assets, .. } = self.place;
        let lab = String::from_utf8_lossy(&assets.0[LAB_PAGE].content);
        let mode = match self.mode {
            Mode::Lab => return lab.into_owned(),
            Mode::Playground => "data-mode=\"playground\"",
            // The poster shows the playground, so the course has only its cover.
            Mode::Course => "data-mode=\"course\" data-course data-asked",
            Mode::Embed => "data-mode=\"embed\" data-waits",
        };
        // The module must not compete with the first picture, and the web manifest is the lab's.
        let is_kept = |line: &&str| {
            !["rel=\"preload\"", "rel=\"manifest\"", "<title>"].iter().any(|tag| line.contains(tag))
        };
        let mut page: String = lab.split_inclusive('\n').filter(is_kept).collect();
        for file in named_by_page(&lab) {
            let path = file.strip_prefix("../").map_or(format!("lab/{file}"), str::to_owned);
            page = page.replace(&format!("\"{file}\""), &format!("\"{root}{path}\""));
        }
        let mut attributes = format!("lang=\"{}\" data-lang=\"{}\"", lang.tag(), &lang.tag()[..2]);
        if let Some(link) = &poster.link {
            attributes += &format!(" data-run=\"{link}\"");
        }
        page.replacen("lang=\"en\" data-mode=\"lab\"", &format!("{attributes} {mode}"), 1)
    }

    fn head(&self) -> Html {
        let LivePage { mode, name, place, story } = *self;
        let lang = place.lang;
        let [title, description] = match mode {
            Mode::Course => ["course-page-title", "course-intro"],
            Mode::Playground | Mode::Lab | Mode::Embed => ["front-title", "front-description"],
        }
        .map(|key| lang.text(key));
        html! {
            <>
                <meta name="description" content={description} />
                <meta property="og:title" content={title} />
                <meta property="og:description" content={description} />
                if mode != Mode::Lab {
                    <title>{ title }</title>
                    <script src={place.asset("forward.js")} data-page={name.to_owned()}
                        data-story={story.map(str::to_owned)}></script>
                }
                if name == FRONT || mode == Mode::Course {
                    { alternates(name, place) }
                }
                if let Some(address) = place.address.filter(|_| name == PLAYGROUND) {
                    <link rel="canonical" href={format!("{address}{}", folder(lang))} />
                }
                if mode == Mode::Playground { { cards(place) } }
                if mode == Mode::Embed {
                    <meta name="robots" content="noindex" />
                }
                <script src={place.asset("framed.js")}></script>
                <script src={place.asset("poster.js")}
                    data-story={story.map(str::to_owned)}></script>
            </>
        }
    }
}

/// Names the pictures of the tour's ending, so that they are there in time and are kept offline.
fn cards(place: Place<'_>) -> Html {
    let acts = library::tour().filter_map(library::load).filter(|part| !part.causes.is_empty());
    let card = |act: scenario::Scenario| {
        let href = place.to(place.lang, &format!("pictures/{}-card.svg", act.id));
        html! { <link rel="prefetch" {href} /> }
    };
    acts.map(card).collect()
}

/// The place and the words for `live-page.js` to report wrong parameters.
fn parameter_problems(lang: Lang) -> Html {
    let scenarios: Vec<_> = library::clusters()
        .map(|(id, _)| id)
        .chain(library::ids())
        .chain(library::tour())
        .collect();
    html! {
        <div class="parameter-problems" role="alert" lang={lang.tag()} hidden=true
            data-message={text!(lang, "parameter-invalid", given = "%1", expected = "%2")}
            data-region={lang.text("parameter-region")} data-poster={lang.text("parameter-poster")}
            data-actions={embedding::action_names()} data-scenarios={scenarios.join(",")}>
            <button type="button">{ lang.text("close") }</button>
        </div>
    }
}

/// Recovers the template from the lab's page of a built site.
pub(crate) fn emptied(page: &str) -> String {
    fill(page, Default::default())
}

fn fill(page: &str, contents: [String; SLOTS.len()]) -> String {
    let mut page = page.to_owned();
    for (slot, content) in SLOTS.iter().zip(contents) {
        let (open, close) = (format!("<!--{slot}-->"), format!("<!--/{slot}-->"));
        if let Some((start, end)) = page.find(&open).zip(page.find(&close))
            && start < end
        {
            page.replace_range(start + open.len()..end, &content);
        }
    }
    page
}
