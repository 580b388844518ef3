//! The timeline and the narrator tell what an outage has cost.

use view::words::cost;

use super::*;
use crate::runs::landmark::Landmark;

fn select_previous(model: &mut Model) -> (String, String) {
    send(model, Msg::Seek(SeekTarget::PreviousOutage));
    let narration = model.shown.narration();
    (narration.headline.clone(), narration.sentence.clone())
}

#[test]
fn the_timeline_the_outcome_and_the_selection_give_an_election_the_same_length() {
    let mut model = after(&["switch 1"]).model;
    let [outage] = &model.shown.track().outages[..] else { panic!("{:?}", model.shown.track()) };
    assert!(outage.is_over && (8_000..30_000).contains(&outage.length_ms), "{outage:?}");
    let clause = format!("Writes to Region 60 stalled for {}", cost::length(outage.length_ms));
    let outcome = &model.shown.narration().sentence;
    assert!(outcome.ends_with(&format!("{clause} (simulated).")), "{outcome}");

    let (headline, sentence) = select_previous(&mut model);

    assert_eq!(headline, format!("{clause}."));
    assert_eq!(
        sentence,
        "TiDB retried, so the app saw a delay and no error. No write was lost. Times are simulated."
    );
    assert_eq!(model.shown.focus().scene.region(), Some(RegionId(60)));
    assert!(model.runs.cluster_view(0).has_hanging_writes, "the picture shows the failure");
}

#[test]
fn the_key_goes_back_through_the_outages_until_time_passes() {
    let mut model = after(&["switch 1", "switch 2"]).model;
    let lasts: Vec<bool> =
        model.shown.track().outages.iter().map(|outage| !outage.is_over).collect();
    assert_eq!(lasts, [false, true]);

    let [last, first, again] = [(); 3].map(|()| select_previous(&mut model).0);

    assert!(last.starts_with("Writes to Region 60 have been "), "{last}");
    assert!(first.starts_with("Writes to Region 60 stalled for "), "{first}");
    assert_eq!(again, last);
    send(&mut model, Msg::SetPlaying(true));
    assert!(!matches!(model.shown.focus().landmark, Some(Landmark::Outage(_))));
}

#[test]
fn an_outage_of_another_region_is_on_the_timeline_of_the_whole_cluster_only() {
    // TiKV 5 leads the table's other Region.
    for (view, count) in [("One Region", 0), ("Whole cluster", 1)] {
        let mut visitor = Visitor::new(view);
        visitor.act("switch 5");
        let shown = &visitor.model.shown;
        assert_eq!(shown.track().outages.len(), count, "{view}");
        let sentence = &shown.narration().sentence;
        assert_eq!(sentence.matches("(simulated)").count(), count, "{view}: {sentence}");
    }
}
