//! The judge: goals that keep holding, harm, rules, and hints that respond.

use anyhow::Result;
use scenario::{Harm, Run, Scenario, StartMismatch, library};
use sim::ids::{MINUTE, SECOND};
use sim::{Millis, StoreId};
use tests::console::enter;
use view::Lang;

use super::{LESSON, answer, changed, lesson, settled};

const REPAIR: &str = "start store 1,2; wait 30s";

fn scenario() -> Scenario {
    lesson(LESSON).scenario(0).expect("it has this variant")
}

fn harms(rule: &str, lines: &str) -> Vec<Harm> {
    let lesson = changed("never not running {C}", rule);
    settled(answer(lesson.scenario(0).expect("it has this variant"), lines)).harms
}

#[test]
fn goals_have_to_hold_for_a_minute_after_the_last_command() {
    let mut run = answer(scenario(), "start store 1,2; wait until writable shop.orders");
    let attempt = |run: &Run| run.attempt(0).expect("it has begun");
    assert!(attempt(&run).is_met() && !attempt(&run).is_solved());
    enter(&mut run, "wait 2m; pd-ctl store");
    assert!(attempt(&run).is_solved(), "a query changes nothing");
    enter(&mut run, "cut 1 <-> 2,3; cut 2 <-> 3");
    assert!(!attempt(&run).is_solved(), "the cut has not taken effect yet");
    assert_eq!(settled(run).goals_met, [false, true]);
}

#[test]
fn frames_and_a_replay_come_to_the_same_verdict() -> Result<()> {
    let mut run = answer(scenario(), "wait 20s; start store 1");
    let end = run.now().after(3 * MINUTE);
    while run.now() < end {
        run.advance_bounded(run.now().after(37).min(end), &mut 3);
    }
    let attempt = run.attempt(0).expect("it has begun");
    assert!(attempt.is_solved() && (20 * SECOND..MINUTE).contains(&attempt.downtime_ms));
    assert_eq!(Run::replay(scenario(), run.record())?.attempt(0), Some(attempt));
    Ok(())
}

#[test]
fn each_harm_fails_an_answer_unless_it_is_allowed() {
    let table = || "shop.orders".to_owned();
    let again = "DROP TABLE shop.orders; CREATE TABLE shop.orders; wait 1m";
    for (lines, harm, allowance) in [
        (again, Harm::DroppedTable(table()), "allow drop shop.orders"),
        ("stop store 3", Harm::StoppedStore(StoreId(3)), "allow stopped 3"),
    ] {
        let lines = format!("{REPAIR}; {lines}");
        assert_eq!(harms("", &lines), [harm]);
        assert_eq!(harms(allowance, &lines), []);
    }
    assert_eq!(harms("", &format!("{REPAIR}; load all 0/s")), [Harm::StoppedWrites]);
}

#[test]
fn a_table_has_to_stay_writable() -> Result<()> {
    let file = "scenario x\nreleases 8.5.8\nstore 1,2,3 tikv\ntable a.b\nstep\nwait 10s\n\
                exercise\ndisk of 1 at least 90\n";
    let lines = "fill disk of 1 to 100%; fill disk of 2 to 100%; fill disk of 3 to 100%; wait 1m";
    let attempt = settled(answer(Scenario::parse("x", file)?, lines));
    assert_eq!(
        (attempt.goals_met, attempt.harms),
        (vec![true], vec![Harm::Unwritable("a.b".into())])
    );
    let allowed = Scenario::parse("x", &format!("{file}allow unwritable a.b\n"))?;
    assert!(settled(answer(allowed, lines)).is_solved());
    Ok(())
}

#[test]
fn lost_writes_count_against_the_allowance() -> Result<()> {
    let file = "scenario x\nreleases 8.5.8\nstore 1,2,3 tikv\ntable a.b\nstep\nload all 1/s\n\
                wait 10s\nstop store 3\nwait 40s\nstop store 1,2\nstart store 3\nwait 30s\n\
                exercise\nwritable a.b\n";
    let attempt = |rule: &str| -> Result<_> {
        let scenario = Scenario::parse("x", &format!("{file}{rule}\n"))?;
        Ok(settled(answer(scenario, "pd-ctl unsafe remove-failed-stores 1,2; wait 3m")))
    };
    let strict = attempt("")?;
    assert_eq!(strict.harms, [Harm::LostWrites]);
    let lost = strict.lost_writes;
    assert!(attempt(&format!("allow lost writes at most {lost}"))?.is_solved());
    assert!(attempt(&format!("allow lost writes at most {}", lost - 1))?.is_lost());
    Ok(())
}

#[test]
fn limits_count_from_the_start_of_the_task() {
    let late = format!("wait 5m; {REPAIR}");
    for (rule, harm) in [
        ("within 2m", Harm::Late(2 * MINUTE)),
        ("downtime at most 2m", Harm::Downtime(2 * MINUTE)),
        ("failures at most 1", Harm::Failures(1)),
    ] {
        assert_eq!(harms(rule, &late), [harm]);
        assert_eq!(harms(rule, &format!("{REPAIR}; wait 10m")), [], "{rule}");
    }
}

#[test]
fn a_broken_ban_stays_broken() {
    let texts = |rule, lines: &str| {
        let harms = harms(rule, &format!("{REPAIR}; {lines}"));
        harms.iter().map(|harm| harm.text(&scenario().node_names(), Lang::En)).collect::<Vec<_>>()
    };
    let restart = "stop store 3; wait 5s; start store 3";
    assert_eq!(texts("never not running 3\ntext en Keep it up.", restart), ["Keep it up."]);
    assert_eq!(texts("forbid STOP store 3\ntext en No.", restart), ["No."]);
    assert!(texts("forbid stop store 31", restart).is_empty());
    assert!(texts("forbid stop sto", restart).is_empty(), "only whole words match");
    assert!(texts("forbid stop store", "refused: stop store 9").is_empty());
    let forced = "tiup cluster scale-in demo -N tikv-3:20160 --force";
    assert_eq!(texts("forbid tiup cluster scale-in --force\ntext en No.", forced)[0], "No.");
}

#[test]
fn a_ban_matches_the_resolved_command_word_by_word() {
    let is_broken = |rule: &str, lines: &str| {
        let tables = "CREATE TABLE shop.old; CREATE TABLE shop.old_2";
        !harms(&format!("forbid {rule}"), &format!("{REPAIR}; {tables}; {lines}")).is_empty()
    };
    assert!(is_broken("DROP TABLE shop.old", "DROP TABLE shop.old"));
    assert!(is_broken("DROP TABLE shop.old", "USE shop; DROP TABLE old"));
    assert!(!is_broken("DROP TABLE shop.old", "DROP TABLE shop.old_2"));
    assert!(!is_broken("DROP TABLE shop.old", "USE shop; DROP TABLE old_2"));
}

#[test]
fn hints_and_mistakes_respond_to_what_was_tried() {
    let said = |lines| {
        let attempt = answer(scenario(), lines).attempt(0).expect("it has begun");
        (
            attempt.conditional_hints.into_iter().map(|text| text.en).collect::<Vec<_>>(),
            attempt.mistake_step,
        )
    };
    assert_eq!(said(""), (vec![], None));
    assert_eq!(said("pd-ctl store 3"), (vec!["Look at store 1.".into()], None));
    assert_eq!(said("pd-ctl store 3; start store 1; wait 5s"), (vec![], None));
    assert_eq!(said("refused: start store 3"), (vec!["That was refused.".into()], None));
    assert_eq!(said("start store 2"), (vec![], Some(5)));
    assert_eq!(said("start store 1; start store 2"), (vec![], None));
}

#[test]
fn only_the_given_start_counts() -> Result<()> {
    let foul = |seed, before: &dyn Fn(&mut Run)| -> Result<_> {
        let mut run = Run::from_releases(scenario(), &scenario().releases, seed)?;
        before(&mut run);
        run.play_to_exercise();
        enter(&mut run, REPAIR);
        Ok(settled(run).start_mismatch)
    };
    assert_eq!(foul(None, &|run| enter(run, "pd-ctl store; wait 3s"))?, None);
    assert_eq!(foul(Some(2), &|_| {})?, Some(StartMismatch::OtherSeed));
    assert_eq!(
        foul(None, &|run| enter(run, "heal"))?,
        Some(StartMismatch::EarlyCommand("heal".into()))
    );
    assert_eq!(foul(None, &|run| run.start_step(2))?, Some(StartMismatch::OtherSteps));
    Ok(())
}

#[test]
fn a_reader_may_act_during_the_last_wait_of_a_story() -> Result<()> {
    let harms_after = |line| -> Result<_> {
        let mut run = Run::from_releases(scenario(), &scenario().releases, None)?;
        run.start_all_steps();
        run.advance(Millis(50 * SECOND));
        enter(&mut run, line);
        let attempt = settled(run);
        assert_eq!((attempt.start_mismatch, attempt.command_count), (None, 1));
        Ok(attempt.harms.len())
    };
    assert_eq!((harms_after("start store 1")?, harms_after("DROP TABLE shop.orders;")?), (0, 1));
    Ok(())
}

#[test]
fn setting_the_tiflash_replicas_again_at_once_does_not_repair_tikv_18440() {
    let set = |count| {
        let line = |table| format!("ALTER TABLE tpcc.{table} SET TIFLASH REPLICA {count};");
        ["stock", "order_line"].map(line).join("; ")
    };
    let incident = library::load("tikv-18440").expect("it is in the library");
    let attempt = settled(answer(incident, &format!("{}; wait 1s; {}", set(0), set(1))));
    assert_eq!(attempt.goals_met[..2], [false, false]);
}

#[test]
fn conditions_count_replicas_zones_starts_operators_and_evictions() -> Result<()> {
    let file = "scenario x\nstore 1,2 tikv zone a\nstore 3 tikv zone b\ntable a.b\n";
    let mut run = answer(Scenario::parse("x", file)?, "wait 10s");
    for (lines, condition) in [
        ("", "replicas a.b exactly 3"),
        ("", "zones a.b exactly 2"),
        ("", "starts of 3 exactly 0"),
        ("stop store 3; wait 30s", "replicas a.b exactly 2"),
        ("", "zones a.b exactly 1"),
        ("start store 3; wait 5m", "starts of 3 exactly 1"),
        ("", "operators exactly 0"),
        ("", "evicted stores exactly 0"),
        ("pd-ctl scheduler add evict-leader-scheduler 1", "evicted stores exactly 1"),
    ] {
        enter(&mut run, lines);
        let condition = commands::parse_condition(&mut commands::words::Words::new(1, condition))?;
        assert!(scenario::holds(&condition, &run.clusters()[0].cluster), "{condition}");
    }
    Ok(())
}

#[test]
fn a_verdict_names_the_lost_majority_and_not_the_election_beside_it() {
    for variant in 0..3 {
        let scenario = library::load_variant("zones-and-labels", variant).expect("it is a lesson");
        // The last two stores stand in one zone.
        let [first, second] = [4, 5].map(|index| scenario.setup.stores[index].meta.id);
        for stops in [
            format!("stop store {first},{second}"),
            format!("stop store {first}; wait 25s; stop store {second}"),
            format!("tiup cluster stop regionscope -N tikv-{first}:20160,tikv-{second}:20160"),
        ] {
            let mut run = answer(scenario.clone(), &stops);
            run.settle_attempt(0);

            let reason = course::failure_reason(&run).expect("the attempt fails").en;
            assert!(reason.ends_with("40 without a majority."), "{stops}: {reason}");
        }
    }
}
