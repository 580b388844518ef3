//! The command palette. It searches all actions on the cluster and all functions of the page. It
//! can also show a form: one command line that the visitor edits before it is submitted.

use std::ops::Range;
use std::rc::Rc;

use scenario::{Completion, Names, Text, complete};
use sim::RegionId;
use sim::sorted::Order;
use view::control::actions::{Action, Care, Group, name_of};
use view::{EntityRef, Lang};

use super::console::names_in;
use super::overlays::{Go, OverlayContext, Overlays};
use super::palette_match::score;
use super::{
    Effect, Msg, Preference, Remembered, Seek, Settings, Sheet, Submission, Theme, Unit, ViewForm,
    Way,
};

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
pub(crate) enum PaletteMsg {
    Toggle,
    Close,
    Input(String),
    /// Move the highlight.
    Go(Go),
    /// Choose the entry at this index, or else the highlighted one.
    Choose(Option<usize>),
    /// In a form, complete the current word with the highlighted entry.
    Complete,
}

/// What the rest of the page has to do after the palette's message.
pub(super) enum PaletteRequest {
    /// The message has changed nothing.
    Ignore,
    Redraw,
    /// Submit the line of the form.
    SubmitForm(String),
    /// An action was chosen. `None` if its form has opened first.
    ChoseAction(Option<Submission>),
    /// A function of the page was chosen.
    ChoseMsg(Msg),
}

/// What the palette needs to know about the rest of the page.
pub(super) struct PaletteContext<'a> {
    pub(super) page: OverlayContext,
    /// The Region that the inspectors show.
    pub(super) focused_region: Option<RegionId>,
    /// The ID and title of each incident that can be opened.
    pub(super) incidents: &'a [(&'static str, Text)],
    pub(super) settings: &'a Settings,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Palette {
    pub(crate) typed: String,
    /// The search results, best first. In a form, the completions of the current word.
    pub(crate) found: Rc<[Found]>,
    /// The index of the highlighted entry. A form has none at first.
    pub(crate) active: Option<usize>,
    pub(crate) form: Option<Form>,
}

/// The state of a command line that the visitor edits before it is submitted.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Form {
    pub(crate) label: String,
    /// The byte range of the value that is selected at first.
    pub(crate) part: Range<usize>,
    pub(crate) completion: Completion,
    /// The line's parse error: its column, counted from 1, and its message.
    pub(crate) wrong: Option<(usize, String)>,
}

/// One row of the palette.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Found {
    /// What the entry belongs to, such as a store or the timeline.
    pub(crate) of: String,
    pub(crate) label: String,
    /// The command line of an action, or the ID of an incident. Otherwise empty.
    pub(crate) line: String,
    /// Why the entry is disabled, if it is.
    pub(crate) idle: Option<&'static str>,
    /// Whether the action destroys data.
    pub(crate) care: Care,
    pub(crate) is_recent: bool,
    action: PaletteAction,
}

/// What choosing an entry does.
#[derive(Clone, Debug, PartialEq)]
enum PaletteAction {
    /// Performs an action on the cluster.
    Perform(Action),
    /// Sends a message to the page.
    Send(Msg),
    /// Replaces the form's line with this one, in which the current word is completed.
    Complete(String),
}

impl Palette {
    /// A form for `line`, in which the bytes of `part` are selected.
    pub(super) fn with_form(
        label: String,
        line: String,
        part: Range<usize>,
        names: &Names,
    ) -> Palette {
        let form = Form { label, part, completion: Completion::default(), wrong: None };
        let mut palette =
            Palette { typed: line, found: Rc::default(), active: None, form: Some(form) };
        palette.complete_line(names);
        palette
    }

    /// Lists the completions of the form's current word, and clears its error.
    fn complete_line(&mut self, names: &Names) {
        let Some(form) = &mut self.form else { return };
        form.completion = complete(&self.typed, names);
        form.wrong = None;
        let before_word = &self.typed[..form.completion.from];
        let entry = |candidate: &scenario::Candidate| {
            let completed_line = format!("{before_word}{} ", candidate.text);
            Found::new("", &candidate.text, PaletteAction::Complete(completed_line))
        };
        self.found = form.completion.words.iter().map(entry).collect();
        self.active = None;
    }

    /// Takes the new content of the text field, and lists the completions or search results for it.
    fn set_text(&mut self, typed: String, recent: &[String], context: &PaletteContext<'_>) {
        self.typed = typed;
        if self.form.is_some() {
            self.complete_line(&names_in(context.page.view(0)));
        } else {
            self.found = context.search(&self.typed, recent);
            self.highlight(0);
        }
    }

    fn highlight(&mut self, index: usize) {
        self.active = if self.found.is_empty() { None } else { Some(index) };
    }
}

impl Overlays {
    /// Handles a message of the palette, and returns what the rest of the page has to do.
    pub(super) fn update_palette(
        &mut self,
        msg: PaletteMsg,
        context: &PaletteContext<'_>,
    ) -> PaletteRequest {
        match (msg, &mut self.palette) {
            (PaletteMsg::Toggle, None) => {
                let found = context.search("", &self.recent);
                self.menu = None;
                self.palette =
                    Some(Palette { typed: String::new(), found, active: Some(0), form: None });
            }
            (PaletteMsg::Toggle | PaletteMsg::Close, _) => self.palette = None,
            (PaletteMsg::Input(typed), Some(palette)) => {
                palette.set_text(typed, &self.recent, context)
            }
            (PaletteMsg::Go(movement), Some(palette)) => {
                palette.highlight(movement.apply(palette.active, palette.found.len()));
            }
            (PaletteMsg::Choose(index), _) => return self.choose_entry(index, context),
            (PaletteMsg::Complete, Some(Palette { form: Some(_), active, .. })) => {
                let index = active.unwrap_or(0);
                return self.choose_entry(Some(index), context);
            }
            (PaletteMsg::Input(_) | PaletteMsg::Go(_) | PaletteMsg::Complete, _) => {}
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
        let entry = index.or(palette.active).and_then(|index| palette.found.get(index));
        let Some(entry) = entry.cloned() else { return self.submit_form(context.page.lang) };
        if entry.idle.is_some() {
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
    fn submit_form(&mut self, lang: Lang) -> PaletteRequest {
        let Some(Palette { typed, form: Some(form), .. }) = &mut self.palette else {
            return PaletteRequest::Ignore;
        };
        let line = typed.trim().to_owned();
        if let Err(error) = scenario::parse(&line) {
            form.wrong = Some((error.column, error.problem.text(lang)));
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
    pub(super) fn persist_recent(&self) -> Effect {
        Effect::Remember(Remembered::Recent, self.recent.join("\n"))
    }
}

impl PaletteContext<'_> {
    /// The entries that match the `typed` text, best first. `recent` has the keys of the last
    /// choices, newest first.
    fn search(&self, typed: &str, recent: &[String]) -> Rc<[Found]> {
        let page = &self.page;
        let query = typed.trim().to_ascii_lowercase();
        let words: Vec<&str> = query.split_whitespace().collect();
        let mut matches: Vec<(i32, Found)> = Vec::new();
        let mut add_if_matching = |mut entry: Found, bonus: i32| {
            if let Some(score) = entry.rank(&words, recent) {
                matches.push((score + bonus, entry));
            }
        };
        for entity in self.searched_entities(&words) {
            let bonus = if entity == page.selected { SELECTED_BONUS } else { 0 };
            let name = name_of(page.view(0), entity, page.lang);
            for action in page.actions_on(entity) {
                add_if_matching(Found::for_action(name.clone(), action), bonus);
            }
        }
        for entry in self.page_entries() {
            add_if_matching(entry, 0);
        }
        matches.order_by_key(|(score, _)| std::cmp::Reverse(*score));

        // Drop duplicates: stores share actions such as `pd-ctl store remove-tombstone`.
        let mut seen_keys: Vec<String> = Vec::new();
        matches.retain(|(_, entry)| {
            let is_new = !seen_keys.contains(&entry.key());
            seen_keys.push(entry.key());
            is_new
        });
        let typed_command = Found::for_typed_command(typed, page.lang).into_iter();
        typed_command.chain(matches.into_iter().map(|(_, entry)| entry)).take(MAX_SHOWN).collect()
    }

    /// The entities whose actions are searched, the selected one first. `None` stands for the whole
    /// cluster. There may be ten thousand Regions, so only the focused one counts, and those whose
    /// ID begins with one of the typed `words`.
    fn searched_entities(&self, words: &[&str]) -> Vec<Option<EntityRef>> {
        let view = self.page.view(0);
        let mut entities = vec![self.page.selected, None, Some(EntityRef::Pd)];
        entities.extend(view.matrix.lanes.iter().map(|store| Some(EntityRef::Store(store.store))));
        entities.extend(view.tables.iter().map(|table| Some(EntityRef::Table(table.id))));

        let is_searched = |region: &RegionId| {
            let id = region.to_string();
            let is_typed = words.iter().any(|word| word.len() > 1 && id.starts_with(word));
            is_typed || Some(*region) == self.focused_region
        };
        let regions = view.matrix.rows.iter().map(|row| row.region).filter(is_searched);
        entities.extend(regions.take(MAX_REGIONS).map(|region| Some(EntityRef::Region(region))));
        if let Some(region) = self.page.selected.and_then(EntityRef::region) {
            entities.push(Some(EntityRef::Region(region)));
        }

        let mut distinct = Vec::new();
        for entity in entities {
            if !distinct.contains(&entity) {
                distinct.push(entity);
            }
        }
        distinct
    }

    /// The entries for the page's own functions: incidents, time, preferences and sheets.
    fn page_entries(&self) -> Vec<Found> {
        let lang = self.page.lang;
        let entry = |group_key: &'static str, label: &str, msg: Msg| {
            Found::new(lang.text(group_key), label, PaletteAction::Send(msg))
        };
        let mut entries = Vec::new();
        for (id, title) in self.incidents {
            let open = entry("incident", title.get(lang), Msg::Open((*id).to_owned()));
            entries.push(Found { line: (*id).to_owned(), ..open });
        }

        let Settings { more_contrast, less_motion, .. } = *self.settings;
        for (group_key, label_key, msg) in [
            ("time-line", "play", Msg::TogglePlay),
            ("time-line", "next-step", Msg::Step(None)),
            ("time-line", "play-all", Msg::PlayAll),
            ("time-line", "start-again", Msg::Restart),
            ("time-line", "step-back", Msg::Seek(Seek::Go(Unit::Event, Way::Back))),
            ("time-line", "step-event", Msg::Seek(Seek::Go(Unit::Event, Way::Forth))),
            ("time-line", "step-tick", Msg::Seek(Seek::Go(Unit::Tick, Way::Forth))),
            ("time-line", "to-newest", Msg::Seek(Seek::Now)),
            ("time-line", "skip-quiet", Msg::ToggleSkip),
            ("view", "show-as-table", Msg::Prefer(Preference::View(ViewForm::Table))),
            ("view", "show-as-picture", Msg::Prefer(Preference::View(ViewForm::Picture))),
            ("view", "view-heat", Msg::Prefer(Preference::View(ViewForm::Heat))),
            ("theme", "theme-system", Msg::Prefer(Preference::Theme(Theme::Auto))),
            ("theme", "theme-light", Msg::Prefer(Preference::Theme(Theme::Light))),
            ("theme", "theme-dark", Msg::Prefer(Preference::Theme(Theme::Dark))),
            ("contrast", "contrast-more", Msg::Prefer(Preference::Contrast(!more_contrast))),
            ("motion", "motion-less", Msg::Prefer(Preference::Motion(!less_motion))),
            ("more", "build", Msg::Sheet(Some(Sheet::Build))),
            ("more", "history", Msg::Sheet(Some(Sheet::History))),
            ("more", "shortcuts", Msg::Sheet(Some(Sheet::Keys))),
        ] {
            entries.push(entry(group_key, lang.text(label_key), msg));
        }

        for other in Lang::ALL {
            entries.push(entry("language", other.own_name(), Msg::Prefer(Preference::Lang(other))));
        }
        entries
    }
}

impl Found {
    /// An enabled entry without a command line.
    fn new(group: &str, label: &str, action: PaletteAction) -> Found {
        Found {
            of: group.to_owned(),
            label: label.to_owned(),
            line: String::new(),
            idle: None,
            care: Care::Ordinary,
            is_recent: false,
            action,
        }
    }

    fn for_action(entity_name: String, action: Action) -> Found {
        Found {
            of: entity_name,
            label: action.label.clone(),
            line: action.request.to_string(),
            idle: action.idle,
            care: action.care,
            is_recent: false,
            action: PaletteAction::Perform(action),
        }
    }

    /// The entry that runs the `typed` text itself, if that is a valid console line.
    fn for_typed_command(typed: &str, lang: Lang) -> Option<Found> {
        let action = Action {
            request: scenario::parse(typed).ok()?,
            label: lang.text("palette-run-line").to_owned(),
            group: Group::Look,
            edit: None,
            care: Care::Ordinary,
            idle: None,
        };
        Some(Found::for_action(String::new(), action))
    }

    /// Scores the entry for the typed `words`, and notes whether its key is among the `recent`
    /// ones. Returns `None` if the entry does not match.
    fn rank(&mut self, words: &[&str], recent: &[String]) -> Option<i32> {
        let line = self.line.to_ascii_lowercase();
        let synonyms =
            SYNONYMS.iter().find(|(part, _)| line.contains(part)).map_or("", |(_, words)| words);
        let text = format!("{} {} {line} {synonyms}", self.of, self.label).to_ascii_lowercase();
        // An action that destroys data needs an exact match, not a fuzzy one.
        if self.care == Care::Dangerous && !words.iter().all(|word| text.contains(word)) {
            return None;
        }

        let mut total = score(words, &text)?;
        if let Some(age) = recent.iter().position(|key| *key == self.key()) {
            self.is_recent = true;
            total += RECENT_BONUS - i32::try_from(age).unwrap_or(RECENT_BONUS);
        }
        if self.idle.is_some() {
            total -= DISABLED_PENALTY;
        }
        Some(total)
    }

    /// The text that identifies the entry among the recent choices.
    fn key(&self) -> String {
        if self.line.is_empty() { self.label.clone() } else { self.line.clone() }
    }
}
