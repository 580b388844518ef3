//! Tracks which command printed the next answer in a file. `[]`, `Empty set` and filtered lists do
//! not say what they list, so the prompt before them decides, or else the name of the file.

pub(super) mod list_command;

use super::syntax::line::is_command;
use crate::PartialList;
use list_command::{CONNECTION_FLAGS, PdList, calls_filter};

/// How much of a command is kept.
pub(crate) const MAX_COMMAND_BYTES: usize = 1 << 11;

/// The file's name and the last command in it, both in lower case.
pub(crate) struct AnswerOrigin {
    file_name: String,
    command: String,
    /// Whether the command calls a filter such as grep. Each Region of a long list asks for that.
    has_filter: bool,
}

impl AnswerOrigin {
    pub(crate) fn new(path: &str) -> AnswerOrigin {
        let file = path.rsplit(['/', '\\']).next().unwrap_or_default().to_lowercase();
        AnswerOrigin { file_name: file, command: String::new(), has_filter: false }
    }

    /// Handles a line outside any answer, which may begin a command or continue one.
    pub(crate) fn handle_line(&mut self, line: &str) {
        let line = line.to_lowercase();
        if let Some(start) = self.command.trim_end().strip_suffix('\\')
            && start.len() < MAX_COMMAND_BYTES
        {
            // A shell's prompt for a continued line is `>`.
            self.command = format!("{start} {}", line.trim_start_matches('>'));
        } else if is_command(&line) {
            self.command = line;
        } else if self.is_in_query() && self.command.len() < MAX_COMMAND_BYTES {
            self.command = format!("{} {line}", self.command);
        } else {
            return;
        }
        // Nothing marks the end of a log's lines, so their filter must not count for what follows.
        self.has_filter = calls_filter(&self.command) && !self.command.contains(".log");
    }

    /// Whether an SQL statement has begun and not ended.
    pub(crate) fn is_in_query(&self) -> bool {
        self.command.contains("select") && !self.command_contains_any(&[";", "\\g"])
    }

    /// Forgets the command, whose answer has ended.
    pub(crate) fn end_answer(&mut self) {
        self.command.clear();
        self.has_filter = false;
    }

    /// Whether the next lines answer a command, and that command does not just print a log.
    pub(crate) fn awaits_answer_of_tool(&self) -> bool {
        !self.command.is_empty() && !self.command_contains_any(&[".log", " logs ", "journalctl"])
    }

    /// Whether jq prints the entries of a list one by one, so that the answer has many values.
    pub(crate) fn prints_single_entries(&self) -> bool {
        self.command.contains("jq") && self.command.contains("[]")
    }

    /// Whether the command calls a program such as grep or jq that picks from its input.
    pub(crate) fn shows_filter(&self) -> bool {
        self.has_filter
    }

    /// Whether that program picks entries, and not just their fields.
    pub(crate) fn selects_entries(&self) -> bool {
        self.has_filter && self.command_contains_any(&["select(", "grep ", "head", "tail"])
    }

    /// Whether that program may leave out fields of the entries that it prints.
    pub(crate) fn may_drop_fields(&self) -> bool {
        if !self.has_filter {
            return false;
        }
        let (_, jq_program) = self.command.split_once("jq").unwrap_or_default();
        jq_program.contains('{') || self.command_contains_any(&["del(", "grep ", "awk ", "sed "])
    }

    /// The list that the command asks for and then filters. A filter can leave so little of it that
    /// the answer is not recognized.
    pub(crate) fn filtered_list(&self) -> Option<PartialList> {
        if !self.has_filter {
            return None;
        }
        let request = request_in(&self.command);
        let (request, _pipe) = request.split_once('|').unwrap_or((&request, ""));
        let (request, _program) = request.split_once("--jq").unwrap_or((request, ""));
        let lists = [
            ("remove-failed-stores", PartialList::RecoveryStages),
            ("tombstone", PartialList::Tombstones),
            ("state=2", PartialList::Tombstones),
            (" health", PartialList::PdMembers),
            ("/health", PartialList::PdMembers),
            ("placement-rule", PartialList::Rules),
            ("/config/rules", PartialList::Rules),
            ("paused", PartialList::PausedSchedulers),
            ("scheduler show", PartialList::Schedulers),
            ("/schedulers", PartialList::Schedulers),
            ("config show", PartialList::Settings),
            ("/v1/config", PartialList::Settings),
        ];
        lists.into_iter().find(|(words, _)| request.contains(words)).map(|(_, list)| list)
    }

    /// Whether the command, or without one the file's name, has this text.
    pub(crate) fn mentions(&self, text: &str) -> bool {
        self.request().contains(text)
    }

    /// The same for a whole word, which `vagrant` is not for `grant`.
    pub(crate) fn mentions_word(&self, word: &str) -> bool {
        self.request().split(|c: char| !c.is_alphanumeric()).any(|other| other == word)
    }

    /// The request in the file's command, or else the file's name.
    fn request(&self) -> String {
        let request = request_in(&self.command);
        if request.is_empty() { self.file_name.clone() } else { request }
    }

    /// Whether the command shows a filter, or calls pd-ctl or PD's API and is not known to print
    /// all of a list.
    pub(crate) fn may_filter(&self, list: PdList) -> bool {
        self.has_filter || list.may_be_filtered_by(&self.command)
    }

    /// Whether the command asks PD for only some of the stores that are in service or Offline.
    pub(crate) fn filters_stores(&self) -> bool {
        if self.may_filter(PdList::Stores) {
            return true;
        }
        let request = request_in(&self.command);
        if let Some((_, states)) = request.split_once("--state") {
            let states: Vec<_> = states.split(|c: char| !c.is_alphanumeric()).collect();
            return !(states.contains(&"up") && states.contains(&"offline"));
        }
        // PD's HTTP API has numbers for those two states.
        if request.contains("state=") {
            return !(request.contains("state=0") && request.contains("state=1"));
        }
        ["store check", "stores/check"].iter().any(|filter| request.contains(filter))
    }

    /// Whether the file is named like the saved output of a command that a diagnosis asks for.
    pub(crate) fn is_named_like_export(&self) -> bool {
        const SUBJECTS: &str = "store region health member rule config schedul evict operator \
            replica recovery display tomb input";
        if let Some(stem) = self.file_name.strip_suffix(".log") {
            return is_main_log(stem);
        }
        SUBJECTS.split(' ').any(|word| self.file_name.contains(word))
    }

    /// Whether the command itself has one of these texts.
    pub(crate) fn command_contains_any(&self, texts: &[&str]) -> bool {
        texts.iter().any(|text| self.command.contains(text))
    }

    /// Whether the answer is that of an SQL query that leaves out rows.
    pub(crate) fn is_filtered_query(&self) -> bool {
        let mut words = self.command.split(|c: char| !c.is_alphanumeric() && c != '_');
        words.any(|word| matches!(word, "where" | "limit" | "having" | "join"))
    }
}

/// A command line without the words that say who has typed it, and where it connects to. The names
/// of users, hosts and folders can contain any word, and must not decide what an answer is.
///
/// For `[vagrant@tiup ~]$ pd-ctl -u http://store-1:2379 region`, it is `pd-ctl region`.
fn request_in(line: &str) -> String {
    const PROMPT_ENDS: [&str; 3] = ["]$", "]#", "]>"];
    const PROGRAMS: [&str; 6] = ["pd-ctl ", "tiup ctl", "tikv-ctl ", "curl ", "mysql ", "select "];

    let prompt_end = PROMPT_ENDS.iter().filter_map(|end| Some(line.find(end)? + end.len())).min();
    let line = &line[prompt_end.unwrap_or(0)..];
    let program_start = PROGRAMS.iter().filter_map(|program| line.find(program)).min();

    let mut kept = Vec::new();
    let mut words = line[program_start.unwrap_or(0)..].split_whitespace();
    while let Some(word) = words.next() {
        let flag = word.split('=').next().unwrap_or(word);
        if CONNECTION_FLAGS.contains(&word) {
            words.next();
        } else if !CONNECTION_FLAGS.contains(&flag) {
            kept.push(word.find("/pd/api/").map_or(word, |path_start| &word[path_start..]));
        }
    }
    kept.join(" ")
}

/// Whether a log's name is that of a role, perhaps with a number or an address, as in `tikv-2`. A
/// node that has run has written that log. Others, such as `tikv_stderr`, may be empty.
fn is_main_log(stem: &str) -> bool {
    let role = stem.trim_matches(|c: char| !c.is_ascii_alphabetic());
    ["tikv", "pd", "tidb", "tiflash"].contains(&role)
}
