//! "Search for a bug", with the worker's own function in place of the worker.

use explore::step_title;

use super::exploring::batch;
use super::*;
use crate::choices::difference_search::{DifferenceSearch, SearchMsg, SearchPhase, TryResult};
use crate::runs::workers::WorkerTask;

fn model_of(id: &str) -> Model {
    let cluster = library::load(id).expect("it is in the library");
    Model::new(cluster, &[Release::V8_5_2, Release::V8_5_8])
}

/// Gives the page reports, and lets each of its pauses end.
fn show(model: &mut Model, reports: String) -> &DifferenceSearch {
    let mut msg = Msg::from(SearchMsg::Reports(reports));
    while let [Effect::SendAfter(_, next), ..] = &model.update(msg).effects[..] {
        msg = next.clone();
    }
    model.choices.search.as_ref().expect("the dialog stays open")
}

#[test]
fn a_search_begins_with_the_same_seed_and_goes_on_with_the_next() {
    let mut model = model_of(library::PLAYGROUND);
    let mut seed_after = |msg: SearchMsg| {
        model.update(msg.into()).effects.into_iter().find_map(|effect| {
            let Effect::StartWorker(WorkerTask::Search, run) = effect else { return None };
            Some(scenario::SavedRun::from_file("run", &run).expect("it is a run").record.seed)
        })
    };
    let first = seed_after(SearchMsg::Begin).expect("a worker starts");
    assert_eq!(seed_after(SearchMsg::Again), Some(first + 1));
    assert_eq!(seed_after(SearchMsg::Closed), None);
    assert_eq!(seed_after(SearchMsg::Begin), Some(first));
}

#[test]
fn a_hit_that_does_not_hold_is_marked() {
    let mut model = model_of(library::PLAYGROUND);
    send(&mut model, SearchMsg::Begin.into());
    let reports = ["hit\nstop store 1", "tried", "hit\nstop store 2", "nothing"];
    let hunt = show(&mut model, reports.join("\u{c}"));
    assert_eq!(hunt.tries, [TryResult::Dropped, TryResult::Alike, TryResult::Dropped]);
    assert!(hunt.phase == SearchPhase::NothingFound && hunt.steps.is_empty());
}

#[test]
fn a_finding_after_a_talk_keeps_the_sides_and_is_told_apart_from_the_story() {
    // The harmed release comes first in a finding. Here it is the talk's second.
    let story = "scenario found-1\nreleases 8.5.8 8.5.2\nstore 1,2,3 tikv\nstep\nwait 1s\n";
    for (incident, is_other) in [("tikv-18440", false), ("tikv-18197", true), ("", true)] {
        let mut model = model_of("tikv-18440");
        send(&mut model, SearchMsg::Begin.into());

        let search = show(&mut model, format!("found\nunavailable\n{incident}\n\n\n{story}"));

        let SearchPhase::Found(found) = &search.phase else { panic!("{:?}", search.phase) };
        assert_eq!(search.is_other_case(found), is_other, "{incident}");
        send(&mut model, SearchMsg::Play.into());
        assert_eq!(model.runs.current.releases()[..], [Release::V8_5_2, Release::V8_5_8].map(Some));
        assert!(!model.state().is_scenario_altered());
    }
}

mod slow {
    use super::*;

    /// If this fails after a change of the simulation or of the tries, choose another `FIRST_SEED`.
    #[test]
    fn the_first_search_of_the_tour_and_of_the_talk_soon_finds_their_bug() {
        for id in [library::tour_ids().next().expect("it has an act"), "tikv-18440"] {
            let mut model = model_of(id);
            let reports = batch(model.update(SearchMsg::Begin.into()).effects, WorkerTask::Search);
            let hunt = show(&mut model, reports);
            let SearchPhase::Found(found) = &hunt.phase else { panic!("{id}: {:?}", hunt.phase) };
            assert_eq!(found.incident.as_deref(), Some("tikv-18440"), "{id}");
            assert_eq!(found.fixes, ["tikv#18760", "pd#9554"], "{id}");
            assert_eq!(found.tiflash_progress, ["0", "100"], "{id}");
            assert!(hunt.tries.len() <= 60 && !hunt.left_out.is_empty(), "{id}: {hunt:?}");
            let last = hunt.steps.last().expect("it has steps");
            let title = step_title(last, &hunt.scenario.setup, Lang::En);
            assert!(title.starts_with("Unsafe recovery: removes TiKV "), "{id}: {title}");

            // The result has waited for its button.
            send(&mut model, SearchMsg::Play.into());
            assert!(model.choices.search.is_none(), "{id}");
            assert!(model.runs.run().scenario().id.starts_with("found-tiflash-missing"), "{id}");

            // All steps show one Region from close by, and the last one says what blocks it.
            let steps = &model.runs.run().scenario().steps;
            let mut regions: Vec<_> = steps.iter().map(|step| step.scenes[0].open_region).collect();
            regions.dedup();
            assert!(matches!(regions[..], [Some(_)]), "{id}: {regions:?}");
            let sentence = &steps[steps.len() - 1].scenes[0].sentence.en;
            assert!(sentence.contains("dead learners on TiFlash 50"), "{id}: {sentence}");
        }
    }
}
