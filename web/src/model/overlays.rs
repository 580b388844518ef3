//! Menus, the palette and the console: what is chosen there, or typed, is carried out.

use sim::sorted::SortedSet;

use scenario::{Names, Request, RunInput, Target};
use view::control::actions::{Action, actions_in, name_of};
use view::why::refused;
use view::{ClusterView, EntityRef};

use super::console::{Entry, EntryKind};
use super::menu::{Menu, MenuMsg};
use super::palette::{Palette, PaletteMsg};
use super::{ConsoleMsg, Effect, Model, Msg, Notice, Update};

/// Something of menus and their like.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum OverlayMsg {
    /// The context menu.
    Menu(MenuMsg),
    /// The palette.
    Palette(PaletteMsg),
}

/// A step through a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Go {
    /// To the next.
    Next,
    /// To the one before.
    Before,
    /// To the first.
    First,
    /// To the last.
    Last,
}

impl Go {
    /// Where the step leads from `at` in a list of `length`, round and round.
    pub(crate) fn from(self, at: usize, length: usize) -> usize {
        match self {
            Go::Next if at + 1 < length => at + 1,
            Go::Next | Go::First => 0,
            Go::Before if 0 < at => at - 1,
            Go::Before | Go::Last => length.saturating_sub(1),
        }
    }
}

/// What is open above the page.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Overlays {
    /// The context menu.
    pub(crate) menu: Option<Menu>,
    /// The palette.
    pub(crate) palette: Option<Palette>,
    /// What was chosen in the palette, newest first.
    pub(crate) recent: Vec<String>,
}

impl Model {
    /// Has what is open above the page speak the page's language.
    pub(super) fn translate_overlays(&self) -> Option<Msg> {
        let Overlays { menu, palette, .. } = &self.overlays;
        let menu = menu.as_ref().map(|menu| MenuMsg::Open(menu.thing, menu.place.at).into());
        menu.or(palette.as_ref().map(|palette| PaletteMsg::Input(palette.typed.clone()).into()))
    }

    /// Takes in a message of menus and their like.
    pub(crate) fn use_overlays(&mut self, msg: OverlayMsg) -> Update {
        match msg {
            OverlayMsg::Menu(msg) => self.use_menu(msg),
            OverlayMsg::Palette(msg) => self.use_palette(msg),
        }
    }

    /// Which worlds a line is for: those that were chosen, or else the one that the exercise has
    /// repaired, or all.
    pub(crate) fn target(&self) -> Target {
        let is_repaired = || 1 < self.frame.worlds.len() && self.is_in_exercise();
        let suggested = || if is_repaired() { Target::One(0) } else { Target::All };
        self.console.target.unwrap_or_else(suggested)
    }

    /// The worlds that a line is for, as they look now.
    pub(super) fn targeted(&self) -> Vec<&ClusterView> {
        match self.target() {
            Target::All => self.frame.worlds.iter().collect(),
            Target::One(world) => vec![self.world(world)],
        }
    }

    /// What can be done to a thing in the worlds that a line is for.
    pub(super) fn actions_on(&self, thing: Option<EntityRef>) -> Vec<Action> {
        actions_in(&self.targeted(), thing, self.lang)
    }

    /// What the held thing is called; the cluster where nothing is held.
    pub(crate) fn held_name(&self) -> String {
        name_of(self.world(0), self.selected, self.lang)
    }

    /// What a line can name.
    pub(super) fn names(&self) -> Names {
        let view = self.world(0);
        let lanes = &view.matrix.lanes;
        let zones = lanes.iter().map(|lane| lane.zone.as_str()).filter(|zone| !zone.is_empty());
        let zones = SortedSet::from_iter(zones);
        Names {
            stores: lanes.iter().map(|lane| lane.store).collect(),
            regions: view.matrix.rows.iter().map(|row| row.region).collect(),
            tables: view.tables.iter().map(|table| table.name.to_string()).collect(),
            zones: zones.into_iter().map(str::to_owned).collect(),
        }
    }

    /// What a line asks for; one that cannot be read is answered at once.
    fn read(&mut self, line: &str) -> Option<RunInput> {
        if line == "clear" {
            self.console.clear();
            return None;
        }
        match scenario::parse(line) {
            Ok(request) => Some(RunInput::Issue { request, target: self.target() }),
            Err(error) => {
                self.console.begin_answer();
                let answer = (EntryKind::Refused, error.problem.text(self.lang));
                self.console.answer(Entry {
                    world: None,
                    wrong_at: Some(error.column),
                    right: refused::full_width(line)
                        .or(error.problem.right().map(refused::command)),
                    ..Entry::answered(0, line, answer)
                });
                None
            }
        }
    }

    /// Answers a request that the page does not pass on, with the text of a key.
    pub(super) fn refuse_line(&mut self, request: &Request, key: &'static str) -> Update {
        let answer = (EntryKind::Refused, self.lang.text(key).to_owned());
        self.console.begin_answer();
        self.console
            .answer(Entry { world: None, ..Entry::answered(0, &request.to_string(), answer) });
        Update::redraw()
    }

    /// Carries out what was typed or pasted, one command or several, and keeps each among the
    /// console's older lines.
    pub(super) fn choose_lines(&mut self, text: &str) -> Update {
        let mut inputs = Vec::new();
        for line in scenario::pasted(text.lines()) {
            self.console.remember(&line);
            inputs.extend(self.read(&line));
        }
        let mut update = match inputs.is_empty() {
            true => Update::redraw(),
            false => self.perform_all(inputs),
        };
        update.effects.insert(0, Effect::Remember("history", self.console.kept_history()));
        update
    }

    /// Carries out what was chosen in a menu, and keeps it among the console's older lines.
    pub(super) fn choose(&mut self, request: Request) -> Update {
        let line = request.to_string();
        let update = self.perform(RunInput::Issue { request, target: self.target() });
        self.with_history(&line, update)
    }

    fn with_history(&mut self, line: &str, mut update: Update) -> Update {
        self.console.remember(line);
        update.effects.insert(0, Effect::Remember("history", self.console.kept_history()));
        update
    }

    /// Takes in a message of the console.
    pub(super) fn use_console(&mut self, msg: ConsoleMsg) -> Update {
        match msg {
            ConsoleMsg::Input(line) => {
                let names = self.names();
                self.console.type_in(line, &names);
            }
            ConsoleMsg::Older if self.console.point_at_offer(Go::Before) => {}
            ConsoleMsg::Newer if self.console.point_at_offer(Go::Next) => {}
            ConsoleMsg::Older => self.console.recall(1),
            ConsoleMsg::Newer => self.console.recall(-1),
            ConsoleMsg::For(target) => {
                let worlds = self.run().worlds().len();
                if !matches!(target, Target::One(world) if worlds <= world) {
                    self.console.target = Some(target);
                }
            }
            ConsoleMsg::Take(candidate) => {
                let names = self.names();
                self.console.take_offer(candidate, &names);
            }
            ConsoleMsg::CloseOffers => {
                if self.console.offers.take().is_none() {
                    self.console.answered_from = None;
                }
            }
            ConsoleMsg::Paste(text) => {
                let text = self.console.take() + &text;
                return self.choose_lines(&text);
            }
            ConsoleMsg::Filtered { json, filter, text } => {
                self.console.show_filtered(&json, &filter, text.as_deref(), self.lang);
                if text.is_none() {
                    self.notice = Some(Notice::JqMissing);
                }
            }
            ConsoleMsg::FilterAgain => {
                self.notice = None;
                self.console.filter_again();
            }
            ConsoleMsg::Submit => {
                let line = self.console.take();
                return self.choose_lines(&line);
            }
        }
        Update::redraw()
    }

    /// Takes up what was kept from an earlier visit.
    pub(crate) fn remember_overlays(&mut self, history: &str, recent: &str) {
        history.lines().for_each(|line| self.console.remember(line));
        self.overlays.recent = recent.lines().map(str::to_owned).collect();
    }
}

impl From<MenuMsg> for Msg {
    fn from(msg: MenuMsg) -> Msg {
        Msg::Overlays(OverlayMsg::Menu(msg))
    }
}

impl From<PaletteMsg> for Msg {
    fn from(msg: PaletteMsg) -> Msg {
        Msg::Overlays(OverlayMsg::Palette(msg))
    }
}
