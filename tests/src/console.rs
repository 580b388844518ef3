//! Types lines into a run and reads the answers, as at the console.
//!
//! [`enter`] fails the test if a command is refused. Otherwise, a test that something is absent
//! could pass only because its setup did not happen.

use scenario::{ClusterTarget, ConsoleOutcome, LineFilter, Request, RequestOrigin, Run, parse};
use tool_output::Answer;
use view::Lang;

/// The mark before a line that some cluster has to refuse.
const REFUSED: &str = "refused: ";

/// Types lines that are separated by semicolons into all clusters, each once the one before is
/// done. A test expects a refusal as in `stop store 1; refused: stop store 99`.
///
/// # Panics
/// If a line cannot be parsed, is refused without that mark, or is accepted despite it.
#[track_caller]
pub fn enter(run: &mut Run, lines: &str) {
    enter_with(lines, |request| issue_unchecked(run, [request], ClusterTarget::All));
}

/// Like [`enter`], with a function that issues a request and returns its refusals.
#[track_caller]
pub(crate) fn enter_with(lines: &str, mut issue: impl FnMut(Request) -> Vec<String>) {
    for line in lines.split(';').map(str::trim).filter(|line| !line.is_empty()) {
        let marked = line.strip_prefix(REFUSED);
        let refusals = match parse(marked.unwrap_or(line)) {
            Ok(request) => issue(request),
            Err(error) => panic!("{line}: {error}"),
        };
        if marked.is_some() {
            assert!(!refusals.is_empty(), "{line}: it was accepted");
        } else {
            assert!(refusals.is_empty(), "refused: {}", refusals.join("\n"));
        }
    }
}

/// Like [`enter`], and returns the first cluster's answer to the last line.
#[track_caller]
pub fn ask(run: &mut Run, lines: &str) -> String {
    enter(run, lines);
    answer_text(run, &run.issued().last().expect("a line was typed").request)
}

/// Like [`enter`], for requests from a menu, a cure or a scenario's step.
///
/// # Panics
/// If a cluster refuses one.
#[track_caller]
pub fn issue(run: &mut Run, requests: impl IntoIterator<Item = Request>) {
    let refusals = issue_unchecked(run, requests, ClusterTarget::All);
    assert!(refusals.is_empty(), "refused: {}", refusals.join("\n"));
}

/// Issues requests that may be refused, such as random ones. Returns each refusal with its line.
pub fn issue_unchecked(
    run: &mut Run,
    requests: impl IntoIterator<Item = Request>,
    target: ClusterTarget,
) -> Vec<String> {
    let first_new = run.issued().len();
    for request in requests {
        run.issue(request, target);
        run.finish_script();
    }
    refusals_since(run, first_new)
}

/// The refusals of the typed requests from the index `first_new` on, each with its line.
pub(crate) fn refusals_since(run: &Run, first_new: usize) -> Vec<String> {
    // A step that was under way may have had lines refused too, as part of its story.
    let new = run.issued()[first_new..].iter();
    let mut refusals = Vec::new();
    for issued in new.filter(|issued| issued.origin == RequestOrigin::Console) {
        for outcome in &issued.outcomes {
            if let Some(ConsoleOutcome::Refused(refusal)) = outcome {
                refusals.push(format!("{}: {refusal}", issued.request));
            }
        }
    }
    refusals
}

/// Types one line, and returns whatever the console answers, also an error. It is for callers that
/// judge the answer themselves.
pub fn type_line(run: &mut Run, line: &str) -> String {
    let request = match parse(line) {
        Ok(request) => request,
        Err(error) => return error.to_string(),
    };
    issue_unchecked(run, [request.clone()], ClusterTarget::All);
    answer_text(run, &request)
}

/// The text of [`last_answer`], after the request's filters.
fn answer_text(run: &Run, request: &Request) -> String {
    let text = last_answer(run, request).map(|answer| answer.text).unwrap_or_default();
    if let Request::Query(query) = request
        && let Some((filter, then)) = query.jq()
    {
        return LineFilter::apply_all(then, &jq::filter(&text, filter));
    }
    text
}

/// The first cluster's answer to the request that was issued last.
pub(crate) fn last_answer(run: &Run, request: &Request) -> Option<Answer> {
    let outcome = run.issued().last().expect("it was issued").outcomes[0].as_ref()?;
    Answer::from_outcome(&run.clusters()[0].cluster, request, outcome, Lang::En)
}
