//! Menus and the palette, and the actions that they offer.

use scenario::Target;
use view::control::actions::{Action, actions_in, name_of};
use view::{ClusterView, EntityRef};

use super::menu::{Menu, MenuMsg};
use super::palette::{Palette, PaletteMsg};
use super::{Model, Msg, Update};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum OverlayMsg {
    Menu(MenuMsg),
    Palette(PaletteMsg),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Go {
    Next,
    Before,
    First,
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

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Overlays {
    pub(crate) menu: Option<Menu>,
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

    pub(crate) fn use_overlays(&mut self, msg: OverlayMsg) -> Update {
        match msg {
            OverlayMsg::Menu(msg) => self.use_menu(msg),
            OverlayMsg::Palette(msg) => self.use_palette(msg),
        }
    }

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
}
