//! The file of a dealt drill. It holds neither the fault nor the goals: opening it takes them from
//! the library, so that nobody can edit them.
//!
//! ```text
//! scenario drill-partition revision 5 variant 17
//! victims table shop.orders tikv 3,7
//! scenario drills-on-cluster
//! …
//! ```
//!
//! Strings such as `"expect-victims"` are the text keys of error messages.

use std::cell::RefCell;

use commands::ParseError;
use commands::words::{List, Words, table_name};

use super::rebuild;
use crate::file::deal::{Deal, DrillCluster, Victims};
use crate::file::variant::{parse_variant_number, starts_with_keyword};
use crate::file::{Scenario, reader};
use crate::{library, revision};

const VICTIMS: &str = "victims";
const EXPECT_VICTIMS: &str = "expect-victims";

thread_local! {
    /// The page prints its run whenever it saves, and building a drill takes longer than a frame.
    static LAST_BUILT: RefCell<Option<Scenario>> = const { RefCell::new(None) };
}

/// Whether a scenario file or a run file is that of a dealt drill.
pub fn is_file(text: &str) -> bool {
    text.trim_start().lines().nth(1).is_some_and(|line| starts_with_keyword(VICTIMS, line))
}

/// The file of a dealt drill. `None` for any other scenario, also for a changed copy of one.
pub fn print_file(scenario: &Scenario) -> Option<String> {
    let Scenario { id, variant, deal, .. } = scenario;
    let deal = deal.as_deref()?;
    let is_unchanged = LAST_BUILT.with_borrow_mut(|built| {
        if built.as_ref() != Some(scenario) {
            *built = rebuild(id, *variant, deal.clone());
        }
        built.as_ref() == Some(scenario)
    });
    if !is_unchanged {
        return None;
    }

    let Victims { table, tikv, tiflash, pd } = &deal.victims;
    let mut file = format!("scenario {id} revision {} variant {variant}\n", deal.revision);
    file += &format!("{VICTIMS} table {table}");
    let lists = [List(tikv).to_string(), List(tiflash).to_string(), List(pd).to_string()];
    for (kind, list) in ["tikv", "tiflash", "pd"].into_iter().zip(lists) {
        if !list.is_empty() {
            file += &format!(" {kind} {list}");
        }
    }
    Some(format!("{file}\n{}", deal.cluster.file()))
}

/// Parses a text for which [`is_file`] holds, and builds its drill.
///
/// # Errors
/// The first error, with its line and column.
pub fn parse_file(text: &str) -> Result<Scenario, ParseError> {
    let mut lines = text.lines().zip(1..).skip_while(|(line, _)| line.trim().is_empty());
    let mut next_words = || {
        let (line, line_number) = lines.next().unwrap_or_default();
        (Words::new(line_number, line), line_number)
    };

    let (mut words, _) = next_words();
    let example = "scenario drill-partition revision 5 variant 17";
    words.expect_keywords("scenario", example)?;
    let id = words.next_word("expect-dealt-drill")?;
    if !library::DRILLS.contains(&id.text) {
        return Err(id.expected("expect-dealt-drill"));
    }
    words.expect_keywords("revision", example)?;
    let revision_word = words.clone().next_word("expect-revision")?;
    let revision = words.count("expect-revision")?;
    if revision > revision::current(id.text) {
        return Err(revision_word.expected("expect-revision"));
    }
    words.expect_keywords("variant", example)?;
    let number = parse_variant_number(&mut words)?;
    words.expect_end()?;

    let (mut words, victims_line) = next_words();
    let keyword = words.next_word(EXPECT_VICTIMS)?;
    let victims = parse_victims(words)?;

    // Empty lines take the place of those above, so that errors keep their line numbers.
    let cluster_lines: Vec<&str> = text.lines().skip(victims_line).collect();
    let cluster = reader::parse_scenario(&("\n".repeat(victims_line) + &cluster_lines.join("\n")))?;
    let deal =
        DrillCluster::from_scenario(&cluster).map(|cluster| Deal { revision, cluster, victims });
    deal.and_then(|deal| rebuild(id.text, number, deal))
        .ok_or_else(|| keyword.expected(EXPECT_VICTIMS))
}

/// Parses `table NAME [tikv STORES] [tiflash STORES] [pd MEMBERS]`.
fn parse_victims(mut words: Words<'_>) -> Result<Victims, ParseError> {
    words.expect_keywords("table", "victims table shop.orders tikv 3,7")?;
    let table = table_name(words.next_word("expect-table")?)?;
    let tikv = if words.skip("tikv") { words.stores()? } else { Vec::new() };
    let tiflash = if words.skip("tiflash") { words.stores()? } else { Vec::new() };
    let pd = if words.skip("pd") { words.pd_members()? } else { Vec::new() };
    words.expect_end()?;
    Ok(Victims { table, tikv, tiflash, pd })
}
