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
use super::{Loss, Outcome, SurvivalRow};
use crate::recovery::tolerance::{self, FailureLevel, IsAlive, LossTally, VoterPattern};

pub(super) struct RowBuilder<'a> {
    nodes: &'a Nodes,
    is_alive: IsAlive<'a>,
    region_count: usize,
    voters: Vec<VoterPattern<'a>>,
    /// For each set of stores, how many Regions have their working TiFlash replicas there.
    tiflash_copies: BTreeMap<Vec<StoreId>, usize>,
}

/// What the groups of one level cost one component: the Regions, PD, TiFlash or TiDB.
struct Costs {
    /// Only its lists of losses are used, so it gets no label, number of groups or tables.
    losses: FailureLevel,
    /// How many Regions there are to lose. PD counts as one, and so does TiDB.
    total: usize,
    /// Whether `losses` is complete: the component works now, and each node's group is known.
    is_complete: bool,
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
            let tiflash = self.tiflash_costs(&level);
            let tidb = self.tidb_costs(&level);
            let row = |is_pair| {
                let outcome = |costs| self.outcome(costs, &level, is_pair);
                let mut row = SurvivalRow {
                    level: level.clone(),
                    is_pair,
                    regions: outcome(&regions),
                    pd: outcome(&pd),
                    tiflash: tiflash.as_ref().map(outcome),
                    tidb: tidb.as_ref().map(outcome),
                    example: self.nodes.failure(&level, self.largest_groups(&level, is_pair)),
                };
                if let Outcome::Lost(loss) = &mut row.regions {
                    self.recount_regions(loss);
                }
                if let Some(loss) = row.cells().into_iter().find_map(Outcome::loss) {
                    row.example = loss.failure.clone();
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
        Costs {
            losses: tolerance::evaluate_level(None, 0, &groups, self.is_alive, &self.voters),
            total: self.region_count,
            is_complete: groups.len() == self.nodes.tikv.len(),
        }
    }

    fn pd_costs(&self, level: &Level) -> Costs {
        let members = &self.nodes.pd_members;
        self.server_costs(members, level, |running| has_pd_majority(running, members.len()))
    }

    fn tidb_costs(&self, level: &Level) -> Option<Costs> {
        let servers = &self.nodes.tidb_servers;
        (!servers.is_empty()).then(|| self.server_costs(servers, level, |running| running > 0))
    }

    /// The costs for a component that works as long as enough of its `servers` run.
    fn server_costs(
        &self,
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
        Costs {
            losses: tally.into_level(None, 0),
            total: 1,
            is_complete: are_enough(running.len()) && groups.len() == running.len(),
        }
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
        Some(Costs {
            losses: tally.into_level(None, 0),
            total: self.tiflash_copies.values().sum(),
            is_complete: groups.len() == self.nodes.tiflash.len()
                && !self.tiflash_copies.contains_key(&Vec::new()),
        })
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
                failure: self.nodes.failure(level, groups),
                regions: regions.min(costs.total),
                is_total: regions >= costs.total,
                is_only_group: !is_pair && singles.len() == 1 && costs.is_complete,
            }),
            None if costs.is_complete => Outcome::Survives,
            None => Outcome::Unknown,
        }
    }

    /// The two groups that cost the most together, and that cost. It includes what each of them
    /// costs alone, which `pair_losses` leaves out. Where voters are down, the sum can be too high,
    /// so that a pair wins which is fatal, but not quite the worst.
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
