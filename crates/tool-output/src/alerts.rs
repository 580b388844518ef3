//! Describes the active Prometheus alerts, for the page and for the console's `alerts` query.
//! An alert is pending until its condition has held long enough, and then fires.

use std::fmt::Write as _;

use sim::monitor::{Alert, AlertRule, AlertValue};
use text::{Lang, text};

use crate::WallClock;

const MAX_LISTED_NODES: usize = 6;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alerts {
    /// The rules that fire, most severe first.
    pub firing: Vec<AlertGroup>,
    /// Closing sentences: that no alert fires, and which alerts are pending.
    pub notes: Vec<String>,
}

/// The alerts of one rule, as Alertmanager groups them into one message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AlertGroup {
    pub rule: AlertRule,
    /// The affected nodes, their values, and the time at which the first alert began.
    pub facts: String,
    /// The rule's subject, and where to look next.
    pub meaning: &'static str,
}

impl Alerts {
    /// Groups the active alerts by rule. `active` is `None` if monitoring has no sample.
    pub fn new(active: Option<&[Alert]>, lang: Lang) -> Alerts {
        let Some(active) = active else {
            let notes = vec![lang.text("alerts-unknown").to_owned()];
            return Alerts { firing: Vec::new(), notes };
        };

        let mut firing = Vec::new();
        let mut pending = Vec::new();
        for rule_alerts in active.chunk_by(|a, b| a.rule == b.rule) {
            let rule = rule_alerts[0].rule;
            let fired: Vec<&Alert> = rule_alerts.iter().filter(|alert| alert.is_firing).collect();
            if fired.is_empty() {
                pending.push(rule.name().to_owned());
            } else {
                let facts = describe_nodes(&fired, lang);
                firing.push(AlertGroup { rule, facts, meaning: rule_meaning(rule, lang) });
            }
        }

        let mut notes = Vec::new();
        if firing.is_empty() {
            notes.push(lang.text("alerts-none").to_owned());
        }
        if !pending.is_empty() {
            notes.push(text!(lang, "alerts-pending", names = lang.list(&pending)));
        }
        Alerts { firing, notes }
    }

    /// The answer to `alerts`.
    pub fn text(&self) -> String {
        let mut out = String::new();
        for AlertGroup { rule, facts, meaning } in &self.firing {
            let _ =
                writeln!(out, "[{}] {}\n  {facts}\n  {meaning}", rule.level().name(), rule.name());
        }
        (out + &self.notes.join("\n")).trim_end().to_owned()
    }
}

/// Lists the nodes and values of one rule's alerts: `tikv-4:20160 (1.21 s) · since 10:05:15`.
fn describe_nodes(alerts: &[&Alert], lang: Lang) -> String {
    let describe = |alert: &&Alert| match &alert.instance {
        Some(node) if alert.value == AlertValue::Failed => node.clone(),
        Some(node) => format!("{node} ({})", format_alert_value(alert.value)),
        None => format!("{} {}", lang.text("alerts-value"), format_alert_value(alert.value)),
    };
    let mut nodes: Vec<String> = alerts.iter().take(MAX_LISTED_NODES).map(describe).collect();
    if alerts.len() > MAX_LISTED_NODES {
        nodes.push(text!(lang, "monitoring-more", more = alerts.len() - MAX_LISTED_NODES));
    }

    let since = alerts.iter().map(|alert| alert.since).min().unwrap_or_default();
    let time = WallClock::at(since).time_of_day()[.."HH:MM:SS".len()].to_owned();
    text!(lang, "alerts-facts", nodes = lang.list(&nodes), time)
}

/// Explains what a rule is about, and where to look next.
fn rule_meaning(rule: AlertRule, lang: Lang) -> &'static str {
    lang.text(match rule {
        AlertRule::TikvIsDown | AlertRule::TiflashIsDown => "alert-store-is-down",
        AlertRule::PdIsDown => "alert-pd-is-down",
        AlertRule::LeaderChange => "alert-leader-change",
        AlertRule::SlowStores => "alert-slow-stores",
        AlertRule::DownStores => "alert-down-stores",
        AlertRule::RegionErrors => "alert-region-errors",
        AlertRule::MissPeers => "alert-miss-peers",
        AlertRule::Unreachable => "alert-unreachable",
        AlertRule::WriteDuration => "alert-write-duration",
        AlertRule::AppendDuration => "alert-append-duration",
        AlertRule::ApplyDuration => "alert-apply-duration",
        AlertRule::DisconnectedStores => "alert-disconnected-stores",
        AlertRule::UnhealthyStores => "alert-unhealthy-stores",
        AlertRule::LowSpaceStores => "alert-low-space-stores",
        AlertRule::DownPeers => "alert-down-peers",
        AlertRule::PendingPeers => "alert-pending-peers",
        AlertRule::ClusterSpace => "alert-cluster-space",
        AlertRule::TikvLowSpace => "alert-tikv-low-space",
        AlertRule::LeaderDrops => "alert-leader-drops",
        AlertRule::QueryDuration => "alert-query-duration",
        AlertRule::Backoffs => "alert-backoffs",
    })
}

/// A value with its unit, as in `1.21 s`.
pub fn format_alert_value(reading: AlertValue) -> String {
    match reading {
        AlertValue::Failed => String::new(),
        AlertValue::Count(count) => count.to_string(),
        AlertValue::Percent(percent) => format!("{percent}%"),
        AlertValue::Duration(ms @ 0..1_000) => format!("{ms} ms"),
        AlertValue::Duration(ms) => {
            let exact = format!("{}.{:03}", ms / 1_000, ms % 1_000);
            format!("{} s", exact.trim_end_matches('0').trim_end_matches('.'))
        }
    }
}
