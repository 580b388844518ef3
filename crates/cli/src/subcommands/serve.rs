//! `regionscope serve`: serves the whole site from memory, to this machine or to a local network.

use std::io::Write as _;
use std::ops::RangeInclusive;
use std::thread;

use anyhow::{Context, Result};
use clap::Args;
use server::{Compressor, Server};

use crate::{ExitReason, bundle, terminal};

/// The ports that are tried unless one is named.
const DEFAULT_PORTS: RangeInclusive<u16> = 8080..=8089;

/// The options of `serve`.
#[derive(Args)]
pub(crate) struct Options {
    /// The address to listen on. 0.0.0.0 lets other machines connect
    #[arg(long, default_value = "127.0.0.1")]
    host: String,
    /// The port to listen on. 0 takes any free port [default: the first free port from 8080 to
    /// 8089]
    #[arg(long)]
    port: Option<u16>,
    /// Open the site in the browser
    #[arg(long)]
    open: bool,
    #[command(flatten)]
    source: bundle::BundleSource,
}

/// Serves the site until the program is ended.
pub(crate) fn serve(options: &Options) -> Result<ExitReason> {
    let bundle = options.source.read()?;
    let ports = options.port.map_or(DEFAULT_PORTS, |port| port..=port);
    // An IPv6 address may be given in brackets, as in a URL.
    let listener = server::listen(options.host.trim_matches(['[', ']']), ports.clone())
        .with_context(|| format!("cannot listen on {}, port {}", options.host, ports.start()))?;
    let address = listener.local_addr()?;

    let site = site::OnDemand::new(bundle)?;
    let compressor = Compressor::default();
    let server = Server::start(listener, move |request| {
        let response = server::respond(request, |path| site.file(path));
        // Compression is worth its time only over a network.
        if address.ip().is_loopback() { response } else { compressor.compress(request, response) }
    })?;

    let url = server.url();
    let mut out = terminal::stdout();
    writeln!(out, "RegionScope is at {url}")?;
    if address.ip().is_unspecified() {
        writeln!(
            out,
            "On other machines, replace localhost with the name or address of this one."
        )?;
    }
    writeln!(out, "Press Ctrl-C to stop.")?;
    out.flush()?;
    if options.open
        && let Err(error) = open::that(&url)
    {
        terminal::print_note(&format!("cannot open a browser: {error}"));
    }

    // The server runs in its own threads.
    loop {
        thread::park();
    }
}
