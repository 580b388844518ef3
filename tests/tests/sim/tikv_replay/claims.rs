//! Holds each claim of `crates/site/evidence.txt`, and those of `docs/findings`, against its
//! recording and against the story as it is today. Only the dials are simulated here.

use anyhow::{Context, Result, bail, ensure};
use commands::Request;
use scenario::story::Dial;
use scenario::{Scenario, Step, library};
use site::results::evidence::{
    ClaimSubject, Evidence, EvidenceClaim, ObservedLine, PrintedText, TrialResult, claims,
};
use tests::project;

use super::recording::{Recording, has_line, read_file, read_transcript};

/// Runs a check on each claim and its story, and reports all that fail.
fn check_each_claim(check: impl Fn(&EvidenceClaim, &Scenario) -> Result<()>) {
    let mut faults = Vec::new();
    for claim in claims() {
        let story = library::load(claim.incident).expect(claim.incident);
        if let Err(error) = check(claim, &story) {
            faults.push(format!("{}, {:?}: {error}", claim.incident, claim.subject));
        }
    }
    assert!(faults.is_empty(), "in crates/site/evidence.txt:\n{}", faults.join("\n"));
}

/// The story's dial, and the index of one of its values.
fn dial_value<'a>(story: &'a Scenario, value: &str) -> Result<(&'a Dial, usize)> {
    let dial = story.dial.as_deref().context("the story has no dial")?;
    Ok((dial, dial.values.iter().position(|known| known == value).context("no such value")?))
}

/// The story's steps that play a subject.
fn subject_steps(story: &Scenario, subject: ClaimSubject) -> Result<Vec<Step>> {
    let (cures, plot): (Vec<Step>, Vec<Step>) =
        story.steps.iter().cloned().partition(|step| step.optional);
    Ok(match subject {
        ClaimSubject::Bug | ClaimSubject::Fix => plot,
        ClaimSubject::Dial(value) => {
            let (dial, index) = dial_value(story, value)?;
            dial.scenario_at(index, story).steps
        }
        ClaimSubject::Cure(number) => vec![cures.get(number - 1).context("no such cure")?.clone()],
    })
}

/// The wanted requests of some steps, and the `manual` commands among them, in their order.
fn printed_lines(steps: &[Step], is_wanted: fn(&Request) -> bool) -> Vec<String> {
    // A story's `manual` command can be an ordinary one in its recording.
    let print_manual = |typed: &str| {
        commands::parse(typed).map_or(typed.to_owned(), |request| request.to_string())
    };
    let mut printed = Vec::new();
    for step in steps {
        for (index, line) in step.lines.iter().enumerate() {
            printed.extend(step.manual_before(index).map(print_manual));
            if is_wanted(&line.request) {
                printed.push(line.request.to_string());
            }
        }
        printed.extend(step.manual_before(step.lines.len()).map(print_manual));
    }
    printed
}

/// A cure's checksum also covers the story before it. Waits count: in tikv#18440, only a wait
/// separates the second cure from the commands that fail.
fn checksum(story: &Scenario, subject: ClaimSubject) -> Result<String> {
    let mut steps = Vec::new();
    if let ClaimSubject::Cure(_) = subject {
        steps = subject_steps(story, ClaimSubject::Bug)?;
    }
    steps.extend(subject_steps(story, subject)?);
    let lines = printed_lines(&steps, |request| !matches!(request, Request::Query(_)));
    Ok(site::digest(lines.join("\n").as_bytes())[..12].to_owned())
}

/// The commands of some steps that change the cluster, without the first of each departure.
fn commands_without(steps: &[Step], departures: &[&str]) -> Result<Vec<String>> {
    let mut commands = printed_lines(steps, |request| matches!(request, Request::Command(_)));
    for departure in departures {
        let index = commands.iter().position(|command| command == departure);
        commands.remove(index.with_context(|| format!("{departure} is not in {commands:#?}"))?);
    }
    Ok(commands)
}

/// Checks that a trial typed these commands in their order. Its cluster has other addresses and
/// IDs, so only the words before the first flag or number are compared.
fn check_typed_in_order(commands: &[String], transcript: &str) -> Result<()> {
    let mut typed = transcript.lines().filter(|line| line.starts_with("$ "));
    for command in commands {
        let is_name = |word: &&str| !word.starts_with('-') && !word.contains(char::is_numeric);
        let words = command.trim_start_matches("pd-ctl ").split(' ').take_while(is_name);
        let name = words.collect::<Vec<_>>().join(" ");
        ensure!(typed.any(|line| line.contains(&name)), "the trial lacks {command}");
    }
    Ok(())
}

#[test]
fn no_claim_outlives_the_commands_that_it_is_about() {
    check_each_claim(|claim, story| {
        let found = checksum(story, claim.subject)?;
        ensure!(
            found == claim.proof.checksum,
            "the commands have changed, and their checksum is now {found}. \
             Record them again on real TiKV and PD, or withdraw the claim"
        );
        Ok(())
    });
}

#[test]
fn a_checksum_follows_the_commands_and_waits_of_its_subject() -> Result<()> {
    let text = library::source_text("pd-10924").context("it is in the library")?;
    let original = Scenario::parse("original", text)?;
    for (from, to, changes_bug, changes_cure) in [
        (" en ", " en Reworded ", false, false),
        ("    pd-ctl operator show\n", "", false, false),
        ("store delete 3", "store delete 2", true, true),
        ("wait 19s", "wait 9s", true, true),
        ("add-learner 50", "add-learner 60", false, true),
    ] {
        ensure!(text.contains(from), "{from}");
        let changed = Scenario::parse("changed", &text.replace(from, to))?;
        let differs =
            |subject| anyhow::Ok(checksum(&changed, subject)? != checksum(&original, subject)?);
        assert_eq!(differs(ClaimSubject::Bug)?, changes_bug, "{from}");
        assert_eq!(differs(ClaimSubject::Cure(1))?, changes_cure, "{from}");
    }
    Ok(())
}

#[test]
fn each_recording_has_the_commands_of_its_subject_apart_from_the_stated_departures() {
    check_each_claim(|claim, story| {
        let proof = &claim.proof;
        let in_story = commands_without(&subject_steps(story, claim.subject)?, &proof.story_only)?;
        if let Some(trial) = proof.trial {
            return check_typed_in_order(&in_story, &read_transcript(trial)?);
        }

        let recorded = Recording::read(proof.recording)?.scenario;
        let steps: Vec<Step> =
            proof.steps().map(|number| recorded.steps[number - 1].clone()).collect();
        let in_run = commands_without(&steps, &proof.run_only)?;
        ensure!(in_story == in_run, "the story has {in_story:#?}, but the run had {in_run:#?}");

        let is_same = proof.story_only.is_empty() && proof.run_only.is_empty();
        ensure!(is_same || !claim.departures.is_empty(), "no departure tells the reader");
        Ok(())
    });
}

#[test]
fn each_recording_shows_what_is_claimed() {
    check_each_claim(|EvidenceClaim { proof, .. }, _| {
        for ObservedLine { recording, step, text } in &proof.shows {
            ensure!(has_line(recording, *step, text)?, "{recording}/{step} lacks: {text}");
        }
        for PrintedText { trial, text } in &proof.prints {
            ensure!(read_transcript(trial)?.contains(text), "{trial} lacks: {text}");
        }
        if let Some(trial) = proof.trial {
            ensure!(proof.prints.iter().any(|part| part.trial == trial), "nothing is quoted");
            return Ok(());
        }
        let end = (proof.recording, *proof.steps().end());
        let shows_end = proof.shows.iter().any(|line| (line.recording, line.step) == end);
        ensure!(shows_end, "no line shows how its last step ended");
        Ok(())
    });
}

fn programs_of_recording(recording: &str, story: &Scenario) -> Result<String> {
    let case = read_file(recording, "case.scn")?;
    let builds = case.lines().find_map(|line| line.strip_prefix("#! programs "));
    // The runs in `tikv` have no such line.
    let builds = builds.unwrap_or("tikv-852 pd-v8.5.2").replace("tikv-852", "tikv-v8.5.2");
    let (tikv, pd) = builds.split_once(" pd-v").context("its PD was no release")?;
    Ok(match tikv.strip_prefix("tikv-v") {
        Some(tikv) if tikv == pd => format!("TiKV and PD {pd}"),
        Some(tikv) => format!("PD {pd}; TiKV {tikv}"),
        None if story.faulty_program() == "PD" => format!("PD {pd}; a modified TiKV 8.5.2"),
        None => bail!("the program with the bug was no release"),
    })
}

/// The programs with which a trial began. `tests/recorded/README.md` says which PD ran.
fn programs_of_trial(trial: &str) -> Result<String> {
    let transcript = read_transcript(trial)?;
    let (_, rest) = transcript.split_once("started by TiUP as v").context("no release")?;
    let (tikv, _) = rest.split_once(". ").context("no release")?;
    let pd = if matches!(tikv, "8.5.0" | "8.5.2") { "8.5.2" } else { "8.5.5" };
    Ok(format!("TiUP 1.16.5; PD {pd}; TiKV {tikv}"))
}

#[test]
fn each_claim_names_the_programs_that_ran() {
    check_each_claim(|claim, story| {
        if claim.result == TrialResult::Modelled {
            ensure!(claim.programs.is_empty(), "it names programs, but claims nothing of them");
            return Ok(());
        }
        let programs = match claim.proof.trial {
            Some(trial) => programs_of_trial(trial)?,
            None => programs_of_recording(claim.proof.recording, story)?,
        };
        ensure!(claim.programs.en == programs, "the run had {programs}");
        Ok(())
    });
}

#[test]
fn each_claim_is_complete_and_fits_the_others() {
    check_each_claim(|claim, story| {
        ensure!(!claim.seen.is_empty(), "it does not say what happened");
        for text in [&claim.programs, &claim.seen, &claim.departures] {
            ensure!(text.en.is_empty() == text.zh.is_empty(), "one language lacks {text:?}");
        }

        let evidence = Evidence::from_scenario(story).context("it is no incident")?;
        let first = evidence.claim(claim.subject).context("it is not found")?;
        ensure!(std::ptr::eq(first, claim), "its subject has two claims");
        let needs_bug = !matches!(claim.result, TrialResult::Modelled | TrialResult::AbsentLater);
        ensure!(needs_bug == evidence.reproduction().is_some(), "it contradicts the bug's claim");

        if claim.result == TrialResult::FailedToo {
            let steps = subject_steps(story, claim.subject)?;
            ensure!(steps.iter().all(Step::is_mistake), "it does not fail in the story");
        }

        let needed_other_steps =
            claim.departures.en.contains("exact steps did not trigger the bug");
        ensure!(claim.has_other_timing == needed_other_steps, "`other-timing` is wrong");

        let has_page = project::root().join(format!("docs/findings/{}.md", story.id)).exists();
        let is_finding = has_page && claim.subject == ClaimSubject::Bug;
        ensure!(claim.is_found_here == is_finding, "`found-here` disagrees with docs/findings");
        Ok(())
    });
}

#[test]
fn the_leaders_of_tikv_18872_canceled_ten_snapshots() -> Result<()> {
    let log = read_file("tikv-18872-852-cure1", "canceled-snapshots.txt")?;
    assert_eq!(log.matches("canceled generating snap").count(), 10);
    Ok(())
}

#[test]
fn the_recordings_show_what_the_manual_adds() -> Result<()> {
    let new_leader = "offline-new-leader-pd2630";
    let each_member = "recovered-region-refused-852-each-member";
    for (recording, step, line) in [
        (new_leader, 2, "store 3 Offline; runs; failed lookups 0"),
        (new_leader, 3, "store 3 Tombstone; runs; failed lookups 0"),
        (new_leader, 3, "no reads in 10 20 30"),
        (new_leader, 4, "no reads in -"),
        ("recovered-region-refused-852-cure1", 4, "check healthy shop.orders: FAILS"),
        (each_member, 6, "check healthy shop.orders: holds"),
        (each_member, 7, "check healthy shop.orders: FAILS"),
        ("game-day-v8.5.2", 3, "check not available shop.orders: holds"),
        ("game-day-v8.5.2", 4, "until available shop.orders: 1 s"),
        ("game-day-v8.5.2", 5, "lost writes 0 of 62"),
    ] {
        ensure!(has_line(recording, step, line)?, "{recording}/{step} lacks: {line}");
    }

    let transcript = read_file(new_leader, "transcript.txt")?;
    for answer in ["\"region_size\": 4,", "\"region_size\": 0,", "is not offline"] {
        ensure!(transcript.contains(answer), "PD never answered {answer}");
    }
    Ok(())
}

mod slow {
    use explore::dial::{ends_well, seeds};
    use scenario::ClusterConfig;

    use super::*;

    #[test]
    fn a_real_run_contradicts_a_dial_if_no_simulated_run_ends_like_it() {
        check_each_claim(|claim, story| {
            let ClaimSubject::Dial(value) = claim.subject else { return Ok(()) };
            let (dial, index) = dial_value(story, value)?;
            let recording = claim.proof.recording;
            ensure!(recording.ends_with(&format!("-dial-{value}")), "it ran with another value");

            // Each of these recordings checks the dial's goals at its end.
            let ended_well = !read_file(recording, "observed.txt")?.contains(": FAILS");
            let scenario = dial.scenario_at(index, story);
            let clusters: Vec<_> =
                story.releases.into_iter().map(ClusterConfig::from_release).collect();
            let agrees = seeds(story.seed).into_iter().any(|seed| {
                let by_cluster = ends_well(dial, &scenario, &clusters, seed);
                by_cluster.expect("the library stays within the limits")[0] == ended_well
            });
            ensure!(agrees == (claim.result == TrialResult::Agreed), "the runs say otherwise");
            Ok(())
        });
    }
}
