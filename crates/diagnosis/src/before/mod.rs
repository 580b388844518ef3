//! Whether a command is safe to run on the cluster now. "Safe" needs complete files; "unsafe" needs
//! only what they do show.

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
use sim::health::{Code, Facts, HealthIssue, RegionFacts, Scope, Space, TableFacts};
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

/// The answer, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Safety {
    /// The files are complete, and nothing in them speaks against it.
    Safe,
    /// The files do not tell.
    Unknown,
    /// It would make data unavailable, or could not finish.
    Unsafe,
}

/// The answer about one command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gate {
    /// The command as it was given.
    pub command: String,
    /// The worst of the reasons.
    pub safety: Safety,
    /// The reasons, the worst first.
    pub reasons: Vec<Reason>,
}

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
    /// Answers for a command on the cluster of a report.
    pub fn of(report: &Report<'_>, intent: &Intent) -> Gate {
        let Report { input, lang, .. } = *report;
        let mut facts = crate::facts::of(input);
        let unfit = doubt::mark(&mut facts, &report.findings);
        let accepts_tiflash_pause = intent.accepts_tiflash_pause;
        let reasons = Vec::new();
        let mut check = Check { input, facts: &facts, unfit, accepts_tiflash_pause, lang, reasons };

        // Some reasons hold whatever the command does.
        let is_known = facts.stores.values().all(|store| store.runs().is_some());
        if !facts.knows_stores || !facts.knows_regions || !is_known {
            check.say(Safety::Unknown, text!(lang, "before-incomplete"));
        } else if !report.allows_all_clear() {
            check.say(Safety::Unknown, text!(lang, "before-unread"));
        }
        if facts.is_recovering() {
            check.say(Safety::Unsafe, text!(lang, "before-recovering"));
        }
        // A store that crashes again and again is mostly Up, and its log does not name it.
        for finding in doubt::unplaced(&report.findings) {
            let finding = finding.summary(lang);
            check.say(Safety::Unknown, text!(lang, "before-unplaced", finding));
        }
        if let Some(name) = input.cluster_name.as_ref().filter(|name| intent.is_for_other(name)) {
            check.say(Safety::Unknown, text!(lang, "before-other-cluster", name));
        }
        if let Some((release, own)) = intent.upgrades_to.zip(input.release())
            && release < own
        {
            check.say(Safety::Unsafe, text!(lang, "before-downgrade", own = input.name_of(own)));
        }
        if report.findings.iter().any(|finding| finding.code == Code::PdNoMajority) {
            check.say(Safety::Unsafe, text!(lang, "before-pd-is-out"));
        }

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

/// Whether some tables want this many TiFlash replicas already, and are served by as many. Whoever
/// repeats the statement for a replica that is missing has to learn why it will not come.
fn has_replicas(facts: &Facts<'_>, ids: &[TableId], count: u64) -> bool {
    let is_meant = |table: &&TableFacts| ids.contains(&table.id);
    let is_ready =
        |it: &TableFacts| (it.tiflash_replicas, it.is_tiflash_ready) == (Some(count), Some(true));
    let is_served = |it: &RegionFacts<'_>| {
        let serving = it.region.peers.iter().filter(|peer| facts.serves_tiflash(**peer));
        serving.count() as u64 >= count && has_healthy_majority(facts, it, &[])
    };
    let has_rows = |it: &&RegionFacts<'_>| facts.tiflash_tables_of(it).any(|it| is_meant(&it));
    facts.tables.iter().filter(is_meant).filter(|table| is_ready(table)).count() == ids.len()
        && facts.regions.iter().filter(has_rows).all(is_served)
}

/// One answer while its reasons are collected.
struct Check<'a> {
    input: &'a Snapshot,
    facts: &'a Facts<'a>,
    /// The stores that report to PD and are not counted on, each with the finding that says why.
    unfit: BTreeMap<StoreId, Code>,
    accepts_tiflash_pause: bool,
    lang: Lang,
    reasons: Vec<Reason>,
}

impl Check<'_> {
    fn say(&mut self, safety: Safety, text: String) {
        self.say_of(safety, text, &[], &[]);
    }

    fn say_of(&mut self, safety: Safety, text: String, stores: &[StoreId], regions: &[RegionId]) {
        let regions: BTreeSet<RegionId> = regions.iter().copied().collect();
        let hit = self.facts.regions.iter().filter(|facts| regions.contains(&facts.region.id));
        let tables: BTreeSet<TableId> =
            hit.flat_map(|it| self.facts.tables_of(it)).map(|it| it.id).collect();
        let tables = self.input.names_of(&Vec::from_iter(tables), self.lang);
        let (stores, regions) = (stores.to_vec(), regions.into_iter().collect());
        let reason = Reason { safety, text, stores, regions, tables };
        if !self.reasons.contains(&reason) {
            self.reasons.push(reason);
        }
    }

    /// Stores as an operator knows them: `TiKV 1 (10.0.1.1:20160)`.
    fn described(&self, stores: &[StoreId]) -> String {
        let stores = stores.iter().map(|store| self.input.described(*store, self.lang));
        list(self.lang, &stores.collect::<Vec<_>>())
    }

    fn on_nodes(
        &mut self,
        nodes: &Selection,
        check_stores: fn(&mut Check<'_>, &[StoreId]),
        check_pd: fn(&mut Check<'_>, &Selection),
    ) {
        let lang = self.lang;
        let (stores, unmatched) = nodes.stores(self.input);
        for node in unmatched {
            self.say(Safety::Unknown, text!(lang, "before-no-such-node", node));
        }
        if !stores.is_empty() {
            check_stores(self, &stores);
            topology::check(self, &stores);
        }
        check_pd(self, nodes);
        if nodes.names_tidb() {
            let safety = if stores.is_empty() { Safety::Unknown } else { Safety::Safe };
            self.say(safety, text!(lang, "before-tidb"));
        }
    }

    /// Names the running stores that were not counted on, other than those that go `away`.
    fn mention_unfit(&mut self, safety: Safety, away: &[StoreId]) {
        for (id, code) in self.unfit.clone().into_iter().filter(|(id, _)| !away.contains(id)) {
            let (store, finding) = (self.described(&[id]), name(code, self.lang));
            self.say_of(safety, text!(self.lang, "before-unfit", store, finding), &[id], &[]);
        }
    }

    /// TiUP fails at a machine that it cannot reach, which stops the command and does no harm.
    fn mention_dead_machines(&mut self) {
        let silent = self.facts.stores.values().filter(|store| store.is_silent());
        let silent = Vec::from_iter(silent.map(|store| store.meta.id));
        if !silent.is_empty() {
            let text = text!(self.lang, "before-dead-machines", stores = self.described(&silent));
            self.say_of(Safety::Safe, text, &silent, &[]);
        }
        if let Some(warning) = tombstone_warning(self.input, self.lang) {
            self.say(Safety::Safe, warning);
        }
    }

    /// Unsafe recovery is never safe: no file shows that the data of a store is lost for good.
    fn give_up(&mut self, stores: &[StoreId], majorities: Majorities) {
        let (facts, lang) = (self.facts, self.lang);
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

    fn remove_tombstones(&mut self) {
        let (facts, lang) = (self.facts, self.lang);
        // A store without a record may be a Tombstone that `pd-ctl store` leaves out.
        let is_tombstone = |store: StoreId| match facts.stores.get(&store) {
            Some(store) => store.is_removed(),
            None => facts.knows_stores && !facts.knows_tombstones,
        };
        let (mut stores, mut regions) = (BTreeSet::new(), Vec::new());
        for region in facts.regions.iter().map(|facts| facts.region) {
            for peer in region.peers.iter().filter(|peer| is_tombstone(peer.store)) {
                stores.insert(peer.store);
                regions.push(region.id);
            }
        }
        let stores = Vec::from_iter(stores);
        match stores.is_empty() {
            true => {
                self.say(Safety::Safe, text!(lang, "before-no-members"));
                let has_none =
                    facts.knows_tombstones && !facts.stores.values().any(|it| it.is_removed());
                let is_fixed =
                    facts.knobs.is_some() && bugs::LOOKUP_LOOP.if_in(self.input).is_none();
                if !has_none && !is_fixed {
                    self.say(Safety::Safe, text!(lang, "before-stop-tombstones"));
                }
            }
            false => {
                let text =
                    text!(lang, "before-members-on-tombstones", stores = list(lang, &stores));
                self.say_of(Safety::Unsafe, text, &stores, &regions);
            }
        }
    }

    /// The health check that `precheck` runs on a simulated cluster.
    fn set_tiflash(&mut self, table: &str, count: u64) {
        let (input, facts, lang) = (self.input, self.facts, self.lang);
        let mut ids = match table.split_once('.') {
            Some((database, name)) => input.table_named(Some(database), name),
            None => input.table_named(None, table),
        };
        let names: BTreeSet<_> = ids.iter().map(|id| input.whole_table(*id)).collect();
        if names.len() != 1 {
            return self.say(
                Safety::Unknown,
                text!(lang, "before-no-such-table", table, query = TABLE_NAMES),
            );
        }
        // Removing every learner is what rids a Region of dead ones, so it never has to wait.
        if count == 0 {
            return self.say(Safety::Safe, text!(lang, "before-drops-replicas"));
        }
        // A partitioned table has no rows under its own ID.
        if ids.len() > 1 {
            ids.retain(|id| input.partitions.contains_key(id));
        }
        if has_replicas(facts, &ids, count) {
            return self.say(Safety::Safe, text!(lang, "before-no-change", count));
        }
        let mut issues = facts.issues_within(Scope::Table(ids[0]), &ids);
        // A real cluster always has some operator running. A recovery has a reason of its own.
        issues.retain(|it| {
            !matches!(it, HealthIssue::OperatorUnderWay { .. } | HealthIssue::RecoveryRuns(_))
        });
        for issue in issues.iter().take(MOST_ISSUES) {
            let (store, region) = (issue.store(), issue.region());
            self.say_of(
                Safety::Unsafe,
                issue_words(issue, lang),
                store.as_slice(),
                region.as_slice(),
            );
        }
        if let more @ 1.. = issues.len().saturating_sub(MOST_ISSUES) {
            self.say(Safety::Unsafe, text!(lang, "evidence-more", more));
        }
        let spaces = || facts.in_service(Engine::TiFlash).map(|store| store.space);
        let stores = spaces().filter(|space| *space <= Some(Space::Enough)).count() as u64;
        if stores < count && facts.knows_stores {
            self.say(Safety::Unsafe, text!(lang, "before-few-tiflash-stores", count, stores));
        } else if spaces().any(|space| space.is_none()) {
            self.say(Safety::Unknown, text!(lang, "before-space-unknown"));
        }
        self.mention_unfit(Safety::Unknown, &[]);
        self.say(Safety::Safe, text!(lang, "before-table-healthy"));
        self.mention_settings();
    }

    /// A limit delays a change and does no harm, so it does not decide the answer.
    fn mention_settings(&mut self) {
        if let Some(cause) = settings::holding_back(self.facts, self.lang) {
            self.say(Safety::Safe, text!(self.lang, "before-waits", cause));
        }
    }
}
