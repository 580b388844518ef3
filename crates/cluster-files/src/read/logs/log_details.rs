//! Takes the details out of a log line with a known message: IDs, addresses and causes.

use sim::StoreId;
use sim::store::Engine;

use crate::LogMessage;
use crate::read::ContentKind;
use crate::topology::url_address;

/// The stores whose voters a recovery turns into learners with the request in this line. The same
/// request may remove learners, whose stores can be alive. TiKV: `demote_failed_voters_request`.
pub(crate) fn demoted_stores(line: &str) -> impl Iterator<Item = StoreId> {
    line.split("AddLearnerNode").skip(1).filter_map(|change| {
        let (_, id) = change.split_once("store_id: ")?;
        leading_number(id).map(StoreId)
    })
}

/// The stores after `Failed stores` in a message of PD, which has a small `f` up to 7.1. There are
/// none with `--auto-detect`.
pub(crate) fn failed_stores(message: &str) -> Vec<StoreId> {
    let Some((_, rest)) = message.split_once("ailed stores ") else { return Vec::new() };
    let Some((list, _)) = rest.split_once('\\') else { return Vec::new() };
    list.split(", ").filter_map(|id| id.parse().ok()).map(StoreId).collect()
}

/// The message for TiKV's line "resolve store address failed", by the error that the line quotes.
pub(crate) fn lookup_failure(line: &str) -> fn(StoreId) -> LogMessage {
    if line.contains("StoreTombstone(") || line.contains("has been removed") {
        LogMessage::StoreTombstone
    } else if line.contains("invalid store ID") {
        LogMessage::StoreNotFound
    } else {
        LogMessage::ResolveFailed
    }
}

/// The `host:port` in the field `endpoints` of a line, whose quoting depends on the log format.
pub(crate) fn pd_member_address(line: &str) -> Option<&str> {
    let (_, rest) = line.rsplit_once("endpoints")?;
    let rest = rest.trim_start_matches(['=', ':', '"', '\\']);
    let url = rest.split(['"', '\\', ' ']).next()?.trim_end().trim_end_matches(']');
    Some(url_address(url))
}

/// The number in the last field of a log line like `[name=7]`, `"name":7` or `"name":"7"`.
pub(crate) fn number_field(line: &str, name: &str) -> Option<u64> {
    line.rmatch_indices(name).find_map(|(start, _)| {
        // Ignore a match at the end of a longer name.
        if !line[..start].ends_with(['[', '"']) {
            return None;
        }
        let rest = line[start + name.len()..].trim_start_matches(['\\', '"']);
        let value = rest.strip_prefix(['=', ':'])?;
        leading_number(value.trim_start_matches([' ', '\\', '"']))
    })
}

/// The number that a text begins with. `None` if nothing follows it, as it may have been cut.
pub(crate) fn leading_number(text: &str) -> Option<u64> {
    text[..text.find(|c: char| !c.is_ascii_digit())?].parse().ok()
}

/// The engine that has written a log line of this `kind`; `None` for any other program.
pub(crate) fn writing_engine(kind: ContentKind, line: &str) -> Option<Engine> {
    if kind == ContentKind::TikvLog {
        // Older releases of TiFlash name no source file.
        return Some(if line.contains("[<unknown>]") { Engine::TiFlash } else { Engine::TiKv });
    }
    let is_tiflash =
        kind == ContentKind::Log && (line.contains(".cpp:") || line.contains("[thread_id="));
    is_tiflash.then_some(Engine::TiFlash)
}

/// The store of which PD says in this line that it has no record.
pub(crate) fn unknown_store(line: &str) -> Option<StoreId> {
    let (_, rest) = line.split_once("invalid store ID ")?;
    leading_number(rest).map(StoreId)
}

/// The reason why a store cannot join the cluster, if the line has one.
/// PD: `cluster.go:checkStoreLabels`, `checkStoreVersion`; `grpc_service.go:PutStore`.
pub(crate) fn start_refusal(line: &str) -> Option<LogMessage> {
    // A Tombstone that is still running gets the same answer to its heartbeats.
    if line.contains("store is tombstone") && !line.contains("heartbeat") {
        return Some(LogMessage::RefusedAsTombstone);
    }
    let refusals = [
        ("duplicated store address", LogMessage::DuplicateAddress),
        ("cluster ID mismatch", LogMessage::ClusterIdMismatch),
        ("key matching the label was not found", LogMessage::RefusedForLabels),
        ("label configuration is incorrect", LogMessage::RefusedForLabels),
        ("version should compatible", LogMessage::RefusedForRelease),
        ("placement rules is disabled", LogMessage::RefusedWithoutRules),
    ];
    refusals.into_iter().find(|(words, _)| line.contains(words)).map(|(_, message)| message)
}

/// The cause that a FATAL line of TiKV names. Any unknown cause counts as a panic.
pub(crate) fn fatal_cause(line: &str) -> LogMessage {
    let causes = [
        ("StoreTombstone", LogMessage::RefusedAsTombstone),
        // RocksDB's status for a file that fails its checks.
        ("Corruption: ", LogMessage::DamagedFile),
    ];
    let cause = causes.into_iter().find(|(words, _)| line.contains(words));
    cause.map(|(_, message)| message).or_else(|| start_refusal(line)).unwrap_or(LogMessage::Panic)
}
