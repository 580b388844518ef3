//! Finds the learner's command behind a harm, by following the recorded causes of its event.

use std::collections::BTreeSet;

use sim::{Command, Event, EventId, EventKind as E};
use text::{Lang, text};

use super::outage::Disruption;
use super::{Harm, begins_with};
use crate::file::Ban;
use crate::run::{Outcome, Run};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Blame {
    /// Its place in [`Run::issued`].
    pub issued: usize,
    /// How it interrupted the service, if the harm is an outage.
    pub(super) disruption: Option<Disruption>,
}

/// The commands of one world since the exercise began: the ID of the event that each would get, and
/// its place in [`Run::issued`] unless it belongs to the story.
#[derive(Default)]
pub(super) struct Commands(Vec<(EventId, Option<usize>)>);

impl Commands {
    /// Notes a command that is about to follow these events.
    pub(super) fn note(&mut self, events: &[Event], issued: Option<usize>) {
        self.0.push((EventId(events.len() as u64), issued));
    }

    /// The events from the first command on, newest first.
    pub(super) fn since<'a>(
        &self,
        events: &'a [Event],
    ) -> impl Iterator<Item = (EventId, &'a Event)> + use<'a> {
        let first = self.0.first().map_or(events.len(), |(id, _)| id.0 as usize);
        (first..events.len()).rev().map(|at| (EventId(at as u64), &events[at]))
    }

    /// The latest of the learner's commands among the direct and indirect causes of an event.
    pub(super) fn behind(&self, events: &[Event], event: EventId) -> Option<usize> {
        let (first, _) = *self.0.first()?;
        let mut open = BTreeSet::from([event]);
        while let Some(id) = open.pop_last() {
            let event = &events[id.0 as usize];
            // A refused command has no event, so the next command has noted the same ID.
            if matches!(event.kind, E::Commanded(_))
                && let Some((_, Some(issued))) = self.0.iter().rfind(|(noted, _)| *noted == id)
            {
                return Some(*issued);
            }
            open.extend(event.causes.iter().copied().filter(|cause| first <= *cause));
        }
        None
    }

    /// The command behind the latest event that passes a test and has one.
    pub(super) fn behind_latest(
        &self,
        events: &[Event],
        test: impl Fn(&E) -> bool,
    ) -> Option<usize> {
        let mut meant = self.since(events).filter(|(_, event)| test(&event.kind));
        meant.find_map(|(id, _)| self.behind(events, id))
    }
}

impl Run {
    /// The learner's command that caused a harm of [`Run::attempt`]. `None` if the harm follows
    /// from the story or from waiting.
    pub fn blame(&self, world: usize, harm: &Harm) -> Option<Blame> {
        let (seen, cluster) = (&self.watch.as_ref()?.worlds[world], &self.worlds[world].cluster);
        let behind =
            |test: &dyn Fn(&E) -> bool| seen.commands.behind_latest(cluster.events(), test);
        let issued = match harm {
            Harm::Outage(_) | Harm::Failures(_) => return seen.outages.longest(),
            Harm::Unwritable(table) => {
                let table = cluster.tidb().table(table)?.id;
                return seen.outages.present_in(cluster, table, &seen.commands);
            }
            // A learner who was only slow to end the story's outage has no command to blame.
            Harm::Downtime(most) if seen.is_slow(*most, self.now()) => None,
            Harm::Downtime(_) => return seen.outages.longest(),
            Harm::Late(_) => None,
            Harm::DroppedTable(table) => {
                behind(&|kind| matches!(kind, E::TableDropped { name, .. } if name == table))
            }
            Harm::LostWrites => {
                behind(&|kind| matches!(kind, E::EntriesLost { .. } | E::EmptyRegionCreated(_)))
            }
            Harm::StoppedStore(store) => behind(&|kind| *kind == E::StoreStopped(*store)),
            Harm::StoppedWrites => behind(&|kind| {
                matches!(kind, E::Commanded(Command::SetLoad { writes_per_minute: 0, .. }))
            }),
            Harm::Banned(Ban::Command(words), _) => {
                let mut issued = self.issued.iter().enumerate().skip(self.watch.as_ref()?.first);
                let first = issued.find(|(_, issued)| {
                    !self.is_of_story(issued)
                        && issued.outcomes[world] == Some(Outcome::Done)
                        && begins_with(&issued.request, words)
                });
                first.map(|(at, _)| at)
            }
            Harm::Banned(ban @ Ban::State(_), _) => {
                let bans = &self.scenario.exercise.as_ref()?.rules.bans;
                seen.broken[bans.iter().position(|(known, _)| known == ban)?]?.command
            }
        };
        Some(Blame { issued: issued?, disruption: None })
    }

    /// A harm in words for the learner, with the command that caused it.
    pub fn explain(&self, world: usize, harm: &Harm, lang: Lang) -> String {
        let what = harm.text(lang);
        let blame = self.blame(world, harm);
        let is_named = matches!(harm, Harm::Banned(Ban::Command(_), reason) if reason.is_empty());
        let Some(Blame { issued, disruption }) = blame else { return what };
        if is_named {
            return what;
        }
        let harm = what.trim_end_matches(['.', '。']);
        let command = self.scenario.named(&self.issued[issued].request);
        match disruption {
            None => text!(lang, "blame-command", harm, command),
            Some(Disruption::Pd) => text!(lang, "blame-pd", harm, command),
            Some(Disruption::Election(store, region)) => {
                text!(lang, "blame-election", harm, command, store, region)
            }
            Some(Disruption::Majority(store, region)) => {
                text!(lang, "blame-majority", harm, command, store, region)
            }
            Some(Disruption::Network(region)) => {
                text!(lang, "blame-network", harm, command, region)
            }
            Some(Disruption::Space(store)) => text!(lang, "blame-space", harm, command, store),
        }
    }
}
