//! Support code for the tests that span crates: scripts with their recorded output ([`script`]),
//! clusters for tests that no script can express ([`rig`]), a reader of our own sources
//! ([`source`]), and a browser driver ([`browser`]).

pub mod browser;
pub mod cases;
pub mod console;
pub mod drawing;
pub mod driver;
pub mod element;
pub mod engine;
pub mod exam;
pub mod export;
pub mod facts;
pub mod golden;
pub mod keys;
pub mod manifest;
pub mod named_stores;
pub mod operator;
pub mod page;
pub mod playground;
pub mod project;
pub mod rig;
pub mod screen;
pub mod script;
pub mod site;
pub mod source;
#[cfg(unix)]
pub mod terminal;
pub mod tikv;
pub mod topologies;
pub mod webdriver;
pub mod wordy_story;
