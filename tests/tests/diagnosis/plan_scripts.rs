//! The scripts of `diagnose --script` are run against simulated clusters: the cases of
//! `tests/plans/cures.txt`, which describes its format.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use cluster_files::Snapshot;
use diagnosis::cure::commands::{PlannedCommand, StepTool};
use diagnosis::cure::deploy::DeployTask;
use diagnosis::cure::drafts::{CureDraft, CureKind};
use diagnosis::cure::gate::{Gate, with_gates};
use diagnosis::cure::safeguards::Cure;
use diagnosis::cure::waits::StepWait;
use diagnosis::report::script::script;
use scenario::{Run, library};
use sim::tiup::NodeSelector;
use sim::{Release, StoreId};
use tests::console::type_line;
use tests::exam::{self, truth};
use tests::operator::{self, cluster};
use tests::project;
use tests::script::cluster_of;
use tests::terminal::{ScriptResult, run_script};
use view::Lang;

use super::situation::{FIVE, Situation};

/// What an operator puts in for the placeholders.
const REPLACEMENTS: [(&str, &str); 4] = [
    ("CLUSTER_NAME", "prod"),
    ("PD_ADDRESS", "127.0.0.1"),
    ("ALLOC_ID", "900000000"),
    ("NEW_", "new-"),
];

/// Every kind of step, as [`kind`] names it.
const KINDS: &str = "AddLearner AddressesUnused AllRegions AutoDetect AwaitRecovery CancelDelete \
    CheckMount CheckNetwork CheckPdData CheckTable CheckTopology DeleteMember DeleteStore \
    DeleteTiflashRule DescribeMember DescribeStores DestroyStore Disable Display Erased \
    EvictLeader FindLost FindRegion ForgetRegion FreeAddress FreeDisk MayFail Members NoLearners \
    NoRecovery PauseWrites PdIsEmpty RebuildPd RecoverAgain RecoverPd Reload Remove \
    RemoveEvictLeader RemoveFailedStores RemovePeer RemoveTiflashReplicas RemoveTombstones \
    Removed RepairOffline Repaired ResignLeader Restart RestartAll RetainVolumes SaveOutput \
    ScaleOut ScaleOutPd SetConfig SetTiflashReplica ShowOperators Start StartPd Stop StopLost \
    StopTiflash TiflashReady Tombstone Up UpCount Upgrade Majority MembersDown MemberUnstarted \
    SeeMemberCures SeeStoreCures Silent NoOtherTombstones Scheduling EnlargeDisk NoMembers \
    CaughtUp CopyData CopyLostData Enable Regions Settled ShowObsolete SplitRecovered StopOnHost";

/// A block of the file.
struct Case(String);

impl Case {
    fn all() -> Vec<Case> {
        let text = fs::read_to_string(project::root().join("tests/plans/cures.txt"));
        let text = text.expect("the file is there").replace("\n    ", " ");
        let blocks = text.split("\n\n").filter(|block| block.starts_with("case "));
        blocks.map(|block| Case(block.to_owned())).collect()
    }

    fn values(&self, key: &str) -> impl Iterator<Item = &str> {
        self.0.lines().filter_map(move |line| line.strip_prefix(key)?.strip_prefix(' '))
    }

    fn value(&self, key: &str) -> &str {
        self.values(key).next().unwrap_or_default()
    }

    fn releases(&self) -> impl Iterator<Item = Release> {
        self.value("releases").split(' ').map(|name| Release::from_name(name).expect(name))
    }

    /// The cluster with its fault.
    fn broken(&self, release: Release) -> Run {
        let (scenario, steps) = match self.value("incident").split_once(' ') {
            Some((id, steps)) => {
                (library::load(id).expect(id), steps.parse::<usize>().expect(steps))
            }
            None => (cluster_of("cure", &self.value("cluster").replace("; ", "\n")), 0),
        };
        let mut run = Run::from_releases(scenario, &[release], None).expect("it can run");
        for _ in 0..steps {
            run.start_next_step();
            run.finish_script();
        }
        type_lines(&mut run, self.value("fault"));
        run
    }

    /// The cure that the diagnosis of the cluster's files gives.
    fn cure(&self, run: &mut Run) -> Result<Cure, String> {
        let mut files = operator::files(run);
        files.retain(|(name, _)| !self.values("without").any(|end| name.ends_with(end)));
        for command in self.values("saves") {
            files.push(("saved.txt".to_owned(), type_line(run, command)));
        }
        for added in self.values("with") {
            let (name, text) = added.split_once(' ').expect("a file has a name");
            files.push((name.to_owned(), text.replace("\\n", "\n").replace("\\t", "\t")));
        }
        for edit in self.values("edit") {
            let (from, to) = edit.split_once(" =>").expect("an edit has two sides");
            assert!(files.iter().any(|(_, text)| text.contains(from)), "no file has {from}");
            let to = to.trim_start();
            files.iter_mut().for_each(|(_, text)| *text = text.replace(from, to));
        }
        let findings = exam::report(&operator::read(&files)).findings;
        let (code, number) = self.value("cure").split_once(':').expect("a cure has a number");
        let finding = findings.iter().find(|finding| finding.code.name() == code);
        let cure = finding.and_then(|it| it.cures.get(number.parse::<usize>().ok()? - 1));
        cure.cloned().ok_or_else(|| format!("no such cure among {:?}", exam::codes(&findings)))
    }

    /// Runs the script, does by hand what it asks for, and checks that the cluster is sound then.
    fn cures(&self, cure: &Cure, mut run: Run) -> Result<(), String> {
        let mut by_hand = self.values("by-hand");
        let ended = run_script(&filled_in(cure), &mut run, 40, |run, output| {
            // The gate follows this question, and only then is the step left to the operator.
            if output.ends_with("do you want to go on? [yes/no] ") {
                return true;
            }
            let step = current_step(cure, output);
            if let PlannedCommand::SplitRecovered(_) = step {
                return operator::follow(run, std::slice::from_ref(step)).is_ok();
            }
            let is_by_hand = step.tool() == StepTool::Manual
                || step.is_for_tidb_operator()
                || matches!(
                    step,
                    PlannedCommand::RepairOffline { .. } | PlannedCommand::CheckNetwork { .. }
                );
            if is_by_hand && !matches!(step, PlannedCommand::MayFail(_)) {
                type_lines(run, by_hand.next().unwrap_or_default());
            }
            !output.contains("If it cannot find a node")
        });
        // Nobody can confirm the stop of a node on a machine that is cut off.
        let is_cut_off = self.value("then").starts_with("heal");
        let (status, ending) = if is_cut_off {
            (2, "could not confirm the result of every step")
        } else if ended.calls == 0 {
            (0, "changed nothing")
        } else {
            (0, "All steps are done")
        };
        if ended.status != status || !ended.output.contains(ending) {
            return Err(ended.output);
        }
        type_lines(&mut run, self.value("then"));
        if !self.value("leaves").is_empty() {
            return Ok(());
        }
        let mut faults = Vec::new();
        for pause in ["wait 70s", "wait 3m", "wait 12m"] {
            type_line(&mut run, pause);
            faults = truth::faults(cluster(&run));
            if faults.is_empty() {
                break;
            }
        }
        // TiUP's later commands fail at a lost node that it still knows.
        if cure.steps.iter().any(|it| kind(it) == "Remove" && !it.is_for_tidb_operator()) {
            let (cluster, members) = (cluster(&run), cluster(&run).pd().members());
            let runs = |id: StoreId| cluster.store(id).is_some_and(|store| store.is_running());
            if !cluster.tiup_nodes(&NodeSelector::All).iter().all(|node| runs(node.id))
                || members.deployed().filter(|it| members.is_running(*it)).count() != 3
                || members.deployed().count() != 3
            {
                faults.push("TiUP's topology is not clean".to_owned());
            }
        }
        if faults.is_empty() { Ok(()) } else { Err(format!("{}\nleaves {faults:?}", ended.output)) }
    }

    /// Spoils the cure, and checks that the script stops and says why.
    fn stops(&self, cure: &Cure, mut run: Run) -> Result<(), String> {
        let reason = self.value("says");
        if reason.is_empty() && !cure.steps.iter().any(exam::changes_cluster) {
            return Ok(());
        }
        type_lines(&mut run, self.value("spoiled"));
        let ScriptResult { status, output, .. } =
            run_script(&filled_in(cure), &mut run, 14, |_, _| !reason.contains("not yes"));
        let last_step = output.rsplit("\n\n").take(2).collect::<String>();
        let has_reason = !reason.is_empty() && last_step.contains(reason);
        if status == 1 && has_reason && last_step.contains("Stopped in step") {
            return Ok(());
        }
        Err(format!("it has to stop with {reason:?}:\n{output}"))
    }
}

/// Types lines that have `; ` between them.
fn type_lines(run: &mut Run, lines: &str) {
    for line in lines.split("; ").filter(|line| !line.is_empty()) {
        scenario::parse(line).unwrap_or_else(|error| panic!("{line}: {error}"));
        type_line(run, line);
    }
}

pub(super) fn filled_in(cure: &Cure) -> String {
    REPLACEMENTS.iter().fold(script(cure, Lang::En), |text, (from, to)| text.replace(from, to))
}

/// The step whose number the script has printed last.
fn current_step<'a>(cure: &'a Cure, output: &str) -> &'a PlannedCommand {
    let number = output.lines().rev().find_map(|line| line.split_once(". ")?.0.parse().ok());
    let number: usize = number.expect("a question belongs to a step");
    &cure.numbered_steps()[number - 1][0]
}

/// The name of a step's variant, or of its task's, its wait's or its check's.
fn kind(step: &PlannedCommand) -> String {
    let debug = match (step, step.task()) {
        (PlannedCommand::Await(wait), _) => format!("{wait:?}"),
        (PlannedCommand::Check(check), _) => format!("{check:?}"),
        (_, Some(task)) => format!("{task:?}"),
        (_, None) => format!("{step:?}"),
    };
    debug.chars().take_while(char::is_ascii_alphabetic).collect()
}

/// `cargo xtask test shell` checks these files.
fn save_for_shellcheck(all: &Cure) {
    for lang in Lang::ALL {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("cures-{}.sh", lang.tag()));
        fs::write(path, script(all, lang)).expect("Cargo has made the folder");
    }
}

/// A cure of these steps, for a cluster of which nothing speaks against them.
pub(super) fn cure_of(steps: Vec<PlannedCommand>) -> Cure {
    let snapshot = Snapshot::default();
    let facts = diagnosis::facts::from_snapshot(&snapshot);
    Cure::check(CureDraft::new(CureKind::Repair, steps), &snapshot, &facts).expect("it has steps")
}

#[test]
fn no_placeholder_reaches_a_cluster() {
    let set = |table: &str, label: &str| PlannedCommand::SetTiflashReplica {
        table: table.to_owned(),
        count: 1,
        before: 1,
        drops_working: false,
        labels: vec![label.to_owned()],
    };
    let start = DeployTask::Start(vec![StoreId(4)]).into_step(&Default::default());
    let mut run = Run::from_releases(cluster_of("cure", "store 1 tikv"), &[Release::V8_5_8], None)
        .expect("it can run");
    for (step, left) in [
        (start, "ADDRESS_OF_STORE_4"),
        (set("db.table_106", "zone"), "db.table_106"),
        (set("shop.orders", "a\"b"), "LABEL"),
    ] {
        // The operator has replaced the others, and overlooked this one.
        let script = filled_in(&cure_of(vec![PlannedCommand::ShowOperators, step]));
        let ScriptResult { status, output, calls } = run_script(&script, &mut run, 1, |_, _| true);
        assert_eq!((status, calls, output.lines().last()), (64, 0, Some(left)), "{output}");
    }
    for label in ["$region", "机房", "data center"] {
        let script = script(&cure_of(vec![set("tpcc.NEW_ORDER", label)]), Lang::En);
        assert!(script.contains(&format!("LABELS \"{label}\";'")) && !script.contains("left="));
    }
}

#[test]
fn a_real_name_is_no_placeholder() {
    let saved = || {
        Situation::after(FIVE, "wait 1s")
            .with("name.txt", "Cluster name: NEW_SHOP")
            .edit("tikv-5:20160", "HOST_OF_SHOP_5:20160")
    };
    let start = |input: &Snapshot| DeployTask::Start(vec![StoreId(5)]).into_step(input);
    let gate = |input: &Snapshot| Gate::for_stores(input, &[StoreId(1)]).steps()[0].command();

    let real = operator::read(&saved().files);
    assert!(gate(&real).contains(r#".address == "HOST_OF_SHOP_5:20160""#), "{}", gate(&real));
    let text = script(&cure_of(vec![start(&real)]), Lang::En);
    assert!(text.contains("start NEW_SHOP -N HOST_OF_SHOP_5") && !text.contains("left="), "{text}");

    let masked = operator::read(&saved().masked().files);
    assert!(!gate(&masked).contains(".address =="), "{}", gate(&masked));
    let text = script(&cure_of(vec![start(&masked)]), Lang::En);
    assert!(text.contains("'[C]LUSTER_NAME|[H]OST_OF_STORE_5'"), "{text}");
}

#[test]
fn a_missing_program_stops_the_script_before_its_first_step() {
    let mut run = Run::from_releases(cluster_of("cure", "store 1 tikv"), &[Release::V8_5_8], None)
        .expect("it can run");
    let wait = StepWait::Tombstone(StoreId(1)).into();
    let script = filled_in(&cure_of(vec![PlannedCommand::EvictLeader(StoreId(1)), wait]));
    let script = script.replace("need jq", "need absent-jq");
    let ScriptResult { status, output, calls } = run_script(&script, &mut run, 1, |_, _| true);
    let said = "Nothing was run. First install this program: absent-jq\n";
    assert_eq!((status, calls, output.as_str()), (64, 0, said));
}

#[test]
fn a_script_that_runs_nothing_does_not_call_its_steps_done() {
    let mut run = Situation::after("store 1 tikv", "wait 1s").run;
    let script = filled_in(&cure_of(vec![PlannedCommand::PauseWrites]));
    let ScriptResult { status, output, .. } = run_script(&script, &mut run, 1, |_, _| true);
    assert!(status == 0 && output.contains("changed nothing"), "{output}");
    assert!(!output.contains("are done"), "{output}");
}

mod slow {
    use super::*;

    /// `CURES=NAME` runs the cases that have this in their names.
    #[test]
    fn every_script_cures_its_cluster_and_stops_at_a_failure() {
        let chosen = std::env::var("CURES").unwrap_or_default();
        let (mut steps, mut wrong) = (Vec::new(), Vec::new());
        let cases = Case::all().into_iter().filter(|case| case.value("case").contains(&chosen));
        for case in cases {
            for release in case.releases() {
                let mut run = case.broken(release);
                let tried = case.cure(&mut run).and_then(|cure| {
                    steps.extend(cure.steps.clone());
                    case.cures(&cure, run)?;
                    case.stops(&cure, case.broken(release))
                });
                if let Err(error) = tried {
                    wrong.push(format!("=== {}, {release}: {error}", case.value("case")));
                }
            }
        }
        let kinds: BTreeSet<_> = with_gates(&steps).iter().map(kind).collect();
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
        save_for_shellcheck(&cure_of(steps));
        let untried: Vec<_> = KINDS.split(' ').filter(|it| !kinds.contains(*it)).collect();
        let unlisted: Vec<_> =
            kinds.iter().filter(|it| KINDS.split(' ').all(|k| k != *it)).collect();
        if chosen.is_empty() {
            assert!(untried.is_empty(), "no case has {untried:?}");
        }
        assert!(unlisted.is_empty(), "KINDS lacks {unlisted:?}");
    }
}
