//! The steps of a story, and the controls that lead through them.
//!
//! A comparison story shows two releases side by side; a runbook and a talk show the commands of
//! each step.

use explore::Comparison;
use figure::page_parts::terms::with_code;
use figure::story::step_view::SceneFormat;
use figure::story::{PlayedStep, step_view};
use figure::{FrameHeights, Story};
use scenario::Text;
use text::{Lang, text};
use view::words::cost;
use yew::{Html, classes, html};

use super::address_slide::opening_address;
use super::closing_slides::closing_slides;
use super::timeline::{has_timeline, timeline};
use super::{introduction, procedure, real_cluster, small_frame};
use crate::layout::context::PageContext;
use crate::layout::document::render_html;
use crate::layout::embedding;
use crate::layout::paths::story_path;
use crate::results::sides::line_notes_json;

/// Renders the steps of a story. Their pictures take most of a site's rendering time, so a
/// story's page and its page for iframes share the result.
pub(crate) fn render_steps(story: &Story, place: PageContext<'_>) -> Vec<Html> {
    let lang = place.lang;
    let glossary = place.glossary();
    // In a runbook or a talk with commands, an empty list keeps the room that other steps need.
    let has_list = story.steps.iter().any(|step| !story.lines_below_scene(step, lang).is_empty());
    let has_timeline = has_timeline(story);
    let render = |(step, number): (&PlayedStep, usize)| {
        let lines = story.lines_below_scene(step, lang);
        let below_scene = html! {
            <>
                if has_timeline { { timeline(story, step, lang) } }
                if has_list { { procedure::list(&lines, lang) } }
            </>
        };
        render_html(step_view::step_section(
            step,
            &format!("step-{number}"),
            |format| format.size_in_story(story, lang),
            Some(below_scene),
            true,
            &glossary,
        ))
    };
    let texts = story.steps.iter().zip(story.step_numbers()).map(render);
    texts.map(|text| Html::from_html_unchecked(text.into())).collect()
}

/// The story as a slide show. All steps are in the HTML, and the script shows one at a time.
pub(super) fn steps(
    story: &Story,
    sections: &[Html],
    comparison: &Comparison,
    place: PageContext<'_>,
) -> Html {
    let lang = place.lang;
    // A comparison story opens on step 0, which shows the cluster under the opening.
    let first_step = if story.is_comparison() { "0" } else { "1" };
    let title = story.title.get(lang);
    let opening = story.opening.get(lang);
    let sides: Vec<String> = story
        .releases
        .iter()
        .map(|release| figure::release_label_in(&story.scenario, *release, lang))
        .collect();
    let issue = figure::issue_label(&story.id, lang);
    let label = real_cluster::label(story, place);
    let FrameHeights { wide, narrow } = FrameHeights::from_story(story);
    let scene_size = |format: SceneFormat| format.size_in_story(story, lang);
    let class = classes!(
        "story",
        story.is_comparison().then_some("opening"),
        story.is_runbook().then_some("runbook"),
        story.is_talk().then_some("talk"),
        story.scenario.is_introduction().then_some("introduction")
    );
    html! {
        <article {class}
            data-story={story.id.clone()} data-first={first_step}
            data-start={place.lab_link(&story.start_address)}
            data-tour={introduction::tour_link(story, place)}
            data-setup-steps={story.setup_step_count.to_string()}
            data-heights={format!("{wide} {narrow}")}
            data-line-notes={line_notes_json(&story.scenario, comparison, lang)}
            data-releases={story.releases.names().join(" ")} data-sides={sides.join("|")}>
            if place.is_embedded || !place.has_site { { frame_notes(story, place) } }
            <p class="story-name">
                if let Some(issue) = &issue { <b>{ issue }</b>{ " · " } }
                { lang.text("figure-simulation") }
                if let Some(label) = label { { " · " }{ label } }
                <span class="story-title"><span>{ " · " }</span>{ with_code(title) }</span>
                if !story.is_comparison() && !opening.is_empty() {
                    { with_code(&format!(" · {opening}")) }
                }
            </p>
            if place.has_site && !place.is_embedded {
                <p class="story-embed" id="embed">{ embedding::button(story, lang) }</p>
            }
            <h1 class={(!story.is_comparison()).then_some("unseen")}>
                { with_code(if opening.is_empty() { title } else { opening }) }
            </h1>
            // This picture also stays until the first step plays, which has no step before it.
            if let Some(start) = &story.start {
                <div class="start">
                    { step_view::scenes(start, scene_size, false, lang) }
                    { small_frame::start_scene(story, start, place) }
                </div>
            }
            // The controls come first, so that Tab reaches them before the parts of the picture.
            { controls(story, place) }
            <div class="moments">
                { for sections.iter().zip(1..).map(|(section, number)| html! {
                    <div class={classes!("step", (number == 1).then_some("now"))}
                        data-panels={story.steps[number - 1].shown_panels().to_word()}
                        data-action={introduction::action(story, number - 1, lang)}
                        data-switches={introduction::switches(story, number - 1)}>
                        { section.clone() }
                        { small_frame::step_parts(story, &story.steps[number - 1], place) }
                        { step_links(story, number - 1, place) }
                    </div>
                }) }
            </div>
            if !story.is_comparison() {
                <div class="title-slide">
                    <p class="headline">{ with_code(title) }</p>
                    <p>{ place.glossary().link_text_with_code(opening) }</p>
                </div>
            }
            { opening_address(&story.scenario, place) }
            { closing_slides(story, comparison, place) }
            <div class="detour" hidden=true data-title={lang.text("figure-live-cluster")}
                data-loading={lang.text("figure-live-loading")}
                data-unavailable={lang.text("figure-live-unavailable")}>
                <button type="button" class="go">{ lang.text("figure-live-return") }</button>
                <p aria-live="polite"></p>
            </div>
            <p class="unseen" role="status" data-in-play={lang.text("figure-playing")}></p>
            <dialog class="lab" aria-label={lang.text("figure-lab")}>
                <p role="status" data-loading={lang.text("poster-starting")}></p>
                <button type="button">{ lang.text("figure-return") }</button>
            </dialog>
        </article>
    }
}

/// The notes of a story in a frame: that it is simulated, and on paper, where all of its steps are.
/// `framed.js` writes out the link's address.
fn frame_notes(story: &Story, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    // A single file is its own page.
    let href = if place.has_site {
        place.link_to(lang, &story_path(&story.scenario))
    } else {
        String::new()
    };
    html! {
        <>
            <p class="whole-story">
                { lang.text("story-printed-frame") }{ " " }<a {href}></a>
            </p>
            <p class="simulated">
                { lang.text("story-simulated") }
                if let Some(label) = real_cluster::label(story, place) { { " · " }{ label } }
            </p>
        </>
    }
}

/// The navigation of the slide show: next, back, replay, a link per step, and full screen. The
/// filled button comes first, as on the tour, so that its place is the same in every story.
fn controls(story: &Story, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    let count = story.steps.len();
    let usual_label = lang.text(if story.is_comparison() { "figure-begin" } else { "figure-next" });
    let first_label =
        introduction::action(story, 1, lang).unwrap_or_else(|| usual_label.to_owned());
    let tour_label = story.scenario.is_introduction().then(|| lang.text("basics-tour"));
    let onward_label = place.neighbors.has_next.then(|| lang.text("figure-next-story"));
    html! {
        <nav class="steps" aria-label={lang.text("figure-steps")}>
            <button type="button" class="go" data-begin={lang.text("figure-begin")}
                data-next={lang.text("figure-next")} data-summary={lang.text("site-what-helps")}
                data-dial={lang.text("dial-heading")} data-tour={tour_label}
                data-skip={lang.text("tour-skip")} data-onward={onward_label}>
                { first_label }
            </button>
            <button type="button" class="back" disabled=true>{ lang.text("figure-back") }</button>
            <button type="button" class="replay" aria-disabled="true" aria-keyshortcuts="R"
                title={lang.text("figure-replay-key")}>
                <svg viewBox="0 0 24 24" width="18" height="18" aria-hidden="true">
                    <path d="M4 3v6h6M4.5 9a8.5 8.5 0 1 1-.5 5" fill="none"
                        stroke="currentColor" stroke-width="2.5" />
                </svg>
                <span>{ lang.text("figure-replay") }</span>
            </button>
            <ol>
                { for (1..=count).zip(story.step_numbers()).map(|(step, number)| html! {
                    <li><a href={format!("#step-{number}")}
                        aria-label={text!(lang, "figure-step", step, count)}></a></li>
                }) }
            </ol>
            <span class="step-count" data-all={text!(lang, "figure-step-count", count)}></span>
            <button type="button" class="stage" aria-label={lang.text("figure-full-screen")}>
                <svg viewBox="0 0 24 24" width="18" height="18" aria-hidden="true">
                    <path d="M2 9V2h7M15 2h7v7M22 15v7h-7M9 22H2v-7" fill="none"
                        stroke="currentColor" stroke-width="2.5" />
                </svg>
            </button>
        </nav>
    }
}

/// The cost of each outage that lasts or has ended during a step, for each of the step's panels.
fn outage_entries(story: &Story, index: usize, lang: Lang) -> Vec<String> {
    let previous = story.steps[..index].last().or(story.start.as_ref());
    let step_start = previous.map(|step| step.at).unwrap_or_default();
    let mut entries = Vec::new();
    for panel in &story.steps[index].panels {
        let outages = panel.view.write_outages_of(None).iter();
        for outage in outages.filter(|outage| outage.lasts_beyond(step_start)) {
            let mut text = cost::list_entry(outage, panel.view.at, lang);
            // A panel that stands for both releases has the figures of the first.
            if let Some(release) = panel.releases.first().filter(|_| story.is_comparison()) {
                let release = figure::release_label_in(&story.scenario, *release, lang);
                text = text!(lang, "cost-in-release", release, text);
            }
            entries.push(text);
        }
    }
    entries
}

/// The row below a step: an expandable explanation, and links to the same moment live or in the
/// lab.
fn step_links(story: &Story, index: usize, place: PageContext<'_>) -> Html {
    let lang = place.lang;
    let step = &story.steps[index];
    let lab = place.lab_link(&story.addresses[index]);
    let expectation_key = step.is_as_expected.map(|is_as_expected| {
        if is_as_expected { "notes-as-expected" } else { "notes-not-as-expected" }
    });
    let explanation = step.explanation.get(lang);
    // A runbook and a talk already show the commands with the step itself.
    let has_commands =
        step.procedure.has_commands() && story.lines_below_scene(step, lang).is_empty();
    let causes = step.panels.iter().map(|panel| &panel.cause_chain).find(|why| !why.is_empty());
    // While no time has passed since the first step, there is nothing to ask "Why?" about.
    let has_reasons = causes.is_some() || story.steps[0].at < step.at;
    let outages = outage_entries(story, index, lang);
    let cause = |cause: &Text| html! { <li>{ cause.get(lang) }</li> };
    html! {
        <div class="doors">
            if !explanation.is_empty() || has_commands || causes.is_some() || !outages.is_empty() {
                <details>
                    <summary>
                        { lang.text(if has_reasons { "figure-why" } else { "figure-more" }) }
                    </summary>
                    <div tabindex="0">
                        <div>
                            <p>{ place.glossary().link_text_with_code(explanation) }</p>
                            if has_commands {
                                { procedure::list(step.procedure.lines(lang), lang) }
                            }
                            if !outages.is_empty() {
                                <h3>{ lang.text("cost-heading") }</h3>
                                { for outages.iter().map(|entry| html! { <p>{ entry }</p> }) }
                            }
                        </div>
                        if let Some(causes) = causes {
                            <div>
                                <h3>{ lang.text("figure-what-happened") }</h3>
                                <ol>
                                    { for causes.iter().map(cause) }
                                </ol>
                            </div>
                        }
                    </div>
                </details>
            }
            <button type="button" class="to-live">{ lang.text("figure-live") }</button>
            <a class="to-lab" href={lab} target={place.is_embedded.then_some("_blank")}>
                { lang.text("figure-lab") }
            </a>
            if let Some(key) = expectation_key {
                <p class="expected">{ lang.text(key) }</p>
            }
        </div>
    }
}
