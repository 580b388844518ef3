//! A safe answer of `--before` lists everything that it could not see.

use diagnosis::before::{ProposedCommand, SafetyVerdict, output};
use tests::{exam, operator};
use view::Lang;

use super::situation::{FIVE, Situation};

const RELOAD: &str = "tiup cluster reload prod -R tikv";

fn complete() -> Situation {
    Situation::after(FIVE, "wait 1s")
        .with_display("")
        .edit("display prod \n", "display prod\nCluster name: prod\n")
        .with("paused.json", "» scheduler show --status paused\n[]")
        .with("slow.json", r#"{"evict-stores": []}"#)
}

/// The answer and the codes of `not_checked` in JSON, whose texts must be one line of the report.
#[track_caller]
fn answer(situation: &Situation, command: &str) -> String {
    let input = operator::read(&situation.files);
    let report = exam::report(&input);
    let verdict =
        SafetyVerdict::new(&report, &ProposedCommand::parse(command, Lang::En).expect(command));
    let json = output::json(&verdict, &report);
    let subjects = json["before"]["not_checked"].as_array().expect("it is always a list");
    let joined = |field: &str| {
        let values = subjects.iter().map(|subject| subject[field].as_str().expect(field));
        values.collect::<Vec<_>>().join(", ")
    };

    let printed: Vec<_> =
        output::lines(&verdict, &report).iter().map(ToString::to_string).collect();
    let line = printed.iter().find_map(|line| line.trim().strip_prefix("Not checked: "));
    assert_eq!(line.is_none(), subjects.is_empty(), "{printed:#?}");
    assert_eq!(line.unwrap_or_default(), joined("text"));
    format!("{} [{}]", verdict.safety.name(), joined("code"))
}

#[test]
fn each_command_names_what_no_file_shows() {
    let cluster = complete();
    for (command, expected) in [
        ("tiup cluster stop prod -N tikv-1:20160", "safe [follower-links]"),
        ("stop store 6", "safe []"),
        ("tiup cluster:v1.16.5 stop prod -N tikv-1:20160", "safe [tool-version, follower-links]"),
        ("tiup cluster patch prod a.tar.gz -R tikv", "safe [package, follower-links]"),
        ("tiup cluster patch prod a.tar.gz -R tikv --offline", "safe [package]"),
        ("tiup cluster upgrade prod v8.5.8", "safe [release-notes, tidb-servers, follower-links]"),
        ("tiup cluster upgrade prod v8.5.1", "unsafe []"),
        (
            "tiup cluster reload prod -R tikv,tidb",
            "safe [new-configuration, tidb-servers, follower-links]",
        ),
        ("ALTER TABLE shop.items SET TIFLASH REPLICA 1", "safe [table-definition, store-load]"),
    ] {
        assert_eq!(answer(&cluster, command), expected, "{command}");
    }
}

#[test]
fn a_missing_file_is_named_only_where_it_matters() {
    let no_settings = complete().without("config.json");
    assert_eq!(answer(&no_settings, RELOAD), "safe [new-configuration, follower-links, settings]");
    assert_eq!(answer(&no_settings, "pd-ctl store delete 5"), "safe [store-load, settings]");
    assert_eq!(answer(&no_settings, "stop store 5"), "safe [follower-links]");

    let no_rules = complete().without("rules.json");
    let add_replica = "ALTER TABLE shop.items SET TIFLASH REPLICA 1";
    assert_eq!(
        answer(&no_rules, add_replica),
        "safe [table-definition, store-load, placement-rules]"
    );

    let no_schedulers = complete().without("scheduler.json").without("evict-leader.json");
    assert_eq!(
        answer(&no_schedulers, RELOAD),
        "safe [new-configuration, follower-links, schedulers]"
    );
    for (file, code) in [
        ("display.txt", "cluster-name"),
        ("paused.json", "paused-schedulers"),
        ("slow.json", "slow-store-eviction"),
    ] {
        assert_eq!(
            answer(&complete().without(file), RELOAD),
            format!("safe [new-configuration, follower-links, {code}]")
        );
    }
}
