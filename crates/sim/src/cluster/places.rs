//! Where the nodes of a cluster are, as far as the user has said. Commands find PD's members by
//! their addresses here. The screen names the nodes by it, and offers to fail them together.

use std::sync::Arc;

use crate::base::ids::PdMemberId;
use crate::base::label_levels::{LabelLevel, dividing_levels};
use crate::base::location::{self, HOST_LABEL, HostNames, Labels, host_and_port};
use crate::base::sorted::{SortedMap, SortedSet};
use crate::base::store::StoreMeta;
use crate::proto::setup::{PdPlace, Setup};

/// TiUP's default for `client_port`.
const PD_CLIENT_PORT: u16 = 2379;

/// The groups and names of a cluster's nodes. They follow from its setup, so they do not change
/// while stores come and go. Only a new member of PD adds its place.
#[derive(Clone, Debug)]
pub struct Places {
    /// Never empty.
    levels: Vec<LabelLevel>,
    /// The places of PD's members, with the labels that follow from the stores.
    pd: SortedMap<PdMemberId, PdPlace>,
    pd_names: PdNames,
    /// `None` unless the nodes are called by their hosts.
    host_names: Option<HostNames>,
    /// The hosts that have several stores.
    shared_hosts: SortedSet<String>,
}

/// The names and addresses that the user has given to members of PD. Any other member is `pd-N`.
/// An added member comes before the older ones, because it may have the address of a removed one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PdNames(Arc<[NamedMember]>);

#[derive(Clone, Debug, PartialEq, Eq)]
struct NamedMember {
    id: PdMemberId,
    name: String,
    address: String,
}

impl PdNames {
    /// A member without a name of its own is called by its host, if all nodes are. On a machine
    /// with several members, the port tells them apart.
    fn from_setup(setup: &Setup, host_names: Option<&HostNames>) -> PdNames {
        let name_from_host = |place: &PdPlace| {
            let (host, port) = host_and_port(place.address.as_ref()?);
            let machine = host_names?.shorten(host);
            let on_host = setup.pd_places.values().filter(|other| other.host() == Some(host));
            Some(if on_host.count() > 1 { format!("{machine}:{port}") } else { machine.to_owned() })
        };

        let mut members = Vec::new();
        for (id, place) in &setup.pd_places {
            if place.name.is_some() || place.address.is_some() {
                let name = place.name.clone().or_else(|| name_from_host(place));
                let name = name.unwrap_or_else(|| id.name());
                members.push(NamedMember { id: *id, name, address: setup.pd_address(*id) });
            }
        }
        PdNames(members.into())
    }

    /// Whether all members are called `pd-N`, and are on hosts of these names.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn names(&self) -> Vec<String> {
        self.0.iter().map(|member| member.name.clone()).collect()
    }

    /// A member's name on the screen and in the tools' output.
    pub fn name(&self, id: PdMemberId) -> String {
        self.find(id).map_or_else(|| id.name(), |member| member.name.clone())
    }

    pub fn address(&self, id: PdMemberId) -> String {
        self.find(id).map_or_else(|| id.address(), |member| member.address.clone())
    }

    pub fn host(&self, id: PdMemberId) -> String {
        let address = self.address(id);
        let (host, _port) = host_and_port(&address);
        host.to_owned()
    }

    /// The member with this name or address, or else the first on this host.
    pub fn member_called(&self, word: &str) -> Option<PdMemberId> {
        let is_word = |name: &str| name.eq_ignore_ascii_case(word);
        let named = self.0.iter().find(|member| is_word(&member.name) || is_word(&member.address));
        let on_host = || self.0.iter().find(|member| is_word(host_and_port(&member.address).0));
        named.or_else(on_host).map(|member| member.id)
    }

    pub(super) fn member_at(&self, address: &str) -> Option<PdMemberId> {
        self.0.iter().find(|member| member.address == address).map(|member| member.id)
    }

    pub(super) fn member_on(&self, host: &str) -> Option<PdMemberId> {
        let mut members = self.0.iter();
        members.find(|member| host_and_port(&member.address).0 == host).map(|member| member.id)
    }

    fn find(&self, id: PdMemberId) -> Option<&NamedMember> {
        self.0.iter().find(|member| member.id == id)
    }
}

impl Places {
    pub fn from_setup(setup: &Setup) -> Places {
        let stores: Vec<&StoreMeta> = setup.stores.iter().map(|store| &store.meta).collect();
        let mut hosts = Vec::new();
        let mut shared_hosts = SortedSet::new();
        for store in &stores {
            let (host, _port) = host_and_port(&store.address);
            if hosts.contains(&host) {
                shared_hosts.insert(host.to_owned());
            }
            hosts.push(host);
        }
        hosts.extend(setup.pd_places.values().filter_map(PdPlace::host));

        // A setup that says nothing of locations has only zones.
        let mut levels = Vec::new();
        if setup.names_hosts || !setup.location_labels.is_empty() {
            levels = dividing_levels(&setup.location_labels, &stores);
            // A node's machine is one of its groups anyway. So the label `host` stays only if it
            // names narrower groups: disk `d1` of another host is another disk.
            if !levels.iter().any(LabelLevel::is_inside_machine) {
                levels.retain(|level| !level.repeats_machines_of(&stores));
            }
        }
        if levels.is_empty() {
            let groups_by_host = !shared_hosts.is_empty()
                && setup.location_labels.iter().any(|label| label == HOST_LABEL);
            levels.push(LabelLevel::widest(if groups_by_host { HOST_LABEL } else { "zone" }));
        }

        let labels: Vec<String> = levels.iter().map(|level| level.label().to_owned()).collect();
        let locate = |(member, place): (&PdMemberId, &PdPlace)| {
            let host = place.host().unwrap_or_default();
            let labels = location::locate(host, &place.labels, &labels, &stores);
            (*member, PdPlace { labels, ..place.clone() })
        };
        let host_names = setup.names_hosts.then(|| HostNames::new(&hosts));
        Places {
            pd: setup.pd_places.iter().map(locate).collect(),
            pd_names: PdNames::from_setup(setup, host_names.as_ref()),
            levels,
            host_names,
            shared_hosts,
        }
    }

    /// Puts a new member of PD on a host. It gets the labels that the `stores` there agree on.
    pub(super) fn add_pd_member(&mut self, id: PdMemberId, host: &str, stores: &[&StoreMeta]) {
        let address = format!("{host}:{PD_CLIENT_PORT}");
        let name = self.machine_name(&address).map_or_else(|| id.name(), str::to_owned);
        let older = self.pd_names.0.iter().filter(|member| member.id != id).cloned();
        let new = NamedMember { id, name, address: address.clone() };
        self.pd_names = PdNames([new].into_iter().chain(older).collect());

        let path: Vec<String> = self.levels.iter().map(|level| level.label().to_owned()).collect();
        let labels = location::locate(host, &Labels::new(), &path, stores);
        self.pd.insert(id, PdPlace { address: Some(address), name: None, labels });
    }

    /// The widest label that divides the stores. Its groups are drawn as frames.
    pub fn widest_label(&self) -> &str {
        self.levels[0].label()
    }

    /// The groups of a node with these labels, the widest first: each as its label and its name.
    pub fn groups(&self, labels: &Labels) -> Vec<(&str, String)> {
        let levels = self.levels.iter();
        levels.filter_map(|level| Some((level.label(), level.group_of(labels)?))).collect()
    }

    pub fn of_pd_member(&self, member: PdMemberId) -> Option<&PdPlace> {
        self.pd.get(&member)
    }

    pub fn pd_names(&self) -> &PdNames {
        &self.pd_names
    }

    /// The short name of the machine at an address, if the nodes are called by their hosts.
    pub fn machine_name<'a>(&self, address: &'a str) -> Option<&'a str> {
        let (host, _port) = host_and_port(address);
        Some(self.host_names.as_ref()?.shorten(host))
    }

    /// The name of the store at an address, if the nodes are called by their hosts. On a machine
    /// with several stores, the port tells them apart.
    pub fn store_name(&self, address: &str) -> Option<String> {
        let machine = self.machine_name(address)?;
        let (host, port) = host_and_port(address);
        let is_shared = self.shared_hosts.iter().any(|shared| shared == host);
        Some(if is_shared { format!("{machine}:{port}") } else { machine.to_owned() })
    }
}
