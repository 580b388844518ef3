//! Merges the inspector blocks of the compared clusters. Content that is the same in several
//! clusters is shown once. Each version of a row, note or tool output is stored as a pair: the
//! indexes of the clusters that have this version, and the version itself.

use diagnosis::findings::tiflash::stages::StageList;

use super::{InspectorBlock, InspectorRow, Summary};

/// The blocks with the same heading from all clusters, merged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MergedBlock {
    pub heading: String,
    /// See [`InspectorBlock::fold`].
    pub fold: Option<&'static str>,
    /// The columns after the label; empty where each row is one fact.
    pub columns: Vec<String>,
    /// The rows, in the order of the first cluster that has them.
    pub rows: Vec<MergedRow>,
    /// Each distinct note, with the indexes of the clusters that have it.
    pub notes: Vec<(Vec<usize>, String)>,
    /// Each distinct tool output, with the indexes of the clusters that have it.
    pub tool_outputs: Vec<(Vec<usize>, String)>,
}

impl MergedBlock {
    /// Whether any of its content is not the same in all clusters.
    pub fn differs(&self, cluster_count: usize) -> bool {
        let mut texts = self.notes.iter().chain(&self.tool_outputs);
        self.rows.iter().any(|row| row.differs)
            || texts.any(|(clusters, _)| clusters.len() < cluster_count)
    }
}

/// The rows with the same label from all clusters, merged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MergedRow {
    /// Each distinct version of the row, with the indexes of the clusters that have it. Never
    /// empty.
    pub versions: Vec<(Vec<usize>, InspectorRow)>,
    /// Whether the row has several versions, or some cluster lacks it.
    pub differs: bool,
}

impl MergedRow {
    pub fn label(&self) -> &str {
        let (_, first_version) = &self.versions[0];
        &first_version.label
    }

    /// Whether all clusters that have the row show the same in this column.
    pub fn shares_column(&self, column: usize) -> bool {
        let mut cells = self.versions.iter().map(|(_, row)| row.cells.get(column));
        let first = cells.next().flatten();
        cells.all(|cell| cell == first)
    }
}

/// Each distinct summary, with the indexes of the clusters that have it.
pub fn merge_summaries(by_cluster: impl Iterator<Item = Summary>) -> Vec<(Vec<usize>, Summary)> {
    let mut versions = Vec::new();
    for (cluster_index, summary) in by_cluster.enumerate() {
        add_version(&mut versions, cluster_index, &summary);
    }
    versions
}

/// Each distinct list of stages, with the indexes of the clusters that have it.
pub fn merge_stage_lists(by_cluster: &[Vec<StageList>]) -> Vec<(Vec<usize>, StageList)> {
    let mut versions = Vec::new();
    for (cluster_index, lists) in by_cluster.iter().enumerate() {
        for list in lists {
            add_version(&mut versions, cluster_index, list);
        }
    }
    versions
}

/// Merges the blocks of all clusters. Blocks are matched by heading, and rows by label.
pub fn merge_blocks(blocks_by_cluster: &[Vec<InspectorBlock>]) -> Vec<MergedBlock> {
    let mut merged: Vec<MergedBlock> = Vec::new();
    for (cluster_index, blocks) in blocks_by_cluster.iter().enumerate() {
        // A new block goes right after this cluster's previous one, and so stays in its fold.
        let mut insert_at = 0;
        for block in blocks {
            let existing = merged.iter().position(|other| other.heading == block.heading);
            let index = existing.unwrap_or_else(|| {
                merged.insert(
                    insert_at,
                    MergedBlock {
                        heading: block.heading.clone(),
                        fold: block.fold,
                        columns: block.columns.clone(),
                        rows: Vec::new(),
                        notes: Vec::new(),
                        tool_outputs: Vec::new(),
                    },
                );
                insert_at
            });
            merge_block(&mut merged[index], cluster_index, block);
            insert_at = index + 1;
        }
    }

    // A row differs if the clusters have several versions of it, or some cluster lacks it.
    for row in merged.iter_mut().flat_map(|block| &mut block.rows) {
        let (clusters_with_first_version, _) = &row.versions[0];
        row.differs =
            row.versions.len() > 1 || clusters_with_first_version.len() < blocks_by_cluster.len();
    }
    merged
}

/// Merges one cluster's `block` into `merged`.
fn merge_block(merged: &mut MergedBlock, cluster_index: usize, block: &InspectorBlock) {
    // A row with a new label goes right after this cluster's previous row, to preserve its order.
    let mut insert_at = 0;
    for row in &block.rows {
        match merged.rows.iter().position(|other| other.label() == row.label) {
            Some(index) => {
                add_version(&mut merged.rows[index].versions, cluster_index, row);
                insert_at = index + 1;
            }
            None => {
                // `merge_blocks` sets `differs` once all clusters are merged.
                let versions = vec![(vec![cluster_index], row.clone())];
                merged.rows.insert(insert_at, MergedRow { versions, differs: false });
                insert_at += 1;
            }
        }
    }

    if let Some(text) = &block.note {
        add_version(&mut merged.notes, cluster_index, text);
    }
    if let Some(output) = &block.tool_output {
        add_version(&mut merged.tool_outputs, cluster_index, output);
    }
}

/// Records that a cluster has `version`, which is stored only once however many clusters have it.
fn add_version<T: Clone + PartialEq>(
    versions: &mut Vec<(Vec<usize>, T)>,
    cluster_index: usize,
    version: &T,
) {
    match versions.iter_mut().find(|(_, other)| other == version) {
        Some((clusters, _)) => clusters.push(cluster_index),
        None => versions.push((vec![cluster_index], version.clone())),
    }
}

#[cfg(test)]
mod tests {
    use super::super::plain_cell;
    use super::*;

    fn block(rows: &[(&str, &str)]) -> InspectorBlock {
        let mut block = InspectorBlock::new("facts");
        for (label, value) in rows {
            block.add_fact(*label, plain_cell(value));
        }
        block
    }

    #[test]
    fn what_is_the_same_is_said_once_and_what_differs_by_each() {
        let blocks = [
            vec![block(&[("term", "6"), ("role", "Leader"), ("gone", "1")])],
            vec![block(&[("term", "6"), ("new", "2"), ("role", "Follower")])],
        ];
        let shared = merge_blocks(&blocks);
        let rows: Vec<(&str, Vec<Vec<usize>>, bool)> = shared[0]
            .rows
            .iter()
            .map(|row| {
                let clusters = row.versions.iter().map(|(clusters, _)| clusters.clone()).collect();
                (row.versions[0].1.label.as_str(), clusters, row.differs)
            })
            .collect();
        assert_eq!(
            rows,
            [
                ("term", vec![vec![0, 1]], false),
                ("new", vec![vec![1]], true),
                ("role", vec![vec![0], vec![1]], true),
                ("gone", vec![vec![0]], true),
            ]
        );
    }
}
