//! What `hide` leaves out of a picture is not drawn, and keeps its place.

use anyhow::Result;
use figure::Story;
use figure::drawing::Drawing;
use figure::story::step_view::SceneFormat;
use scenario::{SavedRun, Scenario, library};
use view::Lang;

use super::play_story;

fn scenario_with(look: &str) -> Result<Scenario> {
    let file = format!(
        "scenario parts\nreleases 8.5.8\nstore 1,2,3 tikv\nstore 4 tiflash\n\
         table a.b regions 2 tiflash 1\nstep\ntitle en Parts\n{look}\nload all 1/s\nwait 20s\n"
    );
    Ok(Scenario::parse("parts.scn", &file)?)
}

fn drawing_with(look: &str) -> Result<Drawing> {
    let story = Story::from_scenario(&scenario_with(look)?);
    Ok(story.steps[0].drawing(SceneFormat::Wide.size(), Lang::En))
}

/// All labels and tooltips, and the description for screen readers.
fn words(drawing: &Drawing) -> String {
    let labels = drawing.controls.iter().map(|control| control.label.as_str());
    drawing.texts().chain(labels).chain([drawing.summary.as_str()]).collect::<Vec<_>>().join(" | ")
}

#[test]
fn a_hidden_part_is_not_drawn_and_nothing_else_moves() -> Result<()> {
    for (view, part, word) in [
        ("open 1008", "3", "TiKV 3"),
        ("open 1008", "4", "Analytics"),
        ("open 1008", "roles", "Leader"),
        ("open 1008", "pd", "PD"),
        ("open 1008", "region-ids", "Region 1008"),
        ("open 1008", "other-regions", "more Regions"),
        ("open 1008", "jargon", "replicas"),
        ("", "4", "TiFlash"),
        ("", "roles", "Follower"),
        ("", "pd", "PD"),
        ("", "region-ids", "1008"),
        ("with components", "pd-members", "pd-1"),
        ("with components", "pd", "timestamps"),
        ("open ranges", "3", "TiKV 3"),
        ("open ranges", "pd", "PD"),
        ("open ranges", "region-ids", "1008"),
    ] {
        let whole = drawing_with(&format!("look a.b on 1,2,3,4 {view}"))?;
        let partial = drawing_with(&format!("look a.b on 1,2,3,4 {view} hide {part}"))?;

        assert!(words(&whole).contains(word), "{view}: no “{word}” in {}", words(&whole));
        assert!(!words(&partial).contains(word), "{view} hide {part}: {}", words(&partial));
        let switches = |drawing: &Drawing| -> Vec<_> {
            let controls = drawing.controls.iter();
            let switches =
                controls.filter(|control| control.target.to_string().starts_with("switch"));
            switches.map(|control| (control.target.clone(), control.area)).collect()
        };
        assert!(switches(&partial).len() >= 3);
        assert!(
            switches(&partial).iter().all(|switch| switches(&whole).contains(switch)),
            "{view} hide {part}"
        );
    }
    Ok(())
}

#[test]
fn only_a_link_that_spells_out_hide_has_the_new_version() -> Result<()> {
    let look = "look a.b on 1 without logs hide 3,4,roles,jargon by lost";
    let link = SavedRun::at_start(scenario_with(look)?).to_link();

    assert!(link.starts_with("v7."), "{link}");
    assert_eq!(SavedRun::from_link(&link)?.scenario.steps[0].scenes[0].to_string(), look);
    let first_lesson = library::load("cluster-parts").expect("it is in the library");
    for scenario in [scenario_with("look a.b on 1\nsay en Nothing to hide here")?, first_lesson] {
        assert!(SavedRun::at_start(scenario).to_link().starts_with("v2."));
    }
    Ok(())
}

#[test]
fn an_unknown_part_is_an_error_that_lists_the_known_ones() {
    let error = scenario_with("look a.b on 1 hide 3,leaders").expect_err("there is no such part");

    assert!(error.to_string().contains("`roles`, `pd`"), "{error}");
}

#[test]
fn a_hidden_store_appears_once_an_action_has_changed_it() -> Result<()> {
    let story = Story::from_scenario(&scenario_with(
        "look a.b on 1 hide 2,3\nwait 20s\nstep\ntitle en Stop\nstop store 3",
    )?);
    let mut scene = story.steps[0].scene.clone();

    scene.reveal_changes(&story.steps[1].panels[0].view, &story.steps[0].panels[0].view);

    assert_eq!(scene.omitted.stores, [sim::StoreId(2)]);
    Ok(())
}

#[test]
fn the_first_lesson_draws_each_part_from_the_step_that_names_it() {
    let story = play_story("cluster-parts");

    for size in [SceneFormat::Wide.size(), SceneFormat::Narrow.size()] {
        let first_step = |word: &str| {
            story.steps.iter().position(|step| words(&step.drawing(size, Lang::En)).contains(word))
        };
        let steps = ["TiKV 1", "PD", "TiFlash", "pd-1", "more Region"].map(first_step);
        assert_eq!(steps, [Some(0), Some(1), Some(1), Some(2), None], "{size:?}");
    }
}
