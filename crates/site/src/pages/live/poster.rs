//! The poster: a static copy of the app's first screen, which a live page shows until the
//! simulation has loaded. It shows the tour or the playground at its first moment. The tour's
//! poster also has a *still* of each later step, so that its button works during the download.

use std::rc::Rc;

use figure::drawing::{self, Drawing, SceneView};
use figure::page_parts::action_bar::{
    SuggestedButton, action_bar, layers_button, releases_label, tour_progress, zoom_switch,
};
use figure::page_parts::header::{SiteHeader, SiteSection};
use figure::page_parts::screen::Screen;
use figure::page_parts::{screen, terms};
use figure::story::staging;
use figure::{PlayedStep, Story};
use page_model::Model;
use scenario::{FIRST_ELECTIONS, Run, SavedRun, Scenario, library};
use text::Lang;
use view::guide::{ActionBar, AllowedActions};
use view::picture::{PanelInput, PictureFocus, RaftDetail, Size, compose};
use view::scene::{Scene, SceneOverrides, ZoomLevel};
use view::{ClusterView, Projector};
use yew::{Html, classes, html};

use super::{AppMode, LivePage};
use crate::layout::context::PageContext;

/// The selectors of the elements whose content a still replaces. Each has to match both in the
/// poster's screen and in every still.
const STILL_PARTS: &str = "h1, .screen-sentence p, .picture-box, .screen-tour, #suggestion";

/// The size of the picture that a frame shows for its parameter `open`, until it is started.
const OPENED_SIZE: Size = Size::new(676, 440);

/// The start of the path of such a picture. The parameter's value and `.svg` follow.
pub(crate) const OPENED_PICTURES: &str = "pictures/playground-";

/// The size of the picture of an incident's start, which has a heading above it.
const INCIDENT_SIZE: Size = Size::new(676, 330);

/// The picture that a frame with an incident's cluster shows until it is started. The address may
/// ask for any moment, so the heading says which one this is.
pub(crate) fn incident_start_file(start: &PlayedStep, lang: Lang) -> String {
    drawing::svg_file(lang.text("poster-incident-start"), "", &start.drawing(INCIDENT_SIZE, lang))
}

/// The sizes of the scene's box on common screens. `poster.css` chooses by these names.
fn scene_sizes(mode: AppMode) -> [(&'static str, Size); 6] {
    let [phone, tablet, laptop, desktop] = match mode {
        AppMode::Playground => [(364, 508), (956, 519), (1276, 472), (1345, 570)],
        AppMode::Lab | AppMode::Course => [(366, 476), (620, 500), (932, 474), (984, 594)],
        AppMode::Embed => [(296, 480), (676, 520), (940, 400), (1100, 560)],
    };
    let tiny = (296, 240);
    let frame = (616, 262);
    let sizes = [
        ("tiny", tiny),
        ("phone", phone),
        ("frame", frame),
        ("tablet", tablet),
        ("laptop", laptop),
        ("desktop", desktop),
    ];
    sizes.map(|(name, (width, height))| (name, Size::new(width, height)))
}

/// A scene in each of its sizes, of which `poster.css` shows one.
fn scene_in_all_sizes(mode: AppMode, draw: impl Fn(Size) -> Drawing) -> Html {
    let in_size = |(name, size): (&'static str, Size)| {
        html! {
            <div class="poster-size" data-size={name}>
                <SceneView drawing={Rc::new(draw(size))} interactive=true />
            </div>
        }
    };
    scene_sizes(mode).into_iter().map(in_size).collect()
}

/// The first moment of the run that the app opens if the URL names none.
pub(crate) struct Poster {
    run: Run,
    view: ClusterView,
    /// The end of each step of the tour, from its warm-up on. Empty for any other run.
    tour_steps: Vec<PlayedStep>,
    /// The run encoded as a link. `None` for the library's runs, which the app finds by itself.
    pub(crate) link: Option<String>,
}

/// The texts around a poster's scene.
struct PosterTexts {
    headline: String,
    sentence: String,
    /// The label of the suggested next action, if there is one.
    suggestion: Option<String>,
}

impl Poster {
    /// Simulates a scenario of the library up to its first moment.
    pub(crate) fn simulate(id: &str) -> Poster {
        let scenario = library::load(id).expect("it is in the library");
        let tour_steps =
            if scenario.is_tour() { Story::from_scenario(&scenario).steps } else { Vec::new() };
        let SavedRun { scenario, record, .. } = SavedRun::at_start(scenario);
        let run = Run::replay(scenario, &record).expect("the library's scenarios run");
        let view = Projector::default().project(&run.clusters()[0].cluster);
        Poster { run, view, tour_steps, link: None }
    }

    /// Simulates the steps of an author's scenario that come before the first `look`.
    pub(crate) fn before_first_look(scenario: &Scenario) -> Poster {
        let run = Run::from_releases(scenario.clone(), &scenario.releases, None);
        let mut run = run.expect("a scenario that was read can be run");
        while run.next_step().is_some_and(|step| scenario.steps[step].scenes.is_empty()) {
            run.start_next_step();
            run.finish_script();
        }
        // Let the Regions elect leaders, even if those steps take no time.
        run.advance(run.now().max(FIRST_ELECTIONS));

        let view = Projector::default().project(&run.clusters()[0].cluster);
        let saved =
            SavedRun { scenario: scenario.clone(), record: run.record().clone(), viewed_at: None };
        Poster { run, view, tour_steps: Vec::new(), link: Some(saved.to_link()) }
    }

    /// The whole cluster as a file, for a link in Markdown.
    pub(crate) fn svg_file(&self, lang: Lang) -> String {
        drawing::export(&self.view, self.run.scenario().title.get(lang), lang)
    }

    /// The values that the parameter `open` can have in this cluster, and the view of each.
    pub(crate) fn openable_views(&self) -> Vec<(String, ZoomLevel)> {
        let mut views = vec![("ranges".to_owned(), ZoomLevel::KEY_RANGES)];
        for row in self.view.matrix.rows.iter() {
            views.push((row.region.to_string(), ZoomLevel::Region(row.region)));
        }
        views
    }

    /// One of those views as a file.
    pub(crate) fn opened_svg_file(&self, zoom: ZoomLevel, lang: Lang) -> String {
        let mut overrides = SceneOverrides::default();
        overrides.zoom = Some(zoom);
        let mut scene = overrides.apply_to(self.first_scene());
        scene.resolve_ranges_table(&[&self.view]);
        // In an image, a switch could not be operated.
        scene.has_switches = false;
        drawing::svg_file("", "", &self.draw(&scene, OPENED_SIZE, lang))
    }

    fn draw(&self, scene: &Scene, size: Size, lang: Lang) -> Drawing {
        let view = &self.view;
        let detail = RaftDetail::from_cluster(&self.run.clusters()[0].cluster, view, scene);
        let side = PanelInput { cluster: 0, view, detail: &detail, heading: None };
        let picture = compose(&[side], scene, &PictureFocus::default(), size);
        Drawing::with_still_messages(&picture, lang)
    }

    /// The image on a frame's cover, for `live-page.js` to fill. There are pictures of the
    /// playground's other views, and of each incident's start.
    fn cover_image(&self, place: PageContext<'_>) -> Html {
        let mut views = Vec::new();
        if self.link.is_none() {
            views.extend(self.openable_views().into_iter().map(|(value, _)| value));
        }
        let mut incidents = Vec::new();
        if place.has_library {
            incidents.extend(library::incident_ids());
        }
        html! {
            <img alt="" hidden=true data-views={views.join(",")}
                data-incidents={incidents.join(",")}
                data-incident-pictures={place.link_to(place.lang, "pictures/")}
                data-pictures={place.link_to(place.lang, OPENED_PICTURES)} />
        }
    }

    /// The content of `#app` on a live page: the header, the first screen, and the loading status.
    pub(crate) fn html(&self, page: &LivePage<'_>) -> Html {
        let LivePage { mode, name, place, .. } = *page;
        let PageContext { lang, root, .. } = place;
        let other_lang = lang.other();
        let (current, translation) = match mode {
            AppMode::Lab => {
                (SiteSection::Lab, format!("{root}{}", SiteSection::Lab.path(other_lang)))
            }
            AppMode::Course => (SiteSection::Course, place.link_to(other_lang, name)),
            AppMode::Playground | AppMode::Embed => {
                let page = place.link_to(other_lang, name);
                (SiteSection::Playground, format!("{page}?lang={}", &other_lang.tag()[..2]))
            }
        };
        let is_lab = mode == AppMode::Lab;
        let is_embed = mode == AppMode::Embed;
        html! {
            <div lang={lang.tag()} class={classes!("app", "poster",
                is_lab.then_some("with-panel"), is_embed.then_some("embedded"),
                self.is_front_page(mode).then_some("before-first-click"))}>
                if !is_embed {
                    <SiteHeader {lang} {root} {current} {translation}>
                        // Invisible placeholders that reserve space for the app's controls.
                        <span class="header-tool full-screen"></span>
                        <span class="header-tool"></span>
                    </SiteHeader>
                }
                if mode != AppMode::Course { { self.screen(page) } }
                <main class="poster-cover">
                    if is_embed { { self.cover_image(place) } }
                    { loading_status(mode, place) }
                    if !is_embed {
                        <progress aria-label={lang.text("poster-starting")}></progress>
                    }
                </main>
                if is_lab {
                    <aside class="instruments"></aside>
                }
                { for (1..self.tour_steps.len()).map(|index| self.still(index, mode, lang)) }
            </div>
        }
    }

    /// Whether the poster shows the opening of the tour, which has few controls.
    fn is_front_page(&self, mode: AppMode) -> bool {
        self.run.scenario().is_tour() && mode == AppMode::Playground
    }

    /// The parts of the screen that the tour's step at `index` changes, for `poster.js` to put in
    /// place. Being part of the page, they arrive before the simulation is even requested.
    /// `data-end` tells the script that the still has been downloaded in full.
    fn still(&self, index: usize, mode: AppMode, lang: Lang) -> Html {
        let step = &self.tour_steps[index];
        let scenario = self.run.scenario();
        let suggested = instruction_after(scenario, index, lang)
            .map(|label| SuggestedButton { label, is_waiting: false });
        let screen = screen::screen(Screen {
            headline: html! { <h1>{ terms::with_whole_names(step.title.get(lang)) }</h1> },
            sentence: html! { <p>{ terms::with_tooltips(&step.sentence(lang), lang) }</p> },
            scene: scene_in_all_sizes(mode, |size| step.drawing(size, lang)),
            tour: tour_progress(index, scenario.steps.len(), lang),
            actions: action_bar(suggested.as_ref(), None, None, lang, None),
            ..Screen::default()
        });
        html! {
            <template data-still={index.to_string()} data-parts={STILL_PARTS}>
                { screen }
                <i data-end=""></i>
            </template>
        }
    }

    /// The app's first screen without event handlers: the texts, the scene in every size, and the
    /// controls.
    fn screen(&self, page: &LivePage<'_>) -> Html {
        let LivePage { mode, place, .. } = *page;
        let lang = place.lang;
        let view = &self.view;
        let scenario = self.run.scenario();
        let scene = self.first_scene();

        let PosterTexts { headline, sentence, suggestion } = self.texts(lang);
        let sentence = if scenario.is_tour() {
            terms::with_tooltips(&sentence, lang)
        } else {
            terms::with_whole_names(&sentence)
        };
        let suggested = suggestion.map(|label| SuggestedButton { label, is_waiting: false });
        let release_names: Vec<_> = scenario.releases.into_iter().map(sim::Release::name).collect();
        let releases = releases_label(&release_names, lang);
        let buttons = ActionBar::new(&[view], AllowedActions::ALL).buttons;
        // The tour begins with only its suggested action: no other buttons, and no releases.
        let is_folded = self.is_front_page(mode);
        let shown_buttons = if is_folded { None } else { Some(&buttons[..]) };
        // Only a site with the library's stories has the introduction.
        let introduction_root = (is_folded && place.has_library).then_some(place.root);

        screen::screen(Screen {
            // A still replaces both texts, while the focus stays on the filled button.
            headline: html! { <h1 aria-live="polite">{ headline }</h1> },
            sentence: html! { <p aria-live="polite">{ sentence }</p> },
            view: html! {
                <>
                    { layers_button(shown_buttons, lang, None) }
                    { zoom_switch(scene.zoom, lang, None) }
                </>
            },
            scene: scene_in_all_sizes(mode, |size| self.draw(&scene, size, lang)),
            tour: html! {
                if scenario.is_tour() { { tour_progress(0, scenario.steps.len(), lang) } }
            },
            actions: action_bar(suggested.as_ref(), introduction_root, shown_buttons, lang, None),
            links: lab_link(page),
            time: loading_status(mode, place),
            releases: html! { if !is_folded { <span class="menu-opener">{ releases }</span> } },
            ..Screen::default()
        })
    }

    /// The scene of the scenario's warm-up, which is its first step, or else the default scene.
    fn first_scene(&self) -> Scene {
        let scenario = self.run.scenario();
        if scenario.warm_up_end().is_none() {
            return Scene::default();
        }
        staging::scene_for_step(scenario, &scenario.steps[0]).unwrap_or_default()
    }

    /// The texts that the app will show in the poster's place.
    fn texts(&self, lang: Lang) -> PosterTexts {
        let mut model = Model::replayed(self.run.scenario().clone(), self.run.record().clone());
        model.choices.lang = lang;
        model.refresh();
        let narration = model.shown.narration();
        PosterTexts {
            headline: narration.headline.clone(),
            sentence: narration.sentence.clone(),
            suggestion: model.shown.filled_button(model.state()).map(|button| button.label),
        }
    }
}

/// The label of the tour's filled button at the end of the step at `index`.
fn instruction_after(scenario: &Scenario, index: usize, lang: Lang) -> Option<String> {
    Some(scenario.steps.get(index + 1)?.instruction.as_ref()?.get(lang).to_owned())
}

/// The one link of the playground that works before the simulation has loaded.
fn lab_link(page: &LivePage<'_>) -> Html {
    html! {
        if page.mode == AppMode::Playground {
            <a class="screen-link" href={page.place.lab_link("")}>
                { page.place.lang.text("lab-open") }
            </a>
        }
    }
}

/// The loading status. An embedded page loads on request, so it has a start button and, at first,
/// no message. Without JavaScript, a link leads to the incidents.
fn loading_status(mode: AppMode, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    let starting = lang.text("poster-starting");
    html! {
        <div class="poster-foot">
            if mode == AppMode::Embed {
                <button type="button" class="poster-start">{ lang.text("poster-start") }</button>
            }
            <p class="poster-status" role="status" data-starting={starting}
                data-kept={lang.text("poster-kept")}
                data-replaying={(mode != AppMode::Course).then(|| lang.text("replaying-run"))}>
                if mode != AppMode::Embed { { starting } }
            </p>
            <noscript>
                <a href={format!("{}{}", place.root, SiteSection::Incidents.path(lang))}>
                    { lang.text("poster-no-script") }
                </a>
            </noscript>
        </div>
    }
}
