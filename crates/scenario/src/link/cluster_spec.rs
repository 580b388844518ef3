//! How a run file describes a cluster: as a base release, and the behaviors that differ from it.

use sim::Release;
use sim::release::ReleaseBehavior;

use crate::run::record::ClusterConfig;

/// A cluster's behaviors, relative to a base release.
pub(super) struct ClusterSpec {
    /// Whether the cluster runs the base release, and not a mixture that is merely closest to it.
    pub(super) is_release: bool,
    pub(super) base: Release,
    /// The behaviors that differ from the base, each with the index of its value.
    pub(super) overrides: Vec<(ReleaseBehavior, usize)>,
}

/// Describes a cluster relative to its release or, for a mixture, to the release from which the
/// fewest behaviors differ.
pub(super) fn describe_cluster(config: &ClusterConfig) -> ClusterSpec {
    let overrides = |base: Release| -> Vec<(ReleaseBehavior, usize)> {
        let values = ReleaseBehavior::ALL
            .iter()
            .map(|behavior| (*behavior, behavior.get(&config.behaviors)));
        values.filter(|(behavior, value)| *value != behavior.get(&base.behaviors())).collect()
    };
    let closest = || Release::ALL.into_iter().min_by_key(|release| overrides(*release).len());
    // The last fallback is never used, because `Release::ALL` is not empty.
    let base = config.release.or_else(closest).unwrap_or(Release::V8_5_2);
    ClusterSpec { is_release: config.release.is_some(), base, overrides: overrides(base) }
}

/// Applies the overrides to the base release's behaviors. The inverse of [`describe_cluster`].
pub(super) fn resolve_cluster(spec: &ClusterSpec) -> ClusterConfig {
    let mut behaviors = spec.base.behaviors();
    for (behavior, value) in &spec.overrides {
        behaviors = behavior.set(behaviors, *value);
    }
    ClusterConfig { release: spec.is_release.then_some(spec.base), behaviors }
}

/// The behavior that files call `name`, which is the name of its field.
pub(super) fn behavior_named(name: &str) -> Option<ReleaseBehavior> {
    ReleaseBehavior::ALL.iter().copied().find(|behavior| behavior.field() == name)
}
