//! The menus, the palette and the console, by their messages.

use sim::StoreId;
use view::control::actions::Care;

use super::*;
use crate::choices::menu::{MenuItem, MenuMsg};
use crate::choices::overlays::HighlightMove;
use crate::choices::palette::PaletteMsg;

fn model() -> Model {
    let scenario = library::load("tikv-18440").expect("it is in the library");
    let releases = scenario.releases;
    Model::new(scenario, &releases)
}

/// Sends a message and what it leads to.
fn send(model: &mut Model, msg: impl Into<Msg>) -> Vec<Effect> {
    let mut effects = model.update(msg.into()).effects;
    for effect in effects.clone() {
        if let Effect::Send(msg) = effect {
            effects.extend(send(model, msg));
        }
    }
    effects
}

fn store(id: u64) -> Option<EntityRef> {
    Some(EntityRef::Store(StoreId(id)))
}

/// Opens a menu, and its last item, "More".
fn open_more(model: &mut Model, thing: Option<EntityRef>) {
    send(model, MenuMsg::Open(thing, None));
    send(model, MenuMsg::MoveHighlight(HighlightMove::Last));
    send(model, MenuMsg::Choose(None));
}

fn lanes_stopped(model: &Model) -> usize {
    let lanes = &model.runs.cluster_view(0).matrix.stores;
    lanes.iter().filter(|lane| lane.is_stopped()).count()
}

#[test]
fn an_item_of_the_menu_is_carried_out_as_its_line_in_all_targeted_clusters() {
    let mut model = model();
    send(&mut model, MenuMsg::Open(store(5), Some((10, 10))));
    assert_eq!(model.choices.selected(), store(5), "what the menu is of is held");
    let menu = model.choices.overlays.menu.clone().expect("it is open");
    let Some(MenuItem::Quick(first)) = menu.items.first() else { panic!("an action comes first") };
    assert_eq!(first.requests[0].to_string(), "stop store 5");
    let effects = send(&mut model, MenuMsg::Choose(None));
    assert_eq!(model.choices.overlays.menu, None);
    let issued = model.runs.run().issued().last().expect("it was carried out");
    assert_eq!(issued.request.to_string(), "stop store 5");
    assert_eq!(issued.outcomes.iter().flatten().count(), 2, "in both clusters");
    assert!(
        effects.contains(&Effect::PersistValue(
            StoredValue::ConsoleHistory,
            "stop store 5".to_owned()
        ))
    );
    model.update(Msg::Seek(SeekTarget::Step(StepUnit::Event, TimeDirection::Forward)));
    assert_eq!(lanes_stopped(&model), 1);
    // The console's history has it.
    model.update(Msg::Console(ConsoleMsg::Older));
    assert_eq!(model.choices.console.line, "stop store 5");
}

#[test]
fn a_line_for_one_cluster_is_carried_out_there_alone() {
    let mut model = model();
    model.update(Msg::Console(ConsoleMsg::SetTarget(ClusterTarget::One(1))));
    send(&mut model, MenuMsg::Open(store(5), None));
    send(&mut model, MenuMsg::Choose(None));
    let issued = model.runs.run().issued().last().expect("it was carried out");
    assert_eq!(issued.outcomes.iter().map(Option::is_some).collect::<Vec<_>>(), [false, true]);
}

#[test]
fn what_makes_no_sense_now_does_nothing_and_the_menu_stays() {
    let mut model = model();
    open_more(&mut model, store(5));
    let menu = model.choices.overlays.menu.clone().expect("it is open");
    let start = menu.items.iter().position(|item| item.label() == "Start the process");
    let before = model.runs.run().issued().len();
    send(&mut model, MenuMsg::Choose(start));
    assert!(model.choices.overlays.menu.is_some());
    assert_eq!(model.runs.run().issued().len(), before);
}

#[test]
fn a_menu_points_at_the_first_item_that_can_be_chosen() {
    let mut model = model();
    let row = model.runs.cluster_view(0).matrix.rows[0].clone();
    open_more(&mut model, row.leader.map(|leader| EntityRef::Peer(row.region, leader)));
    let menu = model.choices.overlays.menu.clone().expect("it is open");
    let is_idle = |item: &MenuItem| {
        matches!(
            item,
            MenuItem::Action(action) if action.disabled_reason.is_some()
        )
    };
    assert!(is_idle(&menu.items[0]), "the leader cannot be transferred to itself");
    assert!(!is_idle(&menu.items[menu.highlighted]));
    assert!(menu.items[..menu.highlighted].iter().all(is_idle));
}

#[test]
fn what_is_open_speaks_the_language_that_is_chosen_meanwhile() {
    let mut model = model();
    let speak = |model: &mut Model, lang| send(model, Msg::SetPreference(Preference::Lang(lang)));
    send(&mut model, MenuMsg::Open(store(5), Some((10, 10))));
    speak(&mut model, Lang::Zh);
    let menu = model.choices.overlays.menu.clone().expect("it is still open");
    assert_eq!((menu.items[0].label(), menu.place.point), ("停止 TiKV 5", Some((10, 10))));
    assert_eq!(first_found(&mut model, "stop 6").0, "停止进程");
    speak(&mut model, Lang::En);
    let palette = model.choices.overlays.palette.clone().expect("it is still open");
    assert_eq!(
        (palette.entries[0].label.as_str(), palette.typed.as_str()),
        ("Stop the process", "stop 6")
    );
}

#[test]
fn a_menu_is_walked_by_arrows_and_by_the_letters_of_its_items() {
    let mut model = model();
    open_more(&mut model, store(5));
    let active = |model: &Model| {
        let menu = model.choices.overlays.menu.as_ref().expect("it is open");
        menu.items[menu.highlighted].label().to_owned()
    };
    send(&mut model, MenuMsg::MoveHighlight(HighlightMove::Previous));
    assert_eq!(active(&model), "Cluster", "from the first to the last");
    send(&mut model, MenuMsg::MoveHighlight(HighlightMove::Next));
    send(&mut model, MenuMsg::TypeAhead("s".to_owned()));
    send(&mut model, MenuMsg::TypeAhead("l".to_owned()));
    assert_eq!(active(&model), "Slow down disk writes…");
    send(&mut model, MenuMsg::TypeAhead("c".to_owned()));
    assert_eq!(active(&model), "Change the capacity of the disk…");
    send(&mut model, MenuMsg::Close);
    assert_eq!(model.choices.overlays.menu, None);
}

#[test]
fn a_menu_turns_to_what_its_thing_is_part_of() {
    let mut model = model();
    let region = model.runs.cluster_view(0).matrix.rows[0].region;
    open_more(&mut model, Some(EntityRef::Peer(region, StoreId(5))));
    let menu = model.choices.overlays.menu.clone().expect("it is open");
    let turn = menu.items.iter().position(|item| *item.label() == format!("Region {region}"));
    send(&mut model, MenuMsg::Choose(turn));
    let menu = model.choices.overlays.menu.clone().expect("another is open");
    assert_eq!(menu.entity, Some(EntityRef::Region(region)));
}

#[test]
fn an_action_with_a_parameter_asks_for_it_and_is_refused_where_it_is_wrong() {
    let mut model = model();
    open_more(&mut model, store(5));
    let menu = model.choices.overlays.menu.clone().expect("it is open");
    let slow = menu.items.iter().position(|item| item.label().starts_with("Slow"));
    send(&mut model, MenuMsg::Choose(slow));
    let palette = model.choices.overlays.palette.clone().expect("it asks");
    let form = palette.form.expect("for a parameter");
    assert_eq!(&palette.typed[form.selection], "200ms");
    send(&mut model, PaletteMsg::Input("slow disk of 5 by much".to_owned()));
    send(&mut model, PaletteMsg::Choose(None));
    let form =
        model.choices.overlays.palette.clone().and_then(|p| p.form).expect("it is still open");
    assert_eq!(form.error.map(|(at, _)| at), Some(19), "at the word that is wrong");
    send(&mut model, PaletteMsg::Input("slow disk of 5 by 1".to_owned()));
    send(&mut model, PaletteMsg::Complete);
    let typed = model.choices.overlays.palette.clone().expect("it is open").typed;
    assert_eq!(typed, "slow disk of 5 by 1s ");
    send(&mut model, PaletteMsg::Choose(None));
    assert_eq!(model.choices.overlays.palette, None);
    let issued = model.runs.run().issued().last().expect("it was carried out");
    assert_eq!(issued.request.to_string(), "slow disk of 5 by 1s");
}

fn first_found(model: &mut Model, typed: &str) -> (String, String) {
    if model.choices.overlays.palette.is_none() {
        send(model, PaletteMsg::Toggle);
    }
    send(model, PaletteMsg::Input(typed.to_owned()));
    let palette = model.choices.overlays.palette.as_ref().expect("it is open");
    let found = palette.entries.first().expect("something fits");
    (found.label.clone(), found.line.clone())
}

#[test]
fn the_palette_finds_actions_incidents_preferences_and_typed_lines() {
    let mut model = model();
    let region = model.runs.cluster_view(0).matrix.rows[3].region;
    let found = |model: &mut Model, typed: &str| first_found(model, typed).1;
    assert_eq!(found(&mut model, "stop 6"), "stop store 6");
    assert_eq!(found(&mut model, "max-replicas"), "pd-ctl config set max-replicas 5");
    let split = format!("pd-ctl operator add split-region {region} --policy=scan");
    assert_eq!(found(&mut model, &format!("split {region}")), split);
    assert_eq!(found(&mut model, "pd-5044"), "pd-5044");
    assert_eq!(first_found(&mut model, "dark").0, "Dark");
    let remove = "ALTER TABLE tpcc.item SET TIFLASH REPLICA 0;";
    assert_eq!(found(&mut model, "remove learner"), remove, "TiKV’s word for a TiFlash replica");
    assert_eq!(found(&mut model, "stop store 5,6"), "stop store 5,6", "a line is a line");
    for harmless in ["dry", "dry run", "quit", "health"] {
        send(&mut model, PaletteMsg::Input(harmless.to_owned()));
        let palette = model.choices.overlays.palette.as_ref().expect("it is open");
        let dangerous = palette.entries.iter().find(|found| found.care == Care::Dangerous);
        assert_eq!(dangerous, None, "{harmless}");
    }
    send(&mut model, PaletteMsg::Input("no such thing at all".to_owned()));
    assert!(model.choices.overlays.palette.as_ref().expect("it is open").entries.is_empty());
}

#[test]
fn what_was_chosen_before_comes_first_and_is_kept() {
    let mut model = model();
    assert_eq!(first_found(&mut model, "faults").1, "faults");
    let effects = send(&mut model, PaletteMsg::Choose(Some(1)));
    let chosen = model.choices.overlays.recent[0].clone();
    assert!(
        effects.contains(&Effect::PersistValue(StoredValue::RecentPaletteEntries, chosen.clone()))
    );
    let mut later = self::model();
    later.choices.console.add_to_history("stop store 5");
    later.choices.console.add_to_history("heal");
    later.choices.overlays.recent = vec![chosen.clone()];
    send(&mut later, PaletteMsg::Toggle);
    let palette = later.choices.overlays.palette.clone().expect("it is open");
    assert!(palette.entries[0].is_recent);
    later.update(Msg::Console(ConsoleMsg::Older));
    assert_eq!(later.choices.console.line, "heal");
}

#[test]
fn the_console_completes_the_word_being_typed() {
    let mut model = model();
    let typed = |model: &mut Model, line: &str| {
        model.update(Msg::Console(ConsoleMsg::Input(line.to_owned())));
    };
    typed(&mut model, "pd-ctl sto");
    model.update(Msg::Console(ConsoleMsg::Complete(None)));
    assert_eq!(model.choices.console.line, "pd-ctl store ");
    typed(&mut model, "stop store 50");
    model.update(Msg::Console(ConsoleMsg::Newer));
    model.update(Msg::Console(ConsoleMsg::Newer));
    model.update(Msg::Console(ConsoleMsg::Complete(None)));
    assert_eq!(model.choices.console.line, "stop store 503 ");
    model.update(Msg::Console(ConsoleMsg::Dismiss));
    model.update(Msg::Console(ConsoleMsg::Older));
    assert_eq!(model.choices.console.line, "", "there is no older line");
}

#[test]
fn a_line_that_cannot_be_read_is_answered_with_the_place() {
    let mut model = model();
    model.update(Msg::Console(ConsoleMsg::Input("stop store x".to_owned())));
    model.update(Msg::Console(ConsoleMsg::Submit));
    let entry = model.choices.console.entries.last().expect("it is answered");
    assert_eq!(entry.error_column, Some(12));
    assert_eq!(model.choices.console.last_answer_start, Some(0));
    model.update(Msg::Console(ConsoleMsg::Dismiss));
    assert_eq!(model.choices.console.last_answer_start, None);
}
