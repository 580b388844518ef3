//! `regionscope figure`: an incident's figure as files of one's own.

use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use clap::Args;
use figure::Story;

use crate::source::{self, Language};
use crate::{Ending, terminal};

/// What to write, and where.
#[derive(Args)]
pub(crate) struct Options {
    /// The ID or number of an incident, the address of its issue, or a scenario file
    scenario: String,
    /// The folder to write to [default: the ID of the scenario]
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// The built site, from which the lab is copied
    #[arg(long, value_name = "FOLDER", default_value = "dist")]
    site: PathBuf,
    /// Write one HTML file that needs nothing else, for a talk
    #[arg(long)]
    single_file: bool,
    /// The language of the single file
    #[arg(long, value_enum, default_value = "en")]
    lang: Language,
}

/// Writes the figure.
pub(crate) fn figure(options: &Options) -> Result<Ending> {
    let scenario = source::saved(&options.scenario)?.scenario;
    let says_something = scenario.steps.iter().any(|step| !step.looks.is_empty());
    ensure!(says_something, "the scenario does not say what to look at: it has no `look`");
    let story = Story::tell(&scenario);
    let out = options.out.clone().unwrap_or_else(|| story.id.clone().into());
    let lab = options.site.join("lab");
    ensure!(
        lab.is_dir(),
        "there is no built site in {}: run `cargo xtask build`, or name one with --site",
        options.site.display()
    );
    let written = if options.single_file {
        let file = out.with_extension("html");
        fs::write(&file, site::single_file(&story, options.lang.lang(), &lab)?)
            .with_context(|| format!("cannot write {}", file.display()))?;
        file
    } else {
        copy(&lab, &out.join("lab"))?;
        site::write_stories(&out, &[story], None)?;
        out.join("index.html")
    };
    writeln!(terminal::stdout(), "{}", written.display())?;
    Ok(Ending::AsExpected)
}

/// Copies a folder with all that is in it.
fn copy(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to).with_context(|| format!("cannot create {}", to.display()))?;
    for entry in fs::read_dir(from).with_context(|| format!("cannot read {}", from.display()))? {
        let (entry, kind) = entry.and_then(|entry| Ok((entry.path(), entry.file_type()?)))?;
        let copied = to.join(entry.file_name().unwrap_or_default());
        match kind.is_dir() {
            true => copy(&entry, &copied)?,
            false => {
                fs::copy(&entry, &copied)
                    .with_context(|| format!("cannot write {}", copied.display()))?;
            }
        }
    }
    Ok(())
}
