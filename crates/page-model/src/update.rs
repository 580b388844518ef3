//! The last layer: the handlers of messages. Only here is there a `&mut Model`. It knows nothing of
//! the browser, and returns effects instead.
//!
//! [`Model::update`] filters each message by the activity, and routes it to its handler. A handler
//! changes only the runs and the choices. It may read what is shown, since that is what the visitor
//! has clicked on. `refresh` then derives the screen.
//!
//! Read `inputs` for the path of a command, and `frames` for the passing of time.

mod classroom;
mod clicks;
mod clusters;
mod debrief;
mod difference_search;
mod drill;
pub(crate) mod editor;
mod exercise;
mod frames;
mod hand_in;
mod history;
mod inputs;
mod lesson;
pub mod library;
mod linked_view;
mod more_menu;
mod overlays;
mod pace;
mod panels;
mod refresh;
mod release_comparison;
mod renamed_page;
mod runs;
mod saving;
mod screen;
mod sequence;
mod sharing;
mod story_frame;
mod story_play;
mod time;
mod told_story;
mod tour;
mod viewing;

use crate::Model;
use crate::choices::settings::{Preference, RegionDisplay, StoredValue};
use crate::messages::{Effect, LibraryMsg, Msg, SeekTarget, Update};

impl Model {
    /// Handles a message, and returns what the browser has to do for it. After `Msg::Frame`, the
    /// screen is up to date only once [`Model::end_frame`] has been called.
    pub fn update(&mut self, msg: Msg) -> Update {
        if matches!(msg, Msg::Frame(_)) {
            return self.route(msg);
        }
        // A message that needs the library's texts or scenarios waits until they are downloaded.
        if let Some(waiting) = &mut self.awaiting_library
            && msg.needs_library()
        {
            if !waiting.contains(&msg) {
                waiting.push(msg);
            }
            return self.handle_library(LibraryMsg::Fetch);
        }

        // While the timeline is dragged (scrubbed), the action bar and the panel stay as they are.
        // They catch up as soon as that ends, because the message's handler may read them.
        let was_scrubbing = self.runs.playback.is_scrubbing();
        if !msg.is_background() {
            self.runs.playback.note_input(matches!(msg, Msg::Seek(SeekTarget::SliderPosition(_))));
        }
        if was_scrubbing && !self.runs.playback.is_scrubbing() {
            self.refresh();
        }

        // The activity, such as a lesson or a drill, may replace or ignore the message.
        let is_from_worker = matches!(msg, Msg::Comparison(_) | Msg::Search(_));
        let mut update = match self.state().activity().filter(msg, || self.state().is_in_exercise())
        {
            Some(msg) => self.route(msg),
            None => Update::nothing(),
        };
        if update.redraw && !is_from_worker {
            self.choices.interaction_count += 1;
        }
        update.effects.extend(self.sync_editor());
        self.refresh();
        update.effects.extend(self.sync_told_address());
        update.redraw |= std::mem::take(&mut self.needs_redraw);
        update
    }

    /// Passes a message to its handler.
    fn route(&mut self, msg: Msg) -> Update {
        match msg {
            Msg::Frame(elapsed_ms) => self.begin_frame(elapsed_ms),
            Msg::TogglePlay => self.toggle_play(),
            Msg::SetPlaying(is_playing) => self.set_playing(is_playing),
            Msg::SetSpeed(index) => {
                self.runs.playback.clock.set_speed(index);
                Update::redraw()
            }
            Msg::ToggleQuietSpeedUp => {
                self.runs.playback.clock.toggle_quiet_speed_up();
                Update::redraw()
            }
            Msg::Seek(seek) => self.seek(seek),
            Msg::PlayStep(step) => self.play_or_revisit_step(step),
            Msg::PlayAll => self.play_all(),
            Msg::Restart => self.restart(),
            Msg::Exercise(msg) => self.handle_exercise(msg),
            Msg::OpenScenario(id) => self.open_scenario(&id),
            Msg::CheckOwnCluster => self.check_own_cluster(),
            Msg::SetRelease(cluster, release) => self.set_release(cluster, release),
            Msg::SetBehavior(cluster, behavior, value) => {
                self.set_behavior(cluster, behavior, value)
            }
            Msg::Clusters(msg) => self.handle_clusters(msg),
            Msg::Branch(msg) => self.handle_branch(msg),
            Msg::Bookmark(msg) => {
                let moment = self.runs.shown_at();
                self.runs.current.bookmarks.update(msg, moment);
                Update { redraw: true, effects: vec![self.persist_runs()] }
            }
            Msg::SetStepUnit(unit) => {
                self.runs.playback.step_unit = unit;
                Update::redraw()
            }
            Msg::Sheet(sheet) => self.show_sheet(sheet),
            Msg::Console(msg) => self.handle_console(msg),
            Msg::Drawer(msg) => self.handle_drawer(msg),
            Msg::Overlays(msg) => self.handle_overlay(msg),
            Msg::PerformSaved(input) => self.perform_saved(input),
            Msg::Select(entity) => self.toggle_selection(entity),
            Msg::Hover(entity) => {
                let redraw = self.choices.hovered != entity;
                self.choices.hovered = entity;
                Update { redraw, effects: Vec::new() }
            }
            Msg::FocusPicture => Update { redraw: false, effects: vec![Effect::FocusPicture] },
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
                self.choices.notice = None;
                Update::redraw()
            }
        }
    }

    /// Applies a preference, and saves it in browser storage for the next visit.
    fn set_preference(&mut self, preference: Preference) -> Update {
        let effects = match preference {
            Preference::Lang(lang) => {
                self.choices.lang = lang;
                let mut effects = vec![
                    Effect::SetLang(lang),
                    Effect::PersistValue(StoredValue::Lang, lang.tag().to_owned()),
                ];
                effects.extend(self.choices.overlays.rebuild_msg().map(Effect::Send));
                effects
            }
            Preference::Theme(theme) => {
                self.choices.settings.theme = theme;
                let name = theme.name().to_owned();
                vec![Effect::SetTheme(theme), Effect::PersistValue(StoredValue::Theme, name)]
            }
            Preference::MoreContrast(more) => {
                self.choices.settings.more_contrast = more;
                vec![
                    Effect::SetContrast(more),
                    persist_or_auto(StoredValue::Contrast, more, "more"),
                ]
            }
            Preference::LessMotion(less) => {
                self.choices.settings.less_motion = less;
                vec![Effect::SetMotion(less), persist_or_auto(StoredValue::Motion, less, "less")]
            }
            // The log's filter lasts only for this visit.
            Preference::LogFilter(filter) => {
                self.choices.settings.log_filter = filter;
                Vec::new()
            }
            Preference::RegionDisplay(display) => {
                self.choices.settings.region_display = display;
                // Only the lab has the table.
                if display == RegionDisplay::Table {
                    self.open_lab();
                }
                vec![Effect::PersistValue(StoredValue::RegionDisplay, display.name().to_owned())]
            }
            Preference::Shortcuts(are_enabled) => {
                self.choices.settings.shortcuts = are_enabled;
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
