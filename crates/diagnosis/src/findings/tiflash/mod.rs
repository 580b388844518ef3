//! The findings about TiFlash. Start at [`missing_tiflash`], which explains the tables that lack
//! replicas.

pub(crate) mod compute_nodes;
pub(crate) mod missing_tiflash;
pub(crate) mod overrides;
