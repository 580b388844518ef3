//! What the pages say about real programs. `sim/tikv_replay/claims.rs` checks that it is true.

use figure::Story;
use scenario::{library, revision};
use site::results::evidence::Evidence;
use tests::export::single_file;
use view::Lang;

use super::site::bundle;

/// The texts of the elements whose start tag has `attribute`, each up to its next tag.
fn texts_after<'a>(page: &'a str, attribute: &str) -> Vec<&'a str> {
    page.split(attribute).skip(1).filter_map(|rest| rest.split(['>', '<']).nth(1)).collect()
}

#[test]
fn only_the_current_incidents_of_the_library_have_evidence() {
    let has_evidence =
        |scenario: Option<_>| Evidence::from_scenario(&scenario.expect("it exists")).is_some();
    assert!(has_evidence(library::load("pd-10350")));
    assert!(!has_evidence(revision::load("pd-10350", 1)));
    assert!(!has_evidence(library::load(library::PLAYGROUND)));
}

mod slow {
    use super::*;
    use crate::page::site::SITE;

    fn page(path: &str) -> &'static str {
        str::from_utf8(&SITE[path]).expect("a page is text")
    }

    #[test]
    fn a_reproduced_story_names_its_programs_and_marks_only_the_cures_that_were_tried() {
        let story = page("incidents/tikv-18440.html");
        assert_eq!(texts_after(story, "\"real-long")[0], "Bug reproduced on real TiKV and PD");
        assert_eq!(
            texts_after(story, "\"real-mark"),
            [
                "Worked on a real cluster",
                "Worked on a real cluster",
                "Simulated only",
                "Simulated only"
            ]
        );
        for words in [
            "<p>TiKV and PD 8.5.2</p>",
            "The test used a TiKV store in place of TiFlash.",
            "tested on a real cluster: 2 of 4",
        ] {
            assert!(story.contains(words), "{words}");
        }
        let limits = texts_after(story, "\"real-limits")[0];
        assert!(limits.contains("the fix (PD 8.5.5; TiKV 8.5.8)"), "{limits}");
        assert!(page("zh/incidents/tikv-18440.html").contains("两张表都得到了副本。"));
        assert!(page("embed/tikv-18440.html").contains("incidents/tikv-18440.html#real-cluster"));
    }

    #[test]
    fn only_a_dial_that_a_real_run_contradicts_says_so() {
        let note = |page: &str| {
            let (_, rest) = page.split_once("class=\"dial-note").expect("it has a dial");
            rest.split_once("</p>").expect("the note ends").0.to_owned()
        };
        let story = Story::from_scenario(&library::load("tikv-19980").expect("it is an incident"));
        let file = single_file(&story, Lang::En, &bundle()).expect("the bundle is complete");
        assert!(note(&file).contains("Our one run on real TiKV 8.5.7 did not"));
        assert!(!note(page("incidents/tikv-18440.html")).contains("one minute"));
    }

    #[test]
    fn a_story_without_a_claim_on_its_bug_is_modelled() {
        let story = page("incidents/pd-5044.html");
        assert_eq!(
            texts_after(story, "\"real-long")[0],
            "Simulated only, based on the source code"
        );
        assert_eq!(texts_after(story, "\"real-mark"), ["Simulated only"; 3]);
        assert!(texts_after(story, "\"real-limits")[0].contains("we have not reproduced its bug"));
        assert!(story.contains("does not prove that the fix works"));
        assert!(!story.contains("Bug reproduced") && !story.to_lowercase().contains("tried on"));

        let list = page("incidents/index.html");
        assert!(list.contains("6.1.0 and later</span>"));
        assert!(list.contains("<span>Simulated only</span>"));
        assert!(list.contains("tikv#18440 · Bug reproduced on real TiKV and PD"));
    }

    #[test]
    fn a_bug_that_the_storys_own_steps_did_not_show_says_so_in_each_label() {
        let story = Story::from_scenario(&library::load("pd-10924").expect("it is in the library"));
        let file = single_file(&story, Lang::En, &bundle()).expect("the bundle is complete");

        let labels = [texts_after(&file, "\"real-long"), texts_after(&file, "\"real-short")];
        let labels = labels.concat();
        assert_eq!(labels.len(), 6, "above the story, in a frame, and on the closing slide");
        assert!(
            labels.iter().all(|label| label.ends_with(", but only with different timing")),
            "{labels:?}"
        );
        let limits = texts_after(&file, "\"real-limits")[0];
        assert!(limits.ends_with("The fix is simulated only."), "{limits}");
    }

    #[test]
    fn a_changed_copy_of_a_story_has_no_label_section_or_mark() {
        let mut scenario = library::load("pd-10924").expect("it is in the library");
        let parts = |scenario: &_| {
            let file = single_file(&Story::from_scenario(scenario), Lang::En, &bundle());
            let file = file.expect("the bundle is complete");
            ["\"real-label", "id=\"real-cluster", "\"real-mark"].map(|part| file.contains(part))
        };
        assert_eq!(parts(&scenario), [true; 3]);
        scenario.seed += 1;
        assert_eq!(parts(&scenario), [false; 3]);
    }
}
