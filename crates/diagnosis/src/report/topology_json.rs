//! The output of `regionscope plan --json` for a topology.

use serde::Serialize;

use super::plan_json::{FORMAT, ToleranceJson};
use super::survival::TopologyReport;
use crate::survival::{Advice, Outcome, ReplicationSettings, SurvivalRow};

#[derive(Serialize)]
pub struct TopologyJson {
    format: u32,
    verdict: &'static str,
    headline: String,
    settings: SettingsJson,
    settings_from: &'static str,
    rows: Vec<RowJson>,
    /// Its counts are of example Regions.
    tolerance: Vec<ToleranceJson>,
    notes: Vec<String>,
    refused_by_tiup: Vec<String>,
    not_judged: Vec<String>,
    not_simulated: Vec<String>,
}

#[derive(Serialize)]
struct SettingsJson {
    max_replicas: u64,
    location_labels: Vec<String>,
    isolation_level: String,
}

#[derive(Serialize)]
struct RowJson {
    /// `None` for the machines.
    label: Option<String>,
    failed_groups: usize,
    tikv: &'static str,
    pd: &'static str,
    tidb: Option<&'static str>,
    tiflash: Option<&'static str>,
    helps: Option<SettingsJson>,
}

impl TopologyJson {
    pub fn from_report(report: &TopologyReport<'_>) -> TopologyJson {
        let TopologyReport { input, check, lang, .. } = *report;
        let rows = check.survival.rows.iter().zip(check.advice());
        let unsimulated = check.unsimulated_settings().into_iter();
        TopologyJson {
            format: FORMAT,
            verdict: "topology",
            headline: check.survival.headline(lang),
            settings: SettingsJson::new(ReplicationSettings::from_topology(&check.topology)),
            settings_from: if input.has_pd_settings() { "pd" } else { "file" },
            rows: rows.map(|(row, advice)| RowJson::new(row, advice)).collect(),
            tolerance: check.tolerance().into_iter().map(ToleranceJson::from_level).collect(),
            notes: [input.settings_notes(lang), check.notes(lang)].concat(),
            refused_by_tiup: check.refusal_texts(lang),
            not_judged: check.unjudged_names(),
            not_simulated: unsimulated.map(|setting| setting.name.clone()).collect(),
        }
    }
}

impl SettingsJson {
    fn new(settings: ReplicationSettings) -> SettingsJson {
        let ReplicationSettings { max_replicas, location_labels, isolation_level } = settings;
        SettingsJson { max_replicas, location_labels, isolation_level }
    }
}

impl RowJson {
    fn new(row: &SurvivalRow, advice: Option<Advice>) -> RowJson {
        let helps = match advice {
            Some(Advice::Change(change)) => Some(SettingsJson::new(change.settings)),
            Some(Advice::MoreGroups(_) | Advice::Nothing) | None => None,
        };
        RowJson {
            label: row.level.label().map(str::to_owned),
            failed_groups: if row.is_pair { 2 } else { 1 },
            tikv: outcome_name(&row.regions),
            pd: outcome_name(&row.pd),
            tidb: row.tidb.as_ref().map(outcome_name),
            tiflash: row.tiflash.as_ref().map(outcome_name),
            helps,
        }
    }
}

fn outcome_name(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Survives => "survives",
        Outcome::Unknown(_) => "unknown",
        Outcome::Lost(_) => "lost",
    }
}
