//! The episodes of a disk that was filled or freed, while writes go on.

use sim::StoreId;
use sim::store::Engine;
use text::text;

use super::{Episode, Mechanism, Statement};
use crate::state::cluster_view::SpaceState;

/// The outcome for a store whose disk was filled with other files. `None` if it still has room.
pub(super) fn filled_stage(episode: &Episode<'_>, id: StoreId) -> Option<Statement> {
    let lang = episode.lang;
    let (sentence, mechanism) = match episode.view.matrix.store(id)?.disk_space {
        SpaceState::Full => {
            let store = episode.store_name(id);
            (text!(lang, "episode-refuses-writes", store), Mechanism::DiskSpace)
        }
        SpaceState::Low => (text!(lang, "effect-low-space"), Mechanism::LowSpace),
        SpaceState::Enough => return None,
    };
    let clause = text!(lang, "episode-but-writes-go-on", done = episode.action_clause);
    Some(Statement::outcome(clause, sentence, mechanism).repeating_action())
}

/// The outcome for stores whose disks were freed.
pub(super) fn freed_stage(episode: &Episode<'_>, ids: &[StoreId]) -> Statement {
    let lang = episode.lang;
    let has_tikv = episode.stores(ids).iter().any(|store| store.engine == Engine::TiKv);
    let mechanism = if has_tikv { Mechanism::DiskSpace } else { Mechanism::LowSpace };
    let clause = text!(lang, "episode-and-writes-work", done = episode.action_clause);
    Statement::outcome(clause, text!(lang, "episode-has-room"), mechanism).repeating_action()
}
