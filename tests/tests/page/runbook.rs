//! Each form of a runbook shows the lines of its file: every command, wait and answer, in order.

use figure::Story;
use figure::story::{slides, step_view};
use scenario::story::StoryLayout;
use scenario::{Run, SavedRun, Scenario, revision};
use tests::export::{own_site, single_file};
use view::Lang;

use super::site::bundle;

const FILE: &str = include_str!("../../runbook.scn");

/// The lines that set the cluster up or inject the failure, which a reader must not be told.
const HIDDEN: [&str; 3] = ["wait 30s", "stop store 5", "lose disk of 5"];

fn story() -> Story {
    Story::from_scenario(&Scenario::parse("runbook.scn", FILE).expect("it is a scenario"))
}

/// The same file in the layout of a talk.
fn talk() -> Scenario {
    Scenario::parse("talk.scn", &format!("layout talk\n{FILE}")).expect("it is a scenario")
}

/// The texts that stand for one line of the file.
fn texts_of_line(line: &str) -> Vec<&str> {
    match line {
        "wait until disconnected 5" => {
            vec!["Wait until PD shows tiflash-5 (store 5) as Disconnected"]
        }
        "wait until tiup finished" => vec!["Wait until TiUP has finished"],
        "wait until store 5 is Tombstone" => vec!["Wait until tiflash-5 (store 5) is removed"],
        "wait until available sales.orders" => {
            vec!["Wait until TiDB reports the TiFlash replicas of sales.orders as available"]
        }
        "wait 30s" => vec!["Wait 30 s"],
        "pd-ctl store" => vec![line, "\"count\": 5"],
        _ if line.starts_with("tiup cluster display") => {
            vec![line, "Disconnected", "Total nodes: 2"]
        }
        _ if line.starts_with("SELECT") => vec![line, "PROGRESS", "1 row in set"],
        _ => match line.strip_prefix("manual ") {
            Some(command) => vec!["not simulated", command],
            None => vec![line],
        },
    }
}

/// For each step, the texts that its lines in the file must appear as.
fn expected_steps() -> Vec<Vec<&'static str>> {
    let mut steps = Vec::new();
    for step in FILE.split("\nstep\n").skip(1) {
        let mut lines: Vec<&str> =
            step.lines().filter_map(|line| line.strip_prefix("    ")).collect();
        lines.retain(|line| !line.starts_with("check ") && !line.starts_with("load "));
        let shown = lines.strip_prefix(&HIDDEN[..]).unwrap_or(&lines);
        steps.push(shown.iter().copied().flat_map(texts_of_line).collect());
    }
    steps
}

/// The text of HTML or SVG, without the white space that a line break would change.
pub(super) fn plain_text(markup: &str) -> String {
    let texts = markup.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
    let mut text: String = texts.flat_map(str::split_whitespace).collect();
    for (entity, character) in [("&gt;", ">"), ("&lt;", "<"), ("&quot;", "\""), ("&amp;", "&")] {
        text = text.replace(entity, character);
    }
    text
}

/// Checks that a form, which has one piece of markup for each step, shows the file's lines.
fn assert_shows_the_file(form: &str, steps: &[String]) {
    let expected_steps = expected_steps();
    assert_eq!(steps.len(), expected_steps.len(), "{form}");
    for (markup, expected) in steps.iter().zip(expected_steps) {
        let text = plain_text(markup);
        let mut rest = text.as_str();
        for wanted in &expected {
            let found = rest.split_once(&wanted.replace(' ', ""));
            (_, rest) = found.unwrap_or_else(|| panic!("{form}: {wanted:?} is not next in {rest}"));
        }
        let waits = expected.iter().filter(|wanted| wanted.starts_with("Wait")).count();
        assert_eq!(text.matches("Wait").count(), waits, "{form}: {text}");
        assert!(!text.contains("stopstore") && !text.contains("losedisk"), "{form}: {text}");
    }
}

/// The procedure of each step of a page.
fn procedures(page: &str) -> Vec<String> {
    let starts = page.split("<div class=\"procedure\">").skip(1);
    starts.filter_map(|rest| Some(rest.split_once("</section>")?.0.to_owned())).collect()
}

#[test]
fn slides_and_svg_files_show_the_lines_of_the_file() {
    let story = story();
    let steps = || story.steps.iter();
    let slides: Vec<_> = steps().map(|step| slides::slides(&story, step, Lang::En)).collect();
    assert_eq!(slides.iter().map(Vec::len).collect::<Vec<_>>(), [2, 1, 3, 1, 1]);
    assert_shows_the_file("slides", &slides.iter().map(|parts| parts.concat()).collect::<Vec<_>>());

    let files: Vec<_> = steps().map(|step| step_view::svg_file(&story, step, Lang::En)).collect();
    assert_shows_the_file("SVG", &files);

    let frames = slides::animation_frames(&story, Lang::En);
    let stills = frames.into_iter().filter(|frame| frame.is_still).map(|frame| frame.svg);
    assert!(stills.eq(slides.concat()), "the animation does not rest on each slide");
}

#[test]
fn all_cards_have_the_names_of_their_hosts_if_the_commands_use_one() {
    let story = story();
    let drawing = story.steps[1].drawing(step_view::SceneFormat::Wide.size(), Lang::En);
    let texts: Vec<&str> = drawing.texts().collect();
    // A narrow card has the end of its host, which is the store's ID, on a second line.
    let names = texts.join("");
    for name in ["tikv-1", "tiflash-4", "tiflash-5", "tiflash-6"] {
        assert!(names.contains(name), "{name} is not among {texts:?}");
    }
    assert!(texts.contains(&"2001") && !names.contains("TiKV"), "{texts:?}");
}

#[test]
fn a_narrow_card_keeps_its_id_below_a_host_that_ends_in_another_number() {
    let story = story();
    let step = &story.steps[1];
    let size = step_view::SceneFormat::Narrow.size_in_story(&story, Lang::En);

    let drawing = step.drawing(size, Lang::En);
    let texts: Vec<&str> = drawing.texts().collect();
    assert!(texts.contains(&"2001") && !texts.contains(&"6"), "{texts:?}");
}

#[test]
fn the_markdown_page_shows_the_lines_of_the_file_below_its_texts() -> anyhow::Result<()> {
    let files = site::markdown_files(&story());
    let page = str::from_utf8(&files["replace-tiflash.md"])?;
    let steps: Vec<_> = page.split("\n## ").skip(1).map(|step| step.replace('>', "&gt;")).collect();
    assert_shows_the_file("Markdown", &steps);

    let texts = "3. Remove the dead node\n\nPD rebuilds its replicas on tiflash-6.\n\n\
        Tell the on-call channel before you begin.\n\n";
    assert!(steps[2].starts_with(texts), "{}", steps[2]);
    let (procedure, _) =
        steps[2].split_once("![The simulated cluster after step 3: ").expect("a picture");
    assert!(procedure.contains("\"id\": 2001"), "the answer lacks its last store");

    let picture = str::from_utf8(&files["pictures/replace-tiflash-3-scene.svg"])?;
    assert!(picture.contains("orders"));
    assert!(!picture.contains("Remove the dead node") && !picture.contains("tiup"));
    assert!(files["zh/replace-tiflash.md"].starts_with("# 更换故障的".as_bytes()));
    Ok(())
}

#[test]
fn the_markdown_page_of_a_talk_keeps_a_step_that_only_waits() -> anyhow::Result<()> {
    let file = format!("layout talk\n{FILE}\nstep\n    wait 45s\n");
    let files = site::markdown_files(&Story::from_scenario(&Scenario::parse("talk.scn", &file)?));

    assert!(str::from_utf8(&files["replace-tiflash.md"])?.contains("**Wait 45 s**\n\n!["));
    Ok(())
}

#[test]
fn a_talk_shows_the_commands_without_the_waits() {
    let talk = Story::from_scenario(&talk());
    for (step, expected) in talk.steps.iter().zip(expected_steps()) {
        let slides = slides::slides(&talk, step, Lang::En).concat();
        for markup in [slides, step_view::svg_file(&talk, step, Lang::En)] {
            let text = plain_text(&markup);
            for line in &expected {
                let is_shown = text.contains(&line.replace(' ', ""));
                assert_eq!(is_shown, !line.starts_with("Wait"), "{line}: {text}");
            }
        }
    }
}

#[test]
fn each_slide_of_a_talk_leaves_the_same_room_for_commands() {
    let talk = Story::from_scenario(&talk());

    // The steps have different numbers of rows, and the first row is where the scene ends.
    let mut first_row_ys = Vec::new();
    for step in &talk.steps {
        let slide = slides::slides(&talk, step, Lang::En).remove(0);
        let Some(row) = slide.lines().find(|line| line.contains("xml:space")) else { continue };
        let (_, rest) = row.split_once(" y=\"").expect("a row has a position");
        first_row_ys.extend(rest.split('"').next().map(str::to_owned));
    }

    assert!(first_row_ys.len() > 1);
    assert!(first_row_ys.iter().all(|y| *y == first_row_ys[0]), "{first_row_ys:?}");
}

#[test]
fn the_layout_is_saved_and_does_not_change_the_run() -> anyhow::Result<()> {
    let saved = SavedRun::at_start(talk());
    let (draft, _) =
        course::author::StoryDraft::from_run(&Run::at_exercise_start(talk()), "own", Lang::En);
    assert_eq!(SavedRun::from_link(&saved.to_link())?.scenario.layout, StoryLayout::Talk);
    assert_eq!(SavedRun::from_file("run", &saved.to_file())?.scenario.layout, StoryLayout::Talk);
    assert!(draft.to_text().contains("\nlayout talk\n"));

    let runbook = Scenario::parse("runbook.scn", FILE)?;
    assert!(!runbook.to_string().contains("layout"));
    assert_eq!(revision::essential_script(talk()), revision::essential_script(runbook));
    Ok(())
}

#[test]
fn a_wrong_layout_is_refused() {
    for (head, reason) in
        [("layout slides", "expected `talk`"), ("layout talk\nlayout talk", "`layout`")]
    {
        let error = Scenario::parse("talk.scn", &format!("{head}\n{FILE}")).expect_err(head);
        assert!(error.to_string().contains(reason), "{error}");
    }
}

mod slow {
    use super::*;

    #[test]
    fn pages_frames_and_single_files_show_the_lines_of_the_file() -> anyhow::Result<()> {
        let files = own_site(&bundle(), story())?;
        let mut pages = vec![("single file", single_file(&story(), Lang::En, &bundle())?)];
        for path in ["index.html", "incidents/replace-tiflash.html", "embed/replace-tiflash.html"] {
            pages.push((path, String::from_utf8(files[path].clone())?));
        }
        for (form, page) in &pages {
            assert_shows_the_file(form, &procedures(page));
            // Copy takes one box, so a box must hold neither a wait nor a second command.
            for rest in page.split("<div class=\"commands\"><pre>").skip(1) {
                let (copied, _) = rest.split_once("</pre>").expect("the box ends");
                assert!(!copied.contains('\n'), "{form}: {copied}");
            }
        }
        Ok(())
    }
}
