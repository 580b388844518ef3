//! The contents and actions of the pages, checked without a browser.

mod actions;
mod address_caches;
mod advice;
mod arrangement;
mod beliefs;
mod causes;
mod clients;
mod cluster_name;
mod copying;
mod decision_lines;
mod dial;
mod differences;
mod drawings;
mod evidence;
mod exports;
mod faults;
mod figure;
mod first_view;
mod fix;
mod host_names;
mod judgement;
mod fix_pictures;
mod key_ranges;
mod labels;
mod map;
mod message_labels;
mod messages;
mod omissions;
mod pd_records;
mod playground;
mod playing;
mod precheck;
mod real_cluster;
mod runbook;
mod sequence;
mod setup_steps;
pub(crate) mod site;
mod still_logs;
mod story_pictures;
mod story_timeline;
mod talk;
mod tour;
mod typing;
mod verdicts;
mod whole_words;
mod why;
mod your_release;

/// A scenario of the library without its cures and solutions, which have no drawings.
fn without_cures(id: &str) -> scenario::Scenario {
    let mut scenario = scenario::library::load(id).expect("it is in the library");
    scenario.steps.retain(|step| !step.optional);
    scenario
}

fn play_story(id: &str) -> ::figure::Story {
    ::figure::Story::from_scenario(&without_cures(id))
}

/// A story as a reader sees it who chooses One Region wherever its steps show key ranges.
fn play_from_close_by(id: &str, region: u64) -> ::figure::Story {
    let mut scenario = without_cures(id);
    let looks = scenario.steps.iter_mut().flat_map(|step| &mut step.scenes);
    for look in looks.filter(|look| look.opens_ranges) {
        look.opens_ranges = false;
        look.open_region = Some(sim::RegionId(region));
        look.hidden_layers = look.hidden_layers.with(view::scene::Layer::Logs, true);
    }
    ::figure::Story::from_scenario(&scenario)
}
