//! The order in which a comparison plays the releases, and the progress that it reports meanwhile.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use sim::Release;
use sim::sorted::SortedMap;

use super::Comparison;
use crate::deciding::SEED_COUNT;
use crate::outcome_cache::OutcomeCache;
use crate::rerun::Playable;
use crate::{ComparisonProgress, ComparisonStage, ExploreProgress, Host, RunOutcome};

/// Caches the outcome of every release with the run's own seed, the line of `own_release` first.
pub(super) fn play_releases(
    cache: &OutcomeCache<'_, impl Playable>,
    own_release: Release,
    host: &impl Host,
) {
    let own_line = releases_of_line(own_release);
    let others: Vec<_> =
        Release::ALL.into_iter().rev().filter(|release| !own_line.contains(release)).collect();

    let outcomes = Mutex::new(SortedMap::new());
    let play = |release: &Release| {
        let outcome = cache.outcome(release.behaviors(), 0);

        // The lock is held while reporting, so that the reports arrive in order.
        let mut outcomes = outcomes.lock().expect("nothing panics with the lock");
        outcomes.insert(*release, outcome);
        if has_whole_line(&outcomes, *release) {
            host.report_progress(ExploreProgress::LinePlayed(&compare_whole_lines(&outcomes)));
        }
        host.report_progress(ExploreProgress::Played(ComparisonProgress {
            stage: ComparisonStage::Releases,
            done: outcomes.len(),
            total: Release::ALL.len(),
        }));
    };
    host.map(&interleave_halves(&own_line), play);
    host.map(&interleave_halves(&others), play);
}

/// The releases in the line of `release`. A preview or a branch is a line by itself.
fn releases_of_line(release: Release) -> Vec<Release> {
    let Some(line) = release.line() else { return vec![release] };
    Release::ALL.into_iter().filter(|other| other.line() == Some(line)).collect()
}

fn has_whole_line(outcomes: &SortedMap<Release, RunOutcome>, release: Release) -> bool {
    releases_of_line(release).iter().all(|other| outcomes.contains_key(other))
}

/// Groups the releases by outcome. A line that is partly played is left out, because a row of the
/// chart speaks for its whole line.
fn compare_whole_lines(outcomes: &SortedMap<Release, RunOutcome>) -> Comparison {
    let mut comparison = Comparison::default();
    for (release, outcome) in outcomes {
        if has_whole_line(outcomes, *release) {
            comparison.add_to_group(*release, outcome.clone());
        }
    }
    comparison
}

/// Caches the outcomes with the other seeds, wherever neighbors in `outcomes` differ.
pub(super) fn play_other_seeds(
    cache: &OutcomeCache<'_, impl Playable>,
    outcomes: &[&(Release, RunOutcome)],
    host: &impl Host,
) {
    let jobs = interleave_halves(&confirmation_jobs(outcomes));
    let finished = AtomicUsize::new(0);
    host.map(&jobs, |(release, seed_index)| {
        cache.outcome(release.behaviors(), *seed_index);
        host.report_progress(ExploreProgress::Played(ComparisonProgress {
            stage: ComparisonStage::Seeds,
            done: finished.fetch_add(1, Ordering::Relaxed) + 1,
            total: jobs.len(),
        }));
    });
}

/// The (release, seed index) jobs that tell a real difference from an effect of the seed: all other
/// seeds, for each release whose outcome differs from a neighbor's.
fn confirmation_jobs(outcomes: &[&(Release, RunOutcome)]) -> Vec<(Release, u64)> {
    let mut releases = Vec::new();
    for pair in outcomes.windows(2) {
        let (older, older_outcome) = pair[0];
        let (newer, newer_outcome) = pair[1];
        if older_outcome != newer_outcome {
            releases.extend([*older, *newer]);
        }
    }
    releases.dedup();

    let other_seeds = |release| (1..SEED_COUNT as u64).map(move |seed_index| (release, seed_index));
    releases.into_iter().flat_map(other_seeds).collect()
}

/// Orders jobs so that the threads stay far apart. Neighboring releases often share a cached
/// outcome, which two threads would both compute.
fn interleave_halves<J: Copy>(jobs: &[J]) -> Vec<J> {
    let (first_half, second_half) = jobs.split_at(jobs.len().div_ceil(2));
    let mut interleaved = Vec::new();
    for (index, job) in first_half.iter().enumerate() {
        interleaved.push(*job);
        interleaved.extend(second_half.get(index));
    }
    interleaved
}
