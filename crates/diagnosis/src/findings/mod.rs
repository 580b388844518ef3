//! Turns an *observation* of the health rules into a [`Finding`] for the operator, with its
//! evidence, its causes, its *prognosis* (whether it ends by itself) and its *cures* (alternative
//! lists of steps that end it).
//!
//! Start at `ExplainContext::explanation`, which hands each code to a function in a submodule. That
//! function returns an `Explanation`. A cure that *gives up* stores is only for the case that their
//! data is lost for good.

pub(crate) mod bugs;
mod disks;
pub(crate) mod evidence;
pub(crate) mod lost;
mod members;
mod order;
mod outages;
mod pasted;
pub(crate) mod placement;
mod replicas;
pub(crate) mod settings;
mod silence;
mod starts;
mod stores;
mod traits;

use sim::health::{Code, Diagnosis, Facts, Observation, RegionFacts};
use sim::sorted::Order;
use sim::{RegionId, StoreId, TableId};
use text::{Lang, list, text};

use self::bugs::Bug;
pub(crate) use self::order::by_cause;
pub use self::traits::CodeTraits;
use crate::Plan;
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{Task, tombstone_warning};
use cluster_files::Snapshot;

/// Something that is wrong with the cluster, or worth a note, explained for the operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub code: Code,
    /// The words for [`Finding::summary`], if the stores are those of whole zones.
    lost_zones: Option<String>,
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
    /// The evidence from the files, in sentences.
    pub evidence: Vec<String>,
    /// Its causes in this cluster. [`crate::words::code_meaning`] has the general explanation.
    pub causes: Vec<String>,
    /// Whether it ends by itself.
    pub prognosis: Prognosis,
    /// The ways to end it, the recommended one first.
    pub cures: Vec<Cure>,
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
    /// It ends with time.
    ByItself,
    /// Somebody has to act.
    Stays,
    /// It ends once other findings are cured.
    WithOthers,
    /// The files do not tell.
    #[default]
    Unknown,
}

/// One way to end a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cure {
    /// The stores that it gives up. It is only for the case that their data is lost for good.
    pub gives_up: Vec<StoreId>,
    /// Whether a recovery that failed has given them up already.
    pub is_repeat: bool,
    pub steps: Vec<PlannedCommand>,
}

impl Finding {
    /// The finding as a clause without a full stop: the name of its code, or a more specific one.
    pub fn summary(&self, lang: Lang) -> &str {
        let is_stuck = matches!(self.prognosis, Prognosis::Stays | Prognosis::WithOthers);
        if self.code == Code::StoreOffline && is_stuck {
            return lang.text("summary-stuck");
        }
        self.lost_zones.as_deref().unwrap_or(crate::words::name(self.code, lang))
    }
}

impl Prognosis {
    /// The sentence that the operator reads, translated.
    pub fn text(self, lang: Lang) -> &'static str {
        lang.text(match self {
            Prognosis::ByItself => "ends-by-itself",
            Prognosis::Stays => "ends-not",
            Prognosis::WithOthers => "ends-with-others",
            Prognosis::Unknown => "ends-unknown",
        })
    }
}

impl Cure {
    /// Groups the steps for numbering: consecutive commands of one kind share a number.
    pub fn numbered(&self, lang: Lang) -> Vec<&[PlannedCommand]> {
        let is_alike = |a: &PlannedCommand, b: &PlannedCommand| {
            std::mem::discriminant(a) == std::mem::discriminant(b) && a.note(lang) == b.note(lang)
        };
        self.steps.chunk_by(is_alike).collect()
    }

    /// The cure's heading, which says when to use it. `index` is its position among the finding's
    /// cures.
    pub fn heading(&self, index: usize, lang: Lang) -> String {
        let replaces_pd_members = self.steps.iter().any(|step| {
            matches!(step.task(), Some(Task::ScaleOutPd)) || *step == PlannedCommand::RebuildPd
        });
        let count = self.gives_up.len();
        let stores = list(lang, &self.gives_up);

        if self.is_repeat {
            text!(lang, "cure-again")
        } else if matches!(self.steps[0], PlannedCommand::RecoverPd(_)) {
            text!(lang, "cure-if-pd-empty")
        } else if count > 0 && replaces_pd_members {
            text!(lang, "cure-if-machines-lost", stores)
        } else if count > 0 {
            text!(lang, "cure-if-lost", count, stores)
        } else if replaces_pd_members {
            text!(lang, "cure-if-pd-lost")
        } else {
            lang.text(if index == 0 { "cure-first" } else { "cure-instead" }).to_owned()
        }
    }
}

/// The inputs from which findings are explained.
#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub(crate) snapshot: &'a Snapshot,
    pub(crate) facts: &'a Facts<'a>,
    pub(crate) diagnosis: &'a Diagnosis,
    pub(crate) plan: &'a Plan,
    /// The steps of the unsafe recovery that the plan is about.
    pub(crate) recovery: &'a [PlannedCommand],
    pub(crate) lang: Lang,
}

/// The part of a [`Finding`] that depends on its code.
#[derive(Default)]
struct Explanation {
    causes: Vec<String>,
    prognosis: Prognosis,
    cures: Vec<Cure>,
    bug: Option<&'static Bug>,
}

impl Explanation {
    fn new(prognosis: Prognosis) -> Explanation {
        Explanation { prognosis, ..Explanation::default() }
    }

    fn because(mut self, causes: impl IntoIterator<Item = String>) -> Explanation {
        self.causes.extend(causes);
        self
    }

    /// Adds a cure that gives up no store, unless it has no steps.
    fn cured_by(self, steps: impl IntoIterator<Item = PlannedCommand>) -> Explanation {
        self.if_lost(Vec::new(), steps)
    }

    /// Adds a cure for the case that the stores `gives_up` are lost for good, unless it has no
    /// steps.
    fn if_lost(
        mut self,
        gives_up: Vec<StoreId>,
        steps: impl IntoIterator<Item = PlannedCommand>,
    ) -> Explanation {
        let steps = Vec::from_iter(steps);
        if !steps.is_empty() {
            self.cures.push(Cure { gives_up, is_repeat: false, steps });
        }
        self
    }

    fn with_bug(self, bug: impl Into<Option<&'static Bug>>) -> Explanation {
        Explanation { bug: bug.into(), ..self }
    }
}

impl<'a> Context<'a> {
    /// Explains an observation of the rules, with its evidence from the files.
    pub(crate) fn explain(self, observation: &Observation) -> Finding {
        Finding { evidence: evidence::of(self, observation), ..self.without_evidence(observation) }
    }

    /// Explains an observation without evidence, as for a simulated cluster, which has no files.
    pub(crate) fn without_evidence(self, observation: &Observation) -> Finding {
        let mut explanation = self.explanation(observation);
        silence::fit_start(self, &mut explanation);
        let Explanation { mut causes, prognosis, mut cures, bug } = explanation;

        // A recovery takes minutes and changes every Region, so other cures would be out of date.
        let recovery_codes = [Code::RecoveryHangs, Code::RecoveryRunning, Code::OfflineAtRisk];
        let waits_for_recovery =
            self.facts.is_recovering() && !recovery_codes.contains(&observation.code);
        if waits_for_recovery {
            cures.clear();
        }

        // TiUP would fail at the machine of a Tombstone that is still in its topology, if that is
        // dead.
        let mut tasks = cures.iter().flat_map(|cure| &cure.steps).filter_map(PlannedCommand::task);
        if tasks.any(Task::reaches_all_machines) {
            causes.extend(tombstone_warning(self.snapshot, self.lang));
        }

        let mut regions = observation.regions.clone();
        regions.order();
        let lost_zones = if observation.code == Code::StoreDown {
            silence::lost_zones(self, &observation.stores)
        } else {
            None
        };
        Finding {
            code: observation.code,
            lost_zones,
            follows_from: None,
            stores: observation.stores.clone(),
            regions,
            tables: self.snapshot.names_of(&observation.tables, self.lang),
            table_ids: observation.tables.clone(),
            evidence: Vec::new(),
            causes,
            prognosis: if waits_for_recovery { Prognosis::Unknown } else { prognosis },
            cures,
            fix: bug.and_then(|bug| bug.text(self.snapshot, self.lang)),
            fixed_in: bug
                .and_then(|bug| bug.fixed_in_line(self.snapshot))
                .map(|release| release.name()),
            incident: bug.map(|bug| bug.incident),
        }
    }

    /// Chooses the causes, the prognosis and the cures for an observation by its code.
    fn explanation(self, observation: &Observation) -> Explanation {
        match observation.code {
            Code::RecoveryHangs => outages::recovery_hangs(self, observation),
            Code::RecoveryRunning => Explanation::new(Prognosis::ByItself)
                .cured_by([PlannedCommand::show(self.snapshot)]),
            Code::RecoveryFailed => outages::recovery_failed(self),
            Code::NoMajority => outages::no_majority(self, observation),
            Code::NoLeader => outages::no_leader(self, observation),
            Code::RegionRefused => outages::region_refused(self, observation),
            Code::RowsWithoutRegion | Code::AddressUnusable | Code::IsolationIgnored => {
                Explanation::new(Prognosis::Stays)
            }
            Code::StorePanic => silence::crashed(self, observation),
            Code::PdNotBootstrapped => pasted::not_bootstrapped(self, observation),
            Code::ToolError => pasted::errors(self, observation),
            Code::WritesRefused => Explanation::new(Prognosis::WithOthers),
            Code::StoreUnregistered => starts::unregistered(self, observation),
            Code::PdUnavailable => {
                Explanation::new(Prognosis::Stays).cured_by([Task::Display.on(self.snapshot)])
            }
            Code::PdNoMajority | Code::PdMemberDown => members::down(self),
            Code::StartRefused => starts::refused(self, observation),
            Code::RecoveryDamage => outages::recovery_damage(self, observation),
            Code::DeadLearner => replicas::dead_learner(self, observation),
            Code::TiflashMissing => replicas::tiflash_missing(self, observation),
            Code::FewReplicas | Code::RuleUnmet => replicas::voters_missing(self, observation),
            Code::DeadPeer => replicas::dead_peer(self, observation),
            Code::DownPeer => replicas::down_peer(self, observation),
            Code::SnapshotCanceled | Code::PendingPeer => replicas::pending_peer(self, observation),
            Code::DiskFull | Code::LowSpace => disks::full(self, observation),
            Code::StoreSlow => disks::slow(self, observation),
            Code::UnevenStores => disks::uneven(self),
            Code::StoreDown if observation.stores.is_empty() => {
                Explanation::new(Prognosis::Unknown).cured_by(self.missing_answers())
            }
            Code::StoreDown => stores::down(self, observation),
            Code::OfflineAtRisk => stores::offline_at_risk(self, observation),
            Code::StoreOffline => stores::offline(self, observation),
            Code::NetworkFault => stores::network(observation),
            Code::StoreBlacklisted => stores::blacklisted(self),
            Code::AddressLookup => stores::lookups(self, observation),
            Code::SchedulingHalted => settings::halted(),
            Code::LimitZero => settings::limits(self),
            Code::EvictLeader => settings::evict_leader(self, observation),
            Code::TombstoneKept => Explanation::new(Prognosis::WithOthers),
            Code::OperatorTimeout
            | Code::TiflashBehind
            | Code::MixedReleases
            | Code::SharedMachine
            | Code::OutOfScope => Explanation::new(Prognosis::Unknown),
            Code::RegionUnreported => outages::unreported(self, observation),
            Code::OperatorRunning | Code::PastErrors | Code::PdLeaderNew | Code::StoreRestarted => {
                Explanation::new(Prognosis::ByItself)
            }
        }
    }

    fn has(self, code: Code) -> bool {
        self.diagnosis.get(code).is_some()
    }

    /// The facts about an observation's Regions. One pass is enough, since both lists are in key
    /// order.
    fn regions(
        self,
        observation: &'a Observation,
    ) -> impl Iterator<Item = &'a RegionFacts<'a>> + 'a {
        let mut ids = observation.regions.iter().peekable();
        self.facts.regions.iter().filter(move |facts| ids.next_if_eq(&&facts.region.id).is_some())
    }
}
