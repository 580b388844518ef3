//! Puts a [`Topology`] together from the nodes and the settings of a file.

use sim::StoreId;
use sim::limits::MAX_PD_MEMBERS;
use sim::location::{Labels, Spellings};
use sim::sorted::SortedSet;
use sim::store::{Engine, StoreMeta};

use crate::config::MergedConfig;
use crate::error::{ErrorCause, TopologyError};
use crate::instance::{Instance, InstanceReader, is_host};
use crate::label_check::{LabelRefusal, check_tikv_labels};
use crate::machines::shared_machines;
use crate::replication::{LOCATION_LABELS_KEY, Replication};
use crate::schema::{self, COMPONENTS, Section};
use crate::settings::{self, Component, ComponentConfigs};
use crate::surroundings::{is_operator_manifest, without_surroundings};
use crate::yaml::{self, Node, Value};
use crate::{MAX_FILE_BYTES, MAX_NAME_CHARS, MAX_STORES, Server, Setting, Topology};

/// The top-level keys that every topology is judged by.
const JUDGED_SECTIONS: [&str; 6] = [
    "global",
    "server_configs",
    schema::TIKV.name,
    schema::TIFLASH.name,
    schema::PD.name,
    schema::TIDB.name,
];

/// The first major release of PD that has `micro-service.enable-tso-dynamic-switching`.
const FIRST_MAJOR_WITH_TSO_SWITCHING: u64 = 9;

/// The nodes of one section, with their configurations.
struct Group<'a> {
    instances: Vec<Instance<'a>>,
    configs: ComponentConfigs<'a>,
}

/// The sections of a topology whose nodes are read.
struct Groups<'a> {
    root: &'a Node,
    tikv: Group<'a>,
    tiflash: Group<'a>,
    /// TiFlash's own configuration. `tiflash` has that of its learner, with the labels.
    tiflash_configs: ComponentConfigs<'a>,
    pd: Group<'a>,
    tidb: Group<'a>,
    tso: Group<'a>,
    scheduling: Group<'a>,
}

impl Topology {
    /// Reads a topology file, a `meta.yaml`, or the output of `tiup cluster show-config`.
    ///
    /// # Errors
    /// The first mistake, or the limit that the cluster exceeds.
    pub fn parse(text: &str) -> Result<Topology, TopologyError> {
        if text.len() > MAX_FILE_BYTES {
            return Err(ErrorCause::FileTooLarge.into());
        }
        if is_operator_manifest(text) {
            return Err(ErrorCause::OperatorManifest.into());
        }
        let document = yaml::parse_single(&without_surroundings(text))?;
        let groups = Groups::read(schema::checked_topology(&document)?)?;
        let Groups { tikv, tiflash, pd, tidb, tso, .. } = &groups;

        if tikv.instances.is_empty() {
            return Err(ErrorCause::NoCluster(schema::TIKV.name).into());
        }
        // With PD's settings, it is an excerpt that still shows where the replicas go.
        if pd.instances.is_empty() && !pd.configs.has_shared_settings() {
            return Err(ErrorCause::NoCluster(schema::PD.name).into());
        }
        check_addresses([tikv, tiflash, pd].into_iter().flat_map(|group| &group.instances))?;
        pd.configs.check_lowercase()?;

        let Replication { max_replicas, location_labels, isolation_level } =
            groups.replication()?;
        let version = document.get("tidb_version").and_then(Node::text);
        let version = version.map(|version| version.trim_start_matches('v').to_owned());
        let needs_tso_servers = groups.needs_tso_servers(version.as_deref());
        let nodes = [tikv, tiflash, pd, tidb, tso].into_iter().flat_map(|group| &group.instances);
        let topology = Topology {
            stores: groups.stores()?,
            pd_members: pd.servers()?,
            tidb_servers: tidb.servers()?,
            tso_servers: if needs_tso_servers { Some(tso.servers()?) } else { None },
            machines: shared_machines(&nodes.collect::<Vec<_>>()),
            hosts: all_hosts(groups.root),
            settings: groups.settings(&location_labels)?,
            label_refusals: groups.label_refusals(&location_labels),
            max_replicas,
            location_labels,
            isolation_level,
            version,
            unjudged_sections: unjudged_sections(groups.root, needs_tso_servers),
        };
        topology.check_limits()?;
        Ok(topology)
    }

    /// Checks that the cluster can be judged and simulated.
    ///
    /// # Errors
    /// The limit that it exceeds.
    pub fn check_limits(&self) -> Result<(), ErrorCause> {
        if self.stores.len() > MAX_STORES {
            return Err(ErrorCause::TooManyStores(self.stores.len()));
        }
        if self.pd_members.len() as u64 > MAX_PD_MEMBERS {
            return Err(ErrorCause::TooManyPdMembers(self.pd_members.len()));
        }
        let rule = self.default_rule();
        if !self.stores_of(Engine::TiKv).iter().any(|store| rule.admits_new_peer(store)) {
            return Err(ErrorCause::NoUsableStore);
        }
        Ok(())
    }
}

impl Group<'_> {
    fn servers(&self) -> Result<Vec<Server>, TopologyError> {
        let mut servers = Vec::new();
        for (instance, config) in self.instances.iter().zip(self.configs.merged()) {
            let labels = match self.configs.component().labels {
                Some(name) => config.labels(name)?,
                None => Labels::new(),
            };
            let name = instance.node.get("name").and_then(Node::text).map(str::to_owned);
            servers.push(Server { address: instance.address.clone(), name, labels });
        }
        Ok(servers)
    }
}

impl<'a> Groups<'a> {
    fn read(root: &'a Node) -> Result<Groups<'a>, TopologyError> {
        let mut reader = InstanceReader::new(root)?;
        let mut read = |section: &Section, component| -> Result<Group<'a>, TopologyError> {
            let instances = reader.read(section)?;
            let nodes = instances.iter().map(|instance| instance.node);
            Ok(Group { configs: ComponentConfigs::read(root, component, nodes)?, instances })
        };

        let tikv = read(&schema::TIKV, &settings::TIKV)?;
        let tiflash = read(&schema::TIFLASH, &settings::TIFLASH_LEARNER)?;
        let tiflash_nodes = tiflash.instances.iter().map(|instance| instance.node);
        Ok(Groups {
            root,
            tikv,
            tiflash_configs: ComponentConfigs::read(root, &settings::TIFLASH, tiflash_nodes)?,
            tiflash,
            pd: read(&schema::PD, &settings::PD)?,
            tidb: read(&schema::TIDB, &settings::TIDB)?,
            tso: read(&schema::TSO, &settings::TSO)?,
            scheduling: read(&schema::SCHEDULING, &settings::SCHEDULING)?,
        })
    }

    fn stores(&self) -> Result<Vec<StoreMeta>, TopologyError> {
        // A compute node of disaggregated TiFlash holds no replicas.
        let holds_replicas = |config: &MergedConfig<'_>| {
            config.get("flash.disaggregated_mode").and_then(Node::text) != Some("tiflash_compute")
        };
        let tiflash = self.tiflash.servers()?.into_iter().zip(self.tiflash_configs.merged());
        let tiflash = tiflash.filter(|(_, config)| holds_replicas(config));
        let tiflash = tiflash.map(|(server, _)| (Engine::TiFlash, server));
        let tikv = self.tikv.servers()?.into_iter().map(|server| (Engine::TiKv, server));

        // PD compares labels without regard to case, so the zones `a` and `A` get one spelling.
        let mut spellings = Spellings::default();
        let mut stores = Vec::new();
        for (id, (engine, Server { address, labels, .. })) in (1..).zip(tikv.chain(tiflash)) {
            let labels = spellings.labels(&labels);
            stores.push(StoreMeta { id: StoreId(id), engine, address, labels });
        }
        Ok(stores)
    }

    /// PD stores the values of the member that leads first, and ignores those of the others. So
    /// they are known only if all members agree. PD: `PersistOptions.Reload`.
    fn replication(&self) -> Result<Replication, TopologyError> {
        let configs: Vec<MergedConfig<'_>> = self.pd.configs.merged().collect();
        let first = Replication::read(configs[0])?;
        for (index, config) in configs.iter().enumerate().skip(1) {
            if let Some(name) = first.first_difference(&Replication::read(*config)?) {
                // A member that has PD's default has no line for the setting but its own.
                let line = |member: usize| {
                    configs[member].get(name).unwrap_or(self.pd.instances[member].node).line
                };
                let mut lines = [line(0), line(index)];
                lines.sort_unstable();
                return Err(ErrorCause::MembersDisagree { name, lines }.into());
            }
        }
        Ok(first)
    }

    /// Whether only TSO servers give out timestamps. From 9.0 on, PD can be told to take over from
    /// them. A file that names no release may be for an earlier one, which ignores that setting.
    /// PD: `RaftCluster.checkTSOService`.
    fn needs_tso_servers(&self, version: Option<&str>) -> bool {
        let option = |section, key| self.root.get(section)?.get(key)?.text();
        if option("global", "pd_mode") != Some("ms") {
            return false;
        }

        let pd_version = option("component_versions", "pd").or(version).unwrap_or_default();
        let major = pd_version.trim_start_matches('v').split('.').next().unwrap_or_default();
        let can_switch =
            major.parse().is_ok_and(|major: u64| major >= FIRST_MAJOR_WITH_TSO_SWITCHING);
        let switches = |config: MergedConfig<'_>| {
            let value = config.get("micro-service.enable-tso-dynamic-switching");
            value.and_then(Node::text).is_some_and(|text| text.eq_ignore_ascii_case("true"))
        };
        !(can_switch && self.pd.configs.merged().all(switches))
    }

    fn settings(&self, location_labels: &[String]) -> Result<Vec<Setting>, TopologyError> {
        let with_nodes = [
            &self.pd.configs,
            &self.tikv.configs,
            &self.tiflash_configs,
            &self.tiflash.configs,
            &self.tidb.configs,
            &self.tso.configs,
            &self.scheduling.configs,
        ];
        let mut settings = Vec::new();
        for name in COMPONENTS {
            match with_nodes.iter().find(|configs| configs.component().name == *name) {
                Some(configs) => settings.extend(configs.settings(location_labels)?),
                // PD's settings may have been indented into those of any other component.
                None => {
                    let component = Component::other(name);
                    settings
                        .extend(ComponentConfigs::read(self.root, &component, [])?.settings(&[])?);
                }
            }
        }
        Ok(settings)
    }

    fn label_refusals(&self, location_labels: &[String]) -> Vec<LabelRefusal> {
        let mut refusals = Vec::new();
        if self.pd.configs.merged().any(|config| config.own.get(LOCATION_LABELS_KEY).is_some()) {
            refusals.push(LabelRefusal::SetOnMember);
        }
        let stores = self.tikv.instances.iter().zip(self.tikv.configs.merged());
        let stores: Vec<_> = stores.map(|(store, config)| (&*store.address, config.own)).collect();
        refusals.extend(check_tikv_labels(&stores, location_labels));
        refusals
    }
}

fn check_addresses<'a>(
    instances: impl Iterator<Item = &'a Instance<'a>>,
) -> Result<(), TopologyError> {
    let mut addresses = SortedSet::new();
    for instance in instances {
        if !addresses.insert(&instance.address) {
            return Err(ErrorCause::SameAddress(instance.address.clone()).at(instance.node));
        }
    }
    Ok(())
}

/// The valid hosts of all nodes. A mistake in an unjudged section does not refuse the file.
fn all_hosts(root: &Node) -> SortedSet<String> {
    let mut hosts = SortedSet::new();
    for (_, section) in root.entries() {
        let Value::List(nodes) = &section.value else { continue };
        for node in nodes {
            for key in ["host", "manage_host"] {
                if let Some(host) = node.get(key).and_then(Node::text)
                    && is_host(host)
                    && host.len() <= MAX_NAME_CHARS
                {
                    hosts.insert(host.to_owned());
                }
            }
        }
    }
    hosts
}

fn unjudged_sections(root: &Node, judges_tso_servers: bool) -> Vec<String> {
    let is_judged = |name: &str| {
        JUDGED_SECTIONS.contains(&name) || (judges_tso_servers && name == schema::TSO.name)
    };
    let sections = root.entries().iter();
    let unjudged = sections.filter(|(name, section)| section.has_content() && !is_judged(name));
    unjudged.map(|(name, _)| name.clone()).collect()
}
