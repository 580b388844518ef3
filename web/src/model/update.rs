//! Routes each message to the part of the page that it is for. The console, history, viewing,
//! sharing and classroom know nothing of [`Model`]: they get what they need as arguments, and
//! return a request where others have to act. The modules here carry out those requests.

mod classroom;
mod drill;
mod history;
mod inputs;
mod lesson;
mod sharing;
mod viewing;

use super::clock::{SPEEDS, Skip};
use super::library::LibraryMsg;
use super::viewing::ViewMsg;
use super::{Effect, Model, Msg, Preference, Remembered, Seek, Update, ViewForm};

/// A hand on the time line rests once it has not moved for so long.
const HAND_RESTS_MS: f64 = 100.0;

impl Model {
    /// Takes in a message. Frames do their work in [`Model::work`], slice by slice.
    pub(crate) fn update(&mut self, msg: Msg) -> Update {
        if let Some(waiting) = &mut self.awaiting_library
            && msg.needs_library()
        {
            if !waiting.contains(&msg) {
                waiting.push(msg);
            }
            return self.use_library(LibraryMsg::Fetch);
        }
        let has_come_to_rest = self.follow_hand(&msg);
        if has_come_to_rest {
            self.tell();
        }
        let mut update = self.route(msg);
        update.redraw |= has_come_to_rest;
        if update.redraw {
            self.fill_panels();
        }
        update
    }

    /// Notes whether a hand moves over the time line. Returns whether it has just come to rest.
    fn follow_hand(&mut self, msg: &Msg) -> bool {
        let playback = &mut self.playback;
        let was_scrubbing = playback.is_scrubbing();
        if let Msg::Frame(ms) = msg {
            playback.rest_due_ms -= ms;
        } else if !matches!(msg, Msg::View(ViewMsg::Pointing(_))) {
            playback.is_scrubbed = matches!(msg, Msg::Seek(Seek::Place(_)));
            playback.rest_due_ms = if playback.is_scrubbed { HAND_RESTS_MS } else { 0.0 };
        }
        was_scrubbing && !playback.is_scrubbing()
    }

    fn route(&mut self, msg: Msg) -> Update {
        if let Some(update) = self.redirect(&msg) {
            return update;
        }
        match msg {
            Msg::Frame(ms) => self.begin_frame(ms),
            Msg::TogglePlay => self.toggle_play(),
            Msg::SetSpeed(speed) => {
                self.playback.clock.speed = speed.min(SPEEDS.len() - 1);
                Update::redraw()
            }
            Msg::ToggleSkip => {
                self.playback.clock.skip = match self.playback.clock.skip {
                    Skip::Keep => Skip::Quiet,
                    Skip::Quiet => Skip::Keep,
                };
                Update::redraw()
            }
            Msg::Seek(seek) => self.seek(seek),
            Msg::Step(step) => self.step(step),
            Msg::PlayAll => self.play_all(),
            Msg::Restart => self.restart(),
            Msg::Exercise(msg) => self.exercise(msg),
            Msg::Open(id) => self.open(&id),
            Msg::SetRelease(world, release) => self.set_release(world, release),
            Msg::SetKnob(world, knob, value) => self.set_knob(world, knob, value),
            Msg::World(msg) => self.change_worlds(msg),
            Msg::Branch(msg) => self.use_branches(msg),
            Msg::Bookmark(msg) => {
                let shown = self.shown_at();
                self.runs.shown.bookmarks.update(msg, shown);
                Update { redraw: true, effects: vec![self.kept()] }
            }
            Msg::Unit(unit) => {
                self.playback.unit = unit;
                Update::redraw()
            }
            Msg::Sheet(sheet) => self.show_sheet(sheet),
            Msg::Build(msg) => self.use_forms(msg),
            Msg::Console(msg) => self.use_console(msg),
            Msg::Overlays(msg) => self.use_overlays(msg),
            Msg::CarryOut(action) => self.carry_out(action),
            Msg::Select(thing) => {
                // Who lets go has read what is open, too.
                let closed = if thing.is_none() { self.close_panels() } else { Vec::new() };
                self.selected = if self.selected == thing { None } else { thing };
                self.follow();
                Update { redraw: true, effects: closed }
            }
            Msg::Hover(thing) => {
                let redraw = self.hovered != thing;
                self.hovered = thing;
                Update { redraw, effects: Vec::new() }
            }
            Msg::Graph(msg) => self.use_graph(msg),
            Msg::Side(msg) => self.use_side(msg),
            Msg::Prefer(preference) => self.prefer(preference),
            Msg::Screen(msg) => self.use_screen(msg),
            Msg::View(msg) => self.use_view(msg),
            Msg::Tour(msg) => self.use_tour(msg),
            Msg::Strip(msg) => self.use_strip(msg),
            Msg::Hunt(msg) => self.use_hunt(msg),
            Msg::Guide(msg) => self.use_guide(msg),
            Msg::Address(msg) => self.use_address(msg),
            Msg::Share(msg) => self.use_share(msg),
            Msg::Saving(msg) => self.use_saving(msg),
            Msg::Classroom(msg) => self.use_classroom(msg),
            Msg::Library(msg) => self.use_library(msg),
            Msg::CloseNotice => {
                self.notice = None;
                Update::redraw()
            }
        }
    }

    fn close_panels(&mut self) -> Vec<Effect> {
        self.console.answered_from = None;
        self.side.close_answer().into_iter().collect()
    }

    fn prefer(&mut self, preference: Preference) -> Update {
        let effects = match preference {
            Preference::Lang(lang) => {
                self.lang = lang;
                self.tell();
                let mut effects = vec![
                    Effect::SetLang(lang),
                    Effect::Remember(Remembered::Lang, lang.tag().to_owned()),
                ];
                effects.extend(self.translate_overlays().map(Effect::Then));
                effects
            }
            Preference::Theme(theme) => {
                self.settings.theme = theme;
                let name = theme.name().to_owned();
                vec![Effect::SetTheme(theme), Effect::Remember(Remembered::Theme, name)]
            }
            Preference::Contrast(more) => {
                self.settings.more_contrast = more;
                vec![Effect::SetContrast(more), remember_if(Remembered::Contrast, more, "more")]
            }
            Preference::Motion(less) => {
                self.settings.less_motion = less;
                vec![Effect::SetMotion(less), remember_if(Remembered::Motion, less, "less")]
            }
            Preference::Log(filter) => {
                self.settings.log_filter = filter;
                Vec::new()
            }
            Preference::View(form) => {
                self.settings.view_form = form;
                if form != ViewForm::Picture {
                    self.open_lab();
                }
                vec![Effect::Remember(Remembered::ViewForm, form.name().to_owned())]
            }
            Preference::Shortcuts(on) => {
                self.settings.shortcuts = on;
                vec![Effect::Remember(
                    Remembered::Shortcuts,
                    if on { "on" } else { "off" }.to_owned(),
                )]
            }
        };
        Update { redraw: true, effects }
    }
}

/// Has it remembered that a preference is `set`, as `word`, or that it is as the system has it.
fn remember_if(name: Remembered, set: bool, word: &str) -> Effect {
    Effect::Remember(name, if set { word } else { "auto" }.to_owned())
}
