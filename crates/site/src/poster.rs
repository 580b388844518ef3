//! The static first screen of the live pages: the tour or the playground at its first moment.

use std::rc::Rc;

use figure::action_bar::{Suggested, action_bar, distance_switch, tour_progress};
use figure::drawing::{self, Drawing, SceneView};
use figure::header::{Section, SiteHeader, other_language};
use figure::screen::{self, Screen};
use figure::{staging, terms};
use scenario::{FIRST_ELECTIONS, Run, Saved, Scenario, library};
use text::Lang;
use view::guide::{Allowed, Bar, Cures, Sentence, Suggestion, Verdict};
use view::picture::{Detail, Focus, Side, Size, compose};
use view::{ClusterView, Projector};
use yew::{Html, classes, html};

use crate::live_pages::{LivePage, Mode};
use crate::pages::Place;

/// The sizes of the scene's box on common screens. `poster.css` chooses by these names.
fn sizes(mode: Mode) -> [(&'static str, Size); 6] {
    let [phone, tablet, laptop, desktop] = match mode {
        Mode::Playground => [(364, 513), (956, 519), (1276, 472), (1345, 570)],
        Mode::Lab | Mode::Course => [(366, 476), (620, 500), (918, 480), (1000, 600)],
        Mode::Embed => [(296, 480), (676, 520), (940, 400), (1100, 560)],
    };
    let (tiny, frame) = ((296, 240), (616, 262));
    let names = ["tiny", "phone", "frame", "tablet", "laptop", "desktop"];
    let sizes = [tiny, phone, frame, tablet, laptop, desktop];
    std::array::from_fn(|at| (names[at], Size::new(sizes[at].0, sizes[at].1)))
}

/// A run that the app opens if the address names none.
pub(crate) struct Poster {
    run: Run,
    view: ClusterView,
    /// The link of the run, unless the app opens it by itself.
    pub(crate) link: Option<String>,
}

impl Poster {
    /// Simulates a scenario of the library up to its first moment.
    pub(crate) fn simulate(id: &str) -> Poster {
        let scenario = library::load(id).expect("it is in the library");
        let Saved { scenario, record, .. } = Saved::opening(scenario);
        let run = Run::replay(scenario, &record).expect("the library's scenarios run");
        let view = Projector::default().project(&run.worlds()[0].cluster);
        Poster { run, view, link: None }
    }

    /// Simulates an author's scenario through its set-up: the steps before the first `look`.
    pub(crate) fn after_set_up(scenario: &Scenario) -> Poster {
        let run = Run::of_releases(scenario.clone(), &scenario.releases, None);
        let mut run = run.expect("a scenario that was read can be run");
        while run.next_step().is_some_and(|step| scenario.steps[step].looks.is_empty()) {
            run.start_next_step();
            run.finish_script();
        }
        run.advance(run.now().max(FIRST_ELECTIONS));
        let view = Projector::default().project(&run.worlds()[0].cluster);
        let saved =
            Saved { scenario: scenario.clone(), record: run.record().clone(), looked_at: None };
        Poster { run, view, link: Some(saved.link()) }
    }

    /// The whole cluster as a file, for a link in Markdown.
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
        let scenario = self.run.scenario();
        let warm_up = scenario.warm_up().map(|_| &scenario.steps[0]);
        let scene = warm_up.and_then(|step| staging::scene_in(scenario, step)).unwrap_or_default();
        let detail = Detail::of(cluster, view, &scene);
        let sized = |(name, size): (&'static str, Size)| {
            let side = Side { cluster: 0, view, detail: &detail, heading: None };
            let picture = compose(&[side], &scene, &Focus::default(), size);
            html! {
                <div class="poster-size" data-size={name}>
                    <SceneView drawing={Rc::new(Drawing::still(&picture, lang))} interactive=true />
                </div>
            }
        };

        // The tour has its words in its file. Free play has those of the narrator.
        let (headline, sentence, label) = if scenario.is_tour() {
            let first_step = &scenario.steps[0];
            let next = scenario.steps[1].act.as_ref().map(|act| act.get(lang).to_owned());
            (first_step.title.get(lang), staging::sentence(first_step.looks.iter(), lang), next)
        } else {
            let sentence =
                Sentence::of(view, &Verdict::of(view), cluster.events(), scene.region(), lang).text;
            let cures = [Cures::of(cluster, view)];
            let label = match Suggestion::of(&[view], &cures, Allowed::ALL, false, &[], lang) {
                Suggestion::Do(choice) => Some(choice.label),
                Suggestion::Watch | Suggestion::StartOver => None,
            };
            if warm_up.is_some() {
                (lang.text("guide-intro"), sentence, label)
            } else {
                // Only the app knows whether the next action is a step of the scenario.
                (scenario.title.get(lang), sentence, None)
            }
        };
        let suggested = label.map(|label| Suggested { label, is_waiting: false });
        let release = |release: sim::Release| {
            html! { <span class="release-choice"><span>{ release.name() }</span></span> }
        };
        let releases = scenario.releases.into_iter().map(release);
        let buttons = Bar::of(&[view], Allowed::ALL).buttons;
        let is_folded = scenario.is_tour() && mode == Mode::Playground;
        screen::screen(Screen {
            headline: html! { <h1>{ headline }</h1> },
            sentence: html! { <p>{ terms::with_code(&sentence) }</p> },
            view: html! {
                <>
                    <span class="layers"><span>{ lang.text("view-layers") }</span></span>
                    { distance_switch(scene.distance, lang, None) }
                </>
            },
            scene: sizes(mode).into_iter().map(sized).collect(),
            tour: html! {
                if scenario.is_tour() { { tour_progress(0, scenario.steps.len(), lang) } }
            },
            actions: action_bar(
                suggested.as_ref(),
                (!is_folded).then_some(&buttons[..]),
                lang,
                None,
            ),
            links: links(page),
            time: status(mode, place),
            releases: if is_folded { Html::default() } else { releases.collect() },
            ..Screen::default()
        })
    }
}

/// The one link of the playground that works before the simulation has loaded.
fn links(page: &LivePage<'_>) -> Html {
    html! {
        if page.mode == Mode::Playground {
            <a class="screen-link" href={page.place.lab_at("")}>
                { page.place.lang.text("lab-open") }
            </a>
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
