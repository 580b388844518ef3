//! The *divergence* of two clusters in words: the first event in which they differ.

use std::io::{self, Write};

use scenario::{Divergence, Request, Run};
use serde::Serialize;
use sim::{EventId, EventKind, Millis};
use view::Lang;
use view::why::WhyGraph;
use view::words::clock::{Elapsed, format_minutes};
use view::words::narration::{TableNames, describe, describe_fixed};

use super::names::{ClusterName, line_prefixes};
use crate::terminal::BOLD;
use crate::wrap::fill;

/// The divergence of the two clusters, in words.
#[derive(Serialize)]
pub(super) struct DivergenceReport {
    at_ms: u64,
    /// The event that happened in one cluster and not, or differently, in the other.
    event: String,
    /// The topic of the difference: `recovery`, `resolve`, `membership`, …
    topic: &'static str,
    /// The event in each cluster; `None` if nothing happened there.
    a: Option<String>,
    b: Option<String>,
    /// The chain of causes of the event, back to the command or failure that it follows from.
    because: Vec<String>,
}

impl DivergenceReport {
    /// Prints when the clusters diverge, and what happened then.
    pub(super) fn print(
        &self,
        out: &mut impl Write,
        names: &[ClusterName; 2],
        width: usize,
    ) -> io::Result<()> {
        let at = format_minutes(self.at_ms);
        let heading = format!("{BOLD}The first difference is at {at}{BOLD:#}");
        self.print_events(out, &heading, names, width)
    }

    /// Also prints the exact time, the topic and the causes.
    pub(super) fn print_full(
        &self,
        out: &mut impl Write,
        names: &[ClusterName; 2],
        width: usize,
    ) -> io::Result<()> {
        let DivergenceReport { at_ms, topic, .. } = self;
        let at = Elapsed(Millis(*at_ms));
        let heading =
            format!("{BOLD}The first difference is at {at}{BOLD:#} ({at_ms} ms, {topic})");
        self.print_events(out, &heading, names, width)?;
        for cause in &self.because {
            writeln!(out, "{}", fill("  because: ", cause, width))?;
        }
        Ok(())
    }

    /// Prints the heading, and below it the event of each cluster that had one.
    fn print_events(
        &self,
        out: &mut impl Write,
        heading: &str,
        names: &[ClusterName; 2],
        width: usize,
    ) -> io::Result<()> {
        if let (Some(a), Some(b)) = (&self.a, &self.b) {
            writeln!(out, "\n{}", fill("", &format!("{heading}:"), width))?;
            for (prefix, event) in line_prefixes(names).iter().zip([a, b]) {
                writeln!(out, "{}", fill(prefix, event, width))?;
            }
            return Ok(());
        }

        let [name_a, name_b] = names;
        let place = if self.a.is_some() { &name_a.place } else { &name_b.place };
        writeln!(out, "\n{}", fill("", &format!("{heading}. Only {place}:"), width))?;
        writeln!(out, "{}", fill("  ", &self.event, width))
    }
}

/// Describes the divergence for both clusters. The main event and its causes are those of cluster
/// A, or of cluster B if nothing happened in A.
pub(super) fn describe_divergence(run: &Run, divergence: &Divergence) -> DivergenceReport {
    let Divergence { left: event_a, right: event_b, .. } = *divergence;
    let a = describe_side(run, 0, event_a, event_b);
    let b = describe_side(run, 1, event_b, event_a);
    let because = match (event_a, event_b) {
        (Some(event), _) => describe_causes(run, 0, event),
        (None, Some(event)) => describe_causes(run, 1, event),
        (None, None) => Vec::new(),
    };
    let event = a.as_ref().or(b.as_ref()).cloned().unwrap_or_default();
    DivergenceReport {
        at_ms: divergence.at.0,
        event,
        topic: divergence.topic.name(),
        a,
        b,
        because,
    }
}

/// Describes what the cluster with `cluster_index` (0 or 1) did at the divergence. Usually that is
/// its own `event`, if it has one. But if the other cluster's `other_event` shows the bug that
/// leaves a dead learner behind, the text says how this cluster's release avoids that bug.
fn describe_side(
    run: &Run,
    cluster_index: usize,
    event: Option<EventId>,
    other_event: Option<EventId>,
) -> Option<String> {
    if let Some(EventId(other_index)) = other_event {
        let other = &run.clusters()[1 - cluster_index].cluster.events()[other_index as usize];
        let behaviors = run.clusters()[cluster_index].cluster.behaviors();
        if let Some(description) = describe_fixed(&other.kind, &behaviors, Lang::En) {
            return Some(description);
        }
    }
    event.map(|event| describe_event(run, cluster_index, event))
}

/// The chain of causes of an event as sentences, without the event itself.
fn describe_causes(run: &Run, cluster_index: usize, event: EventId) -> Vec<String> {
    let events = run.clusters()[cluster_index].cluster.events();
    let chain = WhyGraph::new(events, event).chain(events);
    chain.into_iter().skip(1).map(|cause| describe_event(run, cluster_index, cause)).collect()
}

/// Describes an event in a sentence. A command is shown as it is typed.
fn describe_event(run: &Run, cluster_index: usize, EventId(event_index): EventId) -> String {
    let cluster = &run.clusters()[cluster_index].cluster;
    let event = &cluster.events()[event_index as usize];
    if let EventKind::Commanded(command) = &event.kind {
        return run.command_text(&Request::Command(command.clone()));
    }
    describe(event, &TableNames::from_cluster(cluster), Lang::En).text
}
