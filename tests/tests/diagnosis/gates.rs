//! No irreversible command is printed unasked, or runs before PD has confirmed its reason. The exam
//! lets nodes return at random moments, too.

use diagnosis::cure::commands::PlannedCommand;
use diagnosis::cure::gate::Gate;
use diagnosis::cure::traits::PermanentLoss;
use diagnosis::report::{json, lines};
use scenario::{Run, library};
use serde_json::{Value, json};
use sim::health::Code;
use sim::{Release, StoreId};
#[cfg(unix)]
use tests::terminal::run_script;
use tests::{exam, operator};
use view::Lang;

use super::give_up::{FOUR, after, assert_in_order, cure_if_lost, type_all};
use super::situation::{FIVE, Situation};
#[cfg(unix)]
use super::{give_up::THREE, plan_scripts::filled_in};

const STORE_1: &str = r#"{"id":1,"address":"tikv-1:20160"}"#;

/// The output of the filter in a gate's first check, for this input.
fn answer(gate: &Gate, input: &Value) -> String {
    let command = gate.steps()[0].command();
    jq::filter(&input.to_string(), command.split('\'').nth(1).expect("the filter is quoted"))
}

/// `pd-ctl store` with the Offline stores 1 and 2, whose heartbeats are at these seconds.
fn sample(seconds: [u64; 2]) -> Value {
    let store = |(second, id): (u64, u64)| {
        json!({"store": {
            "id": id,
            "address": format!("tikv-{id}:20160"),
            "state_name": "Offline",
            "last_heartbeat": second * 1_000_000_000,
        }})
    };
    json!({"count": 2, "stores": Value::from_iter(seconds.into_iter().zip(1..).map(store))})
}

/// Files from second 1,000, in which store 1 has been silent for 100 seconds.
fn files() -> cluster_files::Snapshot {
    operator::read(&[("store.json".to_owned(), sample([900, 1_000]).to_string())])
}

#[test]
fn two_samples_tell_a_dead_store_from_one_that_has_returned() {
    let gate = Gate::for_stores(&files(), &[StoreId(1)]);

    for (case, first, second, expected) in [
        ("dead", [900, 2_000], [900, 2_020], "true"),
        ("dead, with a new leader", [900, 2_000], [700, 2_020], "true"),
        ("back", [2_000, 2_000], [2_020, 2_020], STORE_1),
        ("back, just after a new leader", [700, 800], [2_020, 2_020], STORE_1),
        ("back, just before a new leader", [2_000, 2_000], [700, 2_020], STORE_1),
        ("back, and stopped again", [1_500, 2_000], [1_500, 2_020], STORE_1),
        ("PD hears no store", [900, 2_000], [900, 2_000], "false"),
    ] {
        assert_eq!(answer(&gate, &json!([sample(first), sample(second)])), expected, "{case}");
    }
}

#[test]
fn without_times_in_the_files_the_samples_are_compared() {
    let mut files = files();
    files.now_ms = None;
    let gate = Gate::for_stores(&files, &[StoreId(1)]);

    assert_eq!(answer(&gate, &json!([sample([900, 2_000]), sample([900, 2_020])])), "true");
    assert_eq!(answer(&gate, &json!([sample([900, 2_000]), sample([920, 2_020])])), STORE_1);
}

#[test]
fn a_store_without_a_record_passes_only_while_it_has_none() {
    let mut files = files();
    files.stores.remove(&StoreId(1));
    let samples = json!([sample([0, 2_000]), sample([0, 2_020])]);

    assert_eq!(answer(&Gate::for_stores(&files, &[StoreId(9)]), &samples), "true");
    assert_eq!(answer(&Gate::for_stores(&files, &[StoreId(1)]), &samples), STORE_1);
}

#[test]
fn no_gate_passes_on_a_missing_or_empty_answer() {
    let stopped = sample([900, 1_000]);
    let empty = json!({"count": 0, "stores": []});
    let gate = Gate::for_offline_repair(&files(), &[StoreId(1)]);
    assert_eq!(answer(&gate, &json!([stopped, stopped])), "true");

    for samples in
        [json!([]), json!([stopped]), json!([stopped, empty]), json!([stopped, "no leader"])]
    {
        assert_ne!(answer(&gate, &samples), "true", "{samples}");
    }

    let gate = Gate::for_members(&["pd-2:2379".to_owned()]);
    let member = |url: &str| json!([{"client_urls": [url], "health": false}]);
    assert_eq!(answer(&gate, &member("https://pd-2:2379")), "true");
    assert_eq!(answer(&gate, &member("http://pd-2:23790")), "false");
}

#[cfg(unix)]
#[test]
fn a_store_that_returns_while_the_script_asks_is_kept() {
    for (cluster, stores, command) in [
        (FOUR, "1", "pd-ctl store delete 1"),
        (THREE, "1", "tiup cluster scale-in prod -N tikv-1:20160 --force --yes"),
        (THREE, "1,2", "pd-ctl unsafe remove-failed-stores 1,2"),
    ] {
        let mut run = after(cluster, Release::V8_5_8, &format!("stop store {stores}; wait 40s"));
        let (_, findings) = exam::diagnose(&mut run);

        let mut question = String::new();
        let ended = run_script(&filled_in(&findings[0].cures[1]), &mut run, 1, |run, output| {
            if output.contains(command) {
                question = output.rsplit("\n\n").take(1).collect();
                type_all(run, "start store 1; wait 1h");
            }
            true
        });

        assert!(question.contains("Only if") && question.contains("TiKV 1 (tikv-1:20160)"));
        let way_on = format!("{STORE_1}\nSave the files and diagnose again. If a node keeps");
        assert!(ended.status == 1 && ended.output.contains(&way_on), "{}", ended.output);
        assert_eq!(
            exam::diagnose(&mut run).1.iter().find(|finding| finding.stores.contains(&StoreId(1))),
            None
        );
    }
}

#[cfg(unix)]
#[test]
fn a_declined_removal_leaves_the_node_alone() {
    let mut run = after(THREE, Release::V8_5_8, "stop store 1; wait 40s");
    let (_, findings) = exam::diagnose(&mut run);

    let script = filled_in(&findings[0].cures[1]);
    let ended = run_script(&script, &mut run, 1, |_, output| !output.contains("--force"));

    assert!(ended.status == 1 && ended.output.contains("was not yes"), "{}", ended.output);
    assert!(operator::cluster(&run).stores().all(|store| !store.has_lost_disk()));
}

#[test]
fn a_member_of_pd_goes_with_a_store_only_if_they_share_a_host() {
    for (host, nodes, member_cures) in
        [("pd-3", "pd-3:20160,pd-3:2379", 1), ("tikv-1", "tikv-1:20160", 2)]
    {
        let cluster = format!("store 1 tikv address {host}:20160\nstore 2,3 tikv\ntable db.t");
        let situation = Situation::after(&cluster, "stop store 1; stop pd 3; wait 2m");

        let steps = &situation.finding(Code::StoreDown).cures[1].steps;
        assert_in_order(steps, &[&format!("-N {nodes} --force")]);
        assert_eq!(situation.finding(Code::PdMemberDown).cures.len(), member_cures);
    }
}

#[test]
fn the_report_folds_an_irreversible_cure_and_the_other_outputs_keep_it() {
    let situation = Situation::after(FIVE, "stop store 1,2; wait 1m");
    let input = operator::read(&situation.files);
    let report = exam::report(&input);
    let text = situation.printed();
    assert!(text.contains("writes that exist only on them are lost"), "{text}");
    assert!(text.contains(". To see the steps, add `--cure no-majority:2`"), "{text}");
    assert_eq!(text.matches("`jq`").count(), 1, "{text}");

    let joined = |lines: Vec<lines::Line>| lines.iter().map(ToString::to_string).collect();
    let outputs: [String; 3] = [
        joined(lines::cure(&report.findings[0], 1, Lang::En)),
        joined(lines::plan(&report)),
        json::diagnosis(&report).to_string(),
    ];
    assert!(outputs[1].starts_with("Start store 1 or store 2. One is enough, and no data is lost"));
    for command in ["remove-failed-stores 1,2", "cluster scale-in"] {
        assert!(!text.contains(command), "{text}");
        assert!(outputs.iter().all(|output| output.contains(command)), "{command}");
    }
    for output in outputs {
        assert_eq!(output.matches("sleep 25").count(), 3, "{output}");
    }
}

#[test]
fn an_only_cure_is_folded_too() {
    let unstarted = r#"[{"member_id": 7, "client_urls": null, "health": false}]"#;
    let text = Situation::after(FIVE, "wait 1s").with("member.json", unstarted).printed();

    assert!(text.contains("`--cure pd-member-down:1` prints the steps"), "{text}");
    assert!(!text.contains("member delete"), "{text}");
}

#[test]
fn a_recovery_warns_of_operator_v2_whatever_the_addresses_look_like() {
    let pod = "db-tikv-x7k2q1.db-tikv-peer.ns.svc.cluster.local:20160";
    let cluster = format!("store 1 tikv address {pod}; store 2,3 tikv; table db.t");
    let mut run = after(&cluster, Release::V8_5_8, "stop store 1,2; wait 40s");

    assert!(cure_if_lost(&mut run, Code::NoMajority).contains(&PlannedCommand::RetainVolumes));
}

#[test]
fn no_gate_passes_in_another_cluster() {
    let gate = Gate::for_stores(&files(), &[StoreId(1)]);

    for (field, value) in [("id", json!(7)), ("address", json!("other:20160"))] {
        let mut samples = [sample([900, 2_000]), sample([900, 2_020])];
        for sample in &mut samples {
            sample["stores"][1]["store"][field] = value.clone();
        }
        assert_eq!(answer(&gate, &json!(samples)), "false", "{field}");
    }
}

/// A cluster with a stopped store, and the script that gives it up.
#[cfg(unix)]
fn script_for_lost_store() -> (Run, String) {
    let mut run = after(THREE, Release::V8_5_8, "stop store 1; wait 40s");
    let script = filled_in(&exam::diagnose(&mut run).1[0].cures[1]);
    (run, script)
}

#[cfg(unix)]
#[test]
fn no_question_lies_between_the_gate_and_the_stop() {
    let (mut run, script) = script_for_lost_store();
    let script = script.replace("tiup cluster disable", "false");

    // Only the question before the gate is answered with yes.
    let ended =
        run_script(&script, &mut run, 1, |_, output| !output.contains("still send no heartbeats"));

    assert!(ended.output.contains("The command has failed"), "{}", ended.output);
    assert!(ended.output.contains("Stopped cluster"), "{}", ended.output);
}

#[cfg(unix)]
#[test]
fn a_declined_optional_step_is_skipped() {
    let (mut run, script) = script_for_lost_store();

    let ended = run_script(&script, &mut run, 40, |_, output| {
        !output.rsplit("\n\n").take(1).any(|step| step.contains("force=true"))
    });

    assert!(ended.status == 0 && ended.output.contains("force=true"), "{}", ended.output);
}

#[cfg(unix)]
#[test]
fn a_failed_query_passes_no_check() {
    let (mut run, script) = script_for_lost_store();
    let script = script.replacen("query() {", "query() { echo true; return 1;", 1);

    let ended = run_script(&script, &mut run, 1, |_, _| true);

    assert!(ended.output.contains("Stopped in step 1."), "{}", ended.output);
}

#[test]
fn replacing_a_pod_of_pd_is_irreversible() {
    let situation = Situation::after(FIVE, "stop pd 3; wait 1m")
        .edit("tikv-1:20160", "a-tikv-0.a-tikv-peer.db.svc:20160");

    let cure = &situation.finding(Code::PdMemberDown).cures[1];

    assert_eq!(cure.loss(), Some(PermanentLoss::NodeData));
    assert_eq!(cure.steps[0].gate(), Some(&Gate::for_members(&["pd-3:2379".to_owned()])));
    assert!(cure.steps[0].note(Lang::En).contains("empty volume"));
}

#[test]
fn every_other_tombstone_stays_stopped_when_one_is_let_back_in() {
    let incident = library::load("live-store-tombstone").expect("it is in the library");
    let mut run = Run::from_releases(incident, &[Release::V8_5_8], None).expect("it can run");
    for _ in 0..4 {
        run.start_next_step();
        run.finish_script();
    }
    let earlier = r#"{"store":{"id":99,"address":"old:3930","state_name":"Tombstone",
        "labels":[{"key":"engine","value":"tiflash"}]},"status":{}}"#;
    let situation = Situation { files: operator::files(&mut run), run }.with("old.json", earlier);

    let steps = &situation.finding(Code::RegionUnreported).cures[0].steps;

    assert_in_order(
        steps,
        &[
            "stop CLUSTER_NAME -N old:",
            "that the files list all of PD’s Tombstone stores",
            "remove-tombstone",
        ],
    );
}

#[test]
fn a_tombstone_that_the_files_lack_is_not_erased() {
    let mut run = after(FOUR, Release::V8_5_8, "pd-ctl store delete 4; wait 10m");
    let files = operator::read(&operator::files(&mut run));

    for (known, passes) in [(4, true), (9, false)] {
        let gate = Gate::for_tombstones(&files, &[StoreId(known)]);
        assert_eq!(operator::follow(&mut run, &gate.steps()).is_ok(), passes);
    }
}

#[test]
fn a_store_that_has_registered_again_has_returned() {
    let started_at = |second: u64, heartbeat: u64| {
        let mut stores = sample([900, heartbeat]);
        stores["stores"][0]["store"]["start_timestamp"] = json!(second);
        stores
    };
    // The store has crashed once more between its last heartbeat and the files.
    let files = operator::read(&[("store.json".to_owned(), started_at(950, 1_000).to_string())]);
    let gate = Gate::for_stores(&files, &[StoreId(1)]);

    for (start, expected) in [(950, "true"), (2_010, STORE_1)] {
        let samples = json!([started_at(950, 2_000), started_at(start, 2_020)]);
        assert_eq!(answer(&gate, &samples), expected);
    }
}

#[cfg(unix)]
#[test]
fn a_script_stops_only_for_the_survivors_that_its_cure_needs() {
    for (lost, dying, is_needed) in
        [("1,2", 4, true), ("1,2", 6, true), ("1", 4, true), ("1", 6, false), ("7", 6, true)]
    {
        let mut run = Situation::after(FIVE, &format!("stop store {lost}; wait 1m")).run;
        let script = filled_in(&exam::diagnose(&mut run).1[0].cures[1]);
        type_all(&mut run, &format!("stop store {dying}; wait 1s"));

        let ended = run_script(&script, &mut run, 1, |_, output| !output.contains("\n2. "));

        let reason = format!("no longer report to PD:\n{{\"silent_store\":{dying}}}");
        assert_eq!(ended.output.contains(&reason), is_needed, "{}", ended.output);
        assert_eq!(ended.output.contains("Stopped in step 1."), is_needed, "{}", ended.output);
    }
}

#[test]
fn a_survivor_may_finish_its_scale_in_before_the_gate() {
    let mut situation = Situation::after(FIVE, "stop store 7; wait 1m; pd-ctl store delete 5");
    let gate = Gate::for_stores(&operator::read(&situation.files), &[StoreId(7)]);

    type_all(&mut situation.run, "wait until store 5 is Tombstone for at most 20m; stop store 5");

    assert_eq!(operator::follow(&mut situation.run, &gate.steps()), Ok(()));
}

#[test]
fn the_name_of_a_pod_tells_the_version_of_its_operator() {
    for (pod, is_deleted_with_pd_ctl) in [("db-tikv-0", true), ("db-tikv-x7k2q1", false)] {
        let address = format!("{pod}.db-tikv-peer.ns.svc.cluster.local:20160");
        let cluster = format!("store 1 tikv address {address}; store 2,3,4 tikv; table db.t");
        let mut run = after(&cluster, Release::V8_5_8, "stop store 1; wait 40s");

        let steps = cure_if_lost(&mut run, Code::StoreDown);

        let deletes = steps.iter().any(|step| step.command() == "pd-ctl store delete 1");
        assert_eq!(deletes, is_deleted_with_pd_ctl, "{pod}");
    }
}
