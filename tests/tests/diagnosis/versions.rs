//! `--before` judges the releases that a command names, and values that the real tools refuse.

use diagnosis::before::Safety::{Safe, Unknown, Unsafe};
use diagnosis::cure::deploy::DeployTask;
use sim::Release;
use tests::operator;
use view::Lang;

use super::situation::{FIVE, Situation};

const WITHOUT_TIFLASH: &str = "store 1,2,3 tikv\ntable shop.orders regions 4";
const ROLLS: &str = "one at a time";

fn running(setup: &str, version: &str) -> Situation {
    Situation::after(setup, "wait 1s").with_version(version)
}

#[test]
fn an_upgrade_needs_a_supported_path_to_a_sound_release() {
    for (setup, own, target, safety, words) in [
        (FIVE, "5.2.4", "5.4.3", Unsafe, "cannot be upgraded online"),
        (FIVE, "5.3.0", "5.4.3", Safe, ROLLS),
        (WITHOUT_TIFLASH, "5.2.4", "8.1.2", Safe, ROLLS),
        (WITHOUT_TIFLASH, "5.2.4", "8.5.8", Unknown, "Upgrade to 6.1 first"),
        (WITHOUT_TIFLASH, "3.0.20", "5.4.3", Unknown, "Upgrade to 4.0 first"),
        (FIVE, "7.6.0", "8.5.8", Unknown, "Upgrade to 8.1 first"),
        (FIVE, "6.1.0", "8.5.8", Safe, ROLLS),
        (FIVE, "8.2.0", "8.5.8", Safe, ROLLS),
        (FIVE, "8.5.2", "8.5.7", Unsafe, "tikv#19980"),
        (FIVE, "8.5.2", "26.3.5", Unknown, "no release of TiKV"),
        (FIVE, "8.5.2", "26.9.1", Unknown, "no release of TiKV"),
        (FIVE, "9.0.0-beta.1", "9.0.0-beta.1", Unknown, "9.0.0-beta.1"),
        (FIVE, "9.0.0-beta.2", "9.0.0-beta.10", Unknown, "9.0.0-beta.10"),
        (FIVE, "9.0.0-beta.2", "9.0.0-beta.1", Unsafe, "runs 9.0.0-beta.2"),
        (FIVE, "8.5.2", "8.5.2-rc.1", Unsafe, "runs 8.5.2"),
        (FIVE, "8.5.2-hotfix", "8.5.2", Safe, ROLLS),
    ] {
        running(setup, own).answers(&format!("tiup cluster upgrade prod v{target}"), safety, words);
    }
}

#[test]
fn every_store_counts_after_an_interrupted_upgrade() {
    let with_one_store_on = |version| running(FIVE, "7.5.5").edit("7.5.5", version);
    with_one_store_on("8.5.2").answers("tiup cluster upgrade prod v7.5.7", Unsafe, "runs 8.5.2");
    with_one_store_on("5.4.3").answers("tiup cluster upgrade prod v8.5.8", Unknown, "from 5.4.3");
}

#[test]
fn a_cure_warns_of_an_upgrade_that_the_guide_does_not_cover() {
    for (own, warns) in [("8.0.0", true), ("8.1.0", false)] {
        let input = operator::read(&running(FIVE, own).files);
        let note = DeployTask::Upgrade(Release::V8_5_8).into_step(&input).note(Lang::En);
        assert_eq!(note.contains("next LTS release first"), warns, "{own}: {note}");
    }
}

#[test]
fn a_package_must_not_be_named_for_another_line() {
    let cluster = running(FIVE, "8.5.2");
    for (arguments, safety, words) in [
        ("tikv-v6.1.0-linux-amd64.tar.gz -R tikv", Unsafe, "named for 6.1"),
        ("tikv-6.1.0.tar.gz -R tikv --offline", Unsafe, "named for 6.1"),
        ("/tmp/pd_v8.1.tgz -R pd", Unsafe, "named for 8.1"),
        ("tikv-v8.5.7-linux-amd64.tar.gz -R tikv", Unsafe, "tikv#19980"),
        ("/v6.1.0/tikv-v8.5.3-hotfix.tar.gz -R tikv", Safe, ROLLS),
        ("tikv-centos7.9.2009-v8.5.2.tar.gz -R tikv", Safe, ROLLS),
        ("tikv-2026.05.06-centos-7.9-v1.0.2.tar.gz -R tikv", Safe, ROLLS),
    ] {
        cluster.answers(&format!("tiup cluster patch prod {arguments}"), safety, words);
    }
    let hotfix = "tiup cluster patch prod tikv-v8.5.7-hotfix.tar.gz -R tikv";
    running(FIVE, "8.5.7").answers(hotfix, Safe, ROLLS);
}

#[test]
fn a_well_formed_value_can_still_be_refused() {
    running(&format!("{FIVE}\ntable 47 mysql.stats_meta regions 1"), "8.5.2")
        .answers("tiup cluster:v8.5.2 reload prod", Unsafe, "no `cluster:v8.5.2`")
        .answers("tiup ctl:v1.16.5 pd store delete 5", Unsafe, "no `ctl:v1.16.5`")
        .answers("ALTER TABLE MySQL.stats_meta SET TIFLASH REPLICA 1", Unsafe, "system table")
        .answers("ALTER TABLE stats_meta SET TIFLASH REPLICA 1", Unsafe, "system table");
}

#[test]
fn a_neighboring_release_earns_no_safe_that_rests_on_pds_decisions() {
    for version in ["4.0.16", "5.0.1", "8.4.0", "8.5.99", "7.5.6-hotfix"] {
        let doubt = format!("no model of {version}");
        running(FIVE, version)
            .answers("pd-ctl store delete 5", Unknown, &doubt)
            .answers("ALTER TABLE shop.items SET TIFLASH REPLICA 1", Unknown, &doubt)
            .answers("stop store 5", Safe, "majority");
    }
    running(FIVE, "8.5.3").answers("pd-ctl store delete 5", Safe, "TiKV 5");
    assert_eq!(Release::from_name("5.0.0"), Some(Release::V5_2_4));
}

#[test]
fn old_releases_refuse_tiflash_for_a_table_with_a_policy() {
    let commands =
        "CREATE PLACEMENT POLICY p FOLLOWERS=2; ALTER TABLE shop.items PLACEMENT POLICY=p; wait 2m";
    for (version, safety, words) in
        [("6.1.1", Unsafe, "tidb#37171"), ("6.2.0", Unsafe, "tidb#37171"), ("6.1.2", Safe, "")]
    {
        let cluster = Situation::after(FIVE, commands).with_version(version);
        cluster.answers("ALTER TABLE shop.items SET TIFLASH REPLICA 1", safety, words);
    }
}
