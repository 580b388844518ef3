//! The bars of one panel: each record of PD and each replica, over the range that its holder
//! believes the Region has. A member whose replica was destroyed has a bar over its Region's range.

use std::ops::Range;
use std::rc::Rc;

use sim::fault::Node;
use sim::region::Region;
use sim::{RegionId, StoreId};

use crate::ClusterView;
use crate::judgement::ReplicaState;
use crate::picture::range_axis::RowAxis;
use crate::picture::range_grade::grade_of;
use crate::picture::{Row, RowMember};
use crate::scene::Grade;
use crate::state::cluster_view::{PeerOnDisk, RegionRow};
use crate::state::held_ranges::HeldRange;
use crate::state::missing_record::MissingRecord;

/// A Region in one lane, or rows that PD has in no Region.
#[derive(Clone, Debug, PartialEq)]
pub struct RangeBar {
    /// `None` for rows that PD has in no Region.
    pub region: Option<RegionId>,
    /// Whether the scene leaves out the Region's ID.
    pub is_id_omitted: bool,
    /// The parts of the window that it covers.
    pub parts: Range<usize>,
    /// The version of its epoch, if the lanes disagree about any of its rows.
    pub version: Option<u64>,
    /// The replica, unless this is PD's bar or the store has no part in the Region any more.
    pub member: Option<RowMember>,
    /// Broken if its rows take no writes, or PD cannot find them, or if it is a dead member that
    /// harms its Region. At risk if it is outdated, if its replica does not keep up or blocks
    /// another, or if it is PD's bar of a Region at risk.
    pub grade: Grade,
    pub note: Option<BarNote>,
}

/// The remark in a bar's label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarNote {
    /// Its holder has missed a split.
    BeforeSplit,
    /// Its holder has missed another change of the range.
    Outdated,
    /// The replica belongs to no Region of the cluster any more.
    LeftOver,
    /// The same, and its rows keep a new replica of this Region off the store.
    Blocks(RegionId),
    /// The store has destroyed the replica, which the Region still lists as a member.
    Dead,
    NoLeader,
    /// PD has loaded the Region from its storage, and therefore rejects the reports of the live
    /// Region with these rows.
    FromStorage,
    /// The replica leads, and PD rejects its reports.
    Rejected,
    /// PD has no Region here, because their leader has yet to report.
    AwaitsReport,
    CreatedEmpty,
}

/// The inputs for the bars of one panel.
pub(super) struct BarSource<'a> {
    pub(super) view: &'a ClusterView,
    window: &'a RowAxis,
    held: Vec<HeldRange>,
    /// The Regions that have keys in the window.
    pub(super) regions: Vec<&'a RegionRow>,
}

impl<'a> BarSource<'a> {
    pub(super) fn new(view: &'a ClusterView, window: &'a RowAxis) -> BarSource<'a> {
        let all = view.matrix.rows.iter().map(Rc::as_ref);
        let regions = all.filter(|row| !window.parts_of(&row.configuration).is_empty()).collect();
        BarSource { view, window, held: view.held_ranges(window.start(), window.end()), regions }
    }

    pub(super) fn has_replica_on(&self, store: StoreId) -> bool {
        self.held.iter().any(|range| range.holder == Node::Store(store))
            || self.regions.iter().any(|row| self.has_dead_member(row, store))
    }

    /// Whether a Region lists a member that this running store has destroyed.
    fn has_dead_member(&self, row: &RegionRow, store: StoreId) -> bool {
        let mut members = self.view.matrix.members(row);
        members.any(|(cell, on)| on.id == store && !on.is_stopped() && cell.is_destroyed())
    }

    /// The Region of a part that lists a dead member on `holder`.
    fn region_with_dead_member(&self, holder: Node, part: usize) -> Option<&Region> {
        let Node::Store(store) = holder else { return None };
        let row = self.regions.iter().find(|row| {
            self.window.parts_of(&row.configuration).contains(&part)
                && self.has_dead_member(row, store)
        })?;
        Some(&row.configuration)
    }

    /// Whether two stores have the same Regions in the same versions.
    pub(super) fn have_same_bars(&self, first: StoreId, second: StoreId) -> bool {
        (0..self.window.part_count()).all(|part| {
            let on = |store| self.region_at(Node::Store(store), part).map(identity);
            on(first) == on(second)
        })
    }

    /// The Region that `holder` has in a part. While a store commits a merge, it can have two.
    fn region_at(&self, holder: Node, part: usize) -> Option<&Region> {
        let mut own = self.held.iter().filter(|range| range.holder == holder);
        own.find(|range| self.window.parts_of(&range.region).contains(&part))
            .map(|range| &*range.region)
    }

    /// The bars of `holder`, from left to right. `rows` has the replicas of `self.regions`.
    pub(super) fn bars(&self, holder: Node, rows: &[Row]) -> Vec<RangeBar> {
        let mut bars: Vec<RangeBar> = Vec::new();
        for part in 0..self.window.part_count() {
            let held = self.region_at(holder, part);
            let region = held.or_else(|| self.region_with_dead_member(holder, part));
            if let Some(last) = bars.last_mut()
                && last.parts.end == part
                && last.region == region.map(|region| region.id)
            {
                last.parts.end += 1;
                continue;
            }

            let mut member = None;
            let (grade, note) = match (holder, region) {
                (Node::Pd, Some(region)) => self.judge_record(region),
                (Node::Pd, None) => (Grade::Broken, self.note_on_gap(part)),
                (Node::Store(store), Some(region)) => {
                    let row = rows.iter().find(|row| row.regions[0] == region.id);
                    let mut members = row.into_iter().flat_map(|row| &row.members);
                    member = members.find(|member| member.store == store).copied();
                    if held.is_some() {
                        self.judge_replica(region, store, member.map(|member| member.state))
                    } else if member.is_some_and(|member| member.is_harmful) {
                        (Grade::Broken, Some(BarNote::Dead))
                    } else {
                        (Grade::Neutral, Some(BarNote::Dead))
                    }
                }
                (Node::Store(_), None) => continue,
            };
            let disputed = held.filter(|region| self.is_disputed(region));
            bars.push(RangeBar {
                region: region.map(|region| region.id),
                is_id_omitted: false,
                parts: part..part + 1,
                version: disputed.map(|region| region.epoch.version),
                member,
                grade,
                note,
            });
        }
        bars
    }

    /// Whether any holder has some rows of `region` in another Region, or in another version.
    fn is_disputed(&self, region: &Region) -> bool {
        let mut others = self.held.iter().map(|range| &range.region);
        others.any(|other| other.overlaps(region) && identity(other) != identity(region))
    }

    fn judge_record(&self, region: &Region) -> (Grade, Option<BarNote>) {
        if self.view.pd.regions_in_the_way.iter().any(|stored| stored.id == region.id) {
            return (Grade::Broken, Some(BarNote::FromStorage));
        }
        if let Some(note) = self.missed_change(region) {
            return (Grade::AtRisk, Some(note));
        }
        match self.view.matrix.row(region.id) {
            Some(row) if row.leader.is_some() => {
                let grade = grade_of(row, self.view);
                let is_noted_as_empty = grade != Grade::Broken && self.view.is_emptied(row);
                (grade, is_noted_as_empty.then_some(BarNote::CreatedEmpty))
            }
            Some(_) | None => (Grade::Broken, Some(BarNote::NoLeader)),
        }
    }

    fn note_on_gap(&self, part: usize) -> Option<BarNote> {
        let is_awaited = self.regions.iter().any(|row| {
            self.window.parts_of(&row.configuration).contains(&part)
                && self.view.matrix.has_working_leader(row)
                && self.view.missing_record(row) == Some(MissingRecord::Unreported)
        });
        is_awaited.then_some(BarNote::AwaitsReport)
    }

    fn judge_replica(
        &self,
        region: &Region,
        store: StoreId,
        state: Option<ReplicaState>,
    ) -> (Grade, Option<BarNote>) {
        use crate::judgement::ReplicaState::CutOff;
        use crate::judgement::ReplicaState::Down;
        use crate::judgement::ReplicaState::Leader;
        use crate::judgement::ReplicaState::Pending;
        use crate::judgement::ReplicaState::ReplacedLeader;
        use crate::judgement::ReplicaState::Stray;
        use crate::judgement::ReplicaState::StrayLeader;
        let matrix = &self.view.matrix;
        if matrix.store(store).is_some_and(|store| store.is_stopped()) {
            return (Grade::Neutral, None);
        }
        if let Some(note) = self.missed_change(region) {
            return (Grade::AtRisk, Some(note));
        }
        let is_member = !matches!(state, None | Some(Stray));
        let own_row = if is_member { matrix.row(region.id) } else { None };
        let Some(row) = own_row else {
            return match self.region_kept_off(store, region) {
                Some(new) => (Grade::AtRisk, Some(BarNote::Blocks(new))),
                None => (Grade::Neutral, Some(BarNote::LeftOver)),
            };
        };

        let missing_record = self.view.missing_record(row);
        if state == Some(Leader) && matches!(missing_record, Some(MissingRecord::RejectedFor(_))) {
            return (Grade::Broken, Some(BarNote::Rejected));
        }
        // If only PD's record is missing, the fault is in PD's lane, and not in the replicas.
        let works = matrix.accepts_writes(row)
            || missing_record.is_some() && matrix.has_working_leader(row);
        let grade = match state {
            _ if !works => Grade::Broken,
            Some(CutOff | Down | Pending | ReplacedLeader | StrayLeader) => Grade::AtRisk,
            _ => Grade::Neutral,
        };
        (grade, self.view.is_emptied(row).then_some(BarNote::CreatedEmpty))
    }

    /// The change that the holder of `region` has missed, if a Region with a leader has some of its
    /// rows in a newer version.
    fn missed_change(&self, region: &Region) -> Option<BarNote> {
        let mut led = self.regions.iter().filter(|row| row.leader.is_some());
        let newer = led.find(|row| {
            row.configuration.overlaps(region)
                && row.configuration.epoch.version > region.epoch.version
        })?;
        let is_cut_at = |key| region.contains(key) && *key != region.start;
        let is_split = is_cut_at(&newer.configuration.start) || is_cut_at(&newer.configuration.end);
        Some(if is_split { BarNote::BeforeSplit } else { BarNote::Outdated })
    }

    /// A Region whose member on `store` has no data, because the `old` replica there has its rows.
    fn region_kept_off(&self, store: StoreId, old: &Region) -> Option<RegionId> {
        let waits_here = |row: &RegionRow| {
            let mut members = self.view.matrix.members(row);
            members.any(|(cell, on)| on.id == store && !matches!(cell.disk, PeerOnDisk::Peer(_)))
        };
        let mut overlapping = self.regions.iter().filter(|row| row.configuration.overlaps(old));
        overlapping.find(|row| waits_here(row)).map(|row| row.region)
    }
}

fn identity(region: &Region) -> (RegionId, u64) {
    (region.id, region.epoch.version)
}
