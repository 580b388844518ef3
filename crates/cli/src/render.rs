//! `regionscope render`: a run as a picture, slides, an animation, or a file for other tools.

mod animation;
mod raster;

use std::fs;
use std::io::{self, IsTerminal as _, Write as _};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use clap::{Args, ValueEnum};
use figure::drawing::{export, export_slide};
use figure::{Story, slides};
use scenario::{Releases, Saved};
use sim::{Millis, Release};
use view::export::itf::itf;
use view::export::mermaid::{last_drawn, mermaid};
use view::export::shiviz::shiviz;
use view::words::narration::Names;
use view::{ClusterView, Projector};

use self::raster::{MARK, Painter};
use crate::source::{self, Language, Playback, Played, Source};
use crate::{Ending, output, soundness, terminal};

/// The width of a PNG: that of a projector.
const PNG_WIDTH: u32 = 1920;

/// What to render, and as what.
#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    source: Source,
    /// The format
    #[arg(long, value_enum)]
    format: Format,
    /// The file to write. For png, a name without .png is a folder that gets every step [default:
    /// standard output]
    #[arg(long, value_name = "PATH")]
    out: Option<PathBuf>,
    /// The step for png [default: the last]
    #[arg(long, value_name = "NUMBER", conflicts_with = "at")]
    step: Option<usize>,
    /// The time to export, such as 90s or 1h30m [default: the end of the run]
    #[arg(long, value_name = "TIME", value_parser = moment)]
    at: Option<Millis>,
    /// Where the sequence diagram begins [default: two minutes before its last event]
    #[arg(long, value_name = "TIME", value_parser = moment)]
    from: Option<Millis>,
    /// The release of TiKV and PD [default: the faulty release of the scenario; both releases for
    /// the steps of a story]
    #[arg(long, value_name = "RELEASE", value_parser = source::release)]
    tikv: Option<Release>,
    /// The language of the texts
    #[arg(long, value_enum, default_value = "en")]
    lang: Language,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// SVG image of the Regions by store
    Svg,
    /// Slide of 16:9 with the title of a step
    Png,
    /// Animation of all steps
    Gif,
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

/// Writes the steps of a story, or one moment of a run.
pub(crate) fn render(options: &Options) -> Result<Ending> {
    let is_image = matches!(options.format, Format::Png | Format::Gif);
    let is_for_terminal = options.out.is_none() && io::stdout().is_terminal();
    ensure!(!is_image || !is_for_terminal, "a terminal cannot show an image: add `--out FILE`");
    ensure!(options.step.is_none() || options.format == Format::Png, "--step is only for png");
    if let Some(out) = &options.out {
        for (format, ending) in [(Format::Png, "png"), (Format::Gif, "gif"), (Format::Svg, "svg")] {
            ensure!(
                format == options.format || !has_ending(out, ending),
                "{} is a name for `--format {ending}`: change the name or the format",
                out.display()
            );
        }
    }
    let saved = options.source.load()?;
    if !is_image {
        return render_moment(saved, options);
    }

    // A saved run has commands of its own, which the steps of its scenario do not show.
    let opening = Saved::opening(saved.scenario.clone()).record;
    let has_steps = saved.scenario.steps.iter().any(|step| !step.optional);
    if has_steps && options.at.is_none() && saved.record.inputs == opening.inputs {
        return render_story(saved, options);
    }
    ensure!(
        options.format == Format::Png && options.step.is_none(),
        "gif and --step show the steps of a scenario file. For one moment, use `--format png`"
    );
    render_moment(saved, options)
}

fn render_story(saved: Saved, options: &Options) -> Result<Ending> {
    let (mut scenario, lang) = (saved.scenario, options.lang.lang());
    scenario.seed = saved.record.seed;
    if !soundness::check(&scenario)? {
        return Ok(Ending::NotAsExpected);
    }
    if let Some(release) = options.tikv {
        scenario.releases = Releases::two(release, release);
    }
    let (story, painter) = (Story::tell(&scenario), Painter::new(lang)?);
    let out = options.out.as_deref();
    if options.format == Format::Gif {
        deliver(&animation::gif(&slides::animation(&story, lang), &painter)?, out)?;
        return Ok(Ending::AsExpected);
    }

    let png =
        |moment| raster::png(&painter.paint(&slides::slide(&story, moment, lang), PNG_WIDTH)?);
    if let (Some(folder), None) = (out.filter(|out| !has_ending(out, "png")), options.step) {
        fs::create_dir_all(folder)
            .with_context(|| format!("cannot create {}", folder.display()))?;
        let slide = |step: usize| folder.join(format!("{}-{step}.png", story.id));
        for (moment, step) in story.moments.iter().zip(1..) {
            deliver(&png(moment)?, Some(&slide(step)))?;
        }
        // An earlier version of the story may have had more steps.
        for path in (story.moments.len() + 1..).map(slide).take_while(|path| path.exists()) {
            let name = path.display();
            if is_own(&path) {
                fs::remove_file(&path).with_context(|| format!("cannot remove {name}"))?;
                terminal::print_note(&format!("Removed {name}: the story has no such step"));
            } else {
                terminal::print_note(&format!("warning: {name} is no step of the story"));
            }
        }
    } else {
        let count = story.moments.len();
        let moment = story.moments.get(options.step.unwrap_or(count).wrapping_sub(1));
        deliver(&png(moment.with_context(|| format!("the steps are 1 to {count}"))?)?, out)?;
    }
    Ok(Ending::AsExpected)
}

fn has_ending(path: &Path, ending: &str) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case(ending))
}

/// Whether RegionScope made this file. Only an image has a mark that tells.
fn is_own(path: &Path) -> bool {
    let has_mark =
        |old: Vec<u8>| old.windows(MARK.len()).take(1_000).any(|window| window == MARK.as_bytes());
    fs::read(path).is_ok_and(has_mark)
}

/// Writes to standard output, or to a file whose name it prints.
fn deliver(content: &[u8], out: Option<&Path>) -> Result<()> {
    let Some(path) = out else { return Ok(terminal::print_document(content)?) };
    if is_own(path) {
        output::replace(path, |file| file.write_all(content))?;
    } else {
        output::create(path, |file| file.write_all(content))?;
    }
    Ok(writeln!(terminal::stdout(), "{}", path.display())?)
}

fn render_moment(saved: Saved, options: &Options) -> Result<Ending> {
    let lang = options.lang.lang();
    let playback = Playback::begin(source::only_in(saved, options.tikv), options.at)?;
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
    let view = views.last().context("a run has a beginning")?;
    let content = match options.format {
        Format::Svg => export(view, &title, lang).into_bytes(),
        Format::Png | Format::Gif => {
            raster::png(&Painter::new(lang)?.paint(&export_slide(view, &title, lang), PNG_WIDTH)?)?
        }
        Format::Mermaid => {
            let last = last_drawn(events).unwrap_or(until);
            let from = options.from.unwrap_or(Millis(last.0.saturating_sub(STRETCH_MS)));
            ensure!(from <= until, "--from is after --at");
            run.scenario().named(mermaid(events, from, until, &names, lang)).into_bytes()
        }
        Format::Itf => itf(&title, views.iter()).into_bytes(),
        Format::Shiviz => shiviz(events, until, &names).into_bytes(),
    };
    deliver(&content, options.out.as_deref())?;
    Ok(cut_short.unwrap_or(Ending::AsExpected))
}
