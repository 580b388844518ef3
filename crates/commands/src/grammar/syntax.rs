//! The rows of the grammar: each [`Syntax`] describes how one command is typed. This module finds
//! the row for a line, and builds the error with suggestions if there is none.
//!
//! A command's *fixed words* are those that name it, such as `store delete`.

use sim::sorted::StableSort;

use crate::error::{Expected, ParseError, Problem};
use crate::pd_config::unknown_option_error;
use crate::request::Request;
use crate::words::{Word, Words};

/// The program that a command belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CommandTool {
    PdCtl,
    Sql,
    Tiup,
    /// Another real program: a host's shell, curl, tikv-ctl or PD's recovery tools.
    Shell,
    /// The simulation itself: faults, clients, waiting.
    Simulator,
}

/// The programs of [`CommandTool::Shell`].
const PROGRAMS: [&str; 11] = [
    "cat",
    "curl",
    "df",
    "echo",
    "lsblk",
    "pd-recover",
    "pd-server",
    "ssh",
    "sudo",
    "systemctl",
    "tikv-ctl",
];

impl CommandTool {
    /// The tool of a line as [`Request`] prints it.
    pub(crate) fn from_line(line: &str) -> CommandTool {
        match line.split(' ').next().unwrap_or_default() {
            "pd-ctl" => CommandTool::PdCtl,
            "tiup" => CommandTool::Tiup,
            program if PROGRAMS.contains(&program) => CommandTool::Shell,
            _ if line.ends_with(';') || line.ends_with("\\G") => CommandTool::Sql,
            _ => CommandTool::Simulator,
        }
    }
}

/// Whether a line can be typed in the shell or the SQL client of a real cluster.
pub fn is_real(line: &str) -> bool {
    CommandTool::from_line(line) != CommandTool::Simulator
}

/// Parses the arguments after a command's fixed words. For SQL, parses the whole statement.
pub(crate) type ParseFn = fn(&mut Words<'_>) -> Result<Request, ParseError>;

/// How a command is typed, and what it does.
#[derive(Clone, Copy, Debug)]
pub struct Syntax {
    /// `None` if the first word determines the tool.
    tool: Option<CommandTool>,
    /// Its fixed words, without `pd-ctl`: `store delete`.
    pub words: &'static str,
    /// The pattern of its arguments: `[…]` is optional, `A|B` is a choice, `…` repeats, and words
    /// such as `STORE` are slots for values.
    pub arguments: &'static str,
    /// The key of its help text, which also identifies the row.
    pub help: &'static str,
    /// The output of the real tool when it has accepted the command.
    pub reply: &'static str,
    pub(crate) parse: ParseFn,
}

/// Two are equal if they are typed alike.
impl PartialEq for Syntax {
    fn eq(&self, other: &Syntax) -> bool {
        (self.words, self.arguments) == (other.words, other.arguments)
    }
}

impl Eq for Syntax {}

/// A row for a command of pd-ctl.
pub(crate) const fn pd_ctl(
    words: &'static str,
    arguments: &'static str,
    help: &'static str,
    parse: ParseFn,
) -> Syntax {
    Syntax { tool: Some(CommandTool::PdCtl), words, arguments, help, reply: "Success!", parse }
}

/// A row for an SQL statement. One parser reads all statements.
pub(crate) const fn sql(
    words: &'static str,
    arguments: &'static str,
    help: &'static str,
) -> Syntax {
    Syntax {
        tool: Some(CommandTool::Sql),
        words,
        arguments,
        help,
        reply: "",
        parse: crate::tables::parse_statement,
    }
}

/// A row for a command that is neither pd-ctl's nor SQL.
pub(crate) const fn other(
    words: &'static str,
    arguments: &'static str,
    help: &'static str,
    parse: ParseFn,
) -> Syntax {
    Syntax { tool: None, words, arguments, help, reply: "ok", parse }
}

impl Syntax {
    pub fn tool(&self) -> CommandTool {
        self.tool.unwrap_or_else(|| CommandTool::from_line(self.words))
    }

    /// The tool prints this when it has accepted the command.
    pub(crate) const fn replies(self, reply: &'static str) -> Syntax {
        Syntax { reply, ..self }
    }

    /// The whole command as `help` shows it: `pd-ctl store delete STORE`.
    pub fn usage(&self) -> String {
        let tool = if self.tool() == CommandTool::PdCtl { "pd-ctl " } else { "" };
        format!("{tool}{} {}", self.words, self.arguments).trim_end().to_owned()
    }

    /// The command with ids that it could name.
    fn example(&self) -> String {
        self.usage().replace("STORE,…", "502").replace("STORE", "502").replace("REGION", "52973")
    }

    /// The number of its fixed words, if `words` begin with all of them.
    fn matched_length(&self, words: &Words<'_>) -> Option<usize> {
        let fixed = self.words.split(' ');
        let count = fixed.clone().count();
        words.rest().map(|word| word.text).take(count).eq(fixed).then_some(count)
    }
}

/// Parses a line that is not SQL, with the row of `known` that matches the most fixed words.
pub(crate) fn parse_command(
    words: &mut Words<'_>,
    known: &[&Syntax],
    is_for_pd_ctl: bool,
) -> Result<Request, ParseError> {
    match longest_match(words, known.iter().copied()) {
        Some((length, syntax)) => {
            for _ in 0..length {
                words.next();
            }
            (syntax.parse)(words)
        }
        None => {
            let mut error = unknown_command_error(words, known);
            // Without `pd-ctl` in front, the word may be meant for any program, so pd-ctl's
            // error would mislead.
            if let Problem::UnknownCommand { word, of, near } = &error.problem
                && of == "pd-ctl"
                && !is_for_pd_ctl
            {
                error.problem = Problem::NoCommand { word: word.clone(), near: near.clone() };
            }
            Err(error)
        }
    }
}

/// The row of `known` that matches the most fixed words of the line, and the number of those words.
pub(crate) fn longest_match<'a>(
    words: &Words<'_>,
    known: impl Iterator<Item = &'a Syntax>,
) -> Option<(usize, &'a Syntax)> {
    let first = words.peek()?.text;
    let candidates = known.filter(|syntax| syntax.words.starts_with(first));
    let begun = candidates.filter_map(|syntax| Some((syntax.matched_length(words)?, syntax)));
    begun.max_by_key(|(length, _)| *length)
}

/// The error for a line that matches no row. Consumes words while they still begin some command, so
/// that the error points at the first wrong one.
fn unknown_command_error(words: &mut Words<'_>, known: &[&Syntax]) -> ParseError {
    let mut matched_words = String::new();
    let mut candidates = known.to_vec();
    for index in 0.. {
        let next = fixed_words_at(&candidates, index);
        let Some(word) = words.peek().filter(|word| next.iter().any(|next| next == word.text))
        else {
            return wrong_word_error(&matched_words, next, &candidates, words);
        };
        candidates.retain(|syntax| syntax.words.split(' ').nth(index) == Some(word.text));
        matched_words += if matched_words.is_empty() { "" } else { " " };
        matched_words += word.text;
        words.next();
    }
    unreachable!("a line has an end")
}

/// The distinct fixed words that these commands have at `index`. SQL keywords are in lower case.
fn fixed_words_at(known: &[&Syntax], index: usize) -> Vec<String> {
    let mut next: Vec<String> = Vec::new();
    for syntax in known {
        let word = syntax.words.split(' ').nth(index).map(|word| match syntax.tool() {
            CommandTool::Sql => word.to_ascii_lowercase(),
            CommandTool::PdCtl
            | CommandTool::Tiup
            | CommandTool::Shell
            | CommandTool::Simulator => word.to_owned(),
        });
        if let Some(word) = word
            && !next.contains(&word)
        {
            next.push(word);
        }
    }
    next
}

/// The error for a missing or wrong word after `group`, the words matched so far. `candidates` are
/// the commands that begin with `group`, and `next` are their possible next words.
fn wrong_word_error(
    group: &str,
    next: Vec<String>,
    candidates: &[&Syntax],
    words: &Words<'_>,
) -> ParseError {
    let is_pd_ctl = candidates.iter().all(|syntax| syntax.tool() == CommandTool::PdCtl);
    match words.peek() {
        Some(word) if group.is_empty() => {
            unknown_command(word, "pd-ctl", &first_words_to_suggest(word.text, candidates))
        }
        // pd-ctl passes any option of `config set` on, so the error is PD's.
        _ if group == "config set" => unknown_option_error(words),
        Some(word) if is_pd_ctl => unknown_command(word, &format!("pd-ctl {group}"), &next),
        // pd-ctl prints its usage if a subcommand is missing.
        None if is_pd_ctl => {
            let placeholder = match group {
                "member leader" => "<subcommand>",
                "operator add" => "<operator>",
                "scheduler add" => "<scheduler>",
                _ => "[command]",
            };
            words.error_at_end(Problem::Usage {
                message: None,
                usage: format!("{group} {placeholder}"),
            })
        }
        Some(word) if group == "tikv-test" => unknown_command(word, group, &next),
        // For the other tools, list the words that may come next, with an example.
        Some(_) | None => {
            let example = candidates.first().map_or(String::new(), |syntax| syntax.example());
            words.expected(Expected::OneOf(next, example))
        }
    }
}

/// The sorted first words of the `commands` that may be suggested for an unknown first word.
/// Any command of pd-ctl may be. Many others inject faults, so they are suggested only if their
/// first two letters are those of `typed`, and never if they destroy data.
fn first_words_to_suggest(typed: &str, commands: &[&Syntax]) -> Vec<String> {
    let typed = typed.to_ascii_lowercase();
    let begins_alike =
        |syntax: &Syntax| syntax.words.to_ascii_lowercase().get(..2) == typed.get(..2);
    let destroys = |syntax: &Syntax| {
        let first = syntax.words.split(' ').next().unwrap_or_default();
        ["drop", "lose"].contains(&first.to_ascii_lowercase().as_str())
    };
    let may_suggest = |syntax: &&Syntax| {
        syntax.tool() == CommandTool::PdCtl || (begins_alike(syntax) && !destroys(syntax))
    };

    let suggested: Vec<&Syntax> = commands.iter().copied().filter(may_suggest).collect();
    let mut first_words = fixed_words_at(&suggested, 0);
    first_words.stable_sort();
    first_words
}

/// The error that `word` is not a subcommand of `of`, with suggestions from `known`.
pub(crate) fn unknown_command(word: Word<'_>, of: &str, known: &[impl AsRef<str>]) -> ParseError {
    let near = similar_words(word.text, known);
    word.error(Problem::UnknownCommand { word: word.text.to_owned(), of: of.to_owned(), near })
}

/// The `known` words most like `word`: those that begin with it, or are at most two edits away,
/// which is cobra's rule.
pub(crate) fn similar_words(word: &str, known: &[impl AsRef<str>]) -> Vec<String> {
    let word = word.to_ascii_lowercase();
    let distance_to =
        |name: &str| if name.starts_with(&word) { 0 } else { edit_distance(&word, name) };
    let names = known.iter().map(AsRef::as_ref);
    let distances: Vec<(usize, &str)> = names.map(|name| (distance_to(name), name)).collect();

    // Keep only the closest words, so that weaker matches do not bury them. There must be fewer
    // edits than letters: two edits would turn a word of two letters into any other such word.
    let limit = word.len().min(3);
    let smallest = distances.iter().map(|(distance, _)| *distance).min();
    let nearest =
        distances.iter().filter(|(distance, _)| Some(*distance) == smallest && *distance < limit);
    nearest.map(|(_, name)| (*name).to_owned()).collect()
}

/// The Levenshtein distance. A much longer `a` is cut short first, because only distances below 3
/// matter.
fn edit_distance(a: &str, b: &str) -> usize {
    let b: Vec<char> = b.chars().collect();
    let a: Vec<char> = a.chars().take(b.len() + 3).collect();

    // `row[j]` is the distance between the part of `a` read so far and the first `j` chars of `b`.
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, from) in a.iter().enumerate() {
        let mut diagonal = row[0];
        row[0] = i + 1;
        for (j, to) in b.iter().enumerate() {
            let replaced = diagonal + usize::from(from != to);
            diagonal = row[j + 1];
            row[j + 1] = replaced.min(row[j] + 1).min(diagonal + 1);
        }
    }
    row[b.len()]
}
