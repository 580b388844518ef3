//! The console's line editor, built on `reedline`: history, completion and hints.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use anstream::ColorChoice;
use anyhow::Result;
use reedline::{
    Color, ColumnarMenu, Completer, CompletionResult, Emacs, FileBackedHistory, Hinter, History,
    KeyCode, KeyModifiers, MenuBuilder, Prompt, PromptEditMode, PromptHistorySearch, Reedline,
    ReedlineEvent, ReedlineMenu, Signal, Span, Suggestion, default_emacs_keybindings,
};
use scenario::{Completion, CompletionNames, complete};
use sim::Cluster;

use crate::terminal::DIM;

/// How many lines the history keeps.
const HISTORY_LINES: usize = 1_000;

/// The name of the completion menu, by which the Tab key's binding refers to it.
const MENU: &str = "completions";

/// The result of one prompt.
pub(super) enum PromptInput {
    /// A line, or several that were pasted.
    Lines(String),
    /// The line was abandoned with Ctrl-C.
    Canceled,
    /// The user ended the input with Ctrl-D.
    End,
}

/// Reads lines from a terminal.
pub(super) struct Editor {
    editor: Reedline,
    completer: CommandCompleter,
}

impl Editor {
    /// An editor with Emacs key bindings, completion on Tab, and a history that is kept in a file.
    pub(super) fn new() -> Editor {
        // Tab opens the completion menu, or moves to its next entry if it is open.
        let mut keys = default_emacs_keybindings();
        let on_tab = vec![ReedlineEvent::Menu(MENU.to_owned()), ReedlineEvent::MenuNext];
        keys.add_binding(KeyModifiers::NONE, KeyCode::Tab, ReedlineEvent::UntilFound(on_tab));

        let completer = CommandCompleter::default();
        let menu = Box::new(ColumnarMenu::default().with_name(MENU));
        let has_colors = anstream::AutoStream::choice(&std::io::stdout()) != ColorChoice::Never;
        let mut editor = Reedline::create()
            .with_edit_mode(Box::new(Emacs::new(keys)))
            .with_menu(ReedlineMenu::EngineCompleter(menu))
            .with_completer(Box::new(completer.clone()))
            .with_hinter(Box::new(completer.clone()))
            .with_quick_completions(true)
            .with_partial_completions(true)
            .with_ansi_colors(has_colors)
            .use_bracketed_paste(true);

        // The console also works if the history file cannot be opened.
        if let Some(file) = history_file()
            && let Ok(history) = FileBackedHistory::with_file(HISTORY_LINES, file)
        {
            editor = editor.with_history(Box::new(history));
        }
        Editor { editor, completer }
    }

    /// Shows the prompt and reads the input. Completion offers the names in `cluster`.
    pub(super) fn read(&mut self, prompt: String, cluster: &Cluster) -> Result<PromptInput> {
        *self.completer.names() = completion_names(cluster);
        let signal = self.editor.read_line(&PlainPrompt(prompt))?;
        if let Signal::Success(lines) = signal {
            return Ok(PromptInput::Lines(lines));
        }
        Ok(if matches!(signal, Signal::CtrlD) { PromptInput::End } else { PromptInput::Canceled })
    }
}

/// The path of the history file, in the user's folder for application state.
fn history_file() -> Option<PathBuf> {
    let state_folder =
        match ["XDG_STATE_HOME", "LOCALAPPDATA"].into_iter().find_map(std::env::var_os) {
            Some(folder) => PathBuf::from(folder),
            None => std::env::home_dir()?.join(".local").join("state"),
        };
    Some(state_folder.join("regionscope").join("history"))
}

/// The cluster's stores, Regions, tables and zones, for completion.
fn completion_names(cluster: &Cluster) -> CompletionNames {
    let zones = cluster.pd().stores().values().filter_map(|store| store.meta.labels.get("zone"));
    let places = cluster.places();
    CompletionNames {
        stores: cluster.stores().map(|store| store.id()).collect(),
        regions: cluster.region_ids().collect(),
        tables: cluster.tidb().tables().map(|table| table.name.clone()).collect(),
        zones: zones.cloned().collect::<BTreeSet<_>>().into_iter().collect(),
        store_names: cluster
            .stores()
            .filter_map(|store| places.store_name(&store.meta().address))
            .collect(),
        member_names: places.pd_names().names(),
    }
}

/// Completes commands, and the names of the cluster's stores, Regions, tables and zones. The names
/// are shared, because the editor owns clones of this and they are updated before each prompt.
#[derive(Clone, Default)]
struct CommandCompleter(Arc<Mutex<CompletionNames>>);

impl CommandCompleter {
    fn names(&self) -> MutexGuard<'_, CompletionNames> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn completion_for(&self, line: &str) -> Completion {
        complete(line, &self.names())
    }
}

impl Completer for CommandCompleter {
    /// The suggestions for the word before the cursor.
    fn complete(&mut self, line: &str, cursor: usize) -> CompletionResult {
        let completion = self.completion_for(&line[..cursor]);
        let span = Span::new(completion.from, cursor);
        let suggestions = completion.words.into_iter().map(|word| Suggestion {
            value: word.text,
            span,
            append_whitespace: true,
            ..Suggestion::default()
        });
        CompletionResult::fresh(suggestions.collect::<Vec<_>>())
    }
}

/// Shows a placeholder for the next argument, such as `STORE`. The user cannot accept it as input.
impl Hinter for CommandCompleter {
    /// The dimmed hint after the cursor: the alternatives for the next word, once a space is typed.
    fn handle(
        &mut self,
        line: &str,
        cursor: usize,
        _: &dyn History,
        has_colors: bool,
        _: &str,
    ) -> String {
        let is_between_words = cursor == line.len() && line.ends_with(' ');
        let next = if is_between_words {
            self.completion_for(line).next.join(" | ")
        } else {
            String::new()
        };
        if has_colors { format!("{DIM}{next}{DIM:#}") } else { next }
    }

    fn complete_hint(&self) -> String {
        String::new()
    }

    fn next_hint_token(&self) -> String {
        String::new()
    }
}

/// A prompt that consists only of this text, on the left.
struct PlainPrompt(String);

impl Prompt for PlainPrompt {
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
