//! The context menus of the cluster's parts. [`actions`] turns the families' tables into the items
//! for one store, Region or table, which a [`MenuContext`] describes.

use std::ops::Range;

use sim::{RegionId, StoreId};
use text::Lang;

use crate::grammar::menu_item::MenuItemSpec;
use crate::grammar::pattern::ArgWord;
use crate::line::catalog::{OFFERS, patterns};
use crate::request::Request;

pub use crate::grammar::menu_context::{
    ClusterFacts, MenuContext, RegionFacts, StoreFacts, TableFacts,
};
pub use crate::grammar::menu_item::{Care, EditedArgument, MenuGroup, MenuKind};

/// A menu item, with its request filled in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MenuAction {
    pub group: MenuGroup,
    pub label: String,
    pub request: Request,
    /// The argument that the user is asked to change before the request is carried out.
    pub edit: Option<EditedArgument>,
    /// Whether it destroys what cannot be restored.
    pub care: Care,
    /// Why the item is disabled now, if it is.
    pub disabled_reason: Option<&'static str>,
}

/// The items of one kind of menu, for the part of the cluster that `ctx` describes.
pub fn actions(menu: MenuKind, ctx: &MenuContext<'_>, lang: Lang) -> Vec<MenuAction> {
    let offers = OFFERS.iter().flat_map(|table| table.iter());
    let of_menu = offers.filter(|offer| offer.menus.contains(&menu));
    of_menu.filter_map(|offer| offer.to_action(ctx, lang)).collect()
}

impl MenuItemSpec {
    /// The menu item for `ctx`. `None` if the cluster lacks something that the request needs.
    fn to_action(&self, ctx: &MenuContext<'_>, lang: Lang) -> Option<MenuAction> {
        let request = (self.make_request)(ctx)?;

        // The label may have placeholders for the store and the neighbour. A menu that lacks one of
        // them has no such label, so the fallback ID 0 is never shown.
        let store = ctx.store.map_or(StoreId(0), |store| store.id);
        let neighbour = ctx.neighbour.unwrap_or(RegionId(0));
        let mut label = ctx
            .cluster
            .hosts
            .naming(lang)
            .format(self.label, &[("store", &store), ("neighbour", &neighbour)]);
        // As in other menus, an ellipsis says that the item asks for more input.
        if self.edit.is_some() {
            label.push('…');
        }

        let disabled_reason = (self.when)(ctx).map(|key| lang.text(key));
        let MenuItemSpec { group, edit, care, .. } = *self;
        Some(MenuAction { group, label, request, edit, care, disabled_reason })
    }
}

impl MenuAction {
    /// The byte range in `line`, the printed request, that the console selects for the user to
    /// overwrite. `None` if the action has no argument to edit.
    pub fn edited_part(&self, line: &str) -> Option<Range<usize>> {
        let words: Vec<&str> = line.split(' ').collect();
        // The user's names change no word's position, except that `display` gains the cluster's.
        let with_ids = self.request.to_string();
        let with_ids: Vec<&str> = with_ids.split(' ').collect();
        let index = self.edited_word(&with_ids)? + words.len().saturating_sub(with_ids.len());
        let word = words.get(index)?;
        let word_start: usize = words[..index].iter().map(|earlier| earlier.len() + 1).sum();

        // Of `--state=Up` or `zone=z1`, only the value is selected; and never SQL's final `;`.
        let value = word.rsplit('=').next().unwrap_or(word);
        let start = word_start + word.len() - value.len();
        Some(start..start + value.trim_end_matches(';').len())
    }

    /// The index of the argument to edit among the `words` of the printed request.
    fn edited_word(&self, words: &[&str]) -> Option<usize> {
        let edit = self.edit?;
        let syntax = self.request.syntax()?;
        let pattern = patterns().iter().find(|pattern| pattern.syntax == syntax)?;

        // The command's argument pattern does not include a leading `pd-ctl`.
        let skipped = usize::from(words.first() == Some(&"pd-ctl"));
        let words = &words[skipped..];
        let matched: Vec<&ArgWord> = pattern.match_words(words)?;
        let index = match edit {
            EditedArgument::First(slot) => matched.iter().position(|arg| arg.has_slot(slot))?,
            EditedArgument::Last(slot) => matched.iter().rposition(|arg| arg.has_slot(slot))?,
            EditedArgument::Choice => matched.iter().position(|arg| arg.alternatives.len() > 1)?,
            EditedArgument::After(key) => words.iter().position(|word| *word == key)? + 1,
        };
        Some(skipped + index)
    }
}
