//! The narrator of free play: a headline that states the cluster's condition, and a sentence that
//! explains it. The headline names the user's last action only if the recorded causes of the
//! events lead from that action to the condition.

use sim::event::RecoveryStage;
use sim::sorted::SortedSet;
use sim::store::Engine;
use sim::{Event, EventId, EventKind, Millis, RegionId};
use text::text;

use super::sentence::{NarratorSentence, blocks_new_tiflash_replica, leaderless_region_to_name};
use super::verdict::{Health, LeadingFinding, Verdict, table_names};
use crate::state::cluster_view::{LookupState, StatusInPd, StoreView};
use crate::why::Question;
use crate::{ClusterView, Lang};

/// The narrator's input for one of the clusters on screen.
#[derive(Clone, Copy, Debug)]
pub struct NarratedCluster<'a> {
    pub view: &'a ClusterView,
    pub verdict: &'a Verdict,
    /// The cluster's events. Those after the time of `view` are ignored.
    pub events: &'a [Event],
    /// The name of the cluster's release.
    pub release: &'a str,
    /// The Region that the picture shows enlarged, if any. The narrator then names no other Region.
    pub open_region: Option<RegionId>,
}

/// The user's last action, which the headline may name as the cause of the cluster's condition.
#[derive(Clone, Copy, Debug)]
pub struct LastAction<'a> {
    /// The action's name, such as `TiKV 1 stopped`.
    pub label: &'a str,
    pub at: Millis,
    /// For each cluster, the number of commands that earlier actions issued at the same time.
    pub commands_before: &'a [usize],
}

/// The narrator's text for one point in time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Narration {
    /// The cluster's condition, in a short sentence.
    pub headline: String,
    pub sentence: NarratorSentence,
    /// The index of the cluster that the headline and the sentence describe.
    pub cluster_index: usize,
    /// If the headline names the action: the event of its command, and the event that it caused.
    pub cause: Option<(EventId, EventId)>,
}

/// How serious a cluster's condition is, the most serious first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum ConditionRank {
    Hopeless,
    Recovering,
    NoMajority,
    Electing,
    Outage,
    Blocked,
    Lookups,
    DeadLearners,
    Degraded,
    Healthy,
}

/// A cluster's condition, as the headline states it.
struct ClusterCondition {
    rank: ConditionRank,
    /// The condition as a clause, without a capital letter or a full stop.
    clause: String,
    /// The *Why?* questions whose answers are the events that directly caused the condition.
    causes: Vec<Question>,
}

impl Narration {
    /// Describes the cluster that is worst off among those on screen. The headline names that
    /// cluster's release if the other clusters are in a different condition.
    pub fn new(
        clusters: &[NarratedCluster<'_>],
        action: Option<LastAction<'_>>,
        lang: Lang,
    ) -> Narration {
        let conditions: Vec<ClusterCondition> =
            clusters.iter().map(|cluster| headline_condition(cluster, lang)).collect();
        let (cluster_index, worst) = conditions
            .iter()
            .enumerate()
            .min_by_key(|(_, condition)| condition.rank)
            .expect("the screen shows a cluster");
        let NarratedCluster { view, verdict, events, release, open_region } =
            clusters[cluster_index];
        let events = &events[..view.event_count];

        // The headline names the release if the clusters differ, or else the action that caused
        // the condition. During an election or a recovery it names no release: which cluster
        // finishes first is chance, and says nothing about the release.
        let is_transient =
            matches!(worst.rank, ConditionRank::Recovering | ConditionRank::Electing);
        let is_same_everywhere = conditions.iter().all(|other| other.clause == worst.clause);
        let clause = &worst.clause;
        let (headline, cause) = if !is_same_everywhere && !is_transient {
            (text!(lang, "headline-in", release, clause), None)
        } else if let Some(action) = action
            && let Some(cause) = action.find_cause_of(worst, cluster_index, events)
        {
            (text!(lang, "headline-after", action = action.label, clause), Some(cause))
        } else {
            (text!(lang, "headline", clause = capitalized(clause, view)), None)
        };

        // If all clusters have lost equally many writes, say so: the release made no difference.
        let mut sentence = NarratorSentence::new(view, verdict, events, open_region, lang);
        let lost_writes = view.totals.lost_writes;
        let all_lost_the_same =
            clusters.iter().all(|other| other.view.totals.lost_writes == lost_writes);
        if clusters.len() > 1 && lost_writes > 0 && all_lost_the_same {
            sentence.text =
                text!(lang, "now-all-lost", sentence = sentence.text, count = lost_writes);
        }
        Narration { headline, sentence, cluster_index, cause }
    }
}

impl LastAction<'_> {
    /// Checks whether this action caused a cluster's `condition`. If so, returns the event of the
    /// responsible command, and the event that brought the condition about.
    fn find_cause_of(
        &self,
        condition: &ClusterCondition,
        cluster_index: usize,
        events: &[Event],
    ) -> Option<(EventId, EventId)> {
        let action_start =
            first_command_of_action(events, self.at, self.commands_before[cluster_index])?;
        for question in &condition.causes {
            if let Some(effect) = question.answer(events)
                && let Some(command) = find_causing_command(events, effect, action_start)
            {
                return Some((command, effect));
            }
        }
        None
    }
}

/// Capitalizes a clause to begin a sentence, unless its first word is the name of a table.
fn capitalized(clause: &str, view: &ClusterView) -> String {
    let first_word = clause.split([' ', ',']).next().unwrap_or_default();
    // The view's table names include the database, and the clause's do not.
    let name_suffix = format!(".{first_word}");
    let starts_with_table = view.tables.iter().any(|table| table.name.ends_with(&name_suffix));

    let mut letters = clause.chars();
    match letters.next() {
        Some(first) if !starts_with_table => {
            format!("{}{}", first.to_ascii_uppercase(), letters.as_str())
        }
        Some(_) | None => clause.to_owned(),
    }
}

/// The event of the first command of an action taken at `time`. It skips the `commands_before`
/// commands that earlier actions issued at the same time.
fn first_command_of_action(
    events: &[Event],
    time: Millis,
    commands_before: usize,
) -> Option<EventId> {
    let start = events.partition_point(|event| event.at < time);
    let later = events.iter().enumerate().skip(start);
    let mut commands = later.filter(|(_, event)| matches!(event.kind, EventKind::Commanded(_)));
    commands.nth(commands_before).map(|(index, _)| EventId(index as u64))
}

/// Searches the direct and indirect causes of `effect` for a command that is no older than the
/// event `earliest`. Causes precede their effects, so older events need not be followed.
fn find_causing_command(events: &[Event], effect: EventId, earliest: EventId) -> Option<EventId> {
    let mut to_visit = vec![effect];
    let mut visited = SortedSet::new();
    while let Some(id) = to_visit.pop() {
        if id < earliest || !visited.insert(id) {
            continue;
        }
        let event = &events[id.0 as usize];
        if matches!(event.kind, EventKind::Commanded(_)) {
            return Some(id);
        }
        to_visit.extend(event.causes.iter().copied());
    }
    None
}

/// The question "Why is this store stopped?" for each stopped store that satisfies `predicate`.
fn stopped_store_questions(
    view: &ClusterView,
    predicate: impl Fn(&StoreView) -> bool,
) -> Vec<Question> {
    let stores = view.matrix.stores.iter().filter(|store| store.is_stopped() && predicate(store));
    stores.map(|store| Question::Process(store.id)).collect()
}

/// The question "Why is this store stopped?" for each stopped TiKV store with a member of `region`.
/// TiFlash stores are left out, because their learners have no vote.
pub(super) fn stopped_voter_questions(view: &ClusterView, region: RegionId) -> Vec<Question> {
    stopped_store_questions(view, |store| {
        store.engine == Engine::TiKv && view.matrix.has_member(region, store.id)
    })
}

/// The condition that the headline states for a cluster: the most serious one that applies.
fn headline_condition(cluster: &NarratedCluster<'_>, lang: Lang) -> ClusterCondition {
    serious_condition(cluster, lang)
        .or_else(|| endless_lookup_condition(cluster.view, lang))
        .unwrap_or_else(|| mild_condition(cluster, lang))
}

/// The cluster's condition if its leading finding (the one that the screen reports) is an outage, a
/// recovery or a blocked TiFlash replica. `None` for milder findings. A condition without `causes`
/// is never attributed to the user's last action.
fn serious_condition(cluster: &NarratedCluster<'_>, lang: Lang) -> Option<ClusterCondition> {
    let NarratedCluster { view, verdict, open_region, .. } = *cluster;
    let verdict_clause = || verdict.finding_text(lang);
    let (rank, clause, causes) = match verdict.leading {
        LeadingFinding::Hopeless => (ConditionRank::Hopeless, verdict_clause(), Vec::new()),
        // No causes: the user's action is the recovery itself, so the headline need not name it.
        LeadingFinding::Recovering => (ConditionRank::Recovering, verdict_clause(), Vec::new()),
        LeadingFinding::NoMajority { .. } if view.pd.recovery.stage == RecoveryStage::Failed => {
            (ConditionRank::NoMajority, text!(lang, "state-recovery-failed"), Vec::new())
        }
        LeadingFinding::NoMajority { count, region } => (
            ConditionRank::NoMajority,
            text!(lang, "state-no-majority", count),
            stopped_voter_questions(view, region),
        ),
        LeadingFinding::NoLeader { count, region } => {
            let named_region = leaderless_region_to_name(view, region, open_region);
            let clause = match named_region {
                Some(region) => text!(lang, "state-no-leader", count, region),
                None => text!(lang, "state-no-leader-elsewhere", count),
            };
            (
                ConditionRank::Electing,
                clause,
                vec![Question::Leader(named_region.unwrap_or(region))],
            )
        }
        LeadingFinding::PdUnavailable => {
            (ConditionRank::Outage, text!(lang, "state-pd-silent"), vec![Question::Pd])
        }
        LeadingFinding::Unregistered(store) => {
            (ConditionRank::Outage, verdict_clause(), vec![Question::Record(store)])
        }
        LeadingFinding::NoSpace { .. } | LeadingFinding::RowsWithoutRegion => {
            (ConditionRank::Outage, verdict_clause(), Vec::new())
        }
        LeadingFinding::DeadLearners { ref tables, .. }
            if blocks_new_tiflash_replica(view, &verdict.leading) =>
        {
            let count = tables.len();
            let tables = table_names(tables, lang);
            (ConditionRank::Blocked, text!(lang, "state-blocked", tables, count), Vec::new())
        }
        _ if verdict.health == Health::Unavailable => {
            (ConditionRank::Outage, verdict_clause(), Vec::new())
        }
        _ => return None,
    };
    Some(ClusterCondition { rank, clause, causes })
}

/// The cluster's condition if a store keeps asking PD for the address of a store that PD has no
/// record of.
fn endless_lookup_condition(view: &ClusterView, lang: Lang) -> Option<ClusterCondition> {
    let lookup = view.matrix.main_failing_lookup()?;
    let target = view.matrix.store(lookup.to);
    let is_target_unknown = target.is_none_or(|store| store.pd_status == StatusInPd::Unknown);
    if lookup.state != LookupState::Retrying || !is_target_unknown {
        return None;
    }
    let clause = text!(lang, "state-lookups", from = lookup.from, to = lookup.to);
    Some(ClusterCondition { rank: ConditionRank::Lookups, clause, causes: Vec::new() })
}

/// The condition of a cluster that is healthy, or degraded but still serving. Its `causes` are the
/// *Why?* questions that may lead back to the user's last action.
fn mild_condition(cluster: &NarratedCluster<'_>, lang: Lang) -> ClusterCondition {
    let NarratedCluster { view, verdict, .. } = *cluster;
    let (rank, clause, causes) = match verdict.leading {
        LeadingFinding::DeadLearners { region, store, .. } => {
            let causes = vec![Question::Member(region, store)];
            (ConditionRank::DeadLearners, text!(lang, "state-dead-learners"), causes)
        }
        LeadingFinding::FewReplicas { count, wanted, region } => {
            let causes =
                region.map(|region| stopped_voter_questions(view, region)).unwrap_or_default();
            (ConditionRank::Degraded, text!(lang, "state-few-replicas", count, wanted), causes)
        }
        LeadingFinding::StoppedMembers { count } => {
            let causes = stopped_store_questions(view, |store| !store.is_gone());
            (ConditionRank::Degraded, text!(lang, "state-stopped-members", count), causes)
        }
        LeadingFinding::Cut => (ConditionRank::Degraded, text!(lang, "state-cut"), Vec::new()),
        LeadingFinding::None => (ConditionRank::Healthy, text!(lang, "state-healthy"), Vec::new()),
        _ => (ConditionRank::Degraded, verdict.finding_text(lang), Vec::new()),
    };
    ClusterCondition { rank, clause, causes }
}
