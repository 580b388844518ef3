//! The texts that say what would help, and what it costs.

use std::cmp::Ordering;

use text::{Lang, text};

use crate::survival::{Advice, SettingChange, SurvivalRow, TopologyCheck};
use crate::words::{few_names, join_sentences};

impl TopologyCheck {
    /// The advice for a `row`, with all that it costs.
    pub fn advice_text(&self, advice: &Advice, row: &SurvivalRow, lang: Lang) -> String {
        match advice {
            Advice::Change(helpful) => {
                let changes: Vec<String> =
                    helpful.changes.iter().map(|one| one.text(lang)).collect();
                let effect =
                    text!(lang, "survival-would-help", changes = few_names(&changes, lang));
                let cost = disk_cost_text(self.voter_count(), helpful.voter_count, lang);
                let mut sentences = join_sentences(&effect, &cost, lang);
                for failure in &helpful.widened_losses {
                    let price = text!(lang, "survival-would-widen", failure = failure.name(lang));
                    sentences = join_sentences(&sentences, &price, lang);
                }
                sentences
            }
            Advice::MoreGroups(needed) => {
                let count = self.survival.nodes.count_tikv_groups(&row.level);
                text!(lang, "survival-needs-groups", needed, count, kind = row.level.name(lang))
            }
            Advice::Nothing => text!(lang, "survival-nothing-helps"),
        }
    }
}

impl SettingChange {
    fn text(&self, lang: Lang) -> String {
        match self {
            SettingChange::Replicas(count) => text!(lang, "survival-change-replicas", count),
            SettingChange::AddLabel(label) => text!(lang, "survival-change-label", label),
            SettingChange::ClearIsolationLevel => text!(lang, "survival-change-isolation"),
        }
    }
}

/// Says how TiKV's disk space changes with the number of voters of each Region.
pub fn disk_cost_text(old_voters: usize, new_voters: usize, lang: Lang) -> String {
    let percent = (100.0 * new_voters.abs_diff(old_voters) as f64 / old_voters as f64).round();
    match new_voters.cmp(&old_voters) {
        Ordering::Greater => text!(lang, "survival-more-disk", percent),
        Ordering::Equal => text!(lang, "survival-same-disk"),
        Ordering::Less => text!(lang, "survival-less-disk", percent),
    }
}
