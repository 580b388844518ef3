//! What stands around the figure: the way through its steps, why it came to this, what helps, and
//! the meaning of terms.

use std::iter;

use scenario::{Text, story::Health};
use sim::Release;
use sim::ids::{MINUTE, SECOND};
use text::{Lang, text};
use yew::{Html, classes, html};

use crate::pages::Place;
use ::figure::figure;
use ::figure::story::{Cure, Story};
use ::figure::terms;

/// What follows the lab's address for a healthy cluster, once its Regions have leaders.
const OWN_CLUSTER: &str = "?incident=own-cluster&a=8.5.8";

/// The page of an incident.
pub(crate) fn whole(story: &Story, place: Place<'_>) -> Html {
    html! {
        <>
            { header(place, &format!("incidents/{}.html", story.id)) }
            <main>{ steps(story, place) }{ ending(story, place) }
                { embedding(story, place) }{ glossary(place.lang) }</main>
            { footer(story, place) }
        </>
    }
}

/// Another page of the site, with the way to all others.
pub(crate) fn around(page: &str, body: Html, place: Place<'_>) -> Html {
    html! { <>{ header(place, page) }{ body }</> }
}

/// The figure alone.
pub(crate) fn embedded(story: &Story, place: Place<'_>) -> Html {
    html! { <main>{ steps(story, place) }{ glossary(place.lang) }</main> }
}

/// The page of an incident without the site around it, for the single file.
pub(crate) fn talk(story: &Story, place: Place<'_>) -> Html {
    html! { <main>{ steps(story, place) }{ ending(story, place) }{ glossary(place.lang) }</main> }
}

/// The front page: an incident, and the way to all others.
pub(crate) fn front(story: &Story, stories: &[Story], place: Place<'_>) -> Html {
    let lang = place.lang;
    let others = stories.iter().filter(|one| one.id != story.id);
    html! {
        <>
            { header(place, "index.html") }
            <main>
                { steps(story, place) }
                { ending(story, place) }
                <section class="incidents" id="incidents">
                    <h2>{ lang.text("site-incidents") }</h2>
                    <ul>{ for others.map(|one| card(one, place)) }</ul>
                </section>
                { embedding(story, place) }
                { glossary(lang) }
            </main>
            { footer(story, place) }
        </>
    }
}

fn header(place: Place, page: &str) -> Html {
    let lang = place.lang;
    let other = place.other_language();
    let home = place.to(lang, "index.html");
    html! {
        <header class="top">
            <a class="brand" href={home.clone()}>{ "RegionScope" }</a>
            <nav>
                <a href={format!("{home}#incidents")}>{ lang.text("site-incidents") }</a>
                <a href={place.to(lang, "plan.html")}>{ lang.text("site-plan") }</a>
                <a href={place.lab_at("")}>{ lang.text("site-lab") }</a>
                <a href={place.to(other, page)} lang={other.tag()} hreflang={other.tag()}>
                    { other.own_name() }
                </a>
            </nav>
        </header>
    }
}

/// The steps of the incident. With JavaScript, one is shown at a time, and the outcome comes first.
fn steps(story: &Story, place: Place<'_>) -> Html {
    let lang = place.lang;
    let count = story.moments.len();
    html! {
        <article class="story" data-story={story.id.clone()}
            data-releases={story.releases.names().join(" ")}>
            <h1>{ story.opening.get(lang) }</h1>
            <div class="moments">
                { for story.moments.iter().enumerate().map(|(at, moment)| html! {
                    // The last one is shown under the story's own headline.
                    <div class={classes!("step", (at + 1 == count).then_some("now"))}>
                        { figure::moment(moment, &format!("step-{}", at + 1), lang) }
                        { doors(story, at, place) }
                    </div>
                }) }
            </div>
            <nav class="steps" aria-label={lang.text("steps")}>
                <button type="button" class="back" disabled=true>
                    { lang.text("figure-back") }
                </button>
                <ol>
                    { for (1..=count).map(|step| html! {
                        <li><a href={format!("#step-{step}")}
                            aria-label={text!(lang, "figure-step", step, count)}></a></li>
                    }) }
                </ol>
                <button type="button" class="go" data-begin={lang.text("figure-begin")}
                    data-next={lang.text("figure-next")} data-end={lang.text("site-what-helps")}>
                    { lang.text("figure-begin") }
                </button>
                <button type="button" class="stage" aria-label={lang.text("figure-full-screen")}>
                    <svg viewBox="0 0 24 24" width="18" height="18" aria-hidden="true">
                        <path d="M2 9V2h7M15 2h7v7M22 15v7h-7M9 22H2v-7" fill="none"
                            stroke="currentColor" stroke-width="2.5" />
                    </svg>
                </button>
            </nav>
            <p class="unseen" role="status"></p>
            <dialog class="lab" aria-label={lang.text("site-lab")}>
                <button type="button">{ lang.text("figure-return") }</button>
            </dialog>
        </article>
    }
}

/// Ways on from a moment: the reasons for it, and the same moment in the lab.
fn doors(story: &Story, step: usize, place: Place<'_>) -> Html {
    let (lang, moment) = (place.lang, &story.moments[step]);
    let lab = place.lab_at(&story.addresses[step]);
    let expected = moment.is_as_expected.map(|is_as_expected| match is_as_expected {
        true => "notes-as-expected",
        false => "notes-not-as-expected",
    });
    let more = moment.more.get(lang);
    let causes = moment.halves.iter().map(|half| &half.why).find(|why| !why.is_empty());
    // Before the first step nothing has happened that would explain it.
    let has_reasons = causes.is_some() || story.moments[0].at < moment.at;
    let cause = |cause: &Text| html! { <li>{ cause.get(lang) }</li> };
    html! {
        <div class="doors">
            if !more.is_empty() || causes.is_some() {
                <details>
                    <summary>
                        { lang.text(if has_reasons { "figure-why" } else { "figure-more" }) }
                    </summary>
                    <div>
                        <p>{ terms::linked_with_code(more) }</p>
                        if let Some(causes) = causes {
                            <h3>{ lang.text("figure-what-happened") }</h3>
                            <ol>
                                { for causes.iter().map(cause) }
                            </ol>
                        }
                    </div>
                </details>
            }
            // In a frame the figure stays.
            <a href={lab} target={place.is_embedded.then_some("_blank")}>
                { lang.text("figure-lab") }
            </a>
            if let Some(expected) = expected {
                <p class="expected">{ lang.text(expected) }</p>
            }
        </div>
    }
}

/// Why it came to this, and what helps.
fn ending(story: &Story, place: Place<'_>) -> Html {
    let lang = place.lang;
    let faulty = figure::release(story.releases[0], lang);
    let is_early = story.task.as_ref().is_some_and(|task| task.is_early);
    html! {
        <>
            if !story.causes.is_empty() {
                <section class="causes" id="causes">
                    <h2>{ lang.text("site-causes") }</h2>
                    <ol>
                        { for story.causes.iter().enumerate().map(|(at, cause)| html! {
                            <li>
                                // Two causes may be of the same moment.
                                if story.causes[..at].iter().all(|one| one.step != cause.step) {
                                    <div class="moments" aria-hidden="true">
                                        { figure::excerpt(
                                            &story.moments[cause.step].halves[0],
                                            lang,
                                        ) }
                                    </div>
                                }
                                <p>{ terms::linked(cause.text.get(lang)) }</p>
                                <a href={format!("#step-{}", cause.step + 1)}>
                                    { lang.text("site-show-moment") }
                                </a>
                            </li>
                        }) }
                    </ol>
                </section>
            }
            if !story.cures.is_empty() {
                <section id="cures">
                    <h2>
                        { match is_early {
                            true => text!(lang, "site-prevention", release = faulty),
                            false => text!(lang, "site-cures", release = faulty),
                        } }
                    </h2>
                    <ol>{ for story.cures.iter().map(|one| cure(one, place)) }</ol>
                </section>
            }
            if let Some(task) = &story.task {
                <section class="exercise" id="exercise">
                    <h2>{ lang.text("site-exercise") }</h2>
                    <div class="moments">{ figure::moment(&task.start, "goal", lang) }</div>
                    <a class="go" href={place.lab_at(&task.address)}>
                        { lang.text(if is_early { "site-prevent" } else { "site-repair" }) }
                    </a>
                    <p>
                        <a href={place.lab_at(OWN_CLUSTER)}>
                            { lang.text("site-own-cluster") }
                        </a>
                    </p>
                </section>
            }
        </>
    }
}

fn cure(cure: &Cure, place: Place<'_>) -> Html {
    let lang = place.lang;
    let class = if cure.is_repaired() { "whole" } else { "broken" };
    let result = match cure.half.outcome() {
        Some((Health::Whole, text)) => {
            let (result, took) = (text.get(lang), cure.took.0);
            match took < 2 * MINUTE {
                true if took < SECOND => result.to_owned(),
                true => text!(lang, "cure-seconds", result, count = took.div_ceil(SECOND)),
                false => text!(lang, "cure-minutes", result, count = took.div_ceil(MINUTE)),
            }
        }
        Some((Health::Broken, text)) => text.get(lang).to_owned(),
        None => lang.text(if cure.is_repaired() { "cure-works" } else { "cure-fails" }).to_owned(),
    };
    html! {
        <li>
            <h3>{ cure.title.get(lang) }</h3>
            <p><b {class}>{ figure::marks_in_short(&cure.half, lang) }{ result }</b></p>
            <p>{ terms::linked_with_code(cure.text.get(lang)) }</p>
            <a href={place.lab_at(&cure.address)}>{ lang.text("cure-watch") }</a>
            <details>
                <summary>{ lang.text("cure-commands") }</summary>
                <pre>{ cure.commands.get(lang) }</pre>
            </details>
        </li>
    }
}

/// Another incident.
fn card(story: &Story, place: Place<'_>) -> Html {
    let lang = place.lang;
    let page = place.to(lang, &format!("incidents/{}.html", story.id));
    let [faulty, fixed] = story.releases.compared().map(|release| figure::release(release, lang));
    html! {
        <li>
            <h3><a href={page}>{ story.title.get(lang) }</a></h3>
            <p>{ story.opening.get(lang) }</p>
            <p>
                <span class="broken">{ "✕ " }</span>
                { faulty }{ " " }
                <span class="whole">{ "✓ " }</span>
                { fixed }
            </p>
        </li>
    }
}

fn glossary(lang: Lang) -> Html {
    html! {
        <section class="glossary" id="terms">
            <h2>{ lang.text("glossary") }</h2>
            <dl>
                { for terms::explained().map(|(entry, zh)| html! {
                    <div id={format!("term-{}", entry.id)}>
                        <dt>{ match zh.filter(|_| lang == Lang::Zh) {
                            Some(zh) => format!("{zh} ({})", entry.term),
                            None => entry.term.to_owned(),
                        } }</dt>
                        <dd>{ entry.meaning(lang) }</dd>
                    </div>
                }) }
            </dl>
        </section>
    }
}

/// How to embed the figure in documentation.
fn embedding(story: &Story, place: Place<'_>) -> Html {
    let Place { lang, address, .. } = place;
    let (id, own) = (&story.id, place.to(lang, "").replace("../", ""));
    let title = story.title.get(lang);
    let step = story.moments.len();
    let picture = format!("{address}{own}pictures/{id}-{step}.svg");
    let alt = title.replace('\\', "\\\\").replace('[', "\\[").replace(']', "\\]");
    let title = title.replace('&', "&amp;").replace('"', "&quot;");
    let markdown = format!("[![{alt}]({picture})]({address}{own}incidents/{id}.html)");
    let frame = format!(
        "<iframe src=\"{address}{own}embed/{id}.html\" title=\"{title}\" width=\"100%\" \
         height=\"420\" loading=\"lazy\" allow=\"fullscreen\"></iframe>"
    );
    html! {
        <section class="embedding" id="embed">
            <h2>{ lang.text("site-embed") }</h2>
            <p>{ lang.text("site-embed-picture") }</p>
            <pre tabindex="0">{ markdown }</pre>
            <p>{ lang.text("site-embed-frame") }</p>
            <pre tabindex="0">{ frame }</pre>
            <button type="button" hidden=true>{ lang.text("embed-choose") }</button>
            { embed_dialog(story, place) }
            <script type="module" src={place.asset("embed-dialog.js")}></script>
        </section>
    }
}

/// The dialog that writes the same for a step, theme, language and release.
fn embed_dialog(story: &Story, place: Place<'_>) -> Html {
    let Place { lang, address, .. } = place;
    let choice = |name: &'static str, label: &'static str, options: Vec<(String, String)>| {
        html! {
            <label>
                { lang.text(label) }
                <select {name}>
                    { for options.into_iter().map(|(value, shown)| html! {
                        <option {value}>{ shown }</option>
                    }) }
                </select>
            </label>
        }
    };
    let say = |value: &str, key| (value.to_owned(), lang.text(key).to_owned());
    let steps = (1..=story.moments.len()).rev().map(|step| (step.to_string(), step.to_string()));
    let release = |one: &Release| (one.name().to_owned(), figure::release(*one, lang));
    let both = iter::once(say("", "embed-both"));
    let languages = [lang, place.other_language()];
    let languages = languages.map(|one| (one.tag()[..2].to_owned(), one.own_name().to_owned()));
    let result = |label| {
        html! {
            <div>
                <label for={label}>{ lang.text(label) }</label>
                <textarea id={label} readonly=true rows="4" />
                <button type="button" data-copy={lang.text("plan-page-copied")}>
                    { lang.text("plan-page-copy") }
                </button>
            </div>
        }
    };
    html! {
        <dialog class="embed" aria-label={lang.text("embed-choose")}
            data-address={address.to_owned()} data-id={story.id.clone()}
            data-en={story.title.get(Lang::En).to_owned()}
            data-zh={story.title.get(Lang::Zh).to_owned()}>
            <form method="dialog">
                <h2>{ lang.text("site-embed") }</h2>
                <button>{ lang.text("embed-close") }</button>
            </form>
            <form>
                { choice("step", "embed-step", steps.collect()) }
                { choice("theme", "embed-theme", vec![say("", "embed-system"),
                    say("light", "embed-light"), say("dark", "embed-dark")]) }
                { choice("lang", "embed-language", languages.into()) }
                { choice("release", "embed-release",
                    both.chain(story.releases.iter().map(release)).collect()) }
                { choice("height", "embed-column", vec![say("420", "embed-wide"),
                    say("760", "embed-narrow")]) }
            </form>
            <iframe title={lang.text("embed-preview")} allow="fullscreen"></iframe>
            { result("embed-markdown") }
            { result("embed-html") }
        </dialog>
    }
}

fn footer(story: &Story, place: Place<'_>) -> Html {
    let lang = place.lang;
    html! {
        <footer>
            <button type="button" class="offline" hidden=true
                data-done={lang.text("site-is-offline")}
                data-working={lang.text("site-downloading")}
                data-failed={lang.text("site-offline-failed")} aria-live="polite">
                { lang.text("site-offline") }
            </button>
            <script type="module" src={place.asset("offline-button.js")}></script>
            <p>{ lang.text("site-simulated") }</p>
            if let Some((name, address)) = issue(&story.id) {
                <p class="source">{ lang.text("site-source") }<a href={address}>{ name }</a></p>
            }
        </footer>
    }
}

/// The issue that an incident is named after.
fn issue(id: &str) -> Option<(String, String)> {
    let (repository, number) = id.split_once('-')?;
    let is_issue = ["tikv", "pd"].contains(&repository) && number.parse::<u32>().is_ok();
    is_issue.then(|| {
        let address = format!("https://github.com/tikv/{repository}/issues/{number}");
        (format!("{repository}#{number}"), address)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_incident_named_after_an_issue_links_to_it() {
        let address = |id| issue(id).map(|(_, address)| address);
        assert_eq!(address("pd-5044").as_deref(), Some("https://github.com/tikv/pd/issues/5044"));
        assert_eq!(address("cache-masks-the-change"), None);
    }
}
