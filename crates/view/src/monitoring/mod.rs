//! An operator's first instruments: the alerts that fire, and four charts of Grafana.

mod chart;

use std::sync::Arc;

use sim::ids::{HOUR, MINUTE};
use sim::monitor::{Abnormal, Reading, Sample, Timing};
use sim::pd::region_check::RegionCheck;
use sim::sorted::SortedSet;
use sim::{Cluster, Millis, StoreId};
use tool_output::WallClock;
use tool_output::alerts::Alerts;

use crate::Lang;
pub use chart::{Chart, HEIGHT, Line, WIDTH};
use chart::{Panel, Series};

/// The shortest span that the charts show. It grows with the run, up to the longest.
const SHORTEST_MS: u64 = 5 * MINUTE;
const LONGEST_MS: u64 = HOUR;

/// The checks of "Region health" that tell of trouble. Learners and empty Regions are normal.
const REGION_CHECKS: [RegionCheck; 5] = [
    RegionCheck::MissPeer,
    RegionCheck::DownPeer,
    RegionCheck::PendingPeer,
    RegionCheck::OfflinePeer,
    RegionCheck::ExtraPeer,
];

/// The samples that the charts show at one moment. It is cheap to make and to compare, so a page
/// draws only when there is a new sample.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Window {
    samples: Vec<Arc<Sample>>,
}

/// The alerts and the charts of one cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dashboard {
    /// The alerts at the last sample.
    pub alerts: Alerts,
    /// Store states, Region health and leaders, from PD.
    pub of_pd: [Chart; 3],
    /// The latency of writes on each store.
    pub latency: Chart,
    /// The errors that clients get, which are drawn below the latency.
    pub errors: Chart,
    /// The wall clock at the left and at the right edge of each chart.
    pub edges: [String; 2],
}

impl Window {
    /// The samples that a cluster had when it reached `moment`, now or earlier.
    pub fn until(cluster: &Cluster, moment: Millis) -> Window {
        let earlier = cluster.monitor().samples().rev().skip_while(|sample| moment <= sample.at);
        let recent = earlier.take_while(|sample| moment.since(sample.at) <= LONGEST_MS);
        let mut samples: Vec<Arc<Sample>> = recent.cloned().collect();
        samples.reverse();
        Window { samples }
    }

    /// Lays the alerts and the charts out.
    pub fn dashboard(&self, lang: Lang) -> Dashboard {
        let draw =
            |title, meaning, unit, series| Panel { title, meaning, unit, series }.draw(self, lang);
        let (from, to) = self.span();
        let stores = self.stores();
        let last = self.samples.last();
        Dashboard {
            alerts: Alerts::of(last.map(|sample| sample.alerts.as_slice()), lang),
            of_pd: [
                draw("Abnormal stores", "chart-stores", Reading::Count, self.abnormal_stores()),
                draw("Region health", "chart-regions", Reading::Count, self.region_health()),
                draw("Store leader count", "chart-leaders", Reading::Count, self.leaders(&stores)),
            ],
            latency: draw(
                "Storage async write duration",
                "chart-latency",
                Reading::Duration,
                self.latencies(&stores),
            ),
            errors: draw("Failed Query OPM", "chart-errors", Reading::Count, self.errors()),
            edges: [from, to].map(|edge| WallClock::at(edge).time()[..5].to_owned()),
        }
    }

    /// The moments at the left and at the right edge.
    fn span(&self) -> (Millis, Millis) {
        let from = self.samples.first().map_or(Millis::ZERO, |sample| sample.at);
        let last = self.samples.last().map_or(from, |sample| sample.at);
        (from, last.max(from.after(SHORTEST_MS)))
    }

    fn series(&self, label: String, value: impl Fn(&Sample) -> Option<u64>) -> Series {
        let values = self.samples.iter().map(|sample| value(sample)).collect();
        Series { label, values, hides_zero: false }
    }

    /// The TiKV stores of all samples. Each has the same line style in both of its charts.
    fn stores(&self) -> SortedSet<StoreId> {
        let gauges = self.samples.iter().filter_map(|sample| sample.pd.as_ref());
        let mut stores = SortedSet::new();
        gauges.for_each(|pd| stores.extend(pd.leaders.keys().copied()));
        for timing in self.samples.iter().flat_map(|sample| sample.percentiles.keys()) {
            if let Timing::Write(store) = timing {
                stores.insert(*store);
            }
        }
        stores
    }

    fn abnormal_stores(&self) -> Vec<Series> {
        let of = |kind| {
            // The spelling is that of Grafana's legend.
            let label = match kind {
                Abnormal::Disconnected => "Disconnect",
                Abnormal::Unhealthy => "Unhealth",
                Abnormal::Down => "Down",
                Abnormal::LowSpace => "LowSpace",
                Abnormal::Slow => "Slow",
                Abnormal::Offline => "Offline",
                Abnormal::Tombstone => "Tombstone",
            };
            self.series(label.to_owned(), |sample| Some(sample.pd.as_ref()?.stores(kind)))
        };
        Abnormal::ALL.into_iter().map(of).map(Series::hiding_zero).collect()
    }

    fn region_health(&self) -> Vec<Series> {
        let of = |check: RegionCheck| {
            let count = |sample: &Sample| Some(sample.pd.as_ref()?.regions.get(check));
            self.series(check.name().to_owned(), count).hiding_zero()
        };
        REGION_CHECKS.into_iter().map(of).collect()
    }

    fn leaders(&self, stores: &SortedSet<StoreId>) -> Vec<Series> {
        let of = |store: &StoreId| {
            let count = |sample: &Sample| sample.pd.as_ref()?.leaders.get(store).copied();
            self.series(format!("store {store}"), count)
        };
        stores.iter().map(of).collect()
    }

    fn latencies(&self, stores: &SortedSet<StoreId>) -> Vec<Series> {
        let of = |store: &StoreId| {
            let ms = |sample: &Sample| sample.percentiles.get(&Timing::Write(*store)).copied();
            self.series(format!("store {store}"), ms)
        };
        stores.iter().map(of).collect()
    }

    fn errors(&self) -> Vec<Series> {
        let count = |sample: &Sample, code| Some(sample.failures.get(code).copied().unwrap_or(0));
        // A code stays in the samples once it has occurred, so the last one has them all.
        let codes = self.samples.last().into_iter().flat_map(|sample| sample.failures.keys());
        let mut all: Vec<Series> = codes
            .map(|code| self.series(format!("ERROR {code}"), |sample| count(sample, code)))
            .collect();
        if all.is_empty() {
            all.push(self.series(String::new(), |_| Some(0)));
        }
        all.into_iter().map(Series::hiding_zero).collect()
    }
}
