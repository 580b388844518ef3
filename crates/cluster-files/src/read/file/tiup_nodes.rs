//! Adds the output of `tiup cluster display` to what has been read, and notes whether it is whole.

use std::collections::BTreeSet;

use sim::tiup::TiupRole;

use crate::read::file::FileParser;
use crate::read::merge::pd_members::PdRows;
use crate::read::syntax::json::Value;
use crate::read::tiup::{self, DisplayHeader, DisplayedNode};
use crate::topology::DisplayScope;

/// The output that is being read.
#[derive(Default)]
pub(crate) struct NodeTable {
    /// The nodes that its command has asked for; `None` if the file lacks the command.
    asked: Option<DisplayScope>,
    row_count: usize,
    /// The names of the known roles in its rows.
    roles: BTreeSet<&'static str>,
}

impl FileParser<'_> {
    pub(crate) fn add_node(&mut self, row: DisplayedNode) {
        if row.node.role() == Some(TiupRole::Pd) {
            self.reader.pd_members.add_tiup_row(&row);
        }
        // The filter may be in a command that reads a saved output.
        if self.origin.shows_filter() && self.node_table.asked.is_none() {
            self.node_table.asked = Some(DisplayScope::SomeNodes);
        }
        self.node_table.roles.extend(row.node.role().map(TiupRole::name));
        self.node_table.row_count += 1;
        self.reader.stores.tiup_nodes.insert(row);
        self.is_used = true;
    }

    /// The greater value wins, so that the order of the files does not matter.
    pub(crate) fn add_display_header(&mut self, header: DisplayHeader) {
        let snapshot = &mut self.reader.snapshot;
        snapshot.cluster_name = snapshot.cluster_name.take().max(header.name);
        snapshot.topology.version = snapshot.topology.version.take().max(header.version);
        snapshot.pd_uses_tls |= header.uses_tls;
    }

    /// Adds a node from the output of `--format json`.
    pub(crate) fn handle_json_node(&mut self, value: Value<'_>) -> bool {
        let Some(row) = DisplayedNode::from_json(value) else { return false };
        self.add_node(row);
        true
    }

    /// Handles the object around those nodes, which were offered before.
    pub(crate) fn handle_json_display(&mut self, value: Value<'_>) -> bool {
        let Some(meta) = value.get("cluster_meta") else { return false };
        self.add_display_header(DisplayHeader::from_json(meta));

        // A node that is still in the list could not be read.
        let is_read = |list: Value<'_>| list.is_complete() && list.children().next().is_none();
        if value.is_complete() && value.get("instances").is_none_or(is_read) {
            self.end_node_table(Some(self.node_table.row_count));
        } else {
            self.is_cut = true;
        }
        true
    }

    /// Follows the command, the header and the footer of `tiup cluster display`.
    pub(crate) fn track_node_table(&mut self, text: &str) {
        if let Some(scope) = tiup::parse_display_command(text) {
            self.end_node_table(None);
            // TiUP may repeat the command line, but not a pipe after it.
            let asked = &mut self.node_table.asked;
            *asked = Some(asked.map_or(scope, |earlier| earlier.min(scope)));
        } else if tiup::is_table_header(text) {
            self.is_in_node_table = true;
        } else if let Some(total) = tiup::parse_total_nodes(text) {
            self.is_in_node_table = false;
            self.end_node_table(Some(total));
        }
    }

    /// Records the scope of the rows since the last command. Only the footer's `total` shows that
    /// none is missing.
    pub(crate) fn end_node_table(&mut self, total: Option<usize>) {
        if self.node_table.row_count == 0 {
            return;
        }
        let NodeTable { asked, row_count, roles } = std::mem::take(&mut self.node_table);
        // The total counts only the rows that a filter leaves, but every cluster has PD and TiKV.
        let lacks_role =
            [TiupRole::Pd, TiupRole::Tikv].iter().any(|role| !roles.contains(role.name()));
        let scope = match asked {
            _ if total != Some(row_count) => DisplayScope::SomeNodes,
            Some(scope) => scope,
            None if lacks_role => DisplayScope::SomeRoles,
            None => DisplayScope::All,
        };
        let topology = &mut self.reader.snapshot.topology;
        topology.scope = topology.scope.max(Some(scope));
        if scope == DisplayScope::SomeNodes {
            return;
        }

        // `-R` lists either all nodes of a role, or none.
        if roles.contains(TiupRole::Pd.name()) {
            let rows = if asked.is_some() { PdRows::Whole } else { PdRows::SeemWhole };
            self.reader.pd_members.end_tiup_rows(rows);
        }
        topology.whole_roles.extend(roles.into_iter().map(str::to_owned));
    }
}
