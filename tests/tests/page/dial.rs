//! The dials of the incidents: their recorded marks, and the pictures and runs of their values.

use explore::dial::{DialMarks, RunMarks, ends_well, seeds};
use figure::dial::{DialBox, DialRuns};
use figure::drawing::{Color, Drawing};
use scenario::story::Dial;
use scenario::{ClusterConfig, Run, SavedRun, Scenario, holds, library};
use site::dial_marks::{self, OUTDATED};
use tests::drawing::{faults, shortened_texts};
use view::Lang;

use super::site::SITE;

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

mod slow {
    use super::*;

    /// The first seed is played by the test of the pictures.
    #[test]
    fn a_sample_of_the_recorded_marks_agrees_with_the_simulation() {
        for (story, dial, marks) in dials() {
            let clusters: Vec<_> =
                story.releases.into_iter().map(ClusterConfig::from_release).collect();
            for (index, run) in (0..dial.values.len()).zip((1..5).cycle()) {
                let scenario = dial.scenario_at(index, &story);
                let simulated = ends_well(&dial, &scenario, &clusters, seeds(story.seed)[run]);
                let recorded: Vec<_> = marks.by_value[index].iter().map(|runs| runs[run]).collect();
                assert_eq!(simulated, Ok(recorded), "{}: {OUTDATED}", scenario.title.en);
            }
        }
    }

    #[test]
    fn each_picture_is_legible_and_agrees_with_the_first_mark() {
        let mut found = Vec::new();
        for (story, dial, marks) in dials() {
            let id = &story.id;
            let runs = DialRuns::play(&story, &dial);
            for lang in Lang::ALL {
                for &dial_box in DialBox::all_for(&dial) {
                    let size = dial_box.size();
                    let drawings = runs.drawings(dial_box, lang);
                    assert_eq!(drawings.len(), dial.values.len(), "{id}");
                    for (index, drawing) in drawings.iter().enumerate() {
                        let place = format!("{id} at {}, {size:?}, {lang:?}", dial.values[index]);
                        let flaws =
                            faults(drawing, size).into_iter().chain(shortened_texts(drawing));
                        found.extend(flaws.map(|flaw| format!("{place}: {flaw}")));

                        let has_ended_well = marks.by_value[index][0][0];
                        let contrary = if has_ended_well { Color::Broken } else { Color::Whole };
                        if dial_box != DialBox::Cause && large_value_color(drawing) == contrary {
                            found.push(format!("{place}: the large value contradicts the mark"));
                        }
                    }
                }
            }
        }
        assert!(found.is_empty(), "{}", found.join("\n"));
    }

    #[test]
    fn a_harmless_value_shows_and_plays_nothing_of_the_storys_outcome() {
        let story = library::load("pd-9624").expect("it is in the library");
        let dial = story.dial.as_deref().expect("it has one");
        let runs = DialRuns::play(&story, dial);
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
    fn a_storys_page_has_its_sections_in_order_and_no_picture_below_its_steps() {
        let page = str::from_utf8(&SITE["incidents/tikv-18440.html"]).expect("it is text");
        let (_, below) = page.split_once("</article>").expect("the page has a story");
        let ids =
            ["dial", "fix", "causes", "cures", "exercise", "real-cluster", "releases", "embed"];
        let places = ids.map(|id| below.find(&format!(" id=\"{id}\"")).expect(id));
        assert!(places.is_sorted(), "{places:?}");
        assert!(!below.contains("class=\"picture\"") && !page.contains("large-values"));

        assert!(page.contains("data-dial-src=\"../dials/tikv-18440.svg\""));
        let pictures = str::from_utf8(&SITE["zh/dials/tikv-18440.svg"]).expect("it is text");
        assert_eq!(pictures.matches("结束时</text>").count(), 2 * 5, "two formats of five values");
    }
}
