//! What the figure says of each incident fits what there is to see, in both languages.

use std::collections::BTreeSet;

use figure::drawing::{Drawing, Shape};
use figure::story::step_view::SceneFormat;
use figure::{PlayedStep, ReleasePanel, Story, StoryTask};
use scenario::story::{SceneSpec, SceneSubject, StatedHealth};
use scenario::{Run, SavedRun, Scenario, Text, library};
use view::judgement::{Health, Verdict};
use view::scene::Layer;
use view::state::replicas::ReplicaStatus;
use view::{Lang, Projector};

/// The most words of a sentence, and the most Chinese characters.
const WORDS: usize = 20;
const CHARACTERS: usize = 60;

/// The most letters of a step's title.
const TITLE: usize = 56;

#[test]
fn incidents_have_distinct_titles() {
    let words =
        |title: &Text| title.en.to_lowercase().split(' ').map(str::to_owned).collect::<Vec<_>>();
    let titles: Vec<_> = library::incident_titles().map(|(_, title)| words(&title)).collect();
    for (at, title) in titles.iter().enumerate() {
        for other in &titles[..at] {
            let shared = title.iter().zip(other).take_while(|(a, b)| a == b).count();
            assert!(shared < 4, "{title:?} begins like {other:?}");
        }
    }
}

#[test]
fn a_story_without_a_difference_is_no_comparison() {
    for (releases, clusters) in [("releases 8.5.8", 1), ("", 2)] {
        let text = format!(
            "scenario scale-in\n{releases}\nstore 1,2,3,4 tikv\ntable shop.orders regions 4\n\
             step\nlook all on 3\nload all 1/s\nwait 10s\n\
             step\npd-ctl store delete 3\nwait until store 3 is Tombstone\n"
        );
        let story = Story::from_scenario(&Scenario::parse("own.scn", &text).expect("it is valid"));
        assert!(!story.is_comparison(), "{releases}");
        let mut faults = Vec::new();
        for (step, address) in story.steps.iter().zip(&story.addresses) {
            assert_eq!(opened(address).clusters().len(), clusters);
            check_live(step, address, releases, &mut faults);
        }
        assert!(faults.is_empty(), "{faults:?}");
    }
}

/// The run that the lab opens at an address.
fn opened(address: &str) -> Run {
    let saved = match address.strip_prefix('#') {
        Some(link) => SavedRun::from_link(link).ok(),
        None => SavedRun::from_query(address).ok().flatten(),
    };
    let saved = saved.expect(address);
    Run::replay(saved.scenario, &saved.record).expect(address)
}

/// Whether the lab opens at the beginning of the exercise.
fn begins_there(task: &StoryTask) -> bool {
    let run = opened(&task.address);
    let is_open = run.attempt(0).is_some_and(|attempt| !attempt.is_met());
    is_open && run.exercise_start() == Some(run.now())
}

/// The run at a step's address has the time, members and verdict that the story shows.
fn check_live(step: &PlayedStep, address: &str, place: &str, faults: &mut Vec<String>) {
    let run = opened(address);
    if run.now() != step.at || !run.is_idle() {
        faults.push(format!("{place}: the live run is not at the end of this step"));
    }
    for half in &step.panels {
        let is_shown = |release| half.releases.contains(&release);
        for member in run.clusters().iter().filter(|member| member.release.is_some_and(is_shown)) {
            let view = Projector::default().project(&member.cluster);
            if Verdict::from_view(&view) != half.verdict
                || !view::picture::look_alike(&view, &half.view)
            {
                faults.push(format!(
                    "{place}: live, {:?} has another verdict or other members",
                    member.release
                ));
            }
        }
    }
}

/// In every format, a step shows the Region that it names, and can be told from the step before it
/// by its picture alone, unless charts take the picture's place.
fn check_scenes(story: &Story, faults: &mut Vec<String>) {
    for format in SceneFormat::ALL {
        let mut before: Option<Drawing> = None;
        for step in &story.steps {
            let place = format!("{}, “{}”, {format:?}", story.id, step.title.en);
            let picture = step.picture(format.size(), Lang::En);
            if step.scene.region().is_some_and(|region| picture.scene.region() != Some(region)) {
                faults.push(format!("{place}: lacks the Region that it opens"));
            }
            let drawing = Drawing::from_picture(&picture, Lang::En);
            let is_shown = !step.scene.layers.has(Layer::Monitoring);
            if is_shown && before.is_some_and(|before| !is_told_apart(&before, &drawing)) {
                faults.push(format!("{place}: looks like the step before"));
            }
            before = Some(drawing);
        }
    }
}

/// Whether at least a few shapes or words have changed. Numbers alone do not count.
fn is_told_apart(before: &Drawing, after: &Drawing) -> bool {
    let look = |item: &figure::drawing::DrawingItem| {
        let shape = match &item.shape {
            Shape::Text(text) => text.content.replace(char::is_numeric, ""),
            shape @ (Shape::Box(..) | Shape::Glyph(..) | Shape::Curve(_) | Shape::Tear(_)) => {
                format!("{shape:.0?}")
            }
        };
        format!("{shape} {:?} {:.1}", item.colors().collect::<Vec<_>>(), item.opacity)
    };
    let [before, after] =
        [before, after].map(|it| it.items.iter().map(look).collect::<BTreeSet<_>>());
    before.symmetric_difference(&after).count() >= 6
}

fn check_texts(scenario: &Scenario, faults: &mut Vec<String>) {
    let id = &scenario.id;
    if scenario.causes.is_empty() {
        faults.push(format!("{id}: names no cause"));
    }
    for (at, step) in scenario.steps.iter().enumerate().filter(|(_, step)| !step.optional) {
        let place = format!("{id}, step {}", at + 1);
        let about: Vec<_> = step.scenes.iter().map(|look| look.release).collect();
        let both = scenario.releases.comparison_pair().map(Some);
        if about != [None] && about != both && !step.scenes.iter().any(|look| look.is_only) {
            faults.push(format!("{place}: one `look` for both releases, or one for each"));
        }
        if step.scenes.iter().filter(|look| !look.sentence.en.is_empty()).count() != 1 {
            faults.push(format!("{place}: the narrator has one `say`"));
        }
        // A longer title would take a second line from the scene in a frame.
        if step.title.en.chars().count() > TITLE || step.title.zh.chars().count() > TITLE * 2 / 3 {
            faults.push(format!("{place}: the title is too long"));
        }
    }
    let looks = scenario.steps.iter().flat_map(|step| &step.scenes);
    let sentences = looks.clone().map(|look| &look.sentence);
    for text in sentences.chain(scenario.causes.iter().map(|cause| &cause.text)) {
        check_length(id, text, faults);
    }
    for SceneSpec { subject, stores, .. } in looks {
        let has_store = |id| scenario.setup.stores.iter().any(|store| store.meta.id == id);
        let is_added = |id: sim::StoreId| {
            let lines = scenario.steps.iter().flat_map(|step| &step.lines);
            lines
                .into_iter()
                .any(|line| line.request.to_string().starts_with(&format!("add store {id} ")))
        };
        for store in stores.iter().filter(|id| !has_store(**id) && !is_added(**id)) {
            faults.push(format!("{id}: there is no store {store} to look at"));
        }
        let SceneSubject::Tables(names) = subject else { continue };
        let known = |name: &String| scenario.setup.tables.iter().any(|table| table.name == *name);
        for name in names.iter().filter(|name| !known(name)) {
            faults.push(format!("{id}: there is no table {name} to look at"));
        }
    }
}

fn check_length(id: &str, text: &Text, faults: &mut Vec<String>) {
    let Text { en, zh } = text;
    if en.is_empty() != zh.is_empty() {
        faults.push(format!("{id}: one language lacks “{en}{zh}”"));
    }
    if en.split_whitespace().count() > WORDS || zh.chars().count() > CHARACTERS {
        faults.push(format!("{id}: too long: “{}” “{}”", text.get(Lang::En), text.get(Lang::Zh)));
    }
}

/// What is called whole has nothing broken in what it points at.
fn check_half(half: &ReleasePanel, place: &str, faults: &mut Vec<String>) {
    if matches!(half.stated_outcome(), Some((StatedHealth::Whole, _))) && half.is_broken() {
        faults.push(format!("{place}: called whole, but something there is broken"));
    }
    let is_healthy = half.verdict.health == Health::Healthy;
    if matches!(half.stated_outcome(), Some((StatedHealth::Broken, _))) && is_healthy {
        faults.push(format!("{place}: called broken, but the verdict is healthy"));
    }
    let is_about_tables = half
        .scene_spec
        .as_ref()
        .is_some_and(|look| matches!(look.subject, SceneSubject::Tables(_)));
    if is_about_tables
        && half.mentioned_replicas().all(|(.., mark)| mark == ReplicaStatus::Nothing)
        && half.stated_outcome().is_none()
    {
        faults.push(format!("{place}: points at nothing"));
    }
}

mod slow {
    use super::*;

    fn story(id: &str) -> Story {
        Story::from_scenario(&library::load(id).expect("it is in the library"))
    }

    #[test]
    fn the_label_of_a_snapshot_covers_no_replica() {
        let story = story("tikv-18872");
        // Beside the fixed release, the label may be shortened.
        let mut step = story.steps[1].clone();
        step.panels.truncate(1);
        for format in SceneFormat::ALL {
            let drawing = step.drawing(format.size(), Lang::En);
            let mut labels = Vec::new();
            let mut symbols = Vec::new();
            for item in &drawing.items {
                match &item.shape {
                    Shape::Text(text) if text.content.contains("snapshots canceled") => {
                        labels.push(text.position)
                    }
                    Shape::Glyph(_, center, radius) if *radius > 0.7 * drawing.em => {
                        symbols.push((*center, *radius));
                    }
                    Shape::Text(_) | Shape::Glyph(..) => {}
                    Shape::Box(..) | Shape::Curve(_) | Shape::Tear(_) => {}
                }
            }
            assert!(labels.len() == 1 && !symbols.is_empty(), "{format:?}: {labels:?}");
            let (_, label_y) = labels[0];
            for ((_, y), radius) in symbols {
                assert!((label_y - y).abs() > radius, "{format:?}: {label_y} is on {y}");
            }
        }
    }

    #[test]
    fn blacklisted_entries_are_counted_and_an_old_answer_is_in_the_past() {
        let mut step = story("tikv-19980").steps.swap_remove(2);
        step.scene.subject = SceneSubject::Lookups;
        step.scene.stores = [1, 2, 3].map(sim::StoreId).into();
        let drawing = step.drawing(SceneFormat::Wide.size(), Lang::En);
        let texts: Vec<&str> = drawing.texts().collect();
        assert!(texts.windows(2).any(|pair| pair == ["9", "blacklisted"]), "{texts:?}");
        assert!(texts.contains(&"Was not found: blacklisted"), "{texts:?}");
    }

    #[test]
    fn each_story_fits_its_run() {
        let mut faults = Vec::new();
        for scenario in library::incident_ids().filter_map(library::load) {
            check_texts(&scenario, &mut faults);
            let story = Story::from_scenario(&scenario);
            for (at, step) in story.steps.iter().enumerate() {
                let place = format!("{}, step {}", story.id, at + 1);
                for half in &step.panels {
                    check_half(half, &place, &mut faults);
                }
                check_live(step, &story.addresses[at], &place, &mut faults);
            }
            check_scenes(&story, &mut faults);
            if !story.task.as_ref().is_some_and(begins_there) {
                faults.push(format!("{}: the link does not lead to the exercise", story.id));
            }
            for cure in &story.cures {
                let place = format!("{}, “{}”", story.id, cure.title.en);
                check_half(&cure.panel, &place, &mut faults);
                let says_so =
                    cure.panel.stated_outcome().map(|(health, _)| health == StatedHealth::Whole);
                if says_so != Some(cure.is_repaired()) {
                    faults.push(format!("{place}: its `whole` or `broken` is missing or untrue"));
                }
            }
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }

    #[test]
    fn each_step_of_the_lessons_and_the_tour_has_its_scene() {
        let mut faults = Vec::new();
        let ids = library::LESSONS.iter().copied().chain(library::tour_ids());
        for scenario in ids.filter_map(library::load) {
            let mut story = Story::from_scenario(&Scenario { exercise: None, ..scenario });
            let steps = story.scenario.steps.iter().filter(|step| !step.optional);
            let steps = steps.skip(story.setup_step_count);
            // A step without a title only sets the cluster up.
            let (shown, played): (Vec<_>, _) =
                steps.zip(story.steps).filter(|(step, _)| step.has_title()).unzip();
            for step in shown.iter().filter(|step| step.scenes.is_empty()) {
                faults.push(format!("{}, “{}”: has no `look`", story.id, step.title.en));
            }
            story.steps = played;
            check_scenes(&story, &mut faults);
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }
}
