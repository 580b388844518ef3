//! The console: the line that is being typed, its history, and the answers. [`Console::update`]
//! handles the keys, and asks the page to submit a line. `entry` builds the answers, and
//! `completions` completes words. The `--jq` filter of an answer is applied later, by the browser.

mod entry;
mod completions;
mod transcript;

use std::rc::Rc;

use scenario::{ClusterTarget, ConsoleOutcome, LineFilter, NodeNames, Request, Run, RunInput};
use sim::StoreId;
use sim::raftstore::Store;
use text::text;
use tool_output::answer::advice_text;
use view::why::refused::{command_hint, full_width_hint};
use view::words::clock::format_minutes;
use view::{ClusterView, Lang};

use super::overlays::HighlightMove;
use super::settings::StoredValue;
use crate::messages::Effect;
use crate::runs::advice::RequestSearch;
pub use completions::CompletionList;
pub(crate) use completions::completion_names;
pub(crate) use entry::answer_entries;
use entry::merge_and_name;
pub use entry::{ConsoleEntry, EntryKind};
pub use transcript::ConsoleTranscript;

/// The number of typed lines that are remembered from visit to visit.
const MAX_STORED_LINES: usize = 100;

/// The number of answers that the console keeps.
const MAX_ENTRIES: usize = 200;

/// Limits of the shown output of a jq filter. The layout of more would freeze the page.
const MAX_JQ_LINES: usize = 20_000;
const MAX_JQ_CHARS: usize = 2_000_000;

#[derive(Clone, Debug, PartialEq)]
pub enum ConsoleMsg {
    Input(String),
    Submit,
    /// Several lines were pasted: each is a command.
    Paste(String),
    /// The Up key: highlight the previous completion, or else recall an older line.
    Older,
    /// The Down key: highlight the next completion, or else recall a newer line.
    Newer,
    /// Send commands to these clusters.
    SetTarget(ClusterTarget),
    /// Complete the current word with the candidate at this index, or else the highlighted one.
    Complete(Option<usize>),
    /// Close the completions, or else the last answer.
    Dismiss,
    /// Repeat the filters for which jq could not be downloaded.
    RetryFilters,
    /// jq has applied `filter` to the answer `json`.
    Filtered {
        json: String,
        filter: String,
        /// The result; `None` where jq could not be fetched.
        text: Option<String>,
    },
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Console {
    pub line: String,
    /// The clusters that the user has chosen for commands: see `State::target_clusters`.
    pub target: Option<ClusterTarget>,
    /// The lines with their answers, oldest first.
    pub entries: Rc<Vec<ConsoleEntry>>,
    /// The completions of the current word; `None` while their list is closed.
    pub completions: Option<CompletionList>,
    /// Where in `entries` the last answer begins; `None` once it is dismissed.
    pub last_answer_start: Option<usize>,
    /// The submitted lines, oldest first.
    history: Vec<String>,
    /// The history's line on display, counted from the newest.
    history_position: Option<usize>,
    /// The typed wait whose end has not been seen yet.
    pub(crate) pending_wait: Option<Request>,
    /// The answers that still have to go to jq: the JSON text and the filter.
    jq_queue: Vec<(String, String)>,
    /// The answers to the last filter, if jq could not be downloaded for them.
    failed_jq_entries: Vec<ConsoleEntry>,
}

/// The part of a message that the rest of the page has to handle.
pub enum ConsoleRequest {
    /// Carry out the commands in this text.
    Submit(String),
    ReportMissingJq,
    CloseNotice,
}

impl Console {
    /// Handles a message. `view` supplies the names for completion. Returns a request if the rest
    /// of the page has to act.
    pub fn update(
        &mut self,
        msg: ConsoleMsg,
        view: &ClusterView,
        cluster_count: usize,
        lang: Lang,
    ) -> Option<ConsoleRequest> {
        match msg {
            ConsoleMsg::Input(line) => self.set_line(line, &completion_names(view)),
            ConsoleMsg::Submit => return Some(ConsoleRequest::Submit(self.take_line())),
            ConsoleMsg::Paste(text) => {
                return Some(ConsoleRequest::Submit(self.take_line() + &text));
            }
            // Up and Down move in the list of completions while it is open.
            ConsoleMsg::Older if self.move_highlight(HighlightMove::Previous) => {}
            ConsoleMsg::Newer if self.move_highlight(HighlightMove::Next) => {}
            ConsoleMsg::Older => self.recall_older(),
            ConsoleMsg::Newer => self.recall_newer(),
            // A target that does not exist is ignored.
            ConsoleMsg::SetTarget(ClusterTarget::One(cluster)) if cluster >= cluster_count => {}
            ConsoleMsg::SetTarget(target) => self.target = Some(target),
            ConsoleMsg::Complete(candidate) => {
                self.accept_completion(candidate, &completion_names(view))
            }
            ConsoleMsg::Dismiss => {
                if self.completions.take().is_none() {
                    self.last_answer_start = None;
                }
            }
            ConsoleMsg::Filtered { json, filter, text } => {
                self.show_filtered(&json, &filter, text.as_deref(), lang);
                if text.is_none() {
                    return Some(ConsoleRequest::ReportMissingJq);
                }
            }
            ConsoleMsg::RetryFilters => {
                let failed = std::mem::take(&mut self.failed_jq_entries);
                self.show_answer(failed);
                return Some(ConsoleRequest::CloseNotice);
            }
        }
        None
    }

    /// Parses a typed or pasted text into inputs for the `target` clusters, and adds its lines to
    /// the history. `clear` and lines with a syntax error are answered at once.
    pub(crate) fn parse_lines(
        &mut self,
        text: &str,
        run: &Run,
        target: ClusterTarget,
        mut names: NodeNames,
        lang: Lang,
    ) -> Vec<RunInput> {
        let mut inputs = Vec::new();
        // A command that was copied with root's prompt, such as `# tiup ...`, looks like a comment
        // and is skipped below. Say so, since the console would otherwise stay silent.
        if scenario::is_commented_command(text) {
            let hint = lang.text("console-comment").to_owned();
            self.show_answer([ConsoleEntry::from_page(text.trim(), EntryKind::Refused, hint)]);
        }

        for line in scenario::split_pasted(text.lines()) {
            self.add_to_history(&line);
            if line == "clear" {
                self.clear();
                continue;
            }
            match run.parse_typed(&line, target, &names) {
                Ok(requests) => {
                    for request in requests {
                        names.assume_done(&request);
                        inputs.push(RunInput::Issue { request, target });
                    }
                }
                Err(error) => self.show_answer([ConsoleEntry {
                    error_column: Some(error.column),
                    hint: full_width_hint(&line).or(error.problem.hint_key().map(command_hint)),
                    ..ConsoleEntry::from_page(&line, EntryKind::Refused, error.problem.text(lang))
                }]),
            }
        }
        inputs
    }

    /// Removes all answers. The Up key still recalls their lines.
    pub fn clear(&mut self) {
        self.entries = Rc::default();
        self.last_answer_start = None;
    }

    /// Answers a line that the page does not pass on.
    pub(crate) fn refuse(&mut self, line: &str, reason: &str) {
        self.show_answer([ConsoleEntry::from_page(line, EntryKind::Refused, reason.to_owned())]);
    }

    /// Shows that a request was taken, although it has no answer yet.
    pub(crate) fn echo(&mut self, line: &str) {
        self.push_entry(ConsoleEntry::from_page(line, EntryKind::Done, String::new()));
    }

    /// Shows entries as one new answer.
    pub(crate) fn show_answer(&mut self, entries: impl IntoIterator<Item = ConsoleEntry>) {
        self.last_answer_start = Some(self.entries.len());
        for entry in entries {
            self.push_entry(entry);
        }
    }

    /// Says that advice on a request is being searched for, in each of these `clusters`.
    pub(crate) fn announce_advice(&mut self, line: &str, clusters: Vec<usize>, lang: Lang) {
        for cluster in clusters {
            let answer = (EntryKind::Done, lang.text("advice-pending").to_owned());
            let entry = ConsoleEntry::from_cluster(cluster, line, answer);
            self.push_entry(ConsoleEntry { awaits_advice: true, ..entry });
        }
    }

    /// Puts the result of a search in the place of its announcement.
    pub(crate) fn show_advice(&mut self, search: &RequestSearch, lang: Lang) {
        let announces_it = |entry: &&mut ConsoleEntry| {
            entry.awaits_advice
                && entry.cluster == Some(search.cluster)
                && entry.line == search.line
        };
        if let Some(entry) = Rc::make_mut(&mut self.entries).iter_mut().find(announces_it) {
            let advice = search.advisor.advice().iter();
            let texts: Vec<_> = advice.map(|advice| advice.text(lang)).collect();
            entry.text = advice_text(&texts, lang);
            entry.awaits_advice = false;
        }
    }

    /// Gives the refusals of the present run their *Why?* buttons back after a reload. The stored
    /// transcript has only their texts.
    pub(crate) fn restore_questions(&mut self, run: &Run, lang: Lang) {
        let divider = self.entries.iter().rposition(|entry| entry.is_last_of_run);
        let start = divider.map_or(0, |index| index + 1);
        for (index, issued) in run.issued().iter().enumerate() {
            let mut outcomes = issued.outcomes.iter().flatten();
            if !outcomes.any(|outcome| matches!(outcome, ConsoleOutcome::Refused(_))) {
                continue;
            }
            for answer in answer_entries(run, index, lang) {
                for entry in &mut Rc::make_mut(&mut self.entries)[start..] {
                    if entry.line == answer.line && entry.text == answer.text {
                        entry.why = entry.why.or(answer.why);
                    }
                }
            }
        }
    }

    /// Adapts the console to another run. The answers stay, but lose their *Why?* buttons, which
    /// refer to the events of the previous run.
    pub(crate) fn forget_run(&mut self, cluster_count: usize) {
        if matches!(self.target, Some(ClusterTarget::One(cluster)) if cluster >= cluster_count) {
            self.target = None;
        }
        if self.entries.iter().any(|entry| entry.why.is_some()) {
            Rc::make_mut(&mut self.entries).iter_mut().for_each(|entry| entry.why = None);
        }
        if let Some(last) = Rc::make_mut(&mut self.entries).last_mut() {
            last.is_last_of_run = true;
        }
    }

    /// Takes back the divider that [`Console::forget_run`] has put after the last entry.
    pub(crate) fn remove_last_divider(&mut self) {
        if let Some(last) = Rc::make_mut(&mut self.entries).last_mut() {
            last.is_last_of_run = false;
        }
    }

    pub fn add_to_history(&mut self, line: &str) {
        if !line.is_empty() && self.history.last().is_none_or(|last| last != line) {
            self.history.push(line.to_owned());
        }
    }

    /// Returns the effect that saves the newest lines in browser storage.
    pub(crate) fn persist_history(&self) -> Effect {
        let start = self.history.len().saturating_sub(MAX_STORED_LINES);
        Effect::PersistValue(StoredValue::ConsoleHistory, self.history[start..].join("\n"))
    }

    /// Empties the input field, and returns its line.
    fn take_line(&mut self) -> String {
        self.history_position = None;
        self.completions = None;
        std::mem::take(&mut self.line)
    }

    fn recall_older(&mut self) {
        self.recall_line(Some(self.history_position.map_or(0, |age| age + 1)));
    }

    fn recall_newer(&mut self) {
        self.recall_line(self.history_position.and_then(|age| age.checked_sub(1)));
    }

    /// Puts a line of the history into the input field. `age` is 0 for the newest line, and stops
    /// at the oldest. `None` empties the field.
    fn recall_line(&mut self, age: Option<usize>) {
        self.completions = None;
        let (Some(age), Some(oldest_age)) = (age, self.history.len().checked_sub(1)) else {
            self.history_position = None;
            self.line.clear();
            return;
        };
        let age = age.min(oldest_age);
        self.history_position = Some(age);
        self.line = self.history[oldest_age - age].clone();
    }

    /// Adds an entry to the last answer, and queues its jq filter, if any. Drops the oldest entry
    /// if the console is full.
    pub(crate) fn push_entry(&mut self, entry: ConsoleEntry) {
        if let Some(filter) = &entry.jq_filter {
            // Only the newest filter can be retried, so the failures of earlier ones are forgotten.
            self.failed_jq_entries.clear();
            self.jq_queue.push((entry.text.clone(), filter.clone()));
        }

        let entries = Rc::make_mut(&mut self.entries);
        entries.push(entry);
        if entries.len() > MAX_ENTRIES {
            entries.remove(0);
            self.last_answer_start = self.last_answer_start.map(|start| start.saturating_sub(1));
        }
    }

    /// Takes the answers that jq is to filter, each with its filter.
    pub fn take_jq_queue(&mut self) -> Vec<(String, String)> {
        std::mem::take(&mut self.jq_queue)
    }

    /// Replaces the text of the entries that wait for jq to apply `filter` to `json`. `output` is
    /// `None` if jq could not be downloaded; the entries are then kept for another try.
    fn show_filtered(&mut self, json: &str, filter: &str, output: Option<&str>, lang: Lang) {
        let entries = Rc::make_mut(&mut self.entries).iter_mut();
        let is_waiting = |entry: &&mut ConsoleEntry| {
            entry.jq_filter.as_deref() == Some(filter) && entry.text == json
        };
        for entry in entries.filter(is_waiting) {
            if let Some(output) = output {
                entry.text =
                    shorten_jq_output(&LineFilter::apply_all(&entry.line_filters, output), lang);
            } else {
                self.failed_jq_entries.push(entry.clone());
                entry.kind = EntryKind::Refused;
                entry.text = lang.text("jq-missing").to_owned();
            }
            entry.jq_filter = None;
        }
    }

    /// Once a typed `wait` has ended, reports when it did, or that it has given up.
    pub(crate) fn report_end_of_wait(&mut self, run: &Run, lang: Lang) {
        if !run.is_idle() {
            return;
        }
        let Some(wait) = self.pending_wait.take() else { return };
        let Some(issued) = run.issued().iter().rfind(|issued| issued.request == wait) else {
            return;
        };

        let line = run.command_text(&wait);
        let mut entries = Vec::new();
        for (cluster, outcome) in issued.outcomes.iter().enumerate() {
            let answer = match outcome {
                Some(ConsoleOutcome::Reached(at)) => (
                    EntryKind::Done,
                    text!(lang, "console-wait-ended", time = format_minutes(at.0)),
                ),
                Some(ConsoleOutcome::NotReached(at)) => (
                    EntryKind::Refused,
                    text!(lang, "console-not-reached", time = format_minutes(at.0)),
                ),
                Some(ConsoleOutcome::Done | ConsoleOutcome::Refused(_) | ConsoleOutcome::Asked)
                | None => continue,
            };
            entries.push(ConsoleEntry::from_cluster(cluster, &line, answer));
        }

        // The report takes the place of the wait's echo, unless something was printed after that.
        if self.entries.last().is_some_and(|last| last.line == line && last.text.is_empty()) {
            Rc::make_mut(&mut self.entries).pop();
        }
        self.show_answer(merge_and_name(entries, run, lang));
    }

    /// Adds a note to the last answer if the run has stores that are not among `old_stores`. TiUP
    /// does not tell that a node with an empty disk has registered as a new store.
    pub(crate) fn note_new_stores(&mut self, old_stores: &[StoreId], run: &Run, lang: Lang) {
        let mut names: Vec<String> = Vec::new();
        for store in run.clusters().iter().flat_map(|simulated| simulated.cluster.stores()) {
            if old_stores.contains(&store.id()) {
                continue;
            }
            let name = format!("{} ({})", store.id(), store.meta().address);
            if !names.contains(&name) {
                names.push(name);
            }
        }
        if !names.is_empty()
            && let Some(last) = Rc::make_mut(&mut self.entries).last_mut()
        {
            let stores = lang.list(&names);
            last.note = Some(text!(lang, "console-new-stores", count = names.len(), stores));
        }
    }

    /// Says that a typed `wait` is still running. The transcript would otherwise read as if the
    /// next command had come after it.
    pub(crate) fn report_unfinished_wait(&mut self, run: &Run, lang: Lang) {
        if run.is_idle() {
            return;
        }
        let Some(wait) = self.pending_wait.as_ref().map(|wait| run.command_text(wait)) else {
            return;
        };
        let text = text!(lang, "console-wait-unfinished", time = format_minutes(run.now().0));
        self.push_entry(ConsoleEntry::from_page(&wait, EntryKind::Done, text));
    }
}

/// The stores of all clusters of a run.
pub(crate) fn store_ids(run: &Run) -> Vec<StoreId> {
    let stores = run.clusters().iter().flat_map(|simulated| simulated.cluster.stores());
    stores.map(Store::id).collect()
}

/// Cuts jq's output to the limits, and adds a note if it was longer. An error of jq is the last
/// line, and is kept.
fn shorten_jq_output(output: &str, lang: Lang) -> String {
    let lines = output.split_inclusive('\n').take(MAX_JQ_LINES);
    let shown: String = lines.flat_map(str::chars).take(MAX_JQ_CHARS).collect();
    let cut_off = &output[shown.len()..];
    let Some(last_line) = cut_off.lines().next_back() else { return shown };

    let note = text!(lang, "jq-shortened", lines = MAX_JQ_LINES, characters = MAX_JQ_CHARS);
    let mut parts = vec![shown.trim_end(), &note];
    if last_line.starts_with("jq: error") && last_line.len() < MAX_JQ_CHARS {
        parts.push(last_line);
    }
    parts.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn history_is_walked_back_and_forth() {
        let mut console = Console::default();
        for line in ["store", "heal", "heal"] {
            console.add_to_history(line);
        }
        console.recall_older();
        assert_eq!(console.line, "heal");
        console.recall_older();
        console.recall_older();
        assert_eq!(console.line, "store");
        console.recall_newer();
        console.recall_newer();
        assert_eq!(console.line, "");
    }
}
