//! `regionscope render`: exports a run as a picture, slides, an animation, or a file for other
//! tools. It renders either the scenario's story (a slide for each step), or a single moment.

mod animation;
mod checksum;
mod messages;
mod raster;

use std::fs;
use std::io::{self, IsTerminal as _, Write as _};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use clap::{Args, ValueEnum};
use figure::Story;
use figure::drawing::{export, export_slide};
use figure::story::{slides, step_view};
use scenario::{ClusterConfig, Releases, SavedRun};
use sim::{Millis, RegionId};
use view::export::itf::itf;
use view::export::shiviz::shiviz;
use view::words::narration::TableNames;
use view::{ClusterView, Lang, Projector};

use self::checksum::recognize_image;
use self::raster::Painter;
use crate::overwrite::{self, FileOrigin};
use crate::source::{self, FinishedRun, Language, Playback, ScenarioSource};
use crate::story::play_story;
use crate::{ExitReason, soundness, terminal};

/// The width of a PNG: that of a projector.
const PNG_WIDTH: u32 = 1920;

/// What to render, and as what.
#[derive(Args)]
pub(crate) struct Options {
    #[command(flatten)]
    source: ScenarioSource,
    /// The format of the output
    #[arg(long, value_enum)]
    format: Format,
    /// The file to write. With png, a path that does not end in .png is a folder, which gets a
    /// slide for every step [default: standard output]
    #[arg(long, value_name = "PATH")]
    out: Option<PathBuf>,
    /// Replace a PNG or GIF that RegionScope wrote, even if the image was edited since
    #[arg(long, requires = "out")]
    force: bool,
    /// With png or svg: the step to export [default: the last step for png, and the end of the run
    /// for svg]
    #[arg(long, value_name = "NUMBER", conflicts_with = "at")]
    step: Option<usize>,
    /// Export the run at this simulated time, such as 90s or 1h30m [default: the end of the run]
    #[arg(long, value_name = "TIME", value_parser = parse_time_or_ms)]
    at: Option<Millis>,
    /// With mermaid: the simulated time at which the diagram begins [default: the last step or
    /// command]
    #[arg(long, value_name = "TIME", value_parser = parse_time_or_ms)]
    from: Option<Millis>,
    /// With mermaid: the Region whose messages to draw [default: the last Region that the
    /// scenario shows in detail, with a `look` line]
    #[arg(long, value_name = "ID")]
    region: Option<u64>,
    /// The release of TiKV and PD to show [default: the scenario's first release; the steps of an
    /// incident show both releases that it compares]
    #[arg(long, value_name = "RELEASE", value_parser = source::parse_typed_release)]
    tikv: Option<ClusterConfig>,
    /// The language of the output
    #[arg(long, value_enum, default_value = "en")]
    lang: Language,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// SVG picture of the stores and their Regions
    Svg,
    /// PNG slide of one step with its title, 1920×1080 pixels
    Png,
    /// GIF animation of all steps
    Gif,
    /// Mermaid sequence diagram of one Region's messages
    Mermaid,
    /// Trace in the Informal Trace Format (ITF), one state per simulated second
    Itf,
    /// Log with vector clocks for ShiViz
    Shiviz,
}

/// Parses a time, for clap. A bare number is milliseconds, like `at_ms` in the JSON output.
fn parse_time_or_ms(text: &str) -> Result<Millis, String> {
    match text.parse::<u64>() {
        Ok(ms) => source::parse_time(&format!("{ms}ms")),
        Err(_) => source::parse_time(text),
    }
}

/// Validates the options, and renders the steps of the story or one moment of the run.
pub(crate) fn render(options: &Options) -> Result<ExitReason> {
    let is_image = matches!(options.format, Format::Png | Format::Gif);
    validate_options(options, is_image)?;

    let saved = options.source.load()?;
    if !is_image && options.step.is_none() {
        return render_moment(saved, options);
    }

    // An image shows the story, with two exceptions: `--at` asks for one moment, or the user has
    // acted in the saved run, which the scenario's steps would not show.
    let fresh_record = SavedRun::at_start(saved.scenario.clone()).record;
    let has_own_inputs = saved.record.inputs != fresh_record.inputs;
    let has_steps = saved.scenario.steps.iter().any(|step| !step.optional);
    if has_steps && options.at.is_none() && !has_own_inputs {
        return render_story(saved, options);
    }
    ensure!(
        options.format == Format::Png && options.step.is_none(),
        "gif and --step show the steps of a scenario file. For one moment, use `--format png`"
    );
    render_moment(saved, options)
}

/// Rejects options that do not go together. `is_image` says whether the format is PNG or GIF.
fn validate_options(options: &Options, is_image: bool) -> Result<()> {
    let is_for_terminal = options.out.is_none() && io::stdout().is_terminal();
    ensure!(!is_image || !is_for_terminal, "a terminal cannot show an image: add `--out FILE`");
    let has_steps = matches!(options.format, Format::Png | Format::Svg);
    ensure!(options.step.is_none() || has_steps, "--step is only for png and svg");
    ensure!(
        options.region.is_none() || options.format == Format::Mermaid,
        "--region is only for mermaid"
    );

    // Reject a file name that has the extension of another format.
    let Some(out) = &options.out else { return Ok(()) };
    for (format, extension) in [(Format::Png, "png"), (Format::Gif, "gif"), (Format::Svg, "svg")] {
        ensure!(
            format == options.format || !has_extension(out, extension),
            "{} is a name for `--format {extension}`: change the name or the format",
            out.display()
        );
    }
    Ok(())
}

/// Renders the scenario's steps: as a GIF, as a folder with a PNG for each, or one step as PNG or
/// SVG.
fn render_story(saved: SavedRun, options: &Options) -> Result<ExitReason> {
    let lang = options.lang.lang();
    let mut scenario = saved.scenario;
    scenario.seed = saved.record.seed;
    // A picture of a failed step would mislead, so a scenario with flaws is reported instead.
    if !soundness::check(&scenario) {
        return Ok(ExitReason::NotAsExpected);
    }
    // With `--tikv`, both sides of the story play that release, so no other one is shown.
    if let Some(ClusterConfig { release: Some(release), version, .. }) = options.tikv {
        scenario.versions = version.into_iter().chain(scenario.versions).collect();
        scenario.releases = Releases::two(release, release);
    }

    let story = play_story(&scenario);
    let out = options.out.as_deref();
    if options.format == Format::Gif {
        let frames = slides::animation_frames(&story, lang);
        write_output(&animation::encode_gif(&frames, &Painter::new(lang)?)?, out, options.force)?;
        return Ok(ExitReason::AsExpected);
    }

    // A path that does not end in `.png` is a folder.
    if let Some(folder) = out
        && !has_extension(folder, "png")
        && options.step.is_none()
    {
        write_all_slides(&story, folder, options.force, lang)?;
        return Ok(ExitReason::AsExpected);
    }

    let step_count = story.last_step_number();
    let number = options.step.unwrap_or(step_count);
    let step = story.step_with_number(number);
    let step = step.with_context(|| format!("the steps are 1 to {step_count}"))?;
    if options.format == Format::Svg {
        write_output(step_view::svg_file(&story, step, lang).as_bytes(), out, options.force)?;
    } else {
        let slides = slides::slides(&story, step, lang);
        let painter = Painter::new(lang)?;
        if let Some(first) = out {
            check_step_files(first, slides.len(), options.force)?;
        }
        write_step(number, &slides, &painter, out, options.force)?;
    }
    Ok(ExitReason::AsExpected)
}

/// Writes the numbered slides of each step of the story into `folder`.
fn write_all_slides(story: &Story, folder: &Path, force: bool, lang: Lang) -> Result<()> {
    let painter = Painter::new(lang)?;
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let slide_path =
        |number: usize| folder.join(story.id.clone() + &slides::file_ending(number, 1));
    let steps: Vec<Vec<String>> =
        story.steps.iter().map(|step| slides::slides(story, step, lang)).collect();

    // Check all files first, so that a refusal leaves no mix of old and new slides.
    for (slides, number) in steps.iter().zip(story.step_numbers()) {
        check_step_files(&slide_path(number), slides.len(), force)?;
    }
    for (slides, number) in steps.iter().zip(story.step_numbers()) {
        write_step(number, slides, &painter, Some(&slide_path(number)), force)?;
    }

    // An earlier version of the story may have published its setup, or have had more steps.
    let setup_slides = (1..=story.setup_step_count).map(slide_path).filter(|path| path.exists());
    let past_end = (story.last_step_number() + 1..).map(slide_path);
    for path in setup_slides.chain(past_end.take_while(|path| path.exists())) {
        remove_stale_slide(&path)?;
        remove_stale_parts(&path, 1)?;
    }
    Ok(())
}

/// Fails if an existing file is in the way of any of a step's `part_count` slides. `first` is the
/// path of the first slide.
fn check_step_files(first: &Path, part_count: usize, force: bool) -> Result<()> {
    overwrite::check(first, recognize_image, force)?;
    for part in 2..=part_count {
        overwrite::check(&part_path(first, part), recognize_image, force)?;
    }
    Ok(())
}

/// Writes a step's first slide as PNG to `out`, and any further slides to files beside `out`.
fn write_step(
    number: usize,
    slides: &[String],
    painter: &Painter,
    out: Option<&Path>,
    force: bool,
) -> Result<()> {
    let png = |svg: &str| raster::encode_png(&painter.paint(svg, PNG_WIDTH)?);
    write_output(&png(&slides[0])?, out, force)?;
    let Some(first) = out else {
        if slides.len() > 1 {
            terminal::print_note(&format!(
                "warning: step {number} does not fit on one slide. Add `--out NAME.png` to get \
                 the rest"
            ));
        }
        return Ok(());
    };

    for (svg, part) in slides[1..].iter().zip(2..) {
        let path = part_path(first, part);
        write_output(&png(svg)?, Some(&path), force)?;
        let name = path.display();
        terminal::print_note(&format!("Step {number} does not fit, and continues in {name}"));
    }
    remove_stale_parts(first, slides.len())
}

/// The path of a step's further slide, such as `NAME_part2.png`.
fn part_path(first: &Path, part: usize) -> PathBuf {
    let stem = if has_extension(first, "png") { first.file_stem() } else { first.file_name() };
    let mut name = stem.unwrap_or_default().to_owned();
    name.push(slides::part_ending(part));
    first.with_file_name(name)
}

/// Removes the continuations of `first` beyond the `part_count` slides that its step has now.
fn remove_stale_parts(first: &Path, part_count: usize) -> Result<()> {
    let paths = (part_count + 1..).map(|part| part_path(first, part));
    paths.take_while(|path| path.exists()).try_for_each(|path| remove_stale_slide(&path))
}

/// Removes a slide that the story no longer has. If RegionScope did not make the file, or it was
/// edited, this only prints a warning.
fn remove_stale_slide(path: &Path) -> Result<()> {
    let name = path.display();
    if overwrite::origin(path, recognize_image) == Some(FileOrigin::Own) {
        fs::remove_file(path).with_context(|| format!("cannot remove {name}"))?;
        terminal::print_note(&format!("Removed {name}: the story no longer has this slide"));
    } else {
        terminal::print_note(&format!("warning: {name} is no step of the story"));
    }
    Ok(())
}

fn has_extension(path: &Path, expected: &str) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case(expected))
}

/// Writes `content` to the file `out` and prints its name, or else to standard output. An existing
/// file is replaced only if it is an image that RegionScope made, and an edited one needs `force`.
fn write_output(content: &[u8], out: Option<&Path>, force: bool) -> Result<()> {
    let Some(path) = out else { return Ok(terminal::print_document(content)?) };
    overwrite::write_with_note(path, content, recognize_image, force)?;
    Ok(writeln!(terminal::stdout(), "{}", path.display())?)
}

/// Plays the run in one cluster, until `--at` or its end, and exports it in the requested format.
fn render_moment(saved: SavedRun, options: &Options) -> Result<ExitReason> {
    let lang = options.lang.lang();

    // Play the run, and take a view (a snapshot of the cluster's state) in each simulated second.
    let playback = Playback::begin(source::with_single_cluster(saved, options.tikv), options.at)?;
    let mut projector = Projector::default();
    let mut views: Vec<ClusterView> = Vec::new();
    let FinishedRun { run, cut_short } = playback.play_to_end(|run| {
        // Only an ITF trace needs more than the last view.
        if !matches!(options.format, Format::Itf) {
            views.clear();
        }
        views.push(projector.project(&run.clusters()[0].cluster));
    });

    let simulated = &run.clusters()[0];
    let events = simulated.cluster.events();
    let names = TableNames::from_cluster(&simulated.cluster);
    let until = run.now();
    let release = simulated.config().release_name(run.scenario());
    let release = release.map_or_else(String::new, |name| format!(" · TiKV {name}"));
    let title = format!("{}{release}", run.scenario().title.get(lang));
    let view = views.last().context("a run has a beginning")?;

    let content = match options.format {
        Format::Svg => export(view, &title, lang).into_bytes(),
        // `render` has rejected a GIF of a single moment, so only PNG gets here.
        Format::Png | Format::Gif => {
            let pixels = Painter::new(lang)?.paint(&export_slide(view, &title, lang), PNG_WIDTH)?;
            raster::encode_png(&pixels)?
        }
        Format::Mermaid => {
            messages::diagram(&run, view, options.region.map(RegionId), options.from, lang)?
                .into_bytes()
        }
        Format::Itf => itf(&title, views.iter()).into_bytes(),
        Format::Shiviz => shiviz(events, until, &names).into_bytes(),
    };
    write_output(&content, options.out.as_deref(), options.force)?;
    Ok(cut_short.unwrap_or(ExitReason::AsExpected))
}
