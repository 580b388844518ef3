//! Turns an *observation* of the health rules into a [`Finding`] for the operator, with its
//! evidence, its causes, its *prognosis* (whether it ends by itself) and its *cures* (alternative
//! lists of steps that end it).
//!
//! Start at `ExplainContext::explanation`, which hands each code to a function in the folder of its
//! subject. That function returns an `Explanation` with *drafts* of cures, and [`Cure::check`] has
//! the last word on each. A cure that *gives up* stores is only for the case that their data is
//! lost for good.
//!
//! The subjects are, from the bottom up: `pd`, `stores`, `regions`, `tiflash` and `errors`.

mod causes;
pub(crate) mod errors;
pub mod evidence;
pub(crate) mod pd;
pub(crate) mod regions;
mod repair_obstacles;
pub mod sample_diff;
pub mod stores;
pub mod tiflash;
mod ordering;
pub(crate) mod outlook;
mod traits;

use cluster_snapshot::Snapshot;
use sim::health::log::LogMessage;
use sim::health::{Code, Diagnosis, Facts, HealthFinding, RegionFacts};
use sim::sorted::StableSort;
use sim::{RegionId, StoreId, TableId};
use text::{Lang, text};

pub use self::causes::Cause;
use self::errors::{tool_errors, unexplained_errors};
use self::evidence::FindingEvidence;
use self::ordering::Impact;
pub(crate) use self::ordering::order_by_cause;
use self::outlook::Course;
use self::pd::{pd_members, settings, stuck_work};
use self::regions::{key_gaps, outages, recovery_damage, replicas};
use self::stores::rebuild::RebuildOutlook;
use self::stores::{
    disks, down_nodes, failed_starts, given_up_stores, lack_of_room, network, rebuild,
    refused_starts, side_effects, silent_stores, states, unusable_stores,
};
use self::tiflash::stages::ReplicaStages;
use self::tiflash::{compute_nodes, missing_tiflash};
pub use self::traits::CodeTraits;
use crate::cure::commands::{NewStore, PlannedCommand};
use crate::cure::deploy::DeployTask;
use crate::cure::drafts::{CureDraft, CureKind};
use crate::cure::note::note;
use crate::cure::safeguards::{Cure, CureRefusal, WithheldCure};
use crate::cure::waits::StepWait;
use crate::facts::bugs::KnownBug;
use crate::facts::last_copies::{UNKNOWN_STORES, last_copy_risk, may_be_undrained};
use crate::facts::placement::may_hold_up_operator;
use crate::facts::{contradictions, tiup_nodes};
use crate::recovery::forecast::Forecast;
use crate::recovery::plan::FailurePlan;
use crate::words::Wording;

/// Something that is wrong with the cluster, or worth a note, explained for the operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub code: Code,
    /// The words for [`Finding::summary`], if they are more specific than the code's name.
    pub(crate) specific_summary: Option<String>,
    /// Its general explanation, in a sentence or two.
    pub meaning: &'static str,
    /// The finding that this one is a consequence of.
    pub follows_from: Option<Code>,
    /// The stores at fault, ascending.
    pub stores: Vec<StoreId>,
    /// The affected Regions, ascending.
    pub regions: Vec<RegionId>,
    /// The names of the affected tables. A table without one is called by its ID.
    pub tables: Vec<String>,
    /// The IDs of those tables, or of their partitions.
    pub table_ids: Vec<TableId>,
    /// The facts in the files that support this finding.
    pub evidence: FindingEvidence,
    /// Its causes in this cluster.
    pub causes: Vec<Cause>,
    /// For silent stores: what becomes of their replicas if nobody acts.
    pub rebuild: Option<RebuildOutlook>,
    /// For missing TiFlash replicas: how far they have come. Tables with the same answer share an
    /// entry.
    pub replica_stages: Vec<ReplicaStages>,
    pub(crate) impact: Impact,
    /// Whether it ends by itself.
    pub prognosis: Prognosis,
    /// The ways to end it, the recommended one first.
    pub cures: Vec<Cure>,
    /// The number by which `--cure` knows each of them. Withheld cures have numbers too.
    cure_numbers: Vec<usize>,
    /// Whether the cure that would be recommended is withheld.
    lacks_best_cure: bool,
    /// The cures that are not offered, by ascending number.
    pub withheld: Vec<WithheldCure>,
    /// The release that fixes its cause, in a sentence.
    pub fix: Option<String>,
    /// The first release of the cluster's line that fixes its cause.
    pub fixed_in: Option<&'static str>,
    /// The ID of the library's incident that shows the bug behind it.
    pub incident: Option<&'static str>,
}

/// Whether a finding ends by itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Prognosis {
    /// The files show that the work that ends it is under way.
    ByItself,
    /// It usually ends with time, but the files do not show the work under way.
    Usually,
    /// Somebody has to act.
    Stays,
    /// It ends once other findings are cured.
    WithOthers,
    /// The files do not tell.
    #[default]
    Unknown,
}

impl Finding {
    /// The finding as a clause without a full stop: the name of its code, or a more specific one.
    pub fn summary(&self, lang: Lang) -> &str {
        let is_stuck = matches!(self.prognosis, Prognosis::Stays | Prognosis::WithOthers);
        if self.code == Code::StoreOffline && is_stuck {
            return lang.text("summary-stuck");
        }
        if has_pd_finished(&self.replica_stages) {
            return lang.text("summary-tiflash-unconfirmed");
        }
        if self.code == Code::TiflashMissing && self.prognosis == Prognosis::ByItself {
            return lang.text("summary-tiflash-building");
        }
        if self.code == Code::TiflashMissing && self.prognosis == Prognosis::Usually {
            return lang.text("summary-tiflash-incomplete");
        }
        self.specific_summary.as_deref().unwrap_or(crate::words::code_name(self.code, lang))
    }

    /// The number by which `--cure` knows the cure with this `index`.
    pub fn cure_number(&self, index: usize) -> usize {
        self.cure_numbers[index]
    }

    /// Its first cure. If that is withheld, an alternative does not become the recommendation.
    pub(crate) fn recommended_cure(&self) -> Option<&Cure> {
        if self.lacks_best_cure { None } else { self.cures.first() }
    }

    /// Its causes, each in a sentence or two.
    pub fn cause_texts(&self, wording: Wording<'_>) -> Vec<String> {
        self.causes.iter().map(|cause| cause.text(wording)).collect()
    }

    /// The prognosis as the operator reads it, translated.
    pub fn outlook(&self, lang: Lang) -> &'static str {
        lang.text(self.outlook_key())
    }

    pub(crate) fn outlook_key(&self) -> &'static str {
        match self.prognosis {
            Prognosis::ByItself => "ends-by-itself",
            Prognosis::Usually if has_pd_finished(&self.replica_stages) => "ends-usually-confirmed",
            Prognosis::Usually => outlook::usual_course_key(self.code),
            Prognosis::Stays => "ends-not",
            Prognosis::WithOthers => "ends-with-others",
            Prognosis::Unknown if self.code == Code::NetworkFault => "ends-unknown-if-dead",
            Prognosis::Unknown
                if matches!(
                    self.code,
                    Code::WorkStuck | Code::SlowStoreEvicted | Code::SchedulerPaused
                ) =>
            {
                "ends-unknown-when"
            }
            Prognosis::Unknown => "ends-unknown",
        }
    }
}

/// Whether there are `tables` without their TiFlash replicas, and PD has finished for all of them.
fn has_pd_finished(tables: &[ReplicaStages]) -> bool {
    !tables.is_empty() && tables.iter().all(ReplicaStages::has_pd_finished)
}

/// The inputs from which findings are explained.
#[derive(Clone, Copy)]
pub(crate) struct ExplainContext<'a> {
    pub(crate) snapshot: &'a Snapshot,
    pub(crate) facts: &'a Facts<'a>,
    pub(crate) diagnosis: &'a Diagnosis,
    pub(crate) plan: &'a FailurePlan,
    /// The unchecked steps of the unsafe recovery that the plan is about.
    pub(crate) recovery_steps: &'a [PlannedCommand],
    /// The simulation of that recovery on the cluster's release, if there is one.
    pub(crate) forecast: Option<&'a Forecast>,
    /// How findings have gone since an earlier sample, as far as that shows.
    pub(crate) courses: &'a [(Code, Course)],
    /// The stages of each table that lacks TiFlash replicas.
    pub(crate) replica_stages: &'a [ReplicaStages],
    pub(crate) lang: Lang,
}

/// The part of a [`Finding`] that depends on its code.
#[derive(Default)]
pub(crate) struct Explanation {
    causes: Vec<Cause>,
    prognosis: Prognosis,
    /// The finding that it follows from, if that takes more than the codes to tell.
    follows_from: Option<Code>,
    /// In the order of their numbers.
    drafts: Vec<CureDraft>,
    /// A draft that is recommended before the others, and has the number after theirs.
    best_draft: Option<CureDraft>,
    bug: Option<&'static KnownBug>,
}

impl Explanation {
    fn new(prognosis: Prognosis) -> Explanation {
        Explanation { prognosis, ..Explanation::default() }
    }

    fn because(mut self, causes: impl IntoIterator<Item = Cause>) -> Explanation {
        self.causes.extend(causes);
        self
    }

    /// Adds a draft, unless it has no steps because the cluster gives no occasion for it.
    fn with_draft(mut self, draft: CureDraft) -> Explanation {
        if !draft.steps.is_empty() {
            self.drafts.push(draft);
        }
        self
    }

    fn cured_by(self, steps: impl IntoIterator<Item = PlannedCommand>) -> Explanation {
        self.with_draft(CureDraft::new(CureKind::Repair, steps.into_iter().collect()))
    }

    /// Adds the recommended cure, without changing the numbers that users' jobs know the others by.
    fn best_cured_by(self, steps: Vec<PlannedCommand>) -> Explanation {
        if steps.is_empty() {
            return self;
        }
        Explanation { best_draft: Some(CureDraft::new(CureKind::Repair, steps)), ..self }
    }

    fn cured_by_waiting(self, waits: impl IntoIterator<Item = StepWait>) -> Explanation {
        let steps = waits.into_iter().map(PlannedCommand::Await).collect();
        self.with_draft(CureDraft::new(CureKind::Wait, steps))
    }

    fn cured_by_adding(self, snapshot: &Snapshot, stores: Vec<NewStore>) -> Explanation {
        let steps = PlannedCommand::scale_out(snapshot, stores);
        self.with_draft(CureDraft::new(CureKind::AddStores, steps))
    }

    /// Adds a draft for the case that the stores `gives_up` are lost for good.
    fn cured_if_lost(self, gives_up: Vec<StoreId>, steps: Vec<PlannedCommand>) -> Explanation {
        self.with_draft(CureDraft { kind: CureKind::GiveUp, gives_up, steps })
    }

    fn with_bug(self, bug: impl Into<Option<&'static KnownBug>>) -> Explanation {
        Explanation { bug: bug.into(), ..self }
    }
}

impl<'a> ExplainContext<'a> {
    /// Explains all observations, with their evidence from the files. Causes come first.
    pub(crate) fn explain_all(self) -> Vec<Finding> {
        let explain = |observation: &HealthFinding| {
            // Only files show this damage. Explaining it here keeps its code out of the lab.
            let mut finding = if observation.code == Code::RecoveryDamage {
                self.build_finding(observation, recovery_damage::explain(self.snapshot))
            } else {
                self.explain_without_evidence(observation)
            };
            finding.causes.extend(side_effects::causes(self, observation));
            Finding {
                evidence: evidence::collect_evidence(self, observation),
                rebuild: rebuild::outlook(self, observation),
                ..finding
            }
        };
        order_by_cause(self.diagnosis.findings.iter().map(explain).collect())
    }

    /// Explains an observation without evidence, as for a simulated cluster, which has no files.
    pub(crate) fn explain_without_evidence(self, observation: &HealthFinding) -> Finding {
        let explanation = compute_nodes::explain(self, observation)
            .unwrap_or_else(|| self.explanation(observation));
        let mut explanation = lack_of_room::require_room(self, observation, explanation);
        failed_starts::put_errors_first(self.snapshot, observation, &mut explanation);
        explanation.prognosis = outlook::require_evidence(self, observation, explanation.prognosis);
        self.build_finding(observation, outlook::follow_course(self, observation, explanation))
    }

    /// Checks the drafts of an explanation, and joins it with its observation.
    fn build_finding(self, observation: &HealthFinding, explanation: Explanation) -> Finding {
        let Explanation {
            mut causes,
            mut prognosis,
            follows_from,
            mut drafts,
            mut best_draft,
            bug,
        } = explanation;

        // While a recovery runs, give cures only for the findings about that recovery. It takes
        // minutes and can change any Region, so other cures would be out of date by its end.
        let recovery_codes = [
            Code::RecoveryHangs,
            Code::RecoveryRunning,
            Code::OfflineAtRisk,
            Code::GivenUpStoreRuns,
        ];
        if self.facts.is_recovering() && !recovery_codes.contains(&observation.code) {
            prognosis = Prognosis::Unknown;
            drafts.clear();
            best_draft = None;
        }

        // A new store cannot restore a majority, and the recovery adds the stores that it needs.
        let has_recovery = self.recovery_steps.iter().any(PlannedCommand::is_recovery);
        if has_recovery && self.has_finding(Code::NoMajority) {
            drafts.retain(|draft| draft.kind != CureKind::AddStores);
        }

        let mut cures = Vec::new();
        let mut cure_numbers = Vec::new();
        let mut withheld = Vec::new();
        let mut best_number = 1;
        let ordinary_drafts = drafts.len();
        for (index, draft) in drafts.into_iter().chain(best_draft).enumerate() {
            let number = cures.len() + withheld.len() + 1;
            match Cure::check(draft, self.snapshot, self.facts) {
                Ok(cure) if index == ordinary_drafts => {
                    cures.insert(0, cure);
                    cure_numbers.insert(0, number);
                    best_number = number;
                }
                Ok(cure) => {
                    cures.push(cure);
                    cure_numbers.push(number);
                }
                Err(CureRefusal::NothingToDo) => {}
                Err(refusal) => {
                    withheld.push(WithheldCure { number, refusal });
                    causes.push(Cause::CureWithheld(refusal));
                }
            }
        }

        // If a cure makes TiUP reach every machine, warn of Tombstones that are still in its
        // topology: the command would fail if one of their machines is dead. While a recovery runs,
        // no node may be removed yet, and the cures remove them in time.
        let mut tasks = cures.iter().flat_map(|cure| &cure.steps).filter_map(PlannedCommand::task);
        let tombstones = &self.snapshot.tombstone_nodes;
        if !tombstones.is_empty()
            && tasks.any(DeployTask::reaches_all_machines)
            && !self.facts.is_recovering()
        {
            let nodes = tombstones.iter().cloned().collect();
            let may_be_needed = last_copy_risk(self.facts, UNKNOWN_STORES).is_some();
            causes.push(Cause::TombstoneNodes { nodes, may_be_needed });
            causes.extend(self.copy_advice());
        }

        let mut regions = observation.regions.clone();
        regions.stable_sort();
        let mut replica_stages = Vec::new();
        if observation.code == Code::TiflashMissing {
            replica_stages = ReplicaStages::join_alike(self.replica_stages.iter());
        }
        Finding {
            code: observation.code,
            specific_summary: self.specific_summary(observation),
            meaning: self.meaning(observation),
            // `order_by_cause` sets the other links once all findings are known.
            follows_from,
            stores: observation.stores.clone(),
            regions,
            tables: self.snapshot.table_labels(&observation.tables, self.lang),
            table_ids: observation.tables.clone(),
            evidence: FindingEvidence::default(),
            rebuild: None,
            replica_stages,
            impact: Impact::of(self, observation),
            causes,
            prognosis,
            cures,
            lacks_best_cure: cure_numbers.first() != Some(&best_number),
            cure_numbers,
            withheld,
            fix: bug.and_then(|bug| bug.fix_text(self.snapshot, self.lang)),
            fixed_in: bug
                .and_then(|bug| bug.fixed_in_line(self.snapshot))
                .map(|release| release.name()),
            incident: bug.map(|bug| bug.incident),
        }
    }

    /// The advice to copy the disks before TiUP's Tombstone nodes are removed. While Regions may
    /// need those nodes, no removal is advised.
    fn copy_advice(self) -> Option<Cause> {
        let mut nodes = self.snapshot.tombstone_nodes.iter();
        let needs_copy = nodes.any(|node| may_be_undrained(self.snapshot, self.facts, node))
            && last_copy_risk(self.facts, UNKNOWN_STORES).is_none();
        needs_copy.then_some(Cause::CopyBeforeRemoval)
    }

    /// The words for an observation, if its code's name would say too little or mislead.
    fn specific_summary(self, observation: &HealthFinding) -> Option<String> {
        let HealthFinding { code, stores, .. } = observation;
        if failed_starts::shows_crash_loop(self.snapshot, observation) {
            Some(text!(self.lang, "summary-crash-loop"))
        } else if *code == Code::StoreDown {
            silent_stores::lost_location(self, stores)
        } else if *code == Code::NodeDown {
            let role = tiup_nodes::lost_role(self.snapshot)?;
            Some(text!(self.lang, "summary-role-down", role))
        } else if *code == Code::PdMemberDown && pd_members::only_share_addresses(self.snapshot) {
            Some(text!(self.lang, "summary-shared-pd-address"))
        } else if *code == Code::DeadPeer && !compute_nodes::with_peers(self, stores).is_empty() {
            Some(text!(self.lang, "summary-compute-peers"))
        } else if *code == Code::NetworkFault && !self.facts.possibly_dead_stores().is_empty() {
            Some(text!(self.lang, "summary-maybe-dead"))
        } else if *code == Code::NetworkFault && !network::are_unreachable_stores_alive(self) {
            Some(text!(self.lang, "summary-connections-fail"))
        } else if *code == Code::NodeToPrune
            && (last_copy_risk(self.facts, UNKNOWN_STORES).is_some()
                || contradictions::may_prune_skip_nodes(self.snapshot))
        {
            Some(text!(self.lang, "summary-tombstone-node"))
        } else if *code == Code::RecoveryDamage && self.has_lost_data() {
            Some(text!(self.lang, "summary-data-lost"))
        } else if *code == Code::AddressLookup && states::are_lookups_harmless(self, observation) {
            Some(text!(self.lang, "summary-harmless-lookups"))
        } else {
            None
        }
    }

    /// The meaning of an observation, without a claim that stores are alive unless the files show
    /// that.
    fn meaning(self, observation: &'a HealthFinding) -> &'static str {
        let ExplainContext { facts, lang, .. } = self;
        let code = observation.code;
        // A repair operator replaces the dead peer, so it does not wait for it.
        let may_be_held_up = |listed: &RegionFacts<'_>| {
            listed.has_operator
                && !outlook::has_repair_operator(self.snapshot, listed)
                && may_hold_up_operator(facts, listed.region)
        };
        let knows_liveness =
            facts.knows_stores && facts.stores.values().all(|store| store.is_running().is_some());
        if code == Code::NetworkFault && !network::are_unreachable_stores_alive(self) {
            lang.text("meaning-dead-or-cut-off")
        } else if code == Code::AddressLookup && states::find_log_of_stale_replica(self).is_some() {
            lang.text("meaning-lookups-despite-restart")
        } else if code == Code::RecoveryDamage && self.has_lost_data() {
            lang.text("meaning-data-lost")
        } else if code == Code::NodeToPrune && last_copy_risk(facts, UNKNOWN_STORES).is_some() {
            lang.text("meaning-node-to-keep")
        } else if code == Code::NodeToPrune && contradictions::may_prune_skip_nodes(self.snapshot) {
            lang.text("meaning-node-not-pruned")
        } else if code == Code::OperatorRunning && self.regions_of(observation).any(may_be_held_up)
        {
            lang.text("meaning-operator-may-wait")
        } else if code == Code::TiflashMissing && has_pd_finished(self.replica_stages) {
            lang.text("meaning-tiflash-unconfirmed")
        } else if code == Code::RuleUnmet && facts.regions.is_empty() {
            lang.text("meaning-rule-without-regions")
        } else if code == Code::NoLeader && !facts.knows_stores {
            lang.text("meaning-no-leader-without-stores")
        } else if code == Code::FewReplicas && !knows_liveness {
            lang.text("meaning-few-replicas-without-stores")
        } else {
            crate::words::code_meaning(code, lang)
        }
    }

    /// Chooses the causes, the prognosis and the cures for an observation by its code.
    fn explanation(self, observation: &HealthFinding) -> Explanation {
        match observation.code {
            Code::RecoveryHangs => outages::explain_hanging_recovery(self, observation),
            Code::RecoveryRunning => {
                let wait = vec![PlannedCommand::await_recovery(self.snapshot)];
                Explanation::new(Prognosis::ByItself)
                    .with_draft(CureDraft::new(CureKind::Wait, wait))
            }
            Code::RecoveryFailed => outages::explain_failed_recovery(self),
            Code::NoMajority => outages::explain_no_majority(self, observation),
            Code::NoLeader => outages::explain_no_leader(self, observation),
            Code::RegionRefused => outages::explain_region_refused(self, observation),
            Code::RowsWithoutRegion => key_gaps::explain_gaps(self),
            Code::AddressUnusable
            | Code::IsolationIgnored
            | Code::SettingsDisagree
            | Code::LeftoverRule
            | Code::RecoveryDamage
            | Code::BalancerMissing
            | Code::EmptyRegions => Explanation::new(Prognosis::Stays),
            Code::NodeToPrune => Explanation::new(Prognosis::Stays).because(self.copy_advice()),
            Code::AddressShared => Explanation::new(Prognosis::Stays)
                .cured_by([PlannedCommand::by_hand(note!("step-separate-addresses"))]),
            Code::PdNoRegions => Explanation::new(Prognosis::Unknown)
                .cured_by([PlannedCommand::by_hand(note!("step-register-stores"))]),
            Code::GivenUpStoreRuns => given_up_stores::explain_running_stores(self, observation),
            Code::GivenUpNodeDeployed => given_up_stores::explain_deployed_nodes(self, observation),
            Code::NodeDown => down_nodes::explain(self),
            Code::StorePanic => silent_stores::explain_crash(self, observation),
            Code::PdNotBootstrapped => tool_errors::explain_not_bootstrapped(self, observation),
            Code::ToolError => tool_errors::explain_tool_errors(self, observation),
            Code::WritesRefused => disks::explain_refused_writes(self, observation),
            Code::StoreUnregistered => {
                refused_starts::explain_unregistered_store(self, observation)
            }
            Code::PdUnavailable => {
                Explanation::new(Prognosis::Stays).cured_by([down_nodes::look_step(self)])
            }
            Code::PdNoMajority | Code::PdMemberDown => pd_members::explain_down_members(self),
            Code::StartRefused => refused_starts::explain_refused_start(self, observation),
            Code::DeadLearner => replicas::explain_dead_learner(self, observation),
            Code::TiflashMissing => missing_tiflash::explain(self, observation),
            Code::FewReplicas | Code::RuleUnmet => {
                replicas::explain_missing_voters(self, observation)
            }
            Code::DeadPeer => replicas::explain_dead_peer(self, observation),
            Code::DownPeer => replicas::explain_down_peer(self, observation),
            Code::SnapshotCanceled | Code::PendingPeer => {
                replicas::explain_pending_peer(self, observation)
            }
            Code::DiskFull | Code::LowSpace => disks::explain_full_disk(self, observation),
            Code::StoreSlow => disks::explain_slow_store(self, observation),
            Code::UnevenStores => disks::explain_uneven_stores(self),
            // The files do not tell which stores are down, so ask for PD's lists.
            Code::StoreDown if observation.stores.is_empty() => {
                Explanation::new(Prognosis::Unknown).cured_by(self.save_missing_lists())
            }
            Code::StoreDown => states::explain_down_stores(self, observation),
            Code::OfflineAtRisk => states::explain_offline_at_risk(self, observation),
            Code::StoreOffline => states::explain_offline_stores(self, observation),
            Code::NetworkFault => network::explain_network_fault(self, observation),
            Code::StoreBlacklisted => states::explain_blacklisted_store(self),
            Code::AddressLookup => states::explain_address_lookups(self, observation),
            Code::RemovedStoreErrors => {
                unexplained_errors::explain_removed_stores(self, observation)
            }
            Code::SchedulingHalted => settings::explain_halted_scheduling(),
            Code::LimitZero => settings::explain_zero_limits(self),
            Code::EvictLeader => settings::explain_evict_leader(self, observation),
            Code::StoreWithoutLeaders => settings::explain_store_without_leaders(self),
            Code::StoreWithoutRule => unusable_stores::explain(self, observation),
            Code::TombstoneKept => Explanation::new(Prognosis::WithOthers),
            Code::SlowStoreEvicted => Explanation::new(Prognosis::Unknown)
                .cured_by([PlannedCommand::by_hand(note!("step-check-slow-store"))]),
            Code::WorkStuck => stuck_work::explain(self, observation),
            Code::PdMembersDiffer => pd_members::explain_running_nodes(self.snapshot),
            Code::OperatorTimeout
            | Code::TiflashBehind
            | Code::MixedReleases
            | Code::SchedulerPaused
            | Code::SharedMachine
            | Code::PdLeaderNew
            | Code::FatalError
            | Code::NoSpaceLeft
            | Code::OtherNodeDown
            | Code::SurplusPeers
            | Code::UnexplainedErrors
            | Code::OutOfScope => Explanation::new(Prognosis::Unknown),
            Code::RegionUnreported => outages::explain_unreported_regions(self, observation),
            Code::OperatorRunning | Code::PastErrors | Code::StoreRestarted => {
                Explanation::new(Prognosis::ByItself)
            }
        }
    }

    /// Whether an unsafe recovery has replaced data by empty Regions.
    pub(crate) fn has_lost_data(self) -> bool {
        self.facts.recovery.as_ref().is_some_and(|recovery| recovery.has_created_empty_regions)
    }

    fn has_logged(self, message: LogMessage) -> bool {
        self.snapshot.log_matches.iter().any(|log_match| log_match.message == message)
    }

    fn has_finding(self, code: Code) -> bool {
        self.diagnosis.finding(code).is_some()
    }

    fn course(self, code: Code) -> Option<Course> {
        self.courses.iter().find(|(other, _)| *other == code).map(|(_, course)| *course)
    }

    /// The facts about an observation's Regions. The observation lists its Regions in the same
    /// order as the facts, so a single pass over the facts finds them all.
    fn regions_of(
        self,
        observation: &'a HealthFinding,
    ) -> impl Iterator<Item = &'a RegionFacts<'a>> + 'a {
        let mut ids = observation.regions.iter().peekable();
        self.facts
            .regions
            .iter()
            .filter(move |region_facts| ids.next_if_eq(&&region_facts.region.id).is_some())
    }
}
