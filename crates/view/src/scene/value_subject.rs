//! The tables or Regions that a large value is about. The value's label names them, and is a link
//! to them if the picture shows something else.

use sim::RegionId;

use super::value::{is_unavailable, tiflash_tables};
use super::{ContrastMeasure, FailedService, Scene};
use crate::ClusterView;
use crate::state::cluster_view::{RegionRow, TableView};

/// The subject of a large value. It is the same in all panels.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ValueSubject {
    /// `None` if the name of the measure says enough, as "stores stopped" does.
    pub name: Option<SubjectName>,
    /// A Region that the value is about, if the scene includes none of them.
    pub link: Option<RegionId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SubjectName {
    Table(String),
    /// This many tables.
    Tables(usize),
    Region(RegionId),
}

impl ValueSubject {
    pub fn new(measure: ContrastMeasure, views: &[&ClusterView], scene: &Scene) -> ValueSubject {
        let is_counted: fn(&ClusterView, &RegionRow) -> bool = match measure {
            _ if scene.is_tour => return ValueSubject::default(),
            // The labels of these values say themselves what they are about.
            _ if matches!(
                scene.failed_service,
                Some(FailedService::WritesToRegion | FailedService::Queries)
            ) =>
            {
                return ValueSubject::default();
            }
            ContrastMeasure::Tiflash | ContrastMeasure::Change => {
                return ValueSubject::from_tables(
                    &least_complete_tables(views, scene),
                    views,
                    scene,
                );
            }
            // Dead members are counted only within the scene.
            ContrastMeasure::Dead => {
                return ValueSubject { name: scene.region().map(SubjectName::Region), link: None };
            }
            ContrastMeasure::Unavailable => |view, row| is_unavailable(row, view),
            ContrastMeasure::Routes => |_, row| row.cells.iter().any(|cell| cell.is_stale_in_pd()),
            ContrastMeasure::Voters => {
                |view, row| (row.voter_count().working as u64) < view.matrix.max_replicas
            }
            _ => return ValueSubject::default(),
        };
        let counted =
            views.iter().flat_map(|view| rows(view).filter(move |row| is_counted(view, row)));
        ValueSubject { name: None, link: scene.link_to_rows(counted) }
    }

    fn from_tables(tables: &[&TableView], views: &[&ClusterView], scene: &Scene) -> ValueSubject {
        let name = match tables {
            [] => return ValueSubject::default(),
            [table] => SubjectName::Table(table.short_name().to_owned()),
            several => SubjectName::Tables(several.len()),
        };

        // The link leads to a Region that lacks its replica, as long as one does.
        let mut regions: Vec<&RegionRow> = views.iter().flat_map(|view| rows(view)).collect();
        regions.retain(|row| {
            !row.is_index && tables.iter().any(|table| row.table_id == Some(table.id))
        });
        if regions.iter().any(|row| row.lacks_tiflash_replica) {
            regions.retain(|row| row.lacks_tiflash_replica);
        }
        ValueSubject { name: Some(name), link: scene.link_to_rows(regions.into_iter()) }
    }
}

fn rows(view: &ClusterView) -> impl Iterator<Item = &RegionRow> {
    view.matrix.rows.iter().map(|row| &**row)
}

/// The tables whose TiFlash progress is the lowest in any cluster. The value is their progress.
fn least_complete_tables<'a>(views: &[&'a ClusterView], scene: &'a Scene) -> Vec<&'a TableView> {
    let all = || views.iter().flat_map(|view| tiflash_tables(view, scene));
    let lowest = all().map(|table| table.progress_bp).min();
    let mut tables: Vec<&TableView> = Vec::new();
    for table in all().filter(|table| Some(table.progress_bp) == lowest) {
        if tables.iter().all(|listed| listed.id != table.id) {
            tables.push(table);
        }
    }
    tables
}
