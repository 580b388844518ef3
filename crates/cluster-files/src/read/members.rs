//! PD's own members. They are those that PD lists: TiUP also shows nodes that have never joined.

use std::collections::{BTreeMap, BTreeSet};

use super::json::Value;
use super::printable;
use crate::Snapshot;

/// An entry of `pd-ctl health` or `pd-ctl member`.
pub(super) enum Member {
    /// With its address as TiUP calls it, and its health if this is the answer of `health`.
    Started(String, Option<bool>),
    /// With its ID. A member publishes its name and its client address when it starts.
    Unstarted(u64),
}

impl Member {
    pub(super) fn read(value: Value<'_>) -> Option<Member> {
        let urls = value.get("client_urls").into_iter().flat_map(Value::children);
        let Some(url) = urls.filter_map(Value::string).next() else {
            return Some(Member::Unstarted(value.get("member_id")?.number()?));
        };
        let health = value.get("health").and_then(Value::text).map(|text| text == b"true");
        Some(Member::Started(address(&url).to_owned(), health))
    }
}

/// The host and port of a URL.
pub(super) fn address(url: &str) -> &str {
    url.split_once("://").map_or(url, |(_, address)| address).trim_end_matches('/')
}

/// The members in all files so far. Of two entries for one, the worse counts.
#[derive(Default)]
pub(super) struct FoundMembers {
    health: BTreeMap<String, bool>,
    listed: BTreeSet<String>,
    unstarted: BTreeSet<u64>,
    /// The rows of `tiup cluster display`.
    rows: BTreeMap<String, bool>,
    has_leader_row: bool,
}

impl FoundMembers {
    pub(super) fn add(&mut self, member: Member) {
        match member {
            Member::Started(id, Some(is_up)) => {
                *self.health.entry(printable(&id)).or_insert(true) &= is_up;
            }
            Member::Started(id, None) => _ = self.listed.insert(printable(&id)),
            Member::Unstarted(id) => _ = self.unstarted.insert(id),
        }
    }

    /// Adds a row of TiUP. The leader's status is `Up|L`, and the dashboard's `Up|UI`.
    pub(super) fn add_row(&mut self, id: &str, status: &str) {
        let has = |mark: &str| status.split('|').any(|it| it == mark);
        *self.rows.entry(printable(id)).or_insert(true) &= has("Up");
        self.has_leader_row |= has("L");
    }

    pub(super) fn finish(self, snapshot: &mut Snapshot) {
        let FoundMembers { mut health, listed, unstarted, mut rows, has_leader_row } = self;
        if health.is_empty() {
            // TiUP may know the members under other addresses, and then its rows have to do.
            if !listed.is_empty() && listed.iter().all(|id| rows.contains_key(id)) {
                rows.retain(|id, _| listed.contains(id));
            }
            health = rows;
            snapshot.shows_pd_leader |= has_leader_row;
        } else {
            health.iter_mut().for_each(|(id, is_up)| *is_up &= rows.get(id) != Some(&false));
        }
        (snapshot.pd_members, snapshot.listed_pd_members) = (health, listed);
        snapshot.unstarted_pd_members = unstarted;
    }
}
