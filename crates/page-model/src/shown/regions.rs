//! The Regions that pass the lab's filter, and those in which the clusters differ.

use std::rc::Rc;

use sim::RegionId;
use sim::sorted::SortedSet;
use view::picture::filter::{self, Filter};
use view::picture::heat::RowRange;
use view::state::cluster_view::{ClusterView, RegionRow, ReplicaMatrix};
use view::state::flags::RegionFlag;
use view::state::timeline::Frame;

use crate::runs::comparison::differing_regions;

/// A *chip* is a button that adds its word to the filter, and shows how many Regions match it.
const CHIPS: [&str; 7] =
    [filter::DIFFERS, "dead", "leaderless", "missing", "down", "pending", "learner"];

#[derive(Debug, Default, PartialEq, Eq)]
pub struct ListedRegions {
    /// The Regions in which some cluster differs from the first.
    pub differing: Rc<SortedSet<RegionId>>,
    /// The rows to show, for each cluster.
    pub rows: Vec<Rc<[Rc<RegionRow>]>>,
    /// The number of Regions that match, and the number of all Regions.
    pub matches_and_total: (usize, usize),
    /// The visitor's zoom of the heatmap, unless it reaches beyond the matching Regions.
    pub zoom_range: Option<RowRange>,
    /// The Regions of `rows`; `None` if neither filter nor zoom leaves any out.
    pub(crate) shown_regions: Option<Rc<SortedSet<RegionId>>>,
}

impl ListedRegions {
    pub(super) fn derive(
        frame: &Frame,
        filter: &Filter,
        zoom_range: Option<RowRange>,
    ) -> ListedRegions {
        let views = &frame.clusters;
        let differing = differing_regions(frame);
        let total = views.iter().map(|view| view.matrix.rows.len()).max().unwrap_or(0);
        let mut rows: Vec<_> = views.iter().map(|view| view.matrix.rows.clone()).collect();

        // A Region that matches in one cluster is shown in all, so that the rows stay side by side.
        let mut match_count = total;
        if !filter.is_empty() {
            let matching = matching_regions(views, filter, &differing);
            match_count = matching.len();
            for rows in &mut rows {
                *rows = rows.iter().filter(|row| matching.contains(&row.region)).cloned().collect();
            }
        }

        let zoom_range = zoom_range.filter(|(_, end)| *end <= match_count);
        if let Some((start, end)) = zoom_range {
            // A cluster may have fewer Regions than the range covers.
            for rows in &mut rows {
                *rows = rows[start.min(rows.len())..end.min(rows.len())].into();
            }
        }

        let is_narrowed = !filter.is_empty() || zoom_range.is_some();
        let regions = rows.iter().flat_map(|rows| rows.iter().map(|row| row.region));
        ListedRegions {
            differing: Rc::new(differing),
            shown_regions: is_narrowed.then(|| Rc::new(regions.collect())),
            rows,
            matches_and_total: (match_count, total),
            zoom_range,
        }
    }

    /// The word of each of the filter's chips, and the number of Regions that match it in `frame`.
    pub fn chip_counts(&self, frame: &Frame) -> [(&'static str, usize); CHIPS.len()] {
        CHIPS.map(|word| (word, chip_count(word, &frame.clusters, &self.differing)))
    }
}

/// The Regions that match the filter in any cluster.
fn matching_regions(
    views: &[ClusterView],
    filter: &Filter,
    differing: &SortedSet<RegionId>,
) -> SortedSet<RegionId> {
    let mut matching = SortedSet::new();
    for ReplicaMatrix { rows, stores, .. } in views.iter().map(|view| &*view.matrix) {
        for row in rows.iter() {
            if filter.matches(row, stores, differing.contains(&row.region)) {
                matching.insert(row.region);
            }
        }
    }
    matching
}

/// The number of Regions that match a chip's word, in the cluster that has most of them.
fn chip_count(word: &str, views: &[ClusterView], differing: &SortedSet<RegionId>) -> usize {
    let Some(flag) = RegionFlag::ALL.into_iter().find(|flag| flag.name() == word) else {
        // The only chip that is no flag of a Region is "differs".
        return differing.len();
    };
    let count_in =
        |view: &ClusterView| view.matrix.rows.iter().filter(|row| row.flags.has(flag)).count();
    views.iter().map(count_in).max().unwrap_or(0)
}
