//! The stages of a finding's TiFlash replicas in a report: one sentence in the short report, and
//! all five stages in the full one, on the page and in JSON.

use serde_json::{Value, json};
use sim::StoreId;
use text::{Lang, text};

use crate::facts::repairs_off::RepairsOff;
use crate::findings::tiflash::stages::{
    ReplicaStages, StageCause, StageCount, StageList, StageStatus,
};
use crate::findings::{Cause, Finding};
use crate::words::{Wording, few_names, join_sentences};

/// For how many groups of tables the short report names the stage.
const MAX_BRIEF_GROUPS: usize = 3;

impl Finding {
    /// The list of stages of each group of tables.
    pub fn stage_lists(&self, wording: Wording<'_>) -> Vec<StageList> {
        let names = |ids: &[StoreId]| wording.stores(ids);
        let list =
            |group| StageList::new(group, &table_names(group, wording), &names, wording.lang);
        self.replica_stages.iter().map(list).collect()
    }
}

/// Says at which stage each group of a finding's tables is, the stuck ones first. The cause is left
/// out if one of the `printed` causes tells it in more detail.
pub(super) fn brief_sentences(
    finding: &Finding,
    printed: &[&Cause],
    wording: Wording<'_>,
) -> Vec<String> {
    let (stuck, others): (Vec<_>, Vec<_>) =
        finding.replica_stages.iter().partition(|group| group.stuck().is_some());
    let sentence = |group: &ReplicaStages| {
        let status = group.current()?;
        let tables = table_names(group, wording);
        let is_told = |own: &StageCause| printed.iter().any(|cause| is_detail_of(cause, own));
        Some(if status.cause.as_ref().is_some_and(is_told) {
            status.position_text(&tables, wording.lang)
        } else {
            status.text(&tables, &|ids| wording.stores(ids), wording.lang)
        })
    };
    stuck.into_iter().chain(others).filter_map(sentence).take(MAX_BRIEF_GROUPS).collect()
}

/// Whether a finding's `cause` says all that the cause of a stage does.
fn is_detail_of(cause: &Cause, of_stage: &StageCause) -> bool {
    matches!(
        (of_stage, cause),
        (StageCause::NoRule, Cause::NoTiflashRule(_))
            | (
                StageCause::RuleOverridden,
                Cause::GroupOverridesTiflash { .. } | Cause::RuleOverridesTiflash { .. }
            )
            | (StageCause::Setting(RepairsOff::Halted), Cause::SchedulingHalted)
            | (StageCause::Setting(RepairsOff::LimitZero), Cause::ReplicaLimitZero)
            | (StageCause::TooFewStores(_), Cause::FewStores { .. })
            | (StageCause::LowSpace(_), Cause::LowSpace(_))
            | (StageCause::EarlierMove, Cause::BehindOfflinePeer)
            | (StageCause::NoProgress, Cause::NoProgress)
    )
}

/// A line for each stage of a `list`, with its state, its count and its cause.
pub(super) fn numbered_lines(list: &StageList, lang: Lang) -> Vec<String> {
    let mut lines = Vec::new();
    for (row, number) in list.rows.iter().zip(1..) {
        let mut line = text!(lang, "stage-line", number, title = row.title, state = row.state_text);
        if let Some(count) = &row.count {
            line = text!(lang, "stage-line-with-count", line, count);
        }
        if let Some(cause) = &row.cause {
            line = join_sentences(&line, cause, lang);
        }
        lines.push(line);
    }
    lines
}

/// An object for each group of a finding's tables.
pub(super) fn json(finding: &Finding, wording: Wording<'_>) -> Value {
    let group_json = |group: &ReplicaStages| {
        let stages = group.statuses.iter().map(|status| status_json(status, wording));
        json!({
            "tables": wording.snapshot.table_labels(&group.tables, wording.lang),
            "stuck": group.stuck().map(|status| status.stage.name()),
            "stages": stages.collect::<Value>(),
        })
    };
    finding.replica_stages.iter().map(group_json).collect()
}

fn status_json(status: &StageStatus, wording: Wording<'_>) -> Value {
    let mut object = json!({
        "stage": status.stage.name(),
        "state": status.state.name(),
        "cause": status.cause_clause(&|ids| wording.stores(ids), wording.lang),
    });
    match status.count {
        Some(StageCount::Replicas(count)) => object["replicas"] = count.into(),
        Some(StageCount::Regions { done, total }) => {
            object["regions_done"] = done.into();
            object["regions"] = total.into();
        }
        Some(StageCount::Progress(progress_bp)) => object["percent"] = (progress_bp / 100).into(),
        None => {}
    }
    object
}

fn table_names(group: &ReplicaStages, wording: Wording<'_>) -> String {
    few_names(&wording.snapshot.table_labels(&group.tables, wording.lang), wording.lang)
}
