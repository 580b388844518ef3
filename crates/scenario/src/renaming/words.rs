//! Replaces names in texts, where they are whole words.
//!
//! A name may also be an ordinary word, such as the zone `a` or the table `store`. It is then
//! replaced only where the text marks it as a name: "zone a", "a 可用区", `shop.store`, or in quotes.

use std::cmp::Reverse;

use sim::location::{Labels, host_and_port};
use sim::sorted::{SortedSet, StableSort};
use sim::{Places, Setup};

use super::found::{FoundNames, without_domain};
use super::kind::NameKind;
use super::replacements::{Replacements, host_names};

/// The words that sentences and commands about any cluster need.
const ORDINARY_WORDS: &str = "a i all an and any are as at be but by for from has if in is it its \
    no not of off on one or so the to two up us was we with \
    backup client cluster config data database db default deploy dev disk down follower group \
    host key keys kv label leader learner learners log machine member new node old pd peer \
    primary rack raft read recovery region regions replica replicas rows rule rules server state \
    status step store stores table tables test tidb tiflash tikv tiup voter voters write zone";

/// The Chinese nouns that mark a name, by the English one.
const CHINESE_NOUNS: [(&str, &[&str]); 10] = [
    ("region", &["地域", "区域"]),
    ("zone", &["可用区", "区"]),
    ("dc", &["数据中心", "机房"]),
    ("idc", &["数据中心", "机房"]),
    ("rack", &["机架"]),
    ("host", &["主机", "机器"]),
    ("disk", &["磁盘"]),
    ("database", &["库", "数据库"]),
    ("table", &["表"]),
    ("cluster", &["集群"]),
];

/// The parts of a domain that say nothing of its owner, apart from those of one or two letters.
const COMMON_DOMAIN_PARTS: &str =
    "com net org edu gov dev cloud example local localdomain internal lan svc cluster compute";

const QUOTES: [char; 9] = ['`', '"', '\'', '“', '”', '‘', '’', '「', '」'];

pub(super) struct WordReplacer {
    /// The longest first, so that a whole host goes before its parts.
    names: Vec<NameInText>,
}

struct NameInText {
    old: String,
    new: String,
    /// The English noun for its kind, such as `zone`.
    noun: String,
}

impl WordReplacer {
    pub(super) fn new(
        replacements: &Replacements,
        found: &FoundNames,
        setup: &Setup,
    ) -> WordReplacer {
        let mut replacer = WordReplacer { names: Vec::new() };
        replacer.add_names_on_screen(replacements, setup);
        for table in &found.whole_tables {
            replacer.add(table, &replacements.new_name(NameKind::Table, table), "table");
        }
        let mut owners = Vec::new();
        for ((kind, normalized), replacement) in &replacements.names {
            let old = &replacement.old_spellings[0];
            replacer.add(old, &replacement.new_name, noun_for(kind));
            if *kind == NameKind::Host
                && !found.domains.contains(normalized)
                && !found.outside_hosts.contains(normalized)
            {
                let bare_name = without_domain(old).trim_matches(['[', ']']);
                replacer.add(bare_name, &replacement.new_name, "host");
                owners.extend(owner_of(normalized));
            }
        }
        owners.dedup();
        for owner in owners {
            replacer.add(owner, "example", "domain");
        }
        replacer.names.stable_sort_by_key(|name| Reverse(name.old.len()));
        replacer
    }

    fn add(&mut self, old: &str, new: &str, noun: &str) {
        if !old.is_empty() {
            let [old, new, noun] = [old, new, noun].map(str::to_owned);
            self.names.push(NameInText { old, new, noun });
        }
    }

    /// Adds the names that the narrator puts into a story: those of PD's members, the short names
    /// of hosts, and groups such as `z1/r1`.
    fn add_names_on_screen(&mut self, replacements: &Replacements, setup: &Setup) {
        for (member, place) in &setup.pd_places {
            if let Some(name) = &place.name {
                self.add(name, &member.name(), "member");
            }
        }

        let host_names = host_names(setup);
        let of_stores = setup.stores.iter().map(|store| host_and_port(&store.meta.address).0);
        let of_members = setup.pd_places.values().filter_map(|place| place.host());
        for host in of_stores.chain(of_members).collect::<SortedSet<_>>() {
            let new_name = replacements.new_name(NameKind::Host, host);
            self.add(host_names.shorten(host), &new_name, "host");
        }

        let places = Places::from_setup(setup);
        let new_value = |(key, value): (&String, &String)| {
            (key.clone(), replacements.new_name(NameKind::label_value(key), value))
        };
        for labels in setup.stores.iter().map(|store| &store.meta.labels) {
            let new_labels: Labels = labels.iter().map(new_value).collect();
            let groups = places.groups(labels).into_iter().zip(places.groups(&new_labels));
            for ((label, old), (_, new)) in groups.filter(|((_, old), _)| old.contains('/')) {
                self.add(&old, &new, label);
            }
        }
    }

    pub(super) fn replace(&self, text: &str) -> String {
        self.replace_names(text, false)
    }

    /// Also drops a noun that the new name repeats: "zone dublin" becomes "zone-1".
    pub(super) fn replace_in_prose(&self, text: &str) -> String {
        self.replace_names(text, true)
    }

    fn replace_names(&self, text: &str, drops_nouns: bool) -> String {
        let mut replaced = String::new();
        let mut position = 0;
        while let Some(next) = text[position..].chars().next() {
            let (before, rest) = text.split_at(position);
            if let Some(name) = self.name_at(before, rest) {
                let mut after = &rest[name.old.len()..];
                // A quoted command such as `stop zone a` needs its noun.
                let is_in_code = before.matches('`').count() % 2 == 1;
                if drops_nouns && !is_in_code && name.repeats_noun() {
                    after = name.push_without_noun(&mut replaced, after);
                } else {
                    replaced.push_str(&name.new);
                }
                position = text.len() - after.len();
            } else {
                replaced.push(next);
                position += next.len_utf8();
            }
        }
        replaced
    }

    /// The longest name with which `rest` begins. Among equal names, the noun beside it decides.
    fn name_at(&self, before: &str, rest: &str) -> Option<&NameInText> {
        // The `t` of "don't" is no word.
        let before_word = before.strip_suffix(['\'', '’']).unwrap_or(before);
        if continues_word(before_word, rest) {
            return None;
        }
        let mut names = self.names.iter().filter(|name| name.is_at(before, rest));
        let first = names.next()?;
        let (_, after) = rest.split_at(first.old.len());
        if first.has_noun_beside(before, after) {
            return Some(first);
        }
        let mut equally_long = names.take_while(|name| name.old.len() == first.old.len());
        equally_long.find(|name| name.has_noun_beside(before, after)).or(Some(first))
    }
}

impl NameInText {
    /// Whether `rest` begins with this name as a whole word, and the text means the name by it.
    fn is_at(&self, before: &str, rest: &str) -> bool {
        let Some((word, after)) = rest.split_at_checked(self.old.len()) else { return false };
        if !is_same_name(word, &self.old) || continues_word(word, after) {
            return false;
        }
        if self.has_noun_beside(before, after) {
            return true;
        }
        if word.bytes().all(|byte| byte.is_ascii_digit()) {
            return false;
        }

        // "Plan B" is not about the zone `b`.
        let is_other_letter = word.len() == 1 && word != self.old;
        let is_ordinary = is_other_letter
            || ORDINARY_WORDS.split(' ').any(|ordinary| ordinary.eq_ignore_ascii_case(word));
        let is_quoted = before.ends_with(QUOTES) && after.starts_with(QUOTES);
        let is_whole_text = before.is_empty() && after.is_empty();
        !is_ordinary || is_quoted || is_whole_text
    }

    /// Whether the noun for its kind stands before it, or in Chinese on either side. In English, a
    /// noun after it proves nothing: "a zone".
    fn has_noun_beside(&self, before: &str, after: &str) -> bool {
        let before = before.trim_end_matches([' ', '=']);
        let last_word = before.rsplit(|c| !is_in_word(c)).next().unwrap_or_default();
        let mut forms = [last_word, last_word.trim_end_matches('s')].into_iter();
        if forms.any(|form| form.eq_ignore_ascii_case(&self.noun)) {
            return true;
        }
        let mut nouns = self.chinese_nouns();
        nouns.any(|noun| before.ends_with(noun) || after.trim_start().starts_with(noun))
    }

    fn chinese_nouns(&self) -> impl Iterator<Item = &'static str> {
        let entries = CHINESE_NOUNS.iter().filter(|(english, _)| *english == self.noun);
        entries.flat_map(|(_, chinese)| chinese.iter().copied())
    }

    /// A single character may be part of another word, as 区 is of 地区, so it has to stay.
    fn droppable_chinese_nouns(&self) -> impl Iterator<Item = &'static str> {
        self.chinese_nouns().filter(|noun| noun.chars().count() > 1)
    }

    /// Whether the new name begins with the noun for its kind, as `zone-1` does.
    fn repeats_noun(&self) -> bool {
        self.new.strip_prefix(&self.noun).is_some_and(|rest| rest.starts_with('-'))
    }

    /// Appends the new name to `text`, in place of the noun on either side. Returns what is left of
    /// the text `after` the name.
    fn push_without_noun<'a>(&self, text: &mut String, after: &'a str) -> &'a str {
        // Without a space, the name would join the word beyond the noun.
        let had_space = text.ends_with(' ');
        text.truncate(self.without_noun_before(text).len());
        if text.ends_with(is_in_word) || (had_space && text.ends_with(char::is_alphanumeric)) {
            text.push(' ');
        }
        text.push_str(&self.new);

        let rest = self.without_noun_after(after);
        let had_space = after.starts_with(' ');
        if rest.starts_with(is_in_word) || (had_space && rest.starts_with(char::is_alphanumeric)) {
            text.push(' ');
        }
        rest
    }

    /// The text `before` the name, without the name's noun at its end.
    fn without_noun_before<'a>(&self, before: &'a str) -> &'a str {
        let words = before.trim_end_matches(' ');
        let last_word = words.rsplit(|c| !is_in_word(c) && c != '-').next().unwrap_or_default();
        if last_word.eq_ignore_ascii_case(&self.noun) {
            return &words[..words.len() - last_word.len()];
        }
        self.droppable_chinese_nouns().find_map(|noun| words.strip_suffix(noun)).unwrap_or(before)
    }

    /// The text `after` the name, without the name's Chinese noun at its beginning.
    fn without_noun_after<'a>(&self, after: &'a str) -> &'a str {
        let words = after.trim_start_matches(' ');
        self.droppable_chinese_nouns().find_map(|noun| words.strip_prefix(noun)).unwrap_or(after)
    }
}

/// The part of a host's domain that names its owner: `acme` for `kv1.fra.acme.com.cn`.
fn owner_of(host: &str) -> Option<&str> {
    let domain = host.strip_prefix(without_domain(host))?;
    let is_common = |part: &str| COMMON_DOMAIN_PARTS.split(' ').any(|common| common == part);
    domain.rsplit('.').find(|part| part.len() > 2 && !is_common(part))
}

fn noun_for(kind: &NameKind) -> &str {
    match kind {
        NameKind::Host => "host",
        NameKind::LabelKey => "label",
        NameKind::LabelValue(key) => key,
        NameKind::Database => "database",
        NameKind::Table => "table",
        NameKind::Cluster => "cluster",
        NameKind::Policy => "policy",
        NameKind::RuleGroup => "group",
        NameKind::Rule => "rule",
    }
}

/// Compares without regard to case, and to the sign between the parts of a name: a scenario's ID
/// spells the table `card_auth` as `card-auth`.
fn is_same_name(word: &str, name: &str) -> bool {
    let normalize = |byte: u8| if b"._".contains(&byte) { b'-' } else { byte.to_ascii_lowercase() };
    word.bytes().map(normalize).eq(name.bytes().map(normalize))
}

/// Whether one word spans the end of `left` and the beginning of `right`.
fn continues_word(left: &str, right: &str) -> bool {
    left.ends_with(is_in_word) && right.starts_with(is_in_word)
}

/// Chinese has no spaces, so a word can begin and end at each of its characters.
fn is_in_word(c: char) -> bool {
    const FIRST_CJK_CHARACTER: char = '\u{2e80}';
    c.is_alphanumeric() && c < FIRST_CJK_CHARACTER
}
