//! Operators, unsafe recovery, configuration and metrics, as PD and pd-ctl print them.

use std::fmt::Write as _;

use commands::rule_json;
use serde_json::{Value, json};
use sim::event::{OperatorEnd, StageOutput};
use sim::pd::operator::{Operator, OperatorKind};
use sim::pd::region_check::RegionCheck;
use sim::placement::RuleGroup;
use sim::replication::DrState;
use sim::sorted::SortedMap;
use sim::store::StoreStatus;
use sim::{Cluster, EventKind, Refusal, RegionId};

use super::pretty;
use crate::WallClock;

const SHOWN: [&str; 3] = OperatorKind::SHOWN;

/// `pd-ctl operator show [kind]`. PD makes a list of a kind only when it finds one.
pub fn operators(cluster: &Cluster, kind: Option<&str>) -> String {
    let is_shown = |operator: &&Operator| {
        kind.is_none_or(|kind| SHOWN.contains(&kind) && operator.flags().contains(&kind))
    };
    let shown = cluster.pd().operators().filter(is_shown);
    let shown: Vec<Value> = shown.map(|operator| json!(show(operator))).collect();
    match (kind, shown.is_empty()) {
        (Some(_), true) => Value::Null.to_string(),
        (Some(_), false) | (None, _) => pretty(&shown.into()),
    }
}

/// `pd-ctl operator check 52973`: the operator of a region, or the last that it had.
///
/// # Errors
/// pd-ctl's answer where PD knows of none.
pub fn operator(cluster: &Cluster, region: RegionId) -> Result<String, String> {
    let said = |status, operator: &Operator, end| {
        json!(format!("status: {status}, operator: {}{end}", show(operator))).to_string()
    };
    if let Some(operator) = cluster.pd().operator(region) {
        return Ok(said("RUNNING", operator, ""));
    }
    let none = || Refusal::NoOperator(region).text(cluster.knobs().answer_words);
    let (end, operator) = cluster.pd().last_operator(cluster.now(), region).ok_or_else(none)?;
    Ok(match end {
        OperatorEnd::Success => said("SUCCESS", operator, " finished"),
        OperatorEnd::Timeout => said("TIMEOUT", operator, " timeout"),
        OperatorEnd::Canceled => said("CANCEL", operator, ""),
        OperatorEnd::Replaced => said("REPLACE", operator, ""),
        OperatorEnd::Expired => said("TIMEOUT", operator, ""),
    })
}

fn show(operator: &Operator) -> String {
    operator.show(|at| WallClock::at(at).in_go(at))
}

/// `curl …/pd/api/v1/replication_mode/status`. PD: `GetReplicationStatusHTTP`.
pub fn replication_status(cluster: &Cluster) -> String {
    let replication = cluster.pd().replication();
    // In the mode `majority` all of it is there, and empty.
    let status = replication.status();
    let mut fields = json!({
        "label_key": status.map_or("", |_| replication.label_key()),
        "state": status.map_or("", |status| status.state.name()),
    });
    if let Some(status) = status {
        fields["state_id"] = json!(status.state_id);
    }
    let is_consistent = status.is_some_and(|status| status.state != DrState::SyncRecover);
    fields["acid_consistent"] = json!(is_consistent);
    pretty(&json!({"mode": replication.mode().name(), "dr-auto-sync": fields}))
}

/// What pd-ctl prints while PD does not answer; `None` if it does.
pub fn without_pd(cluster: &Cluster) -> Option<String> {
    cluster.pd().silence().map(|fault| fault.to_string())
}

/// `pd-ctl unsafe remove-failed-stores show`.
///
/// # Errors
/// pd-ctl's answer in a release that cannot recover online.
pub fn recovery(cluster: &Cluster) -> Result<String, String> {
    let known = cluster.pd().recovery().check_online();
    known.map(|()| pretty(&recovery_json(cluster))).map_err(|refusal| refusal.to_string())
}

/// The array that `unsafe remove-failed-stores show` prints.
pub fn recovery_json(cluster: &Cluster) -> Value {
    let stages = cluster.pd().recovery().show(cluster.now());
    stages.iter().map(stage_json).collect()
}

/// An entry of it. PD also logs it when a stage begins.
pub(crate) fn stage_json(stage: &StageOutput) -> Value {
    let mut fields = json!({"info": stage.info});
    if let Some(at) = stage.time {
        fields["time"] = json!(WallClock::at(at).in_recovery_output());
    }
    if !stage.actions.is_empty() {
        // Go sorts the keys as texts: `store 503` comes before `store 6`.
        let actions = stage.actions.iter().map(|(id, lines)| (format!("store {id}"), json!(lines)));
        fields["actions"] = actions.collect();
        fields["actions"].sort_all_objects();
    }
    if !stage.details.is_empty() {
        fields["details"] = json!(stage.details);
    }
    fields
}

/// `pd-ctl config show replication`. PD: `ReplicationConfig`.
pub fn replication(cluster: &Cluster) -> String {
    pretty(&replication_json(cluster))
}

pub(super) fn replication_json(cluster: &Cluster) -> Value {
    let rule = cluster.pd().default_rule();
    json!({
        "max-replicas": rule.count,
        "location-labels": rule.location_labels.join(","),
        "strictly-match-label": cluster.pd().config().strictly_match_label.to_string(),
        "enable-placement-rules": "true",
        "enable-placement-rules-cache": "false",
        "isolation-level": rule.isolation_level,
    })
}

/// `pd-ctl config placement-rules show [--group=tiflash]`.
pub fn placement_rules(cluster: &Cluster, group: Option<&str>) -> String {
    let rules = cluster.pd().rules().iter();
    let shown = rules.filter(|rule| group.is_none_or(|group| rule.group.id == group));
    let shown: Vec<Value> = shown.map(|rule| rule_json(rule)).collect();
    match (group, shown.is_empty()) {
        // A group that PD does not know.
        (Some(_), true) => Value::Null.to_string(),
        (Some(_), false) | (None, _) => pretty(&shown.into()),
    }
}

/// `pd-ctl config placement-rules show --region=52973`. PD: `GetRulesByRegion`.
///
/// # Errors
/// PD's answer where it has no such region.
pub fn rules_of_region(cluster: &Cluster, region: RegionId) -> Result<String, String> {
    let Some(info) = cluster.pd().region(region) else {
        return Err(Refusal::text_of_missing_region(region, cluster.knobs().answer_words));
    };
    let rules = cluster.pd().rules_for(&info.region);
    let rules = rules.map(|rules| pretty(&rules.iter().map(|rule| rule_json(rule)).collect()));
    Ok(rules.unwrap_or_else(|| Value::Null.to_string()))
}

/// `pd-ctl config placement-rules rule-group show`.
pub fn rule_groups(cluster: &Cluster) -> String {
    pretty(&cluster.pd().rule_groups().iter().map(group_json).collect())
}

pub(super) fn group_json(group: &RuleGroup) -> Value {
    let mut fields = json!({"id": group.id});
    if group.index != 0 {
        fields["index"] = json!(group.index);
    }
    if group.overrides {
        fields["override"] = json!(true);
    }
    fields
}

/// `pd-ctl scheduler show`: those that are modelled.
pub fn schedulers(cluster: &Cluster) -> String {
    pretty(&cluster.pd().schedulers().collect())
}

/// `metrics pd`: gauges of PD as Prometheus reads them. PD: `pkg/statistics`.
pub fn metrics(cluster: &Cluster) -> String {
    let mut out = String::new();
    let mut gauge = |name: &str, help: &str, values: &[(&str, u64)]| {
        let _ = writeln!(out, "# HELP {name} {help}\n# TYPE {name} gauge");
        for (label, value) in values {
            let _ = writeln!(out, "{name}{{type=\"{label}\"}} {value}");
        }
    };
    let count = |check| cluster.pd().regions_with(check).count() as u64;
    let regions = RegionCheck::ALL.map(|check| (check.metric(), count(check)));
    gauge("pd_regions_status", "Status of the regions.", &regions);
    let shown = |status| {
        let records = cluster.pd().stores().values();
        records.filter(|record| record.status(cluster.now()) == status).count() as u64
    };
    let stores = StoreStatus::ALL.map(|status| (store_metric(status), shown(status)));
    gauge("pd_cluster_status", "Status of the cluster.", &stores);
    out + &operator_metrics(cluster)
}

/// How many operators PD has made and what became of them, and how many run. PD counts only the
/// former: `pkg/schedule/operator/metrics.go`. Each that runs is in `operator show`.
fn operator_metrics(cluster: &Cluster) -> String {
    let running = cluster.pd().operators().count();
    let mut counts: SortedMap<(&str, &str), u64> = SortedMap::new();
    for event in cluster.events() {
        let counted = match &event.kind {
            EventKind::OperatorCreated { name, .. } => ("create", name.name()),
            EventKind::OperatorEnded { name, status, .. } => (end_metric(*status), name.name()),
            _ => continue,
        };
        counts.insert(counted, counts.get(&counted).map_or(1, |count| count + 1));
    }
    let mut out = format!(
        "# HELP regionscope_running_operators Operators that are running. No metric of PD.\n\
         # TYPE regionscope_running_operators gauge\n\
         regionscope_running_operators {running}\n\
         # HELP pd_schedule_operators_count Counter of schedule operators.\n\
         # TYPE pd_schedule_operators_count counter"
    );
    for ((event, kind), count) in counts.iter() {
        let labels = format!("event=\"{event}\",type=\"{kind}\"");
        let _ = write!(out, "\npd_schedule_operators_count{{{labels}}} {count}");
    }
    out
}

/// The label `event` of the counter `pd_schedule_operators_count`.
fn end_metric(end: OperatorEnd) -> &'static str {
    match end {
        OperatorEnd::Success => "finish",
        OperatorEnd::Canceled => "cancel",
        OperatorEnd::Replaced => "replace",
        OperatorEnd::Expired => "expire",
        OperatorEnd::Timeout => "timeout",
    }
}

/// The label `type` of the gauge `pd_cluster_status`.
fn store_metric(status: StoreStatus) -> &'static str {
    match status {
        StoreStatus::Up => "store_up_count",
        StoreStatus::Disconnected => "store_disconnected_count",
        StoreStatus::Down => "store_down_count",
        StoreStatus::Offline => "store_offline_count",
        StoreStatus::Tombstone => "store_tombstone_count",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_clusters;

    #[test]
    fn rules_are_shown_all_or_by_group() {
        let cluster = test_clusters::healthy();
        let all = placement_rules(&cluster, None);
        test_clusters::compare("rules.json", &all);
        assert!(!placement_rules(&cluster, Some("pd")).contains("table-45-r"));
        assert!(!placement_rules(&cluster, Some("tiflash")).contains("default"));
        assert_eq!(placement_rules(&cluster, Some("none")), "null");
        let groups = "[\n  {\n    \"id\": \"pd\"\n  },\n  {\n    \"id\": \"tiflash\",\n    \
                      \"index\": 120\n  }\n]";
        assert_eq!(rule_groups(&cluster), groups);
        assert!(replication(&cluster).starts_with("{\n  \"max-replicas\": 3,"));
    }

    #[test]
    fn operators_are_shown_by_every_kind_they_count_as() {
        let cluster = test_clusters::removal_asked();
        let text = operators(&cluster, None);
        assert!(text.contains("admin-remove-peer"), "{text}");
        assert_eq!(operators(&cluster, Some("admin")), text);
        assert_eq!(operators(&cluster, Some("region")), text);
        assert_eq!(operators(&cluster, Some("leader")), "null");
        assert_eq!(operators(&cluster, Some("replica")), "null", "PD knows no such word");
        let one = operator(&cluster, RegionId(20)).expect("it has one");
        assert!(one.starts_with("\"status: RUNNING, operator: admin-remove-peer {"), "{one}");
        let none = operator(&cluster, RegionId(10)).expect_err("it has none");
        assert_eq!(none, "[500] \"[PD:operator:ErrOperatorNotFound]operator not found\"");
    }

    #[test]
    fn the_rules_of_a_region_are_those_that_apply_to_its_keys() {
        // Recorded with pd-ctl 8.5.7 and, without the error's name, 7.1.6.
        let cluster = test_clusters::healthy();
        let of_table = rules_of_region(&cluster, RegionId(20)).expect("PD has it");
        assert!(of_table.contains("\"default\"") && of_table.contains("\"table-45-r\""));
        let other = rules_of_region(&cluster, RegionId(10)).expect("PD has it");
        assert!(!other.contains("\"table-45-r\""), "{other}");
        let unknown = rules_of_region(&cluster, RegionId(99999)).expect_err("it has none");
        assert_eq!(unknown, "[404] \"[PD:region:ErrRegionNotFound]region 99999 not found\"");
    }

    #[test]
    fn metrics_count_regions_stores_and_operators() {
        let text = metrics(&test_clusters::learner_lost());
        test_clusters::compare("metrics.txt", &text);
        let text = metrics(&test_clusters::removal_asked());
        assert!(text.contains("\nregionscope_running_operators 1\n"), "{text}");
        // Prometheus sorts labels. PD: `pkg/schedule/operator/operator_controller.go`.
        let created = "{event=\"create\",type=\"admin-remove-peer\"} 1";
        assert!(text.contains(created), "{text}");
    }
}
