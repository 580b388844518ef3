//! An on-call *drill*: the student has to find and repair an unknown fault. Until the *debrief*,
//! which judges the attempt, the cluster is hidden: the page shows only the symptoms and what the
//! real tools would show, and refuses requests that only a simulator could serve.

use course::Drill;
use course::drill::{SkippedDrill, dealt_exercise_key};
use scenario::{Request, Run, RunRecord, SavedRun, Text};
use sim::Cluster;
use text::Lang;

use super::debrief::DebriefState;
use crate::choices::console::answer_entries;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DrillMsg {
    /// The student names the cause, by the ID of the drill that has it.
    NameCause(&'static str),
    Restart,
    /// Do a slice of the work of dealing a drill on a user's cluster.
    DealSlice,
}

/// The state of an open drill, apart from its run.
pub struct DrillState {
    pub drill: Drill,
    pub symptoms: DrillSymptoms,
    /// The causes to choose from, each with the ID of its drill.
    pub causes: Vec<(&'static str, Text)>,
    /// `None` until the drill is finished.
    pub debrief: Option<Box<DebriefState>>,
    /// The run up to the moment at which the student takes over.
    pub(crate) start: RunRecord,
    /// The key under which the progress lists a dealt drill, among the lessons.
    pub(crate) dealt_key: Option<String>,
    /// The drills that are not dealt on this one's cluster.
    pub skipped: Vec<SkippedDrill>,
    /// The address of the drill to offer after the debrief.
    pub next_href: Option<String>,
    /// The address at which a trainer adds drills on this one's cluster to a course.
    pub add_to_course_href: Option<String>,
}

/// The moment at which the student takes over.
pub(crate) struct DrillStart {
    record: RunRecord,
    symptoms: DrillSymptoms,
}

impl DrillStart {
    pub(crate) fn from_run(run: &Run) -> DrillStart {
        DrillStart { record: run.record().clone(), symptoms: DrillSymptoms::from_run(run) }
    }
}

impl DrillState {
    pub(crate) fn new(drill: Drill, start: DrillStart, next_href: Option<String>) -> DrillState {
        DrillState {
            dealt_key: dealt_exercise_key(&drill.scenario),
            drill,
            symptoms: start.symptoms,
            causes: course::drill::causes(),
            debrief: None,
            start: start.record,
            skipped: Vec::new(),
            next_href,
            add_to_course_href: None,
        }
    }

    pub(crate) fn run_at_start(&self) -> SavedRun {
        let scenario = self.drill.scenario.clone();
        SavedRun { scenario, record: self.start.clone(), viewed_at: None }
    }
}

/// Whether the student has begun a repair, or has done harm while investigating, for example by
/// starting a given-up store. A restart of the drill then counts as a second attempt.
pub fn has_repaired_or_harmed(run: &Run) -> bool {
    run.is_repair_begun() || run.attempt(0).is_some_and(|attempt| attempt.is_lost())
}

/// The alerts and complaints with which a drill begins. They come from the simulated cluster.
pub struct DrillSymptoms {
    /// The names of the alerts that fire, gravest first.
    pub alerts: Vec<&'static str>,
    /// The failing query and its answer, as a user has pasted them into the ticket.
    pub ticket_query: Option<(String, String)>,
}

impl DrillSymptoms {
    /// Collects the symptoms from the run at the moment at which the student takes over.
    fn from_run(run: &Run) -> DrillSymptoms {
        let cluster = &run.clusters()[0].cluster;
        let mut alerts: Vec<_> =
            cluster.monitor().firing_alerts().map(|alert| alert.rule.name()).collect();
        // A rule fires once for each instance that it affects, but is listed only once.
        alerts.dedup();
        DrillSymptoms {
            alerts,
            ticket_query: closing_query(run).or_else(|| failing_tiflash_query(cluster)),
        }
    }
}

/// The query with which the drill's story ends, if it ends with one, and its answer.
fn closing_query(run: &Run) -> Option<(String, String)> {
    let last = run.issued().last()?;
    if !matches!(last.request, Request::Query(_)) {
        return None;
    }

    // The query is answered in English, as by the real tools. A drill has one cluster, and so there
    // is one entry.
    let answer = answer_entries(run, run.issued().len() - 1, Lang::En).pop()?;
    Some((run.command_text(&last.request), answer.text))
}

/// A query that TiFlash cannot answer, and its error, for the drill's ticket. It is built here
/// because it needs a session variable, which the console's commands cannot set.
fn failing_tiflash_query(cluster: &Cluster) -> Option<(String, String)> {
    for table in cluster.tidb().tables().filter(|table| table.awaits_tiflash()) {
        if let Err(error) = cluster.query_tiflash(table.id) {
            let engines = "SET tidb_isolation_read_engines = 'tiflash';";
            let query = format!("{engines} SELECT COUNT(*) FROM {};", table.name);
            return Some((query, error.to_string()));
        }
    }
    None
}
