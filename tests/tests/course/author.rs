//! Lessons that are made from a run.

use anyhow::Result;
use course::author::Draft;
use course::check;
use expect_test::expect;
use scenario::{Run, Saved, library};

use super::{enter, lesson};

fn draft(lines: &str) -> Result<Draft> {
    let Saved { scenario, record, .. } =
        Saved::opening(library::load(library::PLAYGROUND).expect("it is in the library"));
    let mut run = Run::replay(scenario, &record)?;
    enter(&mut run, lines);
    Ok(Draft::of(&run))
}

#[test]
fn a_run_becomes_a_lesson_with_variants_that_passes_the_check() -> Result<()> {
    let mut draft = draft(
        "stop store 77 / add store 9 tikv / wait 1500ms / pd-ctl store delete 3 / \
         wait until store 3 is Tombstone",
    )?;
    draft.id = "Replace a store".to_owned();
    draft.title = "Replace a store".to_owned();
    draft.task = "Retire store 3 in 3 steps; keep stores 1, 2 and 4.".to_owned();
    draft.steps[0].text = "Two lines\r\nstop store 1\n<b>{A</b>".to_owned();
    let (new, kept) = draft.goals_by_change();
    draft.goals = new.iter().map(ToString::to_string).collect();
    assert!(kept.iter().any(|goal| goal.to_string() == "all regions led"));
    expect![[r#"
        scenario replace-a-store
        title en Replace a store
        vary S1,S2,S5,S9,S502,S503 from 1,2,5,9,502,503,504..593 in a row
        seed 1
        releases 8.5.2

        max-replicas 3
        store {S1} tikv zone dc1 address 10.0.1.1:20160
        store {S2} tikv zone dc1 address 10.0.1.2:20160
        store {S502} tiflash zone dc1 address 10.0.1.52:3930
        store {S5} tikv zone dc2 address 10.0.2.5:20160
        store {S503} tiflash zone dc2 address 10.0.2.53:3930
        table 105 shop.orders tiflash 2 available
        table 106 shop.stock tiflash 2 available
        region 10 keys ..7480000000000000FF6900000000000000F8 leader {S5} version 1 conf_ver 1 size 96
            voters 11@{S1} 12@{S2} 13@{S5}
        region 20 table shop.orders index leader {S5} version 1 conf_ver 1 size 96
            voters 21@{S1} 22@{S2} 23@{S5}
        region 30 table shop.orders rows ..1000 leader {S1} version 1 conf_ver 1 size 96
            voters 31@{S1} 32@{S2} 33@{S5} learners 34@{S502} 35@{S503}
        region 40 table shop.orders rows 1000.. leader {S2} version 1 conf_ver 1 size 96
            voters 41@{S1} 42@{S2} 43@{S5} learners 44@{S502} 45@{S503}
        region 50 table shop.stock index leader {S5} version 1 conf_ver 1 size 96
            voters 51@{S1} 52@{S2} 53@{S5}
        region 60 table shop.stock rows ..1000 leader {S1} version 1 conf_ver 1 size 96
            voters 61@{S1} 62@{S2} 63@{S5} learners 64@{S502} 65@{S503}
        region 70 table shop.stock rows 1000.. leader {S2} version 1 conf_ver 1 size 96
            voters 71@{S1} 72@{S2} 73@{S5} learners 74@{S502} 75@{S503}
        region 80 keys 7480000000000000FF6B00000000000000F8.. leader {S1} version 1 conf_ver 1 size 96
            voters 81@{S1} 82@{S2} 83@{S5}

        step
        text en Two lines
        text en stop store {S1}
        text en <b>{A</b>
            load shop.stock 1/s
            wait 5s
            delay {S1},{S2} {S5} 2s
            wait 43s

        exercise
        title en Retire store 3 in 3 steps; keep stores {S1}, {S2} and 4.
            store {S9} is Up
            running {S9}
            regions on {S9} at least 1
            leaders on {S9} at most 0

        solution
            add store {S9} tikv address tikv-9:20160
            wait 1802s
    "#]].assert_eq(&draft.text());
    assert_eq!(check(&lesson(&draft.text()), &[0, 1, 2]), []);
    draft.varies = false;
    let plain = lesson(&draft.text()).scenario(0)?.to_string();
    draft.varies = true;
    assert_eq!(lesson(&draft.text()).scenario(0)?.to_string(), plain);
    Ok(())
}

#[test]
fn only_numbers_that_name_stores_vary() -> Result<()> {
    let draft = draft(
        "cut 1 <-> 2,3 / pd-ctl config set max-replicas 3 / pd-ctl store limit 2 3 / \
         fill disk of 1 to 3% / pd-ctl store 2 / load all 2/s",
    )?;
    let text = draft.text();
    expect![[r#"
            pd-ctl config set max-replicas 3
            pd-ctl store limit {S2} 3
            fill disk of {S1} to 3%
            pd-ctl store {S2}
            load all 2/s
    "#]].assert_eq(text.split_once("solution\n").expect("it has one").1);
    Ok(())
}
