//! The text format of a comparison. A worker sends it to the page, and the site stores it for each
//! incident. It needs no versioning, because the same build writes and reads it.
//!
//! ```text
//! group 8.5.2 8.5.4
//! fact tiflash-missing shop.stock
//! group 8.5.5
//! boundary 8.5.4 8.5.5 together learners_on_demotion orphaned_peers
//! changes tiflash-missing shop.stock
//! ```
//!
//! `lacks`, `fact` and `luck` (a fact that depends on the seed) belong to the preceding `group`,
//! and `changes` belongs to the preceding `boundary`.

use std::fmt;

use sim::Release;
use sim::release::ReleaseBehavior;
use sim::sorted::SortedSet;

use super::{Boundary, Comparison, ReleaseGroup};
use crate::{DecidingBehaviors, HarmKind, OutcomeFact, RunOutcome};

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let fact_line = |keyword, fact: &OutcomeFact| {
            format!("{keyword} {} {}", fact.kind.name(), fact.subject).trim_end().to_owned()
        };
        for ReleaseGroup { releases, outcome, seed_dependent_facts } in &self.groups {
            let names: Vec<_> = releases.iter().map(|release| release.name()).collect();
            writeln!(f, "group {}", names.join(" "))?;
            if let RunOutcome::NotApplicable(command) = outcome {
                writeln!(f, "lacks {command}")?;
            }
            for fact in outcome.facts().into_iter().flatten() {
                let keyword = if seed_dependent_facts.contains(fact) { "luck" } else { "fact" };
                writeln!(f, "{}", fact_line(keyword, fact))?;
            }
        }

        for Boundary { from, to, facts, behaviors } in &self.boundaries {
            let mode = if behaviors.are_together { "together" } else { "each" };
            let names: Vec<_> =
                behaviors.behaviors.iter().map(|behavior| behavior.field()).collect();
            writeln!(f, "boundary {from} {to} {mode} {}", names.join(" "))?;
            for fact in facts {
                writeln!(f, "{}", fact_line("changes", fact))?;
            }
        }
        Ok(())
    }
}

impl Comparison {
    /// Reads what `Display` writes. Returns `None` if any line is malformed.
    pub fn parse(text: &str) -> Option<Comparison> {
        let mut groups: Vec<ReleaseGroup> = Vec::new();
        let mut boundaries: Vec<Boundary> = Vec::new();
        for line in text.lines() {
            let (keyword, rest) = line.split_once(' ')?;
            match keyword {
                "group" => groups.push(ReleaseGroup {
                    releases: rest
                        .split_whitespace()
                        .map(Release::from_name)
                        .collect::<Option<_>>()?,
                    outcome: RunOutcome::Ends(SortedSet::new()),
                    seed_dependent_facts: SortedSet::new(),
                }),
                "lacks" => groups.last_mut()?.outcome = RunOutcome::NotApplicable(rest.to_owned()),
                "fact" | "luck" => {
                    let group = groups.last_mut()?;
                    let RunOutcome::Ends(facts) = &mut group.outcome else { return None };
                    facts.insert(parse_fact(rest)?);
                    if keyword == "luck" {
                        group.seed_dependent_facts.insert(parse_fact(rest)?);
                    }
                }
                "boundary" => boundaries.push(parse_boundary(rest)?),
                "changes" => _ = boundaries.last_mut()?.facts.insert(parse_fact(rest)?),
                _ => return None,
            }
        }
        Some(Comparison { groups, boundaries })
    }
}

/// Parses the words after `boundary`: two releases, `together` or `each`, and the behaviors. The
/// boundary's facts follow on `changes` lines.
fn parse_boundary(text: &str) -> Option<Boundary> {
    let mut words = text.split_whitespace();
    let from = Release::from_name(words.next()?)?;
    let to = Release::from_name(words.next()?)?;
    let are_together = words.next()? == "together";

    let behavior_named =
        |name| ReleaseBehavior::ALL.iter().copied().find(|behavior| behavior.field() == name);
    let behaviors = words.map(behavior_named).collect::<Option<_>>()?;
    let behaviors = DecidingBehaviors { behaviors, are_together };
    Some(Boundary { from, to, facts: SortedSet::new(), behaviors })
}

fn parse_fact(text: &str) -> Option<OutcomeFact> {
    let (kind, subject) = text.split_once(' ').unwrap_or((text, ""));
    Some(OutcomeFact { kind: HarmKind::from_name(kind)?, subject: subject.to_owned() })
}
