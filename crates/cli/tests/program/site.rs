//! `figure` and `site` replace only what they wrote, and `serve` hands out the site.

use std::fs;
use std::io::{BufRead, BufReader};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::LazyLock;

use anyhow::{Context, Result};
use site::{Bundle, Files};
use tempfile::TempDir;

/// A working folder with a site in `dist`, as `cargo xtask build` leaves it.
pub(crate) struct Folder(TempDir);

impl Folder {
    pub(crate) fn new() -> Result<Folder> {
        static SITE: LazyLock<Files> = LazyLock::new(|| build_site("first"));
        let folder = Folder(tempfile::tempdir()?);
        folder.put_site(&SITE)?;
        Ok(folder)
    }

    fn put_site(&self, files: &Files) -> Result<()> {
        files.iter().try_for_each(|(name, content)| self.put(&format!("dist/{name}"), content))
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub(crate) fn put(&self, name: &str, content: impl AsRef<[u8]>) -> Result<()> {
        fs::create_dir_all(self.path(name).with_file_name(""))?;
        Ok(fs::write(self.path(name), content)?)
    }

    pub(crate) fn command(&self, arguments: &str) -> Command {
        crate::command(self.0.path(), &format!("{arguments} --site dist"))
    }

    pub(crate) fn succeeds(&self, arguments: &str) -> Result<()> {
        let output = self.command(arguments).output()?;
        assert!(output.status.success(), "{arguments}: {output:?}");
        Ok(())
    }

    /// Checks that a call fails for this reason and changes no file.
    pub(crate) fn refuses(&self, arguments: &str, reason: &str) -> Result<()> {
        let before = contents(self.0.path())?;
        let output = self.command(arguments).output()?;
        assert_eq!(output.status.code(), Some(64), "{arguments}");
        assert!(String::from_utf8_lossy(&output.stderr).contains(reason), "{output:?}");
        assert!(contents(self.0.path())? == before, "{arguments} has changed files");
        Ok(())
    }
}

/// A site whose compiled files are placeholders: nothing here runs them.
fn build_site(module: &str) -> Files {
    let files = [
        ("index.html", r#"<html lang="en" data-mode="lab"><script src="planner.js"></script>"#),
        ("planner.js", "fetch(\"./planner_bg.wasm\")"),
        ("planner_bg.wasm", module),
        ("manual.json", r#"{ "docs/index.md": "A manual" }"#),
    ];
    let bundle = Bundle(files.map(|(name, text)| (name.to_owned(), text.into())).into());
    site::build(&bundle, &[], None).expect("the bundle is complete")
}

fn contents(folder: &Path) -> Result<Files> {
    let mut files = Files::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            files.extend(contents(&path)?);
        } else {
            files.insert(path.display().to_string(), fs::read(path)?);
        }
    }
    Ok(files)
}

pub(crate) const RUNBOOK: &str = "scenario runbook
releases 8.5.8
store 1,2,3,4 tikv
table pay.ledger

step
title en Scale in
look pay.ledger on 4
    wait 10s
    tiup cluster scale-in prod -N tikv-4:20160 -y
    check store 4 is Offline
    tiup cluster display prod
    wait until store 4 is Tombstone
";

mod slow {
    use super::*;

    #[test]
    fn a_runbook_shows_its_commands_and_a_broken_one_is_not_published() -> Result<()> {
        let folder = Folder::new()?;
        for (right, wrong, reason) in [
            ("tikv-4:", "tikv-44:", "line 10: tiup cluster scale-in prod"),
            ("4 is Offline", "3 is Offline", "line 11: "),
            (
                "display prod",
                "display prd",
                "line 12: earlier commands call the cluster prod, not prd",
            ),
            ("on 4", "on 7", "line 8: look: there is no store 7, only 1, 2, 3, 4"),
            ("look pay.ledger", "look pay.nothing", "line 8: look: there is no table pay.nothing"),
            ("on 4", "on 4 open 77", "line 8: look: there is no Region 77"),
        ] {
            folder.put("runbook.scn", RUNBOOK.replace(right, wrong))?;
            let output = folder.command("figure runbook.scn").output()?;
            let said = String::from_utf8_lossy(&output.stderr);
            assert!(output.status.code() == Some(1) && said.contains(reason), "{wrong}: {said}");
            assert!(!folder.path("runbook").exists(), "{wrong}");
        }
        folder.put("runbook.scn", RUNBOOK)?;
        let said = String::from_utf8(folder.command("figure runbook.scn").output()?.stderr)?;
        let page = fs::read_to_string(folder.path("runbook/embed/runbook.html"))?;

        // The command, the frame and the embed dialog name the same heights.
        let story = figure::Story::from_scenario(&scenario::Scenario::parse("runbook", RUNBOOK)?);
        let figure::FrameHeights { wide, narrow } = figure::FrameHeights::from_story(&story);
        assert!(wide > 500 && said.contains(&format!("{wide} px, or {narrow} px")), "{said}");
        assert!(page.contains(&format!("data-heights=\"{wide} {narrow}\"")));
        let front = fs::read_to_string(folder.path("runbook/index.html"))?;
        assert!(front.contains(&format!("title=\"Preview\" height=\"{wide}\"")));

        for shown in [
            r#">tiup cluster scale-in prod <span class="flag">-N </span>tikv-4:20160 <span"#,
            ">tiup cluster display prod<",
            ">Wait until tikv-4 (store 4) is removed from the cluster (Tombstone)<",
        ] {
            assert!(page.contains(shown), "{shown} is not in {page}");
        }
        Ok(())
    }

    #[test]
    fn the_list_the_offline_copy_and_embed_js_cover_all_figures_of_a_folder() -> Result<()> {
        let folder = Folder::new()?;
        let write = |id: &str| {
            folder
                .put("own.scn", RUNBOOK.replace("scenario runbook", &format!("scenario {id}")))?;
            folder.succeeds("figure own.scn --out all")
        };
        let read = |name: &str| fs::read_to_string(folder.path(&format!("all/{name}")));
        write("first")?;
        let first_page = read("incidents/first.html")?;
        write("second")?;
        assert_eq!(read("incidents/first.html")?, first_page);
        // Another version, whose assets have other names, renews the first figure too.
        let earlier: serde_json::Value = serde_json::from_str(&read("build.json")?)?;
        folder.put_site(&build_site("second"))?;

        write("second")?;

        for id in ["first", "second"] {
            for list in ["incidents/index.html", "zh/incidents/index.html", "404.html"] {
                assert!(read(list)?.contains(&format!("incidents/{id}.html")), "{list}: {id}");
            }
            assert!(read("embed.js")?.contains(&format!("\"embed/{id}.html\"")), "{id}");
            assert!(read("worker.js")?.contains(&format!("\"zh/incidents/{id}.html\"")), "{id}");
        }
        let build: serde_json::Value = serde_json::from_str(&read("build.json")?)?;
        let assets = |build: &serde_json::Value, page: &str| build["pages"][page].clone();
        assert_ne!(assets(&build, "live/first.html"), assets(&earlier, "live/first.html"));
        assert_eq!(assets(&build, "live/first.html"), assets(&build, "live/second.html"));

        fs::remove_file(folder.path("all/incidents/first.html"))?;
        write("second")?;
        assert!(!read("incidents/index.html")?.contains("first.html"));
        Ok(())
    }

    #[test]
    fn a_story_cannot_take_the_place_of_the_list() -> Result<()> {
        let folder = Folder::new()?;
        folder.put("own.scn", RUNBOOK.replace("scenario runbook", "scenario index"))?;
        folder.refuses("figure own.scn", "would replace the list of stories")
    }

    #[test]
    fn only_a_story_with_an_address_has_its_slide() -> Result<()> {
        let folder = Folder::new()?;
        folder.put("own.scn", RUNBOOK)?;
        let slide = |name: &str| -> Result<Option<String>> {
            let page = fs::read_to_string(folder.path(name))?;
            let rest = page.split_once("<div class=\"closing-address\">").map(|(_, rest)| rest);
            Ok(rest.and_then(|rest| rest.split("</div>").next()).map(str::to_owned))
        };

        folder.succeeds("figure own.scn --out plain")?;
        folder.succeeds("figure own.scn --out known --address https://example.org/ops")?;
        folder
            .succeeds("figure own.scn --single-file --out usb/ --address https://example.org/t")?;

        assert_eq!(slide("plain/incidents/runbook.html")?, None);
        for (page, address) in [
            ("known/embed/runbook.html", "https://example.org/ops/incidents/runbook.html"),
            ("known/zh/index.html", "https://example.org/ops/zh/incidents/runbook.html"),
            ("usb/runbook.html", "https://example.org/t"),
        ] {
            let slide = slide(page)?.context(page)?;
            assert!(slide.contains(&format!(">{address}<")) && slide.contains("<img "), "{slide}");
        }
        assert!(!folder.path("known/robots.txt").exists());
        Ok(())
    }

    #[test]
    fn a_cluster_without_a_story_gets_a_live_page_in_both_languages() -> Result<()> {
        let folder = Folder::new()?;
        folder.put("ours.scn", "scenario ours\nstore 1,2,3 tikv\ntable pay.ledger\n")?;
        let output = folder.command("figure ours.scn").output()?;
        assert_eq!(
            String::from_utf8_lossy(&output.stdout).trim(),
            "ours/live/ours.html",
            "{output:?}"
        );
        assert!(folder.path("ours/zh/live/ours.html").exists());
        Ok(())
    }

    #[test]
    fn a_figure_says_why_it_has_no_dial() -> Result<()> {
        let sound = crate::dial::FILE;
        let too_long = sound.replace("1 1,2 story 1,2", "1s 40d story 1s");
        for (file, status, message) in [
            (sound.replace("1 1,2 story", "44 1,2 story"), 0, "value `44`, line 13 is refused"),
            (sound.replace("writable t.a", "writable t.b"), 0, "The dial is left out. Line 8"),
            (sound.replace("look all on 1\n", ""), 0, "The dial is left out. It needs a step"),
            (too_long.replace("stop store", "wait"), 2, "Nothing was written"),
        ] {
            let folder = Folder::new()?;
            folder.put("own.scn", file)?;
            let (actual, output) = crate::outcome(&mut folder.command("figure own.scn"));
            assert!(actual == Some(status) && output.contains(message), "{message}: {output}");
            assert_eq!(folder.path("own").exists(), status == 0, "{output}");
            let has_dial = !output.contains("The dial is left out");
            assert_eq!(folder.path("own/dials/own.svg").exists(), has_dial, "{output}");
        }
        Ok(())
    }

    #[test]
    fn the_scenario_of_dac5397d_becomes_a_single_file() -> Result<()> {
        let folder = Folder::new()?;
        folder.put("still.scn", include_str!("../../../../tests/compat/dac5397d/still.scn"))?;

        folder.succeeds("figure still.scn --single-file --force")?;
        Ok(())
    }

    #[test]
    fn the_markdown_pages_of_bf39e856_are_replaced_unless_they_are_edited() -> Result<()> {
        let folder = Folder::new()?;
        let fixture =
            |name: &str| fs::read_to_string(crate::manifest::folder("bf39e856").join(name));
        for name in ["talk.scn", "figure/.regionscope.json", "figure/zh/silent-voter.md"] {
            folder.put(name, fixture(name)?)?;
        }
        let figure = "figure talk.scn --markdown --out figure";
        let page = "figure/silent-voter.md";

        folder.put(page, fixture(page)? + "A note\n")?;
        folder.refuses(figure, "silent-voter.md was not written by")?;

        folder.put(page, fixture(page)?)?;
        folder.succeeds(figure)
    }

    #[test]
    fn the_markdown_page_of_8ea83bac_leaves_out_its_setup_step() -> Result<()> {
        let folder = Folder::new()?;
        let story = include_str!("../../../../tests/compat/8ea83bac/setup-story.scn");
        folder.put("story.scn", story)?;

        folder.succeeds("figure story.scn --markdown --out figure")?;

        let page = fs::read_to_string(folder.path("figure/night-shift.md"))?;
        let headings: Vec<_> = page.lines().filter(|line| line.starts_with("## ")).collect();
        assert_eq!(headings, ["## 1. Find the store", "## 2. Start it again"]);
        for picture in ["pictures/night-shift-2-scene.svg", "pictures/night-shift-3-scene.svg"] {
            assert!(page.contains(picture), "{page}");
            assert!(folder.path(&format!("figure/{picture}")).is_file(), "{picture}");
        }
        assert!(!page.contains("location-labels"), "{page}");
        Ok(())
    }

    #[test]
    fn files_of_others_are_kept() -> Result<()> {
        let folder = Folder::new()?;
        folder.put("docs/worker.js", "theirs")?;
        folder.refuses("figure 10350 --out docs", "worker.js was not written by")?;
        folder.refuses("figure 10350 --out dist", "was not written by")?;
        folder.put("talk.html", "theirs")?;
        folder.refuses("figure 10350 --single-file --out talk", "already exists")?;
        for _ in 0..2 {
            folder.succeeds("figure 10350 --single-file --out talk.v2")?;
        }
        assert!(folder.path("talk.v2.html").is_file());
        assert_eq!(fs::read(folder.path("talk.html"))?, b"theirs");
        Ok(())
    }

    #[test]
    fn a_single_file_is_replaced_with_a_note_and_an_edited_one_only_by_force() -> Result<()> {
        let folder = Folder::new()?;
        let figure = "figure 10350 --single-file --out talk.html";
        folder.succeeds(figure)?;
        let again = folder.command(figure).output()?;
        assert!(String::from_utf8_lossy(&again.stderr).contains("Replaced talk.html"), "{again:?}");

        let own = fs::read_to_string(folder.path("talk.html"))?;
        folder.put("talk.html", own.replace("</title>", ", edited</title>"))?;
        folder.refuses(figure, "talk.html: it already exists, and was edited")?;
        folder.succeeds(&format!("{figure} --force"))?;
        assert!(fs::read_to_string(folder.path("talk.html"))? == own);
        Ok(())
    }

    #[test]
    fn a_markdown_page_is_written_on_request_and_an_edited_one_is_kept() -> Result<()> {
        let folder = Folder::new()?;
        let figure = "figure runbook.scn --markdown";
        folder.put("runbook.scn", RUNBOOK.replace("look pay.ledger on 4", ""))?;
        folder.refuses(figure, "needs a step with a `look`")?;

        folder.put("runbook.scn", RUNBOOK)?;
        folder.refuses(&format!("{figure} --single-file"), "cannot be used with")?;
        folder.succeeds("figure runbook.scn")?;
        assert!(!folder.path("runbook/runbook.md").exists());

        folder.succeeds(figure)?;
        for language in ["runbook", "runbook/zh"].map(|name| folder.path(name)) {
            let page = fs::read_to_string(language.join("runbook.md"))?;
            for target in ["incidents/runbook.html", "pictures/runbook-1-scene.svg"] {
                assert!(page.contains(&format!("]({target})")), "{page}");
                assert!(language.join(target).is_file(), "{target}");
            }
        }

        let said = String::from_utf8(folder.command("figure runbook.scn").output()?.stderr)?;
        assert!(said.contains("runbook.md was not updated"), "{said}");

        folder.put("runbook/runbook.md", "edited")?;
        folder.refuses(figure, "runbook.md was not written by")
    }

    #[test]
    fn own_files_are_updated_until_somebody_edits_them() -> Result<()> {
        let folder = Folder::new()?;
        for module in ["first", "second"] {
            folder.put_site(&build_site(module))?;
            folder.succeeds("figure 10350 --out docs")?;
            let lab = |site: &str| fs::read_to_string(folder.path(site).join("lab/index.html"));
            assert_eq!(lab("docs")?, lab("dist")?);
        }
        folder.put("docs/index.html", "edited")?;
        folder.refuses("figure 10350 --out docs", "index.html was not written by")
    }

    #[test]
    fn converted_line_ends_are_no_edit() -> Result<()> {
        let folder = Folder::new()?;
        folder.put("runbook.scn", RUNBOOK)?;
        for (flag, files) in [
            (
                "--markdown",
                &["runbook/runbook.md", "runbook/404.html", "runbook/.regionscope.json"][..],
            ),
            ("--single-file", &["runbook.html"]),
        ] {
            let figure = format!("figure runbook.scn {flag}");
            folder.succeeds(&figure)?;
            for file in files {
                folder.put(file, fs::read_to_string(folder.path(file))?.replace('\n', "\r\n"))?;
            }
            folder.succeeds(&figure)?;
        }
        Ok(())
    }

    #[test]
    fn a_figure_does_not_replace_the_whole_site() -> Result<()> {
        let folder = Folder::new()?;
        folder.refuses("site --out www --address example.org", "expected an address")?;
        folder.succeeds("site --out www --address https://example.org/a")?;
        let map = fs::read_to_string(folder.path("www/sitemap.xml"))?;
        assert!(map.contains("https://example.org/a/zh/incidents/pd-6107.html"), "{map}");
        folder.refuses("figure 10350 --out www", "contains the whole site")
    }

    #[test]
    fn the_site_is_served_on_loopback() -> Result<()> {
        let folder = Folder::new()?;
        let taken = TcpListener::bind("127.0.0.1:0")?;
        folder.refuses(&format!("serve --port {}", taken.local_addr()?.port()), "in use")?;
        let mut server = folder.command("serve --port 0").stdout(Stdio::piped()).spawn()?;
        let mut fetch = || {
            let mut lines = BufReader::new(server.stdout.take().context("it is piped")?).lines();
            let line = lines.next().context("it prints nothing")??;
            let url = &line[line.find("http://127.0.0.1:").context("it is not on loopback")?..];
            let request =
                ureq::get(format!("{url}incidents/pd-6107.html")).config().proxy(None).build();
            anyhow::Ok(request.call()?.body_mut().read_to_string()?)
        };
        let page = fetch();
        server.kill()?;
        server.wait()?;
        assert!(page?.contains("data-story=\"pd-6107\""));
        Ok(())
    }
}
