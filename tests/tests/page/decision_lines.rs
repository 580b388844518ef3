//! The lines in which the sides of a story say what they have decided.

use figure::drawing::{Drawing, Shape, TextShape};
use figure::story::step_view::SceneFormat;
use figure::story::{small_scene, staging};
use scenario::{ClusterConfig, Run, Scenario, library};
use sim::decision::Decision;
use sim::fault::Node;
use sim::release::ReleaseBehavior;
use sim::{RegionId, Release};
use view::picture::{DecisionLine, PanelInput, Picture, PictureFocus, RaftDetail, compose};
use view::scene::{ContrastMeasure, Scene, ZoomLevel};
use view::{ClusterView, Lang, Projector};

use super::{play_story, without_cures};

/// The texts of one part of a panel, such as its speakers.
fn texts_of<'a>(part: &str, drawing: &'a Drawing, side: usize) -> Vec<&'a TextShape> {
    let mut texts = Vec::new();
    for item in drawing.items.iter().filter(|item| item.panel_index() == side) {
        if let Shape::Text(text) = &item.shape
            && item.part() == part
        {
            texts.push(text);
        }
    }
    texts
}

/// The lines below a panel, with stars around their bold words.
fn lines_of(drawing: &Drawing, side: usize) -> Vec<String> {
    let mut lines = Vec::new();
    let speakers = texts_of("speaker", drawing, side);
    for (speaker, text) in speakers.iter().zip(texts_of("decision", drawing, side)) {
        let mut words = text.content.clone();
        for (range, _) in text.emphasis.iter().rev() {
            words.insert(range.end, '*');
            words.insert(range.start, '*');
        }
        lines.push(format!("{} {words}", speaker.content));
    }
    lines
}

fn last_scene(scenario: &Scenario) -> Scene {
    let last = scenario.steps.last().expect("it has steps");
    staging::scene_for_step(scenario, last).expect("it has a look")
}

/// The views of both clusters after each step.
fn views_by_step(scenario: &Scenario, releases: [Release; 2]) -> Vec<[ClusterView; 2]> {
    let mut run = Run::new(scenario.clone(), &releases.map(ClusterConfig::from_release), None)
        .expect("its cluster is right");
    let mut projectors = [Projector::default(), Projector::default()];
    let mut views = Vec::new();
    while run.start_next_step().is_some() {
        run.finish_script();
        views.push([0, 1].map(|side| projectors[side].project(&run.clusters()[side].cluster)));
    }
    views
}

fn picture(views: &[ClusterView; 2], scene: &Scene) -> Picture {
    let detail = &RaftDetail::default();
    let inputs =
        [0, 1].map(|cluster| PanelInput { cluster, view: &views[cluster], detail, heading: None });
    compose(&inputs, scene, &PictureFocus::default(), SceneFormat::Wide.size())
}

fn decisions(views: &[ClusterView; 2], scene: &Scene) -> Vec<DecisionLine> {
    picture(views, scene).panels.iter().flat_map(|panel| panel.decisions.clone()).collect()
}

fn has_recorded_line(picture: &Picture, side: usize) -> bool {
    picture.panels[side].decisions.iter().any(|line| matches!(line, DecisionLine::Recorded(_)))
}

/// The end of an incident in its two releases, with the scene of its last step.
fn ending(id: &str) -> ([ClusterView; 2], Scene) {
    let scenario = without_cures(id);
    let releases = scenario.releases.pair().expect("it has a bug and its fix");
    let views = views_by_step(&scenario, releases).pop().expect("it has steps");
    (views, last_scene(&scenario))
}

#[test]
fn a_line_is_about_the_large_value_and_what_is_drawn() {
    let (views, scene) = ending("tikv-18197");
    assert_eq!(decisions(&views, &scene).len(), 2);

    // The learner of Region 120 was not ahead, so no forced leader had to wait for it.
    let other_region = Scene { zoom: ZoomLevel::Region(RegionId(120)), ..scene.clone() };
    assert_eq!(decisions(&views, &other_region), []);
    let other_value = Scene { measure: Some(ContrastMeasure::Verdict), ..scene.clone() };
    let values = picture(&views, &other_value).panels.into_iter().map(|panel| panel.measurement);
    let values: Vec<_> = values.collect();
    assert_ne!(values[0], values[1]);
    assert_eq!(decisions(&views, &other_value), []);
    let other_commands = Scene { compares_releases: false, ..scene };
    assert_eq!(decisions(&views, &other_commands), []);
}

#[test]
fn a_cluster_that_was_upgraded_to_the_fix_has_no_line() {
    let (mut views, scene) = ending("pd-10350");
    assert_eq!(decisions(&views, &scene).len(), 2);

    views[0].behaviors = views[1].behaviors;

    assert_eq!(decisions(&views, &scene), []);
}

#[test]
fn a_new_recovery_shows_its_stages() {
    let mut scenario = without_cures("tikv-18197");
    let scene = last_scene(&scenario);
    let again = "scenario again\nstore 1 tikv\nstep\n\
                 pd-ctl unsafe remove-failed-stores --auto-detect\nwait 50s\n";
    scenario.steps.extend(Scenario::parse("", again).expect("it is valid").steps);

    let views = views_by_step(&scenario, [Release::V8_5_0, Release::V8_5_2]);

    let picture = picture(views.last().expect("it has steps"), &scene);
    let [faulty, fixed] = &picture.panels[..] else { panic!("it has two panels") };
    assert_eq!(faulty.decisions, []);
    assert!(faulty.pd_activity.is_some());
    assert!(!fixed.decisions.is_empty(), "its second recovery has finished");
}

#[test]
fn a_line_that_ends_moves_nothing() {
    let (views, scene) = ending("pd-9624");
    let with_lines = picture(&views, &scene);
    let without = picture(&views, &Scene { compares_releases: false, ..scene });

    assert!(has_recorded_line(&with_lines, 0) && !has_recorded_line(&without, 0));
    assert_eq!(with_lines.panels[0].layout, without.panels[0].layout);
}

#[test]
fn a_picture_of_one_release_has_the_decisions_of_both() {
    let story = play_story("tikv-18458");
    let last = story.steps.last().expect("it has steps");
    for side in [0, 1] {
        let drawing = Drawing::from_picture(&small_scene::picture(last, side, Lang::En), Lang::En);

        let releases = texts_of("decision-release", &drawing, side);
        assert!(releases.iter().map(|text| &text.content).eq(["8.5.2", "8.5.5"]));
        assert_eq!(
            lines_of(&drawing, side),
            ["PD: I *left* the dead learner *listed*.", "PD: I *said to drop* the dead learner."]
        );
    }
}

mod slow {
    use super::*;

    #[test]
    fn each_story_ends_with_a_decision_on_both_sides() {
        let mut printed = String::new();
        for id in library::incident_ids() {
            let story = play_story(id);
            let last = story.steps.last().expect("it has steps");
            for format in SceneFormat::ALL {
                for lang in Lang::ALL {
                    let drawing = last.drawing(format.size(), lang);
                    let [faulty, fixed] = [0, 1].map(|side| lines_of(&drawing, side));
                    assert!(
                        !faulty.is_empty() && !fixed.is_empty() && faulty != fixed,
                        "{id} needs a decision on each side, and has {faulty:?} and {fixed:?} in \
                         {format:?}, {lang:?}. Let its last step show the store or Region of the \
                         decision, and a value that differs (`by VALUE`)"
                    );
                    assert!(faulty.iter().chain(&fixed).all(|line| line.contains('*')), "{id}");
                    assert_below_panel(&drawing, id);
                }
            }

            printed += &format!("{id}\n");
            let panels = last.picture(SceneFormat::Wide.size(), Lang::En).panels;
            let [long, short] = [SceneFormat::Wide, SceneFormat::Narrow]
                .map(|format| last.drawing(format.size(), Lang::En));
            for (side, panel) in panels.iter().enumerate() {
                let release = &panel.heading.as_ref().expect("it stands beside another").release;
                for (long, short) in lines_of(&long, side).iter().zip(lines_of(&short, side)) {
                    printed += &format!("    {release:<18}{long}  {short}\n");
                }
            }

            // The panels are named after PD if only PD has changed. The decision about a dead
            // learner is about a fix in both programs.
            let is_of_pd = matches!(
                panels[0].decisions[0],
                DecisionLine::Recorded(decision) if decision.actor == Node::Pd
                    && decision.behavior != ReleaseBehavior::OrphanedPeers
            );
            let is_named_after_pd = story.scenario.faulty_program() == "PD";
            assert_eq!(is_named_after_pd, is_of_pd, "correct `is_bug_of_pd` in the entry of {id}");
        }
        tests::golden::compare("decision-lines.golden", &printed);
    }

    fn assert_below_panel(drawing: &Drawing, id: &str) {
        for item in drawing.items.iter().filter(|item| item.part() == "panel") {
            let Shape::Box(panel, _) = item.shape else { panic!("a panel is a box") };
            for line in texts_of("decision", drawing, item.panel_index()) {
                assert!(line.area().band.top >= panel.band.bottom(), "{id}: {}", line.content);
            }
        }
    }

    #[test]
    fn a_fix_in_both_programs_has_a_line_of_each() {
        for id in ["tikv-18440", "tikv-18458", "pd-9624"] {
            let story = play_story(id);
            let last = story.steps.last().expect("it has steps");
            for format in SceneFormat::ALL {
                let lines = lines_of(&last.drawing(format.size(), Lang::En), 1);
                let [of_pd, of_tikv] = &lines[..] else { panic!("{id}, {format:?}: {lines:?}") };
                assert!(of_pd.starts_with("PD: ") && of_pd.contains("*said to "), "{id}: {of_pd}");
                assert!(of_tikv.starts_with("TiKV ") && of_tikv.contains("I *removed*"), "{id}");
            }
        }
    }

    /// Each step of one release stands beside the end of the other, so that the large values differ
    /// long before the release has decided anything.
    #[test]
    fn no_line_appears_before_its_decision() {
        let mut silent_sides = 0;
        for id in library::incident_ids() {
            let scenario = without_cures(id);
            let scene = last_scene(&scenario);
            let releases = scenario.releases.pair().expect("it has a bug and its fix");
            let steps = views_by_step(&scenario, releases);
            let end = steps.last().expect("it has steps");

            for side in [0, 1] {
                let is_own = |decision: &&Decision| decision.differs_in(&end[1 - side].behaviors);
                let Some(first) = end[side].decisions.iter().find(is_own) else {
                    panic!("{id} needs a step in which each release records its `Choice`");
                };
                for step in steps.iter().filter(|step| step[side].at < first.at) {
                    let picture = picture(&[step[side].clone(), end[1 - side].clone()], &scene);
                    assert!(!has_recorded_line(&picture, 0), "{id} at {:?}", step[side].at);
                    if has_recorded_line(&picture, 1) {
                        silent_sides += 1;
                    }
                }
            }
        }
        assert!(silent_sides >= 16, "{silent_sides}");
    }

    /// Two clusters of one release differ in their large values if one of them is further ahead.
    #[test]
    fn no_line_appears_between_equal_releases() {
        let mut differing_values = 0;
        for id in library::incident_ids() {
            let scenario = without_cures(id);
            let scene = last_scene(&scenario);
            for release in scenario.releases.pair().expect("it has a bug and its fix") {
                let steps = views_by_step(&scenario, [release, release]);
                let [end, _] = steps.last().expect("it has steps");
                for [_, earlier] in &steps {
                    let picture = picture(&[end.clone(), earlier.clone()], &scene);
                    assert!(
                        !has_recorded_line(&picture, 0) && !has_recorded_line(&picture, 1),
                        "{id}"
                    );
                    if picture.panels[0].measurement != picture.panels[1].measurement {
                        differing_values += 1;
                    }
                }
            }
        }
        assert!(differing_values >= 16, "{differing_values}");
    }
}
