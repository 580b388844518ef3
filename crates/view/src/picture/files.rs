//! The picture of a real cluster, from its files. They contain the members and the stores' status
//! in PD, but no logs, messages or address caches. Those are omitted, because drawing them idle
//! would suggest that they are healthy. A *card* is the column of one store or several.

use sim::store::{Engine, StoreStatus};
use sim::{RegionId, StoreId};

use super::layout::OptionalBands;
use super::rows::Caption;
use super::{
    Column, FaultBadge, Grid, Panel, PanelLayout, PdBelief, Picture, Presence, RoleLabel, Row,
    RowMember, Size, TableBlock,
};
use crate::judgement::{RegionHealth, ReplicaState};
use crate::scene::{Grade, Scene};
use crate::state::cluster_view::{SpaceState, StatusInPd};
use crate::state::participation::Participation;

/// The height of everything but the rows, the height of a row, and the least width of a card with
/// its gap, in ems.
const FRAME_HEIGHT: f64 = 11.0;
const ROW_HEIGHT: f64 = 2.9;
const MIN_CARD_WIDTH: f64 = 2.7;

/// The width left of the cards in a narrow picture, in ems.
const GUTTER_WIDTH: f64 = 7.0;

/// A card: one store of the files, or several that are alike.
#[derive(Clone, Debug)]
pub struct FileStores {
    pub stores: Vec<StoreId>,
    /// Their engine, if the files tell it.
    pub engine: Option<Engine>,
    /// Their zone; may be empty.
    pub zone: String,
    pub is_failed: bool,
    /// Whether the files lack their records, and so their engine, but show only learners on them.
    pub has_only_learners: bool,
    /// Their state in PD, if the files tell it and they agree.
    pub pd_status: Option<StatusInPd>,
    /// Whether their return would give Regions their majority back.
    pub would_help: bool,
}

/// A row: one table, or several with the same state.
#[derive(Clone, Debug)]
pub struct FileTables {
    /// The words left of the row.
    pub caption: Caption,
    /// The state of their worst member on each card.
    pub replica_states: Vec<Option<ReplicaState>>,
    /// Whether some of their Regions have no majority.
    pub is_unavailable: bool,
}

/// Lays out the cards and rows. The picture is as high as its rows need, and wider than `width`
/// only if the cards do not fit.
pub fn compose_from_files(
    cards: &[FileStores],
    rows: &[FileTables],
    width: u32,
    font: u32,
) -> Picture {
    let scene = Scene::default();

    // `font` is the size of the smallest text, from which the size of ordinary text follows.
    let em = f64::from(font) / Grid::SMALL_TEXT;
    let width = width.max(((GUTTER_WIDTH + MIN_CARD_WIDTH * cards.len() as f64) * em) as u32);
    let height = ((FRAME_HEIGHT + ROW_HEIGHT * rows.len() as f64) * em) as u32;
    // The grid shrinks its text until a panel is as many ems wide as requested. Requesting an
    // unlimited width therefore gives the smallest text allowed, which is `font`.
    let panel_count = 1;
    let grid = Grid::new(Size { width, height, font }, panel_count, f64::MAX);

    let columns: Vec<Column> = cards.iter().map(card_column).collect();
    let has_badges = columns.iter().any(|column| !column.badges.is_empty());
    let bands = OptionalBands { has_badges, has_lookup: false, decision_lines: 0 };
    let layout = PanelLayout::new(&grid, &scene, &columns, bands);
    let blocks = rows.iter().enumerate().map(|(index, tables)| table_block(index, tables, cards));
    let panel = Panel { columns, blocks: blocks.collect(), ..Panel::blank(layout, &scene) };
    Picture {
        scene,
        grid,
        panels: vec![panel],
        selected: None,
        arrangement: None,
        is_from_files: true,
        has_links: false,
    }
}

/// The column of a card. Whatever the files do not contain gets a neutral value.
fn card_column(card: &FileStores) -> Column {
    let is_up_in_pd = card.pd_status == Some(StatusInPd::Known(StoreStatus::Up));
    Column {
        host: None,
        own_label: None,
        zone_label: "zone".to_owned(),
        stores: card.stores.clone(),
        engine: card.engine,
        zone: card.zone.clone(),
        presence: Presence::Deployed,
        is_running: !card.is_failed,
        is_start_refused: false,
        is_lost_zone: false,
        pd_status: card.pd_status,
        disk_space: SpaceState::Enough,
        disk_percent: 0,
        badges: if card.would_help { vec![FaultBadge::WouldHelp] } else { Vec::new() },
        partition: 0,
        pd_belief: (card.is_failed && is_up_in_pd).then_some(PdBelief::Status(StoreStatus::Up)),
        is_report_overdue: false,
        cache: Vec::new(),
        is_dimmed: false,
        replicas: 0,
        leaders: 0,
    }
}

/// The block with the single row for `tables`. `index` is the row's position in the picture.
fn table_block(index: usize, tables: &FileTables, cards: &[FileStores]) -> TableBlock {
    let mut members = Vec::new();
    for (column, (card, state)) in cards.iter().zip(&tables.replica_states).enumerate() {
        let Some(state) = *state else { continue };
        // A store whose engine the files do not tell is drawn as TiKV.
        let engine = card.engine.unwrap_or(Engine::TiKv);
        // A member is highlighted as harmful if it is a failed voter of Regions without a majority,
        // or if it is dead on a running store, where PD does not replace it.
        let costs_majority = tables.is_unavailable && card.is_failed && engine == Engine::TiKv;
        let is_dead_on_live_store = state == ReplicaState::Dead && !card.is_failed;
        members.push(RowMember {
            column,
            store: card.stores[0],
            engine,
            state,
            role_label: RoleLabel::Exact,
            is_learner: engine == Engine::TiFlash || card.has_only_learners,
            is_destroyed: false,
            leader_count: 0,
            is_candidate: false,
            is_stalled: false,
            is_disk_full: false,
            link_fault: None,
            participation: match state {
                ReplicaState::Dead => Participation::Gone,
                ReplicaState::Stopped => Participation::Stopped,
                _ => Participation::Working,
            },
            are_entries_dropped: false,
            is_harmful: costs_majority || is_dead_on_live_store,
            log: None,
        });
    }

    let grade = tables.caption.fault.as_ref().map(|(grade, _)| *grade);
    let row = Row {
        // The row stands for many Regions, so its index serves as the key of its shapes.
        regions: vec![RegionId(index as u64)],
        is_id_omitted: false,
        hidden_in_row: 0,
        members,
        is_index: false,
        health: match grade {
            Some(Grade::Broken) => RegionHealth::Broken,
            Some(Grade::AtRisk) => RegionHealth::AtRisk,
            Some(Grade::Good | Grade::Neutral) | None => RegionHealth::Healthy,
        },
        accepts_writes: !tables.is_unavailable,
        awaits_first_write: false,
        is_quiet: grade.is_none(),
        columns_to_fix: Vec::new(),
    };
    TableBlock { caption: Some(tables.caption.clone()), rows: vec![row], ..TableBlock::default() }
}
