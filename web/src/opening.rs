//! The start of the app: its mode, the stored runs and preferences, and the run in the address. The
//! page shows a static picture meanwhile. The work is split into *turns* of the browser's event
//! loop, so that the page stays responsive. An *embedded* cluster is the app in another page's
//! frame.

use std::rc::Rc;

use scenario::{SavedRun, library};
use view::Lang;
use view::guide::AllowedActions;

use crate::app;
use crate::effects::screen::{self, root_attribute};
use crate::effects::storage::{self, BrowserArea};
use crate::effects::{self, crash, share};
use page_model::Model;
use page_model::choices::Choices;
use page_model::choices::classroom::answers::CollectedAnswers;
use page_model::choices::classroom::class_settings::ClassSettings;
use page_model::choices::classroom::{
    ClassroomMsg, CoursePage, StoredCourseState, TAB_STUDENT_KEY,
};
use page_model::choices::screen::LayoutMode;
use page_model::choices::settings::{Preference, RegionDisplay, StoredValue, Theme};
use page_model::choices::share::{Address, AddressMsg, ShareMsg};
use page_model::choices::story_frame::StoryFrame;
use page_model::choices::tab_view::TabView;
use page_model::messages::{Effect, Msg};
use page_model::runs::journal;
use page_model::runs::session::{AfterReplay, Session};
use page_model::runs::storage::{PreviousExit, RunStorage, StorageArea};

/// The static picture stays this long at most while the run is replayed behind it.
const HIDDEN_REPLAY_MS: f64 = 2_000.0;
/// The length of one turn of that replay. The browser handles input between turns, and the last
/// slice of a turn can take a phone several times as long.
const TURN_MS: f64 = 4.0;

/// The number of seeds from which a random drill is drawn. A seed stays short enough to read out.
const DRILL_SEED_COUNT: u64 = 100_000;

/// The model and its first effects, ready for the app to take over.
pub(crate) struct StartedPage {
    pub(crate) model: Model,
    pub(crate) effects: Vec<Effect>,
    /// `None` in an embedded cluster, which leaves the reader's storage alone.
    pub(crate) storage: Option<RunStorage<BrowserArea>>,
}

/// Opens the first run, and shows the app. Each stage has a turn of its own, because the browser
/// compiles each function when it is first called.
pub(crate) fn begin(lang: Lang) {
    // The first text that is looked up builds the index of all texts.
    next_turn(move || {
        lang.text("play");
    });
    next_turn(move || {
        let mode = LayoutMode::from_name(&root_attribute("data-mode").unwrap_or_default());
        let saved = first_run(mode);
        next_turn(move || {
            let session =
                Session::open(Rc::new(saved.scenario), saved.record, AfterReplay::default());
            next_turn(move || {
                let opened = configure_and_open(Model::from_session(session), mode, lang);
                replay_then_show(opened, effects::now_ms() + HIDDEN_REPLAY_MS);
            });
        });
    });
}

fn next_turn(work: impl FnOnce() + 'static) {
    effects::defer(0, work);
}

/// Replays the run behind the static picture, turn by turn, and shows the app when the replay is
/// done or the `deadline` has passed.
fn replay_then_show(mut opened: StartedPage, deadline: f64) {
    next_turn(move || {
        let model = &mut opened.model;
        let start = effects::now_ms();
        if !model.is_replaying() || start > deadline {
            return show_app(opened);
        }
        while model.work_slice() && model.is_replaying() {
            if effects::now_ms() >= start + TURN_MS {
                // Nobody sees this frame, so it need not end. Each further turn would cost the
                // 4 ms that browsers put between nested timeouts.
                return replay_then_show(opened, deadline);
            }
        }
        // Ending the frame updates the views, which gets a turn of its own.
        next_turn(move || {
            opened.effects.extend(opened.model.end_frame().effects);
            replay_then_show(opened, deadline);
        });
    });
}

/// Shows the app, once the tour has come as far as its static picture. On the front page, the
/// picture's first layout gets a turn of its own.
fn show_app(mut opened: StartedPage) {
    let still = shown_still();
    if let Some(step) = still
        && !opened.work_towards_step(step)
    {
        return next_turn(move || show_app(opened));
    }
    if opened.model.choices.mode != LayoutMode::Playground {
        return app::show(opened);
    }

    // The static picture has the room that the live one will get.
    opened.model.choices.screen.scene_box = screen::scene_size();
    opened.model.refresh();
    // Lay the picture out once in advance, with no time passed and no motion.
    opened.model.draw_scene(0.0, false);
    // The visitor may go on to the next still between the two turns.
    next_turn(move || if shown_still() == still { app::show(opened) } else { show_app(opened) });
}

/// The step of the tour to which the visitor has clicked on the static picture: see `poster.js`.
fn shown_still() -> Option<usize> {
    root_attribute("data-still")?.parse().ok()
}

/// The run that the page begins with: the tour on the front page, and otherwise the playground.
pub(crate) fn first_run(mode: LayoutMode) -> SavedRun {
    let id = match library::tour_ids().next() {
        Some(first_act) if mode == LayoutMode::Playground => first_act,
        Some(_) | None => library::PLAYGROUND,
    };
    SavedRun::at_start(library::load(id).expect("it is part of the program"))
}

/// Configures the model from the document's `data-` attributes, and opens storage and address.
fn configure_and_open(mut model: Model, mode: LayoutMode, lang: Lang) -> StartedPage {
    model.choices.mode = mode;
    apply_document_attributes(&mut model.choices, lang);

    let mut opened = if model.choices.mode == LayoutMode::Embed {
        open_embedded(model)
    } else {
        open_with_storage(model)
    };
    opened.model.finish_opening();
    opened.send(Msg::SetPreference(Preference::Lang(lang)));

    let cluster = root_attribute("data-side").and_then(|side| side.parse().ok()).unwrap_or(0);
    let open = root_attribute("data-open").unwrap_or_default();
    opened.model.apply_embedding_choices(cluster, &open);
    opened.model.apply_sequence_parameter(&root_attribute("data-sequence").unwrap_or_default());

    // Messages that need the scenario library are queued until it has been downloaded.
    if !effects::library::is_loaded() {
        opened.model.awaiting_library = Some(Vec::new());
    }
    opened
}

/// Reads the page's configuration from the `data-` attributes of its root element.
fn apply_document_attributes(choices: &mut Choices, lang: Lang) {
    // `data-stage` marks a frame that is controlled by the story page around it.
    choices.screen.story_frame = root_attribute("data-stage").map(|_| StoryFrame::default());
    choices.allowed_actions = root_attribute("data-actions")
        .map(|actions| AllowedActions::parse(&actions))
        .unwrap_or_default();
    choices.screen.site_root = root_attribute("data-root");
    choices.screen.story = root_attribute("data-story");
    choices.screen.has_introduction = root_attribute("data-introduction").is_some();
    choices.settings.theme = Theme::from_name(&root_attribute("data-theme").unwrap_or_default());

    // A lesson in a frame has the embedded layout, but is a page of the course, too.
    if choices.mode == LayoutMode::Course || root_attribute("data-course").is_some() {
        choices.classroom.page = Some(CoursePage::Overview);
        choices.lang = lang;
    }
}

/// Opens the address of an embedded cluster, which uses no browser storage.
fn open_embedded(model: Model) -> StartedPage {
    // There are no stored preferences, so contrast and motion follow the system's settings.
    let effects = vec![Effect::SetContrast(false), Effect::SetMotion(false)];
    let mut opened = StartedPage { model, effects, storage: None };
    opened.send(Msg::Address(AddressMsg::Open(share::address())));
    opened
}

/// Restores the stored runs and preferences, then opens the run that the page's address asks for.
/// `parameters.js` hides the static picture whenever this will open a run from storage.
fn open_with_storage(mut model: Model) -> StartedPage {
    let mut storage = RunStorage::new(storage::local(), storage::session());
    let (runs, stored_exit) = storage.load();
    let is_stored = true;
    crash::hold_runs(journal::FILE_NAME, &runs, is_stored);
    // `None` on a first visit, and 0 after a reload without a crash.
    let crashes = crash::crash_count();
    let previous_exit = match crashes {
        Some(count) if count > 0 => PreviousExit::Crashed(count),
        Some(_) | None => stored_exit,
    };

    // After a reload, the restored run already contains what the address asks for, so the address
    // is not opened again. Following the same link again is a first visit, and does open it. The
    // course always opens its address, because it finds the run of its lesson by itself.
    let is_course = model.state().activity().is_course();
    let mut address = share::address();
    let is_reload =
        crashes.is_some() && storage.is_applied(&address.query_and_fragment()) && !is_course;
    if is_reload {
        address = Address { page: address.page, ..Address::default() };
    }

    // The playground must match its static picture. So it does not continue the tab's last run,
    // but only offers it, as it does with the run of a closed tab. The course does the same, and so
    // does the lab with a lesson that the student has left.
    let view = TabView::load(&storage::session());
    let is_new_playground = model.choices.mode == LayoutMode::Playground && !is_reload;
    let only_offers =
        previous_exit == PreviousExit::Left && (is_new_playground || is_course || view.is_lesson);
    let restore_as = if only_offers { PreviousExit::TabClosed } else { previous_exit };
    // A continued run gets its hints back, so they are read first. The tab's own come before those
    // of the last exercise in any tab.
    let last_help = storage::load_preference(StoredValue::ExerciseHelp.name()).unwrap_or_default();
    model.choices.classroom.stored.help = view.help_with(&last_help);
    let model = model.with_restored_runs(&runs, restore_as);
    let mut opened = StartedPage { model, effects: Vec::new(), storage: Some(storage) };
    opened.restore_preferences();

    opened.send(Msg::Address(match previous_exit {
        PreviousExit::Crashed(_) => AddressMsg::AfterCrash(address),
        PreviousExit::Left | PreviousExit::TabClosed => AddressMsg::Open(address),
    }));
    if previous_exit == PreviousExit::Left && (is_reload || is_course) {
        opened.effects.extend(opened.model.restore_view(&view));
    }
    // Another page of the site may have left a cluster file in storage for this page to open.
    if let Some(text) = storage::take_passed_file() {
        opened.open_passed_file(text);
    }
    if previous_exit == PreviousExit::Left {
        // Some of this tab's runs may be unsaved: try again, and warn again.
        opened.effects.push(opened.model.persist_runs());
    }
    opened
}

impl StartedPage {
    fn send(&mut self, msg: Msg) {
        self.effects.extend(self.model.update(msg).effects);
    }

    /// Opens the cluster that "Check your cluster" has passed. The course deals a drill on it.
    fn open_passed_file(&mut self, text: String) {
        if self.model.state().activity().is_course() {
            return self.send(Msg::Classroom(ClassroomMsg::PageOnCluster(text)));
        }
        self.send(Msg::Share(ShareMsg::FileChosen("my-cluster.scn".into(), Ok(text))));
        // A cluster that is there to be broken runs at once, as the playground does.
        if self.model.runs.run().scenario().id == library::TOPOLOGY {
            self.send(Msg::Guide(page_model::messages::GuideMsg::Start));
        }
    }

    /// Plays the tour for one turn. Returns whether it has reached the end of `step`.
    fn work_towards_step(&mut self, step: usize) -> bool {
        let end_of_turn = effects::now_ms() + TURN_MS;
        while effects::now_ms() < end_of_turn {
            if let Some(effects) = self.model.simulate_tour_to_step(step) {
                self.effects.extend(effects);
                return true;
            }
        }
        false
    }

    /// Reads the preferences, the console's history and the student's state from browser storage.
    fn restore_preferences(&mut self) {
        let stored =
            |value: StoredValue| storage::load_preference(value.name()).unwrap_or_default();
        stored(StoredValue::ConsoleHistory)
            .lines()
            .for_each(|line| self.model.choices.console.add_to_history(line));
        self.model.choices.overlays.recent =
            stored(StoredValue::RecentPaletteEntries).lines().map(str::to_owned).collect();
        self.model.choices.settings.region_display =
            RegionDisplay::from_name(&stored(StoredValue::RegionDisplay));

        self.model.choices.classroom.stored = StoredCourseState {
            help: std::mem::take(&mut self.model.choices.classroom.stored.help),
            tab_student: storage::session().get(TAB_STUDENT_KEY),
            answers: CollectedAnswers::load(&storage::session()),
            class_settings: ClassSettings::load(&storage::session()),
            drill_seed: (storage::unix_ms() % DRILL_SEED_COUNT) as u32,
        };
        self.model.choices.classroom.read_student(&storage::local());
        effects::package::open(&mut self.model.choices.classroom);
        // The platform learns from each page where the student is.
        if self.model.choices.classroom.is_on_platform() {
            self.effects.push(Effect::SyncProgress);
        }
        if self.model.state().activity().is_course() {
            self.model.choices.classroom.own_lessons.entropy = storage::entropy();
            self.model.choices.classroom.own_lessons.sync(&storage::local(), storage::unix_ms());
        }

        for preference in [
            Preference::MoreContrast(stored(StoredValue::Contrast) == "more"),
            Preference::LessMotion(stored(StoredValue::Motion) == "less"),
            Preference::Shortcuts(stored(StoredValue::Shortcuts) != "off"),
        ] {
            self.send(Msg::SetPreference(preference));
        }
    }
}
