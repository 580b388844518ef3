//! Draws PD's bar with its lists, and the boxes of TiDB and of PD's members above it.

pub(super) mod components;
pub(super) mod pd;
pub(super) mod pd_caption;
pub(super) mod pd_labels;
pub(super) mod pd_list_names;
pub(super) mod pd_lists;
pub(super) mod pd_missing_record;
pub(super) mod pd_records;
