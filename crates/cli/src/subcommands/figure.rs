//! `regionscope figure`: writes an incident's *figure*, the pages that tell its story step by step,
//! into a folder or as a single HTML file. A single file can join several stories into one talk.

use std::fs;
use std::io::Write as _;
use std::path::{self, Path, PathBuf};

use anyhow::{Context, Result, bail, ensure};
use clap::Args;
use explore::dial::{DialFailure, DialMarks, seeds};
use figure::{FrameHeights, Story};
use scenario::Scenario;
use scenario::story::StoryLayout;
use scenario::withdrawn::Withdrawals;
use site::results::dial_marks;
use site::{Bundle, FigureFolder, Files, StoryWithMarks};

use super::site::parse_address;
use crate::folder::{self, FolderKind};
use crate::overwrite::{self, FileOrigin};
use crate::progress::with_elapsed_time;
use crate::source::{self, Language};
use crate::story::play_story;
use crate::{ExitReason, bundle, dial, soundness, terminal, transcript};

/// The name of a single file with several stories, unless `--out` gives another.
const TALK_NAME: &str = "talk";

/// Begins the last line of a single file. That line holds the checksum of the rest of the file.
const CHECKSUM_MARK: &str = "<!-- RegionScope checksum ";

const DRAWING: &str = "drawing the pages";
const TOO_LONG: &str = "Nothing was written. Shorten or remove that value of the dial";

/// What to write, and where.
#[derive(Args)]
pub(crate) struct Options {
    /// The scenario to show: the ID or number of an incident, the URL of its issue, or a scenario
    /// file. With --single-file, several scenarios become one talk, in this order
    #[arg(required = true, value_name = "SCENARIO")]
    scenarios: Vec<String>,
    /// The folder to write to, or with --single-file the name of the file [default: the ID of the
    /// scenario, or talk.html for several]
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// The URL at which you will publish the folder or the single file. A talk's first and last
    /// slides then show its address and its QR code [default: the URL that was last given for this
    /// folder]
    #[arg(long, value_name = "URL", value_parser = parse_address)]
    address: Option<String>,
    #[command(flatten)]
    source: bundle::BundleSource,
    /// Also write the scenario as a Markdown page, ID.md and zh/ID.md, for a documentation site
    #[arg(long, conflicts_with = "single_file")]
    markdown: bool,
    /// Write one self-contained HTML file instead of a folder, for example for a talk
    #[arg(long)]
    single_file: bool,
    /// With --single-file: replace the file even if it was edited
    #[arg(long, requires = "single_file")]
    force: bool,
    /// With --single-file: the language of the file [default: en]
    #[arg(long, value_enum)]
    lang: Option<Language>,
}

/// Checks the scenarios, writes their figure, and prints the path of the page to open.
pub(crate) fn figure(options: &Options) -> Result<ExitReason> {
    let scenarios = load_scenarios(options)?;
    let is_joined = scenarios.len() > 1;

    let mut stories = Vec::new();
    for (name, mut scenario) in options.scenarios.iter().zip(scenarios) {
        // The messages about a story give only its line numbers.
        if is_joined {
            terminal::print_note(&format!("Playing {name}"));
        }
        if scenario.dial_mistake.as_ref().is_some_and(|mistake| mistake.is_too_long()) {
            terminal::print_note(TOO_LONG);
            return Ok(ExitReason::NotEnoughData);
        }
        // This prints whatever does not happen as the scenario says. Such a scenario gets no
        // figure.
        if !soundness::check(&scenario) {
            return Ok(ExitReason::NotAsExpected);
        }

        if !site::has_story(&scenario) && scenario.dial.take().is_some() {
            terminal::print_note("The dial is left out. It needs a step with a `look` line");
        }
        let marks = match play_dial(&scenario) {
            Ok(marks) => marks,
            Err(failure @ DialFailure::Mistake(_)) => {
                terminal::print_note(&failure.to_string());
                scenario.dial = None;
                None
            }
            Err(failure @ DialFailure::CutShort { .. }) => {
                terminal::print_note(&format!("{failure}\n{TOO_LONG}"));
                return Ok(ExitReason::NotEnoughData);
            }
        };

        let mut story = play_story(&scenario);
        // Only playing shows whether a story is a runbook. A talk records other answers, so such a
        // story is played again.
        if is_joined && story.is_runbook() {
            terminal::print_note("In a talk, this story shows its commands without its waits");
            scenario.layout = StoryLayout::Talk;
            story = Story::with_jq(&scenario, transcript::apply_jq_filter);
        }
        stories.push(StoryWithMarks { story, marks });
    }

    let bundle = options.source.read()?;
    let page = if options.single_file {
        write_single_file(&stories, &bundle, options)?
    } else {
        write_folder(stories.remove(0), &bundle, options)?
    };
    writeln!(terminal::stdout(), "{}", page.display())?;
    Ok(ExitReason::AsExpected)
}

/// Loads all scenarios before any is played, so that a mistake in the last one is reported at once.
fn load_scenarios(options: &Options) -> Result<Vec<Scenario>> {
    ensure!(
        options.single_file || options.scenarios.len() == 1,
        "add --single-file to join several stories into one talk. To put them into one folder, run \
         `figure` for each with the same --out"
    );

    let mut scenarios: Vec<Scenario> = Vec::new();
    for name in &options.scenarios {
        let scenario = source::load_saved(name)?.scenario;
        source::warn_of_withdrawn(&scenario, Withdrawals::from_scenario(&scenario).all());
        let id = &scenario.id;
        let has_story = site::has_story(&scenario);
        ensure!(
            has_story || !options.single_file,
            "a single file tells a story, and no step of {name} has a `look`"
        );
        ensure!(
            options.single_file || !site::would_replace_list(&scenario),
            "the page of `scenario {id}` would replace the list of stories: choose another ID"
        );
        ensure!(has_story || !options.markdown, "--markdown needs a step with a `look` line");

        // A talk's address and its speaker's notes know a story by its ID.
        if let Some(index) = scenarios.iter().position(|earlier| earlier.id == *id) {
            ensure!(scenarios[index] != scenario, "the talk has {id} twice: name each story once");
            bail!(
                "{} and {name} have the same ID: change the line `scenario {id}` in one of them",
                options.scenarios[index]
            );
        }
        scenarios.push(scenario);
    }
    Ok(scenarios)
}

/// Writes the stories as one HTML file, and returns its path.
fn write_single_file(
    stories: &[StoryWithMarks],
    bundle: &Bundle,
    options: &Options,
) -> Result<PathBuf> {
    let default_name = match stories {
        [only] => only.story.id.as_str(),
        _ => TALK_NAME,
    };
    let mut out = options.out.clone().unwrap_or_else(|| default_name.into());
    if names_folder(&out) {
        fs::create_dir_all(&out).with_context(|| format!("cannot create {}", out.display()))?;
        out.push(default_name);
    }
    if out.extension().is_none_or(|extension| !extension.eq_ignore_ascii_case("html")) {
        out.add_extension("html");
    }

    let lang = options.lang.unwrap_or(Language::En).lang();
    let build = || site::single_file(stories, lang, bundle, options.address.as_deref());
    let mut page = with_elapsed_time(DRAWING, build)?;
    page += &checksum_line(page.as_bytes());
    overwrite::write_with_note(&out, page.as_bytes(), recognize_single_file, options.force)?;
    Ok(out)
}

/// Writes a story's pages into their folder, and returns the path of the page to open.
fn write_folder(
    StoryWithMarks { story, marks }: StoryWithMarks,
    bundle: &Bundle,
    options: &Options,
) -> Result<PathBuf> {
    let scenario = story.scenario.clone();
    let out = options.out.clone().unwrap_or_else(|| scenario.id.clone().into());
    let FrameHeights { wide, narrow } = FrameHeights::from_story(&story);

    let mut files = if options.markdown { site::markdown_files(&story) } else { Files::new() };
    let mut target = FigureFolder::new(folder::read_own_files(&out)?, options.address.clone());
    for other in target.outdated_figures(&scenario.id, bundle)? {
        let renewed = renew_figure(other, bundle, &target)?;
        target.files.extend(renewed.clone());
        files.extend(renewed);
    }
    let build = || site::build_for_scenario(bundle, story, marks, &target);
    files.extend(with_elapsed_time(DRAWING, build)?);
    folder::write(&out, &files, FolderKind::Figure)?;

    if let (None, Some(address)) = (&options.address, &target.address) {
        terminal::print_note(&format!("The folder keeps its address, {address}"));
    }
    if options.lang.is_some() {
        terminal::print_note(
            "--lang is only for --single-file. A folder has both languages, Chinese in zh/",
        );
    }
    let page = out.join(format!("{}.md", scenario.id));
    if options.markdown {
        terminal::print_note(&format!("The Markdown page is {}", page.display()));
    } else if page.exists() {
        terminal::print_note(&format!("{} was not updated: add --markdown", page.display()));
    }

    // Without a story page, the page to open is the scenario's live cluster.
    if !site::has_story(&scenario) {
        return Ok(out.join(site::live_page(&scenario)));
    }
    terminal::print_note(&format!(
        "A frame of embed/{}.html needs a height of {wide} px, or {narrow} px in a column narrower \
         than 640 px",
        scenario.id
    ));
    Ok(out.join("index.html"))
}

/// Builds a figure of the `folder` again, which is from another version or for another address.
fn renew_figure(mut scenario: Scenario, bundle: &Bundle, folder: &FigureFolder) -> Result<Files> {
    terminal::print_note(&format!(
        "Writing {} again, because the folder's version or address has changed",
        scenario.id
    ));
    let marks = play_dial(&scenario).unwrap_or_else(|failure| {
        terminal::print_note(&failure.to_string());
        scenario.dial = None;
        None
    });
    let story = play_story(&scenario);
    with_elapsed_time(DRAWING, || site::build_for_scenario(bundle, story, marks, folder))
}

/// Whether a path can only be a folder's, such as `usb/` or `.`.
fn names_folder(out: &Path) -> bool {
    out.file_name().is_none() || out.to_string_lossy().ends_with(path::is_separator)
}

/// The marks of the story's dial, if it has one. Those of the library are recorded.
fn play_dial(story: &Scenario) -> Result<Option<DialMarks>, DialFailure> {
    dial_marks::marks_or_else(story, |story_dial, clusters| {
        dial::play(story_dial, story, clusters, seeds(story.seed))
    })
}

fn checksum_line(page: &[u8]) -> String {
    format!("{CHECKSUM_MARK}{} -->\n", site::digest(page))
}

fn recognize_single_file(content: &[u8]) -> FileOrigin {
    if !site::is_single_file(content) {
        return FileOrigin::Foreign;
    }
    let Some(start) = overwrite::find_last(content, CHECKSUM_MARK) else {
        return FileOrigin::Edited;
    };
    let (page, last_line) = content.split_at(start);
    if last_line == checksum_line(page).as_bytes() { FileOrigin::Own } else { FileOrigin::Edited }
}
