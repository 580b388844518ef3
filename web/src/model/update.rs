//! What each message changes.

use super::clock::{SPEEDS, Skip};
use super::{Effect, GraphMsg, LogFilter, MatrixForm, Model, Msg, Preference, Seek, Theme, Update};

/// What people have chosen for the page, beside its language.
pub(crate) struct Settings {
    pub(crate) theme: Theme,
    pub(crate) more_contrast: bool,
    pub(crate) less_motion: bool,
    pub(crate) log_filter: LogFilter,
    /// `None` until one is chosen.
    pub(crate) matrix_form: Option<MatrixForm>,
    /// Whether keys of one character do something.
    pub(crate) shortcuts: bool,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            theme: Theme::default(),
            more_contrast: false,
            less_motion: false,
            log_filter: LogFilter::default(),
            matrix_form: None,
            shortcuts: true,
        }
    }
}

impl Model {
    /// Takes in a message. Frames do their work in [`Model::work`], slice by slice.
    pub(crate) fn update(&mut self, msg: Msg) -> Update {
        if !matches!(msg, Msg::Frame(_)) {
            self.playback.is_scrubbed = matches!(msg, Msg::Seek(Seek::Place(_)));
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
            Msg::Branch(msg) => self.branch(msg),
            Msg::Bookmark(msg) => self.bookmark(msg),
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
            Msg::Walk(by) => self.use_graph(GraphMsg::Walk(by, 0)),
            Msg::Graph(msg) => self.use_graph(msg),
            Msg::Side(msg) => self.use_side(msg),
            Msg::Prefer(preference) => self.prefer(preference),
            Msg::Resized(width, height) => {
                let size = Some((width, height));
                let redraw = self.matrix_size != size;
                self.matrix_size = size;
                Update { redraw, effects: Vec::new() }
            }
            Msg::Address(msg) => self.use_address(msg),
            Msg::Share(msg) => self.use_share(msg),
            Msg::Saving(msg) => self.use_saving(msg),
            Msg::CloseNotice => {
                self.notice = None;
                Update::redraw()
            }
        }
    }

    /// Closes the last answer and the causes.
    fn close_panels(&mut self) -> Vec<Effect> {
        self.console.answered_from = None;
        self.close_answer().into_iter().collect()
    }

    fn prefer(&mut self, preference: Preference) -> Update {
        let effects = match preference {
            Preference::Lang(lang) => {
                self.lang = lang;
                self.tell();
                let mut effects =
                    vec![Effect::SetLang(lang), Effect::Remember("lang", lang.tag().to_owned())];
                effects.extend(self.translate_overlays().map(Effect::Then));
                effects
            }
            Preference::Theme(theme) => {
                self.settings.theme = theme;
                let name = theme.name().to_owned();
                vec![Effect::SetTheme(theme), Effect::Remember("theme", name)]
            }
            Preference::Contrast(more) => {
                self.settings.more_contrast = more;
                vec![Effect::SetContrast(more), remember_if("contrast", more, "more")]
            }
            Preference::Motion(less) => {
                self.settings.less_motion = less;
                vec![Effect::SetMotion(less), remember_if("motion", less, "less")]
            }
            Preference::Log(filter) => {
                self.settings.log_filter = filter;
                self.tell();
                Vec::new()
            }
            Preference::Matrix(form) => {
                self.settings.matrix_form = Some(form);
                vec![Effect::Remember("form", form.name().to_owned())]
            }
            Preference::Shortcuts(on) => {
                self.settings.shortcuts = on;
                vec![Effect::Remember("shortcuts", if on { "on" } else { "off" }.to_owned())]
            }
        };
        Update { redraw: true, effects }
    }
}

/// Has it remembered that a preference is `set`, as `word`, or that it is as the system has it.
fn remember_if(name: &'static str, set: bool, word: &str) -> Effect {
    Effect::Remember(name, if set { word } else { "auto" }.to_owned())
}

impl MatrixForm {
    /// All of them, in the order of the switch.
    pub(crate) const ALL: [MatrixForm; 5] = [
        MatrixForm::Replicas,
        MatrixForm::Picture,
        MatrixForm::Map,
        MatrixForm::Heat,
        MatrixForm::Table,
    ];

    /// Its name in what is remembered.
    pub(crate) fn name(self) -> &'static str {
        match self {
            MatrixForm::Replicas => "replicas",
            MatrixForm::Picture => "matrix",
            MatrixForm::Map => "map",
            MatrixForm::Heat => "heat",
            MatrixForm::Table => "table",
        }
    }

    /// The form of a name.
    pub(crate) fn from_name(name: &str) -> Option<MatrixForm> {
        MatrixForm::ALL.into_iter().find(|form| form.name() == name)
    }
}

impl Theme {
    /// All of them, in the order of the switch.
    pub(crate) const ALL: [Theme; 3] = [Theme::Auto, Theme::Light, Theme::Dark];

    /// Its name in the document and in what is remembered.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }

    /// The theme of a name; as the system has it for any other.
    pub(crate) fn from_name(name: &str) -> Theme {
        Theme::ALL.into_iter().find(|theme| theme.name() == name).unwrap_or_default()
    }
}
