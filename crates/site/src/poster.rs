//! The static first screen of the live pages: the playground's cluster at its first moment.

use std::rc::Rc;

use figure::action_bar::action_bar;
use figure::drawing::{self, ClusterPicture};
use figure::header::{Section, SiteHeader, other_language};
use figure::screen::{self, ClusterPanel, Screen};
use figure::verdict::verdict;
use scenario::{Run, Saved, library};
use text::Lang;
use view::guide::{Allowed, Bar, Sentence, Verdict};
use view::picture::{Detail, Focus, Picture, Size, compose};
use view::{ClusterView, Projector};
use yew::{Html, classes, html};

use crate::live_pages::{LivePage, Mode};
use crate::pages::Place;

/// The sizes of the picture's box on common screens. `poster.css` chooses by these names.
fn sizes(mode: Mode) -> [(&'static str, Size); 5] {
    let size = |width, height| Size { width, height };
    let [phone, laptop, desktop] = match mode {
        Mode::Playground => [size(364, 456), size(1023, 454), size(1147, 583)],
        Mode::Lab | Mode::Course => [size(364, 456), size(918, 435), size(1062, 597)],
        Mode::Embed => [size(304, 474), size(676, 400), size(940, 560)],
    };
    let (tiny, frame) = (size(304, 217), size(684, 274));
    [("tiny", tiny), ("phone", phone), ("frame", frame), ("laptop", laptop), ("desktop", desktop)]
}

/// The run that the app opens if the address names none.
pub(crate) struct Poster {
    run: Run,
    view: ClusterView,
}

impl Poster {
    /// Simulates the playground up to its first moment.
    pub(crate) fn simulate() -> Poster {
        let scenario = library::load(library::PLAYGROUND).expect("it is in the library");
        let Saved { scenario, record, .. } = Saved::opening(scenario);
        let run = Run::replay(scenario, &record).expect("the library's scenarios run");
        let view = Projector::default().project(&run.worlds()[0].cluster);
        Poster { run, view }
    }

    /// The picture as a file, for a link in Markdown.
    pub(crate) fn svg_file(&self, lang: Lang) -> String {
        drawing::export(&self.view, self.run.scenario().title.get(lang), lang)
    }

    /// The content of `#app` on a page.
    pub(crate) fn html(&self, page: &LivePage<'_>) -> Html {
        let LivePage { mode, name, place, .. } = *page;
        let Place { lang, root, .. } = place;
        let other = other_language(lang);
        let (current, translation) = match mode {
            Mode::Lab => (Section::Lab, format!("{root}{}", Section::Lab.path(other))),
            Mode::Course => (Section::Course, place.to(other, name)),
            Mode::Playground | Mode::Embed => {
                let page = place.to(other, name);
                (Section::Playground, format!("{page}?lang={}", &other.tag()[..2]))
            }
        };
        let (is_lab, is_embed) = (mode == Mode::Lab, mode == Mode::Embed);
        html! {
            <div lang={lang.tag()} class={classes!("app", "poster",
                is_lab.then_some("with-panel"), is_embed.then_some("embedded"))}>
                if !is_embed {
                    <SiteHeader {lang} {root} {current} {translation}>
                        // Invisible, to keep the room of the app's controls.
                        <span class="screen-link">{ lang.text("share") }</span>
                        <span class="header-tool full-screen"></span>
                        <span class="header-tool"></span>
                    </SiteHeader>
                }
                if mode != Mode::Course { { self.screen(page) } }
                <main class="poster-cover">
                    if is_embed {
                        <img alt="" hidden=true />
                    }
                    { status(mode, place) }
                </main>
                if is_lab {
                    <aside class="instruments"></aside>
                }
            </div>
        }
    }

    fn screen(&self, page: &LivePage<'_>) -> Html {
        let LivePage { mode, place, .. } = *page;
        let (lang, view, cluster) = (place.lang, &self.view, &self.run.worlds()[0].cluster);
        let detail = Detail::of(cluster, None);
        let draw = |size| Rc::new(compose(&[(view, &detail)], &Focus::default(), size).remove(0));
        let pictures = sizes(mode).map(|(name, size)| (name, draw(size)));
        let [.., (_, largest)] = &pictures;
        let sized = |(name, picture): &(&'static str, Rc<Picture>)| {
            html! {
                <div class="poster-size" data-size={*name}>
                    <ClusterPicture picture={picture.clone()} {lang} interactive=true />
                </div>
            }
        };
        let [first, second] = self.run.scenario().releases.compared().map(|release| {
            html! { <span class="release-choice"><span>{ release.name() }</span></span> }
        });
        let and = lang.text("cluster-and");
        let sentence = Sentence::of(view, cluster.events(), lang).text;
        let panel = ClusterPanel {
            index: 0,
            heading: html! { <h2>{ "TiKV " }{ first }<span>{ and }</span>{ second }</h2> },
            label: lang.text("cluster").to_owned(),
            verdict: verdict(&Verdict::of(view), lang),
            picture: pictures.iter().map(sized).collect(),
            sentence: html! { <p class="happening">{ sentence }</p> },
        };
        let bar = Bar::of(&[view], Allowed::ALL, true, lang);
        screen::screen(Screen {
            headline: html! { <h1>{ lang.text("guide-intro") }</h1> },
            clusters: vec![panel],
            legend: screen::legend(&[largest], lang),
            actions: html! { <div class="guide-row">{ action_bar(&bar, lang, None) }</div> },
            links: links(page),
            time: status(mode, place),
            ..Screen::default()
        })
    }
}

/// The playground's links, which work before the simulation has loaded.
fn links(page: &LivePage<'_>) -> Html {
    let (place, lang) = (page.place, page.place.lang);
    html! {
        if page.mode == Mode::Playground {
            if let Some(story) = page.story {
                <a class="screen-link" href={place.to(lang, &format!("incidents/{story}.html"))}>
                    { lang.text("lab-story") }
                </a>
            }
            <a class="screen-link" href={place.lab_at("")}>{ lang.text("lab-open") }</a>
        }
    }
}

/// Says that the simulation is loading, or offers to load it.
fn status(mode: Mode, place: Place<'_>) -> Html {
    let lang = place.lang;
    let starting = lang.text("poster-starting");
    html! {
        <div class="poster-foot">
            if mode == Mode::Embed {
                <button type="button" class="poster-start">{ lang.text("poster-start") }</button>
            }
            <p class="poster-status" role="status" data-starting={starting}
                data-kept={lang.text("poster-kept")}>
                { for (mode != Mode::Embed).then_some(starting) }
            </p>
            <noscript>
                <a href={format!("{}{}", place.root, Section::Incidents.path(lang))}>
                    { lang.text("poster-no-script") }
                </a>
            </noscript>
        </div>
    }
}
