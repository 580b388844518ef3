//! A run warns for as long as it plays a withdrawn cure, however it was opened.

use super::tab::{MemoryArea, Tab};
use super::*;

fn warning_count(tab: &Tab) -> usize {
    tab.model.runs.on_screen().played_withdrawals().len()
}

#[test]
fn the_warning_of_a_file_survives_a_reload_and_storage() {
    let shared = MemoryArea::default();
    let mut tab = Tab::new(&shared);
    tab.paste(include_str!("../../../../tests/compat/bf3e6be5/cure-live-store-tombstone.scn"));
    assert_eq!(warning_count(&tab), 1);
    assert_eq!(warning_count(&tab.reloaded()), 1);

    let mut other = Tab::new(&shared);
    assert_eq!(warning_count(&other), 0);
    other.switch(tab.model.runs.current.number);
    assert_eq!(warning_count(&other), 1);
}

#[test]
fn the_warning_comes_and_goes_with_the_played_cure() {
    let mut tab = Tab::new(&MemoryArea::default());
    tab.paste("?incident=tikv-9590&rev=2&at=1800000");
    assert_eq!(warning_count(&tab), 0);

    let upgrade = tab.model.runs.run().scenario().steps.len() - 1;
    tab.send(Msg::PlayStep(Some(upgrade)));
    assert_eq!(warning_count(&tab), 1);
    tab.send(Msg::Exercise(ExerciseMsg::BackToStart));
    assert_eq!(warning_count(&tab), 0);
}
