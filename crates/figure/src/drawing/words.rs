//! The labels of the drawing, and what it says to screen readers.

use sim::event::{BlockedReason, RecoveryStage};
use sim::traffic::Content;
use text::text;
use view::Lang;
use view::picture::{Block, CacheEntry, CacheState, Column, Mark, Member, PdActivity, Row};
use view::state::cluster_view::Standing;
use view::state::links::LinkFault;
use view::words::marks::store_mark;

use super::pen::Pen;

/// The keys of a mark's name and of its meaning.
pub(super) fn mark(mark: Mark) -> [&'static str; 2] {
    match mark {
        Mark::Leader => ["picture-leader", "picture-leader-means"],
        Mark::ForceLeader => ["picture-force-leader", "picture-force-leader-means"],
        Mark::Follower => ["picture-follower", "picture-follower-means"],
        Mark::Learner => ["picture-learner", "picture-learner-means"],
        Mark::Joint => ["picture-joint", "picture-joint-means"],
        Mark::Empty => ["picture-empty", "picture-empty-means"],
        Mark::Behind => ["picture-behind", "picture-behind-means"],
        Mark::Leaderless => ["picture-leaderless", "picture-leaderless-means"],
        Mark::Stray => ["picture-stray", "picture-stray-means"],
        Mark::Down => ["picture-down", "picture-down-means"],
        Mark::Stopped => ["picture-stopped", "picture-stopped-means"],
        Mark::Dead => ["picture-dead", "picture-dead-means"],
    }
}

pub(super) fn summary(pen: &Pen<'_>) -> String {
    let picture = pen.picture;
    let stores: usize = picture.columns.iter().map(|column| column.stores.len()).sum();
    let shown: usize = picture.rows().map(|row| row.regions.len()).sum();
    let regions = shown + picture.rest.map_or(0, |rest| rest.regions);
    text!(pen.lang, "picture-summary", stores, regions)
}

/// What PD is doing, in full and in short.
pub(super) fn activity(activity: PdActivity, lang: Lang) -> [String; 2] {
    let both = |key| [key, key].map(|key| lang.text(key).to_owned());
    match activity {
        PdActivity::Silent => both("picture-pd-silent"),
        PdActivity::Recovery(stage, step) => {
            let stage = lang.text(stage_key(stage));
            [text!(lang, "picture-pd-recovery", step, stage), format!("{step}. {stage}")]
        }
        PdActivity::LearnerInTheWay(store) => {
            [text!(lang, "picture-pd-listed", store), text!(lang, "picture-pd-listed-short", store)]
        }
        PdActivity::Operators(name, region, count) => {
            let (name, more) = (name.name(), count - 1);
            let long = match more {
                0 => text!(lang, "picture-pd-operator", name, region),
                _ => text!(lang, "picture-pd-operators", name, region, more),
            };
            [long, name.to_owned()]
        }
        PdActivity::RecoveryFailed => both("picture-pd-recovery-failed"),
        PdActivity::NoLeader => both("picture-pd-no-leader"),
        PdActivity::Blocked(why) => both(match why {
            BlockedReason::PeerDownStoreUp => "picture-pd-store-up",
            BlockedReason::NoStoreToReplace | BlockedReason::NoStoreToAdd => "picture-pd-no-store",
            BlockedReason::OrphanKeptWhileUnhealthy => "picture-pd-orphan-kept",
        }),
        PdActivity::Idle => both("picture-pd-idle"),
    }
}

fn stage_key(stage: RecoveryStage) -> &'static str {
    match stage {
        RecoveryStage::CollectReport => "picture-stage-collect",
        RecoveryStage::TombstoneTiFlashLearner => "picture-stage-tombstone",
        RecoveryStage::ForceLeaderForCommitMerge => "picture-stage-merge",
        RecoveryStage::ForceLeader => "picture-stage-force",
        RecoveryStage::DemoteFailedVoter => "picture-stage-demote",
        RecoveryStage::CreateEmptyRegion => "picture-stage-create",
        RecoveryStage::ExitForceLeader => "picture-stage-exit",
        RecoveryStage::Idle | RecoveryStage::Finished | RecoveryStage::Failed => "picture-pd-idle",
    }
}

pub(super) fn standing(standing: Standing, lang: Lang) -> &'static str {
    match standing {
        Standing::Known(status) => status.name(),
        Standing::Unknown => lang.text("picture-no-record"),
    }
}

/// The ID of a store, or the count of a folded card.
pub(super) fn store_number(column: &Column) -> String {
    match column.stores[..] {
        [store] => store.to_string(),
        _ => format!("×{}", column.stores.len()),
    }
}

pub(super) fn store(column: &Column) -> String {
    format!("{} {}", column.engine.name(), store_number(column))
}

pub(super) fn store_in_full(column: &Column, lang: Lang) -> String {
    let process = lang.text(if column.is_running { "picture-running" } else { "picture-stopped" });
    let in_pd = text!(lang, "picture-in-pd", state = standing(column.standing, lang));
    let mut facts =
        vec![process.to_owned(), in_pd, text!(lang, "picture-disk", percent = column.disk_percent)];
    facts.extend(column.owes_report.then(|| lang.text("picture-owes-report").to_owned()));
    facts.extend(column.faults.iter().map(|fault| store_mark(*fault, lang)));
    format!("{}: {}", store(column), lang.list(&facts))
}

pub(super) fn link(fault: LinkFault, lang: Lang) -> String {
    match fault {
        LinkFault::Cut => lang.text("picture-link-cut").to_owned(),
        LinkFault::Unreliable => lang.text("picture-link-unreliable").to_owned(),
        LinkFault::Slow(ms) => text!(lang, "picture-link-slow", seconds = ms as f64 / 1_000.0),
    }
}

/// A table's name without its database.
pub(super) fn short_name(table: &str) -> &str {
    table.split_once('.').map_or(table, |(_, name)| name)
}

pub(super) fn tables(block: &Block, lang: Lang) -> String {
    match &block.tables[..] {
        [] => lang.text("picture-no-table").to_owned(),
        [(_, name)] => short_name(name).to_owned(),
        tables => text!(lang, "picture-tables", count = tables.len()),
    }
}

/// How a line of a table's status stands, the worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Grade {
    Broken,
    Partial,
    Fine,
}

/// A line of a table's status.
pub(super) struct Status {
    pub(super) grade: Grade,
    pub(super) long: String,
    pub(super) short: String,
}

pub(super) fn status(block: &Block, lang: Lang) -> Vec<Status> {
    if block.tables.is_empty() {
        return Vec::new();
    }
    let line = |grade, long: &str, short: &str| {
        let sign = match grade {
            Grade::Broken => '✕',
            Grade::Partial => '△',
            Grade::Fine => '✓',
        };
        Status { grade, long: format!("{sign} {long}"), short: format!("{sign} {short}") }
    };
    let writes = lang.text("picture-writes");
    let mut lines = vec![match block.accepts_writes {
        true => line(Grade::Fine, writes, writes),
        false if block.accepts_some_writes => line(
            Grade::Broken,
            lang.text("picture-some-writes-fail"),
            lang.text("picture-some-fail"),
        ),
        false => line(Grade::Broken, lang.text("picture-writes-fail"), writes),
    }];
    // TiFlash reads need the leader, so 100% would mislead where that is missing.
    if let Some((percent, is_ready)) = block.tiflash
        && (block.accepts_writes || !is_ready)
    {
        let grade = match percent {
            _ if is_ready => Grade::Fine,
            0 => Grade::Broken,
            _ => Grade::Partial,
        };
        lines.push(match is_ready && block.is_tiflash_silent {
            true => line(Grade::Broken, lang.text("picture-tiflash-fails"), "TiFlash"),
            false => line(grade, &format!("TiFlash {percent}%"), "TiFlash"),
        });
    }
    if let count @ 1.. = block.lost_writes {
        let (long, short) =
            (text!(lang, "picture-lost", count), text!(lang, "picture-lost-short", count));
        lines.push(Status { grade: Grade::Partial, long, short });
    }
    lines
}

pub(super) fn regions(row: &Row, lang: Lang) -> String {
    match row.regions[..] {
        [region] if row.is_index => text!(lang, "picture-index", region),
        [region] => format!("Region {region}"),
        _ => text!(lang, "picture-regions", count = row.regions.len()),
    }
}

fn role_on_store(pen: &Pen<'_>, member: &Member) -> String {
    let (role, store) = (pen.lang.text(mark(member.mark)[0]), &pen.picture.columns[member.column]);
    text!(pen.lang, "picture-member", role, store = self::store(store))
}

pub(super) fn member(pen: &Pen<'_>, row: &Row, member: &Member) -> String {
    format!("{}: {}", regions(row, pen.lang), role_on_store(pen, member))
}

pub(super) fn row_in_full(pen: &Pen<'_>, row: &Row) -> String {
    let members: Vec<String> = row.members.iter().map(|one| role_on_store(pen, one)).collect();
    format!("{}: {}", regions(row, pen.lang), pen.lang.list(&members))
}

pub(super) fn cache_state(entry: &CacheEntry, lang: Lang) -> String {
    let address = &entry.address;
    match entry.state {
        CacheState::Retrying(seconds) => text!(lang, "picture-cache-retry", seconds),
        CacheState::Asking => lang.text("picture-cache-asking").to_owned(),
        CacheState::Blacklisted => lang.text("picture-cache-blacklisted").to_owned(),
        CacheState::Dialing => text!(lang, "picture-cache-dialing", address),
        CacheState::Settled if entry.seconds_left == 0 => {
            text!(lang, "picture-cache-expired", address)
        }
        CacheState::Settled => address.clone(),
    }
}

pub(super) fn cache(column: &Column, lang: Lang) -> String {
    let entry = |one: &CacheEntry| format!("{} → {}", one.target, cache_state(one, lang));
    let entries = lang.list(&column.cache.iter().take(8).map(entry).collect::<Vec<_>>());
    text!(lang, "picture-cache-of", store = store(column), entries)
}

/// The name of a message between peers.
pub(super) fn message(content: Content, lang: Lang) -> Option<String> {
    let key = match content {
        Content::Entries(index) => return Some(text!(lang, "picture-entry", index)),
        Content::Commit(index) => return Some(text!(lang, "picture-commit", index)),
        Content::Has(index) => return Some(text!(lang, "picture-has", index)),
        Content::RequestVote => "picture-vote",
        Content::RequestPreVote => "picture-pre-vote",
        Content::Granted => "picture-granted",
        Content::Rejected => "picture-rejected",
        Content::Snapshot => "picture-snapshot",
        Content::TransferLeader => "picture-transfer",
        Content::Heartbeat => "picture-heartbeat",
        Content::HeartbeatResponse
        | Content::Lookup
        | Content::Address
        | Content::NoAddress
        | Content::Order
        | Content::Report => return None,
    };
    Some(lang.text(key).to_owned())
}
