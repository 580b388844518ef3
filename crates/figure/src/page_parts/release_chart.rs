//! The chart that answers a question for all releases: a sentence, and a row of bars for each LTS
//! line. Its CSS classes begin with `strip`.
//!
//! All questions are in the HTML, and `strip.css` shows the one that the menu has selected. So the
//! menu needs no script, and is the same in static and live pages.

use sim::Release;
use sim::sorted::SortedMap;
use text::{Lang, text};
use view::releases::{AnswerKind, AnswerView, QuestionView, RowView};
use yew::{Callback, Html, classes, html};

use super::header::language_folder;

pub const STRIP_CSS: &str = include_str!("../../assets/strip.css");

/// The effect of a click on a release.
pub enum ReleaseClick {
    /// On a static page, a release is a link if it has an address here.
    Link(SortedMap<Release, String>),
    /// On a live page, a release is a button that calls this.
    Button(Callback<Release>),
}

/// Renders the chart for one page.
pub struct ReleaseChart<'a> {
    pub on_click: ReleaseClick,
    /// The relative path to the site's root, if the site has the pages of the incidents.
    pub root: Option<&'a str>,
    pub lang: Lang,
}

impl ReleaseChart<'_> {
    /// The first question with its answers, and the others in a menu. `intro` precedes the first
    /// question in its heading.
    pub fn html(&self, questions: &[QuestionView], intro: &str) -> Html {
        self.chart(questions, intro, "strip")
    }

    /// The chart of a comparison that is still running, marked as provisional.
    pub fn provisional_html(&self, question: QuestionView) -> Html {
        let intro = self.lang.text("releases-provisional");
        self.chart(&[question], intro, "strip-provisional")
    }

    fn chart(&self, questions: &[QuestionView], intro: &str, test_id: &'static str) -> Html {
        let lang = self.lang;
        // Chinese has no spaces between sentences.
        let space = if intro.is_empty() || lang == Lang::Zh { "" } else { " " };
        let headings = questions.iter().enumerate().map(|(index, question)| {
            let text = &question.text;
            let heading = if index == 0 { format!("{intro}{space}{text}") } else { text.clone() };
            html! { <h3 data-question={index.to_string()}>{ heading }</h3> }
        });
        let options = questions.iter().enumerate().map(|(index, question)| {
            html! { <option selected={index == 0}>{ question.text.as_str() }</option> }
        });
        html! {
            <div class="strip" data-testid={test_id}>
                <div class="strip-head">
                    { for headings }
                    if questions.len() > 1 {
                        <div class="strip-menu">
                            <span aria-hidden="true">{ lang.text("releases-ask") }</span>
                            <select aria-label={lang.text("releases-ask")}>{ for options }</select>
                        </div>
                    }
                </div>
                { for questions.iter().enumerate().map(|(index, question)| html! {
                    <div data-question={index.to_string()}>
                        if !question.summary.is_empty() { { self.summary(question) } }
                        { self.bars(question) }
                    </div>
                }) }
            </div>
        }
    }

    /// The answer to a question, as a sentence.
    fn summary(&self, question: &QuestionView) -> Html {
        html! {
            <p class="strip-summary">
                { question.summary.as_str() }
                // If a fix was reverted, link to the incident about that.
                { for question.revert_incident.map(|incident| self.outage_link(incident)) }
            </p>
        }
    }

    /// The harm that all releases share, the rows of bars, and the folded details.
    fn bars(&self, question: &QuestionView) -> Html {
        html! {
            <>
                if let Some(common_harm) = &question.common_harm { <p>{ common_harm.as_str() }</p> }
                <div class="strip-rows">
                    { for question.rows.iter().map(|row| self.row(row)) }
                </div>
                if !question.releases_by_answer.is_empty() { { self.details(question) } }
            </>
        }
    }

    /// The link to the page of an incident, after a space. Empty if the site has no such pages.
    fn outage_link(&self, incident: &str) -> Html {
        let Some(root) = self.root else { return Html::default() };
        let href = format!("{root}{}incidents/{incident}.html", language_folder(self.lang));
        html! { <>{ " " }<a {href}>{ self.lang.text("releases-see-outage") }</a></> }
    }

    /// Renders the row of one release line, such as 8.5: its name, a bar for each range of releases
    /// with the same answer, the release that has the fix, and a later one to avoid.
    fn row(&self, row: &RowView) -> Html {
        let lang = self.lang;
        let bars = row.bars.iter().enumerate().map(|(index, bar)| {
            let is_last = index + 1 == row.bars.len();
            let content = html! {
                <>
                    { answer_label(&bar.answer) }
                    if row.bars.len() > 1 {
                        { " " }<span>{ bar.span.as_str() }</span>
                    } else {
                        // The name is beside the bar already, so only screen readers get it.
                        <span class="strip-unseen">{ format!(" {}", row.name) }</span>
                    }
                    if let (true, Some((release, _))) = (is_last, row.avoided) {
                        { " " }<mark>{ text!(lang, "releases-avoid", release) }</mark>
                    }
                </>
            };
            self.release_control(bar.newest, bar.answer.kind, content)
        });
        html! {
            <div class="strip-row">
                <b>{ row.name.as_str() }</b>
                <div class="strip-bars">{ for bars }</div>
                if let Some((release, pull_requests)) = &row.fix {
                    <p class="strip-fix">
                        <span>{ text!(lang, "releases-fixed", release) }</span>
                        { for pull_requests.iter().copied().map(pull_request_link) }
                    </p>
                }
                if let Some((release, incident)) = row.avoided {
                    <p class="strip-avoid">
                        { text!(lang, "releases-avoid-reason", release) }
                        { self.outage_link(incident) }
                    </p>
                }
            </div>
        }
    }

    /// Renders the folded details of a question: all releases grouped by their answer, and the
    /// changes of behavior that decide the answer.
    fn details(&self, question: &QuestionView) -> Html {
        let lang = self.lang;
        let semicolon = if lang == Lang::Zh { "；" } else { "; " };
        let space = if lang == Lang::Zh { "" } else { " " };
        let groups = question.releases_by_answer.iter().map(|(answer, releases)| {
            let controls = releases.iter().map(|&release| {
                self.release_control(release, answer.kind, html! { release.range() })
            });
            html! {
                <div class={classes!("strip-group", answer_class(answer.kind))}>
                    { answer_label(answer) }{ for controls }
                </div>
            }
        });
        let changes = question.changes.iter().map(|change| {
            html! {
                <p>
                    <b>{ change.title.as_str() }</b>{ " " }{ change.effects.join(space) }
                    <br />
                    { change.behaviors_heading }{ " " }{ change.behaviors.join(semicolon) }
                </p>
            }
        });
        html! {
            <details>
                <summary>{ lang.text("releases-every") }</summary>
                { for groups }
                { for changes }
                if question.advises_upgrade {
                    <p>{ lang.text("releases-no-repair") }</p>
                }
            </details>
        }
    }

    /// Renders the button or link that shows `release` beside the present one. On a static page, a
    /// release without an address is plain text.
    fn release_control(&self, release: Release, answer: AnswerKind, content: Html) -> Html {
        let class = classes!("strip-release", answer_class(answer));
        match &self.on_click {
            ReleaseClick::Button(show_release) => html! {
                <button type="button" {class} data-release={release.name()}
                    onclick={show_release.reform(move |_| release)}>{ content }</button>
            },
            ReleaseClick::Link(addresses) => match addresses.get(&release) {
                Some(href) => html! { <a {class} href={href.clone()}>{ content }</a> },
                None => html! { <span {class}>{ content }</span> },
            },
        }
    }
}

fn answer_label(answer: &AnswerView) -> Html {
    html! {
        <b><span aria-hidden="true">{ answer.symbol }{ " " }</span>{ answer.text.as_str() }</b>
    }
}

fn answer_class(answer: AnswerKind) -> &'static str {
    match answer {
        AnswerKind::Yes => "says-yes",
        AnswerKind::Mixed => "says-but",
        AnswerKind::No => "says-no",
        AnswerKind::NotPlayable => "says-nothing",
    }
}

fn pull_request_link(name: &'static str) -> Html {
    html! { <>{ " " }<a href={pull_request_address(name)}>{ name }</a></> }
}

/// The address on GitHub for a name such as `pd#9554`.
pub fn pull_request_address(name: &str) -> String {
    let owner = if name.starts_with("tidb#") { "pingcap" } else { "tikv" };
    format!("https://github.com/{owner}/{}", name.replace('#', "/pull/"))
}
