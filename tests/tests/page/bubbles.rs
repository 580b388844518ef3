//! The bubbles in which the sides of a story say what they have decided.

use figure::drawing::Shape;
use figure::step_view::SceneFormat;
use figure::{PlayedStep, staging};
use scenario::{ClusterConfig, Run, Scenario, library};
use sim::decision::Decision;
use sim::fault::Node;
use sim::release::ReleaseBehavior;
use sim::{RegionId, Release};
use view::picture::{PanelInput, Picture, PictureFocus, RaftDetail, compose};
use view::scene::{ContrastMeasure, Scene, ZoomLevel};
use view::{ClusterView, Lang, Projector};

use super::{play_story, without_cures};

/// The texts of one part of a step's drawing, such as its bubbles.
fn texts_of(part: &str, step: &PlayedStep, format: SceneFormat, lang: Lang) -> Vec<String> {
    let mut texts = Vec::new();
    for item in &step.drawing(format.size(), lang).items {
        if let Shape::Text(text) = &item.shape
            && item.part() == part
        {
            texts.push(text.content.clone());
        }
    }
    texts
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

fn bubbles(views: &[ClusterView; 2], scene: &Scene) -> Vec<Decision> {
    picture(views, scene).panels.iter().filter_map(|panel| panel.bubble).collect()
}

/// The end of an incident in its two releases, with the scene of its last step.
fn ending(id: &str) -> ([ClusterView; 2], Scene) {
    let scenario = without_cures(id);
    let releases = scenario.releases.pair().expect("it has a bug and its fix");
    let views = views_by_step(&scenario, releases).pop().expect("it has steps");
    (views, last_scene(&scenario))
}

#[test]
fn a_bubble_is_about_the_large_value_and_what_is_drawn() {
    let (views, scene) = ending("tikv-18197");
    assert_eq!(bubbles(&views, &scene).len(), 2);

    // The learner of Region 120 was not ahead, so no forced leader had to wait for it.
    let other_region = Scene { zoom: ZoomLevel::Region(RegionId(120)), ..scene.clone() };
    assert_eq!(bubbles(&views, &other_region), []);
    let other_value = Scene { measure: Some(ContrastMeasure::Verdict), ..scene.clone() };
    let values = picture(&views, &other_value).panels.into_iter().map(|panel| panel.measurement);
    let values: Vec<_> = values.collect();
    assert_ne!(values[0], values[1]);
    assert_eq!(bubbles(&views, &other_value), []);
    let other_commands = Scene { compares_releases: false, ..scene };
    assert_eq!(bubbles(&views, &other_commands), []);
}

#[test]
fn a_cluster_that_was_upgraded_to_the_fix_has_no_bubble() {
    let (mut views, scene) = ending("pd-10350");
    assert_eq!(bubbles(&views, &scene).len(), 2);

    views[0].behaviors = views[1].behaviors;

    assert_eq!(bubbles(&views, &scene), []);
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
    assert_eq!(faulty.bubble, None);
    assert!(faulty.pd_activity.is_some());
    assert!(fixed.bubble.is_some(), "its second recovery has finished");
}

mod slow {
    use super::*;

    #[test]
    fn each_story_ends_with_a_bubble_on_both_sides() {
        let mut printed = String::new();
        for id in library::incident_ids() {
            let story = play_story(id);
            let last = story.steps.last().expect("it has steps");
            for format in SceneFormat::ALL {
                for lang in Lang::ALL {
                    let texts = texts_of("bubble", last, format, lang);
                    let are_both = matches!(&texts[..], [faulty, fixed] if faulty != fixed);
                    assert!(
                        are_both,
                        "{id} needs a bubble on each side, and has {texts:?} in {format:?}, \
                         {lang:?}. Let its last step show the store or Region of the decision, \
                         and a value that differs (`by VALUE`)"
                    );
                }
            }

            printed += &format!("{id}\n");
            let panels = last.picture(SceneFormat::Wide.size(), Lang::En).panels;
            let [long, short] = [SceneFormat::Wide, SceneFormat::Narrow]
                .map(|size| texts_of("bubble", last, size, Lang::En));
            for (side, panel) in panels.iter().enumerate() {
                let release = &panel.heading.as_ref().expect("it stands beside another").release;
                printed += &format!("    {release:<18}{}  {}\n", long[side], short[side]);
            }

            // The panels are named after PD if only PD has changed. The decision about a dead
            // learner is about a fix in both programs.
            let is_of_pd = panels[0].bubble.is_some_and(|decision| {
                decision.actor == Node::Pd && decision.behavior != ReleaseBehavior::OrphanedPeers
            });
            let is_named_after_pd = story.scenario.faulty_program() == "PD";
            assert_eq!(is_named_after_pd, is_of_pd, "correct `is_bug_of_pd` in the entry of {id}");
        }
        tests::golden::compare("bubbles.golden", &printed);
    }

    #[test]
    fn a_fix_in_both_programs_has_a_bubble_of_each() {
        for id in ["tikv-18440", "tikv-18458", "pd-9624"] {
            let story = play_story(id);
            let last = story.steps.last().expect("it has steps");
            for format in SceneFormat::ALL {
                let [of_pd, of_tikv] = ["bubble", "second-bubble"]
                    .map(|part| texts_of(part, last, format, Lang::En).pop().unwrap_or_default());
                assert!(of_pd.starts_with("PD: ") && of_pd.contains("remove"), "{id}: {of_pd}");
                assert!(of_tikv.starts_with("TiKV: “I removed"), "{id}, {format:?}: {of_tikv}");
            }
        }
    }

    /// Each step of one release stands beside the end of the other, so that the large values differ
    /// long before the release has decided anything.
    #[test]
    fn no_bubble_appears_before_its_decision() {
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
                    assert_eq!(picture.panels[0].bubble, None, "{id} at {:?}", step[side].at);
                    if picture.panels[1].bubble.is_some() {
                        silent_sides += 1;
                    }
                }
            }
        }
        assert!(silent_sides >= 16, "{silent_sides}");
    }

    /// Two clusters of one release differ in their large values if one of them is further ahead.
    #[test]
    fn no_bubble_appears_between_equal_releases() {
        let mut differing_values = 0;
        for id in library::incident_ids() {
            let scenario = without_cures(id);
            let scene = last_scene(&scenario);
            for release in scenario.releases.pair().expect("it has a bug and its fix") {
                let steps = views_by_step(&scenario, [release, release]);
                let [end, _] = steps.last().expect("it has steps");
                for [_, earlier] in &steps {
                    let picture = picture(&[end.clone(), earlier.clone()], &scene);
                    assert!(picture.panels.iter().all(|panel| panel.bubble.is_none()), "{id}");
                    if picture.panels[0].measurement != picture.panels[1].measurement {
                        differing_values += 1;
                    }
                }
            }
        }
        assert!(differing_values >= 16, "{differing_values}");
    }
}
