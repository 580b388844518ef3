//! Places a drill of the library on a user's cluster. The drill's file stays the one source: its
//! `role` lines say what it needs, and which nodes can take the place of its `vary` names.
//!
//! Start at [`deal`]. `roles` parses those lines, `candidates` lists the [`Victims`] that fit them,
//! `script` writes the drill with the cluster's names, and `format` saves and opens the result.
//! Nothing is simulated here: `course::drill::Dealer` tries a drill before a student gets it.

mod candidates;
mod format;
mod misfit;
mod mixing;
mod roles;
mod script;

use crate::file::Scenario;
pub use crate::file::deal::{CLUSTER_ID, Deal, DrillCluster, Victims};
use crate::file::variant::split_mix64;
use crate::revision;
use candidates::PreparedCluster;
pub use format::{is_file, parse_file, print_file};
pub use misfit::Misfit;
pub use roles::Counted;
use roles::Roles;

/// The most stores of a cluster on which drills are dealt. A larger one would keep a student
/// waiting for too long.
pub const MAX_STORES: u64 = 60;

/// The current revision of the drill `id` on a cluster. `number` chooses among the victims that
/// fit, and becomes the drill's variant and seed.
///
/// # Errors
/// Why the drill does not fit the cluster.
///
/// # Panics
/// If `id` is not one of [`crate::library::DRILLS`].
pub fn deal(cluster: &DrillCluster, id: &str, number: u32) -> Result<Scenario, Misfit> {
    let revision = revision::current(id);
    let roles = Roles::of_drill(id, revision).expect("the tests parse the roles of every drill");
    let scenario = cluster.scenario();
    candidates::check_needs(&scenario, &roles)?;

    let table = choose(candidates::tables(&scenario.setup, &roles)?, number);
    let prepared = PreparedCluster::new(scenario, &roles, &table)?;
    let victims = choose(prepared.candidates(&roles)?, number);
    script::build(
        id,
        number,
        Deal { revision, cluster: cluster.clone(), victims },
        &roles,
        &prepared,
    )
}

/// Whether a dealt drill has victims that [`deal`] can choose. Those in an edited link may share no
/// Region, and leave the student nothing to repair.
pub fn has_fitting_victims(scenario: &Scenario) -> bool {
    let Some(deal) = &scenario.deal else { return false };
    let Some(roles) = Roles::of_drill(&scenario.id, deal.revision) else { return false };
    let cluster = deal.cluster.scenario();
    let table = &deal.victims.table;
    let is_table_fit = candidates::check_needs(&cluster, &roles).is_ok()
        && candidates::tables(&cluster.setup, &roles).is_ok_and(|tables| tables.contains(table));
    is_table_fit
        && PreparedCluster::new(cluster, &roles, table)
            .and_then(|prepared| prepared.candidates(&roles))
            .is_ok_and(|candidates| candidates.contains(&deal.victims))
}

/// Builds the drill that was dealt earlier. `None` if the library lacks that revision, or the
/// cluster lacks those victims.
fn rebuild(id: &str, number: u32, deal: Deal) -> Option<Scenario> {
    let roles = Roles::of_drill(id, deal.revision)?;
    let prepared =
        PreparedCluster::new(deal.cluster.scenario(), &roles, &deal.victims.table).ok()?;
    if !prepared.has_victims(&roles, &deal.victims) {
        return None;
    }
    script::build(id, number, deal, &roles, &prepared).ok()
}

/// One of the `options`, which must not be empty.
fn choose<T>(mut options: Vec<T>, number: u32) -> T {
    // The count is part of the hash, so that two choices by one number are independent.
    let count = options.len() as u64;
    let index = split_mix64(count << 32 | u64::from(number)) % count;
    options.swap_remove(index as usize)
}
