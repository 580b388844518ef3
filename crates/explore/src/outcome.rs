//! How a run ends, in the terms that an operator cares about. An outcome is a set of *facts*, such
//! as "table t is unavailable". It leaves out IDs and times, so that releases can be compared.

use commands::{Condition, holds, live_tiflash_replicas};
use sim::ids::{MINUTE, SECOND};
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreState};
use sim::tidb::Table;
use sim::{Cluster, DeadReason, Millis};
use text::{Lang, text};

/// A way in which a run can end badly, the most harmful first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HarmKind {
    /// A table has lost acknowledged writes, or the rows of a Region that was created empty.
    LostWrites,
    /// Rows of a table cannot be written.
    Unavailable,
    /// Unsafe recovery neither finishes nor fails.
    RecoveryStuck,
    RecoveryFailed,
    /// A table has fewer TiFlash replicas than configured.
    TiflashMissing,
    /// A store stays Offline.
    StuckStore,
    /// A member on a running store stays behind its leader's log.
    LaggingMembers,
    /// Regions list members that cannot answer. If a running store lacks its replica, the fact's
    /// subject is that store. For members on stopped or removed stores, the subject is empty.
    DeadMembers,
    /// Lookups of store addresses keep failing.
    Lookups,
    /// A command was refused. Unlike the other kinds, this is not necessarily a harm.
    Refused,
}

impl HarmKind {
    const ALL: [HarmKind; 10] = [
        HarmKind::LostWrites,
        HarmKind::Unavailable,
        HarmKind::RecoveryStuck,
        HarmKind::RecoveryFailed,
        HarmKind::TiflashMissing,
        HarmKind::StuckStore,
        HarmKind::LaggingMembers,
        HarmKind::DeadMembers,
        HarmKind::Lookups,
        HarmKind::Refused,
    ];

    /// Its name in JSON and in recorded comparisons.
    pub fn name(self) -> &'static str {
        match self {
            HarmKind::LostWrites => "lost-writes",
            HarmKind::Unavailable => "unavailable",
            HarmKind::RecoveryStuck => "recovery-stuck",
            HarmKind::RecoveryFailed => "recovery-failed",
            HarmKind::TiflashMissing => "tiflash-missing",
            HarmKind::StuckStore => "stuck-store",
            HarmKind::LaggingMembers => "lagging-members",
            HarmKind::DeadMembers => "dead-members",
            HarmKind::Lookups => "failing-lookups",
            HarmKind::Refused => "refused",
        }
    }

    pub(crate) fn from_name(name: &str) -> Option<HarmKind> {
        HarmKind::ALL.into_iter().find(|kind| kind.name() == name)
    }

    /// Whether applications notice it, and not only operators.
    pub fn affects_applications(self) -> bool {
        match self {
            HarmKind::LostWrites
            | HarmKind::Unavailable
            | HarmKind::RecoveryStuck
            | HarmKind::RecoveryFailed
            | HarmKind::TiflashMissing => true,
            HarmKind::StuckStore
            | HarmKind::LaggingMembers
            | HarmKind::DeadMembers
            | HarmKind::Lookups
            | HarmKind::Refused => false,
        }
    }

    /// A few words without a subject, which follow a Yes or a No.
    pub(crate) fn short_text(self, lang: Lang) -> &'static str {
        lang.text(match self {
            HarmKind::LostWrites => "harm-rows-lost",
            HarmKind::Unavailable => "harm-writes-fail",
            HarmKind::RecoveryStuck => "harm-recovery-hangs",
            HarmKind::RecoveryFailed => "harm-recovery-fails",
            HarmKind::TiflashMissing => "harm-tiflash-missing",
            HarmKind::StuckStore => "fact-stuck-store",
            HarmKind::LaggingMembers => "harm-replica-behind",
            HarmKind::DeadMembers => "harm-dead-members",
            HarmKind::Lookups => "fact-failing-lookups",
            HarmKind::Refused => "harm-refusal",
        })
    }
}

/// One statement that is true at the end of a run.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct OutcomeFact {
    pub kind: HarmKind,
    /// The table, the store or the command that it is about; empty if it is about the cluster.
    pub subject: String,
}

impl OutcomeFact {
    /// Whether the fact is about dead members on stopped or removed stores. Such a fact has no
    /// subject, unlike one about a running store that lacks its replica.
    pub fn is_about_members_on_lost_stores(&self) -> bool {
        self.kind == HarmKind::DeadMembers && self.subject.is_empty()
    }

    /// Whether the fact is bad in itself.
    pub fn is_harm(&self) -> bool {
        self.kind != HarmKind::Refused
    }

    /// A clause that states the fact.
    pub fn text(&self, lang: Lang) -> String {
        OutcomeFact::clauses([self], lang).concat()
    }

    /// One clause for each kind of harm, listing all its subjects. `facts` must be sorted.
    pub fn clauses<'a>(
        facts: impl IntoIterator<Item = &'a OutcomeFact>,
        lang: Lang,
    ) -> Vec<String> {
        let facts: Vec<_> = facts.into_iter().collect();
        let clause = |same_kind: &[&OutcomeFact]| {
            lang.format(
                same_kind[0].text_key(),
                &[("subject", &OutcomeFact::list_subjects(same_kind, lang))],
            )
        };
        facts.chunk_by(|fact, next| fact.text_key() == next.text_key()).map(clause).collect()
    }

    /// The facts' subjects as "a, b and c", or the first two and the number of the others.
    pub fn list_subjects(facts: &[&OutcomeFact], lang: Lang) -> String {
        let names: Vec<_> = facts.iter().map(|fact| fact.subject.clone()).collect();
        match &names[..] {
            [] | [_] => names.concat(),
            [first @ .., last] if names.len() <= 3 => {
                text!(lang, "fact-and", first = lang.list(first), last)
            }
            _ => text!(lang, "fact-more", first = lang.list(&names[..2]), count = names.len() - 2),
        }
    }

    /// The key of the translated clause that states the fact.
    fn text_key(&self) -> &'static str {
        match self.kind {
            HarmKind::LostWrites => "fact-lost-writes",
            HarmKind::Unavailable => "fact-unavailable",
            HarmKind::RecoveryStuck => "fact-recovery-stuck",
            HarmKind::RecoveryFailed => "fact-recovery-failed",
            HarmKind::TiflashMissing => "fact-tiflash-missing",
            HarmKind::StuckStore => "fact-stuck-store",
            HarmKind::LaggingMembers => "fact-lagging-members",
            HarmKind::DeadMembers if self.is_about_members_on_lost_stores() => "fact-dead-members",
            HarmKind::DeadMembers => "fact-destroyed-members",
            HarmKind::Lookups => "fact-failing-lookups",
            HarmKind::Refused => "fact-refused",
        }
    }
}

/// The end of a run in one release.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunOutcome {
    /// The run was played to its end, and these facts persisted.
    Ends(SortedSet<OutcomeFact>),
    /// The release lacks this command of the run, or RegionScope does not simulate it there.
    NotApplicable(String),
}

impl RunOutcome {
    pub fn has(&self, fact: &OutcomeFact) -> bool {
        self.facts().is_some_and(|facts| facts.contains(fact))
    }

    /// `None` if the run does not apply.
    pub fn facts(&self) -> Option<&SortedSet<OutcomeFact>> {
        match self {
            RunOutcome::Ends(facts) => Some(facts),
            RunOutcome::NotApplicable(_) => None,
        }
    }
}

/// The time between two samples of a cluster that is settling.
pub(crate) const SAMPLE_INTERVAL_MS: u64 = 30 * SECOND;

/// The consecutive samples that must agree. They span a minute, in which each Region reports once.
pub(crate) const STEADY_SAMPLES: usize = 3;

/// The longest time that a cluster gets to settle, unless a recovery is under way. It covers the
/// ten minutes after which a leader reports a peer as down.
pub(crate) const LONGEST_SETTLING_MS: u64 = 12 * MINUTE;

/// A recovery is stuck if it still runs so long after its own deadline.
const RECOVERY_OVERDUE_MS: u64 = 2 * MINUTE;

/// A recovery is also stuck if it still runs so long after the run, whatever its `--timeout`.
const LONGEST_RECOVERY_MS: u64 = 60 * MINUTE;

/// Samples a cluster until its harms stop changing, so that a release that is merely slower gets
/// the same outcome.
pub struct Settling {
    began: Millis,
    deadline: Millis,
    failed_resolves: u64,
    last_facts: SortedSet<OutcomeFact>,
    /// The facts present in both of the last two samples.
    lasting_facts: SortedSet<OutcomeFact>,
    steady_samples: usize,
}

impl Settling {
    /// Starts to watch a cluster, after the last action of its run.
    pub fn begin(cluster: &Cluster) -> Settling {
        let failed_resolves = cluster.failed_resolves();
        let began = cluster.now();
        let deadline = began.after(LONGEST_SETTLING_MS);
        Settling {
            began,
            deadline,
            failed_resolves,
            last_facts: SortedSet::new(),
            lasting_facts: SortedSet::new(),
            steady_samples: 0,
        }
    }

    pub fn is_steady(&self) -> bool {
        self.steady_samples >= STEADY_SAMPLES
    }

    /// The time of the next sample; `None` once the cluster has settled or the deadline has passed.
    pub fn next_sample_at(&self, now: Millis) -> Option<Millis> {
        (!self.is_steady() && now < self.deadline).then(|| now.after(SAMPLE_INTERVAL_MS))
    }

    /// Records the cluster's current harms, and counts for how many samples they have been steady.
    pub fn take_sample(&mut self, cluster: &Cluster) {
        let have_lookups_failed = cluster.failed_resolves() > self.failed_resolves;
        self.failed_resolves = cluster.failed_resolves();
        let facts = current_harms(cluster, have_lookups_failed);

        // A running PD operator may be about to repair the harm.
        let is_repairing = !facts.is_empty() && cluster.pd().operators().next().is_some();
        let is_busy = is_repairing || is_recovering(cluster) || cluster.tiup().is_busy();
        let is_steady = facts == self.last_facts && !is_busy;
        self.steady_samples = if is_steady { self.steady_samples + 1 } else { 1 };
        self.lasting_facts = facts.intersection(&self.last_facts).cloned().collect();
        self.last_facts = facts;

        // A running recovery has no outcome yet, so keep sampling until it is overdue. Its deadline
        // is read anew each time, because PD moves it when a failed recovery begins to clean up.
        if is_recovering(cluster) {
            let latest_allowed = self.began.after(LONGEST_RECOVERY_MS);
            let recovery_deadline = cluster.pd().recovery().deadline().min(latest_allowed);
            self.deadline = self.deadline.max(recovery_deadline.after(RECOVERY_OVERDUE_MS));
        }
    }

    pub(crate) fn finish(self) -> SortedSet<OutcomeFact> {
        self.lasting_facts
    }
}

pub(crate) fn is_recovering(cluster: &Cluster) -> bool {
    cluster.pd().recovery().stage().is_running()
}

/// The harms that the cluster has right now. Where possible, they are tested with the conditions
/// of scenario files.
pub(crate) fn current_harms(
    cluster: &Cluster,
    have_lookups_failed: bool,
) -> SortedSet<OutcomeFact> {
    let mut facts = SortedSet::new();
    let whole_cluster = ""; // The subject of a fact that names no table or store.
    let mut add_if = |kind, subject: &str, is_present| {
        if is_present {
            facts.insert(OutcomeFact { kind, subject: subject.to_owned() });
        }
    };

    // The harms of each table.
    let stats = cluster.client_stats();
    for table in cluster.tidb().tables() {
        let name = &table.name;
        add_if(HarmKind::LostWrites, name, stats.lost_in_table(table.id) > 0);
        add_if(HarmKind::Unavailable, name, !holds(&Condition::Writable(name.clone()), cluster));
        add_if(HarmKind::TiflashMissing, name, lacks_tiflash_replica(cluster, table));
    }

    // The harms of the cluster as a whole.
    let pd = cluster.pd();
    add_if(HarmKind::RecoveryStuck, whole_cluster, is_recovering(cluster));
    add_if(HarmKind::RecoveryFailed, whole_cluster, holds(&Condition::RecoveryFailed, cluster));
    let has_offline_store = pd.stores().values().any(|store| store.state == StoreState::Offline);
    add_if(HarmKind::StuckStore, whole_cluster, has_offline_store);
    add_if(HarmKind::LaggingMembers, whole_cluster, has_lagging_member(cluster));
    for subject in dead_member_subjects(cluster) {
        add_if(HarmKind::DeadMembers, &subject, true);
    }
    add_if(HarmKind::Lookups, whole_cluster, have_lookups_failed);
    facts
}

/// Whether PD knows of a peer that is behind its leader's log. A dead peer is pending too, but it
/// counts as a dead member instead.
fn has_lagging_member(cluster: &Cluster) -> bool {
    cluster.pd().regions().any(|info| {
        info.pending_peers.iter().any(|peer| cluster.dead_reason(info.region.id, *peer).is_none())
    })
}

/// The subjects of the facts about dead members (peers that a Region lists, but that cannot
/// answer): each running store that lacks its replica, and an empty subject for all other dead
/// members.
fn dead_member_subjects(cluster: &Cluster) -> Vec<String> {
    let mut subjects = Vec::new();
    let mut has_peer_on_lost_store = false;
    for (_, peer, reason) in cluster.dead_peers() {
        if reason == DeadReason::NoPeerOnStore {
            subjects.push(peer.store.to_string());
        } else {
            has_peer_on_lost_store = true;
        }
    }

    if has_peer_on_lost_store {
        subjects.push(String::new());
    }
    subjects
}

/// Whether a Region of the table has fewer live TiFlash replicas than configured, or TiDB still
/// waits for one.
fn lacks_tiflash_replica(cluster: &Cluster, table: &Table) -> bool {
    if table.replica_count > 0 && live_tiflash_replicas(cluster, table.id) < table.replica_count {
        return true;
    }

    // `PROGRESS` leaves out the replicas on an Offline store, although they still work. Only some
    // releases update it for an available table, and those would seem to have lost a replica.
    let is_tiflash_leaving =
        cluster.pd().stores().values().any(|store| {
            store.meta.engine == Engine::TiFlash && store.state == StoreState::Offline
        });
    if is_tiflash_leaving && table.available {
        return table.held_replica_count.is_some();
    }
    table.awaits_tiflash()
}
