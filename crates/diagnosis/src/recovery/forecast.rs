//! What the rehearsal of a recovery says of the whole cluster and of each table, on one release.

use std::collections::{BTreeMap, BTreeSet};

use sim::health::recovery::Obstacle;
use sim::placement::Rule;
use sim::store::Engine;
use sim::{RegionId, Release, StoreId, TableId};
use text::{Lang, list, text};

use crate::Plan;
use crate::findings::bugs;
use crate::recovery::rehearsal::{self, Chance, Condition, Outlook, Rehearsal, TiflashRepair};
use crate::recovery::tables::TableIds;
use crate::releases::LATEST;
use cluster_files::Snapshot;

/// What comes of the recovery that a plan is about, on one release.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forecast {
    pub release: Release,
    /// Whether the whole recovery fails.
    pub fails: Chance,
    /// How many seconds it takes where the logs do not make it fail.
    pub takes_s: u64,
    /// How many Regions lose acknowledged writes.
    pub regions: LossCounts,
    /// Regions with members of a kind that cannot be simulated, in the order of their keys.
    pub unusual: Vec<RegionId>,
    pub tables: BTreeMap<TableId, TableForecast>,
    /// The TiFlash stores whose logs decide what brings the TiFlash replicas back: it takes more
    /// where one of them is ahead of all running TiKV stores.
    pub tiflash_decides: BTreeSet<StoreId>,
}

/// Why a recovery may fail, which the files do not decide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Risk {
    /// The name of the release that was simulated.
    release: String,
    /// The TiFlash stores whose logs decide it; none if other logs do.
    stores: Vec<StoreId>,
    /// The release on which those do not.
    fixed: Release,
}

/// How often something happens, over all that the logs can be. Of several Regions the highest
/// counts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Frequency {
    #[default]
    Never,
    /// It depends on the logs.
    Sometimes,
    Always,
}

/// Regions by how often they lose acknowledged writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LossCounts {
    pub never: usize,
    pub sometimes: usize,
    pub always: usize,
    /// Those that were not simulated: nobody knows.
    pub unknown: usize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TableForecast {
    pub writes_lost: Frequency,
    /// Whether some of its keys have no leader afterwards.
    pub unavailable: Frequency,
    /// What brings its TiFlash replicas back.
    pub tiflash: Option<TiflashRepair>,
    /// Whether some of its Regions were not simulated.
    pub is_partial: bool,
}

impl Forecast {
    /// Simulates the recovery that the plan's commands begin. `None` where there is none, or PD
    /// refuses it, or the living stores are not known, or a witness may lead: the simulation has
    /// none.
    pub fn of(snapshot: &Snapshot, plan: &Plan, release: Release) -> Option<Forecast> {
        let has_witness = !plan.only_witnesses.is_empty() || !plan.with_witness.is_empty();
        let is_unfounded = || plan.recovery.obstacles.iter().any(Obstacle::is_doubt);
        if plan.regions.lost() == 0 || has_witness || is_unfounded() {
            return None;
        }
        let has_record = |store: &StoreId| snapshot.stores.contains_key(store);
        let named = plan.recovery.named.iter().copied().filter(has_record).collect();
        let rehearsal = rehearsal::rehearse(snapshot, &named, release)?;
        let (mut regions, mut unusual) = (LossCounts::default(), Vec::new());
        let mut tiflash_decides = BTreeSet::new();
        let mut tables: BTreeMap<TableId, TableForecast> = BTreeMap::new();
        let ids = TableIds::of(snapshot);
        let with_ranges = snapshot.with_ranges().len();
        for (at, region) in snapshot.regions.iter().enumerate() {
            let is_in_doubt = [&plan.majority_in_doubt, &plan.data_in_doubt]
                .iter()
                .any(|regions| regions.binary_search(&region.id).is_ok());
            let outlook = rehearsal.outlook(snapshot, region).filter(|_| !is_in_doubt);
            if outlook.is_none() && !is_in_doubt && rehearsal.fails != Chance::Always {
                unusual.push(region.id);
            }
            regions.count(outlook.as_ref());
            if let Some(Chance::Sometimes(Condition::TiflashAhead(stores))) =
                outlook.as_ref().map(|outlook| &outlook.tiflash_stuck)
            {
                tiflash_decides.extend(stores);
            }
            let has_tiflash = region.peers.iter().any(|peer| {
                let store = snapshot.stores.get(&peer.store);
                store.is_some_and(|store| store.meta.engine == Engine::TiFlash)
            });
            let of_region = if at < with_ranges { ids.of_region(region) } else { &[] };
            for table in of_region {
                tables.entry(*table).or_default().add(outlook.as_ref(), has_tiflash);
            }
        }
        for (id, table) in &mut tables {
            if table.tiflash.is_some() && has_own_rules(snapshot, *id) {
                table.tiflash = Some(TiflashRepair::NotSimulated);
            }
        }
        let Rehearsal { fails, takes_s, .. } = rehearsal;
        Some(Forecast { release, fails, takes_s, regions, unusual, tables, tiflash_decides })
    }
}

impl Risk {
    pub fn text(&self, lang: Lang) -> String {
        let Risk { release, stores, fixed } = self;
        if stores.is_empty() {
            return text!(lang, "report-may-fail", release);
        }
        let (stores, fixed) = (list(lang, stores), fixed.last_patch());
        text!(lang, "report-may-fail-by-tiflash", release, stores, fixed)
    }
}

impl Forecast {
    /// `None` if the recovery ends the same way whatever the logs are.
    pub(crate) fn risk(&self, snapshot: &Snapshot) -> Option<Risk> {
        let Chance::Sometimes(condition) = &self.fails else { return None };
        let stores = if let Condition::TiflashAhead(stores) = condition {
            stores.clone()
        } else {
            Vec::new()
        };
        let fixed = match bugs::FORCED_COMMIT.upgrade_to(snapshot) {
            Some(fixed) if snapshot.release() == Some(self.release) => fixed,
            Some(_) | None => LATEST,
        };
        Some(Risk { release: snapshot.name_of(self.release).to_owned(), stores, fixed })
    }

    /// Whether a table has TiFlash replicas of which there is something to say.
    pub fn has_tiflash(&self) -> bool {
        self.tables.values().any(|table| table.tiflash.is_some())
    }
}

impl LossCounts {
    fn count(&mut self, outlook: Option<&Outlook>) {
        *match outlook.map(Frequency::of_loss) {
            Some(Frequency::Never) => &mut self.never,
            Some(Frequency::Sometimes) => &mut self.sometimes,
            Some(Frequency::Always) => &mut self.always,
            None => &mut self.unknown,
        } += 1;
    }
}

impl TableForecast {
    fn add(&mut self, outlook: Option<&Outlook>, has_tiflash: bool) {
        let Some(outlook) = outlook else {
            self.is_partial = true;
            return;
        };
        self.writes_lost = self.writes_lost.max(Frequency::of_loss(outlook));
        self.unavailable = self.unavailable.max(Frequency::of(&outlook.unavailable));
        if has_tiflash {
            self.tiflash = self.tiflash.max(Some(outlook.tiflash_repair));
        }
    }
}

impl Frequency {
    /// Its name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Frequency::Never => "never",
            Frequency::Sometimes => "sometimes",
            Frequency::Always => "always",
        }
    }

    /// How often, without the condition.
    pub fn of(chance: &Chance) -> Frequency {
        match chance {
            Chance::Never => Frequency::Never,
            Chance::Sometimes(_) => Frequency::Sometimes,
            Chance::Always => Frequency::Always,
        }
    }

    /// How often a Region loses acknowledged writes, be it all of them.
    fn of_loss(outlook: &Outlook) -> Frequency {
        Frequency::of(&outlook.writes_lost).max(Frequency::of(&outlook.emptied))
    }
}

/// Whether a table has placement rules besides PD's default and those of TiFlash, such as those
/// of a placement policy. PD removes a member too many only when all rules are satisfied, so
/// they decide whether TiFlash replicas come back. PD: `fixOrphanPeers`.
fn has_own_rules(snapshot: &Snapshot, table: TableId) -> bool {
    let (start, end) = (snapshot.table_prefix(table), snapshot.table_prefix(TableId(table.0 + 1)));
    let is_usual = |rule: &Rule| {
        let is_default = rule.name() == ("pd", "default")
            && rule.constraints.is_empty()
            && rule.isolation_level.is_empty();
        is_default || rule.group.id == "tiflash"
    };
    let has_part = |rule: &Rule| rule.start < end && (rule.end.is_empty() || start < rule.end);
    snapshot.rules.iter().any(|rule| !is_usual(rule) && has_part(rule))
}
