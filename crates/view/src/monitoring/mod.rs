//! The monitoring dashboard: the alerts that are firing, and a few charts modeled on Grafana's.
//!
//! The simulation samples its metrics at intervals. A [`Window`] holds the recent samples, and
//! [`Window::dashboard`] turns them into series (one value per sample) and lays those out as
//! charts.

mod chart;

use std::sync::Arc;

use commands::StoreHosts;
use sim::ids::{HOUR, MINUTE};
use sim::monitor::{AbnormalStore, AlertValue, DurationMetric, Sample};
use sim::pd::records::region_check::RegionCheck;
use sim::sorted::SortedSet;
use sim::{Cluster, Millis, StoreId};
use tool_output::WallClock;
use tool_output::alerts::Alerts;

use crate::Lang;
pub use chart::{Chart, ChartLine, HEIGHT, WIDTH};
use chart::{ChartData, Series};

/// The time span of the charts starts at this minimum, and grows with the run up to the maximum.
const MIN_SPAN_MS: u64 = 5 * MINUTE;
const MAX_SPAN_MS: u64 = HOUR;

/// The checks of "Region health" that indicate a problem. Learners and empty Regions are normal.
const REGION_CHECKS: [RegionCheck; 5] = [
    RegionCheck::MissPeer,
    RegionCheck::DownPeer,
    RegionCheck::PendingPeer,
    RegionCheck::OfflinePeer,
    RegionCheck::ExtraPeer,
];

/// The samples that the charts show at one point in time. A window is cheap to build and to
/// compare, so the page redraws only when there is a new sample.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Window {
    samples: Vec<Arc<Sample>>,
    hosts: StoreHosts,
}

/// The alerts and the charts of one cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dashboard {
    /// The alerts at the last sample.
    pub alerts: Alerts,
    /// Store states, Region health and leaders, from PD.
    pub pd_charts: [Chart; 3],
    /// The latency of writes on each store.
    pub latency: Chart,
    /// The errors that clients get, which are drawn below the latency.
    pub errors: Chart,
    /// The wall clock at the left and at the right edge of each chart.
    pub edge_times: [String; 2],
}

impl Dashboard {
    /// The text alternatives of the charts that have no line. Each says why it is empty.
    pub fn empty_chart_notes(&self) -> impl Iterator<Item = &str> {
        let charts = self.pd_charts.iter().chain([&self.latency, &self.errors]);
        charts.filter(|chart| chart.is_empty()).map(|chart| chart.alt_text.as_str())
    }
}

impl Window {
    /// The samples of the hour before `moment`, which may be the present or lie in the past.
    pub fn until(cluster: &Cluster, moment: Millis) -> Window {
        let earlier = cluster.monitor().samples().rev().skip_while(|sample| sample.at >= moment);
        let recent = earlier.take_while(|sample| moment.since(sample.at) <= MAX_SPAN_MS);
        let mut samples: Vec<Arc<Sample>> = recent.cloned().collect();
        samples.reverse();
        Window { samples, hosts: StoreHosts::from_cluster(cluster) }
    }

    /// Builds the alerts and lays out the charts for the window's samples.
    pub fn dashboard(&self, lang: Lang) -> Dashboard {
        // A chart has Grafana's title, the text key of its explanation, a unit, and its series.
        let draw = |title, meaning, unit, series| {
            ChartData { title, meaning, unit, series }.lay_out(self, lang)
        };
        let (from, to) = self.span();
        let stores = self.stores();
        let last_sample = self.samples.last();

        Dashboard {
            alerts: Alerts::new(last_sample.map(|sample| sample.alerts.as_slice()), lang),
            pd_charts: [
                draw("Abnormal stores", "chart-stores", AlertValue::Count, self.abnormal_stores()),
                draw("Region health", "chart-regions", AlertValue::Count, self.region_health()),
                draw(
                    "Store leader count",
                    "chart-leaders",
                    AlertValue::Count,
                    self.leaders(&stores),
                ),
            ],
            latency: draw(
                "Storage async write duration",
                "chart-latency",
                AlertValue::Duration,
                self.latencies(&stores),
            ),
            errors: draw("Failed Query OPM", "chart-errors", AlertValue::Count, self.errors()),
            edge_times: [from, to]
                .map(|edge| WallClock::at(edge).time_of_day()[.."hh:mm".len()].to_owned()),
        }
    }

    /// The times at the left and at the right edge of the charts.
    fn span(&self) -> (Millis, Millis) {
        let from = self.samples.first().map_or(Millis::ZERO, |sample| sample.at);
        let last = self.samples.last().map_or(from, |sample| sample.at);
        (from, last.max(from.after(MIN_SPAN_MS)))
    }

    /// A series with the `value` of each sample. `None` leaves a gap in the line.
    fn series(&self, label: String, value: impl Fn(&Sample) -> Option<u64>) -> Series {
        let values = self.samples.iter().map(|sample| value(sample)).collect();
        Series { label, values, hides_zero: false }
    }

    /// The TiKV stores that occur in any sample. The charts of leaders and of latency share this
    /// list, so that a store has the same line style in both.
    fn stores(&self) -> SortedSet<StoreId> {
        let mut stores = SortedSet::new();
        for pd_gauges in self.samples.iter().filter_map(|sample| sample.pd.as_ref()) {
            stores.extend(pd_gauges.leaders.keys().copied());
        }
        for timing in self.samples.iter().flat_map(|sample| sample.percentiles.keys()) {
            if let DurationMetric::Write(store) = timing {
                stores.insert(*store);
            }
        }
        stores
    }

    /// A store's name in a legend.
    fn store_label(&self, id: StoreId) -> String {
        let host = self.hosts.stores.iter().find(|(store, _)| *store == id);
        host.map_or_else(|| format!("store {id}"), |(_, name)| name.to_string())
    }

    /// A series for each abnormal store state, with the number of stores that PD counts in it.
    fn abnormal_stores(&self) -> Vec<Series> {
        let series_for = |kind| {
            // The spelling is that of Grafana's legend.
            let label = match kind {
                AbnormalStore::Disconnected => "Disconnect",
                AbnormalStore::Unhealthy => "Unhealth",
                AbnormalStore::Down => "Down",
                AbnormalStore::LowSpace => "LowSpace",
                AbnormalStore::Slow => "Slow",
                AbnormalStore::Offline => "Offline",
                AbnormalStore::Tombstone => "Tombstone",
            };
            self.series(label.to_owned(), |sample| Some(sample.pd.as_ref()?.stores(kind)))
        };
        AbnormalStore::ALL.into_iter().map(series_for).map(Series::hiding_zero).collect()
    }

    /// A series for each of PD's Region checks, with the number of Regions that it finds.
    fn region_health(&self) -> Vec<Series> {
        let series_for = |check: RegionCheck| {
            let count = |sample: &Sample| Some(sample.pd.as_ref()?.regions.get(check));
            self.series(check.name().to_owned(), count).hiding_zero()
        };
        REGION_CHECKS.into_iter().map(series_for).collect()
    }

    /// A series for each store, with its leader count according to PD.
    fn leaders(&self, stores: &SortedSet<StoreId>) -> Vec<Series> {
        let series_for = |store: &StoreId| {
            let count = |sample: &Sample| sample.pd.as_ref()?.leaders.get(store).copied();
            self.series(self.store_label(*store), count)
        };
        stores.iter().map(series_for).collect()
    }

    /// A series for each store, with its write latency.
    fn latencies(&self, stores: &SortedSet<StoreId>) -> Vec<Series> {
        let series_for = |store: &StoreId| {
            let ms =
                |sample: &Sample| sample.percentiles.get(&DurationMetric::Write(*store)).copied();
            self.series(self.store_label(*store), ms)
        };
        stores.iter().map(series_for).collect()
    }

    /// A series for each error code that clients have received, with the number of failures.
    fn errors(&self) -> Vec<Series> {
        let count = |sample: &Sample, code| Some(sample.failures.get(code).copied().unwrap_or(0));
        // A code stays in the samples once it has occurred, so the last one has them all.
        let codes = self.samples.last().into_iter().flat_map(|sample| sample.failures.keys());
        let mut series: Vec<Series> = codes
            .map(|code| self.series(format!("ERROR {code}"), |sample| count(sample, code)))
            .collect();
        if series.is_empty() {
            // A series of zeros makes the chart say that all is zero, not that there is no data.
            series.push(self.series(String::new(), |_| Some(0)));
        }
        series.into_iter().map(Series::hiding_zero).collect()
    }
}
