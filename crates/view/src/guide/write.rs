//! One write, followed from the leader's log to its commit.

use sim::region::PeerRole;
use sim::{Cluster, Millis, RegionId};
use text::text;

use super::sentence::Sentence;
use crate::Lang;

/// A write that a leader has appended to its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Write {
    /// When it was appended.
    pub at: Millis,
    region: RegionId,
    term: u64,
    index: u64,
}

impl Write {
    /// The last entry of a Region's leader, right after a write.
    pub fn last(cluster: &Cluster, region: RegionId) -> Option<Write> {
        let leader = cluster.leader_of(region)?;
        Some(Write { at: cluster.now(), region, term: leader.term(), index: leader.last_index() })
    }

    /// How far the write is. `None` once another leader may have replaced the entry.
    pub fn sentence(&self, cluster: &Cluster, lang: Lang) -> Option<Sentence> {
        let leader = cluster.leader_of(self.region).filter(|leader| leader.term() == self.term)?;
        let (index, store) = (self.index, leader.store());
        let learners =
            leader.region().peers.iter().filter(|it| it.role == PeerRole::Learner).count();
        let text = match index <= leader.commit_index() {
            true => text!(lang, "now-committed", index, learners),
            false => text!(lang, "now-appended", index, store),
        };
        Some(Sentence { text, why: None })
    }
}
