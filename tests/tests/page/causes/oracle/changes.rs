//! The event that each statement of change needs. A sentence with "now" or "again" that no rule
//! knows is rejected too, so a new wording cannot pass unchecked.

use sim::command::MachineCommand;
use sim::event::RecoveryStage;
use sim::store::StoreStatus;
use sim::{Command, EventKind as E, PdCommand};

use super::{RunEvidence, named_region, named_stores};

pub(super) struct ChangeRule {
    /// The wordings of one claim, in lower case, with `#` for each number.
    pub(super) phrases: &'static [&'static str],
    is_true: fn(&RunEvidence<'_>) -> bool,
}

pub(super) const RULES: &[ChangeRule] = &[
    ChangeRule {
        phrases: &["is the leader now", "leads region # now", "won the election"],
        is_true: |run| run.was_elected(),
    },
    ChangeRule {
        phrases: &["has a leader again", "enough to elect a leader"],
        is_true: |run| run.on_any_store().was_elected(),
    },
    ChangeRule {
        phrases: &[
            "lost its leader",
            "lost their leaders",
            "is electing a leader.",
            "waiting for a new leader",
            "waiting for new leaders",
            "wait for new leaders",
        ],
        is_true: |run| run.lacks_leader() || !run.cluster.pd().gives_timestamps(),
    },
    ChangeRule {
        phrases: &["each half has its own leader"],
        is_true: |run| {
            run.since_action(
                |kind| matches!(kind, E::RegionSplit { region, .. } if run.is_region(region.id)),
            )
        },
    },
    ChangeRule {
        phrases: &["started as a new store"],
        is_true: |run| {
            run.since_action(
                |kind| matches!(kind, E::StoreReplaced { by, .. } if run.is_store(*by)),
            )
        },
    },
    ChangeRule {
        phrases: &["leads pd now"],
        is_true: |run| run.since_action(|kind| *kind == E::PdLeaderElected),
    },
    ChangeRule {
        phrases: &["writes work again", "made a surviving replica the leader"],
        is_true: |run| run.was_leader_forced() || run.was_region_recreated(),
    },
    ChangeRule { phrases: &["created empty regions"], is_true: |run| run.was_region_recreated() },
    ChangeRule {
        phrases: &["every remaining store has reported", "recovery has finished"],
        is_true: |run| {
            run.since_action(|kind| {
                matches!(kind, E::RecoveryStage { stage: RecoveryStage::Finished, .. })
            })
        },
    },
    ChangeRule {
        phrases: &[
            "# is back",
            "are back",
            "working again",
            "there work again",
            "connected again",
            "network works again",
            "back to normal",
        ],
        is_true: |run| run.has_returned() || run.has_pd_started(),
    },
    ChangeRule {
        phrases: &["count toward the majority"],
        is_true: |run| run.has_returned() && run.has_voter_on(|store| run.is_store(store)),
    },
    ChangeRule {
        phrases: &["can connect again", "cleared the blacklist", "clears a store's blacklist"],
        is_true: |run| run.has_started() && run.has_blacklist(),
    },
    ChangeRule { phrases: &["a restart ended the retries"], is_true: |run| run.has_started() },
    ChangeRule {
        phrases: &["and registered again", "# has registered, so pd"],
        is_true: |run| {
            run.since_action(|kind| matches!(kind, E::StoreRegistered(id) if run.is_store(*id)))
        },
    },
    ChangeRule {
        phrases: &["is now a tombstone", "moved all replicas off"],
        is_true: |run| run.has_become(StoreStatus::Tombstone),
    },
    ChangeRule {
        phrases: &["scale-in was canceled"],
        is_true: |run| run.has_become(StoreStatus::Up),
    },
    ChangeRule {
        phrases: &[
            "and then removed it",
            "pd replaced",
            "pd rebuilt the",
            "pd removed a lagging replica",
        ],
        is_true: |run| run.have_members_changed(),
    },
    ChangeRule {
        phrases: &[
            "pd added a new learner",
            "snapshot has reached",
            "the snapshot for",
            "repaired; #",
        ],
        is_true: |run| run.has_got_snapshot(),
    },
    ChangeRule {
        phrases: &["pd accepted a report"],
        is_true: |run| {
            run.since_action(
                |kind| matches!(kind, E::LeaderKnown { region, .. } if run.is_region(*region)),
            )
        },
    },
    ChangeRule {
        phrases: &["disk space again"],
        is_true: |run| {
            run.was_commanded(|command| {
                matches!(command, Command::Machine(MachineCommand::FillDisk { store, percent: 0 })
                    if run.is_store(*store))
            })
        },
    },
    ChangeRule {
        phrases: &["erased its records of the tombstone"],
        is_true: |run| {
            run.since_action(|kind| matches!(kind, E::StoreErased(_)))
                && !run.since_action(|kind| matches!(kind, E::TombstoneKept(_)))
        },
    },
    ChangeRule {
        phrases: &["cluster id again"],
        is_true: |run| {
            run.was_commanded(|command| matches!(command, Command::Pd(PdCommand::RebuildPd { .. })))
        },
    },
];

/// Wordings with "now" or "again" that report no change: advice, general rules and negations.
const TIMELESS: &[&str] = &[
    "start tikv",
    "start the stopped",
    "run unsafe recovery again",
    "set the replica count again",
    "registers it again",
    "to register again",
    "not registered again",
    "as up again when",
    "are then a majority again",
    "would rebuild",
    "from now on",
    "for now",
    "only a backup can help now",
];

/// Good news, which has to go on with "because" and a phrase of the [`RULES`].
const REPAIRS: &[&str] = &[
    "the problem is gone",
    "the problem is smaller",
    "this region is repaired",
    "this region is available",
];

impl RunEvidence<'_> {
    /// An objection to each sentence of `text` that reports a change without its event.
    pub(super) fn unfounded_changes(&self, text: &str) -> Vec<String> {
        text.split_inclusive(". ").filter_map(|sentence| self.objection(sentence)).collect()
    }

    fn objection(&self, sentence: &str) -> Option<String> {
        let pattern = without_numbers(sentence);
        let mut evidence = self.clone();
        // An incident's problem is not limited to the enlarged Region.
        if pattern.starts_with("the problem") {
            evidence = evidence.in_any_region().on_any_store();
        }
        evidence.region = named_region(sentence).or(evidence.region);
        let stores = named_stores(sentence);
        // Stores that are only counted are not those that another sentence names.
        if !stores.is_empty() || pattern.contains("# stores") {
            evidence.stores = stores;
        }

        let mut is_checked = false;
        for rule in RULES {
            if let Some(phrase) = rule.phrases.iter().find(|phrase| pattern.contains(**phrase)) {
                if !(rule.is_true)(&evidence) {
                    return Some(format!("no event for “{phrase}”"));
                }
                is_checked = true;
            }
        }

        let is_repair = REPAIRS.iter().any(|phrase| pattern.starts_with(phrase));
        if is_repair && !(is_checked && pattern.contains("because")) {
            return Some("a repair has no reason".to_owned());
        }
        let mut words = pattern.split(|letter: char| !letter.is_alphabetic());
        let tells_change = words.any(|word| word == "now" || word == "again")
            && !TIMELESS.iter().any(|phrase| pattern.contains(phrase));
        (tells_change && !is_checked).then(|| format!("no rule for “{}”", pattern.trim_end()))
    }

    fn has_become(&self, status: StoreStatus) -> bool {
        self.since_action(|kind| {
            matches!(kind, E::StoreStatusChanged { store, to, .. }
                if self.is_store(*store) && *to == status)
        })
    }

    fn was_region_recreated(&self) -> bool {
        self.since_action(|kind| matches!(kind, E::EmptyRegionCreated(_)))
    }
}

fn without_numbers(sentence: &str) -> String {
    let mut pattern = String::new();
    for letter in sentence.chars() {
        if !letter.is_ascii_digit() {
            pattern.push(letter.to_ascii_lowercase());
        } else if !pattern.ends_with('#') {
            pattern.push('#');
        }
    }
    pattern
}
