//! A line with its answer, as the console shows it.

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
    /// Which world answered; `None` if it is the same for all it was for.
    pub(crate) world: Option<usize>,
    pub(crate) text: String,
    /// The filter that jq has yet to apply to it.
    pub(crate) filter: Option<String>,
    /// The filters of lines that follow jq.
    pub(crate) then: Vec<LineFilter>,
    /// Whether the console shows its beginning, and not its end, where it does not fit.
    pub(crate) is_read_from_top: bool,
    pub(crate) kind: EntryKind,
    /// Where the line is wrong, in characters from 1.
    pub(crate) wrong_at: Option<usize>,
    /// What to ask so that the causes of a refusal are told.
    pub(crate) asked: Option<Asked>,
    pub(crate) right: Option<Instead>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EntryKind {
    Done,
    /// It was refused: nothing has changed.
    Refused,
}

impl Entry {
    pub(crate) fn answered(world: usize, line: &str, (kind, text): (EntryKind, String)) -> Entry {
        Entry {
            line: line.to_owned(),
            world: Some(world),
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
        let Some((head, _)) = self.text.trim_end().split_once('\n') else { return false };
        let columns = head.split("  ").filter(|cell| !cell.is_empty()).count();
        head.starts_with("+-") || head.starts_with("| ") || 3 <= columns
    }

    /// An answer of the page itself, which is for all worlds.
    pub(super) fn of_page(line: &str, kind: EntryKind, text: String) -> Entry {
        Entry { world: None, ..Entry::answered(0, line, (kind, text)) }
    }
}

/// The answers to what was issued, one a world, or one for all if they are the same.
pub(crate) fn answers(run: &Run, issued: usize, lang: Lang) -> Vec<Entry> {
    let issued = &run.issued()[issued];
    let line = run.scenario().named(&issued.request);
    let mut entries: Vec<Entry> = Vec::new();
    for (world, outcome) in issued.outcomes.iter().enumerate() {
        if let Some(outcome) = outcome {
            entries.extend(entry(run, world, &line, &issued.request, outcome, lang));
        }
    }
    let all_same = entries.windows(2).all(|pair| pair[0].text == pair[1].text);
    if all_same && 1 < entries.len() {
        entries.truncate(1);
        entries[0].world = None;
    }
    entries
}

/// The answer of one world, with what the page adds: its causes, and what would be right.
fn entry(
    run: &Run,
    world: usize,
    line: &str,
    request: &Request,
    outcome: &Outcome,
    lang: Lang,
) -> Option<Entry> {
    let cluster = &run.worlds()[world].cluster;
    let Answer { text, status } = Answer::of(cluster, request, outcome, lang)?;
    let kind = if status == Status::Done { EntryKind::Done } else { EntryKind::Refused };
    let mut entry = Entry::answered(world, line, (kind, text));
    match &status {
        Status::Done => {}
        Status::Failed => entry.right = full_width(line),
        Status::Refused(refusal) => {
            entry.asked =
                question(refusal, cluster.events()).map(|question| Asked { world, question });
            entry.right = full_width(line).or(Some(right(refusal)));
        }
    }
    let Request::Query(query) = request else { return Some(entry) };
    if let (Status::Done, Some((filter, then))) = (status, query.jq()) {
        (entry.filter, entry.then) = (Some(filter.to_owned()), then.to_vec());
    }
    if *query == Query::Help {
        entry.text.insert_str(0, &help_first(&run.scenario().real_commands(), lang));
    }
    entry.is_read_from_top = entry.is_table() || matches!(query, Query::Help | Query::HelpOn(_));
    if query.asks_pd() && without_pd(cluster).is_some() {
        entry.asked = Some(Asked { world, question: Question::Pd });
    }
    Some(entry)
}
