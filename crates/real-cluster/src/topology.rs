//! Makes a scenario of a topology: all its stores, and a [`Sample`] of Regions to which clients
//! write.

use diagnosis::survival::{Failure, Nodes, TopologyCheck};
use scenario::library::TOPOLOGY;
use scenario::{Request, Scenario};
use sim::setup::{PdPlace, StoreSetup};
use sim::store::StoreState;
use sim::{PdMemberId, Setup};
use text::{Lang, text};

use crate::failure::failure_lines;
use crate::names::other_hosts;
use crate::sample::Sample;
use crate::{indented, language_tag};

/// The scenario file for a topology. `to_try` becomes its optional step.
pub fn topology_scenario(check: &TopologyCheck, to_try: Option<&Failure>) -> String {
    let sample = Sample::new(check, to_try);
    let outline = outline(check, to_try, &sample);
    let mut scenario = Scenario::parse(TOPOLOGY, &outline).expect("all names have been checked");
    scenario.versions.extend(check.version);
    add_nodes(&mut scenario.setup, check);
    scenario.other_hosts =
        other_hosts(&scenario.setup, check.topology.hosts.iter().map(String::as_str));
    sample.place_regions(&mut scenario.setup);
    scenario.to_string()
}

/// The scenario with its tables and steps. Its one store is a placeholder, on which the parser
/// generates the Regions with their ranges.
fn outline(check: &TopologyCheck, to_try: Option<&Failure>, sample: &Sample) -> String {
    let in_both_languages = |keyword: &str, text: &dyn Fn(Lang) -> String| {
        Lang::ALL.map(|lang| format!("{keyword} {} {}\n", language_tag(lang), text(lang))).concat()
    };

    let mut file = format!("scenario {TOPOLOGY}\nend 2h\nreleases {}\n", check.release.name());
    file += &in_both_languages("title", &|lang| text!(lang, "live-title"));
    file += &in_both_languages("opening", &|lang| opening(&check.survival.nodes, lang));
    file += "store 1 tikv\n";
    let regions_per_table = sample.regions_per_table;
    for table in &check.tables {
        let (name, replicas) = (&table.name, table.tiflash_replicas);
        file += &format!("table {name} tiflash {replicas} regions {regions_per_table}\n");
    }

    // This step is the warm-up. Within 15 s, PD has heard from every store.
    file += "step\n";
    file += &in_both_languages("title", &|lang| text!(lang, "topology-clients-write"));
    file.extend(check.setting_commands().into_iter().map(indented));
    let line = |command| indented(Request::Command(command).to_string());
    file.extend(sample.weight_commands().map(line));
    // A write before the first elections would fail.
    file += &indented("wait 1s".to_owned());
    file += &line(sample.load_command());
    // DR Auto-Sync reaches its state `sync` only after PD's first minute.
    let wait = if check.has_dr_auto_sync() { "wait 89s" } else { "wait 14s" };
    file += &indented(wait.to_owned());

    if let Some(failure) = to_try {
        let label = |lang: Lang| text!(lang, "topology-fail", failure = failure.name(lang));
        file += "optional step\n";
        file += &in_both_languages("title", &label);
        file += &failure_lines(failure);
    }
    file
}

/// The sentence below the scenario's title. It warns if members of PD will survive every zone only
/// because their place is not known.
fn opening(nodes: &Nodes, lang: Lang) -> String {
    if let Some(level) = nodes.widest_level() {
        let members = nodes.pd_members.iter();
        let count = members.filter(|node| nodes.group_of(node, &level).is_none()).count();
        if count > 0 {
            return text!(lang, "topology-opening-unplaced", count, kind = level.name(lang));
        }
    }
    text!(lang, "topology-opening")
}

/// Gives the setup the topology's stores, members of PD and settings.
fn add_nodes(setup: &mut Setup, check: &TopologyCheck) {
    let topology = &check.topology;
    let Nodes { tiflash, pd_members, .. } = &check.survival.nodes;
    setup.max_replicas = topology.max_replicas;
    setup.location_labels.clone_from(&topology.location_labels);
    setup.names_hosts = true;

    setup.stores.clear();
    for meta in &topology.stores {
        let mut meta = meta.clone();
        // TiFlash often has no labels. It gets those of the TiKV on its host, to fail with them.
        if let Some(node) = tiflash.get(&meta.id) {
            meta.labels.extend(node.location.clone());
        }
        let store =
            StoreSetup { meta, state: StoreState::Up, running: true, heartbeat_phase_ms: None };
        setup.stores.push(store);
    }

    setup.pd_members = (!pd_members.is_empty()).then_some(pd_members.len() as u64);
    for (number, member) in (1..).zip(pd_members) {
        let address = Some(member.address.clone());
        let name = member_name(check, &member.address);
        let place = PdPlace { address, name, labels: member.location.clone() };
        setup.pd_places.insert(PdMemberId(number), place);
    }
    for table in &mut setup.tables {
        table.available = table.tiflash_replicas > 0;
    }
}

/// The `name` of the member of PD at an address, if it is its own and a scenario can hold it.
fn member_name(check: &TopologyCheck, address: &str) -> Option<String> {
    let members = &check.topology.pd_members;
    let name = members.iter().find(|member| member.address == address)?.name.as_ref()?;
    let is_unique = members.iter().filter(|member| member.name.as_ref() == Some(name)).count() == 1;
    (is_unique && commands::is_plain_name(name)).then(|| name.clone())
}
