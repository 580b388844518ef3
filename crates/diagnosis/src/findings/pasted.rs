//! The next steps for the errors that tools have printed.

use cluster_files::errors::{Known, Next};
use sim::health::Observation;
use sim::health::log::Message;
use text::text;

use super::{Context, Explanation, Prognosis};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{Task, is_kubernetes};

/// Saves the one file that tells more about each error, unless it was given.
pub(super) fn errors(context: Context<'_>, found: &Observation) -> Explanation {
    let Context { input, facts, .. } = context;
    let save = |command: &str| PlannedCommand::Save(command.to_owned());
    let mut steps = Vec::new();
    for at in &found.sightings {
        let Some(next) = Known::of(input.sightings[*at].message).and_then(|it| it.next) else {
            continue;
        };
        let step = match next {
            Next::Regions if facts.knows_regions => continue,
            Next::Members | Next::Nodes if facts.pd_members.is_some() => continue,
            Next::Nodes if is_kubernetes(input) => Task::Display.on(input),
            Next::Nodes => save("tiup cluster display CLUSTER_NAME > display.txt"),
            Next::Members => save("pd-ctl health > health.json"),
            Next::Regions => save("pd-ctl region > region.json"),
            Next::TikvLog => save("tail -n 10000 tikv.log > tikv-tail.log"),
            Next::TiflashLog => save("tail -n 10000 tiflash.log > tiflash-tail.log"),
        };
        if !steps.contains(&step) {
            steps.push(step);
        }
    }
    Explanation::new(Prognosis::Unknown).cured_by(steps)
}

/// The log of a refused store tells a PD that has lost its data from a cluster that never started.
pub(super) fn not_bootstrapped(context: Context<'_>, found: &Observation) -> Explanation {
    let Some(id) = old_cluster_id(context) else {
        if context.input.logs_read == 0 {
            return Explanation { prognosis: Prognosis::Stays, ..errors(context, found) };
        }
        return Explanation::new(Prognosis::Stays)
            .because([text!(context.lang, "cause-no-cluster-id")])
            .cured_by([PlannedCommand::CheckPdData]);
    };
    super::members::data_lost(context, id).because([text!(context.lang, "cause-pd-lost-data", id)])
}

/// The ID of the cluster that refused stores belong to, if their logs agree on it.
fn old_cluster_id(context: Context<'_>) -> Option<u64> {
    let refusals = context.input.sightings.iter();
    let refusals = refusals.filter(|sighting| sighting.message == Message::ClusterIdMismatch);
    let mut ids = refusals.flat_map(|sighting| &sighting.details);
    let first = ids.next()?;
    if ids.all(|id| id == first) { first.parse().ok() } else { None }
}
