//! The strip of all releases: one cell for each, and below it how each group ends and why.

use explore::{Comparison, Standing};
use sim::Release;
use text::{Lang, text};
use yew::{Callback, Html, classes, html};

/// The effect of a click on a release.
pub enum Choice<'a> {
    /// It follows this address, if there is one.
    Link(&'a dyn Fn(Release) -> Option<String>),
    /// It is reported.
    Button(Callback<Release>),
}

/// The mark of a standing, which tells it without color.
pub fn sign(standing: Standing) -> &'static str {
    match standing {
        Standing::Broken => "✗",
        Standing::Flawed => "!",
        Standing::Spared => "✓",
        Standing::Alike => "=",
        Standing::NotApplicable => "–",
    }
}

fn class(standing: Standing) -> &'static str {
    match standing {
        Standing::Broken => "is-broken",
        Standing::Flawed => "is-flawed",
        Standing::Spared => "is-spared",
        Standing::Alike => "is-alike",
        Standing::NotApplicable => "is-void",
    }
}

/// The cells by line, with the `shown` releases outlined. Releases that the comparison lacks so far
/// have empty cells.
pub fn cells(comparison: &Comparison, shown: &[Release], choice: &Choice<'_>, lang: Lang) -> Html {
    let mut releases = Release::ALL;
    releases.sort_by_key(|release| release.is_interim());
    let lines = releases.chunk_by(|one, next| one.line() == next.line()).map(|line| {
        let fix = line.iter().find(|release| comparison.is_fix(**release));
        html! {
            <div class="strip-line">
                <div>{ for line.iter().map(|it| cell(comparison, *it, shown, choice, lang)) }</div>
                <p>
                    { line[0].line().unwrap_or(lang.text("releases-others")) }
                    if let Some(release) = fix { <b>{ text!(lang, "releases-fixed", release) }</b> }
                </p>
            </div>
        }
    });
    html! { <div class="strip" data-testid="strip">{ for lines }</div> }
}

fn cell(
    comparison: &Comparison,
    release: Release,
    shown: &[Release],
    choice: &Choice<'_>,
    lang: Lang,
) -> Html {
    let group = comparison.group(release);
    let standing = group.map(|group| comparison.standing(group));
    let class =
        classes!("strip-cell", standing.map(class), shown.contains(&release).then_some("is-shown"));
    let outcome = group.map(|group| comparison.describe(group, lang).join("; "));
    let title = format!("{}: {}", release.range(), outcome.as_deref().unwrap_or("…"));
    let patch = release.line().and_then(|line| release.name().strip_prefix(line));
    let content = html! {
        <>
            <b aria-hidden="true">{ standing.map(sign).unwrap_or_default() }</b>
            <small aria-hidden="true">{ patch.unwrap_or(release.name()) }</small>
        </>
    };
    let (name, label) = (release.name(), title.clone());
    match choice {
        Choice::Button(chosen) => html! {
            <button type="button" {class} {title} aria-label={label} data-release={name}
                onclick={chosen.reform(move |_| release)}>{ content }</button>
        },
        Choice::Link(address) => match address(release) {
            Some(href) => html! { <a {class} {title} aria-label={label} {href}>{ content }</a> },
            None => {
                html! { <span {class} {title} aria-label={label} role="img">{ content }</span> }
            }
        },
    }
}

/// The advice for `present`, the outcome of each group, and the deciding behaviors.
pub fn legend(comparison: &Comparison, present: Option<Release>, lang: Lang) -> Html {
    let joined = |clauses: Vec<String>| clauses.join(if lang == Lang::Zh { "；" } else { "; " });
    let groups = comparison.groups.iter().map(|group| {
        let standing = comparison.standing(group);
        html! {
            <li class={class(standing)}>
                <b aria-hidden="true">{ sign(standing) }</b>
                <span>{ joined(comparison.describe(group, lang)) }</span>
                <small>{ Comparison::ranges(&group.releases, lang) }</small>
            </li>
        }
    });
    let boundaries = comparison.boundaries.iter().map(|it| {
        html! {
            <li>
                <strong>{ it.title() }</strong>{ " " }
                { joined(comparison.describe_change(it, lang)) }
                <small>
                    { it.behaviors.heading(lang) }{ " " }
                    { joined(it.behaviors.changes(it.from, it.to, lang)) }
                </small>
            </li>
        }
    });
    let common = comparison.describe_common(lang);
    html! {
        <div class="strip-legend" data-testid="strip-legend">
            if let Some(advice) = present.and_then(|release| comparison.advice(release, lang)) {
                <p class="strip-advice">{ advice }</p>
            }
            if !common.is_empty() {
                <p class="strip-common">
                    { lang.text("releases-common") }{ " " }{ joined(common) }
                </p>
            }
            <ul>{ for groups }</ul>
            if !comparison.boundaries.is_empty() {
                <details>
                    <summary>{ lang.text("releases-why") }</summary>
                    <ol>{ for boundaries }</ol>
                </details>
            }
        </div>
    }
}
