//! The course teaches no command that `diagnose --before` calls unsafe, unless that is its point.

use diagnosis::before::{ProposedCommand, Safety, SafetyVerdict};
use scenario::{Run, library};
use tests::console::type_line;
use tests::{exam, operator};
use view::Lang;

/// The commands of solutions that are unsafe on purpose: the lesson, the first words, and why.
const UNSAFE_ON_PURPOSE: &[(&str, &str, &str)] = &[
    (
        "convergence",
        "ALTER TABLE",
        "the dead learners stay until the count is lowered, so the table cannot be healthy first",
    ),
    (
        "tiflash-learners",
        "ALTER TABLE",
        "the silent store was started in the line before, and the solution waits for the replica",
    ),
];

/// The verdict on a line, from what the tools print now. `None` if `--before` has no check for it.
fn verdict_before(run: &mut Run, line: &str) -> Option<SafetyVerdict> {
    let command = ProposedCommand::parse(line, Lang::En).ok()?;
    let mut files = operator::files(run);
    files.retain(|(name, _)| name != "display.txt");
    files.push(("display.txt".to_owned(), type_line(run, "tiup cluster display")));
    Some(SafetyVerdict::new(&exam::report(&operator::read(&files)), &command))
}

/// Types the lines, and returns the verdict on each that `--before` can check.
fn type_with_verdicts(run: &mut Run, lines: &[String]) -> Vec<SafetyVerdict> {
    let mut verdicts = Vec::new();
    for line in lines {
        verdicts.extend(verdict_before(run, line));
        type_line(run, line);
    }
    verdicts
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
    super::enter(
        &mut run,
        "echo 'tikv_servers: [{host: new-1}]' > new.yml / tiup cluster scale-out prod new.yml / \
         pd-ctl store delete 3 / wait until store 3 is Tombstone",
    );
    let verdicts = type_with_verdicts(&mut run, &commands);
    assert_eq!(verdicts.len(), 2);
    assert!(verdicts.iter().all(|verdict| verdict.safety != Safety::Unsafe), "{verdicts:#?}");
    assert!(super::settled(run).is_solved());
}

mod slow {
    use super::*;

    #[test]
    fn no_solution_of_a_lesson_is_unsafe_without_a_reason() {
        let mut checked_commands = 0;
        let mut unused = UNSAFE_ON_PURPOSE.to_vec();
        let mut unexplained = Vec::new();
        for id in library::LESSONS {
            let lesson = library::load(id).expect("it is listed");
            for solution in lesson.steps.iter().filter(|step| step.is_solution()) {
                let lines: Vec<String> =
                    solution.lines.iter().map(|line| line.request.to_string()).collect();
                let mut run = Run::at_exercise_start(lesson.clone());
                for verdict in type_with_verdicts(&mut run, &lines) {
                    checked_commands += 1;
                    if verdict.safety != Safety::Unsafe {
                        continue;
                    }
                    let explains = |(listed_id, start, _why): &(&str, &str, &str)| {
                        listed_id == id && verdict.command.starts_with(start)
                    };
                    if !UNSAFE_ON_PURPOSE.iter().any(explains) {
                        unexplained.push(format!(
                            "{id}: {}: {}",
                            verdict.command, verdict.reasons[0].text
                        ));
                    }
                    unused.retain(|entry| !explains(entry));
                }
            }
        }
        assert!(unexplained.is_empty(), "{unexplained:#?}");
        assert!(unused.is_empty(), "these are not unsafe: {unused:#?}");
        assert!(checked_commands >= 20, "{checked_commands}");
    }
}
