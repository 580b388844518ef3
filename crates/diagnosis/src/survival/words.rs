//! The texts of the table "What does it survive?", of its headline and of the notes below it.

use std::collections::BTreeSet;

use sim::store::Engine;
use text::{Lang, short_list, text};

use super::nodes::Level;
use super::{Failure, Loss, Outcome, Survival, SurvivalRow, TopologyCheck};
use crate::recovery::tolerance::Mislabeled;
use crate::words::label_name;

impl Level {
    /// What one of its groups is called, such as "zone".
    pub fn name(&self, lang: Lang) -> String {
        match self {
            Level::Machine => text!(lang, "label-machine"),
            Level::Label(label) => label_name(label, lang),
        }
    }
}

impl Failure {
    /// "zone a and zone b". Machines go by their names alone.
    pub fn name(&self, lang: Lang) -> String {
        let name = |group: &String| match &self.level {
            Level::Machine => group.clone(),
            Level::Label(_) => {
                text!(lang, "group-name", kind = self.level.name(lang), name = group)
            }
        };
        joined(&self.groups.iter().map(name).collect::<Vec<_>>(), lang)
    }
}

fn joined(names: &[String], lang: Lang) -> String {
    match names {
        [first, second] => text!(lang, "guide-pair", first, second),
        _ => lang.list(names),
    }
}

impl Loss {
    /// Names the worst case. A single group also says whether the other groups are safe.
    fn culprit(&self, lang: Lang) -> String {
        let group = self.failure.name(lang);
        match self.failure.groups.len() {
            1 if self.is_only_group => text!(lang, "survival-only", group),
            1 => text!(lang, "survival-for-example", group),
            _ => group,
        }
    }
}

impl SurvivalRow {
    pub fn title(&self, lang: Lang) -> String {
        let kind = self.level.name(lang);
        if self.is_pair {
            text!(lang, "survival-any-two", kind)
        } else {
            text!(lang, "survival-any-one", kind)
        }
    }

    /// The loss that stops writes: that of the Regions' majority, or else of PD's.
    fn write_loss(&self) -> Option<&Loss> {
        self.regions.loss().or(self.pd.loss())
    }

    fn tidb_loss(&self) -> Option<&Loss> {
        self.tidb.as_ref()?.loss()
    }
}

impl Survival {
    /// The headings of the columns.
    pub fn headings(&self, lang: Lang) -> Vec<&'static str> {
        let mut headings = vec![lang.text("survival-if"), lang.text("survival-regions"), "PD"];
        if self.has_tiflash() {
            headings.push("TiFlash");
        }
        headings
    }

    /// The texts of a row's [cells](SurvivalRow::cells), each with its mark.
    pub fn cell_texts(&self, row: &SurvivalRow, lang: Lang) -> Vec<String> {
        let mut texts = vec![
            cell_text(&row.regions, "survival-regions-keep", lang, |loss, groups| {
                if loss.is_total {
                    text!(lang, "survival-all-lose", groups)
                } else if self.is_of_examples {
                    text!(lang, "survival-some-lose", groups)
                } else {
                    text!(lang, "survival-count-lose", count = loss.regions, groups)
                }
            }),
            cell_text(&row.pd, "survival-pd-keeps", lang, |_, groups| {
                text!(lang, "survival-pd-loses", groups)
            }),
        ];
        if let Some(tiflash) = &row.tiflash {
            texts.push(cell_text(tiflash, "survival-copy-left", lang, |loss, groups| {
                if self.is_of_examples {
                    text!(lang, "survival-no-copy", groups)
                } else {
                    text!(lang, "survival-count-no-copy", count = loss.regions, groups)
                }
            }));
        }
        texts
    }

    /// Names the widest failure that the cluster survives, or else a machine that can stop it.
    pub fn headline(&self, lang: Lang) -> String {
        let machine = &self.rows[0];
        match self.survived_rows().last() {
            Some(row) if row.pd == Outcome::Survives => {
                text!(lang, "survival-headline", kind = row.level.name(lang))
            }
            Some(row) => text!(lang, "survival-headline-regions", kind = row.level.name(lang)),
            None => match (machine.write_loss(), machine.tidb_loss()) {
                (Some(loss), _) => {
                    text!(lang, "survival-headline-machine", machine = loss.culprit(lang))
                }
                (None, Some(loss)) => {
                    text!(lang, "survival-headline-tidb", machine = loss.failure.name(lang))
                }
                (None, None) => text!(lang, "survival-headline-unknown"),
            },
        }
    }

    /// The rows of single groups, up to the first that is not survived. A wider row after that one
    /// does not count, even if it is green: it may only lack the place of a node.
    fn survived_rows(&self) -> Vec<&SurvivalRow> {
        let is_survived = |row: &&SurvivalRow| {
            row.regions == Outcome::Survives && row.pd.loss().is_none() && row.tidb_loss().is_none()
        };
        self.rows.iter().filter(|row| !row.is_pair).take_while(is_survived).collect()
    }

    /// The sentences after the headline: what the Regions survive beyond what it says, and the
    /// first failure that stops writes. `None` if there is nothing to add.
    pub fn limit(&self, lang: Lang) -> Option<String> {
        if self.rows[0].write_loss().is_some() {
            return None;
        }
        let mut sentences = Vec::new();
        // Losing the TiDB servers must not hide the answer about the data.
        let singles = self.rows.iter().filter(|row| !row.is_pair);
        let keeps_data =
            |row: &&SurvivalRow| row.regions == Outcome::Survives && row.pd.loss().is_none();
        if let Some(row) = singles.take_while(keeps_data).last()
            && self.survived_rows().last() != Some(&row)
        {
            sentences.push(text!(lang, "survival-headline-regions", kind = row.level.name(lang)));
        }
        if let Some(loss) = self.rows.iter().find_map(SurvivalRow::write_loss) {
            sentences.push(text!(lang, "survival-limit", failure = loss.failure.name(lang)));
        }
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// The notes on what the table does not show, or does not know.
    pub fn notes(&self, lang: Lang) -> Vec<String> {
        let mut notes = Vec::new();
        let mut named_levels = Vec::new();
        for row in &self.rows {
            // A pair is no news if one of its groups is enough.
            if let Some(loss) = row.tidb_loss()
                && !named_levels.contains(&&row.level)
            {
                named_levels.push(&row.level);
                notes.push(text!(lang, "survival-no-tidb", failure = loss.failure.name(lang)));
            }
        }

        let widest_unknown = |outcome: fn(&SurvivalRow) -> Option<&Outcome>| {
            let mut rows = self.rows.iter().filter(|row| !row.is_pair);
            let row = rows.rfind(|row| outcome(row) == Some(&Outcome::Unknown))?;
            Some(row.level.name(lang))
        };
        if self.nodes.pd_members.is_empty() {
            notes.push(text!(lang, "survival-no-members"));
        } else if let Some(kind) = widest_unknown(|row| Some(&row.pd)) {
            notes.push(text!(lang, "survival-place-pd", kind));
        }
        if self.nodes.assumes_pd_is_up {
            notes.push(text!(lang, "survival-pd-assumed"));
        }
        if let Some(kind) = widest_unknown(|row| row.tidb.as_ref())
            && self.rows[0].tidb_loss().is_none()
        {
            notes.push(text!(lang, "survival-place-tidb", kind));
        }
        if widest_unknown(|row| row.tiflash.as_ref()).is_some() {
            notes.push(text!(lang, "survival-place-tiflash"));
        }
        notes
    }
}

/// A cell's text. `describe_loss` gets the loss, and the names of its groups.
fn cell_text(
    outcome: &Outcome,
    survives_key: &'static str,
    lang: Lang,
    describe_loss: impl Fn(&Loss, String) -> String,
) -> String {
    match outcome {
        Outcome::Survives => format!("✓ {}", lang.text(survives_key)),
        Outcome::Unknown => format!("? {}", lang.text("survival-unknown")),
        Outcome::Lost(loss) => {
            format!("✕ {}", describe_loss(loss, loss.culprit(lang)))
        }
    }
}

impl TopologyCheck {
    /// What the topology has: its nodes, its replicas, and the simulated release.
    pub fn facts(&self, lang: Lang) -> Vec<String> {
        let topology = &self.topology;
        let counts = [
            (topology.stores_of(Engine::TiKv).len(), "TiKV"),
            (topology.stores_of(Engine::TiFlash).len(), "TiFlash"),
            (topology.pd_members.len(), "PD"),
        ];
        let present = counts.iter().filter(|(count, _)| *count > 0);
        let nodes: Vec<String> = present.map(|(count, name)| format!("{count} {name}")).collect();

        let count = topology.max_replicas;
        let replicas = if topology.location_labels.is_empty() {
            text!(lang, "topology-replicas-anywhere", count)
        } else {
            text!(
                lang,
                "topology-replicas-apart",
                count,
                labels = lang.list(&topology.location_labels)
            )
        };
        vec![lang.list(&nodes), replicas, self.release.name().to_owned()]
    }

    /// The notes below the table: first what is wrong with the topology, then the table's own.
    pub fn notes(&self, lang: Lang) -> Vec<String> {
        let topology = &self.topology;
        let mut notes = Vec::new();
        if (self.voter_count() as u64) < topology.max_replicas {
            let count = self.voter_count();
            notes.push(text!(lang, "topology-few-voters", count, wanted = topology.max_replicas));
        }
        let nodes = &self.survival.nodes;
        if let Some(level) = nodes.widest_level() {
            let kind = level.name(lang);
            let groups: BTreeSet<String> =
                nodes.groups_by_store(&nodes.tikv, &level).into_values().collect();
            if topology.location_labels.is_empty() {
                notes.push(text!(lang, "topology-labels-unused", kind));
            } else if groups.len() == 2 {
                notes.push(text!(lang, "topology-two-groups", kind));
            }
        }
        notes.extend(self.mislabeled_stores().iter().map(|mistake| self.describe(mistake, lang)));

        notes.extend(self.survival.notes(lang));
        let with_tiflash = self.tables.iter().filter(|table| table.tiflash_replicas > 0);
        if let Some(count) = with_tiflash.map(|table| table.tiflash_replicas).min() {
            notes.push(text!(lang, "topology-tiflash-tables", count));
        }
        if let Some(version) = &topology.version
            && self.release == TopologyCheck::release_of(topology)
            && version != self.release.name()
        {
            notes.push(text!(
                lang,
                "topology-other-release",
                version,
                release = self.release.name()
            ));
        }
        notes
    }

    /// A mistake in the labels. A topology has no store IDs, so the stores go by their addresses.
    fn describe(&self, mistake: &Mislabeled, lang: Lang) -> String {
        let (Mislabeled::Missing { stores, .. } | Mislabeled::OneMachine { stores, .. }) = mistake;
        let nodes = stores.iter().filter_map(|store| self.survival.nodes.tikv.get(store));
        let addresses: Vec<&String> = nodes.map(|node| &node.address).collect();
        mistake.text_with_names(&short_list(lang, &addresses), lang)
    }

    /// Each setting that is not simulated, with its line.
    pub fn unsimulated_texts(&self, lang: Lang) -> Vec<String> {
        let settings = self.unsimulated_settings().into_iter();
        settings
            .map(|setting| {
                text!(lang, "topology-setting", name = setting.name, line = setting.line)
            })
            .collect()
    }

    /// What TiUP's check of the labels would refuse.
    pub fn refusal_texts(&self, lang: Lang) -> Vec<String> {
        self.topology.label_refusals.iter().map(|refusal| refusal.text(lang)).collect()
    }
}
