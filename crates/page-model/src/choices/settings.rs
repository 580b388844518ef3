//! The page's preferences, and the names under which the browser remembers them.

use view::Lang;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preference {
    Lang(Lang),
    Theme(Theme),
    /// Whether to use more contrast, whatever the system's setting is.
    MoreContrast(bool),
    /// Whether to use less motion, whatever the system's setting is.
    LessMotion(bool),
    LogFilter(LogFilter),
    RegionDisplay(RegionDisplay),
    /// Whether single-character keyboard shortcuts are enabled.
    Shortcuts(bool),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// The system's theme.
    #[default]
    Auto,
    Light,
    Dark,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LogFilter {
    /// Warnings and errors.
    #[default]
    WarningsAndErrors,
    All,
}

/// How the lab shows the Regions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RegionDisplay {
    #[default]
    Picture,
    /// The picture's content as text, for screen readers.
    Table,
}

/// The visitor's preferences, apart from the language.
#[derive(Clone, PartialEq)]
pub struct Settings {
    pub theme: Theme,
    pub more_contrast: bool,
    pub less_motion: bool,
    pub log_filter: LogFilter,
    pub region_display: RegionDisplay,
    /// Whether the shortcuts of a single character are enabled.
    pub shortcuts: bool,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            theme: Theme::default(),
            more_contrast: false,
            less_motion: false,
            log_filter: LogFilter::default(),
            region_display: RegionDisplay::default(),
            shortcuts: true,
        }
    }
}

/// A value that the browser keeps from visit to visit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoredValue {
    Lang,
    Theme,
    Contrast,
    Motion,
    RegionDisplay,
    Shortcuts,
    /// The console's older lines.
    ConsoleHistory,
    /// The palette's last choices.
    RecentPaletteEntries,
    /// The help that was taken in the last exercise.
    ExerciseHelp,
}

impl StoredValue {
    /// Its name in the browser's storage.
    pub fn name(self) -> &'static str {
        match self {
            StoredValue::Lang => "lang",
            StoredValue::Theme => "theme",
            StoredValue::Contrast => "contrast",
            StoredValue::Motion => "motion",
            StoredValue::RegionDisplay => "form",
            StoredValue::Shortcuts => "shortcuts",
            StoredValue::ConsoleHistory => "history",
            StoredValue::RecentPaletteEntries => "recent",
            StoredValue::ExerciseHelp => "exercise-help",
        }
    }
}

impl RegionDisplay {
    /// Its name in the browser's storage.
    pub fn name(self) -> &'static str {
        match self {
            RegionDisplay::Picture => "picture",
            RegionDisplay::Table => "table",
        }
    }

    /// Reads a stored name. `replicas`, `matrix`, `map` and `heat`, which earlier versions have
    /// stored, all mean the picture.
    pub fn from_name(name: &str) -> RegionDisplay {
        if name == RegionDisplay::Table.name() {
            RegionDisplay::Table
        } else {
            RegionDisplay::Picture
        }
    }
}

impl Theme {
    /// All of them, in the order of the switch.
    pub const ALL: [Theme; 3] = [Theme::Auto, Theme::Light, Theme::Dark];

    /// Its name in the document's `data-theme`, and in browser storage.
    pub fn name(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }

    /// The theme of this name. Any other name means the system's theme.
    pub fn from_name(name: &str) -> Theme {
        Theme::ALL.into_iter().find(|theme| theme.name() == name).unwrap_or_default()
    }
}
