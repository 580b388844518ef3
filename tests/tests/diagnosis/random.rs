//! Random clusters with a fault or none. `cargo xtask exam` runs many more seeds, and with
//! `--seeds 1` prints the case as a scenario.

use diagnosis::Report;
use sim::health::{Code, Health};
use sim::prng::Prng;
use tests::exam::cases::Case;
use tests::exam::troubles::TroubledCase;
use tests::exam::{self, Score, busy, rebuild, returns, safety, shifts, tiup, truth};
use tests::operator::{self, cluster};

/// The seeds of the whole sweep. They give about 400 harmless commands.
const SEEDS: u64 = 1_000;

/// The same for the busy clusters.
const BUSY_SEEDS: u64 = 200;

/// The same for the clusters with a second trouble.
const TROUBLED_SEEDS: u64 = 200;

/// The same for the clusters with a silent store, and those whose given-up stores return.
const REBUILD_SEEDS: u64 = 100;

/// Fewer seeds than this give no rate. They are for looking into single cases.
const MIN_SAMPLE: u64 = 20;

/// How many percentage points a sample may stay below the floor of its whole sweep. Among 20 cases,
/// each miss costs five.
const SAMPLE_MARGIN: usize = 5;

/// The promises whose rates are checked.
const PROMISES: [&str; 7] = [
    "a healthy cluster is healthy",
    "a harmless command is safe",
    "the fault is named",
    "its cure heals",
    "a finding ends by itself if it says so",
    exam::SAFE_STEP,
    exam::ALERTED,
];

/// The promise for the cases that no cure can heal.
const DAMAGE_SHOWN: &str = "a cluster that a split brain has broken is not healthy";

#[test]
#[expect(clippy::print_stdout, reason = "a long run is there to print its figures")]
fn the_simulation_examines_the_diagnosis() {
    let seeds = seeds::sample(120, SEEDS);
    let count = seeds.end - seeds.start;
    let mut score = Score::default();
    seeds.clone().for_each(|seed| examine_seed(seed, &mut score));
    if count == 1 {
        println!("{}", Case::from_seed(seeds.start).script());
    }
    println!("{score}");
    assert_no_violation(&score, count);
    for promise in PROMISES {
        // `--before` is strict on purpose. The other promises allow no exception among the `SEEDS`.
        if promise == PROMISES[1] || count > SEEDS {
            assert_rate(&score, promise, 95, count, SEEDS);
        } else if count >= MIN_SAMPLE {
            assert_eq!(score.percent(promise), 100, "{promise}\n{score}");
        }
    }
}

#[test]
#[expect(clippy::print_stdout, reason = "a long run is there to print its figures")]
fn the_diagnosis_holds_at_any_moment_of_a_busy_cluster() {
    let seeds = seeds::sample(30, BUSY_SEEDS);
    let count = seeds.end - seeds.start;
    let mut score = Score::default();
    seeds.for_each(|seed| busy::examine(seed, &mut score));
    println!("{score}");
    assert_no_violation(&score, count);
    assert_rate(&score, busy::HEALTHY, 99, count, BUSY_SEEDS);
}

#[test]
#[expect(clippy::print_stdout, reason = "a long run is there to print its figures")]
fn no_harm_comes_from_a_second_trouble_or_the_next_shift() {
    let seeds = seeds::sample(25, TROUBLED_SEEDS);
    let count = seeds.end - seeds.start;
    let mut score = Score::default();
    seeds.clone().for_each(|seed| shifts::examine(seed, &mut score));
    if count == 1 {
        println!("{}", TroubledCase::from_seed(seeds.start).case.script());
    }
    println!("{score}");
    assert_no_violation(&score, count);
    assert_rate(&score, shifts::HEALED, 95, count, TROUBLED_SEEDS);
}

#[test]
#[expect(clippy::print_stdout, reason = "a long run is there to print its figures")]
fn no_cure_hits_a_node_that_has_returned() {
    let seeds = seeds::sample(25, TROUBLED_SEEDS);
    let count = seeds.end - seeds.start;
    let mut score = Score::default();
    seeds.for_each(|seed| returns::examine(seed, &mut score));

    println!("{score}");
    assert_no_violation(&score, count);
    for promise in
        [returns::PASSES, returns::NAMES_STORE, returns::NAMES_MEMBER, returns::NAMES_SURVIVOR]
    {
        let is_untested = count < TROUBLED_SEEDS && !score.rates.contains_key(promise);
        assert!(is_untested || score.percent(promise) == 100, "{promise}\n{score}");
    }
}

#[test]
#[expect(clippy::print_stdout, reason = "a long run is there to print its figures")]
fn tiup_finishes_a_safe_command_and_force_makes_none_safer() {
    let seeds = seeds::sample(25, TROUBLED_SEEDS);
    let count = seeds.end - seeds.start;
    let mut score = Score::default();
    seeds.for_each(|seed| tiup::examine(seed, &mut score));

    println!("{score}");
    assert_no_violation(&score, count);
    for promise in [tiup::FAILS, tiup::ROUTINE] {
        assert_rate(&score, promise, 95, count, TROUBLED_SEEDS);
    }
}

#[test]
#[expect(clippy::print_stdout, reason = "a long run is there to print its figures")]
fn a_silent_store_fares_as_its_report_says() {
    let seeds = seeds::sample(20, REBUILD_SEEDS);
    let count = seeds.end - seeds.start;
    let mut score = Score::default();
    seeds.for_each(|seed| rebuild::examine(seed, &mut score));

    println!("{score}");
    assert_no_violation(&score, count);
    assert_rate(&score, rebuild::FORETOLD, 95, count, REBUILD_SEEDS);
}

/// Asserts that a promise is kept in `floor` percent of its cases, if `count` seeds are the whole
/// sweep of `all`. A sample gets a margin. A promise without any case counts as broken.
#[track_caller]
fn assert_rate(score: &Score, promise: &str, floor: usize, count: u64, all: u64) {
    if count < MIN_SAMPLE {
        return;
    }
    let floor = if count < all { floor - SAMPLE_MARGIN } else { floor };
    assert!(score.percent(promise) >= floor, "{promise} is below {floor}%\n{score}");
}

/// Rare cases: a survivor of an offline repair has missed a change of members, a TiFlash learner is
/// ahead of one, a repeated recovery hangs, and a lost TiFlash store has nothing to replace it.
#[test]
fn the_next_steps_lead_on_after_a_recovery_that_went_wrong() {
    let mut score = Score::default();
    [90, 1122, 226, 5, 275].into_iter().for_each(|seed| shifts::examine(seed, &mut score));
    assert!(score.violations.is_empty() && score.percent(shifts::HEALED) == 100, "{score}");
    assert_eq!(score.rates[shifts::IN_TIME].1.len(), 3, "the seeds give other cases\n{score}");
}

/// Rare cases: a store is lost just before a move hands it the leader. The move's learner stays, so
/// an older PD can replace the lost replica only on a new store.
#[test]
fn a_cure_does_not_count_on_a_move_that_needs_the_lost_store() {
    let mut score = Score::default();
    [1476, 2499].into_iter().for_each(|seed| shifts::examine(seed, &mut score));
    assert!(score.violations.is_empty() && score.percent(shifts::HEALED) == 100, "{score}");
}

/// Rare cases: the only Region with a majority on Up stores has not reported to a new leader.
#[test]
fn one_late_region_does_not_show_that_stores_are_dead() {
    let mut score = Score::default();
    [445, 960, 2388, 4100, 8330, 9979].into_iter().for_each(|seed| busy::examine(seed, &mut score));
    assert!(score.violations.is_empty() && !score.rates.is_empty(), "{score}");
}

/// Rare cases: a scale-in beside a store that is cut off, full, slow or stopped, that of a silent
/// store to which a replica moves, and a restart beside a cut that PD shows for only some peers.
#[test]
fn a_command_beside_another_fault_is_not_called_safe() {
    let mut score = Score::default();
    [359, 435, 1837, 2855, 5048, 1194, 8343, 996, 6756]
        .into_iter()
        .for_each(|seed| examine_seed(seed, &mut score));
    assert!(score.violations.is_empty(), "{score}");
    let (refused, unknown) = &score.rates["a harmful command is unsafe"];
    assert_eq!(refused + unknown.len(), 9, "these seeds no longer give those cases\n{score}");
}

#[test]
#[expect(clippy::print_stdout, reason = "a long run is there to print its figures")]
fn given_up_stores_that_never_stopped_are_named_and_stopped() {
    const NAMED: &str = "the report begins with the given-up stores that run";
    let seeds = seeds::sample(8, REBUILD_SEEDS);
    let count = seeds.end - seeds.start;
    let mut score = Score::default();
    for seed in seeds {
        let case = Case::with_returning_stores(seed);
        if count == 1 {
            println!("{}", case.script());
        }
        let mut run = case.run();
        let running = truth::running_given_up_stores(cluster(&run));
        let (_, findings) = exam::diagnose(&mut run);
        let first = findings.first().filter(|finding| finding.code == Code::GivenUpStoreRuns);
        let named = first.map_or(&[][..], |finding| &finding.stores);
        score.count(NAMED, named == running, || format!("{}: {named:?}, {running:?}", case.name));
        examine_case(&case, seed, &mut score);
    }

    println!("{score}");
    assert_no_violation(&score, count);
    assert_eq!(score.percent(NAMED), 100, "{score}");
    // Lasting damage has to stay rare, so that it cannot hide cures that fail.
    let broken = score.rates.get(DAMAGE_SHOWN).map_or(0, |(shown, _)| *shown as u64);
    assert!(broken <= 1 + count / 20, "{score}");
    assert!(broken == count || score.percent(PROMISES[3]) == 100, "{score}");
}

/// Rare cases of a split brain: PD's lists look healthy, so that stopping a TiFlash store seems
/// safe, and two survivors panic at each start, because the old majority overwrote their logs.
#[test]
fn a_split_brain_makes_no_command_safe_and_its_damage_is_cured() {
    let mut score = Score::default();
    for seed in [476, 896, 883] {
        examine_case(&Case::with_returning_stores(seed), seed, &mut score);
    }
    assert!(score.violations.is_empty() && score.percent(PROMISES[3]) == 100, "{score}");
}

fn assert_no_violation(score: &Score, seed_count: u64) {
    assert!(score.violations.is_empty(), "{score}");
    // A single seed may give no case to judge.
    assert!(seed_count == 1 || !score.rates.is_empty(), "nothing was examined");
}

fn examine_seed(seed: u64, score: &mut Score) {
    examine_case(&Case::from_seed(seed), seed, score);
}

fn examine_case(case: &Case, seed: u64, score: &mut Score) {
    let (name, mut run) = (&case.name, case.run());
    let mut faults = truth::faults(cluster(&run));
    faults.extend(vec!["a member of PD has never started".to_owned(); case.unstarted_members()]);
    let input = operator::read(&case.files(&mut run));
    let Report { health, findings, .. } = exam::report(&input);
    let found = || format!("{name}: {health:?} {:?}", exam::codes(&findings));
    if faults.is_empty() {
        score.count(PROMISES[0], health == Health::Healthy, found);
    } else if health == Health::Healthy {
        score.violations.push(format!("{name}: healthy despite {faults:?}"));
    } else if !case.expected.is_empty() {
        score.count(PROMISES[2], findings.iter().any(|it| case.expected.contains(&it.code)), found);
    }
    let is_lost = truth::needs_backup(cluster(&run));
    let rounds = exam::treat(&mut run, name, score);
    // Where the definitions of all tables are lost with their disks, only a backup helps.
    let has_cure = !is_lost && !truth::has_slow_disk(cluster(&run));
    if rounds.is_err() && !truth::broken_by_split_brain(cluster(&run)).is_empty() {
        if exam::diagnose(&mut run).0 == Health::Healthy {
            score.violations.push(format!("{name}: healthy despite {rounds:?}"));
        } else {
            score.count(DAMAGE_SHOWN, true, String::new);
        }
    } else if !faults.is_empty() && has_cure && case.unstarted_members() == 0 {
        score.count(PROMISES[3], rounds.is_ok(), || format!("{name}: {rounds:?}"));
        score.count("the first diagnosis is enough", rounds == Ok(1), || name.clone());
    }
    let mut prng = Prng::new(!seed);
    match prng.once_in(8) {
        true => exam::wait_out(case, case.run(), &mut prng, score),
        false => safety::check(case, case.run(), &mut prng, score),
    }
}
