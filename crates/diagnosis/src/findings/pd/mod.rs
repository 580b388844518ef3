//! The findings about PD: its members, the settings that hold it back, and work that is stuck.

pub(crate) mod pd_members;
pub(crate) mod settings;
pub(crate) mod stuck_work;
