//! The names of a run's clusters, and of their nodes.

use std::rc::Rc;

use explore::Fix;
use scenario::{ClusterConfig, ClusterTarget, NodeNames, Process, Run, SavedRun, Scenario};
use sim::Release;
use view::Lang;
use view::state::cluster_view::MemberRole;

use super::Runs;

impl Runs {
    /// The nodes that a typed line can name. At an earlier moment, they are those on the screen,
    /// because the line begins a branch there.
    pub(crate) fn shown_node_names(&self, target: ClusterTarget) -> NodeNames {
        let mut names = self.current.run().node_names(target);
        if self.playback.cursor.is_some() {
            let view = self.cluster_view(target.first_index());
            let stores = view.matrix.stores.iter().map(|store| {
                (store.id, Process::new(!store.is_stopped(), store.can_start_with_data()))
            });
            let members = view.pd.members.iter().map(|member| {
                (member.id, Process::new(member.role != MemberRole::Stopped, member.can_start))
            });
            names.rewind(&stores.collect(), &members.collect());
        }
        names
    }

    /// Gives the user's own cluster the name that it has in a typed text, in all its branches.
    pub(crate) fn adopt_cluster_name(&mut self, text: &str) {
        let mut lines = scenario::split_pasted(text.lines());
        let run = self.current.run();
        let Some(named) = lines.find_map(|line| run.scenario_named_by(&line)) else { return };

        let unnamed = self.current.scenario.clone();
        self.current.reword(named.clone());
        for branch in self.saved.iter_mut().filter(|run| Rc::ptr_eq(&run.scenario, &unnamed)) {
            let saved = SavedRun {
                scenario: named.clone(),
                record: branch.record.clone(),
                viewed_at: None,
            };
            branch.file = saved.to_file().into();
            branch.scenario = self.current.scenario.clone();
        }
    }
}

pub fn cluster_name(run: &Run, cluster: usize, lang: Lang) -> String {
    let configs: Vec<_> = run.clusters().iter().map(|simulated| simulated.config()).collect();
    name_from_configs(run.scenario(), &configs, cluster, lang)
}

/// A cluster's release, followed by its suffix.
pub(crate) fn name_from_configs(
    scenario: &Scenario,
    configs: &[ClusterConfig],
    cluster: usize,
    lang: Lang,
) -> String {
    let releases: Vec<_> = configs.iter().map(|config| config.release).collect();
    release_name(scenario, &configs[cluster], lang) + &cluster_suffix(&releases, cluster)
}

/// The name of a release. Behaviors that no release has are "Custom", unless they are those of the
/// scenario's faulty release with a part of its fix.
pub fn release_name(scenario: &Scenario, config: &ClusterConfig, lang: Lang) -> String {
    match Fix::from_mixture(config, scenario) {
        Some(fix) => fix.patched_name(lang),
        None => config.release_name(scenario).unwrap_or_else(|| lang.text("release-custom").into()),
    }
}

/// The letter that tells a cluster from others of its release, as in ` (B)`. Otherwise empty.
pub(crate) fn cluster_suffix(releases: &[Option<Release>], cluster: usize) -> String {
    if releases.iter().filter(|other| **other == releases[cluster]).count() == 1 {
        return String::new();
    }
    format!(" ({})", cluster_letter(cluster))
}

/// The letter that names the cluster at `index`: A, B, C …
pub fn cluster_letter(index: usize) -> String {
    char::from(b'A' + u8::try_from(index % 26).unwrap_or(0)).to_string()
}
