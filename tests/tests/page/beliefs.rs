//! The picture and the inspectors tell a store's outdated belief as a belief, and not as a fact.

use figure::drawing::{ControlRole, Drawing, Shape};
use sim::{RegionId, StoreId};
use view::Lang;
use view::inspect::{InspectorFocus, Summary, Tab, inspect};
use view::judgement::ReplicaState;
use view::scene::ZoomLevel;

use super::labels::{CLOSE, Play};

const ISOLATE_1: &str = "cut 1 2,5,502,503,pd";

/// The Regions in which the peer on TiKV 1 is in Raft's leader role.
fn regions_that_store_1_thinks_it_leads(play: &Play) -> Vec<RegionId> {
    let peers = play.cluster().store(StoreId(1)).expect("it exists").peers();
    peers.filter(|peer| peer.is_leader()).map(|peer| peer.region_id()).collect()
}

fn replica_states(drawing: &Drawing) -> Vec<ReplicaState> {
    let mut states = Vec::new();
    for control in drawing.controls.iter() {
        if let ControlRole::Replica(state) = control.role {
            states.push(state);
        }
    }
    states
}

#[test]
fn a_leader_that_is_cut_off_still_thinks_it_leads_before_and_after_the_election() {
    let just_cut = Play::after(&format!("{ISOLATE_1}; wait 3s"));
    let texts = just_cut.texts(CLOSE);
    assert!(texts.contains("No majority | still thinks it leads"), "{texts}");

    // Only a hibernated leader stays one: the others notice that their majority is gone.
    let play = Play::after(&format!("wait 1m; {ISOLATE_1}; wait 2m"));
    let believed = regions_that_store_1_thinks_it_leads(&play);
    assert!(!believed.is_empty());
    for region in &believed {
        let zoom = ZoomLevel::Region(*region);
        let states = replica_states(&play.drawing(zoom));
        assert_eq!(states[0], ReplicaState::ReplacedLeader, "{region}");
        assert!(states.contains(&ReplicaState::Leader), "{region}: {states:?}");
        let texts = play.texts(zoom);
        assert!(texts.contains("Old leader | still thinks it leads"), "{texts}");
    }
    let drawing = play.drawing(ZoomLevel::Cluster);
    let controls = drawing.controls.iter();
    let told = controls.filter(|control| control.label.ends_with("still thinks it leads"));
    assert_eq!(told.count(), believed.len());
}

#[test]
fn the_inspectors_tell_a_replaced_leaders_role_as_its_belief() {
    let play = Play::after(&format!("wait 1m; {ISOLATE_1}; wait 2m"));
    let believed = regions_that_store_1_thinks_it_leads(&play);
    let focus = InspectorFocus { region: Some(believed[0]), store: Some(StoreId(1)), table: None };
    let first_cell = |tab: Tab, label: &str| {
        let blocks = inspect(tab, play.cluster(), &play.view, focus, Lang::En);
        let row = blocks.iter().flat_map(|block| &block.rows).find(|row| row.label == label);
        row.expect(label).cells[0].text.clone()
    };

    let summary = Summary::new(Tab::Store, play.cluster(), &play.view, focus, Lang::En);
    let sentence = summary.expect("a store is chosen").sentence;
    let belief = format!("leads 0 of them. It still thinks it leads {} Region", believed.len());
    assert!(sentence.contains(&belief), "{sentence}");
    assert_eq!(first_cell(Tab::Store, "leader"), "0");
    let listed = first_cell(Tab::Store, "still thinks it leads");
    assert!(listed.starts_with(&format!("{} · {}", believed.len(), believed[0])), "{listed}");
    assert_eq!(first_cell(Tab::Region, "TiKV 1"), "still thinks it leads, cut off");
}

#[test]
fn each_replica_that_is_cut_off_has_a_zigzag_which_no_other_has() {
    let play = Play::after(&format!("{ISOLATE_1}; wait 1m"));
    let drawing = play.drawing(ZoomLevel::Cluster);
    assert!(replica_states(&drawing).contains(&ReplicaState::CutOff));

    for control in drawing.controls.iter() {
        let ControlRole::Replica(state) = control.role else { continue };
        let mut shapes = drawing.items.iter().map(|item| &item.shape);
        let has_zigzag =
            shapes.any(|shape| matches!(shape, Shape::Tear(area) if area.overlaps(control.area)));
        assert_eq!(has_zigzag, state == ReplicaState::CutOff, "{}", control.label);
    }
}

#[test]
fn followers_that_have_the_new_leaders_entries_are_not_pending() {
    // Their answers take two seconds to reach TiKV 5, which reports them as pending meanwhile.
    let mut play = Play::after("pd-ctl operator add transfer-leader 60 5");
    let row = |play: &Play| play.view.matrix.row(RegionId(60)).expect("it exists").clone();
    while row(&play).leader != Some(StoreId(5)) {
        assert!(play.view.at.0 < 90_000, "the transfer does not end");
        play.wait(100);
    }

    play.wait(500);

    assert!(row(&play).cells.iter().any(|cell| cell.in_pd.is_some_and(|peer| peer.pending)));
    assert!(!play.states().contains(&ReplicaState::Pending), "{:?}", play.states());
}

#[test]
fn a_split_brain_shows_both_leaders() {
    let play = Play::after(
        "cut 1,2 5,502,503,pd; wait 30s; pd-ctl unsafe remove-failed-stores 1,2; \
         wait until recovery finished; wait 1m; pd-ctl operator add remove-peer 60 1; wait 20s",
    );

    let states = replica_states(&play.drawing(CLOSE));
    assert_eq!(states[0], ReplicaState::StrayLeader, "{states:?}");
    assert!(states.contains(&ReplicaState::Leader), "{states:?}");
    let texts = play.texts(CLOSE);
    assert!(texts.contains("Old leader"), "{texts}");
}
