//! One run in every release: the releases in groups that end alike, and what lies between them.

mod question;
mod question_views;
mod rows;
mod words;
mod written;

use std::sync::atomic::{AtomicUsize, Ordering};

use sim::Release;
use sim::sorted::{Order, SortedMap, SortedSet};

use crate::deciding::SEEDS;
use crate::plays::Plays;
use crate::rerun::Playable;
use crate::{Behaviors, Fact, Host, Outcome, Played, Progress, Rerun, Stage};
pub use question::{Answer, Question};
pub use rows::{Bar, Row, is_lts};

/// The outcomes of a run in all releases.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Comparison {
    /// The groups, in the order of their oldest releases.
    pub groups: Vec<Group>,
    /// The places at which neighbors in [`Release::ALL`] end differently.
    pub boundaries: Vec<Boundary>,
}

/// Releases in which a run ends alike.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    /// The releases, oldest first.
    pub releases: Vec<Release>,
    pub outcome: Outcome,
    /// The facts of the outcome that some seeds did not have.
    pub by_luck: SortedSet<Fact>,
}

/// Facts that change from one release to the next for the same reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Boundary {
    /// The older release.
    pub from: Release,
    /// The newer one. Releases between them are not applicable.
    pub to: Release,
    /// The facts that only one of them has.
    pub facts: SortedSet<Fact>,
    pub behaviors: Behaviors,
}

impl Boundary {
    /// The last release before it and the first after it: `8.5.6 → 8.5.7`.
    pub fn title(&self) -> String {
        format!("{} → {}", self.from.last_patch(), self.to)
    }
}

/// The facts of one release, each with whether it depends on the seed.
type Facts = SortedMap<Fact, bool>;

impl Comparison {
    /// Plays the run in each release, and then again around each boundary.
    pub fn of(rerun: &Rerun, host: &impl Host) -> Comparison {
        Comparison::of_any(rerun, host)
    }

    /// How the first act of the tour ends, as `site --sides` has recorded it. The tour's ending
    /// cannot wait for a worker.
    pub fn of_first_act() -> Comparison {
        Comparison::parse(include_str!("../../first-act.txt")).expect("a test reads it")
    }

    fn of_any(run: &impl Playable, host: &impl Host) -> Comparison {
        // First every release, with the run's own seed.
        let plays = Plays::of(run);
        play_all(&plays, Stage::Releases, &Release::ALL.map(|release| (release, 0)), host);
        let played = Release::ALL.map(|release| (release, plays.outcome(release.knobs(), 0)));

        // Then the other seeds, wherever two neighbors have ended differently.
        let applying = Vec::from_iter(played.iter().filter(|(_, it)| it.facts().is_some()));
        let changes = applying.windows(2).filter(|pair| pair[0].1 != pair[1].1);
        let mut again = Vec::from_iter(changes.flatten().map(|(release, _)| *release));
        again.dedup();
        let seeds = |release| (1..SEEDS as u64).map(move |turn| (release, turn));
        play_all(&plays, Stage::Seeds, &Vec::from_iter(again.into_iter().flat_map(seeds)), host);

        // Each fact is followed through the releases on its own, since luck may decide one of them
        // and a behavior another.
        let mut comparison = Comparison::default();
        let mut facts: SortedMap<Release, Facts> = SortedMap::new();
        let all = SortedSet::from_iter(applying.iter().flat_map(|(_, it)| it.facts()).flatten());
        for fact in all {
            let seen =
                Vec::from_iter(applying.iter().map(|(release, it)| (*release, it.has(fact))));
            for (release, is_by_luck) in comparison.follow(fact, &seen, &plays, host) {
                facts.entry(release).or_default().insert(fact.clone(), is_by_luck);
            }
        }
        comparison.boundaries.order_by_key(|boundary| boundary.from);

        for (release, outcome) in played {
            let own = facts.remove(&release).unwrap_or_default();
            let outcome = match outcome {
                Outcome::Ends(_) => Outcome::Ends(own.keys().cloned().collect()),
                Outcome::NotApplicable(_) => outcome,
            };
            let group = comparison.add(release, outcome);
            group
                .by_luck
                .extend(own.into_iter().filter(|(_, is_by_luck)| *is_by_luck).map(|it| it.0));
        }
        comparison
    }

    /// Notes the boundaries of a fact. `seen` says for each release whether the run's own seed had
    /// it. Returns the releases that have it, each with whether only some seeds do.
    fn follow(
        &mut self,
        fact: &Fact,
        seen: &[(Release, bool)],
        plays: &Plays<'_, impl Playable>,
        host: &impl Host,
    ) -> Vec<(Release, bool)> {
        // Cut the releases into stretches wherever other seeds confirm a change.
        let mut stretches = vec![Stretch::new(seen[0])];
        for pair in seen.windows(2) {
            let ((from, had), (to, has)) = (pair[0], pair[1]);
            let mut stretch = stretches.pop().expect("there is always one");
            if had != has {
                let [before, after] = [from, to].map(|release| plays.count(fact, release, host));
                if has && after.exceeds(before) || had && before.exceeds(after) {
                    self.add_boundary(from, to, fact, plays.deciding(fact, [from, to], host));
                    stretch.is_by_luck |= before.is_mixed();
                    stretches.push(stretch);
                    stretches
                        .push(Stretch { is_by_luck: after.is_mixed(), ..Stretch::new(pair[1]) });
                    continue;
                }
                (stretch.has_fact, stretch.is_by_luck) = (true, true);
            }
            stretch.releases.push(to);
            stretches.push(stretch);
        }
        let having = stretches.into_iter().filter(|stretch| stretch.has_fact);
        having.flat_map(|it| it.releases.into_iter().map(move |one| (one, it.is_by_luck))).collect()
    }

    fn add_boundary(&mut self, from: Release, to: Release, fact: &Fact, behaviors: Behaviors) {
        let is_same = |it: &&mut Boundary| it.from == from && it.behaviors == behaviors;
        match self.boundaries.iter_mut().find(is_same) {
            Some(boundary) => _ = boundary.facts.insert(fact.clone()),
            None => {
                let facts = SortedSet::from([fact.clone()]);
                self.boundaries.push(Boundary { from, to, facts, behaviors });
            }
        }
    }

    /// Puts a release into the group of its outcome, and returns that.
    fn add(&mut self, release: Release, outcome: Outcome) -> &mut Group {
        let at = self.groups.iter().position(|group| group.outcome == outcome);
        let at = at.unwrap_or_else(|| {
            self.groups.push(Group { releases: Vec::new(), outcome, by_luck: SortedSet::new() });
            self.groups.len() - 1
        });
        self.groups[at].releases.push(release);
        self.groups[at].releases.order();
        &mut self.groups[at]
    }

    /// The group of a release; `None` only in a comparison without groups.
    pub fn group(&self, release: Release) -> Option<&Group> {
        self.groups.iter().find(|group| group.releases.contains(&release))
    }

    /// The facts that every release has in which the run applies.
    pub fn common(&self) -> SortedSet<&Fact> {
        let mut all = self.groups.iter().filter_map(|group| group.outcome.facts());
        let mut common = SortedSet::from_iter(all.next().into_iter().flatten());
        all.for_each(|facts| common.retain(|fact| facts.contains(fact)));
        common
    }

    /// The production releases after this one that end without its worst avoidable harm, and bring
    /// none that is as bad. Not all of them are good advice: see [`Question::advised`].
    pub fn upgrades(&self, present: Release) -> Vec<Release> {
        let harms = |release| {
            let facts = self.group(release)?.outcome.facts()?;
            Some(SortedSet::from_iter(facts.iter().filter(|fact| fact.is_harm())))
        };
        let Some(own) = harms(present) else { return Vec::new() };
        let better = |release: Release| {
            let other = harms(release)?;
            let ended = own.difference(&other).next()?.aspect;
            let is_gain = other.difference(&own).all(|new| ended < new.aspect);
            is_gain.then_some((ended, release))
        };
        let later = Release::ALL.into_iter().filter(|it| present < *it && !it.is_interim());
        let helping = Vec::from_iter(later.filter_map(better));
        let best = helping.iter().map(|(ended, _)| *ended).min();
        helping.into_iter().filter(|(ended, _)| Some(*ended) == best).map(|it| it.1).collect()
    }
}

/// Has some releases played with the seed of a turn each, and tells the host how far that is.
fn play_all(
    plays: &Plays<'_, impl Playable>,
    stage: Stage,
    jobs: &[(Release, u64)],
    host: &impl Host,
) {
    // Neighbors often share a play, which two threads would both play. So they start far apart.
    let (first, second) = jobs.split_at(jobs.len().div_ceil(2));
    let mut mixed = Vec::new();
    for (at, job) in first.iter().enumerate() {
        mixed.push(job);
        mixed.extend(second.get(at));
    }
    let finished = AtomicUsize::new(0);
    host.map(&mixed, |(release, turn)| {
        plays.outcome(release.knobs(), *turn);
        let done = finished.fetch_add(1, Ordering::Relaxed) + 1;
        host.show(Progress::Played(Played { stage, done, of: jobs.len() }));
    });
}

/// Neighboring releases between which no behavior changes a fact.
struct Stretch {
    releases: Vec<Release>,
    has_fact: bool,
    is_by_luck: bool,
}

impl Stretch {
    fn new((release, has_fact): (Release, bool)) -> Stretch {
        Stretch { releases: vec![release], has_fact, is_by_luck: false }
    }
}

#[cfg(test)]
mod tests {
    use sim::release::{DownMembers, Knob, OrphanedPeers};
    use sim::{KnobReader, Knobs};

    use super::*;
    use crate::rerun::Play;
    use crate::{Aspect, OneCore};

    /// A run whose only fact is decided by a function of the behaviors and the seed.
    struct Rigged(fn(&Knobs, u64) -> bool);

    impl Playable for Rigged {
        fn play(&self, knobs: Knobs, turn: u64) -> Play {
            let fact = Fact { aspect: Aspect::DeadMembers, subject: String::new() };
            let outcome = Outcome::Ends(SortedSet::from_iter(self.0(&knobs, turn).then_some(fact)));
            // These runs depend on no other behaviors.
            let reader = KnobReader::new(knobs);
            reader.decide(|it: DownMembers| it);
            reader.decide(|it: OrphanedPeers| it);
            Play { outcome, alike: reader.alike(), fingerprint: 0 }
        }
    }

    fn is_new(knob: Knob, knobs: &Knobs) -> bool {
        knob.get(knobs) == 1
    }

    fn boundary_to_8_5_5(run: Rigged) -> Behaviors {
        let boundaries = Comparison::of_any(&run, &OneCore).boundaries;
        boundaries.into_iter().find(|it| it.to == Release::V8_5_5).expect("it is one").behaviors
    }

    #[test]
    fn a_behavior_that_only_changes_the_luck_makes_no_boundary() {
        let lucky = Rigged(|knobs, turn| is_new(Knob::DownMembers, knobs) == (turn % 2 == 0));
        let Comparison { groups, boundaries } = Comparison::of_any(&lucky, &OneCore);
        assert_eq!((groups.len(), groups[0].by_luck.len(), boundaries), (1, 1, Vec::new()));
    }

    #[test]
    fn behaviors_decide_alone_or_together() {
        let alone = boundary_to_8_5_5(Rigged(|knobs, _| !is_new(Knob::OrphanedPeers, knobs)));
        assert_eq!(alone, Behaviors { knobs: vec![Knob::OrphanedPeers], are_together: false });
        let both = boundary_to_8_5_5(Rigged(|knobs, _| {
            !is_new(Knob::OrphanedPeers, knobs) || !is_new(Knob::DownMembers, knobs)
        }));
        let knobs = vec![Knob::OrphanedPeers, Knob::DownMembers];
        assert_eq!(both, Behaviors { knobs, are_together: true });
    }
}
