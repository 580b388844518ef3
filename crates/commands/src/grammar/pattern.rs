//! The argument patterns of the grammar, parsed into types.
//!
//! A row of the grammar ([`Syntax`]) spells its arguments as `help` prints them, for example
//! `STORE,… [--timeout SECONDS]`. This module parses each row once into an [`ArgPattern`], which
//! completion and menus match against the words of a line. A *slot* is a placeholder in capitals,
//! such as `STORE`, for which the user types a value.
//!
//! Patterns only guide the user. Whether a line is valid is decided by the row's own parser.

use crate::grammar::syntax::{CommandTool, Syntax};

/// A placeholder in an argument pattern.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slot {
    /// `HOST:PORT`.
    Address,
    /// A small number, such as that of replicas.
    Count,
    Directory,
    File,
    FromStore,
    /// A key in hexadecimal.
    HexKey,
    Host,
    Json,
    /// The key of a label, or a key of the key space.
    Key,
    Mebibytes,
    /// A member of PD.
    Member,
    /// A kind of Raft message.
    Message,
    Name,
    Number,
    /// `PEER@STORE`.
    Peer,
    Percent,
    /// Requests per second or per minute.
    Rate,
    Ratio,
    Region,
    /// An option of DR Auto-Sync.
    ReplicationOption,
    /// A component in TiUP, such as `tikv`.
    Role,
    RuleGroup,
    RuleId,
    Scheduler,
    Seconds,
    /// A disk size with its unit.
    Size,
    /// A duration with its unit.
    Span,
    /// A store's state in PD.
    State,
    Store,
    Table,
    Text,
    ToStore,
    /// A systemd unit.
    Unit,
    Value,
    Version,
    Zone,
}

impl Slot {
    /// The slot that patterns spell as `name`.
    fn parse(name: &str) -> Option<Slot> {
        Some(match name {
            "COUNT" => Slot::Count,
            "DIR" => Slot::Directory,
            "FILE" => Slot::File,
            "FROM" => Slot::FromStore,
            "GROUP" => Slot::RuleGroup,
            "HEX" => Slot::HexKey,
            "HOST" => Slot::Host,
            "HOST:PORT" => Slot::Address,
            "ID" => Slot::RuleId,
            "JSON" => Slot::Json,
            "KEY" => Slot::Key,
            "MEMBER" => Slot::Member,
            "MIB" => Slot::Mebibytes,
            "MSG" => Slot::Message,
            "N" => Slot::Number,
            "NAME" => Slot::Name,
            "OPTION" => Slot::ReplicationOption,
            "PEER@STORE" => Slot::Peer,
            "RATE" => Slot::Rate,
            "RATE%" => Slot::Percent,
            "RATIO" => Slot::Ratio,
            "REGION" => Slot::Region,
            "ROLE" => Slot::Role,
            "SCHEDULER" => Slot::Scheduler,
            "SECONDS" => Slot::Seconds,
            "SIZE" => Slot::Size,
            "SPAN" => Slot::Span,
            "STATE" => Slot::State,
            "STORE" => Slot::Store,
            "TABLE" => Slot::Table,
            "TEXT" => Slot::Text,
            "TO" => Slot::ToStore,
            "UNIT" => Slot::Unit,
            "VALUE" => Slot::Value,
            "VERSION" => Slot::Version,
            "ZONE" => Slot::Zone,
            _ => return None,
        })
    }

    /// Whether `word` looks like a value of this slot. The check is loose: it only has to tell
    /// which argument of a command the word is.
    fn accepts(self, word: &str, tool: CommandTool) -> bool {
        match self {
            Slot::Count
            | Slot::FromStore
            | Slot::Mebibytes
            | Slot::Number
            | Slot::Region
            | Slot::Seconds
            | Slot::Span
            | Slot::Store
            | Slot::ToStore => word.starts_with(|c: char| c.is_ascii_digit()),
            Slot::Percent => word.ends_with('%'),
            Slot::Rate => word.contains('/') || word == "off",
            Slot::Message => word.starts_with("Msg"),
            // Outside SQL, a table is always written `db.name`. `off` is accepted because
            // `load off` has it in the place of the tables.
            Slot::Table => tool == CommandTool::Sql || word.contains('.') || word == "off",
            Slot::Address
            | Slot::Directory
            | Slot::File
            | Slot::HexKey
            | Slot::Host
            | Slot::Json
            | Slot::Key
            | Slot::Member
            | Slot::Name
            | Slot::Peer
            | Slot::Ratio
            | Slot::ReplicationOption
            | Slot::Role
            | Slot::RuleGroup
            | Slot::RuleId
            | Slot::Scheduler
            | Slot::Size
            | Slot::State
            | Slot::Text
            | Slot::Unit
            | Slot::Value
            | Slot::Version
            | Slot::Zone => true,
        }
    }
}

/// The parsed form of a row of the grammar: its fixed words, followed by its arguments.
pub(crate) struct ArgPattern {
    pub(crate) syntax: &'static Syntax,
    args: Vec<Arg>,
}

/// An element of a pattern.
enum Arg {
    Word(ArgWord),
    /// `[--timeout SECONDS]`: words that are typed or left out together.
    Optional(Vec<Arg>),
}

/// The part of a pattern that matches one typed word, such as `STORE,…|pd`.
#[derive(PartialEq, Eq)]
pub(crate) struct ArgWord {
    /// The word as the pattern spells it.
    pub(crate) text: &'static str,
    /// The parts between its `|`s.
    pub(crate) alternatives: Vec<Alternative>,
    /// Whether it may match several words in a row, as `STORE…` does.
    repeats: bool,
}

/// One form that a typed word can have.
#[derive(PartialEq, Eq)]
pub(crate) enum Alternative {
    /// A keyword or a flag.
    Literal(&'static str),
    /// `…`: any word.
    Anything,
    /// `http://…/pd/api/v1/config/rule`: a URL with any host and this path.
    Url(&'static str),
    Slot(SlotWord),
}

/// A word that contains a slot, such as `--state=STATE,…` or `/tikv/STORE/data`.
#[derive(PartialEq, Eq)]
pub(crate) struct SlotWord {
    pub(crate) prefix: SlotPrefix,
    pub(crate) slot: Slot,
    /// The literal text after the slot, up to the next slot or the end of the word.
    pub(crate) suffix: &'static str,
    /// `STORE,…`: several values, separated by commas.
    pub(crate) is_list: bool,
    /// Whether the word ends with `…`, be it a list or repeated.
    has_ellipsis: bool,
}

/// The text before a slot in its word.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SlotPrefix {
    /// `--state=` or `/tikv/`, by which the word is recognized.
    FlagOrPath(&'static str),
    /// `[-]`: the value may be negative.
    OptionalMinus,
    /// `(`, before a number of SQL that may be negative.
    Parenthesis,
    /// `http://…` and this beginning of a path.
    Url(&'static str),
    /// Any other text, usually none.
    Other(&'static str),
}

/// How patterns begin a URL whose host is the user's choice.
const ANY_HOST: &str = "http://…";

/// The beginning with which completion replaces [`ANY_HOST`].
pub(crate) const DEFAULT_PD_URL: &str = "http://127.0.0.1:2379";

impl ArgPattern {
    /// Parses a row's fixed words and arguments.
    pub(crate) fn parse(syntax: &'static Syntax) -> ArgPattern {
        // Fixed words are never slots, not even `TABLE` in `ALTER TABLE`.
        let fixed_words = syntax.words.split_whitespace();
        let mut args: Vec<Arg> = fixed_words.map(ArgWord::literal).map(Arg::Word).collect();

        // For each optional group that is still open, the index in `args` at which it begins.
        let mut open_groups = Vec::new();
        for word in syntax.arguments.split_whitespace() {
            let mut word = word.trim_end_matches(';');
            // The bracket of `[-]SPAN` belongs to the word, and opens no group.
            if word.starts_with('[') && !word.starts_with("[-]") {
                open_groups.push(args.len());
                word = &word[1..];
            }

            let closes_group = word.ends_with(']');
            args.push(Arg::Word(ArgWord::parse(word.strip_suffix(']').unwrap_or(word))));
            if closes_group && let Some(start) = open_groups.pop() {
                let group = args.split_off(start);
                args.push(Arg::Optional(group));
            }
        }
        ArgPattern { syntax, args }
    }

    /// The words of the pattern that can follow `typed`, the first words of a line without
    /// `pd-ctl`. Empty if the line does not match the pattern, or has reached its end.
    pub(crate) fn next_words(&self, typed: &[&str]) -> Vec<&ArgWord> {
        let args: Vec<&Arg> = self.args.iter().collect();
        let mut next = Vec::new();
        collect_next_words(&args, typed, self.syntax.tool(), &mut next);
        next
    }

    /// For each of the `typed` words, the word of the pattern that it matches. `None` if the line,
    /// which has no `pd-ctl` in front, does not match the pattern.
    pub(crate) fn match_words(&self, typed: &[&str]) -> Option<Vec<&ArgWord>> {
        let args: Vec<&Arg> = self.args.iter().collect();
        match_words(&args, typed, self.syntax.tool())
    }
}

/// Adds to `next` each word of `args` that can follow the `typed` words. Tries every way to match
/// them: with and without each optional group, and with each number of repetitions.
fn collect_next_words<'a>(
    args: &[&'a Arg],
    typed: &[&str],
    tool: CommandTool,
    next: &mut Vec<&'a ArgWord>,
) {
    let Some((first, later_args)) = args.split_first() else { return };
    let expected = match first {
        Arg::Word(word) => word,
        Arg::Optional(group) => {
            collect_next_words(&prepend(group, later_args), typed, tool, next);
            collect_next_words(later_args, typed, tool, next);
            return;
        }
    };

    // If all typed words are matched, this word of the pattern comes next.
    let Some((word, later_words)) = typed.split_first() else {
        if !next.contains(&expected) {
            next.push(expected);
        }
        return;
    };
    if expected.accepts(word, tool) {
        collect_next_words(later_args, later_words, tool, next);
        if expected.repeats {
            collect_next_words(args, later_words, tool, next);
        }
    }
}

/// Pairs each of the `typed` words with a word of `args`, or returns `None` if that is impossible.
/// Where several pairings exist, prefers to use optional groups and not to repeat words.
fn match_words<'a>(
    args: &[&'a Arg],
    typed: &[&str],
    tool: CommandTool,
) -> Option<Vec<&'a ArgWord>> {
    let Some((word, later_words)) = typed.split_first() else { return Some(Vec::new()) };
    let (first, later_args) = args.split_first()?;
    let expected = match first {
        Arg::Word(word) => word,
        Arg::Optional(group) => {
            let with_group = match_words(&prepend(group, later_args), typed, tool);
            return with_group.or_else(|| match_words(later_args, typed, tool));
        }
    };
    if !expected.accepts(word, tool) {
        return None;
    }

    // Match the later words with the rest of the pattern, or else with this word once more.
    let mut matched = match match_words(later_args, later_words, tool) {
        None if expected.repeats => match_words(args, later_words, tool)?,
        matched => matched?,
    };
    matched.insert(0, expected);
    Some(matched)
}

fn prepend<'a>(group: &'a [Arg], later_args: &[&'a Arg]) -> Vec<&'a Arg> {
    group.iter().chain(later_args.iter().copied()).collect()
}

impl ArgWord {
    fn literal(text: &'static str) -> ArgWord {
        ArgWord { text, alternatives: vec![Alternative::Literal(text)], repeats: false }
    }

    fn parse(text: &'static str) -> ArgWord {
        // A file that is given inline, as `<(echo …)`, has several words.
        let repeats = text == "FILE" || (text.ends_with('…') && !text.ends_with(",…"));
        ArgWord { text, alternatives: text.split('|').map(Alternative::parse).collect(), repeats }
    }

    /// Whether the typed `word` can stand in this place of a command of `tool`.
    pub(crate) fn accepts(&self, word: &str, tool: CommandTool) -> bool {
        self.alternatives.iter().any(|alternative| match alternative {
            Alternative::Literal(keyword) => is_keyword(keyword, word, tool),
            Alternative::Anything => true,
            Alternative::Url(path) => word.ends_with(path),
            Alternative::Slot(slot_word) => slot_word.accepts(word, tool),
        })
    }

    pub(crate) fn has_slot(&self, slot: Slot) -> bool {
        self.alternatives
            .iter()
            .any(|alternative| matches!(alternative, Alternative::Slot(word) if word.slot == slot))
    }
}

impl Alternative {
    fn parse(text: &'static str) -> Alternative {
        // `-N` is TiUP's flag for nodes, and has nothing to do with the slot `N`.
        if text != "-N"
            && let Some((before, slot, after)) = split_at_slot(text)
        {
            return Alternative::Slot(SlotWord::new(before, slot, after));
        }
        match text.strip_prefix(ANY_HOST) {
            Some(path) => Alternative::Url(path),
            None if text == "…" => Alternative::Anything,
            None => Alternative::Literal(text),
        }
    }
}

impl SlotWord {
    /// Describes a word with a slot, from the pattern's text `before` and `after` that slot.
    fn new(before: &'static str, slot: Slot, after: &'static str) -> SlotWord {
        let prefix = match before.strip_prefix(ANY_HOST) {
            Some(path) => SlotPrefix::Url(path),
            None if before == "[-]" => SlotPrefix::OptionalMinus,
            None if before == "(" => SlotPrefix::Parenthesis,
            None if before.starts_with(['-', '/']) => SlotPrefix::FlagOrPath(before),
            None => SlotPrefix::Other(before),
        };
        let suffix = match split_at_slot(after) {
            // Completion stops before a second slot, as in `GROUP/ID`, and leaves it to the user.
            Some((between, _, _)) => between,
            None => after.trim_end_matches(['…', ',']),
        };
        let is_list = after.starts_with(",…");
        SlotWord { prefix, slot, suffix, is_list, has_ellipsis: after.ends_with('…') }
    }

    /// Whether the typed `word` looks like this slot with its prefix.
    fn accepts(&self, word: &str, tool: CommandTool) -> bool {
        let value = match self.prefix {
            // A flag, a path or a URL is recognized without looking at its value.
            SlotPrefix::FlagOrPath(prefix) => return word.starts_with(prefix),
            SlotPrefix::Url(_) => return true,
            SlotPrefix::OptionalMinus => word.trim_start_matches('-'),
            SlotPrefix::Parenthesis => word.trim_start_matches(['(', '-']),
            SlotPrefix::Other(_) => word,
        };
        // A list of stores may also contain `pd`, as in `cut 1 2,pd`. A list of tables may not.
        let lists_pd = self.has_ellipsis && value.split(',').any(|item| item == "pd");
        self.slot.accepts(value, tool) || (lists_pd && self.slot != Slot::Table)
    }
}

impl SlotPrefix {
    /// The text that completion puts before a value of the slot.
    pub(crate) fn completion(self) -> String {
        match self {
            SlotPrefix::FlagOrPath(text) | SlotPrefix::Other(text) => text.to_owned(),
            SlotPrefix::OptionalMinus => String::new(),
            SlotPrefix::Parenthesis => "(".to_owned(),
            SlotPrefix::Url(path) => format!("{DEFAULT_PD_URL}{path}"),
        }
    }
}

/// Whether a character can be part of a slot's name. `_` is, so that `FROM` is not found in SQL's
/// `READ_FROM_STORAGE`.
fn is_in_slot_name(c: char) -> bool {
    c.is_ascii_uppercase() || ":%@_".contains(c)
}

/// Finds the first slot in a word of a pattern. Returns it with the text before and after it.
fn split_at_slot(text: &'static str) -> Option<(&'static str, Slot, &'static str)> {
    let mut search_from = 0;
    loop {
        let start = search_from + text[search_from..].find(is_in_slot_name)?;
        let length = text[start..].find(|c| !is_in_slot_name(c));
        let end = length.map_or(text.len(), |length| start + length);
        if let Some(slot) = Slot::parse(&text[start..end]) {
            return Some((&text[..start], slot, &text[end..]));
        }
        search_from = end;
    }
}

/// Whether the typed `word` is `keyword`. A final `;` is ignored, and so is case in SQL.
pub(crate) fn is_keyword(keyword: &str, word: &str, tool: CommandTool) -> bool {
    let keyword = keyword.trim_end_matches(';');
    let word = word.trim_end_matches(';');
    match tool {
        CommandTool::Sql => keyword.eq_ignore_ascii_case(word),
        CommandTool::PdCtl | CommandTool::Tiup | CommandTool::Shell | CommandTool::Simulator => {
            keyword == word
        }
    }
}

#[cfg(test)]
#[path = "pattern_tests.rs"]
mod tests;
