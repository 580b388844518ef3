//! Scenario files and links: what they hold, and what is answered to mistakes.

use scenario::{ClusterTarget, RecordedInput, RunInput, SavedRun, Scenario, Text};
use sim::{Millis, Release};
use text::Lang;

use crate::requests::requests;

#[test]
fn every_request_travels_in_a_link_and_in_a_file() {
    let scenario = scenario::library::load("tikv-18440").expect("it is in the library");
    let mut saved = SavedRun::at_start(scenario);
    let actions = requests().into_iter().enumerate().map(|(at, request)| {
        let target = if at % 5 == 4 { ClusterTarget::One(at % 2) } else { ClusterTarget::All };
        RecordedInput { at: Millis(at as u64 * 100), action: RunInput::Issue { request, target } }
    });
    saved.record.inputs = actions.collect();
    saved.record.until = Millis(60_000);
    let link = saved.to_link();
    assert_eq!(SavedRun::from_link(&link).as_ref(), Ok(&saved));
    assert_eq!(SavedRun::from_file("run.scn", &saved.to_file()).as_ref(), Ok(&saved));
}

/// The same for scenario files, parted by lines of `====`.
#[test]
fn mistakes_in_files_are_answered_as_recorded() {
    let recorded = include_str!("file_mistakes.golden");
    let answered: String = recorded
        .split_inclusive("====\n")
        .map(|case| {
            let (file, _) = case.split_once("\n----\n").expect("a case has an answer");
            let error = Scenario::parse("x.scn", file).expect_err(file);
            format!("{file}\n----\n{error}\n====\n")
        })
        .collect();
    expect_test::expect_file!["file_mistakes.golden"].assert_eq(&answered);
}

#[test]
fn a_small_scenario_is_read() {
    let text = include_str!("../small.scn");
    let scenario = Scenario::parse("small.scn", text).expect("it is right");
    assert_eq!(scenario.title, Text { en: "Small world".into(), zh: "小世界".into() });
    assert_eq!(scenario.opening.en, "One region, then none of its voters.");
    assert_eq!((scenario.seed, scenario.end.0), (7, 600_000));
    assert_eq!(scenario.steps.len(), 2);
    assert!(scenario.steps[1].optional);
    let lines: Vec<String> =
        scenario.steps[0].lines.iter().map(|line| line.request.to_string()).collect();
    assert_eq!(lines, ["stop store 1", "wait 10s"]);
    assert_eq!(scenario.releases.names(), ["7.5.0", "master"]);
    let checks: Vec<String> =
        scenario.expectations[0].checks.iter().map(|check| check.to_string()).collect();
    assert_eq!(checks, ["not all regions led", "store 1 is Up"]);
    let peers: Vec<String> =
        scenario.setup.regions[1].region.peers.iter().map(|peer| peer.to_string()).collect();
    assert_eq!(peers, ["id:21 store_id:1", "id:30 store_id:2", "id:31 store_id:7 role:Learner"]);
    let hex = scenario.setup.regions[1].region.start.to_string();
    assert_eq!(hex, "7480000000000000FF2D5F720000000000FA");
}

#[test]
fn a_scenario_has_one_release_or_two() {
    let (older, newer) = (Release::V8_5_2, Release::V8_5_8);
    for (line, releases, compared) in [
        ("releases 8.5.8", &[newer][..], [newer, older]),
        ("releases 8.5.2 8.5.2", &[older], [older, newer]),
        ("releases 8.5.8 8.5.2", &[newer, older], [newer, older]),
        ("", &[older, newer], [older, newer]),
    ] {
        let text = format!("scenario own\n{line}\nstore 1,2,3 tikv\ntable t.a\n");
        let saved = SavedRun::at_start(Scenario::parse("own.scn", &text).expect(line));
        let SavedRun { scenario, record, .. } = SavedRun::from_link(&saved.to_link()).expect(line);
        assert_eq!(&*scenario.releases, releases, "{line}");
        assert_eq!(scenario.releases.comparison_pair(), compared, "{line}");
        assert_eq!(record.clusters.len(), releases.len(), "{line}");
    }
}

#[test]
fn a_line_can_define_several_stores_and_tables() {
    let text = "scenario several\nstore 1,2 tikv zone z1\ntable 101 t.a,t.b regions 2\ntable t.c\n";
    let scenario = Scenario::parse("several.scn", text).unwrap_or_else(|error| panic!("{error}"));
    let tables = scenario.setup.tables.iter().map(|table| (table.id.0, table.name.as_str()));
    assert_eq!(tables.collect::<Vec<_>>(), [(101, "t.a"), (102, "t.b"), (103, "t.c")]);
    assert_eq!(scenario.setup.stores.len(), 2);
    // Two of each of the first two tables, one of the third, what is before them and after them.
    assert_eq!(scenario.setup.regions.len(), 7);
}

/// The manual's scenarios are read, and `docs/scenario-format.md` names each word that a file may
/// have.
#[test]
fn the_format_is_documented() {
    let page = include_str!("../../../../docs/scenario-format.md");
    let lesson = include_str!("../../../../docs/write-a-lesson.md");
    let runbook = include_str!("../../../../docs/embed-a-figure.md");
    let parts = [page, lesson, runbook].into_iter().flat_map(|text| text.split("```"));
    let examples: Vec<&str> = parts.filter(|part| part.starts_with("text\nscenario ")).collect();
    assert!(!examples.is_empty());
    for example in examples {
        let read = Scenario::parse("example.scn", example.strip_prefix("text").unwrap_or(example));
        let read = read.unwrap_or_else(|error| panic!("{error}:\n{example}"));
        let again = Scenario::parse("again.scn", &read.to_string()).expect("it was just written");
        assert_eq!(again.to_string(), read.to_string());
    }
    for words in ["expect-header", "expect-store-parts", "expect-region-part", "expect-condition"] {
        for word in Lang::En.text(words).split('`').skip(1).step_by(2) {
            let word = word.split(' ').next().unwrap_or(word);
            assert!(page.contains(word), "docs/scenario-format.md does not explain `{word}`");
        }
    }
}
