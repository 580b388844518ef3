//! The one narrator of free play: a headline that states what is so, and a sentence that explains
//! it. The headline names the last action only if the cause graph leads from it to that state.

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

/// A cluster that the narrator may speak of.
#[derive(Clone, Copy, Debug)]
pub struct Narrated<'a> {
    pub view: &'a ClusterView,
    pub verdict: &'a Verdict,
    /// Its events. Those after the view's moment are ignored.
    pub events: &'a [Event],
    /// The name of its release.
    pub release: &'a str,
    /// The Region that the picture shows from close by. No other is named then.
    pub shown: Option<RegionId>,
}

#[derive(Clone, Copy, Debug)]
pub struct Action<'a> {
    /// Its name, such as `TiKV 1 stopped`.
    pub label: &'a str,
    pub at: Millis,
    /// The number of commands of earlier actions at that same moment, in each cluster.
    pub commands_before: &'a [usize],
}

/// The narrator's words on one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Narration {
    /// The state, in a short sentence.
    pub headline: String,
    pub sentence: Sentence,
    /// The place of the cluster that both are about.
    pub cluster: usize,
    /// If the headline names the action: its command, and the event of the state that it led to.
    pub cause: Option<(EventId, EventId)>,
}

/// The kinds of states, the most important first.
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

/// A state as a clause, with the questions whose answers are its immediate causes.
struct State {
    rank: Rank,
    clause: String,
    causes: Vec<Question>,
}

impl Narration {
    /// Speaks of the cluster that is worst off among those on the screen, and names its release if
    /// another one fares better.
    pub fn of(clusters: &[Narrated<'_>], action: Option<Action<'_>>, lang: Lang) -> Narration {
        let states: Vec<State> = clusters.iter().map(|it| state(it, lang)).collect();
        let (cluster, state) = states
            .iter()
            .enumerate()
            .min_by_key(|(_, state)| state.rank)
            .expect("the screen shows a cluster");
        let Narrated { view, verdict, events, release, shown } = clusters[cluster];
        let events = &events[..view.events];

        // Which cluster is quicker is chance, and says nothing about its release.
        let is_passing = matches!(state.rank, Rank::Recovering | Rank::Electing);
        let is_shared = states.iter().all(|other| other.clause == state.clause);
        let cause = action.and_then(|action| {
            let command = first_command(events, action.at, action.commands_before[cluster])?;
            let mut effects = state.causes.iter().filter_map(|question| question.answer(events));
            effects.find_map(|effect| Some((command_behind(events, effect, command)?, effect)))
        });
        let clause = &state.clause;
        let (headline, cause) = match action {
            _ if !is_shared && !is_passing => (text!(lang, "headline-in", release, clause), None),
            Some(Action { label, .. }) if cause.is_some() => {
                (text!(lang, "headline-after", action = label, clause), cause)
            }
            Some(_) | None => (text!(lang, "headline", clause = capitalized(clause, view)), None),
        };

        let mut sentence = Sentence::of(view, verdict, events, shown, lang);
        let count = view.headline.lost;
        if clusters.len() > 1
            && count > 0
            && clusters.iter().all(|it| it.view.headline.lost == count)
        {
            sentence.text = text!(lang, "now-all-lost", sentence = sentence.text, count);
        }
        Narration { headline, sentence, cluster, cause }
    }
}

/// A clause as the beginning of a sentence. The name of a table keeps its case.
fn capitalized(clause: &str, view: &ClusterView) -> String {
    let first_word = clause.split([' ', ',']).next().unwrap_or_default();
    let mut letters = clause.chars();
    match letters.next() {
        Some(first)
            if view.tables.iter().all(|it| !it.name.ends_with(&format!(".{first_word}"))) =>
        {
            format!("{}{}", first.to_ascii_uppercase(), letters.as_str())
        }
        Some(_) | None => clause.to_owned(),
    }
}

/// The event of an action's first command. Earlier actions may share its moment.
fn first_command(events: &[Event], at: Millis, commands_before: usize) -> Option<EventId> {
    let start = events.partition_point(|event| event.at < at);
    let now = events.iter().enumerate().skip(start);
    let mut commands = now.filter(|(_, event)| matches!(event.kind, EventKind::Commanded(_)));
    commands.nth(commands_before).map(|(index, _)| EventId(index as u64))
}

/// A command from `first` on that is among the causes of an event. Causes precede their effects,
/// so the search ends at `first`.
fn command_behind(events: &[Event], effect: EventId, first: EventId) -> Option<EventId> {
    let (mut open, mut seen) = (vec![effect], SortedSet::new());
    while let Some(id) = open.pop() {
        if id < first || !seen.insert(id) {
            continue;
        }
        let event = &events[id.0 as usize];
        if matches!(event.kind, EventKind::Commanded(_)) {
            return Some(id);
        }
        open.extend(event.causes.iter().copied());
    }
    None
}

/// The questions for the stopped stores that match.
fn stopped(view: &ClusterView, is_meant: impl Fn(&Lane) -> bool) -> Vec<Question> {
    let lanes = view.matrix.lanes.iter().filter(|lane| lane.is_stopped() && is_meant(lane));
    lanes.map(|lane| Question::Process(lane.store)).collect()
}

/// The questions for the stopped TiKV stores of a Region. Learners on TiFlash have no vote.
pub(super) fn stopped_voters(view: &ClusterView, region: RegionId) -> Vec<Question> {
    stopped(view, |lane| lane.engine == Engine::TiKv && view.matrix.has_member(region, lane.store))
}

fn state(cluster: &Narrated<'_>, lang: Lang) -> State {
    let Narrated { view, verdict, shown, .. } = *cluster;
    let state = |rank, clause: String, causes: Vec<Question>| State { rank, clause, causes };
    let is_unknown =
        |store| view.matrix.lane(store).is_none_or(|lane| lane.standing == Standing::Unknown);
    let endless =
        view.matrix.failing_lookup().filter(|it| it.state == AskState::Asking && is_unknown(it.to));
    let finding = &verdict.leading;
    let plain = || verdict.finding(lang);
    match *finding {
        Trouble::Hopeless => state(Rank::Hopeless, plain(), Vec::new()),
        // The action is the recovery itself.
        Trouble::Recovering => state(Rank::Recovering, plain(), Vec::new()),
        Trouble::NoMajority { .. } if view.pd.recovery.stage == RecoveryStage::Failed => {
            state(Rank::NoMajority, text!(lang, "state-recovery-failed"), Vec::new())
        }
        Trouble::NoMajority { count, region } => state(
            Rank::NoMajority,
            text!(lang, "state-no-majority", count),
            stopped_voters(view, region),
        ),
        Trouble::NoLeader { count, region } => {
            let named = leaderless(view, region, shown);
            let clause = match named {
                Some(region) => text!(lang, "state-no-leader", count, region),
                None => text!(lang, "state-no-leader-elsewhere", count),
            };
            state(Rank::Electing, clause, vec![Question::Leader(named.unwrap_or(region))])
        }
        Trouble::PdSilent => {
            state(Rank::Outage, text!(lang, "state-pd-silent"), vec![Question::Pd])
        }
        Trouble::Unregistered(store) => state(Rank::Outage, plain(), vec![Question::Record(store)]),
        Trouble::NoSpace { .. } | Trouble::Gap => state(Rank::Outage, plain(), Vec::new()),
        Trouble::DeadLearners { ref tables, .. } if awaits_replica(view, finding) => {
            let (count, tables) = (tables.len(), table_names(tables, lang));
            state(Rank::Blocked, text!(lang, "state-blocked", tables, count), Vec::new())
        }
        _ if verdict.health == Health::Unavailable => state(Rank::Outage, plain(), Vec::new()),
        _ if endless.is_some() => {
            let (from, to) = endless.map(|arc| (arc.from, arc.to)).expect("the guard has seen it");
            state(Rank::Lookups, text!(lang, "state-lookups", from, to), Vec::new())
        }
        Trouble::DeadLearners { region, store, .. } => {
            let causes = vec![Question::Member(region, store)];
            state(Rank::DeadLearners, text!(lang, "state-dead-learners"), causes)
        }
        Trouble::FewReplicas { count, wanted, region } => {
            let causes = region.map(|region| stopped_voters(view, region)).unwrap_or_default();
            state(Rank::Degraded, text!(lang, "state-few-replicas", count, wanted), causes)
        }
        Trouble::StoppedMembers { count } => {
            let causes = stopped(view, |lane| !lane.is_gone());
            state(Rank::Degraded, text!(lang, "state-stopped-members", count), causes)
        }
        Trouble::Cut => state(Rank::Degraded, text!(lang, "state-cut"), Vec::new()),
        Trouble::None => state(Rank::Healthy, text!(lang, "state-healthy"), Vec::new()),
        _ => state(Rank::Degraded, plain(), Vec::new()),
    }
}
