//! What the figure says of each incident fits what there is to see, in both languages.

use figure::{Half, Story, Task, picture};
use scenario::story::{Health, Look, Subject};
use scenario::{Run, Saved, Scenario, Text, library};
use tests::golden;
use view::Lang;
use view::replicas::Mark;

/// The most words of a sentence, and the most Chinese characters.
const WORDS: usize = 20;
const CHARACTERS: usize = 60;

#[test]
fn each_story_fits_its_run() {
    let mut faults = Vec::new();
    for scenario in library::ids().filter_map(library::load) {
        check_texts(&scenario, &mut faults);
        let story = Story::tell(&scenario);
        for (at, moment) in story.moments.iter().enumerate() {
            let place = format!("{}, step {}", story.id, at + 1);
            for half in &moment.halves {
                check_half(half, &place, &mut faults);
            }
        }
        if !story.task.as_ref().is_some_and(begins_there) {
            faults.push(format!("{}: the link does not lead to the exercise", story.id));
        }
        for cure in &story.cures {
            let place = format!("{}, “{}”", story.id, cure.title.en);
            check_half(&cure.half, &place, &mut faults);
            let says_so = cure.half.outcome().map(|(health, _)| health == Health::Whole);
            if says_so != Some(cure.is_repaired()) {
                faults.push(format!("{place}: its `whole` or `broken` is missing or untrue"));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn the_readme_shows_how_the_incident_ends() {
    let story = Story::tell(&library::load("tikv-18440").expect("it is in the library"));
    let last = story.moments.last().expect("it has steps");
    let picture = picture::svg(last, Some(story.opening.get(Lang::En)), Lang::En);
    golden::compare("../pictures/incident.svg", &picture);
}

/// Whether the lab opens at the beginning of the exercise.
fn begins_there(task: &Task) -> bool {
    let saved = match task.address.strip_prefix('#') {
        Some(link) => Saved::from_link(link).ok(),
        None => Saved::from_query(&task.address).ok().flatten(),
    };
    let run = saved.and_then(|saved| Run::replay(saved.scenario, &saved.record).ok());
    run.is_some_and(|run| {
        let is_open = run.attempt(0).is_some_and(|attempt| !attempt.is_solved());
        is_open && run.exercise_start() == Some(run.now()) && run.now() == task.start.at
    })
}

fn check_texts(scenario: &Scenario, faults: &mut Vec<String>) {
    let id = &scenario.id;
    if scenario.causes.is_empty() {
        faults.push(format!("{id}: names no cause"));
    }
    for (at, step) in scenario.steps.iter().enumerate().filter(|(_, step)| !step.optional) {
        let place = format!("{id}, step {}", at + 1);
        let about: Vec<_> = step.looks.iter().map(|look| look.release).collect();
        let both = scenario.releases.compared().map(Some);
        if about != [None] && about != both {
            faults.push(format!("{place}: one `look` for both releases, or one for each"));
        }
        if step.looks.first().is_none_or(|look| look.sentence.en.is_empty()) {
            faults.push(format!("{place}: says nothing"));
        }
    }
    let looks = scenario.steps.iter().flat_map(|step| &step.looks);
    let sentences = looks.clone().map(|look| &look.sentence);
    for text in sentences.chain(scenario.causes.iter().map(|cause| &cause.text)) {
        check_length(id, text, faults);
    }
    for Look { subject, stores, .. } in looks {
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
        let Subject::Tables(names) = subject else { continue };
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
    if WORDS < en.split_whitespace().count() || CHARACTERS < zh.chars().count() {
        faults.push(format!("{id}: too long: “{}” “{}”", text.get(Lang::En), text.get(Lang::Zh)));
    }
}

/// What is called whole has nothing broken in what it points at.
fn check_half(half: &Half, place: &str, faults: &mut Vec<String>) {
    if matches!(half.outcome(), Some((Health::Whole, _))) && half.is_broken() {
        faults.push(format!("{place}: called whole, but something there is broken"));
    }
    let names = half.replicas.tables.iter().map(|table| &*table.name);
    let meant = names.filter(|name| half.is_row_meant(name)).flat_map(|name| {
        let stores = half.look.iter().flat_map(|look| &look.stores);
        stores.filter_map(move |store| half.replicas.mark(name, *store))
    });
    let is_about_tables =
        half.look.as_ref().is_some_and(|look| matches!(look.subject, Subject::Tables(_)));
    if is_about_tables
        && meant.into_iter().all(|mark| mark == Mark::Nothing)
        && half.outcome().is_none()
    {
        faults.push(format!("{place}: points at nothing"));
    }
}
