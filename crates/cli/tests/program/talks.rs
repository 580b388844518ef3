//! `figure` joins several stories into one talk, and gives a folder's stories one address.

mod slow {
    use std::fs;

    use anyhow::Result;

    use crate::site::{Folder, RUNBOOK};

    /// A story as the editor saves it. TiUP reports the lost host, although the scale-in begins.
    const OUTAGE: &str = "scenario outage
releases 8.5.8
store 1,2,3,4,5 tikv
table pay.ledger

step
title en The scale-in starts
look all on 4
    wait 10s
    lose machine of 5
    tiup cluster scale-in prod -N tikv-4:20160 -y
    check store 4 is Offline
    wait 14s
";

    #[test]
    fn a_talk_has_its_stories_in_the_order_of_the_arguments_and_one_simulation() -> Result<()> {
        let folder = Folder::new()?;
        folder.put("a.scn", RUNBOOK)?;
        folder.put("b.scn", OUTAGE)?;

        folder.succeeds("figure a.scn basics b.scn --single-file --address https://a.example/")?;

        let talk = fs::read_to_string(folder.path("talk.html"))?;
        let stories: Vec<&str> = talk.split(" data-story=\"").skip(1).collect();
        let ids: Vec<_> = stories.iter().filter_map(|story| story.split('"').next()).collect();
        assert_eq!(ids, ["runbook", "basics", "outage"]);
        assert_eq!(talk.matches("id=\"packed-lab\"").count(), 1);
        let having = |class: &str| -> Vec<bool> {
            stories.iter().map(|story| story.contains(&format!("class=\"{class}\""))).collect()
        };
        assert_eq!(having("opening-address"), [true, false, false]);
        assert_eq!(having("closing-address"), [false, false, true]);
        let promises_tour = talk.contains(view::Lang::En.text("basics-ending-hint"));
        assert!(!promises_tour, "a single file has no tour");
        Ok(())
    }

    #[test]
    fn a_talk_has_the_commands_of_a_runbook_without_its_waits_and_side_errors() -> Result<()> {
        let folder = Folder::new()?;
        folder.put("outage.scn", OUTAGE)?;
        folder.put("other.scn", RUNBOOK)?;

        folder.succeeds("figure outage.scn --single-file")?;
        folder.succeeds("figure outage.scn other.scn --single-file")?;

        let shown = |name: &str| -> Result<[bool; 3]> {
            let page = fs::read_to_string(folder.path(name))?;
            Ok(["tikv-4:20160", "Wait 14 s", "over SSH"].map(|words| page.contains(words)))
        };
        assert_eq!(shown("outage.html")?, [true, true, true]);
        assert_eq!(shown("talk.html")?, [true, false, false]);
        Ok(())
    }

    #[test]
    fn stories_that_cannot_be_joined_are_named_before_any_is_played() -> Result<()> {
        let folder = Folder::new()?;
        folder.put("a.scn", RUNBOOK)?;
        folder.put("b.scn", RUNBOOK.replace("Scale in", "Shrink"))?;
        folder.put("plain.scn", OUTAGE.replace("look all on 4\n", ""))?;

        for (arguments, reason) in [
            ("a.scn basics", "add --single-file"),
            ("6107 a.scn pd-6107 --single-file", "has pd-6107 twice"),
            ("a.scn b.scn --single-file", "a.scn and b.scn have the same ID"),
            ("a.scn gone.scn --single-file", "cannot read gone.scn"),
            ("a.scn plain.scn --single-file", "no step of plain.scn has a `look`"),
        ] {
            folder.refuses(&format!("figure {arguments}"), reason)?;
        }
        Ok(())
    }

    #[test]
    fn all_stories_of_a_folder_have_its_latest_address() -> Result<()> {
        let folder = Folder::new()?;
        folder.put("a.scn", RUNBOOK)?;
        folder.put("b.scn", OUTAGE)?;
        let assert_address = |path: &str| -> Result<()> {
            let read = |name: &str| fs::read_to_string(folder.path(&format!("site/{name}")));
            assert!(read("404.html")?.contains(&format!("<base href=\"{path}\"")), "{path}");
            for page in ["incidents/runbook.html", "incidents/outage.html"] {
                assert!(
                    read(page)?.contains(&format!(">https://a.example{path}{page}<")),
                    "{page}"
                );
            }
            Ok(())
        };

        folder.succeeds("figure a.scn --out site --address https://a.example/docs/fig")?;
        folder.succeeds("figure b.scn --out site")?;
        assert_address("/docs/fig/")?;

        folder.succeeds("figure b.scn --out site --address https://a.example/moved/")?;
        assert_address("/moved/")
    }
}
