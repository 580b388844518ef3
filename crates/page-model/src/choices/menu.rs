//! The context menu of an entity (a store, Region, peer, table or PD) or of the whole cluster. It
//! first offers the quick actions that fit the entity's state, and all others under "More".
//! A *note* is a refusal or an explanation that is shown in place of a menu's items.

use std::rc::Rc;

use scenario::Request;
use sim::{RegionId, StoreId};
use view::control::actions::{MenuAction, entity_name};
use view::control::zones;
use view::guide::{
    ActionKind, Experiment, QuickAction, range_actions, store_group_actions, top_actions,
};
use view::scene::Layer;
use view::words::names::zone_or_store_names;
use view::{ClusterView, EntityRef, Lang};

use super::action::InputSubmission;
use super::console::ConsoleEntry;
use super::overlays::{HighlightMove, OverlayContext, Overlays};
use super::tour::TourMsg;
use crate::runs::advice::WhyQuestion;

#[derive(Clone, Debug, PartialEq)]
pub enum MenuMsg {
    /// Open the menu of an entity, or of the whole cluster: at a point, or else at the entity.
    Open(Option<EntityRef>, Option<(i32, i32)>),
    /// Open the menu of the selected entity.
    OpenForSelection,
    Close,
    /// Move the highlight.
    MoveHighlight(HighlightMove),
    /// Highlight the item at this index.
    Highlight(usize),
    /// Highlight the next item that begins with the typed letters.
    TypeAhead(String),
    /// Choose the item at this index, or else the highlighted one.
    Choose(Option<usize>),
    /// Close the menu, and show the causes of the refusal in it.
    Explain(WhyQuestion),
}

/// The request to the rest of the page after a menu's message. `Close` and the later ones close it.
pub enum MenuRequest {
    /// The message has changed nothing.
    Ignore,
    Redraw,
    Select(EntityRef),
    ShowLayers(MenuAnchor),
    ToggleLayer(Layer),
    ToggleBothClusters,
    Close,
    Explain(WhyQuestion),
    OpenRegion(RegionId),
    Submit(InputSubmission),
    /// Submit an action like a typed line. If it needs a value first, open its form in the palette.
    Prepare(MenuAction),
    StartOver,
    CheckOwnCluster,
    PageOnCluster,
    ShowBranches,
    Tour(TourMsg),
}

/// Where the visitor clicked, and so where a menu or a note opens.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MenuAnchor {
    /// The point of the click.
    pub point: Option<(i32, i32)>,
    /// The ID of the button that it opens at, if there is no point.
    pub button: Option<String>,
    /// The index of the cluster whose picture was clicked.
    pub cluster: usize,
}

/// A refusal or an explanation, shown in place of a menu's items.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MenuNote {
    /// The command that was refused, and the tool's answer.
    pub refused: Option<(String, String)>,
    pub text: String,
    /// The question of the note's *Why?* button.
    pub why: Option<WhyQuestion>,
    /// The index of the cluster that has refused, if the others have not done the same.
    pub cluster: Option<usize>,
}

impl MenuNote {
    pub fn plain(text: &str) -> MenuNote {
        MenuNote { text: text.to_owned(), ..MenuNote::default() }
    }

    /// The note for a console entry that refuses a click. It names no command to type: the page may
    /// have no console, and if it has one, the refusal stands there in full.
    pub(crate) fn from_refusal(entry: &ConsoleEntry, lang: Lang) -> MenuNote {
        let can_type_commands = false;
        MenuNote {
            refused: Some((entry.line.clone(), entry.text.clone())),
            text: entry.hint.map(|hint| hint.text(can_type_commands, lang)).unwrap_or_default(),
            why: entry.why,
            cluster: entry.cluster,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ContextMenu {
    /// `None` for the menu of the whole cluster.
    pub entity: Option<EntityRef>,
    pub title: String,
    /// The quick actions, or under "More" all actions by group.
    pub items: Rc<[MenuItem]>,
    pub place: MenuAnchor,
    pub note: Option<MenuNote>,
    /// The index of the highlighted item.
    pub highlighted: usize,
    /// The letters that were typed to find an item.
    typed: String,
}

#[derive(Clone, Debug, PartialEq)]
pub enum MenuItem {
    /// A quick action that fits the entity's state.
    Quick(QuickAction),
    Experiment(Experiment),
    /// Shows the failures that are no experiments, and their repairs.
    OtherFailures(Vec<QuickAction>, &'static str),
    /// The previously chosen action, in one zone.
    InZone(QuickAction),
    /// Opens the previously chosen action in the palette, to be edited.
    Edit(MenuAction, &'static str),
    /// Shows a Region enlarged.
    OpenRegion(RegionId, &'static str),
    /// Shows all actions.
    More(&'static str),
    /// One of the actions under "More".
    Action(MenuAction),
    /// Opens the menu of a related entity.
    Related(Option<EntityRef>, String),
    StartOver(&'static str),
    /// Leads to the page "Check your cluster".
    CheckOwnCluster(&'static str),
    /// Deals a drill on the run's cluster.
    PageOnCluster(&'static str),
    /// Opens the list of branches and bookmarks.
    Branches(&'static str),
    /// Returns to the tour, or opens a part of it.
    Tour(TourMsg, &'static str),
    /// Opens the menu of the picture's layers.
    Layers(&'static str),
    /// Shows or hides a layer.
    Layer {
        layer: Layer,
        label: &'static str,
        disabled_reason: Option<&'static str>,
    },
    /// Shows both clusters even while they look alike, or stops doing so.
    BothClusters(&'static str),
}

impl MenuItem {
    pub fn label(&self) -> &str {
        match self {
            MenuItem::Action(action) => &action.label,
            MenuItem::Quick(action) | MenuItem::InZone(action) => &action.label,
            MenuItem::Experiment(experiment) => &experiment.action.label,
            MenuItem::OtherFailures(_, label)
            | MenuItem::OpenRegion(_, label)
            | MenuItem::More(label)
            | MenuItem::StartOver(label)
            | MenuItem::CheckOwnCluster(label)
            | MenuItem::PageOnCluster(label)
            | MenuItem::Branches(label)
            | MenuItem::Tour(_, label)
            | MenuItem::Layers(label)
            | MenuItem::Layer { label, .. }
            | MenuItem::BothClusters(label)
            | MenuItem::Edit(_, label) => label,
            MenuItem::Related(_, name) => name,
        }
    }

    pub fn disabled_reason(&self) -> Option<&str> {
        match self {
            MenuItem::Action(action) => action.disabled_reason,
            MenuItem::Quick(action)
            | MenuItem::InZone(action)
            | MenuItem::Experiment(Experiment { action, .. }) => action.disabled_reason,
            MenuItem::Layer { disabled_reason, .. } => *disabled_reason,
            MenuItem::OtherFailures(..)
            | MenuItem::Edit(..)
            | MenuItem::OpenRegion(..)
            | MenuItem::More(_)
            | MenuItem::StartOver(_)
            | MenuItem::CheckOwnCluster(_)
            | MenuItem::PageOnCluster(_)
            | MenuItem::Branches(_)
            | MenuItem::Tour(..)
            | MenuItem::Layers(_)
            | MenuItem::BothClusters(_)
            | MenuItem::Related(..) => None,
        }
    }

    /// The item's command, if the visitor has to choose a zone for it first.
    pub fn request_needing_zone(&self) -> Option<&Request> {
        let request = match self {
            MenuItem::Quick(action) if action.requests.len() == 1 => &action.requests[0],
            MenuItem::Action(action) if action.disabled_reason.is_none() => &action.request,
            MenuItem::Quick(_)
            | MenuItem::Experiment(_)
            | MenuItem::OtherFailures(..)
            | MenuItem::Action(_)
            | MenuItem::InZone(_)
            | MenuItem::Edit(..)
            | MenuItem::OpenRegion(..)
            | MenuItem::More(_)
            | MenuItem::StartOver(_)
            | MenuItem::CheckOwnCluster(_)
            | MenuItem::PageOnCluster(_)
            | MenuItem::Branches(_)
            | MenuItem::Tour(..)
            | MenuItem::Layers(_)
            | MenuItem::Layer { .. }
            | MenuItem::BothClusters(_)
            | MenuItem::Related(..) => return None,
        };
        zones::names_zone(request).then_some(request)
    }
}

impl Overlays {
    /// Handles a message of the context menu, and returns what the rest of the page has to do.
    pub(crate) fn update_menu(&mut self, msg: MenuMsg, context: &OverlayContext) -> MenuRequest {
        let place = |point| MenuAnchor { point, button: None, cluster: context.cluster() };
        match (msg, &mut self.menu) {
            (MenuMsg::Open(entity, point), _) => {
                return self.open_menu(entity, place(point), context);
            }
            (MenuMsg::OpenForSelection, _) => {
                return self.open_menu(context.selected, place(None), context);
            }
            (MenuMsg::Explain(question), _) => return MenuRequest::Explain(question),
            (MenuMsg::Close, _) => return MenuRequest::Close,
            (MenuMsg::Choose(index), _) => return self.choose_item(index, context),
            (MenuMsg::MoveHighlight(movement), Some(menu)) => {
                menu.highlight(movement.apply(Some(menu.highlighted), menu.items.len()));
            }
            (MenuMsg::Highlight(index), Some(menu)) => menu.highlight(index),
            (MenuMsg::TypeAhead(letters), Some(menu)) => menu.type_ahead(&letters),
            (MenuMsg::MoveHighlight(_) | MenuMsg::Highlight(_) | MenuMsg::TypeAhead(_), None) => {}
        }
        MenuRequest::Redraw
    }

    /// Opens the menu of an entity with its quick actions, and asks for the entity to be selected.
    pub fn open_menu(
        &mut self,
        entity: Option<EntityRef>,
        place: MenuAnchor,
        context: &OverlayContext,
    ) -> MenuRequest {
        let view = context.view(place.cluster);
        let lang = context.lang;
        let mut quick_actions = Vec::new();
        if let Some(table) = context.ranges_table
            && let Some(region) = entity.and_then(EntityRef::region)
        {
            quick_actions = range_actions(view, region, table, context.allowed, lang);
        }
        for action in top_actions(view, entity, context.allowed, lang) {
            if quick_actions.iter().all(|earlier| earlier.requests != action.requests) {
                quick_actions.push(action);
            }
        }
        let mut items: Vec<MenuItem> = quick_actions.into_iter().map(MenuItem::Quick).collect();
        // Offer to enlarge the entity's Region, unless the picture shows it enlarged already.
        if let Some(region) = entity.and_then(EntityRef::region)
            && Some(region) != context.open_region
        {
            items.push(MenuItem::OpenRegion(region, lang.text("guide-open-region")));
        }
        // "More" is left out if it would list only related entities, and no action.
        if all_items(entity, context).iter().any(|item| matches!(item, MenuItem::Action(_))) {
            items.push(MenuItem::More(lang.text("guide-more")));
        }
        self.show_menu(entity, entity_name(view, entity, lang), items, place, lang);

        // An entity that is not selected yet becomes the selection.
        match entity {
            Some(entity) if Some(entity) != context.selected => MenuRequest::Select(entity),
            Some(_) | None => MenuRequest::Redraw,
        }
    }

    /// Opens the menu of a zone or of a card for several stores: their common quick actions, and a
    /// submenu for each store.
    pub(crate) fn open_group_menu(
        &mut self,
        stores: &[StoreId],
        place: MenuAnchor,
        context: &OverlayContext,
    ) {
        let view = context.view(place.cluster);
        let lang = context.lang;
        let quick_actions = store_group_actions(view, stores, context.allowed, lang);
        let mut items: Vec<MenuItem> = quick_actions.into_iter().map(MenuItem::Quick).collect();
        for &store in stores {
            items.push(MenuItem::Related(
                Some(EntityRef::Store(store)),
                zone_or_store_names(view, &[store], lang),
            ));
        }
        self.show_menu(None, zone_or_store_names(view, stores, lang), items, place, lang);
    }

    /// Opens a menu of just these quick actions.
    pub(crate) fn show_quick_actions(
        &mut self,
        title: &str,
        actions: Vec<QuickAction>,
        place: MenuAnchor,
        lang: Lang,
    ) {
        let items = actions.into_iter().map(MenuItem::Quick).collect();
        self.show_menu(None, title.into(), items, place, lang);
    }

    /// Opens a menu of experiments, which has the `others` under "More".
    pub(crate) fn show_experiments(
        &mut self,
        title: &str,
        experiments: Vec<Experiment>,
        mut others: Vec<QuickAction>,
        place: MenuAnchor,
        lang: Lang,
    ) {
        others.retain(|other| {
            experiments.iter().all(|experiment| experiment.action.label != other.label)
        });
        let mut items: Vec<MenuItem> = experiments.into_iter().map(MenuItem::Experiment).collect();
        if !others.is_empty() {
            items.push(MenuItem::OtherFailures(others, lang.text("guide-more")));
        }
        self.show_menu(None, title.into(), items, place, lang);
    }

    pub(crate) fn show_note(&mut self, title: String, note: MenuNote, place: MenuAnchor) {
        self.menu = Some(ContextMenu { title, place, note: Some(note), ..ContextMenu::default() });
    }

    /// Puts a sentence above the items of the open menu.
    pub(crate) fn explain_menu(&mut self, sentence: &str) {
        if let Some(menu) = &mut self.menu {
            menu.note = Some(MenuNote::plain(sentence));
        }
    }

    /// Shows a menu in place of any open overlay. An empty menu says that nothing can be done.
    pub(crate) fn show_menu(
        &mut self,
        entity: Option<EntityRef>,
        title: String,
        items: Vec<MenuItem>,
        place: MenuAnchor,
        lang: Lang,
    ) {
        self.palette = None;
        self.menu = Some(ContextMenu {
            entity,
            title,
            // A disabled item is listed with its reason, but not highlighted.
            highlighted: items
                .iter()
                .position(|item| item.disabled_reason().is_none())
                .unwrap_or_default(),
            note: items.is_empty().then(|| MenuNote::plain(lang.text("bar-nothing"))),
            items: items.into(),
            place,
            typed: String::new(),
        });
    }

    /// Returns a button's quick action for submission. If the action needs a zone, opens the menu
    /// of zones instead, and returns `None`.
    pub(crate) fn prepare_click(
        &mut self,
        action: QuickAction,
        place: MenuAnchor,
        context: &OverlayContext,
    ) -> Option<InputSubmission> {
        if self.ask_for_zone(&MenuItem::Quick(action.clone()), &place, context) {
            return None;
        }
        Some(InputSubmission::Click { requests: action.requests, only: Vec::new(), place })
    }

    /// Opens a menu with the item's action for each zone, if the item needs a zone. Returns whether
    /// that menu was opened.
    fn ask_for_zone(
        &mut self,
        item: &MenuItem,
        place: &MenuAnchor,
        context: &OverlayContext,
    ) -> bool {
        let lang = context.lang;
        let Some(request) = item.request_needing_zone() else { return false };
        let Some(per_zone) = zones::actions_by_zone(context.view(place.cluster), request, lang)
        else {
            return false;
        };
        let mut items: Vec<MenuItem> = per_zone.into_iter().map(MenuItem::InZone).collect();
        // Only the lab has the palette, in which the command can be edited instead.
        if context.is_lab
            && let MenuItem::Action(action) = item
        {
            items.push(MenuItem::Edit(action.clone(), lang.text("zone-edit")));
        }
        let title = item.label().trim_end_matches('…').to_owned();
        self.show_menu(None, title, items, place.clone(), lang);
        true
    }

    /// Chooses the open menu's item at `index`, or else the highlighted one.
    fn choose_item(&mut self, index: Option<usize>, context: &OverlayContext) -> MenuRequest {
        let Some(menu) = &self.menu else { return MenuRequest::Ignore };
        // Another run with fewer clusters may have been opened since.
        if menu.place.cluster >= context.frame.clusters.len() {
            return MenuRequest::Ignore;
        }
        let Some(item) = menu.items.get(index.unwrap_or(menu.highlighted)).cloned() else {
            return MenuRequest::Ignore;
        };
        let ContextMenu { entity, title, place, .. } = menu.clone();
        // An action that needs a zone first leads to a menu of the zones.
        if self.ask_for_zone(&item, &place, context) {
            return MenuRequest::Redraw;
        }

        match item {
            _ if item.disabled_reason().is_some() => MenuRequest::Redraw,
            MenuItem::OtherFailures(actions, _) => {
                self.show_quick_actions(&title, actions, place, context.lang);
                MenuRequest::Redraw
            }
            MenuItem::Quick(action)
            | MenuItem::InZone(action)
            | MenuItem::Experiment(Experiment { action, .. }) => {
                // An action for a single cluster goes to the one whose picture was clicked.
                let only =
                    if action.only_cluster.is_some() { vec![place.cluster] } else { Vec::new() };
                MenuRequest::Submit(InputSubmission::Click {
                    requests: action.requests,
                    only,
                    place,
                })
            }
            MenuItem::OpenRegion(region, _) => MenuRequest::OpenRegion(region),
            MenuItem::StartOver(_) => MenuRequest::StartOver,
            MenuItem::CheckOwnCluster(_) => MenuRequest::CheckOwnCluster,
            MenuItem::PageOnCluster(_) => MenuRequest::PageOnCluster,
            MenuItem::Branches(_) => MenuRequest::ShowBranches,
            MenuItem::Tour(msg, _) => MenuRequest::Tour(msg),
            MenuItem::Layers(_) => MenuRequest::ShowLayers(place),
            MenuItem::Layer { layer, .. } => MenuRequest::ToggleLayer(layer),
            MenuItem::BothClusters(_) => MenuRequest::ToggleBothClusters,
            MenuItem::More(_) => {
                self.show_menu(entity, title, all_items(entity, context), place, context.lang);
                MenuRequest::Redraw
            }
            MenuItem::Related(other, _) => self.open_menu(other, place, context),
            MenuItem::Action(action) if runs_as_click(&action, context) => {
                let requests = vec![action.request];
                MenuRequest::Submit(InputSubmission::Click { requests, only: Vec::new(), place })
            }
            MenuItem::Action(action) | MenuItem::Edit(action, _) => MenuRequest::Prepare(action),
        }
    }
}

/// Whether choosing an action submits it directly, as a click. That is not so for queries and
/// waits, which go through the console, or for an action whose value the lab lets the visitor edit.
fn runs_as_click(action: &MenuAction, context: &OverlayContext) -> bool {
    let asks_for_value = context.is_lab && action.edit.is_some();
    let changes_cluster = ActionKind::from_request(&action.request).is_some();
    changes_cluster && !asks_for_value
}

/// The items under "More": all allowed actions on an entity, then the menus of related entities.
fn all_items(entity: Option<EntityRef>, context: &OverlayContext) -> Vec<MenuItem> {
    let mut items = Vec::new();
    for mut action in context.actions_on(entity) {
        let is_allowed = match ActionKind::from_request(&action.request) {
            Some(kind) => context.allowed.contains(kind),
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
        items.push(MenuItem::Action(action));
    }

    let view = context.view(0);
    for other in related_entities(entity, view) {
        items.push(MenuItem::Related(other, entity_name(view, other, context.lang)));
    }
    items
}

/// The entities to whose menus the menu of `entity` leads. `None` stands for the whole cluster.
fn related_entities(entity: Option<EntityRef>, view: &ClusterView) -> Vec<Option<EntityRef>> {
    let mut related = Vec::new();
    if let Some(EntityRef::Peer(region, store)) = entity {
        related.extend([Some(EntityRef::Region(region)), Some(EntityRef::Store(store))]);
    }
    if let Some(table) = entity.and_then(EntityRef::region).and_then(|id| table_of(id, view)) {
        related.push(Some(EntityRef::Table(table)));
    }
    // Every menu leads to those of PD and of the whole cluster, except to itself.
    related.extend([Some(EntityRef::Pd), None].into_iter().filter(|other| *other != entity));
    related
}

/// The table whose rows a Region holds, if any.
fn table_of(region: RegionId, view: &ClusterView) -> Option<sim::TableId> {
    let name = view.matrix.row(region)?.table.as_ref()?;
    view.tables.iter().find(|table| table.name == *name).map(|table| table.id)
}

impl ContextMenu {
    fn highlight(&mut self, index: usize) {
        self.highlighted = index.min(self.items.len().saturating_sub(1));
        self.typed.clear();
    }

    /// Highlights the next item whose label begins with everything typed so far. If there is none,
    /// starts a new search with just these `letters`.
    fn type_ahead(&mut self, letters: &str) {
        self.typed.push_str(&letters.to_ascii_lowercase());
        let mut matching = self.find_typed(self.highlighted);
        if matching.is_none() {
            self.typed = letters.to_ascii_lowercase();
            matching = self.find_typed(self.highlighted + 1);
        }
        self.highlighted = matching.unwrap_or(self.highlighted);
    }

    /// The first item from `start` on, wrapping around, whose label begins with the typed letters.
    fn find_typed(&self, start: usize) -> Option<usize> {
        let length = self.items.len();
        (0..length)
            .map(|offset| (start + offset) % length)
            .find(|index| self.items[*index].label().to_ascii_lowercase().starts_with(&self.typed))
    }
}
