//! Splits pasted text into commands: removes prompts and comments, joins continued lines, and
//! separates SQL statements.

use std::iter;

use crate::families::sql::tables;
use crate::line::parse::parse;
use crate::read::shell;
use crate::read::words::{LONGEST_LINE, Words};

/// Splits pasted lines into commands, and yields each as soon as its last line has been read. An
/// SQL statement continues until its `;` or `\G`, and any line that ends with `\` continues in the
/// next. Comments are left out.
pub fn split_pasted(lines: impl IntoIterator<Item: AsRef<str>>) -> impl Iterator<Item = String> {
    join_continued_lines(lines).flat_map(split_statements)
}

/// Whether a text has only comments, of which one is a command. Its `#` may have been copied as the
/// prompt of root.
pub fn is_commented_command(text: &str) -> bool {
    let mut comments = text.lines().filter_map(|line| line.trim().strip_prefix('#'));
    comments.any(|comment| parse(comment.trim()).is_ok())
        && split_pasted(text.lines()).next().is_none()
}

/// Splits SQL into its statements. Any other command is returned whole.
fn split_statements(text: String) -> Vec<String> {
    if !tables::is_sql(&Words::new(1, &text)) {
        return vec![text];
    }
    let mut statements = Vec::new();
    let mut rest = text.as_str();
    while let Some((statement, more)) = end_of_statement(rest) {
        statements.push(statement.trim().to_owned());
        rest = more;
    }
    if !rest.trim().is_empty() {
        statements.push(rest.trim().to_owned());
    }
    statements
}

/// Splits after the first `;` that is in no quotation marks.
fn end_of_statement(text: &str) -> Option<(&str, &str)> {
    let mut open_quote = None;
    let end = text.find(|character: char| {
        match open_quote {
            None if matches!(character, '\'' | '"' | '`') => open_quote = Some(character),
            Some(quote) if quote == character => open_quote = None,
            None | Some(_) => {}
        }
        open_quote.is_none() && character == ';'
    })?;
    Some(text.split_at(end + 1))
}

/// Joins the lines that belong to one command. A here-document becomes an equivalent `echo`.
fn join_continued_lines(
    lines: impl IntoIterator<Item: AsRef<str>>,
) -> impl Iterator<Item = String> {
    let mut lines = lines.into_iter();
    iter::from_fn(move || {
        let mut command = String::new();
        while let Some(line) = lines.next() {
            // Inside quotation marks, nothing is a prompt or a comment.
            let line = if has_open_quote(&command) {
                line.as_ref().trim()
            } else {
                without_prompt_and_comment(line.as_ref())
            };

            // `cat > FILE <<EOF` takes all following lines up to its closing word.
            if let Some((file, end)) = here_document(line) {
                // After `<<-`, the shell removes the tabs at the start of each line.
                let indentation: &[char] = if line.contains("<<-") { &['\t'] } else { &[] };
                let body = lines.by_ref().map(|line| {
                    line.as_ref().trim_start_matches(indentation).trim_end().to_owned()
                });
                let mut body: Vec<String> = body.take_while(|line| line.trim() != end).collect();
                // `echo` would take the marker that begins a YAML document for a flag. Its line
                // stays, so that errors have the right line numbers.
                if body.first().is_some_and(|line| line == "---") {
                    body[0].clear();
                }
                return Some(format!("echo -e {} > {file}", shell::quoted(&body.join("\\n"))));
            }
            if line.is_empty() {
                continue;
            }

            // Append the line, without the `\` that continues it.
            let (line, is_continued) = match line.strip_suffix('\\') {
                Some(line) => (line.trim_end(), true),
                None => (line, false),
            };
            command += if command.is_empty() { "" } else { " " };
            command += line;

            let is_unfinished =
                is_continued || has_open_quote(&command) || awaits_sql_terminator(&command);
            if !is_unfinished {
                break;
            }
        }
        (!command.is_empty()).then_some(command)
    })
}

/// Whether `command` is an SQL statement that has not been ended with `;` or `\G` yet.
fn awaits_sql_terminator(command: &str) -> bool {
    let is_terminated = [";", "\\G", "\\g"].iter().any(|end| command.ends_with(end));
    // The MySQL client needs no semicolon after `USE`.
    let is_use = command.get(..4).is_some_and(|start| start.eq_ignore_ascii_case("use "));
    tables::is_sql(&Words::new(1, command)) && !is_terminated && !is_use
}

/// Whether the body of a `curl` request goes on in the next line.
fn has_open_quote(command: &str) -> bool {
    command.starts_with("curl ")
        && command.len() < LONGEST_LINE
        && shell::ends_inside_quotes(command)
}

/// The file and the closing word of `cat > FILE <<EOF` or `cat > FILE <<-EOF`.
fn here_document(line: &str) -> Option<(String, String)> {
    let arguments = line.strip_prefix("cat ")?;
    let word_after = |operator| {
        let (_, rest) = arguments.split_once(operator)?;
        let (word, _length) = shell::first_word(rest.trim());
        Some(word)
    };
    Some((word_after(">")?, word_after("<<-").or_else(|| word_after("<<"))?))
}

/// Removes a shell's or SQL client's prompt. A lone `#` begins a comment, and is not a prompt.
pub fn without_prompt(line: &str) -> &str {
    // `[tidb@host ~]$`, `[root@host data]#`, or the end of such a prompt.
    if let Some(end) = line.find("]$").into_iter().chain(line.find("]#")).min() {
        let prompt = &line[..end];
        let is_whole_prompt = prompt.starts_with('[') && prompt.contains('@');
        if is_whole_prompt || prompt.starts_with('~') {
            return &line[end + 2..];
        }
    }

    // Prompts of one word: `mysql>`, `->` or `tidb@host:~$`. `MySQL [test]>` has a second word.
    let words = line.strip_prefix("MySQL ").unwrap_or(line);
    let (first, rest) = words.split_once(' ').unwrap_or((words, ""));
    let is_login = first.contains('@') && first.ends_with(['$', '#']);
    // Bash's default prompt has its name and version: `sh-4.2#` or `bash-5.1$`.
    let is_shell = ["sh-", "bash-"].iter().any(|name| first.starts_with(name));
    if first.ends_with('>') || is_login || (is_shell && first.ends_with(['$', '#'])) {
        return rest;
    }

    // The sign of zsh and csh: `%`, `host%`, or `me@host ~ %` on macOS.
    if first.ends_with('%') {
        return rest;
    }
    if first.contains('@')
        && let Some((_directory, after_directory)) = rest.split_once(' ')
        && let Some(command) = after_directory.strip_prefix("% ")
    {
        return command;
    }

    // BusyBox prints the directory and a space before the sign: `/ #` or `~ $`.
    let (sign, command) = rest.split_once(' ').unwrap_or((rest, ""));
    if first.starts_with(['/', '~']) && matches!(sign, "#" | "$") {
        return command;
    }

    // These prompts need no space after them. But `$PD_CTL` is a variable.
    let rest = ["»", "$", "mysql>"].iter().find_map(|prompt| line.strip_prefix(prompt));
    let Some(rest) = rest else { return line };
    let is_variable = line.starts_with('$') && rest.starts_with(char::is_uppercase);
    if is_variable { line } else { rest }
}

/// A line without the prompt before it and the comment after it.
fn without_prompt_and_comment(line: &str) -> &str {
    without_comment(without_prompt(line.trim_start()))
}

/// A line without the shell's comment at its end. Empty if the whole line is a comment.
pub fn without_comment(line: &str) -> &str {
    let line = shell::split_at(line, '#').map_or(line, |(line, _)| line).trim();
    if line.starts_with("-- ") { "" } else { line }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_line_is_a_command_and_statements_go_on() {
        let text = "» store 5\n\n# look\n$ pd-ctl operator add \\\n  remove-peer 7 5 # the last\n\
                    MySQL [shop]> SELECT store_id\n    ->  FROM tikv_region_peers;\n\
                    00:01:10.0> help";
        let expected = [
            "store 5",
            "pd-ctl operator add remove-peer 7 5",
            "SELECT store_id FROM tikv_region_peers;",
            "help",
        ];
        assert_eq!(split_pasted(text.lines()).collect::<Vec<_>>(), expected);
    }

    #[test]
    fn the_prompts_of_shells_are_left_out() {
        let prompts = [
            "[tidb@host ~]$ ",
            "[root@h data]#",
            "~]$ ",
            "$",
            "$ ",
            "»",
            "root@h:/opt# ",
            "a@b:~$ ",
            "sh-4.2# ",
            "bash-4.2$ ",
            "/ # ",
            "/var/lib $ ",
            "~ # ",
            "% ",
            "host% ",
            "me@mac ~ % ",
        ];
        for prompt in prompts {
            let commands: Vec<String> = split_pasted([format!("{prompt}df -h # look")]).collect();
            assert_eq!(commands, ["df -h"], "{prompt}");
        }
        for line in ["$PD_CTL store", "region --jq='.regions[]$x'", "ssh tidb@host df"] {
            assert_eq!(split_pasted([line]).collect::<Vec<_>>(), [line]);
        }
    }

    #[test]
    fn a_command_behind_the_prompt_of_root_is_told_from_a_comment() {
        assert!(is_commented_command("# pd-ctl member "));
        assert!(is_commented_command("# pd-ctl member\n# pd-ctl store | grep Down"));
        for text in ["# look at the stores", "pd-ctl member", "#", "# store\nstore"] {
            assert!(!is_commented_command(text), "{text}");
        }
    }

    #[test]
    fn a_here_document_can_begin_with_the_marker_of_yaml() {
        let text = "cat > f <<EOF\n---\npd_servers: [{host: a}]\nEOF";
        let commands: Vec<String> = split_pasted(text.lines()).collect();
        assert_eq!(commands, ["echo -e '\\npd_servers: [{host: a}]' > f"]);
    }

    #[test]
    fn a_here_document_can_be_indented_with_tabs() {
        for start in ["cat > f <<-EOF", "cat <<- 'EOF' > f"] {
            let text = format!("{start}\n\tpd_servers:\n\t  - host: a\n\tEOF\nstore");
            let commands: Vec<String> = split_pasted(text.lines()).collect();
            assert_eq!(commands, ["echo -e 'pd_servers:\\n  - host: a' > f", "store"], "{start}");
        }
    }

    #[test]
    fn a_line_can_hold_several_statements() {
        let text = "CREATE TABLE a; create table `b;c` (id INT);DROP TABLE a\n;\nlose disk of 5; 6";
        let expected = [
            "CREATE TABLE a;",
            "create table `b;c` (id INT);",
            "DROP TABLE a ;",
            "lose disk of 5; 6",
        ];
        assert_eq!(split_pasted(text.lines()).collect::<Vec<_>>(), expected);
    }
}
