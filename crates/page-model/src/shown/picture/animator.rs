//! Animates the change from one drawing to the next. A `Movement` leads from the old one to the
//! new. It may have *tracks*, with which the browser plays it without further frames.

use std::rc::Rc;

use figure::drawing::{Drawing, DrawnMessage, MOVEMENT_MS, Movement, Track};

/// One frame of the picture, as the component draws it.
#[derive(Clone, Default)]
pub struct SceneFrame {
    pub drawing: Rc<Drawing>,
    /// The movement that the browser plays, if `drawing` is its first frame.
    pub tracks: Option<Rc<[Track]>>,
    pub messages: Vec<Rc<DrawnMessage>>,
}

impl PartialEq for SceneFrame {
    fn eq(&self, other: &SceneFrame) -> bool {
        // The browser animates the messages. A message that has only moved along its path
        // therefore counts as equal, and causes no redraw.
        Rc::ptr_eq(&self.drawing, &other.drawing)
            && self.messages.len() == other.messages.len()
            && self
                .messages
                .iter()
                .zip(&other.messages)
                .all(|(message, other_message)| message.is_same_flight(other_message))
    }
}

#[derive(Default)]
pub(super) struct Animator {
    /// The drawing at which the movement ends.
    pub(super) target: Rc<Drawing>,
    movement: Option<ActiveMovement>,
}

/// A movement in progress.
struct ActiveMovement {
    path: Movement,
    /// The movement's first frame and its tracks, if the browser can play it.
    glide: Option<(Rc<Drawing>, Rc<[Track]>)>,
    age_ms: f64,
    /// Whether events caused it. It then ends before the next begins, so that it can be followed.
    is_eventful: bool,
}

impl Animator {
    pub(super) fn is_moving(&self) -> bool {
        self.movement.is_some()
    }

    /// Whether a movement is under way that the browser cannot play by itself.
    pub(super) fn needs_frames(&self) -> bool {
        self.movement.as_ref().is_some_and(|movement| movement.glide.is_none())
    }

    /// Whether a movement is under way that events have caused.
    pub(super) fn is_showing_events(&self) -> bool {
        self.movement.as_ref().is_some_and(|movement| movement.is_eventful)
    }

    /// Makes `drawing` the target. With `may_move` a movement leads there, and otherwise the
    /// picture jumps. `is_eventful` means that events have caused the change.
    pub(super) fn show(&mut self, drawing: Drawing, may_move: bool, is_eventful: bool) {
        if !may_move {
            self.movement = None;
        } else if self.target.needs_movement_to(&drawing) {
            // A movement that is interrupted continues from where it is.
            let current =
                self.movement.as_ref().map(|movement| movement.path.frame(movement.progress()));
            let path = Movement::between(current.as_ref().unwrap_or(&self.target), &drawing);
            let first_frame = || Rc::new(path.frame(0.0));
            let glide = path.tracks().map(|tracks| (first_frame(), tracks.into()));
            self.movement = Some(ActiveMovement { path, glide, age_ms: 0.0, is_eventful });
        }
        // Keep the `Rc` of an equal drawing: the component compares by pointer to skip a redraw.
        if drawing != *self.target {
            self.target = Rc::new(drawing);
        }
    }

    pub(super) fn advance(&mut self, wall_ms: f64) {
        if let Some(movement) = &mut self.movement {
            movement.age_ms += wall_ms;
        }
        self.movement.take_if(|movement| movement.age_ms >= MOVEMENT_MS);
    }

    /// The drawing to show now. If the browser can play the movement, this is the movement's first
    /// frame with its tracks.
    pub(super) fn frame(&self) -> (Rc<Drawing>, Option<Rc<[Track]>>) {
        match &self.movement {
            Some(ActiveMovement { glide: Some((first, tracks)), .. }) => {
                (first.clone(), Some(tracks.clone()))
            }
            Some(movement) => (Rc::new(movement.path.grouped_frame(movement.progress())), None),
            None => (self.target.clone(), None),
        }
    }
}

impl ActiveMovement {
    fn progress(&self) -> f64 {
        self.age_ms / MOVEMENT_MS
    }
}
