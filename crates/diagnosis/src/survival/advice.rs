//! Finds the smallest change of PD's settings that turns a red cell of TiKV green.
//!
//! Nothing is derived here. Each candidate is judged by the code that made the table, for the same
//! groups of nodes, and so has the same rows.

use sim::sorted::StableSort;

use super::settings::replication::ReplicationSettings;
use super::topology::Judgement;
use super::{Failure, Outcome, SurvivalRow, TopologyCheck};

/// The values of `max-replicas` that are tried. An even count survives no more than the odd one
/// below it.
const TRIED_REPLICAS: [u64; 3] = [3, 5, 7];

/// The advice for a red cell of TiKV.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Advice {
    Change(HelpfulChange),
    /// No setting can help, because that takes TiKV stores in this many groups.
    MoreGroups(usize),
    /// Each change that was tried leaves the cell red, or gives another one a worse color.
    Nothing,
}

/// A change that turns a cell green, and gives no other cell a worse color.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HelpfulChange {
    /// One or two.
    pub changes: Vec<SettingChange>,
    /// All settings after the changes.
    pub settings: ReplicationSettings,
    /// How many voters each Region has then.
    pub voter_count: usize,
    /// The failures that cost only some rows now, and would then cost all. With a replica in each
    /// of three zones, for example, no Region survives the loss of two.
    pub widened_losses: Vec<Failure>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SettingChange {
    Replicas(u64),
    /// Adds this label to `location-labels`.
    AddLabel(String),
    ClearIsolationLevel,
}

impl Advice {
    /// Whether a larger change could be better advice.
    fn can_improve(&self) -> bool {
        match self {
            Advice::Change(change) => !change.widened_losses.is_empty(),
            Advice::MoreGroups(_) => false,
            Advice::Nothing => true,
        }
    }

    /// Whether a `larger` change that helps too is better advice. One that widens a loss is better
    /// only than nothing.
    fn yields_to(&self, larger: &HelpfulChange) -> bool {
        *self == Advice::Nothing || (self.can_improve() && larger.widened_losses.is_empty())
    }
}

impl TopologyCheck {
    /// The advice for each row of the table; `None` where TiKV's cell is not red.
    pub fn advice(&self) -> Vec<Option<Advice>> {
        let rows = &self.survival.rows;
        let mut advice: Vec<Option<Advice>> =
            rows.iter().map(|row| self.advice_before_search(row)).collect();

        for changes in self.candidates() {
            if !advice.iter().flatten().any(Advice::can_improve) {
                break;
            }
            let Some((change, tried_rows)) = self.try_changes(changes) else { continue };
            for (row_advice, tried) in advice.iter_mut().zip(&tried_rows) {
                if let Some(row_advice) = row_advice
                    && tried.regions == Outcome::Survives
                    && row_advice.yields_to(&change)
                {
                    *row_advice = Advice::Change(change.clone());
                }
            }
        }
        advice
    }

    /// The advice for a row before any change is tried.
    fn advice_before_search(&self, row: &SurvivalRow) -> Option<Advice> {
        row.regions.loss()?;
        // The failed groups have to hold less than half of the voters, whichever groups they are.
        let needed = if row.is_pair { 5 } else { 3 };
        if self.survival.nodes.count_tikv_groups(&row.level) < needed {
            Some(Advice::MoreGroups(needed))
        } else {
            Some(Advice::Nothing)
        }
    }

    /// The changes alone and in pairs, the smallest first: fewer changes, and then fewer replicas.
    fn candidates(&self) -> Vec<Vec<SettingChange>> {
        let topology = &self.topology;
        let counts = TRIED_REPLICAS.into_iter().filter(|count| *count != topology.max_replicas);
        let mut singles: Vec<SettingChange> = counts.map(SettingChange::Replicas).collect();
        for level in &self.survival.nodes.levels_with_host {
            if self.survival.is_ignored(level.label()) {
                singles.push(SettingChange::AddLabel(level.label().to_owned()));
            }
        }
        if !topology.isolation_level.is_empty() {
            singles.push(SettingChange::ClearIsolationLevel);
        }

        let mut candidates = Vec::new();
        for (index, first) in singles.iter().enumerate() {
            candidates.push(vec![first.clone()]);
            for second in &singles[index + 1..] {
                // The counts come first in the list, so this would be a second count.
                if !matches!(second, SettingChange::Replicas(_)) {
                    candidates.push(vec![first.clone(), second.clone()]);
                }
            }
        }
        candidates.stable_sort_by_key(|changes| {
            (changes.len(), self.settings_after(changes).max_replicas)
        });
        candidates
    }

    fn settings_after(&self, changes: &[SettingChange]) -> ReplicationSettings {
        let mut settings = ReplicationSettings::from_topology(&self.topology);
        for change in changes {
            match change {
                SettingChange::Replicas(count) => settings.max_replicas = *count,
                SettingChange::AddLabel(label) => {
                    self.insert_label(&mut settings.location_labels, label)
                }
                SettingChange::ClearIsolationLevel => settings.isolation_level.clear(),
            }
        }
        settings
    }

    /// Inserts a label before the first narrower one, because PD wants the widest first.
    fn insert_label(&self, labels: &mut Vec<String>, new: &str) {
        let levels = &self.survival.nodes.levels_with_host;
        let narrower = levels.iter().skip_while(|level| level.label() != new);
        let is_narrower = |label: &String| narrower.clone().any(|level| level.label() == label);
        let position = labels.iter().position(is_narrower).unwrap_or(labels.len());
        labels.insert(position, new.to_owned());
    }

    /// The table's rows after the changes. `None` if a cell would get a worse color, or if PD
    /// could not place all replicas.
    fn try_changes(
        &self,
        changes: Vec<SettingChange>,
    ) -> Option<(HelpfulChange, Vec<SurvivalRow>)> {
        let settings = self.settings_after(&changes);
        let mut topology = self.topology.clone();
        settings.overwrite(&mut topology);
        let tried = Judgement::new(&topology, &self.survival.nodes, &self.tables, self.release);

        let voter_count = tried.voter_count();
        let now = self.survival.rows.iter().flat_map(SurvivalRow::cells);
        let mut cells = now.zip(tried.rows.iter().flat_map(SurvivalRow::cells));
        let harms_a_cell = cells.any(|((_, now), (_, then))| severity(then) > severity(now));
        if harms_a_cell || (voter_count as u64) < settings.max_replicas {
            return None;
        }

        let mut widened_losses = Vec::new();
        for (now, then) in self.survival.rows.iter().zip(&tried.rows) {
            if let (Outcome::Lost(now), Outcome::Lost(then)) = (&now.regions, &then.regions)
                && then.is_total
                && !now.is_total
            {
                widened_losses.push(then.failure.clone());
            }
        }
        Some((HelpfulChange { changes, settings, voter_count, widened_losses }, tried.rows))
    }
}

/// Ranks the colors of a cell.
fn severity(outcome: &Outcome) -> u8 {
    match outcome {
        Outcome::Survives => 0,
        Outcome::Unknown(_) => 1,
        Outcome::Lost(_) => 2,
    }
}
