//! TiUP's list of nodes does not overrule PD's own answers about its members.

use diagnosis::before::Safety;
use sim::health::Health;
use tests::console::type_line;

use super::situation::{FIVE, Situation};

const DISAGREEMENT: &str = "disagree on whether these members of PD are up";

/// The files of a healthy cluster, and TiUP's list from after these commands.
fn with_later_display(commands: &str) -> Situation {
    let mut later = Situation::after(FIVE, commands);
    let table = type_line(&mut later.run, "tiup cluster display prod");
    Situation::after(FIVE, "wait 1s").with("display.txt", &table)
}

fn pd_row(member: u64, status: &str) -> String {
    format!("pd-{member}:2379 pd pd-{member} 2379/2380 {status} /pd/data /pd\n")
}

#[track_caller]
fn assert_is_disputed(situation: &Situation, nodes: &str) {
    let report = situation.short();
    assert!(
        report.starts_with(
            "Unknown health. `tiup cluster display` and PD disagree about which nodes are up"
        ),
        "{report}"
    );
    assert!(report.contains(&format!("{DISAGREEMENT}: {nodes}.")), "{report}");
    assert!(report.contains("Next: Run `pd-ctl health`"), "{report}");
    assert!(!report.contains('['), "it has a finding: {report}");
    situation.answers("stop store 1", Safety::Unknown, "TiUP and PD disagree");
}

#[test]
fn a_list_without_a_majority_is_no_outage_beside_the_answers_of_pd() {
    let disputed = || with_later_display("stop pd 1,2; wait 1m");
    let all = "pd-1:2379, pd-2:2379, pd-3:2379";

    assert_is_disputed(&disputed(), all);
    assert_is_disputed(&disputed().without("health.json"), all);
    for masked in [disputed().masked(), disputed().without("health.json").masked()] {
        assert_eq!(masked.health(), Health::Unknown);
        assert!(masked.short().contains(DISAGREEMENT), "{}", masked.short());
    }
}

#[test]
fn the_same_list_alone_is_an_outage() {
    let mut alone = with_later_display("stop pd 1,2; wait 1m");
    alone.files.retain(|(name, _)| name == "display.txt");

    assert!(alone.short().contains("[pd-no-majority]"), "{}", alone.short());
    assert_eq!(alone.health(), Health::Unavailable);
}

#[test]
fn no_row_is_a_fault_if_tiup_has_reached_no_member() {
    let mut rows: String = (1..=3).map(|member| pd_row(member, "Down")).collect();
    rows += "tidb-1:4000 tidb tidb-1 4000/10080 Down - /tidb\n";
    rows += "tikv-1:20160 tikv tikv-1 20160/20180 Down /tikv/data /tikv\n";
    let mut cut_off = Situation::after(FIVE, "wait 1s").with_nodes(&rows);
    cut_off.files.retain(|(name, _)| name == "health.json" || name == "nodes");

    let report = cut_off.short();
    assert!(
        report.starts_with("Unknown health. `tiup cluster display` and PD disagree")
            && !report.contains('['),
        "{report}"
    );
}

#[test]
fn one_member_is_disputed_only_if_pd_has_given_its_health() {
    let one_down = || with_later_display("stop pd 3; wait 1m");

    assert_is_disputed(&one_down(), "pd-3:2379");
    let report = one_down().without("health.json").short();
    assert!(report.contains("[pd-member-down]") && !report.contains(DISAGREEMENT), "{report}");
}

#[test]
fn a_member_that_pd_calls_unhealthy_is_down_whatever_tiup_shows() {
    let rows = pd_row(1, "Up|L") + &pd_row(2, "Up") + &pd_row(3, "Up");
    let report = Situation::after(FIVE, "stop pd 3; wait 1m").with("nodes", &rows).short();

    assert!(report.contains("[pd-member-down]"), "{report}");
    assert!(report.contains(&format!("{DISAGREEMENT}: pd-3:2379.")), "{report}");
}

#[test]
fn one_row_of_a_filtered_list_is_not_all_of_pd() {
    let filtered = format!("$ tiup cluster display prod -N pd-3:2379\n{}", pd_row(3, "Down"));
    let situation = Situation::after(FIVE, "wait 1s").without("health.json");
    let report = situation.with("nodes", &filtered).short();

    assert!(report.starts_with("Degraded") && report.contains("[pd-member-down]"), "{report}");
}

#[test]
fn the_words_of_early_tiup_are_understood() {
    let health_with = |third: &str| {
        let rows = pd_row(1, "Healthy|L") + &pd_row(2, "Healthy") + &pd_row(3, third);
        let text = format!("$ tiup cluster display prod -R pd\n{rows}Total nodes: 3\n");
        Situation::after(FIVE, "wait 1s").without("health.json").with("nodes", &text).health()
    };

    assert_eq!(health_with("Healthy"), Health::Healthy);
    assert_eq!(health_with("Unhealthy"), Health::Degraded);
}

#[test]
fn members_that_answer_without_a_leader_are_an_outage() {
    let report = |version: &str, health: [bool; 3]| {
        let member = |n: usize| {
            format!(r#"{{"client_urls": ["http://pd-{}:2379"], "health": {}}}"#, n + 1, health[n])
        };
        let rows: String = (1..=3).map(|member| pd_row(member, "Down")).collect();
        let tidb = "tidb-1:4000 tidb tidb-1 4000/10080 Down - /tidb";
        let display = format!("Cluster version: {version}\n{rows}{tidb}\nTotal nodes: 4\n");
        let mut situation = Situation::after(FIVE, "wait 1s");
        situation.files.clear();
        let health = format!("[{}]", [0, 1, 2].map(member).join(","));
        situation.with("health.json", &health).with("display.txt", &display).short()
    };

    for (health, code) in
        [([false, true, false], "[pd-no-majority]"), ([true; 3], "[pd-unavailable]")]
    {
        let report = report("v8.5.5", health);
        assert!(report.starts_with("Unavailable") && report.contains(code), "{report}");
        assert!(report.contains("[node-down]") && !report.contains(DISAGREEMENT), "{report}");
    }
    // Before 8.5.5, only a PD with a leader reports its health.
    assert!(report("v8.5.4", [true; 3]).contains(DISAGREEMENT));
}
