//! The rows of the grammar: each [`Syntax`] describes how one command is typed.
//!
//! A command's *fixed words* are those that name it, such as `store delete`.

use crate::read::error::ParseError;
use crate::read::words::Words;
use crate::request::Request;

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
const PROGRAMS: [&str; 14] = [
    "cat",
    "curl",
    "df",
    "echo",
    "journalctl",
    "ls",
    "lsblk",
    "pd-recover",
    "pd-server",
    "ssh",
    "sudo",
    "systemctl",
    "tail",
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

/// Parses the arguments after a command's fixed words.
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
    /// `None` for SQL, whose statements share one parser.
    pub(crate) parse: Option<ParseFn>,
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
    Syntax {
        tool: Some(CommandTool::PdCtl),
        words,
        arguments,
        help,
        reply: "Success!",
        parse: Some(parse),
    }
}

/// A row for an SQL statement. One parser reads all statements.
pub(crate) const fn sql(
    words: &'static str,
    arguments: &'static str,
    help: &'static str,
) -> Syntax {
    Syntax { tool: Some(CommandTool::Sql), words, arguments, help, reply: "", parse: None }
}

/// A row for a command that is neither pd-ctl's nor SQL.
pub(crate) const fn other(
    words: &'static str,
    arguments: &'static str,
    help: &'static str,
    parse: ParseFn,
) -> Syntax {
    Syntax { tool: None, words, arguments, help, reply: "ok", parse: Some(parse) }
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
    pub(crate) fn example(&self) -> String {
        self.usage().replace("STORE,…", "502").replace("STORE", "502").replace("REGION", "52973")
    }

    /// The number of its fixed words, if `words` begin with all of them.
    pub(crate) fn matched_length(&self, words: &Words<'_>) -> Option<usize> {
        let fixed = self.words.split(' ');
        let count = fixed.clone().count();
        words.rest().map(|word| word.text).take(count).eq(fixed).then_some(count)
    }
}
