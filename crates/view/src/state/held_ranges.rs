//! The range of keys that PD and each replica believe a Region has.
//!
//! They nearly always agree with the Region's row in the matrix. So a view records only those that
//! do not, and [`ClusterView::held_ranges`] puts the whole answer together.

use std::sync::Arc;

use sim::fault::Node;
use sim::region::{Key, Region};
use sim::{Cluster, RegionId};

use crate::state::cluster_view::{ClusterView, PeerOnDisk};

/// A Region as PD lists it, or as a store has it on its disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldRange {
    pub holder: Node,
    pub region: Arc<Region>,
}

impl HeldRange {
    /// The records and replicas whose Region has no row, or has another range or version there.
    /// `in_row` returns a Region as its row has it.
    pub(super) fn all_deviating<'a>(
        cluster: &Cluster,
        in_row: impl Fn(RegionId) -> Option<&'a Region>,
    ) -> Vec<HeldRange> {
        let mut deviating = Vec::new();
        let mut compare = |holder: Node, region: Arc<Region>| {
            let agrees = in_row(region.id).is_some_and(|newest| {
                newest.epoch.version == region.epoch.version
                    && newest.start == region.start
                    && newest.end == region.end
            });
            // A peer that has received nothing yet knows no members, and has no range.
            if !agrees && !region.peers.is_empty() {
                deviating.push(HeldRange { holder, region });
            }
        };
        for info in cluster.pd().regions() {
            compare(Node::Pd, info.region.clone());
        }
        for store in cluster.stores() {
            for region in store.local_regions() {
                compare(Node::Store(store.id()), region);
            }
        }
        deviating
    }
}

impl ClusterView {
    /// PD's records and the stores' replicas that have a key from `start` up to `end`.
    pub fn held_ranges(&self, start: &Key, end: &Key) -> Vec<HeldRange> {
        let mut held = self.deviating_ranges.to_vec();
        for row in self.matrix.rows.iter() {
            if !row.configuration.overlaps_range(start, end) {
                continue;
            }
            let mut add = |holder: Node| {
                let mut deviating = self.deviating_ranges.iter();
                if !deviating.any(|other| other.holder == holder && other.region.id == row.region) {
                    held.push(HeldRange { holder, region: row.configuration.clone() });
                }
            };
            if self.missing_record(row).is_none() {
                add(Node::Pd);
            }
            for &index in row.occupied_cells.iter() {
                if matches!(row.cells[index].disk, PeerOnDisk::Peer(_) | PeerOnDisk::Unread) {
                    add(Node::Store(self.matrix.stores[index].id));
                }
            }
        }
        held.retain(|range| range.region.overlaps_range(start, end));
        held
    }
}
