//! The line that reports trouble in another Region than the enlarged one. The picture never moves
//! there by itself, so the line comes with a link.

use sim::RegionId;
use text::text;

use super::Account;
use super::comparison::indexes_where;
use super::wording::{Sentence, release_label};
use crate::judgement::{FailingRegions, OutageKind, dead_learners};
use crate::{ClusterView, Lang};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TroubleElsewhere {
    /// A short sentence, such as `Region 40 has no leader.`
    pub text: String,
    /// The Region that the link shows.
    pub region: RegionId,
}

impl TroubleElsewhere {
    /// The trouble of the first cluster that has some, under the names of the releases that share
    /// it. `sentence` is the narrator's sentence, which is shown before this text.
    pub(super) fn in_any_cluster(
        accounts: &[Account<'_>],
        sentence: &Sentence,
        lang: Lang,
    ) -> Option<TroubleElsewhere> {
        let find = |account: &Account<'_>| {
            TroubleElsewhere::find(account.cluster.view, account.cluster.open_region, lang)
        };
        let mut trouble = accounts.iter().find_map(find)?;
        let alike = indexes_where(accounts, |account| find(account).as_ref() == Some(&trouble));
        // After "8.5.2: …", a line without names would seem to be about 8.5.2 alone.
        if alike.len() == accounts.len() && sentence.release_labels.is_empty() {
            return Some(trouble);
        }

        // Which Regions a stopped store has led differs by chance, so no release is named.
        let kind = outage_elsewhere(&accounts[0]);
        if kind.is_some() && accounts.iter().all(|other| outage_elsewhere(other) == kind) {
            trouble.text = text!(lang, "elsewhere-in-each-release");
        } else {
            trouble.text.insert_str(0, &release_label(&alike, accounts, lang));
        }
        Some(trouble)
    }

    /// The worst trouble of another Region than `open_region`, if it is worse than that of
    /// `open_region` itself. `None` if the picture shows all Regions.
    fn find(
        view: &ClusterView,
        open_region: Option<RegionId>,
        lang: Lang,
    ) -> Option<TroubleElsewhere> {
        let open_row = view.matrix.row(open_region?)?;
        // A recovery concerns all Regions, and the headline tells it.
        if !view.matrix.accepts_writes(open_row) || view.is_recovering() {
            return None;
        }

        let rows: Vec<_> = view.matrix.rows.iter().map(|row| &**row).collect();
        if let Some(FailingRegions { kind, first: region, count }) =
            FailingRegions::among(&rows, view)
        {
            let text = match kind {
                OutageKind::Election => {
                    text!(lang, "elsewhere-no-leader", region, count)
                }
                OutageKind::NoMajority => text!(lang, "elsewhere-no-majority", region, count),
                _ => text!(lang, "elsewhere-no-writes", region, count),
            };
            return Some(TroubleElsewhere { text, region });
        }

        let regions: Vec<RegionId> = dead_learners(view).map(|(row, _)| row.region).collect();
        if regions.contains(&open_row.region) {
            return None;
        }
        let region = *regions.first()?;
        Some(TroubleElsewhere { text: text!(lang, "elsewhere-dead-learner", region), region })
    }
}

/// The gravest way in which other Regions than the enlarged one take no writes.
fn outage_elsewhere(account: &Account<'_>) -> Option<OutageKind> {
    let view = account.cluster.view;
    let rows = view.matrix.rows.iter().map(|row| &**row);
    let others: Vec<_> =
        rows.filter(|row| Some(row.region) != account.cluster.open_region).collect();
    FailingRegions::among(&others, view).map(|failing| failing.kind)
}
