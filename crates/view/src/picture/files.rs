//! The picture of a real cluster. Its files tell members and PD's states of the stores, but no
//! logs, messages or address caches. To draw those idle would claim that they are well.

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

/// A row: tables of which there is the same to say.
#[derive(Clone, Debug)]
pub struct FileTables {
    /// The words left of the row.
    pub caption: Caption,
    /// The worst of their members in each card.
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
    let (scene, em) = (Scene::default(), f64::from(font) / Grid::SMALL);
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
        blocks: rows.iter().enumerate().map(|(at, tables)| block(at, tables, cards)).collect(),
        rest: None,
        messages: Vec::new(),
    };
    Picture { scene, grid, panels: vec![panel], selected: None, is_of_files: true }
}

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

fn block(place: usize, tables: &FileTables, cards: &[FileStores]) -> Block {
    let mut members = Vec::new();
    for (column, (card, mark)) in cards.iter().zip(&tables.marks).enumerate() {
        let Some(mark) = *mark else { continue };
        let engine = card.engine.unwrap_or(Engine::TiKv);
        let costs_majority = tables.is_unavailable && card.is_failed && engine == Engine::TiKv;
        members.push(Member {
            column,
            store: card.stores[0],
            engine,
            mark,
            is_learner: engine == Engine::TiFlash,
            is_destroyed: false,
            leads: 0,
            is_candidate: false,
            link: None,
            is_harmful: costs_majority || mark == Mark::Dead && !card.is_failed,
            log: None,
        });
    }
    let grade = tables.caption.fault.as_ref().map(|(grade, _)| *grade);
    let row = Row {
        // A row stands for any number of Regions, so its place serves as the key of its shapes.
        regions: vec![RegionId(place as u64)],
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
