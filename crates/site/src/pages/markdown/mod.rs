//! A story as a page of plain CommonMark, which a documentation site can search and print.
//!
//! The page is a list of *blocks*, such as headings and paragraphs. Its links are relative to the
//! folder of the story's site. Every text passes through `escape`.

mod escape;

use figure::page_parts::header::language_folder;
use figure::story::procedure::{Procedure, ProcedureLine, ShownAnswer, answer_rows};
use figure::story::step_view::SceneFormat;
use figure::{PlayedStep, Story, drawing};
use text::{Lang, text};
use view::judgement::Health;

use super::story::{cure_result, cures_heading};
use crate::Files;
use crate::layout::paths::story_path;
use escape::{code_block, code_span, inline_text};

/// The story's page `ID.md` and its pictures, in the folder of each language.
pub fn markdown_files(story: &Story) -> Files {
    let mut files = Files::new();
    for lang in Lang::ALL {
        let folder = language_folder(lang);
        let mut blocks = opening_blocks(story, lang);
        for number in 1..=story.last_step_number() {
            let step = story.step_with_number(number).expect("the story has this step");
            let scene = step.drawing(SceneFormat::Medium.size(), lang);
            let path = format!("pictures/{}-{number}-scene.svg", story.id);
            files.insert(format!("{folder}{path}"), drawing::svg_file("", "", &scene).into());
            // A setup step's picture keeps its address, but the page does not have the step.
            if number <= story.setup_step_count {
                continue;
            }

            let shown_number = number - story.setup_step_count;
            let description =
                text!(lang, "story-page-picture", step = shown_number, summary = scene.summary);
            let picture = format!("![{}]({path})", inline_text(&description));
            blocks.extend(step_blocks(story, step, shown_number, picture, lang));
        }
        blocks.extend(ending_blocks(story, lang));

        // Most of an author's texts are optional.
        blocks.retain(|block| !block.is_empty());
        files.insert(format!("{folder}{}.md", story.id), (blocks.join("\n\n") + "\n").into());
    }
    files
}

fn opening_blocks(story: &Story, lang: Lang) -> Vec<String> {
    let releases: Vec<String> = story
        .releases
        .iter()
        .map(|release| figure::release_label_in(&story.scenario, *release, lang))
        .collect();
    // The author may have named one of the later patch releases, which the page never mentions.
    let mut origin = vec![text!(lang, "story-page-simulated", releases = lang.list(&releases))];
    for release in story.releases {
        if let Some(last) = release.last_equivalent_patch() {
            origin.push(text!(lang, "story-page-stands-for", release = release.name(), last));
        }
    }
    vec![
        format!("# {}", inline_text(story.title.get(lang))),
        inline_text(story.opening.get(lang)),
        inline_text(&origin.join(" ")),
        format!("[{}]({})", inline_text(lang.text("story-page-live")), story_path(&story.scenario)),
    ]
}

/// The blocks of a step. Its texts come first, because they may warn about its commands. The
/// picture comes after the commands, because it shows their result.
fn step_blocks(
    story: &Story,
    step: &PlayedStep,
    number: usize,
    picture: String,
    lang: Lang,
) -> Vec<String> {
    let mut blocks = vec![
        format!("## {number}. {}", inline_text(step.title.get(lang))),
        inline_text(&step.sentence(lang)),
        inline_text(step.explanation.get(lang)),
    ];
    // Readers copy commands from a page, so even a talk's commands come with their waits.
    if story.has_commands() {
        blocks.extend(procedure_blocks(&step.procedure, lang));
    }
    blocks.push(picture);
    blocks.extend(verdict_blocks(step, lang));
    blocks
}

/// Each verdict other than Healthy that a step's picture shows, with its full reason.
fn verdict_blocks(step: &PlayedStep, lang: Lang) -> Vec<String> {
    let mut blocks = Vec::new();
    for panel in step.picture(SceneFormat::Medium.size(), lang).panels {
        let Some(verdict) = panel.verdict.filter(|verdict| verdict.health != Health::Healthy)
        else {
            continue;
        };
        let verdict = verdict.text(lang);
        let sentence = match panel.heading {
            Some(heading) => {
                text!(lang, "story-page-verdict-in", release = heading.release, verdict)
            }
            None => text!(lang, "story-page-verdict", verdict),
        };
        blocks.push(inline_text(&sentence));
    }
    blocks
}

/// The story's causes and cures.
fn ending_blocks(story: &Story, lang: Lang) -> Vec<String> {
    let mut blocks = Vec::new();
    if !story.causes.is_empty() {
        blocks.push(format!("## {}", inline_text(lang.text("site-causes"))));
    }
    for cause in &story.causes {
        blocks.push(format!("- {}", inline_text(cause.text.get(lang))));
    }

    if !story.cures.is_empty() {
        blocks.push(format!("## {}", inline_text(&cures_heading(story, lang))));
    }
    for cure in &story.cures {
        blocks.push(format!("### {}", inline_text(cure.title.get(lang))));
        blocks.push(format!("**{}**", inline_text(&cure_result(cure, lang))));
        blocks.push(inline_text(cure.text.get(lang)));
        blocks.extend(procedure_blocks(&cure.procedure, lang));
    }
    blocks
}

/// Each command has a block of its own, so that a site's Copy button cannot skip a wait.
fn procedure_blocks(procedure: &Procedure, lang: Lang) -> Vec<String> {
    let mut blocks = Vec::new();
    for line in procedure.lines(lang) {
        match line {
            ProcedureLine::Command { typed, answer } => {
                blocks.push(code_block(typed));
                blocks.extend(answer_blocks(answer.as_ref(), lang));
            }
            // Documentation sites give every code block a Copy button.
            ProcedureLine::Demonstration { label, command, answer } => {
                blocks.push(format!("**{}** {}", inline_text(label), code_span(command)));
                blocks.extend(answer_blocks(answer.as_ref(), lang));
            }
            ProcedureLine::Simulated { sentence, answer } => {
                blocks.push(inline_text(sentence));
                blocks.extend(answer_blocks(answer.as_ref(), lang));
            }
            ProcedureLine::Manual(typed) => {
                blocks.push(inline_text(lang.text("story-not-simulated")));
                blocks.push(code_block(typed));
            }
            ProcedureLine::Wait(sentence) => blocks.push(format!("**{}**", inline_text(sentence))),
            ProcedureLine::Instruction(sentence) => blocks.push(inline_text(sentence)),
        }
    }
    blocks
}

fn answer_blocks(answer: Option<&ShownAnswer>, lang: Lang) -> Vec<String> {
    let Some(answer) = answer else { return Vec::new() };
    // A code block scrolls, so its lines stay whole however long they are.
    let output = code_block(&answer_rows(answer, usize::MAX).join("\n"));
    vec![inline_text(lang.text("story-page-answer")), output]
}
