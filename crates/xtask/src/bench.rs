//! `cargo xtask bench`: prints each performance budget beside the value measured on this machine.
//!
//! The example `bench` of `sim-checks` measures the simulation, `plan_bench` of `diagnosis` the
//! plan, `course_bench` of `course` the grading, and the test `page_bench` the page. Each prints a
//! line `ROW<tab>MEASURED` for every `row` of [`BUDGETS`] that it measures. The measurement begins
//! with the number that counts.

use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, ensure};

use crate::{
    browser_tests,
    bundle::Profile,
    chromium::Chromium,
    lighthouse,
    page::{self, BuildOptions},
    quiet, sizes,
    stopwatch::Stopwatch,
    workspace::{self, Workspace},
};

/// A measurement and its budget. docs/measurements.md has the current figures.
struct Budget {
    /// The measurement's key in the output of the measuring program.
    row: &'static str,
    description: &'static str,
    limit: &'static str,
}

/// How often each measurement is taken. The table shows the median.
const RUNS: usize = 3;

const BUDGETS: &[Budget] = &[
    Budget { row: sizes::FRONT, description: "until the first picture, brotli", limit: "100 KB" },
    Budget {
        row: sizes::INTRODUCTION,
        description: "the same for the introduction",
        limit: "100 KB",
    },
    Budget { row: "live", description: "until the cluster is live, brotli", limit: "2100 KB" },
    Budget {
        row: "tour-clicks",
        description: "the tour's clicks at 1.6 Mbit/s, slowest",
        limit: "300 ms",
    },
    Budget { row: "idle", description: "main thread while the front page only runs", limit: "8%" },
    Budget { row: "serve", description: "serve, until it has the front page", limit: "0.5 s" },
    Budget { row: "incident", description: "the incident, 10 min, one cluster, native", limit: "" },
    Budget { row: "releases", description: "releases tikv-18440, one core", limit: "60 x one run" },
    Budget { row: "releases-cpu", description: "the same in processor time", limit: "" },
    Budget {
        row: "releases-provisional",
        description: "the same until its provisional answer",
        limit: "8 x one run",
    },
    Budget { row: "list-release", description: "list --tikv 7.5.6", limit: "1000 ms" },
    Budget {
        row: "release-field",
        description: "Your release on an incident's page, slowest",
        limit: "100 ms",
    },
    Budget { row: "release-field-list", description: "the same on the list", limit: "100 ms" },
    Budget { row: "tries", description: "tries of a search, one core", limit: "" },
    Budget { row: "wasm", description: "wasm against native, same run", limit: "" },
    Budget {
        row: "frame",
        description: "a frame with messages, two clusters, p95",
        limit: "16 ms",
    },
    Budget {
        row: "frame-panel",
        description: "the same with the lab's panel",
        limit: "1.5 x the above",
    },
    Budget {
        row: "frame-lab",
        description: "the same in the lab, in the incident",
        limit: "16 ms",
    },
    Budget {
        row: "movement",
        description: "a frame of a movement, two clusters, p95",
        limit: "16 ms",
    },
    Budget {
        row: "movement-lab",
        description: "the same in the lab, in the incident",
        limit: "16 ms",
    },
    Budget {
        row: "click",
        description: "from a click to its effect, slowest of 12",
        limit: "100 ms",
    },
    Budget { row: "scrub", description: "scrubbing a 10-minute run, p95", limit: "16 ms" },
    Budget { row: "messages", description: "opening Messages in the tour", limit: "300 ms" },
    Budget {
        row: "messages-lab",
        description: "opening Messages at the end of tikv-18440",
        limit: "2,000 ms",
    },
    Budget { row: "debrief", description: "a drill's debrief and ratings, native", limit: "" },
    Budget { row: "debrief-large", description: "the same for the game day", limit: "" },
    Budget { row: "give-up", description: "Give up, until a drill's verdict is seen", limit: "" },
    Budget { row: "give-up-large", description: "the same in the game day", limit: "" },
    Budget { row: "deal-6", description: "the slowest drill's trial, 6 stores, native", limit: "" },
    Budget { row: "deal-30", description: "the same on 30 stores", limit: "" },
    Budget { row: "deal-page-6", description: "until a drill on 6 stores is open", limit: "3 s" },
    Budget { row: "deal-page-30", description: "the same on 30 stores", limit: "3 s" },
    Budget { row: "deal-frame-6", description: "the longest frame meanwhile, 6 stores", limit: "" },
    Budget { row: "deal-frame-30", description: "the same on 30 stores", limit: "" },
    Budget { row: "add-drills-6", description: "adding drills on 6 stores, native", limit: "" },
    Budget { row: "add-drills-30", description: "the same on 30 stores", limit: "" },
    Budget { row: "readiness-6", description: "a student by causes, 6 stores, native", limit: "" },
    Budget { row: "readiness-30", description: "the same on 30 stores", limit: "" },
    Budget { row: "class-2", description: "scores of 2 students in 5 lessons, native", limit: "" },
    Budget { row: "class-40", description: "the same for 40 students", limit: "" },
    Budget { row: "scorm", description: "scorm, the built-in course", limit: "8000 KB" },
    Budget { row: "scorm-300", description: "the same for 300 own lessons", limit: "8000 KB" },
    Budget { row: "talk-2", description: "figure, a talk of two stories", limit: "" },
    Budget { row: "talk-all", description: "the same with all library stories", limit: "" },
    Budget { row: "branch-seen", description: "branching: something to see", limit: "" },
    Budget { row: "branch-replayed", description: "branching: replayed", limit: "" },
    Budget { row: "story-edit", description: "an edit of a story of ten steps", limit: "500 ms" },
    Budget {
        row: "story-edit-large",
        description: "an edit of a story of 50 steps, 12 stores and 100 regions",
        limit: "2000 ms",
    },
    Budget { row: "story-select-large", description: "selecting its step 45", limit: "" },
    Budget { row: "story-file", description: "ten steps saved as one HTML file", limit: "3 s" },
    Budget { row: "story-file-large", description: "the same for 50 steps", limit: "3 s" },
    Budget { row: "page-memory", description: "memory: the incident in the page", limit: "64 MB" },
    Budget { row: "large-memory", description: "memory: 10,000 regions, native", limit: "600 MB" },
    Budget {
        row: "large",
        description: "100 stores, 10,000 regions, native",
        limit: "100 x real time",
    },
    Budget { row: "large-page", description: "the same live in the lab", limit: "30 fps" },
    Budget { row: "large-outage", description: "the same during an outage", limit: "30 fps" },
    Budget { row: "figures", description: "twenty figures on a page, scrolled", limit: "30 fps" },
    Budget {
        row: "growth",
        description: "10 x the regions, the same written to",
        limit: "well below 10 x",
    },
    Budget {
        row: "stopped-store",
        description: "a stopped store, 20,000 : 2,000 Regions",
        limit: "the row below",
    },
    Budget { row: "shuffled-loop", description: "the same for bare raft-rs, shuffled", limit: "" },
    Budget { row: "plan", description: "diagnosis and plan of a million Regions", limit: "10 s" },
    Budget { row: "plan-memory", description: "memory: the same", limit: "1024 MB" },
    Budget {
        row: "plan-growth",
        description: "the same against 100,000 Regions",
        limit: "about 10 x",
    },
    Budget {
        row: "topology-30",
        description: "the table for a topology of 30 stores",
        limit: "0.5 s",
    },
    Budget { row: "topology-300", description: "the same for 300 stores", limit: "3 s" },
    Budget {
        row: "topology-advice-30",
        description: "that table and its advice, 30 stores",
        limit: "",
    },
    Budget { row: "topology-advice-300", description: "the same for 300 stores", limit: "" },
    Budget {
        row: "topology-page-30",
        description: "the table in the page, 30 stores",
        limit: "0.5 s",
    },
    Budget { row: "topology-page-300", description: "the same for 300 stores", limit: "3 s" },
    Budget {
        row: "topology-live",
        description: "30 stores, from the module's arrival until live",
        limit: "1 s",
    },
    Budget { row: "topology-skip", description: "skipping 30 minutes there", limit: "3 s" },
    Budget {
        row: "topology-page-advice",
        description: "its advice in the page, 300 stores",
        limit: "",
    },
    Budget { row: "repair-6", description: "two of three zones lost, until the repair", limit: "" },
    Budget { row: "repair-30", description: "the same with 30 stores in place of 6", limit: "" },
    Budget { row: "precheck-6", description: "precheck after that loss, 6 stores", limit: "" },
    Budget { row: "precheck-30", description: "the same with 30 stores", limit: "" },
    Budget { row: "share-link-30", description: "Share's renamed link, 30 stores", limit: "" },
    Budget { row: "share-link-300", description: "the same with 300 stores", limit: "" },
    Budget { row: "share-picture-30", description: "its renamed picture, 30 stores", limit: "" },
    Budget { row: "share-picture-300", description: "the same with 300 stores", limit: "" },
    Budget { row: "map-30", description: "a frame of the map of 30 stores, p95", limit: "16 ms" },
    Budget { row: "map-300", description: "the same with 300 stores", limit: "33 ms" },
    Budget { row: "map-regions", description: "the same with 10,000 Regions", limit: "33 ms" },
];

/// Builds the programs, measures them and prints the table. Exceeding a budget is not an error.
pub(crate) fn run(workspace: &Workspace) -> Result<()> {
    page::build(workspace, BuildOptions::RELEASE)?;
    let mut measured = measure_native(workspace)?;
    measured.extend(measure_in_browser(workspace)?);
    let ms = |row: &str| measured.get(row).and_then(|text| text.parse::<f64>().ok());
    if let (Some(native_ms), Some(wasm_ms)) = (ms("native-ms"), ms("wasm-ms")) {
        measured.insert("wasm".to_string(), format!("{:.1} x", wasm_ms / native_ms));
    }
    for page in [sizes::FRONT, sizes::INTRODUCTION] {
        measured.insert(page.to_owned(), sizes::first_picture(workspace, page)?);
    }
    measured.insert("live".to_owned(), sizes::until_live(workspace)?);

    println!("\n{:<44}{:<20}measured", "what", "budget");
    for Budget { row, description: what, limit } in BUDGETS {
        let measured = measured.get(*row).map_or("not measured", String::as_str);
        println!("{what:<44}{limit:<20}{measured}");
    }
    println!();
    lighthouse::run(workspace)
}

/// The native measurements by row, from the examples and the program. One Cargo call builds them
/// all, so that each crate is compiled once.
fn measure_native(workspace: &Workspace) -> Result<BTreeMap<String, String>> {
    let examples =
        [("sim-checks", "bench"), ("diagnosis", "plan_bench"), ("course", "course_bench")];
    let mut cargo = workspace.cargo(&["build", "--release", "--features", "sweep"]);
    cargo.args(["--package", "regionscope", "--bin", "regionscope"]);
    // The page's build has left this bundle, so the program's build script need not make another.
    cargo.env("REGIONSCOPE_BUNDLE", workspace.target().join("bundle"));
    for (package, example) in examples {
        cargo.args(["--package", &format!("regionscope-{package}"), "--example", example]);
    }
    quiet::run(&mut cargo, "compiling the benches")?;

    let mut measured = medians(|| Ok(format!("serve\t{}", measure_serve_startup(workspace)?)))?;
    measured.extend(medians(|| measure_scorm(workspace))?);
    measured.extend(medians(|| measure_talks(workspace))?);
    measured.extend(medians(|| measure_list(workspace))?);
    measured.extend(medians(|| measure_precheck(workspace))?);
    for (_, example) in examples {
        let program = workspace.target().join("release/examples").join(example);
        measured.extend(medians(|| run_bench(&mut workspace.command(&program)))?);
    }
    Ok(measured)
}

/// The rows for `regionscope scorm`, with the built-in course and with the largest own one.
fn measure_scorm(workspace: &Workspace) -> Result<String> {
    let folder = tempfile::tempdir()?;
    let mut course = "regionscope course 1\n".to_owned();
    for number in 0..300 {
        course += &format!(
            "== lesson\nscenario lesson-{number}\ntitle en Lesson {number}\nreleases 8.5.8\n\
             store 1,2,3 tikv\ntable shop.orders\nstep\nstop store 1\n\
             exercise\ntitle en Start it\nrunning 1\nsolution\nstart store 1\n"
        );
    }
    fs::write(folder.path().join("course.txt"), course)?;

    let mut rows = String::new();
    for (row, course_file) in [("scorm", None), ("scorm-300", Some("course.txt"))] {
        let zip = folder.path().join(row);
        let mut command = workspace.command(workspace.target().join("release/regionscope"));
        command.arg("scorm").args(course_file.map(|name| folder.path().join(name)));
        let seconds = time_program(command.arg("--out").arg(&zip))?.as_secs_f64();
        rows += &format!("{row}\t{seconds:.2} s, {} KB\n", fs::metadata(&zip)?.len() / 1_000);
    }
    Ok(rows)
}

/// The rows for `regionscope figure --single-file`, with two stories and with the whole library.
fn measure_talks(workspace: &Workspace) -> Result<String> {
    let mut all_stories = vec!["basics".to_owned()];
    for entry in fs::read_dir(workspace.root().join("crates/scenario/incidents"))? {
        let path = entry?.path();
        all_stories.extend(path.file_stem().map(|id| id.to_string_lossy().into_owned()));
    }
    let two_stories = vec!["basics".to_owned(), "tikv-18440".to_owned()];

    let folder = tempfile::tempdir()?;
    let mut rows = String::new();
    for (row, stories) in [("talk-2", two_stories), ("talk-all", all_stories)] {
        let file = folder.path().join(format!("{row}.html"));
        let mut command = workspace.command(workspace.target().join("release/regionscope"));
        command.arg("figure").args(stories).arg("--single-file");
        let seconds = time_program(command.arg("--out").arg(&file))?.as_secs_f64();
        rows += &format!("{row}\t{seconds:.2} s, {} KB\n", fs::metadata(&file)?.len() / 1_000);
    }
    Ok(rows)
}

/// The row for `regionscope list --tikv`, from its start until it has exited.
fn measure_list(workspace: &Workspace) -> Result<String> {
    let mut command = workspace.command(workspace.target().join("release/regionscope"));
    let time = time_program(command.args(["list", "--tikv", "7.5.6"]))?;
    Ok(format!("list-release\t{} ms", time.as_millis()))
}

/// The rows for `regionscope precheck` with its advice, after two of three zones are lost for good.
fn measure_precheck(workspace: &Workspace) -> Result<String> {
    let folder = tempfile::tempdir()?;
    let mut rows = String::new();
    for stores in [6, 30] {
        let mut scenario = "scenario lost-zones\nreleases 8.5.8\nlocation-labels zone\n".to_owned();
        for (id, zone) in (1..=stores).zip(["a", "b", "c"].into_iter().cycle()) {
            scenario += &format!("store {id} tikv zone {zone}\n");
        }
        scenario += &format!(
            "pd 1 zone a\npd 2 zone b\npd 3 zone c\ntable shop.orders regions {}\n\
             step\nlose machine of zone a\nlose machine of zone b\nwait 1m\n",
            4 * stores
        );
        let file = folder.path().join("lost-zones.scn");
        fs::write(&file, scenario)?;

        let mut command = workspace.command(workspace.target().join("release/regionscope"));
        let stopwatch = Stopwatch::start();
        let output = command.arg("precheck").arg(&file).arg("shop.orders").output()?;
        let seconds = stopwatch.elapsed().as_secs_f64();
        let advice = String::from_utf8_lossy(&output.stdout);
        ensure!(
            advice.contains("remove-failed-stores"),
            "`precheck` advises no recovery: {advice}"
        );
        rows += &format!("precheck-{stores}\t{seconds:.2} s\n");
    }
    Ok(rows)
}

/// The time from starting `regionscope serve` until the last byte of its front page.
fn measure_serve_startup(workspace: &Workspace) -> Result<String> {
    let mut command = workspace.command(workspace.target().join("release/regionscope"));
    command.args(["serve", "--port", "0"]).stdout(Stdio::piped());
    let stopwatch = Stopwatch::start();
    let mut program = command.spawn().context("cannot start the program")?;
    let fetched = fetch_front_page(&mut program);
    let elapsed = stopwatch.elapsed();
    program.kill()?;
    program.wait()?;
    fetched?;
    Ok(format!("{:.2} s", elapsed.as_secs_f64()))
}

/// Reads the address from the first line that the running `serve` prints, and requests `/` there.
fn fetch_front_page(program: &mut Child) -> Result<()> {
    // The pipe stays open, because the program ends if it cannot print its further lines.
    let output = program.stdout.as_mut().context("the program has no output")?;
    let mut line = String::new();
    BufReader::new(output).read_line(&mut line)?;
    let (_, address) = line.split_once("http://").context("`serve` has named no address")?;
    let host = address.trim_end().trim_end_matches('/');

    let mut stream = TcpStream::connect(host)?;
    write!(stream, "GET / HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n")?;
    let mut response = String::new();
    stream.read_to_string(&mut response)?;
    ensure!(response.starts_with("HTTP/1.1 200"), "`serve` has no front page");
    Ok(())
}

/// The measurements of the test `page_bench` in a browser, by row.
fn measure_in_browser(workspace: &Workspace) -> Result<BTreeMap<String, String>> {
    let chromium = Chromium::find_or_install(workspace)?;
    let site = page::copy_for_tests(workspace, Some(Profile::Release))?;
    // Web hosts compress, and the times on a slow network depend on it.
    let server = page::serve_with(&site, 0, |request, response| {
        server::Compressor::default().compress(request, response)
    })?;
    let mut page_bench =
        browser_tests::command(workspace, &chromium, "page_bench", &page::lab_url(&server));
    page_bench.arg("--quiet");
    medians(|| run_bench(&mut page_bench))
}

/// Runs a measuring program, and returns its output. Prints each line as it arrives, because the
/// final table takes half an hour or more, and is lost if a later program fails.
fn run_bench(program: &mut Command) -> Result<String> {
    let mut bench = program.stdout(Stdio::piped()).spawn().context("cannot start a bench")?;
    let mut output = String::new();
    for line in BufReader::new(bench.stdout.take().context("the bench has no output")?).lines() {
        let line = line?;
        println!("   {line}");
        output += &format!("{line}\n");
    }
    ensure!(bench.wait()?.success(), "a bench failed");
    Ok(output)
}

/// Runs `regionscope` to its end, and returns how long that took. Fails if the program fails.
fn time_program(program: &mut Command) -> Result<Duration> {
    let stopwatch = Stopwatch::start();
    workspace::run(program.stdout(Stdio::null()))?;
    Ok(stopwatch.elapsed())
}

/// Calls `measure` [`RUNS`] times for its lines `ROW<tab>MEASURED`, and returns each row's median.
fn medians(mut measure: impl FnMut() -> Result<String>) -> Result<BTreeMap<String, String>> {
    let mut results_by_row: BTreeMap<String, Vec<(f64, String)>> = BTreeMap::new();
    for _ in 0..RUNS {
        for (row, measured) in measure()?.lines().filter_map(|line| line.split_once('\t')) {
            let first_word = measured.split([' ', '%']).next().unwrap_or_default();
            let number = first_word.parse().with_context(|| format!("{row} is {measured:?}"))?;
            results_by_row.entry(row.to_owned()).or_default().push((number, measured.to_owned()));
        }
    }

    let mut medians = BTreeMap::new();
    for (row, mut results) in results_by_row {
        results.sort_by(|(a, _), (b, _)| a.total_cmp(b));
        let (_, median) = results.swap_remove(results.len() / 2);
        medians.insert(row, median);
    }
    Ok(medians)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_row_gets_the_median_of_its_own_numbers() -> Result<()> {
        let mut outputs = vec![
            "click\t100 ms (median 1)\nidle\t8.5%",
            "click\t9 ms (median 2)\nidle\t11.0%",
            "a remark\nclick\t95 ms (median 3)\nidle\t7.0%",
        ];
        let measured = medians(|| Ok(outputs.remove(0).to_owned()))?;
        assert_eq!(measured["click"], "95 ms (median 3)");
        assert_eq!(measured["idle"], "8.5%");
        Ok(())
    }
}
