//! What tests that span crates have in common: scripts with their records, clusters for what no
//! script can express, reading our own sources, and driving a browser.

pub mod script;

pub mod cases;

pub mod console;

pub mod operator;

pub mod exam;

pub mod drawing;

pub mod facts;

pub mod golden;

pub mod rig;

pub mod named_stores;

pub mod tikv;

pub mod project;

pub mod source;

mod seeds;
pub use seeds::seeds;

pub mod browser;

pub mod element;

pub mod webdriver;

pub mod driver;

pub mod engine;

pub mod keys;

pub mod page;

pub mod playground;

pub mod site;
