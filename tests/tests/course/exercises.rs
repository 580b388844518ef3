//! Each incident has an exercise, which is solved by the cures that help, and by nothing less.

use scenario::{ClusterTarget, Request, Run, Scenario, Step, library};
use sim::command::{MachineCommand, TiupAction, TiupCommand};
use sim::ids::{MINUTE, SECOND};
use sim::{AddOperator, Command, PdCommand, StoreId};
use tests::console::{enter, issue, issue_unchecked};
use view::Lang;
use view::words::phrases;

/// The faulty release where the exercise begins.
fn begin(scenario: &Scenario) -> Run {
    let mut run =
        Run::from_releases(scenario.clone(), &scenario.releases[..1], None).expect("sound");
    run.play_to_exercise();
    run
}

/// Whether the goals are met, and keep holding.
fn is_solved(run: &mut Run) -> bool {
    if run.attempt(0).expect("it has begun").is_met() {
        run.settle_attempt(0);
    }
    run.attempt(0).expect("it has begun").is_solved()
}

/// Whether the exercise may be solved without this command. TiKV's documentation asks for
/// `tikv-ctl unsafe-recover` on every store, and a majority is enough to elect a leader. Removing a
/// dead node from TiUP only makes the next command safe, which the module `safety` tests. After one
/// leader is transferred, PD's balancing may happen to move another.
fn is_spare(command: &Command) -> bool {
    matches!(
        command,
        Command::Machine(MachineCommand::RemoveFailStores(_))
            | Command::Tiup(TiupCommand { action: TiupAction::ScaleIn { force: true }, .. })
            | Command::Pd(PdCommand::AddOperator(AddOperator::TransferLeader { .. }))
    )
}

/// Cures that go on after their exercise is solved: the scenario's ID, and the first such command.
const BEYOND_THE_GOAL: &[(&str, &str)] = &[
    // The simulated members of PD share one storage. Real ones bring the lost halves back.
    ("recovered-region-refused", "SPLIT TABLE"),
    // The given-up nodes are removed last, and a restart of store 6 ends its lookups of them.
    ("live-store-tombstone", "tiup cluster scale-in"),
];

/// A cure without the lines that [`BEYOND_THE_GOAL`] excuses. The rest has to solve the exercise.
fn up_to_the_goal(scenario: &Scenario, cure: &Step) -> Step {
    let mut cure = cure.clone();
    if let Some((id, command)) = BEYOND_THE_GOAL.iter().find(|(id, _)| *id == scenario.id) {
        let first_excused = cure.lines.iter().position(|line| line.written.starts_with(command));
        cure.lines.truncate(first_excused.expect("the cure has the excused command"));
        assert!(is_solved(&mut attempt(scenario, &cure, None)), "{id} needs {command}");
    }
    cure
}

/// Carries out the step without one of its lines.
fn attempt(scenario: &Scenario, step: &Step, without: Option<usize>) -> Run {
    let mut run = begin(scenario);
    let mut requests: Vec<_> = step.lines.iter().map(|line| line.request.clone()).collect();
    if let Some(omitted) = without {
        // Later lines may depend on the omitted one.
        requests.remove(omitted);
        issue_unchecked(&mut run, requests, ClusterTarget::All);
    } else {
        issue(&mut run, requests);
    }
    run
}

mod slow {
    use super::*;

    #[test]
    fn each_exercise_is_solved_by_its_cures_and_by_nothing_less() {
        let mut faults = Vec::new();
        for scenario in library::incident_ids().filter_map(library::load) {
            let id = &scenario.id;
            let exercise =
                scenario.exercise.as_ref().unwrap_or_else(|| panic!("{id} has no exercise"));
            assert!(!exercise.goals.is_empty() && !exercise.hints.is_empty(), "{id}");
            for goal in &exercise.goals {
                let words = phrases::describe_goal(&goal.condition, goal.holds, Lang::En.into());
                assert_ne!(words, goal.to_string(), "{id}: a goal has no words");
            }
            let mut expect = |is_right: bool, fault: String| {
                if !is_right {
                    faults.push(format!("{id}: {fault}"));
                }
            };
            let mut idle = begin(&scenario);
            expect(!is_solved(&mut idle), "it is solved before it begins".to_owned());
            idle.run_to_end();
            idle.advance(idle.now().after(600 * SECOND));
            expect(!is_solved(&mut idle), "it is solved by doing nothing".to_owned());
            expect(scenario.steps.iter().any(Step::is_solution), "nothing solves it".to_owned());
            for step in scenario.steps.iter().filter(|step| step.optional) {
                let title = &step.title.en;
                let is_solution = step.is_solution();
                let mut tried = attempt(&scenario, step, None);
                let result = tried.attempt(0).expect("it has begun");
                expect(is_solved(&mut tried) == is_solution, format!("{title}: {result:?}"));
                let printed = result.mistake_step.map(|printed| &scenario.steps[printed]);
                let is_told = is_solution || printed == Some(step);
                expect(is_told, format!("it is not said why {title} fails"));
                let is_needed = |request: &Request| match request {
                    Request::Command(command) => !is_spare(command),
                    Request::Query(_) | Request::Wait(_) => false,
                };
                let step = &up_to_the_goal(&scenario, step);
                let lines = step.lines.iter().enumerate();
                for (at, line) in lines.filter(|(_, line)| is_solution && is_needed(&line.request))
                {
                    let mut run = attempt(&scenario, step, Some(at));
                    expect(
                        !is_solved(&mut run),
                        format!("{title}: solved without {}", line.request),
                    );
                }
            }
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }

    #[test]
    fn a_command_after_which_nothing_happens_is_reported_once_it_had_the_time() {
        let mut run = begin(&library::load("tikv-18440").expect("it is in the library"));
        let is_idle = |run: &Run| run.attempt(0).expect("it has begun").is_idle;
        run.advance(run.now().after(5 * MINUTE));
        assert!(!is_idle(&run), "nobody has tried anything");
        enter(&mut run, "ALTER TABLE tpcc.stock SET TIFLASH REPLICA 1");
        run.advance(run.now().after(MINUTE));
        assert!(!is_idle(&run), "it may still begin");
        run.advance(run.now().after(2 * MINUTE));
        assert!(is_idle(&run), "the dead replicas still take its place");
    }

    #[test]
    fn no_exercise_is_solved_by_starting_the_stores_that_the_story_has_lost() {
        for scenario in library::incident_ids().filter_map(library::load) {
            let mut run = begin(&scenario);
            let stopped = run.clusters()[0].cluster.stores().filter(|store| !store.is_running());
            let stopped: Vec<StoreId> = stopped.map(|store| store.id()).collect();
            if !stopped.is_empty() {
                // PD refuses a Tombstone, and that would refuse one command for all stores.
                let start = |id| Request::Command(Command::StartStores(vec![id]));
                issue_unchecked(&mut run, stopped.into_iter().map(start), ClusterTarget::All);
                run.advance(run.now().after(20 * MINUTE));
                assert!(!is_solved(&mut run), "{}", scenario.id);
            }
        }
    }
}
