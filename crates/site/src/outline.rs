//! A story as plain text, for who writes one: what the figure shows, and what is said of it.

use std::fmt::{self, Write as _};

use text::Lang;
use view::state::replicas::Mark;

use figure::story::{Half, Moment, Story};

/// The whole story in a language.
pub fn outline(story: &Story, lang: Lang) -> String {
    let mut out = format!("{}\n{}\n", story.title.get(lang), story.opening.get(lang));
    for (at, moment) in story.moments.iter().enumerate() {
        write_moment(&mut out, at + 1, moment, lang).expect("a string takes all");
    }
    for cause in &story.causes {
        let _ = writeln!(out, "\ncause (step {}): {}", cause.step + 1, cause.text.get(lang));
    }
    for cure in &story.cures {
        let result = if cure.is_repaired() { "helps" } else { "does not help" };
        let seconds = cure.took.0 / 1000;
        let _ = writeln!(out, "\ncure: {} – {result}, {seconds} s", cure.title.get(lang));
        let _ = write_half(&mut out, &cure.half, lang);
    }
    if let Some(task) = &story.task {
        let _ = writeln!(out, "\nexercise: {}", task.start.title.get(lang));
        let _ = task.start.halves.iter().try_for_each(|half| write_half(&mut out, half, lang));
    }
    out
}

fn write_moment(out: &mut String, step: usize, moment: &Moment, lang: Lang) -> fmt::Result {
    writeln!(out, "\n{step}. {}  ({} s)", moment.title.get(lang), moment.at.0 / 1000)?;
    moment.halves.iter().try_for_each(|half| write_half(out, half, lang))
}

fn write_half(out: &mut String, half: &Half, lang: Lang) -> fmt::Result {
    let releases: Vec<&str> = half.releases.iter().map(|release| release.name()).collect();
    write!(out, "   TiKV {}", releases.join(", "))?;
    match half.outcome() {
        Some((health, text)) => writeln!(out, "  {health:?}: {}", text.get(lang))?,
        None => writeln!(out)?,
    }
    write!(out, "   {:<12}", "")?;
    for store in &half.replicas.stores {
        let lost = if store.is_stopped { "!" } else { "" };
        write!(out, "{:>6}", format!("{}{lost}", store.store))?;
    }
    writeln!(out)?;
    let meant: Vec<_> = half.meant().collect();
    for table in &half.replicas.tables {
        writeln!(out, "   {}", table.name)?;
        for (region, marks) in &table.regions {
            write!(out, "     {:<10}", region.0)?;
            for (column, mark) in half.replicas.stores.iter().zip(marks) {
                let is_meant = meant.contains(&(*region, column.store, *mark));
                let (before, after) = if is_meant { ('[', ']') } else { (' ', ' ') };
                write!(out, "   {before}{}{after}", sign(*mark))?;
            }
            writeln!(out)?;
        }
    }
    writeln!(out, "   {:?}: {}", half.verdict.health, half.verdict.finding(lang))?;
    if let Some(look) = &half.look {
        writeln!(out, "   {look}\n   “{}”", look.sentence.get(lang))?;
    }
    half.why.iter().try_for_each(|cause| writeln!(out, "   why: {}", cause.get(lang)))
}

fn sign(mark: Mark) -> char {
    match mark {
        Mark::Nothing => '·',
        Mark::Replica => '●',
        Mark::Behind => '◐',
        Mark::Leaderless => '○',
        Mark::TiFlash => '◆',
        Mark::Awaited => '◇',
        Mark::Dead => '✕',
    }
}
