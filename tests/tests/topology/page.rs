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
    rendered(planner.html())
}

fn rendered(html: impl Future<Output = String>) -> String {
    // Yew's renderer is a future that never waits.
    match pin!(html).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(html) => html,
        Poll::Pending => panic!("the renderer has waited"),
    }
}

/// The form for a file of [`three_zones`].
fn form_with_replicas(count: &str) -> serde_json::Value {
    json!({ "max-replicas": count, "location-labels": "zone, host", "tables": [{ "name": "a.b" }] })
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
    assert!(html(&planner).contains("TiKV, PD and TiFlash survive the loss of any one zone."));
    assert_eq!(
        last_step(&failure_scenario(&planner, "group:1")),
        ["Fail zone b", "stop store 5,6,7,8", "stop pd 2"]
    );

    let zone = |name, pd| json!({ "name": name, "tikv": "2", "pd": pd });
    let mut form = json!({
        "zones": [zone("east", "2"), zone("west", "1")],
        "tables": [{ "name": "pay.ledger" }],
        "max-replicas": "3",
        "location-labels": "zone, host",
        "release": "7.5.6",
    });
    planner.set_form(&form.to_string());
    assert!(html(&planner).contains("only if zone east fails"));
    assert!(html(&planner).contains("at least 3 zones, but is spread over only 2"));
    let played = failure_scenario(&planner, "");
    assert_eq!(played.setup.tables[0].name, "pay.ledger");
    assert_eq!(played.releases.into_iter().next(), Release::from_name("7.5.6"));

    for (pointer, value, message) in [
        ("/tables/0/name", "a.b regions 9", "Write a table with its database"),
        ("/zones/1/name", "<b>", "&lt;b&gt;"),
        ("/zones/0/tikv", "301", "from 0 to 300"),
        ("/zones/0/name", " ", "Give each zone a name"),
    ] {
        *form.pointer_mut(pointer).expect("the form has the field") = json!(value);
        planner.set_form(&form.to_string());
        assert!(html(&planner).contains(message), "{}", html(&planner));
        assert_eq!(planner.failure_run(""), "");
    }
}

#[test]
fn the_form_places_the_members_of_pd_of_a_file() {
    let file = three_zones(1).replace("config:\n      labels:", "# labels:");
    let mut planner = planner(&[&file]);
    assert!(html(&planner).contains("TiKV survives the loss of any one zone."));

    let members = ["zone=a", "zone=b", "zone=b"].map(|place| json!({ "place": place }));
    let mut form = form_with_replicas("3");
    form["members"] = json!(members);
    planner.set_form(&form.to_string());
    assert!(html(&planner).contains("If zone b fails, PD stops"));
    assert_eq!(
        last_step(&failure_scenario(&planner, "cell:1:1")),
        ["Fail zone b", "stop store 2", "stop pd 2,3"]
    );
}

#[test]
fn beside_a_running_cluster_a_topology_only_places_pd() {
    let running = running_cluster();
    assert!(html(&planner(&[&running])).contains("the PD nodes are not listed"));

    // The topology's twelve stores do not count.
    let mut planner = planner(&[&running, &three_zones(4)]);
    let page = html(&planner);
    assert!(page.contains("✓ Stays up") && !page.contains("kv-a4"), "{page}");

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

#[test]
fn changed_settings_say_what_the_cells_were_and_reach_the_playground() {
    let mut planner = planner(&[&three_zones(2)]);
    let page = html(&planner);
    assert!(page.contains("With 5 replicas, all rows would stay available."), "{page}");
    assert!(page.contains("from file-0") && !page.contains("was: "), "{page}");

    planner.set_form(&form_with_replicas("5").to_string());
    let page = html(&planner);
    for text in ["was 3", "was: Some rows unavailable", "67% more", "config set max-replicas 5"] {
        assert!(page.contains(text), "{text}: {page}");
    }
    assert!(page.contains("changed from those in file-0") && !page.contains("from file-0"));
    assert_eq!(failure_scenario(&planner, "").setup.max_replicas, 5);
}

#[test]
fn the_table_of_a_large_cluster_comes_before_its_advice() {
    let planner = planner(&[&three_zones(21)]);
    let page = html(&planner);
    assert!(page.contains("data-searching") && !page.contains("With 5 replicas"), "{page}");
    let page = rendered(planner.html_with_advice());
    assert!(!page.contains("data-searching") && page.contains("With 5 replicas"), "{page}");
}

#[test]
fn the_last_topology_counts_and_the_others_are_listed() {
    let page = html(&planner(&[&three_zones(2), &tests::topologies::two_sites(2, 1)]));
    assert!(page.contains("If site north fails"), "{page}");
    assert!(page.contains("file-0 is not used"), "{page}");
    assert!(page.contains("Remove file-0") && page.contains("Remove file-1"), "{page}");
}
