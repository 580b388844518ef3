//! The dials of the incidents: their recorded marks, and the pictures and runs of their values.

use explore::dial::{DialMarks, RUNS_PER_VALUE, RunMarks, ends_well};
use figure::Story;
use figure::drawing::{Color, Drawing};
use figure::story::dial::{DialBox, DialRuns};
use scenario::story::Dial;
use scenario::{ClusterConfig, Run, SavedRun, Scenario, holds, library};
use site::results::dial_marks::{self, OUTDATED, pictured_runs};
use tests::drawing::{faults, shortened_texts};
use view::Lang;
use view::judgement::{RegionHealth, ReplicaState};
use view::picture::{Picture, Row};

use super::site::{SITE, bundle};

const ALWAYS: RunMarks = [false; 5];
const NEVER: RunMarks = [true; 5];

/// Each incident that has a dial, with its recorded marks.
fn dials() -> Vec<(Scenario, Dial, DialMarks)> {
    let mut dials = Vec::new();
    for story in library::incident_ids().filter_map(library::load) {
        let Some(dial) = story.dial.as_deref().cloned() else { continue };
        let marks = dial_marks::recorded(&story.id, &dial).expect(OUTDATED);
        dials.push((story, dial, marks));
    }
    assert!(dials.len() >= 7, "incidents have lost their dials");
    dials
}

fn large_value_color(drawing: &Drawing) -> Color {
    let value = drawing.items.iter().find(|item| item.part() == "value");
    value.and_then(|value| value.colors().next()).expect("the end has a large value")
}

#[test]
fn each_dial_has_a_threshold_and_the_fix_holds_at_every_value() {
    for (Scenario { id, .. }, dial, DialMarks { by_value }) in dials() {
        assert_eq!(by_value[dial.story_index][0], ALWAYS, "{id}, at the story's value");
        assert!(by_value.iter().any(|marks| marks[0] == NEVER), "{id} has no harmless value");
        assert!(by_value.iter().all(|marks| marks[1] == NEVER), "the fix of {id} fails");
    }
}

#[test]
fn each_dial_has_its_texts_in_both_languages() {
    for (Scenario { id, .. }, dial, _) in dials() {
        let caption = dial.cause_step.as_ref().map(|step| &step.caption);
        for text in [&dial.label, &dial.sentence].into_iter().chain(caption) {
            assert!(!text.en.is_empty() && !text.zh.is_empty(), "{id}: {text:?}");
        }
    }
}

mod random {
    use super::*;

    /// Each sampled number selects one value and one of its five runs, in both releases. The sample
    /// has one run of each value.
    #[test]
    fn the_recorded_marks_agree_with_the_simulation() {
        let dials = dials();
        let mut values = Vec::new();
        for recorded @ (_, dial, _) in &dials {
            values.extend((0..dial.values.len()).map(|index| (recorded, index)));
        }

        let count = values.len() as u64;
        for number in seeds::sample(count, count * RUNS_PER_VALUE as u64) {
            let ((story, dial, marks), index) = values[(number % count) as usize];
            // Each round over the values gives each of them its next run.
            let run = (number % count + number / count) as usize % RUNS_PER_VALUE;

            let scenario = dial.scenario_at(index, story);
            let clusters: Vec<_> =
                story.releases.into_iter().map(ClusterConfig::from_release).collect();
            let seed = explore::dial::seeds(story.seed)[run];
            let recorded: Vec<_> = marks.by_value[index].iter().map(|runs| runs[run]).collect();
            let simulated = ends_well(dial, &scenario, &clusters, seed);
            assert_eq!(simulated, Ok(recorded), "{}, seed {seed}: {OUTDATED}", scenario.title.en);
        }
    }
}

mod slow {
    use super::*;

    /// The parts that may warn at a harmless value, because they show another harm. tikv-18197 has
    /// lost a zone at every value: PD still lists the learner there, and has no spare store.
    const OTHER_HARM: [(&str, &str); 3] =
        [("tikv-18197", "listed"), ("tikv-18197", "remark"), ("tikv-18197", "rest-trouble")];

    /// The texts of each value's picture in one box of an incident's dial.
    fn texts_by_value(id: &str, dial_box: DialBox) -> Vec<Vec<String>> {
        let story = library::load(id).expect("it is in the library");
        let dial = story.dial.as_deref().expect("it has one");
        let marks = dial_marks::recorded(id, dial).expect(OUTDATED);
        let runs = DialRuns::play(&story, dial, &pictured_runs(&story, &marks));
        let drawings = runs.drawings(dial_box, Lang::En);
        drawings.iter().map(|drawing| drawing.texts().map(str::to_owned).collect()).collect()
    }

    fn is_warning(color: Color) -> bool {
        matches!(color, Color::Broken | Color::BrokenTint | Color::Warn | Color::WarnTint)
    }

    /// The ways in which the end of a value with a failed run fails to show that.
    fn missing_signs_of_failure(picture: &Picture, drawing: &Drawing) -> Vec<String> {
        let panel = &picture.panels[0];
        let mut missing = Vec::new();
        if !is_warning(large_value_color(drawing)) {
            missing.push("its large value is neither red nor amber".to_owned());
        }
        let is_well = |row: &Row| {
            row.health == RegionHealth::Healthy
                && row.members.iter().all(|member| member.state != ReplicaState::Pending)
        };
        if panel.rows().all(is_well) {
            missing.push("it shows only healthy Regions".to_owned());
        }
        missing
    }

    /// The red and amber parts of a drawing, by their kind.
    fn warnings(drawing: &Drawing) -> Vec<String> {
        let items = drawing.items.iter().filter(|item| item.colors().any(is_warning));
        items.map(|item| item.part().to_owned()).collect()
    }

    #[test]
    fn each_picture_is_legible_and_shows_what_its_marks_say() {
        let mut found = Vec::new();
        for (story, dial, marks) in dials() {
            let id = story.id.as_str();
            let runs = DialRuns::play(&story, &dial, &pictured_runs(&story, &marks));
            for lang in Lang::ALL {
                for &dial_box in DialBox::all_for(&dial) {
                    let size = dial_box.size();
                    let pictures = runs.pictures(dial_box, lang);
                    assert_eq!(pictures.len(), dial.values.len(), "{id}");
                    for (index, picture) in pictures.iter().enumerate() {
                        let value = dial.values[index].as_str();
                        let drawing = Drawing::with_still_messages(picture, lang);
                        let mut flaws = faults(&drawing, size);
                        flaws.extend(shortened_texts(&drawing));
                        if drawing.items.iter().any(|item| item.part() == "switch") {
                            flaws.push("it has a switch".to_owned());
                        }

                        // Only the end is judged: the cause has trouble at every value.
                        let is_end = !dial_box.shows_cause();
                        if is_end && marks.by_value[index][0] != NEVER {
                            flaws.extend(missing_signs_of_failure(picture, &drawing));
                        } else if is_end {
                            let mut parts = warnings(&drawing);
                            parts.retain(|part| !OTHER_HARM.contains(&(id, part.as_str())));
                            flaws.extend(parts.iter().map(|part| format!("`{part}` warns")));
                        }
                        let place = format!("{id} at {value}, {dial_box:?}, {lang:?}");
                        found.extend(flaws.iter().map(|flaw| format!("{place}: {flaw}")));
                    }
                }
            }
        }
        assert!(found.is_empty(), "{}", found.join("\n"));
    }

    #[test]
    fn the_first_failed_run_is_underlined_and_replaces_the_storys_own() {
        let story = Story::from_scenario(&library::load("pd-6107").expect("it is in the library"));
        let by_value = vec![vec![[true, true, false, false, true], NEVER]; 3];
        let talk = [site::StoryWithMarks { story, marks: Some(DialMarks { by_value }) }];
        let page = site::single_file(&talk, Lang::En, &bundle(), None);
        let page = page.expect("the bundle is complete");

        let marks = page.split("class=\"dial-marks\"").nth(1).expect("it has marks");
        let (before, _) = marks.split_once("class=\"broken pictured\"").expect("one is pictured");
        assert_eq!((before.matches('✓').count(), before.matches('✕').count()), (2, 0));
        assert_eq!(page.matches(" pictured\"").count(), 3, "only the first release is pictured");

        let mut tags = page.split("<a ").filter_map(|rest| Some(rest.split_once('>')?.0));
        let link = tags.find(|tag| tag.contains("class=\"dial-play\"")).expect("it has a link");
        assert!(!link.contains("href=") && link.contains("hidden"), "{link}");
    }

    #[test]
    fn each_store_that_a_recovery_waits_for_is_marked() {
        let count = |texts: &Vec<String>| texts.iter().filter(|text| *text == "silent").count();
        let silent: Vec<_> = texts_by_value("pd-6107", DialBox::Cause).iter().map(count).collect();
        assert_eq!(silent, [2, 1, 0], "the recovery names one, two or all three failed stores");
    }

    #[test]
    fn a_delay_of_a_millisecond_is_not_called_slow() {
        let texts = texts_by_value("tikv-18197", DialBox::Cause);
        let has = |index: usize, words: &str| texts[index].iter().any(|text| text.contains(words));
        assert!(has(0, "+1 ms") && !has(0, "slow") && has(5, "slow"), "{texts:?}");
    }

    /// At 100 ms, the story's seed is among those that end well.
    #[test]
    fn a_value_that_rarely_fails_plays_its_failed_run() {
        let story = library::load("pd-9624").expect("it is in the library");
        let dial = story.dial.as_deref().expect("it has one");
        let marks = dial_marks::recorded(&story.id, dial).expect(OUTDATED);
        let is_rare = |marks: &Vec<RunMarks>| marks[0][0] && marks[0] != NEVER;
        let index = marks.by_value.iter().position(is_rare).expect("it has such a value");

        let runs = DialRuns::play(&story, dial, &pictured_runs(&story, &marks));
        let saved = SavedRun::from_link(runs.addresses().nth(index).expect("it has values"));
        let SavedRun { scenario, record, .. } = saved.expect("the lab can open it");
        let run = Run::replay(scenario, &record).expect("it was recorded");
        assert!(run.story_end().is_some());
        assert!(!holds(&dial.goals[0].condition, &run.clusters()[0].cluster));
    }

    /// At 5 s, the story's Region has a leader, and another one has none.
    #[test]
    fn the_lab_opens_on_the_region_that_is_pictured() {
        let story = library::load("tikv-19980").expect("it is in the library");
        let dial = story.dial.as_deref().expect("it has one");
        let marks = dial_marks::recorded(&story.id, dial).expect(OUTDATED);
        let runs = DialRuns::play(&story, dial, &pictured_runs(&story, &marks));

        let ends = runs.pictures(DialBox::End, Lang::En);
        assert!(ends.iter().any(|end| end.scene.region() != ends[0].scene.region()));
        for (end, address) in ends.iter().zip(runs.addresses()) {
            let saved = SavedRun::from_link(address).expect("the lab can open it");
            let last_step = saved.scenario.steps.last().expect("it has steps");
            assert_eq!(last_step.scenes[0].open_region, end.scene.region());
        }
    }

    #[test]
    fn a_harmless_value_shows_and_plays_nothing_of_the_storys_outcome() {
        let story = library::load("pd-9624").expect("it is in the library");
        let dial = story.dial.as_deref().expect("it has one");
        let marks = dial_marks::recorded(&story.id, dial).expect(OUTDATED);
        let runs = DialRuns::play(&story, dial, &pictured_runs(&story, &marks));
        let ends = runs.drawings(DialBox::End, Lang::En);
        let words = |index: usize| ends[index].texts().collect::<Vec<_>>();
        assert!(words(0).contains(&"100%") && words(dial.story_index).contains(&"0%"));
        assert!(!words(0).contains(&"Never replaced"));
        assert_eq!(large_value_color(&ends[0]), Color::Whole);

        let saved = SavedRun::from_link(runs.addresses().next().expect("it has values"));
        let SavedRun { scenario, record, .. } = saved.expect("the lab can open it");
        assert_eq!(scenario.title.en, "Delay of the link to TiKV 3: 1 ms");
        let run = Run::replay(scenario, &record).expect("it was recorded");
        assert!(run.story_end().is_some());
        assert!(holds(&dial.goals[0].condition, &run.clusters()[0].cluster));
    }

    #[test]
    fn a_storys_page_has_its_sections_in_order_and_one_picture_below_its_steps() {
        let page = str::from_utf8(&SITE["incidents/tikv-18440.html"]).expect("it is text");
        let (story, below) = page.split_once("</article>").expect("the page has a story");
        assert!(story.contains(" id=\"embed\""));
        let ids = ["causes", "fix", "releases", "dial", "cures", "exercise", "real-cluster"];
        let places = ids.map(|id| below.find(&format!(" id=\"{id}\"")).expect(id));
        assert!(places.is_sorted(), "{places:?}");
        // The one picture has the messages of the fix.
        for without_picture in [&below[..places[1]], &below[places[2]..]] {
            assert!(!without_picture.contains("class=\"picture\""));
        }
        assert!(!page.contains("large-values"));

        assert!(page.contains("data-dial-src=\"../dials/tikv-18440.svg\""));
        let pictures = str::from_utf8(&SITE["zh/dials/tikv-18440.svg"]).expect("it is text");
        assert_eq!(pictures.matches("结束时</text>").count(), 2 * 5, "two formats of five values");
    }
}
