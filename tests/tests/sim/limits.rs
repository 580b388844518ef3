//! The limits of a run, and the page that lists all limits. `crates/cli/tests/program/limits.rs`
//! tests the refusals through the program.

use explore::dial::ends_well;
use scenario::{
    ClusterConfig, ClusterTarget, ConsoleOutcome, Run, RunLimit, SavedRun, Scenario, parse,
};
use sim::limits::{Limit, MAX_HISTORY_BYTES, MAX_ID, MAX_RUN_MS};
use sim::{Millis, Refusal, Release};
use tests::console::type_line;
use tests::project;
use view::Lang;

fn run_of(text: &str) -> Run {
    let scenario = Scenario::parse("limits.scn", text).expect("it is within the limits");
    Run::from_releases(scenario, &[Release::V8_5_8], None).expect("the reader has checked it")
}

fn issue(run: &mut Run, line: &str) {
    run.issue(parse(line).expect("it is a command"), ClusterTarget::All);
}

/// Stopped stores hold 4,190,000 entries, a little less than the limit. The table's Region has a
/// stopped member, so its log is not compacted.
fn nearly_full_cluster() -> String {
    let mut text = "scenario full\nstore 1,2 tikv\nstore 3 tikv stopped\ntable a.b\n\
        region 10 table a.b rows .. leader 1 voters 1 2 3\n"
        .to_owned();
    for nth in 10..4_200 {
        text += &format!("region {nth}0 keys {nth:04}..{:04} voters 3 ahead 1000@3\n", nth + 1);
    }
    text
}

fn nearly_full() -> Run {
    let mut run = run_of(&nearly_full_cluster());
    issue(&mut run, "load a.b 1000/s");
    run
}

/// A row of the page names a constant and its file, and its value begins the second cell.
#[test]
fn the_page_states_the_constants() {
    let read = |path: &str| std::fs::read_to_string(project::root().join(path)).expect(path);
    let page = read("docs/limits.md");
    for row in page.lines().filter(|line| line.starts_with('|') && !line.starts_with("|---")) {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        if cells[2] == "Limit" {
            continue;
        }
        let link = cells[3].trim_start_matches("[`").trim_end_matches(')');
        let (name, path) = link.split_once("`](../").expect(row);
        let source = read(path);
        let (_, definition) = source.split_once(&format!("const {name}: ")).expect(row);
        let expression = definition.split(['=', ';']).nth(1).expect(row);
        let mut words = cells[2].split(' ');
        let stated = value(&words.next().expect(row).replace(',', ""));
        let unit = match words.next() {
            Some("MiB") if !name.ends_with("_MIB") => 1 << 20,
            Some("GiB") => 1 << 30,
            Some("days") => sim::ids::DAY,
            Some(_) | None => 1,
        };
        assert_eq!(stated * unit, value(expression), "{row}");
    }
    for module in project::files("crates", "limits.rs").expect("they are part of the project") {
        for rest in module.text.split("pub const MAX_").skip(1) {
            let name = rest.split(':').next().unwrap_or_default();
            assert!(page.contains(&format!("[`MAX_{name}`]")), "the page lacks MAX_{name}");
        }
    }
}

/// Evaluates the definition of a constant. Some are private, or in crates that need a browser.
fn value(expression: &str) -> u64 {
    if let Some((left, right)) = expression.split_once("<<") {
        return value(left) << value(right);
    }
    let factor = |factor: &str| match factor.trim() {
        "DAY" => sim::ids::DAY,
        "u32::MAX as u64" => u32::MAX.into(),
        "i64::MAX.cast_unsigned()" => i64::MAX.cast_unsigned(),
        number => number.replace('_', "").parse().expect(expression),
    };
    expression.split('*').map(factor).product()
}

#[test]
fn the_largest_store_id_leads_to_no_id_that_cannot_be_read() {
    let text = format!("scenario large\nstore 1,2,{} tikv\ntable a.b\n", MAX_ID);
    let scenario = Scenario::parse("large.scn", &text).expect("it is within the limits");
    let saved = Scenario::parse("saved.scn", &scenario.to_string()).expect("it opens");
    assert_eq!(saved.setup, scenario.setup);
    let tables = format!("scenario large\nstore 1 tikv\ntable {} a.b\ntable a.c\n", MAX_ID);
    assert!(Scenario::parse("tables.scn", &tables).is_err());

    let mut run = Run::at_exercise_start(scenario);
    type_line(&mut run, "echo 'tikv_servers: [{host: new-1}]' > new.yml");
    let answer = type_line(&mut run, "tiup cluster scale-out prod new.yml");
    assert_eq!(answer, Refusal::Limit(Limit::Ids).to_string());
}

mod slow {
    use super::*;

    #[test]
    fn a_run_stops_at_the_time_limit_and_can_be_read_again() {
        let text = include_str!("../../limits/day-31.scn");
        let saved = SavedRun::from_file("day-31.scn", text).expect("it ends at the limit");
        let record = saved.record.truncated(Millis(MAX_RUN_MS - 500));
        let mut run = Run::replay(saved.scenario.clone(), &record).expect("it fits");
        assert_eq!(run.limit(), None);

        issue(&mut run, "wait 1h");
        issue(&mut run, "wait 2h");
        run.finish_script();
        let end = Millis(MAX_RUN_MS);
        assert_eq!((run.now(), run.limit(), run.is_idle()), (end, Some(RunLimit::Time), true));
        assert_eq!(run.issued()[0].outcomes, [Some(ConsoleOutcome::NotReached(end))]);
        assert!(Lang::ALL.iter().all(|lang| RunLimit::Time.text(*lang).contains("31")));

        assert_eq!(type_line(&mut run, "start store 1"), "ok");
        run.advance(end.after(1_000));
        run.advance_bounded(end.after(1_000), &mut 100);
        assert!(!run.advance_to_event(end.after(1_000)));
        assert_eq!(run.now(), end);

        let saved = SavedRun { record: run.record().clone(), ..saved };
        let opened =
            SavedRun::from_file("saved.scn", &saved.to_file()).expect("it is within the limit");
        assert_eq!(opened.record, saved.record);
    }

    #[test]
    fn a_run_stops_at_the_history_limit_however_it_is_sliced() {
        let goal = Millis(60_000);
        let outcome = |run: Run| {
            let cluster = &run.clusters()[0].cluster;
            assert_eq!(run.limit(), Some(RunLimit::History));
            let just_above = MAX_HISTORY_BYTES..MAX_HISTORY_BYTES / 100 * 101;
            assert!(just_above.contains(&cluster.history_bytes()), "{}", cluster.history_bytes());
            assert!((Millis(1_000)..goal).contains(&run.now()), "{:?}", run.now());
            (run.now(), cluster.fingerprint())
        };
        let mut run = nearly_full();
        run.advance(goal);
        let whole = outcome(run);

        let mut run = nearly_full();
        while run.now() < goal && run.limit().is_none() {
            run.advance_bounded(goal, &mut 2);
        }
        assert_eq!(outcome(run), whole);
    }

    /// The table is still writable when the run stops, so its mark would be a good one.
    #[test]
    fn a_dials_run_that_stops_at_a_limit_gets_no_mark() {
        let text = nearly_full_cluster()
            + "dial PAUSE from 1s 1m story 1s\ndial label en Pause\ndial say en Never.\n\
               dial ends well if writable a.b\nstep\n    load a.b 1000/s\n    wait {PAUSE}\n";
        let story = Scenario::parse("limits.scn", &text).expect("it is within the limits");
        let dial = story.dial.as_deref().expect("it has a dial");
        let clusters = [ClusterConfig::from_release(Release::V8_5_8)];
        let marks = ends_well(dial, &dial.scenario_at(1, &story), &clusters, 1);
        assert_eq!(marks, Err(RunLimit::History));
    }

    #[test]
    fn delayed_messages_count_as_history() {
        let history = |fault: &str| {
            let mut run = run_of("scenario small\nstore 1,2,3 tikv\ntable a.b\n");
            for line in ["load all 1/s", "wait 5s", fault, "wait 1m"] {
                type_line(&mut run, line);
            }
            run.clusters()[0].cluster.history_bytes()
        };
        assert!(2 * history("drop 1,2 -> 3") < history("delay 1,2 -> 3 1d"));
    }

    #[test]
    fn large_clusters_are_within_the_limits() {
        let ids =
            |from: u64, to: u64| (from..=to).map(|id| id.to_string()).collect::<Vec<_>>().join(",");
        let stores = format!("store {} tikv\nstore {} tiflash", ids(1, 100), ids(101, 104));
        for (replicas, table, regions) in [(7, "tiflash 3 regions 19999", 20_002), (100, "", 3)] {
            let text =
                format!("scenario large\nmax-replicas {replicas}\n{stores}\ntable a.b {table}\n");
            let scenario = Scenario::parse("large.scn", &text).expect("it is within the limits");
            assert_eq!(scenario.setup.regions.len(), regions);
        }
    }
}
