//! Chooses the scene at the start of an exercise, so that it shows what the goals are about.

use scenario::story::{Exercise, Look, Subject};
use scenario::{Condition, Text};
use sim::StoreId;
use text::{Lang, text};
use view::state::replicas::{Mark, Replicas};
use view::words::phrases;

/// A scene that shows the tables and stores of an exercise's goals, and a sentence that lists them.
pub(crate) fn look(exercise: &Exercise, replicas: &Replicas) -> Look {
    let mut tables = Vec::new();
    let mut stores = Vec::new();
    let mut other_subject = None;
    for goal in &exercise.goals {
        match &goal.condition {
            Condition::Available(table)
            | Condition::Healthy(table)
            | Condition::NoLearners(table) => tables.push(table.clone()),
            Condition::Disconnected(failed) => stores.extend(failed),
            // That a lost store does not return is a condition, and nothing to be repaired.
            Condition::StoreIs { state: None, .. } => {}
            Condition::StoreIs { store, .. } => {
                other_subject = Some(Subject::States);
                stores.push(*store);
            }
            Condition::OrphanedResolveLoops { .. }
            | Condition::FailedResolves { .. }
            | Condition::Blacklisted { .. } => {
                other_subject = Some(Subject::Lookups);
                let looking_up = replicas.stores.iter().filter(|column| !column.lookups.is_empty());
                stores.extend(looking_up.map(|column| column.store));
            }
            _ => {}
        }
    }

    if stores.is_empty() {
        stores = concerned(exercise, &tables, replicas);
    }

    let sentence = |lang: Lang| {
        let goals = exercise.goals.iter();
        let goals = goals.map(|goal| phrases::goal(&goal.condition, goal.holds, lang));
        text!(lang, "exercise-goal", goals = goals.collect::<Vec<_>>().join(" · "))
    };
    let subject = other_subject.unwrap_or(Subject::Tables(tables));
    Look { subject, stores, sentence: Text::of(sentence), ..Look::default() }
}

/// The stores with replicas that have to change, or else all that hold replicas of `tables`.
fn concerned(exercise: &Exercise, tables: &[String], replicas: &Replicas) -> Vec<StoreId> {
    let goals: Vec<&Condition> = exercise.goals.iter().map(|goal| &goal.condition).collect();
    let wanted = replicas.wanted(&goals);
    let holds_replicas = |index: usize| {
        let mut named =
            replicas.tables.iter().filter(|table| tables.iter().any(|name| **name == *table.name));
        named.any(|table| table.regions.iter().any(|(_, marks)| marks[index] != Mark::Nothing))
    };
    let is_about_tiflash = goals.iter().any(|goal| matches!(goal, Condition::Available(_)));
    let columns = replicas.stores.iter().enumerate();
    let concerned = columns.filter(|(index, column)| match wanted.is_empty() {
        true => holds_replicas(*index) && (column.is_tiflash || !is_about_tiflash),
        false => wanted.iter().any(|(_, wanted)| *wanted == column.store),
    });
    concerned.map(|(_, column)| column.store).collect()
}
