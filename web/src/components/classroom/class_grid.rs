//! The table of students by exercises. The exercises are numbered, so that a whole course fits on a
//! screen, and a list beside the table has their titles.

use course::class::{AnswerGrade, Assessment, ClassGrid};
use text::{Lang, text};
use yew::{Callback, Html, KeyboardEvent, classes, html};

use crate::components::send_on_event;
use page_model::choices::classroom::answers::CellPosition;
use page_model::choices::classroom::trainer::TrainerMsg;
use page_model::messages::Msg;

/// The grades in the legend's order. `None` stands for an exercise that was not handed in.
const LEGEND: [Option<AnswerGrade>; 7] = [
    Some(AnswerGrade::Solved),
    Some(AnswerGrade::SolvedWithWarning),
    Some(AnswerGrade::Assisted),
    Some(AnswerGrade::Played),
    Some(AnswerGrade::NotSolved),
    Some(AnswerGrade::NotChecked),
    None,
];

pub(super) fn class_grid(
    grid: &ClassGrid,
    selected: Option<CellPosition>,
    lang: Lang,
    send: &Callback<Msg>,
) -> Html {
    let least_solved = grid.least_solved_columns();
    let highlight = |column: usize| least_solved.contains(&column).then_some("least-solved");
    let columns = || 0..grid.exercises.len();
    let title = |column: usize| grid.exercises[column].title.get(lang).to_owned();
    let unreadable_count =
        grid.unplaced.iter().filter(|row| row.result == Assessment::Unreadable).count();

    let headings = columns().map(|column| {
        html! {
            <th scope="col" class={highlight(column)} title={title(column)}>
                { column + 1 }<span class="unseen">{ " " }{ title(column) }</span>
            </th>
        }
    });
    let student_rows = grid.students.iter().enumerate().map(|(row, student)| {
        html! {
            <tr>
                <th scope="row" title={student.name.clone()}>{ &student.name }</th>
                { for columns().map(|column| {
                    grid_cell(grid, CellPosition { row, column }, selected, lang, send)
                }) }
                <td>{ student.solved_count() }</td>
            </tr>
        }
    });
    let solved_totals = columns().map(|column| {
        html! {
            <td class={highlight(column)}>{ grid.solved_count(column) }</td>
        }
    });
    let handed_in_totals = columns().map(|column| {
        html! {
            <td>{ grid.handed_in_count(column) }</td>
        }
    });
    let titles = columns().map(|column| {
        html! {
            <li class={highlight(column)}><span>{ column + 1 }</span>{ title(column) }</li>
        }
    });

    html! {
        <div class="class-glance">
            if unreadable_count > 0 {
                <p class="problem">{ text!(lang, "grid-unreadable", count = unreadable_count) }</p>
            }
            { legend(grid, !least_solved.is_empty(), lang) }
            <div class="class-grid">
                <table role="grid" aria-label={lang.text("grid-title")} data-testid="class-grid">
                    <thead>
                        <tr>
                            <th scope="col">{ lang.text("class-name") }</th>
                            { for headings }
                            <th scope="col">{ lang.text("grid-solved") }</th>
                        </tr>
                    </thead>
                    <tbody>{ for student_rows }</tbody>
                    <tfoot>
                        <tr>
                            <th scope="row">{ lang.text("grid-solved") }</th>
                            { for solved_totals }
                        </tr>
                        <tr class="mute">
                            <th scope="row">{ lang.text("grid-handed-in") }</th>
                            { for handed_in_totals }
                        </tr>
                    </tfoot>
                </table>
            </div>
            <ol class="grid-titles">{ for titles }</ol>
        </div>
    }
}

/// A button with the best result, which lists the cell's answers. The Tab key stops at only one
/// cell, and the arrow keys lead to the others.
fn grid_cell(
    grid: &ClassGrid,
    position: CellPosition,
    selected: Option<CellPosition>,
    lang: Lang,
    send: &Callback<Msg>,
) -> Html {
    let student = &grid.students[position.row];
    let grade = student.cells[position.column].grade();
    let (sign, result) = sign_and_label(grade, lang);
    let title = grid.exercises[position.column].title.get(lang);
    let label = format!("{} · {title} · {result}", student.name);
    let tabindex = if position == selected.unwrap_or_default() { "0" } else { "-1" };

    let last = CellPosition { row: grid.students.len() - 1, column: grid.exercises.len() - 1 };
    let move_to = send.reform(|cell| TrainerMsg::MoveToCell(cell).into());
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(cell) = cell_after_key(&event.key(), position, last) {
            event.prevent_default();
            move_to.emit(cell);
        }
    };
    html! {
        <td aria-selected={(selected == Some(position)).to_string()}>
            <button type="button" id={position.element_id()} {tabindex} {onkeydown}
                class={classes!("grade-sign", grade_class(grade))}
                title={label.clone()} aria-label={label.clone()}
                onclick={send_on_event(send, TrainerMsg::OpenCell(position).into())}>
                { sign }
            </button>
        </td>
    }
}

/// The cell to which a key leads from `cell`; `None` if the key does not navigate.
fn cell_after_key(key: &str, mut cell: CellPosition, last: CellPosition) -> Option<CellPosition> {
    match key {
        "ArrowUp" => cell.row = cell.row.saturating_sub(1),
        "ArrowDown" => cell.row = last.row.min(cell.row + 1),
        "ArrowLeft" => cell.column = cell.column.saturating_sub(1),
        "ArrowRight" => cell.column = last.column.min(cell.column + 1),
        "Home" => cell.column = 0,
        "End" => cell.column = last.column,
        _ => return None,
    }
    Some(cell)
}

/// Explains the signs that occur in the table, and the highlight if it has one.
fn legend(grid: &ClassGrid, has_highlight: bool, lang: Lang) -> Html {
    let cells = || grid.students.iter().flat_map(|student| &student.cells);
    let grades = LEGEND.into_iter().filter(|grade| cells().any(|cell| cell.grade() == *grade));
    let items = grades.map(|grade| {
        let (sign, label) = sign_and_label(grade, lang);
        html! {
            <li>
                <span class={classes!("grade-sign", grade_class(grade))}>{ sign }</span>{ label }
            </li>
        }
    });
    html! {
        <ul class="grid-legend">
            { for items }
            if has_highlight { <li class="least-solved">{ lang.text("grid-least-solved") }</li> }
        </ul>
    }
}

fn sign_and_label(grade: Option<AnswerGrade>, lang: Lang) -> (&'static str, &'static str) {
    match grade {
        Some(AnswerGrade::Solved) => ("✓", lang.text("class-solved")),
        Some(AnswerGrade::SolvedWithWarning) => ("✓!", lang.text("grid-warning")),
        Some(AnswerGrade::Assisted) => ("(✓)", lang.text("class-assisted")),
        Some(AnswerGrade::NotChecked) => ("?", lang.text("class-not-checked")),
        Some(AnswerGrade::Played) => ("▷", lang.text("class-played")),
        Some(AnswerGrade::NotSolved) => ("✕", lang.text("class-not-solved")),
        None => ("–", lang.text("grid-not-handed-in")),
    }
}

/// The class that colors a result.
pub(super) fn grade_class(grade: Option<AnswerGrade>) -> &'static str {
    match grade {
        Some(AnswerGrade::Solved) => "met",
        Some(AnswerGrade::NotSolved) => "bad",
        Some(_) => "open",
        None => "mute",
    }
}
