//! A cluster that is named by its hosts, and whose widest label is not `zone`.

use sim::{PdMemberId, StoreId};
use view::picture::ClickTarget;

use super::*;
use crate::choices::menu::{MenuItem, MenuMsg};

const FILE: &str = "scenario my-topology
title en Your cluster
opening en All your stores.
releases 8.5.8
location-labels dc,rack
names hosts
pd 1 address kv-a1.pay.example:2379
pd 2 address kv-b1.pay.example:2379
pd 3 label dc c address pd-c1.pay.example:2379
store 1 tikv label dc a label rack r1 address kv-a1.pay.example:20160
store 2 tikv label dc b label rack r1 address kv-b1.pay.example:20160
store 3 tikv label dc b label rack r1 address kv-b2.pay.example:20160
store 4 tikv label dc b label rack r2 address kv-b3.pay.example:20160
store 5 tikv label dc c label rack r1 address kv-c1.pay.example:20160
table shop.orders regions 3
step
    load all 1/s
    wait 15s
optional step
title en Fail dc a
    stop store 1
    stop pd 1
";

fn playground() -> Model {
    let scenario = scenario::Scenario::parse("my-topology", FILE).expect("it is valid");
    let mut model = Model::new(scenario, &[Release::V8_5_8]);
    model.choices.mode = LayoutMode::Playground;
    replay(&mut model);
    frame(&mut model);
    model
}

fn labels(model: &Model) -> Vec<String> {
    let menu = model.choices.overlays.menu.as_ref().expect("a menu is open");
    menu.items.iter().map(MenuItem::label).map(str::to_owned).collect()
}

fn choose(model: &mut Model, label: &str) {
    let index = labels(model).iter().position(|other| other == label);
    assert!(index.is_some(), "{label} is not among {:?}", labels(model));
    send(model, MenuMsg::Choose(index).into());
    frame(model);
}

/// The numbers of the stopped stores, and of the stopped members of PD.
fn stopped(model: &Model) -> (Vec<u64>, Vec<u64>) {
    let cluster = &model.runs.run().clusters()[0].cluster;
    let stores = cluster.stores().filter(|store| !store.is_running()).map(|store| store.id().0);
    (stores.collect(), cluster.pd().members().stopped().map(|PdMemberId(id)| id).collect())
}

#[test]
fn the_opening_stands_below_the_title_until_the_first_action() {
    let mut model = playground();
    let narration = model.shown.narration();
    assert_eq!((&*narration.headline, &*narration.sentence), ("Your cluster", "All your stores."));

    type_line(&mut model, "stop store 5");
    frame(&mut model);
    assert_ne!(model.shown.narration().sentence, "All your stores.");
}

#[test]
fn the_failure_to_try_is_the_filled_button() {
    let mut model = playground();
    let button = model.shown.filled_button(model.state()).expect("there is one");
    assert_eq!(button.label, "Fail dc a");

    send(&mut model, Msg::Guide(GuideMsg::ClickFilledButton(button.label)));
    frame(&mut model);
    assert_eq!(stopped(&model), (vec![1], vec![1]));
    let headline = &model.shown.narration().headline;
    assert!(headline.contains("kv-a1"), "{headline}");
}

#[test]
fn a_frame_fails_and_starts_its_group_with_its_members_of_pd() {
    let mut model = playground();
    let frame_b = ClickTarget::Stores([2, 3, 4].map(StoreId).into());
    model.click_picture(frame_b.clone(), 0, None);
    assert_eq!(labels(&model)[2..], ["Lose for good", "kv-b1", "kv-b2", "kv-b3"]);
    choose(&mut model, "Fail dc b");
    assert_eq!(stopped(&model), (vec![2, 3, 4], vec![2]));

    model.click_picture(frame_b, 0, None);
    choose(&mut model, "Start b");
    assert_eq!(stopped(&model), (vec![], vec![]));
}

#[test]
fn a_stores_menu_fails_its_groups_of_every_level() {
    for (label, stores) in [("Fail machine kv-b1", vec![2]), ("Fail rack b/r1", vec![2, 3])] {
        let mut model = playground();
        send(&mut model, MenuMsg::Open(Some(EntityRef::Store(StoreId(2))), None).into());
        choose(&mut model, label);
        assert_eq!(stopped(&model), (stores, vec![2]));
    }
}

#[test]
fn more_leads_to_the_visitors_own_cluster() {
    let mut model = playground();
    model.choices.screen.site_root = Some("../".into());
    send(&mut model, Msg::Guide(GuideMsg::ClickButton("action:more".into(), None)));
    let index = labels(&model).iter().position(|label| label == "Break your own cluster…");
    let effects = model.update(MenuMsg::Choose(index).into()).effects;
    assert!(effects.contains(&Effect::OpenTab("../plan.html".to_owned())), "{effects:?}");
}

#[test]
fn more_does_not_lead_from_the_visitors_own_cluster_to_the_tour() {
    let scenario = scenario::Scenario::parse("my-topology", FILE).expect("it is valid");
    let link = scenario::SavedRun::at_start(scenario).to_link();
    let mut model = super::tour::at_the_contrast();
    let address = Address { page: String::new(), query: String::new(), fragment: link };
    send(&mut model, Msg::Address(AddressMsg::Open(address)));
    replay(&mut model);
    assert!(model.state().saved_tour_run().is_some());

    send(&mut model, Msg::Guide(GuideMsg::ClickButton("action:more".into(), None)));

    assert!(!labels(&model).contains(&"Back to the tour".to_owned()), "{:?}", labels(&model));
}

#[test]
fn the_verdict_names_a_store_by_its_host() {
    let mut model = playground();
    type_line(&mut model, "fill disk of 1");
    type_line(&mut model, "wait 1m");
    while model.has_work() {
        frame(&mut model);
    }

    let verdict = view::judgement::Verdict::from_view(model.runs.cluster_view(0)).text(Lang::En);
    assert!(verdict.contains("kv-a1"), "{verdict}");
}

#[test]
fn a_typed_group_is_resolved_at_the_moment_on_the_screen() {
    let mut model = playground();
    type_line(&mut model, "stop kv-b2");
    frame(&mut model);
    assert_eq!(stopped(&model), (vec![3], vec![]));

    send(&mut model, Msg::Seek(SeekTarget::Moment(Millis(12_000))));
    type_line(&mut model, "stop dc b");
    replay(&mut model);
    frame(&mut model);

    assert_eq!(stopped(&model), (vec![2, 3, 4], vec![2]));
}

#[test]
fn each_line_of_a_paste_follows_on_those_before_it() {
    let mut model = playground();
    let pasted = "stop kv-b2\nstop dc b\nstop kv-c1\nstart dc b".to_owned();

    send(&mut model, Msg::Console(ConsoleMsg::Paste(pasted)));
    frame(&mut model);

    assert_eq!(stopped(&model), (vec![5], vec![]));
}
