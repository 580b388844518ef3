//! Compares TiUP's `timed out waiting for port` with the other files. The error proves no failure:
//! the node may have started later, or TiUP may have waited for the wrong port.

use cluster_snapshot::errors::KnownError;
use sim::Version;
use sim::health::{HealthFinding, StoreFacts};
use sim::store::Engine;
use sim::tiup::TiupRole;

use crate::findings::{Cause, ExplainContext};

/// From this release on, TiFlash opens `tcp_port` only if it is configured. TiUP 1.12.4 no longer
/// configures it, and still waits for it. TiUP: `spec/tiflash.go:Ready`, tiup#2230.
const OPTIONAL_TCP_PORT: Version = Version { major: 7, minor: 1, patch: 0 };

/// The evidence against a failure of the nodes whose ports TiUP has waited for.
pub(super) fn causes(context: ExplainContext<'_>, observation: &HealthFinding) -> Vec<Cause> {
    let has_timed_out = |role: &TiupRole| {
        let matches = observation.log_matches.iter();
        let messages = matches.map(|index| context.snapshot.log_matches[*index].message);
        let mut errors = messages.filter_map(KnownError::from_message);
        errors.any(|error| error.timed_out_role() == Some(*role))
    };

    let mut causes = Vec::new();
    for role in TiupRole::ALL.into_iter().filter(has_timed_out) {
        if are_all_up(context, role) {
            causes.push(Cause::UpDespiteTimeout(role));
        }
        if role == TiupRole::Tiflash && may_lack_tcp_port(context) {
            causes.push(Cause::TiupAwaitsClosedPort);
        }
    }
    causes
}

/// Whether the files show nodes of the role, and all of them as Up.
fn are_all_up(context: ExplainContext<'_>, role: TiupRole) -> bool {
    let ExplainContext { snapshot, facts, .. } = context;
    let mut are_up: Vec<bool> = match role {
        TiupRole::Pd => snapshot.pd_members.values().copied().collect(),
        TiupRole::Tidb => Vec::new(),
        TiupRole::Tikv | TiupRole::Tiflash => {
            let stores = facts.stores.values().filter(|store| !store.is_removed());
            let of_role = stores.filter(|store| TiupRole::from_engine(store.meta.engine) == role);
            of_role.map(StoreFacts::is_up).collect()
        }
    };
    are_up.extend(snapshot.topology.nodes_of(role).map(|(_, node)| !node.is_down()));
    !are_up.is_empty() && !are_up.contains(&false)
}

/// Whether a TiFlash store may be running without `tcp_port`.
fn may_lack_tcp_port(context: ExplainContext<'_>) -> bool {
    let stores = &context.facts.stores;
    let may_lack_port = |store: &StoreFacts<'_>| {
        let version = store.version.and_then(Version::parse);
        store.meta.engine == Engine::TiFlash
            && store.is_up()
            && version.is_none_or(|version| version >= OPTIONAL_TCP_PORT)
    };
    stores.is_empty() || stores.values().any(may_lack_port)
}
