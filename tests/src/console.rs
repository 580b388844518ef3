//! Types lines into a run and reads the answers, as at the console.

use scenario::{ClusterTarget, LineFilter, Request, Run, parse};
use tool_output::Answer;
use view::Lang;

/// Types a line into the run, and returns the console's answer.
pub fn type_line(run: &mut Run, line: &str) -> String {
    let request = match parse(line) {
        Ok(request) => request,
        Err(error) => return error.to_string(),
    };
    run.issue(request.clone(), ClusterTarget::All);
    run.finish_script();
    let text = last_answer(run, &request).map(|answer| answer.text).unwrap_or_default();
    if let Request::Query(query) = &request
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
