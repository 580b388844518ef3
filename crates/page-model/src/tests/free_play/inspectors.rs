//! The texts of the lab's panel after a visitor's actions.

use super::*;

fn lab_after(lines: &[&str], tab: Tab) -> Model {
    let mut model = after(lines).model;
    send(&mut model, ScreenMsg::ToggleLab.into());
    send(&mut model, Msg::SidePanel(SidePanelMsg::Open(tab)));
    model
}

#[test]
fn an_inspector_answers_in_one_sentence_for_both_releases() {
    let cases: [(&[&str], Tab, &str); 4] = [
        (&[], Tab::Region, "TiKV 1 is the leader, with 3 of 3 voters working."),
        (
            &["switch 1", "switch 2"],
            Tab::Region,
            "With 1 of 3 voters working, there is no majority",
        ),
        (&["switch 1", "switch 2"], Tab::Tables, "as ready, but some queries fail."),
        (&["switch 1"], Tab::Store, "The store is stopped, and PD shows it as Disconnected."),
    ];
    for (lines, tab, expected) in cases {
        let summaries = lab_after(lines, tab).shown.panel().inspector.summaries.clone();
        let (clusters, summary) = &summaries[0];
        assert_eq!(*clusters, [0, 1]);
        assert!(summary.sentence.contains(expected), "{summary:?}");
    }
}

#[test]
fn the_inspector_shows_the_drawn_region_and_why_a_member_takes_no_part() {
    let panel = lab_after(&["store 2 > Isolate", "switch 502"], Tab::Region)
        .shown
        .panel()
        .inspector
        .clone();
    assert_eq!(panel.summaries[0].1.heading, "Region 60 of shop.stock");
    let rows = panel.blocks[0].rows.iter();
    let roles: Vec<_> = rows.map(|row| &row.versions[0].1.cells[0].text).collect();
    assert_eq!(roles, ["leader", "voter, cut off", "learner, stopped", "voter", "learner"]);
}

#[test]
fn why_and_the_tables_tab_list_the_stages_of_a_stuck_replica() {
    use view::narrator::StageState::{Done, Stuck, Waiting};
    let lines = ["PD > More > Halt all scheduling", "table shop.orders > Set 1"];
    let mut model = lab_after(&lines, Tab::Tables);
    let in_tab = model.shown.panel().inspector.stage_lists.clone();
    let [(clusters, list)] = &in_tab[..] else { panic!("{in_tab:?}") };
    assert_eq!(*clusters, [0, 1]);
    let states: Vec<_> = list.rows.iter().map(|row| row.state).collect();
    assert_eq!(states, [Done, Done, Stuck, Waiting, Waiting]);

    send(&mut model, Msg::SidePanel(SidePanelMsg::AskNarrator));
    let answer = model.shown.panel().why.clone().expect("the headline has a question");
    assert_eq!(answer.stages.as_ref(), Some(list));
}

#[test]
fn events_of_one_kind_share_a_row() {
    let model = lab_after(&["switch 1", "switch 2", "Unsafe recovery"], Tab::Story);
    let rows = &model.shown.panel().events;
    assert!(rows.iter().any(|row| row.similar.len() > 1), "{rows:#?}");
}

#[test]
fn the_events_list_the_elections_and_moves_that_follow_an_action() {
    for (line, expected) in [
        ("stop store 1", "became the leader"),
        ("pd-ctl scheduler add evict-leader-scheduler 2", "operator evict-leader"),
        ("add store 6 tikv", "operator balance-region"),
    ] {
        let is_listed = |model: &Model| {
            model.shown.panel().events.iter().any(|row| row.text.contains(expected))
        };
        let mut model = lab_after(&[], Tab::Story);
        assert!(!is_listed(&model), "{line}");
        type_line(&mut model, line);
        for _ in 0..40 {
            send(&mut model, TICK);
        }
        assert!(is_listed(&model), "{line}: {:#?}", model.shown.panel().events);
    }
}

#[test]
fn a_cluster_gets_a_letter_only_beside_another_of_its_release() {
    let mut model = lab_after(&[], Tab::Story);
    send(&mut model, Msg::Clusters(ClusterMsg::Copy(0)));
    replay(&mut model);
    assert_eq!(model.state().cluster_names(), ["8.5.2 (A)", "8.5.8", "8.5.2 (C)"]);
}

#[test]
fn a_pinned_inspector_keeps_its_region() {
    let mut model = lab_after(&[], Tab::Region);
    send(&mut model, Msg::SidePanel(SidePanelMsg::TogglePin));
    send(&mut model, Msg::Select(Some(EntityRef::Region(RegionId(40)))));
    assert_eq!(model.shown.panel().inspector.summaries[0].1.heading, "Region 60 of shop.stock");
}

#[test]
fn a_running_store_names_its_fault_first() {
    for (action, fault) in
        [("store 1 > Fill the disk", "disk full"), ("store 1 > Isolate", "cut off")]
    {
        let summaries = lab_after(&[action], Tab::Store).shown.panel().inspector.summaries.clone();

        let (_, summary) = &summaries[0];
        assert!(
            summary.sentence.starts_with(&format!("The store has a problem: {fault}")),
            "{summary:?}"
        );
    }
}

#[test]
fn in_the_whole_cluster_the_inspector_opens_on_an_unavailable_region() {
    let mut visitor = Visitor::new("Whole cluster");
    visitor.click("switch 2");

    assert_eq!(visitor.model.shown.focus().inspected.region, Some(RegionId(40)));
}

#[test]
fn the_log_of_a_leader_that_was_cut_off_is_not_up_to_date() {
    let panel = lab_after(&["store 1 > Isolate"], Tab::Region).shown.panel().inspector.clone();
    let (_, old_leader) = &panel.blocks[0].rows[0].versions[0];
    assert!(old_leader.cells[1].text.ends_with(" uncommitted"), "{old_leader:?}");
}
