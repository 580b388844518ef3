//! The answer above the table: the narrowest single failure that stops something, and the widest
//! one that the cluster survives.

use text::{Lang, text};

use crate::survival::{Component, Loss, Outcome, Survival, SurvivalRow};
use crate::words::few_names;

impl Survival {
    /// Names the narrowest single failure that stops something. Without one, it names the widest
    /// failure that the cluster survives.
    pub fn headline(&self, lang: Lang) -> String {
        if let Some(row) = self.narrowest_fatal_row() {
            return self.fatal_row_sentence(row, lang);
        }
        let survived = self.survival_sentences(lang).pop();
        survived.unwrap_or_else(|| text!(lang, "survival-headline-unknown"))
    }

    /// The sentences below the headline, which give the other half of the answer.
    pub fn sentences_below_headline(&self, lang: Lang) -> Vec<String> {
        let mut sentences = self.survival_sentences(lang);
        if self.narrowest_fatal_row().is_some() {
            sentences.truncate(1);
            return sentences;
        }

        // The headline has the widest.
        sentences.pop();
        if let Some(unknown) = self.single_rows().rev().find_map(|row| unknown_sentence(row, lang))
        {
            // The headline sounds safe, so what it leaves open comes right after it.
            sentences.insert(0, unknown);
        }
        let pair_loss = self.rows.iter().flat_map(SurvivalRow::losses).next();
        sentences.extend(pair_loss.map(|loss| self.loss_sentence(loss, lang)));
        sentences
    }

    /// A red cell as a sentence: "If zone bj fails, all rows become unavailable."
    pub fn loss_sentence(&self, loss: &Loss, lang: Lang) -> String {
        let failure = loss.failure.name(lang);
        let consequence = self.consequence(loss, lang);
        let kind = loss.failure.level.name(lang);
        if loss.is_only_group {
            text!(lang, "survival-if-fails", failure, consequence)
        } else if loss.failure.groups.len() == 1 {
            text!(lang, "survival-if-one-fails", kind, failure, consequence)
        } else {
            text!(lang, "survival-if-two-fail", kind, failure, consequence)
        }
    }

    fn single_rows(&self) -> impl DoubleEndedIterator<Item = &SurvivalRow> {
        self.rows.iter().filter(|row| !row.is_pair)
    }

    /// The narrowest row that stops the database, or else TiFlash. Queries can do without TiFlash,
    /// so its loss must not hide that of the rows.
    fn narrowest_fatal_row(&self) -> Option<&SurvivalRow> {
        let stops_anything = |row: &&SurvivalRow| row.losses().next().is_some();
        self.single_rows()
            .find(|row| stops_database(row))
            .or(self.single_rows().find(stops_anything))
    }

    /// The first loss of a row. It says "for example" unless no other group stops the database.
    fn fatal_row_sentence(&self, row: &SurvivalRow, lang: Lang) -> String {
        let mut loss = row.losses().next().expect("the row is fatal").clone();
        let rivals = row.losses().filter(|other| other.component != Component::Tiflash);
        for other in rivals {
            loss.is_only_group &= other.is_only_group && other.failure == loss.failure;
        }
        self.loss_sentence(&loss, lang)
    }

    fn consequence(&self, loss: &Loss, lang: Lang) -> String {
        match loss.component {
            Component::Tikv if loss.is_total => text!(lang, "survival-then-all-rows"),
            Component::Tikv if self.is_of_examples => text!(lang, "survival-then-some-rows"),
            Component::Tikv => text!(lang, "survival-then-regions", count = loss.regions),
            Component::Pd => text!(lang, "survival-then-pd"),
            Component::Tso => text!(lang, "survival-then-tso"),
            Component::Tidb => text!(lang, "survival-then-tidb"),
            Component::Tiflash => text!(lang, "survival-then-tiflash"),
        }
    }

    /// Says which failure all components of the table survive, and then which wider one only some
    /// of them are known to survive. Either sentence may be missing.
    fn survival_sentences(&self, lang: Lang) -> Vec<String> {
        let columns = self.columns();
        let mut survivors = columns.clone();
        let mut of_all = None;
        let mut of_some = None;
        // A row counts only together with all narrower ones, which need not lie inside it.
        for row in self.single_rows() {
            if row.regions != Outcome::Survives || stops_database(row) {
                break;
            }
            survivors.retain(|column| row.cells().contains(&(*column, &Outcome::Survives)));
            let kind = row.level.name(lang);
            // Without TiDB's column, the cluster may have no TiDB, or the files may leave it out.
            let sentence = if survivors == columns && columns.contains(&Component::Tidb) {
                text!(lang, "survival-cluster-survives", kind)
            } else {
                let components = component_names(&survivors, lang);
                text!(lang, "survival-some-survive", components, count = survivors.len(), kind)
            };
            if survivors == columns {
                of_all = Some(sentence);
            } else {
                of_some = Some(sentence);
            }
        }
        of_all.into_iter().chain(of_some).collect()
    }
}

fn stops_database(row: &SurvivalRow) -> bool {
    row.losses().any(|loss| loss.component != Component::Tiflash)
}

/// Names the components whose cell in a row is not known; `None` if there are none.
fn unknown_sentence(row: &SurvivalRow, lang: Lang) -> Option<String> {
    let cells = row.cells().into_iter();
    let unknown = cells.filter(|(_, outcome)| matches!(outcome, Outcome::Unknown(_)));
    let unknown: Vec<Component> = unknown.map(|(column, _)| column).collect();
    if unknown.is_empty() {
        return None;
    }
    let (components, count) = (component_names(&unknown, lang), unknown.len());
    Some(text!(lang, "survival-some-unknown", components, count, kind = row.level.name(lang)))
}

fn component_names(components: &[Component], lang: Lang) -> String {
    let names: Vec<String> = components.iter().map(|component| component.name().into()).collect();
    few_names(&names, lang)
}
