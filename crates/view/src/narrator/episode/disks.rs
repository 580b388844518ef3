//! The episodes of a disk that was filled or freed, while writes go on.

use sim::StoreId;
use sim::health::Code;
use text::text;

use super::{Episode, Mechanism, Statement};
use crate::state::cluster_view::SpaceState;

/// The outcome for a store whose disk was filled with other files. `None` if it still has room.
pub(super) fn filled_stage(episode: &Episode<'_>, id: StoreId) -> Option<Statement> {
    let lang = episode.lang;
    let store = episode.store_name(id);
    let disk_space = episode.view.matrix.store(id)?.disk_space;
    if disk_space == SpaceState::Full && episode.open_row.is_some_and(|row| row.leader == Some(id))
    {
        return Some(full_leader_stage(episode));
    }
    let sentence = match disk_space {
        SpaceState::Full => match successor(episode, id) {
            Some(leader) => {
                let leader = episode.store_name(leader);
                text!(lang, "episode-full-handed-over", store, leader)
            }
            None if episode.subject_rows().iter().any(|row| row.leader == Some(id)) => {
                text!(lang, "episode-full-still-leads", store)
            }
            None => text!(lang, "now-disk-full", store),
        },
        SpaceState::Low => text!(lang, "episode-no-new-replicas", store),
        SpaceState::Enough => return None,
    };
    let clause = text!(lang, "episode-but-writes-go-on", done = episode.action_clause);
    Some(Statement::outcome(clause, sentence, Mechanism::DiskSpace).repeating_action())
}

/// The stage in which the full store still leads the enlarged Region. It hands over at the next
/// write, so it stays the leader of a Region to which nobody writes.
fn full_leader_stage(episode: &Episode<'_>) -> Statement {
    let Episode { view, lang, .. } = *episode;
    let clause = text!(lang, "episode-full-leader", done = episode.action_clause);
    let sentence = text!(lang, "episode-full-leader-refuses");
    if episode.open_row.is_some_and(|row| view.is_written(row.region)) {
        Statement::under_way(clause, sentence, Mechanism::DiskSpace)
    } else {
        Statement::outcome(clause, sentence, Mechanism::DiskSpace)
    }
}

/// The store that has taken over the enlarged Region from the store `full`. `None` if `full` was
/// not the leader at the time of the action, or still is.
fn successor(episode: &Episode<'_>, full: StoreId) -> Option<StoreId> {
    let row = episode.open_row?;
    episode.recent.election(row)?;
    row.leader.filter(|leader| *leader != full && episode.led_before_action(row.region, full))
}

/// The outcome for the `stores` whose disks were freed.
pub(super) fn freed_stage(episode: &Episode<'_>, stores: &[StoreId]) -> Statement {
    let Episode { view, lang, .. } = *episode;
    let stores_with = |code| view.findings.get(code).map_or(&[][..], |finding| &finding.stores);
    let is_low_for_pd = stores_with(Code::LowSpace).iter().any(|store| stores.contains(store));

    let sentence = if let Some(other) = stores_with(Code::DiskFull).first() {
        text!(lang, "episode-other-disk-full", store = episode.store_name(*other))
    } else if is_low_for_pd {
        text!(lang, "episode-pd-learns-later")
    } else {
        text!(lang, "episode-has-room")
    };
    let clause = text!(lang, "episode-and-writes-work", done = episode.action_clause);
    Statement::outcome(clause, sentence, Mechanism::DiskSpace).repeating_action()
}
