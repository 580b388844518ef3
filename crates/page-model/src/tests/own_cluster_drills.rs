//! "Page me on this cluster": from the lab to a dealt drill, its address, and the next drill.

use course::Lesson;
use scenario::Scenario;
use scenario::deal::{self, DrillCluster};

use super::classroom::{last_answer, solve, until};
use super::course_tab::CourseTab;
use super::tab::MemoryArea;
use super::*;
use crate::choices::classroom::CoursePage;
use crate::choices::classroom::debrief::DebriefMsg;
use crate::choices::classroom::drill::{DrillMsg, DrillState};

const CLUSTER: &str = "\
scenario pay
releases 8.5.8
names hosts
sample
pd 1 address meta-1.example:2379
pd 2 address meta-2.example:2379
pd 3 address meta-3.example:2379
store 1 tikv address kv-a.example:20160
store 2 tikv address kv-b.example:20160
store 3 tikv address kv-c.example:20160
store 4 tikv address kv-d.example:20160
table card.ledger
";

fn scenario(file: &str) -> Scenario {
    Scenario::parse("pay", file).expect("the file is valid")
}

fn tab_with_drill(kind: &str) -> CourseTab {
    let cluster = DrillCluster::from_scenario(&scenario(CLUSTER)).expect("it has host names");
    let dealt = deal::deal(&cluster, &format!("drill-{kind}"), 7).expect("it fits");
    let link = Lesson::from_dealt(&dealt).expect("it is dealt").to_link().expect("it is short");
    CourseTab::new(&MemoryArea::default(), &format!("#{link}"))
}

fn tab_paged_on(file: &str) -> CourseTab {
    let mut tab = CourseTab::new(&MemoryArea::default(), "");
    tab.send(Msg::Classroom(ClassroomMsg::PageOnCluster(file.to_owned())));
    tab
}

fn drill(tab: &CourseTab) -> &DrillState {
    tab.model.choices.classroom.drill().expect("a drill is open")
}

#[test]
fn the_lab_pages_on_a_cluster_with_host_names() {
    let mut model = Model::new(scenario(CLUSTER), &[Release::V8_5_8]);
    (model.choices.mode, model.choices.screen.site_root) = (LayoutMode::Lab, Some("/".into()));
    let effects = model.page_on_cluster().effects;
    let [Effect::OpenTab(address)] = &effects[..] else { panic!("{effects:?}") };
    let link = address.strip_prefix("/course/index.html").expect("it leads to the course");

    let tab = CourseTab::new(&MemoryArea::default(), link);

    assert!(tab.model.state().activity().hides_cluster());
    assert_eq!(drill(&tab).drill.scenario.setup.stores, scenario(CLUSTER).setup.stores);
    let skipped = drill(&tab).skipped.iter().find(|skipped| skipped.id == "drill-tiflash-stopped");
    let reason = &skipped.expect("the cluster has no TiFlash").reason.en;
    assert_eq!(
        reason,
        "The drill is written for exactly 2 TiFlash stores, and this cluster has 0."
    );
}

#[test]
fn a_reload_continues_the_dealt_drill_and_the_next_has_another_cause() {
    let mut tab = tab_paged_on(CLUSTER);
    let first = drill(&tab).drill.scenario.clone();
    tab.send(DrillMsg::NameCause("drill-partition"));

    let reloaded = tab.reloaded();
    assert_eq!(drill(&reloaded).drill.scenario, first);
    assert_eq!(reloaded.model.runs.run().named_cause(), Some("drill-partition"));

    let next = tab.at(drill(&tab).next_href.as_ref().expect("the cluster fits into a link"));
    assert_eq!(drill(&next).drill.scenario.setup.stores, first.setup.stores);
    assert_ne!(drill(&next).drill.scenario.id, first.id);
}

#[test]
fn a_cluster_that_no_drill_fits_gets_all_reasons() {
    let tab = tab_paged_on(&format!("{CLUSTER}max-replicas 1\n"));
    let Some(CoursePage::Dealing(dealing)) = &tab.model.choices.classroom.page else {
        panic!("another page is open")
    };
    assert!(dealing.has_no_drill);
    assert_eq!(dealing.dealer.skipped().len(), library::DRILLS.len());
}

#[test]
fn a_member_of_pd_is_started_by_its_own_address() {
    let mut tab = tab_with_drill("pd-member-lost");
    let member = drill(&tab).drill.scenario.deal.as_ref().expect("it is dealt").victims.pd[0];
    tab.send(DrillMsg::NameCause("drill-pd-member-lost"));

    // The cluster's name in this command must not turn the drill into another scenario.
    type_line(&mut tab.model, &format!("tiup cluster start pay -N meta-{member}.example:2379"));
    assert!(!last_answer(&tab.model).contains("no such command"), "{}", last_answer(&tab.model));
    until(&mut tab.model, |model| model.state().is_solved());

    assert!(deal::is_file(&tab.model.runs.saved_run().to_file()));
}

#[test]
fn a_passed_drill_is_recorded_and_shows_its_cluster() {
    let mut tab = tab_with_drill("stores-crashed");
    type_line(&mut tab.model, "ssh kv-a df -h");
    assert!(last_answer(&tab.model).contains("Filesystem"), "{}", last_answer(&tab.model));
    tab.send(DrillMsg::NameCause("drill-stores-crashed"));
    solve(&mut tab.model);

    tab.send(DebriefMsg::Open);

    assert!(!tab.model.state().activity().hides_cluster());
    assert_eq!(tab.model.choices.classroom.recorded_status(), course::ProgressStatus::Solved);
}

mod slow {
    use super::*;

    #[test]
    fn no_cause_comes_again_before_the_others() {
        let mut tab = tab_paged_on(CLUSTER);
        let mut causes = SortedSet::new();
        // Five drills fit this cluster.
        for _ in 0..5 {
            assert!(causes.insert(drill(&tab).drill.scenario.id.clone()), "{causes:?}");
            tab.send(DebriefMsg::Open);
            tab = tab.at(drill(&tab).next_href.as_ref().expect("the cluster fits into a link"));
        }
    }
}
