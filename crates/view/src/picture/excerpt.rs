//! Lays out an excerpt of two releases' messages: the picture of the decision that a fix changes.
//! It is as high as its rows need, and has no buttons.

use std::rc::Rc;

use super::sequence::{self, HEAD_HEIGHT, NAMES_HEIGHT, PADDING};
use super::{Band, Grid, Heading, Panel, PanelLayout, Picture, SequencePage, SequencePanel, Size};
use crate::scene::{Grade, Scene, ZoomLevel};
use crate::sequence::Sequence;

/// The height of a row in ems: between lanes, and in a list, where an arrow has three lines.
const ROW_HEIGHT: f64 = 3.2;
const ITEM_HEIGHT: f64 = 3.6;

/// The picture of an `excerpt` whose first side has the bug, and whose second has the fix. Its
/// smallest text has the size `font`. In a narrow picture, the panels are stacked.
pub fn compose_excerpt(
    excerpt: &Rc<Sequence>,
    headings: [Heading; 2],
    width: u32,
    font: u32,
) -> Picture {
    let scene =
        Scene { has_switches: false, ..Scene::with_zoom(ZoomLevel::Messages(excerpt.region)) };

    // No width is enough for this grid, so it has the smallest text.
    let grid = Grid::new(Size { width, height: 0, font }, headings.len(), f64::MAX);
    let em = grid.em;
    let content = sequence::content_of(&grid);
    let lanes = sequence::placed_lanes(excerpt, &excerpt.rows, 0, content, em, false);

    let head = Band { top: PADDING * em, height: HEAD_HEIGHT * em };
    let names = head.next_below(if lanes.is_empty() { 0.0 } else { (NAMES_HEIGHT + PADDING) * em });
    let row_height = if lanes.is_empty() { ITEM_HEIGHT * em } else { ROW_HEIGHT * em };
    let all_rows = names.next_below(excerpt.rows.len() as f64 * row_height);
    let footer = all_rows.next_below(0.0);
    let height = footer.top + PADDING * em;
    let grid = grid.with_panel_height(height);

    let layout = PanelLayout {
        content,
        head,
        body: names.through(all_rows),
        decisions: Band { top: height, height: 0.0 },
        ..PanelLayout::default()
    };

    // The colors tell the bug from the fix, whatever else is wrong in either cluster.
    let mut panels = Vec::new();
    for (side, (heading, tint)) in
        headings.into_iter().zip([Grade::Broken, Grade::Good]).enumerate()
    {
        let page = SequencePage {
            sequence: excerpt.clone(),
            side,
            rows: 0..excerpt.rows.len(),
            lanes: lanes.clone(),
            names,
            earlier: names.next_below(0.0),
            first_row: names.next_below(row_height),
            footer,
        };
        panels.push(Panel {
            cluster: excerpt.sides[side].cluster,
            heading: Some(heading),
            tint: Some(tint),
            hosts: excerpt.hosts.clone(),
            sequence: Some(SequencePanel { region: excerpt.region, page: Some(page) }),
            ..Panel::blank(layout.clone(), &scene)
        });
    }
    Picture {
        scene,
        grid,
        panels,
        selected: None,
        arrangement: None,
        is_from_files: false,
        has_links: false,
    }
}
