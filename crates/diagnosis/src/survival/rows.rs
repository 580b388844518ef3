//! Works out the rows of the table from a snapshot's Regions and the groups of its nodes.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::Snapshot;
use sim::StoreId;
use sim::health::quorum::has_pd_majority;
use sim::region::Peer;
use sim::sorted::StableSort;
use sim::store::Engine;

use super::nodes::{Level, Node, Nodes};
use super::{Component, Loss, Outcome, SurvivalRow, UnknownCause};
use crate::recovery::tolerance::{self, FailureLevel, IsAlive, LossTally, VoterPattern};

pub(super) struct RowBuilder<'a> {
    nodes: &'a Nodes,
    is_alive: IsAlive<'a>,
    region_count: usize,
    voters: Vec<VoterPattern<'a>>,
    /// For each set of stores, how many Regions have their working TiFlash replicas there.
    tiflash_copies: BTreeMap<Vec<StoreId>, usize>,
}

/// The losses of one component when groups of one level fail.
struct Costs {
    component: Component,
    /// Only its lists of losses are used, so it gets no label, number of groups or tables.
    losses: FailureLevel,
    /// How many Regions there are to lose. A component of servers counts as one.
    total: usize,
    /// Why `losses` may lack some. `None` if it is complete.
    unknown_cause: Option<UnknownCause>,
}

/// Turns a cell green if only the place of a node is unknown, and a wider row is green. A member of
/// PD is in some rack of its zone: so if PD survives any zone, it survives any rack.
pub(super) fn complete_from_wider_rows(rows: &mut [SurvivalRow]) {
    let counted = rows.to_vec();
    for row in rows {
        let is_wider = |other: &&SurvivalRow| {
            other.is_pair == row.is_pair && row.level.is_inside(&other.level)
        };
        let wider_rows: Vec<&SurvivalRow> = counted.iter().filter(is_wider).collect();
        for (column, wider_outcome) in wider_rows.into_iter().flat_map(SurvivalRow::cells) {
            if let Some(outcome @ Outcome::Unknown(UnknownCause::Unplaced(_))) =
                row.cell_mut(column)
                && *wider_outcome == Outcome::Survives
            {
                *outcome = Outcome::Survives;
            }
        }
    }
}

/// The cell of PD, which needs both its own majority and a TSO server.
fn with_tso(pd: Outcome, tso: Outcome) -> Outcome {
    match (pd, tso) {
        (Outcome::Survives, outcome) | (outcome, Outcome::Survives) => outcome,
        (Outcome::Lost(mut loss), Outcome::Lost(other)) => {
            loss.is_only_group &= other.is_only_group && other.failure == loss.failure;
            Outcome::Lost(loss)
        }
        (Outcome::Lost(loss), Outcome::Unknown(_)) | (Outcome::Unknown(_), Outcome::Lost(loss)) => {
            Outcome::Lost(Loss { is_only_group: false, ..loss })
        }
        (unknown @ Outcome::Unknown(_), Outcome::Unknown(_)) => unknown,
    }
}

impl<'a> RowBuilder<'a> {
    pub(super) fn new(snapshot: &'a Snapshot, nodes: &'a Nodes, is_alive: IsAlive<'a>) -> Self {
        RowBuilder {
            nodes,
            is_alive,
            region_count: snapshot.regions.len(),
            voters: tolerance::voter_patterns(snapshot),
            tiflash_copies: tiflash_copies(snapshot, nodes),
        }
    }

    pub(super) fn rows(&self) -> Vec<SurvivalRow> {
        let mut rows = Vec::new();
        let mut pair_rows = Vec::new();
        for level in self.nodes.levels() {
            let regions = self.region_costs(&level);
            let pd = self.pd_costs(&level);
            let tso = self.tso_costs(&level);
            let tidb = self.tidb_costs(&level);
            let tiflash = self.tiflash_costs(&level);
            let row = |is_pair| {
                let outcome = |costs| self.outcome(costs, &level, is_pair);
                let mut row = SurvivalRow {
                    level: level.clone(),
                    is_pair,
                    regions: outcome(&regions),
                    pd: with_tso(outcome(&pd), tso.as_ref().map_or(Outcome::Survives, outcome)),
                    tidb: tidb.as_ref().map(outcome),
                    tiflash: tiflash.as_ref().map(outcome),
                    example: self.nodes.failure(&level, self.largest_groups(&level, is_pair)),
                };
                if let Outcome::Lost(loss) = &mut row.regions {
                    self.recount_regions(loss);
                }
                let played = row.losses().find(|loss| loss.component.is_played()).cloned();
                if let Some(loss) = played {
                    row.example = loss.failure;
                }
                row
            };

            rows.push(row(false));
            let has_pair_row =
                level == Level::Machine || Some(&level) == self.nodes.widest_level().as_ref();
            if has_pair_row && self.nodes.groups(&level).len() >= 2 {
                pair_rows.push(row(true));
            }
        }
        rows.extend(pair_rows);
        rows
    }

    fn region_costs(&self, level: &Level) -> Costs {
        let groups = self.nodes.groups_by_store(&self.nodes.tikv, level);
        let is_placed = groups.len() == self.nodes.tikv.len();
        Costs {
            component: Component::Tikv,
            losses: tolerance::evaluate_level(None, 0, &groups, self.is_alive, &self.voters),
            total: self.region_count,
            unknown_cause: (!is_placed).then_some(UnknownCause::Unplaced(Component::Tikv)),
        }
    }

    fn pd_costs(&self, level: &Level) -> Costs {
        let members = &self.nodes.pd_members;
        let are_enough = |running| has_pd_majority(running, members.len());
        self.server_costs(Component::Pd, members, level, are_enough)
    }

    fn tso_costs(&self, level: &Level) -> Option<Costs> {
        let servers = self.nodes.tso_servers.as_ref()?;
        Some(self.server_costs(Component::Tso, servers, level, |running| running > 0))
    }

    fn tidb_costs(&self, level: &Level) -> Option<Costs> {
        let servers = &self.nodes.tidb_servers;
        if servers.is_empty() {
            return None;
        }
        Some(self.server_costs(Component::Tidb, servers, level, |running| running > 0))
    }

    /// The costs for a component that works as long as enough of its `servers` run.
    fn server_costs(
        &self,
        component: Component,
        servers: &[Node],
        level: &Level,
        are_enough: impl Fn(usize) -> bool,
    ) -> Costs {
        let running: Vec<&Node> = servers.iter().filter(|server| server.is_up).collect();
        let groups: Vec<String> =
            running.iter().filter_map(|server| self.nodes.group_of(server, level)).collect();
        let mut tally = LossTally::default();
        tally.add(groups.iter().collect(), 1, &BTreeSet::new(), &|lost| {
            let stopped = groups.iter().filter(|group| lost.contains(group)).count();
            !are_enough(running.len() - stopped)
        });

        let unknown_cause = if servers.is_empty() {
            Some(UnknownCause::Unlisted(component))
        } else if !are_enough(running.len()) {
            Some(UnknownCause::FailsAlready(component))
        } else if groups.len() < running.len() {
            Some(UnknownCause::Unplaced(component))
        } else {
            None
        };
        Costs { component, losses: tally.into_level(None, 0), total: 1, unknown_cause }
    }

    fn tiflash_costs(&self, level: &Level) -> Option<Costs> {
        if self.tiflash_copies.is_empty() {
            return None;
        }
        let groups = self.nodes.groups_by_store(&self.nodes.tiflash, level);
        let mut tally = LossTally::default();
        for (stores, regions) in &self.tiflash_copies {
            let copy_groups = stores.iter().filter_map(|store| groups.get(store)).collect();
            tally.add(copy_groups, *regions, &BTreeSet::new(), &|lost| {
                let is_lost = |store| groups.get(store).is_some_and(|group| lost.contains(&group));
                stores.iter().all(is_lost)
            });
        }

        let component = Component::Tiflash;
        let unknown_cause = if self.tiflash_copies.contains_key(&Vec::new()) {
            Some(UnknownCause::FailsAlready(component))
        } else if groups.len() < self.nodes.tiflash.len() {
            Some(UnknownCause::Unplaced(component))
        } else {
            None
        };
        let total = self.tiflash_copies.values().sum();
        Some(Costs { component, losses: tally.into_level(None, 0), total, unknown_cause })
    }

    fn outcome(&self, costs: &Costs, level: &Level, is_pair: bool) -> Outcome {
        let singles = &costs.losses.single_losses;
        let worst = if is_pair {
            self.worst_pair(&costs.losses, level)
        } else {
            singles.first().map(|loss| (loss.groups.clone(), loss.regions))
        };
        match worst {
            Some((groups, regions)) => Outcome::Lost(Loss {
                component: costs.component,
                failure: self.nodes.failure(level, groups),
                regions: regions.min(costs.total),
                is_total: regions >= costs.total,
                is_only_group: !is_pair && singles.len() == 1 && costs.unknown_cause.is_none(),
            }),
            None => costs.unknown_cause.clone().map_or(Outcome::Survives, Outcome::Unknown),
        }
    }

    /// The two groups that cost the most together, and that cost. It includes what each of them
    /// costs alone, which `pair_losses` leaves out. With voters that are down, a Region can count
    /// twice. The pair is then still fatal, but may not be the worst.
    fn worst_pair(&self, losses: &FailureLevel, level: &Level) -> Option<(Vec<String>, usize)> {
        let singles = losses.single_losses.iter();
        let alone: BTreeMap<&String, usize> =
            singles.map(|loss| (&loss.groups[0], loss.regions)).collect();
        let cost_alone = |group: &String| alone.get(group).copied().unwrap_or(0);
        let pairs = losses.pair_losses.iter().map(|loss| (loss.groups.clone(), loss.regions));

        // The worst single group and the next one may cost more than any listed pair.
        let mut worst_singles = None;
        if let Some(worst) = losses.single_losses.first() {
            let first = &worst.groups[0];
            let others = self.nodes.groups(level).into_iter().map(|(name, _)| name);
            let others = others.filter(|name| name != first);
            let second = others.min_by_key(|name| Reverse(cost_alone(name)));
            if let Some(second) = second {
                let mut groups = vec![first.clone(), second];
                groups.stable_sort_by_key(|name| (name.len(), name.clone()));
                let further_cost = 0;
                worst_singles = Some((groups, further_cost));
            }
        }

        let with_singles = pairs.chain(worst_singles).map(|(groups, further_cost)| {
            let cost = further_cost + groups.iter().map(cost_alone).sum::<usize>();
            (groups, cost)
        });
        with_singles.min_by_key(|(_, cost)| Reverse(*cost))
    }

    /// Counts the Regions of a loss exactly. A Region with a voter that is down can lose its
    /// majority with either group of a pair, and would otherwise be counted twice.
    fn recount_regions(&self, loss: &mut Loss) {
        let groups = self.nodes.groups_by_store(&self.nodes.tikv, &loss.failure.level);
        let lost: Vec<&String> = loss.failure.groups.iter().collect();
        loss.regions = tolerance::count_lost_regions(&lost, &groups, self.is_alive, &self.voters);
        loss.is_total = loss.regions == self.region_count;
    }

    /// The one or two groups with the most nodes.
    fn largest_groups(&self, level: &Level, is_pair: bool) -> Vec<String> {
        let mut groups = self.nodes.groups(level);
        groups.stable_sort_by_key(|(_, size)| Reverse(*size));
        groups.into_iter().take(if is_pair { 2 } else { 1 }).map(|(name, _)| name).collect()
    }
}

/// Groups the Regions that have TiFlash replicas by the stores on which those work.
fn tiflash_copies(snapshot: &Snapshot, nodes: &Nodes) -> BTreeMap<Vec<StoreId>, usize> {
    let is_on_tiflash = |peer: &&Peer| {
        snapshot.stores.get(&peer.store).is_some_and(|store| store.meta.engine == Engine::TiFlash)
    };
    let works = |peer: &&Peer| {
        nodes.tiflash.contains_key(&peer.store)
            && !snapshot.down_peers.contains(&peer.id)
            && !snapshot.pending_peers.contains(&peer.id)
    };

    let mut copies = BTreeMap::new();
    for region in &snapshot.regions {
        if region.peers.iter().any(|peer| is_on_tiflash(&peer)) {
            let mut stores: Vec<StoreId> =
                region.peers.iter().filter(works).map(|peer| peer.store).collect();
            stores.stable_sort();
            *copies.entry(stores).or_default() += 1;
        }
    }
    copies
}
