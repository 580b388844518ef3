//! Chooses the scene at the start of an exercise: the tables and stores that its goals are about.
//! A *goal* is a condition that the student has to make true, or false.

use scenario::story::{Exercise, SceneSpec, SceneSubject};
use scenario::{Condition, ConditionCheck, Text};
use sim::StoreId;
use text::{Lang, text};
use view::state::replicas::{ReplicaStatus, ReplicasByTable};
use view::words::phrases;

/// A scene that shows the tables and stores of an exercise's goals, and a sentence that lists them.
pub(crate) fn scene_for_goals(exercise: &Exercise, replicas: &ReplicasByTable) -> SceneSpec {
    let mut tables = Vec::new();
    let mut stores = Vec::new();
    // The scene is about tables, unless a goal concerns the states of stores or address lookups.
    let mut other_subject = None;
    for goal in &exercise.goals {
        match &goal.condition {
            Condition::Available(table)
            | Condition::Healthy(table)
            | Condition::NoLearners(table) => tables.push(table.clone()),
            Condition::Disconnected(disconnected) => stores.extend(disconnected),
            // This goal only demands that PD has no record of a store, so there is nothing to show.
            Condition::StoreIs { state: None, .. } => {}
            Condition::StoreIs { store, .. } => {
                other_subject = Some(SceneSubject::States);
                stores.push(*store);
            }
            Condition::OrphanedResolveLoops { .. }
            | Condition::FailedResolves { .. }
            | Condition::Blacklisted { .. } => {
                other_subject = Some(SceneSubject::Lookups);
                let with_failing_lookups =
                    replicas.stores.iter().filter(|summary| !summary.failing_lookups.is_empty());
                stores.extend(with_failing_lookups.map(|summary| summary.store));
            }
            _ => {}
        }
    }

    if stores.is_empty() {
        stores = relevant_stores(exercise, &tables, replicas);
    }

    let subject = other_subject.unwrap_or(SceneSubject::Tables(tables));
    let sentence = Text::from_fn(|lang| goals_sentence(exercise, lang));
    SceneSpec { subject, stores, sentence, ..SceneSpec::default() }
}

/// The text that lists an exercise's goals, each as a sentence.
fn goals_sentence(exercise: &Exercise, lang: Lang) -> String {
    let describe =
        |goal: &ConditionCheck| phrases::describe_goal(&goal.condition, goal.holds, lang);
    let goals: Vec<_> = exercise.goals.iter().map(describe).collect();
    let sentences: Vec<_> =
        goals.iter().map(|goal| text!(lang, "exercise-goal-sentence", goal)).collect();
    text!(lang, "exercise-goal", goals = sentences.join(" "))
}

/// The stores to show when the goals name none: those with replicas that have to change, or else
/// those that hold replicas of `tables`.
fn relevant_stores(
    exercise: &Exercise,
    tables: &[String],
    replicas: &ReplicasByTable,
) -> Vec<StoreId> {
    let goals: Vec<&Condition> = exercise.goals.iter().map(|goal| &goal.condition).collect();
    let replicas_to_fix = replicas.replicas_to_fix(&goals);
    // `Available` is the state of a table's TiFlash replica. Such a goal shows only TiFlash stores.
    let is_about_tiflash = goals.iter().any(|goal| matches!(goal, Condition::Available(_)));
    let holds_replicas = |store_index: usize| {
        let goal_tables =
            replicas.tables.iter().filter(|table| tables.iter().any(|name| **name == *table.name));
        let mut regions = goal_tables.flat_map(|table| &table.regions);
        regions.any(|(_, statuses)| statuses[store_index] != ReplicaStatus::Nothing)
    };

    let mut stores = Vec::new();
    for (index, summary) in replicas.stores.iter().enumerate() {
        let is_relevant = if replicas_to_fix.is_empty() {
            holds_replicas(index) && (summary.is_tiflash || !is_about_tiflash)
        } else {
            replicas_to_fix.iter().any(|(_, store)| *store == summary.store)
        };
        if is_relevant {
            stores.push(summary.store);
        }
    }
    stores
}
