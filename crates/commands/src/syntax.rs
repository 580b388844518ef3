//! How commands are typed: one [`Syntax`] a command, in the module of its family. Reading,
//! completion, `help` and "did you mean" all follow from it.

use sim::sorted::Order;

use crate::error::{Expected, ParseError, Problem};
use crate::pd_config::wrong_option;
use crate::request::Request;
use crate::words::{Word, Words};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tool {
    PdCtl,
    Sql,
    Tiup,
    /// Another real program: a host's shell, curl, tikv-ctl or PD's recovery tools.
    Shell,
    /// The simulation itself: faults, clients, waiting.
    Simulator,
}

/// The programs of [`Tool::Shell`].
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

impl Tool {
    /// Whose command a line is, as [`Request`] prints it.
    pub(crate) fn of(line: &str) -> Tool {
        match line.split(' ').next().unwrap_or_default() {
            "pd-ctl" => Tool::PdCtl,
            "tiup" => Tool::Tiup,
            program if PROGRAMS.contains(&program) => Tool::Shell,
            _ if line.ends_with(';') || line.ends_with("\\G") => Tool::Sql,
            _ => Tool::Simulator,
        }
    }
}

/// Whether a line can be typed in the shell or the SQL client of a real cluster.
pub fn is_real(line: &str) -> bool {
    Tool::of(line) != Tool::Simulator
}

/// Reads what follows a command's fixed words. For SQL it reads the whole statement.
pub(crate) type Read = fn(&mut Words<'_>) -> Result<Request, ParseError>;

/// How a command is typed, and what it does.
#[derive(Clone, Copy, Debug)]
pub struct Syntax {
    /// Whose command it is, unless its first word tells: see [`Syntax::tool`].
    tool: Option<Tool>,
    /// Its fixed words, without `pd-ctl`: `store delete`.
    pub words: &'static str,
    /// What follows: `[…]` may be left out, `A|B` is a choice, `…` goes on, and words such as
    /// `STORE` stand for what the cluster has.
    pub arguments: &'static str,
    /// The key of the text that says what it does. Menus show it, too.
    pub help: &'static str,
    /// What the real tool prints when it has accepted the command.
    pub reply: &'static str,
    pub(crate) read: Read,
}

/// Two are equal if they are typed alike.
impl PartialEq for Syntax {
    fn eq(&self, other: &Syntax) -> bool {
        (self.words, self.arguments) == (other.words, other.arguments)
    }
}

impl Eq for Syntax {}

pub(crate) const fn pd_ctl(
    words: &'static str,
    arguments: &'static str,
    help: &'static str,
    read: Read,
) -> Syntax {
    Syntax { tool: Some(Tool::PdCtl), words, arguments, help, reply: "Success!", read }
}

pub(crate) const fn sql(
    words: &'static str,
    arguments: &'static str,
    help: &'static str,
) -> Syntax {
    Syntax { tool: Some(Tool::Sql), words, arguments, help, reply: "", read: crate::tables::read }
}

/// A command of neither.
pub(crate) const fn other(
    words: &'static str,
    arguments: &'static str,
    help: &'static str,
    read: Read,
) -> Syntax {
    Syntax { tool: None, words, arguments, help, reply: "ok", read }
}

impl Syntax {
    pub fn tool(&self) -> Tool {
        self.tool.unwrap_or_else(|| Tool::of(self.words))
    }

    /// The tool prints this when it has accepted the command.
    pub(crate) const fn replies(self, reply: &'static str) -> Syntax {
        Syntax { reply, ..self }
    }

    /// The whole command as `help` shows it: `pd-ctl store delete STORE`.
    pub fn usage(&self) -> String {
        let tool = if self.tool() == Tool::PdCtl { "pd-ctl " } else { "" };
        format!("{tool}{} {}", self.words, self.arguments).trim_end().to_owned()
    }

    /// The command with ids that it could name.
    fn example(&self) -> String {
        self.usage().replace("STORE,…", "502").replace("STORE", "502").replace("REGION", "52973")
    }

    /// How many fixed words it has, if `words` go on with all of them.
    fn begins(&self, words: &Words<'_>) -> Option<usize> {
        let fixed = self.words.split(' ');
        let count = fixed.clone().count();
        words.rest().map(|word| word.text).take(count).eq(fixed).then_some(count)
    }
}

/// Reads a command that is no SQL: the one with the most fixed words of those that the line begins
/// with.
pub(crate) fn read(
    words: &mut Words<'_>,
    known: &[&Syntax],
    is_for_pd_ctl: bool,
) -> Result<Request, ParseError> {
    match longest(words, known.iter().copied()) {
        Some((length, syntax)) => {
            for _ in 0..length {
                words.next();
            }
            (syntax.read)(words)
        }
        None => {
            let mut error = unknown(words, known);
            // A first word may be meant for any program, unless `pd-ctl` stands before it.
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

/// Of the commands that a line begins with, the one with the most fixed words, and their number.
pub(crate) fn longest<'a>(
    words: &Words<'_>,
    known: impl Iterator<Item = &'a Syntax>,
) -> Option<(usize, &'a Syntax)> {
    let first = words.peek()?.text;
    let candidates = known.filter(|syntax| syntax.words.starts_with(first));
    let begun = candidates.filter_map(|syntax| Some((syntax.begins(words)?, syntax)));
    begun.max_by_key(|(length, _)| *length)
}

/// What is wrong with a line that begins as some commands do, or as none, and goes on as none.
fn unknown(words: &mut Words<'_>, known: &[&Syntax]) -> ParseError {
    let mut group = String::new();
    let mut inside = known.to_vec();
    for at in 0.. {
        let next = next_words(&inside, at);
        let Some(word) = words.peek().filter(|word| next.iter().any(|next| next == word.text))
        else {
            return wrong_word(&group, next, &inside, words);
        };
        inside.retain(|syntax| syntax.words.split(' ').nth(at) == Some(word.text));
        group += if group.is_empty() { "" } else { " " };
        group += word.text;
        words.next();
    }
    unreachable!("a line has an end")
}

/// The different words that stand at a place of these commands; those of SQL in small letters.
fn next_words(known: &[&Syntax], at: usize) -> Vec<String> {
    let mut next: Vec<String> = Vec::new();
    for syntax in known {
        let word = syntax.words.split(' ').nth(at).map(|word| match syntax.tool() {
            Tool::Sql => word.to_ascii_lowercase(),
            Tool::PdCtl | Tool::Tiup | Tool::Shell | Tool::Simulator => word.to_owned(),
        });
        next.extend(word.filter(|word| !next.contains(word)));
    }
    next
}

/// The answer to what follows `group`, the beginning of the commands `inside`, where only the words
/// `next` can stand.
fn wrong_word(group: &str, next: Vec<String>, inside: &[&Syntax], words: &Words<'_>) -> ParseError {
    let is_pd_ctl = inside.iter().all(|syntax| syntax.tool() == Tool::PdCtl);
    match words.peek() {
        Some(word) if group.is_empty() => {
            // Most commands of the simulation's own are faults: nobody who means another thing
            // should be led to one, and nobody at all to one that destroys data.
            let typed = word.text.to_ascii_lowercase();
            let begins_alike =
                |syntax: &Syntax| syntax.words.to_ascii_lowercase().get(..2) == typed.get(..2);
            let destroys = |syntax: &Syntax| {
                let first = syntax.words.split(' ').next().unwrap_or_default();
                ["drop", "lose"].contains(&first.to_ascii_lowercase().as_str())
            };
            let is_likely = |syntax: &&Syntax| {
                syntax.tool() == Tool::PdCtl || (begins_alike(syntax) && !destroys(syntax))
            };
            let likely: Vec<&Syntax> = inside.iter().copied().filter(is_likely).collect();
            let mut next = next_words(&likely, 0);
            next.order();
            unknown_command(word, "pd-ctl", &next)
        }
        // pd-ctl sends any option; it is PD that knows none of this name.
        _ if group == "config set" => wrong_option(words),
        Some(word) if is_pd_ctl => unknown_command(word, &format!("pd-ctl {group}"), &next),
        None if is_pd_ctl => {
            let what = match group {
                "member leader" => "<subcommand>",
                "operator add" => "<operator>",
                "scheduler add" => "<scheduler>",
                _ => "[command]",
            };
            words.error_at_end(Problem::Usage { message: None, usage: format!("{group} {what}") })
        }
        Some(word) if group == "tikv-test" => unknown_command(word, group, &next),
        Some(_) | None => {
            let example = inside.first().map_or(String::new(), |syntax| syntax.example());
            words.expected(Expected::OneOf(next, example))
        }
    }
}

/// The error that `of` has no such command.
pub(crate) fn unknown_command(word: Word<'_>, of: &str, known: &[impl AsRef<str>]) -> ParseError {
    let near = near(word.text, known);
    word.error(Problem::UnknownCommand { word: word.text.to_owned(), of: of.to_owned(), near })
}

/// Which of the `known` words look most like `word`: begun with it, or at most two letters off,
/// which is cobra's rule.
pub(crate) fn near(word: &str, known: &[impl AsRef<str>]) -> Vec<String> {
    let word = word.to_ascii_lowercase();
    let off = |known: &str| if known.starts_with(&word) { 0 } else { letters_off(&word, known) };
    let known = known.iter().map(|known| (off(known.as_ref()), known.as_ref()));
    let known: Vec<(usize, &str)> = known.collect();
    // What is one letter off should not be drowned in what is two off.
    let least = known.iter().map(|(off, _)| *off).min().filter(|off| *off < word.len().min(3));
    let nearest = known.iter().filter(|(off, _)| Some(*off) == least);
    nearest.map(|(_, known)| (*known).to_owned()).collect()
}

/// The Levenshtein distance, capped: words of very different length are not compared.
fn letters_off(a: &str, b: &str) -> usize {
    let b: Vec<char> = b.chars().collect();
    let a: Vec<char> = a.chars().take(b.len() + 3).collect();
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
