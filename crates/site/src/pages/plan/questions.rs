//! The common questions about unsafe recovery, shown below the form of "Check your cluster".

use figure::page_parts::terms;
use text::Lang;
use yew::{Html, html};

/// The text keys of a question and its answer, and the source that backs the answer.
struct CommonQuestion {
    question: &'static str,
    answer: &'static str,
    source: AnswerSource,
}

enum AnswerSource {
    /// A page of TiDB's documentation, which exists in both languages.
    Docs(&'static str),
    /// A source file of PD 8.5.7.
    Pd(&'static str),
}

const QUESTIONS: [CommonQuestion; 10] = [
    CommonQuestion {
        question: "ask-other-tools",
        answer: "answer-other-tools",
        source: AnswerSource::Docs("tidb/stable/tikv-control"),
    },
    CommonQuestion {
        question: "ask-living-stores",
        answer: "answer-living-stores",
        source: AnswerSource::Pd("pkg/unsaferecovery/unsafe_recovery_controller.go"),
    },
    CommonQuestion {
        question: "ask-fewer-stores",
        answer: "answer-fewer-stores",
        source: AnswerSource::Docs("tidb/stable/online-unsafe-recovery"),
    },
    CommonQuestion {
        question: "ask-hangs",
        answer: "answer-hangs",
        source: AnswerSource::Pd("server/api/unsafe_operation.go"),
    },
    CommonQuestion {
        question: "ask-again",
        answer: "answer-again",
        source: AnswerSource::Docs("tidb/stable/online-unsafe-recovery"),
    },
    CommonQuestion {
        question: "ask-one-of-three",
        answer: "answer-one-of-three",
        source: AnswerSource::Pd("pkg/schedule/checker/rule_checker.go"),
    },
    CommonQuestion {
        question: "ask-offline",
        answer: "answer-offline",
        source: AnswerSource::Docs("tidb/stable/pd-control"),
    },
    CommonQuestion {
        question: "ask-scale-in-tiflash",
        answer: "answer-scale-in-tiflash",
        source: AnswerSource::Docs("tidb/stable/scale-tidb-using-tiup"),
    },
    CommonQuestion {
        question: "ask-kubernetes",
        answer: "answer-kubernetes",
        source: AnswerSource::Docs("tidb-in-kubernetes/stable/maintain-a-kubernetes-node"),
    },
    CommonQuestion {
        question: "ask-two-zones",
        answer: "answer-two-zones",
        source: AnswerSource::Docs("tidb/stable/two-data-centers-in-one-city-deployment"),
    },
];

impl AnswerSource {
    /// The link to this source. Documentation opens in the reader's language.
    fn link(&self, lang: Lang) -> Html {
        let (name, address) = match self {
            AnswerSource::Docs(page) => {
                let zh = if lang == Lang::Zh { "zh/" } else { "" };
                (lang.text("answer-docs"), format!("https://docs.pingcap.com/{zh}{page}"))
            }
            AnswerSource::Pd(file) => {
                ("PD 8.5.7", format!("https://github.com/tikv/pd/blob/v8.5.7/{file}"))
            }
        };
        html! { <a href={address}>{ name }</a> }
    }
}

/// The section with all questions. Each expands to show its answer.
pub(super) fn questions(lang: Lang) -> Html {
    html! {
        <section class="questions">
            <h2>{ lang.text("ask-heading") }</h2>
            { for QUESTIONS.iter().map(|question| html! {
                <details>
                    <summary>{ terms::with_code(lang.text(question.question)) }</summary>
                    <p>
                        { terms::with_code(lang.text(question.answer)) }{ " " }
                        { question.source.link(lang) }
                    </p>
                </details>
            }) }
        </section>
    }
}

#[cfg(test)]
mod tests {
    use scenario::{Request, parse};

    use super::*;

    #[test]
    fn each_command_in_the_answers_can_be_typed_in_the_simulation() {
        for question in &QUESTIONS {
            let commands = Lang::ALL.map(|lang| {
                let answer = lang.text(question.answer);
                let codes = answer.split('`').skip(1).step_by(2);
                let commands = codes.filter(|code| {
                    ["pd-ctl ", "ALTER ", "SELECT "].iter().any(|program| code.starts_with(program))
                });
                let commands: Result<Vec<Request>, _> = commands.map(parse).collect();
                commands.unwrap_or_else(|error| panic!("{answer}: {error}"))
            });
            assert_eq!(commands[0], commands[1], "{}: the languages differ", question.question);
        }
    }
}
