//! Keeps the diagnosis's cures (the commands that repair a finding) from frame to frame.

use std::rc::Rc;

use diagnosis::simulated::{PlayableCure, StoppedStores, playable_cures};
use sim::{Cluster, Millis};

use crate::ClusterView;
use crate::state::cluster_view::TableView;
use crate::state::findings::Findings;

/// How long cached cures stay valid. They expire because cures also depend on facts that no finding
/// shows, such as a heartbeat that PD has just received.
const CACHE_LIFETIME_MS: u64 = 10_000;

/// The cures for one cluster, cached between frames because a diagnosis looks at every Region.
#[derive(Default)]
pub struct CureCache {
    /// `None` before the first update.
    inputs: Option<CureInputs>,
    cures: Vec<PlayableCure>,
}

/// The state for which the cached cures were computed.
struct CureInputs {
    findings: Rc<Findings>,
    tables: Rc<[TableView]>,
    is_tiup_busy: bool,
    computed_at: Millis,
}

impl CureCache {
    /// Recomputes the cures if the findings, the tables or TiUP's activity have changed, or the
    /// cache is old.
    pub fn update(&mut self, cluster: &Cluster, view: &ClusterView) {
        let now = cluster.now();
        let is_tiup_busy = cluster.tiup().is_busy();
        let is_cache_valid = self.inputs.as_ref().is_some_and(|cached| {
            // The range also rejects a cache from the future, after the run has been rewound.
            let lifetime = cached.computed_at..cached.computed_at.after(CACHE_LIFETIME_MS);
            cached.findings == view.findings
                && cached.tables == view.tables
                && cached.is_tiup_busy == is_tiup_busy
                && lifetime.contains(&now)
        });
        if is_cache_valid {
            return;
        }

        let findings = Rc::clone(&view.findings);
        let tables = Rc::clone(&view.tables);
        self.inputs = Some(CureInputs { findings, tables, is_tiup_busy, computed_at: now });
        self.cures.clear();
        if !view.findings.faults.is_empty() {
            self.cures = playable_cures(cluster, StoppedStores::Return);
        }
    }

    /// Whether TiUP is carrying out a command.
    pub(super) fn is_tiup_busy(&self) -> bool {
        self.inputs.as_ref().is_some_and(|inputs| inputs.is_tiup_busy)
    }

    /// The cures, the most urgent first.
    pub(super) fn cures(&self) -> &[PlayableCure] {
        &self.cures
    }
}
