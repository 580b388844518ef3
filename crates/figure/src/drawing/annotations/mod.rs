//! Draws the texts that comment on a cluster: its release, its verdict, its decisions, and a
//! lesson's pointer.

pub(super) mod decisions;
pub(super) mod margins;
pub(super) mod pointer;
pub(super) mod verdict;
