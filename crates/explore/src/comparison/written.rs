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
use sim::release::Knob;
use sim::sorted::SortedSet;

use super::{Boundary, Comparison, Group};
use crate::{Aspect, Behaviors, Fact, Outcome};

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let fact_line = |keyword, fact: &Fact| {
            format!("{keyword} {} {}", fact.aspect.name(), fact.subject).trim_end().to_owned()
        };
        for Group { releases, outcome, by_luck } in &self.groups {
            let names: Vec<_> = releases.iter().map(|release| release.name()).collect();
            writeln!(f, "group {}", names.join(" "))?;
            if let Outcome::NotApplicable(command) = outcome {
                writeln!(f, "lacks {command}")?;
            }
            for fact in outcome.facts().into_iter().flatten() {
                let keyword = if by_luck.contains(fact) { "luck" } else { "fact" };
                writeln!(f, "{}", fact_line(keyword, fact))?;
            }
        }

        for Boundary { from, to, facts, behaviors } in &self.boundaries {
            let mode = if behaviors.are_together { "together" } else { "each" };
            let names: Vec<_> = behaviors.knobs.iter().map(|behavior| behavior.field()).collect();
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
        let Comparison { mut groups, mut boundaries } = Comparison::default();
        for line in text.lines() {
            let (keyword, rest) = line.split_once(' ')?;
            let mut words = rest.split_whitespace();
            match keyword {
                "group" => groups.push(Group {
                    releases: words.map(Release::from_name).collect::<Option<_>>()?,
                    outcome: Outcome::Ends(SortedSet::new()),
                    by_luck: SortedSet::new(),
                }),
                "lacks" => groups.last_mut()?.outcome = Outcome::NotApplicable(rest.to_owned()),
                "fact" | "luck" => {
                    let group = groups.last_mut()?;
                    let Outcome::Ends(facts) = &mut group.outcome else { return None };
                    facts.insert(fact(rest)?);
                    if keyword == "luck" {
                        group.by_luck.insert(fact(rest)?);
                    }
                }
                "boundary" => {
                    let from = Release::from_name(words.next()?)?;
                    let to = Release::from_name(words.next()?)?;
                    let are_together = words.next()? == "together";
                    let knob = |name| Knob::ALL.iter().copied().find(|knob| knob.field() == name);
                    let knobs = words.map(knob).collect::<Option<_>>()?;
                    let behaviors = Behaviors { knobs, are_together };
                    boundaries.push(Boundary { from, to, facts: SortedSet::new(), behaviors });
                }
                "changes" => _ = boundaries.last_mut()?.facts.insert(fact(rest)?),
                _ => return None,
            }
        }
        Some(Comparison { groups, boundaries })
    }
}

fn fact(text: &str) -> Option<Fact> {
    let (aspect, subject) = text.split_once(' ').unwrap_or((text, ""));
    Some(Fact { aspect: Aspect::from_name(aspect)?, subject: subject.to_owned() })
}
