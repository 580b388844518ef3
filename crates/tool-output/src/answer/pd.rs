//! Operators, unsafe recovery, configuration and metrics, as PD and pd-ctl print them.

use std::fmt::Write as _;

use commands::rule_json;
use serde_json::{Value, json};
use sim::event::OperatorEnd;
use sim::pd::operators::operator::{Operator, OperatorKind};
use sim::pd::records::region_check::RegionCheck;
use sim::placement::RuleGroup;
use sim::replication::DrState;
use sim::sorted::SortedMap;
use sim::store::StoreStatus;
use sim::{Cluster, EventKind, Refusal, RegionId};

use super::pretty_json;
use crate::WallClock;
use crate::recovery_stage::stage_json;

const SHOWN_KINDS: [&str; 3] = OperatorKind::SHOWN;

/// `pd-ctl operator show [kind]`. With a kind, PD creates the list only for a match, so an empty
/// result is `null`.
pub fn operators(cluster: &Cluster, kind: Option<&str>) -> String {
    let is_shown = |operator: &&Operator| {
        kind.is_none_or(|kind| SHOWN_KINDS.contains(&kind) && operator.flags().contains(&kind))
    };
    let shown = cluster.pd().operators().filter(is_shown);
    let shown: Vec<Value> = shown.map(|operator| json!(describe_operator(operator))).collect();
    if kind.is_some() && shown.is_empty() {
        return Value::Null.to_string();
    }
    pretty_json(&shown.into())
}

/// `pd-ctl operator check 52973`: a Region's running operator, or else its most recent one.
///
/// # Errors
/// PD knows of no operator for the Region.
pub fn operator(cluster: &Cluster, region: RegionId) -> Result<String, String> {
    let format_status = |status, operator: &Operator, suffix| {
        json!(format!("status: {status}, operator: {}{suffix}", describe_operator(operator)))
            .to_string()
    };
    if let Some(operator) = cluster.pd().operator(region) {
        return Ok(format_status("RUNNING", operator, ""));
    }

    let no_operator = || Refusal::NoOperator(region).text(cluster.behaviors().answer_words);
    let (end, operator) =
        cluster.pd().last_operator(cluster.now(), region).ok_or_else(no_operator)?;
    Ok(match end {
        OperatorEnd::Success => format_status("SUCCESS", operator, " finished"),
        OperatorEnd::Timeout => format_status("TIMEOUT", operator, " timeout"),
        OperatorEnd::Canceled => format_status("CANCEL", operator, ""),
        OperatorEnd::Replaced => format_status("REPLACE", operator, ""),
        OperatorEnd::Expired => format_status("TIMEOUT", operator, ""),
    })
}

fn describe_operator(operator: &Operator) -> String {
    operator.show(|at| WallClock::at(at).go_format(at))
}

/// `curl …/pd/api/v1/replication_mode/status`. PD: `GetReplicationStatusHTTP`.
pub fn replication_status(cluster: &Cluster) -> String {
    let replication = cluster.pd().replication();
    // In `majority` mode there is no status, but PD still prints the fields, with empty values.
    let status = replication.status();
    let mut fields = json!({
        "label_key": if status.is_some() { replication.label_key() } else { "" },
        "state": status.map_or("", |status| status.state.name()),
    });
    if let Some(status) = status {
        fields["state_id"] = json!(status.state_id);
    }
    let is_consistent = status.is_some_and(|status| status.state != DrState::SyncRecover);
    fields["acid_consistent"] = json!(is_consistent);
    pretty_json(&json!({"mode": replication.mode().name(), "dr-auto-sync": fields}))
}

/// pd-ctl's error message while PD is unavailable; `None` if PD answers.
pub fn pd_unavailable_error(cluster: &Cluster) -> Option<String> {
    cluster.pd().unavailable_reason().map(|fault| fault.to_string())
}

/// `pd-ctl unsafe remove-failed-stores show`.
///
/// # Errors
/// The release has no online unsafe recovery.
pub fn recovery(cluster: &Cluster) -> Result<String, String> {
    cluster.pd().recovery().check_online().map_err(|refusal| refusal.to_string())?;
    Ok(pretty_json(&recovery_json(cluster)))
}

/// The array that `unsafe remove-failed-stores show` prints.
pub fn recovery_json(cluster: &Cluster) -> Value {
    let stages = cluster.pd().recovery().show(cluster.now());
    stages.iter().map(stage_json).collect()
}

/// `pd-ctl config show replication`. PD: `ReplicationConfig`.
pub fn replication(cluster: &Cluster) -> String {
    pretty_json(&replication_json(cluster))
}

/// The `replication` section of the configuration, most of which comes from the default rule.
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
    // PD answers `null` for an unknown group.
    if group.is_some() && shown.is_empty() {
        return Value::Null.to_string();
    }
    pretty_json(&shown.into())
}

/// `pd-ctl config placement-rules show --region=52973`. PD: `GetRulesByRegion`.
///
/// # Errors
/// PD has no such Region.
pub fn rules_of_region(cluster: &Cluster, region: RegionId) -> Result<String, String> {
    let Some(info) = cluster.pd().region(region) else {
        return Err(Refusal::text_of_missing_region(region, cluster.behaviors().answer_words));
    };
    Ok(match cluster.pd().rules_for(&info.region) {
        Some(rules) => pretty_json(&rules.iter().map(|rule| rule_json(rule)).collect()),
        None => Value::Null.to_string(),
    })
}

/// `pd-ctl config placement-rules rule-group show`.
pub fn rule_groups(cluster: &Cluster) -> String {
    pretty_json(&cluster.pd().rule_groups().iter().map(group_json).collect())
}

/// A placement rule group. Like PD, this omits fields that have their default value.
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

/// `pd-ctl scheduler show`. Lists only the schedulers that are simulated.
pub fn schedulers(cluster: &Cluster) -> String {
    pretty_json(&cluster.pd().schedulers().collect())
}

/// `metrics pd`: PD's gauges in Prometheus's text format. PD: `pkg/statistics`.
pub fn metrics(cluster: &Cluster) -> String {
    let mut out = String::new();
    let mut write_gauge = |name: &str, help: &str, values: &[(&str, u64)]| {
        let _ = writeln!(out, "# HELP {name} {help}\n# TYPE {name} gauge");
        for (label, value) in values {
            let _ = writeln!(out, "{name}{{type=\"{label}\"}} {value}");
        }
    };

    let region_count = |check| cluster.pd().regions_with(check).count() as u64;
    let regions = RegionCheck::ALL.map(|check| (check.metric(), region_count(check)));
    write_gauge("pd_regions_status", "Status of the regions.", &regions);

    let store_count = |status| {
        let records = cluster.pd().stores().values();
        records.filter(|record| record.status(cluster.now()) == status).count() as u64
    };
    let stores = StoreStatus::ALL.map(|status| (store_status_label(status), store_count(status)));
    write_gauge("pd_cluster_status", "Status of the cluster.", &stores);

    out + &operator_metrics(cluster)
}

/// PD's counter of operators by event and type (PD: `pkg/schedule/operator/metrics.go`), and a
/// gauge of the running operators, which the real PD does not have.
fn operator_metrics(cluster: &Cluster) -> String {
    let running = cluster.pd().operators().count();
    let mut counts: SortedMap<(&str, &str), u64> = SortedMap::new();
    for event in cluster.events() {
        let key = match &event.kind {
            EventKind::OperatorCreated { name, .. } => ("create", name.name()),
            EventKind::OperatorEnded { name, status, .. } => {
                (operator_event_label(*status), name.name())
            }
            _ => continue,
        };
        counts.insert(key, counts.get(&key).map_or(1, |count| count + 1));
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
fn operator_event_label(end: OperatorEnd) -> &'static str {
    match end {
        OperatorEnd::Success => "finish",
        OperatorEnd::Canceled => "cancel",
        OperatorEnd::Replaced => "replace",
        OperatorEnd::Expired => "expire",
        OperatorEnd::Timeout => "timeout",
    }
}

/// The label `type` of the gauge `pd_cluster_status`.
fn store_status_label(status: StoreStatus) -> &'static str {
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
        test_clusters::assert_golden("rules.json", &all);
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
        test_clusters::assert_golden("metrics.txt", &text);
        let text = metrics(&test_clusters::removal_asked());
        assert!(text.contains("\nregionscope_running_operators 1\n"), "{text}");
        // Prometheus sorts labels. PD: `pkg/schedule/operator/operator_controller.go`.
        let created = "{event=\"create\",type=\"admin-remove-peer\"} 1";
        assert!(text.contains(created), "{text}");
    }
}
