//! The strip, with the workers' own function in place of the workers.

use std::sync::Mutex;

use explore::Standing;

use super::*;
use crate::model::exploring::{Report, Task, work};
use crate::model::strip::{StripMsg, Work};

/// The reports of the worker that these effects start, as one batch.
pub(super) fn batch(effects: Vec<Effect>, wanted: Task) -> String {
    let run = effects.into_iter().find_map(|effect| {
        let Effect::Explore(task, run) = effect else { return None };
        (task == wanted).then_some(run)
    });
    let reports = Mutex::new(Vec::new());
    let post = |report| reports.lock().expect("it is free").push(report);
    work(wanted.name(), &run.expect("a worker starts"), post);
    reports.into_inner().expect("it is free").join("\u{c}")
}

#[test]
fn a_report_of_an_unknown_kind_is_a_failure() {
    let reports = Vec::from_iter(Report::all_in("other\nscenario a\nstore 1,2,3 tikv"));
    assert_eq!(reports, [Report::Failed]);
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
