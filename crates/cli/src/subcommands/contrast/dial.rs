//! `regionscope contrast --dial`: in which runs the failure happens, at each value of the dial.

use std::io::{self, Write};

use anyhow::{Result, bail, ensure};
use explore::dial::{DialFailure, DialMarks, RUNS_PER_VALUE, RunMarks, seeds};
use scenario::story::Dial;
use scenario::{SavedRun, library};
use serde::Serialize;
use site::results::evidence::Evidence;
use textwrap::core::display_width;
use view::Lang;

use super::names::ClusterName;
use super::table::{self, Row};
use crate::terminal::{self, BOLD};
use crate::wrap::fill;

/// The marks of a dial, which are also the field `dial` of the JSON.
#[derive(Serialize)]
pub(super) struct DialReport {
    label: String,
    sentence: String,
    seeds: [u64; RUNS_PER_VALUE],
    values: Vec<ValueReport>,
    /// The sentence on a real run that contradicts the marks of an incident's dial.
    #[serde(skip)]
    contradiction: Option<&'static str>,
}

#[derive(Serialize)]
struct ValueReport {
    value: String,
    is_story: bool,
    /// For each cluster, the result with each seed.
    ends_well: Vec<RunMarks>,
}

impl DialReport {
    /// Plays each value of the scenario's dial in the first `cluster_count` of the run's clusters,
    /// beginning with its seed. `None` if a value is beyond a limit, which has then been printed.
    pub(super) fn simulate(saved: &SavedRun, cluster_count: usize) -> Result<Option<DialReport>> {
        let SavedRun { scenario, record, .. } = saved;
        // The mistake was printed when the file was opened.
        if let Some(mistake) = &scenario.dial_mistake {
            ensure!(mistake.is_too_long(), "the dial of {} has a mistake", scenario.id);
            return Ok(None);
        }
        let Some(dial) = scenario.dial.as_deref() else {
            let has_dial = |id: &&str| library::load(id).is_some_and(|story| story.dial.is_some());
            let ids: Vec<&str> = library::incident_ids().filter(has_dial).collect();
            bail!(
                "{} has no `dial` line\n\nIncidents with a dial: {}",
                scenario.id,
                ids.join(", ")
            );
        };

        let seeds = seeds(record.seed);
        let contradiction = Evidence::from_scenario(scenario)
            .and_then(|evidence| evidence.dial_contradiction(Lang::En));
        match crate::dial::play(dial, scenario, &record.clusters[..cluster_count], seeds) {
            Ok(marks) => {
                Ok(Some(DialReport { contradiction, ..DialReport::new(dial, seeds, marks) }))
            }
            Err(failure @ DialFailure::Mistake(_)) => Err(failure.into()),
            Err(failure @ DialFailure::CutShort { .. }) => {
                terminal::print_note(&failure.to_string());
                Ok(None)
            }
        }
    }

    fn new(dial: &Dial, seeds: [u64; RUNS_PER_VALUE], marks: DialMarks) -> DialReport {
        let mut values = Vec::new();
        for (index, ends_well) in marks.by_value.into_iter().enumerate() {
            let is_story = index == dial.story_index;
            values.push(ValueReport { value: dial.values[index].clone(), is_story, ends_well });
        }
        DialReport {
            label: dial.label.get(Lang::En).to_owned(),
            sentence: dial.sentence.get(Lang::En).to_owned(),
            seeds,
            values,
            contradiction: None,
        }
    }

    pub(super) fn print(
        &self,
        out: &mut impl Write,
        names: &[ClusterName; 2],
        width: usize,
    ) -> io::Result<()> {
        let answer = format!("{} {}", Lang::En.text("dial-heading"), self.sentence);
        writeln!(out, "{BOLD}{}{BOLD:#}", fill("", &answer, width))?;
        writeln!(out, "\n{}", fill("", &format!("{}:", self.label), width))?;
        if self.values[0].ends_well.len() == 1 {
            self.print_one_column(out, &names[0])?;
        } else {
            let rows: Vec<Row> = self.values.iter().map(ValueReport::row).collect();
            table::print(out, &rows, names, width)?;
        }

        let legend = format!(
            "Simulated with the seeds {}: ✕ the failure happens, ✓ it does not. {}",
            self.seeds.map(|seed| seed.to_string()).join(", "),
            Lang::En.text("dial-caveat")
        );
        writeln!(out, "\n{}", fill("", &legend, width))?;
        if let Some(sentence) = self.contradiction {
            writeln!(out, "{}", fill("", sentence, width))?;
        }
        Ok(())
    }

    fn print_one_column(&self, out: &mut impl Write, name: &ClusterName) -> io::Result<()> {
        let widths = self.values.iter().map(|value| display_width(&value.name()));
        let name_width = widths.max().unwrap_or(0);
        writeln!(out, "\n{:name_width$}  {BOLD}{}{BOLD:#}", "", name.label)?;
        for value in &self.values {
            writeln!(out, "{:name_width$}  {}", value.name(), value.marks(0))?;
        }
        Ok(())
    }
}

impl ValueReport {
    fn name(&self) -> String {
        if self.is_story { format!("{} (story)", self.value) } else { self.value.clone() }
    }

    fn marks(&self, cluster: usize) -> String {
        self.ends_well[cluster].map(|ends_well| if ends_well { "✓" } else { "✕" }).join(" ")
    }

    fn row(&self) -> Row {
        Row { name: self.name(), values: [0, 1].map(|cluster| self.marks(cluster)) }
    }
}
