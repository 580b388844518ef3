//! The strip and "Find a difference", with the workers' own function in place of the workers.

use std::sync::Mutex;

use explore::Standing;

use super::*;
use crate::model::exploring::{Report, Task, work};
use crate::model::hunt::{HuntMsg, Phase};
use crate::model::strip::{StripMsg, Work};

/// The reports of the worker that these effects start, as one batch.
fn batch(effects: Vec<Effect>, wanted: Task) -> String {
    let run = effects.into_iter().find_map(|effect| {
        let Effect::Explore(task, run) = effect else { return None };
        (task == wanted).then_some(run)
    });
    let reports = Mutex::new(Vec::new());
    let post = |report| reports.lock().expect("it is free").push(report);
    work(wanted.name(), &run.expect("a worker starts"), 2, post, || 0.0);
    reports.into_inner().expect("it is free").join("\u{c}")
}

#[test]
fn a_report_of_an_unknown_kind_is_a_failure() {
    let reports = Vec::from_iter(Report::all_in("nothing\u{c}other\nscenario a\nstore 1,2,3 tikv"));
    assert_eq!(reports, [Report::Nothing, Report::Failed]);
}

#[test]
fn the_strip_follows_the_run_and_a_click_adds_a_release() {
    let text = "scenario three\nstore 1,2,3 tikv\ntable a.b";
    let cluster = scenario::Scenario::parse("three", text).expect("it is a scenario");
    let mut model = Model::new(cluster, &[Release::V5_4_3]);
    super::classroom::until(&mut model, |model| !model.is_replaying());
    type_line(&mut model, "pd-ctl store delete 3");
    let reports = batch(model.update(StripMsg::Open.into()).effects, Task::Releases);
    send(&mut model, StripMsg::Reports(reports).into());
    let comparison = &model.strip.comparison;
    let standings = Vec::from_iter(comparison.groups.iter().map(|it| comparison.standing(it)));
    assert_eq!(
        (model.strip.work, standings),
        (Work::Done, vec![Standing::Flawed, Standing::Spared])
    );

    send(&mut model, StripMsg::Choose(Release::V8_5_8).into());
    super::classroom::until(&mut model, |model| !model.is_replaying());
    assert_eq!(model.runs.shown.knobs().last().map(|it| it.0), Some(Some(Release::V8_5_8)));
    assert_eq!(model.follow_strip(), None, "the steps are the same");
    type_line(&mut model, "stop store 1");
    super::classroom::until(&mut model, |model| model.strip.work == Work::Playing);
}

#[test]
fn a_search_shows_its_tries_shrinks_and_then_plays() {
    let cluster = library::load(library::PLAYGROUND).expect("it is in the library");
    let mut model = Model::new(cluster, &[Release::V8_5_2, Release::V8_5_8]);
    let reports = batch(model.update(HuntMsg::Begin.into()).effects, Task::Search);
    let mut msg = Msg::from(HuntMsg::Reports(reports));
    let mut lengths = Vec::new();
    while let [Effect::After(_, next), ..] = &model.update(msg).effects[..] {
        let hunt = model.hunt.as_ref().expect("the dialog is open");
        lengths.push(hunt.lines.iter().filter(|(_, is_kept)| *is_kept).count());
        assert!(hunt.tries.contains(&true) && hunt.phase != Phase::Trying);
        msg = next.clone();
        if let Phase::Found(_) = hunt.phase {
            // A key holds the result beyond its time.
            send(&mut model, HuntMsg::Hold.into());
            send(&mut model, msg);
            assert!(model.hunt.as_ref().is_some_and(|hunt| hunt.is_held));
            model.hunt.as_mut().expect("it is open").is_held = false;
            msg = HuntMsg::Paused(model.hunts).into();
        }
    }
    assert!(lengths.last() < lengths.first(), "{lengths:?}");
    assert!(model.hunt.is_none() && model.run().scenario().id.starts_with("found-tiflash-missing"));

    send(&mut model, HuntMsg::Begin.into());
    let effects = model.update(HuntMsg::Closed.into()).effects;
    assert!(model.hunt.is_none() && effects.contains(&Effect::StopExploring(Task::Search)));
}
