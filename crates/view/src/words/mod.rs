//! Events, states and terms in the words of the screen.

pub mod clock;
pub mod glossary;
pub mod knob;
pub mod narration;
pub mod phrases;
pub mod marks;
