//! In which orders the logs of a Region's living replicas can stand.
//!
//! They are many, but only two things decide what a recovery does: which TiKV replica has the
//! newest log, since that one becomes the leader by force, and which TiFlash replicas have a newer
//! one still. Those cannot lead, and are destroyed first. PD:
//! `unsafe_recovery_controller.go:{selectLeader, generateTombstoneTiFlashLearnerPlan}`.

use sim::release::LeaderChoice;
use sim::store::Engine;

use super::class::Class;
use cluster_files::LogPosition;

/// The most orders that one class of Regions is tried with. Seven living TiKV replicas with three
/// of TiFlash have 56.
const MOST: usize = 100;

/// An order of the logs, by the places of the replicas in their [`Class`]. Those on failed stores
/// are ahead of all: that is when most is lost.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Order {
    /// The TiKV replica that is ahead of the other TiKV replicas; none if none is alive, or if it
    /// does not matter since the Region has its majority.
    pub(super) first: Option<usize>,
    /// The TiFlash replicas that are ahead of it.
    pub(super) tiflash_ahead: Vec<usize>,
    /// Whether the TiFlash replicas have the lower ids. Of several members that are gone, PD
    /// removes the one with the lowest first, and may stop there. PD:
    /// `rule_checker.go:fixOrphanPeers`.
    pub(super) tiflash_first: bool,
}

impl Order {
    /// Every order for a Region that has lost its majority; `None` if they are too many.
    pub(super) fn all(class: &Class) -> Option<Vec<Order>> {
        let (tikv, tiflash) = (class.living(Engine::TiKv), class.living(Engine::TiFlash));
        if tikv.is_empty() {
            return Some(vec![Order::default()]);
        }
        let subsets = 1_usize.checked_shl(tiflash.len() as u32)?;
        if MOST < subsets.checked_mul(tikv.len())? {
            return None;
        }
        let subset = |bits: usize| -> Vec<usize> {
            let places = tiflash.iter().enumerate();
            places.filter(|(at, _)| bits >> at & 1 == 1).map(|(_, place)| *place).collect()
        };
        let mut orders = Vec::new();
        for first in tikv {
            for tiflash_ahead in (0..subsets).map(subset) {
                if !tiflash_ahead.is_empty() {
                    let (first, tiflash_ahead) = (Some(first), tiflash_ahead.clone());
                    orders.push(Order { first, tiflash_ahead, tiflash_first: true });
                }
                orders.push(Order { first: Some(first), tiflash_ahead, tiflash_first: false });
            }
        }
        Some(orders)
    }

    /// How many writes a living replica has that the one furthest behind lacks.
    pub(super) fn writes(&self, place: usize) -> u64 {
        match self.first {
            _ if self.tiflash_ahead.contains(&place) => 2,
            Some(first) if first == place => 1,
            Some(_) | None => 0,
        }
    }

    /// How many writes the replicas on failed stores have that the one furthest behind lacks.
    pub(super) fn writes_on_failed(&self) -> u64 {
        if self.first.is_some() { 3 } else { 0 }
    }

    /// Whether the logs can stand so, as far as their positions are known: of some replicas, by
    /// place.
    pub(super) fn is_possible(
        &self,
        class: &Class,
        known: &[Option<LogPosition>],
        choice: LeaderChoice,
    ) -> bool {
        let position = |place: usize| known[place].map(|position| compared(position, choice));
        let Some(first) = self.first.and_then(position) else { return true };
        let tikv = class.living(Engine::TiKv).into_iter().filter_map(position);
        let mut tiflash = class.living(Engine::TiFlash).into_iter();
        tikv.max() <= Some(first)
            && tiflash.all(|place| {
                position(place).is_none_or(|it| (first < it) == self.tiflash_ahead.contains(&place))
            })
    }
}

/// What PD compares, the most important first. PD: `isRaftStale`.
fn compared(log: LogPosition, choice: LeaderChoice) -> (u64, u64, u64, u64) {
    let reach = match choice {
        LeaderChoice::Log => log.last_index,
        LeaderChoice::AppliedToo => log.last_index.max(log.applied),
    };
    (log.term, reach, log.last_index, log.commit)
}
