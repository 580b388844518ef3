//! The page in a real browser. `cargo xtask test` builds and serves it first, and says by
//! REGIONSCOPE_BROWSER which browser it is.
//!
//! Tests whose names begin with `journey_` run in the README's command, so they need nothing but
//! Chromium. The others run in CI.

mod access;
mod addresses;
mod alone;
mod compat;
mod controls;
mod course;
mod deck;
mod dial;
mod differences;
mod download;
mod determinism;
mod editor;
mod embeds;
mod exercise;
mod exploring;
mod exported;
mod failures;
mod few_controls;
mod header;
mod input;
mod introduction;
mod joined_talk;
mod kept;
mod keyboard;
mod layout;
mod manual;
mod menus;
mod offline;
mod opening;
mod overlays;
mod own_course;
mod picture;
mod plan;
mod playground;
mod playing;
mod runbook;
mod saved_runs;
mod scorm;
mod sequence;
mod share;
mod side;
mod small_frame;
mod story;
mod story_file;
mod take_home;
mod talk;
mod time;
mod topology;
mod touch;
mod whole_talk;
mod your_release;
