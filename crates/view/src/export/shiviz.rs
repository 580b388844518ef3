//! A run as a log for ShiViz, which draws events and their causes from vector clocks.
//!
//! The file begins with the regular expression that ShiViz parses it with, and an empty line (there
//! is only one execution). Then each event has two lines: its time and text, and its host and
//! vector clock. The clocks are computed from the events' causes, including events that are not
//! exported.

use serde_json::Value;
use sim::{Event, Millis};

use super::participants::{LeaderTracker, Participant};
use super::sanitize_sentence;
use crate::words::narration::{Importance, TableNames, describe, significance};

/// The regular expression with which ShiViz parses the log.
const PARSER_REGEX: &str = r"(?<date>\d+) ms (?<event>.*)\n(?<host>\S*) (?<clock>\{.*\})";

/// The most events in a log, because ShiViz draws each as a circle.
const MAX_EVENTS: usize = 2_000;

/// A vector clock: a counter for each host, by the host's index. Missing entries are 0.
type VectorClock = Vec<u32>;

/// The ShiViz log of the notable events up to the time `to`.
pub fn shiviz(events: &[Event], to: Millis, names: &TableNames) -> String {
    let mut out = format!("{PARSER_REGEX}\n\n");
    let mut leaders = LeaderTracker::default();
    let mut hosts = HostClocks::default();
    // The clock of each event so far, by event ID.
    let mut event_clocks: Vec<VectorClock> = Vec::new();
    let mut exported = 0;

    for event in events.iter().take_while(|event| event.at <= to) {
        let host = leaders.actor(event);

        // An event comes after all of its causes, so its clock starts as the maximum of theirs.
        let mut clock = VectorClock::new();
        for cause in &event.causes {
            if let Ok(index) = usize::try_from(cause.0)
                && let Some(cause_clock) = event_clocks.get(index)
            {
                merge_clocks(&mut clock, cause_clock);
            }
        }

        // Only an exported event advances its host's counter. Any other event keeps the merged
        // clock, so that two exported events stay ordered even if the link between them is omitted.
        if significance(&event.kind).importance >= Importance::Notable && exported < MAX_EVENTS {
            hosts.tick(host, &mut clock);
            exported += 1;
            let ms = event.at.0;
            let text = sanitize_sentence(&describe(event, names, crate::Lang::En).text);
            out.push_str(&format!("{ms} ms {text}\n{host} {}\n", hosts.to_json(&clock)));
        }
        event_clocks.push(clock);
    }
    out
}

/// The hosts that the log has named so far, in the order of a vector clock's entries.
#[derive(Default)]
struct HostClocks {
    hosts: Vec<Participant>,
    /// For each host, the clock of its last exported event.
    latest: Vec<VectorClock>,
}

impl HostClocks {
    /// Advances `clock` to be that of the next event on `host`: after the host's previous event,
    /// and with the host's own counter incremented.
    fn tick(&mut self, host: Participant, clock: &mut VectorClock) {
        let index = self.hosts.iter().position(|known| *known == host).unwrap_or_else(|| {
            self.hosts.push(host);
            self.latest.push(VectorClock::new());
            self.hosts.len() - 1
        });
        merge_clocks(clock, &self.latest[index]);
        clock.resize(clock.len().max(index + 1), 0);
        clock[index] += 1;
        self.latest[index].clone_from(clock);
    }

    /// A clock as ShiViz reads it: an object from host names to their counters, without the zeros.
    fn to_json(&self, clock: &[u32]) -> Value {
        let counters = self.hosts.iter().zip(clock).filter(|(_, count)| **count > 0);
        counters.map(|(host, count)| (host.to_string(), *count)).collect()
    }
}

/// Raises each counter of `clock` to at least that of `other`.
fn merge_clocks(clock: &mut VectorClock, other: &[u32]) {
    clock.resize(clock.len().max(other.len()), 0);
    for (count, other_count) in clock.iter_mut().zip(other) {
        *count = (*count).max(*other_count);
    }
}
