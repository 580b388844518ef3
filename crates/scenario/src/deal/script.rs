//! Writes a drill for a user's cluster: that cluster's head, and then the drill's own lines with
//! the victims in place of its `vary` names. Saved runs depend on the commands that this produces.

use commands::words::List;
use sim::location::{is_host_label, label_value};
use sim::store::Engine;
use sim::tiup::node_id;
use sim::{Places, StoreId};

use super::candidates::PreparedCluster;
use super::misfit::Misfit;
use super::roles::{Roles, name_to_replace};
use crate::file::deal::{Deal, Victims};
use crate::file::{InputMode, Scenario};
use crate::revision;

/// Builds the scenario of a deal. `number` is its variant and its seed.
pub(super) fn build(
    id: &str,
    number: u32,
    deal: Deal,
    roles: &Roles,
    prepared: &PreparedCluster,
) -> Result<Scenario, Misfit> {
    let cluster = &prepared.cluster;
    let head = Scenario {
        title: revision::load(id, deal.revision).map(|drill| drill.title).unwrap_or_default(),
        seed: number.into(),
        variant: number,
        input_mode: InputMode::Commands,
        cluster_name: cluster.cluster_name.clone(),
        versions: cluster.versions.clone(),
        ..Scenario::from_setup(id, cluster.setup.clone(), cluster.releases)
    };
    let mut file = format!("{head}\nstep\n");
    for line in cluster.steps.iter().flat_map(|step| &step.lines) {
        file += &format!("    {}\n", line.request);
    }

    let substitutions = Substitutions::new(roles, &deal.victims, prepared);
    let mut lines: Vec<String> = fitting_lines(roles, &deal.victims, prepared)
        .map(|line| cluster.with_cluster_name(substitutions.apply(line)))
        .collect();
    // Two names of Regions can stand for the same one, which then needs its command only once.
    lines.dedup();
    file += &lines.join("\n");

    let mut scenario = Scenario::parse(id, &file).map_err(|_| Misfit::Unwritable)?;
    // In a file, only `pd-N:2379` selects a single member. The student reads its own address.
    for line in scenario.steps.iter_mut().flat_map(|step| &mut step.lines) {
        for member in &deal.victims.pd {
            line.written =
                line.written.replace(&member.address(), &cluster.setup.pd_address(*member));
        }
    }
    Ok(Scenario { deal: Some(Box::new(deal)), ..scenario })
}

/// The drill's lines after `step`, without the solutions for which the cluster has too few stores.
fn fitting_lines(
    roles: &Roles,
    victims: &Victims,
    prepared: &PreparedCluster,
) -> impl Iterator<Item = &'static str> {
    let lacks_replacement = |line: &&str| {
        let mut named = roles.tikv.names.iter().zip(&victims.tikv);
        named
            .any(|(name, id)| name_to_replace(line) == Some(*name) && !prepared.can_replace(&[*id]))
    };
    let body = roles.source.lines().skip_while(|line| *line != "step").skip(1);
    let body: Vec<&str> = body.collect();

    let mut lines = Vec::new();
    for section in body.chunk_by(|_, next| !["solution", "mistake"].contains(next)) {
        if !section.iter().any(lacks_replacement) {
            lines.extend(section.iter().copied().filter(|line| name_to_replace(line).is_none()));
        }
    }
    lines.into_iter()
}

/// Parts of the drill's lines, each with the text that takes its place. Earlier ones go first.
#[derive(Default)]
struct Substitutions {
    in_commands: Vec<(String, String)>,
    in_prose: Vec<(String, String)>,
    /// Only in a topology that adds TiKV stores.
    spare_hosts: Vec<(String, String)>,
}

impl Substitutions {
    fn new(roles: &Roles, victims: &Victims, prepared: &PreparedCluster) -> Substitutions {
        let mut all = Substitutions::default();
        all.in_commands.push((placeholder(roles.table.name), victims.table.clone()));
        all.in_prose.clone_from(&all.in_commands);
        all.add_stores(roles, victims, prepared);

        let places = Places::from_setup(&prepared.cluster.setup);
        for (name, member) in roles.pd.iter().zip(&victims.pd) {
            all.in_commands.push((placeholder(name), member.to_string()));
            all.in_prose.push((placeholder(name), places.pd_names().name(*member)));
        }
        let regions = prepared.regions_led_by(&victims.tikv);
        for (name, region) in roles.regions.iter().zip(regions.iter().cycle()) {
            all.in_commands.push((placeholder(name), region.to_string()));
        }
        for (number, store) in (1..).zip(&victims.tikv) {
            all.add_spare_host(&format!("new-{number}"), *store, prepared);
        }
        all
    }

    fn add_stores(&mut self, roles: &Roles, victims: &Victims, prepared: &PreparedCluster) {
        let names = roles.tikv.names.iter().chain(&roles.tiflash);
        let struck = [victims.tikv.as_slice(), &victims.tiflash].concat();
        let node_names = prepared.cluster.node_names();
        for (name, id) in names.zip(&struck) {
            let name = placeholder(name);
            let store = prepared.store(*id);
            let node = node_id(store.engine, &store.address);
            self.in_commands.extend([
                (format!("tikv-{name}:20160"), node.clone()),
                (format!("tiflash-{name}:9000"), node),
                (format!("tikv-{name}"), prepared.host(*id).to_owned()),
                (name.clone(), id.to_string()),
            ]);
            self.in_prose.push((name, node_names.store_with_id(*id)));
        }

        if !roles.others.is_empty() {
            let setup = &prepared.cluster.setup;
            let mut stores = setup.usable_stores(Engine::TiKv);
            if !roles.are_others_only_tikv {
                stores.extend(setup.usable_stores(Engine::TiFlash));
            }
            let mut others: Vec<StoreId> = stores.iter().map(|store| store.id).collect();
            others.retain(|id| !struck.contains(id));
            let names: Vec<String> = roles.others.iter().copied().map(placeholder).collect();
            self.in_commands.push((names.join(","), List(&others).to_string()));
        }
    }

    /// Gives a spare host the location of the store that it replaces, as an operator would.
    fn add_spare_host(&mut self, host: &str, replaced: StoreId, prepared: &PreparedCluster) {
        let mut labels = Vec::new();
        for key in &prepared.cluster.setup.location_labels {
            let value = label_value(&prepared.store(replaced).labels, key);
            if !value.is_empty() {
                labels
                    .push(format!("{key}: \"{}\"", if is_host_label(key) { host } else { value }));
            }
        }
        if !labels.is_empty() {
            let labels = labels.join(", ");
            let node = format!("{{host: {host}, config: {{server.labels: {{{labels}}}}}}}");
            self.spare_hosts.push((format!("{{host: {host}}}"), node));
        }
    }

    fn apply(&self, line: &str) -> String {
        let is_prose = matches!(line.split_whitespace().nth(1), Some("en" | "zh"));
        let substitutions = if is_prose { &self.in_prose } else { &self.in_commands };
        let spare_hosts = if line.contains("tikv_servers") { &self.spare_hosts[..] } else { &[] };
        let mut line = line.to_owned();
        for (part, replacement) in substitutions.iter().chain(spare_hosts) {
            line = line.replace(part, replacement);
        }
        line
    }
}

/// How a drill's lines write a name: `{X}` for `X`, and `{N}10` for `N10`.
fn placeholder(name: &str) -> String {
    let letters = name.trim_end_matches(|c: char| c.is_ascii_digit());
    format!("{{{letters}}}{}", &name[letters.len()..])
}
