//! Readers get all commands that they have to type, in their order, and can copy no others.

use anyhow::{Context, Result};
use figure::Story;
use figure::story::procedure::{Procedure, ProcedureLine};
use scenario::{HandIn, SavedRun, Scenario, library};
use view::Lang;

const PREVENTION: &str = include_str!("../../inputs/prevention.scn");

fn parse(file: &str) -> Result<Scenario> {
    Ok(SavedRun::from_file("prevention", file)?.scenario)
}

fn demonstrations(procedure: &Procedure, lang: Lang) -> Vec<String> {
    let lines = procedure.lines(lang).iter().filter_map(|line| {
        let ProcedureLine::Demonstration { label, command, .. } = line else { return None };
        Some(format!("{label} {command}"))
    });
    lines.collect()
}

#[test]
fn a_listing_has_the_manual_commands_and_comments_out_what_must_not_be_typed() -> Result<()> {
    let scenario = parse(PREVENTION)?;
    assert_eq!(
        scenario.listing(&scenario.steps[2], Lang::En),
        "\
# This command is refused:
# pd-ctl store delete 3
stop store 2
# The next command is not simulated.
cp -a /data /backup
start store 2
# Test outage. Do not run this on a real cluster:
# stop store 1
wait 30s
# The next command is not simulated.
ls /backup"
    );
    Ok(())
}

#[test]
fn manual_commands_survive_in_files_links_and_answers() -> Result<()> {
    let saved = SavedRun::at_start(parse(PREVENTION)?);
    for opened in [
        SavedRun::from_file("saved", &saved.to_file())?,
        SavedRun::from_link(&saved.to_link())?,
        SavedRun::from_link(&HandIn::default().to_link(&saved)?)?,
    ] {
        let expected = [(2, "cp -a /data /backup".to_owned()), (5, "ls /backup".to_owned())];
        assert_eq!(opened.scenario.steps[2].manual_commands, expected);
    }
    Ok(())
}

#[test]
fn markdown_has_code_blocks_only_for_what_is_typed() -> Result<()> {
    let story = Story::from_scenario(&parse(PREVENTION)?);
    let files = site::markdown_files(&story);
    let page = std::str::from_utf8(&files["prevention.md"])?;

    let blocks = page.split("```text\n").skip(1).filter_map(|block| block.lines().next());
    assert_eq!(
        blocks.collect::<Vec<_>>(),
        [
            "tiup cluster stop regionscope -N tikv-2:20160",
            "cp -a /data /backup",
            "tiup cluster start regionscope -N tikv-2:20160",
            "ls /backup",
        ]
    );
    assert!(page.contains("**This command is refused:** `pd-ctl store delete 3`"), "{page}");
    assert!(page.contains("real cluster:** `tiup cluster stop regionscope -N tikv-1:20160`"));
    Ok(())
}

#[test]
fn a_refusal_needs_no_check_and_names_the_release_if_the_other_accepts() -> Result<()> {
    let unchecked = parse(&PREVENTION.replace("check refused", ""))?;
    let cure = &Story::from_scenario(&unchecked).cures[0];
    assert_eq!(
        demonstrations(&cure.procedure, Lang::Zh)[0],
        "此命令会被拒绝： pd-ctl store delete 3"
    );

    let story = Story::from_scenario(&library::load("pd-10350").context("an incident")?);
    assert_eq!(
        demonstrations(&story.steps[1].procedure, Lang::En),
        ["This command is refused in master: pd-ctl store delete 4"]
    );
    Ok(())
}

#[test]
fn only_the_preventions_of_pd_5044_have_a_test_outage() {
    let mut outages = Vec::new();
    let ids = library::incident_ids().chain(library::LESSONS.iter().copied());
    for scenario in ids.filter_map(library::load) {
        for step in &scenario.steps {
            for (index, line) in step.lines.iter().enumerate() {
                if scenario.is_test_outage(step, index) {
                    outages.push(format!("{}: {}", scenario.id, line.written));
                }
            }
        }
    }
    assert_eq!(
        outages, ["pd-5044: stop store 1,2,3"; 3],
        "if a new test outage is intended, add it here"
    );
}
