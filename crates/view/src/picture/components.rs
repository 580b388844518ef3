//! TiDB and PD's own members, which a picture shows only when they are its subject.

use sim::clients::SqlError;
use sim::health::Code;

use crate::ClusterView;
use crate::state::cluster_view::PdMember;

/// The band above PD's bar, with TiDB and the PD servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Components {
    /// The error that TiDB's clients get if the present state lasts.
    pub error: Option<SqlError>,
    /// PD's members, by ascending ID.
    pub members: Vec<PdMember>,
}

impl Components {
    /// Derives the SQL error that clients get from the findings, and lists PD's members.
    pub(super) fn from_view(view: &ClusterView) -> Components {
        // A Region that is only electing gets its leader before a client gives up.
        let error = if !view.pd.gives_timestamps {
            Some(SqlError::PdServerTimeout)
        } else if view.findings.get(Code::NoMajority).is_some() {
            Some(SqlError::RegionUnavailable)
        } else if view.findings.get(Code::WritesRefused).is_some() {
            Some(SqlError::DiskFull)
        } else {
            None
        };
        Components { error, members: view.pd.members.to_vec() }
    }
}
