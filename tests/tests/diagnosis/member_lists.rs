//! PD's members are compared with TiUP's nodes. `tests/plans/cures.txt` runs the cures.

use diagnosis::before::Safety;
use sim::PdMemberId;
use sim::health::{Code, Health};
use tests::console::type_line;

use super::situation::{FIVE, Situation};

const FORGET_MEMBER: &str = "stop pd 2,3; tiup cluster scale-in prod -N pd-3:2379 --force; \
    wait until tiup finished; start pd 2; wait 7m";
const START_MEMBER: &str = "tiup cluster start prod -N pd-3:2379";

fn commands(situation: &Situation, code: Code) -> Vec<String> {
    let cures = situation.finding(code).cures;
    cures.iter().flat_map(|cure| &cure.steps).map(|step| step.command()).collect()
}

#[test]
fn a_member_that_tiup_has_forgotten_is_deleted_with_pd_ctl() {
    let forgotten = Situation::after(FIVE, FORGET_MEMBER).with_display("");
    forgotten.answers(START_MEMBER, Safety::Unsafe, "TiUP cannot start");

    let delete = [format!("pd-ctl member delete id {}", PdMemberId(3).etcd_id())];
    assert_eq!(commands(&forgotten, Code::PdMemberDown), delete);
    let masked = forgotten.masked();
    assert!(!masked.files[0].1.contains(&PdMemberId(3).etcd_id().to_string()));
    assert!(masked.short().contains("pd-ctl member delete name"), "{}", masked.short());
}

#[test]
fn a_node_that_pd_has_deleted_is_removed_with_tiup() {
    let deleted =
        Situation::after(FIVE, "pd-ctl member delete name pd-3; wait 1m").with_display("");

    deleted.answers(START_MEMBER, Safety::Unknown, "not members of PD");
    let [remove] = &commands(&deleted, Code::NodeDown)[..] else { panic!("{}", deleted.printed()) };
    assert!(remove.starts_with("tiup cluster scale-in") && remove.contains("-N pd-3:2379 "));
}

#[test]
fn a_difference_is_a_fault_even_without_the_members_health() {
    let mut forgotten = Situation::after(FIVE, FORGET_MEMBER).with_display("");
    let members = type_line(&mut forgotten.run, "pd-ctl member");
    let forgotten = forgotten.without("health.json").with("members.json", &members);

    assert!(forgotten.causes(Code::PdMembersDiffer)[0].contains("pd-3:2379"));
}

#[test]
fn a_filtered_list_or_another_address_is_no_difference() {
    let filtered = Situation::after(FIVE, FORGET_MEMBER).with_display("-N pd-1:2379,pd-2:2379");
    assert!(commands(&filtered, Code::PdMemberDown)[0].starts_with("tiup cluster start"));

    let renamed = Situation::after(FIVE, "wait 1s").with_display("").edit("//pd-3:", "//10.0.1.3:");
    assert_eq!(renamed.health(), Health::Healthy);
    let down = Situation::after(FIVE, "stop pd 3; wait 1m")
        .with_display("")
        .edit("//pd-3:", "//10.0.1.3:");
    assert!(commands(&down, Code::PdMemberDown)[0].starts_with("tiup cluster start"));
}

#[test]
fn tiup_cannot_start_a_store_that_it_has_forgotten() {
    let forget = "stop store 1; pd-ctl config set replica-schedule-limit 0; \
        tiup cluster scale-in prod -N tikv-1:20160 --force; wait 1m";
    let forgotten = Situation::after(FIVE, forget).with_display("");

    forgotten.answers("tiup cluster start prod -N tikv-1:20160", Safety::Unsafe, "cannot start");
}

#[test]
fn a_reload_that_would_leave_out_a_running_member_is_not_safe() {
    let unlisted = Situation::after(FIVE, "wait 1s")
        .with_display("")
        .without_lines("display.txt", "pd-3")
        .edit("Total nodes: 11", "Total nodes: 10");

    unlisted.answers("tiup cluster reload prod", Safety::Unknown, "leaves out these members");
}
