//! Adds the output of `tiup cluster display` to what has been read, and notes whether it is whole.

use sim::tiup::TiupRole;

use super::tiup::{self, DisplayHeader, DisplayedNode};
use crate::read::file::FileParser;
use crate::read::syntax::json::Value;
use crate::topology::DisplayScope;

impl FileParser<'_> {
    pub(crate) fn add_node(&mut self, row: DisplayedNode) {
        if row.node.role() == Some(TiupRole::Pd) {
            self.reader.pd_members.add_tiup_row(&row);
        }
        self.reader.stores.tiup_nodes.insert(row);
        self.node_rows += 1;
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
            self.end_node_table(Some(self.node_rows));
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
            self.display_scope = self.display_scope.min(scope);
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
        let rows = std::mem::take(&mut self.node_rows);
        if rows == 0 {
            return;
        }
        let asked = std::mem::replace(&mut self.display_scope, DisplayScope::All);
        let scope = if total == Some(rows) { asked } else { DisplayScope::SomeNodes };
        let widest = &mut self.reader.snapshot.topology.scope;
        *widest = (*widest).max(Some(scope));
    }
}
