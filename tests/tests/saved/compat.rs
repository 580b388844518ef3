//! The links and files of earlier versions hold what their manifests in `tests/compat` say.

use anyhow::{Context, Ok, Result};
use course::class::{AcceptedLessons, ResultsTable};
use course::drill::DrillKey;
use course::files::{Submission, find_submissions};
use course::{Drill, Handout, Lesson};
use scenario::{OpenedRun, Run, RunInput, SavedRun, Scenario, revision};
use serde_json::{Value, json};
use sim::Release;
use sim::health::{Code, Diagnosis};
use tests::manifest::{self, MANIFEST, Manifest, check_each, differences, fixture, strings};
use view::export::summary::ClusterSummary;

/// Opens a run file, or the link in a line of another file.
fn open(commit: &str, name: &str) -> Result<OpenedRun> {
    let text = fixture(commit, name);
    if name.ends_with(".scn") {
        return Ok(OpenedRun::from_file(name, &text)?);
    }
    Ok(OpenedRun::from_address(&text).context("the line is no link")?.expect(name))
}

fn open_run(commit: &str, name: &str) -> Result<SavedRun> {
    Ok(open(commit, name)?.saved)
}

/// Plays a run up to the moment that it shows.
fn replay(SavedRun { scenario, record, viewed_at }: SavedRun) -> Result<Run> {
    Ok(Run::replay(scenario, &record.truncated(viewed_at.unwrap_or(record.until)))?)
}

/// The library's revision that a scenario is. A file keeps the wording of the version that saved
/// it, and a rewording makes no revision.
fn revision_of(scenario: &Scenario) -> Option<u64> {
    revision::number_of(scenario).or_else(|| revision::number_of(&revision::original(scenario)?))
}

fn scenario_facts(scenario: &Scenario) -> Value {
    let manual = scenario.steps.first().map(|step| step.manual_before(1).collect::<Vec<_>>());
    let dial = scenario.dial.as_ref().map(|dial| {
        json!({
            "label": dial.label.en,
            "values": dial.values,
            "story": dial.values[dial.story_index],
            "goals": dial.goals.len(),
            "step": dial.cause_step.as_ref().map(|step| step.index + 1),
        })
    });
    json!({
        "id": scenario.id,
        "title": scenario.title.en,
        "revision": revision_of(scenario).map_or(json!("none"), Value::from),
        "variant": scenario.variant,
        "layout": format!("{:?}", scenario.layout),
        "cluster_name": scenario.cluster_name,
        "steps": scenario.steps.len(),
        "setup_steps": scenario.setup_steps().len(),
        "expectations": scenario.expectations.len(),
        "manual_before_second_line": manual,
        "dial": dial.unwrap_or(json!("none")),
        "text": scenario.to_string(),
    })
}

/// The facts of a run's scenario and of its present moment. Its clusters are `a`, `b` and so on.
fn run_facts(run: &Run) -> Value {
    let releases = run.clusters().iter().filter_map(|side| side.release);
    let typed = run.issued().iter().filter(|issued| issued.origin.step().is_none());

    let mut facts = scenario_facts(run.scenario());
    facts["releases"] = releases.map(Release::name).collect();
    facts["clusters"] = json!(run.clusters().len());
    facts["ms"] = json!(run.now().0);
    facts["seconds"] = json!(run.now().0 / 1000);
    facts["step"] = json!(run.step_at(run.now()).map(|index| index + 1));
    facts["exercise"] = json!(run.record().exercise.map(|status| format!("{status:?}")));
    facts["typed"] = typed.map(|issued| issued.request.to_string()).collect();
    for (index, name) in (0..run.clusters().len()).zip(["a", "b", "c", "d"]) {
        facts[name] = cluster_facts(run, index);
    }
    facts
}

fn cluster_facts(run: &Run, index: usize) -> Value {
    let cluster = &run.clusters()[index].cluster;
    let summary = ClusterSummary::new(cluster, None);
    let mut findings = Diagnosis::from_facts(&cluster.facts()).findings;
    findings.retain(|finding| finding.code == Code::DeadLearner);
    let blocked_tables = findings.iter().map(|finding| {
        let tables = cluster.tidb().tables().filter(|table| finding.tables.contains(&table.id));
        tables.map(|table| table.name.as_str()).collect::<Value>()
    });

    let mut facts = json!({
        "recovery": summary.recovery.stage,
        "commands": run.attempt(index).map(|attempt| attempt.command_count),
        "pd_members": cluster.pd().members().all().map(|member| member.0).collect::<Value>(),
        "pd_stores": cluster.pd().stores().keys().map(|store| store.0).collect::<Value>(),
        "available_tables": summary.tables.iter().filter(|table| table.available).count(),
        "tables_of_dead_learners": blocked_tables.collect::<Value>(),
    });
    for store in cluster.stores() {
        facts["running"][store.id().0.to_string()] = json!(store.is_running());
    }
    for region in run.scenario().setup.regions.iter().map(|setup| setup.region.id) {
        let leader = cluster.leader_of(region).map(|leader| leader.store().0);
        facts["leader"][region.0.to_string()] = json!(leader);
    }
    for table in &summary.tables {
        facts["available"][&table.name] = json!(table.available);
    }
    for table in &summary.affected_tables {
        facts["affected"][&table.name] =
            json!({ "lost_writes": table.lost_writes > 0, "waits": table.waits_for_tiflash });
    }
    facts
}

#[test]
fn each_fixture_is_named_in_its_manifest() {
    let mut faults = Vec::new();
    for commit in manifest::commits() {
        let Manifest { file_count, entries } = Manifest::read(&commit);
        let mut inputs = vec!["README.md".to_owned()];
        for entry in &entries {
            for (key, value) in entry.table.as_object().expect("it is a table") {
                if key != "expect" {
                    inputs.extend(strings(value).into_iter().map(str::to_owned));
                }
            }
            if entry.kind == "recorded_calls" {
                inputs.push(entry.text());
            }
        }
        let names: Vec<&str> =
            inputs.iter().flat_map(|input| input.split([' ', '\t', '\n', ':'])).collect();

        let mut files = manifest::files(&commit);
        files.retain(|file| file != MANIFEST);
        if files.len() as u64 != file_count {
            faults.push(format!("{commit} has {} fixtures, not {file_count}", files.len()));
        }
        for file in &files {
            // A folder's name stands for all files in it.
            if !names.iter().any(|name| file == name || file.starts_with(&format!("{name}/"))) {
                faults.push(format!("add an entry for {file} to {commit}/{MANIFEST}"));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn an_expectation_fails_on_a_wrong_missing_or_additional_value() {
    let found = json!({ "id": "scale-in", "stores": [1, 2] });
    let right = json!({ "id": { "has": "scale", "lacks": ["out"] }, "stores": [1, 2] });
    assert_eq!(differences("", &right, &found), [""; 0]);

    for wrong in [
        Value::Null,
        json!({ "id": "scale" }),
        json!({ "id": { "has": ["scale", "out"] } }),
        json!({ "id": { "lacks": "scale" } }),
        json!({ "stores": { "has": 3 } }),
        json!({ "stores": [1] }),
        json!({ "stores": [1, 3] }),
        json!({ "title": { "lacks": "scale" } }),
    ] {
        assert_eq!(differences("", &wrong, &found).len(), 1, "{wrong}");
    }
}

#[test]
fn scenario_files_open_whole() {
    check_each("scenario", |entry| {
        Ok(scenario_facts(&Scenario::parse(&entry.from, &entry.text())?))
    });
}

#[test]
fn runs_open_and_equal_their_copies() {
    check_each("run", |entry| {
        let OpenedRun { saved: run, screen, .. } = open(&entry.commit, &entry.from)?;
        let mut facts = scenario_facts(&run.scenario);
        facts["view"] = json!(screen.view);
        facts["screen"] = json!(screen.to_string());
        facts["names_a_moment"] = json!(run.viewed_at.is_some());
        if let Some(last) = run.record.inputs.last()
            && let RunInput::StartStep(index) = last.action
        {
            facts["ends_with_step"] = json!(run.scenario.steps[index].title.en);
        }

        if let Some(name) = entry.get("copy") {
            let copy = open_run(&entry.commit, name)?;
            // A file has the prose of the version that saved it, which its script leaves out.
            let script = |saved: &SavedRun| revision::essential_script(saved.scenario.clone());
            facts["same"] = json!({
                "record": copy.record == run.record,
                "inputs": copy.record.inputs == run.record.inputs,
                "moment": copy.viewed_at == run.viewed_at,
                "setup": copy.scenario.setup == run.scenario.setup,
                "layout": copy.scenario.layout == run.scenario.layout,
                "script": script(&copy) == script(&run),
            });
        }
        Ok(facts)
    });
}

#[test]
fn patched_releases_keep_their_behaviors() {
    check_each("patch", |entry| {
        let run = replay(open_run(&entry.commit, &entry.from)?)?;
        let is_named = |release: &Release| Some(release.name()) == entry.get("release");
        let release = Release::ALL.into_iter().find(is_named).context("no such release")?;
        let [original, patched] = [release.behaviors(), run.clusters()[1].cluster.behaviors()]
            .map(|behaviors| format!("{behaviors:#?}"));
        let mut changes: Vec<_> = patched.lines().filter(|line| !original.contains(line)).collect();
        changes.sort();

        let mut facts = run_facts(&run);
        facts["changes"] = changes.iter().map(|line| line.trim_matches([' ', ','])).collect();
        Ok(facts)
    });
}

#[test]
fn embed_codes_hold_their_run() {
    check_each("embed_code", |entry| {
        let run = open_run(&entry.commit, entry.get("run").context("no `run`")?)?;
        let mut matches = Vec::new();
        for address in entry.text().split("https://example.org/live.html").skip(1) {
            let (link, _poster) = address.split_once('&').context("a poster follows the link")?;
            matches.push(SavedRun::from_link(link)? == run);
        }
        Ok(json!({ "addresses_hold_the_run": matches }))
    });
}

fn open_handout(text: &str) -> Handout {
    Handout::from_file_or_link(text.trim()).expect("the lesson or course opens")
}

#[test]
fn own_lessons_and_courses_open_as_files_and_links() {
    check_each("handout", |entry| {
        let own = Lesson::parse(&entry.text_of("lesson").context("no `lesson`")?)?.scenario(0)?;
        let handout = open_handout(&entry.text());
        let included = handout.lessons().iter().find(|lesson| lesson.id() == own.id);
        assert_eq!(included.context("it lacks the lesson")?.scenario(0)?, own);

        let mut facts = scenario_facts(&own);
        facts["lessons"] = handout.lessons().iter().map(Lesson::id).collect();
        if let Handout::Course(course) = &handout {
            facts["course_title"] = json!(course.title);
        }
        Ok(facts)
    });
}

#[test]
fn tickets_keep_their_fault_and_their_stores() {
    check_each("drill", |entry| {
        let (name, seed) = entry.from.split_once(' ').context("write `ticket NUMBER`")?;
        let drill = DrillKey::parse(name, seed).and_then(Drill::new).context("no such drill")?;
        Ok(run_facts(&Run::at_exercise_start(drill.scenario)))
    });
}

mod slow {
    use super::*;

    #[test]
    fn runs_replay_to_the_state_that_they_showed() {
        check_each("replay", |entry| {
            Ok(run_facts(&replay(open_run(&entry.commit, &entry.from)?)?))
        });
    }

    #[test]
    fn answers_keep_their_results() {
        check_each("answers", |entry| {
            let mut answers = find_submissions(&entry.text());
            for file in strings(&entry.table["files"]) {
                answers.push(Submission::from_file(file, &fixture(&entry.commit, file)));
            }
            let lessons =
                |key| entry.text_of(key).map(|text| open_handout(&text).lessons().to_vec());
            let mut table = ResultsTable::new(match lessons("only_lesson") {
                Some(lessons) => AcceptedLessons::Only(lessons),
                None => AcceptedLessons::WithLibrary(lessons("course").unwrap_or_default()),
            });

            let mut rows = Vec::new();
            for answer in &answers {
                table.add(answer);
                let scenario =
                    &answer.opened.as_ref().ok().context("it does not open")?.saved.scenario;
                let row = table.rows().last().context("it has no row")?;
                rows.push(json!({
                    "name": row.name,
                    "id": scenario.id,
                    "variant": scenario.variant,
                    "title": row.exercise.en,
                    "result": format!("{:?}", row.result),
                    "commands": row.commands.len(),
                    "hints": row.hints,
                    "reason": row.reason.en,
                    "duplicate_of": row.duplicate_of.map_or(json!("none"), Value::from),
                }));
            }
            Ok(rows.into())
        });
    }
}
