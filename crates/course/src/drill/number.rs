//! The number in a drill's link, and the kind of fault that it selects.
//!
//! Links and saved progress hold these numbers, so the tables here must never change. Another
//! choice of drills needs another form of link.

use std::fmt;

use scenario::variant::mix;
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

/// The tickets of `?ticket=N`, by the last digit of N. Neighbors differ, and a ticket with more
/// causes comes more often.
const TICKETS: [&[&str]; 10] =
    [WRITES, TIFLASH, LATENCY, SCALE_IN, WRITES, NODE, TIFLASH, WRITES, LATENCY, SCALE_IN];

/// The drills that end the course: one of each ticket, from the easiest to the hardest.
pub const FINAL: [Number; 5] = [
    Number::Ticket(5),
    Number::Ticket(12),
    Number::Ticket(29),
    Number::Ticket(11),
    Number::Ticket(7),
];

/// The key that selects a drill. The seed is also the number of its variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Number {
    /// `?drill=N`, which earlier versions handed out.
    Drill(u32),
    /// `?ticket=N`.
    Ticket(u32),
}

impl Number {
    /// Reads a parameter of a link, or the words of a line of progress.
    pub fn parse(name: &str, seed: &str) -> Option<Number> {
        match name {
            "drill" => seed.parse().ok().map(Number::Drill),
            "ticket" => seed.parse().ok().map(Number::Ticket),
            _ => None,
        }
    }

    /// A number that selects this variant of a kind.
    pub fn of(id: &str, variant: u32) -> Number {
        let earlier = Number::Drill(variant);
        if earlier.kind() == id { earlier } else { Number::Ticket(variant) }
    }

    /// The seed, without the form of its link.
    pub fn seed(self) -> u32 {
        let (Number::Drill(seed) | Number::Ticket(seed)) = self;
        seed
    }

    /// The ID of the drill's scenario.
    pub fn kind(self) -> &'static str {
        let kinds = match self {
            Number::Drill(_) => &FIRST_KINDS,
            Number::Ticket(seed) => TICKETS[seed as usize % TICKETS.len()],
        };
        kinds[(mix(self.seed().into()) % kinds.len() as u64) as usize]
    }

    /// The query of the drill's link.
    pub fn query(self) -> String {
        format!("?{self}").replace(' ', "=")
    }

    /// The drill's name on the screen, which tells nothing of its cause.
    pub fn name(self, lang: Lang) -> String {
        match self {
            Number::Drill(seed) => text!(lang, "oncall-place", seed),
            Number::Ticket(seed) => text!(lang, "oncall-ticket", seed),
        }
    }

    /// The next of the final drills, or else one from `seed` on that has another ticket.
    #[must_use]
    pub fn next(self, seed: u32) -> Number {
        if let Some(next) = FINAL.into_iter().skip_while(|it| *it != self).nth(1) {
            return next;
        }
        let is_same = TICKETS[seed as usize % TICKETS.len()].contains(&self.kind());
        Number::Ticket(seed.wrapping_add(is_same.into()))
    }
}

/// `drill 7` or `ticket 7`.
impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Number::Drill(seed) => write!(f, "drill {seed}"),
            Number::Ticket(seed) => write!(f, "ticket {seed}"),
        }
    }
}
