//! The workload of the native and the browser benchmarks.

use scenario::library;
use sim::ids::MINUTE;
use sim::{Cluster, Command, Millis, Release};

/// Runs the cluster of tikv#18440 for ten simulated minutes: the first with one write a second to
/// each region, the rest idle.
pub fn ten_minutes() -> Cluster {
    let setup = library::load("tikv-18440").expect("the incident is in the library").setup;
    let behaviors = Release::V8_5_2.behaviors();
    let mut cluster = Cluster::new(&setup, behaviors, 1).expect("the library's setups are sound");

    let load = |writes_per_minute| Command::SetLoad { tables: Vec::new(), writes_per_minute };
    cluster.apply(&load(60)).expect("a load on all tables is never refused");
    cluster.advance(Millis(MINUTE));
    cluster.apply(&load(0)).expect("a load on all tables is never refused");
    cluster.advance(Millis(10 * MINUTE));
    cluster
}
