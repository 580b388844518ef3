//! Tracks which command printed the next answer in a file. `[]`, `Empty set` and filtered lists do
//! not say what they list, so the prompt before them decides, or else the name of the file.

/// How much of a command is kept.
const MAX_COMMAND_BYTES: usize = 1 << 11;

/// The file's name and the last command in it, both in lower case.
pub(super) struct AnswerOrigin {
    file_name: String,
    command: String,
}

impl AnswerOrigin {
    pub(super) fn new(path: &str) -> AnswerOrigin {
        let file = path.rsplit(['/', '\\']).next().unwrap_or_default().to_lowercase();
        AnswerOrigin { file_name: file, command: String::new() }
    }

    /// Handles a line outside any answer, which may begin a command or continue an SQL query.
    pub(super) fn handle_line(&mut self, line: &str) {
        let line = line.to_lowercase();
        if is_command(&line) {
            self.command = line;
        } else if self.is_in_query() && self.command.len() < MAX_COMMAND_BYTES {
            self.command = format!("{} {line}", self.command);
        }
    }

    /// Whether an SQL statement has begun and not ended.
    pub(super) fn is_in_query(&self) -> bool {
        self.command.contains("select") && !self.command_contains_any(&[";", "\\g"])
    }

    /// Forgets the command, whose answer has ended.
    pub(super) fn end_answer(&mut self) {
        self.command.clear();
    }

    /// Whether the command, or without one the file's name, has this text.
    pub(super) fn mentions(&self, text: &str) -> bool {
        let origin = if self.command.is_empty() { &self.file_name } else { &self.command };
        origin.contains(text)
    }

    /// Whether the file is named like the saved output of a command that a diagnosis asks for.
    pub(super) fn is_named_like_export(&self) -> bool {
        const SUBJECTS: &str = "store region health member rule config schedul evict operator \
            replica recovery display tomb input";
        !self.file_name.ends_with(".log")
            && SUBJECTS.split(' ').any(|word| self.file_name.contains(word))
    }

    /// Whether the command itself has one of these texts.
    pub(super) fn command_contains_any(&self, texts: &[&str]) -> bool {
        texts.iter().any(|text| self.command.contains(text))
    }

    /// Whether the answer is that of an SQL query that leaves out rows.
    pub(super) fn is_filtered_query(&self) -> bool {
        let mut words = self.command.split(|c: char| !c.is_alphanumeric() && c != '_');
        words.any(|word| matches!(word, "where" | "limit" | "having" | "join"))
    }
}

/// Whether a line is a prompt, or a command of a tool or of SQL. `»` is pd-ctl's prompt, `]> `
/// ends that of MariaDB's client, and `]# ` and `]$ ` end those of a shell.
pub(super) fn is_command(line: &str) -> bool {
    let line = line.trim_start().to_ascii_lowercase();
    let prefixes = ["»", "$ ", "select ", "mysql ", "curl ", "tikv-ctl ", "./tikv-ctl "];
    let fragments = ["pd-ctl", "tiup ctl", "/pd/api/", "mysql>", "]> ", "> select", "]# ", "]$ "];
    // A command that was typed at pd-ctl's own prompt is often copied without it.
    let bare_commands = [
        "scheduler show",
        "scheduler config",
        "operator show",
        "config show",
        "config placement-rules",
        "store check",
        "region check",
        "unsafe remove-failed-stores",
    ];
    prefixes.iter().chain(&bare_commands).any(|text| line.starts_with(text))
        || fragments.iter().any(|text| line.contains(text))
        || matches!(line.trim_end(), "select" | "$")
}
