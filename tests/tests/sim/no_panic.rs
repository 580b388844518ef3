//! No sequence of commands panics: random sessions from the whole grammar, in every release, with
//! the answers and projections that the console and the lab make of them.
//!
//! `no_panic/sessions.txt` describes the sessions. `.ci/run` plays a sample; the crate `seeds` says
//! how to choose others. Each distinct panic is reported, shortened.

mod generator;
mod session;

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::panic::{self, AssertUnwindSafe};
use std::sync::Once;

use explore::shrink::minimize;
use sim::event::RecoveryStage;
use sim::store::StoreStatus;
use sim::{Cluster, Release};

use generator::{Generator, Rules};
use session::{Session, Start};

/// The size of the whole sweep.
const SEEDS: u64 = 100;

/// Each file of `no_panic/found` is a session as the search reports it.
#[test]
fn sessions_that_once_panicked_are_accepted() -> anyhow::Result<()> {
    let files = tests::project::files("tests/tests/sim/no_panic/found", ".txt")?;
    assert!(!files.is_empty());
    for file in files {
        let (head, lines) = file.text.split_once("\n\n").expect("an empty line ends the cluster");
        let [release, seed, cluster] = head.splitn(3, '\n').collect::<Vec<_>>()[..] else {
            panic!("{} lacks its release or seed", file.path);
        };
        let release = Release::from_name(release.trim_start_matches("# TiKV ")).expect("a release");
        let seed = seed.trim_start_matches("seed ").parse()?;
        let mut session = Session::new(&Start { cluster: cluster.to_owned(), release, seed });
        for line in lines.lines() {
            assert!(session.play(line), "{}: {line}", file.path);
        }
    }
    Ok(())
}

#[test]
fn a_planted_panic_is_caught_and_shortened() {
    let play = |lines: &[String]| {
        let has = |wanted: &str| lines.iter().any(|line| line == wanted);
        assert!(!(has("3") && has("17")), "planted");
        assert!(!has("3"), "another panic, which must not replace the first");
    };
    let lines: Vec<String> = (0..30).map(|line| line.to_string()).collect();
    let found = caught(|| play(&lines)).expect("it panics");
    assert_eq!(found.message, "planted");
    assert_eq!(shortened(lines, &found, play), ["3", "17"]);
}

/// Plays a session while it is drawn, since lines name the stores and Regions of the moment.
fn explore(
    start: &Start,
    mut generator: Generator<'_>,
    lines: &mut Vec<String>,
    reached: &mut BTreeSet<String>,
) {
    let mut session = Session::new(start);
    reached.insert(format!("release {}", start.release.name()));
    while let Some((row, line)) = generator.next_line(session.cluster()) {
        reached.extend(states(session.cluster()));
        lines.push(line.clone());
        let outcome = if session.play(&line) { "accepted" } else { "refused" };
        reached.extend(row.map(|row| format!("{outcome} {}", row.usage())));
    }
}

fn replay(start: &Start, lines: &[String]) {
    let mut session = Session::new(start);
    for line in lines {
        session.play(line);
    }
}

/// The states in which the next line finds PD and the stores.
fn states(cluster: &Cluster) -> Vec<String> {
    let pd = cluster.pd();
    let mut states = vec![
        pd.unavailable_reason().map_or("PD Serving".to_owned(), |fault| format!("PD {fault:?}")),
        format!("recovery {}", pd.recovery().stage().name()),
    ];
    for store in cluster.stores() {
        let record = pd.stores().get(&store.id());
        let status = record.map_or("unknown", |record| record.status(cluster.now()).name());
        let process = match store.is_running() {
            true if cluster.is_paused(store.id()) => "paused",
            true => "running",
            false if store.has_lost_disk() => "wiped",
            false => "stopped",
        };
        states.push(format!("store {status}, {process}"));
    }
    states
}

/// Every row of the grammar, release, state of PD, stage of a recovery, and state of a store.
fn required() -> impl Iterator<Item = String> {
    let rows = commands::all_syntaxes().map(|row| match row.help {
        // PD refuses it whenever placement rules are enabled.
        "command-transfer-region" => format!("refused {}", row.usage()),
        _ => format!("accepted {}", row.usage()),
    });
    let releases = Release::ALL.map(|release| format!("release {}", release.name()));
    let pd = ["Serving", "NoLeader", "Stopped", "NotBootstrapped", "OtherCluster"];
    let stages = RecoveryStage::ALL.map(|stage| format!("recovery {}", stage.name()));
    let statuses = StoreStatus::ALL.map(StoreStatus::name).into_iter().chain(["unknown"]);
    let stores = statuses.flat_map(|status| {
        ["running", "paused", "stopped", "wiped"]
            .map(|process| format!("store {status}, {process}"))
    });
    rows.chain(releases).chain(pd.map(|state| format!("PD {state}"))).chain(stages).chain(stores)
}

struct Panic {
    place: String,
    message: String,
}

/// Catches a panic with its place in the source. The hook is shared by all tests, so it passes on
/// the panics of other threads.
fn caught(attempt: impl FnOnce()) -> Option<Panic> {
    thread_local! {
        static IS_CATCHING: Cell<bool> = const { Cell::new(false) };
        static CAUGHT: Cell<Option<Panic>> = const { Cell::new(None) };
    }
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let previous = panic::take_hook();
        panic::set_hook(Box::new(move |info| match IS_CATCHING.get() {
            true => CAUGHT.set(Some(Panic {
                place: info.location().map(ToString::to_string).unwrap_or_default(),
                message: info.payload_as_str().unwrap_or_default().to_owned(),
            })),
            false => previous(info),
        }));
    });
    IS_CATCHING.set(true);
    let result = panic::catch_unwind(AssertUnwindSafe(attempt));
    IS_CATCHING.set(false);
    result.err().map(|_| CAUGHT.take().expect("the hook has seen the panic"))
}

/// Removes ever smaller runs of lines while the panic stays at the same place.
fn shortened(mut lines: Vec<String>, found: &Panic, play: impl Fn(&[String])) -> Vec<String> {
    minimize(&mut lines, |fewer| {
        caught(|| play(fewer)).is_some_and(|again| again.place == found.place)
    });
    lines
}

mod random {
    use super::*;

    #[test]
    fn random_sessions_do_not_panic() {
        let rules = Rules::read();
        let seeds = seeds::sample(20, SEEDS);
        let mut reached = BTreeSet::new();
        let mut panics: BTreeMap<String, (Vec<u64>, String)> = BTreeMap::new();
        for seed in seeds.clone() {
            let mut generator = Generator::new(&rules, seed);
            let release = Release::ALL[seed as usize % Release::ALL.len()];
            let start = Start { cluster: generator.cluster(), release, seed };
            let mut lines = Vec::new();
            let Some(found) = caught(|| explore(&start, generator, &mut lines, &mut reached))
            else {
                continue;
            };
            let (seeds, _) = panics.entry(found.place.clone()).or_insert_with(|| {
                let lines = shortened(lines, &found, |lines| replay(&start, lines));
                (Vec::new(), format!("{}\n{start}\n\n{}", found.message, lines.join("\n")))
            });
            seeds.push(seed);
        }
        let report =
            panics.iter().map(|(at, (seeds, how))| format!("\n{at}, seeds {seeds:?}: {how}\n"));
        assert!(panics.is_empty(), "{}", report.collect::<String>());

        // Another range may be too short to reach everything.
        if seeds::include_all(&seeds, SEEDS) {
            let missing: Vec<String> = required().filter(|fact| !reached.contains(fact)).collect();
            assert!(missing.is_empty(), "the sessions never reached: {missing:#?}");
        }
    }
}
