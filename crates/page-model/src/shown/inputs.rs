//! The cache key of the focus. Deriving reads `State` itself, and this lists what it reads there.

use std::rc::Rc;

use figure::story::staging::ShownPanels;
use sim::{Millis, RegionId};
use view::EntityRef;
use view::picture::Size;
use view::state::timeline::Frame;

use crate::choices::classroom::lesson::LessonStage;
use crate::choices::screen::LayoutMode;
use crate::choices::state::State;
use crate::choices::viewing::ViewChoices;
use crate::runs::landmark::Landmark;

/// All that the focus reads of the runs and the choices. Each part that builds on the focus has
/// these among its own inputs.
///
/// While time passes, the simulation runs ahead of `frame`. That alone changes no input, so the
/// screen changes together with the picture, and not between two frames.
#[derive(Clone, PartialEq)]
pub(super) struct FocusInputs {
    /// The `serial` of the session on the screen.
    pub(super) session: u32,
    rewording_count: u32,
    frame: Rc<Frame>,
    cursor: Option<Millis>,
    visited: Option<Landmark>,
    /// The number of requests by the shown moment. A refused one leaves the frame as it is.
    pub(super) request_count: usize,
    /// The same for the run's inputs. A step without commands issues no request.
    input_count: usize,
    is_showing_write: bool,

    selected: Option<EntityRef>,
    viewing: ViewChoices,
    pinned_region: Option<RegionId>,
    mode: LayoutMode,
    scene_size: Option<Size>,
    is_course: bool,
    is_driven_by_story: bool,
    playing_panels: Option<ShownPanels>,
    lesson_stage: Option<LessonStage>,
    is_on_tour: bool,
    shows_exercise: bool,
    opening_count: u32,
}

impl FocusInputs {
    pub(super) fn new(state: State<'_>) -> FocusInputs {
        let State { runs, choices } = state;
        let run = runs.on_screen().run();
        let moment = runs.shown_at();
        FocusInputs {
            session: runs.on_screen().serial,
            rewording_count: runs.on_screen().rewording_count,
            frame: runs.frame.clone(),
            cursor: runs.playback.cursor,
            visited: runs.playback.visited,
            request_count: run.issued().partition_point(|issued| issued.at <= moment),
            input_count: run.record().inputs.partition_point(|input| input.at <= moment),
            is_showing_write: runs.pace.is_showing_write(runs.frame.at),
            selected: choices.selected(),
            viewing: choices.viewing,
            pinned_region: choices.panel.pinned_region,
            mode: choices.mode,
            scene_size: choices.screen.scene_size(),
            is_course: state.activity().is_course(),
            is_driven_by_story: choices.screen.is_driven_by_story(),
            playing_panels: choices.screen.playing_panels(),
            lesson_stage: state.lesson_stage(),
            is_on_tour: state.is_on_tour(),
            shows_exercise: state.shows_exercise(),
            opening_count: choices.opening_count,
        }
    }
}
