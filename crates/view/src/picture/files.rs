//! The picture of a real cluster, from its files. They contain the members and the stores' status
//! in PD, but no logs, messages or address caches. Those are omitted, because drawing them idle
//! would suggest that they are healthy. A *card* is the column of one store or several.

use sim::store::Engine;
use sim::{RegionId, StoreId};

use super::{
    Block, Column, Condition, Grid, Layout, Mark, Member, Panel, Picture, Row, Sign, Size,
};
use crate::scene::{Grade, Scene};
use crate::state::cluster_view::{Space, Standing};

/// The height of everything but the rows, the height of a row, and the least width of a card with
/// its gap, in ems.
const FRAME: f64 = 11.0;
const ROW: f64 = 2.9;
const CARD: f64 = 2.7;

/// The width left of the cards in a narrow picture, in ems.
const GUTTER: f64 = 7.0;

/// A card: one store of the files, or several that are alike.
#[derive(Clone, Debug)]
pub struct FileStores {
    pub stores: Vec<StoreId>,
    /// Their engine, if the files tell it.
    pub engine: Option<Engine>,
    /// Their zone; may be empty.
    pub zone: String,
    pub is_failed: bool,
    /// Their state in PD, if the files tell it and they agree.
    pub standing: Option<Standing>,
    /// Whether their return would give Regions their majority back.
    pub would_help: bool,
}

/// A row: one table, or several with the same state.
#[derive(Clone, Debug)]
pub struct FileTables {
    /// The words left of the row.
    pub caption: Caption,
    /// The state of their worst member on each card.
    pub marks: Vec<Option<Mark>>,
    /// Whether some of their Regions have no majority.
    pub is_unavailable: bool,
}

/// The words beside a row of a real cluster, in place of a simulated table's status.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    /// The name of the tables.
    pub name: String,
    /// Their fault, if they have one, in wordings from the longest to the shortest.
    pub fault: Option<(Grade, Vec<String>)>,
}

/// Lays out the cards and rows. The picture is as high as its rows need, and wider than `width`
/// only if the cards do not fit.
pub fn of_files(cards: &[FileStores], rows: &[FileTables], width: u32, font: u32) -> Picture {
    let scene = Scene::default();
    let em = f64::from(font) / Grid::SMALL;
    let width = width.max(((GUTTER + CARD * cards.len() as f64) * em) as u32);
    let height = ((FRAME + ROW * rows.len() as f64) * em) as u32;
    let grid = Grid::new(Size { width, height, font }, 1, f64::MAX);

    let columns: Vec<Column> = cards.iter().map(column).collect();
    let panel = Panel {
        cluster: 0,
        heading: None,
        value: None,
        verdict: None,
        layout: Layout::all(&grid, &scene, &[&columns], false).remove(0),
        components: None,
        has_timestamps: true,
        pd: None,
        columns,
        lookup: None,
        opened: None,
        blocks: rows
            .iter()
            .enumerate()
            .map(|(index, tables)| block(index, tables, cards))
            .collect(),
        rest: None,
        messages: Vec::new(),
    };
    Picture { scene, grid, panels: vec![panel], selected: None, is_of_files: true }
}

/// The column of a card. Whatever the files do not contain gets a neutral value.
fn column(card: &FileStores) -> Column {
    Column {
        stores: card.stores.clone(),
        engine: card.engine,
        zone: card.zone.clone(),
        is_running: !card.is_failed,
        is_lost_zone: false,
        standing: card.standing,
        space: Space::Enough,
        disk_percent: 0,
        signs: if card.would_help { vec![Sign::WouldHelp] } else { Vec::new() },
        partition: 0,
        is_unheard: false,
        owes_report: false,
        cache: Vec::new(),
        is_dimmed: false,
        is_bystander: false,
        replicas: 0,
        leaders: 0,
    }
}

/// The block with the single row for `tables`. `index` is the row's position in the picture.
fn block(index: usize, tables: &FileTables, cards: &[FileStores]) -> Block {
    let mut members = Vec::new();
    for (column, (card, state)) in cards.iter().zip(&tables.marks).enumerate() {
        let Some(state) = *state else { continue };
        let engine = card.engine.unwrap_or(Engine::TiKv);
        let costs_majority = tables.is_unavailable && card.is_failed && engine == Engine::TiKv;
        members.push(Member {
            column,
            store: card.stores[0],
            engine,
            mark: state,
            is_learner: engine == Engine::TiFlash,
            is_destroyed: false,
            leads: 0,
            is_candidate: false,
            link: None,
            is_harmful: costs_majority || state == Mark::Dead && !card.is_failed,
            log: None,
        });
    }

    let grade = tables.caption.fault.as_ref().map(|(grade, _)| *grade);
    let row = Row {
        // The row stands for many Regions, so its index serves as the key of its shapes.
        regions: vec![RegionId(index as u64)],
        members,
        is_index: false,
        condition: match grade {
            Some(Grade::Broken) => Condition::Broken,
            Some(Grade::AtRisk) => Condition::AtRisk,
            Some(Grade::Good) | None => Condition::Healthy,
        },
        accepts_writes: !tables.is_unavailable,
        is_quiet: grade.is_none(),
        wanted: Vec::new(),
    };
    Block { caption: Some(tables.caption.clone()), rows: vec![row], ..Block::default() }
}
