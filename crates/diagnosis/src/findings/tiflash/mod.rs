//! The findings about TiFlash. Start at `missing_tiflash`, which explains the tables that lack
//! replicas. [`stages`] decides where those replicas are stuck.

pub(crate) mod compute_nodes;
mod last_stage;
pub(crate) mod missing_tiflash;
pub(crate) mod overrides;
pub mod stages;
