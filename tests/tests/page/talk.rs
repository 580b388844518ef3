//! The slides of an author's own talk about two releases.

use anyhow::Result;
use figure::Story;
use figure::story::procedure::{ProcedureLine, answer_rows};
use scenario::Scenario;
use tests::export::single_file;
use view::Lang;
use view::picture::Size;

const HEAD: &str = "\
scenario third-store
title en Why `store delete` fails
layout talk
releases 5.4.3 8.5.8
store 1,2,3 tikv
table shop.orders regions 3

step
    wait 20s

step
title en Run `store delete`
look 5.4.3 all on 3 by state
look 8.5.8 all on 3
    pd-ctl store delete 3
";

fn talk(more_lines: &str) -> Result<Story> {
    Ok(Story::from_scenario(&Scenario::parse("talk.scn", &format!("{HEAD}{more_lines}\n"))?))
}

/// The answer to the slide's last command.
fn last_answer(story: &Story) -> String {
    let lines = story.lines_below_scene(&story.steps[0], Lang::En);
    let Some(
        ProcedureLine::Command { answer: Some(answer), .. }
        | ProcedureLine::Demonstration { answer: Some(answer), .. },
    ) = lines.last()
    else {
        panic!("no answer: {lines:?}");
    };
    answer_rows(answer, 1_000).join("\n")
}

#[test]
fn a_refusal_in_one_release_is_on_the_slide_with_that_release() -> Result<()> {
    let answer = last_answer(&talk("")?);

    let (old, new) = answer.split_once("TiKV 8.5.8:").expect(&answer);
    assert_eq!(old.trim(), "TiKV 5.4.3: (accepts the command)");
    assert!(new.contains("ErrStoresNotEnough"), "{answer}");
    Ok(())
}

#[test]
fn long_answers_keep_the_lines_that_differ() -> Result<()> {
    let answer = last_answer(&talk("    pd-ctl store 3")?);

    let (old, new) = answer.split_once("Lines that differ in TiKV 8.5.8:").expect(&answer);
    assert!(old.contains("Offline") && new.contains("\"Up\""), "{answer}");
    assert!(!answer.contains("\"address\""), "{answer}");
    Ok(())
}

#[test]
fn an_equal_answer_is_shown_once() -> Result<()> {
    let answer = last_answer(&talk("    pd-ctl store 3 | grep '\"id\"'")?);

    assert_eq!(answer.trim(), "\"id\": 3,");
    Ok(())
}

#[test]
fn backticks_mark_code_in_titles_and_causes() -> Result<()> {
    let story = talk("\ncause 2\ntext en It accepts `store delete`.")?;

    let page = single_file(&story, Lang::En, &super::site::bundle())?;

    for words in ["Why", "Run", "It accepts"] {
        assert!(page.contains(&format!("{words} <code>store delete</code>")), "{words}");
    }
    Ok(())
}

#[test]
fn a_low_picture_does_not_pass_other_data_off_as_a_table() -> Result<()> {
    let file = "scenario low\nreleases 8.5.8\nstore 1,2,3,4 tikv\ntable pay.ledger regions 6\n\
                step\nload all 2/s\nslow disk of 2 by 600ms\nwait 1m\n\
                step\ntitle en Look\nlook all on 2 with counts\nwait 1s\n";
    let story = Story::from_scenario(&Scenario::parse("low.scn", file)?);

    let drawing = story.steps[0].drawing(Size::new(616, 262), Lang::En);

    let texts: Vec<String> = drawing.texts().map(ToString::to_string).collect();
    assert!(texts.iter().any(|text| text == "ledger + other"), "{texts:?}");
    Ok(())
}
