//! A story that arrives as a link: its opening, its address, its keys and its embed.

use super::guide::watch;
use super::tour::open_link;
use super::*;
use crate::choices::tour::TourMsg;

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

/// Turns a page and plays it to its end. Returns the link that this has put into the address.
fn turn_page(model: &mut Model, msg: TourMsg) -> String {
    let mut effects = model.update(msg.into()).effects;
    for _ in 0..10_000 {
        match effects.pop() {
            Some(Effect::SetFragmentLink(link)) => return link,
            Some(Effect::Send(msg) | Effect::SendNextTurn(msg)) => {
                effects.extend(model.update(msg).effects);
            }
            Some(_) => {}
            None => {
                effects.extend(model.update(Msg::Frame(16.0)).effects);
                while model.work_slice() {}
                effects.extend(model.end_frame().effects);
            }
        }
    }
    panic!("the address has not changed");
}

#[test]
fn a_story_without_a_setup_step_opens_with_its_own_sentence() {
    let model = reader(&link());

    let narration = model.shown.narration();
    assert_eq!(narration.headline, "Two stores fail");
    assert_eq!(narration.sentence, "Writes stop for a minute.");
}

#[test]
fn the_address_follows_the_reader_so_that_a_reload_keeps_the_step() {
    let pages = [
        (TourMsg::NextStep, "The first store stops"),
        (TourMsg::NextStep, "The second store stops"),
        (TourMsg::PreviousStep, "The first store stops"),
        (TourMsg::PreviousStep, "Two stores fail"),
    ];
    let mut model = reader(&link());
    for (msg, headline) in pages {
        let address = turn_page(&mut model, msg);
        let moment = model.runs.run().now();

        model = reader(&address);

        assert!(model.state().is_reading_story(), "{headline}");
        assert_eq!(model.shown.narration().headline, headline);
        assert_eq!(model.runs.shown_at(), moment, "{headline}");
        assert_eq!(model.choices.share.run_notices, [], "{headline}");
        let title = model.state().document_title();
        assert_eq!(title.as_deref(), Some("Two stores fail · RegionScope"));
    }
}

#[test]
fn the_arrows_turn_the_pages_except_in_the_lab() {
    let paging_keys = |model: &Model| {
        let mut rows = model.state().listed_shortcuts(false).into_iter();
        rows.find(|row| row.description_key == "key-story-step").expect("it is listed").keys
    };
    let mut model = reader(&link());
    assert_eq!(paging_keys(&model), ["←", "→", "PageUp", "PageDown"]);

    send(&mut model, ScreenMsg::ToggleLab.into());

    assert_eq!(paging_keys(&model), ["PageUp", "PageDown"]);
}

#[test]
fn an_embed_that_a_reader_makes_has_the_storys_title() {
    let mut model = reader(&link());
    turn_page(&mut model, TourMsg::NextStep);

    send(&mut model, Msg::Share(ShareMsg::Show));

    let pictures = model.choices.share.pictures.as_ref().expect("nothing has to be renamed");
    for poster in &pictures.posters {
        assert!(poster.contains(">Two stores fail<"), "{poster}");
    }
}
