//! Withdraws the advice to wait for PD, if the data that it has yet to copy does not fit on the
//! stores that may take it.

use sim::health::{Code, HealthFinding};
use sim::store::Engine;

use super::disks;
use crate::cure::commands::PlannedCommand;
use crate::cure::note::{NoteValue, note};
use crate::facts::regions_on;
use crate::facts::room::{RoomShortage, shortage_for_pending_copies};
use crate::findings::outlook::REPAIRED_BY_PD;
use crate::findings::{Cause, ExplainContext, Explanation, Finding, Prognosis};

/// Replaces an explanation that counts on PD's copies, if those lack room.
pub(crate) fn require_room(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
    explanation: Explanation,
) -> Explanation {
    let ExplainContext { snapshot, facts, .. } = context;
    if matches!(explanation.prognosis, Prognosis::Stays | Prognosis::WithOthers) {
        return explanation;
    }
    let Some(shortage) = find_shortage(context, observation) else { return explanation };

    let mut cancel = Vec::new();
    if observation.code == Code::StoreOffline {
        let engine = facts.engine(shortage.stores[0]);
        for &store in &observation.stores {
            if facts.is_running(store) == Some(true) && facts.engine(store) == engine {
                cancel.push(PlannedCommand::cancel_delete(snapshot, store));
            }
        }
    }
    let stores = NoteValue::short_list(&shortage.stores);
    Explanation::new(Prognosis::Stays)
        .cured_by(cancel)
        .cured_by_adding(snapshot, disks::stores_beside(context, &shortage.stores))
        .cured_by([PlannedCommand::by_hand(note!("step-make-room-or-undo", stores))])
        .because([Cause::NoRoom(shortage)])
}

/// The lack of room that keeps PD from ending an observation, if the files show one.
pub(crate) fn find_shortage(
    context: ExplainContext<'_>,
    observation: &HealthFinding,
) -> Option<RoomShortage> {
    let ExplainContext { snapshot, facts, .. } = context;
    let HealthFinding { code, stores, .. } = observation;
    if !REPAIRED_BY_PD.contains(code) || !facts.knows_stores || !facts.knows_regions {
        return None;
    }
    if *code == Code::StoreOffline {
        let is_leaving =
            |engine: &Engine| stores.iter().any(|id| facts.engine(*id) == Some(*engine));
        let mut engines = [Engine::TiKv, Engine::TiFlash].into_iter().filter(is_leaving);
        return engines.find_map(|engine| {
            shortage_for_pending_copies(snapshot, facts, regions_on(facts, stores), engine)
        });
    }
    let engine = if *code == Code::TiflashMissing { Engine::TiFlash } else { Engine::TiKv };
    shortage_for_pending_copies(snapshot, facts, context.regions_of(observation), engine)
}

impl Finding {
    pub(crate) fn room_shortage(&self) -> Option<&RoomShortage> {
        self.causes.iter().find_map(|cause| {
            if let Cause::NoRoom(shortage) = cause { Some(shortage) } else { None }
        })
    }
}
