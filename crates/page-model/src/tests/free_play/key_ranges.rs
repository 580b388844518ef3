//! Free play among key ranges: the menus of the bars, and words that are true of what is drawn.

use view::picture::ClickTarget;

use super::*;
use crate::choices::viewing::ViewMsg;

const ISOLATE: &str = "store 5 > Isolate";
const FAIL_ZONE: &str = "stores 1,2,502 > Fail zone dc1";
const RECONNECT: &str = "store 5 > Restore the cut links";

fn after_in(view: &str, lines: &[&str]) -> Visitor {
    let mut visitor = Visitor::new(view);
    for line in lines {
        visitor.act(line);
    }
    visitor
}

/// The headline and the sentence.
fn words(visitor: &Visitor) -> String {
    let narration = visitor.model.shown.narration();
    format!("{} {}", narration.headline, narration.sentence)
}

fn click_bar_of_pd(visitor: &mut Visitor) {
    let bar = ClickTarget::Entity(EntityRef::Region(RegionId(60)));
    send(&mut visitor.model, ScreenMsg::ClickPicture(bar, 0, None).into());
}

/// Starts a recovery, which has to wait for the isolated TiKV 5, and then restores its links.
fn recover_and_reconnect(visitor: &mut Visitor) {
    visitor.click("Unsafe recovery");
    crate::tests::guide::watch(&mut visitor.model, |model| {
        model.shown.narration().headline == "Unsafe recovery is waiting for TiKV 5."
    });
    visitor.act(RECONNECT);
}

#[test]
fn each_bar_offers_split_and_merge_in_its_first_menu() {
    let mut visitor = Visitor::new("Key ranges");
    click_bar_of_pd(&mut visitor);
    assert_eq!(
        visitor.menu_labels()[..4],
        ["Split Region 60", "Merge it into a neighbor", "Write a row", "Zoom in on this Region"]
    );
    let menu = visitor.model.choices.overlays.menu.as_ref().expect("it is open");
    assert_eq!(menu.items[1].disabled_reason(), Some("This is the only Region of its table."));

    visitor.choose("Split");
    visitor.watch();
    visitor.click("replica 2");
    assert_eq!(visitor.menu_labels()[..2], ["Split Region 60", "Merge it into Region 1001"]);

    visitor.choose("Merge");
    visitor.watch();
    assert_eq!(visitor.model.shown.narration().headline, "Region 60 was merged into Region 1001.");
    assert!(visitor.model.shown.focus().scene.zoom.is_key_ranges());
}

#[test]
fn escape_returns_to_the_key_ranges_in_which_the_region_was_opened() {
    let mut visitor = Visitor::new("Key ranges");
    let ranges = visitor.model.shown.focus().scene.zoom;
    click_bar_of_pd(&mut visitor);
    visitor.choose("Zoom in on this Region");
    let model = &mut visitor.model;
    assert_eq!(model.shown.focus().scene.region(), Some(RegionId(60)));

    send(model, ScreenMsg::Escape.into());
    assert_eq!(model.shown.focus().scene.zoom, ranges);

    send(model, ViewMsg::WholeCluster.into());
    send(model, ViewMsg::OneRegion.into());
    send(model, ScreenMsg::Escape.into());
    assert!(model.shown.focus().scene.has_region_rows());
}

#[test]
fn a_zone_can_be_cut_off_and_connected_again() {
    let mut visitor = after_in("Key ranges", &["stores 5,503 > Isolate"]);
    let matrix = &visitor.model.runs.cluster_view(0).matrix;
    let is_cut = |from, to| {
        matrix
            .link_fault(sim::StoreId(from), sim::StoreId(to))
            .is_some_and(|fault| fault.is_blocking())
    };
    assert_eq!([is_cut(5, 1), is_cut(503, 502), is_cut(5, 503)], [true, true, false]);

    visitor.act("stores 5,503 > Restore the cut links");
    assert!(!visitor.model.runs.cluster_view(0).matrix.has_cut_link());
}

#[test]
fn the_headline_tells_of_the_drawn_table_and_a_line_of_the_others() {
    // TiKV 5 leads three Regions, but not Region 60, which has all rows of the drawn table.
    let isolated = after_in("Key ranges", &[ISOLATE]).transcript;
    let headlines: Vec<&str> = isolated
        .lines()
        .filter(|line| line.starts_with("  ") && !line.starts_with("   "))
        .collect();
    assert_eq!(headlines, ["  TiKV 5 is cut off: Region 60 still has 2 of 3 voters."]);
    assert!(isolated.contains("(3 other Regions have no working leader.)"), "{isolated}");
    assert!(!isolated.contains("hibernates"), "{isolated}");

    let stopped = words(&after_in("Key ranges", &["switch 1"]));
    assert!(stopped.contains("is the leader now, and writes go on."), "{stopped}");

    // With several of its Regions in trouble, the picture shows what the whole cluster suffers.
    let failed = words(&after_in("Key ranges", &["replica 1 > Split", FAIL_ZONE]));
    assert!(failed.contains("Regions lost their majority."), "{failed}");
}

mod slow {
    use super::*;

    #[test]
    fn a_recovery_that_has_undone_a_split_says_so_whatever_was_done_meanwhile() {
        let mut visitor = after_in("Key ranges", &[ISOLATE, "replica 1 > Split", FAIL_ZONE]);

        recover_and_reconnect(&mut visitor);

        for view in [ViewMsg::KeyRanges, ViewMsg::WholeCluster, ViewMsg::OneRegion] {
            send(&mut visitor.model, view.into());
            let words = words(&visitor);
            assert!(words.starts_with("Recovery has finished, but a split is undone."), "{words}");
            assert!(words.contains("so Region 1001 is gone."), "{words}");
            assert!(words.contains("dead learner") && words.contains("lost"), "{words}");
        }
        // The close-up counts only the writes of its own Region.
        assert!(words(&visitor).ends_with("writes in all."), "{}", words(&visitor));
    }

    #[test]
    fn the_outcome_of_a_recovery_stays_until_an_action_after_its_end() {
        let mut visitor = after_in("One Region", &[ISOLATE, FAIL_ZONE]);

        recover_and_reconnect(&mut visitor);
        let (_, outcome) = visitor.transcript.rsplit_once("the recovery goes on").expect("it does");
        assert!(outcome.contains("Recovery has finished, but a dead learner is still a member."));
        assert!(!outcome.contains("TiKV 5"), "{outcome}");

        visitor.act("switch 503");
        assert!(words(&visitor).starts_with("TiFlash 503 stopped"), "{}", words(&visitor));
    }
}
