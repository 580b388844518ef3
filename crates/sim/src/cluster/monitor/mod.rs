//! The cluster's Prometheus: it takes a [`Sample`] every 15 s, and evaluates the alert rules on it.
//!
//! The monitor only reads. It has no item in the event queue and draws no random number, so it does
//! not affect a run's fingerprint. A time is scraped when the clock moves past it, after all its
//! events and commands, so the samples do not depend on the steps in which time is advanced.

mod rules;
mod sample;

use std::collections::VecDeque;
use std::sync::Arc;

pub use crate::runtime::meters::DurationMetric;
pub use rules::{AlertLevel, AlertRule, AlertValue};
pub use sample::{AbnormalStore, PdSample, Sample};

use super::Cluster;
use crate::base::ids::{HOUR, MINUTE, Millis, SECOND};
use crate::runtime::meters::{Counter, Durations, p99_by_metric};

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
    pub value: AlertValue,
    /// The time since which the condition has held at every evaluation.
    pub since: Millis,
    /// Whether it has held for [`PENDING_MS`]. Until then the alert is pending.
    pub is_firing: bool,
}

/// The recent samples of a cluster.
#[derive(Debug, Default)]
pub struct Monitor {
    samples: VecDeque<Arc<Sample>>,
    /// The durations observed in the last minute, one entry for each scrape interval.
    durations: VecDeque<Durations>,
    next_scrape: Millis,
}

impl Monitor {
    /// The samples that are kept, oldest first.
    pub fn samples(&self) -> impl DoubleEndedIterator<Item = &Arc<Sample>> {
        self.samples.iter()
    }

    /// The alerts that fired at the last evaluation, most severe first.
    pub fn firing_alerts(&self) -> impl Iterator<Item = &Alert> {
        self.active_alerts().iter().filter(|alert| alert.is_firing)
    }

    /// The firing and the pending alerts of the last evaluation.
    pub fn active_alerts(&self) -> &[Alert] {
        self.samples.back().map_or(&[], |sample| &sample.alerts)
    }

    /// The sample that is `span_ms` older than the one that is being taken.
    fn earlier_sample(&self, span_ms: u64) -> Option<&Sample> {
        let index = self.samples.len().checked_sub((span_ms / SCRAPE_MS) as usize)?;
        Some(&self.samples[index])
    }

    /// How much a counter has grown in a span that ends with the new sample.
    fn increase(&self, new: &Sample, counter: Counter, span_ms: u64) -> u64 {
        let total = |sample: &Sample| sample.counters.get(&counter).copied().unwrap_or(0);
        // A store's counters begin at 0 again when it restarts.
        total(new).saturating_sub(self.earlier_sample(span_ms).map_or(0, total))
    }
}

impl Cluster {
    /// The alerts, and the samples that charts are drawn from.
    pub fn monitor(&self) -> &Monitor {
        &self.monitor
    }

    /// Takes every sample that is due before `moment`, to which the clock is about to move.
    pub(super) fn scrape_before(&mut self, moment: Millis) {
        while self.monitor.next_scrape < moment {
            self.scrape();
        }
    }

    /// Takes the next sample, evaluates the alert rules on it, and drops an expired one.
    fn scrape(&mut self) {
        let scrape_time = self.monitor.next_scrape;
        // Percentiles are computed over the last minute, so keep a sliding window of the durations
        // that were observed in that time.
        let durations = &mut self.monitor.durations;
        durations.push_back(std::mem::take(&mut self.ctx.meters.durations));
        if durations.len() as u64 * SCRAPE_MS > MINUTE {
            durations.pop_front();
        }
        let percentiles = p99_by_metric(durations.iter());
        let mut sample = self.take_sample(scrape_time, percentiles);
        sample.alerts = self.evaluate_alerts(&sample);

        let monitor = &mut self.monitor;
        monitor.samples.push_back(Arc::new(sample));
        if monitor.samples.len() as u64 * SCRAPE_MS > RETENTION_MS {
            monitor.samples.pop_front();
        }
        monitor.next_scrape = scrape_time.after(SCRAPE_MS);
    }

    /// Evaluates all alert rules on a new sample. An alert that was already active keeps its start
    /// time, and fires once it has been pending long enough.
    fn evaluate_alerts(&self, sample: &Sample) -> Vec<Alert> {
        let mut alerts = Vec::new();
        for rule in AlertRule::ALL.iter().copied() {
            for (instance, value) in rule.breaches(self, sample) {
                let active = self.monitor.active_alerts();
                let previous =
                    active.iter().find(|alert| alert.rule == rule && alert.instance == instance);
                let since = previous.map_or(sample.at, |alert| alert.since);
                let is_firing = sample.at.since(since) >= PENDING_MS;
                alerts.push(Alert { rule, instance, value, since, is_firing });
            }
        }
        alerts
    }
}
