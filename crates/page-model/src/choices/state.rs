//! [`State`]: the runs and the choices together, for the questions that need both. Those about one
//! topic stand with it, such as `is_on_tour` in `tour`.

use scenario::{ClusterTarget, Scenario, Text};
use view::control::actions::entity_name;

use super::Choices;
use super::notice::Notice;
use crate::runs::Runs;
use crate::runs::actions::ActionLine;
use crate::runs::branches::{BranchHistory, BranchRow};
use crate::runs::names::{cluster_name, name_from_configs};

/// All that the screen is derived from. It only reads.
#[derive(Clone, Copy)]
pub struct State<'a> {
    pub runs: &'a Runs,
    pub choices: &'a Choices,
}

impl<'a> State<'a> {
    /// The clusters that commands go to. Unless the visitor has chosen, that is all of them, or in
    /// an exercise the first, which needs the repair.
    pub fn target_clusters(self) -> ClusterTarget {
        match self.choices.console.target {
            Some(chosen) => chosen,
            None if self.runs.frame.clusters.len() > 1 && self.shows_exercise() => {
                ClusterTarget::One(0)
            }
            None => ClusterTarget::All,
        }
    }

    pub fn cluster_name(self, cluster: usize) -> String {
        cluster_name(self.runs.on_screen().run(), cluster, self.choices.lang)
    }

    pub fn cluster_names(self) -> Vec<String> {
        (0..self.runs.on_screen().run().clusters().len())
            .map(|cluster| self.cluster_name(cluster))
            .collect()
    }

    /// The names of the clusters in a branch, which may run other releases than the shown one.
    pub fn branch_cluster_names(self, number: u32) -> Vec<String> {
        let Some(branch) = self.runs.saved(number) else { return self.cluster_names() };
        let scenario = self.runs.on_screen().run().scenario();
        let configs = &branch.record.clusters;
        (0..configs.len())
            .map(|cluster| name_from_configs(scenario, configs, cluster, self.choices.lang))
            .collect()
    }

    /// The name of the selected entity, or of the cluster if nothing is selected.
    pub fn selection_name(self) -> String {
        entity_name(self.runs.cluster_view(0), self.choices.selected(), self.choices.lang)
    }

    /// The title of the current scenario, if it is not one of the library's incidents.
    pub fn custom_title(self) -> Option<&'a Text> {
        let Scenario { id, title, .. } = &*self.runs.current.scenario;
        // Only English is compared, because a stored run may have an earlier translation.
        let is_listed = self
            .choices
            .incidents
            .iter()
            .any(|(listed_id, listed)| listed_id == id && listed.en == title.en);
        (!is_listed).then_some(title)
    }

    /// Whether the visitor's commands or releases have made the run differ from the one that the
    /// scenario's texts were written for.
    pub fn is_scenario_altered(self) -> bool {
        if self.activity().is_course() {
            return false;
        }
        let session = self.runs.on_screen();
        let mut actions = session.actions().list.iter();
        let has_acted =
            actions.any(|action| action.step.is_none() && action.at <= self.runs.shown_at());

        // A search's finding is played with the releases on the sides that they had before.
        let releases = session.releases();
        let [first, second] = session.scenario.releases.comparison_pair().map(Some);
        let is_only_swapped = releases[..] == [second, first]
            && session.scenario.id.starts_with(scenario::FINDING_ID_PREFIX);
        has_acted || (releases[0] != first && !is_only_swapped)
    }

    /// The commands of the last action. Of a lesson's step, only the student's own command counts.
    pub fn last_action_lines(self) -> &'a [ActionLine] {
        let Some(last_action) = self.runs.last_action() else { return &[] };
        let scenario = self.runs.on_screen().run().scenario();
        match last_action.step.and_then(|index| scenario.steps.get(index)) {
            Some(step) if scenario.setup_steps().contains(&step) => &[],
            Some(step) if self.activity().is_course() && !step.optional => {
                // The student's command comes first, and is listed only if it has succeeded.
                let first = last_action.lines.first();
                let has_succeeded =
                    first.is_some_and(|line| step.student_request() == Some(&line.request));
                if has_succeeded { &last_action.lines[..1] } else { &[] }
            }
            Some(_) | None => &last_action.lines,
        }
    }

    /// The state that Undo, Redo and the list of branches are computed from. Undo is restricted in
    /// an embed, which begins with its author's prepared run, and in the course.
    pub fn branch_history(self) -> BranchHistory<'a> {
        BranchHistory {
            runs: self.runs,
            embedded_run: self.choices.share.embedded_run.as_ref(),
            is_in_course: self.activity().is_course(),
        }
    }

    /// Whether Undo has an action to take back, or a just removed cluster to bring back.
    pub fn can_undo(self) -> bool {
        if let Some(editor) = self.choices.classroom.editor() {
            return editor.can_undo();
        }
        matches!(self.choices.notice, Some(Notice::ClusterRemoved(_)))
            || (self.branch_history().can_undo() && !self.activity().has_open_debrief())
    }

    pub fn branch_rows(self) -> Vec<BranchRow> {
        self.branch_history().rows(self.choices.lang)
    }
}
