//! Draws the texts that comment on a cluster: its release, its verdict, a bubble, and a lesson's
//! pointer.

pub(super) mod bubble;
pub(super) mod margins;
pub(super) mod pointer;
pub(super) mod verdict;
