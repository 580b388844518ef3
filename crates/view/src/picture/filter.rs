//! The filter for Regions that the user types: `dead store:5`, `orders -learner`, `1000-1040`.
//!
//! Region IDs, stores and tables are alternatives within their kind: a Region must match one term
//! of each kind that is given. It must have every flag that is named, such as `dead` or `differs`.
//! A `-` before a term excludes the Regions that match it.

use sim::StoreId;
use text::text;

use crate::state::flags::RegionFlag;

use crate::Lang;
use crate::state::cluster_view::{CellRole, RegionRow, StoreView};

/// A parsed filter. The default matches every Region.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    terms: Vec<FilterTerm>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct FilterTerm {
    criterion: Criterion,
    is_excluded: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Criterion {
    /// Region ids, both ends included.
    Regions(u64, u64),
    /// Regions with a peer on this store.
    Store(StoreId),
    /// Tables whose name contains this.
    Table(String),
    Flag(RegionFlag),
    /// Regions in which the compared clusters differ.
    Differs,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FilterError {
    pub word: String,
    pub expected: ExpectedWord,
}

/// The kind of word that the parser expected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExpectedWord {
    /// A store's number.
    Store,
    /// A region's number, or two with a dash between.
    Regions,
    /// The end of a range that is not before its beginning.
    Ascending,
    /// A flag or a part of a table's name, with suggestions.
    StateOrTable(Vec<String>),
}

/// The word for Regions in which the compared clusters differ.
pub const DIFFERS: &str = "differs";

/// Parses a filter. `tables` are the names of all tables.
///
/// # Errors
/// The first invalid word, and what was expected in its place.
pub fn parse(text: &str, tables: &[&str]) -> Result<Filter, FilterError> {
    let terms = text.split_whitespace().map(|word| {
        let (is_excluded, rest) = match word.strip_prefix(['-', '!']) {
            Some(rest) => (true, rest),
            None => (false, word),
        };
        match parse_criterion(rest, tables) {
            Ok(criterion) => Ok(FilterTerm { criterion, is_excluded }),
            Err(expected) => Err(FilterError { word: word.to_owned(), expected }),
        }
    });
    Ok(Filter { terms: terms.collect::<Result<_, _>>()? })
}

/// Parses `kind:value`, Region IDs, the short forms `s5` and `r12`, a flag, or a table's name.
fn parse_criterion(word: &str, tables: &[&str]) -> Result<Criterion, ExpectedWord> {
    let word = word.to_ascii_lowercase();
    if let Some((kind, value)) = word.split_once(':') {
        return match kind {
            "store" | "s" | "on" => parse_store(value),
            "region" | "r" => parse_regions(value),
            "table" | "t" => parse_table(value, tables),
            "state" | "is" => parse_flag(value).ok_or_else(|| suggestions(value, &[])),
            _ => Err(suggestions(value, tables)),
        };
    }

    if word.starts_with(|first: char| first.is_ascii_digit()) {
        return parse_regions(&word);
    }
    let number_after = |prefix: char| word.strip_prefix(prefix).filter(|rest| is_number(rest));
    if let Some(id) = number_after('s') {
        return parse_store(id);
    }
    if let Some(id) = number_after('r') {
        return parse_regions(id);
    }
    parse_flag(&word).map_or_else(|| parse_table(&word, tables), Ok)
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn parse_store(text: &str) -> Result<Criterion, ExpectedWord> {
    text.parse().map(|id| Criterion::Store(StoreId(id))).map_err(|_| ExpectedWord::Store)
}

/// Parses one Region ID, or a range such as `10-20` or `10..20`.
fn parse_regions(text: &str) -> Result<Criterion, ExpectedWord> {
    let id = |text: &str| text.parse::<u64>().map_err(|_| ExpectedWord::Regions);
    let (first, last) = match text.split_once("..").or_else(|| text.split_once('-')) {
        Some((first, last)) => (id(first)?, id(last)?),
        None => (id(text)?, id(text)?),
    };
    if last < first { Err(ExpectedWord::Ascending) } else { Ok(Criterion::Regions(first, last)) }
}

fn parse_flag(word: &str) -> Option<Criterion> {
    if word == DIFFERS {
        return Some(Criterion::Differs);
    }
    RegionFlag::ALL.into_iter().find(|flag| flag.name() == word).map(Criterion::Flag)
}

fn parse_table(word: &str, tables: &[&str]) -> Result<Criterion, ExpectedWord> {
    let exists = !word.is_empty() && tables.iter().any(|name| name.contains(word));
    if exists { Ok(Criterion::Table(word.to_owned())) } else { Err(suggestions(word, tables)) }
}

/// The flags and tables that share their first two characters with `word`, or else all of them.
fn suggestions(word: &str, tables: &[&str]) -> ExpectedWord {
    let flags = RegionFlag::ALL.iter().map(|flag| flag.name()).chain([DIFFERS]);
    let known: Vec<&str> = flags.chain(tables.iter().copied()).collect();
    let begins_alike = |name: &&str| {
        let common_prefix = word.chars().zip(name.chars()).take_while(|(a, b)| a == b).count();
        common_prefix >= 2
    };
    let mut similar: Vec<&str> = known.iter().copied().filter(begins_alike).collect();
    if similar.is_empty() {
        similar = known;
    }
    ExpectedWord::StateOrTable(similar.into_iter().map(str::to_owned).collect())
}

impl Filter {
    /// Whether it has no terms, and so matches every Region.
    pub fn is_empty(&self) -> bool {
        self.terms.is_empty()
    }

    /// Whether a Region passes the filter. `differs` says whether the compared clusters differ in
    /// that Region.
    pub fn matches(&self, row: &RegionRow, stores: &[StoreView], differs: bool) -> bool {
        // For each kind of alternatives: whether any term matched; `None` if the filter has none.
        let mut any_region = None;
        let mut any_store = None;
        let mut any_table = None;
        for FilterTerm { criterion, is_excluded } in &self.terms {
            let is_match = criterion.matches(row, stores, differs);
            if *is_excluded {
                if is_match {
                    return false;
                }
                continue;
            }
            let any_of_kind = match criterion {
                Criterion::Regions(..) => &mut any_region,
                Criterion::Store(_) => &mut any_store,
                Criterion::Table(_) => &mut any_table,
                Criterion::Flag(_) | Criterion::Differs if is_match => continue,
                Criterion::Flag(_) | Criterion::Differs => return false,
            };
            *any_of_kind = Some(is_match || *any_of_kind == Some(true));
        }
        ![any_region, any_store, any_table].contains(&Some(false))
    }
}

impl Criterion {
    /// Whether a Region meets this criterion. `differs` says whether the clusters differ in it.
    fn matches(&self, row: &RegionRow, stores: &[StoreView], differs: bool) -> bool {
        match self {
            Criterion::Regions(first, last) => (*first..=*last).contains(&row.region.0),
            Criterion::Store(id) => {
                let index = stores.iter().position(|store| store.id == *id);
                let cell = index.and_then(|index| row.cells.get(index));
                cell.is_some_and(|cell| !matches!(cell.role, CellRole::Empty | CellRole::Tombstone))
            }
            Criterion::Table(part) => row
                .table
                .as_ref()
                .is_some_and(|name| name.to_ascii_lowercase().contains(part.as_str())),
            Criterion::Flag(flag) => row.flags.has(*flag),
            Criterion::Differs => differs,
        }
    }
}

/// Adds a word to the filter's text, or removes it if it is there. A click on a chip does this.
pub fn toggle_word(text: &str, word: &str) -> String {
    let mut words: Vec<&str> = text.split_whitespace().collect();
    match words.iter().position(|other| *other == word) {
        Some(index) => {
            words.remove(index);
        }
        None => words.push(word),
    }
    words.join(" ")
}

pub fn has_word(text: &str, word: &str) -> bool {
    text.split_whitespace().any(|other| other == word)
}

impl FilterError {
    /// The error message, which says what was expected.
    pub fn text(&self, lang: Lang) -> String {
        let word = &self.word;
        match &self.expected {
            ExpectedWord::Store => text!(lang, "filter-store-wanted", word),
            ExpectedWord::Regions => text!(lang, "filter-regions-wanted", word),
            ExpectedWord::Ascending => text!(lang, "filter-order-wanted", word),
            ExpectedWord::StateOrTable(known) => {
                text!(lang, "filter-word-unknown", word, known = known.join(", "))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use sim::command::Command;
    use sim::{Cluster, Millis, Release};

    use super::*;
    use crate::Projector;
    use crate::state::cluster_view::ReplicaMatrix;
    use crate::state::project::testing::two_tables;

    const TABLES: [&str; 2] = ["shop.orders", "shop.items"];

    /// Store 1 is stopped: the regions 10 and 20 have a dead peer, 30 has none.
    fn matrix() -> Rc<ReplicaMatrix> {
        let mut cluster = Cluster::new(&two_tables(), Release::V8_5_2.behaviors(), 1)
            .expect("the setup is sound");
        cluster.advance(Millis(30_000));
        cluster.apply(&Command::StopStores(vec![StoreId(1)])).expect("it runs");
        Projector::default().project(&cluster).matrix
    }

    fn found(matrix: &ReplicaMatrix, text: &str) -> Vec<u64> {
        let filter = parse(text, &TABLES).unwrap_or_else(|error| panic!("{error:?}"));
        let differs = |row: &RegionRow| row.region.0 == 20;
        let rows = matrix.rows.iter();
        let rows = rows.filter(|row| filter.matches(row, &matrix.stores, differs(row)));
        rows.map(|row| row.region.0).collect()
    }

    #[test]
    fn words_of_a_kind_widen_and_words_of_different_kinds_narrow() {
        let matrix = matrix();
        let cases: [(&str, &[u64]); 14] = [
            ("", &[10, 20, 30]),
            ("10", &[10]),
            ("10 30", &[10, 30]),
            ("10-20", &[10, 20]),
            ("store:4", &[30]),
            ("s1 s4", &[10, 20, 30]),
            ("s1 orders", &[10, 20]),
            ("items", &[30]),
            ("dead", &[10, 20]),
            ("dead 20-99", &[20]),
            ("dead differs", &[20]),
            ("-dead", &[30]),
            ("orders -10", &[20]),
            ("learner", &[]),
        ];
        for (text, expected) in cases {
            assert_eq!(found(&matrix, text), expected, "{text:?}");
        }
    }

    #[test]
    fn what_cannot_be_read_says_what_would_be_right() {
        let wrong = |text: &str| match parse(text, &TABLES) {
            Ok(filter) => panic!("{text:?} was read as {filter:?}"),
            Err(error) => error.text(Lang::En),
        };
        assert_eq!(
            wrong("deda"),
            "“deda” is neither a state nor a table. Try dead",
            "what begins alike is named"
        );
        assert!(wrong("dead zzz").contains("leaderless") && wrong("zzz").contains("shop.items"));
        assert!(wrong("store:x").contains("store:5"));
        assert!(wrong("10-x").contains("1000-1040"));
        assert!(wrong("30-10").contains("larger"));
        assert!(wrong("table:").contains("shop.orders"));
        assert!(parse("s", &TABLES).is_ok(), "it is a part of a table's name");
    }

    #[test]
    fn a_chip_adds_its_word_and_takes_it_away() {
        assert_eq!(toggle_word("orders", "dead"), "orders dead");
        assert_eq!(toggle_word("dead orders ", "dead"), "orders");
        assert!(has_word("a dead", "dead") && !has_word("deadly", "dead"));
    }
}
