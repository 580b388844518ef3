//! A replica's symbol and the words for its role, which are the same at every distance.

pub(super) mod replica_labels;
pub(super) mod replica_symbols;
