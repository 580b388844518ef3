//! The start of the app: its mode, the stored runs and preferences, and the run in the address. The
//! page shows a static picture meanwhile. The work is split into *turns* of the browser's event
//! loop, so that the page stays responsive. An *embedded* cluster is the app in another page's
//! frame.

use std::rc::Rc;

use scenario::{Saved, library};
use sim::RegionId;
use view::Lang;
use view::guide::Allowed;

use crate::app;
use crate::effects::screen::{self, setting};
use crate::effects::storage::{self, BrowserArea};
use crate::effects::{self, crash, share};
use crate::model::classroom::answers::Answers;
use crate::model::classroom::{Memory, Page, TAB_LEARNER};
use crate::model::session::{OnReady, Session};
use crate::model::share::Address;
use crate::model::stage::StoryFrame;
use crate::model::storage::{Area, RunStorage};
use crate::model::{
    AddressMsg, Effect, Ended, Mode, Model, Msg, Preference, Remembered, ShareMsg, Theme, ViewForm,
    journal,
};

/// The static picture stays this long at most while the run is replayed behind it.
const HIDDEN_REPLAY_MS: f64 = 2_000.0;
/// The length of one turn of that replay. The browser handles input between turns, and the last
/// slice of a turn can take a phone several times as long.
const TURN_MS: f64 = 4.0;

/// The number of seeds from which a random drill is drawn. A seed stays short enough to read out.
const SEEDS: u64 = 100_000;

/// The model and its first effects, ready for the app to take over.
pub(crate) struct Opened {
    pub(crate) model: Model,
    pub(crate) effects: Vec<Effect>,
    /// `None` in an embedded cluster, which leaves the reader's storage alone.
    pub(crate) storage: Option<RunStorage<BrowserArea>>,
}

/// Opens the first run, and shows the app. Each stage has a turn of its own, because the browser
/// compiles each function when it is first called.
pub(crate) fn begin(lang: Lang) {
    next_turn(move || {
        let mode = Mode::from_name(&setting("data-mode").unwrap_or_default());
        let saved = first_run(mode);
        next_turn(move || {
            let session = Session::open(Rc::new(saved.scenario), saved.record, OnReady::default());
            next_turn(move || {
                let opened = open(Model::with(session), mode, lang);
                replay(opened, effects::now_ms() + HIDDEN_REPLAY_MS);
            });
        });
    });
}

fn next_turn(work: impl FnOnce() + 'static) {
    effects::defer(0, work);
}

/// Replays the run behind the static picture, turn by turn, and shows the app when the replay is
/// done or the `deadline` has passed.
fn replay(mut opened: Opened, deadline: f64) {
    next_turn(move || {
        let model = &mut opened.model;
        let start = effects::now_ms();
        if !model.is_replaying() || start > deadline {
            return show(opened);
        }
        while model.work() && effects::now_ms() < start + TURN_MS {}
        next_turn(move || {
            opened.effects.extend(opened.model.end_frame().effects);
            replay(opened, deadline);
        });
    });
}

/// Shows the app. On the front page, the slowest parts of its first drawing get turns of their own.
fn show(mut opened: Opened) {
    if opened.model.mode != Mode::Playground {
        return app::show(opened);
    }
    // Parse the tour's scenarios now.
    opened.model.tour.parts();
    next_turn(move || {
        // The static picture has the room that the live one will get.
        opened.model.screen.room = screen::room();
        opened.model.draw_scene(0.0, false);
        next_turn(move || app::show(opened));
    });
}

/// The run that the page begins with: the tour on the front page, and otherwise the playground.
fn first_run(mode: Mode) -> Saved {
    let id = match library::tour().next() {
        Some(first_act) if mode == Mode::Playground => first_act,
        Some(_) | None => library::PLAYGROUND,
    };
    Saved::opening(library::load(id).expect("it is part of the program"))
}

/// Configures the model from the document's `data-` attributes, and opens storage and address.
fn open(mut model: Model, mode: Mode, lang: Lang) -> Opened {
    model.mode = mode;
    model.screen.story_frame = setting("data-stage").map(|_| StoryFrame::default());
    model.allowed =
        setting("data-actions").map(|actions| Allowed::parse(&actions)).unwrap_or_default();
    model.screen.root = setting("data-root");
    model.screen.story = setting("data-story");
    model.settings.theme = Theme::from_name(&setting("data-theme").unwrap_or_default());
    // A lesson in a frame has the embedded layout, but is a page of the course, too.
    if model.mode == Mode::Course || setting("data-course").is_some() {
        model.classroom.page = Some(Page::Overview);
        model.lang = lang;
    }

    let mut opened = if model.mode == Mode::Embed { embedded(model) } else { stored(model) };
    opened.send(Msg::Prefer(Preference::Lang(lang)));

    let model = &mut opened.model;
    model.viewing.side = setting("data-side").and_then(|side| side.parse().ok()).unwrap_or(0);
    model.screen.open_in_host = setting("data-open").and_then(|id| id.parse().ok()).map(RegionId);
    if let Some(region) = model.screen.open_in_host {
        model.open_region(region);
        model.refresh();
    }
    if !effects::library::is_there() {
        model.awaiting_library = Some(Vec::new());
    }
    opened
}

/// Opens the address of an embedded cluster, which uses no browser storage.
fn embedded(model: Model) -> Opened {
    let effects = vec![Effect::SetContrast(false), Effect::SetMotion(false)];
    let mut opened = Opened { model, effects, storage: None };
    opened.send(Msg::Address(AddressMsg::Open(share::address())));
    opened
}

/// Adds the stored runs and preferences, then opens the address.
fn stored(model: Model) -> Opened {
    let mut storage = RunStorage::new(storage::shared(), storage::tab());
    let (runs, ended) = storage.load();
    crash::hold_runs(journal::FILE_NAME, &runs, true);
    let crashes = crash::count();
    let ended = crashes.filter(|count| *count > 0).map_or(ended, Ended::Crashed);

    // A reload continues the run. To follow the same link again is a first visit, and opens it.
    // The course finds the run of its lesson by itself.
    let is_course = model.activity().is_course();
    let mut address = share::address();
    let is_reload = crashes.is_some() && storage.is_applied(&address.request()) && !is_course;
    if is_reload {
        address = Address { page: address.page, ..Address::default() };
    }

    // The playground must match its static picture, so it only offers the tab's last run.
    let is_new_playground = model.mode == Mode::Playground && !is_reload;
    let only_offers = ended == Ended::Left && (is_new_playground || is_course);
    let model = model.restored(&runs, if only_offers { Ended::Closed } else { ended });
    let mut opened = Opened { model, effects: Vec::new(), storage: Some(storage) };
    opened.restore_preferences();

    opened.send(Msg::Address(match ended {
        Ended::Crashed(_) => AddressMsg::AfterCrash(address),
        Ended::Left | Ended::Closed => AddressMsg::Open(address),
    }));
    if let Some(text) = storage::given_file() {
        opened.send(Msg::Share(ShareMsg::Chosen("my-cluster.scn".into(), Ok(text))));
    }
    if ended == Ended::Left {
        // Some of this tab's runs may be unsaved: try again, and warn again.
        opened.effects.push(opened.model.kept());
    }
    opened
}

impl Opened {
    fn send(&mut self, msg: Msg) {
        self.effects.extend(self.model.update(msg).effects);
    }

    /// Reads the preferences, the console's history and the learner's state from browser storage.
    fn restore_preferences(&mut self) {
        let stored = |value: Remembered| storage::remembered(value.name()).unwrap_or_default();
        stored(Remembered::History).lines().for_each(|line| self.model.console.remember(line));
        self.model.overlays.recent =
            stored(Remembered::Recent).lines().map(str::to_owned).collect();
        self.model.settings.view_form = ViewForm::from_name(&stored(Remembered::ViewForm));

        self.model.classroom.memory = Memory {
            help: stored(Remembered::Help),
            learner: storage::tab().get(TAB_LEARNER),
            answers: Answers::load(&storage::tab()),
            seed: (storage::unix_ms() % SEEDS) as u32,
        };
        self.model.classroom.read_learner(&storage::shared());
        if self.model.activity().is_course() {
            self.model.classroom.shelf.entropy = storage::entropy();
            self.model.classroom.shelf.sync(&storage::shared(), storage::unix_ms());
        }

        for preference in [
            Preference::Contrast(stored(Remembered::Contrast) == "more"),
            Preference::Motion(stored(Remembered::Motion) == "less"),
            Preference::Shortcuts(stored(Remembered::Shortcuts) != "off"),
        ] {
            self.send(Msg::Prefer(preference));
        }
    }
}
