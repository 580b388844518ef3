//! Handles the page's messages. [`Model::update`] filters each message by the activity, routes it
//! to the part of the page that it is for, and then refreshes the derived state.
//!
//! The console, menus, palette, playback, history, viewing, sharing and classroom know nothing of
//! [`Model`]: they get what they need as arguments, and return a request where others have to act.
//! The modules here carry out those requests. Read `inputs` for the path of a command, and `frames`
//! for the passing of time.

pub(crate) mod classroom;
pub(crate) mod clicks;
pub(crate) mod clusters;
pub(crate) mod drill;
pub(crate) mod frames;
pub(crate) mod hand_in;
pub(crate) mod history;
pub(crate) mod inputs;
pub(crate) mod keys;
pub(crate) mod lesson;
pub(crate) mod library;
pub(crate) mod overlays;
pub(crate) mod refresh;
pub(crate) mod saving;
pub(crate) mod sharing;
pub(crate) mod time;
pub(crate) mod viewing;

use view::EntityRef;

use crate::model::choices::screen::LayoutMode;
use crate::model::choices::settings::StoredValue;
use crate::model::shown::focus::WhyTopic;
use crate::model::{Effect, Model, Msg, Preference, RegionDisplay, Update};
use library::LibraryMsg;
use refresh::Derived;

impl Model {
    /// Handles a message, and returns what the browser has to do for it.
    pub(crate) fn update(&mut self, msg: Msg) -> Update {
        // A message that needs the library's texts or scenarios waits until they are downloaded.
        if let Some(waiting) = &mut self.awaiting_library
            && msg.needs_library()
        {
            if !waiting.contains(&msg) {
                waiting.push(msg);
            }
            return self.handle_library(LibraryMsg::Fetch);
        }

        // While the timeline is dragged (scrubbed), the action bar and the inspector are not
        // updated. Catch up as soon as that ends, because the message's handler may read them.
        let has_scrubbing_ended = self.playback.track_scrubbing(&msg);
        if has_scrubbing_ended {
            self.invalidate(Derived::Texts);
            self.refresh();
        }

        // Frames and the workers' reports arrive many times a second.
        let is_frequent = matches!(msg, Msg::Frame(_) | Msg::Comparison(_) | Msg::Search(_));

        // The activity, such as a lesson or a drill, may replace or ignore the message.
        let mut update = match self.activity().filter(msg, || self.is_in_exercise()) {
            Some(msg) => self.route(msg),
            None => Update::nothing(),
        };
        // The panel answers the visitor at once.
        if update.redraw && !is_frequent {
            self.side_panel.skip_throttle();
        }
        self.refresh();
        update.redraw |= has_scrubbing_ended;
        if update.redraw {
            self.fill_panels();
        }
        update
    }

    /// Passes a message to its handler.
    fn route(&mut self, msg: Msg) -> Update {
        match msg {
            Msg::Frame(elapsed_ms) => self.begin_frame(elapsed_ms),
            Msg::TogglePlay => self.toggle_play(),
            Msg::SetSpeed(index) => {
                self.playback.clock.set_speed(index);
                Update::redraw()
            }
            Msg::ToggleQuietSpeedUp => {
                self.playback.clock.toggle_quiet_speed_up();
                Update::redraw()
            }
            Msg::Seek(seek) => self.seek(seek),
            Msg::PlayStep(step) => self.play_or_revisit_step(step),
            Msg::PlayAll => self.play_all(),
            Msg::Restart => self.restart(),
            Msg::Exercise(msg) => self.handle_exercise(msg),
            Msg::OpenScenario(id) => self.open_scenario(&id),
            Msg::SetRelease(cluster, release) => self.set_release(cluster, release),
            Msg::SetBehavior(cluster, behavior, value) => {
                self.set_behavior(cluster, behavior, value)
            }
            Msg::Clusters(msg) => self.handle_clusters(msg),
            Msg::Branch(msg) => self.handle_branch(msg),
            Msg::Bookmark(msg) => {
                let moment = self.shown_at();
                self.runs.current.bookmarks.update(msg, moment);
                Update { redraw: true, effects: vec![self.persist_runs()] }
            }
            Msg::SetStepUnit(unit) => {
                self.playback.step_unit = unit;
                Update::redraw()
            }
            Msg::Sheet(sheet) => self.show_sheet(sheet),
            Msg::Build(msg) => self.handle_build_form(msg),
            Msg::Console(msg) => self.handle_console(msg),
            Msg::Drawer(msg) => self.handle_drawer(msg),
            Msg::Overlays(msg) => self.handle_overlay(msg),
            Msg::PerformSaved(input) => self.perform_saved(input),
            Msg::Select(entity) => self.toggle_selection(entity),
            Msg::Hover(entity) => {
                let redraw = self.hovered != entity;
                self.hovered = entity;
                Update { redraw, effects: Vec::new() }
            }
            Msg::Filter(msg) => self.handle_filter(msg),
            Msg::SidePanel(msg) => self.handle_side_panel(msg),
            Msg::SetPreference(preference) => self.set_preference(preference),
            Msg::Screen(msg) => self.handle_screen(msg),
            Msg::View(msg) => self.handle_view(msg),
            Msg::Tour(msg) => self.handle_tour(msg),
            Msg::Comparison(msg) => self.handle_comparison(msg),
            Msg::Search(msg) => self.handle_search(msg),
            Msg::Guide(msg) => self.handle_guide(msg),
            Msg::Address(msg) => self.handle_address(msg),
            Msg::Share(msg) => self.handle_share(msg),
            Msg::Saving(msg) => self.handle_saving(msg),
            Msg::Classroom(msg) => self.handle_classroom(msg),
            Msg::Library(msg) => self.handle_library(msg),
            Msg::CloseNotice => {
                self.notice = None;
                Update::redraw()
            }
        }
    }

    /// Selects an entity, or deselects it if it is selected already. `None` deselects, and also
    /// closes the console's last answer and the *Why?* panel.
    fn toggle_selection(&mut self, entity: Option<EntityRef>) -> Update {
        let mut effects = Vec::new();
        if entity.is_none() {
            self.console.last_answer_start = None;
            effects.extend(self.side_panel.close_why());
        }
        self.select(if self.selected == entity { None } else { entity });
        Update { redraw: true, effects }
    }

    /// Sets the selection. The side panel follows with the entity's inspector.
    pub(crate) fn select(&mut self, entity: Option<EntityRef>) {
        self.selected = entity;
        // Outside the lab, a selection only marks what the open menu belongs to.
        if self.mode == LayoutMode::Lab
            && let Some(entity) = entity
        {
            self.bring_into_focus(entity);
            self.viewing.why_topic = WhyTopic::Selection;
        } else {
            self.viewing.why_topic = WhyTopic::Headline;
        }
        self.invalidate(Derived::InspectorTab);
    }

    /// Applies a preference, and saves it in browser storage for the next visit.
    fn set_preference(&mut self, preference: Preference) -> Update {
        let effects = match preference {
            Preference::Lang(lang) => {
                self.lang = lang;
                self.invalidate(Derived::Texts);
                let mut effects = vec![
                    Effect::SetLang(lang),
                    Effect::PersistValue(StoredValue::Lang, lang.tag().to_owned()),
                ];
                effects.extend(self.overlays.rebuild_msg().map(Effect::Send));
                effects
            }
            Preference::Theme(theme) => {
                self.settings.theme = theme;
                let name = theme.name().to_owned();
                vec![Effect::SetTheme(theme), Effect::PersistValue(StoredValue::Theme, name)]
            }
            Preference::MoreContrast(more) => {
                self.settings.more_contrast = more;
                vec![
                    Effect::SetContrast(more),
                    persist_or_auto(StoredValue::Contrast, more, "more"),
                ]
            }
            Preference::LessMotion(less) => {
                self.settings.less_motion = less;
                vec![Effect::SetMotion(less), persist_or_auto(StoredValue::Motion, less, "less")]
            }
            // The log's filter lasts only for this visit.
            Preference::LogFilter(filter) => {
                self.settings.log_filter = filter;
                Vec::new()
            }
            Preference::RegionDisplay(display) => {
                self.settings.region_display = display;
                // Only the lab has the heatmap and the table.
                if display != RegionDisplay::Picture {
                    self.open_lab();
                }
                vec![Effect::PersistValue(StoredValue::RegionDisplay, display.name().to_owned())]
            }
            Preference::Shortcuts(are_enabled) => {
                self.settings.shortcuts = are_enabled;
                let value = if are_enabled { "on" } else { "off" };
                vec![Effect::PersistValue(StoredValue::Shortcuts, value.to_owned())]
            }
        };
        Update { redraw: true, effects }
    }
}

/// Returns the effect that stores `value` for a preference that is set, and `auto` for one that
/// follows the system.
fn persist_or_auto(name: StoredValue, is_set: bool, value: &str) -> Effect {
    Effect::PersistValue(name, if is_set { value } else { "auto" }.to_owned())
}
