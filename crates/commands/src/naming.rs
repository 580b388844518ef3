//! Puts the user's names of stores and of PD's members into texts, for a scenario with the line
//! `names hosts`.

use std::fmt::Display;
use std::rc::Rc;

use sim::raftstore::Store;
use sim::{Cluster, PdMemberId, PdNames, StoreId};
use text::{Lang, text};

/// The placeholders in which each number is the ID of a store.
const STORE_PLACEHOLDERS: [&str; 6] = ["store", "stores", "target", "voters", "learners", "links"];

/// The names of a cluster's nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoreHosts {
    /// The name of each store's host. Empty unless the cluster calls its stores by their hosts.
    pub stores: Vec<(StoreId, Rc<str>)>,
    pub pd: PdNames,
}

impl StoreHosts {
    pub fn from_cluster(cluster: &Cluster) -> StoreHosts {
        let places = cluster.places();
        let host =
            |store: &Store| Some((store.id(), places.store_name(&store.meta().address)?.into()));
        StoreHosts {
            stores: cluster.stores().filter_map(host).collect(),
            pd: places.pd_names().clone(),
        }
    }

    pub fn naming(&self, lang: Lang) -> Naming<'_> {
        Naming { lang, hosts: &self.stores, pd: (!self.pd.is_empty()).then_some(&self.pd) }
    }
}

/// A language, with the names of a cluster's nodes. It takes the place of the language in
/// [`text::text!`], and turns "store 3" into "store kv-b1".
#[derive(Clone, Copy, Debug)]
pub struct Naming<'a> {
    pub lang: Lang,
    hosts: &'a [(StoreId, Rc<str>)],
    /// `None` if all members of PD are called `pd-N`.
    pub(crate) pd: Option<&'a PdNames>,
}

impl Naming<'_> {
    /// A store's name in a text: its host, such as `kv-b1`, or else its ID.
    pub fn store(self, id: StoreId) -> String {
        let host = self.hosts.iter().find(|(store, _)| *store == id);
        host.map_or_else(|| id.to_string(), |(_, name)| name.to_string())
    }

    /// Members of PD as the subject of a sentence, such as `pd-1, pd-2`. Names that could be those
    /// of stores or machines get their kind: `PD members n0, n1`.
    pub fn pd_members(self, ids: &[PdMemberId]) -> String {
        let members = self.pd_names(ids);
        let says_pd =
            |id: &PdMemberId| self.pd_names(&[*id]).to_ascii_lowercase().starts_with("pd");
        if ids.iter().all(says_pd) {
            return members;
        }
        text!(self.lang, "named-pd-members", members, count = ids.len())
    }

    fn pd_names(self, ids: &[PdMemberId]) -> String {
        let name = |id: &PdMemberId| self.pd.map_or_else(|| id.name(), |names| names.name(*id));
        self.lang.list(&ids.iter().map(name).collect::<Vec<_>>())
    }

    /// The members' names, or else their numbers such as `1,2`, for a text after "PD member".
    pub fn pd_names_or_numbers(self, ids: &[PdMemberId]) -> String {
        if self.pd.is_some() {
            return self.pd_names(ids);
        }
        ids.iter().map(PdMemberId::to_string).collect::<Vec<_>>().join(",")
    }

    /// Like [`Lang::format`], but names the stores in placeholders such as `$store`.
    pub fn format(self, key: &'static str, arguments: &[(&str, &dyn Display)]) -> String {
        if self.hosts.is_empty() {
            return self.lang.format(key, arguments);
        }
        let mut values = Vec::new();
        for (name, value) in arguments {
            let has_stores = STORE_PLACEHOLDERS.contains(name);
            values.push(if has_stores { self.stores_in(value) } else { value.to_string() });
        }
        let named: Vec<(&str, &dyn Display)> =
            arguments.iter().zip(&values).map(|((name, _), value)| (*name, value as _)).collect();
        self.lang.format(key, &named)
    }

    /// Names the stores in a list of IDs such as `1,2`, or in links such as `1 <-> 2,pd`.
    pub(crate) fn stores_in(self, ids: &dyn Display) -> String {
        const SEPARATORS: [char; 3] = [',', '、', ' '];
        let name = |part: &str| {
            let word = part.trim_end_matches(SEPARATORS);
            match word.parse() {
                Ok(id) => part.replacen(word, &self.store(StoreId(id)), 1),
                Err(_) => part.to_owned(),
            }
        };
        ids.to_string().split_inclusive(SEPARATORS).map(name).collect()
    }
}

/// Calls all nodes by their IDs.
impl From<Lang> for Naming<'_> {
    fn from(lang: Lang) -> Self {
        Naming { lang, hosts: &[], pd: None }
    }
}
