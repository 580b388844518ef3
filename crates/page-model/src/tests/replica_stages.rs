//! Where the course lists the stages of a TiFlash replica, and where it does not.

use view::narrator::StageList;
use view::narrator::StageState::{self, Done, UnderWay};

use super::classroom::{lesson, opened, until};
use super::*;
use crate::choices::classroom::lesson::{LessonMsg, LessonStage};

fn states(list: &StageList) -> Vec<StageState> {
    list.rows.iter().map(|row| row.state).collect()
}

fn list_in_why(model: &mut Model) -> Option<StageList> {
    send(model, Msg::SidePanel(SidePanelMsg::AskNarrator));
    model.shown.panel().why.as_ref()?.stages.clone()
}

#[test]
fn lesson_12_can_ask_why_while_its_replica_is_built() {
    let mut model = opened("?lesson=tiflash-learners", "");
    until(&mut model, |model| model.state().lesson_stage() == Some(LessonStage::Before(1)));
    lesson(&mut model, LessonMsg::Predict(0));
    let statement = model.runs.run().scenario().steps[1].lines[0].request.to_string();
    type_line(&mut model, &statement);
    until(&mut model, |model| model.state().lesson_stage() == Some(LessonStage::After(1)));
    lesson(&mut model, LessonMsg::Continue);

    assert_eq!(model.state().lesson_stage(), Some(LessonStage::Before(2)));
    assert!(model.shown.narration().why.is_some(), "the link is enabled");
    let list = list_in_why(&mut model).expect("Why? has the list");
    assert_eq!(states(&list)[0], Done);
    assert!(states(&list).contains(&UnderWay), "{list:?}");
}

#[test]
fn a_task_without_a_picture_has_no_list() {
    let mut model = opened("?lesson=missing-tiflash-replica", "");
    lesson(&mut model, LessonMsg::ToTask);
    until(&mut model, |model| model.state().is_in_task() && model.runs.run().is_idle());

    let stages = model.runs.cluster_view(0).replica_stages[0].clone();
    assert!(stages.stuck().is_some());

    let asked = WhyQuestion { cluster: 0, question: Question::Table(stages.tables[0]) };
    send(&mut model, Msg::SidePanel(SidePanelMsg::AskWhy(asked, "opener".to_owned())));
    assert!(model.shown.panel().why.is_none(), "Why? would give the task away");
}
