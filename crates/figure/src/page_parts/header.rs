//! The header of every page, static or live: the links to the site's sections, and the language
//! switch.

use text::Lang;
use yew::{AttrValue, Callback, Html, MouseEvent, Properties, component, html};

pub const HEADER_CSS: &str = include_str!("../../assets/header.css");

/// The page of the introduction, in the folder of a language. An author's site does not have it.
pub const INTRODUCTION_PAGE: &str = "basics.html";

/// A part of the site. Every site has all of them, including one made for a single scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SiteSection {
    /// The live cluster with suggestions.
    Playground,
    /// The lessons and drills, and the pages of trainers and authors.
    Course,
    /// The list of incidents, and their stories.
    Incidents,
    /// The planner for a real cluster.
    Plan,
    /// The playground with its instruments open.
    Lab,
    Manual,
}

impl SiteSection {
    const ALL: [SiteSection; 6] =
        [Self::Playground, Self::Course, Self::Incidents, Self::Plan, Self::Lab, Self::Manual];

    /// The address of the section's first page, relative to the site's root.
    pub fn path(self, lang: Lang) -> String {
        let page = match self {
            Self::Playground => "playground.html",
            Self::Course => "course/index.html",
            Self::Incidents => "incidents/index.html",
            Self::Plan => "plan.html",
            Self::Manual => "docs/index.html",
            // The lab is one page for both languages, and takes a two-letter language code.
            Self::Lab => return format!("lab/?lang={}", &lang.tag()[..2]),
        };
        format!("{}{page}", language_folder(lang))
    }

    pub fn name(self, lang: Lang) -> &'static str {
        lang.text(match self {
            Self::Playground => "header-playground",
            Self::Course => "header-course",
            Self::Incidents => "header-incidents",
            Self::Plan => "site-plan",
            Self::Lab => "header-lab",
            Self::Manual => "header-manual",
        })
    }
}

/// The folder of a language's pages, relative to the site's root.
pub fn language_folder(lang: Lang) -> &'static str {
    match lang {
        Lang::En => "",
        Lang::Zh => "zh/",
    }
}

#[derive(PartialEq, Properties)]
pub struct SiteHeaderProps {
    pub lang: Lang,
    /// The path to the site's root. `None` in a standalone file, which has no links to sections.
    pub root: Option<AttrValue>,
    pub current: SiteSection,
    /// The address of this page in the other language.
    #[prop_or_default]
    pub translation: Option<AttrValue>,
    /// Changes the language of a live page, which has no `translation`.
    #[prop_or_default]
    pub onlanguage: Callback<Lang>,
    /// Reports a click on a section. A live page can prevent the default and keep its run.
    #[prop_or_default]
    pub onsection: Callback<(SiteSection, MouseEvent)>,
    /// The page's own controls. They come before the navigation, so that they do not move it.
    #[prop_or_default]
    pub children: Html,
}

/// Renders the name of the site, the page's own controls and the navigation, in one row.
#[component]
pub fn SiteHeader(props: &SiteHeaderProps) -> Html {
    let lang = props.lang;
    let other = lang.other();
    // Without the `lang` parameter, the English front page follows the browser's language.
    let home = props.root.as_ref().map(|root| match lang {
        Lang::En => format!("{root}index.html?lang=en"),
        Lang::Zh => format!("{root}{}index.html", language_folder(lang)),
    });
    let link = |section: SiteSection| {
        let root = props.root.as_ref()?;
        Some(html! {
            <a href={format!("{root}{}", section.path(lang))}
                aria-current={(section == props.current).then_some("true")}
                onclick={props.onsection.reform(move |event| (section, event))}>
                { section.name(lang) }
            </a>
        })
    };

    // The ID includes the language, because the lab's page has a header for each language until
    // the simulation has loaded.
    let id = format!("site-nav-{}", lang.tag());
    html! {
        <header class="site-header">
            <a class="site-name" href={home}>{ "RegionScope" }</a>
            <div class="site-controls">{ props.children.clone() }</div>
            <button type="button" class="site-menu" popovertarget={id.clone()}>
                { lang.text("header-menu") }
            </button>
            <nav id={id.clone()} popover="auto" aria-label={lang.text("header-site")}>
                { for SiteSection::ALL.into_iter().filter_map(link) }
                if let Some(href) = &props.translation {
                    <a {href} lang={other.tag()} hreflang={other.tag()}>{ other.native_name() }</a>
                } else {
                    <button type="button" lang={other.tag()} data-testid="other-language"
                        popovertarget={id} popovertargetaction="hide"
                        onclick={props.onlanguage.reform(move |_| other)}>
                        { other.native_name() }
                    </button>
                }
            </nav>
        </header>
    }
}
