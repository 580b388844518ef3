//! The SQL statements that are simulated. Unlike other commands, they share one parser, and their
//! rows only serve help, completion and suggestions.
//!
//! Start at [`tables::parse_statement`]. It reads the tokens of a [`statement::Statement`], and
//! leaves `information_schema` to [`select`] and the options of placement policies to [`policies`].

pub(crate) mod policies;
pub(crate) mod select;
pub(crate) mod statement;
pub(crate) mod tables;
