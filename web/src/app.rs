//! The root: owns the model, the timers and the listeners, and carries out effects.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::render::AnimationFrame;
use gloo::timers::callback::Timeout;
use yew::{Callback, Component, Context, Html, Properties};

use crate::components::live_picture::SceneFeed;
use crate::components::page;
use crate::effects::rest::Busy;
use crate::effects::storage::{self, BrowserArea};
use crate::effects::{self, Gesture, Gestures, crash, editor, screen, share};
use crate::model::classroom::editor::EditorMsg;
use crate::model::clock::LONGEST_FRAME_MS;
use crate::model::exploring::Task;
use crate::model::hunt::HuntMsg;
use crate::model::keys::key_msg;
use crate::model::library::LibraryMsg;
use crate::model::menu::MenuMsg;
use crate::model::palette::PaletteMsg;
use crate::model::storage::RunStorage;
use crate::model::strip::StripMsg;
use crate::model::{
    AddressMsg, ClassroomMsg, ConsoleMsg, Effect, Mode, Model, Msg, SavingMsg, ScreenMsg, ShareMsg,
    Update, journal,
};
use crate::opening::Opened;

/// How long one frame may simulate, in milliseconds, so that drawing keeps its share.
const WORK_MS: f64 = 8.0;
/// The same while a run is replayed: nothing is drawn then.
const REPLAY_MS: f64 = 14.0;

/// Shows the page in place of its poster.
pub(crate) fn show(opened: Opened) {
    if let Some(root) = effects::element("app") {
        let props = Props { opened: Rc::new(Cell::new(Some(opened))) };
        yew::Renderer::<App>::with_root_and_props(root, props).render();
    }
}

#[derive(Properties)]
pub(crate) struct Props {
    /// Until it is taken.
    opened: Rc<Cell<Option<Opened>>>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.opened, &other.opened)
    }
}

/// The page.
pub(crate) struct App {
    model: Model,
    storage: Option<RunStorage<BrowserArea>>,
    feed: Rc<SceneFeed>,
    /// Whether the first run has been drawn.
    is_ready: bool,
    frame: Option<AnimationFrame>,
    /// Takes the place of the next frame while only the browser has something to move.
    doze: Option<Timeout>,
    /// Held while the next frames finish something that has begun.
    busy: Option<Busy>,
    /// Held until a change is drawn, which Yew may do in several turns.
    drawing: Option<Busy>,
    /// The element that gets the focus once it is drawn.
    focus: Option<String>,
    /// The part of a picture that had the focus before the redraw.
    focused_part: Option<effects::Focus>,
    last_frame: Option<f64>,
    send: Callback<Msg>,
    _keys: Option<EventListener>,
    _gestures: Option<Gestures>,
    _fragment: Option<EventListener>,
    _return: Option<EventListener>,
    _storage: Option<EventListener>,
    /// Asks before the page is left with work of the course that is not stored.
    leave_guard: Option<EventListener>,
    _story: Option<EventListener>,
    /// The line of the editor to select once it is drawn.
    line: Option<usize>,
    shortcuts: Shortcuts,
}

/// The mode, and whether keys of one character are enabled, for the key listener. A page without a
/// run has no shortcuts.
type Shortcuts = Rc<Cell<Option<(Mode, bool)>>>;

fn shortcuts_of(model: &Model) -> Option<(Mode, bool)> {
    model.shows_run().then_some((model.mode, model.settings.shortcuts))
}

impl Component for App {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> App {
        let Opened { model, effects, storage } =
            ctx.props().opened.take().expect("the page is shown once");
        let shortcuts = Rc::new(Cell::new(shortcuts_of(&model)));
        // These gestures would bypass the choice of actions in an embedded cluster.
        let gestures = (model.mode != Mode::Embed).then(|| listen_to_gestures(ctx)).flatten();
        let has_overview = model.mode == Mode::Course;
        let mut app = App {
            model,
            storage,
            frame: None,
            doze: None,
            busy: None,
            drawing: None,
            focus: None,
            focused_part: None,
            last_frame: None,
            send: ctx.link().callback(|msg| msg),
            _keys: listen_to_keys(ctx, shortcuts.clone()),
            shortcuts,
            _gestures: gestures,
            _fragment: listen_to_fragment(ctx),
            _return: has_overview.then(|| listen_to_return(ctx)).flatten(),
            _storage: if has_overview { listen_to_storage(ctx) } else { None },
            leave_guard: None,
            _story: screen::on_parent_line(ctx.link().callback(ScreenMsg::FromStory)),
            line: None,
            feed: Rc::default(),
            is_ready: false,
        };
        app.perform(ctx, Update { redraw: true, effects });
        app.feed.publish(app.model.draw_scene(0.0, false));
        app
    }

    fn update(&mut self, ctx: &Context<Self>, mut msg: Msg) -> bool {
        if crash::has_crashed() {
            return false;
        }
        // An early click hit the static picture, so it has no point in this one yet.
        if let Msg::Screen(ScreenMsg::Touch(target, world, at @ None)) = &mut msg {
            *at = screen::focus_part(target, *world);
        }
        let is_tick = matches!(msg, Msg::Frame(_)) && self.model.playback.clock.is_playing();
        let mut passed = 0.0;
        let update = if let Msg::Frame(at) = msg {
            passed = (at - self.last_frame.replace(at).unwrap_or(at)).max(0.0);
            (self.frame, self.doze) = (None, None);
            if self.model.has_work() { self.frame(passed) } else { Update::default() }
        } else {
            self.model.update(msg)
        };
        let redraw = self.perform(ctx, update);
        if redraw {
            self.focused_part = effects::Focus::in_picture().or(self.focused_part.take());
            if !is_tick {
                self.drawing = Some(Busy::begin());
            }
        }
        let is_still = screen::setting("data-motion").is_some_and(|motion| motion == "less");
        self.feed.publish(self.model.draw_scene(passed.min(LONGEST_FRAME_MS), !is_still));
        if let Some(line) = self.model.line_for_story() {
            screen::tell_parent(&line);
        }
        self.shortcuts.set(shortcuts_of(&self.model));
        self.ask_for_frame(ctx);
        redraw
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        page::page(&self.model, &self.feed, &self.send)
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        self.drawing = None;
        if let Some(part) = self.focused_part.take() {
            part.keep();
        }
        if let Some(id) = self.focus.take() {
            effects::focus(&id);
        }
        let title = self.model.classroom.title(self.model.run().scenario(), self.model.lang);
        title.inspect(|title| effects::set_title(title));
        if let Some(line) = self.line.take() {
            editor::select_line(line);
        }
        if first {
            let (resized, seen) = (self.send.clone(), self.send.clone());
            screen::watch_room(move |room| resized.emit(ScreenMsg::Resized(room).into()));
            screen::watch_sight(move |is_seen| seen.emit(ScreenMsg::InSight(is_seen).into()));
        }
        if !self.is_ready && self.model.screen.room.is_some() && !self.model.is_replaying() {
            self.is_ready = true;
            let clicks = screen::setting("data-touch").unwrap_or_default();
            self.send.emit(ScreenMsg::Ready(clicks).into());
        }
        self.ask_for_frame(ctx);
        if self.model.sheet.is_some() {
            effects::show_sheet();
        }
    }
}

impl App {
    /// Lets the model work for one frame, `passed` milliseconds after the last.
    fn frame(&mut self, passed: f64) -> Update {
        let mut update = self.model.update(Msg::Frame(passed));
        let work_ms = if self.model.is_replaying() { REPLAY_MS } else { WORK_MS };
        let until = effects::now_ms() + work_ms;
        while self.model.work() && effects::now_ms() < until {}
        let end = self.model.end_frame();
        update.redraw |= end.redraw;
        update.effects.extend(end.effects);
        update
    }

    fn keep(&mut self, runs: &str) {
        let Some(stored) = &mut self.storage else { return };
        let is_stored = stored.save(runs, storage::unix_ms());
        crash::hold_runs(journal::FILE_NAME, runs, is_stored);
        crash::reset_count();
        self.send.emit(Msg::Saving(SavingMsg::Stored(is_stored)));
    }

    /// Carries out an effect on the course's storage, which an embedded lesson leaves alone.
    fn keep_course(&mut self, ctx: &Context<Self>, effect: &Effect) {
        if self.storage.is_none() {
            return;
        }
        let (shared, tab) = (storage::shared(), storage::tab());
        let update = self.model.classroom.keep(effect, &shared, &tab, storage::unix_ms());
        self.perform(ctx, update);
        if !self.model.classroom.has_unsaved_work() {
            self.leave_guard = None;
        } else if self.leave_guard.is_none() {
            self.leave_guard = storage::ask_before_leaving();
        }
    }

    fn send_after(&self, ms: u32, msg: Msg) {
        let send = self.send.clone();
        effects::defer(ms, move || send.emit(msg));
    }

    fn mark_address_applied(&self) {
        let Some(stored) = &self.storage else { return };
        stored.set_applied(&share::address().request());
        // Any count tells the next page that it was reloaded.
        if crash::count().is_none() {
            crash::reset_count();
        }
    }

    fn ask_for_frame(&mut self, ctx: &Context<Self>) {
        if self.model.is_at_rest() || self.model.is_suspended() {
            self.busy = None;
        } else if self.busy.is_none() {
            self.busy = Some(Busy::begin());
        }
        if !self.model.wants_frames() || self.model.is_suspended() {
            (self.frame, self.doze, self.last_frame) = (None, None, None);
            return;
        }
        if self.frame.is_some() {
            return;
        }
        let link = ctx.link().clone();
        let wake = move |at| link.send_message(Msg::Frame(at));
        // A hidden page gets no frames, so there its clock stands still.
        match (self.model.doze_ms(), self.last_frame) {
            (Some(_), Some(_)) if self.doze.is_some() => {}
            (Some(ms), Some(last)) if !effects::is_hidden() => {
                let left = (last + ms - effects::now_ms()).max(0.0) as u32;
                self.doze = Some(Timeout::new(left, move || wake(effects::now_ms())));
            }
            (_, _) => {
                // The time of the doze must not count for a movement that has just begun.
                if self.doze.take().is_some() {
                    self.last_frame = Some(effects::now_ms());
                }
                self.frame = Some(effects::next_frame(wake));
            }
        }
    }

    fn perform(&mut self, ctx: &Context<Self>, update: Update) -> bool {
        for (json, filter) in self.model.console.take_unfiltered() {
            let send = self.send.clone();
            effects::filter_json(json, filter, move |json, filter, text| {
                send.emit(Msg::Console(ConsoleMsg::Filtered { json, filter, text }));
            });
        }
        let mut redraw = update.redraw;
        for effect in update.effects {
            match effect {
                Effect::Keep(text) => self.keep(&text),
                Effect::Discard(run) => self.storage.iter_mut().for_each(|it| it.discard(&run)),
                Effect::AddressApplied => self.mark_address_applied(),
                Effect::Then(msg) => ctx.link().send_message(msg),
                Effect::Focus(id) => self.focus = Some(id),
                Effect::Later(msg) => self.send_after(0, msg),
                Effect::After(ms, msg) => self.send_after(ms, msg),
                Effect::KeepProgress
                | Effect::KeepOwn
                | Effect::KeepAnswers
                | Effect::ReadLearner => {
                    self.keep_course(ctx, &effect);
                    redraw = true;
                }
                Effect::Preview(address) => editor::preview(&address),
                Effect::SelectLine(line) => self.line = Some(line),
                Effect::PackLesson { run, title } => {
                    let packed = self.send.reform(|html| EditorMsg::Packed(html).into());
                    editor::pack(&run, &title, move |html| packed.emit(html));
                }
                Effect::Explore(task, run) => {
                    let begun = effects::now_ms();
                    let reported = self.send.reform(move |batch| match task {
                        Task::Releases => {
                            StripMsg::Reports(batch, (effects::now_ms() - begun) as u64).into()
                        }
                        Task::Search => HuntMsg::Reports(batch).into(),
                    });
                    effects::exploring::start(task, &run, move |batch| reported.emit(batch));
                }
                Effect::StopExploring(task) => effects::exploring::stop(task),
                Effect::FetchLibrary => {
                    let send = self.send.reform(Msg::Library);
                    effects::library::fetch(move |is_there| {
                        send.emit(if is_there { LibraryMsg::Arrived } else { LibraryMsg::Failed });
                    });
                }
                Effect::FocusPicture => effects::defer(0, screen::focus_picture),
                Effect::ScrollToPicture => screen::scroll_to_top(),
                Effect::ScrollTo(id) => screen::scroll_to(id),
                Effect::TellParent(line) => screen::tell_parent(&line),
                Effect::SetBarHeight(height) => screen::set_bar_height(height),
                Effect::OpenTab(address) => screen::open_tab(&address),
                Effect::Remember(..) if self.storage.is_none() => {}
                Effect::Remember(what, value) => storage::remember(what.name(), &value),
                Effect::SetLang(lang) => effects::set_lang(lang),
                Effect::SetTheme(theme) => effects::set_theme(theme),
                Effect::SetContrast(more) => effects::set_contrast(more),
                Effect::SetMotion(less) => effects::set_motion(less),
                Effect::Copy(text) => {
                    let send = self.send.clone();
                    let shown = move |copied| send.emit(Msg::Share(ShareMsg::Copied(copied)));
                    share::copy(&text, shown);
                }
                Effect::SetAddress(address) => {
                    share::set_address(&address);
                    self.mark_address_applied();
                }
                Effect::Save { name, kind, text } => share::save(&name, kind, &text),
                Effect::SavePng { name, svg } => share::save_png(&name, &svg),
                Effect::ShowDialog(id) => share::show_dialog(id),
                Effect::CloseDialog(id) => share::close_dialog(id),
                Effect::CloseSheet => effects::close_sheet(),
            }
        }
        redraw
    }
}

/// Opens a link that is put into the address bar of the open page.
fn listen_to_fragment(ctx: &Context<App>) -> Option<EventListener> {
    let link = ctx.link().clone();
    share::on_fragment(move |address| {
        link.send_message(Msg::Address(AddressMsg::Fragment(address)));
    })
}

/// The browser's Back button may show a page as it was left, before the progress of a lesson.
fn listen_to_return(ctx: &Context<App>) -> Option<EventListener> {
    let link = ctx.link().clone();
    screen::on_return(move || link.send_message(ClassroomMsg::Refresh))
}

fn listen_to_storage(ctx: &Context<App>) -> Option<EventListener> {
    let link = ctx.link().clone();
    storage::on_change(move || link.send_message(ClassroomMsg::Refresh))
}

fn listen_to_keys(ctx: &Context<App>, shortcuts: Shortcuts) -> Option<EventListener> {
    let link = ctx.link().clone();
    effects::on_key(move |stroke| {
        let Some((mode, is_enabled)) = shortcuts.get() else { return false };
        key_msg(&stroke, mode, is_enabled).map(|msg| link.send_message(msg)).is_some()
    })
}

fn listen_to_gestures(ctx: &Context<App>) -> Option<Gestures> {
    let link = ctx.link().clone();
    effects::on_gesture(move |gesture| {
        link.send_message::<Msg>(match gesture {
            Gesture::On(thing, at) => MenuMsg::Open(Some(thing), Some(at)).into(),
            Gesture::MenuKey => MenuMsg::OpenHeld.into(),
            Gesture::Palette => PaletteMsg::Toggle.into(),
        });
    })
}

/// The line that was typed, as a message.
pub(crate) fn typed(line: String) -> Msg {
    Msg::Console(ConsoleMsg::Input(line))
}
