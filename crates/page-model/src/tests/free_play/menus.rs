//! What free play keeps out of sight: the controls under More, a needless unsafe recovery, and PD's
//! rare settings.

use view::scene::Layer;

use super::*;
use crate::choices::tour::TourMsg;
use crate::choices::viewing::ViewMsg;

fn note(visitor: &Visitor) -> &str {
    let menu = visitor.model.choices.overlays.menu.as_ref();
    menu.and_then(|menu| menu.note.as_ref()).map_or("", |note| &note.text)
}

fn action_count(visitor: &Visitor) -> usize {
    visitor.model.runs.on_screen().actions().list.len()
}

#[test]
fn unsafe_recovery_first_says_that_nothing_needs_it() {
    let mut visitor = after(&[]);
    visitor.click("Unsafe recovery");
    assert!(note(&visitor).contains("nothing needs unsafe recovery"), "{}", note(&visitor));
    assert_eq!(visitor.menu_labels(), [""; 0], "no store is stopped");

    visitor.act("switch 1");
    visitor.click("Unsafe recovery");
    assert!(note(&visitor).contains("nothing needs unsafe recovery"), "{}", note(&visitor));
    assert_eq!(action_count(&visitor), 1);

    visitor.choose("Run unsafe recovery anyway");
    visitor.watch();
    assert!(visitor.transcript.contains("Unsafe recovery has finished"), "{}", visitor.transcript);
}

#[test]
fn unsafe_recovery_takes_one_click_as_soon_as_a_majority_is_lost() {
    let mut visitor = after(&["switch 1"]);
    visitor.click("switch 2");
    frame(&mut visitor.model);
    visitor.click("Unsafe recovery");
    assert_eq!(visitor.model.choices.overlays.menu, None);

    visitor.watch();
    assert!(visitor.transcript.contains("makes the survivor"), "{}", visitor.transcript);
}

#[test]
fn pds_menu_begins_with_the_repair_that_fits() {
    for (lines, first) in [
        (&["switch 1"][..], "Stop PD"),
        (&["switch 1", "switch 2"], "Run unsafe recovery"),
        // A recovery needs a survivor.
        (&["switch 1", "switch 2", "switch 5"], "Stop PD"),
        (&["switch 1", "switch 2", "type stop pd 3"], "Start pd-3"),
        (&["type lose pd machine 1,2"], "Rebuild PD from its surviving member"),
    ] {
        let mut visitor = after(lines);
        visitor.click("PD");
        assert_eq!(visitor.menu_labels()[0], first, "after {lines:?}");
    }
}

#[test]
fn pds_full_menu_begins_with_its_repairs_and_has_no_limits_or_merge_settings() {
    let mut visitor = after(&[]);
    visitor.click("PD");
    visitor.choose("More");
    let repairs = [
        "command-start-pd",
        "command-start-pd-member",
        "command-force-new-cluster",
        "command-pd-recover",
        "command-pd-rebuild",
    ];
    assert_eq!(visitor.menu_labels()[..5], repairs.map(|key| Lang::En.text(key)));

    for action in visitor.model.overlay_context().actions_on(Some(EntityRef::Pd)) {
        let line = action.request.to_string();
        assert!(!line.contains("limit") && !line.contains("merge"), "{line}");
    }
}

#[test]
fn the_layers_are_under_more_and_their_menu_stays_open() {
    let mut visitor = after(&[]);
    visitor.click("More");
    visitor.choose("Layers");
    visitor.choose("Disks");
    visitor.choose("Releases side by side");
    assert!(visitor.model.shown.focus().scene.layers.has(Layer::Disks));
    assert_eq!(visitor.model.shown.focus().panels, [0, 1]);

    // Key ranges have no layers, but two sides.
    send(&mut visitor.model, ViewMsg::KeyRanges.into());
    visitor.click("More");
    visitor.choose("Layers");
    let menu = visitor.model.choices.overlays.menu.as_ref().expect("it is open");
    let enabled = menu.items.iter().filter(|item| item.disabled_reason().is_none());
    assert_eq!(enabled.map(|item| item.label()).collect::<Vec<_>>(), ["Releases side by side"]);
}

#[test]
fn more_leads_back_to_the_tour_only_from_free_play() {
    let mut visitor = after(&["switch 1", "More > Back to the tour"]);
    assert!(visitor.model.state().is_on_tour());

    visitor.click("More");
    assert!(!visitor.menu_labels().contains(&"Back to the tour".to_owned()));
    send(&mut visitor.model, TourMsg::Leave.into());
    visitor.click("More");
    assert!(visitor.menu_labels().contains(&"Back to the tour".to_owned()));
}
