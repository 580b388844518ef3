//! Types lines into a run and reads the answers, as at the console.

use scenario::{LineFilter, Outcome, Request, Run, Target, parse};
use view::Lang;
use view::console::answer;

/// What is answered to a line.
pub fn type_line(run: &mut Run, line: &str) -> String {
    let request = match parse(line) {
        Ok(request) => request,
        Err(error) => return error.to_string(),
    };
    run.issue(request.clone(), Target::All);
    run.finish_script();
    let cluster = &run.worlds()[0].cluster;
    let outcome = &run.issued().last().expect("it was issued").outcomes[0];
    match (outcome, request) {
        (Some(Outcome::Refused(refusal)), _) => answer::refused(cluster, refusal, Lang::En),
        (_, Request::Query(query)) => {
            let text = answer::query(cluster, &query, Lang::En).unwrap_or_else(|error| error);
            let Some((filter, then)) = query.jq() else { return text };
            LineFilter::apply_all(then, &jq::filter(&text, filter))
        }
        (_, Request::Command(command)) => answer::accepted(cluster, &command, Lang::En)
            .unwrap_or_else(|refusal| answer::refused(cluster, &refusal, Lang::En)),
        (_, Request::Wait(_)) => String::new(),
    }
}
