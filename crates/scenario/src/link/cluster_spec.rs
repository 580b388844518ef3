//! How a run file describes a cluster: as a base release, and the behaviors that differ from it.
//!
//! Before 0.14.0, `plan_resend` also decided the behaviors that changed together with it. So a line
//! that names it gives them the same value, unless it names them too.

use sim::Release;
use sim::release::ReleaseBehavior;

use crate::run::record::ClusterConfig;

/// A cluster's behaviors, relative to a base release.
pub(super) struct ClusterSpec {
    /// Whether the cluster runs the base release, and not a mixture that is merely closest to it.
    pub(super) is_release: bool,
    pub(super) base: Release,
    /// The behaviors that the line names, each with the index of its value.
    pub(super) overrides: Vec<(ReleaseBehavior, usize)>,
}

/// Describes a cluster relative to its release or, for a mixture, to the release from which the
/// fewest behaviors differ.
pub(super) fn describe_cluster(config: &ClusterConfig) -> ClusterSpec {
    let differing = |base: Release| {
        let mut behaviors = ReleaseBehavior::ALL.to_vec();
        behaviors
            .retain(|behavior| behavior.get(&config.behaviors) != behavior.get(&base.behaviors()));
        behaviors
    };
    let closest = || Release::ALL.into_iter().min_by_key(|release| differing(*release).len());
    // The last fallback is never used, because `Release::ALL` is not empty.
    let base = config.release.or_else(closest).unwrap_or(Release::V8_5_2);

    let differing = differing(base);
    let names_plan_resend = differing.contains(&ReleaseBehavior::PlanResend);
    let mut overrides = Vec::new();
    for behavior in ReleaseBehavior::ALL {
        let would_be_derived =
            names_plan_resend && ReleaseBehavior::CHANGED_WITH_PLAN_RESEND.contains(behavior);
        if differing.contains(behavior) || would_be_derived {
            overrides.push((*behavior, behavior.get(&config.behaviors)));
        }
    }
    ClusterSpec { is_release: config.release.is_some(), base, overrides }
}

/// Applies the overrides to the base release's behaviors. The inverse of [`describe_cluster`].
pub(super) fn resolve_cluster(spec: &ClusterSpec) -> ClusterConfig {
    let mut behaviors = spec.base.behaviors();

    // The derived values come first, so that those in the line replace them.
    let plan_resend =
        spec.overrides.iter().rfind(|(behavior, _)| *behavior == ReleaseBehavior::PlanResend);
    if let Some((_, value)) = plan_resend {
        for derived in ReleaseBehavior::CHANGED_WITH_PLAN_RESEND {
            behaviors = derived.set(behaviors, *value);
        }
    }

    for (behavior, value) in &spec.overrides {
        behaviors = behavior.set(behaviors, *value);
    }
    ClusterConfig { release: spec.is_release.then_some(spec.base), behaviors, version: None }
}

/// The behavior that files call `name`, which is the name of its field.
pub(super) fn behavior_named(name: &str) -> Option<ReleaseBehavior> {
    ReleaseBehavior::ALL.iter().copied().find(|behavior| behavior.field() == name)
}
