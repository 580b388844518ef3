//! Takes a panel apart into the parts that it draws, each with the facts that are compared.

use sim::RegionId;
use sim::health::{Code, Health};
use sim::message::GetStoreError;

use super::Part;
use crate::judgement::{RegionHealth, ReplicaState};
use crate::picture::{
    BarNote, CacheState, FaultBadge, KeyRanges, MAX_HIDDEN_ENTRIES, Panel, PdActivity, PdBelief,
    PdEntryStatus, Presence, RegionDetail, RowMember, TableBlock,
};
use crate::scene::{Grade, Layer, Scene, SceneSubject};
use crate::state::cluster_view::{SpaceState, StatusInPd};
use crate::state::links::LinkFault;
use crate::state::missing_record::MissingRecord;

/// A part of one panel. It is equal to another panel's if all its fields are.
#[derive(PartialEq)]
pub(super) struct SeenPart {
    pub(super) part: Part,
    /// The card that it is on, or that it is PD's word about.
    pub(super) column: Option<usize>,
    pub(super) is_fault: bool,
    facts: Facts,
}

#[derive(PartialEq)]
enum Facts {
    Card {
        presence: Presence,
        is_running: bool,
        is_start_refused: bool,
        badges: Vec<FaultBadge>,
        disk_space: SpaceState,
    },
    Replicas(Vec<ReplicaFacts>),
    Row(RegionHealth),
    /// A block without its rows.
    Table(TableBlock),
    Record {
        status: Option<StatusInPd>,
        belief: Option<PdBelief>,
        is_report_overdue: bool,
    },
    MissingRecord(MissingRecord),
    Bar {
        region: Option<RegionId>,
        end: usize,
        grade: Grade,
        note: Option<BarNote>,
        replica: Option<ReplicaFacts>,
    },
    StoppedBar {
        region: Option<RegionId>,
        end: usize,
    },
    /// The state's rank, which does not change with each retry.
    CacheEntry(u8),
    Lookup {
        error: Option<GetStoreError>,
        final_state: Option<CacheState>,
    },
    LogLine {
        message: &'static str,
        has_ended: bool,
    },
    Remark(PdActivity),
    Verdict(Option<(Health, Option<Code>)>),
    /// The numbers of broken and of endangered things.
    Hidden {
        broken: usize,
        at_risk: usize,
    },
    /// The part and its `is_fault` say it all.
    Nothing,
}

#[derive(Clone, Copy, PartialEq)]
struct ReplicaFacts {
    state: ReplicaState,
    is_learner: bool,
    is_stalled: bool,
    link_fault: Option<LinkFault>,
    /// Whether a close-up shows a cause of trouble on it, such as a blacklist.
    has_warning: bool,
}

impl ReplicaFacts {
    fn new(member: &RowMember, has_warning: bool) -> ReplicaFacts {
        ReplicaFacts {
            state: member.state.without_leader(),
            is_learner: member.is_learner,
            is_stalled: member.is_stalled,
            link_fault: member.link_fault,
            has_warning,
        }
    }

    fn is_fault(self) -> bool {
        let is_working = matches!(self.state, ReplicaState::Follower | ReplicaState::Learner);
        !is_working || self.is_stalled || self.link_fault.is_some() || self.has_warning
    }
}

struct PartList(Vec<SeenPart>);

pub(super) fn list_parts(panel: &Panel, scene: &Scene) -> Vec<SeenPart> {
    let mut list = PartList(Vec::new());
    match &panel.key_ranges {
        Some(ranges) => list.add_bars(ranges, panel),
        None => list.add_rows(panel, scene),
    }
    if let Some(detail) = &panel.region_detail {
        list.add_members(detail, panel, scene);
    }
    list.add_lookups(panel, scene);
    list.add_stores(panel, scene);
    list.add_notes(panel);
    list.0
}

impl PartList {
    fn add(&mut self, part: Part, column: Option<usize>, is_fault: bool, facts: Facts) {
        self.0.push(SeenPart { part, column, is_fault, facts });
    }

    fn add_stores(&mut self, panel: &Panel, scene: &Scene) {
        let has_records = panel.region_detail.is_none() || scene.shows_both_pd_lists();
        for (index, column) in panel.columns.iter().enumerate() {
            let card = Facts::Card {
                presence: column.presence,
                is_running: column.is_running,
                is_start_refused: column.is_start_refused,
                badges: column.badges.clone(),
                disk_space: column.disk_space,
            };
            let is_fault = !column.is_running || !column.badges.is_empty();
            self.add(Part::Card(index), Some(index), is_fault, card);
            if has_records {
                self.add_record(Part::Record(index), index, !column.is_running, panel);
            }
        }
    }

    /// Adds a part that tells what PD thinks of a card's stores.
    fn add_record(&mut self, part: Part, index: usize, is_fault: bool, panel: &Panel) {
        let column = &panel.columns[index];
        let facts = Facts::Record {
            status: column.pd_status,
            belief: column.pd_belief,
            is_report_overdue: column.is_report_overdue,
        };
        self.add(part, Some(index), is_fault, facts);
    }

    fn add_members(&mut self, detail: &RegionDetail, panel: &Panel, scene: &Scene) {
        if let Some(reason) = detail.missing_record {
            self.add(Part::MissingRecord, None, true, Facts::MissingRecord(reason));
            return;
        }
        for entry in &detail.pd_entries {
            let part = Part::Member(entry.store, entry.status);
            let is_fault = entry.status != PdEntryStatus::Correct;
            // The entry of a running store also tells its status, unless a second list does.
            if panel.columns[entry.column].is_running && !scene.shows_both_pd_lists() {
                self.add_record(part, entry.column, is_fault, panel);
            } else {
                self.add(part, Some(entry.column), is_fault, Facts::Nothing);
            }
        }
    }

    fn add_rows(&mut self, panel: &Panel, scene: &Scene) {
        let detail = panel.region_detail.as_ref();
        for (row_index, row) in panel.rows().enumerate() {
            for members in row.members.chunk_by(|a, b| a.column == b.column) {
                let column = members[0].column;
                // In a close-up, the card of a lost zone shows no replicas.
                if detail.is_some() && panel.columns[column].is_lost_zone {
                    continue;
                }
                let facts_of = |member| {
                    let is_warned = detail.is_some_and(|detail| has_warning(detail, member, scene));
                    ReplicaFacts::new(member, is_warned)
                };
                let replicas: Vec<ReplicaFacts> = members.iter().map(facts_of).collect();
                let is_fault = replicas.iter().any(|replica| replica.is_fault());
                let part = Part::Replica { row: row_index, column };
                self.add(part, Some(column), is_fault, Facts::Replicas(replicas));
            }
            if detail.is_none() {
                self.add(Part::Row(row_index), None, !row.accepts_writes, Facts::Row(row.health));
            }
        }
        for (index, block) in panel.blocks.iter().enumerate() {
            let status = TableBlock { rows: Vec::new(), ..block.clone() };
            self.add(Part::Table(index), None, !block.accepts_writes, Facts::Table(status));
        }
    }

    fn add_bars(&mut self, ranges: &KeyRanges, panel: &Panel) {
        let lanes = ranges.lanes.iter().enumerate().map(|(index, lane)| (Some(index), &lane.bars));
        for (column, bars) in [(None, &ranges.pd_bars)].into_iter().chain(lanes) {
            // A stopped store does not know what has become of its Regions.
            let is_dark = column.is_some_and(|column| panel.columns[column].is_dark());
            for bar in bars {
                let (region, end) = (bar.region, bar.parts.end);
                let facts = if is_dark {
                    Facts::StoppedBar { region, end }
                } else {
                    let replica = bar.member.map(|member| ReplicaFacts::new(&member, false));
                    Facts::Bar { region, end, grade: bar.grade, note: bar.note, replica }
                };
                let is_fault = bar.grade > Grade::Neutral || bar.note.is_some();
                self.add(Part::Bar { column, start: bar.parts.start }, column, is_fault, facts);
            }
        }
    }

    fn add_lookups(&mut self, panel: &Panel, scene: &Scene) {
        let is_subject = scene.subject == SceneSubject::Lookups;
        for (index, column) in panel.columns.iter().enumerate() {
            let is_left_blank = !column.is_running || (is_subject && column.is_dimmed);
            if !scene.layers.has(Layer::Caches) || is_left_blank {
                continue;
            }
            for entry in &column.cache {
                let part = Part::CacheEntry { column: index, target: entry.target };
                let is_fault = entry.state != CacheState::Healthy;
                self.add(part, Some(index), is_fault, Facts::CacheEntry(entry.state.rank()));
            }
        }

        let Some(lookup) = &panel.lookup else { return };
        let error = lookup.answer.as_ref().err().copied();
        let final_state = lookup.final_state;
        self.add(Part::Lookup, None, error.is_some(), Facts::Lookup { error, final_state });
        if is_subject && let Some(line) = lookup.log {
            let facts = Facts::LogLine { message: line.message, has_ended: final_state.is_some() };
            self.add(Part::LogLine, None, true, facts);
        }
    }

    fn add_notes(&mut self, panel: &Panel) {
        // An outage is told in PD's dark bar, which never recedes.
        if let Some(activity) = panel.pd_activity.filter(|activity| !activity.is_outage()) {
            self.add(Part::Remark, None, false, Facts::Remark(activity));
        }
        if panel.layout.footer.height == 0.0 {
            return;
        }

        let verdict = panel.verdict.as_ref().map(|verdict| (verdict.health, verdict.code));
        let do_writes_fail = panel.region_detail.as_ref().is_some_and(|detail| !detail.can_write);
        self.add(Part::Verdict, None, do_writes_fail, Facts::Verdict(verdict));

        let regions = panel.hidden_regions.unwrap_or_default();
        let mut broken = regions.broken;
        let mut at_risk = regions.at_risk;
        if let Some(ranges) = &panel.key_ranges {
            broken += ranges.hidden_parts.map_or(0, |parts| parts.broken);
            at_risk += ranges.hidden_parts.map_or(0, |parts| parts.at_risk);
            at_risk += ranges.hidden_stores.faulty;
        }
        self.add(Part::Hidden, None, broken + at_risk > 0, Facts::Hidden { broken, at_risk });
    }
}

/// Whether a close-up shows trouble with a member that its state does not tell. A log that lacks
/// only the entries in flight is no trouble.
fn has_warning(detail: &RegionDetail, member: &RowMember, scene: &Scene) -> bool {
    let store = member.store;
    let behind = member
        .log
        .map_or(0, |log| log.entries_behind(detail.committed_index, detail.blocked_leader));
    (scene.layers.has(Layer::Logs) && behind > MAX_HIDDEN_ENTRIES)
        || detail.has_lost_rows
        || detail.blacklists.iter().any(|entry| entry.owner == store || entry.target == store)
        || detail.old_learners.iter().any(|learner| learner.store == store)
        || detail.canceled_snapshots.iter().any(|(receiver, _)| *receiver == store)
}
