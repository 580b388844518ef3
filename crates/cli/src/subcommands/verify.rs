//! `regionscope verify`: replays the *submissions* of students (their runs, as links or files), and
//! prints a table that says whether each one solves its exercise.

use std::io::{self, Write};
use std::path::Path;

use anstyle::Style;
use anyhow::{Result, anyhow, bail, ensure};
use clap::{Args, value_parser};
use cluster_files::is_unprintable;
use course::class::{
    self, AcceptedLessons, Assessment, CauseResult, ClassScores, Readiness, ResultsTable,
};
use course::files::Submission;
use course::{Course, CourseResult, DEFAULT_PASS_MARK, ScoredExercise, files};
use scenario::{OpenedRun, Text};
use textwrap::core::display_width;
use view::Lang;

use crate::source::{self, Language};
use crate::terminal::{self, BAD, BOLD, GOOD};
use crate::{ExitReason, input, lesson_source};

/// The spaces between two columns of the table.
const COLUMN_GAP: usize = 2;

/// The runs to check.
#[derive(Args)]
pub(crate) struct Options {
    /// The students' answers, as links or files. `-` reads standard input and finds the links in
    /// it, so you can paste a chat log
    #[arg(required = true)]
    runs: Vec<String>,
    /// The lesson or course that you handed out, as a file, link or ID. Answers to other lessons
    /// are not checked. Can be repeated [default: any built-in lesson]
    #[arg(long, value_name = "FILE")]
    exercise: Vec<String>,
    /// Turn off the limit on how long the replay of one answer may be
    #[arg(long)]
    no_budget: bool,
    /// Print one row per student, with the score in the course, instead of one row per answer. If
    /// the students practiced on a simulated copy of your cluster, the row also shows a result for
    /// each type of fault
    #[arg(long)]
    by_student: bool,
    /// With --by-student: the pass mark. A student passes by solving this percentage of the
    /// exercises without viewing the solutions
    #[arg(long, value_name = "PERCENT", default_value_t = DEFAULT_PASS_MARK)]
    #[arg(requires = "by_student", value_parser = value_parser!(u8).range(1..=100))]
    pass: u8,
    /// Print the table as CSV and add each answer's commands and a link to its replay
    #[arg(long)]
    csv: bool,
    /// With --csv: the URL of the RegionScope simulator page that the replay links open
    #[arg(long, value_name = "ADDRESS", requires = "csv")]
    #[arg(default_value = "http://127.0.0.1:8080/lab/")]
    page: String,
    /// The language of the table
    #[arg(long, default_value = "en")]
    lang: Language,
}

/// Replays each run and prints the table of results.
pub(crate) fn verify(options: &Options) -> Result<ExitReason> {
    let lessons = accepted_lessons(&options.exercise)?;

    let mut submissions = Vec::new();
    for run in &options.runs {
        match run.as_str() {
            "-" => submissions.extend(find_submissions(&source::read_standard_input()?)),
            _ => submissions.extend(open_submissions(run)),
        }
    }
    ensure!(!submissions.is_empty(), "standard input has no link");
    // A single submission that cannot be opened gets an error instead of a table.
    if let [Submission { opened: Err(reason), .. }] = submissions.as_slice() {
        bail!("{}", reason.en);
    }

    // The budget limits how long each answer is replayed.
    let budget = if options.no_budget { None } else { Some(course::ANSWER_BUDGET) };
    let mut table = ResultsTable::with_budget(lessons.clone(), budget);
    for submission in &submissions {
        table.add(submission);
    }
    for row in table.rows() {
        for notice in &row.notices {
            terminal::print_note(&format!("{}: {}", row.number, notice.en));
        }
    }
    if let Some(warning) = table.returned_handout_warning(Lang::En) {
        terminal::print_note(&warning);
    }
    if table.is_over_budget() {
        terminal::print_note("--no-budget replays the long answers to their end");
    }

    if options.by_student {
        return print_students(&table, &lessons, options);
    }

    let mut out = terminal::stdout();
    let lang = options.lang.lang();
    if options.csv {
        out.write_all(table.to_csv(lang, &options.page).as_bytes())?;
    } else {
        print_answers(&table, lang, &mut out)?;
    }
    out.flush()?;

    if table.answers().next().is_none() {
        terminal::print_note("no answers found: the input has only the exercise itself");
        return Ok(ExitReason::NotAsExpected);
    }
    let are_all = |result| table.answers().all(|row| row.result == result);
    if are_all(Assessment::Unreadable) {
        return Err(anyhow!("no run can be opened"));
    }
    Ok(ExitReason::from_expectation(are_all(Assessment::Solved)))
}

/// Prints each student's result in the course. It is as expected if all have passed.
fn print_students(
    table: &ResultsTable,
    lessons: &AcceptedLessons,
    options: &Options,
) -> Result<ExitReason> {
    let exercises = match lessons {
        AcceptedLessons::Only(lessons) => ScoredExercise::from_lessons(lessons),
        AcceptedLessons::WithLibrary(_) => ScoredExercise::from_built_in_course(),
    };
    ensure!(!exercises.is_empty(), "--exercise names no lesson with an exercise");
    ensure!(
        table.answers().next().is_none()
            || table.answers().any(|row| row.result != Assessment::Unreadable),
        "no run can be opened"
    );
    let scores = ClassScores::new(table.rows(), &exercises, options.pass, input::now_ms());

    let lang = options.lang.lang();
    if let Some(notice) = scores.left_out_notice(lang) {
        terminal::print_note(&notice);
    }

    let mut out = terminal::stdout();
    if options.csv {
        out.write_all(scores.to_csv(lang).as_bytes())?;
    } else {
        let mut lines = vec![(BOLD, ClassScores::headings(lang))];
        for student in &scores.students {
            let style = match student.result {
                CourseResult::Passed => GOOD,
                CourseResult::Incomplete => Style::new(),
                CourseResult::Failed => BAD,
            };
            lines.push((style, student.cells(lang)));
        }
        print_table(lines, &mut out)?;
        writeln!(out, "{}", scores.summary(lang))?;
        print_readiness(&scores.readiness, lang, &mut out)?;
    }
    out.flush()?;

    let have_all_passed =
        scores.students.iter().all(|student| student.result == CourseResult::Passed);
    Ok(ExitReason::from_expectation(have_all_passed && !scores.students.is_empty()))
}

/// Prints a line for each student and cause, if the course has drills on a cluster.
fn print_readiness(readiness: &Readiness, lang: Lang, out: &mut impl Write) -> io::Result<()> {
    let mut lines = vec![(BOLD, Readiness::line_headings(lang))];
    for (result, cells) in readiness.lines(lang) {
        let style = match result {
            CauseResult::FirstAttempt(_) => GOOD,
            CauseResult::Later(_) | CauseResult::NotTried => Style::new(),
            CauseResult::NotPassed | CauseResult::NotChecked => BAD,
        };
        lines.push((style, cells));
    }
    if lines.len() == 1 {
        return Ok(());
    }
    writeln!(out)?;
    print_table(lines, out)
}

/// The lessons to which a submission may be an answer: those that `--exercise` names, or without
/// that option any built-in lesson.
fn accepted_lessons(exercises: &[String]) -> Result<AcceptedLessons> {
    if exercises.is_empty() {
        return Ok(AcceptedLessons::WithLibrary(Vec::new()));
    }
    let mut lessons = Vec::new();
    for name in exercises {
        lessons.extend(lesson_source::open_course(name)?.lessons);
    }
    Ok(AcceptedLessons::Only(lessons))
}

/// Opens the submissions that a command-line argument names: links, a file, or the ID of a built-in
/// scenario. A submission's `line` is its place in a pasted text; an argument has none, and gets 0.
fn open_submissions(name: &str) -> Vec<Submission> {
    // An error is kept in the submission, so that the table can show it in that row.
    let one_submission = |opened: Result<OpenedRun>| {
        let opened = opened.map_err(|error| Text::from_fn(|_| format!("{error:#}")));
        let mut submission = Submission::new(opened);
        // If a file does not name its student, the table shows the file's name instead.
        if Path::new(name).exists() && !submission.is_signed() {
            name.clone_into(&mut submission.sender);
        }
        vec![submission]
    };

    if source::names_file(name) {
        let text = match source::read_file_text(name) {
            Ok(text) => text,
            Err(error) => return one_submission(Err(error)),
        };
        if Course::is_file(&text) {
            return vec![Submission::from_file(name, &text)];
        }
        let links = files::find_links_in_file(name, &text);
        if links.is_empty() {
            return one_submission(source::parse_file(name, &text));
        }
        return links;
    }

    // Links go through the same parser as those in a pasted text, so both are treated alike.
    let links = files::find_submissions(name);
    if links.is_empty() {
        return one_submission(source::open_without_notices(name));
    }
    links.into_iter().map(|link| Submission { line: 0, ..link }).collect()
}

/// Finds the submissions in a pasted text, such as a chat's history, in the order of their lines. A
/// line either lists only files and built-in scenarios, or is searched for links.
fn find_submissions(text: &str) -> Vec<Submission> {
    // A word names a run if it is a file, or the ID or number of an incident of the library.
    let names_run = |word: &str| {
        word.ends_with(".scn")
            || Path::new(word).is_file()
            || scenario::library::incident_ids()
                .any(|id| id == word || id.ends_with(&format!("-{word}")))
    };

    let mut submissions = Vec::new();
    let mut chat_text = String::new();
    for (line, line_number) in course::with_line_feeds(text).lines().zip(1..) {
        if line.split_whitespace().all(names_run) {
            for submission in line.split_whitespace().flat_map(open_submissions) {
                submissions.push(Submission { line: line_number, ..submission });
            }
        } else {
            chat_text += line;
        }
        // Every line leaves its line break, so that the links keep their line numbers.
        chat_text.push('\n');
    }

    submissions.extend(files::find_submissions(&chat_text));
    submissions.sort_by_key(|submission| submission.line);
    submissions
}

/// Prints a row for each answer.
fn print_answers(table: &ResultsTable, lang: Lang, out: &mut impl Write) -> io::Result<()> {
    let mut lines = vec![(BOLD, class::headings(lang))];
    for row in table.rows() {
        let style = match row.result {
            Assessment::Solved => GOOD,
            Assessment::Handout => Style::new(),
            Assessment::Played
            | Assessment::NotSolved
            | Assessment::NotChecked
            | Assessment::Unreadable => BAD,
        };
        lines.push((style, row.cells(lang)));
    }
    print_table(lines, out)
}

/// Prints headings and rows with aligned columns, and leaves out the columns that are empty.
fn print_table<const COLUMNS: usize>(
    mut lines: Vec<(Style, [String; COLUMNS])>,
    out: &mut impl Write,
) -> io::Result<()> {
    // Names and titles are other people's text, and must not control the terminal.
    for cell in lines.iter_mut().flat_map(|(_, cells)| cells) {
        *cell = cell.lines().next().unwrap_or_default().replace(is_unprintable, " ");
    }

    // The index and the width of each column that has content below its heading.
    let mut column_widths = Vec::new();
    for column in 0..COLUMNS {
        let has_content = lines[1..].iter().any(|(_, cells)| !cells[column].is_empty());
        if has_content {
            let widths = lines.iter().map(|(_, cells)| display_width(&cells[column]));
            column_widths.push((column, widths.max().unwrap_or(0)));
        }
    }

    for (style, cells) in &lines {
        let padded = column_widths.iter().map(|(column, width)| {
            let cell = &cells[*column];
            format!("{cell}{}", " ".repeat(width - display_width(cell) + COLUMN_GAP))
        });
        writeln!(out, "{style}{}{style:#}", padded.collect::<String>().trim_end())?;
    }
    Ok(())
}
