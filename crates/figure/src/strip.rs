//! One question for all releases: the answer in a sentence, and a row of bars for each LTS line.
//!
//! All questions are in the HTML, and `strip.css` shows the one that the menu has selected. So the
//! menu needs no script, and is the same in static and live pages.

use explore::{Answer, Question, Row};
use sim::Release;
use sim::sorted::SortedMap;
use text::{Lang, text};
use yew::{Callback, Html, classes, html};

use crate::header::folder;

/// The effect of a click on a release.
pub enum Choice {
    /// It follows the release's address, if there is one.
    Link(SortedMap<Release, String>),
    /// It is reported.
    Button(Callback<Release>),
}

/// The surroundings of the questions.
pub struct Strip<'a> {
    /// The releases on the screen. The answer is for the first.
    pub shown: &'a [Release],
    pub choice: Choice,
    /// The way to the site's root, if the site has the pages of the incidents.
    pub root: Option<&'a str>,
    pub lang: Lang,
}

impl Strip<'_> {
    /// The first question with its answers, and the others in a menu. `lead` precedes it.
    pub fn html(&self, questions: &[Question<'_>], lead: &str) -> Html {
        let lang = self.lang;
        let texts = Vec::from_iter(questions.iter().map(|question| question.text(lang)));
        let space = if lead.is_empty() || lang == Lang::Zh { "" } else { " " };
        html! {
            <div class="strip" data-testid="strip">
                <div class="strip-head">
                    { for texts.iter().enumerate().map(|(at, text)| html! {
                        <h3 data-question={at.to_string()}>
                            { if at == 0 { format!("{lead}{space}{text}") } else { text.clone() } }
                        </h3>
                    }) }
                    if 1 < texts.len() {
                        <div class="strip-menu">
                            <span aria-hidden="true">{ lang.text("releases-ask") }</span>
                            <select aria-label={lang.text("releases-ask")}>
                                { for texts.iter().enumerate().map(|(at, text)| html! {
                                    <option selected={at == 0}>{ text.as_str() }</option>
                                }) }
                            </select>
                        </div>
                    }
                </div>
                { for questions.iter().enumerate().map(|(at, question)| html! {
                    <div data-question={at.to_string()}>{ self.answers(question, at) }</div>
                }) }
            </div>
        }
    }

    fn answers(&self, question: &Question<'_>, place: usize) -> Html {
        let lang = self.lang;
        let mut rows = question.rows(self.shown);
        // Under another question, "Fixed in" could name the very release that has the story's bug.
        if 0 < place {
            rows.iter_mut().for_each(|row| row.fix = None);
        }
        html! {
            <>
                <p class="strip-summary">
                    { question.summary(self.shown[0], lang) }
                    if let Some((root, (_, incident))) = self.root.zip(question.taken_back()) {
                        { " " }
                        <a href={format!("{root}{}incidents/{incident}.html", folder(lang))}>
                            { lang.text("releases-see-outage") }
                        </a>
                    }
                </p>
                if let Some(common) = question.common(lang) { <p>{ common }</p> }
                <div class="strip-rows">
                    { for rows.iter().map(|row| self.row(row)) }
                </div>
                { self.fold(question) }
            </>
        }
    }

    fn row(&self, row: &Row) -> Html {
        let lang = self.lang;
        let bars = row.bars.iter().map(|bar| {
            let content = html! {
                <>
                    { answer(bar.answer, lang) }
                    if 1 < row.bars.len() {
                        { " " }<span>{ bar.span(lang) }</span>
                    } else {
                        <span class="strip-unseen">{ format!(" {}", lang.list(&row.names)) }</span>
                    }
                </>
            };
            self.release(bar.last, bar.answer, content)
        });
        html! {
            <div class="strip-row">
                <b>{ lang.list(&row.names) }</b>
                <div class="strip-bars">{ for bars }</div>
                if let Some((release, pull_requests)) = &row.fix {
                    <p class="strip-fix">
                        <span>{ text!(lang, "releases-fixed", release) }</span>
                        { for pull_requests.iter().copied().map(pull_request) }
                    </p>
                }
            </div>
        }
    }

    /// Each single release, and the behaviors that decide the answer.
    fn fold(&self, question: &Question<'_>) -> Html {
        let lang = self.lang;
        let joined =
            |clauses: Vec<String>| clauses.join(if lang == Lang::Zh { "；" } else { "; " });
        let groups = question.by_answer().into_iter().map(|(given, releases)| {
            let one = |release: Release| self.release(release, given, html! { release.range() });
            html! {
                <div class={classes!("strip-group", class(given))}>
                    { answer(given, lang) }{ for releases.into_iter().map(one) }
                </div>
            }
        });
        let boundaries = question.deciding().into_iter().map(|it| {
            html! {
                <p>
                    <b>{ it.title() }</b>{ " " }{ joined(question.describe_change(it, lang)) }
                    <br />
                    { it.behaviors.heading(lang) }{ " " }
                    { joined(it.behaviors.changes(it.from, it.to, lang)) }
                </p>
            }
        });
        html! {
            <details>
                <summary>{ lang.text("releases-every") }</summary>
                { for groups }
                { for boundaries }
                if question.advised(self.shown[0]).is_some() {
                    <p>{ lang.text("releases-no-repair") }</p>
                }
            </details>
        }
    }

    /// The control that shows a release beside the present one.
    fn release(&self, release: Release, given: Answer, content: Html) -> Html {
        let class = classes!("strip-release", class(given));
        match &self.choice {
            Choice::Button(chosen) => html! {
                <button type="button" {class} data-release={release.name()}
                    onclick={chosen.reform(move |_| release)}>{ content }</button>
            },
            Choice::Link(addresses) => match addresses.get(&release) {
                Some(href) => html! { <a {class} href={href.clone()}>{ content }</a> },
                None => html! { <span {class}>{ content }</span> },
            },
        }
    }
}

fn answer(answer: Answer, lang: Lang) -> Html {
    html! { <b><span aria-hidden="true">{ answer.sign() }{ " " }</span>{ answer.text(lang) }</b> }
}

fn class(answer: Answer) -> &'static str {
    match answer {
        Answer::Yes => "says-yes",
        Answer::YesBut(_) | Answer::TakenBack | Answer::Sometimes => "says-but",
        Answer::No | Answer::NoAnd(_) => "says-no",
        Answer::NotPlayable => "says-nothing",
    }
}

/// A link for a name such as `pd#9554`.
fn pull_request(name: &'static str) -> Html {
    let owner = if name.starts_with("tidb#") { "pingcap" } else { "tikv" };
    let href = format!("https://github.com/{owner}/{}", name.replace('#', "/pull/"));
    html! { <>{ " " }<a {href}>{ name }</a></> }
}
