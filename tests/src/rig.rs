//! A cluster for tests that no script can express: they compare runs, try many timings, or inspect
//! internal state.

use scenario::{Request, parse};
use sim::{Cluster, Command, EventKind, Refusal, ReleaseBehaviors, StoreId};
use tool_output::log::{self, LogFile, LogLine};

use crate::script;

/// Three TiKV stores and a TiFlash store, and a table with one region.
pub const ONE_REGION: &str = "\
max-replicas 3
store 1 tikv address 10.0.0.1:20160
store 2 tikv address 10.0.0.2:20160
store 3 tikv address 10.0.0.3:20160
store 7 tiflash address 10.0.0.7:3930
table 45 test.t tiflash 1 available
region 10 table test.t rows .. leader 1 voters 1 2 3 learners 7
";

/// A cluster that takes commands in their text form.
pub struct Rig {
    pub cluster: Cluster,
}

impl Rig {
    /// The cluster that these lines describe, as in scenario files.
    ///
    /// # Panics
    /// If the lines are wrong.
    pub fn new(lines: &str, behaviors: ReleaseBehaviors, seed: u64) -> Rig {
        let scenario = script::cluster_of("world", lines);
        let cluster = Cluster::new(&scenario.setup, behaviors, seed);
        Rig { cluster: cluster.expect("the parser has checked it") }
    }

    /// Carries out a command.
    ///
    /// # Errors
    /// Why it is refused.
    #[track_caller]
    pub fn try_ask(&mut self, line: &str) -> Result<(), Refusal> {
        self.cluster.apply(&command(line)).map(drop)
    }

    /// Carries out a command.
    ///
    /// # Panics
    /// If the line is no command, or is refused.
    #[track_caller]
    pub fn ask(&mut self, line: &str) {
        self.try_ask(line).unwrap_or_else(|refusal| panic!("{line}: {refusal}"));
    }

    #[track_caller]
    pub fn wait(&mut self, ms: u64) {
        pass(&mut self.cluster, ms);
    }

    /// Lets time pass until `condition` holds, for at most `ms`.
    ///
    /// # Panics
    /// If it never holds.
    #[track_caller]
    pub fn until(&mut self, ms: u64, condition: impl Fn(&Cluster) -> bool) {
        let holds = comes_true(&mut self.cluster, ms, 1, condition);
        assert!(holds, "it is still not so after {ms} ms");
    }

    pub fn has_seen(&self, matches: impl Fn(&EventKind) -> bool) -> bool {
        self.cluster.events().iter().any(|event| matches(&event.kind))
    }

    /// The lines of a store's log with this message.
    pub fn lines(&self, store: u64, message: &str) -> Vec<LogLine> {
        let behaviors = self.cluster.behaviors();
        let all = self.cluster.events().iter().flat_map(|event| log::lines(event, &behaviors));
        let of_store = |line: &LogLine| line.file == LogFile::Store(StoreId(store));
        all.filter(|line| of_store(line) && line.message == message).collect()
    }
}

/// Parses a line as a command.
///
/// # Panics
/// If the line is no command.
#[track_caller]
pub fn command(line: &str) -> Command {
    match parse(line) {
        Ok(Request::Command(command)) => command,
        other => panic!("{line}: {other:?}"),
    }
}

/// Lets milliseconds pass.
///
/// # Panics
/// If an invariant is broken.
#[track_caller]
pub fn pass(cluster: &mut Cluster, ms: u64) {
    cluster.advance(cluster.now().after(ms));
    assert_eq!(cluster.violations(), [""; 0]);
}

/// Lets time pass until `condition` holds, checking every `every_ms`. Returns whether it held
/// within `within_ms`.
///
/// # Panics
/// If an invariant is broken.
#[track_caller]
pub fn comes_true(
    cluster: &mut Cluster,
    within_ms: u64,
    every_ms: u64,
    condition: impl Fn(&Cluster) -> bool,
) -> bool {
    let deadline = cluster.now().after(within_ms);
    while !condition(cluster) {
        if cluster.now() >= deadline {
            return false;
        }
        pass(cluster, every_ms);
    }
    true
}
