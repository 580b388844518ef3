//! Draws the texts that comment on a cluster: its release, its large value, its verdict, and a
//! lesson's pointer.

pub(super) mod large_value;
pub(super) mod margins;
pub(super) mod pointer;
pub(super) mod verdict;
