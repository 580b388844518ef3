//! Commands for a real cluster, as `diagnose --before` gets them.

use commands::{Invocation, TiupCall, TiupVerb};
use sim::Version;
use sim::tiup::{NodeSelector, Rolling, TiupAction, TiupRole};

#[track_caller]
fn tiup_call(line: &str) -> TiupCall {
    let parsed = Invocation::parse(line);
    let Ok(Invocation::Tiup(call)) = parsed else { panic!("{line}: {parsed:?}") };
    call
}

#[test]
fn every_spelling_of_a_tiup_command_has_the_same_fields() {
    let expected = TiupCall {
        cluster: Some("staging".to_owned()),
        verb: TiupVerb::Action(TiupAction::Reload(Rolling::default())),
        nodes: NodeSelector::Roles(vec![TiupRole::Tikv, TiupRole::Tidb]),
        version: None,
    };
    let programs = [
        "tiup cluster",
        "[tidb@prod ~]$ tiup cluster",
        "sudo /opt/tiup/bin/tiup cluster",
        "sudo -H -u prod tiup cluster",
        "LC_ALL=C PATH=/opt/prod tiup cluster",
        "/usr/bin/sudo -iu tidb env LANG=C tiup cluster",
        "tiup cluster:v1.16.5",
        "~/.tiup/components/cluster/v1.16.5/tiup-cluster",
        "tiup cluster -y --wait-timeout 300 --ssh=system",
    ];
    let arguments = [
        "staging -R tikv,tidb",
        "-R tikv -R tidb staging",
        "--role=tikv 'staging' -yRtidb # not prod",
        "staging \\\n  -R tikv,tidb --force --force=false",
    ];
    for program in programs {
        for arguments in arguments {
            let line = format!("{program} reload {arguments}");
            assert_eq!(tiup_call(&line), expected, "{line}");
        }
    }
}

#[test]
fn a_name_is_known_by_its_position() {
    for name in ["tidb", "patch", "cluster", "v5.4.0", "a--overwrite"] {
        let patch = tiup_call(&format!("tiup cluster patch -R tidb {name} --offline a.tar.gz"));
        let offline = Rolling { skip_restart: true, ..Rolling::default() };
        assert_eq!((patch.cluster.as_deref(), patch.verb), (Some(name), TiupVerb::Patch(offline)));

        let upgrade = tiup_call(&format!("tiup cluster upgrade {name} v8.5.3"));
        assert_eq!(upgrade.cluster.as_deref(), Some(name));
        assert_eq!(upgrade.version, Some(Version { major: 8, minor: 5, patch: 3 }));
    }
    assert_eq!(tiup_call("tiup cluster stop -R tidb").cluster, None);
}

#[test]
fn the_address_of_pd_is_kept_in_every_spelling() {
    for line in [
        "sudo pd-ctl -u http://a:2379 store delete 4",
        "/opt/tiup ctl:v8.5.2 pd store delete 4 --pd='http://a:2379'",
        "echo 'store delete 4' | pd-ctl -uhttp://a:2379",
        "echo 'store delete 4' | sudo -u tidb env LANG=C /opt/pd-ctl -u http://a:2379",
        "sudo pd-ctl -u http://a:2379 --cacert ca.pem store delete addr b:20160",
        "curl -s -X DELETE 'http://a:2379/pd/api/v1/store/4?force=true&x'",
    ] {
        let invocation = Invocation::parse(line).expect(line);
        assert_eq!(invocation.pd_urls(), ["http://a:2379"], "{line}");
    }
}

#[test]
fn the_last_namespace_counts_as_in_kubectl() {
    let expected = Invocation::DeletePod { pod: "p".to_owned(), namespace: Some("db".to_owned()) };
    for line in ["kubectl -n other delete pod p -n db", "kubectl delete pod --namespace=db p"] {
        assert_eq!(Invocation::parse(line).as_ref(), Ok(&expected), "{line}");
    }
}

#[test]
fn a_line_that_is_understood_only_in_part_is_refused() {
    for line in [
        "",
        "sudo",
        "tiup cluster reload prod;reboot",
        "tiup cluster stop -N a:20160 &",
        "tiup cluster stop -N a:20160 | tee",
        "tiup cluster stop prod -N a:20160 && tiup cluster stop prod -N b:20160",
        "restart store 1 # and then\nrestart store 2",
        "tiup cluster reload prod staging",
        "tiup cluster -yN a:20160 stop prod",
        "tiup cluster patch prod -R tikv",
        "tiup cluster start prod --restore-leaders",
        "sudo --host other tiup cluster reload prod",
        "PD_ADDR=http://other:2379 pd-ctl store delete 4",
        "echo 'store delete 4' | PD_ADDR=http://other:2379 pd-ctl",
        "TIUP_HOME=/other tiup cluster reload prod -R tikv",
        "sudo env HOME=/other tiup cluster reload prod -R tikv",
        "tiup cluster patch prod a.tar.gz -R tikv --skip-restart",
        "tiup cluster patch prod a.tar.gz -R tikv --force",
        "tiup cluster patch prod a.tar.gz -R tikv --ignore-config-check",
        "kubectl delete pod p --context other",
        "ALTER TABLE a.b SET TIFLASH REPLICA 1 LOCATION LABELS 'zone'; DROP TABLE a.c",
        "ALTER TABLE a.b SET TIFLASH REPLICA 1 LOCATION LABELS 'zone', DROP COLUMN c",
    ] {
        let parsed = Invocation::parse(line);
        assert!(parsed.is_err(), "{line}: {parsed:?}");
    }
}

#[test]
fn redirections_and_substitutions_are_not_taken_for_names() {
    for word in [">log", "2>log", "<yes", "$(x)", "`x`", "\"$(x)\"", "\"`x`\"", "prod>log"] {
        let error = Invocation::parse(&format!("tiup cluster stop -N a:20160 {word}"));
        let error = error.expect_err(word).to_string();
        assert!(error.contains("redirections and substitutions"), "{word}: {error}");
    }
    assert!(Invocation::parse("echo 'store delete 4' | pd-ctl >log").is_err());

    for package in ["'$(x)`y`.tar.gz'", "\"a>b.tar.gz\"", r"a\>b.tar.gz", "$HOME/a.tar.gz"] {
        let patch = tiup_call(&format!("tiup cluster patch prod {package} -R tikv"));
        assert_eq!(patch.cluster.as_deref(), Some("prod"), "{package}");
    }
}
