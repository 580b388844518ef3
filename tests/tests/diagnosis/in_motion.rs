//! The diagnosis of a real PD whose leader changes, or that moves replicas.

use std::collections::BTreeSet;

use cluster_files::{Reader, Snapshot};
use diagnosis::before::Safety;
use diagnosis::findings::Prognosis;
use diagnosis::findings::sample_diff::ChangePace;
use sim::Release;
use sim::health::{Code, Health};
use tests::console::type_line;
use tests::{exam, operator, script};

use super::archives::{self, check_safety};

fn sample(name: &str) -> Snapshot {
    archives::read(Reader::default(), &format!("recorded/in-motion/{name}"))
}

/// The stores that any cure or the plan would give up.
fn given_up(report: &diagnosis::Report<'_>) -> BTreeSet<u64> {
    let cures = report.findings.iter().flat_map(|finding| &finding.cures);
    let mut stores: BTreeSet<_> = cures.flat_map(|cure| &cure.gives_up).map(|id| id.0).collect();
    if report.recovery_steps().iter().any(|step| step.gives_up_stores()) {
        stores.extend(report.plan.given_up().iter().map(|id| id.0));
    }
    stores
}

#[test]
fn each_sample_gets_its_answer() {
    let samples = include_str!("../../recorded/in-motion/samples.tsv").lines().skip(1);
    assert_eq!(samples.clone().count(), 30);
    for line in samples {
        let [name, dead, expected, command] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{line} has other columns");
        };
        let dead: BTreeSet<_> = dead.split(',').filter_map(|id| id.parse().ok()).collect();
        let input = sample(name);
        let report = exam::report(&input);
        assert!(!report.problem_texts().concat().contains("unknown kind"), "{:?}", report.problems);
        assert_eq!(input.pd_members.len(), 3, "{name}");
        assert!(given_up(&report).is_subset(&dead), "{name} gives up a living store");
        let is_right = match expected {
            "healthy" => report.health == Health::Healthy,
            "new-leader" | "ambiguous" => !dead.is_empty() || report.health != Health::Unavailable,
            "recover" => given_up(&report) == dead,
            "unsafe" => check_safety(&report, command).safety == Safety::Unsafe,
            "not-safe" => {
                check_safety(&report, command).safety != Safety::Safe
                    && report.health != Health::Healthy
            }
            _ => report.findings.iter().any(|finding| finding.code == Code::StoreOffline),
        };
        assert!(is_right, "{name}: {:?} {:?}", report.health, exam::codes(&report.findings));
    }
}

#[test]
fn two_samples_tell_a_moving_scale_in_from_a_stuck_one() {
    let outcome = |earlier: &str, later: &str| {
        let (earlier, later) = (sample(earlier), sample(later));
        let mut report = exam::report(&later);
        report.compare_with_earlier(&earlier);
        let offline = report.findings.iter().find(|it| it.code == Code::StoreOffline);
        (
            report.sample_diff.expect("they are of one cluster").changes[0].pace,
            offline.map(|it| it.prognosis),
        )
    };
    let (pace, prognosis) = outcome("scale-in-30s", "scale-in-90s");
    assert!(
        matches!(pace, ChangePace::Moving(1..)) && prognosis == Some(Prognosis::ByItself),
        "{pace:?}"
    );
    let stuck = outcome("stuck-scale-in-240s", "stuck-scale-in-720s");
    assert_eq!(stuck, (ChangePace::Stuck, Some(Prognosis::Stays)));

    let (earlier, later) = (sample("scale-in-30s"), sample("scale-in-90s"));
    let mut backwards = exam::report(&earlier);
    backwards.compare_with_earlier(&later);
    assert!(backwards.sample_diff.is_none() && backwards.problems.len() == 1);
}

#[test]
fn a_masked_file_keeps_the_doubt_about_a_new_leader() {
    let input = sample("resigned-8s");
    let mut file = Vec::new();
    cluster_files::write(&input.clone().masked(), &mut file).expect("memory can be written to");
    let masked = operator::read(&[("masked".to_owned(), String::from_utf8_lossy(&file).into())]);
    assert_eq!(masked.problems, input.problems);
    assert_eq!(masked.unreported_regions, input.unreported_regions);
}

/// The signs are compared, since the clusters differ.
#[test]
fn the_simulated_new_leader_shows_the_signs_of_the_real_one() {
    let signs = |input: &Snapshot| {
        let is_unreported = input.stores.values().any(|store| store.is_unreported);
        let has_leaders = input.unreported_regions.iter().all(|id| input.leaders.contains_key(id));
        (is_unreported, input.unreported_regions.is_empty(), has_leaders)
    };
    let setup = "store 1 tikv\nstore 2 tikv\nstore 3 tikv\ntable db.t regions 8";
    for (real, lines) in [
        ("resigned-1s", "pd-ctl member leader resign; wait 1001ms"),
        ("restarted-3s", "stop pd; start pd; wait 5001ms"),
        ("resigned-75s", "pd-ctl member leader resign; wait 75s"),
    ] {
        let configs = [scenario::ClusterConfig::from_release(Release::V8_5_5)];
        let run = scenario::Run::new(script::cluster_of("signs", setup), &configs, Some(1));
        let mut run = run.expect("the cluster is whole");
        for line in ["wait 93s"].into_iter().chain(lines.split("; ")) {
            type_line(&mut run, line);
        }
        assert_eq!(
            signs(&operator::read(&operator::files(&mut run))),
            signs(&sample(real)),
            "{real}"
        );
    }
}

#[test]
fn a_second_sample_confirms_that_stores_are_dead() {
    let setup = "store 1 tikv\nstore 2 tikv\nstore 3 tikv\ntable db.t regions 2";
    let configs = [scenario::ClusterConfig::from_release(Release::V8_5_5)];
    let run = scenario::Run::new(script::cluster_of("dead", setup), &configs, Some(1));
    let mut run = run.expect("the cluster is whole");
    for line in ["wait 1m", "stop store 1,2", "pd-ctl member leader resign", "wait 30s"] {
        type_line(&mut run, line);
    }
    let first = operator::read(&operator::files(&mut run));
    let report = exam::report(&first);
    assert!(report.findings.iter().any(|finding| finding.code == Code::PdLeaderNew));
    assert_eq!(given_up(&report), BTreeSet::new());
    type_line(&mut run, "wait 30s");
    let mut reader = Reader::for_later_sample(&first);
    for (name, text) in operator::files(&mut run) {
        reader.read(&name, text.as_bytes()).expect("a text can be read");
    }
    assert_eq!(given_up(&exam::report(&reader.finish())), BTreeSet::from([1, 2]));
}
