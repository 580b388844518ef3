//! The console's entries: a command line with one cluster's answer, and what the page adds to it,
//! such as a hint or a *Why?* button.

use scenario::{LineFilter, Outcome, Query, Request, Run, help_first};
use tool_output::answer::without_pd;
use tool_output::{Answer, Status};
use view::Lang;
use view::why::Question;
use view::why::refused::{Instead, full_width, question, right};

use crate::model::inspect::Asked;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    pub(crate) line: String,
    /// The index of the cluster that answered; `None` if all targeted clusters answered the same.
    pub(crate) world: Option<usize>,
    pub(crate) text: String,
    /// The filter that jq has yet to apply to `text`.
    pub(crate) filter: Option<String>,
    /// The line filters, such as `grep`, that follow jq in the pipe.
    pub(crate) then: Vec<LineFilter>,
    /// Whether the console shows its beginning, and not its end, where it does not fit.
    pub(crate) is_read_from_top: bool,
    pub(crate) kind: EntryKind,
    /// The column of the line's syntax error, in characters from 1.
    pub(crate) wrong_at: Option<usize>,
    /// The question of the entry's *Why?* button.
    pub(crate) asked: Option<Asked>,
    /// The hint below a refusal.
    pub(crate) right: Option<Instead>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EntryKind {
    Done,
    /// It was refused: nothing has changed.
    Refused,
}

impl Entry {
    /// An entry with the answer of the cluster at this index, and no extras.
    pub(crate) fn answered(cluster: usize, line: &str, (kind, text): (EntryKind, String)) -> Entry {
        Entry {
            line: line.to_owned(),
            world: Some(cluster),
            text,
            filter: None,
            then: Vec::new(),
            is_read_from_top: false,
            kind,
            wrong_at: None,
            asked: None,
            right: None,
        }
    }

    /// Whether the text is laid out in columns, as SQL clients, TiUP and `df` print them.
    pub(crate) fn is_table(&self) -> bool {
        let Some((header, _)) = self.text.trim_end().split_once('\n') else { return false };
        let column_count = header.split("  ").filter(|cell| !cell.is_empty()).count();
        header.starts_with("+-") || header.starts_with("| ") || column_count >= 3
    }

    /// An answer of the page itself, which belongs to no cluster.
    pub(super) fn of_page(line: &str, kind: EntryKind, text: String) -> Entry {
        Entry { world: None, ..Entry::answered(0, line, (kind, text)) }
    }
}

/// The entries for the run's request at index `issued`: one for each cluster that answered, or a
/// single one if their answers are the same.
pub(crate) fn answers(run: &Run, issued: usize, lang: Lang) -> Vec<Entry> {
    let issued = &run.issued()[issued];
    let line = run.scenario().named(&issued.request);
    let mut entries: Vec<Entry> = Vec::new();
    for (cluster_index, outcome) in issued.outcomes.iter().enumerate() {
        if let Some(outcome) = outcome {
            entries.extend(entry(run, cluster_index, &line, &issued.request, outcome, lang));
        }
    }

    let are_all_same = entries.windows(2).all(|pair| pair[0].text == pair[1].text);
    if are_all_same && entries.len() > 1 {
        entries.truncate(1);
        entries[0].world = None;
    }
    entries
}

/// One cluster's answer to a request, with a hint and a *Why?* question if it was refused. `None`
/// if the request has no answer.
fn entry(
    run: &Run,
    cluster_index: usize,
    line: &str,
    request: &Request,
    outcome: &Outcome,
    lang: Lang,
) -> Option<Entry> {
    let cluster = &run.worlds()[cluster_index].cluster;
    let Answer { text, status } = Answer::of(cluster, request, outcome, lang)?;
    let kind = if status == Status::Done { EntryKind::Done } else { EntryKind::Refused };
    let mut entry = Entry::answered(cluster_index, line, (kind, text));

    // Full-width characters in the line are the likelier mistake, so their hint comes first.
    let ask_why = |question| Asked { world: cluster_index, question };
    match &status {
        Status::Done => {}
        Status::Failed => entry.right = full_width(line),
        Status::Refused(refusal) => {
            entry.asked = question(refusal, cluster.events()).map(ask_why);
            entry.right = full_width(line).or(Some(right(refusal)));
        }
    }

    // The rest applies to queries only.
    let Request::Query(query) = request else { return Some(entry) };
    if let (Status::Done, Some((jq_filter, line_filters))) = (status, query.jq()) {
        entry.filter = Some(jq_filter.to_owned());
        entry.then = line_filters.to_vec();
    }
    if *query == Query::Help {
        entry.text.insert_str(0, &help_first(&run.scenario().real_commands(), lang));
    }
    entry.is_read_from_top = entry.is_table() || matches!(query, Query::Help | Query::HelpOn(_));
    if query.asks_pd() && without_pd(cluster).is_some() {
        entry.asked = Some(ask_why(Question::Pd));
    }
    Some(entry)
}
