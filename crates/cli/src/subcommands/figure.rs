//! `regionscope figure`: writes an incident's *figure*, the pages that tell its story step by step,
//! into a folder or as a single HTML file.

use std::fs;
use std::io::Write as _;
use std::path::{self, Path, PathBuf};

use anyhow::{Context, Result, ensure};
use clap::Args;
use explore::dial::{DialFailure, DialMarks, seeds};
use figure::FrameHeights;
use scenario::Scenario;
use scenario::withdrawn::Withdrawals;
use site::results::dial_marks;
use site::{Bundle, FigureFolder, Files};

use super::site::parse_address;
use crate::folder::{self, FolderKind};
use crate::overwrite::{self, FileOrigin};
use crate::progress::with_elapsed_time;
use crate::source::{self, Language};
use crate::story::play_story;
use crate::{ExitReason, bundle, dial, soundness, terminal};

/// Begins the last line of a single file. That line holds the checksum of the rest of the file.
const CHECKSUM_MARK: &str = "<!-- RegionScope checksum ";

const DRAWING: &str = "drawing the pages";
const TOO_LONG: &str = "Nothing was written. Shorten or remove that value of the dial";

/// What to write, and where.
#[derive(Args)]
pub(crate) struct Options {
    /// The scenario to show: the ID or number of an incident, the URL of its issue, or a scenario
    /// file
    scenario: String,
    /// The folder to write to, or with --single-file the name of the file [default: the ID of the
    /// scenario]
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// The URL at which you will publish the folder or the single file. A talk's last slide then
    /// shows the story's address and its QR code
    #[arg(long, value_name = "URL", value_parser = parse_address)]
    address: Option<String>,
    #[command(flatten)]
    source: bundle::BundleSource,
    /// Also write the story as a Markdown page, ID.md and zh/ID.md, for a documentation site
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

/// Checks the scenario, writes its figure, and prints the path of the page to open.
pub(crate) fn figure(options: &Options) -> Result<ExitReason> {
    let mut scenario = source::load_saved(&options.scenario)?.scenario;
    source::warn_of_withdrawn(&scenario, Withdrawals::from_scenario(&scenario).all());
    let has_story = site::has_story(&scenario);
    ensure!(
        has_story || !options.single_file,
        "a single file tells a story, and no step has a `look`"
    );
    ensure!(
        options.single_file || !site::would_replace_list(&scenario),
        "the page of `scenario {}` would replace the list of stories: choose another ID",
        scenario.id
    );
    ensure!(has_story || !options.markdown, "--markdown needs a step with a `look` line");
    if scenario.dial_mistake.as_ref().is_some_and(|mistake| mistake.is_too_long()) {
        terminal::print_note(TOO_LONG);
        return Ok(ExitReason::NotEnoughData);
    }
    // This prints whatever does not happen as the scenario says. Such a scenario gets no figure.
    if !soundness::check(&scenario)? {
        return Ok(ExitReason::NotAsExpected);
    }

    let bundle = options.source.read()?;
    if !has_story && scenario.dial.take().is_some() {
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

    let story = play_story(&scenario);
    let mut out = options.out.clone().unwrap_or_else(|| story.id.clone().into());
    if options.single_file {
        if names_folder(&out) {
            fs::create_dir_all(&out).with_context(|| format!("cannot create {}", out.display()))?;
            out.push(&story.id);
        }
        if out.extension().is_none_or(|extension| !extension.eq_ignore_ascii_case("html")) {
            out.add_extension("html");
        }
        let lang = options.lang.unwrap_or(Language::En).lang();
        let build = || site::single_file(&story, marks, lang, &bundle, options.address.as_deref());
        let mut page = with_elapsed_time(DRAWING, build)?;
        page += &checksum_line(page.as_bytes());
        overwrite::write_with_note(&out, page.as_bytes(), recognize_single_file, options.force)?;
    } else {
        let FrameHeights { wide, narrow } = FrameHeights::from_story(&story);
        let mut files = if options.markdown { site::markdown_files(&story) } else { Files::new() };
        let mut target = FigureFolder::new(folder::read_own_files(&out)?, options.address.clone());
        for other in target.outdated_figures(&scenario.id, &bundle)? {
            let renewed = renew_figure(other, &bundle, &target)?;
            target.files.extend(renewed.clone());
            files.extend(renewed);
        }
        files.extend(with_elapsed_time(DRAWING, || {
            site::build_for_scenario(&bundle, story, marks, &target)
        })?);
        folder::write(&out, &files, FolderKind::Figure)?;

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
        if has_story {
            terminal::print_note(&format!(
                "A frame of embed/{}.html needs a height of {wide} px, or {narrow} px in a column \
                 narrower than 640 px",
                scenario.id
            ));
        }
        // Without a story page, the page to open is the scenario's live cluster.
        out.push(if has_story { "index.html".to_owned() } else { site::live_page(&scenario) });
    }
    writeln!(terminal::stdout(), "{}", out.display())?;
    Ok(ExitReason::AsExpected)
}

/// Builds a figure again that another version of RegionScope has written into the `folder`.
fn renew_figure(mut scenario: Scenario, bundle: &Bundle, folder: &FigureFolder) -> Result<Files> {
    terminal::print_note(&format!("{} is from another version, and is written again", scenario.id));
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
