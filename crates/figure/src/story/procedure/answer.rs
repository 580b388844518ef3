//! The answers that a procedure shows. A table is split into its columns. Those that do not fit
//! move below the others, so a wide table needs no scrolling, and no row is broken.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use scenario::listing::CommandLabel;
use scenario::story::StoryLayout;
use scenario::{
    ConsoleOutcome, IssuedRequest, Request, RequestOrigin, Run, SimulatedCluster, Text,
};
use text::{Lang, text};
use tool_output::{Answer, AnswerStatus};

use crate::release_label_in;

/// An answer of more lines than this is folded.
const MAX_OPEN_LINES: usize = 8;

/// Passes an answer through the `--jq` filter of its request. The error is jq's message.
pub type JqFilter = fn(&Request, String) -> Result<String, String>;

/// The output of a tool, without the horizontal borders of its tables.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShownAnswer {
    pub blocks: Vec<AnswerBlock>,
}

/// A table, or plain lines as a table of one column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerBlock {
    /// The cells of each column, from the top.
    pub columns: Vec<Vec<String>>,
}

impl ShownAnswer {
    fn parse(output: &str) -> ShownAnswer {
        let lines: Vec<&str> =
            output.lines().filter(|line| !line.trim().is_empty() && !is_border(line)).collect();
        // The SQL client and TiUP draw a border below a table's heading. Other programs, such as
        // `df`, may leave a single space between two columns, so their lines stay whole.
        let has_table = output.lines().any(is_border);
        let cells = |line| if has_table { table_cells(line) } else { vec![line] };
        let chunks = lines.chunk_by(|upper, lower| cells(upper).len() == cells(lower).len());
        ShownAnswer { blocks: chunks.map(|lines| AnswerBlock::from_lines(lines, cells)).collect() }
    }

    pub fn line_count(&self) -> usize {
        self.blocks.iter().map(|block| block.columns[0].len()).sum()
    }

    /// Whether the answer is so long that a page collapses it, and a slide shows only its start.
    pub fn is_folded(&self) -> bool {
        self.line_count() > MAX_OPEN_LINES
    }
}

impl AnswerBlock {
    /// The block of lines that have the same number of cells. A single line is no table.
    fn from_lines<'a>(lines: &[&'a str], cells: impl Fn(&'a str) -> Vec<&'a str>) -> AnswerBlock {
        if let [line] = lines {
            return AnswerBlock { columns: vec![vec![(*line).to_owned()]] };
        }
        let mut columns = vec![Vec::new(); cells(lines[0]).len()];
        for line in lines {
            for (column, cell) in columns.iter_mut().zip(cells(line)) {
                column.push(cell.to_owned());
            }
        }
        AnswerBlock { columns }
    }
}

fn is_border(line: &str) -> bool {
    line.contains("--") && line.chars().all(|c| matches!(c, '+' | '-' | ' '))
}

/// The cells of a table's row, as the SQL client or TiUP prints it. Any other line is one cell.
fn table_cells(line: &str) -> Vec<&str> {
    if let Some(inner) = line.strip_prefix('|').and_then(|rest| rest.strip_suffix('|')) {
        return inner.split(" | ").map(str::trim).collect();
    }
    if line.starts_with(char::is_whitespace) {
        return vec![line];
    }
    line.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).collect()
}

/// The answers of a run, by the number of their line in the scenario file. They are those of the
/// first cluster, except that a talk has those of both releases where they differ.
#[derive(Clone, Default)]
pub(crate) struct RecordedAnswers(Rc<RefCell<BTreeMap<usize, RecordedAnswer>>>);

struct RecordedAnswer {
    text: Text,
    refusal: Option<CommandLabel>,
}

impl RecordedAnswers {
    /// Starts recording. An answer depends on the cluster's state at the time of its request.
    pub(crate) fn attach(run: &mut Run, jq: Option<JqFilter>) -> RecordedAnswers {
        let answers = RecordedAnswers::default();
        let RecordedAnswers(by_line) = answers.clone();
        let scenario = run.scenario();
        let is_talk = scenario.layout == StoryLayout::Talk;
        // A cure is played in one release only.
        let compares = is_talk && run.clusters().len() > 1;
        let compared = if compares { scenario.releases.pair() } else { None };
        let label = |release| Text::from_fn(|lang| release_label_in(scenario, release, lang));
        let labels = compared.map(|releases| releases.map(label));

        run.add_observer(Box::new(move |issued, clusters: &[SimulatedCluster]| {
            let RequestOrigin::Step { line, .. } = issued.origin else { return };
            let refusal = refusal_label(issued, clusters);
            // A command can take effect and still print an error, as TiUP does for a host that it
            // cannot reach. An audience would take that for a refusal.
            if is_talk && matches!(issued.request, Request::Command(_)) && refusal.is_none() {
                return;
            }

            let text = Text::from_fn(|lang| {
                let output = |index| shown_output(issued, clusters, index, jq, lang);
                let Some(labels) = &labels else { return output(0).unwrap_or_default() };

                // A command's success is worth a line only beside the other release's refusal.
                let mut outputs = [output(0), output(1)];
                let is_query = matches!(issued.request, Request::Query(_));
                if !is_query && outputs.iter().any(Option::is_some) {
                    for (output, outcome) in outputs.iter_mut().zip(&issued.outcomes) {
                        if output.is_none() && outcome.is_some() {
                            *output = Some(text!(lang, "story-answer-accepted"));
                        }
                    }
                }
                let [first, second] = outputs.map(Option::unwrap_or_default);
                compare_outputs(labels, &first, &second, lang)
            });
            by_line.borrow_mut().insert(line, RecordedAnswer { text, refusal });
        }));
        answers
    }

    pub(super) fn get(&self, line_number: usize, lang: Lang) -> Option<ShownAnswer> {
        let RecordedAnswers(by_line) = self;
        let answer = ShownAnswer::parse(by_line.borrow().get(&line_number)?.text.get(lang));
        (!answer.blocks.is_empty()).then_some(answer)
    }

    pub(super) fn refusal(&self, line_number: usize) -> Option<CommandLabel> {
        let RecordedAnswers(by_line) = self;
        by_line.borrow().get(&line_number)?.refusal.clone()
    }
}

/// The label of a command that a cluster has refused. It names the releases unless all refused.
fn refusal_label(issued: &IssuedRequest, clusters: &[SimulatedCluster]) -> Option<CommandLabel> {
    let mut refusing = Vec::new();
    for (outcome, simulated) in issued.outcomes.iter().zip(clusters) {
        if matches!(outcome, Some(ConsoleOutcome::Refused(_))) {
            refusing.extend(simulated.release);
        }
    }
    if refusing.is_empty() {
        return None;
    }
    if refusing.len() == clusters.len() {
        refusing.clear();
    }
    Some(CommandLabel::Refused(refusing))
}

/// The outputs of two releases as one text: once if they are equal, and otherwise each after its
/// release's label. Folding would hide the difference, so long outputs lose their common lines.
fn compare_outputs(labels: &[Text; 2], first: &str, second: &str, lang: Lang) -> String {
    if first == second {
        return first.to_owned();
    }
    let line_count = |output| ShownAnswer::parse(output).line_count();
    let is_long = labels.len() + line_count(first) + line_count(second) > MAX_OPEN_LINES;

    let mut parts = Vec::new();
    for (label, own, other) in [(&labels[0], first, second), (&labels[1], second, first)] {
        let release = label.get(lang);
        let (heading, lines) = if is_long {
            (text!(lang, "story-answer-differences", release), differing_lines(own, other))
        } else {
            (text!(lang, "story-answer-in", release), own.trim_end().lines().collect())
        };
        match lines[..] {
            [] => {}
            [line] => parts.push(format!("{heading} {}", line.trim())),
            _ => parts.push(format!("{heading}\n{}", lines.join("\n"))),
        }
    }
    parts.join("\n")
}

/// The lines of `own` that have no counterpart in `other`, and the heading of an SQL table.
fn differing_lines<'a>(own: &'a str, other: &str) -> Vec<&'a str> {
    let heading = own.lines().find(|line| line.starts_with('|'));
    let mut unmatched: Vec<&str> = other.lines().collect();
    let mut differing = Vec::new();
    for line in own.lines() {
        match unmatched.iter().position(|candidate| *candidate == line) {
            Some(index) if Some(line) != heading => {
                unmatched.remove(index);
            }
            Some(_) | None => differing.push(line),
        }
    }
    differing
}

/// The output of a real query or of a failed command. `None` for any other request, and for
/// a query with `--jq` if `jq` is `None`.
fn shown_output(
    issued: &IssuedRequest,
    clusters: &[SimulatedCluster],
    cluster_index: usize,
    jq: Option<JqFilter>,
    lang: Lang,
) -> Option<String> {
    let request = &issued.request;
    if !request.is_real() && !matches!(request, Request::Command(_)) {
        return None;
    }
    let outcome = issued.outcomes[cluster_index].as_ref()?;
    let answer = Answer::from_outcome(&clusters[cluster_index].cluster, request, outcome, lang)?;
    if answer.status != AnswerStatus::Done {
        return Some(answer.text);
    }
    let Request::Query(query) = request else { return None };
    if query.jq().is_none() {
        return Some(answer.text);
    }
    let filter = jq?;
    Some(filter(request, answer.text).unwrap_or_else(|error| error))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn columns(output: &str) -> Vec<Vec<Vec<String>>> {
        ShownAnswer::parse(output).blocks.into_iter().map(|block| block.columns).collect()
    }

    #[test]
    fn tables_are_split_into_columns_and_other_lines_stay_whole() {
        let sql = "+---+---+\n| A | B |\n+---+---+\n|   | 2 |\n+---+---+\n1 row in set";
        assert_eq!(columns(sql), [vec![vec!["A", ""], vec!["B", "2"]], vec![vec!["1 row in set"]]]);
        let tiup = "ID  Data Dir\n--  --------\na   /data";
        assert_eq!(columns(tiup), [[["ID", "a"], ["Data Dir", "/data"]]]);
        assert_eq!(columns("{\n  \"a\":  1\n}"), [[["{", "  \"a\":  1", "}"]]]);
    }

    #[test]
    fn a_listing_without_a_border_keeps_its_alignment() {
        let df = [
            "Filesystem      Size  Used Avail Use% Mounted on",
            "/dev/nvme0n1    500G  1.2G  499G   1% /data",
        ];
        assert_eq!(columns(&df.join("\n")), [[df]]);
    }
}
