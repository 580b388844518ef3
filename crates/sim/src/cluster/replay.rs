//! Copies a cluster. raft-rs cannot clone a node, so the copy starts from the same setup and
//! replays the same commands at the same times.
//!
//! An *item* is an entry of the event queue, such as a message or a timer. The *fingerprint* is a
//! hash that tells whether two runs are equal.

use std::collections::VecDeque;
use std::sync::Arc;

use super::Cluster;
use crate::base::ids::Millis;
use crate::base::release::ReleaseBehaviors;
use crate::base::version::Version;
use crate::proto::command::Command;
use crate::proto::event::EventKind;
use crate::proto::setup::Setup;

/// The inputs from which a cluster started. With its commands, they determine its whole run.
#[derive(Clone)]
pub(super) struct Origin {
    pub(super) setup: Arc<Setup>,
    pub(super) behaviors: ReleaseBehaviors,
    pub(super) seed: u64,
    /// See [`Cluster::name`].
    pub(super) name: Option<String>,
    /// See [`Cluster::versions`].
    pub(super) versions: Vec<Version>,
}

/// The recipe for a copy of a cluster at one moment.
#[derive(Clone)]
pub struct Replay {
    origin: Origin,
    /// The commands that remain to be replayed, grouped by their time.
    remaining: VecDeque<(Millis, Vec<Command>)>,
    /// The original's fingerprint at the end of the replay.
    fingerprint: u64,
}

impl Replay {
    /// Records the commands that lead from the cluster's start to its current state.
    pub fn from_cluster(cluster: &Cluster) -> Replay {
        let mut remaining: VecDeque<(Millis, Vec<Command>)> = VecDeque::new();
        for event in cluster.events() {
            let EventKind::Commanded(command) = &event.kind else { continue };
            match remaining.back_mut() {
                Some((time, commands)) if *time == event.at => commands.push(command.clone()),
                Some(_) | None => remaining.push_back((event.at, vec![command.clone()])),
            }
        }
        // A last entry without commands makes the copy run on to the current time.
        if remaining.back().is_none_or(|(time, _)| *time < cluster.now()) {
            remaining.push_back((cluster.now(), Vec::new()));
        }
        Replay { origin: cluster.origin.clone(), remaining, fingerprint: cluster.fingerprint() }
    }

    /// A copy at the start, for [`Replay::catch_up`].
    pub fn start(&self) -> Cluster {
        let origin = &self.origin;
        let mut copy = Cluster::new(&origin.setup, origin.behaviors, origin.seed)
            .expect("the original began with it");
        copy.set_names(origin.name.clone(), origin.versions.clone());
        copy
    }

    /// Replays more of the run on `copy`, dispatching at most `budget` items of its event queue.
    /// Returns whether the copy has reached the original's state.
    pub fn catch_up(&mut self, copy: &mut Cluster, budget: &mut usize) -> bool {
        while let Some((time, commands)) = self.remaining.front() {
            // Run the copy up to the time of the next commands. At time zero it must not run at
            // all, because the original executed those commands before it dispatched any item.
            if *time > Millis::ZERO && !copy.advance_bounded(*time, budget) {
                return false;
            }
            for command in commands {
                copy.apply(command).expect("the original has carried it out");
            }
            self.remaining.pop_front();
            // At the end of the replay, the copy has to be identical to the original.
            debug_assert!(!self.remaining.is_empty() || copy.fingerprint() == self.fingerprint);
        }
        true
    }
}
