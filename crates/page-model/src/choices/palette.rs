//! The command palette. It searches all actions on the cluster and all functions of the page. It
//! can also show a form: one command line that the visitor edits before it is submitted.

use std::ops::Range;
use std::rc::Rc;

use scenario::{Completion, CompletionNames, Text, complete};
use sim::sorted::StableSort;
use sim::{RegionId, Release};
use view::control::actions::{Care, MenuAction, MenuGroup, entity_name};
use view::{EntityRef, Lang};

use super::action::InputSubmission;
use super::console::completion_names;
use super::overlays::{HighlightMove, OverlayContext, Overlays};
use super::palette_match::score;
use super::settings::{Preference, RegionDisplay, Settings, StoredValue, Theme};
use super::sheet::SheetKind;
use crate::messages::{Effect, Msg, SeekTarget};
use crate::runs::playback::{StepUnit, TimeDirection};

const MAX_SHOWN: usize = 50;
const MAX_RECENT: usize = 12;
/// The most Regions whose actions are searched.
const MAX_REGIONS: usize = 8;
/// A part of a line, and other words that find it: TiDB speaks of TiFlash replicas, TiKV and PD of
/// learners.
const SYNONYMS: [(&str, &str); 3] = [
    ("set tiflash replica 0", "remove learner"),
    ("set tiflash replica", "add learner"),
    ("remove-peer", "delete learner"),
];

/// Added to the score of the entry that was chosen last. Each older choice gets one less.
const RECENT_BONUS: i32 = 25;
/// Added to the score of an action on the selected entity.
const SELECTED_BONUS: i32 = 12;
/// Subtracted from the score of a disabled entry.
const DISABLED_PENALTY: i32 = 15;

#[derive(Clone, Debug, PartialEq)]
pub enum PaletteMsg {
    Toggle,
    Close,
    Input(String),
    /// Move the highlight.
    MoveHighlight(HighlightMove),
    /// Choose the entry at this index, or else the highlighted one.
    Choose(Option<usize>),
    /// In a form, complete the current word with the highlighted entry.
    Complete,
}

/// The request to the rest of the page after the palette's message.
pub enum PaletteRequest {
    /// The message has changed nothing.
    Ignore,
    Redraw,
    /// Submit the line of the form.
    SubmitForm(String),
    /// An action was chosen. `None` if its form has opened first.
    ChoseAction(Option<InputSubmission>),
    /// A function of the page was chosen.
    ChoseMsg(Msg),
}

/// The context that the palette needs from the rest of the page.
pub struct PaletteContext<'a> {
    pub page: OverlayContext,
    /// The Region that the inspectors show.
    pub(crate) focused_region: Option<RegionId>,
    /// The ID and title of each incident that can be opened.
    pub incidents: &'a [(&'static str, Text)],
    pub settings: &'a Settings,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Palette {
    pub typed: String,
    /// The search results, best first. In a form, the completions of the current word.
    pub entries: Rc<[PaletteEntry]>,
    /// The index of the highlighted entry. A form has none at first.
    pub highlighted: Option<usize>,
    pub form: Option<PaletteForm>,
}

/// The state of a command line that the visitor edits before it is submitted.
#[derive(Clone, Debug, PartialEq)]
pub struct PaletteForm {
    pub label: String,
    /// The byte range of the value that is selected at first.
    pub selection: Range<usize>,
    pub completion: Completion,
    /// The line's parse error: its column, counted from 1, and its message.
    pub error: Option<(usize, String)>,
}

/// One row of the palette.
#[derive(Clone, Debug, PartialEq)]
pub struct PaletteEntry {
    /// The entry's group, such as a store or the timeline.
    pub group: String,
    pub label: String,
    /// The command line of an action, or the ID of an incident. Otherwise empty.
    pub line: String,
    /// Why the entry is disabled, if it is.
    pub disabled_reason: Option<&'static str>,
    /// Whether the action destroys data.
    pub care: Care,
    pub is_recent: bool,
    action: PaletteAction,
}

/// The action that choosing an entry triggers.
#[derive(Clone, Debug, PartialEq)]
enum PaletteAction {
    /// Performs an action on the cluster.
    Perform(MenuAction),
    /// Sends a message to the page.
    Send(Msg),
    /// Replaces the form's line with this one, in which the current word is completed.
    Complete(String),
}

impl Palette {
    /// A form for `line`, in which the bytes of `part` are selected.
    pub(crate) fn with_form(
        label: String,
        line: String,
        part: Range<usize>,
        names: &CompletionNames,
    ) -> Palette {
        let form =
            PaletteForm { label, selection: part, completion: Completion::default(), error: None };
        let mut palette =
            Palette { typed: line, entries: Rc::default(), highlighted: None, form: Some(form) };
        palette.complete_line(names);
        palette
    }

    /// Lists the completions of the form's current word, and clears its error.
    fn complete_line(&mut self, names: &CompletionNames) {
        let Some(form) = &mut self.form else { return };
        form.completion = complete(&self.typed, names);
        form.error = None;
        let before_word = &self.typed[..form.completion.from];
        let entry = |candidate: &scenario::Candidate| {
            let completed_line = format!("{before_word}{} ", candidate.text);
            PaletteEntry::new("", &candidate.text, PaletteAction::Complete(completed_line))
        };
        self.entries = form.completion.words.iter().map(entry).collect();
        self.highlighted = None;
    }

    /// Takes the new content of the text field, and lists the completions or search results for it.
    fn set_text(&mut self, typed: String, recent: &[String], context: &PaletteContext<'_>) {
        self.typed = typed;
        if self.form.is_some() {
            self.complete_line(&completion_names(context.page.view(0)));
        } else {
            self.entries = context.search(&self.typed, recent);
            self.highlight(0);
        }
    }

    fn highlight(&mut self, index: usize) {
        self.highlighted = if self.entries.is_empty() { None } else { Some(index) };
    }
}

impl Overlays {
    /// Handles a message of the palette, and returns what the rest of the page has to do.
    pub(crate) fn update_palette(
        &mut self,
        msg: PaletteMsg,
        context: &PaletteContext<'_>,
    ) -> PaletteRequest {
        match (msg, &mut self.palette) {
            (PaletteMsg::Toggle, None) => {
                let all_entries = context.search("", &self.recent);
                self.menu = None;
                self.palette = Some(Palette {
                    typed: String::new(),
                    entries: all_entries,
                    highlighted: Some(0),
                    form: None,
                });
            }
            (PaletteMsg::Toggle | PaletteMsg::Close, _) => self.palette = None,
            (PaletteMsg::Input(typed), Some(palette)) => {
                palette.set_text(typed, &self.recent, context)
            }
            (PaletteMsg::MoveHighlight(movement), Some(palette)) => {
                palette.highlight(movement.apply(palette.highlighted, palette.entries.len()));
            }
            (PaletteMsg::Choose(index), _) => return self.choose_entry(index, context),
            (PaletteMsg::Complete, Some(Palette { form: Some(_), highlighted, .. })) => {
                // Without a highlight, the first completion is taken.
                let index = highlighted.unwrap_or(0);
                return self.choose_entry(Some(index), context);
            }
            (PaletteMsg::Input(_) | PaletteMsg::MoveHighlight(_) | PaletteMsg::Complete, _) => {}
        }
        PaletteRequest::Redraw
    }

    /// Chooses the entry at `index`, or else the highlighted one. Without either, a form submits
    /// its line.
    fn choose_entry(
        &mut self,
        index: Option<usize>,
        context: &PaletteContext<'_>,
    ) -> PaletteRequest {
        let Some(palette) = &mut self.palette else { return PaletteRequest::Ignore };
        let entry = index.or(palette.highlighted).and_then(|index| palette.entries.get(index));
        let Some(entry) = entry.cloned() else { return self.submit_form(&context.page) };
        if entry.disabled_reason.is_some() {
            return PaletteRequest::Ignore;
        }

        let key = entry.key();
        match entry.action {
            PaletteAction::Complete(line) => {
                palette.set_text(line, &self.recent, context);
                PaletteRequest::Redraw
            }
            PaletteAction::Perform(action) => {
                self.close_palette_after(key);
                PaletteRequest::ChoseAction(self.prepare_request(action, &context.page))
            }
            PaletteAction::Send(msg) => {
                self.close_palette_after(key);
                PaletteRequest::ChoseMsg(msg)
            }
        }
    }

    /// Closes the form and returns its line. If the line does not parse, shows the error instead.
    fn submit_form(&mut self, page: &OverlayContext) -> PaletteRequest {
        let Some(Palette { typed, form: Some(form), .. }) = &mut self.palette else {
            return PaletteRequest::Ignore;
        };
        let line = typed.trim().to_owned();
        if let Err(error) = page.names.parse(1, &line, &[Release::latest()]) {
            form.error = Some((error.column, error.problem.text(page.lang)));
            return PaletteRequest::Redraw;
        }
        self.palette = None;
        PaletteRequest::SubmitForm(line)
    }

    /// Closes the palette, and puts the chosen entry first among the recent ones.
    fn close_palette_after(&mut self, chosen_key: String) {
        self.palette = None;
        self.recent.retain(|key| *key != chosen_key);
        self.recent.insert(0, chosen_key);
        self.recent.truncate(MAX_RECENT);
    }

    /// Returns the effect that saves the recent choices in browser storage.
    pub(crate) fn persist_recent(&self) -> Effect {
        Effect::PersistValue(StoredValue::RecentPaletteEntries, self.recent.join("\n"))
    }
}

impl PaletteContext<'_> {
    /// The entries that match the `typed` text, best first. `recent` has the keys of the last
    /// choices, newest first.
    fn search(&self, typed: &str, recent: &[String]) -> Rc<[PaletteEntry]> {
        let query = typed.trim().to_ascii_lowercase();
        let words: Vec<&str> = query.split_whitespace().collect();

        let mut matches = self.scored_matches(&words, recent);
        matches.stable_sort_by_key(|(score, _)| std::cmp::Reverse(*score));

        // Drop duplicates: stores share actions such as `pd-ctl store remove-tombstone`.
        let mut seen_keys: Vec<String> = Vec::new();
        matches.retain(|(_, entry)| {
            let is_new = !seen_keys.contains(&entry.key());
            seen_keys.push(entry.key());
            is_new
        });

        // A typed text that is a valid command comes before all matches.
        let typed_command = PaletteEntry::for_typed_command(typed, self.page.lang).into_iter();
        let entries = typed_command.chain(matches.into_iter().map(|(_, entry)| entry));
        let mut shown: Vec<PaletteEntry> = entries.take(MAX_SHOWN).collect();
        // There can be thousands of matches, so only those that are shown get the nodes' names.
        for entry in &mut shown {
            if let PaletteAction::Perform(action) = &entry.action {
                entry.line = self.page.names.print(&action.request);
            }
        }
        shown.into()
    }

    /// The entries that match the typed `words`, each with its score: the actions on each entity,
    /// and then the page's own functions. Actions on the selected entity get a bonus.
    fn scored_matches(&self, words: &[&str], recent: &[String]) -> Vec<(i32, PaletteEntry)> {
        let page = &self.page;
        let mut matches = Vec::new();
        let mut add_if_matching = |mut entry: PaletteEntry, bonus: i32| {
            if let Some(score) = entry.rank(words, recent) {
                matches.push((score + bonus, entry));
            }
        };
        for entity in self.searched_entities(words) {
            let bonus = if entity == page.selected { SELECTED_BONUS } else { 0 };
            let name = entity_name(page.view(0), entity, page.lang);
            for action in page.actions_on(entity) {
                add_if_matching(PaletteEntry::for_action(name.clone(), action), bonus);
            }
        }
        for entry in self.page_entries() {
            add_if_matching(entry, 0);
        }
        matches
    }

    /// The entities whose actions are searched, the selected one first. `None` stands for the whole
    /// cluster. There may be ten thousand Regions, so only the focused one counts, and those whose
    /// ID begins with one of the typed `words`.
    fn searched_entities(&self, words: &[&str]) -> Vec<Option<EntityRef>> {
        let view = self.page.view(0);
        let mut entities = vec![self.page.selected, None, Some(EntityRef::Pd)];
        entities.extend(view.matrix.stores.iter().map(|store| Some(EntityRef::Store(store.id))));
        entities.extend(view.tables.iter().map(|table| Some(EntityRef::Table(table.id))));

        let is_searched = |region: &RegionId| {
            let id = region.to_string();
            // A single digit would match too many Regions.
            let is_typed = words.iter().any(|word| word.len() > 1 && id.starts_with(word));
            is_typed || Some(*region) == self.focused_region
        };
        let regions = view.matrix.rows.iter().map(|row| row.region).filter(is_searched);
        entities.extend(regions.take(MAX_REGIONS).map(|region| Some(EntityRef::Region(region))));
        // The Region of a selected peer is searched even if the limit is reached.
        if let Some(region) = self.page.selected.and_then(EntityRef::region) {
            entities.push(Some(EntityRef::Region(region)));
        }

        // Drop duplicates, but keep the order.
        let mut distinct = Vec::new();
        for entity in entities {
            if !distinct.contains(&entity) {
                distinct.push(entity);
            }
        }
        distinct
    }

    /// The entries for the page's own functions: incidents, time, preferences and sheets.
    fn page_entries(&self) -> Vec<PaletteEntry> {
        let lang = self.page.lang;
        let entry = |group_key: &'static str, label: &str, msg: Msg| {
            PaletteEntry::new(lang.text(group_key), label, PaletteAction::Send(msg))
        };
        let mut entries = Vec::new();
        for (id, title) in self.incidents {
            let open = entry("incident", title.get(lang), Msg::OpenScenario((*id).to_owned()));
            entries.push(PaletteEntry { line: (*id).to_owned(), ..open });
        }

        let Settings { more_contrast, less_motion, .. } = *self.settings;
        for (group_key, label_key, msg) in [
            ("time-line", "play", Msg::TogglePlay),
            ("time-line", "next-step", Msg::PlayStep(None)),
            ("time-line", "play-all", Msg::PlayAll),
            ("time-line", "start-again", Msg::Restart),
            (
                "time-line",
                "step-back",
                Msg::Seek(SeekTarget::Step(StepUnit::Event, TimeDirection::Back)),
            ),
            (
                "time-line",
                "step-event",
                Msg::Seek(SeekTarget::Step(StepUnit::Event, TimeDirection::Forward)),
            ),
            (
                "time-line",
                "step-tick",
                Msg::Seek(SeekTarget::Step(StepUnit::Second, TimeDirection::Forward)),
            ),
            ("time-line", "to-newest", Msg::Seek(SeekTarget::Newest)),
            ("time-line", "skip-quiet", Msg::ToggleQuietSpeedUp),
            (
                "view",
                "show-as-table",
                Msg::SetPreference(Preference::RegionDisplay(RegionDisplay::Table)),
            ),
            (
                "view",
                "show-as-picture",
                Msg::SetPreference(Preference::RegionDisplay(RegionDisplay::Picture)),
            ),
            ("theme", "theme-system", Msg::SetPreference(Preference::Theme(Theme::Auto))),
            ("theme", "theme-light", Msg::SetPreference(Preference::Theme(Theme::Light))),
            ("theme", "theme-dark", Msg::SetPreference(Preference::Theme(Theme::Dark))),
            (
                "contrast",
                "contrast-more",
                Msg::SetPreference(Preference::MoreContrast(!more_contrast)),
            ),
            ("motion", "motion-less", Msg::SetPreference(Preference::LessMotion(!less_motion))),
            ("more", "history", Msg::Sheet(Some(SheetKind::History))),
            ("more", "shortcuts", Msg::Sheet(Some(SheetKind::Shortcuts))),
        ] {
            entries.push(entry(group_key, lang.text(label_key), msg));
        }

        for other in Lang::ALL {
            entries.push(entry(
                "language",
                other.native_name(),
                Msg::SetPreference(Preference::Lang(other)),
            ));
        }
        entries
    }
}

impl PaletteEntry {
    /// An enabled entry without a command line.
    fn new(group: &str, label: &str, action: PaletteAction) -> PaletteEntry {
        PaletteEntry {
            group: group.to_owned(),
            label: label.to_owned(),
            line: String::new(),
            disabled_reason: None,
            care: Care::Ordinary,
            is_recent: false,
            action,
        }
    }

    fn for_action(entity_name: String, action: MenuAction) -> PaletteEntry {
        PaletteEntry {
            group: entity_name,
            label: action.label.clone(),
            line: action.request.to_string(),
            disabled_reason: action.disabled_reason,
            care: action.care,
            is_recent: false,
            action: PaletteAction::Perform(action),
        }
    }

    /// The entry that runs the `typed` text itself, if that is a valid console line.
    fn for_typed_command(typed: &str, lang: Lang) -> Option<PaletteEntry> {
        let action = MenuAction {
            request: scenario::parse(typed).ok()?,
            label: lang.text("palette-run-line").to_owned(),
            group: MenuGroup::Inspect,
            edit: None,
            care: Care::Ordinary,
            disabled_reason: None,
        };
        Some(PaletteEntry::for_action(String::new(), action))
    }

    /// Scores the entry for the typed `words`, and notes whether its key is among the `recent`
    /// ones. Returns `None` if the entry does not match.
    fn rank(&mut self, words: &[&str], recent: &[String]) -> Option<i32> {
        let line = self.line.to_ascii_lowercase();
        // The searched text also has other words for the command, such as "learner" for "replica".
        let synonyms =
            SYNONYMS.iter().find(|(part, _)| line.contains(part)).map_or("", |(_, words)| words);
        let text = format!("{} {} {line} {synonyms}", self.group, self.label).to_ascii_lowercase();
        // An action that destroys data needs an exact match, not a fuzzy one.
        if self.care == Care::Dangerous && !words.iter().all(|word| text.contains(word)) {
            return None;
        }

        let mut total = score(words, &text)?;
        // The more recently an entry was chosen, the larger its bonus. `age` is 0 for the last one.
        if let Some(age) = recent.iter().position(|key| *key == self.key()) {
            self.is_recent = true;
            total += RECENT_BONUS - i32::try_from(age).unwrap_or(RECENT_BONUS);
        }
        if self.disabled_reason.is_some() {
            total -= DISABLED_PENALTY;
        }
        Some(total)
    }

    /// The text that identifies the entry among the recent choices.
    fn key(&self) -> String {
        if let PaletteAction::Perform(action) = &self.action {
            return action.request.to_string();
        }
        if self.line.is_empty() { self.label.clone() } else { self.line.clone() }
    }
}
