//! The console: what is typed, for which worlds, and what was answered.

use std::rc::Rc;

use scenario::{LineFilter, Outcome, Query, Request, Run, Target, help_first};
use text::text;
use view::Lang;
use view::console::answer::without_pd;
use view::console::{Answer, Status};
use view::why::Question;
use view::why::refused::{Instead, full_width, question, right};
use view::words::clock::Elapsed;

use super::console_offers::Offers;
use super::inspect::Asked;

/// How many answers are kept.
const KEPT: usize = 200;

/// Limits of the output of a filter that is shown. The layout of more would freeze the page.
const MAX_JQ_LINES: usize = 20_000;
const MAX_JQ_CHARS: usize = 2_000_000;

/// Something in the console.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ConsoleMsg {
    /// The line was changed.
    Input(String),
    /// The line is to be carried out.
    Submit,
    /// Several lines were pasted: each is a command.
    Paste(String),
    /// An older line.
    Older,
    /// A newer line.
    Newer,
    /// For other worlds.
    For(Target),
    /// End the word being typed as this candidate has it, or as the one pointed at.
    Take(Option<usize>),
    /// Offer no more words for now.
    CloseOffers,
    /// Repeat the filters for which jq could not be downloaded.
    FilterAgain,
    /// What jq made of answers in JSON.
    Filtered {
        /// The answers.
        json: String,
        /// The filter.
        filter: String,
        /// The result; `None` where jq could not be fetched.
        text: Option<String>,
    },
}

/// The console.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Console {
    /// The line being typed.
    pub(crate) line: String,
    /// The clusters that the user has selected for it: see `Model::target`.
    pub(super) target: Option<Target>,
    /// What was asked and answered, oldest first.
    pub(crate) entries: Rc<Vec<Entry>>,
    /// What the word being typed can become; `None` while nothing is offered.
    pub(crate) offers: Option<Offers>,
    /// Where in `entries` the last answer begins; `None` once it was read.
    pub(crate) answered_from: Option<usize>,
    /// Lines that were carried out.
    pub(super) history: Vec<String>,
    /// The history's line on display, counted from the newest.
    pub(super) recalled: Option<usize>,
    /// The typed wait whose end has not been seen yet.
    pub(super) open_wait: Option<Request>,
    /// Answers that jq has not been given yet, each with its filter.
    unfiltered: Vec<(String, String)>,
    /// The answers to the last filter, if jq could not be downloaded for them.
    failed: Vec<Entry>,
}

/// A line and its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    /// What was typed.
    pub(crate) line: String,
    /// Which world answered; `None` if it is the same for all it was for.
    pub(crate) world: Option<usize>,
    /// What was answered.
    pub(crate) text: String,
    /// The filter that jq has yet to apply to it.
    pub(crate) filter: Option<String>,
    /// The filters of lines that follow jq.
    pub(crate) then: Vec<LineFilter>,
    /// Whether the console shows its beginning, and not its end, where it does not fit.
    pub(crate) is_read_from_top: bool,
    /// Whether it was refused.
    pub(crate) kind: EntryKind,
    /// Where the line is wrong, in characters from 1.
    pub(crate) wrong_at: Option<usize>,
    /// What to ask so that the causes of a refusal are told.
    pub(crate) asked: Option<Asked>,
    /// What would be right instead.
    pub(crate) right: Option<Instead>,
}

impl Console {
    /// Another run of so many worlds is shown: what was answered stays to be read, but its causes
    /// were those of the run before.
    pub(super) fn forget_run(&mut self, worlds: usize) {
        if matches!(self.target, Some(Target::One(world)) if worlds <= world) {
            self.target = None;
        }
        if self.entries.iter().any(|entry| entry.asked.is_some()) {
            Rc::make_mut(&mut self.entries).iter_mut().for_each(|entry| entry.asked = None);
        }
    }
}

impl Entry {
    /// What a world said.
    pub(super) fn answered(world: usize, line: &str, (kind, text): (EntryKind, String)) -> Entry {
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
}

/// How a line was taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EntryKind {
    /// It was carried out.
    Done,
    /// It was refused: nothing has changed.
    Refused,
}

impl Console {
    /// Takes the line to be carried out.
    pub(crate) fn take(&mut self) -> String {
        (self.recalled, self.offers) = (None, None);
        std::mem::take(&mut self.line)
    }

    /// Shows an older line (1) or a newer one (-1).
    pub(crate) fn recall(&mut self, by: i64) {
        self.offers = None;
        let at = self.recalled.map_or(-1, |at| at as i64) + by;
        let last = self.history.len() as i64 - 1;
        if at < 0 || last < 0 {
            self.recalled = None;
            self.line.clear();
            return;
        }
        let at = at.min(last);
        self.recalled = Some(at as usize);
        self.line = self.history[(last - at) as usize].clone();
    }

    /// Removes all answers, as `clear` does in a terminal.
    pub(super) fn clear(&mut self) {
        (self.entries, self.answered_from) = (Rc::default(), None);
    }

    /// Writes down an answer.
    pub(crate) fn answer(&mut self, entry: Entry) {
        if let Some(filter) = &entry.filter {
            self.failed.clear();
            self.unfiltered.push((entry.text.clone(), filter.clone()));
        }
        let entries = Rc::make_mut(&mut self.entries);
        entries.push(entry);
        if KEPT < entries.len() {
            entries.remove(0);
            self.answered_from = self.answered_from.map(|from| from.saturating_sub(1));
        }
    }
}

impl Console {
    /// Takes the answers that jq is to filter, each with its filter.
    pub(crate) fn take_unfiltered(&mut self) -> Vec<(String, String)> {
        std::mem::take(&mut self.unfiltered)
    }

    /// Shows what jq made of answers.
    pub(super) fn show_filtered(
        &mut self,
        json: &str,
        filter: &str,
        text: Option<&str>,
        lang: Lang,
    ) {
        let entries = Rc::make_mut(&mut self.entries).iter_mut();
        let is_it =
            |entry: &&mut Entry| entry.filter.as_deref() == Some(filter) && entry.text == json;
        for entry in entries.filter(is_it) {
            if let Some(text) = text {
                entry.text = shortened(&LineFilter::apply_all(&entry.then, text), lang);
            } else {
                self.failed.push(entry.clone());
                (entry.kind, entry.text) = (EntryKind::Refused, lang.text("jq-missing").to_owned());
            }
            entry.filter = None;
        }
    }

    /// Reports a typed wait that has ended in vain. One that succeeds says nothing.
    pub(super) fn follow_wait(&mut self, run: &Run, lang: Lang) {
        if !run.is_idle() {
            return;
        }
        let Some(wait) = self.open_wait.take() else { return };
        let Some(issued) = run.issued().iter().rfind(|issued| issued.request == wait) else {
            return;
        };
        for (world, outcome) in issued.outcomes.iter().enumerate() {
            if let Some(Outcome::NotReached(at)) = outcome {
                let text = text!(lang, "console-not-reached", time = Elapsed(*at));
                self.begin_answer();
                self.answer(Entry::answered(world, &wait.to_string(), (EntryKind::Refused, text)));
            }
        }
    }

    /// Gives the answers to jq again that it could not be downloaded for.
    pub(super) fn filter_again(&mut self) {
        self.begin_answer();
        for entry in std::mem::take(&mut self.failed) {
            self.answer(entry);
        }
    }
}

/// The beginning of a filter's output. An error of jq comes last, and is kept.
fn shortened(output: &str, lang: Lang) -> String {
    let lines = output.split_inclusive('\n').take(MAX_JQ_LINES);
    let shown: String = lines.flat_map(str::chars).take(MAX_JQ_CHARS).collect();
    let Some(last) = output[shown.len()..].lines().next_back() else { return shown };
    let error = Some(last).filter(|it| it.starts_with("jq: error") && it.len() < MAX_JQ_CHARS);
    let note = text!(lang, "jq-shortened", lines = MAX_JQ_LINES, characters = MAX_JQ_CHARS);
    [shown.trim_end(), &note].into_iter().chain(error).collect::<Vec<_>>().join("\n")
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
    entry.is_read_from_top = matches!(query, Query::Help | Query::HelpOn(_));
    if query.asks_pd() && without_pd(cluster).is_some() {
        entry.asked = Some(Asked { world, question: Question::Pd });
    }
    Some(entry)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn history_is_walked_back_and_forth() {
        let mut console = Console::default();
        for line in ["store", "heal", "heal"] {
            console.remember(line);
        }
        console.recall(1);
        assert_eq!(console.line, "heal");
        console.recall(1);
        console.recall(1);
        assert_eq!(console.line, "store");
        console.recall(-1);
        console.recall(-1);
        assert_eq!(console.line, "");
    }
}
