//! The sentences that open a finding's paragraph in the short report: its name, the evidence that
//! tells most, and the stores, Regions and tables that it concerns.

use sim::StoreId;
use sim::health::{Code, Severity};
use sim::store::StoreStatus;
use text::{Lang, rough_duration, text};
use unicode_width::UnicodeWidthStr;

use crate::Report;
use crate::findings::Finding;
use crate::words::{code_name, few_names};

/// The room for evidence other than the states of stores, in columns: three lines of a terminal.
/// Its first sentence is printed however long it is.
const EVIDENCE_WIDTH: usize = 230;

/// Describes a finding in sentences without their full stops. They repeat nothing that the first
/// line of the report says.
pub(super) fn describe(finding: &Finding, report: &Report<'_>) -> Vec<String> {
    let lang = report.lang;
    let silence = describe_silence(finding, report);
    if let (Code::NoMajority, Some(silence)) = (finding.code, &silence) {
        let cause = text!(lang, "summary-lost-majority", silence, count = finding.regions.len());
        return [cause].into_iter().chain(describe_subjects(finding, &[], report)).collect();
    }

    let (of_stores, other_evidence) = split_evidence(finding, report);
    let mut sentences = Vec::new();
    let name = finding.summary(lang);
    let is_name_said = report.headline().contains(name)
        || (silence.is_some() && name == code_name(Code::StoreDown, lang));
    if !is_name_said && finding.code.severity() == Severity::Note {
        sentences.push(text!(lang, "summary-note", name));
    } else if !is_name_said {
        sentences.push(capitalize(name, lang));
    }

    match silence {
        Some(silence) => sentences.push(silence),
        None => sentences.extend(merge_alike(&of_stores, lang)),
    }
    // The last error in a log is only a hint at why a store is down.
    if finding.code != Code::StoreDown || finding.causes.is_empty() {
        sentences.extend(fit_evidence(&other_evidence, lang));
    }

    let said = [&sentences[..], &finding.causes[..]].concat().join(" ");
    let is_said = |id: &&StoreId| {
        let address = report.snapshot.stores.get(id).map(|store| &store.meta.address);
        of_stores.iter().any(|evidence| evidence.id == **id)
            || address.is_some_and(|address| !address.is_empty() && said.contains(address))
    };
    let unnamed: Vec<StoreId> = finding.stores.iter().filter(|id| !is_said(id)).copied().collect();
    sentences.extend(describe_subjects(finding, &unnamed, report));
    sentences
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
    let mut time = rough_duration(*times.iter().min()?);
    if times.iter().any(|ms| rough_duration(*ms) != time) {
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

/// A sentence of evidence about one of a finding's stores.
struct StoreEvidence<'a> {
    id: StoreId,
    store: String,
    sentence: &'a str,
}

impl StoreEvidence<'_> {
    /// The sentence without its store and its numbers, which is equal for stores in a like state.
    fn wording(&self) -> String {
        let without_store = self.sentence.to_lowercase().replace(&self.store.to_lowercase(), "");
        without_store.replace(|c: char| c.is_ascii_digit(), "")
    }
}

/// Splits the evidence that is worth a place into that about single stores, and the rest.
fn split_evidence<'a>(
    finding: &'a Finding,
    report: &Report<'_>,
) -> (Vec<StoreEvidence<'a>>, Vec<&'a str>) {
    let Report { snapshot, lang, .. } = *report;
    let mut of_stores = Vec::new();
    let mut rest = Vec::new();
    // The evidence for these findings is a sample of single peers, Regions, tables or counts.
    let samples = [
        Code::DeadLearner,
        Code::DownPeer,
        Code::PendingPeer,
        Code::RecoveryDamage,
        Code::SnapshotCanceled,
        Code::TiflashMissing,
        Code::UnevenStores,
    ];
    if samples.contains(&finding.code) {
        return (of_stores, rest);
    }

    for sentence in &finding.evidence {
        // Take the last match: a sentence about store 10 contains "store 1" too.
        let mut stores = finding.stores.iter().map(|id| (*id, snapshot.describe_store(*id, lang)));
        let lowercase = sentence.to_lowercase();
        let Some((id, store)) = stores.rfind(|(_, name)| lowercase.contains(&name.to_lowercase()))
        else {
            rest.push(sentence.as_str());
            continue;
        };
        let says_up =
            *sentence == text!(lang, "evidence-store", store, state = StoreStatus::Up.name());
        let repeats = |other: &String| other != sentence && other.contains(sentence);
        if !says_up && !finding.evidence.iter().any(repeats) {
            of_stores.push(StoreEvidence { id, store, sentence });
        }
    }
    (of_stores, rest)
}

/// Keeps the first of the sentences that say the same of several stores, and names the others.
fn merge_alike(evidence: &[StoreEvidence<'_>], lang: Lang) -> Vec<String> {
    let mut sentences = Vec::new();
    let mut wordings = Vec::new();
    for first in evidence {
        let wording = first.wording();
        if wordings.contains(&wording) {
            continue;
        }
        sentences.push(first.sentence.to_owned());

        let alike =
            evidence.iter().filter(|other| other.id != first.id && other.wording() == wording);
        let mut others: Vec<String> = alike.map(|other| other.store.clone()).collect();
        others.dedup();
        if !others.is_empty() {
            sentences.push(text!(lang, "summary-alike", stores = few_names(&others, lang)));
        }
        wordings.push(wording);
    }
    sentences
}

/// As many sentences of evidence as there is room for.
fn fit_evidence(evidence: &[&str], lang: Lang) -> Vec<String> {
    let mut sentences = Vec::new();
    let mut width = 0;
    for sentence in evidence {
        width += sentence.width();
        if width > EVIDENCE_WIDTH && !sentences.is_empty() {
            sentences.push(text!(lang, "summary-more-evidence"));
            break;
        }
        sentences.push((*sentence).to_owned());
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
    let names_tables =
        !finding.tables.is_empty() && (is_outage || of_tables.contains(&finding.code));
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

/// Makes a clause the start of a sentence. In Chinese, the English terms keep their case.
fn capitalize(clause: &str, lang: Lang) -> String {
    let mut text = clause.to_owned();
    if let (Lang::En, Some(first)) = (lang, text.get_mut(..1)) {
        first.make_ascii_uppercase();
    }
    text
}
