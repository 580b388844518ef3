//! The sentences that open a finding's paragraph in the short report: its name, the evidence that
//! tells most, and the stores, Regions and tables that it concerns.

use sim::StoreId;
use sim::health::{Code, Severity};
use sim::store::StoreStatus;
use text::{rough_duration, text};
use unicode_width::UnicodeWidthStr;

use crate::findings::evidence::{Evidence, FindingEvidence, StoreEvidence, StoreFact, as_printed};
use crate::findings::{Cause, Finding};
use crate::report::Report;
use crate::words::{Wording, capitalize, few_names};

/// The room for evidence other than the states of stores, in columns: three lines of a terminal.
/// The first piece after any counts of errors is printed however long it is.
const EVIDENCE_WIDTH: usize = 230;

/// For how many stores the figures are given. The others are only named.
const MAX_DESCRIBED_STORES: usize = 3;

/// The findings whose evidence is a sample of single peers, Regions, tables or counts, which the
/// short report leaves out.
const SAMPLED: [Code; 7] = [
    Code::DeadLearner,
    Code::DownPeer,
    Code::PendingPeer,
    Code::RecoveryDamage,
    Code::SnapshotCanceled,
    Code::TiflashMissing,
    Code::UnevenStores,
];

/// Describes a finding in sentences without their full stops. They repeat nothing that the first
/// line of the report says, and none of the evidence that earlier paragraphs have `said`.
pub(super) fn describe(
    finding: &Finding,
    report: &Report<'_>,
    said: &[StoreEvidence],
) -> Vec<String> {
    let lang = report.lang;
    let wording = Wording::brief(report.snapshot, lang);
    let silence = describe_silence(finding, report);
    if let (Code::NoMajority, Some(silence)) = (finding.code, &silence) {
        let cause = text!(lang, "summary-lost-majority", silence, count = finding.regions.len());
        return [cause].into_iter().chain(describe_subjects(finding, &[], report)).collect();
    }

    let mut sentences = Vec::new();
    let name = finding.summary(lang);
    let is_name_said = report.headline_finding().is_some_and(|named| named.code == finding.code)
        || (silence.is_some() && finding.specific_summary.is_none());
    if !is_name_said && finding.code.severity() == Severity::Note {
        sentences.push(text!(lang, "summary-note", name));
    } else if !is_name_said {
        sentences.push(capitalize(name, lang));
    }

    let mut unnamed = finding.stores.clone();
    if let Some(silence) = silence {
        sentences.push(silence);
        unnamed.clear();
    } else {
        let new: Vec<_> = store_evidence(finding).filter(|store| !said.contains(store)).collect();
        for (fact, stores) in group_alike(&new).into_iter().take(MAX_DESCRIBED_STORES) {
            sentences.push(StoreEvidence { id: stores[0], fact }.text(wording));
            if stores.len() > 1 {
                let others = name_stores(&stores[1..], report);
                sentences.push(text!(lang, "summary-alike", stores = others));
            }
            unnamed.retain(|id| !stores.contains(id));
        }
    }
    // The last error in a log is only a hint at why a store is down.
    let has_better_cause = finding.code == Code::StoreDown && !finding.causes.is_empty();
    if !has_better_cause && !SAMPLED.contains(&finding.code) {
        sentences.extend(fit_evidence(&finding.evidence, wording));
    }

    // The evidence of these findings names their stores, or their stores' nodes.
    if [Code::GivenUpNodeDeployed, Code::NodeToPrune, Code::AddressShared].contains(&finding.code) {
        unnamed.clear();
    }
    sentences.extend(describe_subjects(finding, &unnamed, report));
    sentences
}

/// The evidence about single stores that is worth a place. That a store is Up is no news, and the
/// log line about a failed lookup has the store's state already.
pub(super) fn store_evidence(finding: &Finding) -> impl Iterator<Item = StoreEvidence> {
    finding.evidence.of_stores.iter().copied().filter(|store| {
        let is_up = matches!(store.fact, StoreFact::State { status: StoreStatus::Up, .. });
        !is_up && finding.code != Code::AddressLookup && !SAMPLED.contains(&finding.code)
    })
}

/// Says for how long the stores of an outage have been silent. `None` for other findings, and
/// unless the files show that of each store.
fn describe_silence(finding: &Finding, report: &Report<'_>) -> Option<String> {
    let Report { snapshot, lang, .. } = *report;
    if ![Code::NoMajority, Code::StoreDown].contains(&finding.code) {
        return None;
    }

    let silent = snapshot.silent_stores();
    let silent_ms = |id: &StoreId| {
        let last = snapshot.stores.get(silent.get(id)?)?.last_heartbeat.filter(|ms| *ms > 0)?;
        snapshot.now_ms?.checked_sub(last).filter(|ms| *ms > 0)
    };
    let times: Vec<u64> = finding.stores.iter().map(silent_ms).collect::<Option<_>>()?;
    let shortest = *times.iter().min()?;
    let mut time = rough_duration(shortest);
    if times.iter().any(|ms| as_printed(*ms) != as_printed(shortest)) {
        time = text!(lang, "summary-at-least", time);
    }
    let stores = name_stores(&finding.stores, report);
    Some(text!(lang, "summary-silent", stores, count = times.len(), time))
}

/// The first few stores with their addresses, as a sentence lists them.
pub(super) fn name_stores(ids: &[StoreId], report: &Report<'_>) -> String {
    let Report { snapshot, lang, .. } = *report;
    few_names(&ids.iter().map(|id| snapshot.describe_store(*id, lang)).collect::<Vec<_>>(), lang)
}

/// Each different fact, with the stores of which it is true.
fn group_alike(evidence: &[StoreEvidence]) -> Vec<(StoreFact, Vec<StoreId>)> {
    let mut groups: Vec<(StoreFact, Vec<StoreId>)> = Vec::new();
    for &StoreEvidence { id, fact } in evidence {
        match groups.iter_mut().find(|(other, _)| *other == fact) {
            Some((_, stores)) => stores.push(id),
            None => groups.push((fact, vec![id])),
        }
    }
    groups
}

/// As many sentences of the evidence that is not about single stores as there is room for.
fn fit_evidence(evidence: &FindingEvidence, wording: Wording<'_>) -> Vec<String> {
    let mut sentences = Vec::new();
    let mut width = 0;
    let mut has_example = false;
    for piece in evidence.general.iter().chain(&evidence.of_logs) {
        let sentence = piece.text(wording);
        width += sentence.width();
        if width > EVIDENCE_WIDTH && has_example {
            sentences.push(text!(wording.lang, "summary-more-evidence"));
            break;
        }
        sentences.push(sentence);
        has_example |= !matches!(piece, Evidence::ErrorCounts { .. });
    }
    sentences
}

/// The sentence that names these `stores` of a finding, counts its Regions, and names its tables if
/// users notice it there. `None` if there is nothing to name.
fn describe_subjects(finding: &Finding, stores: &[StoreId], report: &Report<'_>) -> Option<String> {
    let lang = report.lang;
    let is_outage = finding.code.severity() == Severity::Unavailable;
    // The first line counts the Regions of an outage.
    let count = if is_outage && !report.losses.is_empty() { 0 } else { finding.regions.len() };
    let regions = text!(lang, "report-read-regions", count);
    let of_tables = [Code::DeadLearner, Code::TiflashMissing, Code::RecoveryDamage];
    // Such causes name each table with its own damage.
    let has_damage = finding.causes.iter().any(|cause| matches!(cause, Cause::Damage(_)));
    let names_tables = !has_damage
        && !finding.tables.is_empty()
        && (is_outage || of_tables.contains(&finding.code));
    let tables = few_names(&finding.tables, lang);

    let data = match (count, names_tables) {
        (0, false) => None,
        (0, true) => Some(tables),
        (_, false) => Some(regions),
        (_, true) => Some(text!(lang, "summary-regions-of", regions, tables)),
    };
    let subjects = match (stores, data) {
        ([], data) => data?,
        (_, None) => name_stores(stores, report),
        (_, Some(data)) => text!(lang, "summary-with", data, stores = name_stores(stores, report)),
    };
    Some(text!(lang, "summary-concerns", subjects))
}
