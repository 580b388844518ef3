//! A real cluster in the simulation: as the start of a search, as a run file for the lab, or as one
//! with a cure to play in the playground.
//!
//! Run files should be made from the reports of masked snapshots, since a link can share a run.

mod cures;
mod state;

use diagnosis::Report;
use diagnosis::report::sheet::advice;
use scenario::{Request, Saved, Scenario};
use sim::health::quorum::{self, Standing};
use sim::region::{Peer, PeerRole, Region};
use sim::{Command, Release, Setup, StoreId};
use text::{Lang, text};

pub use cures::CureId;

/// The most Regions that a run has. Of a larger cluster, the lab gets the affected ones: those that
/// have lost their majority; or, without any, those that have lost a member.
const MOST_REGIONS: usize = 20_000;

/// The cluster in its own release and the latest, with the recovery and the return of stores as
/// steps to try. `None` if the lab cannot show it.
pub fn cluster(report: &Report<'_>) -> Option<String> {
    let Report { input, plan, lang, .. } = report;
    let all = input.with_ranges();
    let least = match (MOST_REGIONS < all.len(), plan.regions.lost(), plan.regions.degraded) {
        (true, 1.., _) => Standing::MajorityLost,
        (true, 0, 1..) => Standing::Degraded,
        (true, 0, 0) | (false, _, _) => Standing::Untouched,
    };
    let is_failed = |store| !plan.recovery.is_alive(store);
    let is_shown = |region: &&Region| least <= quorum::standing(region, is_failed).0;
    let regions: Vec<&Region> = all.iter().filter(is_shown).take(MOST_REGIONS).collect();
    let releases = match diagnosis::releases(input)[..] {
        [own, latest, ..] => [own, latest],
        [only] => [Release::V8_5_2, only],
        [] => [Release::V8_5_2, Release::V8_5_8],
    };
    let mut steps = first_step(report, &plan.failed);
    let recovery = advice::recovery(report).filter(|cure| !cure.gives_up.is_empty());
    let starts = diagnosis::sets(input, plan).iter();
    for set in starts.filter(|set| set.iter().all(|id| input.stores.contains_key(id))) {
        let title = text!(*lang, "live-start", stores = ids(set));
        let wait = "wait until all regions led for at most 10m".to_owned();
        steps += &step("optional step", &title, "", *lang);
        steps += &[format!("start store {}", ids(set)), wait].map(indented).concat();
    }
    if let Some(lines) = recovery.and_then(|cure| cures::lines(report, &cure)) {
        steps += &step("optional step", lang.text("live-recover"), "", *lang);
        steps.extend(lines.into_iter().map(indented));
    }
    run(report, &regions, &releases, &steps)
}

/// All Regions of the cluster, unchecked and however many, and the commands that bring about the
/// rest of its state. `None` if the files lack something that a scenario needs.
pub fn start(report: &Report<'_>) -> Option<(Setup, Vec<Command>)> {
    let input = report.input;
    if !input.is_complete() || input.without_range != 0 || input.has_keyspaces {
        return None;
    }
    let mut setup = state::setup(report, &Vec::from_iter(input.with_ranges()));
    for store in &mut setup.stores {
        store.running &= !report.plan.failed.contains(&store.meta.id);
    }
    let command = |line: &String| {
        let Ok(Request::Command(command)) = scenario::parse(line) else { return None };
        Some(command)
    };
    Some((setup, state::commands(report).iter().map(command).collect::<Option<_>>()?))
}

/// The cluster in its own release at the moment of the files. The next step is the cure with this
/// ID. `None` unless it [`can_play`].
pub fn cure(report: &Report<'_>, id: &str) -> Option<String> {
    let Report { input, plan, lang, .. } = report;
    let id = CureId::all(report).into_iter().find(|known| known.to_string() == id)?;
    let cure = id.cure(report).filter(|_| can_play(report, id))?;
    let stopped = [&plan.failed[..], &plan.assumed_to_return].concat();
    let mut steps = first_step(report, &stopped);
    steps += &step("step", lang.text("live-cure"), lang.text("live-cure-text"), *lang);
    steps.extend(cures::lines(report, &cure)?.into_iter().map(indented));
    // PD and the leaders need some heartbeats to see what a command has changed.
    steps += &indented("wait 2m".to_owned());
    let regions: Vec<&Region> = input.with_ranges().iter().collect();
    run(report, &regions, &diagnosis::releases(input)[..1], &steps)
}

/// Whether a run can have the whole cluster, the fault that this cure is for, and all its steps.
pub fn can_play(report: &Report<'_>, id: CureId) -> bool {
    let input = report.input;
    input.regions.len() <= MOST_REGIONS
        && state::is_reproducible(report)
        && id.cure(report).is_some_and(|cure| {
            cures::has_its_fault(report, id, &cure) && cures::lines(report, &cure).is_some()
        })
}

/// The run file, which ends where the first step does.
fn run(
    report: &Report<'_>,
    regions: &[&Region],
    releases: &[Release],
    steps: &str,
) -> Option<String> {
    let (lang, tag) = (report.lang, tag(report.lang));
    let (shown, count) = (regions.len(), report.input.regions.len());
    let is_part = shown < report.input.with_ranges().len();
    let names: Vec<&str> = releases.iter().map(|release| release.name()).collect();
    let head = [
        "scenario my-cluster".to_owned(),
        format!(
            "title {tag} {}",
            lang.text(if is_part { "live-title-part" } else { "live-title" })
        ),
        format!("opening {tag} {}", text!(lang, "live-opening", shown, count)),
        "end 24h".to_owned(),
        format!("releases {}", names.join(" ")),
        // The cluster is replaced below.
        "store 1 tikv".to_owned(),
    ];
    let mut scenario = Scenario::parse("my-cluster", &(head.join("\n") + "\n" + steps)).ok()?;
    scenario.setup = state::setup(report, regions);
    let clusters = names.iter().map(|name| format!("cluster {name}"));
    let record = clusters.chain(["at 0s step 1".to_owned(), "until 1m".to_owned()]);
    let file = format!("{scenario}\nrun\n{}", record.map(indented).collect::<String>());
    Saved::from_file("my-cluster", &file).ok()?;
    Some(file)
}

/// The step that brings about the state in the files. The stores begin alive and are stopped, so
/// that PD has heard of each Region.
fn first_step(report: &Report<'_>, stopped: &[StoreId]) -> String {
    let lang = report.lang;
    let has_record = |store: &StoreId| report.input.stores.contains_key(store);
    let stopped: Vec<StoreId> = stopped.iter().copied().filter(has_record).collect();
    let title = match stopped.is_empty() {
        true => text!(lang, "live-state"),
        false => text!(lang, "live-failure", stores = ids(&stopped)),
    };
    let mut lines = state::commands(report);
    lines.extend((!stopped.is_empty()).then(|| format!("stop store {}", ids(&stopped))));
    lines.push("wait 1m".to_owned());
    let lines: String = lines.into_iter().map(indented).collect();
    step("step", &title, &explained(report), lang) + lines.as_str()
}

/// The text of the first step.
fn explained(report: &Report<'_>) -> String {
    let Report { input, plan, lang, .. } = report;
    let is_gone =
        |region: &&Region| region.peers.iter().all(|it| !plan.recovery.is_alive(it.store));
    let gone = input.with_ranges().iter().filter(is_gone).count();
    let lost = plan.regions.lost();
    let changes =
        |peer: &Peer| matches!(peer.role, PeerRole::IncomingVoter | PeerRole::DemotingVoter);
    let has_changes = input.with_ranges().iter().any(|region| region.peers.iter().any(changes));
    let sentences = [
        (0 < lost + plan.regions.degraded).then(|| text!(*lang, "live-red")),
        (0 < lost).then(|| text!(*lang, "live-no-leader", count = lost)),
        (0 < gone).then(|| text!(*lang, "live-no-replica", count = gone)),
        has_changes.then(|| text!(*lang, "live-changes")),
        Some(text!(*lang, "live-masked")),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// The head of a step.
fn step(kind: &str, title: &str, text: &str, lang: Lang) -> String {
    let tag = tag(lang);
    let text = if text.is_empty() { String::new() } else { format!("text {tag} {text}\n") };
    format!("{kind}\ntitle {tag} {title}\n{text}")
}

fn indented(line: String) -> String {
    format!("    {line}\n")
}

fn ids(stores: &[StoreId]) -> String {
    stores.iter().map(StoreId::to_string).collect::<Vec<_>>().join(",")
}

/// The name of a language in scenario files.
fn tag(lang: Lang) -> &'static str {
    match lang {
        Lang::En => "en",
        Lang::Zh => "zh",
    }
}
