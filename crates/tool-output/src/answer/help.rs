//! The console's `help`, for the cluster's release and for a recovery that is running.

use sim::Cluster;
use sim::event::RecoveryStage;
use sim::release::RecoveryTimeout;
use text::{Lang, rough_duration, text};

/// The answer to `help`, or to `help TOPIC`.
pub(super) fn answer(cluster: &Cluster, topic: Option<&str>, lang: Lang) -> String {
    let mut lines = vec![match topic {
        Some(topic) => commands::help_on(topic, &cluster.behaviors(), lang),
        None => commands::help(lang),
    }];
    lines.extend(running_recovery(cluster, lang));
    lines.join("\n")
}

/// When a running recovery times out. No real tool shows that, and it blocks any other until then.
fn running_recovery(cluster: &Cluster, lang: Lang) -> Option<String> {
    let recovery = cluster.pd().recovery();
    if !recovery.stage().is_running() {
        return None;
    }

    // Every release ends the last stage at its deadline.
    let is_last_stage = recovery.stage() == RecoveryStage::ExitForceLeader;
    if cluster.behaviors().recovery_timeout == RecoveryTimeout::Ignored && !is_last_stage {
        return Some(text!(lang, "help-recovery-never-times-out"));
    }
    let left_ms = recovery.deadline().0.saturating_sub(cluster.now().0);
    Some(text!(lang, "help-recovery-times-out", time = rough_duration(left_ms)))
}
