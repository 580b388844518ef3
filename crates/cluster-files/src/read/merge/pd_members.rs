//! Merges what pd-ctl and TiUP say about the members of the PD cluster. PD's own answers decide who
//! is a member and who is healthy: TiUP also shows nodes that have never joined, and shows a member
//! as Down if it merely cannot reach it.

use std::collections::{BTreeMap, BTreeSet};

use sim::health::has_pd_majority;

use crate::read::syntax::json::Value;
use crate::read::tiup::DisplayedNode;
use crate::read::to_printable;
use crate::topology::url_address;
use crate::{PartialList, Snapshot};

/// An entry of `pd-ctl health` or `pd-ctl member`.
pub(crate) enum PdMemberEntry {
    Started {
        /// The member's `host:port`, as in TiUP's node IDs.
        address: String,
        id: Option<u64>,
        /// Its health, if the entry has one.
        is_up: Option<bool>,
        uses_tls: bool,
    },
    /// Only the member's ID. A member publishes its name and its client address when it starts.
    Unstarted(u64),
}

impl PdMemberEntry {
    pub(crate) fn is_down(&self) -> bool {
        matches!(self, Self::Started { is_up: Some(false), .. } | Self::Unstarted(_))
    }

    pub(crate) fn has_health(&self) -> bool {
        matches!(self, Self::Started { is_up: Some(_), .. })
    }

    /// Parses an entry. `None` if it has neither a client URL nor an ID.
    pub(crate) fn parse(value: Value<'_>) -> Option<PdMemberEntry> {
        let id = value.get("member_id").and_then(Value::number);
        let urls = value.get("client_urls").into_iter().flat_map(Value::children);
        let Some(url) = urls.filter_map(Value::string).next() else {
            return id.map(PdMemberEntry::Unstarted);
        };
        let is_up = value.get("health").and_then(Value::text).map(|text| text == b"true");
        Some(PdMemberEntry::Started {
            address: url_address(&url).to_owned(),
            id,
            is_up,
            uses_tls: url.starts_with("https://"),
        })
    }
}

/// Whether an output of `tiup cluster display` has the rows of all PD nodes, the least certain
/// first.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PdRows {
    #[default]
    Partial,
    /// The output has its closing line, but not its command line, which might show a filter.
    SeemWhole,
    Whole,
}

/// The PD members in all files so far, by address. A member is Up only if every entry says so.
#[derive(Default)]
pub(crate) struct PdMemberMerger {
    /// Whether each member is healthy, from `pd-ctl health`.
    health: BTreeMap<String, bool>,
    /// The members that were listed without their health.
    listed: BTreeSet<String>,
    unstarted: BTreeSet<u64>,
    /// Every ID that any answer gives for an address.
    ids: BTreeMap<String, BTreeSet<u64>>,
    /// The IDs of the members that share an address.
    shared: BTreeMap<String, BTreeSet<u64>>,
    /// Whether each PD node is Up, from `tiup cluster display`.
    tiup_rows: BTreeMap<String, bool>,
    /// The best of the outputs that these rows are from.
    best_rows: PdRows,
    has_leader_row: bool,
    uses_tls: bool,
}

impl PdMemberMerger {
    /// Records the entries of one answer of pd-ctl. IDs are compared only within it: `jq` rounds
    /// them, and a member may have been replaced between two answers.
    pub(crate) fn add_answer(&mut self, members: Vec<PdMemberEntry>) {
        let mut ids_by_address: BTreeMap<String, BTreeSet<u64>> = BTreeMap::new();
        for member in members {
            if let PdMemberEntry::Started { address, id: Some(id), .. } = &member {
                ids_by_address.entry(address.clone()).or_default().insert(*id);
            }
            self.add(member);
        }
        for (address, ids) in ids_by_address {
            if ids.len() > 1 {
                self.add_shared_address(&address, ids);
            }
        }
    }

    /// Records that the members `ids` have one address. Of two such lists, the longer one is kept.
    pub(crate) fn add_shared_address(&mut self, address: &str, ids: BTreeSet<u64>) {
        let known = self.shared.entry(to_printable(address)).or_default();
        if (known.len(), &*known) < (ids.len(), &ids) {
            *known = ids;
        }
    }

    /// Records an entry of pd-ctl. A member counts as Up only while all its entries say so.
    pub(crate) fn add(&mut self, member: PdMemberEntry) {
        self.uses_tls |= matches!(member, PdMemberEntry::Started { uses_tls: true, .. });
        if let PdMemberEntry::Started { address, id: Some(id), .. } = &member {
            self.ids.entry(to_printable(address)).or_default().insert(*id);
        }
        match member {
            PdMemberEntry::Started { address, is_up: Some(is_up), .. } => {
                *self.health.entry(to_printable(&address)).or_insert(true) &= is_up;
            }
            PdMemberEntry::Started { address, is_up: None, .. } => {
                self.listed.insert(to_printable(&address));
            }
            PdMemberEntry::Unstarted(id) => {
                self.unstarted.insert(id);
            }
        }
    }

    pub(crate) fn add_tiup_row(&mut self, row: &DisplayedNode) {
        *self.tiup_rows.entry(row.id.clone()).or_insert(true) &= row.node.is_up();
        self.has_leader_row |= row.is_leader;
    }

    /// Records how certain it is that the rows of one output are those of all PD nodes.
    pub(crate) fn end_tiup_rows(&mut self, rows: PdRows) {
        self.best_rows = self.best_rows.max(rows);
    }

    /// Moves the members into the snapshot, which has its stores and Regions. TiUP's rows stand in
    /// if `pd-ctl health` is missing.
    pub(crate) fn finish(self, snapshot: &mut Snapshot) {
        let PdMemberMerger { mut health, listed, unstarted, mut tiup_rows, has_leader_row, .. } =
            self;
        let mut certainty = PdRows::Whole;
        if health.is_empty() {
            // Drop the nodes that PD does not list, unless TiUP knows the members under other
            // addresses.
            if !listed.is_empty() && listed.iter().all(|id| tiup_rows.contains_key(id)) {
                tiup_rows.retain(|id, _| listed.contains(id));
            } else {
                certainty = self.best_rows;
            }
            // Only a PD with a majority answers with lists. If the rows deny that majority, the
            // members' health is unknown. One row of a partial list denies nothing.
            let up = tiup_rows.values().filter(|is_up| **is_up).count();
            let is_sample = certainty == PdRows::Partial && tiup_rows.len() == 1;
            let denies_majority =
                !has_leader_row && !is_sample && !has_pd_majority(up, tiup_rows.len());
            let has_answered = snapshot.has_lists_of_pd() || !listed.is_empty();
            if !(denies_majority && has_answered) {
                health = tiup_rows;
            }
            snapshot.shows_pd_leader |= has_leader_row;
        }
        if !health.is_empty() {
            if certainty == PdRows::Partial || listed.len() > health.len() {
                snapshot.partial_lists.insert(PartialList::PdMembers);
            } else if certainty == PdRows::SeemWhole && listed.is_empty() {
                snapshot.are_pd_members_assumed = true;
            }
        }
        for (address, ids) in self.ids {
            if let (Some(id), 1) = (ids.first(), ids.len()) {
                snapshot.pd_member_ids.insert(address, *id);
            }
        }
        snapshot.pd_members = health;
        snapshot.listed_pd_members = listed;
        snapshot.unstarted_pd_members = unstarted;
        snapshot.shared_pd_addresses = self.shared;
        snapshot.pd_uses_tls |= self.uses_tls;
    }
}
