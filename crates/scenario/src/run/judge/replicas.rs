//! Notices when a student leaves fewer replicas than a `keep` rule asks for.

use commands::{has_rows, live_tiflash_replicas, live_voters};
use sim::ids::MINUTE;
use sim::region::{Peer, PeerRole, Region};
use sim::store::Engine;
use sim::{Cluster, EventKind, Millis, PeerId};

use super::Harm;
use super::blame::CommandLog;
use crate::file::{KeptReplicas, ReplicaKind, Scenario};
use crate::{library, revision};

/// How long PD may take, once the goals are met, to replace the replicas that the exercise's own
/// fault has cost. The goals are often met first, because they are about a single table.
const REPLACEMENT_TIMEOUT_MS: u64 = 5 * MINUTE;

impl ReplicaKind {
    /// The fewest live replicas of this kind that a Region has.
    pub fn present(&self, cluster: &Cluster) -> u64 {
        match self {
            ReplicaKind::Voters => live_voters(cluster),
            ReplicaKind::Tiflash(name) => {
                let table = cluster.tidb().table(name);
                table.map_or(0, |table| live_tiflash_replicas(cluster, table.id))
            }
        }
    }

    /// The fewest replicas of this kind that the configuration gives a Region.
    pub fn configured(&self, cluster: &Cluster) -> u64 {
        match self {
            ReplicaKind::Voters => {
                // Placement rules can ask for fewer voters than `max-replicas`.
                let pd = cluster.pd();
                let counts = pd.regions().map(|info| {
                    let rules = pd.rule_set().at(&info.region.start).iter();
                    let voting = rules.filter(|rule| rule.role.peer_role() != PeerRole::Learner);
                    voting.map(|rule| rule.count).fold(0, u64::saturating_add)
                });
                counts.min().unwrap_or(pd.max_replicas())
            }
            ReplicaKind::Tiflash(name) => {
                cluster.tidb().table(name).map_or(0, |table| table.replica_count)
            }
        }
    }

    /// The members of a Region that are of this kind, dead or alive.
    pub(super) fn members_in(&self, region: &Region, cluster: &Cluster) -> Vec<PeerId> {
        let is_of_kind = |peer: &&Peer| match self {
            ReplicaKind::Voters => peer.role != PeerRole::Learner,
            // A voter that is being added or removed is a learner too, but on TiKV.
            ReplicaKind::Tiflash(name) => {
                let table = cluster.tidb().table(name);
                let engine = cluster.store(peer.store).map(|store| store.meta().engine);
                table.is_some_and(|table| has_rows(region, table.id))
                    && engine == Some(Engine::TiFlash)
            }
        };
        region.peers.iter().filter(is_of_kind).map(|peer| peer.id).collect()
    }
}

/// The rules to watch in a scenario. An earlier revision of a drill has none of its own, and takes
/// those of the current one, so that its answers can get a warning.
pub(super) fn rules_to_watch(scenario: &Scenario) -> Vec<KeptReplicas> {
    let rules_of = |scenario: &Scenario| match &scenario.exercise {
        Some(exercise) => exercise.rules.kept_replicas.clone(),
        None => Vec::new(),
    };
    let own_rules = rules_of(scenario);
    if own_rules.is_empty()
        && library::DRILLS.contains(&scenario.id.as_str())
        && revision::original(scenario).is_some()
        && let Some(current) = library::load_variant(&scenario.id, scenario.variant)
    {
        return rules_of(&current);
    }
    own_rules
}

/// The observations for one rule in one cluster.
pub(super) struct ReplicaWatch {
    pub(super) rule: KeptReplicas,
    present_at_start: u64,
    /// Since when every sample has found too few replicas, although the goals were met.
    pub(super) short_since: Option<Millis>,
    /// The student's latest command before which enough replicas were configured, as an index in
    /// [`Run::issued`](crate::Run::issued). If too few are configured now, it is the cause.
    pub(super) last_request_with_enough: Option<usize>,
}

impl ReplicaWatch {
    pub(super) fn at_start(rule: &KeptReplicas, cluster: &Cluster) -> ReplicaWatch {
        let present_at_start = rule.kind.present(cluster);
        ReplicaWatch {
            rule: rule.clone(),
            present_at_start,
            short_since: None,
            last_request_with_enough: None,
        }
    }

    /// Records a command of the student that the cluster is about to get.
    pub(super) fn record(&mut self, cluster: &Cluster, request_index: usize) {
        if self.rule.kind.configured(cluster) >= self.rule.at_least {
            self.last_request_with_enough = Some(request_index);
        }
    }

    pub(super) fn sample(&mut self, cluster: &Cluster, are_goals_met: bool) {
        if are_goals_met && self.rule.kind.present(cluster) < self.rule.at_least {
            self.short_since.get_or_insert(cluster.now());
        } else {
            self.short_since = None;
        }
    }

    /// How the cluster breaks the rule now, if it does.
    pub(super) fn harm(&self, cluster: &Cluster) -> Option<Harm> {
        let KeptReplicas { kind, at_least } = &self.rule;
        if kind.configured(cluster) < *at_least {
            return Some(Harm::FewReplicasConfigured(self.rule.clone()));
        }
        let present = kind.present(cluster);
        if present >= *at_least {
            return None;
        }

        // Replicas that the exercise's own fault has cost are no harm while it is being repaired.
        let is_overdue = self
            .short_since
            .is_some_and(|since| cluster.now().since(since) >= REPLACEMENT_TIMEOUT_MS);
        if is_overdue || present < self.present_at_start {
            return Some(Harm::FewReplicas(self.rule.clone()));
        }
        None
    }

    /// The student's latest command that left a Region with too few members, and with fewer than
    /// the exercise's own fault did.
    pub(super) fn request_that_removed(
        &self,
        cluster: &Cluster,
        commands: &CommandLog,
    ) -> Option<usize> {
        let enough = self.rule.at_least.min(self.present_at_start);
        let has_enough =
            |region: &Region| self.rule.kind.members_in(region, cluster).len() as u64 >= enough;
        commands.cause_of_latest(cluster.events(), |event| {
            matches!(event, EventKind::MembershipChanged { region, before, .. }
                if has_enough(before) && !has_enough(region))
        })
    }
}
