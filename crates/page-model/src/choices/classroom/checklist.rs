//! The checklist that a student of the course goes through before each unsafe recovery.

use scenario::{Query, Request, Run};
use sim::host::HostSelector;
use sim::store::StoreMeta;
use sim::tiup::{TiupRole, host_and_port};
use sim::{Command, PdCommand};

/// The ID of the element that gets the focus when the checklist holds a command back.
pub const CHECKLIST_ID: &str = "checklist";

/// The text keys of the items: mounts, stopped machines, backups, and who must agree.
pub const ITEM_KEYS: [&str; 4] =
    ["checklist-mounts", "checklist-machines", "checklist-backups", "checklist-consent"];

/// The student's ticks. A step and the task each begin with none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Checklist {
    pub ticked: [bool; ITEM_KEYS.len()],
    /// Whether it has held back a command that has not run since. A task shows the checklist only
    /// while this is true, because it would otherwise suggest running an unsafe recovery.
    pub has_held_back: bool,
}

impl Checklist {
    /// Whether the request is an unsafe recovery, and an item is not ticked yet.
    pub fn holds_back(&self, request: &Request) -> bool {
        is_unsafe_recovery(request) && self.ticked.contains(&false)
    }
}

pub fn is_unsafe_recovery(request: &Request) -> bool {
    matches!(request, Request::Command(Command::Pd(PdCommand::RemoveFailedStores { .. })))
}

/// Whether `request` gives up a store whose host the student has not tried to look at in the task.
/// The first item of the checklist could then not be ticked truthfully.
pub(crate) fn gives_up_unseen_store(request: &Request, run: &Run) -> bool {
    let Request::Command(Command::Pd(PdCommand::RemoveFailedStores { stores, .. })) = request
    else {
        return false;
    };
    let cluster = &run.clusters()[0].cluster;
    // PD itself refuses an unknown store.
    let mut known = stores.iter().filter_map(|id| cluster.store(*id));
    known.any(|store| {
        !run.student_requests(0).any(|issued| looks_at_host(&issued.request, store.meta()))
    })
}

/// Whether `request` is a shell query on the host of this store. It need not have reached the host.
fn looks_at_host(request: &Request, store: &StoreMeta) -> bool {
    let Request::Query(Query::Host(hosts, _)) = request else { return false };
    let is_its_host = |name: &str| host_and_port(name).0 == host_and_port(&store.address).0;
    match hosts {
        HostSelector::Ssh(name) => is_its_host(name),
        HostSelector::Exec(nodes) => {
            nodes.includes(TiupRole::from_engine(store.engine), is_its_host)
        }
        HostSelector::Unnamed => false,
    }
}
