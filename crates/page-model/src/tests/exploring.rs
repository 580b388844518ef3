//! The release comparison, with the workers' own function in place of the workers.

use std::sync::Mutex;

use explore::ReleaseAnswer;

use super::*;
use crate::choices::release_comparison::{ComparisonMsg, ComparisonState, RunningComparison};
use crate::runs::workers::{ComparisonReport, WorkerTask, run_worker_task};

/// The reports of the worker that these effects start, as one batch.
pub(super) fn batch(effects: Vec<Effect>, wanted: WorkerTask) -> String {
    let run = effects.into_iter().find_map(|effect| {
        let Effect::StartWorker(task, run) = effect else { return None };
        (task == wanted).then_some(run)
    });
    let reports = Mutex::new(Vec::new());
    let post = |report| reports.lock().expect("it is free").push(report);
    run_worker_task(wanted.name(), &run.expect("a worker starts"), post);
    reports.into_inner().expect("it is free").join("\u{c}")
}

#[test]
fn a_report_of_an_unknown_kind_is_a_failure() {
    let reports: Vec<_> =
        ComparisonReport::parse_batch("other\nscenario a\nstore 1,2,3 tikv").collect();
    assert_eq!(reports, [ComparisonReport::Failed]);
}

fn three_stores() -> Model {
    let text = "scenario three\nstore 1,2,3 tikv\ntable a.b";
    let cluster = scenario::Scenario::parse("three", text).expect("it is a scenario");
    let mut model = Model::new(cluster, &[Release::V5_4_3]);
    super::classroom::until(&mut model, |model| !model.is_replaying());
    model
}

mod slow {
    use super::*;

    #[test]
    fn the_strip_follows_the_run_and_a_click_adds_a_release() {
        let mut model = three_stores();
        type_line(&mut model, "pd-ctl store delete 3");
        let reports =
            batch(model.update(ComparisonMsg::Open.into()).effects, WorkerTask::CompareReleases);
        send(&mut model, ComparisonMsg::Reports(reports.clone()).into());
        let ComparisonState::Done(comparison) = &model.choices.comparison.state else {
            panic!("{:?}", model.choices.comparison.state)
        };
        let question = comparison.question(model.runs.run().scenario());
        let answers = [Release::V5_4_3, Release::V8_5_8].map(|it| question.answer(it));
        assert_eq!(answers, [ReleaseAnswer::No, ReleaseAnswer::Yes]);

        send(&mut model, ComparisonMsg::Choose(Release::V8_5_8).into());
        super::super::classroom::until(&mut model, |model| !model.is_replaying());
        assert_eq!(
            model.runs.current.behaviors().last().map(|config| config.release),
            Some(Some(Release::V8_5_8))
        );
        assert_eq!(model.sync_comparison(), None, "the steps are the same");

        // The answer goes while the action is under way, and a late report does not bring it back.
        type_line(&mut model, "wait 5m");
        model.sync_comparison();
        send(&mut model, ComparisonMsg::Reports(reports).into());
        assert_eq!(model.choices.comparison.state, ComparisonState::Waiting);
        super::super::classroom::until(&mut model, |model| {
            model.choices.comparison.state == ComparisonState::Running(RunningComparison::default())
        });
    }

    #[test]
    fn the_provisional_chart_begins_with_the_own_line_and_keeps_its_question() {
        let mut model = three_stores();
        type_line(&mut model, "pd-ctl store delete 3");
        let reports =
            batch(model.update(ComparisonMsg::Open.into()).effects, WorkerTask::CompareReleases);

        let mut charts = Vec::new();
        for report in reports.split('\u{c}') {
            send(&mut model, ComparisonMsg::Reports(report.to_owned()).into());
            if let ComparisonState::Running(running) = &model.choices.comparison.state
                && let Some(provisional) = &running.provisional
            {
                let scenario = model.runs.run().scenario();
                charts.push(provisional.question_view(
                    scenario,
                    &[Release::V5_4_3],
                    model.choices.lang,
                ));
            }
        }

        let first_rows: Vec<_> = charts[0].rows.iter().map(|row| row.name.as_str()).collect();
        assert_eq!(first_rows, ["5.4"]);
        assert!(charts[charts.len() - 1].rows[0].name.starts_with("8.5"));
        for chart in &charts {
            assert_eq!(chart.text, "Does every scale-in finish?");
            assert_eq!(
                chart.summary,
                "5.4.3 is affected: in the simulation, a store stays Offline."
            );
        }
    }

    #[test]
    fn the_button_starts_a_failed_comparison_again() {
        let mut model = three_stores();
        for _ in 0..2 {
            let effects = model.update(ComparisonMsg::Open.into()).effects;
            assert!(
                matches!(effects[0], Effect::StartWorker(WorkerTask::CompareReleases, _)),
                "{effects:?}"
            );
            send(&mut model, ComparisonMsg::Reports("failed".to_owned()).into());
            assert_eq!(
                (model.sync_comparison(), &model.choices.comparison.state),
                (None, &ComparisonState::Failed)
            );
        }
    }

    #[test]
    fn a_release_of_the_ending_is_shown_in_the_first_act_whatever_was_seen_last() {
        let act = library::load("tour-check").expect("it is in the library");
        let mut model = Model::new(act, &[Release::V8_5_2, Release::Proposed]);
        model.choices.mode = LayoutMode::Playground;
        replay(&mut model);
        send(&mut model, ComparisonMsg::ChooseForFirstAct(Release::V7_5_7).into());
        let steps = &model.runs.run().scenario().steps;
        let last = steps.iter().rposition(|step| !step.optional).expect("the act has steps");
        assert!(model.runs.tour_part() == Some(0) && model.runs.run().is_step_started(last));
        assert_eq!(model.runs.current.releases(), [Release::V8_5_2, Release::V7_5_7].map(Some));
    }
}
