//! The context menu of an entity (a store, Region, peer, table or PD) or of the whole cluster. It
//! first offers the quick actions that fit the entity's state, and all others under "More".

use std::rc::Rc;

use scenario::Request;
use sim::{RegionId, StoreId};
use view::control::actions::{Action, name_of};
use view::control::zones;
use view::guide::{Choice, Kind, fitting, fitting_group, stores_name};
use view::{ClusterView, EntityRef, Lang};

use super::Submission;
use super::console::Entry;
use super::inspect::Asked;
use super::overlays::{Go, OverlayContext, Overlays};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum MenuMsg {
    /// Open the menu of an entity, or of the whole cluster: at a point, or else at the entity.
    Open(Option<EntityRef>, Option<(i32, i32)>),
    /// Open the menu of the selected entity.
    OpenHeld,
    Close,
    /// Move the highlight.
    Go(Go),
    /// Highlight the item at this index.
    Point(usize),
    /// Highlight the next item that begins with the typed letters.
    Type(String),
    /// Choose the item at this index, or else the highlighted one.
    Choose(Option<usize>),
    /// Close the menu, and show the causes of the refusal in it.
    Explain(Asked),
}

/// What the rest of the page has to do after a menu's message. The last four close the menu.
pub(super) enum MenuRequest {
    /// The message has changed nothing.
    Ignore,
    Redraw,
    Select(EntityRef),
    Close,
    Explain(Asked),
    OpenRegion(RegionId),
    Submit(Submission),
}

/// Where the visitor clicked, and so where a menu or a note opens.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Place {
    /// The point of the click.
    pub(crate) at: Option<(i32, i32)>,
    /// The ID of the button that it opens at, if there is no point.
    pub(crate) button: Option<String>,
    /// The index of the cluster whose picture was clicked.
    pub(crate) world: usize,
}

/// A refusal or an explanation, shown in place of a menu's items.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Note {
    /// The command that was refused, and the tool's answer.
    pub(crate) refused: Option<(String, String)>,
    pub(crate) text: String,
    /// The question of the note's *Why?* button.
    pub(crate) asked: Option<Asked>,
}

impl Note {
    pub(super) fn plain(text: &str) -> Note {
        Note { text: text.to_owned(), ..Note::default() }
    }

    /// The note for a console entry that refuses a click. It names no command to type: the page may
    /// have no console, and if it has one, the refusal stands there in full.
    pub(super) fn of(entry: &Entry, lang: Lang) -> Note {
        Note {
            refused: Some((entry.line.clone(), entry.text.clone())),
            text: entry.right.map(|hint| hint.text(false, lang)).unwrap_or_default(),
            asked: entry.asked,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Menu {
    /// `None` for the menu of the whole cluster.
    pub(crate) thing: Option<EntityRef>,
    pub(crate) name: String,
    /// The quick actions, or under "More" all actions by group.
    pub(crate) items: Rc<[Item]>,
    pub(crate) place: Place,
    pub(crate) note: Option<Note>,
    /// The index of the highlighted item.
    pub(crate) active: usize,
    /// The letters that were typed to find an item.
    typed: String,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Item {
    /// A quick action that fits the entity's state.
    Fitting(Choice),
    /// The previously chosen action, in one zone.
    InZone(Choice),
    /// Opens the previously chosen action in the palette, to be edited.
    Edit(Action, &'static str),
    /// Shows a Region enlarged.
    Open(RegionId, &'static str),
    /// Shows all actions.
    More(&'static str),
    /// One of the actions under "More".
    Act(Action),
    /// Opens the menu of a related entity.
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

    /// The item's command, if the visitor has to choose a zone for it first.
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

impl Overlays {
    /// Handles a message of the context menu, and returns what the rest of the page has to do.
    pub(super) fn update_menu(&mut self, msg: MenuMsg, context: &OverlayContext) -> MenuRequest {
        let place = |point| Place { at: point, button: None, world: context.cluster() };
        match (msg, &mut self.menu) {
            (MenuMsg::Open(entity, point), _) => {
                return self.open_menu(entity, place(point), context);
            }
            (MenuMsg::OpenHeld, _) => {
                return self.open_menu(context.selected, place(None), context);
            }
            (MenuMsg::Explain(question), _) => return MenuRequest::Explain(question),
            (MenuMsg::Close, _) => return MenuRequest::Close,
            (MenuMsg::Choose(index), _) => return self.choose_item(index, context),
            (MenuMsg::Go(movement), Some(menu)) => {
                menu.highlight(movement.apply(Some(menu.active), menu.items.len()));
            }
            (MenuMsg::Point(index), Some(menu)) => menu.highlight(index),
            (MenuMsg::Type(letters), Some(menu)) => menu.type_ahead(&letters),
            (MenuMsg::Go(_) | MenuMsg::Point(_) | MenuMsg::Type(_), None) => {}
        }
        MenuRequest::Redraw
    }

    /// Opens the menu of an entity with its quick actions, and asks for the entity to be selected.
    pub(super) fn open_menu(
        &mut self,
        entity: Option<EntityRef>,
        place: Place,
        context: &OverlayContext,
    ) -> MenuRequest {
        let view = context.view(place.world);
        let lang = context.lang;
        let quick_actions = fitting(view, entity, context.allowed, lang);
        let mut items: Vec<Item> = quick_actions.into_iter().map(Item::Fitting).collect();
        if let Some(region) = entity.and_then(EntityRef::region)
            && Some(region) != context.open_region
        {
            items.push(Item::Open(region, lang.text("guide-open-region")));
        }
        if all_items(entity, context).iter().any(|item| matches!(item, Item::Act(_))) {
            items.push(Item::More(lang.text("guide-more")));
        }
        self.show_menu(entity, name_of(view, entity, lang), items, place, lang);

        match entity {
            Some(entity) if Some(entity) != context.selected => MenuRequest::Select(entity),
            Some(_) | None => MenuRequest::Redraw,
        }
    }

    /// Opens the menu of a zone or of a card for several stores: their common quick actions, and a
    /// submenu for each store.
    pub(super) fn open_group_menu(
        &mut self,
        stores: &[StoreId],
        place: Place,
        context: &OverlayContext,
    ) {
        let view = context.view(place.world);
        let lang = context.lang;
        let quick_actions = fitting_group(view, stores, context.allowed, lang);
        let mut items: Vec<Item> = quick_actions.into_iter().map(Item::Fitting).collect();
        for &store in stores {
            items
                .push(Item::Turn(Some(EntityRef::Store(store)), stores_name(view, &[store], lang)));
        }
        self.show_menu(None, stores_name(view, stores, lang), items, place, lang);
    }

    /// Opens a menu of just these quick actions.
    pub(super) fn show_choices(
        &mut self,
        title: &str,
        actions: Vec<Choice>,
        place: Place,
        lang: Lang,
    ) {
        let items = actions.into_iter().map(Item::Fitting).collect();
        self.show_menu(None, title.into(), items, place, lang);
    }

    pub(super) fn show_note(&mut self, title: String, note: Note, place: Place) {
        self.menu = Some(Menu { name: title, place, note: Some(note), ..Menu::default() });
    }

    /// Shows a menu in place of any open overlay. An empty menu says that nothing can be done.
    fn show_menu(
        &mut self,
        entity: Option<EntityRef>,
        title: String,
        items: Vec<Item>,
        place: Place,
        lang: Lang,
    ) {
        self.palette = None;
        self.menu = Some(Menu {
            thing: entity,
            name: title,
            // A disabled item is listed with its reason, but not highlighted.
            active: items.iter().position(Item::is_possible).unwrap_or_default(),
            note: items.is_empty().then(|| Note::plain(lang.text("bar-nothing"))),
            items: items.into(),
            place,
            typed: String::new(),
        });
    }

    /// Returns a button's quick action for submission. If the action needs a zone, opens the menu
    /// of zones instead, and returns `None`.
    pub(super) fn prepare_click(
        &mut self,
        action: Choice,
        place: Place,
        context: &OverlayContext,
    ) -> Option<Submission> {
        if self.ask_for_zone(&Item::Fitting(action.clone()), &place, context) {
            return None;
        }
        Some(Submission::Click { requests: action.requests, only: None, place })
    }

    /// Opens the menu of zones if the item needs one. Returns whether it has.
    fn ask_for_zone(&mut self, item: &Item, place: &Place, context: &OverlayContext) -> bool {
        let lang = context.lang;
        let Some(request) = item.needs_zone() else { return false };
        let Some(per_zone) = zones::choices(context.view(place.world), request, lang) else {
            return false;
        };
        let mut items: Vec<Item> = per_zone.into_iter().map(Item::InZone).collect();
        if context.is_lab
            && let Item::Act(action) = item
        {
            items.push(Item::Edit(action.clone(), lang.text("zone-edit")));
        }
        let title = item.label().trim_end_matches('…').to_owned();
        self.show_menu(None, title, items, place.clone(), lang);
        true
    }

    /// Chooses the open menu's item at `index`, or else the highlighted one.
    fn choose_item(&mut self, index: Option<usize>, context: &OverlayContext) -> MenuRequest {
        let Some(menu) = &self.menu else { return MenuRequest::Ignore };
        // Another run with fewer clusters may have been opened since.
        if menu.place.world >= context.frame.worlds.len() {
            return MenuRequest::Ignore;
        }
        let Some(item) = menu.items.get(index.unwrap_or(menu.active)).cloned() else {
            return MenuRequest::Ignore;
        };
        let Menu { thing: entity, name: title, place, .. } = menu.clone();
        if self.ask_for_zone(&item, &place, context) {
            return MenuRequest::Redraw;
        }

        match item {
            Item::Fitting(action) | Item::InZone(action) => {
                let only = action.only.is_some().then_some(place.world);
                MenuRequest::Submit(Submission::Click { requests: action.requests, only, place })
            }
            Item::Open(region, _) => MenuRequest::OpenRegion(region),
            Item::More(_) => {
                self.show_menu(entity, title, all_items(entity, context), place, context.lang);
                MenuRequest::Redraw
            }
            Item::Turn(other, _) => self.open_menu(other, place, context),
            Item::Act(action) if action.idle.is_some() => MenuRequest::Redraw,
            Item::Act(action) if runs_as_click(&action, context) => {
                let requests = vec![action.request];
                MenuRequest::Submit(Submission::Click { requests, only: None, place })
            }
            Item::Act(action) | Item::Edit(action, _) => self
                .prepare_request(action, context)
                .map_or(MenuRequest::Close, MenuRequest::Submit),
        }
    }
}

/// Whether an action runs just as the menu shows it. Queries and waits count as typed instead, and
/// the lab lets the visitor edit an action's value first.
fn runs_as_click(action: &Action, context: &OverlayContext) -> bool {
    let asks_for_value = context.is_lab && action.edit.is_some();
    Kind::of(&action.request).is_some() && !asks_for_value
}

/// The items under "More": all allowed actions on an entity, then the menus of related entities.
fn all_items(entity: Option<EntityRef>, context: &OverlayContext) -> Vec<Item> {
    let mut items = Vec::new();
    for mut action in context.actions_on(entity) {
        let is_allowed = match Kind::of(&action.request) {
            Some(kind) => context.allowed.has(kind),
            // Queries and waits need the lab's console.
            None => context.is_lab,
        };
        if !is_allowed {
            continue;
        }
        // The ellipsis announces a form, which only the lab opens.
        if !context.is_lab {
            action.label = action.label.trim_end_matches('…').to_owned();
        }
        items.push(Item::Act(action));
    }

    let view = context.view(0);
    for other in related_entities(entity, view) {
        items.push(Item::Turn(other, name_of(view, other, context.lang)));
    }
    items
}

/// The entities to whose menus the menu of `entity` leads. `None` stands for the whole cluster.
fn related_entities(entity: Option<EntityRef>, view: &ClusterView) -> Vec<Option<EntityRef>> {
    let mut related = Vec::new();
    if let Some(EntityRef::Peer(region, store)) = entity {
        related.extend([Some(EntityRef::Region(region)), Some(EntityRef::Store(store))]);
    }
    if let Some(region) = entity.and_then(EntityRef::region)
        && let Some(name) = view.matrix.row(region).and_then(|row| row.table.as_ref())
        && let Some(table) = view.tables.iter().find(|table| table.name == *name)
    {
        related.push(Some(EntityRef::Table(table.id)));
    }
    related.extend([Some(EntityRef::Pd), None].into_iter().filter(|other| *other != entity));
    related
}

impl Menu {
    fn highlight(&mut self, index: usize) {
        self.active = index.min(self.items.len().saturating_sub(1));
        self.typed.clear();
    }

    /// Highlights the next item whose label begins with everything typed so far. If there is none,
    /// starts a new search with just these `letters`.
    fn type_ahead(&mut self, letters: &str) {
        self.typed.push_str(&letters.to_ascii_lowercase());
        let mut matching = self.find_typed(self.active);
        if matching.is_none() {
            self.typed = letters.to_ascii_lowercase();
            matching = self.find_typed(self.active + 1);
        }
        self.active = matching.unwrap_or(self.active);
    }

    /// The first item from `start` on, wrapping around, whose label begins with the typed letters.
    fn find_typed(&self, start: usize) -> Option<usize> {
        let length = self.items.len();
        (0..length)
            .map(|offset| (start + offset) % length)
            .find(|index| self.items[*index].label().to_ascii_lowercase().starts_with(&self.typed))
    }
}
