//! Carries the arrangement of cards and rows from one step of a story to the next.

use std::cell::RefCell;
use std::rc::Rc;

use text::Lang;
use view::picture::{Arrangement, Size};

use crate::PlayedStep;

/// A step of a story, as the step after it needs it.
pub(crate) struct EarlierStep {
    step: PlayedStep,
    /// Its arrangement for each size that was asked for. Without this cache, each picture of a
    /// story would lay out all the steps before it again.
    arrangements: RefCell<Vec<(Size, Rc<Arrangement>)>>,
}

impl EarlierStep {
    pub(crate) fn new(step: PlayedStep) -> EarlierStep {
        EarlierStep { step, arrangements: RefCell::default() }
    }

    pub(crate) fn arrangement(&self, size: Size) -> Option<Rc<Arrangement>> {
        let mut arrangements = self.arrangements.borrow_mut();
        if let Some((_, known)) = arrangements.iter().find(|(known_size, _)| *known_size == size) {
            return Some(known.clone());
        }
        // The arrangement is the same in every language.
        let arrangement = self.step.picture(size, Lang::En).arrangement?;
        arrangements.push((size, arrangement.clone()));
        Some(arrangement)
    }
}
