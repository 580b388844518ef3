//! A story that arrives as a link: its opening, its address, its keys and its embed.

use super::guide::watch;
use super::tour::open_link;
use super::*;

/// A story without a setup step.
const STORY: &str = "scenario two-stores
title en Two stores fail
opening en Writes stop for a minute.
releases 8.5.8
store 1,2,3 tikv
table pay.ledger

step
title en The first store stops
look all on 1
    load all 1/s
    wait 20s
    stop store 1
    wait 30s

step
title en The second store stops
look all on 2
    stop store 2
    wait 1m
";

fn link() -> String {
    scenario::file_to_link(STORY).expect("it is short")
}

fn reader(link: &str) -> Model {
    let mut model = open_link(&format!("#{link}"));
    watch(&mut model, |model| !model.has_work());
    model
}

#[test]
fn a_story_without_a_setup_step_opens_with_its_own_sentence() {
    let model = reader(&link());

    let narration = model.shown.narration();
    assert_eq!(narration.headline, "Two stores fail");
    assert_eq!(narration.sentence, "Writes stop for a minute.");
}
