//! Wrappers for any part of the screen, which save work by drawing their content less often, later,
//! or only while it is open. Start at `memo`.

pub(super) mod deferred;
pub(super) mod fold;
pub(super) mod memo;
