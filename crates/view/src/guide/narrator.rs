//! The narrator of free play: a headline that states the cluster's condition, and a sentence that
//! explains it. The headline names the user's last action only if the recorded causes of the
//! events lead from that action to the condition.

use sim::event::RecoveryStage;
use sim::sorted::SortedSet;
use sim::store::Engine;
use sim::{Event, EventId, EventKind, Millis, RegionId};
use text::text;

use super::sentence::{Sentence, awaits_replica, leaderless};
use super::verdict::{Health, Trouble, Verdict, table_names};
use crate::state::cluster_view::{AskState, Lane, Standing};
use crate::why::Question;
use crate::{ClusterView, Lang};

/// The narrator's input for one of the clusters on screen.
#[derive(Clone, Copy, Debug)]
pub struct Narrated<'a> {
    pub view: &'a ClusterView,
    pub verdict: &'a Verdict,
    /// The cluster's events. Those after the time of `view` are ignored.
    pub events: &'a [Event],
    /// The name of the cluster's release.
    pub release: &'a str,
    /// The Region that the picture shows enlarged, if any. The narrator then names no other Region.
    pub shown: Option<RegionId>,
}

/// The user's last action, which the headline may name as the cause of the cluster's condition.
#[derive(Clone, Copy, Debug)]
pub struct Action<'a> {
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
    pub sentence: Sentence,
    /// The index of the cluster that the headline and the sentence describe.
    pub cluster: usize,
    /// If the headline names the action: the event of its command, and the event that it caused.
    pub cause: Option<(EventId, EventId)>,
}

/// How serious a cluster's condition is, the most serious first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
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
struct State {
    rank: Rank,
    /// The condition as a clause, without a capital letter or a full stop.
    clause: String,
    /// The *Why?* questions whose answers are the events that directly caused the condition.
    causes: Vec<Question>,
}

impl Narration {
    /// Describes the cluster that is worst off among those on screen. The headline names that
    /// cluster's release if the other clusters are in a different condition.
    pub fn of(clusters: &[Narrated<'_>], action: Option<Action<'_>>, lang: Lang) -> Narration {
        let conditions: Vec<State> = clusters.iter().map(|cluster| state(cluster, lang)).collect();
        let (cluster_index, worst) = conditions
            .iter()
            .enumerate()
            .min_by_key(|(_, condition)| condition.rank)
            .expect("the screen shows a cluster");
        let Narrated { view, verdict, events, release, shown } = clusters[cluster_index];
        let events = &events[..view.events];

        // Which cluster ends an election or a recovery first is chance, so the release is not
        // named.
        let is_transient = matches!(worst.rank, Rank::Recovering | Rank::Electing);
        let is_same_everywhere = conditions.iter().all(|other| other.clause == worst.clause);
        let clause = &worst.clause;
        let (headline, cause) = if !is_same_everywhere && !is_transient {
            (text!(lang, "headline-in", release, clause), None)
        } else if let Some(action) = action
            && let Some(cause) = action.link_to(worst, cluster_index, events)
        {
            (text!(lang, "headline-after", action = action.label, clause), Some(cause))
        } else {
            (text!(lang, "headline", clause = capitalized(clause, view)), None)
        };

        // If all clusters have lost equally many writes, say so: the release made no difference.
        let mut sentence = Sentence::of(view, verdict, events, shown, lang);
        let lost_writes = view.headline.lost;
        let all_lost_the_same =
            clusters.iter().all(|other| other.view.headline.lost == lost_writes);
        if clusters.len() > 1 && lost_writes > 0 && all_lost_the_same {
            sentence.text =
                text!(lang, "now-all-lost", sentence = sentence.text, count = lost_writes);
        }
        Narration { headline, sentence, cluster: cluster_index, cause }
    }
}

impl Action<'_> {
    /// Checks whether this action caused a cluster's `condition`. If so, returns the event of the
    /// responsible command, and the event that brought the condition about.
    fn link_to(
        &self,
        condition: &State,
        cluster_index: usize,
        events: &[Event],
    ) -> Option<(EventId, EventId)> {
        let action_start = first_command(events, self.at, self.commands_before[cluster_index])?;
        for question in &condition.causes {
            if let Some(effect) = question.answer(events)
                && let Some(command) = command_behind(events, effect, action_start)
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
fn first_command(events: &[Event], time: Millis, commands_before: usize) -> Option<EventId> {
    let start = events.partition_point(|event| event.at < time);
    let later = events.iter().enumerate().skip(start);
    let mut commands = later.filter(|(_, event)| matches!(event.kind, EventKind::Commanded(_)));
    commands.nth(commands_before).map(|(index, _)| EventId(index as u64))
}

/// Searches the direct and indirect causes of `effect` for a command that is no older than the
/// event `earliest`. Causes precede their effects, so older events need not be followed.
fn command_behind(events: &[Event], effect: EventId, earliest: EventId) -> Option<EventId> {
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
fn stopped(view: &ClusterView, predicate: impl Fn(&Lane) -> bool) -> Vec<Question> {
    let stores = view.matrix.lanes.iter().filter(|store| store.is_stopped() && predicate(store));
    stores.map(|store| Question::Process(store.store)).collect()
}

/// The question "Why is this store stopped?" for each stopped TiKV store with a member of `region`.
/// TiFlash stores are left out, because their learners have no vote.
pub(super) fn stopped_voters(view: &ClusterView, region: RegionId) -> Vec<Question> {
    stopped(view, |store| {
        store.engine == Engine::TiKv && view.matrix.has_member(region, store.store)
    })
}

/// The condition that the headline states for a cluster: the most serious one that applies.
fn state(cluster: &Narrated<'_>, lang: Lang) -> State {
    serious_condition(cluster, lang)
        .or_else(|| endless_lookup_condition(cluster.view, lang))
        .unwrap_or_else(|| mild_condition(cluster, lang))
}

/// The cluster's condition if its leading finding is an outage, a recovery or a blocked TiFlash
/// replica. `None` for milder findings.
fn serious_condition(cluster: &Narrated<'_>, lang: Lang) -> Option<State> {
    let Narrated { view, verdict, shown, .. } = *cluster;
    let verdict_clause = || verdict.finding(lang);
    let (rank, clause, causes) = match verdict.leading {
        Trouble::Hopeless => (Rank::Hopeless, verdict_clause(), Vec::new()),
        // No causes: the user's action is the recovery itself, so the headline need not name it.
        Trouble::Recovering => (Rank::Recovering, verdict_clause(), Vec::new()),
        Trouble::NoMajority { .. } if view.pd.recovery.stage == RecoveryStage::Failed => {
            (Rank::NoMajority, text!(lang, "state-recovery-failed"), Vec::new())
        }
        Trouble::NoMajority { count, region } => (
            Rank::NoMajority,
            text!(lang, "state-no-majority", count),
            stopped_voters(view, region),
        ),
        Trouble::NoLeader { count, region } => {
            let named_region = leaderless(view, region, shown);
            let clause = match named_region {
                Some(region) => text!(lang, "state-no-leader", count, region),
                None => text!(lang, "state-no-leader-elsewhere", count),
            };
            (Rank::Electing, clause, vec![Question::Leader(named_region.unwrap_or(region))])
        }
        Trouble::PdSilent => (Rank::Outage, text!(lang, "state-pd-silent"), vec![Question::Pd]),
        Trouble::Unregistered(store) => {
            (Rank::Outage, verdict_clause(), vec![Question::Record(store)])
        }
        Trouble::NoSpace { .. } | Trouble::Gap => (Rank::Outage, verdict_clause(), Vec::new()),
        Trouble::DeadLearners { ref tables, .. } if awaits_replica(view, &verdict.leading) => {
            let count = tables.len();
            let tables = table_names(tables, lang);
            (Rank::Blocked, text!(lang, "state-blocked", tables, count), Vec::new())
        }
        _ if verdict.health == Health::Unavailable => (Rank::Outage, verdict_clause(), Vec::new()),
        _ => return None,
    };
    Some(State { rank, clause, causes })
}

/// The cluster's condition if a store keeps asking PD for the address of a store that PD has no
/// record of.
fn endless_lookup_condition(view: &ClusterView, lang: Lang) -> Option<State> {
    let lookup = view.matrix.failing_lookup()?;
    let target = view.matrix.lane(lookup.to);
    let is_target_unknown = target.is_none_or(|store| store.standing == Standing::Unknown);
    if lookup.state != AskState::Asking || !is_target_unknown {
        return None;
    }
    let clause = text!(lang, "state-lookups", from = lookup.from, to = lookup.to);
    Some(State { rank: Rank::Lookups, clause, causes: Vec::new() })
}

/// The condition of a cluster that is healthy, or degraded but still serving.
fn mild_condition(cluster: &Narrated<'_>, lang: Lang) -> State {
    let Narrated { view, verdict, .. } = *cluster;
    let (rank, clause, causes) = match verdict.leading {
        Trouble::DeadLearners { region, store, .. } => {
            let causes = vec![Question::Member(region, store)];
            (Rank::DeadLearners, text!(lang, "state-dead-learners"), causes)
        }
        Trouble::FewReplicas { count, wanted, region } => {
            let causes = region.map(|region| stopped_voters(view, region)).unwrap_or_default();
            (Rank::Degraded, text!(lang, "state-few-replicas", count, wanted), causes)
        }
        Trouble::StoppedMembers { count } => {
            let causes = stopped(view, |store| !store.is_gone());
            (Rank::Degraded, text!(lang, "state-stopped-members", count), causes)
        }
        Trouble::Cut => (Rank::Degraded, text!(lang, "state-cut"), Vec::new()),
        Trouble::None => (Rank::Healthy, text!(lang, "state-healthy"), Vec::new()),
        _ => (Rank::Degraded, verdict.finding(lang), Vec::new()),
    };
    State { rank, clause, causes }
}
