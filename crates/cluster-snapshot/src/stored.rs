//! The form in which masked files store types of `sim`, which does not use serde.

/// Stores the state of a node by its name, for `#[serde(with)]`.
pub(crate) mod node_status {
    use serde::{Deserialize, Deserializer, Serializer};
    use sim::store::StoreStatus;

    pub(crate) fn serialize<S: Serializer>(
        status: &Option<StoreStatus>,
        to: S,
    ) -> Result<S::Ok, S::Error> {
        to.serialize_str(status.map_or("N/A", StoreStatus::name))
    }

    pub(crate) fn deserialize<'a, D: Deserializer<'a>>(
        from: D,
    ) -> Result<Option<StoreStatus>, D::Error> {
        let name = String::deserialize(from)?;
        Ok(StoreStatus::ALL.into_iter().find(|status| status.name() == name))
    }
}

/// Defines a module for `#[serde(with)]` that stores a list of IDs as numbers.
macro_rules! stored_ids {
    ($module:ident, $id:ident) => {
        pub(crate) mod $module {
            use serde::{Deserialize, Deserializer, Serializer};
            use sim::$id;

            pub(crate) fn serialize<S: Serializer>(ids: &[$id], to: S) -> Result<S::Ok, S::Error> {
                to.collect_seq(ids.iter().map(|id| id.0))
            }

            pub(crate) fn deserialize<'a, D: Deserializer<'a>>(
                from: D,
            ) -> Result<Vec<$id>, D::Error> {
                Ok(Vec::deserialize(from)?.into_iter().map($id).collect())
            }
        }
    };
}

stored_ids!(store_ids, StoreId);
stored_ids!(region_ids, RegionId);
