//! A finding of the rules as the operator reads it: its evidence, its cause, and its cure.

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

use sim::health::{Code, Diagnosis, Facts, Observation, RegionFacts};
use sim::sorted::Order;
use sim::{RegionId, StoreId, TableId};
use text::{Lang, list, text};

use self::bugs::Bug;
pub(crate) use self::order::by_cause;
use crate::Plan;
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{Task, tombstone_warning};
use cluster_files::Snapshot;

/// A finding with everything that there is to say about it.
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
    /// Why it is so in this cluster. [`crate::words::meaning`] says what it means in any.
    pub causes: Vec<String>,
    /// Whether it ends by itself.
    pub prognosis: Prognosis,
    /// The ways to end it, the recommended one first.
    pub cures: Vec<Cure>,
    /// The release that fixes its cause, in a sentence.
    pub fix: Option<String>,
    /// The first release of the cluster's line that fixes its cause.
    pub fixed_in: Option<&'static str>,
    pub incident: Option<&'static str>,
}

/// Whether a finding ends by itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Prognosis {
    /// Time is all that it takes.
    ByItself,
    /// Somebody has to act.
    Stays,
    /// It follows from other findings.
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
    /// The fault as a clause without a full stop: the name of its code, or a closer one.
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
    /// The steps as they are numbered: commands of one kind that follow each other share a number.
    pub fn numbered(&self, lang: Lang) -> Vec<&[PlannedCommand]> {
        let is_alike = |a: &PlannedCommand, b: &PlannedCommand| {
            std::mem::discriminant(a) == std::mem::discriminant(b) && a.note(lang) == b.note(lang)
        };
        self.steps.chunk_by(is_alike).collect()
    }

    /// The heading of the cure at this place among those of its finding.
    pub fn heading(&self, place: usize, lang: Lang) -> String {
        let has_members = self.steps.iter().any(|step| {
            matches!(step.task(), Some(Task::ScaleOutPd)) || *step == PlannedCommand::RebuildPd
        });
        let (count, stores) = (self.gives_up.len(), list(lang, &self.gives_up));
        if self.is_repeat {
            text!(lang, "cure-again")
        } else if matches!(self.steps[0], PlannedCommand::RecoverPd(_)) {
            text!(lang, "cure-if-pd-empty")
        } else if count > 0 && has_members {
            text!(lang, "cure-if-machines-lost", stores)
        } else if count > 0 {
            text!(lang, "cure-if-lost", count, stores)
        } else if has_members {
            text!(lang, "cure-if-pd-lost")
        } else {
            lang.text(if place == 0 { "cure-first" } else { "cure-instead" }).to_owned()
        }
    }
}

/// Everything that an explanation draws on.
#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub(crate) input: &'a Snapshot,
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

    fn cured_by(self, steps: impl IntoIterator<Item = PlannedCommand>) -> Explanation {
        self.if_lost(Vec::new(), steps)
    }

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
    /// Explains a finding of the rules, with its evidence from the files.
    pub(crate) fn explain(self, found: &Observation) -> Finding {
        Finding { evidence: evidence::of(self, found), ..self.without_evidence(found) }
    }

    /// The causes and cures of a finding, for a cluster that has no files to quote.
    pub(crate) fn without_evidence(self, found: &Observation) -> Finding {
        let mut explanation = self.explanation(found);
        silence::fit_start(self, &mut explanation);
        let Explanation { mut causes, prognosis, mut cures, bug } = explanation;
        // A recovery takes minutes and changes every Region, so other cures would be out of date.
        let is_of_recovery = [Code::RecoveryHangs, Code::RecoveryRunning, Code::OfflineAtRisk];
        let is_held = self.facts.is_recovering() && !is_of_recovery.contains(&found.code);
        if is_held {
            cures.clear();
        }
        let mut tasks = cures.iter().flat_map(|cure| &cure.steps).filter_map(PlannedCommand::task);
        if tasks.any(Task::reaches_all_machines) {
            causes.extend(tombstone_warning(self.input, self.lang));
        }
        let mut regions = found.regions.clone();
        regions.order();
        Finding {
            code: found.code,
            lost_zones: match found.code == Code::StoreDown {
                true => silence::lost_zones(self, &found.stores),
                false => None,
            },
            follows_from: None,
            stores: found.stores.clone(),
            regions,
            tables: self.input.names_of(&found.tables, self.lang),
            table_ids: found.tables.clone(),
            evidence: Vec::new(),
            causes,
            prognosis: if is_held { Prognosis::Unknown } else { prognosis },
            cures,
            fix: bug.and_then(|bug| bug.text(self.input, self.lang)),
            fixed_in: bug.and_then(|bug| bug.fixed_in_line(self.input)).map(|it| it.name()),
            incident: bug.map(|bug| bug.incident),
        }
    }

    fn explanation(self, found: &Observation) -> Explanation {
        match found.code {
            Code::RecoveryHangs => outages::recovery_hangs(self, found),
            Code::RecoveryRunning => {
                Explanation::new(Prognosis::ByItself).cured_by([PlannedCommand::show(self.input)])
            }
            Code::RecoveryFailed => outages::recovery_failed(self),
            Code::NoMajority => outages::no_majority(self, found),
            Code::NoLeader => outages::no_leader(self, found),
            Code::RegionRefused => outages::region_refused(self, found),
            Code::RowsWithoutRegion | Code::AddressUnusable | Code::IsolationIgnored => {
                Explanation::new(Prognosis::Stays)
            }
            Code::StorePanic => silence::crashed(self, found),
            Code::PdNotBootstrapped => pasted::not_bootstrapped(self, found),
            Code::ToolError => pasted::errors(self, found),
            Code::WritesRefused => Explanation::new(Prognosis::WithOthers),
            Code::StoreUnregistered => starts::unregistered(self, found),
            Code::PdUnavailable => {
                Explanation::new(Prognosis::Stays).cured_by([Task::Display.on(self.input)])
            }
            Code::PdNoMajority | Code::PdMemberDown => members::down(self),
            Code::StartRefused => starts::refused(self, found),
            Code::RecoveryDamage => outages::recovery_damage(self, found),
            Code::DeadLearner => replicas::dead_learner(self, found),
            Code::TiflashMissing => replicas::tiflash_missing(self, found),
            Code::FewReplicas | Code::RuleUnmet => replicas::voters_missing(self, found),
            Code::DeadPeer => replicas::dead_peer(self, found),
            Code::DownPeer => replicas::down_peer(self, found),
            Code::SnapshotCanceled | Code::PendingPeer => replicas::pending_peer(self, found),
            Code::DiskFull | Code::LowSpace => disks::full(self, found),
            Code::StoreSlow => disks::slow(self, found),
            Code::UnevenStores => disks::uneven(self),
            Code::StoreDown if found.stores.is_empty() => {
                Explanation::new(Prognosis::Unknown).cured_by(self.missing_answers())
            }
            Code::StoreDown => stores::down(self, found),
            Code::OfflineAtRisk => stores::offline_at_risk(self, found),
            Code::StoreOffline => stores::offline(self, found),
            Code::NetworkFault => stores::network(found),
            Code::StoreBlacklisted => stores::blacklisted(self),
            Code::AddressLookup => stores::lookups(self, found),
            Code::SchedulingHalted => settings::halted(),
            Code::LimitZero => settings::limits(self),
            Code::EvictLeader => settings::evict_leader(self, found),
            Code::TombstoneKept => Explanation::new(Prognosis::WithOthers),
            Code::OperatorTimeout
            | Code::TiflashBehind
            | Code::MixedReleases
            | Code::SharedMachine
            | Code::OutOfScope => Explanation::new(Prognosis::Unknown),
            Code::RegionUnreported => outages::unreported(self, found),
            Code::OperatorRunning | Code::PastErrors | Code::PdLeaderNew | Code::StoreRestarted => {
                Explanation::new(Prognosis::ByItself)
            }
        }
    }

    fn has(self, code: Code) -> bool {
        self.diagnosis.get(code).is_some()
    }

    /// The Regions of a finding. Both lists are in the order of the keys.
    fn regions(self, found: &'a Observation) -> impl Iterator<Item = &'a RegionFacts<'a>> + 'a {
        let mut ids = found.regions.iter().peekable();
        self.facts.regions.iter().filter(move |facts| ids.next_if_eq(&&facts.region.id).is_some())
    }
}
