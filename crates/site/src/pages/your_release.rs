//! The field "Your release", and the parts of a page that follow it.
//!
//! Such a part has a `<template>` for each of its answers, which lists the releases that get that
//! answer. `your-release.js` only chooses one, and tells a version number from other text.

use std::sync::LazyLock;

use explore::ReleaseReport;
use sim::Release;
use text::{Lang, text};
use yew::{Html, html};

/// Stands for the typed release in a template, so that releases with the same answer share one.
const TYPED_RELEASE: &str = "%1";

/// The release that the field and its hint give as an example.
const EXAMPLE: &str = "7.5.6";

/// The name of each known release, with its report.
static REPORTS: LazyLock<Vec<(String, ReleaseReport)>> = LazyLock::new(|| {
    let names = Release::ALL.into_iter().flat_map(Release::patches);
    names.map(|name| (name.clone(), report_for_template(&name))).collect()
});

fn report_for_template(name: &str) -> ReleaseReport {
    ReleaseReport { name: TYPED_RELEASE.to_owned(), ..ReleaseReport::new(name) }
}

pub(super) fn field(lang: Lang) -> Html {
    html! {
        <label class="release-field">
            { lang.text("affected-field") }
            <input id="your-release" type="text" maxlength="40" autocomplete="off"
                autocapitalize="off" spellcheck="false"
                placeholder={text!(lang, "affected-field-example", release = EXAMPLE)} />
        </label>
    }
}

/// The page's main answer, which a screen reader announces. It is `initial` while the field is
/// empty, and a hint while the field holds no release.
pub(super) fn main_answer(
    initial: Html,
    answer: impl Fn(&ReleaseReport) -> Html,
    lang: Lang,
) -> Html {
    html! {
        <div class="by-release">
            <div role="status">{ initial }</div>
            { templates(answer) }
            <template data-invalid="">
                <p>{ text!(lang, "affected-field-hint", release = EXAMPLE) }</p>
            </template>
        </div>
    }
}

/// A further part that follows the field. It is `initial` while the field holds no release.
pub(super) fn further_answer(initial: Html, answer: impl Fn(&ReleaseReport) -> Html) -> Html {
    html! { <div class="by-release"><div>{ initial }</div>{ templates(answer) }</div> }
}

fn templates(answer: impl Fn(&ReleaseReport) -> Html) -> Html {
    let mut names_by_content: Vec<(Html, Vec<&str>)> = Vec::new();
    for (name, report) in REPORTS.iter() {
        let content = answer(report);
        match names_by_content.iter_mut().find(|(other, _)| *other == content) {
            Some((_, names)) => names.push(name.as_str()),
            None => names_by_content.push((content, vec![name.as_str()])),
        }
    }
    html! {
        <>
            { for names_by_content.into_iter().map(|(content, names)| html! {
                <template data-for={names.join(" ")}>{ content }</template>
            }) }
            <template data-unknown="">{ answer(&ReleaseReport::new(TYPED_RELEASE)) }</template>
        </>
    }
}
