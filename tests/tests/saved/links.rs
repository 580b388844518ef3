//! Links that were once given out, in `tests/links`: each still opens, holds the run it was made
//! of, and ends as it is recorded.
//!
//! A file is a comment that says what the link is of, the link, and what came of it.
//! `UPDATE_EXPECT` records anew what comes of a link, never the link itself: a model that has
//! become better may end a run otherwise, but the run has to open.

use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result};
use scenario::{ClusterTarget, OpenedRun, RecordedInput, Run, RunInput, SavedRun, Scenario};

fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("links")
}

/// The outcome of a run, as text in which a change is easy to recognize.
fn printed(saved: SavedRun) -> String {
    let SavedRun { scenario, record, viewed_at: looked_at } = saved;
    let mut out = String::new();
    let mut line = |text: String| writeln!(out, "{text}").expect("a string takes all");
    line(format!("scenario {} seed {}", scenario.id, record.seed));
    line(format!("inputs {} until {} ms", record.inputs.len(), record.until.0));
    if let Some(at) = looked_at {
        line(format!("looked at {} ms", at.0));
    }
    let run = Run::replay(scenario, &record).expect("a link is checked against its scenario");
    for member in run.clusters() {
        let release = member.release.map_or("a mixture", |release| release.name());
        line(format!("{release}: {:016x}", member.cluster.fingerprint()));
        let broken = member.cluster.violations();
        assert!(broken.is_empty(), "{broken:?}");
    }
    out
}

/// Exercise pd-10350, solved by its second cure.
fn solved() -> Result<(SavedRun, Run)> {
    let saved = SavedRun::from_query("?incident=pd-10350&a=8.5.8&at=700000&cure=2")?;
    let saved = saved.context("it names a run")?;
    let run = Run::replay(saved.scenario.clone(), &saved.record)?;
    Ok((saved, run))
}

mod slow {
    use super::*;

    #[test]
    fn every_link_that_was_given_out_opens_and_ends_as_recorded() {
        let files = fs::read_dir(folder()).expect("the folder is part of the project");
        let mut paths: Vec<PathBuf> =
            files.map(|file| file.expect("it can be listed").path()).collect();
        paths.sort();
        assert!(paths.len() >= 12, "links have been lost");
        for path in paths {
            let name = path.file_name().expect("a file has a name").to_string_lossy().into_owned();
            let text = fs::read_to_string(&path).expect("it was just listed");
            let mut lines = text.lines();
            let (about, link) =
                (lines.next().unwrap_or_default(), lines.next().unwrap_or_default());
            assert!(about.starts_with("# "), "{name}: a file says first what its link is of");
            let saved = match link.strip_prefix('?') {
                Some(query) => SavedRun::from_query(query)
                    .unwrap_or_else(|error| panic!("{name}: {error}"))
                    .expect("it says something"),
                None => SavedRun::from_link(link).unwrap_or_else(|error| panic!("{name}: {error}")),
            };
            let again = SavedRun::from_link(&saved.to_link()).expect("it was just written");
            assert_eq!(again.record, saved.record, "{name}");
            let now = format!("{about}\n{link}\n{}", printed(saved));
            expect_test::expect_file![path].assert_eq(&now);
        }
    }

    #[test]
    fn a_shared_link_tells_when_its_run_ends_differently() -> Result<()> {
        let (saved, run) = solved()?;
        let opened = OpenedRun::from_link(&saved.share_link(&run)?)?;
        assert_eq!(opened.saved, saved);
        let outcome = opened.outcome.context("a shared link has an outcome")?;
        assert_eq!(outcome.notice(&run), None);

        // A changed scenario under the same record stands in for a changed simulation.
        let changed = |from: &str, to: &str| -> Result<Run> {
            let scenario =
                Scenario::parse("changed", &saved.scenario.to_string().replace(from, to))?;
            Ok(Run::replay(scenario, &saved.record)?)
        };
        let later = changed("wait 30s", "wait 31s")?;
        assert_ne!(later.story_end(), run.story_end());
        assert_eq!(outcome.notice(&later), None, "timing alone is no difference");
        let mut unsolved = changed("cancel-delete 4", "4")?;
        let notice = outcome.notice(&unsolved).context("the exercise is no longer solved")?;
        assert!(notice.en.contains("Cluster A, exercise solved: was yes, now no."), "{notice:?}");
        assert!(notice.en.contains("Offline stores: was 0, now 1."), "{notice:?}");
        assert!(notice.zh.contains("是 → 否"), "{notice:?}");

        unsolved.advance(unsolved.now().after(1));
        assert_eq!(outcome.notice(&unsolved), None, "only the link's own end is compared");
        assert_eq!(OpenedRun::from_link(&saved.share_link(&unsolved)?)?.outcome, None);
        Ok(())
    }

    #[test]
    fn links_survive_mail_and_chat_programs() -> Result<()> {
        let (saved, run) = solved()?;
        let packed = "#v1.DQL_CAACKDgAAAD1GgA".to_owned();
        let short = saved.to_query().context("it has a short address")?;
        for tail in [short, format!("#{}", saved.share_link(&run)?), packed] {
            let link = format!("https://example.org/lab/{tail}");
            let expected = OpenedRun::from_address(&link);
            assert!(matches!(expected, Some(Ok(_))), "{link}");
            let ends =
                [".", ")", ").", "。", "=", "%3D", "%E3%80%82", "&", "&lang=en", "?fbclid=x"];
            let mut altered = ends.map(|end| format!("{link}{end}")).to_vec();
            let (front, back) = link.split_at(link.len() - 9);
            altered.extend(
                [" ", "%20", "\r\n", "\n> ", "\u{200b}"].map(|gap| [front, back].join(gap)),
            );
            altered.extend([
                format!("<{link}>"),
                format!("{link}&utm_source=a%26at%3D1&from=singlemessage&from=x"),
                link.replace('&', "&amp;"),
                link.replace('-', "%2D").replace('_', "%5f").replace('#', "%23"),
                link.replace("/#", "/?utm_source=mail#"),
            ]);
            for altered in altered {
                assert!(OpenedRun::from_address(&altered) == expected, "{altered}");
            }
            let two = OpenedRun::from_address(&format!("{link}\n{link}"));
            assert!(matches!(two, Some(Err(_))), "neither of two links is dropped silently");
            assert_eq!(OpenedRun::from_address(&format!("# {link}\n{}", saved.to_file())), None);
        }
        for foreign in ["?fbclid=IwAR0", "?lang=en", "?<b>=1"] {
            assert_eq!(OpenedRun::from_query(foreign), Ok(None));
        }
        Ok(())
    }

    #[test]
    fn a_run_that_is_too_large_for_a_link_is_still_a_file() -> Result<()> {
        // Names that hardly compress exceed the characters; long equal ones exceed the unpacked
        // size.
        let names: [fn(u64) -> String; 2] =
            [|n| format!("{:x}", n.wrapping_mul(0x9e37_79b9_7f4a_7c15)), |_| "x".repeat(60)];
        let (mut saved, run) = solved()?;
        for name in names {
            saved.record.inputs.clear();
            for n in 0..15_000 {
                let request = scenario::parse(&format!("CREATE TABLE test.t{};", name(n)))?;
                let action = RunInput::Issue { request, target: ClusterTarget::All };
                saved.record.inputs.push(RecordedInput { at: saved.record.until, action });
            }
            for error in [saved.share_link(&run).err(), SavedRun::from_link(&saved.to_link()).err()]
            {
                let message = error.context("the link is too long")?.to_string();
                assert!(message.contains("131072 characters, or 1 MiB"), "{message}");
            }
            assert!(SavedRun::from_file("run.scn", &saved.to_file())? == saved);
        }
        Ok(())
    }
}
