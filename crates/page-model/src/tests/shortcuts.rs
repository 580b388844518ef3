//! The list of keys names only those that work on the page that shows it.

use super::tour::front_page;
use super::*;

fn listed_keys(model: &Model, is_full_screen: bool) -> Vec<&'static str> {
    let rows = model.state().listed_shortcuts(is_full_screen);
    rows.into_iter().flat_map(|row| row.keys).collect()
}

/// The keys that the lab lists, and this page does not.
fn unlisted_keys(model: &Model, is_full_screen: bool) -> Vec<&'static str> {
    let listed = listed_keys(model, is_full_screen);
    let mut keys = listed_keys(&page(), false);
    keys.retain(|key| !listed.contains(key));
    keys
}

#[test]
fn the_lab_lists_every_shortcut() {
    let rows = page().state().listed_shortcuts(false);
    assert_eq!((rows.len(), listed_keys(&page(), false).len()), (18, 26), "{rows:?}");
}

#[test]
fn the_front_page_lists_the_keys_that_scroll_only_in_full_screen() {
    let model = front_page();
    assert_eq!(unlisted_keys(&model, false), ["Home", "End", "PageDown", "↑", "↓", "PageUp"]);
    assert_eq!(unlisted_keys(&model, true), [""; 0]);
}

#[test]
fn an_embed_does_not_list_the_keys_that_it_ignores_or_that_leave_it() {
    let mut model = page();
    model.choices.mode = LayoutMode::Embed;
    assert_eq!(unlisted_keys(&model, false), ["N", "PageDown", "B", "H", "PageUp"]);
}

#[test]
fn a_drill_lists_only_the_keys_of_its_clock() {
    let model = classroom::opened("?ticket=7", "");
    assert_eq!(listed_keys(&model, false), ["Space", "1", "…", "8", "Esc", "?", "Tab"]);
}
