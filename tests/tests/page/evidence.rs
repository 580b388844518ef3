//! Counts, colors and verdicts give good news, and bad news, only on evidence.

use view::judgement::Health;
use view::scene::ZoomLevel;
use view::scene::{Amount, ContrastMeasure, Grade, Measurement, Scene};
use view::state::participation::Participation::{CutOff, Gone, Paused, Stopped, Working};

use super::labels::{Play, STOCK};

fn measure(lines: &str, measure: ContrastMeasure) -> Measurement {
    Measurement::for_each_cluster(measure, &[&Play::after(lines).view], &Scene::default())[0]
}

#[test]
fn each_voter_takes_part_or_has_one_reason_not_to() {
    // The voters are on TiKV 1, which leads, and on TiKV 2 and 5.
    for (lines, expected) in [
        ("", [Working, Working, Working]),
        ("pause store 2; stop store 5", [Working, Paused, Stopped]),
        ("stop store 1,2; lose disk of 2", [Stopped, Gone, Working]),
        ("cut 1 2", [Working, CutOff, Working]),
        ("cut 2 5", [Working, Working, Working]),
        ("cut 1 2,5", [CutOff, Working, Working]),
        ("cut 1 2,5; stop store 2", [CutOff, Stopped, Working]),
        ("cut 1 5; stop store 2", [CutOff, Stopped, CutOff]),
        ("drop 100% 1 2", [Working, CutOff, Working]),
        ("drop 50% 1 2", [Working, Working, Working]),
        ("drop 100% region 40 1 2; drop 100% region 60 1 2", [Working, CutOff, Working]),
        ("drop 100% region 40 1 2", [Working, Working, Working]),
    ] {
        let play = Play::after(lines);
        let row = play.view.matrix.row(STOCK).expect("the Region exists");
        let found: Vec<_> = row.voters().map(|voter| voter.participation).collect();
        assert_eq!(found, expected, "{lines}");
    }
}

#[test]
fn paused_voters_and_learners_on_tikv_are_no_working_voters() {
    let learner = "pd-ctl config set replica-schedule-limit 0; \
        pd-ctl config set region-schedule-limit 0; \
        add store 6 tikv; wait 1s; pd-ctl operator add add-learner 60 6; wait 20s; stop store 2,5";
    let play = Play::after(learner);
    let row = play.view.matrix.row(STOCK).expect("the Region exists");
    assert_eq!((row.replicas().count(), row.voter_count().working), (6, 1));

    assert_eq!(measure("pause store 2,5", ContrastMeasure::Voters).amount, Amount::OutOf(1, 3));
    let fewer_wanted = "stop store 1,2; pd-ctl config set max-replicas 1";
    assert_eq!(measure(fewer_wanted, ContrastMeasure::Voters).amount, Amount::OutOf(1, 3));
}

#[test]
fn a_panel_is_green_only_if_its_value_is_good_and_its_application_works() {
    use ContrastMeasure::{Lost, Recovery, Tiflash, Unavailable};
    use Grade::{Broken, Good, Neutral};
    for (lines, measured, value, panel) in [
        ("", Unavailable, Good, Good),
        ("", Recovery, Neutral, Neutral),
        ("stop store 1,2", Recovery, Neutral, Broken),
        ("stop store 1,2", Lost, Good, Broken),
        ("stop pd", Unavailable, Broken, Broken),
        ("stop store 502,503", Unavailable, Good, Neutral),
        ("stop store 502,503", Tiflash, Broken, Broken),
    ] {
        let found = measure(lines, measured);
        assert_eq!((found.grade, found.panel_grade), (value, panel), "{lines}: {measured:?}");
    }
}

#[test]
fn routine_work_is_healthy_at_every_event_and_gets_a_quiet_note() {
    for (lines, note) in [
        ("pd-ctl operator add split-region 60 --policy=scan", "splitting"),
        ("pd-ctl operator add merge-region 30 40", "merging"),
        ("pd-ctl operator add transfer-leader 60 2", "balancing"),
        ("heal; add store 6 tikv zone dc1", "balancing"),
        (
            "add store 504 tiflash; wait 1s; pd-ctl operator add transfer-peer 60 502 504",
            "balancing",
        ),
    ] {
        let mut play = Play::after(lines);
        let mut has_note = false;
        let end = play.view.at.after(90_000);
        while play.view.at < end {
            assert_eq!(
                play.view.findings.health,
                Health::Healthy,
                "{lines}: {:?}",
                play.view.findings
            );
            has_note = has_note || play.texts(ZoomLevel::Cluster).contains(note);
            play.wait_for_event(end);
        }
        assert!(has_note, "{lines}");
    }
}

#[test]
fn routine_work_hides_no_fault() {
    for fault in ["stop store 2", "cut 1 2", "pause store 502"] {
        let play = Play::after(&format!(
            "pd-ctl operator add split-region 60 --policy=scan; wait 1s; {fault}; wait 40s"
        ));
        assert_ne!(play.view.findings.health, Health::Healthy, "{fault}");
    }
}

#[test]
fn a_belief_of_pd_names_its_store_beside_the_state_of_another() {
    let texts = Play::after("stop store 1; wait 30s; stop store 2").texts(ZoomLevel::Cluster);
    assert!(texts.contains("1: Disconnected") && texts.contains("2: Up?"), "{texts}");
}

#[test]
fn failed_lookups_that_have_ended_are_good_news_only_in_a_story() {
    let failing = "stop store 5; stop pd; wait 3m";
    let view = Play::after(&format!("{failing}; start pd; start store 5; wait 2m")).view;
    let in_story = Scene { shows_decisions: true, ..Scene::default() };
    let [ended, told] = [Scene::default(), in_story]
        .map(|scene| Measurement::for_each_cluster(ContrastMeasure::Lookups, &[&view], &scene)[0]);
    assert!(matches!(ended.amount, Amount::Count(1..)), "{ended:?}");
    assert_eq!((ended.grade, ended.panel_grade), (Grade::Neutral, Grade::Neutral));
    assert_eq!((told.grade, told.panel_grade), (Grade::Good, Grade::Good));
}
