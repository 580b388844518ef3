//! The trainer's page: the link to hand out, and the table of the answers.

use course::class::{self, Assessment, Row};
use text::text;
use yew::{Callback, Event, Html, InputEvent, classes, html};

use super::{all_lessons, file_button, link_field, problem};
use crate::components::sends;
use crate::effects::{self, share as files};
use crate::model::classroom::trainer::{OWN, Trainer, TrainerMsg};
use crate::model::{ClassroomMsg, Model, Msg};

/// The page.
pub(super) fn page(model: &Model, trainer: &Trainer, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    html! {
        <main class="course-page wide">
            <p>{ all_lessons(model) }</p>
            <h1 id="course-title" tabindex="-1">{ lang.text("trainer-title") }</h1>
            <p class="lead">{ lang.text("trainer-no-exam") }</p>
            { problem(model) }
            <div class="parts">
                { hand_out(model, trainer, send) }{ answers(model, trainer, send) }
            </div>
            { table(model, trainer, send) }
        </main>
    }
}

fn hand_out(model: &Model, trainer: &Trainer, send: &Callback<Msg>) -> Html {
    let (lang, link) = (model.lang, trainer.link(&model.share.page));
    let option = |value: String, label: &str| {
        let selected = value == trainer.chosen;
        html! {
            <option key={format!("{value} {selected}")} {value} {selected}>
                { label.replace('`', "") }
            </option>
        }
    };
    let lessons = model.classroom.parts.iter().flat_map(|part| &part.lessons);
    let seed = model.classroom.memory.seed;
    let mut options = vec![option(String::new(), lang.text("trainer-whole-course"))];
    options.extend(trainer.own.iter().map(|(_, title, _)| option(OWN.into(), title.get(lang))));
    options.extend(lessons.map(|it| option(format!("lesson={}", it.id), it.title.get(lang))));
    options.push(option(format!("drill={seed}"), &text!(lang, "oncall-place", seed)));
    let onchange = send.reform(|event: Event| TrainerMsg::Choose(effects::value_of(&event)).into());
    let pasted =
        send.reform(|event: Event| TrainerMsg::Own(Some(effects::value_of(&event))).into());
    let chosen = send.reform(|(_, text)| TrainerMsg::Own(text).into());
    html! {
        <section>
            <h2>{ lang.text("trainer-hand-out") }</h2>
            <p>{ lang.text("trainer-hand-out-hint") }</p>
            <div class="button-row">
                <select {onchange} aria-label={lang.text("trainer-what")} data-testid="hand-out">
                    { for options }
                </select>
                <button type="button" class="primary" data-testid="copy-class-link"
                    onclick={sends(send, ClassroomMsg::Copy(link.clone()).into())}>
                    { lang.text("share-copy-link") }
                </button>
            </div>
            { link_field(model, &link, "trainer-link") }
            <p>{ lang.text("trainer-own-hint") }</p>
            <div class="button-row">
                <input type="text" onchange={pasted} data-testid="own-link"
                    aria-label={lang.text("trainer-own-link")}
                    placeholder={lang.text("trainer-own-link")} />
                { file_button(lang.text("editor-open"), "own-file", false, chosen) }
                <a class="screen-link" href="?page=write">{ lang.text("editor-title") }</a>
            </div>
            if let Some(why) = &trainer.refused {
                <p class="problem" role="alert">{ why.get(lang) }</p>
            }
        </section>
    }
}

fn answers(model: &Model, trainer: &Trainer, send: &Callback<Msg>) -> Html {
    let lang = model.lang;
    let oninput = send.reform(|event: InputEvent| TrainerMsg::Input(files::text_of(&event)).into());
    let chosen = send.reform(|(name, text)| TrainerMsg::File(name, text).into());
    html! {
        <section>
            <h2>{ lang.text("trainer-answers") }</h2>
            <label class="field">
                { lang.text("trainer-paste") }
                <textarea rows="7" spellcheck="false" value={trainer.pasted.clone()} {oninput}
                    data-testid="answers" />
            </label>
            <div class="button-row">
                <button type="button" class="primary" data-testid="check-answers"
                    onclick={sends(send, TrainerMsg::Check.into())}>
                    { lang.text("trainer-check") }
                </button>
                { file_button(lang.text("trainer-files"), "answer-files", true, chosen) }
            </div>
        </section>
    }
}

fn table(model: &Model, trainer: &Trainer, send: &Callback<Msg>) -> Html {
    let (lang, rows) = (model.lang, trainer.table.rows());
    let solved = rows.iter().filter(|row| row.result == Assessment::Solved).count();
    let status = match (trainer.queue.len(), rows.len()) {
        _ if !trainer.is_checked => String::new(),
        (0, 0) => lang.text("trainer-no-answers").to_owned(),
        (0, all) => text!(lang, "overview-solved", solved, all),
        (_, _) => lang.text("editor-checking").to_owned(),
    };
    let lab = model.lab_address();
    html! {
        <section>
            <div class="button-row">
                <strong role="status" data-testid="class-status">{ status }</strong>
                if !rows.is_empty() && trainer.queue.is_empty() {
                    <button type="button" data-testid="save-csv"
                        onclick={sends(send, TrainerMsg::SaveCsv.into())}>
                        { lang.text("trainer-csv") }
                    </button>
                }
            </div>
            if !rows.is_empty() {
                <div class="class-table" tabindex="0" role="group"
                    aria-label={lang.text("trainer-table")}>
                    <table data-testid="class-table">
                        <thead>
                            <tr>
                                { for class::headings(lang).map(|it| html! { <th>{ it }</th> }) }
                                <th>{ lang.text("trainer-replay") }</th>
                            </tr>
                        </thead>
                        <tbody>{ for rows.iter().map(|it| row(model, it, &lab)) }</tbody>
                    </table>
                </div>
            }
        </section>
    }
}

fn row(model: &Model, row: &Row, lab: &str) -> Html {
    let (lang, result) = (model.lang, row.result.text(model.lang));
    let tone = match row.result {
        Assessment::Solved => "met",
        Assessment::Played => "open",
        Assessment::NotSolved | Assessment::Unreadable => "bad",
    };
    html! {
        <tr>
            { for row.cells(lang).map(|cell| html! {
                <td class={classes!((cell == result).then_some(tone))}>{ cell.clone() }</td>
            }) }
            <td>
                if let Some(link) = &row.replay {
                    <a href={format!("{lab}#{link}")} target="_blank" rel="noopener">
                        { lang.text("trainer-replay") }
                    </a>
                }
            </td>
        </tr>
    }
}
