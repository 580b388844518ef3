//! "Check your cluster" with a topology, with its form, and with a topology beside a running
//! cluster's files.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

use commands::Request;
use diagnosis_page::Planner;
use scenario::{SavedRun, Scenario};
use serde_json::json;
use sim::Release;
use tests::topologies::three_zones;
use tool_output::answer;
use view::Lang;

use super::{check, play, scenario};

fn planner(files: &[&str]) -> Planner {
    let mut planner = Planner::new("en");
    for (index, file) in files.iter().enumerate() {
        assert!(planner.read(&format!("file-{index}"), file.as_bytes()), "{file}");
    }
    planner.finish();
    planner
}

fn html(planner: &Planner) -> String {
    // Yew's renderer is a future that never waits.
    match pin!(planner.html()).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(html) => html,
        Poll::Pending => panic!("the renderer has waited"),
    }
}

fn failure_scenario(planner: &Planner, id: &str) -> Scenario {
    SavedRun::from_file(id, &planner.failure_run(id)).expect("the run opens").scenario
}

fn last_step(scenario: &Scenario) -> Vec<String> {
    let step = scenario.steps.last().expect("there are steps");
    let lines = step.lines.iter().map(|line| line.request.to_string());
    [step.title.en.clone()].into_iter().chain(lines).collect()
}

/// The output of `pd-ctl store` and `pd-ctl region` for a cluster in three zones.
fn running_cluster() -> String {
    let cluster = play(&scenario(&check(&three_zones(2)), None));
    let output = |line| {
        let Ok(Request::Query(query)) = commands::parse(line) else { panic!("{line} is a query") };
        answer::query(&cluster, &query, Lang::En).expect("PD answers")
    };
    ["pd-ctl store", "pd-ctl region"].map(output).join("\n")
}

#[test]
fn the_form_describes_a_cluster_and_says_what_is_wrong_with_it() {
    let mut planner = planner(&[]);
    planner.describe_cluster();
    assert!(html(&planner).contains("It survives the loss of any one zone."));
    assert_eq!(
        last_step(&failure_scenario(&planner, "group:1")),
        ["Fail zone b", "stop store 5,6,7,8", "stop pd 2"]
    );

    let zone = |name, pd| json!({ "name": name, "tikv": "2", "pd": pd });
    let mut form = json!({
        "zones": [zone("east", "2"), zone("west", "1")],
        "tables": [{ "name": "pay.ledger" }],
        "replicas": "3",
        "keeps_apart": true,
        "release": "7.5.6",
    });
    planner.set_form(&form.to_string());
    assert!(html(&planner).contains("✕ Loses it: only zone east"));
    assert!(html(&planner).contains("the cluster needs a third"));
    let played = failure_scenario(&planner, "");
    assert_eq!(played.setup.tables[0].name, "pay.ledger");
    assert_eq!(played.releases.into_iter().next(), Release::from_name("7.5.6"));

    for (pointer, value, message) in [
        ("/tables/0/name", "a.b regions 9", "Write a table with its database"),
        ("/zones/1/name", "<b>", "&lt;b&gt;"),
        ("/zones/0/tikv", "301", "from 0 to 300"),
    ] {
        *form.pointer_mut(pointer).expect("the form has the field") = json!(value);
        planner.set_form(&form.to_string());
        assert!(html(&planner).contains(message), "{}", html(&planner));
        assert_eq!(planner.failure_run(""), "");
    }
}

#[test]
fn the_form_places_the_members_of_pd_of_a_file() {
    let mut planner = planner(&[&three_zones(1).replace("      labels:", "      other:")]);
    assert!(html(&planner).contains("Its Regions survive the loss of any one zone."));

    let members = ["zone=a", "zone=b", "zone=b"].map(|place| json!({ "place": place }));
    planner.set_form(&json!({ "members": members, "tables": [{ "name": "a.b" }] }).to_string());
    assert!(html(&planner).contains("✕ Loses it: only zone b"));
    assert_eq!(
        last_step(&failure_scenario(&planner, "cell:1:1")),
        ["Fail zone b", "stop store 2", "stop pd 2,3"]
    );
}

#[test]
fn beside_a_running_cluster_a_topology_only_places_pd() {
    let running = running_cluster();
    assert!(!html(&planner(&[&running])).contains("Keeps its majority"));

    // The topology's twelve stores do not count.
    let mut planner = planner(&[&running, &three_zones(4)]);
    let page = html(&planner);
    assert!(page.contains("✓ Keeps its majority") && !page.contains("kv-a4"), "{page}");

    for file in [planner.live(), planner.failure_run("cell:3:1"), planner.ticket()] {
        assert!(
            !file.is_empty() && !file.contains("pay.example") && !file.contains("pd-a1"),
            "{file}"
        );
    }
    assert_eq!(
        last_step(&failure_scenario(&planner, "cell:3:1"))[1..],
        ["stop store 1,2,3,4", "stop pd 1,2"]
    );

    planner.set_keeps_names(true);
    assert!(planner.live().contains("kv-a1.pay.example") && planner.live().contains("names hosts"));
    assert_eq!(last_step(&failure_scenario(&planner, "cell:3:1"))[0], "Fail zone a and zone b");
    assert!(!planner.ticket().contains("pay.example"));
}
