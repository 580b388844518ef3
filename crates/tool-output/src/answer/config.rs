//! PD's configuration as pd-ctl prints it. Only the settings that the simulation has are listed.

use commands::{ConfigQuery, bundle_json, rule_json};
use serde_json::{Value, json};
use sim::Cluster;
use sim::placement::{Rule, RuleBundle, RuleGroup};
use sim::release::{AnswerWords, PdCommands};
use sim::setting::{ONE, SchedulerKind};
use sim::sorted::SortedSet;

use super::pd::{group_json, replication_json};
use super::pretty;
use super::store::{go_duration, labels};

pub(super) fn answer(cluster: &Cluster, query: &ConfigQuery) -> Result<String, String> {
    let pd = cluster.pd();
    let group = |id: &str| pd.rule_groups().into_iter().find(|group| group.id == id);
    Ok(pretty(&match query {
        ConfigQuery::EnableRules => return Ok("Success!".to_owned()),
        ConfigQuery::All => {
            let mut all =
                json!({"replication": replication_json(cluster), "schedule": schedule(cluster)});
            all.sort_all_objects();
            all
        }
        ConfigQuery::Schedule => schedule(cluster),
        ConfigQuery::ReplicationMode => replication_mode(cluster),
        ConfigQuery::ClusterVersion => json!(sim::Release::like(&cluster.knobs()).name()),
        // PD writes `max_peer_count` when the cluster is bootstrapped, and does not update it.
        ConfigQuery::Cluster => {
            json!({"id": pd.cluster_id(), "max_peer_count": cluster.setup().max_replicas})
        }
        ConfigQuery::Labels => {
            let all: SortedSet<_> = pd.stores().values().flat_map(labels).collect();
            list_or_null(all.iter().map(|(key, value)| json!({"key": key, "value": value})))
        }
        ConfigQuery::EvictLeader => evict_leader(cluster)?,
        ConfigQuery::PausedSchedulers => {
            let paused =
                SchedulerKind::ALL.into_iter().filter(|kind| pd.is_paused(cluster.now(), *kind));
            let names = paused.map(|kind| json!(kind.name()));
            match cluster.knobs().answer_words {
                AnswerWords::Bare => list_or_null(names),
                AnswerWords::StrayQuote | AnswerWords::Full => names.collect(),
            }
        }
        ConfigQuery::Rule { group, id } => {
            let rule = pd.rules().iter().find(|rule| rule.name() == (group.as_str(), id.as_str()));
            rule_json(rule.ok_or("[404] \"[PD:placement:ErrRuleNotFound]rule not found\"")?)
        }
        ConfigQuery::RuleGroup(id) => group_json(&group(id).ok_or("[404] null")?),
        ConfigQuery::Bundle(id) => {
            bundle(cluster, group(id).unwrap_or_else(|| RuleGroup::named(id)))
        }
        ConfigQuery::Bundles => {
            pd.rule_groups().into_iter().map(|group| bundle(cluster, group)).collect()
        }
    }))
}

/// Go prints a list to which nothing was appended as `null`.
fn list_or_null(items: impl Iterator<Item = Value>) -> Value {
    let items: Vec<Value> = items.collect();
    if items.is_empty() { Value::Null } else { items.into() }
}

/// Thousandths as a JSON number.
pub(super) fn ratio(thousandths: u64) -> Value {
    match thousandths % ONE {
        0 => json!(thousandths / ONE),
        _ => commands::words::Thousandths(thousandths).to_string().parse().unwrap_or_default(),
    }
}

/// PD: `ScheduleConfig`.
fn schedule(cluster: &Cluster) -> Value {
    let config = cluster.pd().config();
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
        "low-space-ratio": ratio(config.low_space_ratio),
        "high-space-ratio": ratio(config.high_space_ratio),
    });
    if cluster.pd().halt() == sim::Halt::Halted {
        fields["halt-scheduling"] = json!("true");
    }
    fields
}

/// PD: `ReplicationModeConfig`. The last two options cannot be set here.
fn replication_mode(cluster: &Cluster) -> Value {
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
            "wait-recover-timeout": "0s",
            "pause-region-split": "false",
        },
    })
}

fn evict_leader(cluster: &Cluster) -> Result<Value, String> {
    let pd = cluster.pd();
    pd.evicting_since().ok_or("[404] scheduler not found")?;
    let all_keys = json!([{"end-key": "", "start-key": ""}]);
    let stores = pd.evicted_stores().map(|store| (store.to_string(), all_keys.clone()));
    let mut fields = json!({"store-id-ranges": Value::from_iter(stores)});
    if PdCommands::EvictBatch <= cluster.knobs().pd_commands {
        fields["batch"] = json!(pd.evict_batch());
    }
    Ok(fields)
}

fn bundle(cluster: &Cluster, group: RuleGroup) -> Value {
    let rules = cluster.pd().rules().iter().filter(|rule| rule.group.id == group.id);
    bundle_json(&RuleBundle { rules: rules.map(|rule| Rule::clone(rule)).collect(), group })
}
