//! Shrinks a failing plan of a random run, while it keeps its anomaly: first to fewer actions, then
//! to fewer stores, tables and regions.

use explore::shrink::{minimize, without_store};
use scenario::{Scenario, Step, StepLine, Text};
use sim::region::Key;
use sim::setup::RegionSetup;
use sim::{Command, Millis, Release, Setup, TableId};

use super::anomaly::Anomaly;
use super::convergence::{CONVERGENCE_MS, SweepRun};
use super::{RandomPlan, ScriptAction};

/// How many shorter plans are tried at most.
const TRIES: usize = 600;

/// The smallest plan found that still shows this anomaly. A plan that does not show it is returned
/// unchanged.
pub fn shrink(plan: &RandomPlan, anomaly: Anomaly) -> RandomPlan {
    let mut shrinker = Shrinker { best: plan.clone(), anomaly, tries: 0 };
    shrinker.leave_out_actions();
    loop {
        let before = shrinker.best.clone();
        shrinker.leave_out_stores();
        shrinker.leave_out_tables();
        shrinker.join_regions();
        shrinker.leave_out_actions();
        if shrinker.best == before || shrinker.tries >= TRIES {
            return shrinker.best;
        }
    }
}

struct Shrinker {
    best: RandomPlan,
    anomaly: Anomaly,
    tries: usize,
}

impl Shrinker {
    /// Runs a smaller plan, and keeps it if it still shows the anomaly. Returns whether it does.
    fn try_plan(&mut self, plan: RandomPlan) -> bool {
        if self.tries >= TRIES || plan.setup.check().is_err() {
            return false;
        }
        self.tries += 1;
        let findings = SweepRun::from_plan(&plan).findings;
        let fails = findings.iter().any(|finding| finding.anomaly == self.anomaly);
        if fails {
            self.best = plan;
        }
        fails
    }

    fn leave_out_actions(&mut self) {
        let plan = self.best.clone();
        minimize(&mut plan.actions.clone(), |rest| {
            self.try_plan(RandomPlan { actions: rest.to_vec(), ..plan.clone() })
        });
    }

    /// Tries the plan without each store in turn, and so without its peers and the actions on it.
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
                plan.actions.into_iter().filter_map(|action| without_store(action, id)).collect();
            self.try_plan(plan);
        }
    }

    fn leave_out_tables(&mut self) {
        for table in self.best.setup.tables.clone() {
            let mut plan = self.best.clone();
            plan.setup.tables.retain(|other| other.id != table.id);
            plan.actions.retain(|action| !mentions_table(action, &table.name));
            self.try_plan(plan);
        }
    }

    /// Tries to join each region with the next; the result has the members of the first.
    fn join_regions(&mut self) {
        let mut index = 0;
        while index + 1 < self.best.setup.regions.len() {
            let mut plan = self.best.clone();
            plan.setup.regions.sort_by(|a, b| a.region.start.cmp(&b.region.start));
            let second = plan.setup.regions.remove(index + 1);
            plan.setup.regions[index].region.end = second.region.end;
            if !is_aligned(&plan.setup) || !self.try_plan(plan) {
                index += 1;
            }
        }
    }
}

/// Whether no region crosses the boundary of a table's rows: PD would have to split it first.
fn is_aligned(setup: &Setup) -> bool {
    let edges: Vec<Key> = setup
        .tables
        .iter()
        .flat_map(|table| {
            [Key::record_prefix(table.id), Key::table_prefix(TableId(table.id.0 + 1))]
        })
        .collect();
    let straddles = |placed: &RegionSetup| {
        let region = &placed.region;
        edges.iter().any(|edge| region.start < *edge && region.contains(edge))
    };
    !setup.regions.iter().any(straddles)
}

/// Whether an action refers to the table.
fn mentions_table(action: &ScriptAction, table: &str) -> bool {
    match action {
        ScriptAction::Command(Command::SetTiflashReplica { table: named, .. }) => named == table,
        ScriptAction::Command(
            Command::SetLoad { tables, .. }
            | Command::SetReads { tables, .. }
            | Command::SetQueries { tables, .. },
        ) => tables.iter().any(|named| named == table),
        ScriptAction::Command(_) | ScriptAction::Wait(_) | ScriptAction::Upgrade(_) => false,
    }
}

/// The plan and the repair after it, as a scenario with one step for each. Upgrades are left out,
/// as a scenario cannot express them.
pub fn as_scenario(plan: &RandomPlan, anomaly: Anomaly) -> Scenario {
    let sweep_run = SweepRun::from_plan(plan);
    let (plan_actions, repair_actions) =
        sweep_run.actions.split_at(plan.actions.len().min(sweep_run.actions.len()));
    let waits = sweep_run.actions.iter().map(|action| match action {
        ScriptAction::Wait(ms) => *ms,
        ScriptAction::Command(_) | ScriptAction::Upgrade(_) => 0,
    });
    let name = anomaly.name();
    let occurrence = sweep_run.findings.iter().find(|occurrence| occurrence.anomaly == anomaly);
    let details = occurrence.map_or(name, |occurrence| occurrence.details.as_str());
    let other_release =
        if plan.release == Release::V8_5_8 { Release::V8_5_2 } else { Release::V8_5_8 };

    let both = |en: &str, zh: &str| Text { en: en.to_owned(), zh: zh.to_owned() };
    Scenario {
        id: format!("seed-{}", plan.seed),
        title: both(&format!("Seed {}: {name}", plan.seed), &format!("种子 {}：{name}", plan.seed)),
        opening: both(&format!("In the end {details}."), &format!("最终：{details}。")),
        seed: plan.seed,
        variant: 0,
        minutes: None,
        cluster_name: None,
        other_hosts: Vec::new(),
        versions: Vec::new(),
        unknown_releases: Vec::new(),
        input_mode: Default::default(),
        layout: Default::default(),
        dial: None,
        dial_mistake: None,
        deal: None,
        setup: plan.setup.clone(),
        steps: vec![
            scenario_step(
                both("What happens", "发生了什么"),
                both("Faults, and what people do meanwhile.", "故障，以及人们在此期间的操作。"),
                plan_actions,
            ),
            scenario_step(
                both("Convergence", "故障停止之后"),
                both("Faults stop, and operators mend what they can.", "故障停止，运维尽力修复。"),
                repair_actions,
            ),
        ],
        end: Millis(waits.sum::<u64>().max(CONVERGENCE_MS)),
        releases: scenario::Releases::two(plan.release, other_release),
        causes: Vec::new(),
        exercise: None,
        expectations: Vec::new(),
    }
}

fn scenario_step(title: Text, text: Text, actions: &[ScriptAction]) -> Step {
    let line =
        |request| StepLine { line_number: 0, written: String::new(), request, checks: Vec::new() };
    let lines = actions.iter().filter_map(ScriptAction::request).map(line).collect();
    Step { title, text, lines, ..Step::default() }
}
