//! The texts of the table's cells.

use text::{Lang, text};

use crate::survival::settings::DR_MODE;
use crate::survival::{Component, Level, Loss, Outcome, Survival, UnknownCause};

/// What a cell says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CellText {
    pub mark: &'static str,
    /// What happens, such as "Some rows unavailable".
    pub verdict: String,
    /// The second line: the worst case of a red cell, or why a cell is not known.
    pub detail: Option<String>,
}

impl Survival {
    /// The text of the cell with this outcome, in a row of this `level`.
    pub fn cell_text(
        &self,
        column: Component,
        outcome: &Outcome,
        level: &Level,
        lang: Lang,
    ) -> CellText {
        match outcome {
            Outcome::Survives if column == Component::Tikv => CellText {
                mark: "✓",
                verdict: text!(lang, "survival-rows-available"),
                detail: None,
            },
            Outcome::Survives => {
                CellText { mark: "✓", verdict: text!(lang, "survival-works"), detail: None }
            }
            Outcome::Unknown(cause) => CellText {
                mark: "?",
                verdict: text!(lang, "survival-unknown"),
                detail: Some(cause.text(level, lang)),
            },
            Outcome::Lost(loss) => CellText {
                mark: "✕",
                verdict: self.loss_verdict(loss, lang),
                detail: Some(worst_case(loss, lang)),
            },
        }
    }

    fn loss_verdict(&self, loss: &Loss, lang: Lang) -> String {
        let count = loss.regions;
        match loss.component {
            Component::Tikv if loss.is_total => text!(lang, "survival-all-unavailable"),
            Component::Tikv if self.is_of_examples => text!(lang, "survival-some-unavailable"),
            Component::Tikv => text!(lang, "survival-regions-unavailable", count),
            Component::Tso => text!(lang, "survival-no-tso"),
            Component::Tiflash if !self.is_of_examples && !loss.is_total => {
                text!(lang, "survival-stops-for-regions", count)
            }
            Component::Pd | Component::Tidb | Component::Tiflash => text!(lang, "survival-stops"),
        }
    }
}

/// Names the worst case, and says whether the other groups are safe.
fn worst_case(loss: &Loss, lang: Lang) -> String {
    let failure = loss.failure.name(lang);
    if loss.is_only_group {
        text!(lang, "survival-only-if", failure)
    } else {
        text!(lang, "survival-for-example-if", failure, count = loss.failure.groups.len())
    }
}

impl UnknownCause {
    /// The cause as a clause, for a row of this `level`.
    pub fn text(&self, level: &Level, lang: Lang) -> String {
        match self {
            UnknownCause::Unplaced(component) => {
                text!(
                    lang,
                    "survival-unplaced",
                    component = component.name(),
                    kind = level.name(lang)
                )
            }
            UnknownCause::Unlisted(component) => {
                text!(lang, "survival-unlisted", component = component.name())
            }
            UnknownCause::FailsAlready(Component::Tiflash) => {
                text!(lang, "survival-tiflash-fails-already")
            }
            UnknownCause::FailsAlready(component) => {
                text!(lang, "survival-fails-already", component = component.name())
            }
            UnknownCause::GapsInLabels => text!(lang, "survival-gaps-in-labels"),
            UnknownCause::Setting(name) if name == DR_MODE => text!(lang, "survival-dr-may-stall"),
            UnknownCause::Setting(name) => text!(lang, "survival-depends-on", name),
        }
    }
}
