//! Plays random actions of the playground's menus. Whenever the clusters have settled, it holds the
//! situation, the condition `writable`, the counts, the colors and the filled button against what a
//! trial really achieves.

mod oracle;

use anyhow::{Context, Result, bail, ensure};
use explore::Settling;
use scenario::{ClusterTarget, Condition, Request, Run, holds, library};
use sim::ids::SECOND;
use sim::prng::Prng;
use sim::{Cluster, Release};
use tests::console::{enter, issue_unchecked};
use view::control::actions::actions;
use view::guide::{AllowedActions, CureCache, Suggestion, top_actions};
use view::judgement::{
    Explanation, Health, Outage, OutageKind, Priority, Repair, Situation, Subject, WaitReason,
};
use view::scene::{Amount, ContrastMeasure, Grade, Measurement, Scene};
use view::state::cluster_view::RegionRow;
use view::{ClusterView, EntityRef, Lang, Projector};

use oracle::WriteTrial;

const MAX_ACTIONS: u64 = 5;
const MAX_REPAIRS: usize = 5;
const FIRST_RELEASES: [&str; 6] = ["5.4.3", "6.1.0", "6.5.0", "7.5.0", "8.5.2", "8.5.7"];

/// How often the plays have met each case.
#[derive(Debug, Default)]
struct Coverage {
    steady_states: usize,
    failed_writes: usize,
    failed_queries: usize,
    absent_voters: usize,
    green_panels: usize,
    repairs: usize,
}

fn clusters(run: &Run) -> impl Iterator<Item = &Cluster> {
    run.clusters().iter().map(|simulated| &simulated.cluster)
}

fn views(run: &Run) -> Vec<ClusterView> {
    clusters(run).map(|cluster| Projector::default().project(cluster)).collect()
}

/// The Regions to which a trial writes.
fn written_rows(view: &ClusterView) -> impl Iterator<Item = &RegionRow> {
    view.matrix.rows.iter().map(|row| &**row).filter(|row| row.table.is_some() && !row.is_index)
}

/// The requests of a random action: mostly from the top of a menu, and sometimes from its "More".
fn random_action(view: &ClusterView, random: &mut Prng) -> Vec<Request> {
    if random.once_in(3) {
        let store = random.one_of(&view.matrix.stores).id;
        let mut entities = vec![EntityRef::Store(store), EntityRef::Pd];
        entities.extend(written_rows(view).last().map(|row| EntityRef::Peer(row.region, store)));
        let mut menu = actions(view, Some(random.one_of(&entities)), Lang::En);
        menu.retain(|action| {
            action.disabled_reason.is_none() && matches!(action.request, Request::Command(_))
        });
        if !menu.is_empty() {
            return vec![random.one_of(&menu).request];
        }
    }
    let mut menus = super::playground::offers(view, AllowedActions::ALL);
    // Faults on several stores give the most combinations, so each store's menu counts by itself.
    for store in view.matrix.stores.iter() {
        menus.push(top_actions(
            view,
            Some(EntityRef::Store(store.id)),
            AllowedActions::ALL,
            Lang::En,
        ));
    }
    for menu in &mut menus {
        menu.retain(|action| action.disabled_reason.is_none());
    }
    menus.retain(|menu| !menu.is_empty());
    let menu = random.one_of(&menus);
    random.one_of(&menu).requests
}

/// Returns whether every cluster that got the requests has accepted them.
fn perform(run: &mut Run, requests: Vec<Request>, only_cluster: Option<usize>) -> bool {
    let target = only_cluster.map_or(ClusterTarget::All, ClusterTarget::One);
    issue_unchecked(run, requests, target).is_empty()
}

/// Lets time pass until all clusters are steady. Returns `false` if they never are.
fn settle(run: &mut Run) -> bool {
    let mut settlings: Vec<Settling> = clusters(run).map(Settling::begin).collect();
    while let Some(next) = settlings.iter().find_map(|settling| settling.next_sample_at(run.now()))
    {
        run.advance(next);
        for (settling, cluster) in settlings.iter_mut().zip(clusters(run)) {
            settling.take_sample(cluster);
        }
    }
    settlings.iter().all(Settling::is_steady)
}

/// The run's commands, each with its time and with the outcome in each cluster.
fn describe(run: &Run) -> String {
    let mut lines = vec![format!("{:?}, at {} s", run.clusters()[0].release, run.now().0 / SECOND)];
    for issued in run.issued().iter().filter(|issued| issued.origin.step().is_none()) {
        lines.push(format!(
            "  {} s: {} {:?}",
            issued.at.0 / SECOND,
            issued.request,
            issued.outcomes
        ));
    }
    lines.join("\n")
}

/// Holds one cluster's view against a trial.
fn check_cluster(view: &ClusterView, cluster: &Cluster, coverage: &mut Coverage) -> Result<()> {
    let trial = WriteTrial::run(cluster);
    let mut can_write = true;
    let mut is_passing = false;
    for row in written_rows(view) {
        let situation = Situation::new(view, Some(row));
        let has_written = trial.has_written(row.region);
        can_write &= has_written;

        // A hibernated Region holds its election only when a client wakes it, as the trial does.
        if situation.waits_for == Some(WaitReason::Election) && has_written {
            is_passing = true;
            continue;
        }
        ensure!(situation.outage.is_none() == has_written, "Region {}: {situation:?}", row.region);

        let voters = row.voter_count();
        coverage.absent_voters += voters.total - voters.working;
        if let Some(confirming) = trial.confirming_voters(cluster, row.region) {
            ensure!(confirming.contains(&voters.working), "{voters:?}, but {confirming:?} confirm");
        }
        if let Some(Outage::Regions(failing)) = situation.outage
            && !row.configuration.in_joint_state()
        {
            let is_minority = 2 * voters.working <= voters.total;
            ensure!(
                is_minority == (failing.kind == OutageKind::NoMajority),
                "{voters:?} beside {failing:?}"
            );
        }
    }

    check_writable(view, cluster, &trial)?;

    let mut can_query = true;
    for table in cluster.tidb().tables().filter(|table| table.replica_count > 0) {
        let rows: Vec<_> =
            written_rows(view).filter(|row| row.table_id == Some(table.id)).collect();
        let regions: Vec<_> = rows.iter().map(|row| row.region).collect();
        let has_queried = trial.has_queried(table.id, &regions);
        can_query &= has_queried;

        // Without new rows, a query cannot tell a learner that is cut off from a working one.
        let is_conclusive = !has_queried || (can_write && !is_passing);
        let claim = !rows.is_empty()
            && rows.iter().all(|row| Situation::new(view, Some(row)).can_query == Some(true));
        ensure!(
            claim == has_queried || !is_conclusive,
            "queries of {} work: {has_queried}",
            table.name
        );
    }

    coverage.failed_writes += usize::from(!can_write);
    coverage.failed_queries += usize::from(can_write && !can_query);
    ensure!(
        view.findings.health != Health::Healthy || (can_write && can_query),
        "it is called healthy"
    );
    for measure in ContrastMeasure::ALL {
        let value = Measurement::for_each_cluster(measure, &[view], &Scene::default())[0];
        coverage.green_panels += usize::from(value.panel_grade == Grade::Good);
        ensure!(can_write || value.panel_grade == Grade::Broken, "writes fail under {value:?}");
        ensure!(can_query || value.panel_grade != Grade::Good, "queries fail under {value:?}");
        if let Amount::OutOf(shown, _) = value.amount {
            ensure!(can_write || value.grade != Grade::Good, "writes fail beside {value:?}");
            let mut confirming =
                written_rows(view).filter_map(|row| trial.confirming_voters(cluster, row.region));
            ensure!(confirming.all(|voters| shown as usize <= *voters.end()), "{value:?}");
        }
    }
    Ok(())
}

/// Holds the condition `writable` of each table against a trial.
fn check_writable(view: &ClusterView, cluster: &Cluster, trial: &WriteTrial) -> Result<()> {
    for table in cluster.tidb().tables() {
        let rows: Vec<_> =
            written_rows(view).filter(|row| row.table_id == Some(table.id)).collect();
        let has_written = !rows.is_empty() && rows.iter().all(|row| trial.has_written(row.region));
        let is_woken_by_trial = rows
            .iter()
            .any(|row| Situation::new(view, Some(row)).waits_for == Some(WaitReason::Election));
        let is_writable = holds(&Condition::Writable(table.name.clone()), cluster);
        ensure!(
            is_writable == (has_written && !is_woken_by_trial),
            "`writable {}` is {is_writable}",
            table.name
        );
    }
    Ok(())
}

fn suggestion(run: &Run) -> Suggestion {
    let views = views(run);
    let mut cures: Vec<_> = views.iter().map(|_| CureCache::default()).collect();
    for ((cache, cluster), view) in cures.iter_mut().zip(clusters(run)).zip(&views) {
        cache.update(cluster, view);
    }
    let is_busy = false;
    Suggestion::new(
        &views.iter().collect::<Vec<_>>(),
        &clusters(run).collect::<Vec<_>>(),
        &cures,
        AllowedActions::ALL,
        is_busy,
        &[],
        Lang::En,
    )
}

/// Follows the filled button until writes work in all clusters, or it says Start over.
fn follow_repairs(run: &mut Run, coverage: &mut Coverage) -> Result<()> {
    let had_outage = !views(run).iter().all(ClusterView::can_write_everywhere);
    for _ in 0..MAX_REPAIRS {
        match suggestion(run) {
            Suggestion::Do(action) => {
                coverage.repairs += 1;
                ensure!(
                    perform(run, action.requests, action.only_cluster),
                    "{:?} is refused",
                    action.label
                );
            }
            Suggestion::Watch => {}
            Suggestion::StartOver | Suggestion::NoRepair => return Ok(()),
        }
        if !had_outage {
            return Ok(());
        }

        settle(run);
        let views = views(run);
        let is_repaired = |(cluster, view): (&Cluster, &ClusterView)| {
            let trial = WriteTrial::run(cluster);
            written_rows(view).all(|row| trial.has_written(row.region))
        };
        if clusters(run).zip(&views).all(is_repaired) {
            return Ok(());
        }
    }
    if matches!(suggestion(run), Suggestion::StartOver | Suggestion::NoRepair) {
        return Ok(());
    }
    bail!("writes still fail after {MAX_REPAIRS} repairs")
}

/// The playground after its warm-up, with the release `first` beside the newest one.
fn start_playground(first: Release) -> Run {
    let scenario = library::load(library::PLAYGROUND).expect("it is in the library");
    let mut run =
        Run::from_releases(scenario, &[first, Release::V8_5_8], None).expect("it can be run");
    run.start_step(0);
    run.finish_script();
    run
}

fn play(seed: u64, coverage: &mut Coverage) -> Result<()> {
    let mut random = Prng::new(seed);
    let first = Release::from_name(random.one_of(&FIRST_RELEASES)).expect("it is a release");
    let mut run = start_playground(first);

    for actions_left in (0..random.between(2, MAX_ACTIONS)).rev() {
        let only_cluster = random.once_in(5).then(|| random.below(2));
        let requests = random_action(&views(&run)[only_cluster.unwrap_or(0)], &mut random);
        perform(&mut run, requests, only_cluster);

        // Visitors often act again before the cluster has settled.
        if actions_left > 0 && !random.once_in(3) {
            run.advance(run.now().after(random.between(0, 30 * SECOND)));
            continue;
        }
        if !settle(&mut run) {
            continue;
        }

        coverage.steady_states += 1;
        let views = views(&run);
        for (index, (view, cluster)) in views.iter().zip(clusters(&run)).enumerate() {
            check_cluster(view, cluster, coverage)
                .with_context(|| format!("cluster {index} of {}", describe(&run)))?;
        }
        if views.iter().any(|view| view.findings.health != Health::Healthy) {
            let mut copy =
                Run::replay(run.scenario().clone(), run.record()).expect("it has been run");
            follow_repairs(&mut copy, coverage).with_context(|| describe(&copy))?;
        }
    }
    Ok(())
}

/// The playground, once it has settled after these commands.
fn settled_after(lines: &str) -> Run {
    let mut run = start_playground(Release::V8_5_2);
    enter(&mut run, lines);
    assert!(settle(&mut run), "{lines}");
    run
}

#[test]
fn a_hibernated_leader_whose_address_is_lost_accepts_no_writes() -> Result<()> {
    let run = settled_after(
        "wait 3m; pd-recover --from-old-member; stop pd; start pd; wait 6s; \
         restart store 2,502,5,503",
    );

    let mut coverage = Coverage::default();
    check_cluster(&views(&run)[1], &run.clusters()[1].cluster, &mut coverage)?;
    assert_eq!(coverage.failed_writes, 1);
    Ok(())
}

#[test]
fn one_lagging_tiflash_replica_fails_queries_while_its_store_runs() -> Result<()> {
    for (lines, do_queries_work) in [
        ("pause apply of 503", false),
        ("pause apply of 503; cut 503 1,2,502,5,pd", false),
        ("pause apply of 503; stop store 503", true),
    ] {
        let run = settled_after(lines);

        let mut coverage = Coverage::default();
        check_cluster(&views(&run)[0], &run.clusters()[0].cluster, &mut coverage).context(lines)?;
        assert_eq!(coverage.failed_queries == 0, do_queries_work, "{lines}");
    }
    Ok(())
}

#[test]
fn a_full_leader_accepts_writes_only_if_its_successor_can_commit() -> Result<()> {
    for (lines, do_writes_work) in [
        ("fill disk of 1 to 100%", true),
        ("fill disk of 1 to 100%; cut 1 5", true),
        ("fill disk of 1 to 100%; cut 1 2", false),
        ("fill disk of 1 to 100%; cut 2 5", false),
        ("fill disk of 1 to 100%; pause apply of 2", false),
        ("fill disk of 1 to 100%; drop 100% MsgAppend 2 -> 5", false),
    ] {
        let mut run = settled_after(lines);

        let mut coverage = Coverage::default();
        check_cluster(&views(&run)[0], &run.clusters()[0].cluster, &mut coverage).context(lines)?;
        assert_eq!(coverage.failed_writes == 0, do_writes_work, "{lines}");
        follow_repairs(&mut run, &mut coverage).context(lines)?;
    }
    Ok(())
}

#[test]
fn conditions_and_repairs_know_of_a_leader_that_is_heard_but_cannot_commit() -> Result<()> {
    for fault in [
        "drop 100% MsgAppend region 60 1 <-> 2,5",
        "drop 100% MsgAppendResponse region 60 2,5 -> 1",
        "pause apply of 1",
    ] {
        let run = settled_after(fault);
        let cluster = &run.clusters()[0].cluster;
        check_writable(&views(&run)[0], cluster, &WriteTrial::run(cluster)).context(fault)?;
        assert!(!holds(&Condition::Writable("shop.stock".to_owned()), cluster), "{fault}");
        assert!(!holds(&Condition::Healthy("shop.stock".to_owned()), cluster), "{fault}");
        let repairs = Explanation::all_repairs(&views(&run)[0], &[], Subject::Cluster);
        assert_eq!(repairs.first().map(Repair::priority), Some(Priority::Undo), "{fault}");
    }
    Ok(())
}

mod random {
    use super::*;

    #[test]
    fn the_judgement_of_a_steady_cluster_agrees_with_a_trial() {
        const SEEDS: u64 = 60;
        let seeds = seeds::sample(20, SEEDS);
        let mut coverage = Coverage::default();
        let mut failures = Vec::new();
        for seed in seeds.clone() {
            if let Err(error) = play(seed, &mut coverage) {
                failures.push(format!("seed {seed}: {}\n{error}", error.root_cause()));
            }
        }
        assert!(failures.is_empty(), "{coverage:?}\n{}", failures.join("\n"));

        if seeds::include_all(&seeds, SEEDS) {
            let Coverage {
                steady_states,
                failed_writes,
                failed_queries,
                absent_voters,
                green_panels,
                repairs,
            } = coverage;
            let counts = [
                steady_states,
                failed_writes,
                failed_queries,
                absent_voters,
                green_panels,
                repairs,
            ];
            assert!(!counts.contains(&0), "a case was never met: {coverage:?}");
        }
    }
}
