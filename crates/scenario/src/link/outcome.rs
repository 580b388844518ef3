//! The outcome that a link carries, to tell when a later version ends the run differently.
//!
//! It follows the run file in the link's text, with one line per cluster:
//!
//! ```text
//! outcome
//! solved 1 recovered 0 leaderless 0 …
//! ```
//!
//! It holds results that users see. Event fingerprints and running totals, such as failed writes,
//! change with every correction of timing, and are left out. Only the measures that both versions
//! know are compared, so one can be added without a new link version. Never redefine a name.
//! The exception is [`TIMESTAMPS`].

use sim::event::RecoveryStage;
use sim::sorted::SortedMap;
use sim::store::StoreState;
use text::{Lang, text};

use crate::file::Text;
use crate::run::record::Record;
use crate::run::{Outcome, Run};

/// The line between the run file and the outcome.
pub(super) const SEPARATOR: &str = "\noutcome\n";

/// The measure of whether TiDB gets timestamps. A link without it was made when clients wrote
/// without PD, so it counts as having said yes.
const TIMESTAMPS: &str = "timestamps";

/// How a run ended when its link was made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedOutcome {
    record: Record,
    clusters: Vec<SortedMap<String, u64>>,
}

impl RecordedOutcome {
    /// Reads the lines after [`SEPARATOR`].
    pub(super) fn read(text: &str, record: &Record) -> Option<RecordedOutcome> {
        let cluster = |line: &str| -> Option<SortedMap<String, u64>> {
            let words: Vec<&str> = line.split(' ').collect();
            let measure = |pair: &[&str]| Some((pair[0].to_owned(), pair.get(1)?.parse().ok()?));
            let mut measures: SortedMap<_, _> =
                words.chunks(2).map(measure).collect::<Option<_>>()?;
            measures.entry(TIMESTAMPS.to_owned()).or_insert(1);
            Some(measures)
        };
        let clusters: Vec<_> = text.lines().map(cluster).collect::<Option<_>>()?;
        (clusters.len() == record.worlds.len())
            .then(|| RecordedOutcome { record: record.clone(), clusters })
    }

    /// The notice that lists the differences of a finished replay. `None` if there are none, or if
    /// `run` is not the link's run at its end.
    pub fn notice(&self, run: &Run) -> Option<Text> {
        if !is_at_end(run, &self.record) {
            return None;
        }
        let mut changes = Vec::new();
        for ((index, recorded), cluster) in self.clusters.iter().enumerate().zip('A'..) {
            for measure in measures(run, index) {
                let before = recorded.get(measure.name).filter(|before| **before != measure.value);
                changes.extend(before.map(|before| (cluster.to_string(), measure, *before)));
            }
        }
        let sentences = |lang: Lang| {
            let mut sentences = vec![lang.text("outcome-differs").to_owned()];
            for (cluster, measure, before) in &changes {
                let what = lang.text(measure.label);
                let [before, now] = [*before, measure.value].map(|value| measure.show(value, lang));
                sentences.push(text!(lang, "outcome-change", cluster, what, before, now));
            }
            sentences.join(if lang == Lang::Zh { "" } else { " " })
        };
        (!changes.is_empty()).then(|| Text::of(sentences))
    }
}

/// The text that follows the run file. Empty unless `run` stands at the end of `record`.
pub(super) fn write(run: &Run, record: &Record) -> String {
    if !is_at_end(run, record) {
        return String::new();
    }
    let pair = |Measure { name, value, .. }| format!("{name} {value}");
    let line = |index| measures(run, index).into_iter().map(pair).collect::<Vec<_>>().join(" ");
    SEPARATOR.to_owned() + &(0..run.worlds().len()).map(line).collect::<Vec<_>>().join("\n")
}

fn is_at_end(run: &Run, record: &Record) -> bool {
    run.record() == record && !run.is_under_way()
}

/// One result of a cluster: a count, or a flag as 0 or 1.
struct Measure {
    /// The name in links.
    name: &'static str,
    /// The key of the name on the screen.
    label: &'static str,
    value: u64,
    is_flag: bool,
}

impl Measure {
    fn show(&self, value: u64, lang: Lang) -> String {
        match (self.is_flag, value) {
            (true, 0) => lang.text("outcome-no").to_owned(),
            (true, _) => lang.text("outcome-yes").to_owned(),
            (false, _) => value.to_string(),
        }
    }
}

fn measures(run: &Run, index: usize) -> Vec<Measure> {
    let flag = |name, label, on: bool| Measure { name, label, value: on.into(), is_flag: true };
    let count = |name, label, n: usize| Measure { name, label, value: n as u64, is_flag: false };
    let cluster = &run.worlds()[index].cluster;
    let (stage, stats) = (cluster.pd().recovery().stage(), cluster.client_stats());
    let tables = || cluster.tidb().tables();
    let stores = |state| cluster.pd().stores().values().filter(|s| s.state == state).count();
    let answers = run.issued().iter().map(|issued| &issued.outcomes[index]);
    let refused = answers.filter(|answer| matches!(answer, Some(Outcome::Refused(_))));
    vec![
        flag("solved", "outcome-solved", run.attempt(index).is_some_and(|a| a.is_met())),
        flag("recovered", "outcome-recovered", stage == RecoveryStage::Finished),
        flag("failed", "outcome-recovery-failed", stage == RecoveryStage::Failed),
        count("leaderless", "outcome-leaderless", cluster.leaderless().count()),
        count("lost", "outcome-lost", tables().filter(|t| 0 < stats.lost_in(t.id)).count()),
        count("empty", "outcome-empty", tables().map(|t| stats.created_empty_in(t.id)).sum()),
        count("tiflash", "outcome-tiflash", tables().filter(|t| t.awaits_tiflash()).count()),
        count("dead", "outcome-dead-peers", cluster.dead_peers().len()),
        count("loops", "outcome-loops", cluster.orphaned_resolve_loops().len()),
        count("running", "outcome-running", cluster.stores().filter(|s| s.is_running()).count()),
        count("offline", "outcome-offline", stores(StoreState::Offline)),
        count("tombstone", "outcome-tombstone", stores(StoreState::Tombstone)),
        count("refused", "outcome-refused", refused.count()),
        flag(TIMESTAMPS, "outcome-timestamps", cluster.pd().gives_timestamps()),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::library;

    #[test]
    fn a_link_from_when_clients_needed_no_pd_gets_a_notice_if_pd_is_stopped() {
        for (id, is_wrong) in [("what-pd-knows", true), ("majority", false)] {
            let run = Run::at_task(library::load(id).expect("it is a lesson"));
            let written = write(&run, run.record());
            let today = written.strip_prefix(SEPARATOR).expect("the run is at its end");
            let earlier = today.split_once(" timestamps ").expect("it is the last measure").0;
            let notice = |text| RecordedOutcome::read(text, run.record())?.notice(&run);
            assert_eq!(notice(today), None);
            assert_eq!(notice(earlier).is_some(), is_wrong, "{id}");
        }
    }
}
