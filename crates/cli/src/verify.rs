//! `regionscope verify`: whether runs solve their exercise.

use std::io::{self, Write};
use std::path::Path;

use anyhow::{Result, anyhow, bail, ensure};
use clap::Args;
use course::class::{self, Assessment, COLUMNS, Lessons, Submission, Table};
use course::{Course, Lesson};
use scenario::{Opened, Text};
use textwrap::core::display_width;
use view::Lang;

use crate::source::{self, Language};
use crate::terminal::{self, BAD, BOLD, GOOD};
use crate::{Ending, lesson};

/// The runs to check.
#[derive(Args)]
pub(crate) struct Options {
    /// Links or files of runs; `-` reads standard input, which may be copied from a chat
    #[arg(required = true)]
    runs: Vec<String>,
    /// The file, link or ID of a lesson or course that was handed out; can be repeated [default:
    /// any lesson that is built in]
    #[arg(long, value_name = "FILE")]
    exercise: Vec<String>,
    /// Replay each answer to its end, however long that takes
    #[arg(long)]
    no_budget: bool,
    /// Print CSV, which also has the commands and a link to each replay
    #[arg(long)]
    csv: bool,
    /// The address of the page that opens the replays
    #[arg(long, value_name = "ADDRESS", requires = "csv")]
    #[arg(default_value = "http://127.0.0.1:8080/lab/")]
    page: String,
    /// The language of the table
    #[arg(long, default_value = "en")]
    lang: Language,
}

/// Replays each run and prints the table of results.
pub(crate) fn verify(options: &Options) -> Result<Ending> {
    let mut given = Vec::new();
    for name in &options.exercise {
        given.extend(handed_out(name)?);
    }
    let lessons = if options.exercise.is_empty() {
        Lessons::WithLibrary(given)
    } else {
        Lessons::Only(given)
    };
    let mut submissions = Vec::new();
    for run in &options.runs {
        match run.as_str() {
            "-" => submissions.extend(listed(&source::standard_input()?)),
            _ => submissions.push(named(run)),
        }
    }
    ensure!(!submissions.is_empty(), "standard input has no link");
    if let [Submission { opened: Err(reason), .. }] = submissions.as_slice() {
        bail!("{}", reason.en);
    }
    let budget = if options.no_budget { None } else { Some(class::BUDGET) };
    let (mut table, lang) = (Table::with_budget(lessons, budget), options.lang.lang());
    submissions.iter().for_each(|submission| table.add(submission));
    for row in table.rows() {
        let note = |notice: &Text| terminal::print_note(&format!("{}: {}", row.number, notice.en));
        row.notices.iter().for_each(note);
    }
    if table.is_over_budget() {
        terminal::print_note("--no-budget replays the long answers to their end");
    }
    let mut out = terminal::stdout();
    match options.csv {
        true => out.write_all(table.csv(lang, &options.page).as_bytes())?,
        false => print(&table, lang, &mut out)?,
    }
    out.flush()?;
    let are_all = |result| table.rows().iter().all(|row| row.result == result);
    if are_all(Assessment::Unreadable) {
        return Err(anyhow!("no run can be opened"));
    }
    Ok(Ending::of(are_all(Assessment::Solved)))
}

/// The lessons of a course's file or link, or else the one lesson that a name stands for.
fn handed_out(name: &str) -> Result<Vec<Lesson>> {
    let (is_file, is_input) = (Path::new(name).is_file(), name == "-");
    let text = if is_input {
        source::standard_input()?
    } else if is_file {
        source::file_text(name)?
    } else {
        name.to_owned()
    };
    match Course::read(&text) {
        Some(Ok(course)) => Ok(course.lessons),
        Some(Err(why)) => bail!("the course cannot be opened: {}", why.en),
        None if is_input || is_file => Ok(vec![lesson::read(name, &text)?]),
        None => Ok(vec![lesson::open(name)?]),
    }
}

/// The answer in a file or link, or an incident as it begins.
fn named(name: &str) -> Submission {
    let is_file = Path::new(name).exists();
    if !is_file
        && Opened::from_address(name).is_some()
        && let [link] = class::split(name).as_slice()
    {
        return Submission { line: 0, ..link.clone() };
    }
    let opened = source::find(name).map_err(|error| Text::of(|_| format!("{error:#}")));
    let is_signed = opened.as_ref().is_ok_and(|opened| !opened.hand_in.learner.is_empty());
    let sender = if is_file && !is_signed { name } else { "" };
    Submission { line: 0, sender: sender.to_owned(), opened }
}

/// The answers in a text. Beside links, a line may list files or incidents.
fn listed(text: &str) -> Vec<Submission> {
    let is_run = |word: &str| {
        word.ends_with(".scn")
            || Path::new(word).is_file()
            || scenario::library::ids().any(|id| id == word || id.ends_with(&format!("-{word}")))
    };
    let (mut submissions, mut rest) = (Vec::new(), String::new());
    for (text, line) in text.lines().zip(1..) {
        if text.split_whitespace().all(is_run) {
            let files = text.split_whitespace().map(named);
            submissions.extend(files.map(|file| Submission { line, ..file }));
        } else {
            rest += text;
        }
        rest.push('\n');
    }
    submissions.extend(class::split(&rest));
    submissions.sort_by_key(|submission| submission.line);
    submissions
}

/// Prints the columns in which some row has a text.
fn print(table: &Table, lang: Lang, out: &mut impl Write) -> io::Result<()> {
    // Names and titles are other people's text, and must not control the terminal.
    let plain =
        |cell: String| cell.lines().next().unwrap_or_default().replace(char::is_control, " ");
    let rows = table.rows().iter().map(|row| {
        (if row.result == Assessment::Solved { GOOD } else { BAD }, row.cells(lang).map(plain))
    });
    let lines = Vec::from_iter([(BOLD, class::headings(lang))].into_iter().chain(rows));
    let is_used = |column: &usize| lines[1..].iter().any(|(_, cells)| !cells[*column].is_empty());
    let width = |column: usize| lines.iter().map(|(_, it)| display_width(&it[column])).max();
    let columns = Vec::from_iter((0..COLUMNS).filter(is_used).map(|at| (at, width(at))));
    for (style, cells) in &lines {
        let padded = columns.iter().map(|(column, width)| {
            let cell = &cells[*column];
            format!("{cell}{}", " ".repeat(width.unwrap_or(0) - display_width(cell) + 2))
        });
        writeln!(out, "{style}{}{style:#}", padded.collect::<String>().trim_end())?;
    }
    Ok(())
}
