//! The cluster's Prometheus: it takes a [`Sample`] every 15 s, and evaluates the alert rules on it.
//!
//! The monitor only reads. It has no item in the event queue and draws no random number, so a run
//! has the same fingerprint as without it. A moment is scraped when the clock leaves it, after all
//! its events and commands, however the run is cut into slices.

mod rules;
mod sample;

use std::collections::VecDeque;
use std::sync::Arc;

pub use crate::world::meters::Timing;
pub use rules::{AlertRule, Level, Reading};
pub use sample::{Abnormal, PdSample, Sample};

use super::Cluster;
use crate::base::ids::{HOUR, MINUTE, Millis, SECOND};
use crate::world::meters::{Counter, Durations, percentiles};

/// `scrape_interval` and `evaluation_interval`. TiUP: `prometheus.yml.tpl`.
pub const SCRAPE_MS: u64 = 15 * SECOND;
/// How long a rule's condition must hold before its alert fires: the `for` of each of these rules.
pub const PENDING_MS: u64 = MINUTE;
/// How long samples are kept.
pub const RETENTION_MS: u64 = 6 * HOUR;

/// A rule whose condition holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alert {
    pub rule: AlertRule,
    /// TiUP's ID of the node, if the rule is evaluated for each.
    pub instance: Option<String>,
    pub reading: Reading,
    /// The first of the evaluations at which the condition has held without a break.
    pub since: Millis,
    /// Whether it has held for [`PENDING_MS`]. Until then the alert is pending.
    pub is_firing: bool,
}

/// The recent samples of a cluster.
#[derive(Debug, Default)]
pub struct Monitor {
    samples: VecDeque<Arc<Sample>>,
    /// The durations of the last minute, by interval.
    durations: VecDeque<Durations>,
    next: Millis,
}

impl Monitor {
    /// The samples that are kept, oldest first.
    pub fn samples(&self) -> impl DoubleEndedIterator<Item = &Arc<Sample>> {
        self.samples.iter()
    }

    /// The alerts that fired at the last evaluation, gravest first.
    pub fn alerts(&self) -> impl Iterator<Item = &Alert> {
        self.active().iter().filter(|alert| alert.is_firing)
    }

    /// The firing and the pending alerts of the last evaluation.
    pub fn active(&self) -> &[Alert] {
        self.samples.back().map_or(&[], |sample| &sample.alerts)
    }

    /// The sample that is so much older than the one that is being taken.
    fn earlier(&self, span_ms: u64) -> Option<&Sample> {
        let index = self.samples.len().checked_sub((span_ms / SCRAPE_MS) as usize)?;
        Some(&self.samples[index])
    }

    /// How much a counter has grown in a span that ends with the new sample.
    fn increase(&self, new: &Sample, counter: Counter, span_ms: u64) -> u64 {
        let total = |sample: &Sample| sample.counters.get(&counter).copied().unwrap_or(0);
        // A store's counters begin at 0 again when it restarts.
        total(new).saturating_sub(self.earlier(span_ms).map_or(0, total))
    }
}

impl Cluster {
    /// The alerts, and the samples that charts are drawn from.
    pub fn monitor(&self) -> &Monitor {
        &self.monitor
    }

    /// Scrapes each due moment before `moment`, to which the clock is about to move.
    pub(super) fn scrape_before(&mut self, moment: Millis) {
        while self.monitor.next < moment {
            self.scrape();
        }
    }

    fn scrape(&mut self) {
        let at = self.monitor.next;
        let durations = &mut self.monitor.durations;
        durations.push_back(std::mem::take(&mut self.ctx.meters.durations));
        if MINUTE < durations.len() as u64 * SCRAPE_MS {
            durations.pop_front();
        }
        let percentiles = percentiles(durations.iter());
        let mut sample = self.sample(at, percentiles);
        sample.alerts = self.evaluate(&sample);

        let monitor = &mut self.monitor;
        monitor.samples.push_back(Arc::new(sample));
        if RETENTION_MS < monitor.samples.len() as u64 * SCRAPE_MS {
            monitor.samples.pop_front();
        }
        monitor.next = at.after(SCRAPE_MS);
    }

    /// The alerts of a new sample. One that was active before keeps its beginning.
    fn evaluate(&self, sample: &Sample) -> Vec<Alert> {
        let mut alerts = Vec::new();
        for rule in AlertRule::ALL.iter().copied() {
            for (instance, reading) in rule.breaches(self, sample) {
                let mut before = self.monitor.active().iter();
                let same = before.find(|alert| alert.rule == rule && alert.instance == instance);
                let since = same.map_or(sample.at, |alert| alert.since);
                let is_firing = PENDING_MS <= sample.at.since(since);
                alerts.push(Alert { rule, instance, reading, since, is_firing });
            }
        }
        alerts
    }
}
