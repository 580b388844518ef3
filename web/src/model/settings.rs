//! The page's preferences, and the names under which the browser remembers them.

use super::{LogFilter, Theme, ViewForm};

/// The visitor's preferences, apart from the language.
#[derive(Clone, PartialEq)]
pub(crate) struct Settings {
    pub(crate) theme: Theme,
    pub(crate) more_contrast: bool,
    pub(crate) less_motion: bool,
    pub(crate) log_filter: LogFilter,
    pub(crate) view_form: ViewForm,
    /// Whether the shortcuts of a single character are enabled.
    pub(crate) shortcuts: bool,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            theme: Theme::default(),
            more_contrast: false,
            less_motion: false,
            log_filter: LogFilter::default(),
            view_form: ViewForm::default(),
            shortcuts: true,
        }
    }
}

/// A value that the browser keeps from visit to visit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Remembered {
    Lang,
    Theme,
    Contrast,
    Motion,
    ViewForm,
    Shortcuts,
    /// The console's older lines.
    History,
    /// The palette's last choices.
    Recent,
    /// The help that was taken in the last exercise.
    Help,
}

impl Remembered {
    /// Its name in the browser's storage.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Remembered::Lang => "lang",
            Remembered::Theme => "theme",
            Remembered::Contrast => "contrast",
            Remembered::Motion => "motion",
            Remembered::ViewForm => "form",
            Remembered::Shortcuts => "shortcuts",
            Remembered::History => "history",
            Remembered::Recent => "recent",
            Remembered::Help => "exercise-help",
        }
    }
}

impl ViewForm {
    /// All of them, in the order of the switch.
    pub(crate) const ALL: [ViewForm; 3] = [ViewForm::Picture, ViewForm::Heat, ViewForm::Table];

    /// Its name in the browser's storage.
    pub(crate) fn name(self) -> &'static str {
        match self {
            ViewForm::Picture => "picture",
            ViewForm::Heat => "heat",
            ViewForm::Table => "table",
        }
    }

    /// The text key of its label.
    pub(crate) fn key(self) -> &'static str {
        match self {
            ViewForm::Picture => "view-picture",
            ViewForm::Heat => "view-heat",
            ViewForm::Table => "view-table",
        }
    }

    /// Reads a stored name. Earlier versions stored `replicas`, `matrix` and `map` for pictures.
    pub(crate) fn from_name(name: &str) -> ViewForm {
        ViewForm::ALL.into_iter().find(|form| form.name() == name).unwrap_or_default()
    }
}

impl Theme {
    /// All of them, in the order of the switch.
    pub(crate) const ALL: [Theme; 3] = [Theme::Auto, Theme::Light, Theme::Dark];

    /// Its name in the document's `data-theme`, and in browser storage.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }

    /// The theme of this name. Any other name means the system's theme.
    pub(crate) fn from_name(name: &str) -> Theme {
        Theme::ALL.into_iter().find(|theme| theme.name() == name).unwrap_or_default()
    }
}
