//! The outcome that a link carries, to tell when a later version ends the run differently.
//!
//! It follows the run file in the link's text, with one line per cluster:
//!
//! ```text
//! outcome
//! solved 1 recovered 0 leaderless 0 …
//! ```
//!
//! Each line has *measures*: named results that users see. Event fingerprints and running totals,
//! such as failed writes, change with every correction of timing, and are left out. Only measures
//! that both versions know are compared (except for [`TIMESTAMPS`]), so a measure can be added
//! without a new link version. Never redefine a name.

use sim::event::RecoveryStage;
use sim::sorted::SortedMap;
use sim::store::StoreState;
use text::{Lang, text};

use crate::bilingual::Text;
use crate::run::record::RunRecord;
use crate::run::{ConsoleOutcome, Run};

/// The line between the run file and the outcome.
pub(super) const SEPARATOR: &str = "\noutcome\n";

/// The measure of whether TiDB gets timestamps. A link without it was made by a version in which
/// clients wrote without PD, so it defaults to yes.
const TIMESTAMPS: &str = "timestamps";

/// How a run ended when its link was made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedOutcome {
    record: RunRecord,
    /// For each cluster, the value of each measure by name.
    clusters: Vec<SortedMap<String, u64>>,
}

impl RecordedOutcome {
    /// Parses the lines after [`SEPARATOR`]. `None` if they are malformed, or are not one for each
    /// cluster of `record`.
    pub(super) fn parse(text: &str, record: &RunRecord) -> Option<RecordedOutcome> {
        let mut clusters = Vec::new();
        for line in text.lines() {
            let mut measures = SortedMap::new();
            let mut words = line.split(' ');
            while let Some(name) = words.next() {
                measures.insert(name.to_owned(), words.next()?.parse().ok()?);
            }
            // Links from before this measure existed come from a simulator whose clients never
            // lacked timestamps.
            measures.entry(TIMESTAMPS.to_owned()).or_insert(u64::from(true));
            clusters.push(measures);
        }
        (clusters.len() == record.clusters.len())
            .then(|| RecordedOutcome { record: record.clone(), clusters })
    }

    /// A notice that lists the measures in which the replayed `run` differs from the link. `None`
    /// if it does not differ, or is not the link's run at its end.
    pub fn notice(&self, run: &Run) -> Option<Text> {
        if !is_at_end(run, &self.record) {
            return None;
        }

        let mut changes = Vec::new();
        for ((cluster_index, recorded), letter) in self.clusters.iter().enumerate().zip('A'..) {
            for measure in measure_cluster(run, cluster_index) {
                // A measure that the link lacks was added later, and cannot be compared.
                if let Some(&before) = recorded.get(measure.name)
                    && before != measure.value
                {
                    changes.push((letter.to_string(), measure, before));
                }
            }
        }
        if changes.is_empty() {
            return None;
        }

        Some(Text::from_fn(|lang| {
            let mut sentences = vec![lang.text("outcome-differs").to_owned()];
            for (cluster, measure, before) in &changes {
                let what = lang.text(measure.label_key);
                let [before, now] =
                    [*before, measure.value].map(|value| measure.format_value(value, lang));
                sentences.push(text!(lang, "outcome-change", cluster, what, before, now));
            }
            // Chinese puts no space between sentences.
            sentences.join(if lang == Lang::Zh { "" } else { " " })
        }))
    }
}

/// Formats the outcome that follows the run file. Empty unless `run` is at the end of `record`.
pub(super) fn format_outcome(run: &Run, record: &RunRecord) -> String {
    if !is_at_end(run, record) {
        return String::new();
    }
    let format_measure = |OutcomeMeasure { name, value, .. }| format!("{name} {value}");
    let format_line = |cluster_index| {
        let measures = measure_cluster(run, cluster_index).into_iter();
        measures.map(format_measure).collect::<Vec<_>>().join(" ")
    };
    let lines: Vec<String> = (0..run.clusters().len()).map(format_line).collect();
    SEPARATOR.to_owned() + &lines.join("\n")
}

fn is_at_end(run: &Run, record: &RunRecord) -> bool {
    run.record() == record && !run.is_mid_moment()
}

/// One result of a cluster: a count, or a flag as 0 or 1.
struct OutcomeMeasure {
    /// The name in links.
    name: &'static str,
    /// The text key of the name on the screen.
    label_key: &'static str,
    value: u64,
    is_flag: bool,
}

impl OutcomeMeasure {
    fn format_value(&self, value: u64, lang: Lang) -> String {
        match (self.is_flag, value) {
            (true, 0) => lang.text("outcome-no").to_owned(),
            (true, _) => lang.text("outcome-yes").to_owned(),
            (false, _) => value.to_string(),
        }
    }
}

/// The current value of every measure in one cluster of the run.
fn measure_cluster(run: &Run, cluster_index: usize) -> Vec<OutcomeMeasure> {
    let flag = |name, label_key, is_set: bool| OutcomeMeasure {
        name,
        label_key,
        value: is_set.into(),
        is_flag: true,
    };
    let count = |name, label_key, count: usize| OutcomeMeasure {
        name,
        label_key,
        value: count as u64,
        is_flag: false,
    };

    // Gather the values. The list at the end gives each its name in links, and its label.
    let cluster = &run.clusters()[cluster_index].cluster;
    let stage = cluster.pd().recovery().stage();
    let stats = cluster.client_stats();
    let is_solved = run.attempt(cluster_index).is_some_and(|attempt| attempt.is_met());
    let tables = || cluster.tidb().tables();
    let tables_with_lost_writes =
        tables().filter(|table| stats.lost_in_table(table.id) > 0).count();
    let regions_created_empty: usize = tables().map(|table| stats.created_empty_in(table.id)).sum();
    let tables_awaiting_tiflash = tables().filter(|table| table.awaits_tiflash()).count();
    let running_stores = cluster.stores().filter(|store| store.is_running()).count();
    let stores_in =
        |state| cluster.pd().stores().values().filter(|store| store.state == state).count();
    let answers = run.issued().iter().map(|issued| &issued.outcomes[cluster_index]);
    let refused = answers.filter(|answer| matches!(answer, Some(ConsoleOutcome::Refused(_))));

    vec![
        flag("solved", "outcome-solved", is_solved),
        flag("recovered", "outcome-recovered", stage == RecoveryStage::Finished),
        flag("failed", "outcome-recovery-failed", stage == RecoveryStage::Failed),
        count("leaderless", "outcome-leaderless", cluster.leaderless().count()),
        count("lost", "outcome-lost", tables_with_lost_writes),
        count("empty", "outcome-empty", regions_created_empty),
        count("tiflash", "outcome-tiflash", tables_awaiting_tiflash),
        // The name `dead` is taken: links up to 0.2.0 have it, with another definition.
        count("dead-peers", "outcome-dead-peers", cluster.dead_peers().len()),
        count("loops", "outcome-loops", cluster.orphaned_resolve_loops().len()),
        count("running", "outcome-running", running_stores),
        count("offline", "outcome-offline", stores_in(StoreState::Offline)),
        count("tombstone", "outcome-tombstone", stores_in(StoreState::Tombstone)),
        count("refused", "outcome-refused", refused.count()),
        flag(TIMESTAMPS, "outcome-timestamps", cluster.pd().gives_timestamps()),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::library;

    #[test]
    fn dead_peers_are_compared_only_under_their_current_name() {
        let run = Run::at_exercise_start(library::load("majority").expect("it is a lesson"));
        let notice = |text| RecordedOutcome::parse(text, run.record()).expect(text).notice(&run);

        assert_eq!(notice("dead 99"), None);
        assert!(notice("dead-peers 99").is_some());
    }

    #[test]
    fn a_link_from_when_clients_needed_no_pd_gets_a_notice_if_pd_is_stopped() {
        for (id, is_wrong) in [("what-pd-knows", true), ("majority", false)] {
            let run = Run::at_exercise_start(library::load(id).expect("it is a lesson"));
            let written = format_outcome(&run, run.record());
            let today = written.strip_prefix(SEPARATOR).expect("the run is at its end");
            let earlier = today.split_once(" timestamps ").expect("it is the last measure").0;
            let notice = |text| RecordedOutcome::parse(text, run.record())?.notice(&run);
            assert_eq!(notice(today), None);
            assert_eq!(notice(earlier).is_some(), is_wrong, "{id}");
        }
    }
}
