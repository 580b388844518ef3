//! A cure says what it costs wherever the operator decides on it.

use diagnosis::cure::cost::describe_cost;
use diagnosis::report::script::script;
use sim::health::Code;
#[cfg(unix)]
use tests::operator::cluster;
#[cfg(unix)]
use tests::terminal::run_script;
use view::Lang;

use super::situation::Situation;
#[cfg(unix)]
use super::{plan_scripts::filled_in, situation::FIVE};

/// Stores 1 to 3 have all of `db.small`, and one Region of `db.large`.
const UNEVEN: &str = "\
store 1,2,3,4,5,6 tikv
table 45 db.small
table 46 db.large
region 10 before db.small leader 4 voters 4 5 6
region 20 table db.small index leader 1 voters 1 2 3
region 25 table db.small rows .. leader 1 voters 1 2 3
region 30 table db.large index leader 4 voters 4 5 6
region 35 table db.large rows .. leader 1 voters 1 2 3
region 40 after db.large leader 4 voters 4 5 6";

const EMPTIED: &str = "3 Regions lose all their data: 20, 25, 35. These tables lose all their \
    data: db.small. These tables lose a part of their data: db.large";

#[test]
fn the_report_the_step_and_both_questions_name_the_emptied_data() {
    for (code, then) in [
        (Code::NoMajority, "wait 1s"),
        (Code::RecoveryHangs, "pd-ctl unsafe remove-failed-stores 1,2; wait 2m"),
    ] {
        let situation = Situation::after(UNEVEN, &format!("stop store 1,2,3; wait 1m; {then}"));
        let cure = &situation.finding(code).cures[1];

        assert!(situation.printed().contains(EMPTIED), "{}", situation.printed());
        let recovery = cure.steps.iter().find(|step| step.is_recovery()).expect("it recovers");
        assert!(recovery.note(Lang::En).ends_with(EMPTIED));
        let script = script(cure, Lang::En);
        let said = script.lines().filter(|line| line.contains(" say ") && line.contains(EMPTIED));
        assert_eq!(said.count(), 2, "{script}");
    }
}

#[test]
fn no_region_is_said_to_be_emptied_while_it_keeps_a_replica() {
    let situation = Situation::after(UNEVEN, "stop store 1,2; wait 1m");

    let cost = describe_cost(&situation.finding(Code::NoMajority).cures[1].steps, Lang::En);

    assert!(cost.is_some_and(|cost| cost.ends_with("exist only on them are lost")));
}

#[cfg(unix)]
#[test]
fn a_script_asks_before_it_removes_a_working_tiflash_replica() {
    for (fault, code, is_folded) in [
        ("stop store 1,2; wait 1m", Code::NoMajority, true),
        ("pd-ctl store delete 7; wait 2m", Code::StoreOffline, false),
    ] {
        let mut situation = Situation::after(FIVE, fault);
        let cure = situation.finding(code).cures.pop().expect("it has cures");
        let cost = describe_cost(&cure.steps, Lang::En);
        let names_table = cost.map(|cost| cost.contains("TiFlash replicas of shop.orders"));
        assert_eq!(names_table, is_folded.then_some(true));

        let ended = run_script(&filled_in(&cure), &mut situation.run, 40, |_, output| {
            !output.contains("that still work")
        });

        assert!(ended.output.contains("ALTER TABLE shop.orders"), "{}", ended.output);
        assert!(ended.output.contains("was not yes"), "{}", ended.output);
        let table = cluster(&situation.run).tidb().table("shop.orders").expect("it exists");
        assert_eq!(table.replica_count, 2);
    }
}
