//! A command that names a zone runs only after the zone was chosen.

use sim::StoreId;

use super::*;
use crate::choices::menu::{MenuItem, MenuMsg};

fn playground() -> Model {
    let scenario = library::load("own-cluster").expect("it is in the library");
    let mut model = Model::new(scenario, &[Release::V8_5_8]);
    model.choices.mode = LayoutMode::Playground;
    replay(&mut model);
    model
}

fn items(model: &Model) -> Rc<[MenuItem]> {
    model.choices.overlays.menu.as_ref().expect("a menu is open").items.clone()
}

fn choose(model: &mut Model, is_it: impl Fn(&MenuItem) -> bool) {
    let at = items(model).iter().position(is_it).expect("the menu has the item");
    send(model, MenuMsg::Choose(Some(at)).into());
}

#[test]
fn a_store_is_added_to_the_chosen_zone_and_another_is_moved_there() {
    let mut model = playground();
    let zone = |model: &Model, id| {
        model.runs.cluster_view(0).matrix.store(StoreId(id)).map(|it| it.zone.clone())
    };
    send(&mut model, MenuMsg::Open(None, None).into());
    choose(&mut model, |item| item.request_needing_zone().is_some());
    let labels: Vec<_> = items(&model).iter().map(|item| item.label().to_owned()).collect();
    assert_eq!(labels, ["Zone z1", "Zone z2", "Zone z3", "A new zone, z4"]);
    assert!(model.runs.run().record().inputs.is_empty(), "nothing has run yet");
    choose(&mut model, |item| item.label().ends_with("z4"));
    assert_eq!(zone(&model, 5).as_deref(), Some("z4"));

    send(&mut model, MenuMsg::Open(Some(EntityRef::Store(StoreId(2))), None).into());
    choose(&mut model, |item| matches!(item, MenuItem::More(_)));
    choose(&mut model, |item| item.request_needing_zone().is_some());
    choose(&mut model, |item| item.label() == "Zone z4");
    assert_eq!(zone(&model, 2).as_deref(), Some("z4"));
}

#[test]
fn no_item_runs_the_zone_of_its_example() {
    let model = playground();
    let things = [None, Some(EntityRef::Pd), Some(EntityRef::Store(StoreId(1)))];
    let actions = things.into_iter().flat_map(|thing| model.overlay_context().actions_on(thing));
    let with_zone: Vec<_> = actions.filter(|it| it.request.to_string().contains("z1")).collect();
    assert!(with_zone.len() >= 4, "{with_zone:?}");
    for action in with_zone {
        assert!(
            MenuItem::Action(action.clone()).request_needing_zone().is_some(),
            "{}",
            action.request
        );
    }
}
