//! The user's names for nodes, groups, the cluster and its release, in typed lines and in files.

use scenario::{ClusterTarget, Run, SavedRun, Scenario, file_to_link, parse, revision};

/// The hosts of PD's members are called like other members. Two racks are called `r1`.
const FILE: &str = "\
scenario own
releases 7.5.6
location-labels zone,rack
names hosts
pd 1 zone a address pd-3:2379
pd 2 zone b address kv-b1:2379
pd 3 zone b address pd-1:2379
store 1 tikv zone a label rack r1 address kv-a1:20160
store 2 tikv zone b label rack r1 address kv-b1:20160
store 3 tikv zone b label rack r2 address kv-b2:20160
store 4 tikv zone b label rack r2 address kv-b2:20161
";

fn with_lines(lines: &str) -> Scenario {
    Scenario::parse("own.scn", &format!("{FILE}{lines}")).expect("the file is valid")
}

/// The recorded form of a typed line, or its error.
fn recorded(run: &Run, line: &str) -> String {
    match run.parse_typed(line, ClusterTarget::All, &run.node_names(ClusterTarget::All)) {
        Ok(requests) => requests.iter().map(ToString::to_string).collect::<Vec<_>>().join("; "),
        Err(error) => error.to_string(),
    }
}

#[test]
fn hosts_and_groups_are_recorded_as_ids() {
    let run = Run::at_exercise_start(with_lines(""));
    for (typed, expected) in [
        ("stop zone b", "stop store 2,3,4; stop pd 2,3"),
        ("start zone a,b", "start store 1,2,3,4; start pd 1,2,3"),
        ("stop rack r2", "stop store 3,4"),
        ("stop rack a/r1", "stop store 1"),
        ("stop kv-b1", "stop store 2; stop pd 2"),
        ("stop host KV-B2", "stop store 3,4"),
        ("stop kv-b2:20161,kv-a1", "stop store 1,4"),
        ("lose machine of zone b", "lose machine of 2,3,4; lose pd machine 2,3"),
        ("lose machine of kv-b1", "lose machine of 2; lose pd machine 2"),
        ("tiup cluster stop prod -N kv-b1:2379", "stop pd 2"),
        ("heal 1 all", "heal 1 2,3,4,pd"),
        ("stop pd KV-B1", "stop pd 2"),
        ("stop store kv-b1", "stop store 2"),
        ("cut kv-a1 kv-b1,pd", "cut 1 2,pd"),
        // The user's name wins, and `pd-N` stands for a member unless another has that name.
        ("stop pd-3", "stop pd 1"),
        ("stop pd pd-2", "stop pd 2"),
        ("member delete name pd-3", "pd-ctl member delete name pd-1"),
        ("ssh kv-b1 pd-server --force-new-cluster", "ssh pd-2 pd-server --force-new-cluster"),
    ] {
        let expected = expected.split("; ").map(|line| parse(line).expect(line).to_string());
        assert_eq!(recorded(&run, typed), expected.collect::<Vec<_>>().join("; "), "{typed}");
    }

    for (typed, error) in [
        ("stop zone c", "as in `zone a`"),
        ("stop rack r1", "as in `rack a/r1`"),
        ("stop kv-z9", "a machine or a group (such as a zone) of this cluster"),
        ("start store kv-a9", "this cluster has no store `kv-a9`"),
        ("start store kv-a9,kv-a1", "this cluster has no store `kv-a9`"),
        ("start store kv-a1,kv-a9", "this cluster has no store `kv-a9`"),
        ("start store kv-a1,", "names or IDs of this cluster’s stores"),
        ("stop kv-a1 now", "but found `now`"),
        ("pd-ctl store delete kv-a1", "should be a number"),
    ] {
        assert!(recorded(&run, typed).contains(error), "{typed}: {}", recorded(&run, typed));
    }
}

#[test]
fn a_group_leaves_out_the_nodes_that_would_not_change() {
    let run = Run::at_exercise_start(with_lines("step\n    stop store 3\n    stop pd 2,3\n"));

    assert_eq!(recorded(&run, "stop zone b"), "stop store 2,4");
    assert_eq!(recorded(&run, "start zone b"), "start store 3; start pd 2,3");
}

#[test]
fn a_file_reads_a_printed_line_as_the_same_request() {
    let scenario = with_lines("");
    for (line, printed) in [
        ("lose machine of 1", "lose machine of kv-a1"),
        ("lose machine of 2", "lose machine of kv-b1:20160"),
        ("fill disk of 3 to 3%", "fill disk of kv-b2:20160 to 3%"),
        ("add store 1 tikv address kv-a1:20160", "add store 1 tikv address kv-a1:20160"),
        ("stop pd 1,2", "stop pd pd-3,kv-b1"),
        ("tiup cluster stop x -N pd-2:2379", "tiup cluster stop regionscope -N pd-2:2379"),
    ] {
        let request = parse(line).expect(line);
        assert_eq!(scenario.node_names().print(&request), printed);
        assert_eq!(with_lines(&format!("step\n    {printed}")).steps[0].lines[0].request, request);
    }
}

#[test]
fn pd_n_keeps_its_meaning_in_a_file() {
    let line = "pd-ctl member delete name pd-3";
    let scenario = with_lines(&format!("step\n    {line}\n"));
    let request = &scenario.steps[0].lines[0].request;

    assert_eq!(request.to_string(), line);
    assert_eq!(scenario.node_names().print(request), line);
}

#[test]
fn only_a_link_with_names_has_the_new_version() {
    let link_of = |scenario| SavedRun::at_start(scenario).to_link();
    for lines in ["", "step\n    tiup cluster display prod\n", "step\n    stop zone b\n"] {
        assert!(link_of(with_lines(lines)).starts_with("v2."), "{lines}");
    }
    for line in ["cluster-name prod", "other-host sql-1", "pd 4 name oracle"] {
        let link = link_of(with_lines(line));
        assert!(link.starts_with("v7."), "{line}");
        assert!(SavedRun::from_link(&link).expect(line).to_file().contains(line));
    }

    for (line, version) in [("stop store 1", "v2."), ("stop kv-a1", "v7.")] {
        let link = file_to_link(&format!("{FILE}step\n    {line}\n")).expect(line);
        assert!(link.starts_with(version), "{line}");
    }
}

#[test]
fn a_patch_release_keeps_its_name_and_the_answers_to_its_lesson() {
    let scenario = with_lines("");
    assert!(scenario.to_string().contains("releases 7.5.6\n"));
    assert!(revision::essential_script(scenario).contains("releases 7.5.5\n"));

    // The behaviors of 7.5.99 are only a guess, so it is called what is simulated.
    let guessed = Scenario::parse("", &FILE.replace("7.5.6", "7.5.99")).expect("it is valid");
    assert!(!guessed.to_string().contains("7.5.99"));
}
