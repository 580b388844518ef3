//! The drawing of every step of every story, tour and lesson can be read. With `ALL_SCREENS=1`, the
//! live pictures are checked in more windows, and also in Chinese.

use figure::drawing::{Area, ControlRole, Drawing, Shape};
use figure::story::small_scene;
use figure::story::step_view::{SceneFormat, thumbnail};
use figure::{PlayedStep, Story};
use scenario::library;
use tests::drawing::{faults, shortened_texts};
use view::Lang;
use view::judgement::ReplicaState;
use view::picture::Size;

use super::play_story;

/// The live picture in windows of 1366×768 and 390×844: on the front page, and beside the panel of
/// the lab or of a lesson.
const USUAL_SIZES: [Size; 5] = [
    Size::new(1_276, 460),
    Size::new(932, 474),
    Size::new(911, 564),
    Size::new(364, 474),
    Size::new(364, 338),
];

/// The same in larger windows, on a tablet, on a small phone, and above an open drawer.
const OTHER_SIZES: [Size; 8] = [
    Size::new(1_800, 720),
    Size::new(1_345, 579),
    Size::new(984, 594),
    Size::new(720, 600),
    Size::new(620, 460),
    Size::new(336, 480),
    Size::new(911, 320),
    Size::new(932, 276),
];

/// The sizes and languages in which a step is checked.
fn screens(step: &PlayedStep) -> Vec<(Size, Lang)> {
    let wants_all = std::env::var_os("ALL_SCREENS").is_some();
    let mut screens = Vec::new();
    for lang in Lang::ALL {
        let mut sizes = Vec::new();
        if wants_all || lang == Lang::En {
            sizes.extend(USUAL_SIZES);
        }
        if wants_all {
            sizes.extend(OTHER_SIZES);
        }
        // A live page shows one release at a time if both do not fit.
        sizes.retain(|size| size.fits_panels(step.panels.len()));
        sizes.extend(SceneFormat::ALL.map(SceneFormat::size));
        screens.extend(sizes.into_iter().map(|size| (size, lang)));
    }
    screens
}

fn assert_legible(ids: impl Iterator<Item = &'static str>) {
    let mut found = Vec::new();
    for story in ids.map(play_story) {
        assert!(!story.steps.is_empty(), "{}", story.id);
        for step in story.start.iter().chain(&story.steps) {
            let mut drawings = Vec::new();
            for (size, lang) in screens(step) {
                drawings.push((step.drawing(size, lang), size, lang));
            }
            // Only a story is embedded in a small frame.
            if library::story_ids().any(|id| id == story.id) {
                for index in 0..step.panels.len() {
                    for lang in Lang::ALL {
                        let picture = small_scene::picture(step, index, lang);
                        let drawing = Drawing::with_still_messages(&picture, lang);
                        drawings.push((drawing, small_scene::SIZE, lang));
                    }
                }
            }
            if story.causes.iter().any(|cause| story.scenario.steps[cause.step].title == step.title)
            {
                let size = Size::new(350, 240);
                drawings.extend(Lang::ALL.map(|lang| (thumbnail(step, lang), size, lang)));
            }

            for (drawing, size, lang) in drawings {
                let Size { width, height, .. } = size;
                let place =
                    format!("{}, “{}”, {width}×{height}, {lang:?}", story.id, step.title.en);
                for fault in faults(&drawing, size).into_iter().chain(shortened_texts(&drawing)) {
                    found.push(format!("{place}: {fault}"));
                }
            }
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn a_long_table_name_is_wrapped_before_it_is_cut() {
    let file = "scenario names\nreleases 8.5.8\nstore 1,2,3 tikv\n\
                table shop.customer_address regions 1\ntable shop.customeraddress regions 1\n\
                step\nlook all on 1\nwait 1s\n";
    let story = Story::from_scenario(&scenario::Scenario::parse("", file).expect("it is valid"));

    let drawing = story.steps[0].drawing(Size::new(364, 474), Lang::En);

    let texts = drawing.texts().collect::<Vec<_>>().join(" | ");
    assert!(texts.contains("customer_ | address"), "{texts}");
    assert_eq!(shortened_texts(&drawing).count(), 1, "{texts}");
}

#[test]
fn the_whole_cluster_names_the_roles_once() {
    let file = "scenario roles\nreleases 8.5.8\nstore 1,2,3 tikv\n\
                table shop.stock regions 1\nstep\nlook all on 1\nwait 1s\n";
    let story = Story::from_scenario(&scenario::Scenario::parse("", file).expect("it is valid"));

    let drawing = story.steps[0].drawing(Size::new(984, 594), Lang::En);

    for role in ["Leader", "Follower"] {
        assert_eq!(drawing.texts().filter(|text| *text == role).count(), 1, "{role}");
    }
}

#[test]
fn the_first_lesson_leads_tidb_to_each_leader_and_later_labels_its_line_to_pd() {
    let story = play_story("cluster-parts");
    let has_tidb = |step: &&PlayedStep| step.title.en.starts_with("TiDB runs the SQL");
    let step = story.steps.iter().find(has_tidb).expect("it is the first step");

    for size in USUAL_SIZES {
        let drawing = step.drawing(size, Lang::En);
        let texts = drawing.texts().collect::<Vec<_>>().join(" | ");
        for words in ["TiDB", "Your app", "rows"] {
            assert!(texts.contains(words), "no “{words}” at {size:?}: {texts}");
        }
        let with_pd = story.steps[1].drawing(size, Lang::En);
        assert!(with_pd.texts().any(|text| text.contains("timestamps")), "{size:?}");

        // The curves that begin left of the cards end at the leaders, and at no other replica.
        let replicas = || {
            drawing
                .controls
                .iter()
                .filter(|control| matches!(control.role, ControlRole::Replica(_)))
        };
        let first_replica =
            replicas().map(|control| control.area.span.left).fold(f64::MAX, f64::min);
        assert!(replicas().count() >= 9);
        for replica in replicas() {
            let Area { span, band } = replica.area;
            let is_reached = drawing.items.iter().any(|item| {
                let Shape::Curve([(start_x, _), _, (x, y)]) = item.shape else { return false };
                start_x < first_replica
                    && (span.left..span.right()).contains(&x)
                    && (band.top..band.bottom()).contains(&y)
            });
            let is_leader = replica.role == ControlRole::Replica(ReplicaState::Leader);
            assert_eq!(is_reached, is_leader, "{} at {size:?}", replica.label);
        }
    }
}

mod slow {
    use super::*;

    #[test]
    fn each_step_of_an_incident_is_legible() {
        assert_legible(library::story_ids());
    }

    #[test]
    fn each_step_of_the_tour_and_of_a_lesson_is_legible() {
        assert_legible(library::tour_ids().chain(library::LESSONS.iter().copied()));
    }

    #[test]
    fn the_story_of_18440_names_its_lists_and_counts() {
        let story = play_story("tikv-18440");
        let texts = |step: &PlayedStep| {
            let drawing = step.drawing(SceneFormat::Wide.size(), Lang::En);
            drawing.texts().collect::<Vec<_>>().join(" ")
        };
        let [.., lookups, ending] = &story.steps[..] else { panic!("it has nine steps") };

        for (step, words) in [
            (ending, "PD lists the stores"),
            (ending, "No record"),
            (ending, "did not remove the dead learner"),
            (ending, "stock ✕ TiFlash"),
            (ending, "stock ✓ TiFlash"),
            (lookups, " times"),
        ] {
            assert!(texts(step).contains(words), "no “{words}” in {}", texts(step));
        }
        // The only count with this sign is that of the lost zone's stores.
        assert!(!texts(lookups).replace("lost ×4", "").contains('×'), "{}", texts(lookups));
    }
}
