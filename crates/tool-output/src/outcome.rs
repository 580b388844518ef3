//! Turns the outcome of a console request into the text that the real tool would print.

use commands::{ConsoleOutcome, Request};
use sim::{Cluster, Refusal};
use text::Lang;

use super::answer;

/// The text that a tool prints for a command or a query.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub text: String,
    pub status: AnswerStatus,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnswerStatus {
    Done,
    /// The cluster refused the command, possibly after carrying out a part of it.
    Refused(Refusal),
    /// The query ended with the tool's error, for example because PD does not answer.
    Failed,
}

impl Answer {
    /// The answer to a request that `cluster` has just handled. `None` for a wait, which no real
    /// tool answers. The caller applies the `--jq` filter: see [`commands::Query::jq`].
    pub fn from_outcome(
        cluster: &Cluster,
        request: &Request,
        outcome: &ConsoleOutcome,
        lang: Lang,
    ) -> Option<Answer> {
        let done = |text| Answer { text, status: AnswerStatus::Done };
        let failed = |text| Answer { text, status: AnswerStatus::Failed };
        let refused = |refusal: Refusal| Answer {
            text: answer::refused(cluster, &refusal, lang),
            status: AnswerStatus::Refused(refusal),
        };
        Some(match (outcome, request) {
            (ConsoleOutcome::Refused(refusal), _) => refused(refusal.clone()),
            (_, Request::Command(command)) => {
                let mut reply =
                    answer::command_output(cluster, command, lang).map_or_else(refused, done);
                if matches!(command, sim::Command::Tiup(_))
                    && let Some(note) = answer::tiup::not_started_note(cluster, lang)
                {
                    reply.text = format!("{}\n{note}", reply.text);
                }
                reply
            }
            (_, Request::Query(query)) => {
                answer::query(cluster, query, lang).map_or_else(failed, done)
            }
            (_, Request::Wait(_)) => return None,
        })
    }
}
