//! The section "When does it happen?": a slider over the values of a story's dial, the marks of
//! each value, and the pictures that follow the slider.
//!
//! The marks are in the page. The pictures are in a file of their own, which `player/dial.js` loads
//! when the section comes near.

use std::rc::Rc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use explore::dial::{DialMarks, RUNS_PER_VALUE, RunMarks};
use figure::drawing::SceneView;
use figure::page_parts::terms::with_code;
use figure::story::dial::{DialBox, DialRuns};
use figure::story::staging;
use figure::{Story, release_label_in};
use scenario::story::Dial;
use text::{Lang, text};
use yew::{Html, classes, html};

use crate::layout::context::PageContext;
use crate::layout::document::render_html;
use crate::results::dial_marks::pictured_runs;
use crate::results::evidence::Evidence;

/// The folder of the files with the pictures, in the folder of a language.
pub(crate) const FOLDER: &str = "dials/";

/// The path of the file with a story's pictures, in the folder of a language.
pub(crate) fn pictures_path(id: &str) -> String {
    format!("{FOLDER}{id}.svg")
}

/// The file with the pictures. It has a group for each value, with the address of the value's run,
/// and in it a group for each box of the section.
pub(crate) fn pictures_file(dial: &Dial, runs: &DialRuns<'_>, lang: Lang) -> String {
    let mut boxes_by_value = vec![Vec::new(); dial.values.len()];
    for &dial_box in DialBox::all_for(dial) {
        for (boxes, drawing) in boxes_by_value.iter_mut().zip(runs.drawings(dial_box, lang)) {
            boxes.push(html! {
                <g data-box={box_name(dial_box)}><SceneView drawing={Rc::new(drawing)} /></g>
            });
        }
    }
    let values = runs.addresses().zip(boxes_by_value).map(|(address, boxes)| {
        html! { <g data-run={address.to_owned()}>{ for boxes }</g> }
    });
    render_html(html! { <svg xmlns="http://www.w3.org/2000/svg">{ for values }</svg> })
}

/// The name by which `dial.js` and `dial.css` know a box.
fn box_name(dial_box: DialBox) -> &'static str {
    match dial_box {
        DialBox::Cause => "cause",
        DialBox::End | DialBox::LoneEnd => "end",
        DialBox::NarrowCause => "narrow-cause",
        DialBox::NarrowEnd => "narrow",
    }
}

/// Renders the section with the marks of the story. It is empty for a story without a dial.
pub(super) fn section(story: &Story, marks: Option<&DialMarks>, place: PageContext<'_>) -> Html {
    let (Some(dial), Some(marks)) = (story.scenario.dial.as_deref(), marks) else {
        return Html::default();
    };
    let lang = place.lang;
    let pictures = if place.has_site {
        place.link_to(lang, &pictures_path(&story.id))
    } else {
        let runs = DialRuns::play(&story.scenario, dial, &pictured_runs(&story.scenario, marks));
        let file = pictures_file(dial, &runs, lang);
        format!("data:image/svg+xml;base64,{}", STANDARD.encode(file))
    };
    let contradiction = Evidence::from_scenario(&story.scenario)
        .and_then(|evidence| evidence.dial_contradiction(lang));
    // Where another run than the story's own is pictured, the address comes with the pictures.
    let story_run =
        if pictured_runs(&story.scenario, marks)[dial.story_index].seed == story.scenario.seed {
            story.addresses.last().map(|address| place.lab_link(address))
        } else {
            None
        };
    html! {
        <section class="dial" id="dial" data-dial-src={pictures} data-lab={place.lab_link("")}>
            <h2 tabindex="-1">{ lang.text("dial-heading") }</h2>
            <p class="dial-sentence">{ with_code(dial.sentence.get(lang)) }</p>
            { scale(story, dial, marks, lang) }
            { picture_boxes(story, dial, lang) }
            <p class="dial-note">
                <span>
                    { lang.text("dial-legend") }{ " " }
                    <span class="dial-pictured">{ lang.text("dial-pictured") }</span>
                </span>{ " " }
                <span>{ lang.text("dial-caveat") }</span>
                if let Some(sentence) = contradiction { { " " }<span>{ sentence }</span> }
            </p>
            <a class="dial-play" hidden={story_run.is_none()} href={story_run.clone()}
                target={place.is_embedded.then_some("_blank")}>
                { lang.text("dial-play") }
            </a>
        </section>
    }
}

/// A table with a column for each value: its label, its stop of the slider, and its marks.
fn scale(story: &Story, dial: &Dial, marks: &DialMarks, lang: Lang) -> Html {
    let count = dial.values.len();
    let chosen = |index: usize| classes!((index == dial.story_index).then_some("chosen"));
    let values = (0..count).map(|index| {
        html! {
            <th scope="col" class={chosen(index)}>
                { dial.value_label(index, lang) }
                if index == dial.story_index { { " " }<span>{ lang.text("dial-story") }</span> }
            </th>
        }
    });
    let rows = story.releases.into_iter().enumerate().map(|(cluster, release)| {
        let heading = staging::panel_heading(&story.scenario, None, Some(release), lang);
        let name = if heading.role.is_empty() {
            heading.release
        } else {
            text!(lang, "dial-release-and", release = heading.release, words = heading.role)
        };
        let pictured = |index| (cluster == 0).then(|| marks.pictured_run(index));
        html! {
            <tr class="dial-runs">
                <th scope="row">{ name }</th>
                { for marks.by_value.iter().enumerate().map(|(index, releases)| html! {
                    <td class={chosen(index)}>
                        { run_marks(releases[cluster], pictured(index), lang) }
                    </td>
                }) }
            </tr>
        }
    });
    html! {
        <table>
            <tbody>
                <tr class="dial-values">
                    <th scope="row" id="dial-label">{ with_code(dial.label.get(lang)) }</th>
                    { for values }
                </tr>
                <tr class="dial-slider">
                    <td></td>
                    <td colspan={count.to_string()}>
                        <input type="range" min="0" max={(count - 1).to_string()}
                            value={dial.story_index.to_string()} aria-labelledby="dial-label"
                            autocomplete="off" />
                    </td>
                </tr>
                { for rows }
            </tbody>
        </table>
    }
}

/// A mark for each run, and their sum for screen readers. `pictured` is the index of the run that
/// the pictures show.
fn run_marks(marks: RunMarks, pictured: Option<usize>, lang: Lang) -> Html {
    let count = marks.iter().filter(|ends_well| !**ends_well).count();
    let mark = |run: usize| {
        let (class, sign) = if marks[run] { ("whole", "✓") } else { ("broken", "✕") };
        let underline = (pictured == Some(run)).then_some("pictured");
        html! { <b class={classes!(class, underline)}>{ sign }</b> }
    };
    html! {
        <>
            <span class="dial-marks" aria-hidden="true">{ for (0..RUNS_PER_VALUE).map(mark) }</span>
            <span class="unseen">{ text!(lang, "dial-result", count, runs = RUNS_PER_VALUE) }</span>
        </>
    }
}

/// The empty boxes into which the script puts the pictures of the chosen value.
fn picture_boxes(story: &Story, dial: &Dial, lang: Lang) -> Html {
    let release = release_label_in(&story.scenario, story.releases[0], lang);
    let caption = dial
        .cause_step
        .as_ref()
        .map(|step| text!(lang, "dial-release-and", release, words = step.caption.get(lang)));
    let cause = |dial_box: DialBox, class: &'static str| {
        let Some(caption) = &caption else { return Html::default() };
        html! {
            <figure {class}>
                <figcaption>{ with_code(caption) }</figcaption>
                <div data-box={box_name(dial_box)}></div>
            </figure>
        }
    };
    html! {
        <div class="dial-pictures">
            { cause(DialBox::Cause, "dial-cause") }
            <div data-box={box_name(DialBox::End)}></div>
            <div data-box={box_name(DialBox::NarrowEnd)}></div>
            { cause(DialBox::NarrowCause, "dial-narrow-cause") }
            <p role="alert" hidden=true>{ lang.text("dial-not-loaded") }</p>
        </div>
    }
}
