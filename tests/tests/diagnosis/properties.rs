//! Less input never reassures: the order of the files changes nothing, and cutting a file, or
//! dropping a file or a column, gives no all-clear on its subject and no destructive command.

use std::collections::BTreeSet;

use diagnosis::before::{ProposedCommand, Safety, SafetyVerdict};
use diagnosis::{Report, ReportOptions};
use sim::health::{CheckSubject, Code, Health, Severity};
use sim::prng::Prng;
use tests::exam::cases::Case;
use tests::operator;
use view::Lang;

type Files = Vec<(String, String)>;

const SEEDS: u64 = 24;
const FIRST_SEED: u64 = 1_000;
const COMMANDS: [&str; 4] = [
    "stop store 1",
    "pd-ctl store delete 2",
    "pd-ctl store remove-tombstone",
    "ALTER TABLE db.t1 SET TIFLASH REPLICA 1",
];

/// What is compared of a diagnosis.
struct Outcome {
    json: serde_json::Value,
    health: Health,
    codes: Vec<Code>,
    unchecked: Vec<CheckSubject>,
    /// The stores that some cure gives up.
    given_up: BTreeSet<u64>,
    answers: [Safety; 4],
}

fn outcome(files: &Files) -> Outcome {
    let input = operator::read(files);
    let report = Report::new(
        &input,
        &ReportOptions { releases: vec![sim::Release::V8_5_8], ..ReportOptions::default() },
    );
    let cures = report.findings.iter().flat_map(|finding| &finding.cures);
    let faults =
        report.findings.iter().map(|it| it.code).filter(|it| it.severity() > Severity::Note);
    let ask = |line| {
        SafetyVerdict::new(&report, &ProposedCommand::parse(line, Lang::En).expect("it is one"))
            .safety
    };
    Outcome {
        json: diagnosis::report::json::diagnosis(&report),
        health: report.health,
        codes: faults.collect(),
        unchecked: report.unchecked.iter().map(|it| it.subject).collect(),
        given_up: cures.flat_map(|cure| &cure.gives_up).map(|store| store.0).collect(),
        answers: COMMANDS.map(ask),
    }
}

/// The subjects of which a finding needs at least one.
#[expect(clippy::wildcard_enum_match_arm, reason = "all others need the stores and the Regions")]
fn subjects(code: Code) -> &'static [CheckSubject] {
    match code {
        Code::TiflashMissing => &[CheckSubject::Tiflash],
        Code::DiskFull | Code::LowSpace | Code::WritesRefused => &[CheckSubject::Disks],
        Code::LimitZero | Code::SchedulingHalted => &[CheckSubject::Limits],
        Code::PdMemberDown | Code::PdNoMajority => &[CheckSubject::PdMembers],
        Code::EvictLeader => &[CheckSubject::Schedulers],
        Code::FewReplicas | Code::RuleUnmet => &[CheckSubject::Placement],
        _ => &[CheckSubject::Stores, CheckSubject::Regions],
    }
}

/// Takes one thing out of the answers: a file, the end of one, or a field or column.
fn reduced(files: &Files, prng: &mut Prng) -> (String, Files) {
    let mut files = files.clone();
    // A shorter log is still a log, and cannot show what it lacks.
    let answers = files.iter().filter(|(name, _)| !name.ends_with(".log")).count();
    let at = if prng.once_in(2) { prng.below(2) } else { prng.below(answers) };
    let (name, text) = files[at].clone();
    let what = match prng.between(0, 2) {
        0 => format!("without {}", files.remove(at).0),
        1 => {
            let length = text.floor_char_boundary(prng.below(text.len().max(1)));
            files[at].1.truncate(length);
            format!("{name} cut at {length}")
        }
        _ => {
            let field = prng.one_of(&[
                "state_name",
                "labels",
                "last_heartbeat",
                "capacity",
                "leader",
                "peers",
                "version",
            ]);
            if let Ok(mut json) = serde_json::from_str(&text) {
                remove(&mut json, field);
                files[at].1 = json.to_string();
            }
            format!("{name} without {field}")
        }
    };
    (what, files)
}

fn remove(json: &mut serde_json::Value, field: &str) {
    if let Some(object) = json.as_object_mut() {
        object.shift_remove(field);
        object.values_mut().for_each(|value| remove(value, field));
    } else if let Some(list) = json.as_array_mut() {
        list.iter_mut().for_each(|value| remove(value, field));
    }
}

mod random {
    use super::*;

    #[test]
    fn less_input_never_reassures() {
        let (mut wrong, mut faulty) = (Vec::new(), 0);
        let seeds = seeds::sample(8, SEEDS);
        for seed in seeds.clone().map(|seed| FIRST_SEED + seed) {
            let (case, mut prng) = (Case::from_seed(seed), Prng::new(seed));
            let files = operator::files(&mut case.run());
            let whole = outcome(&files);
            faulty += usize::from(!whole.codes.is_empty());
            let shuffled = prng.some_of(&files, files.len()).into_iter().rev().collect();
            assert_eq!(outcome(&shuffled).json, whole.json, "{}: the order matters", case.name);
            for _ in 0..10 {
                let (what, files) = reduced(&files, &mut prng);
                let part = outcome(&files);
                let is_admitted =
                    |code: &&Code| subjects(**code).iter().any(|it| part.unchecked.contains(it));
                let cleared = whole
                    .codes
                    .iter()
                    .find(|code| !is_admitted(code))
                    .filter(|_| part.health == Health::Healthy);
                let mut answers = whole.answers.iter().zip(part.answers).zip(COMMANDS);
                // Only a setting that the files show counts against a command.
                let hides_setting = part.unchecked.contains(&CheckSubject::Limits)
                    && whole.codes.iter().any(|code| subjects(*code) == [CheckSubject::Limits]);
                let allowed = answers.find(|((whole, part), command)| {
                    let needs_scheduling =
                        command.contains("delete") || command.contains("REPLICA");
                    **whole != Safety::Safe
                        && *part == Safety::Safe
                        && !(hides_setting && needs_scheduling)
                });
                let faults = [
                    cleared.map(|code| format!("an all-clear on {code:?}")),
                    allowed.map(|(_, command)| format!("{command} is safe")),
                    part.given_up
                        .difference(&whole.given_up)
                        .next()
                        .map(|it| format!("store {it} is given up")),
                ];
                wrong.extend(
                    faults
                        .into_iter()
                        .flatten()
                        .map(|fault| format!("{}, {what}: {fault}", case.name)),
                );
            }
        }
        if seeds::include_all(&seeds, SEEDS) {
            assert!(faulty > 10, "only {faulty} clusters have a fault");
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}
