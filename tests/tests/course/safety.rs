//! What we teach passes our own check: `diagnose --before` calls each command of a recommended cure
//! or of a solution safe, unless one of the [`exceptions`] says why it cannot.

use std::iter;

use diagnosis::before::{ProposedCommand, Safety, SafetyVerdict};
use scenario::incidents::SafetyExcuse::{self, CostIsTold, FilesCannotTell};
use scenario::incidents::{GIVES_UP_DATA, INCIDENTS, REMOVES_DEAD_NODE};
use scenario::{Run, Scenario, Step, StepLine, library, revision};
use sim::region::{Key, PeerRole};
use sim::{PeerId, RegionId};
use tests::console::{ask, enter, issue};
use tests::{exam, operator};
use view::Lang;

/// The ID of a scenario, the beginning of a command, and its excuse.
type Exception = (&'static str, &'static str, SafetyExcuse);

const NEW_PD_LEADER: SafetyExcuse =
    FilesCannotTell("the new leader of PD has not heard from everyone");
const MAY_HAVE_A_PROCESS: SafetyExcuse =
    FilesCannotTell("no file shows that the silent stores have no process");

const COURSE_EXCEPTIONS: &[Exception] = &[
    ("convergence", "tiup cluster scale-in", REMOVES_DEAD_NODE),
    ("unsafe-recovery", "pd-ctl unsafe remove-failed-stores", GIVES_UP_DATA),
    ("unsafe-recovery", "tiup cluster stop", MAY_HAVE_A_PROCESS),
    ("game-day", "pd-ctl unsafe remove-failed-stores", GIVES_UP_DATA),
    ("game-day", "tiup cluster scale-in", REMOVES_DEAD_NODE),
    ("pd-is-lost", "tiup cluster stop", CostIsTold("no store can start again until PD is rebuilt")),
    ("pd-is-lost", "tiup cluster restart", CostIsTold("interrupts PD once more")),
    ("pd-is-lost", "tiup cluster start", FilesCannotTell("the rebuilt PD lists no store")),
    ("pd-is-lost", "pd-ctl unsafe remove-failed-stores", GIVES_UP_DATA),
    ("pd-is-lost", "tiup cluster scale-in", FilesCannotTell("PD has no record of the lost nodes")),
    ("drill-disks-lost", "pd-ctl unsafe remove-failed-stores", GIVES_UP_DATA),
    ("drill-disks-lost", "tiup cluster stop", MAY_HAVE_A_PROCESS),
    (
        "scale-in",
        "tiup cluster scale-in",
        FilesCannotTell("the new store has not reported its disk yet"),
    ),
    ("cluster-parts", "tiup cluster start", NEW_PD_LEADER),
    ("cluster-parts", "tiup cluster stop", NEW_PD_LEADER),
    ("what-pd-knows", "tiup cluster start", FilesCannotTell("PD has only just been started")),
    (
        "rolling-restart",
        "tiup cluster stop",
        FilesCannotTell("the student's own eviction looks like that of a running upgrade"),
    ),
];

const HOW_TO_EXCUSE: &str = "\
If the files cannot tell, or the step states the cost, add the command to `excused_commands` in
crates/scenario/src/incidents.rs, or to `COURSE_EXCEPTIONS`.";

fn exceptions() -> Vec<Exception> {
    let mut all = COURSE_EXCEPTIONS.to_vec();
    for incident in INCIDENTS {
        let excused = incident.excused_commands.iter();
        all.extend(excused.map(|&(start, excuse)| (incident.id, start, excuse)));
    }
    all
}

/// Adds a Region for each range of keys that has none. Some lessons have Regions only for their
/// tables, so their files would look incomplete, and no command could be safe.
fn complete_keyspace(scenario: &mut Scenario) {
    const FIRST_FREE_ID: u64 = 100_000;
    let mut regions = scenario.setup.regions.clone();
    regions.sort_by(|a, b| a.region.start.cmp(&b.region.start));

    // The empty key stands for both ends of the keyspace.
    let ends =
        iter::once(Key::default()).chain(regions.iter().map(|setup| setup.region.end.clone()));
    let starts = regions.iter().map(|setup| setup.region.start.clone()).chain([Key::default()]);
    let mut id = FIRST_FREE_ID;
    for (gap_start, gap_end) in ends.zip(starts).filter(|(end, next_start)| end != next_start) {
        let mut filler = regions[0].clone();
        filler.region.start = gap_start;
        filler.region.end = gap_end;
        filler.region.peers.retain(|peer| peer.role == PeerRole::Voter);
        for peer in &mut filler.region.peers {
            id += 1;
            peer.id = PeerId(id);
        }
        id += 1;
        filler.region.id = RegionId(id);
        scenario.setup.regions.push(filler);
    }
}

/// A step that readers are advised to copy.
struct TaughtStep {
    scenario: Scenario,
    index: usize,
}

impl TaughtStep {
    fn all_of(scenario: &Scenario) -> Vec<TaughtStep> {
        // The tour plays two of its cures as ordinary steps.
        let is_taught = |step: &Step| {
            step.is_solution() || (scenario.is_tour() && step.title.en.starts_with("The repair"))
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
    files.push(("display.txt".to_owned(), ask(run, "tiup cluster display")));
    Some(SafetyVerdict::new(&exam::report(&operator::read(&files)), &command))
}

/// The names of the logs that an operator cannot copy, because SSH does not reach their machines.
fn unreachable_logs(run: &mut Run) -> Vec<String> {
    let stores = operator::cluster(run).stores();
    let stores: Vec<_> = stores.map(|store| (store.id(), store.meta().address.clone())).collect();
    let mut names = Vec::new();
    for (id, address) in stores {
        let (host, _port) = sim::tiup::host_and_port(&address);
        if ask(run, &format!("ssh {host} df -h")).contains("timed out") {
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
            issue(&mut run, [line.request.clone()]);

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
        for (id, start, excuse) in exceptions() {
            let applies = match excuse {
                FilesCannotTell(_) => verdict.safety == Safety::Unknown,
                CostIsTold(words) => verdict.safety == Safety::Unsafe && taught.says(words),
            };
            if applies && id == taught.scenario.id && verdict.command.starts_with(start) {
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
    enter(
        &mut run,
        "echo 'tikv_servers: [{host: new-1}]' > new.yml; tiup cluster scale-out prod new.yml; \
         pd-ctl store delete 3; wait until store 3 is Tombstone",
    );
    let mut verdicts = Vec::new();
    for command in &commands {
        verdicts.extend(verdict_before(&mut run, command));
        enter(&mut run, command);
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
            let mut scenario = library::load(id).expect("it is listed");
            complete_keyspace(&mut scenario);
            let taught = TaughtStep::all_of(&scenario);
            if scenario.is_tour() {
                tour_cures += taught.len();
            } else {
                assert!(!taught.is_empty(), "{id} teaches nothing");
            }
            taught.iter().for_each(|step| review.play(step));
        }

        for (id, start, FilesCannotTell(why) | CostIsTold(why)) in exceptions() {
            if !review.used_exceptions.contains(&(id, start)) {
                review.faults.push(format!("{id}: {start}: “{why}” excuses nothing"));
            }
        }
        assert!(review.faults.is_empty(), "{}\n{HOW_TO_EXCUSE}", review.faults.join("\n"));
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
                    let words = "real TiUP fails when it cannot reach the lost stores";
                    assert!(step.text.en.contains(words), "{}: add “{words}”", scenario.id);
                }
            }
        }
        for id in ["pd-9624", "tikv-12644", "tikv-18458"] {
            assert!(skipping.iter().any(|found| found == id), "{id} is not among {skipping:?}");
        }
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
