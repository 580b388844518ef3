//! Decides whether a command of pd-ctl or of PD's API is known to print a whole list. The answer
//! itself does not tell: that of `label store zone east` looks like a cluster with fewer stores.

/// A list of PD that must be complete, because the diagnosis assumes that nothing else exists.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PdList {
    /// All stores in the states that the command asks for.
    Stores,
    Regions,
    Members,
    Rules,
    /// All schedulers with the status that the command asks for.
    Schedulers,
    Operators,
}

/// The flags whose values say where a tool connects to, and as whom.
pub(crate) const CONNECTION_FLAGS: [&str; 8] =
    ["-u", "--pd", "-h", "--host", "--user", "--cacert", "--cert", "--key"];

/// The programs of jq that keep every entry.
const COMPLETE_JQ_PROGRAMS: [&str; 4] = [".", ".[]", ".members", ".members[]"];

impl PdList {
    /// The subcommands of pd-ctl that print all of it.
    fn subcommands(self) -> &'static [&'static str] {
        match self {
            PdList::Stores => &["store", "stores show", "store check tombstone"],
            PdList::Regions => &["region"],
            PdList::Members => &["health", "member"],
            PdList::Rules => &[
                "config placement-rules show",
                "config placement-rules load",
                "config placement-rules rule-bundle load",
            ],
            PdList::Schedulers => &["scheduler show"],
            PdList::Operators => &["operator show"],
        }
    }

    /// The paths below `/pd/api/v1/` that return the whole list.
    fn paths(self) -> &'static [&'static str] {
        match self {
            PdList::Stores => &["stores", "stores/check"],
            PdList::Regions => &["regions"],
            PdList::Members => &["health", "members"],
            PdList::Rules => &["config/rules", "config/placement-rule"],
            PdList::Schedulers => &["schedulers"],
            PdList::Operators => &["operators"],
        }
    }

    /// Whether a command line in lower case may leave out entries. `false` for an alias or a
    /// script, whose words can mean anything.
    pub(crate) fn may_be_filtered_by(self, line: &str) -> bool {
        let (request, is_http) = if let Some((_, path)) = line.split_once("/pd/api/v1/") {
            (path, true)
        } else if let Some(arguments) = pd_ctl_arguments(line) {
            (arguments, false)
        } else {
            return false;
        };

        let end = [";", "&&", "||", " #"].iter().filter_map(|mark| request.find(mark)).min();
        let mut pipeline = request[..end.unwrap_or(request.len())].split('|').map(plain_words);
        let words = pipeline.next().unwrap_or_default();
        let asks_for_all = if is_http {
            words.first().is_some_and(|path| self.is_complete_path(path))
        } else {
            self.is_complete_subcommand(&words)
        };
        !asks_for_all || !pipeline.all(|words| keeps_all_entries(&words))
    }

    fn is_complete_path(self, path_and_query: &str) -> bool {
        let (path, query) = path_and_query.split_once('?').unwrap_or((path_and_query, ""));
        self.paths().contains(&path.trim_end_matches(['/', '\\']))
            && query.split_terminator('&').all(|parameter| {
                ["state=", "status=", "timestamp="].iter().any(|name| parameter.starts_with(name))
            })
    }

    fn is_complete_subcommand(self, arguments: &[&str]) -> bool {
        let mut typed = Vec::new();
        let mut words = arguments.iter().flat_map(|word| word.splitn(2, '=')).map(unquoted);
        while let Some(word) = words.next() {
            if word == "--jq" {
                if !words.next().is_some_and(|program| COMPLETE_JQ_PROGRAMS.contains(&program)) {
                    return false;
                }
            } else if CONNECTION_FLAGS.contains(&word)
                || ["--state", "--status", "--out"].contains(&word)
            {
                words.next();
            } else if !word.starts_with("-u")
                && !["-d", "--detach", "-i", "--interact", "-t", "--timestamp"].contains(&word)
            {
                typed.push(word);
            }
        }

        // Before 8.3, pd-ctl also accepts the beginning of each word.
        let is_typed = |subcommand: &&str| {
            subcommand.split(' ').count() == typed.len()
                && subcommand.split(' ').zip(&typed).all(|(word, start)| word.starts_with(start))
        };
        // Without a subcommand, pd-ctl reads one from its input, which the file does not show.
        typed.is_empty() || self.subcommands().iter().any(is_typed)
    }
}

/// The rest of a line after `pd-ctl`, `tiup ctl:VERSION pd`, or pd-ctl's own prompt.
fn pd_ctl_arguments(line: &str) -> Option<&str> {
    if let Some((_, rest)) = line.split_once("tiup ctl") {
        return Some(rest.split_once(" pd ")?.1);
    }
    if let Some((before, arguments)) = line.split_once("pd-ctl ") {
        let has_longer_name = before.ends_with(|c: char| c.is_alphanumeric() || "-_".contains(c));
        return if has_longer_name { None } else { Some(arguments) };
    }
    line.trim_start().strip_prefix('»')
}

/// The words of one command of a pipeline, without their quotes, up to any redirection.
fn plain_words(command: &str) -> Vec<&str> {
    let is_argument = |word: &&str| !word.starts_with('>') && !word.starts_with("2>");
    command.split_whitespace().take_while(is_argument).map(unquoted).collect()
}

/// Strips shell quotes, and the backticks and colon around a command quoted in a ticket.
fn unquoted(word: &str) -> &str {
    word.trim_matches(['\'', '"', '`', ':'])
}

/// Whether all commands after a pipe are known to pass on every entry.
pub(crate) fn pipe_keeps_all_entries(commands: &str) -> bool {
    // After a backslash, the next line may have a filter.
    !commands.contains('\\')
        && commands.split('|').all(|command| keeps_all_entries(&plain_words(command)))
}

/// Whether a command line in lower case calls a program that picks lines or entries. Unlike
/// [`PdList::may_be_filtered_by`], this also holds for an alias, and for a saved file.
pub(crate) fn calls_filter(line: &str) -> bool {
    const FILTERS: [&str; 6] = ["grep", "egrep", "head", "tail", "awk", "sed"];
    line.split('|').map(plain_words).any(|words| {
        let mut from_jq = words.iter().flat_map(|word| word.splitn(2, '=')).map(unquoted);
        let has_jq = from_jq.any(|word| word == "jq" || word == "--jq");
        let program = from_jq.find(|word| !word.starts_with('-'));
        (has_jq && program.is_some_and(|program| !COMPLETE_JQ_PROGRAMS.contains(&program)))
            || words.iter().any(|word| FILTERS.contains(word))
    }) || line.contains("select(")
}

/// Whether a command after a pipe is known to pass on every entry.
fn keeps_all_entries(words: &[&str]) -> bool {
    match words {
        ["jq", arguments @ ..] => arguments
            .iter()
            .all(|word| word.starts_with('-') || COMPLETE_JQ_PROGRAMS.contains(word)),
        ["cat" | "less" | "more" | "tee", ..] | [_, "-m", "json.tool"] => true,
        _ => false,
    }
}
