//! Before 8.3, pd-ctl accepts any unique beginning of a subcommand (pd#8414).

use commands::{CommandTool, ParseError, Problem, Request, SubcommandMatching, parse, parse_line};
use scenario::{ClusterTarget, Run, Scenario};
use sim::Release;

const CLUSTER: &str = "scenario small\nstore 1,2,3 tikv\ntable shop.orders regions 2\n";

fn parse_abbreviated(line: &str) -> Result<Request, ParseError> {
    parse_line(1, line, SubcommandMatching::UniquePrefix)
}

#[test]
fn a_unique_beginning_stands_for_its_subcommand() {
    for (short, full) in [
        ("pd-ctl config placement-rule show", "config placement-rules show"),
        ("pd-ctl -u pd:2379 con p rule-b g pd", "config placement-rules rule-bundle get pd"),
        ("tiup ctl:v8.1.2 pd op a transfer-l 10 2", "operator add transfer-leader 10 2"),
        ("config sh sch", "config show schedule"),
        ("store remove", "store remove-tombstone"),
        ("store la 1 d=w", "store label 1 d=w"),
        ("scheduler c evict-l a 1", "scheduler config evict-leader-scheduler add-store 1"),
        ("pd-ctl u r s", "unsafe remove-failed-stores show"),
        ("pd-ctl heal | grep name", "health | grep name"),
        ("pd-ctl reg --jq=.count", "region --jq=.count"),
        ("echo 'mem' | pd-ctl", "member"),
        ("pd-ctl oper --help", "pd-ctl operator --help"),
    ] {
        assert_eq!(parse_abbreviated(short), Ok(parse(full).expect(full)), "{short}");
        assert_ne!(parse(short), parse(full), "{short}");
    }
}

#[test]
fn ambiguous_beginnings_and_arguments_are_not_expanded() {
    for line in [
        // `stores`, `limit-scene` and `leader_priority` exist, although they are not simulated.
        "pd-ctl stor",
        "pd-ctl store lim",
        "pd-ctl member lead show",
        "pd-ctl region check miss",
        "pd-ctl config set max-rep 3",
        "pd-ctl unsafe '' 1",
        "oper show",
    ] {
        assert_eq!(parse_abbreviated(line), Err(parse(line).expect_err(line)), "{line}");
    }
}

#[test]
fn an_error_is_about_the_full_command_and_points_into_the_typed_line() {
    let error = parse_abbreviated("pd-ctl op hist").expect_err("it is not simulated");
    assert!(matches!(error.problem, Problem::NotModelled(_)), "{error}");
    let error = parse_abbreviated("pd-ctl op nonsense").expect_err("it is no command");
    assert_eq!(error.column, 11);
}

#[test]
fn no_full_command_is_taken_for_an_abbreviation() {
    for syntax in commands::all_syntaxes() {
        assert_eq!(parse_abbreviated(syntax.words), parse(syntax.words));
        if syntax.tool() == CommandTool::PdCtl {
            assert_eq!(parse_abbreviated(&syntax.usage()), parse(&syntax.usage()));
        }
    }
}

#[test]
fn every_release_that_gets_the_line_has_to_accept_it() {
    let scenario = Scenario::parse("small.scn", CLUSTER).expect("it is valid");
    let run = Run::from_releases(scenario, &[Release::V8_2_0, Release::V8_3_0], None)
        .expect("its cluster is valid");
    let targets = [ClusterTarget::One(0), ClusterTarget::One(1), ClusterTarget::All];
    let accepted = targets
        .map(|target| run.parse_typed("store del 1", target, &run.node_names(target)).is_ok());
    assert_eq!(accepted, [true, false, false]);
}

#[test]
fn a_scenario_follows_its_releases_and_is_saved_with_full_names() {
    let read = |releases: &str| {
        Scenario::parse("small.scn", &format!("{CLUSTER}releases {releases}\nstep\n store del 1\n"))
    };
    let saved = read("6.5.0 8.1.2").expect("both accept it").to_string();
    assert!(saved.contains("pd-ctl store delete 1\n"), "{saved}");
    assert!(read("8.1.2 8.5.2").is_err());
}
