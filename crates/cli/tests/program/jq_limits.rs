//! A `--jq` filter stops at a named limit, and the console goes on.

use crate::outcome;
use crate::shell::{CAPS, regionscope};

const TIME: &str = "jq: error: the filter was stopped at the time limit of 5 s";
const DEPTH: &str = "jq: error: the filter was stopped at the depth limit of 16 MiB of stack";
const MEMORY: &str = "jq: error: the filter was stopped at the memory limit of 512 MiB";
const OUTPUT: &str = "jq: error: the filter was stopped at the output limit of 32 MiB";

/// The console's status and its answer to a line. A correct filter must still work after it.
fn answer(line: &str) -> (Option<i32>, String) {
    let input = format!("{line}\npd-ctl store --jq=.count\n");
    let (status, text) = outcome(&mut regionscope(CAPS, "console", &input));
    let lines: Vec<&str> = text.lines().collect();
    let [_, answer @ .., _, "4"] = &lines[..] else { panic!("{status:?}: {text}") };
    (status, answer.join("\n"))
}

mod slow {
    use super::*;

    #[test]
    fn endless_filters_are_stopped() {
        let lines: Vec<&str> = include_str!("../jq-filters.txt").lines().collect();
        // A slow machine runs out of time before it has filled the output or the memory.
        let expected: [(i32, &[&str]); 5] =
            [(1, &[TIME]), (1, &[OUTPUT, TIME]), (1, &[DEPTH]), (1, &[MEMORY, TIME]), (0, &[""])];
        assert_eq!(lines.len(), expected.len());
        std::thread::scope(|scope| {
            for (line, (expected_status, answers)) in lines.into_iter().zip(expected) {
                scope.spawn(move || {
                    let (status, answer) = answer(line);
                    assert!(answers.contains(&answer.as_str()), "{line}: {answer}");
                    assert_eq!(status, Some(expected_status), "{line}");
                });
            }
        });
        // After the endless ones, which would leave these little of their time on two cores.
        for (filter, refusal) in [
            (r#"[limit(100; repeat("x" * 10000000))] | until(false; .)"#, MEMORY),
            (r#""x" * 1000000000000"#, MEMORY),
            (r#"repeat("x" * 1000000)"#, OUTPUT),
        ] {
            let line = format!("pd-ctl store --jq='{filter}'");
            assert_eq!(answer(&line), (Some(1), refusal.to_owned()), "{filter}");
        }
    }

    #[test]
    fn deeply_nested_brackets_are_answered_or_refused() {
        let filter = format!("{}1{}", "[".repeat(5_000), "]".repeat(5_000));
        let (_, answer) = answer(&format!("pd-ctl store --jq='{filter}'"));
        // An optimized build needs less stack for each level.
        assert!(answer == DEPTH || answer == filter, "{answer}");
    }

    #[test]
    fn halt_ends_only_the_filter() {
        assert_eq!(answer("pd-ctl store --jq='1, halt, 2'"), (Some(0), "1".to_owned()));
        assert_eq!(answer("pd-ctl store --jq=halt_error").1, "jq: error: halted with status 5");
    }

    #[test]
    fn a_filter_in_a_saved_run_has_the_same_limits() {
        let run = "scenario own-cluster\nrun\n cluster 8.5.2\n \
                   at 0s pd-ctl store --jq='def f: 1+f; f'\n until 1s\n";
        let (status, text) = outcome(&mut regionscope(CAPS, "run -", run));
        assert!(status == Some(0) && text.contains(DEPTH), "{status:?}: {text}");
    }
}
