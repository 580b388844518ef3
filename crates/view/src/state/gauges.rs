//! What is counted at each recorded moment, and the time series made of it.

use std::rc::Rc;

use sim::Cluster;
use sim::clients::{RequestKind, RequestOutcome};
use sim::pd::region_check::RegionCheck;

use crate::Lang;
use crate::state::cluster_view::Headline;
use crate::state::timeline::Frame;

/// Something that is counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Series {
    /// TiFlash replicas that are wanted and not ready.
    TablesUnavailable,
    /// Members that will never answer.
    DeadPeers,
    /// Regions that nobody leads.
    Leaderless,
    /// Operators of PD that run.
    Operators,
    /// Failed resolves.
    FailedResolves,
    /// Requests that were served.
    Answered,
    /// Requests that were not.
    Refused,
    /// Acknowledged writes that are gone.
    Lost,
    /// `type="success"`.
    ResolveSuccess,
    /// `type="failed"`.
    ResolveFailed,
    /// `type="tombstone"`.
    ResolveTombstone,
    /// `type="not_found"`.
    ResolveNotFound,
    /// Fewer members than the rules ask for.
    MissPeer,
    /// More.
    ExtraPeer,
    /// Down members.
    DownPeer,
    /// Pending members.
    PendingPeer,
    /// Members on Offline stores.
    OfflinePeer,
    /// Learners.
    LearnerPeer,
}

impl Series {
    /// All of them.
    pub const ALL: &'static [Series] = &[
        Series::TablesUnavailable,
        Series::DeadPeers,
        Series::Leaderless,
        Series::Operators,
        Series::FailedResolves,
        Series::Answered,
        Series::Refused,
        Series::Lost,
        Series::ResolveSuccess,
        Series::ResolveFailed,
        Series::ResolveTombstone,
        Series::ResolveNotFound,
        Series::MissPeer,
        Series::ExtraPeer,
        Series::DownPeer,
        Series::PendingPeer,
        Series::OfflinePeer,
        Series::LearnerPeer,
    ];

    /// What is counted; the tools' own metrics by their names.
    pub fn text(self, lang: Lang) -> &'static str {
        match self {
            Series::TablesUnavailable => lang.text("count-tables-unavailable"),
            Series::DeadPeers => lang.text("count-dead-peers"),
            Series::Leaderless => lang.text("count-leaderless"),
            Series::Operators => lang.text("count-operators"),
            Series::FailedResolves => lang.text("count-failed-resolves"),
            Series::Answered => lang.text("count-answered"),
            Series::Refused => lang.text("count-refused"),
            Series::Lost => lang.text("count-lost"),
            Series::ResolveSuccess => "resolve_store_total success",
            Series::ResolveFailed => "resolve_store_total failed",
            Series::ResolveTombstone => "resolve_store_total tombstone",
            Series::ResolveNotFound => "resolve_store_total not_found",
            Series::MissPeer => "region check miss-peer",
            Series::ExtraPeer => "region check extra-peer",
            Series::DownPeer => "region check down-peer",
            Series::PendingPeer => "region check pending-peer",
            Series::OfflinePeer => "region check offline-peer",
            Series::LearnerPeer => "region check learner-peer",
        }
    }
}

/// How many there are.
const SERIES: usize = Series::ALL.len();

/// The counts of one world at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Gauges([u64; SERIES]);

impl Gauges {
    /// The counts of a cluster now.
    pub fn of(cluster: &Cluster, headline: &Headline) -> Gauges {
        let mut gauges = Gauges::default();
        gauges.set(Series::TablesUnavailable, headline.tables_unavailable as u64);
        gauges.set(Series::DeadPeers, headline.dead_peers as u64);
        gauges.set(Series::Leaderless, headline.leaderless as u64);
        gauges.set(Series::Operators, cluster.pd().operators().count() as u64);
        gauges.set(Series::FailedResolves, headline.failed_resolves);
        gauges.clients(cluster);
        for store in cluster.stores().filter(|store| store.is_running()) {
            let counts = store.client().metrics().resolves;
            gauges.add(Series::ResolveSuccess, counts.success);
            gauges.add(Series::ResolveFailed, counts.failed);
            gauges.add(Series::ResolveTombstone, counts.tombstone);
            gauges.add(Series::ResolveNotFound, counts.not_found);
        }
        for (series, check) in [
            (Series::MissPeer, RegionCheck::MissPeer),
            (Series::ExtraPeer, RegionCheck::ExtraPeer),
            (Series::DownPeer, RegionCheck::DownPeer),
            (Series::PendingPeer, RegionCheck::PendingPeer),
            (Series::OfflinePeer, RegionCheck::OfflinePeer),
            (Series::LearnerPeer, RegionCheck::LearnerPeer),
        ] {
            gauges.set(series, cluster.pd().regions_with(check).count() as u64);
        }
        gauges
    }

    fn clients(&mut self, cluster: &Cluster) {
        let tally = cluster.client_stats();
        let total = |ask, outcome| tally.total(ask, outcome);
        for ask in RequestKind::ALL {
            let all: u64 = RequestOutcome::ALL.iter().map(|outcome| total(ask, *outcome)).sum();
            let answered = total(ask, RequestOutcome::Answered);
            self.add(Series::Answered, answered);
            self.add(Series::Refused, all - answered);
        }
        self.add(Series::Answered, tally.queries_answered());
        self.add(Series::Refused, tally.queries_refused().map(|(_, _, count)| count).sum());
        self.set(Series::Lost, tally.lost());
    }

    /// One of the counts.
    pub fn get(&self, series: Series) -> u64 {
        self.0[series as usize]
    }

    fn set(&mut self, series: Series, value: u64) {
        self.0[series as usize] = value;
    }

    fn add(&mut self, series: Series, value: u64) {
        self.0[series as usize] += value;
    }
}

/// The width of a chart's drawing.
pub const WIDTH: u64 = 300;
/// Its height.
pub const HEIGHT: u64 = 28;

/// One series of all worlds over the whole run, ready to be drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chart {
    /// What is counted.
    pub series: Series,
    /// The largest value.
    pub max: u64,
    /// The values at the moment looked at, by world.
    pub now: Vec<u64>,
    /// A line each world, as the points of a polyline within [`WIDTH`] and [`HEIGHT`].
    pub lines: Vec<String>,
}

/// The charts of everything that was ever counted, at the moment of `shown`, and where that moment
/// lies across them.
pub fn charts(frames: &[Rc<Frame>], shown: &Frame) -> (Vec<Chart>, u64) {
    let length = frames.last().map_or(0, |frame| frame.place).max(1);
    let charts = Series::ALL.iter().filter_map(|series| chart(*series, frames, shown, length));
    (charts.collect(), (shown.place * WIDTH / length).min(WIDTH))
}

fn chart(series: Series, frames: &[Rc<Frame>], shown: &Frame, length: u64) -> Option<Chart> {
    let values = frames.iter().flat_map(|frame| &frame.worlds).map(|view| view.gauges.get(series));
    let max = values.max().filter(|max| 0 < *max)?;
    let worlds = 0..shown.worlds.len();
    let line = |world| line(series, world, frames, length, max);
    Some(Chart {
        series,
        max,
        now: shown.worlds.iter().map(|view| view.gauges.get(series)).collect(),
        lines: worlds.map(line).collect(),
    })
}

/// Steps from value to value. What does not change, or lies within the same unit, adds no point.
fn line(series: Series, world: usize, frames: &[Rc<Frame>], length: u64, max: u64) -> String {
    let mut points = String::new();
    let mut last: Option<(u64, u64, &Rc<Gauges>)> = None;
    let mut push = |x: u64, y: u64| points.push_str(&format!("{x},{y} "));
    for frame in frames {
        let Some(gauges) = frame.worlds.get(world).map(|view| &view.gauges) else { continue };
        if last.is_some_and(|(_, _, before)| Rc::ptr_eq(before, gauges)) {
            continue;
        }
        let x = frame.place * WIDTH / length;
        let y = HEIGHT - gauges.get(series) * HEIGHT / max;
        match last {
            Some((_, before, _)) if before == y => {}
            Some((_, before, _)) => {
                push(x, before);
                push(x, y);
            }
            None => push(x, y),
        }
        last = Some((x, y, gauges));
    }
    if let Some((_, y, _)) = last {
        push(WIDTH, y);
    }
    points
}

#[cfg(test)]
mod tests {
    use sim::Millis;

    use super::*;
    use crate::Projector;
    use crate::state::timeline::{Stretch, Timeline};
    use crate::tools::answer::test_clusters;

    #[test]
    fn a_count_that_grows_is_a_step_in_its_line_and_one_of_nothing_has_no_chart() {
        let mut cluster = test_clusters::healthy();
        let (mut projector, mut timeline) = (Projector::default(), Timeline::default());
        let mut record = |cluster: &Cluster, projector: &mut Projector| {
            let view = projector.project(cluster);
            timeline.record(cluster.now(), vec![view], Stretch::Eventful);
        };
        record(&cluster, &mut projector);
        let stop = sim::Command::StopStores(vec![sim::StoreId(4)]);
        cluster.advance(Millis(16_000));
        cluster.apply(&stop).expect("it runs");
        record(&cluster, &mut projector);
        cluster.advance(Millis(17_000));
        record(&cluster, &mut projector);
        let shown = timeline.newest().expect("three were recorded").clone();
        let (charts, cursor) = charts(timeline.frames(), &shown);
        assert_eq!(cursor, WIDTH);
        let of = |series| charts.iter().find(|chart: &&Chart| chart.series == series);
        let dead = of(Series::DeadPeers).expect("store 4 has a peer");
        assert_eq!((dead.max, dead.now.as_slice()), (1, [1].as_slice()));
        assert_eq!(dead.lines, ["0,28 150,28 150,0 300,0 "]);
        assert_eq!(of(Series::Lost), None);
    }
}
