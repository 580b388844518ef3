//! The part of the form that makes a story a lesson: where the student takes over, the task, its
//! hints and its goals. Also the buttons that check a lesson and hand it out.

use course::author::DraftField;
use scenario::ConditionCheck;
use scenario::story::InputMode;
use text::{Lang, text};
use view::words::phrases;
use yew::{Callback, Html, html};

use super::fields::{Fields, checkbox, link_button};
use super::head::draft_releases;
use super::notes::notes_at;
use super::steps::step_name;
use super::texts::other_texts;
use crate::components::classroom::dropdown;
use crate::components::send_on_event;
use page_model::Model;
use page_model::choices::classroom::editor::{
    Edit, EditQuestion, EditorMsg, OutputMsg, StoryEditor, TASK_START_FIELD_ID, notes_id,
};
use page_model::messages::{HtmlContent, Msg};

pub(super) fn task_form(model: &Model, fields: Fields<'_>) -> Html {
    let Fields { editor, lang, send, .. } = fields;
    let sections = editor.draft.task_sections();
    let remove_task = EditorMsg::Propose(Edit::RemoveTask);
    // The student either types commands or clicks. The checkbox switches to the other mode.
    let is_typed = editor.draft.input_mode() == InputMode::Commands;
    let other_input = if is_typed { InputMode::Clicks } else { InputMode::Commands };
    html! {
        <fieldset>
            <legend>{ lang.text("site-exercise") }</legend>
            { start_field(fields) }
            <p class="mute">{ lang.text("editor-task-moves") }</p>
            if let Some([release, _]) = draft_releases(model, editor).pair() {
                <p class="mute">{ text!(lang, "editor-task-release", release) }</p>
            }
            <label class="field">
                { lang.text("editor-task") }{ fields.line(DraftField::Task, "editor-task") }
            </label>
            { fields.labelled_lines(DraftField::Hints, "editor-hints") }
            { fields.labelled_lines(DraftField::Solution, "editor-solution") }
            { other_texts(fields, &sections) }
            { for sections.iter().map(|section| html! {
                <div id={notes_id(*section)} class="head-notes" tabindex="-1">
                    { notes_at(fields, *section) }
                </div>
            }) }
            { goal_fields(model, fields) }
            { checkbox(text!(lang, "editor-typed"), "input".into(), is_typed,
                Edit::SetInput(other_input).into(), send) }
            if !editor.draft.has_own_variants() {
                { checkbox(text!(lang, "editor-varies"), "vary".into(), editor.draft.varies,
                    Edit::ToggleVariants.into(), send) }
            }
            <div class="editor-links">
                { link_button(lang, "editor-remove-task", remove_task.into(), send) }
            </div>
        </fieldset>
    }
}

/// The dropdown that chooses the step at which the student's task begins.
fn start_field(fields: Fields<'_>) -> Html {
    let Fields { editor, lang, send, .. } = fields;
    let draft = &editor.draft;
    let mut choices = Vec::new();
    for index in (0..draft.steps().len()).filter(|index| !draft.is_setup(*index)) {
        let name = format!("{}. {}", draft.step_number(index), step_name(fields, index));
        choices.push((Some(index), name));
    }
    choices.push((None, text!(lang, "editor-task-at-end")));

    let chosen = match editor.question {
        Some(EditQuestion { edit: Edit::SetTaskStart(start), .. }) => start,
        Some(_) | None => draft.task_start(),
    };
    let label = lang.text("editor-task-from");
    let on_choose = send.reform(|start| EditorMsg::Propose(Edit::SetTaskStart(start)).into());
    html! {
        <label class="field">
            { label }{ dropdown(TASK_START_FIELD_ID, label, choices, &chosen, on_choose) }
        </label>
    }
}

/// A checkbox for each goal that the solution achieves, and for each other one that is chosen.
/// Those that the solution only preserves are folded.
fn goal_fields(model: &Model, Fields { editor, lang, send, .. }: Fields<'_>) -> Html {
    let (Ok(parsed), Some(offered)) = (&editor.parsed, &editor.offered_goals) else {
        return Html::default();
    };
    let chosen: Vec<&ConditionCheck> =
        parsed.scenario.exercise.iter().flat_map(|exercise| &exercise.goals).collect();
    // Goals are compared as text, which leaves out their line numbers.
    let is_same =
        |goal: &ConditionCheck, other: &ConditionCheck| goal.to_string() == other.to_string();
    let hosts = view::words::names::store_hosts(model.runs.cluster_view(0));
    let goal_checkbox = |goal: &ConditionCheck| {
        let label = phrases::describe_goal(&goal.condition, goal.holds, hosts.naming(lang));
        let is_on = chosen.iter().any(|other| is_same(goal, other));
        let toggle = EditorMsg::Propose(Edit::ToggleGoal(goal.to_string()));
        checkbox(label, goal.to_string(), is_on, toggle.into(), send)
    };
    let not_offered = chosen.iter().copied().filter(|goal| {
        !offered.achieved.iter().chain(&offered.preserved).any(|other| is_same(goal, other))
    });
    html! {
        // The form cannot find a goal whose line has one of the author's own placeholders.
        <fieldset data-testid="goals" disabled={editor.draft.has_own_variants()}>
            <legend>{ lang.text("editor-goals") }</legend>
            if offered.achieved.is_empty() && chosen.is_empty() {
                <p class="problem">{ lang.text("editor-no-change") }</p>
            }
            { for offered.achieved.iter().chain(not_offered).map(goal_checkbox) }
            <details class="to-try">
                <summary>{ lang.text("editor-kept-goals") }</summary>
                { for offered.preserved.iter().map(goal_checkbox) }
            </details>
        </fieldset>
    }
}

/// The button that checks a lesson. If the lesson has a goal and a link, further ones try it, and
/// share it as that link, a single HTML file, an embed or a handout for a class.
pub(super) fn lesson_outputs(model: &Model, editor: &StoryEditor, send: &Callback<Msg>) -> Html {
    let lang = model.choices.lang;
    let Ok(parsed) = &editor.parsed else { return Html::default() };
    let Some(exercise) = &parsed.scenario.exercise else { return Html::default() };
    let has_goal = !exercise.goals.is_empty();
    let address = |link: &str| format!("{}#{link}", model.choices.share.page);
    let title = &parsed.scenario.title;
    let save_html = OutputMsg::SaveHtml(HtmlContent::Lesson);
    html! {
        <section>
            <h3>{ lang.text("lesson-own") }</h3>
            <div class="editor-links">
                <button type="button" data-testid="check-lesson"
                    onclick={send_on_event(send, OutputMsg::BeginCheck.into())}>
                    { lang.text("editor-check") }
                </button>
                if let (Ok(link), true) = (&parsed.link, has_goal) {
                    <a class="screen-link" href={address(link)} target="_blank" rel="noopener"
                        data-testid="try-lesson">{ lang.text("editor-try-lesson") }</a>
                    <button type="button" class="screen-link" data-testid="copy-lesson-link"
                        onclick={send_on_event(send, OutputMsg::Copy(address(link)).into())}>
                        { lang.text("editor-link") }
                    </button>
                    <button type="button" class="screen-link" data-testid="save-html"
                        aria-disabled={editor.packed_file_name.is_some().then_some("true")}
                        onclick={send_on_event(send, save_html.into())}>
                        { lang.text("editor-save-html") }
                    </button>
                    // The site's embed dialog reads these attributes.
                    <button type="button" class="screen-link" aria-haspopup="dialog" data-embed=""
                        data-lesson="" data-run={link.clone()} data-testid="embed-lesson"
                        onclick={send_on_event(send, OutputMsg::Embed.into())}
                        data-file-name={editor.file_name(".html")}
                        data-en={title.get(Lang::En).to_owned()}
                        data-zh={title.get(Lang::Zh).to_owned()}>
                        { lang.text("editor-embed") }
                    </button>
                    <a class="screen-link" href={format!("?page=trainer#{link}")}
                        data-testid="to-class">{ lang.text("editor-hand-out") }</a>
                }
            </div>
            if !has_goal {
                <p class="mute" data-testid="needs-goal">{ lang.text("editor-needs-goal") }</p>
            }
        </section>
    }
}
