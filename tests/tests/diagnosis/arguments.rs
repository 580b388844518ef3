//! Goes through the table of flags and operands with boundary values: a command is safe only if a
//! check judges each of its words, or the word is harmless.

use std::fs;

use commands::arguments::{ARGUMENTS, ArgumentSpec, RealCommand, Treatment, ValueType};
use diagnosis::Report;
use diagnosis::before::{ProposedCommand, Safety, SafetyVerdict};
use tests::{exam, operator};
use view::Lang;

use super::situation::{FIVE, Situation};

/// For each operand, a value that fits the cluster.
const OPERANDS: [(&str, &str); 15] = [
    ("cluster:VERSION", "v1.16.5"),
    ("ctl:VERSION", "v8.5.2"),
    ("NAME", "prod"),
    ("VERSION", "v8.5.5"),
    ("PACKAGE", "tikv.tar.gz"),
    ("STORE", "5"),
    ("ADDRESS", "tikv-5:20160"),
    ("FAILED_STORES", "5"),
    ("URL", "http://pd-1:2379/pd/api/v1/store/5"),
    ("POD", "tikv-5"),
    ("HOST", "tikv-5"),
    ("STORES", "5"),
    ("TABLE", "shop.items"),
    ("COUNT", "1"),
    ("LABELS", "\"zone\""),
];

/// The forms of a command. `{}` stands for more flags. The first form is safe in the cluster.
fn forms(command: RealCommand) -> &'static [&'static str] {
    match command {
        RealCommand::StartOrStop => {
            &["tiup cluster:{cluster:VERSION} stop {NAME} -N tikv-5:20160 {}"]
        }
        RealCommand::Reload => &["tiup cluster:{cluster:VERSION} reload {NAME} -R tikv {}"],
        RealCommand::Upgrade => &["tiup cluster:{cluster:VERSION} upgrade {NAME} {VERSION} {}"],
        RealCommand::Patch => &["tiup cluster:{cluster:VERSION} patch {NAME} {PACKAGE} -R tikv {}"],
        RealCommand::ScaleIn => {
            &["tiup cluster:{cluster:VERSION} scale-in {NAME} -N tikv-5:20160 {}"]
        }
        RealCommand::Prune => &["tiup cluster:{cluster:VERSION} prune {NAME} {}"],
        RealCommand::PdCtl => &[
            "tiup ctl:{ctl:VERSION} pd {} store delete {STORE}",
            "pd-ctl store delete addr {ADDRESS}",
            "pd-ctl unsafe remove-failed-stores {FAILED_STORES}",
        ],
        RealCommand::Curl => &["curl -X DELETE {} {URL}"],
        RealCommand::Kubectl => &["kubectl delete pod {POD} {}"],
        RealCommand::Ssh => &["ssh {HOST} reboot"],
        RealCommand::SetTiflashReplica => {
            &["ALTER TABLE {TABLE} SET TIFLASH REPLICA {COUNT} LOCATION LABELS {LABELS}"]
        }
        RealCommand::Console => &["stop store {STORES}", "restart host {HOST}"],
        RealCommand::Sudo => &["sudo {} tiup cluster stop prod -N tikv-5:20160"],
        RealCommand::Environment => &["{} tiup cluster stop prod -N tikv-5:20160"],
    }
}

/// A form with these `flags`, and with the usual value for each operand that is left.
fn fill(form: &str, flags: &str) -> String {
    let fill_operand =
        |line: String, (name, value): &(&str, &str)| line.replace(&format!("{{{name}}}"), value);
    OPERANDS.iter().fold(form.replace("{}", flags), fill_operand)
}

/// The command with a value for one flag or operand.
fn line_with(command: RealCommand, spec: &ArgumentSpec, name: &str, value: &str) -> String {
    let placeholder = format!("{{{name}}}");
    if let Some(form) = forms(command).iter().find(|form| form.contains(&placeholder)) {
        return fill(&form.replace(&placeholder, value), "");
    }
    let flag = match (command, spec.value_type) {
        (_, ValueType::Switch) if value == "true" => name.to_owned(),
        (RealCommand::Environment, _) | (_, ValueType::Switch) => format!("{name}={value}"),
        (_, _) => format!("{name} {value}"),
    };
    fill(forms(command)[0], &flag)
}

/// Values that the real tool takes, and values that it refuses.
fn boundary_values(value_type: ValueType) -> (&'static [&'static str], &'static [&'static str]) {
    match value_type {
        ValueType::Switch => (&["true"], &["yes", "2"]),
        ValueType::Uint => (
            &["0", "1", "4", "5", "119", "120", "599", "600", "86400"],
            &["-1", "5m", "1.5", "18446744073709551616", "''"],
        ),
        ValueType::Int => (&["1", "9223372036854775807"], &["9223372036854775808", "x", "''"]),
        ValueType::ClusterName => (&["prod"], &["pro/d", "''"]),
        ValueType::SemVer => (&["v8.5.5"], &["master", "8.x", "''"]),
        ValueType::OneOf(_) => (&["builtin", "system", "none"], &["openssh"]),
        ValueType::Name => (&["x"], &["''"]),
        ValueType::Text => (&["x"], &[]),
    }
}

/// Whether a valid value leaves a safe command safe; `None` if a check decides that.
fn is_harmless(treatment: Treatment, value: &str) -> Option<bool> {
    match treatment {
        Treatment::Judged(_) | Treatment::PartlyJudged(..) => None,
        Treatment::Harmless => Some(true),
        Treatment::HarmlessFrom(least) => Some(value.parse::<u64>().expect(value) >= least),
        Treatment::HarmlessValues(values) => Some(values.contains(&value)),
        Treatment::Unjudged => Some(false),
    }
}

/// The answer; `None` for a line that is not understood.
fn ask(report: &Report<'_>, line: &str) -> Option<SafetyVerdict> {
    Some(SafetyVerdict::new(report, &ProposedCommand::parse(line, Lang::En).ok()?))
}

#[test]
fn a_command_is_safe_only_if_each_word_is_judged_or_harmless() {
    let input = operator::read(&Situation::after(FIVE, "wait 1s").with_display("").files);
    let report = exam::report(&input);
    let is_safe =
        |line: &str| ask(&report, line).is_some_and(|answer| answer.safety == Safety::Safe);

    let mut wrong = Vec::new();
    for spec in ARGUMENTS {
        let (valid, refused) = boundary_values(spec.value_type);
        for (&command, name) in spec
            .commands
            .iter()
            .flat_map(|command| spec.names.split('|').map(move |name| (command, name)))
        {
            let plain = fill(forms(command)[0], "");
            assert!(is_safe(&plain), "{plain}: {:?}", ask(&report, &plain));

            for line in refused.iter().map(|value| line_with(command, spec, name, value)) {
                if is_safe(&line) {
                    wrong.push(format!("safe with a refused value: {line}"));
                }
            }
            for value in valid {
                let line = line_with(command, spec, name, value);
                let Some(is_harmless) = is_harmless(spec.treatment, value) else { continue };
                let names_it = |answer: SafetyVerdict| {
                    answer.reasons.iter().any(|reason| reason.text.contains(name))
                };
                if is_safe(&line) != is_harmless {
                    wrong.push(format!("harmless is {is_harmless}: {line}"));
                } else if !is_harmless && !ask(&report, &line).is_none_or(names_it) {
                    wrong.push(format!("the answer does not name the word: {line}"));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn each_judged_word_names_a_check_that_exists() {
    let folder = format!("{}/../crates/diagnosis/src/before", env!("CARGO_MANIFEST_DIR"));
    let read = |entry: std::io::Result<fs::DirEntry>| {
        fs::read_to_string(entry.expect(&folder).path()).expect(&folder)
    };
    let source: String = fs::read_dir(&folder).expect(&folder).map(read).collect();
    for spec in ARGUMENTS {
        if let Treatment::Judged(check) | Treatment::PartlyJudged(check, _) = spec.treatment {
            assert!(source.contains(&format!("fn {check}(")), "{}: {check}", spec.names);
        }
    }
}
