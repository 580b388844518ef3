//! Collects the names that a scenario and its run use.

use sim::sorted::{SortedMap, SortedSet};

use super::kind::NameKind;
use super::walk::NameVisitor;

#[derive(Default)]
pub(super) struct FoundNames {
    /// By its kind and its normalized form, the spellings of each name in the order of their first
    /// use. A table is split from its database.
    pub(super) spellings: SortedMap<(NameKind, String), Vec<String>>,
    /// The tables that were named with their database.
    pub(super) whole_tables: SortedSet<String>,
    /// The domains of the hosts, such as `example.net`.
    pub(super) domains: SortedSet<String>,
    texts: Vec<String>,
}

impl NameVisitor for FoundNames {
    fn name(&mut self, kind: NameKind, name: &mut String) {
        if kind == NameKind::Table
            && let Some((database, table)) = name.split_once('.')
        {
            self.add(NameKind::Database, database);
            self.add(NameKind::Table, table);
            self.whole_tables.insert(name.clone());
            return;
        }
        if kind == NameKind::Host
            && let Some(domain) = domain_of(name)
        {
            self.domains.insert(domain.to_ascii_lowercase());
        }
        self.add(kind, name);
    }

    fn text(&mut self, text: &mut String) {
        self.texts.push(text.clone());
    }
}

impl FoundNames {
    fn add(&mut self, kind: NameKind, name: &str) {
        let normalized = kind.normalize(name);
        let spellings = self.spellings.entry((kind, normalized)).or_default();
        if !spellings.iter().any(|spelling| spelling == name) {
            spellings.push(name.to_owned());
        }
    }

    /// Adds the names that only texts have, as far as their form gives them away: IP addresses,
    /// other hosts in the cluster's domain, such as those of TiDB, and the name in a TiUP command.
    pub(super) fn add_names_in_texts(&mut self) {
        let is_in_host = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
        for text in std::mem::take(&mut self.texts) {
            for word in text.split(|c| !is_in_host(c)).map(|word| word.trim_matches('.')) {
                if is_ip_address(word) || self.is_in_domain(&word.to_ascii_lowercase()) {
                    self.add(NameKind::Host, word);
                }
            }
            for command in text.split('`') {
                if let Some(name) = commands::cluster_name(command) {
                    self.add(NameKind::Cluster, name);
                }
            }
        }
    }

    fn is_in_domain(&self, word: &str) -> bool {
        let mut endings = word.match_indices('.').map(|(dot, _)| &word[dot + 1..]);
        let is_domain = word.contains('.') && self.domains.contains(word);
        is_domain || endings.any(|ending| self.domains.contains(ending))
    }
}

pub(super) fn is_ip_address(word: &str) -> bool {
    word.split('.').count() == 4 && word.split('.').all(|part| part.parse::<u8>().is_ok())
}

/// `example.net` for `kv1.fra.example.net`, and `corp` for `kv1.corp`.
fn domain_of(host: &str) -> Option<&str> {
    if is_ip_address(host) {
        return None;
    }
    let (dot, _) = host.rmatch_indices('.').take(2).last()?;
    Some(&host[dot + 1..])
}
