//! `regionscope diagnose --before COMMAND`: whether a command is safe to run on the cluster now.
//!
//! [`ProposedCommand`] is the parsed command. [`SafetyVerdict::new`] runs the checks for its kind,
//! and is the place to start reading. Each check adds *reasons*, which say safe, unknown or unsafe,
//! and the worst reason is the verdict. A safe reason states a fact. Only two have a condition,
//! which no file can prove: that no recovery gave up a Tombstone, and that no offline repair gave
//! up a silent store. "Safe" needs files that leave no doubt (`report::all_clear`); "unsafe" needs
//! only what they do show.
//!
//! "Safe" is also earned word by word: see the module `arguments`. It comes with a list of
//! everything that the checks could not see: [`Unchecked`].
//!
//! A command with `--force` first gets all checks of the command without it. `check_force` can
//! then only add reasons, so the flag never improves an answer.

mod addressee;
mod arguments;
mod cure_steps;
mod deletion;
mod doubt;
mod forced;
mod intent;
mod last_copies;
mod leaders;
pub mod output;
mod partial_lists;
mod pd;
mod pd_leader;
mod recovery;
mod scale_in;
mod selection;
mod services;
mod start;
mod stop;
mod tiflash;
mod tiflash_placement;
mod tiup;
mod tombstones;
mod topology;
mod unchecked;
mod unlisted_nodes;
mod versions;

use std::collections::{BTreeMap, BTreeSet};

use cluster_snapshot::Snapshot;
use sim::health::{Code, Facts};
use sim::sorted::StableSort;
use sim::store::Engine;
use sim::tiup::{NodeSelector, TiupRole};
use sim::{RegionId, StoreId, TableId};
use text::{Lang, short_list, text};

use self::intent::CommandEffect;
pub use self::intent::ProposedCommand;
use self::selection::{NodeSelection, store_mistaken_for_node};
use self::start::StartMode;
pub use self::unchecked::Unchecked;
use crate::cure::deploy::is_kubernetes;
use crate::facts::given_up::{GivenUp, GivenUpStores};
use crate::facts::repairs_off::RepairsOff;
use crate::facts::tiup_nodes;
use crate::findings::pd::settings;
use crate::findings::{Cause, Finding};
use crate::report::Report;
use crate::report::all_clear::GoodNews;
use crate::words::Wording;

/// For a reason that concerns no particular store, or no particular Region.
const NO_STORES: &[StoreId] = &[];
const NO_REGIONS: &[RegionId] = &[];

/// The possible answers, from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Safety {
    /// The files are complete, and nothing in them speaks against it.
    Safe,
    /// The files do not tell.
    Unknown,
    /// It would make data unavailable, let a given-up store back in, undo a cure, be refused, or
    /// not finish.
    Unsafe,
}

/// Whether one command is safe, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SafetyVerdict {
    /// The command as it was given.
    pub command: String,
    /// The worst of the reasons.
    pub safety: Safety,
    /// The reasons, the worst first.
    pub reasons: Vec<SafetyReason>,
    /// Empty unless the command is safe: the checks stop early at a danger.
    pub not_checked: Vec<Unchecked>,
}

/// The result of one check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SafetyReason {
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

impl SafetyVerdict {
    /// Checks a command against the cluster of a report.
    pub fn new(report: &Report<'_>, intent: &ProposedCommand) -> SafetyVerdict {
        let Report { snapshot, lang, .. } = *report;
        let mut facts = crate::facts::from_snapshot(snapshot);
        let unreliable_stores = doubt::mark_doubtful_peers(&mut facts, &report.findings);
        let mut check = SafetyCheck {
            snapshot,
            facts: &facts,
            intent,
            unreliable_stores,
            given_up: GivenUpStores::new(snapshot, facts.recovery.as_ref()),
            findings: &report.findings,
            lang,
            reasons: Vec::new(),
            not_checked: BTreeSet::new(),
            has_asked_for_deployment: false,
        };

        arguments::check_arguments(&mut check);
        check.add_doubts(report);
        check.check_preconditions(report);
        check.check_effect(report);
        if let Some(nodes) = intent.effect.nodes() {
            unlisted_nodes::check_unlisted_nodes(&mut check, nodes);
        }
        check.check_completion();
        if intent.is_forced() {
            check.check_force();
        }
        let selects_nothing =
            intent.effect.nodes().is_some_and(|nodes| !nodes.has_any_node(snapshot));
        if check.reasons.is_empty() || (selects_nothing && check.safety() == Safety::Safe) {
            check.add_reason(Safety::Unknown, text!(lang, "before-selects-nothing"));
        }
        last_copies::protect_last_copies(&mut check, report);
        if check.safety() == Safety::Safe {
            partial_lists::check_lists(&mut check);
        }
        if !snapshot.old_logs.is_empty() {
            check.not_checked.insert(Unchecked::OldLogs);
        }

        let safety = check.safety();
        if safety != Safety::Safe
            && let Some(text) = cure_steps::describe_cure_step(report, intent)
        {
            check.add_reason(safety, text);
        }

        let mut reasons = check.reasons;
        // Unless the verdict is safe, drop the safe reasons: they would read as reassurance.
        reasons.retain(|reason| reason.safety != Safety::Safe || safety == Safety::Safe);
        reasons.stable_sort_by_key(|reason| std::cmp::Reverse(reason.safety));
        let not_checked = if safety == Safety::Safe {
            check.not_checked.into_iter().collect()
        } else {
            Vec::new()
        };
        SafetyVerdict { command: intent.text.clone(), safety, reasons, not_checked }
    }

    /// The line below the reasons; `None` if there is nothing to list.
    pub fn not_checked_line(&self, lang: Lang) -> Option<String> {
        if self.not_checked.is_empty() {
            return None;
        }
        let subjects: Vec<_> =
            self.not_checked.iter().map(|subject| subject.text(lang).to_owned()).collect();
        Some(text!(lang, "before-not-checked", subjects = lang.list(&subjects)))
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

/// Collects the reasons for one verdict.
struct SafetyCheck<'a> {
    snapshot: &'a Snapshot,
    facts: &'a Facts<'a>,
    intent: &'a ProposedCommand,
    /// The stores that report to PD but cannot be relied on, each with the finding that says why.
    unreliable_stores: BTreeMap<StoreId, &'a Finding>,
    given_up: GivenUpStores<'a>,
    findings: &'a [Finding],
    lang: Lang,
    reasons: Vec<SafetyReason>,
    not_checked: BTreeSet<Unchecked>,
    has_asked_for_deployment: bool,
}

impl SafetyCheck<'_> {
    /// Makes the answer unknown for each reason to distrust the files.
    fn add_doubts(&mut self, report: &Report<'_>) {
        let SafetyCheck { snapshot, lang, .. } = *self;
        let stopped_stores = self.only_stopped_stores();
        for doubt in report.doubts_against(GoodNews::Safe { stopped_stores: &stopped_stores }) {
            let text = doubt.text(snapshot, lang);
            self.add_reason_about(Safety::Unknown, text, doubt.stores(), NO_REGIONS);
        }
    }

    /// The stores that the command stops. Empty if it does anything else, or to any other node.
    fn only_stopped_stores(&self) -> Vec<StoreId> {
        let CommandEffect::Stop(nodes) = &self.intent.effect else { return Vec::new() };
        let (stores, unmatched) = nodes.resolve_stores(self.snapshot);
        let is_whole_host = matches!(nodes, NodeSelection::Host(_));
        if !unmatched.is_empty() || is_whole_host || nodes.includes_pd(self.snapshot) {
            return Vec::new();
        }
        stores
    }

    /// Runs the checks that apply to every command: that the files are of this cluster, that no
    /// recovery runs, that its versions fit, and that PD has a majority.
    fn check_preconditions(&mut self, report: &Report<'_>) {
        let SafetyCheck { snapshot, facts, intent, lang, .. } = *self;
        // A start takes nothing away, and may be what a recovery or PD is waiting for.
        let only_starts = matches!(intent.effect, CommandEffect::Start(_));
        if facts.is_recovering() && !only_starts {
            let text = if intent.effect == CommandEffect::ResignPdLeader {
                text!(lang, "before-abandons-recovery")
            } else {
                text!(lang, "before-recovering")
            };
            self.add_reason(Safety::Unsafe, text);
        }

        // A finding without a store or Region may affect any voter. For example, a store that keeps
        // crashing is mostly Up in PD, and its log does not say which store it is.
        for finding in doubt::findings_without_location(&report.findings) {
            let finding = finding.summary(lang);
            self.add_reason(Safety::Unknown, text!(lang, "before-unplaced", finding));
        }

        let disputed = tiup_nodes::disputed(snapshot);
        if !disputed.is_empty() && !only_starts {
            let nodes = short_list(lang, &disputed);
            self.add_reason(Safety::Unknown, text!(lang, "before-disputed", nodes));
        }

        addressee::check_addressee(self);
        versions::check_versions(self);

        if report.findings.iter().any(|finding| finding.code == Code::PdNoMajority) && !only_starts
        {
            self.add_reason(Safety::Unsafe, text!(lang, "before-pd-is-out"));
            pd::mention_down_members(self);
        }
    }

    /// Runs the checks that are specific to the command's effect.
    fn check_effect(&mut self, report: &Report<'_>) {
        let SafetyCheck { intent, lang, .. } = *self;
        match &intent.effect {
            CommandEffect::Stop(nodes) => {
                self.check_stop(report, nodes);
                self.mention_required_stop(nodes);
            }
            CommandEffect::Start(nodes) => start::check_start(self, nodes),
            CommandEffect::Restart(nodes) => {
                start::check_started_nodes(self, nodes, StartMode::AtOnce);
                self.check_stop(report, nodes);
            }
            CommandEffect::RollingRestart(nodes) => {
                start::check_started_nodes(self, nodes, StartMode::Rolling);
                self.check_nodes(nodes, stop::check_rolling_restart, pd::check_rolling_restart);
                // TiDB servers restart one by one, so the answer only mentions them. If the command
                // restarts nothing else, the answer is unknown.
                let (stores, _unmatched) = nodes.resolve_stores(self.snapshot);
                if stores.is_empty() {
                    self.check_tidb_servers(nodes);
                } else if nodes.names_tidb(self.snapshot)
                    || matches!(nodes, NodeSelection::Nodes(NodeSelector::All))
                {
                    self.not_checked.insert(Unchecked::TidbServers);
                }
                services::check_rolling_restart(self, nodes);
            }
            CommandEffect::ScaleIn(nodes) => {
                self.check_nodes(nodes, scale_in::check_scale_in, pd::check_scale_in);
                self.check_tidb_servers(nodes);
            }
            CommandEffect::UnsafeRecovery(stores) => {
                recovery::check_recovery(self, stores, report.plan_verdict())
            }
            CommandEffect::CopyFiles(nodes) => {
                self.check_nodes_exist(nodes);
                self.add_reason(Safety::Safe, text!(lang, "before-no-restart"))
            }
            CommandEffect::RemoveTombstones => {
                tombstones::check_removal(self, &report.tombstones_to_keep)
            }
            CommandEffect::Prune => tombstones::check_prune(self),
            CommandEffect::ResignPdLeader => pd_leader::check_resignation(self),
            CommandEffect::SetTiflashReplica { table, count, location_labels } => {
                self.check_set_replica(table, *count, location_labels)
            }
        }
    }

    /// Checks that neither PD nor TiUP would refuse the command, or abandon it halfway. A command
    /// that is unsafe anyway needs no further reason.
    fn check_completion(&mut self) {
        let SafetyCheck { snapshot, intent, .. } = *self;
        if !self.is_unsafe()
            && let CommandEffect::ScaleIn(nodes) = &intent.effect
        {
            let (stores, _unmatched) = nodes.resolve_stores(snapshot);
            deletion::check_refusals(self, &stores);
            // The refusal of a store that has left points to `--force`.
            if intent.tiup_call().is_some() && self.safety() == Safety::Unknown {
                last_copies::check_undrained_nodes(self, nodes);
            }
        }
        if !self.is_unsafe()
            && let Some(call) = intent.tiup_call()
        {
            tiup::check_completion(self, &call.verb.clone().without_force());
        }
    }

    /// The worst of the reasons so far. Without any, nothing is known.
    fn safety(&self) -> Safety {
        self.reasons.iter().map(|reason| reason.safety).max().unwrap_or(Safety::Unknown)
    }

    fn is_unsafe(&self) -> bool {
        self.safety() == Safety::Unsafe
    }

    /// Adds the dangers of `--force`.
    fn check_force(&mut self) {
        let SafetyCheck { snapshot, intent, lang, .. } = *self;
        if let CommandEffect::RollingRestart(_) = &intent.effect {
            self.add_reason(Safety::Unsafe, text!(lang, "before-forced-roll"));
        } else if let CommandEffect::ScaleIn(nodes) = &intent.effect {
            let (stores, _unmatched) = nodes.resolve_stores(snapshot);
            forced::check_forced_scale_in(self, &stores);
            // The `force` of PD's API deletes no data.
            if intent.tiup_call().is_some() {
                last_copies::check_undrained_nodes(self, nodes);
                self.add_repair_condition(&stores);
            }
        }
    }

    /// States the condition of a safe answer about the silent TiKV stores among the `stores`. PD
    /// never learns of an offline repair, so any of them may have been given up.
    fn add_repair_condition(&mut self, stores: &[StoreId]) {
        let is_silent_tikv = |id: &StoreId| {
            let store = self.facts.stores.get(id);
            store.is_some_and(|store| store.meta.engine == Engine::TiKv && store.is_silent())
        };
        let silent: Vec<_> = stores.iter().copied().filter(is_silent_tikv).collect();
        if !silent.is_empty() {
            let stores = self.describe_stores(&silent);
            let text = text!(self.lang, "before-repair-condition", stores);
            self.add_reason_about(Safety::Safe, text, &silent, NO_REGIONS);
        }
    }

    /// Whether the store of TiUP's node `id` was given up.
    fn was_node_given_up(&self, id: &str) -> GivenUp {
        match self.snapshot.store_of_node(id) {
            Some(store) => self.given_up.judge(store.meta.id),
            None if self.facts.knows_tombstones => GivenUp::No,
            None => self.given_up.judge_unlisted(),
        }
    }

    /// Makes the answer unknown because removed `stores` may still have nodes.
    fn ask_for_deployment(&mut self, stores: &[StoreId]) {
        let text = if is_kubernetes(self.snapshot) {
            text!(self.lang, "before-pods-unknown")
        } else {
            text!(self.lang, "before-deployment-unknown")
        };
        if !self.has_asked_for_deployment {
            self.has_asked_for_deployment = true;
            self.add_reason_about(Safety::Unknown, text, stores, NO_REGIONS);
        }
    }

    fn add_reason(&mut self, safety: Safety, text: String) {
        self.add_reason_about(safety, text, NO_STORES, NO_REGIONS);
    }

    fn add_cause(&mut self, safety: Safety, cause: &Cause) {
        self.add_reason(safety, cause.text(Wording::full(self.snapshot, self.lang)));
    }

    /// Adds a reason that concerns some stores and Regions, and names those Regions' tables. A
    /// duplicate is dropped.
    fn add_reason_about(
        &mut self,
        safety: Safety,
        text: String,
        stores: &[StoreId],
        regions: &[RegionId],
    ) {
        let regions: BTreeSet<RegionId> = regions.iter().copied().collect();
        let affected = self
            .facts
            .regions
            .iter()
            .filter(|region_facts| regions.contains(&region_facts.region.id));
        let tables: BTreeSet<TableId> = affected
            .flat_map(|region| self.facts.tables_of(region))
            .map(|table| table.id)
            .collect();
        let tables = self.snapshot.table_labels(&tables.into_iter().collect::<Vec<_>>(), self.lang);

        let regions = regions.into_iter().collect();
        let reason = SafetyReason { safety, text, stores: stores.to_vec(), regions, tables };
        if !self.reasons.contains(&reason) {
            self.reasons.push(reason);
        }
    }

    /// Stores as an operator knows them: `TiKV 1 (10.0.1.1:20160)`.
    fn describe_stores(&self, stores: &[StoreId]) -> String {
        self.snapshot.describe_stores(stores, self.lang)
    }

    /// Checks a command that takes `nodes` away: their stores with `check_stores`, and PD's members
    /// with `check_pd`.
    fn check_nodes(
        &mut self,
        nodes: &NodeSelection,
        check_stores: fn(&mut SafetyCheck<'_>, &[StoreId]),
        check_pd: fn(&mut SafetyCheck<'_>, &NodeSelection),
    ) {
        let (stores, unmatched) = nodes.resolve_stores(self.snapshot);
        for node in unmatched {
            self.explain_node_without_store(nodes, &node);
        }
        if !stores.is_empty() {
            check_stores(self, &stores);
            topology::check_special_roles(self, &stores);
        }
        check_pd(self, nodes);
    }

    /// Checks that the files list the named `nodes`, for a command that takes none of them away.
    fn check_nodes_exist(&mut self, nodes: &NodeSelection) {
        let snapshot = self.snapshot;
        let (_stores, unmatched) = nodes.resolve_stores(snapshot);
        for node in unmatched.iter().filter(|id| !snapshot.topology.nodes.contains_key(*id)) {
            self.add_reason(Safety::Unknown, self.describe_unknown_node(node));
        }
    }

    /// Says why a `node` that the command names has no store to check.
    fn explain_node_without_store(&mut self, nodes: &NodeSelection, node: &str) {
        let SafetyCheck { snapshot, lang, .. } = *self;
        let is_tiup = self.intent.tiup_call().is_some();
        let text = match snapshot.topology.nodes.get(node) {
            Some(listed) if is_tiup && !nodes.has_node(node, listed) => {
                text!(lang, "before-other-role", node, role = listed.role_name)
            }
            Some(listed) if is_tiup => match listed.role() {
                // These roles have reasons of their own.
                Some(TiupRole::Pd | TiupRole::Tidb) => return,
                Some(TiupRole::Tikv | TiupRole::Tiflash) => {
                    text!(lang, "before-no-such-node", node)
                }
                None => text!(lang, "before-unchecked-role", node, role = listed.role_name),
            },
            Some(_) | None => self.describe_unknown_node(node),
        };
        self.add_reason(Safety::Unknown, text);
    }

    /// Says that a name in the command matches no node.
    fn describe_unknown_node(&self, node: &str) -> String {
        let lang = self.lang;
        match store_mistaken_for_node(self.snapshot, node) {
            Some(id) => {
                text!(lang, "before-address-is-no-id", node, store = self.describe_stores(&[id]))
            }
            None if node.is_empty() => text!(lang, "before-no-such-node", node = "''"),
            None => text!(lang, "before-no-such-node", node),
        }
    }

    /// Checks a command that stops all its `nodes` at the same time.
    fn check_stop(&mut self, report: &Report<'_>, nodes: &NodeSelection) {
        self.check_nodes(nodes, stop::check_stop, pd::check_stop);
        self.check_tidb_servers(nodes);
        services::check_stop(self, nodes);
        if settings::suspects_rolling_restart(&report.findings) {
            self.add_reason(Safety::Unknown, text!(self.lang, "before-rolling"));
        }
    }

    /// Says that the running given-up stores among the `nodes` have to stop, whatever the answer.
    fn mention_required_stop(&mut self, nodes: &NodeSelection) {
        let (mut stores, _unmatched) = nodes.resolve_stores(self.snapshot);
        stores.retain(|store| self.facts.running_given_up_stores.contains(store));
        if let Some(worst) = self.reasons.iter().map(|reason| reason.safety).max()
            && !stores.is_empty()
        {
            let text =
                text!(self.lang, "before-stop-anyway", stores = self.describe_stores(&stores));
            self.add_reason_about(worst, text, &stores, NO_REGIONS);
        }
    }

    /// Says that TiDB servers are not checked, if the command names any. The files do not tell
    /// whether clients can do without them.
    fn check_tidb_servers(&mut self, nodes: &NodeSelection) {
        if nodes.names_tidb(self.snapshot) {
            self.add_reason(Safety::Unknown, text!(self.lang, "before-tidb"));
        }
    }

    /// Adds a reason for each running store that a finding makes unreliable, to explain why the
    /// checks did not count on it. The stores that the command takes `away` anyway are left out.
    fn mention_unreliable_stores(&mut self, safety: Safety, away: &[StoreId]) {
        for (id, finding) in
            self.unreliable_stores.clone().into_iter().filter(|(id, _)| !away.contains(id))
        {
            let store = self.describe_stores(&[id]);
            let finding = finding.summary(self.lang);
            self.add_reason_about(
                safety,
                text!(self.lang, "before-unfit", store, finding),
                &[id],
                NO_REGIONS,
            );
        }
    }

    /// Lists the inputs of PD's choice of stores that the model of its rule checker has not seen.
    fn note_placement_limits(&mut self) {
        self.not_checked.insert(Unchecked::StoreLoad);
        if !self.facts.knows_rules || !self.snapshot.assumed_rule_groups.is_empty() {
            self.not_checked.insert(Unchecked::PlacementRules);
        }
    }

    /// Checks that no setting keeps PD from adding and removing the replicas that a command needs.
    fn check_scheduling_settings(&mut self) {
        if let Some(setting) = RepairsOff::from_facts(self.facts) {
            self.add_blocking_setting(setting);
        }
        self.note_unknown_settings();
    }

    fn add_blocking_setting(&mut self, setting: RepairsOff) {
        let cause = settings::setting_cause(setting).text(Wording::full(self.snapshot, self.lang));
        self.add_reason(Safety::Unsafe, text!(self.lang, "before-never-ends", cause));
    }

    /// Lists PD's settings as not checked, unless the files have them or show one that blocks.
    fn note_unknown_settings(&mut self) {
        let facts = self.facts;
        if facts.scheduling.replica_limit.is_none() && RepairsOff::from_facts(facts).is_none() {
            self.not_checked.insert(Unchecked::Settings);
        }
    }
}
