//! Recreates a real cluster in the simulation, from the [`Report`] on its pd-ctl output files.
//!
//! [`initial_state`] gives the initial state for a search, [`lab_run_file`] a run file for the lab,
//! [`cure_run_file`] one that plays a cure (a recommended repair) in the playground, and
//! [`failure_run_file`] one that offers a failure there. A run file is a scenario followed by the
//! record of how far to play it. [`topology_scenario`] makes a scenario of a topology instead.
//!
//! A link can share a run. So run files should be made from the reports of masked snapshots, unless
//! the user asks for [`KeptNames`].

mod cures;
mod failure;
mod names;
mod sample;
mod state;
mod topology;

use diagnosis::Report;
use diagnosis::report::plan_report::advice;
use scenario::{Request, SavedRun, Scenario};
use sim::health::quorum::{self, QuorumState};
use sim::region::{Peer, PeerRole, Region};
use sim::{Command, Release, Setup, StoreId};
use text::{Lang, text};

pub use cures::CureId;
pub use failure::failure_run_file;
pub use names::KeptNames;
pub use topology::topology_scenario;

/// The ID of a scenario that tells the story of a real cluster.
const LAB_ID: &str = "my-cluster";

/// The limit on Regions in a run. For a larger cluster, the lab gets only the affected ones.
const MAX_REGIONS: usize = 20_000;

/// The run file that compares the cluster in its own release and the latest. Optional steps bring
/// back stores or run the unsafe recovery. `None` if the lab cannot show the cluster.
pub fn lab_run_file(report: &Report<'_>, names: &KeptNames) -> Option<String> {
    let Report { snapshot: input, plan, lang, .. } = report;
    let regions = regions_for_lab(report);
    // The lab always compares two releases, even if the cluster's own is the latest or unknown.
    let releases = match diagnosis::releases_to_simulate(input)[..] {
        [current, latest, ..] => [current, latest],
        [only] => [Release::V8_5_2, only],
        [] => [Release::V8_5_2, Release::latest()],
    };
    let mut steps = first_step(report, &plan.failed, names);

    // One step for each set of failed stores that is worth starting again.
    let store_sets = diagnosis::bring_back_sets(input, plan).iter();
    for set in store_sets.filter(|set| set.iter().all(|id| input.stores.contains_key(id))) {
        let title = text!(*lang, "live-start", stores = store_list(set));
        let wait = "wait until all regions led for at most 10m".to_owned();
        steps += &step_header("optional step", &title, "", *lang);
        steps += &[format!("start store {}", store_list(set)), wait].map(indented).concat();
    }

    if let Some(recovery) = advice::recovery_cure(report)
        && !recovery.gives_up.is_empty()
        && let Some(lines) = cures::scenario_lines(report, &recovery, names)
    {
        steps += &step_header("optional step", lang.text("live-recover"), "", *lang);
        steps.extend(lines.into_iter().map(indented));
    }
    run_file(report, LAB_ID, state::setup(report, &regions, names), &releases, &steps)
}

/// All Regions, if they fit into a run. Otherwise, as many as fit of the worst affected: those that
/// have lost their majority or, if there are none, those that have lost a peer.
fn regions_for_lab<'a>(report: &'a Report<'_>) -> Vec<&'a Region> {
    let Report { snapshot: input, plan, .. } = report;
    let all = input.regions_with_ranges();
    let is_too_large = all.len() > MAX_REGIONS;
    let mildest_shown = if is_too_large && plan.regions.lost() > 0 {
        QuorumState::MajorityLost
    } else if is_too_large && plan.regions.degraded > 0 {
        QuorumState::Degraded
    } else {
        QuorumState::Untouched
    };

    let is_failed = |store| !plan.recovery.is_alive(store);
    let is_shown = |region: &&Region| {
        let (quorum_state, ..) = quorum::quorum_state(region, is_failed);
        quorum_state >= mildest_shown
    };
    all.iter().filter(is_shown).take(MAX_REGIONS).collect()
}

/// The initial state for a search: a setup with all Regions, neither validated nor limited in size,
/// and the commands that recreate the rest of the state. `None` if a scenario cannot describe it.
pub fn initial_state(report: &Report<'_>) -> Option<(Setup, Vec<Command>)> {
    let input = report.snapshot;
    if !input.is_complete() || input.rangeless_region_count != 0 || input.has_keyspaces {
        return None;
    }
    let regions: Vec<&Region> = input.regions_with_ranges().iter().collect();
    let mut setup = state::setup(report, &regions, &KeptNames::default());
    for store in &mut setup.stores {
        store.running &= !report.plan.failed.contains(&store.meta.id);
    }

    let mut commands = Vec::new();
    for line in state::commands(report) {
        let Ok(Request::Command(command)) = scenario::parse(&line) else { return None };
        commands.push(command);
    }
    Some((setup, commands))
}

/// The run file that opens the cluster in its own release, in the state of the files, with the cure
/// `id` as the next step. `None` if there is no such cure, or [`can_play`] rejects it.
pub fn cure_run_file(report: &Report<'_>, id: &str) -> Option<String> {
    let Report { snapshot: input, plan, lang, .. } = report;
    let id = CureId::all(report).into_iter().find(|known| known.to_string() == id)?;
    let cure = id.cure(report)?;
    if !can_play(report, id) {
        return None;
    }

    let stopped = [&plan.failed[..], &plan.assumed_to_return].concat();
    let names = &KeptNames::default();
    let mut steps = first_step(report, &stopped, names);
    steps += &step_header("step", lang.text("live-cure"), lang.text("live-cure-text"), *lang);
    steps.extend(cures::scenario_lines(report, &cure, names)?.into_iter().map(indented));
    // PD and the leaders need some heartbeats to see what a command has changed.
    steps += &indented("wait 2m".to_owned());

    let regions: Vec<&Region> = input.regions_with_ranges().iter().collect();
    let setup = state::setup(report, &regions, names);
    run_file(report, LAB_ID, setup, &diagnosis::releases_to_simulate(input)[..1], &steps)
}

/// Whether the simulation can reproduce the whole cluster, the fault that this cure repairs, and
/// all of the cure's steps.
pub fn can_play(report: &Report<'_>, id: CureId) -> bool {
    let input = report.snapshot;
    input.regions.len() <= MAX_REGIONS
        && state::is_reproducible(report)
        && id.cure(report).is_some_and(|cure| {
            cures::is_fault_reproduced(report, id, &cure)
                && cures::scenario_lines(report, &cure, &KeptNames::default()).is_some()
        })
}

/// Assembles the run file from a scenario header, the cluster of `setup`, and `steps` in
/// scenario syntax. The run opens after the first step. `None` if the result does not parse.
fn run_file(
    report: &Report<'_>,
    id: &str,
    setup: Setup,
    releases: &[Release],
    steps: &str,
) -> Option<String> {
    let lang = report.lang;
    let tag = language_tag(lang);
    let shown = setup.regions.len();
    let count = report.snapshot.regions.len();
    let is_partial = shown < report.snapshot.regions_with_ranges().len();
    let names: Vec<&str> = releases.iter().map(|release| release.name()).collect();

    let head = [
        format!("scenario {id}"),
        format!(
            "title {tag} {}",
            lang.text(if is_partial { "live-title-part" } else { "live-title" })
        ),
        format!("opening {tag} {}", text!(lang, "live-opening", shown, count)),
        "end 24h".to_owned(),
        format!("releases {}", names.join(" ")),
        // A placeholder that lets the header parse. The real setup replaces it below.
        "store 1 tikv".to_owned(),
    ];
    let mut scenario = Scenario::parse(id, &(head.join("\n") + "\n" + steps)).ok()?;
    scenario.versions.extend(report.snapshot.version().and_then(Release::later_patch));
    if setup.names_hosts {
        let name = report.snapshot.cluster_name.clone();
        scenario.cluster_name = name.filter(|name| commands::is_plain_name(name));
        let node_ids = report.snapshot.topology.nodes.keys();
        let hosts = node_ids.map(|id| sim::location::host_and_port(id).0);
        scenario.other_hosts = names::other_hosts(&setup, hosts);
    }
    scenario.setup = setup;

    let clusters = names.iter().map(|name| format!("cluster {name}"));
    let record = clusters.chain(["at 0s step 1".to_owned(), "until 1m".to_owned()]);
    let file = format!("{scenario}\nrun\n{}", record.map(indented).collect::<String>());
    // Check that the lab will be able to open the file.
    SavedRun::from_file(id, &file).ok()?;
    Some(file)
}

/// The step that recreates the state in the files. The `stopped` stores begin alive and are stopped
/// here, so that PD has heard of each Region.
fn first_step(report: &Report<'_>, stopped: &[StoreId], names: &KeptNames) -> String {
    let lang = report.lang;
    let has_record = |store: &StoreId| report.snapshot.stores.contains_key(store);
    let stopped: Vec<StoreId> = stopped.iter().copied().filter(has_record).collect();
    let title = if stopped.is_empty() {
        text!(lang, "live-state")
    } else {
        text!(lang, "live-failure", stores = store_list(&stopped))
    };

    let mut lines = state::commands(report);
    if !stopped.is_empty() {
        lines.push(format!("stop store {}", store_list(&stopped)));
    }
    lines.push("wait 1m".to_owned());
    let lines: String = lines.into_iter().map(indented).collect();
    step_header("step", &title, &first_step_text(report, names), lang) + lines.as_str()
}

/// The text of the first step: the damage that the reader sees, and how the run differs from the
/// real cluster.
fn first_step_text(report: &Report<'_>, names: &KeptNames) -> String {
    let Report { snapshot: input, plan, lang, .. } = report;
    let regions = input.regions_with_ranges();
    let has_no_live_peer =
        |region: &&Region| region.peers.iter().all(|peer| !plan.recovery.is_alive(peer.store));
    let without_replica = regions.iter().filter(has_no_live_peer).count();
    let without_majority = plan.regions.lost();
    let is_in_joint_state =
        |peer: &Peer| matches!(peer.role, PeerRole::IncomingVoter | PeerRole::DemotingVoter);

    let mut sentences = Vec::new();
    if without_majority + plan.regions.degraded > 0 {
        sentences.push(text!(*lang, "live-red"));
    }
    if without_majority > 0 {
        sentences.push(text!(*lang, "live-no-leader", count = without_majority));
    }
    if without_replica > 0 {
        sentences.push(text!(*lang, "live-no-replica", count = without_replica));
    }
    if regions.iter().any(|region| region.peers.iter().any(is_in_joint_state)) {
        sentences.push(text!(*lang, "live-changes"));
    }
    if !names.is_wanted() {
        sentences.push(text!(*lang, "live-masked"));
    }
    sentences.join(" ")
}

/// The lines that open a step in a scenario file. `kind` is `step` or `optional step`.
fn step_header(kind: &str, title: &str, text: &str, lang: Lang) -> String {
    let tag = language_tag(lang);
    let text = if text.is_empty() { String::new() } else { format!("text {tag} {text}\n") };
    format!("{kind}\ntitle {tag} {title}\n{text}")
}

fn indented(line: String) -> String {
    format!("    {line}\n")
}

fn store_list(stores: &[StoreId]) -> String {
    stores.iter().map(StoreId::to_string).collect::<Vec<_>>().join(",")
}

/// The name of a language in scenario files.
fn language_tag(lang: Lang) -> &'static str {
    match lang {
        Lang::En => "en",
        Lang::Zh => "zh",
    }
}
