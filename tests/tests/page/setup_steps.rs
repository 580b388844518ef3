//! A story's setup steps are played, keep their numbers, and are published in no form.

use figure::Story;
use figure::story::slides;
use scenario::Scenario;
use tests::export::{own_site, single_file};
use view::Lang;

use super::site::{assert_links_lead_somewhere, bundle};

const FILE: &str = include_str!("../../setup-steps.scn");

fn parse(file: &str) -> Scenario {
    Scenario::parse("own.scn", file).expect("it is a scenario")
}

#[test]
fn setup_ends_at_the_first_step_with_anything_for_the_reader() {
    assert_eq!(parse(FILE).setup_steps().len(), 2);
    for line in ["title en A", "title zh 甲", "text en A", "look all on 3", "act en A"] {
        let file = FILE.replace("    stop store 3", &format!("{line}\n    stop store 3"));
        assert_eq!(parse(&file).setup_steps().len(), 1, "{line}");
    }
}

#[test]
fn a_story_without_titles_has_no_setup() {
    assert!(parse(&FILE.replace("title en Find the store\n", "")).setup_steps().is_empty());
}

#[test]
fn the_markdown_page_counts_from_one_and_its_pictures_keep_their_numbers() -> anyhow::Result<()> {
    let files = site::markdown_files(&Story::from_scenario(&parse(FILE)));
    let page = str::from_utf8(&files["dead-node.md"])?;
    let steps: Vec<&str> = page.split("\n## ").skip(1).collect();

    assert!(steps[0].starts_with("1. Find the store"), "{page}");
    assert!(steps[0].contains("(pictures/dead-node-3-scene.svg)"), "{page}");
    assert!(steps[1].starts_with("2. ") && steps[1].contains("tiup cluster start"), "{page}");
    Ok(())
}

mod slow {
    use super::*;

    #[test]
    fn no_form_of_the_story_has_its_setup() -> anyhow::Result<()> {
        let story = Story::from_scenario(&parse(FILE));
        assert_eq!(story.unpublished_commands(), ["pd-ctl config set location-labels zone"]);
        assert_eq!(story.steps[0].at, sim::Millis(77_000), "the setup is played");

        let mut files = own_site(&bundle(), story.clone())?;
        assert_links_lead_somewhere(&files);
        assert!(files["pictures/dead-node-1.svg"] == files["pictures/dead-node-3.svg"]);

        files.retain(|path, _| path.contains("dead-node") || path == "index.html");
        files.extend(site::markdown_files(&story));
        files.insert("talk".to_owned(), single_file(&story, Lang::En, &bundle())?.into());
        for (index, frame) in slides::animation_frames(&story, Lang::En).into_iter().enumerate() {
            files.insert(format!("frame {index}"), frame.svg.into());
        }
        for (name, content) in files {
            let text = String::from_utf8(content)?;
            assert!(!text.contains("location-labels") && !text.contains("Wait 77"), "{name}");
        }
        Ok(())
    }
}
