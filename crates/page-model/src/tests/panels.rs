//! The tabs of the side panel, and the drawer.

use super::*;
use crate::choices::drawer::{DrawerMsg, DrawerTab};
use crate::choices::menu::{MenuItem, MenuMsg};

#[test]
fn why_is_a_tab_that_outlasts_a_selection_and_closes_with_the_lab() {
    let mut model = page();
    send(&mut model, Msg::SidePanel(SidePanelMsg::OpenWhy));
    send(&mut model, Msg::Select(Some(EntityRef::Pd)));
    assert_eq!(model.state().open_tab(), PanelTab::Why);

    send(&mut model, ScreenMsg::Escape.into());
    assert_eq!(model.state().open_tab(), PanelTab::Inspector(Tab::Pd));
    assert!(!model.shown.panel().inspector.blocks.is_empty());

    send(&mut model, Msg::SidePanel(SidePanelMsg::AskNarrator));
    assert!(model.choices.panel.shows_why());
    send(&mut model, ScreenMsg::ToggleLab.into());
    assert!(!model.choices.panel.shows_why());
}

#[test]
fn a_scenario_opens_on_its_steps_or_else_on_the_events() {
    let mut model = page();
    send(&mut model, Msg::OpenScenario(library::PLAYGROUND.into()));
    assert_eq!(model.state().open_tab(), PanelTab::Inspector(Tab::Story));

    send(&mut model, Msg::SidePanel(SidePanelMsg::Open(Tab::Pd)));
    send(&mut model, Msg::OpenScenario("pd-9624".into()));
    assert_eq!(model.state().open_tab(), PanelTab::Steps);
}

#[test]
fn the_drawer_opens_for_each_typed_line_and_not_for_a_click() {
    let mut model = page();
    let switch = view::picture::ClickTarget::parse("switch:5").expect("it names a switch");
    send(&mut model, ScreenMsg::ClickPicture(switch, 0, None).into());
    assert!(!model.choices.console.entries.is_empty());
    assert_eq!(model.choices.drawer.tab, None);

    for line in ["pd-ctl store", "nonsense"] {
        send(&mut model, Msg::Drawer(DrawerMsg::Fold));
        type_line(&mut model, line);
        assert_eq!(model.choices.drawer.tab, Some(DrawerTab::Console), "{line}");
    }

    assert!(model.shown.panel().logs.is_empty());
    send(&mut model, Msg::Drawer(DrawerMsg::Open(DrawerTab::Log)));
    assert_eq!(model.shown.panel().logs.len(), 2);
}

#[test]
fn more_ends_with_start_over() {
    let mut model = played(20);
    send(&mut model, Msg::Guide(GuideMsg::ClickButton("action:more".into(), None)));
    let items = model.choices.overlays.menu.clone().expect("More opens a menu").items;
    assert_eq!(items.last(), Some(&MenuItem::StartOver("Start over")));

    send(&mut model, MenuMsg::Choose(Some(items.len() - 1)).into());
    assert_eq!(model.runs.run().now(), Millis::ZERO);
}
