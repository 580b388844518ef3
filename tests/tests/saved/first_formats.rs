//! The two first formats are converted without a loss: their words, numbers, links and storage.

use std::collections::BTreeSet;

use anyhow::{Context, Result, bail};
use expect_test::expect_file;
use scenario::{OpenedRun, Run, RunInput, SavedRun, Scenario, migration};
use serde_json::Value;
use sim::Release;
use sim::release::ReleaseBehavior;
use tests::manifest::fixture;
use tests::project::{self, File};

const OLD: &str = "55eb78a";
const RELEASED: &str = "c5760fc";

/// Each release behavior with its values, in the order of the numbers that saved runs hold.
const FROZEN_BEHAVIORS: &str = include_str!("../../compat/behaviors.txt");

fn fixtures(commit: &str, folder: &str, count: usize) -> Vec<File> {
    let files = project::files(&format!("tests/compat/{commit}/{folder}"), "").expect(folder);
    assert_eq!(files.len(), count, "{commit}/{folder}");
    files
}

fn open_line(text: &str, index: usize) -> SavedRun {
    let link = text.lines().nth(index).expect("the line is there");
    OpenedRun::from_address(link).expect(link).expect(link).saved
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
                let scenario::ClusterConfig { release, behaviors, .. } =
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

mod slow {
    use super::*;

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
                for member in Run::replay(scenario, &record)?.clusters() {
                    assert!(member.cluster.violations().is_empty(), "{path}");
                    found.push(member.release.map_or("a mixture", Release::name).to_owned());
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
}
