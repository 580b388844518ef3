//! Replaces the manual's pictures of a cluster by figures that the reader can open live. Each is
//! drawn inline, so it follows the theme and the language, and needs no download.

use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use figure::Story;
use figure::drawing::SceneView;
use scenario::library;
use view::picture::Size;
use yew::{Html, html};

use crate::layout::context::PageContext;

/// The scenes in `docs/pictures`: the name of the file, a scenario of the library, and the index of
/// its step.
pub const SCENES: [(&str, &str, usize); 5] = [
    ("cause.svg", "tour-replica", 1),
    ("contrast.svg", "tour-replica", 3),
    ("cluster.svg", library::PLAYGROUND, 0),
    ("ranges.svg", "regions-and-replicas", 0),
    ("lookups.svg", "tour-lookups", 1),
];

/// The tour's animation is too large to cache offline, so a picture of its last step replaces it.
const ANIMATION: (&str, &str, usize) = ("playground.gif", "tour-replica", 3);

/// The sizes of a scene in the manual's column and on a phone. `manual.css` shows one of them.
const WIDE: Size = Size { width: 700, height: 380, font: 14 };
const NARROW: Size = Size { width: 330, height: 500, font: 13 };

pub(super) struct Figures {
    /// The stories that the figures are taken from, by their IDs. They are played at first use.
    stories: LazyCell<BTreeMap<&'static str, Story>>,
}

impl Figures {
    pub(super) fn new() -> Figures {
        Figures { stories: LazyCell::new(play_stories) }
    }

    /// The figure that replaces the picture at `link`; `None` if that is not one of the scenes.
    pub(super) fn html(&self, link: &str, place: PageContext<'_>) -> Option<Html> {
        let file = link.rsplit('/').next()?;
        let (_, id, index) = scenes().find(|(name, ..)| *name == file)?;
        let lang = place.lang;
        let story = &self.stories[id];
        let step = &story.steps[index];
        let scene = |size| {
            html! { <SceneView drawing={Rc::new(step.drawing(size, lang))} interactive=false /> }
        };
        Some(html! {
            <figure class="manual-figure">
                <figcaption>
                    <b>{ step.title.get(lang).replace('`', "") }</b>
                    { step.sentence(lang).replace('`', "") }
                </figcaption>
                <div class="manual-wide">{ scene(WIDE) }</div>
                <div class="manual-narrow">{ scene(NARROW) }</div>
                <a href={place.lab_link(&story.addresses[index])}
                    data-title={lang.text("figure-live-cluster")}
                    data-back={lang.text("manual-back-to-picture")}>
                    { lang.text("figure-live") }
                </a>
            </figure>
        })
    }
}

/// Plays each scenario that a figure needs, once.
fn play_stories() -> BTreeMap<&'static str, Story> {
    let mut stories = BTreeMap::new();
    for (_, id, _) in scenes() {
        let play = || Story::from_scenario(&library::load(id).expect("it is in the library"));
        stories.entry(id).or_insert_with(play);
    }
    stories
}

fn scenes() -> impl Iterator<Item = (&'static str, &'static str, usize)> {
    SCENES.into_iter().chain([ANIMATION])
}
