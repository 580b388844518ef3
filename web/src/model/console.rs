//! The console: what is typed, for which worlds, and what was answered.

mod entry;
mod offers;

use std::rc::Rc;

use scenario::{LineFilter, Outcome, Request, Run, RunInput, Target};
use text::text;
use view::why::refused::{command, full_width};
use view::words::clock::Elapsed;
use view::{ClusterView, Lang};

use super::overlays::Go;
use super::{Effect, Remembered};
pub(crate) use entry::{Entry, EntryKind, answers};
pub(crate) use offers::{Offers, names_in};

/// The number of typed lines that are remembered from visit to visit.
const REMEMBERED: usize = 100;

/// The number of answers that the console keeps.
const KEPT: usize = 200;

/// Limits of the output of a filter that is shown. The layout of more would freeze the page.
const MAX_JQ_LINES: usize = 20_000;
const MAX_JQ_CHARS: usize = 2_000_000;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ConsoleMsg {
    Input(String),
    Submit,
    /// Several lines were pasted: each is a command.
    Paste(String),
    Older,
    Newer,
    For(Target),
    /// End the word being typed as this candidate has it, or as the one pointed at.
    Take(Option<usize>),
    CloseOffers,
    /// Repeat the filters for which jq could not be downloaded.
    FilterAgain,
    /// What jq made of answers in JSON.
    Filtered {
        json: String,
        filter: String,
        /// The result; `None` where jq could not be fetched.
        text: Option<String>,
    },
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Console {
    pub(crate) line: String,
    /// The clusters that the user has selected for it: see `Model::target`.
    pub(super) target: Option<Target>,
    /// What was asked and answered, oldest first.
    pub(crate) entries: Rc<Vec<Entry>>,
    /// What the word being typed can become; `None` while nothing is offered.
    pub(crate) offers: Option<Offers>,
    /// Where in `entries` the last answer begins; `None` once it was read.
    pub(crate) answered_from: Option<usize>,
    history: Vec<String>,
    /// The history's line on display, counted from the newest.
    recalled: Option<usize>,
    /// The typed wait whose end has not been seen yet.
    pub(super) open_wait: Option<Request>,
    /// Answers that jq has not been given yet, each with its filter.
    unfiltered: Vec<(String, String)>,
    /// The answers to the last filter, if jq could not be downloaded for them.
    failed: Vec<Entry>,
}

/// The part of a message that the rest of the page has to handle.
pub(super) enum ConsoleRequest {
    /// Carry out the commands in this text.
    Run(String),
    ReportMissingJq,
    CloseNotice,
}

impl Console {
    /// Takes in a message. `view` has the things that a line can name, and the run has so many
    /// `worlds`.
    pub(super) fn update(
        &mut self,
        msg: ConsoleMsg,
        view: &ClusterView,
        worlds: usize,
        lang: Lang,
    ) -> Option<ConsoleRequest> {
        match msg {
            ConsoleMsg::Input(line) => self.type_in(line, &names_in(view)),
            ConsoleMsg::Submit => return Some(ConsoleRequest::Run(self.take())),
            ConsoleMsg::Paste(text) => return Some(ConsoleRequest::Run(self.take() + &text)),
            ConsoleMsg::Older if self.point_at_offer(Go::Before) => {}
            ConsoleMsg::Newer if self.point_at_offer(Go::Next) => {}
            ConsoleMsg::Older => self.recall(1),
            ConsoleMsg::Newer => self.recall(-1),
            ConsoleMsg::For(Target::One(world)) if worlds <= world => {}
            ConsoleMsg::For(target) => self.target = Some(target),
            ConsoleMsg::Take(candidate) => self.take_offer(candidate, &names_in(view)),
            ConsoleMsg::CloseOffers => {
                if self.offers.take().is_none() {
                    self.answered_from = None;
                }
            }
            ConsoleMsg::Filtered { json, filter, text } => {
                self.show_filtered(&json, &filter, text.as_deref(), lang);
                if text.is_none() {
                    return Some(ConsoleRequest::ReportMissingJq);
                }
            }
            ConsoleMsg::FilterAgain => {
                let failed = std::mem::take(&mut self.failed);
                self.show(failed);
                return Some(ConsoleRequest::CloseNotice);
            }
        }
        None
    }

    /// The inputs in a typed or pasted text. A line that cannot be read is answered at once.
    pub(super) fn read(&mut self, text: &str, target: Target, lang: Lang) -> Vec<RunInput> {
        let mut inputs = Vec::new();
        if scenario::is_commented_command(text) {
            let hint = lang.text("console-comment").to_owned();
            self.show([Entry::of_page(text.trim(), EntryKind::Refused, hint)]);
        }
        for line in scenario::pasted(text.lines()) {
            self.remember(&line);
            if line == "clear" {
                self.clear();
                continue;
            }
            match scenario::parse(&line) {
                Ok(request) => inputs.push(RunInput::Issue { request, target }),
                Err(error) => self.show([Entry {
                    wrong_at: Some(error.column),
                    right: full_width(&line).or(error.problem.right().map(command)),
                    ..Entry::of_page(&line, EntryKind::Refused, error.problem.text(lang))
                }]),
            }
        }
        inputs
    }

    /// Removes all answers. The Up key still recalls their lines.
    pub(super) fn clear(&mut self) {
        (self.entries, self.answered_from) = (Rc::default(), None);
    }

    /// Answers a request that the page does not pass on.
    pub(super) fn refuse(&mut self, request: &Request, reason: &str) {
        self.show([Entry::of_page(&request.to_string(), EntryKind::Refused, reason.to_owned())]);
    }

    /// Shows that a request was taken, although it has no answer.
    pub(super) fn echo(&mut self, request: &Request) {
        self.answer(Entry::of_page(&request.to_string(), EntryKind::Done, String::new()));
    }

    /// Shows entries as one new answer.
    pub(super) fn show(&mut self, entries: impl IntoIterator<Item = Entry>) {
        self.answered_from = Some(self.entries.len());
        for entry in entries {
            self.answer(entry);
        }
    }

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

    pub(crate) fn remember(&mut self, line: &str) {
        if !line.is_empty() && self.history.last().is_none_or(|last| last != line) {
            self.history.push(line.to_owned());
        }
    }

    /// Keeps the newest lines from visit to visit.
    pub(super) fn kept_history(&self) -> Effect {
        let from = self.history.len().saturating_sub(REMEMBERED);
        Effect::Remember(Remembered::History, self.history[from..].join("\n"))
    }

    fn take(&mut self) -> String {
        (self.recalled, self.offers) = (None, None);
        std::mem::take(&mut self.line)
    }

    /// Shows an older line (1) or a newer one (-1).
    fn recall(&mut self, by: i64) {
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

    /// Adds an entry to the last answer.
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

    /// Takes the answers that jq is to filter, each with its filter.
    pub(crate) fn take_unfiltered(&mut self) -> Vec<(String, String)> {
        std::mem::take(&mut self.unfiltered)
    }

    fn show_filtered(&mut self, json: &str, filter: &str, text: Option<&str>, lang: Lang) {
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
                self.show([Entry::answered(world, &wait.to_string(), (EntryKind::Refused, text))]);
            }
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
