//! The overlays: the context menu and the command palette. At most one of them is open. They get an
//! [`OverlayContext`], and return a request where the rest of the page has to act.

use std::rc::Rc;

use scenario::{ClusterTarget, NodeNames};
use sim::{RegionId, TableId};
use view::control::actions::{MenuAction, merged_actions};
use view::guide::AllowedActions;
use view::state::timeline::Frame;
use view::{ClusterView, EntityRef, Lang};

use super::action::InputSubmission;
use super::console::completion_names;
use super::menu::{ContextMenu, MenuMsg};
use super::palette::{Palette, PaletteMsg};
use crate::messages::Msg;

#[derive(Clone, Debug, PartialEq)]
pub enum OverlayMsg {
    Menu(MenuMsg),
    Palette(PaletteMsg),
}

/// A move of the highlight in a list, as the arrow keys, Home and End make it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HighlightMove {
    Next,
    Previous,
    First,
    Last,
}

impl HighlightMove {
    /// The index that this move reaches in a list of `length` items, wrapping around at both ends.
    /// `current` is `None` if no item is highlighted yet.
    pub(crate) fn apply(self, current: Option<usize>, length: usize) -> usize {
        match (self, current) {
            (HighlightMove::Next, Some(index)) if index + 1 < length => index + 1,
            (HighlightMove::Next | HighlightMove::First, _) => 0,
            (HighlightMove::Previous, Some(index)) if index > 0 => index - 1,
            (HighlightMove::Previous | HighlightMove::Last, _) => length.saturating_sub(1),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Overlays {
    pub menu: Option<ContextMenu>,
    pub palette: Option<Palette>,
    /// The keys of the entries that were last chosen in the palette, newest first.
    pub recent: Vec<String>,
}

/// The context that the menus and the palette need from the rest of the page.
pub struct OverlayContext {
    /// The views of all clusters at the shown moment.
    pub frame: Rc<Frame>,
    /// The clusters that commands go to.
    pub target: ClusterTarget,
    /// The names with which commands are shown and typed.
    pub names: NodeNames,
    pub selected: Option<EntityRef>,
    /// The Region that the picture shows enlarged.
    pub(crate) open_region: Option<RegionId>,
    /// The table whose key ranges the picture shows.
    pub(crate) ranges_table: Option<TableId>,
    pub allowed: AllowedActions,
    pub is_lab: bool,
    pub lang: Lang,
}

impl OverlayContext {
    pub fn view(&self, cluster: usize) -> &ClusterView {
        &self.frame.clusters[cluster]
    }

    /// The index of the first cluster that commands go to.
    pub fn cluster(&self) -> usize {
        self.target.first_index()
    }

    /// The views of the clusters that commands go to.
    pub(crate) fn targeted_views(&self) -> Vec<&ClusterView> {
        match self.target {
            ClusterTarget::All => self.frame.clusters.iter().collect(),
            ClusterTarget::One(cluster) => vec![self.view(cluster)],
        }
    }

    /// All actions on an entity in the targeted clusters. `None` stands for the whole cluster.
    pub(crate) fn actions_on(&self, entity: Option<EntityRef>) -> Vec<MenuAction> {
        merged_actions(&self.targeted_views(), entity, self.lang)
    }
}

impl Overlays {
    /// The message that builds the open overlay again, such as after a change of language.
    pub(crate) fn rebuild_msg(&self) -> Option<Msg> {
        if let Some(menu) = &self.menu {
            return Some(MenuMsg::Open(menu.entity, menu.place.point).into());
        }
        Some(PaletteMsg::Input(self.palette.as_ref()?.typed.clone()).into())
    }

    /// Returns an action's request for submission. If the visitor has to fill in a value first,
    /// opens its line in the palette instead, and returns `None`.
    pub(crate) fn prepare_request(
        &mut self,
        action: MenuAction,
        context: &OverlayContext,
    ) -> Option<InputSubmission> {
        let line = context.names.print(&action.request);
        let Some(part) = action.edited_part(&line) else {
            return Some(InputSubmission::Request(action.request));
        };
        let names = completion_names(context.view(0));
        self.palette = Some(Palette::with_form(action.label, line, part, &names));
        None
    }
}
