//! Tells the *episode* of the user's last action: at once what was done, then what the cluster does
//! about it, and at last how it ended.
//!
//! The action only chooses the subject. The episode first computes the subject's [`Situation`].
//! Each stage words that, with details from the view and from the events since the action, so it is
//! true however the cluster has reacted. Start reading at [`Episode::stage`], which passes each
//! kind of action to its module. What no module covers gets the sentence of `plain.rs`.

mod absence;
mod action;
mod analytics;
mod blacklist;
mod comeback;
mod disks;
mod given_up;
mod members;
mod no_effect;
mod other_commands;
mod outage;
mod pd;
mod pd_outage;
mod pd_work;
mod plain;
mod quiet_commands;
mod recovery;
mod regions;
mod replicas;
pub(super) mod running;
mod scaling;
mod tiflash;

use std::rc::Rc;

use sim::health::Code;
use sim::ids::{MINUTE, SECOND};
use sim::store::StoreStatus;
use sim::{Command, Event, EventId, EventKind, Millis, PdCommand, RegionId, StoreId};

use super::change::RecentEvents;
use super::key_ranges::is_in_shown_ranges;
use super::{LastAction, Mechanism, NarratedCluster, Statement, Urgency, explained};
use crate::judgement::{Cause, Explanation, OutageKind, Situation, Subject};
use crate::state::cluster_view::{RegionRow, StatusInPd, StoreView};
use crate::words::names::{listed_stores, store_name};
use crate::{ClusterView, Lang};
use action::Action;

/// How long the first stage lasts, in which the headline only says what was done.
const FIRST_STAGE_MS: u64 = SECOND;
/// After this long, an action's episode gives way to that of a store that PD marks as Down.
const OLD_ACTION_MS: u64 = MINUTE;

/// The present stage of the last action's episode. `None` without an action.
pub(super) fn stage(cluster: &NarratedCluster<'_>, lang: Lang) -> Option<Statement> {
    if is_recovery_pending(cluster) {
        return Some(recovery::pending_stage(lang));
    }
    Episode::new(cluster, lang)?.stage()
}

/// Says what the user's last action was, whatever came of it. `None` without an action.
pub(super) fn action_clause(cluster: &NarratedCluster<'_>, lang: Lang) -> Option<String> {
    let action = Action::from_events(events_since_action(cluster)?, cluster.view)?;
    Some(action.clause_without_result(cluster.view, lang))
}

/// The last action as the narrator of several clusters needs it. `None` without an action.
pub(super) fn summary(cluster: &NarratedCluster<'_>, lang: Lang) -> Option<ActionSummary> {
    let episode = Episode::new(cluster, lang)?;
    Some(ActionSummary {
        clause: episode.action.clause_without_result(episode.view, lang),
        region: episode.action.region(),
        at: episode.events[0].at,
    })
}

pub(super) struct ActionSummary {
    /// What was done, in words that hold however the cluster has reacted.
    pub(super) clause: String,
    /// The one Region that the action was for.
    pub(super) region: Option<RegionId>,
    pub(super) at: Millis,
}

/// Whether the last action is an unsafe recovery whose command is still to come at the time of the
/// view. Only such an action has no event yet.
fn is_recovery_pending(cluster: &NarratedCluster<'_>) -> bool {
    let Some(action) = cluster.action else { return false };
    let Some(EventId(index)) = action.first_event() else { return true };
    // If an earlier moment is shown, the command is among the later events.
    let kind = cluster.events.get(index as usize).map(|event| &event.kind);
    let Some(EventKind::Commanded(Command::Pd(command))) = kind else { return false };
    let is_later = index as usize >= cluster.view.event_count;
    is_later && matches!(command, PdCommand::RemoveFailedStores { .. })
}

/// Whether the cluster has lost acknowledged writes in the course of the episode.
pub(super) fn has_lost_writes(cluster: &NarratedCluster<'_>) -> bool {
    let events = recovery::events_of_overtaken(cluster).or_else(|| events_since_action(cluster));
    let mut events = events.unwrap_or_default().iter();
    events.any(|event| matches!(event.kind, EventKind::EntriesLost { .. }))
}

/// The events from the last action's first command up to the view.
fn events_since_action<'a>(cluster: &NarratedCluster<'a>) -> Option<&'a [Event]> {
    let start = cluster.action?.first_event()?.0 as usize;
    cluster.events.get(start..cluster.view.event_count).filter(|events| !events.is_empty())
}

/// The stores that are Down, and were not at the end of the `earlier_events`.
fn stores_newly_down(view: &ClusterView, earlier_events: &[Event]) -> Vec<StoreId> {
    let earlier_status = |id: StoreId| {
        earlier_events.iter().rev().find_map(|event| match event.kind {
            EventKind::StoreStatusChanged { store, to, .. } if store == id => Some(to),
            _ => None,
        })
    };
    let stores = view.matrix.stores.iter();
    let down = stores.filter(|store| store.pd_status == StatusInPd::Known(StoreStatus::Down));
    let ids = down.map(|store| store.id);
    ids.filter(|id| earlier_status(*id) != Some(StoreStatus::Down)).collect()
}

/// An action, and all that is known about the cluster since.
#[derive(Clone)]
struct Episode<'a> {
    cluster: &'a NarratedCluster<'a>,
    view: &'a ClusterView,
    action: Action,
    /// The action as a clause, such as `TiKV 1 stopped`.
    action_clause: String,
    earlier_events: &'a [Event],
    /// The events since the action, beginning with its first command.
    events: &'a [Event],
    /// The same events, as the source of statements of change.
    recent: RecentEvents<'a>,
    /// The Region of a write or transfer, or else the enlarged one.
    open_row: Option<&'a Rc<RegionRow>>,
    /// The situation of the enlarged Region, or else of the whole cluster.
    situation: Situation,
    lang: Lang,
}

impl<'a> Episode<'a> {
    fn new(cluster: &'a NarratedCluster<'a>, lang: Lang) -> Option<Episode<'a>> {
        let view = cluster.view;
        // The outcome of a recovery matters more than anything that was done while it ran.
        let recovery_events = recovery::events_of_overtaken(cluster);
        let events = recovery_events.or_else(|| events_since_action(cluster))?;
        let earlier_events = &cluster.events[..view.event_count - events.len()];

        // A store is Down only after a long wait, which the user has usually skipped. The end of
        // that wait is news, whatever the last action was.
        let newly_down = stores_newly_down(view, earlier_events);
        let is_action_old = view.at.since(events[0].at) >= OLD_ACTION_MS;
        let action = if is_action_old && view.pd.is_serving && !newly_down.is_empty() {
            Action::MarkDown(newly_down)
        } else if recovery_events.is_some() {
            Action::Recover
        } else {
            Action::from_events(events, view)?
        };
        let recent = RecentEvents::new(cluster.events, earlier_events.len(), view);
        let action_clause = match &action {
            Action::Start(ids) => match recent.return_of(ids) {
                Some(returned) => returned.clause(view, lang),
                None => action.clause_without_result(view, lang),
            },
            _ => action.clause(view, lang),
        };
        // A write or a transfer does not fail for the outage of another Region.
        let subject = match action {
            Action::Write(region) | Action::TransferLeader(region, _) => Some(region),
            _ => cluster.open_region,
        };
        let open_row = subject.and_then(|region| view.matrix.row(region));
        Some(Episode {
            cluster,
            view,
            action,
            action_clause,
            earlier_events,
            events,
            recent,
            open_row,
            situation: Situation::new(view, open_row.map(|row| &**row)),
            lang,
        })
    }

    /// The stage that the episode has reached. `None` if nothing can bring the data back, which
    /// matters more than any action.
    fn stage(&self) -> Option<Statement> {
        if self.cluster.verdict.is_hopeless() {
            return None;
        }
        let outage = outage::stage(self);
        let no_effect = no_effect::stage(self);
        let stage = match &self.action {
            // An outage is a normal stage of these, so they decide when to tell it.
            Action::Recover => Some(recovery::stage(self, outage)),
            Action::Split(region) => regions::split_stage(self, *region, outage),
            Action::TransferLeader(region, store) => {
                regions::transfer_stage(self, *region, *store, outage)
            }
            _ if outage.is_some() => outage,
            _ if no_effect.is_some() => no_effect,

            Action::MarkDown(stores) => Some(absence::down_stage(self, stores)),
            Action::Stop(stores)
            | Action::LoseMachines(stores)
            | Action::Pause(stores)
            | Action::ScaleInByForce(stores) => absence::stage(self, stores),
            Action::LoseDisk(store) | Action::Isolate(store, _) => absence::stage(self, &[*store]),
            Action::Start(stores) | Action::Restart(stores) => comeback::stage(self, stores),
            Action::Reload(stores) => comeback::reload_stage(self, stores),
            Action::RestoreLinks(Some(store)) => comeback::reconnected_stage(self, *store),
            Action::AddStores(stores) => scaling::scale_out_stage(self, stores),
            Action::ScaleIn(stores) => scaling::scale_in_stage(self, stores),
            Action::CancelScaleIn(_) => Some(scaling::cancelled_stage(self)),
            Action::FillDisk { store, .. } => disks::filled_stage(self, *store),
            Action::FreeDisk(stores) => Some(disks::freed_stage(self, stores)),
            Action::StopPd
            | Action::StartPd
            | Action::PdMembers { .. }
            | Action::ReplacePdMembers => pd::members_stage(self),
            Action::LosePdRecords
            | Action::RebuildPd
            | Action::RebuildPdFrom(_)
            | Action::EraseTombstones => pd::records_stage(self),
            Action::SetTiflashReplicas(tables) => tiflash::stage(self, tables),
            Action::Write(region) => regions::write_stage(self, *region),
            Action::Merge { source, target } => Some(regions::merge_stage(self, *source, *target)),
            Action::RemoveReplicas(replicas) => members::removal_stage(self, replicas),
            Action::ChangeMembers(region) => members::change_stage(self, *region),
            Action::CutLinks(_)
            | Action::RestoreLinks(None)
            | Action::Tiup { .. }
            | Action::Other(_) => None,
        };
        let stage = stage.unwrap_or_else(|| plain::stage(self));
        let stage = tiflash::stage_after_ended_action(self, &stage).unwrap_or(stage);
        let stage = comeback::with_discarded_writes(self, stage);
        let stage = given_up::with_given_up(self, stage);
        let stage = recovery::with_unmet_rule(self, stage);
        let stage = absence::with_hibernated_leaders(self, stage);
        Some(blacklist::with_cleared_blacklist(self, stage))
    }

    fn led_before_action(&self, region: RegionId, store: StoreId) -> bool {
        self.earlier_row(region).is_some_and(|row| row.leader == Some(store))
    }

    /// A Region as it was before the action, if that is known.
    fn earlier_row(&self, region: RegionId) -> Option<&'a Rc<RegionRow>> {
        self.cluster.view_before_action?.matrix.row(region)
    }

    /// The way in which a Region took no writes even before the action, if that is known.
    fn earlier_outage(&self, region: RegionId) -> Option<OutageKind> {
        OutageKind::from_row(self.earlier_row(region)?, self.cluster.view_before_action?)
    }

    /// The finding of each Region of the subject that took no writes even before the action.
    fn earlier_outage_codes(&self) -> impl Iterator<Item = Code> {
        let before = self.cluster.view_before_action.into_iter();
        let outages = before.flat_map(|view| view.matrix.outages.iter());
        outages.filter(|(region, _)| self.is_about(**region)).map(|(_, code)| *code)
    }

    fn subject(&self) -> Subject {
        Subject::from_open_region(self.open_row.map(|row| row.region))
    }

    /// The statement with this headline `clause`, and with the explanation below it.
    fn explained(&self, clause: String, found: &Explanation) -> Statement {
        explained::statement(clause, found, self.cluster, self.lang)
    }

    /// A sentence on the causes of all that is wrong with the cluster, and then the `rest`.
    fn after_trouble(&self, rest: &str) -> String {
        let mut causes = Vec::new();
        // In a task, the student has to find them.
        if self.cluster.allows_advice {
            causes = Explanation::all_causes(self.view, Subject::Cluster);
        }
        explained::after_causes(&causes, rest, self.view, self.lang)
    }

    /// Whether one of the `causes` was not there before the action.
    fn has_new_cause(&self, causes: &[Cause]) -> bool {
        let before = self.cluster.view_before_action;
        let mut earlier = Vec::new();
        for subject in [self.subject(), Subject::Cluster] {
            earlier.extend(before.iter().flat_map(|view| Explanation::all_causes(view, subject)));
        }
        causes.iter().any(|cause| !earlier.contains(cause))
    }

    /// The simulated time since the action.
    fn elapsed_ms(&self) -> u64 {
        self.view.at.since(self.events[0].at)
    }

    fn has_just_begun(&self) -> bool {
        self.elapsed_ms() < FIRST_STAGE_MS
    }

    /// The Regions that the headline is about: the enlarged one, or else all.
    fn subject_rows(&self) -> &'a [Rc<RegionRow>] {
        self.open_row.map_or(&self.view.matrix.rows, std::slice::from_ref)
    }

    fn is_about(&self, region: RegionId) -> bool {
        self.open_row.is_none_or(|row| row.region == region)
    }

    /// Whether the picture shows a Region.
    fn is_drawn(&self, row: &RegionRow) -> bool {
        let tables = self.cluster.shown_tables;
        match self.open_row {
            // A close-up draws only its own Region.
            Some(open) => open.region == row.region,
            // Key ranges draw each Region with rows of their table, even if it begins in another.
            None if self.cluster.ranges_table.is_some() => is_in_shown_ranges(self.cluster, row),
            // The whole cluster draws the tables that a step has chosen, or else all.
            None => {
                tables.is_empty()
                    || tables.iter().any(|name| row.table.as_deref() == Some(name.as_str()))
            }
        }
    }

    fn event_kinds(&self) -> impl DoubleEndedIterator<Item = &'a EventKind> + use<'a> {
        self.events.iter().map(|event| &event.kind)
    }

    fn stores(&self, ids: &[StoreId]) -> Vec<&'a StoreView> {
        ids.iter().filter_map(|id| self.view.matrix.store(*id)).collect()
    }

    fn store_name(&self, id: StoreId) -> String {
        store_name(self.view, id, self.lang)
    }

    fn store_names(&self, ids: &[StoreId]) -> String {
        listed_stores(self.view, ids, self.lang)
    }
}
