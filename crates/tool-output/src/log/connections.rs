//! TiKV's log lines for failing to resolve (look up in PD) the address of another store, `target`,
//! or to connect to it. Their text and level differ between releases, as `behaviors` records.
//! TiKV: `src/server/{raft_client.rs, resolve.rs}`, `pd_client/src/util.rs`.

use sim::event::ResolveVerdict;
use sim::message::GetStoreError;
use sim::release::{ConnectTimeoutLog, NotFoundLine, TombstoneAnswer, UnknownStoreReply};
use sim::{Event, EventKind, ReleaseBehaviors, StoreId};

use super::{Fields, Level, LineBuilder, LogLine};

/// The error message of a failed lookup. Operators search their logs for it.
pub const LOOKUP_ERROR: &str = "resolve store address failed";

/// The warning that replaces [`LOOKUP_ERROR`] from 8.5.8 on.
pub const LOOKUP_WARNING: &str = "store is not found in PD, retrying resolve";

/// The level at which this release logs failed connections.
pub(super) fn connection_failure_level(behaviors: &ReleaseBehaviors) -> Level {
    match behaviors.connect_timeout_log {
        ConnectTimeoutLog::Error => Level::Error,
        ConnectTimeoutLog::Warn => Level::Warn,
    }
}

/// The lines of one failed resolve. `verdict` is how the Raft client reacts to `error`.
pub(super) fn failed_resolve_lines(
    printer: LineBuilder,
    target: StoreId,
    error: GetStoreError,
    verdict: ResolveVerdict,
    behaviors: &ReleaseBehaviors,
) -> Vec<LogLine> {
    let mut lines = Vec::new();
    if resolver_logs_not_found(error, behaviors) {
        lines.push(printer.info(
            "resolve.rs:121",
            "resolve store not found",
            &[("store_id", &target)],
        ));
    }

    let source = match verdict {
        ResolveVerdict::RetryQuiet => return lines,
        ResolveVerdict::RetryWarned => {
            let fields: Fields<'_> = &[("retry_interval", &"5s"), ("store_id", &target)];
            lines.push(printer.line(Level::Warn, "raft_client.rs:895", LOOKUP_WARNING, fields));
            return lines;
        }
        ResolveVerdict::RetryLoud => "raft_client.rs:836",
        ResolveVerdict::Blacklisted => "raft_client.rs:851",
    };
    let error = resolve_error(target, error, behaviors, verdict);
    let fields: Fields<'_> = &[("err_code", &"KV:Unknown"), ("err", &error), ("store_id", &target)];
    lines.push(printer.line(Level::Error, source, LOOKUP_ERROR, fields));
    lines
}

/// Whether the resolver itself logs that PD does not know the store, as from 7.5.0 to 8.5.7.
fn resolver_logs_not_found(error: GetStoreError, behaviors: &ReleaseBehaviors) -> bool {
    error == GetStoreError::NotFound && behaviors.not_found_line == NotFoundLine::Info
}

/// How many lines a failed resolve leaves; `None` for other events.
pub(super) fn failed_resolve_line_count(
    event: &Event,
    behaviors: &ReleaseBehaviors,
) -> Option<u64> {
    let EventKind::ResolveFailed { error, verdict, .. } = &event.kind else {
        return None;
    };
    let client_lines = match verdict {
        ResolveVerdict::RetryQuiet => 0,
        ResolveVerdict::RetryLoud | ResolveVerdict::RetryWarned | ResolveVerdict::Blacklisted => 1,
    };
    let resolver_lines = u64::from(resolver_logs_not_found(*error, behaviors));
    Some(client_lines + resolver_lines)
}

/// The `err` field of a failed resolve: TiKV's error in its `Debug` form, which differs by release.
fn resolve_error(
    target: StoreId,
    error: GetStoreError,
    behaviors: &ReleaseBehaviors,
    verdict: ResolveVerdict,
) -> String {
    let other_error = |text: String| format!("Other({text:?})");
    match error {
        GetStoreError::Tombstone => match behaviors.tombstone {
            TombstoneAnswer::Retry => other_error(format!(
                "[src/server/resolve.rs:85]: unknown error StoreTombstone(\"id: {target} state: \
                 Tombstone\")"
            )),
            TombstoneAnswer::RemovedText => {
                other_error(format!("[src/server/resolve.rs:91]: store {target} has been removed"))
            }
            TombstoneAnswer::Typed => format!("StoreTombstone({target})"),
        },
        GetStoreError::NotFound if verdict == ResolveVerdict::Blacklisted => {
            format!("StoreTombstone({target})")
        }
        GetStoreError::NotFound if behaviors.unknown_store_reply == UnknownStoreReply::Header => {
            let pd_error =
                format!("[components/pd_client/src/util.rs:953]: {}", not_found_message(target));
            other_error(format!("[src/server/resolve.rs:124]: unknown error {pd_error:?}"))
        }
        GetStoreError::NotFound | GetStoreError::Unreachable => other_error(format!(
            "[src/server/resolve.rs:124]: unknown error {}",
            grpc_error(target, error)
        )),
    }
}

fn not_found_message(target: StoreId) -> String {
    format!("invalid store ID {target}, not found")
}

/// A failed `GetStore` call to PD, as TiKV's `pd_client` prints the gRPC error.
pub(super) fn grpc_error(target: StoreId, error: GetStoreError) -> String {
    let (code, message) = match error {
        GetStoreError::NotFound | GetStoreError::Tombstone => {
            ("2-UNKNOWN", not_found_message(target))
        }
        GetStoreError::Unreachable => {
            ("14-UNAVAILABLE", "failed to connect to all addresses".to_owned())
        }
    };
    format!("Grpc(RpcFailure(RpcStatus {{ code: {code}, message: {message:?}, details: [] }}))")
}

#[cfg(test)]
mod tests {
    use sim::{Millis, RegionId, Release};

    use super::*;
    use crate::log::lines;

    fn failed(verdict: ResolveVerdict, error: GetStoreError) -> Event {
        let kind = EventKind::ResolveFailed {
            store: StoreId(6),
            target: StoreId(502),
            conn: 0,
            error,
            verdict,
            attempt: 1,
        };
        Event::new(Millis(281_004), kind, Vec::new())
    }

    #[test]
    fn the_line_of_the_report_is_printed_to_the_letter() {
        let event = failed(ResolveVerdict::RetryLoud, GetStoreError::NotFound);
        let printed = lines(&event, &Release::V8_5_2.behaviors());
        let last = printed.last().expect("a loud retry prints a line").to_string();
        assert_eq!(
            last,
            "[2025/05/06 10:04:41.004 +08:00] [ERROR] [raft_client.rs:836] [\"resolve store \
             address failed\"] [err_code=KV:Unknown] [err=\"Other(\\\"[src/server/resolve.rs:124]: \
             unknown error \\\\\\\"[components/pd_client/src/util.rs:953]: invalid store ID 502, \
             not found\\\\\\\"\\\")\"] [store_id=502]"
        );
    }

    #[test]
    fn each_release_says_not_found_in_its_own_way() {
        let event = failed(ResolveVerdict::RetryWarned, GetStoreError::NotFound);
        let printed = lines(&event, &Release::V8_5_8.behaviors());
        assert_eq!(printed.len(), 1);
        assert_eq!(
            printed[0].without_time(),
            "[WARN] [raft_client.rs:895] [\"store is not found in PD, retrying resolve\"] \
             [retry_interval=5s] [store_id=502]"
        );
        let event = failed(ResolveVerdict::Blacklisted, GetStoreError::Tombstone);
        let printed = lines(&event, &Release::V8_5_8.behaviors());
        assert_eq!(
            printed[0].without_time(),
            "[ERROR] [raft_client.rs:851] [\"resolve store address failed\"] \
             [err_code=KV:Unknown] [err=StoreTombstone(502)] [store_id=502]"
        );
    }

    #[test]
    fn a_panic_is_printed_with_its_message() {
        let (store, region) = (StoreId(5), RegionId(7));
        let message = "to_commit 9 is out of range [last_index 7], raft_id: 8, region_id: 7".into();
        let kind = EventKind::StorePanicked { store, region, message };
        let event = Event::new(Millis(281_004), kind, Vec::new());
        let printed = lines(&event, &Release::V8_5_2.behaviors());
        assert_eq!(
            printed[0].without_time(),
            "[FATAL] [lib.rs:553] [\"to_commit 9 is out of range [last_index 7], raft_id: 8, \
             region_id: 7\"]"
        );
    }

    #[test]
    fn the_count_of_lines_is_that_of_the_lines() {
        let verdicts = [
            ResolveVerdict::RetryLoud,
            ResolveVerdict::RetryWarned,
            ResolveVerdict::RetryQuiet,
            ResolveVerdict::Blacklisted,
        ];
        for (release, verdict) in Release::ALL.into_iter().zip(verdicts.into_iter().cycle()) {
            let event = failed(verdict, GetStoreError::NotFound);
            let behaviors = release.behaviors();
            assert_eq!(
                crate::log::line_count(&event, &behaviors),
                lines(&event, &behaviors).len() as u64
            );
        }
    }

    fn error_field(release: Release, verdict: ResolveVerdict, error: GetStoreError) -> String {
        let printed = lines(&failed(verdict, error), &release.behaviors());
        let last = printed.last().expect("an error prints a line");
        let field = last.fields.iter().find(|(name, _)| *name == "err");
        field.expect("it has an error").1.clone()
    }

    #[test]
    fn each_release_calls_a_tombstone_by_its_own_name() {
        let error = |release, verdict| error_field(release, verdict, GetStoreError::Tombstone);
        assert_eq!(
            error(Release::V5_0_0Rc, ResolveVerdict::RetryLoud),
            "Other(\"[src/server/resolve.rs:85]: unknown error StoreTombstone(\\\"id: 502 state: \
             Tombstone\\\")\")"
        );
        assert_eq!(
            error(Release::V5_4_3, ResolveVerdict::Blacklisted),
            "Other(\"[src/server/resolve.rs:91]: store 502 has been removed\")"
        );
        assert_eq!(error(Release::V7_5_0, ResolveVerdict::Blacklisted), "StoreTombstone(502)");
    }

    #[test]
    fn an_unknown_store_was_an_error_of_grpc_before_it_was_one_of_the_header() {
        let error =
            |release| error_field(release, ResolveVerdict::RetryLoud, GetStoreError::NotFound);
        assert_eq!(
            error(Release::V6_1_0),
            "Other(\"[src/server/resolve.rs:124]: unknown error Grpc(RpcFailure(RpcStatus { code: \
             2-UNKNOWN, message: \\\"invalid store ID 502, not found\\\", details: [] }))\")"
        );
        assert!(error(Release::V6_5_0).contains("util.rs:953]: invalid store ID 502, not found"));
    }
}
