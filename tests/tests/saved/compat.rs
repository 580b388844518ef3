//! Links, files and browser storage of earlier versions, in `tests/compat`, open whole.
//!
//! `crates/cli/tests/program/compat.rs` checks the command lines; browser tests check the page
//! addresses.

use std::collections::BTreeSet;
use std::fs;

use anyhow::{Context, Result, bail};
use course::class::{AcceptedLessons, Assessment, ResultsTable, Submission, find_submissions};
use course::drill::DrillKey;
use course::{Drill, Handout, Lesson};
use expect_test::expect_file;
use scenario::{ExerciseStatus, OpenedRun, Run, RunInput, SavedRun, Scenario, migration};
use serde_json::Value;
use sim::Release;
use sim::health::{Code, Diagnosis};
use sim::release::{self, ReleaseBehavior, ReleaseBehaviors};
use tests::project::{self, File};
use view::export::summary::ClusterSummary;

const OLD: &str = "55eb78a";
const RELEASED: &str = "c5760fc";
/// The first commit with the playground and the course.
const WITH_COURSE: &str = "89ff3086";
/// A commit with own courses, tickets and runbooks.
const WITH_TICKETS: &str = "89868bde";
/// A commit whose scenarios declare the members of PD.
const WITH_PD_MEMBERS: &str = "079480ee";
/// The commit of version 0.2.0.
const V0_2_0: &str = "dac5397d";
/// The commit of version 0.3.0.
const V0_3_0: &str = "bf39e856";
/// The commit of version 0.4.0.
const V0_4_0: &str = "8ea83bac";
/// The commit of version 0.6.0.
const V0_6_0: &str = "dd354009";
/// The commit of version 0.7.0.
const V0_7_0: &str = "bf3e6be5";
/// The commit of version 0.9.0.
const V0_9_0: &str = "66e96601";

/// Each release behavior with its values, in the order of the numbers that saved runs hold.
const FROZEN_BEHAVIORS: &str = include_str!("../../compat/behaviors.txt");

fn fixture(commit: &str, name: &str) -> String {
    fs::read_to_string(project::root().join("tests/compat").join(commit).join(name)).expect(name)
}

fn fixtures(commit: &str, folder: &str, count: usize) -> Vec<File> {
    let files = project::files(&format!("tests/compat/{commit}/{folder}"), "").expect(folder);
    assert_eq!(files.len(), count, "{commit}/{folder}");
    files
}

fn open_line(text: &str, index: usize) -> SavedRun {
    let link = text.lines().nth(index).expect("the line is there");
    OpenedRun::from_address(link).expect(link).expect(link).saved
}

/// The run of a link at the moment that the link shows.
fn replay_line(text: &str, index: usize) -> Result<Run> {
    let SavedRun { scenario, record, viewed_at: looked_at } = open_line(text, index);
    Ok(Run::replay(scenario, &record.truncated(looked_at.unwrap_or(record.until)))?)
}

fn summaries(run: &Run) -> Vec<ClusterSummary> {
    run.clusters().iter().map(|world| ClusterSummary::new(&world.cluster, world.release)).collect()
}

fn releases(run: &Run) -> Vec<&'static str> {
    summaries(run).iter().filter_map(|cluster| cluster.release).collect()
}

/// `None` if the first cluster has no such store.
fn is_running(run: &Run, id: u64) -> Option<bool> {
    run.clusters()[0].cluster.store(sim::StoreId(id)).map(|store| store.is_running())
}

/// A run file in a commit's format, with one cluster and these further lines.
fn run_file(commit: &str, cluster: &str, lines: &str) -> Result<OpenedRun> {
    let keyword = if commit == OLD { "world" } else { "cluster" };
    let scenario = fixture(commit, "scenarios/small.scn");
    let text = format!("{scenario}\nrun\n{keyword} {cluster}\n{lines}\nuntil 1s\n");
    OpenedRun::from_file(commit, &text).with_context(|| format!("{cluster}: {lines}"))
}

fn stored_text(commit: &str, name: &str) -> String {
    let storage: Value = serde_json::from_str(&fixture(commit, name)).expect(name);
    storage["regionscope.run"].as_str().expect("it has runs").to_owned()
}

fn runs_in(journal: &str) -> Vec<OpenedRun> {
    let open = |run: &str| {
        let file: Vec<&str> = run.lines().skip(1).filter(|line| !line.starts_with("== ")).collect();
        OpenedRun::from_file("run", &file.join("\n")).expect("a stored run opens")
    };
    journal.split("== run ").skip(1).map(open).collect()
}

#[test]
fn damaged_packed_links_are_refused() {
    let text = fixture(OLD, "links/every-kind-of-deed.txt");
    let link = text.lines().nth(1).expect("the link is there");
    for at in "#v1.".len()..link.len() {
        let other = if link[at..].starts_with('A') { "B" } else { "A" };
        for wrong in [&link[..at], &format!("{}{other}{}", &link[..at], &link[at + 1..])] {
            assert_eq!(SavedRun::from_link(wrong), Err(scenario::LinkError::Damaged), "{wrong}");
        }
    }
}

#[test]
fn run_files_hold_the_same_runs_as_their_links() -> Result<()> {
    let mut pairs = Vec::new();
    for File { path, text } in fixtures(OLD, "runs", 4) {
        let name = path.rsplit('/').next().context("a name")?.replace(".scn", ".txt");
        pairs.push((text, open_line(&fixture(OLD, &format!("links/{name}")), 1)));
    }
    for (file, links, index) in [
        ("runs/solved-tikv-18440.scn", "solved-links.txt", 1),
        ("runs/own-zone-lost.scn", "links.txt", 2),
    ] {
        pairs.push((fixture(RELEASED, file), open_line(&fixture(RELEASED, links), index)));
    }
    for (file, link) in pairs {
        let file = SavedRun::from_file("run.scn", &file)?;
        assert_eq!((file.record, file.viewed_at), (link.record, link.viewed_at));
        assert_eq!(file.scenario.setup, link.scenario.setup);
    }
    Ok(())
}

#[test]
fn scenario_files_keep_every_step_and_check() -> Result<()> {
    for (commit, count) in [(OLD, 13), (RELEASED, 19)] {
        for File { path, text } in fixtures(commit, "scenarios", count) {
            let opened = OpenedRun::from_file(&path, &text)?;
            let notices = opened.notices();
            let scenario = opened.saved.scenario;
            assert_eq!(Scenario::parse(&path, &text)?, scenario);
            let steps = text.lines().filter(|line| ["step", "optional step"].contains(line));
            assert_eq!(scenario.steps.len(), steps.count(), "{path}");
            let ending = text.lines().skip_while(|line| !line.starts_with("expect "));
            let checks = scenario.expectations.iter().flat_map(|expected| &expected.checks);
            assert_eq!(checks.count(), ending.filter(|l| l.starts_with(' ')).count(), "{path}");
            assert!(commit == OLD || notices.is_empty(), "{path}");
        }
    }
    Ok(())
}

#[test]
fn old_words_are_replaced_only_where_they_are_keywords() -> Result<()> {
    let title = "world 4.0.16: wait until ghosts at least 1,  1 black-lists 2";
    let text = format!(
        "scenario x\ntitle en {title}\nstore 1 tikv\n  zone black-lists\nexpect 4.0.16\n\
         ghosts at least 2\nnot  needless loops at least 1\n1 black-lists 2\n"
    );
    let scenario = Scenario::parse("x.scn", &text)?;
    assert_eq!(scenario.title.en, title);
    let written = scenario.to_string();
    assert!(written.contains("zone black-lists"), "{written}");
    let ending = "expect 5.0.0-rc\n    dead peers at least 2\n    \
                  not orphaned resolve loops at least 1\n    1 blacklists 2\n";
    assert!(written.ends_with(ending), "{written}");
    let error = Scenario::parse("x.scn", &(text + "mistake\n")).expect_err("it has a mistake");
    assert_eq!(error.error.line, 9, "the error is the real one, not an old word");
    Ok(())
}

/// The fixtures hold only text, so a recorded file says what each command means.
#[test]
fn every_command_is_read_as_its_version_read_it() -> Result<()> {
    let mut meanings = BTreeSet::new();
    for commit in [OLD, RELEASED] {
        let grammar = fixture(commit, "grammar.tsv");
        assert!(grammar.lines().count() > 200);
        for line in grammar.lines() {
            let (typed, printed) = line.split_once('\t').unwrap_or((line, line));
            let saved =
                run_file(commit, "8.5.2", &format!("at 0s {typed}\nat 0s {printed}"))?.saved;
            assert_eq!(saved.record.inputs[0], saved.record.inputs[1], "{commit}: {line}");
            assert_eq!(SavedRun::from_file(line, &saved.to_file())?.record, saved.record);

            let RunInput::Issue { request, .. } = &saved.record.inputs[0].action else {
                bail!("{commit}: {line} is not read as a command");
            };
            meanings.insert(format!("{printed}\t{request:?}\n"));
        }
    }
    let recorded = expect_file![project::root().join("tests/compat/meanings.tsv")];
    recorded.assert_eq(&meanings.into_iter().collect::<String>());
    Ok(())
}

#[test]
fn a_command_with_the_id_zero_does_not_cost_an_old_run() -> Result<()> {
    let lines = "at 0s stop store 0\nat 0s in a cut 1 0,2\nat 0s stop store 1";
    let OpenedRun { saved, conversion_notices: notices, .. } = run_file(OLD, "8.5.2", lines)?;
    assert_eq!(saved.record.inputs.len(), 1);
    assert!(notices[1].en.ends_with(": stop store 0; cut 1 0,2."), "{notices:?}");
    assert!(run_file(OLD, "8.5.2", "at 0s stop store x").is_err());
    assert!(run_file(RELEASED, "8.5.2", lines).is_err());
    Ok(())
}

#[test]
fn behavior_values_keep_their_meaning() -> Result<()> {
    for (commit, behaviors) in [
        (OLD, fixture(OLD, "knobs.txt")),
        (RELEASED, fixture(RELEASED, "knobs.txt")),
        // Run files still have the form of that commit.
        (RELEASED, FROZEN_BEHAVIORS.to_owned()),
    ] {
        let behaviors = behaviors.replace("EveryStore TikvOnly", "AllStores TikvStores");
        assert!(behaviors.lines().count() >= 24);
        for line in behaviors.lines() {
            let (behavior, values) = line.split_once(' ').context("a knob has values")?;
            for (number, value) in values.split(' ').enumerate() {
                let cluster = format!("like 8.5.2 {behavior} {number}");
                let opened = run_file(commit, &cluster, &format!("at 0s knobs of a {cluster}"))?;
                let scenario::ClusterConfig { release, behaviors } =
                    opened.saved.record.clusters[0];
                let is_set = format!("{behaviors:#?}").contains(&format!(" {behavior}: {value},"));
                assert!(is_set, "{commit}: `{behavior} {number}` meant {value}");
                let change = RunInput::SetBehaviors { cluster_index: 0, release, behaviors };
                assert_eq!(opened.saved.record.inputs[0].action, change);
            }
        }
    }
    Ok(())
}

#[test]
fn every_behavior_value_has_a_frozen_number() {
    for behavior in ReleaseBehavior::ALL {
        let name = behavior.field();
        let values =
            FROZEN_BEHAVIORS.lines().find_map(|line| line.strip_prefix(&format!("{name} ")));
        let count = values.map_or(0, |values| values.split(' ').count());
        assert_eq!(count, behavior.values(), "append the new values of {name} to behaviors.txt");
    }
}

#[test]
fn every_release_opens_and_a_replacement_is_announced() -> Result<()> {
    for commit in [OLD, RELEASED] {
        let releases = fixture(commit, "releases.txt");
        assert!(releases.lines().count() >= 18);
        for name in releases.lines() {
            let today = name.replace("4.0.16", "5.0.0-rc").replace("6.1.0-rc", "before-6.1.0");
            let today = today.replace("9.0.0-beta.2", "9.0.0-beta.1");
            let query = OpenedRun::from_query(&format!("?incident=tikv-9590&a={name}"))?;
            for opened in [run_file(commit, name, "")?, query.context("it names a run")?] {
                assert_eq!(
                    opened.saved.record.clusters[0].release.map(Release::name),
                    Some(&*today)
                );
                let is_announced = opened.notices().iter().any(|n| n.en.contains("as 5.0.0-rc"));
                assert_eq!(is_announced, name == "4.0.16");
            }
        }
    }
    Ok(())
}

#[test]
fn session_storage_of_the_first_commit_is_converted() -> Result<()> {
    let stored = stored_text(OLD, "session-storage.json");
    let journal = migration::convert_to_journal(&stored).context("it is the old format")?;
    assert!(journal.starts_with("== run 2\n== bookmark 62000 before the recovery\n"));
    let runs = runs_in(&journal);
    let ids: Vec<&str> = runs.iter().map(|run| run.saved.scenario.id.as_str()).collect();
    assert_eq!(ids, ["tikv-18440", "tikv-18440", "tikv-9590", "small"]);
    assert_eq!(scenario::revision::number_of(&runs[0].saved.scenario), Some(1));
    let file = runs[0].saved.to_file();
    let lines = file.lines().skip_while(|line| *line != "run").skip(1).map(str::trim);
    let expected = [
        "cluster 8.5.2",
        "cluster 8.5.8",
        "at 0s step 1",
        "at 61s pd-ctl store",
        "at 62s in b stop store 6",
        "at 63s knobs of a like 8.5.2 store_delete_check 2",
        "at 64s wait until dead peers at least 1 for at most 5s",
        "until 70s",
    ];
    assert_eq!(lines.collect::<Vec<_>>(), expected);
    assert_eq!(runs[2].saved.record.clusters[0].release, Some(Release::V5_0_0Rc));

    let cluster = stored.lines().nth(1).context("a cluster")?;
    let branch = format!("{stored}regionscope 1 small 7 0 2\nsame\n{cluster}\nat 9 step 0\n");
    let branch = runs_in(&migration::convert_to_journal(&branch).context("it has a branch")?)
        .remove(4)
        .saved;
    assert_eq!((&branch.scenario, branch.record.until.0), (&runs[3].saved.scenario, 9));
    for other in ["", &journal, &stored[..60], &stored.replace("step 0", "dance 0")] {
        assert_eq!(migration::convert_to_journal(other), None);
    }
    Ok(())
}

#[test]
fn local_storage_of_the_release_holds_the_runs_of_its_links() {
    let runs = runs_in(&stored_text(RELEASED, "local-storage.json"));
    assert_eq!(runs.len(), 7);
    let links = fixture(RELEASED, "solved-links.txt") + &fixture(RELEASED, "links.txt");
    for index in 0..6 {
        let record = open_line(&links, index).record;
        assert!(runs.iter().any(|run| record.is_prefix_of(&run.saved.record)), "link {index}");
    }
}

#[test]
fn files_of_89ff3086_hold_the_same_runs_as_their_links() -> Result<()> {
    for (file, links) in
        [("playground-run.scn", "links.txt"), ("hand-in-scale-in.scn", "hand-ins.txt")]
    {
        let saved = SavedRun::from_file(file, &fixture(WITH_COURSE, file))?;
        let link = open_line(&fixture(WITH_COURSE, links), 0);
        assert_eq!((saved.record, saved.viewed_at), (link.record, link.viewed_at), "{file}");
        assert_eq!(saved.scenario.setup, link.scenario.setup, "{file}");
    }
    Ok(())
}

#[test]
fn answers_of_89ff3086_keep_their_results() -> Result<()> {
    let mut answers = find_submissions(&fixture(WITH_COURSE, "hand-ins.txt"));
    answers
        .push(Submission::from_file("answer.scn", &fixture(WITH_COURSE, "hand-in-scale-in.scn")));
    let expected = [
        ("scale-in", 2850, Assessment::Solved, 4, 0),
        ("scale-out", 2850, Assessment::Solved, 3, 0),
        ("bring-it-back", 2850, Assessment::Solved, 2, 2),
        ("rolling-restart", 2850, Assessment::NotSolved, 1, 0),
        ("drill-disks-lost", 7, Assessment::Solved, 1, 0),
        ("scale-in", 2850, Assessment::Solved, 4, 0),
    ];
    assert_eq!(answers.len(), expected.len());
    let mut table = ResultsTable::new(AcceptedLessons::WithLibrary(Vec::new()));
    for (answer, expected) in answers.iter().zip(expected) {
        table.add(answer);
        let scenario = &answer.opened.as_ref().ok().context("it opens")?.saved.scenario;
        let row = table.rows().last().context("it has a row")?;
        let (id, variant) = (scenario.id.as_str(), scenario.variant);
        assert_eq!((id, variant, row.result, row.commands.len(), row.hints), expected);
        assert_eq!(row.name, "learner-1");
    }
    assert!(table.rows()[3].reason.en.contains("unwritable for more than 5s"));
    Ok(())
}

#[test]
fn the_own_lesson_of_89ff3086_is_the_same_as_file_and_link() -> Result<()> {
    let lesson = Lesson::parse(&fixture(WITH_COURSE, "own-lesson.scn"))?;
    let linked = open_line(&fixture(WITH_COURSE, "own-lesson-link.txt"), 0).scenario;
    assert_eq!(linked.title.en, "Own lesson: <replace> & \"retire\"");
    assert_eq!(lesson.scenario(0)?, linked);

    let mut table = ResultsTable::new(AcceptedLessons::Only(vec![lesson]));
    table.add(&find_submissions(&fixture(WITH_COURSE, "own-lesson-hand-in.txt"))[0]);
    let row = &table.rows()[0];
    assert_eq!((&*row.name, row.result, row.commands.len()), ("learner-1", Assessment::Solved, 2));
    Ok(())
}

/// The other tests name most files, but read the snapshot as a folder.
#[test]
fn no_file_of_89868bde_or_079480ee_is_missing() {
    fixtures(WITH_TICKETS, "", 50);
    fixtures(WITH_PD_MEMBERS, "", 68);
}

#[test]
fn a_shared_tour_lacks_a_tiflash_replica_only_with_the_bug() -> Result<()> {
    for (commit, seconds) in [(WITH_TICKETS, 278), (WITH_PD_MEMBERS, 224)] {
        let tour = replay_line(&fixture(commit, "links.txt"), 0)?;
        assert_eq!((releases(&tour), tour.now().0 / 1000), (vec!["8.5.2", "8.5.8"], seconds));
        for (cluster, lacks_tiflash) in summaries(&tour).iter().zip([true, false]) {
            let stock = cluster.affected_tables.iter().find(|table| table.name == "shop.stock");
            let stock = stock.context("shop.stock is affected")?;
            assert_eq!((stock.lost_writes > 0, stock.waits_for_tiflash), (true, lacks_tiflash));
        }
    }
    Ok(())
}

#[test]
fn the_runbook_of_89868bde_keeps_its_cluster_name_and_manual_command() -> Result<()> {
    let run = replay_line(&fixture(WITH_TICKETS, "links.txt"), 1)?;
    assert_eq!((releases(&run), run.now().0 / 1000), (vec!["8.5.8"], 3630));
    assert_eq!(is_running(&run, 3), Some(false));
    let known_to_pd = run.clusters()[0].cluster.pd().stores();
    assert!(!known_to_pd.contains_key(&sim::StoreId(4)), "store 4 is pruned");

    let parse = |file| Scenario::parse(file, &fixture(WITH_TICKETS, file));
    let saved = SavedRun::from_file("run", &fixture(WITH_TICKETS, "runbook-run.scn"))?;
    for scenario in [run.scenario(), &parse("runbook.scn")?, &saved.scenario] {
        assert_eq!((scenario.steps.len(), scenario.cluster_name.as_deref()), (3, Some("pay-prod")));
        let backup = "br backup full --pd pd-1:2379 --storage local:///backup";
        assert_eq!(scenario.steps[0].manual_before(1).collect::<Vec<_>>(), [backup]);
    }
    Ok(())
}

#[test]
fn a_found_scenario_keeps_its_steps_and_expectations() -> Result<()> {
    let file = "found-tiflash-missing-3.scn";
    for commit in [WITH_TICKETS, WITH_PD_MEMBERS] {
        let scenario = Scenario::parse(file, &fixture(commit, file))?;
        assert_eq!((scenario.steps.len(), scenario.expectations.len()), (6, 2), "{commit}");
    }
    Ok(())
}

#[test]
fn files_since_89868bde_hold_the_same_runs_as_their_links() -> Result<()> {
    for (commit, file, links, index) in [
        (WITH_TICKETS, "playground-run.scn", "links.txt", 0),
        (WITH_TICKETS, "runbook-run.scn", "links.txt", 1),
        (WITH_TICKETS, "hand-in-own-lesson.scn", "hand-ins.txt", 0),
        (WITH_TICKETS, "hand-in-drill.scn", "hand-ins.txt", 2),
        (WITH_PD_MEMBERS, "playground-run.scn", "links.txt", 0),
        (WITH_PD_MEMBERS, "runbook-run.scn", "links.txt", 2),
        (WITH_PD_MEMBERS, "hand-in-own-lesson.scn", "hand-ins.txt", 0),
        (WITH_PD_MEMBERS, "hand-in-drill.scn", "hand-ins.txt", 3),
        (V0_2_0, "playground-run.scn", "links.txt", 0),
        (V0_2_0, "runbook-run.scn", "links.txt", 2),
        (V0_2_0, "hand-in-own-lesson.scn", "hand-ins.txt", 1),
        (V0_2_0, "hand-in-drill.scn", "hand-ins.txt", 2),
        (V0_3_0, "playground-run.scn", "links.txt", 0),
        (V0_3_0, "talk-run.scn", "links.txt", 1),
        (V0_3_0, "hand-in-drill.scn", "hand-ins.txt", 1),
        (V0_3_0, "hand-in-own-lesson.scn", "hand-ins.txt", 2),
        (V0_4_0, "after-last-step.scn", "links.txt", 0),
        (V0_4_0, "exercise-begun.scn", "links.txt", 1),
        (V0_4_0, "one-release.scn", "links.txt", 2),
        (V0_4_0, "hand-in.scn", "hand-in.txt", 0),
        (V0_6_0, "exercise-closed.scn", "links.txt", 0),
        (V0_6_0, "exercise-open.scn", "links.txt", 1),
        (V0_6_0, "hand-in.scn", "hand-in.txt", 0),
    ] {
        let saved = SavedRun::from_file(file, &fixture(commit, file))?;
        let link = open_line(&fixture(commit, links), index);
        assert_eq!(saved.record, link.record, "{commit}/{file}");
        assert_eq!(saved.scenario.setup, link.scenario.setup, "{commit}/{file}");
    }
    Ok(())
}

#[test]
fn embed_codes_hold_the_run_of_the_tour() -> Result<()> {
    for commit in [WITH_TICKETS, WITH_PD_MEMBERS, V0_2_0, V0_3_0] {
        let tour = open_line(&fixture(commit, "links.txt"), 0);
        let codes = fixture(commit, "embed-codes.txt");
        let addresses: Vec<_> = codes.split("https://example.org/live.html").skip(1).collect();
        assert_eq!(addresses.len(), 2, "one for HTML, and one for Markdown");
        for address in addresses {
            let (link, _poster) = address.split_once('&').context("a poster follows the link")?;
            assert_eq!(SavedRun::from_link(link)?, tour);
        }
    }
    Ok(())
}

fn handout(commit: &str, file: &str) -> Handout {
    Handout::from_file_or_link(fixture(commit, file).trim()).expect(file)
}

#[test]
fn own_lessons_and_the_own_course_of_89868bde_open_as_files_and_links() -> Result<()> {
    let own = "Retire a store: <old> & \"new\"";
    let lesson = Lesson::parse(&fixture(WITH_TICKETS, "own-lesson.scn"))?.scenario(0)?;
    assert_eq!(lesson.title.en, own);
    assert_eq!(handout(WITH_TICKETS, "own-lesson-link.txt").lessons()[0].scenario(0)?, lesson);
    let drafted = Lesson::parse(&fixture(WITH_TICKETS, "lesson-from-run.scn"))?;
    assert_eq!(drafted.scenario(0)?.title.en, "Draft from a run");

    for file in ["own-course.txt", "own-course-link.txt"] {
        let Handout::Course(course) = handout(WITH_TICKETS, file) else {
            panic!("{file} is no course")
        };
        assert_eq!(course.title, "Storage on call: <A> & \"B\" 值班");
        let ids: Vec<_> = course.lessons.iter().map(Lesson::id).collect();
        assert_eq!(ids, ["majority", "retire-a-store", "scale-out"], "{file}");
        assert_eq!(course.lessons[1].scenario(0)?, lesson, "{file}");
    }
    Ok(())
}

#[test]
fn ticket_7_keeps_its_fault_and_its_stores() -> Result<()> {
    let drill = Drill::new(DrillKey::Ticket(7)).context("it is a drill")?;
    assert_eq!(drill.scenario.title.en, "Data disks are not mounted");
    let run = Run::at_exercise_start(drill.scenario);
    assert_eq!([17, 59].map(|id| is_running(&run, id)), [Some(false); 2]);
    Ok(())
}

/// Judges a commit's answers: its links, and then its two files.
fn judge_answers(commit: &str) -> ResultsTable {
    let mut answers = find_submissions(&fixture(commit, "hand-ins.txt"));
    for file in ["hand-in-own-lesson.scn", "hand-in-drill.scn"] {
        answers.push(Submission::from_file(file, &fixture(commit, file)));
    }

    let lessons = handout(commit, "own-course.txt").lessons().to_vec();
    let mut table = ResultsTable::new(AcceptedLessons::WithLibrary(lessons));
    for answer in &answers {
        table.add(answer);
    }
    table
}

/// The learner, the exercise, the result and the number of commands of each answer.
fn results(table: &ResultsTable) -> Vec<(&str, &str, Assessment, usize)> {
    let rows = table.rows().iter();
    rows.map(|row| (&*row.name, &*row.exercise.en, row.result, row.commands.len())).collect()
}

#[test]
fn answers_of_89868bde_keep_their_results() {
    let table = judge_answers(WITH_TICKETS);
    let (own, ticket) = ("Retire a store: <old> & \"new\"", "Data disks are not mounted");
    let expected = [
        ("learner-1", own, Assessment::Solved, 2),
        ("learner-1", ticket, Assessment::NotSolved, 4),
        ("learner-2", ticket, Assessment::Solved, 3),
        ("learner-2", own, Assessment::Solved, 2),
        ("learner-1", own, Assessment::Solved, 2),
        ("learner-2", ticket, Assessment::Solved, 3),
    ];
    assert_eq!(results(&table), expected);
    let reason = &table.rows()[1].reason.en;
    assert!(reason.contains("Stores were stopped, and their data is intact"), "{reason}");
}

/// The numbers of PD's members in the first cluster: 3 for `pd-3`.
fn pd_members(run: &Run) -> Vec<u64> {
    run.clusters()[0].cluster.pd().members().all().map(|member| member.0).collect()
}

#[test]
fn the_runbook_of_079480ee_and_its_console_run_keep_the_members_of_pd() -> Result<()> {
    let runbook = Scenario::parse("runbook.scn", &fixture(WITH_PD_MEMBERS, "runbook.scn"))?;
    assert_eq!(runbook.steps.len(), 3);
    assert!(runbook.to_string().contains("pd 3 zone z3"), "{runbook}");

    let saved = SavedRun::from_file("run", &fixture(WITH_PD_MEMBERS, "console-run.scn"))?;
    assert_eq!(saved.scenario.setup, runbook.setup);
    let run = Run::replay(saved.scenario, &saved.record)?;
    assert_eq!((run.now().0 / 1000, pd_members(&run)), (32, vec![1, 2]));
    Ok(())
}

#[test]
fn answers_of_079480ee_keep_their_results() -> Result<()> {
    let ticket = Drill::new(DrillKey::Ticket(30)).context("it is a drill")?.scenario.title.en;
    assert_eq!(ticket, "Disks are full");

    let table = judge_answers(WITH_PD_MEMBERS);
    let own = "Replace a member of PD: <old> & \"new\"";
    let expected = [
        ("learner-1", own, Assessment::Solved, 2),
        ("learner-1", &ticket, Assessment::NotSolved, 2),
        ("学员 2", own, Assessment::Solved, 2),
        ("学员 2", &ticket, Assessment::Solved, 2),
        ("learner-1", own, Assessment::Solved, 2),
        ("学员 2", &ticket, Assessment::Solved, 2),
    ];
    assert_eq!(results(&table), expected);
    let reason = &table.rows()[1].reason.en;
    assert!(reason.contains("A store has a slow disk"), "{reason}");
    Ok(())
}

#[test]
fn a_story_and_its_runs_have_the_same_cluster_and_layout() -> Result<()> {
    for (commit, story_file, file, seconds, stopped) in [
        (V0_2_0, "runbook.scn", "runbook-run.scn", 50, 3),
        (V0_2_0, "runbook.scn", "console-run.scn", 32, 2),
        (V0_3_0, "talk.scn", "talk-run.scn", 60, 3),
        (V0_3_0, "talk.scn", "console-run.scn", 31, 2),
    ] {
        let story = Scenario::parse(story_file, &fixture(commit, story_file))?;
        assert_eq!(story.steps.len(), 2);

        let saved = SavedRun::from_file(file, &fixture(commit, file))?;
        assert_eq!(saved.scenario.setup, story.setup, "{commit}/{file}");
        assert_eq!(saved.scenario.layout, story.layout, "{commit}/{file}");

        let run = Run::replay(saved.scenario, &saved.record)?;
        assert_eq!(releases(&run), ["8.5.8"], "{commit}/{file}");
        assert_eq!((run.now().0 / 1000, is_running(&run, stopped)), (seconds, Some(false)));
    }
    Ok(())
}

#[test]
fn the_shared_talk_of_bf39e856_keeps_its_title_layout_and_leader() -> Result<()> {
    let run = replay_line(&fixture(V0_3_0, "links.txt"), 1)?;

    assert_eq!(run.scenario().title.en, "A silent voter: <3> & \"two left\"");
    assert_eq!(run.scenario().layout, scenario::story::StoryLayout::Talk);
    let leader = run.clusters()[0].cluster.leader_of(sim::RegionId(30)).context("it is led")?;
    assert_eq!(leader.store(), sim::StoreId(2));
    Ok(())
}

#[test]
fn own_lessons_and_courses_since_079480ee_open_as_files_and_links() -> Result<()> {
    for (commit, lesson_lines, course_title, lesson_ids) in [
        (
            WITH_PD_MEMBERS,
            &["title en Replace a member of PD: <old> & \"new\""][..],
            "PD on call: <A> & \"B\" 值班",
            &["cluster-parts", "replace-a-pd-member", "first-five-minutes"][..],
        ),
        (
            V0_2_0,
            &["keep given-up stores stopped"],
            "Recovery: <A> & \"B\" 值班",
            &["unsafe-recovery", "give-up-two-stores"],
        ),
        (
            V0_3_0,
            &[
                "title en Restart a store: <old> & \"new\"",
                "hint en The disks are intact.",
                "hint en Start the nodes with TiUP.",
                "keep voters at least 3",
            ],
            "Restarts: <A> & \"B\" 值班",
            &["restart-a-store", "bring-it-back"],
        ),
    ] {
        let lesson = Lesson::parse(&fixture(commit, "own-lesson.scn"))?.scenario(0)?;
        for line in lesson_lines {
            assert!(lesson.to_string().contains(&format!("{line}\n")), "no `{line}` in {lesson}");
        }
        assert_eq!(handout(commit, "own-lesson-link.txt").lessons()[0].scenario(0)?, lesson);

        for file in ["own-course.txt", "own-course-link.txt"] {
            let Handout::Course(course) = handout(commit, file) else {
                bail!("{commit}/{file} is no course");
            };
            assert_eq!(course.title, course_title);
            let ids: Vec<_> = course.lessons.iter().map(Lesson::id).collect();
            assert_eq!(ids, lesson_ids, "{commit}/{file}");
            let own = course.lessons.iter().find(|own| own.id() == lesson.id).context(file)?;
            assert_eq!(own.scenario(0)?, lesson, "{commit}/{file}");
        }
    }
    Ok(())
}

#[test]
fn ticket_10_keeps_its_fault_and_its_stores() -> Result<()> {
    let drill = Drill::new(DrillKey::Ticket(10)).context("it is a drill")?;
    assert_eq!(drill.scenario.title.en, "Stores have lost their data for good");

    let run = Run::at_exercise_start(drill.scenario);
    assert_eq!([44, 18].map(|id| is_running(&run, id)), [Some(false); 2]);
    Ok(())
}

#[test]
fn answers_of_dac5397d_keep_their_results() {
    let table = judge_answers(V0_2_0);

    let own = "Give up two stores: <old> & \"lost\"";
    let ticket = "Stores have lost their data for good";
    let expected = [
        ("learner-1", ticket, Assessment::NotSolved, 2),
        ("学员 2", own, Assessment::Solved, 1),
        ("学员 2", ticket, Assessment::Solved, 1),
        ("学员 2", own, Assessment::Solved, 1),
        ("学员 2", ticket, Assessment::Solved, 1),
    ];
    assert_eq!(results(&table), expected);
    let reason = &table.rows()[0].reason.en;
    assert!(reason.contains("was started (store 44)"), "{reason}");
}

#[test]
fn saved_drills_open_in_their_revision() -> Result<()> {
    let typed = SavedRun::from_file("run", &fixture(V0_2_0, "dead-learners-run.scn"))?;
    let linked = |commit, index| open_line(&fixture(commit, "hand-ins.txt"), index);

    for (saved, id, revision) in [
        (typed, "drill-dead-learners", 4),
        (linked(V0_2_0, 0), "drill-disks-lost", 4),
        (linked(V0_3_0, 1), "drill-disks-lost", 5),
    ] {
        assert_eq!(saved.scenario.id, id);
        assert_eq!(scenario::revision::number_of(&saved.scenario), Some(revision), "{id}");
    }
    Ok(())
}

#[test]
fn links_of_8ea83bac_keep_their_commands_in_one_release() -> Result<()> {
    let links = fixture(V0_4_0, "links.txt");
    for (index, id, names, seconds, store, running) in [
        (0, "pd-9624", ["8.5.2", "8.5.5"], 1994, 4, [false, true]),
        (2, "playground", ["8.5.2", "8.5.8"], 82, 2, [true, false]),
    ] {
        let run = replay_line(&links, index)?;
        assert_eq!((run.scenario().id.as_str(), releases(&run)), (id, names.to_vec()));
        assert_eq!(scenario::revision::number_of(run.scenario()), Some(2), "{id}");
        assert_eq!(run.now().0 / 1000, seconds, "{id}");

        let stores = run.clusters().iter().map(|side| side.cluster.store(sim::StoreId(store)));
        let found: Vec<bool> = stores.flatten().map(|store| store.is_running()).collect();
        assert_eq!(found, running, "{id}");
    }

    let begun = replay_line(&links, 1)?;
    assert_eq!((releases(&begun), begun.now().0 / 1000), (vec!["8.5.8", "master"], 660));
    assert_eq!(scenario::revision::number_of(begun.scenario()), Some(2));
    assert_eq!(
        [0, 1].map(|cluster| begun.attempt(cluster).map(|attempt| attempt.command_count)),
        [Some(1), Some(0)]
    );
    Ok(())
}

#[test]
fn the_story_of_8ea83bac_begins_with_a_setup_step() -> Result<()> {
    let story = Scenario::parse("story.scn", &fixture(V0_4_0, "setup-story.scn"))?;

    assert_eq!(story.title.en, "Night shift: <store 3> & \"setup\"");
    assert_eq!((story.steps.len(), story.setup_steps().len()), (3, 1));
    Ok(())
}

#[test]
fn the_answers_since_8ea83bac_keep_their_results_as_link_and_file() {
    for commit in [V0_4_0, V0_6_0] {
        let mut answers = find_submissions(&fixture(commit, "hand-in.txt"));
        answers.push(Submission::from_file("hand-in.scn", &fixture(commit, "hand-in.scn")));
        let mut table = ResultsTable::new(AcceptedLessons::WithLibrary(Vec::new()));
        for answer in &answers {
            table.add(answer);
        }

        assert_eq!(results(&table), [("learner-1", "Scale out", Assessment::Solved, 3); 2]);
        let details: Vec<_> =
            table.rows().iter().map(|row| (row.hints, row.duplicate_of)).collect();
        assert_eq!(details, [(1, None), (1, Some(1))], "{commit}");
        assert_eq!(open_line(&fixture(commit, "hand-in.txt"), 0).scenario.variant, 2850);
    }
}

#[test]
fn links_of_dd354009_say_whether_their_exercise_is_open() -> Result<()> {
    let links = fixture(V0_6_0, "links.txt");
    for (index, id, names, seconds, status) in [
        (0, "pd-10350", ["8.5.8", "master"], 633, ExerciseStatus::Closed),
        (1, "pd-9624", ["8.5.2", "8.5.5"], 1963, ExerciseStatus::Open),
    ] {
        let run = replay_line(&links, index)?;
        assert_eq!((run.scenario().id.as_str(), releases(&run)), (id, names.to_vec()));
        assert_eq!(scenario::revision::number_of(run.scenario()), Some(2), "{id}");
        assert_eq!((run.now().0 / 1000, run.record().exercise), (seconds, Some(status)), "{id}");
    }

    let closed = replay_line(&links, 0)?;
    let stores = closed.clusters().iter().filter_map(|side| side.cluster.store(sim::StoreId(5)));
    assert_eq!(stores.map(|store| store.is_running()).collect::<Vec<_>>(), [false, false]);
    Ok(())
}

#[test]
fn the_stories_since_dd354009_keep_their_title_and_steps() -> Result<()> {
    for commit in [V0_6_0, V0_7_0] {
        let story = Scenario::parse("story.scn", &fixture(commit, "story.scn"))?;

        assert_eq!(story.title.en, "Night shift: <store 3> & \"café\"");
        assert_eq!((story.steps.len(), story.setup_steps().len()), (2, 0));
    }
    Ok(())
}

#[test]
fn links_and_files_since_bf3e6be5_hold_the_same_runs() -> Result<()> {
    let tombstone = "live-store-tombstone";
    for (commit, index, file, id, revision, names, seconds) in [
        (V0_7_0, 0, "cure-live-store-tombstone.scn", tombstone, 2, &["8.5.2"][..], 553),
        (V0_7_0, 1, "cure-pd-5044.scn", "pd-5044", 2, &["before-6.1.0"], 623),
        (V0_7_0, 2, "pd-10924.scn", "pd-10924", 3, &["8.5.8", "master"], 60),
        (V0_9_0, 0, "cure-live-store-tombstone.scn", tombstone, 3, &["8.5.2"], 652),
        (V0_9_0, 2, "only-the-fix.scn", "pd-6107", 4, &["6.5.0"], 1546),
    ] {
        let links = fixture(commit, "links.txt");
        let run = replay_line(&links, index)?;
        assert_eq!((run.scenario().id.as_str(), releases(&run)), (id, names.to_vec()));
        assert_eq!(scenario::revision::number_of(run.scenario()), Some(revision), "{id}");
        assert_eq!(run.now().0 / 1000, seconds, "{id}");

        let saved = SavedRun::from_file(file, &fixture(commit, file))?;
        assert_eq!(saved.record.inputs, open_line(&links, index).record.inputs, "{id}");
        // A file has the prose of the version that saved it, so only its script is compared.
        let [in_file, in_link] =
            [saved.scenario, run.scenario().clone()].map(scenario::revision::essential_script);
        assert_eq!(in_file, in_link, "{id}");
    }
    Ok(())
}

#[test]
fn patched_releases_of_66e96601_keep_their_behaviors() -> Result<()> {
    let custom = replay_line(&fixture(V0_9_0, "links.txt"), 1)?;
    assert_eq!((custom.now().0, is_running(&custom, 1)), (60_000, Some(false)));
    let saved = SavedRun::from_file("behaviors.scn", &fixture(V0_9_0, "behaviors.scn"))?;
    let from_file = Run::replay(saved.scenario, &saved.record)?;
    let patched = |run: &Run| run.clusters()[1].cluster.behaviors();
    let expected = ReleaseBehaviors {
        show_words: release::ShowWords::CreatedRegions,
        empty_store: release::EmptyStore::ByCachedSize,
        available_when: release::AvailableWhen::OneReplicaCountingAll,
        disconnected_peers: release::DisconnectedPeers::ReplacedIfPending,
        single_replica: release::SingleReplica::ReplacedAnywhere,
        ..Release::V6_5_0.behaviors()
    };
    assert_eq!([patched(&custom), patched(&from_file)], [expected; 2]);

    let only_pd_5045 = ReleaseBehaviors {
        tiflash_reports: release::TiflashReports::Collected,
        ..Release::Before6_1_0.behaviors()
    };
    let fixed = Release::V8_5_5.behaviors();
    let only_learner_fixes = ReleaseBehaviors {
        orphaned_peers: fixed.orphaned_peers,
        learners_on_demotion: fixed.learners_on_demotion,
        ..Release::V8_5_2.behaviors()
    };
    for (index, seconds, expected) in [(0, 230, only_pd_5045), (1, 1963, only_learner_fixes)] {
        let run = replay_line(&fixture(V0_9_0, "fix-links.txt"), index)?;
        assert_eq!((run.now().0 / 1000, patched(&run)), (seconds, expected));
    }
    Ok(())
}

#[test]
fn short_addresses_of_bf3e6be5_play_their_cures() -> Result<()> {
    let titles = [
        "Erase the record of store 6, and start it",
        "Add the TiFlash replicas by hand",
        "Keep the replicas in three zones",
        "Add stores, but no location labels",
        "Upgrade, and do nothing else",
    ];
    check_cure_links(V0_7_0, &titles)
}

#[test]
fn short_addresses_of_66e96601_play_their_cures() -> Result<()> {
    let titles = [
        "Restart store 1",
        "Erase the record of store 6, and start it",
        "Keep the replicas in three zones",
        "Transfer the PD leader, and recover again",
        "Restart the stores that ask",
        "Run unsafe recovery again",
        "Move the leaders to the other healthy replica",
        "Restart the other stores",
    ];
    check_cure_links(V0_9_0, &titles)
}

/// Checks that the lines of a commit's `cure-links.txt` play the cures with these titles.
fn check_cure_links(commit: &str, titles: &[&str]) -> Result<()> {
    let addresses = fixture(commit, "cure-links.txt");
    for (index, &title) in titles.iter().enumerate() {
        let SavedRun { scenario, record, .. } = open_line(&addresses, index);
        let last_input = &record.inputs.last().context("the address has inputs")?.action;
        let RunInput::StartStep(step) = last_input else {
            bail!("{title}: the last input is {last_input:?}");
        };
        assert_eq!(scenario.steps[*step].title.en, title);
    }
    Ok(())
}

mod slow {
    use super::*;

    #[test]
    fn shared_tours_since_dac5397d_show_what_their_readmes_list() -> Result<()> {
        for (commit, index, id, revision, seconds) in [
            (V0_2_0, 0, "tour-replica", 3, 252),
            (V0_2_0, 1, "tour-no-slow-link", 2, 236),
            (V0_3_0, 0, "tour-replica", 3, 258),
        ] {
            let run = replay_line(&fixture(commit, "links.txt"), index)?;
            assert_eq!((run.scenario().id.as_str(), run.now().0 / 1000), (id, seconds));
            assert_eq!(scenario::revision::number_of(run.scenario()), Some(revision), "{id}");

            // These links were shared after the repair.
            if id == "tour-replica" {
                assert_eq!(releases(&run), ["8.5.2", "8.5.8"]);
                for cluster in summaries(&run) {
                    let stock = cluster.tables.iter().find(|table| table.name == "shop.stock");
                    assert!(stock.is_some_and(|table| table.available), "{commit}");
                }
            }
        }
        Ok(())
    }

    #[test]
    fn links_hold_the_runs_that_their_version_recorded() -> Result<()> {
        for commit in [OLD, RELEASED] {
            for File { path, text } in fixtures(commit, "links", 14) {
                // The front page adds the revision to the short addresses of the first commit.
                let text = if commit == OLD { text.replace("\n?", "\n?rev=1&") } else { text };
                let saved = open_line(&text, 1);
                assert_eq!(SavedRun::from_link(&saved.to_link())?.record, saved.record, "{path}");
                assert_eq!(SavedRun::from_file(&path, &saved.to_file())?, saved, "{path}");
                let SavedRun { scenario, record, viewed_at: looked_at } = saved;
                let mut found = vec![
                    format!("scenario {} seed {}", scenario.id, record.seed),
                    format!("inputs {} until {} ms", record.inputs.len(), record.until.0),
                ];
                found.extend(looked_at.map(|at| format!("looked at {} ms", at.0)));
                // `links.rs` replays the links of the release to their ends.
                let record =
                    if commit == OLD { record } else { record.truncated(sim::Millis(70_000)) };
                for world in Run::replay(scenario, &record)?.clusters() {
                    assert!(world.cluster.violations().is_empty(), "{path}");
                    found.push(world.release.map_or("a mixture", Release::name).to_owned());
                }
                // The fingerprints after the colons belong to that version's simulation.
                let text =
                    text.replace("\ndeeds", "\ninputs").replace("\n6.1.0-rc", "\nbefore-6.1.0");
                let recorded = text.lines().skip(2).filter_map(|line| line.split(':').next());
                assert_eq!(found, recorded.collect::<Vec<_>>(), "{path}");
            }
        }
        Ok(())
    }

    #[test]
    fn links_of_the_release_show_what_its_readme_lists() -> Result<()> {
        let links = fixture(RELEASED, "links.txt");
        let replay = |index| replay_line(&links, index);
        let (branch, own, carried) = (replay(0)?, replay(1)?, replay(2)?);
        assert_eq!([&branch, &own, &carried].map(|run| run.now().0 / 100), [7528, 400, 16298]);
        assert_eq!([&branch, &own, &carried].map(|run| run.clusters().len()), [3, 1, 2]);
        for (cluster, lacks_tiflash) in summaries(&branch).iter().zip([true, false, true]) {
            assert_eq!(cluster.recovery.stage, "Finished");
            let orders = cluster.affected_tables.iter().find(|table| table.name == "test.orders");
            let orders = orders.context("test.orders is affected")?;
            assert_eq!((orders.lost_writes > 0, orders.waits_for_tiflash), (true, lacks_tiflash));
        }
        assert_eq!([2, 7, 8].map(|id| is_running(&own, id)), [false, true, true].map(Some));
        assert!(summaries(&own)[0].tables.iter().any(|table| table.name == "test.items"));
        assert_eq!(carried.scenario().title.en, "Zone \"z1\" <lost> & found");
        assert_eq!(is_running(&carried, 12), Some(true));
        for cluster in summaries(&carried) {
            assert_eq!(cluster.recovery.stage, "Finished");
            assert_eq!(cluster.tables.iter().filter(|table| table.available).count(), 1);
        }
        Ok(())
    }

    #[test]
    fn links_of_89ff3086_show_what_its_readme_lists() -> Result<()> {
        let links = fixture(WITH_COURSE, "links.txt");
        let replay = |index| replay_line(&links, index);
        let (playground, own, short, story) = (replay(0)?, replay(1)?, replay(2)?, replay(3)?);
        for (run, id, names, seconds) in [
            (&playground, "playground", &["8.5.2", "8.5.8"][..], 128),
            (&own, "own-cluster", &["8.5.8"], 34),
            (&short, "pd-9624", &["8.5.2", "8.5.5"], 60),
            (&story, "tikv-18440", &["8.5.2", "8.5.8"], 315),
        ] {
            assert_eq!((run.scenario().id.as_str(), releases(run).as_slice()), (id, names));
            assert_eq!(run.now().0 / 1000, seconds, "{id}");
        }
        let typed = |run: &Run| {
            let own = run.issued().iter().filter(|issued| issued.origin.step().is_none());
            own.map(|issued| issued.request.to_string()).collect::<Vec<_>>()
        };

        assert_eq!([1, 2, 502].map(|id| is_running(&playground, id)), [Some(false); 3]);
        assert_eq!(typed(&playground).iter().filter(|it| it.starts_with("ALTER TABLE")).count(), 4);
        for (at, has_bug) in [true, false].into_iter().enumerate() {
            assert_eq!(summaries(&playground)[at].recovery.stage, "Finished");
            let cluster = &playground.clusters()[at].cluster;
            let stock = cluster.tidb().table("shop.stock").context("it has the table")?.id;
            let findings = Diagnosis::from_facts(&cluster.facts()).findings;
            let blocked = findings.into_iter().find(|finding| finding.code == Code::DeadLearner);
            assert_eq!(blocked.map(|finding| finding.tables), has_bug.then(|| vec![stock]));
        }

        assert_eq!(typed(&own).len(), 6);
        assert_eq!(typed(&own).iter().filter(|line| line.contains("--jq")).count(), 1);
        assert_eq!([2, 7].map(|id| is_running(&own, id)), [Some(false), Some(true)]);
        assert_eq!(story.step_at(story.now()), Some(6), "the seventh step");
        Ok(())
    }

    #[test]
    fn links_of_079480ee_show_what_its_readme_lists() -> Result<()> {
        let links = fixture(WITH_PD_MEMBERS, "links.txt");
        for (index, id, revision, seconds) in [
            (0, "tour-replica", Some(2), 224),
            (1, "tour-lookups", Some(3), 100),
            (2, "replace-pd", None, 120),
            (3, "tikv-17875", Some(3), 163),
            (4, "tikv-18197", Some(3), 90),
        ] {
            let run = replay_line(&links, index)?;
            assert_eq!((run.scenario().id.as_str(), run.now().0 / 1000), (id, seconds));
            assert_eq!(scenario::revision::number_of(run.scenario()), revision, "{id}");
        }

        let runbook = replay_line(&links, 2)?;
        assert_eq!((releases(&runbook), is_running(&runbook, 3)), (vec!["8.5.8"], Some(false)));
        assert_eq!(pd_members(&runbook), [1, 2, 4]);
        let proposal = replay_line(&links, 3)?;
        assert_eq!(releases(&proposal), ["8.5.2", "proposed"]);
        assert_eq!(is_running(&proposal, 1), Some(false));
        assert_eq!(releases(&replay_line(&links, 4)?), ["8.5.0", "8.5.2"]);
        Ok(())
    }
}
