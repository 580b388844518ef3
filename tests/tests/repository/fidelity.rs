//! These tests write the counts and the tables of incidents in FIDELITY.md and the README.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use scenario::{Run, library};
use sim::release::ReleaseBehavior;
use sim::{EventKind, Release, invariants};
use sim_checks::sweep::RandomPlan;
use sim_checks::sweep::convergence::SweepRun;
use sim_checks::sweep::summary::{Summary, TABLED, table};
use site::results::evidence::{ClaimSubject, EvidenceClaim, TrialResult, claims};
use tests::{golden, project};
use view::Lang;

const BEGIN: &str =
    "<!-- Written by tests/tests/repository/fidelity.rs; UPDATE_EXPECT=1 writes it anew. -->\n";
const BEGIN_EVIDENCE: &str =
    "<!-- Written from crates/site/evidence.txt; UPDATE_EXPECT=1 writes it anew. -->\n";
const BEGIN_INCIDENTS: &str =
    "<!-- UPDATE_EXPECT=1 adds new incidents. You may edit the last two columns. -->\n";
const END: &str = "<!-- End of what is written. -->";

/// How many seeds of the sweep are compared with the recorded findings. `cargo xtask sweep --table`
/// counts more of them for FIDELITY.md.
const SEEDS: u64 = 100;

fn counts() -> String {
    let mut out = String::from("\n| What | How many |\n|---|---|\n");
    let mut row = |what: &str, number: usize| {
        writeln!(out, "| {what} | {number} |").expect("a string takes all");
    };
    row("Releases, including `proposed`", Release::ALL.len());
    row("Behaviors that differ between releases", ReleaseBehavior::ALL.len());
    row("Incidents", library::incident_ids().count());
    row("Outcomes of incidents that tests check", expectations());
    row("Stages of unsafe recovery that the incidents reach, of 10", stages().len());
    row("Invariants that are checked in every run", invariants::ALL.len());
    row("Test cases of unsafe recovery in `tests/cases`", own_cases());
    out.push('\n');
    out
}

fn expectations() -> usize {
    let scenarios = library::incident_ids().filter_map(library::load);
    scenarios.map(|scenario| scenario.expectations.len()).sum()
}

/// Stages that some incident reaches under one of the releases it contrasts.
fn stages() -> BTreeSet<String> {
    let mut reached = BTreeSet::new();
    for scenario in library::incident_ids().filter_map(library::load) {
        let releases = scenario.releases;
        let mut run = Run::from_releases(scenario, &releases, None).expect("it is sound");
        run.run_to_end();
        for simulated in run.clusters() {
            for event in simulated.cluster.events() {
                if let EventKind::RecoveryStage { stage, .. } = &event.kind {
                    reached.insert(format!("{stage:?}"));
                }
            }
        }
    }
    reached
}

fn own_cases() -> usize {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("cases");
    let files = fs::read_dir(folder).expect("the folder is part of the project");
    let text = |file: std::io::Result<fs::DirEntry>| {
        fs::read_to_string(file.expect("it can be listed").path()).expect("it is text")
    };
    let cases = |text: String| -> usize {
        let json: serde_json::Value = serde_json::from_str(&text).expect("it is JSON");
        json["cases"].as_array().map_or(0, Vec::len)
    };
    files.map(text).map(cases).sum()
}

/// The departures that FIDELITY.md names above its table, and not in the rows.
const USUAL_DEPARTURES: [&str; 2] = [
    "The test used a TiKV store in place of TiFlash.",
    "The test applied the story’s consecutive SET TIFLASH REPLICA statements as one change.",
];
const USUAL_PROGRAMS: &str = "TiKV and PD 8.5.2";

/// A row for each incident, with its bug and dial, its fix, and the cures that were tried.
fn evidence_table() -> String {
    let mut out = String::from("\n| Incident | The bug | The fix | Repairs |\n|---|---|---|---|\n");
    for id in library::incident_ids() {
        let trials: Vec<_> = claims().iter().filter(|claim| claim.incident == id).collect();
        let shared = shared_departures(&trials);
        let of_bug = trials.iter().find(|claim| claim.subject == ClaimSubject::Bug);
        let row_programs = of_bug.map_or("", |claim| claim.programs.en.as_str());
        let row_programs = if row_programs.is_empty() { USUAL_PROGRAMS } else { row_programs };

        let mut bug = short_result(TrialResult::Modelled).to_owned();
        let mut fix = String::new();
        let mut cures = Vec::new();
        for claim in &trials {
            let account = trial_account(claim, row_programs, &shared);
            match claim.subject {
                ClaimSubject::Bug => bug = account,
                ClaimSubject::Dial(_) => bug += &format!(" **Dial:** {account}"),
                ClaimSubject::Fix => fix = account,
                ClaimSubject::Cure(number) => cures.push(format!("**{number}:** {account}")),
            }
        }

        let mut incident = format!("`{id}`");
        if row_programs != USUAL_PROGRAMS {
            incident += &format!(" ({row_programs})");
        }
        if !shared.is_empty() {
            incident += &format!(". In all runs: {}", shared.join(" "));
        }
        out += &format!("| {incident} | {bug} | {fix} | {} |\n", cures.join(" "));
    }
    out + "\n"
}

/// A result under a heading that already says "on a real cluster".
fn short_result(result: TrialResult) -> &'static str {
    match result {
        TrialResult::Reproduced => "Reproduced",
        TrialResult::Held => "Held",
        TrialResult::Worked => "Worked",
        TrialResult::WorkedInPart => "Worked in part",
        TrialResult::FailedToo => "Failed, as in the story",
        TrialResult::Modelled
        | TrialResult::AbsentLater
        | TrialResult::Agreed
        | TrialResult::Contradicted => result.label(Lang::En),
    }
}

/// The sentences on how a run departed from its story, without the usual ones.
fn departures(claim: &EvidenceClaim) -> Vec<&str> {
    let sentences = claim.departures.en.split_inclusive(". ").map(str::trim);
    sentences.filter(|sentence| !USUAL_DEPARTURES.contains(sentence)).collect()
}

/// The departures that several trials of an incident all have.
fn shared_departures<'a>(trials: &[&'a EvidenceClaim]) -> Vec<&'a str> {
    let [first, _, ..] = trials else { return Vec::new() };
    let mut shared = departures(first);
    shared.retain(|sentence| trials.iter().all(|claim| departures(claim).contains(sentence)));
    shared
}

/// A trial's result and what was seen, with the programs and departures that its row does not name.
fn trial_account(claim: &EvidenceClaim, row_programs: &str, shared: &[&str]) -> String {
    let mut account = short_result(claim.result).to_owned();
    if claim.has_other_timing {
        account += ", with other timing";
    }
    if !claim.programs.is_empty() && claim.programs.en != row_programs {
        account += &format!(" ({})", claim.programs.en);
    }
    account.push('.');

    let mut own_departures = departures(claim);
    own_departures.retain(|sentence| !shared.contains(sentence));
    // "Worked. The table got its replica." says the same twice.
    let is_success =
        matches!(claim.result, TrialResult::Worked | TrialResult::Held | TrialResult::AbsentLater);
    let has_remark = claim.seen.en.contains(". ") || !own_departures.is_empty();
    if !is_success || has_remark {
        account += &format!(" {}", claim.seen.en);
    }
    for sentence in own_departures {
        account += &format!(" {sentence}");
    }
    account
}

/// Puts `content` between the mark `begin` and the next end mark.
fn replace_marked(text: &str, begin: &str, content: &str) -> String {
    let (before, rest) = text.split_once(begin).expect("the place is marked");
    let (_, after) = rest.split_once(END).expect("the end is marked");
    format!("{before}{begin}{content}{END}{after}")
}

#[test]
fn the_readme_counts_the_reproduced_incidents() {
    let incidents = library::incident_ids().count();

    // The files are read now, because an update would undo any edit made since compiling.
    let read = |path| fs::read_to_string(project::root().join(path)).expect(path);
    let mut english = read("README.md");
    set_count(&mut english, " incidents](FIDELITY.md", incidents);
    expect_test::expect_file![project::root().join("README.md")].assert_eq(&english);

    let mut chinese = read("docs/zh/README.md");
    set_count(&mut chinese, " 个故障案例中的", incidents);
    expect_test::expect_file![project::root().join("docs/zh/README.md")].assert_eq(&chinese);

    let reproduced = count_claims(TrialResult::Reproduced);
    let words = format!("reproduced {reproduced} of the {incidents} incidents");
    assert!(english.replace('\n', " ").contains(&words), "the README does not say: {words}");
}

/// The totals above the table of evidence.
fn evidence_totals() -> String {
    let stories: Vec<_> = library::incident_ids().filter_map(library::load).collect();
    let incidents = stories.len();
    let reproduced = count_claims(TrialResult::Reproduced);
    let held = count_claims(TrialResult::Held);

    // An optional step that is marked `broken` shows what does not help, and is no cure.
    let steps = stories.iter().flat_map(|story| &story.steps);
    let cures = steps.filter(|step| step.optional && step.is_solution()).count();
    let worked = count_claims(TrialResult::Worked);
    let in_part = count_claims(TrialResult::WorkedInPart);
    let tried = worked + in_part;
    let listed =
        claims().iter().filter(|claim| matches!(claim.subject, ClaimSubject::Cure(_))).count();

    format!(
        "\nOf the {incidents} incidents, {reproduced} were reproduced, and the fixes of {held} \
         held. Of the {cures} repairs, {tried} were tried: {worked} worked, and {in_part} worked \
         in part.\nThe table has {listed} results for repairs, because it includes steps that a \
         story offers to show what does not help.\n"
    )
}

fn count_claims(result: TrialResult) -> usize {
    claims().iter().filter(|claim| claim.result == result && is_counted(claim)).count()
}

/// Whether the totals count a claim. They leave out the optional steps that are no cure.
fn is_counted(claim: &EvidenceClaim) -> bool {
    let ClaimSubject::Cure(number) = claim.subject else { return true };
    let story = library::load(claim.incident).expect("it is in the library");
    let mut optional = story.steps.iter().filter(|step| step.optional);
    optional.nth(number - 1).is_some_and(|step| step.is_solution())
}

/// Replaces the number that stands before `words`.
fn set_count(text: &mut String, words: &str, count: usize) {
    let end = text.find(words).expect(words);
    let start = text[..end].trim_end_matches(|c: char| c.is_ascii_digit()).len();
    text.replace_range(start..end, &count.to_string());
}

/// A row for each incident, with its deciding behaviors. A row that `text` already has keeps its
/// other cells, which may have been edited.
fn incident_table(text: &str) -> String {
    let mut out = String::from(
        "\n| Incident | Deciding behavior | Upstream change | Note |\n|---|---|---|---|\n",
    );
    for story in library::incident_ids().filter_map(library::load) {
        let fix = site::results::sides::recorded_fix(&story).expect(site::results::sides::OUTDATED);
        let deciding: Vec<String> =
            fix.behaviors.iter().map(|behavior| format!("`{}`", behavior.field())).collect();
        let pull_requests: Vec<_> =
            fix.changes(Lang::En).into_iter().flat_map(|change| change.pull_requests).collect();

        let start = format!("| `{}` | ", story.id);
        let row = text.lines().find_map(|line| line.strip_prefix(&start)?.split_once(" | "));
        let other_cells = match row {
            Some((_, cells)) => cells.to_owned(),
            None if fix.is_proposed() => "None: the fix is our proposal | |".to_owned(),
            None => format!("{} | |", pull_requests.join(", ")),
        };
        out += &format!("{start}{} | {other_cells}\n", deciding.join(", "));
    }
    out + "\n"
}

mod slow {
    use super::*;

    #[test]
    fn the_counts_and_the_evidence_are_those_of_the_code() {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../FIDELITY.md");
        let text = fs::read_to_string(&path).expect("it is part of the project");
        let with_counts = replace_marked(&text, BEGIN, &counts());
        let with_incidents = replace_marked(&with_counts, BEGIN_INCIDENTS, &incident_table(&text));
        let evidence = format!("{}{}", evidence_totals(), evidence_table());
        let now = replace_marked(&with_incidents, BEGIN_EVIDENCE, &evidence);
        expect_test::expect_file![path].assert_eq(&now);
    }

    #[test]
    fn the_first_seeds_of_the_sweep_find_what_is_recorded() {
        let swept = |release| {
            let mut summary = Summary::new(release);
            for seed in 0..SEEDS {
                summary.count(
                    seed,
                    &SweepRun::from_plan(&RandomPlan::for_release(seed, release)).findings,
                );
            }
            assert_eq!(summary.failures().count(), 0, "{summary}");
            summary
        };
        let summaries: Vec<Summary> = std::thread::scope(|scope| {
            let threads = TABLED.map(|release| scope.spawn(move || swept(release)));
            threads.into_iter().map(|thread| thread.join().expect("nothing fails")).collect()
        });
        golden::compare("sweep-findings.txt", &table(&summaries));
    }
}
