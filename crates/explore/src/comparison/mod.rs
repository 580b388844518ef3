//! Plays one run in every release, and groups the releases by how the run ends.
//!
//! An outcome is a set of *facts*, such as "table t is unavailable". A *boundary* lies between two
//! neighboring releases whose facts differ because of a release behavior, and not because of the
//! seed. Start at [`Comparison`]; `question.rs` turns it into a yes-or-no question per release.

mod plays;
mod provisional;
mod question;
mod question_views;
mod rows;
mod words;
mod text_format;

use sim::Release;
use sim::sorted::{SortedMap, SortedSet, StableSort};

use crate::outcome_cache::OutcomeCache;
use crate::rerun::Playable;
use crate::{DecidingBehaviors, Host, OutcomeFact, Rerun, RunOutcome};
pub use provisional::ProvisionalComparison;
pub use question::{HarmQuestion, ReleaseAnswer};
pub use rows::{AnswerBar, AnswerRow, is_lts};

/// The outcomes of a run in all releases.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Comparison {
    /// The groups, in the order of their oldest releases.
    pub groups: Vec<ReleaseGroup>,
    /// The pairs of neighbors in [`Release::ALL`] whose outcomes differ.
    pub boundaries: Vec<Boundary>,
}

/// Releases in which a run has the same outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReleaseGroup {
    /// The releases, oldest first.
    pub releases: Vec<Release>,
    pub outcome: RunOutcome,
    /// The facts of the outcome that occur with some seeds only.
    pub seed_dependent_facts: SortedSet<OutcomeFact>,
}

/// Facts that change from one release to the next for the same reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Boundary {
    /// The older release.
    pub from: Release,
    /// The newer release. The run is not applicable to any releases in between.
    pub to: Release,
    /// The facts that only one of the two releases has.
    pub facts: SortedSet<OutcomeFact>,
    pub behaviors: DecidingBehaviors,
}

impl Boundary {
    /// The last release before the boundary and the first after it: `8.5.6 → 8.5.7`.
    pub fn title(&self) -> String {
        format!("{} → {}", self.from.last_patch(), self.to)
    }
}

/// The facts of one release, each with whether it depends on the seed.
type FactsWithSeedDependence = SortedMap<OutcomeFact, bool>;

impl Comparison {
    /// Plays the run in each release, and with more seeds wherever the outcome changes.
    pub fn from_rerun(rerun: &Rerun, host: &impl Host) -> Comparison {
        Comparison::from_playable(rerun, rerun.own_release, host)
    }

    /// The comparison for the tour's first act, as recorded by `site --sides`. It is built in
    /// because the tour's ending cannot wait for a worker to compute it.
    pub fn for_first_act() -> Comparison {
        Comparison::parse(include_str!("../../first-act.txt")).expect("a test reads it")
    }

    /// The comparison for the library's incident with this ID, as recorded by `site --sides`.
    pub fn for_incident(id: &str) -> Option<Comparison> {
        let (_, rest) = include_str!("../../sides.txt").split_once(&format!("\n# {id}\n"))?;
        Comparison::parse(rest.split("\n\n").next()?)
    }

    /// Plays the run in each release, finds the boundaries, and groups the releases by outcome.
    fn from_playable(run: &impl Playable, own_release: Release, host: &impl Host) -> Comparison {
        // Play every release with the run's own seed.
        let cache = OutcomeCache::new(run);
        plays::play_releases(&cache, own_release, host);
        let outcomes = Release::ALL.map(|release| (release, cache.outcome(release.behaviors(), 0)));
        // A release that lacks a command of the run has no facts to compare.
        let applicable: Vec<_> =
            outcomes.iter().filter(|(_, outcome)| outcome.facts().is_some()).collect();

        // Where neighbors differ, play the other seeds too, to rule out chance.
        plays::play_other_seeds(&cache, &applicable, host);

        // Find the boundaries of each fact separately, because one fact may differ by chance and
        // another because of a behavior.
        let mut comparison = Comparison::default();
        let mut facts_by_release: SortedMap<Release, FactsWithSeedDependence> = SortedMap::new();
        let all_facts: SortedSet<_> =
            applicable.iter().flat_map(|(_, outcome)| outcome.facts()).flatten().collect();
        for fact in all_facts {
            let observed: Vec<_> =
                applicable.iter().map(|(release, outcome)| (*release, outcome.has(fact))).collect();
            for (release, depends_on_seed) in comparison.trace_fact(fact, &observed, &cache, host) {
                facts_by_release.entry(release).or_default().insert(fact.clone(), depends_on_seed);
            }
        }
        comparison.boundaries.stable_sort_by_key(|boundary| boundary.from);

        comparison.group_releases(outcomes, facts_by_release);
        comparison
    }

    /// Puts each release into the group of its outcome. The facts of an outcome are replaced by
    /// those in `facts_by_release`, which were checked with several seeds, so that chance alone
    /// does not put two releases into different groups.
    fn group_releases(
        &mut self,
        outcomes: impl IntoIterator<Item = (Release, RunOutcome)>,
        mut facts_by_release: SortedMap<Release, FactsWithSeedDependence>,
    ) {
        for (release, outcome) in outcomes {
            let facts = facts_by_release.remove(&release).unwrap_or_default();
            let outcome = match outcome {
                RunOutcome::Ends(_) => RunOutcome::Ends(facts.keys().cloned().collect()),
                RunOutcome::NotApplicable(_) => outcome,
            };
            let group = self.add_to_group(release, outcome);
            for (fact, depends_on_seed) in facts {
                if depends_on_seed {
                    group.seed_dependent_facts.insert(fact);
                }
            }
        }
    }

    /// Records the boundaries at which `fact` appears or disappears.
    ///
    /// `observed` says for each release whether the run's own seed produced the fact. Returns the
    /// releases that have the fact, each with whether that depends on the seed.
    fn trace_fact(
        &mut self,
        fact: &OutcomeFact,
        observed: &[(Release, bool)],
        cache: &OutcomeCache<'_, impl Playable>,
        host: &impl Host,
    ) -> Vec<(Release, bool)> {
        // Divide the releases into spans: consecutive releases that agree about the fact.
        let mut spans = vec![ReleaseSpan::new(observed[0])];
        for pair in observed.windows(2) {
            let (from, had_fact) = pair[0];
            let (to, has_fact) = pair[1];
            let span = spans.last_mut().expect("there is always one");
            if had_fact == has_fact {
                span.releases.push(to);
                continue;
            }

            // The two neighbors differ with the run's own seed. Check that with the other seeds.
            let [before, after] =
                [from, to].map(|release| cache.count_seeds_with(fact, release, host));
            let is_confirmed = if has_fact {
                after.clearly_exceeds(before)
            } else {
                before.clearly_exceeds(after)
            };
            if is_confirmed {
                // A real difference ends the span. If the seeds disagree in the release on either
                // side of the boundary, the fact depends on the seed in that release's span.
                self.add_boundary(from, to, fact, cache.deciding_behaviors(fact, [from, to], host));
                span.depends_on_seed |= before.is_mixed();
                spans.push(ReleaseSpan {
                    depends_on_seed: after.is_mixed(),
                    ..ReleaseSpan::new(pair[1])
                });
            } else {
                // The seed made the difference, so the fact can occur anywhere in this span.
                span.has_fact = true;
                span.depends_on_seed = true;
                span.releases.push(to);
            }
        }

        let mut affected = Vec::new();
        for span in spans.iter().filter(|span| span.has_fact) {
            affected.extend(span.releases.iter().map(|release| (*release, span.depends_on_seed)));
        }
        affected
    }

    /// Records that `fact` changes between two releases. Facts that change there because of the
    /// same behaviors share one boundary.
    fn add_boundary(
        &mut self,
        from: Release,
        to: Release,
        fact: &OutcomeFact,
        behaviors: DecidingBehaviors,
    ) {
        let is_same =
            |boundary: &&mut Boundary| boundary.from == from && boundary.behaviors == behaviors;
        match self.boundaries.iter_mut().find(is_same) {
            Some(boundary) => _ = boundary.facts.insert(fact.clone()),
            None => {
                let facts = SortedSet::from([fact.clone()]);
                self.boundaries.push(Boundary { from, to, facts, behaviors });
            }
        }
    }

    /// Adds a release to the group of its outcome, which is created if needed. Returns the group.
    fn add_to_group(&mut self, release: Release, outcome: RunOutcome) -> &mut ReleaseGroup {
        let index = self.groups.iter().position(|group| group.outcome == outcome);
        let index = index.unwrap_or_else(|| {
            self.groups.push(ReleaseGroup {
                releases: Vec::new(),
                outcome,
                seed_dependent_facts: SortedSet::new(),
            });
            self.groups.len() - 1
        });
        self.groups[index].releases.push(release);
        self.groups[index].releases.stable_sort();
        &mut self.groups[index]
    }

    /// The group of a release; `None` only in a comparison without groups.
    pub fn group(&self, release: Release) -> Option<&ReleaseGroup> {
        self.groups.iter().find(|group| group.releases.contains(&release))
    }

    /// The facts shared by all releases to which the run is applicable.
    pub fn common_facts(&self) -> SortedSet<&OutcomeFact> {
        let mut fact_sets = self.groups.iter().filter_map(|group| group.outcome.facts());
        let mut common: SortedSet<_> = fact_sets.next().into_iter().flatten().collect();
        for facts in fact_sets {
            common.retain(|fact| facts.contains(fact));
        }
        common
    }

    /// The later production releases that avoid the worst avoidable harm of `present`,
    /// and add no harm that is as bad. `present` is the release that the reader runs.
    ///
    /// Not all of them are good advice: see [`HarmQuestion::advised_upgrade`].
    pub fn helpful_upgrades(&self, present: Release) -> Vec<Release> {
        let harms = |release| {
            let facts = self.group(release)?.outcome.facts()?;
            Some(facts.iter().filter(|fact| fact.is_harm()).collect::<SortedSet<_>>())
        };
        let Some(present_harms) = harms(present) else { return Vec::new() };

        // Collect each helpful release with the worst harm that it avoids. Harms are ordered worst
        // first, so the first of a set is the worst, and `a < b` means that `a` is worse.
        let mut upgrades = Vec::new();
        for release in Release::ALL {
            if release <= present || release.is_interim() {
                continue;
            }
            let Some(later_harms) = harms(release) else { continue };
            let Some(worst_avoided) = present_harms.difference(&later_harms).next() else {
                continue;
            };
            let mut new_harms = later_harms.difference(&present_harms);
            if new_harms.all(|new_harm| worst_avoided.kind < new_harm.kind) {
                upgrades.push((worst_avoided.kind, release));
            }
        }

        // Keep only the releases that avoid the worst of these harms.
        let worst_avoidable = upgrades.iter().map(|(avoided, _)| *avoided).min();
        upgrades.retain(|(avoided, _)| Some(*avoided) == worst_avoidable);
        upgrades.into_iter().map(|(_, release)| release).collect()
    }
}

/// Consecutive releases with no boundary for one fact between them.
struct ReleaseSpan {
    releases: Vec<Release>,
    has_fact: bool,
    depends_on_seed: bool,
}

impl ReleaseSpan {
    fn new((release, has_fact): (Release, bool)) -> ReleaseSpan {
        ReleaseSpan { releases: vec![release], has_fact, depends_on_seed: false }
    }
}

#[cfg(test)]
mod tests {
    use sim::release::{DownMembers, OrphanedPeers, ReleaseBehavior};
    use sim::{BehaviorReader, ReleaseBehaviors};

    use super::*;
    use crate::rerun::PlayResult;
    use crate::{HarmKind, OneCore};

    /// A run whose only fact is decided by a function of the behaviors and the seed.
    struct Rigged(fn(&ReleaseBehaviors, u64) -> bool);

    impl Playable for Rigged {
        fn play(&self, behaviors: ReleaseBehaviors, turn: u64) -> PlayResult {
            let fact = OutcomeFact { kind: HarmKind::DeadMembers, subject: String::new() };
            let outcome = RunOutcome::Ends(
                self.0(&behaviors, turn).then_some(fact).into_iter().collect::<SortedSet<_>>(),
            );
            // These runs depend on no other behaviors.
            let reader = BehaviorReader::new(behaviors);
            reader.decide(|it: DownMembers| it);
            reader.decide(|it: OrphanedPeers| it);
            PlayResult { outcome, equivalent_behaviors: reader.equivalent(), fingerprint: 0 }
        }
    }

    fn is_new(behavior: ReleaseBehavior, behaviors: &ReleaseBehaviors) -> bool {
        behavior.get(behaviors) == 1
    }

    fn boundary_to_8_5_5(run: Rigged) -> DecidingBehaviors {
        let boundaries = Comparison::from_playable(&run, Release::V8_5_2, &OneCore).boundaries;
        boundaries.into_iter().find(|it| it.to == Release::V8_5_5).expect("it is one").behaviors
    }

    #[test]
    fn a_behavior_that_only_changes_the_luck_makes_no_boundary() {
        let lucky = Rigged(|behaviors, turn| {
            is_new(ReleaseBehavior::DownMembers, behaviors) == (turn % 2 == 0)
        });
        let Comparison { groups, boundaries } =
            Comparison::from_playable(&lucky, Release::V8_5_2, &OneCore);
        assert_eq!(
            (groups.len(), groups[0].seed_dependent_facts.len(), boundaries),
            (1, 1, Vec::new())
        );
    }

    #[test]
    fn behaviors_decide_alone_or_together() {
        let alone = boundary_to_8_5_5(Rigged(|behaviors, _| {
            !is_new(ReleaseBehavior::OrphanedPeers, behaviors)
        }));
        assert_eq!(
            alone,
            DecidingBehaviors {
                behaviors: vec![ReleaseBehavior::OrphanedPeers],
                are_together: false
            }
        );
        let both = boundary_to_8_5_5(Rigged(|behaviors, _| {
            !is_new(ReleaseBehavior::OrphanedPeers, behaviors)
                || !is_new(ReleaseBehavior::DownMembers, behaviors)
        }));
        let behaviors = vec![ReleaseBehavior::OrphanedPeers, ReleaseBehavior::DownMembers];
        assert_eq!(both, DecidingBehaviors { behaviors, are_together: true });
    }
}
