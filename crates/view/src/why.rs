//! Answers the *Why?* button: traces an event back to the command or failure that caused it.
//!
//! Every event records its causes, so the events of a run form a graph. A [`Question`] finds the
//! event to start from, and [`WhyGraph`] finds a chain of causes from there, preferring important
//! events. `CausePath` and `WhySummary` put the chain into words. [`refused`] explains refused
//! commands.

mod election;
mod path;
mod question;
mod scope;
mod subject;
mod summary;
pub mod refused;
#[cfg(test)]
mod tests;

use sim::sorted::SortedMap;

use petgraph::algo::astar;
use petgraph::graph::{DiGraph, NodeIndex};
use sim::{Event, EventId};

pub use path::{Cause, CausePath, CauseRole, DecidedBy};
pub use question::Question;
pub use scope::{broken_scope, harmed_scope};
pub use summary::{WhySummary, past_event_clause};

use crate::judgement::RecoveryBug;
use crate::words::narration::{Importance, significance};

/// The events that led to one event, with their causes as edges from effect to cause.
#[derive(Clone, Debug)]
pub struct WhyGraph {
    graph: DiGraph<EventId, u32>,
    root: NodeIndex,
}

impl WhyGraph {
    /// Builds the graph of all direct and indirect causes of `event`.
    pub fn new(events: &[Event], event: EventId) -> WhyGraph {
        let mut graph = DiGraph::new();
        let root = graph.add_node(event);
        let mut nodes = SortedMap::from([(event, root)]);
        let mut to_visit = vec![event];

        // The recorded cause of an election is only the previous leadership. If a failure ended
        // that leadership, follow the failure instead.
        if let Some(failure) = election::failure_before(events, event) {
            let node = graph.add_node(failure);
            let position_among_causes = 0;
            graph.add_edge(root, node, edge_cost(events, failure, position_among_causes));
            nodes.insert(failure, node);
            to_visit = vec![failure];
        }

        // Add each cause once, and an edge to it from every effect.
        while let Some(effect) = to_visit.pop() {
            let effect_node = nodes[&effect];
            let causes = &events[event_index(effect)].causes;
            for (position, &cause) in causes.iter().enumerate() {
                let cause_node = *nodes.entry(cause).or_insert_with(|| {
                    to_visit.push(cause);
                    graph.add_node(cause)
                });
                graph.add_edge(effect_node, cause_node, edge_cost(events, cause, position));
            }
        }
        WhyGraph { graph, root }
    }

    /// The cheapest chain from the root event to an event that has no cause. If a recovery bug that
    /// left a dead member behind is among the causes, the chain leads through that bug.
    pub fn chain(&self, events: &[Event]) -> Vec<EventId> {
        // First walk to the bug, if there is one. Otherwise stay at the root event.
        let is_bug = |node: NodeIndex| {
            RecoveryBug::from_event(&events[event_index(self.graph[node])].kind).is_some()
        };
        let mut path = self.cheapest_path(self.root, &is_bug).unwrap_or_else(|| vec![self.root]);

        // Continue from the last node. Causes precede their effects, so the graph has no cycle and
        // every path reaches an event without a cause.
        let has_no_cause = |node: NodeIndex| self.graph.neighbors(node).next().is_none();
        let rest = path.pop().and_then(|last| self.cheapest_path(last, &has_no_cause));
        path.extend(rest.expect("every walk ends where nothing is the cause"));
        path.into_iter().map(|node| self.graph[node]).collect()
    }

    /// The cheapest path from `from` to a node that satisfies `is_goal`, including both ends.
    fn cheapest_path(
        &self,
        from: NodeIndex,
        is_goal: &dyn Fn(NodeIndex) -> bool,
    ) -> Option<Vec<NodeIndex>> {
        // With an estimate of 0 for the remaining cost, A* is Dijkstra's algorithm.
        let (_cost, path) = astar(&self.graph, from, is_goal, |edge| *edge.weight(), |_| 0)?;
        Some(path)
    }

    /// The number of events in the graph, including the root event.
    pub fn len(&self) -> usize {
        self.graph.node_count()
    }

    /// Whether the root event has no cause.
    pub fn is_empty(&self) -> bool {
        self.graph.edge_count() == 0
    }
}

fn event_index(event: EventId) -> usize {
    usize::try_from(event.0).expect("an event's id is its index in memory")
}

/// The cost of following an edge to `cause`, which is at `position` in its effect's list of causes.
/// Important events are cheaper, and so are causes early in the list, which are the most direct.
fn edge_cost(events: &[Event], cause: EventId, position: usize) -> u32 {
    const MAX_COUNTED_POSITION: usize = 8;
    const COST_PER_POSITION: u32 = 2;

    let importance_cost = match significance(&events[event_index(cause)].kind).importance {
        Importance::Major => 1,
        Importance::Notable => 2,
        Importance::Routine => 4,
    };
    importance_cost + position.min(MAX_COUNTED_POSITION) as u32 * COST_PER_POSITION
}
