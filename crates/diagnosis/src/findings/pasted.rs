//! The next steps when the input contains the error message of a tool such as pd-ctl.

use cluster_files::errors::{Known, Next};
use sim::health::Observation;
use sim::health::log::Message;
use text::text;

use super::{Context, Explanation, Prognosis};
use crate::cure::commands::PlannedCommand;
use crate::cure::deploy::{Task, is_kubernetes};

/// For each error, advises saving the one file that tells more about it, unless that was given.
pub(super) fn errors(context: Context<'_>, observation: &Observation) -> Explanation {
    let Context { snapshot, facts, .. } = context;
    let save = |command: &str| PlannedCommand::Save(command.to_owned());
    let mut steps = Vec::new();
    for index in &observation.sightings {
        let Some(next) = Known::of(snapshot.sightings[*index].message).and_then(|error| error.next)
        else {
            continue;
        };
        let step = match next {
            Next::Regions if facts.knows_regions => continue,
            Next::Members | Next::Nodes if facts.pd_members.is_some() => continue,
            Next::Nodes if is_kubernetes(snapshot) => Task::Display.on(snapshot),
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

/// Explains a PD that says that it is not bootstrapped. Either the cluster never started, or PD has
/// lost its data; only the log of a store that PD refuses tells which.
pub(super) fn not_bootstrapped(context: Context<'_>, observation: &Observation) -> Explanation {
    let Some(id) = old_cluster_id(context) else {
        // Without logs, ask for them.
        if context.snapshot.logs_read == 0 {
            return Explanation { prognosis: Prognosis::Stays, ..errors(context, observation) };
        }
        return Explanation::new(Prognosis::Stays)
            .because([text!(context.lang, "cause-no-cluster-id")])
            .cured_by([PlannedCommand::CheckPdData]);
    };
    super::members::data_lost(context, id).because([text!(context.lang, "cause-pd-lost-data", id)])
}

/// The ID of the cluster that refused stores belong to, if their logs agree on it.
fn old_cluster_id(context: Context<'_>) -> Option<u64> {
    let refusals = context.snapshot.sightings.iter();
    let refusals = refusals.filter(|sighting| sighting.message == Message::ClusterIdMismatch);
    let mut ids = refusals.flat_map(|sighting| &sighting.details);
    let first = ids.next()?;
    if ids.all(|id| id == first) { first.parse().ok() } else { None }
}
