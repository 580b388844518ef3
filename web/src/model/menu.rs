//! The context menu: whose it is, what it offers, and what in it is pointed at.

use std::rc::Rc;

use scenario::{Request, Target};
use sim::{RegionId, StoreId};
use view::control::actions::{Action, name_of};
use view::control::zones;
use view::guide::{Choice, Kind, fitting, fitting_group, stores_name};
use view::{EntityRef, Lang};

use super::console::{Entry, names_in};
use super::inspect::{Asked, SideMsg};
use super::overlays::Go;
use super::palette::Palette;
use super::{Mode, Model, Update};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum MenuMsg {
    /// Open it for a thing, or for the whole cluster: at a point, or where the thing is.
    Open(Option<EntityRef>, Option<(i32, i32)>),
    OpenHeld,
    Close,
    Go(Go),
    Point(usize),
    /// Point at the next one that begins with what was typed.
    Type(String),
    /// Do this one, or the one that is pointed at.
    Choose(Option<usize>),
    /// Close it, and show the causes of its refusal.
    Explain(Asked),
}

/// Where a menu was asked for.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Place {
    /// The point of the click.
    pub(crate) at: Option<(i32, i32)>,
    /// The ID of the button that it opens at, if there is no point.
    pub(crate) button: Option<String>,
    /// The cluster whose picture was clicked.
    pub(crate) world: usize,
}

/// A refusal or an explanation, shown in place of a menu's items.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Note {
    /// The command that was refused, and the tool's answer.
    pub(crate) refused: Option<(String, String)>,
    pub(crate) text: String,
    /// What "Why?" asks.
    pub(crate) asked: Option<Asked>,
}

impl Note {
    pub(super) fn plain(text: &str) -> Note {
        Note { text: text.to_owned(), ..Note::default() }
    }

    /// A refused click. The note names no command to type: the page may have no console, and if it
    /// has one, the refusal stands there in full.
    pub(super) fn of(entry: &Entry, lang: Lang) -> Note {
        Note {
            refused: Some((entry.line.clone(), entry.text.clone())),
            text: entry.right.map(|right| right.text(false, lang)).unwrap_or_default(),
            asked: entry.asked,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Menu {
    /// `None` for the menu of the whole cluster.
    pub(crate) thing: Option<EntityRef>,
    pub(crate) name: String,
    /// What it offers: the fitting actions, or under "More" all of them by group.
    pub(crate) items: Rc<[Item]>,
    pub(crate) place: Place,
    pub(crate) note: Option<Note>,
    pub(crate) active: usize,
    /// What was typed to find an item.
    typed: String,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Item {
    Fitting(Choice),
    /// The chosen action in one zone.
    InZone(Choice),
    /// Opens the chosen action in the palette, to be changed.
    Edit(Action, &'static str),
    Open(RegionId, &'static str),
    More(&'static str),
    Act(Action),
    /// The menu of another thing.
    Turn(Option<EntityRef>, String),
}

impl Item {
    pub(crate) fn label(&self) -> &str {
        match self {
            Item::Act(action) => &action.label,
            Item::Fitting(choice) | Item::InZone(choice) => &choice.label,
            Item::Open(_, label) | Item::More(label) | Item::Edit(_, label) => label,
            Item::Turn(_, name) => name,
        }
    }

    fn is_possible(&self) -> bool {
        match self {
            Item::Act(action) => action.idle.is_none(),
            Item::Fitting(_)
            | Item::InZone(_)
            | Item::Edit(..)
            | Item::Open(..)
            | Item::More(_)
            | Item::Turn(..) => true,
        }
    }

    /// Its command, if a zone has to be chosen for it first.
    pub(crate) fn needs_zone(&self) -> Option<&Request> {
        let request = match self {
            Item::Fitting(choice) if choice.requests.len() == 1 => &choice.requests[0],
            Item::Act(action) if action.idle.is_none() => &action.request,
            Item::Fitting(_)
            | Item::Act(_)
            | Item::InZone(_)
            | Item::Edit(..)
            | Item::Open(..)
            | Item::More(_)
            | Item::Turn(..) => return None,
        };
        zones::names_zone(request).then_some(request)
    }
}

impl Model {
    pub(super) fn use_menu(&mut self, msg: MenuMsg) -> Update {
        let world = if let Target::One(world) = self.target() { world } else { 0 };
        let place = |at| Place { at, button: None, world };
        match msg {
            MenuMsg::Open(thing, at) => self.open_menu(thing, place(at)),
            MenuMsg::OpenHeld => self.open_menu(self.selected, place(None)),
            MenuMsg::Explain(asked) => {
                self.close_menu();
                return self.use_side(SideMsg::RequestKind(asked, "worlds".into()));
            }
            MenuMsg::Close => self.close_menu(),
            MenuMsg::Choose(item) => return self.choose_item(item),
            MenuMsg::Go(go) => self.point(|menu| go.from(menu.active, menu.items.len())),
            MenuMsg::Point(item) => self.point(|_| item),
            MenuMsg::Type(text) => {
                if let Some(menu) = &mut self.overlays.menu {
                    menu.type_ahead(&text);
                }
            }
        }
        Update::redraw()
    }

    fn point(&mut self, to: impl FnOnce(&Menu) -> usize) {
        if let Some(menu) = &mut self.overlays.menu {
            menu.active = to(menu).min(menu.items.len().saturating_sub(1));
            menu.typed.clear();
        }
    }

    /// Opens the menu of a part of the cluster, with its fitting actions.
    pub(super) fn open_menu(&mut self, thing: Option<EntityRef>, place: Place) {
        let (view, lang) = (self.world(place.world), self.lang);
        let choices = fitting(view, thing, self.allowed, lang);
        let mut items = Vec::from_iter(choices.into_iter().map(Item::Fitting));
        let closed =
            thing.and_then(EntityRef::region).filter(|it| Some(*it) != self.viewing.scene.region());
        items.extend(closed.map(|region| Item::Open(region, lang.text("guide-open-region"))));
        if self.all_items(thing).iter().any(|item| matches!(item, Item::Act(_))) {
            items.push(Item::More(lang.text("guide-more")));
        }
        let name = name_of(view, thing, lang);
        if thing.is_some() && self.selected != thing {
            self.selected = thing;
            self.follow();
        }
        self.show_menu(thing, name, items, place);
    }

    /// Opens the menu of a zone or a folded card, which lists its stores.
    pub(super) fn open_group_menu(&mut self, stores: &[StoreId], place: Place) {
        let (view, lang) = (self.world(place.world), self.lang);
        let choices = fitting_group(view, stores, self.allowed, lang).into_iter();
        let turn = |&id| Item::Turn(Some(EntityRef::Store(id)), stores_name(view, &[id], lang));
        let items = choices.map(Item::Fitting).chain(stores.iter().map(turn)).collect();
        self.show_menu(None, stores_name(view, stores, lang), items, place);
    }

    pub(super) fn show_choices(
        &mut self,
        name: &str,
        choices: Vec<Choice>,
        place: Place,
    ) -> Update {
        self.show_menu(None, name.into(), choices.into_iter().map(Item::Fitting).collect(), place);
        Update::redraw()
    }

    pub(super) fn show_note(&mut self, name: String, note: Note, place: Place) -> Update {
        self.overlays.menu = Some(Menu { name, place, note: Some(note), ..Menu::default() });
        Update::redraw()
    }

    fn show_menu(
        &mut self,
        thing: Option<EntityRef>,
        name: String,
        items: Vec<Item>,
        place: Place,
    ) {
        // What makes no sense now is offered with its reason, and not pointed at.
        let active = items.iter().position(Item::is_possible).unwrap_or_default();
        let note = items.is_empty().then(|| Note::plain(self.lang.text("bar-nothing")));
        let (items, typed) = (items.into(), String::new());
        self.overlays.palette = None;
        self.overlays.menu = Some(Menu { thing, name, items, place, note, active, typed });
    }

    /// Closes the menu. A selection outlasts it only in the lab, whose inspectors show it.
    fn close_menu(&mut self) {
        self.overlays.menu = None;
        self.selected = self.selected.filter(|_| self.mode == Mode::Lab);
    }

    /// What "More" shows. Queries and waits need the lab's console.
    fn all_items(&self, thing: Option<EntityRef>) -> Vec<Item> {
        let is_lab = self.mode == Mode::Lab;
        let mut actions = self.actions_on(thing);
        actions.retain(|it| Kind::of(&it.request).map_or(is_lab, |kind| self.allowed.has(kind)));
        for action in actions.iter_mut().filter(|_| !is_lab) {
            action.label = action.label.trim_end_matches('…').to_owned();
        }
        let others = self.beside(thing).into_iter();
        let turns = others.map(|other| Item::Turn(other, name_of(self.world(0), other, self.lang)));
        actions.into_iter().map(Item::Act).chain(turns).collect()
    }

    /// The things whose menus can be turned to.
    fn beside(&self, thing: Option<EntityRef>) -> Vec<Option<EntityRef>> {
        let matrix = &self.world(0).matrix;
        let table = thing
            .and_then(EntityRef::region)
            .and_then(|region| matrix.row(region)?.table.clone())
            .and_then(|name| self.world(0).tables.iter().find(|table| table.name == name))
            .map(|table| EntityRef::Table(table.id));
        let mut others = Vec::new();
        if let Some(EntityRef::Peer(region, store)) = thing {
            others.extend([Some(EntityRef::Region(region)), Some(EntityRef::Store(store))]);
        }
        others.extend(table.map(Some));
        others.extend([Some(EntityRef::Pd), None].into_iter().filter(|other| *other != thing));
        others
    }

    /// Runs the only choice of a button, or first asks for its zone.
    pub(super) fn run_choice(&mut self, choice: Choice, place: Place) -> Update {
        if self.ask_for_zone(&Item::Fitting(choice.clone()), &place) {
            return Update::redraw();
        }
        self.run_requests(choice.requests, None, place)
    }

    /// Shows the menu of zones, if the item needs one. Returns whether it does.
    fn ask_for_zone(&mut self, item: &Item, place: &Place) -> bool {
        let (view, lang) = (self.world(place.world), self.lang);
        let choices = item.needs_zone().and_then(|request| zones::choices(view, request, lang));
        let Some(choices) = choices else { return false };
        let mut items = Vec::from_iter(choices.into_iter().map(Item::InZone));
        if let (Item::Act(action), Mode::Lab) = (item, self.mode) {
            items.push(Item::Edit(action.clone(), lang.text("zone-edit")));
        }
        let name = item.label().trim_end_matches('…').to_owned();
        self.show_menu(None, name, items, place.clone());
        true
    }

    fn choose_item(&mut self, item: Option<usize>) -> Update {
        // Another run with fewer clusters may have been opened since.
        let is_current = |menu: &&Menu| menu.place.world < self.frame.worlds.len();
        let Some(menu) = self.overlays.menu.as_ref().filter(is_current) else {
            return Update::nothing();
        };
        let (thing, name, place) = (menu.thing, menu.name.clone(), menu.place.clone());
        let Some(item) = menu.items.get(item.unwrap_or(menu.active)).cloned() else {
            return Update::nothing();
        };
        if self.ask_for_zone(&item, &place) {
            return Update::redraw();
        }
        match item {
            Item::Edit(action, _) => {
                self.close_menu();
                return self.act(action);
            }
            Item::Fitting(choice) | Item::InZone(choice) => {
                self.close_menu();
                return self.run_requests(choice.requests, choice.only.map(|_| place.world), place);
            }
            Item::Open(region, _) => {
                self.close_menu();
                self.open_region(region);
            }
            Item::More(_) => self.show_menu(thing, name, self.all_items(thing), place),
            Item::Turn(thing, _) => self.open_menu(thing, place),
            Item::Act(action) if action.idle.is_some() => {}
            Item::Act(action) => {
                self.close_menu();
                // Only the lab asks for values. Elsewhere the command runs as the menu shows it.
                let asks = action.edit.is_some() && self.mode == Mode::Lab;
                return match Kind::of(&action.request).is_some() && !asks {
                    true => self.run_requests(vec![action.request], None, place),
                    false => self.act(action),
                };
            }
        }
        Update::redraw()
    }

    /// Does an action, or has the palette ask for what it lacks.
    pub(super) fn act(&mut self, action: Action) -> Update {
        let line = action.request.to_string();
        match action.edited_part(&line) {
            None => self.choose(action.request),
            Some(part) => {
                let names = names_in(self.world(0));
                self.overlays.palette = Some(Palette::asking(action.label, line, part, &names));
                Update::redraw()
            }
        }
    }
}

impl Menu {
    /// Points at the next item that begins with all that was typed, or with the last letter.
    fn type_ahead(&mut self, text: &str) {
        self.typed.push_str(&text.to_ascii_lowercase());
        let find = |menu: &Menu, wanted: &str, from: usize| {
            let length = menu.items.len();
            let order = (0..length).map(|step| (from + step) % length);
            let begins =
                |at: &usize| menu.items[*at].label().to_ascii_lowercase().starts_with(wanted);
            order.into_iter().find(begins)
        };
        let whole = find(self, &self.typed, self.active);
        let found = whole.or_else(|| {
            self.typed = text.to_ascii_lowercase();
            find(self, &self.typed, self.active + 1)
        });
        if let Some(at) = found {
            self.active = at;
        }
    }
}
