//! The root component. It owns the [`Model`], passes it the browser's events as messages, carries
//! out the [`Effect`]s that it returns, and schedules the animation frames in which time passes.
//! A *picture* is the drawing of the clusters; it is published through a feed, outside Yew's
//! redraw. The *static picture* is the one in the HTML, shown until the app has loaded. The page is
//! marked as *busy* while work is pending, so that browser tests can wait for it. A *story page* is
//! an article that shows the app in a frame, and exchanges messages with it.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::render::AnimationFrame;
use gloo::timers::callback::Timeout;
use yew::{Callback, Component, Context, Html, Properties};

use crate::components::page;
use crate::components::picture::live_picture::SceneFeed;
use crate::effects::busy::BusyGuard;
use crate::effects::storage::{self, BrowserArea};
use crate::effects::{
    self, Gesture, GestureListeners, crash, editor, frame_messages, pictures, screen, share,
};
use crate::opening::StartedPage;
use page_model::Model;
use page_model::choices::classroom::ClassroomMsg;
use page_model::choices::classroom::editor::OutputMsg;
use page_model::choices::classroom::hand_in_all::HandInAllMsg;
use page_model::choices::console::ConsoleMsg;
use page_model::choices::difference_search::SearchMsg;
use page_model::choices::menu::MenuMsg;
use page_model::choices::notice::SavingMsg;
use page_model::choices::palette::PaletteMsg;
use page_model::choices::release_comparison::ComparisonMsg;
use page_model::choices::screen::{LayoutMode, ScreenMsg};
use page_model::choices::share::{AddressMsg, ShareMsg};
use page_model::choices::tab_view::TabView;
use page_model::messages::keys::{key_msg, story_key_msg};
use page_model::messages::{Effect, LibraryMsg, Msg, Update};
use page_model::runs::clock::MAX_FRAME_MS;
use page_model::runs::journal;
use page_model::runs::storage::RunStorage;
use page_model::runs::workers::WorkerTask;

/// How long one frame may simulate, in milliseconds, so that drawing keeps its share.
const WORK_BUDGET_MS: f64 = 8.0;
/// The same while a run is replayed, when there is little to draw.
const REPLAY_BUDGET_MS: f64 = 14.0;
/// The same while Skip jumps to a deadline. Only its end matters, as long as clicks are answered.
const JUMP_BUDGET_MS: f64 = 45.0;

/// Shows the app in place of the page's static picture.
pub(crate) fn show(opened: StartedPage) {
    if let Some(root) = effects::element_by_id("app") {
        let props = Props { opened: Rc::new(Cell::new(Some(opened))) };
        yew::Renderer::<App>::with_root_and_props(root, props).render();
    }
}

#[derive(Properties)]
pub(crate) struct Props {
    /// The model, until [`App`] takes it over.
    opened: Rc<Cell<Option<StartedPage>>>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.opened, &other.opened)
    }
}

/// The page.
pub(crate) struct App {
    model: Model,
    /// `None` in an embedded cluster, which leaves the reader's storage alone.
    storage: Option<RunStorage<BrowserArea>>,
    /// The view that `sessionStorage` has for a reload.
    saved_view: TabView,
    /// Hands each frame of the picture to its component.
    feed: Rc<SceneFeed>,
    /// The title with which the document was loaded.
    page_title: String,
    /// Whether the first run has been drawn.
    is_ready: bool,
    /// The animation frame that has been requested.
    frame: Option<AnimationFrame>,
    /// A timer in place of the next frame, while the browser animates all that moves.
    idle_timeout: Option<Timeout>,
    /// Marks the page as busy, for the browser tests, while a replay or a movement is unfinished.
    busy: Option<BusyGuard>,
    /// Marks the page as busy until a change is drawn, which Yew may do in several turns.
    drawing: Option<BusyGuard>,
    /// The element that gets the focus once it is drawn.
    pending_focus: Option<String>,
    /// The part of a picture that had the focus before the redraw, or before the menu opened.
    focused_part: Option<effects::SavedFocus>,
    /// The timestamp of the last frame; `None` while no frames are requested.
    last_frame: Option<f64>,
    /// The elapsed time of the previous frame, if that frame did not draw the picture.
    postponed_picture_ms: Option<f64>,
    send: Callback<Msg>,
    _keys: Option<EventListener>,
    _gestures: Option<GestureListeners>,
    _fragment: Option<EventListener>,
    _return: Option<EventListener>,
    _storage: Option<EventListener>,
    /// Asks before the page is left with work of the course that is not stored.
    leave_guard: Option<EventListener>,
    _story: Option<EventListener>,
    /// The line of the editor to select once it is drawn.
    pending_line: Option<usize>,
    shortcuts: Shortcuts,
}

/// What the key listener has to know of the page. A page without a run has no shortcuts.
type Shortcuts = Rc<Cell<Option<ShortcutSettings>>>;

#[derive(Clone, Copy)]
struct ShortcutSettings {
    mode: LayoutMode,
    has_character_keys: bool,
    is_told_story: bool,
}

fn shortcut_settings(model: &Model) -> Option<ShortcutSettings> {
    model.state().activity().shows_run().then_some(ShortcutSettings {
        mode: model.choices.mode,
        has_character_keys: model.choices.settings.shortcuts,
        is_told_story: model.runs.is_told_story(),
    })
}

impl Component for App {
    type Message = Msg;
    type Properties = Props;

    /// Takes over the model that was prepared behind the static picture, and installs the
    /// listeners.
    fn create(ctx: &Context<Self>) -> App {
        let StartedPage { model, effects, storage } =
            ctx.props().opened.take().expect("the page is shown once");
        let shortcuts = Rc::new(Cell::new(shortcut_settings(&model)));
        // An embedded cluster offers only the actions that its author allows. The context menu and
        // the palette would offer all actions, so their gestures are ignored there.
        let gestures =
            if model.choices.mode == LayoutMode::Embed { None } else { listen_to_gestures(ctx) };
        // Only the course shows stored data that another page may change.
        let is_course = model.choices.mode == LayoutMode::Course;

        let mut app = App {
            model,
            storage,
            saved_view: TabView::default(),
            frame: None,
            idle_timeout: None,
            busy: None,
            drawing: Some(BusyGuard::begin()),
            pending_focus: None,
            focused_part: None,
            last_frame: None,
            postponed_picture_ms: None,
            send: ctx.link().callback(|msg| msg),
            _keys: listen_to_keys(ctx, shortcuts.clone()),
            shortcuts,
            _gestures: gestures,
            _fragment: listen_to_fragment(ctx),
            _return: if is_course { listen_to_return(ctx) } else { None },
            _storage: if is_course { listen_to_storage(ctx) } else { None },
            leave_guard: None,
            _story: frame_messages::on_parent_message(ctx.link().callback(ScreenMsg::FromStory)),
            pending_line: None,
            feed: Rc::default(),
            page_title: effects::title(),
            is_ready: false,
        };
        app.perform_effects(ctx, Update { redraw: true, effects });
        // The first picture: no time has passed, and nothing moves.
        app.feed.publish(app.model.draw_scene(0.0, false));
        app
    }

    /// Passes a message to the model, carries out its effects, and moves the picture on. Returns
    /// whether the page has to be redrawn.
    fn update(&mut self, ctx: &Context<Self>, mut msg: Msg) -> bool {
        if crash::has_crashed() {
            return false;
        }
        // A click on the static picture, before the app had loaded, comes without a position.
        // Focus the clicked part in the live picture, and use the position of that part.
        if let Msg::Screen(ScreenMsg::ClickPicture(target, cluster, point @ None)) = &mut msg {
            *point = screen::focus_part(target, *cluster);
        }

        // A frame lets simulated time pass. Any other message goes straight to the model.
        let is_clock_frame =
            matches!(msg, Msg::Frame(_)) && self.model.runs.playback.clock.is_playing();
        let mut elapsed_ms = 0.0;
        let update = if let Msg::Frame(timestamp) = msg {
            elapsed_ms = self.note_frame(timestamp);
            if self.model.has_work() { self.simulate_frame(elapsed_ms) } else { Update::default() }
        } else {
            self.model.update(msg)
        };

        let redraw = self.perform_effects(ctx, update);
        self.persist_view();
        if redraw {
            // A redraw may replace the focused element of the picture: `rendered` restores it.
            self.focused_part = effects::SavedFocus::in_picture().or(self.focused_part.take());
            // A running clock redraws all the time, and must not keep the page busy.
            // The frame in which it stops by itself counts like any other change.
            if !is_clock_frame || !self.model.runs.playback.clock.is_playing() {
                self.drawing = Some(BusyGuard::begin());
            }
        }

        // Drawing the page and the picture together takes longer than a frame. So during a
        // fast-forward, the picture follows one frame later, though it never misses two in a row.
        let is_fast_forwarding = is_clock_frame && self.model.state().is_fast_forwarding();
        match self.postponed_picture_ms.take() {
            None if redraw && is_fast_forwarding => self.postponed_picture_ms = Some(elapsed_ms),
            postponed_ms => self.publish_picture(elapsed_ms + postponed_ms.unwrap_or(0.0)),
        }
        self.shortcuts.set(shortcut_settings(&self.model));
        self.request_frame(ctx);
        redraw
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        page::page(&self.model, &self.feed, &self.send)
    }

    /// Does what needs the new elements in the document, such as moving the focus.
    fn rendered(&mut self, ctx: &Context<Self>, is_first_render: bool) {
        // Redraws for the running clock cannot remove the focused control.
        let may_have_removed_focus = self.drawing.take().is_some();
        // An open menu has the focus. Its action may replace the part that it returns the focus to.
        if self.model.choices.overlays.menu.is_none()
            && let Some(part) = self.focused_part.take()
        {
            part.restore_if_lost();
        }
        if let Some(id) = self.pending_focus.take() {
            effects::focus(&id);
        }
        let title = self.model.state().document_title();
        effects::set_title(title.as_ref().unwrap_or(&self.page_title));
        if let Some(line) = self.pending_line.take() {
            editor::select_line(line);
        }

        // The elements to observe exist only after the first render.
        if is_first_render {
            let send = self.send.clone();
            screen::watch_scene_size(move |size| send.emit(ScreenMsg::Resized(size).into()));
            let send = self.send.clone();
            screen::watch_visibility(move |is_visible| {
                send.emit(ScreenMsg::InSight(is_visible).into())
            });
        }
        // Once the first run is drawn, the model gets the clicks that the static picture collected.
        if !self.is_ready
            && self.model.choices.screen.scene_box.is_some()
            && !self.model.is_replaying()
        {
            self.is_ready = true;
            let clicks = screen::root_attribute("data-touch").unwrap_or_default();
            self.send.emit(ScreenMsg::Ready(clicks).into());
        }

        self.request_frame(ctx);
        if self.model.choices.sheet.is_some() {
            effects::show_sheet();
        }
        if may_have_removed_focus {
            effects::keep_focus_in_dialog();
        }
    }
}

impl App {
    /// Notes that the requested frame has arrived. Returns the milliseconds since the last one.
    fn note_frame(&mut self, timestamp: f64) -> f64 {
        self.frame = None;
        self.idle_timeout = None;
        let previous = self.last_frame.replace(timestamp).unwrap_or(timestamp);
        (timestamp - previous).max(0.0)
    }

    /// Draws the picture's next frame, `elapsed_ms` after the last. If the app is in a story page's
    /// frame, also reports the new state to that page.
    fn publish_picture(&mut self, elapsed_ms: f64) {
        let has_motion = screen::root_attribute("data-motion").as_deref() != Some("less");
        self.feed.publish(self.model.draw_scene(elapsed_ms.min(MAX_FRAME_MS), has_motion));
        if let Some(message) = self.model.message_for_story() {
            frame_messages::post_to_parent(message);
        }
    }

    /// Lets the model simulate one frame, `elapsed_ms` after the last, within the time budget.
    fn simulate_frame(&mut self, elapsed_ms: f64) -> Update {
        let mut update = self.model.update(Msg::Frame(elapsed_ms));
        let budget_ms = if self.model.is_replaying() {
            REPLAY_BUDGET_MS
        } else if self.model.is_jumping_to_deadline() {
            JUMP_BUDGET_MS
        } else {
            WORK_BUDGET_MS
        };
        let deadline = effects::now_ms() + budget_ms;
        while self.model.work_slice() && effects::now_ms() < deadline {}

        let end_of_frame = self.model.end_frame();
        update.redraw |= end_of_frame.redraw;
        update.effects.extend(end_of_frame.effects);
        update
    }

    /// Saves the journal of all runs in browser storage, and tells the model whether that worked.
    /// The crash handler gets a copy, to offer it as a download.
    fn persist_runs(&mut self, runs: &str) {
        let Some(run_storage) = &mut self.storage else { return };
        let is_stored = run_storage.save(runs, storage::unix_ms());
        crash::hold_runs(journal::FILE_NAME, runs, is_stored);
        // The page works well enough to save its runs, so restart the count of consecutive crashes.
        crash::reset_crash_count();
        self.send.emit(Msg::Saving(SavingMsg::Stored(is_stored)));
    }

    /// Saves what the tab shows, if that has changed. A drag on the timeline is saved at its end.
    fn persist_view(&mut self) {
        if self.storage.is_some()
            && !self.model.runs.playback.is_scrubbing()
            && let Some(view) = self.model.tab_view()
            && view != self.saved_view
        {
            view.save(&storage::session());
            self.saved_view = view;
        }
    }

    /// Carries out an effect on the course's storage, which an embedded lesson leaves alone. While
    /// some work could not be stored, the browser asks before it leaves the page.
    fn sync_course_storage(&mut self, ctx: &Context<Self>, effect: &Effect) {
        if self.storage.is_none() {
            return;
        }
        let shared_area = storage::local();
        let tab_area = storage::session();
        let update = self.model.choices.classroom.sync_storage(
            effect,
            &shared_area,
            &tab_area,
            storage::unix_ms(),
        );
        self.perform_effects(ctx, update);
        if matches!(effect, Effect::SyncProgress) {
            effects::package::report_progress(&self.model.choices.classroom);
        }

        if !self.model.choices.classroom.has_unsaved_work() {
            self.leave_guard = None;
        } else if self.leave_guard.is_none() {
            self.leave_guard = storage::ask_before_leaving();
        }
    }

    fn send_after(&self, ms: u32, msg: Msg) {
        let send = self.send.clone();
        effects::defer(ms, move || send.emit(msg));
    }

    /// Notes that the tab's run contains what the address asks for, so that a reload continues the
    /// run instead of opening the address again.
    fn mark_address_applied(&self) {
        let Some(run_storage) = &self.storage else { return };
        run_storage.set_applied(&share::address().query_and_fragment());
        // A stored crash count, even of zero, tells the next page that it was reloaded.
        if crash::crash_count().is_none() {
            crash::reset_crash_count();
        }
    }

    /// Schedules the next `Msg::Frame` if the model needs one: as an animation frame, or with a
    /// timer if the model allows the page to sleep until then.
    fn request_frame(&mut self, ctx: &Context<Self>) {
        self.update_busy_mark();
        if !self.model.wants_frames() || self.model.is_suspended() {
            self.frame = None;
            self.idle_timeout = None;
            self.last_frame = None;
            return;
        }
        if self.frame.is_some() {
            return;
        }

        let link = ctx.link().clone();
        let send_frame = move |timestamp| link.send_message(Msg::Frame(timestamp));
        // While the browser animates everything that moves, sleep until the model has work again.
        if let (Some(delay_ms), Some(last_frame)) = (self.model.idle_delay_ms(), self.last_frame) {
            if self.idle_timeout.is_some() {
                return;
            }
            // A hidden page gets no timer and no animation frames, so its clock stands still.
            if !effects::is_tab_hidden() {
                let remaining_ms = (last_frame + delay_ms - effects::now_ms()).max(0.0) as u32;
                self.idle_timeout =
                    Some(Timeout::new(remaining_ms, move || send_frame(effects::now_ms())));
                return;
            }
        }

        // If the page was asleep, restart the frame clock. Otherwise the time asleep would count as
        // elapsed, and a movement that has just begun would jump ahead.
        if self.idle_timeout.take().is_some() {
            self.last_frame = Some(effects::now_ms());
        }
        self.frame = Some(effects::next_frame(send_frame));
    }

    /// Marks the page as busy while the next frames have something to finish.
    fn update_busy_mark(&mut self) {
        if self.model.is_at_rest() || self.model.is_suspended() {
            self.busy = None;
        } else if self.busy.is_none() {
            self.busy = Some(BusyGuard::begin());
        }
    }

    /// Hands the console's pending `--jq` filters to jq. Each result comes back as a message.
    fn start_jq_filters(&mut self) {
        for (json, filter) in self.model.choices.console.take_jq_queue() {
            let send = self.send.clone();
            effects::filter_json(json, filter, move |json, filter, text| {
                send.emit(Msg::Console(ConsoleMsg::Filtered { json, filter, text }));
            });
        }
    }

    /// Starts the worker for a task on a run file. Its reports come back as messages.
    fn start_worker(&self, task: WorkerTask, run_file: &str) {
        let on_reports = self.send.reform(move |batch| match task {
            WorkerTask::CompareReleases => ComparisonMsg::Reports(batch).into(),
            WorkerTask::Search => SearchMsg::Reports(batch).into(),
        });
        effects::workers::start(task, run_file, move |batch| on_reports.emit(batch));
    }

    /// Carries out the effects of an update in the browser, in order. Returns whether the page has
    /// to be redrawn.
    fn perform_effects(&mut self, ctx: &Context<Self>, update: Update) -> bool {
        self.start_jq_filters();
        let mut redraw = update.redraw;
        for effect in update.effects {
            match effect {
                Effect::PersistRuns(text) => self.persist_runs(&text),
                Effect::DiscardRun(run) => {
                    if let Some(run_storage) = &mut self.storage {
                        run_storage.discard(&run);
                    }
                }
                Effect::MarkAddressApplied => self.mark_address_applied(),
                Effect::Send(msg) => ctx.link().send_message(msg),
                Effect::Focus(id) => self.pending_focus = Some(id),
                Effect::SendNextTurn(msg) => self.send_after(0, msg),
                Effect::SendAfter(ms, msg) => self.send_after(ms, msg),
                Effect::SyncProgress
                | Effect::SyncOwnLessons
                | Effect::PersistClass
                | Effect::ReadStudent => {
                    self.sync_course_storage(ctx, &effect);
                    redraw = true;
                }
                Effect::ReadRunsToHandIn => {
                    // Use a temporary `RunStorage`: loading into the tab's would make its next save
                    // delete the other tabs' runs.
                    let (journal, _) = RunStorage::new(storage::local(), storage::session()).load();
                    ctx.link().send_message(HandInAllMsg::RunsRead(journal));
                }
                Effect::SelectLine(line) => self.pending_line = Some(line),
                Effect::PackHtmlFile { run, title, content } => {
                    let on_packed = self.send.reform(|html| OutputMsg::Packed(html).into());
                    editor::pack_html_file(&run, &title, content, move |html| on_packed.emit(html));
                }
                Effect::StartWorker(task, run_file) => self.start_worker(task, &run_file),
                Effect::StopWorker(task) => effects::workers::stop(task),
                Effect::FetchLibrary => {
                    let send = self.send.reform(Msg::Library);
                    effects::library::fetch(move |has_arrived| {
                        send.emit(if has_arrived {
                            LibraryMsg::Arrived
                        } else {
                            LibraryMsg::Failed
                        });
                    });
                }
                Effect::FocusPicture => effects::defer(0, screen::focus_picture),
                Effect::FocusMoreRanges { table, cluster } => {
                    effects::defer(0, move || screen::focus_more_ranges(table, cluster));
                }
                Effect::FocusMessage { cluster, row } => {
                    effects::defer(0, move || screen::focus_message(cluster, row));
                }
                Effect::ScrollToPicture => screen::scroll_to_top(),
                Effect::ScrollTo(id) => screen::scroll_to(id),
                Effect::Reveal(id) => effects::scroll_into_view(id),
                Effect::PostToParent(message) => frame_messages::post_to_parent(message),
                Effect::SetBarHeight(height) => screen::set_bar_height(height),
                Effect::OpenTab(address) => screen::open_tab(&address),
                // An embedded cluster stores nothing.
                Effect::PersistValue(..) if self.storage.is_none() => {}
                Effect::PersistValue(stored, value) => {
                    storage::save_preference(stored.name(), &value)
                }
                Effect::SetLang(lang) => effects::set_lang(lang),
                Effect::SetTheme(theme) => effects::set_theme(theme),
                Effect::SetContrast(more) => effects::set_contrast(more),
                Effect::SetMotion(less) => effects::set_motion(less),
                Effect::CopyToClipboard(text) => {
                    let send = self.send.clone();
                    let on_copied = move |copied| send.emit(Msg::Share(ShareMsg::Copied(copied)));
                    share::copy_to_clipboard(&text, on_copied);
                }
                Effect::SetAddress(address) => {
                    share::set_address(&address);
                    // A stored run is not told step by step, so a reload has to open the link.
                    if !self.model.state().is_reading_story() {
                        self.mark_address_applied();
                    }
                }
                Effect::SetFragmentLink(link) => share::set_fragment_link(&link),
                Effect::Download { name, kind, text } => share::download_text(&name, kind, &text),
                Effect::DownloadPng { name, svg } => pictures::download_png(name, &svg),
                Effect::DownloadPngArchive { name, pictures: svgs } => {
                    let on_failure = self.send.reform(|()| OutputMsg::PicturesFailed.into());
                    pictures::download_png_archive(name, svgs, on_failure);
                }
                Effect::ShowDialog(id) => share::show_dialog(id),
                Effect::CloseDialog(id) => share::close_dialog(id),
                Effect::CloseSheet => effects::close_sheet(),
                Effect::CloseDropdowns => effects::close_dropdowns(),
            }
        }
        redraw
    }
}

/// Opens a link that is put into the address bar of the open page.
fn listen_to_fragment(ctx: &Context<App>) -> Option<EventListener> {
    let link = ctx.link().clone();
    share::on_fragment_change(move |address| {
        link.send_message(Msg::Address(AddressMsg::Fragment(address)));
    })
}

/// Refreshes the course when the page is shown again. The browser's Back button may restore the
/// page as it was left, without the progress that was made in a lesson since.
fn listen_to_return(ctx: &Context<App>) -> Option<EventListener> {
    let link = ctx.link().clone();
    screen::on_page_show(move || link.send_message(ClassroomMsg::Refresh))
}

/// Refreshes the course when another tab changes the stored lessons or progress.
fn listen_to_storage(ctx: &Context<App>) -> Option<EventListener> {
    let link = ctx.link().clone();
    storage::on_change(move || link.send_message(ClassroomMsg::Refresh))
}

/// Sends the messages of keyboard shortcuts. The listener returns whether it has handled a key.
fn listen_to_keys(ctx: &Context<App>, shortcuts: Shortcuts) -> Option<EventListener> {
    let link = ctx.link().clone();
    effects::on_key(move |stroke| {
        let Some(settings) = shortcuts.get() else { return false };
        let story_msg =
            if settings.is_told_story { story_key_msg(&stroke, settings.mode) } else { None };
        let msg =
            story_msg.or_else(|| key_msg(&stroke, settings.mode, settings.has_character_keys));
        let Some(msg) = msg else { return false };
        link.send_message(msg);
        true
    })
}

/// Opens the context menu or the palette at the gesture or key for it.
fn listen_to_gestures(ctx: &Context<App>) -> Option<GestureListeners> {
    let link = ctx.link().clone();
    effects::on_gesture(move |gesture| {
        link.send_message::<Msg>(match gesture {
            Gesture::ContextMenu(entity, point) => MenuMsg::Open(Some(entity), Some(point)).into(),
            Gesture::MenuKey => MenuMsg::OpenForSelection.into(),
            Gesture::Palette => PaletteMsg::Toggle.into(),
        });
    })
}

/// The line that was typed, as a message.
pub(crate) fn console_input_msg(line: String) -> Msg {
    Msg::Console(ConsoleMsg::Input(line))
}
