//! Puts the names of stores and of PD's members into texts: the names on their cards, and the
//! user's names in a scenario with the line `names hosts`.

use std::fmt::Display;
use std::rc::Rc;

use sim::raftstore::Store;
use sim::store::Engine;
use sim::{Cluster, PdMemberId, PdNames, StoreId};
use text::{Lang, text};

/// The placeholders in which each number is the ID of a store.
const STORE_PLACEHOLDERS: [&str; 5] = ["store", "stores", "target", "voters", "learners"];

/// The words before a placeholder that the name on a card makes needless, in both languages.
const STORE_NOUNS: [&str; 4] = ["store", "stores", "Store", "Stores"];

/// The characters between the IDs in a list.
const SEPARATORS: [char; 3] = [',', '、', ' '];

/// The names of a cluster's nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoreHosts {
    /// The name of each store's host. Empty unless the cluster calls its stores by their hosts.
    pub stores: Vec<(StoreId, Rc<str>)>,
    /// The engine of each store that has a card. Empty where no cards are shown, as in a terminal.
    pub cards: Vec<(StoreId, Engine)>,
    pub pd: PdNames,
}

impl StoreHosts {
    pub fn from_cluster(cluster: &Cluster) -> StoreHosts {
        let places = cluster.places();
        let host =
            |store: &Store| Some((store.id(), places.store_name(&store.meta().address)?.into()));
        StoreHosts {
            stores: cluster.stores().filter_map(host).collect(),
            cards: Vec::new(),
            pd: places.pd_names().clone(),
        }
    }

    pub fn naming(&self, lang: Lang) -> Naming<'_> {
        Naming {
            lang,
            hosts: &self.stores,
            cards: &self.cards,
            pd: (!self.pd.is_empty()).then_some(&self.pd),
        }
    }
}

/// A language, with the names of a cluster's nodes. It takes the place of the language in
/// [`text::text!`], and turns "store 3" into the name on its card, "TiKV 3" or "kv-b1". Where no
/// cards are shown, it becomes "store kv-b1" or stays as it is.
#[derive(Clone, Copy, Debug)]
pub struct Naming<'a> {
    pub lang: Lang,
    hosts: &'a [(StoreId, Rc<str>)],
    cards: &'a [(StoreId, Engine)],
    /// `None` if all members of PD are called `pd-N`.
    pub(crate) pd: Option<&'a PdNames>,
}

impl Naming<'_> {
    /// A store's name in a text: its host, such as `kv-b1`, or else its ID.
    pub fn store(self, id: StoreId) -> String {
        let host = self.hosts.iter().find(|(store, _)| *store == id);
        host.map_or_else(|| id.to_string(), |(_, name)| name.to_string())
    }

    /// Stores as the subject or object of a sentence, such as `TiKV 1 and 2` or `stores 1, 2, 3`.
    pub fn stores(self, ids: &[StoreId]) -> String {
        let stores = match ids {
            [store] => return text!(self, "guide-store", store),
            [first, second] => text!(self.lang, "guide-pair", first, second),
            _ => self.lang.list(&ids.iter().map(StoreId::to_string).collect::<Vec<_>>()),
        };
        text!(self, "guide-listed-stores", stores)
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
        let mut pattern = self.lang.text(key).to_owned();
        let mut values = Vec::new();
        for (name, value) in arguments {
            let value = value.to_string();
            if let Some(cards) = self.card_names(&value) {
                for noun in STORE_NOUNS {
                    pattern = pattern.replace(&format!("{noun} {{ ${name} }}"), &cards);
                }
            }
            let has_stores = STORE_PLACEHOLDERS.contains(name);
            values.push(if has_stores { self.stores_in(&value) } else { value });
        }

        let named: Vec<(&str, &dyn Display)> =
            arguments.iter().zip(&values).map(|((name, _), value)| (*name, value as _)).collect();
        text::format_pattern(&pattern, &named)
    }

    /// Names the stores in a list of IDs such as `1,2`.
    fn stores_in(self, ids: &str) -> String {
        let name = |part: &str| {
            let word = part.trim_end_matches(SEPARATORS);
            match word.parse() {
                Ok(id) => part.replacen(word, &self.store(StoreId(id)), 1),
                Err(_) => part.to_owned(),
            }
        };
        ids.split_inclusive(SEPARATORS).map(name).collect()
    }

    /// The names on the cards of a list of stores, without repeating an engine: `TiKV 1 and 2`.
    /// `None` if the list has no store, or one without a card.
    fn card_names(self, list: &str) -> Option<String> {
        let mut names = String::new();
        let mut previous_engine = None;
        // A list from a command, such as `1,2`, gets the spaces of a sentence.
        let list = list.replace(", ", ",").replace(',', ", ");
        for part in list.split_inclusive(SEPARATORS) {
            let word = part.trim_end_matches(SEPARATORS);
            let Some(id) = self.store_called(word) else {
                names += part;
                continue;
            };

            let (_, engine) = self.cards.iter().find(|(store, _)| *store == id)?;
            let has_host = self.hosts.iter().any(|(store, _)| *store == id);
            if !has_host && previous_engine != Some(engine) {
                names += engine.name();
                names += " ";
            }
            names += &part.replacen(word, &self.store(id), 1);
            previous_engine = Some(engine);
        }
        previous_engine.map(|_| names)
    }

    /// The store that a word stands for, as its ID or as the name of its host.
    fn store_called(self, word: &str) -> Option<StoreId> {
        let host = self.hosts.iter().find(|(_, name)| **name == *word);
        word.parse().map(StoreId).ok().or(host.map(|(store, _)| *store))
    }
}

/// Calls all nodes by their IDs.
impl From<Lang> for Naming<'_> {
    fn from(lang: Lang) -> Self {
        Naming { lang, hosts: &[], cards: &[], pd: None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cards() -> StoreHosts {
        let engines = [(1, Engine::TiKv), (2, Engine::TiKv), (4, Engine::TiFlash)];
        let cards = engines.map(|(id, engine)| (StoreId(id), engine)).to_vec();
        StoreHosts { cards, ..StoreHosts::default() }
    }

    #[test]
    fn a_store_has_the_name_on_its_card() {
        let cards = cards();
        let naming = cards.naming(Lang::En);
        assert_eq!(text!(naming, "event-store-stopped", store = 4), "TiFlash 4 stopped");
        assert_eq!(naming.stores(&[1, 2].map(StoreId)), "TiKV 1 and 2");
        assert_eq!(naming.stores(&[1, 2, 4].map(StoreId)), "TiKV 1, 2, TiFlash 4");
        assert_eq!(cards.naming(Lang::Zh).stores(&[StoreId(2)]), "TiKV 2");

        // Region 2 is not store 2.
        let known = text!(naming, "event-leader-known", store = 1, region = 2);
        assert_eq!(known, "PD learned that TiKV 1 leads Region 2");

        let hosts = StoreHosts { stores: vec![(StoreId(1), "kv-a1".into())], ..cards };
        assert_eq!(hosts.naming(Lang::En).stores(&[StoreId(1)]), "kv-a1");
    }

    #[test]
    fn a_store_without_a_card_keeps_its_id() {
        assert_eq!(cards().naming(Lang::En).stores(&[1, 9].map(StoreId)), "stores 1 and 9");
        assert_eq!(Naming::from(Lang::En).stores(&[StoreId(1)]), "store 1");
    }
}
