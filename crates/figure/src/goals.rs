//! What an exercise asks for, as something to point at: the marks are drawn from its conditions.

use scenario::story::{Exercise, Look, Subject};
use scenario::{Condition, Text};
use sim::StoreId;
use text::{Lang, text};
use view::state::replicas::{Mark, Replicas};
use view::words::phrases;

/// Points at what the goals of an exercise are about, and says them.
pub(crate) fn look(exercise: &Exercise, replicas: &Replicas) -> Look {
    let (mut tables, mut stores, mut other) = (Vec::new(), Vec::new(), None);
    for goal in &exercise.goals {
        match &goal.condition {
            Condition::Available(table)
            | Condition::Healthy(table)
            | Condition::NoLearners(table) => tables.push(table.clone()),
            Condition::Disconnected(failed) => stores.extend(failed),
            // That a lost store does not return is a condition, and nothing to be repaired.
            Condition::StoreIs { state: None, .. } => {}
            Condition::StoreIs { store, .. } => {
                other = Some(Subject::States);
                stores.push(*store);
            }
            Condition::OrphanedResolveLoops { .. }
            | Condition::FailedResolves { .. }
            | Condition::Blacklisted { .. } => {
                other = Some(Subject::Lookups);
                let asks = replicas.stores.iter().filter(|column| !column.lookups.is_empty());
                stores.extend(asks.map(|column| column.store));
            }
            _ => {}
        }
    }
    if stores.is_empty() {
        stores = concerned(exercise, &tables, replicas);
    }
    let said = |lang: Lang| {
        let goals = exercise.goals.iter();
        let goals = goals.map(|goal| phrases::goal(&goal.condition, goal.holds, lang));
        text!(lang, "exercise-goal", goals = goals.collect::<Vec<_>>().join(" · "))
    };
    let subject = other.unwrap_or(Subject::Tables(tables));
    Look { subject, stores, sentence: Text::of(said), ..Look::default() }
}

/// The stores with replicas that have to change, or else all that have some of these tables.
fn concerned(exercise: &Exercise, tables: &[String], replicas: &Replicas) -> Vec<StoreId> {
    let goals: Vec<&Condition> = exercise.goals.iter().map(|goal| &goal.condition).collect();
    let wanted = replicas.wanted(&goals);
    let has_some = |at: usize| {
        let mut named =
            replicas.tables.iter().filter(|table| tables.iter().any(|name| **name == *table.name));
        named.any(|table| table.regions.iter().any(|(_, marks)| marks[at] != Mark::Nothing))
    };
    let is_of_tiflash = goals.iter().any(|goal| matches!(goal, Condition::Available(_)));
    let columns = replicas.stores.iter().enumerate();
    let concerned = columns.filter(|(at, column)| match wanted.is_empty() {
        true => has_some(*at) && (column.is_tiflash || !is_of_tiflash),
        false => wanted.iter().any(|(_, wanted)| *wanted == column.store),
    });
    concerned.map(|(_, column)| column.store).collect()
}
