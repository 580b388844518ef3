//! The reports on the files of `tests/recorded/script-trials.tar.xz`, from clusters that TiUP and
//! systemd ran.

use diagnosis::cure::commands::PlannedCommand;
use diagnosis::findings::Finding;
use diagnosis::words::Wording;
use sim::health::Code;
use tests::{exam, operator};
use view::Lang;

use super::recorded_steps::texts;

#[track_caller]
fn finding(texts: &[(String, String)], code: Code) -> Finding {
    let findings = exam::report(&operator::read(texts)).findings;
    findings.into_iter().find(|finding| finding.code == code).expect("the report has it")
}

#[test]
fn a_new_machine_does_not_get_the_host_label_of_the_lost_one() {
    let cure = &finding(&texts("store-down/before"), Code::StoreDown).cures[1];
    let mut steps = cure.steps.iter();
    let topology = steps.find(|step| matches!(step, PlannedCommand::DescribeStores(_)));
    let topology = topology.expect("three stores need a new one");

    assert!(topology.command().contains(r#"{host: "NEW_HOST_1"}"#), "{}", topology.command());
    assert!(topology.note(Lang::En).contains("already has a store"));
}

#[test]
fn a_tombstone_that_an_outage_lists_needs_no_search_of_its_log() {
    let texts = texts("mistaken-tombstone-857/before");
    let cure = &finding(&texts, Code::RegionUnreported).cures[0];

    assert!(cure.steps.iter().any(|step| matches!(step, PlannedCommand::RemoveTombstones(_))));
    assert_eq!(cure.steps, finding(&texts, Code::NoMajority).cures[0].steps);
}

#[test]
fn the_blacklisting_of_a_store_that_is_up_is_not_called_normal() {
    let texts = texts("upgrade-19980/before");
    let evidence = finding(&texts, Code::StoreBlacklisted).evidence;
    let evidence = evidence.texts(Wording::full(&operator::read(&texts), Lang::En)).join("\n");

    assert!(
        evidence.contains("but that store is Up") && !evidence.contains("normal"),
        "{evidence}"
    );
}
