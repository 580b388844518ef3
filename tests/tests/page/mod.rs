//! The contents and actions of the pages, checked without a browser.

mod actions;
mod advice;
mod arrangement;
mod beliefs;
mod causes;
mod clients;
mod cluster_name;
mod drawings;
mod evidence;
mod exports;
mod figure;
mod first_view;
mod judgement;
mod labels;
mod message_labels;
mod messages;
mod playground;
mod playing;
mod precheck;
mod runbook;
mod setup_steps;
pub(crate) mod site;
mod still_logs;
mod story_pictures;
mod tour;
mod verdicts;
mod why;
