//! The console's entries: a command line with one cluster's answer, and what the page adds to it,
//! such as a hint or a *Why?* button.

use scenario::{ConsoleOutcome, LineFilter, Query, Request, Run, lesson_help};
use tool_output::answer::pd_unavailable_error;
use tool_output::{Answer, AnswerStatus};
use view::Lang;
use view::why::Question;
use view::why::refused::{RefusalHint, full_width_hint, question, refusal_hint};

use crate::runs::advice::WhyQuestion;
use crate::runs::names::cluster_name;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsoleEntry {
    pub line: String,
    /// The index of the cluster that answered; `None` if all targeted clusters answered the same.
    pub cluster: Option<usize>,
    /// That cluster's name when it answered, if the run has several clusters.
    pub cluster_name: Option<String>,
    pub text: String,
    /// The filter that jq has yet to apply to `text`.
    pub jq_filter: Option<String>,
    /// The line filters, such as `grep`, that follow jq in the pipe.
    pub(crate) line_filters: Vec<LineFilter>,
    /// Whether the run was rewound or replaced after this entry.
    pub is_last_of_run: bool,
    /// Whether `text` only says that advice is being searched for.
    pub(crate) awaits_advice: bool,
    pub kind: EntryKind,
    /// The column of the line's syntax error, in characters from 1.
    pub error_column: Option<usize>,
    /// The question of the entry's *Why?* button.
    pub why: Option<WhyQuestion>,
    /// The hint below a refusal.
    pub hint: Option<RefusalHint>,
    /// The page's own remark below the tool's output.
    pub note: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryKind {
    Done,
    /// It was refused, or the tool has failed after a part of its work.
    Refused,
}

impl ConsoleEntry {
    /// An entry with the answer of the cluster at this index, and no extras.
    pub(crate) fn from_cluster(
        cluster: usize,
        line: &str,
        (kind, text): (EntryKind, String),
    ) -> ConsoleEntry {
        ConsoleEntry {
            line: line.to_owned(),
            cluster: Some(cluster),
            text,
            jq_filter: None,
            line_filters: Vec::new(),
            is_last_of_run: false,
            awaits_advice: false,
            cluster_name: None,
            kind,
            error_column: None,
            why: None,
            hint: None,
            note: None,
        }
    }

    /// Whether the text is laid out in columns, as SQL clients, TiUP and `df` print them.
    pub fn is_table(&self) -> bool {
        let Some((header, _)) = self.text.trim_end().split_once('\n') else { return false };
        // SQL clients draw a border. The other tools separate their columns by two or more spaces.
        const MIN_COLUMNS: usize = 3;
        let has_border = header.starts_with("+-") || header.starts_with("| ");
        let column_count = header.split("  ").filter(|cell| !cell.is_empty()).count();
        has_border || column_count >= MIN_COLUMNS
    }

    /// An answer of the page itself, which belongs to no cluster.
    pub(super) fn from_page(line: &str, kind: EntryKind, text: String) -> ConsoleEntry {
        ConsoleEntry { cluster: None, ..ConsoleEntry::from_cluster(0, line, (kind, text)) }
    }
}

/// The entries for the run's request at index `issued`: one for each cluster that answered, or a
/// single one if their answers are the same.
pub(crate) fn answer_entries(run: &Run, issued: usize, lang: Lang) -> Vec<ConsoleEntry> {
    let issued = &run.issued()[issued];
    let line = run.command_text(&issued.request);
    let mut entries: Vec<ConsoleEntry> = Vec::new();
    for (cluster_index, outcome) in issued.outcomes.iter().enumerate() {
        if let Some(outcome) = outcome {
            entries.extend(cluster_entry(
                run,
                cluster_index,
                &line,
                &issued.request,
                outcome,
                lang,
            ));
        }
    }
    merge_and_name(entries, run, lang)
}

/// Keeps one of the clusters' answers if all are the same, and otherwise names each one's cluster.
pub(super) fn merge_and_name(
    mut entries: Vec<ConsoleEntry>,
    run: &Run,
    lang: Lang,
) -> Vec<ConsoleEntry> {
    let are_all_same = entries.windows(2).all(|pair| pair[0].text == pair[1].text);
    if are_all_same && entries.len() > 1 {
        entries.truncate(1);
        entries[0].cluster = None;
    }
    if run.clusters().len() > 1 {
        for entry in &mut entries {
            entry.cluster_name = entry.cluster.map(|cluster| cluster_name(run, cluster, lang));
        }
    }
    entries
}

/// One cluster's answer to a request, with a hint and a *Why?* question if it was refused. `None`
/// if the request has no answer.
fn cluster_entry(
    run: &Run,
    cluster_index: usize,
    line: &str,
    request: &Request,
    outcome: &ConsoleOutcome,
    lang: Lang,
) -> Option<ConsoleEntry> {
    let cluster = &run.clusters()[cluster_index].cluster;
    let Answer { text, status } = Answer::from_outcome(cluster, request, outcome, lang)?;
    let kind = if status == AnswerStatus::Done { EntryKind::Done } else { EntryKind::Refused };
    let mut entry = ConsoleEntry::from_cluster(cluster_index, line, (kind, text));

    // If the line has full-width characters, as a Chinese keyboard types them, they are the likely
    // mistake. Their hint then replaces that of the refusal.
    let ask_why = |question| WhyQuestion { cluster: cluster_index, question };
    match &status {
        AnswerStatus::Done => {}
        AnswerStatus::Failed => entry.hint = full_width_hint(line),
        AnswerStatus::Refused(refusal) => {
            entry.why = question(refusal, cluster.events()).map(ask_why);
            entry.hint = full_width_hint(line).or(Some(refusal_hint(refusal)));
        }
    }

    // The rest applies to queries only.
    let Request::Query(query) = request else { return Some(entry) };
    // The browser applies jq later, so the entry carries the filters with it.
    if let (AnswerStatus::Done, Some((jq_filter, line_filters))) = (status, query.jq()) {
        entry.jq_filter = Some(jq_filter.to_owned());
        entry.line_filters = line_filters.to_vec();
    }
    // In a lesson, `help` begins with the commands that the lesson uses.
    if *query == Query::Help {
        entry.text.insert_str(0, &lesson_help(&run.scenario().real_commands(), lang));
    }
    // A query that PD cannot answer gets a *Why?* about PD.
    if query.asks_pd() && pd_unavailable_error(cluster).is_some() {
        entry.why = Some(ask_why(Question::Pd));
    }
    Some(entry)
}
