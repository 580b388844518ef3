//! Reads `evidence.txt`. The file is part of the program, so a mistake in it is a panic.

use scenario::Text;

use super::{ClaimSubject, EvidenceClaim, ObservedLine, PrintedText, TrialResult};

pub(super) fn parse(table: &'static str) -> Vec<EvidenceClaim> {
    let mut claims = Vec::new();
    for paragraph in table.split("\n\n") {
        let mut lines = paragraph.lines().filter(|line| !line.starts_with('#'));
        let Some(head) = lines.next() else { continue };
        let mut claim = parse_head(head).unwrap_or_else(|| panic!("not a claim: {head}"));
        for line in lines {
            read_line(&mut claim, line).unwrap_or_else(|| panic!("{head}: cannot read {line}"));
        }
        claims.push(claim);
    }
    claims
}

/// Parses `INCIDENT SUBJECT: RESULT`. Each subject has its own results.
fn parse_head(head: &'static str) -> Option<EvidenceClaim> {
    let (name, result) = head.split_once(": ")?;
    let (incident, subject) = name.split_once(' ')?;
    let subject = match subject.split_once(' ').unwrap_or((subject, "")) {
        ("bug", "") => ClaimSubject::Bug,
        ("fix", "") => ClaimSubject::Fix,
        ("dial", value) => ClaimSubject::Dial(value),
        ("cure", number) => ClaimSubject::Cure(number.parse().ok()?),
        _ => return None,
    };
    let result = match (subject, result) {
        (ClaimSubject::Bug, "reproduced") => TrialResult::Reproduced,
        (ClaimSubject::Bug, "modelled") => TrialResult::Modelled,
        (ClaimSubject::Fix, "held") => TrialResult::Held,
        (ClaimSubject::Fix, "absent later") => TrialResult::AbsentLater,
        (ClaimSubject::Dial(_), "agreed") => TrialResult::Agreed,
        (ClaimSubject::Dial(_), "contradicted") => TrialResult::Contradicted,
        (ClaimSubject::Cure(_), "failed too") => TrialResult::FailedToo,
        (ClaimSubject::Cure(_), "worked") => TrialResult::Worked,
        (ClaimSubject::Cure(_), "worked in part") => TrialResult::WorkedInPart,
        _ => return None,
    };
    Some(EvidenceClaim { incident, subject, result, ..EvidenceClaim::default() })
}

/// Adds a line to its claim. `None` if the line is malformed.
fn read_line(claim: &mut EvidenceClaim, line: &'static str) -> Option<()> {
    let (keyword, rest) = line.split_once(' ').unwrap_or((line, ""));
    let proof = &mut claim.proof;
    match keyword {
        "found-here" => claim.is_found_here = true,
        "other-timing" => claim.has_other_timing = true,
        "programs" => append_text(&mut claim.programs, rest)?,
        "seen" => append_text(&mut claim.seen, rest)?,
        "departure" => append_text(&mut claim.departures, rest)?,
        "checksum" => proof.checksum = rest,
        "trial" => proof.trial = Some(rest),
        "story-only" => proof.story_only.push(rest),
        "run-only" => proof.run_only.push(rest),
        "recording" => {
            let (name, steps) = rest.split_once(' ')?;
            let (first, last) = steps.split_once('-')?;
            proof.recording = name;
            proof.first_step = first.parse().ok()?;
            proof.last_step = last.parse().ok()?;
        }
        "prints" => {
            let (trial, text) = rest.split_once(' ')?;
            proof.prints.push(PrintedText { trial, text });
        }
        "shows" => {
            let (place, text) = rest.split_once(' ')?;
            let (recording, step) = place.split_once('/').unwrap_or((proof.recording, place));
            proof.shows.push(ObservedLine { recording, step: step.parse().ok()?, text });
        }
        _ => return None,
    }
    Some(())
}

/// Appends `en TEXT` or `zh TEXT`. Chinese has no space between sentences.
fn append_text(text: &mut Text, line: &str) -> Option<()> {
    match line.split_once(' ')? {
        ("en", words) if text.en.is_empty() => text.en += words,
        ("en", words) => text.en += &format!(" {words}"),
        ("zh", words) => text.zh += words,
        _ => return None,
    }
    Some(())
}
