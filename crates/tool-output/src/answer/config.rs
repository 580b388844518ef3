//! PD's configuration as pd-ctl prints it. Only the settings that the simulation has are listed.

use commands::{ConfigQuery, bundle_json, rule_json};
use serde_json::{Value, json};
use sim::Cluster;
use sim::placement::{Rule, RuleBundle, RuleGroup};
use sim::release::{AnswerWords, PdCommands};
use sim::setting::{RATIO_ONE, SchedulerKind};
use sim::sorted::SortedSet;

use super::pd::{group_json, replication_json};
use super::pretty_json;
use super::store::{go_duration, labels};

/// The JSON that pd-ctl prints for a query of the configuration, or its error message.
pub(super) fn answer(cluster: &Cluster, query: &ConfigQuery) -> Result<String, String> {
    let pd = cluster.pd();
    let find_group = |id: &str| pd.rule_groups().into_iter().find(|group| group.id == id);
    Ok(pretty_json(&match query {
        ConfigQuery::EnableRules => return Ok("Success!".to_owned()),
        ConfigQuery::All => {
            let mut all = json!({
                "replication": replication_json(cluster),
                "schedule": schedule_json(cluster),
            });
            all.sort_all_objects();
            all
        }
        ConfigQuery::Schedule => schedule_json(cluster),
        ConfigQuery::ReplicationMode => replication_mode_json(cluster),
        ConfigQuery::ClusterVersion => json!(cluster.reported_version()),
        // PD writes `max_peer_count` when the cluster is bootstrapped, and does not update it.
        ConfigQuery::Cluster => {
            json!({"id": pd.cluster_id(), "max_peer_count": cluster.setup().max_replicas})
        }
        ConfigQuery::Labels => {
            let all: SortedSet<_> = pd.stores().values().flat_map(labels).collect();
            list_or_null(all.iter().map(|(key, value)| json!({"key": key, "value": value})))
        }
        ConfigQuery::EvictLeader => evict_leader_json(cluster)?,
        ConfigQuery::PausedSchedulers => {
            let paused =
                SchedulerKind::ALL.into_iter().filter(|kind| pd.is_paused(cluster.now(), *kind));
            let names = paused.map(|kind| json!(kind.name()));
            match cluster.behaviors().answer_words {
                AnswerWords::Bare => list_or_null(names),
                AnswerWords::StrayQuote | AnswerWords::Full => names.collect(),
            }
        }
        ConfigQuery::Rule { group, id } => {
            let rule = pd.rules().iter().find(|rule| rule.name() == (group.as_str(), id.as_str()));
            rule_json(rule.ok_or("[404] \"[PD:placement:ErrRuleNotFound]rule not found\"")?)
        }
        ConfigQuery::RuleGroup(id) => group_json(&find_group(id).ok_or("[404] null")?),
        ConfigQuery::Bundle(id) => {
            group_bundle_json(cluster, find_group(id).unwrap_or_else(|| RuleGroup::named(id)))
        }
        ConfigQuery::Bundles => {
            pd.rule_groups().into_iter().map(|group| group_bundle_json(cluster, group)).collect()
        }
    }))
}

/// Go prints a list to which nothing was appended as `null`.
fn list_or_null(items: impl Iterator<Item = Value>) -> Value {
    let items: Vec<Value> = items.collect();
    if items.is_empty() { Value::Null } else { items.into() }
}

/// Formats thousandths as a JSON number: 800 as `0.8`, and 2000 as `2`.
pub(super) fn thousandths_json(thousandths: u64) -> Value {
    match thousandths % RATIO_ONE {
        0 => json!(thousandths / RATIO_ONE),
        _ => commands::words::Thousandths(thousandths).to_string().parse().unwrap_or_default(),
    }
}

/// The `schedule` section of the configuration. PD: `ScheduleConfig`.
fn schedule_json(cluster: &Cluster) -> Value {
    let config = cluster.pd().config();
    // Without a limit of its own, the number of keys follows from the size limit.
    let merge_keys = match config.max_merge_region_keys {
        0 => config.max_merge_region_mib * 10_000,
        keys => keys,
    };
    let mut fields = json!({
        "max-snapshot-count": config.max_snapshot_count,
        "max-pending-peer-count": config.max_pending_peer_count,
        "max-merge-region-size": config.max_merge_region_mib,
        "max-merge-region-keys": merge_keys,
        "split-merge-interval": go_duration(config.split_merge_interval_ms),
        "max-store-down-time": go_duration(config.max_store_down_ms),
        "leader-schedule-limit": config.leader_schedule_limit,
        "region-schedule-limit": config.region_schedule_limit,
        "replica-schedule-limit": config.replica_schedule_limit,
        "merge-schedule-limit": config.merge_schedule_limit,
        "hot-region-schedule-limit": config.hot_region_schedule_limit,
        "low-space-ratio": thousandths_json(config.low_space_ratio),
        "high-space-ratio": thousandths_json(config.high_space_ratio),
    });
    if cluster.pd().halt() == sim::Halt::Halted {
        fields["halt-scheduling"] = json!("true");
    }
    fields
}

/// The replication mode's settings. PD: `ReplicationModeConfig`.
fn replication_mode_json(cluster: &Cluster) -> Value {
    let replication = cluster.pd().replication();
    let [(primary, primary_replicas), (dr, dr_replicas)] = replication.centres();
    json!({
        "replication-mode": replication.mode().name(),
        "dr-auto-sync": {
            "label-key": replication.label_key(),
            "primary": primary,
            "dr": dr,
            "primary-replicas": primary_replicas,
            "dr-replicas": dr_replicas,
            "wait-store-timeout": go_duration(replication.wait_store_ms()),
            // The simulation cannot change these two.
            "wait-recover-timeout": "0s",
            "pause-region-split": "false",
        },
    })
}

/// The configuration of the evict-leader scheduler, or PD's error if there is no such scheduler.
fn evict_leader_json(cluster: &Cluster) -> Result<Value, String> {
    let pd = cluster.pd();
    if pd.evicting_since().is_none() {
        return Err("[404] scheduler not found".to_owned());
    }
    let all_keys = json!([{"end-key": "", "start-key": ""}]);
    let stores = pd.evicted_stores().map(|store| (store.to_string(), all_keys.clone()));
    let mut fields = json!({"store-id-ranges": Value::from_iter(stores)});
    if cluster.behaviors().pd_commands >= PdCommands::EvictBatch {
        fields["batch"] = json!(pd.evict_batch());
    }
    Ok(fields)
}

fn group_bundle_json(cluster: &Cluster, group: RuleGroup) -> Value {
    let rules = cluster.pd().rules().iter().filter(|rule| rule.group.id == group.id);
    bundle_json(&RuleBundle { rules: rules.map(|rule| Rule::clone(rule)).collect(), group })
}
