//! The key in a drill's link, and the *kind* of fault (a drill scenario) that it selects. A
//! *ticket* is the symptom that the student is told; several kinds can share one.
//!
//! Links and saved progress hold these keys, so the tables here must never change. A different
//! selection of drills needs a new form of link.

use std::fmt;

use scenario::variant::split_mix64;
use text::{Lang, text};

/// The kinds of `?drill=N`.
const FIRST_KINDS: [&str; 11] = [
    "drill-dead-learners",
    "drill-disks-full",
    "drill-disks-lost",
    "drill-leaders-evicted",
    "drill-partition",
    "drill-scheduling-off",
    "drill-still-copying",
    "drill-stores-crashed",
    "drill-tiflash-count",
    "drill-tiflash-stopped",
    "drill-too-few-stores",
];

// The kinds that share the text of a ticket.
const WRITES: &[&str] = &[
    "drill-disks-full",
    "drill-disks-lost",
    "drill-disks-unmounted",
    "drill-partition",
    "drill-stores-crashed",
];
const TIFLASH: &[&str] = &["drill-dead-learners", "drill-still-copying", "drill-tiflash-stopped"];
const SCALE_IN: &[&str] = &["drill-scheduling-off", "drill-tiflash-count", "drill-too-few-stores"];
const LATENCY: &[&str] = &["drill-leaders-evicted", "drill-slow-store"];
const NODE: &[&str] = &["drill-pd-member-lost"];

/// The kinds of each ticket, indexed by the last digit of N in `?ticket=N`. Neighbors differ, and a
/// ticket with more causes occurs more often.
const TICKETS: [&[&str]; 10] =
    [WRITES, TIFLASH, LATENCY, SCALE_IN, WRITES, NODE, TIFLASH, WRITES, LATENCY, SCALE_IN];

/// The drills that end the course: one of each ticket, from the easiest to the hardest.
pub const FINAL_DRILLS: [DrillKey; 5] = [
    DrillKey::Ticket(5),
    DrillKey::Ticket(12),
    DrillKey::Ticket(29),
    DrillKey::Ticket(11),
    DrillKey::Ticket(7),
];

/// The key that selects a drill. The seed is also the number of its variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DrillKey {
    /// `?drill=N`, which earlier versions handed out.
    Drill(u32),
    /// `?ticket=N`.
    Ticket(u32),
}

impl DrillKey {
    /// Parses a link's parameter, or the first words of a progress line: `name` is `drill` or
    /// `ticket`.
    pub fn parse(name: &str, seed: &str) -> Option<DrillKey> {
        match name {
            "drill" => seed.parse().ok().map(DrillKey::Drill),
            "ticket" => seed.parse().ok().map(DrillKey::Ticket),
            _ => None,
        }
    }

    /// The key for a variant of the drill `id`: the older `Drill` form if that selects this kind,
    /// and otherwise the `Ticket` form.
    pub fn from_scenario(id: &str, variant: u32) -> DrillKey {
        let older_form = DrillKey::Drill(variant);
        if older_form.scenario_id() == id { older_form } else { DrillKey::Ticket(variant) }
    }

    /// The number in the key, in either form.
    pub fn seed(self) -> u32 {
        let (DrillKey::Drill(seed) | DrillKey::Ticket(seed)) = self;
        seed
    }

    /// The ID of the drill's scenario, which a hash of the seed picks among the possible kinds.
    pub fn scenario_id(self) -> &'static str {
        let kinds = match self {
            DrillKey::Drill(_) => &FIRST_KINDS,
            DrillKey::Ticket(seed) => TICKETS[seed as usize % TICKETS.len()],
        };
        kinds[(split_mix64(self.seed().into()) % kinds.len() as u64) as usize]
    }

    /// Identifies the drill among exercises, as [`crate::Lesson::key`] does for a lesson. Two forms
    /// of link that open the same drill have the same exercise key.
    pub fn exercise_key(self) -> String {
        super::exercise_key(self.scenario_id(), self.seed())
    }

    /// The query of the drill's link.
    pub fn to_query(self) -> String {
        format!("?{self}").replace(' ', "=")
    }

    /// The drill's name on the screen, which does not reveal its cause.
    pub fn name(self, lang: Lang) -> String {
        match self {
            DrillKey::Drill(seed) => text!(lang, "oncall-place", seed),
            DrillKey::Ticket(seed) => text!(lang, "oncall-ticket", seed),
        }
    }

    /// The drill to offer after this one: the next of the final drills, or else the drill of
    /// `seed`. That seed is skipped if it would repeat this drill's ticket.
    #[must_use]
    pub fn next(self, seed: u32) -> DrillKey {
        if let Some(next) = FINAL_DRILLS.into_iter().skip_while(|key| *key != self).nth(1) {
            return next;
        }
        let is_same_ticket = TICKETS[seed as usize % TICKETS.len()].contains(&self.scenario_id());
        DrillKey::Ticket(if is_same_ticket { seed.wrapping_add(1) } else { seed })
    }
}

/// `drill 7` or `ticket 7`.
impl fmt::Display for DrillKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            DrillKey::Drill(seed) => write!(f, "drill {seed}"),
            DrillKey::Ticket(seed) => write!(f, "ticket {seed}"),
        }
    }
}
