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

#[cfg(feature = "browser")]
pub mod browser;

#[cfg(feature = "browser")]
pub mod webdriver;

#[cfg(feature = "browser")]
pub mod driver;

#[cfg(feature = "browser")]
pub mod engine;

#[cfg(feature = "browser")]
pub mod keys;

#[cfg(feature = "browser")]
pub mod page;

#[cfg(feature = "browser")]
pub mod playground;

#[cfg(feature = "browser")]
pub mod site;
