//! The state of a real or a simulated cluster at the end of a step, and how two such states differ.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, bail};
use sim::region::PeerRole;
use sim::{Cluster, EventKind};

/// A Region that a recovery has created has no ID in the scenario, and a recording calls it `new`.
/// Such Regions are numbered from here, in the order of their keys.
const FIRST_NEW_REGION: u64 = 1_000_000;

#[derive(Debug, Default)]
pub(super) struct StepMoment {
    /// The state of each store that PD has a record of.
    states: BTreeMap<u64, String>,
    regions: BTreeMap<u64, RegionMembers>,
    /// How many address lookups of each store have failed so far.
    pub(super) failed_lookups: BTreeMap<u64, u64>,
}

/// The stores of a Region's peers. Both kinds of voters in a joint state count as voters.
#[derive(Debug, Default)]
struct RegionMembers {
    voters: BTreeSet<u64>,
    learners: BTreeSet<u64>,
}

impl StepMoment {
    /// Any Region that is not among `named_regions` counts as new.
    pub(super) fn from_cluster(cluster: &Cluster, named_regions: &BTreeSet<u64>) -> StepMoment {
        let mut moment = StepMoment::default();
        for (store, record) in cluster.pd().stores().iter() {
            moment.states.insert(store.0, format!("{:?}", record.status(cluster.now())));
        }
        let mut regions: Vec<_> = cluster.pd().regions().collect();
        regions.sort_by_key(|info| &info.region.start);
        for info in regions {
            let id = info.region.id.0;
            let id = if named_regions.contains(&id) { id } else { moment.next_new_region() };
            let members = moment.regions.entry(id).or_default();
            for peer in &info.region.peers {
                if peer.role == PeerRole::Learner {
                    members.learners.insert(peer.store.0);
                } else {
                    members.voters.insert(peer.store.0);
                }
            }
        }
        for event in cluster.events() {
            if let EventKind::ResolveFailed { store, .. } = event.kind {
                *moment.failed_lookups.entry(store.0).or_default() += 1;
            }
        }
        moment
    }

    pub(super) fn region_ids(&self) -> impl Iterator<Item = u64> {
        self.regions.keys().copied()
    }

    fn next_new_region(&self) -> u64 {
        FIRST_NEW_REGION + self.regions.range(FIRST_NEW_REGION..).count() as u64
    }

    /// Adds a line of `observed.txt` about a store or a Region.
    pub(super) fn read_line(&mut self, line: &str) -> Result<()> {
        let field = |name: &str| {
            let value = line.split("; ").find_map(|field| field.strip_prefix(name));
            value.with_context(|| format!("no {name}in: {line}"))
        };
        match line.split([' ', ';']).collect::<Vec<_>>()[..] {
            ["store", id, state, ..] => {
                let id = id.parse()?;
                self.failed_lookups.insert(id, field("failed lookups ")?.parse()?);
                if state != "unknown" {
                    self.states.insert(id, state.to_owned());
                }
            }
            ["region", id, ..] => {
                let voters = parse_stores(field("voters ")?)?;
                let learners = parse_stores(field("learners ")?)?;
                let id = if id == "new" { self.next_new_region() } else { id.parse()? };
                self.regions.insert(id, RegionMembers { voters, learners });
            }
            _ => bail!("neither a store nor a Region: {line}"),
        }
        Ok(())
    }

    /// The stores and Regions that differ, such as `store 6; region 10,20`. Empty if none does.
    pub(super) fn difference(&self, other: &StepMoment) -> String {
        let stores = differing_ids(&self.states, &other.states);
        let regions = differing_ids(&self.placements(), &other.placements());
        let mut parts = Vec::new();
        for (kind, ids) in [("store", stores), ("region", regions)] {
            if !ids.is_empty() {
                parts.push(format!("{kind} {}", ids.join(",")));
            }
        }
        parts.join("; ")
    }

    /// Describes the members of each Region. PD is free to choose among the Up stores, so the
    /// voters on those are only counted.
    fn placements(&self) -> BTreeMap<u64, String> {
        let is_up = |store: &&u64| self.states.get(*store).is_some_and(|state| state == "Up");
        let mut placements = BTreeMap::new();
        for (region, RegionMembers { voters, learners }) in &self.regions {
            let (up, others): (Vec<u64>, Vec<u64>) = voters.iter().partition(is_up);
            placements.insert(*region, format!("{} Up, {others:?}, {learners:?}", up.len()));
        }
        placements
    }
}

fn parse_stores(list: &str) -> Result<BTreeSet<u64>> {
    list.split(' ').filter(|word| *word != "-").map(|id| Ok(id.parse()?)).collect()
}

fn differing_ids(left: &BTreeMap<u64, String>, right: &BTreeMap<u64, String>) -> Vec<String> {
    let ids: BTreeSet<&u64> = left.keys().chain(right.keys()).collect();
    ids.into_iter().filter(|id| left.get(*id) != right.get(*id)).map(u64::to_string).collect()
}
