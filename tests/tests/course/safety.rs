//! What we teach passes our own check: `diagnose --before` calls each command of a recommended cure
//! or of a solution safe, unless [`EXCEPTIONS`] says why it cannot.

use diagnosis::before::{ProposedCommand, Safety, SafetyVerdict};
use scenario::{ClusterTarget, Run, Scenario, Step, StepLine, library, revision};
use tests::console::type_line;
use tests::{exam, operator};
use view::Lang;

use self::Excuse::{CostIsTold, FilesCannotTell};

/// Why a command is taught although the answer is not Safe.
#[derive(Debug)]
enum Excuse {
    /// The answer is Unknown, for this reason.
    FilesCannotTell(&'static str),
    /// The answer is Unsafe, and these words of the step tell the reader that cost.
    CostIsTold(&'static str),
}

/// The ID of a scenario, the beginning of a command, and its excuse.
type Exception = (&'static str, &'static str, Excuse);

const GIVES_UP_DATA: Excuse = FilesCannotTell("no file shows that a store is lost for good");
const REMOVES_DEAD_NODE: Excuse =
    FilesCannotTell("PD is done with the store, and no file shows that TiUP can wipe its machine");
const LEADERLESS_REGIONS: Excuse =
    FilesCannotTell("Regions without a leader have not reported to PD, which the cure repairs");
const PARTIAL_KEYSPACE: Excuse =
    FilesCannotTell("the lesson has Regions only for its tables, so the files look incomplete");
const NEW_PD_LEADER: Excuse = FilesCannotTell("the new leader of PD has not heard from everyone");
const TWO_REPLICAS: Excuse = CostIsTold("the Regions on a store are unavailable while it restarts");

const EXCEPTIONS: &[Exception] = &[
    ("cache-masks-the-change", "tiup cluster stop", TWO_REPLICAS),
    ("cache-masks-the-change", "tiup cluster upgrade", TWO_REPLICAS),
    ("tikv-18197", "tiup cluster stop", CostIsTold("No table can be read or written meanwhile")),
    (
        "tikv-19980",
        "tiup cluster stop",
        CostIsTold("Stopping all stores at once stops every table"),
    ),
    (
        "tikv-19980",
        "tiup cluster upgrade",
        CostIsTold("no transaction can begin while it restarts"),
    ),
    (
        "live-store-tombstone",
        "pd-ctl store remove-tombstone",
        CostIsTold("Go on only when stores 1 and 2 are confirmed disabled or off the network"),
    ),
    ("live-store-tombstone", "tiup cluster scale-in", REMOVES_DEAD_NODE),
    ("live-store-tombstone", "tiup cluster stop", LEADERLESS_REGIONS),
    ("live-store-tombstone", "tiup cluster start", LEADERLESS_REGIONS),
    ("tikv-19980", "tiup cluster scale-in", LEADERLESS_REGIONS),
    ("tikv-19980", "tiup cluster start", LEADERLESS_REGIONS),
    ("cache-masks-the-change", "tiup cluster scale-in", REMOVES_DEAD_NODE),
    ("tikv-17875", "tiup cluster scale-in", REMOVES_DEAD_NODE),
    ("tikv-9590", "tiup cluster scale-in", REMOVES_DEAD_NODE),
    ("convergence", "tiup cluster scale-in", REMOVES_DEAD_NODE),
    ("pd-6107", "pd-ctl member leader resign", CostIsTold("does not know the old recovery")),
    ("pd-6107", "pd-ctl unsafe remove-failed-stores", GIVES_UP_DATA),
    ("unsafe-recovery", "pd-ctl unsafe remove-failed-stores", GIVES_UP_DATA),
    (
        "unsafe-recovery",
        "tiup cluster stop",
        FilesCannotTell("no file shows that the silent stores have no process"),
    ),
    ("drill-disks-lost", "pd-ctl unsafe remove-failed-stores", GIVES_UP_DATA),
    ("address-cache", "tiup cluster reload", PARTIAL_KEYSPACE),
    ("majority", "tiup cluster start", PARTIAL_KEYSPACE),
    ("remove-tiflash", "ALTER TABLE", PARTIAL_KEYSPACE),
    ("remove-tiflash", "tiup cluster scale-in", PARTIAL_KEYSPACE),
    ("scale-in", "tiup cluster scale-in", PARTIAL_KEYSPACE),
    ("scale-in", "tiup cluster prune", PARTIAL_KEYSPACE),
    ("tiflash-learners", "tiup cluster start", PARTIAL_KEYSPACE),
    ("tiflash-learners", "ALTER TABLE", PARTIAL_KEYSPACE),
    ("zones-and-labels", "tiup cluster stop", PARTIAL_KEYSPACE),
    ("cluster-parts", "tiup cluster start", NEW_PD_LEADER),
    ("cluster-parts", "tiup cluster stop", NEW_PD_LEADER),
    ("what-pd-knows", "tiup cluster start", FilesCannotTell("PD has only just been started")),
    (
        "rolling-restart",
        "tiup cluster stop",
        FilesCannotTell("the learner's own eviction looks like that of a running upgrade"),
    ),
];

/// A step that readers are advised to copy.
struct TaughtStep {
    scenario: Scenario,
    index: usize,
}

impl TaughtStep {
    fn all_of(scenario: &Scenario) -> Vec<TaughtStep> {
        // The tour plays two of its cures as ordinary steps.
        let is_taught = |step: &Step| {
            step.is_solution() || (scenario.is_tour() && step.title.en.starts_with("The cure"))
        };
        let taught = (0..scenario.steps.len()).filter(|index| is_taught(&scenario.steps[*index]));
        taught.map(|index| TaughtStep { scenario: scenario.clone(), index }).collect()
    }

    fn step(&self) -> &Step {
        &self.scenario.steps[self.index]
    }

    /// Whether the step's text or caption has these words.
    fn says(&self, words: &str) -> bool {
        let captions = self.step().scenes.iter().map(|scene| &scene.sentence);
        captions.chain([&self.step().text]).any(|text| text.en.contains(words))
    }

    /// A line as the reader types it on a real cluster.
    fn real_command(&self, line: &StepLine) -> String {
        if scenario::is_real(&line.written) {
            return line.written.clone();
        }
        self.scenario.as_real_request(&line.request).to_string()
    }

    /// The run of the faulty release, at the moment when the step begins.
    fn begin(&self) -> Run {
        if self.step().optional {
            return Run::at_exercise_start(self.scenario.clone());
        }
        let run = Run::from_releases(self.scenario.clone(), &self.scenario.releases[..1], None);
        let mut run = run.expect("it is sound");
        while run.next_step() != Some(self.index) {
            run.start_next_step();
            run.finish_script();
        }
        run
    }
}

/// The verdict on a line, from what the tools print now. `None` if `--before` has no check for it.
fn verdict_before(run: &mut Run, line: &str) -> Option<SafetyVerdict> {
    let command = ProposedCommand::parse(line, Lang::En).ok()?;
    let mut files = operator::files(run);
    let out_of_reach = unreachable_logs(run);
    files.retain(|(name, _)| name != "display.txt" && !out_of_reach.contains(name));
    files.push(("display.txt".to_owned(), type_line(run, "tiup cluster display")));
    Some(SafetyVerdict::new(&exam::report(&operator::read(&files)), &command))
}

/// The names of the logs that an operator cannot copy, because SSH does not reach their machines.
fn unreachable_logs(run: &mut Run) -> Vec<String> {
    let stores = operator::cluster(run).stores();
    let stores: Vec<_> = stores.map(|store| (store.id(), store.meta().address.clone())).collect();
    let mut names = Vec::new();
    for (id, address) in stores {
        let (host, _port) = sim::tiup::host_and_port(&address);
        if type_line(run, &format!("ssh {host} df -h")).contains("timed out") {
            names.push(format!("store-{id}.log"));
        }
    }
    names
}

/// The nodes that the latest command of TiUP has left out. The real TiUP would fail at them.
fn skipped_nodes(run: &Run) -> Vec<String> {
    let Some(job) = operator::cluster(run).tiup().latest_job() else { return Vec::new() };
    let stores = job.skipped.iter().map(|store| format!("store {store}"));
    stores.chain(job.skipped_pd.iter().map(|node| node.name())).collect()
}

/// Plays taught steps, and collects what is wrong with them.
#[derive(Default)]
struct Review {
    faults: Vec<String>,
    judged_commands: usize,
    /// The ID and the command of each exception that was needed.
    used_exceptions: Vec<(&'static str, &'static str)>,
}

impl Review {
    fn play(&mut self, taught: &TaughtStep) {
        let mut run = taught.begin();
        for line in &taught.step().lines {
            if let Some(verdict) = verdict_before(&mut run, &taught.real_command(line)) {
                self.judge(taught, &verdict);
            }
            run.issue(line.request.clone(), ClusterTarget::All);
            run.finish_script();

            let skipped = skipped_nodes(&run);
            if line.written.starts_with("tiup") && !skipped.is_empty() {
                self.add_fault(taught, &line.written, &format!("TiUP skips {skipped:?}"));
            }
        }
    }

    fn judge(&mut self, taught: &TaughtStep, verdict: &SafetyVerdict) {
        self.judged_commands += 1;
        if verdict.safety == Safety::Safe {
            return;
        }

        let mut is_excused = false;
        for (id, start, excuse) in EXCEPTIONS {
            let applies = match excuse {
                FilesCannotTell(_) => verdict.safety == Safety::Unknown,
                CostIsTold(words) => verdict.safety == Safety::Unsafe && taught.says(words),
            };
            if applies && *id == taught.scenario.id && verdict.command.starts_with(start) {
                self.used_exceptions.push((id, start));
                is_excused = true;
            }
        }
        if !is_excused {
            let reasons: Vec<_> = verdict.reasons.iter().map(|reason| &reason.text).collect();
            self.add_fault(taught, &verdict.command, &format!("{:?}: {reasons:?}", verdict.safety));
        }
    }

    fn add_fault(&mut self, taught: &TaughtStep, command: &str, fault: &str) {
        let id = &taught.scenario.id;
        self.faults.push(format!("{id}, step {}: {command}: {fault}", taught.index + 1));
    }
}

#[test]
fn the_hint_for_a_store_that_pd_has_retired_removes_its_node_before_its_record() {
    let lesson = library::load("scale-in").expect("it is listed");
    let text = lesson.to_string();
    let hint = text.lines().find(|line| line.starts_with("hint en `prune` handles only"));
    let quoted = hint.expect("the lesson has this hint").split('`').skip(1).step_by(2);
    let commands: Vec<String> =
        quoted.filter(|text| text.contains(' ')).map(str::to_owned).collect();

    let mut run = Run::at_exercise_start(lesson);
    super::enter(
        &mut run,
        "echo 'tikv_servers: [{host: new-1}]' > new.yml / tiup cluster scale-out prod new.yml / \
         pd-ctl store delete 3 / wait until store 3 is Tombstone",
    );
    let mut verdicts = Vec::new();
    for command in &commands {
        verdicts.extend(verdict_before(&mut run, command));
        type_line(&mut run, command);
    }
    assert_eq!(verdicts.len(), 2);
    assert!(verdicts.iter().all(|verdict| verdict.safety != Safety::Unsafe), "{verdicts:#?}");
    assert!(super::settled(run).is_solved());
}

mod slow {
    use super::*;

    #[test]
    fn every_taught_command_is_safe_or_has_an_excuse() {
        let stories = library::incident_ids().chain(library::tour_ids());
        let course = library::LESSONS.iter().chain(library::DRILLS).copied();
        let mut review = Review::default();
        let mut tour_cures = 0;
        for id in stories.chain(course) {
            let scenario = library::load(id).expect("it is listed");
            let taught = TaughtStep::all_of(&scenario);
            if scenario.is_tour() {
                tour_cures += taught.len();
            } else {
                assert!(!taught.is_empty(), "{id} teaches nothing");
            }
            taught.iter().for_each(|step| review.play(step));
        }

        for (id, start, FilesCannotTell(why) | CostIsTold(why)) in EXCEPTIONS {
            if !review.used_exceptions.contains(&(*id, *start)) {
                review.faults.push(format!("{id}: {start}: “{why}” excuses nothing"));
            }
        }
        assert!(review.faults.is_empty(), "{}", review.faults.join("\n"));
        assert_eq!(tour_cures, library::tour_act_starts().len(), "each act has a cure");
        assert!(review.judged_commands >= 80, "{}", review.judged_commands);
    }

    #[test]
    fn a_cure_that_does_not_help_says_where_the_real_tiup_would_fail() {
        let mut skipping = Vec::new();
        for scenario in library::incident_ids().filter_map(library::load) {
            for (index, step) in scenario.steps.iter().enumerate() {
                let upgrades = |line: &StepLine| line.written.starts_with("tiup cluster upgrade");
                if !step.is_mistake() || !step.lines.iter().any(upgrades) {
                    continue;
                }
                let mut run = Run::at_exercise_start(scenario.clone());
                run.start_step(index);
                run.finish_script();
                if !skipped_nodes(&run).is_empty() {
                    skipping.push(scenario.id.clone());
                    let words = "real TiUP fails at the nodes of lost stores";
                    assert!(step.text.en.contains(words), "{}: {}", scenario.id, step.title.en);
                }
            }
        }
        skipping.sort();
        assert_eq!(skipping, ["pd-9624", "tikv-12644", "tikv-18458"]);
    }

    #[test]
    fn the_cures_of_earlier_revisions_fail_the_review() {
        for (id, number, command, fault) in [
            ("live-store-tombstone", 2, "pd-ctl store remove-tombstone: Unsafe", "split brain"),
            ("live-store-tombstone", 2, "tiup cluster stop", "Unsafe"),
            ("pd-6107", 3, "tiup cluster upgrade", "TiUP skips"),
            ("tikv-19980", 2, "tiup cluster upgrade", r#"TiUP skips ["pd-2", "pd-3"]"#),
        ] {
            let scenario = revision::load(id, number).expect("it is kept");
            let mut review = Review::default();
            TaughtStep::all_of(&scenario).iter().for_each(|step| review.play(step));

            let is_found = |found: &String| found.contains(command) && found.contains(fault);
            assert!(review.faults.iter().any(is_found), "{command}: {:#?}", review.faults);
        }
    }
}
