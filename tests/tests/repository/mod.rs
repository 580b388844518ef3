//! The repository itself: dependencies, tidiness, and the manual.

mod dependencies;
mod fidelity;
mod folder_cycles;
mod imports;
mod manual;
mod manual_pictures;
mod tidy;
