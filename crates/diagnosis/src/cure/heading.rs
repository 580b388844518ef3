//! A cure's heading, with its condition and its permanent loss, and the numbering of its steps.

use text::{Lang, short_list, text};

use super::commands::PlannedCommand;
use super::deploy::DeployTask;
use super::drafts::CureKind;
use super::safeguards::Cure;
use super::traits::PermanentLoss;
use crate::words::join_sentences;

impl Cure {
    /// The gravest loss among the steps; `None` if all can be undone.
    pub fn loss(&self) -> Option<PermanentLoss> {
        self.steps.iter().filter_map(PlannedCommand::loss).min()
    }

    /// Groups the steps for numbering: consecutive commands of one kind share a number.
    pub fn numbered_steps(&self) -> Vec<&[PlannedCommand]> {
        self.steps.chunk_by(PlannedCommand::shares_number).collect()
    }

    /// The cure's heading, which says when to use it: its condition, or else whether it is the
    /// first choice. `index` is its position among the finding's cures.
    pub fn heading(&self, index: usize, lang: Lang) -> String {
        let rank = lang.text(if index == 0 { "cure-first" } else { "cure-instead" });
        self.condition(lang).unwrap_or_else(|| rank.to_owned())
    }

    /// The loss or the mistake that the cure is meant for; `None` if it may be used in any case.
    pub fn condition(&self, lang: Lang) -> Option<String> {
        let condition = self.brief_condition(lang)?;
        let node_count = self.gives_up.len() + usize::from(self.replaces_pd_members());
        Some(if self.kind == CureKind::Resume {
            join_sentences(&condition, lang.text("cure-continues"), lang)
        } else if node_count > 1 {
            let sentence = text!(lang, "cure-then-follow", condition);
            join_sentences(&sentence, lang.text("cure-else-start"), lang)
        } else {
            condition
        })
    }

    fn replaces_pd_members(&self) -> bool {
        self.steps.iter().any(|step| {
            matches!(step.task(), Some(DeployTask::Remove { members, .. }) if !members.is_empty())
                || *step == PlannedCommand::RebuildPd
        })
    }

    /// The same condition, without the advice for the case that it is not met.
    pub(crate) fn brief_condition(&self, lang: Lang) -> Option<String> {
        let replaces_pd_members = self.replaces_pd_members();
        let given_up_count = self.gives_up.len();
        let stores = short_list(lang, &self.gives_up);

        Some(if self.kind == CureKind::Resume {
            text!(lang, "cure-again", stores)
        } else if self.kind == CureKind::FinishRemoval {
            text!(lang, "cure-if-pd-removed")
        } else if self.steps.iter().any(|step| matches!(step, PlannedCommand::RecoverPd { .. })) {
            text!(lang, "cure-if-pd-empty")
        } else if given_up_count > 0 && replaces_pd_members {
            text!(lang, "cure-if-machines-lost", stores)
        } else if given_up_count > 0 {
            text!(lang, "cure-if-lost", count = given_up_count, stores)
        } else if replaces_pd_members {
            text!(lang, "cure-if-pd-lost")
        } else if self.loss() == Some(PermanentLoss::Tombstones) {
            text!(lang, "cure-if-mistaken-tombstone")
        } else if self.loss() == Some(PermanentLoss::Membership) {
            text!(lang, "cure-if-not-joining")
        } else {
            return None;
        })
    }
}

impl PlannedCommand {
    /// The condition of a step that deletes the data of stores. That of its cure may be about other
    /// stores, or about a decision that earlier steps have already carried out.
    pub(crate) fn deletion_condition(&self, lang: Lang) -> Option<String> {
        let Some(DeployTask::Remove { stores, members, .. }) = self.task() else { return None };
        if stores.is_empty() {
            return None;
        }
        let stores = short_list(lang, stores);
        Some(if members.is_empty() {
            text!(lang, "cure-again", stores)
        } else {
            text!(lang, "cure-if-machines-lost", stores)
        })
    }
}
