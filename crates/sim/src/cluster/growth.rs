//! Keeps a cluster within the limits of its size.
//!
//! A command such as `config set max-replicas` adds nothing at once: PD adds the peers later. Files
//! and commands are therefore judged by the size at which all splits are done and all rules met.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::Cluster;
use crate::base::ids::TableId;
use crate::base::limits::{ENTRY_BYTES, Limit, RegionTotals};
use crate::base::region::{Key, Region};
use crate::base::store::Engine;
use crate::pd::fit::MOST_FITTED;
use crate::proto::command::{AddOperator, Command, PdCommand, TableCommand};
use crate::proto::event::EventKind;
use crate::proto::placement::Rule;
use crate::proto::policy::PlacementPolicy;
use crate::proto::setup::Setup;

/// Numbers of peers by start key, for all Regions and for all splits that were asked for. PD's
/// Region cache cannot serve here: it lags behind, and a recovery empties it.
#[derive(Debug, Default)]
pub(super) struct RegionSizes(BTreeMap<Key, u64>);

impl RegionSizes {
    pub(super) fn of(setup: &Setup) -> RegionSizes {
        let mut sizes = RegionSizes::default();
        setup.regions.iter().for_each(|setup| sizes.set(&setup.region));
        sizes
    }

    fn set(&mut self, region: &Region) {
        self.0.insert(region.start.clone(), region.peers.len() as u64);
    }

    fn peers_at(&self, key: &Key) -> u64 {
        self.0.range(..=key).next_back().map_or(0, |(_, peers)| *peers)
    }

    pub(super) fn extend(&mut self, planned: RegionSizes) {
        self.0.extend(planned.0);
    }

    pub(super) fn on_event(&mut self, kind: &EventKind) {
        if let EventKind::MembershipChanged { region, .. } = kind {
            self.set(region);
        } else if let EventKind::RegionSplit { region, new, .. } = kind {
            new.iter().chain([region]).for_each(|part| self.set(part));
        } else if let EventKind::RegionsMerged { region, .. } = kind {
            let later = self.0.range(&region.start..).map(|(key, _)| key);
            let inside: Vec<Key> = later.take_while(|key| region.contains(key)).cloned().collect();
            for key in inside {
                self.0.remove(&key);
            }
            self.set(region);
        }
    }
}

/// The replicas that the placement rules ask for, and the stores that can hold them.
#[derive(Default)]
struct Demand {
    tikv_stores: u64,
    tiflash_stores: u64,
    max_replicas: u64,
    /// Replicas by placement policy, in place of `max_replicas`.
    policies: BTreeMap<TableId, u64>,
    tiflash: BTreeMap<TableId, u64>,
    /// Custom rules, counted as if they overrode no other.
    custom: Vec<Arc<Rule>>,
    /// Regions that a command creates or widens.
    planned: RegionSizes,
}

impl Demand {
    fn add_store(&mut self, engine: Engine) {
        match engine {
            Engine::TiKv => self.tikv_stores += 1,
            Engine::TiFlash => self.tiflash_stores += 1,
        }
    }

    fn stores(&self) -> u64 {
        self.tikv_stores + self.tiflash_stores
    }

    /// The replicas that PD gives a Region of this table that begins at `start`.
    fn replicas(&self, table: Option<TableId>, start: &Key) -> u64 {
        let count = |counts: &BTreeMap<TableId, u64>| counts.get(&table?).copied();
        let tikv = count(&self.policies).unwrap_or(self.max_replicas).min(self.tikv_stores);
        let wanted = tikv + count(&self.tiflash).unwrap_or(0).min(self.tiflash_stores);
        let covers =
            |rule: &&Arc<Rule>| rule.start <= *start && (rule.end.is_empty() || *start < rule.end);
        let custom: u64 = self.custom.iter().filter(covers).map(|rule| rule.count).sum();
        let wanted = (wanted + custom).min(self.stores());
        // Such rules never count as met, so peers are added while there are stores.
        if (MOST_FITTED as u64) < wanted { self.stores() } else { wanted }
    }

    fn totals(&self, sizes: &RegionSizes) -> RegionTotals {
        // PD splits Regions where a rule begins and ends.
        let end = |table: &TableId| Key::table_prefix(TableId(table.0 + 1));
        let policies = self.policies.keys().flat_map(|id| [Key::table_prefix(*id), end(id)]);
        let tiflash = self.tiflash.iter().filter(|(_, count)| 0 < **count);
        let tiflash = tiflash.flat_map(|(id, _)| [Key::record_prefix(*id), end(id)]);
        let custom = self.custom.iter().flat_map(|rule| [rule.start.clone(), rule.end.clone()]);
        let edges: BTreeSet<Key> = policies.chain(tiflash).chain(custom).collect();
        let new = edges.iter().filter(|edge| !sizes.0.contains_key(edge));
        let new = new.map(|edge| (edge, sizes.peers_at(edge)));

        let known = sizes.0.iter().map(|(start, peers)| (start, *peers));
        let unchanged = known.chain(new).filter(|(start, _)| !self.planned.0.contains_key(start));
        let planned = self.planned.0.iter().map(|(start, peers)| (start, *peers));
        RegionTotals::of(unchanged.chain(planned).map(|(start, peers)| {
            let table = if edges.is_empty() { None } else { start.table() };
            peers.max(self.replicas(table, start))
        }))
    }
}

impl Setup {
    /// Checks the size that this cluster has, and grows to by its placement rules.
    ///
    /// # Errors
    /// The first limit that it exceeds.
    pub fn check_limits(&self) -> Result<(), Limit> {
        Limit::Stores.check(self.stores.len() as u64)?;
        Limit::Tables.check(self.tables.len() as u64)?;
        let writes: u64 = self.regions.iter().flat_map(|region| region.ahead.values()).sum();
        Limit::History.check((writes * ENTRY_BYTES).div_ceil(1 << 20))?;
        let tiflash = self.tables.iter().map(|table| (table.id, table.tiflash_replicas)).collect();
        let mut demand = Demand { max_replicas: self.max_replicas, tiflash, ..Demand::default() };
        self.stores.iter().for_each(|store| demand.add_store(store.meta.engine));
        demand.totals(&RegionSizes::of(self)).check()
    }
}

impl Cluster {
    /// Checks the size that an otherwise valid command leads to. Returns the Regions that it
    /// creates or widens.
    pub(super) fn check_growth(&self, command: &Command) -> Result<RegionSizes, Limit> {
        let Some(demand) = self.demand_after(command)? else { return Ok(RegionSizes::default()) };
        if (self.stores.len() as u64) < demand.stores() {
            Limit::Stores.check(demand.stores())?;
        }
        let totals = demand.totals(&self.sizes);
        totals.check().or_else(|_| totals.check_growth(self.demand().totals(&self.sizes)))?;
        Ok(demand.planned)
    }

    fn demand(&self) -> Demand {
        self.demand_of(self.pd.rules())
    }

    fn demand_of(&self, rules: &[Arc<Rule>]) -> Demand {
        let mut demand = Demand::default();
        self.stores.values().for_each(|store| demand.add_store(store.meta().engine));
        for rule in rules {
            if rule.is_default() {
                demand.max_replicas = rule.count;
            } else if rule.is_custom() {
                demand.custom.push(rule.clone());
            }
            let Some(table) = rule.table else { continue };
            let counts = match rule.engine() {
                Engine::TiKv => &mut demand.policies,
                Engine::TiFlash => &mut demand.tiflash,
            };
            *counts.entry(table).or_default() += rule.count;
        }
        for (table, held) in self.tidb.held() {
            let count = demand.tiflash.entry(table).or_default();
            *count = held.max(*count);
        }
        demand
    }

    /// `None` for a command that cannot make the cluster larger.
    #[expect(clippy::wildcard_enum_match_arm, reason = "few commands of many add anything")]
    fn demand_after(&self, command: &Command) -> Result<Option<Demand>, Limit> {
        let mut demand = self.demand();
        match command {
            Command::AddStores(stores) => {
                stores.iter().for_each(|meta| demand.add_store(meta.engine));
            }
            // A store that starts on an empty disk is a new store.
            Command::StartStores(stores) => {
                let stores = stores.iter().filter_map(|id| self.stores.get(id));
                let empty = stores.filter(|store| store.finds_no_data());
                empty.for_each(|store| demand.add_store(store.meta().engine));
            }
            Command::SetTiflashReplica { table, count } => {
                demand.tiflash.extend(self.table(table).map(|table| (table, *count)));
            }
            Command::Table(command) => self.plan_statement(command, &mut demand)?,
            Command::Pd(PdCommand::SetMaxReplicas(count)) => demand.max_replicas = *count,
            Command::Pd(PdCommand::Rules(change)) => {
                demand = self.demand_of(&self.pd.rules_after(change))
            }
            Command::Pd(PdCommand::SplitRegion { region, keys, .. }) => {
                let halved = self.pd.region(*region).filter(|_| keys.is_empty());
                let middle = halved.and_then(|at| Key::middle(&at.region.start, &at.region.end));
                demand.planned = self.split_at(keys.iter().cloned().chain(middle));
            }
            Command::Pd(PdCommand::AddOperator(
                AddOperator::AddPeer { region, .. } | AddOperator::AddLearner { region, .. },
            )) => {
                let region = self.pd.region(*region).map(|info| &info.region);
                let wider = region.map(|at| (at.start.clone(), at.peers.len() as u64 + 1));
                demand.planned.0.extend(wider);
            }
            _ => return Ok(None),
        }
        Ok(Some(demand))
    }

    fn plan_statement(&self, command: &TableCommand, demand: &mut Demand) -> Result<(), Limit> {
        match command {
            TableCommand::Create { table, .. } if self.tidb.table(table).is_none() => {
                Limit::Tables.check(self.tidb.tables().count() as u64 + 1)?;
                demand.planned = self.split_at([Key::table_prefix(self.tidb.next_table_id())]);
            }
            TableCommand::Split { table, at } => {
                demand.planned =
                    self.split_at(self.table(table).iter().flat_map(|id| at.keys(*id)));
            }
            TableCommand::AlterPolicy { policy, .. } => {
                for table in self.tidb.tables() {
                    if table.policy.as_ref() == Some(&policy.name) {
                        demand.policies.insert(table.id, replicas_of(policy)?);
                    }
                }
            }
            TableCommand::Place { table, policy } => {
                let Ok(table) = self.table(table) else { return Ok(()) };
                match policy.as_ref().and_then(|name| self.tidb.policy(name)) {
                    Some(policy) => demand.policies.insert(table, replicas_of(policy)?),
                    None => demand.policies.remove(&table),
                };
            }
            TableCommand::Create { .. }
            | TableCommand::Drop { .. }
            | TableCommand::Use(_)
            | TableCommand::CreateDatabase { .. }
            | TableCommand::CreatePolicy { .. }
            | TableCommand::DropPolicy { .. } => {}
        }
        Ok(())
    }

    fn split_at(&self, keys: impl IntoIterator<Item = Key>) -> RegionSizes {
        RegionSizes(keys.into_iter().map(|key| (key.clone(), self.sizes.peers_at(&key))).collect())
    }
}

fn replicas_of(policy: &PlacementPolicy) -> Result<u64, Limit> {
    let rules = policy.rules(TableId(0), None).unwrap_or_default();
    rules.iter().map(|rule| Limit::RuleCount.check(rule.count).map(|()| rule.count)).sum()
}
