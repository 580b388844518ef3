//! Finds the stores that `tikv-ctl unsafe-recover remove-fail-stores` has removed from Regions.
//! tikv-ctl does not tell PD, so only its transcript shows them. TiKV:
//! `executor.rs:remove_fail_stores`, `debug.rs:remove_failed_stores`.

use std::collections::BTreeSet;

use cluster_snapshot::UNNAMED_STORE;
use sim::StoreId;

use super::log::MAX_SUBJECTS;
use crate::LogMessage;
use crate::read::origin::MAX_COMMAND_BYTES;

/// The runs of the command in one transcript.
#[derive(Default)]
pub(crate) struct OfflineRepairs {
    /// The stores that a command line or a failed run names.
    tried: BTreeSet<StoreId>,
    removed: BTreeSet<StoreId>,
    /// The stores that only the latest run has removed, which may yet fail.
    newly_removed: Vec<StoreId>,
    /// The arguments of a command line that goes on in the next line.
    open_arguments: Option<String>,
}

impl OfflineRepairs {
    /// Reads a line that is not in a log format, and returns whether it belongs to a repair. The
    /// words may stand anywhere in it, since tools that run a command on many hosts add a prefix.
    pub(crate) fn handle_plain_line(&mut self, line: &str) -> bool {
        if let Some(earlier) = self.open_arguments.take() {
            self.handle_arguments(&format!("{earlier} {line}"));
        } else if line.trim_end().ends_with("success") && !self.newly_removed.is_empty() {
            self.newly_removed.clear();
        } else if let Some((_, rest)) = line.split_once("removing stores [") {
            let (list, _) = rest.split_once(']').unwrap_or((rest, ""));
            self.newly_removed = parse_ids(list).filter(|id| !self.removed.contains(id)).collect();
            self.removed.extend(&self.newly_removed);
        } else if line.contains("Debugger::remove_fail_stores") {
            // The run writes all its changes at its end, so an error leaves the store as it was.
            for store in self.newly_removed.drain(..) {
                self.removed.remove(&store);
                self.tried.insert(store);
            }
        } else if let Some((_, arguments)) = line.split_once("remove-fail-stores ") {
            self.newly_removed.clear();
            self.handle_arguments(arguments);
        } else {
            return false;
        }
        true
    }

    fn handle_arguments(&mut self, arguments: &str) {
        match arguments.trim_end().strip_suffix('\\') {
            Some(start) if start.len() < MAX_COMMAND_BYTES => {
                self.open_arguments = Some(start.to_owned());
            }
            Some(_) | None => self.tried.extend(named_stores(arguments)),
        }
    }

    /// Reads the log line `peers changed`, which lists a Region's peers before and after.
    pub(crate) fn handle_changed_peers(&mut self, line: &str) -> Option<()> {
        let kept = peer_stores(line, "new_peers")?;
        self.removed.extend(peer_stores(line, "old_peers")?.difference(&kept));
        Some(())
    }

    pub(crate) fn messages(&self) -> Vec<LogMessage> {
        let removed = self.removed.iter().copied().map(LogMessage::RemovedOffline);
        let tried = self.tried.difference(&self.removed).copied();
        let tried = tried.map(LogMessage::OfflineRemovalTried);
        removed.take(MAX_SUBJECTS).chain(tried.take(MAX_SUBJECTS)).collect()
    }
}

/// The IDs in a list such as `4, 5`. Other text may follow each, as in `5; done`.
fn parse_ids(list: &str) -> impl Iterator<Item = StoreId> {
    let entries = list.split(',').map(str::trim_start);
    let digits = entries.filter_map(|entry| entry.split(|c: char| !c.is_ascii_digit()).next());
    digits.filter_map(|id| id.parse().ok()).map(StoreId)
}

/// The values of `-s`, which are separated by commas. tikv-ctl knows neither `--stores` nor spaces
/// between the values, but notes that misquote it still raise a suspicion. A shell's variable may
/// stand for any store.
fn named_stores(arguments: &str) -> Vec<StoreId> {
    let mut stores = Vec::new();
    let mut is_in_list = false;
    for word in arguments.split([' ', '=', '\'', '"']) {
        let attached = word.strip_prefix("--stores").or_else(|| word.strip_prefix("-s"));
        if word.starts_with('-') {
            is_in_list = attached.is_some();
        }
        if is_in_list && word.contains('$') {
            stores.push(UNNAMED_STORE);
        } else if is_in_list {
            stores.extend(parse_ids(attached.unwrap_or(word)));
        }
        is_in_list &= !word.contains([';', '|', '&', '>']);
    }
    stores
}

/// The stores in a field such as `[old_peers="[id: 21 store_id: 3, id: 22 store_id: 4]"]`; `None`
/// if the line lacks it, or was cut inside it.
fn peer_stores(line: &str, field: &str) -> Option<BTreeSet<StoreId>> {
    let (_, rest) = line.split_once(field)?;
    let (peers, _) = rest.split_once(']')?;
    Some(peers.split("store_id: ").skip(1).filter_map(|rest| parse_ids(rest).next()).collect())
}
