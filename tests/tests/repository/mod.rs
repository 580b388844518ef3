//! The repository itself: dependencies, tidiness, and the manual.

mod dependencies;
mod fidelity;
mod manual;
mod manual_pictures;
mod tidy;
