//! Collects the names that a scenario and its run use.

use sim::sorted::{SortedMap, SortedSet};

use super::kind::NameKind;
use super::walk::NameVisitor;
use super::written::{self, is_in_host};

#[derive(Default)]
pub(super) struct FoundNames {
    /// By its kind and its normalized form, the spellings of each name in the order of their first
    /// use. A table is split from its database.
    pub(super) spellings: SortedMap<(NameKind, String), Vec<String>>,
    /// The tables that were named with their database.
    pub(super) whole_tables: SortedSet<String>,
    /// The domains of the hosts, such as `example.net`.
    pub(super) domains: SortedSet<String>,
    /// The hosts outside the cluster, in lowercase. Their parts are often ordinary words, as in
    /// `alerts.example.com`, so only their whole names are replaced.
    pub(super) outside_hosts: SortedSet<String>,
    texts: Vec<String>,
    written_commands: Vec<String>,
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

    fn written_command(&mut self, command: &str) {
        self.written_commands.push(command.to_owned());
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
    /// other hosts in the cluster's domain or named like its own, and the name in a TiUP command.
    pub(super) fn add_names_in_texts(&mut self) {
        let prefixes: SortedSet<String> =
            self.hosts().filter_map(prefix_of).map(str::to_owned).collect();
        for text in std::mem::take(&mut self.texts) {
            for word in text.split(|c| !is_in_host(c)).map(|word| word.trim_matches('.')) {
                let lowercase = word.to_ascii_lowercase();
                if is_ip_address(word)
                    || self.is_in_domain(&lowercase)
                    || self.is_named_like_hosts(&lowercase, &prefixes)
                {
                    self.add(NameKind::Host, word);
                }
            }
            for address in ipv6_addresses(&text) {
                // The address of a node has brackets.
                let in_brackets = format!("[{}]", address.to_ascii_lowercase());
                if !self.hosts().any(|host| host == in_brackets) {
                    self.add(NameKind::Host, address);
                }
            }
            for command in text.split('`') {
                if let Some(name) = commands::cluster_name(command) {
                    self.add(NameKind::Cluster, name);
                }
            }
        }
    }

    /// Adds the hosts that only written commands have. It follows `add_names_in_texts`, which
    /// finds those that belong to the cluster.
    pub(super) fn add_outside_hosts(&mut self) {
        for command in std::mem::take(&mut self.written_commands) {
            for host in written::hosts(&command) {
                let lowercase = host.to_ascii_lowercase();
                if !self
                    .hosts()
                    .any(|known| [known, without_domain(known)].contains(&lowercase.as_str()))
                {
                    self.add(NameKind::Host, host);
                    self.outside_hosts.insert(lowercase);
                }
            }
        }
    }

    /// The hosts that have been found so far, in lowercase.
    fn hosts(&self) -> impl Iterator<Item = &str> {
        let hosts = self.spellings.keys().filter(|(kind, _)| *kind == NameKind::Host);
        hosts.map(|(_, host)| host.as_str())
    }

    /// Whether `word` is a further host with one of the `prefixes`, as `kv-old7` beside `kv-a1`.
    fn is_named_like_hosts(&self, word: &str, prefixes: &SortedSet<String>) -> bool {
        let name = without_domain(word);
        let begins_with = |known: &str| {
            let rest = name.strip_prefix(without_domain(known));
            rest.is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
        };
        name.contains(|c: char| c.is_ascii_digit())
            && prefixes.iter().any(|prefix| name.starts_with(prefix.as_str()))
            && !NameKind::Host.is_built_in(name)
            && !self.hosts().any(begins_with)
            && !self.spellings.keys().any(|(_, known)| known == name)
    }

    fn is_in_domain(&self, word: &str) -> bool {
        let mut endings = word.match_indices('.').map(|(dot, _)| &word[dot + 1..]);
        let is_domain = word.contains('.') && self.domains.contains(word);
        is_domain || endings.any(|ending| self.domains.contains(ending))
    }
}

pub(super) fn without_domain(host: &str) -> &str {
    match host.split_once('.') {
        Some((first_part, _)) if !is_ip_address(host) => first_part,
        Some(_) | None => host,
    }
}

fn is_ip_address(word: &str) -> bool {
    word.split('.').count() == 4 && word.split('.').all(|part| part.parse::<u8>().is_ok())
}

fn ipv6_addresses(text: &str) -> impl Iterator<Item = &str> {
    let is_group = |group: &str| group.len() <= 4 && group.bytes().all(|b| b.is_ascii_hexdigit());
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != ':');
    words.map(|word| word.trim_matches(':')).filter(move |word| {
        // A time of day has colons too, but fewer, and never two in a row.
        (word.contains("::") || word.split(':').count() == 8) && word.split(':').all(is_group)
    })
}

/// The beginning that a host shares with its siblings: `pay-kv-` for `pay-kv-a1`, and `kv` for
/// `kv1`. `None` for a single letter or a role, with which too many other words begin.
fn prefix_of(host: &str) -> Option<&str> {
    let name = without_domain(host);
    let letters = &name[..name.find(|c: char| c.is_ascii_digit())?];
    let prefix = letters.rfind('-').map_or(letters, |hyphen| &letters[..=hyphen]);
    let is_role = NameKind::Host.is_built_in(&format!("{}-1", prefix.trim_end_matches('-')));
    (prefix.len() > 1 && !is_role).then_some(prefix)
}

/// `example.net` for `kv1.fra.example.net`, and `corp` for `kv1.corp`.
fn domain_of(host: &str) -> Option<&str> {
    if is_ip_address(host) {
        return None;
    }
    let (dot, _) = host.rmatch_indices('.').take(2).last()?;
    Some(&host[dot + 1..])
}
