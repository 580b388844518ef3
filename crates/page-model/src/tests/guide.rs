//! The playground as a visitor uses it: suggestions, the pace, refusals and Undo.

use sim::StoreId;
use sim::raftstore::RaftRole;
use view::guide::{AllowedActions, Awaited, Suggestion};
use view::picture::ClickTarget as Part;

use super::*;
use crate::choices::menu::MenuMsg;
use crate::messages::GuideMsg;

pub(super) fn playground() -> Model {
    let scenario = library::load(library::PLAYGROUND).expect("it is in the library");
    let mut model = Model::new(scenario, &[Release::V8_5_2, Release::V8_5_8]);
    model.choices.mode = LayoutMode::Playground;
    replay(&mut model);
    send(&mut model, Msg::Guide(GuideMsg::Start));
    model
}

fn press(model: &mut Model, name: &str) {
    send(model, Msg::Guide(GuideMsg::ClickButton(name.to_owned(), None)));
}

fn touch(model: &mut Model, part: Part) {
    for effect in model.update(ScreenMsg::ClickPicture(part, 0, Some((7, 9))).into()).effects {
        if let Effect::Send(msg) = effect {
            send(model, msg);
        }
    }
}

/// Watches until `done`. Returns the narrator's sentence for each tenth of a second.
pub(super) fn watch(model: &mut Model, done: impl Fn(&Model) -> bool) -> Vec<String> {
    let mut sentences = Vec::new();
    while !done(model) {
        send(model, Msg::Frame(100.0));
        while model.work_slice() {}
        model.end_frame();
        sentences.push(model.shown.narration().sentence.clone());
        assert!(
            sentences.len() < 2_000,
            "{}: {:?}",
            model.shown.narration().headline,
            sentences.last()
        );
    }
    sentences
}

/// Takes the way to the bug: fails the zone, gives up its stores, and resets the TiFlash replicas.
/// Then follows the filled button.
fn follow(model: &mut Model) -> Vec<String> {
    match model.runs.on_screen().actions().list.len() {
        0 => {
            press(model, "action:fail");
            let menu = model.choices.overlays.menu.as_ref().expect("the button has a menu");
            let index = menu.items.iter().position(|item| item.label() == "Fail zone dc1");
            send(model, MenuMsg::Choose(index).into());
        }
        1 => press(model, "action:recovery"),
        2 => {
            press(model, "action:tiflash");
            send(model, MenuMsg::Choose(Some(0)).into());
        }
        _ => press(model, "suggestion"),
    }
    watch(model, |model| model.shown.action_bar().suggestion != Some(Suggestion::Watch))
}

#[test]
fn three_clicks_show_each_stage_and_the_bug_within_a_minute() {
    let mut model = playground();
    assert!(model.shown.narration().headline.contains("simulated"));
    let mut seen = [follow(&mut model), follow(&mut model), follow(&mut model)].concat();
    seen.extend(watch(&mut model, |model| model.shown.focus().panels == [0, 1]));
    assert!(seen.len() < 600, "{} tenths of a second", seen.len());
    for stage in ["as Tombstone", "destroys them", "makes the survivor", "into learners"] {
        assert!(seen.iter().filter(|it| it.contains(stage)).count() >= 20, "{stage}");
    }
    let narration = model.shown.narration();
    assert!(narration.headline.contains("only 8.5.8 can query"), "{narration:?}");
    let clause = "8.5.2: The TiFlash replica of table stock never comes back: \
                  TiFlash 503 has dead learners. 8.5.8: ";
    assert!(narration.sentence.starts_with(clause), "{narration:?}");
}

#[test]
fn a_frame_that_overtakes_the_inputs_of_a_click_does_not_skip_its_wait() {
    let mut model = playground();
    type_line(&mut model, "stop store 1,2");

    let click = model.update(Msg::Guide(GuideMsg::ClickButton("action:recovery".into(), None)));
    let overtaking = model.update(Msg::Frame(16.0));
    for effect in click.effects.into_iter().chain(overtaking.effects) {
        if let Effect::Send(msg) = effect {
            send(&mut model, msg);
        }
    }

    // PD refuses the recovery until the stores are Disconnected.
    assert!(model.choices.overlays.menu.is_none(), "{:?}", model.choices.overlays.menu);
    watch(&mut model, |model| model.runs.cluster_view(0).is_recovering());
}

#[test]
fn an_idle_page_runs_in_real_time_and_rests_until_it_is_touched() {
    let mut model = playground();
    let start = model.runs.run().now();
    let tenths = watch(&mut model, |model| !model.wants_frames()).len() as u64;
    assert!(tenths <= 1_200 && model.runs.run().now().since(start) <= 100 * tenths, "{tenths}");
    touch(&mut model, Part::Entity(EntityRef::Pd));
    assert!(model.wants_frames());
}

#[test]
fn an_election_is_shown_and_a_long_wait_is_skipped_on_request() {
    let mut model = playground();
    touch(&mut model, Part::Switch(vec![StoreId(1)]));
    let seen = watch(&mut model, |model| model.runs.pace.awaited.is_some_and(Awaited::is_long));
    assert!(seen.iter().filter(|it| it.contains("starts an election")).count() >= 20);
    let due = model.runs.pace.awaited.and_then(Awaited::due);
    assert!(!model.is_jumping_to_deadline());
    send(&mut model, Msg::Guide(GuideMsg::Skip));
    assert!(model.is_jumping_to_deadline());
    frame(&mut model);
    assert_eq!(Some(model.runs.frame.at), due);
    assert!(model.shown.narration().headline.starts_with("PD has marked TiKV 1 as Down"));
}

#[test]
fn each_vote_of_an_opened_region_has_time_to_fly() {
    let mut model = playground();
    // Without the slow link, the four messages of an election take a few milliseconds.
    type_line(&mut model, "heal");
    model.open_region(RegionId(60));
    model.refresh();
    touch(&mut model, Part::Switch(vec![StoreId(1)]));
    let has = |model: &Model, role| {
        let mut stores = model.runs.run().clusters()[0].cluster.stores();
        stores.any(|store| store.peer(RegionId(60)).is_some_and(|peer| peer.raft_role() == role))
    };
    watch(&mut model, |model| has(model, RaftRole::Candidate));
    assert!(watch(&mut model, |model| has(model, RaftRole::Leader)).len() >= 18);
}

#[test]
fn a_write_opens_its_region_in_slow_motion() {
    let mut model = playground();
    press(&mut model, "action:more");
    send(&mut model, MenuMsg::Choose(None).into());
    assert_eq!(model.shown.focus().scene.region(), Some(RegionId(30)));
    let seen = watch(&mut model, |model| model.shown.narration().sentence.contains("committed"));
    assert!((20..60).contains(&seen.len()), "{}", seen.len());
}

#[test]
fn a_refusal_appears_at_the_click() {
    let mut model = playground();
    type_line(&mut model, "stop pd");
    touch(&mut model, Part::Entity(EntityRef::Store(StoreId(1))));
    send(&mut model, MenuMsg::TypeAhead("scale".to_owned()).into());
    send(&mut model, MenuMsg::Choose(None).into());
    let menu = model.choices.overlays.menu.expect("PD does not answer");
    let refused = menu.note.and_then(|note| note.refused).map(|(line, _)| line);
    let line = "tiup cluster scale-in regionscope -N 10.0.1.1:20160";
    assert_eq!((menu.place.point, refused.as_deref()), (Some((7, 9)), Some(line)));
}

#[test]
fn a_scale_in_that_fails_after_it_took_effect_is_not_called_refused() {
    let mut model = playground();
    type_line(&mut model, "ALTER DATABASE shop SET TIFLASH REPLICA 1;");
    type_line(&mut model, "cut 5 1,2,pd");
    touch(&mut model, Part::Entity(EntityRef::Store(StoreId(502))));
    send(&mut model, MenuMsg::TypeAhead("scale".to_owned()).into());
    send(&mut model, MenuMsg::Choose(None).into());

    let record = model.runs.run().clusters()[0].cluster.pd().stores().get(&StoreId(502));
    assert_eq!(record.map(|record| record.state), Some(sim::store::StoreState::Offline));
    let menu = model.choices.overlays.menu.expect("TiUP cannot reach store 5");
    assert_eq!(menu.title, "Took effect, then failed");
}

#[test]
fn a_zone_lists_its_stores_and_an_embed_limits_the_switches() {
    let mut model = playground();
    touch(&mut model, Part::Stores(vec![StoreId(5), StoreId(503)]));
    let menu = model.choices.overlays.menu.take().expect("a zone has a menu");
    let labels: Vec<_> = menu.items.iter().map(|item| item.label()).collect();
    assert_eq!(
        labels,
        ["Fail zone dc2", "Isolate from the network", "Lose for good", "TiKV 5", "TiFlash 503"]
    );
    model.choices.allowed_actions = AllowedActions::parse("write");
    touch(&mut model, Part::Switch(vec![StoreId(5)]));
    assert!(
        !model.state().can_undo()
            && model.choices.overlays.menu.is_some_and(|menu| menu.items.is_empty())
    );
}

mod slow {
    use super::*;

    #[test]
    fn each_suggestion_is_one_undo_and_the_warm_up_is_none() {
        let mut model = playground();
        let mut before = Vec::new();
        while before.is_empty()
            || model.runs.frame.clusters.iter().any(|view| !view.findings.faults.is_empty())
        {
            before.push(model.runs.run().record().inputs.len());
            follow(&mut model);
            assert!(
                model.choices.overlays.menu.is_none() && before.len() <= 7,
                "{:?}",
                model.choices.overlays.menu
            );
        }
        assert_eq!(model.runs.on_screen().actions().list.len(), 5);
        assert_eq!(
            model.shown.narration().sentence,
            "Every Region has all its replicas, and the cluster is healthy."
        );
        for inputs in before.into_iter().rev() {
            send(&mut model, Msg::Branch(BranchMsg::Undo));
            replay(&mut model);
            assert_eq!(model.runs.run().record().inputs.len(), inputs);
        }
        assert!(
            !model.state().can_undo() && model.shown.narration().headline.contains("simulated")
        );
    }
}
