//! "Did that help?": the narrator and the filled button after an action at an incident's end.

use view::picture::{Panel, PdActivity, Size};

use super::*;

fn drawn_panels(visitor: &mut Visitor) -> &[Panel] {
    send(&mut visitor.model, ScreenMsg::Resized(Size::new(932, 474)).into());
    visitor.model.draw_scene(16.0, false);
    &visitor.model.shown.picture().picture().expect("it has a size").panels
}

#[test]
fn the_settled_text_names_both_releases() {
    let mut visitor = Visitor::at_end_of("tikv-18458");

    visitor.act("More > Add a TiFlash > Zone dc2");

    let sentence = &visitor.model.shown.narration().sentence;
    assert!(sentence.starts_with("8.5.2: The problem is gone"), "{sentence}");
    assert!(sentence.contains(" 8.5.5: ") && sentence.len() <= 175, "{sentence}");
}

#[test]
fn an_action_ends_a_decision_line_unless_the_same_is_decided_again() {
    let mut visitor = Visitor::at_end_of("tikv-17875");
    let lines = |visitor: &mut Visitor| -> Vec<bool> {
        drawn_panels(visitor).iter().map(|panel| !panel.decisions.is_empty()).collect()
    };
    assert_eq!(lines(&mut visitor), [true, true]);

    visitor.act("type delay 1 2 5ms");

    assert_eq!(lines(&mut visitor), [true, false], "only the release with the bug asks again");
    assert!(drawn_panels(&mut visitor).iter().all(|panel| !panel.shows_differences()));
}

#[test]
fn a_recovery_that_found_nothing_is_not_blamed_for_a_later_failure() {
    let mut visitor = Visitor::at_end_of("tikv-12644");
    visitor.act("Unsafe recovery > Run");

    visitor.act("switch 1");

    for panel in drawn_panels(&mut visitor) {
        assert_ne!(panel.pd_activity, Some(PdActivity::RecoveryFoundNothing));
    }
}

#[test]
fn a_store_that_asks_in_vain_is_cured_by_a_restart_and_not_by_a_stop() {
    let mut visitor = Visitor::at_end_of("tikv-17875");
    for (line, answer) in [
        ("switch 3", "8.5.2: The problem remains. TiKV 1 and 2 still ask"),
        ("switch 3", "8.5.2: The problem is smaller, because a restart ended the retries"),
        ("type delay 1 2 5ms", "8.5.2: The problem remains."),
        ("type restart store 1,2", "8.5.2: The problem is gone, because a restart"),
    ] {
        visitor.act(line);
        let sentence = &visitor.model.shown.narration().sentence;
        assert!(sentence.starts_with(answer), "{}", visitor.transcript);
    }
}

#[test]
fn an_exercise_is_not_told_why_its_symptom_stays() {
    let mut visitor = Visitor::at_end_of("pd-10350");
    visitor.act("type delay 1 5 5ms");
    assert!(visitor.transcript.contains("The problem remains."), "{}", visitor.transcript);

    send(&mut visitor.model, Msg::Exercise(ExerciseMsg::Open));
    replay(&mut visitor.model);
    visitor.transcript.clear();
    visitor.act("type delay 1 5 5ms");

    assert!(!visitor.transcript.contains("The problem"), "{}", visitor.transcript);
}

#[test]
fn an_action_is_a_setback_until_the_faults_change() {
    let mut visitor = Visitor::at_end_of("pd-10350");

    visitor.act("type pd-ctl config set replica-schedule-limit 128");
    assert_eq!(visitor.model.runs.setbacks(0..1).len(), 1, "{}", visitor.transcript);

    visitor.act("switch 4");
    assert_eq!(visitor.model.runs.setbacks(0..1), []);
}

#[test]
fn a_failure_that_is_only_on_record_is_still_explained_after_the_repair() {
    let mut visitor = Visitor::at_end_of("tikv-12644");
    for (line, headline) in [
        ("type add store 5 tikv", "TiKV 5 joined, but scheduling is halted."),
        ("suggestion", "The incident is repaired in before-6.1.0."),
    ] {
        visitor.act(line);
        let narration = visitor.model.shown.narration();
        assert_eq!(narration.headline, headline);
        assert!(narration.sentence.contains("Only a record of the problem"), "{narration:?}");
    }
}

#[test]
fn the_large_value_keeps_its_measure_during_an_episode() {
    let mut visitor = Visitor::at_end_of("recovered-region-refused");
    for (kept, other) in [("Unavailable: ", "Routes: "), ("Routes: ", "Unavailable: ")] {
        visitor.transcript.clear();
        visitor.act("switch 3");
        let transcript = &visitor.transcript;
        assert!(transcript.contains(kept) && !transcript.contains(other), "{transcript}");
    }
}

#[test]
fn a_failure_that_ends_by_itself_keeps_the_large_value() {
    let mut visitor = Visitor::at_end_of("tikv-18872");

    visitor.act("switch 2");

    let (_, later) = visitor.transcript.split_once("Unavailable: ").expect("writes have failed");
    assert!(later.contains("The problem is gone") && !later.contains("Verdict: "), "{later}");
}

mod slow {
    use std::fmt::Write;

    use expect_test::expect_file;
    use view::guide::{AllowedActions, Suggestion};
    use view::judgement::Setback;

    use super::*;

    #[test]
    fn a_repair_that_has_changed_nothing_is_not_suggested_again() {
        let visitor = Visitor::at_end_of("tikv-18197");
        let views = [visitor.model.runs.cluster_view(0)];
        let suggest = |setbacks: &[Setback<'_>]| {
            Suggestion::new(&views, &[], &[], AllowedActions::ALL, false, setbacks, Lang::En)
        };
        let first = suggest(&[]);
        let Suggestion::Do(recovery) = &first else { panic!("{first:?}") };
        assert_eq!(recovery.label, "Run unsafe recovery");

        let tried_in = |cluster_index| Setback::Ineffective {
            cluster_index,
            requests: recovery.requests.iter().collect(),
        };

        assert_ne!(suggest(&[tried_in(0)]), first);
        assert_eq!(suggest(&[tried_in(1)]), first, "that was another release");
    }

    #[test]
    fn the_filled_button_names_its_release_and_upgrades_where_a_recovery_would_fail() {
        let mut visitor = Visitor::at_end_of("tikv-18197");
        visitor.act("type delay 5 6 5ms");

        assert_eq!(visitor.button(), "Upgrade, then recover (only 8.5.0)");
        visitor.act("suggestion");
        assert!(
            visitor.model.runs.cluster_view(0).matrix.has_majorities(),
            "{}",
            visitor.transcript
        );
    }

    #[test]
    fn requests_at_the_ends_of_incidents_read_as_recorded() {
        let mut transcript = String::new();
        // The first paragraph is a comment.
        for play in include_str!("incidents.txt").split("\n\n").skip(1) {
            let (incident, lines) = play.split_once('\n').expect("a play has actions");
            let mut visitor = Visitor::at_end_of(incident);
            for line in lines.lines() {
                visitor.act(line);
            }
            writeln!(transcript, "# {incident}\n{}", visitor.transcript).expect("text");
        }
        expect_file!["incidents-transcript.txt"].assert_eq(&transcript);
    }
}
