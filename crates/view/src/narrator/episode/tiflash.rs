//! The episode of tables whose TiFlash replicas were set: PD adds or removes learners. What holds
//! a new replica up is worded by `stuck_replica.rs`.

use std::rc::Rc;

use diagnosis::words::join_sentences;
use sim::store::Engine;
use sim::{EventKind, RegionId, StoreId, TableId};
use text::text;

use super::action::Action;
use super::pd_work::WorkClauses;
use super::replicas::member_stores;
use super::{Episode, Mechanism, Statement, Urgency};
use crate::judgement::{Explanation, Subject, dead_learners, is_being_changed};
use crate::narrator::explained::after_causes;
use crate::narrator::full_sentence;
use crate::narrator::stuck_replica::HeldUpReplicas;
use crate::state::cluster_view::{RegionRow, TableView};
use crate::why::Question;
use crate::words::names::table_names;

/// The tables of an episode.
struct ChangedTables<'a> {
    tables: Vec<&'a TableView>,
    /// Their Regions that can have a TiFlash replica.
    rows: Vec<&'a RegionRow>,
    /// Their names for a text.
    names: String,
    /// The number of TiFlash replicas that they ask for.
    count: u64,
}

impl ChangedTables<'_> {
    fn has(&self, id: TableId) -> bool {
        self.tables.iter().any(|table| table.id == id)
    }
}

/// The stage for the tables `ids`. `None` if they no longer exist.
pub(super) fn stage(episode: &Episode<'_>, ids: &[TableId]) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let tables: Vec<&TableView> =
        view.tables.iter().filter(|table| ids.contains(&table.id)).collect();
    let first = *tables.first()?;
    let names: Vec<Rc<str>> = tables.iter().map(|table| table.name.clone()).collect();
    let rows = view.matrix.rows.iter().map(|row| &**row);
    let rows = rows.filter(|row| !row.is_index && row.table_id.is_some_and(|id| ids.contains(&id)));
    let changed = ChangedTables {
        tables,
        rows: rows.collect(),
        names: table_names(&names, lang),
        count: first.replica_count,
    };

    let is_held = first.held_replica_count.is_some();
    let is_new =
        episode.has_just_begun() && matches!(episode.action, Action::SetTiflashReplicas(_));
    let stage = if is_new && !is_held {
        asked_stage(episode, &changed)
    } else {
        held_up_stage(episode, &changed)
            .or_else(|| unwanted_learner_stage(episode, &changed))
            .or_else(|| removing_stage(episode, &changed))
            .or_else(|| building_stage(episode, &changed))
            .unwrap_or_else(|| settled_stage(episode, &changed))
    };
    let question = stage.question.unwrap_or(Question::Table(first.id));
    Some(stage.with_question(question))
}

/// The stage that takes the place of another action's `outcome`, because a replica that TiDB still
/// waits for is stuck. At an incident's end, its symptom is told instead. A recovery's outcome
/// matters more.
pub(super) fn stage_after_ended_action(
    episode: &Episode<'_>,
    outcome: &Statement,
) -> Option<Statement> {
    let has_ended = outcome.urgency >= Urgency::Degraded;
    let may_replace = !matches!(episode.action, Action::Recover | Action::SetTiflashReplicas(_));
    if !has_ended || !may_replace || episode.cluster.symptom.is_some() {
        return None;
    }
    let stuck = HeldUpReplicas::find_stuck(episode.view, &|table| !table.is_tiflash_ready())?;
    let stage = stuck.statement(episode.lang);
    // The user still has to learn what has come of the action.
    let told_first = full_sentence(&outcome.clause, episode.view, episode.lang);
    let sentence = join_sentences(&told_first, &stage.sentence, episode.lang);
    Some(Statement { sentence, replaced_clause: Some(outcome.clause.clone()), ..stage })
}

/// The first stage, which says what the user has asked for.
fn asked_stage(episode: &Episode<'_>, changed: &ChangedTables<'_>) -> Statement {
    let lang = episode.lang;
    let ChangedTables { names: tables, count, .. } = changed;
    let clause = text!(lang, "episode-tiflash-asked", tables, count);
    episode.awaiting_pd(clause, text!(lang, "episode-pd-checks-list"), Mechanism::TiflashReplica)
}

/// The stage in which a known cause holds the new replicas up.
fn held_up_stage(episode: &Episode<'_>, changed: &ChangedTables<'_>) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let mut stage = HeldUpReplicas::find(view, &|table| changed.has(table.id))?.statement(lang);
    if let Some(Question::Member(region, store)) = stage.question
        && view.matrix.row(region).is_some_and(|row| is_reset_at_once(episode, row))
    {
        let store = episode.store_name(store);
        stage.sentence = text!(lang, "episode-reset-without-wait", count = changed.count, store);
    }
    Some(stage)
}

/// The outcome in which the tables want no replica, and still list a dead learner.
fn unwanted_learner_stage(episode: &Episode<'_>, changed: &ChangedTables<'_>) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    if changed.count > 0 {
        return None;
    }
    let (row, store) =
        dead_learners(view).find(|(row, _)| row.table_id.is_some_and(|id| changed.has(id)))?;
    let blocked = changed
        .tables
        .iter()
        .filter(|table| dead_learners(view).any(|(row, _)| row.table_id == Some(table.id)));
    let blocked: Vec<Rc<str>> = blocked.map(|table| table.name.clone()).collect();

    let clause = text!(lang, "episode-dead-learner-stays", tables = table_names(&blocked, lang));
    let sentence = text!(lang, "episode-dead-learner-unwanted", store = episode.store_name(store));
    let advice = Some(text!(lang, "advice-wait-for-removal"));
    let stage = Statement { advice, ..Statement::stuck(clause, sentence, Mechanism::DeadLearner) };
    Some(stage.with_question(Question::Member(row.region, store)))
}

/// Whether the action has set 0 TiFlash replicas for a Region's table, and more at the same moment.
fn is_reset_at_once(episode: &Episode<'_>, row: &RegionRow) -> bool {
    let mut newest_first = episode.events.iter().rev().filter_map(|event| match event.kind {
        EventKind::ReplicaRuleSet { table, count } if Some(table) == row.table_id => {
            Some((event.at, count))
        }
        _ => None,
    });
    let Some((last_set_at, _)) = newest_first.next() else { return false };
    newest_first.next() == Some((last_set_at, 0))
}

/// The stage in which a Region has more learners on stores in service than its table asks for.
fn removing_stage(episode: &Episode<'_>, changed: &ChangedTables<'_>) -> Option<Statement> {
    let lang = episode.lang;
    let surplus = surplus_learners(episode, changed);
    if surplus == 0 {
        return None;
    }
    if let Some(sentence) = explain_kept_learner(episode, changed) {
        return Some(Statement::stuck(
            text!(lang, "episode-tiflash-kept", tables = changed.names),
            sentence,
            Mechanism::TiflashReplica,
        ));
    }
    let tables = &changed.names;
    let clauses = WorkClauses {
        working: text!(lang, "episode-tiflash-removing", tables, count = surplus),
        waiting: text!(lang, "episode-tiflash-not-removed-yet", tables),
    };
    let sentence = text!(lang, "episode-tiflash-surplus", count = changed.count);
    Some(work_stage(episode, changed, clauses, sentence))
}

/// The stage in which PD has to add or remove learners of the tables.
fn work_stage(
    episode: &Episode<'_>,
    changed: &ChangedTables<'_>,
    clauses: WorkClauses,
    sentence: String,
) -> Statement {
    let stores = episode.view.matrix.stores.iter().filter(|store| store.engine == Engine::TiFlash);
    let stores: Vec<StoreId> = stores.map(|store| store.id).collect();
    episode.pd_work_stage(&changed.rows, &stores, clauses, sentence, Mechanism::TiflashReplica)
}

/// Says why PD keeps a surplus learner of the tables: its Region is not healthy. `None` if PD keeps
/// none, or will remove it at its next patrol.
fn explain_kept_learner(episode: &Episode<'_>, changed: &ChangedTables<'_>) -> Option<String> {
    let Episode { view, lang, .. } = *episode;
    let is_blocked =
        |region: RegionId| view.pd.blocked_repairs.iter().any(|repair| repair.region == region);
    let mut rows = changed.rows.iter();
    let row = rows.find(|row| is_blocked(row.region) && !is_being_changed(row.region, view))?;

    let causes = Explanation::all_causes(view, Subject::Region(row.region));
    let is_short = (row.voters().count() as u64) < view.matrix.max_replicas;
    if causes.is_empty() && !is_short {
        return None;
    }
    Some(after_causes(&causes, lang.text("episode-kept-while-unhealthy"), view, lang))
}

/// How many learners too many the tables have, in the Region that has the most. Only learners on
/// stores in service count.
fn surplus_learners(episode: &Episode<'_>, changed: &ChangedTables<'_>) -> u64 {
    let learner_count = |row: &&RegionRow| {
        let stores = member_stores(row, Engine::TiFlash, episode.view);
        episode.stores(&stores).iter().filter(|store| !store.is_gone()).count() as u64
    };
    changed.rows.iter().map(learner_count).max().unwrap_or(0).saturating_sub(changed.count)
}

/// The stage in which the replicas are on their way. `None` if no table awaits any.
fn building_stage(episode: &Episode<'_>, changed: &ChangedTables<'_>) -> Option<Statement> {
    let Episode { view, lang, .. } = *episode;
    let ChangedTables { names: tables, count, .. } = changed;
    let awaited: Vec<_> =
        changed.tables.iter().filter_map(|table| view.replica_stages_of(table.id)).collect();
    if awaited.is_empty() {
        return None;
    }

    if awaited.iter().all(|stages| stages.has_pd_finished()) {
        return Some(Statement::under_way(
            text!(lang, "episode-tiflash-copied", tables),
            text!(lang, "episode-progress-lags"),
            Mechanism::Progress,
        ));
    }
    let clauses = WorkClauses {
        working: text!(lang, "episode-tiflash-building", tables, count),
        waiting: text!(lang, "episode-tiflash-not-built-yet", tables),
    };
    Some(work_stage(episode, changed, clauses, text!(lang, "episode-learner-per-region")))
}

/// The outcome in which the tables have as many TiFlash replicas as they ask for.
fn settled_stage(episode: &Episode<'_>, changed: &ChangedTables<'_>) -> Statement {
    let lang = episode.lang;
    let ChangedTables { names: tables, count, .. } = changed;
    let (clause, sentence) = if *count == 0 {
        (text!(lang, "episode-tiflash-none", tables), text!(lang, "episode-rows-stay-in-tikv"))
    } else {
        let sentence = episode.after_trouble(lang.text("episode-analytics-read"));
        (text!(lang, "episode-tiflash-ready", tables, count), sentence)
    };
    Statement::outcome(clause, sentence, Mechanism::TiflashLearners)
}
