//! Copies of a cluster. raft-rs cannot clone a node, so a copy is made by carrying out the same
//! commands at the same times.

use std::collections::VecDeque;
use std::sync::Arc;

use super::Cluster;
use crate::base::ids::Millis;
use crate::base::release::Knobs;
use crate::proto::command::Command;
use crate::proto::event::EventKind;
use crate::proto::setup::Setup;

/// How a cluster began. With the commands that it has carried out since, that is its whole history.
#[derive(Clone)]
pub(super) struct Origin {
    pub(super) setup: Arc<Setup>,
    pub(super) knobs: Knobs,
    pub(super) seed: u64,
}

/// The way from a cluster's start to one of its moments.
#[derive(Clone)]
pub struct Replay {
    origin: Origin,
    /// The commands that are still to come, moment by moment.
    past: VecDeque<(Millis, Vec<Command>)>,
    /// The original's fingerprint at the last of these moments.
    fingerprint: u64,
}

impl Replay {
    /// The way to the cluster's present.
    pub fn of(cluster: &Cluster) -> Replay {
        let mut past: VecDeque<(Millis, Vec<Command>)> = VecDeque::new();
        for event in cluster.events() {
            if let EventKind::Commanded(command) = &event.kind {
                match past.back_mut().filter(|(at, _)| *at == event.at) {
                    Some((_, commands)) => commands.push(command.clone()),
                    None => past.push_back((event.at, vec![command.clone()])),
                }
            }
        }
        if past.back().is_none_or(|(at, _)| *at < cluster.now()) {
            past.push_back((cluster.now(), Vec::new()));
        }
        Replay { origin: cluster.origin.clone(), past, fingerprint: cluster.fingerprint() }
    }

    /// A copy at the start, for [`Replay::catch_up`].
    pub fn start(&self) -> Cluster {
        let Origin { setup, knobs, seed } = &self.origin;
        Cluster::new(setup, *knobs, *seed).expect("the original began with it")
    }

    /// Brings the copy nearer to the original, by at most as many items as are `left`. Returns
    /// whether it has arrived.
    pub fn catch_up(&mut self, copy: &mut Cluster, left: &mut usize) -> bool {
        while let Some((at, commands)) = self.past.front() {
            // A cluster has nothing to do at the moment at which it begins, before its commands.
            if *at > Millis::ZERO && !copy.advance_bounded(*at, left) {
                return false;
            }
            for command in commands {
                copy.apply(command).expect("the original has carried it out");
            }
            self.past.pop_front();
            debug_assert!(!self.past.is_empty() || copy.fingerprint() == self.fingerprint);
        }
        true
    }
}
