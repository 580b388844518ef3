//! The console's line editor: history and completion.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};

use anstream::ColorChoice;
use anyhow::Result;
use reedline::{
    Color, ColumnarMenu, Completer, CompletionResult, Emacs, FileBackedHistory, Hinter, History,
    KeyCode, KeyModifiers, MenuBuilder, Prompt, PromptEditMode, PromptHistorySearch, Reedline,
    ReedlineEvent, ReedlineMenu, Signal, Span, Suggestion, default_emacs_keybindings,
};
use scenario::{Completion, Names, complete};
use sim::Cluster;

use crate::terminal::DIM;

/// How many lines the history keeps.
const KEPT: usize = 1_000;

/// The name by which a key opens the menu of completions.
const MENU: &str = "completions";

/// What was typed.
pub(super) enum Typed {
    /// A line, or several that were pasted.
    Lines(String),
    /// The line was given up with Ctrl-C.
    Nothing,
    /// Ctrl-D.
    End,
}

/// Reads lines from a terminal.
pub(super) struct Editor {
    editor: Reedline,
    words: Words,
}

impl Editor {
    pub(super) fn new() -> Editor {
        let words = Words::default();
        let mut keys = default_emacs_keybindings();
        let complete = vec![ReedlineEvent::Menu(MENU.to_owned()), ReedlineEvent::MenuNext];
        keys.add_binding(KeyModifiers::NONE, KeyCode::Tab, ReedlineEvent::UntilFound(complete));
        let menu = Box::new(ColumnarMenu::default().with_name(MENU));
        let has_colors = anstream::AutoStream::choice(&std::io::stdout()) != ColorChoice::Never;
        let mut editor = Reedline::create()
            .with_edit_mode(Box::new(Emacs::new(keys)))
            .with_menu(ReedlineMenu::EngineCompleter(menu))
            .with_completer(Box::new(words.clone()))
            .with_hinter(Box::new(words.clone()))
            .with_quick_completions(true)
            .with_partial_completions(true)
            .with_ansi_colors(has_colors)
            .use_bracketed_paste(true);
        // To go on without a history is better than not to.
        let history = history_file().and_then(|file| FileBackedHistory::with_file(KEPT, file).ok());
        if let Some(history) = history {
            editor = editor.with_history(Box::new(history));
        }
        Editor { editor, words }
    }

    /// Reads a line that can name what is in this cluster.
    pub(super) fn read(&mut self, prompt: String, cluster: &Cluster) -> Result<Typed> {
        *self.words.0.lock().unwrap_or_else(PoisonError::into_inner) = names(cluster);
        let signal = self.editor.read_line(&Line(prompt))?;
        if let Signal::Success(lines) = signal {
            return Ok(Typed::Lines(lines));
        }
        Ok(if matches!(signal, Signal::CtrlD) { Typed::End } else { Typed::Nothing })
    }
}

/// `regionscope/history` in the folder for such things.
fn history_file() -> Option<PathBuf> {
    let folder = ["XDG_STATE_HOME", "LOCALAPPDATA"].into_iter().find_map(std::env::var_os);
    let folder = folder.map(PathBuf::from);
    let folder = folder.or_else(|| Some(std::env::home_dir()?.join(".local").join("state")))?;
    Some(folder.join("regionscope").join("history"))
}

fn names(cluster: &Cluster) -> Names {
    let zones = cluster.pd().stores().values().filter_map(|store| store.meta.labels.get("zone"));
    Names {
        stores: cluster.stores().map(|store| store.id()).collect(),
        regions: cluster.region_ids().collect(),
        tables: cluster.tidb().tables().map(|table| table.name.clone()).collect(),
        zones: zones.cloned().collect::<BTreeSet<_>>().into_iter().collect(),
    }
}

/// Completes commands and the names of what there is.
#[derive(Clone, Default)]
struct Words(Arc<Mutex<Names>>);

impl Words {
    fn of(&self, line: &str) -> Completion {
        complete(line, &self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl Completer for Words {
    fn complete(&mut self, line: &str, cursor: usize) -> CompletionResult {
        let completion = self.of(&line[..cursor]);
        let span = Span::new(completion.from, cursor);
        let words = completion.words.into_iter().map(|word| Suggestion {
            value: word.text,
            span,
            append_whitespace: true,
            ..Suggestion::default()
        });
        CompletionResult::fresh(words.collect::<Vec<_>>())
    }
}

/// Shows what stands next in a command, such as `STORE`. It is read, not typed.
impl Hinter for Words {
    fn handle(
        &mut self,
        line: &str,
        cursor: usize,
        _: &dyn History,
        has_colors: bool,
        _: &str,
    ) -> String {
        let is_between_words = cursor == line.len() && line.ends_with(' ');
        let next = if is_between_words { self.of(line).next.join(" | ") } else { String::new() };
        if has_colors { format!("{DIM}{next}{DIM:#}") } else { next }
    }

    fn complete_hint(&self) -> String {
        String::new()
    }

    fn next_hint_token(&self) -> String {
        String::new()
    }
}

/// What stands before the line.
struct Line(String);

impl Prompt for Line {
    fn render_prompt_left(&self) -> Cow<'_, str> {
        Cow::Borrowed(&self.0)
    }

    fn render_prompt_right(&self) -> Cow<'_, str> {
        Cow::Borrowed("")
    }

    fn render_prompt_indicator(&self, _: PromptEditMode) -> Cow<'_, str> {
        Cow::Borrowed("")
    }

    fn render_prompt_multiline_indicator(&self) -> Cow<'_, str> {
        Cow::Borrowed("")
    }

    fn render_prompt_history_search_indicator(&self, search: PromptHistorySearch) -> Cow<'_, str> {
        Cow::Owned(format!("(search: {}) ", search.term))
    }

    fn get_prompt_color(&self) -> Color {
        Color::Default
    }
}
