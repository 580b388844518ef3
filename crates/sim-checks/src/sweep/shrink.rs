//! Looks for less that fails the same way: fewer actions, then fewer stores, tables and regions.

use explore::shrink::{leave_out, without};
use scenario::{Line, Scenario, Step, Text};
use sim::region::Key;
use sim::setup::RegionSetup;
use sim::{Command, Millis, Release, Setup, TableId};

use super::anomaly::Anomaly;
use super::convergence::{CONVERGENCE_MS, SweepRun};
use super::{Action, Plan};

/// How many shorter plans are tried at most.
const TRIES: usize = 600;

/// The smallest plan found that still comes to this finding. A plan that does not come to it stays
/// as it is.
pub fn shrink(plan: &Plan, finding: Anomaly) -> Plan {
    let mut shrinker = Shrinker { best: plan.clone(), finding, tries: 0 };
    shrinker.leave_out_actions();
    loop {
        let before = shrinker.best.clone();
        shrinker.leave_out_stores();
        shrinker.leave_out_tables();
        shrinker.join_regions();
        shrinker.leave_out_actions();
        if shrinker.best == before || TRIES <= shrinker.tries {
            return shrinker.best;
        }
    }
}

struct Shrinker {
    best: Plan,
    finding: Anomaly,
    tries: usize,
}

impl Shrinker {
    /// Takes the plan if it can be played and comes to the finding.
    fn offer(&mut self, plan: Plan) -> bool {
        if TRIES <= self.tries || plan.setup.check().is_err() {
            return false;
        }
        self.tries += 1;
        let fails = SweepRun::of(&plan).found.iter().any(|found| found.finding == self.finding);
        if fails {
            self.best = plan;
        }
        fails
    }

    fn leave_out_actions(&mut self) {
        let plan = self.best.clone();
        leave_out(&mut plan.actions.clone(), |rest| {
            self.offer(Plan { actions: rest.to_vec(), ..plan.clone() })
        });
    }

    fn leave_out_stores(&mut self) {
        for store in self.best.setup.stores.clone() {
            let id = store.meta.id;
            let mut plan = self.best.clone();
            plan.setup.stores.retain(|store| store.meta.id != id);
            for region in &mut plan.setup.regions {
                region.region.peers.retain(|peer| peer.store != id);
                region.leader = region.leader.filter(|leader| *leader != id);
                region.missing.remove(&id);
                region.tombstones.remove(&id);
            }
            plan.actions =
                plan.actions.into_iter().filter_map(|action| without(action, id)).collect();
            self.offer(plan);
        }
    }

    fn leave_out_tables(&mut self) {
        for table in self.best.setup.tables.clone() {
            let mut plan = self.best.clone();
            plan.setup.tables.retain(|other| other.id != table.id);
            plan.actions.retain(|action| !names(action, &table.name));
            self.offer(plan);
        }
    }

    /// Two neighbours become one region, with the members of the first.
    fn join_regions(&mut self) {
        let mut at = 0;
        while at + 1 < self.best.setup.regions.len() {
            let mut plan = self.best.clone();
            plan.setup.regions.sort_by(|a, b| a.region.start.cmp(&b.region.start));
            let second = plan.setup.regions.remove(at + 1);
            plan.setup.regions[at].region.end = second.region.end;
            if !is_aligned(&plan.setup) || !self.offer(plan) {
                at += 1;
            }
        }
    }
}

/// Whether no region reaches across the edge of a table's rows: PD would have to split it first.
fn is_aligned(setup: &Setup) -> bool {
    let edges: Vec<Key> = setup
        .tables
        .iter()
        .flat_map(|table| {
            [Key::record_prefix(table.id), Key::table_prefix(TableId(table.id.0 + 1))]
        })
        .collect();
    let straddles = |setup: &RegionSetup| {
        let region = &setup.region;
        edges.iter().any(|edge| region.start < *edge && region.contains(edge))
    };
    !setup.regions.iter().any(straddles)
}

fn names(action: &Action, table: &str) -> bool {
    match action {
        Action::Command(Command::SetTiflashReplica { table: named, .. }) => named == table,
        Action::Command(
            Command::SetLoad { tables, .. }
            | Command::SetReads { tables, .. }
            | Command::SetQueries { tables, .. },
        ) => tables.iter().any(|t| t == table),
        Action::Command(_) | Action::Wait(_) | Action::Upgrade(_) => false,
    }
}

/// The plan and what operators did after it as a scenario that can be run, contrasted and read.
/// A change to another release on the way has no words there and is left out.
pub fn as_scenario(plan: &Plan, finding: Anomaly) -> Scenario {
    let sweep_run = SweepRun::of(plan);
    let of = |actions: &[Action]| -> Vec<Line> {
        let requests = actions.iter().filter_map(Action::request);
        requests
            .map(|request| Line { number: 0, written: String::new(), request, checks: Vec::new() })
            .collect()
    };
    let length = sweep_run.actions.iter().map(|action| match action {
        Action::Wait(ms) => *ms,
        Action::Command(_) | Action::Upgrade(_) => 0,
    });
    let both = |en: &str, zh: &str| Text { en: en.to_owned(), zh: zh.to_owned() };
    let name = finding.name();
    let what = sweep_run.found.iter().find(|found| found.finding == finding);
    let what = what.map_or(name, |found| found.what.as_str());
    let other = match plan.release == Release::V8_5_8 {
        true => Release::V8_5_2,
        false => Release::V8_5_8,
    };
    let at = plan.actions.len().min(sweep_run.actions.len());
    let step = |title: Text, text: Text, actions: &[Action]| Step {
        title,
        text,
        lines: of(actions),
        ..Step::default()
    };
    Scenario {
        id: format!("seed-{}", plan.seed),
        title: both(&format!("Seed {}: {name}", plan.seed), &format!("种子 {}：{name}", plan.seed)),
        opening: both(&format!("In the end {what}."), &format!("最终：{what}。")),
        seed: plan.seed,
        variant: 0,
        minutes: None,
        cluster_name: None,
        unknown_releases: Vec::new(),
        input: Default::default(),
        setup: plan.setup.clone(),
        steps: vec![
            step(
                both("What happens", "发生了什么"),
                both("Faults, and what people do meanwhile.", "故障，以及人们在此期间的操作。"),
                &sweep_run.actions[..at],
            ),
            step(
                both("Convergence", "故障停止之后"),
                both("Faults stop, and operators mend what they can.", "故障停止，运维尽力修复。"),
                &sweep_run.actions[at..],
            ),
        ],
        end: Millis(length.sum::<u64>().max(CONVERGENCE_MS)),
        releases: scenario::Releases::two(plan.release, other),
        causes: Vec::new(),
        exercise: None,
        expectations: Vec::new(),
    }
}
