//! Recognizes a student's command among those of a `solution` or a `mistake`, although the student
//! may have named its stores in another order, or its file otherwise.

use scenario::Request;
use sim::command::{MachineCommand, TiupCommand};
use sim::file::FileCommand;
use sim::host::HostAction;
use sim::tiup::NodeSelector;
use sim::{Command, PdCommand};

/// The `requests`, in which each command that reads a file has what they last wrote to it. Two
/// scale-outs with `scale-out.yml` differ if one file adds TiKV, and the other TiFlash.
pub(super) fn with_file_contents<'a>(requests: impl Iterator<Item = &'a Request>) -> Vec<Request> {
    let mut resolved: Vec<Request> = Vec::new();
    for request in requests {
        let with_content = read_file(request, &resolved).map(Request::Command);
        resolved.push(with_content.unwrap_or_else(|| request.clone()));
    }
    resolved
}

/// The command that `request` amounts to, if it reads a file that an `earlier` request wrote.
fn read_file(request: &Request, earlier: &[Request]) -> Option<Command> {
    let Request::Command(Command::File(FileCommand::Read(name, reader))) = request else {
        return None;
    };
    for request in earlier.iter().rev() {
        if let Request::Command(Command::File(FileCommand::Write(written, content))) = request
            && written == name
        {
            return reader.command((**content).clone());
        }
    }
    None
}

/// Whether `request` is the `listed` one, or its part for some of the nodes.
pub(super) fn is_covered_by(request: &Request, listed: &Request) -> bool {
    let (Request::Command(command), Request::Command(listed)) = (request, listed) else {
        return false;
    };
    match (command, listed) {
        (
            Command::Tiup(TiupCommand { action, nodes: NodeSelector::At(ids) }),
            Command::Tiup(TiupCommand { action: listed_action, nodes: NodeSelector::At(all) }),
        ) => action == listed_action && ids.iter().all(|id| all.contains(id)),
        // A recovery has to name all failed stores at once, so a part of it is another command.
        (
            Command::Pd(PdCommand::RemoveFailedStores { stores, .. }),
            Command::Pd(PdCommand::RemoveFailedStores { stores: all, .. }),
        ) => stores.len() == all.len() && stores.iter().all(|store| all.contains(store)),
        // `mount -a` mounts whatever disk the student has named.
        (
            Command::Machine(MachineCommand::OnHost(hosts, HostAction::Mount(_))),
            Command::Machine(MachineCommand::OnHost(listed_hosts, HostAction::Mount(names))),
        ) if names.is_empty() => hosts == listed_hosts,
        _ => command == listed,
    }
}
