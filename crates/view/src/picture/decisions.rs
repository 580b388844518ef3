//! Chooses the *decision lines* below each panel of a story's comparison: who decided what, so that
//! the large values differ.
//!
//! Nothing is searched or played again. A line tells one of the [`Decision`]s that the run has
//! recorded, if it is about what the panel draws and can affect the large value.

use std::cmp::Reverse;

use sim::StoreId;
use sim::decision::{Choice, Decision, DecisionSubject};
use sim::fault::Node;
use sim::release::ReleaseBehavior;
use sim::store::Engine;

use super::{Panel, PdActivity, PictureFocus};
use crate::ClusterView;
use crate::scene::{ContrastMeasure, Scene, SceneSubject};
use crate::state::cluster_view::LookupState;

/// What one line below a panel tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecisionLine {
    /// Another release would have decided otherwise.
    Recorded(Decision),
    /// PD has added no TiFlash learner, because it still lists a dead one on this store.
    AddedNoLearner(StoreId),
    /// PD has added a learner on this store, in place of a dead one.
    AddedLearner(StoreId),
}

impl DecisionLine {
    pub fn actor(self) -> Node {
        match self {
            DecisionLine::Recorded(decision) => decision.actor,
            DecisionLine::AddedNoLearner(_) | DecisionLine::AddedLearner(_) => Node::Pd,
        }
    }

    /// The store that was decided about, if there is one.
    pub fn store(self) -> Option<StoreId> {
        match self {
            DecisionLine::Recorded(decision) => decision.store(),
            DecisionLine::AddedNoLearner(store) | DecisionLine::AddedLearner(store) => Some(store),
        }
    }
}

/// The number of lines that need room below each panel. It does not depend on what the clusters
/// have decided so far, so that nothing moves when a line comes or goes.
pub(super) fn lines_to_reserve(views: &[&ClusterView], scene: &Scene) -> usize {
    let [first, second, ..] = views else { return 0 };
    if !scene.is_of_step() {
        return 0;
    }
    if scene.is_tour {
        return usize::from(scene.measure == Some(ContrastMeasure::Tiflash));
    }
    // Only the fix of the dead learner has changed both programs; see `carries_out`.
    let behavior = ReleaseBehavior::LearnersOnDemotion;
    let differ = behavior.get(&first.behaviors) != behavior.get(&second.behaviors);
    let has_tiflash = first.matrix.stores.iter().any(|store| store.engine == Engine::TiFlash);
    if differ && has_tiflash { 2 } else { 1 }
}

/// Gives each panel its lines, if it has room for them. `views` has the cluster of each panel.
pub(super) fn add_lines(
    panels: &mut [Panel],
    views: &[&ClusterView],
    scene: &Scene,
    focus: &PictureFocus,
) {
    if panels[0].layout.decisions.height == 0.0 {
        return;
    }
    add_recorded_decisions(panels, views, scene, focus);

    // Without those, PD's answer to a request for a TiFlash replica is what sets the sides apart.
    for panel in panels.iter_mut().filter(|panel| panel.decisions.is_empty()) {
        let line = match panel.pd_activity {
            Some(PdActivity::LearnerInTheWay(store)) => DecisionLine::AddedNoLearner(store),
            Some(PdActivity::LearnerAdded(store)) => DecisionLine::AddedLearner(store),
            Some(_) | None => continue,
        };
        panel.decisions.push(line);
        panel.pd_activity = None;
    }
}

fn add_recorded_decisions(
    panels: &mut [Panel],
    views: &[&ClusterView],
    scene: &Scene,
    focus: &PictureFocus,
) {
    let Some(measure) = story_measure(panels, scene) else { return };
    let mut candidates: Vec<Vec<&Decision>> = Vec::new();
    for (panel, view) in panels.iter().zip(views) {
        let is_candidate = |decision: &&Decision| {
            tells_apart(decision, view, views)
                && focus.is_current(decision.last_at)
                && can_speak(decision.actor, view)
                && !is_cleared_blacklisting(decision, view)
                && can_affect(decision, measure, view)
                && is_drawn(decision, panel, view, scene)
                && !precedes_running_stage(decision, view)
        };
        candidates.push(view.decisions.iter().filter(is_candidate).collect());
    }

    let Some(topic) = choose_topic(&candidates, scene) else { return };
    for (panel, own) in panels.iter_mut().zip(&candidates) {
        // Of an actor's decisions about one subject, the last one counts: a store may first look
        // for an unknown store, and later stop asking for it.
        let on_topic = own.iter().filter(|decision| decision.behavior == topic.behavior);
        let closest = on_topic.max_by_key(|decision| likeness(decision, topic));
        let Some(decision) = closest else { continue };

        panel.decisions.push(DecisionLine::Recorded(**decision));
        if let Some(second) = own.iter().find(|other| carries_out(other, decision)) {
            panel.decisions.push(DecisionLine::Recorded(**second));
        }
        // A remark on other work would compete with the decision. An outage is told in PD's bar.
        panel.pd_activity = panel.pd_activity.filter(|activity| activity.is_outage());
        if scene.subject != SceneSubject::Lookups {
            panel.lookup = None;
        }
    }
}

/// The measure of the large value, as long as it is the story's and differs between the releases.
fn story_measure(panels: &[Panel], scene: &Scene) -> Option<ContrastMeasure> {
    if !scene.shows_decisions || !scene.compares_releases || scene.failed_service.is_some() {
        return None;
    }
    let first = panels.first()?.measurement?;
    let mut values = panels.iter().filter_map(|panel| panel.measurement);
    values.any(|value| value.differs_from(first)).then_some(first.measure)
}

/// Whether the cluster's release would still decide so, and another panel's release would not.
/// After an upgrade, the decisions of the earlier release remain in the record.
fn tells_apart(decision: &Decision, view: &ClusterView, views: &[&ClusterView]) -> bool {
    !decision.differs_in(&view.behaviors)
        && views.iter().any(|other| decision.differs_in(&other.behaviors))
}

/// A line from a stopped PD or store would look like a sign of life.
fn can_speak(actor: Node, view: &ClusterView) -> bool {
    match actor {
        Node::Pd => view.pd.is_serving,
        Node::Store(id) => view.matrix.store(id).is_some_and(|store| !store.is_stopped()),
    }
}

/// A restart clears a store's blacklist. Its line would then blame an entry that is gone.
fn is_cleared_blacklisting(decision: &Decision, view: &ClusterView) -> bool {
    decision.choice == Choice::BlacklistedUnknownStore
        && !view.matrix.failed_lookups.iter().any(|lookup| {
            lookup.state == LookupState::Blacklisted
                && decision.actor == Node::Store(lookup.from)
                && decision.subject == DecisionSubject::Store(lookup.to)
        })
}

/// Whether such a decision can make the clusters differ in `measure`.
fn can_affect(decision: &Decision, measure: ContrastMeasure, view: &ClusterView) -> bool {
    use ContrastMeasure as M;
    use ReleaseBehavior as B;
    let measures: &[ContrastMeasure] = match decision.behavior {
        B::LearnersOnDemotion | B::OrphanedPeers | B::TiflashReports => &[M::Tiflash, M::Dead],
        // Giving up a store costs writes only if that store runs.
        B::NotFound if is_about_running_store(decision, view) => {
            &[M::Lookups, M::LogLines, M::Blacklisted, M::Unavailable]
        }
        B::NotFound | B::TombstoneAnswer => &[M::Lookups, M::LogLines],
        B::RecoveryTimeout | B::ForcedCommit => &[M::Recovery, M::Unavailable],
        B::ResidualJoint => &[M::Recovery],
        B::StoreDeleteCheck => &[M::State],
        B::MissingLearner => &[M::Tiflash],
        B::EmptyStore => &[M::State, M::Stopped, M::Unavailable],
        B::StoredRegions => &[M::Routes, M::Unavailable],
        B::SnapshotCancel => &[M::Verdict, M::Voters],
        _ => &[],
    };
    measures.contains(&measure)
}

fn is_about_running_store(decision: &Decision, view: &ClusterView) -> bool {
    let DecisionSubject::Store(store) = decision.subject else { return false };
    view.matrix.store(store).is_some_and(|store| !store.is_stopped())
}

/// Whether the panel draws what the decision is about.
fn is_drawn(decision: &Decision, panel: &Panel, view: &ClusterView, scene: &Scene) -> bool {
    match (decision.actor, decision.subject) {
        (_, DecisionSubject::Region(region)) => {
            panel.rows().any(|row| row.regions.contains(&region))
        }
        // Every store has a card.
        (Node::Pd, DecisionSubject::Store(_)) => true,
        (Node::Store(actor), DecisionSubject::Store(target)) => match &panel.lookup {
            Some(lookup) if scene.subject == SceneSubject::Lookups => {
                lookup.target == target && panel.columns[lookup.column].stores.contains(&actor)
            }
            Some(_) | None => scene.region().is_none_or(|region| {
                view.matrix.has_member(region, actor) && view.matrix.has_member(region, target)
            }),
        },
    }
}

/// Whether a recovery has moved on since the decision. PD's remark then tells its stages.
fn precedes_running_stage(decision: &Decision, view: &ClusterView) -> bool {
    view.is_recovering() && decision.at <= view.pd.recovery.since
}

/// The decision that all first lines are about. Prefers one with a counterpart in every panel, then
/// one that involves the scene's stores, and then the earliest.
fn choose_topic<'a>(candidates: &[Vec<&'a Decision>], scene: &Scene) -> Option<&'a Decision> {
    let rank = |decision: &&Decision| {
        let best_likeness = |own: &Vec<&Decision>| {
            let on_topic = own.iter().filter(|other| other.behavior == decision.behavior);
            on_topic.map(|other| likeness(other, decision)).max()
        };
        let names_actor = match decision.actor {
            Node::Store(store) => scene.stores.contains(&store),
            Node::Pd => true,
        };
        let names_subject = match decision.subject {
            DecisionSubject::Store(store) => scene.stores.contains(&store),
            DecisionSubject::Region(_) => true,
        };
        let least_likeness = candidates.iter().map(best_likeness).min();
        (least_likeness, names_actor, names_subject, Reverse(decision.at))
    };
    candidates.iter().flatten().copied().max_by_key(rank)
}

/// Whether two decisions have the same subject, and the same actor. The greater value is closer.
fn likeness(a: &Decision, b: &Decision) -> (bool, bool) {
    (a.subject == b.subject, a.actor == b.actor)
}

/// Whether `decision` is TiKV's part in the recovery `plan` of PD. A dead learner leaves its Region
/// only if the plan names it (pd#9554), and the forced leader removes it (tikv#18760).
fn carries_out(decision: &Decision, plan: &Decision) -> bool {
    plan.behavior == ReleaseBehavior::OrphanedPeers
        && decision.behavior == ReleaseBehavior::LearnersOnDemotion
        && decision.subject == plan.subject
}
