//! A trainer's settings for a class. The tab's `sessionStorage` keeps them beside the answers,
//! so that a reload gives each student the same result.
//!
//! ```text
//! pass 50
//! lesson majority
//! ```

use course::DEFAULT_PASS_MARK;
use course::drill::DrillKey;

use super::trainer::HandoutChoice;
use crate::runs::storage::StorageArea;

const STORAGE_KEY: &str = "regionscope.class.1";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClassSettings {
    pub(super) handout: HandoutChoice,
    pub(super) pass_mark: u8,
}

impl Default for ClassSettings {
    fn default() -> ClassSettings {
        ClassSettings { handout: HandoutChoice::BuiltInCourse, pass_mark: DEFAULT_PASS_MARK }
    }
}

impl ClassSettings {
    /// Reads the tab's settings. One that is missing or damaged has its default.
    pub fn load(tab: &impl StorageArea) -> ClassSettings {
        let stored = tab.get(STORAGE_KEY).unwrap_or_default();
        let mut settings = ClassSettings::default();
        for (name, value) in stored.lines().filter_map(|line| line.split_once(' ')) {
            match name {
                "pass" => settings.pass_mark = parse_pass_mark(value).unwrap_or(DEFAULT_PASS_MARK),
                "lesson" => settings.handout = HandoutChoice::Lesson(value.to_owned()),
                "own" => settings.handout = HandoutChoice::Own(value.to_owned()),
                _ => {
                    if let Some(key) = DrillKey::parse(name, value) {
                        settings.handout = HandoutChoice::Drill(key);
                    }
                }
            }
        }
        settings
    }

    pub(super) fn store(&self, tab: &impl StorageArea) {
        let handout = match &self.handout {
            HandoutChoice::BuiltInCourse => String::new(),
            HandoutChoice::Lesson(id) => format!("lesson {id}\n"),
            HandoutChoice::Drill(key) => format!("{key}\n"),
            HandoutChoice::Own(id) => format!("own {id}\n"),
        };
        tab.set(STORAGE_KEY, &format!("pass {}\n{handout}", self.pass_mark));
    }
}

/// Parses a percentage from 1 to 100.
pub(super) fn parse_pass_mark(text: &str) -> Option<u8> {
    text.trim().parse().ok().filter(|mark| (1..=100).contains(mark))
}
