//! The health rules. Each passes the faults that it finds to a [`Sink`], one [`Case`] at a time. A
//! rule uses only facts that are known, so that a missing input file never causes a false alarm.
//! Start reading at [`check_all`].

mod cluster;
mod logs;
mod members;
mod notes;
mod regions;
mod replicas;

pub(crate) use self::regions::gets_entries;
use super::facts::{Facts, RegionFacts};
use super::finding::Code;
use super::log::LogMatch;
use crate::base::ids::{StoreId, TableId};
use crate::proto::health::HealthIssue;

/// One occurrence of a finding.
pub(super) struct Case<'a> {
    pub(super) code: Code,
    pub(super) store: Option<StoreId>,
    pub(super) region: Option<&'a RegionFacts<'a>>,
    pub(super) table: Option<TableId>,
    /// The working and the wanted voters of the Region.
    pub(super) voters: Option<(u64, u64)>,
    /// The log lines that are its evidence, with their index in [`Facts::log_matches`].
    pub(super) log_match: Option<(usize, &'a LogMatch)>,
    /// Its details for the health check, if it makes a change of replicas unsafe.
    pub(super) issue: Option<HealthIssue>,
}

/// Receives the cases one by one. They are not collected: a million Regions can have several each.
type Sink<'s, 'a> = &'s mut dyn FnMut(Case<'a>);

impl<'a> Case<'a> {
    fn new(code: Code) -> Case<'a> {
        Case {
            code,
            store: None,
            region: None,
            table: None,
            voters: None,
            log_match: None,
            issue: None,
        }
    }

    fn on_store(code: Code, store: StoreId) -> Case<'a> {
        Case { store: Some(store), ..Case::new(code) }
    }

    fn in_region(code: Code, region: &'a RegionFacts<'a>) -> Case<'a> {
        Case { region: Some(region), ..Case::new(code) }
    }

    fn with_issue(self, issue: impl Into<Option<HealthIssue>>) -> Case<'a> {
        Case { issue: issue.into(), ..self }
    }
}

/// Runs all rules, and passes each case to `sink`. The cases of Regions come in key order.
pub(super) fn check_all<'a>(cluster: &'a Facts<'a>, sink: Sink<'_, 'a>) {
    let evidence = logs::LogEvidence::from_facts(cluster);
    let obsolete = cluster.obsolete_regions();
    let mut tiflash = replicas::TiflashCheck::default();
    let mut has_lost_majority = false;

    // The rules for single Regions run in one pass. The later rules use what it has found.
    for region in &cluster.regions {
        let is_obsolete = obsolete.contains(&region.region.id);
        has_lost_majority |= regions::check_availability(cluster, region, is_obsolete, sink);
        regions::check_pd_view(cluster, region, sink);
        let dead_learners = members::check_members(cluster, &evidence, region, sink);
        replicas::check_voters(cluster, region, sink);
        replicas::check_surplus(cluster, region, sink);
        tiflash.check_region(cluster, region, dead_learners, sink);
    }

    replicas::check_store_counts(cluster, sink);
    tiflash.check_tables(cluster, sink);
    regions::check_key_coverage(cluster, sink);
    cluster::check_pd(cluster, has_lost_majority, sink);
    cluster::check_stores(cluster, has_lost_majority, sink);
    cluster::check_nodes(cluster, sink);
    cluster::check_connections(cluster, sink);
    logs::check_logs(cluster, sink);
    notes::check_notes(cluster, sink);
}
