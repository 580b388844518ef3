//! Resolves the names in a command whose meaning depends on the cluster's state: files, hosts, and
//! tables after `USE`.

use std::borrow::Cow;

use super::Cluster;
use crate::base::ids::PdMemberId;
use crate::proto::command::{Command, MachineCommand, TableCommand, TableScope};
use crate::proto::file::FileCommand;
use crate::proto::refusal::Refusal;
use crate::proto::tiup::NodeSelector;

impl Cluster {
    /// Rewrites a command so that it stands alone: a file name becomes the file's content, a host
    /// becomes its stores, and a table name gets its database.
    ///
    /// # Errors
    /// There is no such file or host, or no database is selected.
    pub fn resolve<'a>(&self, command: &'a Command) -> Result<Cow<'a, Command>, Refusal> {
        if let Command::File(FileCommand::Read(name, reader)) = command {
            let document = self.files.get(name).ok_or_else(|| Refusal::NoFile(name.clone()))?;
            let resolved = reader.command(document.clone());
            return resolved.map(Cow::Owned).ok_or_else(|| Refusal::WrongFile(name.clone()));
        }
        if let Command::Machine(MachineCommand::OnHost(hosts, action)) = command {
            return self.resolve_on_hosts(hosts, action).map(Cow::Owned);
        }
        if let Command::Tiup(tiup) = command {
            let nodes = self.resolve_nodes(&tiup.nodes);
            if nodes != tiup.nodes {
                return Ok(Cow::Owned(tiup.action.clone().on(nodes)));
            }
        }

        if let Some(mut change) = command.tiflash_change() {
            if let TableScope::Table(table) = &mut change.scope {
                *table = self.tidb.qualified_name(table)?;
            }
            return Ok(Cow::Owned(change.into()));
        }

        // Of the other commands, only SQL statements name a table.
        if !matches!(command, Command::Table(_)) {
            return Ok(Cow::Borrowed(command));
        }
        let mut command = command.clone();
        if let Command::Table(
            TableCommand::Create { table, .. }
            | TableCommand::Drop { table, .. }
            | TableCommand::Place { table, .. }
            | TableCommand::Split { table, .. },
        ) = &mut command
        {
            *table = self.tidb.qualified_name(table)?;
        }
        Ok(Cow::Owned(command))
    }

    /// The same nodes of TiUP, with the node ID `pd-N:2379` for each member of PD.
    pub fn resolve_nodes(&self, nodes: &NodeSelector) -> NodeSelector {
        nodes.with_ids(|id| self.resolve_pd_address(id))
    }

    /// The node ID `pd-N:2379` of the member of PD at an address. Any other address is unchanged.
    pub(super) fn resolve_pd_address(&self, address: &str) -> String {
        let member = self.places.pd_names().member_at(address);
        member.map_or_else(|| address.to_owned(), PdMemberId::address)
    }

    /// The address of a member of PD for clients, by which TiUP knows it.
    pub fn pd_address(&self, member: PdMemberId) -> String {
        self.places.pd_names().address(member)
    }
}
