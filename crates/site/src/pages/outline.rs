//! A story as plain text, for its author: the picture and the sentences of each step.
//!
//! A step has one panel for each release, or group of releases,
//! that the story compares.

use std::fmt::{self, Write as _};

use sim::ids::SECOND;
use text::Lang;
use view::state::replicas::ReplicaStatus;

use figure::story::{PlayedStep, ReleasePanel, Story};

/// The whole story in one language: its steps, causes, cures and exercise.
pub fn outline(story: &Story, lang: Lang) -> String {
    let mut out = format!("{}\n{}\n", story.title.get(lang), story.opening.get(lang));
    for (step, number) in story.steps.iter().zip(story.step_numbers()) {
        write_step(&mut out, number, step, lang).expect("writing to a String cannot fail");
    }
    for cause in &story.causes {
        let _ = writeln!(out, "\ncause (step {}): {}", cause.step + 1, cause.text.get(lang));
    }
    for cure in &story.cures {
        let result = if cure.is_repaired() { "helps" } else { "does not help" };
        let seconds = cure.duration.0 / SECOND;
        let _ = writeln!(out, "\ncure: {} – {result}, {seconds} s", cure.title.get(lang));
        let _ = write_panel(&mut out, &cure.panel, lang);
    }
    if let Some(task) = &story.task {
        let _ = writeln!(out, "\nexercise: {}", task.title.get(lang));
        let _ = writeln!(out, "{}", task.goals.get(lang));
    }
    out
}

fn write_step(out: &mut String, number: usize, step: &PlayedStep, lang: Lang) -> fmt::Result {
    writeln!(out, "\n{number}. {}  ({} s)", step.title.get(lang), step.at.0 / SECOND)?;
    step.panels.iter().try_for_each(|panel| write_panel(out, panel, lang))
}

/// Writes one panel: its releases and outcome, the replicas, the verdict, and the explanations.
fn write_panel(out: &mut String, panel: &ReleasePanel, lang: Lang) -> fmt::Result {
    let releases: Vec<&str> = panel.releases.iter().map(|release| release.name()).collect();
    write!(out, "   TiKV {}", releases.join(", "))?;
    match panel.stated_outcome() {
        Some((health, text)) => writeln!(out, "  {health:?}: {}", text.get(lang))?,
        None => writeln!(out)?,
    }
    write_replica_grid(out, panel)?;
    writeln!(out, "   {:?}: {}", panel.verdict.health, panel.verdict.finding_text(lang))?;
    if let Some(scene) = &panel.scene_spec {
        writeln!(out, "   {scene}\n   “{}”", scene.sentence.get(lang))?;
    }
    panel.cause_chain.iter().try_for_each(|cause| writeln!(out, "   why: {}", cause.get(lang)))
}

/// Writes a grid with a column per store and a row per Region. `!` marks a stopped store, and
/// brackets mark the replicas that the panel's sentence mentions.
fn write_replica_grid(out: &mut String, panel: &ReleasePanel) -> fmt::Result {
    write!(out, "   {:<12}", "")?;
    for store in &panel.replicas.stores {
        let stopped_mark = if store.is_stopped { "!" } else { "" };
        write!(out, "{:>6}", format!("{}{stopped_mark}", store.store))?;
    }
    writeln!(out)?;

    let mentioned: Vec<_> = panel.mentioned_replicas().collect();
    for table in &panel.replicas.tables {
        writeln!(out, "   {}", table.name)?;
        for (region, marks) in &table.regions {
            write!(out, "     {:<10}", region.0)?;
            for (column, mark) in panel.replicas.stores.iter().zip(marks) {
                let is_mentioned = mentioned.contains(&(*region, column.store, *mark));
                let (before, after) = if is_mentioned { ('[', ']') } else { (' ', ' ') };
                write!(out, "   {before}{}{after}", replica_symbol(*mark))?;
            }
            writeln!(out)?;
        }
    }
    Ok(())
}

/// The character for a replica's state in the grid.
fn replica_symbol(mark: ReplicaStatus) -> char {
    match mark {
        ReplicaStatus::Nothing => '·',
        ReplicaStatus::Replica => '●',
        ReplicaStatus::Behind => '◐',
        ReplicaStatus::Leaderless => '○',
        ReplicaStatus::TiFlash => '◆',
        ReplicaStatus::AwaitedTiFlash => '◇',
        ReplicaStatus::Dead => '✕',
    }
}
