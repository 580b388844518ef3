//! The texts of the table "Which failures can the cluster survive?".
//!
//! `cells` words the table itself, `headline` the answer above it, `advice` what would help, and
//! `notes` what stands below it. This file has the names that they share.

mod advice;
mod cells;
mod headline;
mod notes;

use text::{Lang, text};

use super::nodes::Level;
use super::{Failure, SurvivalRow};
use crate::words::{few_names, label_name};
pub use advice::disk_cost_text;
pub use cells::CellText;

impl Level {
    /// What one of its groups is called, such as "zone".
    pub fn name(&self, lang: Lang) -> String {
        match self.label() {
            None => text!(lang, "label-machine"),
            Some(label) => label_name(label, lang),
        }
    }
}

impl Failure {
    /// "zone a and zone b". Machines go by their names alone.
    pub fn name(&self, lang: Lang) -> String {
        let name = |group: &String| match &self.level {
            Level::Machine => group.clone(),
            Level::Label(_) => {
                text!(lang, "group-name", kind = self.level.name(lang), name = group)
            }
        };
        few_names(&self.groups.iter().map(name).collect::<Vec<_>>(), lang)
    }
}

impl SurvivalRow {
    pub fn title(&self, lang: Lang) -> String {
        let kind = self.level.name(lang);
        if self.is_pair {
            text!(lang, "survival-any-two", kind)
        } else {
            text!(lang, "survival-any-one", kind)
        }
    }
}
