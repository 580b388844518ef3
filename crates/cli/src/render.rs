//! `regionscope render`: a run as a picture, a sequence, a trace or a log for other tools.

use anyhow::{Context, Result, ensure};
use clap::{Args, ValueEnum};
use figure::drawing::export as svg;
use sim::{Millis, Release};
use view::export::itf::itf;
use view::export::mermaid::{last_drawn, mermaid};
use view::export::shiviz::shiviz;
use view::words::narration::Names;
use view::{ClusterView, Projector};

use crate::source::{self, Language, Playback, Played, Source};
use crate::{Ending, terminal};

/// What to render, and as what.
#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    source: Source,
    /// The format
    #[arg(long, value_enum)]
    format: Format,
    /// The time to export, such as 90s or 1h30m [default: the end of the run]
    #[arg(long, value_name = "TIME", value_parser = moment)]
    at: Option<Millis>,
    /// Where the sequence diagram begins [default: two minutes before its last event]
    #[arg(long, value_name = "TIME", value_parser = moment)]
    from: Option<Millis>,
    /// The release of TiKV and PD [default: the faulty release of the scenario]
    #[arg(long, value_name = "RELEASE", value_parser = source::release)]
    tikv: Option<Release>,
    /// The language of the texts
    #[arg(long, value_enum, default_value = "en")]
    lang: Language,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    /// SVG image of the Regions by store
    Svg,
    /// Mermaid sequence diagram
    Mermaid,
    /// Trace in the Informal Trace Format (ITF), one state per simulated second
    Itf,
    /// Log with vector clocks for ShiViz
    Shiviz,
}

/// How long a sequence is where nothing is said of it.
const STRETCH_MS: u64 = 120_000;

/// Reads a time for clap. A bare number is milliseconds, which older scripts rely on.
fn moment(text: &str) -> Result<Millis, String> {
    match text.parse::<u64>() {
        Ok(ms) => source::moment(&format!("{ms}ms")),
        Err(_) => source::moment(text),
    }
}

/// Carries it out.
pub(crate) fn render(options: &Options) -> Result<Ending> {
    let lang = options.lang.lang();
    let playback = Playback::begin(options.source.load_in(options.tikv)?, options.at)?;
    let mut projector = Projector::default();
    let mut views: Vec<ClusterView> = Vec::new();
    let Played { run, cut_short } = playback.finish(|run| {
        // Only a trace has room for more than the last view.
        if !matches!(options.format, Format::Itf) {
            views.clear();
        }
        views.push(projector.project(&run.worlds()[0].cluster));
    });
    let cluster = &run.worlds()[0].cluster;
    let (events, names, until) = (cluster.events(), Names::of_cluster(cluster), run.now());
    let release = run.worlds()[0].release.map_or_else(String::new, |of| format!(" · TiKV {of}"));
    let title = format!("{}{release}", run.scenario().title.get(lang));
    let text = match options.format {
        Format::Svg => svg(views.last().context("a run has a beginning")?, &title, lang),
        Format::Mermaid => {
            let last = last_drawn(events).unwrap_or(until);
            let from = options.from.unwrap_or(Millis(last.0.saturating_sub(STRETCH_MS)));
            ensure!(from <= until, "--from is after --at");
            mermaid(events, from, until, &names, lang)
        }
        Format::Itf => itf(&title, views.iter()),
        Format::Shiviz => shiviz(events, until, &names),
    };
    terminal::print_document(text.as_bytes())?;
    Ok(cut_short.unwrap_or(Ending::AsExpected))
}
