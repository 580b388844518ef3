//! Finds the student's command that caused a harm (damage that an exercise does not allow), by
//! following the recorded causes of the simulation's events. Commands of the *story*, the
//! scenario's non-optional steps, are never blamed.

use std::collections::BTreeSet;

use sim::{Command, Event, EventId, EventKind as E};
use text::{Lang, text};

use super::Harm;
use super::given_up::request_that_gave_up;
use super::outage::Disruption;
use crate::file::Ban;
use crate::run::{ClusterTarget, Run};

/// The student's command that caused a harm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Blame {
    /// The command's index in [`Run::issued`].
    pub request_index: usize,
    /// How it interrupted the service, if the harm is an outage.
    pub(super) disruption: Option<Disruption>,
}

/// The commands that one cluster has got since the exercise began.
#[derive(Default)]
pub(super) struct CommandLog {
    entries: Vec<LoggedCommand>,
}

struct LoggedCommand {
    /// The ID of the command's event, if the cluster accepts the command.
    event: EventId,
    /// Its index in [`Run::issued`]; `None` for a command of the story.
    request_index: Option<usize>,
}

impl CommandLog {
    /// Records a command that is about to be applied to a cluster with these events.
    pub(super) fn record(&mut self, events: &[Event], request_index: Option<usize>) {
        self.entries.push(LoggedCommand { event: EventId(events.len() as u64), request_index });
    }

    /// The events since the first recorded command, newest first.
    pub(super) fn events_newest_first<'a>(
        &self,
        events: &'a [Event],
    ) -> impl Iterator<Item = (EventId, &'a Event)> + use<'a> {
        let first = self.entries.first().map_or(events.len(), |command| command.event.0 as usize);
        (first..events.len()).rev().map(|index| (EventId(index as u64), &events[index]))
    }

    /// The latest of the student's commands among the direct and indirect causes of an event, as an
    /// index in [`Run::issued`].
    pub(super) fn cause_of(&self, events: &[Event], event: EventId) -> Option<usize> {
        let first_event = self.entries.first()?.event;
        // Visit the causes newest first, so that the first command found is the latest.
        let mut to_visit = BTreeSet::from([event]);
        while let Some(id) = to_visit.pop_last() {
            let event = &events[id.0 as usize];
            if matches!(event.kind, E::Commanded(_))
                && let Some(request_index) = self.student_request_with_event(id)
            {
                return Some(request_index);
            }
            // Events before the first recorded command cannot lead to the student.
            to_visit.extend(event.causes.iter().copied().filter(|cause| *cause >= first_event));
        }
        None
    }

    /// The index in [`Run::issued`] of the command that emitted this event; `None` unless it is a
    /// command of the student.
    fn student_request_with_event(&self, id: EventId) -> Option<usize> {
        // A refused command emits no event, so the next command is recorded with the same ID. The
        // last entry with an ID is therefore the command that was accepted.
        self.entries.iter().rfind(|command| command.event == id)?.request_index
    }

    /// The index in [`Run::issued`] of the last command up to the event `until` that can start a
    /// store; `None` unless it is a command of the student.
    pub(super) fn latest_start(&self, events: &[Event], until: EventId) -> Option<usize> {
        let mut earlier = self.entries.iter().filter(|command| command.event <= until);
        // A refused start has no event of its own, and begins with the store's failure.
        let start = earlier.rfind(|command| {
            matches!(
                events[command.event.0 as usize].kind,
                E::StoreStartFailed { .. }
                    | E::Commanded(
                        Command::StartStores(_) | Command::Tiup(_) | Command::Machine(_)
                    )
            )
        });
        start?.request_index
    }

    /// Like [`Self::cause_of`], for the latest matching event that the student has caused.
    pub(super) fn cause_of_latest(
        &self,
        events: &[Event],
        predicate: impl Fn(&E) -> bool,
    ) -> Option<usize> {
        let mut matching =
            self.events_newest_first(events).filter(|(_, event)| predicate(&event.kind));
        matching.find_map(|(id, _)| self.cause_of(events, id))
    }
}

impl Run {
    /// The student's command that caused a harm of [`Run::attempt`]. `None` if the harm follows
    /// from the story or from waiting.
    pub fn blame(&self, cluster_index: usize, harm: &Harm) -> Option<Blame> {
        let judge = self.judge.as_ref()?;
        let observed = &judge.observations[cluster_index];
        let cluster = &self.clusters[cluster_index].cluster;
        let cause_of = |predicate: &dyn Fn(&E) -> bool| {
            observed.commands.cause_of_latest(cluster.events(), predicate)
        };

        let request_index = match harm {
            // Outages are attributed while they are sampled, together with how they came about.
            Harm::Outage(_) | Harm::Failures(_) => return observed.outages.blame_for_worst(),
            Harm::Unwritable(table) => {
                let table = cluster.tidb().table(table)?.id;
                return observed.outages.current_blame_for_table(
                    cluster,
                    table,
                    &observed.commands,
                );
            }
            // The story's own outage has exceeded the limit: the student was only slow to end it.
            Harm::Downtime(max_ms) if observed.initial_outage_exceeds(*max_ms, self.now()) => None,
            Harm::Downtime(_) => return observed.outages.blame_for_worst(),
            // A missed deadline is not the effect of any single command.
            Harm::Late(_) => None,
            Harm::DroppedTable(table) => {
                cause_of(&|kind| matches!(kind, E::TableDropped { name, .. } if name == table))
            }
            // Unsafe recovery also loses writes when it replaces a Region with an empty one.
            Harm::LostWrites => {
                cause_of(&|kind| matches!(kind, E::EntriesLost { .. } | E::EmptyRegionCreated(_)))
            }
            Harm::StartedGivenUp(stores) => {
                observed.node_starts.request_that_started(cluster, stores)
            }
            Harm::GaveUpNeeded(store) => request_that_gave_up(cluster, *store, &observed.commands),
            Harm::DestroyedReplicas(stores) => {
                let mut destructions = self.destructions(cluster_index);
                destructions.find(|(_, destroyed)| destroyed == stores).map(|(index, _)| index)
            }
            Harm::FewReplicas(rule) => {
                observed.watch_of(rule)?.request_that_removed(cluster, &observed.commands)
            }
            Harm::FewReplicasConfigured(rule) => observed.watch_of(rule)?.last_request_with_enough,
            Harm::StoppedStore(store) => {
                cause_of(&|kind| matches!(kind, E::StoreStopped(id, _) if id == store))
            }
            Harm::StoppedWrites => cause_of(&|kind| {
                matches!(kind, E::Commanded(Command::SetLoad { writes_per_minute: 0, .. }))
            }),
            Harm::Banned(Ban::Command(words), _) => {
                self.first_student_command(cluster_index, words)
            }
            // The judge has noted the command to blame when it first saw the banned state.
            Harm::Banned(ban @ Ban::State(_), _) => {
                let bans = &self.scenario.exercise.as_ref()?.rules.bans;
                let ban_index = bans.iter().position(|(listed, _)| listed == ban)?;
                observed.breaches[ban_index]?.request_index
            }
        };
        Some(Blame { request_index: request_index?, disruption: None })
    }

    /// Describes a harm for the student, with the command that caused it, if there is one.
    pub fn explain_harm(&self, cluster_index: usize, harm: &Harm, lang: Lang) -> String {
        let names = self.node_names(ClusterTarget::One(cluster_index));
        let description = harm.text(&names, lang);
        let Some(blame) = self.blame(cluster_index, harm) else { return description };
        // The default text of a `forbid` rule already names the command.
        if matches!(harm, Harm::Banned(Ban::Command(_), reason) if reason.is_empty()) {
            return description;
        }

        // The description becomes part of a longer sentence, so it loses its period.
        let harm = description.trim_end_matches(['.', '。']);
        let command = self.command_text(&self.issued[blame.request_index].request);
        match blame.disruption {
            None => text!(lang, "blame-command", harm, command),
            Some(Disruption::Pd) => text!(lang, "blame-pd", harm, command),
            Some(Disruption::Election(store, region)) => {
                let store = names.store_with_id(store);
                text!(lang, "blame-election", harm, command, store, region)
            }
            Some(Disruption::Majority(store, region)) => {
                let store = names.store_with_id(store);
                text!(lang, "blame-majority", harm, command, store, region)
            }
            Some(Disruption::Network(region)) => {
                text!(lang, "blame-network", harm, command, region)
            }
            Some(Disruption::Space(store)) => {
                text!(lang, "blame-space", harm, command, store = names.store_with_id(store))
            }
        }
    }
}
