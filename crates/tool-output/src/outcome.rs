//! Turns the outcome of a console request into the text that the real tool would print.

use commands::{Outcome, Request};
use sim::{Cluster, Refusal};
use text::Lang;

use super::answer;

/// The text that a tool prints for a command or a query.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub text: String,
    pub status: Status,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Status {
    Done,
    /// The cluster refused the command, possibly after carrying out a part of it.
    Refused(Refusal),
    /// The query ended with the tool's error, for example because PD does not answer.
    Failed,
}

impl Answer {
    /// The answer to a request that `cluster` has just handled. `None` for a wait, which no real
    /// tool answers. The caller applies the `--jq` filter: see [`commands::Query::jq`].
    pub fn of(
        cluster: &Cluster,
        request: &Request,
        outcome: &Outcome,
        lang: Lang,
    ) -> Option<Answer> {
        let done = |text| Answer { text, status: Status::Done };
        let failed = |text| Answer { text, status: Status::Failed };
        let refused = |refusal: Refusal| Answer {
            text: answer::refused(cluster, &refusal, lang),
            status: Status::Refused(refusal),
        };
        Some(match (outcome, request) {
            (Outcome::Refused(refusal), _) => refused(refusal.clone()),
            (_, Request::Command(command)) => {
                answer::accepted(cluster, command, lang).map_or_else(refused, done)
            }
            (_, Request::Query(query)) => {
                answer::query(cluster, query, lang).map_or_else(failed, done)
            }
            (_, Request::Wait(_)) => return None,
        })
    }
}
