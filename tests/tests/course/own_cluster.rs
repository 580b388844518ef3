//! Drills on a user's cluster: which fit, what they say, their links, and how answers are checked.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use anyhow::{Context, Result, ensure};
use course::class::{AcceptedLessons, Assessment, ResultRow, ResultsTable};
use course::drill::Dealer;
use course::files::Submission;
use course::{Debrief, HandIn, Lesson, answer_link, check_lesson, stable_hash};
use diagnosis::survival::TopologyCheck;
use scenario::deal::{self, DrillCluster};
use scenario::{ClusterTarget, Run, RunInput, SavedRun, Scenario, library, revision};
use sim::prng::Prng;
use tests::topologies::{self, three_zones_with_tiflash};
use tiup_topology::Topology;
use view::Lang;

use super::drills::{STRATEGIES, is_repaired_blindly};
use super::{assert_recorded, saved};

/// The scenario file that "Break it" opens for a topology.
fn scenario_file(topology: &str) -> String {
    let topology = Topology::parse(topology).expect("the topology is valid");
    real_cluster::topology_scenario(&TopologyCheck::from_file(topology), None)
}

fn cluster_of(file: &str) -> DrillCluster {
    let scenario = Scenario::parse("cluster", file).expect("the file is valid");
    DrillCluster::from_scenario(&scenario).expect("its nodes have host names")
}

/// The cluster `pay` in 7.5.8, with two TiFlash stores. `lines` add to its head and its steps.
fn pay(stores_per_zone: usize, lines: &str) -> DrillCluster {
    let mut file = "scenario pay\nreleases 7.5.8\ncluster-name pay\nnames hosts\nsample\n\
                    location-labels zone,host\ntable card.ledger tiflash 2\n"
        .to_owned();
    for (index, zone) in ["a", "b", "c"].into_iter().enumerate() {
        let _ = writeln!(file, "pd {} zone {zone} address meta-{zone}.example:2379", index + 1);
        for number in 1..=stores_per_zone {
            let (id, host) = (index * 10 + number, format!("kv-{zone}{number}"));
            let place = format!("zone {zone} label host {host} address {host}.example:20171");
            let _ = writeln!(file, "store {id} tikv {place}");
        }
    }
    file += "store 91 tiflash address flash-1.example:3930\n";
    file += "store 92 tiflash address flash-2.example:3930\n";
    cluster_of(&(file + lines))
}

const ISOLATES_ZONES: &str = "step\n    pd-ctl config set isolation-level zone\n";

fn placed(cluster: &DrillCluster, kind: &str) -> Scenario {
    deal::deal(cluster, &format!("drill-{kind}"), 7).expect("it fits")
}

/// Why the dealer skips a drill.
fn reason_to_skip(cluster: DrillCluster, id: &'static str) -> String {
    let mut dealer = Dealer::new(cluster, 7, &[id]);
    assert_eq!(dealer.finish(), None, "{id}");
    dealer.skipped()[0].reason.en.clone()
}

fn solved(scenario: Scenario) -> Run {
    let mut run = Run::at_exercise_start(scenario.clone());
    run.perform(RunInput::NameCause(scenario.id.clone()));
    for line in &scenario.steps[scenario.solution_step().expect("it has one")].lines {
        run.issue(line.request.clone(), ClusterTarget::All);
        run.finish_script();
    }
    run
}

fn judged(lessons: AcceptedLessons, answer: &str) -> ResultRow {
    let mut table = ResultsTable::new(lessons);
    table.add(&Submission::from_file("", answer));
    table.rows()[0].clone()
}

/// Links store only the victims. If a checksum here changes, those that were handed out open
/// another drill: give the drill a new revision instead.
#[test]
fn links_to_dealt_drills_keep_their_commands() {
    let mut lines = String::new();
    for stores_per_zone in [1, 3] {
        let cluster = pay(stores_per_zone, ISOLATES_ZONES);
        let _ = writeln!(lines, "# {} TiKV stores", 3 * stores_per_zone);
        for id in library::DRILLS {
            let outcome = match deal::deal(&cluster, id, 7) {
                Ok(scenario) => {
                    let file = deal::print_file(&scenario).expect("it is dealt");
                    let head: Vec<&str> = file.lines().take(2).collect();
                    let checksum = stable_hash(&revision::essential_script(scenario)) as u32;
                    format!("{}, {checksum:08x}", head.join(", "))
                }
                Err(misfit) => format!("{id} is skipped: {}", misfit.text(Lang::En)),
            };
            let _ = writeln!(lines, "{outcome}");
        }
    }
    assert_recorded("dealt", &lines);
}

#[test]
fn a_dealt_drill_has_only_the_names_of_its_cluster() {
    let mut checked = Vec::new();
    for cluster in [pay(1, ""), pay(3, "")] {
        for id in library::DRILLS {
            let Ok(scenario) = deal::deal(&cluster, id, 7) else { continue };
            let mut shown = scenario.causes[0].text.en.clone() + &scenario.causes[0].text.zh;
            shown += &scenario.exercise.as_ref().expect("it has a ticket").to_string();
            for step in &scenario.steps[1..] {
                shown.extend([&step.text.en, &step.text.zh].map(String::as_str));
                shown += &scenario.listing(step, Lang::En);
            }
            let foreign = ["tikv-", "tiflash-", "pd-1", "pd-2", "pd-3", "regionscope", "shop."];
            for word in foreign.into_iter().chain(["{T}", "{X}", "{Y}", "{G}", "{M}", "{N}"]) {
                assert!(!shown.contains(word), "{id} has {word}: {shown}");
            }
            assert_eq!(scenario.release_name(scenario.releases[0]), "7.5.8");
            checked.push(*id);
        }
    }
    assert!(library::DRILLS.iter().all(|id| checked.contains(id)), "{checked:?}");

    let scenario = placed(&pay(3, ""), "stores-crashed");
    let victim = scenario.deal.as_ref().expect("it is dealt").victims.tikv[0];
    let name = scenario.node_names().store_with_id(victim);
    assert!(name.starts_with("kv-") && scenario.causes[0].text.en.contains(&name), "{name}");
}

#[test]
fn a_harm_calls_a_store_by_its_host() -> Result<()> {
    let mut run = Run::at_exercise_start(placed(&pay(2, ""), "pd-member-lost"));
    tests::console::enter(&mut run, "tiup cluster scale-in pay -N kv-b1.example:20171 --force");
    let harms = run.attempt(0).context("it has begun")?.harms;
    let harm = harms.first().context("the store had working replicas")?;
    let explanation = run.explain_harm(0, harm, Lang::En);
    assert!(explanation.contains("on store kv-b1 (11)"), "{explanation}");
    Ok(())
}

#[test]
fn a_drill_whose_texts_would_be_untrue_is_skipped() {
    assert_eq!(
        reason_to_skip(pay(2, "max-replicas 5\n"), "drill-stores-crashed"),
        "The drill is written for exactly 3 replicas of each Region, and this cluster has 5."
    );
    assert_eq!(
        reason_to_skip(pay(2, "pd-members 5\n"), "drill-pd-member-lost"),
        "The drill is written for exactly 3 PD members, and this cluster has 5."
    );
    let raised = pay(2, "step\n    pd-ctl config set max-replicas 5\n");
    assert!(reason_to_skip(raised, "drill-stores-crashed").ends_with("this cluster has 5."));
    let with_stopped_store = pay(2, "store 50 tikv zone a address kv-a9.example:20171 stopped\n");
    let reason = reason_to_skip(with_stopped_store, "drill-stores-crashed");
    assert!(reason.contains("already has a fault"), "{reason}");
}

#[test]
fn a_drill_takes_the_release_that_the_run_has() -> Result<()> {
    let file = format!("{}\nrun\n    cluster 8.5.2\n    until 0s\n", pay(2, "").file());
    let cluster = SavedRun::from_file("run", &file)?.drill_cluster().context("it has names")?;
    assert_eq!(placed(&cluster, "partition").releases.names(), ["8.5.2"]);
    Ok(())
}

#[test]
fn the_regions_of_a_drill_mix_the_stores_of_different_zones() {
    let setup = placed(&pay(4, ISOLATES_ZONES), "stores-crashed").setup;
    let mut pairs = BTreeSet::new();
    for region in &setup.regions {
        // Here, the tens of a store's ID are its zone, and those of TiFlash are above 90.
        let stores = region.region.peers.iter().map(|peer| peer.store.0);
        let voters: BTreeSet<u64> = stores.filter(|id| *id < 90).collect();
        assert_eq!(voters.iter().map(|id| id / 10).collect::<Vec<_>>(), [0, 1, 2]);
        pairs.extend(voters.iter().flat_map(|a| voters.range(a + 1..).map(move |b| (*a, *b))));
    }
    // Fixed sets of three stores would give 12 of the 48 possible pairs.
    assert!(pairs.len() > 24, "{}", pairs.len());
}

#[test]
fn a_solution_is_listed_only_where_pd_has_a_store_for_it() {
    let solution_count = |cluster: DrillCluster| {
        let scenario = placed(&cluster, "stores-crashed");
        scenario.steps.iter().filter(|step| step.is_solution()).count()
    };
    assert_eq!(solution_count(pay(1, ISOLATES_ZONES)), 1);
    assert_eq!(solution_count(pay(2, ISOLATES_ZONES)), 2);
}

#[test]
fn a_drill_that_fails_its_trial_is_skipped_for_the_next() {
    // Lowering the count of one table does not free the TiFlash store of the other's replicas.
    let two_tables = pay(1, "table card.fees tiflash 2\n");
    let mut dealer = Dealer::new(two_tables, 7, &["drill-tiflash-count", "drill-pd-member-lost"]);
    assert_eq!(dealer.finish().expect("the second works").id, "drill-pd-member-lost");
    assert_eq!(
        dealer.skipped()[0].reason.en,
        "In a simulated trial, the drill's known solution did not repair this cluster."
    );

    // These few Regions are copied before the ticket would arrive.
    let small = "scenario small\nreleases 8.5.8\nnames hosts\nstore 1,2,3 tikv\n\
                 store 4,5 tiflash\ntable card.ledger regions 2\n";
    assert_eq!(
        reason_to_skip(cluster_of(small), "drill-still-copying"),
        "In a simulated trial, the drill's fault did not cause the expected symptom on this \
         cluster."
    );
    let before_online_recovery = cluster_of(&pay(2, "").file().replace("7.5.8", "5.4.3"));
    let reason = reason_to_skip(before_online_recovery, "drill-disks-lost");
    assert!(reason.contains("`pd-ctl unsafe remove-failed-stores 1,22` was refused"), "{reason}");
}

#[test]
fn a_link_has_the_cluster_and_the_victims_but_not_the_goals() -> Result<()> {
    let scenario = placed(&pay(2, ISOLATES_ZONES), "partition");
    let link = SavedRun::at_start(scenario.clone()).to_link();
    assert!(link.starts_with("v7."), "{link}");
    assert_eq!(SavedRun::from_link(&link)?.scenario, scenario);

    let file = scenario::file_from_link(&link)?;
    assert!(file.contains("kv-a1.example") && !file.contains("writable"), "{file}");
    for (from, to, error) in [
        ("revision ", "revision 9", "newer RegionScope"),
        ("table card.ledger tikv", "table card.other tikv", "the nodes that fail in this drill"),
        ("table card.ledger tikv ", "table card.ledger tikv 77,", "the nodes that fail"),
        ("names hosts\n", "", "`names hosts`"),
        ("scenario drill-partition", "scenario majority", "built-in drill"),
    ] {
        let damaged = SavedRun::from_file("drill", &file.replacen(from, to, 1));
        let message = damaged.err().with_context(|| format!("{to} is opened"))?.to_string();
        ensure!(message.contains(error), "{to}: {message}");
    }

    // A changed copy is no longer what the library would rebuild.
    let copy = SavedRun::at_start(Scenario {
        exercise: None,
        steps: Vec::new(),
        causes: Vec::new(),
        ..scenario
    });
    assert_eq!(SavedRun::from_link(&copy.to_link())?.scenario.exercise, None);
    Ok(())
}

#[test]
fn an_answer_counts_only_on_the_cluster_of_the_course() -> Result<()> {
    let cluster = pay(2, ISOLATES_ZONES);
    let run = solved(placed(&cluster, "stores-crashed"));
    let link = answer_link(&saved(&run), &HandIn::default()).ok().context("it is short")?;
    let course = |cluster| AcceptedLessons::Only(vec![Lesson::from_drill_cluster(&cluster)]);
    let any = || AcceptedLessons::WithLibrary(Vec::new());

    assert_eq!(judged(any(), &link).result, Assessment::Solved);
    assert_eq!(judged(course(cluster), &link).result, Assessment::Solved);
    let row = judged(course(pay(3, ISOLATES_ZONES)), &link);
    assert_eq!(row.result, Assessment::NotChecked);
    assert!(row.reason.en.contains("another cluster"), "{}", row.reason.en);

    // Two stores of one zone share no Region, so their fault would leave nothing to repair.
    let file = saved(&run).to_file();
    let victims = file.lines().nth(1).context("it names its victims")?;
    let row = judged(any(), &file.replace(victims, "victims table card.ledger tikv 1,2"));
    assert_eq!(row.result, Assessment::NotChecked);
    assert!(row.reason.en.contains("never picks"), "{}", row.reason.en);
    Ok(())
}

#[test]
fn the_debrief_lists_commands_for_the_cluster() {
    let mut run = solved(placed(&pay(1, ""), "pd-member-lost"));
    run.settle_attempt(0);
    let debrief = Debrief::from_run(&run).expect("it has begun");
    assert!(debrief.is_passed());
    let listing = &debrief.solutions[0].listing.en;
    assert!(listing.contains("tiup cluster start pay -N meta-"), "{listing}");
}

mod slow {
    use super::*;

    #[test]
    fn most_drills_are_dealt_on_three_zones_with_tiflash() {
        let cluster = cluster_of(&scenario_file(&three_zones_with_tiflash(2)));
        let mut dealt = library::DRILLS.to_vec();
        dealt.retain(|id| Dealer::new(cluster.clone(), 7, &[id]).finish().is_some());
        let skipped: Vec<_> = library::DRILLS.iter().filter(|id| !dealt.contains(id)).collect();
        assert_eq!(
            skipped,
            [
                &"drill-dead-learners",
                &"drill-disks-full",
                &"drill-slow-store",
                &"drill-too-few-stores"
            ]
        );
    }
}

mod random {
    use super::*;

    /// A strategy's commands may be refused on some clusters, as a student's would be.
    fn enter_unchecked(run: &mut Run, lines: &str) {
        for line in lines.split(';').map(str::trim).filter(|line| !line.is_empty()) {
            run.issue(scenario::parse(line).expect("it is a command"), ClusterTarget::All);
            run.finish_script();
        }
    }

    #[test]
    fn a_dealt_drill_passes_its_check_and_guessing_does_not_pass_it() -> Result<()> {
        for seed in seeds::sample(2, 150) {
            let mut prng = Prng::new(seed);
            let number = seed as u32;
            let causes = Dealer::shuffled(library::DRILLS, number);
            // Many random clusters have too few replicas for any drill.
            let (topology, scenario) = (0..50)
                .find_map(|_| {
                    let topology = topologies::random(&mut prng, 9, &[3, 3, 5]);
                    let cluster = cluster_of(&scenario_file(&topology));
                    Some((topology, Dealer::new(cluster, number, &causes).finish()?))
                })
                .with_context(|| format!("seed {seed}: no cluster gets a drill"))?;
            let context = format!("seed {seed}, {}\n{topology}", scenario.id);

            let lesson = Lesson::from_dealt(&scenario).context("it is dealt")?;
            let flaws = check_lesson(&lesson, &[number]);
            ensure!(flaws.is_empty(), "{context}{flaws:?}");
            for (name, lines, minutes) in STRATEGIES {
                is_repaired_blindly(&scenario, lines, minutes, enter_unchecked)
                    .with_context(|| format!("{context}{name}"))?;
            }
        }
        Ok(())
    }
}
