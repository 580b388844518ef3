//! The rows of the menus: each [`MenuItemSpec`] says in which menus a command is offered, when it
//! is enabled, and how its request is filled in.

use sim::Command;
use text::Lang;

use crate::grammar::menu_context::MenuContext;
use crate::grammar::pattern::Slot;
use crate::request::Request;
use crate::request::query::Query;
use crate::request::wait::{Condition, DEFAULT_LIMIT_MS, Wait};

/// An argument of a menu item's command line, for which the item only has an example value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditedArgument {
    /// The first word that fills this slot of the command's pattern.
    First(Slot),
    /// The last word that fills this slot.
    Last(Slot),
    /// The first word for which the pattern has alternatives, such as `true|false`.
    Choice,
    /// The word after this key of an inline file, whose content the pattern does not describe.
    After(&'static str),
}

/// Whether an action destroys what cannot be restored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Care {
    Ordinary,
    /// It destroys data, or PD's record of a store.
    Dangerous,
}

/// The topic of an action. Menus keep the actions of a group together, in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MenuGroup {
    /// The commands that bring PD back after a failure.
    PdRepair,
    /// Processes, disks and clocks.
    Process,
    /// Replicas of a Region or a table.
    Replicas,
    Ranges,
    Network,
    /// PD's schedulers, settings and store records.
    Pd,
    /// Tables and the clients that use them.
    Table,
    /// Queries.
    Inspect,
    /// Waits, which let simulated time pass.
    Wait,
}

impl MenuGroup {
    /// The heading above its actions.
    pub fn title(self, lang: Lang) -> &'static str {
        match self {
            MenuGroup::PdRepair => lang.text("menu-pd-repair"),
            MenuGroup::Process => lang.text("menu-process"),
            MenuGroup::Replicas => lang.text("menu-replicas"),
            MenuGroup::Ranges => lang.text("menu-ranges"),
            MenuGroup::Network => lang.text("menu-network"),
            MenuGroup::Pd => lang.text("menu-pd"),
            MenuGroup::Table => lang.text("menu-table"),
            MenuGroup::Inspect => lang.text("menu-look"),
            MenuGroup::Wait => lang.text("menu-wait"),
        }
    }
}

/// The part of the cluster whose menu an item is in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MenuKind {
    Cluster,
    Pd,
    Store,
    Region,
    /// A Region's menu, once for each neighbouring Region.
    Neighbour,
    /// A Region's menu, once for each store; and the menu of a Region on a store.
    Replica,
    /// The menu of a Region on a store.
    Peer,
    Table,
}

/// The definition of a menu item: a row of a family's table.
pub(crate) struct MenuItemSpec {
    pub(crate) menus: &'static [MenuKind],
    pub(crate) group: MenuGroup,
    /// The key of its label. `{ $store }` and `{ $neighbour }` may stand in the text.
    pub(crate) label: &'static str,
    pub(crate) when: DisabledReasonFn,
    /// The command; `None` where the cluster lacks what it needs.
    pub(crate) make_request: fn(&MenuContext<'_>) -> Option<Request>,
    pub(crate) edit: Option<EditedArgument>,
    pub(crate) care: Care,
}

/// Defines a menu item that is in `menus`, under the heading of `group`. `label` is a text key, and
/// `when` says why the item is disabled, if it is.
pub(crate) const fn offer(
    menus: &'static [MenuKind],
    group: MenuGroup,
    label: &'static str,
    when: DisabledReasonFn,
    make_request: fn(&MenuContext<'_>) -> Option<Request>,
) -> MenuItemSpec {
    MenuItemSpec { menus, group, label, when, make_request, edit: None, care: Care::Ordinary }
}

impl MenuItemSpec {
    /// Lets the user edit the first argument that fills `slot` before the command is carried out.
    pub(crate) const fn edit(self, slot: Slot) -> MenuItemSpec {
        MenuItemSpec { edit: Some(EditedArgument::First(slot)), ..self }
    }

    /// Like [`Self::edit`], for the last argument that fills `slot`.
    pub(crate) const fn edit_last(self, slot: Slot) -> MenuItemSpec {
        MenuItemSpec { edit: Some(EditedArgument::Last(slot)), ..self }
    }

    /// Like [`Self::edit`], for the argument that is a choice of keywords.
    pub(crate) const fn edit_choice(self) -> MenuItemSpec {
        MenuItemSpec { edit: Some(EditedArgument::Choice), ..self }
    }

    /// Like [`Self::edit`], for the value of `key` in the command's inline file.
    pub(crate) const fn edit_after(self, key: &'static str) -> MenuItemSpec {
        MenuItemSpec { edit: Some(EditedArgument::After(key)), ..self }
    }

    /// The action destroys what cannot be restored.
    pub(crate) const fn dangerous(self) -> MenuItemSpec {
        MenuItemSpec { care: Care::Dangerous, ..self }
    }
}

/// Wraps a command as a menu item's request.
pub(crate) fn run(command: impl Into<Command>) -> Option<Request> {
    Some(Request::Command(command.into()))
}

/// Wraps a query as a menu item's request.
pub(crate) fn show(query: Query) -> Option<Request> {
    Some(Request::Query(query))
}

/// Offers to wait for a condition.
pub(crate) fn until(condition: Condition) -> Option<Request> {
    Some(Request::Wait(Wait::Until { condition, at_most_ms: DEFAULT_LIMIT_MS }))
}

/// Returns the text key of the reason why a menu item is disabled, or `None` if it is enabled.
pub(crate) type DisabledReasonFn = fn(&MenuContext<'_>) -> Option<&'static str>;
