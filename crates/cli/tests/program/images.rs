//! `regionscope render` makes slides and animations, and `run --strict` knows its releases.

use std::fs;
use std::io::Cursor;

use crate::call;

const STORY: &str = "scenario two
releases 8.5.8
store 1,2,3 tikv
table pay.ledger

step
title en All is well
look all on 1
    wait 30s

step
title en A store stops
title zh 一个 store 停止
look all on 1
    stop store 1
    wait 1m
";

fn folder_with(story: &str) -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a folder can be made");
    fs::write(folder.path().join("two.scn"), story).expect("a file can be written");
    folder
}

mod slow {
    use super::*;

    #[test]
    fn each_step_becomes_a_slide_with_its_title() {
        let folder = folder_with(STORY);
        let output = call(folder.path(), "render two.scn --format png --lang zh --out slides");
        assert_eq!(output.stdout, b"slides/two-1.png\nslides/two-2.png\n", "{output:?}");
        let last = fs::read(folder.path().join("slides/two-2.png")).expect("it was written");
        let mut reader = png::Decoder::new(Cursor::new(&last)).read_info().expect("it is a PNG");
        assert_eq!(reader.info().size(), (1920, 1080));
        let mut pixels = vec![0; 4 * 1920 * 1080];
        reader.next_frame(&mut pixels).expect("it has its pixels");
        let ink = pixels[..4 * 1920 * 120].iter().filter(|level| **level < 64).count();
        assert!(ink > 3_000, "the title has {ink} dark values");

        // Its own picture is replaced, and the file of somebody else is not.
        let again = "render two.scn --format png --step 2 --lang zh --out";
        assert!(call(folder.path(), &format!("{again} slides/two-1.png")).status.success());
        assert!(fs::read(folder.path().join("slides/two-1.png")).is_ok_and(|first| first == last));
        assert_eq!(call(folder.path(), &format!("{again} two.scn")).status.code(), Some(64));
        let past = call(folder.path(), "render two.scn --format png --step 3");
        assert_eq!((past.status.code(), past.stdout.len()), (Some(64), 0));
        let other = call(folder.path(), "render two.scn --format gif --out slides/two-2.png");
        assert_eq!(other.status.code(), Some(64));

        // The slide of a removed step goes, and a picture that is not its own is only named.
        let (shorter, _) = STORY.rsplit_once("step\n").expect("it has steps");
        fs::write(folder.path().join("two.scn"), shorter).expect("a file can be written");
        fs::write(folder.path().join("slides/two-3.png"), "theirs").expect("a file can be written");
        let output = call(folder.path(), "render two.scn --format png --out slides");
        let exists = |step| folder.path().join(format!("slides/two-{step}.png")).exists();
        assert_eq!([1, 2, 3].map(exists), [true, false, true]);
        assert!(String::from_utf8_lossy(&output.stderr).contains("two-3.png"), "{output:?}");
    }

    #[test]
    fn a_step_that_becomes_setup_loses_its_slide_and_its_command_is_named() {
        let folder = folder_with(STORY);
        let all_slides = "render two.scn --format png --out slides";
        assert!(call(folder.path(), all_slides).status.success());
        let with_setup = STORY.replace("title en All is well\nlook all on 1", "    pd-ctl store");
        fs::write(folder.path().join("two.scn"), with_setup).expect("a file can be written");

        let output = call(folder.path(), all_slides);
        assert_eq!(output.stdout, b"slides/two-2.png\n", "{output:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains("leaves out `pd-ctl store`"));
        assert!(!folder.path().join("slides/two-1.png").exists());

        let first = call(folder.path(), "render two.scn --format svg --step 1");
        assert!(String::from_utf8_lossy(&first.stdout).contains("A store stops"), "{first:?}");
    }

    #[test]
    fn no_slide_is_written_if_a_file_is_in_the_way_of_a_later_one() {
        let folder = folder_with(STORY);
        fs::create_dir(folder.path().join("slides")).expect("a folder can be made");
        fs::write(folder.path().join("slides/two-2.png"), "theirs").expect("a file can be written");
        let output = call(folder.path(), "render two.scn --format png --out slides");
        assert_eq!(output.status.code(), Some(64));
        assert!(String::from_utf8_lossy(&output.stderr).contains("Move it away"), "{output:?}");
        assert!(!folder.path().join("slides/two-1.png").exists());
    }

    #[test]
    fn an_animation_moves_between_the_steps_and_rests_on_each() {
        let folder = folder_with(STORY);
        let output = call(folder.path(), "render two.scn --format gif");
        let mut decoder = gif::Decoder::new(&output.stdout[..]).expect("it is a GIF");
        assert_eq!((decoder.width(), decoder.height()), (960, 540));
        let mut delays = Vec::new();
        while let Some(frame) = decoder.read_next_frame().expect("it is whole") {
            assert!(
                frame.buffer.iter().any(|place| Some(*place) != frame.transparent),
                "it is empty"
            );
            delays.push(frame.delay);
        }
        assert_eq!(delays, [183, 5, 5, 5, 5, 5, 5, 5, 5, 189]);

        let broken = folder_with(&STORY.replace("stop store 1", "stop store 9"));
        let output = call(broken.path(), "render two.scn --format gif");
        assert_eq!((output.status.code(), output.stdout.len()), (Some(1), 0));
    }

    #[test]
    fn a_strict_run_fails_in_a_release_that_is_not_known() {
        let status = |story: &str, flags: &str| {
            call(folder_with(story).path(), &format!("run two.scn --until 2m {flags}"))
                .status
                .code()
        };
        assert_eq!(status(STORY, "--strict --tikv 8.5.3"), Some(0));
        assert_eq!(status(STORY, "--strict --tikv 8.6.0"), Some(1));
        assert_eq!(status(STORY, "--tikv 8.6.0"), Some(0));
        let of_file = STORY.replace("8.5.8", "8.6.0");
        assert_eq!(status(&of_file, "--strict"), Some(1));
        assert_eq!(status(&of_file, "--strict --tikv 8.5.8"), Some(0));
    }

    #[test]
    fn a_runbook_shows_its_commands_also_those_that_are_not_simulated() {
        let commands = "    manual br backup full -s  's3://b/<1>'\n    pd-ctl store limit 1 5\n";
        let story = STORY.replace("    stop store 1\n", commands);
        let folder = folder_with(&story);
        let scenario = scenario::Scenario::parse("two", &story).expect("it is a scenario");
        assert!(scenario.to_string().contains(commands), "{scenario}");
        let story = figure::Story::from_scenario(&scenario);
        let slide = figure::story::slides::slides(&story, &story.steps[1], view::Lang::En).concat();
        let places =
            ["The next command is not simulated.", "'s3://b/&lt;1&gt;'", "pd-ctl store limit 1 5"];
        let places = places.map(|line| slide.find(line));
        assert!(places[0].is_some() && places.is_sorted(), "{places:?}");
        assert!(call(folder.path(), "run --strict two.scn").status.success());
    }

    #[test]
    fn a_long_step_continues_beside_its_slide_and_is_whole_as_svg() {
        let commands = "    pd-ctl store limit 1 5\n".repeat(8);
        let query = "    pd-ctl store --jq '.count * 111'\n";
        let folder = folder_with(&STORY.replace("    stop store 1\n", &(commands + query)));
        let output = call(folder.path(), "render two.scn --format png --out last.png");
        assert_eq!(output.stdout, b"last.png\nlast_part2.png\n", "{output:?}");
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(said.contains("Step 2 does not fit, and continues in last_part2.png"), "{said}");

        let output = call(folder.path(), "render two.scn --format svg --step 2");
        let svg = String::from_utf8_lossy(&output.stdout);
        assert_eq!(svg.matches("pd-ctl store limit 1 5").count(), 8, "{output:?}");
        assert!(svg.contains(">333<"), "the answer has not passed its filter: {svg}");

        // The continuation goes when the step has become shorter.
        fs::write(folder.path().join("two.scn"), STORY).expect("a file can be written");
        assert!(call(folder.path(), "render two.scn --format png --out last.png").status.success());
        assert!(!folder.path().join("last_part2.png").exists());
    }

    #[test]
    fn a_run_prints_the_id_of_a_new_store() {
        let commands = "    echo 'tikv_servers: [{host: tikv-4}]' > new.yml
    tiup cluster scale-out prod new.yml
    check store 2001 is Up
";
        let folder = folder_with(&STORY.replace("    stop store 1\n", commands));
        let output = call(folder.path(), "run two.scn --until 2m");
        let printed = String::from_utf8_lossy(&output.stdout);
        assert!(output.status.success() && printed.contains("new store        2001"), "{printed}");
    }

    #[test]
    fn a_file_with_cr_alone_is_refused_for_that_reason() {
        let output = call(folder_with(&STORY.replace('\n', "\r")).path(), "run two.scn");
        assert!(
            String::from_utf8_lossy(&output.stderr).contains("the lines end in CR alone."),
            "{output:?}"
        );
    }
}
