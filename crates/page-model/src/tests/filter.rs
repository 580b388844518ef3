//! The lab's filter for Regions, and the zoom of the heatmap.

use super::*;

fn look_for(model: &mut Model, text: &str) -> (usize, usize) {
    model.update(Msg::Filter(FilterMsg::SetText(text.to_owned())));
    model.shown.regions().matches_and_total
}

#[test]
fn a_filter_folds_the_rows_of_every_cluster() {
    let mut model = page();
    let all = model.runs.cluster_view(0).matrix.rows.len();
    assert_eq!(look_for(&mut model, ""), (all, all));
    let (found, of) = look_for(&mut model, "stock");
    assert!(found > 0 && found < all && of == all, "{found} of {of}");
    assert!(model.shown.regions().rows.iter().all(|rows| rows.len() == found));
    assert_eq!(model.shown.regions().shown_regions.as_ref().map(|only| only.len()), Some(found));
    // What cannot be read changes nothing but what is said.
    assert_eq!(look_for(&mut model, "stock ghots").0, found);
    assert!(model.choices.filter.error.is_some());
    model.update(Msg::Filter(FilterMsg::ToggleChip("learner")));
    assert!(model.choices.filter.text.ends_with("learner"));
}

#[test]
fn a_filter_follows_what_happens() {
    let mut model = page();
    look_for(&mut model, "dead");
    assert_eq!(model.shown.regions().matches_and_total.0, 0);
    let stop = scenario::parse("stop store 5").expect("it is in the grammar");
    let action =
        scenario::RunInput::Issue { request: stop, target: scenario::ClusterTarget::One(0) };
    model.update(Msg::PerformSaved(action));
    assert!(model.shown.regions().matches_and_total.0 > 0);
    assert_eq!(model.shown.regions().rows[0].len(), model.shown.regions().rows[1].len());
    model.update(Msg::Seek(SeekTarget::Moment(sim::Millis::ZERO)));
}

#[test]
fn a_stretch_of_the_strip_is_shown_and_given_up_with_the_next_filter() {
    let mut model = page();
    model.update(Msg::Filter(FilterMsg::SetRange(Some((10, 20)))));
    assert!(model.shown.regions().rows.iter().all(|rows| rows.len() == 10));
    model.update(Msg::Filter(FilterMsg::PanHeatmap(-3)));
    assert_eq!(model.choices.filter.zoom_range, Some((7, 17)));
    model.update(Msg::Filter(FilterMsg::ZoomHeatmap(8, 99.0)));
    assert_eq!(model.choices.filter.zoom_range, None);
    model.update(Msg::Filter(FilterMsg::SetRange(Some((10, 20)))));
    look_for(&mut model, "learner");
    assert_eq!(model.choices.filter.zoom_range, None);
}
