//! Formats events, states, times and terms for the screen, in the user's language.
//!
//! [`narration`] describes events and rates their importance, and [`phrases`] has shorter texts.
//! The wording itself is in the crate `text`; the strings here are mostly its keys.

pub mod clock;
pub mod cost;
pub mod glossary;
pub mod behavior;
pub mod names;
pub mod narration;
pub mod phrases;
pub mod faults;
pub mod flags;
