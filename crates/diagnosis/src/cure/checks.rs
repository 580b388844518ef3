//! Checks that guard harmful steps, in case the cluster differs from what the files showed. Unlike
//! a wait, a check runs its query once, and a wrong answer ends the cure.

use cluster_files::Snapshot;
use sim::StoreId;
use text::Lang;

use super::shell;
use super::waits::ExpectedAnswer;

/// A condition without which a cure must not go on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepCheck {
    /// PD has no store at these addresses but the lost ones, and none of those is Up.
    AddressesUnused { addresses: Vec<String>, lost: Vec<StoreId> },
    /// PD has erased the Tombstones of these stores.
    Erased(Vec<StoreId>),
    /// The PD at `PD_ADDRESS` serves no cluster. `pd-recover` overwrites any cluster ID other than
    /// the one that it is given. PD: `pd-recover/main.go:recoverFromNewPDCluster`.
    PdIsEmpty,
}

impl StepCheck {
    /// The check that the nodes of `stores` run no store other than a `lost` one.
    pub(crate) fn addresses_unused(
        snapshot: &Snapshot,
        stores: &[StoreId],
        lost: &[StoreId],
    ) -> StepCheck {
        let address = |id: &StoreId| shell::store_address(&snapshot.stores[id].meta);
        let addresses = stores.iter().map(address).collect();
        StepCheck::AddressesUnused { addresses, lost: lost.to_vec() }
    }

    /// The command that has to give the answer of [`StepCheck::expected`].
    pub fn query(&self) -> String {
        let is_none_of = |stores: &[StoreId]| {
            stores.iter().map(|id| format!(".id != {id}")).collect::<Vec<_>>().join(" and ")
        };
        match self {
            // `pd-ctl store` leaves out the Tombstones.
            StepCheck::AddressesUnused { addresses, lost } => {
                let tests = addresses.iter().map(|address| format!(r#".address == "{address}""#));
                let has_address = tests.collect::<Vec<_>>().join(" or ");
                let may_live = format!(r#".state_name == "Up" or {}"#, is_none_of(lost));
                let living =
                    format!(".stores[].store | select({has_address}) | select({may_live})");
                format!("pd-ctl store --jq='[{living}] == []'")
            }
            StepCheck::Erased(stores) => {
                let are_gone = format!("all(.stores[]?.store; {})", is_none_of(stores));
                format!("pd-ctl store --state Tombstone --jq='{are_gone}'")
            }
            StepCheck::PdIsEmpty => "pd-ctl -u http://PD_ADDRESS:2379 store".to_owned(),
        }
    }

    /// The answer that lets the cure go on.
    pub fn expected(&self) -> ExpectedAnswer {
        match self {
            StepCheck::AddressesUnused { .. } | StepCheck::Erased(_) => ExpectedAnswer::True,
            StepCheck::PdIsEmpty => ExpectedAnswer::Says("not bootstrapped"),
        }
    }

    /// Says what is checked, and what to do after another answer.
    pub(super) fn note(&self, lang: Lang) -> &'static str {
        lang.text(match self {
            StepCheck::AddressesUnused { .. } => "step-check-addresses",
            StepCheck::Erased(_) => "step-check-erased",
            StepCheck::PdIsEmpty => "step-check-pd-empty",
        })
    }
}
