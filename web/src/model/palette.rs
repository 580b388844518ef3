//! The palette: what is searched for among all that can be done, and a line that is changed before
//! it is carried out.

use std::ops::Range;
use std::rc::Rc;

use scenario::{Completion, Names, complete};
use sim::sorted::Order;
use view::control::actions::{Action, Care, Group, name_of};
use view::{EntityRef, Lang};

use super::console::names_in;
use super::overlays::Go;
use super::palette_match::score;
use super::{
    Effect, Model, Msg, Preference, Remembered, Seek, Sheet, Theme, Unit, Update, ViewForm, Way,
};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum PaletteMsg {
    Toggle,
    Close,
    Input(String),
    Go(Go),
    /// Do this entry, or the one pointed at.
    Choose(Option<usize>),
    /// Complete the word being typed, as the entry that is pointed at has it.
    Complete,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Palette {
    pub(crate) typed: String,
    /// What was found for it, best first.
    pub(crate) found: Rc<[Found]>,
    /// The entry pointed at; in a form there is none at first.
    pub(crate) active: Option<usize>,
    /// What is being asked for, if a line is to be changed before it is carried out.
    pub(crate) form: Option<Form>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Form {
    pub(crate) label: String,
    /// The part to be changed first, in bytes.
    pub(crate) part: Range<usize>,
    /// What the word being typed can become.
    pub(crate) completion: Completion,
    /// What is wrong with the line: where, in characters from 1, and the tool's words.
    pub(crate) wrong: Option<(usize, String)>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Found {
    /// Of what: a store, the page's time, an incident.
    pub(crate) of: String,
    pub(crate) label: String,
    /// The line that it carries out; empty for what is the page's alone.
    pub(crate) line: String,
    /// Why it makes no sense now.
    pub(crate) idle: Option<&'static str>,
    /// Whether it destroys what cannot be brought back.
    pub(crate) care: Care,
    pub(crate) is_recent: bool,
    does: Does,
}

#[derive(Clone, Debug, PartialEq)]
enum Does {
    /// An action of the cluster.
    Act(Action),
    /// Something of the page.
    Send(Msg),
    /// Ends the word being typed so.
    Complete(String),
}

const SHOWN: usize = 50;
const REMEMBERED: usize = 12;
/// The most regions that are searched: those whose id begins as a word of what was typed.
const REGIONS: usize = 8;
/// Other words for what a line does: TiDB speaks of TiFlash replicas, TiKV and PD of learners.
const ALSO: [(&str, &str); 3] = [
    ("set tiflash replica 0", "remove learner"),
    ("set tiflash replica", "add learner"),
    ("remove-peer", "delete learner"),
];

/// What having been chosen before is worth beside how well an entry fits.
const RECENT: i32 = 25;
/// What being of the held thing is worth.
const HELD: i32 = 12;
/// What making no sense now costs.
const IDLE: i32 = 15;

impl Palette {
    pub(super) fn asking(
        label: String,
        line: String,
        part: Range<usize>,
        names: &Names,
    ) -> Palette {
        let completion = Completion::default();
        let form = Some(Form { label, part, completion, wrong: None });
        let found = Rc::default();
        let mut palette = Palette { typed: line, found, active: None, form };
        palette.complete_line(names);
        palette
    }

    /// Looks anew what the word being typed can become, and what is wrong with the line.
    fn complete_line(&mut self, names: &Names) {
        let Some(form) = &mut self.form else { return };
        form.completion = complete(&self.typed, names);
        form.wrong = None;
        let begun = &self.typed[..form.completion.from];
        let entry = |candidate: &scenario::Candidate| Found {
            of: String::new(),
            label: candidate.text.clone(),
            line: String::new(),
            idle: None,
            care: Care::Ordinary,
            is_recent: false,
            does: Does::Complete(format!("{begun}{} ", candidate.text)),
        };
        self.found = form.completion.words.iter().map(entry).collect();
        self.active = None;
    }
}

impl Model {
    pub(super) fn use_palette(&mut self, msg: PaletteMsg) -> Update {
        match msg {
            PaletteMsg::Toggle if self.overlays.palette.is_some() => self.overlays.palette = None,
            PaletteMsg::Toggle => {
                self.overlays.menu = None;
                let (typed, found) = (String::new(), self.search(""));
                self.overlays.palette = Some(Palette { typed, found, active: Some(0), form: None });
            }
            PaletteMsg::Close => self.overlays.palette = None,
            PaletteMsg::Input(typed) => self.type_into_palette(typed),
            PaletteMsg::Go(go) => {
                if let Some(palette) = &mut self.overlays.palette {
                    let at = match (palette.active, go) {
                        (Some(at), go) => go.from(at, palette.found.len()),
                        (None, Go::Next | Go::First) => 0,
                        (None, Go::Before | Go::Last) => palette.found.len().saturating_sub(1),
                    };
                    palette.active = Some(at).filter(|_| !palette.found.is_empty());
                }
            }
            PaletteMsg::Choose(entry) => return self.choose_found(entry),
            PaletteMsg::Complete => {
                let active = self.overlays.palette.as_ref().and_then(|palette| palette.active);
                let is_form = self.overlays.palette.as_ref().is_some_and(|p| p.form.is_some());
                if is_form {
                    return self.choose_found(Some(active.unwrap_or(0)));
                }
            }
        }
        Update::redraw()
    }

    fn type_into_palette(&mut self, typed: String) {
        let names = names_in(self.world(0));
        let is_form = self.overlays.palette.as_ref().is_some_and(|palette| palette.form.is_some());
        let found = if is_form { Rc::default() } else { self.search(&typed) };
        if let Some(palette) = &mut self.overlays.palette {
            palette.typed = typed;
            palette.active = Some(0).filter(|_| !found.is_empty());
            palette.found = found;
            palette.complete_line(&names);
        }
    }

    fn choose_found(&mut self, entry: Option<usize>) -> Update {
        let Some(palette) = &self.overlays.palette else {
            return Update::nothing();
        };
        let at = entry.or(palette.active);
        match at.and_then(|at| palette.found.get(at)).cloned() {
            Some(found) => self.do_found(found),
            None if palette.form.is_some() => self.carry_out_form(),
            None => Update::nothing(),
        }
    }

    fn do_found(&mut self, found: Found) -> Update {
        if found.idle.is_some() {
            return Update::nothing();
        }
        let key = found.key();
        match found.does {
            Does::Complete(line) => {
                self.type_into_palette(line);
                Update::redraw()
            }
            Does::Act(action) => {
                self.overlays.palette = None;
                let update = self.act(action);
                self.with_recent(key, update)
            }
            Does::Send(msg) => {
                self.overlays.palette = None;
                let update = Update { redraw: true, effects: vec![Effect::Then(msg)] };
                self.with_recent(key, update)
            }
        }
    }

    /// Carries out the line of a form, unless something is wrong with it.
    fn carry_out_form(&mut self) -> Update {
        let Some(palette) = &mut self.overlays.palette else {
            return Update::nothing();
        };
        let line = palette.typed.trim().to_owned();
        if let (Err(error), Some(form)) = (scenario::parse(&line), &mut palette.form) {
            form.wrong = Some((error.column, error.problem.text(self.lang)));
            return Update::redraw();
        }
        self.overlays.palette = None;
        self.choose_lines(&line)
    }

    fn with_recent(&mut self, key: String, mut update: Update) -> Update {
        self.overlays.recent.retain(|known| *known != key);
        self.overlays.recent.insert(0, key);
        self.overlays.recent.truncate(REMEMBERED);
        update
            .effects
            .insert(0, Effect::Remember(Remembered::Recent, self.overlays.recent.join("\n")));
        update
    }

    /// All that fits what was typed, best first.
    fn search(&self, typed: &str) -> Rc<[Found]> {
        let wanted = typed.trim().to_ascii_lowercase();
        let words: Vec<&str> = wanted.split_whitespace().collect();
        let mut found: Vec<(i32, Found)> = Vec::new();
        let mut weigh = |mut entry: Found, bonus: i32| {
            let line = entry.line.to_ascii_lowercase();
            let also = ALSO.iter().find(|(part, _)| line.contains(part)).map_or("", |also| also.1);
            let text = format!("{} {} {line} {also}", entry.of, entry.label).to_ascii_lowercase();
            // What destroys data is not offered for letters that merely occur in it.
            if entry.care == Care::Dangerous && !words.iter().all(|word| text.contains(word)) {
                return;
            }
            let Some(fit) = score(&words, &text) else { return };
            let recent = self.overlays.recent.iter().position(|key| *key == entry.key());
            entry.is_recent = recent.is_some();
            let recent = recent.map_or(0, |at| RECENT - i32::try_from(at).unwrap_or(RECENT));
            let idle = if entry.idle.is_some() { IDLE } else { 0 };
            found.push((fit + bonus + recent - idle, entry));
        };
        for thing in self.searched(&words) {
            let bonus = if thing == self.selected { HELD } else { 0 };
            let of = name_of(self.world(0), thing, self.lang);
            for action in self.actions_on(thing) {
                weigh(Found::action(of.clone(), action), bonus);
            }
        }
        self.of_the_page().into_iter().for_each(|entry| weigh(entry, 0));
        found.order_by_key(|(fit, _)| std::cmp::Reverse(*fit));
        // Stores share actions such as `pd-ctl store remove-tombstone`.
        let mut once: Vec<String> = Vec::new();
        found.retain(|(_, entry)| {
            let is_new = !once.contains(&entry.key());
            once.push(entry.key());
            is_new
        });
        let typed_line = self.typed_line(typed).into_iter();
        typed_line.chain(found.into_iter().map(|(_, entry)| entry)).take(SHOWN).collect()
    }

    /// The things whose actions are searched. Of the regions only the held one and those that are
    /// named: there may be ten thousand.
    fn searched(&self, words: &[&str]) -> Vec<Option<EntityRef>> {
        let view = self.world(0);
        let mut things = vec![self.selected, None, Some(EntityRef::Pd)];
        things.extend(view.matrix.lanes.iter().map(|lane| Some(EntityRef::Store(lane.store))));
        things.extend(view.tables.iter().map(|table| Some(EntityRef::Table(table.id))));
        let is_named = |region: sim::RegionId| {
            let id = region.to_string();
            words.iter().any(|word| 1 < word.len() && id.starts_with(word))
        };
        let regions = view.matrix.rows.iter().map(|row| row.region);
        let named = regions.filter(|region| is_named(*region) || Some(*region) == self.focus());
        things.extend(named.take(REGIONS).map(|region| Some(EntityRef::Region(region))));
        if let Some(region) = self.selected.and_then(EntityRef::region) {
            things.push(Some(EntityRef::Region(region)));
        }
        // The held thing comes first; nothing is searched twice.
        let mut once: Vec<Option<EntityRef>> = Vec::new();
        for thing in things {
            if !once.contains(&thing) {
                once.push(thing);
            }
        }
        once
    }

    /// What was typed, if it is a line that can be carried out.
    fn typed_line(&self, typed: &str) -> Option<Found> {
        let request = scenario::parse(typed).ok()?;
        let label = self.lang.text("palette-run-line").to_owned();
        let (group, care) = (Group::Look, Care::Ordinary);
        let action = Action { group, label, request, edit: None, care, idle: None };
        Some(Found::action(String::new(), action))
    }

    /// What the page can do that is nothing to the cluster.
    fn of_the_page(&self) -> Vec<Found> {
        let lang = self.lang;
        let mut found = Vec::new();
        for (id, title) in self.incidents.iter() {
            let label = title.get(lang).to_owned();
            let mut entry = Found::page(lang.text("incident"), &label, Msg::Open((*id).to_owned()));
            entry.line = (*id).to_owned();
            found.push(entry);
        }
        for (of, word, msg) in [
            ("time-line", "play", Msg::TogglePlay),
            ("time-line", "next-step", Msg::Step(None)),
            ("time-line", "play-all", Msg::PlayAll),
            ("time-line", "start-again", Msg::Restart),
            ("time-line", "step-back", Msg::Seek(Seek::Go(Unit::Event, Way::Back))),
            ("time-line", "step-event", Msg::Seek(Seek::Go(Unit::Event, Way::Forth))),
            ("time-line", "step-tick", Msg::Seek(Seek::Go(Unit::Tick, Way::Forth))),
            ("time-line", "to-newest", Msg::Seek(Seek::Now)),
            ("time-line", "skip-quiet", Msg::ToggleSkip),
            ("view", "show-as-table", prefer(Preference::View(ViewForm::Table))),
            ("view", "show-as-picture", prefer(Preference::View(ViewForm::Picture))),
            ("view", "view-heat", prefer(Preference::View(ViewForm::Heat))),
            ("theme", "theme-system", prefer(Preference::Theme(Theme::Auto))),
            ("theme", "theme-light", prefer(Preference::Theme(Theme::Light))),
            ("theme", "theme-dark", prefer(Preference::Theme(Theme::Dark))),
        ] {
            found.push(Found::page(lang.text(of), lang.text(word), msg));
        }
        for (of, word, msg) in [
            ("contrast", "contrast-more", Preference::Contrast(!self.settings.more_contrast)),
            ("motion", "motion-less", Preference::Motion(!self.settings.less_motion)),
        ] {
            found.push(Found::page(lang.text(of), lang.text(word), prefer(msg)));
        }
        for (label, sheet) in [
            (lang.text("build"), Sheet::Build),
            (lang.text("history"), Sheet::History),
            (lang.text("shortcuts"), Sheet::Keys),
        ] {
            found.push(Found::page(lang.text("more"), label, Msg::Sheet(Some(sheet))));
        }
        for other in Lang::ALL {
            let msg = prefer(Preference::Lang(other));
            found.push(Found::page(lang.text("language"), other.own_name(), msg));
        }
        found
    }
}

fn prefer(preference: Preference) -> Msg {
    Msg::Prefer(preference)
}

impl Found {
    fn action(of: String, action: Action) -> Found {
        Found {
            of,
            label: action.label.clone(),
            line: action.request.to_string(),
            idle: action.idle,
            care: action.care,
            is_recent: false,
            does: Does::Act(action),
        }
    }

    fn page(of: &str, label: &str, msg: Msg) -> Found {
        Found {
            of: of.to_owned(),
            label: label.to_owned(),
            line: String::new(),
            idle: None,
            care: Care::Ordinary,
            is_recent: false,
            does: Does::Send(msg),
        }
    }

    /// What it is remembered by.
    fn key(&self) -> String {
        if self.line.is_empty() { self.label.clone() } else { self.line.clone() }
    }
}
