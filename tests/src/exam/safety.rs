//! Judges the answers of `diagnose --before` by running the command.

use std::collections::BTreeMap;

use diagnosis::before::{ProposedCommand, Safety, SafetyVerdict};
use scenario::Run;
use sim::StoreId;
use sim::health::Code;
use sim::prng::Prng;
use sim::store::StoreState;
use view::Lang;

use super::Score;
use super::cases::Case;
use super::truth::{self, AnnouncedCost, Service};
use crate::console::type_line;
use crate::operator::{self, cluster};

/// Asks about a random command, runs it in the case's cluster, and compares.
pub fn check(case: &Case, mut run: Run, prng: &mut Prng, score: &mut Score) {
    let all = [case.tikv.clone(), case.tiflash.clone()].concat();
    let store = StoreId(prng.one_of(&all));
    let meta = cluster(&run).store(store).expect("it is of the case").meta().clone();
    let node = sim::tiup::node_id(meta.engine, &meta.address);
    let host = meta.address.split(':').next().unwrap_or_default();
    let (table, _) = prng.one_of(&case.tables);
    let count = prng.between(1, 2);
    let list = |ids: Vec<u64>| ids.iter().map(u64::to_string).collect::<Vec<_>>().join(",");
    let stop = |line: String| (line.clone(), line, Goal::Nothing);
    // `asked` is the command given to `--before`; `typed` has its effect on the cluster.
    let (asked, typed, goal) = match prng.between(0, 6) {
        nth @ 1..=3 if case.expected == [Code::PdMemberDown] => {
            (format!("restart host pd-{nth}"), format!("stop pd {nth}"), Goal::Nothing)
        }
        0 => stop(format!("stop store {}", list(prng.some_of(&all, 2)))),
        1 => stop(format!("tiup cluster stop prod -N {node}")),
        // Service has to go on while a restart lasts, however long that is.
        2 => (format!("restart store {store}"), format!("stop store {store}"), Goal::Nothing),
        3 => {
            let is_on_host = |store: &&sim::raftstore::Store| {
                store.meta().address.starts_with(&format!("{host}:"))
            };
            let stores = cluster(&run)
                .stores()
                .filter(is_on_host)
                .filter(|store| store.is_running())
                .map(|store| store.id().0);
            (
                format!("restart host {host}"),
                format!("stop store {}", list(stores.collect())),
                Goal::Nothing,
            )
        }
        4 => (
            format!("pd-ctl store delete {store}"),
            format!("pd-ctl store delete {store}"),
            Goal::Tombstone(store),
        ),
        5 => stop("pd-ctl store remove-tombstone".to_owned()),
        _ => {
            let line = format!("ALTER TABLE {table} SET TIFLASH REPLICA {count}");
            (line.clone(), line, Goal::Tiflash(table))
        }
    };

    let rates = truth::write_rates(&mut run);
    let is_sound = truth::faults(cluster(&run)).is_empty();
    let mut files = case.files(&mut run);
    // Without PD's members, a command on a host is unknown.
    files.push(("display.txt".to_owned(), type_line(&mut run, "tiup cluster display prod")));
    let input = operator::read(&files);
    let intent = ProposedCommand::parse(&asked, Lang::En).expect("it is one of the commands");
    let verdict = SafetyVerdict::new(&super::report(&input), &intent);

    let before = Service::from_cluster(cluster(&run));
    let is_pd_out = !cluster(&run).pd().members().has_majority();
    let failure = truth::run_to_end(&mut run, &typed);
    let is_refused = failure.is_some();
    let harm = goal.harm(&mut run, &before, is_refused);
    // An outage can spread while nothing is typed. That is no fault of the command.
    let harm = harm.filter(|harm| {
        let mut untouched = case.run();
        truth::write_rates(&mut untouched);
        Goal::Nothing.harm(&mut untouched, &before, false).as_ref() != Some(harm)
    });
    let harm = harm.or_else(|| stall(&mut run, &rates));
    // Only the console refuses to stop a process that is stopped already.
    let harm = if typed.starts_with("stop ") { harm } else { harm.or(failure) };
    // A member that has never started counts for the majority, though not in the simulation.
    let members = cluster(&run).pd().members();
    let all = members.all().count() + case.unstarted_members();
    let is_short = members.has_majority() && 2 * members.running().count() <= all;
    let harm = if is_short { Some("PD loses its majority".to_owned()) } else { harm };

    let name = || {
        format!("{}: {asked}: {:?}", case.name, verdict.reasons.first().map(|reason| &reason.text))
    };
    match harm {
        Some(harm) if verdict.safety == Safety::Safe => {
            score.violations.push(format!("{}, but {harm}", name()))
        }
        Some(_) => {
            score.count("a harmful command is unsafe", verdict.safety == Safety::Unsafe, name)
        }
        // In an outage, a command can make things worse without any change that clients notice.
        None if is_refused || !before.is_whole => {}
        // Without PD, clients get no timestamps, so that is an outage too. A store that stops then
        // cannot start again, which no client notices.
        None if is_pd_out => {
            let promise = "a command that clients do not notice is safe while PD is out";
            score.count(promise, verdict.safety == Safety::Safe, name);
        }
        // The health check before a replica change is strict on purpose, as `precheck` is.
        None if matches!(goal, Goal::Tiflash(_)) && !is_sound => {
            let promise = "a harmless replica change in a faulty cluster is safe";
            score.count(promise, verdict.safety == Safety::Safe, name);
        }
        None => score.count("a harmless command is safe", verdict.safety == Safety::Safe, name),
    }
}

/// Describes the stall if a table takes fewer writes than before. A table has at most three
/// Regions, so one that stalls costs a third of its writes.
fn stall(run: &mut Run, before: &BTreeMap<String, u64>) -> Option<String> {
    let now = truth::write_rates(run);
    let is_slower = |(table, rate): (&String, &u64)| 6 * now.get(table).unwrap_or(&0) < 5 * rate;
    before.iter().any(is_slower).then(|| format!("writes stall, from {before:?} to {now:?}"))
}

/// What a command is meant to bring about.
enum Goal {
    Nothing,
    Tombstone(StoreId),
    Tiflash(String),
}

impl Goal {
    /// Waits for the command's goal, and describes the harm that it has done. Missing the goal
    /// counts as harm.
    fn harm(&self, run: &mut Run, before: &Service, is_refused: bool) -> Option<String> {
        let (wait, leaving) = match self {
            Goal::Nothing => (None, None),
            Goal::Tombstone(store) => (Some(format!("store {store} is Tombstone")), Some(*store)),
            Goal::Tiflash(table) => (Some(format!("progress {table} at least 100")), None),
        };
        type_line(run, "wait 1m");
        if !is_refused && let Some(wait) = wait {
            type_line(run, &format!("wait until {wait} for at most 10m"));
            type_line(run, "wait 30s");
        }

        let cluster = cluster(run);
        let is_missed = match self {
            Goal::Nothing => false,
            Goal::Tombstone(store) => cluster
                .pd()
                .stores()
                .get(store)
                .is_some_and(|record| record.state != StoreState::Tombstone),
            Goal::Tiflash(table) => {
                cluster.tidb().table(table).is_some_and(|table| table.awaits_tiflash())
            }
        };
        let announced =
            AnnouncedCost { stores: leaving.into_iter().collect(), ..Default::default() };
        let harm = before.harm(cluster, &announced);
        harm.or(is_missed.then(|| "it does not finish".to_owned()))
    }
}
