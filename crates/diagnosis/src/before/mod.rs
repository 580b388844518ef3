//! `regionscope diagnose --before COMMAND`: whether a command is safe to run on the cluster now.
//!
//! [`ProposedCommand`] is the parsed command. [`SafetyVerdict::new`] runs the checks for its kind,
//! and is the place to
//! start reading. Each check adds *reasons*, which say safe, unknown or unsafe, and the worst
//! reason is the verdict. "Safe" needs complete files from the cluster; "unsafe" needs only what
//! they do show.

mod doubt;
mod intent;
mod pd;
mod room;
mod scale_in;
mod stop;
mod topology;

use std::collections::{BTreeMap, BTreeSet};

use text::{Lang, list, text};

use crate::words::{issue_words, name};
use sim::health::{Code, Facts, HealthIssue, Scope, Space, TableFacts};
use sim::sorted::Order;
use sim::store::Engine;
use sim::{RegionId, StoreId, TableId};

pub use self::intent::Intent;
use self::intent::{Action, Selection};
pub(crate) use self::room::rooms;
pub(crate) use self::stop::{has_healthy_majority, is_rolling_restart_safe};
use crate::cure::deploy::tombstone_warning;
use crate::findings::{bugs, settings};
use crate::recovery::plan::TABLE_NAMES;
use crate::{Majorities, Report};
use cluster_files::Snapshot;

/// How many issues of a table are spelled out.
const MOST_ISSUES: usize = 10;

/// The possible answers, from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Safety {
    /// The files are complete, and nothing in them speaks against it.
    Safe,
    /// The files do not tell.
    Unknown,
    /// It would make data unavailable, or could not finish.
    Unsafe,
}

/// Whether one command is safe, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gate {
    /// The command as it was given.
    pub command: String,
    /// The worst of the reasons.
    pub safety: Safety,
    /// The reasons, the worst first.
    pub reasons: Vec<Reason>,
}

/// The result of one check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// The answer that it supports.
    pub safety: Safety,
    /// The sentence that the operator reads, translated.
    pub text: String,
    pub stores: Vec<StoreId>,
    pub regions: Vec<RegionId>,
    /// The names of their tables.
    pub tables: Vec<String>,
}

impl Safety {
    /// The name in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Safety::Safe => "safe",
            Safety::Unknown => "unknown",
            Safety::Unsafe => "unsafe",
        }
    }
}

impl Gate {
    /// Checks a command against the cluster of a report.
    pub fn of(report: &Report<'_>, intent: &Intent) -> Gate {
        let Report { input: snapshot, lang, .. } = *report;
        let mut facts = crate::facts::of(snapshot);
        let unfit = doubt::mark(&mut facts, &report.findings);
        let mut check = Check {
            snapshot,
            facts: &facts,
            unfit,
            accepts_tiflash_pause: intent.accepts_tiflash_pause,
            lang,
            reasons: Vec::new(),
        };

        check.check_preconditions(report, intent);
        match &intent.action {
            Action::Stop(nodes) => {
                check.on_nodes(nodes, stop::together, pd::together);
                if nodes.names_tidb() {
                    check.say(Safety::Unknown, text!(lang, "before-tidb"));
                }
            }
            Action::Roll(nodes) => {
                check.on_nodes(nodes, stop::one_by_one, pd::one_by_one);
                check.mention_dead_machines();
            }
            Action::ForceRoll(nodes) => {
                check.on_nodes(nodes, stop::one_by_one, pd::one_by_one);
                check.say(Safety::Unsafe, text!(lang, "before-forced-roll"));
            }
            Action::ScaleIn(nodes) => check.on_nodes(nodes, scale_in::drain, pd::unchecked),
            Action::Destroy(nodes) => check.on_nodes(nodes, scale_in::destroy, pd::unchecked),
            Action::GiveUp(stores) => check.give_up(stores, report.plan_verdict()),
            Action::CopyFiles => check.say(Safety::Safe, text!(lang, "before-no-restart")),
            Action::RemoveTombstones => check.remove_tombstones(),
            Action::SetTiflashReplica { table, count } => check.set_tiflash(table, *count),
        }

        let mut reasons = check.reasons;
        let safety = reasons.iter().map(|reason| reason.safety).max().unwrap_or(Safety::Unknown);
        // A reassurance would mislead beside a worse answer.
        reasons.retain(|reason| reason.safety != Safety::Safe || safety == Safety::Safe);
        reasons.order_by_key(|reason| std::cmp::Reverse(reason.safety));
        Gate { command: intent.text.clone(), safety, reasons }
    }

    /// The answer in one line.
    pub fn headline(&self, lang: Lang) -> String {
        let command = &self.command;
        match self.safety {
            Safety::Safe => text!(lang, "before-safe", command),
            Safety::Unknown => text!(lang, "before-unknown", command),
            Safety::Unsafe => text!(lang, "before-unsafe", command),
        }
    }
}

/// Whether the tables `ids` already ask for `count` TiFlash replicas, and all of them work. The
/// statement then changes nothing. If a replica is missing, the operator has to be told why
/// instead.
fn has_replicas(facts: &Facts<'_>, ids: &[TableId], count: u64) -> bool {
    let is_named = |table: &TableFacts| ids.contains(&table.id);
    let is_ready = |table: &&TableFacts| {
        is_named(table)
            && table.tiflash_replicas == Some(count)
            && table.is_tiflash_ready == Some(true)
    };
    if facts.tables.iter().filter(is_ready).count() != ids.len() {
        return false;
    }

    let mut regions =
        facts.regions.iter().filter(|region| facts.tiflash_tables_of(region).any(is_named));
    regions.all(|region| {
        let serving = region.region.peers.iter().filter(|peer| facts.serves_tiflash(**peer));
        serving.count() as u64 >= count && has_healthy_majority(facts, region, &[])
    })
}

/// Collects the reasons for one verdict.
struct Check<'a> {
    snapshot: &'a Snapshot,
    facts: &'a Facts<'a>,
    /// The stores that report to PD but cannot be relied on, each with the finding that says why.
    unfit: BTreeMap<StoreId, Code>,
    accepts_tiflash_pause: bool,
    lang: Lang,
    reasons: Vec<Reason>,
}

impl Check<'_> {
    /// The checks that apply to every command.
    fn check_preconditions(&mut self, report: &Report<'_>, intent: &Intent) {
        let Check { snapshot, facts, lang, .. } = *self;
        let knows_liveness = facts.stores.values().all(|store| store.runs().is_some());
        if !facts.knows_stores || !facts.knows_regions || !knows_liveness {
            self.say(Safety::Unknown, text!(lang, "before-incomplete"));
        } else if !report.allows_all_clear() {
            self.say(Safety::Unknown, text!(lang, "before-unread"));
        }
        if facts.is_recovering() {
            self.say(Safety::Unsafe, text!(lang, "before-recovering"));
        }

        // A store that crashes again and again is mostly Up, and its log does not name it.
        for finding in doubt::unplaced(&report.findings) {
            let finding = finding.summary(lang);
            self.say(Safety::Unknown, text!(lang, "before-unplaced", finding));
        }

        if let Some(name) = &snapshot.cluster_name
            && intent.is_for_other(name)
        {
            self.say(Safety::Unknown, text!(lang, "before-other-cluster", name));
        }
        if let Some((target, current)) = intent.upgrades_to.zip(snapshot.release())
            && target < current
        {
            self.say(
                Safety::Unsafe,
                text!(lang, "before-downgrade", own = snapshot.name_of(current)),
            );
        }
        if report.findings.iter().any(|finding| finding.code == Code::PdNoMajority) {
            self.say(Safety::Unsafe, text!(lang, "before-pd-is-out"));
        }
    }

    fn say(&mut self, safety: Safety, text: String) {
        self.say_of(safety, text, &[], &[]);
    }

    /// Adds a reason that concerns some stores and Regions, and names those Regions' tables. A
    /// duplicate is dropped.
    fn say_of(&mut self, safety: Safety, text: String, stores: &[StoreId], regions: &[RegionId]) {
        let regions: BTreeSet<RegionId> = regions.iter().copied().collect();
        let affected = self.facts.regions.iter().filter(|facts| regions.contains(&facts.region.id));
        let tables: BTreeSet<TableId> = affected
            .flat_map(|region| self.facts.tables_of(region))
            .map(|table| table.id)
            .collect();
        let tables = self.snapshot.names_of(&Vec::from_iter(tables), self.lang);

        let regions = regions.into_iter().collect();
        let reason = Reason { safety, text, stores: stores.to_vec(), regions, tables };
        if !self.reasons.contains(&reason) {
            self.reasons.push(reason);
        }
    }

    /// Stores as an operator knows them: `TiKV 1 (10.0.1.1:20160)`.
    fn described(&self, stores: &[StoreId]) -> String {
        let stores = stores.iter().map(|store| self.snapshot.described(*store, self.lang));
        list(self.lang, &stores.collect::<Vec<_>>())
    }

    /// Checks a command that takes `nodes` away: their stores with `check_stores`, and PD's members
    /// with `check_pd`.
    fn on_nodes(
        &mut self,
        nodes: &Selection,
        check_stores: fn(&mut Check<'_>, &[StoreId]),
        check_pd: fn(&mut Check<'_>, &Selection),
    ) {
        let lang = self.lang;
        let (stores, unmatched) = nodes.stores(self.snapshot);
        for node in unmatched {
            self.say(Safety::Unknown, text!(lang, "before-no-such-node", node));
        }
        if !stores.is_empty() {
            check_stores(self, &stores);
            topology::check(self, &stores);
        }
        check_pd(self, nodes);
        if nodes.names_tidb() {
            // TiDB servers are not checked. That decides the answer only if no store was checked.
            let safety = if stores.is_empty() { Safety::Unknown } else { Safety::Safe };
            self.say(safety, text!(lang, "before-tidb"));
        }
    }

    /// Names the running stores that the checks did not rely on, except those that go `away`
    /// anyway.
    fn mention_unfit(&mut self, safety: Safety, away: &[StoreId]) {
        for (id, code) in self.unfit.clone().into_iter().filter(|(id, _)| !away.contains(id)) {
            let store = self.described(&[id]);
            let finding = name(code, self.lang);
            self.say_of(safety, text!(self.lang, "before-unfit", store, finding), &[id], &[]);
        }
    }

    /// Warns of machines that may be dead. TiUP fails at a machine that it cannot reach, which
    /// stops the command but does no harm.
    fn mention_dead_machines(&mut self) {
        let silent = self.facts.stores.values().filter(|store| store.is_silent());
        let silent = Vec::from_iter(silent.map(|store| store.meta.id));
        if !silent.is_empty() {
            let text = text!(self.lang, "before-dead-machines", stores = self.described(&silent));
            self.say_of(Safety::Safe, text, &silent, &[]);
        }
        if let Some(warning) = tombstone_warning(self.snapshot, self.lang) {
            self.say(Safety::Safe, warning);
        }
    }

    /// Unsafe recovery is never safe: no file shows that the data of a store is lost for good.
    fn give_up(&mut self, stores: &[StoreId], majorities: Majorities) {
        let Check { facts, lang, .. } = *self;
        let living = stores.iter().copied().filter(|store| facts.runs(*store) == Some(true));
        let living = Vec::from_iter(living);
        if !living.is_empty() {
            let text = text!(lang, "before-gives-up-living", stores = self.described(&living));
            self.say_of(Safety::Unsafe, text, &living, &[]);
        }
        match majorities {
            Majorities::NoMajorityLost => self.say(Safety::Unsafe, text!(lang, "before-needless")),
            Majorities::MajorityLost | Majorities::NotEnoughData => {
                self.say(Safety::Unknown, text!(lang, "before-gives-up"));
            }
        }
    }

    /// Erasing the records of Tombstones is unsafe while Regions have peers on them: other stores
    /// would look up their addresses without end.
    fn remove_tombstones(&mut self) {
        let Check { facts, lang, .. } = *self;
        // A store without a record may be a Tombstone that `pd-ctl store` leaves out.
        let is_tombstone = |store: StoreId| match facts.stores.get(&store) {
            Some(store) => store.is_removed(),
            None => facts.knows_stores && !facts.knows_tombstones,
        };
        let mut stores = BTreeSet::new();
        let mut regions = Vec::new();
        for region in facts.regions.iter().map(|facts| facts.region) {
            for peer in region.peers.iter().filter(|peer| is_tombstone(peer.store)) {
                stores.insert(peer.store);
                regions.push(region.id);
            }
        }
        let stores = Vec::from_iter(stores);
        if !stores.is_empty() {
            let text = text!(lang, "before-members-on-tombstones", stores = list(lang, &stores));
            self.say_of(Safety::Unsafe, text, &stores, &regions);
            return;
        }
        self.say(Safety::Safe, text!(lang, "before-no-members"));

        // A Tombstone whose process still runs can start such lookups too (tikv#17875).
        let has_no_tombstones =
            facts.knows_tombstones && !facts.stores.values().any(|store| store.is_removed());
        let is_fixed = facts.knobs.is_some() && bugs::LOOKUP_LOOP.if_in(self.snapshot).is_none();
        if !has_no_tombstones && !is_fixed {
            self.say(Safety::Safe, text!(lang, "before-stop-tombstones"));
        }
    }

    /// Checks `ALTER TABLE table SET TIFLASH REPLICA count`.
    fn set_tiflash(&mut self, table: &str, count: u64) {
        let Check { snapshot, facts, lang, .. } = *self;
        let mut ids = match table.split_once('.') {
            Some((database, name)) => snapshot.table_named(Some(database), name),
            None => snapshot.table_named(None, table),
        };
        let names: BTreeSet<_> = ids.iter().map(|id| snapshot.whole_table(*id)).collect();
        if names.len() != 1 {
            return self.say(
                Safety::Unknown,
                text!(lang, "before-no-such-table", table, query = TABLE_NAMES),
            );
        }

        // Removing every learner is how a Region gets rid of dead ones, so it is always allowed.
        if count == 0 {
            return self.say(Safety::Safe, text!(lang, "before-drops-replicas"));
        }

        // A partitioned table has no rows under its own ID.
        if ids.len() > 1 {
            ids.retain(|id| snapshot.partitions.contains_key(id));
        }
        if has_replicas(facts, &ids, count) {
            return self.say(Safety::Safe, text!(lang, "before-no-change", count));
        }

        self.check_table_health(&ids);
        self.check_tiflash_space(count);
        self.mention_unfit(Safety::Unknown, &[]);
        self.say(Safety::Safe, text!(lang, "before-table-healthy"));
        self.mention_settings();
    }

    /// Runs the health check of the console's `precheck` on a table, given as its ID or those of
    /// its partitions. Every issue makes a change of its TiFlash replicas unsafe.
    fn check_table_health(&mut self, ids: &[TableId]) {
        let Check { facts, lang, .. } = *self;
        let mut issues = facts.issues_within(Scope::Table(ids[0]), ids);
        // A real cluster always has some operator running. A recovery has a reason of its own.
        issues.retain(|issue| {
            !matches!(issue, HealthIssue::OperatorUnderWay { .. } | HealthIssue::RecoveryRuns(_))
        });

        for issue in issues.iter().take(MOST_ISSUES) {
            let text = issue_words(issue, lang);
            self.say_of(Safety::Unsafe, text, issue.store().as_slice(), issue.region().as_slice());
        }
        if issues.len() > MOST_ISSUES {
            self.say(
                Safety::Unsafe,
                text!(lang, "evidence-more", more = issues.len() - MOST_ISSUES),
            );
        }
    }

    /// Each of `count` replicas needs a TiFlash store of its own with free space.
    fn check_tiflash_space(&mut self, count: u64) {
        let Check { facts, lang, .. } = *self;
        let spaces = || facts.in_service(Engine::TiFlash).map(|store| store.space);
        // A store with unknown space (`None`) counts as usable here.
        let stores = spaces().filter(|space| *space <= Some(Space::Enough)).count() as u64;
        if stores < count && facts.knows_stores {
            self.say(Safety::Unsafe, text!(lang, "before-few-tiflash-stores", count, stores));
        } else if spaces().any(|space| space.is_none()) {
            self.say(Safety::Unknown, text!(lang, "before-space-unknown"));
        }
    }

    /// Names a setting that keeps PD from moving replicas. It only delays a change, so it does not
    /// decide the answer.
    fn mention_settings(&mut self) {
        if let Some(cause) = settings::holding_back(self.facts, self.lang) {
            self.say(Safety::Safe, text!(self.lang, "before-waits", cause));
        }
    }
}
