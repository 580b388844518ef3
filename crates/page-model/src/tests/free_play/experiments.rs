//! The experiments of *Fail something* and of the filled button, and actions that do not apply.

use sim::Release;
use view::guide::AllowedActions;
use view::narrator::ReleaseFix;
use view::scene::Layer;

use super::*;
use crate::choices::menu::{MenuItem, MenuMsg};
use crate::choices::panel::SidePanelMsg;
use crate::choices::release_comparison::ComparisonMsg;
use crate::choices::viewing::ViewMsg;

fn menu_items(visitor: &mut Visitor, name: &str) -> Vec<MenuItem> {
    visitor.click(name);
    visitor.model.choices.overlays.menu.take().expect("it has a menu").items.to_vec()
}

fn tried_questions(visitor: &mut Visitor) -> Vec<&'static str> {
    let mut questions = Vec::new();
    for item in menu_items(visitor, "Fail something") {
        if let MenuItem::Experiment(experiment) = item
            && experiment.is_tried
        {
            questions.push(experiment.question);
        }
    }
    questions
}

#[test]
fn an_experiment_is_tried_by_any_input_that_amounts_to_it_until_that_is_undone() {
    let mut visitor = after(&["switch 5", "switch 5"]);
    assert_eq!(tried_questions(&mut visitor), [""; 0], "TiKV 5 was a follower");

    visitor.act("switch 503");
    assert_eq!(tried_questions(&mut visitor), ["Do analytics go on?"]);

    send(&mut visitor.model, Msg::Branch(BranchMsg::Undo));
    replay(&mut visitor.model);
    assert_eq!(tried_questions(&mut visitor), [""; 0]);
}

#[test]
fn an_embed_offers_only_the_experiments_that_its_author_allows() {
    let mut model = after(&[]).model;
    model.choices.allowed_actions = AllowedActions::parse("pd");
    let labels: Vec<_> = model
        .shown
        .experiments(model.state(), 0)
        .into_iter()
        .map(|experiment| experiment.action.label)
        .collect();
    assert_eq!(labels, ["Stop PD"]);
}

#[test]
fn an_action_that_does_not_apply_stays_in_its_menu_with_the_reason() {
    let mut visitor = after(&["switch 502", "PD > Stop PD"]);
    let input_count = visitor.model.runs.run().record().inputs.len();
    for (menu, label, reason) in [
        ("TiFlash replicas", "Set 2 TiFlash", "too few"),
        ("store 502", "Fill the disk", "is stopped"),
        ("More", "Write a row", "PD does not"),
        ("Fail something", "Stop PD", "PD does not"),
    ] {
        let items = menu_items(&mut visitor, menu);
        let index = items.iter().position(|item| item.label().starts_with(label)).expect(label);
        assert!(
            items[index].disabled_reason().is_some_and(|text| text.contains(reason)),
            "{label}"
        );

        visitor.click(menu);
        send(&mut visitor.model, MenuMsg::Choose(Some(index)).into());
        assert_eq!(visitor.model.runs.run().record().inputs.len(), input_count, "{label}");
    }
}

#[test]
fn one_region_opens_a_region_that_is_written_to() {
    let mut model = crate::tests::guide::playground();
    send(&mut model, ViewMsg::WholeCluster.into());
    send(&mut model, ViewMsg::OneRegion.into());
    assert_eq!(model.shown.focus().scene.region(), Some(RegionId(60)));
}

#[test]
fn one_experiment_opens_the_address_caches_and_makes_lookups_fail() {
    let mut visitor = after(&[]);

    visitor.click("Fail something");
    visitor.choose("Stop TiKV 2 and make PD forget it");
    assert!(visitor.model.shown.focus().scene.layers.has(Layer::Caches));
    visitor.watch();

    let headline = &visitor.model.shown.narration().headline;
    assert!(
        headline.ends_with("keeps asking for the address of TiKV 2."),
        "{}",
        visitor.transcript
    );
    assert!(
        tried_questions(&mut visitor).contains(&Lang::En.text("experiment-forget-store-question"))
    );
    assert_eq!(visitor.model.runs.on_screen().actions().list.len(), 1, "one Undo takes it back");
}

#[test]
fn a_failing_lookup_leads_to_its_fix_and_to_the_risk_of_that() {
    let mut model = after(&["Fail something > Stop TiKV 2 and make PD forget it"]).model;

    send(&mut model, Msg::SidePanel(SidePanelMsg::AskNarrator));
    let why = model.shown.panel().why.clone().expect("it is open");
    assert_eq!(why.release_fix, Some(ReleaseFix::UnknownStoreLookups));

    for (release, words) in [
        (Release::Proposed, "keeps asking too, as long as a Region has a member on TiKV 2."),
        (Release::V8_5_5, "8.5.5 has no fix for that"),
        (Release::V8_5_7, "blacklisted TiKV 2 and stopped asking. △ In 8.5.7"),
    ] {
        send(&mut model, ComparisonMsg::Choose(release).into());
        replay(&mut model);
        let narration = model.shown.narration();
        assert!(narration.sentence.contains(words), "{narration:?}");
        assert!(!narration.headline.ends_with("does better."), "{narration:?}");
    }
}

#[test]
fn the_steps_of_a_story_do_not_count_as_tried() {
    assert_eq!(tried_questions(&mut Visitor::at_end_of("tikv-19980")), [""; 0]);
}

mod slow {
    use super::*;

    #[test]
    fn the_filled_button_leads_through_each_experiment_once_and_then_starts_over() {
        let mut visitor = after(&[]);
        let mut labels = Vec::new();
        loop {
            let label = visitor.button();
            if label == "Start over" {
                break;
            }
            if visitor.model.runs.cluster_view(0).findings.faults.is_empty() {
                labels.push(label);
            }
            visitor.act("suggestion");
            assert!(
                visitor.transcript.matches("> suggestion").count() < 20,
                "{}",
                visitor.transcript
            );
        }

        let expected = [
            "Stop the leader, TiKV 1",
            "Cut the leader off",
            "Stop TiFlash 502",
            "Fill the disk of TiKV",
            "Stop PD",
            "Stop TiKV",
            "Fail zone dc1",
        ];
        assert_eq!(labels.len(), expected.len(), "{}", visitor.transcript);
        assert!(
            labels.iter().zip(expected).all(|(label, start)| label.starts_with(start)),
            "{labels:?}"
        );
    }
}
