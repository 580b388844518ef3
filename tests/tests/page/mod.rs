//! The contents and actions of the pages, checked without a browser.

mod actions;
mod address_caches;
mod advice;
mod arrangement;
mod beliefs;
mod bubbles;
mod causes;
mod clients;
mod cluster_name;
mod copying;
mod dial;
mod drawings;
mod evidence;
mod exports;
mod figure;
mod first_view;
mod fix;
mod judgement;
mod labels;
mod message_labels;
mod messages;
mod pd_records;
mod playground;
mod playing;
mod precheck;
mod real_cluster;
mod runbook;
mod setup_steps;
pub(crate) mod site;
mod still_logs;
mod story_pictures;
mod talk;
mod tour;
mod verdicts;
mod why;

/// A scenario of the library without its cures and solutions, which have no drawings.
fn without_cures(id: &str) -> scenario::Scenario {
    let mut scenario = scenario::library::load(id).expect("it is in the library");
    scenario.steps.retain(|step| !step.optional);
    scenario
}

fn play_story(id: &str) -> ::figure::Story {
    ::figure::Story::from_scenario(&without_cures(id))
}
