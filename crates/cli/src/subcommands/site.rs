//! `regionscope site`: writes the whole site into a folder, for any static web host.

use std::io::Write as _;
use std::path::PathBuf;

use anyhow::{Result, ensure};
use clap::Args;

use crate::folder::{self, FolderKind};
use crate::{ExitReason, bundle, terminal};

/// The options of `site`.
#[derive(Args)]
pub(crate) struct Options {
    /// The folder to write to
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// The URL at which you will publish the site. Embed codes, the QR code on a talk's last
    /// slide, the 404 page and search engines need this URL
    #[arg(long, value_name = "URL", value_parser = parse_address)]
    address: Option<String>,
    #[command(flatten)]
    source: bundle::BundleSource,
}

pub(crate) fn site(options: &Options) -> Result<ExitReason> {
    let files = site::build(&options.source.read()?, &site::stories(), options.address.as_deref())?;
    folder::write(&options.out, &files, FolderKind::Site)?;
    writeln!(terminal::stdout(), "{}", options.out.join("index.html").display())?;
    Ok(ExitReason::AsExpected)
}

/// Validates the site's public address, for clap: an HTTP or HTTPS URL without a query, a fragment
/// or characters that HTML would need to escape.
pub(super) fn parse_address(text: &str) -> Result<String> {
    let rest = text.strip_prefix("https://").or(text.strip_prefix("http://")).unwrap_or_default();
    let is_plain = !rest.is_empty() && !rest.contains([' ', '"', '<', '>', '&', '?', '#']);
    ensure!(is_plain, "expected an address such as https://example.org/regionscope/");
    Ok(text.to_owned())
}
