//! What `regionscope contrast` calls its two clusters.

use explore::Fix;
use scenario::{ClusterConfig, Run, Scenario};
use sim::Release;
use textwrap::core::display_width;
use view::Lang;

/// The name of a cluster: the release in which it began the run, and any that it has changed to.
pub(super) struct ClusterName {
    /// Heads a column or a line: `8.5.2`.
    pub(super) label: String,
    /// Stands in a sentence: `in 8.5.2`, or `with the proposed fix`.
    pub(super) place: String,
}

impl ClusterName {
    /// The names of a run's two clusters. Only clusters of the same name get a letter.
    pub(super) fn from_run(run: &Run) -> [ClusterName; 2] {
        let configs = &run.record().clusters;
        let mut names = [0, 1].map(|index| ClusterName::new(&configs[index], run.scenario()));
        for ((name, config), simulated) in names.iter_mut().zip(configs).zip(run.clusters()) {
            if let Some(release) = simulated.config().release_name(run.scenario())
                && config.release != simulated.release
            {
                name.label += &format!(" → {release}");
                name.place += &format!(" → {release}");
            }
        }
        if names[0].label == names[1].label {
            for (name, letter) in names.iter_mut().zip([" (A)", " (B)"]) {
                name.label += letter;
                name.place += letter;
            }
        }
        names
    }

    fn new(config: &ClusterConfig, scenario: &Scenario) -> ClusterName {
        let label = match (config.release_name(scenario), Fix::from_mixture(config, scenario)) {
            (Some(name), _) => name,
            (None, Some(fix)) => fix.patched_name(Lang::En),
            (None, None) => "custom".to_owned(),
        };
        let place = if config.release == Some(Release::Proposed) {
            "with the proposed fix".to_owned()
        } else if label == "custom" {
            "in the custom release".to_owned()
        } else if let Some(next) = label.strip_prefix("before-") {
            format!("in builds before {next}")
        } else {
            format!("in {label}")
        };
        ClusterName { label, place }
    }
}

/// The two labels, indented and padded, so that the texts after them line up.
pub(super) fn line_prefixes(names: &[ClusterName; 2]) -> [String; 2] {
    let width = display_width(&names[0].label).max(display_width(&names[1].label));
    names.each_ref().map(|name| format!("  {:<width$}  ", name.label))
}
