//! The names of a run's clusters.

use explore::Fix;
use scenario::{ClusterConfig, Run, Scenario};
use sim::Release;
use view::Lang;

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
        None => config.release.map_or(lang.text("release-custom"), Release::name).to_owned(),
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
