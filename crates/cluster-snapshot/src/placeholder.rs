//! A *placeholder* stands for a value that the operator has to fill in: one that masking has
//! removed, that the files lack, or that is not safe to paste into a shell.

use std::fmt;

use sim::tiup::host_and_port;
use sim::{StoreId, TableId};

/// The prefix of [`Placeholder::NewHost`]. The simulation uses it for its new hosts too.
pub const NEW_HOST: &str = "NEW_HOST_";

/// A value that the operator has to fill in. Masked files store the variants up to `Table` as
/// text, so their spelling must not change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Placeholder {
    StoreAddress(StoreId),
    StoreHost(StoreId),
    /// A machine with a member of PD and no store, by its number.
    PdHost(u64),
    /// A machine without a store or a member of PD, by its number.
    NodeHost(u64),
    Table(TableId),

    DataDir(StoreId),
    MemberAddress,
    NodeAddress,
    /// The host of any healthy member of PD.
    AnyPdHost,
    Port,
    ClusterName,
    AllocId,
    LabelKey,
    LabelValue,
    Pod,
    Namespace,
    /// The host of the new store with this number.
    NewHost(usize),
    /// The host of the new member of PD with this number.
    NewPdHost(usize),
    /// The value of a label for the new store with this number.
    NewLabel {
        key: String,
        number: usize,
    },
}

impl Placeholder {
    /// Reads the placeholder that masking has left in an address or a table's name. `None` for a
    /// real name, also for a similar one such as `HOST_OF_SHOP_1:20160`.
    pub fn from_masked(text: &str) -> Option<Placeholder> {
        let (name, _port) = host_and_port(text);
        let number = name.rsplit_once('_')?.1.parse().ok()?;
        let candidates = [
            Placeholder::StoreAddress(StoreId(number)),
            Placeholder::StoreHost(StoreId(number)),
            Placeholder::PdHost(number),
            Placeholder::NodeHost(number),
            Placeholder::Table(TableId(number)),
        ];
        candidates.into_iter().find(|placeholder| placeholder.to_string() == name)
    }
}

impl fmt::Display for Placeholder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::StoreAddress(store) => write!(f, "ADDRESS_OF_STORE_{store}"),
            Self::StoreHost(store) => write!(f, "HOST_OF_STORE_{store}"),
            Self::PdHost(number) => write!(f, "HOST_OF_PD_{number}"),
            Self::NodeHost(number) => write!(f, "HOST_OF_NODE_{number}"),
            Self::Table(table) => write!(f, "db.table_{table}"),
            Self::DataDir(store) => write!(f, "DATA_DIR_OF_STORE_{store}"),
            Self::MemberAddress => f.write_str("ADDRESS_OF_MEMBER"),
            Self::NodeAddress => f.write_str("ADDRESS_OF_NODE"),
            Self::AnyPdHost => f.write_str("PD_ADDRESS"),
            Self::Port => f.write_str("PORT"),
            Self::ClusterName => f.write_str("CLUSTER_NAME"),
            Self::AllocId => f.write_str("ALLOC_ID"),
            Self::LabelKey => f.write_str("LABEL"),
            Self::LabelValue => f.write_str("VALUE"),
            Self::Pod => f.write_str("POD"),
            Self::Namespace => f.write_str("NAMESPACE"),
            Self::NewHost(number) => write!(f, "{NEW_HOST}{number}"),
            Self::NewPdHost(number) => write!(f, "{NEW_HOST}PD_{number}"),
            Self::NewLabel { key, number } => {
                write!(f, "NEW_{}_{number}", key.to_ascii_uppercase())
            }
        }
    }
}
