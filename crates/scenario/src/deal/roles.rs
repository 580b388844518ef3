//! Parses the `role` lines of a drill. `docs/scenario-format.md` describes them.
//!
//! ```text
//! role needs voters|tikv|tiflash|pd BOUND
//! role needs release before RELEASE
//! role needs release RELEASE,…
//! role NAME table [tiflash BOUND|without tiflash] regions COUNT [per store]
//! role NAMES tikv [alone] [leading] [replaceable]
//! role NAMES tiflash|pd|regions
//! role NAMES other stores|tikv
//! role needs NAME replaceable        # in a solution
//! ```
//!
//! Only the library has such lines, so a mistake in one needs no message for users.

use commands::Bound;
use commands::words::Words;
use sim::Release;

use crate::file::variant::{ROLE, starts_with_keyword};
use crate::{library, revision};

/// The `role` lines in the head of a drill.
#[derive(Default)]
pub(super) struct Roles {
    /// The text of the drill's file.
    pub(super) source: &'static str,
    pub(super) needs: Vec<Need>,
    pub(super) table: TableRole,
    pub(super) tikv: TikvRole,
    pub(super) tiflash: Vec<&'static str>,
    pub(super) pd: Vec<&'static str>,
    /// The names that together stand for all stores but the victims.
    pub(super) others: Vec<&'static str>,
    pub(super) are_others_only_tikv: bool,
    /// The names of the Regions that the victims share and lead.
    pub(super) regions: Vec<&'static str>,
}

/// Something that a drill's commands or texts assume of the cluster.
pub(super) enum Need {
    Count(Counted, Bound),
    ReleaseBefore(Release),
    ReleaseAmong(Vec<Release>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counted {
    /// The voters of each Region.
    Voters,
    TikvStores,
    TiflashStores,
    PdMembers,
}

#[derive(Default)]
pub(super) struct TableRole {
    pub(super) name: &'static str,
    pub(super) tiflash: TableTiflash,
    /// The Regions that the table gets in place of those of a sample.
    pub(super) region_count: u64,
    pub(super) is_count_per_store: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum TableTiflash {
    #[default]
    Any,
    Replicas(Bound),
    /// The drill's story asks for the table's first TiFlash replicas.
    NotYetSet,
}

/// TiKV stores on different machines that all have a voter of one Region of the table.
#[derive(Default)]
pub(super) struct TikvRole {
    pub(super) names: Vec<&'static str>,
    /// No other node is on their machines.
    pub(super) is_alone: bool,
    /// One of them leads that Region.
    pub(super) is_leading: bool,
    /// PD has other stores for all their replicas.
    pub(super) is_replaceable: bool,
}

impl Roles {
    /// `None` if the library has no such revision of a drill, or that has no valid `role` lines.
    pub(super) fn of_drill(id: &str, revision: u64) -> Option<Roles> {
        if !library::DRILLS.contains(&id) {
            return None;
        }
        let source = revision::source_text(id, revision)?;
        let mut roles = Roles { source, ..Roles::default() };
        let head = source.lines().take_while(|line| *line != "step");
        for line in head.filter(|line| starts_with_keyword(ROLE, line)) {
            let mut words = Words::new(1, line);
            words.skip(ROLE);
            roles.parse_line(&mut words)?;
            words.expect_end().ok()?;
        }
        (!roles.table.name.is_empty()).then_some(roles)
    }

    /// Parses the words after `role`.
    fn parse_line(&mut self, words: &mut Words<'static>) -> Option<()> {
        if words.skip("needs") {
            self.needs.push(parse_need(words)?);
            return Some(());
        }

        let names: Vec<&str> = words.next()?.text.split(',').collect();
        match words.next()?.text {
            "table" => self.table = parse_table(names[0], words)?,
            "tikv" => {
                self.tikv = TikvRole {
                    names,
                    is_alone: words.skip("alone"),
                    is_leading: words.skip("leading"),
                    is_replaceable: words.skip("replaceable"),
                };
            }
            "tiflash" => self.tiflash = names,
            "pd" => self.pd = names,
            "regions" => self.regions = names,
            "other" => {
                self.others = names;
                self.are_others_only_tikv = !words.skip("stores") && words.skip("tikv");
            }
            _ => return None,
        }
        Some(())
    }
}

/// The name in a solution's line `role needs NAME replaceable`; `None` for any other line.
pub(super) fn name_to_replace(line: &str) -> Option<&str> {
    line.strip_prefix("role needs ")?.strip_suffix(" replaceable")
}

fn parse_need(words: &mut Words<'_>) -> Option<Need> {
    let counted = match words.next()?.text {
        "voters" => Counted::Voters,
        "tikv" => Counted::TikvStores,
        "tiflash" => Counted::TiflashStores,
        "pd" => Counted::PdMembers,
        "release" if words.skip("before") => {
            return Release::from_name(words.next()?.text).map(Need::ReleaseBefore);
        }
        "release" => {
            let releases: Option<_> =
                words.next()?.text.split(',').map(Release::from_name).collect();
            return releases.map(Need::ReleaseAmong);
        }
        _ => return None,
    };
    Some(Need::Count(counted, Bound::parse(words).ok()?))
}

fn parse_table(name: &'static str, words: &mut Words<'_>) -> Option<TableRole> {
    let tiflash = if words.skip("tiflash") {
        TableTiflash::Replicas(Bound::parse(words).ok()?)
    } else if words.skip("without") && words.skip("tiflash") {
        TableTiflash::NotYetSet
    } else {
        TableTiflash::Any
    };
    if !words.skip("regions") {
        return None;
    }
    let region_count = words.next()?.text.parse().ok()?;
    let is_count_per_store = words.skip("per") && words.skip("store");
    Some(TableRole { name, tiflash, region_count, is_count_per_store })
}
