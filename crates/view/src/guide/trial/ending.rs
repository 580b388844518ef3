//! How the whole copy of a cluster ends after a cure. A cure for one Region can leave others
//! broken, or break them, as an unsafe recovery does to TiFlash replicas in tikv#18440.

use sim::Cluster;
use sim::health::{Code, Diagnosis, Severity};

/// The state of the whole copy after a cure. Times are simulated milliseconds since the cure began.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ending {
    /// When the whole cluster was healthy; `None` if something stays broken.
    pub healthy_after_ms: Option<u64>,
    /// When all tables took writes again; `None` if they did from the start, or still do not.
    pub writable_after_ms: Option<u64>,
    pub unwritable_tables: Vec<String>,
    /// The tables whose queries on TiFlash fail for lack of a replica.
    pub tables_without_tiflash: Vec<String>,
    /// The other faults, the most important first.
    pub faults: Vec<Code>,
}

impl Ending {
    /// Records whether writes work now.
    pub(super) fn sample_writes(&mut self, cluster: &Cluster, elapsed_ms: u64) {
        let have_failed = !self.unwritable_tables.is_empty();
        let unwritable = cluster.tidb().tables().filter(|table| !cluster.is_writable(table.id));
        self.unwritable_tables = unwritable.map(|table| table.name.clone()).collect();
        if !self.unwritable_tables.is_empty() {
            self.writable_after_ms = None;
        } else if have_failed {
            self.writable_after_ms = Some(elapsed_ms);
        }
    }

    /// Records the faults that the cluster has now, after [`Ending::sample_writes`].
    pub(super) fn sample_faults(&mut self, cluster: &Cluster, elapsed_ms: u64) {
        let mut faults = Diagnosis::from_facts(&cluster.facts()).findings;
        faults.retain(|finding| finding.code.severity() > Severity::Note);
        let is_healthy = faults.is_empty() && self.unwritable_tables.is_empty();
        self.healthy_after_ms = is_healthy.then_some(elapsed_ms);

        // Where a fault of TiFlash replicas stops queries, its tables are named in its place.
        let is_of_tiflash = |code| matches!(code, Code::DeadLearner | Code::TiflashMissing);
        let without_tiflash = cluster.tidb().tables().filter(|table| {
            faults.iter().any(|fault| is_of_tiflash(fault.code) && fault.tables.contains(&table.id))
                && cluster.query_tiflash(table.id).is_err()
        });
        self.tables_without_tiflash = without_tiflash.map(|table| table.name.clone()).collect();
        self.faults = faults.iter().map(|fault| fault.code).collect();
        if !self.tables_without_tiflash.is_empty() {
            self.faults.retain(|code| !is_of_tiflash(*code));
        }
    }
}
