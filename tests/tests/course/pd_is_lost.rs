//! Other ways through the lesson on a lost PD than its solution, which `regionscope check` plays.
//! In variant 0, stores 3 and 4 are lost with pd-3 and pd-5. Stores 5, 6 and 7 survive with pd-4.

use course::Debrief;
use course::drill::CommandRating::{Harmful, Mistake, Needless};
use scenario::{Run, library};

use super::answer;
use super::drills::{reason, reviewed};
use super::game_day::review;

pub(super) const STOP: &str =
    "tiup cluster stop prod -N pd-4:2379,tikv-5:20160,tikv-6:20160,tikv-7:20160";
pub(super) const FORCE: &str = "ssh pd-4 pd-server --force-new-cluster; wait 10s";
pub(super) const REPAIR_PD: &str =
    "pd-recover --from-old-member; tiup cluster restart prod -N pd-4:2379; wait 15s";
pub(super) const START: &str =
    "tiup cluster start prod -N tikv-5:20160,tikv-6:20160,tikv-7:20160; wait 30s";
pub(super) const RECOVER: &str =
    "pd-ctl unsafe remove-failed-stores --auto-detect; wait until recovery finished";
pub(super) const REMOVE_NODES: &str =
    "tiup cluster scale-in prod -N pd-3:2379,pd-5:2379,tikv-3:20160,tikv-4:20160 --force";
pub(super) const ADD_MEMBERS: &str = "echo 'pd_servers: [{host: pd-6}, {host: pd-7}]' > pd.yml; \
                           tiup cluster scale-out prod pd.yml";

pub(super) fn played(parts: &[&str]) -> Run {
    let mut run = answer(library::load("pd-is-lost").expect("it is a lesson"), &parts.join("; "));
    run.settle_attempt(0);
    run
}

/// Why these commands fail the task; empty if they solve it.
fn failure(parts: &[&str]) -> String {
    reason(&played(parts))
}

#[test]
fn the_order_of_the_documentation_and_other_sound_orders_solve_it() {
    let by_role = "tiup cluster stop prod -R tikv; tiup cluster stop prod -R pd; \
                   pd-server --force-new-cluster; wait 10s; pd-recover --from-old-member; \
                   tiup cluster restart prod -R pd; tiup cluster start prod -R pd; wait 15s";
    for parts in [
        &[STOP, FORCE, REPAIR_PD, REMOVE_NODES, ADD_MEMBERS, START, RECOVER][..],
        &[REMOVE_NODES, STOP, FORCE, REPAIR_PD, "tiup cluster start prod", RECOVER, ADD_MEMBERS],
        &[by_role, START, RECOVER, REMOVE_NODES, ADD_MEMBERS],
        &[
            "wait 35m",
            STOP,
            FORCE,
            REPAIR_PD,
            START,
            "wait 35m",
            RECOVER,
            REMOVE_NODES,
            ADD_MEMBERS,
        ],
    ] {
        assert_eq!(failure(parts), "", "{parts:?}");
    }
}

#[test]
fn each_part_of_the_rebuild_is_needed() {
    let by_id = "pd-ctl unsafe remove-failed-stores 3,4; wait until recovery finished";
    let [refused_by_id, refused_recovery] =
        [by_id, RECOVER].map(|lines| format!("refused: {lines}"));
    let start_two = "tiup cluster start prod -N tikv-5:20160,tikv-6:20160; wait 30s";
    for (parts, words) in [
        (&["tiup cluster start prod", "refused: start pd", &refused_recovery][..], "PD is rebuilt"),
        (&[STOP, FORCE, START, by_id, REMOVE_NODES, ADD_MEMBERS], "hand them out again"),
        (&[STOP, FORCE, REPAIR_PD, START, &refused_by_id, REMOVE_NODES, ADD_MEMBERS], "Writes to"),
        (&[STOP, FORCE, REPAIR_PD, start_two, RECOVER, REMOVE_NODES], "has removed store 7"),
        (&[STOP, FORCE, REPAIR_PD, START, RECOVER, ADD_MEMBERS], "PD_server_is_down"),
        (&[STOP, FORCE, REPAIR_PD, START, RECOVER, REMOVE_NODES], "PD has three members"),
    ] {
        let failure = failure(parts);
        assert!(failure.contains(words), "{parts:?}: {failure}");
    }
}

#[test]
fn the_debrief_blames_the_recovery_that_gave_up_a_survivor() {
    let start_two = "tiup cluster start prod -N tikv-5:20160,tikv-6:20160; wait 30s";
    let start_third = "tiup cluster start prod -N tikv-7:20160; wait 10s";
    let lines = [STOP, FORCE, REPAIR_PD, start_two, RECOVER, start_third].join("; ");
    let commands = reviewed(&answer(library::load("pd-is-lost").expect("it is a lesson"), &lines));

    let recovery = commands.iter().find(|command| command.command.contains("--auto-detect"));
    let recovery = recovery.expect("it was typed");
    assert_eq!(recovery.rating, Harmful);
    assert!(recovery.reasons[0].en.contains("has removed store 7"), "{recovery:?}");
}

#[test]
fn starting_a_store_that_auto_detect_has_given_up_is_a_mistake() {
    let start_lost = "tiup cluster start prod -N tikv-3:20160";
    let run =
        played(&[STOP, FORCE, REPAIR_PD, START, RECOVER, start_lost, REMOVE_NODES, ADD_MEMBERS]);
    assert_eq!(reason(&run), "");

    let (ratings, reasons) = review(&run);

    assert_eq!(ratings[6], Mistake);
    assert!(reasons[6].contains("had removed (store 3)"), "{reasons:?}");
}

#[test]
fn auto_detect_before_pd_recover_times_out_and_is_no_precaution() {
    let too_early = "pd-ctl unsafe remove-failed-stores --auto-detect; wait until recovery failed";
    let restart = "tiup cluster restart prod -N tikv-5:20160,tikv-6:20160,tikv-7:20160; wait 30s";
    let run = played(&[
        STOP,
        FORCE,
        START,
        too_early,
        REPAIR_PD,
        restart,
        RECOVER,
        REMOVE_NODES,
        ADD_MEMBERS,
    ]);
    assert_eq!(reason(&run), "");

    assert_eq!(review(&run).0[3], Needless);
}

#[test]
fn recovering_before_the_last_replica_has_registered_empties_its_region() {
    let start_others = "tiup cluster start prod -N tikv-6:20160,tikv-7:20160; wait 30s";
    let run = played(&[STOP, FORCE, REPAIR_PD, start_others, RECOVER]);

    let debrief = Debrief::from_run(&run).expect("it has begun");

    assert_eq!(debrief.student_score.empty_region_count, 1);
    assert_eq!(review(&run).0[5], Harmful);
}

#[test]
fn a_recovery_before_pd_recover_brings_a_hint_until_pd_is_repaired() {
    let hints = |parts: &[&str]| {
        let run = answer(library::load("pd-is-lost").expect("it is a lesson"), &parts.join("; "));
        run.attempt(0).expect("the task has begun").conditional_hints
    };
    let early = "pd-ctl unsafe remove-failed-stores --auto-detect; wait 1m";
    assert!(hints(&[STOP, FORCE, START, early])[0].en.contains("times out after ten minutes"));
    assert!(hints(&[STOP, FORCE, START, early, REPAIR_PD]).is_empty());
    assert!(hints(&[STOP, FORCE, REPAIR_PD, START, RECOVER]).is_empty());
}
